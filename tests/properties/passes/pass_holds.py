"""The law of a pass: no other command finds a requirement missed in a failure that `survive` lists."""
import json
import random

from properties.commands.mixed_placements import Placement, text_of
from runner.program import Miss, Program, seeds

REQUIREMENTS = "survive", "rpo", "rto", "anti_affinity", "apart_from", "may_lose"
SECONDS = {"0s": 0, "1m": 60, "1h": 3600, "8h": 8 * 3600, "48h": 48 * 3600}
MOST_DOMAINS = 8


def expect(holds, what):
    if not holds:
        raise Miss(what)


class Requirement:
    """`survive` at up to two levels, with some targets, and with limits that can differ between the levels."""

    def __init__(self, r, levels):
        self.levels = r.sample(levels, min(len(levels), r.choice([1, 1, 2])))
        self.targets = r.choice([["writes", "reads", "data"], ["data"], ["data"], ["writes"], ["reads"]])
        self.keys = {"survive": self.levels if len(self.targets) > 1 else {self.targets[0]: self.levels}}
        for key in "rpo", "rto":
            if r.random() < .7:
                self.keys[key] = r.choice(list(SECONDS)[1:]) if r.random() < .6 else {level: r.choice(list(SECONDS)) for level in self.levels}

    def limit(self, key, level):
        value = self.keys.get(key)
        return value and SECONDS[value if isinstance(value, str) else value[level]]


def stacked_on_quorums(r):
    """Returns a file in which a failure can leave a dependency with its writes, but not its reads."""
    topology = {"north": ["n1", "n2", "n3"], "south": ["s1", "s2", "s3"], "west": ["w1"]}
    machines = [machine for site in topology.values() for machine in site]
    levels = lambda: r.choice(["ONE", "ONE", "QUORUM", "ALL"])
    services = {"kv": {"system": "cassandra", "write_consistency": levels(), "read_consistency": levels(), "replicas": r.sample(machines, 3)}}
    for name in "api", "erp":
        first, second = r.choice(topology["north"]), r.choice(topology["south"])
        services[name] = r.choice([
            {"system": "single", "every": "1h", "restore": "1h", "replicas": [first, {"at": second, "role": "backup"}]},
            {"system": "primary-standby", "lag": "1s", "replicas": [first, second]},
            {"system": "stateless", "replicas": [first, second]}]) | {"needs": {r.choice(list(services)): r.choice(["pass", "pass", "down", "read-only"])}}
    return {"faultline": 1, "levels": ["site", "host"], "topology": topology, "services": services}, {"site": list(topology), "host": machines}


def mixed(r):
    placement = Placement(r)
    return placement.doc, {level: placement.named[level] for level in placement.used_levels}


class PassHolds:
    why = "If `check` passes, `whatif`, `worst` and `revive` show no missed requirement for any failure in `survive`."

    def __init__(self, generate, seed):
        self.generate, self.seed, self.name = generate, seed, f"pass-holds-{generate.__name__.replace('_', '-')}-{seed}"

    def check(self, program: Program) -> None:
        r = random.Random(self.seed)
        doc, domains = self.generate(r)
        plain = {name: {key: value for key, value in s.items() if key not in REQUIREMENTS} for name, s in doc["services"].items()}
        for name in [*plain] * 2:
            required = Requirement(r, list(domains))
            program.write("f.yaml", text_of({**doc, "services": {**plain, name: plain[name] | required.keys}}))
            verdict = program.run("check", "f.yaml", "--quiet")
            if verdict.status:
                expect("[FL" in verdict.out, "check fails without a finding")
                continue
            for level in required.levels:
                self.check_worst(program, name, required, level)
                for domain in r.sample(domains[level], min(MOST_DOMAINS, len(domains[level]))):
                    if domain != "unknown":
                        self.check_whatif(program, name, required, level, domain)
                        self.check_revive(program, name, domain)

    def answer(self, program, *words):
        return json.loads(program.run(words[0], "f.yaml", *words[1:], "--format", "json").out)

    def check_whatif(self, program, name, required, level, domain):
        rto, rpo = required.limit("rto", level), required.limit("rpo", level)
        for shard in self.answer(program, "whatif", "kill", domain)["groups"]:
            if shard["service"] != name:
                continue
            where = f"after 'kill {domain}', {shard['name']}"
            for target in {"writes", "reads"} & set(required.targets) if not rto else ():
                expect(shard[target] in ("yes", "partial"), f"{where} has no {target}")
            if "data" in required.targets and not rpo:
                expect(shard["data"] == "safe", f"{where} loses data")
            for key, limit in ("rto_s", rto), ("rpo_s", rpo):
                expect(limit is None or (shard[key] is not None and shard[key] <= limit), f"{where} has {key} {shard[key]}")

    def check_revive(self, program, name, domain):
        for service in self.answer(program, "revive", "kill", domain).get("plan", {}).get("services", []):
            missed = [key for key in ("misses_rpo", "misses_rto", "misses_may_lose") if service.get(key)]
            expect(service["name"] != name or not missed, f"after 'kill {domain}', revive says that {name} {missed}")

    def check_worst(self, program, name, required, level):
        rto = required.limit("rto", level)
        if rto is None and "writes" not in required.targets:
            return
        for outage in self.answer(program, "worst", "--level", level).get("outages", []):
            time = outage["no_writes_s"]
            expect(outage["service"] != name or (time is not None and (rto is None or time <= rto)), f"worst finds {outage}")


GENERATED = [PassHolds(generate, seed) for generate in (mixed, stacked_on_quorums) for seed in seeds(60)]
