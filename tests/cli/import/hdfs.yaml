- name: import-hdfs
  fixture: import-hdfs
  steps:
    # blocks with racks: two on the same datanodes, one with a copy too few, one without any, one erasure-coded without the line of its file
    - run: import blocks.txt
      exit: 0
      facts: |
        printed: note*2 warning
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
            survive: {writes: [rack], reads: [rack], min_replicas: 2}
            shards:
              "blk_1073741829 and 1 more": [10.9.1.1, 10.9.2.3, 10.9.3.4]
              blk_1073741833: [10.9.1.1, 10.9.1.2]
              blk_1073741834: [unassigned]
        scenarios:
          as-found:
            - kill unassigned
        doubts:
          hdfs-skipped:
            reading: none
          hdfs-policies:
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        3 4 | 1 8 | 1 15 | 1 13 | 1 | 1 | 1
      says: |
        blocks.txt: HDFS, hdfs fsck: 3 shards, 4 machines
        note: 1 block has fewer replicas than its file asks for (blocks.txt:8)
        warning: 1 block is erasure-coded, and is skipped: add -files to fsck, which prints the policy (blocks.txt:15)
        text: 1 block has fewer replicas than its file asks for
        text: 1 block is erasure-coded with an unknown policy
    - run: import blocks.txt report.txt
      exit: 0
      facts: |
        printed: note*4 warning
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
            survive: {writes: [rack], reads: [rack], min_replicas: 2}
            shards:
              "blk_1073741829 and 1 more": [dn1, dn3, dn4]
              blk_1073741833: [dn1, dn2]
              blk_1073741834: [dn2]
        scenarios:
          as-found:
            - kill dn2
        domains:
          datanode: {capacity: 1TB}
        doubts:
          hdfs-skipped:
            reading: none
          hdfs-policies:
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            reading: none
            machines: [dn2]
          state-dn2:
            reading: state
            machines: [dn2]
      mentions: |
        3 4 | dn2 as-found 12 | 1 8 | 1 15 | 1 13 | dn2 12 | 1 | 1 | 1 | dn2
      says: |
        report.txt: HDFS, hdfs dfsadmin: no more machines
    - run: import blocks.txt tree.txt --per block
      exit: 0
      facts: |
        printed: note*2 warning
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
            survive: {writes: [rack], reads: [rack], min_replicas: 2}
            shards:
              blk_1073741829: [dn1, dn3, dn4]
              blk_1073741831: [dn1, dn3, dn4]
              blk_1073741833: [dn1, dn2]
              blk_1073741834: [unassigned]
        scenarios:
          as-found:
            - kill unassigned
        doubts:
          hdfs-skipped:
            reading: none
          hdfs-policies:
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        4 4 | 1 8 | 1 15 | 1 13 | 1 | 1 | 1
    - run: import report.txt blocks.txt --only 'blk_1073741829*'
      exit: 0
      facts: |
        printed: note*4 warning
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
            survive: {writes: [rack], reads: [rack]}
            shards:
              "blk_1073741829 and 1 more": [dn1, dn3, dn4]
        scenarios:
          as-found:
            - kill dn2
        domains:
          datanode: {capacity: 1TB}
        doubts:
          hdfs-skipped:
            reading: none
          hdfs-policies:
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-lost:
            reading: none
            machines: [dn2]
          state-dn2:
            reading: state
            machines: [dn2]
      mentions: |
        4 | 3 | dn2 as-found 38 | 1 8 | 1 15 | 1 13 | dn2 38 | 1 | 1 | 1 | dn2
      says: |
        report.txt: HDFS, hdfs dfsadmin: 4 machines
    - run: import storages.txt tree.txt
      exit: 0
      facts: |
        printed: note warning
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
            survive: {writes: [rack], reads: [rack]}
            shards:
              blk_1073741840: [dn1, dn3, dn4]
              blk_1073741841: [dn2, dn3, dn4]
        doubts:
          hdfs-path:
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-replicas:
            reading: more
            run: hdfs fsck / -files -blocks -racks -replicaDetails
      mentions: |
        2 4 | 1 | 1 4 | 1
      says: |
        warning: fsck checked only one path: other files are missing (storages.txt:1)
        note: 1 block has replicas that do not count, but all are imported: add -replicaDetails to fsck (storages.txt:4)
        text: fsck checked only one path
        text: 1 block has replicas that don't count, and fsck doesn't say which
    - run: import storages.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: HDFS, from storages.txt
        levels: [datanode]
        topology: [10.9.1.1, 10.9.1.2, 10.9.2.3, 10.9.3.4]
        services:
          blocks:
            system: hdfs
            survive: {writes: [datanode], reads: [datanode]}
            shards:
              blk_1073741840: [10.9.1.1, 10.9.2.3, 10.9.3.4]
              blk_1073741841: [10.9.1.2, 10.9.2.3, 10.9.3.4]
        doubts:
          hdfs-path:
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-replicas:
            reading: more
            run: hdfs fsck / -files -blocks -racks -replicaDetails
      mentions: |
        2 4 | 1 | 1 4 | 1
    - run: import details.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: HDFS, from details.txt
        levels: [datanode]
        topology: [10.9.1.1, 10.9.1.2, 10.9.2.3]
        services:
          blocks:
            system: hdfs
            survive: {writes: [datanode], reads: [datanode], min_replicas: 2}
            shards:
              blk_1073741850: [10.9.1.1, 10.9.2.3]
              blk_1073741851: [10.9.1.2]
        scenarios:
          as-found:
            - stop blocks/blk_1073741851 10.9.1.2
        doubts:
          hdfs-skipped:
            reading: none
      mentions: |
        2 3 | blk_1073741851 as-found 3 | 1 2 | 1
      says: |
        note: 1 replica is corrupt, in excess or on a decommissioned datanode, and is skipped (details.txt:2)
        text: 1 replica is corrupt, in excess or on a decommissioned datanode, and is skipped
    # files in shards, one with a single cell
    - run: import coded.txt tree.txt
      exit: 1
      facts: |
        printed: error[FL093]
      mentions: |
        4 5 | 10.9.3.5 | 10.9.3.5
    # a datanode without a name, and one in maintenance
    - run: import storages.txt maintenance.txt --topology rest.csv
      exit: 0
      facts: |
        printed: note*3 warning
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
            survive: {writes: [rack], reads: [rack]}
            shards:
              blk_1073741840: [10.9.1.1, 10.9.3.4, dn3.example.net]
              blk_1073741841: [10.9.3.4, dn2.example.net, dn3.example.net]
        scenarios:
          as-found:
            - kill dn2.example.net
        doubts:
          hdfs-path:
            reading: more
            run: hdfs fsck / -files -blocks -racks
          hdfs-replicas:
            reading: more
            run: hdfs fsck / -files -blocks -racks -replicaDetails
          state-dn2.example.net:
            reading: state
            machines: [dn2.example.net]
      mentions: |
        2 4 | 1 | dn2.example.net as-found 4 | 1 | 1 4 | dn2.example.net 4 | 1 | dn2.example.net
    - run: import coded.txt tree.txt --topology rest.csv
      exit: 0
      facts: |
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
            survive: {writes: [rack], reads: [rack], data: [rack]}
            shards:
              blk_-9223372036854775776: [dn1.example.net, dn2.example.net, dn3.example.net, dn4.example.net]
              blk_-9223372036854775792: [10.9.3.5, dn1.example.net, dn2.example.net, dn3.example.net, dn4.example.net]
          RS-3-2-1024k-of-1:
            system: hdfs-ec
            data: 1
            survive: {writes: [rack], reads: [rack]}
            shards:
              blk_-9223372036854775760: [dn1.example.net, dn3.example.net, dn4.example.net]
          blocks:
            system: hdfs
            survive: {writes: [rack], reads: [rack]}
            shards:
              blk_1073741850: [dn1.example.net, dn3.example.net]
      mentions: |
        4 5 | 1
    - run: import only-files.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        there are no blocks: run fsck with -files -blocks -racks
    - run: import only-blocks.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        the datanodes of the blocks are missing: add -racks to fsck
    - run: import cut.txt
      exit: 1
      facts: |
        printed: error[FL092]
      says: |
        the text ends before fsck does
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
      facts: |
        printed: warning
        faultline: 1
        title: HDFS, from beside.txt
        levels: [rack, datanode]
        topology:
          r1: [10.5.0.6, 10.5.0.7]
          r2: [10.5.0.8]
        services:
          blocks:
            system: hdfs
            survive: {writes: [datanode], reads: [datanode]}
            shards:
              blk_1073741825: [10.5.0.6, 10.5.0.7]
              blk_1073741826: [10.5.0.6, 10.5.0.8]
              blk_1073741827: [10.5.0.7, 10.5.0.8]
        doubts:
          hdfs-path:
            reading: more
            run: hdfs fsck / -files -blocks -racks
      mentions: |
        3 3 | 1
    # a location without a host
    - run: import no-host.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        the location has no host before the port

- name: import-hdfs-disks
  why: other files use the disk of hd3, too; the datanode that failed has no size
  fixture: import-hdfs-disks
  steps:
    - run: import blocks.txt report.txt
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [rack], reads: [rack]}
            shards:
              blk_1073741830: [hd1, hd3, hd4]
              blk_1073741831: [hd2, hd3, hd4]
              "blk_1073741832 and 1 more": [hd1, hd2, hd3]
              blk_1073741833: [hd1, hd4, hd6]
              blk_1073741834: [hd1, hd2, hd6]
              blk_1073741835: [hd3, hd4, hd6]
        scenarios:
          as-found:
            - kill hd5
        domains:
          datanode: {capacity: 7.99TB}
          hd1: {used: 4.64TB}
          hd2: {used: 4.79TB}
          hd3: {used: 6.23TB}
          hd4: {used: 4.24TB}
          hd6: {used: 4.95TB}
      mentions: |
        6 5 | 1 | hd5 as-found 121
      says: |
        report.txt: HDFS, hdfs dfsadmin: 1 more machine
    - run: whatif --verbose blocks.txt report.txt kill hd1 then repair
      exit: 0
      facts: |
        killed=/r1/hd1,/r3/hd5 leaders={votes=0}
        services: name=blocks status=ok
        repair: fullest={domain=/r1/hd2 before=0.599499 now=0.889862}
          services: name=blocks replicas=4 bytes=4640000000000 machines=3 begins_s=630 done_s=27924.1
        groups: service=blocks name=blk_1073741830,blk_1073741833 replicas=3 added=/r1/hd2 removed=/r1/hd1 live=3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=blocks name=blk_1073741831,blk_1073741835 replicas=3 live=3 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=blocks name="blk_1073741832 and 1 more" replicas=3 added=/r3/hd6 removed=/r1/hd1 live=3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=blocks name=blk_1073741834 replicas=3 added=/r2/hd4 removed=/r1/hd1 live=3 status=ok writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
      mentions: |
        1 heal | blocks | blocks 6 blocks 3 1 0 0 | hd1 blocks | blocks 4 6 blocks 2 1 0 75s | blocks 2 6 blocks 3 1 0 0
        blocks 4 6 blocks blk_1073741830 blk_1073741832 1 blk_1073741833 blk_1073741834 | 2 3 | blocks 4 6 blocks 75s | 75s | repair blocks
        blocks 6 blocks 3 1 0 0 | 4 blocks hd2 hd4 hd6 | 10min 30s 7h 45min | hd2 60% 89%
      says: |
        the fullest datanode is hd2: 60% before, 89% now
