"""`check` names the same assumptions for one file, for several files, and in JSON."""
import json
import re

from runner.program import TOP, Miss, Program

BY_HAND = """faultline: 1
levels: [zone]
topology: [a, b, c]
services:
  files: {system: single, survive: [zone], rpo: 2h, rto: 8h, restore: 4h, replicas: [a, {at: b, role: backup, every: 1h}]}
  db: {system: postgres-streaming, survive: [zone], rpo: 1m, rto: 1h, replicas: [a, b]}
  votes: {survive: [zone], replicas: [a, b, c]}
  git: {system: gitaly, like: raft, survive: [zone], replicas: [a, b, c], cache: 3}
"""
OTHER = "faultline: 1\ntopology: [a]\n"


def assumed_lines(text: str) -> list[str]:
    """Returns the lines below `assumes` and `risk`, without the name of the file."""
    blocks = re.findall(r"(?m)^  (?:assumes|risk): +(.*(?:\n    .*)*)", text)
    return sorted(line.strip().removeprefix("p.yaml").strip() for block in blocks for line in block.splitlines())


class File:
    why = "A second file, or JSON, dropped four of six assumptions."

    def __init__(self, name: str, text: str, least: int = 0) -> None:
        self.name, self.text, self.least = f"same-assumptions-{name}", text, least

    def check(self, program: Program) -> None:
        program.write("p.yaml", self.text)
        program.write("other.yaml", OTHER)
        alone, together = (assumed_lines(program.run("check", "p.yaml", *more).out) for more in ([], ["other.yaml"]))
        listed = json.loads(program.run("check", "p.yaml", "--format", "json").out)["files"][0].get("assumes", [])
        if len(alone) < self.least:
            raise Miss(f"it only assumes {alone}")
        if alone != together and not any(re.fullmatch(r"and \d+ more", line) for line in together):
            raise Miss(f"alone, it assumes {alone}, and with another file {together}")
        for line in alone:
            if not any(is_in_line(entry, line) for entry in listed):
                raise Miss(f"JSON lacks '{line}'")
        verbose = " ".join(program.run("check", "p.yaml", "--verbose").out.split())
        for entry in listed:
            if not (entry["id"] in verbose if re.fullmatch(r"FL\d+", entry["id"]) else is_in_line(entry, verbose)):
                raise Miss(f"the text lacks {entry}")


def is_in_line(entry: dict[str, str], line: str) -> bool:
    """A line can name more services than one entry, or only count some."""
    if entry["id"] == "pattern":
        return "a pattern fits" in line
    if entry["id"].endswith("copies") and "has a copy" in line:
        return True
    if "service" not in entry:
        return entry["text"] in line
    return all(part in line for part in entry["text"].split(entry["service"]))


EXAMPLES = [path for path in sorted(TOP.glob("topologies/**/*.yaml"))
            if re.search(r"(?m)^ .*\bsurvive:", text := path.read_text(encoding="utf-8")) and not re.search("include:|from:", text)]
CASES = [File("by-hand", BY_HAND, 5)]
SWEEP = [File(f"{path.parent.name}-{path.stem}", path.read_text(encoding="utf-8")) for path in EXAMPLES]
