- name: import-elasticsearch
  fixture: import-elasticsearch
  steps:
    # copies that are on no node are left out, those being built are learners; nodes named behind the copies
    - run: import state.json
      exit: 0
      stdout: |
        # faultline import state.json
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
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [es-1, es-2, es-3]
          shards:
            system: elasticsearch
            needs: {masters: read-only}
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              lost-0: [unassigned]
              web-0: [es-2, es-1]
              web-1:
                - es-1
                - {at: es-2, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
          elasticsearch-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        state.json: Elasticsearch, _cluster/state: 4 shards, 3 machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (state.json:9)
        note: 1 shard has no replica left, and is imported as down (state.json:9)
    - run: import shards.txt attributes.json --topology rest.csv
      exit: 0
      stdout: |
        # faultline import shards.txt attributes.json --topology rest.csv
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
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              orders-0: [os-1, os-2]
              orders-1: [os-3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        rest.csv: CSV, a table: 3 more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.txt:4)
    - run: import --per index shards.txt
      exit: 0
      stdout: |
        # faultline import shards.txt --per index
        faultline: 1
        title: Elasticsearch, from shards.txt
        levels: [node]

        topology: [os-1, os-2, os-3]

        services:
          orders:
            system: elasticsearch
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              orders-0: [os-1, os-2]
              orders-1: [os-3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.txt:4)
    - run: import page.json
      exit: 0
      stdout: |
        # faultline import page.json
        faultline: 1
        title: Elasticsearch, from page.json
        levels: [node]

        topology: [os-1]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              a-0: [os-1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-pages:
            text: page.json is one page of the shards
            reading: more
            run: curl -s 'http://HOST:9200/_cat/shards?format=json'
      stderr: |
        page.json: Elasticsearch, _list/shards: 1 shard, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        warning: this is one page of the list: 'next_token' is the parameter for the next one (page.json:1)
    - run: import shards.json attributes.json --topology rest.csv
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json --topology rest.csv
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
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              web-0: [es-2, es-1]
              web-1: [es-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 2 shards, 2 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: 3 more machines
        rest.csv: CSV, a table: 1 more machine
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:4)
    # indices of its own tell that it is OpenSearch
    - run: import opensearch.json
      exit: 0
      stdout: |
        # faultline import opensearch.json
        faultline: 1
        title: Elasticsearch, from opensearch.json
        levels: [node]

        topology: [os-1, os-2]

        services:                             # no default requirement: no level has three domains
          masters:
            system: opensearch-managers
            replicas: [os-1]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              .opensearch-observability-0: [os-2]
              web-0: [os-1]
      stderr: |
        opensearch.json: Elasticsearch, _cluster/state: 3 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
    # who may be master
    - run: import shards.json attributes.json nodes.json
      exit: 1
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 2 shards, 2 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: 3 more machines
        nodes.json: Elasticsearch, _cat/nodes: 1 shard, 1 machine
        shards.json:1:2: error[FL093] no export has the location of es-1, es-2 and vote, which have replicas
          |
        1 | [{"index":"web","shard":"0","prirep":"r","state":"STARTED","docs":"7","store":"1kb","ip":"10.3.0.1","node":"es-1...
          |  ^
          = fix: add a table with --topology: 'node,rack' and a row such as 'es-1,r7'
        shards.json:4:1: note[FL097] 1 copy of a shard is not assigned to a node, and is skipped
          |
        4 | {"index":"web","shard":"1","prirep":"r","state":"UNASSIGNED","docs":null,"store":null,"ip":null,"node":null}]
          | ^
    - run: import shards.json attributes.json nodes.json --topology rest.csv
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json nodes.json --topology rest.csv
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
            survive: {writes: [rack], reads: [rack], data: [rack]} # default requirement
            replicas:
              - os-2
              - os-1
              - {at: vote, role: witness}
          shards:
            system: elasticsearch
            needs: {masters: read-only}
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              web-0: [es-2, es-1]
              web-1: [es-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 2 shards, 2 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: 3 more machines
        nodes.json: Elasticsearch, _cat/nodes: 1 shard, 1 machine
        rest.csv: CSV, a table: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:4)
    # a shard of which no copy has started is told of as one
    - run: import red.txt
      exit: 0
      stdout: |
        # faultline import red.txt
        faultline: 1
        title: Elasticsearch, from red.txt
        levels: [node]

        topology: [os-1, os-2, unassigned]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              web-0: [os-1]
              web-1: [unassigned]
              web-2: [os-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop shards/web-2 os-2
            - kill unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 3 copies of shards are not assigned to nodes, and are skipped
            reading: none
          elasticsearch-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        red.txt: Elasticsearch, _cat/shards: 3 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 3 copies of shards are not assigned to nodes, and are skipped (red.txt:2)
        note: 1 shard has no replica left, and is imported as down (red.txt:3)

- name: import-elasticsearch-disks
  fixture: import-elasticsearch-disks
  steps:
    - run: import shards.json attributes.json bytes.json
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json bytes.json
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        domains:                              # disks at the time of the export
          node: {capacity: 1.07TB}
          es-a1: {used: 443GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 646GB}
          es-c1: {used: 456GB}
          es-c2: {used: 466GB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        bytes.json: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
    - run: whatif --verbose shards.json attributes.json bytes.json kill es-b2 then repair
      exit: 0
      stdout: |
        pause: if es-b2 fails, shards pauses.

          Service                 Quorum              Now       Data  RPO  RTO
          shards, 3 of 12 shards  1 in sync, needs 1  no spare  safe  0    30 s
          shards, 8 of 12 shards  2 in sync, needs 1  running   safe  0    0
          shards, shard logs-11   1 in sync, needs 1  running   safe  0    0

          why:      shards, 3 of 12 shards  these are logs-3, logs-6 and logs-9
                                            1 of 2 replicas is up
                                            losing one more can cause an outage
          pauses:   shards, 3 of 12 shards  30 s
                                            detect 30 s
          leaders:  1 moves to es-a1
                    1 moves to es-a2
                    es-a1 leads 3 shards instead of 2

        recovered: after 'repair', shards keeps running.

          Service                  Quorum              Now      Data  RPO  RTO
          shards, 11 of 12 shards  2 in sync, needs 1  running  safe  0    0
          shards, shard logs-11    1 in sync, needs 1  running  safe  0    0

          repairs:  3 new replicas of shards on es-b1, es-c1 and es-c2
                    begins after 60 s, done after 1 h 30 min at the earliest
                    the fullest node is es-c2: 44% before, 64% now
                    elasticsearch fills no node above 85%
                    a node at 95% stops the writes of its indexes
          assumes:  shards keeps a majority of masters
                    to check, run: curl 'http://HOST:9200/_cluster/state'
    - run: import shards.json attributes.json table.txt
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json table.txt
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        domains:                              # disks at the time of the export
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        table.txt: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
    - run: import shards.json attributes.json unheaded.txt
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json unheaded.txt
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        domains:                              # disks at the time of the export
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        unheaded.txt: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
    - run: import shards.json attributes.json version-8.txt
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json version-8.txt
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        domains:                              # disks at the time of the export
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        version-8.txt: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
    - run: import shards.json attributes.json selected.txt
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json selected.txt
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        domains:                              # disks at the time of the export
          node: {capacity: 1.07TB}
          es-a1: {used: 443GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 646GB}
          es-c1: {used: 456GB}
          es-c2: {used: 466GB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        selected.txt: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
    - run: import shards.json attributes.json yaml.txt
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json yaml.txt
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        domains:                              # disks at the time of the export
          node: {capacity: 1.07TB}
          es-a1: {used: 442GB}
          es-a2: {used: 489GB}
          es-b1: {used: 419GB}
          es-b2: {used: 645GB}
          es-c1: {used: 455GB}
          es-c2: {used: 465GB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        yaml.txt: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
    # numbers of another unit look like bytes
    - run: import shards.json attributes.json megabytes.json
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json megabytes.json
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
          elasticsearch-skipped-2:
            text: "the sizes of disks have no unit, and are skipped: use ?bytes=b"
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        megabytes.json: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
        note: the sizes of disks have no unit, and are skipped: use ?bytes=b (megabytes.json:1)
    - run: import shards.json attributes.json kilobytes.json
      exit: 0
      stdout: |
        # faultline import shards.json attributes.json kilobytes.json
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
            survive: {writes: [az], reads: [az]} # default requirement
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

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
          elasticsearch-skipped-2:
            text: "the sizes of disks have no unit, and are skipped: use ?bytes=b"
            reading: none
      stderr: |
        shards.json: Elasticsearch, _cat/shards: 12 shards, 6 machines
        attributes.json: Elasticsearch, _cat/nodeattrs: no more machines
        kilobytes.json: Elasticsearch, _cat/allocation: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (shards.json:1)
        note: the sizes of disks have no unit, and are skipped: use ?bytes=b (kilobytes.json:1)
    # a list of disks is no list of shards
    - run: import bytes.json
      exit: 1
      stderr: |
        bytes.json: Elasticsearch, _cat/allocation: no machines
        bytes.json:1:1: error[FL099] there are no machines in this: also import the output of '_cat/shards'
          |
        1 | [{"shards": "2", "disk.indices": "398688923648", "disk.used": "442987692032", "disk.avail": "630753992704", "dis...
          | ^
          = fix: 'faultline import --how elasticsearch' shows what to run
    - run: import table.txt
      exit: 1
      stderr: |
        table.txt: Elasticsearch, _cat/allocation: no machines
        table.txt:1:1: error[FL099] there are no machines in this: also import the output of '_cat/shards'
          |
        1 | shards disk.indices disk.used disk.avail disk.total disk.percent host      ip        node      
          | ^
          = fix: 'faultline import --how elasticsearch' shows what to run

- name: import-elasticsearch-tables
  fixture: import-elasticsearch-tables
  steps:
    # columns are found by their headings, whatever their order
    - run: import reason.txt
      exit: 0
      stdout: |
        # faultline import reason.txt
        faultline: 1
        title: Elasticsearch, from reason.txt
        levels: [node]

        topology: [warm-1, warm-2]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        reason.txt: Elasticsearch, _cat/shards: 2 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 1 copy of a shard is not assigned to a node, and is skipped (reason.txt:5)
    - run: import collapsed.txt
      exit: 0
      stdout: |
        # faultline import collapsed.txt
        faultline: 1
        title: Elasticsearch, from collapsed.txt
        levels: [node]

        topology: [warm-1, warm-2]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        collapsed.txt: Elasticsearch, _cat/shards: 2 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 1 copy of a shard is not assigned to a node, and is skipped (collapsed.txt:5)
    - run: import aliases.txt
      exit: 0
      stdout: |
        # faultline import aliases.txt
        faultline: 1
        title: Elasticsearch, from aliases.txt
        levels: [node]

        topology: [warm-1, warm-2]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              carts-0: [warm-1, warm-2]
              carts-1: [warm-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        aliases.txt: Elasticsearch, _cat/shards: 2 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 1 copy of a shard is not assigned to a node, and is skipped (aliases.txt:4)
    - run: import spaces.txt
      exit: 0
      stdout: |
        # faultline import spaces.txt
        faultline: 1
        title: Elasticsearch, from spaces.txt
        levels: [node]

        topology: ["Node 1", "Node 2", "Node 3"]

        services:
          shards:
            system: elasticsearch
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              carts-0: ["Node 1", "Node 2"]
              carts-1: ["Node 3", "Node 1"]
      stderr: |
        spaces.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
    - run: import spaces.json
      exit: 0
      stdout: |
        # faultline import spaces.json
        faultline: 1
        title: Elasticsearch, from spaces.json
        levels: [node]

        topology: ["Node 1", "Node 2"]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              carts-0: ["Node 1", "Node 2"]
      stderr: |
        spaces.json: Elasticsearch, _cat/shards: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
    - run: import addresses.json
      exit: 0
      stdout: |
        # faultline import addresses.json
        faultline: 1
        title: Elasticsearch, from addresses.json
        levels: [node]

        topology: [10.6.0.1, 10.6.0.2]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              carts-0: [10.6.0.1, 10.6.0.2]
      stderr: |
        addresses.json: Elasticsearch, _cat/shards: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
    # nodes and their attributes are tables, too, often without headings
    - run: import reason.txt nodes.txt attributes.txt
      exit: 0
      stdout: |
        # faultline import reason.txt nodes.txt attributes.txt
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
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [warm-1, "boss 4", warm-2]
          shards:
            system: opensearch
            needs: {masters: freeze}
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        reason.txt: Elasticsearch, _cat/shards: 2 shards, 2 machines
        nodes.txt: Elasticsearch, _cat/nodes: 1 shard, 2 machines
        attributes.txt: Elasticsearch, _cat/nodeattrs: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (reason.txt:5)
    - run: import nodes-unheaded.txt
      exit: 0
      stdout: |
        # faultline import nodes-unheaded.txt
        faultline: 1
        title: Elasticsearch, from nodes-unheaded.txt
        levels: [node]

        topology: ["boss 4", warm-1, warm-2]

        services:
          masters:
            system: elasticsearch-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [warm-1, "boss 4", warm-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-shards:
            text: nodes-unheaded.txt has the masters, but no output has the shards
            reading: more
            run: curl -s 'http://HOST:9200/_cat/shards?format=json'
      stderr: |
        nodes-unheaded.txt: Elasticsearch, _cat/nodes: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        warning: nodes-unheaded.txt has the masters, but no output has the shards (nodes-unheaded.txt:1)
    - run: import reason.txt info.json
      exit: 0
      stdout: |
        # faultline import reason.txt info.json
        faultline: 1
        title: Elasticsearch, from reason.txt and info.json
        levels: [az, node]

        topology:
          "hall a": [warm-1]
          "hall b": [warm-2]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              carts-0:
                - warm-1
                - {at: warm-2, role: learner}
              carts-1: [warm-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        reason.txt: Elasticsearch, _cat/shards: 2 shards, 2 machines
        info.json: Elasticsearch, _cluster/state: no more machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (reason.txt:5)
    # what can't be read is an error that names the command to run
    - run: import no-node.txt
      exit: 1
      stderr: |
        no-node.txt:1:1: error[FL091] the column 'node' is missing: run curl -s 'http://HOST:9200/_cat/shards?format=json'
          |
        1 | index shard prirep state
          | ^~~~~~~~~~~~~~~~~~~~~~~~
    - run: import ambiguous.txt
      exit: 1
      stderr: |
        ambiguous.txt:3:1: error[FL091] spaces are missing in this row: its values could be in several columns
          |
        3 | carts 0 r INITIALIZING warm 2
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: this command prints JSON: curl -s 'http://HOST:9200/_cat/shards?format=json'
    - run: import broken.txt
      exit: 1
      stderr: |
        broken.txt:3:1: error[FL091] this row does not fit the headings of its table
          |
        3 | carts 0     r      STARTED      30   3.1mb
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: this command prints JSON: curl -s 'http://HOST:9200/_cat/shards?format=json'
    - run: import allocation.txt
      exit: 1
      stderr: |
        allocation.txt: Elasticsearch, _cat/allocation: no machines
        allocation.txt:1:1: error[FL099] there are no machines in this: also import the output of '_cat/shards'
          |
        1 | shards disk.indices disk.used disk.avail disk.total disk.percent host     ip       node
          | ^
          = fix: 'faultline import --how elasticsearch' shows what to run
    - run: import allocation.json
      exit: 1
      stderr: |
        allocation.json:1:1: error[FL091] this output does not list the nodes of each shard: run curl -s 'http://HOST:9200/_cat/shards?format=json'
          |
        1 | [{"shards":"5","disk.used":"12.1gb","host":"10.6.0.1","ip":"10.6.0.1","node":"warm-1"}]
          | ^
          = fix: 'faultline import --how elasticsearch' shows what to run

- name: import-opensearch-outages
  fixture: import-opensearch-outages
  steps:
    # what OpenSearch 2.19 printed after failures: a manager that is down keeps its vote
    - run: import manager-down.json
      exit: 0
      stdout: |
        # faultline import manager-down.json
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
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [WD6IQI8EQWy53Pl7UrZUZw, c1, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              db-0: [n3, n1, n2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill WD6IQI8EQWy53Pl7UrZUZw
      stderr: |
        manager-down.json: Elasticsearch, _cluster/state: 2 shards, 6 machines
        note: WD6IQI8EQWy53Pl7UrZUZw is in 'unknown': not all of the location is known; --topology FILE adds it
        note: WD6IQI8EQWy53Pl7UrZUZw was down when the export was made; scenario 'as-found' starts with it down (manager-down.json:1)
    - run: can manager-down.json drain c1
      exit: 1
      stdout: |
        no: c1 can't be drained. masters would stop.

          Service  Quorum         Then
          masters  1 up, needs 2  DOWN

          already down:  WD6IQI8EQWy53Pl7UrZUZw
          first:         bring back WD6IQI8EQWy53Pl7UrZUZw
          instead:       a, b or c can be drained
    # with local=true, a node also answers without a manager; otherwise, this is an error
    - run: import no-manager.json
      exit: 0
      stdout: |
        # faultline import no-manager.json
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
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              db-0: [n1, n2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop masters
      stderr: |
        no-manager.json: Elasticsearch, _cluster/state: 2 shards, 5 machines
        note: 'masters' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (no-manager.json:1)
    - run: import not-discovered.json
      exit: 1
      stderr: |
        not-discovered.json:1:1: error[FL090] the cluster has no manager now: 'faultline import --how elasticsearch' has a command that works anyway
          |
        1 | {"error":{"root_cause":[{"type":"cluster_manager_not_discovered_exception","reason":null}],"type":"cluster_manag...
          | ^
    # a node with a replica is down
    - run: import yellow.json
      exit: 0
      stdout: |
        # faultline import yellow.json
        faultline: 1
        title: Elasticsearch, from yellow.json
        levels: [az, node]

        topology:
          a: [n1]
          x: [c1, c2, c3]

        services:
          masters:
            system: opensearch-managers
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              db-0: [n1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        yellow.json: Elasticsearch, _cluster/state: 2 shards, 4 machines
        note: 1 copy of a shard is not assigned to a node, and is skipped (yellow.json:1)
    - run: import yellow-shards.txt yellow-nodes.txt
      exit: 0
      stdout: |
        # faultline import yellow-shards.txt yellow-nodes.txt
        faultline: 1
        title: Elasticsearch, from yellow-shards.txt and yellow-nodes.txt
        levels: [node]

        topology: [c1, c2, c3, n1]

        services:
          masters:
            system: opensearch-managers
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              db-0: [n1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
      stderr: |
        yellow-shards.txt: Elasticsearch, _cat/shards: 1 shard, 1 machine
        yellow-nodes.txt: Elasticsearch, _cat/nodes: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 1 copy of a shard is not assigned to a node, and is skipped (yellow-shards.txt:3)
    - run: can yellow.json drain n1
      exit: 1
      stdout: |
        no: n1 can't be drained. shards would stop.

          Service  Quorum              Then
          shards   0 in sync, needs 1  DOWN

          first:    move db-0 of shards from n1 to a new machine in az x
                      how: start a node with the same roles there, then exclude the old one
          instead:  c1, c2 or c3 can be drained
                    if the outage is acceptable, add: --may-stop shards
    # the last copy is down, and an older one is back
    - run: import red.json
      exit: 0
      stdout: |
        # faultline import red.json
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
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [c1, c2, c3]
          shards:
            system: opensearch
            needs: {masters: freeze}
            shards:
              db-0: [olzk6-PXT_eCA1zAp1iB8g]

        scenarios:
          as-found:                           # down at the time of the export
            - kill olzk6-PXT_eCA1zAp1iB8g

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 2 copies of shards are not assigned to nodes, and are skipped
            reading: none
      stderr: |
        red.json: Elasticsearch, _cluster/state: 2 shards, 4 machines
        note: olzk6-PXT_eCA1zAp1iB8g is in 'unknown': not all of the location is known; --topology FILE adds it
        note: olzk6-PXT_eCA1zAp1iB8g was down when the export was made; scenario 'as-found' starts with it down
        note: 2 copies of shards are not assigned to nodes, and are skipped (red.json:1)
    - run: revive red.json
      exit: 0
      stdout: |
        recoverable: 1 service can run again, in 1 step.

          Step  Action                             Restores
          1     bring back olzk6-PXT_eCA1zAp1iB8g  1 service

        Without olzk6-PXT_eCA1zAp1iB8g, nothing that has stopped can run again.

          gone:  shards  no complete copy or backup is left
    - run: import red-shards.txt
      exit: 0
      stdout: |
        # faultline import red-shards.txt
        faultline: 1
        title: Elasticsearch, from red-shards.txt
        levels: [node]

        topology: [unassigned]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              db-0: [unassigned]

        scenarios:
          as-found:                           # down at the time of the export
            - kill unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 2 copies of shards are not assigned to nodes, and are skipped
            reading: none
          elasticsearch-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        red-shards.txt: Elasticsearch, _cat/shards: 1 shard, no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 2 copies of shards are not assigned to nodes, and are skipped (red-shards.txt:2)
        note: 1 shard has no replica left, and is imported as down (red-shards.txt:2)
    - run: import red-health.json
      exit: 1
      stderr: |
        red-health.json:1:1: error[FL091] this output does not list the nodes of each shard: run curl -s 'http://HOST:9200/_cat/shards?format=json'
          |
        1 | {"cluster_name":"lab","status":"red","timed_out":false,"number_of_nodes":4,"number_of_data_nodes":1,"discovered_...
          | ^
          = fix: 'faultline import --how elasticsearch' shows what to run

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
