- name: import-minio
  fixture: import-minio
  steps:
    # a server and a drive that are offline; an old release, which does not tell the sets
    - run: import info.json
      exit: 0
      facts: |
        printed: note*2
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
            survive: {writes: [drive], reads: [drive], data: [drive]}
            shards:
              pool-0-set-0: [store1-d1, store1-d2, store2-d1, store2-d2]
        scenarios:
          as-found:
            - kill store1-d2 store2-d1 store2-d2
        doubts:
          minio-minority:
            reading: state
            machines: [store1-d2, store2-d1, store2-d2]
          minio-other-side:
            reading: more
            machines: [store1-d2, store2-d1, store2-d2]
      mentions: |
        1 4 | store1-d2 store2-d1 store2-d2 as-found 29 | store1-d2 store2-d1 store2-d2 | store1-d2 store2-d1 store2-d2
      says: |
        info.json: MinIO, mc admin info: 1 shard, 4 machines
    - run: import old.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        set_index 2022 0
      says: |
        a drive must have 'set_index', which MinIO prints since 2022, in info.servers[0]
    # a server that tells nothing of its drives
    - run: import fewer.json
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: MinIO, from fewer.json
        levels: [host, drive]
        topology:
          store1.example.net: [store1-d1, store1-d2]
        services:
          sets:
            system: minio
            data: 2
            shards:
              pool-0-set-0: [store1-d1, store1-d2]
        scenarios:
          as-found:
            - kill store1-d2
        doubts:
          minio-drives:
            reading: more
            run: mc admin info --json ALIAS
          state-store1-d2:
            reading: state
            machines: [store1-d2]
      mentions: |
        1 2 | store1-d2 as-found 28 | 2 1 | 2 | store1-d2
      says: |
        warning: 2 drives are counted but not listed, so their sets are imported without them (fewer.json:1)
        text: 2 drives are counted but not listed
    # the sizes of drives; one that is offline has none
    - run: import sizes.json
      exit: 0
      facts: |
        printed: note*2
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
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              pool-0-set-0: [store1-d1, store2-d1, store3-d1, store4-d1]
        scenarios:
          as-found:
            - kill store4-d1
        domains:
          drive: {capacity: 10TB}
          store1-d1: {used: 5TB}
          store2-d1: {used: 6TB}
          store3-d1: {used: 7TB}
      mentions: |
        1 4 | store4-d1 as-found 5
    # sites that replicate each other; the drives of a deployment are in its site
    - run: import sites.json
      exit: 0
      facts: |
        printed: warning
        faultline: 1
        title: MinIO, from sites.json
        levels: [dc, host, drive]
        topology:
          north:
            s3.north.example.net: [north-site]
          south:
            s3.south.example.net: [south-site]
        services:
          sites:
            system: minio-site-replication
            replicas: [north-site, south-site]
        doubts:
          minio-sites:
            reading: state
            machines: [north-site, south-site]
      mentions: |
        1 2 | north-site south-site 2 | north-site south-site
      says: |
        sites.json: MinIO, mc admin replicate info: 1 shard, 2 machines
        warning: sites.json doesn't show whether north-site and south-site are up (sites.json:2)
        fix: see 'mc admin replicate status ALIAS'
    - run: import info.json sites.json
      exit: 0
      facts: |
        printed: note warning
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
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              pool-0-set-0: [store1-d1, store1-d2, store2-d1, store2-d2]
          sites:
            system: minio-site-replication
            survive: {writes: [host], reads: [host]}
            replicas: [north-site, south-site]
        scenarios:
          as-found:
            - kill store1-d2 store2-d1 store2-d2
        doubts:
          minio-sites:
            reading: state
            machines: [north-site, south-site]
          minio-minority:
            reading: state
            machines: [store1-d2, store2-d1, store2-d2]
      mentions: |
        1 4 | 1 2 | store1-d2 store2-d1 store2-d2 as-found 29 | north-site south-site 2 | north-site south-site
        store1-d2 store2-d1 store2-d2

- name: import-minio-offline
  fixture: import-minio-offline
  steps:
    # an offline server: its drives have no path; a drive that heals, and an empty one
    - run: import offline.json
      exit: 0
      facts: |
        printed: note*3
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
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              pool-0-set-0: [store1-mnt-disk1-data, store2-mnt-disk1-data, store3-mnt-disk1-data, store4-mnt-disk1-data]
              pool-0-set-1: [store1-mnt-disk2-data, store2-mnt-disk2-data, store3-mnt-disk2-data, store4-mnt-disk2-data]
        scenarios:
          as-found:
            - kill store2-mnt-disk2-data store4-mnt-disk1-data store4-mnt-disk2-data
      mentions: |
        2 8 | store2-mnt-disk2-data store4-mnt-disk1-data store4-mnt-disk2-data as-found 7 | 1 3
      says: |
        note: 1 replica was not in sync yet, but its shard needs it for a majority, so it counts as in sync (offline.json:3)
    # an older release doesn't say in which sets the drives of an offline server are
    - run: import old.json
      exit: 0
      facts: |
        printed: note*3 warning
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
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              pool-0-set-0: [store1-mnt-disk1-data, store2-mnt-disk1-data, store3-mnt-disk1-data]
              pool-0-set-1: [store1-mnt-disk2-data, store2-mnt-disk2-data, store3-mnt-disk2-data]
        scenarios:
          as-found:
            - stop sets/pool-0-set-0 store3-mnt-disk1-data
            - kill store2-mnt-disk2-data
        doubts:
          minio-sets:
            reading: more
      mentions: |
        2 6 | store2-mnt-disk2-data as-found 7 | 1 6 as-found | 2 12 | 2
      says: |
        warning: 2 offline drives don't say which sets they are in, so these sets are imported without them (old.json:12)
        text: 2 offline drives don't say which sets they are in
        fix: ask again when all servers are online
    - run: import one-set.json
      exit: 0
      facts: |
        printed: note*3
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
            survive: {writes: [host], reads: [host], data: [host]}
            shards:
              pool-0-set-0: [store1-data, store2-data, store3-data, store4-data]
        scenarios:
          as-found:
            - kill store4-data
      mentions: |
        1 4 | store4-data as-found 9 | 1 3
