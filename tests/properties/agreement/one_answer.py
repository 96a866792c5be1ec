"""One design gets one answer, however it is written and whichever command asks.

  a  a default written out, or omitted            e  a number of copies, or the same copies listed
  b  an alias, or its target                      f  an export, or the file that 'import' writes from it
  c  unused domains, other services, a backup     g  printed fixes work, and following them ends
  d  the position of members that can't lead      h  summary, marks and exit status agree

The cases come from the catalog, and from the tests of imports. Each law takes a sample that FAULTLINE_SEED picks;
FAULTLINE_CASES=9999 plays all of them.
"""
import collections
import copy
import functools
import glob
import hashlib
import itertools
import json
import os
import re

import yaml
from runner.program import TOP, Miss, number_of_cases

LEVELS = ["region", "zone", "node"]
SIX = ["a1", "b1", "c1", "a2", "b2", "c2"]
LAYOUTS = {
    "pair": {"replicas": ["a1", "b1"], "survive": {"writes": ["zone"]}},
    "three": {"replicas": ["a1", "b1", "c1"], "survive": ["zone"]},
    "lopsided": {"replicas": ["a1", "a2", "b1"], "survive": ["zone"], "may_lose": "1m"},
    "six": {"replicas": SIX, "survive": ["zone"], "may_lose": "1m"},
    "pool": {"replicas": SIX, "replication_factor": 3, "survive": ["zone"]},
    "remote": {"replicas": ["a1", "b1", "w1"], "survive": {"data": ["region"]}, "may_lose": "1h"},
}
# The products' defaults among the values that awareness.yaml knows.
UNAWARE = {"broker.rack": "null", "endpoint_snitch": "SimpleSnitch", "osd_crush_chooseleaf_type": "1",
           "cluster.routing.allocation.awareness.attributes": "null"}
# These have no fixed default: it follows from the layout or another setting, or names a level of the topology.
DERIVED = {"replication_factor", "broker_zones", "cluster.quorum-type", "synchronous_standby_names", "placement",
           "region", "dc", "datacenter", "site", "az", "hall", "group", "cluster"}
EVERYTHING = ("whatif", "fix")  # what is compared, besides the verdicts of 'check' and 'can'
ANSWERS = ("whatif",)  # where the best fix may rightly differ
Case = collections.namedtuple("Case", "kind name test")  # test() returns None (doesn't apply), or (faults, files)


# ---- files, and what the program says about them ----

def flow(x):
    if isinstance(x, dict):
        return "{" + ", ".join(f"{flow(k)}: {flow(v)}" for k, v in x.items()) + "}"
    if isinstance(x, list):
        return "[" + ", ".join(map(flow, x)) + "]"
    return str(x) if re.fullmatch(r"-*\w[\w.-]*", str(x)) else json.dumps(x)


def text_of(doc):
    return "".join(f"{key}: {flow(value)}\n" for key, value in doc.items())


def parse(text):
    return yaml.load(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader))  # all scalars stay text


@functools.lru_cache(None)
def save(text):
    return Law.program.write(hashlib.sha256(text.encode()).hexdigest()[:12] + ".yaml", text)


def file_of(doc):
    return save(text_of(doc))


def design(system, service, zones="abc", west=True, others={}):
    topology = {"east": {z: [f"{z}{i}" for i in (1, 2, 3)] for z in zones}}
    if west:
        topology["west"] = {"w": ["w1", "w2", "w3"]}
    return {"faultline": 1, "levels": LEVELS, "topology": topology, "services": {"s": {"system": system, **service}, **others}}


@functools.lru_cache(None)
def run(*words):
    result = Law.program.run(*words)
    Law.program.transcript = ""
    return result.status, result.out


def ask(command, *words):
    out = run(command, "--format=json", *words)[1]
    return json.loads(out) if out.startswith("{") else {}


def findings(*files):
    """Errors, then warnings. None if the input is refused."""
    reports = ask("check", *files).get("files", [])
    found = [d for r in reports for d in r["diagnostics"] if d["severity"] != "note"]
    if not reports or any(d["severity"] == "error" and d["code"].startswith("FL0") for d in found):
        return None
    return sorted(found, key=lambda d: d["severity"])


def verdict(found):
    return "refused" if found is None else found[0]["severity"] if found else "pass"


def first_fix(found):
    """The first finding with advice, and its first advice."""
    return next(((d, d["advice"][0]) for d in found if d.get("advice")), (None, {}))


def fix_outline(found):
    """Leaves out settings and places: a fix may follow the file's spelling, and choose among equal moves."""
    fix = first_fix(found)[1]
    return fix.get("kind"), sorted(e["do"] for e in fix.get("edits", []) if e["do"] not in ("set", "unset"))


def outcome(answer, names=None):
    """For each service: whether all of it takes writes and reads, and what it loses."""
    return {s["name"]: (s["writes"]["yes"] == s["groups"], s["reads"]["yes"] == s["groups"], s["data"]["safe"] == s["groups"],
                        s["rpo_s"], s["rto_s"]) for s in answer.get("services", []) if not names or s["name"] in names}


def is_doubted(found):
    return any(d["code"] == "FL430" for d in found)


def differences(old, new, views=EVERYTHING, says_more=False, may_refuse=False):
    """With says_more, the new file states what the old one leaves open, so it may settle a doubt."""
    x, y = file_of(old), file_of(new)
    fx = findings(x)
    fy = None if fx is None else findings(y)
    if fx is None or fy is None and may_refuse:
        return None
    if fy is None:
        return {"verdict": (verdict(fx), "refused")}, [old, new]
    settled = says_more and is_doubted(fx)
    place = "east" if "region" in flow(old["services"]["s"]["survive"]) else "a"
    seen = {}
    if not (settled and verdict(fy) == "pass"):
        seen["verdict"] = verdict(fx), verdict(fy)
    if "fix" in views and not settled:
        seen["fix"] = fix_outline(fx), fix_outline(fy)
    if "whatif" in views:
        seen["whatif"] = tuple(outcome(ask("whatif", f, "kill", place), ["s"]) for f in (x, y))
    can = tuple(ask("can", f, "drain", "b").get("answer") for f in (x, y))
    if not (says_more and can[0] not in ("yes", "no")):
        seen["can"] = can
    return {view: pair for view, pair in seen.items() if pair[0] != pair[1]}, [old, new]


def pair(kind, name, old, new, **how):
    return Case(kind, name, lambda: differences(old, new, **how))


# ---- the catalog ----

def read(path):
    with open(os.path.join(TOP, path), encoding="utf-8") as f:
        return parse(f.read())


@functools.lru_cache(None)
def catalog():
    return {path.stem: read(path) for path in sorted((TOP / "src/systems").glob("*.yaml"))}


@functools.lru_cache(None)
def systems():
    return {name: entry for name, entry in catalog().items() if isinstance(entry, dict) and "about" in entry}


def lineage(system):
    return [system] + (lineage(systems()[system]["like"]) if "like" in systems()[system] else [])


def inherited(system, key):
    return {k: v for s in reversed(lineage(system)) for k, v in systems()[s].get(key, {}).items()}


def rows(table, system):
    return [row for row in table if "with" not in row and set(row.get("systems", [])) & set(lineage(system))]


def settings(system, key):
    return {k: v for row in reversed(rows(catalog()["settings"], system)) for k, v in row.get(key, {}).items()}


def literals(patterns):
    return [word for p in patterns for word in p.split()[:1] if not re.search(r"[*?\[$]|^absent$", word)]


def layouts(system, *names):
    """Only systems that choose machines for their copies have the layout 'pool'."""
    return [(n, LAYOUTS[n]) for n in names or LAYOUTS if n != "pool" or is_pool(system)]


def is_pool(system):
    return any("copies" in premise for s in lineage(system) for premise in systems()[s].get("assumes", []))


def defaults(system):
    found = {}
    for key, values in settings(system, "effects").items():
        found.update((key, v) for v in literals(p for p in values if values[p] == "assumed")[:1])
    for premise in systems()[system].get("assumes", []):
        if isinstance(premise, dict) and isinstance(premise.get("setting"), str):
            found.update((premise["setting"], v) for v in literals(premise.get("expect", [])[:1]))
    for key, value in inherited(system, "params").items():
        value = value["default"] if isinstance(value, dict) else value
        if "$" not in value:
            found[key] = value
    for row in rows(catalog()["awareness"], system) if system != "kafka-msk" else []:  # its provider sets broker.rack
        found.update((k, UNAWARE[k]) for rule in row.get("settings", []) for k in rule["keys"] if k in UNAWARE)
    return {key: value for key, value in found.items() if key not in DERIVED}


def values_to_try(system, key):
    param = inherited(system, "params").get(key)
    if isinstance(param, dict):
        return list(param.get("choices", [param["default"]]))[:3]
    if key == "replication_factor" or param and ("$" in param or param.isdigit()):
        return ["1", "3"]
    return [param] if param else literals(settings(system, "effects").get(key, []))[:3]


def with_member(layout, member, at=None):
    replicas = list(layout["replicas"])
    replicas.insert(len(replicas) if at is None else at, member)
    return {**layout, "replicas": replicas}


# ---- a to e: two ways to write one design ----

def law_a(system):
    for (key, value), (name, layout) in itertools.product(defaults(system).items(), layouts(system, "pair", "three", "lopsided", "pool")):
        yield pair("awareness" if key in UNAWARE else "default", f"{system} {key}={value} {name}", design(system, layout),
                   design(system, {**layout, key: value}), says_more=True, may_refuse=True)
    for key, values in settings(system, "members").items():
        for value, (name, layout) in itertools.product(literals(p for p in values if not values[p]), layouts(system, "three", "lopsided")):
            flagged = {**layout, "replicas": [{"at": r, key: value} for r in layout["replicas"]]}
            yield pair("member default", f"{system} {key}={value} {name}", design(system, layout), design(system, flagged))


def words_after_new_system(system):
    """A fix that changes the system must not fail on the old system's words for roles."""
    changes = [c for c in inherited(system, "offers").get("changes", []) if "system" in c.get("set", {})]
    words = [(word, role) for word, role in inherited(system, "role_names").items() if "$" not in role]
    for product, (word, role) in itertools.product(sorted({c.get("for", [system])[0] for c in changes}), words):
        old, new = (design(product, {**LAYOUTS["pair"], "replicas": ["a1", {"at": "b1", "role": r}, "c1"]}) for r in (role, word))
        yield pair("new system", f"{product} {word}", old, new, may_refuse=True)


def law_b(system):
    yield from words_after_new_system(system)
    for alias in systems()[system].get("names", []):
        for name, layout in layouts(system, "lopsided", "pool"):
            yield pair("system", f"{system} {alias} {name}", design(system, layout), design(alias, layout), views=ANSWERS)
    for alias, key in {**inherited(system, "aliases"), **settings(system, "same")}.items():
        for value in values_to_try(system, key) if isinstance(key, str) else []:
            for name, layout in layouts(system, "lopsided", "six"):
                yield pair("setting", f"{system} {alias}={value} {name}", design(system, {**layout, key: value}), design(system, {**layout, alias: value}))
    roles = inherited(system, "role_names")
    if "data_hot" in roles:  # a data role also says that the node is no master
        roles = {alias: role for alias, role in roles.items() if not alias.startswith("data")}
    members = [("role", {"role": alias}, role) for alias, role in roles.items() if alias != role and "$" not in role and roles.get(role, role) == role]
    members += [("member flag", {key: value}, values[p]) for key, values in settings(system, "members").items()
                for p in values if values[p] for value in literals([p])]
    for (kind, spelling, role), (name, layout) in itertools.product(members, layouts(system, "pair", "three", "lopsided")):
        yield pair(kind, f"{system} {flow(spelling)} {name}", design(system, with_member(layout, {"at": "b2", "role": role})),
                   design(system, with_member(layout, {"at": "b2", **spelling})))
    for name, layout in layouts(system, "three", "remote"):
        first, *rest = layout["replicas"]
        yield pair("primary", f"{system} {name}", design(system, layout),
                   design(system, {**layout, "replicas": rest + [{"at": first, "role": "primary"}]}), may_refuse=True, says_more=True)


def with_and_without_backup(kind, system, service, **how):
    """A backup is no copy, takes no writes, and has no vote."""
    layout = {**service, "survive": {"writes": ["zone"]}}
    return pair(kind, f"{system} {flow(service)}", design(system, layout),
                design(system, with_member(layout, {"at": "w1", "role": "backup"})), views=(), **how)


def law_c(system):
    for name, layout in layouts(system, "pair", "lopsided", "three", "pool"):
        zones = "".join(sorted({r[0] for r in layout["replicas"]}))
        small = design(system, layout, zones, west=False)
        bare = copy.deepcopy(small)
        bare["topology"]["east"] = {z: [r for r in layout["replicas"] if r[0] == z] for z in zones}
        spare = copy.deepcopy(bare)
        spare["topology"]["east"]["b"].append("b9")
        if "vm-cluster" not in lineage(system):  # there, a spare host can be a voter of the cluster
            yield pair("node", f"{system} {name}", bare, spare, views=ANSWERS)
        yield pair("zone", f"{system} {name}", small, design(system, layout, zones + "d", west=False), views=ANSWERS)
        yield pair("region", f"{system} {name}", small, design(system, layout, zones), views=ANSWERS)
    for name, layout in layouts(system, "pair", "lopsided"):
        others = {"web": {"system": "stateless", "replicas": ["a3", "c3"]}, "blog": {"system": "single", "replicas": ["w1"]}}
        yield pair("service", f"{system} {name}", design(system, layout), design(system, layout, others=others), views=ANSWERS)
    if "backup" not in inherited(system, "role_names"):
        yield with_and_without_backup("backup", system, {"replicas": ["a1", "a2", "b1"]}, may_refuse=True)


def law_d(system):
    roles = inherited(system, "role_names")
    for role, place in (("backup", "w2"), ("witness", "c2"), ("learner", "w2")):
        if roles.get(role, role) not in ("backup", "witness", "arbiter", "learner"):
            continue  # in this product, the word means a member that can lead
        for (name, layout), at in zip(layouts(system, "pair", "remote", "three"), (0, 0, 1)):
            member = {"at": place, "role": role}
            yield pair(role, f"{system} {name} at {at}", design(system, with_member(layout, member)), design(system, with_member(layout, member, at)))
        if role == "backup":
            layout = {**LAYOUTS["remote"], "replicas": ["a", "b"], "every": "24h"}  # on zones, as managed services are
            member = {"at": "west", "role": role}
            yield pair("remote backup", system, design(system, with_member(layout, member)), design(system, with_member(layout, member, 0)))


def law_e(system):
    def sharded(layout, lists):
        rest = {k: v for k, v in layout.items() if k not in ("replicas", "replication_factor")}
        return design(system, {**rest, "shards": {f"p{i}": list(copies) for i, copies in enumerate(lists)}})

    for name, layout in layouts(system, "pair", "three", "lopsided"):
        yield pair("one shard", f"{system} {name}", design(system, layout), sharded(layout, [layout["replicas"]]), says_more=True,
                   views=ANSWERS if "new_writes" in systems()[system] else EVERYTHING)  # only a pool can open another shard
        if is_pool(system):
            counted = {**layout, "replication_factor": len(layout["replicas"])}
            yield pair("factor", f"{system} {name}", design(system, layout), design(system, counted), says_more=True, may_refuse=True)
    if not is_pool(system):
        return
    for machines in (SIX, ["a1", "b1", "a2", "b2", "a3", "b3"]):
        yield with_and_without_backup("backup, no factor", system, {"replicas": machines})
        yield with_and_without_backup("backup and factor", system, {"replicas": machines, "replication_factor": 3})
    for n in () if "new_writes" in systems()[system] else (1, 2, 3):  # those systems write to any shard that is up
        layout = {**LAYOUTS["pool"], "replication_factor": n, "anti_affinity": "zone"}
        lists = [c for c in itertools.permutations(SIX, n) if len({r[0] for r in c}) == n]
        yield pair("all placements", f"{system} {n}", design(system, layout), sharded(layout, lists), views=("whatif",), says_more=True)


# ---- f: exports ----

def export_differences(files):
    status, text = run("import", *files)
    direct = findings(*files)
    if status or direct is None:
        return None
    written = save(text)
    doc, found = parse(text), findings(written)
    if found is None:
        return {"verdict": (verdict(direct), "refused")}, []
    status, summary = run("check", "--fail-on=warning", *files)
    seen = {"exit": (status, 1 if "\ncan't tell" in summary else status)}
    # By design, 'check' ignores a saved outage, and only an export gets warnings about how it was read.
    is_whole = "scenarios" not in doc and not any(d["code"].startswith("FL0") for d in direct)
    if is_whole and all("survive" in s for s in doc.get("services", {}).values()):
        seen["verdict"] = verdict(direct), verdict(found)
    place = next(iter(doc["topology"]))
    place = "/" + (place if isinstance(place, str) else next(iter(place)))
    seen["whatif"] = tuple(outcome(ask("whatif", *f, "kill", place), doc.get("services")) for f in (files, [written]))
    seen["can"] = tuple(ask("can", *f, "drain", place).get("answer") for f in (files, [written]))
    return {view: pair for view, pair in seen.items() if pair[0] != pair[1]}, []


def law_f():
    inputs = set()
    for path in glob.glob(os.path.join(TOP, "tests/cli/import/*.yaml")):
        for test in read(path):
            for step in test.get("steps", []):
                command, *names = str(step.get("run", "none")).split()
                files = tuple(os.path.join(TOP, "tests/fixtures", str(test.get("fixture")), n) for n in names)
                if command == "import" and files and all(map(os.path.isfile, files)):
                    inputs.add(files)
    for files in sorted(inputs):
        name = " ".join([os.path.basename(os.path.dirname(files[0])), *map(os.path.basename, files)])
        yield Case("export", name, functools.partial(export_differences, files))


# ---- g: fixes ----

def apply_edits(doc, edits):
    """Edits the file as its author would. Returns None if an edit names something that the file doesn't list."""
    doc = copy.deepcopy(doc)
    for edit in edits:
        if edit["do"] == "add-service":
            doc["services"][edit["service"]] = parse(edit["value"])
            continue
        service = doc["services"].get(edit["service"])
        if service is None:
            return None
        if edit["do"] == "unset" and "from" not in edit:
            del service[edit["key"]]
            continue
        if edit["do"] == "set":
            service.pop(edit.get("replaces"), None)
            service[edit["key"]] = parse(edit["value"])
            continue
        replicas = service["replicas"] = [r if isinstance(r, dict) else {"at": r} for r in service["replicas"]]
        origin, target = (edit.get(key, "").split("/")[-1] for key in ("from", "to"))
        if "new_machine_in" in edit:
            region, *zone = edit["new_machine_in"].split("/")[1:]
            zone = zone[0] if zone else next(iter(doc["topology"][region]))
            target = f"{zone}{len(doc['topology'][region][zone]) + 1}"
            doc["topology"][region][zone].append(target)
        member = next((r for r in reversed(replicas) if r["at"] == (origin or target)), None)
        if edit["do"] == "add":
            replicas.append({"at": target, **({"role": edit["role"]} if "role" in edit else {})})
        elif member is None:
            return None
        elif edit["do"] == "move":
            member["at"] = target
        elif edit["do"] == "remove":
            replicas.remove(member)
        else:
            member["role"] = edit["role"]
        service["replicas"] = [r if len(r) > 1 else r["at"] for r in replicas]
    return doc


def is_honest(doc, lacks):
    """With the domains that it lacks, the file must get a change."""
    doc = copy.deepcopy(doc)
    region = (lacks.get("inside", "").split("/") + [""])[1] or "east"
    for i in range(lacks["count"]):
        zones = {f"{z}{i}": [f"{z}{i}n{k}" for k in (1, 2, 3)] for z in "xyz"}
        if lacks["level"] == "region":
            doc["topology"][f"new{i}"] = zones
        else:
            doc["topology"][region][f"x{i}"] = zones[f"x{i}"]
    return first_fix(findings(file_of(doc)) or [])[1].get("kind") != "lacks"


def follow_fixes(doc):
    found, history, faults = findings(file_of(doc)), [doc], {}
    if verdict(found) != "error":
        return None
    while found:
        finding, fix = first_fix(found)
        if "lacks" in fix and not is_honest(doc, fix["lacks"]):
            faults["lacks"] = fix["lacks"]
        if fix.get("kind") == "lacks" or not fix.get("edits"):  # or a question that only the author can answer
            if not all(d.get("hint") or d.get("advice_lacks") for d in found[:1]):
                faults["dead end"] = found[0]["message"]
            break
        if len(history) > 4:
            faults["rounds"] = "more than four"
            break
        doc = apply_edits(doc, fix["edits"])
        if doc is None or doc in history:
            faults["cycle" if doc else "unlisted"] = fix["edits"]
            break
        history.append(doc)
        found = findings(file_of(doc))
        if found is None:
            faults["invalid"] = fix["edits"]
        elif len(history) == 2:
            if not fix.get("remains") and any(d["message"] == finding["message"] for d in found):
                faults["remains"] = finding["message"]
    return faults, history


def single_designs(system):
    more = {
        "one zone": {"replicas": ["a1", "a2", "a3"], "survive": ["zone"], "anti_affinity": "zone"},
        "two and two": {"replicas": ["a1", "a2", "b1", "b2"], "survive": ["zone"]},
        "alone": {"replicas": ["a1"], "survive": ["node"], "may_lose": "1m"},
        "two regions": {"replicas": ["a1", "b1", "c1", "w1", "w2", "w3"], "survive": ["region"], "may_lose": "1m"},
        "near backup": {"replicas": ["a1", "b1", "c1", {"at": "a2", "role": "backup"}], "survive": {"data": ["region"]}, "may_lose": "24h"},
        "quick": {**LAYOUTS["three"], "rto": "15s", "may_lose": "1m"},
    }
    for name, layout in layouts(system) + list(more.items()):
        yield name, design(system, layout)
    app = {"app": {"system": "stateless", "replicas": ["b3", "c3"], "needs": ["s"], "survive": ["zone"]}}
    yield "needed", design(system, {"replicas": ["a1", "a2", "b1"]}, others=app)


def law_g(system):
    for name, doc in single_designs(system):
        yield Case("fix", f"{system} {name}", functools.partial(follow_fixes, doc))


# ---- h: one report, one verdict ----

def contradictions(doc):
    status, text = run("check", "--fail-on=warning", file_of(doc))
    if "error[FL0" in text or not text.strip():
        return None
    faults = {}
    if re.search(r"(?m)^(can't tell|failed)", text) and status != 1:
        faults["exit"] = text.strip().splitlines()[-1]
    requires_writes = all("data" not in flow(s.get("survive", "")) for s in doc["services"].values())
    marked = re.search(r"✓ (\S+ )*(DOWN|READ-ONLY)", text)
    if marked and requires_writes:
        faults["mark"] = marked.group()
    for name, service in doc["services"].items():
        if status == 0 and service.get("survive") in (["zone"], {"writes": ["zone"]}):
            answer = ask("whatif", file_of(doc), "kill", "a")
            if any(s["name"] == name and s["writes"]["no"] for s in answer["services"]):
                faults["whatif"] = f"check passes, but {name} stops"
    return faults, [doc]


def law_h(system):
    designs = [("ordinary", name, doc) for name, doc in single_designs(system)]
    if system in ("etcd", "kafka", "primary-backup"):
        designs += [("limit alone", key, design(system, {"replicas": SIX[:3], key: "1m"})) for key in ("rto", "may_lose")]
    for kind, name, doc in designs:
        yield Case(kind, f"{system} {name}", functools.partial(contradictions, doc))


# ---- all together ----

def sample(cases, size, seed):
    """Takes from each kind in turn, so that rare kinds are never left out."""
    kinds = collections.defaultdict(list)
    for case in sorted(cases, key=lambda c: hashlib.sha256(f"{seed} {c.kind} {c.name}".encode()).digest()):
        kinds[case.kind].append(case)
    return [case for turn in itertools.zip_longest(*kinds.values()) for case in turn if case][:size]


class Law:
    why = "Nothing that shouldn't matter decides a verdict or a fix."
    program = None  # of the test that is running

    def __init__(self, name, cases_of):
        self.name, self.cases_of = f"one-answer-{name}", cases_of

    def check(self, program):
        Law.program = program
        save.cache_clear()
        run.cache_clear()
        cases = law_f() if self.cases_of is law_f else (case for system in systems() for case in self.cases_of(system))
        tried, broken = 0, []
        for case in sample(cases, number_of_cases(120), os.environ.get("FAULTLINE_SEED", "1")):
            faults, files = case.test() or (None, None)
            tried += faults is not None
            if faults:
                broken.append(f"{case.kind}, {case.name}: {faults}\n" + "\n".join(map(text_of, files)))
        if broken or not tried:
            raise Miss("\n".join(broken) or "no case applies")


SWEEP = [Law("defaults", law_a), Law("aliases", law_b), Law("surroundings", law_c), Law("positions", law_d),
         Law("copies", law_e), Law("exports", law_f), Law("fixes", law_g), Law("summaries", law_h)]
