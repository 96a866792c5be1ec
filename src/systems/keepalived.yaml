about: a floating IP address (VRRP)
source: "RFC 9568, VRRP version 3, 2024 (Active_Down_Interval: three advertisement intervals of 1 s, and a skew time of less than one; priority 0 on shutdown)"
names: [vrrp, hsrp, carp, ucarp, vip, virtual-ip, floating-ip]
purpose: routing
late: true
# Voters: the machines that can hold the address, the MASTER first. 'Writes' and 'reads' are requests to the address.
notes:
  - There is no quorum. Any machine that is left takes the address, and open connections break.
  - "If the machines can't reach each other, each takes the address: split brain."
  - The address can only move within one layer 2 network. In most clouds, a script must move it, which takes longer. Set `elect` to that time.
  - The address stays on a machine whose proxy has died, unless `track_script` or `track_process` watches the proxy.
  - When a machine with a higher priority returns, it takes the address back, unless `nopreempt` is set. This second interruption isn't modeled.
  - Only the address moves. A database behind it is a service of its own.
assumes:
  - gap: arp
    during: [join]
    text: the end of a split brain can interrupt clients until their ARP entry expires
    effect: they have the MAC address of the machine that gives the address up
role_names: {backup: voter, standby: voter}
write: 1
read: 1
rebuild: 0
data_in: none
failover: none
fencing: none
detect: 4s                        # 3 x advert_int, and up to 1 s that depends on the priority
resume: $detect                   # a machine that starts is a backup, and waits as long for a master (vrrp_init_state)
handover: announced               # a machine that stops announces priority 0
repair: none
offers:
  source: "the abstract of the VRRP specification (the routers are on one LAN)"
  variants:
    - for: [keepalived]
      see: the keepalived documentation
