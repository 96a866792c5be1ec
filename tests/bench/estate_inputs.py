#!/usr/bin/env python3
"""Writes placements whose services depend on sites, switches or unknowns, as growth_inputs.py does.

    estate_inputs.py KIND SIZE DIRECTORY       KIND is one of its functions
"""
import os
import sys

sys.dont_write_bytecode = True
from growth_inputs import HEAD, rnd, write, write_input

ZONES = "abc"
RATES = "domains:\n  site: {mtbf: 5y, mttr: 8h}\n  node: {mtbf: 1y, mttr: 2h}\n"


def listed(names) -> str:
    return f"[{', '.join(names)}]"


def write_services(top: str, services: list[str], tail: str = "") -> None:
    """In new.yaml, the last service is gone."""
    for name, kept in (("main.yaml", services), ("new.yaml", services[:-1])):
        write(name, f"{HEAD}{top}services:\n" + "".join(f"  {line}\n" for line in kept) + tail)


# ---- Kafka in six racks ----

def kafka_in_racks(partitions: int, shared: str) -> None:
    racks = [zone + k for zone in ZONES for k in "12"]
    top = "levels: [zone, rack, node]\ntopology:\n"
    top += "".join(f"  {z}: {{{z}1: ['{z}1n(1..3)'], {z}2: ['{z}2n(1..3)']}}\n" for z in ZONES)
    top += "shared:\n" + "".join(shared.replace("RACK", rack) for rack in racks) if shared else ""
    brokers = lambda: listed(f"{z}{rnd.randint(1, 2)}n{rnd.randint(1, 3)}" for z in rnd.sample(ZONES, 3))
    write_services(top, ["ctl: {system: kraft, replicas: [a1n1, b1n1, c1n1]}",
                         "events:\n    system: kafka\n    min.insync.replicas: 2\n    needs: [ctl]\n    shards:\n"
                         + "\n".join(f"      t-{i}: {brokers()}" for i in range(partitions))])


def kafka_alone(size: int) -> None:
    """SIZE partitions on 18 brokers"""
    kafka_in_racks(size, "")


def kafka_switches(size: int) -> None:
    kafka_in_racks(size, "  sw-RACK: {kind: network, effect: apart, members: [RACK]}\n")


def kafka_feeds(size: int) -> None:
    kafka_in_racks(size, "  pa-RACK: {kind: power, members: [RACK], paired_with: pb-RACK}\n"
                         "  pb-RACK: {kind: power, members: [RACK]}\n")


# ---- first drafts ----

DRAFT_UNKNOWNS = ["cockroachdb-copies", "kafka-controllers", "kafka-spread", "postgres-patroni-etcd",
                  "elasticsearch-copies"]


def draft(size: int, silent: int = 0) -> None:
    """SIZE databases without their settings, and twice as many apps. SILENT hosts are of unknown state."""
    hosts = max(16, size // 2)
    pick = lambda k: listed(f"{z}{i}" for z in ZONES for i in rnd.sample(range(hosts), k))
    kinds = [("cockroachdb", 2), ("kafka, replication_factor: 3", 2), ("patroni, may_lose: 1m", 1),
             ("elasticsearch", 2), ("mongodb", 1)]
    services = [f"db{i}: {{system: {kinds[i % 5][0]}, replicas: {pick(kinds[i % 5][1])}, survive: [zone]}}"
                for i in range(size)]
    services += [f"app{i}: {{system: stateless, replicas: {pick(1)}, "
                 f"needs: {listed(f'db{k}' for k in rnd.sample(range(size), 2))}}}" for i in range(2 * size)]
    doubts = "".join(f"  state-b{i}: {{text: b{i} is silent, reading: state, machines: [b{i}]}}\n"
                     for i in rnd.sample(range(hosts), silent))
    top = "levels: [zone, node]\ntopology:\n" + "".join(f"  {z}: ['{z}(0..{hosts - 1})']\n" for z in ZONES)
    write_services(top, services, f"doubts:\n{doubts}" if silent else "")


def silent_draft(size: int) -> None:
    draft(size, size * 3 // 10)


# ---- apps in three datacenters ----

DATACENTERS = "levels: [dc, rack, node]\ntopology:\n" + "".join(
    f"  {z}: {{" + ", ".join(f"{z}r{k}: ['{z}{k}n(1..4)']" for k in range(3)) + "}\n" for z in ZONES)


def in_racks(racks: int) -> str:
    return listed(f"{z}{k}n{rnd.randint(1, 4)}" for z in ZONES for k in rnd.sample(range(3), racks))


def tiers(size: int, system: str = "cassandra") -> None:
    """One database, and SIZE apps in four tiers, each of which needs two of the tier below"""
    services, below = [f"db: {{system: {system}, replicas: {in_racks(3)}, survive: {{writes: [rack]}}}}"], ["db"]
    for tier in range(4):
        names = [f"app{i}" for i in range(size * tier // 4, size * (tier + 1) // 4)]
        services += [f"{name}: {{system: stateless, replicas: {in_racks(2)}, survive: [rack], "
                     f"needs: {listed(rnd.sample(below, min(2, len(below))))}}}" for name in names]
        below = names
    write_services(DATACENTERS, services)


def global_tiers(size: int) -> None:
    tiers(size, "cockroachdb")


def local_chain(size: int) -> None:
    """SIZE services, each of which needs those before it in its own datacenter. Every tenth is Cassandra."""
    services = []
    for i in range(size):
        needed = sorted({i - 1, i - i % 10} | ({i - 2} if i % 10 == 1 and i > 1 else set()))
        needs = ", ".join(f"s{k}: {{in: dc}}" for k in needed)
        keys = (f"system: stateless, replicas: {in_racks(2)}, needs: {{{needs}}}" if i % 10 else
                f"system: cassandra, replicas: {in_racks(3)}, replication_factor: 3, anti_affinity: rack, "
                "write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM, may_lose: 1h")
        services.append(f"s{i}: {{{keys}, survive: [rack, dc], rto: 5m}}")
    write_services(DATACENTERS, services)


# ---- ordinary estates ----

def tenants(size: int) -> None:
    """SIZE tenants with a database, a cache and an app on their own VMs, which share hypervisors and a Vault"""
    hosts = max(2, size // 5)
    vms = {(z, h): [] for z in ZONES for h in range(hosts)}

    def new_vms(name: str) -> str:
        for z in ZONES:
            vms[z, rnd.randrange(hosts)].append(f"{name}-{z}")
        return listed(f"{name}-{z}" for z in ZONES)

    services = [f"etcd: {{system: etcd, replicas: {new_vms('etcd')}, survive: [site]}}",
                f"vault: {{system: vault, replicas: {new_vms('vault')}, survive: [site]}}"]
    for i in range(size):
        services += [f"pg{i}: {{system: postgres-patroni, replicas: {new_vms(f'pg{i}')}, needs: [etcd], "
                     "survive: [site, shared], rpo: 1m, rto: 5m}",
                     f"cache{i}: {{system: redis-sentinel, replicas: {new_vms(f'cache{i}')}, may_lose: 1m}}",
                     f"app{i}: {{system: stateless, replicas: {new_vms(f'app{i}')}, survive: [site, shared], "
                     f"rto: 10m, needs: {{pg{i}: pass, cache{i}: optional, vault: start}}}}"]
    top = "levels: [site, node]\ntopology:\n"
    top += "".join(f"  {z}: {listed(vm for h in range(hosts) for vm in vms[z, h])}\n" for z in ZONES) + RATES
    top += "shared:\n" + "".join(f"  hv-{z}{h}: {{kind: hypervisor, members: {listed(on)}, mtbf: 3y, mttr: 4h}}\n"
                                 for (z, h), on in vms.items() if on)
    write_services(top, services)


def microservices(size: int) -> None:
    """SIZE services on shared workers, with a database and a cache for each 20, and Kafka. One in 20 is misplaced."""
    ndbs = max(2, size // 20)
    workers, dbs = ({z: [f"{kind}-{z}{i}" for i in range(n)] for z in ZONES} for kind, n in (("worker", max(4, size // 20)), ("db", ndbs + 1)))
    top = "levels: [zone, node]\ntopology:\n"
    top += "".join(f"  {z}: {listed(workers[z] + dbs[z] + [f'kafka-{z}0', f'kafka-{z}1'])}\n" for z in ZONES)
    services = [f"etcd: {{system: etcd, replicas: {listed(dbs[z][-1] for z in ZONES)}",
                f"kraft: {{system: kraft, replicas: {listed(f'kafka-{z}0' for z in ZONES)}",
                f"events: {{system: kafka, replicas: {listed(f'kafka-{z}{i}' for z in ZONES for i in '01')}, replication_factor: 3, "
                "min.insync.replicas: 2, anti_affinity: {zone: 1}, needs: [kraft]"]
    for i in range(ndbs):
        zones = rnd.sample(ZONES, 3)
        members = [dbs[zones[0]][i], dbs[zones[0]][(i + 1) % ndbs]] if i % 10 == 1 else [dbs[z][i] for z in zones]
        services += [f"pg-{i}: {{system: postgres-patroni-sync, replicas: {listed(members)}, needs: [etcd]",
                     f"redis-{i}: {{system: elasticache, replicas: {listed(zones[:2])}, automatic_failover_enabled: true, may_lose: all"]
    for i in range(size):
        zones = rnd.sample(ZONES, rnd.choice([2, 3, 3]))
        members = rnd.sample(workers[zones[0]], 2) if rnd.random() < .05 else [rnd.choice(workers[z]) for z in zones]
        needs = {f"pg-{rnd.randrange(ndbs)}": "pass"}
        needs.update({name: mode for share, name, mode in ((.4, f"redis-{rnd.randrange(ndbs)}", "optional"), (.3, "events", "pass"))
                      if rnd.random() < share})
        for _ in range(rnd.choice([0, 0, 1, 1, 2, 3]) if i > 10 else 0):
            needs[f"svc-{rnd.randrange(i // 2)}"] = rnd.choice(["pass", "pass", "optional"])
        services.append(f"svc-{i}: {{system: stateless, replicas: {listed(members)}, needs: {{{', '.join(map(': '.join, needs.items()))}}}")
    write_services(top, [f"{line}, survive: [zone]}}" for line in services])


def on_premises(size: int) -> None:
    """SIZE hosts in racks of 20 in three datacenters, in two tables. Each application has a database and a web tier."""
    machines, members = [], []

    def add_group(group: str, sites: list[str], keys: str = "", has_primary: bool = False) -> str:
        for i, site in enumerate(sites):
            machines.append(f"{site},{site}-r{rnd.randrange(max(2, size // 60))},{group}{i}.example.com")
            members.append(f"{group},{group}{i}.example.com,{'primary' if has_primary and not i else ''}")
        return f"{group}: {{{keys}, replicas: {{from: groups.csv}}, survive: [rack]}}"

    sites = ["fra", "ams", "lon"]
    services = [add_group("etcd", sites, "system: etcd")]
    while len(machines) < .8 * size:
        app, (home, other) = f"app{len(services) // 2}", rnd.sample(sites[:2], 2)
        system = rnd.choice(["postgres-patroni-sync, needs: [etcd]", "galera", "mongodb", "primary-standby, rto: 1h, rpo: 1m"])
        places = rnd.choice([[home, home, other], sites, sites, [home] * 3])[:2 if "rto" in system else 3]
        services += [add_group(f"{app}_db", places, f"system: {system}", system != "galera"),
                     add_group(f"{app}_web", [home, other] * rnd.choice([1, 1, 2, 3, 5]),
                               f"system: stateless, needs: [{app}_db]" + ", rto: 1h" * ("rto" in system))]
    add_group("spare", rnd.choices(sites, k=size - len(machines)))
    write("machines.csv", "\n".join(["dc,rack,node", *machines, ""]))
    write("groups.csv", "\n".join(["group,node,role", *members, ""]))
    write_services("levels: [dc, rack, node]\ntopology: {from: machines.csv}\n", services)


def cells(size: int) -> None:
    """SIZE regions of four cells, each with a database, a queue and an API. One queue in eight is in two zones."""
    top = "levels: [region, zone, node]\ntopology:\n"
    services = ["accounts: {system: cockroachdb, replicas: [r0a-0-db, r0b-0-db, r1a-0-db, r1b-0-db, r2a-0-db], replication_factor: 5"]
    for region in range(size):
        top += f"  r{region}:\n" + "".join(
            f"    r{region}{z}: {listed(f'r{region}{z}-{c}-{job}' for c in range(4) for job in ('db', 'mq', 'app'))}\n" for z in ZONES)
        for c in range(4):
            name, on = f"r{region}c{c}", lambda job: [f"r{region}{z}-{c}-{job}" for z in ZONES]
            queue = on("mq") if (4 * region + c) % 8 != 3 else on("mq")[:2] + on("app")[:1]
            services += [f"{name}-db: {{system: mysql-group-replication, replicas: {listed(on('db'))}",
                         f"{name}-queue: {{system: rabbitmq-quorum, replicas: {listed(queue)}",
                         f"{name}-api: {{system: stateless, replicas: {listed(on('app'))}, needs: [{name}-db, {name}-queue, accounts]"]
    write_services(top, [f"{line}, survive: [zone]}}" for line in services])


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    os.makedirs(sys.argv[3], exist_ok=True)
    os.chdir(sys.argv[3])
    write_input(globals()[sys.argv[1]], int(sys.argv[2]))
