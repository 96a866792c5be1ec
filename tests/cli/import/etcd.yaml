- name: import-etcd
  fixture: import-etcd
  steps:
    # a member that never started votes, and is down; a learner; two on one host
    - run: import members.json
      exit: 0
      facts: |
        printed: note*2 warning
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
            survive: {writes: [host], reads: [host], data: [host]}
            replicas:
              - k1
              - k3
              - {at: k3-new, role: learner}
              - member-ffffffffffffffff
        scenarios:
          as-found:
            - kill member-ffffffffffffffff
        doubts:
          etcd-states:
            reading: state
            machines: [k1, k3, k3-new]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 4 | as-found 4 | 1
      says: |
        members.json: etcd, etcdctl member list: 1 shard, 4 machines
    - run: import old.json --service configuration
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: etcd, from old.json
        levels: [member]
        topology: [k1, member-ade526d28b1f92f7]
        services:
          configuration:
            system: etcd
            replicas: [k1, member-ade526d28b1f92f7]
        scenarios:
          as-found:
            - kill member-ade526d28b1f92f7
        doubts:
          state-k1:
            reading: state
            machines: [k1]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 2 | member-ade526d28b1f92f7 as-found 1 | 1
    - run: import members.json --topology machines.csv
      exit: 0
      facts: |
        printed: note warning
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
            survive: {writes: [az], reads: [az], data: [az]}
            replicas:
              - k1
              - k3
              - {at: k3-new, role: learner}
              - member-ffffffffffffffff
        scenarios:
          as-found:
            - kill member-ffffffffffffffff
        doubts:
          etcd-states:
            reading: state
            machines: [k1, k3, k3-new]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 4 | as-found 4 | 1
    # for people, as lines and as a table
    - run: import lines.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: etcd, from lines.txt
        levels: [member]
        topology: [k1, k3, member-91bc3c398fb3c146]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas:
              - k1
              - {at: k3, role: learner}
              - member-91bc3c398fb3c146
        scenarios:
          as-found:
            - kill member-91bc3c398fb3c146
        doubts:
          etcd-states:
            reading: state
            machines: [k1, k3]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | member-91bc3c398fb3c146 as-found 2 | 1
    - run: import table.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: etcd, from table.txt
        levels: [member]
        topology: [k1, k3, member-91bc3c398fb3c146]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas:
              - k1
              - {at: k3, role: learner}
              - member-91bc3c398fb3c146
        scenarios:
          as-found:
            - kill member-91bc3c398fb3c146
        doubts:
          etcd-states:
            reading: state
            machines: [k1, k3]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | member-91bc3c398fb3c146 as-found 5 | 1

- name: import-etcd-down
  fixture: import-etcd-down
  steps:
    # messages about members that don't answer, above or below each format
    - run: import members.json status.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from members.json and status.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [mars, earth, venus]
        scenarios:
          as-found:
            - kill earth
      mentions: |
        1 3 | 1 3 | earth as-found 3
      says: |
        status.json: etcd, etcdctl endpoint status: 1 shard, 3 machines
    - run: import lines.txt members.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from lines.txt and members.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [mars, earth, venus]
        scenarios:
          as-found:
            - kill earth
      mentions: |
        1 3 | 1 3 | earth as-found 3
    # the same members, asked for their health; a member with two addresses answers at one of them
    - run: import members.json health.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from members.json and health.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        scenarios:
          as-found:
            - kill earth
      mentions: |
        1 3 | 1 4 | earth as-found 3
      says: |
        health.json: etcd, etcdctl endpoint health: 1 shard, 4 machines
    - run: import health.txt members.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from health.txt and members.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        scenarios:
          as-found:
            - kill earth
      mentions: |
        1 3 | 1 3 | earth as-found 3
    - run: import members.json health-table.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from members.json and health-table.txt
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        scenarios:
          as-found:
            - kill earth
      mentions: |
        1 3 | 1 3 | earth as-found 3
    - run: import health-fields.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: etcd, from health-fields.txt
        levels: [member]
        topology: [10.2.0.1, 10.2.0.2, 10.2.0.3]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [10.2.0.1, 10.2.0.2, 10.2.0.3]
        scenarios:
          as-found:
            - kill 10.2.0.3
        doubts:
          etcd-members:
            reading: more
            run: etcdctl member list -w json
      mentions: |
        1 3 | 10.2.0.3 as-found 11 | 1
      says: |
        warning: members that did not answer can be missing: add the output of 'etcdctl member list -w json' (health-fields.txt:1)
        text: health-fields.txt lacks the members that didn't answer
    - run: import members.json health-version-2.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from members.json and health-version-2.txt
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        scenarios:
          as-found:
            - kill earth
      mentions: |
        1 3 | health-version-2.txt 1 3 | earth as-found 3
    # one endpoint: nothing is known about the others
    - run: import members.json one.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: etcd, from members.json and one.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        doubts:
          etcd-states:
            reading: state
            machines: [earth, mars]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | 1 1 | 2
      says: |
        warning: the state of only one member is known, and the others count as up: 'etcdctl endpoint status --cluster -w json' shows which were down (members.json:2)
    # all members are up, but have no leader
    - run: import members.json no-leader.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from members.json and no-leader.txt
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        scenarios:
          as-found:
            - stop etcd
      mentions: |
        etcd 1 3 | etcd 1 3 | etcd as-found 1
    - run: check no-leader.txt --quiet
      exit: 1
      facts: |
        printed: error[FL203] note[FL093] warning[FL099]
        files: file=no-leader.txt now={stopped=3 writes=1 reads=1 data=0}
          diagnostics: code=FL093 severity=note file=no-leader.txt
          diagnostics: code=FL099 severity=warning file=no-leader.txt line=1 column=1
          diagnostics: code=FL203 severity=error file=no-leader.txt line=1 column=1 service=etcd group=etcd
          services: name=etcd groups=1 tolerance={writes={member=-1} reads={member=-1} data={member=1}}
      mentions: |
        etcd | 0 3 2
    # one member can't reach the others
    - run: import isolated.json members.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from isolated.json and members.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [mars, earth, venus]
        scenarios:
          as-found:
            - stop etcd venus
      mentions: |
        1 3 | 1 3 | 1 3 as-found
    # no space is left, so all writes are refused
    - run: import members.json no-space.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: etcd, from members.json and no-space.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        scenarios:
          as-found:
            - stop etcd
      mentions: |
        etcd 1 3 | etcd 1 3 | etcd as-found 1 | 2
      says: |
        note: an alarm is active, so the cluster refuses writes: 'etcdctl alarm list' shows the reason (members.json:2)
    # the members don't have this address
    - run: import members.json elsewhere.json
      exit: 0
      facts: |
        printed: note warning*2
        faultline: 1
        title: etcd, from members.json and elsewhere.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        doubts:
          etcd-endpoints:
            reading: more
            run: etcdctl endpoint status --cluster -w json 2>&1
          etcd-unlisted:
            reading: state
            machines: [earth, mars, venus]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | 1 1 | 1 1 | earth mars venus 2 | 1 | earth mars venus
      says: |
        warning: 1 endpoint can't be matched with a member of the list: add --cluster to 'etcdctl endpoint' (elsewhere.json:1)
        text: 1 endpoint can't be matched with a member of the list
    # one of them was down, but not necessarily this one
    - run: import members.json names.json
      exit: 0
      facts: |
        printed: note*2 warning*3
        faultline: 1
        title: etcd, from members.json and names.json
        levels: [member]
        topology: [earth, mars, venus]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [earth, mars, venus]
        scenarios:
          as-found:
            - kill venus
        doubts:
          state-venus:
            reading: state
            machines: [venus]
            run: etcdctl endpoint status --cluster -w json
          etcd-endpoints:
            reading: more
            run: etcdctl endpoint status --cluster -w json 2>&1
          etcd-unlisted:
            reading: state
            machines: [earth, mars]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | 1 3 | venus as-found 2 | 1 2 | 3 1 | earth mars 3 | 1 | 3 | earth mars
      says: |
        warning: 1 member was down, but not necessarily the one that counts as down: the exports have no common addresses (members.json:2)
        warning: 3 endpoints can't be matched with members of the list: add --cluster to 'etcdctl endpoint' (names.json:1)
        text: 1 member is down, but the outputs have no common addresses to tell which
        text: 3 endpoints can't be matched with members of the list
    # without a quorum
    - run: import silence.txt
      exit: 0
      facts: |
        printed: note*2 warning*2
        faultline: 1
        title: etcd, from silence.txt
        levels: [member]
        topology: [fig, oak, yew]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [fig, oak, yew]
        scenarios:
          as-found:
            - stop etcd
        doubts:
          etcd-quorum:
            reading: more
            run: etcdctl endpoint status --endpoints=HOST1:2379,HOST2:2379,HOST3:2379 -w json
          etcd-unlisted:
            reading: state
            machines: [fig, oak, yew]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        etcd 1 3 | etcd as-found 4 | etcd HOST1 2379 HOST2 2379 HOST3 2379 2 | fig oak yew 4 | etcd | fig oak yew
      says: |
        warning: etcd has no quorum, and its members didn't say which of them are down: --endpoints=HOST1:2379,HOST2:2379,HOST3:2379 in place of --cluster shows that (silence.txt:2)
        text: etcd has no quorum, and its members didn't say which of them are down

- name: import-etcd-status
  fixture: import-etcd-status
  steps:
    # every format of the list
    - run: import boxes.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: etcd, from boxes.txt
        levels: [member]
        topology: [e1, e2]
        services:
          etcd:
            system: etcd
            replicas:
              - e1
              - {at: e2, role: learner}
        doubts:
          etcd-states:
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 2 | 1
    - run: import fields.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: etcd, from fields.txt
        levels: [member]
        topology: [e1, e2]
        services:
          etcd:
            system: etcd
            replicas: [e1, e2]
        doubts:
          etcd-states:
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 2 | 1
    - run: import version-2.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: etcd, from version-2.txt
        levels: [member]
        topology: [e1, e2, member-3a2b3c4d5e6f7083]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [e2, e1, member-3a2b3c4d5e6f7083]
        scenarios:
          as-found:
            - kill member-3a2b3c4d5e6f7083
        doubts:
          etcd-states:
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        version-2.txt 1 3 | member-3a2b3c4d5e6f7083 as-found version-2.txt 3 | version-2.txt 1
    # the status adds who leads and who did not answer; members are matched by their IDs, in either order
    - run: import status.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: etcd, from status.txt
        levels: [member]
        topology: [10.1.5.11, 10.1.5.12, 10.1.5.13]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [10.1.5.12, 10.1.5.11, 10.1.5.13]
        scenarios:
          as-found:
            - kill 10.1.5.13
        doubts:
          etcd-members:
            reading: more
            run: etcdctl member list -w json
      mentions: |
        1 3 | 10.1.5.13 as-found 2 | 2
    - run: import status.txt members.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from status.txt and members.txt
        levels: [member]
        topology: [e1, e2, e3]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [e2, e1, e3]
        scenarios:
          as-found:
            - kill e3
      mentions: |
        1 3 | 1 3 | e3 as-found 6
    - run: import members.txt status.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from members.txt and status.txt
        levels: [member]
        topology: [e1, e2, e3]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [e2, e1, e3]
        scenarios:
          as-found:
            - kill e3
      mentions: |
        1 3 | 1 3 | e3 as-found 6
    - run: import lines.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: etcd, from lines.txt
        levels: [member]
        topology: [10.1.5.11, 10.1.5.12]
        services:
          etcd:
            system: etcd
            replicas: [10.1.5.12, 10.1.5.11]
        doubts:
          etcd-members:
            reading: more
            run: etcdctl member list -w json
      mentions: |
        1 2 | 1
    - run: import status.json members.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from status.json and members.txt
        levels: [member]
        topology: [e1, e2, e3]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [e2, e1, e3]
        scenarios:
          as-found:
            - kill e3
        doubts:
          state-e3:
            reading: state
            machines: [e3]
            run: etcdctl endpoint status --cluster -w json 2>&1
      mentions: |
        1 2 | 1 3 | e3 as-found 6 | e3
      says: |
        text: e3 isn't in the status of the endpoints
    - run: import health.txt
      exit: 0
      facts: |
        printed: note*2 warning*2
        faultline: 1
        title: etcd, from health.txt
        levels: [member]
        topology: [10.1.5.11, 10.1.5.12]
        services:
          etcd:
            system: etcd
            replicas: [10.1.5.11, 10.1.5.12]
        scenarios:
          as-found:
            - stop etcd
        doubts:
          etcd-members:
            reading: more
            run: etcdctl member list -w json
          etcd-unlisted:
            reading: state
            machines: [10.1.5.11, 10.1.5.12]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        etcd 1 2 | etcd as-found 1 | 1 | 10.1.5.11 10.1.5.12 1 | 10.1.5.11 10.1.5.12

- name: import-real-etcd-leader-down
  why: n3 was killed, and n1 leads
  fixture: import-real-etcd-leader-down
  steps:
    - run: import members.json status.json status.json.err
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: etcd, from members.json, status.json and status.json.err
        levels: [host, member]
        topology:
          127.0.0.1: [n1, n2, n3]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [n1, n2, n3]
        scenarios:
          as-found:
            - kill n3
      mentions: |
        1 3 | 1 2 | 1 | n3 as-found 1
    - run: can members.json status.json drain n1
      exit: 1
      facts: |
        verdict: no
        now={down=/127.0.0.1/n3 writes=0 reads=0 data=0 next={writes={groups=1 domain=/127.0.0.1/n1} reads={groups=1 domain=/127.0.0.1/n1}}}
            answer=no
        stops: service=etcd name=etcd harm=writes
        first: do=heal domain=/127.0.0.1/n3
        doubts: id=state-n3 reading=state run="etcdctl endpoint status --cluster -w json 2>&1"
      mentions: |
        etcd 1 2 | n3 | n3
    - run: can members.json health.json drain n3
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=0
            now={down=/127.0.0.1/n3 writes=0 reads=0 data=0 next={writes={groups=1 domain=/127.0.0.1/n1} reads={groups=1 domain=/127.0.0.1/n1}}}
            next={domain=/127.0.0.1/n1 stops=1 loses=0} answer=yes
      mentions: |
        etcd 2 2 | n3
    - run: import members.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: etcd, from members.json
        levels: [host, member]
        topology:
          127.0.0.1: [n1, n2, n3]
        services:
          etcd:
            system: etcd
            survive: {writes: [member], reads: [member], data: [member]}
            replicas: [n1, n2, n3]
        doubts:
          etcd-states:
            reading: state
            machines: [n1, n2, n3]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | 1

- name: import-real-etcd-learner
  why: n4 is a learner
  fixture: import-real-etcd-learner
  run: import members.json status.json
  exit: 0
  facts: |
    printed: note
    faultline: 1
    title: etcd, from members.json and status.json
    levels: [host, member]
    topology:
      127.0.0.1: [n1, n2, n3, n4, n5]
    services:
      etcd:
        system: etcd
        survive: {writes: [member], reads: [member], data: [member]}
        replicas:
          - n3
          - n1
          - n2
          - {at: n4, role: learner}
          - n5
  mentions: |
    1 5 | 1 5

- name: import-real-etcd-unstarted
  why: a member was added, and never started
  fixture: import-real-etcd-unstarted
  run: import members.json status.json
  exit: 0
  facts: |
    printed: note*2
    faultline: 1
    title: etcd, from members.json and status.json
    levels: [host, member]
    topology:
      127.0.0.1: [member-8d3541f37d2008c0, n1, n2, n3, n4, n5]
    services:
      etcd:
        system: etcd
        survive: {writes: [member], reads: [member], data: [member]}
        replicas:
          - n3
          - member-8d3541f37d2008c0
          - n1
          - n2
          - {at: n4, role: learner}
          - n5
    scenarios:
      as-found:
        - kill member-8d3541f37d2008c0
  mentions: |
    1 6 | 1 5 | member-8d3541f37d2008c0 as-found 1

- name: import-real-etcd-up
  fixture: import-real-etcd-up
  run: import members.json status.json
  exit: 0
  facts: |
    printed: note
    faultline: 1
    title: etcd, from members.json and status.json
    levels: [host, member]
    topology:
      127.0.0.1: [n1, n2, n3]
    services:
      etcd:
        system: etcd
        survive: {writes: [member], reads: [member], data: [member]}
        replicas: [n3, n1, n2]
  mentions: |
    1 3 | 1 3
