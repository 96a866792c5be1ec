"""The summary of `check` accounts for its final count, and agrees with the table of all failures."""
import json
import random
import re

from level_table import FILE, in_capitals, random_placement, read_table, without_limit
from runner.program import Miss, Program, seeds


def expect(holds, what):
    if not holds:
        raise Miss(what)


def read_rows(text):
    """A row has its failures and rules, without the limits beside them. Folded rows have a count as their name."""
    rows = re.findall(r"(?m)^  ([✓✕?]) (\d+ more|\S+) +(.*?)  +(.*)", text)
    return [(mark, name, [one for one in required.split(", ") if not re.match("r[pt]o ", one)], worst)
            for mark, name, required, worst in rows]


def count(rows):
    return sum(int(name.split()[0]) if name.endswith(" more") else len(required) for _, name, required, _ in rows)


class Summary:
    why = "Each requirement has a line or is folded as met, and a total loss outside them is named."

    def __init__(self, seed):
        self.seed = seed
        self.name = f"requirement-summary-{seed}"

    def placement(self):
        rng = random.Random(self.seed)
        file = json.loads(random_placement(rng))
        for service in file["services"].values():
            service["survive"] = rng.choice([["node"], ["dc"], ["node", "dc"], ["2 node"], ["node", "shared"]])
            service |= rng.choice([{}, {"anti_affinity": "dc"}, {"rpo": "1m"}, {"rpo": "2s", "rto": "1m"}, {"may_lose": "all"}])
        return file

    def check(self, program: Program) -> None:
        file = self.placement()
        program.write(FILE, json.dumps(file))
        text, verbose = (program.run("check", FILE, *more).out for more in ([], ["--verbose"]))
        rows, all_rows, cells = read_rows(text), read_rows(verbose), read_table(verbose)
        total = sum(len(service["survive"]) + ("anti_affinity" in service) for service in file["services"].values())
        expect(count(rows) == count(all_rows) == total, "the lines don't add up")
        expect(any(row[0] == "✕" for row in rows) == ("missed" in text.splitlines()[-1]), "the marks disagree with the last line")
        expect([row for row in rows if row[0] != "✓"] == [row for row in all_rows if row[0] != "✓"], "a miss is folded")
        expect(rows == sorted(rows, key=lambda row: "✕?✓".index(row[0])), "misses and doubts aren't first")
        for mark, name, required, worst in all_rows:
            expect(not re.search("[A-Z]{4}", worst), "a forecast has capitals")
            for level in {"node", "dc"} & set(required) if mark == "✓" and "elsewhere" not in worst else []:
                expect(without_limit(" ".join(in_capitals(worst).split())) == cells[name, level][2:], f"{name} differs at {level}")
        rest = "".join(re.findall(r"(?m)^  other risks:(.*(?:\n   .*)*)", text))
        losses = "".join(line for line in rest.splitlines() if "may lose" in line)
        for name, service in file["services"].items():
            others = {"dc", "shared"} - set(service["survive"])
            is_wiped = "may_lose" not in service and any(re.search("all|part", cells[name, level]) for level in others)
            expect(bool(re.search(rf"\b{name}\b", losses)) == is_wiped, f"the total loss of {name} is misreported")


class OneScreen:
    name = "requirement-summary-one-screen"
    why = "Fifteen services that pass fit on a screen, and the folded ones still show their loss."

    def check(self, program: Program) -> None:
        for n in 15, 40:
            service = {"system": "multi-master", "replicas": ["a", "b", "c"], "anti_affinity": "zone", "survive": ["zone"],
                       "lag": "1s", "rpo": "1m"}
            program.write(FILE, json.dumps({"faultline": 1, "levels": ["zone"], "topology": ["a", "b", "c"],
                                            "services": {f"s{i}": service for i in range(n)}}))
            text = program.run("check", FILE).out
            expect(len(text.splitlines()) < 24 and count(read_rows(text)) == 2 * n, "it doesn't fit")
            expect(("up to 1 s" in read_rows(text)[-1][3]) == (n == 40), "the folded line has the wrong loss")


CASES = [OneScreen()]
GENERATED = [*map(Summary, seeds(30))]
