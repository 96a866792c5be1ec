"""Each vendor's layout passes with the vendor's own settings, and its weaker variant fails for the right reason."""
import itertools
import json
import re

from runner.program import Miss, Program, check_text

ZONES = "levels: [region, az]\ntopology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}"
NODES = "levels: [az, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}"
RACKS = NODES.replace("az", "rack")
SIX = "replicas: [a1, a2, b1, b2, c1, c2]"


def roles(role, *places):
    return ", ".join(f"{{at: {place}, role: {role}}}" for place in places)


CONFLUENT = f"""s: {{system: confluent, replicas: [a1, a2, b1, b2, {roles("observer", "a3", "b3")}], min.insync.replicas: 3,
     observerPromotionPolicy: under-min-isr, needs: [k], survive: [az]}}
  k: {{system: kraft, replicas: [a1, b1, c1]}}"""
ROUTE53 = """s: {system: route53, replicas: [east, west], routing_policy: failover, TTL: 60, RequestInterval: 30, FailureThreshold: 3,
     survive: [region], rto: 150s}"""
CRR = "s: {system: s3-crr, replicas: [east, west], ReplicationTime: {Status: Enabled}, survive: {data: [region]}, rpo: 15m}"
CONSUL = f"""s: {{system: consul, replicas: [a1, b1, c1, {roles("non-voter", "a2", "b2", "c2")}], autopilot: {{redundancy_zone_tag: az}},
     survive: [az, az then node]}}"""
KONG = "mgmt: {system: kong, role: control_plane, replicas: [e1]}\n  s: {system: kong, role: data_plane, replicas: [e1, w1], needs: [mgmt], survive: [region]}"
MASTERS = f"""s: {{system: elasticsearch, number_of_replicas: 1, anti_affinity: az, survive: [az],
     replicas: [{roles("data", "a2", "b2", "c2")}, {roles("master", "a1", "b1", "c1")}]}}"""

# name: the topology, the sound services, the edit that weakens them, and the reason that follows
LAYOUTS = {
    "confluent": (NODES, CONFLUENT, ("under-min-isr", "leader-is-observer"), "FL201.*\n(.*\n)*.*needs 3"),
    "confluent-observers-alone": (NODES, CONFLUENT.replace("replicas: 3", "replicas: 1"), ("b1, b2, ", ""), "FL201.*stops if.* a fails"),
    "strimzi": (NODES, f"s: {{system: strimzi, {SIX}, rack: {{topologyKey: topology.kubernetes.io/zone}}, default.replication.factor: 3,"
                " min.insync.replicas: 2, survive: [az]}", ("topology.kubernetes.io/zone", "kubernetes.io/hostname"), "FL430"),
    "aurora": (ZONES, f"s: {{system: aurora-global, replicas: [{roles('writer', 'e1')}, {roles('reader', 'e2', 'w1')}], rds.global_db_rpo: -1,"
               " survive: [az, region], rpo: 1m, rto: 1h}", ("rpo: 1m", "rpo: 0"), "may lose up to 1 s"),
    "tidb": (NODES, f"s: {{system: tidb, {SIX}, max-replicas: 3, location-labels: [zone, host], isolation-level: zone, needs: [pd], survive: [az]}}\n"
             "  pd: {system: pd, replicas: [a3, b3, c3]}", ("max-replicas: 3", "max-replicas: 2"), "FL201"),
    "tidb-two-zones": (NODES, f"s: {{system: tidb, replication-mode: dr-auto-sync, replicas: [a1, a2, a3, {roles('follower', 'b1', 'b2')}], max-replicas: 5,"
                       " survive: {data: [az]}, label-key: az}", ("dr-auto-sync|, label-key: az", "majority|"), "FL202"),
    "dynamodb": (ZONES, "s: {system: dynamodb, MultiRegionConsistency: STRONG, replicas: [east, west, north], survive: [region]}",
                 ("STRONG", "EVENTUAL"), "may lose up to 1 s"),
    **{f"cassandra-{snitch}-{topology[9]}": (
        topology, f"s: {{system: cassandra, {SIX}, replication: {{class: NetworkTopologyStrategy, replication_factor: 3}}, endpoint_snitch: {snitch},"
        f" survive: [{level}]}}", ("NetworkTopology", "Simple"), "SimpleStrategy")
       for snitch in ("GossipingPropertyFileSnitch", "Ec2Snitch") for topology, level in ((NODES, "az"), (RACKS, "rack"))},
    "s3": (ZONES, "s: {system: s3, replicas: [east], StorageClass: STANDARD, survive: [az]}", ("STANDARD", "ONEZONE_IA"), "FL202"),
    "s3-crr": (ZONES, CRR, ("Enabled", "Disabled"), "up to 12 h"),
    "s3-crr-unstated": (ZONES, CRR, ("ReplicationTime: {Status: Enabled},", ""), "FL430.*\n(.*\n)*.*Replication Time Control"),
    "minio": (NODES, "s: {system: minio, replicas: [a1, a2, b1, c1], drives_per_node: 4, MINIO_STORAGE_CLASS_STANDARD: 'EC:4', survive: [node]}",
              ("EC:4", "EC:2"), "FL202"),
    "route53": (ZONES, ROUTE53, ("Threshold: 3", "Threshold: 10"), "6 min"),
    "route53-simple": (ZONES, ROUTE53, ("policy: failover", "policy: simple"), "operator 30 min"),
    "dns-failover": (ZONES, ROUTE53.replace("route53", "dns"), ("TTL: 60", "TTL: 3600"), "FL302"),
    "powerdns": (ZONES, "s: {system: powerdns, replicas: [e1, w1], secondary: yes, xfr-cycle-interval: 60, survive: [region]}", ("w1", "e2"), "FL201"),
    "hcp-consul": (ZONES, "s: {system: hcp-consul, tier: standard, replicas: [east], survive: [az]}", ("standard", "development"), "FL201"),
    "consul": (NODES, CONSUL, ("tag: az", "tag: ''"), "FL201"),
    "cloudflare": (ZONES, "s: {system: cloudflare, replicas: [east, west], proxied: true, interval: 60, retries: 2, timeout: 5, survive: [region], rto: 75s}",
                   ("true", "false"), "105 s"),
    "cloudflare-defaults": (ZONES, "s: {system: cloudflare-lb, replicas: [east, west], survive: [region], rto: 105s}", ("105s", "104s"), "FL302"),
    "kong": (ZONES, KONG, ("control_plane", "traditional"), "FL204"),
    "kong-by-name": (ZONES, KONG.replace("role: control_plane,", "").replace("mgmt", "kong-cp"), ("kong-cp", "upstream"), "FL204"),
    "elasticsearch-masters": (NODES, MASTERS, ("c1", "a3"), "quorum of its masters"),
    "elasticsearch-data": (NODES, MASTERS, ("b2|{at: c2, role: data},", "a3|"), "may lose all"),
    "mongodb-delayed": (NODES, "s: {system: mongodb, w: 1, replicas: [a1, a2, a3, {at: b1, priority: 0, votes: 0, secondaryDelaySecs: 30}],"
                        " survive: {data: [az]}, rpo: 1m}", ("30", "14400"), "up to 4 h"),
}


def run(program, topology, services, *command):
    program.write("f.yaml", f"faultline: 1\n{topology}\nservices:\n  {services}\n")
    return program.run(command[0], "f.yaml", *command[1:])


class Layouts:
    why = "The settings of a vendor's guide select the model, and never have to be deleted."

    def __init__(self, name):
        self.name = f"vendor-{name}"
        self.topology, self.services, self.edit, self.reason = LAYOUTS[name]

    def check(self, program: Program) -> None:
        if run(program, self.topology, self.services, "check", "--fail-on=warning")[0]:
            raise Miss("the sound layout fails")
        weak = self.services
        for old, new in zip(*(part.split("|") for part in self.edit)):
            weak = weak.replace(old, new)
        check_text(run(program, self.topology, weak, "check", "--fail-on=warning").out, [self.reason, "(?m)^failed"], [r"error\[FL0"])


class UnevenCopies:
    why = "A number of copies for each datacenter acts like a list of all ranges that it allows."

    def __init__(self, a, b, consistency):
        self.a, self.b, self.consistency = a, b, consistency
        self.name = f"vendor-cassandra-{a}-{b}-{consistency}"

    def results(self, program, placement):
        args = program, NODES.replace("az", "dc"), f"s: {{system: cassandra, consistency: {self.consistency}, {placement}}}"
        tolerance = json.loads(run(*args, "check", "--tolerance", "-f", "json").out)["files"][0]["services"][0]["tolerance"]
        steps = [json.loads(run(*args, "whatif", f"kill {places}", "-f", "json").out)["groups"] for places in ("a1", "b1", "a", "b", "a1 b1", "b1 b2")]
        return tolerance, [all(shard["writes"] == "yes" for shard in shards) for shards in steps]

    def check(self, program: Program) -> None:
        ranges = itertools.product(itertools.combinations(["a1", "a2", "a3"], self.a), itertools.combinations(["b1", "b2", "b3"], self.b))
        listed = self.results(program, "dc: dc, shards: " + json.dumps({f"r{i}": [*a, *b] for i, (a, b) in enumerate(ranges)}))
        counted = self.results(program, f"replicas: [a1, a2, a3, b1, b2, b3], replication: {{a: {self.a}, b: {self.b}}}")
        if counted != listed:
            raise Miss(f"{counted} differs from {listed}")


class Hints:
    why = "A key or a system that a message suggests loads in that place."
    KEYS = """sentinels racks replica_count timeouts tll versions acks k two_node settings_ policys clusters tag role mode expires
              consistancy min_isr zone_redundancy autopilots monitors indexs""".split()

    def __init__(self, part):
        self.part = part
        self.name = f"vendor-hints-{part}"

    def unknown_keys(self, program, system, keys):
        services = "\n  ".join(f"s{i}: {{system: {system}, replicas: [a1, b1, c1], {key}: 1}}" for i, key in enumerate(keys))
        findings = json.loads(run(program, NODES, services, "check", "-f", "json").out)["files"][0]["diagnostics"]
        return [(keys[found["line"] - 5], found.get("hint") or "") for found in findings if found["code"] in ("FL020", "FL050")]

    def check(self, program: Program) -> None:
        systems = re.findall(r"(?m)^ *([a-z0-9-]+) .*(?:lab-tested|docs-only)", program.run("systems").out)[self.part::4]
        followed = 0
        for system in systems:
            hints = self.unknown_keys(program, system, self.KEYS)
            keys = [key for _, hint in hints if hint.startswith("did you mean") for key in re.findall("'(.*?)'", hint)]
            others = [(other, key) for key, hint in hints for other in re.findall(r"parameter of 'system: ([\w-]+)'", hint)]
            wrong = self.unknown_keys(program, system, keys) + [found for other, key in others for found in self.unknown_keys(program, other, [key])]
            if wrong:
                raise Miss(f"{system} suggests {wrong}")
            followed += len(keys)
        if followed < 50:
            raise Miss("hardly any hint was followed")


CASES = [*map(Layouts, LAYOUTS),
         *(UnevenCopies(a, b, level) for a, b in ((3, 1), (1, 2), (2, 3)) for level in ("LOCAL_ONE", "QUORUM", "EACH_QUORUM"))]
SWEEP = [*map(Hints, range(4))]
