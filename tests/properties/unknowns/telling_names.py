"""No pass rests silently on a name, or on a key that hides another one."""
import json
from pathlib import Path

import yaml

from properties.fixes import advice
from runner.program import Program

HOSTS = """vm# web# ip-10-0-1-#.ec2.internal i-0ab#c3f7d gke-prod-default-pool-#xk2 etcd-cluster-# pg#.dc2.example.net pg#.rack7
dc2-sql0# kafka-#a web#-az1 app#-us-east-1a zk-east-# site2-app# zk#.zone-b.example.net till-10#a server-room#-pc""".split()
LEVELS = ["site", "rack", "node"], ["region", "zone", "host"], ["site", "host", "vm"], ["site", "hypervisor", "guest"]


def check(program, levels, topology, **service):
    """Returns whether the file passes without a warning, and what that assumes."""
    program.write("f.yaml", json.dumps({"faultline": 1, "levels": levels, "topology": topology, "services": {"s": service}}))
    result = program.run("check", "f.yaml", "--fail-on", "warning", "--format", "json")
    return result.status == 0, " ".join(a["text"] for a in json.loads(result.out)["files"][0].get("assumes", []))


def short_branch_law(style):
    def test(program: Program):
        names = [style.replace("#", digit) for digit in "12"]
        for levels in LEVELS:
            listed = {"hq": {"left": ["s1"]}, "far": names}
            service = {"system": "etcd", "replicas": ["s1", *names]}
            assert not check(program, levels, listed, **service, survive=[levels[1]])[0], levels
            assert not check(program, levels, listed, **service, survive=["2 " + levels[2]])[0], levels
            assert check(program, levels, listed, **service, survive=[levels[2]])[0], levels
            passes, assumes = check(program, levels, {**listed, "far": dict.fromkeys(names, [])}, **service, survive=[levels[1]])
            assert not passes or names[0] in assumes, levels
            assert all(name in program.run("batches", "f.yaml", "--format", "csv").out for name in names), levels
    return test


def level_word_law(system):
    def test(program: Program):
        topology = {site: [site + digit for digit in "123"] for site in "abc"}
        for replicas in ["a1", "b1"], ["a1", "b1", "c1"], ["a(1..3)", "b(1..3)"]:
            passes, assumes = check(program, ["geo", "node"], topology, system=system, replicas=replicas, survive=["geo"])
            for word in ("region", "dc") * (passes and "geo" not in assumes):
                assert check(program, [word, "node"], topology, system=system, replicas=replicas, survive=[word])[0], (word, replicas)
    return test


def assumed_values():
    """Yields each product with a setting and a value that its usual pattern stands for."""
    with open(Path(__file__).parents[3] / "src/systems/settings.yaml") as catalog:
        for row in yaml.load(catalog, getattr(yaml, "CBaseLoader", yaml.BaseLoader)):
            for key, values in row.get("effects", {}).items() if "names" in row and "systems" not in row else ():
                for patterns in (patterns for patterns in values if values[patterns] == "assumed"):
                    yield from ((row["names"][0], key, value.replace("*", "imum ")) for value in patterns.split())


def like_hides_no_setting(program: Program):
    def passes(**keys):
        return check(program, ["zone"], list("abc"), replicas=["a", "b"], survive=["zone"], rto="1h", **keys)

    decided = 0
    for product, key, value in assumed_values():
        if passes(system=product, like="sync-standby")[0] and not passes(system=product, **{key: value})[0]:
            is_clean, assumes = passes(system=product, like="sync-standby", **{key: value})
            assert not is_clean or key in assumes, (product, key, value)
            decided += 1
    assert decided >= 3


def stated_parity_bounds_the_failures(program: Program):
    others = {"minio": ("parity", "data readers set_size replication_factor drives_in_set"),
              "erasure-code": ("m", "k replication_factor"), "ceph-ec": ("m", "k replication_factor min_size")}
    for system, (parity, keys) in others.items():
        first, *rest = keys.split()
        for more in [{}] + [{key: value} for key in rest for value in (4, 6, 12)]:
            for stated in more, {first: 4, **more}:
                check(program, ["node"], ["n(1..12)"], system=system, replicas=["n(1..12)"], survive={"data": "3 node"},
                      **{parity: 2}, **stated)
                assert program.run("check", "f.yaml").status == 1, (system, stated)



class Law:
    why = __doc__

    def __init__(self, name, test):
        self.name, self.check = name, test


CASES = [Law("like-hides-no-setting", like_hides_no_setting), Law("stated-parity-bounds-the-failures", stated_parity_bounds_the_failures),
         *(Law(f"host-names-{i}", short_branch_law(style)) for i, style in enumerate(HOSTS))]
SWEEP = [Law(f"level-word-{system}", level_word_law(system)) for system in advice.SYSTEMS]
