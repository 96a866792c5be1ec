"""Cases in which `can` is the gate before a reboot: it reaches the right cluster, and trusts only what it can confirm."""
import json
import os
import time
from typing import NamedTuple, Union

from clusters import AUDIT, BROKERS, HEALTHY, LIST, SILENT, THREE, TOPICS, brokers, etcd_status, patroni
from mock_tools import MockCase, Reply
from program import Miss, Program


class AgeCase(NamedTuple):
    name: str
    why: str
    seconds: int
    age: str            # in the answer, if any

    def check(self, program: Program) -> None:
        written = time.time() - self.seconds
        os.utime(program.write("status.json", etcd_status(1, 2, 3)), (written, written))
        program.write("members.json", LIST.out)
        before, _, after = program.run("can", "members.json", "status.json", "drain", "n1")[1].partition("since status.json was written, ")
        if not before.startswith("yes") or after.partition(" ago")[0] != self.age:
            raise Miss(f"the age in the answer is not {self.age!r}")


CASES: list[Union[MockCase, AgeCase]] = [
    AgeCase("gate-old-files", "the cluster can have changed since", 3 * 3600 + 60, "3 hours"),
    AgeCase("gate-fresh-files", "control for the one before", 60, "")]


def case(name: str, why: str, run: str, status: int, *replies: Reply, text: tuple[str, ...] = (), not_text: tuple[str, ...] = ()) -> None:
    CASES.append(MockCase(f"gate-{name}", why, run, (*replies, *HEALTHY), (status,), text, not_text))


# ---- the way to the cluster ----

ALL_UP = Reply("etcdctl", "endpoint status", etcd_status(1, 2, 3))
ONE_DOWN = Reply("etcdctl", "endpoint status", etcd_status(1, 2), SILENT.format(3, "context deadline exceeded"), 1)
PROD = ONE_DOWN._replace(words="prod:2379 endpoint status"), ALL_UP, LIST
case("options", "the options choose the cluster", "can drain n1 --connect etcd -- --endpoints=prod:2379", 1, *PROD)
case("options-inside", "they can be a part of --connect", "can drain n1 --connect 'etcd -- --endpoints=prod:2379'", 1, *PROD)
case("options-watch", "watch takes them in the same way", "watch --once --connect etcd -- --endpoints=prod:2379", 0, *PROD,
     text=("n3",))
case("other-options", "control for these", "can drain n1 --connect etcd -- --endpoints=test:2379", 0, *PROD)
case("via", "the commands run elsewhere", "can drain n1 --connect etcd --via 'jump prod'", 1,
     Reply("jump", "prod etcdctl member list", LIST.out), ONE_DOWN._replace(tool="jump"))
case("twice", "the first cluster would be dropped", "can drain n1 --connect 'etcd a' --connect 'etcd b'", 2, text=("only once",))
case("idle", "an option without an effect is named", "connect etcd --once --force --survive none", 0, ALL_UP, LIST,
     text=("--force has no effect",))

# ---- optional commands ----

KAFKA = "can drain broker-2 --connect 'kafka k1'", Reply(TOPICS, "", AUDIT), Reply(BROKERS, "", brokers(1, 2, 3))
for name, status, error in (("timeout", 3, "TimeoutException: Call(callName=describeMetadataQuorum) timed out"),
                            ("unsupported", 0, "UnsupportedVersionException: The broker does not support DESCRIBE_QUORUM"),
                            ("forbidden", 0, "ClusterAuthorizationException: Cluster authorization failed.")):
    case(f"optional-{name}", "only a refusal says that there is nothing to see", KAFKA[0], status, *KAFKA[1:],
         Reply("kafka-metadata-quorum.sh", "", "", error + "\n", 1))

# ---- members that are asked themselves ----


def itself(state: str = "running", **xlog: int) -> Reply:
    return Reply("curl", "/patroni", json.dumps({"state": state, "xlog": xlog, "patroni": {"version": "3.0.2", "scope": "db"}}))


def dead(host: str) -> Reply:
    return Reply("curl", f"//{host}:", "", "curl: (7) No route to host\n", 7)


PRIMARY, LISTED = "can drain p1 --connect 'patroni p1 p2 p3'", Reply("curl", "/cluster", patroni(*THREE))
case("confirmed", "each member has answered, so the list is fresh", PRIMARY, 0, itself(), LISTED, not_text=(r"not checked.*\bttl\b",))
case("stale-list", "both standbys are dead, and still listed", PRIMARY, 1, dead("p2"), dead("p3"), itself(), LISTED)
case("not-running", "their Patroni answers, but PostgreSQL has stopped", PRIMARY, 1, itself()._replace(words="p1:8008/patroni"),
     itself("stopped"), LISTED)
case("dropped-contact", "a dead contact that the list has dropped is a member that is down",
     "can drain p2 --connect 'patroni p3 p1 p2' --assume postgres-patroni-sync-etcd", 0,
     dead("p3"), itself(), Reply("curl", "/cluster", patroni(*THREE[:2])), text=("p3",))

case("own-lag", "the lag in the list is up to 10 s old", PRIMARY + " --settled", 1, itself(location=20 << 20)._replace(words="p1:8008/patroni"),
     itself(received_location=9 << 20), LISTED, text=("p3 lacks 11.5 MB",))

HEADINGS = "MEMBER_HOST\tMEMBER_STATE\tMEMBER_ROLE\n"
case("outsider", "a member outside the group knows nothing, and the next one is asked", "can drain m1 --connect 'mysql m1 m2'", 0,
     Reply("mysql", "-h m1", HEADINGS + "m1\tOFFLINE\t\n"), Reply("mysql", "-h m2", HEADINGS + "m2\tONLINE\tPRIMARY\nm3\tONLINE\tSECONDARY\n"))

# ---- waiting ----

case("safe", "control for the next one", "can drain n3 --connect etcd", 0, ONE_DOWN, LIST)
case("unsettled", "the step is safe, but a member is missing", "can drain n3 --connect etcd --settled", 1, ONE_DOWN, LIST,
     text=("hasn't settled", "bring back n3"), not_text=("instead",))
case("settled", "all are up", "can drain n3 --connect etcd --settled", 0, ALL_UP, LIST)
case("wait", "a script reads only the final answer", "can drain n1 --connect etcd --wait 8s --format json", 1, ONE_DOWN, LIST,
     text=(r'\A\{"faultline"', "waiting"), not_text=(r'(?s)"faultline".*"faultline"',))
