"""Replays the recovery plans and the ways out of random disasters through `whatif`, which must give the promised result."""
import json
import random
import shlex

from runner.program import Miss, seeds

FILE = "random.yaml"
SITES = {site: [site[0] + str(i) for i in (1, 2, 3)] for site in ("east", "west", "north")}
NODES = [node for nodes in SITES.values() for node in nodes]
SYSTEMS = ["etcd", "consul", "vault", "zookeeper", "kraft", "galera", "mongodb", "mysql-group-replication", "primary-standby",
           "postgres-sync", "postgres-patroni", "postgres-patroni-sync", "postgres-patroni-strict", "redis-sentinel", "redis-cluster",
           "kafka, min_insync: 2", "ceph", "cassandra", "tikv", "elasticsearch", "minio", "single", "stateless", "stateless, write: 2",
           "proxmox-ha", "raft, shard_outage: all", "keepalived", "redis-sentinel, may_lose: all", "kafka, may_lose: all"]
MODES = ["pass", "pass", "down", "read-only", "freeze", "start"]
EXTENTS = {"nothing": 0, "maybe": 0, "recent": 1, "since-backup": 2, "all": 3}
DATA = {"safe": 0, "tail": 1, "stale": 1, "backup": 2, "lost": 3}


def random_service(rng, number, count):
    system = rng.choice(SYSTEMS)
    backup = [f"{{at: {rng.choice(NODES)}, role: backup}}"] if rng.random() < 0.3 and "stateless" not in system else []

    def replicas():
        return "[" + ", ".join(rng.sample(NODES, 1 if system == "single" else rng.choice([2, 3, 3, 3, 4, 5])) + backup) + "]"

    needs = {f"s{other}": rng.choice(MODES) for other in range(number) if rng.random() < 0.3}
    if number + 1 < count and rng.random() < 0.1:
        needs[f"s{count - 1}"] = "start"
    where = f"replicas: {replicas()}"
    if rng.random() < 0.3:
        where = "shards: {" + ", ".join(f"p{i}: {replicas()}" for i in range(3)) + "}"
    return f"  s{number}: {{system: {system}, {where}, needs: {json.dumps(needs)}, rpo: 1m, rto: 1h}}\n"


def random_disaster(rng):
    site, other, _ = rng.sample(sorted(SITES), 3)
    some, node = " ".join(rng.sample(NODES, 5)), rng.choice(NODES)
    return rng.choice([f"kill {site}", f"kill {site} {other}", f"kill {some}", f"kill {site} then kill {other}",
                       f"kill {node} then kill {some} then heal {node}", f"drain {site} and kill {other}",
                       f"isolate {site} and kill {other}", f"isolate {site}", f"kill {some} then replace {some}",
                       f"kill {' '.join(SITES)} then heal {site} {other}"])


def whatif(program, *actions):
    _, output, errors = program.run("whatif", FILE, *shlex.split(" then ".join(filter(None, actions))), "--steps", "--format=json")
    if not output:
        raise Miss(errors)
    return json.loads(output)


def shards_of(report, service):
    return [shard for shard in report["groups"] if shard["service"] == service]


def count_stopped(report, service):
    return sum(not {shard["writes"], shard["reads"]} <= {"yes", "partial"} for shard in shards_of(report, service))


def require(holds, what):
    if not holds:
        raise Miss(what)


def check_service(promise, before, after):
    name, result, bound = promise["name"], promise["result"], promise["rpo_s"]
    shards = shards_of(after, name)
    runs = result in ("recovers", "keeps-running", "isolated")
    require(runs == (not count_stopped(after, name)), f"{name} isn't '{result}'")
    require(result != "recovers" or count_stopped(before, name), f"{name} hadn't stopped")
    require(EXTENTS[promise["loses"]] == max(DATA[shard["data"]] for shard in shards), f"{name} loses something else")
    require(bound is None or all(shard["rpo_s"] is not None and shard["rpo_s"] <= bound for shard in shards), f"{name} loses more")
    require(result != "gone" or promise["loses"] == "all", f"{name} isn't gone")
    if "(" not in name:
        exceeds = bound is None or bound > 60
        # a forced quorum always warns of lagging survivors; pass_holds.py compares that case with `check`
        is_only_warned = promise["loses"] == "maybe" and all(shard["data"] == "safe" for shard in shards_of(before, name))
        require(promise["misses_rpo"] == exceeds or (exceeds and is_only_warned), f"the rpo of {name} is misjudged")
        require(runs or promise["misses_rto"], f"{name} stays down, but meets its rto")


def check_plan(plan, before, after, failed):
    for step in after["steps"][len(before["steps"]):]:
        require(all(idle["action"] == "repair" for idle in step["unchanged"]),  # that one only lets time pass
                f"no effect: {step['unchanged']}")
    for was, shard in zip(before["groups"], after["groups"]):
        require(shard["status"] != "split" or was["status"] == "split" or
                all(step["service"] != shard["service"] or step["do"] == "wait" for step in plan["steps"]), "it causes a split brain")
    for step in plan["steps"]:
        require(count_stopped(after, step["service"]) < count_stopped(before, step["service"]), f"a useless step: {step}")
        require(not any(failed & set(path.split("/")) for path in step["on"]), f"a step uses a failed machine: {step}")
    promises = {service["name"]: service for service in plan["services"]}
    for service in after["services"]:
        require(service["name"] in promises or not count_stopped(after, service["name"]), f"{service['name']} is left out")
    for promise in promises.values():
        check_service(promise, before, after)


def check_ways_out(program, disaster, before, plan):
    ways = before.get("advice", [])
    comebacks = [way for way in ways if way["actions"].split()[0] in ("heal", "join")]
    require([way["actions"] for way in ways if way not in comebacks] == [step["actions"] for step in plan["steps"] if "actions" in step],
            "the ways out aren't the steps of the plan")
    results = {actions: whatif(program, disaster, actions) for actions in {way["actions"] for way in comebacks}}
    for way in comebacks:
        require(not count_stopped(results[way["actions"]], way["service"]), f"no way out: {way}")


def failed_after(disaster):
    failed = set()
    for action in disaster.replace(" and ", " then ").split(" then "):
        verb, *places = action.split()
        failed = failed | set(places) if verb in ("kill", "drain") else failed - set(places)
    return failed


class Trial:
    why = "A recovery plan and a way out are advice, so they must give what they promise."

    def __init__(self, seed):
        self.seed = seed
        self.name = f"recovery-plans-{seed}"

    def check(self, program):
        rng = random.Random(self.seed)
        steps = 0
        for _ in range(10):
            count = rng.randint(2, 6)
            placement = (f"faultline: 1\nlevels: [site, node]\ntopology: {json.dumps(SITES)}\nservices:\n" +
                         "".join(random_service(rng, number, count) for number in range(count)))
            disaster = random_disaster(rng)
            program.write(FILE, placement)
            try:
                before = whatif(program, disaster)
                plan = json.loads(program.run("revive", FILE, "--after", disaster, "--format=json")[1])["plan"]
                check_plan(plan, before, whatif(program, disaster, plan["actions"]), failed_after(disaster))
                check_ways_out(program, disaster, before, plan)
            finally:
                program.transcript = placement
                program.run("revive", FILE, "--after", disaster)
            steps += len(plan["steps"])
        require(steps, "no plan had any step")


GENERATED = [Trial(seed) for seed in seeds(30)]
