# Each name server reads the PostgreSQL server in its site: db1 is the primary, db2 its standby.
faultline: 1
levels: [site, node]
topology: {a: [db1, ns1], b: [db2, ns2]}
services:
  db: {system: powerdns-database, replicas: [db1, db2]}
  dns: {system: powerdns, needs: {db: {mode: down, in: site}}, replicas: [ns1, ns2]}
scenarios:
  the primary database fails: [kill db1, kill ns1, heal]
  a database and the other name server fail: [kill db2, kill ns1, heal]
  both databases fail: [kill db1 db2, heal db2]
  a site fails: [kill a, heal a]
