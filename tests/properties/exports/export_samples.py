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


# The formats and variants that the samples above lack: a directory in tests/fixtures without "import-", and its files.
OTHER_FORMATS = """
    cassandra ring.txt keyspaces.txt
    cassandra describering-orders.txt status.txt
    cassandra-states ring.txt schema.txt
    cassandra-states wrapped-ring.txt schema.txt
    ceph-rules crushmap.txt dump.json pgs.json
    ceph-disks tree.json pools.json pgs.json df.txt
    as-pasted ceph-osd-df-tree-as-text-df.txt ceph-osd-df-tree-as-text-pgs.json
    cockroachdb ranges.csv nodes.txt
    cockroachdb-formats records.txt nodes.json
    cockroachdb-formats ranges.tsv nodes.json
    consul members.txt
    consul vault.txt
    consul-tables detailed.txt
    consul-tables grep.txt
    consul-tables nomad.txt
    consul-tables paris-peers.txt wan.txt
    csv copies.csv machines.csv
    csv wide.csv paths.csv
    csv roles.csv
    one-file tables.csv
    damaged topics.txt
    damaged shards.txt nodes.txt
    damaged ring.txt status.txt keyspaces.txt
    damaged ranges.csv crdb-nodes.csv
    damaged queues.txt
    damaged group.txt
    damaged standbys.tsv ../import-real-etcd-up/members.json ../import-real-etcd-up/status.json
    damaged standbys.txt ../import-real-etcd-up/members.json ../import-real-etcd-up/status.json
    as-pasted es-shards-below-a-request-without-headings.txt
    elasticsearch shards.txt
    outages shards.txt
    elasticsearch-tables reason.txt nodes.txt attributes.txt
    elasticsearch-tables spaces.txt
    elasticsearch-tables collapsed.txt nodes-unheaded.txt
    elasticsearch-disks shards.json attributes.json table.txt
    opensearch-outages yellow-shards.txt yellow-nodes.txt
    real-etcd-leader-down members.simple status.simple
    real-etcd-leader-down members.table status.table
    real-etcd-leader-down members.fields status.fields
    real-etcd-unstarted members.simple status.simple
    etcd-status version-2.txt health.txt
    etcd-down members.json health-table.txt
    etcd-down members.json health-version-2.txt
    galera view.txt
    galera membership.txt status.txt
    galera-down members.txt status.txt
    real-galera-up members-all-vertical.txt status-vertical.txt
    one-file galera.txt
    glusterfs volumes.txt peers.txt
    hdfs blocks.txt report.txt
    hdfs coded.txt tree.txt rest.csv
    join shards.txt ../import-kubernetes-tables/pods-wide.txt ../import-kubernetes-tables/nodes-zones.txt ../import-kubernetes-tables/rest.csv
    kafka topics.txt old.txt brokers.txt quorum.txt rest.csv
    kafka-4 two-down.txt two-down-brokers.txt replication.txt
    kafka-down adding.txt
    kafka-down kcat.txt
    kubernetes-tables sets.txt ../import-kafka/topics.txt
    mysql tabs.txt
    leaderless mysql.txt
    mysql-shell spaces.txt
    mysql-shell unheaded.txt
    mysql-shell vertical.txt
    netbox members.json devices.json devices.csv rest.csv
    patroni table.txt
    patroni list.yaml
    patroni-tables topology.txt
    patroni-tables spaces.txt
    real-patroni-primary-down list.tsv
    postgres elm-1.txt
    postgres standbys.txt receiver.txt
    real-patroni-up pg_stat_replication-x.txt
    rabbitmq table.txt vhosts.txt
    rabbitmq-nodes pretty.txt status.txt
    real-rabbitmq-one-down list_queues.csv
    redis nodes.txt
    real-redis-primary-down masters-n2.txt
    redis-down check.txt
    redis-sentinel masters.txt carts.txt sessions.txt
    real-zookeeper-up conf-n1.txt conf-n2.txt conf-n3.txt conf-n4.txt
    zookeeper zoo.cfg replies.txt
"""


def read_other_formats() -> dict[str, dict[str, str]]:
    """Returns the texts of each sample by the names of their files."""
    rows = (line.split() for line in OTHER_FORMATS.strip().splitlines())
    return {f"{case}-{names[0]}": {os.path.basename(name): read_text("fixtures", f"import-{case}", name) for name in names}
            for case, *names in rows}
