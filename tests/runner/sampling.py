"""Chooses the tests of a shorter run by their names, so that a new test doesn't change which others run."""
import collections
import hashlib
from collections.abc import Mapping

from .suite import GENERATED, SWEEP, Entry

SHARES = {GENERATED: "FAULTLINE_CASES", SWEEP: "FAULTLINE_SAMPLE"}
RANKS = 1 << 32


def _rank(entry: Entry) -> int:
    return int.from_bytes(hashlib.sha256(entry.test.name.encode()).digest()[:4], "big")


def _share_of(entries: list[Entry], share: str) -> list[Entry]:
    """Returns a number or a percentage of the entries, and at least one."""
    ranked = sorted(entries, key=_rank)
    if not share.endswith("%"):
        return ranked[:max(1, int(share))]
    return [entry for entry in ranked if _rank(entry) * 100 < int(share[:-1]) * RANKS] or ranked[:1]


def _is_in_part(entry: Entry, every: str) -> bool:
    """With "N", the tests are divided into N parts, of which the first runs. "N+K" skips K parts."""
    parts, _, skipped = every.partition("+")
    return _rank(entry) % int(parts) == int(skipped or 0)


def take_sample(entries: list[Entry], variables: Mapping[str, str]) -> list[Entry]:
    """Returns the entries that the environment variables ask for, in the same order."""
    lists = collections.defaultdict(list)
    for entry in entries:
        lists[entry.path, entry.listed_in].append(entry)
    chosen: set[str] = set()
    for (_, name), listed in lists.items():
        share = variables.get(SHARES[name]) if name in SHARES else None
        chosen.update(entry.test.name for entry in _share_of(listed, share or "100%"))
    every = variables.get("FAULTLINE_EVERY") or "1"
    return [entry for entry in entries if entry.test.name in chosen and _is_in_part(entry, every)]
