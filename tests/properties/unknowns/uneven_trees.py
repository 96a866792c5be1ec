"""Compares answers about short branches and vague places with those about each exact reading."""
import itertools
import json
import random

from runner.program import Miss, Program, seeds

LEVELS = ["site", "room", "rack", "node"]
SYSTEMS = ["raft", "etcd", "stateless", "sync-standby"]
MISSES = {"FL101", "FL102", "FL103", "FL201", "FL202", "FL203"}


def random_paths(rng, is_even):
    """The path of each machine, with None for the levels that it skips."""
    number, paths = itertools.count(1), []
    for site in range(3):
        skipped = rng.choice([[], ["room"], ["rack"], ["room", "rack"]]) if site and not is_even else []
        for _ in range(rng.randint(1, 2)):
            room = None if "room" in skipped else f"room-{next(number)}"
            for _ in range(rng.randint(1, 2)):
                rack = None if "rack" in skipped else f"rack-{next(number)}"
                paths += [(f"site-{site}", room, rack, f"n{next(number)}") for _ in range(rng.randint(1, 2))]
    return paths


def written_out(paths, are_apart):
    """Fills each gap with a domain for every child, or with one for all."""
    def filler(path, i):
        return f"{LEVELS[i]}-of-" + next(filter(None, path[i:] if are_apart else path[i::-1]))
    return [tuple(name or filler(path, i) for i, name in enumerate(path)) for path in paths]


def text_of(paths, shards, keys):
    tree = {}
    for path in paths:
        inside = tree
        for name in filter(None, path):
            inside = inside.setdefault(name, {})
    return json.dumps({"faultline": 1, "levels": LEVELS, "topology": tree, "services": {"db": {"shards": shards, **keys}}})


def random_service(rng, paths):
    machines = [path[-1] for path in paths]
    shards = {f"p{i}": rng.sample(machines, 3) for i in range(rng.choice([1, 1, 3]))}
    rule = rng.choice([{"survive": [rng.choice([*LEVELS, "2 node", "rack + node"])]},
                       {"anti_affinity": {rng.choice(LEVELS): rng.choice([1, 2, "at least 2", "at least 3"])}}])
    return shards, {"system": rng.choice(SYSTEMS), **rule}


def ask(program, text, command, *arguments):
    program.write("f.yaml", text)
    program.transcript += text + "\n"
    return json.loads(program.run(command, "f.yaml", *arguments, "--format", "json").out)


def codes(program, text):
    return {d["code"] for d in ask(program, text, "check")["files"][0]["diagnostics"] if d["severity"] != "note"}


def rows(program, text, query):
    program.write("f.yaml", text)
    lines = program.run("sql", "f.yaml", query, "--format", "csv").out.split()[1:]
    require(lines, "the query has no rows")
    return [line.split(",") for line in lines]


def tolerances(program, text):
    return [float(n) for n, in rows(program, text, "SELECT tolerance FROM tolerances ORDER BY level, target")]


def require(holds, what):
    if not holds:
        raise Miss(what)


class ShortBranches:
    why = "A short branch misses what its kindest reading misses, and passes what its strictest one passes."

    def __init__(self, seed):
        self.name, self.seed = f"short-branches-{seed}", seed

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        paths = random_paths(rng, is_even=False)
        service = random_service(rng, paths)
        short, kind, strict = (text_of(p, *service) for p in (paths, written_out(paths, True), written_out(paths, False)))
        found = codes(program, short)
        require(found & MISSES == codes(program, kind) & MISSES, "the kindest reading has other misses")
        require(bool(found) == bool(codes(program, strict)), "the strictest reading has another verdict")
        require(tolerances(program, short) == tolerances(program, strict), "the strictest reading has other tolerances")
        levels = sorted({(name, level) for path in paths for name, level in zip(path, LEVELS) if name})
        require(sorted(map(tuple, rows(program, short, "SELECT name, level FROM domains WHERE id"))) == levels, "SQL has other domains")
        for shard in ask(program, short, "cuts", "--failures", "2")["groups"]:
            cuts = [frozenset(cut["domains"]) for cut in shard["cuts"]]
            require(len(cuts) == len(set(cuts)), "a cut set is listed twice")


def blur(kind, paths, shards, path):
    """Returns a topology and shards that say less about the machine of `path`."""
    if kind == "unknown":
        return [(*p[:2], "unknown", p[3]) if p == path else p for p in paths], shards
    inside = [p[3] for p in paths if p[0] == path[0]] if kind == "bare" else [path[3]]
    moved = {name: [path[0] if at in inside else at for at in places] for name, places in shards.items()}
    return [p[:1] if kind == "bare" and p[0] == path[0] else p for p in paths], moved


class VaguePlaces:
    why = "Saying less about a place never makes a service look safer."

    def __init__(self, kind, seed):
        self.name, self.kind, self.seed = f"vague-{kind}-{seed}", kind, seed

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        paths = random_paths(rng, is_even=True)
        shards, keys = random_service(rng, paths)
        blurred = rng.choice(shards["p0"])
        exact = text_of(paths, shards, keys)
        vague = text_of(*blur(self.kind, paths, shards, next(p for p in paths if p[3] == blurred)), keys)
        require(codes(program, vague) or not codes(program, exact) & MISSES, "only the vague file passes")
        require(all(v <= e for v, e in zip(tolerances(program, vague), tolerances(program, exact))), "it tolerates more")
        for level in LEVELS:
            sure, unsure = (ask(program, text, "cuts", "--failures", "1", "--levels", level) for text in (exact, vague))
            if any(shard["cuts"] for shard in sure["groups"]):
                require("in_doubt" in unsure or any(shard["cuts"] for shard in unsure["groups"]), f"no {level} is a cut")
        program.write("old.yaml", exact)
        require("is better than" not in program.run("diff", "old.yaml", "f.yaml").out, "the vague file is better")


GENERATED = [ShortBranches(seed) for seed in seeds(150)]
GENERATED += [VaguePlaces(kind, seed) for kind in ("unknown", "inner", "bare") for seed in seeds(60)]
