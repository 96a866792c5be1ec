"""Each prefix of a fix's steps leaves a service that runs and has its data, unless a step has announced downtime.

Nor do its writes wait for another region, or for a single standby, unless they do so before or after the whole fix.
"""
import copy
import json
import re

import yaml

from properties.fixes import advice
from runner.program import Program

ZONES = {zone: [f"{zone}{i}" for i in range(1, 5)] for zone in "abc"}
HEAD = {"faultline": 1, "levels": ["region", "zone", "host"], "topology": {"near": ZONES, "far": {"w": ["w1"]}},
        "shared": {"idle": {"members": ["c4"]}}}
CONVERTIBLE = ["postgres", "postgres-streaming", "redis", "redis-replication", "mysql", "mysql-replication", "mariadb", "valkey",
               "oracle", "data-guard", "clickhouse", "rabbitmq", "nats", "nfs", "sqlserver", "openldap"]
LAYOUTS = "a1", "a1 a2", "a1 b1", "a1 a2 a3", "a1 a2 b1 c1", "a1 w1", "a1 b1 w1"
OBJECTIVES = {}, {"rpo": "0s", "rto": "1h"}, {"rpo": "0s", "rto": "2m"}, {"rpo": "1m", "rto": "2m"}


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


def waits_for(program, services, place):
    """Whether writes stop or pause without a place."""
    return any(shard["writes"] != "yes" or shard["rto_s"] != 0
               for shard in ask(program, services, "whatif", "kill", place)["groups"] if shard["service"] == "s")


def stops_without(program, services, place):
    return any(shard["writes"] != "yes" for shard in ask(program, services, "whatif", "kill", place)["groups"] if shard["service"] == "s")


def check_waits(program, states, steps):
    """A quorum needs each of its members while it grows, so only a setting must not add to those that writes need."""
    start, end = states[0], states[-1]
    for state, step in zip(states[1:-1], steps):
        if step.get("has_downtime"):
            return
        is_setting = any(edit["do"] == "set" for edit in step["edits"])
        members = list(map(place_of, state["s"]["replicas"][1:])) * is_setting
        for harms, place in [(waits_for, "far"), *((stops_without, member) for member in members)]:
            advice.require(not harms(program, state, place) or harms(program, start, place) or harms(program, end, place),
                           f"after a step, writes need {place}", state)


def check_order_within(step):
    how = step["how"]
    is_setting = any(edit["do"] == "set" for edit in step["edits"])
    for edit in step["edits"]:
        if is_setting and edit["do"] == "role" and edit["role"] in ("standby", "learner"):
            excluded = [line for line in how if "exclude the standby" in line]
            advice.require(excluded and how[:len(excluded)] == excluded, "a standby is excluded too late", step)
    text = "; ".join(how)
    if raised := re.search(r"raise (it|min.insync.replicas)", text) if "min.insync.replicas" in text else None:
        has_factor = any(edit.get("key") == "replication_factor" for edit in step["edits"])
        copies = "at least as many replicas as the file says" if has_factor else r"at least \d"
        advice.require(re.search(copies, text[:raised.start()]), "topics can have fewer replicas than must be in sync", step)


def fixes_of(report):
    fixes = [piece["in_order"] for finding in report["diagnostics"] for piece in finding.get("advice", []) if "in_order" in piece]
    return [steps for i, steps in enumerate(fixes) if steps not in fixes[:i] and '"new_machine_in": "' not in json.dumps(steps)]


def follow(program, services, steps, report):
    # Without data or a quorum, no member has to catch up or hand over, so the order of a move doesn't matter. Any one
    # instance of such a service is enough, which tells it from sentinels, whose moves need instructions.
    tolerance = report["services"][0]["tolerance"]
    is_stateless = tolerance.get("data", {}).get("host", 0) is None and tolerance["writes"]["host"] == len(services["s"]["replicas"]) - 1
    is_announced = False
    states = [copy.deepcopy(services)]
    for step in steps:
        check_order_within(step)
        members = [edit for edit in step["edits"] if edit["do"] in ("add", "move", "remove")]
        advice.require(len(members) < 2 or "fail over" in step["how"][0], "a step changes two members", step)
        advice.require(step["how"] or is_stateless or not any(edit["do"] == "move" and edit["role"] in ("voter", "standby") for edit in members),
                       "a move has no instructions", step)
        for edit in step["edits"]:
            apply_edit(services, edit)
        is_announced |= step.get("has_downtime", False)
        advice.require(is_announced or is_running(program, services), "a step stops it", services)
        states.append(copy.deepcopy(services))
    check_waits(program, states, steps)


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
