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
    replicas: [m1, {at: s1, role: backup}]
  standby-db:
    system: active-passive
    failover: auto
    replicas: [m2, {at: s2, role: standby}]
  quorum-db: {system: raft, detect: 9s, elect: 1s, replicas: [m3, s3, t1]}
former_names: {nightly: backup-db, follower: standby-db, majority: quorum-db}

lesson:
  - say: >-
      Three ways to keep data in a second place. backup-db copies all of it once a night. standby-db
      copies each write a second later. quorum-db confirms a write when two of three places have it.
  - say: >-
      The main site burns down, just before the nightly backup. A restore takes 4 h. The standby
      takes over by itself: 30 s to notice, 2 min to switch. An election takes 10 s.
    ask: kill main
    questions: [rpo, rto]
  - say: >-
      How much may you lose? That is the recovery point objective, RPO. An objective is a target that
      you choose, and the table shows what each design achieves. An RPO of one minute rules out the
      backup.
  - say: >-
      How long may you be down? That is the recovery time objective, RTO. An RTO of one minute leaves
      only quorum-db: a restore takes hours, and the standby has to be sure before it takes over.
  - say: The site is rebuilt with new machines, and the backup is restored.
    do: replace main then restore backup-db
  - say: >-
      It accepts writes again, but a day of sales is lost. A backup is for another accident: the day
      when somebody deletes the wrong table, and every replica deletes it a moment later.
  - say: >-
      So choose both targets first, and write them into the file as 'rpo' and 'rto'. Then 'faultline
      check' says which of your services meet them.
