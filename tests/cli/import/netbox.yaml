- name: import-netbox
  fixture: import-netbox
  steps:
    # no name, a name twice, planned, offline, a rack that looks like a range; pages; regions from the sites
    - run: import devices.json
      exit: 0
      stdout: |
        # faultline import devices.json
        faultline: 1
        title: NetBox, from devices.json
        levels: [dc, location, rack, node]

        topology:
          Turku:
            "Hall 2":
              A1: [db2]
            other:
              A1: [console, db1]
          Vaasa:
            other:
              A1: [console, db3]
              "B[1..2)": [db5]

        scenarios:
          as-found:                           # down at the time of the export
            - kill db5

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device has no name, and is skipped
            reading: none
          netbox-skipped-2:
            text: 1 device is planned or in stock, and is skipped
            reading: none
      stderr: |
        devices.json: NetBox, /api/dcim/devices/: 6 machines
        note: db5 was down when the export was made; scenario 'as-found' starts with it down (devices.json:302)
        note: 1 device has no name, and is skipped (devices.json:146)
        note: 1 device is planned or in stock, and is skipped (devices.json:269)
        note: 2 devices have the names of others, so other exports can't refer to them by name (devices.json:187)
        note: 1 name has characters that are not allowed in names, and are replaced (devices.json:329)
    - run: import page1.json
      exit: 0
      stdout: |
        # faultline import page1.json
        faultline: 1
        title: NetBox, from page1.json
        levels: [dc, location, rack, node]

        topology:
          Turku:
            "Hall 2":
              A1: [db2]
            other:
              A1: [console, db1]
          Vaasa:
            other:
              A1: [db3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device has no name, and is skipped
            reading: none
          netbox-devices:
            text: page1.json has only some pages of its list
            reading: more
            fix: "import all pages together: 'faultline import --how netbox' has a loop that gets them"
      stderr: |
        page1.json: NetBox, /api/dcim/devices/: 4 machines
        note: 1 device has no name, and is skipped (page1.json:146)
        warning: this is one page of the list: 'next' has the address of the following one; import all pages together (page1.json:1)
    - run: import page2.json sites.json page1.json
      exit: 0
      stdout: |
        # faultline import page2.json sites.json page1.json
        faultline: 1
        title: NetBox, from page2.json, sites.json and page1.json
        levels: [region, dc, location, rack, node]

        topology:
          South:
            Turku:
              "Hall 2":
                A1: [db2]
              other:
                A1: [console, db1]
          West:
            Vaasa:
              other:
                A1: [console, db3]
                "B[1..2)": [db5]

        scenarios:
          as-found:                           # down at the time of the export
            - kill db5

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device is planned or in stock, and is skipped
            reading: none
          netbox-skipped-2:
            text: 1 device has no name, and is skipped
            reading: none
      stderr: |
        page2.json: NetBox, /api/dcim/devices/: 2 machines
        sites.json: NetBox, /api/dcim/sites/: no more machines
        page1.json: NetBox, /api/dcim/devices/: 4 more machines
        note: db5 was down when the export was made; scenario 'as-found' starts with it down (page2.json:80)
        note: 1 device is planned or in stock, and is skipped (page2.json:47)
        note: 1 device has no name, and is skipped (page1.json:146)
        note: 1 device has the name of another one, so other exports can't refer to it by name (page1.json:187)
        note: 1 name has characters that are not allowed in names, and are replaced (page2.json:107)
    - run: import devices.csv
      exit: 0
      stdout: |
        # faultline import devices.csv
        faultline: 1
        title: NetBox, from devices.csv
        levels: [dc, location, rack, node]

        topology:
          Turku:
            "Hall 2":
              A1: [db2]
            other:
              A1: [console, db1]
          Vaasa:
            other:
              A1: [console, db3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill db3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device has no name, and is skipped
            reading: none
      stderr: |
        devices.csv: NetBox, the table of devices: 5 machines
        note: db3 was down when the export was made; scenario 'as-found' starts with it down (devices.csv:4)
        note: 1 device has no name, and is skipped (devices.csv:5)
        note: 2 devices have the names of others, so other exports can't refer to them by name (devices.csv:6)
    - run: import members.json --topology devices.json
      exit: 1
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        devices.json: NetBox, /api/dcim/devices/: 5 more machines
        members.json:1:1: warning[FL099] machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
          |
        1 | {"members":[{"ID":1,"name":"e1","peerURLs":["https://db1:2380"]},{"ID":2,"name":"e2","peerURLs":["https://10.1.0...
          | ^
        members.json:1:124: error[FL093] no export has the location of e3, which has replicas
          |
        1 | ...ame":"e2","peerURLs":["https://10.1.0.3:2380"]},{"ID":3,"name":"e3","peerURLs":["https://console:2380"]}]}
          |                                                    ^
          = fix: 'console' is the name of several machines; add a table with --topology: 'node,dc' and a row such as 'e3,Turku'
        devices.json:146:3: note[FL097] 1 device has no name, and is skipped
            |
        146 |   {
            |   ^
        devices.json:187:3: note[FL098] 2 devices have the names of others, so other exports can't refer to them by name
            |
        187 |   {
            |   ^
        devices.json:269:3: note[FL097] 1 device is planned or in stock, and is skipped
            |
        269 |   {
            |   ^
        devices.json:302:3: note[FL098] db5 was down when the export was made; scenario 'as-found' starts with it down
            |
        302 |   {
            |   ^
        devices.json:329:14: note[FL098] 1 name has characters that are not allowed in names, and are replaced
            |
        329 |     "name": "B(1..2)"
            |              ^~~~~~~
    - run: import members.json --topology devices.json --topology rest.csv
      exit: 0
      stdout: |
        # faultline import members.json --topology devices.json --topology rest.csv
        faultline: 1
        title: etcd and NetBox and CSV, from members.json, devices.json and rest.csv
        levels: [dc, location, rack, node]

        topology:
          Turku:
            "Hall 2":
              A1: [db2]
            other:
              A1: [console, e1]
            unknown:
              A1: [e3]
          Vaasa:
            other:
              A1: [console, e2]
              "B[1..2)": [db5]

        services:
          etcd:
            system: etcd
            survive: {writes: [location], reads: [location], data: [location]} # default requirement
            replicas: [e1, e2, e3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill db5

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device has no name, and is skipped
            reading: none
          netbox-skipped-2:
            text: 1 device is planned or in stock, and is skipped
            reading: none
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [e1, e3, e2]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        devices.json: NetBox, /api/dcim/devices/: 5 more machines
        rest.csv: CSV, a table: no more machines
        note: e3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: db5 was down when the export was made; scenario 'as-found' starts with it down (devices.json:302)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (members.json:1)
        note: 1 device has no name, and is skipped (devices.json:146)
        note: 1 device is planned or in stock, and is skipped (devices.json:269)
        note: 2 devices have the names of others, so other exports can't refer to them by name (devices.json:187)
        note: 1 name has characters that are not allowed in names, and are replaced (devices.json:329)
    - run: import sites.json
      exit: 1
      stderr: |
        sites.json: NetBox, /api/dcim/sites/: no machines
        sites.json:1:1: error[FL099] there are no machines in this: also import the output of '/api/dcim/devices/'
          |
        1 | {
          | ^
          = fix: 'faultline import --how netbox' shows what to run
    - run: import --how netbox
      exit: 0
      stdout: |
        curl -sS -H 'Authorization: Token TOKEN' 'https://HOST/api/dcim/devices/?role=server&limit=1000' > devices.json
        faultline import topics.txt --topology devices.json -o cluster.yaml

        'role=server' leaves out patch panels and power strips. A list of more than 1000 has several pages. This gets all:
          url='https://HOST/api/dcim/devices/?role=server&limit=1000'
          while [ "$url" != null ] && page=$(curl -fsS -H 'Authorization: Token TOKEN' "$url"); do
            printf '%s\n' "$page"; url=$(printf '%s' "$page" | jq -r .next)
          done > devices.json
        The CSV export of the table of devices also works. Optional, and with the same loop if they are long:
          curl -s -H 'Authorization: Token TOKEN' 'https://HOST/api/dcim/sites/?limit=1000' > sites.json    regions
          curl -s -H 'Authorization: Token TOKEN' 'https://HOST/api/dcim/power-feeds/?limit=1000' > feeds.json
        With feeds.json, the racks of a power panel fail together if they have no other panel:
          faultline import topics.txt --topology devices.json --topology feeds.json -o cluster.yaml

        Not imported: failures of all panels of a rack, the chassis of blades, and nested locations.
    # a panel that a site's only rack hangs on; one whose name another has; a rack with two
    - run: import devices.json feeds.json
      exit: 0
      stdout: |
        # faultline import devices.json feeds.json
        faultline: 1
        title: NetBox, from devices.json and feeds.json
        levels: [dc, location, rack, node]

        topology:
          Turku:
            "Hall 2":
              A1: [db2]
            other:
              A1: [console, db1]
          Vaasa:
            other:
              A1: [console, db3]
              "B[1..2)": [db5]

        shared:
          "Turku Main": {kind: power, members: [Turku]}
          "Vaasa Main": {kind: power, members: [Vaasa/other/A1]}

        scenarios:
          as-found:                           # down at the time of the export
            - kill db5

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device has no name, and is skipped
            reading: none
          netbox-skipped-2:
            text: 1 device is planned or in stock, and is skipped
            reading: none
          exports-skipped:
            text: 1 machine has power from several panels; their simultaneous failure is not imported
            reading: none
      stderr: |
        devices.json: NetBox, /api/dcim/devices/: 6 machines
        feeds.json: NetBox, /api/dcim/power-feeds/: no more machines
        note: db5 was down when the export was made; scenario 'as-found' starts with it down (devices.json:302)
        note: 1 device has no name, and is skipped (devices.json:146)
        note: 1 device is planned or in stock, and is skipped (devices.json:269)
        note: 2 devices have the names of others, so other exports can't refer to them by name (devices.json:187)
        note: 1 name has characters that are not allowed in names, and are replaced (devices.json:329)
        note: 1 machine has power from several panels; their simultaneous failure is not imported (devices.json:302)
    - run: import feeds.json members.json --topology devices.json --topology rest.csv
      exit: 0
      stdout: |
        # faultline import feeds.json members.json --topology devices.json --topology rest.csv
        faultline: 1
        title: NetBox and etcd and CSV, from feeds.json, members.json, devices.json and rest.csv
        levels: [dc, location, rack, node]

        topology:
          Turku:
            "Hall 2":
              A1: [db2]
            other:
              A1: [console, e1]
            unknown:
              A1: [e3]
          Vaasa:
            other:
              A1: [console, e2]
              "B[1..2)": [db5]

        shared:
          "Turku Main": {kind: power, members: [db2, Turku/other/A1]}
          "Vaasa Main": {kind: power, members: [Vaasa/other/A1]}

        services:
          etcd:
            system: etcd
            survive: {writes: [location], reads: [location], data: [location]} # default requirement
            replicas: [e1, e2, e3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill db5

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device has no name, and is skipped
            reading: none
          netbox-skipped-2:
            text: 1 device is planned or in stock, and is skipped
            reading: none
          exports-skipped:
            text: 1 machine has power from several panels; their simultaneous failure is not imported
            reading: none
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [e1, e3, e2]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        feeds.json: NetBox, /api/dcim/power-feeds/: no machines
        members.json: etcd, etcdctl member list: 1 shard, 3 machines
        devices.json: NetBox, /api/dcim/devices/: 5 more machines
        rest.csv: CSV, a table: no more machines
        note: e3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: db5 was down when the export was made; scenario 'as-found' starts with it down (devices.json:302)
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (members.json:1)
        note: 1 device has no name, and is skipped (devices.json:146)
        note: 1 device is planned or in stock, and is skipped (devices.json:269)
        note: 2 devices have the names of others, so other exports can't refer to them by name (devices.json:187)
        note: 1 name has characters that are not allowed in names, and are replaced (devices.json:329)
        note: 1 machine has power from several panels; their simultaneous failure is not imported (devices.json:302)
    - run: import feeds.json
      exit: 1
      stderr: |
        feeds.json: NetBox, /api/dcim/power-feeds/: no machines
        feeds.json:1:1: error[FL099] there are no machines in this: also import the output of '/api/dcim/devices/'
          |
        1 | {
          | ^
          = fix: 'faultline import --how netbox' shows what to run
    # saved by a spreadsheet with semicolons
    - run: import semicolons.csv
      exit: 0
      stdout: |
        # faultline import semicolons.csv
        faultline: 1
        title: NetBox, from semicolons.csv
        levels: [dc, location, rack, node]

        topology:
          Turku:
            "Hall 2":
              A1: [db2]
            other:
              A1: [console, db1]
          Vaasa:
            other:
              A1: [console, db3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill db3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          netbox-skipped:
            text: 1 device has no name, and is skipped
            reading: none
      stderr: |
        semicolons.csv: NetBox, the table of devices: 5 machines
        note: db3 was down when the export was made; scenario 'as-found' starts with it down (semicolons.csv:4)
        note: 1 device has no name, and is skipped (semicolons.csv:5)
        note: 2 devices have the names of others, so other exports can't refer to them by name (semicolons.csv:6)
