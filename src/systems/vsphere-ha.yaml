about: virtual machines restarted by vSphere HA
source: "VMware vSphere documentation, Failure Detection and Host Network Isolation (a host has failed after 15 s without heartbeats); read 2026-12"
names: [vmware-ha, vmware-vsphere-ha]
like: vm-cluster
params:
  boot: 60s                       # time until a machine has started and answers; assumed, set your own
keywords: [vm, vms, virtual-machine, virtual-machines, vmware, esxi]
notes:
  - There is no quorum. Any host that is left starts the machines of the others, if it has enough memory for them.
assumes:
  - {text: shared storage that every host reaches, service: storage, system: ceph, mode: down}
write: 1
read: 1
detect: 15s
offers:
  source: "a pattern, not a product: as vm-cluster, without a tiebreaker"
  see: the VMware vSphere documentation
