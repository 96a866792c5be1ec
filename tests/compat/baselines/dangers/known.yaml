# Findings that 'faultline check' accepts as long as they get no worse.
# Delete an entry to see its finding again. In a merge, keep both sides.
faultline-baseline: 2
findings:
  - {file: p.yaml, code: FL312, severity: warning, extent: {load: 62222}, message: "nodes fail faster than their data is re-replicated"}
  - {file: p.yaml, service: locks, code: FL407, severity: note, about: 63cab8e921e41324, message: "'locks' spans only two datacenters"}
  - {file: p.yaml, service: locks, code: FL451, severity: note, about: 204842050c89479f, message: "'locks' has a replica on c3, which is on no power feed"}
  - {file: p.yaml, service: log, code: FL408, severity: note, requirement: dc, about: 3fb58191829876ff, message: "'log' can lose writes if dc a fails while replicas lag"}
  - {file: p.yaml, service: log, code: FL420, severity: note, about: 71c4614c989660a4, message: "a dependency of 'log' is not checked"}
  - {file: p.yaml, service: log, code: FL429, severity: note, about: 14b94e5f76332694, message: "the file doesn't say how 'log' is set up"}
  - {file: p.yaml, service: logins, code: FL423, severity: note, about: 834d775d8372b236, message: "'logins' has settings that aren't modeled: authenticator"}
  - {file: p.yaml, service: shop, code: FL449, severity: note, about: 603469aa29c569fd, message: "with 'pc.ignore_sb: true', a partition causes a split brain, and one side's writes are lost"}
