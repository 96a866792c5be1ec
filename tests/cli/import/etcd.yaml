- name: import-etcd
  fixture: import-etcd
  steps:
    # a member that never started votes, and is down; a learner; two on one host
    - run: import members.json
      exit: 0
      stdout: |
        # faultline import members.json
        faultline: 1
        title: etcd, from members.json
        levels: [host, member]

        topology:
          10.1.0.11: [k1]
          10.1.0.13: [k3, k3-new]
          fd00::12: [member-ffffffffffffffff]

        services:
          etcd:
            system: etcd
            survive: {writes: [host], reads: [host], data: [host]} # default requirement
            replicas:
              - k1
              - k3
              - {at: k3-new, role: learner}
              - member-ffffffffffffffff

        scenarios:
          as-found:                           # down at the time of the export
            - kill member-ffffffffffffffff

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [k1, k3, k3-new]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 4 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: member-ffffffffffffffff was down when the export was made; scenario 'as-found' starts with it down (members.json:4)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (members.json:1)
    - run: import old.json --service configuration
      exit: 0
      stdout: |
        # faultline import old.json --service configuration
        faultline: 1
        title: etcd, from old.json
        levels: [member]

        topology: [k1, member-ade526d28b1f92f7]

        services:                             # no default requirement: no level has three domains
          configuration:
            system: etcd
            replicas: [k1, member-ade526d28b1f92f7]

        scenarios:
          as-found:                           # down at the time of the export
            - kill member-ade526d28b1f92f7

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-k1:
            text: no output shows which etcd machines are down
            reading: state
            machines: [k1]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        old.json: etcd, etcdctl member list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: member-ade526d28b1f92f7 was down when the export was made; scenario 'as-found' starts with it down (old.json:1)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (old.json:1)
    - run: import members.json --topology machines.csv
      exit: 0
      stdout: |
        # faultline import members.json --topology machines.csv
        faultline: 1
        title: etcd and CSV, from members.json and machines.csv
        levels: [az, host, member]

        topology:
          zone-a:
            10.1.0.11: [k1]
          zone-b:
            fd00::12: [member-ffffffffffffffff]
          zone-c:
            10.1.0.13: [k3, k3-new]

        services:
          etcd:
            system: etcd
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas:
              - k1
              - k3
              - {at: k3-new, role: learner}
              - member-ffffffffffffffff

        scenarios:
          as-found:                           # down at the time of the export
            - kill member-ffffffffffffffff

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [k1, k3, k3-new]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 4 machines
        machines.csv: CSV, a table: no more machines
        note: member-ffffffffffffffff was down when the export was made; scenario 'as-found' starts with it down (members.json:4)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (members.json:1)
    # for people, as lines and as a table
    - run: import lines.txt
      exit: 0
      stdout: |
        # faultline import lines.txt
        faultline: 1
        title: etcd, from lines.txt
        levels: [member]

        topology: [k1, k3, member-91bc3c398fb3c146]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas:
              - k1
              - {at: k3, role: learner}
              - member-91bc3c398fb3c146

        scenarios:
          as-found:                           # down at the time of the export
            - kill member-91bc3c398fb3c146

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [k1, k3]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        lines.txt: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: member-91bc3c398fb3c146 was down when the export was made; scenario 'as-found' starts with it down (lines.txt:2)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (lines.txt:1)
    - run: import table.txt
      exit: 0
      stdout: |
        # faultline import table.txt
        faultline: 1
        title: etcd, from table.txt
        levels: [member]

        topology: [k1, k3, member-91bc3c398fb3c146]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas:
              - k1
              - {at: k3, role: learner}
              - member-91bc3c398fb3c146

        scenarios:
          as-found:                           # down at the time of the export
            - kill member-91bc3c398fb3c146

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [k1, k3]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        table.txt: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: member-91bc3c398fb3c146 was down when the export was made; scenario 'as-found' starts with it down (table.txt:5)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (table.txt:1)

- name: import-etcd-down
  fixture: import-etcd-down
  steps:
    # messages about members that don't answer, above or below each format
    - run: import members.json status.json
      exit: 0
      stdout: |
        # faultline import members.json status.json
        faultline: 1
        title: etcd, from members.json and status.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [mars, earth, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - kill earth
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        status.json: etcd, etcdctl endpoint status: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: earth was down when the export was made; scenario 'as-found' starts with it down (members.json:3)
    - run: import lines.txt members.json
      exit: 0
      stdout: |
        # faultline import lines.txt members.json
        faultline: 1
        title: etcd, from lines.txt and members.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [mars, earth, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - kill earth
      stderr: |
        lines.txt: etcd, etcdctl endpoint status: 1 shard, 3 machines
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: earth was down when the export was made; scenario 'as-found' starts with it down (members.json:3)
    # the same members, asked for their health; a member with two addresses answers at one of them
    - run: import members.json health.json
      exit: 0
      stdout: |
        # faultline import members.json health.json
        faultline: 1
        title: etcd, from members.json and health.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - kill earth
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        health.json: etcd, etcdctl endpoint health: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: earth was down when the export was made; scenario 'as-found' starts with it down (members.json:3)
    - run: import health.txt members.json
      exit: 0
      stdout: |
        # faultline import health.txt members.json
        faultline: 1
        title: etcd, from health.txt and members.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - kill earth
      stderr: |
        health.txt: etcd, etcdctl endpoint health: 1 shard, 3 machines
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: earth was down when the export was made; scenario 'as-found' starts with it down (members.json:3)
    - run: import members.json health-table.txt
      exit: 0
      stdout: |
        # faultline import members.json health-table.txt
        faultline: 1
        title: etcd, from members.json and health-table.txt
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - kill earth
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        health-table.txt: etcd, etcdctl endpoint health: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: earth was down when the export was made; scenario 'as-found' starts with it down (members.json:3)
    - run: import health-fields.txt
      exit: 0
      stdout: |
        # faultline import health-fields.txt
        faultline: 1
        title: etcd, from health-fields.txt
        levels: [member]

        topology: [10.2.0.1, 10.2.0.2, 10.2.0.3]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [10.2.0.1, 10.2.0.2, 10.2.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.2.0.3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-members:
            text: health-fields.txt lacks the members that didn't answer
            reading: more
            run: etcdctl member list -w json
      stderr: |
        health-fields.txt: etcd, etcdctl endpoint health: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.2.0.3 was down when the export was made; scenario 'as-found' starts with it down (health-fields.txt:11)
        warning: members that did not answer can be missing: add the output of 'etcdctl member list -w json' (health-fields.txt:1)
    - run: import members.json health-version-2.txt
      exit: 0
      stdout: |
        # faultline import members.json health-version-2.txt
        faultline: 1
        title: etcd, from members.json and health-version-2.txt
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - kill earth
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        health-version-2.txt: etcd, etcdctl endpoint health: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: earth was down when the export was made; scenario 'as-found' starts with it down (members.json:3)
    # one endpoint: nothing is known about the others
    - run: import members.json one.json
      exit: 0
      stdout: |
        # faultline import members.json one.json
        faultline: 1
        title: etcd, from members.json and one.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: the state of only one member is known
            reading: state
            machines: [earth, mars]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        one.json: etcd, etcdctl endpoint status: 1 shard, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: the state of only one member is known, and the others count as up: 'etcdctl endpoint status --cluster -w json' shows which were down (members.json:2)
    # all members are up, but have no leader
    - run: import members.json no-leader.txt
      exit: 0
      stdout: |
        # faultline import members.json no-leader.txt
        faultline: 1
        title: etcd, from members.json and no-leader.txt
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - stop etcd
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        no-leader.txt: etcd, etcdctl endpoint status: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'etcd' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (members.json:1)
    - run: check no-leader.txt --quiet
      exit: 1
      stdout: |
        no-leader.txt:1:1: error[FL203] 'etcd' accepts no writes already
          = why: it has 0 of 3 replicas left, and needs 2 to write
          = fix: 'faultline revive' shows how to get it running again

        no-leader.txt:1:1: warning[FL099] members that did not answer can be missing: add the output of 'etcdctl member list -w json'
          |
        1 | +----------------------+------------------+---------+---------+-----------+------------+-----------+------------...
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        no-leader.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with another file
    # one member can't reach the others
    - run: import isolated.json members.json
      exit: 0
      stdout: |
        # faultline import isolated.json members.json
        faultline: 1
        title: etcd, from isolated.json and members.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [mars, earth, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - stop etcd venus
      stderr: |
        isolated.json: etcd, etcdctl endpoint status: 1 shard, 3 machines
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
    # no space is left, so all writes are refused
    - run: import members.json no-space.json
      exit: 0
      stdout: |
        # faultline import members.json no-space.json
        faultline: 1
        title: etcd, from members.json and no-space.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - stop etcd
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        no-space.json: etcd, etcdctl endpoint health: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'etcd' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (members.json:1)
        note: an alarm is active, so the cluster refuses writes: 'etcdctl alarm list' shows the reason (members.json:2)
    # the members don't have this address
    - run: import members.json elsewhere.json
      exit: 0
      stdout: |
        # faultline import members.json elsewhere.json
        faultline: 1
        title: etcd, from members.json and elsewhere.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-endpoints:
            text: 1 endpoint can't be matched with a member of the list
            reading: more
            run: etcdctl endpoint status --cluster -w json 2>&1
          etcd-unlisted:
            text: no output has the states of earth, mars and venus
            reading: state
            machines: [earth, mars, venus]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        elsewhere.json: etcd, etcdctl endpoint health: 1 shard, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: 1 endpoint can't be matched with a member of the list: add --cluster to 'etcdctl endpoint' (elsewhere.json:1)
        warning: no output has the states of earth, mars and venus (members.json:2)
    # one of them was down, but not necessarily this one
    - run: import members.json names.json
      exit: 0
      stdout: |
        # faultline import members.json names.json
        faultline: 1
        title: etcd, from members.json and names.json
        levels: [member]

        topology: [earth, mars, venus]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [earth, mars, venus]

        scenarios:
          as-found:                           # down at the time of the export
            - kill venus

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-venus:
            text: 1 member is down, but the outputs have no common addresses to tell which
            reading: state
            machines: [venus]
            run: etcdctl endpoint status --cluster -w json
          etcd-endpoints:
            text: 3 endpoints can't be matched with members of the list
            reading: more
            run: etcdctl endpoint status --cluster -w json 2>&1
          etcd-unlisted:
            text: no output has the states of earth and mars
            reading: state
            machines: [earth, mars]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        names.json: etcd, etcdctl endpoint health: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: venus was down when the export was made; scenario 'as-found' starts with it down (members.json:2)
        warning: 1 member was down, but not necessarily the one that counts as down: the exports have no common addresses (members.json:2)
        warning: 3 endpoints can't be matched with members of the list: add --cluster to 'etcdctl endpoint' (names.json:1)
        warning: no output has the states of earth and mars (members.json:3)
    # without a quorum
    - run: import silence.txt
      exit: 0
      stdout: |
        # faultline import silence.txt
        faultline: 1
        title: etcd, from silence.txt
        levels: [member]

        topology: [fig, oak, yew]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [fig, oak, yew]

        scenarios:
          as-found:                           # down at the time of the export
            - stop etcd

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-quorum:
            text: etcd has no quorum, and its members didn't say which of them are down
            reading: more
            run: etcdctl endpoint status --endpoints=HOST1:2379,HOST2:2379,HOST3:2379 -w json
          etcd-unlisted:
            text: no output has the states of fig, oak and yew
            reading: state
            machines: [fig, oak, yew]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        silence.txt: etcd and etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'etcd' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (silence.txt:4)
        warning: etcd has no quorum, and its members didn't say which of them are down: --endpoints=HOST1:2379,HOST2:2379,HOST3:2379 in place of --cluster shows that (silence.txt:2)
        warning: no output has the states of fig, oak and yew (silence.txt:4)

- name: import-etcd-status
  fixture: import-etcd-status
  steps:
    # every format of the list
    - run: import boxes.txt
      exit: 0
      stdout: |
        # faultline import boxes.txt
        faultline: 1
        title: etcd, from boxes.txt
        levels: [member]

        topology: [e1, e2]

        services:                             # no default requirement: no level has three domains
          etcd:
            system: etcd
            replicas:
              - e1
              - {at: e2, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        boxes.txt: etcd, etcdctl member list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (boxes.txt:1)
    - run: import fields.txt
      exit: 0
      stdout: |
        # faultline import fields.txt
        faultline: 1
        title: etcd, from fields.txt
        levels: [member]

        topology: [e1, e2]

        services:                             # no default requirement: no level has three domains
          etcd:
            system: etcd
            replicas: [e1, e2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        fields.txt: etcd, etcdctl member list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (fields.txt:1)
    - run: import version-2.txt
      exit: 0
      stdout: |
        # faultline import version-2.txt
        faultline: 1
        title: etcd, from version-2.txt
        levels: [member]

        topology: [e1, e2, member-3a2b3c4d5e6f7083]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [e2, e1, member-3a2b3c4d5e6f7083]

        scenarios:
          as-found:                           # down at the time of the export
            - kill member-3a2b3c4d5e6f7083

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        version-2.txt: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: member-3a2b3c4d5e6f7083 was down when the export was made; scenario 'as-found' starts with it down (version-2.txt:3)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (version-2.txt:1)
    # the status adds who leads and who did not answer; members are matched by their IDs, in either order
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
        faultline: 1
        title: etcd, from status.txt
        levels: [member]

        topology: [10.1.5.11, 10.1.5.12, 10.1.5.13]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [10.1.5.12, 10.1.5.11, 10.1.5.13]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.1.5.13

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-members:
            text: status.txt lacks the members that didn't answer
            reading: more
            run: etcdctl member list -w json
      stderr: |
        status.txt: etcd, etcdctl endpoint status: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.1.5.13 was down when the export was made; scenario 'as-found' starts with it down (status.txt:2)
        warning: members that did not answer can be missing: add the output of 'etcdctl member list -w json' (status.txt:2)
    - run: import status.txt members.txt
      exit: 0
      stdout: |
        # faultline import status.txt members.txt
        faultline: 1
        title: etcd, from status.txt and members.txt
        levels: [member]

        topology: [e1, e2, e3]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [e2, e1, e3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill e3
      stderr: |
        status.txt: etcd, etcdctl endpoint status: 1 shard, 3 machines
        members.txt: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: e3 was down when the export was made; scenario 'as-found' starts with it down (members.txt:6)
    - run: import members.txt status.txt
      exit: 0
      stdout: |
        # faultline import members.txt status.txt
        faultline: 1
        title: etcd, from members.txt and status.txt
        levels: [member]

        topology: [e1, e2, e3]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [e2, e1, e3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill e3
      stderr: |
        members.txt: etcd, etcdctl member list: 1 shard, 3 machines
        status.txt: etcd, etcdctl endpoint status: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: e3 was down when the export was made; scenario 'as-found' starts with it down (members.txt:6)
    - run: import lines.txt
      exit: 0
      stdout: |
        # faultline import lines.txt
        faultline: 1
        title: etcd, from lines.txt
        levels: [member]

        topology: [10.1.5.11, 10.1.5.12]

        services:                             # no default requirement: no level has three domains
          etcd:
            system: etcd
            replicas: [10.1.5.12, 10.1.5.11]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-members:
            text: lines.txt lacks the members that didn't answer
            reading: more
            run: etcdctl member list -w json
      stderr: |
        lines.txt: etcd, etcdctl endpoint status: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: members that did not answer can be missing: add the output of 'etcdctl member list -w json' (lines.txt:1)
    - run: import status.json members.txt
      exit: 0
      stdout: |
        # faultline import status.json members.txt
        faultline: 1
        title: etcd, from status.json and members.txt
        levels: [member]

        topology: [e1, e2, e3]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [e2, e1, e3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill e3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-e3:
            text: e3 isn't in the status of the endpoints
            reading: state
            machines: [e3]
            run: etcdctl endpoint status --cluster -w json 2>&1
      stderr: |
        status.json: etcd, etcdctl endpoint status: 1 shard, 2 machines
        members.txt: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: e3 was down when the export was made; scenario 'as-found' starts with it down (members.txt:6)
    - run: import health.txt
      exit: 0
      stdout: |
        # faultline import health.txt
        faultline: 1
        title: etcd, from health.txt
        levels: [member]

        topology: [10.1.5.11, 10.1.5.12]

        services:                             # no default requirement: no level has three domains
          etcd:
            system: etcd
            replicas: [10.1.5.11, 10.1.5.12]

        scenarios:
          as-found:                           # down at the time of the export
            - stop etcd

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-members:
            text: health.txt lacks the members that didn't answer
            reading: more
            run: etcdctl member list -w json
          etcd-unlisted:
            text: no output has the states of 10.1.5.11 and 10.1.5.12
            reading: state
            machines: [10.1.5.11, 10.1.5.12]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        health.txt: etcd, etcdctl endpoint health: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'etcd' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (health.txt:1)
        warning: members that did not answer can be missing: add the output of 'etcdctl member list -w json' (health.txt:1)
        warning: no output has the states of 10.1.5.11 and 10.1.5.12 (health.txt:1)

- name: import-real-etcd-leader-down
  why: n3 was killed, and n1 leads
  fixture: import-real-etcd-leader-down
  steps:
    - run: import members.json status.json status.json.err
      exit: 0
      stdout: |
        # faultline import members.json status.json status.json.err
        faultline: 1
        title: etcd, from members.json, status.json and status.json.err
        levels: [host, member]

        topology:
          127.0.0.1: [n1, n2, n3]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [n1, n2, n3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill n3
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        status.json: etcd, etcdctl endpoint status: 1 shard, 2 machines
        status.json.err: etcd, etcdctl endpoint status: 1 more machine
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: n3 was down when the export was made; scenario 'as-found' starts with it down (members.json:1)
    - run: can members.json status.json drain n1
      exit: 1
      stdout: |
        no: n1 can't be drained. etcd would stop.

          Service  Quorum         Then
          etcd     1 up, needs 2  DOWN

          already down:  n3
          first:         bring back n3
    - run: can members.json health.json drain n3
      exit: 0
      stdout: |
        yes: n3 can be drained. It is down already.

          Service  Quorum         Then
          etcd     2 up, needs 2  no spare

          already down:  n3
    - run: import members.json
      exit: 0
      stdout: |
        # faultline import members.json
        faultline: 1
        title: etcd, from members.json
        levels: [host, member]

        topology:
          127.0.0.1: [n1, n2, n3]

        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [n1, n2, n3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [n1, n2, n3]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (members.json:1)

- name: import-real-etcd-learner
  why: n4 is a learner
  fixture: import-real-etcd-learner
  run: import members.json status.json
  exit: 0
  stdout: |
    # faultline import members.json status.json
    faultline: 1
    title: etcd, from members.json and status.json
    levels: [host, member]

    topology:
      127.0.0.1: [n1, n2, n3, n4, n5]

    services:
      etcd:
        system: etcd
        survive: {writes: [member], reads: [member], data: [member]} # default requirement
        replicas:
          - n3
          - n1
          - n2
          - {at: n4, role: learner}
          - n5
  stderr: |
    members.json: etcd, etcdctl member list: 1 shard, 5 machines
    status.json: etcd, etcdctl endpoint status: 1 shard, 5 machines
    note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE

- name: import-real-etcd-unstarted
  why: a member was added, and never started
  fixture: import-real-etcd-unstarted
  run: import members.json status.json
  exit: 0
  stdout: |
    # faultline import members.json status.json
    faultline: 1
    title: etcd, from members.json and status.json
    levels: [host, member]

    topology:
      127.0.0.1: [member-8d3541f37d2008c0, n1, n2, n3, n4, n5]

    services:
      etcd:
        system: etcd
        survive: {writes: [member], reads: [member], data: [member]} # default requirement
        replicas:
          - n3
          - member-8d3541f37d2008c0
          - n1
          - n2
          - {at: n4, role: learner}
          - n5

    scenarios:
      as-found:                           # down at the time of the export
        - kill member-8d3541f37d2008c0
  stderr: |
    members.json: etcd, etcdctl member list: 1 shard, 6 machines
    status.json: etcd, etcdctl endpoint status: 1 shard, 5 machines
    note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
    note: member-8d3541f37d2008c0 was down when the export was made; scenario 'as-found' starts with it down (members.json:1)

- name: import-real-etcd-up
  fixture: import-real-etcd-up
  run: import members.json status.json
  exit: 0
  stdout: |
    # faultline import members.json status.json
    faultline: 1
    title: etcd, from members.json and status.json
    levels: [host, member]

    topology:
      127.0.0.1: [n1, n2, n3]

    services:
      etcd:
        system: etcd
        survive: {writes: [member], reads: [member], data: [member]} # default requirement
        replicas: [n3, n1, n2]
  stderr: |
    members.json: etcd, etcdctl member list: 1 shard, 3 machines
    status.json: etcd, etcdctl endpoint status: 1 shard, 3 machines
    note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
