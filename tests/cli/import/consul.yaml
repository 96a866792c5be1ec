- name: import-consul
  fixture: import-consul
  steps:
    # who votes from the peers, who is down and where from the members, in either order
    - run: import peers.txt members.txt
      exit: 0
      stdout: |
        # faultline import peers.txt members.txt
        faultline: 1
        title: Consul, from peers.txt and members.txt
        levels: [dc, node]

        topology:
          lyon: [nomad3, nomad4]
          paris: [nomad1, nomad2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - nomad2
              - nomad1
              - {at: nomad3, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill nomad3 nomad4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-nomad4:
            text: nomad4 has crashed or left the cluster, and no longer votes
            reading: state
            machines: [nomad4]
            fix: start such a server again, or forget it with 'force-leave -prune'
      stderr: |
        peers.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        members.txt: Consul, consul members: 1 shard, 1 machine
        note: nomad3, nomad4 were down when the export was made; scenario 'as-found' starts with them down (peers.txt:4)
        note: nomad4 has crashed or left the cluster, and no longer votes (members.txt:5)
    - run: import members.txt peers.txt
      exit: 0
      stdout: |
        # faultline import members.txt peers.txt
        faultline: 1
        title: Consul, from members.txt and peers.txt
        levels: [dc, node]

        topology:
          lyon: [nomad3, nomad4]
          paris: [nomad1, nomad2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - nomad2
              - nomad1
              - {at: nomad3, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill nomad3 nomad4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-nomad4:
            text: nomad4 has crashed or left the cluster, and no longer votes
            reading: state
            machines: [nomad4]
            fix: start such a server again, or forget it with 'force-leave -prune'
      stderr: |
        members.txt: Consul, consul members: 1 shard, 4 machines
        peers.txt: Consul, operator raft list-peers: 1 shard, no machines
        note: nomad3, nomad4 were down when the export was made; scenario 'as-found' starts with them down (members.txt:4)
        note: nomad4 has crashed or left the cluster, and no longer votes (members.txt:5)
    - run: import members.txt
      exit: 0
      stdout: |
        # faultline import members.txt
        faultline: 1
        title: Consul, from members.txt
        levels: [dc, node]

        topology:
          lyon: [nomad3, nomad4]
          paris: [nomad1, nomad2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [nomad1, nomad2, nomad3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill nomad3 nomad4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-nomad4:
            text: nomad4 has crashed or left the cluster, and no longer votes
            reading: state
            machines: [nomad4]
            fix: start such a server again, or forget it with 'force-leave -prune'
      stderr: |
        members.txt: Consul, consul members: 1 shard, 4 machines
        note: nomad3, nomad4 were down when the export was made; scenario 'as-found' starts with them down (members.txt:4)
        note: nomad4 has crashed or left the cluster, and no longer votes (members.txt:5)
    # the same of Vault, for people and for machines
    - run: import vault.txt
      exit: 0
      stdout: |
        # faultline import vault.txt
        faultline: 1
        title: Vault, from vault.txt
        levels: [node]

        topology: [vault-1, vault-2, vault-3]

        services:
          vault:
            system: vault
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - vault-2
              - vault-1
              - {at: vault-3, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          consul-unlisted:
            text: no output has the states of vault-1 and vault-3
            reading: state
            machines: [vault-1, vault-3]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        vault.txt: Vault, operator raft list-peers: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Vault that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (vault.txt:1)
        warning: no output has the states of vault-1 and vault-3 (vault.txt:3)
    - run: import vault.json
      exit: 0
      stdout: |
        # faultline import vault.json
        faultline: 1
        title: Vault, from vault.json
        levels: [node]

        topology: [vault-1, vault-2]

        services:                             # no default requirement: no level has three domains
          vault:
            system: vault
            replicas: [vault-2, vault-1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-vault-1:
            text: no output has the state of vault-1
            reading: state
            machines: [vault-1]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        vault.json: Vault, vault operator raft list-peers: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Vault that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (vault.json:1)
        warning: no output has the state of vault-1 (vault.json:1)
    # only this has the states of Vault's servers
    - run: import autopilot.json
      exit: 0
      stdout: |
        # faultline import autopilot.json
        faultline: 1
        title: Vault, from autopilot.json
        levels: [node]

        topology: [vault-1, vault-2, vault-3, vault-4]

        services:
          vault:
            system: vault
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - vault-1
              - vault-2
              - vault-3
              - {at: vault-4, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill vault-2
      stderr: |
        autopilot.json: Vault, vault operator raft autopilot state: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: vault-2 was down when the export was made; scenario 'as-found' starts with it down (autopilot.json:6)
    - run: can autopilot.json drain vault-3
      exit: 1
      stdout: |
        no: vault-3 can't be drained. vault would stop.

          Service  Quorum         Then
          vault    1 up, needs 2  DOWN

          already down:  vault-2
          first:         bring back vault-2
                         let the restarted members of vault vote again:
                           vault operator unseal
          instead:       vault-4 can be drained
    - run: can vault.txt drain vault-1
      exit: 1
      stdout: |
        no: vault-1 can't be drained. vault would stop.

          Service  Quorum         Then
          vault    1 up, needs 2  DOWN

          first:  set 'role: voter' for vault on vault-3
                  and more, because this remains:
                    no output has the states of vault-1 and vault-3
      stderr: |
        vault.txt:1:1: warning[FL099] machines of Vault that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
          |
        1 | Node       Address             State       Voter
          | ^
        vault.txt:3:1: warning[FL099] no output has the states of vault-1 and vault-3
          |
        3 | vault-1    10.5.0.1:8201       follower    true
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
    # the servers know no leader
    - run: import leaderless.txt
      exit: 0
      stdout: |
        # faultline import leaderless.txt
        faultline: 1
        title: Consul, from leaderless.txt
        levels: [dc, node]

        topology:
          lyon: [nomad3, nomad4]
          paris: [nomad1, nomad2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [nomad1, nomad2, nomad3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop consul
            - kill nomad3 nomad4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-nomad4:
            text: nomad4 has crashed or left the cluster, and no longer votes
            reading: state
            machines: [nomad4]
            fix: start such a server again, or forget it with 'force-leave -prune'
      stderr: |
        leaderless.txt: Consul, the error without a leader and consul members: 1 shard, 4 machines
        note: nomad3, nomad4 were down when the export was made; scenario 'as-found' starts with them down (leaderless.txt:6)
        note: 'consul' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (leaderless.txt:3)
        note: nomad4 has crashed or left the cluster, and no longer votes (leaderless.txt:7)

- name: import-consul-tables
  fixture: import-consul-tables
  steps:
    # rows that don't line up with the headings are read by content
    - run: import collapsed.txt
      exit: 0
      stdout: |
        # faultline import collapsed.txt
        faultline: 1
        title: Consul, from collapsed.txt
        levels: [node]

        topology: [10.2.1.12, reg-0, reg-1]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, 10.2.1.12, reg-1]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.2.1.12

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-reg-1:
            text: no output has the state of reg-1
            reading: state
            machines: [reg-1]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        collapsed.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.2.1.12 was down when the export was made; scenario 'as-found' starts with it down (collapsed.txt:5)
        warning: machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (collapsed.txt:2)
        warning: no output has the state of reg-1 (collapsed.txt:4)
    - run: import renamed.txt
      exit: 0
      stdout: |
        # faultline import renamed.txt
        faultline: 1
        title: Consul, from renamed.txt
        levels: [node]

        topology: [b, registry-server-0.internal, registry-server-2.internal.with.more]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - registry-server-0.internal
              - b
              - {at: registry-server-2.internal.with.more, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          consul-unlisted:
            text: no output has the states of b and registry-server-2.internal.with.more
            reading: state
            machines: [b, registry-server-2.internal.with.more]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        renamed.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (renamed.txt:1)
        warning: no output has the states of b and registry-server-2.internal.with.more (renamed.txt:3)
    - run: import wrapped.txt
      exit: 0
      stdout: |
        # faultline import wrapped.txt
        faultline: 1
        title: Consul, from wrapped.txt
        levels: [node]

        topology: [reg-0, reg-1]

        services:                             # no default requirement: no level has three domains
          consul:
            system: consul
            replicas:
              - reg-0
              - {at: reg-1, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-reg-1:
            text: no output has the state of reg-1
            reading: state
            machines: [reg-1]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        wrapped.txt: Consul, operator raft list-peers: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (wrapped.txt:1)
        warning: no output has the state of reg-1 (wrapped.txt:5)
    - run: import grep.txt
      exit: 0
      stdout: |
        # faultline import grep.txt
        faultline: 1
        title: Consul, from grep.txt
        levels: [dc, node]

        topology:
          paris: [reg-0, reg-1, reg-2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-1
      stderr: |
        grep.txt: Consul, consul members: 1 shard, 3 machines
        note: reg-1 was down when the export was made; scenario 'as-found' starts with it down (grep.txt:3)
    # all forms of members; each datacenter of the WAN, and each region of Nomad, is a Raft group
    - run: import wan.txt
      exit: 0
      stdout: |
        # faultline import wan.txt
        faultline: 1
        title: Consul, from wan.txt
        levels: [dc, node]

        topology:
          lyon: [reg-0.lyon]
          paris: [reg-0.paris, reg-1.paris]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node], min_replicas: 2} # default requirement
            shards:
              lyon: [reg-0.lyon]
              paris: [reg-0.paris, reg-1.paris]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-0.lyon
      stderr: |
        wan.txt: Consul, consul members: 2 shards, 3 machines
        note: reg-0.lyon was down when the export was made; scenario 'as-found' starts with it down (wan.txt:4)
    - run: import detailed.txt
      exit: 0
      stdout: |
        # faultline import detailed.txt
        faultline: 1
        title: Consul, from detailed.txt
        levels: [dc, node]

        topology:
          paris: [reg-0]

        services:                             # no default requirement: no level has three domains
          consul:
            system: consul
            replicas: [reg-0]
      stderr: |
        detailed.txt: Consul, consul members: 1 shard, 1 machine
    - run: import nomad.txt
      exit: 0
      stdout: |
        # faultline import nomad.txt
        faultline: 1
        title: Nomad, from nomad.txt
        levels: [dc, node]

        topology:
          hall-a: [job-0.north]
          hall-b: [job-1.north]
          hall-c: [job-2.north]

        services:
          nomad:
            system: nomad
            survive: {writes: [dc], reads: [dc], data: [dc]} # default requirement
            replicas: [job-1.north, job-0.north, job-2.north]

        scenarios:
          as-found:                           # down at the time of the export
            - kill job-2.north
      stderr: |
        nomad.txt: Nomad, nomad server members: 1 shard, 3 machines
        note: job-2.north was down when the export was made; scenario 'as-found' starts with it down (nomad.txt:4)
    # Consul and Nomad are separate groups, also on the same machines
    - run: import nomad-peers.txt collapsed.txt
      exit: 0
      stdout: |
        # faultline import nomad-peers.txt collapsed.txt
        faultline: 1
        title: Nomad and Consul, from nomad-peers.txt and collapsed.txt
        levels: [node]

        topology: [10.2.1.12, job-0.north, job-1.north, job-2.north, reg-0, reg-1]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, 10.2.1.12, reg-1]
          nomad:
            system: nomad
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [job-1.north, job-0.north, job-2.north]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.2.1.12

        doubts:                               # what the exports leave unknown; remove what you have resolved
          consul-unlisted:
            text: no output has the states of job-0.north, job-2.north and reg-1
            reading: state
            machines: [job-0.north, job-2.north, reg-1]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        nomad-peers.txt: Nomad, operator raft list-peers: 1 shard, 3 machines
        collapsed.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.2.1.12 was down when the export was made; scenario 'as-found' starts with it down (collapsed.txt:5)
        warning: machines of Nomad that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (nomad-peers.txt:1)
        warning: no output has the states of job-0.north, job-2.north and reg-1 (nomad-peers.txt:2)
    - run: import collapsed.txt agents.json
      exit: 0
      stdout: |
        # faultline import collapsed.txt agents.json
        faultline: 1
        title: Consul, from collapsed.txt and agents.json
        levels: [dc, node]

        topology:
          paris: [reg-0, reg-1]
          unknown: [10.2.1.12]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, 10.2.1.12, reg-1]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-1 10.2.1.12

        doubts:                               # what the exports leave unknown; remove what you have resolved
          consul-minority:
            text: only members without a majority say that reg-1 and 10.2.1.12 are down
            reading: state
            machines: [reg-1, 10.2.1.12]
            fix: ask another member, or check whether these run
          consul-other-side:
            text: reg-1 and 10.2.1.12 may be the majority that still works
            reading: more
            machines: [reg-1, 10.2.1.12]
            fix: ask one of them
      stderr: |
        collapsed.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        agents.json: Consul, /v1/agent/members: 1 shard, no machines
        note: 10.2.1.12 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: reg-1, 10.2.1.12 were down when the export was made; scenario 'as-found' starts with them down (collapsed.txt:4)
    - run: import configuration.json
      exit: 0
      stdout: |
        # faultline import configuration.json
        faultline: 1
        title: Consul, from configuration.json
        levels: [node]

        topology: [reg-0, reg-1]

        services:                             # no default requirement: no level has three domains
          consul:
            system: consul
            replicas: [reg-1, reg-0]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-reg-0:
            text: no output has the state of reg-0
            reading: state
            machines: [reg-0]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        configuration.json: Consul, /v1/operator/raft/configuration: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (configuration.json:1)
        warning: no output has the state of reg-0 (configuration.json:1)
    - run: import broken.txt
      exit: 1
      stderr: |
        broken.txt:3:1: error[FL091] this row does not fit the headings of its table
          |
        3 | reg-1  0b3f0e1c-2222-4c1d-9a51-000000000001  (hidden)        follower  true
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: this command prints JSON: curl -s http://127.0.0.1:8500/v1/operator/raft/configuration
    - run: import ha.txt
      exit: 1
      stderr: |
        ha.txt:1:1: error[FL091] this output does not say which servers vote: run 'operator raft list-peers' of consul, nomad or vault
          |
        1 | Host Name  API Address            Cluster Address        Active Node  Version  Upgrade Version  Redundancy Zone ...
          | ^
          = fix: 'faultline import --how consul' shows what to run
    # the peers say who votes in their datacenter of the WAN; reg-0.lyon is another server than reg-0
    - run: import paris-peers.txt wan.txt
      exit: 0
      stdout: |
        # faultline import paris-peers.txt wan.txt
        faultline: 1
        title: Consul, from paris-peers.txt and wan.txt
        levels: [dc, node]

        topology:
          lyon: [reg-0.lyon]
          paris: [reg-0.paris, reg-1.paris]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              lyon: [reg-0.lyon]
              paris:
                - reg-1.paris
                - {at: reg-0.paris, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-0.lyon
      stderr: |
        paris-peers.txt: Consul, operator raft list-peers: 1 shard, 2 machines
        wan.txt: Consul, consul members: 2 shards, 3 machines
        note: reg-0.lyon was down when the export was made; scenario 'as-found' starts with it down (wan.txt:4)
    - run: import wan.txt paris-peers.txt
      exit: 0
      stdout: |
        # faultline import wan.txt paris-peers.txt
        faultline: 1
        title: Consul, from wan.txt and paris-peers.txt
        levels: [dc, node]

        topology:
          lyon: [reg-0.lyon]
          paris: [reg-0.paris, reg-1.paris]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              lyon: [reg-0.lyon]
              paris:
                - reg-1.paris
                - {at: reg-0.paris, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-0.lyon
      stderr: |
        wan.txt: Consul, consul members: 2 shards, 3 machines
        paris-peers.txt: Consul, operator raft list-peers: 1 shard, 2 machines
        note: reg-0.lyon was down when the export was made; scenario 'as-found' starts with it down (wan.txt:4)
