faultline: 1
levels: [node]
topology: [n1, n2, c1, c2, c3]
services:
  db:
    system: mysql-semisync
    needs: {orchestrator: freeze}
    survive: {writes: [node], load: none}
    replicas: [n1, n2]
  orchestrator: {replicas: [c1, c2, c3]}
