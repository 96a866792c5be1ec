#!/usr/bin/env python3
"""Measures how the time of commands grows with services, machines and other parts of the input.

    measure-growth.py [--runs N] [--only PATTERN] PROGRAM PARSE_TIME FILE

Each command runs with an input of a usual size, and with one that is ten times as large. The table
has the processor time of both, their ratio, and the larger one in T: the time that the program
PARSE_TIME prints for FILE. Each time is the shortest of N runs (default: 3), unless the first takes a second.
"""
import argparse
import os
import re
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
import estate_inputs as estates
import growth_inputs as inputs
from processor_time import shortest_seconds

KEYS = "render main.yaml -k <Down>K"
CAN, WHATIF, DIFF = "can main.yaml drain n0", "whatif main.yaml kill az-0", "diff main.yaml new.yaml"
CHECK, SUGGEST, ODDS, BATCHES, WORST, COMPARE, SCREEN = (
    f"{name} main.yaml" for name in ("check", "suggest", "odds", "batches", "worst", "compare", "render"))

HEADROOM = f"{BATCHES} --headroom 1"
FLEET = [CHECK, CAN, SCREEN, WORST, DIFF, BATCHES, HEADROOM]


def every_command(site: str, machine: str) -> list[str]:
    return [CHECK, f"whatif main.yaml kill {site}", f"can main.yaml drain {machine}", BATCHES, WORST, "cuts main.yaml",
            SUGGEST, DIFF, ODDS, COMPARE, f"revive main.yaml kill {site}", KEYS]


# what grows, the function that writes the input, its usual size, and the commands
AXES = [
    ("services with dependencies", inputs.micro, 200,
     [CHECK, CAN, WHATIF, SCREEN, KEYS, WORST, DIFF, COMPARE, SUGGEST, ODDS, BATCHES]),
    ("services that have lost a site", inputs.lost_site, 500, ["revive main.yaml", WHATIF]),
    ("power feeds, each with ten nodes and four databases", inputs.feeds, 50,
     [CHECK, WHATIF, DIFF, SUGGEST, ODDS, BATCHES, HEADROOM]),
    ("racks with paired feeds and switches", inputs.paired_racks, 40, [CHECK]),
    ("racks beside four times as many rackless VMs", inputs.rackless_vms, 40, [CHECK]),
    ("machines of ten services with replication_factor", inputs.factor, 100,
     [CHECK, CAN, SCREEN, KEYS, WORST, DIFF, ODDS, BATCHES]),
    ("the same with more machines", inputs.factor, 4000, FLEET),
    ("machines with three services on all of them", inputs.fleet, 400, FLEET),
    ("the same with more machines", inputs.fleet, 4000, FLEET),
    ("services in a chain of dependencies", inputs.chain, 200, [CHECK, DIFF]),
    ("Kubernetes nodes with 30 pods each, in one line", inputs.pods, 100, ["check nodes.json pods-one-line.json"]),
    ("Kubernetes workloads on half as many nodes", inputs.manifests, 800, ["check --nodes nodes.json main.yaml"]),
    ("OSDs of Ceph", inputs.ceph, 1000, ["check tree.json dump.json pgs.json"]),
    ("nodes of a Redis Cluster that needs many swaps", inputs.redis, 6, [SUGGEST]),
    ("nodes of a Redis Cluster that no move fixes", inputs.redis_in_two_zones, 6, [SUGGEST]),
    ("services on 48 machines, each needed on its node", inputs.sidecars, 3, [CHECK, "cuts main.yaml", WORST, ODDS, COMPARE]),
    ("steps of a scenario with 20,000 shards", inputs.steps, 20, ["render main.yaml -s roll -f animation"]),
    ("microservices with shared databases", estates.microservices, 200, [*every_command("a", "db-a0"), f"{SCREEN} -k Kw"]),
    ("hosts in three datacenters, from tables", estates.on_premises, 500,
     [*every_command("fra", "etcd0.example.com"), f"{BATCHES} --level rack"]),
    ("regions with four cells", estates.cells, 3, every_command("r0a", "r0a-0-db")),
    ("tenants with three services on nine VMs", estates.tenants, 30, every_command("a", "pg0-a")),
]


def write_input(kind, size, parent):
    directory = os.path.join(parent, f"{kind.__name__}-{size}")
    os.makedirs(directory, exist_ok=True)
    os.chdir(directory)
    inputs.write_input(kind, size)
    return directory


def measure(options, parent):
    unit = min(float(subprocess.check_output([options.parse_time, options.file])) for _ in range(options.runs))
    print(f"Growth, in processor time; T is {unit * 1e3:.0f} ms")
    for what, kind, size, commands in AXES:
        commands = [c for c in commands if re.search(options.only, f"{kind.__name__} {c}")]
        if not commands:
            continue
        directories = [write_input(kind, n, parent) for n in (size, 10 * size)]
        print(f"{what:<54}{size:>9,}{10 * size:>12,}   ratio")
        for command in commands:
            usual, large = (shortest_seconds([options.program, *command.split()], d, options.runs) for d in directories)
            print(f"  {command:<52}{usual * 1e3:>6.0f} ms{large * 1e3:>9.0f} ms{large / usual:>8.0f}"
                  f"{large / unit:>8.2f} T", flush=True)


parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("--runs", type=int, default=3)
parser.add_argument("--only", default="", help="regular expression for kind and command: 'micro check'")
for name in ("program", "parse_time", "file"):
    parser.add_argument(name, type=os.path.abspath)
arguments = parser.parse_args()
with tempfile.TemporaryDirectory(prefix="faultline-bench-") as temporary:
    measure(arguments, temporary)
