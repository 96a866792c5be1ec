# Other YAML files are skipped. `args` in .pre-commit-config.yaml are options of `check`. The two dashes end them, because a
# file name may begin with a dash. Without `verbose`, pre-commit would hide the warnings of a hook that passes.
#
# The hooks always run, because a commit can break a placement by changing an export or deleting an included file. The
# program asks git for these changes.
#
# There is no `stages`: pre-commit 3.0 rejects their current names, and 4.0 warns about the old ones.
- id: faultline
  name: faultline
  description: Check replica placements - anti-affinity, survivable failures, RPO and RTO. Built with make and cc.
  entry: faultline check
  args: [--]
  language: python
  types: [yaml]
  always_run: true
  verbose: true
  require_serial: true # one process and one summary, as long as the names fit a command line

- id: faultline-kubernetes
  name: faultline
  description: Check Kubernetes manifests and Kustomize overlays, as well as placements.
  entry: faultline check --kubernetes
  args: [--]
  language: python
  types: [yaml]
  always_run: true
  verbose: true
  require_serial: true

- id: faultline-no-worse
  name: faultline, no worse than before
  description: Compare placements and manifests with their version before the commit, merge or push, and fail if they got worse.
  entry: faultline diff --git HEAD # for a range of commits, HEAD stands for its merge base
  args: [--]
  language: python
  types: [yaml]
  always_run: true
  verbose: true
  require_serial: true

- id: faultline-system
  name: faultline
  description: The same, with the faultline that is installed.
  entry: faultline check
  args: [--]
  language: system
  types: [yaml]
  always_run: true
  verbose: true
  require_serial: true

- id: faultline-docker
  name: faultline
  description: The same, built and run by docker.
  entry: faultline check --if-ours
  args: [--]
  language: docker
  types_or: [yaml, json, csv, plain-text] # the image has no git to find changed exports
  always_run: true
  verbose: true
  require_serial: true
