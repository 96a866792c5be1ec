# How a write is decided, and the timeline of RPO and RTO.

- name: beats-with-a-member-down
  why: Raft needs a majority, and two-phase commit everybody.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      raft: {system: raft, replicas: [a, b, c]}
      tpc: {system: two-phase-commit, replicas: [a, b, c]}
      async: {system: primary-standby, replicas: [a, b]}
    lesson:
      - {say: One., beats: true}
      - {say: Two., do: kill c, beats: true, explain: Because.}
      - {say: Three., beats: true, ask: kill b}
  steps:
    - run: render FILE --panel lesson --size 100x30 --keys ""
      text: ['raft .*gets it.*gets it.*gets it.*reaches 3', 'async .*gets it.*later.*reaches 1']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space>"
      text: ['raft .*ack.*ack.*may lag.*2 acks: enough', 'tpc .*3 votes: enough']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space><Space><Space><Space>"
      text: ['raft .*silent.*2 acks: enough', 'tpc .*yes.*yes.*silent.*2 votes: too few']
      exit: 0
      not_text: ['Because']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space><Space><Space><Space><Space>"
      text: ['Because', 'raft .*committed', 'tpc .*abort.*abort.*REFUSED']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space><Space><Space><Space><Space><Space><PgUp>"
      text: ['2 of 3', '\[3 Decide']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space><Space><Space><Space><Space><Space><Space><Space><Space>"
      text: ['Does each service run']
      exit: 0
      not_text: ['Decide']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space><Space><Space><Space><Space><Space><Space><Space><Space><PgUp>"
      text: ['3 of 3', '\[3 Decide']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space><Space><Space><Space>t:lesson<Enter>"
      text: ['\[2 Ack']
    - run: lesson FILE --notes
      text: ['tpc: reaches a, b; 2 votes: too few; REFUSED']

- name: write-on-a-detour
  why: A teacher can write once more, and the slides forget it.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      raft: {system: raft, replicas: [a, b, c]}
      tpc: {system: two-phase-commit, replicas: [a, b, c]}
      async: {system: primary-standby, replicas: [a, b]}
    lesson:
      - {say: One.}
  steps:
    - run: render FILE --panel lesson --size 100x30 --keys "t:kill a<Enter>:write<Enter><Space>"
      text: ['write #12', 'raft .*2 acks: enough', 'async .*not taken']
    - run: render FILE --panel lesson --size 100x30 --keys "t:kill a<Enter>:write<Enter><Space><Space><Space>"
      text: ['#12 confirmed', '#12 refused']
    - run: render FILE --panel lesson --size 100x30 --keys "t:write<Enter>:kill a<Enter>:promote async<Enter>y"
      text: ['#12 LOST']
    - run: render FILE --panel lesson --size 100x30 --keys "t:kill c<Enter>:write<Enter><Esc>u"
      text: ['raft']
      exit: 0
      not_text: ['#12']
    - run: render FILE --panel lesson --size 100x30 --keys "t:write<Enter>:lesson<Enter>"
      text: ['One']
      exit: 0
      not_text: ['#12']
    - run: render FILE --keys ":write<Enter>"
      text: ['write']
      exit: 0
      not_text: ['#12']

- name: conflicts-take-two-writers
  why: One side that has written is only ahead.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      mm: {system: multi-master, replicas: [a, b]}
    lesson:
      - {say: One., write: true}
  steps:
    - run: render FILE --panel lesson --size 100x30 --keys "t:isolate a<Enter>"
      text: ['mm .*no conflict yet']
    - run: render FILE --panel lesson --size 100x30 --keys "t:isolate a<Enter>:write<Enter><Space><Space>"
      text: ['2 sides commit']
    - run: render FILE --panel lesson --size 100x30 --keys "t:isolate a<Enter>:write<Enter><Esc>"
      text: ['mm .*conflicts']

- name: timeline-of-rpo-and-rto
  why: A shorter interval changes only the left side.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      day: {system: backup, every: 24h, replicas: [a, b]}
      hour: {system: backup, every: 1h, replicas: [a, b]}
      raft: {system: raft, replicas: [a, b, c]}
      tpc: {system: two-phase-commit, replicas: [a, b, c]}
    lesson:
      - {do: kill a, timeline: true}
  steps:
    - run: render FILE --panel lesson --size 100x30 --keys ""
      text: ['day +24 h █{20,}┃░+▄+█+ 4 h 35 min', 'hour +(1 h|60 min) █{5,12}┃░+▄+█+ 4 h 35 min', 'raft +nothing ┃', 'tpc .*until repaired', 'detect 5 min \+ operator 30 min \+ restore 4 h']
    - run: render FILE --panel lesson --size 120x50 --keys "t:revive<Enter><Down>"
      text: ['day +24 h █+┃░+▄+█+ 4 h 35 min']

- name: wall-only-between-sides
  why: A third site that reaches both is on neither side.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      raft: {system: raft, replicas: [a, b, c]}
    lesson:
      - {write: true, say: One.}
      - {do: cut a b}
      - {do: kill c}
  steps:
    - run: render FILE --panel lesson --size 100x30 --keys "<Space>"
      text: ['c reaches both']
      exit: 0
      not_text: ['┊']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space><Space>"
      text: ['┊']
      exit: 0
      not_text: ['reaches both']
    - run: render FILE --panel lesson --size 100x30 --keys "<Space>t:cut a c<Enter>"
      text: ['┊']
      exit: 0
      not_text: ['lacked writes', 'can''t win']

- name: notes-have-the-caveats
  why: The teacher learns what whatif would say.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      async: {system: primary-standby, replicas: [a, b]}
    lesson:
      - {do: kill a then promote async then heal a}
      - {do: isolate c}
      - {do: heal}
  steps:
    - run: lesson FILE --notes
      text: ['rebuilt as a standby', 'no effect: .*heal']

- name: read-from-a-standby-is-stale
  why: The standby lacks a confirmed write.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      raft: {system: raft, replicas: [a, b, c]}
      tpc: {system: two-phase-commit, replicas: [a, b, c]}
      async: {system: primary-standby, replicas: [a, b]}
    lesson:
      - {say: One., write: true, questions: [reads in a, reads in b]}
  steps:
    - run: render FILE --panel lesson --size 100x30 --keys ""
      text: ['raft +yes +yes', 'tpc +yes +yes', 'async +yes +stale']

- name: a-write-that-waits
  why: The client hears nothing, and the standby gets the write when it returns.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b]
    services:
      pg: {system: postgres-sync, replicas: [a, b]}
    lesson:
      - {say: A write., do: kill b, beats: true, write: true}
      - {say: Back., do: heal b}
  steps:
    - run: render FILE --panel lesson --keys "<Space><Space>"
      text: ['waits .*not confirmed']
      exit: 0
      not_text: [REFUSED]
    - run: render FILE --panel lesson --keys "<Space><Space><Space>"
      text: ['★ #12 .*● #12', '#12 took effect anyway']
    - run: render FILE --panel lesson --keys "<Space><Space>t:kill a<Enter>:heal b<Enter>:promote pg<Enter>y:heal a<Enter>"
      text: [pg]
      exit: 0
      not_text: ['#12 LOST', took effect]

- name: timeline-after-a-promotion
  why: The outage has happened, and a bar crosses the mark of the objective that it misses.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b]
    services:
      db: {system: primary-standby, replicas: [a, b], rto: 5m, rpo: 1m}
      app: {system: stateless, replicas: [a, b], needs: [db], rto: 1h}
      one: {system: single, replicas: [a]}
    lesson:
      - {say: Promoted., first: kill a, do: accept db, timeline: true}
  steps:
    - run: render FILE --panel lesson --size 100x30 --keys ""
      text: ['db +1 s ┆ *█+┃░+▄+┆▄+█+ 31 min 30 s', 'app +nothing ┃·+░ *┆ 31 min 36 s', 'one +all data <█', 'rpo 60 s, rto 5 min']
      exit: 0
      not_text: [no outage]
    - run: lesson FILE --notes
      text: ['db: 31 min 30 s']

- name: beats-before-a-question
  why: The text of the question is about a failure that comes after the write.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      raft: {system: raft, replicas: [a, b, c]}
    lesson:
      - {say: Site b fails., ask: kill b, beats: true}
  steps:
    - run: render FILE --panel lesson --keys ""
      text: ['First, clients send a write']
      exit: 0
      not_text: [Site b fails]

- name: only-in-sync-replicas-make-a-leader-refuse
  why: "Without a list of them, it sends the write, and counts the answers."
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      db: {write: all, too_few: refuses, replicas: [a, b, c]}
    lesson:
      - {say: One., do: kill c, beats: true}
  run: lesson FILE --notes
  exit: 0
  text: ["db: reaches a, b; 2 acks: too few"]

- name: beats-keep-their-boxes-without-room-for-a-loss
  why: A beat shows the write in the place of the verdict, so it needs no cells for lost data.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [amsterdam, barcelona, copenhagen]
    services:
      raft: {system: raft, replicas: [amsterdam, barcelona, copenhagen]}
    lesson:
      - {say: A write., beats: true}
  run: render FILE --panel lesson --keys "" --size 80x24
  exit: 0
  text: ["║ ★ gets it ║ │ ● gets it │ │ ● gets it │ .* reaches 3"]
