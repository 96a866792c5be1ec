- name: import-netbox
  fixture: import-netbox
  steps:
    # no name, a name twice, planned, offline, a rack that looks like a range; pages; regions from the sites
    - run: import devices.json
      exit: 0
      facts: |
        printed: note*5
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
          as-found:
            - kill db5
        doubts:
          netbox-skipped:
            reading: none
          netbox-skipped-2:
            reading: none
      mentions: |
        6 | db5 as-found 302 | 1 146 | 1 269 | 2 187 | 1 329 | 1 | 1
      says: |
        devices.json: NetBox, /api/dcim/devices/: 6 machines
        note: 1 device has no name, and is skipped (devices.json:146)
        note: 1 device is planned or in stock, and is skipped (devices.json:269)
        note: 2 devices have the names of others, so other exports can't refer to them by name (devices.json:187)
        note: 1 name has characters that are not allowed in names, and are replaced (devices.json:329)
        text: 1 device has no name, and is skipped
    - run: import page1.json
      exit: 0
      facts: |
        printed: note warning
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
        doubts:
          netbox-skipped:
            reading: none
          netbox-devices:
            reading: more
      mentions: |
        page1.json 4 | 1 page1.json 146 | next page1.json 1 | 1 | page1.json
      says: |
        warning: this is one page of the list: 'next' has the address of the following one; import all pages together (page1.json:1)
        text: page1.json has only some pages of its list
        fix: "import all pages together: 'faultline import --how netbox' has a loop that gets them"
    - run: import page2.json sites.json page1.json
      exit: 0
      facts: |
        printed: note*5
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
          as-found:
            - kill db5
        doubts:
          netbox-skipped:
            reading: none
          netbox-skipped-2:
            reading: none
      mentions: |
        page2.json 2 | page1.json 4 | db5 as-found page2.json 80 | 1 page2.json 47 | 1 page1.json 146 | 1 page1.json 187 | 1 page2.json 107
        1 | 1
      says: |
        page1.json: NetBox, /api/dcim/devices/: 4 more machines
        note: 1 device has the name of another one, so other exports can't refer to it by name (page1.json:187)
    - run: import devices.csv
      exit: 0
      facts: |
        printed: note*3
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
          as-found:
            - kill db3
        doubts:
          netbox-skipped:
            reading: none
      mentions: |
        5 | db3 as-found 4 | 1 5 | 2 6 | 1
      says: |
        devices.csv: NetBox, the table of devices: 5 machines
    - run: import members.json --topology devices.json
      exit: 1
      facts: |
        printed: error[FL093] note[FL097]*2 note[FL098]*3 warning[FL099]
      mentions: |
        1 3 | 5 | e3 | console e3 | 1 | 2 | 1 | db5 as-found | 1
    - run: import members.json --topology devices.json --topology rest.csv
      exit: 0
      facts: |
        printed: note*6 warning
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
            survive: {writes: [location], reads: [location], data: [location]}
            replicas: [e1, e2, e3]
        scenarios:
          as-found:
            - kill db5
        doubts:
          netbox-skipped:
            reading: none
          netbox-skipped-2:
            reading: none
          etcd-states:
            reading: state
            machines: [e1, e3, e2]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | 5 | e3 unknown | db5 as-found 302 | 1 | 1 146 | 1 269 | 2 187 | 1 329 | unknown | 1 | 1
    - run: import sites.json
      exit: 1
      facts: |
        printed: error[FL099]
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
      facts: |
        printed: note*6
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
          as-found:
            - kill db5
        doubts:
          netbox-skipped:
            reading: none
          netbox-skipped-2:
            reading: none
          exports-skipped:
            reading: none
      mentions: |
        6 | db5 as-found 302 | 1 146 | 1 269 | 2 187 | 1 329 | 1 302 | 1 | 1 | 1
      says: |
        note: 1 machine has power from several panels; their simultaneous failure is not imported (devices.json:302)
    - run: import feeds.json members.json --topology devices.json --topology rest.csv
      exit: 0
      facts: |
        printed: note*7 warning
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
            survive: {writes: [location], reads: [location], data: [location]}
            replicas: [e1, e2, e3]
        scenarios:
          as-found:
            - kill db5
        doubts:
          netbox-skipped:
            reading: none
          netbox-skipped-2:
            reading: none
          exports-skipped:
            reading: none
          etcd-states:
            reading: state
            machines: [e1, e3, e2]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 3 | 5 | e3 unknown | db5 as-found 302 | 1 | 1 146 | 1 269 | 2 187 | 1 329 | 1 302 | unknown | 1 | 1 | 1
    - run: import feeds.json
      exit: 1
      facts: |
        printed: error[FL099]
    # saved by a spreadsheet with semicolons
    - run: import semicolons.csv
      exit: 0
      facts: |
        printed: note*3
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
          as-found:
            - kill db3
        doubts:
          netbox-skipped:
            reading: none
      mentions: |
        5 | db3 as-found 4 | 1 5 | 2 6 | 1
