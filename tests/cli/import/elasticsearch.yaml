- name: import-elasticsearch
  fixture: import-elasticsearch
  steps:
    # copies that are on no node are left out, those being built are learners; nodes named behind the copies
    - run: import state.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from state.json
        levels: [az, node]
        topology:
          z1: [es-1]
          z2: [es-2]
          z3: [es-3]
          unknown: [unassigned]
        services:
          masters:
            system: elasticsearch-masters
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [es-1, es-2, es-3]
          shards:
            system: elasticsearch
            needs: {masters: read-only}
            survive: {writes: [az], reads: [az]}
            shards:
              lost-0: [unassigned]
              web-0: [es-2, es-1]
              web-1:
                - es-1
                - {at: es-2, role: learner}
        scenarios:
          as-found:
            - kill unassigned
        doubts:
          elasticsearch-skipped:
            reading: none
          elasticsearch-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        4 3 | 1 9 | 1 9 | 1 | 1
      says: |
        note: 1 copy of a shard is not assigned to a node, and is skipped (state.json:9)
        note: 1 shard has no replica left, and is imported as down (state.json:9)
        text: 1 copy of a shard is not assigned to a node, and is skipped
        text: 1 shard has no replica left, and no export says where the last one was
    - run: import shards.txt attributes.json --topology rest.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch and CSV, from shards.txt, attributes.json and rest.csv
        levels: [rack, node]
        topology:
          r7: [es-1, os-1]
          r8: [es-2, os-2, os-3]
          r9: [vote]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [rack], reads: [rack]}
            shards:
              orders-0: [os-1, os-2]
              orders-1: [os-3]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 3 | 3 | 1 4 | 1
      says: |
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        rest.csv: CSV, a table: 3 more machines
    - run: import --per index shards.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from shards.txt
        levels: [node]
        topology: [os-1, os-2, os-3]
        services:
          orders:
            system: elasticsearch
            survive: {writes: [node], reads: [node]}
            shards:
              orders-0: [os-1, os-2]
              orders-1: [os-3]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 3 | 1 4 | 1
    - run: import page.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: Elasticsearch, from page.json
        levels: [node]
        topology: [os-1]
        services:
          shards:
            system: elasticsearch
            shards:
              a-0: [os-1]
        doubts:
          elasticsearch-pages:
            reading: more
            run: curl -s 'http://HOST:9200/_cat/shards?format=json'
      mentions: |
        1 1 | next_token 1
      says: |
        page.json: Elasticsearch, _list/shards: 1 shard, 1 machine
        warning: this is one page of the list: 'next_token' is the parameter for the next one (page.json:1)
    - run: import shards.json attributes.json --topology rest.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch and CSV, from shards.json, attributes.json and rest.csv
        levels: [rack, node]
        topology:
          r7: [es-1, os-1]
          r8: [es-2, os-2, os-3]
          r9: [vote]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [rack], reads: [rack]}
            shards:
              web-0: [es-2, es-1]
              web-1: [es-2]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 2 | 3 | 1 | 1 4 | 1
      says: |
        attributes.json: Elasticsearch, _cat/nodeattrs: 3 more machines
    # indices of its own tell that it is OpenSearch
    - run: import opensearch.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from opensearch.json
        levels: [node]
        topology: [os-1, os-2]
        services:
          masters:
            system: opensearch-managers
            replicas: [os-1]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              .opensearch-observability-0: [os-2]
              web-0: [os-1]
      mentions: |
        3 2
    # who may be master
    - run: import shards.json attributes.json nodes.json
      exit: 1
      facts: |
        printed: error[FL093] note[FL097]
      mentions: |
        2 2 | 3 | 1 1 | es-1 es-2 | es-1 r7 | 1
      says: |
        no export has the location of es-1, es-2 and vote, which have replicas
        add a table with --topology: 'node,rack' and a row such as 'es-1,r7'
    - run: import shards.json attributes.json nodes.json --topology rest.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch and CSV, from shards.json, attributes.json, nodes.json and rest.csv
        levels: [rack, node]
        topology:
          r7: [es-1, os-1]
          r8: [es-2, os-2, os-3]
          r9: [vote]
        services:
          masters:
            system: elasticsearch-masters
            survive: {writes: [rack], reads: [rack], data: [rack]}
            replicas:
              - os-2
              - os-1
              - {at: vote, role: witness}
          shards:
            system: elasticsearch
            needs: {masters: read-only}
            survive: {writes: [rack], reads: [rack]}
            shards:
              web-0: [es-2, es-1]
              web-1: [es-2]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 2 | 3 | 1 1 | 1 4 | 1
    # a shard of which no copy has started is told of as one
    - run: import red.txt
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Elasticsearch, from red.txt
        levels: [node]
        topology: [os-1, os-2, unassigned]
        services:
          shards:
            system: elasticsearch
            shards:
              web-0: [os-1]
              web-1: [unassigned]
              web-2: [os-2]
        scenarios:
          as-found:
            - stop shards/web-2 os-2
            - kill unassigned
        doubts:
          elasticsearch-skipped:
            reading: none
          elasticsearch-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        3 2 | 1 3 as-found | 3 2 | 1 3 | 3 | 1
      says: |
        note: 3 copies of shards are not assigned to nodes, and are skipped (red.txt:2)

- name: import-elasticsearch-disks
  fixture: import-elasticsearch-disks
  steps:
    - run: import shards.json attributes.json bytes.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and bytes.json
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        domains:
          node: {capacity: 1.07TB}
          es-a1: {used: 443GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 646GB}
          es-c1: {used: 456GB}
          es-c2: {used: 466GB}
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        12 6 | 1 1 | 1
    - run: whatif --verbose shards.json attributes.json bytes.json kill es-b2 then repair
      exit: 0
      facts: |
        killed=/b/es-b2 leaders={votes=0}
        services: name=shards status=ok
        services: name="shards (masters)" status=degraded
        repair: fullest={domain=/c/es-c2 before=0.435514 now=0.63676}
          services: name=shards replicas=3 bytes=645999999999 machines=3 begins_s=60 done_s=5443.33
          services: name="shards (masters)" replicas=1 waits=system
        groups: service=shards name=logs-0 replicas=2 live=2 leader=/a/es-a1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=shards name=logs-1,logs-7 replicas=2 live=2 leader=/a/es-a2 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=shards name=logs-2,logs-8 replicas=2 live=2 leader=/b/es-b1 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=shards name=logs-3 replicas=2 added=/b/es-b1 removed=/b/es-b2 live=2 leader=/a/es-a1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=shards name=logs-4,logs-10 replicas=2 live=2 leader=/c/es-c1 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=shards name=logs-5 replicas=2 live=2 leader=/c/es-c2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=shards name=logs-6 replicas=2 added=/c/es-c1 removed=/b/es-b2 live=2 leader=/a/es-a1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=shards name=logs-9 replicas=2 added=/c/es-c2 removed=/b/es-b2 live=2 leader=/a/es-a2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=shards name=logs-11 replicas=1 live=1 leader=/c/es-c2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service="shards (masters)" name="shards (masters)" replicas=6 live=5 leader=/a/es-a1 status=degraded writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        assumes: service=shards
      mentions: |
        es-b2 shards | shards 3 12 shards 1 1 0 33s | shards 8 12 shards 2 1 0 0 | shards logs-11 1 1 0 0 | 5 3 0 0
        shards 3 12 shards logs-3 logs-6 logs-9 | 1 2 | shards 5 6 | shards 3 12 shards 33s | 33s | 1 es-a1 | 1 es-a2 | es-a1 4 shards 3
        repair shards | shards 11 12 shards 2 1 0 0 | shards logs-11 1 1 0 0 | 5 3 0 0 | shards 5 6 | 3 shards es-b1 es-c1 es-c2
        60s 1h 30min | 1 shards | es-c2 44% 64% | 85% | 95%
      says: |
        es-a1 leads 4 shards instead of 3
        elasticsearch fills no node above 85%
        a node at 95% stops the writes of its indexes
        shards, 8 of 12 shards
    - run: import shards.json attributes.json table.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and table.txt
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        domains:
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        12 6 | 1 1 | 1
    - run: import shards.json attributes.json unheaded.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and unheaded.txt
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        domains:
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        12 6 | 1 1 | 1
    - run: import shards.json attributes.json version-8.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and version-8.txt
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        domains:
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        12 6 | version-8.txt | 1 1 | 1
    - run: import shards.json attributes.json selected.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and selected.txt
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        domains:
          node: {capacity: 1.07TB}
          es-a1: {used: 443GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 646GB}
          es-c1: {used: 456GB}
          es-c2: {used: 466GB}
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        12 6 | 1 1 | 1
    - run: import shards.json attributes.json yaml.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and yaml.txt
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        domains:
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        12 6 | 1 1 | 1
    # numbers of another unit look like bytes
    - run: import shards.json attributes.json megabytes.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and megabytes.json
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        doubts:
          elasticsearch-skipped:
            reading: none
          elasticsearch-skipped-2:
            reading: none
      mentions: |
        12 6 | 1 1 | 1 | 1
      says: |
        note: the sizes of disks have no unit, and are skipped: use ?bytes=b (megabytes.json:1)
    - run: import shards.json attributes.json kilobytes.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from shards.json, attributes.json and kilobytes.json
        levels: [az, node]
        topology:
          a: [es-a1, es-a2]
          b: [es-b1, es-b2]
          c: [es-c1, es-c2]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [az], reads: [az]}
            shards:
              logs-0: [es-a1, es-b1]
              logs-1: [es-a2, es-c1]
              logs-2: [es-b1, es-c1]
              logs-3: [es-b2, es-a1]
              logs-4: [es-c1, es-a1]
              logs-5: [es-c2, es-b1]
              logs-6: [es-a1, es-b2]
              logs-7: [es-a2, es-c2]
              logs-8: [es-b1, es-c2]
              logs-9: [es-b2, es-a2]
              logs-10: [es-c1, es-a2]
              logs-11: [es-c2]
        doubts:
          elasticsearch-skipped:
            reading: none
          elasticsearch-skipped-2:
            reading: none
      mentions: |
        12 6 | 1 1 | 1 | 1
    # a list of disks is no list of shards
    - run: import bytes.json
      exit: 1
      facts: |
        printed: error[FL099]
    - run: import table.txt
      exit: 1
      facts: |
        printed: error[FL099]

- name: import-elasticsearch-tables
  fixture: import-elasticsearch-tables
  steps:
    # columns are found by their headings, whatever their order
    - run: import reason.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from reason.txt
        levels: [node]
        topology: [warm-1, warm-2]
        services:
          shards:
            system: elasticsearch
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 2 | 1 5 | 1
    - run: import collapsed.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from collapsed.txt
        levels: [node]
        topology: [warm-1, warm-2]
        services:
          shards:
            system: elasticsearch
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 2 | 1 5 | 1
    - run: import aliases.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from aliases.txt
        levels: [node]
        topology: [warm-1, warm-2]
        services:
          shards:
            system: elasticsearch
            shards:
              carts-0: [warm-1, warm-2]
              carts-1: [warm-2]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 2 | 1 4 | 1
    - run: import spaces.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from spaces.txt
        levels: [node]
        topology: ["Node 1", "Node 2", "Node 3"]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [node], reads: [node]}
            shards:
              carts-0: ["Node 1", "Node 2"]
              carts-1: ["Node 3", "Node 1"]
      mentions: |
        2 3
    - run: import spaces.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from spaces.json
        levels: [node]
        topology: ["Node 1", "Node 2"]
        services:
          shards:
            system: elasticsearch
            shards:
              carts-0: ["Node 1", "Node 2"]
      mentions: |
        1 2
    - run: import addresses.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from addresses.json
        levels: [node]
        topology: [10.6.0.1, 10.6.0.2]
        services:
          shards:
            system: elasticsearch
            shards:
              carts-0: [10.6.0.1, 10.6.0.2]
      mentions: |
        1 2
    # nodes and their attributes are tables, too, often without headings
    - run: import reason.txt nodes.txt attributes.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from reason.txt, nodes.txt and attributes.txt
        levels: [az, node]
        topology:
          "hall a": [warm-1]
          "hall b": [warm-2, warm-3]
          "hall c": ["boss 4"]
        services:
          masters:
            system: opensearch-managers
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [warm-1, "boss 4", warm-2]
          shards:
            system: opensearch
            needs: {masters: freeze}
            survive: {writes: [az], reads: [az]}
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 2 | 1 2 | 1 5 | 1
    - run: import nodes-unheaded.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: Elasticsearch, from nodes-unheaded.txt
        levels: [node]
        topology: ["boss 4", warm-1, warm-2]
        services:
          masters:
            system: elasticsearch-masters
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [warm-1, "boss 4", warm-2]
        doubts:
          elasticsearch-shards:
            reading: more
            run: curl -s 'http://HOST:9200/_cat/shards?format=json'
      mentions: |
        1 3 | 1
      says: |
        warning: nodes-unheaded.txt has the masters, but no output has the shards (nodes-unheaded.txt:1)
    - run: import reason.txt info.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from reason.txt and info.json
        levels: [az, node]
        topology:
          "hall a": [warm-1]
          "hall b": [warm-2]
        services:
          shards:
            system: elasticsearch
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 2 | 1 5 | 1
    # what can't be read is an error that names the command to run
    - run: import no-node.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9200
      says: |
        the column 'node' is missing: run curl -s 'http://HOST:9200/_cat/shards?format=json'
    - run: import ambiguous.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9200
      says: |
        spaces are missing in this row: its values could be in several columns
    - run: import broken.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9200
    - run: import allocation.txt
      exit: 1
      facts: |
        printed: error[FL099]
    - run: import allocation.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9200
      says: |
        this output does not list the nodes of each shard: run curl -s 'http://HOST:9200/_cat/shards?format=json'

- name: import-opensearch-outages
  fixture: import-opensearch-outages
  steps:
    # what OpenSearch 2.19 printed after failures: a manager that is down keeps its vote
    - run: import manager-down.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from manager-down.json
        levels: [az, node]
        topology:
          a: [n1]
          b: [n2]
          c: [n3]
          x: [c1, c3]
          unknown: [WD6IQI8EQWy53Pl7UrZUZw]
        services:
          masters:
            system: opensearch-managers
            electorate: configured
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [WD6IQI8EQWy53Pl7UrZUZw, c1, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            survive: {writes: [az], reads: [az]}
            shards:
              db-0: [n3, n1, n2]
        scenarios:
          as-found:
            - kill WD6IQI8EQWy53Pl7UrZUZw
      mentions: |
        2 6 | WD6IQI8EQWy53Pl7UrZUZw unknown | WD6IQI8EQWy53Pl7UrZUZw as-found 1
    - run: can manager-down.json drain c1
      exit: 1
      facts: |
        verdict: no
        instead=/a,/b,/c
            now={down=/unknown/WD6IQI8EQWy53Pl7UrZUZw writes=0 reads=0 data=0 next={writes={groups=1 domain=/x/c1} reads={groups=1 domain=/x/c1}}}
            answer=no
        stops: service=masters name=masters harm=writes
        first: do=heal domain=/unknown/WD6IQI8EQWy53Pl7UrZUZw
        doubts: id=unknown-az reading=location
      mentions: |
        masters 1 2 | WD6IQI8EQWy53Pl7UrZUZw | WD6IQI8EQWy53Pl7UrZUZw | b c
    # with local=true, a node also answers without a manager; otherwise, this is an error
    - run: import no-manager.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from no-manager.json
        levels: [az, node]
        topology:
          a: [n1]
          b: [n2]
          x: [c1, c2, c3]
        services:
          masters:
            system: opensearch-managers
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            survive: {writes: [az], reads: [az]}
            shards:
              db-0: [n1, n2]
        scenarios:
          as-found:
            - stop masters
      mentions: |
        2 5 | masters as-found 1
    - run: import not-discovered.json
      exit: 1
      facts: |
        printed: error[FL090]
      says: |
        the cluster has no manager now: 'faultline import --how elasticsearch' has a command that works anyway
    # a node with a replica is down
    - run: import yellow.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from yellow.json
        levels: [az, node]
        topology:
          a: [n1]
          x: [c1, c2, c3]
        services:
          masters:
            system: opensearch-managers
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              db-0: [n1]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 4 | 1 1 | 1
    - run: import yellow-shards.txt yellow-nodes.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Elasticsearch, from yellow-shards.txt and yellow-nodes.txt
        levels: [node]
        topology: [c1, c2, c3, n1]
        services:
          masters:
            system: opensearch-managers
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              db-0: [n1]
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        1 1 | 1 3 | 1 3 | 1
    - run: can yellow.json drain n1
      exit: 1
      facts: |
        verdict: no
        instead=/x/c1,/x/c2,/x/c3 settled=true answer=no
        stops: service=shards name=db-0 harm=writes
        first: do=edit
        advice: kind=change
          edits: do=move service=shards shard=db-0 from=/a/n1 new_machine_in=/x role=voter
        advice: kind=accept options=--may-stop,shards
        doubts: id=elasticsearch-skipped reading=none
      mentions: |
        shards 0 1 | db-0 shards n1 x | c1 c2 c3 | shards
      says: |
        see: the OpenSearch documentation
    # the last copy is down, and an older one is back
    - run: import red.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Elasticsearch, from red.json
        levels: [az, node]
        topology:
          b: [n2]
          x: [c1, c2, c3]
          unknown: [olzk6-PXT_eCA1zAp1iB8g]
        services:
          masters:
            system: opensearch-managers
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              db-0: [olzk6-PXT_eCA1zAp1iB8g]
        scenarios:
          as-found:
            - kill olzk6-PXT_eCA1zAp1iB8g
        doubts:
          elasticsearch-skipped:
            reading: none
      mentions: |
        2 4 | olzk6-PXT_eCA1zAp1iB8g unknown | olzk6-PXT_eCA1zAp1iB8g as-found | 2 1 | unknown | 2
    - run: revive red.json
      exit: 0
      facts: |
        smallest=true stay_down=0
        revive: domains=/unknown/olzk6-PXT_eCA1zAp1iB8g restores=db-0 unsafe=0
          steps: action="heal olzk6-PXT_eCA1zAp1iB8g" restores=1
        plan: actions="" done_after_s=0
          services: name=shards result=gone loses=all rpo_s=null done_after_s=null
      mentions: |
        olzk6-PXT_eCA1zAp1iB8g 1 | olzk6-PXT_eCA1zAp1iB8g | shards
      says: |
        recoverable: bringing back olzk6-PXT_eCA1zAp1iB8g restores 1 service, and loses nothing.
        Without olzk6-PXT_eCA1zAp1iB8g, nothing that has stopped can run again.
    - run: import red-shards.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Elasticsearch, from red-shards.txt
        levels: [node]
        topology: [unassigned]
        services:
          shards:
            system: elasticsearch
            shards:
              db-0: [unassigned]
        scenarios:
          as-found:
            - kill unassigned
        doubts:
          elasticsearch-skipped:
            reading: none
          elasticsearch-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        1 | 2 2 | 1 2 | 2 | 1
    - run: import red-health.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9200

- name: elasticsearch-both-copies-on-one-address
  why: >-
    Both copies of orders 0 are on one host. For Consul, a shared address becomes a level; here it is dropped without a
    word (shape of elasticsearch 24887).
  files:
    shards.txt: |
      index  shard prirep state   docs store ip        node
      orders 0     p      STARTED   90 20kb  10.4.0.11 data-a1
      orders 0     r      STARTED   90 20kb  10.4.0.11 data-a2
      orders 1     p      STARTED   80 19kb  10.4.0.12 data-b1
      orders 1     r      STARTED   80 19kb  10.4.0.11 data-a1
  steps:
    - run: import shards.txt
      exit: 0
    - run: import shards.txt -o out.yaml
      exit: 0
    - run: sql out.yaml 'SELECT path FROM domains' --format json
      exit: 0
      text: ['/10\.4\.0\.11/data-a1"', '/10\.4\.0\.11/data-a2"']
