#!/usr/bin/env python3
"""Measures the commands that search, each against a command that only answers one question about the same input,
or against the same command on an easier input.

    measure-searches.py [--runs N] PROGRAM

Each time is the shortest processor time of N runs (default: 3), unless the first takes a second.
"""
import argparse
import os
import sys
import tempfile

sys.dont_write_bytecode = True
import estate_inputs as estates
import growth_inputs as inputs
from processor_time import shortest_seconds

WHATIF, CAN = "whatif main.yaml kill az-0", "can main.yaml drain n0"
CHECK, SUGGEST, BATCHES = (f"{name} main.yaml" for name in ("check", "suggest", "batches"))
JSON = " --format json"
CUTS, DIFF, LOSE_DC = "cuts main.yaml", "diff main.yaml new.yaml", "whatif main.yaml kill a"
ASSUME = "".join(f" --assume={unknown}" for unknown in estates.DRAFT_UNKNOWNS)

# the input, the function that writes it, its size, the command, the one to compare it with, and its input if that differs
SEARCHES = [
    ("300 services, of which 10 need a move", inputs.red_company, 300, CHECK, WHATIF),
    ("100,000 shards, most of them misplaced", inputs.misplaced, 100000, CHECK, WHATIF),
    ("600 services, of which 20 need a move", inputs.red_company, 600, SUGGEST, SUGGEST + JSON),
    ("an 8+3 pool on 48 hosts", inputs.usual_pool, 12, BATCHES, CAN),
    ("a 17+3 pool on 40 hosts", inputs.wide_pool, 10, BATCHES, CAN),
    ("300 racks with a switch each", inputs.switched_racks, 300, "cuts main.yaml", "whatif main.yaml kill r0"),
    ("local quorums in 12 datacenters", inputs.local_quorums, 12, CHECK + JSON, CHECK),
    ("2,000 partitions, with switches or not", estates.kafka_switches, 2000, CUTS, CUTS, estates.kafka_alone),
    ("the same with paired feeds", estates.kafka_feeds, 2000, CUTS, CUTS, estates.kafka_alone),
    ("90 services with open unknowns", estates.draft, 30, BATCHES, BATCHES + ASSUME),
    ("40 apps, above local quorums or not", estates.tiers, 40, DIFF, DIFF, estates.global_tiers),
    *(("300 services in a local chain", estates.local_chain, 300, command, LOSE_DC)
      for command in (CHECK, SUGGEST, "render main.yaml")),
]


def label_of(command: str) -> str:
    for words, shorter in ((" main.yaml", ""), (" new.yaml", ""), (JSON, " as JSON"), (ASSUME, " --assume")):
        command = command.replace(words, shorter)
    return command


def seconds_on(kind, size: int, words: list[str], runs: int) -> float:
    inputs.write_input(kind, size)
    return shortest_seconds(words, ".", runs)


def measure(program: str, runs: int) -> None:
    print(f"{'Searches, in processor time':<98}ratio")
    for what, kind, size, hard, easy, *easy_kind in SEARCHES:
        search = seconds_on(kind, size, [program, *hard.split()], runs)
        base = seconds_on(easy_kind[0] if easy_kind else kind, size, [program, *easy.split()], runs)
        names = [label_of(hard), label_of(easy)]
        print(f"  {what:<40}{names[0]:<14}{search * 1e3:>6.0f} ms   {names[1]:<18}{base * 1e3:>6.0f} ms"
              f"{search / base:>8.1f}", flush=True)


parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("--runs", type=int, default=3)
parser.add_argument("program", type=os.path.abspath)
arguments = parser.parse_args()
with tempfile.TemporaryDirectory(prefix="faultline-bench-") as temporary:
    os.chdir(temporary)
    measure(arguments.program, arguments.runs)
