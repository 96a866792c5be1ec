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
leader: none
repair: none
recovery:
  source: "Redis documentation: REPLICAOF, Reconfiguring Sentinel at Runtime"
  force: manual
offers:
  source: "Redis documentation, High availability with Redis Sentinel"
  move: start a sentinel there, stop the old one, then SENTINEL RESET
  add: start a sentinel there that monitors the same primary
