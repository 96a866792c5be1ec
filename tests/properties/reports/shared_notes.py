"""The text of `check` joins notes by their kinds and facts. This compares that with their sentences in JSON."""
import json
import random
import re

from runner.program import Program, seeds
from properties.reports.said_once import expect

FILE = "notes.yaml"
SITES = {"a": ["a1", "a2", "a3"], "b": ["b1", "b2", "b3"], "c": ["c1"]}
DESIGNS = [
    {"system": "etcd", "replicas": ["a1", "a2", "b1"]},
    {"system": "etcd", "replicas": ["a1", "b1", "b2"]},
    {"system": "etcd", "replicas": ["a1", "a2", "b1", "c1"]},
    {"system": "etcd", "replicas": ["a1", "a2", "a3", "b1", "b2", "c1"]},
    {"system": "etcd", "replicas": ["a1", "b", "c1"]},
    {"system": "etcd", "replicas": ["a", "b1", "c1"]},
    {"system": "single", "replicas": ["a1"], "anti_affinity": "site"},
    {"system": "stateless", "replicas": ["a1", "b1"], "anti_affinity": {"site": 2}},
    {"system": "cassandra", "replicas": ["a1", "b1", "c1"], "read": 1, "write": 1},
    {"system": "cassandra", "replicas": ["a1", "a2", "b1", "b2", "c1"], "replication_factor": 3, "anti_affinity": "site"},
]


class SharedNotes:
    why = "Notes share an entry exactly if they say the same about different services."

    def __init__(self, seed: int) -> None:
        self.seed, self.name = seed, f"shared-notes-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        designs = rng.sample(DESIGNS, 3)
        services = {f"s{i}": rng.choice(designs) for i in range(6)}
        program.write(FILE, json.dumps({"faultline": 1, "levels": ["site", "node"], "topology": SITES, "services": services}, indent=1))
        alike: dict[str, set[str]] = {}
        for note in json.loads(program.run("check", FILE, "--format", "json").out)["files"][0]["diagnostics"]:
            if note["severity"] == "note" and "service" in note:
                sentences = json.dumps([note["code"], note["message"], note["details"], note.get("domains")])
                alike.setdefault(re.sub(r"\bs\d\b", "it", sentences), set()).add(note["service"])
        text = program.run("check", FILE).out
        entries = re.findall(r"(?m)^notes.yaml:\S+ note\[(\w+)\].*?\b(s\d)\b.*((?:\n[ \d].*)*)", text)
        printed = sorted((code, sorted([first, *re.findall(r"s\d", "".join(re.findall(r"= also:.*", rest)))]))
                         for code, first, rest in entries)
        wanted = sorted((json.loads(sentences)[0], sorted(names)) for sentences, names in alike.items())
        expect(printed == wanted, f"the entries are {printed}, and not {wanted}")


GENERATED = [SharedNotes(seed) for seed in seeds(30)]
