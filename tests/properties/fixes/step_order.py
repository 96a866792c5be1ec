"""Each prefix of a fix's steps leaves a service that runs and has its data, unless a step has announced downtime."""
import copy
import json

import yaml

from properties.fixes import advice
from runner.program import Program

HEAD = {"faultline": 1, "levels": ["zone", "host"],
        "topology": {zone: [f"{zone}{i}" for i in range(1, 5)] for zone in "abc"}, "shared": {"idle": {"members": ["c4"]}}}
CONVERTIBLE = ["postgres", "postgres-streaming", "redis", "redis-replication", "mysql", "mysql-replication", "mariadb", "valkey",
               "oracle", "data-guard", "clickhouse", "rabbitmq", "nats", "nfs", "sqlserver", "openldap"]
LAYOUTS = "a1", "a1 a2", "a1 b1", "a1 a2 a3", "a1 a2 b1 c1"
OBJECTIVES = {}, {"rpo": "0s", "rto": "1h"}, {"rpo": "1m", "rto": "2m"}


def place_of(member):
    return member["at"] if isinstance(member, dict) else member


def edit_members(members, edit):
    old, new = ((edit.get(end) or "").rpartition("/")[2] for end in ("from", "to"))
    states_role = edit["do"] == "role" or edit.get("role") in ("backup", "arbiter", "witness")
    member = {"at": new, "role": edit["role"]} if states_role else new
    if edit["do"] == "add":
        members.append(member)
    else:
        index = list(map(place_of, members)).index(old)
        members[index:index + 1] = [member] * bool(new)


def apply_edit(services, edit):
    if edit["do"] == "add-service":
        services[edit["service"]] = yaml.safe_load(edit["value"])
    elif edit["do"] == "set":
        services["s"][edit["key"]] = yaml.load(edit["value"], yaml.BaseLoader)
    else:
        edit_members(services["s"]["replicas"], edit)


def ask(program, services, *words):
    program.write("f.yaml", json.dumps({**HEAD, "services": services}))
    return json.loads(program.run(words[0], "f.yaml", *words[1:], "--format", "json").out)


def is_running(program, services):
    shards = ask(program, services, "whatif", "kill", "idle", "then", "heal").get("groups")
    return bool(shards) and all(shard["writes"] == "yes" and shard["data"] == "safe" for shard in shards)


def fixes_of(report):
    fixes = [piece["in_order"] for finding in report["diagnostics"] for piece in finding.get("advice", []) if "in_order" in piece]
    return [steps for i, steps in enumerate(fixes) if steps not in fixes[:i] and '"new_machine_in": "' not in json.dumps(steps)]


def follow(program, services, steps, report):
    # Without data or a quorum, no member has to catch up or hand over, so the order of a move doesn't matter. Any one
    # instance of such a service is enough, which tells it from sentinels, whose moves need instructions.
    tolerance = report["services"][0]["tolerance"]
    is_stateless = tolerance.get("data", {}).get("host", 0) is None and tolerance["writes"]["host"] == len(services["s"]["replicas"]) - 1
    is_announced = False
    for step in steps:
        members = [edit for edit in step["edits"] if edit["do"] in ("add", "move", "remove")]
        advice.require(len(members) < 2 or "fail over" in step["how"][0], "a step changes two members", step)
        advice.require(step["how"] or is_stateless or not any(edit["do"] == "move" and edit["role"] in ("voter", "standby") for edit in members),
                       "a move has no instructions", step)
        for edit in step["edits"]:
            apply_edit(services, edit)
        is_announced |= step.get("has_downtime", False)
        advice.require(is_announced or is_running(program, services), "a step stops it", services)


class Prefixes:
    why = __doc__

    def __init__(self, system):
        self.system, self.name = system, f"step-order-{system}"

    def check(self, program: Program) -> None:
        for layout in LAYOUTS:
            for objectives in OBJECTIVES:
                services = {"s": {"system": self.system, "replicas": layout.split(), "survive": ["zone"], **objectives}}
                if not is_running(program, services):
                    continue
                report = ask(program, services, "check")["files"][0]
                for steps in fixes_of(report):
                    follow(program, copy.deepcopy(services), steps, report)


CASES = [Prefixes("postgres-streaming")]
SWEEP = [Prefixes(system) for system in sorted({*advice.SYSTEMS, *CONVERTIBLE} - {"postgres-streaming"})]
