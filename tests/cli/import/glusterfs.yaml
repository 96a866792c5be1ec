- name: import-glusterfs
  fixture: import-glusterfs
  steps:
    - run: import volumes.txt peers.txt
      exit: 0
      stdout: |
        # faultline import volumes.txt peers.txt
        faultline: 1
        title: GlusterFS, from volumes.txt and peers.txt
        levels: [node]

        topology: [g1, g2, g3]

        services:
          gv0:
            system: glusterfs
            cluster.quorum-type: auto
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              gv0-replicate-0:
                - g1
                - g2
                - {at: g3, role: arbiter}
              gv0-replicate-1:
                - {at: g1, role: arbiter}
                - g2
                - g3
          old:
            system: glusterfs
            shards:
              old-client-0: [g1]
              old-client-1: [g2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop old
            - kill g3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          glusterfs-skipped:
            text: "1 dispersed volume was skipped: only replicas are read"
            reading: none
      stderr: |
        volumes.txt: GlusterFS, gluster volume info: 4 shards, 3 machines
        peers.txt: GlusterFS, gluster pool list: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: g3 was down when the export was made; scenario 'as-found' starts with it down (volumes.txt:12)
        note: 'old-client-0' and 1 more served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops them (volumes.txt:26)
        note: 1 dispersed volume was skipped: only replicas are read (volumes.txt:29)
    - run: import volumes.txt
      exit: 0
      stdout: |
        # faultline import volumes.txt
        faultline: 1
        title: GlusterFS, from volumes.txt
        levels: [node]

        topology: [g1, g2, g3]

        services:
          gv0:
            system: glusterfs
            cluster.quorum-type: auto
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              gv0-replicate-0:
                - g1
                - g2
                - {at: g3, role: arbiter}
              gv0-replicate-1:
                - {at: g1, role: arbiter}
                - g2
                - g3
          old:
            system: glusterfs
            shards:
              old-client-0: [g1]
              old-client-1: [g2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop old

        doubts:                               # what the exports leave unknown; remove what you have resolved
          glusterfs-skipped:
            text: "1 dispersed volume was skipped: only replicas are read"
            reading: none
          glusterfs-states:
            text: no output shows which GlusterFS machines are down
            reading: state
            machines: [g1, g2, g3]
            run: gluster pool list
      stderr: |
        volumes.txt: GlusterFS, gluster volume info: 4 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of GlusterFS that were down can count as up; this shows their states: gluster pool list (volumes.txt:2)
        note: 'old-client-0' and 1 more served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops them (volumes.txt:26)
        note: 1 dispersed volume was skipped: only replicas are read (volumes.txt:29)
    - run: import peers.txt
      exit: 0
      stdout: |
        # faultline import peers.txt
        faultline: 1
        title: GlusterFS, from peers.txt
        levels: [node]

        topology: [g2, g3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill g3
      stderr: |
        peers.txt: GlusterFS, gluster pool list: 2 machines
        note: g3 was down when the export was made; scenario 'as-found' starts with it down (peers.txt:3)
    - run: import cut.txt volumes.txt
      exit: 1
      stderr: |
        volumes.txt: GlusterFS, gluster volume info: 4 shards, 3 machines
        cut.txt:2:1: error[FL091] a peer must have a host, and be Connected or Disconnected
          |
        2 | 3f8e0a0c g2
          | ^~~~~~~~~~~
    - run: import --how glusterfs
      exit: 0
      stdout: |
        gluster volume info > volumes.txt
        gluster pool list > peers.txt
        faultline import volumes.txt peers.txt -o cluster.yaml

        Run them on any machine of the pool that is up, as root. peers.txt adds which machines were down.

        Not imported: dispersed volumes, settings of clients, and locations.

        Assumed settings, to save as another file for the import:
          (set -x; :
          gluster volume get VOLUME cluster.quorum-type
          gluster volume get VOLUME network.ping-timeout
          ) > settings.txt 2>&1
