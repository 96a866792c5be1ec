"""Tables of what the keys of a service mean in unusual combinations, and of the mistakes that they can have."""
import re
import shlex
from dataclasses import dataclass

from runner.program import Miss, Program, check_text

TOPOLOGY = """levels: [region, zone, node]
topology: {east: {a: [a(1..3)], b: [b(1..3)], c: [c(1..3)]}, west: {d: [d(1..3)], e: [e(1..3)]}}
"""
NINE = "replicas: [a(1..3), b(1..3), c(1..3)]"
ROLES = "sql 'select group_concat(role) from replicas group by grp'"
SERVICES = "sql 'select name from services'"


def placement(keys: str, others: str = "", head: str = TOPOLOGY) -> str:
    """Returns a file with the service s. `keys` begins with its system, and "a1=arbiter" is a replica with a role."""
    keys = re.sub(r"\b([a-e]\d)=([\w-]+)", r"{at: \1, role: \2}", keys)
    return f"faultline: 1\n{head}services:\n  s: {{system: {keys}}}\n{others}\n"


def only_if(condition: bool, expression: str) -> str:
    return expression if condition else "!" + expression


@dataclass
class Table:
    """A row has a file or the keys of a service, a command, and expressions for the output. Those after "!" must not match."""
    name: str
    why: str
    rows: list[tuple[str, ...]]

    def check(self, program: Program) -> None:
        misses = []
        for text, line, *expressions in self.rows:
            command, *arguments = shlex.split(line)
            result = program.run(command, program.write("cluster.yaml", text if text.startswith("faultline") else placement(text)), *arguments)
            output = " ".join(re.sub(r"(?m)^ *\d* \|.*", "", result.out + result.err).split())
            wanted = [e for e in expressions if e[0] != "!"]
            load_errors = [] if any("FL0" in e for e in wanted) else [r"error\[FL0"]
            try:
                check_text(output, [r"\w", *wanted], [*load_errors, *(e[1:] for e in expressions if e[0] == "!")])
            except Miss as miss:
                misses.append(f"{text.replace(TOPOLOGY, '')}: {miss}: {output}")
        if misses:
            raise Miss("\n".join(misses))


MANUAL = "active-active, failover: manual, "
PASSIVE_SITES = Table("manual-failover-makes-sites-passive", "The first voter's site is active, unless the file says that others vote.", [
    (MANUAL + "replicas: [a1, b1, d1=secondary]", ROLES, " voter,voter,standby$"),
    (MANUAL + "replicas: [a1=active, d1=active]", ROLES, " voter,voter$"),
    (MANUAL + "replicas: [a1, d1=voter]", ROLES, " voter,voter$"),
    (MANUAL + "replicas: [a1, d1, e1=arbiter]", ROLES, " voter,standby,arbiter$"),
    (MANUAL + "replicas: [e1=arbiter, a1, d1]", ROLES, " arbiter,voter,standby$"),
    (MANUAL + "replicas: [e1=arbiter, a1, b1]", ROLES, " arbiter,voter,standby$"),
    (MANUAL + "replicas: [a1, a2]", ROLES, " voter,standby$"),
    (MANUAL + "replicas: [a1, a1]", ROLES, " voter,voter$"),
    (MANUAL + "write: 1, replicas: [a1, d1]", ROLES, " voter,voter$"),
    (MANUAL + "replication_factor: 2, replicas: [a1, b1, d1]", ROLES, " voter,voter,voter$"),
    (MANUAL + "shards: {x: [a1, d1], y: [a2, d2]}", ROLES, " voter,voter voter,voter$"),
])

STATED = Table("facts-apply-to-the-right-members", "A listed standby explains 'failover: manual', unless it turns out to vote.", [
    ("postgres-patroni-sync, failover: manual, replicas: [a1, b1, c1]", "whatif kill a1", "^outage"),
    ("postgres-patroni-sync, failover: manual, replicas: [a1, b1=standby, c1=standby]", "whatif kill a1", "^outage"),
    ("postgres-patroni-sync, failover: manual, replicas: [a1, b1=replica, c1=replica]", "whatif kill a1", "^outage"),
    ("rabbitmq-mirrored, failover: manual, replicas: [a1, b1=learner]", "whatif kill a1", "^outage"),
    (placement("own, failover: manual, replicas: [a1, b1=standby]", "systems: {own: {like: rabbitmq-mirrored, role_names: {standby: standby}}}"),
     "whatif kill a1", "^outage"),
    *((f"active-active, switchover: {time}, replicas: [a1, b1]", "can drain a1 --pause 1s", answer)
      for time, answer in [("0s", "^yes"), ("5m", "^no: can't tell")]),
    ("consul, replicas: [a1=witness, b1=read-replica]", "can drain b1 --assume s-stated-role", "no unknown has"),
    ("primary-standby, lag: 5s, rpo: 10s, survive: [node], replicas: [a1, b1]", "check --verbose", "up to 5 s", "!a lag of"),
    ("proxmox-ha, rebuild: 1, lag: 15m, replicas: [a1, b1, c1]", "whatif kill a1", "may lose up to 15 min"),
    *((placement(f"proxmox-ha, rebuild: 1, {lag}replicas: [a1, b1, c1], needs: [disks]", "  disks: {system: single, replicas: [d1]}"),
       "whatif kill east", only_if(bool(lag), "may lose all")) for lag in ("", "lag: 15m, ")),
    ("mongodb, getLastErrorDefaults.w: 1, replicas: [a1, b1, c1]", "whatif kill a1", "^pause"),
    ("mongodb, getLastErrorDefaults.w: 3, replicas: [a1, b1, c1]", "whatif kill a1", "^outage"),
    ("elasticsearch, remote: {outside: region, role: standby}, replicas: [c1=follower, a1, b1=follower, d1=follower]", ROLES,
     " follower,voter,follower,standby"),
    *((f"elasticsearch, survive: [node], replicas: [{{at: a(1..2), node.roles: [master, {first}]}}, {{at: b1, node.roles: [master, {last}]}}]",
       "check", "into tiers") for first, last in [("data_hot", "data_warm"), ("data_warm", "data_hot")]),
])


def brokers(*labels: str, keys: str = "", last: str = "c(1..2)") -> str:
    members = ", ".join(f"{{at: {at}, broker.rack: {label}}}" for at, label in zip(["a(1..2)", "b(1..2)", last], labels))
    return f"kafka, replication_factor: 2, {keys}replicas: [{members}]"


SHARES = "lets copies share one"
ASSUME = "can drain a1 --assume s-anti-affinity"
SPREAD = Table("settings-against-spread", "A setting contradicts each rule that allows fewer copies in a domain, however that is written.", [
    *((f"hdfs, replication_factor: {copies}, copies_apart: two, anti_affinity: {{{rule}}}, {NINE}", "check", only_if(contradicts, SHARES))
      for copies, rule, contradicts in [(3, "zone: 1", True), (3, "zone: 2", False), (3, "zone: even", True), (4, "zone: even", False),
                                        (3, "zone: at least 3", True), (3, "zone: at least 2", False), (3, "node: 1", False),
                                        (4, "node: 1, zone: even", False)]),
    *((f"seaweedfs, replication: '011', anti_affinity: {{zone: {rule}}}, {NINE}", "check", only_if(rule == "even", SHARES))
      for rule in ("even", "at least 2")),
    ("kafka, broker.rack: node, anti_affinity: zone, replicas: [a1, b1, c1]", ASSUME, "no unknown has"),
    (f"kafka, broker.rack: node, anti_affinity: {{zone: 3}}, {NINE}", ASSUME, SHARES),
    (f"tikv, location-labels: [node, zone], replication_factor: 3, {NINE}", "whatif kill a", "^pause"),
    (f"tikv, location-labels: [node], replication_factor: 3, {NINE}", "whatif kill a", "^unknown"),
    (placement(f"cockroachdb, locality: zone=a, replication_factor: 3, {NINE}",
               head="levels: [region, zone, rack, node]\ntopology: {east: {z: {a: [a(1..3)], b: [b(1..3)], c: [c(1..3)]}}}\n"), ASSUME, "no unknown has"),
    (f"cassandra, replication_factor: 3, class: SimpleStrategy, endpoint_snitch: Ec2Snitch, anti_affinity: zone, {NINE}", "check",
     SHARES, "copies are spread if"),
    (brokers("x", "y", "z"), "whatif kill a", "^at risk"),
    (brokers("x", "y", "z", keys="broker.rack: zone, "), "whatif kill a", "^at risk"),
    (brokers("x", "x", "z", keys="broker.rack: zone, "), "whatif kill a", "^unknown", SHARES),
    (brokers("x", "y", "z", keys="broker.rack: node, "), "whatif kill a", "^unknown", SHARES),
    (brokers("x", "y", "''"), "whatif kill a", "^unknown"),
    (brokers("x", "y", "[z]"), "whatif kill a", "^unknown"),
    (brokers("x", "y", "z", last="west"), "whatif kill a", "^unknown", SHARES),
])


def datacenters(factors: list[int]) -> str:
    sites = ", ".join(f"dc{i}: [n{i}a, n{i}b]" for i in range(len(factors)))
    copies = ", ".join(f"dc{i}: {n}" for i, n in enumerate(factors))
    nodes = ", ".join(f"n{i}a, n{i}b" for i in range(len(factors)))
    return placement(f"cassandra, replication: {{class: NetworkTopologyStrategy, {copies}}}, consistency: ONE, replicas: [{nodes}]",
                     head=f"levels: [dc, node]\ntopology: {{{sites}}}\n")


KEYSPACES = Table("keyspaces-beyond-the-model", "What isn't simulated is an unknown, and nothing else is.", [
    *((f"cassandra, class: SimpleStrategy, replication_factor: 3, consistency: {level}, replicas: [a1, b1, c1, {last}], survive: [node]", "check",
       only_if((level, last) == ("LOCAL_QUORUM", "d1"), "SimpleStrategy in several")) for level in ("QUORUM", "LOCAL_QUORUM") for last in ("c2", "d1")),
    *((datacenters([2, *[1] * 8, last]), "whatif drain n0a", only_if(last == 1, "more than 8 datacenters")) for last in (0, 1, 2)),
])

POOLS = "  pools: {system: minio, shards: {x: [a1, a2, b1, b2], y: [d1, d2, e1, e2]}}"
APP = "  app: {system: stateless, replicas: [a1, d1]}"
PARTS = Table("parts-that-a-service-implies", "Volumes, pools and backends are inferred only where the file leaves them open.", [
    *((placement("kong, replicas: [b1], needs: [cp]", f"  cp: {{system: {system}, replicas: [a1]}}"), "whatif kill a1",
       only_if(system == "etcd", "both services stop")) for system in ("kong", "etcd")),
    ("aurora-global, region: region, replicas: [a1, b1, c1]", "whatif kill a1 b1", "^pause", "its volume"),
    ("aurora-global, region: zone, replicas: [a1, b1, c1]", "whatif kill a1 b1", "^outage", "!its volume"),
    *((placement(f"{system}, replicas: [east, west], needs: {{pools: {{mode: down{scope}}}}}", POOLS), SERVICES, only_if(implied, r"s \(zones\)"))
      for system, scope, implied in [("minio-site-replication", ", in: region", False), ("minio-site-replication", "", True), ("s3-crr", ", in: region", True)]),
    (placement("own, replicas: [east, west], needs: {pools: {mode: down, in: region}}", POOLS + "\nsystems: {own: {write: 1, read: 1, replica_system: minio}}"),
     SERVICES, r"s \(zones\)"),
    (placement("route53, replicas: [east, west], needs: [app]", APP, TOPOLOGY.replace("zone", "dc")), "whatif kill a1", "s 1 of 2 up"),
    (placement("own, replicas: [a, d]", "systems: {own: {write: 2, read: 2, instances_system: aurora-instances}}"), "whatif kill d", "s keeps|no spare"),
    *((placement("patroni, replicas: [a1, a2]", f"{APP}\ndoubts: {{{doubt}: {{text: open, reading: none, services: [{service}]}}}}"),
       "whatif kill a1 --verbose", only_if(doubt == "other" or service == "app", "consensus store"))
      for doubt in ("other", "kubernetes-consensus-store") for service in ("s", "app")),
    (placement("own, replicas: [a, d]", "systems: {own: {like: aurora, global_instances_system: primary-standby}}"), SERVICES, " s$"),
])

MASTERS = "elasticsearch, survive: [zone], replicas: [a1=master, a2=master, b1=master, b2=data, c2=data"
REWRITES = Table("moved-masters-keep-the-list", "A fix that writes the whole list must not drop a backup, a setting or a role.", [
    (MASTERS + "]", "check", "set 'replicas:"),
    (MASTERS.replace("b1=master", "b1=voter") + "]", "check", "set 'replicas:.*b1, role: voter"),
    (MASTERS + ", d1=backup]", "check", "FL204", "!set 'replicas:(?![^']*backup)"),
    (MASTERS + ", {at: c3, role: data, node.attr.disk: ssd}]", "check", "FL204", "!set 'replicas:(?![^']*ssd)"),
    (MASTERS.replace("replicas:", "shards: {x:") + "]}", "check", "!set 'replicas:"),
])

DELAYS = Table("times-of-single-replicas", "Only a backup has 'every', and only an asynchronous copy has 'lag'.", [
    ("etcd, replicas: [a1, {at: b1, every: 1h}]", "check", "FL028. only a backup"),
    ("etcd, replicas: [a1, {at: b1, role: backup, every: soon}, c1=backup]", "check", "FL040", "failed: 1 error"),
    ("etcd, replicas: [a1, {at: b1, lag: 1m}, {at: c1, lag: 1m}]", "check", "FL028", "failed: 1 error"),
    ("stateless, replicas: [a1, {at: b1, role: standby, lag: 1m}]", "check", "FL028. only an asynchronous"),
    ("primary-standby, replicas: [{at: a1, lag: 1m}, b1]", "check", "FL028. only an asynchronous"),
    ("etcd, shards: {x: [a1, b1=backup], y: [a1=backup]}", "check", "FL062. shard 'y'", "failed: 1 error"),
    *(("primary-standby, shards: {x: [a1, {at: d1, lag: 5m}], y: [b1, {at: d1, lag: 7m}]}", f"whatif kill {node}", f"up to {minutes} min")
      for node, minutes in [("a1", 5), ("b1", 7)]),
])

FORMS = ["standby_cluster: %s", "standby_cluster.host: %s", "dcs: {standby_cluster: %s}", "bootstrap: {dcs: {standby_cluster: {host: %s}}}"]
STANDBY_CLUSTERS = Table("standby-cluster-keys", "It is an error exactly if the file has the cluster that it follows.", [
    *((placement(f"patroni, replicas: [d1, e1], {form % host}", "  main: {system: patroni, replicas: [a1, b1]}"), "check", f"{code}. a standby cluster")
      for form in FORMS for host, code in [("main", "FL028"), ("'x, a1:5432'", "FL028"), ("a10", "FL423")]),
    ("patroni, replicas: [d1, e1], standby_cluster: {port: 5432}", "check", "FL423. a standby cluster"),
    ("patroni, replicas: [d1, e1], standby_cluster.primary_slot_name: d1", "check", "passed"),
])


def exercise(choices: str) -> str:
    return placement("raft, replicas: [a1]", f"exercise: {{services: {{s: {{choose: {{{choices}}}}}}}}}")


MISTAKES = Table("hints-fit-the-mistake", "Each mistake gets one error, with a hint that can be followed.", [
    *((exercise(f"{key}: [[a1]]"), "check", "FL020.*students always place", "!single value") for key in ("replicas", "shards", "groups")),
    (exercise("write: []"), "check", "FL023. 'write' requires"),
    (exercise("quorum: [{write: 1}, {write: 2}]"), "check", "FL022.*use separate keys", "!FL022].*FL022]", "!'quorum' requires"),
    *((exercise(f"read: [{value}]"), "check", "FL022.*offer words or numbers") for value in ("[1]", "'[1]'", "'{a: 1}'")),
    (placement("raft, replicas: [a1]", "domains: [a, b]"), "check", "FL022.*nest the domains"),
    ("faultline: 1\ntopology: {mtbf: 1y, a: [a1]}", "check", "FL022.*domains: {root: {mtbf"),
    *((placement("raft, replicas: [a1], survive: [partition]", head=f"topology: {topology}\n"), "check", rf"FL034.*members: \[{site}\]")
      for topology, site in [("{eu: {a: [a1], b: [b1]}}", "a"), ("[a1]", "SITE")]),
    ("raft, replicas: [a1], about: one, two\n  ", "check", "FL020.*'about' in quotes"),
    ("raft, replicas: [a1], about: one, 'two words': 3", "check", "FL020", "!'about' in quotes"),
    ("mongodb, replicas: [a1], journl: {enabled: true}", "check", "FL020.*mean 'journal'"),
    ("mongodb, replicas: [a1], journl: 3", "check", "FL020", "!mean 'journal'"),
    ("etcd, replicas: [a1], my.election-timeout: 3", "check", "FL020"),
    ("kafka, replicas: [a1], my.min_insync: 1", "check", "FL020"),
    ("kafka, replicas: [a1], mirror.lag: 1m", "check", "FL020"),
    ("patroni, replicas: [a1], my.ttl: 3", "check", "FL020.*mean 'ttl'"),
    ("etcd, replicas: [a1], chart.version: 3", "check", "chart.version .not read"),
    ("etcd, replicas: [a1], election-timeout: 1hx3s", "check", "FL040. '1hx3s'"),
    (placement("own, replicas: [a1], retentions: 2", "systems: {own: {params: {retention: 1}, write: $retention, read: 1}}"), "check", "FL020"),
    (placement("ceph, k: 2, replicas: [a1]", "systems: {ceph: {write: 1, read: 1}}"), "check", "FL020", "!ceph-ec"),
    ("mongodb, replicas: [a1], getLastErrorDefaults.w: [1]", "check", "FL022"),
    ("aurora-global, replicas: [a1], region: [region]", "check", "FL022"),
    ("elasticsearch, replicas: [a1, {at: b1, node.roles: {a: b}}]", "check", "FL022"),
])

CASES = [PASSIVE_SITES, STATED, SPREAD, KEYSPACES, PARTS, REWRITES, DELAYS, STANDBY_CLUSTERS, MISTAKES]
