"""Tries each row of the table of textbook models in docs/lessons.md, and the reasons that a class gets."""
import re
from collections import namedtuple
from pathlib import Path

from runner.program import Miss, check_text

Case = namedtuple("Case", "name why check")

GUIDE = Path(__file__).parents[3] / "docs/lessons.md"
HALVES = "cut a c and cut a d and cut b c and cut b d"
RETURN = "kill n3 then kill n1 then heal n3"

# For each row: the number of replicas, actions, and what the textbook expects.
MODELS = {
    "Raft, Multi-Paxos": [(5, "kill n1 n2", "no spare +safe"), (5, "kill n1 n2 n3", "DOWN")],
    "Raft with a voter that forgets": [(3, "kill n1 and replace n2", "n2 voted with an empty disk"),
                                       (3, "kill n3 then kill n1 and replace n2 and heal n3", "n2 voted with an empty")],
    "Asynchronous primary-backup": [(2, "kill n1", "no spare +LOST up to 1 s"), (2, "cut a b", "SPLIT BRAIN")],
    "Synchronous primary-backup, chain replication": [
        (2, "kill n1", "no spare +safe"), (3, "kill n1 n2", "no spare +safe"), (3, "kill n2 n3", "no spare +safe"),
        (3, "isolate a", "degraded +safe"), (2, "kill n2 then kill n1 then heal n2", "DOWN")],
    "Read one, write all; two-phase commit": [(3, "kill n1", "READ-ONLY +safe"), (3, "kill n1 n2", "READ-ONLY +safe")],
    "Read and write quorums": [(3, "kill n1", "no spare +safe"), (3, "kill n1 n2", "DOWN"), (4, HALVES, "conflicts")],
    "Sloppy quorum": [(5, "kill n1 n2", "(?s)stops serving reads.*writes continue")],
    "Erasure code, 6 of 9": [(9, "kill n1 n2 n3", "no spare +safe"),
                             (9, "replace n1 n2 n3 n4", "(?s)LOST all.*are empty.*6 fragments")],
}


def placement(program, keys, n, more="", rest=""):
    return program.write("db.yaml", f"""faultline: 1
levels: [site, node]
topology: {{a: [n1], b: [n2], c: [n3], d: [n4], e: [n(5..9)]}}
services:
  db: {{{keys}, replicas: [n(1..{n}){more}]}}
{rest}""")


def whatif(program, file, actions):
    return program.run("whatif", file, *actions.split())[1]


def table(program):
    section = GUIDE.read_text(encoding="utf-8").split("## Textbook models")[1].split("\n## ")[0]
    rows = dict(re.findall(r"(?m)^\| (.*?) \| `(.*?)`", section))
    if rows.keys() != MODELS.keys():
        raise Miss(f"not both documented and tested: {rows.keys() ^ MODELS.keys()}")
    for name, keys in rows.items():
        for n, actions, wanted in MODELS[name]:
            check_text(whatif(program, placement(program, keys, n), actions), [wanted], [])


def elections(program):
    for system in "raft", "etcd", "zookeeper", "mongodb":
        file = placement(program, f"system: {system}", 3)
        for actions in RETURN, RETURN + " --verbose", "kill n3 then kill n1 and heal n3":
            check_text(whatif(program, file, actions), ["n3 couldn't become leader: it lacked writes that n2 has"], [])
        for actions in "kill n1", "kill n3 then heal n3", "kill n3 then heal n3 then kill n1", "kill n1 n3 then heal n3":
            check_text(whatif(program, file, actions + " --verbose"), ["up, needs 2"], ["become leader"])


def reasons(program):
    learners = placement(program, "system: raft", 3, ", {at: n4, role: learner}")
    check_text(whatif(program, learners, "kill n1 n2"), ["1 voter up, needs 2"], [])
    check_text(whatif(program, learners, "kill n1 n2 n4"), ["1 up, needs 2"], [])
    check_text(whatif(program, placement(program, "system: raft", 4), "kill n1 n2"), ["safe", r"if\s+a\s+lagging"], [])
    check_text(whatif(program, placement(program, "system: multi-master, write: 2, read: 3", 4), HALVES),
               ["stops serving reads", "2 of the 3 replicas needed to read"], [])


def reads(program):
    for keys, n, actions, wanted in (
            ("system: multi-master, write: 1, read: 1", 3, "kill n1", "stale"),
            ("system: multi-master, write: 2, read: 1", 3, "isolate c", "stale"),
            ("system: multi-master, write: 2, read: 2", 3, "isolate c", "no"),
            ("system: multi-master, write: 2, read: 2", 3, "kill n1", "yes"),
            ("system: multi-master, write: 1, read: 2", 3, "drain n1", "yes"),
            ("system: multi-master, write: 2, read: 2, replication_factor: 3", 5, "kill n1", "yes"),
            ("system: multi-master, write: 2, read: 1, replication_factor: 3", 5, "kill n1", "stale"),
            ("system: multi-master, replication_factor: 3", 5, "isolate c and kill n3", "no"),
            ("leader: none, write: 2, read: 1", 3, "isolate c then kill n9", "stale"),
            ("system: two-phase-commit", 3, "isolate c", "yes"),
            ("system: galera", 3, "isolate c", "no"), ("system: galera", 3, "kill n3 then heal n3", "yes"),
            ("system: load-balancer", 3, "isolate c", "yes"), ("system: raft", 3, "kill n1", "yes"),
            ("system: primary-standby, failover: auto", 3, "isolate a", "stale")):
        file = placement(program, keys, n, rest=f"lesson: [{{say: x, write: true, ask: {actions}, questions: [reads in c]}}]")
        check_text(program.run("lesson", file, "--notes")[1], [rf"db: {wanted}\b"], [])


def zero_lag(program):
    file = placement(program, "system: primary-standby, lag: 0s, survive: {data: [site]}", 2)
    for command, *words in ("check",), ("worst",), ("revive", "kill", "n1"), ("whatif", "kill", "n1", "--verbose"):
        check_text(program.run(command, file, *words)[1], ["in-flight writes"], [r"(by|up to) 0\b", "not copied there"])
    check_text(whatif(program, file, "kill n1 then accept db"), ["LOST in-flight writes"], [])
    check_text(whatif(program, file, "kill n2 then kill n1 and heal n2 then accept db"), ["LOST writes"], [])


def ack_of_primary(program):
    for ack, role, warns in (("all", "standby", True), ("majority", "standby", True), ("insync", "standby", True),
                             ("all", "voter", False), ("insync", "voter", False),
                             ("leader", "standby", False), ("1", "standby", False)):
        file = placement(program, f"system: primary-standby, ack: {ack}", 1, f", {{at: n2, role: {role}}}")
        output = program.run("check", file)[1]
        if ("failed: 1 warning" if warns else "passed") not in output or ("[FL443] the 'ack'" in output) != warns:
            raise Miss(f"wrong for 'ack: {ack}' with a {role}")


def commas(program):
    for step, key in (("{say: n1 returns, and everybody catches up., do: heal n1}", "say"),
                      ("{say: Zürich, too, fails, do: kill n1}", "say"), ("{say: One,\n     and two}", "say"),
                      ("{say: x, ask: kill n1, explain: It runs, but note this: no spare}", "explain"),
                      ("{say: Zürich, doo: kill n1}", None), ("say: x\n    my key: y", None)):
        _, output, errors = program.run("check", placement(program, "system: raft", 3, rest=f"lesson:\n  - {step}\n"))
        check_text(output + errors, ["1 error", f"text of '{key}' in quotes" if key else "unknown key"],
                   [] if key else ["quotes"])


CASES = [
    Case("textbook-table", "Each documented model behaves as in the textbook.", table),
    Case("textbook-elections", "A member that is behind is named, and only in an election.", elections),
    Case("textbook-reasons", "A student can follow the result.", reasons),
    Case("textbook-reads", "A read quorum answers, and is stale if it can lack the last write.", reads),
    Case("textbook-zero-lag", "No lag is the smallest loss, and not an unbounded one.", zero_lag),
    Case("textbook-ack", "'ack' doesn't make a standby synchronous.", ack_of_primary),
    Case("textbook-commas", "A comma in a sentence without quotes is named as the mistake.", commas),
]
