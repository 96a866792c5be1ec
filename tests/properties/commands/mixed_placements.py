"""Generates placement files that combine features, and actions, keys and typos for them."""
import collections
import json
import re

import yaml

LEVELS = [["site", "rack", "node"], ["region", "az", "node"], ["region", "az", "dc", "rack", "node"], ["rack", "node"],
          ["region", "zone"], ["site", "rack", "host", "vm"], ["region", "zone", "rack", "node"], ["zone"],
          ["continent", "region", "az", "dc", "hall", "row", "rack", "chassis", "host", "vm"]]
COMMON = """stateless stateless single primary-standby primary-standby sync-standby raft raft etcd stretch-cluster multi-master
erasure-code kafka ceph ceph-ec patroni mongodb galera cassandra redis-sentinel vm-cluster load-balancer""".split()
OTHERS = """regional-service active-active active-passive anycast aurora aurora-global aurora-instances azure-sql backup bookkeeper
ceph-stretch clickhouse-replicated cloud-load-balancer cloud-sql cloudnative-pg cockroachdb consul consul-wan control-plane drbd
dynamodb-mrsc elasticache elasticsearch elasticsearch-masters foundationdb-three-data-hall garage glusterfs hbase hdfs hdfs-ec
hdfs-namenodes kafka-acks1 kafka-msk kafka-observers keepalived kraft longhorn minio mirrormaker mysql-group-replication
mysql-semisync nats-jetstream nomad opensearch pacemaker patroni-standby-cluster postgres-patroni-quorum postgres-patroni-strict
postgres-sync powerdns proxmox-ha rabbitmq-quorum rds-multi-az redis-cluster redis-sentinels repmgr route53 s3 s3-crr scylladb
seaweedfs serverless spanner sqlserver-ag tidb-dr-auto-sync tikv two-phase-commit vault vsphere-ha yugabytedb zookeeper
zookeeper-hierarchical external""".split()
POOLED = "kafka ceph cassandra hdfs elasticsearch cockroachdb tikv longhorn garage rabbitmq-quorum redis-cluster".split()
JOBS = "orders-db-prod orders-db-prod mail-relay k8s-worker-prod".split()
ROLES = "backup backup standby standby witness arbiter learner follower".split()
MODES = "pass pass down down read-only freeze start no-new-members optional".split()
TIMES = "0s 5s 30s 5m 1h 8h 24h".split()
GESTURES = """K K D X Z R T A u ] [ <Right> <Right> <Left> <Down> <Down> e c <Enter> <Esc> <Tab> <Space> <PgUp> <End> t P p 4<Up>b
4<Up>= 7 S<Enter> <Down>M<Right><Enter> <Down>+<Enter> <Down><Del><Enter> <Down><Right>L W<Enter> w<Enter> d<Enter> o<Enter>
r E<Esc> m 1 2 3 5 6""".split()


class Placement:
    """A random file, in `doc`. Some of its services can be invalid."""

    def __init__(self, r):
        self.r, self.levels = r, r.choice(LEVELS)
        self.named = collections.defaultdict(list)
        self.is_uneven, self.is_large = self.chance(.5), self.chance(.12)
        self.has_long_names = self.chance(.3)
        self.doc = {"faultline": 1, "levels": self.levels, "topology": self.branch(0)}
        self.domains = [d for level in self.levels for d in self.named[level]]
        self.machines = self.named[self.levels[-1]] or self.domains
        self.used_levels = [level for level in self.levels if self.named[level]]
        self.shared, self.services = {}, {}
        self.add_shared()
        self.add_attributes()
        for name in r.sample("db app store queue dns files cache auth".split(), r.choice([1, 1, 2, 2, 2, 2, 3, 3, 4])):
            self.services[name] = self.service(name)
        self.doc["services"] = self.services
        if self.chance(.3):
            self.doc["scenarios"] = {"drill": ["kill " + r.choice(self.domains), {"do": "heal", "say": "Back."}]}
        if self.chance(.1):
            self.doc["doubts"] = {"d1": {"text": "not known", "machines": self.some(self.machines, 3), **r.choice(
                [{"reading": "state"}, {"reading": "more"}, {"reading": "location", "level": self.level()}])}}
        self.is_split = self.chance(.25)

    def chance(self, p):
        return self.r.random() < p

    def some(self, items, most):
        return self.r.sample(list(items), min(len(items), self.r.randint(1, most)))

    def level(self):
        return self.r.choice(self.used_levels + ["shared"] * bool(self.shared))

    def name(self, level):
        number = len(self.named[level]) + 1
        if self.has_long_names and level == self.levels[-1]:
            self.named[level].append(f"{JOBS[number % len(JOBS)]}-{number:02}.example.net")
        else:
            self.named[level].append(f"{level}-{number}")
        return self.named[level][-1]

    def branch(self, depth):
        r, last = self.r, len(self.levels) - 1
        if depth == last:
            many = self.is_large and len(self.named[self.levels[last]]) < 70
            return [self.name(self.levels[last]) for _ in range(r.randint(8, 30) if many else r.randint(1, 3) + 2 * (not last))]
        children = {}
        for _ in range(r.choice([1, 2, 2, 3, 3, 4] if not depth else [1, 2, 3] if last < 3 else [1, 1, 2] if last < 5 else [1] * 6 + [2])):
            odd = self.is_uneven and self.named[self.levels[last]] and self.chance(.35)
            name = "unknown" if odd and "unknown" not in children and self.chance(.15) else self.name(self.levels[depth])
            children[name] = [] if odd and self.chance(.3) else self.branch(r.randint(depth + 1, last) if odd else depth + 1)
        return children

    def add_shared(self):
        for i in range(self.r.choice([0, 0, 0, 1, 1, 2, 3, 6])):
            pool = self.named[self.r.choice(self.used_levels)] if self.chance(.7) else self.domains
            kind = self.r.choice([{"kind": "power"}, {"kind": "network", "effect": "apart"}, {}])
            members = self.some(pool, 4)
            self.shared[f"feed-{i}a"] = {**kind, "members": members}
            if self.chance(.55):
                self.shared[f"feed-{i}b"] = {**kind, "members": list(members) if self.chance(.5) else self.some(pool, 4),
                                             "paired_with": f"feed-{i}a"}
        if self.shared:
            self.doc["shared"] = self.shared

    def add_attributes(self):
        if self.chance(.4):
            self.doc["domains"] = {level: {"mtbf": "2y", "mttr": "4h"} for level in self.some(self.used_levels, 3)}
            if self.chance(.5):
                self.doc["domains"][self.used_levels[-1]] = self.r.choice([{"capacity": "1TB"}, {"load": "60%"}, {"max_load": "100/s"}, {"down": 0.01}])
        top = self.named[self.levels[0]]
        if len(top) > 1 and self.chance(.2):
            self.doc["links"] = [{"between": top[:2], "rtt": "20ms", "bandwidth": "1Gbps"}]

    def replicas(self, n, with_roles):
        r = self.r
        pool = self.machines if self.chance(.75) else r.choice([self.domains, self.named[r.choice(self.used_levels)]])
        places = r.choices(pool, k=n) if self.chance(.07) else pool[:n] if self.chance(.25) else r.sample(pool, min(n, len(pool)))
        for i in range(1, len(places)):
            if with_roles and self.chance(.35):
                places[i] = {"at": r.choice(self.domains) if self.chance(.2) else places[i], "role": r.choice(ROLES)}
                key = {"backup": "every", "standby": "lag"}.get(places[i]["role"])
                if key and self.chance(.5):
                    places[i][key] = r.choice(TIMES[1:])
        return places

    def failure(self):
        return self.r.choice(["{}"] * 12 + ["2 {}", "2 {}", "{} + {}", "{} then {}", "{} then repair then {}"]).format(self.level(), self.level())

    def service(self, name):
        r = self.r
        s = {"system": r.choice(COMMON if self.chance(.6) else OTHERS)}
        if s["system"] == "external":
            return s
        n = r.choice([9, 16, 17, 31, 32, 33, 63, 64, 65, 70] if self.is_large and self.chance(.5) else [1, 2, 2, 3, 3, 3, 4, 5, 6, 7])
        with_roles = self.chance(.45)
        if self.chance(.15):
            s["shards"] = {f"{name}-s{i}": self.replicas(max(1, n - r.randint(0, 1)), with_roles) for i in range(r.randint(1, 4))}
        elif self.chance(.07):
            s["shards"] = {"generate": {"count": r.choice([2, 9, 70]), "replicas": min(n, 5, len(self.machines)),
                                        "method": r.choice(["random", "copyset", "round-robin"])}}
        else:
            s["replicas"] = self.replicas(n, with_roles)
            if s["system"] in POOLED and self.chance(.6):
                s["replication_factor"] = r.randint(1, min(4, len(s["replicas"])))
            if s["system"] in ("erasure-code", "ceph-ec") and len(s["replicas"]) > 2:
                s["k"], s["m"] = r.randint(1, len(s["replicas"]) - 2), r.randint(1, 2)
        failures = list(dict.fromkeys(self.failure() for _ in range(r.choice([1, 1, 2]))))
        if self.chance(.7):
            s["survive"] = failures if self.chance(.8) else {k: list(failures) for k in self.some(["writes", "reads", "data"], 2)}
            for key in ("rpo", "rto"):
                if self.chance(.35):
                    s[key] = r.choice(TIMES) if self.chance(.7) else {failures[0]: r.choice(TIMES)}
        options = [(.4, "anti_affinity", r.choice([self.level(), {self.level(): r.choice([1, 2, "even", "at least 2"])}])),
                   (.15, "may_lose", r.choice(TIMES + ["all"])), (.12, "failover", r.choice(["auto", "manual", "none"])),
                   (.1, "lag", "5s"), (.15, "size", "300GB"), (.1, "traffic", "20MB/s"),
                   (.3 * (s["system"] in ("raft", "stateless", "multi-master")), "quorum", r.choice([1, 2, "majority", "all", "50%"]))]
        s.update({key: value for p, key, value in options if self.chance(p)})
        if self.services and self.chance(.65):
            s["needs"] = {other: r.choice([r.choice(MODES), {"mode": r.choice(MODES), "in": r.choice(self.used_levels)},
                                           {"of": r.choice(["any", "all"])}]) for other in self.some(self.services, 2)}
            if self.chance(.3):
                s["needs"] = list(s["needs"])
        if self.services and self.chance(.15):
            s["apart_from"] = {r.choice(list(self.services)): self.level()}
        return s

    def action(self, plain=False):
        r = self.r
        name = r.choice(list(self.services))
        s = self.services[name]
        own = [x["at"] if isinstance(x, dict) else x for x in s.get("replicas", [])] or self.machines
        target = lambda: r.choice(r.choice([own, own, self.domains, self.named[self.levels[0]], list(self.shared) or own]))
        shard = name if "shards" not in s else f"{name}/{name}-{'' if 'generate' in s['shards'] else 's'}0"
        simple = [f"kill {target()}", f"kill {target()} {target()}", f"drain {target()}"]
        return r.choice(simple if plain else simple * 2 + [
            "heal", "repair", "repair", f"replace {r.choice(own)}", f"isolate {r.choice(self.domains)}", f"promote {name}",
            "cut " + " ".join(r.sample(self.machines * 2, 2)), f"restore {name} on {r.choice(self.machines)}",
            f"add {shard} {r.choice(self.machines)}", f"add {shard} {r.choice(self.machines)} {r.choice(ROLES)}",
            f"remove {shard} {r.choice(own)}", f"stop {name} {r.choice(own)}", f"slow {r.choice(own)} 200ms"])

    def steps(self):
        return " then ".join(self.action() for _ in range(self.r.randint(1, 4)))

    def drop(self, name):
        del self.services[name]
        for s in self.services.values():
            for key in ("needs", "apart_from"):
                if name in s.get(key, []):
                    del s[key]

    def changed(self):
        """Returns the text of the same file after some edits, for diff."""
        r, doc = self.r, json.loads(json.dumps(self.doc))
        for _ in range(r.randint(1, 3)):
            s, edit = r.choice(list(doc["services"].values())), r.randrange(7)
            if edit < 2 and "replicas" in s:
                s["replicas"] = self.replicas(len(s["replicas"]) + edit, edit)
            elif edit == 2:
                s.pop(r.choice(["survive", "needs", "anti_affinity", "rto"]), None)
            elif edit == 3 and isinstance(doc["topology"], dict):
                doc["topology"] = {"extra": ["new-1", "new-2"], **dict(reversed(doc["topology"].items()))}
            elif edit == 4:
                doc["shared"] = {"feed-new": {"members": self.some(self.domains, 3)}}
            elif edit == 5:
                doc["services"] = {"added": {"replicas": self.replicas(3, False)}, **doc["services"]}
            else:
                s["system"] = r.choice(COMMON)
        return text_of(doc)

    def files(self):
        if not self.is_split:
            return {"a.yaml": text_of(self.doc)}
        root = {k: v for k, v in self.doc.items() if k != "services"}
        return {"a.yaml": text_of({**root, "include": ["team.yaml"]}), "team.yaml": text_of({"faultline": 1, "services": self.services})}

    def journey(self):
        keys = [f"<Esc>:{self.action()}<Enter>" if self.chance(.15) else self.r.choice(GESTURES) for _ in range(20)]
        return "".join(keys)


def text_of(doc, flow=None):
    return yaml.dump(doc, Dumper=getattr(yaml, "CSafeDumper", yaml.SafeDumper), sort_keys=False, default_flow_style=flow, width=200)


TYPOS = [(r": ", " "), (r": ", ":"), (r":$", ""), (r"[\]}]", ""), (r"[\[{]", ""), (r",", ""), (r"^ ", ""), (r"^", " "), (r"^  ", ""),
         (r"^", "  "), (r"^ +", "\t"), (r"([a-z])([a-z])", r"\2\1"), (r"[a-z](?=:)", ""), (r"[a-z]", ""), (r"\[(.*)\]", r"{\1}"),
         (r"\{(.*)\}", r"[\1]"), (r"\[(.*)\]", r"\1"), (r"^(.+)$", r"\1\n\1"), (r"^.+$", ""), (r": .*", ":"), (r": ", ': "'),
         (r"^( *)", r"\1- "), (r"- ", ""), (r": ", " = "), (r"\d+", "99"), (r": (.*)", r": [\1]"), (r": .*", ": 3"), (r": .*", ": true"),
         (r"_", "-"), (r"$", ":"), (r"$", ","), (r"^", "#"), (r"\w+(?=:)", "nodes"), (r"\w+(?=:)", "name"), (r": ", ": *")]


def with_typos(r, text):
    """Makes two or three everyday mistakes, mostly in neighboring lines."""
    lines = text.splitlines()
    at, left = r.randrange(len(lines)), r.randint(2, 3)
    while left:
        at = min(at + r.randint(0, 1), len(lines) - 1) if r.random() < .7 else r.randrange(len(lines))
        pattern, replacement = r.choice(TYPOS)
        matches = list(re.finditer(pattern, lines[at]))
        if matches:
            m = r.choice(matches)
            lines[at] = lines[at][:m.start()] + m.expand(replacement) + lines[at][m.end():]
            left -= 1
    return "\n".join(lines) + "\n"
