"""One `rpo` or `rto` for all failures, and the same one for each of them, are the same design."""
import json
import random

from runner.program import Miss, Program, seeds

TOPOLOGY = {zone: [f"{zone}{n}" for n in (1, 2, 3)] for zone in "abc"}
SYSTEMS = ["patroni", "etcd", "postgres-streaming", "redis-sentinel", "kafka", "mongodb", "cassandra", "sync-standby"]


def spellings(seed):
    """Returns a random design with single limits, and with mappings."""
    rng = random.Random(seed)
    failures = rng.sample(["node", "zone", "2 node"], rng.randint(2, 3))
    backups = [{"at": "c3", "role": "backup", "every": "1h"}] * rng.randint(0, 1)
    plain = {"system": rng.choice(SYSTEMS), "replicas": rng.sample(["a1", "a2", "b1", "b2", "c1"], rng.randint(2, 4)) + backups,
             "survive": failures, "rpo": rng.choice(["1s", "1m", "2h"]), "rto": rng.choice(["1s", "5m", "8h"])}
    mapped = {**plain, **{key: dict.fromkeys(failures, plain[key]) for key in rng.sample(["rpo", "rto"], rng.randint(1, 2))}}
    app = {"system": "stateless", "replicas": ["a3", "b3"], "needs": ["s"], "survive": failures, "rto": "1m"}
    others = rng.choice([{}, {"app": app}])
    return [json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": TOPOLOGY, "services": {"s": service, **others}})
            for service in (plain, mapped)]


class Rewrite:
    why = "`diff` counted the findings, and a mapping has one for each failure."

    def __init__(self, seed):
        self.name, self.seed = f"same-limits-{seed}", seed

    def check(self, program: Program) -> None:
        plain, mapped = spellings(self.seed)
        files = [program.write("plain.yaml", plain), program.write("mapped.yaml", mapped)]
        for pair in files, files[::-1]:
            if "no relevant differences" not in program.run("diff", *pair).out:
                raise Miss(f"it sees a change in\n{mapped}")


GENERATED = [Rewrite(seed) for seed in seeds(150)]
