- name: import-ceph
  fixture: import-ceph
  steps:
    # pools by name, with what their rules ask for, whatever the order of files; a shard on no OSD; monitors
    - run: import tree.json dump.json pgs.json crush.json monitors.json
      exit: 0
      facts: |
        printed: note*5
        faultline: 1
        title: Ceph, from tree.json, dump.json, pgs.json, crush.json and monitors.json
        levels: [dc, host, osd]
        topology:
          dc-a:
            ceph1: [mon.ceph1, osd.0]
            ceph2: [osd.1]
          dc-b:
            ceph3: [mon.ceph3, osd.2]
            ceph4: [mon.ceph4, osd.3]
          unknown:
            unknown-host: [osd.9]
        services:
          archive:
            system: ceph-ec
            min_size: 3
            k: 2
            spread: {host: 1}
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.0, osd.3, osd.2]
          mons:
            system: consensus
            survive: {writes: [host], reads: [host], data: [host]}
            replicas: [mon.ceph1, mon.ceph3, mon.ceph4]
          vms:
            system: ceph
            min_size: 2
            spread: {dc: 2, host: 1}
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.1, osd.0, osd.2, osd.3]
              1.f: [osd.3, osd.0, osd.1, osd.2]
        scenarios:
          as-found:
            - kill osd.2 mon.ceph4 osd.9
        doubts:
          ceph-skipped:
            reading: none
          state-osd.2:
            reading: state
            machines: [osd.2]
      mentions: |
        5 | 3 | 1 3 | osd.9 unknown | osd.2 mon.ceph4 osd.9 as-found 78 | 1 1 | 2 1 | osd.2 78 | 2 | 1 | unknown | 1 | osd.2
      says: |
        tree.json: Ceph, ceph osd tree: 5 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 3 shards, no machines
        crush.json: Ceph, ceph osd crush dump: no more machines
        note: 1 placement group is being moved: where it is now is taken, not where it goes (pgs.json:1)
        note: 2 replicas of placement groups were on failed OSDs, and on which ones is a guess (pgs.json:1)
        note: the outputs disagree about whether osd.2 is up (tree.json:78)
        # pool 2
        # rule archive
        # rule two_in_each
        text: "1 placement group is being moved: where it is now is taken, not where it goes"
        fix: export the cluster again, and use only the new outputs
    - run: import crush.json pgs.json dump.json
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Ceph, from crush.json, pgs.json and dump.json
        levels: [dc, host, osd]
        topology:
          dc-a:
            ceph1: [osd.0]
            ceph2: [osd.1]
          dc-b:
            ceph3: [osd.2]
            ceph4: [osd.3]
        services:
          archive:
            system: ceph-ec
            min_size: 3
            spread: {host: 1}
            k: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.0, osd.3, osd.2]
          vms:
            system: ceph
            min_size: 2
            spread: {dc: 2, host: 1}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.1, osd.0, osd.2, osd.3]
              1.f: [osd.3, osd.0, osd.1, osd.2]
        scenarios:
          as-found:
            - kill osd.2
        doubts:
          ceph-skipped:
            reading: none
          state-osd.2:
            reading: state
            machines: [osd.2]
      mentions: |
        4 | 3 | osd.2 as-found 13 | 1 1 | 2 1 | osd.2 13 | 2 | 1 | 1 | osd.2
      says: |
        crush.json: Ceph, ceph osd crush dump: 4 machines
    - run: import pgs.json
      exit: 0
      facts: |
        printed: note*3 warning
        faultline: 1
        title: Ceph, from pgs.json
        levels: [osd]
        topology: [osd.0, osd.1, osd.2, osd.3]
        services:
          pool-1:
            system: ceph
            min_size: 2
            survive: {writes: [osd], reads: [osd], data: [osd]}
            shards:
              "1.0": [osd.1, osd.0, osd.2, osd.3]
              1.f: [osd.3, osd.0, osd.1]
          pool-2:
            system: ceph
            min_size: 2
            survive: {writes: [osd], reads: [osd], data: [osd]}
            shards:
              "2.0": [osd.0, osd.3]
        doubts:
          ceph-skipped:
            reading: none
          ceph-pools:
            reading: more
            run: ceph osd dump -f json
          ceph-skipped-2:
            reading: none
      mentions: |
        3 4 | 1 1 | 1 | 2 1 | 1 | 2
      says: |
        warning: how many copies a pool needs is a guess: add the output of 'ceph osd dump -f json' (pgs.json:1)
        note: 2 copies of placement groups are on no OSD, and left out (pgs.json:1)
        text: 2 copies of placement groups are on no OSD, and left out
    - run: import crushmap.txt
      exit: 0
      facts: |
        faultline: 1
        title: Ceph, from crushmap.txt
        levels: [rack, host, osd]
        topology:
          r1:
            ceph1: [osd.0, osd.1]
            ceph2: [osd.2]
      mentions: |
        3
      says: |
        crushmap.txt: Ceph, crushtool -d: 3 machines
    # where --topology says otherwise, it counts
    - run: import tree.json --topology places.csv
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Ceph and CSV, from tree.json and places.csv
        levels: [dc, host, osd]
        topology:
          dc-a:
            ceph2: [osd.1]
          dc-b:
            ceph3: [osd.2]
            ceph4: [osd.3]
          dc-c:
            ceph1: [osd.0]
          unknown:
            unknown-host: [osd.9]
        scenarios:
          as-found:
            - kill osd.2 osd.9
      mentions: |
        5 | osd.9 unknown | osd.2 osd.9 as-found 78 | 1 2
      says: |
        note: 1 machine has another location in its own export than with --topology, which is used (places.csv:2)

- name: import-ceph-disks
  fixture: import-ceph-disks
  steps:
    # the failed OSD has no size; one is fuller than the others
    - run: import tree.json pools.json pgs.json df.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df.json
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          vms:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.2, osd.4]
              "1.1": [osd.1, osd.3, osd.6]
              "1.2": [osd.2, osd.4, osd.7]
              "1.3": [osd.3, osd.6, osd.0]
              "1.4": [osd.4, osd.7, osd.1]
              "1.5": [osd.6, osd.0, osd.2]
              "1.6": [osd.7, osd.1, osd.3]
              "1.7": [osd.0, osd.3, osd.4]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          osd: {capacity: 4TB}
          osd.0: {used: 2.44TB}
          osd.1: {used: 2.32TB}
          osd.2: {used: 2.52TB}
          osd.3: {used: 2.84TB}
          osd.4: {used: 2.4TB}
          osd.6: {used: 2.28TB}
          osd.7: {used: 2.56TB}
      mentions: |
        8 | 8 | osd.5 as-found 1 | 1
      says: |
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        df.json: Ceph, ceph osd df: no more machines
    - run: whatif --verbose tree.json pools.json pgs.json df.json kill elm then repair
      exit: 0
      facts: |
        killed=/cedar/osd.5,/elm leaders={votes=0}
        services: name=vms status=at-risk
        repair: fullest={domain=/birch/osd.2 before=0.63 now=0.843333}
          services: name=vms replicas=4 bytes=3133333333333 machines=4 begins_s=600 done_s=11977.8
          services: name=vms replicas=2 bytes=1706666666666 waits=room
        groups: service=vms name=1.0,1.7 replicas=3 live=3 leader=/ash/osd.0 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=1.1 replicas=3 added=/ash/osd.0 removed=/elm/osd.6 live=3 leader=/ash/osd.1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=1.2 replicas=3 live=2 leader=/birch/osd.2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=1.3 replicas=3 added=/cedar/osd.4 removed=/elm/osd.6 live=3 leader=/birch/osd.3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=1.4 replicas=3 added=/birch/osd.2 removed=/elm/osd.7 live=3 leader=/cedar/osd.4 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=1.5 replicas=3 added=/ash/osd.1 removed=/elm/osd.6 live=3 leader=/ash/osd.0 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=1.6 replicas=3 live=2 leader=/ash/osd.1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=vms
      mentions: |
        1 heal | vms | vms 8 3 2 0 0 | elm vms | vms 6 8 2 2 0 32s | vms 2 8 3 2 0 0 | vms 6 8 1.1 1.2 1.3 3 | 2 3 | vms 6 8 32s | 30s 2s
        2 ash | osd.0 3 2 | repair vms | vms 2 8 2 2 0 0 | vms 6 8 3 2 0 0 | vms 2 8 1.2 1.6 | 2 3 | 4 vms 4 | 10min 3h 15min
        2 vms 90% 1.71TB | osd.2 63% 84% | 90% | 95%
      says: |
        ok: as found, vms keeps running.
        4 new replicas of vms on 4 osds
        begins after 10 min, done after 3 h 15 min at the earliest
        2 replicas of vms are not replaced: ceph fills no osd above 90%, so 1.71 TB have no room
        the fullest osd is osd.2: 63% before, 84% now
        to check, run: ceph mon dump --format json
    # all forms say the same, from old releases, too
    - run: import df-tree.json pools.json pgs.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Ceph, from df-tree.json, pools.json and pgs.json
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          vms:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.2, osd.4]
              "1.1": [osd.1, osd.3, osd.6]
              "1.2": [osd.2, osd.4, osd.7]
              "1.3": [osd.3, osd.6, osd.0]
              "1.4": [osd.4, osd.7, osd.1]
              "1.5": [osd.6, osd.0, osd.2]
              "1.6": [osd.7, osd.1, osd.3]
              "1.7": [osd.0, osd.3, osd.4]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          osd: {capacity: 4TB}
          osd.0: {used: 2.44TB}
          osd.1: {used: 2.32TB}
          osd.2: {used: 2.52TB}
          osd.3: {used: 2.84TB}
          osd.4: {used: 2.4TB}
          osd.6: {used: 2.28TB}
          osd.7: {used: 2.56TB}
      mentions: |
        8 | 8 | osd.5 as-found 181 | 1
    - run: import tree.json pools.json pgs.json df.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df.txt
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          vms:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.2, osd.4]
              "1.1": [osd.1, osd.3, osd.6]
              "1.2": [osd.2, osd.4, osd.7]
              "1.3": [osd.3, osd.6, osd.0]
              "1.4": [osd.4, osd.7, osd.1]
              "1.5": [osd.6, osd.0, osd.2]
              "1.6": [osd.7, osd.1, osd.3]
              "1.7": [osd.0, osd.3, osd.4]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          osd: {capacity: 3.96TB}
          osd.0: {used: 2.42TB}
          osd.1: {used: 2.31TB}
          osd.2: {used: 2.53TB}
          osd.3: {used: 2.86TB}
          osd.4: {used: 2.42TB}
          osd.6: {used: 2.31TB}
          osd.7: {used: 2.53TB}
      mentions: |
        8 | 8 | osd.5 as-found 1 | 1
    - run: import tree.json pools.json pgs.json df-tree.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df-tree.txt
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          vms:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.2, osd.4]
              "1.1": [osd.1, osd.3, osd.6]
              "1.2": [osd.2, osd.4, osd.7]
              "1.3": [osd.3, osd.6, osd.0]
              "1.4": [osd.4, osd.7, osd.1]
              "1.5": [osd.6, osd.0, osd.2]
              "1.6": [osd.7, osd.1, osd.3]
              "1.7": [osd.0, osd.3, osd.4]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          osd: {capacity: 3.96TB}
          osd.0: {used: 2.42TB}
          osd.1: {used: 2.31TB}
          osd.2: {used: 2.53TB}
          osd.3: {used: 2.86TB}
          osd.4: {used: 2.42TB}
          osd.6: {used: 2.31TB}
          osd.7: {used: 2.53TB}
      mentions: |
        8 | 8 | osd.5 as-found 1 | 1
    - run: import tree.json pools.json pgs.json df-old.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df-old.txt
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          vms:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.2, osd.4]
              "1.1": [osd.1, osd.3, osd.6]
              "1.2": [osd.2, osd.4, osd.7]
              "1.3": [osd.3, osd.6, osd.0]
              "1.4": [osd.4, osd.7, osd.1]
              "1.5": [osd.6, osd.0, osd.2]
              "1.6": [osd.7, osd.1, osd.3]
              "1.7": [osd.0, osd.3, osd.4]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          osd: {capacity: 4TB}
          osd.0: {used: 2.44TB}
          osd.1: {used: 2.32TB}
          osd.2: {used: 2.52TB}
          osd.3: {used: 2.84TB}
          osd.4: {used: 2.4TB}
          osd.6: {used: 2.28TB}
          osd.7: {used: 2.56TB}
      mentions: |
        8 | 8 | osd.5 as-found 1 | 1
    # replicas are on hosts, which have the disks of their OSDs
    - run: import hosts.csv df-tree.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV and Ceph, from hosts.csv and df-tree.json
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          groups:
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              vms: [ash, birch, elm]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          ash: {capacity: 8TB, used: 4.76TB}
          birch: {capacity: 8TB, used: 5.36TB}
          cedar: {capacity: 4TB, used: 2.4TB}
          elm: {capacity: 8TB, used: 4.84TB}
      mentions: |
        1 3 | 8 | osd.5 as-found 181
      says: |
        df-tree.json: Ceph, ceph osd df: 8 more machines
    - run: import hosts.csv df-tree.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV and Ceph, from hosts.csv and df-tree.txt
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          groups:
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              vms: [ash, birch, elm]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          ash: {capacity: 7.92TB, used: 4.73TB}
          birch: {capacity: 7.92TB, used: 5.39TB}
          cedar: {capacity: 3.96TB, used: 2.42TB}
          elm: {capacity: 7.92TB, used: 4.84TB}
      mentions: |
        1 3 | 8 | osd.5 as-found 11
    # one size can't be read, and one is unknown
    - run: import tree.json pools.json pgs.json damaged.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and damaged.txt
        levels: [host, osd]
        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]
        services:
          vms:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.2, osd.4]
              "1.1": [osd.1, osd.3, osd.6]
              "1.2": [osd.2, osd.4, osd.7]
              "1.3": [osd.3, osd.6, osd.0]
              "1.4": [osd.4, osd.7, osd.1]
              "1.5": [osd.6, osd.0, osd.2]
              "1.6": [osd.7, osd.1, osd.3]
              "1.7": [osd.0, osd.3, osd.4]
        scenarios:
          as-found:
            - kill osd.5
        domains:
          osd.0: {used: 2.44TB}
          osd.1: {capacity: 4TB, used: 2.32TB}
          osd.2: {capacity: 4TB, used: 2.52TB}
          osd.3: {capacity: 4TB, used: 2.84TB}
          osd.4: {capacity: 4TB}
          osd.6: {capacity: 4TB, used: 2.28TB}
          osd.7: {capacity: 4TB, used: 2.56TB}
        doubts:
          ceph-skipped:
            reading: none
      mentions: |
        8 | 8 | osd.5 as-found 1 | 1 2 | 1 | 1
      says: |
        note: 1 size of a disk can't be read, and is skipped (damaged.txt:2)
        text: 1 size of a disk can't be read, and is skipped

- name: import-ceph-outages
  fixture: import-ceph-outages
  steps:
    # h2 is down: Ceph removed its OSDs from all groups, and three groups wait for it
    - run: import tree.json dump.json pgs.json crush.json
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Ceph, from tree.json, dump.json, pgs.json and crush.json
        levels: [host, osd]
        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]
        services:
          ec21:
            system: ceph-ec
            min_size: 2
            k: 2
            spread: {host: 1}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.1, osd.3]
              "4.2": [osd.6, osd.5, osd.2]
          ec22:
            system: ceph-ec
            min_size: 3
            k: 2
            spread: {host: 1}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "5.0": [osd.0, osd.6, osd.5, osd.3]
              "5.1": [osd.7, osd.1, osd.5, osd.2]
          three:
            system: ceph
            min_size: 2
            spread: {host: 1}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.1, osd.4, osd.2]
              "2.1": [osd.7, osd.5, osd.3]
              "2.2": [osd.6, osd.0, osd.2]
          two:
            system: ceph
            min_size: 1
            spread: {host: 1}
            survive: {writes: [host], reads: [host]}
            shards:
              "3.1": [osd.6, osd.1]
              3.a: [osd.1, osd.3]
              3.f: [osd.1, osd.2]
        scenarios:
          as-found:
            - stop ec21/4.1 osd.1 and stop two/3.a osd.1 and stop two/3.f osd.1
            - kill osd.2 osd.3
      mentions: |
        8 | 11 | osd.2 osd.3 as-found 7 | 3 32 as-found | 9 2 | 4 | ec21 | 5 | ec22 | 2 | 3
    - run: check tree.json dump.json pgs.json crush.json --quiet
      exit: 1
      facts: |
        printed: error[FL203]*2 note[FL093] note[FL098]*2 warning[FL201]*3 warning[FL202]
        files: file="tree.json dump.json pgs.json crush.json"
            now={down=/h2/osd.2,/h2/osd.3 stopped=3 writes=3 reads=3 data=3 next={writes={groups=4 domain=/h3/osd.5} reads={groups=4 domain=/h3/osd.5} data={groups=1 domain=/h3/osd.5}}}
          diagnostics: code=FL093 severity=note file=tree.json
          diagnostics: code=FL098 severity=note file=tree.json
          diagnostics: code=FL098 severity=note file=pgs.json line=2 column=1
          diagnostics: code=FL201 severity=warning file=pgs.json line=2 column=1 service=three group=2.0 domains=/h1
            advice: kind=change actions="heal osd.2 osd.3"
          diagnostics: code=FL201 severity=warning file=pgs.json line=3 column=1 service=three group=2.1 domains=/h4
            advice: kind=change actions="heal osd.2 osd.3"
          diagnostics: code=FL201 severity=warning file=pgs.json line=4 column=1 service=three group=2.2 domains=/h4
            advice: kind=change actions="heal osd.2 osd.3"
          diagnostics: code=FL203 severity=error file=pgs.json line=6 column=1 service=two group=3.a
            advice: kind=change actions="heal osd.2 osd.3"
          diagnostics: code=FL203 severity=error file=pgs.json line=7 column=1 service=two group=3.f
            advice: kind=change actions="heal osd.2 osd.3"
          diagnostics: code=FL408 severity=note file=pgs.json line=8 column=1 service=ec21 group=4.0 domains=/h1
          diagnostics: code=FL203 severity=error file=pgs.json line=9 column=1 service=ec21 group=4.1
            advice: kind=change actions="heal osd.2 osd.3"
          diagnostics: code=FL408 severity=note file=pgs.json line=9 column=1 service=ec21 group=4.1 domains=/h4
          diagnostics: code=FL201 severity=warning file=pgs.json line=10 column=1 service=ec21 group=4.2 domains=/h4
            advice: kind=lacks needs="more hosts for ec21, or a system that can lose more of its replicas"
          diagnostics: code=FL202 severity=warning file=pgs.json line=10 column=1 service=ec21 group=4.2 domains=/h4
            advice: kind=lacks needs="more hosts for ec21, or a system that can lose more of its replicas"
          diagnostics: code=FL408 severity=note file=pgs.json line=10 column=1 service=ec21 group=4.2 domains=/h4
          diagnostics: code=FL201 severity=warning file=pgs.json line=11 column=1 service=ec22 group=5.0 domains=/h1
            advice: kind=change actions="heal osd.2 osd.3"
          diagnostics: code=FL201 severity=warning file=pgs.json line=12 column=1 service=ec22 group=5.1 domains=/h4
            advice: kind=change actions="heal osd.2 osd.3"
          services: name=ec21,two groups=3 tolerance={writes={host=-1 osd=-1} reads={host=-1 osd=-1} data={host=-1 osd=-1}}
          services: name=ec22 groups=2 tolerance={writes={host=0 osd=0} reads={host=0 osd=0} data={host=1 osd=1}}
          services: name=three groups=3 tolerance={writes={host=0 osd=0} reads={host=0 osd=0} data={host=1 osd=1}}
      mentions: |
        3.a | 2 3.a 3.f | 0 2 1 | osd.2 osd.3 | 4.1 | 1 3 2 | 4.2 h4 | 4.2 h4 | 1 3 2 | osd.2 osd.3 3 | ec21 | 2.0 h1 | 3 2.0 2.1 2.2
        1 3 2 | osd.2 osd.3 3 | 5.0 h1 | 2 5.0 5.1 | 2 4 3 | osd.2 osd.3 3 | 3 32 | 9
    - run: can tree.json dump.json pgs.json crush.json drain h1
      exit: 1
      facts: |
        verdict: no
        now={down=/h2/osd.2,/h2/osd.3 stopped=3 writes=3 reads=3 data=3 next={writes={groups=4 domain=/h3/osd.5} reads={groups=4 domain=/h3/osd.5} data={groups=1 domain=/h3/osd.5}}}
            answer=no
        stops: service=ec22 name=5.0,5.1 harm=writes
        stops: service=three name=2.0,2.2 harm=writes
        stops: service=ec21 name=4.1 harm=repair
        stops: service=two name=3.a,3.f harm=repair
        behind: domain=/h1/osd.1 service=ec21
        doubts: id=ceph-ec-link service=ec21 reading=more
        doubts: id=ceph-ec-monitors service=ec21 reading=service run="ceph mon dump --format json"
        doubts: id=ceph-link service=three reading=more
        doubts: id=ceph-monitors service=three reading=service run="ceph mon dump --format json"
      mentions: |
        ec21 4.1 1 2 | ec21 4.0 2 2 | ec22 2 2 3 | 2 3 1 2 | 2 3 0 1 | 3.1 1 1 | osd.2 osd.3 | osd.1 ec21 | ec21
      says: |
        1 osd
        2 osds
        ec21 and two are failing already, and would lose another replica
    # without the rules and profiles
    - run: import tree.json pools.json pgs.json
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Ceph, from tree.json, pools.json and pgs.json
        levels: [host, osd]
        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]
        services:
          ec21:
            system: ceph-ec
            min_size: 2
            k: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.1, osd.3]
              "4.2": [osd.6, osd.5, osd.2]
          ec22:
            system: ceph-ec
            min_size: 3
            k: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "5.0": [osd.0, osd.6, osd.5, osd.3]
              "5.1": [osd.7, osd.1, osd.5, osd.2]
          three:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.1, osd.4, osd.2]
              "2.1": [osd.7, osd.5, osd.3]
              "2.2": [osd.6, osd.0, osd.2]
          two:
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]}
            shards:
              "3.1": [osd.6, osd.1]
              3.a: [osd.1, osd.3]
              3.f: [osd.1, osd.2]
        scenarios:
          as-found:
            - stop ec21/4.1 osd.1 and stop two/3.a osd.1 and stop two/3.f osd.1
            - kill osd.2 osd.3
      mentions: |
        8 | 11 | osd.2 osd.3 as-found 7 | 3 32 as-found | 9 2 | 4 | 5 | 2 | 3
    # only groups that are active accept writes, whatever their OSDs are
    - run: import tree.json dump.json inactive.json
      exit: 0
      facts: |
        printed: note*6 warning
        faultline: 1
        title: Ceph, from tree.json, dump.json and inactive.json
        levels: [host, osd]
        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]
        services:
          three:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host], min_replicas: 2}
            shards:
              "2.0": [osd.0, osd.4, osd.6]
              "2.1": [osd.0, osd.4, osd.6]
              "2.2": [osd.0, osd.4, osd.6]
              "2.3": [osd.0, osd.4, osd.2]
              "2.4": [osd.4, osd.3]
              "2.5": [osd.2]
              "2.6": [osd.4, osd.6, osd.2]
              "2.7": [osd.3]
              "2.8": [osd.6, osd.0, osd.4]
        scenarios:
          as-found:
            - stop three/2.1 and stop three/2.2 and stop three/2.6 osd.6 and stop three/2.8
            - kill osd.2 osd.3
        doubts:
          ceph-groups:
            reading: more
            run: ceph pg dump pgs_brief -f json
          ceph-skipped:
            reading: none
      mentions: |
        8 | 9 | osd.2 osd.3 as-found 7 | 1 22 as-found | 2.1 2 as-found 3 | 2 unknown 4 | 4 5 | 5 6 | 2 | unknown | 2 unknown | 5
      says: |
        note: '2.1' and 2 more served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops them (inactive.json:3)
        warning: 2 placement groups have the state 'unknown' in inactive.json (inactive.json:4)
    - run: sql tree.json dump.json inactive.json "SELECT name, writes, reads FROM grps"
      exit: 0
      stdout: |
        name  writes  reads
        ----  ------  -----
        2.0   yes     yes
        2.1   no      no
        2.2   no      no
        2.3   yes     yes
        2.4   no      no
        2.5   no      no
        2.6   no      no
        2.7   no      no
        2.8   no      no
      stderr: |
        inactive.json:4:1: warning[FL099] 2 placement groups have the state 'unknown' in inactive.json
          |
        4 | {"pgid": "2.2", "state": "unknown", "up": [0, 4, 6], "acting": [0, 4, 6], "up_primary": 0, "acting_primary": 0},
          | ^
          = fix: add the output of: ceph pg dump pgs_brief -f json
        already down: osd.2 and osd.3, 10 stopped replicas
        now: writes and reads stop for 7 shards; data is at risk for 2 shards
        worst next failure: writes and reads stop for 1 shard if osd.0 fails; data is at risk for 2 shards if osd.4 fails

- name: import-ceph-rules
  fixture: import-ceph-rules
  steps:
    # rules that take several buckets; a rack with the name of a zone is one; a rule over rows, which there are none of
    - run: import crushmap.txt dump.json pgs.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Ceph, from crushmap.txt, dump.json and pgs.json
        levels: [region, az, host, osd]
        topology:
          eu-north-1:
            eu-north-1a:
              a1: [osd.0]
              a2: [osd.1]
            eu-north-1b:
              b1: [osd.2]
              b2: [osd.3]
        services:
          any-osd:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "6.0": [osd.0, osd.1, osd.2]
          mixed:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "5.0": [osd.0, osd.1, osd.2]
          primary-on-ssd:
            system: ceph
            min_size: 2
            spread: {host: 2}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.0, osd.1, osd.2]
          rows:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "4.0": [osd.0, osd.1, osd.2]
          several-on-a-host:
            system: ceph
            min_size: 2
            spread: {az: 4, host: 2}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "3.0": [osd.0, osd.1, osd.2]
          two-racks:
            system: ceph
            min_size: 2
            spread: {az: 2, host: 1}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.1, osd.2]
        doubts:
          exports-skipped:
            reading: none
      mentions: |
        4 | 6 | mixed spread 89 | 1 | 6 | 5 | 2 | 4 | 3 | 1 | 1
      says: |
        note: the CRUSH rule 'mixed' takes several buckets in a way that 'spread' can't express (crushmap.txt:89)
        note: 1 level of a placement rule has no domains here, so the rule is imported without it
        text: 1 level of a placement rule has no domains here, so the rule is imported without it
    # each missing member is an error
    - run: import bucket-without-name.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        id name type 1
      says: |
        a node must have 'id', 'name' and 'type', in nodes[1]
    - run: import bad-child.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        0 0
      says: |
        the ID of a bucket or an OSD is expected, in nodes[0].children[0]
    - run: import crush-without-name.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        id name type_name 0
      says: |
        a bucket must have 'id', 'name' and 'type_name', in buckets[0]
    - run: import step-without-op.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        op 0 0
      says: |
        a step of a rule must have 'op', in rules[0].steps[0]
    - run: import osd-without-number.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        osd 1
      says: |
        an OSD must have its number in 'osd', in osds[1]
    - run: import health.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this has no locations: run 'ceph osd tree -f json', 'ceph osd dump -f json' and 'ceph pg dump -f json'

- name: import-ceph-stretch
  fixture: import-ceph-stretch
  steps:
    # two sites, each with two copies, and a monitor in a third place; the order of files does not matter
    - run: import tree.json dump.json pgs.json monitors.json
      exit: 0
      facts: |
        faultline: 1
        title: Ceph, from tree.json, dump.json, pgs.json and monitors.json
        levels: [dc, host, osd]
        topology:
          north:
            n1: [mon.n1, osd.0]
            n2: [mon.n2, osd.1]
          south:
            s1: [mon.s1, osd.2]
            s2: [mon.s2, osd.3]
          third:
            arbiter: [mon.arbiter]
        services:
          mons:
            system: consensus
            survive: {writes: [dc], reads: [dc], data: [dc]}
            replicas: [mon.arbiter, mon.n1, mon.n2, mon.s1, mon.s2]
          vms:
            system: ceph-stretch
            site: dc
            needs: {mons: freeze}
            survive: {writes: [dc], reads: [dc], data: [dc]}
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]
      mentions: |
        4 | 2 | 1 5 | 1
    - run: import monitors.json dump.json pgs.json tree.json
      exit: 0
      facts: |
        faultline: 1
        title: Ceph, from monitors.json, dump.json, pgs.json and tree.json
        levels: [dc, host, osd]
        topology:
          north:
            n1: [mon.n1, osd.0]
            n2: [mon.n2, osd.1]
          south:
            s1: [mon.s1, osd.2]
            s2: [mon.s2, osd.3]
          third:
            arbiter: [mon.arbiter]
        services:
          mons:
            system: consensus
            survive: {writes: [dc], reads: [dc], data: [dc]}
            replicas: [mon.arbiter, mon.n1, mon.n2, mon.s1, mon.s2]
          vms:
            system: ceph-stretch
            site: dc
            needs: {mons: freeze}
            survive: {writes: [dc], reads: [dc], data: [dc]}
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]
      mentions: |
        1 5 | 2 4 | 1
      says: |
        tree.json: Ceph, ceph osd tree: no more machines
    # what the sites are is not told
    - run: import tree.json pgs.json monitors.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: Ceph, from tree.json, pgs.json and monitors.json
        levels: [dc, host, osd]
        topology:
          north:
            n1: [mon.n1, osd.0]
            n2: [mon.n2, osd.1]
          south:
            s1: [mon.s1, osd.2]
            s2: [mon.s2, osd.3]
          third:
            arbiter: [mon.arbiter]
        services:
          mons:
            system: consensus
            survive: {writes: [dc], reads: [dc], data: [dc]}
            replicas: [mon.arbiter, mon.n1, mon.n2, mon.s1, mon.s2]
          pool-1:
            system: ceph
            needs: {mons: freeze}
            survive: {writes: [dc], reads: [dc], data: [dc]}
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]
        doubts:
          ceph-pools:
            reading: more
            run: ceph osd dump -f json
      mentions: |
        4 | 2 | 1 5 | min_size 1 | 1
      says: |
        note: the cluster is in stretch mode, but its two sites are unknown: add the output of 'ceph osd dump' and 'ceph osd tree', or give its pools 'system: ceph-stretch' and 'site: LEVEL' without 'min_size' (monitors.json:1)
    # pools over three sites, without stretch mode
    - run: import tree.json pools.json pgs.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Ceph, from tree.json, pools.json and pgs.json
        levels: [dc, host, osd]
        topology:
          north:
            n1: [osd.0]
            n2: [osd.1]
          south:
            s1: [osd.2]
            s2: [osd.3]
        services:
          vms:
            system: ceph
            min_size: 3
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]
        doubts:
          ceph-skipped:
            reading: none
      mentions: |
        4 | 2 | 1 1 | 4 1 | 1 | 4
      says: |
        note: 1 pool needs copies in several places ('stretch set'), which is not checked: a custom system can require '1 in each dc'

- name: import-real-ceph-groups-down
  why: 'h1 is back after an outage, and h2 is down: 3 placement groups wait for it'
  fixture: import-real-ceph-groups-down
  steps:
    - run: import tree.json dump.json pgs.json
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Ceph, from tree.json, dump.json and pgs.json
        levels: [host, osd]
        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]
        services:
          ec21:
            system: ceph-ec
            min_size: 2
            k: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.1, osd.3]
              "4.2": [osd.6, osd.5, osd.2]
              "4.3": [osd.6, osd.5, osd.3]
              "4.4": [osd.6, osd.5, osd.2]
              "4.5": [osd.6, osd.1, osd.5]
              "4.6": [osd.0, osd.6, osd.5]
              "4.7": [osd.1, osd.6, osd.5]
          ec22:
            system: ceph-ec
            min_size: 3
            k: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "5.0": [osd.0, osd.6, osd.5, osd.3]
              "5.1": [osd.7, osd.1, osd.5, osd.2]
              "5.2": [osd.1, osd.4, osd.7, osd.3]
              "5.3": [osd.6, osd.1, osd.5, osd.2]
              "5.4": [osd.4, osd.0, osd.7, osd.3]
              "5.5": [osd.5, osd.0, osd.6, osd.2]
              "5.6": [osd.7, osd.4, osd.1, osd.3]
              "5.7": [osd.6, osd.0, osd.4, osd.2]
          three:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.1, osd.4, osd.2]
              "2.1": [osd.7, osd.5, osd.3]
              "2.2": [osd.6, osd.0, osd.2]
              "2.3": [osd.7, osd.5, osd.3]
              "2.4": [osd.1, osd.4, osd.2]
              "2.5": [osd.4, osd.7, osd.0]
              "2.6": [osd.4, osd.0, osd.6]
              "2.7": [osd.0, osd.6, osd.3]
              "2.8": [osd.7, osd.0, osd.5]
              "2.9": [osd.7, osd.0, osd.2]
              2.a: [osd.5, osd.0, osd.3]
              2.b: [osd.5, osd.7, osd.2]
              2.c: [osd.5, osd.0, osd.7]
              2.d: [osd.5, osd.7, osd.3]
              "2.e": [osd.6, osd.0, osd.2]
              2.f: [osd.4, osd.7, osd.0]
          two:
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]}
            shards:
              "3.0": [osd.5, osd.3]
              "3.1": [osd.6, osd.1]
              "3.2": [osd.1, osd.5]
              "3.3": [osd.6, osd.2]
              "3.4": [osd.4, osd.7]
              "3.5": [osd.5, osd.3]
              "3.6": [osd.7, osd.2]
              "3.7": [osd.5, osd.3]
              "3.8": [osd.6, osd.2]
              "3.9": [osd.4, osd.6]
              3.a: [osd.1, osd.3]
              3.b: [osd.1, osd.6]
              3.c: [osd.5, osd.2]
              3.d: [osd.4, osd.3]
              "3.e": [osd.5, osd.6]
              3.f: [osd.1, osd.2]
        scenarios:
          as-found:
            - stop ec21/4.1 osd.1 and stop two/3.a osd.1 and stop two/3.f osd.1
            - kill osd.2 osd.3
      mentions: |
        8 | 48 | osd.2 osd.3 as-found 1 | 3 136 as-found | 33 1 | 4 | 5 | 2 | 3
    - run: can tree.json dump.json pgs.json drain osd.0
      exit: 1
      facts: |
        verdict: no
        now={down=/h2/osd.2,/h2/osd.3 stopped=3 writes=3 reads=3 data=3 next={writes={groups=16 domain=/h3/osd.5} reads={groups=16 domain=/h3/osd.5} data={groups=7 domain=/h3/osd.5}}}
            answer=no
        stops: service=ec22 name=5.0,5.4,5.5,5.7 harm=writes
        stops: service=three name=2.2,2.7,2.9,2.a,2.e harm=writes
        behind: domain=/h1/osd.1 service=ec21
        doubts: id=ceph-ec-link service=ec21 reading=more
        doubts: id=ceph-ec-monitors service=ec21 reading=service run="ceph mon dump --format json"
        doubts: id=ceph-link service=three reading=more
        doubts: id=ceph-monitors service=three reading=service run="ceph mon dump --format json"
      mentions: |
        ec22 4 8 2 3 | 5 16 1 2 | 5 16 2 2 | ec21 2 8 2 2 | osd.2 osd.3 | osd.1 ec21

- name: import-real-ceph-host-down
  why: the OSDs of h1 were killed; all placement groups work
  fixture: import-real-ceph-host-down
  steps:
    - run: import tree.json dump.json pgs.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Ceph, from tree.json, dump.json and pgs.json
        levels: [host, osd]
        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]
        services:
          ec21:
            system: ceph-ec
            min_size: 2
            k: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "4.0": [osd.5, osd.6, osd.1]
              "4.1": [osd.6, osd.3, osd.0]
              "4.2": [osd.6, osd.3, osd.5]
              "4.3": [osd.6, osd.5, osd.2]
              "4.4": [osd.6, osd.5, osd.3]
              "4.5": [osd.6, osd.5, osd.1]
              "4.6": [osd.6, osd.5, osd.0]
              "4.7": [osd.6, osd.5, osd.1]
          ec22:
            system: ceph-ec
            min_size: 3
            k: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "5.0": [osd.6, osd.3, osd.5, osd.0]
              "5.1": [osd.3, osd.7, osd.5, osd.1]
              "5.2": [osd.3, osd.4, osd.7, osd.0]
              "5.3": [osd.6, osd.3, osd.5, osd.1]
              "5.4": [osd.4, osd.7, osd.2, osd.0]
              "5.5": [osd.5, osd.6, osd.3, osd.1]
              "5.6": [osd.2, osd.7, osd.4, osd.0]
              "5.7": [osd.6, osd.4, osd.2, osd.1]
          three:
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.3, osd.4, osd.0]
              "2.1": [osd.7, osd.3, osd.5]
              "2.2": [osd.3, osd.6, osd.1]
              "2.3": [osd.7, osd.2, osd.5]
              "2.4": [osd.3, osd.4, osd.0]
              "2.5": [osd.4, osd.7, osd.1]
              "2.6": [osd.4, osd.6, osd.0]
              "2.7": [osd.3, osd.6, osd.1]
              "2.8": [osd.7, osd.5, osd.0]
              "2.9": [osd.7, osd.3, osd.1]
              2.a: [osd.5, osd.3, osd.0]
              2.b: [osd.5, osd.3, osd.7]
              2.c: [osd.5, osd.7, osd.1]
              2.d: [osd.5, osd.7, osd.3]
              "2.e": [osd.6, osd.2, osd.0]
              2.f: [osd.4, osd.7, osd.1]
          two:
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]}
            shards:
              "3.0": [osd.5, osd.2]
              "3.1": [osd.6, osd.0]
              "3.2": [osd.5, osd.1]
              "3.3": [osd.6, osd.2]
              "3.4": [osd.4, osd.7]
              "3.5": [osd.2, osd.5]
              "3.6": [osd.2, osd.7]
              "3.7": [osd.3, osd.5]
              "3.8": [osd.6, osd.3]
              "3.9": [osd.4, osd.6]
              3.a: [osd.3, osd.0]
              3.b: [osd.6, osd.1]
              3.c: [osd.3, osd.5]
              3.d: [osd.3, osd.4]
              "3.e": [osd.5, osd.6]
              3.f: [osd.2, osd.0]
        scenarios:
          as-found:
            - kill osd.0 osd.1
      mentions: |
        8 | 48 | osd.0 osd.1 as-found 1 | 30 1 | 4 | 5 | 2 | 3
    - run: can tree.json dump.json pgs.json drain osd.2
      exit: 1
      facts: |
        verdict: no
        now={down=/h1/osd.0,/h1/osd.1 writes=0 reads=0 data=0 next={writes={groups=15 domain=/h4/osd.6} reads={groups=15 domain=/h4/osd.6} data={groups=7 domain=/h4/osd.6}}}
            answer=no
        stops: service=ec22 name=5.4,5.6,5.7 harm=writes
        stops: service=three name=2.e harm=writes
        stops: service=two name=3.f harm=writes
        first: do=move service=ec22 name=5.4,5.6,5.7 from=/h2/osd.2 to=/h2/osd.3
        first: do=move service=three name=2.e from=/h2/osd.2 to=/h2/osd.3
        first: do=move service=two name=3.f from=/h2/osd.2 to=/h2/osd.3
        advice: kind=change
          edits: do=move service=ec22 shard=5.4 from=/h2/osd.2 to=/h2/osd.3 role=voter
          edits: do=move service=ec22 shard=5.6 from=/h2/osd.2 to=/h2/osd.3 role=voter
          edits: do=move service=ec22 shard=5.7 from=/h2/osd.2 to=/h2/osd.3 role=voter
          edits: do=move service=three shard=2.e from=/h2/osd.2 to=/h2/osd.3 role=voter
          edits: do=move service=two shard=3.f from=/h2/osd.2 to=/h2/osd.3 role=voter
        doubts: id=ceph-ec-link service=ec21 reading=more
        doubts: id=ceph-ec-monitors service=ec21 reading=service run="ceph mon dump --format json"
        doubts: id=ceph-link service=three reading=more
        doubts: id=ceph-monitors service=three reading=service run="ceph mon dump --format json"
      mentions: |
        ec22 3 8 2 3 | 2.e 1 2 | 2.3 2 2 | 3.f 0 1 | 4 16 1 1 | ec21 4.3 2 2 | osd.0 osd.1 | 5.4 ec22 osd.2 osd.3 | 5.6 ec22 osd.2 osd.3
        5.7 ec22 osd.2 osd.3 | 2.e osd.2 osd.3 | 3.f osd.2 osd.3
    - run: whatif --verbose tree.json dump.json pgs.json --fail-on outage
      exit: 0
      facts: |
        killed=/h1/osd.0,/h1/osd.1 leaders={votes=0}
        services: name=ec21,ec22,three,two status=at-risk
        groups: service=ec21 name=4.0 replicas=3 live=2 leader=/h3/osd.5 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=ec21 name=4.1,4.5,4.6,4.7 replicas=3 live=2 leader=/h4/osd.6 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=30
        groups: service=ec21 name=4.2,4.3,4.4 replicas=3 live=3 leader=/h4/osd.6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=ec22 name=5.0,5.3,5.7 replicas=4 live=3 leader=/h4/osd.6 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=30
        groups: service=ec22 name=5.1,5.2 replicas=4 live=3 leader=/h2/osd.3 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=30
        groups: service=ec22 name=5.4 replicas=4 live=3 leader=/h3/osd.4 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=ec22 name=5.5 replicas=4 live=3 leader=/h3/osd.5 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=ec22 name=5.6 replicas=4 live=3 leader=/h2/osd.2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=three name=2.0,2.2,2.4,2.7 replicas=3 live=2 leader=/h2/osd.3 status=at-risk writes=yes reads=yes data=safe
            rpo_s=0 rto_s=30
        groups: service=three name=2.1,2.3 replicas=3 live=3 leader=/h4/osd.7 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=three name=2.5,2.6,2.f replicas=3 live=2 leader=/h3/osd.4 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=30
        groups: service=three name=2.8,2.9 replicas=3 live=2 leader=/h4/osd.7 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=30
        groups: service=three name=2.a,2.c replicas=3 live=2 leader=/h3/osd.5 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=30
        groups: service=three name=2.b,2.d replicas=3 live=3 leader=/h3/osd.5 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=three name=2.e replicas=3 live=2 leader=/h4/osd.6 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=two name=3.0,3.e replicas=2 live=2 leader=/h3/osd.5 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=two name=3.1,3.b replicas=2 live=1 leader=/h4/osd.6 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=two name=3.2 replicas=2 live=1 leader=/h3/osd.5 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=two name=3.3,3.8 replicas=2 live=2 leader=/h4/osd.6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=two name=3.4,3.9 replicas=2 live=2 leader=/h3/osd.4 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=two name=3.5,3.6 replicas=2 live=2 leader=/h2/osd.2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=two name=3.7,3.c,3.d replicas=2 live=2 leader=/h2/osd.3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=two name=3.a replicas=2 live=1 leader=/h2/osd.3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        groups: service=two name=3.f replicas=2 live=1 leader=/h2/osd.2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=30
        assumes: service=ec21
        assumes: service=ec22
        assumes: service=three
        assumes: service=two
      mentions: |
        1 heal | 4 | ec21 5 8 2 2 0 0 | ec21 3 8 3 2 0 0 | ec22 8 3 3 0 0 | 12 16 2 2 0 0 | 4 16 3 2 0 0 | 5 16 1 1 0 0 | 11 16 2 1 0 0
        ec21 5 8 4.0 4.1 4.5 2 | 2 3 | ec22 3 4 | 12 16 2.0 2.2 2.4 9 | 2 3 | 5 16 3.1 3.2 3.a 2 | 1 2
      says: |
        at risk: as found, all 4 services have no spare.

- name: import-real-ceph-up
  fixture: import-real-ceph-up
  steps:
    - run: import tree.json dump.json pgs.json crush.json monitors.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Ceph, from tree.json, dump.json, pgs.json, crush.json and monitors.json
        levels: [host, osd]
        topology:
          a: [mon.a]
          b: [mon.b]
          c: [mon.c]
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]
        services:
          ec21:
            system: ceph-ec
            min_size: 2
            k: 2
            spread: {host: 1}
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.3, osd.1]
              "4.2": [osd.6, osd.3, osd.5]
              "4.3": [osd.6, osd.5, osd.2]
              "4.4": [osd.6, osd.5, osd.3]
              "4.5": [osd.6, osd.1, osd.5]
              "4.6": [osd.0, osd.6, osd.5]
              "4.7": [osd.1, osd.6, osd.5]
          ec22:
            system: ceph-ec
            min_size: 3
            k: 2
            spread: {host: 1}
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "5.0": [osd.0, osd.6, osd.3, osd.5]
              "5.1": [osd.3, osd.7, osd.1, osd.5]
              "5.2": [osd.3, osd.1, osd.4, osd.7]
              "5.3": [osd.6, osd.1, osd.3, osd.5]
              "5.4": [osd.4, osd.0, osd.7, osd.2]
              "5.5": [osd.5, osd.0, osd.6, osd.3]
              "5.6": [osd.2, osd.7, osd.4, osd.1]
              "5.7": [osd.6, osd.0, osd.4, osd.2]
          mons:
            system: consensus
            survive: {writes: [host], reads: [host], data: [host]}
            replicas: [mon.a, mon.b, mon.c]
          three:
            system: ceph
            min_size: 2
            spread: {host: 1}
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              "2.0": [osd.3, osd.1, osd.4]
              "2.1": [osd.7, osd.3, osd.5]
              "2.2": [osd.3, osd.6, osd.0]
              "2.3": [osd.7, osd.2, osd.5]
              "2.4": [osd.1, osd.3, osd.4]
              "2.5": [osd.4, osd.7, osd.0]
              "2.6": [osd.4, osd.0, osd.6]
              "2.7": [osd.3, osd.0, osd.6]
              "2.8": [osd.7, osd.0, osd.5]
              "2.9": [osd.7, osd.3, osd.0]
              2.a: [osd.5, osd.3, osd.0]
              2.b: [osd.5, osd.3, osd.7]
              2.c: [osd.5, osd.0, osd.7]
              2.d: [osd.5, osd.7, osd.3]
              "2.e": [osd.6, osd.0, osd.2]
              2.f: [osd.4, osd.7, osd.0]
          two:
            system: ceph
            min_size: 1
            spread: {host: 1}
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host]}
            shards:
              "3.0": [osd.5, osd.2]
              "3.1": [osd.6, osd.1]
              "3.2": [osd.1, osd.5]
              "3.3": [osd.6, osd.2]
              "3.4": [osd.4, osd.7]
              "3.5": [osd.2, osd.5]
              "3.6": [osd.2, osd.7]
              "3.7": [osd.3, osd.5]
              "3.8": [osd.6, osd.3]
              "3.9": [osd.4, osd.6]
              3.a: [osd.3, osd.1]
              3.b: [osd.1, osd.6]
              3.c: [osd.3, osd.5]
              3.d: [osd.3, osd.4]
              "3.e": [osd.5, osd.6]
              3.f: [osd.2, osd.1]
      mentions: |
        8 | 48 | 1 3 | 4 | ec21 | 5 | ec22 | 2 | 3
    # all OSDs of this cluster have 2 GiB
    - run: import tree.json dump.json pgs.json df.json --only '3.[0-3]'
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Ceph, from tree.json, dump.json, pgs.json and df.json
        levels: [host, osd]
        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]
        services:
          two:
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]}
            shards:
              "3.0": [osd.5, osd.2]
              "3.1": [osd.6, osd.1]
              "3.2": [osd.1, osd.5]
              "3.3": [osd.6, osd.2]
        domains:
          osd: {capacity: 2.15GB}
          osd.0: {used: 28.1MB}
          osd.1: {used: 28MB}
          osd.2: {used: 28MB}
          osd.3: {used: 28.1MB}
          osd.4: {used: 28MB}
          osd.5: {used: 28.1MB}
          osd.6: {used: 28.1MB}
          osd.7: {used: 28.1MB}
      mentions: |
        8 | 48 | 3

- name: a-value-is-not-a-missing-ceph-field
  why: The dump lacks min_size, even if that word is the value of another key.
  fixture: import-real-ceph-up
  steps:
    - shell: |
        sed -E -i.old 's/"min_size": ?[0-9]+/"removed": "min_size"/g' dump.json
    - run: import tree.json dump.json pgs.json
      text: ['(warning|error).*min_size']
