"""Which members and dependencies a request visits, against sums that were worked out from the round trips."""
import json
import re

from runner.program import Miss, Program

HEAD = """faultline: 1
levels: [region, zone]
topology: {us: [u1, u2, u3], eu: [e1, e2, e3], ap: [a1, a2, a3]}
domains: {region: {rtt: 2ms}, zone: {rtt: 1ms}}
links: [{between: [us, eu], rtt: 80ms}, {between: [us, ap], rtt: 150ms}, {between: [eu, ap], rtt: 200ms}]
services:
"""
APP = "system: stateless, replicas: [u1], needs: [x]"
SPREAD = "replicas: [u1, u2, e1, a1], replication_factor: 3"
FAR = "replicas: [a1, a2, a3]"
ANY_COPY = "system: multi-master, stale: serve, replicas: [u1, e1, a1]"

# the services s, x and y, the steps, and the times of a write and a read from us
TIMES = {
    "farthest-leader-and-follower": ([f"system: consensus, {SPREAD}"], "", 150 + 200, 350),
    "leader-confirms-alone": ([f"system: consensus, ack: leader, {SPREAD}"], "", 150, 350),
    "leader-reads-alone": ([f"system: consensus, read_from: one, {SPREAD}"], "", 350, 150),
    "dead-copy": ([f"system: consensus, {SPREAD}"], "kill ap", 80 + 80, 160),
    "unreachable-copy": ([f"system: consensus, {SPREAD}"], "isolate ap", 80 + 80, 160),
    "backup": (["system: consensus, replicas: [u1, u2, u3, e1, {at: a1, role: backup}], replication_factor: 3"], "", 160, 160),
    "nearest-coordinator": ([f"system: multi-master, write: 2, read: 2, read_from: one, {SPREAD}"], "", 2 + 150, 152),
    "copies-without-data": ([f"system: stateless, {SPREAD}"], "", 2, 2),
    "faster-of-the-nearest": (["system: multi-master, replicas: [u1, u2]"], "slow u1 50ms disk", 2, 2),
    "faster-one-first": (["system: multi-master, replicas: [u1, u2]"], "slow u2 50ms disk", 2, 2),
    "control-plane": ([APP, f"system: nomad, {FAR}"], "", 2, 2),
    "strict-coordinator": (["system: patroni, replicas: [u1, u2], needs: {x: pass}", f"system: etcd, {FAR}"], "", 2, 2),
    "quorum-for-writes": (["system: single, replicas: [u1], needs: {x: read-only}", f"system: etcd, {FAR}"], "", 2, 2),
    "store-for-writes": (["system: single, replicas: [u1], needs: {x: read-only}", "system: single, replicas: [a1]"], "", 152, 2),
    "quorum-as-a-store": ([APP.replace("[x]", "{x: read-only}"), f"system: etcd, {FAR}"], "", 2 + 150 + 2, 2),
    "address": ([APP, "system: route53, replicas: [ap]"], "", 2, 2),
    "behind-an-address": ([APP, "system: route53, replicas: [ap], needs: [y]", "system: single, replicas: [e1]"], "", 82, 82),
    "provider": ([APP, "system: external"], "", 2, 2),
    "instance-without-its-store": (["system: stateless, replicas: [u1, e1], needs: {x: {in: region}}", "system: multi-master, replicas: [u2, e2]"],
                                   "kill u2", 82, 82),
    "copy-that-cannot-start": ([ANY_COPY + ", needs: {x: start}", "system: single, replicas: [a2]"], "kill u1 a2 then heal u1", 80, 80),
}

# the services, the steps, a question of a lesson, and the answer for s
ANSWERS = {
    "primary": (["system: postgres-streaming, replicas: [u1, e1]"], "kill a3", "reads in us", "yes"),
    "standby": (["system: postgres-streaming, replicas: [e1, u1]"], "kill a3", "reads in us", "stale"),
    "standby-behind-an-app": ([APP, "system: postgres-streaming, replicas: [e1, u1]"], "kill a3", "reads in us", "stale"),
    "outside-the-quorum": ([ANY_COPY + ", write: 2, ack: 2, read: 2"], "kill a3", "reads in us", "stale"),
    "in-every-quorum": ([ANY_COPY + ", write: 2, ack: 2, read: 2"], "kill a1", "reads in us", "yes"),
    "only-copy": ([ANY_COPY], "drain e1 a1", "reads in us", "yes"),
    "no-more-writes": (["system: consensus, stale: serve, read: 1, write: all, ack: insync, replicas: [e1, a1, {at: u1, role: learner}]"], "drain a1", "reads in us", "yes"),
    "in-sync": (["system: kafka, stale: serve, replicas: [e1, u1, a1]"], "kill a3", "reads in us", "yes"),
    "learner": (["system: kafka, stale: serve, replicas: [e1, a1, {at: u1, role: learner}]"], "kill a3", "reads in us", "stale"),
    "no-data": (["system: stateless, stale: serve, replicas: [u1, e1]"], "kill a3", "reads in us", "yes"),
    "only-a-bound": ([f"system: consensus, {SPREAD}"], "kill a3", "write time in us", "unknown"),
}


def placement(services: list[str]) -> str:
    return HEAD + "".join(f"  {name}: {{{keys}}}\n" for name, keys in zip("sxy", services))


class Times:
    why = "A request waits only for what it visits. Copies that a product places are as far away as they can be."

    def __init__(self, name: str) -> None:
        self.name = f"client-routes-{name}"
        self.services, self.steps, *self.times = TIMES[name]

    def check(self, program: Program) -> None:
        program.write("f.yaml", placement(self.services))
        result = program.run("latency", "f.yaml", "-f", "json", *(["--after", self.steps] if self.steps else []))
        found = [[row["write_ms"], row["read_ms"]] for row in json.loads(result.out)["clients"] if row["in"] == "/us"]
        if found != [self.times]:
            raise Miss(f"the times are {found}, not {self.times}")


class Answers:
    why = "A read of the nearest copy can be stale if writes don't wait for that copy. An upper bound is no answer."

    def __init__(self, name: str) -> None:
        self.name = f"client-answers-{name}"
        self.services, self.steps, self.question, self.answer = ANSWERS[name]

    def check(self, program: Program) -> None:
        program.write("f.yaml", placement(self.services) + f"lesson: [{{say: Guess., ask: {self.steps}, questions: [{self.question}]}}]\n")
        found = re.findall(r"us\?\n +s: (.*)", program.run("lesson", "f.yaml", "--notes").out)
        if len(found) != 1 or self.answer not in found[0]:
            raise Miss(f"the answer is {found}, not {self.answer}")


class Chain:
    name = "client-routes-long-chain"
    why = "Beyond 64 services in a row, the time is unknown. It is never the sum of only some hops."

    def check(self, program: Program) -> None:
        for length, time in ((64, 2 + 63), (65, None)):
            users = "".join(f"  s{i}: {{system: stateless, replicas: [u1], needs: [s{i - 1}]}}\n" for i in range(1, length))
            program.write("f.yaml", HEAD + "  s0: {system: stateless, replicas: [u1]}\n" + users)
            found = json.loads(program.run("latency", "f.yaml", "-f", "json").out)["clients"][0]["write_ms"]
            if found != time:
                raise Miss(f"{length} services take {found}, not {time}")


CASES = [Chain(), *map(Times, TIMES), *map(Answers, ANSWERS)]
