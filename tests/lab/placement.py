"""A placement file, as the program reads it, and the program's forecasts.

The lab has some keys of its own, at the top of a file:

    x-record: 1       keeps what the tools of Cassandra, Kafka and OpenSearch print after each step
    x-throttle: 1     `cut` leaves a link that is too slow for the writes, so a member falls behind
                      but stays up. The file gets no random scenarios
    x-power-loss: 1   a killed machine loses what isn't on its disk yet, except with `slow`
    x-behind: {n2: 2, n3: 2.4}
                      in sequences/: the seconds that these replicas lag when a failure strikes, unless they lead
    x-placement-groups: 16, x-megabytes: 24
                      the placement groups of each Ceph pool (default: 8), and the data in each
    x-hint-window, x-traces, x-conditional: see systems/cassandra.py

The files assumed-settings-*.yaml each have one harmful setting that answers assume to be absent.
"""
import functools
import json
import subprocess
from collections.abc import Collection
from dataclasses import dataclass, replace
from typing import Any

import yaml


CHANGES = 'accept', 'add', 'remove'         # what a cluster can refuse


class Refused(Exception):
    """The program refused the file or the actions."""


@dataclass
class Step:
    actions: str
    shards: dict[str, dict[str, Any]]       # the program's verdict on each shard, by name
    repair: dict[str, Any]                  # what it says of a repair in this step
    refused: dict[str, str]                 # changes that it says have no effect, with its reasons


def ask(program: str, *arguments: str) -> str:
    done = subprocess.run([program, *arguments], capture_output=True, text=True)
    if done.returncode:
        raise Refused((done.stderr or done.stdout).strip())
    return done.stdout


class Placement:
    def __init__(self, program: str, path: str) -> None:
        self.program, self.path = program, path
        with open(path) as file:
            content = yaml.safe_load(file)
        self.services: dict[str, dict[str, Any]] = content['services']      # as written, with all settings
        self.scenarios: dict[str, Any] = content.pop('scenarios', None) or {}
        self.content: dict[str, Any] = content
        self.extra: dict[str, int] = {key: value for key, value in content.items() if key.startswith('x-')}
        rows = self.select('SELECT r.grp, g.name, s.name AS service, d.name AS member, r.role FROM replicas r '
                           'JOIN grps g ON g.id = r.grp JOIN services s ON s.id = g.service '
                           'JOIN domains d ON d.id = r.domain ORDER BY r.id')
        self.roles: dict[str, dict[str, str]] = {}      # of each shard's members, in the order of the file
        self.service_of: dict[str, str] = {}
        for row in rows:
            self.roles.setdefault(row['name'], {})[row['member']] = row['role']
            self.service_of[row['name']] = row['service']
        used = {member for roles in self.roles.values() for member in roles}
        self.inside: dict[str, list[str]] = {}          # the members inside each domain, by each of its names
        self.paths: dict[str, str] = {}                 # of each domain, by each of its names
        for row in self.select('SELECT d.name, d.word, d.path, m.name AS member FROM domains d '
                               'JOIN domains m ON m.id BETWEEN d.id AND d.last ORDER BY d.id, m.id'):
            for name in {row['name'], row['word'], row['path']}:
                self.paths[name] = row['path']
                if row['member'] in used:
                    self.inside.setdefault(name, []).append(row['member'])
        self.members = [row['name'] for row in self.select('SELECT name FROM domains ORDER BY id') if row['name'] in used]

    def select(self, query: str) -> list[dict[str, Any]]:
        rows: list[dict[str, Any]] = json.loads(ask(self.program, 'sql', self.path, query, '--format', 'json'))['rows']
        return rows

    def system(self, shard: str) -> str:
        return str(self.services[self.service_of[shard]].get('system', ''))

    @functools.cached_property
    def start(self) -> dict[str, Any]:
        return dict(json.loads(ask(self.program, 'whatif', self.path, '--format', 'json')))

    def forecast(self, actions: str) -> list[Step]:
        """What the program says of the state at the beginning and after each step of actions."""
        steps = [Step('', self.shards(self.start), {}, {})]
        if not actions:
            return steps
        told = json.loads(ask(self.program, 'whatif', self.path, *actions.split(), '--format', 'json', '--steps'))
        return steps + [Step(step['actions'], self.shards(step), step.get('repair', {}), self.refused(step)) for step in told['steps']]

    @staticmethod
    def refused(step: dict[str, Any]) -> dict[str, str]:
        return {one['action']: one['why'] for one in step['unchanged'] if one['action'].split()[0] in CHANGES}

    def actions(self, scenario: str) -> str:
        """The actions of a scenario, in the words of the command line."""
        told = json.loads(ask(self.program, 'whatif', self.path, '--scenario', scenario, '--format', 'json', '--steps'))
        return ' then '.join(step['actions'] for step in told['steps'])

    @staticmethod
    def shards(told: dict[str, Any]) -> dict[str, dict[str, Any]]:
        slower = {service['name']: service.get('slower', {}) for service in told['services']}
        return {group['name']: {**group, 'slower': slower[group['service']]} for group in told['groups']}


class Story:
    """The program's forecasts of steps that are played one after the other."""
    def __init__(self, placement: Placement, actions: str, done: list[str] | None = None) -> None:
        self.placement = placement
        self.done = done or []          # the steps that were carried out
        self.now, *self.later = placement.forecast(actions)[len(self.done):]

    def step(self, refused: Collection[str] = ()) -> Step:
        """The verdicts after the next step, without the changes that the cluster refused."""
        step = self.later.pop(0)
        if kept := ' and '.join(action for action in step.actions.split(' and ') if action not in refused):
            self.done.append(kept)
        if refused and not step.refused:
            actions = ' then '.join([*self.done, *(later.actions for later in self.later)])
            told, *self.later = self.placement.forecast(actions)[len(self.done):]
            step = replace(told, actions=step.actions, refused={})
            if not kept:                # nothing has happened, so there is no pause
                step.shards = {name: {**shard, 'rto_s': shard['rto_s'] and 0} for name, shard in told.shards.items()}
        self.now = step
        return step
