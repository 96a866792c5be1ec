- name: stretched-sites-vote-whatever-their-size
  why: >-
    A vSAN stretched cluster survives the loss of either site, and its witness breaks the tie (VMware, vSAN Planning and
    Deployment, Introduction to Stretched Clusters). tests/unit/systems/test_stretch_cluster.c tries every failure.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [h1, h2, h3, h4], b: [h5, h6], c: [w]}
    services:
      store: {system: vsan-stretched, replicas: [h1, h2, h3, h4, h5, h6, {at: w, role: witness}], survive: [site, host]}
  steps:
    - run: whatif FILE kill a --format json
      groups: [{service: store, name: store, writes: 'yes', data: 'safe'}]
    - run: whatif FILE isolate a --format json
      groups: [{service: store, name: store, writes: 'yes', leader: '/b/h5'}]
    - run: whatif FILE kill b c --verbose
      text: ['^outage', '1 site, needs 2', 'needs both sites, or one site and the witness']
    - run: check FILE --fail-on note --ignore FL408
      exit: 0
      text: ['2 of 2 requirements are met']

- name: unequal-sites-are-in-doubt-after-a-partial-failure
  why: >-
    Five of seven votes are up, but only one site has most of its hosts. Products weigh them in their own ways.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [h1, h2, h3, h4], b: [h5, h6], c: [w]}
    services:
      store: {system: stretch-cluster, replicas: [h1, h2, h3, h4, h5, h6, {at: w, role: witness}]}
  steps:
    - run: can FILE drain h5 w --pause 5m
      exit: 1
      text: ["can't tell", 'unequal, with 4 and 2 hosts']
    - run: can FILE drain h5 w --pause 5m --assume store-unequal-sites
      exit: 0
      text: ['^yes']
    - run: can FILE drain h5 --pause 5m
      exit: 0
      text: ['^yes']

- name: vsan-without-its-witness-and-two-hosts-is-in-doubt
  why: >-
    The witness has a third of an object's votes, so the storage policy decides (Broadcom, Understanding vSAN Stretched Cluster
    Failure Scenarios; the votes are counted in Duncan Epping's articles on SFTT). Other stretched clusters count their hosts.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [w]}
    services:
      store: {system: vsan-stretched, replicas: [a(1..3), b(1..3), {at: w, role: witness}], survive: [2 host]}
      other: {system: metrocluster, replicas: [a(1..3), b(1..3), {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill w a1 b1
      text: ['^outage: .*store stops']
    - run: can FILE drain w a1 --pause 5m
      exit: 1
      text: ["can't tell", 'storage policy']
    - run: whatif FILE kill a b1
      exit: 0
      text: ['store .*in doubt']
      not_text: [LOST]
    - run: check FILE
      exit: 1
      text: [FL430, 'failures_to_tolerate: 1']

- name: vsan-without-a-policy-may-have-one-copy-in-each-site
  why: >-
    The default policy only tolerates one failure (VMware, About vSAN Policies), and site mirroring can have no redundancy in a site.
    One host or one site is then tolerated (Broadcom, Understanding vSAN Stretched Cluster Failure Scenarios).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [w]}
    services:
      store: {system: vsan-stretched, replicas: [a(1..3), b(1..3), {at: w, role: witness}], survive: [site, 2 host]}
  steps:
    - {run: can FILE drain a1 b1 --pause 5m, exit: 1, text: ["can't tell", 'one copy in each site']}
    - {run: can FILE drain a1 a2 --pause 5m, exit: 0, text: ['^yes']}
    - {run: can FILE drain b1 --after "drain a1 then heal a1" --pause 5m, exit: 0, text: ['^yes']}
    - {run: check FILE, exit: 1, text: ["can't tell whether 'store' survives '2 host'"], not_text: ["survives 'site'"]}

- name: vsan-storage-policy-settles-the-doubt
  why: >-
    Beside the loss of a site, an object tolerates its secondary failures in the other one. Without the witness, those of both sites
    add up (Broadcom, Understanding vSAN Stretched Cluster Failure Scenarios).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a(1..5)], b: [b(1..5)], c: [w]}
    services:
      one: {system: vsan-stretched, failures_to_tolerate: 1, replicas: [a(1..5), b(1..5), {at: w, role: witness}]}
      two: {system: vsan-stretched, failures_to_tolerate: 2, replicas: [a(1..5), b(1..5), {at: w, role: witness}], survive: [3 host]}
  steps:
    - run: whatif FILE kill w a1 b1 --format json
      groups: [{service: one, name: one, writes: 'no', data: safe}, {service: two, name: two, writes: 'yes', data: safe}]
    - run: whatif FILE kill a then kill b1 --format json
      groups: [{service: one, name: one, writes: 'yes', data: safe}]
    - {run: can FILE drain b1 --after "kill a" --pause 5m, exit: 0, text: ['^yes']}
    - {run: can FILE kill b --after "kill a then heal a" --pause 5m, exit: 1, text: ["can't tell", several-failures]}
    - run: check FILE
      exit: 0
      text: [passed]

- name: odd-sites-with-a-witness-have-no-even-vote
  why: >-
    Three and two hosts with a witness are six voters, but three parties.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [h1, h2, h3], b: [h4, h5], c: [w]}
    services:
      store: {system: stretch-cluster, replicas: [h(1..5), {at: w, role: witness}], survive: [site]}
  steps:
    - run: check FILE --fail-on note --ignore FL408
      exit: 0
      text: ['passed']

- name: stretched-sites-without-a-witness-need-each-other
  why: >-
    Neither site can tell the failure of the other from that of their link, however large it is.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [h1, h2, h3, h4], b: [h5, h6], c: [w]}
    services:
      store: {system: stretch-cluster, replicas: [h(1..6)]}
  steps:
    - run: whatif FILE kill b --format json
      groups: [{service: store, name: store, writes: 'no', data: 'safe'}]

- name: site-made-unequal-by-a-step-needs-both-counts
  why: >-
    No doubt was raised for the equal sites of the file, so the worse count holds.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [h1, h2, h3, h4], b: [h5, h6], c: [w]}
    services:
      store: {system: stretch-cluster, replicas: [h1, h2, h5, h6, {at: w, role: witness}]}
  steps:
    - run: whatif FILE add store h3 then add store h4 then kill h5 w --format json
      groups: [{service: store, name: store, writes: 'no'}]
    - run: whatif FILE add store h3 then add store h4 then kill a --format json
      groups: [{service: store, name: store, writes: 'yes'}]

- name: witness-makes-no-data-site
  why: >-
    In a two-node cluster, each host is a fault domain, and the witness is elsewhere (VMware, vSAN Stretched Cluster and
    Two-Node Overview).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {office: [h1, h2], hq: [w]}
    services:
      store: {system: vsan-stretched, replicas: [h1, h2, {at: w, role: witness}], survive: [host]}
      array: {system: metrocluster, replicas: [h1, h2, {at: w, role: mediator}], survive: [host]}
  steps:
    - run: whatif FILE kill h1 --format json
      groups: [{service: store, name: store, writes: 'yes', data: safe}, {service: array, name: array, writes: 'yes', data: safe}]
    - run: check FILE
      exit: 0
      text: ['2 of 2 requirements are met']

- name: two-mirrored-nodes-need-no-level-of-sites
  why: >-
    The same, in a file that lists only nodes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [h1, h2, w]
    services:
      store: {system: stretch-cluster, replicas: [h1, h2, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill h1 --format json
      groups: [{service: store, name: store, writes: 'yes', data: 'safe'}]

- name: impossible-mirror-is-no-loss
  why: >-
    With one data site, no write is ever mirrored. That is an error in the file, and no failure's loss.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {office: [h1, h2], hq: [w]}
    services:
      store: {system: stretch-cluster, site: site, replicas: [h1, h2, {at: w, role: witness}]}
      lone: {system: stretch-cluster, replicas: [h1, {at: w, role: witness}]}
      strict: {system: stretch-cluster, ack: 3, replicas: [h1, h2, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill h1 --format json
      groups: [{service: store, name: store, data: safe}, {service: strict, name: strict, data: safe}]
    - run: check FILE
      exit: 1
      text: ['FL404', 'all its data is in one site, and a witness has none']

- name: two-witnesses-leave-the-mirror-synchronous
  why: >-
    Witnesses acknowledge nothing, however many there are.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w, w2]}
    services:
      store: {system: stretch-cluster, replicas: [p, s, {at: w, role: witness}, {at: w2, role: witness}]}
  steps:
    - run: whatif FILE kill p --format json
      groups: [{service: store, name: store, writes: 'yes', data: 'safe'}]
    - run: whatif FILE kill c --format json
      groups: [{service: store, name: store, writes: 'yes'}]

- name: isolated-data-guard-primary-stops
  why: >-
    With fast-start failover, a primary that reaches neither its observer nor its target standby stalls, and by default shuts
    down (Oracle Data Guard Broker, FastStartFailoverPmyShutdown, and Disabling Fast-Start Failover).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      auto: {system: data-guard, failover: auto, replicas: [p, s, {at: w, role: witness}]}
      word: {system: oracle, failover: automatic, replicas: [p, s, {at: w, role: witness}]}
      sync: {system: data-guard, protection_mode: MaxAvailability, failover: auto, replicas: [p, s, {at: w, role: witness}]}
      fast: {system: oracle-data-guard, protection_mode: MaxPerformance, FastStartFailoverThreshold: 30, replicas: [p, s, {at: w, role: witness}]}
      stall: {system: data-guard, failover: auto, FastStartFailoverPmyShutdown: false, replicas: [p, s, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill s w --format json
      groups: [{service: auto, name: auto, writes: 'no'},
        {service: word, name: word, writes: 'no'},
        {service: sync, name: sync, writes: 'no'},
        {service: fast, name: fast, writes: 'no'},
        {service: stall, name: stall, writes: 'no'}]
    - run: whatif FILE kill s --format json
      groups: [{service: auto, name: auto, writes: 'yes'},
        {service: word, name: word, writes: 'yes'},
        {service: sync, name: sync, writes: 'yes'},
        {service: fast, name: fast, writes: 'yes'},
        {service: stall, name: stall, writes: 'yes'}]
    - run: whatif FILE kill p --format json
      groups: [{service: auto, name: auto, writes: 'yes'},
        {service: word, name: word, writes: 'yes'},
        {service: sync, name: sync, writes: 'yes'},
        {service: fast, name: fast, writes: 'yes'},
        {service: stall, name: stall, writes: 'yes'}]
    - run: whatif FILE isolate p
      exit: 0
      text: ['clients can.t write']
      not_text: ['(?i)split brain']

- name: data-guard-without-fast-start-failover-runs-alone
  why: >-
    The neighbor: only fast-start failover stalls a primary. An observer suggests it, unless the file says otherwise.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      manual: {system: data-guard, failover: manual, replicas: [p, s, {at: w, role: witness}]}
      unsaid: {system: data-guard, replicas: [p, s, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill s w --format json
      groups: [{service: manual, name: manual, writes: 'yes'}]
    - run: whatif FILE kill s w
      text: ['^unknown: .*unsaid is in doubt', 'failover: auto']

- name: fast-start-failover-needs-its-observer
  why: >-
    The observer starts the failover (Oracle Data Guard Broker, Configure Conditions for Fast-start Failover), so its place
    decides.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      db: {system: data-guard, failover: auto, replicas: [p, s]}
  steps:
    - run: whatif FILE kill p
      text: ['in doubt', 'names no tiebreaker']

- name: further-data-guard-standbys-are-named
  why: >-
    Only the target standby takes part in a fast-start failover (Oracle Data Guard Broker, FastStartFailoverTarget).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s, s2], c: [w]}
    services:
      db: {system: data-guard, failover: auto, replicas: [p, s, s2, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill s
      exit: 0
      text: ['^degraded']
    - run: whatif FILE kill s w
      text: ['^unknown', "give each standby but the target 'role: learner'"]
    - run: whatif FILE kill p s
      text: ['in doubt', 'only the target']

- name: db2-primary-needs-the-majority-of-its-cluster
  why: >-
    With a quorum device, cluster operations need a majority of the votes (IBM Db2 12.1, Quorum policies supported on
    Pacemaker).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      db: {system: db2-hadr, hadr_syncmode: SYNC, failover: auto, replicas: [p, s, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill s w --format json
      groups: [{service: db, name: db, writes: 'no'}]
    - run: whatif FILE kill s --format json
      groups: [{service: db, name: db, writes: 'yes'}]

- name: unstated-failover-mode-is-in-doubt
  why: >-
    Both partners must be set to AUTOMATIC (SQL Server documentation, Failover and Failover Modes).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      ag: {system: sqlserver-ag, replicas: [p, s, {at: w, role: witness}], survive: [site], rto: 2m}
  steps:
    - run: check FILE --fail-on warning
      exit: 1
      text: ['FL430', "doesn't set 'failover_mode'"]
    - run: explain FILE
      text: ['failover_mode']

- name: stated-failover-mode-passes
  why: >-
    Both partners must be set to AUTOMATIC (SQL Server documentation, Failover and Failover Modes).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [p, s, {at: w, role: witness}], survive: [site], rto: 2m}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['^passed|\npassed']

- name: failover-mode-can-be-on-the-replicas
  why: SQL Server sets it for each replica, and a witness has none. One partner alone isn't enough.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      both:
        system: sqlserver-ag
        replicas: [{at: p, failover_mode: AUTOMATIC}, {at: s, failover_mode: AUTOMATIC}, {at: w, role: witness}]
        survive: [site]
      one:
        system: sqlserver-ag
        replicas: [{at: p, failover_mode: AUTOMATIC}, s, {at: w, role: witness}]
        survive: [site]
  steps:
    - run: check FILE
      text: ['1 of 2 requirements is in doubt \(one\)']

- name: failover-mode-that-decides-nothing-is-no-doubt
  why: >-
    A person fails over within the rto, too.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      ag: {system: sqlserver-ag, replicas: [p, s, {at: w, role: witness}], survive: [site], rto: 1h}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['2 of 2 requirements are met']

- name: manual-failover-needs-no-forced-quorum
  why: >-
    A synchronized secondary takes over without a loss, even if the primary has crashed (SQL Server documentation, Failover and
    Failover Modes). Only a cluster without its majority has to be forced.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      ag: {system: sqlserver-ag, failover_mode: MANUAL, replicas: [p, s, {at: w, role: witness}], survive: [site], rto: 2m}
  steps:
    - run: revive FILE kill p
      exit: 0
      text: ['promote ag on s +nothing']
      not_text: ['(?i)force']
    - run: whatif FILE kill p
      exit: 0
      text: ['promote s']
      not_text: ['(?i)force']
    - run: revive FILE kill p w
      text: ['force a quorum']
    - run: check FILE
      exit: 1
      text: ['fix: .*AUTOMATIC']

- name: lagging-secondary-needs-no-forced-quorum
  why: >-
    A secondary that is not synchronized takes a forced failover, which can lose data, but the cluster has its quorum (SQL
    Server documentation, Failover and Failover Modes).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      ag: {system: sqlserver-ag, availability_mode: ASYNCHRONOUS_COMMIT, replicas: [p, s, {at: w, role: witness}]}
      sync: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [p, s, {at: w, role: witness}]}
  steps:
    - run: revive FILE kill s then kill p and heal s
      exit: 0
      text: ['promote']
      not_text: ['force a quorum']

- name: windows-recounts-its-votes
  why: >-
    Dynamic quorum lets a cluster shrink to one node in turn, but not at once (Windows Server documentation, Configure and
    manage quorum).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [s1, s2], b: [s3, s4], c: [w]}
    services:
      ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [s1, s2, s3, s4, {at: w, role: witness}], survive: {writes: [2 host then host]}}
  steps:
    - run: whatif FILE drain s4 then drain s3 then drain s2
      text: ['^outage', 'dynamic quorum']
    - run: can FILE drain s2 --after "drain s4 then drain s3"
      exit: 1
      text: ['dynamic quorum']
    - run: check FILE
      exit: 1
      text: ['dynamic quorum']
    - run: whatif FILE drain s4 s3 s2
      exit: 0
      text: ['^outage']
      not_text: ['dynamic']
    - run: whatif FILE drain s4 then drain s3
      exit: 0
      text: ['no spare']
      not_text: ['dynamic']
    - run: whatif FILE drain b then drain a
      exit: 0
      text: ['^outage']
      not_text: ['dynamic']

- name: separate-windows-cluster-recounts-its-votes
  why: >-
    The same, with the cluster as a service of its own.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [s1, s2], b: [s3, s4], c: [w]}
    services:
      cluster: {system: raft, replicas: [s1, s2, s3]}
      ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [s1, s2], needs: [cluster]}
  steps:
    - run: whatif FILE drain s3 then drain s2
      text: ['^outage', 'dynamic quorum']

- name: hyper-v-recounts-its-votes
  why: >-
    Hyper-V runs on the same Windows cluster. Proxmox VE keeps its votes.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [s1, s2], b: [s3, s4], c: [w]}
    services:
      vms: {system: vm-cluster, manager: hyper-v, replicas: [s1, s2, s3]}
      pve: {system: vm-cluster, manager: proxmox, replicas: [s1, s3, s4]}
  steps:
    - run: whatif FILE drain s2 then drain s3
      text: ['^outage', 'dynamic quorum']
    - run: whatif FILE drain s4 then drain s3
      exit: 0
      text: ['^outage']
      not_text: ['dynamic']

- name: vsan-recounts-its-votes
  why: >-
    Since 7.0 Update 3, objects stay accessible if the witness fails after a site (VMware, vSAN Planning and Deployment,
    Introduction to Stretched Clusters).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [s1, s2], b: [s3, s4], c: [w]}
    services:
      store: {system: vsan-stretched, replicas: [s1, s2, s3, s4, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill b then kill w
      text: ['^outage', '7.0 Update 3']

- name: activecluster-elects-without-its-mediator
  why: >-
    Once the mediator is lost, the arrays agree on the one that goes on (Pure Storage's community forum, on pre-election).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      pod: {system: activecluster, replicas: [p, s, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill w then kill s
      text: ['^outage', 'elects a surviving array']

- name: drbd-recounts-its-votes
  why: >-
    A node that leaves cleanly no longer counts (LINBIT's tests of DRBD 9, the last man standing).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [s1, s2], b: [s3, s4], c: [w]}
    services:
      disk: {system: drbd, quorum: majority, replicas: [s1, s2, s3]}
  steps:
    - run: whatif FILE drain s3 then drain s2
      text: ['^outage', 'leaves cleanly']

- name: one-data-site-is-named-in-any-order
  why: A witness has no data, wherever it runs and wherever the list has it. Nor does a backup make a site.
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {a: [h1, h2, h3], b: [h4], c: [w]}\nservices:\n  store: {system: stretch-cluster, %s}\n' "$1" >case.yaml; }
    for members in '{at: w, role: witness}, h1, h2' '{at: h3, role: witness}, h1, h2' 'h1, {at: w, role: witness}, h2' \
        'h1, h2, {at: h4, role: backup}, {at: w, role: witness}'; do
      with "site: site, replicas: [$members]"
      run 1 check case.yaml
      says 'all its data is in one site, and a witness has none'
    done
    for fields in 'ack: 3, replicas: [{at: w, role: witness}, h1, h4]' \
        'site: site, ack: any, write: 4, replicas: [h1, h2, {at: w, role: witness}]' \
        'site: host, write: 1, read: 1, ack: 4, replicas: [h1, b, {at: w, role: witness}]'; do
      with "$fields"
      run 1 check case.yaml
      says 'it has 3 voting replicas'
    done

- name: even-votes-count-unless-two-sites-have-a-witness
  why: >-
    Without a witness, or with any other number of sites, only the votes count (docs/reference/custom-systems.md, Two sites and
    a witness). The arbiter of a cluster that isn't stretched is one more vote, too.
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {a: [h1, h2], b: [h3, h4], c: [h5], d: [w]}\nservices:\n  db: {system: %s, replicas: [%s]}\n' "$1" "$2" >case.yaml; }
    is_even() { with "$@"; run 0 check case.yaml; says "'db' has an even number of voters"; }
    is_even stretch-cluster 'h1, h2, h3, h4'
    is_even stretch-cluster 'h1, h3, h5, {at: w, role: witness}'
    is_even mongodb 'h1, h2, h3, {at: w, role: arbiter}'
    with stretch-cluster '{at: w, role: witness}, h1, h2, h3, {at: h5, role: backup}'
    run 0 check case.yaml
    lacks 'even number'

- name: sites-of-a-custom-system-vote-too
  why: Only `stretched_over` names the level here. Two whole parties are a quorum, although they have three of seven votes.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [h1, h2, h3, h4], b: [h5, h6], c: [w]}
    systems: {mirror: {stretched_over: site, ack: any}}
    services:
      store: {system: mirror, replicas: [h(1..6), {at: w, role: arbiter}]}
  run: whatif FILE kill a --format json
  groups: [{service: store, name: store, writes: 'yes'}]

- name: failover-mode-must-be-on-every-voter
  why: The setting of one availability group says nothing about another, and neither does another setting.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p, p2], b: [s, s2], c: [w]}
    services:
      groups:
        system: sqlserver-ag
        shards:
          stated: [{at: p, failover_mode: AUTOMATIC}, {at: s, failover_mode: AUTOMATIC}, {at: w, role: witness}]
          unstated: [p2, s2, {at: w, role: witness}]
        survive: [site]
      other:
        system: sqlserver-ag
        replicas: [{at: p, version: 2022}, {at: s, version: 2022}, {at: w, role: witness}]
        survive: [site]
  run: check FILE
  text: ['2 of 2 requirements are in doubt', "doesn't set 'failover_mode'"]

- name: any-tiebreaker-makes-a-primary-need-its-majority
  why: The quorum device has no data, whatever the file calls it. Without one, the file names no third vote.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      arbiter: {system: db2-hadr, failover: auto, replicas: [p, s, {at: w, role: arbiter}]}
      pair: {system: db2-hadr, failover: auto, replicas: [p, s]}
      backed: {system: db2-hadr, failover: auto, replicas: [p, s, {at: w, role: backup}]}
  run: whatif FILE kill s w --format json
  groups: [{service: arbiter, name: arbiter, writes: 'no'}, {service: pair, name: pair, writes: 'yes'},
    {service: backed, name: backed, writes: 'yes'}]

- name: stated-fencing-outranks-what-a-product-implies
  why: A system of the file says what its primary does alone.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    systems:
      unfenced: {like: data-guard, fencing: none}
      usual: {like: data-guard}
    services:
      alone: {system: unfenced, failover: auto, replicas: [p, s, {at: w, role: witness}]}
      stalls: {system: usual, failover: auto, replicas: [p, s, {at: w, role: witness}]}
  run: whatif FILE kill s w --format json
  groups: [{service: alone, name: alone, writes: 'yes'}, {service: stalls, name: stalls, writes: 'no'}]

- name: only-standbys-are-further-data-guard-standbys
  why: A standby counts with or without its role in the file, and a backup is none.
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {a: [p], b: [s, s2], c: [w]}\nservices:\n  db: {system: data-guard, failover: auto, replicas: [p, s, {at: s2, role: %s}, {at: w, role: witness}]}\n' "$1" >case.yaml; }
    with standby
    run 0 whatif case.yaml kill s w
    says 'only the target'
    for role in backup learner; do
      with $role
      run 0 whatif case.yaml kill s w
      says '^outage'
      lacks 'only the target'
    done

- name: only-products-that-recount-are-said-to
  why: Raft keeps its votes. Where the file has the votes follow the members, the answer has recounted them already.
  yaml: |
    faultline: 1
    levels: [host]
    topology: [a1, a2, a3, b1, b2, b3, b4]
    services:
      kv: {system: raft, replicas: [a1, a2, a3]}
      disk: {system: drbd, quorum: majority, electorate: live, replicas: [b1, b2, b3, b4]}
  steps:
    - run: whatif FILE drain a3 then drain a2
      exit: 0
      text: ['^outage']
      not_text: [recounted]
    - run: whatif FILE drain b4 then kill b2 b3
      exit: 0
      text: ['^outage']
      not_text: [recounted]

- name: one-site-without-its-fallback-can-be-lowered
  why: With all data in one site, the fallback is dropped. A person can then lower the quorum, as without a fallback.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {a: [a1, a2, a3], b: [b1]}
    services:
      s:
        write: majority
        ack: any in 2 site
        stretched_over: site
        lower_quorum: accept
        fallback: {after: 45s, ack: any}
        replicas: [a1, a2, a3]
  run: whatif FILE accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]
  text: ["an operator has lowered its quorum: .*relaxed to '1'"]
