"""Exports of whole clusters: what the lab recorded, and some cases for the systems that it doesn't run."""
import glob
import json
import os
import re
from typing import NamedTuple

from runner.program import TESTS
from runner.yaml_files import read_tests


class Sample(NamedTuple):
    system: str
    name: str
    files: dict    # texts by name
    healthy: bool  # all members are up, and each shard has a spare
    other_times: tuple = ()  # the files of the same cluster in other states


# The system, whether it is healthy, and the files in tests/fixtures.
FROM_CASES = (
    ("ceph", True, "import-real-ceph-up", "tree.json dump.json pgs.json"),
    ("ceph", False, "import-real-ceph-host-down", "tree.json dump.json pgs.json"),
    ("cockroachdb", False, "import-cockroachdb-disks", "ranges.csv nodes.csv stores.csv"),
    ("consul", False, "import-consul", "autopilot.json"),
    ("consul", False, "import-consul", "peers.txt members.txt"),
    ("elasticsearch", False, "import-opensearch-outages", "manager-down.json"),
    ("elasticsearch", False, "import-opensearch-outages", "yellow.json"),
    ("etcd", True, "import-real-etcd-up", "members.json status.json"),
    ("etcd", False, "import-real-etcd-leader-down", "members.json status.json"),
    ("foundationdb", False, "import-foundationdb", "double.json"),
    ("galera", True, "import-real-galera-up", "members.txt status.txt"),
    ("kafka", False, "import-kafka-4", "one-down.txt"),
    ("kubernetes", False, "can-incomplete", "nodes.json pods.json"),
    ("minio", False, "import-minio", "info.json"),
    ("minio", False, "import-minio-offline", "one-set.json"),
    ("mysql", False, "import-mysql", "members.txt"),
    ("patroni", False, "import-patroni", "cluster.json"),
    ("postgres", False, "import-postgres", "standbys.txt"),
    ("rabbitmq", False, "import-real-rabbitmq-one-down", "api-queues.json api-nodes.json"),
    ("tikv", False, "import-tikv", "stores.json regions.json members.json ../import-tikv-states/health.json"),
)


def read_text(*path):
    with open(os.path.join(TESTS, *path), encoding="utf-8") as file:
        return file.read()


def read_samples():
    samples = []
    for path in sorted(glob.glob(os.path.join(glob.escape(str(TESTS)), "lab/recorded/connect/*.json"))):
        name = os.path.basename(path)[:-len(".json")]
        readings = json.loads(read_text(path))["readings"][:3]
        for number, reading in enumerate(readings):
            others = tuple(other["outputs"] for other in readings if other is not reading)
            samples.append(Sample(name.split("-")[0], f"{name}-{number}", reading["outputs"], not reading["down"], others))
    for system, healthy, case, names in FROM_CASES:
        files = {os.path.basename(name): read_text("fixtures", case, name) for name in names.split()}
        samples.append(Sample(system, f"{case}-{next(iter(files))}", files, healthy))
    kraft = next(case for case in read_tests(TESTS / "cli/can/exports.yaml") if case.name == "voter-behind-1").keys["files"]
    caught_up = re.sub(r"\t0\t900000\t(\d+)\t-1", r"\t900000\t0\t\1\t\1", kraft.pop("quorum.txt"))
    return [*samples, Sample("kafka", "kraft", {**kraft, "controllers.txt": caught_up}, True)]
