faultline: 1
levels: [az, node]
topology: {a: [n1, n2], b: [n3], c: [n4]}
systems: {log: {like: kafka, assumes: [brokers are patched]}}
services:
  panda: {system: redpanda, spread: {az: 1}, shards: {panda-0: [n1, n2, n3]}}
  own: {system: log, spread: {az: 1}, shards: {own-0: [n1, n2, n3]}}
  pool: {system: ceph, spread: {az: 1}, shards: {pool-0: [n1, n2, n3]}}
  index: {system: elasticsearch, spread: {az: 1}, shards: {index-0: [n1, n2, n3]}}
