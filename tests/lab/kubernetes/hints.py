"""Changes manifests as the help of a finding says, knowing no more than its reader does."""
import json
import re
from dataclasses import replace
from typing import Any

import yaml

from kubernetes.api import Object, name_of
from kubernetes.case import Case
from kubernetes.objects import REQUIRED, budget, pod_spec
from kubernetes.program import as_yaml

CONSTRAINT_KEYS = ('whenUnsatisfiable', 'maxSkew', 'minDomains', 'nodeTaintsPolicy',
                   'matchLabelKeys', 'labelSelector')
OTHER_KEYS = ('replicas', 'minReplicas', 'maxUnavailable', 'maxSurge', 'selector',
              'volumeBindingMode')
KEY = re.compile(rf'\b({"|".join(CONSTRAINT_KEYS + OTHER_KEYS)}): ')


def first_value(text: str) -> Any:
    """The word, or the list or mapping in brackets, with which a text begins."""
    depth = 0
    for end, character in enumerate(text):
        depth += (character in '[{') - (character in ']}')
        if not depth and not character.isalnum():
            return yaml.safe_load(text[:end + (character in ']}')])
    return yaml.safe_load(text)


def settings_of(hint: str) -> Object:
    """Of several ways, such as "set A, or B", the first one counts."""
    way = hint.split(', or ')[0]
    return {found[1]: first_value(way[found.end():]) for found in KEY.finditer(way)}


def mappings_at(manifests: list[Object], line: int) -> list[Object]:
    """The mappings of the manifests that have this line of their text, from the outside in."""
    def descend(node: yaml.Node, value: Any) -> list[Object]:
        if not node.start_mark.line < line <= node.end_mark.line:
            return []
        if isinstance(value, dict):
            return sum((descend(child, value[key.value]) for key, child in node.value), [value])
        if isinstance(value, list):
            inside = [descend(child, item) for child, item in zip(node.value, value)]
            return next((found for found in reversed(inside) if found), [])
        return []

    documents = zip(yaml.compose_all(as_yaml(manifests)), manifests)
    return [mapping for node, manifest in documents for mapping in descend(node, manifest)]


def change_budget(case: Case, hint: str, spec: Object) -> None:
    settings = settings_of(hint)
    if 'keep one of the budgets' in hint:
        for other in case.all('PodDisruptionBudget')[1:]:
            case.manifests.remove(other)
    if 'these pods alone' in hint:
        spec['selector'] = case.subject['spec']['selector']
    if 'replace minAvailable' in hint:
        del spec['minAvailable']
    spec.update({key: settings[key] for key in ('maxUnavailable', 'selector') if key in settings})


def add_budget(case: Case, hint: str) -> None:
    added = budget('', 'advised')
    added['metadata']['namespace'] = case.subject['metadata'].get('namespace', 'default')
    case.manifests.append(added)
    change_budget(case, hint, added['spec'])


def requires(constraint: Object, key: str) -> bool:
    return (constraint['topologyKey'], constraint['whenUnsatisfiable']) == (key, 'DoNotSchedule')


def rule_to_change(case: Case, hint: str, place: list[Object]) -> Object | None:
    """A new constraint, the rule that the help names, or the one that the finding points to."""
    pod = pod_spec(case.subject)
    if added := re.search(r'add a topologySpreadConstraint for ([\w./]+)', hint):
        rule: Object = {'topologyKey': added[1]}
        is_replaced = 'in place of the existing one' in hint
        kept = [old for old in pod.get('topologySpreadConstraints', [])
                if not (is_replaced and requires(old, added[1]))]
        pod['topologySpreadConstraints'] = [*kept, rule]
        return rule
    if named := re.search(r'its topologySpreadConstraint for ([\w./]+)', hint):
        rule = next(old for old in pod['topologySpreadConstraints'] if requires(old, named[1]))
        return rule
    if 'anti-affinity' in hint:
        rule = pod['affinity']['podAntiAffinity'][REQUIRED][0]
        return rule
    return next((mapping for mapping in place if 'topologyKey' in mapping), None)


def change_workload(case: Case, hint: str, place: list[Object]) -> None:
    settings, spec = settings_of(hint), case.subject['spec']
    rule = rule_to_change(case, hint, place)
    if rule is not None:
        rule.update({key: settings[key] for key in CONSTRAINT_KEYS if key in settings})
        if 'remove minDomains' in hint:
            del rule['minDomains']
    if 'remove nodeName' in hint:
        del pod_spec(case.subject)['nodeName']
    for key in settings.keys() & {'maxUnavailable', 'maxSurge'}:
        spec.setdefault('strategy', {}).setdefault('rollingUpdate', {})[key] = settings[key]
    if 'replicas' in settings:
        spec['replicas'] = settings['replicas']
    if 'volumeBindingMode' in settings:
        case.all('StorageClass')[0]['volumeBindingMode'] = settings['volumeBindingMode']


def follow(case: Case, finding: Object) -> Case | None:
    """None: the help names no change that could be made without more thought."""
    if finding.get('service') != name_of(case.subject):
        return None
    hint = finding.get('hint', '')
    advised = replace(case, manifests=json.loads(json.dumps(case.manifests)))
    place = mappings_at(advised.manifests, finding['line'])
    if place and place[0]['kind'] == 'PodDisruptionBudget':
        change_budget(advised, hint, place[0]['spec'])
    elif 'add a PodDisruptionBudget' in hint:
        add_budget(advised, hint)
    else:
        change_workload(advised, hint, place)
    if advised.autoscaler and 'minReplicas' in settings_of(hint):
        advised.autoscaler['minReplicas'] = settings_of(hint)['minReplicas']
    return advised if advised.manifests != case.manifests else None
