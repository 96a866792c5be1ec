# Services that take their members from a table of groups.

- name: groups-own-rows
  why: Each service takes the rows with its name, whether the column is called service or group.
  files: &estate
    hosts.csv: |
      zone,node
      eu-a,db1
      eu-a,db2
      eu-b,db3
      eu-b,web1
      eu-c,web2
      eu-c,db4
      eu-c,db5
    groups.csv: |
      service,node
      etcd,db1
      etcd,db2
      etcd,db3
      web,web1
      web,web2
      postgres,db4
      spare_db,db5
      zone_eu_c,db5
      eu_c,db5
      all,db5
      retired,gone
  yaml: &services |
    faultline: 1
    levels: [zone, node]
    topology: {from: hosts.csv}
    services:
      etcd: {system: etcd, replicas: {from: groups.csv}, survive: [zone]}
      web: {system: stateless, replicas: {from: groups.csv}, survive: [zone]}
  steps:
    - &own-rows
      run: check FILE
      exit: 1
      text: ["'etcd' stops if eu-a fails", "also has 'postgres', which", "from db\\d to db5"]
      not_text: [FL063, "'web' stops"]
    - shell: sed '1s/service/group/' groups.csv >new && mv new groups.csv
    - *own-rows

- name: groups-missing-group
  why: A renamed group must not leave its service with other members, or none.
  files: *estate
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {from: hosts.csv}
    services:
      postgre: {system: single, replicas: {from: groups.csv}}
  run: check FILE
  exit: 1
  text: [':5:\d+: error\[FL060\] groups.csv has no rows for .postgre.', "service: postgres"]

- name: groups-only-group-keeps-its-meaning
  why: A table with one group has always been the members of any service that names it.
  files: {one.csv: "service,node\nkv,a1\nkv,b1\nkv,c1\n"}
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1], c: [c1]}
    services:
      config: {system: etcd, replicas: {from: one.csv}, survive: [zone]}
  run: check FILE
  exit: 0
  text: [passed]

- name: groups-other-jobs
  why: A group that no service imports occupies its machines, unless it stands for spares, a place or everything.
  files: *estate
  yaml: *services
  steps:
    - run: can FILE drain db4
      exit: 0
      text: ["It runs postgres, which isn't checked"]
    - run: can FILE drain eu-c
      exit: 0
      text: ["not checked: +the group postgres has machines there"]
    - run: can FILE drain db4 --format json
      json: {skipped: "groups.csv has the group 'postgres', which no service imports"}
    - run: can FILE drain db5
      exit: 0
      text: [No service uses it]
      not_text: [not checked]
    - shell: for n in db1 db2 db3 db4 db5 web1 web2; do echo "debian,$n"; done >>groups.csv
    - run: can FILE drain db5
      exit: 0
      text: [No service uses it]
    - shell: echo free_ipa,db5 >>groups.csv
    - run: suggest FILE
      text: [a new machine in zone eu-c]
      not_text: ["to db[45]"]
      exit: 0

- name: groups-job-of-a-hypervisor
  why: Draining a guest doesn't touch what its host runs.
  files: {groups.csv: "service,node\nweb,w1\nweb,w2\nceph,pve1\n"}
  yaml: |
    faultline: 1
    levels: [hypervisor, vm]
    topology: {pve1: [w1, w3], pve2: [w2]}
    services:
      web: {system: stateless, replicas: {from: groups.csv}}
  steps:
    - run: can FILE drain w3
      text: [No service uses it]
    - run: can FILE drain pve1
      text: [the group ceph]

- name: groups-are-not-edited
  why: The table is generated, so a fix must change the inventory behind it.
  files: *estate
  yaml: *services
  steps:
    - shell: cat groups.csv ./*.yaml >before
    - run: suggest FILE --write
      exit: 0
      not_text: ["^saved: \\d"]
      text: [etcd]
    - shell: cat groups.csv ./*.yaml | cmp - before

- name: groups-say-no-primary
  why: By name, p1 would be the primary, and p2 free to drain.
  files: {groups.csv: "service,node\npg,p2\npg,p1\nweb,w1\n"}
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [p1], b: [p2, w1]}
    services:
      pg: {system: postgres-streaming, replicas: {from: groups.csv}}
  steps:
    - run: can FILE drain p2
      exit: 1
      text: ["can't tell", "groups.csv doesn't say which member of pg is the primary", "column 'role'"]
    - run: whatif FILE kill p2
      text: [in doubt, "which member of pg is the primary"]
    - run: whatif FILE kill p1
      text: ["assumes: .*the first member by name leads"]
    - run: can FILE drain p2 --assume primary
      exit: 0
    - files: {groups.csv: "service,node,role\npg,p1,\npg,p2,primary\nweb,w1,\n"}
      run: can FILE drain p1
      exit: 0
    - run: can FILE drain p2
      exit: 1
      text: ["^no: p2"]
      not_text: ["can't tell"]

- name: group-in-two-spellings-is-refused
  why: The row of a2 would be left out, and the other three would pass.
  shell: |
    cat >p.yaml <<'END'
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      etcd: {system: etcd, replicas: {from: groups.csv}, survive: [zone]}
    END
    for column in service group; do
      for spelling in ETCD etcd. ｅｔｃｄ; do
        printf '%s\n' $column,node etcd,a1 $spelling,a2 etcd,b1 etcd,c1 >groups.csv
        run 1 check p.yaml
        says "groups.csv spells 'etcd' as '$spelling'"
        sed "s/groups.csv/$(grep -o '{file: [^}]*}' "$out")/" p.yaml >chosen.yaml
        run 0 check chosen.yaml
      done
    done

- name: four-groups-are-all-named
  why: "'and 1 more' is no shorter than the name."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: stateless, replicas: {from: g.csv}}
  files:
    g.csv: |
      service,node
      db,b1
      db,b2
      alpha,a1
      beta,a1
      gamma,a1
      delta,a1
  run: can FILE drain a1
  exit: 0
  text: ["It runs alpha, beta, delta and gamma,"]

- name: many-members-in-two-regions-have-few-orders
  why: "Only the first member's region decides the roles, so each choice can be tried."
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {a: [a1, a2, a3, a4, a5], b: [b1, b2, b3, b4]}
    services:
      db: {system: aurora-global, replicas: {from: g.csv}, survive: [node]}
  files:
    g.csv: |
      service,node
      db,a1
      db,a2
      db,a3
      db,a4
      db,a5
      db,b1
      db,b2
      db,b3
      db,b4
  run: check FILE
  exit: 0
  text: ["passed: 1 requirement is met"]

- name: roles-only-matter-in-imported-groups
  why: An inventory has variables such as mon_role for its own purposes.
  shell: |
    for column in service group; do
      printf '%s,node,role\netcd,n1,\netcd,n2,\netcd,n3,\nmon,n4,prometheus\n' $column >groups.csv
      printf 'faultline: 1\ntopology: [n1, n2, n3, n4]\nservices:\n  etcd: {system: etcd, replicas: {from: groups.csv}}\n' >p.yaml
      run 0 check p.yaml
      echo '  mon: {system: stateless, replicas: {from: groups.csv}}' >>p.yaml
      run 1 check p.yaml
      says "groups.csv:5:8: error\[FL091\] there is no role 'prometheus'"
    done

- name: table-leaves-the-primary-of-a-formula-in-doubt
  why: "Without a majority to elect it, the primary is a role that the table must state, also if 'write' is a formula."
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services:
      db: {write: "$(voters - 1)", read: any, detect: 5s, elect: 10s, replicas: {from: g.csv}}
  files:
    g.csv: |
      service,node
      db,n1
      db,n2
      db,n3
  run: whatif FILE kill n2
  exit: 0
  text: ["db is in doubt", "g.csv doesn't say which member of db is the primary"]
