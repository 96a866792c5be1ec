"""The random placements of all laws about fixes, and edits of them that the program's rewriter takes no part in."""
import copy
import json
import random
import re
import zlib
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from runner.program import TOP, Miss

SYSTEMS = sorted(path.stem for path in (TOP / "src/systems").glob("*.yaml")
                 if any(line.startswith("about:") for line in path.read_text(encoding="utf-8").splitlines()))
SYSTEMS.remove("external")  # it belongs to someone else
# Two instances in one zone are on two of its machines, and the program only proposes that for a service without data or votes.
WITHOUT_DATA = {path.stem for path in (TOP / "src/systems").glob("*.yaml")
                if re.search(r"(?m)^data_in: none", path.read_text(encoding="utf-8"))}
LEVELS = ["region", "az", "node"]
PADDING = "# A large file is changed in memory, without its text.\n" * 700
NAMES = ["db", "kv", "mq", "api", "web"]
# each system with its usual numbers of replicas
USUAL_COPIES = {"etcd": [2, 3, 3, 5], "zookeeper": [3], "stateless": [1, 2, 3], "keepalived": [2], "patroni": [2, 3], "cnpg": [2, 3],
            "mongodb": [2, 3], "kafka": [2, 3], "galera": [2, 3], "primary-standby": [2], "single": [1], "nfs": [1], "ec2": [1],
            "postgres": [1], "redis-sentinel": [2, 3], "redis-cluster": [6], "drbd": [2], "cassandra": [3], "ceph": [3]}
IN_ONE_ZONE = ["filestore", "cloud-sql", "rds", "memorystore"]

Json = dict[str, Any]


def require(holds: object, what: str, advice: object) -> None:
    if not holds:
        raise Miss(f"{what}: {json.dumps(advice)}")


# ---- a placement, and edits of it ----

@dataclass
class Placement:
    topology: Json
    settings: dict[str, dict[str, str]]  # of each service, as YAML
    shards: dict[str, dict[str, list[Json]]]  # the members of each shard of each service
    padding: str

    def text(self) -> str:
        lines = ["faultline: 1", f"levels: {LEVELS}", f"topology: {json.dumps(self.topology)}", "services:"]
        for name, shards in self.shards.items():
            members = {"replicas": json.dumps(shards[name])} if name in shards else {"shards": json.dumps(shards)}
            lines += [f"  {name}:"] + [f"    {key}: {value}" for key, value in (members | self.settings[name]).items()]
        return "\n".join(lines) + "\n" + self.padding

    def domains(self, level: str) -> list[str]:
        found = [("", self.topology)]
        for _ in range(LEVELS.index(level) + 1):
            found = [(f"{path}/{name}", inner) for path, children in found for name, inner in children.items()]
        without_zone = [f"/{region}/{name}" for region, inner in self.topology.items() for name in inner if "-vm" in name]
        return [path for path, _ in found if path not in without_zone] + (without_zone if level == "node" else [])

    def add_domain(self, parent: str) -> str:
        children = self.topology
        for name in filter(None, parent.split("/")):
            children = children[name]
        name = f"new{len(json.dumps(self.topology))}"
        children[name] = {}
        return f"{parent}/{name}"

    def add_branch(self, parent: str) -> None:
        path = self.add_domain(parent)
        for _ in range(3 if path.count("/") < len(LEVELS) else 0):
            self.add_branch(path)

    def apply(self, edit: Json, moved: set[int]) -> None:
        """`moved` has the IDs of the members that earlier edits have moved, perhaps to where this one starts."""
        if edit["do"] == "add-service":
            system, names = re.fullmatch(r"\{system: (.*), replicas: \[(.*)\]\}", edit["value"]).groups()
            paths = {path.rsplit("/", 1)[1]: path for level in LEVELS for path in self.domains(level)}
            self.settings[edit["service"]] = {"system": system}
            self.shards[edit["service"]] = {edit["service"]: [{"at": paths[name]} for name in names.split(", ")]}
            return
        if edit["do"] == "unset":
            del self.settings[edit["service"]][edit["key"]]
            return
        if edit["do"] == "set":
            self.settings[edit["service"]].pop(edit.get("replaces", ""), None)
            self.settings[edit["service"]][edit["key"]] = edit["value"]
            return
        require(edit["shard"] in self.shards[edit["service"]], "the file has no such shard", edit)
        members = self.shards[edit["service"]][edit["shard"]]
        if edit["do"] == "remove":
            members.remove(next(member for member in members if member["at"] == edit["from"]))
            return
        require("/mail-" not in (edit.get("to") or "") or edit.get("role") in ("backup", "arbiter", "witness")
                or any("orders-db" not in member["at"] for shard in self.shards[edit["service"]].values() for member in shard),
                "that host has another job", edit)
        to = edit.get("to") or self.add_domain(edit["new_machine_in"])
        if edit["do"] == "add":
            can_have_several = to not in self.domains("node") and self.settings[edit["service"]]["system"] in WITHOUT_DATA
            require(can_have_several or all(member["at"] != to for member in members), "that replica is there already", edit)
            members.append({"at": to} | ({"role": edit["role"]} if "role" in edit else {}))
            return
        found = [member for member in members if member["at"] == edit["from"]]
        require(found, "the file has no such replica", edit)
        found.sort(key=lambda member: id(member) in moved)
        moved.add(id(found[0]))
        found[0].update({"role": edit["role"]} if edit["do"] == "role" else {"at": to})

    def after(self, edits: list[Json]) -> "Placement":
        changed = copy.deepcopy(self)
        moved: set[int] = set()
        for edit in edits:
            changed.apply(edit, moved)
        return changed


# ---- the generator ----

def random_requirements(rng: random.Random) -> dict[str, str]:
    found = {"survive": rng.choice(["node", "az", "az", "az", "region", "2 node", "{writes: az}", "{data: az}"])}
    for key, values in ("rto", ["20s", "5m"]), ("rpo", ["0s", "1m"]), ("spread", ["az", "{az: 2}"]):
        if rng.random() < 0.2:
            found[key] = rng.choice(values)
    return found


def give_hosts_jobs(placement: Placement) -> None:
    """Gives the machines long names. One in each zone has another job, and comes first."""
    for region, zones in placement.topology.items():
        for zone in (zone for zone in zones if "-vm" not in zone):
            names = {old: f"orders-db-prod-{old[-1]}.{zone}.example.net" for old in zones[zone]}
            zones[zone] = {name: {} for name in (f"mail-relay-1.{zone}.example.net", *names.values())}
            paths = {f"/{region}/{zone}/{old}": f"/{region}/{zone}/{new}" for old, new in names.items()}
            for member in (member for shards in placement.shards.values() for members in shards.values() for member in members):
                member["at"] = paths.get(member["at"], member["at"])


@dataclass(frozen=True)
class Mix:
    """What a law needs of its placements."""
    systems: Sequence[str]
    services: tuple[int, int]  # the fewest and the most
    requirements: Callable[[random.Random], dict[str, str]] = random_requirements
    regions: Sequence[int] = (1, 1, 2)
    needs: float = 0.3  # the chance that a service with data needs others
    apart: float = 0.0  # the chance that one must be apart from another
    is_crowded: bool = False  # replicas can share a machine
    is_odd: bool = False  # short branches, vague places, unusual sizes, shards, hosts with jobs, and large files


def random_topology(rng: random.Random, mix: Mix) -> Json:
    topology: Json = {region: {region + az: {f"{region}{az}{i + 1}": {} for i in range(rng.choice([2, 3, 3, 4]))}
                               for az in "abc"[:rng.choice([2, 3, 3, 3])]}
                      for region in ["us", "eu", "ap"][:rng.choice(mix.regions)]}
    if mix.is_odd and len(topology.get("eu", {})) == 2:  # a short branch
        topology["eu"] = {f"eu-vm{i}": {} for i in (1, 2, 3)}
    return topology


def random_shards(rng: random.Random, mix: Mix, placement: Placement, name: str, system: str) -> dict[str, list[Json]]:
    level = rng.choice(["node"] * 5 + ["az", "region"]) if mix.is_odd else "az" if system in IN_ONE_ZONE else "node"
    n = rng.choice([1, 2, 2, 3, 3, 3, 4, 5] if mix.is_odd else [1] if system in IN_ONE_ZONE else USUAL_COPIES.get(system, [1, 2, 2, 3]))

    def members() -> list[Json]:
        places = sorted(placement.domains(level), key=lambda path: "-vm" not in path)[:rng.choice([4, 6, 9, 27])]
        return [{"at": place} for place in (rng.choices(places, k=n) if mix.is_crowded else rng.sample(places, min(n, len(places))))]

    return {shard: members() for shard in (["p0", "p1"] if mix.is_odd and name == "db" and rng.random() < 0.17 else [name])}


def random_placement(rng: random.Random, mix: Mix, first_system: str = "") -> Placement:
    placement = Placement(random_topology(rng, mix), {}, {}, PADDING if mix.is_odd and rng.random() < 0.2 else "")
    for name in NAMES[:rng.randint(*mix.services)]:
        others = list(placement.shards)
        system = first_system if first_system and not others else rng.choice(mix.systems)
        settings = {"system": system} | mix.requirements(rng)
        if others and rng.random() < (max(mix.needs, 0.8) if system == "stateless" else mix.needs):
            settings["needs"] = f"[{', '.join(rng.sample(others, min(len(others), rng.randint(1, 2))))}]"
        if others and rng.random() < mix.apart:
            settings["apart_from"] = f"{{{rng.choice(others)}: node}}"
        placement.shards[name] = random_shards(rng, mix, placement, name, system)
        placement.settings[name] = settings
    if mix.is_odd and zlib.crc32(placement.text().encode()) % 4 == 0:
        give_hosts_jobs(placement)
    return placement


def as_written(rng: random.Random, placement: Placement, with_anchors: bool = False) -> str:
    """Returns the file as people write it: with short names, comments, keys in any order, and both styles."""
    topology = {region: {zone: list(nodes) for zone, nodes in zones.items()} for region, zones in placement.topology.items()}
    text = f"faultline: 1\nlevels: {json.dumps(LEVELS)}  # from the top\ntopology: {json.dumps(topology)}\nservices:\n".replace('"', "")
    for i, (name, settings) in enumerate(placement.settings.items()):
        replicas = f"replicas: [{', '.join(member['at'].rpartition('/')[2] for member in placement.shards[name][name])}]"
        pairs = rng.sample([replicas, *(f"{key}: {value}" for key, value in settings.items())], len(settings) + 1)
        keys = f"{{{', '.join(pairs)}}}"
        if with_anchors:
            keys = rng.choice([keys, "*first", f"{{<<: *first, {replicas}}}"]) if i else f"&first {keys}"
        if with_anchors or rng.random() < 0.5:
            text += f"  {name}: {keys}  # about {name}\n"
        else:
            text += f"  {name}:\n" + "".join(f"    {pair}{rng.choice(['', f'  # {name} {k}'])}\n" for k, pair in enumerate(pairs))
    return text
