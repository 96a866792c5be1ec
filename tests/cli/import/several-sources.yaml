- name: import-join
  fixture: import-join
  steps:
    # shards name pods, pods name their nodes, and nodes their zones
    - run: import shards.txt --topology kube.json
      exit: 0
      stdout: |
        # faultline import shards.txt --topology kube.json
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
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              trips-0: [tracks-data-0, tracks-data-1]
              trips-1: [tracks-data-2, tracks-data-0]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 1 pod has no workload that keeps data, and is skipped
            reading: none
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        kube.json: Kubernetes, kubectl get: 4 more machines
        note: pool-d-1 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: 1 pod has no workload that keeps data, and is skipped (kube.json:38)
    - run: import kube.json shards.txt
      exit: 0
      stdout: |
        # faultline import kube.json shards.txt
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
          feed-pool.events:                   # has many shards: 'faultline import --how kafka' shows how to import them
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]} # default requirement
            replicas: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
          feed-pool.test:                     # not known from its image: set the system
            system: load-balancer
            replicas: [pool-b-1.fleet.internal]
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              trips-0: [tracks-data-0, tracks-data-1]
              trips-1: [tracks-data-2, tracks-data-0]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 1 pod has no workload that keeps data, and is skipped
            reading: none
          kubernetes-feed-pool.events:
            text: pods don't show how feed-pool.events replicates its data
            reading: more
            machines: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
            fix: "add its own exports: see 'faultline import --how kafka'"
          kubernetes-feed-pool.test:
            text: feed-pool.test has no data, and is down while its only pod restarts
            reading: more
            machines: [pool-b-1.fleet.internal]
            spare: 1
            movable: true
            restarts: feed-pool.test
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
          exports-skipped:
            text: "1 workload is skipped: another export has the shards of its pods"
            reading: none
          kubernetes-no-volumes:
            assumes: pods that keep no data, because they have no volumes
            reading: none
            services: [feed-pool.test]
            fix: "if they keep some, add volumes: a restarted pod is empty"
      stderr: |
        kube.json: Kubernetes, kubectl get: 3 shards, 4 machines
        shards.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        note: pool-d-1 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: 1 pod has no workload that keeps data, and is skipped (kube.json:38)
        note: 1 workload is skipped: another export has the shards of its pods (kube.json:18)
    # the pods of an operator, by the names that brokers advertise; another namespace has such a pod, too
    - run: import topics.txt brokers.txt --topology kube.json
      exit: 0
      stdout: |
        # faultline import topics.txt brokers.txt --topology kube.json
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
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              rides-0: [broker-0, broker-1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 1 pod has no workload that keeps data, and is skipped
            reading: none
      stderr: |
        topics.txt: Kafka, kafka-topics --describe: 1 shard, 2 machines
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        kube.json: Kubernetes, kubectl get: 4 more machines
        note: pool-d-1 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: 1 pod has no workload that keeps data, and is skipped (kube.json:38)
    # nodes in two lists, by a name, an address and an ID
    - run: import kube.json cages.csv
      exit: 0
      stdout: |
        # faultline import kube.json cages.csv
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
          feed-pool.events:                   # has many shards: 'faultline import --how kafka' shows how to import them
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]} # default requirement
            replicas: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
          feed-pool.test:                     # not known from its image: set the system
            system: load-balancer
            replicas: [pool-b-1.fleet.internal]
          tracks-data.search:                 # not known from its image: set the system
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [pool-a-1.fleet.internal, pool-b-1.fleet.internal, pool-c-1.fleet.internal]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 1 pod has no workload that keeps data, and is skipped
            reading: none
          kubernetes-tracks-data.search:
            text: pods don't show how tracks-data.search replicates its data
            reading: more
            machines: [pool-a-1.fleet.internal, pool-b-1.fleet.internal, pool-c-1.fleet.internal]
            fix: add its disruption budget to the exports, or import the pods into a file and set the system of the service
          kubernetes-feed-pool.events:
            text: pods don't show how feed-pool.events replicates its data
            reading: more
            machines: [pool-a-1.fleet.internal, pool-c-1.fleet.internal]
            fix: "add its own exports: see 'faultline import --how kafka'"
          kubernetes-feed-pool.test:
            text: feed-pool.test has no data, and is down while its only pod restarts
            reading: more
            machines: [pool-b-1.fleet.internal]
            spare: 1
            movable: true
            restarts: feed-pool.test
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
          kubernetes-no-volumes:
            assumes: pods that keep no data, because they have no volumes
            reading: none
            services: [feed-pool.test, tracks-data.search]
            fix: "if they keep some, add volumes: a restarted pod is empty"
      stderr: |
        kube.json: Kubernetes, kubectl get: 3 shards, 4 machines
        cages.csv: CSV, a table: 3 more machines
        note: 1 pod has no workload that keeps data, and is skipped (kube.json:38)
    - run: import shards.txt --topology cages.csv --topology kube.json
      exit: 0
      stdout: |
        # faultline import shards.txt --topology cages.csv --topology kube.json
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
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              trips-0: [tracks-data-0, tracks-data-1]
              trips-1: [tracks-data-2, tracks-data-0]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 1 pod has no workload that keeps data, and is skipped
            reading: none
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        cages.csv: CSV, a table: 4 more machines
        kube.json: Kubernetes, kubectl get: 3 more machines
        note: 1 pod has no workload that keeps data, and is skipped (kube.json:38)
    # hosts as Rook writes them, and in short
    - run: import tree.json pgs.json --topology kube.json
      exit: 0
      stdout: |
        # faultline import tree.json pgs.json --topology kube.json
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
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              "1.0": [osd.0, osd.2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 1 pod has no workload that keeps data, and is skipped
            reading: none
      stderr: |
        tree.json: Ceph, ceph osd tree: 3 machines
        pgs.json: Ceph, ceph pg dump: 1 shard, no machines
        kube.json: Kubernetes, kubectl get: 3 more machines
        note: pool-d-1 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: 1 pod has no workload that keeps data, and is skipped (kube.json:38)

- name: import-nested-names
  fixture: import-nested-names
  steps:
    # a host and its only member
    - run: import conf.json
      exit: 0
      stdout: |
        # faultline import conf.json
        faultline: 1
        title: MongoDB, from conf.json
        levels: [host, member]

        topology:
          m1.lake.example: [m1.lake.example:27017]
          m2.lake.example: [m2.lake.example:27017, m2.lake.example:27018]

        services:
          trips:
            system: mongodb
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [m1.lake.example:27017, m2.lake.example:27017, m2.lake.example:27018]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          mongodb-states:
            text: no output shows which MongoDB machines are down
            reading: state
            machines: [m1.lake.example:27017, m2.lake.example:27017, m2.lake.example:27018]
            run: rs.status()
      stderr: |
        conf.json: MongoDB, rs.conf(): 1 shard, 3 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of MongoDB that were down can count as up; this shows their states: rs.status() (conf.json:1)
    # a datacenter that is a region of a cloud
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
        faultline: 1
        title: Cassandra, from status.txt
        levels: [dc, az, node]

        topology:
          us-west-2:
            us-west-2a: [10.9.0.1]
            us-west-2b: [10.9.0.2]
      stderr: |
        status.txt: Cassandra, nodetool status: 2 machines
        note: racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
    # a zone has the name of its region, and a machine that of its rack
    - run: import machines.csv
      exit: 0
      stdout: |
        # faultline import machines.csv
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
      stderr: |
        machines.csv: CSV, a table: 4 machines
        note: n4 is in 'unknown': not all of the location is known; --topology FILE adds it

- name: import-one-file
  fixture: import-one-file
  steps:
    # the outputs of several commands in one file: the variables of Galera aren't members
    - run: import galera.txt
      exit: 0
      stdout: |
        # faultline import galera.txt
        faultline: 1
        title: Galera, from galera.txt
        levels: [node]

        topology: [g1, g2, g3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [g1, g2, g3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        galera.txt: Galera, mysql.wsrep_cluster_members and SHOW STATUS LIKE 'wsrep%': 2 shards, 6 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (galera.txt:1)
    # the datanodes of a topology aren't dead because the report before it ends with dead ones
    - run: import hdfs.txt
      exit: 0
      stdout: |
        # faultline import hdfs.txt
        faultline: 1
        title: HDFS, from hdfs.txt
        levels: [rack, datanode]

        topology:
          r1: [d1]
          r2: [d2, d3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill d3
      stderr: |
        hdfs.txt: HDFS, hdfs dfsadmin: 3 machines
        note: d3 was down when the export was made; scenario 'as-found' starts with it down (hdfs.txt:11)
    # a table without states doesn't contradict one that has them
    - run: import tables.csv
      exit: 0
      stdout: |
        # faultline import tables.csv
        faultline: 1
        title: CSV, from tables.csv
        levels: [az, node]

        topology:
          z1: [m1]
          z2: [m2]
          z3: [m3]

        services:
          groups:
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              carts-0: [m1, m2, m3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill m2
      stderr: |
        tables.csv: CSV, a table: 1 shard, 3 machines
        note: m2 was down when the export was made; scenario 'as-found' starts with it down (tables.csv:3)

- name: import-requirement
  fixture: import-requirement
  steps:
    - run: import members.csv --topology machines.csv
      exit: 0
      stdout: |
        # faultline import members.csv --topology machines.csv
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
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              config: [a1, a2, b1]
          log:
            system: kafka
            survive: {writes: [az], reads: [az], min_replicas: 2} # default requirement
            shards:
              log-0: [a1, b1, c1]
              log-1: [c1]
      stderr: |
        members.csv: CSV, a table: 4 shards, 4 machines
        machines.csv: CSV, a table: no more machines
    - run: import members.csv --topology machines.csv --survive region
      exit: 0
      stdout: |
        # faultline import members.csv --topology machines.csv --survive region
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
            survive: {writes: [region], reads: [region], data: [region]} # default requirement
            shards:
              config: [a1, a2, b1]
          log:
            system: kafka
            survive: {writes: [region], reads: [region], min_replicas: 2} # default requirement
            shards:
              log-0: [a1, b1, c1]
              log-1: [c1]
      stderr: |
        members.csv: CSV, a table: 4 shards, 4 machines
        machines.csv: CSV, a table: no more machines
    - run: import members.csv --topology machines.csv --survive none
      exit: 0
      stdout: |
        # faultline import members.csv --topology machines.csv --survive none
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
      stderr: |
        members.csv: CSV, a table: 4 shards, 4 machines
        machines.csv: CSV, a table: no more machines
    - run: import members.csv --topology machines.csv --survive rack
      exit: 2
      stderr: |
        members.csv: CSV, a table: 4 shards, 4 machines
        machines.csv: CSV, a table: no more machines
        faultline import: --survive: there is no level 'rack'; the levels are: region, az, node
        try 'faultline import --help'
    - run: import two-groups.csv two.csv
      exit: 0
      stdout: |
        # faultline import two-groups.csv two.csv
        faultline: 1
        title: CSV, from two-groups.csv and two.csv
        levels: [az, node]

        topology:
          eu-a: [a1]
          eu-b: [b1]

        services:                             # no default requirement: no level has three domains
          groups:
            shards:
              g-0: [a1, b1]
      stderr: |
        two-groups.csv: CSV, a table: 1 shard, 2 machines
        two.csv: CSV, a table: no more machines
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:13:24: error[FL204] 'needy' stops if az a fails
           |
        13 |     survive: {writes: [az], min_replicas: 2}
           |                        ^~
           = why: it needs single
                  single runs only on a1
           = fix: add a replica of single on b1
           = and: add a replica of single on c1

          If one fails  node                  az
          log           DOWN, data offline  ✓ DOWN, data offline
          needy         DOWN, data offline  ✕ DOWN, data offline
          single        DOWN, data offline    DOWN, data offline

          assumes:  log always has a majority of controllers
                    for single, the system is raft, which needs a majority, since 'system' is not set
          more:     faultline suggest input.yaml
                    --verbose shows how to verify the assumptions

        failed: 1 of 2 requirements is missed
    - run: check wrong.yaml
      exit: 1
      stdout: |
        wrong.yaml:7:56: error[FL041] '0' is not a whole number from 1 to 4096
        wrong.yaml:13:43: error[FL041] '0' is not a whole number from 1 to 4096
          |
        7 |     survive: {writes: [az], reads: [az], min_replicas: 0}
          |                                                        ^

          more:  faultline explain FL041

        failed: 2 errors

- name: import-unknown
  why: a zone that is not known is not the only one that is
  fixture: import-unknown
  steps:
    - run: import machines.csv
      exit: 0
      stdout: |
        # faultline import machines.csv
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
      stderr: |
        machines.csv: CSV, a table: 5 machines
        note: f3, s1, x1 are in 'unknown': not all of the location is known; --topology FILE adds it
    - run: import nodes.json --level rack=example.net/rack
      exit: 0
      stdout: |
        # faultline import nodes.json --level rack=example.net/rack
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

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-no-state:
            text: f1, f2 and s1 have no state in nodes.json
            reading: state
            machines: [f1, f2, s1]
      stderr: |
        nodes.json: Kubernetes, kubectl get: 3 machines
        note: s1 is in 'unknown': not all of the location is known; --topology FILE adds it
        warning: f1, f2 and s1 have no state in nodes.json (nodes.json:2)
    - run: import devices.csv
      exit: 0
      stdout: |
        # faultline import devices.csv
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
      stderr: |
        devices.csv: CSV, a table: 4 machines
        note: s1, s2 are in 'unknown': not all of the location is known; --topology FILE adds it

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
