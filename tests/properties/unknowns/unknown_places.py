"""Compares what `can` says about an unknown leader or location with its answers for each possibility."""
import itertools

from runner.program import Miss, Program

HEAD = "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2, a3, a4], b: [b1, b2], c: [c1, c2]}\n"


def allows(program: Program, text: str, step: str) -> bool:
    program.write("f.yaml", HEAD + text)
    answer = program.run("can", "f.yaml", *step.split()).out
    if not answer.startswith(("yes", "no")):
        raise Miss(f"'{step}' has no answer")
    return answer.startswith("yes")


class Leaders:
    why = "If nobody knows the leader, a step is allowed exactly if it is allowed under each leader."
    doubt = "doubts: {leader: {text: any member may lead, reading: leader, services: [s]}}\n"

    def __init__(self, system: str, members: str, steps: list[str]) -> None:
        self.name = f"unknown-leader-of-{system}"
        self.system, self.members, self.steps = system, members.split(), steps

    def led_by(self, i: int) -> str:
        return f"services: {{s: {{system: {self.system}, replicas: [{', '.join(self.members[i:] + self.members[:i])}]}}}}\n"

    def check(self, program: Program) -> None:
        for step, options in itertools.product(self.steps, [" --pause 500ms", " --pause 500ms --may-stop s"]):
            is_safe = all(allows(program, self.led_by(i), step + options) for i in range(3))
            if allows(program, self.led_by(0) + self.doubt, step + options) != is_safe:
                raise Miss(f"'{step}{options}' should be {'allowed' if is_safe else 'refused'}")


class Quorums:
    why = "An unlisted quorum with a member for each machine is on all of them, however uneven the zones are."

    def __init__(self, machines: str) -> None:
        self.name = f"unlisted-quorum-on-{machines.replace(' ', '-')}"
        self.machines = machines.split()

    def check(self, program: Program) -> None:
        quorum = f"{{text: a quorum, service: q, system: etcd, mode: down, members: {len(self.machines)}}}"
        text = (f"systems: {{own: {{like: multi-master, assumes: [{quorum}]}}}}\n"
                f"services: {{s: {{system: own, replicas: [{', '.join(self.machines)}]}}}}\n")
        for places in ("a", "b", "b c", "a1 b1", "a1 a2", "a1 a2 a3", "a1 b c"):
            left = [machine for machine in self.machines if not machine.startswith(tuple(places.split()))]
            if allows(program, text, f"drain {places}") != (2 * len(left) > len(self.machines)):
                raise Miss(f"the answer for {places} is wrong")


class Links:
    why = "A link is in doubt if either of its ends is."

    def __init__(self, name: str, text: str, end: str, doubtful: str, safe: str) -> None:
        self.name = f"link-to-unknown-{name}"
        self.text, self.end, self.others = text, end, {doubtful: False, safe: True}

    def check(self, program: Program) -> None:
        for other, is_safe in self.others.items():
            for step in (f"cut {self.end} {other}", f"cut {other} {self.end}"):
                if allows(program, self.text, step) != is_safe:
                    raise Miss(f"the answer for '{step}' is wrong")


STOPS = ["drain b1", "kill b1", "isolate b1", "kill a4"]
CASES = [
    Leaders("etcd", "a1 b1 c1 b2 c2", [*STOPS, "drain b1 c1", "drain b1 and kill c1", "kill b1 and drain c1"]),
    Leaders("consul", "c1 c2 b1", ["cut b c"]),
    Leaders("postgres-sync", "a1 b1 c1", [*STOPS, "cut b1 c1"]),
    Leaders("postgres-streaming", "a1 b1 c1", [*STOPS, "cut b1 c1"]),
    *map(Quorums, ["a1 a2 b1", "a1 a2 a3 b1 c1", "a1 a2 a3 a4 b1"]),
    Links("location", "services: {s: {system: etcd, replicas: [a1, b1, c1]}}\n"
          "doubts: {zone: {text: c1 may be anywhere, reading: location, level: zone, machines: [c1]}}\n", "a1", "b", "b1"),
    Links("setup", "services: {s: {system: redis, replicas: [a1, a2, a3, a4, b1, b2]}}\n", "c1", "b2", "c2"),
]
