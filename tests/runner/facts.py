"""Reduces an answer to what a rewording leaves alone: the values in its JSON, and the names and numbers in its text."""
import collections
import functools
import json
import re
from collections.abc import Iterator
from typing import Any

from .fast_yaml import parse_yaml
from .program import TESTS, Result

WIDTH = 130
VERDICT = re.compile(r"(?m)^(yes|no|can't tell|outage|no outage|passed|failed):.*")
MESSAGE = re.compile(r"(?m)(?:^|: )(error|warning|note)(?:\[(FL[FL\d, ]+)\]|(?=:))")
# Quoted input, the positions of findings, and the lines that nearly every answer has
ROUTINE = re.compile(r"(?m)^ *\d* \|.*|^\S+:\d+:\d+: |\[FL[FL\d, ]+\]|^  (?:more|assumes): .*(?:\n {5}.*)*|^# faultline .*")
PROSE_IN_PLACEMENT = re.compile(r"(?m)(?:^| +)# .*|^    (?:text|fix): .*")
WORD = re.compile(r"\d[\d.,]*(?: (?:us|ms|s|min|h|[kMGTP]i?B)\b|%)|\w+(?:[-.]\w+|,\d{3})*")
# Names in tests that the program's sentences also use as words
ORDINARY = set("""a all backup both cluster copy data down first host is it leader manual new no node of old on one other primary
quorum rack region replica second server service shard site standby the three to two up witness zone""".split())


def list_messages(text: str) -> list[str]:
    """Returns "error[FL202]" for each code, also where several share a line."""
    return [f"{severity}[{code}]" if code else severity
            for severity, codes in MESSAGE.findall(text) for code in codes.split(", ")]


@functools.cache
def _members() -> dict[str, set[str]]:
    return {command: set(keys.split()) for command, keys in parse_yaml((TESTS / "runner/fact_keys.yaml").read_bytes()).items()}


def has_json(command: str) -> bool:
    return command in _members()


def _pruned(value: Any, keys: set[str], path: tuple[str, ...] = ("",)) -> Any:
    """Keeps the members that are facts, unless they are false or empty."""
    if isinstance(value, list):
        return [_pruned(element, keys, path) for element in value]
    if not isinstance(value, dict):
        return value
    takes_all = any(f"{outer}.*" in keys for outer in path)
    members = {key: _pruned(member, keys, (*path, key)) for key, member in value.items()
               if (takes_all or key in keys) and f"-{path[-1]}.{key}" not in keys}
    return {key: member for key, member in members.items() if member is not False and member not in ([], {})}


def _inline(value: Any) -> str:
    if isinstance(value, dict):
        return "{" + " ".join(f"{key}={_inline(member)}" for key, member in value.items()) + "}"
    if isinstance(value, list):
        return ",".join(map(_inline, value))
    if isinstance(value, float):
        return f"{value:.6g}"
    return value if isinstance(value, str) and re.fullmatch(r"[^\s,]+", value) else json.dumps(value, ensure_ascii=False)


def _merged(rows: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Joins the rows that differ only in the name of their shard or domain."""
    merged: dict[str, dict[str, Any]] = {}
    for row in rows:
        key = next((key for key in ("group", "name", "domain") if key in row), None)
        if key:
            rest: dict[str, Any] = {**row, key: []}
            merged.setdefault(repr(rest), rest)[key].append(row[key])
        elif repr(row) in merged:
            merged[repr(row)]["times"] = merged[repr(row)].get("times", 1) + 1
        else:
            merged[repr(row)] = dict(row)
    return list(merged.values())


def _is_table(value: Any) -> bool:
    if isinstance(value, dict):
        return any(map(_is_table, value.values()))
    return isinstance(value, list) and all(isinstance(row, dict) for row in value)


def _wrapped(parts: list[str], separator: str, margin: str = "") -> list[str]:
    lines: list[str] = []
    for part in parts:
        if lines and len(lines[-1]) + len(part) < WIDTH:
            lines[-1] += separator + part
        else:
            lines.append(margin + part if lines else part)
    return lines


def _lines(members: dict[str, Any], label: str = "") -> Iterator[str]:
    """Yields a line for an object, and below it one for each object in its lists."""
    parts = [f"{key}={_inline(value)}" for key, value in members.items() if not _is_table(value)]
    yield from _wrapped([f"{label}:", *parts] if label else parts, " ", "    ")
    for key, value in members.items():
        if _is_table(value):
            for row in _merged(value) if isinstance(value, list) else [value]:
                yield from (("  " if label else "") + line for line in _lines(row, key))


def is_placement(output: str) -> bool:
    return output.startswith("# faultline ")


def facts_of(command: str, result: Result, document: Any) -> str:
    """`document` is the same answer as JSON, or None. The text adds its verdict, and which kinds of messages it has."""
    lines = [f"verdict: {verdict}" for verdict in VERDICT.findall(result.out)]
    if messages := collections.Counter(list_messages(result.out + result.err)):
        kinds = [kind + (f"*{count}" if count > 1 else "") for kind, count in sorted(messages.items())]
        lines += _wrapped(["printed:", *kinds], " ", "    ")
    if is_placement(result.out):
        lines += filter(None, PROSE_IN_PLACEMENT.sub("", result.out).split("\n"))
    elif isinstance(document, dict):
        lines += _lines(_pruned(document, _members()["check" if "summary" in document else command]))
    return "".join(line + "\n" for line in lines)


def prose_of(result: Result) -> str:
    """Returns the part of an output that is written for people."""
    if is_placement(result.out):
        return result.err + "\n".join(PROSE_IN_PLACEMENT.findall(result.out))
    return result.err + ("" if result.out.startswith("{") else result.out)


def _names_in(value: Any, key: str = "") -> Iterator[str]:
    if isinstance(value, dict):
        for inner, member in value.items():
            yield from _names_in(member, inner)
    elif isinstance(value, list):
        for element in value:
            yield from _names_in(element[:1], "name") if key == "rows" else _names_in(element, key)
    elif isinstance(value, str) and " " not in value and (value.startswith("/") or key in ("name", "service", "group")):
        yield from WORD.findall(value)


def _details(result: Result) -> str:
    return ROUTINE.sub("", VERDICT.sub("", prose_of(result)))


def mentions_of(result: Result, document: Any) -> str:
    """Returns the names and numbers in the text. Those of one line stay together."""
    details = _details(result)
    lists = " ".join(re.findall(r"(?:topology|replicas|machines): \[(.*)\]", result.out)) if is_placement(result.out) else ""
    names = {*_names_in(document), *WORD.findall(lists), *re.findall(r"(?<!\w)'([\w.-]+)'", details)} - ORDINARY
    groups = (" ".join(word.replace(" ", "") for word in WORD.findall(line) if word in names or re.search(r"\d", word))
              for line in details.split("\n"))
    return "".join(line + "\n" for line in _wrapped(list(filter(None, groups)), " | "))


def unmentioned(mentions: str, result: Result) -> list[str]:
    """Returns the words that the text has less often than recorded. Their order is free."""
    found = collections.Counter(word.replace(" ", "") for word in WORD.findall(_details(result)))
    return list(collections.Counter(mentions.replace("|", " ").split()) - found)
