- name: import-hdfs
  fixture: import-hdfs
  steps:
    # blocks with racks: two on the same datanodes, one with a copy too few, one without any, one erasure-coded without the line of its file
    - run: import blocks.txt
      exit: 0
      stdout: |
        # faultline import blocks.txt
        faultline: 1
        title: HDFS, from blocks.txt
        levels: [dc, rack, datanode]

        topology:
          bergen:
            r1: [10.9.3.4]
          oslo:
            r1: [10.9.1.1, 10.9.1.2]
            r2: [10.9.2.3]
          unknown:
            unknown-rack: [unassigned]

        services:
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack], min_replicas: 2} # default requirement
            shards:
              "blk_1073741829 and 1 more": [10.9.1.1, 10.9.2.3, 10.9.3.4]
              blk_1073741833: [10.9.1.1, 10.9.1.2]
              blk_1073741834: [unassigned]

        scenarios:
          as-found:                           # down at the time of the export
            - kill unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-skipped:
            text: 1 block has fewer replicas than its file asks for
            reading: none
          hdfs-policies:
            text: 1 block is erasure-coded with an unknown policy
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        blocks.txt: HDFS, hdfs fsck: 3 shards, 4 machines
        note: 1 block has fewer replicas than its file asks for (blocks.txt:8)
        warning: 1 block is erasure-coded, and is skipped: add -files to fsck, which prints the policy (blocks.txt:15)
        note: 1 shard has no replica left, and is imported as down (blocks.txt:13)
    - run: import blocks.txt report.txt
      exit: 0
      stdout: |
        # faultline import blocks.txt report.txt
        faultline: 1
        title: HDFS, from blocks.txt and report.txt
        levels: [dc, rack, datanode]

        topology:
          bergen:
            r1: [dn4]
          oslo:
            r1: [dn1, dn2]
            r2: [dn3]

        services:
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack], min_replicas: 2} # default requirement
            shards:
              "blk_1073741829 and 1 more": [dn1, dn3, dn4]
              blk_1073741833: [dn1, dn2]
              blk_1073741834: [dn2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill dn2

        domains:                              # disks at the time of the export
          datanode: {capacity: 1TB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-skipped:
            text: 1 block has fewer replicas than its file asks for
            reading: none
          hdfs-policies:
            text: 1 block is erasure-coded with an unknown policy
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [dn2]
          state-dn2:
            text: the outputs disagree about whether dn2 is up
            reading: state
            machines: [dn2]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        blocks.txt: HDFS, hdfs fsck: 3 shards, 4 machines
        report.txt: HDFS, hdfs dfsadmin: no more machines
        note: dn2 was down when the export was made; scenario 'as-found' starts with it down (blocks.txt:12)
        note: 1 block has fewer replicas than its file asks for (blocks.txt:8)
        warning: 1 block is erasure-coded, and is skipped: add -files to fsck, which prints the policy (blocks.txt:15)
        note: 1 shard has no replica left, and is imported as down (blocks.txt:13)
        note: the outputs disagree about whether dn2 is up (blocks.txt:12)
    - run: import blocks.txt tree.txt --per block
      exit: 0
      stdout: |
        # faultline import blocks.txt tree.txt --per block
        faultline: 1
        title: HDFS, from blocks.txt and tree.txt
        levels: [dc, rack, datanode]

        topology:
          bergen:
            r1: [dn4]
          oslo:
            r1: [dn1, dn2]
            r2: [dn3]
          unknown:
            unknown-rack: [unassigned]

        services:
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack], min_replicas: 2} # default requirement
            shards:
              blk_1073741829: [dn1, dn3, dn4]
              blk_1073741831: [dn1, dn3, dn4]
              blk_1073741833: [dn1, dn2]
              blk_1073741834: [unassigned]

        scenarios:
          as-found:                           # down at the time of the export
            - kill unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-skipped:
            text: 1 block has fewer replicas than its file asks for
            reading: none
          hdfs-policies:
            text: 1 block is erasure-coded with an unknown policy
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        blocks.txt: HDFS, hdfs fsck: 4 shards, 4 machines
        tree.txt: HDFS, hdfs dfsadmin: no more machines
        note: 1 block has fewer replicas than its file asks for (blocks.txt:8)
        warning: 1 block is erasure-coded, and is skipped: add -files to fsck, which prints the policy (blocks.txt:15)
        note: 1 shard has no replica left, and is imported as down (blocks.txt:13)
    - run: import report.txt blocks.txt --only 'blk_1073741829*'
      exit: 0
      stdout: |
        # faultline import report.txt blocks.txt --only 'blk_1073741829*'
        faultline: 1
        title: HDFS, from report.txt and blocks.txt
        levels: [dc, rack, datanode]

        topology:
          bergen:
            r1: [dn4]
          oslo:
            r1: [dn1, dn2]
            r2: [dn3]

        services:
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "blk_1073741829 and 1 more": [dn1, dn3, dn4]

        scenarios:
          as-found:                           # down at the time of the export
            - kill dn2

        domains:                              # disks at the time of the export
          datanode: {capacity: 1TB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-skipped:
            text: 1 block has fewer replicas than its file asks for
            reading: none
          hdfs-policies:
            text: 1 block is erasure-coded with an unknown policy
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [dn2]
          state-dn2:
            text: the outputs disagree about whether dn2 is up
            reading: state
            machines: [dn2]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        report.txt: HDFS, hdfs dfsadmin: 4 machines
        blocks.txt: HDFS, hdfs fsck: 3 shards, no machines
        note: dn2 was down when the export was made; scenario 'as-found' starts with it down (report.txt:38)
        note: 1 block has fewer replicas than its file asks for (blocks.txt:8)
        warning: 1 block is erasure-coded, and is skipped: add -files to fsck, which prints the policy (blocks.txt:15)
        note: 1 shard has no replica left, and is imported as down (blocks.txt:13)
        note: the outputs disagree about whether dn2 is up (report.txt:38)
    - run: import storages.txt tree.txt
      exit: 0
      stdout: |
        # faultline import storages.txt tree.txt
        faultline: 1
        title: HDFS, from storages.txt and tree.txt
        levels: [dc, rack, datanode]

        topology:
          bergen:
            r1: [dn4]
          oslo:
            r1: [dn1, dn2]
            r2: [dn3]

        services:
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              blk_1073741840: [dn1, dn3, dn4]
              blk_1073741841: [dn2, dn3, dn4]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-path:
            text: fsck checked only one path
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-replicas:
            text: 1 block has replicas that don't count, and fsck doesn't say which
            reading: more
            run: hdfs fsck / -files -blocks -racks -replicaDetails
      stderr: |
        storages.txt: HDFS, hdfs fsck: 2 shards, 4 machines
        tree.txt: HDFS, hdfs dfsadmin: no more machines
        warning: fsck checked only one path: other files are missing (storages.txt:1)
        note: 1 block has replicas that do not count, but all are imported: add -replicaDetails to fsck (storages.txt:4)
    - run: import storages.txt
      exit: 0
      stdout: |
        # faultline import storages.txt
        faultline: 1
        title: HDFS, from storages.txt
        levels: [datanode]

        topology: [10.9.1.1, 10.9.1.2, 10.9.2.3, 10.9.3.4]

        services:
          blocks:
            system: hdfs
            survive: {writes: [datanode], reads: [datanode]} # default requirement
            shards:
              blk_1073741840: [10.9.1.1, 10.9.2.3, 10.9.3.4]
              blk_1073741841: [10.9.1.2, 10.9.2.3, 10.9.3.4]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-path:
            text: fsck checked only one path
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-replicas:
            text: 1 block has replicas that don't count, and fsck doesn't say which
            reading: more
            run: hdfs fsck / -files -blocks -racks -replicaDetails
      stderr: |
        storages.txt: HDFS, hdfs fsck: 2 shards, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: fsck checked only one path: other files are missing (storages.txt:1)
        note: 1 block has replicas that do not count, but all are imported: add -replicaDetails to fsck (storages.txt:4)
    - run: import details.txt
      exit: 0
      stdout: |
        # faultline import details.txt
        faultline: 1
        title: HDFS, from details.txt
        levels: [datanode]

        topology: [10.9.1.1, 10.9.1.2, 10.9.2.3]

        services:
          blocks:
            system: hdfs
            survive: {writes: [datanode], reads: [datanode], min_replicas: 2} # default requirement
            shards:
              blk_1073741850: [10.9.1.1, 10.9.2.3]
              blk_1073741851: [10.9.1.2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop blocks/blk_1073741851 10.9.1.2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-skipped:
            text: 1 replica is corrupt, in excess or on a decommissioned datanode, and is skipped
            reading: none
      stderr: |
        details.txt: HDFS, hdfs fsck: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'blk_1073741851' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (details.txt:3)
        note: 1 replica is corrupt, in excess or on a decommissioned datanode, and is skipped (details.txt:2)
    # files in shards, one with a single cell
    - run: import coded.txt tree.txt
      exit: 1
      stderr: |
        coded.txt: HDFS, hdfs fsck: 4 shards, 5 machines
        tree.txt: HDFS, hdfs dfsadmin: no more machines
        coded.txt:3:423: error[FL093] no export has the location of 10.9.3.5, which has replicas
          |
        3 | ...9.3.4:9866,DS-4,DISK], blk_-9223372036854775788:DatanodeInfoWithStorage[10.9.3.5:9866,DS-5,DISK]]
          |                                                    ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add a table with --topology: 'node,dc' and a row such as '10.9.3.5,oslo'
    # a datanode without a name, and one in maintenance
    - run: import storages.txt maintenance.txt --topology rest.csv
      exit: 0
      stdout: |
        # faultline import storages.txt maintenance.txt --topology rest.csv
        faultline: 1
        title: HDFS and CSV, from storages.txt, maintenance.txt and rest.csv
        levels: [dc, rack, node]

        topology:
          bergen:
            r1: [10.9.3.4]
          oslo:
            r1: [10.9.1.1, dn2.example.net]
            r2: [dn3.example.net]
            r9: [10.9.3.5]

        services:
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              blk_1073741840: [10.9.1.1, 10.9.3.4, dn3.example.net]
              blk_1073741841: [10.9.3.4, dn2.example.net, dn3.example.net]

        scenarios:
          as-found:                           # down at the time of the export
            - kill dn2.example.net

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-path:
            text: fsck checked only one path
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-replicas:
            text: 1 block has replicas that don't count, and fsck doesn't say which
            reading: more
            run: hdfs fsck / -files -blocks -racks -replicaDetails
          state-dn2.example.net:
            text: the outputs disagree about whether dn2.example.net is up
            reading: state
            machines: [dn2.example.net]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        storages.txt: HDFS, hdfs fsck: 2 shards, 4 machines
        maintenance.txt: HDFS, hdfs dfsadmin: no more machines
        rest.csv: CSV, a table: 1 more machine
        note: dn2.example.net was down when the export was made; scenario 'as-found' starts with it down (storages.txt:4)
        warning: fsck checked only one path: other files are missing (storages.txt:1)
        note: 1 block has replicas that do not count, but all are imported: add -replicaDetails to fsck (storages.txt:4)
        note: the outputs disagree about whether dn2.example.net is up (storages.txt:4)
    - run: import coded.txt tree.txt --topology rest.csv
      exit: 0
      stdout: |
        # faultline import coded.txt tree.txt --topology rest.csv
        faultline: 1
        title: HDFS and CSV, from coded.txt, tree.txt and rest.csv
        levels: [dc, rack, datanode]

        topology:
          bergen:
            r1: [dn4.example.net]
          oslo:
            r1: [dn1.example.net, dn2.example.net]
            r2: [dn3.example.net]
            r9: [10.9.3.5]

        services:
          RS-3-2-1024k:
            system: hdfs-ec
            data: 3
            survive: {writes: [rack], reads: [rack], data: [rack]} # default requirement
            shards:
              blk_-9223372036854775776: [dn1.example.net, dn2.example.net, dn3.example.net, dn4.example.net]
              blk_-9223372036854775792: [10.9.3.5, dn1.example.net, dn2.example.net, dn3.example.net, dn4.example.net]
          RS-3-2-1024k-of-1:
            system: hdfs-ec
            data: 1
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              blk_-9223372036854775760: [dn1.example.net, dn3.example.net, dn4.example.net]
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              blk_1073741850: [dn1.example.net, dn3.example.net]
      stderr: |
        coded.txt: HDFS, hdfs fsck: 4 shards, 5 machines
        tree.txt: HDFS, hdfs dfsadmin: no more machines
        rest.csv: CSV, a table: 1 more machine
    - run: import only-files.txt
      exit: 1
      stderr: |
        only-files.txt:1:1: error[FL091] there are no blocks: run fsck with -files -blocks -racks
          |
        1 | /logs <dir>
          | ^~~~~~~~~~~
    - run: import only-blocks.txt
      exit: 1
      stderr: |
        only-blocks.txt:2:40: error[FL091] the datanodes of the blocks are missing: add -racks to fsck
          |
        2 | 0. BP-900100200-10.9.0.1-1700000000000:blk_1073741860_1036 len=10 Live_repl=3
          |                                        ^~~~~~~~~~~~~~
    - run: import cut.txt
      exit: 1
      stderr: |
        cut.txt:4:1: error[FL092] the text ends before fsck does
          |
        4 | 
          | ^
    - run: import --how hdfs
      exit: 0
      stdout: |
        hdfs fsck / -files -blocks -racks > blocks.txt
        hdfs dfsadmin -report > datanodes.txt
        faultline import blocks.txt datanodes.txt -o cluster.yaml

        datanodes.txt adds the names of hosts, and the datanodes that were down. 'hdfs dfsadmin -printTopology' also works.
        Blocks on the same datanodes are one shard with the name of the first block. For a shard for each block: --per block
        Erasure-coded blocks are a service for each policy.
        The namenodes are in neither output: add them as a service, with 'needs: {namenodes: down}'. Only if the report
        says that safe mode is on, there is a service 'namenode', which is stopped.

        Not imported: the files of blocks, namenodes, and journal nodes.

        Assumed settings, to save as another file for the import:
          (set -x; :
          echo policy $(hdfs ec -getPolicy -path DIRECTORY)
          echo dfs.namenode.replication.min $(hdfs getconf -confKey dfs.namenode.replication.min)
          echo dfs.datanode.synconclose $(hdfs getconf -confKey dfs.datanode.synconclose)
          ) > settings.txt 2>&1
    # blocks in the line of their file
    - run: import beside.txt
      exit: 0
      stdout: |
        # faultline import beside.txt
        faultline: 1
        title: HDFS, from beside.txt
        levels: [rack, datanode]

        topology:
          r1: [10.5.0.6, 10.5.0.7]
          r2: [10.5.0.8]

        services:
          blocks:
            system: hdfs
            survive: {writes: [datanode], reads: [datanode]} # default requirement
            shards:
              blk_1073741825: [10.5.0.6, 10.5.0.7]
              blk_1073741826: [10.5.0.6, 10.5.0.8]
              blk_1073741827: [10.5.0.7, 10.5.0.8]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-path:
            text: fsck checked only one path
            reading: more
            run: hdfs fsck / -files -blocks -racks
      stderr: |
        beside.txt: HDFS, hdfs fsck: 3 shards, 3 machines
        warning: fsck checked only one path: other files are missing (beside.txt:1)
    # a location without a host
    - run: import no-host.txt
      exit: 1
      stderr: |
        no-host.txt:1:72: error[FL091] the location has no host before the port
          |
        1 | 1. BP-1871-10.9.0.100-1738368000000:blk_1073741831_1007 len=134217728 [:9866, /r2/10.9.0.3:9866]
          |                                                                        ^~~~~

- name: import-hdfs-disks
  why: other files use the disk of hd3, too; the datanode that failed has no size
  fixture: import-hdfs-disks
  steps:
    - run: import blocks.txt report.txt
      exit: 0
      stdout: |
        # faultline import blocks.txt report.txt
        faultline: 1
        title: HDFS, from blocks.txt and report.txt
        levels: [rack, datanode]

        topology:
          r1: [hd1, hd2]
          r2: [hd3, hd4]
          r3: [hd5, hd6]

        services:
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              blk_1073741830: [hd1, hd3, hd4]
              blk_1073741831: [hd2, hd3, hd4]
              "blk_1073741832 and 1 more": [hd1, hd2, hd3]
              blk_1073741833: [hd1, hd4, hd6]
              blk_1073741834: [hd1, hd2, hd6]
              blk_1073741835: [hd3, hd4, hd6]

        scenarios:
          as-found:                           # down at the time of the export
            - kill hd5

        domains:                              # disks at the time of the export
          datanode: {capacity: 7.99TB}
          hd1: {used: 4.64TB}
          hd2: {used: 4.79TB}
          hd3: {used: 6.23TB}
          hd4: {used: 4.24TB}
          hd6: {used: 4.95TB}
      stderr: |
        blocks.txt: HDFS, hdfs fsck: 6 shards, 5 machines
        report.txt: HDFS, hdfs dfsadmin: 1 more machine
        note: hd5 was down when the export was made; scenario 'as-found' starts with it down (report.txt:121)
    - run: whatif --verbose blocks.txt report.txt kill hd1 then repair
      exit: 0
      stdout: |
        ok: as found, blocks keeps running.

          Service           Quorum         Now      Data  RPO  RTO
          blocks, 6 blocks  3 up, needs 1  running  safe  0    0

        pause: if hd1 fails, blocks pauses.

          Service                Quorum         Now       Data  RPO  RTO
          blocks, 4 of 6 blocks  2 up, needs 1  degraded  safe  0    75 s
          blocks, 2 of 6 blocks  3 up, needs 1  running   safe  0    0

          why:     blocks, 4 of 6 blocks  these are blk_1073741830, blk_1073741832 and 1 more, blk_1073741833 and blk_1073741830
                                          2 of 3 replicas are up
          pauses:  blocks, 4 of 6 blocks  75 s
                                          detect 75 s

        recovered: after 'repair', blocks keeps running.

          Service           Quorum         Now      Data  RPO  RTO
          blocks, 6 blocks  3 up, needs 1  running  safe  0    0

          repairs:  4 new replicas of blocks on hd2, hd4 and hd6
                    begins after 10 min 30 s, done after 7 h 45 min at the earliest
                    the fullest datanode is hd2: 60% before, 89% now
      stderr: |
        faultline: step 1 kills what was down in the exports; begin with 'heal' for everything up
