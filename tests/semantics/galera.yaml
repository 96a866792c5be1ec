- name: galera-member-cut-off
  why: >-
    Silence is noticed after the same timeout, whatever its cause: a member that is cut off and leaves the set that must
    acknowledge costs what its death costs. (codership/galera, gcomm/src/defaults.cpp, suspect timeout 5 s)
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {az-a: [g1], az-b: [g2], az-c: [g3]}
    shared: {switch-b: {kind: network, effect: apart, members: [az-b]}}
    services:
      db: {system: galera, replicas: [g1, g2, g3]}
  run: whatif FILE isolate az-b --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe, rto_s: 5}]

- name: galera-two-of-three-stopped
  why: "Galera's members do say good-bye: the third goes on alone (percona/pxc-docs, crash recovery, scenario 2)."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      g: {system: galera, replicas: [a, b, c]}
  run: whatif FILE drain a b --format json
  exit: 0
  groups: [{service: g, name: g, writes: 'yes'}]

- name: galera-after-a-shutdown
  why: >-
    After an orderly stop of all members the most advanced one has to be bootstrapped by hand (percona/pxc-docs, crash
    recovery, scenario 3).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      g: {system: galera, replicas: [a, b, c]}
  run: whatif FILE drain a then drain b then drain c then heal --format json
  exit: 0
  groups: [{service: g, name: g, writes: 'no'}]

- name: galera-after-a-power-cut
  why: After a crash of all members they find each other again (pc.recovery; percona/pxc-docs, crash recovery, scenario 6).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      g: {system: galera, replicas: [a, b, c]}
  run: whatif FILE kill a b c then heal --format json
  exit: 0
  groups: [{service: g, name: g, writes: 'yes', data: safe}]

- name: galera-which-to-bring-back
  why: The two that failed last have everything.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      g: {system: galera, replicas: [a, b, c]}
  run: revive FILE --after 'kill a then kill b c'
  exit: 0
  text: ['1 +bring back b .*\n +2 +bring back c', 'then: +bring back a, but only after']

- name: stop-galera-four-of-five
  why: >-
    A node that is stopped says good-bye, and the cluster size is reduced (percona/pxc-docs, crash-recovery, scenarios 1
    and 2).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      s: {system: galera, replicas: [a, b, c, d, e]}
  run: can FILE drain b c d e
  exit: 0
  text: ['(?m)^yes:']

- name: kill-galera-two-of-three
  why: 'Two of three that vanish are a majority: the last one is no primary component (percona/pxc-docs, crash-recovery).'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: galera, replicas: [a, b, c]}
  run: can FILE kill b c
  exit: 1
  text: ['(?m)^no:']

- name: all-stop-galera-at-once
  why: >-
    After an orderly stop of all, the last one must be bootstrapped by hand: PC::close removes gvwstate.dat, which
    automatic recovery needs (codership/galera, pc.cpp; percona/pxc-docs, crash-recovery, scenario 3).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: galera, replicas: [a, b, c]}
  run: whatif FILE drain a b c then heal --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: all-die-galera-two-are-back
  why: pc.recovery waits for all members of the last component (Galera, pc.recovery).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: galera, replicas: [a, b, c]}
  run: whatif FILE kill a b c then heal a b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: galera-all-three-are-enough-again
  why: 'The neighbor: MariaDB 10.11.19: primary 3 s after the last of the two is back.'
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {za: [g1], zb: [g2], zc: [g3]}
    services:
      shop: {system: galera, replicas: [g1, g2, g3]}
  run: whatif FILE kill g1 g2 then heal g1 then heal g2 --format json
  exit: 0
  groups: [{service: shop, name: shop, writes: 'yes', reads: 'yes', data: safe}]

- name: galera-revive-names-both
  why: >-
    MariaDB 10.11.19, galera 26.4.23: g1 and g2 killed at once, g1 back: size 2, non-Primary, every query fails (error
    1047) for the 80 s watched. So both must be brought back, not one of them.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {za: [g1], zb: [g2], zc: [g3]}
    services:
      shop: {system: galera, replicas: [g1, g2, g3]}
  run: revive FILE --after 'kill g1 g2' --format json
  exit: 0
  text: ['"domains": \["/za/g1", "/zb/g2"\]']
  not_text:
    - '(?is)"domains": \["/z./g[0-9]"\], "restores": \["shop"\], "steps": \[\s*\{"action": "heal g[0-9]", "restores": 1\}\]'

- name: galera-old-member-blocks-the-others
  why: >-
    MariaDB 10.11.19: g1 killed, 10 s later g2 and g3, then all three started at once: they see each other, non-Primary,
    no writes for the 75 s watched ('No nodes coming from primary view').
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {za: [g1], zb: [g2], zc: [g3]}
    services:
      shop: {system: galera, replicas: [g1, g2, g3]}
  run: whatif FILE kill g1 then kill g2 g3 then heal --format json
  exit: 0
  groups: [{service: shop, name: shop, writes: 'no', reads: 'no'}]

- name: galera-stopped-revive-needs-a-person
  why: >-
    MariaDB 10.11.19: all three stopped one after the other, the last one started: it gives up after 30 s ('failed to open
    backend connection'). So it is not enough to bring g3 back.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {za: [g1], zb: [g2], zc: [g3]}
    services:
      shop: {system: galera, replicas: [g1, g2, g3]}
  run: revive FILE --after 'drain g1 then drain g2 then drain g3' --format json
  exit: 0
  text: ['accept|"stay_down": [1-9]']
  not_text: ['(?i)"steps": \[\s*\{"action": "heal g3", "restores": 1\}\]']

- name: galera-primary-of-two-watch
  why: 'The neighbor: real output of g1 after SIGKILL of g3 alone: Primary, and writes work.'
  files:
    status.txt: |
      Variable_name	Value
      wsrep_local_state_uuid	708562e8-fce5-11f1-9cc4-4b338fcd2752
      wsrep_protocol_version	11
      wsrep_protocol_application	4
      wsrep_protocol_replicator	11
      wsrep_protocol_gcs	5
      wsrep_last_committed	10
      wsrep_replicated	0
      wsrep_replicated_bytes	0
      wsrep_repl_keys	0
      wsrep_repl_keys_bytes	0
      wsrep_repl_data_bytes	0
      wsrep_repl_other_bytes	0
      wsrep_received	10
      wsrep_received_bytes	858
      wsrep_local_commits	0
      wsrep_local_cert_failures	0
      wsrep_local_replays	0
      wsrep_local_send_queue	0
      wsrep_local_send_queue_max	1
      wsrep_local_send_queue_min	0
      wsrep_local_send_queue_avg	0
      wsrep_local_recv_queue	0
      wsrep_local_recv_queue_max	2
      wsrep_local_recv_queue_min	0
      wsrep_local_recv_queue_avg	0.1
      wsrep_local_cached_downto	1
      wsrep_flow_control_paused_ns	0
      wsrep_flow_control_paused	0
      wsrep_flow_control_sent	0
      wsrep_flow_control_recv	0
      wsrep_flow_control_active	false
      wsrep_flow_control_requested	false
      wsrep_cert_deps_distance	0
      wsrep_apply_oooe	0
      wsrep_apply_oool	0
      wsrep_apply_window	0
      wsrep_apply_waits	0
      wsrep_commit_oooe	0
      wsrep_commit_oool	0
      wsrep_commit_window	0
      wsrep_local_state	4
      wsrep_local_state_comment	Synced
      wsrep_cert_index_size	0
      wsrep_causal_reads	0
      wsrep_cert_interval	0
      wsrep_open_transactions	0
      wsrep_open_connections	0
      wsrep_incoming_addresses	127.0.0.1:31001,127.0.0.1:31002
      wsrep_cluster_weight	2
      wsrep_desync_count	0
      wsrep_evs_delayed	
      wsrep_evs_evict_list	
      wsrep_evs_repl_latency	5.7128e-05/0.000318732/0.000860284/0.000324417/4
      wsrep_evs_state	OPERATIONAL
      wsrep_gcomm_uuid	a516d48e-fce5-11f1-8505-9f93690fa8cf
      wsrep_gmcast_segment	0
      wsrep_checkpoint_position	708562e8-fce5-11f1-9cc4-4b338fcd2752:10
      wsrep_se_checkpoint	708562e8-fce5-11f1-9cc4-4b338fcd2752:10 0-1-2
      wsrep_applier_thread_count	1
      wsrep_cluster_capabilities	
      wsrep_cluster_conf_id	3
      wsrep_cluster_size	2
      wsrep_cluster_state_uuid	708562e8-fce5-11f1-9cc4-4b338fcd2752
      wsrep_cluster_status	Primary
      wsrep_connected	ON
      wsrep_local_bf_aborts	0
      wsrep_local_index	0
      wsrep_provider_capabilities	:MULTI_MASTER:CERTIFICATION:PARALLEL_APPLYING:TRX_REPLAY:ISOLATION:PAUSE:CAUSAL_READS:INCREMENTAL_WRITESET:UNORDERED:PREORDERED:STREAMING:NBO:
      wsrep_provider_name	Galera
      wsrep_provider_vendor	Codership Oy <info@codership.com>
      wsrep_provider_version	4.23(rXXXX)
      wsrep_ready	ON
      wsrep_rollbacker_thread_count	1
      wsrep_thread_count	2
  run: watch --once status.txt
  exit: 0
  text: ['(?m)^passed:']

- name: galera-members-and-status-together
  why: >-
    Both outputs are from the same healthy cluster (MariaDB 10.11.19), with the same three addresses, but together they
    are refused as disagreeing.
  files:
    members.txt: |
      node_name	node_incoming_address
      g1	127.0.0.1:31001
      g2	127.0.0.1:31002
      g3	127.0.0.1:31003
    status.txt: |
      Variable_name	Value
      wsrep_local_state_uuid	708562e8-fce5-11f1-9cc4-4b338fcd2752
      wsrep_protocol_version	11
      wsrep_protocol_application	4
      wsrep_protocol_replicator	11
      wsrep_protocol_gcs	5
      wsrep_last_committed	9
      wsrep_replicated	0
      wsrep_replicated_bytes	0
      wsrep_repl_keys	0
      wsrep_repl_keys_bytes	0
      wsrep_repl_data_bytes	0
      wsrep_repl_other_bytes	0
      wsrep_received	9
      wsrep_received_bytes	658
      wsrep_local_commits	0
      wsrep_local_cert_failures	0
      wsrep_local_replays	0
      wsrep_local_send_queue	0
      wsrep_local_send_queue_max	1
      wsrep_local_send_queue_min	0
      wsrep_local_send_queue_avg	0
      wsrep_local_recv_queue	0
      wsrep_local_recv_queue_max	2
      wsrep_local_recv_queue_min	0
      wsrep_local_recv_queue_avg	0.111111
      wsrep_local_cached_downto	1
      wsrep_flow_control_paused_ns	0
      wsrep_flow_control_paused	0
      wsrep_flow_control_sent	0
      wsrep_flow_control_recv	0
      wsrep_flow_control_active	false
      wsrep_flow_control_requested	false
      wsrep_cert_deps_distance	0
      wsrep_apply_oooe	0
      wsrep_apply_oool	0
      wsrep_apply_window	0
      wsrep_apply_waits	0
      wsrep_commit_oooe	0
      wsrep_commit_oool	0
      wsrep_commit_window	0
      wsrep_local_state	4
      wsrep_local_state_comment	Synced
      wsrep_cert_index_size	0
      wsrep_causal_reads	0
      wsrep_cert_interval	0
      wsrep_open_transactions	0
      wsrep_open_connections	0
      wsrep_incoming_addresses	127.0.0.1:31001,127.0.0.1:31002,127.0.0.1:31003
      wsrep_cluster_weight	3
      wsrep_desync_count	0
      wsrep_evs_delayed	
      wsrep_evs_evict_list	
      wsrep_evs_repl_latency	0.000536402/0.135881/1.00162/0.327372/8
      wsrep_evs_state	OPERATIONAL
      wsrep_gcomm_uuid	a516d48e-fce5-11f1-8505-9f93690fa8cf
      wsrep_gmcast_segment	0
      wsrep_checkpoint_position	708562e8-fce5-11f1-9cc4-4b338fcd2752:9
      wsrep_se_checkpoint	708562e8-fce5-11f1-9cc4-4b338fcd2752:9 0-1-2
      wsrep_applier_thread_count	1
      wsrep_cluster_capabilities	
      wsrep_cluster_conf_id	2
      wsrep_cluster_size	3
      wsrep_cluster_state_uuid	708562e8-fce5-11f1-9cc4-4b338fcd2752
      wsrep_cluster_status	Primary
      wsrep_connected	ON
      wsrep_local_bf_aborts	0
      wsrep_local_index	0
      wsrep_provider_capabilities	:MULTI_MASTER:CERTIFICATION:PARALLEL_APPLYING:TRX_REPLAY:ISOLATION:PAUSE:CAUSAL_READS:INCREMENTAL_WRITESET:UNORDERED:PREORDERED:STREAMING:NBO:
      wsrep_provider_name	Galera
      wsrep_provider_vendor	Codership Oy <info@codership.com>
      wsrep_provider_version	4.23(rXXXX)
      wsrep_ready	ON
      wsrep_rollbacker_thread_count	1
      wsrep_thread_count	2
  run: import members.txt status.txt
  exit: 0
  text: ['system: galera', '\bg3\b']
  not_text: ['(?i)FL095']

- name: galera-bootstrapped-from-an-old-member
  why: >-
    Only the member that stopped last has all writes. The others copy from the bootstrapped member and lose theirs (Galera
    documentation, restarting the cluster; grastate.dat, safe_to_bootstrap).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: galera, replicas: [a, b, c]}
  run: whatif FILE drain a then drain b then drain c then heal a then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: stale}]

- name: galera-bootstrapped-from-the-last-member
  why: >-
    Only the member that stopped last has all writes. The others copy from the bootstrapped member and lose theirs (Galera
    documentation, restarting the cluster; grastate.dat, safe_to_bootstrap).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: galera, replicas: [a, b, c]}
  run: whatif FILE drain a then drain b then drain c then heal c then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: safe}]

- name: galera-not-primary-loses-no-member
  why: >-
    All members run without a primary component (wsrep_cluster_status non-Primary), so the cluster serves nothing. The
    member with the newest writes has to bootstrap it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: galera, replicas: [a, b, c]}
    scenarios:
      as-found: [stop db a and stop db b and stop db c]
  run: can FILE drain a
  exit: 1
  text:
    - '^no: '
    - 'behind: +a is not in sync with db\n +b is not in sync with db\n +c is not in sync with db'
    - db is failing already, and would lose another replica

- name: galera-with-an-arbitrator
  why: garbd votes and has no data (Galera documentation, Arbitrator).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: galera, replicas: [a, b, {at: c, role: garbd}]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: galera-node-and-arbitrator-lost
  why: One of three votes is no quorum.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: galera, replicas: [a, b, {at: c, role: garbd}]}
  run: whatif FILE kill a c --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: members-of-one-name-need-their-ids
  why: >-
    Names need not be unique, and the address can be AUTO (MariaDB documentation, wsrep_node_name and wsrep_node_incoming_address).
    Only node_uuid tells the rows of mysql.wsrep_cluster_members apart.
  files:
    plain.txt: "node_name\tnode_incoming_address\ndb1\tAUTO\ndb1\tAUTO\ndb1\tAUTO\ndb2\tAUTO\ndb3\tAUTO\n"
    ids.txt: "node_uuid\tnode_name\tnode_incoming_address\nu1\tdb1\tAUTO\nu2\tdb1\tAUTO\nu3\tdb1\tAUTO\nu4\tdb2\tAUTO\nu5\tdb3\tAUTO\n"
  steps:
    - {run: import --how galera, text: ['SELECT node_uuid, node_name']}
    - {run: can plain.txt drain db1 --assume galera-states, text: ["can't tell", more than once without an ID]}
    - {run: whatif ids.txt kill db1 --assume galera-states, text: ['2 up, needs 3']}
