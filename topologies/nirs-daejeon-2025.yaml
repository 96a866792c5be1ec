faultline: 1
title: NIRS Daejeon, September 2025

about: |
  The National Information Resources Service of South Korea, 26 September 2025: batteries of the power supply caught
  fire while they were moved, in a server room on the fifth floor in Daejeon. The fire lasted 22 hours and destroyed 96
  government systems. 551 others in the building were shut down, so 647 were affected. G-Drive, with 858 TB of work
  files of civil servants, was permanently lost. It had no external copy "due to its large capacity" (Ministry of the
  Interior and Safety, 2025-10-01; Korea JoongAng Daily, 2025-10-01). Most other systems had daily backups in the same
  building and in a second location. 18 % of them were restored within ten days.

  Backups must be in another location. 'documents' is restored from the second location and loses up to a day. 'g-drive'
  has two copies in one room and can't be restored. Systems that were only shut down ('drain') lose nothing and return
  first. Times and placement are simplified.

levels: [city, floor, system]

topology:
  daejeon:
    floor-5: [doc-1, drive-1, drive-2]
    floor-3: [tax-1, tax-2, copies]
  gongju:
    second-place: [doc-copy, tax-copy]

services:
  g-drive:
    write: 1
    ack: all
    read: 1
    leader: none
    survive: {data: [system]}      # does not survive the loss of a floor
    replicas: [drive-1, drive-2]

  documents:
    system: primary-backup
    every: 24h
    restore: 10d
    operator: 0s   # part of that time
    survive: {}                    # a single machine: its failure is an outage
    replicas: [doc-1, {at: copies, role: backup}, {at: doc-copy, role: backup}]

  tax:
    system: active-passive
    failover: auto
    every: 24h
    restore: 10d
    operator: 0s   # part of that time
    survive: {writes: [system], reads: [system]}
    replicas: [tax-1, {at: tax-2, role: standby}, {at: tax-copy, role: backup}]

scenarios:
  september-26:
    - {do: kill floor-5, say: "8:15 pm: a fire destroys the fifth floor."}
    - {do: drain floor-3, say: "The other systems of the building are shut down before heat and water damage them."}
    - {do: heal floor-3, say: "These systems return one after the other, without data loss."}
    - {do: replace floor-5 then restore documents, say: "New machines replace the destroyed ones. Systems with a copy in another location are restored from it. G-Drive remains empty."}
