faultline: 1
title: Three zones in one building

about: |
  Three zones, one building: after what happened to Google's europe-west9 (Paris) on 25 April 2023, when water
  from a leak reached a battery room and a fire broke out in one building, and services of the whole region
  failed, although a region is sold as three zones (Google Cloud incident report, europe-west9, April 2023).

  What it teaches: a failure domain that the map does not show. Judged by its zones alone the placement is
  textbook; with the building drawn in as a shared domain, 'faultline check' says what the building's death
  does (FL201, FL202). The layout is a simplification: all three zones share one roof here.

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
    spread: {zone: 1}
    survive: [zone, shared]    # FL201 and FL202: both shared domains stop it
    groups:
      tickets-0: [a-1, b-1, c-1]
      tickets-1: [b-2, c-2, a-2]

  archive:                     # the same voters, and a follower in another region
    lag: 5s
    spread: {zone: 1}
    survive: [zone]
    groups:
      archive:
        - a-1
        - b-2
        - c-1
        - {at: w-1, role: learner}

scenarios:
  april-2023: [kill water-loop, kill the-building]
