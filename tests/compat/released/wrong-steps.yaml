faultline: 1
topology: {us: {us-a: [n1, n2]}}
services:
  a: {needs: [b], replicas: [n1]}
  b: {needs: [a], replicas: [n2]}
scenarios:
  outage: [stop us-a]
lesson:
  - {ask: stop us-a}
rules:
  no-leader-in-a: {sql: "SELECT name FROM groups"}
