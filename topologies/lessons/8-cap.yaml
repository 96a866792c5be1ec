faultline: 1
title: "CAP: consistent or available?"
about: >-
  During a partition, a replica that is cut off either refuses requests or gives answers that may be
  wrong. Many expect that a system can "pick any two". Afterwards isolate the east instead, where the
  leaders are.

levels: [site, machine]
topology:
  east: [e1, e2, e3]
  north: [n1, n2, n3]
  west: [w1, w2, w3]

services:
  bank: {system: consensus, replicas: [e1, n1, w1]}
  catalog: {system: primary-standby, replicas: [e2, n2, w2]}
  cart: {system: multi-master, replicas: [e3, n3, w3]}

lesson:
  - say: >-
      Consistency (C): each read sees the latest write. Availability (A): each replica that is up
      answers. Partition tolerance (P): the system has to work although the network may lose any
      messages between its parts. Can we have all three?
  - say: >-
      The bank asks a majority before each write or read. The catalog writes on its leader, and any
      copy answers reads. The cart accepts writes anywhere, and passes them on later.
  - say: The west is cut off. Its machines are up, and its customers still reach them.
    ask: isolate west
    questions: [writes in west, reads in west]
  - say: >-
      Compare both sides. The bank is always right, but refuses the west: it chose C. The cart serves
      everybody, but each side misses the writes of the other: it chose A.
    questions: [writes in east, reads in east, writes in west, reads in west]
  - say: >-
      No design can answer "yes" to all four questions. The west can't know about a write in the
      east, so it must refuse or risk an old answer. That is the CAP theorem. The catalog chose C for
      writes, and A for reads.
  - say: >-
      Why is the cart "SPLIT BRAIN", and yet "safe"? A split brain means that both sides accept
      writes. Most databases must then throw one side's writes away. The cart is built to merge
      them, so it loses none.
  - say: >-
      The network is repaired, and the replicas talk to each other again. Does a customer in the
      west now see what was written in the east?
    ask: join west
    questions: [reads in west]
  - say: >-
      The cart merges both histories, so its copies agree again: eventual consistency. That works for
      items in a cart. It fails for a balance that both sides have spent.
  - say: >-
      You can't choose to have no partitions. You only choose what happens during one, and you can
      choose differently for each kind of data.
