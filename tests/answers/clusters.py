"""Small invented clusters, as their tools print them, and the cases that ask about them.

No real cluster printed these outputs: they follow the source or the manual of each tool.
"""
import json

from mock_tools import MockCase, Reply

CASES = []
J = json.dumps
HEALTHY = []  # replies to the commands that only settle doubts, for cases without their own


def no(name, why, run, *replies, **expected):
    """Adds a case whose answer is no, or an error in reading: neither 'yes' nor exit status 0."""
    CASES.append(MockCase(name, why, run, (*replies, *HEALTHY), **{"statuses": (1, 3), **expected}))


def yes(name, why, run, *replies, **expected):
    CASES.append(MockCase(name, why, run, (*replies, *HEALTHY), statuses=(0,), **expected))


# ---- Kafka ----

def topic(name, replicas, isr, least=2):
    ids = lambda brokers: ",".join(map(str, brokers))
    return (f"Topic: {name}\tTopicId: q1Sh6o9TQkKxYt0aVZb3{name[:2]}\tPartitionCount: 1\tReplicationFactor: {len(replicas)}\t"
            f"Configs: min.insync.replicas={least}\n"
            f"\tTopic: {name}\tPartition: 0\tLeader: {isr[0]}\tReplicas: {ids(replicas)}\tIsr: {ids(isr)}\tElr: \tLastKnownElr: \n")


def brokers(*up):
    return "".join(f"b{n}:9092 (id: {n} rack: r{n} isFenced: false) -> (\n\tProduce(0): 0 to 12 [usable: 12]\n)\n" for n in up)


def quorum(third_behind=0):
    """The three brokers are the controllers, too. One that is behind has not fetched for ten minutes."""
    third = 1770000000000 if third_behind else 1770000599800
    return Reply("kafka-metadata-quorum.sh", "--replication",
                 "NodeId\tDirectoryId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus\n"
                 "1\tAAAAAAAAAAAAAAAAAAAAAA\t900\t0\t1770000600000\t1770000600000\tLeader\n"
                 "2\tAAAAAAAAAAAAAAAAAAAAAA\t900\t0\t1770000599800\t1770000599800\tFollower\n"
                 f"3\tAAAAAAAAAAAAAAAAAAAAAA\t{900 - third_behind}\t{third_behind}\t{third}\t{third}\tFollower\n")


HEALTHY.append(quorum())
# own_answers.py has the cases in which members answer for themselves
HEALTHY += [Reply(tool, words, "", "permission denied\n", 1) for tool, words in (
    ("kafka-get-offsets.sh", ""), ("kafka-log-dirs.sh", ""), ("redis-cli", "INFO"), ("redis-cli", "MYID"), ("mysql", "-E"), ("curl", "/patroni"))]
TOPICS, BROKERS = "kafka-topics.sh", "kafka-broker-api-versions.sh"
AUDIT, ORDERS = topic("audit", [1, 2, 3], [1, 2, 3]), topic("orders", [1, 2, 3], [1, 2])
KAFKA_ERROR = "Error while executing topic command : Topic authorization failed.\n"
KAFKA = "can drain broker-2 --connect 'kafka b1'"
yes("kafka-healthy", "all in sync", KAFKA, Reply(TOPICS, "", AUDIT), Reply(BROKERS, "", brokers(1, 2, 3)))
no("kafka-whole", "orders has two in sync", KAFKA, Reply(TOPICS, "", AUDIT + ORDERS), Reply(BROKERS, "", brokers(1, 2, 3)))
no("kafka-stops-midway", "the tool fails after the first topic, so orders is missing", KAFKA,
   Reply(TOPICS, "", AUDIT + KAFKA_ERROR, status=1), Reply(BROKERS, "", brokers(1, 2, 3)))
no("kafka-stops-midway-as-command", "the same after --", "can drain broker-2 -- kafka-topics.sh --describe",
   Reply(TOPICS, "", AUDIT + KAFKA_ERROR, status=1))
no("kafka-stops-midway-once", "an alert must not pass on a part of the topics", "connect kafka b1 --once",
   Reply(TOPICS, "", AUDIT + KAFKA_ERROR, status=1), Reply(BROKERS, "", brokers(1, 2, 3)))
no("kafka-stops-midway-written", "a file with a part of the topics is no success", "connect kafka b1 -o cluster.yaml",
   Reply(TOPICS, "", AUDIT + KAFKA_ERROR, status=1), Reply(BROKERS, "", brokers(1, 2, 3)))
no("kafka-first-command-fails", "no topics were read", KAFKA,
   Reply(TOPICS, "", "", "timed out\n", 1), Reply(BROKERS, "", brokers(1, 2, 3)))
no("kafka-no-topic-visible", "a user without rights sees no topics, with status 0", KAFKA,
   Reply(TOPICS, ""), Reply(BROKERS, "", brokers(1, 2, 3)))
yes("kafka-log-lines", "warnings on standard output", KAFKA,
    Reply(TOPICS, "", "[2026-03-01 10:00:00,123] WARN [AdminClient clientId=adminclient-1] Connection to node -2 (b9/10.0.0.9:9092) could not be established.\n" + AUDIT),
    Reply(BROKERS, "", brokers(1, 2, 3)))
no("kafka-controllers-not-asked", "three nodes are brokers and controllers; 3 is down, so without 1 nobody elects a leader",
   "can drain broker-1 --connect 'kafka b1'", Reply(TOPICS, "", topic("orders", [1, 2, 3], [1, 2], 1)),
   Reply(BROKERS, "", brokers(1, 2)), quorum(third_behind=400))

# ---- Kubernetes ----

def items(*objects, **metadata):
    return J({"apiVersion": "v1", "items": list(objects), "kind": "List", "metadata": {"resourceVersion": "", **metadata}}, indent=4) + "\n"


def node(n):
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"w{n}", "labels": {"topology.kubernetes.io/zone": f"z{n}"}},
            "status": {"conditions": [{"type": "Ready", "status": "True"}]}}


def pod(n, ready=True, image="zookeeper:3.9", **metadata):
    return {"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": f"zk-{n}", "namespace": "db", "ownerReferences": [{"kind": "StatefulSet", "name": "zk"}], **metadata},
            "spec": {"nodeName": f"w{n + 1}", "containers": [{"name": "main", "image": image}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}}


HEALTHY += [Reply("kubectl", f"get {kind}", items()) for kind in ("statefulsets", "poddisruptionbudgets")]
NODES = Reply("kubectl", "get nodes", items(node(1), node(2), node(3)))
KUBE = "can drain w1 --pause 1m --connect kubernetes"
FORBIDDEN = 'Error from server (Forbidden): pods is forbidden: User "ana" cannot list resource "pods" at the cluster scope\n'
ENDING = dict(deletionTimestamp="2026-03-01T10:05:00Z", deletionGracePeriodSeconds=300)
yes("kubernetes-healthy", "three ready pods", KUBE, NODES, Reply("kubectl", "get pods", items(pod(0), pod(1), pod(2))))
no("kubernetes-whole", "one pod is not ready", KUBE, NODES, Reply("kubectl", "get pods", items(pod(0), pod(1), pod(2, False))))
no("kubernetes-pods-forbidden", "kubectl prints an empty list and fails", KUBE, NODES, Reply("kubectl", "get pods", items(), FORBIDDEN, 1))
no("kubernetes-pods-forbidden-once", "the same for an alert", "connect kubernetes --once", NODES, Reply("kubectl", "get pods", items(), FORBIDDEN, 1))
no("kubernetes-pods-fail", "the second command prints nothing and fails", KUBE, NODES,
   Reply("kubectl", "get pods", "", "Unable to connect to the server: unexpected EOF\n", 1))
no("kubernetes-nodes-forbidden", "the first command prints an empty list and fails: no state of a node is known", KUBE,
   Reply("kubectl", "get nodes", items(), FORBIDDEN.replace("pods", "nodes"), 1), Reply("kubectl", "get pods", items(pod(0), pod(1), pod(2))))
EXPIRED = "Error from server (Expired): the continue token of this list is too old\n"
no("kubernetes-list-breaks-off", "kubectl prints the chunks that it got, and fails", KUBE, NODES,
   Reply("kubectl", "get pods", items(pod(0), pod(1), pod(2)), EXPIRED, 1))
no("kubernetes-pod-terminating", "zk-2 is being deleted, and is still Ready", KUBE, NODES,
   Reply("kubectl", "get pods", items(pod(0), pod(1), pod(2, **ENDING))))

# ---- Ceph ----

def ceph_tree(down=(), osds=3):
    hosts = [{"id": -2 - n, "name": f"h{n}", "type": "host", "type_id": 1, "children": [n]} for n in range(osds)]
    disks = [{"id": n, "name": f"osd.{n}", "type": "osd", "type_id": 0, "status": "down" if n in down else "up"} for n in range(osds)]
    root = {"id": -1, "name": "default", "type": "root", "type_id": 11, "children": [h["id"] for h in hosts]}
    return "\n" + J({"nodes": [root] + hosts + disks, "stray": []}) + "\n"


def ceph_dump(down=(), osds=3, profiles={}, **pool):
    return "\n" + J({"epoch": 40, "fsid": "0b7f3c1e-0000-4000-8000-000000000001", "flags": "sortbitwise",
                     "pools": [{"pool": 1, "pool_name": "vms", "type": 1, "size": 3, "min_size": 2, "crush_rule": 0, "pg_num": 1, **pool}],
                     "osds": [{"osd": n, "up": int(n not in down), "in": 1} for n in range(osds)], "erasure_code_profiles": profiles}) + "\n"


def ceph_pgs(state="active+clean", acting=(0, 1, 2), ready=True, **more):
    return "\n" + J({"pg_ready": ready, "pg_stats": [{"pgid": "1.0", "state": state, "up": acting, "acting": acting,
                                                       "up_primary": acting[0], "acting_primary": acting[0], **more}]}) + "\n"


def monitors(*in_quorum):
    return Reply("ceph", "mon dump", J({"epoch": 3, "fsid": "0b7f3c1e-0000-4000-8000-000000000001", "quorum": in_quorum, "mons": [
        {"rank": n, "name": f"h{n}", "addr": f"10.0.0.{n + 1}:6789/0"} for n in range(3)]}))


HEALTHY.append(monitors(0, 1, 2))
TREE, DUMP = Reply("ceph", "osd tree", ceph_tree()), Reply("ceph", "osd dump", ceph_dump())
CEPH = "can drain h1 --pause 1m --connect ceph"
EC = dict(type=3, min_size=3, erasure_code_profile="two", profiles={"two": {"k": "2", "m": "1"}})
yes("ceph-healthy", "clean", CEPH, TREE, DUMP, Reply("ceph", "pg dump", ceph_pgs(), "dumped pgs_brief\n"))
no("ceph-pgs-fail", "no placement group was read", CEPH, TREE, DUMP, Reply("ceph", "pg dump", "", "Error EACCES: access denied\n", 13))
no("ceph-whole-min-size-3", "min_size is 3", CEPH, TREE, Reply("ceph", "osd dump", ceph_dump(**EC)), Reply("ceph", "pg dump", ceph_pgs()))
no("ceph-dump-fails", "min_size is 3, and the command that says so fails", CEPH, TREE,
   Reply("ceph", "osd dump", "", "Error ETIMEDOUT\n", 110), Reply("ceph", "pg dump", ceph_pgs()))
no("ceph-dump-hangs", "the same if it is stopped after a minute", CEPH, TREE, Reply("ceph", "osd dump", hangs=True), Reply("ceph", "pg dump", ceph_pgs()))
no("ceph-recovering", "osd.2 is just back and lacks objects: ok-to-stop refuses osd.1", CEPH, TREE, DUMP,
   Reply("ceph", "pg dump", ceph_pgs("active+recovery_wait+degraded")))
no("ceph-monitors-not-asked", "mon.h2 is down, and h1 has one of the other two", CEPH, TREE, DUMP,
   Reply("ceph", "pg dump", ceph_pgs()), monitors(0, 1))

# ---- etcd and Patroni ----

MEMBERS = J({"header": {"cluster_id": 7, "member_id": 11}, "members": [
    {"ID": 10 + n, "name": f"n{n}", "peerURLs": [f"http://10.0.0.{n}:2380"], "clientURLs": [f"http://10.0.0.{n}:2379"]} for n in (1, 2, 3)]}) + "\n"


def etcd_status(*up, index={}):
    return J([{"Endpoint": f"http://10.0.0.{n}:2379", "Status": {
        "header": {"cluster_id": 7, "member_id": 10 + n, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11,
        "raftIndex": index.get(n, 900000), "raftTerm": 2, "raftAppliedIndex": index.get(n, 900000), "dbSizeInUse": 16384,
        "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}} for n in up]) + "\n"


LIST, ETCD = Reply("etcdctl", "member list", MEMBERS), "can drain n2 --connect etcd"
SILENT = "Failed to get the status of endpoint http://10.0.0.{}:2379 ({})\n"
yes("etcd-healthy", "3.6, all answer", ETCD, LIST, Reply("etcdctl", "endpoint status", etcd_status(1, 2, 3)))
no("etcd-member-down", "n3 is down", ETCD, LIST,
   Reply("etcdctl", "endpoint status", etcd_status(1, 2), SILENT.format(3, "context deadline exceeded"), 1))
no("etcd-status-refused", "the states are unknown", ETCD, LIST,
   Reply("etcdctl", "endpoint status", "", "Error: etcdserver: permission denied\n", 1))
no("etcd-status-silent", "the second command fails without a word", ETCD, LIST, Reply("etcdctl", "endpoint status", status=1))


def patroni(*members, **more):
    rows = [{"name": f"p{n}", "role": role, "state": "running" if role == "leader" else "streaming", "api_url": f"http://10.0.0.{n}:8008/patroni",
             "host": f"10.0.0.{n}", "port": 5432, "timeline": 3, **({} if role == "leader" else {"lag": 0}), **own}
            for n, (role, own) in enumerate(members, 1)]
    return J({"members": rows, "scope": "shop", **more}) + "\n"


THREE = ("leader", {}), ("sync_standby", {}), ("replica", {})
STORE = LIST, Reply("etcdctl", "endpoint status", etcd_status(1, 2, 3))
yes("patroni-healthy", "a standby takes over", "can drain p1 --pause 2m --connect 'patroni p1'", Reply("curl", "/cluster", patroni(*THREE)), *STORE)
no("patroni-paused", "in maintenance mode, nobody is promoted", "can drain p1 --pause 2m --connect 'patroni p1'",
   Reply("curl", "/cluster", patroni(*THREE, pause=True)), *STORE)

# ---- MongoDB ----

def mongo_conf(third={}):
    return J({"_id": "rs0", "version": 3, "members": [
        {"_id": n, "host": f"m{n}:27017", "arbiterOnly": False, "hidden": False, "priority": 1, "tags": {}, "secondaryDelaySecs": 0, "votes": 1,
         **(third if n == 3 else {})} for n in (1, 2, 3)], "settings": {"getLastErrorDefaults": {"w": 1, "wtimeout": 0}}}) + "\n"


def mongo_status(third="SECONDARY", behind=0):
    return J({"set": "rs0", "myState": 1, "members": [
        {"_id": n, "name": f"m{n}:27017", "health": int("reachable" not in state), "stateStr": state,
         "optime": {"ts": {"$timestamp": {"t": 1770000000 - (behind if n == 3 else 0), "i": 1}}, "t": 2}}
        for n, state in enumerate(("PRIMARY", "SECONDARY", third), 1)], "ok": 1}) + "\n"


MONGO, CONF = "can drain m2 --connect mongodb", Reply("mongosh", "rs.conf", mongo_conf())
DELAYED = dict(priority=0, hidden=True, secondaryDelaySecs=3600)
yes("mongodb-healthy", "all are up", MONGO, CONF, Reply("mongosh", "rs.status", mongo_status()))
no("mongodb-whole", "m3 is down", MONGO, CONF, Reply("mongosh", "rs.status", mongo_status("(not reachable/healthy)")))
no("mongodb-status-fails", "the states are unknown", MONGO, CONF, Reply("mongosh", "rs.status", "", "MongoServerError: not authorized on admin\n", 1))
no("mongodb-delayed", "without m2, a majority needs m3, which is an hour late on purpose", MONGO,
   Reply("mongosh", "rs.conf", mongo_conf(DELAYED)), Reply("mongosh", "rs.status", mongo_status(behind=3600)))

# ---- Cassandra ----

RING = "Schema Version:5c1a0000-0000-3000-8000-000000000001\nTokenRange: \n" + "".join(
    f"\tTokenRange(start_token:{a}, end_token:{b}, endpoints:[10.0.0.1, 10.0.0.2, 10.0.0.3], rpc_endpoints:[10.0.0.1, 10.0.0.2, 10.0.0.3], endpoint_details:["
    + ", ".join(f"EndpointDetails(host:10.0.0.{n}, datacenter:dc1, rack:r{n})" for n in (1, 2, 3)) + "])\n" for a, b in ((-100, 100), (100, -100)))


def cassandra_status(third="UN"):
    return ("Datacenter: dc1\n===============\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n"
            "--  Address   Load      Tokens  Owns (effective)  Host ID                               Rack\n" + "".join(
                f"{s}  10.0.0.{n}  1.10 GiB  16      100.0%            0000000{n}-0000-4000-8000-000000000000  r{n}\n"
                for n, s in enumerate(("UN", "UN", third), 1)))


CASSANDRA, RANGES = "can drain 10.0.0.2 --connect 'cassandra KEYSPACE=shop'", Reply("nodetool", "describering", RING)
yes("cassandra-healthy", "all are up", CASSANDRA, RANGES, Reply("nodetool", "status", cassandra_status()))
no("cassandra-whole", "one is down", CASSANDRA, RANGES, Reply("nodetool", "status", cassandra_status("DN")))
no("cassandra-status-fails", "the states are unknown", CASSANDRA, RANGES, Reply("nodetool", "status", "", "error: null\n", 2))

# ---- Consul ----

PEERS = "Node  ID                                    Address        State     Voter  RaftProtocol  Commit Index  Trails Leader By\n" + "".join(
    f"c{n}    0000000{n}-0000-4000-8000-000000000000  10.0.0.{n}:8300  {s:8}  true   3             900           {t}\n"
    for n, s, t in ((1, "leader", "-"), (2, "follower", "0 commits"), (3, "follower", "0 commits")))


def consul_members(*states):
    return "Node  Address        Status  Type    Build   Protocol  DC   Partition  Segment\n" + "".join(
        f"c{n}    10.0.0.{n}:8301  {s:6}  server  1.21.0  2         dc1  default    <all>\n" for n, s in enumerate(states, 1))


CONSUL, RAFT = "can drain c2 --connect consul", Reply("consul", "list-peers", PEERS)
yes("consul-healthy", "all are alive", CONSUL, RAFT, Reply("consul", "members", consul_members("alive", "alive", "alive")))
no("consul-whole", "c3 has failed", CONSUL, RAFT, Reply("consul", "members", consul_members("alive", "alive", "failed")))
no("consul-members-empty", "a token without node:read gets no members, and status 2", CONSUL, RAFT, Reply("consul", "members", status=2))
no("consul-voter-left", "c3 has left, and still has its vote", CONSUL, RAFT, Reply("consul", "members", consul_members("alive", "alive", "left")))
no("consul-no-leader", "only -stale shows that c3 still votes", "can drain c1 --connect consul",
   Reply("consul", "-stale", PEERS.replace("leader  ", "follower")),
   Reply("consul", "list-peers", "", "Error getting peers: 500 (No cluster leader)\n", 1),
   Reply("consul", "members", consul_members("alive", "failed", "left")),
   text=["c2 and c3", "list-peers -stale"], statuses=(1,))
no("consul-voter-unlisted", "nothing says that c3 is up", CONSUL, RAFT, Reply("consul", "members", consul_members("alive", "alive")))

# ---- CockroachDB ----

CRDB_RANGES = ('start_key,end_key,range_id,range_size_mb,lease_holder,lease_holder_locality,replicas,replica_localities,voting_replicas,non_voting_replicas,learner_replicas\n'
               '/Table/106,/Max,70,1.5,1,az=a,"{1,2,3}","{az=a,az=b,az=c}","{1,2,3}",{},{}\n')
CRDB_STORES = "node_id,store_id,capacity,available,used\n" + "".join(f"{n},{n},107374182400,85899345920,1073741824\n" for n in (1, 2, 3))


def crdb_nodes(*live):
    return "id,address,sql_address,build,started_at,updated_at,locality,attrs,is_available,is_live\n" + "".join(
        f"{n},10.0.0.{n}:26257,10.0.0.{n}:26257,v26.1.0,2026-03-01 09:00:00 +0000 UTC,2026-03-01 10:00:00 +0000 UTC,az={'abcd'[n - 1]},[],{s},{s}\n"
        for n, s in enumerate(live, 1) if s)


CRDB = "can drain n2 --connect 'cockroachdb DB=shop'"
SQL = Reply("cockroach", "SHOW RANGES", CRDB_RANGES), Reply("cockroach", "kv_store_status", CRDB_STORES)
yes("cockroachdb-healthy", "all are live", CRDB, *SQL, Reply("cockroach", "node status", crdb_nodes("true", "true", "true")))
no("cockroachdb-whole", "n3 is dead", CRDB, *SQL, Reply("cockroach", "node status", crdb_nodes("true", "true", "false")))
no("cockroachdb-status-fails", "the states are unknown", CRDB, *SQL, Reply("cockroach", "node status", "", "ERROR: permission denied\n", 1))
no("cockroachdb-dead-and-decommissioning", "node status hides n3, which is dead and still has replicas", CRDB, *SQL,
   Reply("cockroach", "--decommission", crdb_nodes("true", "true", "false", "true")), Reply("cockroach", "--all", crdb_nodes("true", "true", "false", "true")),
   Reply("cockroach", "node status", crdb_nodes("true", "true", None, "true")))

RESTRICTED = "ERROR: access to crdb_internal is restricted\nSQLSTATE: 42501\n"
SECOND_STORE = (Reply("cockroach", "SHOW RANGES", CRDB_RANGES.replace("{1,2,3}", "{1,2,4}")),
                Reply("cockroach", "allow_unsafe_internals", CRDB_STORES + "3,4,107374182400,85899345920,1073741824\n"),
                Reply("cockroach", "kv_store_status", "", RESTRICTED, 1))
no("cockroachdb-26-second-store", "since 26.1, the table of stores needs a setting of the session; store 4 is on n3, and n2 is dead",
   CRDB.replace("n2", "n3"), *SECOND_STORE, Reply("cockroach", "node status", crdb_nodes("true", "false", "true")))
yes("cockroachdb-26-healthy", "a fix must leave a way to a yes with 26.1", CRDB.replace("n2", "n3"), *SECOND_STORE,
    Reply("cockroach", "node status", crdb_nodes("true", "true", "true")))

# ---- TiKV ----

def stores(*states):
    return J({"count": len(states), "stores": [{"store": {"id": n, "address": f"10.0.0.{n}:20160", "state_name": s},
              "status": {"last_heartbeat_ts": "2026-03-01T10:00:00Z"}} for n, s in enumerate(states, 1)]}) + "\n"


PEER = lambda n: {"id": 20 + n, "store_id": n, "role_name": "Voter"}
REGIONS = J({"count": 1, "regions": [{"id": 2, "start_key": "", "end_key": "", "peers": [PEER(n) for n in (1, 2, 3)], "leader": PEER(1)}]}) + "\n"
PD = [{"name": f"pd{n}", "member_id": n, "peer_urls": [f"http://10.0.1.{n}:2380"], "client_urls": [f"http://10.0.1.{n}:2379"]} for n in (1, 2, 3)]
PD_REST = (Reply("pd-ctl", "member", J({"header": {"cluster_id": 7}, "members": PD, "leader": PD[0]})),
           Reply("pd-ctl", "health", J([{"name": m["name"], "member_id": m["member_id"], "client_urls": m["client_urls"], "health": True} for m in PD])))
TIKV, STORES = "can drain store-2 --connect tikv", Reply("pd-ctl", "store", stores("Up", "Up", "Up"))
yes("tikv-healthy", "all are up", TIKV, STORES, Reply("pd-ctl", "region", REGIONS), *PD_REST)
no("tikv-error-with-status-0", "pd-ctl prints its errors and exits with 0", TIKV, STORES,
   Reply("pd-ctl", "region", "Failed to get region: [500] no leader\n"), *PD_REST)
no("tikv-regions-fail", "no region was read: the answer must not be that no service uses the store", TIKV, STORES, Reply("pd-ctl", "region", status=137), *PD_REST)

# ---- RabbitMQ ----

def queues(vhost, *rows):
    names = lambda nodes: "[" + ", ".join(f"rabbit@mq{n}" for n in nodes) + "]"
    return f"Timeout: 60.0 seconds ...\nListing queues for vhost {vhost} ...\n" + ("name\ttype\tleader\tmembers\tonline\tpid\n" if rows else "") + "".join(
        f"{name}\tquorum\trabbit@mq{members[0]}\t{names(members)}\t{names(online)}\t<rabbit@mq{members[0]}.1770000000.900.0>\n" for name, members, online in rows)


def rabbit_nodes(all, running):
    return J({"disk_nodes": [f"rabbit@mq{n}" for n in all], "ram_nodes": [], "running_nodes": [f"rabbit@mq{n}" for n in running], "partitions": {}}) + "\n"


HEALTHY.append(Reply("rabbitmqctl", "list_vhosts", "Listing vhosts ...\nname\n/\n"))
RABBIT, ALL = "can drain rabbit@mq2 --connect rabbitmq", (1, 2, 3)
CLUSTER = Reply("rabbitmqctl", "cluster_status", rabbit_nodes(ALL, ALL))
yes("rabbitmq-healthy", "all are online", RABBIT, Reply("rabbitmqctl", "list_queues", queues("/", ("jobs", ALL, ALL))), CLUSTER)
SHOP = Reply("rabbitmqctl", "list_vhosts", "Listing vhosts ...\nname\n/\nshop\n"), Reply("rabbitmqctl", "shop", queues("shop", ("orders", ALL, (1, 2))))
no("rabbitmq-other-vhost", "orders of the virtual host shop has two members online", RABBIT, *SHOP,
   Reply("rabbitmqctl", "list_queues", queues("/", ("jobs", ALL, ALL))), CLUSTER)
no("rabbitmq-default-vhost-empty", "all queues are in shop", RABBIT, *SHOP, Reply("rabbitmqctl", "list_queues", queues("/")), CLUSTER)
no("rabbitmq-list-times-out", "the list ends after one queue, and the tool fails", RABBIT,
   Reply("rabbitmqctl", "list_queues", queues("/", ("jobs", ALL, ALL)), "Error: operation list_queues timed out\n", 75), CLUSTER)

# ---- Redis ----

def sentinel_row(name, ip, flags, **more):
    fields = {"name": name, "ip": ip, "port": "6379", "runid": ip[-1] * 40, "flags": flags, **more}
    return "".join(f"{key.replace('_', '-')}\n{value}\n" for key, value in fields.items())


MASTERS = sentinel_row("cache", "10.0.0.1", "master", num_slaves=1, quorum=2)


def standby(link="ok", priority=100):
    return sentinel_row("10.0.0.2:6379", "10.0.0.2", "slave", master_link_down_time=0 if link == "ok" else 7200000, master_link_status=link,
                        master_host="10.0.0.1", master_port=6379, slave_priority=priority)


SENTINEL = "can drain 10.0.0.1 --pause 2m --connect 'sentinel s1 NAME=cache'"
yes("sentinel-healthy", "the replica takes over", SENTINEL, Reply("redis-cli", "MASTERS", MASTERS), Reply("redis-cli", "REPLICAS", standby()))
no("sentinel-priority-0", "the only replica is never promoted", SENTINEL, Reply("redis-cli", "MASTERS", MASTERS), Reply("redis-cli", "REPLICAS", standby(priority=0)))
no("sentinel-link-down", "the only replica lost its link two hours ago", SENTINEL, Reply("redis-cli", "MASTERS", MASTERS), Reply("redis-cli", "REPLICAS", standby("err")))
no("redis-password", "an error with status 0", "can drain 10.0.0.1 --connect redis", Reply("redis-cli", "", "NOAUTH Authentication required.\n\n"))

# ---- ZooKeeper ----

CONFIG = "".join(f"server.{n}=z{n}:2888:3888:participant;0.0.0.0:2181\n" for n in (1, 2, 3)) + "version=100000000\n"
SRVR = "Zookeeper version: 3.9.3-0000000, built on 2024-10-17 23:21 UTC\nLatency min/avg/max: 0/0.0/0\nZxid: 0x100000000\nMode: follower\nNode count: 5\n"
ZK = Reply("zkCli.sh", "config", CONFIG)
yes("zookeeper-healthy", "all answer", "can drain z2 --connect 'zookeeper z1 z2 z3'", Reply("curl", "srvr", SRVR), ZK)
no("zookeeper-whole", "z3 doesn't answer", "can drain z2 --connect 'zookeeper z1 z2 z3'", Reply("curl", "z3", "", "curl: (7) refused\n", 7), Reply("curl", "srvr", SRVR), ZK)
no("zookeeper-one-asked", "z3 is down, and only z1 is asked", "can drain z2 --connect 'zookeeper z1'", Reply("curl", "z3", "", "curl: (7) refused\n", 7), Reply("curl", "srvr", SRVR), ZK)
no("zookeeper-config-fails", "the ensemble is unknown", "can drain z2 --connect 'zookeeper z1 z2 z3'", Reply("curl", "srvr", SRVR), Reply("zkCli.sh", "", "", "", 1))

# ---- PostgreSQL ----

def psql(*rows):
    head = "server", "pg_is_in_recovery", "sender_host", "status", "application_name", "client_addr", "state", "sync_state"
    line = lambda cells: "|".join(f" {c:{max(len(h), 9)}} " for c, h in zip(cells, head)) + "\n"
    return line(head) + "+".join("-" * (max(len(h), 9) + 2) for h in head) + "\n" + "".join(map(line, rows)) + f"({len(rows)} row{'s' * (len(rows) > 1)})\n\n"


PG = "can drain p2 --connect 'postgres p1'"
no("postgres-whole", "p2 is the only synchronous standby", PG, Reply("psql", "", psql(("p1", "f", "", "", "p2", "10.0.0.2", "streaming", "sync"))))
no("postgres-without-pg-monitor", "the same for a user who gets only the names", PG, Reply("psql", "", psql(("p1", "f", "", "", "p2", "", "", ""))))
no("postgres-any-two", "ANY 2 (p2, p3): the query doesn't ask for the number", PG,
   Reply("psql", "", psql(*(("p1", "f", "", "", f"p{n}", f"10.0.0.{n}", "streaming", "quorum") for n in (2, 3)))))

# ---- Elasticsearch ----

def es_state(roles={}, copies=(1, 2, 3)):
    return J({"master_node": "id1", "nodes": {f"id{n}": {"name": f"es{n}", "transport_address": f"10.0.0.{n}:9300", "attributes": {},
              "roles": roles.get(n, ["data", "master"])} for n in (1, 2, 3)},
              "metadata": {"cluster_coordination": {"term": 3, "last_committed_config": ["id1", "id2", "id3"]}},
              "routing_table": {"indices": {"logs": {"shards": {"0": [
                  {"state": "STARTED", "primary": n == copies[0], "node": f"id{n}", "shard": 0, "index": "logs"} for n in copies]}}}}})


ES, VOTING = "can drain es1 --pause 2m --connect elasticsearch", ["data", "master", "voting_only"]
yes("elasticsearch-healthy", "green", ES, Reply("curl", "", es_state()))
no("elasticsearch-cut-off", "curl ends inside the reply", ES, Reply("curl", "", es_state()[:-60], "curl: (18) transfer closed\n", 18))
no("elasticsearch-proxy-page", "an error page with status 0", ES, Reply("curl", "", "<html><body>502 Bad Gateway</body></html>\n"))
no("elasticsearch-voting-only", "the other two only vote", ES, Reply("curl", "", es_state({2: VOTING, 3: VOTING})))

# ---- NATS ----

def jsz(n, streams=1, total=1):
    others = [{"name": f"s{k}", "current": True, "active": 1000, "peer": f"peer{k}"} for k in (1, 2, 3) if k != n]
    return J({"server_id": f"NSERVER{n}", "streams": streams, "accounts": total, "total": total,
              "meta_cluster": {"name": "c", "leader": "s1", "cluster_size": 3, **({"replicas": others} if n == 1 else {})},
              "account_details": [{"name": "shop", "id": "shop", "stream_detail": [
                  {"name": "ORDERS", "config": {"num_replicas": 3}, "cluster": {"name": "c", "leader": "s1", "replicas": others}}]}]})


NATS = "can drain s2 --pause 1m --connect 'nats s1 s2 s3'"
yes("nats-healthy", "all reply", NATS, *(Reply("curl", f"s{n}:", jsz(n)) for n in (1, 2, 3)))
no("nats-one-asked", "the streams of the others are unknown", "can drain s2 --pause 1m --connect 'nats s1'", Reply("curl", "", jsz(1)))
no("nats-page-of-accounts", "the reply counts more streams and accounts than it lists", NATS, *(Reply("curl", f"s{n}:", jsz(n, 1500, 1500)) for n in (1, 2, 3)))
