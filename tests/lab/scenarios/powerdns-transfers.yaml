faultline: 1
levels: [node]
topology: [hidden, ns1, ns2]
services:
  zones: {system: powerdns-zones, replicas: [hidden, ns1, ns2]}
  dns: {system: powerdns, needs: {zones: freeze}, replicas: [ns1, ns2]}
scenarios:
  name servers fail: [kill ns1, kill ns2, heal ns1]
  a secondary restarts without the primary: [kill hidden, kill ns1 and heal ns1, kill ns2, heal]
  a secondary is replaced: [kill ns2, replace ns2, kill ns1]
  the same without the primary: [kill hidden, kill ns2, replace ns2, kill ns1, heal hidden]
  the primary is isolated: [isolate hidden, join hidden]
