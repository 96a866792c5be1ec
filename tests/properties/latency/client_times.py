"""The times of clients in each region, against sums that were worked out from the round trips."""
import json

from runner.program import Miss, Program

# 2 ms inside a region, and 1 ms inside a zone
HEAD = """faultline: 1
levels: [region, zone]
topology: {us: [u1, u2, u3], eu: [e1, e2, e3], ap: [a1, a2, a3]}
domains: {region: {rtt: 2ms}, zone: {rtt: 1ms}}
links: [{between: [us, eu], rtt: 80ms}, {between: [us, ap], rtt: 150ms}, {between: [eu, ap], rtt: 200ms}]
services:
  www: {system: route53, replicas: [us, eu], needs: [app]}
"""
APP = "app: {system: stateless, replicas: [u1, e1], needs: [db]}"
STANDBY = "db: {system: postgres-streaming, replicas: [u2, e2]}"
LOCAL = "db: {system: multi-master, replicas: [u2, e2]}"
STRETCHED = "db: {system: consensus, replicas: [u2, e2, a2]}"
FAR = "far: {system: single, replicas: [a1]}"

# the services, the steps, and for the clients in a region: who serves them, a write and a read
DESIGNS = {
    "warm-standby": ([APP, STANDBY], "", {"us": ("us", 2 + 2, 2 + 2), "eu": ("eu", 2 + 80, 2 + 2), "ap": ("us", 150 + 2, 150 + 2)}),
    "warm-standby-promoted": ([APP, STANDBY], "kill us then promote db", {"us": ("eu", 80 + 2, 80 + 2), "eu": ("eu", 4, 4), "ap": ("eu", 202, 202)}),
    "active-active": ([APP, LOCAL], "", {"us": ("us", 4, 4), "eu": ("eu", 4, 4)}),
    "active-active-alone": ([APP, LOCAL], "kill eu", {"us": ("us", 4, 4), "eu": ("us", 82, 82)}),
    "active-active-without-an-app": ([APP, LOCAL], "kill e1", {"eu": ("us", 82, 82)}),
    "stretched": ([APP, STRETCHED], "", {"us": ("us", 2 + 2 + 80, 84), "eu": ("eu", 2 + 80 + 80, 162)}),
    "stretched-without-the-leader": ([APP, STRETCHED], "kill us", {"us": ("eu", 80 + 2 + 200, 282), "eu": ("eu", 204, 204)}),
    "stopped": ([APP, STRETCHED], "kill us a2", {"eu": (None, None, None)}),
    "siblings": ([APP.replace("[db]", "[db, far]"), LOCAL, FAR], "", {"us": ("us", 2 + 150, 152)}),
    "only-for-writes": ([APP.replace("[db]", "{far: read-only}"), FAR], "", {"us": ("us", 152, 2)}),
    "only-to-start": ([APP.replace("[db]", "{far: start}"), FAR], "", {"us": ("us", 2, 2)}),
    "only-its-reads": ([APP.replace("[db]", "{db: down}"), STANDBY], "", {"eu": ("eu", 4, 4)}),
    "coordinator": ([APP, "db: {system: patroni, replicas: [u2, u3], needs: [x]}", "x: {system: etcd, replicas: [a1, a2, a3]}"], "", {"us": ("us", 4, 4)}),
    "local-copies": ([APP, "db: {system: cassandra, replicas: [u1, u2, u3, e1, e2, e3], replication: {us: 2, eu: 2}}"], "", {"eu": ("eu", 2 + 1 + 2, 5)}),
    "instances": (["app: {system: stateless, replicas: [u1, u2, e1, e2], quorum: 3}"], "", {"eu": ("eu", 2, 2)}),
}


class Times:
    why = "Chains add up, the slowest sibling counts, and neither DNS nor a coordinator adds a hop."

    def __init__(self, name):
        self.name = f"client-times-{name}"
        self.services, self.steps, self.expected = DESIGNS[name]

    def check(self, program: Program) -> None:
        program.write("f.yaml", HEAD + "".join(f"  {service}\n" for service in self.services))
        after = ["--after", self.steps] if self.steps else []
        rows = json.loads(program.run("latency", "f.yaml", "-f", "json", *after).out)["clients"]
        if [row["service"] for row in rows] != ["www"] * 3:
            raise Miss("only www has users")
        for row in rows:
            found = (row.get("served_by", "")[1:] or None, row["write_ms"], row["read_ms"])
            if found != self.expected.get(row["in"][1:], found):
                raise Miss(f"clients in {row['in']} have {found}")
            has_moved = self.steps and found[0] and row["served_by"] != row["served_by_before"]
            if row.get("reroute_ms") != (150_000 if has_moved else None):
                raise Miss(f"clients in {row['in']} have the wrong wait for DNS")


CASES = [*map(Times, DESIGNS)]
