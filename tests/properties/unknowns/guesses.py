"""No pass rests on a guess, and the edit that a doubt prints settles it."""
import itertools
import json
import re

from runner.program import Miss, Program

HEAD = "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}\nservices:\n"


def run(program, services, command, *words):
    program.write("p.yaml", HEAD + "".join(f"  {name}: {{{keys}}}\n" for name, keys in services.items()))
    result = program.run(command, "p.yaml", *words)
    if result.status > 1 or not result.out or "error[FL0" in result.out + result.err:
        raise Miss(f"{command} {words} fails for {services}: {result.out}{result.err}")
    return result


def findings(program, services):
    return json.loads(run(program, services, "check", "--format", "json").out)["files"][0]["diagnostics"]


class Coordinators:
    why = "Without 'needs', a yes must hold with each listed coordinator, and with none. If all of these say yes, there is no doubt."
    QUESTIONS = [["check"], ["can", "kill", "a"], ["can", "drain", "b"], ["can", "drain", "c2", "c3"]]
    LAYOUTS = {"spread": "[a2, b2, c2]", "stacked": "[c1, c2, c3]"}

    def __init__(self, system, coordinator, replicas, layouts):
        self.name = f"guessed-coordinator-{system.split(',')[0]}-{len(replicas)}-{'-'.join(layouts)}"
        self.keys = f"system: {system}, replicas: [{', '.join(replicas)}], survive: [zone], may_lose: 1m, rto: 5m"
        self.others = {f"other{i}": f"system: {coordinator}, survive: none, replicas: {self.LAYOUTS[layout]}" for i, layout in enumerate(layouts)}

    def check(self, program: Program) -> None:
        readings = [{"db": self.keys}] + [{"db": f"{self.keys}, needs: [{name}]", **self.others} for name in self.others]
        for question in self.QUESTIONS:
            for_all = all(run(program, services, *question).status == 0 for services in readings)
            says_yes = run(program, {"db": self.keys, **self.others}, *question).status == 0
            if says_yes and not for_all or (question == ["check"] and for_all and not says_yes):
                raise Miss(f"{question} says yes: {says_yes}, but with every coordinator: {for_all}")


class ZoneSetting:
    why = "The doubt about zones names the product's own setting, which settles it without a rule that is taken on trust."

    def __init__(self, system, copies, key):
        self.name, self.key = f"zone-setting-{system}", key
        self.keys = f"system: {system}, {copies}, replicas: [a1, a2, a3, b1, b2, b3, c1, c2, c3], survive: {{data: [zone]}}, may_lose: 1m"

    def check(self, program: Program) -> None:
        text = run(program, {"db": self.keys}, "check").out
        edit = re.search(rf"write '({re.escape(self.key)}: [^']+)'", text)
        if not edit or "warning[FL430]" not in text:
            raise Miss(f"no doubt names {self.key}: {text}")
        settled = {"db": f"{self.keys}, {edit[1]}"}
        left = [d["code"] for d in findings(program, settled) if d["code"] in ("FL106", "FL423", "FL428", "FL430")]
        if left:
            raise Miss(f"'{edit[1]}' leaves {left}")


class ElectedLeader:
    why = "If a table doesn't say who is elected, the pause is the longest that any leader gives, and no doubt is left."
    STEPS = ["kill b1", "drain b1", "kill c", "isolate b", "kill c1 and heal c1", "drain a1 and kill b1", "kill b1 then heal b1"]

    def __init__(self, system, members):
        self.name, self.system, self.members = f"elected-leader-{system}-{len(members)}", system, members

    def pause(self, program, replicas, steps):
        services = {"db": f"system: {self.system}, replicas: {replicas}"}
        shards = json.loads(run(program, services, "whatif", *steps.split(), "--format", "json").out)["groups"]
        return shards[0]["rto_s"] if shards else 0

    def check(self, program: Program) -> None:
        program.write("groups.csv", "service,node\n" + "".join(f"db,{member}\n" for member in self.members))
        orders = [self.members[i:] + self.members[:i] for i in range(len(self.members))]
        for steps in self.STEPS:
            pauses = [self.pause(program, f"[{', '.join(order)}]", steps) for order in orders]
            longest = None if None in pauses else max(pauses)
            if self.pause(program, "{from: groups.csv}", steps) != longest:
                raise Miss(f"{steps}: the table doesn't give the longest of {pauses}")
            text = run(program, {"db": f"system: {self.system}, replicas: {{from: groups.csv}}"}, "whatif", *steps.split()).out
            if "is the leader" in text:
                raise Miss(f"{steps}: {text}")


PRODUCTS = [("patroni", "etcd"), ("kafka, replication_factor: 2", "zookeeper"), ("redis-sentinel, appendonly: true", "redis-sentinels"),
            ("clickhouse-replicated", "zookeeper")]
ALL = [Coordinators(system, coordinator, replicas, layouts) for (system, coordinator), replicas, layouts in itertools.product(
    PRODUCTS, (["a1", "b1"], ["a1", "b1", "c1"]), (["spread"], ["spread", "stacked"]))]
CASES = ALL[:4] + [ElectedLeader("consul", ["a1", "b1", "c1"])] + [ZoneSetting(*row) for row in [
    ("kafka", "replication_factor: 3", "broker.rack"),
    ("redpanda", "replication_factor: 3", "enable_rack_awareness"),
    ("elasticsearch", "number_of_replicas: 1", "cluster.routing.allocation.awareness.attributes"),
    ("cassandra", "replication_factor: 3", "endpoint_snitch"),
    ("ceph", "size: 3", "failureDomain"),
    ("cockroachdb", "replication_factor: 3", "locality"),
    ("tikv", "replication_factor: 3", "location-labels"),
    ("nats-jetstream", "num_replicas: 3", "unique_tag"),
    ("grafana-ingesters", "replication_factor: 3", "zone_awareness_enabled"),
]]
SWEEP = ALL[4:] + [ElectedLeader(system, members) for system in ("etcd", "zookeeper", "mongodb", "vault", "mysql-group-replication")
                   for members in (["a1", "b1", "c1"], ["a1", "a2", "b1", "b2", "c1"])]
