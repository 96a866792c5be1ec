"""Finds the one-line bugs that can be planted in a C file."""
import collections
import dataclasses
import enum
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from .tokens import ASSIGNMENTS, ENDS_AND, ENDS_COMPARISON, ENDS_EXPRESSION, ENDS_OR, Span, Tokens

BOUNDARIES = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
EXTREMES = {"MIN": "MAX", "MAX": "MIN", "fmin": "fmax", "fmax": "fmin"}


class Kind(enum.Enum):
    TRUE = enum.auto()  # an operand of && counts as true. It is still evaluated, so its side effects stay
    FALSE = enum.auto()  # an operand of || counts as false
    BOUNDARY = enum.auto()
    EXTREME = enum.auto()
    SKIPPED = enum.auto()  # the assignment that is the body of an `if`


class Site(NamedTuple):
    """A bug, as indexes of tokens."""
    kind: Kind
    first: int
    last: int
    operator: int  # the token that a BOUNDARY or EXTREME replaces; else the first


@dataclass(frozen=True)
class Bug:
    file: str
    function: str
    line: int
    kind: Kind
    span: Span
    operator: Span
    expression: Span  # the whole condition or value that it is part of
    change: str  # "a < b  =>  a <= b"

    @property
    def key(self) -> str:
        """Names the bug without a position, so that edits elsewhere don't change it."""
        return f"{self.file} {self.function}: {self.change}"


def _sites_at(tokens: Tokens, at: int) -> Iterator[Site]:
    word = tokens.words[at]
    if word in ("&&", "||"):
        kind, ends = (Kind.TRUE, ENDS_AND) if word == "&&" else (Kind.FALSE, ENDS_OR)
        first, last = tokens.around(at, ends)
        yield Site(kind, first, at - 1, first)
        yield Site(kind, at + 1, last, at + 1)
    elif word in BOUNDARIES:
        first, last = tokens.around(at, ENDS_COMPARISON)
        if first < at < last:
            yield Site(Kind.BOUNDARY, first, last, at)
    elif word in EXTREMES and tokens.words[at + 1] == "(":
        yield Site(Kind.EXTREME, at, tokens.partner[at + 1], at)
    elif word == "if":
        first = tokens.partner[at + 1] + 1
        target_end = tokens.reach(first - 1, 1, ENDS_EXPRESSION | {"{", "(", "if", "for", "while"})
        if tokens.words[target_end + 1] in ASSIGNMENTS:
            yield Site(Kind.SKIPPED, first, tokens.reach(target_end, 1, {";"}), first)


def _sites(tokens: Tokens, body: range) -> Iterator[Site]:
    """Leaves out assertions, constants, and the bounds of `for` loops, whose bugs are mostly overruns."""
    resume = loop_header_end = 0
    for at in body:
        word = tokens.words[at]
        if at < resume or (word in BOUNDARIES and at < loop_header_end):
            continue
        if "assert" in word.lower() and tokens.words[at + 1] == "(":
            resume = tokens.partner[at + 1]
        elif word == "static":
            resume = tokens.reach(at, 1, {";"})
        elif word == "for":
            loop_header_end = tokens.partner[at + 1]
        else:
            yield from _sites_at(tokens, at)


def _change(tokens: Tokens, site: Site) -> str:
    start, end = tokens.span(site.first, site.last)
    if site.kind in (Kind.BOUNDARY, Kind.EXTREME):
        left, right = tokens.span(site.operator, site.operator)
        new = tokens.text[start:left] + (BOUNDARIES | EXTREMES)[tokens.words[site.operator]] + tokens.text[right:end]
    else:
        new = site.kind.name.lower()
    return "  =>  ".join(" ".join(code.split()) for code in (tokens.text[start:end], new))


def _bug(file: str, function: str, tokens: Tokens, site: Site) -> Bug:
    operator = tokens.span(site.operator, site.operator)
    expression = tokens.span(tokens.reach(site.first, -1, ENDS_EXPRESSION), tokens.reach(site.last, 1, ENDS_EXPRESSION))
    span = tokens.span(site.first, site.last)
    return Bug(file, function, tokens.text.count("\n", 0, operator[0]) + 1, site.kind, span, operator,
               span if site.kind is Kind.SKIPPED else expression, _change(tokens, site))


def _is_one_line(bug: Bug, text: str) -> bool:
    """A replaced operator is on one line even if its operands aren't, but no directive may be among them."""
    code = text[slice(*bug.span)]
    return not re.search(r"\n\s*#" if bug.kind in (Kind.BOUNDARY, Kind.EXTREME) else r"\n", code)


def _number_repeats(bugs: list[Bug]) -> Iterator[Bug]:
    """Makes keys unique. They include the total, so that a new repeat can't inherit the key of an old one."""
    totals = collections.Counter(bug.key for bug in bugs)
    seen: collections.Counter[str] = collections.Counter()
    for bug in bugs:
        seen[bug.key] += 1
        suffix = f"  ({seen[bug.key]} of {totals[bug.key]})" if totals[bug.key] > 1 else ""
        yield dataclasses.replace(bug, change=bug.change + suffix)


def find_bugs(file: str, text: str) -> list[Bug]:
    """Returns all bugs of a file, in the order of the text."""
    tokens = Tokens(text)
    bugs = [_bug(file, function, tokens, site) for function, body in tokens.functions()
            for site in dict.fromkeys(_sites(tokens, body))]
    bugs.sort(key=lambda bug: bug.operator)
    return list(_number_repeats([bug for bug in bugs if _is_one_line(bug, text)]))
