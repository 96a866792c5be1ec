"""Pods that stay down after a zone or a node has failed: the table of room, FL607 and FL608."""
import json
import re
from collections import Counter

from kubernetes.api import Object, name_of
from kubernetes.case import Case, Difference, Observation, optimistic, pessimistic
from kubernetes.pods import is_terminating, node_of
from kubernetes.program import Program
from kubernetes.world import World

EVICTION_SECONDS = 4    # pods that are still on a failed node by then tolerate that
WAITS_FOR_DISK = r'(?i)wait.*(disk|volume)|(disk|volume).*wait'


def observe(world: World, case: Case, complete: bool) -> Observation:
    """The zone or the node with the most pods fails."""
    if not complete:
        return {'down': None}
    export, name = json.loads(world.export()), name_of(case.subject)
    pods = world.pods(name)
    places = [world.zone(node_of(pod)) if case.fails == 'zone' else node_of(pod) for pod in pods]
    [(domain, _)] = Counter(sorted(places)).most_common(1)
    nodes = world.nodes_in(domain) if case.fails == 'zone' else [domain]
    hit = {pod['metadata']['uid'] for pod in pods if node_of(pod) in nodes}
    world.fail(nodes)
    if case.subject['kind'] == 'StatefulSet':       # its pods are replaced only after that
        world.remove(nodes)
    world.api.happens(lambda: all(is_terminating(pod) for pod in world.pods(name)
                                  if pod['metadata']['uid'] in hit), EVICTION_SECONDS)
    world.settle()
    return {'export': export, 'domain': domain, 'down': case.replicas - len(world.ready_pods(name))}


def problems(case: Case, seen: Observation) -> dict[str, str]:
    if seen['down'] is None:
        return {'start': 'some pods never started'}
    text = f'{seen["down"]} pods stayed down after {seen["domain"]} failed'
    return {'down': text} if seen['down'] else {}


def judge_source(program: Program, case: Case, seen: Observation,
                 export: Object | None) -> list[Difference]:
    answer, source = program.answer(case, export), 'the export' if export else 'the manifests'
    rows = [row for row in answer.room if row['level'] == case.fails]
    own = [row for row in rows if row.get('domain') == seen['domain']]
    if not seen['down']:
        if any(row['room'] == 'no' for row in own):
            return pessimistic(f'all pods restarted after {seen["domain"]} failed; no for {source}')
        return []
    if any(row['room'] != 'yes' for row in own or rows) or answer.about(case, 'FL603', 'FL608'):
        return []
    if re.search(WAITS_FOR_DISK, program.check(case, export, 'text')) and case.all('StorageClass'):
        return []
    return optimistic(f'{problems(case, seen)["down"]}; yes for {source}')


def is_foreseen(program: Program, case: Case, seen: Observation) -> bool:
    """Whether the program says that pods lack room, or that another constraint holds them."""
    answer = program.answer(case)
    if seen['down'] is None:
        return any(row['room'] != 'yes' for row in answer.room if row['level'] == 'none')
    return bool(answer.about(case, 'FL608')) or any(
        row['room'] == 'no' for row in answer.room if row['level'] == case.fails)


def judge(program: Program, case: Case, seen: Observation) -> list[Difference]:
    if seen['down'] is not None:
        return (judge_source(program, case, seen, None)
                + judge_source(program, case, seen, seen['export']))
    if not is_foreseen(program, case, seen) and not program.answer(case).having('FL603'):
        return optimistic('some pods never started, without a finding')
    return []
