"""A disruption budget with a random selector blocks a drain exactly if it selects the pod."""
import json
import random

from runner.command_test import CommandTest
from runner.mock_tools import Reply

J = json.dumps


def items(*objects, **metadata):
    return J({"apiVersion": "v1", "items": list(objects), "kind": "List", "metadata": {"resourceVersion": "", **metadata}}, indent=4) + "\n"


def node(n):
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"w{n}", "labels": {"topology.kubernetes.io/zone": f"z{n}"}},
            "status": {"conditions": [{"type": "Ready", "status": "True"}]}}


NODES = Reply("kubectl", "get nodes", items(node(1), node(2), node(3)))
KUBE = "can drain w1 --pause 1m --connect kubernetes"
BLOCKS = ("(?m)^no: w1 can't be drained", "why: +the disruption budget db/limit permits no eviction")


def pod(name, on, owner="ReplicaSet", image="own:1", ready=True, labels=None, disk=False, container=None, phase="Running", **metadata):
    workload = name.rsplit("-", 1)[0]
    return {"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": "db", "labels": {"app": workload} if labels is None else labels,
                         "ownerReferences": [{"kind": owner, "name": workload + "-5d8f" * (owner == "ReplicaSet")}], **metadata},
            "spec": {"nodeName": f"w{on}", "containers": [{"name": "main", "image": image, **(container or {})}],
                     "volumes": [{"persistentVolumeClaim": {"claimName": f"data-{name}"}}] * disk},
            "status": {"phase": phase, "conditions": [{"type": "Ready", "status": str(ready)}]}}


def budget(allowed, healthy, app="web", name="limit", status=None, **spec):
    return {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name, "namespace": "db", "generation": 2},
            "spec": {"selector": {"matchLabels": {"app": app}}, **spec},
            "status": {"disruptionsAllowed": allowed, "currentHealthy": healthy, "desiredHealthy": healthy - allowed,
                       "expectedPods": healthy, "observedGeneration": 2, **(status or {})}}


def cluster(pods, *budgets, nodes=NODES):
    proxy = pod("proxy-1", 3, "DaemonSet", namespace="kube-system")
    return nodes, Reply("kubectl", "get pods", items(*pods, proxy)), Reply("kubectl", "get poddisruptionbudgets", items(*budgets))


def selects(selector, labels):
    def holds(term):
        value, values = labels.get(term["key"]), term.get("values", [])
        return {"In": value in values, "NotIn": value not in values, "Exists": value is not None, "DoesNotExist": value is None}[term["operator"]]

    return selector["matchLabels"].items() <= labels.items() and all(map(holds, selector["matchExpressions"]))


def random_labels(chance, share):
    return {key: chance.choice("xy") for key in "abc" if chance.random() < share}


def random_term(chance):
    operator = chance.choice(["In", "NotIn", "Exists", "DoesNotExist"])
    values = {"values": chance.sample("xyz", chance.randint(1, 2))} if "In" in operator else {}
    return {"key": chance.choice("abc"), "operator": operator, **values}


def random_case(seed):
    chance = random.Random(seed)
    labels = random_labels(chance, 0.7)
    selector = {"matchLabels": random_labels(chance, 0.15), "matchExpressions": [random_term(chance) for _ in range(chance.randint(0, 2))]}
    replies = cluster([pod("web-a", 1, labels=labels)], budget(0, 1, selector=selector))
    expected = {"exit": 1, "text": list(BLOCKS)} if selects(selector, labels) else {"exit": 0, "text": ["(?m)^yes:"]}
    return CommandTest({"name": f"budget-selector-{seed}", "why": f"the selector is {selector}, and the labels are {labels}",
                        "tools": [reply._asdict() for reply in replies], "run": KUBE, **expected})


# Some seeds draw the same selector and labels.
GENERATED = list({case.why: case for case in map(random_case, range(40))}.values())
