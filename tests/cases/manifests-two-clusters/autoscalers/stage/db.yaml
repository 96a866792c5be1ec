---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, annotations: {}}
spec:
  replicas: 2
  selector: {matchLabels: {app: db}}
  
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: c, image: etcd}]
      topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, labelSelector: {matchLabels: {app: db}}}]
