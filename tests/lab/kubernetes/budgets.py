"""How many pods the eviction API lets go at once: FL602 and FL606."""
from kubernetes.api import Refused, name_of
from kubernetes.case import Case, Difference, Observation, optimistic, pessimistic
from kubernetes.program import Program
from kubernetes.world import World


def observe(world: World, case: Case, complete: bool) -> Observation:
    """No kubelet runs meanwhile, so no pod is replaced."""
    if not complete:
        return {'evicted': None}
    world.wait_for_budgets()
    evicted = 0
    for pod in world.pods(name_of(case.subject)):
        try:
            world.api.evict(pod)
            evicted += 1
        except Refused:
            break
    return {'evicted': evicted}


def problems(case: Case, seen: Observation) -> dict[str, str]:
    if seen['evicted'] is None:
        return {'start': 'some pods never started'}
    if not seen['evicted']:
        return {'blocked': 'no pod could be evicted'}
    if case.replicas > 1 and case.replicas - seen['evicted'] < case.needs:
        return {'outage': f'{seen["evicted"]} of {case.replicas} pods were evicted at once'}
    return {}


def judge(program: Program, case: Case, seen: Observation) -> list[Difference]:
    answer, real = program.answer(case), problems(case, seen)
    if 'start' in real:
        return []       # the question about placements compares that
    found: list[Difference] = []
    for problem, code in ('outage', 'FL602'), ('blocked', 'FL606'):
        # Without a budget that matches, another finding says so.
        is_excused = problem == 'outage' and answer.about(case, 'FL604', 'FL610')
        if problem in real and not answer.about(case, code) and not is_excused:
            found += optimistic(f'{real[problem]}, without {code}')
        elif problem not in real and answer.about(case, code):
            found += pessimistic(f'{seen["evicted"]} pods were evicted at once, despite {code}')
    return found
