faultline: 1
title: Raft over two AZs cannot win

about: |
  The same, over two availability zones: it cannot win.

  What it teaches: wherever the odd voter sits, the loss of that zone stops writes. 'faultline check' says
  so (FL201), for three voters and for five; a fourth or a sixth voter only makes both zones matter. The
  last service shows the way out: a witness, a vote without data, in a third place.

levels: [region, az, node]

topology:
  us-east-1:
    us-east-1a: [a-(1..3)]
    us-east-1b: [b-(1..3)]
    us-east-1c: [tiebreaker]

services:
  three:
    survive: [az]              # FL201: us-east-1a holds two of three votes
    replicas: [a-1, a-2, b-1]

  five:
    survive: [az]              # FL201: us-east-1a holds three of five votes
    replicas: [a-1, a-2, a-3, b-1, b-2]

  with-a-witness:
    survive: [az]              # holds
    replicas:
      - a-1
      - a-2
      - b-1
      - b-2
      - {at: tiebreaker, role: witness}
