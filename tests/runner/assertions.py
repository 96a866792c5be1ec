"""The assertions that an author writes. `make accept` never changes them."""
import json
from typing import Any

from .program import Miss, Result, check_text

ABOUT_JSON = {"json", "groups", "codes", "not_codes"}
KEYS = {"text", "not_text"} | ABOUT_JSON


def check_status(status: int, wanted: Any) -> None:
    allowed = wanted if isinstance(wanted, list) else [wanted]
    if wanted is not None and status not in allowed:
        raise Miss(f"exit status {status}, not {' or '.join(map(str, allowed))}")


def check_members(value: Any, wanted: Any, path: str) -> None:
    """An object may have more members than are wanted. A list has the same length and order."""
    if isinstance(wanted, dict) and isinstance(value, dict):
        for key, member in wanted.items():
            check_members(value.get(key, "absent"), member, f"{path}.{key}")
    elif isinstance(wanted, list) and isinstance(value, list) and len(wanted) == len(value):
        for index, element in enumerate(wanted):
            check_members(value[index], element, f"{path}[{index}]")
    elif value != wanted or isinstance(value, bool) != isinstance(wanted, bool):
        raise Miss(f"{path} is {json.dumps(value)}, not {json.dumps(wanted)}")


def check_shards(report: dict[str, Any], wanted_shards: list[dict[str, Any]]) -> None:
    for wanted in wanted_shards:
        name = f"{wanted['service']}/{wanted['name']}"
        shards = [shard for shard in report.get("groups", []) if f"{shard['service']}/{shard['name']}" == name]
        if not shards:
            raise Miss(f"there is no shard {name}")
        check_members(shards[0], wanted, name)


def check_codes(report: dict[str, Any], wanted: list[str], unwanted: list[str]) -> None:
    codes = {finding["code"] for file in report.get("files", []) for finding in file.get("diagnostics", [])}
    if missing := set(wanted) - codes:
        raise Miss(f"{', '.join(sorted(missing))} is not among the findings")
    if present := set(unwanted) & codes:
        raise Miss(f"{', '.join(sorted(present))} is among the findings")


def check(step: dict[str, Any], result: Result) -> None:
    output = "\n".join(filter(None, [result.out, result.err]))
    check_text(output, step.get("text", []), step.get("not_text", []))
    if not ABOUT_JSON & set(step):
        return
    try:
        report = json.loads(result.out)
    except ValueError:
        raise Miss("the output is not JSON") from None
    if "json" in step:
        check_members(report, step["json"], "json")
    check_shards(report, step.get("groups", []))
    if "codes" in step or "not_codes" in step:
        check_codes(report, step.get("codes", []), step.get("not_codes", []))
