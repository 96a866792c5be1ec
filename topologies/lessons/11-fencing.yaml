faultline: 1
title: Fencing, and life without it
about: >-
  Before a standby takes over, something must stop the old primary from writing. Many expect that a
  silent primary is dead. The fenced service is modeled as a primary that stops when it is cut off, as
  with a lease. Afterwards heal everything, kill the east, and see that fencing makes no difference.

levels: [site, machine]
topology:
  east: [e1, e2]
  west: [w1, w2]
  cloud: [c1]

services:
  unfenced-db: {system: primary-standby, failover: auto, fencing: none, replicas: [e1, w1]}
  fenced-db: {system: primary-standby, failover: auto, fencing: quorum, replicas: [e2, w2]}

lesson:
  - say: >-
      Two databases each have a primary in the east, and a standby in the west that copies each write a
      second later. If the standby hears nothing for 30 seconds, it takes over.
  - say: >-
      But silence doesn't prove that the primary is dead. So the primary of fenced-db needs a lease
      from the cloud, which lasts 30 s. If it can't renew the lease, it confirms writes until the
      lease runs out, and then stops. That is one kind of fencing.
    show: cloud
  - say: >-
      The router of the east fails for hours. Its machines are up, and local clients still reach
      them, but no write gets to the west. What the east confirms from now on is lost if the west
      takes over.
    ask: isolate east
    questions: [writes in east, writes in west, rpo]
  - say: >-
      Count the stars: unfenced-db has two leaders, and both confirm orders. In fenced-db, the lease ran
      out first, so the old primary had stopped before the standby took over.
  - say: >-
      Why did fenced-db lose 30 s, if its standby is only a second behind? The east kept confirming
      writes until its lease ran out, and none of them reached the west. But the loss ends there.
  - say: >-
      unfenced-db is only "at risk" so far, but that is worse: its loss is still growing. When the
      router works again, it must throw away all that the east has confirmed since the cut. That is
      hours of orders, instead of 30 s.
  - say: >-
      Other fences cut the power of the old primary (STONITH), or make the storage reject its outdated
      token. The rule is the same: first make sure that the old primary can't write, then promote.
