faultline: 1
topology: {r: {z1: [a, b], z2: [c]}}
levels: [region, az, node]
services:
  orders:
    spread: {az: 2, node: at least 3}
    survive: [node, az]
    rto: 30s
    detect: 40s
    groups: {"o-(1..3)": [a, b, c]}
  carts:
    spread: {az: even}
    survive: {data: [node]}
    replicas: [a, c]
  "50%, <b>&\"it's\": []]>::":
    survive: [az]
    replicas: [a, b, c]
