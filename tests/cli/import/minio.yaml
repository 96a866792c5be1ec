- name: import-minio
  fixture: import-minio
  steps:
    # a server and a drive that are offline; an old release, which does not tell the sets
    - run: import info.json
      exit: 0
      stdout: |
        # faultline import info.json
        faultline: 1
        title: MinIO, from info.json
        levels: [host, drive]

        topology:
          store1.example.net: [store1-d1, store1-d2]
          store2.example.net: [store2-d1, store2-d2]

        services:
          sets:
            system: minio
            data: 2
            survive: {writes: [drive], reads: [drive], data: [drive]} # default requirement
            shards:
              pool-0-set-0: [store1-d1, store1-d2, store2-d1, store2-d2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store1-d2 store2-d1 store2-d2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          minio-minority:
            text: only members without a majority say that store1-d2, store2-d1 and store2-d2 are down
            reading: state
            machines: [store1-d2, store2-d1, store2-d2]
            fix: ask another member, or check whether these run
          minio-other-side:
            text: store1-d2, store2-d1 and store2-d2 may be the majority that still works
            reading: more
            machines: [store1-d2, store2-d1, store2-d2]
            fix: ask one of them
      stderr: |
        info.json: MinIO, mc admin info: 1 shard, 4 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: store1-d2, store2-d1, store2-d2 were down when the export was made; scenario 'as-found' starts with them down (info.json:29)
    - run: import old.json
      exit: 1
      stderr: |
        old.json:1:150: error[FL091] a drive must have 'set_index', which MinIO prints since 2022, in info.servers[0]
          |
        1 | ... [{"endpoint": "play", "state": "ok", "disks": [{"path": "/a", "state": "ok"}, {"path": "/b", "state": "ok"}]}]}...
          |                                                    ^
    # a server that tells nothing of its drives
    - run: import fewer.json
      exit: 0
      stdout: |
        # faultline import fewer.json
        faultline: 1
        title: MinIO, from fewer.json
        levels: [host, drive]

        topology:
          store1.example.net: [store1-d1, store1-d2]

        services:                             # no default requirement: no level has three domains
          sets:
            system: minio
            data: 2
            shards:
              pool-0-set-0: [store1-d1, store1-d2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store1-d2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          minio-drives:
            text: 2 drives are counted but not listed
            reading: more
            run: mc admin info --json ALIAS
          state-store1-d2:
            text: only members without a majority say that store1-d2 is down
            reading: state
            machines: [store1-d2]
            fix: ask another member, or check whether these run
      stderr: |
        fewer.json: MinIO, mc admin info: 1 shard, 2 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: store1-d2 was down when the export was made; scenario 'as-found' starts with it down (fewer.json:28)
        warning: 2 drives are counted but not listed, so their sets are imported without them (fewer.json:1)
    # the sizes of drives; one that is offline has none
    - run: import sizes.json
      exit: 0
      stdout: |
        # faultline import sizes.json
        faultline: 1
        title: MinIO, from sizes.json
        levels: [host, drive]

        topology:
          store1.example.net: [store1-d1]
          store2.example.net: [store2-d1]
          store3.example.net: [store3-d1]
          store4.example.net: [store4-d1]

        services:
          sets:
            system: minio
            data: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              pool-0-set-0: [store1-d1, store2-d1, store3-d1, store4-d1]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store4-d1

        domains:                              # disks at the time of the export
          drive: {capacity: 10TB}
          store1-d1: {used: 5TB}
          store2-d1: {used: 6TB}
          store3-d1: {used: 7TB}
      stderr: |
        sizes.json: MinIO, mc admin info: 1 shard, 4 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: store4-d1 was down when the export was made; scenario 'as-found' starts with it down (sizes.json:5)
    # sites that replicate each other; the drives of a deployment are in its site
    - run: import sites.json
      exit: 0
      stdout: |
        # faultline import sites.json
        faultline: 1
        title: MinIO, from sites.json
        levels: [dc, host, drive]

        topology:
          north:
            s3.north.example.net: [north-site]
          south:
            s3.south.example.net: [south-site]

        services:                             # no default requirement: no level has three domains
          sites:
            system: minio-site-replication
            replicas: [north-site, south-site]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          minio-sites:
            text: sites.json doesn't show whether north-site and south-site are up
            reading: state
            machines: [north-site, south-site]
            fix: see 'mc admin replicate status ALIAS'
      stderr: |
        sites.json: MinIO, mc admin replicate info: 1 shard, 2 machines
        warning: sites.json doesn't show whether north-site and south-site are up (sites.json:2)
    - run: import info.json sites.json
      exit: 0
      stdout: |
        # faultline import info.json sites.json
        faultline: 1
        title: MinIO, from info.json and sites.json
        levels: [dc, host, drive]

        topology:
          north:
            s3.north.example.net: [north-site]
            store1.example.net: [store1-d1, store1-d2]
            store2.example.net: [store2-d1, store2-d2]
          south:
            s3.south.example.net: [south-site]

        services:
          sets:
            system: minio
            data: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              pool-0-set-0: [store1-d1, store1-d2, store2-d1, store2-d2]
          sites:
            system: minio-site-replication
            survive: {writes: [host], reads: [host]} # default requirement
            replicas: [north-site, south-site]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store1-d2 store2-d1 store2-d2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          minio-sites:
            text: sites.json doesn't show whether north-site and south-site are up
            reading: state
            machines: [north-site, south-site]
            fix: see 'mc admin replicate status ALIAS'
          minio-minority:
            text: only members without a majority say that store1-d2, store2-d1 and store2-d2 are down
            reading: state
            machines: [store1-d2, store2-d1, store2-d2]
            fix: ask another member, or check whether these run
      stderr: |
        info.json: MinIO, mc admin info: 1 shard, 4 machines
        sites.json: MinIO, mc admin replicate info: 1 shard, 2 machines
        note: store1-d2, store2-d1, store2-d2 were down when the export was made; scenario 'as-found' starts with them down (info.json:29)
        warning: sites.json doesn't show whether north-site and south-site are up (sites.json:2)

- name: import-minio-offline
  fixture: import-minio-offline
  steps:
    # an offline server: its drives have no path; a drive that heals, and an empty one
    - run: import offline.json
      exit: 0
      stdout: |
        # faultline import offline.json
        faultline: 1
        title: MinIO, from offline.json
        levels: [host, drive]

        topology:
          store1.example.net: [store1-mnt-disk1-data, store1-mnt-disk2-data]
          store2.example.net: [store2-mnt-disk1-data, store2-mnt-disk2-data]
          store3.example.net: [store3-mnt-disk1-data, store3-mnt-disk2-data]
          store4.example.net: [store4-mnt-disk1-data, store4-mnt-disk2-data]

        services:
          sets:
            system: minio
            data: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              pool-0-set-0: [store1-mnt-disk1-data, store2-mnt-disk1-data, store3-mnt-disk1-data, store4-mnt-disk1-data]
              pool-0-set-1: [store1-mnt-disk2-data, store2-mnt-disk2-data, store3-mnt-disk2-data, store4-mnt-disk2-data]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store2-mnt-disk2-data store4-mnt-disk1-data store4-mnt-disk2-data
      stderr: |
        offline.json: MinIO, mc admin info: 2 shards, 8 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: store2-mnt-disk2-data, store4-mnt-disk1-data, store4-mnt-disk2-data were down when the export was made; scenario 'as-found' starts with them down (offline.json:7)
        note: 1 replica was not in sync yet, but its shard needs it for a majority, so it counts as in sync (offline.json:3)
    # an older release doesn't say in which sets the drives of an offline server are
    - run: import old.json
      exit: 0
      stdout: |
        # faultline import old.json
        faultline: 1
        title: MinIO, from old.json
        levels: [host, drive]

        topology:
          store1.example.net: [store1-mnt-disk1-data, store1-mnt-disk2-data]
          store2.example.net: [store2-mnt-disk1-data, store2-mnt-disk2-data]
          store3.example.net: [store3-mnt-disk1-data, store3-mnt-disk2-data]

        services:
          sets:
            system: minio
            data: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              pool-0-set-0: [store1-mnt-disk1-data, store2-mnt-disk1-data, store3-mnt-disk1-data]
              pool-0-set-1: [store1-mnt-disk2-data, store2-mnt-disk2-data, store3-mnt-disk2-data]

        scenarios:
          as-found:                           # down at the time of the export
            - stop sets/pool-0-set-0 store3-mnt-disk1-data
            - kill store2-mnt-disk2-data

        doubts:                               # what the exports leave unknown; remove what you have resolved
          minio-sets:
            text: 2 offline drives don't say which sets they are in
            reading: more
            fix: ask again when all servers are online
      stderr: |
        old.json: MinIO, mc admin info: 2 shards, 6 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: store2-mnt-disk2-data was down when the export was made; scenario 'as-found' starts with it down (old.json:7)
        note: 1 of 6 replicas were up but not in sync, and are stopped in scenario 'as-found'
        warning: 2 offline drives don't say which sets they are in, so these sets are imported without them (old.json:12)
    - run: import one-set.json
      exit: 0
      stdout: |
        # faultline import one-set.json
        faultline: 1
        title: MinIO, from one-set.json
        levels: [host, drive]

        topology:
          store1.example.net: [store1-data]
          store2.example.net: [store2-data]
          store3.example.net: [store3-data]
          store4.example.net: [store4-data]

        services:
          sets:
            system: minio
            data: 2
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            shards:
              pool-0-set-0: [store1-data, store2-data, store3-data, store4-data]

        scenarios:
          as-found:                           # down at the time of the export
            - kill store4-data
      stderr: |
        one-set.json: MinIO, mc admin info: 1 shard, 4 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: store4-data was down when the export was made; scenario 'as-found' starts with it down (one-set.json:9)
        note: 1 replica was not in sync yet, but its shard needs it for a majority, so it counts as in sync (one-set.json:3)
