about: virtual machines restarted on another host
source: "Proxmox VE Administration Guide, High Availability (typical failover in about 2 minutes; at least three nodes; watchdog after 60 s); VMware vSphere documentation, Failure Detection and Host Network Isolation (a host has failed after 15 s without heartbeats); read 2026-12"
# Voters: the hosts. An arbiter is a witness, such as a QDevice. 'Writes' and 'reads' are requests to the machines.
# Their disks are on shared storage, which is a service of its own: needs: {storage: down}
late_params: [shutdown_policy]
params:
  manager:                        # which hosts must be up? vSphere HA has no quorum (system vsphere-ha); the others need a majority of the votes
    default: any
    choices: {any: "$(votes < 3 ? 1 : majority)", vmware: 1, proxmox: majority, hyper-v: majority}
  boot: 60s                       # time until a machine has started and answers; assumed, set your own
  shutdown_policy:                # what happens to the machines of a host that shuts down; only with migrate, they keep running
    default: migrate
    choices: {migrate: before, conditional: none, failover: none, freeze: none}
aliases:
  platform: manager
  hypervisor: manager
keywords: [vm, vms, virtual-machine, virtual-machines, hyper-v, hyperv, xenserver, xcp-ng, ovirt, kvm, libvirt, nutanix]
notes:
  - Machines on a failed host are down until another host has started them. What they had only in memory is lost.
  - "A drain assumes that the machines migrate first, as in maintenance mode. If they stop with their host, write `shutdown_policy: conditional`."
  - The other hosts need enough free memory for these machines. This is not checked.
  - "Proxmox VE and Hyper-V need a majority of the votes. With two hosts, add a third vote: a replica with the role `witness`. Without a majority, Proxmox VE restarts the hosts, and all machines stop."
  - If the machines' disks are only on their host, use primary-backup.
assumes:
  - {text: shared storage that every host reaches, service: storage, system: ceph, mode: down}
  - text: "$(votes = 2 ? one of its two hosts continues without a quorum : )"
    else: {manager: proxmox}
    instead: "write 'manager: vmware', or add a third vote with 'role: witness'"
    unless: [manager, write]
  - text: its guests migrate before a host shuts down
    run: "grep shutdown_policy /etc/pve/datacenter.cfg   # Proxmox VE; elsewhere, use maintenance mode"
    setting: shutdown_policy
    expect: [migrate]
    other: [conditional, failover, freeze]
    effect: they stop until their host is back, or another one has started them
    source: "Proxmox VE Administration Guide, High Availability, Shutdown Policy"
role_names: {witness: arbiter, qdevice: arbiter, quorum-device: arbiter}
write: $manager
read: $manager
ack: 1                            # a witness answers no requests
rebuild: 0                        # the disks are on the shared storage
data_in: needs
leader: none
handover: $shutdown_policy
detect: 60s                       # until the host has certainly failed: 15 s with VMware, 60 s with the watchdog of Proxmox VE
reroute: $boot
offers:
  source: "a pattern, not a product; Proxmox VE Administration Guide, Cluster Manager and datacenter.cfg"
  tiebreaker: arbiter
  changes:
    - set: {shutdown_policy: migrate}
      against: [pause]
      how: migrate the guests before their host shuts down
