# The members of each command's JSON that `facts` records. Sentences are left out, and so is a new member until you
# list it here. "a.*" has all that is inside of a. "-a.b" leaves out b in a.
batches:
  advice after_others as_tight at_least batches broken_already cannot command data decides domain domains doubts down
  first gone_already groups headroom id keep kind left level loss name needed needs_undecided networks
  next now options partial pause_s paused proven reading reads run service then tightest undecided unreadable untried
  writes
can:
  advice age_s allowed allowed_stops answer assumed assumes before behind busiest can certain command data data_risk
  decides do domain domains doubts down drain edits empty_dirs first from groups harm id if_leader instead keep_up key
  kind lag load loses name new_machine_in next no_spare now options part pause_s reading reads removed_voters repaired
  repaired_after_s replaces restarts role run service setting settled shard shards stopped stops switchovers then to
  too_much unasked value writes
check:
  actions advice advice_ran_out after also code column count cpu data diagnostics do domain domains down edits exact
  files findings first from group groups host inside key kind lacks level line memory moves name namespace needs
  new_machine_in next now pending reads reason replicas role room rule safe service services severity shard short
  stopped suppressed system to tolerance undecided value waits_for_disks workloads worst writes zone file tolerance.*
compare:
  bytes_per_s currency data domains files level name price_month read read_s reads replicas rpo_s rto_s services
  tolerance undecided write write_s writes
cuts:
  broken_already complete_up_to counts cuts domains ended groups levels listed max name service target
diff:
  better code data deaths domain domains ended findings from goal goals_loosened goals_tightened gone group
  groups groups_renamed moves name new old old_role parameters proven reads renamed role service services
  services_gone services_new services_renamed severity stronger to tolerance weaker worse writes
  tolerance.*
latency:
  after groups leader median_ms name read read_before read_by
  read_from read_ms read_ms_before read_ms_farthest service services timed unknown worst worst_group worst_ms write
  write_before write_by write_from write_ms write_ms_before write_ms_farthest
odds:
  at_least at_most birnbaum confidence data data_unsafe domain domains down downtime_s_year ended estimate exact
  expected_at_least expected_down expected_unsafe failover_s_year fleet groups has_rates high hits importance
  importance_leaves_out interval kill level low mean most name probability reads reads_down replica_sets samples
  scatter_width seed service services share some_group target worst_group writes writes_down
revive:
  action actions command do domains done_after_s kind loses misses_rpo misses_rto name on plan restores result revive
  rpo_s service services shards smallest stay_down step steps time_assumed unsafe waits_for
suggest:
  advice count data do domain down edits ended fewest from group groups impossible instead key kind lacks leader
  level median_ms moves name new new_machine_in next now old order price_month proven reads replaces replicas
  role service shard to value worst worst_ms write_latency writes -impossible.instead
traffic:
  after assumed away_s bandwidth busiest bytes_per_s catch_up_s currency deaths domain ended flows from name price_month
  refill_s services to total undecided unknown used worst
whatif:
  a action actions added advice alike allowed assumes b back backup before begins_s between busiest bytes certain
  changed command cuts data decides differ disk domain done_s doubts drained empty fallback for found fullest group
  groups id isolated killed kind leader leaders limit_s live load longer_ms lost machines ms name newest no now of
  overwritten partial paused reading reads removed repair replaced replicas rpo_s rto_s run safe service services
  setting shards sides slow slower split_brain stale starting status steps stopped tail to too_much unchanged unclean
  votes waits writes yes
  -services.groups -services.writes -services.reads -services.data -services.rpo_s -services.rto_s -leaders.machines
worst:
  because_of data disk domain domains groups level levels longer_ms no_writes_s outages proven reads service size
  slow_ms slower unknown worst writes
