#!/usr/bin/env python3
"""Compares results and speed with SCRAM, a fault tree analyzer (https://github.com/rakhimov/scram).

    compare-scram.py PROGRAM [SHARDS]       5,000 by default; needs `scram` on the PATH

Both get the same shards of three replicas over 3 regions, 9 zones, 72 racks and 360 nodes: as a placement, and as an
Open-PSA fault tree. Times are medians of alternating runs.
"""
import json
import os
import random
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
import xml.etree.ElementTree as ElementTree

REGIONS, ZONES, RACKS, NODES = 3, 3, 8, 5
DOWN = {"region": 0.0001, "az": 0.0005, "rack": 0.001, "node": 0.01}
RUNS = 5


def write_files(shards):
    numbers = random.Random(5)
    nodes, events = [], {}
    yaml = ["faultline: 1", "levels: [region, az, rack, node]", "topology:"]
    for region in ("r%d" % r for r in range(REGIONS)):
        yaml.append("  %s:" % region)
        for az in ("%sa%d" % (region, a) for a in range(ZONES)):
            yaml.append("    %s:" % az)
            for rack in ("%sk%d" % (az, k) for k in range(RACKS)):
                inside = ["%sn%d" % (rack, n) for n in range(NODES)]
                yaml.append("      %s: [%s]" % (rack, ", ".join(inside)))
                nodes += [(node, rack, az, region) for node in inside]
    yaml += ["domains:"] + ["  %s: {down: %s}" % item for item in DOWN.items()] + ["services:", "  s:", "    groups:"]
    xml = ['<?xml version="1.0"?>', "<opsa-mef>"]
    for shard in range(shards):
        members = numbers.sample(nodes, 3)
        yaml.append("      g%d: [%s]" % (shard, ", ".join(member[0] for member in members)))
        gates = ['<define-gate name="d%d_%d"><or>%s</or></define-gate>' % (
            shard, i, "".join('<basic-event name="%s"/>' % domain for domain in member)) for i, member in enumerate(members)]
        xml.append('<define-fault-tree name="ft%d"><define-gate name="g%d"><atleast min="2">%s</atleast></define-gate>%s'
                   "</define-fault-tree>" % (shard, shard, "".join('<gate name="d%d_%d"/>' % (shard, i) for i in range(3)),
                                             "".join(gates)))
        for member in members:
            events.update(zip(member, (DOWN["node"], DOWN["rack"], DOWN["az"], DOWN["region"])))
    xml += ["<model-data>"] + ['<define-basic-event name="%s"><float value="%s"/></define-basic-event>' % item
                               for item in events.items()] + ["</model-data>", "</opsa-mef>"]
    for name, lines in (("c.yaml", yaml), ("c.xml", xml)):
        with open(name, "w") as file:
            file.write("\n".join(lines) + "\n")


def timed(command, output=None):
    start = time.monotonic()
    with open(output or os.devnull, "w") as file:
        subprocess.run(command, stdout=file, check=True)
    return time.monotonic() - start


def compare(task, scram, faultline, same):
    times = [(timed(["scram", "--bdd", *scram, "c.xml", "-o", "s.xml"]), timed([program, *faultline, "c.yaml"], "f.json"))
             for _ in range(RUNS)]
    theirs, ours = (statistics.median(column) for column in zip(*times))
    with open("f.json") as file:
        result = same(json.load(file), ElementTree.parse("s.xml").getroot())
    print("%-30s SCRAM %.3f s, faultline %.3f s: %.0f times faster; %s" % (task, theirs, ours, theirs / ours, result))


def same_cuts(ours, theirs):
    found = {group["name"]: {frozenset(domain.split("/")[-1] for domain in cut["domains"]) for cut in group["cuts"]}
             for group in ours["groups"]}
    expected = {tree.get("name"): {frozenset(event.get("name") for event in product.iter("basic-event"))
                                   for product in tree.iter("product")} for tree in theirs.iter("sum-of-products")}
    if found != expected:
        sys.exit("the minimal cut sets differ")
    return "the same %s sets" % format(sum(map(len, found.values())), ",")


def same_odds(ours, theirs):
    expected = {tree.get("name"): float(tree.get("probability")) for tree in theirs.iter("sum-of-products")}
    found = {group["name"]: group["writes_down"] for group in ours["groups"]}
    worst = max(abs(found[name] / expected[name] - 1) for name in expected)
    if found.keys() != expected.keys() or worst > 1e-4:
        sys.exit("the probabilities differ by %g" % worst)
    return "equal to %.0e" % worst


if not shutil.which("scram"):
    sys.exit("compare-scram: 'scram' is not on the PATH")
program = os.path.abspath(sys.argv[1])
with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    write_files(int(sys.argv[2]) if sys.argv[2:] else 5000)
    compare("minimal cut sets, 1 or 2", ["--limit-order", "2"], ["cuts", "--failures", "2", "--format", "json"], same_cuts)
    # newer versions take no value here, and would read it as a file
    told = subprocess.run(["scram", "--help"], capture_output=True, text=True).stdout
    probability = ["--probability", "1"] if re.search(r"--probability \[?=?\w", told) else ["--probability"]
    compare("probability of an outage", probability, ["odds", "--format", "json"], same_odds)
