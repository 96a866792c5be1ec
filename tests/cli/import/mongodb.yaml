- name: import-mongodb
  why: roles, priorities and tags from the configuration, who is down from the status
  fixture: import-mongodb
  steps:
    - run: import conf.json status.json
      exit: 0
      stdout: |
        # faultline import conf.json status.json
        faultline: 1
        title: MongoDB, from conf.json and status.json
        levels: [dc, node]

        topology:
          north: [db-a, db-b]
          south: [arb, db-d, db-e]

        services:
          shop:
            system: mongodb
            w: 1                              # default for clients that set none
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - db-b
              - {at: arb, role: arbiter}
              - db-a
              - {at: db-d, role: learner}
              - {at: db-e, role: follower}

        scenarios:
          as-found:                           # down at the time of the export
            - kill db-b
      stderr: |
        conf.json: MongoDB, rs.conf(): 1 shard, 5 machines
        status.json: MongoDB, rs.status(): 1 shard, no machines
        note: db-b was down when the export was made; scenario 'as-found' starts with it down (conf.json:3)
    - run: import status.json conf.json
      exit: 0
      stdout: |
        # faultline import status.json conf.json
        faultline: 1
        title: MongoDB, from status.json and conf.json
        levels: [dc, node]

        topology:
          north: [db-a, db-b]
          south: [arb, db-d, db-e]

        services:
          shop:
            system: mongodb
            w: 1                              # default for clients that set none
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - db-b
              - {at: arb, role: arbiter}
              - db-a
              - {at: db-d, role: learner}
              - {at: db-e, role: follower}

        scenarios:
          as-found:                           # down at the time of the export
            - kill db-b
      stderr: |
        status.json: MongoDB, rs.status(): 1 shard, 5 machines
        conf.json: MongoDB, rs.conf(): 1 shard, no machines
        note: db-b was down when the export was made; scenario 'as-found' starts with it down (status.json:3)
    - run: import status.json
      exit: 0
      stdout: |
        # faultline import status.json
        faultline: 1
        title: MongoDB, from status.json
        levels: [node]

        topology: [arb, db-a, db-b, db-d, db-e]

        services:
          shop:
            system: mongodb
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - db-a
              - {at: arb, role: arbiter}
              - db-b
              - db-d
              - db-e

        scenarios:
          as-found:                           # down at the time of the export
            - kill db-b
      stderr: |
        status.json: MongoDB, rs.status(): 1 shard, 5 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: db-b was down when the export was made; scenario 'as-found' starts with it down (status.json:3)
    - run: import old.json
      exit: 0
      stdout: |
        # faultline import old.json
        faultline: 1
        title: MongoDB, from old.json
        levels: [host, member]

        topology:
          localhost: [localhost:27017, localhost:27018, localhost:27019]

        services:
          rs0:
            system: mongodb
            w: 2                              # default for clients that set none
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas: [localhost:27017, localhost:27018, localhost:27019]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          mongodb-states:
            text: no output shows which MongoDB machines are down
            reading: state
            machines: [localhost:27017, localhost:27018, localhost:27019]
            run: rs.status()
      stderr: |
        old.json: MongoDB, rs.conf(): 1 shard, 3 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of MongoDB that were down can count as up; this shows their states: rs.status() (old.json:1)
    - run: import shell.txt
      exit: 0
      stdout: |
        # faultline import shell.txt
        faultline: 1
        title: MongoDB, from shell.txt
        levels: [node]

        topology: [a]

        services:                             # no default requirement: no level has three domains
          rs0:
            system: mongodb
            replicas: [a]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-a:
            text: no output shows which MongoDB machines are down
            reading: state
            machines: [a]
            run: rs.status()
      stderr: |
        shell.txt: MongoDB, rs.conf(): 1 shard, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of MongoDB that were down can count as up; this shows their states: rs.status() (shell.txt:1)

- name: import-mongodb-shell
  fixture: import-mongodb-shell
  steps:
    # a member and an arbiter that are down, and one that recovers
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
        faultline: 1
        title: MongoDB, from status.txt
        levels: [node]

        topology: [arbiter, db-a, db-b, db-c]

        services:
          shop:
            system: mongodb
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - {at: arbiter, role: arbiter}
              - db-a
              - db-b
              - db-c

        scenarios:
          as-found:                           # down at the time of the export
            - stop shop db-c
            - kill arbiter db-a

        doubts:                               # what the exports leave unknown; remove what you have resolved
          mongodb-minority:
            text: only members without a majority say that arbiter and db-a are down
            reading: state
            machines: [arbiter, db-a]
            fix: ask another member, or check whether these run
      stderr: |
        status.txt: MongoDB, rs.status(): 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: arbiter, db-a were down when the export was made; scenario 'as-found' starts with them down (status.txt:38)
        note: 1 of 4 replicas were up but not in sync, and are stopped in scenario 'as-found'
    # the old shell, with the members alone
    - run: import members.txt
      exit: 0
      stdout: |
        # faultline import members.txt
        faultline: 1
        title: MongoDB, from members.txt
        levels: [dc, node]

        topology:
          north: [db-a]
          south: [db-b]

        services:                             # no default requirement: no level has three domains
          mongodb:
            system: mongodb
            replicas: [db-a, db-b]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          mongodb-states:
            text: no output shows which MongoDB machines are down
            reading: state
            machines: [db-a, db-b]
            run: rs.status()
      stderr: |
        members.txt: MongoDB, rs.conf(): 1 shard, 2 machines
        warning: machines of MongoDB that were down can count as up; this shows their states: rs.status() (members.txt:2)
    - run: import omitted.txt
      exit: 1
      stderr: |
        omitted.txt:30:5: error[FL091] the shell left out values here, in members[2]
           |
        30 |     [Object],
           |     ^
           = fix: in the shell, 'EJSON.stringify(rs.conf())' and 'EJSON.stringify(rs.status())' print all values
    - run: import hello.txt
      exit: 1
      stderr: |
        hello.txt:2:1: error[FL091] this doesn't have the votes and states of members: run 'rs.conf()' and 'rs.status()'
          |
        2 | {
          | ^
          = fix: 'faultline import --how mongodb' shows what to run
    - run: import lag.txt
      exit: 1
      stderr: |
        lag.txt:2:1: error[FL091] this doesn't have the votes and states of members: run 'rs.conf()' and 'rs.status()'
          |
        2 | {
          | ^
          = fix: 'faultline import --how mongodb' shows what to run
    - run: import shards.txt
      exit: 1
      stderr: |
        shards.txt:1:1: error[FL091] this lists shards without their members: run 'rs.conf()' and 'rs.status()' on each shard
          |
        1 | shardingVersion
          | ^
          = fix: 'faultline import --how mongodb' shows what to run
