"""A disruption budget alone never lets `can` drain a pod of a sharded system."""
import json
from typing import Any

import yaml

from runner.program import TOP, Miss, Program, check_text

READY = [{"type": "Ready", "status": "True"}]


def cluster(image: str, container: str, pods: int, owner: str, volume: dict[str, Any]) -> str:
    nodes = [{"kind": "Node", "metadata": {"name": f"w{i}", "labels": {"topology.kubernetes.io/zone": f"z{i}"}},
              "status": {"conditions": READY}} for i in range(3)]
    members = [{"kind": "Pod", "status": {"phase": "Running", "conditions": READY},
                "metadata": {"name": f"db-{i}", "namespace": "a", "labels": {"app": "db"},
                             "ownerReferences": [{"kind": owner, "name": "db", "controller": True}]},
                "spec": {"nodeName": f"w{i}", "containers": [{"name": container, "image": image}],
                         "volumes": [json.loads(json.dumps(volume).replace("#", str(i)))]}} for i in range(pods)]
    budget = {"kind": "PodDisruptionBudget", "metadata": {"name": "db", "namespace": "a"},
              "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "db"}}},
              "status": {"disruptionsAllowed": 1, "currentHealthy": pods, "desiredHealthy": pods - 1, "expectedPods": pods}}
    return json.dumps({"apiVersion": "v1", "items": [*nodes, *members, budget], "kind": "List"})


class Budget:
    why = "A budget counts pods. It can't see a shard whose only good copy is in the pod that goes."

    def __init__(self, image: str, is_sharded: bool = True, container: str = "main", owner: str = "StatefulSet") -> None:
        self.name = f"budget-of-{image.replace('/', '-')}-{container}-in-{owner}".lower()
        self.image, self.is_sharded, self.container, self.owner = image, is_sharded, container, owner

    def check(self, program: Program) -> None:
        on_host = self.owner != "StatefulSet"
        volume = {"hostPath": {"path": "/var/lib/data"}} if on_host else {"persistentVolumeClaim": {"claimName": "data-#"}}
        for pods in (3, 1):
            program.write("cluster.json", cluster(self.image, self.container, pods, self.owner, volume))
            answer = program.run("can", "cluster.json", "drain", "w0").out
            if not self.is_sharded:
                check_text(answer, ["^yes"], [])
            elif pods == 1:
                check_text(answer, ["^no"], [])
            else:
                check_text(answer, ["^no: can't tell", "find out: +(add its own exports|check with its own tools)"], [])
                if program.run("can", "cluster.json", "drain", "w0", "--assume", answer.split("--assume ")[1].split()[0]).status:
                    raise Miss("the printed --assume doesn't settle it")


def sharded_images() -> list[str]:
    systems = [yaml.safe_load(path.read_text(encoding="utf-8")) for path in sorted((TOP / "src/systems").glob("*.yaml"))]
    signs = [system.get("kubernetes") or {} for system in systems if isinstance(system, dict)]
    return [sign["images"][0] for sign in signs if "images" in sign and (sign.get("needs") == "copies" or sign.get("divided"))]


CASES = [*map(Budget, sharded_images()), Budget("apache/hadoop"), Budget("apachepulsar/pulsar-all"),
         Budget("ceph/ceph", container="osd"), Budget("ceph/ceph", container="osd", owner="ReplicaSet"),
         Budget("ceph/ceph", False, container="mgr", owner="ReplicaSet"), Budget("own", False), Budget("postgres", False)]
