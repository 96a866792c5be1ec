"""Plays cases in namespaces that lab.py has made, and prints a record for each as JSON.

    kubernetes PROGRAM PLAN LOGS

PLAN has a line for each case, with its record if only new advice has to be tried.
"""
import json
import os
import sys
import traceback
from dataclasses import asdict

sys.path[0] = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))

import network
from kubernetes import connection, plane, records
from kubernetes.api import Refused
from kubernetes.case import Case
from kubernetes.installation import SYSTEM_PODS
from kubernetes.objects import grid
from kubernetes.program import Program
from kubernetes.steering import Steering
from kubernetes.world import World

MOST_FAILURES = 5       # in a row: the control plane is broken


def start(logs: str) -> World:
    """Returns once the scheduler and the controllers work."""
    os.environ.update(KUBECONFIG=plane.KUBECONFIG, KUBECACHEDIR=f'{plane.DISK}/cache')
    world = World(plane.start(logs), Steering())
    network.prefer()
    world.reset(grid(1))
    world.api.create(SYSTEM_PODS)
    if not world.api.happens(lambda: world.pods() and not world.unplaced_pods(), 120):
        raise TimeoutError('the scheduler or the controller manager did not start')
    return world


def main() -> None:
    path, plan, logs = sys.argv[1:]
    world, failures = start(logs), 0
    for text in connection.check(world, Program(path)):
        print(json.dumps({'failed': text}), flush=True)
    with open(plan) as file:
        for entry in map(json.loads, file):
            case = Case(**entry['case'])
            known = records.Record.parse(entry) if 'seen' in entry else None
            try:
                said = asdict(records.play(world, Program(path), case, known))
                failures = 0
            except (TimeoutError, Refused) as error:
                traceback.print_exc()
                said = {'failed': f'{case.title}: {error}'}
                failures += 1
            print(json.dumps(said), flush=True)
            if failures == MOST_FAILURES:
                sys.exit(1)


main()
