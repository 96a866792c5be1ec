- name: explore-in-pre-commit
  env: {PRE_COMMIT: '1'}
  run: ../shop/input.yaml
  exit: 2
  stderr: |
    faultline: the explorer can't run in a hook; use: faultline check ../shop/input.yaml

- name: explore-nothing-named
  needs: [explorer]
  run: explore
  exit: 2
  stderr: |
    faultline: the explorer needs a terminal; without one, use: faultline check FILE

- name: explore-plain
  needs: [explorer]
  run: explore --plain --ascii --no-journal ../shop/input.yaml
  stdin: |
    kill eu-1
    groups
    undo
    filter stopped
    back
    hurts
    back
    search us-1
    kil x
    groups
    last
    suggest
    kill us-1
    kill us-1
    map
    map
    accept-group
    help
    quit
  exit: 0
  text: [DOWN, DEAD]
  not_text: [LOST]
  mentions: |
    1 | 3 3 2 eu-1 1 eu-2 1 eu-3 1 | 3 2 eu-1 n1 n2 n3 | eu-3 n6 us-1 n7 n8 | 3 eu-1 | eu-1 and | 0 2 | eu-1 | eu-1 and | eu-2
    eu-3 and | us-1 | feed-7 2 2 1 | eu-1 | and eu-1 | 3 2 2 eu-1 1 eu-2 1 eu-3 1 | 0 2 eu-1 n1 n2 n3 | and | 0 2 | eu-1 | 7s | eu-1
    eu-1 | eu-2 | eu-3 2 | us-1 | feed-7 | carts-0 0 2 n1 | orders-0 2 2 7s | orders-1 2 2 7s | orders-2 2 2 7s | archive-0 n6 | 1
    carts-0 3 2 n1 | orders-0 3 2 n1 | orders-1 3 2 n2 | orders-2 3 2 n3 | 0 5 | carts-0 3 2 n1 | orders-0 3 2 n1 | orders-1 3 2 n2
    orders-2 3 2 n3 | archive-0 n6 | 3 5 2 1 | feed-7 2 4 1 1 | eu-1 1 1 | rack-1 1 1 | eu-3 n6 1 1 30s | 15 | and | 30s | and
    carts-0 3 2 n1 | 3 3 2 eu-1 1 eu-2 1 eu-3 1 | 3 2 eu-1 n1 n2 n3 | us-1 | eu-1 and | eu-2 | eu-3 and | us-1 | feed-7 2 2 1 | kil kill
    us-1 | carts-0 3 2 n1 | archive-0 n6 | archive-0 | archive-0 | us-1 | us-1 | us-1 us-1 | n6 and | n6 and | n6 and | kill | and then
    and | and | and | and and | and | then | and | and | kill us-1
  says: |
    ALL SERVICES UP: 1 requirement is missed.
    orders, 3 shards. Quorum: 3 up, needs 2. Now: ok. Data: safe. In eu-1: 1 leader. In eu-2: 1 replica. In eu-3: 1 replica.
    archive. Quorum: primary up. Now: ok. Data: safe. In eu-3: n6 leader. In us-1: n7 standby, n8 backup.
    may lose all
    Type suggest for a fix, or move to move a replica yourself.
    Selected: eu-1 (AZ): up. If it fails: carts would stop and may lose all data.
    feed-7 (power). What happens: 2 services stop (4 shards), 1 may lose all, 1 may lose writes.
    eu-1 (AZ) or dc-a (datacenter). What happens: 1 service stops, 1 may lose all.
    OUTAGE: carts stops and may lose all data. eu-1 failed.
    . Now: no spare. Data: safe. In eu-1: 1 dead. In eu-2: 1 replica. In eu-3: 1 replica.
    carts. Quorum: 0 up, needs 2. Now: DOWN. Data: may lose all. In eu-1: n1 dead, n2 dead, n3 dead.
    pauses:
    Selected: eu-1 (AZ): DEAD.
    Selected: carts-0. Data: may lose all. Now: DOWN. Quorum: 0 up, needs 2. Stopped (RTO): until back. Leader: none (was n1).
    orders-0. Data: safe. Now: no spare. Quorum: 2 up, needs 2. Stopped (RTO): for 7 s. Leader: elected.
    archive-0. Data: safe. Now: ok. Quorum: primary up. Stopped (RTO): no. Leader: n6.
    Selected: carts-0. Data: safe. Now: ok. Quorum: 3 up, needs 2. Stopped (RTO): no. Leader: n1, requirement missed.
    no shard passes the filter: back ends it
    filtered: 0 of 5 (stopped)
    Worst failures. Which single failure does the most damage?
    Selected: eu (region). What happens: 3 services stop (5 shards), 2 may lose all, 1 may lose writes.
    dc-a/rack-1 (rack). What happens: 1 service stops, 1 may lose writes.
    eu-3 (AZ) or n6 (node). What happens: 1 service stops, 1 may lose up to 30 s.
    15 others. What happens: no outage.
    orders and carts
    down orders, carts and archive
    If us-1 fails, archive would have no spare.
    archive would lose its last backup.
    Plan. What should change for archive-0?
    NO SPARE: archive has no spare. us-1 failed.
    Selected: us-1 (AZ): up. If it fails: no outage.
    us-1 is already killed: 'heal us-1' brings it back.
    Selected: n6 (node): up. If it fails: archive would stop and may lose all data.
    No service waits for an operator. To force a recovery, select its row first.
    Actions: kill NAME, drain NAME, heal NAME, replace NAME, restore SERVICE, cut NAME NAME, isolate NAME, join NAME, accept SERVICE, add SERVICE NAME, remove SERVICE NAME, stop SERVICE, repair, slow NAME TIME.
    'and' adds an action to the same step, 'then' begins the next one.
    status: read everything again.
    search TEXT: find a domain or a shard.
    filter TEXT: show only some shards, as in 'filter stopped orders'.
    move SHARD FROM [TO]: pick up a replica, and hear where it is safe.
    add-replica SHARD NAME, remove-replica SHARD NAME: the same for one more or less.
    open FILE: open another file.
    undo: undo the last step or edit.
    redo: redo it, or take the next step of a scenario.
    replicas: Replicas: where they are, and what has its quorum.
    revive: what should come back first after failures.
    groups: Shards: the worst first.
    why: all problems and weak spots, and why.
    timeline: Timeline: your steps, and how long recovery takes.
    services: Services: what each service survives.
    hurts: worst failures: what does the most damage.
    pairs: two failures at once, or single ones again.
    together: what can be shut down together.
    matrix: matrix: what each failure would do to each service.
    suggest: what should change, to meet requirements.
    explorations: open a scenario or a saved session.
    predict: quiz mode: predict first, then see.
    enter: zoom into a domain; details of a service.
    back: go back.
    name: name this session.
    picture: write a picture and its text into files.
    copy: copy the command line for this state.
    reload: read the file again; your steps stay.
    save: save your edits; shows them and asks first.
    quit: quit.

- name: explore-two-files
  steps:
    - run: ../shop/input.yaml ../one-group/input.yaml
      exit: 2
      stderr: |
        faultline: the explorer takes one file; to check several, use: faultline check FILE...
    - run: --color never check ../shop/input.yaml
      exit: 2
      stderr: |
        faultline: the explorer takes one file; to check several, use: faultline check FILE...

- name: explore-without-terminal
  needs: [explorer]
  steps:
    - run: ../shop/input.yaml
      exit: 2
      stderr: |
        faultline: the explorer needs a terminal; without one, use: faultline check ../shop/input.yaml
    - run: explore ../shop/input.yaml
      exit: 2
      stderr: |
        faultline: the explorer needs a terminal; without one, use: faultline check ../shop/input.yaml
