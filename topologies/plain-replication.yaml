faultline: 1
title: Replication without votes

about: |
  Simple replication without cluster software: a primary with a standby, a primary with backups, and sites that all
  accept writes.

  Without votes, an operator must decide on a failover, or there is none. 'crm' has a standby in the other datacenter
  that is promoted manually. 'intranet' must be restored and loses up to a day. 'presence' never stops, but loses the
  last second of a failed site and diverges during a partition. 'tickets' and 'archive' use other common names for the
  same systems, but 'tickets' fails over automatically. 'vienna-alone' shows the risk without a third vote: all machines
  are up, but both sites accept writes.

levels: [site, rack, node]

topology:
  vienna:
    vie-r1: [crm-1, intranet-1, presence-1]
    vie-r2: [tickets-1, archive-1]
  graz:
    grz-r1: [crm-2, presence-2]
    grz-r2: [tickets-2]
  linz:
    lnz-r1: [presence-3, tape]

services:
  crm:
    system: primary-standby
    shards:
      crm:
        - crm-1
        - {at: crm-2, role: standby}

  intranet:
    system: primary-backup
    shards:
      intranet:
        - intranet-1
        - {at: tape, role: backup}

  presence:
    system: multi-master
    anti_affinity: {site: 1}
    survive: {writes: [2 site], reads: [2 site]}
    replicas: [presence-1, presence-2, presence-3]

  tickets:
    system: primary-standby
    failover: auto
    survive: {writes: [site], reads: [site]}
    rto: 2m
    shards:
      tickets:
        - tickets-1
        - {at: tickets-2, role: standby}

  archive:
    system: backup
    every: 7d
    restore: 1d
    shards:
      archive:
        - archive-1
        - {at: tape, role: backup}

scenarios:
  vienna-lost:
    - do: kill vienna
      say: "vienna fails with every primary, and only tickets fails over by itself."
    - do: accept crm
      say: "An operator promotes the standby of crm, which lacks the newest writes."
    - do: heal vienna
      say: "vienna returns with its disks, so only the two services that failed over have lost writes."
  vienna-moved:
    - do: drain vienna
      say: "vienna is shut down cleanly, so the standbys have every write."
    - do: accept crm
      say: "An operator promotes the standby of crm, and loses nothing."
    - do: heal vienna
      say: "vienna returns with intranet and archive, which had no standby to move to."
  vienna-alone:
    - do: isolate vienna
      say: "vienna is cut off, and without a third vote, tickets gets a primary on each side."
    - do: join vienna
      say: "vienna is connected again: presence merges both sides, but tickets discards the writes of one."
