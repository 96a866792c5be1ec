"""The written cases. Many aim at a rule that is easy to get wrong."""
from functools import partial
from typing import Any

from kubernetes.api import Object
from kubernetes.case import Case
from kubernetes.objects import (HOST, MONGODB, UNKNOWN, ZONE, apart, autoscaler, budget, claim,
                                daemon_set, deployment, disks, grid, in_namespace, job,
                                limit_range, matching, node, only_in, requests, rolling, spread,
                                stateful_set)

etcd, web = stateful_set, deployment
HONOR: Object = {'nodeTaintsPolicy': 'Honor'}
HASH: Object = {'matchLabelKeys': ['pod-template-hash']}
PREFERS: Object = {'whenUnsatisfiable': 'ScheduleAnyway'}
SHOP = {'part': 'shop'}
ALL_OF_SHOP: Object = {'labelSelector': matching(**SHOP)}
ETCD_ZONES, WEB_ZONES = spread('etcd'), spread('web')
STRICT = spread('web', **HONOR, **HASH)
ZONAL, LOCAL = disks('zonal'), disks('local')
SMALL = grid(1, 1, 1)
FOURTH_ZONE = [*grid(2, 2, 2), node('control', 'zone-4', tainted=True)]
TWO_ZONES = only_in('zone-1', 'zone-2')
ONE_CLAIM = [{'name': 'data', 'persistentVolumeClaim': {'claimName': 'data'}}]
SIDECAR = [{'name': 'proxy', 'image': 'proxy:1', 'restartPolicy': 'Always', **requests('1500m')}]
CASES: list[Case] = []


def add(question: str, name: str, *manifests: Object, nodes: list[Object] | None = None,
        **more: Any) -> None:
    CASES.append(Case(question, name, list(manifests), nodes or grid(2, 2, 2), **more))


def without(key: str, rule: Object) -> Object:
    return {other: value for other, value in rule.items() if other != key}


def add_rules() -> None:
    case = partial(add, 'placement')
    case('no-rules', etcd(3))
    case('no-rules-5', etcd(5, ordered=True))
    case('preferred-spread', etcd(3, spread('etcd', **PREFERS)))
    case('preferred-apart', etcd(3, affinity=apart('etcd', ZONE, required=False)))
    case('apart-host', etcd(3, affinity=apart('etcd', HOST)), nodes=grid(3, 3, 3))
    case('apart-zone', etcd(3, affinity=apart('etcd', ZONE)))
    case('apart-zone-5', etcd(5, affinity=apart('etcd', ZONE)))
    for replicas in 3, 4, 5:
        case(f'spread-{replicas}', etcd(replicas, ETCD_ZONES))
    case('skew-2', etcd(3, spread('etcd', maxSkew=2)))
    case('spread-host', etcd(3, spread('etcd', HOST)))
    case('spread-zone-and-host', etcd(5, ETCD_ZONES, spread('etcd', HOST)), nodes=grid(3, 1, 1))
    case('one-node-a-zone', etcd(3, ETCD_ZONES), nodes=SMALL)
    case('one-node-min-domains', etcd(3, spread('etcd', minDomains=3)), nodes=SMALL)
    case('one-node-honor', etcd(3, spread('etcd', **HONOR)), nodes=grid(2, 2, 1))
    case('min-domains-too-many', etcd(5, spread('etcd', minDomains=4)))
    case('tainted-zone', etcd(5, ETCD_ZONES), nodes=FOURTH_ZONE)
    case('tainted-zone-honor', etcd(5, spread('etcd', **HONOR)), nodes=FOURTH_ZONE)
    case('tainted-zone-no-rules', etcd(5), nodes=FOURTH_ZONE)
    case('tainted-host', web(5, spread('web', HOST)),
         nodes=[*SMALL, node('control', 'zone-1', tainted=True)])
    case('unlabeled-node', etcd(3, ETCD_ZONES), nodes=[*grid(2, 2, 2), node('old', None)])
    case('two-zones-by-affinity', etcd(3, ETCD_ZONES, affinity=TWO_ZONES))
    case('affinity-ignored',
         etcd(3, spread('etcd', nodeAffinityPolicy='Ignore'), affinity=TWO_ZONES))
    case('host-port', web(3, container={'ports': [{'containerPort': 80, 'hostPort': 80}]}))
    case('host-port-0', web(3, container={'ports': [{'containerPort': 80, 'hostPort': 0}]}))
    case('node-name', etcd(3, ETCD_ZONES, nodeName='node-1-1'))
    case('required-before-preferred', etcd(3, spread('etcd', maxSkew=2), spread('etcd', **PREFERS)))
    case('preferred-before-required', etcd(3, spread('etcd', **PREFERS), spread('etcd', maxSkew=2)))


def add_selectors() -> None:
    case = partial(add, 'placement')
    shared = etcd(3, spread('etcd', **ALL_OF_SHOP), labels=SHOP)
    case('wrong-selector', etcd(3, spread('other')))
    case('no-selector', etcd(3, without('labelSelector', ETCD_ZONES)))
    case('empty-selector', etcd(3, spread('etcd', labelSelector={})))
    case('empty-match-labels', web(3, spread('web', labelSelector={'matchLabels': None})))
    case('empty-selector-with-keys',
         web(3, spread('web', labelSelector={}, matchLabelKeys=['app', 'pod-template-hash'])))
    case('empty-selector-apart', etcd(3, affinity=apart('etcd', ZONE, labelSelector={})))
    case('shared-selector', shared, web(2, WEB_ZONES, labels=SHOP))
    case('shared-other-namespace', shared, in_namespace('prod', web(3, labels=SHOP)))
    case('shared-daemon-set', shared, daemon_set(labels=SHOP), nodes=grid(2, 4, 4))
    case('apart-other-namespace',
         in_namespace('prod', etcd(3, affinity=apart('etcd', ZONE, namespaces=['default']))))
    case('apart-all-namespaces',
         in_namespace('prod', etcd(3, affinity=apart('etcd', ZONE, namespaceSelector={}))))
    case('revision-key', etcd(3, spread('etcd', matchLabelKeys=['controller-revision-hash'])))


def add_disks() -> None:
    case = partial(add, 'placement')
    case('zonal-disks-no-rules', etcd(3, disk='zonal'), ZONAL)
    case('zonal-disks-one-node', etcd(3, ETCD_ZONES, disk='zonal'), ZONAL, nodes=SMALL)
    case('local-disks', etcd(3, ETCD_ZONES, disk='local'), LOCAL)
    case('local-disks-no-rules', etcd(3, disk='local'), LOCAL)
    case('disks-before-pods', etcd(3, ETCD_ZONES, disk='zonal'), disks('zonal', mode='Immediate'))
    case('disks-in-one-zone', etcd(3, ETCD_ZONES, disk='zonal'), disks('zonal', 'zone-1'))
    case('disks-in-two-zones',
         etcd(5, ETCD_ZONES, disk='zonal'), disks('zonal', 'zone-1', 'zone-2'))
    case('one-claim-for-all', web(3, STRICT, volumes=ONE_CLAIM), claim('zonal'), ZONAL)


def add_updates() -> None:
    case = partial(add, 'placement')
    case('update-no-rules', web(2))
    for replicas in 2, 3, 4, 6:
        case(f'update-{replicas}', web(replicas, WEB_ZONES))
    case('update-2-surge-all', web(2, WEB_ZONES, spec=rolling('100%', 0)))
    case('update-3-surge-all', web(3, WEB_ZONES, spec=rolling('100%', 0)))
    case('update-no-surge', web(3, WEB_ZONES, spec=rolling(0, 1)))
    case('update-recreate', web(3, WEB_ZONES, spec={'strategy': {'type': 'Recreate'}}))
    case('update-hash', web(3, STRICT))
    case('update-hash-surge-all', web(2, spread('web', **HASH), spec=rolling('100%', 0)))
    case('update-skew-2', web(2, spread('web', maxSkew=2, **HASH)))
    case('update-apart-zone', web(3, affinity=apart('web', ZONE)))
    case('update-apart-host', web(3, affinity=apart('web', HOST)), nodes=SMALL)
    case('update-apart-hash', web(3, affinity=apart('web', ZONE, **HASH)))
    case('update-apart-unavailable', web(3, affinity=apart('web', ZONE), spec=rolling(1, 1)))
    case('scale-down', web(0, STRICT), autoscaler(2, 6))
    case('scale-down-small-zones', web(0, STRICT), autoscaler(3, 9), nodes=grid(3, 1, 1))
    case('scale-down-apart', web(0, affinity=apart('web', ZONE)), autoscaler(2, 3))


def add_refused() -> None:
    def case(name: str, *manifests: Object) -> None:
        add('placement', f'refused-{name}', *manifests)

    case('same-key-twice', etcd(3, ETCD_ZONES, spread('etcd', maxSkew=2)))
    case('min-domains-preferred',
         etcd(3, ETCD_ZONES, spread('etcd', HOST, minDomains=3, **PREFERS)))
    case('key-in-selector', etcd(3, spread('etcd', matchLabelKeys=['app'])))
    case('lower-case', etcd(3, spread('etcd', nodeTaintsPolicy='honor')))
    case('no-mode', etcd(3, without('whenUnsatisfiable', ETCD_ZONES)))
    case('no-skew', etcd(3, without('maxSkew', ETCD_ZONES)))
    case('both-limits', etcd(3, ETCD_ZONES), budget('etcd', minAvailable=2, maxUnavailable=1))
    case('number-as-text', etcd(3, ETCD_ZONES), budget('etcd', maxUnavailable='1'))


def add_zones() -> None:
    add('zone', 'spread', etcd(3, ETCD_ZONES))
    add('zone', 'honor', etcd(3, spread('etcd', **HONOR)))
    add('zone', 'min-domains', etcd(3, spread('etcd', minDomains=3)))
    add('zone', 'apart', etcd(3, affinity=apart('etcd', ZONE)))
    add('zone', 'zonal-disks', etcd(3, ETCD_ZONES, disk='zonal'), ZONAL)
    add('zone', 'no-rules', etcd(3))


def add_failures() -> None:
    case = partial(add, 'failure')

    def tolerating(**effect: str) -> Object:
        return web(3, spread('web', **HONOR), tolerations=[{'operator': 'Exists', **effect}])

    case('plain', web(6))
    for replicas in 2, 3, 6:
        case(f'spread-{replicas}', web(replicas, WEB_ZONES))
    for replicas in 4, 6:
        case(f'skew-2-of-{replicas}', web(replicas, spread('web', maxSkew=2)))
    case('honor', web(6, spread('web', **HONOR)))
    case('honor-min-domains', web(6, spread('web', minDomains=3, **HONOR)))
    case('spread-node-fails', web(3, WEB_ZONES), fails='node')
    case('spread-host', web(6, spread('web', HOST)), fails='node')
    case('honor-only-for-zones', web(6, spread('web', **HONOR), spread('web', HOST)))
    case('tolerates-no-schedule', tolerating(effect='NoSchedule'))
    case('tolerates-no-execute', tolerating(effect='NoExecute'))
    case('tolerates-all', tolerating())
    case('apart-zone', web(3, affinity=apart('web', ZONE)))
    case('apart-zone-node-fails', web(3, affinity=apart('web', ZONE)), fails='node')
    case('apart-host', web(5, affinity=apart('web', HOST)))
    case('room-enough', web(4, container=requests('3')))
    case('room-short', web(6, container=requests('3')))
    case('room-fragments', web(5, container=requests('2100m')))
    case('room-daemon-set', web(6, container=requests('2')), daemon_set(container=requests('500m')))
    case('room-sidecar', web(6, container=requests('1'), initContainers=SIDECAR))
    case('room-limits-only', web(6, container={'resources': {'limits': {'cpu': '3'}}}))
    case('room-of-pod', web(6, **requests('3')))
    case('room-default-request', web(6), limit_range(defaultRequest={'cpu': '3'}))
    case('room-default-limit', web(6), limit_range(default={'cpu': '3'}))
    case('members-without-disks', etcd(3, ETCD_ZONES))
    zonal = etcd(3, ETCD_ZONES, disk='zonal')
    case('zonal-disks', zonal, ZONAL)
    case('zonal-disks-node-fails', zonal, ZONAL, fails='node')
    case('zonal-disks-only-node', zonal, ZONAL, fails='node', nodes=SMALL)
    case('zonal-disks-zone-full', etcd(6, ETCD_ZONES, disk='zonal', container=requests('3')), ZONAL,
         fails='node')
    case('local-disks', etcd(3, disk='local'), LOCAL, fails='node')


def add_budgets() -> None:
    """Each is played for `check` and for `can drain`."""
    def case(name: str, *manifests: Object) -> None:
        add('budget', name, *manifests)
        add('drain', name, *manifests)

    three, shared = etcd(3, ETCD_ZONES), etcd(3, ETCD_ZONES, labels=SHOP)
    shop = matching(**SHOP)
    case('no-budget', three)
    for limit in 0, 1, 2, '10%', '34%':
        case(f'max-{limit}', three, budget('etcd', maxUnavailable=limit))
    for limit in 1, 3, '51%', '67%':
        case(f'min-{limit}', three, budget('etcd', minAvailable=limit))
    case('min-40%-of-5', etcd(5, ETCD_ZONES), budget('etcd', minAvailable='40%'))
    case('no-limit', three, budget('etcd'))
    case('two-budgets',
         three, budget('etcd', maxUnavailable=1), budget('etcd', 'second', minAvailable=2))
    case('empty-selector', three, web(3), budget('etcd', selector={}, minAvailable=3))
    case('shared', shared, web(3, labels=SHOP), budget('etcd', selector=shop, maxUnavailable='30%'))
    for name, other in ('daemon-set', daemon_set(labels=SHOP)), ('job', job(**SHOP)):
        case(f'{name}-min', shared, other, budget('etcd', selector=shop, minAvailable=2))
        case(f'{name}-max', shared, other, budget('etcd', selector=shop, maxUnavailable=1))
    case('other-namespace', in_namespace('prod', three), budget('etcd', maxUnavailable=0))
    case('web-one-pod', web(1), budget('web', minAvailable=1))
    case('web-all', web(2), budget('web', maxUnavailable='100%'))


def add_drains() -> None:
    case = partial(add, 'drain')

    def members(replicas: int, **more: Any) -> Object:
        return etcd(replicas, ETCD_ZONES, affinity=apart('etcd', HOST), **more)

    def ledger(replicas: int, **more: Any) -> Object:
        return stateful_set(replicas, name='ledger', image=UNKNOWN, **more)

    for trouble in 'unready', 'pending', 'terminating', 'missing':
        one, two = {'etcd-2': trouble}, {'etcd-3': trouble, 'etcd-4': trouble}
        case(f'{trouble}-1-of-3', members(3), troubles=one)
        case(f'{trouble}-1-of-5', members(5), budget('etcd', minAvailable=3), troubles=one)
        case(f'{trouble}-2-of-5', members(5), budget('etcd', minAvailable=3), troubles=two)
    case('missing-in-the-middle', members(5), troubles={'etcd-1': 'missing', 'etcd-2': 'missing'})
    case('budget-stricter-than-quorum', members(5), budget('etcd', maxUnavailable=1),
         troubles={'etcd-2': 'unready'})
    case('budget-weaker-than-quorum', members(3), budget('etcd', maxUnavailable=2),
         troubles={'etcd-2': 'unready'})
    case('members-on-one-node', etcd(3), packed=True)
    case('web-both-needed', web(2), budget('web', minAvailable=2), packed=True)
    case('web-one-by-one', web(3), budget('web', maxUnavailable=1), packed=True)
    case('web-nowhere-else',
         web(2, nodeSelector={HOST: 'node-1-1'}), budget('web', maxUnavailable=1))
    case('web-without-budget', web(2), packed=True)
    alone = {'affinity': apart('ledger', HOST)}
    case('unknown-without-budget', ledger(3, disk='zonal', **alone), ZONAL)
    case('unknown-without-disks', ledger(3, **alone))
    case('unknown-with-budget',
         ledger(3, disk='zonal', **alone), ZONAL, budget('ledger', maxUnavailable=1))
    case('unknown-budget-used-up', ledger(3, **alone), budget('ledger', maxUnavailable=1),
         troubles={'ledger-2': 'unready'})
    case('unknown-single-pod', ledger(1, disk='zonal'), ZONAL)
    case('unknown-single-pod-may-go',
         ledger(1, disk='zonal'), ZONAL, budget('ledger', maxUnavailable=1))
    case('unknown-local-disks', ledger(2, disk='local'), LOCAL, budget('ledger', maxUnavailable=1),
         packed=True)
    crashed = {'ledger-0': 'unready', 'ledger-1': 'unready'}
    for policy in 'IfHealthyBudget', 'AlwaysAllow':
        case(f'all-unready-{policy}', ledger(2),
             budget('ledger', maxUnavailable=1, unhealthyPodEvictionPolicy=policy),
             troubles=crashed, packed=True)
    together = spread('db', labelSelector=matching(**SHOP))
    arbiter = {'env': [{'name': 'MONGODB_REPLICA_SET_MODE', 'value': 'arbiter'}]}
    replica_set = (stateful_set(2, together, name='db', image=MONGODB, labels=SHOP),
                   stateful_set(1, together, name='db-arbiter', image=MONGODB, labels=SHOP,
                                container=arbiter))
    case('arbiter', *replica_set, nodes=SMALL)
    case('arbiter-unready', *replica_set, nodes=SMALL, troubles={'db-arbiter-0': 'unready'})


for add_some in (add_rules, add_selectors, add_disks, add_updates, add_refused, add_zones,
                 add_failures, add_budgets, add_drains):
    add_some()
