about: a volume, written to every replica that answers
source: "Longhorn documentation 1.8 and 1.13, concepts, best practices, settings reference (engine-replica-timeout 8, replica-replenishment-wait-interval 600, auto-salvage true); read 2026-11"
shard_name: volume
kubernetes:
  labels: [longhorn.io/component=instance-manager]
  needs: copies
  on_cordon: checks-copies        # node-drain-policy: block-if-contains-last-replica
# Voters: the replicas of a volume, 3 by default, on different nodes. The engine runs on the node of the workload.
aliases:
  numberOfReplicas: replication_factor
keywords: [openebs]
notes:
  - A replica that does not respond within 8 s is removed. Writes stall during that time. The engine continues with the remaining replicas, even with only one. Another failure may then destroy the last copy of recent writes.
  - A removed replica must be rebuilt from a healthy one before it is used again. If all replicas fail, auto-salvage uses the last healthy one when it returns.
  - The engine fails together with the node of the workload. Kubernetes moves the pod after 5 min, and a ReadWriteOnce volume must be detached first (node-down-pod-deletion-policy). This delay belongs to the workload. Model the workload as a service that needs the volume.
  - With replica-soft-anti-affinity, two replicas may be on the same node if no other is available. Set `anti_affinity` to detect this.
  - For backups to S3 or NFS, add a replica with the role backup and set `every`.
assumes:
  - text: the pod that uses a volume runs on a node that is up; on a dead node, it stays stuck until somebody deletes it
    run: kubectl -n longhorn-system get settings.longhorn.io node-down-pod-deletion-policy
    setting: node-down-pod-deletion-policy
    expect: [do-nothing]
    effect: with another policy, the pod moves after about 6 min
    source: "Longhorn documentation, settings reference (do-nothing); longhorn/longhorn issue 1179"
  - {text: "", service: kubernetes, system: etcd, also: [control-plane, container-cluster], mode: no-new-members} # its loss stops no volume
  - {text: "a copy on each of the $(replicas) machines; Longhorn usually keeps 3 (replication_factor)", copies: 3}
  - text: two replicas are never on one node
    run: kubectl -n longhorn-system get settings.longhorn.io replica-soft-anti-affinity
    setting: replica-soft-anti-affinity
    expect: ["false"]
    effect: the failure of one node can destroy several replicas
    source: "Longhorn documentation, settings reference (false)"
  - text: a silent replica is removed after 8 s
    run: kubectl -n longhorn-system get settings.longhorn.io engine-replica-timeout
    setting: engine-replica-timeout
    expect: ["8"]
    other: ["30"]
    unit: s
    else: {detect: $value}
    effect: writes wait for longer or shorter
    source: "Longhorn documentation, settings reference (8)"
write: 1
read: 1
ack: insync
leader: none
detect: 8s                        # engine-replica-timeout
coordinator: members              # longhorn-manager orders new replicas through the Kubernetes API
repair:
  after: 10m                      # replica-replenishment-wait-interval
  needs: data
  fill: 75%                       # storage-minimal-available-percentage is 25
offers:
  source: "Longhorn documentation, Replica Rebuilding; longhorn-manager, the update of a volume's replica count"
  see: the Longhorn documentation, "Evicting Replicas on Disabled Disks or Nodes"
  changes:
    - set: {numberOfReplicas: 3}
      against: [outage, loss]
      how: set the volume's numberOfReplicas to 3
      cost: disk space for three copies
