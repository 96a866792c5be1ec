about: the votes of the cluster below an availability group
source: "Microsoft Learn, Configure and manage quorum, and Understanding cluster and pool quorum (dynamic witness), Windows Server 2022; read 2027-01"
late: true
purpose: control
notes:
  - It is added automatically for groups with sqlserver-ag on Windows.
  - If the cluster has nodes without a replica of the group, list it as a service with the members that vote, and add it to `needs`. The witness only votes beside an even number of nodes.
role_names: {witness: arbiter, file-share-witness: arbiter}
write: majority
read: majority
ack: 1                  # a witness only votes
rebuild: 0
failover: manual        # a person forces the quorum on the nodes without a vote
leader: none
repair: none
recovery:
  source: "SQL Server documentation, WSFC Disaster Recovery through Forced Quorum"
  force: manual
