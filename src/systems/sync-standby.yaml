about: writes wait for a standby, which a person promotes
source: "a pattern, not a product: the timings are a starting point, so set your own"
late: true
like: primary-standby
keywords: [sync, synchronous, mirroring, data-guard, dataguard, db2]
params:
  without_standby:      # what the primary does while no synchronous standby is up
    default: continue
    choices: {continue: 1, stop: 2}
notes:
  - "The first replica is the primary, and the second is synchronous. Any others are asynchronous, or have `role: sync`."
  - "If the standby fails, the primary goes on alone, and new writes have one copy. With `without_standby: stop`, writes wait until a person lets it run alone."
  - "If a program promotes the standby, add `failover: auto`, `fencing: quorum`, and a witness in a third domain."
assumes:
  - text: a primary that goes on alone if its standby fails
    instead: "write 'without_standby: continue', or 'without_standby: stop' if writes wait"
    unless: [without_standby, write, ack]
role_names: {sync: voter, synchronous: voter, async: standby, asynchronous: standby, read-replica: standby, witness: arbiter,
  hot-standby: usual, warm-standby: usual}
roles: [voter, voter, standby]
write: $without_standby
ack: "$($without_standby = 2 and arbiters > 0 ? 2 : insync)" # an arbiter counts in 'write', but confirms nothing
recovery:
  - for: [sync-standby]
    hint: for tested PostgreSQL or MySQL commands, set 'system' to postgres-sync or mysql-semisync
offers:
  source: "a pattern, not a product; Oracle Data Guard Broker, Fast-Start Failover"
  tiebreaker: arbiter
  changes:
    - set: {failover: auto}
      for: [data-guard, oracle-data-guard, oracle, oracle-db]
      against: [outage, pause]
      how: enable fast-start failover, with an observer
    - set: {failover: auto, fencing: quorum}
      against: [outage, pause]
      how: let a failover manager with a quorum fence the primary, and promote the standby
    - set: {without_standby: stop}
      for: [sync-standby]   # products have their own settings
      against: [lag]
      how: make the primary wait for its standby without a timeout
      cost: writes stop without a standby
