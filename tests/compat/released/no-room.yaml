faultline: 1
levels: [az, node]
topology: {a: ['n-(1..9)'], b: ['n-(1..9)']}
services:
  kv:
    groups:
      generate: {count: 10, replicas: 3, spread: {az: 1}}
  wide:
    groups:
      generate: {count: 10, replicas: 3, method: copyset, scatter: 18}
