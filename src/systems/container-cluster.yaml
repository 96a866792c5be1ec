about: a control plane whose list may also have workers
source: "a pattern, not a product: K3s, RKE2, Talos, Nomad and Docker Swarm also run with a single server"
names: [kubeadm, k3s, k0s, rke, rke2, talos, openshift, okd, docker-swarm, swarm]
purpose: control
late: true
like: control-plane
notes:
  - "Only servers vote. Give each machine the role `server` or `agent` (or `manager` or `worker`). Without roles, a step must also be safe if only one is a server. If all are, you can also use control-plane."
  - The notes on control-plane also apply.
assumes:
  - text: "$(replicas > 1 ? each listed machine is a server : )"
    else: {replication_factor: 1}
    effect: only one of them is
    instead: "give each of its machines 'role: server' or 'role: agent'; if all are servers, write 'system: control-plane'"
    unless: [replication_factor, role]
