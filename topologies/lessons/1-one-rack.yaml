faultline: 1
title: One rack
about: >-
  Replicas help only if a single event can't reach all of them. Many expect three replicas to survive a
  fire. Afterwards ask which two machines have to fail before spread-db stops.

levels: [rack, machine]
topology:
  rack-1: [m1, m2, m3]
  rack-2: [m4]
  rack-3: [m5]

services:
  packed-db: {system: raft, replicas: [m1, m2, m3]}
  spread-db: {system: raft, replicas: [m1, m4, m5]}

lesson:
  - say: >-
      Two databases have three replicas each: three machines with the same data. One of them, the
      leader, puts the writes in order. packed-db is in one rack, and spread-db is in three.
    show: rack-1
  - say: Machine m1 fails. Both databases have their leader on it.
    ask: kill m1
    explain: >-
      Two of three replicas are a majority: enough to elect a new leader, and to accept writes. Here m2
      and m4 win. But neither database can lose a second replica now.
  - say: >-
      m1 is repaired, and follows the new leaders. Then a fire breaks out in rack-1, and all of its
      machines go down.
    first: heal m1
    ask: kill rack-1
    explain: >-
      Three replicas did not help packed-db, because one fire reached all of them. Its data is offline,
      and survives only if a disk does. spread-db lost a single replica.
  - say: >-
      No disk has survived, and the rack gets new, empty machines. They count once they have copied the
      data, and only spread-db has any left. So don't count replicas. Ask what could take two of them
      at once. Exercise e1 lets you try.
    do: replace rack-1
