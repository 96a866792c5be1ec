- name: render-bad
  steps:
    - run: render ../shop/input.yaml --size 80
      exit: 2
      stderr: |
        faultline render: a size is columns x rows, each from 1 to 1000, like 80x24; not '80'
        try 'faultline render --help'
    - run: render ../shop/input.yaml --size 0x24
      exit: 2
      stderr: |
        faultline render: a size is columns x rows, each from 1 to 1000, like 80x24; not '0x24'
        try 'faultline render --help'
    - run: render ../shop/input.yaml --size 80x24x1
      exit: 2
      stderr: |
        faultline render: a size is columns x rows, each from 1 to 1000, like 80x24; not '80x24x1'
        try 'faultline render --help'
    - run: render ../shop/input.yaml --size 99999x24
      exit: 2
      stderr: |
        faultline render: a size is columns x rows, each from 1 to 1000, like 80x24; not '99999x24'
        try 'faultline render --help'
    - run: render ../shop/input.yaml --size '80 x 24'
      exit: 2
      stderr: |
        faultline render: a size is columns x rows, each from 1 to 1000, like 80x24; not '80 x 24'
        try 'faultline render --help'
    - run: render ../shop/input.yaml --keys '<Nokey>'
      exit: 2
      stderr: |
        faultline render: '<Nokey>' contains an unknown key name; run 'faultline keys' to list them
    - run: render ../shop/input.yaml kill nothing
      exit: 2
      stderr: |
        faultline render: no domain is named 'nothing'; the topology has 'eu', 'us', 'eu-1', 'eu-2', 'dc-a', 'dc-b', 'rack-1', 'rack-2', 'n1', 'n2' and 13 more
    - run: render ../check-broken-text/input.yaml
      exit: 1
      stdout: |
        ../check-broken-text/input.yaml:4:3: error[FL026] duplicate key 'eu'
          |
        4 |   eu: {b: [n3]}
          |   ^~
          |
        3 |   eu: {a: [n1, n2]}
          |   -- first occurrence

        ../check-broken-text/input.yaml:7:5: error[FL020] unknown key 'systm'
          |
        7 |     systm: raft
          |     ^~~~~
          = fix: did you mean 'system'?

        ../check-broken-text/input.yaml:9:19: error[FL030] no domain is named 'n9'
          |
        9 |       g: [n1, n2, n9]
          |                   ^~
          = fix: add it to the topology, which has 'eu', 'a', 'n1', 'n2'

        ../check-broken-text/input.yaml:10:7: error[FL026] duplicate key 'g'
           |
        10 |       g: [n3]
           |       ^
           |
         9 |       g: [n1, n2, n9]
           |       - first occurrence

        ../check-broken-text/input.yaml:10:11: error[FL030] no domain is named 'n3'
           |
        10 |       g: [n3]
           |           ^~
           = fix: add it to the topology, which has 'eu', 'a', 'n1', 'n2'

          more:  faultline explain FL020 FL026 FL030

        failed: 5 errors

- name: render-copy
  why: the command that y copies has the options that the answer depends on
  fixture: render-copy
  steps:
    - run: render cluster.yaml --load 80% --keys Ky --size 140x12
      exit: 0
      stdout: |2
         cluster.yaml (simulation)                                                                                 Map  Replicas  Shards  Timeline
          OVERLOAD   kv is overloaded.  az-1 failed.
         If killed     Level Stops Loses │  Service  Quorum         Now         Data
        >▾ az-1        az      DEAD      │• kv       2 up, needs 2  OVERLOADED  safe
             n1        node    DEAD      │
             n2        node    DEAD      │             >az-1 ✕       az-2         az-3
         ▾ az-2        az        1  -    │  kv          ✕ n1         ●^n3         ●^n4
             n3        node    160%      │  ● replica  ✕ dead  ^ overloaded  • in selection
         ▸ az-3        az      n4 160%   │
                                         │
         faultline whatif cluster.yaml kill az-1 --load 80%   (sent to the terminal's clipboard)
         ↑↓ choose   K heal az-1   u undo   → services   Enter zoom in   Tab next view   w worst failures   ? help   q quit
    - run: render etcd.yaml --nodes 2x2 --keys Ky --size 140x12
      exit: 0
      stdout: |2
         Worst permitted placements (simulation)                                                                   Map  Replicas  Shards  Timeline
          OUTAGE   etcd stops and may lose data.  node-1-1 failed.
         If killed     Level Stops Loses │  Service  Quorum         Now        Data
         ▾ zone-1      az        -  -    │• etcd !   1 up, needs 2  DOWN       may lose writes
        >    node-1-1  node    DEAD      │
             node-1-2  node      -  -    │  az          ╭─────────── zone-1 ────────────╮ ╭─────────── zone-2 ────────────╮
         ▾ zone-2      az        -  all  │  node       >node-1-1 ✕       node-1-2         node-2-1         node-2-2
             node-2-1  node      -  all  │  etcd !      ✕ ✕              ·                ●                ·
             node-2-2  node      -  -    │  ● replica  ✕ dead  • in selection  ! weak spot
                                         │
         faultline whatif etcd.yaml kill node-1-1 --nodes 2x2   (sent to the terminal's clipboard)
         ↑↓ choose   K heal node-1-1   W recover   u undo   → services   S fix   Enter its shards   Tab next view   w worst   ? help   q quit
    - run: render --load 80% --after 'kill us-east-1a' --keys y --size 140x12
      exit: 0
      stdout: |2
         An online shop (simulation)                                                                               Map  Replicas  Shards  Timeline
          DATA LOSS   billing lost data; all 4 are overloaded.  us-east-1a failed.
         If killed       Level  Stops Loses │  Service      Quorum              Now         Data
         ▾ us-east-1     region     3  all  │• catalogue    2 up, needs 2       OVERLOADED  safe
        >  ▸ us-east-1a  az       DEAD      │• orders !     2 in sync, needs 2  OVERLOADED  safe
           ▸ us-east-1b  az       b2 147%   │• carts        2 up, needs 2       OVERLOADED  safe
           ▸ us-east-1c  az       c1 120%   │• billing      primary only        OVERLOADED  LOST up to 1 s
         ▸ eu-west-1     region   d1 120%   │
         Shared                             │
         ↓ 1 more                           │• has a replica in us-east-1a  ! weak spot
         faultline --after 'kill us-east-1a' --load 80%   (sent to the terminal's clipboard)
         ↑↓ choose   K heal us-east-1a   W recover   u undo   → open   S fix   / search   Enter zoom in   Tab next view   w worst   ? help   q quit

- name: render-scenario
  run: render --panel domains ../shop/input.yaml --scenario double --size 80x24 --ascii
  exit: 0
  stdout: |2
     Shop (simulation)                             Map  Replicas  Shards  Timeline

      OUTAGE   2 of 3 services stop; 2 may lose data, 1 of them everything.

     If killed  Stops Loses |  Service    Quorum         Now        Data
     - eu          +1  all  |o orders     1 up, needs 2  DOWN       may lose writes
    >  - eu-1     DEAD      |o carts !    0 up, needs 2  DOWN       may lose all
         + dc-a   DEAD      |  archive    primary only   running    safe
       - eu-2     DEAD      |
         + dc-b   DEAD      |  region     +----------- eu -----------+ +- us --+
       + eu-3      +1  all  |  az        >eu-1 X<        eu-2 X eu-3   us-1
     - us           -  -    |  orders (3) 3X             3X     3R     .
       + us-1       -  -    |  carts !    X n1 X n2 X n3 .      .      .
     Shared                 |  archive    .              .      L n6   S n7 B n8
       feed-7       -  -    |  L leader  S learner  B backup  X dead
     region>az>dc>rack>node |  (3) = 3 shards  o in selection  ! weak spot
     - Now -------------------------------------------------- press 3 for reasons -
     may lose: carts (all data); orders (writes)
     stopped:  orders (no quorum); carts (nothing up)
     way out:  bring back eu-1
               or press W for a plan with 1 step

     - start > kill eu-1 eu-2 -----------------------------------------------------
     K heal eu-1   P present   W recover   u undo   -> services   ? help   q quit
