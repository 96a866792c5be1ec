- name: details-partner
  why: "With one of a pair dead, a service's details name the other as a failure that hurts."
  yaml: |
    faultline: 1
    levels: [host]
    topology: [h1, h2, h3]
    shared:
      feed-a: {members: [h1, h2, h3], paired_with: feed-b}
      feed-b: {members: [h1, h2, h3]}
    services:
      kv: {system: etcd, replicas: [h1, h2, h3]}
  run: ["render", "FILE", "kill", "feed-a", "--size", "120x40", "--panel", "shards"]
  exit: 0
  text: ['feed-b']
  not_text: ['(?i)survives\s+(any|every)\s+single']
  mentions: |
    3 2 h1 | h1 | h2 | h3

- name: keep-up-partner
  why: "While one of a pair is drained, the other must stay up."
  yaml: |
    faultline: 1
    levels: [host]
    topology: [h1, h2, h3]
    shared:
      feed-a: {members: [h1, h2, h3], paired_with: feed-b}
      feed-b: {members: [h1, h2, h3]}
    services:
      kv: {system: etcd, replicas: [h1, h2, h3]}
  run: ["can", "FILE", "drain", "feed-a", "--format", "json"]
  exit: 0
  text: ['"keep_up":\s*\[[^\]]*feed-b']
  mentions: ""

- name: keep-up-needs
  why: "What the remaining replicas need must stay up, too."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      nat: {system: stateless, replicas: [a2, b2]}
      web: {system: stateless, replicas: [a1, b1], needs: {nat: {mode: down, in: zone}}}
  run: ["can", "FILE", "drain", "a1", "--format", "json"]
  exit: 0
  text: ['"keep_up":\s*\[[^\]]*b2']
  mentions: ""

- name: check-reassures
  why: "check must not rule out a stop where whatif and worst can't tell."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1], b: [b1], unknown: [u1]}
    services:
      kv: {system: etcd, replicas: [a1, b1, u1]}
  run: ["check", "FILE"]
  exit: 0
  text: ['(?i)doubt|can''t tell|unknown:|is unknown|may stop|(?<![a-z])\?(?! help)']
  not_text: ['No single failure stops a service\.']
  mentions: |
    2s 2s | u1

- name: compare-doubt
  why: "compare must not say that every service survives where whatif can't tell."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b]
    services:
      pg: {system: patroni, replicas: [a, b]}
  run: ["compare", "FILE"]
  exit: 0
  text: ['(?i)doubt|can''t tell|unknown:|is unknown|may stop|(?<![a-z])\?(?! help)']
  not_text: ['Every service survives the failure of any one \w+\.']
  mentions: |
    2 1 40s 30s 0 | 30s 10s

- name: worst-view-doubt
  why: "The list of worst failures shows the doubt that worst names."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1], b: [b1], unknown: [u1]}
    services:
      kv: {system: etcd, replicas: [a1, b1, u1]}
  run: ["render", "FILE", "--size", "120x40", "--panel", "map", "--keys", "w"]
  exit: 0
  text: ['(?i)doubt|can''t tell|unknown:|is unknown|may stop|(?<![a-z])\?(?! help)']
  mentions: |
    1 | 1 | 4

- name: tree-doubt
  why: "The tree must not show a failure as harmless where whatif can't tell."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b]
    services:
      pg: {system: patroni, replicas: [a, b]}
  run: ["render", "FILE", "--size", "120x40", "--panel", "map", "--keys", "e"]
  exit: 0
  text: ['pg']
  not_text: ['(?m)^[ >▾▸]+b +(zone +)?- +- +[^?\n│]*│']
  mentions: |
    1 2 1 30s 40s | 3 | 40s

- name: move-doubt
  why: "A move that leaves a requirement in doubt gets no yes."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1], unknown: [u1]}
    services:
      kv: {system: etcd, replicas: [a1, a2, u1], survive: [zone]}
  run: ["render", "FILE", "--size", "120x40", "--panel", "replicas", "--keys", "jM"]
  exit: 0
  text: ['MOVING']
  not_text: ['requirements would be met\.']
  mentions: |
    a1 b1 | a1 a2 b1 u1 3 2 | b1 | u1 | 1.5ms 1ms

- name: overload-unranked
  why: "The worst failures include one that overloads the survivors."
  yaml: |
    faultline: 1
    levels: [host]
    topology: [h1, h2, h3]
    domains: {host: {load: 80%}}
    services:
      web: {system: stateless, replicas: [h1, h2, h3]}
  run: ["render", "FILE", "--size", "120x40", "--panel", "map", "--keys", "w"]
  exit: 0
  text: ['(?i)overload|over capacity|120%']
  mentions: |
    h1 1 | h2 1 | h3 1 | h1 | h1

- name: headroom-masked
  why: "A single point of failure in one dependency must not hide that the drain creates another."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2, b3], c: [c1]}
    services:
      db: {system: single, replicas: [c1]}
      nat: {system: stateless, replicas: [a2, b2]}
      web: {system: stateless, replicas: [a1, b1, b3], needs: {db: pass, nat: {mode: down, in: zone}}}
  run: ["can", "FILE", "drain", "a1", "--headroom", "1"]
  exit: 1
  mentions: |
    2 3 | 1 | a1 | b1 b3

- name: same-basis
  why: "check passes only by assuming an unlisted dependency, so whatif names it for the same failure"
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1], b: [b1], c: [c1]}
    services:
      s: {system: vsphere-ha, replicas: [a1, b1, c1], survive: [az]}
  run: ["whatif", "FILE", "kill", "a", "--verbose"]
  exit: 0
  text: ['(?i)storage|datastore']
  mentions: |
    2 3 0 75s | 2 3 | 75s | 15s 60s

- name: drained-switch
  why: "both switches would be off"
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1], r2: [n2], r3: [n3]}
    shared:
      sw-a: {effect: apart, members: [r1, r2, r3], paired_with: sw-b}
      sw-b: {effect: apart, members: [r1, r2, r3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: ["can", "FILE", "drain", "sw-b", "--after", "drain sw-a"]
  exit: 1
  mentions: |
    1 2 | 1 r1 | 2 r2 | 3 r3

- name: cut-off-search
  why: "the only switch is a single point of failure, or in doubt"
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3]}
    shared:
      tor1: {effect: apart, members: [r1], down: 0.01}
    services:
      web: {system: stateless, replicas: [n1, n2], survive: [shared]}
  run: ["cuts", "FILE", "--failures", "1", "-l", "shared"]
  exit: 0
  text: ['tor1']
  mentions: |
    tor1 | tor1

- name: dropped-doubt
  why: "odds rests on a tiebreaker that the file lacks"
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {a: {r1: [n1]}, b: {r2: [n2]}, c: [n3]}
    domains: {node: {mtbf: 1y, mttr: 24h}}
    services:
      db: {system: sync-standby, failover: auto, fencing: quorum, replicas: [n1, n2], survive: [node], rto: 5m}
  run: ["odds", "FILE"]
  exit: 0
  text: ['(?i)tiebreak|witness|doubt|can''t tell']
  mentions: |
    5.9min | 5.9min 2min 99.998% | n1 n2 | n1 24h 100% | n2 24h 100% | needs | mtbf mttr | mtbf mttr 24h

- name: local-write
  why: "no active instance can write once r1 fails"
  yaml: |
    faultline: 1
    levels: [dc, rack, node]
    topology:
      east: {r1: [c1, c2], r2: [c3, a1], r3: [a2]}
      west: {r4: [c4], r5: [c5], r6: [c6, a3]}
    services:
      cass: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_ONE, replicas: [c(1..6)]}
      ap: {system: stateless, needs: [cass], replicas: [a1, a2, {at: a3, role: standby}], failover: manual, survive: [rack]}
  run: ["check", "FILE", "--fail-on", "warning"]
  exit: 1
  mentions: |
    cass survive 1s | cass | cass | ap r1 | cass | ap | 35m ap

- name: hidden-parent
  why: "vm1 has rates, and they are counted"
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [s1]}, cloud: [vm1]}
    domains:
      node: {mtbf: 1y, mttr: 24h}
      rack: {mtbf: 20y, mttr: 1h}
    services:
      b: {system: single, replicas: [vm1]}
  run: ["odds", "FILE"]
  exit: 0
  not_text: ['failures of vm1']
  mentions: |
    24h | 24h 0 99.7% vm1 | vm1 vm1 | vm1 24h 100% | mtbf mttr | mtbf mttr 20 1h | mtbf mttr 24h

- name: survives-claim
  why: "A service's details must not claim that it survives any single failure when one stops what it needs."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      web: {system: stateless, replicas: [a, b, c], needs: [db]}
      db: {system: single, replicas: [a]}
  run: ["render", "FILE", "--size", "80x24", "--panel", "map", "--keys", "/web<Enter><Enter>"]
  exit: 0
  not_text: ['(?i)survives\s+(any|every)\s+single', '(?i)would hurt:\s*(none|nothing)']
  text: ['web']
  mentions: |
    3 3 0 0

- name: pair-unsaid
  why: "The pane of a paired feed names its partner."
  yaml: |
    faultline: 1
    levels: [rack, host]
    topology: {r1: [n1, n2, n3]}
    shared:
      feed-a: {kind: power, members: [r1], paired_with: feed-b}
      feed-b: {kind: power, members: [r1]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: ["render", "FILE", "--size", "80x24", "--panel", "map", "--keys", "/feed-a<Enter>K"]
  exit: 0
  text: ['partner: +feed-b, which is up']
  mentions: |
    r1 1 1 2 | n1 | n2 | n3 | 1 1

- name: minority-view
  why: "The paste comes from a member that is cut off; the plan must say that the others may still be working."
  run: ["revive", "m.txt"]
  exit: 0
  files: {"m.txt": "Node  Address          Status  Type    Build   Protocol  DC   Partition  Segment\nc1    192.0.2.1:8301   failed  server  1.18.0  2         dc1  default    <all>\nc2    192.0.2.2:8301   failed  server  1.18.0  2         dc1  default    <all>\nc3    192.0.2.3:8301   alive   server  1.18.0  2         dc1  default    <all>\n"}
  text: ['(?i)may be the majority|still works|without a majority|minority|can''t tell|in doubt|unknown:|may still (run|work|be)']
  mentions: |
    c1 1 | c1 c2 | c1 c2 | c2 | c1 c2 1 30min 15s | c1 c2 | 1 c3 30min 15s | 8300

- name: switch-kind
  why: "A dead switch leaves its servers running, so DRBD gets two primaries. No clean pass."
  yaml: |
    faultline: 1
    levels: [rack]
    topology: [r1, r2]
    shared:
      sw1: {kind: switch, members: [r1]}
      sw2: {kind: switch, members: [r2]}
    services:
      disk: {system: drbd, replicas: [r1, r2], survive: [shared]}
  run: ["check", "--fail-on=warning", "FILE"]
  exit: 1
  mentions: |
    disk | disk | disk shared | effect sw1 1 | disk | effect effect

- name: unfed-machine
  why: "With two unpaired feeds, no number of nodes keeps a majority."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    shared:
      pdu-a: {kind: power, members: [n1, n2]}
      pdu-b: {kind: power, members: [n3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], survive: [shared]}
  run: ["check", "FILE"]
  exit: 1
  not_text: ['(?m)^(?!.*(pdu|power|feed|shared)).*(more node|new machine)']
  mentions: |
    db | db | 1 3 2 | 2 | db shared paired_with

- name: wide-code
  why: "a wide erasure code is answered in seconds"
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r(1..4): [n(1..8)]}
    services:
      pool: {system: ceph-ec, k: 17, m: 3, survive: [rack], replicas: [r(1..4)/n(1..8)]}
  run: ["whatif", "FILE", "isolate", "r1"]
  exit: 0
  text: ['pool']
  mentions: |
    15 18 | 1 r1 | 2 r2 r3 r4

- name: never-runs-summary
  why: "A service that can never run must not be summarized as surviving every single failure"
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      e: {replicas: [a, b, c], quorum: 5}
  run: ["check", "FILE"]
  exit: 1
  not_text: ['No single failure stops a service']
  mentions: |
    e 5 | 3 | e | e | e

- name: unread-setting-after-stop
  why: "An answer that nothing is lost names the unread setting, as check and can do."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: ledgerd, like: sync-standby, ship_interval: 30, replicas: [a, b]}
  run: ["revive", "FILE", "kill", "a"]
  exit: 0
  text: ['ship_interval']
  mentions: |
    1 | 1 31min 30s | 1 31min 30s

- name: diff-repeats-row
  why: "A hidden parent adds no row of its own."
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [s1]}, cloud: [vm1, vm2]}
    services:
      wiki: {system: single, replicas: [vm1]}
  run: ["diff", "old.yaml", "FILE"]
  exit: 0
  not_text: ['(?m)^( +if \S+ fails[^\n]*)\n(?:.*\n)*?\1$']
  files: {"old.yaml": "faultline: 1\nlevels: [site, rack, node]\ntopology: {dc1: {r1: [s1]}, cloud: [vm1, vm2]}\nservices:\n  wiki: {system: single, replicas: [s1]}\n"}
  mentions: |
    s1 vm1 | 0 1 | 0 1 | vm1 0 1 | vm1 0 1 | dc1 1 0 | dc1 1 0 | r1 1 0 | r1 1 0 | 2

- name: local-clients-can-be-assumed
  why: The tills of a store reach their server without the uplink.
  yaml: |
    faultline: 1
    levels: [store, node]
    topology: {s1: [n1, n2], s2: [n3]}
    shared: {uplink: {effect: apart, members: [s1]}}
    services:
      tills: {system: stateless, replicas: [n1, n2], survive: [shared]}
  run: check FILE --fail-on warning --assume tills-local-clients
  exit: 0
  text: [passed]
  not_text: [FL430]

- name: effect-down-settles-a-switch
  why: It states the default, so nothing is in doubt.
  yaml: |
    faultline: 1
    levels: [rack]
    topology: [r1, r2]
    shared:
      sw1: {kind: ToR Switch, effect: down, members: [r1]}
      sw2: {kind: transfer switch, members: [r2]}
      pdu: {kind: power, members: [r1]}
    services:
      disk: {system: drbd, replicas: [r1, r2], survive: {writes: [shared]}}
  run: check FILE --fail-on warning
  exit: 0
  text: [passed]

- name: switch-without-effect-on-a-sound-design
  why: A majority continues whether the members of a switch stop or are cut off.
  yaml: |
    faultline: 1
    levels: [rack]
    topology: [r1, r2, r3]
    shared:
      sw1: {kind: switch, members: [r1]}
      sw2: {kind: router, members: [r2]}
    services:
      db: {system: etcd, replicas: [r1, r2, r3], survive: [shared]}
  run: check FILE --fail-on warning
  exit: 0
  text: [passed]

- name: no-move-to-an-unfed-machine
  why: n4 only seems to survive both power cuts.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    shared:
      pdu-a: {kind: power, members: [n1, n2]}
      pdu-b: {kind: power, members: [n3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], survive: [shared]}
  run: suggest FILE
  exit: 0
  text: [power feed]
  not_text: [n4]

- name: own-vague-replica-in-a-mixed-requirement
  why: The replica in dc1 may be on n2, and so on the UPS.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {dc1: [n1, n2, n4], dc2: [n3]}
    shared: {ups: {members: [n2]}}
    services:
      app: {system: stateless, replicas: [n3, dc1], survive: [shared + node]}
  run: check FILE --fail-on warning
  exit: 1
  text: [can't tell]

- name: vague-dependency-joins-the-fullest-rack
  why: The replica in dc1 may be in r2, which has two others, although the first one is in r1.
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [n1], r2: [n2, n3]}, dc2: {r3: [n4]}}
    services:
      db: {system: etcd, replicas: [n1, n4, n2, n3, dc1]}
      app: {system: stateless, replicas: [n1, n4], needs: [db], survive: [rack]}
  run: check FILE --fail-on warning
  exit: 1
  text: [can't tell]

- name: row-without-survive-keeps-its-caveat
  why: Failing requests and an overload aren't outages, but the row must not call them harmless.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2]}
    domains: {a3: {load: 70%}, b3: {load: 70%}}
    services:
      db: {system: raft, survive: [host], shards: {x: [a1, a2, b1], y: [a1, b1, c1]}}
      app: {system: stateless, replicas: [a2, b2], needs: {db: {of: any}}}
      web: {system: stateless, replicas: [a3, b3]}
  run: check FILE
  exit: 0
  text: ['app .*some requests fail if one site fails', 'web .*overloaded if one host fails']
  not_text: [no outage]

- name: read-only-service-loses-its-reads
  why: It has stopped already, so it isn't among those that would stop.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      db: {system: raft, write: 3, read: 2, leader: none, replicas: [a, b, c]}
  run: render FILE kill c --panel map --keys '/b<Enter>'
  exit: 0
  text: ['db .* → down', 'would stop: nothing else']

- name: check-says-that-it-skipped-the-caveats
  why: The file is too large to search for overloads, so the row of web alone would look too good.
  yaml: &too-large |
    faultline: 1
    levels: [host]
    topology: [a, b, c, h1, h2]
    domains: {h1: {load: 80%}, h2: {load: 80%}}
    services:
      db: {system: raft, survive: [host], shards: {generate: {count: 34000, replicas: 3, in: [a, b, c]}}}
      web: {system: stateless, replicas: [h1, h2]}
  run: check FILE
  exit: 0
  text: ['not checked: +doubts, overloads']

- name: services-view-says-that-it-skipped-the-caveats
  yaml: *too-large
  run: render FILE --keys 6
  exit: 0
  text: ['not checked: +doubts, overloads']
