"""Rows without roles must never give a yes that some order of the same members refuses."""
import itertools

from runner.program import Miss, Program

SYSTEMS = ["postgres-sync", "sqlserver-ag", "postgres-streaming", "postgres-patroni-sync", "primary-standby", "mysql-semisync", "redis-sentinel",
           "mongodb", "etcd", "patroni-standby-cluster"]
MEMBERS = ["m1", "m2", "m3"]
PLACEMENT = """faultline: 1
levels: [site, host]
topology: {a: [m1, m2], b: [m3]}
services:
  db: {system: %s, replicas: %s, survive: {data: [host]}}
"""
QUESTIONS = [["check"], ["can", "drain", "a"]] + [["can", verb, member] for verb in ("drain", "kill") for member in MEMBERS]


class Orders:
    def __init__(self, system):
        self.name, self.system = f"table-orders-{system}", system
        self.why = "The order of rows doesn't say which member leads, or which standby is synchronous."

    def says_yes(self, program, replicas, question):
        program.write("db.yaml", PLACEMENT % (self.system, replicas))
        result = program.run(question[0], "db.yaml", *question[1:])
        if result.status > 1 or not result.out or "error[FL0" in result.out + result.err:
            raise Miss(f"{question} fails: {result.out}{result.err}")
        return result.status == 0

    def check(self, program: Program) -> None:
        program.write("groups.csv", "service,node\nother,m1\n" + "".join(f"db,{member}\n" for member in MEMBERS))
        for question in QUESTIONS:
            for_all = all(self.says_yes(program, list(order), question) for order in itertools.permutations(MEMBERS))
            if self.says_yes(program, "{from: groups.csv}", question) != for_all:
                raise Miss(f"{question}: the table and the orders of its members disagree; all orders say yes: {for_all}")


CASES = [Orders(system) for system in SYSTEMS[:2]]
SWEEP = [Orders(system) for system in SYSTEMS[2:]]
