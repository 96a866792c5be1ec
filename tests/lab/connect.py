"""Reads a real cluster as its operators do, healthy and with a member down.

There are two ways: `faultline connect`, which stays open all the time, and each command that `faultline import --how`
prints. Both must find all members, and which one is down.
`faultline can --settled` must say yes exactly while all are up, from what each member says about itself.
"""
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import traceback
from dataclasses import asdict, dataclass, field
from typing import Any

import play
from cluster import Cluster, must, retry
from explorer import Explorer
from judge import BUSY
from network import Machine
from placement import Placement

RECORDS = f'{os.path.dirname(os.path.abspath(__file__))}/recorded/connect'
NOTICED = 20.0      # seconds after which `connect` must show that a member is down
PATIENCE = 90.0     # seconds after which the lab gives up
QUERY = "SELECT name, state FROM domains WHERE id = last AND name <> '' ORDER BY id"


@dataclass
class Reading:
    """What operators see in one state of the cluster."""
    down: list[str]                 # the members that are off
    shown_s: float | None = None    # seconds until the open `connect` showed exactly these as down
    busy: float = 0.0               # part of the time in which programs waited for a processor
    once: list[str] = field(default_factory=list)           # what `connect --once` says is down
    failed: list[str] = field(default_factory=list)         # printed commands that failed, with their messages
    outputs: dict[str, str] = field(default_factory=dict)   # of the printed commands, by the name of the file


def has_exactly(names: list[str], wanted: list[list[str]]) -> bool:
    """Whether these are the wanted members, each by any of its names."""
    return len(names) == len(wanted) and all(set(own) & set(names) for own in wanted)


def judge_outputs(program: str, record: dict[str, Any]) -> list[str]:
    """Imports what the printed commands wrote in each state. Returns what is wrong with the members that are found."""
    result = []
    for reading in record['readings']:
        with tempfile.TemporaryDirectory() as directory:
            for name, text in reading['outputs'].items():
                with open(f'{directory}/{name}', 'w') as file:
                    file.write(text)
            found, error = members_in(program, list(reading['outputs']), directory)
        dead = [name for name in found if found[name] != 'up']
        if not has_exactly(list(found), list(record['members'].values())) or not has_exactly(
                dead, [record['members'][member] for member in reading['down']]):
            result.append(f'{state_of(reading)}: the printed commands show {found or error}')
    return result


def judge(program: str, record: dict[str, Any]) -> list[str]:
    """Returns all that is wrong in a record of 'read'."""
    result = judge_outputs(program, record)
    for reading in record['readings']:
        down = [record['members'][member] for member in reading['down']]
        result += [f'{state_of(reading)}: {text}' for text in reading['failed']]
        if not has_exactly(reading['once'], down):
            result.append(f'{state_of(reading)}: `connect --once` says that these are down: {reading["once"]}')
        if reading['shown_s'] is None:
            result.append(f'{state_of(reading)}: the open `connect` never showed that')
        elif reading['shown_s'] > NOTICED + record['notices'] and reading['busy'] < BUSY:
            result.append(f'{state_of(reading)}: the open `connect` showed that after {reading["shown_s"]:g} s')
    return result


def state_of(reading: dict[str, Any]) -> str:
    return f'{reading["down"][0]} is down' if reading['down'] else 'all are up'


def save(system: str, record: dict[str, Any]) -> None:
    """Keeps a record, so that its outputs can be judged again."""
    with open(f'{RECORDS}/{system}.json', 'w') as file:
        json.dump(record, file, indent=1)
        file.write('\n')


def members_in(program: str, files: list[str], directory: str) -> tuple[dict[str, str], str]:
    """The members that an import of files finds, with their states, and the message if it fails."""
    def run(*words: str) -> 'subprocess.CompletedProcess[str]':
        return subprocess.run([program, *words], cwd=directory, capture_output=True, text=True, timeout=60)

    done = run('import', *files, '-o', 'cluster.yaml', '--force')
    if done.returncode:
        return {}, done.stderr.strip()[-500:]
    with open(f'{directory}/cluster.yaml') as file:
        after = ['--after', 'as-found'] if '\n  as-found:' in file.read() else []
    rows = json.loads(run('sql', 'cluster.yaml', QUERY, *after, '--format', 'json').stdout)['rows']
    return {row['name']: row['state'] for row in rows}, ''


class Operator:
    """Somebody who reads a cluster, from a machine of their own."""

    def __init__(self, cluster: Cluster, logs: str) -> None:
        self.cluster = cluster
        self.program = cluster.placement.program
        self.machine = Machine('operator', 250, logs)
        os.mkdir(f'{self.machine.disk}/bin')
        os.symlink(self.program, f'{self.machine.disk}/bin/faultline')
        cluster.install_tools(f'{self.machine.disk}/bin')
        self.connect = ['faultline', 'connect', cluster.export, *cluster.contacts(),
                        *(f'{word}={value}' for word, value in cluster.words.items())]

    def environment(self) -> dict[str, str]:
        disk = self.machine.disk
        return {'HOME': disk, 'XDG_STATE_HOME': f'{disk}/state', 'LC_ALL': 'C.UTF-8',
                'PATH': f'{disk}/bin:{os.environ["PATH"]}:{self.cluster.tools}', **self.cluster.variables()}

    def run(self, *command: str, directory: str = '') -> 'subprocess.CompletedProcess[str]':
        return subprocess.run(self.machine.command(*command), cwd=directory or self.machine.disk, text=True, capture_output=True,
                              env={**os.environ, **self.environment()}, stdin=subprocess.DEVNULL, timeout=180)

    # ---- the printed commands ----

    def fill_in(self, text: str) -> str:
        """Replaces words in capitals, except for HOST."""
        text = re.sub(r'\bHOST(\d)\b', lambda number: self.cluster.contacts()[int(number[1]) - 1], text)
        return re.sub(r'\b[A-Z]+\b', lambda word: self.cluster.words.get(word[0], word[0]), text)

    def printed(self) -> tuple[list[str], list[str]]:
        """The commands that `--how` prints: those before the import, and optional ones."""
        first, _, rest = self.run('faultline', 'import', '--how', self.cluster.export).stdout.partition('faultline import')
        rest = '\n'.join(line for line in rest.splitlines() if not any(word in line for word in self.cluster.others))
        more = re.findall(r'^ {2,}(\S.* > [\w.-]+(?: 2>&1)?)(?:  .*)?$', rest, re.M)
        if settings := re.search(r'^ +\(set -x.*?> settings.txt 2>&1$', rest, re.M | re.S):
            more.append(settings[0].strip())
        return self.fill_in(first).splitlines(), [self.fill_in(line) for line in more]

    def save(self, line: str, directory: str, reading: Reading) -> None:
        """Runs a command that writes a file, for each server if the file is named after it."""
        of_each = 'HOST' in re.sub(' 2>&1$', '', line).rsplit('>', 1)[1]
        for server in self.cluster.contacts() if of_each else self.cluster.on()[:1]:
            command = line.replace('HOST', server)
            done = self.run('sh', '-c', command, directory=directory)
            is_down = any(server in self.cluster.known_as(member) for member in reading.down)
            if done.returncode and not line.endswith('2>&1') and not (of_each and is_down):
                reading.failed.append(f'{command}: {done.stderr.strip()[-300:]}')

    def read(self, reading: Reading) -> None:
        """Runs the printed commands. Optional ones must fit the others."""
        commands, more = self.printed()
        directory = f'{self.machine.disk}/{len(os.listdir(self.machine.disk))}'
        os.mkdir(directory)
        for line in commands:
            self.save(line, directory, reading)
        for name in sorted(os.listdir(directory)):
            with open(f'{directory}/{name}', errors='replace') as file:
                reading.outputs[name] = file.read()
        if reading.down:
            return
        members = members_in(self.program, list(reading.outputs), directory)[0]
        for number, line in enumerate(more):
            own = f'{directory}/{number}'
            os.mkdir(own)
            self.save(line, own, reading)
            files = [f'{number}/{name}' for name in sorted(os.listdir(own))]
            others = [name for name in reading.outputs if f'{number}/{name}' not in files]
            found, error = members_in(self.program, [*others, *files], directory)
            if not members.items() <= found.items():
                reading.failed.append(f'{line}: with this, the import says {found or error}')

    # ---- connect ----

    def watch(self) -> Explorer:
        # The default, but also if the tools are slow because the machine is busy.
        return Explorer(self.machine, [*self.connect, '--every', '10s'], self.environment(), self.machine.disk)

    def check(self) -> list[str]:
        """What `connect --once` says is down."""
        done = self.run(*self.connect, '--once', '--fail-on', 'never')
        found = re.search(r'^already down: (.*)', done.stdout, re.M)
        if done.returncode and not found:
            return [f'nothing: {done.stderr.strip()[-300:]}']
        return re.split(', | and ', found[1]) if found else []

    # ---- can ----

    def ask_gate(self, reading: Reading) -> None:
        """Asks about a member that is up."""
        cluster = self.cluster
        member = next(member for member in reversed(cluster.members_to_kill()) if member not in reading.down)
        words = [cluster.export, *(cluster.scheme + name for name in cluster.machines),
                 *(f'{word}={value}' for word, value in cluster.words.items())]
        done = self.run('faultline', 'can', 'drain', member, '--connect', ' '.join(words), '--settled', '--pause', '1h',
                        *([] if reading.down else ['--wait', '30s']))
        print(done.stderr, done.stdout, file=sys.stderr)
        is_hearsay = re.search(r"'s view|caught up|applied" if cluster.shows_positions else "'s view", done.stdout)
        if done.returncode not in ((1, 3) if reading.down else (0,)) or (is_hearsay and not reading.down):
            reading.failed.append(f'`can drain {member} --settled` says: {done.stdout or done.stderr[-300:]}')


def look(operator: Operator, explorer: Explorer, down: list[str]) -> Reading:
    """Reads the cluster after members were turned off or on."""
    reading, began, idle = Reading(down), time.monotonic(), play.waited()
    known = {name: member for member in operator.cluster.machines for name in operator.cluster.known_as(member)}
    while time.monotonic() < began + PATIENCE:
        dead = explorer.dead()
        if {known[name] for name in dead if name in known} == set(down):
            reading.shown_s = round(time.monotonic() - began, 1)
            break
    else:
        print(explorer.screen(), file=sys.stderr)
    reading.busy = round((play.waited() - idle) / (time.monotonic() - began), 2)
    if down:
        time.sleep(max(0.0, began + NOTICED + operator.cluster.notices - time.monotonic()))
    operator.read(reading)
    reading.once = operator.check()
    if operator.cluster.asks_members:
        operator.ask_gate(reading)
    return reading


def read(placement: Placement, logs: str) -> None:
    """Prints a line of JSON: what operators see while all members are up, without one, and without the one that leads."""
    player = play.begin(placement, logs, is_read=True)
    cluster = player.cluster
    operator = Operator(cluster, logs)
    explorer = operator.watch()

    def settled() -> None:
        must(cluster.is_whole())

    try:
        while '? help' not in explorer.screen():
            if explorer.process.poll() is not None:
                raise RuntimeError(f'`connect` has ended: {explorer.before}')
        readings = [look(operator, explorer, [])]
        members = cluster.members_to_kill()
        leader = cluster.leader() or members[0]
        for member in [next(m for m in reversed(members) if m != leader), leader]:
            cluster.machines[member].turn_off()
            readings.append(look(operator, explorer, [member]))
            cluster.machines[member].turn_on()
            cluster.start(member)
            retry(settled, 2 * PATIENCE, f'{member} has not caught up')
        readings.append(look(operator, explorer, []))
    finally:
        print(explorer.screen(), explorer.before, file=sys.stderr)
        explorer.end()
    print(json.dumps({'members': {member: sorted(cluster.known_as(member)) for member in members}, 'notices': cluster.notices,
                      'readings': [asdict(reading) for reading in readings]}), flush=True)


if __name__ == '__main__':
    program, path, logs = sys.argv[1:]
    try:
        read(Placement(program, path), logs)
    except Exception as error:
        traceback.print_exc()
        print(json.dumps({'failed': repr(error)}), flush=True)
        sys.exit(1)
