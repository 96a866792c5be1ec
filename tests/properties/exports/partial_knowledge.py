"""Tests that less knowledge never gives more yes, and that whole exports of a healthy cluster get no needless no.

Takes a question to which `can EXPORTS drain ...` says no, weakens or mixes up the exports in one way, and asks again.
FAULTLINE_CASES=40 or 10% sets the number of weakened exports, and FAULTLINE_SEED=7 which ones they are.
"""
import itertools
import json
import os
import random
import tempfile
from collections import defaultdict, namedtuple
from collections.abc import Callable
from functools import partial

from properties.exports.export_mixtures import LAGS, mix, with_lagging_voter
from runner.program import Miss, Program, number_of_cases
from properties.exports.export_samples import Sample, read_samples
from properties.exports.export_weakenings import TOOLS, weaken

USUAL_CASES = 1500
QUESTIONS = 2  # for each weakened export
OPTIONS = {"hdfs": ("--pause", "75s")}  # even a clean shutdown of a datanode pauses its writers


class Cluster:
    """Exports in a directory of their own."""

    def __init__(self, program, system, files):
        self.options = OPTIONS.get(system, ())
        self.program = Program(program.path, tempfile.mkdtemp(dir=program.folder))
        self.program.calls = program.calls
        self.names = list(files)
        for name, text in files.items():
            self.program.write(name, text)

    def drain(self, machines):
        """Returns whether the answer is yes, and the answer."""
        self.program.transcript = ""
        status, out, _ = self.program.run("can", *self.names, "drain", *machines, *self.options,
                                          "--format", "json")
        return status == 0, json.loads(out or "{}")

    def machines_up(self):
        query = "SELECT name FROM domains WHERE id = last AND state = 'up'"
        return self.program.run("sql", *self.names, query, "--format", "csv")[1].splitlines()[1:]

    def refused_questions(self, rng):
        """Returns some questions that get a no, because a shard would stop. Single machines come first."""
        machines = self.machines_up()
        rng.shuffle(machines)
        pairs = list(itertools.combinations(machines, 2))
        questions = [(machine,) for machine in machines] + rng.sample(pairs, min(len(pairs), 4))
        answers = ((question, self.drain(question)[1]) for question in questions)
        refused = (question for question, answer in answers if answer.get("stops") and answer.get("answer") != "unknown")
        return list(itertools.islice(refused, QUESTIONS))


def miss(sample, what, cluster):
    return Miss(f"{sample.name}: {what}\nin {os.path.basename(cluster.program.folder)}\n{cluster.program.transcript[:1500]}")


def check_healthy(program):
    for sample in (sample for sample in read_samples() if sample.healthy):
        cluster = Cluster(program, sample.system, sample.files)
        machines = cluster.machines_up()
        if not machines:
            raise miss(sample, "no machine is up", cluster)
        for machine in machines:
            can, answer = cluster.drain([machine])
            is_primary = answer.get("stops") and any(step["do"] == "hand-over" for step in answer.get("first", ()))
            if not can and not is_primary:
                raise miss(sample, f"a needless no for {machine}", cluster)


def check_lagging(program):
    systems = set()
    for sample in read_samples():
        for files in with_lagging_voter(sample):
            cluster = Cluster(program, sample.system, files)
            allowed = [machine for machine in cluster.machines_up() if cluster.drain([machine])[0]]
            systems.add(sample.system)
            if len(allowed) != 1:
                raise miss(sample, f"with a voter far behind, these get a yes: {allowed}", cluster)
    if systems != set(LAGS):
        raise Miss(f"no voter lags in: {' '.join(sorted(set(LAGS) - systems))}")


def with_file(sample: Sample, name: str, make: Callable[[], str | None]) -> dict[str, str]:
    return {key: text for key, text in {**sample.files, name: make()}.items() if text is not None}


def shuffled_weakenings(samples, rng):
    """Takes turns between systems and ways, because some have thousands of weakenings, and others one."""
    groups = defaultdict(list)
    for sample in samples:
        for way, name, what, make in weaken(sample):
            groups[sample.system, way].append((sample, f"{name} {what}", partial(with_file, sample, name, make)))
        for way, what, make in mix(sample):
            groups[sample.system, way].append((sample, what, make))
    turns = [rng.sample(group, len(group)) for group in groups.values()]
    rng.shuffle(turns)
    return (case for turn in itertools.zip_longest(*turns) for case in turn if case)


def check_weakened(program):
    seed = os.environ.get("FAULTLINE_SEED") or "1"
    questions, systems = {}, set()
    wanted, tried = number_of_cases(USUAL_CASES), 0
    samples = read_samples()[::1 if wanted >= USUAL_CASES else 3]  # finding the questions for a sample takes most of the time
    for sample, what, make in shuffled_weakenings(samples, random.Random(seed)):
        if sample.name not in questions:
            questions[sample.name] = Cluster(program, sample.system, sample.files).refused_questions(random.Random(f"{seed} {sample.name}"))
        if not questions[sample.name]:
            continue
        cluster = Cluster(program, sample.system, make())
        if any(cluster.drain(question)[0] for question in questions[sample.name]):
            raise miss(sample, f"a no becomes a yes if {what}", cluster)
        systems.add(sample.system)
        tried += 1
        if tried == wanted:
            break
    if tried < min(wanted, USUAL_CASES) or (tried >= USUAL_CASES and systems != set(TOOLS)):
        raise Miss(f"too few samples get a no; none of: {' '.join(sorted(set(TOOLS) - systems))}")


Case = namedtuple("Case", "name why check")
CASES = [
    Case("knowledge-weakened", "Less knowledge never gives more yes.", check_weakened),
    Case("knowledge-healthy", "Each machine can be drained, but a primary has to hand over first.", check_healthy),
    Case("knowledge-lagging", "Of three voters, only the one that is far behind may go.", check_lagging),
]
