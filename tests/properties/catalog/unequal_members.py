"""Tables of results for shards whose members differ: in their role, their lag, or what they can reach."""
import json

from runner.program import Miss, Program

HEAD = """faultline: 1
levels: [region, node]
topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
services:
"""
KAFKA = "system: kafka, replication_factor: 2, anti_affinity: region, replicas: [a1, a2, b1, b2]"
BACKUPS = ("system: hdfs, replication_factor: 3, replicas: [a1, a2, b1, b2, {at: c1, role: backup, every: 1h}, "
           "{at: c2, role: backup, every: 1h}, {at: c3, role: backup, every: 2h}]")
LAGS = ("system: primary-standby, lag: 9s, shards: {w: [a1, {at: b1, lag: 5s}], x: [a1, {at: b1, lag: 50s}], "
        "y: [a1, b1], z: [a1, {at: b1, lag: 5s}]}")
REDIS = "system: redis-sentinel, appendonly: yes, replicas: [a1, b1, c1]"
RETURNS_CUT_OFF = "kill a1 then cut a1 b1 and cut a1 c1 then heal a1"
# The keys of the service s, the actions, a member of its shards in JSON, and the values
Row = tuple[str, str, str, list[object]]


class Table:
    def __init__(self, name: str, why: str, rows: list[Row], other: str = "") -> None:
        self.name, self.why, self.rows, self.other = name, why, rows, other

    def check(self, program: Program) -> None:
        for keys, actions, member, wanted in self.rows:
            program.write("p.yaml", f"{HEAD}  s: {{{keys}}}\n  {self.other}\n")
            report = json.loads(program.run("whatif", "p.yaml", *actions.split(), "--format", "json")[1])
            found = [shard[member] for shard in report["groups"] if shard["service"] == "s"]
            if found != wanted:
                raise Miss(f"{member} is {found}, not {wanted}")


CASES = [
    Table("each-shard-has-its-own-lag", "Shards on the same machines must not share a result.",
          [(LAGS, "kill a1", "rpo_s", [5, 50, 9, 5])]),
    Table("backups-with-equal-intervals", "The freshest backup that survives counts, also with a replication factor.",
          [(BACKUPS, f"kill a b {backups}", "rpo_s", [age]) for backups, age in
           (("c1", 3600), ("c2", 3600), ("c1 c3", 3600), ("c2 c3", 3600), ("c1 c2", 7200), ("c", None))]),
    Table("only-voters-take-a-share", "A learner gets none of the copies, and a backup leaves room for one beside it.",
          [(KAFKA, "add s c1 then kill a1 c1", "data", ["lost"]),
           (KAFKA, "add s c1 learner then kill a1 c1", "data", ["safe"]),
           (KAFKA, "add s c1 backup then add s c2 then kill a1 c2", "data", ["backup"])]),
    Table("sentinels-demote-what-they-reach", "Listed Sentinels reach the old primary. Unlisted ones are with its successor.",
          [(REDIS, RETURNS_CUT_OFF, "split_brain", [True]),
           (REDIS, "kill a1 then heal a1", "split_brain", [False]),
           (REDIS + ", needs: [q]", RETURNS_CUT_OFF, "split_brain", [False])],
          "q: {system: redis-sentinels, replicas: [a2, b2, c2]}"),
    Table("wiped-leader-hands-nothing-over", "The two wiped members may have been the only ones with a write.",
          [("system: mysql-group-replication, replicas: [b2, a2, c1]",
            "replace a2 b2 and drain b2 then kill c1 then heal c1 then drain a2 then drain c1", "data", ["tail"])]),
]
