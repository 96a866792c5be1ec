# An unknown looks at all steps, and at what each one does.

- name: after-leaves-a-member-in-doubt
  why: whatif can't tell whether c is back in the group, so can and batches approve no other member. Other machines stay free.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e, f, g]
    services:
      db: {system: mysql-group-replication, replicas: [a, b, c], group_replication_autorejoin_tries: 0}
      app: {system: stateless, replicas: [d, e], needs: [db]}
      web: {system: stateless, replicas: [f, g]}
  steps:
    - run: can FILE drain a
      exit: 0
    - run: whatif FILE isolate c then join c then drain a
      text: ['\Aunknown', autorejoin_tries]
    - run: can FILE drain a --after 'isolate c then join c'
      exit: 1
      text: [autorejoin_tries, 'an expelled member stays out of the group']
    - run: can FILE drain d --after 'isolate c then join c'
      exit: 1
      text: [autorejoin_tries]
    - run: can FILE drain f --after 'isolate c then join c'
      exit: 0
    - run: can FILE drain a --after 'isolate c then join c' --assume '*autorejoin_tries'
      exit: 0
    - run: batches FILE --after 'isolate c then join c'
      text: [autorejoin_tries]

- name: after-wipes-a-coordinator
  why: The unknown about lost metadata only opens with the loss, and can must see it in --after, too.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3, z1]
    services:
      zk: {system: zookeeper, replicas: [z1]}
      log: {system: kafka, replicas: [k1, k2, k3], replication_factor: 3, needs: [zk]}
  steps:
    - run: can FILE drain k3
      exit: 0
    - run: can FILE drain k3 --after 'replace z1 then accept zk'
      exit: 1
      text: [zk has lost all its data]

- name: batches-follow-a-return-in-doubt
  why: The second batch follows the return of the first, after which whatif can't tell.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      zk: {system: zookeeper, version: 3.8.0, replicas: [a, b, c]}
  steps:
    - run: whatif FILE drain b then heal b then drain c
      text: ['\Aunknown', ZOOKEEPER-4785]
    - run: batches FILE
      text: [ZOOKEEPER-4785]
    - run: batches FILE --assume zookeeper-race
      exit: 0

- name: a-switch-begins-and-ends-a-partition
  why: The failure of a switch is a partition, and its return ends one. No member has restarted.
  files:
    timeout.yaml: &switched |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [n1, n2, n3]}
      shared:
        tor: {effect: apart, members: [n1, n2, n3]}
        port: {effect: apart, members: [n3]}
        feed: {members: [n3]}
      services:
        db: {system: mysql-group-replication, replicas: [n1, n2, n3], group_replication_unreachable_majority_timeout: 10}
  steps:
    - run: whatif timeout.yaml kill tor then heal
      text: [unreachable_majority_timeout]
    - run: whatif timeout.yaml kill tor then heal tor
      text: [unreachable_majority_timeout]
    - run: whatif timeout.yaml drain tor then heal tor
      text: [unreachable_majority_timeout]
    - run: whatif timeout.yaml kill feed then heal
      exit: 0
      text: ['\A(ok|no outage|at risk|degraded|pause)']
      not_text: [unreachable_majority_timeout]
    - shell: |
        sed 's/group_replication_unreachable_majority_timeout: 10/super_read_only: off/' timeout.yaml >restart.yaml
        sed 's/mysql-group-replication/pacemaker/; s/group_replication_unreachable_majority_timeout: 10/no-quorum-policy: ignore/' timeout.yaml >minority.yaml
    - run: whatif restart.yaml kill feed then heal
      text: ['\Aunknown', super_read_only]
    - run: whatif restart.yaml kill port then heal
      exit: 0
      text: ['\A(ok|no outage|at risk|degraded|pause)']
    - run: whatif minority.yaml kill port
      text: ['\Aunknown', no-quorum-policy]

- name: stop-and-replace-are-failures-of-a-member
  why: An unknown about the failure of a member doesn't depend on the verb that ends the member.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: etcd, replicas: [a, b, c]}
      ring: {system: acme-ring, like: raft, replicas: [a, b, c], write_quorum_mode: fast}
  steps:
    - run: whatif FILE stop ring c
      text: ['\Aunknown', write_quorum_mode]
    - run: whatif FILE replace c
      text: [write_quorum_mode.* isn't read]
    - run: whatif FILE stop db c
      exit: 0
      text: ['\A(ok|no outage|at risk|degraded|pause)']

- name: pods-of-earlier-steps-use-up-the-spare
  why: A pod that can't move is still down after an earlier drain.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      web: {system: stateless, replicas: [a, b, c]}
    doubts:
      pods: {text: a workload isn't listed, reading: more, machines: [a, b, c], spare: 1}
  steps:
    - run: can FILE drain a
      exit: 0
    - run: can FILE drain b --after 'drain a'
      exit: 1
      text: [a workload isn't listed]
    - run: can FILE drain b --after 'drain a then heal a'
      exit: 0
    - run: whatif FILE drain a then drain b
      text: ['\Aunknown']
