about: six copies over three datacenters, up with two
source: "apple/foundationdb documentation/sphinx/source/configuration.rst, datacenter-aware mode, 7.3; read 2026-11"
kubernetes:
  needs: copies
# Voters: the machines, two or more in each datacenter. The coordinators (2 + 2 + 1) are a separate service.
params:
  dc:                             # the level that locality-dcid names: the first of these with replicas in two domains
    default: dc
    above: [dc, region, az]
    sites: 2
    site_size: 2                  # a building is a datacenter if it can have two logs
keywords: [foundationdb, fdb]
notes:
  - Every commit waits for two datacenters, so it includes the latency between them.
  - Use five coordinators, two in each of two datacenters and one in the third. Any one datacenter can then fail.
  - This mode can't be combined with regions and satellites, which most multi-region deployments use. A satellite holds only logs and would be a witness here.
  - Without this mode, a cluster over several datacenters does not survive the loss of a datacenter, regardless of the number of machines.
assumes:
  - text: a majority of coordinators
    service: coordinators
    system: raft
    mode: down
    members: 3
    run: "fdbcli --exec 'status json'"
  - text: the redundancy mode is three_datacenter
    run: fdbcli --exec 'status json'
    setting: redundancy_mode
    expect: [three_datacenter]
    effect: with triple, one datacenter may have all copies, and the cluster doesn't survive its loss
    source: "apple/foundationdb documentation, configuration.rst and mr-status.rst"
write: 2 in 2 $dc                 # logs as in three_data_hall
read: 2 in 2 $dc
leader: none
detect: 5s                        # failure detection and recovery of the transaction system; assumed
coordinator: members              # data distribution runs in the cluster controller, which the coordinators elect
repair:
  after: 1m
  spread: must                    # assumed
offers:
  source: "apple/foundationdb documentation, Moving a Cluster to New Machines, and configuration"
  see: the FoundationDB documentation
