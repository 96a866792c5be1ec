- name: import-ceph
  fixture: import-ceph
  steps:
    # pools by name, with what their rules ask for, whatever the order of files; a shard on no OSD; monitors
    - run: import tree.json dump.json pgs.json crush.json monitors.json
      exit: 0
      stdout: |
        # faultline import tree.json dump.json pgs.json crush.json monitors.json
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
          archive:                            # pool 2
            system: ceph-ec
            min_size: 3
            k: 2
            spread: {host: 1}                 # rule archive
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "2.0": [osd.0, osd.3, osd.2]
          mons:
            system: consensus
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            replicas: [mon.ceph1, mon.ceph3, mon.ceph4]
          vms:                                # pool 1
            system: ceph
            min_size: 2
            spread: {dc: 2, host: 1}          # rule two_in_each
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "1.0": [osd.1, osd.0, osd.2, osd.3]
              1.f: [osd.3, osd.0, osd.1, osd.2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill osd.2 mon.ceph4 osd.9

        doubts:                               # what the exports leave unknown; remove what you have resolved
          ceph-skipped:
            text: "1 placement group is being moved: where it is now is taken, not where it goes"
            reading: none
          state-osd.2:
            text: the outputs disagree about whether osd.2 is up
            reading: state
            machines: [osd.2]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        tree.json: Ceph, ceph osd tree: 5 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 3 shards, no machines
        crush.json: Ceph, ceph osd crush dump: no more machines
        monitors.json: Ceph, ceph mon dump: 1 shard, 3 machines
        note: osd.9 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: osd.2, mon.ceph4, osd.9 were down when the export was made; scenario 'as-found' starts with them down (tree.json:78)
        note: 1 placement group is being moved: where it is now is taken, not where it goes (pgs.json:1)
        note: 2 replicas of placement groups were on failed OSDs, and on which ones is a guess (pgs.json:1)
        note: the outputs disagree about whether osd.2 is up (tree.json:78)
    - run: import crush.json pgs.json dump.json
      exit: 0
      stdout: |
        # faultline import crush.json pgs.json dump.json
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
          archive:                            # pool 2
            system: ceph-ec
            min_size: 3
            spread: {host: 1}                 # rule archive
            k: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "2.0": [osd.0, osd.3, osd.2]
          vms:                                # pool 1
            system: ceph
            min_size: 2
            spread: {dc: 2, host: 1}          # rule two_in_each
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "1.0": [osd.1, osd.0, osd.2, osd.3]
              1.f: [osd.3, osd.0, osd.1, osd.2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill osd.2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          ceph-skipped:
            text: "1 placement group is being moved: where it is now is taken, not where it goes"
            reading: none
          state-osd.2:
            text: the outputs disagree about whether osd.2 is up
            reading: state
            machines: [osd.2]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        crush.json: Ceph, ceph osd crush dump: 4 machines
        pgs.json: Ceph, ceph pg dump: 3 shards, no machines
        dump.json: Ceph, ceph osd dump: no more machines
        note: osd.2 was down when the export was made; scenario 'as-found' starts with it down (crush.json:13)
        note: 1 placement group is being moved: where it is now is taken, not where it goes (pgs.json:1)
        note: 2 replicas of placement groups were on failed OSDs, and on which ones is a guess (pgs.json:1)
        note: the outputs disagree about whether osd.2 is up (crush.json:13)
    - run: import pgs.json
      exit: 0
      stdout: |
        # faultline import pgs.json
        faultline: 1
        title: Ceph, from pgs.json
        levels: [osd]

        topology: [osd.0, osd.1, osd.2, osd.3]

        services:
          pool-1:
            system: ceph
            min_size: 2
            survive: {writes: [osd], reads: [osd], data: [osd]} # default requirement
            shards:
              "1.0": [osd.1, osd.0, osd.2, osd.3]
              1.f: [osd.3, osd.0, osd.1]
          pool-2:
            system: ceph
            min_size: 2
            survive: {writes: [osd], reads: [osd], data: [osd]} # default requirement
            shards:
              "2.0": [osd.0, osd.3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          ceph-skipped:
            text: "1 placement group is being moved: where it is now is taken, not where it goes"
            reading: none
          ceph-pools:
            text: no output shows how many copies a pool needs
            reading: more
            run: ceph osd dump -f json
          ceph-skipped-2:
            text: 2 copies of placement groups are on no OSD, and left out
            reading: none
      stderr: |
        pgs.json: Ceph, ceph pg dump: 3 shards, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 placement group is being moved: where it is now is taken, not where it goes (pgs.json:1)
        warning: how many copies a pool needs is a guess: add the output of 'ceph osd dump -f json' (pgs.json:1)
        note: 2 copies of placement groups are on no OSD, and left out (pgs.json:1)
    - run: import crushmap.txt
      exit: 0
      stdout: |
        # faultline import crushmap.txt
        faultline: 1
        title: Ceph, from crushmap.txt
        levels: [rack, host, osd]

        topology:
          r1:
            ceph1: [osd.0, osd.1]
            ceph2: [osd.2]
      stderr: |
        crushmap.txt: Ceph, crushtool -d: 3 machines
    # where --topology says otherwise, it counts
    - run: import tree.json --topology places.csv
      exit: 0
      stdout: |
        # faultline import tree.json --topology places.csv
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
          as-found:                           # down at the time of the export
            - kill osd.2 osd.9
      stderr: |
        tree.json: Ceph, ceph osd tree: 5 machines
        places.csv: CSV, a table: no more machines
        note: osd.9 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: osd.2, osd.9 were down when the export was made; scenario 'as-found' starts with them down (tree.json:78)
        note: 1 machine has another location in its own export than with --topology, which is used (places.csv:2)

- name: import-ceph-disks
  fixture: import-ceph-disks
  steps:
    # the failed OSD has no size; one is fuller than the others
    - run: import tree.json pools.json pgs.json df.json
      exit: 0
      stdout: |
        # faultline import tree.json pools.json pgs.json df.json
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df.json
        levels: [host, osd]

        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]

        services:
          vms:                                # pool 1
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          osd: {capacity: 4TB}
          osd.0: {used: 2.44TB}
          osd.1: {used: 2.32TB}
          osd.2: {used: 2.52TB}
          osd.3: {used: 2.84TB}
          osd.4: {used: 2.4TB}
          osd.6: {used: 2.28TB}
          osd.7: {used: 2.56TB}
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        pgs.json: Ceph, ceph pg dump: 8 shards, no machines
        df.json: Ceph, ceph osd df: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (tree.json:1)
    - run: whatif --verbose tree.json pools.json pgs.json df.json kill elm then repair
      exit: 0
      stdout: |
        ok: as found, vms keeps running.

          Service                  Quorum              Now      Data  RPO  RTO
          vms, 8 placement groups  3 in sync, needs 2  running  safe  0    0

        pause: if elm fails, vms pauses.

          Service                       Quorum              Now       Data  RPO  RTO
          vms, 6 of 8 placement groups  2 in sync, needs 2  no spare  safe  0    32 s
          vms, 2 of 8 placement groups  3 in sync, needs 2  running   safe  0    0

          why:      vms, 6 of 8 placement groups  these are 1.1, 1.2, 1.3 and 3 more
                                                  2 of 3 replicas are up
                                                  losing one more can cause an outage
          pauses:   vms, 6 of 8 placement groups  up to 32 s
                                                  detect 30 s + elect 2 s
          leaders:  2 move to ash
                    osd.0 leads 3 shards instead of 2

        recovered: after 'repair', vms has no spare.

          Service                       Quorum              Now       Data  RPO  RTO
          vms, 2 of 8 placement groups  2 in sync, needs 2  no spare  safe  0    0
          vms, 6 of 8 placement groups  3 in sync, needs 2  running   safe  0    0

          why:      vms, 2 of 8 placement groups  these are 1.2 and 1.6
                                                  2 of 3 replicas are up
                                                  losing one more can cause an outage
          repairs:  4 new replicas of vms on 4 osds
                    begins after 10 min, done after 3 h 15 min at the earliest
                    2 replicas of vms are not replaced: ceph fills no osd above 90%, so 1.71 TB have no room
                    the fullest osd is osd.2: 63% before, 84% now
                    ceph fills no osd above 90%
                    one OSD at 95% stops the writes of all pools
          assumes:  vms keeps a majority of monitors
                    to check, run: ceph mon dump --format json
      stderr: |
        faultline: step 1 kills what was down in the exports; begin with 'heal' for everything up
    # all forms say the same, from old releases, too
    - run: import df-tree.json pools.json pgs.json
      exit: 0
      stdout: |
        # faultline import df-tree.json pools.json pgs.json
        faultline: 1
        title: Ceph, from df-tree.json, pools.json and pgs.json
        levels: [host, osd]

        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]

        services:
          vms:                                # pool 1
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          osd: {capacity: 4TB}
          osd.0: {used: 2.44TB}
          osd.1: {used: 2.32TB}
          osd.2: {used: 2.52TB}
          osd.3: {used: 2.84TB}
          osd.4: {used: 2.4TB}
          osd.6: {used: 2.28TB}
          osd.7: {used: 2.56TB}
      stderr: |
        df-tree.json: Ceph, ceph osd df: 8 machines
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        pgs.json: Ceph, ceph pg dump: 8 shards, no machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (df-tree.json:181)
    - run: import tree.json pools.json pgs.json df.txt
      exit: 0
      stdout: |
        # faultline import tree.json pools.json pgs.json df.txt
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df.txt
        levels: [host, osd]

        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]

        services:
          vms:                                # pool 1
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          osd: {capacity: 3.96TB}
          osd.0: {used: 2.42TB}
          osd.1: {used: 2.31TB}
          osd.2: {used: 2.53TB}
          osd.3: {used: 2.86TB}
          osd.4: {used: 2.42TB}
          osd.6: {used: 2.31TB}
          osd.7: {used: 2.53TB}
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        pgs.json: Ceph, ceph pg dump: 8 shards, no machines
        df.txt: Ceph, ceph osd df: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (tree.json:1)
    - run: import tree.json pools.json pgs.json df-tree.txt
      exit: 0
      stdout: |
        # faultline import tree.json pools.json pgs.json df-tree.txt
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df-tree.txt
        levels: [host, osd]

        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]

        services:
          vms:                                # pool 1
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          osd: {capacity: 3.96TB}
          osd.0: {used: 2.42TB}
          osd.1: {used: 2.31TB}
          osd.2: {used: 2.53TB}
          osd.3: {used: 2.86TB}
          osd.4: {used: 2.42TB}
          osd.6: {used: 2.31TB}
          osd.7: {used: 2.53TB}
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        pgs.json: Ceph, ceph pg dump: 8 shards, no machines
        df-tree.txt: Ceph, ceph osd df: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (tree.json:1)
    - run: import tree.json pools.json pgs.json df-old.txt
      exit: 0
      stdout: |
        # faultline import tree.json pools.json pgs.json df-old.txt
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and df-old.txt
        levels: [host, osd]

        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]

        services:
          vms:                                # pool 1
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          osd: {capacity: 4TB}
          osd.0: {used: 2.44TB}
          osd.1: {used: 2.32TB}
          osd.2: {used: 2.52TB}
          osd.3: {used: 2.84TB}
          osd.4: {used: 2.4TB}
          osd.6: {used: 2.28TB}
          osd.7: {used: 2.56TB}
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        pgs.json: Ceph, ceph pg dump: 8 shards, no machines
        df-old.txt: Ceph, ceph osd df: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (tree.json:1)
    # replicas are on hosts, which have the disks of their OSDs
    - run: import hosts.csv df-tree.json
      exit: 0
      stdout: |
        # faultline import hosts.csv df-tree.json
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
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              vms: [ash, birch, elm]

        scenarios:
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          ash: {capacity: 8TB, used: 4.76TB}
          birch: {capacity: 8TB, used: 5.36TB}
          cedar: {capacity: 4TB, used: 2.4TB}
          elm: {capacity: 8TB, used: 4.84TB}
      stderr: |
        hosts.csv: CSV, a table: 1 shard, 3 machines
        df-tree.json: Ceph, ceph osd df: 8 more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (df-tree.json:181)
    - run: import hosts.csv df-tree.txt
      exit: 0
      stdout: |
        # faultline import hosts.csv df-tree.txt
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
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              vms: [ash, birch, elm]

        scenarios:
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          ash: {capacity: 7.92TB, used: 4.73TB}
          birch: {capacity: 7.92TB, used: 5.39TB}
          cedar: {capacity: 3.96TB, used: 2.42TB}
          elm: {capacity: 7.92TB, used: 4.84TB}
      stderr: |
        hosts.csv: CSV, a table: 1 shard, 3 machines
        df-tree.txt: Ceph, ceph osd df: 8 more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (df-tree.txt:11)
    # one size can't be read, and one is unknown
    - run: import tree.json pools.json pgs.json damaged.txt
      exit: 0
      stdout: |
        # faultline import tree.json pools.json pgs.json damaged.txt
        faultline: 1
        title: Ceph, from tree.json, pools.json, pgs.json and damaged.txt
        levels: [host, osd]

        topology:
          ash: [osd.0, osd.1]
          birch: [osd.2, osd.3]
          cedar: [osd.4, osd.5]
          elm: [osd.6, osd.7]

        services:
          vms:                                # pool 1
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - kill osd.5

        domains:                              # disks at the time of the export
          osd.0: {used: 2.44TB}
          osd.1: {capacity: 4TB, used: 2.32TB}
          osd.2: {capacity: 4TB, used: 2.52TB}
          osd.3: {capacity: 4TB, used: 2.84TB}
          osd.4: {capacity: 4TB}
          osd.6: {capacity: 4TB, used: 2.28TB}
          osd.7: {capacity: 4TB, used: 2.56TB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          ceph-skipped:
            text: 1 size of a disk can't be read, and is skipped
            reading: none
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        pgs.json: Ceph, ceph pg dump: 8 shards, no machines
        damaged.txt: Ceph, ceph osd df: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.5 was down when the export was made; scenario 'as-found' starts with it down (tree.json:1)
        note: 1 size of a disk can't be read, and is skipped (damaged.txt:2)

- name: import-ceph-outages
  fixture: import-ceph-outages
  steps:
    # h2 is down: Ceph removed its OSDs from all groups, and three groups wait for it
    - run: import tree.json dump.json pgs.json crush.json
      exit: 0
      stdout: |
        # faultline import tree.json dump.json pgs.json crush.json
        faultline: 1
        title: Ceph, from tree.json, dump.json, pgs.json and crush.json
        levels: [host, osd]

        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]

        services:
          ec21:                               # pool 4
            system: ceph-ec
            min_size: 2
            k: 2
            spread: {host: 1}                 # rule ec21
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.1, osd.3]
              "4.2": [osd.6, osd.5, osd.2]
          ec22:                               # pool 5
            system: ceph-ec
            min_size: 3
            k: 2
            spread: {host: 1}                 # rule ec22
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "5.0": [osd.0, osd.6, osd.5, osd.3]
              "5.1": [osd.7, osd.1, osd.5, osd.2]
          three:                              # pool 2
            system: ceph
            min_size: 2
            spread: {host: 1}                 # rule byhost
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "2.0": [osd.1, osd.4, osd.2]
              "2.1": [osd.7, osd.5, osd.3]
              "2.2": [osd.6, osd.0, osd.2]
          two:                                # pool 3
            system: ceph
            min_size: 1
            spread: {host: 1}                 # rule byhost
            survive: {writes: [host], reads: [host]} # default requirement
            shards:
              "3.1": [osd.6, osd.1]
              3.a: [osd.1, osd.3]
              3.f: [osd.1, osd.2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop ec21/4.1 osd.1 and stop two/3.a osd.1 and stop two/3.f osd.1
            - kill osd.2 osd.3
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 11 shards, no machines
        crush.json: Ceph, ceph osd crush dump: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.2, osd.3 were down when the export was made; scenario 'as-found' starts with them down (tree.json:7)
        note: 3 of 32 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 9 replicas of placement groups were on failed OSDs, and on which ones is a guess (pgs.json:2)
    - run: check tree.json dump.json pgs.json crush.json --quiet
      exit: 1
      stdout: |
        pgs.json:6:1: error[FL203] '3.a' accepts no writes already
          = for: 2 placement groups: 3.a and 3.f
          = why: it has 0 of 2 replicas left, and needs 1 to write
          = fix: bring back osd.2 and osd.3

        pgs.json:9:1: error[FL203] '4.1' accepts no writes already
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back osd.2 and osd.3

        pgs.json:2:1: warning[FL201] '2.0' stops if h1 fails
          = for: 3 placement groups: 2.0, 2.1 and 2.2
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: osd.2 and osd.3, 3 stopped replicas
          = fix: bring back osd.2 and osd.3

        pgs.json:10:1: warning[FL201] '4.2' stops if h4 fails
        pgs.json:10:1: warning[FL202] '4.2' loses its data if h4 fails
           = why: it has 1 of 3 replicas left, and needs 2 to write
                  only while something is down: osd.2 and osd.3, 3 stopped replicas
           = no fix: none of the moves, replicas and settings that were tried helps

        pgs.json:11:1: warning[FL201] '5.0' stops if h1 fails
           = for: 2 placement groups: 5.0 and 5.1
           = why: it has 2 of 4 replicas left, and needs 3 to write
                  only while something is down: osd.2 and osd.3, 3 stopped replicas
           = fix: bring back osd.2 and osd.3

        tree.json: note[FL093] no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with another file

        tree.json: note[FL098] 3 of 32 replicas were up but not in sync, and count as stopped

        pgs.json:2:1: note[FL098] 9 replicas of placement groups were on failed OSDs, and on which ones is a guess
          |
        2 | {"pgid": "2.0", "state": "active+undersized+degraded", "up": [1, 4], "acting": [1, 4], "up_primary": 1, "acting_...
          | ^
    - run: can tree.json dump.json pgs.json crush.json drain h1
      exit: 1
      stdout: |
        no: h1 can't be drained. 2 services would stop.

          Service                         Quorum              Then      Data
          ec21, placement group 4.1       1 osd, needs 2      DOWN      may lose writes
          ec21, placement group 4.0       2 osds, needs 2     no spare  safe
          ec22, 2 placement groups        2 osds, needs 3     DOWN      safe
          three, 2 of 3 placement groups  1 in sync, needs 2  DOWN      safe
          two, 2 of 3 placement groups    0 in sync, needs 1  DOWN      may lose writes
          two, placement group 3.1        1 in sync, needs 1  no spare  safe

          already down:  osd.2 and osd.3
          behind:        osd.1 is not in sync with ec21
          why:           ec21 and two are failing already, and would lose another replica
    # without the rules and profiles
    - run: import tree.json pools.json pgs.json
      exit: 0
      stdout: |
        # faultline import tree.json pools.json pgs.json
        faultline: 1
        title: Ceph, from tree.json, pools.json and pgs.json
        levels: [host, osd]

        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]

        services:
          ec21:                               # pool 4
            system: ceph-ec
            min_size: 2
            k: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.1, osd.3]
              "4.2": [osd.6, osd.5, osd.2]
          ec22:                               # pool 5
            system: ceph-ec
            min_size: 3
            k: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "5.0": [osd.0, osd.6, osd.5, osd.3]
              "5.1": [osd.7, osd.1, osd.5, osd.2]
          three:                              # pool 2
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "2.0": [osd.1, osd.4, osd.2]
              "2.1": [osd.7, osd.5, osd.3]
              "2.2": [osd.6, osd.0, osd.2]
          two:                                # pool 3
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]} # default requirement
            shards:
              "3.1": [osd.6, osd.1]
              3.a: [osd.1, osd.3]
              3.f: [osd.1, osd.2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop ec21/4.1 osd.1 and stop two/3.a osd.1 and stop two/3.f osd.1
            - kill osd.2 osd.3
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        pools.json: Ceph, ceph osd pool ls detail: no more machines
        pgs.json: Ceph, ceph pg dump: 11 shards, no machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.2, osd.3 were down when the export was made; scenario 'as-found' starts with them down (tree.json:7)
        note: 3 of 32 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 9 replicas of placement groups were on failed OSDs, and on which ones is a guess (pgs.json:2)
    # only groups that are active accept writes, whatever their OSDs are
    - run: import tree.json dump.json inactive.json
      exit: 0
      stdout: |
        # faultline import tree.json dump.json inactive.json
        faultline: 1
        title: Ceph, from tree.json, dump.json and inactive.json
        levels: [host, osd]

        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]

        services:
          three:                              # pool 2
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host], min_replicas: 2} # default requirement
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
          as-found:                           # down at the time of the export
            - stop three/2.1 and stop three/2.2 and stop three/2.6 osd.6 and stop three/2.8
            - kill osd.2 osd.3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          ceph-groups:
            text: 2 placement groups have the state 'unknown' in inactive.json
            reading: more
            run: ceph pg dump pgs_brief -f json
          ceph-skipped:
            text: 5 copies of placement groups are on no OSD, and left out
            reading: none
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        dump.json: Ceph, ceph osd dump: no more machines
        inactive.json: Ceph, ceph pg dump: 9 shards, no machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.2, osd.3 were down when the export was made; scenario 'as-found' starts with them down (tree.json:7)
        note: 1 of 22 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: '2.1' and 2 more served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops them (inactive.json:3)
        warning: 2 placement groups have the state 'unknown' in inactive.json (inactive.json:4)
        note: 4 replicas of placement groups were on failed OSDs, and on which ones is a guess (inactive.json:5)
        note: 5 copies of placement groups are on no OSD, and left out (inactive.json:6)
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
      stdout: |
        # faultline import crushmap.txt dump.json pgs.json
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
          any-osd:                            # pool 6
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "6.0": [osd.0, osd.1, osd.2]
          mixed:                              # pool 5
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "5.0": [osd.0, osd.1, osd.2]
          primary-on-ssd:                     # pool 2
            system: ceph
            min_size: 2
            spread: {host: 2}                 # rule primary_on_ssd
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "2.0": [osd.0, osd.1, osd.2]
          rows:                               # pool 4
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "4.0": [osd.0, osd.1, osd.2]
          several-on-a-host:                  # pool 3
            system: ceph
            min_size: 2
            spread: {az: 4, host: 2}          # rule several_on_a_host
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "3.0": [osd.0, osd.1, osd.2]
          two-racks:                          # pool 1
            system: ceph
            min_size: 2
            spread: {az: 2, host: 1}          # rule two_racks
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "1.0": [osd.0, osd.1, osd.2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          exports-skipped:
            text: 1 level of a placement rule has no domains here, so the rule is imported without it
            reading: none
      stderr: |
        crushmap.txt: Ceph, crushtool -d: 4 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 6 shards, no machines
        note: the CRUSH rule 'mixed' takes several buckets in a way that 'spread' can't express (crushmap.txt:89)
        note: racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
        note: 1 level of a placement rule has no domains here, so the rule is imported without it
    # each missing member is an error
    - run: import bucket-without-name.json
      exit: 1
      stderr: |
        bucket-without-name.json:1:81: error[FL091] a node must have 'id', 'name' and 'type', in nodes[1]
          |
        1 | ...lt","type":"root","type_id":11,"children":[-2]},{"id":-2,"type":"host","type_id":1,"children":[0]}],"stray":[]}
          |                                                    ^
    - run: import bad-child.json
      exit: 1
      stderr: |
        bad-child.json:1:76: error[FL091] the ID of a bucket or an OSD is expected, in nodes[0].children[0]
          |
        1 | {"nodes":[{"id":-1,"name":"default","type":"root","type_id":11,"children":["x"]}],"stray":[]}
          |                                                                            ^~~
    - run: import crush-without-name.json
      exit: 1
      stderr: |
        crush-without-name.json:1:13: error[FL091] a bucket must have 'id', 'name' and 'type_name', in buckets[0]
          |
        1 | {"buckets":[{"id":-1,"type_name":"host","items":[]}],"rules":[{"steps":[]}]}
          |             ^
    - run: import step-without-op.json
      exit: 1
      stderr: |
        step-without-op.json:1:49: error[FL091] a step of a rule must have 'op', in rules[0].steps[0]
          |
        1 | {"rules":[{"rule_id":0,"rule_name":"r","steps":[{"num":0}]}],"buckets":[{"id":-1,"type_name":"host","name":"a","...
          |                                                 ^
    - run: import osd-without-number.json
      exit: 1
      stderr: |
        osd-without-number.json:1:64: error[FL091] an OSD must have its number in 'osd', in osds[1]
          |
        1 | {"pools":[{"pool":1,"pool_name":"a"}],"osds":[{"osd":0,"up":1},{"up":0}]}
          |                                                                ^
    - run: import health.txt
      exit: 1
      stderr: |
        health.txt:1:1: error[FL091] this has no locations: run 'ceph osd tree -f json', 'ceph osd dump -f json' and 'ceph pg dump -f json'
          |
        1 | HEALTH_WARN 1 osds down; Degraded data redundancy
          | ^
          = fix: 'faultline import --how ceph' shows what to run

- name: import-ceph-stretch
  fixture: import-ceph-stretch
  steps:
    # two sites, each with two copies, and a monitor in a third place; the order of files does not matter
    - run: import tree.json dump.json pgs.json monitors.json
      exit: 0
      stdout: |
        # faultline import tree.json dump.json pgs.json monitors.json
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
            survive: {writes: [dc], reads: [dc], data: [dc]} # default requirement
            replicas: [mon.arbiter, mon.n1, mon.n2, mon.s1, mon.s2]
          vms:                                # pool 1
            system: ceph-stretch
            site: dc
            needs: {mons: freeze}
            survive: {writes: [dc], reads: [dc], data: [dc]} # default requirement
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]
      stderr: |
        tree.json: Ceph, ceph osd tree: 4 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 2 shards, no machines
        monitors.json: Ceph, ceph mon dump: 1 shard, 5 machines
    - run: import monitors.json dump.json pgs.json tree.json
      exit: 0
      stdout: |
        # faultline import monitors.json dump.json pgs.json tree.json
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
            survive: {writes: [dc], reads: [dc], data: [dc]} # default requirement
            replicas: [mon.arbiter, mon.n1, mon.n2, mon.s1, mon.s2]
          vms:                                # pool 1
            system: ceph-stretch
            site: dc
            needs: {mons: freeze}
            survive: {writes: [dc], reads: [dc], data: [dc]} # default requirement
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]
      stderr: |
        monitors.json: Ceph, ceph mon dump: 1 shard, 5 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 2 shards, 4 machines
        tree.json: Ceph, ceph osd tree: no more machines
    # what the sites are is not told
    - run: import tree.json pgs.json monitors.json
      exit: 0
      stdout: |
        # faultline import tree.json pgs.json monitors.json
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
            survive: {writes: [dc], reads: [dc], data: [dc]} # default requirement
            replicas: [mon.arbiter, mon.n1, mon.n2, mon.s1, mon.s2]
          pool-1:
            system: ceph
            needs: {mons: freeze}
            survive: {writes: [dc], reads: [dc], data: [dc]} # default requirement
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          ceph-pools:
            text: no output shows how many copies a pool needs
            reading: more
            run: ceph osd dump -f json
      stderr: |
        tree.json: Ceph, ceph osd tree: 4 machines
        pgs.json: Ceph, ceph pg dump: 2 shards, no machines
        monitors.json: Ceph, ceph mon dump: 1 shard, 5 machines
        note: the cluster is in stretch mode, but its two sites are unknown: add the output of 'ceph osd dump' and 'ceph osd tree', or give its pools 'system: ceph-stretch' and 'site: LEVEL' without 'min_size' (monitors.json:1)
        warning: how many copies a pool needs is a guess: add the output of 'ceph osd dump -f json' (pgs.json:1)
    # pools over three sites, without stretch mode
    - run: import tree.json pools.json pgs.json
      exit: 0
      stdout: |
        # faultline import tree.json pools.json pgs.json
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
          vms:                                # pool 1
            system: ceph
            min_size: 3
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "1.0": [osd.0, osd.1, osd.2, osd.3]
              "1.1": [osd.3, osd.2, osd.1, osd.0]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          ceph-skipped:
            text: 4 copies of placement groups are on no OSD, and left out
            reading: none
      stderr: |
        tree.json: Ceph, ceph osd tree: 4 machines
        pools.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 2 shards, no machines
        note: 1 pool needs copies in several places ('stretch set'), which is not checked: a custom system can require '1 in each dc'
        note: 4 copies of placement groups are on no OSD, and left out (pgs.json:1)

- name: import-real-ceph-groups-down
  why: 'h1 is back after an outage, and h2 is down: 3 placement groups wait for it'
  fixture: import-real-ceph-groups-down
  steps:
    - run: import tree.json dump.json pgs.json
      exit: 0
      stdout: |
        # faultline import tree.json dump.json pgs.json
        faultline: 1
        title: Ceph, from tree.json, dump.json and pgs.json
        levels: [host, osd]

        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]

        services:
          ec21:                               # pool 4
            system: ceph-ec
            min_size: 2
            k: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.1, osd.3]
              "4.2": [osd.6, osd.5, osd.2]
              "4.3": [osd.6, osd.5, osd.3]
              "4.4": [osd.6, osd.5, osd.2]
              "4.5": [osd.6, osd.1, osd.5]
              "4.6": [osd.0, osd.6, osd.5]
              "4.7": [osd.1, osd.6, osd.5]
          ec22:                               # pool 5
            system: ceph-ec
            min_size: 3
            k: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "5.0": [osd.0, osd.6, osd.5, osd.3]
              "5.1": [osd.7, osd.1, osd.5, osd.2]
              "5.2": [osd.1, osd.4, osd.7, osd.3]
              "5.3": [osd.6, osd.1, osd.5, osd.2]
              "5.4": [osd.4, osd.0, osd.7, osd.3]
              "5.5": [osd.5, osd.0, osd.6, osd.2]
              "5.6": [osd.7, osd.4, osd.1, osd.3]
              "5.7": [osd.6, osd.0, osd.4, osd.2]
          three:                              # pool 2
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          two:                                # pool 3
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - stop ec21/4.1 osd.1 and stop two/3.a osd.1 and stop two/3.f osd.1
            - kill osd.2 osd.3
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 48 shards, no machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.2, osd.3 were down when the export was made; scenario 'as-found' starts with them down (tree.json:1)
        note: 3 of 136 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 33 replicas of placement groups were on failed OSDs, and on which ones is a guess (pgs.json:1)
    - run: can tree.json dump.json pgs.json drain osd.0
      exit: 1
      stdout: |
        no: osd.0 can't be drained. 2 services would stop.

          Service                          Quorum              Then
          ec22, 4 of 8 placement groups    2 osds, needs 3     DOWN
          three, 5 of 16 placement groups  1 in sync, needs 2  DOWN
          three, 5 of 16 placement groups  2 in sync, needs 2  no spare
          ec21, 2 of 8 placement groups    2 osds, needs 2     no spare

          already down:  osd.2 and osd.3
          behind:        osd.1 is not in sync with ec21

- name: import-real-ceph-host-down
  why: the OSDs of h1 were killed; all placement groups work
  fixture: import-real-ceph-host-down
  steps:
    - run: import tree.json dump.json pgs.json
      exit: 0
      stdout: |
        # faultline import tree.json dump.json pgs.json
        faultline: 1
        title: Ceph, from tree.json, dump.json and pgs.json
        levels: [host, osd]

        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]

        services:
          ec21:                               # pool 4
            system: ceph-ec
            min_size: 2
            k: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "4.0": [osd.5, osd.6, osd.1]
              "4.1": [osd.6, osd.3, osd.0]
              "4.2": [osd.6, osd.3, osd.5]
              "4.3": [osd.6, osd.5, osd.2]
              "4.4": [osd.6, osd.5, osd.3]
              "4.5": [osd.6, osd.5, osd.1]
              "4.6": [osd.6, osd.5, osd.0]
              "4.7": [osd.6, osd.5, osd.1]
          ec22:                               # pool 5
            system: ceph-ec
            min_size: 3
            k: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "5.0": [osd.6, osd.3, osd.5, osd.0]
              "5.1": [osd.3, osd.7, osd.5, osd.1]
              "5.2": [osd.3, osd.4, osd.7, osd.0]
              "5.3": [osd.6, osd.3, osd.5, osd.1]
              "5.4": [osd.4, osd.7, osd.2, osd.0]
              "5.5": [osd.5, osd.6, osd.3, osd.1]
              "5.6": [osd.2, osd.7, osd.4, osd.0]
              "5.7": [osd.6, osd.4, osd.2, osd.1]
          three:                              # pool 2
            system: ceph
            min_size: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          two:                                # pool 3
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]} # default requirement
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
          as-found:                           # down at the time of the export
            - kill osd.0 osd.1
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 48 shards, no machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: osd.0, osd.1 were down when the export was made; scenario 'as-found' starts with them down (tree.json:1)
        note: 30 replicas of placement groups were on failed OSDs, and on which ones is a guess (pgs.json:1)
    - run: can tree.json dump.json pgs.json drain osd.2
      exit: 1
      stdout: |
        no: osd.2 can't be drained. 3 services would stop.

          Service                        Quorum              Then
          ec22, 3 of 8 placement groups  2 osds, needs 3     DOWN
          three, placement group 2.e     1 in sync, needs 2  DOWN
          three, placement group 2.3     2 in sync, needs 2  no spare
          two, placement group 3.f       0 in sync, needs 1  DOWN
          two, 4 of 16 placement groups  1 in sync, needs 1  no spare
          ec21, placement group 4.3      2 osds, needs 2     no spare

          already down:  osd.0 and osd.1
          first:         move 5.4 of ec22 from osd.2 to osd.3
                         move 5.6 of ec22 from osd.2 to osd.3
                         move 5.7 of ec22 from osd.2 to osd.3
                         2 more edits, which --format json lists
    - run: whatif --verbose tree.json dump.json pgs.json --fail-on outage
      exit: 0
      stdout: |
        at risk: as found, all 4 services have no spare.

          Service                           Quorum              Now       Data  RPO  RTO
          ec21, 5 of 8 placement groups     2 osds, needs 2     no spare  safe  0    0
          ec21, 3 of 8 placement groups     3 osds, needs 2     running   safe  0    0
          ec22, 8 placement groups          3 osds, needs 3     no spare  safe  0    0
          three, 12 of 16 placement groups  2 in sync, needs 2  no spare  safe  0    0
          three, 4 of 16 placement groups   3 in sync, needs 2  running   safe  0    0
          two, 5 of 16 placement groups     1 in sync, needs 1  no spare  safe  0    0
          two, 11 of 16 placement groups    2 in sync, needs 1  running   safe  0    0

          why:  ec21, 5 of 8 placement groups     these are 4.0, 4.1, 4.5 and 2 more
                                                  2 of 3 replicas are up
                                                  losing one more can cause an outage
                ec22                              3 of 4 replicas are up
                                                  losing one more can cause an outage
                three, 12 of 16 placement groups  these are 2.0, 2.2, 2.4 and 9 more
                                                  2 of 3 replicas are up
                                                  losing one more can cause an outage
                two, 5 of 16 placement groups     these are 3.1, 3.2, 3.a and 2 more
                                                  1 of 2 replicas is up
                                                  losing one more can cause an outage
      stderr: |
        faultline: step 1 kills what was down in the exports; begin with 'heal' for everything up

- name: import-real-ceph-up
  fixture: import-real-ceph-up
  steps:
    - run: import tree.json dump.json pgs.json crush.json monitors.json
      exit: 0
      stdout: |
        # faultline import tree.json dump.json pgs.json crush.json monitors.json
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
          ec21:                               # pool 4
            system: ceph-ec
            min_size: 2
            k: 2
            spread: {host: 1}                 # rule ec21
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              "4.0": [osd.0, osd.5, osd.6]
              "4.1": [osd.6, osd.3, osd.1]
              "4.2": [osd.6, osd.3, osd.5]
              "4.3": [osd.6, osd.5, osd.2]
              "4.4": [osd.6, osd.5, osd.3]
              "4.5": [osd.6, osd.1, osd.5]
              "4.6": [osd.0, osd.6, osd.5]
              "4.7": [osd.1, osd.6, osd.5]
          ec22:                               # pool 5
            system: ceph-ec
            min_size: 3
            k: 2
            spread: {host: 1}                 # rule ec22
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            replicas: [mon.a, mon.b, mon.c]
          three:                              # pool 2
            system: ceph
            min_size: 2
            spread: {host: 1}                 # rule byhost
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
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
          two:                                # pool 3
            system: ceph
            min_size: 1
            spread: {host: 1}                 # rule byhost
            needs: {mons: freeze}
            survive: {writes: [host], reads: [host]} # default requirement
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
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 48 shards, no machines
        crush.json: Ceph, ceph osd crush dump: no more machines
        monitors.json: Ceph, ceph mon dump: 1 shard, 3 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
    # all OSDs of this cluster have 2 GiB
    - run: import tree.json dump.json pgs.json df.json --only '3.[0-3]'
      exit: 0
      stdout: |
        # faultline import tree.json dump.json pgs.json df.json --only '3.[0-3]'
        faultline: 1
        title: Ceph, from tree.json, dump.json, pgs.json and df.json
        levels: [host, osd]

        topology:
          h1: [osd.0, osd.1]
          h2: [osd.2, osd.3]
          h3: [osd.4, osd.5]
          h4: [osd.6, osd.7]

        services:
          two:                                # pool 3
            system: ceph
            min_size: 1
            survive: {writes: [host], reads: [host]} # default requirement
            shards:
              "3.0": [osd.5, osd.2]
              "3.1": [osd.6, osd.1]
              "3.2": [osd.1, osd.5]
              "3.3": [osd.6, osd.2]

        domains:                              # disks at the time of the export
          osd: {capacity: 2.15GB}
          osd.0: {used: 28.1MB}
          osd.1: {used: 28MB}
          osd.2: {used: 28MB}
          osd.3: {used: 28.1MB}
          osd.4: {used: 28MB}
          osd.5: {used: 28.1MB}
          osd.6: {used: 28.1MB}
          osd.7: {used: 28.1MB}
      stderr: |
        tree.json: Ceph, ceph osd tree: 8 machines
        dump.json: Ceph, ceph osd dump: no more machines
        pgs.json: Ceph, ceph pg dump: 48 shards, no machines
        df.json: Ceph, ceph osd df: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
