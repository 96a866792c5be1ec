"""A plan drill follows the marks that `faultline suggest` saves, step by step, and then fails a domain.

Each file in plans/ has a subclass of PlanFixer, with the drills of one product.
"""
import copy
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import yaml

from fix_drill import Fix, FixDrill, Fixer, Json

SITE = ['site']
# Asks for a move of the member on n1, which leads.
CI: Json = {'ci': {'system': 'stateless', 'replicas': ['n1']}}
AWAY: Json = {'survive': SITE, 'apart_from': {'ci': 'host'}}
STEPS = {'move': r'move (?P<of>.+) from (?P<old>\w+) to (?P<new>\w+)', 'add': r'add an? \w+ of (?P<of>.+) on (?P<new>\w+)',
         'remove': r'remove the \w+ of (?P<of>.+) on (?P<old>\w+)', 'set': r"set '.*' for (?P<of>\w+)",
         'create': r"add the service '(?P<of>\w+): .*"}
Way = Callable[['Step', str], None]


@dataclass
class Step:
    number: int
    do: str
    of: str                 # a service, or "SHARD of SERVICE"
    old: str = ''
    new: str = ''
    how: list[str] = field(default_factory=list)
    downtimes: list[str] = field(default_factory=list)      # those lines of `how` that announce one

    @property
    def service(self) -> str:
        return self.of.split()[-1]


@dataclass
class Plan(Fix):
    steps: list[Step]
    text: str               # the saved file

    def saved(self) -> Json:
        return dict(yaml.safe_load(self.text))

    def hosts_of(self, service: str) -> list[str]:
        return [host_of(member) for member in self.saved()['services'][service].get('replicas', [])]


def host_of(member: str | Json) -> str:
    return member if isinstance(member, str) else str(member['at'])


def read_marks(text: str) -> list[Step]:
    """Steps that follow each other share the instructions below them."""
    steps: list[Step] = []
    sharing: list[Step] = []
    for label, words in re.findall(r'(?m)^ *# +(planned|how|downtime): (.*)', re.sub(r'\n *#     ', ' ', text)):
        if label != 'planned':
            for step in sharing:
                step.how.append(words.removeprefix('one at a time: '))
                step.downtimes += step.how[-1:] if label == 'downtime' else []
            continue
        words, _, number = words.removesuffix(')').rpartition(' (step ')
        do, parts = next((do, found.groupdict()) for do, form in STEPS.items() if (found := re.fullmatch(form, words)))
        steps.append(Step(int(number), do, **dict[str, Any](parts)))
        sharing = [*(step for step in sharing if not step.how and (step.do, step.service) == (do, steps[-1].service)), steps[-1]]
    return sorted(steps, key=lambda step: step.number)


class PlanDrill(FixDrill):
    """In `before`, 'kill HOST' is a member that the plan replaces, 'failover' waits for writes, and 'promote' is a person's failover."""

    def actions_before(self) -> str:
        steps = [step.strip() for step in self.before.split(',')]
        return ' then '.join(step.replace('promote', 'promote db') for step in steps if step != 'failover')

    def find_fix(self, program: str) -> Plan:
        with tempfile.NamedTemporaryFile('w+', suffix='.yaml') as file:
            yaml.safe_dump(self.placement(), file, sort_keys=False, default_flow_style=None)
            file.flush()
            options = ['--after', self.actions_before(), '--format', 'yaml'] if self.before else ['--write']
            printed = subprocess.run([program, 'suggest', file.name, *options], capture_output=True, text=True).stdout
            with open(file.name) as saved:
                text = printed if self.before else saved.read()
        steps = read_marks(text)
        edits = [{key: value for key, value in vars(step).items() if value and key not in ('number', 'how', 'downtimes')} for step in steps]
        return Plan([how for step in steps for how in step.how], edits, steps, text)

    def fixed_placement(self, fix: Fix) -> Json:
        assert isinstance(fix, Plan)
        return fix.saved()


class PlanFixer(Fixer):
    """Takes each step with the methods of `step_ways`. Clients only use the members that they have been told of."""
    fix: Plan

    def __init__(self, cluster: Any, drill: FixDrill, fix: Fix) -> None:
        super().__init__(cluster, drill, fix)
        self.roles: dict[str, str] = cluster.placement.roles[self.shards[0]]     # of the running members
        self.followed: set[str] = set()

    @classmethod
    def placement_of_cluster(cls, drill: FixDrill) -> Json:
        placement = drill.placement()
        placement['services'].pop('ci', None)
        placement['services']['db'].pop('apart_from', None)
        return placement

    def step_ways(self) -> dict[str, Way]:
        """The method for each `how`, by the words that it begins with."""
        raise NotImplementedError

    def start_service(self, step: Step) -> None:
        """Starts a new service, for which the plan has no instructions."""
        raise NotImplementedError

    def leader_among(self, step: Step) -> str | None:
        leader: str | None = self.cluster.leader()
        return leader

    def move_lead(self, step: Step, how: str) -> None:
        raise NotImplementedError

    def follow(self) -> None:
        ways = {'give clients ': self.tell_clients, 'if the old one leads, hand over': self.move_lead, **self.step_ways()}
        for step in self.fix.steps:
            if step.do == 'create':
                self.start_service(step)
            for how in step.how:
                [way] = [method for start, method in ways.items() if how.startswith(start)]
                if way == self.move_lead and self.leader_among(step) != step.old:
                    continue
                print(f'# step {step.number}: {how}', file=sys.stderr, flush=True)
                began = time.monotonic()
                way(step, how.replace(self.drill.overlooks, ''))
                if how in step.downtimes:
                    self.downtimes.append((began, time.monotonic()))
                self.followed.add(how)

    def tell_clients(self, step: Step, _how: str) -> None:
        if step.service == 'db':
            self.members.append(step.new)

    def new_hosts(self, step: Step) -> list[str]:
        return [other.new for other in self.fix.steps if other.new and other.service == step.service]

    def running(self, *but: str) -> list[str]:
        return [member for member in self.roles if member in self.cluster.on() and member not in but]

    def forget(self, host: str) -> None:
        """A retired member is no longer asked for the data."""
        self.roles.pop(host, None)
        self.members = [member for member in self.members if member != host]

    def end(self, host: str, program: str) -> None:
        """Stops one of the programs on a machine."""
        for process in self.cluster.machines[host].started:
            if program in process.args and process.poll() is None:
                process.terminate()
                process.wait(120)

    def describe(self) -> Json:
        skipped = sorted(set(self.fix.how) - self.followed)
        return {'leader': self.cluster.leader(), **({'skipped': skipped} if skipped else {})}

    def fixed_placement(self, leader: str | None) -> Json:
        """The saved file, with the leader first, as its marks say where they can't know it."""
        placement = copy.deepcopy(self.fix.saved())
        placement['services']['db'].get('replicas', []).sort(key=lambda member: host_of(member) != leader)
        return placement
