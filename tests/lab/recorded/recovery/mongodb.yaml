# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  arbiter:
    followed:
      mongodb force: 1 2 3 4 5 8 9 10
      mongodb freshest: ''
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5 6
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  arbiter-lost:
    followed:
      mongodb force: 1 3 4 5 6 7 8 9 10
      mongodb freshest: ''
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5 6
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  arbiter-minority:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: ''
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5 6
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  delayed:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: '1'
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  hidden:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: ''
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 4 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  hidden-freshest:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: '1'
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 4 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  non-voting:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: ''
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 4 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  one:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: ''
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  one-restarted:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: ''
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  one-unapplied:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: ''
      mongodb prepare: '1'
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  two:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: '1'
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  two-restarted:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: '1'
      mongodb prepare: ''
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  two-unapplied:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: '1'
      mongodb prepare: '1'
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
  two-unapplied-restarted:
    followed:
      mongodb force: 1 3 4 5 8 9 10
      mongodb freshest: '1'
      mongodb prepare: '1'
      mongodb rejoin: 1 2 3 5
    missing: 0
    version: MongoDB 8.0.23
    writes: 40
texts:
  mongodb force:
  - 'in mongosh on the freshest, list the members, and save the output as ORIGINAL: `cfg = rs.conf(); EJSON.stringify(cfg.members)`'
  - 'if it is the primary already, state the default write concern, such as 1 or "majority": `db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w: CONCERN}, writeConcern: {w: 1}})`'
  - 'keep the survivors that have data, such as "db2:27017", "db3:27017", and no arbiter: `cfg.members = cfg.members.filter(m => [HOSTS].includes(m.host))`'
  - 'give each a vote, but no priority: `cfg.members.forEach(m => Object.assign(m, {votes: 1, priority: 0, hidden: false, secondaryDelaySecs: 0}))`'
  - 'let only the freshest lead: `me = db.hello().me; cfg.members.find(m => m.host == me).priority = 1; rs.reconfig(cfg, {force: true})`'
  - 'if that is refused because of the implicit write concern, start an empty mongod for this set as a temporary arbiter, and include it: `cfg.members.push({_id: 250, host: "HOST:PORT", arbiterOnly: true}); rs.reconfig(cfg, {force: true})`'
  - 'in that case, wait for a primary, state the default write concern, and remove that arbiter again: `db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w: CONCERN}, writeConcern: {w: 1}}); rs.remove("HOST:PORT")`'
  - 'wait until it is PRIMARY, and the others have its optimeDate: `rs.status().members.map(m => [m.name, m.stateStr, m.optimeDate])`'
  - 'let the others lead again: `cfg = rs.conf(); cfg.members.forEach(m => m.priority = 1); rs.reconfig(cfg)`'
  - reconnect clients, with the survivors in their connection string
  mongodb freshest:
  - 'in mongosh on each survivor with data, repeat this until it stops growing; a primary is the freshest, or else the highest t, then ts: `rs.status().optimes.appliedOpTime`'
  mongodb prepare:
  - 'if a survivor is locked for a backup, unlock it before any restart, so that it stores what it has received: `db.fsyncUnlock()`'
  mongodb rejoin:
  - on each old member with data, move the contents of dbPath aside, and start it
  - 'add it on the primary: `rs.add("HOST:PORT")`'
  - 'wait until it is SECONDARY before you add the next: `rs.status().members.map(m => [m.name, m.stateStr])`'
  - 'while the primary is a member with priority 0 in ORIGINAL, let another one lead: `rs.stepDown()`'
  - 'on the primary, restore the original votes, priorities, hidden members and delays; repeat it if the primary changes: `for (const {_id, ...old} of ORIGINAL) { cfg = rs.conf(); Object.assign(cfg.members.find(m => m.host == old.host) || {}, old); rs.reconfig(cfg) }`'
  - 'if you need an arbiter again, start it empty, state the default write concern, and add it: `db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w: CONCERN}}); rs.addArb("HOST:PORT")`'
