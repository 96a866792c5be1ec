apiVersion: apps/v1
kind: Deployment
metadata:
  name: crowded
spec:
  replicas: 3
  selector: {matchLabels: {app: crowded}}
  template:
    metadata: {labels: {app: crowded}}
    spec:
      containers: [{image: nginx}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: crowded}
spec: {maxUnavailable: 3, selector: {matchLabels: {app: crowded}}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pending
spec:
  replicas: 10
  selector: {matchLabels: {app: pending}}
  template:
    metadata: {labels: {app: pending}}
    spec:
      containers: [{image: nginx}]
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: pending}}}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: stuck
spec:
  replicas: 3
  selector: {matchLabels: {app: stuck}}
  template:
    metadata: {labels: {app: stuck}}
    spec:
      containers: [{image: nginx}]
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: stuck}}}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: blocked
spec:
  replicas: 1
  selector: {matchLabels: {app: blocked}}
  template:
    metadata: {labels: {app: blocked}}
    spec:
      containers: [{image: nginx}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: blocked}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: blocked}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: guessed
spec:
  replicas: 3
  selector: {matchLabels: {app: guessed}}
  template:
    metadata: {labels: {app: guessed}}
    spec:
      containers: [{image: nginx}]
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, namespaces: [default], labelSelector: {matchLabels: {app: guessed}}}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {faultline/system: stateless}
  name: declared
spec:
  replicas: 2
  selector: {matchLabels: {app: declared}}
  template:
    metadata: {labels: {app: declared}}
    spec:
      containers: [{image: app}]
