- name: import-kubernetes
  fixture: import-kubernetes
  steps:
    # labels old and new, a node that is not ready, a pod on no node; nodes as the topology of something else
    - run: import nodes.json pods.json
      exit: 0
      stdout: |
        # faultline import nodes.json pods.json
        faultline: 1
        title: Kubernetes, from nodes.json and pods.json
        levels: [region, az, node]

        topology:
          eu:
            eu-x: [w1]
            eu-y: [w2]
            eu-z: [w3]
            unknown: [jobs-1]

        services:
          etcd.kube-system:
            system: etcd
            replicas: [w1]
          jobs.data:                          # not known from its image: set the system
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, jobs-1]
          zk.data:
            system: zookeeper
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, w2, w3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill w3 jobs-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 1 pod has no workload that keeps data, and is skipped
            reading: none
          kubernetes-pod-states:
            text: pods.json doesn't show whether the pods on w1 and w2 are ready
            reading: state
            machines: [w1, w2]
            run: kubectl get pods -A -o json
          kubernetes-leaders:
            text: pods don't show which member of a quorum leads
            reading: leader
            services: [zk.data]
          kubernetes-jobs.data:
            text: pods don't show how jobs.data replicates its data
            reading: more
            machines: [w1]
            fix: add its disruption budget to the exports, or import the pods into a file and set the system of the service
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
          kubernetes-no-volumes:
            assumes: pods that keep no data, because they have no volumes
            reading: none
            services: [jobs.data]
            fix: "if they keep some, add volumes: a restarted pod is empty"
      stderr: |
        nodes.json: Kubernetes, kubectl get: 3 machines
        pods.json: Kubernetes, kubectl get: 3 shards, 1 machine
        note: jobs-1 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: w3, jobs-1 were down when the export was made; scenario 'as-found' starts with them down (nodes.json:6)
        note: 1 pod has no workload that keeps data, and is skipped (pods.json:8)
        warning: pods.json doesn't show whether the pods on w1 and w2 are ready (pods.json:2)
    - run: import nodes.json --level rack=example.net/rack
      exit: 0
      stdout: |
        # faultline import nodes.json --level rack=example.net/rack
        faultline: 1
        title: Kubernetes, from nodes.json
        levels: [region, az, rack, node]

        topology:
          eu:
            eu-x:
              r1: [w1]
            eu-y:
              r2: [w2]
            eu-z:
              unknown: [w3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill w3
      stderr: |
        nodes.json: Kubernetes, kubectl get: 3 machines
        note: w3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: w3 was down when the export was made; scenario 'as-found' starts with it down (nodes.json:6)
    - run: import pods.json nodes.json --per workload
      exit: 0
      stdout: |
        # faultline import pods.json nodes.json --per workload
        faultline: 1
        title: Kubernetes, from pods.json and nodes.json
        levels: [region, az, node]

        topology:
          eu:
            eu-x: [w1]
            eu-y: [w2]
            eu-z: [w3]
            unknown: [jobs-1]

        services:
          etcd.kube-system:
            system: etcd
            replicas: [w1]
          jobs.data:                          # not known from its image: set the system
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, jobs-1]
          proxy.kube-system:                  # not known from its image: set the system
            system: load-balancer
            replicas: [w1]
          zk.data:
            system: zookeeper
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, w2, w3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill w3 jobs-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-pod-states:
            text: pods.json doesn't show whether the pods on w1 and w2 are ready
            reading: state
            machines: [w1, w2]
            run: kubectl get pods -A -o json
          kubernetes-leaders:
            text: pods don't show which member of a quorum leads
            reading: leader
            services: [zk.data]
          kubernetes-jobs.data:
            text: pods don't show how jobs.data replicates its data
            reading: more
            machines: [w1]
            fix: add its disruption budget to the exports, or import the pods into a file and set the system of the service
          kubernetes-proxy.kube-system:
            text: proxy.kube-system has no data, and is down while its only pod restarts
            reading: more
            machines: [w1]
            spare: 1
            movable: true
            restarts: proxy.kube-system
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
          kubernetes-no-volumes:
            assumes: pods that keep no data, because they have no volumes
            reading: none
            services: [jobs.data, proxy.kube-system]
            fix: "if they keep some, add volumes: a restarted pod is empty"
      stderr: |
        pods.json: Kubernetes, kubectl get: 4 shards, 4 machines
        nodes.json: Kubernetes, kubectl get: no more machines
        note: jobs-1 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: w3, jobs-1 were down when the export was made; scenario 'as-found' starts with them down (pods.json:4)
        warning: pods.json doesn't show whether the pods on w1 and w2 are ready (pods.json:2)
    - run: import peers.txt --topology nodes.json
      exit: 0
      stdout: |
        # faultline import peers.txt --topology nodes.json
        faultline: 1
        title: Consul and Kubernetes, from peers.txt and nodes.json
        levels: [region, az, node]

        topology:
          eu:
            eu-x: [w1]
            eu-y: [w2]
            eu-z: [w3]

        services:
          consul:
            system: consul
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, w2, w3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill w3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-w2:
            text: no output has the state of w2
            reading: state
            machines: [w2]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        peers.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        nodes.json: Kubernetes, kubectl get: no more machines
        note: w3 was down when the export was made; scenario 'as-found' starts with it down (peers.txt:4)
        warning: machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (peers.txt:1)
        warning: no output has the state of w2 (peers.txt:3)
    # no labels of zones: the cloud names them
    - run: import cloud.json
      exit: 0
      stdout: |
        # faultline import cloud.json
        faultline: 1
        title: Kubernetes, from cloud.json
        levels: [region, az, node]

        topology:
          eu-west-3:
            eu-west-3a: [c1]
            eu-west-3b: [c2]
            unknown: [c3]
      stderr: |
        cloud.json: Kubernetes, kubectl get: 3 machines
        note: c3 is in 'unknown': not all of the location is known; --topology FILE adds it
    # as YAML, whole and cut
    - run: import nodes.yaml
      exit: 0
      stdout: |
        # faultline import nodes.yaml
        faultline: 1
        title: Kubernetes, from nodes.yaml
        levels: [region, az, node]

        topology:
          eu:
            eu-x: [w1]
            eu-y: [w2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill w2
      stderr: |
        nodes.yaml: Kubernetes, kubectl get: 2 machines
        note: w2 was down when the export was made; scenario 'as-found' starts with it down (nodes.yaml:22)
    - run: import cut.yaml
      exit: 1
      stderr: |
        cut.yaml:20:27: error[FL092] the text ends before 'kind', which follows its items
           |
        20 |       status: "True"
           |                     ^
    # what places its data itself is named
    - run: import brokers.yaml
      exit: 0
      stdout: |
        # faultline import brokers.yaml
        faultline: 1
        title: Kubernetes, from brokers.yaml
        levels: [node]

        topology: [n1]

        services:                             # no default requirement: no level has three domains
          k.shop:                             # has many shards: 'faultline import --how kafka' shows how to import them
            system: primary-backup
            replicas: [n1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-k.shop:
            text: k.shop has a single pod, and no disruption budget lets it restart
            reading: more
            machines: [n1]
            restarts: k.shop
            fix: "add its own exports: see 'faultline import --how kafka'"
          kubernetes-namespaces:
            text: all pods are in the namespace 'shop', so others can be missing
            reading: none
            run: kubectl get pods -A -o json
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
          state-n1:
            text: no output has the state of n1
            reading: state
            machines: [n1]
      stderr: |
        brokers.yaml: Kubernetes, kubectl get: 1 shard, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kubectl get nodes -o json' has the zones of nodes; add them with --topology FILE
        warning: no output has the state of n1 (brokers.yaml:3)
    - run: import node.json
      exit: 0
      stdout: |
        # faultline import node.json
        faultline: 1
        title: Kubernetes, from node.json
        levels: [az, node]

        topology:
          eu-x: [w9]
      stderr: |
        node.json: Kubernetes, kubectl get: 1 machine
    # by its name it is known as an export
    - run: check nodes.yaml
      exit: 1
      stdout: |
        nodes.yaml: error[FL092] the exports list machines, but no shards or members, so there is nothing to check
          = fix: add another export; 'faultline import --how kubernetes' shows what to run

          more:  faultline explain FL092

        failed: 1 error
    # nodes and pods in one file, with a node that is down
    - run: import both.json
      exit: 0
      stdout: |
        # faultline import both.json
        faultline: 1
        title: Kubernetes, from both.json
        levels: [node]

        topology: [w1, w2]

        services:                             # no default requirement: no level has three domains
          zk.data:
            system: zookeeper
            replicas: [w1, w2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill w2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-leaders:
            text: pods don't show which member of a quorum leads
            reading: leader
            services: [zk.data]
          kubernetes-namespaces:
            text: all pods are in the namespace 'data', so others can be missing
            reading: none
            run: kubectl get pods -A -o json
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
      stderr: |
        both.json: Kubernetes, kubectl get: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kubectl get nodes -o json' has the zones of nodes; add them with --topology FILE
        note: w2 was down when the export was made; scenario 'as-found' starts with it down (both.json:3)

- name: import-kubernetes-tables
  fixture: import-kubernetes-tables
  steps:
    # pods with their nodes, and nodes with their zones
    - run: import ../import-join/shards.txt --topology pods-wide.txt --topology nodes-zones.txt --topology rest.csv
      exit: 0
      stdout: |
        # faultline import shards.txt --topology pods-wide.txt --topology nodes-zones.txt --topology rest.csv
        faultline: 1
        title: Elasticsearch and Kubernetes and CSV, from shards.txt, pods-wide.txt, nodes-zones.txt and rest.csv
        levels: [region, az, host, member]

        topology:
          nordic:
            nordic-a:
              pool-a-1: [tracks-data-0]
            nordic-b:
              pool-b-1: [tracks-data-1]
            nordic-c:
              pool-c-1:
              tracks-data-2:
            unknown:
              pool-d-1:

        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              trips-0: [tracks-data-0, tracks-data-1]
              trips-1: [tracks-data-2, tracks-data-0]

        scenarios:
          as-found:                           # down at the time of the export
            - kill pool-c-1
      stderr: |
        ../import-join/shards.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        pods-wide.txt: Kubernetes, kubectl get pods -o wide: 3 more machines
        nodes-zones.txt: Kubernetes, kubectl get nodes: 1 more machine
        rest.csv: CSV, a table: no more machines
        note: pool-d-1 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: pool-c-1 was down when the export was made; scenario 'as-found' starts with it down (pods-wide.txt:6)
    - run: import labels.txt
      exit: 0
      stdout: |
        # faultline import labels.txt
        faultline: 1
        title: Kubernetes, from labels.txt
        levels: [region, az, node]

        topology:
          eu:
            eu-a: [w1]
            eu-b: [w2]
      stderr: |
        labels.txt: Kubernetes, kubectl get nodes: 2 machines
    # neither has locations
    - run: import nodes.txt
      exit: 1
      stderr: |
        nodes.txt:1:1: error[FL091] this table has no zones: run 'kubectl get nodes -o json'
          |
        1 | NAME   STATUS   ROLES    AGE    VERSION
          | ^
          = fix: 'faultline import --how kubernetes' shows what to run
    - run: import pods.txt
      exit: 1
      stderr: |
        pods.txt:1:1: error[FL091] this table has no nodes: run 'kubectl get pods -A -o json'
          |
        1 | NAME   READY   STATUS    RESTARTS   AGE
          | ^
          = fix: 'faultline import --how kubernetes' shows what to run
    # the table does not have the StatefulSets of pods
    - run: import sets.txt
      exit: 0
      stdout: |
        # faultline import sets.txt
        faultline: 1
        title: Kubernetes, from sets.txt
        levels: [node]

        topology: [w1, w2, w3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: "3 pods can belong to StatefulSets, but this table doesn't show that: only their nodes are used; 'kubectl get pods -A -o json' has the workloads"
            reading: none
      stderr: |
        sets.txt: Kubernetes, kubectl get pods -o wide: 3 machines
        note: 3 pods can belong to StatefulSets, but this table doesn't show that: only their nodes are used; 'kubectl get pods -A -o json' has the workloads (sets.txt:2)
    - run: check sets.txt
      exit: 1
      stdout: |
        sets.txt: error[FL092] the exports list machines, but no shards or members, so there is nothing to check
          = why: a list of Kubernetes pods is only enough for a draft:
                 faultline: 1
                 levels: [node]
                 topology: [w1, w2, w3]
                 services:
                   kafka: {system: SYSTEM, replicas: [w1, w2, w3]}
          = fix: 'faultline import --how kubernetes' shows what to run
          = or: save the draft as cluster.yaml, replace SYSTEM with one of 'faultline systems', and run: faultline check cluster.yaml

        sets.txt:2:13: note[FL097] 3 pods can belong to StatefulSets, but this table doesn't show that: only their nodes are used; 'kubectl get pods -A -o json' has the workloads
          |
        2 | shop        kafka-0                  1/1     Running   0          9d    10.244.1.7    w1     <none>           <n...
          |             ^~~~~~~

          more:  faultline explain FL092 FL097

        failed: 1 error (1 note)
    - run: import sets.txt ../import-kafka/topics.txt
      exit: 0
      stdout: |
        # faultline import sets.txt topics.txt
        faultline: 1
        title: Kubernetes and Kafka, from sets.txt and topics.txt
        levels: [node]

        topology: [broker-1, broker-2, broker-3, w1, w2, w3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              orders-0: [broker-3, broker-2, broker-1]
              orders-1: [broker-1, broker-3, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-broker-3:
            text: broker-3 is in sync nowhere, and may be up or down
            reading: state
            machines: [broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        sets.txt: Kubernetes, kubectl get pods -o wide: 3 machines
        ../import-kafka/topics.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (../import-kafka/topics.txt:2)
        note: 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers (../import-kafka/topics.txt:2)
