"""`can --settled` says yes exactly if each member has reached the position that any member had a moment ago."""
import json
import random
from typing import Callable, NamedTuple

from runner.command_test import CommandTest
from runner.mock_tools import Reply

J = json.dumps


def patroni(*members, **more):
    rows = [{"name": f"p{n}", "role": role, "state": "running" if role == "leader" else "streaming", "api_url": f"http://10.0.0.{n}:8008/patroni",
             "host": f"10.0.0.{n}", "port": 5432, "timeline": 3, **({} if role == "leader" else {"lag": 0}), **own}
            for n, (role, own) in enumerate(members, 1)]
    return J({"members": rows, "scope": "shop", **more}) + "\n"


THREE = ("leader", {}), ("sync_standby", {}), ("replica", {})


def mongo_conf(third={}):
    return J({"_id": "rs0", "version": 3, "members": [
        {"_id": n, "host": f"m{n}:27017", "arbiterOnly": False, "hidden": False, "priority": 1, "tags": {}, "secondaryDelaySecs": 0, "votes": 1,
         **(third if n == 3 else {})} for n in (1, 2, 3)], "settings": {"getLastErrorDefaults": {"w": 1, "wtimeout": 0}}}) + "\n"


def mongo_status(third="SECONDARY", behind=0):
    return J({"set": "rs0", "myState": 1, "members": [
        {"_id": n, "name": f"m{n}:27017", "health": int("reachable" not in state), "stateStr": state,
         "optime": {"ts": {"$timestamp": {"t": 1770000000 - (behind if n == 3 else 0), "i": 1}}, "t": 2}}
        for n, state in enumerate(("PRIMARY", "SECONDARY", third), 1)], "ok": 1}) + "\n"


MONGO, CONF = "can drain m2 --connect mongodb", Reply("mongosh", "rs.conf", mongo_conf())
PEERS = "Node  ID                                    Address        State     Voter  RaftProtocol  Commit Index  Trails Leader By\n" + "".join(
    f"c{n}    0000000{n}-0000-4000-8000-000000000000  10.0.0.{n}:8300  {s:8}  true   3             900           {t}\n"
    for n, s, t in ((1, "leader", "-"), (2, "follower", "0 commits"), (3, "follower", "0 commits")))


def consul_members(*states):
    return "Node  Address        Status  Type    Build   Protocol  DC   Partition  Segment\n" + "".join(
        f"c{n}    10.0.0.{n}:8301  {s:6}  server  1.21.0  2         dc1  default    <all>\n" for n, s in enumerate(states, 1))


CONFIG = "".join(f"server.{n}=z{n}:2888:3888:participant;0.0.0.0:2181\n" for n in (1, 2, 3)) + "version=100000000\n"
SRVR = "Zookeeper version: 3.9.3-0000000, built on 2024-10-17 23:21 UTC\nLatency min/avg/max: 0/0.0/0\nZxid: 0x100000000\nMode: follower\nNode count: 5\n"
ZK = Reply("zkCli.sh", "config", CONFIG)
MEMBERS = 1, 2, 3


class Source(NamedTuple):
    """Three members, whose lists call all healthy. The first one leads."""
    name: str
    prefix: str                             # of its hosts, before the number
    lists: tuple[Reply, ...]
    answer: Callable[[int, int], Reply]     # of a member at a position
    syncing: tuple[str, str]                # what to replace in the answer of a member that isn't ready

    def run(self, *named: int) -> str:
        hosts = " ".join(f"{self.prefix}{n}" for n in named or MEMBERS)
        return f"can drain {self.prefix}2 --connect '{self.name} {hosts}'"

    def twice(self, member: int, first: int, second: int) -> Reply:
        return self.answer(member, first)._replace(later=self.answer(member, second).out)


def redis_info(n: int, at: int) -> Reply:
    role = "role:master" if n == 1 else f"role:slave\r\nmaster_link_status:up\r\nslave_read_repl_offset:{10**9}\r\nslave_repl_offset:{at}"
    return Reply("redis-cli", f"-h r{n} INFO", f"# Replication\r\n{role}\r\nmaster_repl_offset:{at}\r\n")


def galera_status(n: int, at: int) -> Reply:
    return Reply("mariadb", f"-h g{n} -e SHOW STATUS LIKE 'wsrep%';", f"wsrep_last_committed\t{at}\nwsrep_local_state\t4\n"
                 f"wsrep_local_state_comment\tSynced\nwsrep_cluster_status\tPrimary\nwsrep_node_name\tnode{n}\n")


def patroni_state(n: int, at: int) -> Reply:
    xlog = {"location": at} if n == 1 else {"received_location": at, "replayed_location": at}
    return Reply("curl", f"p{n}:8008/patroni", json.dumps({"state": "running", "xlog": xlog, "patroni": {"version": "4.0.4", "scope": "shop"}}))


def postgres_rows(n: int, at: int, delay: str = "0") -> Reply:
    rows = [f"p1|f|||p{k}|10.0.0.{k}|streaming|async|" for k in (2, 3)] if n == 1 else [f"p{n}|t|p1|streaming|||||"]
    head = "server|pg_is_in_recovery|sender_host|status|application_name|client_addr|state|sync_state|synchronous_standby_names|applied_lsn|apply_delay\n"
    return Reply("psql", f"-h p{n}", head + "".join(f"{row}|3/{at:X}|{delay}\n" for row in rows) + f"({len(rows)} rows)\n")


REDIS_NODES = "".join(f"{str(n) * 40} 10.0.0.{n}:6379@16379 " + ("master - 0 0 1 connected 0-16383\n" if n == 1 else f"slave {'1' * 40} 0 0 1 connected\n")
                      for n in MEMBERS)
REDIS = Source("redis", "r", (Reply("redis-cli", "NODES", REDIS_NODES), *(Reply("redis-cli", f"r{n} CLUSTER MYID", str(n) * 40 + "\n") for n in MEMBERS)),
               redis_info, ("status:up", "status:down"))
GALERA = Source("galera", "g", (
    Reply("mariadb", "wsrep_cluster_members", "node_name\tnode_incoming_address\n" + "".join(f"node{n}\t10.0.0.{n}:3306\n" for n in MEMBERS)),
    Reply("mariadb", "wsrep_cluster_address", "wsrep_cluster_address\tgcomm://10.0.0.1,10.0.0.2,10.0.0.3\n"),
    Reply("mariadb", "SHOW STATUS", "wsrep_incoming_addresses\t10.0.0.1:3306,10.0.0.2:3306,10.0.0.3:3306\nwsrep_cluster_status\tPrimary\n")),
    galera_status, ("Synced", "Joined"))
ZOOKEEPER = Source("zookeeper", "z", (ZK,), lambda n, at: Reply("curl", f"//z{n}:", SRVR.replace("0x100000000", hex((1 << 32) + at))),
                   ("follower", "read-only"))
CONSUL = Source("consul", "c", (Reply("consul", "list-peers", PEERS), Reply("consul", "members", consul_members("alive", "alive", "alive"))),
                lambda n, at: Reply("consul", f"info -http-addr=http://c{n}:", f"raft:\n\tapplied_index = {at}\n\tcommit_index = {at}\n\tstate = Follower\n"),
                ("Follower", "Candidate"))
PATRONI = Source("patroni", "p", (Reply("curl", "/cluster", patroni(*THREE)),), patroni_state, ("running", "starting"))
MONGODB = Source("mongodb", "m", (CONF, Reply("mongosh", "rs.status", mongo_status())),
                 lambda n, at: Reply("mongosh", f"m{n}:27017 --quiet --eval h =", f"me: m{n}:27017\nserves: true\napplied: 69800e80/{at:x}\n"), ("true", "undefined"))
GROUP = "MEMBER_ID\tMEMBER_HOST\tMEMBER_STATE\tMEMBER_ROLE\n" + "".join(f"id-{n}\tm{n}\tONLINE\t{'SECONDARY' if n > 1 else 'PRIMARY'}\n" for n in MEMBERS)
MYSQL = Source("mysql", "m", (Reply("mysql", "SELECT *", GROUP),),
               lambda n, at: Reply("mysql", f"-h m{n} -E", f"     id: id-{n}\n  state: ONLINE\napplied: aaaa-bbbb:1-{at}:1000001\n"), ("ONLINE", "RECOVERING"))
POSTGRES = Source("postgres", "p", (), postgres_rows, ("", ""))


def random_case(s: Source, seed: int) -> CommandTest:
    """Compares the answer with the rule itself."""
    dice = random.Random(f"{s.name} {seed}")
    first = [dice.randint(5000, 5003) for _ in MEMBERS]
    second = [at + dice.choice((0, 1, 2, 40000)) for at in first]
    second[0] = max(second)     # nobody is ahead of the leader for long
    pings = 56 if s is REDIS else 0
    # It is asked a third time, and still lacks what the leader has.
    stands_still = any(now <= before + pings and now < second[0] for before, now in zip(first, second))
    replies = *map(s.twice, MEMBERS, first, second), *s.lists
    lags = min(second) < max(first) or stands_still
    return CommandTest({"name": f"own-{s.name}-random-{seed}", "why": f"positions {first}, then {second}",
                        "tools": [reply._asdict() for reply in replies],
                        "run": s.run() + " --settled", "exit": int(lags), "text": ["(?m)^(no|can't tell):" if lags else "(?m)^yes:"]})


GENERATED = [random_case(source, seed) for source in (REDIS, GALERA, ZOOKEEPER, CONSUL, PATRONI, MONGODB, MYSQL, POSTGRES) for seed in range(4)]
