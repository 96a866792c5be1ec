- name: external-outlives-all
  why: It fails with none of our domains, not even with all.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {us: [a, b, c], eu: [d, e]}
    services:
      pay: {system: external}
      shop: {system: stateless, replicas: [a, d], needs: [pay]}
  run: whatif FILE kill us eu
  exit: 0
  text: ['1 of 2 services|shop stops']
  not_text: ['pay .*DOWN']

- name: external-out-of-reach
  why: A provider that nobody reaches is as good as down. It has no place, so it can't be lost to one domain alone.
  yaml: |
    faultline: 1
    topology: [a, b]
    services:
      pay: {system: external}
      shop: {system: stateless, replicas: [a, b], needs: [pay]}
  steps:
    - run: whatif FILE isolate pay --format json
      groups: [{service: shop, name: shop, writes: 'no'}]
    - run: whatif FILE isolate pay then join pay --format json
      groups: [{service: shop, name: shop, writes: 'yes'}]
    - run: can FILE isolate pay
      exit: 1
      text: ['\Ano: .* would stop']
    - run: whatif FILE cut a pay
      exit: 2
      text: ["'pay' is external.* use 'kill'"]
    - run: whatif FILE join pay a
      exit: 2
      text: ["'pay' is external.* use 'heal'"]

- name: all-machines-of-region
  why: A managed replica is on none of the machines that the file lists.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      db: {system: rds-multi-az, replicas: [a, b]}
      files: {system: s3, replicas: [east]}
      jobs: {system: lambda, replicas: [west]}
  run: whatif FILE kill n1 n2 n3 n4 w1 w2 --fail-on outage
  exit: 0
  text: ['^ok: ']

- name: only-machine-then-zone
  why: The zone can still fail after its machine.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      db: {system: rds-multi-az, replicas: [a, b]}
      files: {system: s3, replicas: [east]}
      jobs: {system: lambda, replicas: [west]}
  run: whatif FILE kill n1 then kill a
  text: ['db +2 min|pauses: .*2 min']

- name: garage-isolate-1
  why: >-
    An isolated node is as silent as a dead one. On Garage 2.2.0, requests through one of the two other nodes hung for 13
    s, and once for more than 15 s.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      s3: {system: garage, replicas: [n1, n2, n3]}
  run: whatif FILE isolate n1 --format json
  exit: 0
  text: ['"writes": "yes"']
  not_text: ['"rto_s": 0[,}]']

- name: fragments-return-with-killed-leader
  why: >-
    Killed domains keep their data (concepts, kill). No write was accepted meanwhile, so heal brings all data back, as it
    does after 'kill n4 n5'.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {rebuild: 4, ack: all, replicas: [n1, n2, n3, n4, n5]}
  run: whatif FILE kill n1 n2 then heal --format json
  groups: [{service: db, name: db, data: safe, rpo_s: 0}]

- name: promoted-standby-leads
  why: >-
    No voter is in sync, so the standby is promoted and leads. The RPO of 1 s is that of n3, but the leader is n1, which
    was away.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {write: 1, read: 1, lag: 1s, replicas: [n1, n2, {at: n3, role: standby}]}
  run: whatif FILE drain n1 then kill n2 and heal n1 --format json
  groups: [{service: db, name: db, leader: /n3, rpo_s: 1}]

- name: down-with-rto-zero
  why: >-
    app is down until n2 returns, so its RTO is unbounded, as it is with mode: down. It gets the RTO of the writes of db,
    although it lacks the reads.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n3], b: [n2]}
    services:
      db: {write: any, read: majority, replicas: [n1, n2]}
      app: {needs: {db: {mode: pass, in: az}}, replicas: [n3]}
  run: whatif FILE kill n2 --format json
  groups: [{service: app, name: app, writes: 'no', rto_s: null}]

- name: elected-leader-gets-writes-of-voter-that-stayed-up
  why: >-
    n3 stayed up, is behind by 1 s at most, and its vote is needed. The leader gets its writes (failover, Lost writes), so
    the RPO doesn't grow from 1 s to flush when n2 returns.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {flush: 10s, lag: 1s, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 then heal n2 --format json
  groups: [{service: db, name: db, rpo_s: 1}]

- name: reroute-for-witness
  why: 'No client uses a witness, so nobody is rerouted when it fails: writes wait for detect only.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {leader: none, ack: insync, detect: 9s, reroute: 60s, replicas: [n1, n2, {at: n3, role: witness}]}
  run: whatif FILE kill n3 --format json
  groups: [{service: db, name: db, rto_s: 9}]

- name: local-dependency-stops-as-a-whole
  why: A shard in another zone stops the whole cluster, so the local one serves nobody.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      db: {shard_outage: all, groups: {g0: [a1], g1: [b1]}}
      app: {system: stateless, replicas: [a2], needs: {db: {mode: down, in: az}}}
  run: whatif FILE kill b1 --format json
  exit: 0
  groups: [{service: app, name: app, writes: 'no'}]

- name: unclean-auto-fills-only-the-leaders-seat
  why: >-
    'unclean: auto' is about who leads. Here the leader lives, and a standby must not become the second acknowledging
    replica unasked.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m, r1, r2]
    services:
      s: {write: 2, read: 1, unclean: auto, failover: none, replicas: [m, r1, {at: r2, role: standby}]}
  run: whatif FILE kill r1 --format json
  exit: 0
  groups: [{service: s, name: s, leader: /m, writes: 'no'}]

- name: pd-leader-lease
  why: PD's leader lease is 5 s since v8.5.2 (tikv/pd issue 9156, server/config/config.go), and elections take 3 s.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      pd: {system: pd, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 --format json
  exit: 0
  groups: [{service: pd, name: pd, writes: 'yes', data: safe, rto_s: 8}]

- name: did-you-mean-a-zone
  why: A zone's letter is wrong. To offer only the region would kill all of it; a zone is as near.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology:
      us-east-1: {us-east-1a: [n1], us-east-1b: [n2], us-east-1c: [n3]}
    services:
      kv: {replicas: [n1, n2, n3]}
  run: whatif FILE kill us-east-1z
  exit: 2
  text: ['us-east-1[abc]']

- name: whatif-has-a-verdict-for-scripts
  why: >-
    A script that asks before maintenance needs the answer in the exit status, as check has it; whatif and batches always
    end with 0. Their help must name an option or a status for it.
  run: whatif --help
  exit: 0
  text: ['--fail-on|(exit status)']

- name: microk8s-two-voters-at-once
  why: Nobody is left to give a seat to those who stand by (canonical/microk8s issue 4252).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      q: {system: raft, failover: quorum, replicas: [a, b, c, {at: d, role: standby}, {at: e, role: standby}]}
  run: whatif FILE kill a b --format json
  exit: 0
  groups: [{service: q, name: q, writes: 'no'}]

- name: all-stop-yugabytedb-majority-is-enough
  why: >-
    A stopped peer stays in its tablet for 15 min (follower_unavailable_considered_failed_sec, 900); "Stopping a second
    node while the first is still in maintenance mode makes tablets unavailable" (yugabyte-db docs, node agent
    provisioning). So after a stop of all, any majority goes on.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: yugabytedb, replicas: [a, b, c]}
  run: whatif FILE drain a b c then heal a b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: scenario-named-repair-keeps-its-meaning
  why: "Released: the name of a scenario means its steps. After 'then', repair is the action."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: raft, replicas: [a, b, c]}
    scenarios:
      repair: [kill a b]
  run: whatif FILE repair --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: yugabytedb-elects-without-masters
  why: >-
    The peers of a tablet elect their leader by themselves, and YB-Master is not in the critical path of I/O against user
    tables (YugabyteDB documentation, Handling node failures, YB-Master). The comment in the system and the shipped
    example say 'freeze'.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: raft, replicas: [m1, m2, m3]}
      s: {system: yugabytedb, needs: {m: freeze}, replicas: [e1, e2, e3]}
  run: whatif FILE kill m1 m2 then kill e1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: yugabytedb-continues-without-masters
  why: 'The neighbor: no tablet server fails.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: raft, replicas: [m1, m2, m3]}
      s: {system: yugabytedb, needs: {m: freeze}, replicas: [e1, e2, e3]}
  run: whatif FILE kill m1 m2 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: acknowledgment-missing-is-no-loss-of-quorum
  why: All three must acknowledge a write, but two of three votes elect the leader and keep it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      r: {ack: all, detect: 9s, elect: 2s, replicas: [a, b, c]}
  run: whatif FILE kill c then heal c --format json
  exit: 0
  groups: [{service: r, name: r, writes: 'yes', leader: /a, rto_s: 0}]

- name: accept-starts-a-stopped-replica
  why: "'heal, or an accept of the shard, starts them' (concepts.md, the action stop), also if the shard accepts writes."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      r: {replicas: [a, b, c]}
  run: whatif FILE stop r c then accept r --format json
  exit: 0
  groups: [{service: r, name: r, live: 3, status: ok}]

- name: accept-after-a-stop-of-all-elects
  why: "'When the quorum is back, writes wait for elect, even if the same member leads again' (failover.md)."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      r: {detect: 9s, elect: 2s, replicas: [a, b, c]}
  run: whatif FILE stop r then accept r --format json
  exit: 0
  groups: [{service: r, name: r, writes: 'yes', rto_s: 2}]

- name: voter-with-all-writes-leads-before-a-promoted-standby
  why: >-
    'The first listed voter that is up and has every acknowledged write replaces it. Without one, a standby can be
    promoted' (failover.md). The standby takes the empty seat, and c leads.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      r: {write: 2, detect: 9s, elect: 2s, promote: 20s, replicas: [a, {at: b, role: standby}, c]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: r, name: r, writes: 'yes', leader: /c}]

- name: start-empty-only-where-the-system-can
  why: Nothing is known about a system of the user, so it needs its data.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {replicas: [a, b, c]}
  run: whatif FILE kill a b c then replace a b c then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no', data: lost}]

- name: quick-restart-waits-for-what-it-needs-to-start
  why: A process that a supervisor restarts needs the same services to start as one that was down for longer.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n7], b: [n2, n8], c: [n3, n9]}
    services:
      d: {replicas: [n7]}
      s: {needs: {d: start}, replicas: [n1, n2, n3]}
  run: whatif FILE kill n7 then kill n1 n2 and heal n1 n2 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: nightly-backup-is-no-second-server
  why: A backup has to be restored first, and the writes since the last one are lost.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [erp], rack-2: [nas]}
    services:
      erp: {system: backup, replicas: [erp, nas]}
  run: whatif FILE kill erp --format json
  exit: 0
  groups: [{service: erp, name: erp, writes: 'no', data: backup}]

- name: raft-leader-and-followers
  why: Beside a member that is called the leader, a follower is any other member (Raft, section 5.1).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {replicas: [{at: a, role: follower}, {at: b, role: leader}, {at: c, role: follower}]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', rto_s: 2}]

- name: bookkeeper-needs-metadata-to-replace-a-bookie
  why: Lab, bookkeeper-spare.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, m1]
    services:
      zk: {system: zookeeper, replicas: [m1]}
      db: {system: bookkeeper, needs: {zk: freeze}, replicas: [n1, n2, n3, n4]}
  run: whatif FILE kill m1 then kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'yes'}]

- name: multi-master-writes-that-were-never-copied
  why: The last writes of n1 never reached n2, nor did those that it accepted after its return.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: multi-master, replicas: [n1, n2]}
  run: whatif FILE kill n1 then isolate n2 then heal n1 then kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, data: stale, rpo_s: null}]

- name: a-stale-multi-master-node-writes-in-a-partition
  why: Nothing makes n1 catch up before it accepts writes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: multi-master, replicas: [n1, n2]}
  run: whatif FILE kill n1 then isolate n2 then heal n1 --format json
  exit: 0
  groups: [{service: db, name: db, status: split}]

- name: a-witness-keeps-no-unflushed-writes
  why: Both copies have crashed.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: kafka, replicas: [n1, n2, {at: n3, role: witness}]}
  run: whatif FILE kill n1 n2 then heal n2 --format json
  exit: 0
  groups: [{service: db, name: db, data: tail}]

- name: an-interrupted-backup-has-no-bound
  why: Writes went on while the backup was down.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: single, replicas: [n1, {at: n2, role: backup}]}
  run: whatif FILE kill n2 then kill n1 then heal n2 --format json
  exit: 0
  groups: [{service: db, name: db, data: backup, rpo_s: null}]

- name: a-minority-can-lack-any-amount
  why: A majority does not wait for the other voters.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: zookeeper, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 --format json
  exit: 0
  groups: [{service: db, name: db, data: tail, rpo_s: null}]

- name: losses-of-two-failures-add-up
  why: Each node takes its own last second with it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: multi-master, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 then kill n2 --format json
  exit: 0
  groups: [{service: db, name: db, rpo_s: 2}]
