faultline: 1
levels: [az, node]
topology:
  us/east: [n1]
  us-east-1a: [rack-(1..4), rack-3]
  us-east-1b: [n-(4..1)]
  eu: {eu-a: [n2]}
  feed-7: [n3]
shared: {feed-6: {kind: power}, feed-7: {members: [n1]}}
links: [{between: [eu, eu-a], rtt: 5ms}]
