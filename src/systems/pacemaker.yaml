about: a service with failover to another cluster node
source: "ClusterLabs, Pacemaker Explained 2.1, 2021 (fencing, no-quorum-policy stop); corosync 3.1, votequorum(5) (two_node, wait_for_all) and corosync.conf(5) (token 3 s, token_coefficient 650 ms, consensus 1.2 x token)"
names: [pcs, pacemaker-corosync, corosync-pacemaker]
late: true
late_params: [wait_for_all]
# Voters: the nodes, the active one first. A QDevice is an arbiter. 'Writes' and 'reads' are requests to the service.
# Its data is on storage that is a service of its own, such as drbd: needs: [disk]
params:
  two_node:                       # with two votes, is one of them a quorum? pcs sets this for two nodes
    default: true
    choices: {true: "$(votes = 2 ? 1 : majority)", 1: "$(votes = 2 ? 1 : majority)", false: majority, 0: majority}
  wait_for_all:                   # must two nodes meet before their first quorum? two_node turns this on
    default: auto
    choices: {auto: meet, false: quorum, 0: quorum}
  start: 30s                      # time to fence the failed node, mount the storage and start the service; assumed, set your own
notes:
  - Another node starts the service only after the failed one is fenced. If the fence device loses power together with its node, nothing takes over. Add a second fencing method, such as SBD.
  - With two nodes, each tries to fence the other in a partition. Give one a delay, or add a QDevice.
  - "`two_node` turns on `wait_for_all`: after both nodes were down, one alone doesn't start the service until the other is back."
  - Each node above two adds 650 ms to the token, and so 1.4 s to the detection. With five nodes, set `detect` to 11s.
  - Every listed node can run the service. Give a node that only votes the role `witness`.
  - "The service has no data of its own. For a database that replicates itself and that Pacemaker promotes, use primary-standby with `failover: auto`."
assumes:
  - fencing that works when a node has lost power
  - {text: the storage with its data, service: storage, system: drbd, mode: pass}
role_names: {backup: voter, standby: voter, witness: arbiter, qdevice: arbiter, quorum-device: arbiter}
write: $two_node
read: $two_node
ack: 1                            # a QDevice answers no requests
rebuild: 0
data_in: needs
failover: none
detect: 7s                        # token 3 s, then consensus 3.6 s
cold_start: 20s                   # dc-deadtime: how long nodes that start look for a controller
restart: $wait_for_all
elect: $start
resume: $start
handover: announced               # the service stops on one node before it starts on another
repair: none
recovery:
  source: "pcs(8), quorum; votequorum(5), wait_for_all"
offers:
  source: "ClusterLabs/pcs, the usage of cluster node and quorum device, and its allowed algorithms"
  see: the Pacemaker documentation
  tiebreaker: arbiter
