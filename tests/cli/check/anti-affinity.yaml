# Anti-affinity: `spread`, its other names, and `apart_from`. properties/anti_affinity.py has random placements.

- name: anti-affinity-attempts
  why: A rule in the words of another tool gets the line to write.
  files:
    site.yaml: |
      faultline: 1
      levels: [az, rack, node]
      topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
      services:
        db: {system: etcd, replicas: [n1, n4, n6]}
  steps:
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], AntiAffinity: rack}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: rack''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], rack_aware: true}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: \{rack: even\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], rack_aware: false}}\n"}
      run: check f.yaml
      exit: 1
      text: [without awareness, '''anti_affinity: node''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], max_per_rack: 2}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: \{rack: 2\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], min_zones: 3}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: \{az: at least 3\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], anti_affinity: kubernetes.io/hostname}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: node''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], anti_affinity: {level: zone, max: 2}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: \{az: 2\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], anti_affinity: {db: rack}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''apart_from: \{db: rack\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], anti_affinity: rak}}\n"}
      run: check f.yaml
      exit: 1
      text: ['did you mean ''rack''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], spread: {az: at most 2}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''spread: \{az: 2\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone}]}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: \{az: even\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: db}}, topologyKey: rack}]}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''apart_from: \{db: rack\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], affinity: {podAffinity: {db: zone}, podAntiAffinity: {topologyKey: rack}}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: rack''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], podAntiAffinityPreset: soft}}\n"}
      run: check f.yaml
      exit: 1
      text: ['no soft rules']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], nodeSelector: {disk: ssd}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['custom rule']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], isolation_level: serializable}}\n"}
      run: check f.yaml
      exit: 1
      text: ['has the parameters']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], apart_from: [db]}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''apart_from: \{db: node\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], apart_from: {db: power}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['''apart_from: \{db: shared\}''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], apart_from: {dbb: rack}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['did you mean ''db''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], apart_from: {web: rack}}}\n"}
      run: check f.yaml
      exit: 1
      text: ['apart from itself']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nservices: {web: {system: etcd, replicas: [n2], spread: az, anti_affinity: rack}}\n"}
      run: check f.yaml
      exit: 1
      text: ['another name for ''spread''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nanti_affinity: {db: rack}\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: rack'' in the service ''db''']
    - files: {f.yaml: "faultline: 1\ninclude: site.yaml\nrules: [{type: anti-affinity, service: db, scope: zone}]\n"}
      run: check f.yaml
      exit: 1
      text: ['''anti_affinity: az'' in the service ''db''']

- name: anti-affinity-as-parameter
  why: A system of the file keeps its parameters with the newer names.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    systems: {own: {params: {anti_affinity: 2, apart_from: 2}, write: $anti_affinity, read: $apart_from}}
    services:
      db: {system: own, anti_affinity: 3, apart_from: 1, replicas: [n1, n4, n6], survive: [node]}
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'needs 3'
      not_text:
        - 'FL0\d\d'

- name: anti-affinity-overrides-merged-spread
  why: An explicit key overrides a merged one under either name.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: &db {system: etcd, replicas: [n1, n4, n6], spread: az}
      near: {<<: *db, replicas: [n1, n3, n6], anti_affinity: rack}
  steps:
    - run: check FILE
      exit: 0
    - run: explain anti-affinity
      exit: 0
      text:
        - 'apart_from'

- name: even-in-one-domain
  why: All replicas in one of several zones aren't spread evenly, also if the system places the copies.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], spread: {az: even}}
      log: {system: kafka, replication_factor: 2, replicas: [n1, n2, n3], spread: {az: even}}
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'FL102. ''db'' breaks anti-affinity'
        - 'FL102. ''log'''

- name: anti-affinity-proves-nothing
  why: A rule that can't fail is a warning, except for a single replica. One that the file can't confirm gets a note.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      files: {system: single, replicas: [n1, {at: n2, role: backup}], spread: rack}
      wide: {system: etcd, replicas: [n1, n4, n6], spread: {az: 3}}
      log: {system: kafka, replication_factor: 3, replicas: [n1, n2, n4, n6], spread: az}
      each: {system: kafka, replication_factor: 3, replicas: [n1, n2, n4, n6], spread: node}
      pay: {system: external}
      web: {system: stateless, replicas: [n1, n4], apart_from: {pay: az}}
  steps:
    - run: check FILE --format gcc
      exit: 1
      text:
        - 'note.*''files''.*FL105'
        - 'warning.*''wide''.*FL105'
        - '''log''.*FL106'
        - 'warning.*''web''.*FL105'
      not_text:
        - '''each''.*FL10'
    - run: check FILE
      exit: 1
      text:
        - 'FL106.*log.* on trust'

- name: apart-in-every-format
  why: It is a requirement like the others.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: etcd, replicas: [n1, n4, n6]}
      batch: {system: stateless, replicas: [n2, n3], apart_from: {db: rack}}
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'FL104.*shares r1 with ''db'''
        - 'move batch from n2 to n7'
    - run: check FILE --format sarif
      exit: 1
      text:
        - 'FL104'
    - run: check FILE --format gitlab
      exit: 1
      text:
        - 'FL104'
    - run: check FILE --format github
      exit: 1
      text:
        - 'FL104'
    - run: check FILE --format junit
      exit: 1
      text:
        - 'apart from db \(rack\)'
    - run: suggest FILE
      exit: 0
      text:
        - 'n2 to n7'

- name: apart-in-baselines-and-diff
  why: A move of the other service can break the rule, and a further rack is a new finding.
  files:
    old.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [n1, n2], r2: [n3, n4], r3: [n5], r4: [n6]}
      services:
        db:
          shards:
            p0: [n5]
            p1: [n6]
        batch:
          apart_from: {db: rack}
          shards:
            jobs: [n2, n4]
  steps:
    - shell: |
        sed 's/p0: .n5/p0: [n1/' old.yaml >new.yaml
        sed 's/db: rack/db: node/' old.yaml >loose.yaml
    - run: diff old.yaml new.yaml
      text: [is worse, FL104]
    - run: diff old.yaml loose.yaml
      text: [is worse, apart from +db .rack.]
    - run: check new.yaml --write-baseline accepted.yaml
      exit: 0
    - run: check new.yaml --baseline accepted.yaml
      exit: 0
    - shell: |
        sed 's/p1: .n6/p1: [n3/' new.yaml >worse.yaml
        mv worse.yaml new.yaml
    - run: check new.yaml --baseline accepted.yaml
      exit: 1
      text: [r1 and r2]

- name: apart-unknown-places
  why: An unknown rack may be any rack of its zone, but one machine is in one rack.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1], unknown-rack: [n3, n4]}, b: {r3: [n5]}}
    services:
      db: {system: single, replicas: [n3]}
      beside: {system: stateless, replicas: [n1], apart_from: {db: rack}}
      same: {system: stateless, replicas: [n3], apart_from: {db: rack}}
      both: {system: stateless, replicas: [n4], apart_from: {db: rack}}
      far: {system: stateless, replicas: [b], apart_from: {db: rack}}
  steps:
    - run: check FILE --format gcc
      exit: 1
      text:
        - '''beside''.*FL422'
        - '''same''.*FL104'
        - '''both''.*FL422'
      not_text:
        - '''far''.*FL(422|104)'

- name: apart-from-a-managed-service
  why: Its provider chooses the zones.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {us: [us-a, us-b, us-c]}
    services:
      db: {system: rds-multi-az, replicas: [us]}
      web: {system: stateless, replicas: [us-c], apart_from: {db: az}}
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'FL422'
        - 'in doubt'
      not_text:
        - 'FL104'

- name: apart-from-a-service-with-a-replication-factor
  why: Each listed node holds some of the data, so its place is no guess, unlike a provider's zones.
  files:
    site.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [n1, n2, n3, n4, spare], b: [n5]}
  shell: |
    place() { # SETTINGS-OF-DB SETTINGS-OF-APP
      printf '%s\n' 'faultline: 1' 'include: site.yaml' 'services:' \
        "  db: {replicas: [n1, n2, n3, n4, n5], $1}" "  app: {system: stateless, $2}" >f.yaml
    }
    for db in 'cassandra, replication_factor: {a: 3}' 'cassandra, replication_factor: 3' 'kafka, replication_factor: 3'; do
      for node in n1 n4; do
        place "system: $db" "replicas: [$node], apart_from: {db: node}"
        run 1 check f.yaml
        says FL104
        place "system: $db, apart_from: {app: node}" "replicas: [$node]"
        run 1 check f.yaml
        says FL104
      done
      place "system: $db" 'replicas: [spare], apart_from: {db: node}'
      run 0 check f.yaml --select FL104,FL422 --fail-on note
    done

- name: apart-without-shared-domains
  why: A level without domains tests nothing.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: etcd, replicas: [n1, n4, n6]}
      batch: {system: stateless, replicas: [n2, n3], apart_from: {db: shared}}
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'FL205'

- name: apart-moves-the-other-service
  why: A service that needs all its zones stays, and the other one makes way.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: etcd, replicas: [n1, n4, n6], spread: az, apart_from: {job: rack}}
      job: {system: single, replicas: [n6]}
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'move job from n6 to n[37]'
    - run: suggest FILE
      exit: 0
      not_text: [none was found]
      text:
        - 'move job from n6 to n[37]'

- name: apart-moves-a-listed-machine
  why: With a replication factor, each machine has replicas.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: etcd, replicas: [n1, n4, n6]}
      log: {system: kafka, replication_factor: 1, replicas: [n2, n3], apart_from: {db: rack}}
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'move log from n2 to n7'

- name: apart-restricts-all-advice
  why: The rule of another service closes the nearest machines.
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: single, replicas: [n1, {at: n3, role: backup}]}
      kv: {system: etcd, replicas: [n1, n4, n6]}
      batch: {system: stateless, replicas: [n3, n7], apart_from: {db: rack, kv: rack}}
  steps:
    - run: revive FILE --after 'kill r1'
      exit: 0
      text:
        - 'restore db on n[456]'
      not_text:
        - 'restore.* n[37]'
    - run: revive FILE --after 'kill r1 r3 r4'
      exit: 0
      text:
        - "breaks 'apart_from': same rack as batch"
        - 'restore db on a new machine'
    - run: suggest FILE --after 'kill r1' --service kv
      text:
        - 'n1 to n5'

- name: apart-in-the-explorer
  why: Both services have the mark, and neither may move beside the other.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: etcd, replicas: [n1, n4, n6]}
      batch: {system: stateless, replicas: [n2, n3], apart_from: {db: rack}}
  steps:
    - run: render FILE --panel replicas --ascii --keys j
      exit: 0
      text:
        - 'db +>L!n1 +\. +R n4'
        - 'batch ! +R!n2 +R n3'
        - 'shares r1 with ''db'''
    - run: render FILE --panel map --ascii --keys e
      exit: 0
      text:
        - 'n1!'
        - 'n2!'
      not_text:
        - 'n[3-7]!'
    - run: render FILE --panel replicas --keys jM
      exit: 0
      text:
        - 'drop here\? +no +no +yes +yes'
    - run: render FILE --panel replicas --keys M<Enter>
      exit: 0
      text:
        - 'All requirements are met'
      not_text:
        - 'too close'
    - run: render FILE --panel replicas --ascii add db n3
      exit: 0
      text:
        - 'batch ! +R!n2 +R!n3'

- name: apart-in-doubt-in-the-explorer
  why: An unknown place gives no yes.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      db: {system: etcd, replicas: [n1, n4, n6]}
      batch: {system: stateless, replicas: [a], apart_from: {db: rack}}
  steps:
    - run: render FILE --panel replicas --keys jj
      exit: 0
      text:
        - 'Can''t tell whether all'
        - 'batch \?'
    - run: render FILE --panel replicas --keys jM
      exit: 0
      text:
        - 'drop here\? +unknown +yes'

- name: spread-in-the-explorer
  why: Each row names its own crowded rack, and only the replicas there have the mark.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [az, rack, node]
    topology: {a: {r1: [n1, n2], r2: [n3]}, b: {r3: [n4, n5], r5: [n7]}, c: {r4: [n6]}}
    services:
      log: {system: kafka, spread: rack, shards: {p0: [n1, n2, n3], p1: [n4, n5, n7], p2: [n1, n4, n6]}}
  steps:
    - run: render FILE --panel replicas --ascii --size 120x35
      exit: 0
      text:
        - 'L!n1 R!n2 +R n3'
        - '''p0'' breaks anti-affinity: 2 replicas in r1'
        - '''p1'' breaks anti-affinity: 2 replicas in r3'
      not_text:
        - '&n[367]'

- name: demo-breaks-anti-affinity
  why: The demo shows both checks, and one move meets both.
  needs: [explorer]
  steps:
    - run: render <demo> --panel replicas
      exit: 0
      text: [2 requirements are missed, "'sessions' breaks anti-affinity", must survive any one AZ]
      not_text: [more line]
    - run: render <demo> --panel replicas --keys KM<Enter>
      text: ['moved from a4 to c2, as if before the failure. Its requirements are\s+met']
    - run: whatif <shop> kill /virginia/zone-a/rack-a1
      exit: 0

- name: idle-rule-warns-although-a-replica-has-no-node
  why: Three in a node is no limit for three replicas, wherever in zone c the last one is.
  shell: |
    design 's: {system: raft, replicas: [a1, b1, c], anti_affinity: {node: 3}}' >f.yaml
    run 1 check f.yaml
    says 'warning.FL105.*tests nothing'
