about: an orchestrator's servers, without its workers
source: "a pattern, not a product: Kubernetes with stacked etcd, Nomad and Docker Swarm keep their state in a Raft group"
names: [kubernetes-control-plane, k8s-control-plane, swarm-managers]
purpose: control
late: true
like: raft
# Voters: the control plane nodes, servers or managers. Workers and agents are no members.
keywords: [consensus-store, kubernetes, k8s]
notes:
  - Running containers continue without it, but failed ones aren't replaced on other nodes. Apps need it with the mode `start`, or not at all.
  - If etcd runs on other machines, list it with the system etcd, and the API servers with stateless.
role_names: {server: voter, manager: voter, control-plane: voter, controlplane: voter, controller: voter,
  agent: none, worker: none}
assumes:
  - {text: "a vote on each of the $(replicas) machines; a control plane usually has 3 (replication_factor)", copies: 3}
copies_apart: configured          # no zone awareness: whoever installs it picks the machines
recovery:
  - for: [kubernetes-control-plane, k8s-control-plane]
    source: "Kubernetes documentation, Operating etcd clusters for Kubernetes; etcd documentation, Disaster recovery, with its revision bump"
    force: manual
    restore: manual
offers:
  source: "a pattern, not a product"
  variants:
    - for: [kubernetes, k8s, kube, kubeadm, kubernetes-control-plane, k8s-control-plane]
      see: the Kubernetes documentation
    - for: [docker-swarm, swarm, swarm-managers]
      see: the Docker documentation
    - for: [talos]
      see: the Talos Linux documentation
    - for: [openshift]
      see: the OpenShift documentation
