apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd, annotations: {faultline/survive: none}}
spec:
  replicas: 3
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec: {containers: [{name: etcd, image: etcd}]}
