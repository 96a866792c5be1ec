"""Compares every search on small estates with paired feeds or switches against brute force."""
import itertools
import json
import math
import random

from runner.program import Miss, Program, seeds

RACKS = {f"r{r}": [f"n{r}{n}" for n in "ab"] for r in range(1, 5)}
NODES = [node for nodes in RACKS.values() for node in nodes]
PARTNER = {"f1": "f2", "f2": "f1", "f3": "f4", "f4": "f3", "f5": None}
SHARED = list(PARTNER)
DOWN = 0.1


def machines(domains):
    return {node for domain in domains for node in RACKS.get(domain, [domain])}


def sets_of(names, most):
    return [set(some) for n in range(1, most + 1) for some in itertools.combinations(names, n)]


class Estate:
    """Three Raft shards, two pairs and a shared domain without a partner."""

    def __init__(self, program, seed):
        self.program, self.rng = program, random.Random(seed)
        self.shared = {name: {"members": self.some_members(partner), "down": DOWN} for name, partner in PARTNER.items()}
        for name in (self.rng.choice(["f1", "f2"]), "f4"):
            self.shared[name]["paired_with"] = PARTNER[name]
        self.shards = {f"p{i}": self.rng.sample(NODES, self.rng.choice([3, 3, 5])) for i in range(3)}

    def some_members(self, partner):
        racks = self.rng.sample(list(RACKS), self.rng.randint(2, 4) if partner else 1)
        return [self.rng.choice([rack, rack, rack, RACKS[rack][0]]) for rack in racks]

    def dead(self, failed):
        dead = machines(set(failed) - set(SHARED))
        for name in set(failed) & set(SHARED):
            partner = PARTNER[name]
            supplied = machines(self.shared[partner]["members"]) if partner and partner not in failed else set()
            dead |= machines(self.shared[name]["members"]) - supplied
        return dead

    def stopped(self, failed):
        return {name for name, places in self.shards.items() if 2 * len(set(places) - self.dead(failed)) <= len(places)}

    def run(self, command, *arguments, **keys):
        text = json.dumps({"faultline": 1, "levels": ["rack", "node"], "topology": RACKS, "shared": self.shared,
                           "services": {"db": {"system": "raft", "shards": self.shards, **keys}}})
        self.program.write("f.yaml", text)
        self.program.transcript = text + "\n"
        result = self.program.run(command, "f.yaml", *arguments, "--format", "json")
        if not result.out:
            raise Miss(f"{command} has no answer")
        return result

    def ask(self, command, *arguments, **keys):
        return json.loads(self.run(command, *arguments, **keys).out)

    def simulated_stops(self, *steps):
        return {shard["name"] for shard in self.ask("whatif", *steps)["groups"] if shard["writes"] == "no"}


def same(found, expected, what):
    if found != expected:
        raise Miss(f"{what}: {found}, but brute force has {expected}")


def whatif(e):
    for _ in range(6):
        failed = e.rng.sample(SHARED + ["r1"], 3)
        same(e.simulated_stops("kill", *failed), e.stopped(failed), "at once")
        same(e.simulated_stops(*f"drain {' then drain '.join(failed)} then heal {failed[0]}".split()), e.stopped(failed[1:]), "in turn")


def can(e):
    for name in SHARED:
        same(e.run("can", "drain", name).status, bool(e.stopped([name])), "the refusal")
    for first, second in itertools.permutations(SHARED, 2):
        if not e.stopped([first]):
            same(e.run("can", "--after", f"kill {first}", "drain", second).status, bool(e.stopped([first, second])), "the refusal")


def check(e, stopped=None):
    failures = {"shared": sets_of(SHARED, 1), "2 shared": sets_of(SHARED, 2), "rack + shared": list(itertools.product(RACKS, SHARED))}
    for name, places in dict(e.shards).items():
        e.shards = {name: places}
        for requirement, all_sets in failures.items():
            same(e.run("check", "--fail-on=error", survive={"writes": [requirement]}).status, any(map(stopped or e.stopped, all_sets)), requirement)


def put_replica_on_a_rack(e):
    """Keeps one shard, with a replica on the whole of a rack. Returns the test for a failure that stops it on some node."""
    rack = e.rng.choice(list(RACKS))
    others = e.rng.sample(sorted(set(NODES) - set(RACKS[rack])), e.rng.choice([2, 4]))
    e.shards = {"p0": [*others, rack]}

    def may_stop(failed):
        dead = e.dead(failed)
        return any(2 * len({*others, node} - dead) <= len(others) + 1 for node in RACKS[rack])
    return may_stop


def vague_check(e):
    may_stop = put_replica_on_a_rack(e)
    failures = {"shared": sets_of(SHARED, 1), "2 shared": sets_of(SHARED, 2), "3 shared": sets_of(SHARED, 3)}
    for requirement, all_sets in failures.items():
        findings = e.ask("check", survive={"writes": [requirement]})["files"][0]["diagnostics"]
        same(any(finding["severity"] != "note" for finding in findings), any(map(may_stop, all_sets)), requirement)


def vague_cuts(e):
    """Each pair of failures that may stop the shard contains a cut set, or else the answer is in doubt."""
    may_stop = put_replica_on_a_rack(e)
    rack = e.shards["p0"][-1]
    answer = e.ask("cuts", "--levels", "node,shared", "--failures", "2")
    listed = [{domain.split("/")[-1] for domain in cut["domains"]} for cut in answer["groups"][0]["cuts"]]
    missing = [failed for failed in sets_of(SHARED + NODES, 2) if may_stop(failed) and not any(cut <= failed for cut in listed)]
    if missing and not answer.get("in_doubt", {}).get("failures"):
        raise Miss(f"nothing is in doubt, but {missing[0]} can stop the replica in {rack}")


def anti_affinity(e):
    most = max(len(e.dead([name]) & set(places)) for name in SHARED for places in e.shards.values())
    for limit in (1, 2):
        same(e.run("check", anti_affinity={"shared": limit}).status, most > limit, "the violation")


def cuts(e, stopped=None):
    stops = [(failed, (stopped or e.stopped)(failed)) for failed in sets_of(SHARED, 2)]
    for shard in e.ask("cuts", "--levels", "shared", "--failures", "2")["groups"]:
        fatal = [failed for failed, names in stops if shard["name"] in names]
        minimal = [failed for failed in fatal if not any(other < failed for other in fatal)]
        same(sorted(sorted(cut["domains"]) for cut in shard["cuts"]), sorted(map(sorted, minimal)), "the cut sets")


def worst(e):
    for size, before in [(1, []), (2, []), (1, ["f1"]), (1, ["f4"])]:
        after = ["--after", f"kill {before[0]}"] if before else []
        if e.stopped(before):
            continue
        found = e.ask("worst", "--level", "shared", "--failures", str(size), *after)["worst"]["writes"]
        for failure in found:
            same(failure["groups"], len(e.stopped(failure["domains"] + before)), "the stopped shards")
        same(found[0]["groups"] if found else 0, max(len(e.stopped([*failed, *before])) for failed in sets_of(SHARED, size)), "the worst")


def odds(e):
    for shard in e.ask("odds")["groups"]:
        fatal = [failed for failed in sets_of(SHARED, len(SHARED)) if shard["name"] in e.stopped(failed)]
        exact = sum(DOWN ** len(failed) * (1 - DOWN) ** (len(SHARED) - len(failed)) for failed in fatal)
        same(math.isclose(shard["writes_down"], exact, abs_tol=1e-9), True, f"{shard} is {exact}")


def batches(e):
    planned = [set(batch["domains"]) for batch in e.ask("batches", "--level", "shared")["batches"]]
    for batch in planned:
        same(e.stopped(batch) | batch & {PARTNER[name] for name in batch}, set(), "stops and partners")
    same(set().union(*planned), {name for name in SHARED if not e.stopped([name])}, "the planned domains")


def switches(e):
    """With partitions, the simulation of each failure is the reference."""
    def stopped(failed):
        return e.simulated_stops("kill", *failed)

    for name in SHARED:
        e.shared[name]["effect"] = "apart"
    for failed in sets_of(SHARED, 2):
        same(stopped(failed) - e.stopped(failed), set(), "stops with a connected majority")
    cuts(e, stopped)
    e.shards = {"p0": e.shards["p0"]}
    check(e, stopped)


class Search:
    why = "An answer about redundant pairs is the one that trying every failure gives."

    def __init__(self, compare, seed):
        self.name, self.compare, self.seed = f"{compare.__name__}-{seed}", compare, seed

    def check(self, program: Program) -> None:
        self.compare(Estate(program, self.seed))


COMPARISONS = (whatif, can, check, vague_check, vague_cuts, anti_affinity, cuts, worst, odds, batches, switches)
GENERATED = [Search(compare, seed) for compare in COMPARISONS for seed in seeds(40)]
