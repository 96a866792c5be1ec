"""`check` only says "met" for what it has checked, and is never surer than `whatif`.

Each test takes its keys from the schema, or its products from the catalog.
"""
import itertools
import json
import random
import re
from collections.abc import Iterator
from functools import cache
from typing import Any

import yaml
from runner.program import TOP, Miss, Program, check_text, number_of_cases

FILE = "passed.yaml"
ZONES = {zone: [f"{zone}{i}" for i in (1, 2, 3)] for zone in "abc"}
THREE = ["a1", "b1", "c1"]
NINE = [nodes[i] for i in range(3) for nodes in ZONES.values()]
EMPTY = "<empty>"

Service = dict[str, Any]


@cache
def catalog_file(name: str) -> Any:
    text = (TOP / "src/systems" / f"{name}.yaml").read_text(encoding="utf-8")
    return yaml.load(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader))


@cache
def systems() -> list[str]:
    return sorted(path.stem for path in (TOP / "src/systems").glob("*.yaml") if path.read_bytes().startswith(b"about:"))


def ambiguous(key: str) -> list[str]:
    return [name for row in catalog_file("ambiguous") for name in row.get(key, [])]


def write(program: Program, services: dict[str, Service]) -> None:
    """The first service is on line 5, and each has one line."""
    lines = "".join(f"  {json.dumps(name)}: {json.dumps(service)}\n" for name, service in services.items())
    program.write(FILE, f"faultline: 1\nlevels: [zone, node]\ntopology: {json.dumps(ZONES)}\nservices:\n"
                  + lines.replace(f'"{EMPTY}"', ""))


def findings(program: Program, services: dict[str, Service], *options: str) -> dict[str, list[str]]:
    """Returns "warning FL430" and the like, by service."""
    write(program, services)
    names = list(services)
    found: dict[str, list[str]] = {name: [] for name in names}
    output = program.run("check", FILE, "--format", "gcc", *options).out
    for line, severity, code in re.findall(r"^\S+?:(\d+):\d+: (\w+): .*\[(FL\d+)\]$", output, re.MULTILINE):
        found[names[int(line) - 5]].append(f"{severity} {code}")
    return found


def loadable(program: Program, services: dict[str, Service]) -> dict[str, Service]:
    """Leaves out the services whose products refuse this layout."""
    while refused := [name for name, found in findings(program, services, "--select", "FL101").items()
                      if any(finding.startswith("error FL0") for finding in found)]:
        services = {name: service for name, service in services.items() if name not in refused}
    program.transcript = ""
    return services


def expect(holds: object, otherwise: str) -> None:
    if not holds:
        raise Miss(otherwise)


class EmptyKeys:
    name = "no-empty-key-is-dropped-silently"
    why = "A key without a value gets a warning or an error, and [] says that none is meant."
    requirements = {"survive", "spread", "anti_affinity", "apart_from", "needs"}
    require_nothing = {"about", "fallback", "remote", "repair"}

    def check(self, program: Program) -> None:
        schema = json.loads(program.run("schema").out or "{}")
        keys = set(schema.get("definitions", {}).get("service", {}).get("properties", {}))
        expect(self.requirements < keys, "the schema lacks the requirements")
        warned = set()
        for key in sorted(keys - self.require_nothing):
            program.transcript = ""
            found = findings(program, {"s": {"system": "raft", "replicas": THREE, key: EMPTY}})["s"]
            expect(found, f"an empty '{key}' is accepted silently")
            if found == ["warning FL438"]:
                warned.add(key)
        expect(self.requirements <= warned, f"only {warned} load with a warning")
        explicit = findings(program, {f"s-{key}": {"system": "raft", "replicas": THREE, key: []} for key in warned})
        expect(not any(explicit.values()), f"[] has findings: {explicit}")


class LimitsWithoutFailures:
    name = "each-limit-needs-a-failure"
    why = "Without 'survive', no limit is checked, whatever the system is. 'may_lose: all' is no limit."

    def check(self, program: Program) -> None:
        services = loadable(program, {f"s-{system}": {"system": system, "replicas": THREE} for system in systems()})
        for limits, notes in ({"rpo": "1m", "rto": "1m", "may_lose": "1m"}, 3), ({"may_lose": "all"}, 0):
            limited = {name: {**service, **limits} for name, service in services.items()}
            for name, found in findings(program, limited, "--select", "FL410").items():
                expect(found == ["warning FL410"] * notes, f"{name} with {limits} has {found}")


class TrustedRules:
    name = "each-trusted-rule-is-shown-with-its-setting"
    why = "Where a product chooses the machines, the rule is a visible note, and doesn't count as met."
    # their copies are where the configuration lists them, or no setting is known
    without_setting = {"clickhouse-replicated", "control-plane", "glusterfs", "rabbitmq-quorum", "redis-cluster", "valkey-cluster"}

    def check(self, program: Program) -> None:
        choosing = {system for system in systems()
                    if any("copies" in premise for premise in catalog_file(system).get("assumes", []) if isinstance(premise, dict))}
        expect("kafka" in choosing, "no system chooses its machines")
        for system in sorted(choosing - self.without_setting):
            program.transcript = f"{system}\n"
            write(program, {"s": {"system": system, "replicas": NINE, "anti_affinity": {"zone": "even"}}})
            check_text(program.run("check", FILE).out,
                       [r"note\[FL106\]", "copies are spread if .*zone", "passed: 1 requirement is taken on trust"], ["LEVEL"])


class ContradictedRules:
    name = "no-contradicted-rule-is-trusted"
    why = "Each setting in awareness.yaml leaves a rule in doubt, unless the file shows where each copy is."
    examples = {"?*": "node", "00?": "002", "??[1-9]": "101"}

    def settings(self) -> Iterator[Service]:
        for row in catalog_file("awareness"):
            for entry in row.get("settings", []):
                if entry.get("above") not in ("node", "disk", "$value"):  # which contradicts no zone here: see seaweedfs-rule-against-its-digits
                    continue
                for key, pattern in itertools.product(entry["keys"], entry["is"].split(" ")):
                    value = self.examples.get(pattern, pattern.lstrip("*"))
                    copies = {} if "seaweedfs" in row["systems"] else {"replication_factor": 3}
                    yield {"system": row["systems"][0], key: value, "anti_affinity": "zone", **copies}

    def check(self, program: Program) -> None:
        for replicas, wanted in (NINE, True), (THREE, False):
            services = {f"s{i}": {**service, "replicas": replicas} for i, service in enumerate(self.settings())}
            for name, found in findings(program, services, "--select", "FL106,FL430").items():
                expect(found == ["warning FL430"] * wanted, f"{services[name]} has {found}")


class ContradictedSpread(ContradictedRules):
    name = "no-contradicted-spread-is-assumed"
    why = "Without a rule, the same settings keep a zone's failure from counting as survived."

    def check(self, program: Program) -> None:
        for service in self.settings():
            del service["anti_affinity"]
            found = findings(program, {"s": {**service, "replicas": NINE, "survive": {"data": ["zone"]}}})["s"]
            expect({"warning FL430", "error FL202"} & set(found) or "copies_apart" in service, f"{service} has {found}")


class Namesakes:
    name = "each-product-name-without-a-system"
    why = "A service that is named after a product either gets a warning, or the product survives what Raft does."

    def check(self, program: Program) -> None:
        products = {*systems(), *ambiguous("names"), *(name for system in systems() for name in catalog_file(system).get("names", []))}
        service: Service = {"replicas": THREE, "survive": ["zone"], "rto": "5s"}
        names = sorted(products - {*ambiguous("words"), "s3", "f5"})
        found = findings(program, {f"my-{name}": service for name in names}, "--select", "FL439")
        quiet = [name for name in names if not found[f"my-{name}"]]
        expect("etcd" in quiet and "postgres" not in quiet, f"these get no warning: {quiet}")
        real = loadable(program, {f"s{i}": {**service, "system": name} for i, name in enumerate(quiet)})
        wrong = [real[name]["system"] for name, own in findings(program, real).items() if any("error" in one for one in own)]
        expect(not wrong, f"these pass only as Raft: {wrong}")
        others = [*ambiguous("words"), "orders", "s3", "kafka-zookeeper", "patroni-etcd", "kafka-controllers", "ceph-mon", "predis"]
        warned = [name for name, own in findings(program, {name: {"replicas": THREE} for name in others}).items() if own]
        expect(not warned, f"needless warnings: {warned}")


class NeverSurer:
    why = "If whatif can't tell for a required failure, check doesn't confirm the strictest requirements that it meets as stated."

    def __init__(self, part: int, parts: int) -> None:
        self.name, self.part, self.parts = f"check-is-never-surer-{part}", part, parts

    def services(self) -> list[Service]:
        names = [*systems(), *(row["names"][0] for row in catalog_file("ambiguous") if "names" in row)]
        layouts = [THREE, ["a", "b", "c"], ["a1", "a2", "b1"], NINE[:6]]
        services: list[Service] = [{"system": name, "replicas": replicas} for name in names for replicas in layouts]
        for row in catalog_file("settings"):
            for key, values in row.get("effects", {}).items():
                services += [{"system": (row.get("systems") or row["names"])[0], "replicas": THREE, key: patterns.split()[0].strip("*?") or "1"}
                             for patterns, effect in values.items() if isinstance(effect, dict) and "if" in effect]
        random.Random(0).shuffle(services)
        return [{"system": "aurora", "replicas": ["a", "b", "c"]}, *services[:number_of_cases(len(services))][self.part::self.parts]]

    def is_in_doubt(self, program: Program, service: Service) -> bool:
        """Raises Miss if only whatif has the doubt."""
        write(program, {"s": service})
        output = program.run("whatif", FILE, "kill", "a", "--format", "json").out
        shards = json.loads(output or "{}").get("groups", [])
        if not shards or any(shard["writes"] != "yes" for shard in shards):
            return False
        strictest = {**service, "survive": ["zone"], "rto": f"{max(shard['rto_s'] or 0 for shard in shards) + 1:.0f}s",
                     "may_lose": f"{max(shard['rpo_s'] or 0 for shard in shards) * 1000:.0f}ms"}
        program.transcript = f"{strictest}\n"
        write(program, {"s": strictest})
        if not re.search(r"(?m)^can't tell|^ +unknown:", program.run("whatif", FILE, "kill", "a").out):
            return False
        check_text(program.run("check", FILE).out, [r"(?m)^(can't tell|failed):"], [])
        return True

    def check(self, program: Program) -> None:
        expect(sum(self.is_in_doubt(program, service) for service in self.services()), "whatif had no doubt")


class LagIsNamed:
    why = "FL408 is reported exactly if some replicas can fall behind, and writes are lost when they return as a zone fails."
    ZONES = "abc"

    def __init__(self, system):
        self.system, self.name = system, f"lag-is-named-{system}"

    def loses_writes(self, program, zones):
        """Tries each failure with each set of the other replicas out of sync."""
        for failed in zones:
            others = [zone for zone in zones if zone != failed]
            for behind in (" ".join(some) for n in (1, 2) for some in itertools.combinations(others, n)):
                if self.shard(program, f"kill {behind}")["writes"] == "yes":
                    if self.shard(program, f"kill {behind} then kill {failed} then heal {behind}")["data"] != "safe":
                        return True
        return False

    def shard(self, program, steps):
        return json.loads(program.run("whatif", "f.yaml", *steps.split(), "--format", "json").out)["groups"][0]

    def check(self, program: Program) -> None:
        for replicas in ["a", "b"], ["a", "b", "c"], ["a", "b", {"at": "c", "role": "arbiter"}]:
            service = {"system": self.system, "replicas": replicas, "survive": {"data": ["node"]}}
            program.write("f.yaml", json.dumps({"faultline": 1, "levels": ["node"], "topology": list(self.ZONES), "services": {"s": service}}))
            found = json.loads(program.run("check", "f.yaml", "--format", "json").out)["files"][0]["diagnostics"]
            if any(one["severity"] == "error" for one in found):
                continue
            if "witness" in program.run("sql", "f.yaml", "SELECT role FROM replicas").out:
                continue  # it keeps the writes that another replica lacks
            is_named = any(one["code"] == "FL408" for one in found)
            expect(is_named == self.loses_writes(program, self.ZONES[:len(replicas)]), f"FL408 is {is_named} for {replicas}")


# Failures alone can't show the lag of these. Aurora's copies are in its volume, not on its instances. In the others, enough failures to leave
# one copy in sync also end the quorum, although a slow replica would drop out without that.
LAG_WITHOUT_FAILURES = "aurora-global-instances", "elasticsearch", "opensearch", "sqlserver-ag", "stretch-cluster"

CASES = [EmptyKeys(), LimitsWithoutFailures(), TrustedRules(), ContradictedRules(), ContradictedSpread(), Namesakes()]
SWEEP = [NeverSurer(i, 4) for i in range(4)] + [LagIsNamed(system) for system in systems() if system not in LAG_WITHOUT_FAILURES]
