- name: import-join
  fixture: import-join
  steps:
    # shards name pods, pods name their nodes, and nodes their zones
    - run: import shards.txt --topology kube.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch and Kubernetes, from shards.txt and kube.json
        levels: [region, az, host, member]
        topology:
          nordic:
            nordic-a:
              pool-a-1.fleet.internal: [tracks-data-0]
            nordic-b:
              pool-b-1.fleet.internal: [tracks-data-1]
            nordic-c:
              pool-c-1.fleet.internal: [tracks-data-2]
            unknown:
              pool-d-1:
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              trips-0: [tracks-data-0, tracks-data-1]
              trips-1: [tracks-data-2, tracks-data-0]
        doubts:
          kubernetes-skipped:
            reading: none
      mentions: |
        2 3 | 4 | pool-d-1 unknown | 1 38 | unknown | 1
      says: |
        note: 1 pod has no workload that keeps data, and is skipped (kube.json:38)
        text: 1 pod has no workload that keeps data, and is skipped
    - run: import kube.json shards.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Kubernetes and Elasticsearch, from kube.json and shards.txt
        levels: [region, az, host, member]
        topology:
          nordic:
            nordic-a:
              pool-a-1.fleet.internal: [tracks-data-0]
            nordic-b:
              pool-b-1.fleet.internal: [tracks-data-1]
            nordic-c:
              pool-c-1.fleet.internal: [tracks-data-2]
            unknown:
              pool-d-1:
        services:
          feed-pool.events:
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]}
            replicas: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
          feed-pool.test:
            system: load-balancer
            replicas: [pool-b-1.fleet.internal]
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              trips-0: [tracks-data-0, tracks-data-1]
              trips-1: [tracks-data-2, tracks-data-0]
        doubts:
          kubernetes-skipped:
            reading: none
          kubernetes-feed-pool.events:
            reading: more
            machines: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
          kubernetes-feed-pool.test:
            reading: more
            machines: [pool-b-1.fleet.internal]
            spare: 1
            movable: true
            restarts: feed-pool.test
          kubernetes-no-budgets:
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
          exports-skipped:
            reading: none
          kubernetes-no-volumes:
            assumes: pods that keep no data, because they have no volumes
            reading: none
            services: [feed-pool.test]
      mentions: |
        3 4 | 2 3 | pool-d-1 unknown | 1 38 | 1 18 | unknown | 1 | 1
      says: |
        note: 1 workload is skipped: another export has the shards of its pods (kube.json:18)
        text: "1 workload is skipped: another export has the shards of its pods"
        fix: "if they keep some, add volumes: a restarted pod is empty"
    # the pods of an operator, by the names that brokers advertise; another namespace has such a pod, too
    - run: import topics.txt brokers.txt --topology kube.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Kafka and Kubernetes, from topics.txt, brokers.txt and kube.json
        levels: [region, az, host, broker]
        topology:
          nordic:
            nordic-a:
              pool-a-1.fleet.internal: [broker-0]
            nordic-b:
              pool-b-1.fleet.internal:
            nordic-c:
              pool-c-1.fleet.internal: [broker-1]
            unknown:
              pool-d-1:
        services:
          kafka-min1:
            system: kafka
            min_insync: 1
            survive: {writes: [az], reads: [az]}
            shards:
              rides-0: [broker-0, broker-1]
        doubts:
          kubernetes-skipped:
            reading: none
      mentions: |
        1 2 | 4 | pool-d-1 unknown | 1 38 | 1 | unknown | 1
    # nodes in two lists, by a name, an address and an ID
    - run: import kube.json cages.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Kubernetes and CSV, from kube.json and cages.csv
        levels: [region, dc, az, rack, node]
        topology:
          nordic:
            turku:
              nordic-a:
                r1: [pool-a-1.fleet.internal]
              nordic-b:
                r2: [pool-b-1.fleet.internal]
              nordic-c:
                r3: [pool-c-1.fleet.internal, pool-d-1]
        services:
          feed-pool.events:
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]}
            replicas: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
          feed-pool.test:
            system: load-balancer
            replicas: [pool-b-1.fleet.internal]
          tracks-data.search:
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [pool-a-1.fleet.internal, pool-b-1.fleet.internal, pool-c-1.fleet.internal]
        doubts:
          kubernetes-skipped:
            reading: none
          kubernetes-tracks-data.search:
            reading: more
            machines: [pool-a-1.fleet.internal, pool-b-1.fleet.internal, pool-c-1.fleet.internal]
          kubernetes-feed-pool.events:
            reading: more
            machines: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
          kubernetes-feed-pool.test:
            reading: more
            machines: [pool-b-1.fleet.internal]
            spare: 1
            movable: true
            restarts: feed-pool.test
          kubernetes-no-budgets:
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
          kubernetes-no-volumes:
            assumes: pods that keep no data, because they have no volumes
            reading: none
            services: [feed-pool.test, tracks-data.search]
      mentions: |
        3 4 | 3 | 1 38 | 1
    - run: import shards.txt --topology cages.csv --topology kube.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch and CSV and Kubernetes, from shards.txt, cages.csv and kube.json
        levels: [region, dc, az, rack, host, member]
        topology:
          nordic:
            turku:
              nordic-a:
                r1:
                  pool-a-1.fleet.internal: [tracks-data-0]
              nordic-b:
                r2:
                  pool-b-1.fleet.internal: [tracks-data-1]
              nordic-c:
                r3:
                  pool-c-1.fleet.internal: [tracks-data-2]
                  pool-d-1:
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              trips-0: [tracks-data-0, tracks-data-1]
              trips-1: [tracks-data-2, tracks-data-0]
        doubts:
          kubernetes-skipped:
            reading: none
      mentions: |
        2 3 | 4 | 3 | 1 38 | 1
    # hosts as Rook writes them, and in short
    - run: import tree.json pgs.json --topology kube.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Ceph and Kubernetes, from tree.json, pgs.json and kube.json
        levels: [region, az, host, osd]
        topology:
          nordic:
            nordic-a:
              pool-a-1-fleet-internal: [osd.0, osd.1]
            nordic-b:
              pool-b-1: [osd.2]
            nordic-c:
              pool-c-1.fleet.internal:
            unknown:
              pool-d-1:
        services:
          pool-1:
            system: ceph
            survive: {writes: [az], reads: [az]}
            shards:
              "1.0": [osd.0, osd.2]
        doubts:
          kubernetes-skipped:
            reading: none
      mentions: |
        3 | 1 | 3 | pool-d-1 unknown | 1 38 | unknown | 1

- name: import-nested-names
  fixture: import-nested-names
  steps:
    # a host and its only member
    - run: import conf.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: MongoDB, from conf.json
        levels: [host, member]
        topology:
          m1.lake.example: [m1.lake.example:27017]
          m2.lake.example: [m2.lake.example:27017, m2.lake.example:27018]
        services:
          trips:
            system: mongodb
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [m1.lake.example:27017, m2.lake.example:27017, m2.lake.example:27018]
        doubts:
          mongodb-states:
            reading: state
            machines: [m1.lake.example:27017, m2.lake.example:27017, m2.lake.example:27018]
            run: rs.status()
      mentions: |
        1 3 | 1
    # a datacenter that is a region of a cloud
    - run: import status.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Cassandra, from status.txt
        levels: [dc, az, node]
        topology:
          us-west-2:
            us-west-2a: [10.9.0.1]
            us-west-2b: [10.9.0.2]
      mentions: |
        2
    # a zone has the name of its region, and a machine that of its rack
    - run: import machines.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from machines.csv
        levels: [region, az, rack, node]
        topology:
          turku:
            turku-2:
              r2: [n2]
            turku-az:
              r1: [n1]
          vaasa:
            vaasa-az:
              n3: [n3-node]
          unknown:
            unknown-az:
              unknown-rack: [n4]
      mentions: |
        4 | n4 unknown

- name: import-one-file
  fixture: import-one-file
  steps:
    # the outputs of several commands in one file: the variables of Galera aren't members
    - run: import galera.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Galera, from galera.txt
        levels: [node]
        topology: [g1, g2, g3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [g1, g2, g3]
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        2 6 | 1
      says: |
        galera.txt: Galera, mysql.wsrep_cluster_members and SHOW STATUS LIKE 'wsrep%': 2 shards, 6 machines
    # the datanodes of a topology aren't dead because the report before it ends with dead ones
    - run: import hdfs.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: HDFS, from hdfs.txt
        levels: [rack, datanode]
        topology:
          r1: [d1]
          r2: [d2, d3]
        scenarios:
          as-found:
            - kill d3
      mentions: |
        3 | d3 as-found 11
    # a table without states doesn't contradict one that has them
    - run: import tables.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from tables.csv
        levels: [az, node]
        topology:
          z1: [m1]
          z2: [m2]
          z3: [m3]
        services:
          groups:
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              carts-0: [m1, m2, m3]
        scenarios:
          as-found:
            - kill m2
      mentions: |
        1 3 | m2 as-found 3

- name: import-requirement
  fixture: import-requirement
  steps:
    - run: import members.csv --topology machines.csv
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from members.csv and machines.csv
        levels: [region, az, node]
        topology:
          eu:
            eu-a: [a1, a2]
            eu-b: [b1]
            eu-c: [c1]
        services:
          cache:
            system: kafka
            shards:
              scratch: [a2]
          etcd:
            system: etcd
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              config: [a1, a2, b1]
          log:
            system: kafka
            survive: {writes: [az], reads: [az], min_replicas: 2}
            shards:
              log-0: [a1, b1, c1]
              log-1: [c1]
      mentions: |
        4 4
    - run: import members.csv --topology machines.csv --survive region
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from members.csv and machines.csv
        levels: [region, az, node]
        topology:
          eu:
            eu-a: [a1, a2]
            eu-b: [b1]
            eu-c: [c1]
        services:
          cache:
            system: kafka
            shards:
              scratch: [a2]
          etcd:
            system: etcd
            survive: {writes: [region], reads: [region], data: [region]}
            shards:
              config: [a1, a2, b1]
          log:
            system: kafka
            survive: {writes: [region], reads: [region], min_replicas: 2}
            shards:
              log-0: [a1, b1, c1]
              log-1: [c1]
      mentions: |
        4 4
    - run: import members.csv --topology machines.csv --survive none
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from members.csv and machines.csv
        levels: [region, az, node]
        topology:
          eu:
            eu-a: [a1, a2]
            eu-b: [b1]
            eu-c: [c1]
        services:
          cache:
            system: kafka
            shards:
              scratch: [a2]
          etcd:
            system: etcd
            shards:
              config: [a1, a2, b1]
          log:
            system: kafka
            shards:
              log-0: [a1, b1, c1]
              log-1: [c1]
      mentions: |
        4 4
    - run: import members.csv --topology machines.csv --survive rack
      exit: 2
      stderr: |
        members.csv: CSV, a table: 4 shards, 4 machines
        machines.csv: CSV, a table: no more machines
        faultline import: --survive: there is no level 'rack'; the levels are: region, az, node
        try 'faultline import --help'
    - run: import two-groups.csv two.csv
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from two-groups.csv and two.csv
        levels: [az, node]
        topology:
          eu-a: [a1]
          eu-b: [b1]
        services:
          groups:
            shards:
              g-0: [a1, b1]
      mentions: |
        1 2
    - run: check input.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL204]
        files: file=input.yaml
          diagnostics: code=FL420 severity=note line=5 column=3 service=log
          diagnostics: code=FL204 severity=error line=13 column=24 service=needy domains=/a
            advice: kind=change
              edits: do=add service=single shard=single to=/b/b1
              edits: do=add service=single shard=single to=/c/c1
          services: name=log,needy groups=2 tolerance={writes={az=0 node=0} reads={az=0 node=0} data={az=0 node=0}}
          services: name=single groups=1 tolerance={writes={az=0 node=0} reads={az=0 node=0} data={az=0 node=0}}
      mentions: |
        needy | single | single a1 | single b1 | single c1 | log | needy | single
    - run: check wrong.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL041]*2
        files: file=wrong.yaml
          diagnostics: code=FL041 severity=error line=7 column=56
          diagnostics: code=FL041 severity=error line=13 column=43
      mentions: |
        0 1 4096 | 0 1 4096

- name: import-unknown
  why: a zone that is not known is not the only one that is
  fixture: import-unknown
  steps:
    - run: import machines.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from machines.csv
        levels: [region, az, rack, node]
        topology:
          fi:
            fi-a:
              r1: [f1]
              r2: [f2]
            unknown:
              r3: [f3]
          se:
            unknown:
              r1: [s1]
          unknown:
            unknown-az:
              unknown-rack: [x1]
      mentions: |
        5 | f3 s1 x1 unknown
      says: |
        note: f3, s1, x1 are in 'unknown': not all of the location is known; --topology FILE adds it
    - run: import nodes.json --level rack=example.net/rack
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: Kubernetes, from nodes.json
        levels: [region, az, rack, node]
        topology:
          fi:
            fi-a:
              r1: [f1]
              r2: [f2]
          se:
            unknown:
              r1: [s1]
        doubts:
          kubernetes-no-state:
            reading: state
            machines: [f1, f2, s1]
      mentions: |
        3 | s1 unknown | f1 f2 s1 2 | unknown | f1 f2 s1
      says: |
        warning: f1, f2 and s1 have no state in nodes.json (nodes.json:2)
        text: f1, f2 and s1 have no state in nodes.json
    - run: import devices.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from devices.csv
        levels: [dc, location, rack, node]
        topology:
          Oulu:
            "Hall 4":
              A1: [f1]
              A2: [f2]
          Umea:
            unknown:
              A1: [s1]
              A2: [s2]
      mentions: |
        4 | s1 s2 unknown

- name: import-json-without-a-file
  why: The document then has the placement.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
    racks.csv: |
      node,rack
      broker-1,r1
      broker-2,r1
      broker-3,r2
  run: import topics.txt --format json
  exit: 0
  text: ['"output": null,\s*"placement": "# faultline import.*system: kafka', '"machines": 3']

- name: import-has-a-goal
  why: >-
    An imported cluster has no goals, so check finds nothing to judge, though two of three etcd members share a zone. The
    import must write a goal, or tell of it.
  files:
    nodes.json: '{"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"topology.kubernetes.io/region": "eu", "topology.kubernetes.io/zone": "eu-a"}}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n2", "labels": {"topology.kubernetes.io/region": "eu", "topology.kubernetes.io/zone": "eu-a"}}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n3", "labels": {"topology.kubernetes.io/region": "eu", "topology.kubernetes.io/zone": "eu-b"}}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n4", "labels": {"topology.kubernetes.io/region": "eu", "topology.kubernetes.io/zone": "eu-c"}}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}]}'
    pods.json: '{"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "etcd-0", "namespace": "prod", "ownerReferences": [{"kind": "StatefulSet", "name": "etcd", "controller": true}]}, "spec": {"nodeName": "n1", "containers": [{"name": "etcd", "image": "quay.io/coreos/etcd:v3.5.9"}]}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "etcd-1", "namespace": "prod", "ownerReferences": [{"kind": "StatefulSet", "name": "etcd", "controller": true}]}, "spec": {"nodeName": "n2", "containers": [{"name": "etcd", "image": "quay.io/coreos/etcd:v3.5.9"}]}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "etcd-2", "namespace": "prod", "ownerReferences": [{"kind": "StatefulSet", "name": "etcd", "controller": true}]}, "spec": {"nodeName": "n3", "containers": [{"name": "etcd", "image": "quay.io/coreos/etcd:v3.5.9"}]}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}]}'
  run: import nodes.json pods.json
  exit: 0
  text: ['\bsurvive\b']
