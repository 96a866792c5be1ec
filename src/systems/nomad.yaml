about: servers of a region, in a Raft group that drops dead ones
source: "HashiCorp Nomad documentation 1.11, consensus, autopilot (cleanup_dead_servers true), stale queries, leave_on_terminate; read 2026-12"
names: [nomad-servers]
purpose: control
# Voters: the servers of one region. The jobs on its clients are other services.
keywords: [consensus-store, scheduler]
params:
  replication_factor: replicas    # every member has all data, so it has no effect
  min_quorum: 1                   # autopilot's min_quorum; failed servers are removed down to this number
  cleanup_dead_servers:           # autopilot's: do failed servers lose their vote automatically?
    default: true
    choices: {true: $min_quorum, false: 4096}
  leave_on_terminate:             # does a server that is stopped leave the peers?
    default: false
    choices: {false: settled, true: leaving}
aliases:
  CleanupDeadServers: cleanup_dead_servers
notes:
  - Without a majority, running allocations continue, but nothing is scheduled or rescheduled. Requests with ?stale are still answered.
  - Autopilot removes a failed server. After one of three has failed, the other two form a cluster of two, and the removed one can join again only while there is a leader.
  - "Let jobs need this service with the mode `start`: they run without it, but can't restart elsewhere."
role_names: {server: voter, client: none, follower: voter, non-voter: learner, witness: voter, arbiter: voter, tiebreaker: voter}
write: majority
read: majority
read_from: one
stale: synced                     # a restarted server answers ?stale from an empty state
empty: follows                    # new servers at the old addresses vote for one that has the data
failover: none
electorate: $leave_on_terminate
floor: $cleanup_dead_servers
lag: 1s
detect: 3s                        # up to three heartbeat timeouts, as in consul, with raft_multiplier 1
elect: 1s
handover: none
handover_command: nomad operator raft transfer-leadership -peer-id=ID
repair: none
recovery:
  source: "Nomad documentation, Outage recovery, Manual recovery using peers.json"
  force: manual
offers:
  source: "HashiCorp Nomad documentation, server join and server force-leave"
  see: the Nomad documentation
