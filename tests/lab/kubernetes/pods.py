"""What the objects of the API server say about pods."""
from kubernetes.api import Object


def node_of(pod: Object) -> str:
    """Empty while the pod has no node."""
    return str(pod['spec'].get('nodeName', ''))


def condition_of(thing: Object, kind: str) -> Object:
    conditions = thing['status'].get('conditions') or []
    return next((condition for condition in conditions if condition['type'] == kind), {})


def is_terminating(pod: Object) -> bool:
    return 'deletionTimestamp' in pod['metadata']


def is_ready(pod: Object) -> bool:
    return condition_of(pod, 'Ready').get('status') == 'True' and not is_terminating(pod)


def owner_kind(pod: Object) -> str:
    return str(pod['metadata']['ownerReferences'][0]['kind'])


def workload_of(pod: Object) -> str:
    """The name of its owner, or "web" for the ReplicaSet "web-5d8f7c9b6d"."""
    name: str = pod['metadata']['ownerReferences'][0]['name']
    return name.rsplit('-', 1)[0] if owner_kind(pod) == 'ReplicaSet' else name


def claims_of(pod: Object) -> list[str]:
    return [volume['persistentVolumeClaim']['claimName']
            for volume in pod['spec'].get('volumes', []) if 'persistentVolumeClaim' in volume]


def has_labels(pod: Object, expression: Object) -> bool:
    value = pod['metadata']['labels'].get(expression['key'])
    is_found = value in expression['values'] if 'values' in expression else value is not None
    return is_found == (expression['operator'] in ('In', 'Exists'))


def is_covered(pod: Object, budget: Object) -> bool:
    selector = budget['spec']['selector']
    return bool(pod['metadata']['namespace'] == budget['metadata']['namespace']
                and selector.get('matchLabels', {}).items() <= pod['metadata']['labels'].items()
                and all(has_labels(pod, one) for one in selector.get('matchExpressions', [])))
