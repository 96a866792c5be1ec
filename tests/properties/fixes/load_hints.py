"""Applies each fix of a load error that names text to write.

A trial marks the mistake in a file as «wrong→meant». The text of the fix replaces the wrong part. The file must then load, and
be the one that was meant. A hint in the loader's sources that names text needs a trial here.
"""
import json
import re
import textwrap
from dataclasses import dataclass
from typing import Any

import yaml

from runner.program import TOP, Miss, Program

TREE = "levels: [zone, rack]\ntopology: {a: [a1, a2, a3], b: [b1, b2], c: [c1, c2]}\n"
FIVE = "replicas: [a1, a2, b1, b2, c1]"
MISTAKE = re.compile("«(.*?)→(.*?)»", re.S)
# The text of a fix follows one of these words.
LEAD = r"(?:\b[Ww]rite(?: a list:| a time such as)?|\b[Ss]et|did you mean|the sites:|longer path, such as) "
NAMED_TEXT = re.compile(LEAD + r"(?:'([^']+)'|([\[{].*[\]}])|(\w+(?= for several)|[\w, ().]+$))")
# This hint names a key, but only the user knows its value.
NOT_TRIED = "set 'load' under 'domains'"


def file(text: str) -> str:
    return f"faultline: 1\n{text}\n"


def service(keys: str, tree: str = TREE) -> str:
    return file(f"{tree}services:\n  other: {{replicas: [c2]}}\n  s: {{{keys}}}")


def five(keys: str) -> str:
    return service(f"{FIVE}, {keys}")


TRIALS = [
    "«faultline: one→faultline: 1»\n" + TREE,
    "«Faultline: 1→faultline: 1»\n" + TREE,
    file("«topolgy→topology»: [a]"),
    five("survive: [«{rack: 2}→2 rack»]"),
    service(FIVE + ", survive: [«cooling→shared»]", TREE + "shared: {crac: {kind: cooling, members: [a]}}\n"),
    file("levels: «zone rack→[zone, rack]»\ntopology: {a: [a1]}"),
    file("levels: «[zone rack]→[zone, rack]»\ntopology: {a: [a1]}"),
    file("levels: «{1: zone, 2: rack}→[zone, rack]»\ntopology: {a: [a1]}"),
    file("«budget: high→x-budget: high»\ntopology: [a]"),
    file(TREE + "«switches: {sw1: [a1, b1]}→shared: {sw1: {members: [a1, b1]}}»"),
    file(TREE + "services:\n  «- name: db→db:»\n    replicas: [a1]"),
    file(TREE + "services: «[{name: db, replicas: [a1]}]→{db: {...}}»"),
    file("topology: {a: «a1 a2→[a1, a2]»}"),
    file("«title:Shop→title: Shop»\ntopology: [a]"),
    service("replicas: [a1]", "topology: «[a1 c2]→[a1, c2]»\n"),
    service("replicas: [«r1→a/r1»]", "topology: {a: [r1], b: [r1, c2]}\n"),
    service(f"{FIVE}, «survive: [partition]→survive: [shared]»", TREE + "shared: {uplink-1: {effect: apart, members: [a]}}\n"),
    service("replicas: [«a1 b1→a1, b1»]"),
    service("replicas: [«'a[1-3]'→a(1..3)»]"),
    service("replicas: [{«host→at»: a1}]"),
    service("replicas: [a1, {at: b1, role: «standy→standby»}]"),
    service("«nodes→replicas»: [a1, b1]"),
    service("«→system: external»"),
    service("shards: «12→{generate: {count: 12, replicas: 3}}»"),
    service("«partitions: 12→shards: {generate: {count: 12, replicas: 3}}»"),
    service("shards: {generate: {count: 2, replicas: 2, «anti_affinity→spread»: zone}}"),
    service("system: dynamodb-mrsc, replicas: [a1, b1, c1], «→region: zone»"),
    *(five(f"system: stateless, «{key}: {value}→quorum: {value}»")
      for key in ("min_healthy", "minAvailable", "quorum_size") for value in ("4", "50%", "majority")),
    five("«write_quorum: 4→quorum: {write: 4}»"),
    five("«read_quorum: 1→quorum: {read: 1}»"),
    five("«qourum→quorum»: {write: 4}"),
    five("system: kafka, quorum: 3, «→min.insync.replicas: 3»"),
    five("system: cassandra, quorum: {read: 1}, «→read_consistency: ONE»"),
    five("«stateless: true→system: stateless»"),
    five("«replication: multi-master→system: multi-master»"),
    five("«k→x-k»: 3"),
    five("«acks: 1→system: kafka-acks1»"),
    five("system: «zookeper→zookeeper»"),
    five("system: «etcx→etcd»"),
    service("replicas: [{at: a1, role: follower}], «→leader: none»"),
    service("system: rds-multi-az, replicas: [a, b], multi_az: «both→true»"),
    five("«tolerate→survive»: [2 rack]"),
    five("«must_survive→survive»: zone"),
    five("«max_data_loss→may_lose»: 5m"),
    five("«depends_on→needs»: [other]"),
    five("«budget→x-budget»: payments"),
    five("«critical→x-critical»: yes"),
    five("«num_replicas: 4→replication_factor: 4»"),
    five("«size: 4→replication_factor: 4»"),
    five("«may_lose: some→may_lose: 30s»"),
    five("rto: «5 min→5m»"),
    five("«survive: {zone: 1, rack: 2}→survive: [zone, 2 rack]»"),
    five("survive: [«az→zone»]"),
    five("survive: [«b→zone»]"),
    five("survive: [«any 2 rack→2 rack»]"),
    five("survive: [«zone + any rack→zone + rack»]"),
    five("«max_per_zone: 2→anti_affinity: {zone: 2}»"),
    five("«anti_affinity: {level: zone, max: 2}→anti_affinity: {zone: 2}»"),
    five("system: garage, «enable_rack_awareness: false→anti_affinity: rack»"),
    five("«anti_affinity: true→anti_affinity: rack»"),
    five("«apart_from: {s: zone}→anti_affinity: zone»"),
    five("«not_with: {service: other, level: zone}→apart_from: {other: zone}»"),
    five("«→anti_affinity: zone»") + "‹constraints: [{service: s, spread: zone}]›",
    five("«→anti_affinity: {zone: 2}»") + "‹anti_affinity: {zone: 2}›",
    five("«→anti_affinity: rack»") + "‹rules: [{type: anti_affinity, level: rack}, {type: quorum, min: 2}]›",
    five("«constraints: {spread: rack, survive: zone, quorum: 3}→anti_affinity: rack»"),
    file(TREE + "«placement→services»: {s: {replicas: [a1, b1], quorum: 2, anti_affinity: rack}}"),
    # another error must not spoil a fix
    five("system: cassandra, quorum: {read: 2}, ‹failure_tolerance: {racks: 1}, ›«→read_consistency: TWO»"),
    service("replicas: [a1], «anti_affinity: true→anti_affinity: rack»", "levels: [zone, rack]\ntopology: {a: ‹{racks: ›[a1, c2]‹}›}\n"),
]


def with_mistake(trial: str) -> str:
    return re.sub("[‹›]", "", MISTAKE.sub(r"\1", trial))


def with_text(trial: str, text: str) -> str:
    """Also removes the parts between ‹ and ›."""
    return re.sub("‹.*?›", "", MISTAKE.sub(lambda _: text.replace("{...}", "{replicas: [a1]}"), trial))


def load_errors(program: Program, texts: list[str]) -> list[list[Any]]:
    paths = [program.write(f"{i:03}.yaml", text) for i, text in enumerate(texts)]
    files = json.loads(program.run("check", "--format", "json", *paths).out)["files"]
    if len(files) != len(texts):
        raise Miss(f"only {len(files)} of {len(texts)} files were read")
    # a file without services loads, although it checks nothing (FL017)
    return [[d for d in one["diagnostics"] if "FL017" != d["code"] < "FL100" and d["severity"] == "error"] for one in files]


def hints_in_sources() -> set[str]:
    """Returns the formats of the hints that name text."""
    formats = set()
    for path in *(TOP / "src/loader").rglob("*.c"), *(TOP / "src/yaml").glob("*.c"):
        for literals in re.findall(r'(?:add_hint|load_error_hint)\([^";]*\bd,\s*((?:"(?:[^"\\]|\\.)*"\s*)+)', path.read_text()):
            formats.add(re.sub(r'"\s+"', "", literals.strip())[1:-1])
    return {text for text in formats if re.search(LEAD + r"['\[{%]", text)}


def fits(template: str, hint: str) -> bool:
    return bool(re.fullmatch(".*".join(map(re.escape, re.split(r"%[.*\d]*[sduc]", template))), hint))


@dataclass
class Fixes:
    name: str = "load-hints-work"
    why: str = "Whoever follows a fix must get a file that loads, and keeps their number or rule."

    def check(self, program: Program) -> None:
        fixed, hints, faults = [], [], []
        for trial, errors in zip(TRIALS, load_errors(program, list(map(with_mistake, TRIALS)))):
            found = next(filter(None, (NAMED_TEXT.search(d.get(key, "")) for key in ("hint", "alternative") for d in errors)), None)
            fixed.append(with_text(trial, found[1] or found[2] or found[3] if found else "?"))
            hints.append(found.string if found else "")
            if not found or yaml.safe_load(fixed[-1]) != yaml.safe_load(with_text(trial, MISTAKE.findall(trial)[0][1])):
                faults.append(f"{MISTAKE.findall(trial)} gets {errors}")
        faults += [f"after {hint!r}: {errors}" for hint, errors in zip(hints, load_errors(program, fixed)) if errors]
        faults += [f"no trial for {template!r}" for template in hints_in_sources()
                   if not template.startswith(NOT_TRIED) and not any(fits(template, hint) for hint in hints)]
        program.transcript = ""
        if faults:
            raise Miss("\n".join(faults))


@dataclass
class Example:
    name: str = "load-example-passes"
    why: str = "The example that a wrong shape gets is printed once, fits a terminal, and passes."

    def check(self, program: Program) -> None:
        message = program.run("check", program.write("guess.yaml", "regions: [us]\nservices:\n- name: db\n")).out
        examples = re.findall(r"(?s)looks like this:\n(.*?)\n(?: +=|\n)", message)
        if len(examples) != 1 or max(map(len, examples[0].splitlines())) > 78:
            raise Miss(f"the examples are {examples}")
        if program.run("check", "--fail-on", "warning", program.write("example.yaml", textwrap.dedent(examples[0]))).status:
            raise Miss("the example doesn't pass")


CASES = [Fixes(), Example()]
