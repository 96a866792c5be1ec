"""The summary of `check` accounts for its final count, and agrees with the table of all failures."""
import json
import random
import re

from properties.reports.level_table import FILE, in_capitals, random_placement, read_table, without_limit
from runner.program import Miss, Program, seeds


def expect(holds, what):
    if not holds:
        raise Miss(what)


def read_rows(text):
    """Returns a row for each service. It has its failures and rules, without the limits beside them."""
    rows = re.findall(r"(?m)^  ([✓✕?]) (\S+(?: \S+)*)\s\s+(.*?)  +(.*)", text)
    return [(mark, name, [one for one in required.split(", ") if not re.match("r[pt]o ", one)], worst)
            for mark, names, required, worst in rows for name in re.split(", | and ", names)]


def count(rows):
    return sum(len(required) for _, _, required, _ in rows)


def is_plain(row):
    return row[0] == "✓" and re.fullmatch(r"met|ok|(runs for clients elsewhere, )?pauses [^,]*", row[3])


class Summary:
    why = "Each requirement has a finding or a row, or is counted as met, and a total loss outside them is named."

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
        missed = {name for mark, name, _, _ in all_rows if mark == "✕"}
        findings = "".join(re.findall(r"(?m)^table.yaml:.*: (?:error|warning).*|= also .*", text))
        plain = [row for row in all_rows if is_plain(row)]
        expect(count(all_rows) == total, "the lines don't add up")
        blamed = re.search(r"missed \((.*?)\)", text.splitlines()[-1])
        expect(missed == set(re.findall(r"\b[a-e]\b", blamed[1] if blamed else "")), "the marks disagree with the last line")
        for row in all_rows:
            has_finding = row[0] != "✓" and re.search(rf"'{row[1]}\d?'|also .*\b{row[1]}\b", findings)
            expect(row in rows or has_finding or row in plain, f"{row} is hidden")
        for mark, name, _, _ in rows:  # FL206 is a warning, and doesn't name a loss
            expect(mark != "✕" or f"warning[FL206] '{name}" in text, "a row repeats an error")
        if missed or len(plain) > 8:
            expect(bool(plain) <= ("  met: " in text) and not any(row in rows for row in plain), "plain passes aren't counted")
        else:
            expect(all(row in rows for row in plain), "a plain pass has no row")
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
    why = "Fifteen services that pass fit on a screen, and each is named with its loss."

    def check(self, program: Program) -> None:
        for n in 15, 40:
            service = {"system": "multi-master", "replicas": ["a", "b", "c"], "anti_affinity": "zone", "survive": ["zone"],
                       "lag": "1s", "rpo": "1m"}
            program.write(FILE, json.dumps({"faultline": 1, "levels": ["zone"], "topology": ["a", "b", "c"],
                                            "services": {f"s{i}": service for i in range(n)}}))
            text = program.run("check", FILE).out
            expect(len(text.splitlines()) < 24 and f"{n} services" in text, "it doesn't fit")
            expect([name for _, name, _, worst in read_rows(text) if "up to 1 s" in worst] == [f"s{i}" for i in range(n)], "a loss is hidden")


CASES = [OneScreen()]
GENERATED = [*map(Summary, seeds(30))]
