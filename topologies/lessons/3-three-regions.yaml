faultline: 1
title: Two, two and one
about: >-
  Five votes over three regions survive a region, or any two machines. Many expect east-heavy-db to be as
  good as balanced-db, because both have five votes. Afterwards try the east and a machine in the west.

levels: [region, machine]
topology:
  east: [e1, e2, e3]
  west: [w1, w2]
  north: [n1]

services:
  small-db: {system: raft, replicas: [e1, w1, n1]}
  balanced-db: {system: raft, replicas: [e1, e2, w1, w2, n1]}
  east-heavy-db: {system: raft, replicas: [e1, e2, e3, w1, n1]}
former_names: {three: small-db, five: balanced-db, leaning: east-heavy-db}

lesson:
  - say: >-
      Three regions, far apart. small-db has a vote in each. balanced-db has two, two and one. east-heavy-db also
      has five votes, but three of them are in the east, where its users are.
  - say: The whole east fails.
    ask: kill east
    questions: [runs]
  - say: >-
      east-heavy-db had more than half of its votes in one region, and stopped with it. The number of votes
      was right, the places were not.
  - say: The east comes back.
    do: heal east
  - say: Another day, two machines fail, e1 in the east and w1 in the west. No region fails.
    ask: kill e1 w1
    questions: [runs]
  - say: >-
      Here three votes are too few: only one is up. Five votes can lose any two machines, wherever they
      are. That is what two more replicas buy.
  - say: Both machines are repaired.
    do: heal
  - say: Now the north fails, and before it is back, machine w1 fails, too.
    ask: kill north then kill w1
    questions: [runs]
  - say: >-
      So two, two and one survives a region, or two machines, or the small region and a machine. What
      about the east and a machine? Try it.
