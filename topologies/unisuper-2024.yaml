faultline: 1
title: Google Cloud and UniSuper, May 2024

about: |
  UniSuper, 2 to 15 May 2024: Google deleted a private cloud of this Australian pension fund, in both of its zones,
  without a request or a warning (Google Cloud blog, "Sharing details on a recent incident impacting one of our
  customers", 2024-05-24). A parameter that was left blank during the setup had limited its term to one year. The cloud
  was designed to survive the loss of a zone, but both zones belonged to the same cloud. Backups in Google's object
  store in the same region were not affected, and there was another copy at a different provider. The cloud was restored
  from these.

  After a deletion, there is nothing to heal. 'replace' adds empty machines, and 'restore' copies the last backup to
  them, which may be as old as 'every'. Any zone can fail, but not the cloud. Only the backups are then left. The
  times are those of the incident, but the placement is simplified.

levels: [provider, zone, cluster]

topology:
  google:
    zone-a: [gcve-a, gcs]
    zone-b: [gcve-b]
  other-provider:
    elsewhere: [vault]

shared:
  private-cloud: {kind: account, members: [gcve-a, gcve-b]}

services:
  member-records:
    system: active-passive
    failover: auto
    every: 24h
    restore: 13d                   # 2 to 15 May
    operator: 0s                   # part of that time
    anti_affinity: {zone: 1}
    survive: {writes: [zone], reads: [zone]}
    rto: 10m
    replicas:
      - gcve-a
      - {at: gcve-b, role: standby}
      - {at: gcs, role: backup}
      - {at: vault, role: backup}

  without-a-copy-outside:          # the same without backups
    system: active-passive
    failover: auto
    survive: {writes: [zone], reads: [zone]}
    replicas: [gcve-a, {at: gcve-b, role: standby}]

scenarios:
  may-2:
    - {do: kill private-cloud, say: "2 May: the term ends, and the private cloud is deleted in both zones."}
    - {do: replace private-cloud, say: "The cloud is created again. Its machines are empty."}
    - {do: restore member-records, say: "15 May: everything is restored from the backups."}
  a-zone: [kill zone-a, heal zone-a]
