---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: p1, labels: {strimzi.io/cluster: c}, annotations: {faultline/system: raft}}
spec: {replicas: 2, roles: [broker], storage: {type: ephemeral}, template: {pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-1]}]}]}}}}}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: p2, labels: {strimzi.io/cluster: c}, annotations: {faultline/system: raft}}
spec: {replicas: 2, roles: [broker], storage: {type: ephemeral}, template: {pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-2]}]}]}}}}}}
