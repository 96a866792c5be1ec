"""Tests that every option of every command has an effect: an option that is accepted must be read.

The options come from the help of each command. Each is added to the command lines below, with several values, until one
result differs: the exit status, the output, the screen or a file. A new option fails here until a command line shows it.
"""
import fcntl
import os
import pty
import re
import select
import shlex
import shutil
import struct
import subprocess
import termios
from collections.abc import Iterator
from typing import NamedTuple

from runner.program import LIMIT, Miss, Program, Skip

TESTS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
COPIES = {"kafka.yaml": "../topologies/kafka-like.yaml", "shop.yaml": "../topologies/shop.yaml",
          "costs.yaml": "../topologies/what-it-costs.yaml", "odds.yaml": "../topologies/availability-arithmetic.yaml",
          "cassandra.yaml": "../topologies/cassandra-two-datacenters.yaml", "topics.txt": "fixtures/exports-as-files/topics.txt",
          "brokers.txt": "fixtures/exports-as-files/brokers.txt"}
SMALL = """faultline: 1
levels: [az, node]
topology: {a: [n1, n4], b: [n2], c: [n3]}
services:
  db: {system: etcd, survive: [az], replicas: [n1, n2, n4]}
  cache: {system: redis-sentinel, replicas: [n3, n1, n4]}
scenarios:
  one: [kill n2]
"""
APP = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: nginx}]}}
"""
SPREAD = "{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {a: b}}}"
LARGE = "faultline: 1\nlevels: [node]\ntopology: ['n(0..59)']\nservices:\n  db:\n    system: raft\n    survive: [node]\n    shards:\n" + "".join(
    f"      s{a}-{b}: [n{a}, n{b}, n{(a + b) % 20 + 40}]\n" for a in range(20) for b in range(20, 40))
# so many services and shards that answers are shortened
CROWD = ("faultline: 1\nlevels: [az, node]\ntopology: {a: ['n(1..20)'], b: [m1], c: [m2]}\nservices:\n  web: {system: stateless, replicas: [m1, m2]}\n"
         + "".join(f"  s{i}: {{system: single, replicas: [n{i}]}}\n" for i in range(3, 21))
         + "  db:\n    system: raft\n    survive: [az]\n    shards:\n" + "".join(f"      g{i}: [n1, n2, m1]\n" for i in range(45)))
FILES = {
    "crowd.yaml": CROWD, "thin.yaml": CROWD.replace("single", "stateless"),
    "large.yaml": LARGE,
    "app.yaml": APP, "more.yaml": APP.replace("replicas: 2", "replicas: 7"), "broken.yaml": "faultline: 1\nlevls: []\n",
    "spread.yaml": APP.replace("spec: {containers", f"spec: {{topologySpreadConstraints: [{SPREAD}], containers"),
    "small.yaml": SMALL, "other.yaml": SMALL.replace("n2, n4]}", "n2, n3]}"),
    "ignored.yaml": SMALL.replace("  db:", "  # faultline:ignore FL201 FL202 -- accepted\n  db:"),
    "rules.yaml": SMALL + "rules:\n  big: {message: x, sql: \"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n "
                          "WHERE i < 300000) SELECT count(DISTINCT i) FROM n\"}\n",
    "set/.faultline.yaml": "fail-on: never\n", "set/small.yaml": SMALL,
    "racks.csv": "node,rack,row\nbroker-11,r1,x\nbroker-12,r1,x\nbroker-13,r2,y\nbroker-14,r3,y\n",
    "shards.csv": "group,replicas\ng,n1|n2\n", "old.yaml": "",
    "plan.txt": 'Current partition replica assignment\n{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}\n\n'
                'Proposed partition reassignment configuration\n{"partitions": [{"topic": "t", "partition": 0, "replicas": [2, 3]}]}\n',
    "lagging.txt": "Topic: t\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: \n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1\n"
                   "\tTopic: t\tPartition: 1\tLeader: 2\tReplicas: 1,2\tIsr: 1,2\n",
    "bin/kafka-topics.sh": "#!/bin/sh\n[ \"$2\" != slow:9092 ] || sleep 1\necho >>asked; cat topics.txt\n", "bin/kafka-broker-api-versions.sh": "#!/bin/sh\ncat brokers.txt\n",
    "bin/kafka-metadata-quorum.sh": "#!/bin/sh\necho UnsupportedVersionException >&2; exit 1\n",
    "bin/kafka-get-offsets.sh": "#!/bin/sh\nexit 1\n", "bin/kafka-log-dirs.sh": "#!/bin/sh\nexit 1\n",
    "bin/mysql": "#!/bin/sh\nprintf 'MEMBER_HOST\\tMEMBER_STATE\\tMEMBER_ROLE\\nm1\\tONLINE\\tPRIMARY\\nm2\\tONLINE\\tSECONDARY\\n'\n"
                 "[ -e seen ] || printf 'm3\\tONLINE\\tSECONDARY\\n'; touch seen\n",
}
EXPORTS = "topics.txt brokers.txt"
USUAL = "small.yaml", EXPORTS, "kafka.yaml", "broken.yaml", "large.yaml", "crowd.yaml"
SEEN = "connect mysql --once; "         # afterward, the cluster lacks a member
RECORDED = "check small.yaml --record; TERMINAL explore small.yaml --after one; "

# For each command, its arguments. Commands before a ';' prepare the last one, which gets the option.
LINES = {
    "explore": ("TERMINAL small.yaml", f"TERMINAL {EXPORTS}", "TERMINAL app.yaml", "TERMINAL kafka.yaml --after 'kill b05'"),
    "check": (*USUAL, "app.yaml", "small.yaml other.yaml", "ignored.yaml --format sarif", "set/small.yaml", "small.yaml --record",
              "rules.yaml", "app.yaml --if-ours", "check small.yaml --write-baseline known.yaml; small.yaml --baseline known.yaml"),
    "whatif": ("small.yaml kill a then heal n1 --format json", f"{EXPORTS} kill r1", "app.yaml kill zone-5", "kafka.yaml kill b05",
               "small.yaml kill n1 n4"),
    "can": ("small.yaml drain n3", "small.yaml drain n1", "other.yaml drain n1", "other.yaml drain a", f"{EXPORTS} drain broker-11",
            "kafka.yaml kill b05", "kafka.yaml drain b-rack-2 --after 'drain b03'", "drain broker-11 --connect kafka",
            "drain broker-11 --connect 'kafka slow fast'",
            "drain broker-11 -- cat topics.txt", "drain broker-11", SEEN + "drain m2 --connect mysql"),
    "diff": ("other.yaml small.yaml", "more.yaml spread.yaml", "--git HEAD small.yaml", "crowd.yaml thin.yaml"),
    "connect": ("kafka --once", "kafka --once --topology racks.csv", "kafka -o old.yaml", "TERMINAL kafka", SEEN + "mysql --once",
                "kafka slow fast --once"),
    "watch": (f"--once {EXPORTS}", f"--once {EXPORTS} --topology racks.csv", "--once -- cat topics.txt", "TERMINAL -- kafka-topics.sh",
              SEEN + "--once --connect mysql", "--once --connect 'kafka slow fast'", EXPORTS),
    "import": (EXPORTS, f"{EXPORTS} --topology racks.csv", "shards.csv", "lagging.txt", "plan.txt", "app.yaml", "shards.csv -o old.yaml",
               "old.yaml", ""),
    "lesson": ("", "1", "TERMINAL 1", "TERMINAL 1 --present", "e1", "e1 small.yaml", "e1 --grade small.yaml"),
    "odds": ("odds.yaml", "small.yaml --level node", "small.yaml --failures 1 --level node", f"{EXPORTS} --failures 1 --level rack",
             "large.yaml --failures 8 --level node --format json", "kafka.yaml --failures 1"),
    "batches": (*USUAL, "cassandra.yaml --level dc --service sessions", f"{EXPORTS} --level row"),
    "traffic": ("costs.yaml", *USUAL, f"{EXPORTS} --format json"), "latency": ("costs.yaml", *USUAL),
    "revive": ("crowd.yaml --after 'kill a'", "small.yaml --after 'kill a b'", f"{EXPORTS} --after 'kill r1'", *USUAL, "large.yaml --after \"kill 'n(0..45)'\""),
    "replay": (RECORDED + "TERMINAL 1", "TERMINAL explore small.yaml --after one --journal other.db; TERMINAL 1"), "log": (RECORDED, RECORDED + "1"), "trend": ("check small.yaml --record; small.yaml",),
    "render": ("small.yaml", EXPORTS, "app.yaml", "small.yaml --format svg", "kafka.yaml kill b05"),
    "share": ("small.yaml -o page.html", f"{EXPORTS} -o page.html", "app.yaml -o page.html", "-o page.html", "small.yaml", "broken.yaml"),
    "sql": ("small.yaml 'SELECT * FROM domains'", f"{EXPORTS} 'SELECT * FROM domains'", "small.yaml",
            "large.yaml 'SELECT count(*) FROM replicas a, replicas b'", "broken.yaml 'SELECT 1'", "kafka.yaml 'SELECT * FROM findings'"),
    "rules": ("",), "help": ("",), "keys": ("", "TERMINAL"),
}
# Values to try, by the name of an option or by the word for its argument. The help has those of choices.
VALUES = {
    "ACTIONS": ("kill n2", "kill b05", "kill broker-12", "heal"), "SCENARIO": ("one",), "PERCENT": ("90%",), "N": ("1", "3"), "MB": ("1",),
    "TIME": ("1us", "1s", "1h"), "LEVEL": ("az", "node", "rack", "none"), "LEVELS": ("az",), "SERVICE": ("db", "cache"), "NODES": ("2x1", "5x1"),
    "CODES": ("FL2", "FL3", "FL4"), "GLOB": ("orders-0",), "TEXT": ("words",), "WHEN": ("2999-01-01",), "REV": ("HEAD",),
    "--topology": ("racks.csv",), "--journal": ("other.db",), "--output": ("new.html",), "--keep": ("kept", "reads", "data"),
    "--assume": ("redis-sentinel-sentinels",), "--format": ("json", "svg"), "--connect": ("kafka",), "--via": ("false",), "--timeout": ("100ms",),
    "--run": ("cat racks.csv",), "--from": ("etcd",), "NAME=KEY": ("line=row",), "NAME": ("named",), "--per": ("topic",), "--how": ("etcd",),
    "--shard": ("db",), "--size": ("2", "100x30"), "--panel": ("replicas",), "--keys": ("?",), "--lesson": ("1",), "ID": ("1",),
    "--file": ("other.yaml",), "--export": ("exported.yaml",), "AGE": ("1s", "0s"), "--projector": ("SECOND",), "--wait": ("2s",),
    "--every": ("1s",), "--baseline": ("known.yaml",), "--write-baseline": ("known.yaml",),
}
QUIET = 0.3         # seconds without output, after which a screen is complete
REDRAW, LEAVE_SCREEN = b"\x0c", b"\x1b[?1049l"
KEYS = REDRAW, b" ", REDRAW, *[b"\x03"] * 5
WATCHED = 2.5       # seconds for which a cluster is followed


class Result(NamedTuple):
    status: int
    output: bytes
    files: dict[str, bytes]


def play_keys(terminal: int, seconds: float, quiet: float) -> list[tuple[bytes, bytes]]:
    """Types the first key after `seconds` without output, and the others after `quiet`. Returns each key with the reply to it."""
    replies, keys = [(b"", b"")], list(KEYS)
    try:
        while select.select([terminal], [], [], seconds if replies[0][1] else LIMIT)[0] or keys:
            if not select.select([terminal], [], [], 0)[0]:
                replies.append((keys.pop(0), b""))
                os.write(terminal, replies[-1][0])
                seconds = quiet
            elif part := os.read(terminal, 1 << 16):
                replies[-1] = replies[-1][0], replies[-1][1] + part
            else:
                break
    except OSError:     # it has closed the terminal
        pass
    return replies


def settled_output(replies: list[tuple[bytes, bytes]]) -> bytes:
    """Returns the terminal's modes, the redrawn screens, and what is printed at the end.

    The frames between them depend on the speed of the machine, because the explorer draws what is ready.
    """
    everything = b"".join(reply for _, reply in replies)
    modes = sorted(set(re.findall(rb"\x1b\[\?\d+h|\x1b\]\d+;\?", everything)))
    return b"".join([*modes, *(reply for key, reply in replies if key == REDRAW), everything.rpartition(LEAVE_SCREEN)[2]])


def run_in_terminal(words: list[str], folder: str, environment: dict[str, str], quiet: float) -> tuple[int, bytes]:
    """Opens the program, marks what is selected, and quits."""
    ours, theirs = pty.openpty()
    second = pty.openpty()
    fcntl.ioctl(second[1], termios.TIOCSWINSZ, struct.pack("4H", 24, 80, 0, 0))
    words = [os.ttyname(second[1]) if word == "SECOND" else word for word in words]
    process = subprocess.Popen(words, cwd=folder, env={**environment, "TERM": "xterm-256color", "LINES": "24", "COLUMNS": "80"},
                               stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True)
    os.close(theirs)
    screen = settled_output(play_keys(ours, max(WATCHED, quiet) if "--every" in words else quiet, quiet))
    if select.select([second[0]], [], [], 0)[0]:
        screen += b"the second terminal shows something"
    for descriptor in ours, *second:
        os.close(descriptor)
    return process.wait(LIMIT), screen


class Probe:
    """Runs command lines, each on the original files."""

    def __init__(self, program: Program) -> None:
        self.program = program
        self.quiet = QUIET
        self.environment = {**program.environment, "SOURCE_DATE_EPOCH": "1800000000"}
        del self.environment["NO_COLOR"]
        self.folder = os.path.join(program.folder, "files")
        self.write_files()

    def write_files(self) -> None:
        shutil.rmtree(self.folder, ignore_errors=True)
        for name, text in FILES.items():
            os.chmod(self.program.write(f"files/{name}", text), 0o755 if name.startswith("bin/") else 0o644)
        for name, path in COPIES.items():
            shutil.copyfile(os.path.join(TESTS, path), os.path.join(self.folder, name))
        self.original = self.read_files()

    def read_files(self) -> dict[str, bytes]:
        files = dict.fromkeys(os.listdir(self.folder), b"")
        for entry in os.scandir(self.folder):
            if entry.is_file() and ".db" not in entry.name:
                with open(entry, "rb", buffering=0) as file:
                    files[entry.name] = file.read()
        return files

    def run_one(self, words: list[str], folder: str) -> tuple[int, bytes]:
        environment = {**self.environment, "HOME": folder, "FAULTLINE_JOURNAL": f"{folder}/journal.db",
                       "PATH": f"{folder}/bin:{self.environment['PATH']}"}
        command = [self.program.path, *(word for word in words if word != "TERMINAL")]
        if "TERMINAL" in words:
            return run_in_terminal(command, folder, environment, self.quiet)
        inner = Program(self.program.path, folder)
        inner.environment = environment
        status, out, err = inner.spawn(command)
        return status, (out + err).encode(errors="surrogateescape")

    def run(self, command: str, line: str, option: tuple[str, ...] = ()) -> Result:
        *before, last = line.split(";")
        for one in before:
            self.run_one(shlex.split(one), self.folder)
        status, output = self.run_one([command, *option, *shlex.split(last)], self.folder)
        files = self.read_files()
        if files != self.original:
            self.write_files()
        return Result(status, output, files)


def options_of(program: Program, command: str) -> Iterator[tuple[str, list[tuple[str, ...]]]]:
    """Yields each option with the ways to write it."""
    options = re.findall(r"(?m)^  (?:-\w,|   ) (--[\w-]+)(?: ([^\s']+))?(?:  |$)", program.run(command, "--help")[1])
    if ("--help", "") not in options:
        raise Miss("--help isn't among the options, so the layout of the help has changed")
    for name, argument in options:
        choices = argument.split("|") if argument.islower() else ()
        values = choices or VALUES.get(name) or VALUES.get(argument, ())
        if name != "--help" and argument != "text":     # a single choice can't differ
            yield name, [(name, value) for value in values] if argument else [(name,)]


def is_refusal(result: Result) -> bool:
    return result.status == 2 or bool(re.search(rb"--[\w-]+ (has no effect|is ignored)", result.output))


class OptionsCase(NamedTuple):
    name: str
    why: str
    command: str
    is_compared = False     # screens and time limits depend on the speed of the machine

    @property
    def waits(self) -> bool:
        return any("TERMINAL" in line for line in LINES.get(self.command, USUAL))

    def check(self, program: Program) -> None:
        probe, plain = Probe(program), {}
        lines = LINES.get(self.command, USUAL)
        if os.environ.get("NOTUI") and self.waits:
            raise Skip("this build has no explorer")
        if self.command == "share" and b"built without the page" in probe.run("share", "-o page.html").output:
            raise Skip("this build has no page: run make page")

        def has_effect(line: str, option: tuple[str, ...]) -> bool:
            if line not in plain:
                plain[line] = probe.run(self.command, line)
            result = probe.run(self.command, line, option)
            if result == plain[line] or is_refusal(result):
                return False
            return probe.run(self.command, line) == plain[line]     # otherwise, the difference can be chance

        unread = dict(options_of(program, self.command))
        for factor in 1, 1, 2, 4, 8, 16:      # on a busy machine, a screen can be quiet before it is complete
            probe.quiet = factor * QUIET
            plain.clear()
            unread = {name: ways for name, ways in unread.items()
                      if not any(has_effect(line, option) for line in lines if name not in line.split(";")[-1].split() for option in ways)}
        if unread:
            program.transcript = ""     # the help, which would bury the reason
            raise Miss(f"no command line shows an effect of {', '.join(unread)}")


def all_commands() -> list[str]:
    with open(os.path.join(TESTS, "../src/cmd/command_list.c"), encoding="utf-8") as file:
        return re.findall(r"\bDO\((\w+)\)", file.read().partition("#define COMMANDS(DO)")[2])


SWEEP = [OptionsCase(f"options-{command}", "an option that is accepted must be read", command) for command in all_commands()]
