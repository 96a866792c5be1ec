"""The laws of the plan that `suggest --write`, `suggest --survive` and the explorer's `S` share.

Both hooks pass after it, it keeps the comments, it changes only what it shows, and all three ways lead to the same file.
"""
import json
import random
import re
from pathlib import Path

import yaml

from runner.program import TOP, Miss, Program, seeds

SYSTEMS = ["etcd", "zookeeper", "stateless", "stateless", "postgres-streaming", "primary-standby", "patroni", "redis", "mongodb", "single", "galera"]
REQUIREMENTS = ["", "", "", ", survive: [host]", ", survive: [zone]", ", anti_affinity: zone", ", may_lose: all", ", rto: 1h, rpo: 1m"]
ANSWER_TO_ENTER = r"\d+ edits? made|\S+: .*Type save to save|There is no edit"  # it names a single edit instead of counting it


def require(holds, what):
    if not holds:
        raise Miss(what)


def read(program, name):
    return Path(program.folder, name).read_text()


def services_of(text):
    return yaml.safe_load(text)["services"]


def problems(program, name):
    findings = json.loads(program.run("check", name, "--format", "json").out)["files"][0]["diagnostics"]
    return {(f["code"], f.get("service")) for f in findings if f["severity"] != "note"}


def without_crossing(step):
    return re.sub(r" \(\S+ to \S+\)$", "", step)


def numbered_steps(text):
    return [without_crossing(step) for step in re.findall(r"(?m)^ +\d+  \S+ +(.*)", text)]


def marked_steps(text):
    return sorted(re.findall(r"# planned: (.*?) \(step \d+\)", re.sub(r"\n *#     ", " ", text)))


def names(text):
    return set(re.findall(r"[\w-]+", text))


def check_saved(program, old, shown):
    """Checks new.yaml. `shown` is the text that has announced its edits."""
    new = read(program, "new.yaml")
    program.transcript += old + new
    require(not program.run("diff", "old.yaml", "new.yaml").status, "diff refuses it")
    require(not problems(program, "new.yaml") - problems(program, "old.yaml"), "check has a new error or warning")
    require(set(re.findall("#.*", old)) <= set(re.findall("#.*", new)), "a comment is lost")
    before, after = services_of(old), services_of(new)
    require({name for name in after if after[name] != before.get(name)} <= names(shown), "it changes a service that it doesn't name")
    return new


def save_with_command(program, old, *options):
    program.write("new.yaml", old)
    answer = program.run("suggest", "new.yaml", *options, "--write")
    require(answer.status == 0, "it fails")
    saved = answer.out.partition("Left to do:")[0]
    return check_saved(program, old, saved), numbered_steps(saved)


def save_with_explorer(program, old, *steps):
    """Returns the file after S, Enter and saving, and the edits that S has shown."""
    program.write("new.yaml", old)
    screen = program.run("explore", "--plain", "--no-journal", "new.yaml", stdin="\n".join([*steps, "suggest", "enter", "save", "y", ""])).out
    plan = re.split(rf"\n(?:Not fixed|Fixed for this failure|Left to you|Later, by hand|{ANSWER_TO_ENTER})", screen.partition("Plan. What should change?\n")[2])[0]
    edits = [without_crossing(line) for line in plan.splitlines()[1:] if not re.match(r"\w+: ", line)]
    new = check_saved(program, old, "\n".join(edits))
    require(marked_steps(new) == sorted(edit for edit in edits if "to the 'survive' of" not in edit), "Enter applies other edits than S shows")
    return new


def needed_by(services, name):
    return {name}.union(*(needed_by(services, other) for other in services[name].get("needs", [])))


class Plans:
    is_compared = False
    why = "A plan is saved as it is shown, passes both hooks, and changes nothing for a service that it leaves out."

    def __init__(self, name, text, level, domain, with_needs=True):
        self.name, self.text, self.level, self.domain, self.with_needs = f"edit-plan-{name}", text, level, domain, with_needs

    def check(self, program: Program) -> None:
        old = self.text()
        program.write("old.yaml", old)
        own, _ = save_with_command(program, old)
        require(services_of(save_with_explorer(program, old)) == services_of(own), "S saves another plan than --write")
        preview = program.run("suggest", "old.yaml", "--survive", self.level).out
        asked = json.loads(program.run("suggest", "old.yaml", "--survive", self.level, "--format", "json").out)["survive"]
        new, steps = save_with_command(program, old, "--survive", self.level)
        require(numbered_steps(preview)[:len(steps)] == steps, "--write saves another plan than the preview")
        self.check_left_out(services_of(old), services_of(new), asked)
        after_failure = save_with_explorer(program, old, f"kill {self.domain}")
        if self.requirements(after_failure) == self.requirements(new) and not problems(program, "old.yaml") and all(a["added"] for a in asked):
            require(services_of(after_failure) == services_of(new), "S saves another plan than --survive")

    @staticmethod
    def requirements(text):
        return {name: keys.get("survive") for name, keys in services_of(text).items()}

    def check_left_out(self, before, after, asked):
        for answer in asked:
            require(answer["added"] == (after[answer["service"]].get("survive") != before[answer["service"]].get("survive")), "`added` is wrong")
        if not self.with_needs:
            return
        left_out = {answer["service"] for answer in asked if "lacks" in answer}
        served = {answer["service"] for answer in asked} - left_out | {name for name in before if set(before[name]) - {"system", "replicas", "needs"}}
        for name in left_out.difference(*(needed_by(after, other) for other in served)):
            require(after[name] == before[name], f"{name} is changed, and then left out")


class Judge:
    is_compared = False
    why = "--survive names exactly the services for which `check` finds the requirement missed or in doubt."

    def __init__(self, seed):
        self.name, self.seed = f"edit-plan-judge-{seed}", seed

    def check(self, program: Program) -> None:
        placement = yaml.safe_load(random_file(self.seed, [", survive: [region]", ", survive: [region], rto: {region: 1h}, rpo: {region: 1m}", ""]))
        program.write("f.yaml", yaml.safe_dump(json.loads(json.dumps(placement)), sort_keys=False))
        asked = json.loads(program.run("suggest", "f.yaml", "--survive", "zone", "--format", "json").out)["survive"]
        placement["services"] = {name: {**keys, "survive": [*keys.get("survive", []), "zone"]} for name, keys in placement["services"].items()}
        program.write("f.yaml", yaml.safe_dump(json.loads(json.dumps(placement)), sort_keys=False))
        findings = json.loads(program.run("check", "f.yaml", "--format", "json").out)["files"][0]["diagnostics"]
        harmed = {f["service"] for f in findings if f["severity"] == "error" and f.get("requirement") == "zone"}
        named = {answer["service"] for answer in asked}
        require(harmed <= named, f"it overlooks {harmed - named}")
        require(not named or any(f["severity"] != "note" for f in findings), "it names services that pass")


class Fleet:
    is_compared = False
    why = "Services that are alike share one search. The slow twin plans for each of them alone."

    def __init__(self, seed):
        self.name, self.seed = f"edit-plan-fleet-{seed}", seed

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        zones = "abc"[:rng.choice([2, 3, 3])]
        kinds = [(rng.choice(SYSTEMS), rng.randint(1, 3), rng.choice(["", "", ", may_lose: all", ", rto: 1h, rpo: 1m"])) for _ in range(2)]
        old = "faultline: 1\nlevels: [zone, host]\ntopology:\n" + "".join(f"  {zone}: [{zone}(1..40)]\n" for zone in zones) + "services:\n"
        for i in range(7):
            system, size, keys = rng.choice(kinds)
            hosts = [f"{zone}{3 * i + k + 1}" for k, zone in enumerate(rng.choices("aab", k=size))]
            old += f"  s{i}: {{system: {system}, replicas: [{', '.join(hosts)}]{keys}}}\n"
        program.write("old.yaml", old)
        together = self.fixed(program)
        alone = set().union(*(self.fixed(program, "--service", name) for name in services_of(old)))
        require(together == alone, f"together, it fixes {sorted(together)}, and alone {sorted(alone)}")
        save_with_command(program, old, "--survive", "zone")

    @staticmethod
    def fixed(program, *options):
        asked = json.loads(program.run("suggest", "old.yaml", "--survive", "zone", "--format", "json", *options).out)["survive"]
        return {answer["service"] for answer in asked if answer["added"]}


class ManagedFleet(Fleet):
    why = "Managed databases and services with a few shards share a search, too, so that a small allowance is enough for many."

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        old = "faultline: 1\nlevels: [region, zone, host]\ntopology:\n  eu:\n" + "".join(f"    {zone}: [{zone}(1..60)]\n" for zone in "abc") + "services:\n"
        for i in range(1, 16):
            zone = rng.choice("abc")
            old += f"  db{i}: {{system: rds, replicas: [{zone}]}}\n"
            old += f"  docs{i}: {{system: mongodb, shards: {{p: [{zone}{i}], q: [{zone}{i + 20}]}}}}\n"
        program.write("old.yaml", old)
        answer = program.run("suggest", "old.yaml", "--survive", "zone", "--format", "json", variables={"FAULTLINE_WORK_DIVISOR": "20"})
        left = [asked["service"] for asked in json.loads(answer.out)["survive"] if not asked["added"]]
        require(not left, f"it leaves out {left}")
        save_with_command(program, old, "--survive", "zone")


def random_file(seed, requirements=REQUIREMENTS, with_anchors=False):
    rng = random.Random(seed)
    zones = {zone: [f"{zone}{i}" for i in range(1, rng.randint(4, 7))] for zone in "abcd"[:rng.randint(3, 4)]}
    hosts = [host for zone, own in zones.items() for host in own * (3 if zone == "a" else 1)]
    regions = {"east": {zone: own for zone, own in zones.items() if zone != "d"}, "west": {"d": zones.get("d", ["d1"])}}
    text = f"faultline: 1\nlevels: [region, zone, host]  # from the top\ntopology: {json.dumps(regions)}\nservices:\n".replace('"', "")
    for i in range(rng.randint(1, 4)):
        replicas = f"replicas: [{', '.join(dict.fromkeys(rng.choices(hosts, k=rng.randint(1, 4))))}]"
        needs = f", needs: [s{rng.randrange(i)}]" if i and rng.random() < .5 else ""
        keys = f"{{system: {rng.choice(SYSTEMS)}, {replicas}{needs}{rng.choice(requirements)}}}"
        if with_anchors:
            keys = rng.choice([keys, "*first", f"{{<<: *first, {replicas}}}"]) if i else f"&first {keys}"
        text += f"  s{i}: {keys}  # about s{i}\n"
    return text


CASES = [Plans("demo", (TOP / "topologies/demo.yaml").read_text, "az", "zone-a", with_needs=False), Fleet(1), ManagedFleet(2), Judge(1),
         Plans("one-edit", lambda: random_file(13), "zone", "a")]
GENERATED = [case for seed in seeds(60) for case in (
    Plans(seed, lambda seed=seed: random_file(seed), "zone", "a"),
    Plans(f"anchors-{seed}", lambda seed=seed: random_file(seed, with_anchors=True), "zone", "a"),
    Judge(seed + 1000))] + [Fleet(seed + 1000) for seed in seeds(20)]
