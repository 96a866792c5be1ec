# The traffic of backups.

- name: backup-traffic-with-its-own-interval
  why: 36 GB each hour are 10 MB/s.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, size: 36GB, traffic: 1MB/s, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}]}
  run: traffic FILE -f json
  exit: 0
  text: ['"to": "/b", "bytes_per_s": 10000000,']
