"""Plays what a control plane lacks: kubelets, a provisioner of disks, and a cloud."""
import subprocess
import time

from kubernetes.api import KINDS, PATIENCE, Api, Object, name_of
from kubernetes.objects import HOST, ZONE, resource, zone_of
from kubernetes.pods import (condition_of, is_covered, is_ready, is_terminating, node_of,
                             workload_of)
from kubernetes.steering import Steering, any_node

WORKLOADS = 'Deployment', 'StatefulSet', 'DaemonSet', 'Job'
QUIET = 0.2             # seconds without a change, after which pods may be stuck
SELECTED_NODE = 'volume.kubernetes.io/selected-node'


def now() -> str:
    return time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime())


class World:
    def __init__(self, api: Api, steering: Steering) -> None:
        self.api, self.steering = api, steering
        self.nodes: dict[str, Object] = {}      # as they were created
        self.failed: set[str] = set()           # nodes
        self.unready: set[str] = set()          # pods whose probes fail
        self.lingering: set[str] = set()        # pods that don't finish their shutdown
        api.request('POST', '/api/v1/namespaces', {'metadata': {'name': 'prod'}})

    def reset(self, nodes: list[Object]) -> None:
        """An empty cluster with these nodes."""
        for _ in range(20):     # controllers may still create pods for an owner that is gone
            for kind in KINDS:
                self.api.delete(*self.api.all(kind))
            if not self.api.happens(lambda: self.api.all(*KINDS), 0.05):
                break
        self.nodes = {name_of(node): node for node in nodes}
        self.failed, self.unready, self.lingering = set(), set(), set()
        self.steering.choose = any_node
        for node in nodes:
            self.api.create(node)

    def pods(self, workload: str = '') -> list[Object]:
        return [pod for pod in self.api.all('Pod') if workload in ('', workload_of(pod))]

    def ready_pods(self, workload: str) -> list[Object]:
        return [pod for pod in self.pods(workload)
                if is_ready(pod) and node_of(pod) not in self.failed]

    def unplaced_pods(self) -> list[Object]:
        return [pod for pod in self.pods() if not node_of(pod)]

    def export(self) -> str:
        """What an operator saves."""
        command = 'kubectl get nodes,pods,statefulsets,poddisruptionbudgets -A -o json'
        return subprocess.check_output(command.split(), text=True, timeout=PATIENCE)

    # ---- the cloud ----

    def zone(self, node: str) -> str:
        return zone_of(self.nodes[node])

    def nodes_in(self, zone: str) -> list[str]:
        return [node for node in self.nodes if self.zone(node) == zone]

    def has_taint(self, node: str, key: str, effect: str) -> bool:
        current = self.api.find(self.nodes[node])
        return any((taint['key'], taint['effect']) == (f'node.kubernetes.io/{key}', effect)
                   for taint in (current['spec'].get('taints', []) if current else []))

    def cordon(self, node: str, cordoned: bool = True) -> None:
        self.api.patch(self.nodes[node], {'spec': {'unschedulable': cordoned}})
        self.api.wait('the taint of a cordon',
                      lambda: self.has_taint(node, 'unschedulable', 'NoSchedule') == cordoned)

    def fail(self, nodes: list[str]) -> None:
        """The controller manager adds the taints, as after missing heartbeats."""
        self.failed.update(nodes)
        for node in nodes:
            condition = {'type': 'Ready', 'status': 'Unknown', 'reason': 'NodeStatusUnknown',
                         'lastHeartbeatTime': now(), 'lastTransitionTime': now()}
            self.api.patch(self.nodes[node], {'status': {'conditions': [condition]}}, '/status')
        self.api.wait('the taints of failed nodes', lambda: all(
            self.has_taint(node, 'unreachable', effect)
            for node in nodes for effect in ('NoSchedule', 'NoExecute')))

    def remove(self, nodes: list[str]) -> None:
        """The controller manager would delete their pods about a minute later."""
        self.api.delete(*(node for node in self.api.all('Node') if name_of(node) in nodes))
        self.api.delete(*(pod for pod in self.pods() if node_of(pod) in nodes))

    def restore(self, nodes: list[str]) -> None:
        """Lets nodes that were cordoned or removed accept pods again."""
        for node in nodes:
            if self.api.find(self.nodes[node]):
                self.cordon(node, False)
            else:
                self.api.create(self.nodes[node])

    # ---- kubelets and disks ----

    def set_ready(self, pod: Object, ready: bool) -> None:
        self.api.patch(pod, {'metadata': {'uid': pod['metadata']['uid']}, 'status': {
            'phase': 'Running',
            'conditions': [{'type': 'PodScheduled', 'status': 'True'},
                           {'type': 'Ready', 'status': str(ready), 'lastTransitionTime': now()}],
        }}, '/status')

    def run_kubelets(self) -> None:
        for pod in self.pods():
            ready = name_of(pod) not in self.unready
            if not node_of(pod) or node_of(pod) in self.failed:
                continue
            if is_terminating(pod):
                if name_of(pod) not in self.lingering:
                    self.api.delete(pod)
            elif condition_of(pod, 'Ready').get('status') != str(ready):
                self.set_ready(pod, ready)

    def node_for_disk(self, claim: Object, storage: Object) -> str:
        """Empty while the scheduler hasn't chosen one.

        Disks that don't wait for their pods take turns among the zones, by the number of their pod.
        """
        if storage['volumeBindingMode'] == 'Immediate':
            zones = sorted(set(map(self.zone, self.nodes)))
            number = int(name_of(claim).rsplit('-', 1)[1])
            return self.nodes_in(zones[number % len(zones)])[0]
        return str(claim['metadata'].get('annotations', {}).get(SELECTED_NODE, ''))

    def provision_disks(self) -> None:
        classes = {name_of(storage): storage for storage in self.api.all('StorageClass')}
        volumes = set(map(name_of, self.api.all('PersistentVolume')))
        for claim in self.api.all('PersistentVolumeClaim'):
            metadata, spec = claim['metadata'], claim['spec']
            storage = classes[spec['storageClassName']]
            node = self.node_for_disk(claim, storage)
            if not node or metadata['uid'] in volumes:
                continue
            is_local = 'local' in storage['provisioner']
            place = {'key': HOST if is_local else ZONE, 'operator': 'In',
                     'values': [node if is_local else self.zone(node)]}
            self.api.create(resource('v1', 'PersistentVolume', metadata['uid'], spec={
                'capacity': spec['resources']['requests'], 'accessModes': spec['accessModes'],
                'storageClassName': name_of(storage),
                'csi': {'driver': 'lab', 'volumeHandle': metadata['uid']},
                'claimRef': {key: metadata[key] for key in ('name', 'namespace', 'uid')},
                'nodeAffinity': {'required': {'nodeSelectorTerms': [{'matchExpressions': [place]}]}}
            }))

    # ---- waiting ----

    def is_complete(self, workload: Object) -> bool:
        """Whether all of its pods are ready and of the newest revision, and no others exist."""
        pods, status = self.pods(name_of(workload)), workload['status']
        if len(self.ready_pods(name_of(workload))) < len(pods):
            return False
        if workload['kind'] == 'Job':
            return bool(pods)
        if status.get('observedGeneration') != workload['metadata']['generation']:
            return False
        if workload['kind'] == 'DaemonSet':
            return bool(len(pods) == status['desiredNumberScheduled'])
        counts = {status.get(key, 0) for key in ('replicas', 'updatedReplicas', 'readyReplicas')}
        return counts == {len(pods)} == {workload['spec']['replicas']}

    def is_rejected(self, pod: Object) -> bool:
        return bool(condition_of(pod, 'PodScheduled')) and not self.steering.is_binding(pod)

    def run_until_quiet(self, deadline: float) -> bool:
        """Returns whether all workloads are complete."""
        while time.monotonic() < deadline:
            changes = self.api.changes
            self.run_kubelets()
            self.provision_disks()
            if all(map(self.is_complete, self.api.all(*WORKLOADS))):
                return True
            waiting = self.unplaced_pods()
            if self.api.stays_quiet(changes, QUIET if waiting else 3 * QUIET):
                if all(map(self.is_rejected, waiting)):
                    return False
        raise TimeoutError('the pods never stopped changing')

    def settle(self) -> bool:
        """Plays until all workloads are complete, or nothing more happens. Returns which it was.

        The scheduler may take minutes to look at a waiting pod again. So such pods are replaced,
        and count as stuck only if it rejects the new ones, too.
        """
        def placed() -> set[str]:
            return {pod['metadata']['uid'] for pod in self.ready_pods('')}

        deadline, before = time.monotonic() + 2 * PATIENCE, None
        while not self.run_until_quiet(deadline):
            waiting = self.unplaced_pods()
            if not waiting or placed() == before:
                return False
            before, count = placed(), len(self.pods())
            self.api.delete(*waiting)
            self.api.happens(lambda: len(self.pods()) >= count, 2)
        return True

    def is_current(self, budget: Object) -> bool:
        if condition_of(budget, 'DisruptionAllowed').get('reason') == 'SyncFailed':
            return True
        status = budget['status']
        healthy = sum(is_ready(pod) and is_covered(pod, budget) for pod in self.pods())
        return bool(status.get('observedGeneration') == budget['metadata']['generation']
                    and status['currentHealthy'] == healthy)

    def wait_for_budgets(self) -> None:
        """A pod only wakes one of its budgets in the controller, so late ones get a change."""
        def are_current() -> bool:
            return all(map(self.is_current, self.api.all('PodDisruptionBudget')))

        if self.api.happens(are_current, 1):
            return
        for budget in self.api.all('PodDisruptionBudget'):
            self.api.patch(budget, {'metadata': {'annotations': {'at': str(time.monotonic())}}})
        self.api.wait('the status of budgets', are_current)
