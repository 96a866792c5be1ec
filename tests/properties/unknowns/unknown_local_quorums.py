"""Compares what `check` says about local quorums under an unknown place with its answers for each possibility."""
import json
import random

from runner.program import Miss, Program, seeds

EAST = {"e1": ["a1", "a2"], "e2": ["b1"], "e3": ["c1"], "e4": ["d1"], "e5": ["f1"]}
MACHINES = [machine for rack in EAST.values() for machine in rack]
WEST = ["x1", "y1", "z1"]
FAILURES = ["rack", "rack", "node", "rack then node"]
MISSED = {"FL201", "FL202", "FL203", "FL204", "FL205", "FL206"}
DOUBTED = {"FL422", "FL430", "FL439"}
LOCAL = "leader: none, write: majority in local datacenter, read: majority in local datacenter"


def placement(racks: dict[str, list[str]], services: str, place: str) -> str:
    topology = {"east": racks, "west": {f"w-{machine}": [machine] for machine in WEST}}
    return (f"faultline: 1\nlevels: [datacenter, rack, node]\ntopology: {json.dumps(topology)}\n"
            f"services:\n{services.replace('PLACE', place)}")


def replicas(draw: random.Random, count: int, has_place: bool) -> str:
    east = draw.sample(MACHINES, count - has_place)
    return f"replicas: [{', '.join(east + ['PLACE'] * has_place + WEST)}]"


def own_quorum(draw: random.Random, survive: str) -> str:
    return f"  db: {{{LOCAL}, {replicas(draw, draw.choice([3, 5]), True)}, survive: {survive}}}\n"


def quorum_with_a_neighbor(draw: random.Random, survive: str) -> str:
    near = draw.choice(["system: stateless", LOCAL])
    return (f"  near: {{{near}, {replicas(draw, draw.choice([2, 3, 5]), True)}}}\n"
            f"  db: {{{LOCAL}, {replicas(draw, 3, False)}, needs: {{near: {{in: datacenter}}}}, survive: {survive}}}\n")


def client_of_a_quorum(draw: random.Random, survive: str) -> str:
    return (f"  db: {{{LOCAL}, {replicas(draw, draw.choice([3, 5]), True)}}}\n"
            f"  app: {{system: stateless, replicas: [b1, c1, d1], needs: [db], survive: {survive}}}\n")


def codes_of(program: Program, text: str) -> set[str]:
    program.write("f.yaml", text)
    report = json.loads(program.run("check", "f.yaml", "--format", "json").out)
    codes = {finding["code"] for finding in report["files"][0]["diagnostics"]}
    if any(code < "FL100" for code in codes):
        raise Miss(f"the file is invalid:\n{text}")
    return codes


def with_unknown_rack(services: str) -> tuple[str, list[str]]:
    """Returns a file in which u1 may be in any rack, and a file for each rack."""
    known = [placement({**EAST, rack: [*EAST.get(rack, []), "u1"]}, services, "u1") for rack in [*EAST, "own"]]
    return placement({**EAST, "unknown": ["u1"]}, services, "u1"), known


def with_doubted_rack(services: str) -> tuple[str, list[str]]:
    """The same, for a machine that is listed in a rack of its own."""
    _, known = with_unknown_rack(services)
    return known[-1] + "doubts: {rack: {text: u1 may be anywhere, reading: location, level: rack, machines: [u1]}}\n", known


def with_unknown_machine(services: str) -> tuple[str, list[str]]:
    """Returns a file with a replica on a whole datacenter, and a file for each of its machines."""
    return placement(EAST, services, "east"), [placement(EAST, services, machine) for machine in MACHINES]


class LocalQuorums:
    why = "A requirement passes under an unknown place exactly if each local quorum lasts in every possible place."

    def __init__(self, services, files) -> None:
        self.name = f"{services.__name__}-{files.__name__}".replace("_", "-")
        self.services, self.files = services, files

    def check(self, program: Program) -> None:
        answers = set()
        for seed in seeds(16):
            draw = random.Random(seed)
            survive = f"{{{draw.choice(['writes', 'reads'])}: {draw.choice(FAILURES)}}}"
            unknown, known = self.files(self.services(draw, survive))
            is_safe = not any(codes_of(program, text) & MISSED for text in known)
            if is_safe == bool(codes_of(program, unknown) & (MISSED | DOUBTED)):
                raise Miss(f"seed {seed}: this should {'pass' if is_safe else 'not pass'}:\n{unknown}")
            answers.add(is_safe)
        if len(answers) < 2:
            raise Miss("all files have the same answer")


CASES = [LocalQuorums(services, files) for services in (own_quorum, quorum_with_a_neighbor, client_of_a_quorum)
         for files in (with_unknown_rack, with_doubted_rack, with_unknown_machine)]
