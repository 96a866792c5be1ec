"""The table of `check`: each cell is the worst `whatif` at its level, and a company fits on a screen."""
import itertools
import json
import random
import re
from pathlib import Path
from typing import Any

from runner.program import Miss, Program, check_text, seeds

HERE = Path(__file__).parent.parent
FILE = "table.yaml"
SITES = {site: [site[0] + str(i) for i in (1, 2)] for site in ("east", "west", "north")}
NODES = [node for nodes in SITES.values() for node in nodes]
LEVELS = {"node": NODES, "dc": list(SITES), "shared": ["feed"]}
SYSTEMS = """etcd zookeeper patroni postgres-patroni-sync postgres-patroni-strict primary-standby redis-sentinel galera
mongodb kafka cassandra multi-master mysql-semisync stateless stateless load-balancer keepalived single""".split()
SECONDS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600}
TIME = r"(?:[\d.]+ (?:ms|s|min|h)\b ?)+"
WORKS = ("yes", "partial")

Shard = dict[str, Any]


def random_placement(rng: random.Random) -> str:
    services: dict[str, Any] = {}
    for name in "abcde"[:rng.randint(2, 5)]:
        service: dict[str, Any] = {"system": rng.choice(SYSTEMS)}
        if rng.random() < 0.25:
            service["shards"] = {f"{name}{i}": rng.sample(NODES, 3) for i in range(3)}
        else:
            service["replicas"] = rng.sample(NODES, rng.choice([2, 3, 3, 5]))
        if services and rng.random() < 0.6:
            service["needs"] = {rng.choice(sorted(services)): rng.choice(["pass", "pass", "freeze", "read-only", "down"])}
        if rng.random() < 0.5:
            service["survive"] = [rng.choice(["node", "dc"])]
        services[name] = service
    return json.dumps({"faultline": 1, "levels": ["dc", "node"], "topology": SITES,
                       "shared": {"feed": {"members": rng.sample(NODES, 2)}}, "services": services})


def read_folded_levels(rows: list[list[str]]) -> dict[tuple[str, str], str]:
    cells: dict[tuple[str, str], str] = {}
    service = levels = ""
    for name, named_levels, result in rows:
        service, levels = name or service, named_levels or levels
        for marked in levels.split(", "):
            mark, _, level = marked.rpartition(" ")
            cells[service, level] = f"{mark if named_levels else cells[service, level]} {result}".strip()
    return cells


def read_level_columns(levels: list[str], rows: list[list[str]]) -> dict[tuple[str, str], str]:
    cells: dict[tuple[str, str], str] = {}
    service = ""
    for name, *texts in rows:
        service = name or service
        for merged, text in zip(levels, texts):
            for level in merged.split(", ") if text else []:
                cells[service, level] = text if name else f"{cells[service, level]}, {text}"
    return cells


def without_limit(text: str) -> str:
    """Requires each span of writes to read as a limit, and drops those words, which depend on the width."""
    if bare := re.search(r"(?i)(may lose|lost) \d", text):
        raise Miss(f"'{bare[0]}' doesn't read as a limit")
    return re.sub("(?i)(may lose |lost )(up to |≤)", r"\1", text)


def in_capitals(text: str) -> str:
    """Turns the words of a forecast into those that `whatif` has for the same result."""
    words = r"\b(down|waits( for)?|stale|read-only|no reads|some (requests )?fail|split brain|cut off)\b"
    return re.sub(words, lambda found: found[0].upper(), text).replace("would lose", "LOST      ")


def read_table(text: str) -> dict[tuple[str, str], str]:
    """Returns the cells by service and level, each with its mark and on one line."""
    text = in_capitals(text)
    table = re.search(r"^(.*  If one fails.*)\n((?:.+\n)+)", text, re.MULTILINE)
    if not table:
        raise Miss("there is no table")
    titles = list(re.finditer(r"\S+( \S+)*", table[1]))
    starts = [title.start() - len("✓ ") for title in titles]
    rows = [[without_limit(" ".join(line[start:end].strip(" └").split())) for start, end in zip(starts, [*starts[1:], len(line)])]
            for line in table[2].splitlines()]
    for i, line in reversed(list(enumerate(table[2].splitlines()))):
        if re.fullmatch(r"[ └]*\S+(, \S+)* and \S+", line):  # many names have a line of their own
            rows[i:i + 2] = [[line.strip(" └"), *rows[i + 1][1:]]]
    cells = read_folded_levels(rows) if titles[0][0] == "Service" else read_level_columns([title[0] for title in titles[1:]], rows)
    return {(name, level): cell for (names, level), cell in cells.items() for name in re.split(", | and ", names)}


def seconds_after(prefix: str, cell: str) -> float:
    found = re.search(f"{prefix}({TIME})", cell)
    return sum(float(n) * SECONDS[unit] for n, unit in re.findall(r"([\d.]+) (\w+)", found[1] if found else ""))


def words_for_outage(shard: Shard) -> str:
    if shard["writes"] in WORKS:
        return "NO READS" if shard["reads"] == "no" else "STALE READ-ONLY"
    return {"no": "DOWN", "stale": "STALE READ-ONLY"}.get(shard["reads"], "READ-ONLY")


def has_worst_loss(cell: str, shards: list[Shard]) -> bool:
    if ("LOST" in cell) != any(shard["permanent_loss"] for shard in shards):
        return False
    if any(shard["data"] == "lost" for shard in shards):
        return bool(re.search("(lose|LOST) (all|part)", cell))
    amounts = [shard["rpo_s"] for shard in shards if shard["data"] != "safe"]
    if None in amounts:
        return "may lose writes" in cell or "LOST writes" in cell
    largest = max(seconds_after("may lose ", cell), seconds_after("LOST ", cell))
    return largest == max(amounts, default=0) and not re.search("all|part|writes", cell)


def is_worst(cell: str, shards: list[Shard], has_needs: bool) -> bool:
    outages = {words_for_outage(shard) for shard in shards if shard["writes"] not in WORKS or shard["reads"] not in WORKS}
    requests = cell.split(", ")[0]
    if not has_worst_loss(cell, shards):
        return False
    if outages and has_needs:
        return requests in outages or cell.startswith("WAITS")
    if outages:
        return requests == min(outages, key=["DOWN", "NO READS", "STALE READ-ONLY", "READ-ONLY"].index)
    if any("partial" in (shard["writes"], shard["reads"]) for shard in shards):
        return cell.removeprefix("runs elsewhere, ").startswith("SOME")
    pause = max(shard["rto_s"] for shard in shards)
    if not pause and all(shard["data"] == "safe" for shard in shards):
        return cell == "ok"
    return seconds_after("pauses ", cell) == pause


def try_failures(program: Program, placement: str, places: list[str]) -> list[Shard]:
    program.write(FILE, placement)
    return [shard for place in places
            for shard in json.loads(program.run("whatif", FILE, "kill", place, "-f", "json")[1])["groups"]]


def with_each_choice_of_roles(placement: str) -> set[str]:
    """Puts each pair of Patroni's members first, as its primary and its synchronous standby."""
    found = set()
    for pair in itertools.permutations(NODES, 2):
        file = json.loads(placement)
        for service in file["services"].values():
            if service["system"].startswith("postgres-patroni-"):
                for members in service.get("shards", {"": service.get("replicas")}).values():
                    members.sort(key=[*pair, *NODES].index)
        found.add(json.dumps(file))
    return found


class Cells:
    why = "Each cell has the worst single failure at its level, with the worst roles."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"level-table-{seed}"

    def check(self, program: Program) -> None:
        placement = random_placement(random.Random(self.seed))
        program.write(FILE, placement)
        text = program.run("check", FILE, "--verbose")[1]
        cells = read_table(text)
        for level, places in LEVELS.items():
            merged = re.search(rf"If one fails.*  ((?:\w+, )*{level}(?:, \w+)*)", text)
            column = set(merged[1].split(", ") if merged else [level])
            shards = try_failures(program, placement, places)
            program.transcript = f"{placement}\n{text}"
            for name, service in json.loads(placement)["services"].items():
                cell = cells[name, level]
                own = [s for s in shards if s["service"] == name]
                if not is_worst(cell.lstrip("✓✕? "), own, "needs" in service):  # other roles take much longer to try
                    own += [s for other in with_each_choice_of_roles(placement)
                            for s in try_failures(program, other, places) if s["service"] == name]
                if not is_worst(cell.lstrip("✓✕? "), own, "needs" in service):
                    raise Miss(f"whatif disagrees with '{cell}' for {name} at {level}")
                if cell[0] != "?" and (cell[0] in "✓✕") != bool(column & set(service.get("survive", []))):
                    raise Miss(f"{name} has the wrong mark at {level}")
                if cell[0] == "✓" and re.search("lose|LOST|DOWN|READ|WRITES|WAITS", cell):
                    raise Miss(f"{name} meets '{level}' with '{cell}'")


class Company:
    why = "The table of a dozen services fits into 80 columns and 24 lines."

    def __init__(self, path: Path) -> None:
        self.path = path
        self.name = f"level-table-of-{path.stem}"

    def check(self, program: Program) -> None:
        program.write(FILE, self.path.read_text(encoding="utf-8"))
        text = program.run("check", FILE)[1]
        tables = [part.splitlines() for part in text.split("\n\n") if re.search("  (If one fails|Requirement|No 'survive') ", part)]
        if not tables and "  met: " not in text:
            raise Miss("neither a table nor a count says what is met")
        for table in tables:
            if max(map(len, table)) > 80:
                raise Miss("the table is too wide")
            if len(table) > 24:
                raise Miss("the table leaves the screen")


class ZoneOptions:
    name = "level-table-zone-options"
    why = "For each product in the manual, silence is a doubt, and the key settles it either way."

    def check(self, program: Program) -> None:
        manual = (HERE / "../../docs/reference/product-settings.md").read_text(encoding="utf-8")
        rows = re.findall(r"^\| (.*) \| `(\w+): (.*)` \| `(.*)` \|$", manual, re.MULTILINE)
        if not rows:
            raise Miss("the manual lists no keys")
        for products, key, several, one in rows:
            for product in re.findall("`(.*?)`", products):
                for setting, mark in ("", "?"), (f"{key}: {several}", "✓"), (f"{key}: {one}", "✕"):
                    program.transcript = f"{product} {setting}\n"
                    program.write(FILE, "faultline: 1\nlevels: [region, zone]\ntopology: {us: [a, b, c]}\nservices:\n"
                                  f"  db: {{system: {product}, replicas: [us], survive: {{writes: [zone]}}, {setting}}}\n")
                    check_text(program.run("check", FILE, "--verbose")[1], [rf"\n  [{mark}] db "], [])


CASES = [ZoneOptions()]
GENERATED = [*map(Cells, seeds(100))]
SWEEP = [*map(Company, sorted(HERE.parent.glob("fixtures/companies/*.yaml")))]
