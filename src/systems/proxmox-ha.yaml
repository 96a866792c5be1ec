about: virtual machines restarted by Proxmox VE
source: "Proxmox VE Administration Guide, High Availability (at least three votes for a reliable quorum; watchdog after 60 s), version 8, 2023"
names: [proxmox, proxmox-ve, pve]
late: true
like: vm-cluster
late_params: [ha, shutdown_policy]
params:
  ha:                             # are the guests HA resources? Otherwise, each stays on its host
    default: "true"
    choices: {"true": majority, "false": all}
  shutdown_policy: conditional    # in datacenter.cfg; only with migrate, guests keep running when their host shuts down
keywords: [vm, vms, virtual-machine, virtual-machines]
notes:
  - "A majority of the votes must be up. With two hosts, add a QDevice: a replica with the role `witness`."
  - "By default, a host that shuts down stops its guests. After a power-off, they start elsewhere. During a reboot, they wait for the host, which can take longer than the pause that is shown. If you migrate them first, write `shutdown_policy: migrate`."
  - "Services that share hosts are one cluster, in which all of their hosts vote. List a host that none of them can run on with the role `witness`."
  - "Only guests that are HA resources start again on another host. For others, write `ha: false`: a dead host's guests then stay down. Without a majority, the other guests keep running, but none can start or move. If the cluster also has HA resources, its hosts reset themselves then."
  - "With ZFS replication instead of shared storage, a machine loses what it wrote since the last replication. Write `rebuild: 1`, and that interval as `lag`."
assumes:
  - {text: shared storage for machines that are HA resources, service: storage, system: ceph, mode: down}
  - text: guests that are HA resources
    instead: "if they aren't, write 'ha: false'"
    unless: [ha]
  - text: a majority of the cluster's hosts
    service: hosts
    system: proxmox-hosts
    mode: down
    runs_in: hosts
    else: {write: 1, read: 1}
    unless: [write]
    instead: "if it does, list it with 'role: witness'; otherwise, write 'write: majority'"
    source: "proxmox/pve-docs ha-manager.adoc (a restricted group or a strict node affinity rule); read 2026-12"
  - gap: freeze
    during: [drain]
    with: {shutdown_policy: freeze}
    text: with the shutdown policy freeze, guests stay down as long as their host does
    effect: they weren't migrated first
handover_command: ha-manager crm-command node-maintenance enable NODE
write: $ha
read: $ha
recovery:
  source: "Proxmox VE Administration Guide, Cluster Manager"
  force: manual
offers:
  source: "Proxmox VE Administration Guide, Cluster Manager and datacenter.cfg; pvecm(1)"
  see: the Proxmox VE Administration Guide
  tiebreaker: arbiter
  changes:
    - set: {shutdown_policy: migrate}
      against: [pause]
      how: "set 'ha: shutdown_policy=migrate' in datacenter.cfg"
