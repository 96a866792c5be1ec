# docs/dev/importers.md describes the keys.
title: MongoDB
tools: "mongosh mongo rs.status rs.conf"
about: the members of a replica set, from its configuration and its status
system: mongodb
json: "in the shell, 'EJSON.stringify(rs.conf())' and 'EJSON.stringify(rs.status())' print all values"
states: rs.status()
up: "primary|secondary|arbiter|recovering|rollback|startup|startup2"
down: down
shapes:
  conf: rs.conf()
  status: rs.status()
refused:
  hello: "this doesn't have the votes and states of members: run 'rs.conf()' and 'rs.status()'"
  shards: "this lists shards without their members: run 'rs.conf()' and 'rs.status()' on each shard"
relatives: "mongo"
programs:
  mongosh: mongo
address:
  mongosh: "--host=HOST:27017"
schemes:
  mongodb: "{url}"
  mongodb+srv: "{url}"
options: "--host"
timeout: 15
ask:
  mongodb: |
    mongosh --quiet --eval 'h = db.isMaster(); print("me:", h.me); print("serves:", h.ismaster || h.secondary || h.arbiterOnly); if (h.lastWrite) { t = h.lastWrite.opTime.ts; print("applied:", [t.high ?? t.t, t.low ?? t.i].map(function (n) { return (n < 0 ? n + 2 ** 32 : n).toString(16) }).join("/")) }; print("set:", h.setName || ""); print("primary:", !!h.primary); try { o = db.adminCommand({currentOp: 1, $ownOps: true}); if (o.ok) print("locked:", !!o.fsyncLock) } catch (e) {}; try { s = db.adminCommand({replSetGetStatus: 1}); p = s.members.find(function (m) { return m.state == 1 }); if (s.heartbeatIntervalMillis <= 2000) print("contact:", Math.max(0, s.date - (p.self ? s.date : p.lastHeartbeatRecv)) + "ms") } catch (e) {}' > state-HOST.txt
twice: state-HOST.txt
member:
  each: "yes"
  port: 27017
  name: me
  cluster: set
  ready: serves=true
  linked: primary=true
  unlocked: locked=false
  contact: contact
  applied: applied
log:
  tolerance: 257698037760   # 60 s: an idle primary writes every 10 s, and flow control keeps a majority within 10 s
trusts: the secondaries have caught up
idle:
  silence: 3   # members send heartbeats every 2 s
  link: idle members can reach the primary; a cut shows after 10 s
  pause: no idle member is locked with fsyncLock
verifies:
  members: each named host, with isMaster
  position: the time of the last applied operation
  idle: no primary, no heartbeat from it for 3 s, or fsyncLock
how: |
  mongosh --quiet --eval 'EJSON.stringify(rs.conf())' > conf.json
  mongosh --quiet --eval 'EJSON.stringify(rs.status())' > status.json
  faultline import conf.json status.json -o cluster.yaml

  status.json adds which members were down. You can also paste the shell output of rs.conf() and rs.status().
  Tags with the names of levels (dc, rack, zone) are levels.

  Not imported: the clients' write concern, and tags that are not levels.
