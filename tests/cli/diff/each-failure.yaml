- name: diff-new-dependency-adds-a-weak-spot
  why: api stopped with one zone, and now stops with two.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [b1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [b1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db, queue]}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    api if b fails pauses 6 s STALE READ-ONLY

- name: diff-dependency-moves-apart
  why: The move is a trade for queue. Its client only loses.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [a1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db, queue]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [b1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db, queue]}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    api if b fails pauses 6 s STALE READ-ONLY

- name: diff-dependency-moves-together
  why: The opposite is better.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [b1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db, queue]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [a1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db, queue]}
  run: diff old.yaml new.yaml
  exit: 0
  says: |
    new.yaml is better than old.yaml
    api if b fails STALE READ-ONLY pauses 6 s

- name: diff-harm-that-moves-is-a-trade
  why: api stops with another zone, and not with more.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        queue: {system: primary-standby, replicas: [a1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [queue]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        queue: {system: primary-standby, replicas: [b1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [queue]}
  run: diff old.yaml new.yaml
  exit: 0
  says: |
    new.yaml is neither worse nor better than old.yaml

- name: diff-recovery-becomes-impossible
  why: A restore needs ldap, which nothing brings back.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        files: {system: single, replicas: [a1, {at: b1, role: backup}], every: 24h}
        ldap: {system: single, replicas: [a1]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        files: {system: single, replicas: [a1, {at: b1, role: backup}], every: 24h, needs: [ldap]}
        ldap: {system: single, replicas: [a1]}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    files recovery if a fails 4 h 35 min none

- name: diff-lost-recovery-is-no-trade
  why: The gain in zone c is one for requests, and makes up for no recovery.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        files: {system: single, replicas: [a1, {at: b1, role: backup}], every: 24h, needs: [other]}
        ldap: {system: single, replicas: [a1]}
        other: {system: primary-standby, replicas: [c1, b2]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        files: {system: single, replicas: [a1, {at: b1, role: backup}], every: 24h, needs: [ldap]}
        ldap: {system: single, replicas: [a1]}
        other: {system: primary-standby, replicas: [c1, b2]}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    files recovery if a fails 4 h 35 min none

- name: diff-one-recovery-doubles
  why: The worst outage has no end in either file, and hides the one that grows.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        slow: {system: primary-standby, operator: 2h, replicas: [a1, c2]}
        other: {system: single, replicas: [c1]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [other, db]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        slow: {system: primary-standby, operator: 2h, replicas: [a1, c2]}
        other: {system: single, replicas: [c1]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [other, db, slow]}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    api recovery if a fails 31 min 36 s 2 h 2 min

- name: diff-recovery-grows-within-rto
  why: The rto says how long it may take.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        slow: {system: primary-standby, operator: 2h, replicas: [a1, c2]}
        other: {system: single, replicas: [c1]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [other, db], rto: 3h}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        slow: {system: primary-standby, operator: 2h, replicas: [a1, c2]}
        other: {system: single, replicas: [c1]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [other, db, slow], rto: 3h}
  run: diff old.yaml new.yaml
  exit: 0
  text: [new.yaml is (neither worse nor )?better than]

- name: diff-claim-is-no-trade
  why: Calling db optional changes nothing that runs, so it pays for no new weak spot.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [b1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, replicas: [a1, c1]}
        queue: {system: primary-standby, replicas: [b1, c2]}
        api: {system: stateless, replicas: [a2, b2, c2], needs: {db: optional, queue: pass}}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    api if b fails

- name: diff-new-replica-fails-like-an-old-one
  why: Each master loses its last writes with it, so the new one does, too.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        kv: {system: multi-master, lag: 5s, replicas: [a1, b1]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        kv: {system: multi-master, lag: 5s, replicas: [a1, b1, c1]}
  run: diff old.yaml new.yaml
  exit: 0
  text: ['new.yaml has changed .*: kv can now lose more data']

- name: diff-new-shard-fails-like-an-old-one
  why: Its clients miss it in a failure, as they miss the others.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, shards: {p: [a1, c1], q: [a2, c2]}}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: primary-standby, shards: {p: [a1, c1], q: [a2, c2], r: [b1, c1]}}
        api: {system: stateless, replicas: [a2, b2, c2], needs: [db]}
  run: diff old.yaml new.yaml
  exit: 0
  text: ['new.yaml has changed .*: some failures now stop more requests to api']

- name: diff-merged-zones-are-no-gain
  why: Zone d no longer harms api only because it is now a part of zone c.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1], b: [b1], c: [c1, c2], d: [d1]}
      services:
        store: {system: single, replicas: [d1]}
        ldap: {system: single, replicas: [b1]}
        index: {system: cassandra, write_consistency: ONE, read_consistency: ALL, replicas: [c1, b1]}
        api: {system: stateless, replicas: [a1, b1], needs: {ldap: down, store: read-only, index: pass}}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1], b: [b1], c: [c1, c2, d1]}
      services:
        store: {system: single, replicas: [d1]}
        ldap: {system: single, replicas: [b1]}
        index: {system: cassandra, write_consistency: ONE, read_consistency: ALL, replicas: [c1, b1]}
        api: {system: stateless, replicas: [a1, b1], needs: {ldap: down, store: read-only, index: pass}}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    api if c fails READ-ONLY DOWN

- name: diff-new-provider-is-listed
  why: Nobody can place an external provider better.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, b1]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, b1], needs: [payments]}
        payments: {system: external}
  run: diff old.yaml new.yaml
  exit: 0
  says: |
    web needs none payments (pass)
    payments new service - 1 shard

- name: diff-stateless-shrinks-to-two-failures
  why: It has no `survive`, and no two failures stop it.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, a2, b1, b2, c1, c2]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, b1, c1]}
  run: diff old.yaml new.yaml
  exit: 0
  says: |
    web host failures survived (writes and reads) 5 2

- name: diff-stateless-shrinks-too-far
  why: Two zones now stop it.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, a2, b1, b2, c1, c2]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, a2, b1, b2]}
  run: diff old.yaml new.yaml
  exit: 1
  says: |
    web zone failures survived (writes and reads) 2 1

- name: diff-stateless-keeps-what-it-survived
  why: It never survived two zones.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, a2, b1, b2]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: stateless, replicas: [a1, a2, b1]}
  run: diff old.yaml new.yaml
  exit: 0
  text: ['new.yaml has changed .* fewer simultaneous failures to harm web']

- name: diff-harmful-failure-in-json
  why: The failure is named, with its result in both files.
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        files: {system: single, replicas: [a1, {at: b1, role: backup}], every: 24h}
        ldap: {system: single, replicas: [a1]}
    new.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        files: {system: single, replicas: [a1, {at: b1, role: backup}], every: 24h, needs: [ldap]}
        ldap: {system: single, replicas: [a1]}
  run: diff old.yaml new.yaml --format json
  exit: 1
  text: ['"service": "files", "domain": "/a", "worse": true, "old": .*"rto_s": 16500, "stopped": 1, "at_risk": 1}, "new": .*"rto_s": null']

- name: diff-provider-behind-a-new-dependency-is-worse
  why: Nothing in the edit shows that the provider's failure now stops the service.
  shell: |
    cat >old.yaml <<'END'
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      payments: {system: external}
      billing: {system: stateless, replicas: [a1, b1], needs: [payments]}
      web: {system: stateless, replicas: [a1, b1]}
    END
    sed '/web:/s/}$/, needs: [billing]}/' old.yaml >new.yaml
    run 1 diff old.yaml new.yaml
    says 'web .*if payments fails'

- name: diff-lets-no-gain-excuse-a-loss-elsewhere
  why: A fresher backup is a gain for data, and a move within a zone one for nodes. api still stops with zone b, too.
  shell: |
    design 'auth: {system: single, replicas: [b1]}' 'db: {system: single, replicas: [a2]}' \
      'api: {system: single, replicas: [a1, {at: c1, role: backup}], every: 24h, needs: [db]}' >old.yaml
    for gain in s/24h/23h/ 's/\[a2\]/[a1]/'; do
      edited 0 "$gain"
      edited 1 "$gain; s/\[db\]/[db, auth]/"
      says 'api  *if b fails  *ok  *DOWN'
    done

- name: diff-counts-failures-for-each-shard
  why: Zone b already stopped q, so only the shard shows that it now stops p, too.
  shell: |
    design 's: {system: raft, write: all, read: 1, shards: {p: [a1, a2, c1], q: [a1, b2], r: [a3, c2]}}' >old.yaml
    edited 1 's/a1, a2, c1/a1, b1, c1/'
    says 's/p  *if b fails .* READ-ONLY'

- name: diff-lets-replicas-spread-and-domains-split
  why: More zones then do some harm, but each less than the one that had all replicas.
  shell: |
    design 's: {system: cassandra, write_consistency: ALL, read_consistency: ONE, replicas: [a1, a2, a3]}' \
      'app: {system: stateless, replicas: [a1, b1, c1], needs: [s]}' >old.yaml
    edited 0 '/ s:/s/a2, a3/b2, c3/'
    says 'has changed .* more requests to s and app'
    says 'Better  *What'
    change old.yaml '/ s:/s/a2, a3/a2, b2/'
    edited 1 '/ s:/s/a2/c2/'
    edited 0 '3s/a1, a2, a3]/a1, a3], d: [a2]/'

- name: diff-counts-harm-at-the-start-for-distant-failures
  why: db loses its zone c for good. The worst failure is as before, and a2 holds no replica.
  shell: |
    design 'dns: {system: anycast, replicas: [a1, b1, c1]}' \
      'db: {system: dynamodb-mrec, region: az, replicas: [a1, b1, c1], needs: {dns: {mode: down, in: az}}}' >old.yaml
    edited 1 '/dns: {system/s/, c1//'
    says 'db  *if a2 fails  *ok  *SOME REQUESTS FAIL'
