# Findings that 'faultline check' accepts as long as they get no worse.
# Delete an entry to see its finding again. In a merge, keep both sides.
faultline-baseline: 2
findings:
  - {file: pods.yaml, resource: "Deployment crowded", service: crowded, code: FL601, severity: warning, extent: {stops: {zone: 1, node: 1}}, message: "'crowded' may not survive the failure of a zone"}
  - {file: pods.yaml, resource: "Deployment declared", service: declared, code: FL601, severity: error, extent: {stops: {zone: 1, node: 1}}, message: "'declared' may not survive the failure of a zone"}
  - {file: pods.yaml, resource: "Deployment pending", service: pending, code: FL603, severity: warning, extent: {pending: 1}, message: "'pending' may have pods that never start"}
  - {file: pods.yaml, resource: "Deployment stuck", service: stuck, code: FL603, severity: warning, about: 353383cb2683d5a0, message: "an update of 'stuck' may never end"}
  - {file: pods.yaml, resource: "PodDisruptionBudget blocked", service: blocked, code: FL606, severity: warning, about: 4a05320f7aba77da, message: "this budget never permits to evict a pod of 'blocked'"}
  - {file: pods.yaml, resource: "PodDisruptionBudget crowded", service: crowded, code: FL602, severity: warning, extent: {evictions: 1}, message: "a budget permits drains to stop 'crowded'"}
  - {file: pods.yaml, resource: "StatefulSet guessed", service: guessed, code: FL604, severity: warning, about: e31eaccff17e804b, message: "this anti-affinity may match no pod"}
  - {file: remote/db.yaml, resource: "StatefulSet db", code: FL605, severity: warning, about: 79a7d415f7ae542f, message: "1 workload is not checked, because Kustomize may change it"}
  - {file: remote/kustomization.yaml, overlay: remote/kustomization.yaml, service: remote, code: FL611, severity: warning, about: 16edc5d1a72ba277, message: "'remote' is not built"}
