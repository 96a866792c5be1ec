about: every node accepts writes and replicates asynchronously
source: "a pattern, not a product: the lag is a starting point; Gray et al., The Dangers of Replication and a Solution, SIGMOD 1996"
names: [multi-primary, master-master, active-directory, ad, ad-ds, dfs-r]
keywords: [active-directory, couchdb, bidirectional]
notes:
  - A read can miss the latest write of another server, and concurrent writes can conflict.
  - If a site fails, its unreplicated writes are lost.
  - Both sides of a network partition accept writes and diverge. The application must resolve the conflicts, for example by last writer wins.
  - Multi-master replication can't guarantee exact counters, unique values or limits such as a balance that must not be negative.
role_names: {hot-standby: standby, warm-standby: standby, read-replica: standby}
write: any
read: any
switches: site                    # clients use one site at a time
leader: none
fencing: none
lag: 1s
detect: 10s
offers:
  source: "a pattern, not a product"
  variants:
    - for: [active-directory, ad, ad-ds, dfs-r]
      see: the Windows Server documentation
