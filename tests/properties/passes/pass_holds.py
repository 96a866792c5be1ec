"""The laws of a pass: it needs no option, and no other command finds a requirement missed in a failure that `survive` lists."""
import itertools
import json
import random
import re
from pathlib import Path
from xml.etree import ElementTree

from properties.commands.mixed_placements import Placement, text_of
from runner.program import Miss, Program, seeds

REQUIREMENTS = "survive", "rpo", "rto", "anti_affinity", "apart_from", "may_lose"
SECONDS = {"0s": 0, "1m": 60, "1h": 3600, "8h": 8 * 3600, "48h": 48 * 3600}
MOST_DOMAINS = 8
FORMATS = "json gcc github gitlab sarif junit xunit checkstyle rdjson".split()
GRAVE = re.compile(r'(?i)\b(error|warning|major|minor)"|: (error|warning): |^::(error|warning)|<failure', re.M)
PRODUCTS = """etcd patroni postgres-patroni-sync redis-sentinel galera mongodb kafka cassandra multi-master keepalived ceph drbd
              elasticsearch pacemaker vm-cluster load-balancer stateless stateless stateless""".split()


def expect(holds, what):
    if not holds:
        raise Miss(what)


# ---- the generator ----

def stacked_service(r, machines, below):
    """Returns a service that may need one of those below. Cassandra's levels can leave it with its writes, but not its reads."""
    members = r.sample(machines, min(len(machines), r.choice([3, 3, 5])))
    level = lambda: r.choice(["ONE", "ONE", "QUORUM", "ALL"])
    quorums = {"system": "cassandra", "write_consistency": level(), "read_consistency": level(), "replicas": members[:3]}
    small = r.choice([{"system": "single", "every": "1h", "restore": "1h", "replicas": [members[0], {"at": members[-1], "role": "backup"}]},
                      {"system": "primary-standby", "lag": "1s", "replicas": members[:2]}, {"system": "stateless", "replicas": members[:2]}])
    service = r.choice([small if below else quorums, {"system": r.choice(PRODUCTS), "replicas": members}])
    if below and r.random() < .8:
        service["needs"] = {r.choice(below): r.choice(["pass", "pass", "freeze", "read-only", "down"])}
        if service["system"] == "stateless" and r.random() < .5:
            service["data_in"] = "needs"
    return service


def random_file(r, stacks=1):
    """Returns a file that mixes features, with stacks of three more services on its machines, and the domains of each level."""
    placement = Placement(r)
    for stack in range(stacks if len(placement.machines) > 2 else 0):
        names = [f"svc{3 * stack + i}" for i in range(3)]
        for i, name in enumerate(names):
            placement.services[name] = stacked_service(r, placement.machines[:9], names[:i])
    return placement.doc, {level: placement.named[level] for level in placement.used_levels}


def without_requirements(doc):
    return {name: {key: value for key, value in s.items() if key not in REQUIREMENTS} for name, s in doc["services"].items()}


# ---- the laws ----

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


class PassHolds:
    why = "If `check` passes, `whatif`, `worst` and `revive` show no missed requirement for any failure in `survive`."

    def __init__(self, seed):
        self.seed, self.name = seed, f"pass-holds-{seed}"

    def check(self, program: Program) -> None:
        r = random.Random(self.seed)
        doc, domains = random_file(r)
        plain = without_requirements(doc)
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


class PassMeansMet:
    why = "If `check` exits with 0 and nothing is accepted, no requirement is missed or in doubt, in any format."

    def __init__(self, seed):
        self.seed, self.name = seed, f"pass-means-met-{seed}"

    def documents(self):
        """Yields the file, and one for each service in which only that has requirements, because more of those pass."""
        doc, _ = random_file(random.Random(self.seed))
        yield doc
        for kept in doc["services"] if len(doc["services"]) > 1 else ():
            yield {**doc, "services": {name: {key: value for key, value in s.items() if name == kept or key not in REQUIREMENTS}
                                       for name, s in doc["services"].items()}}

    def check(self, program: Program) -> None:
        for doc in self.documents():
            program.write("f.yaml", text_of(doc))
            result = program.run("check", "f.yaml", "--verbose")
            verdict = result.out.splitlines()[-1]
            expect(verdict.startswith("failed: " if result.status else "passed: "), "the verdict contradicts the exit status")
            if not result.status:
                expect(not re.search(r"(?m)^  [✕?] \S+ .*  ", result.out.partition("If one fails")[0]), "a row isn't met")
                expect(not re.search("in doubt|missed", verdict), "the verdict of a pass has a fault")
                self.check_formats(program)

    def check_formats(self, program):
        reports = [word for form in FORMATS for word in ("--format", f"{form}=report.{form}")]
        expect(not program.run("check", "f.yaml", "--quiet", *reports).status, "another format fails")
        for form in FORMATS:
            text = Path(program.folder, f"report.{form}").read_text()
            if form == "sarif":  # which also describes the rules
                text = json.dumps(json.loads(text)["runs"][0]["results"])
            expect(not GRAVE.search(text), f"{form} has a finding")
        for skipped in ElementTree.parse(Path(program.folder, "report.junit")).iter("skipped"):
            expect("trust" in skipped.get("message"), "a test is skipped")


class MetInEachFailure:
    why = "What check calls met holds in whatif for each required failure, also through dependencies and storage."

    def __init__(self, seed):
        self.name, self.seed = f"met-in-each-failure-{seed}", seed

    @staticmethod
    def holds(key, service, shard):
        if key == "survive" and "data" in service[key] and shard["data"] != "safe":
            key = "rpo"  # it stands in for may_lose
        if key != "survive":
            return shard[f"{key}_s"] is not None and shard[f"{key}_s"] <= int(service[key][:-1])
        return all(shard[target] in ("yes", "partial", "safe") for target in service[key])

    def find_met(self, program, r):
        """Writes a file with many requirements. Returns its services, their failures, and the requirements that are met."""
        doc, domains = random_file(r, stacks=8)
        level = r.choice(list(domains))
        places = [domain for domain in domains[level] if domain != "unknown"]
        failure, steps = r.choice([(level, [[one] for one in places])] * 2 +
                                  [(f"{level} then {level}", [[one, "then", "kill", other] for one, other in itertools.permutations(places, 2)])])
        services = {name: keys | {"survive": {r.choice(["writes", "reads", "data"]): [failure]}, "rpo": f"{r.choice([0, 2, 60])}s",
                                  "rto": f"{r.choice([8, 20, 45, 100, 400])}s"} if name.startswith("svc") else keys
                    for name, keys in without_requirements(doc).items()}
        program.write("f.yaml", text_of({**doc, "services": services}))
        report = program.run("check", "f.yaml", "--format", "junit", "--select", "FL101").out
        return services, r.sample(steps, min(MOST_DOMAINS, len(steps))), [
            found.groups() for test in ElementTree.fromstring(report or "<none/>").iter("testcase")
            if not len(test) and (found := re.match(r"(svc\d+): (survive|rpo|rto)", test.attrib["name"]))]

    def check(self, program: Program) -> None:
        r = random.Random(self.seed)
        services, failures, met = next((found for _ in range(20) if (found := self.find_met(program, r))[2]), ({}, [], []))
        expect(met, "no requirement is met")
        for places in failures:
            shards = json.loads(program.run("whatif", "f.yaml", "kill", *places, "--format", "json").out)["groups"]
            program.transcript = ""
            for (name, key), shard in itertools.product(met, shards):
                if shard["service"] == name and not self.holds(key, services[name], shard):
                    raise Miss(f"'{key}' of {services[name]} is met, but after {places}: {shard}")


GENERATED = [*map(PassHolds, seeds(120)), *map(PassMeansMet, seeds(60)), *map(MetInEachFailure, seeds(40))]
