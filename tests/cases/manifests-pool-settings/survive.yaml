---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: a, labels: {strimzi.io/cluster: c}, annotations: {faultline/survive: none}}
spec: {replicas: 1, roles: [controller], storage: {type: ephemeral}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: b, labels: {strimzi.io/cluster: c}, annotations: {faultline/survive: zone}}
spec: {replicas: 1, roles: [controller], storage: {type: ephemeral}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: c, labels: {strimzi.io/cluster: c}, annotations: {faultline/survive: zone}}
spec: {replicas: 1, roles: [controller], storage: {type: ephemeral}}
