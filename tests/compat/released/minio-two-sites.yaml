faultline: 1
title: MinIO, two sites

about: |
  Two MinIO sites, each with an erasure set of eight drives over four nodes (EC:4), and site replication between them.

  What it teaches: inside a site an erasure set with as much parity as data reads with four drives and writes with
  five; between the sites everything is asynchronous. A site may go and the other takes all requests; what was queued
  for it is gone. With the line between them cut both go on, and agree later.

levels: [site, node, drive]

topology:
  zurich:
    zrh-(1..4): [d1, d2]
  geneva:
    gva-(1..4): [d1, d2]

services:
  zurich-set:
    system: minio
    data: 4                        # EC:4 of 8 drives
    survive: {writes: [node, 3 drive], reads: [2 node, 4 drive], data: [2 node, 4 drive]}
    replicas: [zrh-(1..4)/d1, zrh-(1..4)/d2]

  geneva-set:
    system: minio
    data: 4
    survive: {writes: [node, 3 drive], reads: [2 node, 4 drive], data: [2 node, 4 drive]}
    replicas: [gva-(1..4)/d1, gva-(1..4)/d2]

  buckets:
    system: minio-site-replication
    spread: {site: 1}
    survive: {writes: [site], reads: [site]}
    rpo: 1m
    replicas: [zurich, geneva]

scenarios:
  site: [kill zurich, heal zurich]
  line: [cut zurich geneva, join zurich geneva]
