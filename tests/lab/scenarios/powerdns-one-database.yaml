faultline: 1
levels: [node]
topology: [db1, ns1, ns2]
services:
  db: {system: primary-standby, replicas: [db1]}
  dns: {system: powerdns, needs: {db: down}, replicas: [ns1, ns2]}
scenarios:
  the database fails: [kill db1, kill ns1 and heal ns1, heal db1]
  a name server fails: [kill ns1, heal ns1]
