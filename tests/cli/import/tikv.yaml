- name: import-tikv
  fixture: import-tikv
  steps:
    # a store that is gone for good is none; a learner and a witness
    - run: import stores.json regions.json
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}
        scenarios:
          as-found:
            - kill store-4
      mentions: |
        3 | 2 | store-4 as-found 3
      says: |
        stores.json: TiKV, pd-ctl store: 3 machines
    - run: import regions.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: TiKV, from regions.json
        levels: [store]
        topology: [store-1, store-4, store-5]
        services:
          regions:
            system: tikv
            survive: {writes: [store], reads: [store], data: [store]}
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}
        doubts:
          state-store-4:
            reading: state
            machines: [store-4]
            run: pd-ctl store
      mentions: |
        2 3 | store-4 2 | store-4
    # the members of PD, which everything needs; levels in an order of the cluster's own
    - run: import stores.json members.json regions.json
      exit: 0
      facts: |
        printed: note warning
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
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [pd-2, pd-1, pd-3]
          regions:
            system: tikv
            needs: {pd: down}
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}
        scenarios:
          as-found:
            - kill store-4
        doubts:
          tikv-pd-states:
            reading: state
            machines: [pd-1, pd-2, pd-3]
            run: pd-ctl health
      mentions: |
        3 | 1 3 | 2 | store-4 as-found 3 | 1 | pd-1 pd-2 pd-3
      says: |
        members.json: TiKV, pd-ctl member: 1 shard, 3 machines
        warning: members of PD that were down can count as up; this shows their states: pd-ctl health (members.json:1)
    - run: import stores.json regions.json config.json
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "12": [store-5, store-1, store-4]
              "20":
                - store-1
                - {at: store-4, role: learner}
                - {at: store-5, role: witness}
        scenarios:
          as-found:
            - kill store-4
      mentions: |
        3 | 2 | store-4 as-found 3
      says: |
        config.json: TiKV, pd-ctl config show: no more machines

- name: import-tikv-disks
  fixture: import-tikv-disks
  steps:
    - run: import stores.json regions.json
      exit: 0
      facts: |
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              "100": [store-1, store-4, store-6]
              "101": [store-2, store-5, store-7]
              "102": [store-4, store-1, store-7]
              "103": [store-6, store-2, store-5]
              "104": [store-1, store-5, store-6]
              "105": [store-4, store-2, store-6]
        domains:
          store: {capacity: 2.16TB}
          store-1: {used: 953GB}
          store-2: {used: 832GB}
          store-4: {used: 1.09TB}
          store-5: {used: 859GB}
          store-6: {used: 992GB}
          store-7: {used: 1.03TB}
      mentions: |
        6 | 6
    - run: whatif --verbose stores.json regions.json kill store-4 then repair
      exit: 0
      facts: |
        killed=/z2/k4/store-4 leaders={votes=0}
        services: name=regions status=ok
        repair: fullest={domain=/z2/k5/store-5 before=0.397685 now=0.734105}
          services: name=regions replicas=3 bytes=1089999999999 machines=2 begins_s=1800 done_s=12645.8
        groups: service=regions name=100,102 replicas=3 added=/z2/k5/store-5 removed=/z2/k4/store-4 live=3 leader=/z1/k1/store-1 status=ok
            writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=regions name=101 replicas=3 live=3 leader=/z1/k2/store-2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=regions name=103 replicas=3 live=3 leader=/z3/k6/store-6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=regions name=104 replicas=3 live=3 leader=/z1/k1/store-1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=regions name=105 replicas=3 added=/z1/k1/store-1 removed=/z2/k4/store-4 live=3 leader=/z1/k2/store-2 status=ok
            writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        store-4 regions | regions 3 6 regions 2 2 0 20s | regions 3 6 regions 3 2 0 0 | regions 3 6 regions 100 102 105 | 2 3
        regions 3 6 regions 20s | 10s 10s | 2 | repair regions | regions 6 regions 3 2 0 0 | 3 regions store-1 store-5 | 30min 3h 30min
        store-5 40% 73% | 80%
      says: |
        the fullest store is store-5: 40% before, 73% now
        tikv fills no store above 80%
    # sizes of old releases; a store that was down, one that PD knows nothing about, and one whose size can't be read
    - run: import old.json regions.json
      exit: 0
      facts: |
        printed: note*4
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              "100": [store-1, store-4, store-6]
              "101": [store-2, store-5, store-7]
              "102": [store-4, store-1, store-7]
              "103": [store-6, store-2, store-5]
              "104": [store-1, store-5, store-6]
              "105": [store-4, store-2, store-6]
        scenarios:
          as-found:
            - kill store-4
        domains:
          store-1: {capacity: 2.2TB, used: 990GB}
          store-2: {capacity: 2.2TB, used: 880GB}
          store-6: {capacity: 2.2TB}
          store-7: {capacity: 246GB, used: 160GB}
        doubts:
          tikv-skipped:
            reading: none
          state-store-4:
            reading: state
            machines: [store-4]
      mentions: |
        6 | 6 | store-4 as-found 86 | 1 127 | 1 190 | store-4 86 | 1 | store-4
      says: |
        note: 1 store is being removed (Offline), and counts as up until it is gone (old.json:127)

- name: import-tikv-states
  why: a store that is being removed is up, unless its heartbeat is old
  fixture: import-tikv-states
  steps:
    - run: import stores.json region.json
      exit: 0
      facts: |
        printed: note*3 warning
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              "12": [store-1, store-4, store-5]
        scenarios:
          as-found:
            - stop regions store-4
            - kill store-5 store-6
        doubts:
          tikv-regions:
            reading: more
            run: pd-ctl region
      mentions: |
        4 | 1 | store-5 store-6 as-found 4 | 1 3 as-found | 1 3 | 1
      says: |
        region.json: TiKV, pd-ctl region: 1 shard, no machines
        warning: no output has all regions (stores.json:1)
    - run: import region.json health.json
      exit: 0
      facts: |
        printed: note*3 warning*2
        faultline: 1
        title: TiKV, from region.json and health.json
        levels: [node]
        topology: [pd-1, pd-2, pd-3, store-1, store-4, store-5]
        services:
          pd:
            system: pd
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [pd-1, pd-2, pd-3]
          regions:
            system: tikv
            needs: {pd: down}
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              "12": [store-1, store-4, store-5]
        scenarios:
          as-found:
            - stop regions store-4
            - kill pd-2 store-5
        doubts:
          state-store-5:
            reading: state
            machines: [store-5]
            run: pd-ctl store
          state-store-4:
            reading: state
            machines: [store-4]
            run: pd-ctl store
          tikv-regions:
            reading: more
            run: pd-ctl region
      mentions: |
        1 3 | 1 3 | pd-2 store-5 as-found 2 | 1 6 as-found | store-4 1 | 1 | store-5 | store-4
      says: |
        text: only the leaders of regions say that store-5 is down
    - run: import store.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: TiKV, from store.json
        levels: [az, store]
        topology:
          z1: [store-7]
        scenarios:
          as-found:
            - kill store-7
      mentions: |
        1 | store-7 as-found 1
      says: |
        store.json: TiKV, pd-ctl store: 1 machine
    - run: import display.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this doesn't have the labels and regions of stores: run 'pd-ctl store' and 'pd-ctl region'
