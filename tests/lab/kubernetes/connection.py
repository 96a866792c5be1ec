"""Lets the program read the live cluster, and `kubectl drain` itself drain a node."""
import os
import subprocess

from kubernetes import questions
from kubernetes.case import Case
from kubernetes.objects import budget, grid, spread, stateful_set
from kubernetes.plane import DISK
from kubernetes.program import Program
from kubernetes.world import World

NODE = 'node-1-1'
DRAIN = f'kubectl drain {NODE} --ignore-daemonsets --dry-run=server --timeout=3s'


def check(world: World, program: Program) -> list[str]:
    """Returns what is wrong, with a budget that blocks the drain and with one that doesn't."""
    wrong = []
    for limit in 0, 1:
        manifests = [stateful_set(3, spread('etcd')), budget('etcd', maxUnavailable=limit)]
        questions.start(world, Case('drain', 'connect', manifests, grid(1, 1, 1)))
        world.wait_for_budgets()
        said = subprocess.run([program.path, 'can', 'drain', NODE, '--connect', 'kubernetes'],
                              capture_output=True, text=True, timeout=60,
                              env={**os.environ, 'XDG_STATE_HOME': DISK})
        status, text = said.returncode, said.stdout or said.stderr
        is_blocked = subprocess.run(DRAIN.split(), capture_output=True, timeout=60).returncode != 0
        if is_blocked == bool(limit):
            wrong.append(f'kubectl drain did not follow maxUnavailable: {limit}')
        if status != is_blocked or ('default/budget' in text) != is_blocked:
            wrong.append(f'with maxUnavailable: {limit}, can --connect kubernetes says: {text}')
    return wrong
