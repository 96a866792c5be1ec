"""Follows the help of findings, for a new and for a running workload, and checks its effect."""
import re
from dataclasses import dataclass

from kubernetes import failures, hints, questions
from kubernetes.api import Object, Refused
from kubernetes.case import Case, Difference, Observation, optimistic
from kubernetes.installation import even_out, move_disks, upgrade
from kubernetes.placements import STUCK_UPDATE
from kubernetes.program import Program
from kubernetes.world import World

PRECAUTIONS = 'move disks', 'even out'      # as the help names them
HARMS = 'refused', 'start', 'update', 'blocked', 'outage'    # advice must never cause these


@dataclass
class Advice:
    hint: str
    cures: str          # a kind of problem of the case's question
    advised: Case
    precautions: list[str]      # for a running workload: some of PRECAUTIONS


def promise_of(question: str, finding: Object) -> str:
    """The kind of problem that the help promises to cure, if this question can show it."""
    code, hint = finding['code'], finding.get('hint', '')
    if question == 'placement' and code == 'FL601':
        return 'host' if 'any node' in hint else 'zone'
    if question == 'placement' and re.search(STUCK_UPDATE, finding['message']):
        return 'update'
    if question == 'zone' and 'minDomains' in hint:
        return 'zone'
    return {('placement', 'FL603'): 'start', ('failure', 'FL608'): 'down',
            ('budget', 'FL602'): 'outage', ('budget', 'FL606'): 'blocked',
            ('budget', 'FL610'): 'outage'}.get((question, code), '')


def find(program: Program, case: Case) -> list[Advice]:
    found = []
    for finding in program.answer(case).findings:
        cures = promise_of(case.question, finding)
        advised = hints.follow(case, finding) if cures else None
        if advised:
            precautions = [words for words in PRECAUTIONS if words in finding['hint']]
            found.append(Advice(finding['hint'], cures, advised, precautions))
    return found


def can_be_updated(world: World, case: Case) -> bool:
    questions.start(world, case)
    change = {'metadata': {'annotations': {'update': 'without effect'}}}
    world.api.patch(case.subject, {'spec': {'template': change}})
    return world.settle()


def play_running(world: World, case: Case, advice: Advice) -> Observation | None:
    """Applies the advice to the workload as it runs without it. None: no update of it ends."""
    was_complete = questions.start(world, case)
    if 'even out' in advice.precautions:
        even_out(world, case)
    try:
        complete = upgrade(world, case, advice.advised)
    except Refused as refusal:
        return {'refused': str(refusal)}
    if not complete and 'move disks' in advice.precautions:
        complete = move_disks(world, advice.advised)
    seen = questions.QUESTIONS[case.question].observe(world, advice.advised, complete)
    if complete or not was_complete or advice.cures == 'update' or can_be_updated(world, case):
        return seen
    return None


def play(world: World, case: Case, advice: Advice) -> dict[str, Observation]:
    seen = {'new': questions.play(world, advice.advised),
            'running': play_running(world, case, advice)}
    return {state: {key: value for key, value in one.items() if key != 'export'}
            for state, one in seen.items() if one}


def judge(program: Program, case: Case, before: Observation, advice: Advice,
          after: Observation) -> list[Difference]:
    had, has = questions.problems(case, before), questions.problems(advice.advised, after)
    # FL608 is about one constraint. It promises nothing about room, or about other constraints.
    if advice.cures == 'down' and 'down' in after:
        if failures.is_foreseen(program, advice.advised, after):
            return []
    wrong = [text for problem, text in has.items()
             if problem == advice.cures or (problem in HARMS and problem not in had)]
    return optimistic(f'{"; ".join(wrong)}, after: {advice.hint}') if wrong else []
