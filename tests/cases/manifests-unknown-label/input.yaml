---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: e, annotations: {}}
spec:
  replicas: 3
  selector: {matchLabels: {app: e}}
  
  template:
    metadata: {labels: {app: e}}
    spec:
      containers: [{name: c, image: "etcd", }]
      topologySpreadConstraints: [{topologyKey: kubernetes.io/rack, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, labelSelector: {matchLabels: {app: e}}, }]
