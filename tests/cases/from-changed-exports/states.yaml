faultline: 1
topology:
  from: {file: [members.json, status.json]}
services:
  etcd:
    system: etcd
    replicas:
      from: {file: members.json}
