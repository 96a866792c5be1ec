- name: plan-person-before-restore
  why: A stated restore time leaves the person in.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup, every: 1h}], restore: 230m, survive: [region], rpo: 1h, rto: 4h}
  steps:
    - {run: check FILE, exit: 1, text: ["stops for 4 h 25 min", "detect 5 min . operator 30 min . restore 3 h 50 min"]}

- name: plan-lag-of-a-voter
  why: A lag that can have no effect is not dropped.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: etcd, replicas: [e1, {at: w1, lag: 4h}, n1]}
      files: {system: single, replicas: [e1, {at: w1, role: backup, lag: 4h}]}
  steps:
    - {run: check FILE, exit: 1, text: ["set 'lag' of the service", "for a backup, write 'every'"]}

- name: plan-coordinator-is-gone
  why: A listed coordinator is no part of the backup.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      db: {system: patroni, needs: [etcd], replicas: [e1, e2, {at: w1, role: backup, every: 1h}], survive: [region], rpo: 2h, rto: 8h, restore: 4h}
  steps:
    - {run: check FILE, exit: 1, text: ["to restore db, back up etcd as well, or spread it"]}
    - shell: "sed '/etcd:/s/e3]/e3, {at: w1, role: backup, every: 1h}], restore: 4h/' case.yaml | sed s/8h/10h/ >saved.yaml"
    - {run: check saved.yaml, exit: 0, text: [wait for etcd]}

- name: plan-blame
  why: A dependency that is back in time is no cause.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      ldap: {system: single, replicas: [e2]}
      db: {system: postgres-streaming, replicas: [e1, w1], survive: [region], rpo: 2h, rto: 8h}
      app: {system: stateless, replicas: [e1, w1], needs: [db, ldap], survive: [region], rto: 8h}
      local: {system: stateless, replicas: [e1], needs: [db], survive: [region], rto: 8h}
  steps:
    - {run: check FILE --verbose, exit: 1, text: ["✕ app .* waits for ldap"], not_text: [needs db, db loses its primary]}

- name: restore-waits-for-new-members
  why: A restore adds members, so it begins when a `no-new-members` dependency is back.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      api: {system: single, replicas: [a1, {at: b1, role: backup}], every: 1h, restore: 1h}
      db:
        system: single
        replicas: [a2, {at: b2, role: backup}]
        every: 1h
        restore: 1h
        needs: {api: no-new-members}
        survive: [dc]
        rpo: 1h
        rto: 2h
  run: check FILE
  exit: 1
  text: ['FL302', '3 h']

- name: second-site-restore-time
  why: "A backup elsewhere can be restored: it passes with the stated time."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2], west: [w1, w2]}
    services:
      db: {system: rds-multi-az, replicas: [e1, e2, {at: w1, role: backup}], every: 4h, survive: {data: [region]}, may_lose: 6h, rto: 24h, restore: 4h}
  run: check FILE
  exit: 0
  text: ["(?m)^passed|restor"]
  not_text: ["error\\[FL0[0-5]"]
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-manual-rto
  why: "A manual promotion fits the stated rto: pass, or say that the rto is met and how to require only that."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2], west: [w1, w2]}
    services:
      db: {system: aurora-global, replicas: [e1, e2, w1], survive: [region], may_lose: 30s, rto: 45m}
  run: check FILE
  exit: 0
  text: ["(?mi)^passed|^[^|\\n]*\\brto\\b"]
  not_text: ["error\\[FL0[0-5]"]
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-clusterset-hint
  why: "A ClusterSet isn't one group: accept the name, say how to write the replica cluster, or don't suggest a single group."
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      db: {system: innodb-clusterset, replicas: [a1, a2, a3, b1, b2, b3]}
  run: check FILE
  text: ["(?is)\\A(?!.*group-replication)|role|replica\\s+cluster|modeled"]
  facts: |
    verdict: failed
    printed: error[FL050]
    files: file=case.yaml
      diagnostics: code=FL050 severity=error line=5 column=16
  exit: 1

- name: second-site-backup-first
  why: "A backup stays a backup wherever it is listed."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology:
      us-east-1: [us-east-1a, us-east-1b, us-east-1c]
      us-west-2: [us-west-2a, us-west-2b, us-west-2c]
    services:
      db: {system: aurora, replicas: [{at: us-west-2, role: backup}, us-east-1a, us-east-1b], every: 24h, survive: {data: [region]}, may_lose: 1h}
  run: check --fail-on=warning FILE
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL202]
    files: file=case.yaml
      diagnostics: code=FL202 severity=error line=7 column=120 service=db group=db domains=/us-east-1
        advice: kind=change
          edits: do=set service=db key=every value=1h
        advice: kind=accept
          edits: do=set service=db key=may_lose value=24h
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-rpo-allows
  why: "The loss is within the stated rpo."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1], survive: {data: [region]}, rpo: 1m}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-instant-person
  why: "A person doesn't act in no time."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: mysql-group-replication, replicas: [e1, e2, e3, {at: w1, role: standby}, {at: w2, role: standby}, {at: w3, role: standby}], failover: manual, lag: 5s, survive: {data: [region]}, may_lose: 1m, rto: 1m}
  run: check --fail-on=warning FILE
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL302]
    files: file=case.yaml
      diagnostics: code=FL302 severity=error line=5 column=213 service=db group=db domains=/east
        advice: kind=accept
          edits: do=set service=db key=rto value=35m
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-start-need
  why: "The restored service can't start without a dependency that is gone."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      vault: {system: vault, replicas: [e1, e2, e3]}
      db: {system: single, replicas: [e1, {at: w1, role: backup}], needs: {vault: start}, survive: {data: [region]}, may_lose: 24h, rto: 8h, every: 24h, restore: 4h}
  run: check --fail-on=warning FILE
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL302]
    files: file=case.yaml
      diagnostics: code=FL302 severity=error line=6 column=134 service=db group=db domains=/east
        advice: kind=lacks lacks={service=vault level=region count=1 replicas=0 moves=2}
      services: name=vault groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-restore-operator
  why: "The stated time until a person acts is part of a restore."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup}], operator: 3h, restore: 2h, survive: {data: [region]}, may_lose: 24h, rto: 4h, every: 24h}
  run: check --fail-on=warning FILE
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL302]
    files: file=case.yaml
      diagnostics: code=FL302 severity=error line=5 column=138 service=db group=db domains=/east
        advice: kind=accept
          edits: do=set service=db key=rto value=6h
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-time-misspelled
  why: "An ignored time that breaks the rto must not pass."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup}], restore_time: 10h, survive: {data: [region]}, may_lose: 24h, rto: 6h}
  run: check --fail-on=warning FILE
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL020]
    files: file=case.yaml
      diagnostics: code=FL020 severity=error line=5 column=64

- name: second-site-mirror-voter
  why: "A mirror can't be made synchronous."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      log: {system: mirrormaker, replicas: [e1, e2, e3, w1, w2, w3], survive: {data: [region]}}
  run: check --fail-on=warning FILE
  exit: 1
  not_text: ["role: voter"]
  facts: |
    verdict: failed
    printed: error[FL202]
    files: file=case.yaml
      diagnostics: code=FL420 severity=note line=5 column=3 service=log
      diagnostics: code=FL426 severity=note line=5 column=3 service=log
      diagnostics: code=FL202 severity=error line=5 column=83 service=log group=log domains=/east
        advice: kind=accept
          edits: do=set service=log key=rpo value=1s
      services: name=log groups=1 tolerance={writes={region=0 zone=2} reads={region=0 zone=2} data={region=0 zone=2}}

- name: second-site-replica-every
  why: "Say where 'every' belongs, or accept it."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup, every: 24h}]}
  run: check --fail-on=warning FILE
  exit: 0
  not_text: ["a valid file looks like"]
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-time-hidden
  why: "A pass shows the recovery time that it rests on."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup}], survive: {data: [region]}, may_lose: 24h, rto: 8h, every: 24h, restore: 4h}
  run: check --fail-on=warning FILE
  text: ["\\b4 h"]
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}
  exit: 0

- name: second-site-mixed-recovery
  why: "The promotion loses too much, and the restore takes too long. No single way meets both limits."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1], west: [w1, w2]}
    services:
      db: {system: mysql-async, replicas: [e1, w1, {at: w2, role: backup}], lag: 1h, every: 15m, restore: 4h, survive: {data: [region]}, may_lose: 15m, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 1
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL302]
    files: file=case.yaml
      diagnostics: code=FL302 severity=error line=5 column=154 service=db group=db domains=/east
        advice: kind=accept
          edits: do=set service=db key=rto value=5h
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-backup-hides-copies
  why: "Without the backup, the number of copies is in doubt. A backup takes no writes."
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {east: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}, west: {w: [w1, w2]}}
    services:
      s: {system: elasticsearch, replicas: [a1, b1, c1, a2, b2, c2, {at: w1, role: backup}], survive: [zone]}
  run: check --fail-on=warning FILE
  exit: 1
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: warning[FL430]
    files: file=case.yaml
      diagnostics: code=FL426 severity=note line=5 column=3 service=s
      diagnostics: code=FL408 severity=note line=5 column=100 service=s group=s domains=/east/a
      diagnostics: code=FL430 severity=warning line=5 column=100 service=s
      services: name=s groups=1 tolerance={writes={region=0 zone=1 node=2} reads={region=0 zone=2 node=5} data={region=0 zone=2 node=5}}
      services: name="s (masters)" groups=1
          tolerance={writes={region=0 zone=1 node=2} reads={region=0 zone=1 node=2} data={region=null zone=null node=null}}

- name: second-site-backup-votes
  why: "Without the backup, the unlisted quorum is in doubt. A backup has no vote."
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {east: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}, west: {w: [w1, w2]}}
    services:
      s: {system: patroni, replicas: [a1, a2, b1, {at: w1, role: backup}], survive: {writes: [zone]}}
  run: check --fail-on=warning FILE
  exit: 1
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: warning[FL430]
    files: file=case.yaml
      diagnostics: code=FL420 severity=note line=5 column=3 service=s
      diagnostics: code=FL430 severity=warning line=5 column=91 service=s
      services: name=s groups=1 tolerance={writes={region=0 zone=1 node=2} reads={region=0 zone=1 node=2} data={region=0 zone=0 node=0}}

- name: second-site-backup-and-factor
  why: "Three copies on three machines, and a backup, are a valid design."
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {east: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}, west: {w: [w1, w2]}}
    services:
      s: {system: cockroachdb, num_replicas: 3, replicas: [a1, b1, c1, {at: w1, role: backup}], survive: [zone]}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=s groups=1 tolerance={writes={region=0 zone=1 node=1} reads={region=0 zone=1 node=1} data={region=0 zone=1 node=1}}

- name: second-site-nightly
  why: "Meets its objectives: nightly remote backup, restore in hours."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup}], every: 24h, survive: [region], may_lose: 24h, rto: 8h, restore: 4h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-nightly-rare
  why: "Misses its objectives: nightly backup, RPO 4 h."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup}], every: 24h, survive: [region], rpo: 4h, rto: 8h, restore: 4h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["24 h"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL202] error[FL301]
    files: file=case.yaml
      diagnostics: code=FL202 severity=error line=5 column=86 service=db group=db domains=/east
        advice: kind=change
          edits: do=set service=db key=every value=4h
        advice: kind=accept
          edits: do=set service=db key=rpo value=24h
      diagnostics: code=FL301 severity=error line=5 column=100 service=db group=db domains=/east
        advice: kind=change
          edits: do=set service=db key=every value=4h
        advice: kind=accept
          edits: do=set service=db key=rpo value=24h
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-rds-snapshots
  why: "Meets its objectives: snapshots copied every 4 h, RPO 6 h, RTO 24 h."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: rds-multi-az, replicas: [e1, e2, {at: w1, role: backup}], every: 4h, survive: [region], rpo: 6h, rto: 24h, restore: 4h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-slow-restore
  why: "Misses its objectives: the restore takes 10 h, RTO 6 h."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup}], every: 1h, restore: 10h, survive: {data: [region]}, may_lose: 2h, rto: 6h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["10 h"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL302]
    files: file=case.yaml
      diagnostics: code=FL302 severity=error line=5 column=135 service=db group=db domains=/east
        advice: kind=accept
          edits: do=set service=db key=rto value=11h
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-wal-local
  why: "Misses its objectives: the log archive is in the lost site; only the daily backup is remote."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3, {at: w3, role: backup}], every: 1h, restore: 30m}
      db: {system: patroni, replicas: [e1, e2, {at: e3, role: backup}, {at: w1, role: backup}], every: 24h, needs: [etcd], survive: {data: [region]}, rpo: 15m, rto: 8h, restore: 4h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["24 h"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL202] error[FL301]
    files: file=case.yaml
      diagnostics: code=FL202 severity=error line=6 column=137 service=db group=db domains=/east
        advice: kind=change
          edits: do=add service=db shard=db to=/west/w2
        advice: kind=accept
          edits: do=set service=db key=rpo value=24h
      diagnostics: code=FL301 severity=error line=6 column=152 service=db group=db domains=/east
        advice: kind=change
          edits: do=add service=db shard=db to=/west/w2
        advice: kind=accept
          edits: do=set service=db key=rpo value=24h
      services: name=etcd groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=0}}

- name: second-site-two-backups
  why: "Meets its objectives: hourly local, daily remote, RPO 24 h."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      files: {system: single, replicas: [e1, {at: e2, role: backup}, {at: w1, role: backup}], every: 24h, survive: {data: [region]}, may_lose: 24h, rto: 12h, restore: 4h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=files groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-warm
  why: "Meets its objectives: promotion, app running, DNS TTL 60 s, RTO 1 h."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1], survive: [region], may_lose: 1m, rto: 1h}
      app: {system: stateless, replicas: [e1, e2, w1], needs: [db], survive: [region], rto: 1h}
      dns: {system: route53, replicas: [e1, w1], ttl: 60s, needs: [app], survive: [region], rto: 1h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}
      services: name=app,dns groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=null zone=null}}

- name: second-site-warm-ttl
  why: "Misses its objectives: DNS TTL 24 h, RTO 1 h."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1], survive: [region], may_lose: 1m, rto: 1h}
      dns: {system: route53, replicas: [e1, w1], ttl: 24h}
      app: {system: stateless, replicas: [e1, e2, w1], needs: [db, dns], survive: [region], rto: 1h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["24 h"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL302]
    files: file=case.yaml
      diagnostics: code=FL302 severity=error line=7 column=94 service=app group=app domains=/east
        advice: kind=accept
          edits: do=set service=app key=rto value=25h
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}
      services: name=dns groups=1 tolerance={writes={region=1 zone=1} reads={region=1 zone=1} data={region=null zone=null}}
      services: name=app groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=null zone=null}}

- name: second-site-mirrormaker
  why: "Meets its objectives: seconds of lag, clients moved by hand."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      log: {system: mirrormaker, replicas: [east, west], survive: [region], rpo: 5m, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      diagnostics: code=FL420 severity=note line=5 column=3 service=log
      services: name=log groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-mirrormaker-zero
  why: "Misses its objectives: asynchronous, RPO 0."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      log: {system: mirrormaker, replicas: [east, west], survive: [region], rpo: 0s, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["1 s"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL202] error[FL301]
    files: file=case.yaml
      diagnostics: code=FL420 severity=note line=5 column=3 service=log
      diagnostics: code=FL202 severity=error line=5 column=64 service=log group=log domains=/east
        advice: kind=accept
          edits: do=set service=log key=rpo value=1s
      diagnostics: code=FL301 severity=error line=5 column=78 service=log group=log domains=/east
        advice: kind=accept
          edits: do=set service=log key=rpo value=1s
      services: name=log groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-warm-secrets
  why: "Misses its objectives: Vault exists only in the lost site."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      vault: {system: vault, replicas: [e1, e2, e3]}
      db: {system: primary-standby, replicas: [e1, w1], survive: [region], may_lose: 1m, rto: 2h}
      app: {system: stateless, replicas: [e1, w1], needs: [db, vault], survive: [region], rto: 2h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["vault"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL204]
    files: file=case.yaml
      diagnostics: code=FL204 severity=error line=7 column=78 service=app domains=/east
        advice: kind=lacks lacks={service=vault level=region count=1 replicas=0 moves=2}
        advice: kind=accept
          edits: do=set service=app key=survive value=[zone]
      diagnostics: code=FL302 severity=error line=7 column=92 service=app group=app domains=/east
        advice: kind=lacks lacks={service=vault level=region count=1 replicas=0 moves=2}
        advice: kind=accept
          edits: do=set service=app key=survive value=[zone]
      services: name=vault groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}
      services: name=app groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=null zone=null}}

- name: second-site-patroni-standby
  why: "Meets its objectives: standby cluster with its own etcd."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      pg: {system: postgres-streaming, replicas: [e1, e2, w1, w2], survive: [region], may_lose: 1m, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=pg groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-patroni-etcd
  why: "Misses its objectives: the standby's etcd is only in the lost site."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      pg: {system: patroni, replicas: [e1, e2, w1], needs: [etcd], survive: [region], may_lose: 1m, rto: 10m}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["etcd"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL204]
    files: file=case.yaml
      diagnostics: code=FL204 severity=error line=6 column=74 service=pg domains=/east
        advice: kind=lacks lacks={service=etcd level=region count=1 replicas=0 moves=2}
      diagnostics: code=FL302 severity=error line=6 column=102 service=pg group=pg domains=/east
        advice: kind=lacks lacks={service=etcd level=region count=1 replicas=0 moves=2}
      services: name=etcd groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}
      services: name=pg groups=1 tolerance={writes={region=0 zone=1} reads={region=1 zone=2} data={region=0 zone=0}}

- name: second-site-clusterset
  why: "Meets its objectives: replica cluster, emergency failover by hand."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: mysql-group-replication, replicas: [e1, e2, e3, {at: w1, role: standby}, {at: w2, role: standby}, {at: w3, role: standby}], failover: manual, lag: 5s, survive: [region], rpo: 1m, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-clusterset-fast
  why: "Misses its objectives: failover by hand, RTO 1 min."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: mysql-group-replication, replicas: [e1, e2, e3, {at: w1, role: standby}, {at: w2, role: standby}, {at: w3, role: standby}], failover: manual, lag: 5s, survive: [region], may_lose: 1m, rto: 1m}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["3[0-9] min"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL302]
    files: file=case.yaml
      diagnostics: code=FL302 severity=error line=5 column=205 service=db group=db domains=/east
        advice: kind=accept
          edits: do=set service=db key=rto value=35m
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-aurora-global
  why: "Meets its objectives: 1 s of lag, failover started by hand."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: aurora-global, replicas: [e1, e2, w1], survive: [zone, region], rpo: 1m, rto: 1h}
      app: {system: stateless, replicas: [e1, e2, w1], needs: [db], survive: [zone, region], rto: 1h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      services: name=db groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}
      services: name=app groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=null zone=null}}

- name: second-site-ticdc
  why: "Meets its objectives: secondary cluster, seconds of lag."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: active-passive, replicas: [east, west], lag: 10s, survive: [region], may_lose: 1m, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      diagnostics: code=FL429 severity=note line=5 column=3 service=db
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-rbd
  why: "Meets its objectives: journal mirroring, forced promotion."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      rbd: {system: active-passive, replicas: [east, west], lag: 30s, survive: [region], may_lose: 5m, rto: 2h}
  run: check --fail-on=warning FILE
  exit: 0
  facts: |
    verdict: passed
    files: file=case.yaml
      diagnostics: code=FL429 severity=note line=5 column=3 service=rbd
      services: name=rbd groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}

- name: second-site-consul-local
  why: "Misses its objectives: snapshots are kept in the lost site."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      consul: {system: consul, replicas: [e1, e2, e3, {at: e1, role: backup}], every: 1h, survive: {data: [region]}, rpo: 2h, rto: 8h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["all data"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL202] error[FL301] error[FL302]
    files: file=case.yaml
      diagnostics: code=FL202 severity=error line=5 column=104 service=consul group=consul domains=/east
        advice: kind=change
          edits: do=move service=consul shard=consul from=/east/e1 to=/west/w1 role=backup
      diagnostics: code=FL301 severity=error line=5 column=119 service=consul group=consul domains=/east
        advice: kind=change
          edits: do=move service=consul shard=consul from=/east/e1 to=/west/w1 role=backup
      diagnostics: code=FL302 severity=error line=5 column=128 service=consul group=consul domains=/east
        advice: kind=change
          edits: do=move service=consul shard=consul from=/east/e1 to=/west/w1 role=backup
      services: name=consul groups=1 tolerance={writes={region=0 zone=1} reads={region=0 zone=1} data={region=0 zone=1}}

- name: second-site-app-one-site
  why: "Misses its objectives: the database has a standby, but the app exists only in the lost site."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1], rpo: 1m, rto: 1h, survive: {data: [region]}}
      app: {system: stateless, replicas: [e1, e2], needs: [db], survive: [region], rto: 1h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["'app'"]
  not_text: ["error\\[FL0"]
  facts: |
    verdict: failed
    printed: error[FL201] error[FL204]
    files: file=case.yaml
      diagnostics: code=FL201 severity=error line=6 column=71 service=app group=app domains=/east
        advice: kind=change
          edits: do=add service=app shard=app to=/west/w2
      diagnostics: code=FL204 severity=error line=6 column=71 service=app domains=/east
        advice: kind=change
          edits: do=add service=app shard=app to=/west/w2
      diagnostics: code=FL302 severity=error line=6 column=85 service=app group=app domains=/east
        advice: kind=change
          edits: do=add service=app shard=app to=/west/w2
      services: name=db groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=0 zone=0}}
      services: name=app groups=1 tolerance={writes={region=0 zone=0} reads={region=0 zone=0} data={region=null zone=null}}

- name: second-site-only-check-allows-a-person
  why: Maintenance and the strict form still treat the stop as an outage.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1], survive: [region], rpo: 1m, rto: 1h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: ["by hand, 31 min 30 s", "set 'operator'"]}
    - {run: can FILE drain east, exit: 1, text: ["db"]}
    - shell: "sed 's/\\[region\\],/{writes: [region], data: [region]},/' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 1, text: ["FL201", "FL202"]}
    - {run: diff other.yaml FILE, exit: 1, text: ["now allows recovery by hand"]}

- name: second-site-each-service-needs-its-rto
  why: The rto of a database never excuses its app.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1], survive: [region], rpo: 1m, rto: 1h}
      app: {system: stateless, replicas: [e1, w1], needs: [db], survive: [region]}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["FL204", "set 'rto: 35m' for app"]}

- name: second-site-part-to-shorten
  why: A miss shows where the time goes.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1], survive: [region], rpo: 1m, rto: 1h, promote: 2h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["FL302", "operator 30 min \\+ promote 2 h", "longest part is 'promote'"]}

- name: second-site-no-forced-quorum
  why: Emergency steps never count.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: vault, replicas: [e1, e2, w1, w2], failover: manual, survive: {data: [region]}, rto: 8h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["stays down", "emergency steps"]}

- name: second-site-restore-over-a-minority
  why: The survivors have every write, but the restore that ends the outage has not.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: etcd, replicas: [e1, e2, w1, w2, {at: e3, role: backup}, {at: w3, role: backup}], every: 1h, survive: [region], rpo: 2h, rto: 8h, restore: 4h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: ["by hand, 4 h 30 min, may lose up to 1 h"]}
    - shell: "sed 's/rpo: 2h/rpo: 5m/' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 1, text: ["FL201"]}

- name: second-site-own-intervals
  why: The local backup must not speak for the remote one.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: e2, role: backup, every: 1h}, {at: w1, role: backup, every: 24h}], survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["up to 24 h"]}
    - shell: "sed 's/, every: 24h//' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 1, text: ["has no 'every'"]}

- name: second-site-vault-dr
  why: A standby of Vault votes, but a whole region of them may be a DR secondary.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: vault, replicas: [e1, e2, e3, {at: w1, role: standby}, {at: w2, role: standby}, {at: w3, role: standby}], survive: {data: [region]}}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["FL430", "second cluster"]}
    - shell: "sed 's/survive:/remote: none, &/' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 0, text: ["passed"]}
    - shell: "sed 's/survive:/remote: {outside: region, role: standby}, failover: manual, lag: 5s, &/' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 1, text: ["may lose up to 5 s"]}
    - shell: "sed 's/{at: w1, role: standby}/w1/' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 0, text: ["passed"]}

- name: second-site-pilot-light
  why: Nothing says that a site of standbys starts by itself.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      app: {system: stateless, replicas: [e1, {at: w1, role: standby}], survive: [region], rto: 5m}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["FL430", "'failover: manual' and 'promote'"]}
    - shell: "sed 's/survive:/failover: auto, &/' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 0, text: ["passed"]}

- name: second-site-local-need
  why: A restore is no use where a local dependency is missing.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      kms: {system: stateless, replicas: [e1, e2]}
      db: {system: single, replicas: [e1, {at: w1, role: backup}], needs: {kms: {mode: pass, in: region}}, survive: [region], rpo: 24h, rto: 8h, every: 24h, restore: 4h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["'db' stops"]}
    - shell: "sed 's/e1, e2]}/e1, w2]}/' case.yaml >other.yaml"
    - {run: check other.yaml --fail-on=warning, exit: 0, text: ["by hand"]}

- name: second-site-names-default-lag-and-interval
  why: A limit on data loss must not pass silently on a time that the file never gave.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      files: {system: single, replicas: [e1, {at: w1, role: backup}], survive: [region], rpo: 24h, rto: 8h, every: 24h, restore: 4h}
      db: {system: postgres-streaming, replicas: [e1, w1], survive: [region], rpo: 1m, rto: 1h}
      log: {system: postgres-streaming, replicas: [e1, w1], survive: {data: [region]}, may_lose: 1m}
      disk: {system: active-passive, replicas: [east, west]}
      vm: {system: stateless, data_in: needs, needs: [disk], replicas: [e1, w1], survive: [region], rpo: 1m, rto: 2h}
      users: {system: postgres-streaming, replicas: [e1, w1], may_lose: 1m}
      app: {system: stateless, needs: [users], replicas: [e1, w1], survive: [region], rto: 2h}
  steps:
    - run: check FILE
      exit: 0
      text: ["a lag of 1 s for db, log, disk and users; set 'lag'"]
    - shell: "sed 's/, every: 24h//' case.yaml >other.yaml"
    - {run: check other.yaml, exit: 1, text: ["how often files is backed up"]}

- name: second-site-names-no-default-that-decides-nothing
  why: These services state their times, lose nothing, or have no limit.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      files: {system: single, replicas: [e1, {at: w1, role: backup, every: 24h}], survive: [region], rpo: 24h, rto: 8h, restore: 4h}
      db: {system: postgres-streaming, replicas: [e1, w1], lag: 1s, survive: [region], rpo: 1m, rto: 1h}
      zk: {system: zookeeper, replicas: [e1, e2, e3], survive: [zone], rpo: 1m}
      cache: {system: postgres-streaming, replicas: [e1, w1], survive: [region], may_lose: all, rto: 1h}
      dump: {system: postgres-streaming, replicas: [e1, {at: w1, role: backup, every: 1h}], survive: {data: [region]}, rpo: 1h, restore: 4h}
  steps:
    - {run: check FILE, exit: 0, text: ["passed"], not_text: ["set 'every'", "set 'lag'"]}

- name: second-site-names-a-default-lag-once
  why: A default lag has one line and one wording, however close the limit is.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [east, west]
    services:
      db: {system: data-guard, replicas: [east, west], survive: [region], rpo: 30s, rto: 1h}
  steps:
    - {run: check FILE, exit: 0, text: ["a lag of 1 s for db; set 'lag'"], not_text: ["(?s)lag of.*lag of", behind]}

- name: second-site-groups-services-by-default-lag
  why: Each service is named beside its own lag, wherever it is in the file.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [east, west]
    services:
      db: {system: postgres-streaming, replicas: [east, west], survive: {data: [region]}, rpo: 1h}
      files: {system: s3-crr, replicas: [east, west], survive: {data: [region]}, rpo: 1h}
      log: {system: postgres-streaming, replicas: [east, west], survive: {data: [region]}, rpo: 1h}
  steps:
    - run: check FILE
      exit: 1
      text: ["a lag of 1 s for db and log; set 'lag'", "Replication Time Control"]

- name: second-site-names-no-default-for-a-missed-limit
  why: The finding already shows that time. A limit that equals the default is met, and relies on it.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [east, west]
    services:
      bucket-met: {system: s3-crr, replicas: [east, west], survive: {data: [region]}, rpo: 15m}
      bucket-missed: {system: s3-crr, replicas: [east, west], survive: {data: [region]}, rpo: 14m}
      dump-met: {system: single, replicas: [east, {at: west, role: backup}], survive: {data: [region]}, rpo: 24h}
      dump-missed: {system: single, replicas: [east, {at: west, role: backup}], survive: {data: [region]}, rpo: 23h}
  steps:
    - run: check FILE
      exit: 1
      text:
        - "'bucket-missed' may lose up to 15 min"
        - "'dump-missed' may lose up to 24 h"
        - "bucket-met assumes that Replication Time Control"
        - "how often dump-met is backed up"
