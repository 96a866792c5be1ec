faultline: 1
levels: [az, node]
topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
services:
  masters:
    system: redis-cluster-masters
    detect: 5s
    replicas: [n1, n2, n3, {at: n4, role: standby}, {at: n5, role: standby}, {at: n6, role: standby}]
  cache:
    system: redis-cluster
    cluster-require-full-coverage: "no"
    needs: {masters: down}
    detect: 5s
    shards:
      c1: [n1, {at: n5, role: standby}]
      c2: [n2, {at: n6, role: standby}]
      c3: [n3, {at: n4, role: standby}]
scenarios:
  a master fails: [kill n1, heal n1]
  a replica fails: [kill n5, heal n5]
  a master is shut down: [drain n1, heal n1]
  a master restarts at once: [kill n1 and heal n1]
  a master and its replica fail: [kill n1 n5, heal n5, heal n1]
  a master fails after its replica: [kill n5, kill n1, heal n1]
  the masters fail one after the other: [kill n1, kill n2, kill n3, heal]
  two masters fail at once: [kill n1 n2, heal n1, heal n2]
  two masters fail at once, and return: [kill n1 n2, heal n1 n2]
  a zone fails: [kill a, heal a]
  two zones fail: [kill a b, heal b, heal a]
  all fail, and all return: [kill a b c, heal]
  all are shut down, and all return: [drain a b c, heal]
  a master is isolated: [isolate n1, join n1]
  a replica is isolated: [isolate n5, join n5]
  a zone is isolated: [isolate a, join a]
  a failed master is replaced: [kill n1, replace n1, kill n5]
