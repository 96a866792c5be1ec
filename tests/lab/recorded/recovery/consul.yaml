# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  control:
    followed:
      consul force: 1 2 3 4 5
      consul freshest: '1'
      consul rejoin: ''
    missing: 20
    version: Consul 1.7.3
    writes: 40
  one:
    followed:
      consul force: 1 2 3
      consul freshest: ''
      consul rejoin: 1 2
    missing: 0
    version: Consul 1.7.3
    writes: 40
  one-crashed:
    followed:
      consul force: 1 2 3
      consul freshest: ''
      consul rejoin: 1 2
    missing: 0
    version: Consul 1.7.3
    writes: 40
  one-restarted:
    followed:
      consul force: 1 2 3
      consul freshest: ''
      consul rejoin: 1 2
    missing: 0
    version: Consul 1.7.3
    writes: 40
  two:
    followed:
      consul force: 1 2 3 4 5
      consul freshest: '1'
      consul rejoin: 1 2
    missing: 0
    version: Consul 1.7.3
    writes: 40
  two-crashed:
    followed:
      consul force: 1 2 3 4 5
      consul freshest: '1'
      consul rejoin: 1 2
    missing: 0
    version: Consul 1.7.3
    writes: 40
  two-restarted:
    followed:
      consul force: 1 2 3 4 5
      consul freshest: '1'
      consul rejoin: 1 2
    missing: 0
    version: Consul 1.7.3
    writes: 40
texts:
  consul force:
  - stop all survivors
  - 'only on the freshest, as Consul''s user, list it as the only server; DATA is its data_dir: `printf ''[{"id": "%s", "address": "IP:8300"}]'' "$(cat DATA/node-id)" >DATA/raft/peers.json`'
  - 'start it, and wait until it is the leader: `consul operator raft list-peers`'
  - 'on one other survivor at a time, move DATA/raft aside, start it, and join the leader: `consul join IP`'
  - 'wait until it is a voter: `consul operator raft list-peers`'
  consul freshest:
  - 'on each survivor, run this; the freshest has the highest last_log_term, then last_log_index: `consul info`'
  consul rejoin:
  - 'on one old member at a time, move raft out of its data_dir, start it, and join the leader: `consul join IP`'
  - 'wait until it is a voter: `consul operator raft list-peers`'
