- name: render-conditions-of-data
  why: The explorer says what "safe" depends on, as whatif does, without a further key.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6, n7]}
    systems: {own: {like: postgres-patroni, coordinator: leaders, recovery: {source: its manual}}}  # Patroni's failover, without its rule for starting
    services:
      db: {system: own, replicas: [n1, n2], use_pg_rewind: true}
      pg: {system: postgres-streaming, replicas: [n3, n4]}
      cache: {system: redis-sentinel, replicas: [n5, n6, n7]}
  steps:
    - run: render FILE --panel replicas --keys ':kill a then heal a<Enter>'
      text: ['start n1 first, or db loses writes']
    - run: render FILE --keys ':kill a then heal a<Enter>'
      text: ['start n1 first, or db loses writes']
    - run: render FILE --keys ':kill a then heal a<Enter>4'
      text: ['start n1 first, or db loses writes']
    - run: render FILE --assume postgres-patroni-etcd --panel replicas --keys ':kill n1 n2 then heal n1 then heal n2<Enter>3'
      text: ['ALL SERVICES UP']
      exit: 0
      not_text: ['first, or']
    - run: render FILE --panel replicas --keys ':kill n3 then promote pg then heal n3<Enter>y'
      text: ['n3 was rebuilt as a standby of pg']
    - run: render FILE --panel replicas --keys ':kill n5 then heal n5<Enter>'
      text: ['if n5 had restarted before the failover']

- name: render-other-roles
  why: Patroni may choose the standby in the zone of its primary.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1, c2]}
    services:
      s: {system: patroni, synchronous_mode: true, replicas: [a1, b1, a3], needs: [x], survive: [az]}
      x: {system: etcd, replicas: [a2, b2, c2]}
  steps:
    - run: render FILE --panel replicas
      text: ['with other roles, s stops if a fails', 'may\s+choose\s+a1']
      exit: 0
      not_text: ['but if a fails, s would pause']
    - run: render FILE --keys w
      text: ['risk: +with other roles, s stops if a fails']
    - run: render FILE --panel replicas --keys ':move s a3 c1<Enter><Enter>w'
      text: ['1 edit not saved', 'Worst failures']
      exit: 0
      not_text: ['other roles']

- name: render-why-healed-services-wait
  why: Their machines are back, so only the pane can tell why they stay down.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1], b: [b1], c: [c1]}
    services:
      vault: {system: vault, replicas: [a1, b1, c1]}
      kafka: {system: kafka, replicas: [a1, b1, c1]}
      wiki: {system: single, replicas: [c1]}
  steps:
    - run: render FILE --panel replicas --keys ':kill a then kill b then kill c then heal a b<Enter>'
      text: ['status: +kafka: 2 replicas wait to start', 'vault has sealed replicas: press T']
    - run: render FILE --panel replicas --keys ':kill a b c then heal<Enter>T'
      text: ['vault .* ok']

- name: small-pane-lists-a-doubt-and-leaves-its-reason-to-the-details
  why: A pane with one row names the service, instead of starting a sentence that it has to cut off.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      log: {system: kafka, min.insync.replicas: 2, replicas: [a1, a2, b1, b2, c1, c2]}
  steps:
    - {run: render FILE kill a --panel replicas --size 40x12, exit: 0, text: ['in doubt: log\n']}
    - {run: render FILE kill a --panel replicas --keys 3, exit: 0, text: ['unknown: +\(1\) .* log ']}
