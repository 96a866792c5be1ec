faultline: 1
title: Two zones can't win
about: >-
  Wherever the odd vote is, that zone must not fail; a third place for one vote changes this. Many
  expect two more replicas to help. Afterwards let zone-c fail first, and then one of the others.

levels: [zone, machine]
topology:
  zone-a: [a1, a2, a3]
  zone-b: [b1, b2, b3]
  zone-c: [c1]

services:
  small-db: {system: raft, replicas: [a1, a2, b1]}
  large-db: {system: raft, replicas: [a1, a2, a3, b1, b2]}
  even-db: {system: raft, replicas: [a1, a2, a3, b1, b2, b3]}
  witness-db: {system: raft, replicas: [a1, a2, b1, b2, {at: c1, role: witness}]}

lesson:
  - say: >-
      A zone has its own power and network. Each replica has a vote, and a service needs more than half
      of its votes. witness-db has one in a small third zone: a witness, which logs recent writes, but
      has no full copy of the data.
    show: zone-c
  - say: >-
      Zone b loses its power. even-db has the most replicas: three in each large zone.
    ask: kill zone-b
    questions: [runs]
    explain: >-
      Only the largest one stops: half of the votes are not more than half. For small-db and large-db,
      it looks as if two zones were enough.
  - say: Zone b is back. This time, zone a loses its power.
    first: heal zone-b
    ask: kill zone-a
    questions: [runs]
    explain: >-
      However you divide the votes between two zones, one zone has at least half of them, and that zone
      must not fail. With an even split, neither may.
  - say: Zone a is back. Has witness-db only moved its weak spot? The small third zone fails.
    first: heal zone-a
    ask: kill zone-c
    questions: [runs]
    explain: >-
      With the odd vote in a third place, each zone has less than half of the votes. Any one of the
      three may fail, and the third can be small and cheap.
