# docs/dev/importers.md describes the keys.
title: Kubernetes
tools: "kubectl"
locations: "'kubectl get nodes -o json' has the zones of nodes"
filters: "-l *|-l?*|--selector*|--field-selector*|get po* [a-z]*"
may_be_partial: "pods-table nodes-table"
about: nodes with their zones, and pods; mostly as --topology for what runs in them
system: load-balancer
volumes: primary-backup
labels:
  topology.kubernetes.io/region: region
  topology.kubernetes.io/zone: az
  failure-domain.beta.kubernetes.io/region: region
  failure-domain.beta.kubernetes.io/zone: az
  topology.rook.io/datacenter: dc
  topology.rook.io/room: room
  topology.rook.io/row: row
  topology.rook.io/pdu: pdu
  topology.rook.io/rack: rack
  topology.rook.io/chassis: chassis
sharded: "ceph osd|hadoop|hadoop-datanode|hdfs|hbase|pulsar|pulsar-all|seaweedfs|garage|glusterfs|gluster-centos|foundationdb|fdb-kubernetes-monitor"
per: workload
up: "true|ready"
down: "false|unknown|notready"
shapes:
  objects: kubectl get
  object: kubectl get
  pods-table: kubectl get pods -o wide
  nodes-table: kubectl get nodes
refused:
  nodes: "this table has no zones: run 'kubectl get nodes -o json'"
  pods: "this table has no nodes: run 'kubectl get pods -A -o json'"
relatives: "k8s openshift"
programs:
  kubectl: oc
address:
  kubectl: "--server=https://HOST:6443"
optional:
  statefulsets.json: "yes"
  budgets.json: "yes"
options: "-s --server, -o --output"
timeout: 10
trusts: pods that are Ready are up and have caught up
cluster_options: "--context --kubeconfig --cluster -s --server --user --token --as --as-group --certificate-authority --client-certificate --client-key --tls-server-name"
how: |
  kubectl get nodes -o json > nodes.json
  kubectl get pods -A -o json > pods.json
  kubectl get statefulsets -A -o json > statefulsets.json
  kubectl get poddisruptionbudgets -A -o json > budgets.json
  faultline import nodes.json pods.json statefulsets.json budgets.json -o cluster.yaml

  statefulsets.json adds pods that should exist, but don't. budgets.json shows which drains Kubernetes holds up.
  Pods don't show where data is. For a system that runs in pods, add nodes and pods to its own output:
    faultline import topics.txt brokers.txt --topology nodes.json --topology pods.json -o cluster.yaml
  '-o yaml' also works, and so do the tables of
    kubectl get nodes -L topology.kubernetes.io/zone
    kubectl get pods -A -o wide    only the nodes of pods, without their StatefulSets
  A label of your own can be a level: --level rack=example.net/rack
  DaemonSets, and Deployments without volumes, keep no data, and become services only with --per workload.

  Not imported: voters, leaders without a label, where volumes are (the data counts as lost with the node), and where
  pods restart.
