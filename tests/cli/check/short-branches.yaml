# Branches that skip levels, and vague places. tests/properties/unknowns/uneven_trees.py has their laws.

- name: short-branch-levels-by-name
  why: Each row of the table in the file format.
  yaml: |
    faultline: 1
    levels: [region, zone, rack, node]
    topology:
      us: {us-a: {row1: [s1]}}
      eu: [eu-a, eu-west-1b, vm1, alpha, r9]
      ap: {rack-9: [e1], row2: [], s2: [], db-2: [], server-room: [], spare: []}
      sa: [gru, gig]
      af: [vault, cpt, jnb]
    domains: {cpt: {rtt: 1ms}}
    services:
      db: {system: etcd, replicas: [s1, db-2, {zone: jnb}, {at: vault, role: backup}]}
      managed: {system: rds-multi-az, replicas: [gru, gig]}
  run: sql FILE "SELECT level, group_concat(name, ' ') FROM domains WHERE parent GROUP BY 1" --format csv
  exit: 0
  text:
    - 'node,s1 vm1 alpha e1 s2 db-2 server-room\s'
    - 'rack,row1 r9 rack-9 row2\s'
    - 'zone,us-a eu-a eu-west-1b spare gru gig vault cpt jnb\s'

- name: no-branch-has-all-levels
  why: The cloud has the zones, and the colo has the datacenters and racks.
  yaml: |
    faultline: 1
    levels: [region, zone, datacenter, rack, node]
    topology:
      us-east-1: {us-east-1a: [alpha]}
      chicago: {coresite: {left: [wombat], right: [koala]}}
    services:
      zk: {system: zookeeper, replicas: [wombat, koala, alpha], survive: [datacenter]}
  run: check FILE
  exit: 1
  text: [stops if coresite fails, coresite is a datacenter without a zone]

- name: short-branch-without-machines
  yaml: |
    faultline: 1
    levels: [site, hall, rack]
    topology: {augsburg: {north: [h1-schrank1]}, pilsen: [pl-schrank1, pl-schrank2], graz: [old, new]}
    services:
      zk: {system: zookeeper, replicas: [pl-schrank1, pl-schrank2, old], survive: [hall]}
  run: check FILE --fail-on warning
  exit: 1
  text: [are racks without a hall, old and new are halls]

- name: short-branch-in-each-command
  yaml: &hybrid |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [s1, s2]}, dc2: {r2: [s3]}, cloud: [vm1, vm2]}
    services:
      db: {system: etcd, replicas: [s1, cloud/vm1, /cloud/vm2], survive: [rack]}
  steps:
    - {run: can FILE drain s1 --headroom 1, exit: 1, text: ['^no']}
    - {run: batches FILE, exit: 0, text: [All 5 nodes]}
    - {run: worst FILE --level rack, exit: 0, text: [if the rack of vm1 fails]}
    - {run: can FILE kill vm1, exit: 0, text: ['^yes']}
    - run: sql FILE "SELECT d.id, d.path, r.rack FROM replicas r JOIN domains d ON d.id = r.domain WHERE r.domain > 8" --format csv
      exit: 0
      text: ['9,/cloud/vm1,\s+10,/cloud/vm2,\s']

- name: short-branch-is-settled-by-its-fix
  yaml: *hybrid
  steps:
    - run: check FILE --fail-on warning
      exit: 1
      text: [vm1 and vm2 are nodes without a rack, 'cloud: \{cloud-rack-1: \[vm1\], cloud-rack-2: \[vm2\]\}']
      not_text: ['is a rack, write']
    - files:
        new.yaml: |
          faultline: 1
          levels: [site, rack, node]
          topology: {dc1: {r1: [s1, s2]}, dc2: {r2: [s3]}, cloud: {cloud-rack-1: [vm1], cloud-rack-2: [vm2]}}
          services:
            db: {system: etcd, replicas: [s1, vm1, vm2], survive: [rack]}
      run: check new.yaml --fail-on warning
      exit: 0
      text: [passed]
    - {run: diff FILE new.yaml, exit: 0, text: [is better]}

- name: short-branch-with-opaque-names
  yaml: |
    faultline: 1
    levels: [region, dc, node]
    topology: {us: {nyc: [n1]}, eu: [fra, ams]}
    services:
      db: {system: etcd, replicas: [n1, fra, ams], anti_affinity: dc}
  run: check FILE --fail-on warning
  exit: 1
  text: [FL422, 'eu: \{fra: \[\], ams: \[\]\}']

- name: short-branch-headroom-of-racks
  why: Five voters survive two racks only if vm1 and vm2 don't share one.
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [s1], r2: [s2], r3: [s3]}, cloud: [vm1, vm2]}
    services:
      db: {system: etcd, replicas: [s1, s2, s3, vm1, vm2]}
  steps:
    - {run: can FILE drain r2 --headroom 1, exit: 1, text: [without a rack]}
    - {run: can FILE drain r2 --headroom 1 --assume skipped-rack, exit: 0, text: ['^yes']}

- name: short-branch-advice-avoids-siblings
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {cloud: [vm1, vm2], dc1: {r1: [s1, s2]}, dc2: {r2: [s3]}}
    services:
      db: {system: etcd, replicas: [s1, s2, vm1], survive: [rack]}
  steps:
    - {run: check FILE, exit: 1, text: [to s3]}
    - {run: suggest FILE, exit: 0, text: [s3], not_text: [vm2]}

- name: bare-region-of-a-dependency
  why: Two voters may share a zone of eu. A managed service there outlives any one machine.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {us: {us-a: [a1], us-b: [b1]}, eu: []}
    services:
      db: {system: etcd, replicas: [eu, eu, a1]}
      app: {system: stateless, replicas: [a1, b1], needs: [db], survive: [zone]}
      files: {system: s3, replicas: [eu]}
      web: {system: stateless, replicas: [eu, b1], needs: [files], survive: [node]}
  run: check FILE --fail-on warning --tolerance --verbose
  exit: 1
  text: ['\? app ', '✓ web ', 'app +0 +0 +0']

- name: unknown-rack-stays-in-its-site
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [s1], unknown: [s2]}, dc2: {r2: [s3]}, cloud: {unknown: [vm1]}}
    shared: {feed: {members: [r1]}}
    services:
      apart: {system: etcd, replicas: [s1, s3, vm1], survive: [rack], anti_affinity: rack}
      close: {system: etcd, replicas: [s1, s2, s3], survive: [shared], anti_affinity: rack}
  run: check FILE --verbose
  exit: 1
  text: ['\? close +1 per rack', '\? close +shared']
  not_text: ['\? apart']

- name: zone-with-parts-named-after-it
  yaml: |
    faultline: 1
    topology: {az1: {az1-a: [host1], az1-b: [host2], az1-c: [host3]}, az2: {az2-a: [host4]}}
    services:
      s: {system: etcd, replicas: [host1, host2, host3], survive: [az]}
  run: check FILE
  exit: 1
  text: [stops if az1 fails]

- name: numbers-repeat-on-each-level
  yaml: |
    faultline: 1
    levels: [zone, broker]
    topology: {1: [1], 2: [2], 3: [3]}
    services:
      s: {system: etcd, replicas: [1/1, 2/2, 3/3], survive: [zone]}
  run: check FILE --fail-on warning
  exit: 0
  text: [passed]

- name: csv-headings-name-levels
  files:
    hosts.csv: "site,host\na,h1\nb,h2\nc,h3\n"
  yaml: |
    faultline: 1
    topology: {from: {file: hosts.csv}}
    services:
      s: {system: etcd, replicas: [h1, h2, h3], survive: [site, host]}
  run: check FILE --fail-on warning
  exit: 0
  text: [passed]
