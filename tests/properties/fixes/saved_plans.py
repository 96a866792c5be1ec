"""What `suggest --write` saves, in files as people write them, and what it leaves alone."""
import os
import random
import re
from pathlib import Path

from runner.program import Miss, Program, seeds

HEAD = "faultline: 1\nlevels: [region, zone]\ntopology: {east: [a, b, c], west: [x, y, z]}  # two sites\n"
SYSTEMS = ["postgres-streaming", "primary-standby", "etcd", "single", "stateless", "redis", "mysql", "mongodb", "postgres-sync", "kafka"]
FAST = "survive: [zone], rpo: 1m, rto: 5m"


def require(holds, what):
    if not holds:
        raise Miss(what)


def read(program, name="f.yaml"):
    return Path(program.folder, name).read_bytes().decode()


def random_service(rng, name, earlier):
    keys = {"system": rng.choice(SYSTEMS), "replicas": f"[{', '.join(rng.choices('aabbc', k=rng.randint(1, 3)))}]",
            "survive": rng.choice(["[zone]", "[zone]", "[region]"]),
            **rng.choice([{}, {"rto": "1h"}, {"rpo": "1m", "rto": "5m"}, {"rpo": "24h", "rto": "8h"}])}
    if keys["system"] in SYSTEMS[:2] and rng.random() < .5:
        keys["lag"] = "5s"
    if earlier and rng.random() < .3:
        keys["needs"] = f"[{rng.choice(earlier)}]"
    pairs = rng.sample([f"{key}: {value}" for key, value in keys.items()], len(keys))
    if rng.random() < .5:
        return f"  {name}: {{{', '.join(pairs)}}}  # about {name}\n"
    return f"  {name}:\n" + "".join(f"    {pair}{rng.choice(['', f'  # {name} {i}'])}\n" for i, pair in enumerate(pairs))


def numbered_steps(text):
    return {int(number): step for number, step in re.findall(r"(?m)^ +(\d+)  \S+ +(.*)", text)}


class AnyDesign:
    why = "A saved plan is no worse, keeps all comments, has the numbers of `suggest`, says whether it is complete, and is all that can be saved."

    def __init__(self, seed):
        self.name, self.seed = f"saved-plan-{seed}", seed

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        names = [f"s{i}" for i in range(rng.randint(1, 3))]
        old = HEAD + "services:\n" + "".join(random_service(rng, name, names[:i]) for i, name in enumerate(names))
        old = old.replace("\n", rng.choice(["\n", "\n", "\r\n"]))
        program.write("old.yaml", old)
        program.write("f.yaml", old)
        plan = numbered_steps(program.run("suggest", "f.yaml").out)
        answer = program.run("suggest", "--write", "f.yaml")
        new = read(program)
        program.transcript += old + new
        require(list(plan) == list(range(1, len(plan) + 1)), "the plan skips a number")
        for text, number in re.findall(r"# planned: (.*?) \(step (\d+)\)", re.sub(r"\r?\n *#     ", " ", new)):
            require(plan.get(int(number), text).startswith(text), f"the plan has another step {number}")
            require(numbered_steps(answer.out).get(int(number)) == text, f"the answer has another step {number}")
        require(answer.status == 0 and answer.out, "it fails")
        require(set(re.findall("#.*", old)) <= set(re.findall("#.*", new)), "a comment is lost")
        require((new != old) == ("# planned: " in new) == ("approve nothing" in answer.out), "an edit isn't marked")
        require(new.count("\r") in (0, new.count("\n")), "line ends are mixed")
        require(not program.run("diff", "old.yaml", "f.yaml").status, "diff refuses it")
        if answer.out.startswith("saved:"):
            require(not program.run("check", "f.yaml").status, "check fails")
        program.run("suggest", "--write", "f.yaml")
        require(read(program) == new, "a second run changes more")


class Example:
    def __init__(self, name, why, services, expected):
        self.name, self.why, self.text, self.expected = name, why, f"{HEAD}services: {{{services}}}\n", expected

    def check(self, program: Program) -> None:
        program.write("f.yaml", self.text)
        answer = program.run("suggest", "--write", "f.yaml")
        program.transcript += read(program)
        if self.expected:
            require(re.search(self.expected, read(program)), f"the file lacks {self.expected}")
            require(not program.run("check", "--fail-on=warning", "f.yaml").status, "check fails")
        else:
            require(read(program) == self.text and answer.status == 0 and "not saved:" in answer.out, "it isn't left to do")


class CostsOfMoves:
    why = "Costs are those of the final plan. The new standby ends the outage that moving etcd alone would bring."
    name = "saved-moves-have-costs"

    def check(self, program: Program) -> None:
        program.write("f.yaml", """faultline: 1
levels: [region, node]
topology: {e: [e1, e2, e3, e4], w: [w1, w2], n: [n1]}
services:
  etcd: {system: etcd, replicas: [e1, e2, w1], survive: [region]}
  db: {system: patroni, replicas: [e3, e4], needs: [etcd], survive: [region], rpo: 1m, rto: 5m}
""")
        suggested = program.run("suggest", "f.yaml").out
        saved = program.run("suggest", "--write", "f.yaml").out
        for answer in suggested, saved:
            require("80 ms" in answer and "replicates to another region" in answer, "a cost is missing")
            require("db then stops" not in answer, "it has a cost that the plan ends")


class Includes:
    name = "includes-change-together"
    why = "If one file can't be replaced, none is."

    def check(self, program: Program) -> None:
        files = {"f.yaml": HEAD + "include: [team.yaml]\nservices:\n  one: {system: etcd, replicas: [a, a, b], survive: [zone]}\n",
                 "team.yaml": "faultline: 1\nservices:\n  two: {system: etcd, replicas: [b, b, c], survive: [zone]}\n"}
        for name, text in files.items():
            program.write(name, text)
        os.link(Path(program.folder, "team.yaml"), Path(program.folder, "link"))
        before = sorted(os.listdir(program.folder))
        require(program.run("suggest", "--write", "f.yaml").status == 3, "a hard link is broken")
        require(all(read(program, name) == text for name, text in files.items()), "a file has changed")
        require(sorted(os.listdir(program.folder)) == before, "a temporary file is left")
        os.unlink(Path(program.folder, "link"))
        for wrong in (["--after", "kill a"], ["--format", "patch"], ["--leaders"]):
            require(program.run("suggest", "--write", "f.yaml", *wrong).status == 2, f"{wrong} is accepted")
        program.run("suggest", "--write", "f.yaml")
        require(all("# planned: move" in read(program, name) for name in files), "a file lacks its move")


CASES = [
    Example("listed-coordinator", "A store of the file is used.",
            f"dcs: {{system: etcd, replicas: [a, b, c]}}, db: {{system: postgres-streaming, replicas: [a, b], {FAST}}}", r"needs: \[dcs\], "),
    Example("one-new-coordinator", "The second database uses the store that the first has got.",
            ", ".join(f"{name}: {{system: postgres-streaming, replicas: [a, b], {FAST}}}" for name in ("one", "two")),
            r"two: \{[^}]*needs: \[etcd\][^}]*\}, etcd: \{[^}]*\}\}"),
    Example("lag-of-one-copy", "Only the copy that becomes synchronous loses its lag.",
            "db: {system: primary-standby, replicas: [a, {at: b, lag: 5s}, {at: x, lag: 9s}], survive: [zone], rto: 1h}",
            r"\[a, \{at: b\}, \{at: x, lag: 9s\}\]"),
    Example("lag-with-a-new-role", "The same for a replica that is written anew.",
            "db: {system: oracle, replicas: [a, {at: b, lag: 5s}], survive: [zone], rto: 1h}", r"\[a, \{at: b, role: voter\}\]"),
    Example("keys-of-the-old-system", "Patroni has no such key.",
            "db: {system: repmgr, replicas: [a, b, c], reconnect_attempts: 6, survive: [zone]}", r"db: \{system: postgres-patroni-sync(?![^}]*reconnect)"),
    Example("near-vote", "The learner comes first, but is far away.",
            "db: {system: master-slave, replicas: [{at: x, role: learner}, a, b], survive: [zone]}", r"\{at: b, role: voter\}"),
    Example("distant-vote", "Only a vote in the other region keeps all writes.",
            "db: {system: oracle, replicas: [a, x, b], survive: [region], rto: 1h}", r"\{at: x, role: voter\}"),
    Example("distant-vote-listed-last", "The order of the standbys doesn't matter.",
            "db: {system: oracle, replicas: [a, b, x], survive: [region], rto: 1h}", r"\{at: x, role: voter\}"),
    Example("like-a-pattern", "With 'like', the system is only a label.",
            "db: {system: ledgerd, like: primary-standby, replicas: [a, b], survive: [zone], rto: 1h}", "system: ledgerd, like: sync-standby"),
    Example("unstated-interval", "Nobody has said how often the backup is taken.",
            "db: {system: single, replicas: [a, {at: x, role: backup}], survive: [region], rpo: 4h, rto: 8h}", None),
    Example("accepted-risk", "A requirement is never lowered.", "db: {system: multi-master, replicas: [a, b], survive: [zone]}", None),
    CostsOfMoves(),
    Includes(),
]
GENERATED = [AnyDesign(seed) for seed in seeds(200)]
