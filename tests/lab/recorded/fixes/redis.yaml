# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
control-primary-only:
  edits:
  - do: set
    key: appendonly
    value: 'yes'
  - do: set
    key: appendfsync
    value: everysec
  handover: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow
  how:
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  missing: 64
  runs: true
  version: Redis 7.0.15
  writes: 42
crash:
  edits:
  - do: set
    key: appendonly
    value: 'yes'
  - do: set
    key: appendfsync
    value: everysec
  how:
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 42
crash-control:
  edits:
  - do: set
    key: appendonly
    value: 'yes'
  - do: set
    key: appendfsync
    value: everysec
  how:
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  missing: 27
  runs: true
  version: Redis 7.0.15
  writes: 36
handover:
  edits:
  - do: set
    key: appendonly
    value: 'yes'
  - do: set
    key: appendfsync
    value: everysec
  handover: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow
  how:
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 40
