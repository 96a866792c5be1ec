# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
restart:
  edits: []
  how:
  - 'move the masters back after each failover: redis-cli -h REPLICA CLUSTER FAILOVER'
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 2495
restart-control:
  edits: []
  how:
  - 'move the masters back after each failover: redis-cli -h REPLICA CLUSTER FAILOVER'
  missing: null
  runs: false
  version: Redis 7.0.15
  writes: 2495
