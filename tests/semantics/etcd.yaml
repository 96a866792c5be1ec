- name: replicas-on-zones-one-machine
  why: Wherever they are, one machine has at most one of three.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: etcd, replicas: [a, b, c]}
  run: can FILE drain n2
  exit: 0
  text: ['(?m)^yes:']

- name: replicas-on-zones-two-machines
  why: Two of three may be on these machines.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: etcd, replicas: [a, b, c]}
  run: can FILE drain n2 n4
  exit: 1
  text: [can't tell]

- name: replicas-on-zones-one-down
  why: One may be on the machine that is down.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: etcd, replicas: [a, b, c]}
  run: can FILE drain n2 --after 'kill n4'
  exit: 1
  text: [can't tell]

- name: other-range-in-reference
  why: A range as Ansible writes it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: etcd, replicas: ["n[1:3]"]}
  run: check FILE
  exit: 1
  text: ['n\(1\.\.3\)']

- name: note-with-same-fix
  why: The note changes no decision.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      c: {system: etcd, replicas: [n1, n2], survive: [node]}
  run: check FILE
  exit: 1
  text: [FL201]
  not_text: [FL401]

- name: majority-is-no-guess
  why: The votes decide which side goes on.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n2], b: [n3, x1, x2]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE cut a b
  exit: 0
  text: ['(?m)^at risk:']
  not_text: [larger side]

- name: etcd-pods-vote
  why: etcd needs a majority of its members (etcd.io, FAQ), and nothing keeps these pods apart.
  files:
    pods.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kv}
      spec:
        replicas: 3
        selector: {matchLabels: {app: kv}}
        template:
          metadata: {labels: {app: kv}}
          spec: {containers: [{name: main, image: "quay.io/coreos/etcd:v3.5.17"}]}
  run: check --nodes 3x3 --format json pods.yaml
  exit: 1
  codes: [FL601]
  text: ['"system": ?"etcd"', '"needs": ?2']

- name: replicas-are-without-instances
  why: The key isn't dropped silently.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    services:
      db: {system: etcd, replicas_are: copies, replicas: [a1, b1]}
  run: check FILE
  exit: 1
  text: [only one kind of replica]

- name: manual-failover-without-standbys
  why: etcd elects its leader whatever 'failover' says, so the file contradicts itself.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      e: {system: etcd, failover: manual, replicas: [a, b, c], survive: [node]}
  run: check FILE --format json
  exit: 1
  codes: [FL430]

- name: restore-keeps-the-last-copy
  why: >-
    With one of three members, a restored group accepts no writes either. The member that is up has newer data than the
    backup, so nobody overwrites it before the other machines are replaced.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: etcd, every: 1h, restore: 1h, replicas: [a, b, c, {at: d, role: backup}]}
  run: whatif FILE kill a b then restore s then heal --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: safe}]

- name: all-stop-etcd-majority-is-enough
  why: Members never leave by themselves; any majority elects (etcd FAQ).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      s: {system: etcd, replicas: [a, b, c, d, e]}
  run: whatif FILE drain a b c d e then heal a b c --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: etcd-import-reads-health
  why: '''endpoint health'' says "health":false for exactly the killed member (etcd 3.4.23).'
  files:
    members.json: |
      {"header":{"cluster_id":13170656399698060378,"member_id":8554004114502744496,"raft_term":3},"members":[{"ID":1376346612146755473,"name":"n2","peerURLs":["http://127.0.0.1:2321"],"clientURLs":["http://127.0.0.1:2320"]},{"ID":3117251586547404790,"name":"n3","peerURLs":["http://127.0.0.1:2331"],"clientURLs":["http://127.0.0.1:2330"]},{"ID":8554004114502744496,"name":"n1","peerURLs":["http://127.0.0.1:2311"],"clientURLs":["http://127.0.0.1:2310"]}]}
    health.json: |
      [{"endpoint":"http://127.0.0.1:2310","health":true,"took":"129.489304ms"},{"endpoint":"http://127.0.0.1:2320","health":true,"took":"133.390436ms"},{"endpoint":"http://127.0.0.1:2330","health":false,"took":"5.042573887s","error":"context deadline exceeded"}]
  run: import members.json health.json
  exit: 0
  text: ['kill n3\b']

- name: etcd-import-reads-the-error-beside-json
  why: "The same command with 2>&1: 'Failed to get the status of endpoint' names the killed member (etcd 3.4.23)."
  files:
    members.json: |
      {"header":{"cluster_id":13170656399698060378,"member_id":8554004114502744496,"raft_term":3},"members":[{"ID":1376346612146755473,"name":"n2","peerURLs":["http://127.0.0.1:2321"],"clientURLs":["http://127.0.0.1:2320"]},{"ID":3117251586547404790,"name":"n3","peerURLs":["http://127.0.0.1:2331"],"clientURLs":["http://127.0.0.1:2330"]},{"ID":8554004114502744496,"name":"n1","peerURLs":["http://127.0.0.1:2311"],"clientURLs":["http://127.0.0.1:2310"]}]}
    status.json: |
      {"level":"warn","ts":"2026-12-21T02:25:51.072Z","caller":"clientv3/retry_interceptor.go:62","msg":"retrying of unary invoker failed","target":"passthrough:///http://127.0.0.1:2330","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \"transport: Error while dialing dial tcp 127.0.0.1:2330: connect: connection refused\""}
      Failed to get the status of endpoint http://127.0.0.1:2330 (context deadline exceeded)
      [{"Endpoint":"http://127.0.0.1:2320","Status":{"header":{"cluster_id":13170656399698060378,"member_id":1376346612146755473,"revision":2,"raft_term":3},"version":"3.4.23","dbSize":36864,"leader":8554004114502744496,"raftIndex":10,"raftTerm":3,"raftAppliedIndex":10,"dbSizeInUse":24576}},{"Endpoint":"http://127.0.0.1:2310","Status":{"header":{"cluster_id":13170656399698060378,"member_id":8554004114502744496,"revision":2,"raft_term":3},"version":"3.4.23","dbSize":28672,"leader":8554004114502744496,"raftIndex":10,"raftTerm":3,"raftAppliedIndex":10,"dbSizeInUse":24576}}]
  run: can members.json status.json drain n2 --format json
  exit: 1
  text: ['"can": false']

- name: etcd-import-two-of-five-dead
  why: "In the measured format (etcd 3.4.23), with two of five members left out of 'endpoint status': a third one stops all writes."
  files:
    members.json: '{"header": {"cluster_id": 7, "member_id": 101, "raft_term": 3}, "members": [{"ID": 101, "name": "mars", "peerURLs": ["http://10.0.0.1:2380"], "clientURLs": ["http://10.0.0.1:2379"]}, {"ID": 102, "name": "venus", "peerURLs": ["http://10.0.0.2:2380"], "clientURLs": ["http://10.0.0.2:2379"]}, {"ID": 103, "name": "earth", "peerURLs": ["http://10.0.0.3:2380"], "clientURLs": ["http://10.0.0.3:2379"]}, {"ID": 104, "name": "pluto", "peerURLs": ["http://10.0.0.4:2380"], "clientURLs": ["http://10.0.0.4:2379"]}, {"ID": 105, "name": "ceres", "peerURLs": ["http://10.0.0.5:2380"], "clientURLs": ["http://10.0.0.5:2379"]}]}'
    status.json: '[{"Endpoint": "http://10.0.0.1:2379", "Status": {"header": {"cluster_id": 7, "member_id": 101, "revision": 2, "raft_term": 3}, "version": "3.4.23", "dbSize": 36864, "leader": 101, "raftIndex": 10, "raftTerm": 3, "raftAppliedIndex": 10, "dbSizeInUse": 24576}}, {"Endpoint": "http://10.0.0.2:2379", "Status": {"header": {"cluster_id": 7, "member_id": 102, "revision": 2, "raft_term": 3}, "version": "3.4.23", "dbSize": 36864, "leader": 101, "raftIndex": 10, "raftTerm": 3, "raftAppliedIndex": 10, "dbSizeInUse": 24576}}, {"Endpoint": "http://10.0.0.3:2379", "Status": {"header": {"cluster_id": 7, "member_id": 103, "revision": 2, "raft_term": 3}, "version": "3.4.23", "dbSize": 36864, "leader": 101, "raftIndex": 10, "raftTerm": 3, "raftAppliedIndex": 10, "dbSizeInUse": 24576}}]'
  run: can members.json status.json drain mars --format json
  exit: 1
  text: ['"can": false']

- name: etcd-import-everything-up
  why: 'The neighbor: real output with all three up (etcd 3.4.23): one may go.'
  files:
    members.json: |
      {"header":{"cluster_id":13170656399698060378,"member_id":8554004114502744496,"raft_term":2},"members":[{"ID":1376346612146755473,"name":"n2","peerURLs":["http://127.0.0.1:2321"],"clientURLs":["http://127.0.0.1:2320"]},{"ID":3117251586547404790,"name":"n3","peerURLs":["http://127.0.0.1:2331"],"clientURLs":["http://127.0.0.1:2330"]},{"ID":8554004114502744496,"name":"n1","peerURLs":["http://127.0.0.1:2311"],"clientURLs":["http://127.0.0.1:2310"]}]}
    status.json: |
      [{"Endpoint":"http://127.0.0.1:2320","Status":{"header":{"cluster_id":13170656399698060378,"member_id":1376346612146755473,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":36864,"leader":3117251586547404790,"raftIndex":9,"raftTerm":2,"raftAppliedIndex":9,"dbSizeInUse":24576}},{"Endpoint":"http://127.0.0.1:2330","Status":{"header":{"cluster_id":13170656399698060378,"member_id":3117251586547404790,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":36864,"leader":3117251586547404790,"raftIndex":9,"raftTerm":2,"raftAppliedIndex":9,"dbSizeInUse":24576}},{"Endpoint":"http://127.0.0.1:2310","Status":{"header":{"cluster_id":13170656399698060378,"member_id":8554004114502744496,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":28672,"leader":3117251586547404790,"raftIndex":9,"raftTerm":2,"raftAppliedIndex":9,"dbSizeInUse":24576}}]
  run: can members.json status.json drain n1 --format json
  exit: 0
  text: ['"can": true']

- name: etcd-import-one-name-for-a-member
  why: >-
    A member that never started has the ID 8d3541f37d2008c0 in etcdctl's text; its JSON has the same number in decimal
    (etcd 3.4.23). One member needs one name.
  files:
    members.json: |
      {"header":{"cluster_id":16502940289700136210,"member_id":8554004114502744496,"raft_term":2},"members":[{"ID":1376346612146755473,"name":"n2","peerURLs":["http://127.0.0.1:2321"],"clientURLs":["http://127.0.0.1:2320"]},{"ID":3117251586547404790,"name":"n3","peerURLs":["http://127.0.0.1:2331"],"clientURLs":["http://127.0.0.1:2330"]},{"ID":3295047187074357049,"name":"n5","peerURLs":["http://127.0.0.1:2351"],"clientURLs":["http://127.0.0.1:2350"]},{"ID":8554004114502744496,"name":"n1","peerURLs":["http://127.0.0.1:2311"],"clientURLs":["http://127.0.0.1:2310"]},{"ID":8744260325209987699,"name":"n4","peerURLs":["http://127.0.0.1:2341"],"clientURLs":["http://127.0.0.1:2340"],"isLearner":true},{"ID":10175111447145613504,"peerURLs":["http://127.0.0.1:2361"]}]}
  run: import members.json
  exit: 0
  text: [8d3541f37d2008c0]

- name: etcd-five-quorum-back-is-an-election
  why: 'etcd 3.4.23, 5 members, three down one after the other, one back: 3.8 and 9.8 s until writes work.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      kube: {system: etcd, replicas: [a, b, c, d, e]}
  run: whatif FILE kill b then kill c then kill d then heal c --format json
  exit: 0
  groups: [{service: kube, name: kube, writes: 'yes', data: safe}]
  text: ['"service": "kube", "name": "kube"[^}]*"rto_s": [1-9][0-9]*[,}]']

- name: etcd-follower-back-is-none
  why: 'The neighbor: etcd 3.4.23: one follower killed and back, the quorum was never gone: 0.2 s.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE kill n2 then heal n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 0, leader: /n1}]

- name: etcd-removed-leader-pauses
  why: "etcd 3.4.23, 'member remove' of the leader: no writes for 2.3 to 3.1 s (4 runs)."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE remove db n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]
  text: ['"service": "db", "name": "db"[^}]*"rto_s": [1-9][0-9]*[,}]']

- name: etcd-removed-follower-does-not-pause
  why: 'The neighbor: etcd 3.4.23: a dead follower removed: 0.2 s.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE kill n2 then remove db n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 0, leader: /n1}]

- name: etcd-replaced-follower-counts
  why: >-
    The neighbor: etcd 3.4.23: a follower replaced by 'member remove' and 'member add', then the leader killed: writes
    after 1.1 s, nothing lost.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE kill n2 then replace n2 then kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: can-moves-no-database-to-etcd
  why: >-
    pg-1 was to be moved to etcd-1. etcd is very sensitive to disk latency, and nothing I/O-intensive belongs beside it
    (etcd documentation, hardware; Red Hat, recommended etcd practices).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [pg-1, etcd-1], b: [pg-2, etcd-2], c: [pg-3, etcd-3]}
    services:
      etcd: {system: etcd, replicas: [etcd-1, etcd-2, etcd-3]}
      pg: {system: postgres-patroni-sync, replicas: [pg-1, pg-2, {at: pg-3, role: standby}], needs: {etcd: read-only}}
  run: can FILE kill pg-1 --format json
  exit: 1
  text: ['"can": false']
  not_text: ['(?i)"to": "/\w+/etcd-[0-9]"']

- name: etcd-import-status-of-one-endpoint
  why: >-
    The neighbor: without --cluster, 'endpoint status' prints one endpoint. The other members are not down, but nobody
    knows whether they are up, so the answer is no.
  files:
    members.json: |
      {"header":{"cluster_id":13170656399698060378,"member_id":8554004114502744496,"raft_term":2},"members":[{"ID":1376346612146755473,"name":"n2","peerURLs":["http://127.0.0.1:2321"],"clientURLs":["http://127.0.0.1:2320"]},{"ID":3117251586547404790,"name":"n3","peerURLs":["http://127.0.0.1:2331"],"clientURLs":["http://127.0.0.1:2330"]},{"ID":8554004114502744496,"name":"n1","peerURLs":["http://127.0.0.1:2311"],"clientURLs":["http://127.0.0.1:2310"]}]}
    status.json: |
      [{"Endpoint": "http://127.0.0.1:2320", "Status": {"header": {"cluster_id": 13170656399698060378, "member_id": 1376346612146755473, "revision": 2, "raft_term": 2}, "version": "3.4.23", "dbSize": 36864, "leader": 3117251586547404790, "raftIndex": 9, "raftTerm": 2, "raftAppliedIndex": 9, "dbSizeInUse": 24576}}]
  run: can members.json status.json drain n1 --format json
  exit: 1
  text: ['"can": false, "incomplete": "the state of only one member is known']

- name: etcd-without-a-majority-loses-no-member
  why: One of three members is up, and the cluster serves nothing until another one is back.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: etcd, replicas: [a, b, c]}
  run: can FILE --after 'kill a b' drain c
  exit: 1
  text: ['^no: ', db is failing already]

- name: size-without-a-unit
  why: For other systems, a size is an amount of data.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      kv: {system: etcd, size: 3, replicas: [n1, n2, n3]}
  run: check FILE --quiet
  exit: 1
  text: ['replication_factor: 3']

- name: etcd-refuses-new-members-while-one-is-down
  why: >-
    Measured with etcd 3.4.23 and its defaults: both additions are refused ("not healthy for reconfigure, rejecting member
    add"), so the next failure leaves one of three, and writes stop. etcd documentation, FAQ, "Should I add a member
    before removing an unhealthy member?" The program says that writes continue with three of five.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE kill n3 then add db n4 then add db n5 then kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: etcd-refuses-to-remove-a-needed-member
  why: >-
    Measured with etcd 3.4.23: 'reconfigure breaks active quorum, rejecting remove member'; writes continue (server.go,
    mayRemoveMember).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE kill n3 then remove db n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', replicas: 3}]

- name: etcd-removes-the-failed-member-first
  why: >-
    The neighbor: a member that is down can be removed, and then another one is added (etcd FAQ, Should I add a member
    before removing an unhealthy member?).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE kill n3 then remove db n3 then add db n4 then kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes'}]

- name: etcd-promotes-a-learner-while-a-member-is-down
  why: 'Measured with etcd 3.4.23: this is allowed (server.go, mayPromoteMember).'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: etcd, replicas: [n1, n2, n3, {at: n4, role: learner}]}
  run: whatif FILE kill n3 then add db n4 voter --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', live: 3}]

- name: etcd-leader-and-followers
  why: >-
    In Raft, a follower is any member that doesn't lead now, and it may be elected (Ongaro and Ousterhout, USENIX ATC
    2014, section 5.1).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [s1], rack-2: [s2], rack-3: [s3]}
    services:
      kv: {system: etcd, replicas: [s1, {at: s2, role: follower}, {at: s3, role: follower}]}
  run: whatif FILE kill s1 --format json
  exit: 0
  groups: [{service: kv, name: kv, writes: 'yes', rto_s: 2}]

- name: a-zone-that-the-file-calls-az
  why: The message names the level.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1, e2], eu-b: [e3, e4], eu-c: [e5, e6]}, us: {us-a: [u1, u2], us-b: [u3, u4], us-c: [u5, u6]}}
    services:
      s: {system: etcd, survive: [zone], replicas: [e1, e3, e5]}
  run: check FILE --quiet
  text: [did you mean 'az']
