about: a topic in bookies, by its brokers' defaults
source: "Apache Pulsar 4.0 conf/broker.conf: managedLedgerDefaultEnsembleSize, WriteQuorum and AckQuorum 2, 2024"
kubernetes:
  needs: copies
like: bookkeeper
params:
  ensemble: 2           # managedLedgerDefaultEnsembleSize: bookies needed to write
  write_quorum: 2       # managedLedgerDefaultWriteQuorum: copies of each entry
  ack_quorum: 2         # managedLedgerDefaultAckQuorum: copies that an acknowledged entry has at least
  read_quorum: $(max(1, voters - $ack_quorum + 1)) # bookies needed to reach every acknowledged entry
aliases:
  managedLedgerDefaultEnsembleSize: ensemble
  managedLedgerDefaultWriteQuorum: write_quorum
  managedLedgerDefaultAckQuorum: ack_quorum
  bookkeeperAckQuorum: ack_quorum
notes:
  - The default of 2/2/2 needs both bookies for each acknowledgement. Most clusters use 3/3/2.
  - Brokers hold no data. The topics of a failed broker move to another one within the session timeout, 30 s. Model the brokers as a separate service.
  - Rack-aware placement must be enabled, and every bookie needs a rack label. Otherwise, both copies may be in the same zone.
  - The notes on bookkeeper also apply.
assumes:
  - text: a majority of ZooKeeper servers
    service: zookeeper
    system: zookeeper
    mode: freeze
    members: 3
    run: "zkCli.sh -server HOST:2181 config"
  - text: two bookies acknowledge each entry
    run: pulsar-admin namespaces get-persistence TENANT/NAMESPACE
    setting: bookkeeperAckQuorum
    expect: ["2", absent]
    other: ["1"]
    effect: with an ack quorum of 1, the failure of one bookie loses messages
    source: "Apache Pulsar 4.0 documentation, pulsar-admin namespaces; conf/broker.conf (2 2 2)"
  - text: bookies write each entry to disk
    run: "grep journalSyncData conf/bookkeeper.conf"
    setting: journalSyncData
    expect: ["true", absent]
    other: ["false"]
    else: {flush: 30s}
    effect: if all bookies of an entry lose power, it is lost
    source: "apache/bookkeeper conf/bk_server.conf (journalSyncData=true)"
offers:
  source: "apache/pulsar, the options of set-persistence; Apache BookKeeper documentation, Decommission Bookies"
  see: the Apache Pulsar documentation
  changes:
    - set: {ensemble: 3, write_quorum: 3, ack_quorum: 3}
      against: [loss, outage]
      how: pulsar-admin namespaces set-persistence NAMESPACE -e 3 -w 3 -a 3
      cost: writes wait for three bookies; only for new ledgers
    - set: {ensemble: 2, write_quorum: 2, ack_quorum: 2}
      against: [outage]
      how: pulsar-admin namespaces set-persistence NAMESPACE -e 2 -w 2 -a 2
      cost: new entries have only two copies
      weakens: true
