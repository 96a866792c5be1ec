"""Writes placements and exports of a chosen size for measure-growth.py.

The same kind and size always give the same files. For `faultline diff`, most kinds also write new.yaml:
the same input with one small change.
"""
import json
import random

rnd = random.Random()
HEAD = "faultline: 1\n"
RATES = "domains:\n  az: {mtbf: 2y, mttr: 4h}\n  node: {mtbf: 1y, mttr: 2h}\n"
ZONE = "topology.kubernetes.io/zone"


def write(name, content, indent=None):
    """Writes text, or JSON: in one line as Ceph prints it, or indented as kubectl does."""
    with open(name, "w") as f:
        f.write(content if isinstance(content, str) else json.dumps(content, indent=indent))


def topology(nodes):
    """Three zones with racks of ten nodes. Returns the text, and the nodes of each zone."""
    zones = [[f"n{i}" for i in range(z, nodes, 3)] for z in range(3)]
    text = "levels: [az, rack, node]\ntopology:\n"
    for z, names in enumerate(zones):
        text += f"  az-{z}:\n"
        for r in range(0, len(names), 10):
            text += f"    rack-{z}-{r // 10}: [{', '.join(names[r:r + 10])}]\n"
    return text + RATES, zones


def spread(zones):
    """A machine in each zone. For one shard in fifty, two of them are in one zone."""
    if rnd.random() < 0.02:
        return rnd.sample(zones[0], 2) + [rnd.choice(zones[1])]
    return [rnd.choice(zone) for zone in rnd.sample(zones, 3)]


def service(name, system, replicas, *more):
    lines = [f"system: {system}", "survive: [az]", *more, f"replicas: [{', '.join(replicas)}]"]
    return f"  {name}:\n" + "".join(f"    {line}\n" for line in lines)


def placement(top, zones, services, tail=""):
    write("main.yaml", HEAD + top + "services:\n" + "".join(services) + tail)
    added = service("added", "etcd", zones[0][:3])
    write("new.yaml", HEAD + top + "services:\n" + "".join(services) + added + tail)


def databases(zones, count, *more):
    systems = ["etcd", "mongodb", "postgres-patroni", "galera"]
    return [service(f"db-{i}", systems[i % 4], spread(zones), *more) for i in range(count)]


def micro(size):
    """SIZE services on SIZE/2 nodes: a fifth are databases, the others need 1 to 4 from lower layers"""
    top, zones = topology(max(size // 2, 9))
    services = databases(zones, size // 5)
    lower = [f"db-{i}" for i in range(size // 5)]
    for layer in range(4):
        names = [f"app-{layer}-{i}" for i in range(size // 5)]
        for name in names:
            needs = sorted(set(rnd.choices(lower, k=rnd.randint(1, 4))))
            services.append(service(name, "load-balancer", spread(zones), f"needs: [{', '.join(needs)}]"))
        lower += names + names[:3] * (size // 50)  # a few services are popular
    placement(top, zones, services)


def lost_site(size: int) -> None:
    """SIZE services with dependencies, which have to be forced, promoted, restored or deployed without az-0"""
    kinds = ["etcd, replicas: [a{0}, a0, b{0}]", "primary-standby, replicas: [a{0}, b{0}]",
             "single, replicas: [a{0}, b{0}]", "stateless, replicas: [a{0}]"]
    with open("main.yaml", "w") as file:
        print("faultline: 1", "levels: [az, node]", f"topology: {{az-0: ['a(0..{size})'], az-1: ['b(0..{size})']}}",
              "scenarios: {as-found: [kill az-0]}", "services:", sep="\n", file=file)
        for i in range(size):
            needs = f"s{rnd.randrange(i // 4 + 1)}" if i else ""
            print(f"  s{i}: {{system: {kinds[i % 4].format(i + 1)}, needs: [{needs}]}}", file=file)


def factor(size):
    """ten services with replication_factor: 3, each over all SIZE machines"""
    top, zones = topology(size)
    systems = ["cockroachdb", "kafka", "cassandra", "elasticsearch", "hdfs"]
    machines = [f"'n(0..{size - 1})'"]
    placement(top, zones, [service(f"db-{i}", systems[i % 5], machines, "replication_factor: 3") for i in range(10)])


def fleet(size: int) -> None:
    """three stateless services on all SIZE machines, each of which needs the one before"""
    top, zones = topology(size)
    machines = [f"'n(0..{size - 1})'"]
    needs = [[], ["needs: [tier-0]"], ["needs: [tier-1]"]]
    placement(top, zones, [service(f"tier-{i}", "stateless", machines, *needs[i]) for i in range(3)])


def chain(size: int) -> None:
    """SIZE stateless services on 30 nodes, each of which needs the one before"""
    top, zones = topology(30)
    needs = [[f"needs: [app-{i - 1}]"] if i else [] for i in range(size)]
    placement(top, zones, [service(f"app-{i}", "stateless", [zone[i % 10] for zone in zones], *needs[i])
                           for i in range(size)])


def feeds(size):
    """SIZE power feeds with two racks each, 10 * SIZE nodes, and 4 * SIZE databases"""
    top, zones = topology(size * 10)
    racks = [[f"rack-{z}-{r // 10}" for r in range(0, len(zones[z]), 10)] for z in range(3)]
    top += "shared:\n"
    for i in range(size):
        members = ", ".join(rnd.sample(racks[i % 3], 2))
        top += f"  feed-{i}: {{kind: power, mtbf: 5y, mttr: 1h, members: [{members}]}}\n"
    placement(top, zones, [s.replace("[az]", "[az, shared]") for s in databases(zones, size * 4)])


def crowded(size: int) -> None:
    """SIZE databases on 36 machines, each of which needs one move"""
    top, zones = topology(36)
    systems = ["etcd", "zookeeper", "mongodb"]
    placement(top, zones, [service(f"db-{i}", systems[i % 3], [zones[0][i % 12], zones[0][(i + 1) % 12], zones[1][i % 12]])
                           for i in range(size)])


def broken(size: int) -> None:
    """SIZE services in one zone each, most of which need other settings and more replicas"""
    top, zones = topology(3 * size)
    systems = [("etcd", 3), ("patroni", 2), ("mongodb", 2), ("kafka", 3), ("galera", 2), ("primary-standby", 2),
               ("single", 1), ("stateless", 1), ("redis-sentinel", 2), ("cnpg", 3)]
    placement(top, zones, [service(f"db-{i}", systems[i % 10][0], rnd.sample(rnd.choice(zones), systems[i % 10][1]))
                           for i in range(size)])


def red_company(size: int) -> None:
    """SIZE services on 48 machines: a third hold data, and one of these in ten has two replicas in az-0"""
    top, zones = topology(48)
    systems = ["etcd", "mongodb", "galera", "rabbitmq-quorum"]
    names: list[str] = []
    services = []
    for i in range(size):
        replicas = [rnd.choice(zone) for zone in rnd.sample(zones, 3)]
        if i >= size // 3:
            needs = rnd.sample(names, rnd.randint(1, min(4, len(names))))
            services.append(service(f"s{i}", "stateless", replicas, f"needs: [{', '.join(needs)}]"))
        else:
            crowded_replicas = rnd.sample(zones[0], 2) + [rnd.choice(zones[1])]
            services.append(service(f"s{i}", rnd.choice(systems), crowded_replicas if i % 10 == 3 else replicas))
        names.append(f"s{i}")
    placement(top, zones, services)


def misplaced(size: int) -> None:
    """five services with SIZE listed shards in all, whose replicas are on any three of 180 nodes"""
    top, zones = topology(180)
    nodes = [node for zone in zones for node in zone]
    services = []
    for i in range(5):
        shards = "".join(f"      s{i}-{k}: [{', '.join(rnd.sample(nodes, 3))}]\n" for k in range(size // 5))
        services.append(f"  s{i}:\n    survive: [az, rack]\n    anti_affinity: az\n    shards:\n{shards}")
    placement(top, zones, services)


def erasure_pool(racks: int, k: int, m: int) -> None:
    """a Ceph pool with K data and M parity fragments, on RACKS racks of four hosts"""
    top = "".join(f"  r{r}: ['n({4 * r}..{4 * r + 3})']\n" for r in range(racks))
    pool = f"{{system: ceph-ec, k: {k}, m: {m}, replicas: ['n(0..{4 * racks - 1})'], survive: [host]}}"
    write("main.yaml", f"{HEAD}levels: [rack, host]\ntopology:\n{top}services:\n  pool: {pool}\n")


def usual_pool(racks: int) -> None:
    erasure_pool(racks, 8, 3)


def wide_pool(racks: int) -> None:
    erasure_pool(racks, 17, 3)


def local_quorums(size: int) -> None:
    """Cassandra with LOCAL_QUORUM in SIZE datacenters of five nodes"""
    write("main.yaml", f"{HEAD}levels: [dc, node]\ntopology: {{dc(1..{size}): [n(1..5)]}}\nservices:\n"
                       f"  db: {{system: cassandra, replicas: [dc(1..{size})/n(1..5)], survive: [node]}}\n")


def partitions(size: int) -> None:
    """a Kafka service with SIZE listed partitions on 300 nodes"""
    top, zones = topology(300)
    shards = "".join(f"      p-{i}: [{', '.join(spread(zones))}]\n" for i in range(size))
    placement(top, zones, ["  log:\n    system: kafka\n    min_insync: 2\n    survive: [az]\n    shards:\n" + shards])


def steps(size):
    """the scenario 'roll' of SIZE steps, for 20,000 shards on 300 nodes"""
    top, zones = topology(300)
    shards = "    shards: {generate: {count: 20000, replicas: 3, spread: [az]}}\n"
    actions = "".join(f"    - {'heal' if i % 2 else 'kill'} n{i // 2 % 300}\n" for i in range(size))
    services = ["  log:\n    system: kafka\n    min_insync: 2\n    survive: [az]\n" + shards]
    placement(top, zones, services, "scenarios:\n  roll:\n" + actions)


def ceph(size):
    """SIZE OSDs, ten in a host, in 15 racks; a replicated and an 8+3 pool, about 100 PGs on each OSD"""
    hosts = size // 10
    racks = [list(range(r, hosts, 15)) for r in range(min(15, hosts))]
    nodes = [dict(id=-1, name="default", type="root", type_id=11, children=[-2 - r for r in range(len(racks))])]
    for r, members in enumerate(racks):
        nodes.append(dict(id=-2 - r, name=f"rack-{r}", type="rack", type_id=3, children=[-100 - h for h in members]))
        for h in members:  # depth first, as Ceph prints it
            disks = list(range(h * 10, h * 10 + 10))
            nodes.append(dict(id=-100 - h, name=f"h{h}", type="host", type_id=1, children=disks))
            nodes += [dict(id=o, device_class="hdd", name=f"osd.{o}", type="osd", type_id=0, crush_weight=1, depth=3,
                           pool_weights={}, exists=1, status="up", reweight=1, primary_affinity=1) for o in disks]
    write("tree.json", dict(nodes=nodes, stray=[]))
    pools = [dict(pool=1, pool_name="rbd", type=1, size=3, min_size=2, pg_num=size * 20, erasure_code_profile=""),
             dict(pool=2, pool_name="objects", type=3, size=11, min_size=9, pg_num=size * 4, erasure_code_profile="ec")]
    osds = [{"osd": o, "up": 1, "in": 1} for o in range(hosts * 10)]
    write("dump.json", dict(epoch=1, fsid="0", pools=pools, osds=osds, erasure_code_profiles={"ec": dict(k="8", m="3")}))
    groups = []
    for pool in pools:
        for g in range(pool["pg_num"]):
            up = [rnd.choice(rack) * 10 + rnd.randrange(10) for rack in rnd.sample(racks, pool["size"])]
            groups.append(dict(pgid=f"{pool['pool']}.{g:x}", state="active+clean", up=up, acting=up,
                               up_primary=up[0], acting_primary=up[0]))
    write("pgs.json", dict(pg_ready=True, pg_stats=groups))


def datacenter(racks, extra_site, shared, third_member, survive):
    """writes racks of four nodes in four sites, with a database and an app for every four racks"""
    lines = ["faultline: 1", "levels: [site, rack, node]", "topology:"]
    for site in range(4):
        lines += [f"  dc{site}:", *(f"    r{r}: [n{r}-(1..4)]" for r in range(site, racks, 4))]
    lines += [*extra_site, *shared, "services:"]
    for r in range(0, racks, 4):
        lines += [f"  db{r}: {{system: etcd, replicas: [n{r}-1, n{r + 1}-1, {third_member(r)}], survive: {survive}}}",
                  f"  app{r}: {{system: stateless, needs: [db{r}], replicas: [n{r}-2, n{r + 3}-1], survive: {survive}}}"]
    write("main.yaml", "\n".join(lines) + "\n")


def paired_racks(size):
    """SIZE racks, each with two feeds and two switches"""
    shared = ["shared:"]
    for r in range(size):
        for name, key in ("feed", "kind: power"), ("switch", "effect: apart"):
            shared += [f"  {name}{r}a: {{{key}, members: [r{r}], paired_with: {name}{r}b}}", f"  {name}{r}b: {{{key}, members: [r{r}]}}"]
    datacenter(size, [], shared, lambda r: f"n{r + 2}-1", "[rack, shared]")


def switched_racks(size):
    """SIZE racks, each with a switch whose failure cuts it off"""
    shared = ["shared:", *(f"  switch{r}: {{effect: apart, members: [r{r}]}}" for r in range(size))]
    datacenter(size, [], shared, lambda r: f"n{r + 2}-1", "[rack]")


def rackless_vms(size):
    """SIZE racks beside 4 * SIZE cloud machines without one"""
    datacenter(size, [f"  cloud: [vm(0..{4 * size - 1})]"], [], lambda r: f"vm{r}", "[rack, node]")


def kubernetes_nodes(count):
    status = dict(conditions=[dict(type="Ready", status="True")], allocatable=dict(cpu="32", memory="128Gi", pods="110"))
    write("nodes.json", dict(apiVersion="v1", kind="List", items=[
        dict(apiVersion="v1", kind="Node", status=status,
             metadata=dict(name=f"n{i}", labels={ZONE: f"az-{i % 3}", "kubernetes.io/hostname": f"n{i}"}))
        for i in range(count)]), indent=4)


def requests():
    return dict(requests=dict(cpu=f"{rnd.choice([100, 250, 500, 1000])}m", memory=f"{rnd.choice([256, 1024, 2048])}Mi"))


def pods(size):
    """an export of SIZE Kubernetes nodes with 30 * SIZE pods"""
    kubernetes_nodes(size)
    items, w = [], 0
    while len(items) < size * 30:
        stateful, w = w % 5 == 0, w + 1
        owner = dict(kind="StatefulSet" if stateful else "ReplicaSet", controller=True,
                     name=f"db{w}" if stateful else f"app{w}-5d8f7c9b6")
        container = dict(name="c", resources=requests(), image=rnd.choice(["etcd", "mongo", "redis"]) if stateful else "app")
        for i in range(3 if stateful else rnd.choice([1, 2, 3, 3, 5, 10, 30])):
            labels = {"app": f"w{w}"} if stateful else {"app": f"w{w}", "pod-template-hash": "5d8f7c9b6"}
            items.append(dict(
                apiVersion="v1", kind="Pod",
                metadata=dict(name=f"{owner['name']}-{i}", namespace=f"team{w % 40}", labels=labels, ownerReferences=[owner]),
                spec=dict(nodeName=f"n{rnd.randrange(size)}", containers=[container]),
                status=dict(phase="Running", conditions=[dict(type="Ready", status="True")])))
    write("pods.json", dict(apiVersion="v1", kind="List", items=items), indent=4)
    write("pods-one-line.json", dict(apiVersion="v1", kind="List", items=items))


def manifests(size):
    """SIZE workloads with budgets and the usual rules, and nodes.json with SIZE/2 nodes"""
    kubernetes_nodes(max(size // 2, 9))
    documents = []
    for w in range(size):
        stateful, labels = w % 5 == 0, {"app": f"w{w}"}
        selector, metadata = dict(matchLabels=labels), dict(name=f"w{w}", namespace=f"team{w % 20}")
        pod = dict(containers=[dict(name="c", image="etcd" if stateful else "app", resources=requests())])
        if rnd.random() < 0.7:
            pod["topologySpreadConstraints"] = [
                dict(maxSkew=1, topologyKey=ZONE, whenUnsatisfiable="DoNotSchedule", labelSelector=selector)]
        if rnd.random() < 0.4:
            pod["affinity"] = dict(podAntiAffinity=dict(requiredDuringSchedulingIgnoredDuringExecution=[
                dict(topologyKey="kubernetes.io/hostname", labelSelector=selector)]))
        spec = dict(replicas=3 if stateful else rnd.choice([1, 2, 3, 3, 5, 10]), selector=selector,
                    template=dict(metadata=dict(labels=labels), spec=pod))
        workload = dict(apiVersion="apps/v1", kind="StatefulSet" if stateful else "Deployment", metadata=metadata, spec=spec)
        budget = dict(apiVersion="policy/v1", kind="PodDisruptionBudget", metadata=metadata,
                      spec=dict(maxUnavailable=1, selector=selector))
        documents.append("".join(f"---\n{json.dumps(d, indent=1)}\n" for d in (workload, budget)))
    write("main.yaml", "".join(documents))
    write("new.yaml", "".join(documents[:-1]))


def redis(size):
    """the masters of a Redis Cluster with SIZE nodes, two thirds of them in one zone, and no free machine"""
    third, half = size // 3, size // 2
    zones = ", ".join(f"az-{z}: ['n({z * third + 1}..{(z + 1) * third})']" for z in range(3))
    members = [f"'n(1..{half})'", f"{{at: 'n({half + 1}..{size})', role: standby}}"]
    write("main.yaml", f"{HEAD}levels: [az, node]\ntopology: {{{zones}}}\nservices:\n"
          + service("masters", "redis-cluster-masters", members))


def redis_in_two_zones(size: int) -> None:
    """the same in two zones, one of which always has half of the votes or more"""
    half = size // 2
    members = [f"'n(1..{half})'", f"{{at: 'n({half + 1}..{size})', role: standby}}"]
    write("main.yaml", f"{HEAD}levels: [az, node]\ntopology: {{az-0: ['n(1..{half})'], az-1: ['n({half + 1}..{size})']}}\n"
          "services:\n" + service("masters", "redis-cluster-masters", members))


def sidecars(size: int) -> None:
    """SIZE stateless services on all of 48 machines, each of which needs the one before on its own machine"""
    top, zones = topology(48)
    needs = [[f"needs: {{app-{i - 1}: {{mode: pass, in: node}}}}"] if i else [] for i in range(size)]
    placement(top, zones, [service(f"app-{i}", "stateless", ["'n(0..47)'"], *needs[i]) for i in range(size)])


def write_input(kind, size):
    """Writes the files into the current directory."""
    rnd.seed(1)
    kind(size)
