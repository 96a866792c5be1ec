"""The expectations that `make accept` writes: whole outputs, facts, mentions and single phrases."""
import difflib
import json
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from . import facts
from .program import Miss, Program, Result

KEYS = {"stdout", "stderr", "facts", "mentions", "says"}
INVISIBLE = re.compile("[\0-\x08\x0b-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufeff\ufffe\uffff]")


class Outdated(NamedTuple):
    key: str
    text: str  # to record instead
    reason: str = "differs"


def visible(text: str) -> str:
    """Writes control characters as ‹1b›, which differs from the program's own escapes."""
    return INVISIBLE.sub(lambda found: f"‹{ord(found[0]):02x}›", text)


def difference(old: str, new: str) -> str:
    lines = difflib.unified_diff(old.split("\n"), new.split("\n"), lineterm="", n=1)
    return "\n".join(list(lines)[2:])


def with_format(arguments: list[str], name: str) -> list[str]:
    end = arguments.index("--") if "--" in arguments else len(arguments)
    return [*arguments[:end], "--format", name, *arguments[end:]]


def _document(program: Program, arguments: list[str], step: dict[str, Any], result: Result) -> Any:
    """Returns the answer as JSON, or None if the command has none. That can take a second run."""
    if "run" not in step or not arguments or not facts.has_json(arguments[0]):
        return None
    if result.out.startswith("{"):
        return json.loads(result.out)
    second = program.spawn([program.path, *with_format(arguments, "json")], step.get("stdin"))
    if second.status != result.status:
        raise Miss(f"with --format json, the exit status is {second.status}\n{second.err}")
    return json.loads(second.out or "null")


def phrases_of(result: Result) -> list[str]:
    """Returns the sentences and cells of a text, without labels and positions."""
    text = re.sub(r"(?m)^ *\d* \|.*|^.*\[FL[FL\d, ]+\] |^ *= \w+: ", "", visible(facts.prose_of(result)))
    return [phrase.strip() for phrase in re.split(r"\n|  +", text) if phrase.strip()]


def _reworded(says: str, result: Result) -> str:
    """Replaces each phrase that is gone by the most similar one."""
    text = " ".join(visible(result.out + result.err).split())
    lines = []
    for line in says.splitlines():
        lines += [line] if " ".join(line.split()) in text else difflib.get_close_matches(line, phrases_of(result), 1, 0)
    return "".join(line + "\n" for line in dict.fromkeys(lines))


def outdated(program: Program, arguments: list[str], step: dict[str, Any], result: Result) -> Iterator[Outdated]:
    """Yields the keys of a step that don't hold, or have no value yet."""
    if "stdout" in step or "stderr" in step:
        for key, text in ("stdout", visible(result.out)), ("stderr", visible(result.err)):
            if step.get(key, "") != text:
                yield Outdated(key, text)
    document = _document(program, arguments, step, result) if "facts" in step else None
    if "facts" in step:
        text = visible(facts.facts_of("".join(arguments[:1]), result, document))
        if not text:
            raise Miss("this output has no facts to record; use 'text' or 'stdout'")
        if text != step["facts"]:
            yield Outdated("facts", text)
    if "mentions" in step:
        missing = facts.unmentioned(step["mentions"] or "", result)
        if missing or step["mentions"] is None:
            yield Outdated("mentions", facts.mentions_of(result, document), f"has what the text lacks: {' '.join(missing)}")
    if "says" in step:
        text = _reworded(step["says"] or "\n".join(phrases_of(result)), result)
        if text.splitlines() != (step["says"] or "").splitlines():
            yield Outdated("says", text)
