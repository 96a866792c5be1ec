# docs/dev/importers.md describes the keys.
title: Consul
titles:
  nomad: Nomad
  vault: Vault
  openbao: OpenBao
tools: "consul nomad vault"
filters: "-status*|-filter*|-segment*"
not_filters: "grep server"
about: the servers, from the Raft peers or the members; also Nomad and Vault
system: consul
vault: vault
nomad: nomad
states: "consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json"
up: "alive|true"
down: "failed|leaving|false"
harmless: No cluster leader
shapes:
  peers: operator raft list-peers
  configuration: /v1/operator/raft/configuration
  vault: vault operator raft list-peers
  autopilot: vault operator raft autopilot state
  members: consul members
  nomad members: nomad server members
  agents: /v1/agent/members
  leaderless: the error without a leader
again:
  peers: curl -s http://127.0.0.1:8500/v1/operator/raft/configuration
  members: curl -s http://127.0.0.1:8500/v1/agent/members
refused:
  leaderless: "the cluster has no leader: 'operator raft list-peers -stale' prints the servers anyway"
  autopilot-text: "faultline can't read autopilot's state as text: run 'vault operator raft autopilot state -format=json', or 'operator raft list-peers' of consul or nomad"
  other: "this output does not say which servers vote: run 'operator raft list-peers' of consul, nomad or vault"
relatives: "nomad vault openbao"
address:
  consul operator raft list-peers: "-http-addr=http://HOST:8500"
  consul members: "-http-addr=http://HOST:8500"
  nomad operator raft list-peers: "-address=http://HOST:4646"
  nomad server members: "-address=http://HOST:4646"
  vault operator raft autopilot state: "-address=https://HOST:8200"
  bao operator raft autopilot state: "-address=https://HOST:8200"
  consul info: "-http-addr=http://HOST:8500"
  nomad agent-info: "-address=http://HOST:4646"
  vault status: "-address=https://HOST:8200"
  bao status: "-address=https://HOST:8200"
instead:
  consul operator raft list-peers: consul operator raft list-peers -stale
  nomad operator raft list-peers: nomad operator raft list-peers -stale
variants:
  nomad: |
    nomad operator raft list-peers > peers.txt
    nomad server members > members.txt
    faultline import peers.txt members.txt -o cluster.yaml
  vault: |
    vault operator raft autopilot state -format=json > state.json
    faultline import state.json -o cluster.yaml
  openbao: |
    bao operator raft autopilot state -format=json > state.json
    faultline import state.json -o cluster.yaml
options: "-http-addr --http-addr -address --address"
cluster_options: "-http-addr -datacenter -ca-file -client-cert -client-key -token -token-file"
timeout: 5
ask:
  consul: |
    consul info > info-HOST.txt
  nomad: |
    nomad agent-info > info-HOST.txt
  vault: |
    vault status -format=json > info-HOST.txt
  openbao: |
    bao status -format=json > info-HOST.txt
twice: info-HOST.txt
member:
  each: "yes"
  loses_vote: "yes"
  cluster: cluster_id
  ready: "state=leader|follower sealed=false"
  leads: state=leader
  contact: last_contact
  applied: applied_index raft_applied_index
  end: commit_index raft_committed_index
log:
  unit: log entry|log entries
  tolerance: 250   # MaxTrailingLogs of the autopilot
trusts: the servers have caught up
idle:
  silence: 1   # an idle leader sends its commit index every 50 to 100 ms
  link: idle servers can reach the leader; a cut shows after 10 s
verifies:
  members: each named host
  position: the applied Raft index
  idle: no contact with the leader for 1 s; in Vault, sealed or unhealthy
  misses: in Vault, a network partition that began in the last 10 s
how: |
  consul operator raft list-peers > peers.txt
  consul members > members.txt
  faultline import peers.txt members.txt -o cluster.yaml

  members.txt adds datacenters, and which servers were down. Without a leader, add -stale to the first command.
  'consul members -wan' adds the other datacenters, but it can show a failed one as alive for a minute or more.
  For Nomad, use 'nomad operator raft list-peers' and 'nomad server members', for Vault 'vault operator raft
  autopilot state -format=json'.

  Not imported: the zones of the autopilot.
