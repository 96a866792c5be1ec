"""Short ways to write nodes and manifests."""
from typing import Any

from kubernetes.api import Object, name_of

ZONE, HOST = 'topology.kubernetes.io/zone', 'kubernetes.io/hostname'
REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution'
CONTROL_PLANE = {'key': 'node-role.kubernetes.io/control-plane', 'effect': 'NoSchedule'}
# The images of the lab. The program knows those of etcd and MongoDB, whose pods vote.
ETCD, MONGODB, WEB, UNKNOWN = 'etcd:3.5', 'mongodb:8', 'nginx:1.27', 'ledger:1'


def resource(version: str, kind: str, name: str, **content: Any) -> Object:
    return {'apiVersion': version, 'kind': kind, 'metadata': {'name': name}, **content}


def in_namespace(namespace: str, thing: Object) -> Object:
    return {**thing, 'metadata': {**thing['metadata'], 'namespace': namespace}}


# ---- nodes ----

def node(name: str, zone: str | None, cpus: int = 4, tainted: bool = False) -> Object:
    room = {'cpu': str(cpus), 'memory': '16Gi', 'pods': '110'}
    made = resource('v1', 'Node', name, spec={'taints': [CONTROL_PLANE] * tainted}, status={
        'capacity': room, 'allocatable': room, 'conditions': [{'type': 'Ready', 'status': 'True'}]})
    made['metadata']['labels'] = {HOST: name, **({ZONE: zone} if zone else {})}
    return made


def grid(*sizes: int, cpus: int = 4) -> list[Object]:
    """A zone for each size."""
    return [node(f'node-{zone}-{number}', f'zone-{zone}', cpus)
            for zone, size in enumerate(sizes, 1) for number in range(1, size + 1)]


def zone_of(node: Object) -> str:
    """A node without a zone is its own."""
    return str(node['metadata']['labels'].get(ZONE, name_of(node)))


# ---- rules ----

def matching(**labels: str) -> Object:
    return {'matchLabels': labels}


def spread(app: str, key: str = ZONE, **more: Any) -> Object:
    return {'topologyKey': key, 'maxSkew': 1, 'whenUnsatisfiable': 'DoNotSchedule',
            'labelSelector': matching(app=app), **more}


def apart(app: str, key: str, required: bool = True, **more: Any) -> Object:
    term = {'topologyKey': key, 'labelSelector': matching(app=app), **more}
    if required:
        return {'podAntiAffinity': {REQUIRED: [term]}}
    return {'podAntiAffinity': {PREFERRED: [{'weight': 100, 'podAffinityTerm': term}]}}


def only_in(*zones: str) -> Object:
    term = {'matchExpressions': [{'key': ZONE, 'operator': 'In', 'values': list(zones)}]}
    return {'nodeAffinity': {REQUIRED: {'nodeSelectorTerms': [term]}}}


def requests(cpu: str) -> Object:
    return {'resources': {'requests': {'cpu': cpu}}}


def rolling(surge: int | str, unavailable: int | str) -> Object:
    return {'strategy': {'rollingUpdate': {'maxSurge': surge, 'maxUnavailable': unavailable}}}


# ---- workloads ----

def workload(kind: str, name: str, image: str, *constraints: Object, labels: Object | None = None,
             spec: Object | None = None, container: Object | None = None, **pod: Any) -> Object:
    """Its pods have the label app=NAME. `pod` has more keys for their spec."""
    labels = {'app': name, **(labels or {})}
    pod = {'containers': [{'name': 'main', 'image': image, **(container or {})}], **pod}
    if constraints:
        pod['topologySpreadConstraints'] = list(constraints)
    return resource('apps/v1', kind, name, spec={
        **(spec or {}), 'selector': matching(**labels),
        'template': {'metadata': {'labels': labels}, 'spec': pod}})


def deployment(replicas: int, *constraints: Object, name: str = 'web', spec: Object | None = None,
               **more: Any) -> Object:
    """With 0 replicas, an autoscaler has the number."""
    spec = {**({'replicas': replicas} if replicas else {}), **(spec or {})}
    return workload('Deployment', name, WEB, *constraints, spec=spec, **more)


def stateful_set(replicas: int, *constraints: Object, name: str = 'etcd', image: str = ETCD,
                 disk: str = '', ordered: bool = False, **more: Any) -> Object:
    spec: Object = {'replicas': replicas, 'serviceName': name,
                    'podManagementPolicy': 'OrderedReady' if ordered else 'Parallel'}
    if disk:
        spec['volumeClaimTemplates'] = [{'metadata': {'name': 'data'}, 'spec': claim(disk)['spec']}]
    return workload('StatefulSet', name, image, *constraints, spec=spec, **more)


def daemon_set(name: str = 'agent', **more: Any) -> Object:
    return workload('DaemonSet', name, 'agent:1', **more)


def job(**labels: str) -> Object:
    pod = {'restartPolicy': 'Never', 'containers': [{'name': 'main', 'image': 'backup:1'}]}
    return resource('batch/v1', 'Job', 'backup',
                    spec={'template': {'metadata': {'labels': labels}, 'spec': pod}})


def pod_spec(workload: Object) -> Object:
    spec: Object = workload['spec']['template']['spec']
    return spec


# ---- other resources ----

def claim(disk: str) -> Object:
    return resource('v1', 'PersistentVolumeClaim', 'data', spec={
        'accessModes': ['ReadWriteOnce'], 'storageClassName': disk,
        'resources': {'requests': {'storage': '1Gi'}}})


def disks(name: str, *zones: str, mode: str = 'WaitForFirstConsumer') -> Object:
    """The storage class "local" or "zonal"."""
    provisioner = {'local': 'rancher.io/local-path', 'zonal': 'ebs.csi.aws.com'}[name]
    made = resource('storage.k8s.io/v1', 'StorageClass', name, provisioner=provisioner,
                    volumeBindingMode=mode)
    if zones:
        made['allowedTopologies'] = [{'matchLabelExpressions': [{'key': ZONE, 'values': [*zones]}]}]
    return made


def budget(app: str, name: str = 'budget', **spec: Any) -> Object:
    return resource('policy/v1', 'PodDisruptionBudget', name,
                    spec={'selector': matching(app=app), **spec})


def autoscaler(least: int, most: int) -> Object:
    return resource('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', spec={
        'scaleTargetRef': {'apiVersion': 'apps/v1', 'kind': 'Deployment', 'name': 'web'},
        'minReplicas': least, 'maxReplicas': most})


def limit_range(**defaults: Object) -> Object:
    return resource('v1', 'LimitRange', 'defaults',
                    spec={'limits': [{'type': 'Container', **defaults}]})
