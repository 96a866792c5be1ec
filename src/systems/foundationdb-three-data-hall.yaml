about: a copy in each of three halls, logs in two
source: "apple/foundationdb documentation/sphinx/source/configuration.rst, choosing a redundancy mode, 7.3; read 2026-11"
kubernetes:
  needs: copies
# Voters: the machines, two or more in each hall. The coordinators are a separate service, needed with 'down'.
params:
  hall:                           # the level that locality-data-hall names: the first of these with replicas in two domains
    default: hall
    above: [hall, dc, az]
    sites: 2
keywords: [foundationdb, fdb]
notes:
  - Four machines must be up, two in each of two halls. With three machines in each hall, the cluster survives the loss of a hall and one machine in another hall.
  - With only two machines in each hall, it does not survive the loss of a hall and one more machine.
  - The coordinators need their own majority. Nine coordinators over three halls survive the loss of a hall and one more. Failed coordinators are not replaced automatically.
  - If a log server fails, a recovery stops all commits for a few seconds.
  - If a hall is down for long, an operator can switch to three_data_hall_fallback, which stores data in two halls.
  - The logs hold the most recent writes. The storage servers hold older data, one copy in each hall. Here, both are modeled as one set of machines.
assumes:
  - text: a majority of coordinators
    service: coordinators
    system: raft
    mode: down
    members: 3
    run: "fdbcli --exec 'status json'"
  - text: the redundancy mode is three_data_hall
    run: fdbcli --exec 'status json'
    setting: redundancy_mode
    expect: [three_data_hall]
    effect: with triple, one hall may have all copies, and the cluster doesn't survive its loss
    source: "apple/foundationdb documentation, configuration.rst and mr-status.rst"
write: 2 in 2 $hall               # the transaction logs: two replicas in each of two halls
read: 2 in 2 $hall                # each read needs a read version, which requires the logs
leader: none
detect: 5s                        # failure detection and recovery of the transaction system; assumed
coordinator: members              # data distribution runs in the cluster controller, which the coordinators elect
repair:
  after: 1m
  spread: must                    # assumed
offers:
  source: "apple/foundationdb documentation, Moving a Cluster to New Machines, and configuration"
  see: the FoundationDB documentation
