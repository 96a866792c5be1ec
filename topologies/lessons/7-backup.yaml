faultline: 1
title: How much, and how long
about: >-
  RPO is how much you may lose, and RTO is how long you may wait. Both are targets, and a backup, a
  standby and a quorum meet different ones. Many expect the backup to be the safest. Afterwards drain
  the main site instead of killing it, and compare the numbers.

levels: [site, machine]
topology:
  main: [m1, m2, m3]
  second: [s1, s2, s3]
  third: [t1]

services:
  backup-db:
    system: backup
    rpo: 1m
    rto: 1m
    replicas: [m1, {at: s1, role: backup}]
    may_use: [s2]
  standby-db:
    system: active-passive
    failover: auto
    rpo: 1m
    rto: 1m
    replicas: [m2, {at: s2, role: standby}]
  quorum-db: {system: raft, detect: 9s, elect: 1s, rpo: 1m, rto: 1m, replicas: [m3, s3, t1]}

lesson:
  - say: >-
      Three ways to keep data in a second place, and a new write, #12. backup-db copies everything once
      a night. standby-db copies each write a second later. quorum-db confirms a write when two of three
      places have it.
    write: true
  - say: >-
      Almost a day later, the standby has long had #12, but the backup is still from last night. Write
      #13 is confirmed, and at that moment, the main site burns down.
    write: true
    ask: kill main
    questions: [rpo]
    explain: >-
      The standby took over without #13. The backup lacks the whole day. How much you may lose is your
      recovery point objective, RPO: a target that you choose. An RPO of one minute rules out the
      nightly backup.
  - say: >-
      Minutes later, two of them confirm #14. How long you may be down is your recovery time objective,
      RTO. An RTO of one minute leaves only quorum-db: a standby waits for a timeout, clients must
      switch, and a restore takes hours.
    write: true
    questions: [rto]
    timeline: true
  - say: >-
      The main site is not coming back, so we need a recovery plan: what to restore, where, what it
      loses, and how long it takes. Fencing means making sure that the old machines can't write. Write
      such a plan before the fire.
    plan: true
  - say: >-
      We follow the plan. backup-db runs again, from #11: a day of writes is gone. Keep backups anyway,
      because when somebody deletes the wrong table, every replica deletes it, too.
    do: restore backup-db on s2
# faultline:ignore-file FL410 -- the lesson asks which of the targets are met
