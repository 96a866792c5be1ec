"""Random clusters and manifests. A seed and a number repeat each of them."""
import copy
import random

from kubernetes import objects
from kubernetes.api import Object, name_of
from kubernetes.case import Case
from kubernetes.drains import TROUBLES
from kubernetes.objects import ETCD, HOST, UNKNOWN, ZONE

SHOP = {'part': 'shop'}
STRATEGIES: list[Object] = [{}, {}, objects.rolling(0, 1), objects.rolling('100%', 0),
                            objects.rolling(1, 1), {'strategy': {'type': 'Recreate'}}]
LIMITS: list[Object] = [*({'maxUnavailable': limit} for limit in (0, 1, 1, 1, 2, '25%', '50%')),
                        *({'minAvailable': limit} for limit in (1, 2, 2, 3, '50%', '75%'))]


class Maker(random.Random):
    def chance(self, share: float) -> bool:
        return self.random() < share

    def nodes(self) -> list[Object]:
        sizes = [self.choice([1, 2, 2, 3]) for _ in range(self.choice([2, 3, 3, 3, 3, 4]))]
        nodes = objects.grid(*sizes)
        if self.chance(0.15):
            zone = self.randint(1, len(sizes) + 1)
            nodes.append(objects.node('control', f'zone-{zone}', tainted=True))
        return nodes

    def constraint(self, app: str, key: str) -> Object:
        rule = objects.spread(app, key, maxSkew=self.choice([1, 1, 1, 2]))
        if self.chance(0.2):
            rule['whenUnsatisfiable'] = 'ScheduleAnyway'
        elif key == ZONE and self.chance(0.2):
            rule['minDomains'] = self.choice([2, 3, 3])
        if self.chance(0.3):
            rule['nodeTaintsPolicy'] = 'Honor'
        if app == 'web' and self.chance(0.3):
            rule['matchLabelKeys'] = ['pod-template-hash']
        if self.chance(0.15):
            rule['labelSelector'] = self.choice([objects.matching(**SHOP)] * 2 + [{}])
        return rule

    def rules(self, app: str) -> tuple[list[Object], Object]:
        """Spread constraints, and other keys of the pods."""
        constraints = [self.constraint(app, key) for key, share in ((ZONE, 0.7), (HOST, 0.25))
                       if self.chance(share)]
        affinity: Object = {}
        if self.chance(0.3):
            affinity |= objects.apart(app, self.choice([HOST, HOST, ZONE]), self.chance(0.7))
        if self.chance(0.1):
            affinity |= objects.only_in('zone-1', 'zone-2')
        return constraints, {'labels': SHOP, **({'affinity': affinity} if affinity else {})}

    def deployment(self) -> list[Object]:
        constraints, more = self.rules('web')
        replicas = self.randint(2, 5)
        strategy = self.choice(STRATEGIES)
        if self.chance(0.2):
            return [objects.deployment(0, *constraints, spec=strategy, **more),
                    objects.autoscaler(replicas, replicas + self.randint(1, 4))]
        return [objects.deployment(replicas, *constraints, spec=strategy, **more)]

    def stateful_set(self) -> list[Object]:
        name, image = self.choice([('etcd', ETCD), ('etcd', ETCD), ('ledger', UNKNOWN)])
        constraints, more = self.rules(name)
        disk = self.choice(['', '', '', 'zonal', 'zonal', 'local'])
        made = objects.stateful_set(self.choice([3, 3, 3, 4, 5]), *constraints, name=name,
                                    image=image, disk=disk, ordered=self.chance(0.3), **more)
        return [made, objects.disks(disk)] if disk else [made]

    def manifests(self) -> list[Object]:
        made = self.deployment() if self.chance(0.45) else self.stateful_set()
        if self.chance(0.25):
            made.append(self.choice([objects.deployment(2, name='cart', labels=SHOP),
                                     objects.daemon_set(labels=SHOP)]))
        return made

    def budget(self, app: str) -> Object:
        limit = dict(self.choice(LIMITS))
        if self.chance(0.2):
            limit['selector'] = objects.matching(**SHOP)
        return objects.budget(app, **limit)

    def failure(self, case: Case) -> Case:
        """The pods get requests, so that room can be short."""
        subject = copy.deepcopy(case.subject)
        objects.pod_spec(subject)['containers'][0] |= objects.requests(self.choice('1123'))
        return Case('failure', case.name, [subject, *case.manifests[1:]], case.nodes,
                    fails=self.choice(['zone', 'zone', 'node']))

    def budget_and_drain(self, case: Case) -> list[Case]:
        app = name_of(case.subject)
        budgets = [self.budget(app)] if self.chance(0.8) else []
        drain = Case('drain', case.name, case.manifests + budgets, case.nodes,
                     packed=self.chance(0.3))
        if case.subject['kind'] == 'StatefulSet' and self.chance(0.4):
            drain.troubles = {f'{app}-{self.randrange(case.replicas)}': self.choice(TROUBLES)}
        if not budgets and not case.voters:     # `check` asks only quorums for a budget
            return [drain]
        return [drain, Case('budget', case.name, drain.manifests, case.nodes)]


def make(seed: int, number: int) -> list[Case]:
    """One set of manifests, with each question."""
    maker = Maker(f'{seed} {number}')
    case = Case('placement', f'random-{seed}-{number}', maker.manifests(), maker.nodes())
    return [case, maker.failure(case), *maker.budget_and_drain(case)]
