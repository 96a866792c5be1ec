"""Hooks, baselines and overlays in generated repositories. A mock stands for Kustomize."""
import itertools
import json
import os
import random
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

from runner.program import Miss, Program, check_text, plays_all_cases

ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
DISK = [{"metadata": {"name": "data"}}]
# It prints the file 'built' of the overlay.
KUSTOMIZE = '#!/bin/sh\ncat "$2/built" 2>/dev/null && exit\necho "Error: no match in $2" >&2\nexit 1\n'
PLACEMENT = """faultline: 1
levels: [az, node]
topology: {a: [n1, n2], b: [n3], c: [n4]}
services:
  db:
    system: raft
    survive: [az]
    shards:
      one: [n1, n2, n3]
"""


def resource(version: str, kind: str, name: str, **keys: Any) -> str:
    space, _, name = name.rpartition("/")
    keys = {"metadata": {"name": name, **({"namespace": space} if space else {})}, **keys}
    return f"---\napiVersion: {version}\nkind: {kind}\n" + "".join(f"{key}: {json.dumps(value)}\n" for key, value in keys.items())


def workload(name: str, image: str = "etcd", replicas: Any = 3, container: Any = (), **pod: Any) -> str:
    labels = {"app": name, "tier": image}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": image, **dict(container)}], **pod}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    if image == "nginx":
        return resource("apps/v1", "Deployment", name, spec=spec)
    return resource("apps/v1", "StatefulSet", name, spec={**spec, "volumeClaimTemplates": DISK})


def spread(**labels: str) -> dict[str, Any]:
    return {"topologySpreadConstraints": [{"topologyKey": ZONE, "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule",
                                           "labelSelector": {"matchLabels": labels}}]}


def good(name: str, image: str = "etcd", replicas: Any = 3, **pod: Any) -> str:
    return workload(name, image, replicas, **spread(app=name), **pod)


def budget(app: str, limit: Any) -> str:
    return resource("policy/v1", "PodDisruptionBudget", app, spec={"maxUnavailable": limit, "selector": {"matchLabels": {"app": app}}})


def autoscaler(name: str, pods: Any) -> str:
    return resource("autoscaling/v2", "HorizontalPodAutoscaler", name,
                    spec={"scaleTargetRef": {"kind": "StatefulSet", "name": name}, "minReplicas": pods, "maxReplicas": pods})


class Repository:
    def __init__(self, program: Program) -> None:
        self.program, self.write, self.top = program, program.write, Path(program.folder)
        self.git("init", "-q")
        os.chmod(self.write(".git/bin/kustomize", KUSTOMIZE), 0o755)
        for tool in "git", "cat":
            os.symlink(shutil.which(tool) or tool, self.top / ".git/bin" / tool)

    def git(self, *words: str) -> str:
        return subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *words], cwd=self.top, check=True,
                              env=self.program.environment, capture_output=True, text=True).stdout

    def commit(self) -> None:
        self.git("add", "-A")
        self.git("commit", "-qm", "change", "--allow-empty")

    def run(self, line: str, status: int | None, *wanted: str, no: str = "(?!)", pipe: str = "", hook: bool = False) -> str:
        variables = {"PATH": str(self.top / ".git/bin"), **({"PRE_COMMIT": "1"} if hook else {})}
        result = self.program.run(*line.split(), stdin=pipe, variables=variables)
        if result.status not in ((0, 1) if status is None else (status,)):
            raise Miss(f"exit status {result.status}, not {status}")
        check_text(result.out + result.err, wanted, [no])
        return result.out

    def check(self, line: str, status: int | None, *wanted: str, no: str = "(?!)", pipe: str = "") -> str:
        return self.run("check --kubernetes " + line, status, *wanted, no=no, pipe=pipe)

    def hook(self, status: int | None, *wanted: str, no: str = "(?!)", entry: str = "check --kubernetes") -> str:
        """Runs as pre-commit would for what has changed, and then commits it."""
        self.git("add", "-A")
        names = self.git("diff", "--cached", "--name-only", "--diff-filter=d", "--", "*.yaml", "*.yml").split()
        output = self.run(" ".join([entry, "--", *names]), status, *wanted, no=no, hook=True)
        self.commit()
        return output

    def adopt(self, inputs: str = ".", pipe: str = "") -> None:
        self.check(f"--write-baseline known.yaml {inputs}", 0, "wrote", pipe=pipe)
        self.write(".faultline.yaml", "baseline: known.yaml\n")


class Case:
    def __init__(self, steps: Callable[[Repository], None]) -> None:
        self.name, self.why, self.steps = "hooks-" + steps.__name__.replace("_", "-"), steps.__doc__, steps
        CASES.append(self)

    def check(self, program: Program) -> None:
        self.steps(Repository(program))


CASES: list[Case] = []


@Case
def agree_with_full_check(r: Repository) -> None:
    """After a random commit, the hook has every new error and warning of a full check, and no finding that it lacks."""
    def findings(report: str) -> set[tuple[str, ...]]:
        return {(d["severity"], os.path.normpath(f["file"]), d["message"]) for f in json.loads(report)["files"] for d in f["diagnostics"]}

    choices: dict[str, list[str]] = {}
    for name in "ab":
        r.write(f"apps/{name}.yaml", good(name))
        choices[f"apps/{name}.yaml"] = [good(name), good(name, replicas=2), good(name, replicas=5), workload(name),
                                        workload(name, **spread(tier="etcd"))]
        choices[f"budgets/{name}.yaml"] = [budget(name, limit) for limit in range(3)]
        choices[f"scaling/{name}.yaml"] = [autoscaler(name, pods) for pods in (1, 2, 3, 4)] + [autoscaler("other", 3)]
    chance = random.Random(1)
    r.commit()
    before: set[tuple[str, ...]] = set()
    indirect = 0
    for _ in range(100 if plays_all_cases() else 20):
        path = chance.choice(sorted(choices) + ["scaling/a.yaml", "scaling/b.yaml"] * 2)
        r.write(path, chance.choice(choices[path]))
        if not path.startswith("apps") and chance.random() < 0.25:
            (r.top / path).unlink()
        seen, now = findings(r.hook(None, entry="check --kubernetes -f json")), findings(r.check("-f json .", None))
        new = {finding for finding in now - before if finding[0] != "note"}
        if not new <= seen <= now:
            raise Miss(f"after {path}, the hook lacks {new - seen} and adds {seen - now}")
        indirect += any(finding[1] != path for finding in new)
        before = now
    if indirect < 5 and plays_all_cases():
        raise Miss(f"only {indirect} commits caused a finding in another file")


@Case
def baseline_is_damaged(r: Repository) -> None:
    """A missing or damaged baseline fails a clean run, and another file is never overwritten."""
    r.write("a.yaml", workload("a"))
    r.adopt()
    text = (r.top / "known.yaml").read_text()
    r.write("a.yaml", good("a"))
    for damaged in ("", text[:-6], text.replace("baseline: 2", "baseline: 3"), text.replace("code:", "kode:"), text + "=======\n",
                    text.replace("error", "fatal"), text + "findings: []\n", text + "---\na: b\n", text + "  - [a]\n"):
        r.write("known.yaml", damaged)
        r.check("a.yaml", 1, r"known.yaml:\d+:\d+: error")
    (r.top / "known.yaml").unlink()
    r.check("a.yaml", 3, "known.yaml.*--write-baseline")
    r.check("--write-baseline a.yaml .", 1, "not written")
    r.check("--write-baseline known.yaml a.yaml missing.yaml", 3, "not written")
    r.write(".faultline.yaml", "baseline: ../known.yaml\n")
    r.check("a.yaml", 1, "below this directory")


FIVE = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: »5}}"
SET_FIVE = '[{"op": "replace", "path": "/spec/replicas", "value": »5}]'
COPY_FIVE = "{source: {name: db-old, fieldPath: spec.replicas}, targets: [{select: {name: db}, fieldPaths: [»spec.replicas]}]}"
SOFT = {"topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway", "labelSelector": {"matchLabels": {"app": "db"}}}
MARKED_SOFT = json.dumps(SOFT).replace('"Sched', '»"Sched')
# Keys of the overlay, its file p.yaml, and keys of the base. The finding belongs at the ».
OVERRIDES = [
    ("replicas: [{name: db, count: »5}, {name: db-old, count: 5}]", "", ""),
    ("replicas: [{Name: db, Count: »5}]", "", "replicas: [{name: db, count: 5}]"),
    ("", "", "replicas: [{name: db, count: »5}]"),
    ("replicas: [{name: db, count: »5}]\npatches: [{path: p.yaml}]", FIVE.replace("»", ""), ""),
    ("patches: [{path: p.yaml}]", FIVE, "replicas: [{name: db, count: 5}]"),
    ("patches: [{path: p.yaml, target: {kind: StatefulSet}}]", FIVE.replace("db", "any"), ""),
    ("patches: [{path: p.yaml, target: {name: 'd.*'}}]", SET_FIVE, ""),
    ("patches: [{path: p.yaml, target: {labelSelector: '!x'}}, {patch: '%s', target: {labelSelector: x=y}}]" % SET_FIVE.replace("»", ""),
     SET_FIVE, ""),
    ("patchesJson6902: [{path: p.yaml, target: {version: v1, kind: StatefulSet, name: db}}]", SET_FIVE, ""),
    ("patches: [{target: {name: db}, patch: '%s'}]" % SET_FIVE, "", ""),
    ("patches:\n- target: {name: db}\n  patch: |-\n    - op: add\n      path: /spec/replicas\n      value: »5", "", ""),
    ('patches: [{target: {name: db}, patch: »"- op: add\\n  path: \\"/spec/replicas\\"\\n  value: \\x35"}]', "", ""),
    ("patchesStrategicMerge:\n- |\n  # more pods\n  " + FIVE, "", ""),
    (f"replacements: [{COPY_FIVE}]", "", ""),
    ("replacements: [{path: p.yaml}]", COPY_FIVE, ""),
    ("transformers: [p.yaml]", "apiVersion: builtin\nkind: ReplicaCountTransformer\nmetadata: {name: n1}\n"
     "replica: {name: db, count: »5}\nfieldSpecs: [{kind: StatefulSet, path: spec/replicas}]", ""),
    ("patches: [{path: p.yaml, target: {name: db}}]", "- {op: add, path: /spec/template/spec/topologySpreadConstraints, value: []}\n"
     "- {op: add, path: /spec/template/spec/topologySpreadConstraints/-, value: %s}" % MARKED_SOFT, ""),
]


@Case
def findings_point_at_the_override(r: Repository) -> None:
    """A finding underlines the last place that sets the value, because only a change there has an effect."""
    r.write("base/db.yaml", workload("db") + good("db-old", replicas=5))
    for overlay, patch, base in OVERRIDES:
        files = {"prod/kustomization.yaml": f"resources: [../base]\nnamePrefix: prod-\n{overlay}\n", "prod/p.yaml": patch,
                 "base/kustomization.yaml": f"resources: [db.yaml]\n{base}\n"}
        for name, text in files.items():
            r.write(name, text.replace("»", ""))
        r.write("prod/built", workload("prod-db", replicas=5) if MARKED_SOFT not in patch else
                workload("db", topologySpreadConstraints=[SOFT]))
        place, = (f"{name}:{number}:{line.index('»') + 1}" for name, text in files.items()
                  for number, line in enumerate(text.splitlines(), 1) if "»" in line)
        r.check("-f gcc prod/kustomization.yaml", None, place + ": .*FL601")


@Case
def long_reports_fold(r: Repository) -> None:
    """Hundreds of findings take two screens, and notes for pods without data are one entry."""
    weak = {"topologySpreadConstraints": [{"topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway",
                                           "labelSelector": {"matchLabels": {"app": "b"}}}]}
    r.check("-", 0, "also: b", "another fix", no=r"FL601\] 'b'", pipe=workload("a", "nginx") + workload("b", "nginx", 3, **weak))
    many = [workload(f"w{i}", ("etcd", "nginx")[i % 2]) + budget(f"w{i}", i % 3) for i in range(240)]
    too_long = r"\A(.*\n){100}"
    r.check("-", 1, "160 errors", no=too_long, pipe="".join(many))
    for i, text in enumerate(many):
        r.write(f"k8s/{i}.yaml", text)
        r.write(f"placements/{i % 40}.yaml", PLACEMENT)
    r.check("k8s", 1, "160 errors", no=too_long)
    r.check("placements", 1, "more with FL201", no=too_long)
    r.check("--verbose k8s", 1, "'w238' may not")


@Case
def neighbors_follow_their_rules(r: Repository) -> None:
    """A shard may have pending pods exactly if some placement of the other shards leaves it too few zones."""
    def shard(name: str, pods: int, is_apart: bool) -> str:
        terms = [{"topologyKey": HOST, "labelSelector": {"matchLabels": {"tier": "store"}}}]
        terms += [{"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": name}}}] * is_apart
        return workload(name, "store", pods, affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}})

    for zones, nodes, others, pods, is_apart in itertools.product((3, 4), (2, 3), (1, 2), (2, 3), (False, True)):
        choose: Any = itertools.combinations if is_apart else itertools.combinations_with_replacement
        placements = (sum(each, ()) for each in itertools.product(choose(range(zones), pods), repeat=others))
        is_blocked = any(sum(taken.count(zone) < nodes for zone in range(zones)) < pods for taken in placements)
        text = shard("own", pods, True) + "".join(shard(f"s{i}", pods, is_apart) for i in range(others))
        report = json.loads(r.check(f"--nodes {zones}x{nodes} -f json -", None, pipe=text))
        if ("pending" in report["files"][0]["workloads"][0]["findings"]) != is_blocked:
            raise Miss(f"pods can be blocked: {is_blocked}")
