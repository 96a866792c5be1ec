about: a ledger over bookies, write and ack quorums
source: "Apache BookKeeper 4.17 documentation, The BookKeeper protocol, and createLedger defaults (ensemble 3, quorums 2), 2024"
kubernetes:
  images: [bookkeeper]
  needs: copies
params:
  ensemble: 3           # E: bookies needed to open a ledger, and so to write
  write_quorum: 2       # Qw: copies of each entry
  ack_quorum: 2         # Qa: copies that an acknowledged entry has at least; at most Qw
  read_quorum: $(max(1, voters - $ack_quorum + 1)) # bookies needed to reach every acknowledged entry: listed ones - Qa + 1
aliases:
  ensembleSize: ensemble
  writeQuorumSize: write_quorum
  ackQuorumSize: ack_quorum
notes:
  - "List the bookies that one ledger may use: its ensemble and the spare bookies. Set read_quorum to their number minus ack_quorum, plus 1."
  - If rack-aware placement is enforced over three zones, set `ack` to any in 2 az and `read` to all in 2 az on the service. Each entry is then acknowledged in two zones, and any two complete zones have all entries.
  - Only the ack quorum is guaranteed, not the write quorum. With Qa 1, the failure of one bookie can lose acknowledged entries.
  - Each entry is on only Qw bookies. The failure of any Qw bookies can take all copies of some entries, old ones as well as recent ones.
  - Writes need E bookies, even if Qw copies are enough. If E is the number of all bookies, a rolling restart stops writes.
  - A new owner must fence the ledger. This requires responses from Qw - Qa + 1 bookies of every stripe.
  - Ledger metadata is in ZooKeeper or etcd. Open ledgers continue without it until one of their bookies fails or the ledger rolls over. Then writes stop.
  - Auto-recovery copies the entries of a lost bookie to other bookies. This is not modeled.
assumes:
  - text: a majority of ZooKeeper servers
    service: zookeeper
    system: zookeeper
    mode: freeze
    members: 3
    run: "zkCli.sh -server HOST:2181 config"
  - text: bookies write each entry to disk
    run: "grep journalSyncData conf/bk_server.conf"
    setting: journalSyncData
    expect: ["true", absent]
    other: ["false"]
    else: {flush: 30s}
    effect: if all bookies of an entry lose power, it is lost
    source: "apache/bookkeeper conf/bk_server.conf (journalSyncData=true)"
write: $write_quorum and $ensemble
read: $read_quorum
ack: $ack_quorum
new_writes: elsewhere   # an entry stays on the bookies of its write quorum
leader: none            # the only writer of a ledger is its broker, not a bookie
detect: 5s              # addEntryTimeoutSec of the client
resume: 15s             # until clients notice that their old connections are dead
frozen: members         # replacing a bookie changes the metadata of the ledger
coordinator: members    # auto-recovery uses the metadata store
repair:
  after: 0s                       # lostBookieRecoveryDelay
  needs: data
  fill: 95%                       # diskUsageThreshold
  full: a bookie at 95% accepts no writes
offers:
  source: "Apache BookKeeper documentation, the protocol, and Decommission Bookies"
  see: the Apache BookKeeper documentation
  changes:
    - set: {ensemble: 3, write_quorum: 3, ack_quorum: 3}
      against: [loss, outage]
      how: create ledgers with ensemble 3, write quorum 3 and ack quorum 3
      cost: writes wait for three bookies; only for new ledgers
    - set: {ensemble: 2, write_quorum: 2, ack_quorum: 2}
      against: [outage]
      how: create ledgers with ensemble 2, write quorum 2 and ack quorum 2
      cost: new entries have only two copies
      weakens: true
