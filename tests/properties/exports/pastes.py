"""Filters in the commands above pasted outputs, and the drafts for outputs that can't be checked."""
import re
import textwrap
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from runner.program import Miss, Program, check_text

HERE = Path(__file__).resolve().parent.parent
TOPICS = "kafka-topics.sh --bootstrap-server b1:9092 --describe"
# By the files of a case of tests/fixtures: commands above the first one, with the filter in each.
COMMANDS = {
    "kafka topics.txt": {
        f"$ {TOPICS}": "",
        f"$ {TOPICS} --topic '.*' | sort | tee all.txt": "",
        f"$ {TOPICS} | sed 's/prod/x/' | column -t": "",
        f"$ ps ax | grep kafka\n$ ssh -t b1 {TOPICS}": "",
        f"$ kubectl exec $(kubectl get pods -o name | head -1) -- {TOPICS}": "",
        f"{TOPICS} --topic=orders": "--topic=orders",
        f"ops@b1:~$ {TOPICS} \\\n>   --exclude-internal": "--exclude-internal",
        f"$ {TOPICS} \\\n    --topic orders\nWARNING: old client": "--topic orders",
        f"$ {TOPICS}|head -20\n\n```": "head -20",
        f"$ ssh b1 '{TOPICS} | grep -v __'": "grep -v __",
        f"$ {TOPICS} --topic orders > saved\n$ cat saved": "--topic orders",
        "$ grep orders saved": "grep orders saved",
    },
    "kafka brokers.txt topics.txt": {"$ kafka-broker-api-versions.sh | grep id:": ""},
    "kafka kcat.json": {"$ kcat -b b1 -L -J | jq .": "", "$ kcat -L -J -t orders": "-J -t orders"},
    "elasticsearch shards.txt": {
        "GET _cat/shards?v": "", "GET _cat/shards/_all?v": "",
        "GET /_cat/shards/logs-*?v": "/_cat/shards/logs-*?v",
        "$ curl 'https://ops:secret@es1:9200/_cat/shards/logs'": "_cat/shards/logs",
    },
    "elasticsearch shards.json": {"$ curl es1/_cat/shards | jq 'map(select(.node))'": "map(select(.node))"},
    "ceph pgs.json tree.json dump.json": {"$ ceph pg ls -f json": "", "$ ceph pg ls-by-pool vms -f json": "ls-by-pool vms"},
    "cockroachdb ranges.csv": {"$ cockroach sql -e 'SHOW RANGES FROM TABLE t'": "FROM TABLE t"},
    "consul members.txt": {"$ consul members | grep server": "", "$ consul members -status=alive": "-status=alive"},
    "galera status.txt members.txt": {"$ mariadb -e 'SHOW STATUS' | grep wsrep": ""},
    "glusterfs volumes.txt": {"$ gluster volume info all": "", "# gluster vol info home": "vol info home"},
    "kubernetes pods.json": {"$ kubectl get pods -A -L app -o json": "", "$ kubectl get pods -l app=db -o json": "-l app=db"},
    "kubernetes brokers.yaml": {"$ kubectl get pods --selector=app=db -o yaml": "--selector=app=db"},
    "mysql members.txt": {"mysql> SELECT * FROM replication_group_members LIMIT 3;": "LIMIT 3"},
    "rabbitmq queues.json": {"$ curl q1/api/queues": "", "$ curl http://q1/api/queues/shop": "api/queues/shop"},
    "tikv regions.json stores.json": {"$ pd-ctl region 2>&1": "", "$ pd-ctl region store 1": "region store"},
    "zookeeper zoo.cfg": {"$ grep ^server zoo.cfg": "", "$ tail -3 zoo.cfg": "tail -3 zoo.cfg"},
}
# By the file in pasted/: the product, the replicas of the draft, and the machines that are down.
DRAFTS = {
    "ceph-status": ("Ceph", "h1, h2, h3", ""),
    "ceph-tree": ("Ceph", "h1, h2, h3", "h2"),
    "nodetool": ("Cassandra", "192.0.2.1, 192.0.2.2, 192.0.2.3", "192.0.2.2"),
    "patroni": ("Patroni", "p1, p2", ""),
    "pods": ("Kubernetes", "w1, w2", ""),
    "pvecm": ("Proxmox", "192.0.2.1, 192.0.2.2", ""),
    "pvecm-qdevice": ("Proxmox", "192.0.2.1, {at: Qdevice, role: witness}, unlisted-1", "unlisted-1"),
    "rabbitmq": ("RabbitMQ", "q1, q2, q3", "q2"),
    "repmgr": ("repmgr", "p1, p2", ""),
    "sentinel": ("Sentinel", "192.0.2.1, 192.0.2.2", ""),
}


@dataclass
class FilterCase:
    name: str
    files: str
    why: str = "An output is in doubt exactly if its command leaves out a part of the cluster."

    def check(self, program: Program) -> None:
        kind, first, *others = self.files.split()
        folder = HERE.parent / "fixtures" / f"import-{kind}"
        output = re.sub(r"\A.*\$ .*\n", "", (folder / first).read_text())
        for command, wanted in COMMANDS[self.files].items():
            program.write(first, f"{command}\n{output}")
            status, out, err = program.run("import", first, *(str(folder / name) for name in others))
            check_text(out, ["(?m)^topology:"], [])
            found = re.search("is filtered by '(.*)', so", err)
            if status or (found[1] if found else "") != wanted:
                raise Miss(f"{command!r} has status {status} and the filter {found and found[1]!r}, not {wanted!r}")


@dataclass
class DraftCase:
    name: str
    file: str
    why: str = "The message names the product, and its draft works with the command that it prints."

    def check(self, program: Program) -> None:
        product, replicas, down = DRAFTS[self.file]
        text = (HERE.parent / "fixtures/pasted" / f"{self.file}.txt").read_text()
        command = f"whatif cluster.yaml kill {down}" if down else "check cluster.yaml"
        for pasted in text, text.replace("\n", "\r\n"), f"```\n{text}```\n", textwrap.indent(text, "    "):
            program.write("paste.txt", pasted)
            message = "".join(program.run("check", "paste.txt")[1:])
            check_text(message, [product, re.escape(f"replicas: [{replicas}]"), f"run: faultline {command}\n"], [])
        [draft] = re.findall(r"(?s)draft:\n(.*?)\n +=", message)
        program.write("cluster.yaml", draft.replace("SYSTEM", "raft").replace("COPIES", "3") + "\n")
        check_text("".join(program.run(*command.split())[1:]), ["Service|passed"], [r"error\[FL0"])


class DomainsCase:
    name = "draft-keeps-domains"
    why = "A draft without the racks and datacenters of the paste would hide replicas that fail together."

    def check(self, program: Program) -> None:
        def draft_of(text: str) -> Any:
            message = "".join(program.run("check", program.write("paste.txt", text))[1:])
            check_text(message, [r"error\[FL09"], [])
            found = re.search(r"(?s)draft:\n(.*?)\n +=", message)
            return yaml.safe_load(found[1])["topology"] if found else None

        nodes, servers, osds = ((HERE.parent / f"fixtures/pasted/{name}.txt").read_text() for name in ("nodetool", "repmgr", "ceph-tree"))
        second = nodes.replace("dc1", "dc2").replace("192.0.2.", "b").replace("0a1b", "0a1c")
        for text, topology in (
                (nodes.replace("r3", "r1") + second, {"dc1": {"r1": ["192.0.2.1", "192.0.2.3"], "r2": ["192.0.2.2"]},
                                                      "dc2": {"r1": ["b1"], "r2": ["b2"], "r3": ["b3"]}}),
                (servers.replace("default", "east", 1), {"east": ["p1"], "default": ["p2"]}),
                (osds, ["h1", "h2", "h3"]),
                (osds.replace("root default\n", "root default\n-9  3.0  rack r1\n"), None),
                (osds + "-9  1.0  root ssd\n", None)):
            if draft_of(text) != topology:
                raise Miss(f"the topology of the draft isn't {topology}")


class CopiesCase:
    name = "draft-states-no-guess"
    why = "Effective ownership adds up to the copies of a datacenter. Any other number must be a word that doesn't load."

    def check(self, program: Program) -> None:
        def status(dc: str, shares: str, heading: str = "Owns (effective)") -> str:
            rows = (f"UN  {dc}{n}  1.1 GiB  16  {share}  0a1b2c3d-0000-4000-8000-{ord(dc[0]):010}{n:02}  r1\n"
                    for n, share in enumerate(shares.split()))
            return f"Datacenter: {dc}\n===\nStatus=Up/Down\n--  Address  Load  Tokens  {heading}  Host ID  Rack\n{''.join(rows)}\n"

        single, triple = status("east", "34.2% 32.6% 33.3%"), status("west", "100.0% 100.0% 100.0%")
        for text, copies in (
                (single, "1"), (triple, "3"), (status("east", "66,4% 67,1% 66,5%"), "2"),
                (status("east", "74.1% 76.0% 75.2% 74.7%") + triple, "3"),
                (single + triple, "{east: 1, west: 3}"),
                (status("east", "0.0% 0.0%") + triple, "{east: 0, west: 3}"),
                (status("east", "? ? ?") + triple, "{east: COPIES, west: 3}"),
                (triple.rstrip() + "\n" + triple.splitlines()[-2] + "\n", "3"),
                (status("east", "? ? ?"), "COPIES"), (status("east", "100.0% ? 100.0%"), "COPIES"),
                (status("east", "75.0% 75.0% 75.0%"), "COPIES"), (status("east", "0.0% 0.0%"), "COPIES"),
                (status("east", "34.2% 32.6% 33.3%", "Owns"), "COPIES"),
                ((HERE.parent / "fixtures/pasted/ceph-tree.txt").read_text(), "COPIES")):
            message = "".join(program.run("check", program.write("paste.txt", text))[1:])
            check_text(message, [re.escape(f"replication_factor: {copies}, replicas")], [])
            [draft] = re.findall(r"(?s)draft:\n(.*?)\n +=", message)
            loads = "FL0" not in program.run("check", program.write("cluster.yaml", draft + "\n"), "--format", "json").out
            if loads == ("COPIES" in copies) or loads == ("replace COPIES" in message):
                raise Miss(f"the draft with {copies} {'loads' if loads else 'does not load'}, or has the wrong advice")


CASES = [*(FilterCase("filter-" + "-".join(files.split()[:2]), files) for files in COMMANDS),
         *(DraftCase(f"draft-{file}", file) for file in DRAFTS), DomainsCase(), CopiesCase()]
