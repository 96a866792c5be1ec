"""A whole zone leaves and returns: whether the members of a quorum are still apart afterwards."""
from kubernetes import placements
from kubernetes.case import Case, Difference, Observation, optimistic
from kubernetes.program import Program
from kubernetes.world import World

problems = placements.problems


def observe(world: World, case: Case, complete: bool) -> Observation:
    history = placements.History(world, case)
    history.replace(world.nodes_in(history.zones[-1]))
    return history.observation()


def judge(program: Program, case: Case, seen: Observation) -> list[Difference]:
    answer, outage = program.answer(case), problems(case, seen).get('zone')
    if outage and not answer.about(case, 'FL601', 'FL603') and not answer.mentions('minDomains'):
        return optimistic(f'{outage} after a zone had left, without a finding')
    return []
