# What faultline chose is named wherever it decides the answer, and what the file states selects the model.

- name: chosen-masters-are-named
  why: Other master-eligible nodes would turn a pass, a yes and an outage alike (elastic/elasticsearch 106640).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [es1, es2, es3, other]
    services:
      logs: {system: elasticsearch, replicas: [es1, es2, es3], number_of_replicas: 2, survive: [node]}
  steps:
    - run: can FILE drain es3
      exit: 0
      text: &masters ['its masters are on the 3 nodes']
    - run: check FILE
      exit: 0
      text: *masters
    - run: whatif FILE kill es2 es3
      text: *masters
    - run: can FILE drain other
      exit: 0
      text: ['\Ayes']
      not_text: *masters

- name: chosen-mode-is-named-in-an-outage
  why: Patroni would have failed over. If every setup stops, the choice decides nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: postgres, replicas: [a, b, c]}
  steps:
    - run: whatif FILE kill a
      text: &means ["'postgres' means primary-standby"]
    - run: whatif FILE kill a b c
      exit: 0
      text: ['\Aoutage']
      not_text: *means

- name: like-keeps-the-settings-of-a-product
  why: With synchronous_commit local, commits don't wait for the standby (PostgreSQL manual, synchronous_commit).
  files:
    local.yaml: |
      faultline: 1
      levels: [zone]
      topology: [a, b, c]
      services:
        db: {system: postgres, like: sync-standby, synchronous_commit: local, without_standby: stop, replicas: [b, c], survive: [zone], rpo: 0, rto: 2h}
  steps:
    - run: check local.yaml --fail-on warning
      exit: 1
      text: ["'synchronous_commit: local'"]
    - shell: sed 's/local/on/' local.yaml >on.yaml
    - run: check on.yaml --fail-on warning
      exit: 0

- name: classic-queue-has-one-copy
  why: 'RabbitMQ 3.13 manual, Non-mirrored Queue Behavior in a Cluster: a durable queue is unavailable until its node is back.'
  files:
    classic.yaml: |
      faultline: 1
      levels: [node]
      topology: [q1, q2, q3]
      services:
        jobs: {system: rabbitmq, x-queue-type: classic, replicas: [q1, q2, q3], survive: [node]}
  steps:
    - run: check classic.yaml --format json
      exit: 1
      codes: [FL201]
      not_codes: [FL430, FL423, FL429]
    - run: can classic.yaml drain q3
      exit: 1
      text: ['\Ano: q3']
    - shell: |
        sed 's/classic,/classic, ha-mode: all,/' classic.yaml >mirrored.yaml
        sed 's/classic,/classic, default_queue_type: quorum,/' classic.yaml >overridden.yaml
        sed 's/x-queue-type/default_queue_type/' classic.yaml >default.yaml
        sed 's/replicas: .q1, q2, q3./shards: {a: [q1, q2], b: [q2, q3]}/' classic.yaml >shards.yaml
    - run: can mirrored.yaml drain q3
      exit: 0
    - run: can overridden.yaml drain q3
      text: ['\Ano: q3']
    - run: can default.yaml drain q3
      text: ["\\Ano: can't tell"]
    - run: can shards.yaml drain q3
      text: ["\\Ano: can't tell"]

- name: proxmox-guests-without-ha
  why: >-
    Proxmox VE Administration Guide, Quorum and Fencing: without a quorum, the cluster's configuration is read-only,
    and only hosts with HA resources reset themselves.
  files:
    ha.yaml: |
      faultline: 1
      levels: [host]
      topology: [h1, h2, pi]
      services:
        lab: {system: proxmox, replicas: [h1, h2]}
  steps:
    - run: whatif ha.yaml kill h2 pi
      text: [HA resources]
    - shell: |
        sed 's/proxmox,/proxmox, ha: false,/' ha.yaml >plain.yaml
        sed 's/h2]/h2, {at: pi, role: witness}]/' plain.yaml >qdevice.yaml
    - run: whatif plain.yaml kill h2 --format json
      groups: [{service: lab, name: lab-0, writes: 'yes'}, {service: lab, name: lab-1, writes: 'no'}]
    - run: whatif plain.yaml kill h1 h2 then heal h1 --format json
      groups: [{service: lab, name: lab-0, writes: 'no'}]
    - run: whatif qdevice.yaml kill h1 h2 then heal h1 --format json
      groups: [{service: lab, name: lab-0, writes: 'yes'}]
    - run: can qdevice.yaml drain pi
      exit: 0
      text: [its cluster has 3 votes]
    - shell: |
        cp qdevice.yaml mixed.yaml
        echo '  web: {system: proxmox, replicas: [h1, h2]}' >>mixed.yaml
    - run: whatif mixed.yaml kill h2 pi --format json
      groups: [{service: lab, name: lab-0, writes: 'no'}]

- name: stated-level-beats-a-guessed-one
  why: dc01 looks like a datacenter, but the replica says that it is a node. A domain with nodes inside can't be one.
  files:
    stated.yaml: |
      faultline: 1
      levels: [region, dc, node]
      topology: {us: {nyc: [s1]}, eu: [dc01, dc02]}
      services:
        db: {system: etcd, replicas: [s1, {node: dc01}, {region: eu, node: dc02}], survive: [node]}
  steps:
    - run: check stated.yaml --fail-on warning
      exit: 0
    - shell: |
        sed 's/\[s1, {node/[{node: nyc}, {node/' stated.yaml >inner.yaml
        sed 's/region: eu/region: us/' stated.yaml >elsewhere.yaml
    - run: check inner.yaml
      exit: 1
      text: [the topology has it as dc]
    - run: check elsewhere.yaml
      exit: 1
      text: [FL030]
