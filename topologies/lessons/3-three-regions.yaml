faultline: 1
title: Two, two and one
about: >-
  Five votes, placed 2+2+1 over three regions, survive a region, or any two machines. Many expect
  east-heavy-db to be as good as balanced-db, because both have five votes. Afterwards try the east and
  a machine in the west.

levels: [region, machine]
topology:
  east: [e1, e2, e3]
  west: [w1, w2]
  north: [n1]

services:
  small-db: {system: raft, replicas: [e1, w1, n1]}
  balanced-db: {system: raft, replicas: [e1, e2, w1, w2, n1]}
  east-heavy-db: {system: raft, replicas: [e1, e2, e3, w1, n1]}

lesson:
  - say: >-
      Three regions, far apart. small-db has a vote in each. balanced-db has two, two and one.
      east-heavy-db also has five, but three are in the east, where its users are. The whole east fails.
    ask: kill east
    questions: [runs]
    explain: >-
      east-heavy-db had more than half of its votes in one region, and stopped with it. The number of
      votes was right, but the places were not.
  - say: >-
      The east is back. Another day, two machines fail: e1 in the east, and w1 in the west.
    first: heal east
    ask: kill e1 w1
    questions: [runs]
    explain: >-
      Here three votes are too few: only one is up. Five votes can lose any two machines, wherever they
      are. That is what two more replicas buy.
  - say: >-
      Both machines are repaired. So five votes can survive a region, or two machines. Now the west
      fails, and before it is back, n1 fails, too.
    first: heal
    ask: kill west then kill n1
    questions: [runs]
    explain: >-
      Now the placement that looked wrong is the only one left. Two, two and one survives any region, or
      any two machines, but not every mix of them. Decide first which failures you must survive.
