"""Every command and the explorer have the same word and amount for a loss, and no width hides one in `check`."""
import itertools
import json
import random
import re
from typing import Any

from properties.reports.level_table import SYSTEMS, TIME, in_capitals, read_table, seconds_after, without_limit
from runner.program import Miss, Program, seeds
from runner.terminal import run_on_terminal

FILE = "losses.yaml"
LEVELS = ["region", "zone", "rack", "node"]
TOPOLOGY = {r: {r + z: {r + z + k: [r + z + k + n for n in "12"] for k in "xy"} for z in "ab"} for r in "ew"}
NODES = [r + z + k + n for r in "ew" for z in "ab" for k in "xy" for n in "12"]
LOSS = rf"(?:may lose|lost) (?:{TIME}|writes|all|part)"
CONDITION = r"means?\s+lost\s+if"


def random_placement(rng: random.Random, nservices: int) -> dict[str, Any]:
    """`feed` is the only shared domain, so its column in `check` is about exactly one failure."""
    nodes = rng.sample(NODES, 5)
    services = {}
    for i in range(nservices):
        system = rng.choice(SYSTEMS + ["patroni", "redis-sentinel", "single"])
        replicas: list[Any] = rng.sample(nodes, 1 if system == "single" else rng.choice([2, 3]))
        if system in ("single", "patroni") and rng.random() < 0.6:
            replicas.append({"at": rng.choice([node for node in NODES if node not in nodes]), "role": "backup"})
        services[f"s{i}"] = {"system": system, "replicas": replicas}
    return {"faultline": 1, "levels": LEVELS, "topology": TOPOLOGY, "services": services,
            "shared": {"feed": {"members": rng.sample(nodes, rng.choice([1, 2, 3]))}}}


def as_limit(cell: str) -> str:
    """A narrow cell leaves out "up to"."""
    return re.sub(r"(lose|LOST) (?=\d)", r"\1 up to ", cell)


def losses_in(text: str) -> list[str]:
    return [loss.strip() for loss in re.findall(LOSS, without_limit(text).lower())]


def first_match(expression: str, text: str) -> str:
    found = re.search(expression, text, re.MULTILINE)
    return found[1] if found else ""


def row_of(service: str, text: str) -> str:
    return first_match(rf"^[ >]+{service} (.*)", text)


def compare_with_json(words: list[str], shard: Any) -> None:
    if bool(words) != (shard["data"] != "safe") or any(word.startswith("lost") for word in words) != shard["permanent_loss"]:
        raise Miss(f"JSON disagrees with {words} for {shard['name']}")
    amounts = [shard.get("permanent_rpo_s"), shard["rpo_s"]][2 - len(words):]  # LOST comes first
    if [seconds_after(" ", word) for word in words] != [amount or 0 for amount in amounts]:
        raise Miss(f"JSON has another amount than {words} for {shard['name']}")


class SameWords:
    why = "One failure has one word and one amount for each service, and each answer says once when a risk comes true."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"loss-words-{seed}"

    def check(self, program: Program) -> None:
        placement = random_placement(random.Random(self.seed), 2)
        program.write(FILE, json.dumps(placement))
        whatif = program.run("whatif", FILE, "kill feed")[1]
        check = program.run("check", FILE)[1]
        worst = program.run("worst", FILE, "--level", "shared")[1]
        revive = program.run("revive", FILE, "--after", "kill feed")[1]
        now, forecast, services = (program.run("render", FILE, "--size", "240x60", *more)[1] for more in
                                   (["kill feed", "-p", "replicas"], ["-p", "replicas", "--keys", ":kill feed"], ["-p", "services"]))
        shards = {shard["name"]: shard for shard in json.loads(program.run("whatif", FILE, "kill feed", "-f", "json")[1])["groups"]}
        for name in placement["services"]:
            words = losses_in(row_of(name, whatif.split("\n\n")[1]))
            compare_with_json(words, shards[name])
            views = {
                "check": as_limit(read_table(check)[name, "shared"]),
                "worst": first_match(rf"  ((?:may lose(?! writes\*)|LOST)[^:\n]*): .*\b{name}\b", worst),
                "revive": self.loss_in_revive(revive, name),
                "the grid": as_limit(self.data_cell(now, name)),
                "the forecast": as_limit(self.data_cell(forecast, name).replace("would lose", "LOST")),
                "the table of services": re.split("  +", row_of(name, services).strip())[-1].replace("would lose ", "lost "),
            }
            if "other roles" in worst:  # these two show the worst roles that the product may choose
                del views["check"], views["the table of services"]
            for view, text in views.items():
                if sorted(losses_in(text)) != sorted(foretold(words) if view == "the forecast" else words):
                    raise Miss(f"for {name}, {view} has '{text}', and whatif {words}")
        for text in whatif, check[check.index("If one fails"):], worst, revive:
            needs_condition = "may lose " in text and "way out:" not in text
            if not needs_condition <= len(re.findall(CONDITION, text)) <= ("may lose " in text):
                raise Miss(f"the condition is missing, needless or repeated in:\n{text}")

    @staticmethod
    def loss_in_revive(text: str, service: str) -> str:
        """A loss that only the plan would cause is in its column Loses, or on the line `gone`."""
        def line(label: str) -> str:
            return first_match(rf"\b{service}\b(.*)", " \n".join(re.findall(rf"(?m)^  {label}:(.*(?:\n   .*)*)", text)))
        cost = first_match(rf"^  [\d ] .*\b{service}\b.*?  +(up to {TIME}|writes not copied there|writes since)", text)
        return line("data") or line("gone") and "may lose all" or cost and "may lose " + (cost if "up to" in cost else "writes")

    @staticmethod
    def data_cell(screen: str, service: str) -> str:
        """Returns the cell after the state, which follows Need."""
        return first_match(rf"^ {service} .*? (?:\d*→)?[\d-]+   +(?:→ )?[A-Za-z].*?  +(?:→ )?(\S.*?)(?:  |$)", screen)


def foretold(losses: list[str]) -> list[str]:
    """The row of a forecast has the certain one of two losses, unless all data is at stake."""
    return ["may lose all"] if "may lose all" in losses else losses[:1]


class AnyWidth:
    why = "At each width, the table of `check` fits, and has all the losses and pauses of the widest one."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"loss-at-any-width-{seed}"

    def check(self, program: Program) -> None:
        program.write(FILE, json.dumps(random_placement(random.Random(self.seed), 6)))
        widest = read_table(run_on_terminal(program, 400, "check", FILE))
        for width in range(30 + self.seed % 10, 190, 10):
            program.transcript = text = run_on_terminal(program, width, "check", FILE)
            table = next(part for part in text.split("\n\n") if "If one fails" in part)
            if width >= 40 and max(map(len, table.splitlines())) > width:
                raise Miss(f"the table is wider than {width}")
            if width >= 80 and read_table(text) != widest:
                raise Miss(f"the cells differ at {width}")
            for (service, _), cell in widest.items():
                lines = without_limit(" ".join(first_match(rf"^  (?:\S+(?:, | and ))*{service}\b(.*(?:\n   .*)*)", in_capitals(table)).split()))
                if any(phrase not in lines for phrase in cell.lstrip("✓✕? ").split(", ")):
                    raise Miss(f"{service} lacks a part of '{cell}' at {width}")


class AllOrPart:
    why = "A service may lose all only if none of its shards has a copy, also if the system chooses their machines."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"all-or-part-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        nodes = rng.sample(NODES, 5)
        failed = rng.sample(nodes, rng.choice([2, 3, 4]))
        machines = rng.sample(nodes, 3)
        shards = {f"s{i}": [rng.sample(nodes, 2) for _ in range(rng.choice([1, 2, 3]))] for i in range(3)}
        services = {name: {"system": "raft", "shards": {f"p{i}": one for i, one in enumerate(lists)}} for name, lists in shards.items()}
        services["keys"] = {"system": "raft", "replication_factor": 2, "anti_affinity": "node", "replicas": machines}
        shards["keys"] = [list(pair) for pair in itertools.combinations(machines, 2)]
        program.write(FILE, json.dumps({"faultline": 1, "levels": LEVELS, "topology": TOPOLOGY, "services": services,
                                        "shared": {"feed": {"members": failed}}}))
        headline, rows, *_ = program.run("whatif", FILE, "kill feed", "--verbose").out.split("\n\n")
        cells = read_table(program.run("check", FILE, "--verbose").out)
        without_copy = []
        for name, lists in shards.items():
            gone = [set(replicas) <= set(failed) for replicas in lists]
            of_service = {"all"} if all(gone) else {"part"} if any(gone) else set()
            of_rows = {"all"} if any(gone) and name != "keys" else of_service
            for text, wanted in (" ".join(re.findall(rf"(?m)^  {name}\b.*", rows)), of_rows), (cells[name, "shared"], of_service):
                if set(re.findall("may lose (all|part)", text)) != wanted:
                    raise Miss(f"{name} may lose {wanted or 'no shard'}, but the answer is '{text}'")
            without_copy += [name] * all(gone)
        counted = first_match(r"\b(\d+)(?: of them everything|(?: services)? may lose all data)", headline) or \
            bool(re.search("may lose all data|of them everything", headline))
        if int(counted) != len(without_copy):
            raise Miss(f"the headline doesn't count {without_copy}")


class EachLossHasAReason:
    why = "After any steps, each verb in the column Data has a line that says which writes it is about."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"loss-reasons-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        placement = random_placement(rng, 1)
        program.write(FILE, json.dumps(placement))
        nodes = [node for node in placement["services"]["s0"]["replicas"] if isinstance(node, str)]
        actions = [f"{verb} {node}" for verb in ("kill", "kill", "heal", "replace", "isolate", "join") for node in nodes]
        steps = rng.choices([*actions, "accept s0"], k=5)
        for n in range(1, len(steps) + 1):
            _, rows, *lines = program.run("whatif", FILE, " then ".join(steps[:n])).out.split("\n\n")
            reasons = first_match(r"^  why:(.*(?:\n   .*)*)", "".join(lines))
            for loss in losses_in(row_of("s0", rows)):
                verb = "lost" if loss.startswith("lost") else "may lose"
                wanted = "cop(y|ies)|without (its )?data|empty" if loss.endswith(("all", "part")) else f"{verb} (all|the|what|acknowledged) "
                if not re.search(wanted, reasons):
                    raise Miss(f"'{loss}' has no reason")


GENERATED = [*map(AllOrPart, seeds(100)), *map(EachLossHasAReason, seeds(100)),
             *map(SameWords, seeds(60)), *map(AnyWidth, seeds(10))]
