- name: whatif-replace-wipes-running-machines
  files:
    input.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [n1, n2, n3], b: [n4]}
      services:
        db: {system: kafka, replication_factor: 3, replicas: [n1, n2, n3]}
      scenarios:
        rebuild: [replace a]
  steps:
    - run: whatif input.yaml replace n1 n2 n3 --fail-on loss
      exit: 1
      text: ['^data loss: if n1, n2 and n3 are wiped', 'db .* LOST']
      not_text: [no effect, never returns]
    - run: whatif input.yaml rebuild --fail-on loss
      exit: 1
      text: ['^data loss']
    - run: whatif input.yaml kill n1 then replace a then heal --fail-on loss
      exit: 1
      text: ['^data loss']
    - run: whatif input.yaml kill a then replace n1 n2 n3
      exit: 0
      text: ['^data loss', 'stays down as long as a is']
      not_text: [no effect]
    - run: whatif input.yaml replace n1 then replace n2 then replace n3 --fail-on loss
      exit: 0
      text: [safe]

- name: whatif-headline-names-idle-actions
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        db: {system: etcd, replicas: [n1, n2, n3]}
  steps:
    - run: whatif input.yaml heal n1 --fail-on outage
      exit: 0
      text: ["^no effect: 'heal n1' changed nothing, and db keeps running"]
    - run: whatif input.yaml join n1 then accept db
      exit: 0
      text: ['^no effect: 2 actions changed nothing']
    - run: whatif input.yaml kill n1 n2 then heal n3 --fail-on outage
      exit: 1
      text: ["^outage: .* 'heal n3' had no effect"]

- name: whatif-lost-and-at-risk
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        db: {system: primary-standby, every: 24h, replicas: [n1, n2, {at: n3, role: backup}]}
  steps:
    - run: whatif input.yaml kill n1
      exit: 0
      text: ['STALE READ-ONLY +may lose up to 1 s', bring back n1]
    - run: whatif input.yaml kill n1 --format json
      exit: 0
      text: ['"permanent_loss": false']
      not_text: ['"permanent_loss": true']
    - run: whatif input.yaml kill n1 then accept db then kill n2
      exit: 0
      text: ['db stops, loses data and may lose more', 'LOST up to 1 s, may lose up to 24 h']
    - run: whatif input.yaml kill n1 then accept db then kill n2 --format json
      exit: 0
      text: ['"permanent_loss": true']
      not_text: ['"permanent_loss": false']
    - run: revive input.yaml --after 'kill n1 then accept db then kill n2 n3'
      exit: 0
      text: ['db +LOST up to 1 s, may lose all', 'cost. +db loses up to 1 s']
    - run: render input.yaml kill n1 then accept db then kill n2 --panel replicas
      exit: 0
      text: ['lost. +db. the last 1 s of writes.*\s+may lose. db. the last 24 h.*backup']

- name: whatif-names-a-loss-once
  why: The writes that the mirror lacks were never flushed, so nothing more depends on the region's return.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {a: [a1, a2], b: [b1]}
    services:
      log: {system: mirrormaker, replicas: [a1, a2, {at: b1, role: standby}]}
  steps:
    - run: whatif FILE kill a
      exit: 0
      text: [(LOST|would lose) up to 1 s]
      not_text: [may lose]
    - run: check FILE
      exit: 0
      text: [(LOST|would lose) up to 1 s]
      not_text: [may lose up to 1 s]

- name: whatif-folded-rows-keep-their-losses
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2]
      services:
        a: &alone {system: single, replicas: [n1]}
        b: *alone
        c: *alone
        d: *alone
        e: *alone
        f: *alone
        g: *alone
        h: *alone
        i: *alone
        j: *alone
        k: *alone
        l: *alone
        m: *alone
        n: *alone
        o: *alone
        p: *alone
        logs: {system: single, replicas: [n1, {at: n2, role: backup}]}
  run: whatif input.yaml kill n1
  exit: 0
  text: ['16 services: .* DOWN +may lose all', 'logs .* DOWN +may lose up to 24 h']
