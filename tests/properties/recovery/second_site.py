"""Rules for a second site, over the catalog: one time for one way of recovering, and backups that are no members."""

import json
import random
from typing import Any

from properties.fixes import advice
from runner.program import Program

TOPOLOGY = {"east": {zone: [f"{zone}1", f"{zone}2"] for zone in "abc"}, "west": {zone: [f"{zone}1"] for zone in "xyz"}}
MEMBERS = ["a1", "b1", "c1"]
BACKUP = {"at": "x1", "role": "backup"}
STANDBYS = [{"at": f"{zone}1", "role": "standby"} for zone in "xyz"]
LIMITS = {"survive": ["region"], "may_lose": "all", "rto": "48h"}
MODES = [{"mode": mode} for mode in ("pass", "down", "read-only", "freeze", "start", "no-new-members", "optional")]
MODES += [{"mode": "pass", "of": "all"}, {"mode": "pass", "in": "region"}, {"mode": "down", "in": "region"}]
LAG_FROM_SETTINGS = ("postgres-patroni", "kafka-acks1", "azure-cosmos-db", "s3-crr")


def write(program: Program, services: dict[str, Any]) -> None:
    program.write("f.yaml", json.dumps({"faultline": 1, "levels": ["region", "zone", "node"], "topology": TOPOLOGY, "services": services}))


def answer(program: Program, command: str, *actions: str) -> Any:
    return json.loads(program.run(command, "f.yaml", *actions, "--format", "json").out or "{}")


class OneTime:
    why = "check, whatif and revive give one time for a recovery by hand, with the person, the dependencies and DNS."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"one-recovery-time-{system}"

    def check(self, program: Program) -> None:
        ways: list[dict[str, Any]] = [{"replicas": [*MEMBERS, BACKUP], "every": "1h"},
                                      {"replicas": [*MEMBERS, BACKUP], "every": "1h", "operator": "2h", "restore": "3h"},
                                      {"replicas": MEMBERS + STANDBYS, "failover": "manual", "lag": "5s"}]
        for way in ways:
            write(program, {"db": {"system": self.system} | way | LIMITS,
                            "dns": {"system": "route53", "replicas": ["a1", "x1"], "ttl": "1h", "needs": ["db"]} | LIMITS})
            for recovery in answer(program, "check")["files"][0].get("by_hand", []):
                self.compare(program, recovery, way)

    def compare(self, program: Program, recovery: dict[str, Any], way: dict[str, Any]) -> None:
        name = recovery["service"]
        stops = [group["rto_s"] for group in answer(program, "whatif", "kill", "east")["groups"] if group["service"] == name]
        plan = [service["done_after_s"] for service in answer(program, "revive", "kill", "east")["plan"]["services"] if service["name"] == name]
        advice.require({*stops, *plan} == {recovery["rto_s"]}, "the times differ", [way, recovery, stops, plan])


def random_service(rng: random.Random) -> dict[str, Any]:
    """Returns one that recovers from the loss of the east by itself, by a promotion, by a restore, or shard by shard."""
    both = {"replicas": ["a1", "x1"]}
    standby = {"failover": "manual", "replicas": ["a2", STANDBYS[1]]}
    restored = {"replicas": [*MEMBERS, BACKUP], "every": "1h"}
    designs: list[dict[str, Any]] = [
        {"system": "primary-standby"} | both, {"system": "sync-standby"} | both, {"system": "redis-sentinel"} | both,
        {"system": "primary-standby", "shards": {"p": ["a1", "x1"], "q": ["y1", "b1"]}},
        {"system": "patroni"} | standby, {"system": "patroni", "replicas": ["x1", "y1"]},
        {"system": "etcd"} | restored, {"system": "kafka"} | restored, {"system": "etcd", "replicas": ["a1", "x1", "y1"]},
        {"system": "stateless"} | standby, {"system": "stateless", "cold_start": "3m"} | both,
        {"system": "route53", "ttl": "1h"} | both]
    return rng.choice(designs) | rng.choice([{}, {}, {"operator": "5m"}, {"operator": "2h"}]) | LIMITS


class OneTimeInStacks:
    why = "check, whatif, worst and revive give one time for a recovery, whatever the modes of the dependencies."

    def __init__(self, mode: dict[str, str], seed: int) -> None:
        self.mode = mode
        self.name = f"one-recovery-time-{'-'.join(mode.values())}-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        ncompared = 0
        while ncompared < 25:
            services = {name: random_service(rng) for name in ("low", "middle", "top")}
            services["middle"]["needs"] = {"low": rng.choice([self.mode, rng.choice(MODES)])}
            services["top"]["needs"] = {"middle": self.mode} | rng.choice([{}, {"low": rng.choice(MODES)}])
            write(program, services)
            ncompared += self.compare(program, services)

    def compare(self, program: Program, services: dict[str, Any]) -> int:
        """Returns the number of times that it has compared."""
        times = {region: times_of_outages(program, region) for region in TOPOLOGY}
        for region, stopped in times.items():
            plan = answer(program, "revive", "kill", region).get("plan", {})
            for name, time in stopped.items():
                ends = [service["done_after_s"] for service in plan["services"] if service["name"] == name]
                advice.require(time is None or ends == [time], f"revive differs for {name}", [services, region, time, ends])
        for outage in answer(program, "worst").get("outages", []):
            time = times.get(outage["domain"][1:], {}).get(outage["service"], outage["no_writes_s"])
            advice.require(time == outage["no_writes_s"], "worst differs", [services, outage, time])
        for recovery in answer(program, "check")["files"][0].get("by_hand", []):
            found = [stopped.get(recovery["service"]) or 0 for stopped in times.values()]
            advice.require(max(found) == recovery["rto_s"], "check differs", [services, recovery, found])
        return sum(time is not None for stopped in times.values() for time in stopped.values())


def times_of_outages(program: Program, region: str) -> dict[str, Any]:
    """Returns the RTO of each service that stops with a region."""
    services = answer(program, "whatif", "kill", region).get("services", [])
    return {service["name"]: service["rto_s"] for service in services if service["writes"]["no"] and "/" not in service["name"]}


class NamesDefaults:
    why = "A pass names the default of `lag` or `every` if, and only if, a longer time would fail."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"default-loss-is-named-{system}"

    def check(self, program: Program) -> None:
        for key, replicas, level in [("lag", MEMBERS, "zone"), ("lag", MEMBERS + STANDBYS, "region"), ("every", ["a1", BACKUP], "region")]:
            service = {"system": self.system, "replicas": replicas, "survive": {"data": [level]}, "rpo": "48h"}
            write(program, {"s": service})
            result = program.run("check", "f.yaml", "--fail-on=error")
            if result[0]:
                advice.require("error[FL" in result.out, "check fails without a finding", [service, result.out])
                continue
            if "[FL430]" in result.out or "warning[FL449]" in result.out:  # no pass rests on the default yet
                continue
            write(program, {"s": service | {key: "100h"}})
            decides = any(found["code"] == "FL301" for found in answer(program, "check")["files"][0]["diagnostics"])
            is_default = key != "lag" or not self.system.startswith(LAG_FROM_SETTINGS)
            advice.require((f"; set '{key}'" in result.out) == (decides and is_default), f"'{key}' decides: {decides}", [service, result.out])


class BackupIsNoMember:
    why = "Wherever a backup is listed, it changes neither who accepts writes, nor what is in doubt."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"backup-is-no-member-{system}"

    def verdicts(self, program: Program, service: dict[str, Any]) -> Any:
        write(program, {"s": {"system": self.system, "survive": {"writes": ["zone"]}} | service})
        groups = answer(program, "whatif", "kill", "a").get("groups", [])
        return [program.run("check", "f.yaml", "--fail-on=warning")[0], sorted({group["writes"] for group in groups if group["service"] == "s"})]

    def check(self, program: Program) -> None:
        machines = [*MEMBERS, "a2", "b2", "c2"]
        designs: list[dict[str, Any]] = [{"replicas": MEMBERS}, {"replicas": machines}, {"replicas": machines, "replication_factor": 3}]
        for design in designs:
            expected = self.verdicts(program, design)
            advice.require(bool(expected[1]) or "error[FL0" in program.run("check", "f.yaml").out, "whatif has no result", [design])
            for replicas in ([BACKUP, *design["replicas"]], [*design["replicas"], BACKUP]):
                found = self.verdicts(program, design | {"replicas": replicas})
                advice.require(found == expected, "a backup changes the verdict", [design, replicas, expected, found])


GENERATED = [rule(system) for rule in (OneTime, NamesDefaults, BackupIsNoMember) for system in advice.SYSTEMS]
GENERATED += [OneTimeInStacks(mode, seed) for mode in MODES for seed in range(3)]
