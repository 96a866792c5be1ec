"""What the control plane did in a case, and with its advice. Any program can be judged by it."""
import gzip
import json
import os
from dataclasses import asdict, dataclass, field

from kubernetes import advice, questions
from kubernetes.api import Object
from kubernetes.case import Case, Difference, Observation
from kubernetes.program import Program
from kubernetes.world import World

RECORDED = f'{os.path.dirname(os.path.abspath(__file__))}/recorded.jsonl.gz'


@dataclass
class Trial:
    """Advice that was followed."""
    manifests: list[Object]
    precautions: list[str]
    seen: dict[str, Observation]    # for a "new" and a "running" workload


@dataclass
class Step:
    """One comparison."""
    row: str        # of the table
    title: str
    differences: list[Difference]

    @property
    def direction(self) -> str:
        """The worse one, or "agree"."""
        return min((difference.direction for difference in self.differences), default='agree')


@dataclass
class Record:
    case: Case
    seen: Observation
    trials: list[Trial] = field(default_factory=list)

    @staticmethod
    def parse(content: Object) -> 'Record':
        return Record(Case(**content['case']), content['seen'],
                      [Trial(**trial) for trial in content['trials']])

    def trial_of(self, given: advice.Advice) -> Trial | None:
        return next((trial for trial in self.trials if trial.manifests == given.advised.manifests
                     and trial.precautions == given.precautions), None)

    def judge(self, program: Program) -> tuple[list[Step], list[str]]:
        """Returns the comparisons, and the advice of the program that wasn't tried."""
        case, untried = self.case, []
        steps = [Step(case.question, case.title, questions.judge(program, case, self.seen))]
        for given in [] if 'refused' in self.seen else advice.find(program, case):
            trial = self.trial_of(given)
            if not trial:
                untried.append(f'{case.title}: {given.hint}')
                continue
            for state, after in trial.seen.items():
                found = advice.judge(program, case, self.seen, given, after)
                steps.append(Step(f'advice, {state}', case.title, found))
        return steps, untried


def play(world: World, program: Program, case: Case, known: Record | None = None) -> Record:
    """Plays a case and its advice, except for what is `known` already."""
    record = Record(case, known.seen if known else questions.play(world, case))
    for given in [] if 'refused' in record.seen else advice.find(program, case):
        if record.trial_of(given):
            continue
        trial = known.trial_of(given) if known else None
        record.trials.append(trial or Trial(given.advised.manifests, given.precautions,
                                            advice.play(world, case, given)))
    return record


def load() -> list[Record]:
    with gzip.open(RECORDED, 'rt') as file:
        return [Record.parse(json.loads(line)) for line in file]


def save(records: list[Record]) -> None:
    text = ''.join(json.dumps(asdict(record)) + '\n' for record in records)
    with open(RECORDED, 'wb') as file:
        file.write(gzip.compress(text.encode(), mtime=0))
