faultline: 1
title: Three zones in one building

about: |
  Three zones in one building, based on the outage of Google's europe-west9 (Paris) on 25 April 2023. A water leak
  reached a battery room and caused a fire in one building. Services of the whole region failed, although a region has
  three zones (Google Cloud incident report, europe-west9, April 2023).

  The topology alone does not show this failure domain. The replicas are correctly distributed over the zones. With the
  building as a shared domain, 'faultline check' reports the effect of its failure (FL201, FL202). The layout is
  simplified, and all three zones are in one building here.

levels: [region, zone, node]

topology:
  europe-west9:
    europe-west9-a: [a-(1..2)]
    europe-west9-b: [b-(1..2)]
    europe-west9-c: [c-(1..2)]
  europe-west1:
    europe-west1-b: [w-1]

shared:
  the-building: {kind: building, members: [europe-west9-a, europe-west9-b, europe-west9-c]}
  water-loop: {kind: cooling, members: [europe-west9-a, europe-west9-b]}

services:
  tickets:
    anti_affinity: {zone: 1}
    survive: [zone, shared]    # FL201 and FL202: both shared domains stop it
    shards:
      tickets-0: [a-1, b-1, c-1]
      tickets-1: [b-2, c-2, a-2]

  archive:                     # the same voters, and a follower in another region
    system: raft
    lag: 5s
    anti_affinity: {zone: 1}
    survive: [zone]
    shards:
      archive:
        - a-1
        - b-2
        - c-1
        - {at: w-1, role: learner}

scenarios:
  april-2023: [kill water-loop, kill the-building]
