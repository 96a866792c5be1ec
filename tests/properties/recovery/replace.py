"""`replace` wipes what still runs, and sessions that were saved before it did keep their results."""
import collections
import gzip
import json
import os
import random
from pathlib import Path
from typing import Any

from properties.reports.level_table import FILE, NODES, SITES, random_placement
from runner.program import Miss, Program, seeds
from runner.terminal import run_on_terminal

JOURNALS = Path(__file__).parent.parent.parent / "compat/journals"
JOURNAL = ("--journal", "journal.db")
PLACES = [*SITES, *NODES, "feed"]


def ask(program: Program, *arguments: str) -> Any:
    return json.loads(program.run(*arguments, "--format", "json")[1])


class SameAsKill:
    why = "Replacing a place that runs, wholly or in part, is the same as killing and replacing it."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"replace-kills-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        program.write(FILE, random_placement(rng))
        place, other = rng.sample(PLACES, 2)
        before = rng.choice(["", *(f"{verb} {other} then " for verb in ("kill", "drain")), "stop a then "])
        for after in "", " then heal":
            alone, killed = (ask(program, "whatif", FILE, f"{before}{kill}replace {place}{after}")["groups"]
                             for kill in ("", f"kill {place} and "))
            if alone != killed:
                raise Miss("the results differ")


def saved_results(session: Any) -> list[Any]:
    return [(+collections.Counter(step["status"]), +collections.Counter(step["data"]), step["rto_s"])
            for step in session["steps"] if not step["undone"]]


def whatif_results(program: Program, *arguments: str) -> list[Any]:
    results = []
    for step in ask(program, "whatif", *arguments)["steps"]:
        status, data, times = ([shard[key] for shard in step["groups"]] for key in ("status", "data", "rto_s"))
        results.append((collections.Counter(status), collections.Counter(data), None if None in times else max(times)))
    return results


class SavedSession:
    """Both journals have the same actions. Release 0.3.0 wrote the one of version 7."""

    why = "The command in `log`, the exported scenario and `replay` all give the results that were saved."
    SESSIONS = 6

    def __init__(self, journal: str, number: int) -> None:
        self.journal, self.number = journal, str(number)
        self.name = f"replace-in-journal-{journal}-{number}"

    def check(self, program: Program) -> None:
        Path(program.folder, JOURNAL[1]).write_bytes(gzip.decompress((JOURNALS / f"{self.journal}.db.gz").read_bytes()))
        session = ask(program, "log", self.number, *JOURNAL)
        saved = saved_results(session)
        program.write(FILE, program.run("log", self.number, "--source", *JOURNAL)[1] +
                      program.run("log", self.number, "--export", "-", *JOURNAL)[1])
        for steps in session["actions"], f"exploration-{self.number}":
            if whatif_results(program, FILE, steps, "--steps") != saved:
                raise Miss(f"'{steps}' has other results")
        if os.environ.get("NOTUI"):
            return
        # a new step saves the replayed ones again, with today's results
        run_on_terminal(program, 80, "replay", self.number, *JOURNAL, prompt="Timeline",
                        keys="]" * len(saved) + ":kill d\r:quit\r")
        if saved_results(ask(program, "log", str(self.SESSIONS + 1), *JOURNAL))[:-1] != saved:
            raise Miss("the replay has other results")


CASES = [SavedSession(journal, number + 1) for journal in ("version-7-replace", "version-8") for number in range(SavedSession.SESSIONS)]
GENERATED = [*map(SameAsKill, seeds(40))]
