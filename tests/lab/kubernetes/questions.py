"""The kinds of questions, and how a case of each is played and judged."""
from typing import Protocol

from kubernetes import budgets, drains, failures, placements, zones
from kubernetes.api import Refused
from kubernetes.case import Case, Difference, Observation, optimistic
from kubernetes.installation import SYSTEM_PODS, install, pack, zones_by_size
from kubernetes.program import Program
from kubernetes.world import World


class Question(Protocol):
    """What the module of a question has."""
    def observe(self, world: World, case: Case, complete: bool) -> Observation:
        """Plays a case that is installed. `complete`: all of its pods have started."""

    def problems(self, case: Case, seen: Observation) -> dict[str, str]:
        """What went wrong in the cluster, as sentences, by a word for each kind of problem."""

    def judge(self, program: Program, case: Case, seen: Observation) -> list[Difference]:
        """Compares the program with the cluster."""


QUESTIONS: dict[str, Question] = {
    'placement': placements, 'zone': zones, 'failure': failures, 'budget': budgets, 'drain': drains,
}


def start(world: World, case: Case) -> bool:
    """Installs a case in an empty cluster. Returns whether all pods have started."""
    world.reset(case.nodes)
    if case.packed or case.question in ('placement', 'zone'):
        pack(world, case, zones_by_size(world)[0])
    is_exported = case.question in ('failure', 'drain')
    return install(world, case, *[SYSTEM_PODS] * is_exported)


def play(world: World, case: Case) -> Observation:
    try:
        complete = start(world, case)
    except Refused as refusal:
        return {'refused': str(refusal)}
    return QUESTIONS[case.question].observe(world, case, complete)


def problems(case: Case, seen: Observation) -> dict[str, str]:
    if 'refused' in seen:
        return {'refused': f'the API server refused it: {seen["refused"]}'}
    return QUESTIONS[case.question].problems(case, seen)


def judge(program: Program, case: Case, seen: Observation) -> list[Difference]:
    if 'refused' not in seen:
        return QUESTIONS[case.question].judge(program, case, seen)
    if any(finding['severity'] == 'error' and finding['code'] not in ('FL601', 'FL602')
           for finding in program.answer(case).findings):
        return []
    return optimistic(f'{problems(case, seen)["refused"]}; the program has no error')
