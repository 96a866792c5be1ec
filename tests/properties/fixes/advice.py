"""Follows every piece of advice for random placements of each built-in system, and asks the same question again.

ADVICE_SEEDS=FIRST-LAST plays other placements.
"""
import copy
import functools
import json
import os
import random
from collections import Counter
from typing import Any

from properties.fixes.placements import LEVELS, PADDING, SYSTEMS, Json, Mix, Placement, random_placement, require
from runner.program import Miss, Program

FILE = "random.yaml"
BEYOND_PRODUCT = "FL437"
ONE_SYSTEM = Mix(["stateless"], (1, 2), regions=(1, 2, 3), needs=1, is_odd=True)  # it comes first, and an app may need it


# ---- asking ----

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
    planned: list[Json] = []  # the edits of the changes so far
    earlier: list[Json] = []  # the same without the last entry, which an alternative replaces
    for piece in answer.get("advice", []):
        if not piece.get("is_alternative"):
            earlier = planned
        new = [edit for edit in piece.get("edits", []) if edit not in earlier]
        if new:
            before, after = (findings_of(program, moved.after(edits).text()) for edits in (earlier, earlier + new))
            require_no_harm(before, after, piece)
            require(Counter(map(subject, before)) - Counter(map(subject, after)) or piece.get("remains"), "it cures nothing", piece)
        if piece["kind"] == "change" and not piece.get("is_alternative"):
            planned = earlier + new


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
            placement = random_placement(rng, ONE_SYSTEM, self.system)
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
