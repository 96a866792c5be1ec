- name: import-csv
  fixture: import-csv
  steps:
    - run: import copies.csv machines.csv
      exit: 0
      stdout: |
        # faultline import copies.csv machines.csv
        faultline: 1
        title: CSV, from copies.csv and machines.csv
        levels: [region, az, rack, node]

        topology:
          eu-north-1:
            eu-north-1a:
              "r 1": [n1]
            eu-north-1b:
              r2: [n2]
              r;3: [n10]
            eu-north-1c:
              unknown: [n3]

        services:
          jobs:
            system: kafka
            min_insync: 2
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              jobs-2: [n1, n10]
              jobs-10:
                - n2
                - n3
                - {at: n10, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill n2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          csv-skipped:
            text: 1 machine is drained, and imported as up
            reading: none
      stderr: |
        copies.csv: CSV, a table: 2 shards, 4 machines
        machines.csv: CSV, a table: no more machines
        note: n3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: n2 was down when the export was made; scenario 'as-found' starts with it down (copies.csv:5)
        note: 1 machine is drained, and imported as up (machines.csv:6)
    - run: import copies.csv --topology machines.csv --only "jobs-1*" --strict
      exit: 1
      stdout: |
        # faultline import copies.csv --topology machines.csv --only 'jobs-1*'
        faultline: 1
        title: CSV, from copies.csv and machines.csv
        levels: [region, az, rack, node]

        topology:
          eu-north-1:
            eu-north-1a:
              "r 1": [n1]
            eu-north-1b:
              r2: [n2]
              r;3: [n10]
            eu-north-1c:
              unknown: [n3]

        services:
          jobs:
            system: kafka
            min_insync: 2
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              jobs-10:
                - n2
                - n3
                - {at: n10, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill n2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          csv-skipped:
            text: 1 machine is drained, and imported as up
            reading: none
      stderr: |
        copies.csv: CSV, a table: 2 shards, 4 machines
        machines.csv: CSV, a table: no more machines
        note: n3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: n2 was down when the export was made; scenario 'as-found' starts with it down (copies.csv:5)
        note: 1 machine is drained, and imported as up (machines.csv:6)
    - run: import wide.csv --topology paths.csv --service db -o -
      exit: 0
      stdout: |
        # faultline import wide.csv --topology paths.csv --service db
        faultline: 1
        title: CSV, from wide.csv and paths.csv
        levels: [region, az, node]

        topology:
          eu:
            eu-1: [n3]
          us:
            us-1: [n1]
            us-2: [n2]

        services:
          db:
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              a: [n1, n2, n3]
              b: [n3, n2]
      stderr: |
        wide.csv: CSV, a table: 2 shards, 3 machines
        paths.csv: CSV, a table: no more machines
        note: the levels of 'path' are guessed, from the region down; a column for each level is exact (paths.csv:2)
    - run: import both.csv
      exit: 0
      stdout: |
        # faultline import both.csv
        faultline: 1
        title: CSV, from both.csv
        levels: [dc, rack, node]

        topology:
          east:
            r1: ["x[1..3)"]
          west:
            r1: ["y"]
            r2: [z:1]

        services:
          groups:
            survive: {writes: [rack], reads: [rack], data: [rack]} # default requirement
            shards:
              g:
                - "x[1..3)"
                - {at: "y", role: witness}
                - z:1
      stderr: |
        both.csv: CSV, a table: 1 shard, 3 machines
        note: 2 names have characters that are not allowed in names, and are replaced (both.csv:2)
    - run: import --how csv
      exit: 0
      stdout: |
        Machines: a column with their names, and one for each level, in any order:
          node,region,az,rack
          b11,us-east-1,us-east-1a,r1
        Usual headings are known, such as 'Hostname', 'Data Center' and 'rack_id'. Other columns are skipped with a note;
        --level cell=CELL makes CELL a level. Addresses and other names help to find the machines of other exports.
        Optional columns are 'state' (up, down), 'shared', the shared domains of the machine (feed-a|chassis-7), and
        'capacity' and 'used', the sizes of its disks (10TB, 8.1TiB).
        Shards: a row for each replica. 'role' is leader or primary, replica (what is usual for the system), or one of
        faultline's roles. 'service', 'system', 'replica' (the order) and parameters such as 'param.min_insync' are optional:
          group,node,role
          orders-0,b11,leader
        Without 'group', each 'service' has one shard.
        Or a row for each shard:
          group,replicas
          orders-0,b11|b12|b13

        faultline import groups.csv --topology nodes.csv -o cluster.yaml

        Commands that print such tables of machines:
          from Terraform
            terraform show -json | jq -r '["node","az"],(..|objects|select((.type|strings|test("_instance$|_virtual_machine$")) and .values).values|select(.availability_zone//.zone)|[.private_dns//.name//.id,.availability_zone//.zone])|@csv'
          from Ansible, if hosts have a variable 'rack'
            ansible-inventory -i INVENTORY --list | jq -r '._meta.hostvars as $v|["node","rack"],([.[].hosts[]?]|unique[]|[.,$v[.].rack])|@csv'
          from AWS
            aws ec2 describe-instances | jq -r '["node","az","rack"],(.Reservations[].Instances[]|[.PrivateDnsName,.Placement.AvailabilityZone,(.Placement.PartitionNumber//"")])|@csv'
          from Google Cloud
            gcloud compute instances list --format='csv(name:label=node,zone.basename():label=az)'
          from Azure
            az vm list | jq -r '["node","region","az"],(.[]|[.name,.location,(.zones//[""])[0]])|@csv'
    # what machines share: all of a rack, some of two, a name that a rack has
    - run: import shared.csv
      exit: 0
      stdout: |
        # faultline import shared.csv
        faultline: 1
        title: CSV, from shared.csv
        levels: [rack, node]

        topology:
          r1: [n1, n2]
          r2: [n3, n10]
          r3: [n4]

        shared:
          chassis-7: {members: [n1, n3]}
          feed-a: {members: [r1]}
          feed-b: {members: [n3]}
          "shared r3": {members: [n4]}
      stderr: |
        shared.csv: CSV, a table: 5 machines
    # a machine that two rows place elsewhere
    - run: import twice.csv --strict
      exit: 1
      stdout: |
        # faultline import twice.csv
        faultline: 1
        title: CSV, from twice.csv
        levels: [az, node]

        topology:
          b: [n1, n2]
          c: [n3]

        services:
          groups:
            survive: {writes: [node], reads: [node], data: [node], min_replicas: 2} # default requirement
            shards:
              g: [n1, n2, n3]
              h: [n1]
      stderr: |
        twice.csv: CSV, a table: 2 shards, 3 machines
        note: 1 machine has two locations in one export; the last one is used (twice.csv:5)
    # a replica without a role of its own has the one that is usual for the system
    - run: import roles.csv
      exit: 0
      stdout: |
        # faultline import roles.csv
        faultline: 1
        title: CSV, from roles.csv
        levels: [node]

        topology: [a1, b1]

        services:                             # no default requirement: no level has three domains
          groups:
            system: primary-standby
            shards:
              orders: [b1, a1]
              stock:
                - a1
                - {at: b1, role: voter}
      stderr: |
        roles.csv: CSV, a table: 2 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    # a shard for each service, unless the roles are those of machines
    - run: import services.csv
      exit: 0
      stdout: |
        # faultline import services.csv
        faultline: 1
        title: CSV, from services.csv
        levels: [node]

        topology: [b1, b2, b3]

        services:
          orders:
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              orders: [b1, b2, b3]
          users:
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              users: [b2, b1]
      stderr: |
        services.csv: CSV, a table: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    - run: import inventory.csv
      exit: 0
      stdout: |
        # faultline import inventory.csv
        faultline: 1
        title: CSV, from inventory.csv
        levels: [service, rack, node]

        topology:
          orders:
            r3: [b3]
          web:
            r1: [b1]
            r2: [b2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          csv-columns:
            text: "columns that are not locations add no level: role"
            reading: none
      stderr: |
        inventory.csv: CSV, a table: 3 machines
        note: columns with unknown headings count as levels of the location: service; remove them if they are none (inventory.csv:1)
        note: columns that are not locations add no level: role (inventory.csv:1)

- name: import-csv-disks
  fixture: import-csv-disks
  steps:
    # one has more than its disk can hold, and the use of another one is unknown
    - run: import groups.csv machines.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from groups.csv and machines.csv
        levels: [az, rack, node]
        topology:
          a:
            r1: [n1]
            r2: [n2]
          b:
            r3: [n3]
            r4: [n4]
          c:
            r5: [n5]
            r6: [n6]
        services:
          store:
            system: tikv
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              g0: [n1, n3, n5]
              g1: [n2, n4, n6]
              g2: [n2, n3, n5]
              g3: [n1, n4, n6]
        domains:
          node: {capacity: 10TB}
          n1: {used: 6.1TB}
          n2: {used: 5.7TB}
          n3: {used: 7.2TB}
          n4: {used: 6.49TB}
          n5: {used: 12TB}
        doubts:
          csv-columns:
            reading: none
      mentions: |
        4 6 | 1
    - run: whatif --verbose groups.csv machines.csv kill n1 then repair
      exit: 0
      facts: |
        killed=/a/r1/n1 leaders={votes=0}
        services: name=store status=at-risk
        repair: fullest={domain=/c/r5/n5 before=1.2 now=1.2}
          services: name=store replicas=1 bytes=3050000000000 machines=1 begins_s=1800 done_s=47322.4
          services: name=store replicas=1 bytes=3050000000000 waits=room
        groups: service=store name=g0 replicas=3 added=/c/r6/n6 removed=/a/r1/n1 live=3 leader=/b/r3/n3 status=ok writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=store name=g1,g2 replicas=3 live=3 leader=/a/r2/n2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=store name=g3 replicas=3 live=2 leader=/b/r4/n4 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=store
      mentions: |
        n1 store | store 2 4 2 2 0 20s | store 2 4 3 2 0 0 | store 2 4 g0 g3 | 2 3 | store 2 4 20s | 10s 10s | 2 | repair store
        store g3 2 2 0 0 | store 3 4 3 2 0 0 | store g3 2 3 | 1 store n6 | 30min 13h | 1 store 80% 3.05TB | n5 120% 120% | 80%
      says: |
        1 replica of store is not replaced: tikv fills no node above 80%, so 3.05 TB have no room
    - run: import groups.csv --topology machines.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from groups.csv and machines.csv
        levels: [az, rack, node]
        topology:
          a:
            r1: [n1]
            r2: [n2]
          b:
            r3: [n3]
            r4: [n4]
          c:
            r5: [n5]
            r6: [n6]
        services:
          store:
            system: tikv
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              g0: [n1, n3, n5]
              g1: [n2, n4, n6]
              g2: [n2, n3, n5]
              g3: [n1, n4, n6]
        domains:
          node: {capacity: 10TB}
          n1: {used: 6.1TB}
          n2: {used: 5.7TB}
          n3: {used: 7.2TB}
          n4: {used: 6.49TB}
          n5: {used: 12TB}
        doubts:
          csv-columns:
            reading: none
      mentions: |
        4 6 | 1
    # a single table has both
    - run: import both.csv
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from both.csv
        levels: [az, node]
        topology:
          a: [m1]
          b: [m2]
          c: [m3]
        services:
          groups:
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              s1: [m1, m2]
              s2: [m2, m3]
        domains:
          m1: {capacity: 2TB, used: 1.1TB}
          m2: {capacity: 2TB, used: 1TB}
          m3: {capacity: 4TB, used: 1.3TB}
      mentions: |
        2 3
    # sizes need a unit, as in a placement file
    - run: import groups.csv odd.csv
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV, from groups.csv and odd.csv
        levels: [az, node]
        topology:
          a: [n1, n2]
          b: [n3, n4]
          c: [n5, n6]
        services:
          store:
            system: tikv
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              g0: [n1, n3, n5]
              g1: [n2, n4, n6]
              g2: [n2, n3, n5]
              g3: [n1, n4, n6]
        domains:
          n3: {used: 7.2TB}
          n5: {used: 1TB}
        doubts:
          csv-columns:
            reading: none
          csv-skipped:
            reading: none
      mentions: |
        4 6 | 1 | 6 2 | 6

- name: import-table
  fixture: import-table
  steps:
    # headings decide, not the order of the columns
    - run: import any-order.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from any-order.csv
        levels: [region, az, rack, node]
        topology:
          norway:
            oslo-a:
              r1: [b21]
            oslo-b:
              r1: [b22]
              r4: [b23]
          sweden:
            umea-a:
              r2: [b24]
      mentions: |
        4 | 2 4
      says: |
        note: 2 locations differ from others only in case, and are taken to be the same (any-order.csv:4)
    - run: import attributes.csv
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: CSV, from attributes.csv
        levels: [dc, rack, node]
        topology:
          turku:
            r1: [b21]
            r2: [b22]
          vaasa:
            r1: [b23]
        scenarios:
          as-found:
            - kill b22
        doubts:
          csv-columns:
            reading: none
          state-b23:
            reading: state
            machines: [b23]
      mentions: |
        3 | b22 as-found 3 | 1 | 1 4 | b23 retired
      says: |
        note: columns that are not locations add no level: IP Address, Operating System, Serial-No (attributes.csv:1)
        note: 1 machine has a state that is not known, and is imported as up (attributes.csv:4)
        text: b23 has the unknown state 'retired' in attributes.csv
        fix: write 'up' or 'down' there
    - run: import zones-in-sites.csv
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from zones-in-sites.csv
        levels: [dc, az, node]
        topology:
          turku:
            turku-1: [b1.lake.example]
            turku-2: [b2.lake.example]
          vaasa:
            vaasa-1: [b3.lake.example]
      mentions: |
        3
    - run: import guests.md
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from guests.md
        levels: [rack, host, member]
        topology:
          r1:
            h1: [v1, v2]
          r2:
            h2: [v3]
      mentions: |
        3
    # words that are not known: levels nest in each other
    - run: import unknown-words.csv
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV, from unknown-words.csv
        levels: [realm, region, cell, node]
        topology:
          north:
            no-1:
              c1: [b21, b22]
            no-2:
              c2: [b23]
          south:
            es-1:
              c3: [b24]
        doubts:
          csv-columns:
            reading: none
      mentions: |
        4 | 1 | 1
      says: |
        note: columns with unknown headings count as levels of the location: realm, cell; remove them if they are none (unknown-words.csv:1)
    - run: import unknown-words.csv --level team=crew
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from unknown-words.csv
        levels: [realm, region, team, cell, node]
        topology:
          north:
            no-1:
              blue:
                c1: [b22]
              red:
                c1: [b21]
            no-2:
              red:
                c2: [b23]
          south:
            es-1:
              red:
                c3: [b24]
      mentions: |
        4 | 1
    # partitions of a topic
    - run: import partitions.csv --topology any-order.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from partitions.csv and any-order.csv
        levels: [region, az, rack, node]
        topology:
          norway:
            oslo-a:
              r1: [b21]
            oslo-b:
              r1: [b22]
              r4: [b23]
          sweden:
            umea-a:
              r2: [b24]
        services:
          rides:
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              rides-0: [b21, b22]
              rides-1: [b22, b24]
      mentions: |
        2 3 | 1 | 2 4
    - run: import no-machines.csv
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        asset | asset
      says: |
        no column has the names of machines: asset, rack, zone
        if these are in the column 'asset', rename its heading to 'node'
    - run: import no-replicas.csv
      exit: 1
      facts: |
        printed: error[FL091] note[FL098]
      says: |
        no column has the names of machines: shard, leader, size
        columns with unknown headings count as levels of the location: leader; remove them if they are none
    # columns that count something are no places
    - run: import counts.csv
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV, from counts.csv
        levels: [az, cell, node]
        topology:
          a:
            c1: [click-1, click-2]
            c2: [click-3]
          b:
            c3: [click-4, click-5]
        doubts:
          csv-columns:
            reading: none
      mentions: |
        5 | 1 | 1
      says: |
        note: columns that are not locations add no level: cluster, shard_num, replica_num, rack_units, Cores (counts.csv:1)

- name: import-table-states
  fixture: import-table-states
  steps:
    - run: import power.csv
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: CSV, from power.csv
        levels: [rack, node]
        topology:
          r1: [db1]
          r2: [db2]
          r3: [db3]
        scenarios:
          as-found:
            - kill db2
        doubts:
          csv-column:
            reading: more
          csv-columns:
            reading: none
      mentions: |
        3 | db2 as-found 3 | state failed state state 3 | 1 | state failed | state state
      says: |
        warning: the column 'Backup status' is not read as the state of machines, and 'failed' counts as up; if it is the state, rename the heading to 'state' (power.csv:3)
        note: columns that are not locations add no level: Power, Backup status (power.csv:1)
    - run: import health.csv
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: CSV, from health.csv
        levels: [dc, node]
        topology:
          dc1: [web1]
          dc2: [web2]
          dc3: [web3]
        scenarios:
          as-found:
            - kill web2
        doubts:
          csv-columns:
            reading: none
          state-web3:
            reading: state
            machines: [web3]
      mentions: |
        3 | web2 as-found 3 | 1 | 1 4 | web3 strange
      says: |
        note: columns that are not locations add no level: uptime (health.csv:1)
    - run: import reachable.csv
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CSV, from reachable.csv
        levels: [az, node]
        topology:
          a: [h1]
          b: [h2]
        scenarios:
          as-found:
            - kill h2
      mentions: |
        2 | h2 as-found 3
    # a column that names other machines is no location
    - run: import follows.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV, from follows.txt
        levels: [dc, node]
        topology:
          bergen: [pg3]
          oslo: [pg1, pg2]
        scenarios:
          as-found:
            - kill pg1
        doubts:
          csv-columns:
            reading: none
      mentions: |
        3 | pg1 as-found 3 | 1
      says: |
        note: columns that are not locations add no level: Role, Follows (follows.txt:1)
