faultline: 1
topology:
  from: {file: members.json}
services:
  etcd:
    system: etcd
    replicas:
      from: {file: members.json}
