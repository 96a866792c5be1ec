about: two Patroni clusters; a person promotes the second
source: "Patroni 4 documentation, Standby cluster, and HA multi datacenter; read 2026-12"
late: true
like: postgres-patroni
keywords: [postgres, postgresql, pg, patroni]
params:
  site:                 # the level of the two clusters: the first of these with replicas in two domains
    default: 0
    above: [region, dc, az, rack, node]
    sites: 2
notes:
  - List the members of both clusters, the primary first. Those outside its site are the standby cluster, which is asynchronous.
  - Within a site, Patroni fails over by itself. A person promotes the standby cluster, and must first fence the whole other site.
  - After a failover within the first site, the standby cluster can receive nothing for about a minute. Losing that site meanwhile loses more than `lag`.
  - The notes on postgres-patroni also apply.
assumes:
  - {text: "", service: etcd, system: etcd, also: [consul, zookeeper, control-plane], mode: read-only}
  - text: a consensus store in each site, which fails only with that site
    instead: "if the first site's store can fail alone, check that cluster as a service with 'system: patroni', too"
  - text: Patroni isn't paused
    run: patronictl show-config
    setting: pause
    expect: ["false", absent]
    other: ["true"]
    else: {failover: operator}
    effect: nothing replaces a failed primary until somebody runs 'patronictl resume'
    source: "patroni/patroni docs/pause.rst"
role_names: {standby-leader: standby, sync-standby: voter, nofailover: learner, hot-standby: standby, warm-standby: standby,
  read-replica: standby}
roles: [voter, "$(number($site)?standby:voter)"] # without known sites, nobody takes over by itself
remote: {outside: $site, role: standby}
failover: manual
# synchronous_mode is for the first site, where any one member may be the synchronous one
write: "$(number($promotion) ? $(max(1, voters - 1)) : 1)"
ack: "$(number($promotion) and voters > 2 ? 2 : $confirmed_by)"
fallback: {after: "$(number($promotion) ? $loop_wait : never)", write: 1, ack: insync}
fallback_by: leader
fencing: operator       # nothing stops the first site if it is only cut off
lag: 1s                 # assumed
recovery:
  - for: [patroni-standby-cluster]
    source: "Patroni documentation, Standby cluster, and HA multi datacenter"
    tested: Patroni 3.0.2
    catch_up: |-
      while the leader still runs, stop the clients' writes, and note its position, LSN: `psql -Atc 'SELECT pg_current_wal_lsn()'`
      wait until the Standby Leader answers t: `psql -Atc "SELECT pg_last_wal_replay_lsn() >= 'LSN'"`
      only then stop Patroni in the primary cluster, on its leader last
    freshest: |-
      the Standby Leader is the freshest, because the others copy it: `patronictl -c CONFIG list`
    promote: |-
      in the standby cluster, stop following the other site: `patronictl -c CONFIG edit-config --set standby_cluster=null --force`
      if that leaves no setting at all, Patroni brings the old ones back; then repeat it with: `--set ttl=30`
      wait until the Standby Leader has become the Leader, and send clients to it: `patronictl -c CONFIG list`
    rejoin: |-
      on each old member, move PostgreSQL's data directory aside before Patroni starts
      start the old site's consensus store, and copy its settings to bootstrap.dcs in each old member's CONFIG: `patronictl -c CONFIG show-config`
      add this there; HOSTS are all members of the other site, separated by commas: `standby_cluster: {host: "HOSTS", port: 5432}`
      remove the old site's CLUSTER from its store, and answer the questions: `patronictl -c CONFIG remove CLUSTER`
      start Patroni on the old members, and wait until one is the Standby Leader, and the others are streaming (before Patroni 3.0.4: running) without lag: `patronictl -c CONFIG list`
offers:
  source: "Patroni 4 documentation, Standby cluster"
  see: the Patroni documentation
