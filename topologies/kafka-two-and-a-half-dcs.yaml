faultline: 1
title: Kafka over two and a half datacenters

about: |
  Kafka over two and a half datacenters with observers, as documented by Confluent: two synchronous replicas and an
  observer in each of two datacenters, min.insync.replicas 3, and only a controller in the half datacenter (Confluent
  Platform documentation, "Multi-Region Clusters", automatic observer promotion).

  Each write is on three of the four synchronous replicas, so it is in both datacenters. If one fails, two synchronous
  replicas are left, which is one too few. The observer in the other datacenter is promoted, and writes continue. The
  half datacenter has the tiebreaking vote. Its own failure has no effect. If another datacenter also fails, there is no
  majority of controllers.

levels: [dc, rack, node]

topology:
  frankfurt-1:
    fra1-r1: [fra1-b1, fra1-c1]
    fra1-r2: [fra1-b2, fra1-c2]
    fra1-r3: [fra1-b3]
  frankfurt-2:
    fra2-r1: [fra2-b1, fra2-c1]
    fra2-r2: [fra2-b2, fra2-c2]
    fra2-r3: [fra2-b3]
  offenbach:
    off-r1: [off-c1]

services:
  controllers:
    system: kraft
    anti_affinity: {dc: 2, rack: 1}
    survive: [dc, 2 node]
    replicas: [fra1-c1, fra1-c2, fra2-c1, fra2-c2, off-c1]

  orders:
    system: kafka-observers
    min.insync.replicas: 3
    needs: {controllers: freeze}
    anti_affinity: {dc: 3, rack: 1}
    survive: [dc, rack]
    rpo: 0
    rto: 30s
    shards:
      orders-0:
        - fra1-b1
        - fra1-b2
        - fra2-b1
        - fra2-b2
        - {at: fra1-b3, role: standby}
        - {at: fra2-b3, role: standby}
      orders-1:
        - fra2-b2
        - fra2-b3
        - fra1-b2
        - fra1-b3
        - {at: fra2-b1, role: standby}
        - {at: fra1-b1, role: standby}

scenarios:
  datacenter-lost:
    - do: kill frankfurt-1
      say: "frankfurt-1 fails, and an observer is promoted to be the third in-sync replica."
    - do: heal frankfurt-1
      say: "The datacenter returns, so each partition has four in-sync replicas again."
  link-cut:
    - do: cut frankfurt-1 frankfurt-2
      say: "The link fails, and each partition continues on one side, with an observer as its third in-sync replica."
    - do: join frankfurt-1 frankfurt-2
      say: "The link is repaired, so each partition has in-sync replicas in both datacenters again."
  half-and-whole:
    - do: kill offenbach
      say: "offenbach fails, which costs the controllers a vote, but orders no replica."
    - do: kill frankfurt-1
      say: "frankfurt-1 fails, too, and two of five controllers can't promote an observer."
    - do: heal offenbach
      say: "offenbach returns with the deciding vote, so orders fails over to frankfurt-2."
