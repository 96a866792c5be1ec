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

         If killed  Stop Lose │ Service      Up Need Now           Data                Detail
        >▾ az-1     DEAD      │ kv       ✕●● 2/3  2  OVERLOADED                        new leader
             n1     DEAD      │ ● replica  ✕ dead  Stop, Lose = how many services
             n2     DEAD      │
         ▸ az-2     n3 160%   │
         ▸ az-3     n4 160%   │
         az › node            │
         faultline whatif cluster.yaml kill az-1 --load 80%   (sent to the terminal's clipboard)
         ↑↓ choose   K heal az-1   u undo   → services   Enter zoom in   Tab next view   w worst failures   ? help   q quit
    - run: render etcd.yaml --nodes 2x2 --keys Ky --size 140x12
      exit: 0
      stdout: |2
         Worst permitted placements (simulation)                                                                   Map  Replicas  Shards  Timeline
          OUTAGE   etcd stops and may lose data.  node-1-1 failed.

         If killed    Stop Lose │ Service      Up Need Now           Data                Detail
         ▾ zone-1        -    - │ etcd !   ✕✕● 1/3  2  DOWN          may lose writes
        >    node-1-1 DEAD      │ ● replica  ✕ dead  Stop, Lose = how many services  * may lose all  ! weak spot
             node-1-2    -    - │
         ▸ zone-2        -   1* │
                                │
         az › node              │
         faultline whatif etcd.yaml kill node-1-1 --nodes 2x2   (sent to the terminal's clipboard)
         ↑↓ choose   K heal node-1-1   W recover   u undo   → services   S fix   Enter its shards   Tab next view   w worst   ? help   q quit
    - run: render ../../../topologies/example.yaml --load 80% --after 'kill us-east-1a' --keys y --size 140x12
      exit: 0
      stdout: |2
         An online shop (simulation)                                                                               Map  Replicas  Shards  Timeline
          DATA LOSS   billing lost data; all 4 are overloaded.  us-east-1a failed.

         If killed      Stop Lose │ Service                 Up  Need  Now                Data                          Detail
         ▾ us-east-1       3   3* │ catalogue (4)   ✕ ● ●   2/3   2   OVERLOADED                                       new leader
        > ▸ us-east-1a  DEAD      │ orders (6) !    ✕ ★ ●   2/3   2   OVERLOADED                                       2 in sync, worst is orders-0
          ▸ us-east-1b  b2 147%   │ carts (3)       ✕ ● ●   2/3   2   OVERLOADED                                       worst is carts-0
          ▸ us-east-1c  c1 120%   │ billing         ✕  ◇ ★  1/2   1   OVERLOADED         LOST 1 s                      primary up
         ▸ eu-west-1    d1 120%   │ ★ leader  ● replica  ◇ backup  ✕ dead  (4) worst of 4 shards  * may lose all  ! weak spot
         ↓ 4 more  region›az›dc   │
         faultline whatif ../../../topologies/example.yaml kill us-east-1a --load 80%   (sent to the terminal's clipboard)
         ↑↓ choose   K heal us-east-1a   W recover   u undo   → open   S fix   / search   Enter zoom in   Tab next view   w worst   ? help   q quit

- name: render-scenario
  run: render --panel map ../shop/input.yaml --scenario double --size 80x24 --ascii
  exit: 0
  stdout: |2
     Shop (simulation)                             Map  Replicas  Shards  Timeline

      OUTAGE   2 of 3 services stop; 2 may lose data, 1 of them everything.

     If killed   Stop Lose | Service      Up Need  Now          Data
     - eu          +1   2* | orders (3)  1/3   2   DOWN         may lose writes
    > - eu-1     DEAD      | carts !     0/3   2   DOWN         may lose all
       - dc-a    DEAD      | archive     1/1   1   ok
        - rack-1 DEAD      | (3) worst of 3 shards  * may lose all  ! weak spot
           n1    DEAD      +-- Now -------------------------- press 3 for details -
           n2    DEAD      | why:     carts: all 3 of its replicas were in eu-1
        + rack-2 DEAD      |          orders: 2 of its 3 replicas were in eu-1 and
      + eu-2     DEAD      |            eu-2, and it needs 2
      - eu-3       +1   2* | way out: bring back eu-1
       - dc-c      +1   2* |          or press W for a plan with 1 step
        - rack-1   +1   2* | terms:   'may lose' means lost if what failed never
           n6      +1   2* |            returns
     - us           -    - |
      + us-1        -    - |
     Shared                |
       feed-7       -    - |
     regi.>az>dc>rack>node |
     - start > kill eu-1 eu-2 -----------------------------------------------------
     K heal eu-1   P present   W recover   u undo   -> services   ? help   q quit
