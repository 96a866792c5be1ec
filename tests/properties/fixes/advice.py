"""Follows every piece of advice for random placements of each built-in system, and asks the same question again.

The edits are made here, on a description of the file, so the program's rewriter takes no part in them.
ADVICE_SEEDS=FIRST-LAST plays other placements.
"""
import copy
import functools
import json
import os
import random
import re
import zlib
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from runner.program import Miss, Program

FILE = "random.yaml"
SYSTEMS = sorted(path.stem for path in (Path(__file__).parents[3] / "src/systems").glob("*.yaml")
                 if any(line.startswith("about:") for line in path.read_text(encoding="utf-8").splitlines()))
SYSTEMS.remove("external")  # it belongs to someone else
# Two instances in one zone are on two of its machines, and the program only proposes that for a service without data or votes.
WITHOUT_DATA = {path.stem for path in (Path(__file__).parents[3] / "src/systems").glob("*.yaml")
                if re.search(r"(?m)^data_in: none", path.read_text(encoding="utf-8"))}
LEVELS = ["region", "az", "node"]
PADDING = "# A large file is changed in memory, without its text.\n" * 700
BEYOND_PRODUCT = "FL437"

Json = dict[str, Any]


# ---- a placement, and edits of it ----

@dataclass
class Placement:
    topology: Json
    settings: dict[str, dict[str, str]]  # of each service, as YAML
    shards: dict[str, dict[str, list[Json]]]  # the members of each shard of each service
    padding: str

    def text(self) -> str:
        lines = ["faultline: 1", f"levels: {LEVELS}", f"topology: {json.dumps(self.topology)}", "services:"]
        for name, shards in self.shards.items():
            members = {"replicas": json.dumps(shards[name])} if name in shards else {"shards": json.dumps(shards)}
            lines += [f"  {name}:"] + [f"    {key}: {value}" for key, value in (members | self.settings[name]).items()]
        return "\n".join(lines) + "\n" + self.padding

    def domains(self, level: str) -> list[str]:
        found = [("", self.topology)]
        for _ in range(LEVELS.index(level) + 1):
            found = [(f"{path}/{name}", inner) for path, children in found for name, inner in children.items()]
        without_zone = [f"/{region}/{name}" for region, inner in self.topology.items() for name in inner if "-vm" in name]
        return [path for path, _ in found if path not in without_zone] + (without_zone if level == "node" else [])

    def add_domain(self, parent: str) -> str:
        children = self.topology
        for name in filter(None, parent.split("/")):
            children = children[name]
        name = f"new{len(json.dumps(self.topology))}"
        children[name] = {}
        return f"{parent}/{name}"

    def add_branch(self, parent: str) -> None:
        path = self.add_domain(parent)
        for _ in range(3 if path.count("/") < len(LEVELS) else 0):
            self.add_branch(path)

    def apply(self, edit: Json, moved: set[int]) -> None:
        """`moved` has the IDs of the members that earlier edits have moved, perhaps to where this one starts."""
        if edit["do"] == "add-service":
            system, names = re.fullmatch(r"\{system: (.*), replicas: \[(.*)\]\}", edit["value"]).groups()
            paths = {path.rsplit("/", 1)[1]: path for level in LEVELS for path in self.domains(level)}
            self.settings[edit["service"]] = {"system": system}
            self.shards[edit["service"]] = {edit["service"]: [{"at": paths[name]} for name in names.split(", ")]}
            return
        if edit["do"] == "unset":
            del self.settings[edit["service"]][edit["key"]]
            return
        if edit["do"] == "set":
            self.settings[edit["service"]].pop(edit.get("replaces", ""), None)
            self.settings[edit["service"]][edit["key"]] = edit["value"]
            return
        require(edit["shard"] in self.shards[edit["service"]], "the file has no such shard", edit)
        members = self.shards[edit["service"]][edit["shard"]]
        if edit["do"] == "remove":
            members.remove(next(member for member in members if member["at"] == edit["from"]))
            return
        require("/mail-" not in (edit.get("to") or "") or edit.get("role") in ("backup", "arbiter", "witness")
                or any("orders-db" not in member["at"] for shard in self.shards[edit["service"]].values() for member in shard),
                "that host has another job", edit)
        to = edit.get("to") or self.add_domain(edit["new_machine_in"])
        if edit["do"] == "add":
            can_have_several = to not in self.domains("node") and self.settings[edit["service"]]["system"] in WITHOUT_DATA
            require(can_have_several or all(member["at"] != to for member in members), "that replica is there already", edit)
            members.append({"at": to} | ({"role": edit["role"]} if "role" in edit else {}))
            return
        found = [member for member in members if member["at"] == edit["from"]]
        require(found, "the file has no such replica", edit)
        found.sort(key=lambda member: id(member) in moved)
        moved.add(id(found[0]))
        found[0].update({"role": edit["role"]} if edit["do"] == "role" else {"at": to})

    def after(self, edits: list[Json]) -> "Placement":
        changed = copy.deepcopy(self)
        moved: set[int] = set()
        for edit in edits:
            changed.apply(edit, moved)
        return changed


def random_requirements(rng: random.Random) -> dict[str, str]:
    found = {"survive": rng.choice(["node", "az", "az", "az", "region", "2 node", "{writes: az}", "{data: az}"])}
    for key, values in ("rto", ["20s", "5m"]), ("rpo", ["0s", "1m"]), ("spread", ["az", "{az: 2}"]):
        if rng.random() < 0.2:
            found[key] = rng.choice(values)
    return found


def give_hosts_jobs(placement: Placement) -> None:
    """Gives the machines long names. One in each zone has another job, and comes first."""
    for region, zones in placement.topology.items():
        for zone in (zone for zone in zones if "-vm" not in zone):
            names = {old: f"orders-db-prod-{old[-1]}.{zone}.example.net" for old in zones[zone]}
            zones[zone] = {name: {} for name in (f"mail-relay-1.{zone}.example.net", *names.values())}
            paths = {f"/{region}/{zone}/{old}": f"/{region}/{zone}/{new}" for old, new in names.items()}
            for member in (member for shards in placement.shards.values() for members in shards.values() for member in members):
                member["at"] = paths.get(member["at"], member["at"])


def random_placement(rng: random.Random, system: str) -> Placement:
    topology: Json = {region: {region + az: {f"{region}{az}{i}": {} for i in (1, 2, 3)} for az in "abc"[:rng.choice([2, 3, 3])]}
                      for region in ["us", "eu", "ap"][:rng.randint(1, 3)]}
    if len(topology.get("eu", {})) == 2:  # a short branch
        topology["eu"] = {f"eu-vm{i}": {} for i in (1, 2, 3)}
    placement = Placement(topology, {}, {}, PADDING if rng.random() < 0.2 else "")

    def members(level: str, n: int) -> list[Json]:
        places = sorted(placement.domains(level), key=lambda path: "-vm" not in path)[:rng.choice([4, 6, 9, 27])]
        return [{"at": place} for place in rng.sample(places, min(n, len(places)))]

    level, n = rng.choice(["node"] * 5 + ["az", "region"]), rng.choice([1, 2, 2, 3, 3, 3, 4, 5])
    placement.shards["db"] = {name: members(level, n) for name in rng.choice([["db"]] * 5 + [["p0", "p1"]])}
    placement.settings["db"] = {"system": system} | random_requirements(rng)
    if rng.random() < 0.4:
        placement.shards["app"] = {"app": members("node", 3)}
        placement.settings["app"] = {"system": "stateless", "needs": "[db]"} | random_requirements(rng)
    if zlib.crc32(placement.text().encode()) % 4 == 0:
        give_hosts_jobs(placement)
    return placement


# ---- asking ----

def require(holds: object, what: str, advice: object) -> None:
    if not holds:
        raise Miss(f"{what}: {json.dumps(advice)}")


@functools.lru_cache(64)  # many findings have the same advice
def ask(program: Program, text: str, command: str, *arguments: str, form: str = "json") -> Any:
    program.write(FILE, text)
    program.transcript = text.replace(PADDING, "# padded\n")
    _, output, errors = program.run(command, FILE, *arguments, "--format", form)
    if not output:
        raise Miss(errors)
    return json.loads(output)


def findings_of(program: Program, text: str) -> list[Json]:
    found: list[Json] = ask(program, text, "check")["files"][0]["diagnostics"]
    return found


def is_invalid(finding: Json) -> bool:
    return finding["code"].startswith("FL0") and finding["severity"] == "error"


def subject(finding: Json) -> tuple[Any, ...]:
    return finding["code"], finding.get("service"), finding.get("group")


def missed(findings: list[Json]) -> set[tuple[Any, str]]:
    """Each service here has at most one requirement of each kind."""
    return {(one.get("service"), one["code"][:3] if one["code"] < "FL3" else one["code"])
            for one in findings if one["severity"] == "error" or one["code"] == BEYOND_PRODUCT}


def require_no_harm(before: list[Json], after: list[Json], advice: object) -> None:
    require(missed(after) <= missed(before), f"it breaks {missed(after) - missed(before)}", advice)


def require_cure(finding: Json, before: list[Json], after: list[Json], advice: Json) -> None:
    require_no_harm(before, after, advice)
    left = [one for one in after if subject(one) == subject(finding)]
    had = [one for one in before if subject(one) == subject(finding)]
    require(len(left) < len(had) or advice.get("remains"), f"{finding['code']} stays", advice)


# ---- the advice of each command ----

def has_cure(program: Program, placement: Placement, finding: Json) -> bool:
    return all(any(piece["kind"] == "change" for piece in one.get("advice", []))
               for one in findings_of(program, placement.text()) if subject(one) == subject(finding))


def follow_lacks(program: Program, placement: Placement, finding: Json, advice: Json) -> None:
    """With the domains, an error must have a cure. A note may have none, since it sends nothing to another region."""
    if "lacks" not in advice or finding["severity"] == "note":
        return
    lacks = advice["lacks"]
    depth = LEVELS.index(lacks["level"])

    def grown_in(parent: str) -> Placement:
        grown = copy.deepcopy(placement)
        for _ in range(lacks["count"]):
            grown.add_branch(parent)
        return grown

    parents = [lacks["inside"]] if "inside" in lacks else placement.domains(LEVELS[depth - 1]) if depth else [""]
    require(any(has_cure(program, grown_in(parent), finding) for parent in parents), "the new domains don't help", advice)


def apply_fix(text: str, fix: Json) -> str:
    lines = text.splitlines(keepends=True)

    def offset(region: Json, end: str) -> int:
        return sum(map(len, lines[:region[end + "Line"] - 1])) + int(region[end + "Column"]) - 1

    for replacement in reversed(fix["artifactChanges"][0]["replacements"]):
        region = replacement["deletedRegion"]
        text = text[:offset(region, "start")] + replacement["insertedContent"]["text"] + text[offset(region, "end"):]
    return text


def follow_sarif(program: Program, placement: Placement, findings: list[Json]) -> None:
    for result in ask(program, placement.text(), "check", form="sarif")["runs"][0]["results"]:
        own = subject(result.get("properties", {}) | {"code": result["ruleId"]})
        alike = [finding for finding in findings if subject(finding) == own]
        finding = max(alike, key=lambda one: one["message"] in result["message"]["text"])
        first = (finding.get("advice") or [{"kind": None}])[0]
        require(("fixes" in result) == (first["kind"] == "change"), "all real changes, and only they, are fixes", first)
        for fix in result.get("fixes", []):
            require_cure(finding, findings, findings_of(program, apply_fix(placement.text(), fix)), first)


def follow_check(program: Program, placement: Placement, findings: list[Json]) -> None:
    for finding in findings:
        pieces = finding.get("advice", [])
        require(all(piece["kind"] != "accept" for piece in pieces[:-1]), "a risk is accepted first", pieces)
        for piece in pieces:
            if piece["kind"] == "lacks":
                follow_lacks(program, placement, finding, piece)
            else:
                require_cure(finding, findings, findings_of(program, placement.after(piece["edits"]).text()), piece)


def follow_suggest(program: Program, placement: Placement, findings: list[Json]) -> None:
    answer = ask(program, placement.text(), "suggest")
    moves = [move | {"do": "move", "shard": move["group"]} for move in answer["moves"]]
    moved = placement.after(moves)
    left = findings_of(program, moved.text())
    require_no_harm(findings, left, moves)
    for piece in answer.get("advice", []):
        if "edits" in piece:
            after = findings_of(program, moved.after(piece["edits"]).text())
            require_no_harm(left, after, piece)
            require(Counter(map(subject, left)) - Counter(map(subject, after)) or piece.get("remains"), "it cures nothing", piece)


def follow_can(program: Program, placement: Placement, findings: list[Json], step: list[str]) -> None:
    before = ask(program, placement.text(), "can", *step)
    told = {one["service"] for one in before["first"] if one["do"] == "hand-over"}
    for piece in before.get("advice", []):
        text = placement.after(piece.get("edits", [])).text()
        answer = ask(program, text, "can", *step, *piece.get("options", []))
        hands_over = answer["first"] and all(one["do"] == "hand-over" and one["service"] in told for one in answer["first"])
        require(answer["can"] or hands_over or piece.get("remains"), "the answer stays no", piece)
        require_no_harm(findings, findings_of(program, text), piece)


def follow_batches(program: Program, placement: Placement) -> None:
    before = ask(program, placement.text(), "batches")
    for piece in before.get("advice", []):
        left = ask(program, placement.text(), "batches", *piece["options"])["cannot"]
        require(len(left) < len(before["cannot"]), "no more can be drained", piece)
        require(bool(left) == ("remains" in piece), "something else remains", piece)


class Trial:
    why = "Advice must have the result that it promises."

    def __init__(self, system: str, seed: int) -> None:
        self.system = system
        self.name = f"advice-{system}-{seed}"

    def find_placement(self, program: Program, rng: random.Random) -> tuple[Placement, list[Json]]:
        for _ in range(100):
            placement = random_placement(rng, self.system)
            findings = findings_of(program, placement.text())
            if not any(map(is_invalid, findings)) and any(finding.get("advice") for finding in findings):
                return placement, findings
        raise Miss("no placement gets any advice")

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        placement, findings = self.find_placement(program, rng)
        follow_check(program, placement, findings)
        follow_sarif(program, placement, findings)
        follow_suggest(program, placement, findings)
        follow_batches(program, placement)
        place = rng.choice(next(iter(placement.shards["db"].values())))["at"]
        for domain in filter(None, [place, place.rpartition("/")[0]]):
            follow_can(program, placement, findings, [rng.choice(["drain", "drain", "kill"]), domain])


FIRST, LAST = map(int, os.environ.get("ADVICE_SEEDS", "0-1").split("-"))
GENERATED = [Trial(system, seed) for seed in range(FIRST, LAST + 1) for system in SYSTEMS]
