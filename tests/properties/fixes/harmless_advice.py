"""Tests the limits of advice over the whole catalog: what it may change, and in whose words."""
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import yaml

from properties.fixes.advice import SYSTEMS, Json, Placement, ask, findings_of, is_invalid, require
from runner.program import Program

FILES = {path.stem: yaml.load(path.read_text(encoding="utf-8"), getattr(yaml, "CBaseLoader", yaml.BaseLoader))
         for path in (Path(__file__).parents[3] / "src/systems").glob("*.yaml")}
ZONES = {"us": "abc", "eu": "ef"}
TOPOLOGY: Json = {region: {az: {f"{az}{i}": {} for i in (1, 2, 3)} for az in zones} for region, zones in ZONES.items()}


def placement_of(system: str, members: str, **settings: str) -> Placement:
    """`members` is like 'a1 b1 e1:backup'."""
    listed = []
    for node, _, role in (member.partition(":") for member in members.split()):
        region = "us" if node[0] in ZONES["us"] else "eu"
        listed.append({"at": f"/{region}/{node[0]}/{node}"} | ({"role": role} if role else {}))
    return Placement(TOPOLOGY, {"db": {"system": system, **settings}}, {"db": {"db": listed}}, "")


def advice_for(program: Program, placement: Placement, severity: str = "error") -> list[Json]:
    return [piece for one in findings_of(program, placement.text()) if one["severity"] == severity for piece in one.get("advice", [])]


# ---- the lightest change comes first ----

WITH_BACKUPS = ["etcd", "consul", "zookeeper", "mongodb", "kafka", "galera", "patroni", "postgres-sync", "cassandra", "cockroachdb",
                "redis-sentinel", "mysql-async"]


def daily_copy_is_a_backup(program: Program, system: str) -> None:
    for backup, every, wanted in ("", "24h", "add"), ("e1:backup", "7d", "set"), ("c2:backup", "6h", "move"):
        placement = placement_of(system, f"a1 b1 c1 {backup}", survive="{data: region}", may_lose="24h", every=every)
        fix = advice_for(program, placement)[0]
        require([(edit["do"], edit.get("role") or edit["key"]) for edit in fix["edits"]] == [(wanted, "every" if wanted == "set" else "backup")],
                "it changes more than the backup", fix)
        require(all(how.startswith("see ") for how in fix.get("how", [])), "these steps are for a replica", fix)
        require(not advice_for(program, placement.after(fix["edits"])), "an error stays", fix)


# ---- the fix of a note adds no outage and no loss ----

def harms_of(program: Program, placement: Placement, domain: str) -> set[str]:
    [db] = [one for one in ask(program, placement.text(), "whatif", "kill", domain)["services"] if one["name"] == "db"]
    return {harm for harm, count in {"outage": db["writes"]["no"], "loss": db["groups"] - db["data"]["safe"],
                                     "loss of all": db["data"]["lost"]}.items() if count}


def notes_do_no_harm(program: Program, system: str) -> None:
    for members in "a1 b1 e1", "a1 a2 b1 e1":
        before = placement_of(system, members)
        for fix in advice_for(program, before, "note"):
            for domain in before.domains("region") + before.domains("az") if fix["kind"] == "change" else []:
                added = harms_of(program, before.after(fix["edits"]), domain) - harms_of(program, before, domain)
                require(not added, f"it adds {added} if {domain} fails", fix)


# ---- a product is fixed with its own settings ----

MODEL_KEYS = {"ack", "write", "read", "failover", "fencing", "roles", "lag", "flush", "promote"}
# Patterns, and products that can drop a synchronous standby and fail over with an observer.
DESCRIBED = {"primary-standby", "primary-replica", "primary-secondary", "leader-follower", "master-replica", "master-slave",
             "active-passive", "sync-standby", "data-guard", "oracle-data-guard", "oracle", "oracle-db", "db2"}
OWN_KEYS = {("repmgr", "failover")}
# The names that share a general system, and so could inherit its advice.
PRODUCTS = sorted({*SYSTEMS, *FILES["primary-standby"]["names"], *FILES["primary-backup"]["names"],
                   *(name for entry in FILES["ambiguous"] if "plain" in entry for name in entry["names"])} - DESCRIBED)


def own_settings(program: Program, name: str) -> None:
    for members in "a1", "a1 b1":
        for piece in advice_for(program, placement_of(name, members, survive="az")):
            keys = {edit["key"] for edit in piece.get("edits", []) if "key" in edit and (name, edit["key"]) not in OWN_KEYS}
            require(not keys & MODEL_KEYS, "the product has no such setting", piece)


# ---- an alias gets the advice of its target ----

def outline_of(program: Program, placement: Placement) -> list[Any]:
    """What the advice does, whatever it calls the keys."""
    return [(piece["kind"], piece.get("how"), piece.get("remains"), [edit for edit in piece.get("edits", []) if edit["do"] != "set"])
            for piece in advice_for(program, placement)]


def spellings_of(system: str) -> Iterator[tuple[Json, Json]]:
    """Yields a setting by its alias and by its targets, for aliases that pass on their value to a parameter that advice sets."""
    aliases = {alias: {to: "$value"} if isinstance(to, str) else to for alias, to in FILES[system].get("aliases", {}).items()}
    keys = {key for change in FILES[system].get("offers", {}).get("changes", []) for key in change.get("set", {})}
    # several targets of a product's own key are only its parts in the model
    offered = keys | {name for key in keys if len(aliases.get(key, [])) == 1 for name in aliases[key]}
    for alias, targets in aliases.items():
        if set(targets.values()) != {"$value"} or not offered & set(targets):
            continue
        parameter = FILES[system].get("params", {}).get(next(iter(targets)))
        for value in list(parameter["choices"])[:6] if isinstance(parameter, dict) and "choices" in parameter else ["1", "3"]:
            yield {alias: value}, dict.fromkeys(targets, value)


def same_for_aliases(program: Program, system: str) -> None:
    for spellings in spellings_of(system):
        for members, survive in ("a1 b1 c1", "az"), ("a1 b1 c1 e1 e2 f1", "region"):
            both = [placement_of(system, members, survive=survive, **settings) for settings in spellings]
            if not any(is_invalid(one) for placement in both for one in findings_of(program, placement.text())):
                outlines = [outline_of(program, placement) for placement in both]
                require(outlines[0] == outlines[1], f"the advice differs for {spellings}", outlines)


# ---- a `how` fits the member's role ----

def how_fits_role(program: Program, system: str) -> None:
    offers = FILES[system]["offers"]
    for_data = tuple(offers[key] for key in ("move", "add") if key in offers)
    for members, survive in ("a1 b1 a2:arbiter", "{writes: az}"), ("a1 a2 a3:backup", "{data: az}"):
        for piece in advice_for(program, placement_of(system, members, survive=survive, every="1h", may_lose="1h")):
            if all(edit.get("role") in ("arbiter", "backup") for edit in piece.get("edits", [])):
                wrong = [how for how in piece.get("how", []) if how.startswith(for_data)]  # a move goes on with `retire`
                require(not wrong, "these steps are for a replica with data", piece)


class Rule:
    why = "Advice must be what a careful operator of this product would do."

    def __init__(self, test: Callable[[Program, str], None], system: str) -> None:
        self.test, self.system = test, system
        self.name = f"{test.__name__.replace('_', '-')}-{system}"

    def check(self, program: Program) -> None:
        self.test(program, self.system)


SWEEP = [Rule(test, system) for test, systems in [
    (daily_copy_is_a_backup, WITH_BACKUPS),
    (notes_do_no_harm, SYSTEMS),
    (own_settings, PRODUCTS),
    (same_for_aliases, [system for system in SYSTEMS if any(spellings_of(system))]),
    (how_fits_role, [system for system in SYSTEMS if "offers" in FILES[system]]),
] for system in systems]
