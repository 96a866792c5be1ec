apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: pg}
spec: {instances: 3, storage: {size: 1Gi}, resources: {requests: {cpu: 8}}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: pool}
spec: {replicas: 3, roles: [broker], storage: {type: ephemeral}, resources: {requests: {cpu: 8}}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: old}
spec: {kafka: {replicas: 3, storage: {type: ephemeral}, resources: {requests: {cpu: 8}}}}
---
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: es}
spec: {version: 8.0.0, nodeSets: [{name: a, count: 3, podTemplate: {spec: {containers: [{resources: {requests: {cpu: 8}}}]}}}]}
---
apiVersion: etcd.aenix.io/v1alpha1
kind: EtcdCluster
metadata: {name: etcd}
spec: {replicas: 3, podTemplate: {spec: {containers: [{resources: {requests: {cpu: 8}}}]}}}
---
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: cass}
spec: {cassandra: {resources: {requests: {cpu: 8}}, datacenters: [{metadata: {name: dc1}, size: 3}]}}
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: mq}
spec: {replicas: 3, resources: {requests: {cpu: 8}}}
---
apiVersion: crdb.cockroachlabs.com/v1alpha1
kind: CrdbCluster
metadata: {name: crdb}
spec: {nodes: 3, resources: {requests: {cpu: 8}}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: small}
spec: {instances: 3, storage: {size: 1Gi}, resources: {requests: {cpu: 1}}}
