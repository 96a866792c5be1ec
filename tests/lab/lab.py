#!/usr/bin/python3
"""Plays failures on real clusters, and compares each step with `faultline whatif`.

    lab.py [--yes] [--current] [--save] [--random COUNT] [--seed SEED] [SYSTEM...]
    lab.py [--yes] [--current] play FILE [SCENARIO | ACTIONS...]
    lab.py [--random COUNT] [--seed SEED] forecast FILE...
    lab.py [--yes] unseen [SYSTEM...]
    lab.py [--yes] sequences [SYSTEM...]
    lab.py [--yes] [--current] [--save] connect [SYSTEM...]
    lab.py [--yes] [--current] idle [SYSTEM...]
    lab.py [--yes] [--current] [--rounds COUNT] [--seed SEED] [--hosts addresses] restart [SYSTEM...]
    lab.py [--yes] [--save] recover [PRODUCT[/DRILL]...]
    lab.py [--yes] [--save] fix [PRODUCT[/DRILL]...]
    lab.py [--yes] [--save] play kubernetes [CASE...]

docs/dev/lab.md describes it. With --current, the `version` in scenario files is ignored.
"""
import argparse
import json
import os
import random
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass, field
from fractions import Fraction
from typing import Any

import yaml

import connect
import drill_records
import drills
import fix_drill
import fix_records
import fixers
import idle
import judge
import packages
import random_actions
import recordings
import sequence_records
import systems
import unseen
import unseen_queue
from cluster import Cluster
from drill import Drill
from kubernetes import commands as kubernetes
from kubernetes.program import Program
from placement import Placement
from report import Report
from play import waited

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))
BUILT = f'{ROOT}/faultline', f'{ROOT}/build/release/faultline'
PROGRAM = os.path.abspath(os.environ.get('FAULTLINE', next((path for path in BUILT if os.path.exists(path)), BUILT[0])))
LOGS = f'{ROOT}/build/lab'
patience = 300.0        # seconds that the lab waits for an idle machine


def run_apart(script: str, logs: str, *arguments: str) -> Iterator[Any]:
    """Runs a script of this directory in namespaces of its own, and yields what it prints as JSON.

    Everything in them ends with this process, however it ends.
    """
    shutil.rmtree(logs, ignore_errors=True)
    os.makedirs(logs)
    # Other programs on the machine must not make the cluster slow.
    command = ['nice', '-n', '-10', 'setpriv', '--pdeathsig', 'KILL', 'unshare', '--net', '--mount', '--ipc', '--pid', '--fork', '--kill-child',
               '--mount-proc',
               # The first process must reap orphans. Otherwise, programs wait for ended ones, or find their numbers in use.
               'sh', '-c', '"$@"; exit $?', 'sh', sys.executable, f'{HERE}/{script}', PROGRAM, *arguments, logs]
    with open(f'{logs}/play.log', 'w') as log, subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log, text=True,
                                                                stdin=subprocess.DEVNULL) as process:
        assert process.stdout
        for line in process.stdout:
            if line[0] in '[{':
                yield json.loads(line)
    if process.returncode:
        yield {'failed': f'ended with status {process.returncode}'}


@dataclass
class Job:
    """Actions to play on a new cluster, and what came of it."""
    placement: Placement
    actions: str
    name: str
    steps: list[list[dict[str, Any]]] = field(default_factory=list)
    chosen: list[dict[str, Any]] = field(default_factory=list)      # placements that the cluster chose, each with its first step
    failed: str = ''
    played: list[dict[str, Any]] = field(default_factory=list)      # the recording of each time that counts

    @property
    def differs(self) -> bool:
        return bool(self.failed) or any(result['differs'] for step in self.steps for result in step)

    def play(self) -> 'Job':
        self.steps, self.chosen, self.failed = [], [], ''
        base = os.path.splitext(os.path.basename(self.placement.path))[0]
        logs = f'{LOGS}/{base}/{"".join(c if c.isalnum() else "-" for c in self.name)[:80]}'
        for said in run_apart('play.py', logs, self.placement.path, self.actions):
            if isinstance(said, list):
                self.steps.append(said)
            elif 'placement' in said:
                self.chosen.append({'step': len(self.steps), **said})
            else:
                self.failed = self.failed or f'{said["failed"]}; see {os.path.relpath(logs)}/play.log'
        with open(f'{logs}/result.json', 'w') as file:
            json.dump({'file': os.path.basename(self.placement.path), 'actions': self.actions, 'failed': self.failed,
                       **self.recording()}, file)
        return self

    def recording(self) -> dict[str, Any]:
        cluster = systems.cluster_for(self.placement)
        return {'product': f'{cluster.product} {packages.version(cluster.package)}', 'placement': self.placement.content,
                **({'chosen': self.chosen} if self.chosen else {}), 'steps': self.steps}

    def show(self, again: str = '') -> None:
        marks = ''.join('!' if any(result['differs'] for result in step) else '.' for step in self.steps)
        print(f'  {marks + ("x" if self.failed else ""):<8} {os.path.basename(self.placement.path)}: {self.name}{again}',
              flush=True)


def end_at_once() -> None:
    """Lets signals end the lab without waiting for its clusters, which end with this process."""
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, lambda number, _: os._exit(128 + number))


def wait_until_idle() -> None:
    """Waits for a machine that can measure pauses, but not for longer than 'patience' in total."""
    global patience
    while patience > 0:
        before = waited()
        time.sleep(5)
        if waited() - before < 5 * judge.BUSY:
            return
        patience -= 5


def at_once(cluster: type[Cluster]) -> int:
    """The number of clusters that the processors and the memory of this machine can run."""
    with open('/proc/meminfo') as memory:
        available = next(int(line.split()[1]) for line in memory if line.startswith('MemAvailable'))
    return max(1, min(cluster.parallel, int(available / 1e6 / cluster.memory)))


def play_all(jobs: list[Job], parallel: int, report: Report) -> None:
    """Plays jobs side by side. Those that differ without a known reason are played again, alone, and both results count.

    If only pauses differ, and the machine was busy, the lab waits for an idle one, and only the second result needs a reason.
    """
    with ThreadPoolExecutor(parallel) as pool:
        for job in pool.map(Job.play, jobs):
            job.show()
            job.played = [job.recording()]
    for job in jobs:
        if job.failed or not report.explains(job.steps):
            if not job.failed and report.is_late(job.steps):
                wait_until_idle()
                job.played[0]['late'] = True
            job.play().show(' (again, alone)')
            job.played.append(job.recording())


def open_placement(path: str) -> Placement:
    """A placement file. With --current, services have no `version`: the default is the current one."""
    if systems.CURRENT not in os.environ:
        return Placement(PROGRAM, path)
    with open(path) as file:
        content = yaml.safe_load(file)
    for service in content['services'].values():
        service.pop('version', None)
    os.makedirs(f'{LOGS}/current', exist_ok=True)
    own = f'{LOGS}/current/{os.path.basename(path)}'
    with open(own, 'w') as file:
        json.dump(content, file)
    return Placement(PROGRAM, own)


def find(names: list[str]) -> dict[str, type[Cluster]]:
    """The clusters with these names (of files or built-in systems), or all, by file and class."""
    found = {f'{file}.{cluster.__name__}': cluster for file in systems.files() for cluster in systems.clusters(file)
             if not names or {file.replace('_', '-'), *cluster.systems} & {name.replace('_', '-') for name in names}}
    known = {name for file in systems.files() for cluster in systems.clusters(file)
             for name in (file.replace('_', '-'), *cluster.systems)} | {kubernetes.NAME}
    for name in names:
        if name.replace('_', '-') not in known:
            sys.exit(f'The lab has no system "{name}". It has: {", ".join(sorted(known))}.')
    lacking = [name for name, cluster in found.items() if packages.lacks_micromamba(cluster)]
    if lacking and not names:
        products = sorted({found.pop(name).product for name in lacking})
        print(f'Left out: {", ".join(products)}. {packages.GET_MICROMAMBA}')
    return found


def read(cluster: type[Cluster], save: bool) -> list[str]:
    """Reads a cluster as its operators do, and returns what was wrong."""
    system, product = cluster.export, f'{cluster.product} {packages.version(cluster.package)}'
    logs = f'{LOGS}/connect/{system}'
    [said, *_] = run_apart('connect.py', logs, open_placement(f'{HERE}/scenarios/{cluster.example}').path)
    if 'failed' in said:
        return [f'{system}: {said["failed"]}; see {os.path.relpath(logs)}/play.log']
    record = {'product': product, **said}
    wrong = connect.judge(PROGRAM, record)
    print(f'  {"!" if wrong else "."}        connect {system}, and the commands of `import --how {system}`', flush=True)
    if save:
        connect.save(system + '-current' * cluster.is_current, record)
    return [f'{system}: {text}' for text in wrong]


def read_all(options: argparse.Namespace) -> None:
    clusters = [cluster for cluster in find(options.system[1:]).values() if cluster.export]
    packages.install(clusters, options.yes)
    end_at_once()
    with ThreadPoolExecutor(options.parallel or 1) as pool:
        wrong = [text for texts in pool.map(lambda cluster: read(cluster, options.save), clusters) for text in texts]
    sys.exit('\n'.join(wrong) or 0)


def ask_idle_clusters(options: argparse.Namespace) -> None:
    clusters = [cluster for cluster in find(options.system[1:]).values() if cluster.export in idle.FAULTS]
    if not clusters:
        sys.exit(f'That system has no positions to compare. These do: {", ".join(idle.FAULTS)}.')
    packages.install(clusters, options.yes)
    end_at_once()
    passed = []
    for cluster in clusters:
        logs = f'{LOGS}/idle/{cluster.export}'
        [said, *_] = run_apart('idle.py', logs, open_placement(f'{HERE}/scenarios/{cluster.example}').path)
        facts = ', '.join(f'{key}: {value}' for key, value in said.items())
        print(f'{cluster.export} {packages.version(cluster.package)}: {facts}; see {os.path.relpath(logs)}/play.log', flush=True)
        passed.append(said.get('agrees'))
    sys.exit(not all(passed))


def restart(cluster: type[Cluster], seed: int, options: argparse.Namespace) -> bool:
    """Runs the rolling restart of the manual. Returns whether it ended without an outage or a lost write."""
    logs = f'{LOGS}/restart/{cluster.export}-{seed}'
    placement = open_placement(f'{HERE}/scenarios/{cluster.example}')
    [said, *_] = run_apart('rolling.py', logs, placement.path, str(options.rounds), str(seed), options.hosts)
    counts = ', '.join(f'{key.replace("_", " ")}: {value}' for key, value in said.items())
    print(f'{cluster.export} {packages.version(cluster.package)}, seed {seed}: {counts}; see {os.path.relpath(logs)}/play.log', flush=True)
    return 'failed' not in said and said['outages'] == 0 and said['lost_writes'] == 0


def restart_all(options: argparse.Namespace) -> None:
    names = options.system[1:]
    for name in names:
        if not any(cluster.export and cluster.log_ports for cluster in find([name]).values()):
            sys.exit(f'The lab can\'t restart {name}. docs/dev/lab.md lists those that it can.')
    clusters = [cluster for cluster in find(names).values() if cluster.export and cluster.log_ports]
    packages.install(clusters, options.yes)
    if not shutil.which('jq'):
        sys.exit('The script needs jq: run .ci/setup lab')
    end_at_once()
    seed = options.seed if options.seed is not None else random.randrange(10**6)
    with ThreadPoolExecutor(options.parallel or 2 * len(os.sched_getaffinity(0))) as pool:
        passed = list(pool.map(lambda cluster: restart(cluster, seed, options), clusters))
    sys.exit(not all(passed))


def find_drills(products: dict[str, Any], names: list[str]) -> list[tuple[str, Any]]:
    known = [(product, drill) for product, kind in products.items() for drill in kind.drills]
    chosen = []
    for name in names:
        found = [(product, drill) for product, drill in known if name in (product, f'{product}/{drill.name}')]
        if not found:
            sys.exit(f'The lab has no drill "{name}". It has drills for: {", ".join(products)}.')
        chosen += found
    return chosen or known


def recover(product: str, drill: Drill) -> dict[str, Any]:
    logs = f'{LOGS}/recover/{product}/{drill.name}'
    [said, *_] = run_apart('run_drill.py', logs, product, drill.name)
    result = said.get('failed') or f'{said["missing"]} of {said["writes"]} writes missing'
    if not drill_records.has_passed(said, drill.is_control):
        result = f'FAILED: {result}; see {os.path.relpath(logs)}/play.log'
    print(f'{product}/{drill.name}: {result}', flush=True)
    return dict(said)


def recover_all(options: argparse.Namespace) -> None:
    chosen = find_drills(drills.OPERATORS, options.system[1:])
    clusters = {product: drills.OPERATORS[product].cluster_type for product, _ in chosen}
    packages.install(clusters.values(), options.yes)
    end_at_once()
    passed = []
    with ThreadPoolExecutor(options.parallel or 3) as pool:
        running = {pool.submit(recover, product, drill): (product, drill) for product, drill in chosen}
        for done in as_completed(running):
            product, drill = running[done]
            passed.append(drill_records.has_passed(done.result(), drill.is_control))
            if options.save:
                cluster = clusters[product]
                drill_records.save(product, drill.name, f'{cluster.product} {packages.version(cluster.package)}', done.result())
    sys.exit(not all(passed))


def follow_fix(product: str, drill: fix_drill.FixDrill) -> dict[str, Any]:
    logs = f'{LOGS}/fix/{product}/{drill.name}'
    [said, *_] = run_apart('fixing.py', logs, product, drill.name)
    result = ', '.join(f'{key}: {value}' for key, value in said.items() if key not in ('how', 'edits', 'handover'))
    if not fix_drill.has_passed(said, drill.is_control):
        result = f'FAILED: {result}; see {os.path.relpath(logs)}/play.log'
    print(f'{product}/{drill.name}: {result}', flush=True)
    return dict(said)


def follow_all_fixes(options: argparse.Namespace) -> None:
    chosen = find_drills(fixers.FIXERS, options.system[1:])
    packages.install({fixers.FIXERS[product].cluster_type for product, _ in chosen}, options.yes)
    end_at_once()
    passed = []
    with ThreadPoolExecutor(options.parallel or 3) as pool:
        for (product, drill), run in zip(chosen, pool.map(lambda one: follow_fix(*one), chosen)):
            cluster = fixers.FIXERS[product].cluster_type
            passed.append(fix_drill.has_passed(run, drill.is_control))
            if options.save:
                fix_records.save(product, drill.name, {**run, 'version': f'{cluster.product} {packages.version(cluster.package)}'})
    sys.exit(not all(passed))


def kubernetes_lab(options: argparse.Namespace) -> kubernetes.Lab:
    return kubernetes.Lab(Program(PROGRAM), run_apart, f'{LOGS}/{kubernetes.NAME}', options.yes,
                          options.save)


def plays_kubernetes(options: argparse.Namespace) -> bool:
    if options.system:
        return kubernetes.NAME in options.system
    return not options.current and not packages.lacks_micromamba(kubernetes.ControlPlane)


def save(jobs: list[Job]) -> None:
    """Writes what the clusters did, so that it can be judged again. Current versions have files of their own."""
    by_name: dict[str, list[recordings.Recording]] = {}
    for job in jobs:
        name = os.path.basename(job.placement.path).replace('.yaml', '-current' * (systems.CURRENT in os.environ) + '.jsonl')
        by_name.setdefault(name, []).extend(recording for recording in job.played if recording['steps'])
    for name, played in by_name.items():
        recordings.replace(PROGRAM, name, played)
    subprocess.run([f'{HERE}/rejudge.py', PROGRAM, '--save'], stdout=subprocess.DEVNULL)


def forecast_unseen(options: argparse.Namespace) -> None:
    seed = options.seed if options.seed is not None else random.randrange(10**6)
    unseen.retire_older_versions()
    for path in options.system[1:]:
        for actions in unseen.add_forecasts(open_scenarios(path), options.random, seed):
            print(f'{path}: {actions}')


def unseen_jobs(names: list[str]) -> list[Job]:
    """The waiting scenarios of these systems: slow systems first, so that none runs alone at the end."""
    clusters = list(find(names).values())
    ranked = []
    for name, one in unseen.waiting():
        placement = open_scenarios(name.replace('.jsonl', '.yaml'))
        if (cluster := systems.cluster_for(placement)) not in clusters:
            continue
        if placement.content != one['placement']:
            sys.exit(f'{placement.path}: the placement has changed since its forecasts were saved')
        rank = -cluster.longest - cluster.starting
        ranked.append((rank, Job(placement, one['actions'], one['actions'])))
    return [job for _, job in sorted(ranked, key=lambda pair: pair[0])]


def play_unseen(options: argparse.Namespace) -> None:
    """Plays each saved forecast once, and saves the result, whatever it is."""
    def begin(job: Job) -> None:
        time.sleep(2)       # clusters need the most processor time while they start
        unseen.add_start(job.placement, job.actions)

    jobs = unseen_jobs(options.system[1:])
    clusters = [systems.cluster_for(job.placement) for job in jobs]
    packages.install(dict.fromkeys(clusters), options.yes)
    end_at_once()
    shares = [Fraction(1, options.parallel or at_once(cluster)) for cluster in clusters]
    for job in unseen_queue.side_by_side(list(zip(jobs, shares)), begin, Job.play):
        unseen.add_result(job.placement, job.actions, {**job.recording(), 'failed': bool(job.failed)})
        job.show(f' ({job.failed})' * bool(job.failed))
    print(f'Scenarios left to play: {len(list(unseen.waiting()))}')


def play_sequences(options: argparse.Namespace) -> None:
    """Plays each sequence of failures that has a forecast but no result."""
    def placement_of(record: sequence_records.Record) -> Placement:
        return recordings.placement_of(PROGRAM, json.dumps(record['placement']))

    def begin(record: sequence_records.Record) -> None:
        time.sleep(5)       # clusters need the most processor time while they start
        record['starts'] += 1
        sequence_records.save(record)

    def play(record: sequence_records.Record) -> None:
        cluster, logs = systems.cluster_for(placement_of(record)), f'{LOGS}/sequences/{record["name"]}'
        began, before = time.monotonic(), waited()
        [said, *_] = run_apart('sequence_play.py', logs, placement_of(record).path, ' then '.join(record['steps']))
        if 'failed' in said:
            print(f'{record["name"]}: {said["failed"]}; see {os.path.relpath(logs)}/play.log', flush=True)
        else:
            busy = round((waited() - before) / (time.monotonic() - began), 2)
            record.update(said, busy=busy, product=f'{cluster.product} {packages.version(cluster.package)}')

    clusters = list(find(options.system[1:]).values())
    waiting = [(record, cluster) for record in sequence_records.load() if not record['observed']
               if (cluster := systems.cluster_for(placement_of(record))) in clusters]
    packages.install({cluster for _, cluster in waiting}, options.yes)
    end_at_once()
    shares = [(record, Fraction(1, options.parallel or at_once(cluster))) for record, cluster in waiting]
    for record in unseen_queue.side_by_side(shares, begin, play):
        sequence_records.save(record)
        print(sequence_records.describe(record, record['forecasts'][recordings.MEASURED]), flush=True)
    sys.exit(not all(record['observed'] for record, _ in waiting))


def compare(options: argparse.Namespace) -> None:
    clusters = find(options.system)
    packages.install(clusters.values(), options.yes)
    end_at_once()
    seed = options.seed if options.seed is not None else random.randrange(10**6)
    print(f'random scenarios: {options.random} for each file, seed {seed}\n'
          'a sign for each step: . agrees, ! differs')
    report = Report()
    placements = [open_placement(f'{HERE}/scenarios/{file}') for file in sorted(os.listdir(f'{HERE}/scenarios'))]
    failed, misread = [], []
    for cluster in clusters.values():
        product = f'{cluster.product} {packages.version(cluster.package)}'
        jobs = []
        for placement in placements:
            if systems.find_cluster(placement) is cluster:
                jobs += [Job(placement, placement.actions(name), name) for name in placement.scenarios]
                count = 0 if 'x-throttle' in placement.extra else options.random     # a slow link is no partition
                jobs += [Job(placement, actions, actions) for actions in
                         random_actions.make(placement, count, f'{seed} {os.path.basename(placement.path)}')]
        began = time.monotonic()
        print(f'\n{product}: {len(jobs)} scenarios', flush=True)
        play_all(jobs, options.parallel or at_once(cluster), report)
        if cluster.export:
            misread += read(cluster, options.save)
        print(f'  {time.monotonic() - began:.0f} s')
        for job in jobs:
            for recording in job.played:
                report.count(os.path.basename(job.placement.path), recording)
            if job.failed:
                failed.append(f'{os.path.basename(job.placement.path)}: {job.name}: {job.failed}')
        if options.save:
            save(jobs)      # after each system, because all of them take long
    if clusters:
        print('\n' + report.table())
    if report.optimistic:
        print('\nSteps in which the cluster did worse than the program said:')
        print('\n'.join(report.optimistic))
    if report.differences:
        print('\nDifferences without a known reason, with the command that repeats them:')
        print('\n'.join(report.list_differences()))
    if failed:
        print('\nNot played to the end:\n' + '\n'.join(failed))
    if misread:
        print('\nWrong in `connect`, or in the commands of `import --how`:\n' + '\n'.join(misread))
    is_wrong = plays_kubernetes(options) and kubernetes_lab(options).compare(seed, options.random)
    sys.exit(bool(report.differences or failed or misread or is_wrong))


def show(result: dict[str, Any]) -> None:
    def word(works: bool) -> str:
        return 'yes' if works else 'no'

    def pause(seconds: float | None) -> str:
        return 'no end of the pause' if seconds is None else f'pause {seconds:g} s'

    forecast = result['forecast']
    kinds = [kind + ' (optimistic)' * judge.is_optimistic(kind, result, forecast)
             for kind in result['differs']]
    lost = 'not known' if result['lost'] is None else f'{result["lost"]} of {result["acknowledged"]}'
    print(f'{result["shard"]}: {result["actions"]}\n'
          f'  cluster: writes {word(result["writes"])}, reads {word(result["reads"])}, {pause(result["pause"])}, '
          f'lost writes: {lost}, leader: {result["leader"] or "none"}\n'
          f'  program: writes {forecast["writes"]}, reads {forecast["reads"]}, {pause(forecast["rto_s"])}, '
          f'data {forecast["data"]}, leader: {forecast["leader"] or "none"}\n'
          + (f'  a write takes {result["delay_ms"]:g} ms longer; program: {forecast["longer_ms"]:g} ms\n'
             if result['delay_ms'] is not None else '') +
          f'  {"differs: " + ", ".join(kinds) if kinds else "agrees"}'
          + (f' ({result["error"]})' if result['error'] else ''))


def open_scenarios(path: str) -> Placement:
    """A file with this path, or with this name in scenarios/."""
    if not os.path.exists(path) and not os.path.exists(f'{HERE}/scenarios/{path}'):
        sys.exit(f'{path}: there is no such file, and none in tests/lab/scenarios. It has: {", ".join(sorted(os.listdir(f"{HERE}/scenarios")))}')
    return open_placement(path if os.path.exists(path) else f'{HERE}/scenarios/{path}')


def play_one(path: str, name: str, yes: bool) -> None:
    """Plays a scenario or actions, or without a name all scenarios of the file."""
    placement = open_scenarios(path)
    packages.install([systems.cluster_for(placement)], yes)
    end_at_once()
    differs = False
    for name in [name] if name else placement.scenarios:
        job = Job(placement, placement.actions(name) if name in placement.scenarios else name, name).play()
        for step in job.steps:
            for result in step:
                show(result)
        if job.failed:
            sys.exit(job.failed)
        differs |= job.differs
    sys.exit(differs)


def main() -> None:
    parser = argparse.ArgumentParser(description='Plays failures on real clusters, and compares each step with the program.')
    parser.add_argument('system', nargs='*', help='such as etcd or redis (default: all); or "play FILE [SCENARIO | ACTIONS]", or "connect [SYSTEM...]", or "idle [SYSTEM...]", or "restart [SYSTEM...]", or "recover [SYSTEM...]", or "fix [SYSTEM...]", or "forecast FILE...", or "unseen [SYSTEM...]", or "sequences [SYSTEM...]"')
    parser.add_argument('--yes', action='store_true', help='install missing packages without asking')
    parser.add_argument('--save', action='store_true', help='save the result for `faultline systems`')
    parser.add_argument('--random', type=int, default=2, metavar='COUNT', help='random scenarios for each file (default: 2)')
    parser.add_argument('--rounds', type=int, default=3, metavar='COUNT', help='rolling restarts of each cluster (default: 3)')
    parser.add_argument('--hosts', choices=['names', 'addresses'], default='names', help='what a rolling restart calls the machines (default: names)')
    parser.add_argument('--parallel', type=int, metavar='COUNT', help='clusters at once (default: what two processors can run)')
    parser.add_argument('--seed', type=int, help='repeats random scenarios')
    parser.add_argument('--current', action='store_true', help='play current versions instead of those in Debian, where the lab has both')
    options = parser.parse_args()
    if options.current:
        os.environ.update({systems.CURRENT: '1', 'PATH': f'{packages.PROGRAMS}:{os.environ["PATH"]}'})
    if os.geteuid():
        sys.exit('The lab needs root, because each member runs in a network namespace of its own: sudo make lab')
    if not os.access(PROGRAM, os.X_OK):
        sys.exit('The program is missing: run make first, or set FAULTLINE')
    if options.system[:2] == ['play', kubernetes.NAME]:
        end_at_once()
        sys.exit(kubernetes_lab(options).repeat(options.system[2:]))
    elif options.system[:1] == ['play'] and options.system[1:]:
        play_one(options.system[1], ' '.join(options.system[2:]), options.yes)
    elif options.system[:1] == ['forecast']:
        forecast_unseen(options)
    elif options.system[:1] == ['unseen']:
        play_unseen(options)
    elif options.system[:1] == ['sequences']:
        play_sequences(options)
    elif options.system[:1] == ['connect']:
        read_all(options)
    elif options.system[:1] == ['idle']:
        ask_idle_clusters(options)
    elif options.system[:1] == ['restart']:
        restart_all(options)
    elif options.system[:1] == ['recover']:
        recover_all(options)
    elif options.system[:1] == ['fix']:
        follow_all_fixes(options)
    else:
        compare(options)


if __name__ == '__main__':
    main()
