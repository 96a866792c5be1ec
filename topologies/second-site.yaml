faultline: 1
title: A second site, with its RPO and RTO

about: |
  A shop runs in east. West has a standby of its database, an app that has to be started, and a
  nightly backup of its files.

  Kill east, and press W to see what a person has to do. The scenario 'there-and-back' promotes
  west, lets east return as its standby, and then switches back without a loss.

levels: [region, zone]

topology:
  east: [e1, e2, e3]
  west: [w1, w2, w3]

services:
  db:                          # warm standby
    system: postgres-streaming
    replicas: [e1, w1]
    lag: 5s
    operator: 15m
    survive: [region]
    rpo: 1m
    rto: 30m

  app:                         # pilot light
    system: stateless
    replicas: [e1, e2, {at: w1, role: standby}]
    failover: manual
    operator: 5m
    promote: 20m
    needs: [db]
    survive: [region]
    rto: 1h

  files:                       # backup and restore
    system: single
    replicas: [e3, {at: w3, role: backup, every: 24h}]
    restore: 4h
    survive: [region]
    rpo: 24h
    rto: 8h

scenarios:
  there-and-back:
    - do: kill east
      say: "east fails, and nothing in west takes over without an operator."
    - do: promote db
      say: "An operator promotes the standby of db, which lacks up to 5 seconds of writes."
    - do: promote app
      say: "With db running, the operator starts app in west, while files has only a backup there."
    - do: heal east
      say: "east returns with files, and is now the standby for db and app."
    - do: drain west
      say: "To switch back, west is shut down cleanly, so that east has all of its writes."
    - do: promote db
      say: "The operator promotes db in east, and the only loss is still that of the first failover."
    - do: promote app
      say: "The operator starts app in east, which ends the planned downtime."
    - do: heal west
      say: "west returns as the standby, ready for the next failover."
