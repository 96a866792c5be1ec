# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
crash:
  edits:
  - do: set
    key: appendonly
    value: 'yes'
  - do: set
    key: appendfsync
    value: everysec
  how:
  - CONFIG SET appendonly yes and appendfsync everysec; CONFIG REWRITE
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 63
crash-control:
  edits:
  - do: set
    key: appendonly
    value: 'yes'
  - do: set
    key: appendfsync
    value: everysec
  how:
  - CONFIG SET appendonly yes and appendfsync everysec; CONFIG REWRITE
  missing: 53
  runs: true
  version: Redis 7.0.15
  writes: 63
