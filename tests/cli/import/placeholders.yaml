# A placeholder isn't a place. tests/properties/unknowns/placeholders.py compares many of them with empty cells.

- name: placeholder-in-every-row
  why: A variable in group_vars is unrendered for all hosts. The level stays, so that they may all share a hypervisor.
  files:
    machines.csv: "zone,hypervisor,vm\nfra,{{ pve }},db1\nfra,{{ pve }},db2\nams,{{ pve }},db3\n"
    cloud.csv: "zone,rack,node\na,N/A,db1\nb,N/A,db2\n"
  yaml: |
    faultline: 1
    levels: [zone, hypervisor, vm]
    topology: {from: machines.csv}
    services: {db: {system: etcd, replicas: [db1, db2, db3], survive: [hypervisor]}}
  steps:
    - run: check FILE
      exit: 1
      text: [hypervisor of the machines in 'fra/unknown' is not known]
      not_text: [FL082]
    - run: import machines.csv
      exit: 0
      text: ['levels: \[az, host, member\]', 'unknown: \[db1, db2\]']
    # like an empty column, this one has no level
    - run: import cloud.csv
      exit: 0
      text: ['levels: \[az, node\]', 2 locations are placeholders]

- name: placeholder-for-a-machine
  why: It would be a machine that takes replicas, or joins two rows.
  files:
    machines.csv: "zone,node,ip,capacity\na,n1,NULL,N/A\nb,TBD,10.0.0.2,1TB\n"
    more.csv: "zone,node,ip\nc,n3,NULL\n"
    paths.csv: "node,path\nn1,eu/a\nn2,eu/TBD\nn3,N/A\n"
    list.csv: "group,replicas\ndb,n1|N/A|n3\n"
    rows.csv: "group,node\ndb,n1\ndb,-\n"
  steps:
    - run: import machines.csv more.csv
      exit: 0
      text: ['a: \[n1\]', 'c: \[n3\]', 1 row has a placeholder for its machine]
      not_text: [TBD]
    - run: import paths.csv
      exit: 0
      text: ['unknown: \[n2, n3\]']
    - run: import list.csv
      exit: 1
      text: ['list.csv:2:7: error\[FL091\]']
    - run: import rows.csv
      exit: 1
      text: ['rows.csv:3:1: error\[FL091\]']

- name: placeholders-in-netbox
  why: A rack or a power panel can be named TBD there, too. A second feed from such a panel may be on the first one.
  fixture: import-netbox
  shell: |
    sed 's/"name": "A1"/"name": "TBD"/' devices.json >racks.json
    run 0 import racks.json
    says "in 'unknown'"
    lacks TBD
    sed 's/"name": "Main"/"name": "TBD"/' feeds.json >panels.json
    run 0 import devices.json panels.json
    says 'level: shared'
    lacks TBD

- name: no-advice-moves-to-a-vague-place
  why: Each spare machine may be on the hypervisor or the feed that the replica has to leave.
  files:
    machines.csv: |
      zone,hypervisor,vm,shared
      fra,pve1,db1,a
      fra,pve1,db2,a
      fra,pve3,db3,b
      fra,TBD,db4,c
      NULL,pve5,db5,d
      fra,pve6,db6,?
      fra,pve1.example.com,db7,e
  yaml: |
    faultline: 1
    levels: [zone, hypervisor, vm]
    topology: {from: machines.csv}
    services:
      db: {system: etcd, replicas: [db1, db2, db3], survive: [hypervisor]}
      web: {system: stateless, replicas: [db1], may_use: ['db[14567]']}
  steps:
    - shell: |
        for question in 'check' 'suggest' 'can drain pve1' 'whatif kill pve1' 'revive --after=kill_pve1'; do
          read -ra words <<<"$question"
          rest=("${words[@]:1}")
          faultline "${words[0]}" case.yaml "${rest[@]//_/ }" >"$out" || true
          says db
          lacks ' \(to\|on\) db[4-7]'
        done
    - files: {more.csv: "zone,hypervisor,vm,shared\nfra,pve8,db8,f\n"}
      shell: |
        change case.yaml 's/machines.csv/[machines.csv, more.csv]/'
        run 1 check case.yaml
        says 'move db from db2 to db8'

- name: hypervisor-with-and-without-its-domain
  why: Each doubt names the two spellings that decide it, and its fix settles it either way.
  files:
    machines.csv: |
      zone,hypervisor,vm
      fra,app,web1
      fra,app.example.com,web2
      fra,pve1,db1
      fra,pve1.example.com,db2
      ams,pve3,db3
  yaml: |
    faultline: 1
    levels: [zone, hypervisor, vm]
    topology: {from: machines.csv}
    services:
      db: {system: etcd, replicas: [db1, db2, db3], survive: [hypervisor]}
      web: {system: stateless, replicas: [web1, web2, db3], survive: [hypervisor]}
      cache: {system: stateless, replicas: [db1, db3], apart_from: {queue: hypervisor}}
      queue: {system: stateless, replicas: [db2, web1]}
  steps:
    - run: check FILE
      exit: 1
      text: ["whether 'db' survives", "anti-affinity to 'queue'", pve1 and pve1.example.com may be the same hypervisor, spell pve1 the same]
      not_text: [app.example.com, is unknown]
    - run: can FILE drain pve1
      exit: 1
      text: ["^no: can't tell", 'unknown: +pve1 and pve1.example.com', --assume alike-pve1]
    - run: whatif FILE kill pve1.example.com
      text: ['^unknown: ', 'unknown: +pve1 and pve1.example.com']
    - run: whatif FILE kill pve3
      exit: 0
      text: ['^at risk']
      not_text: [may be the same]
    - shell: |
        run 0 check case.yaml --assume alike-pve1
        cp machines.csv both.csv
        sed 's/pve1.example.com/pve1/' both.csv >machines.csv
        run 1 check case.yaml
        says "'db' stops if pve1 fails"
        sed 's/pve1.example.com/pve2.example.com/' both.csv >machines.csv
        run 0 check case.yaml

- name: angle-bracket-alone-is-no-placeholder
  why: "Only a whole <...> stands for a missing value."
  files:
    m.csv: |
      zone,node
      <fra,db1
      ams,db2
      lon,db3
    p.yaml: |
      faultline: 1
      topology: {from: m.csv}
      services: {db: {system: etcd, replicas: [db1, db2, db3], survive: [zone]}}
  run: check p.yaml
  exit: 0
  text: ["passed: 1 requirement is met"]
  not_text: ["unknown"]

- name: full-width-name-may-be-the-same
  why: "An input method for Japanese types these letters, and they look like the others."
  files:
    m.csv: |
      zone,node
      fra,db1
      lon,db2
      ｌｏｎ,db3
    p.yaml: |
      faultline: 1
      topology: {from: m.csv}
      services: {db: {system: etcd, replicas: [db1, db2, db3], survive: [zone]}}
  run: check p.yaml
  exit: 1
  text: ["lon and ｌｏｎ may be the same"]

- name: name-in-other-capitals-may-be-the-same
  why: "Not only ASCII has capitals."
  files:
    m.csv: |
      zone,node
      fra,db1
      zürich,db2
      ZÜRICH,db3
    p.yaml: |
      faultline: 1
      topology: {from: m.csv}
      services: {db: {system: etcd, replicas: [db1, db2, db3], survive: [zone]}}
  run: check p.yaml
  exit: 1
  text: ["ZÜRICH and zürich may be the same"]
