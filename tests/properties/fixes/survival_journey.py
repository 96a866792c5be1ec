"""Kill the worst domain, apply the plan of `S`, and save. `suggest --survive --write` does the same.

`whatif` and `check` judge the saved file: each service survives or is listed with what it lacks, and nothing new is wrong.
"""
import json
import random
import re
from pathlib import Path

import yaml

from runner.program import TOP, Miss, Program, seeds

SYSTEMS = ["etcd", "zookeeper", "stateless", "stateless", "postgres-streaming", "patroni", "redis", "mysql", "mongodb", "kafka", "single",
           "elasticsearch", "cassandra", "galera"]
NOTHING_LEFT = "There is no edit to apply"


def as_json(program, *arguments):
    return json.loads(program.run(*arguments, "--format", "json").out)


def problems(program):
    findings = as_json(program, "check", "p.yaml")["files"][0]["diagnostics"]
    return {(f["code"], f.get("service")) for f in findings if f["severity"] != "note"}


def find_worst_domain(program, levels):
    """Returns the level and the domain. A file with one level has only that one."""
    level = levels[min(1, len(levels) - 1)]
    worst = as_json(program, "worst", "p.yaml", "--level", level, "--after", "heal")["worst"]
    return level, next((rows[0]["domains"][0] for rows in worst.values() if rows), None)


def harmed_services(program, domain):
    answer = as_json(program, "whatif", "p.yaml", "--after", "heal", "kill", domain)
    return {s["name"].split(" (")[0] for s in answer["services"]
            if s["writes"]["yes"] < s["groups"] or s["reads"]["yes"] < s["groups"] or s["data"]["safe"] < s["groups"]}


def passes(program, placement, name, level):
    """Returns whether the file accepts the harm, as with `may_lose` or `rto`: the service passes if it has to survive."""
    required = {**placement["services"][name], "survive": [level]}
    program.write("q.yaml", yaml.safe_dump({**placement, "services": {**placement["services"], name: required}}, sort_keys=False).replace("'<<'", "<<"))
    findings = as_json(program, "check", "q.yaml")["files"][0]["diagnostics"]
    return not any(f["severity"] == "error" and f.get("service") in (name, None) and not f["code"].startswith("FL1") for f in findings)


class Journey:
    is_compared = False
    why = "What the explorer shows as harmed must be fixed or explained, and a saved plan must bring no new error or warning."

    def __init__(self, name, text, way):
        self.name, self.text, self.way = f"survival-{way.__name__}-{name}", text, way

    def check(self, program: Program) -> None:
        program.write("p.yaml", self.text())
        levels = [row["name"] for row in as_json(program, "sql", "p.yaml", "select name from levels where id > 0 and domains > 0 order by id")["rows"]]
        level, domain = find_worst_domain(program, levels)
        if not domain:
            return
        before = problems(program)
        listing = self.way(program, level, domain)
        if new := problems(program) - before:
            raise Miss(f"check has new problems: {new}")
        placement = yaml.load(Path(program.folder, "p.yaml").read_text(), yaml.BaseLoader)
        for name in sorted(harmed_services(program, domain) & set(placement["services"])):
            is_listed = re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", listing)
            if not is_listed and placement["services"][name].get("survive") != "none" and not passes(program, placement, name, level):
                raise Miss(f"{name} doesn't survive {domain}, and isn't listed")


def explore(program, domain, commands):
    result = program.run("explore", "--plain", "--no-journal", "p.yaml", stdin="\n".join(["heal", f"kill {domain}", *commands, ""]))
    return result.out


def explorer(program, _level, domain):
    explore(program, domain, ["suggest", "enter", "save", "y"])
    shown = explore(program, domain, ["suggest", "enter"])
    if NOTHING_LEFT not in shown and "would survive" in shown:
        raise Miss("a plan is left, or the edits weren't saved")
    return shown.partition("What should change?")[2]


def command(program, level, _domain):
    result = program.run("suggest", "p.yaml", "--survive", level, "--write")
    if result.status:
        raise Miss(f"the exit status is {result.status}")
    return result.out.partition("Left to do:")[2]


def journeys(paths):
    return [Journey(path.stem, path.read_text, way) for path in paths for way in (explorer, command)]


def first_file(seed):
    """Returns a file as people begin it, without requirements."""
    rng = random.Random(seed)
    zones = {zone: [f"{zone}{i}" for i in range(1, rng.randint(3, 6))] for zone in "abcd"[:rng.randint(2, 4)]}
    hosts = [host for zone, own in zones.items() for host in own * (3 if zone == "a" else 1)]
    regions = {"east": {zone: own for zone, own in zones.items() if zone != "d"}, **({"west": {"d": zones["d"]}} if "d" in zones else {})}
    services = {}
    for i in range(rng.randint(1, 5)):
        keys = {"system": rng.choice(SYSTEMS), "replicas": list(dict.fromkeys(rng.choices(hosts, k=rng.randint(1, 4))))}
        keys.update(rng.choice([{}, {}, {"may_lose": "all"}]))
        if services and rng.random() < .5:
            keys["needs"] = [rng.choice(list(services))]
        services[f"s{i}"] = keys
    return yaml.safe_dump({"faultline": 1, "levels": ["region", "zone", "host"], "topology": regions, "services": services},
                          sort_keys=False, default_flow_style=None)


WRITTEN = [TOP / "topologies" / name for name in ("demo.yaml", "shop.yaml")]
CASES = journeys(WRITTEN)
SWEEP = journeys(path for path in sorted((TOP / "topologies").glob("*.yaml")) if path not in WRITTEN)
GENERATED = [Journey(f"seed-{seed}", lambda seed=seed: first_file(seed), way) for seed in seeds(60) for way in (explorer, command)]
