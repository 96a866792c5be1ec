"""What `connect kubernetes --keep` saves has no secrets, and gives the same answers as the cluster."""
import json
import re
from pathlib import Path
from typing import Any

import yaml

from runner.mock_tools import Reply, install
from runner.program import FIXTURES, Miss, Program

SECRET = "hunter2"
FILES = {"nodes": "nodes.json", "pods": "pods.json", "statefulsets": "statefulsets.json", "poddisruptionbudgets": "budgets.json"}
READY = {"conditions": [{"type": "Ready", "status": "True"}]}
NODES = [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"w{i}", "labels": {"topology.kubernetes.io/zone": f"z{i}"}},
          "status": READY} for i in range(4)]


def list_of(items: list[Any]) -> str:
    return json.dumps({"apiVersion": "v1", "items": items, "kind": "List"}, indent=4) + "\n"


def answers(program: Program, folder: str) -> list[Any]:
    """Returns what the commands say about the exports in a folder, without their positions."""
    files = [f"{folder}/{name}" for name in FILES.values()]
    placement = program.run("import", *files)
    nodes = re.findall(r'"name": "([\w.-]+)"', Path(program.folder, "kept/nodes.json").read_text(encoding="utf-8"))
    questions = [["check", *files], *(["can", *files, verb, node] for node in nodes[:4] for verb in ("drain", "kill"))]
    results = [placement, *(program.run(*question, "--format=json") for question in questions)]
    position = rf'{folder}/|"(end_)?(line|column)": \d+|"fingerprint": "\w+"'
    return [(result.status, re.sub(position, "", result.out)) for result in results]


def keep_and_compare(program: Program, outputs: dict[str, str]) -> str:
    """Connects to a cluster with these outputs, and returns all that is kept."""
    outputs = {resource: outputs.get(resource, list_of([])) for resource in FILES}
    install(program, [Reply("kubectl", f"get {resource}", text) for resource, text in outputs.items()])
    for resource, name in FILES.items():
        program.write(f"live/{name}", outputs[resource])
    program.run("connect", "kubernetes", "--once", "--keep", "kept")
    for kept, live in zip(answers(program, "kept"), answers(program, "live")):
        if kept != live:
            raise Miss(f"the kept exports give\n{kept}\nand the cluster\n{live}")
    return "".join(Path(program.folder, "kept", name).read_text(encoding="utf-8") for name in FILES.values())


def is_export(path: Path) -> bool:
    """Returns whether a fixture is an undamaged output of kubectl."""
    text = path.read_text(encoding="utf-8", errors="replace")
    if not re.search(r'kind"?: *"?(Node|Pod|PodList|NodeList|PodDisruptionBudget)\b', text):
        return False
    try:
        if path.suffix == ".yaml":
            return text.startswith("apiVersion: v1\nitems:") and yaml.safe_load(text).get("kind") == "List"
        return isinstance(json.loads(text), dict)
    except (ValueError, yaml.YAMLError):
        return False


class Fixture:
    why = "Each export is read together with the nodes and budgets beside it."

    def __init__(self, path: Path) -> None:
        self.name, self.path = f"kept-{path.parent.name}-{path.name}", path

    def check(self, program: Program) -> None:
        def beside(*names: str) -> list[str]:
            paths = [self.path.with_name(name) for name in names]
            return [path.read_text(encoding="utf-8") for path in paths if path.exists() and path != self.path]

        text = self.path.read_text(encoding="utf-8")
        is_whole = bool(re.search(r'kind"?: *"?Node', text))
        nodes = [text] if is_whole else beside("nodes.json", "cluster.json") or [list_of(NODES)]
        keep_and_compare(program, {"nodes": nodes[0], "pods": text, "poddisruptionbudgets": (beside("pdb.json") or [list_of([])])[0]})


def variables(**values: str) -> list[dict[str, str]]:
    return [{"name": name, "value": value} for name, value in values.items()]


def with_secrets(container: dict[str, Any]) -> dict[str, Any]:
    probe = {"exec": {"command": ["check", SECRET]}, "httpGet": {"httpHeaders": variables(Authorization=SECRET)}}
    return {"name": "main", **container, "env": container.get("env", []) + variables(PASSWORD=SECRET, **{SECRET: "x"}),
            "args": container.get("args", []) + [f"--password={SECRET}"], "livenessProbe": probe, "readinessProbe": probe,
            "startupProbe": probe, "lifecycle": {"preStop": probe}, "workingDir": SECRET}


class Workload:
    why = "A secret can be anywhere in a pod, even in the text that shows its system."

    def __init__(self, name: str, sign: str, **container: Any) -> None:
        self.name, self.sign, self.container = f"kept-secrets-of-{name}", sign, container

    def pod(self, i: int) -> dict[str, Any]:
        other = with_secrets({"name": "other", "image": "tool", "command": ["sh", "-c", f"echo {SECRET}"]})
        spec = {"nodeName": f"w{i}", "containers": [with_secrets(self.container), other], "initContainers": [other],
                "ephemeralContainers": [other],
                "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-{i}"}},
                            {"name": "share", "csi": {"volumeAttributes": {"key": SECRET}}}]}
        annotations = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps({"spec": spec}), "token": SECRET}
        return {"apiVersion": "v1", "kind": "Pod", "spec": spec,
                "metadata": {"name": f"db-{i}", "namespace": "a", "annotations": annotations, "managedFields": [{SECRET: {}}],
                             "ownerReferences": [{"kind": "StatefulSet", "name": "db", "controller": True}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True", "message": SECRET}],
                           "containerStatuses": [{"lastState": {"terminated": {"message": SECRET}}}]}}

    def check(self, program: Program) -> None:
        pods = [self.pod(i) for i in range(4)]
        metadata = {"name": "db", "namespace": "a", "annotations": {"token": SECRET}}
        template = {"metadata": metadata, "spec": pods[0]["spec"]}
        workload = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata,
                    "spec": {"replicas": 4, "template": template, "volumeClaimTemplates": [{"metadata": metadata}]}}
        nodes = [{**node, "metadata": {**node["metadata"], "annotations": {"token": SECRET}}} for node in NODES]
        kept = keep_and_compare(program, {"nodes": list_of(nodes), "pods": list_of(pods), "statefulsets": list_of([workload])})
        if SECRET in kept:
            raise Miss(f"it kept {next(line for line in kept.splitlines() if SECRET in line).strip()}")
        if self.sign not in kept:
            raise Miss(f"it didn't keep {self.sign}")


CASES = [
    Workload("etcd", "etcd:3.5", image="etcd:3.5"),
    Workload("kraft", '"broker,controller"', image="kafka", env=variables(KAFKA_PROCESS_ROLES="broker,controller")),
    Workload("masters", "node.roles", image="elasticsearch", env=[{"name": "node.roles", "value": "master"}]),
    Workload("arbiter", "arbiter", image="mongodb", env=variables(MONGODB_REPLICA_SET_MODE="arbiter")),
    Workload("redis-script", "cluster-enabled yes", image="redis",
             command=["sh", "-c", f"export A={SECRET};redis-server --requirepass {SECRET} --cluster-enabled yes --masterauth '{SECRET}'"]),
    Workload("redis-variable", "cluster-enabled yes", image="redis",
             env=variables(FLAGS=json.dumps({"a": SECRET, "b": "--cluster-enabled yes", "c": SECRET}))),
    Workload("sentinel", "--sentinel", image="redis", args=["--requirepass", SECRET, "--sentinel"]),
    Workload("program", "etcd", image="own", command=["/bin/sh", "-ec", f"PASSWORD={SECRET}\nexec /bin/etcd --token {SECRET}\n"]),
    Workload("minio", "{0...3}", image="minio", args=["server", f"http://root:{SECRET}@minio-{{0...3}}/disk{{1...4}}"],
             env=variables(MINIO_STORAGE_CLASS_STANDARD="EC:2")),
    Workload("vault-agent", "agent", image="vault", args=["agent", f"-token={SECRET}"]),
    Workload("querier", "-target=querier", image="loki", args=[f"-s3.secret={SECRET}", "-target=querier"]),
    Workload("jetstream", "nats", image="nats", args=["--pass", SECRET, "-js"]),
    *(Fixture(path) for path in sorted(FIXTURES.glob("*/*")) if path.is_file() and path.suffix in (".json", ".yaml") and is_export(path)),
]
