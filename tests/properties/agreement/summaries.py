"""Summaries have the doubts of `whatif`, and `whatif` and `can` have the assumptions of `check`."""
import json

from properties.fixes import advice
from runner.program import Program

ZONES = {"a": ["a1", "a2"], "b": ["b1", "b2"], "c": ["c1", "c2"]}


def write(program, topology, **service):
    services = {"s": service}
    program.write("f.yaml", json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": topology, "services": services}))


def answer(program, command, *arguments):
    return json.loads(program.run(command, "f.yaml", *arguments, "--format", "json").out)


def doubts_agree(program: Program, system):
    topology = {**ZONES, "unknown": ["u1"]}
    for replicas in ["a1", "b1"], ["a1", "b1", "c1"], ["a1", "b1", "u1"], ["a1", "a2", "b1", "b2", "c1", "c2"]:
        write(program, topology, system=system, replicas=replicas)
        kills = [answer(program, "whatif", "kill", zone) for zone in topology]
        if "services" not in kills[0] or any(s["writes"]["no"] or s["reads"]["no"] or s["reads"]["stale"] for kill in kills for s in kill["services"]):
            continue
        is_in_doubt = any(doubt["decides"] for kill in kills for doubt in kill.get("doubts", []))
        profile = answer(program, "compare", "--level", "zone")["files"][0]["services"][0]
        assert bool(profile.get("in_doubt")) == is_in_doubt, replicas
        assert not is_in_doubt or "No single failure" not in program.run("check", "f.yaml").out, replicas


def assumptions_agree(program: Program, system):
    write(program, ZONES, system=system, replicas=["a1", "b1", "c1"], survive=["zone"])
    strict = program.run("check", "f.yaml", "--fail-on", "warning")
    if strict.status:
        assert "[FL" in strict.out, "check fails without a finding"
        return
    of_check = [one for one in answer(program, "check")["files"][0].get("assumes", []) if one["id"] == "FL420" or one["id"].startswith("s-")]
    for command in ["whatif"], ["can", "--pause", "1h"]:
        answers = [answer(program, *command, "kill", zone) for zone in ZONES]
        named = {one["text"] for each in answers for one in each.get("assumes", [])}
        for assumption in of_check if all(each.get("can", True) for each in answers) else ():
            assert any(text in assumption["text"] for text in named), (command, assumption, named)


class Law:
    why = __doc__

    def __init__(self, test, system):
        self.name, self.test, self.system = f"{test.__name__.replace('_', '-')}-{system}", test, system

    def check(self, program):
        self.test(program, self.system)


SWEEP = [Law(test, system) for test in (doubts_agree, assumptions_agree) for system in advice.SYSTEMS]
