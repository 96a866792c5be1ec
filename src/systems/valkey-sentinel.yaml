about: a Valkey primary with failover by a majority of sentinels
source: "valkey-io/valkey src/config.c (appendonly no), 8.0; the sources of redis-sentinel; read 2026-12"
like: redis-sentinel
keywords: [valkey]
notes:
  - Valkey is a fork of Redis 7.2 and has the same defaults. Use the system redis-sentinels for the sentinels.
  - The notes on redis-sentinel also apply.
assumes:
  - text: a majority of sentinels
    service: sentinels
    system: redis-sentinels
    mode: freeze
    members: 3
    run: "valkey-cli -p 26379 SENTINEL SENTINELS NAME"
  - text: more sentinels run than its quorum needs
    with: {quorum: "[3-9] [1-9][0-9]*"}
    else: {failover: operator}
    effect: the quorum needs all of them
    instead: "list the sentinels with the system redis-sentinels, and move 'quorum' there"
  - text: snapshots are the only copy on disk
    run: valkey-cli -h HOST CONFIG GET 'append*'
    setting: appendonly
    expect: ["no"]
    other: ["yes"]
    effect: with an append-only file, a power loss of all nodes loses a second instead of an hour
    source: "valkey-io/valkey src/config.c (appendonly no)"
  - text: snapshots are enabled
    run: valkey-cli -h HOST CONFIG GET save
    setting: save
    expect: ["?*"]
    other: [""]
    else: {snapshots: never}
    effect: without snapshots and append-only file, a primary that restarts is empty, and its replicas copy that
    source: "valkey-io/valkey src/server.c (3600 1 300 100 60 10000); Redis documentation, replication, on primaries without persistence"
  - text: the primary accepts writes without replicas
    run: valkey-cli -h HOST CONFIG GET min-replicas-to-write
    setting: min-replicas-to-write
    expect: ["0"]
    other: ["1"]
    effect: with 1, an isolated primary stops, and loses at most 10 s of writes
    source: "valkey-io/valkey src/config.c (0)"
  - text: a silent primary is replaced after 30 s
    run: valkey-cli -h SENTINEL -p 26379 SENTINEL MASTER NAME
    setting: down-after-milliseconds
    expect: ["30000"]
    other: ["60000"]
    unit: ms
    else: {detect: $value}
    effect: the pause is longer or shorter
    source: "valkey-io/valkey sentinel.conf (30000)"
handover_command: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow
recovery:
  source: "Valkey documentation, REPLICAOF, and Reconfiguring Sentinel at Runtime"
