"""The headline, the pane, the tree and `whatif` tell the same story, and leave no kind of harm out."""
import json
import random
import re

from runner.program import Miss, Program, seeds

FILE = "estate.yaml"
SYSTEMS = ["etcd", "zookeeper", "postgres-streaming", "patroni", "kafka", "redis-sentinel", "single", "stateless", "cassandra"]
STOPPED = "down", "stale", "read-only", "write-only"
TEAMS = "payments", "search", "identity", "observability"


def expect(holds: object, otherwise: str) -> None:
    if not holds:
        raise Miss(otherwise)


def write_estate(program: Program, rng: random.Random) -> list[str]:
    """Returns the names of the zones."""
    is_long = rng.random() < 0.5
    zones = [f"production-europe-west4-{letter}" if is_long else f"z{letter}" for letter in "abc"]
    topology = {zone: [f"{zone}-node-{i}" if is_long else f"{zone}{i}" for i in range(1, 4)] for zone in zones}
    nodes = [node for zone in zones for node in topology[zone]]
    services: dict[str, dict] = {}
    for i in range(rng.choice([2, 5, 9, 14, 14, 45, 200])):
        system = rng.choice(SYSTEMS)
        service = {"system": system, "replicas": rng.sample(nodes, 1 if system == "single" else 3)}
        if system == "etcd" and rng.random() < 0.5:
            service = {"system": system, "shards": {f"p{j}": rng.sample(nodes, 3) for j in range(3)}}
        if system == "stateless" and services:
            service["needs"] = [rng.choice(list(services))]
        services[f"{rng.choice(TEAMS)}-platform-store-{i}x" if is_long else f"s{i}x"] = service
    program.write(FILE, json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": topology, "services": services}))
    return zones


class Harm:
    """The services of each kind, according to the JSON output."""

    def __init__(self, program: Program, steps: str) -> None:
        answer = json.loads(program.run("whatif", FILE, steps, "--format", "json").out)
        services = [s for s in answer["services"] if not re.search(r"[/(]", s["name"])]
        self.lost = {s["name"] for s in services if s["permanent_loss"]}
        self.missing = {s["name"] for s in services if s["data"]["safe"] < sum(s["data"].values())}
        self.stopped = {s["name"] for s in services if s["status"] in STOPPED}

    def check_headline(self, text: str) -> None:
        headline = " ".join(text.split()).replace("oth services", "2 services")
        for verb, least, most in ((r"stops?\b", self.stopped, self.stopped), (r"(?:lost|loses?) (?:all )?data", self.lost, self.lost),
                                  ("may lose", self.missing - self.lost, self.missing)):
            subjects = re.findall(rf"([^.;:]*?)(?<!may ){verb}", headline)
            counts = [int(n) for subject in subjects for n in re.findall(r"\d+(?= )", subject.rsplit(",", 1)[-1])[:1]]
            is_named = any(all(name in subject for name in least) for subject in subjects)
            expect(not least or is_named or any(len(least) <= n <= len(most) for n in counts),
                   f"'{headline}' doesn't say '{verb}' of {len(least)} services")


class Seeded:
    subject = ""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"damage-{self.subject}-{seed}"

    def begin(self, program: Program) -> tuple[str, Harm]:
        rng = random.Random(self.seed)
        first, second = rng.sample(write_estate(program, rng), 2)
        steps = rng.choice([f"kill {first}", f"isolate {first}", f"kill {first} then kill {second}", f"isolate {first} then kill {second}"])
        return steps, Harm(program, steps)


class Whatif(Seeded):
    subject = "whatif"
    why = "The headline counts each kind of harm, and the answer names up to 50 harmed services."

    def check(self, program: Program) -> None:
        steps, harm = self.begin(program)
        text = program.run("whatif", FILE, steps).out
        harm.check_headline(text.split("\n\n")[0])
        harmed = harm.stopped | harm.missing
        unnamed = [name for name in harmed if not re.search(rf"(?<![\w-]){name}\b", text)]
        expect(len(harmed) > 50 or not unnamed, f"{unnamed} aren't named")


class Screen(Seeded):
    subject = "screen"
    why = "The headline counts each kind of harm, the table has each, the pane has the way out, and names stay readable."

    def check(self, program: Program) -> None:
        steps, harm = self.begin(program)
        for size in "80x24", "120x40":
            screen = program.run("render", FILE, steps, "--panel", "map", "--size", size).out
            harm.check_headline(screen.split("│ Service")[0].rpartition("\n")[0].split("\n", 1)[1])
            table, _, below = screen.partition("├──")
            pane = re.sub(r"(?m)^.*?│", "", below)
            expect(not harm.stopped or "\n way out:" in pane, f"at {size}, the pane has no way out")
            for label, names, words in (("lost", harm.lost, "LOST"), ("may lose", harm.missing - harm.lost, "(?<!\\* )may lose"),
                                        ("stopped", harm.stopped, "DOWN|READ-ONLY|NO READS|WAIT|SPLIT|stopped")):
                nrows = len(re.findall(f"│ [^↓↑].*(?:{words})", table))
                nrows += sum(map(int, re.findall(rf"[↓↑] \d+ more.*?(\d+) (?:{words})", table)))
                expect(nrows >= len(names), f"at {size}, the table lacks a row or a count for '{label}'")
            expect(not re.search(r"(?m)^ (?:lost|may lose|stopped|cut off): .*\w…\w", pane), f"at {size}, a list cuts a name")
            garbled = re.search(r"…[^\s…]*…|\w~\d|\d(more|DEAD)|\s…\d+\s", screen)
            expect(not garbled, f"at {size}, the screen has '{garbled and garbled[0]}'")


class Tree(Seeded):
    subject = "tree"
    why = "'+2' in the tree is how far the headline's count of stopped services would rise."

    def check(self, program: Program) -> None:
        first, *others = write_estate(program, random.Random(self.seed))
        before = Harm(program, f"kill {first}").stopped
        screen = program.run("render", FILE, f"kill {first}", "--panel", "map", "--size", "200x60").out
        for zone in others:
            rise = len(Harm(program, f"kill {first} then kill {zone}").stopped - before)
            cell = re.search(rf"[▾▸] {zone}(?: !)? +(?:zone +)?(\S+)", screen)
            expect(cell and (cell[1].lstrip("+") == str(rise) if rise else not cell[1][-1].isdigit()),
                   f"{rise} more services stop without {zone}, but the tree has '{cell and cell[1]}'")


GENERATED = [kind(seed) for kind in (Whatif, Screen, Tree) for seed in seeds(60)]
