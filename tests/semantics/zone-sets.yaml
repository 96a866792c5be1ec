# One StatefulSet for each zone. set.txt is one set, and each step makes a cluster from it.

- name: elasticsearch-sets-pass-with-awareness
  why: >-
    Copies of a shard go to different zones only if each node has a zone attribute, and the awareness setting names it
    (Elasticsearch reference, Shard allocation awareness).
  files: &elasticsearch
    set.txt: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db-ZONE}
      spec:
        serviceName: db
        replicas: 2
        selector: {matchLabels: {set: db-ZONE}}
        volumeClaimTemplates: [{metadata: {name: data}}]
        template:
          metadata: {labels: {app: db, set: db-ZONE}}
          spec:
            nodeSelector: {topology.kubernetes.io/zone: zone-ZONE}
            containers:
              - name: main
                image: elasticsearch:8.15.0
                env:
                - {name: cluster.name, value: "finder"}
                - {name: node.roles, value: "data"}
                - {name: node.attr.zone, value: "name-ZONE"}
                - {name: cluster.routing.allocation.awareness.attributes, value: "k8s_node_name,zone"}
      ---
  steps:
    - shell: for z in a b c; do sed "s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed], not_text: [allow more of them]}
    - shell: for z in a b; do sed "s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "/awareness/d; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ['FL430. .finder. survives', 'show no cluster.routing', faultline/zone-aware], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "/awareness/d; s/replicas:\x202/replicas:\x201/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed]} # two copies are never on one pod
    - shell: for z in a b c; do sed "/node.attr/d; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ['no value of node.attr.zone'], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "s/name-ZONE/one/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ['different zones, but have the same node.attr.zone'], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "s/name-ZONE/\$(NAME)/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ['no value of node.attr.zone'], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "/awareness/d; s/^metadata:\x20{/&annotations:\x20{faultline\/zone-aware:\x20'true'}, /; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed], not_text: [allow more of them]}

- name: elasticsearch-masters-decide-about-awareness
  why: >-
    The elected master allocates the shards, so its setting counts. Masters also need their majority (Elasticsearch reference, Shard
    allocation awareness, and Resilience in larger clusters).
  files: *elasticsearch
  steps:
    - shell: for z in a b c; do sed "s/\"data\"/data master/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed], not_text: [allow more of them]}
    - shell: for z in a b; do sed "s/\"data\"/data master/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ['FL601. the pools of .finder.', in each of three zones], not_text: [allow more of them]}
    - shell: for z in a b; do sed "/node.roles/d; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ['FL601. the pools of .finder.'], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "s/ZONE/$z/" set.txt; done > db.yaml; for z in a b c; do sed "/awareness/d; s/db-ZONE/m-ZONE/; s/\"data\"/master/; s/ZONE/$z/" set.txt; done >> db.yaml
    - {run: check db.yaml, exit: 1, text: ["attributes for 'm-a'"], not_text: [allow more of them]}
    - shell: for z in a; do sed "s/\"data\"/data master/; s/ZONE/$z/" set.txt; done > db.yaml; for z in b c; do sed "s/\"data\"/master/; s/ZONE/$z/" set.txt; done >> db.yaml
    - {run: check db.yaml, exit: 1, text: [all of its data is in one], not_text: [allow more of them]}

- name: pinned-sets-that-replace-no-other
  why: >-
    Nodes only join a cluster of their own name, and a tier's shards stay in that tier (Elasticsearch reference, Important settings,
    and Data tiers).
  files: *elasticsearch
  steps:
    - shell: for z in a; do sed "s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ["FL601. 'db-a' may not survive"]}
    - shell: for z in a b c; do sed "s/finder/finder-ZONE/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ["FL601. 'db-a' may not survive"]}
    - shell: for z in a b c; do sed "s/\"data\"/data_ZONE/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ["FL601. 'db-a' may not survive"]}
    - shell: for z in a b c; do sed "/serviceName/s/db/db-ZONE/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ["FL601. 'db-a' may not survive"]}

- name: cassandra-sets-pass-with-a-rack-each
  why: >-
    CASSANDRA_RACK has no effect without GossipingPropertyFileSnitch (docker-library/docs, cassandra). Ec2Snitch makes the zone the
    rack, and each datacenter has its own replicas (Apache Cassandra documentation, Snitch, and Dynamo).
  files:
    set.txt: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db-ZONE}
      spec:
        serviceName: db
        replicas: 2
        selector: {matchLabels: {set: db-ZONE}}
        volumeClaimTemplates: [{metadata: {name: data}}]
        template:
          metadata: {labels: {app: db, set: db-ZONE}}
          spec:
            nodeSelector: {topology.kubernetes.io/zone: zone-ZONE}
            containers:
              - name: main
                image: cassandra:5.0
                env:
                - {name: CASSANDRA_DC, value: "dc1"}
                - {name: CASSANDRA_RACK, value: "name-ZONE"}
                - {name: CASSANDRA_ENDPOINT_SNITCH, value: "GossipingPropertyFileSnitch"}
      ---
  steps:
    - shell: for z in a b c; do sed "s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "/SNITCH/d; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: [FL430, no snitch that reads the rack], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "s/name-ZONE/rack1/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: [FL430, the same CASSANDRA_RACK], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "/RACK/d; s/GossipingPropertyFile/Ec2/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed], not_text: [allow more of them]}
    - shell: for z in a b; do sed "s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: [FL601, in each of three zones], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "s/dc1/dc-ZONE/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: ["FL601. 'db-a' may not survive"]}

- name: kafka-sets-pass-with-a-rack-each
  why: >-
    broker.rack spreads a partition over racks (Apache Kafka documentation, Balancing Replicas Across Racks). Of three replicas in
    two racks, one rack has two.
  files:
    set.txt: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db-ZONE}
      spec:
        serviceName: db
        replicas: 2
        selector: {matchLabels: {set: db-ZONE}}
        volumeClaimTemplates: [{metadata: {name: data}}]
        template:
          metadata: {labels: {app: db, set: db-ZONE}}
          spec:
            nodeSelector: {topology.kubernetes.io/zone: zone-ZONE}
            containers:
              - name: main
                image: apache/kafka:4.0.0
                env:
                - {name: KAFKA_BROKER_RACK, value: "name-ZONE"}
                - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
      ---
  steps:
    - shell: for z in a b c; do sed "s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 0, text: [passed], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "s/KAFKA_BROKER_RACK/OTHER/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: [FL430, no value of broker.rack], not_text: [allow more of them]}
    - shell: for z in a b; do sed "s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: [FL430, in a third zone], not_text: [allow more of them]}
    - shell: for z in a b c; do sed "s/apache.kafka/cockroachdb\/cockroach/; s/ZONE/$z/" set.txt; done > db.yaml
    - {run: check db.yaml, exit: 1, text: [FL430, whether cockroachdb knows the zone], not_text: [allow more of them]}
