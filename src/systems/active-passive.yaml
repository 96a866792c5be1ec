about: one site serves traffic; another replicates and takes over
source: "a pattern, not a product: the timings are a starting point, so set your own"
like: primary-standby
notes:
  - A failover loses the writes that were not yet replicated. The passive site is behind by `lag`.
  - "`reroute` is the time until clients use the new site, usually the TTL of a DNS name. Many clients ignore the TTL."
  - Test the failover regularly by draining the active site.
  - The notes on primary-standby also apply.
assumes:
  - text: manual failover
    unless: [failover, operator]
    instead: "if a program does it, write 'failover: auto'; for a shared address, use 'system: keepalived', and for shared storage 'system: pacemaker'"
  - text: a lag of 1 s
    run: psql -xAc 'SELECT replay_lag FROM pg_stat_replication'
    setting: replay_lag
    expect: ["00:00:00*", absent]
    other: [1m]
    unit: s
    else: {lag: $value}
    effect: a failover loses more than the program says
    source: "PostgreSQL 16 documentation, monitoring-stats (pg_stat_replication: replay_lag, empty on an idle server)"
  - text: commits are on the disk of the primary
    run: psql -xAc 'SHOW synchronous_commit' -c '\drds'
    setting: synchronous_commit
    expect: ["on", remote_apply, remote_write, local]
    other: ["off"]
    else: {flush: 600ms}
    effect: a crash of the primary loses up to three times wal_writer_delay, 0.2 s
    source: "PostgreSQL 16 documentation, wal-async-commit"
reroute: 60s
stale: none             # the passive site serves nothing
