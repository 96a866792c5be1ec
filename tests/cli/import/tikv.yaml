- name: import-tikv
  fixture: import-tikv
  steps:
    # a store that is gone for good is none; a learner and a witness
    - run: import stores.json regions.json
      exit: 0
      stdout: |
        # faultline import stores.json regions.json
        faultline: 1
        title: TiKV, from stores.json and regions.json
        levels: [az, host, store]

        topology:
          z1:
            h1: [store-1]
          z2:
            h2: [store-4]
          z3:
            h3: [store-5]

        services:
          regions:
            system: tikv
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}

        scenarios:
          as-found:                           # down at the time of the export
            - kill store-4
      stderr: |
        stores.json: TiKV, pd-ctl store: 3 machines
        regions.json: TiKV, pd-ctl region: 2 shards, no machines
        note: store-4 was down when the export was made; scenario 'as-found' starts with it down (stores.json:3)
    - run: import regions.json
      exit: 0
      stdout: |
        # faultline import regions.json
        faultline: 1
        title: TiKV, from regions.json
        levels: [store]

        topology: [store-1, store-4, store-5]

        services:
          regions:
            system: tikv
            survive: {writes: [store], reads: [store], data: [store]} # default requirement
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-store-4:
            text: no output has the state of store-4
            reading: state
            machines: [store-4]
            run: pd-ctl store
      stderr: |
        regions.json: TiKV, pd-ctl region: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: no output has the state of store-4 (regions.json:2)
    # the members of PD, which everything needs; levels in an order of the cluster's own
    - run: import stores.json members.json regions.json
      exit: 0
      stdout: |
        # faultline import stores.json members.json regions.json
        faultline: 1
        title: TiKV, from stores.json, members.json and regions.json
        levels: [az, host, member]

        topology:
          z1:
            h1: [pd-1, store-1]
          z2:
            h2: [pd-2, store-4]
          z3:
            h3: [pd-3, store-5]

        services:
          pd:
            system: pd
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [pd-2, pd-1, pd-3]
          regions:
            system: tikv
            needs: {pd: down}
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}

        scenarios:
          as-found:                           # down at the time of the export
            - kill store-4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          tikv-pd-states:
            text: no output has the states of pd-1, pd-2 and pd-3
            reading: state
            machines: [pd-1, pd-2, pd-3]
            run: pd-ctl health
      stderr: |
        stores.json: TiKV, pd-ctl store: 3 machines
        members.json: TiKV, pd-ctl member: 1 shard, 3 machines
        regions.json: TiKV, pd-ctl region: 2 shards, no machines
        note: store-4 was down when the export was made; scenario 'as-found' starts with it down (stores.json:3)
        warning: members of PD that were down can count as up; this shows their states: pd-ctl health (members.json:1)
    - run: import stores.json regions.json config.json
      exit: 0
      stdout: |
        # faultline import stores.json regions.json config.json
        faultline: 1
        title: TiKV, from stores.json, regions.json and config.json
        levels: [host, az, store]

        topology:
          h1:
            z1: [store-1]
          h2:
            z2: [store-4]
          h3:
            z3: [store-5]

        services:
          regions:
            system: tikv
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}

        scenarios:
          as-found:                           # down at the time of the export
            - kill store-4
      stderr: |
        stores.json: TiKV, pd-ctl store: 3 machines
        regions.json: TiKV, pd-ctl region: 2 shards, no machines
        config.json: TiKV, pd-ctl config show: no more machines
        note: store-4 was down when the export was made; scenario 'as-found' starts with it down (stores.json:3)

- name: import-tikv-disks
  fixture: import-tikv-disks
  steps:
    - run: import stores.json regions.json
      exit: 0
      stdout: |
        # faultline import stores.json regions.json
        faultline: 1
        title: TiKV, from stores.json and regions.json
        levels: [az, host, store]

        topology:
          z1:
            k1: [store-1]
            k2: [store-2]
          z2:
            k4: [store-4]
            k5: [store-5]
          z3:
            k6: [store-6]
            k7: [store-7]

        services:
          regions:
            system: tikv
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              "100": [store-1, store-4, store-6]
              "101": [store-2, store-5, store-7]
              "102": [store-4, store-1, store-7]
              "103": [store-6, store-2, store-5]
              "104": [store-1, store-5, store-6]
              "105": [store-4, store-2, store-6]

        domains:                              # disks at the time of the export
          store: {capacity: 2.16TB}
          store-1: {used: 953GB}
          store-2: {used: 832GB}
          store-4: {used: 1.09TB}
          store-5: {used: 859GB}
          store-6: {used: 992GB}
          store-7: {used: 1.03TB}
      stderr: |
        stores.json: TiKV, pd-ctl store: 6 machines
        regions.json: TiKV, pd-ctl region: 6 shards, no machines
    - run: whatif --verbose stores.json regions.json kill store-4 then repair
      exit: 0
      stdout: |
        pause: if store-4 fails, regions pauses.

          Service                  Quorum         Now       Data  RPO  RTO
          regions, 3 of 6 regions  2 up, needs 2  no spare  safe  0    20 s
          regions, 3 of 6 regions  3 up, needs 2  running   safe  0    0

          why:      regions, 3 of 6 regions  these are 100, 102 and 105
                                             2 of 3 replicas are up
                                             losing one more can cause an outage
          pauses:   regions, 3 of 6 regions  up to 20 s
                                             detect 10 s + elect 10 s
          leaders:  2 are re-elected

        recovered: after 'repair', regions keeps running.

          Service             Quorum         Now      Data  RPO  RTO
          regions, 6 regions  3 up, needs 2  running  safe  0    0

          repairs:  3 new replicas of regions on store-1 and store-5
                    begins after 30 min, done after 3 h 30 min at the earliest
                    the fullest store is store-5: 40% before, 73% now
                    tikv fills no store above 80%
    # sizes of old releases; a store that was down, one that PD knows nothing about, and one whose size can't be read
    - run: import old.json regions.json
      exit: 0
      stdout: |
        # faultline import old.json regions.json
        faultline: 1
        title: TiKV, from old.json and regions.json
        levels: [az, host, store]

        topology:
          z1:
            k1: [store-1]
            k2: [store-2]
          z2:
            k4: [store-4]
            k5: [store-5]
          z3:
            k6: [store-6]
            k7: [store-7]

        services:
          regions:
            system: tikv
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              "100": [store-1, store-4, store-6]
              "101": [store-2, store-5, store-7]
              "102": [store-4, store-1, store-7]
              "103": [store-6, store-2, store-5]
              "104": [store-1, store-5, store-6]
              "105": [store-4, store-2, store-6]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store-4

        domains:                              # disks at the time of the export
          store-1: {capacity: 2.2TB, used: 990GB}
          store-2: {capacity: 2.2TB, used: 880GB}
          store-6: {capacity: 2.2TB}
          store-7: {capacity: 246GB, used: 160GB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          tikv-skipped:
            text: 1 size of a disk can't be read, and is skipped
            reading: none
          state-store-4:
            text: the outputs disagree about whether store-4 is up
            reading: state
            machines: [store-4]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        old.json: TiKV, pd-ctl store: 6 machines
        regions.json: TiKV, pd-ctl region: 6 shards, no machines
        note: store-4 was down when the export was made; scenario 'as-found' starts with it down (old.json:86)
        note: 1 store is being removed (Offline), and counts as up until it is gone (old.json:127)
        note: 1 size of a disk can't be read, and is skipped (old.json:190)
        note: the outputs disagree about whether store-4 is up (old.json:86)

- name: import-tikv-states
  why: a store that is being removed is up, unless its heartbeat is old
  fixture: import-tikv-states
  steps:
    - run: import stores.json region.json
      exit: 0
      stdout: |
        # faultline import stores.json region.json
        faultline: 1
        title: TiKV, from stores.json and region.json
        levels: [az, store]

        topology:
          z1: [store-1]
          z2: [store-4]
          z3: [store-5, store-6]

        services:
          regions:
            system: tikv
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              "12": [store-1, store-4, store-5]

        scenarios:
          as-found:                           # down at the time of the export
            - stop regions store-4
            - kill store-5 store-6

        doubts:                               # what the exports leave unknown; remove what you have resolved
          tikv-regions:
            text: no output has all regions
            reading: more
            run: pd-ctl region
      stderr: |
        stores.json: TiKV, pd-ctl store: 4 machines
        region.json: TiKV, pd-ctl region: 1 shard, no machines
        note: store-5, store-6 were down when the export was made; scenario 'as-found' starts with them down (stores.json:4)
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 store is being removed (Offline), and counts as up until it is gone (stores.json:3)
        warning: no output has all regions (stores.json:1)
    - run: import region.json health.json
      exit: 0
      stdout: |
        # faultline import region.json health.json
        faultline: 1
        title: TiKV, from region.json and health.json
        levels: [node]

        topology: [pd-1, pd-2, pd-3, store-1, store-4, store-5]

        services:
          pd:
            system: pd
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [pd-1, pd-2, pd-3]
          regions:
            system: tikv
            needs: {pd: down}
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              "12": [store-1, store-4, store-5]

        scenarios:
          as-found:                           # down at the time of the export
            - stop regions store-4
            - kill pd-2 store-5

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-store-5:
            text: only the leaders of regions say that store-5 is down
            reading: state
            machines: [store-5]
            run: pd-ctl store
          state-store-4:
            text: no output has the state of store-4
            reading: state
            machines: [store-4]
            run: pd-ctl store
          tikv-regions:
            text: no output has all regions
            reading: more
            run: pd-ctl region
      stderr: |
        region.json: TiKV, pd-ctl region: 1 shard, 3 machines
        health.json: TiKV, pd-ctl health: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: pd-2, store-5 were down when the export was made; scenario 'as-found' starts with them down (health.json:2)
        note: 1 of 6 replicas were up but not in sync, and are stopped in scenario 'as-found'
        warning: no output has the state of store-4 (region.json:1)
        warning: no output has all regions (region.json:1)
    - run: import store.json
      exit: 0
      stdout: |
        # faultline import store.json
        faultline: 1
        title: TiKV, from store.json
        levels: [az, store]

        topology:
          z1: [store-7]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store-7
      stderr: |
        store.json: TiKV, pd-ctl store: 1 machine
        note: store-7 was down when the export was made; scenario 'as-found' starts with it down (store.json:1)
    - run: import display.txt
      exit: 1
      stderr: |
        display.txt:1:1: error[FL091] this doesn't have the labels and regions of stores: run 'pd-ctl store' and 'pd-ctl region'
          |
        1 | Cluster type:       tidb
          | ^
          = fix: 'faultline import --how tikv' shows what to run
