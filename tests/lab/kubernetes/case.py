"""A case, and what each kind of question has to provide."""
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from kubernetes.api import Object, name_of
from kubernetes.objects import ETCD, MONGODB, pod_spec

Observation = Object        # what the control plane did, as JSON, whatever the program says


@dataclass
class Case:
    question: str
    name: str
    manifests: list[Object]     # the first one is the workload that is measured
    nodes: list[Object]
    fails: str = 'zone'         # for a failure: "zone" or "node"
    # For a drain: members that have trouble before it begins, with a word of drains.TROUBLES.
    troubles: dict[str, str] = field(default_factory=dict)
    packed: bool = False        # for a drain: the pods share a node if they may

    @property
    def title(self) -> str:
        return f'{self.question}/{self.name}'

    @property
    def subject(self) -> Object:
        return self.manifests[0]

    def all(self, kind: str) -> list[Object]:
        return [manifest for manifest in self.manifests if manifest['kind'] == kind]

    @property
    def autoscaler(self) -> Object | None:
        """The spec of the subject's autoscaler."""
        return next((one['spec'] for one in self.all('HorizontalPodAutoscaler')), None)

    @property
    def replicas(self) -> int:
        scaler = self.autoscaler
        return int(scaler['minReplicas'] if scaler else self.subject['spec']['replicas'])

    @property
    def voters(self) -> list[Object]:
        """The workloads that have the members of the subject's quorum, if it has one."""
        def image(workload: Object) -> str:
            return str(pod_spec(workload)['containers'][0]['image'])

        if image(self.subject) not in (ETCD, MONGODB):
            return []
        return [one for one in self.all('StatefulSet') if image(one) == image(self.subject)]

    @property
    def members(self) -> list[str]:
        """The names of the workloads whose pods count for `needs`."""
        return list(map(name_of, self.voters or [self.subject]))

    @property
    def needs(self) -> int:
        """The number of pods that keep the subject working. The lab doesn't ask the program."""
        return sum(int(one['spec']['replicas']) for one in self.voters) // 2 + 1


class Difference(NamedTuple):
    direction: Literal['optimistic', 'pessimistic']
    text: str


def optimistic(text: str) -> list[Difference]:
    """The cluster did worse than the program says: a false all-clear, or harmful advice."""
    return [Difference('optimistic', text)]


def pessimistic(text: str) -> list[Difference]:
    """The program warns of something that the cluster didn't do."""
    return [Difference('pessimistic', text)]
