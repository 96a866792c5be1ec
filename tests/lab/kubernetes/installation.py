"""Installs the manifests of a case, changes them, and steers their pods."""
from kubernetes.api import Object, name_of
from kubernetes.case import Case
from kubernetes.objects import daemon_set, in_namespace
from kubernetes.pods import claims_of, node_of, workload_of
from kubernetes.world import World

DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost'
# With pods in only one namespace, the program would doubt that an export is complete.
SYSTEM_PODS = in_namespace('kube-system', daemon_set('proxy'))


def zones_by_size(world: World) -> list[str]:
    """The largest first. Nodes with taints don't count, and those without a zone come last."""
    zones = [world.zone(name) for name, node in world.nodes.items() if not node['spec']['taints']]
    return sorted(set(zones), key=lambda zone: (-zones.count(zone), zone in world.nodes, zone))


def pack(world: World, case: Case, zone: str) -> None:
    """From now on, the subject's pods crowd on one node of a zone, and others avoid that zone."""
    def choose(pod: Object, nodes: list[str]) -> list[str]:
        order = sorted(nodes, key=lambda node: (world.zone(node) != zone, node))
        return [order[0] if workload_of(pod) in case.members else order[-1]]

    world.steering.choose = choose


def delete_first(world: World, case: Case, zones: list[str]) -> None:
    """Lets a ReplicaSet delete the pods in these zones first, as it does if they are younger."""
    for pod in world.ready_pods(name_of(case.subject)):
        cost = -1 if world.zone(node_of(pod)) in zones else 1
        world.api.patch(pod, {'metadata': {'annotations': {DELETION_COST: str(cost)}}})


def with_replicas(case: Case) -> Object:
    """The subject, with the number of pods that its autoscaler would set."""
    return {**case.subject, 'spec': {**case.subject['spec'], 'replicas': case.replicas}}


def install(world: World, case: Case, *more: Object) -> bool:
    """Returns whether all pods have started. Those of other workloads come first."""
    for manifest in *case.manifests[1:], *more:
        world.api.create(manifest)
    world.settle()
    world.api.create(with_replicas(case))
    return world.settle()


def upgrade(world: World, old: Case, new: Case) -> bool:
    """Changes installed manifests. Returns whether the update ends."""
    for manifest in old.manifests[1:]:
        current = world.api.find(manifest)
        if current and manifest not in new.manifests and 'template' not in current.get('spec', {}):
            world.api.delete(current)
    changed = [manifest for manifest in new.manifests[1:] if manifest not in old.manifests]
    for manifest in *changed, with_replicas(new):
        if world.api.find(manifest):
            operation = {'op': 'replace', 'path': '/spec', 'value': manifest['spec']}
            world.api.patch(manifest, [operation])
        else:
            world.api.create(manifest)
    return world.settle()


def move_disks(world: World, case: Case) -> bool:
    """Gives members that wait for the place of their disk a new one, one member at a time."""
    for _ in range(case.replicas):
        pod = next((pod for pod in world.unplaced_pods() if claims_of(pod)), None)
        if not pod:
            break
        world.api.delete(*(claim for claim in world.api.all('PersistentVolumeClaim')
                           if name_of(claim) in claims_of(pod)))
        world.api.delete(pod)
        if world.settle():
            return True
    return False


def even_out(world: World, case: Case) -> None:
    """Restarts the subject's pods one at a time, each on the emptiest node that it may use."""
    def choose(pod: Object, nodes: list[str]) -> list[str]:
        used = list(map(node_of, world.pods(name_of(case.subject))))
        return [min(sorted(nodes), key=used.count)]

    before, world.steering.choose = world.steering.choose, choose
    for pod in world.pods(name_of(case.subject)):
        world.api.delete(pod)
        world.settle()
    world.steering.choose = before
