about: the sentinels, a majority of whom decides
source: "Redis documentation, High availability with Redis Sentinel, 7.4; read 2026-11"
kubernetes:
  images: [redis-sentinel, valkey-sentinel]
  needs: majority
  containers:
    - {of: redis-sentinel, container: sentinel, is: voter} # Sentinel is a program in the image of Redis
    - of: redis-sentinel          # the program with its configuration, not a host as in "redis-cli -h redis-sentinel"
      command: ["* --sentinel[ \n;]*", "*redis-sentinel /*", " redis-sentinel *", "*valkey-sentinel /*", " valkey-sentinel *"]
      is: voter
# Voters: the sentinels. The Redis service needs them with 'freeze'.
late_params: [quorum]
params:
  quorum: 1             # of sentinel monitor: it matters if it is more than a majority
aliases:
  OK: usable_sentinels
keywords: [redis]
notes:
  - Sentinels hold no data, so a new sentinel can replace a lost one.
  - The quorum in sentinel monitor is the number of sentinels that must consider the primary down. The failover also needs a majority of all configured sentinels.
  - Sentinels on the same machines as Redis fail together with it. Distribute them over three locations, with no more than one in each.
  - Sentinels elect a leader separately for each failover and need none in between (leader none).
assumes:
  - text: enough sentinels know each other
    run: redis-cli -h SENTINEL -p 26379 SENTINEL CKQUORUM NAME
    setting: OK
    expect: ["[1-9]* usable*"]
    effect: no failed primary is replaced
    source: "Redis documentation, Sentinel (SENTINEL CKQUORUM)"
role_names: {witness: voter, arbiter: voter, tiebreaker: voter}
write: "$($quorum > 1 ? majority and $quorum : majority)"
read: "$($quorum > 1 ? majority and $quorum : majority)"
rebuild: 0
failover: none
leader: none
repair: none
recovery:
  - for: [redis-sentinels]
    source: "Redis documentation, REPLICAOF, and Reconfiguring Sentinel at Runtime"
    tested: Redis 7.0.15
    prepare: |-
      before any restart, wait until each surviving replica's slave_repl_offset reaches its slave_read_repl_offset, and note it: `redis-cli INFO replication`
      write each survivor's data to its disk: `redis-cli SAVE`
    force: |-
      on each surviving sentinel, forget the old members: `redis-cli -p 26379 SENTINEL REMOVE NAME`
      if no survivor is a primary, promote the one with the highest slave_repl_offset: `redis-cli REPLICAOF NO ONE && redis-cli CONFIG REWRITE`
      [if several] point each other survivor to the primary: `redis-cli REPLICAOF IP 6379 && redis-cli CONFIG REWRITE`
      on each sentinel, monitor the primary, with a majority of the surviving sentinels as QUORUM: `redis-cli -p 26379 SENTINEL MONITOR NAME IP 6379 QUORUM`
      set each of your options again, such as auth-pass: `redis-cli -p 26379 SENTINEL SET NAME OPTION VALUE`
    rejoin: |-
      before an old server starts, put this in place of any replicaof in its redis.conf: `replicaof IP 6379`
      before an old sentinel starts, replace the lines about NAME in its sentinel.conf with your options and: `sentinel monitor NAME IP 6379 QUORUM`
      start them, and set the original quorum on each sentinel: `redis-cli -p 26379 SENTINEL SET NAME quorum QUORUM`
  - source: "Redis documentation, REPLICAOF, and Reconfiguring Sentinel at Runtime"
    force: manual
offers:
  source: "Redis documentation, High availability with Redis Sentinel"
  see: the Redis documentation, "High availability with Redis Sentinel"
  drilled_for: [redis-sentinels]
  move: start a sentinel there that monitors the primary with the others' settings, and wait until they list it
  retire: stop and disable the old one, or it rejoins; on each of the others in turn, run SENTINEL RESET NAME, and wait 30 s
  add: start a sentinel there that monitors the primary with the others' settings, and wait until they list it
  replace: keep the failed sentinel from starting again, or it rejoins; start a sentinel there that monitors the primary with the others' settings, and wait until they list it; on each in turn, run SENTINEL RESET NAME, and wait 30 s
  remove: stop and disable it, or it rejoins; on each of the others in turn, run SENTINEL RESET NAME, and wait 30 s; if their quorum is now more than a majority, lower it on each with SENTINEL SET NAME quorum N
  listed_by_clients: true
  changes:
    - set: {quorum: 3}
      against: [outage]
      how: SENTINEL SET NAME quorum 3, on each sentinel
    - set: {quorum: 2}
      against: [outage]
      how: SENTINEL SET NAME quorum 2, on each sentinel
