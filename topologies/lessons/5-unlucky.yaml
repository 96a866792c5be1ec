faultline: 1
title: Drained, and then unlucky
about: >-
  Maintenance uses up a spare replica, so a service needs two. Many expect a drained rack to cost
  nothing. Afterwards go back to the start, let r1 and r2 fail together, and look at the data of
  small-db.

levels: [rack]
topology: {r1: {}, r2: {}, r3: {}, r4: {}, r5: {}}

services:
  small-db: {system: raft, replicas: [r1, r2, r3]}
  large-db: {system: raft, replicas: [r1, r2, r3, r4, r5]}

lesson:
  - say: >-
      small-db has replicas in three racks, and large-db in five. Today rack r1 gets new software, so we
      shut it down as planned. That is called draining. Nothing has failed.
    write: true
    ask: drain r1
    questions: [runs, spare]
    explain: >-
      Nothing stops, and nothing is lost: each leader handed over to r2 before it went down. But the
      maintenance has used up the spare replica of small-db.
  - say: "The update takes an hour, so r1 misses write #13. Just after that write, r2 loses its power."
    write: true
    ask: kill r2
    explain: >-
      One accident, and small-db stops. Nobody made a mistake: a planned outage and an unplanned one
      came together. That happens wherever something is updated every week.
  - say: >-
      The electrician needs hours. But r1 is healthy, so we cancel its update, and turn it back on.
    ask: heal r1
    questions: [runs, spare]
    explain: >-
      With r1's vote, small-db can elect a leader again. So before you drain, know how to undo it
      quickly. And a service that must survive an accident during maintenance needs two spares: five
      replicas, not three.
