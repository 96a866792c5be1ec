- name: import-glusterfs
  fixture: import-glusterfs
  steps:
    - run: import volumes.txt peers.txt
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: GlusterFS, from volumes.txt and peers.txt
        levels: [node]
        topology: [g1, g2, g3]
        services:
          gv0:
            system: glusterfs
            cluster.quorum-type: auto
            survive: {writes: [node], reads: [node], data: [node]}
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
          as-found:
            - stop old
            - kill g3
        doubts:
          glusterfs-skipped:
            reading: none
      mentions: |
        4 3 | g3 as-found 12 | old-client-0 1 as-found 26 | 1 29 | 1
      says: |
        volumes.txt: GlusterFS, gluster volume info: 4 shards, 3 machines
        peers.txt: GlusterFS, gluster pool list: no more machines
        note: 1 dispersed volume was skipped: only replicas are read (volumes.txt:29)
        text: "1 dispersed volume was skipped: only replicas are read"
    - run: import volumes.txt
      exit: 0
      facts: |
        printed: note*3 warning
        faultline: 1
        title: GlusterFS, from volumes.txt
        levels: [node]
        topology: [g1, g2, g3]
        services:
          gv0:
            system: glusterfs
            cluster.quorum-type: auto
            survive: {writes: [node], reads: [node], data: [node]}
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
          as-found:
            - stop old
        doubts:
          glusterfs-skipped:
            reading: none
          glusterfs-states:
            reading: state
            machines: [g1, g2, g3]
            run: gluster pool list
      mentions: |
        4 3 | 2 | old-client-0 1 as-found 26 | 1 29 | 1
      says: |
        warning: machines of GlusterFS that were down can count as up; this shows their states: gluster pool list (volumes.txt:2)
        text: no output shows which GlusterFS machines are down
    - run: import peers.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: GlusterFS, from peers.txt
        levels: [node]
        topology: [g2, g3]
        scenarios:
          as-found:
            - kill g3
      mentions: |
        2 | g3 as-found 3
    - run: import cut.txt volumes.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        4 3
      says: |
        a peer must have a host, and be Connected or Disconnected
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
