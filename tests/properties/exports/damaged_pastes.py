"""Tests that a damaged paste never looks healthier than the whole export.

Clips the lines of each sample, cuts it inside a line, or repeats its rows. No "no" of `can` may then become a yes, and no
failure of `check` a pass, unless the tool could have printed what remains. FAULTLINE_CASES=1000 sets how many
kinds of damage each sample gets, and FAULTLINE_SEED=7 which ones they are.
"""
import functools
import itertools
import json
import os
import random
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple, Optional

import yaml

from properties.exports.export_damage import Damage, damage
from properties.exports.export_samples import read_other_formats, read_samples
from properties.exports.export_weakenings import split_json
from runner.program import TOP, Miss, Program
from runner.yaml_files import Loader

Files = dict[str, str]

USUAL_CASES = 26  # for each sample
JSON_CASES = 6    # for a sample that has no other text


class Exemption(NamedTuple):
    """A row of the table in the reference."""
    format: str
    field: str
    output: str   # matches the whole export
    remains: str  # matches all of a shortened line
    example: tuple[str, str, str]  # a sample, one of its files, and the damage that makes it look healthier


# Tabs count as spaces in `remains`.
EXEMPTIONS = [
    Exemption("CSV", "the last cells of a line, and a list of replicas", r"\A(node|group|service|shard)\b.*,", ".*",
              ("csv-wide.csv", "wide.csv", "ends in line 2 after 'a,n1|n2'")),
    Exemption("Consul, `members`", "`DC`, `Partition` or `Segment`, at the end of a row", r":830[12] +alive ",
              r"\S+ \S+ [a-z]+ (server|client) \S+ \d( \S+){1,3}",
              ("consul-tables-grep.txt", "grep.txt", "2 paris defaul'")),
    Exemption("Elasticsearch, `_cat/shards`", "the name of a node, or the column after it", r"\bSTARTED\b",
              r"\S+ \d+ [pr] (STARTED \d+ \S+b [\d.]+|INITIALIZING( [\d.]+)?) [^\d\s]\S*( \w+)?",
              ("elasticsearch-shards.txt", "shards.txt", "10.5.0.1 os-'")),
    Exemption("Galera, `wsrep_cluster_address`", "the list of addresses", "gcomm://",
              r"wsrep_cluster_address gcomm://\S*",
              ("galera-1", "address.txt", "gcomm://n1,n2'")),
    Exemption("Kafka, `kafka-topics --describe`", "`Configs`, before a setting or inside of its value", "PartitionCount:",
              r"Topic: .* Configs:( \S*(=[^,=]*|,delete))?",
              ("damaged-topics.txt", "topics.txt", "is clipped at 105 columns")),
    Exemption("MySQL, rows printed with `\\G`", "the last value of the first row", r"1\. row \*",
              r"MEMBER_COMMUNICATION_STACK: \w+",
              ("mysql-shell-vertical.txt", "vertical.txt", "STACK: XCo'")),
    Exemption("Patroni, `list` without a frame", "the columns after `State`, if their headings are missing, too", "Lag in MB",
              r"(Cluster Member Host Role State( TL)?|.* (Leader running|Replica streaming)( \d+)?)",
              ("damaged-standbys.txt", "standbys.txt", "is clipped at 49 columns")),
    Exemption("PostgreSQL, `psql`", "the columns after `status`, if their headings are missing, too", r"\| sender_host \| +status +\|",
              r".* \| status|[-+]+|[^|]+ \| [tf] \|[^|]*\|[^|]*",
              ("postgres-elm-1.txt", "elm-1.txt", "is clipped at 51 columns")),
]


def is_exempt(whole: str, harm: Damage) -> bool:
    rules = [rule for rule in EXEMPTIONS if re.search(rule.output, whole, re.M)]
    return bool(harm.remains) and all(any(re.fullmatch(rule.remains, " ".join(line.split())) for rule in rules) for line in harm.remains)


class Exports:
    """Files in the directory of a test, and what the program says about them."""

    def __init__(self, program: Program, folder: str, files: Files) -> None:
        self.program, self.files = program, files
        self.folder = folder
        for name, text in files.items():
            program.write(os.path.join(folder, name), text)

    def run(self, command: str, *arguments: str) -> tuple[int, str]:
        return self.program.run(command, *(os.path.join(self.folder, name) for name in self.files), *arguments)[:2]

    def imported(self) -> str:
        """Returns "" if the files are refused."""
        status, out = self.run("import")
        return "" if status else out

    @functools.cached_property
    def placement(self) -> Optional[dict[str, Any]]:
        text = self.imported()
        return {**yaml.load(text, Loader), "title": ""} if text else None

    @functools.cached_property
    def passes(self) -> bool:
        return self.run("check", "--fail-on", "warning")[0] == 0

    @functools.cached_property
    def answers(self) -> dict[tuple[str, ...], bool]:
        """Whether each machine can be drained, by the arguments for `can`, with and without room for another failure."""
        answers = {}
        for headroom in "0", "1":
            result = json.loads(self.run("batches", "--headroom", headroom, "--format", "json")[1] or "{}")
            paths = {**{row["domain"]: False for row in result.get("cannot", ())},
                     **{path: True for batch in result.get("batches", ()) for path in batch["domains"]}}
            answers.update({("drain", path.rsplit("/", 1)[1], "--headroom", headroom): can for path, can in paths.items()})
        return answers

    def can(self, question: tuple[str, ...]) -> bool:
        return self.run("can", *question, "--format", "json")[0] == 0


def doubts_everything(placement: dict[str, Any], whole: dict[str, Any]) -> bool:
    """Unseen shards on all machines allow no yes and no pass, as tests/cli/import/damaged.yaml shows."""
    return any(doubt["reading"] == "more" and "machines" not in doubt and name not in whole.get("doubts", ())
               for name, doubt in placement.get("doubts", {}).items())


def find_improvement(whole: Exports, damaged: Exports) -> Optional[str]:
    assert whole.placement
    if not damaged.placement or damaged.placement == whole.placement or doubts_everything(damaged.placement, whole.placement):
        return None
    for question in (question for question, can in whole.answers.items() if not can):
        if damaged.answers.get(question) and damaged.can(question) and not whole.can(question):
            return f"the no to '{' '.join(question)}' becomes a yes"
    return "the failure becomes a pass" if not whole.passes and damaged.passes else None


def shuffled_damage(files: Files, rng: random.Random) -> Iterator[tuple[str, Damage]]:
    """Takes turns between files and ways. Damage that is like one before comes last."""
    groups: dict[tuple[str, str], dict[str, list[Damage]]] = defaultdict(lambda: defaultdict(list))
    for name, text in files.items():
        for harm in damage(text):
            groups[name, harm.way][harm.kind].append(harm)

    def take_turns(lists: list[list[Any]]) -> list[Any]:
        return [one for turn in itertools.zip_longest(*rng.sample(lists, len(lists))) for one in turn if one]

    return iter(take_turns([[(name, harm) for harm in take_turns([rng.sample(alike, len(alike)) for alike in kinds.values()])]
                            for (name, _), kinds in groups.items()]))


@dataclass
class DamageCase:
    name: str
    files: Files
    why: str = "A damaged paste never looks healthier, and a whole one needs no final line break."

    def check(self, program: Program) -> None:
        whole = Exports(program, "whole", self.files)
        unterminated = Exports(program, "paste", {name: text.rstrip("\n") for name, text in self.files.items()})
        if not whole.placement or unterminated.placement != whole.placement:
            raise Miss("the sample is refused, or is read otherwise without its final line breaks")
        rng = random.Random(f"{os.environ.get('FAULTLINE_SEED') or 1} {self.name}")
        for name, harm in itertools.islice(shuffled_damage(self.files, rng), self.number_of_cases()):
            if is_exempt(self.files[name], harm):
                continue
            program.transcript = ""
            if found := find_improvement(whole, Exports(program, "paste", {**self.files, name: harm.text})):
                raise Miss(f"{found} if {name} {harm.what}")

    def number_of_cases(self) -> int:
        """A percentage doesn't apply, because the runner takes a share of the samples."""
        wanted = os.environ.get("FAULTLINE_CASES", "")
        is_json = all(split_json(text) or not text for text in self.files.values())
        return int(wanted) if wanted.isdigit() else JSON_CASES if is_json else USUAL_CASES


class ExemptionsCase:
    name = "damage-exemptions"
    why = "The reference lists exactly the exemptions from the law, and each of them is needed."

    def check(self, program: Program) -> None:
        section = (TOP / "docs/reference/sources.md").read_text().split("\n## Damaged pastes\n")[1].split("\n## ")[0]
        listed = re.findall(r"(?m)^\| (.*) \| (.*) \|$", section.split("| Format | Field |\n")[1])
        if listed != [(rule.format, rule.field) for rule in EXEMPTIONS]:
            raise Miss(f"the reference lists other exemptions: {listed}")
        for rule in EXEMPTIONS:
            sample, name, what = rule.example
            files = SAMPLES[sample]
            harm = next(harm for harm in damage(files[name]) if harm.what.endswith(what))
            damaged = Exports(program, "paste", {**files, name: harm.text})
            if not is_exempt(files[name], harm) or not find_improvement(Exports(program, "whole", files), damaged):
                raise Miss(f"the example for {rule.format} doesn't need the exemption")


SAMPLES = {**{sample.name: sample.files for sample in read_samples()}, **read_other_formats()}
CASES = [ExemptionsCase()]
SWEEP = [DamageCase(f"damage-{name}", files) for name, files in SAMPLES.items()]
