"""Each design once passed although the product would fail. Its cure must still pass."""
from runner.program import Miss, Program

HEAD = "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2, a3, a4], b: [b1, b2], c: [c1, c2]}\nservices:\n"
THREE = "replicas: [a1, b1, c1]"
WITNESS = "replicas: [a1, b1, {at: c1, role: witness}]"

# name: the service's keys, the edit that cures it, and what the finding says
FAULTS = {
    "load-balancer": ("system: alb, replicas: [a, b], rto: 30s", "30s", "2m", "detect 60 s"),
    "pods": (f"system: coredns, {THREE}, rto: 20s", "20s", "20s, detect: 5s", "detect 55 s"),
    "connect": (f"system: kafka-connect, {THREE}, rto: 1m", "1m", "1m, scheduled.rebalance.max.delay.ms: 0", "5 min"),
    "far-behind": (f"system: patroni, {THREE}, maximum_lag_on_failover: 1048576, lag: 5m, rpo: 10m, rto: 2m", "lag: 5m", "lag: 1s", "is small"),
    "read-concern": ("system: mongodb, w: 1, readConcern: majority, rpo: 1m, replicas: [a1, b1, {at: c1, role: arbiter}]", "arbiter", "voter", "new writes"),
    "witness": (f"system: sqlserver-ag, failover_mode: AUTOMATIC, {WITNESS}, required_synchronized_secondaries_to_commit: 1", "commit: 1", "commit: 0", "needs 2"),
    "forced": (f"system: sqlserver-ag, {WITNESS}, availability_mode: ASYNCHRONOUS_COMMIT, rpo: 1m, rto: 2m", "ASYNCHRONOUS_COMMIT",
               "SYNCHRONOUS_COMMIT, failover_mode: AUTOMATIC", "operator"),
    "site-link": (f"system: active-directory, {THREE}, rpo: 5m", "5m", "5m, lag: 1m", "180 min"),
    "mirrors": (f"system: rabbitmq-mirrored, version: 4.1, {THREE}", "mirrored", "quorum", "removed"),
    "zookeeper": (f"system: kafka, {THREE}, replication_factor: 3, min.insync.replicas: 2, zookeeper.connect: 'a2:2181'", "a2:2181", "a2,b2,c2", "one host"),
    "tiers": ("system: elasticsearch, number_of_replicas: 2, replicas: [a1, b1, {at: c1, node.roles: [master, data_warm]}]", "data_warm", "data", "tiers"),
    "roles": ("system: kafka, replication_factor: 3, min.insync.replicas: 2, replicas: [a1, b1, {at: c1, process.roles: controller}]", ", process.roles: controller", "", "differs"),
    "token": (f"system: pacemaker, {THREE}, totem.token: 60000, rto: 1m", "60000", "3000", "detect"),
    "cache": (f"system: memcached, {THREE}, rpo: 0", ", rpo: 0", "", "doesn't replicate"),
    "zfs": (f"system: proxmox, {THREE}, rebuild: 1, lag: 30m, rpo: 5m", "30m", "1m", "30 min"),
    "lone-primary": ("system: redis-sentinel, replicas: [a1, b1], min-replicas-to-write: 1, may_lose: all", "b1]", "b1, c1]", "too few standbys"),
    "regional": (f"system: spanner, {THREE}, config: regional-us-east1", "regional-us-east1", "nam3", "one region"),
    "locking": (f"system: airflow-scheduler, {THREE}, use_row_level_locking: false", "false", "true", "one scheduler"),
    "system-ranges": ("system: cockroachdb, num_replicas: 3, anti_affinity: zone, replicas: [a1, a2, a3, b1, c1]", "a3", "b2", "system ranges"),
    "system-ranges-of-six": ("system: crdb, replication_factor: 3, anti_affinity: zone, replicas: [a1, a2, a3, a4, b1, c1]", "a4", "b2", "system ranges"),
    "minority": ("system: rabbitmq-quorum, cluster_partition_handling: pause_minority, x-quorum-initial-group-size: 3, anti_affinity: zone, "
                 "replicas: [a1, a2, b1, c1, {at: c2, role: backup}]", "b1", "b1, b2", "all nodes"),
    "stuck-pod": (f"system: longhorn, {THREE}, rto: 10m", "10m", "10m, nodeDownPodDeletionPolicy: delete-statefulset-pod", "keeps the volume"),
    "local-cache": (f"system: keycloak, {THREE}, cache: local", "local", "ispn", "clustering"),
    "bucket": ("system: gcs, replicas: [a, b, c], location: us-east1, may_lose: all", "us-east1", "NAM4", "single region"),
    "zone-count": (f"system: opensearch, {THREE}, number_of_replicas: 2, availability_zone_count: 2", "count: 2", "count: 3", "half of its nodes"),
    "monitor": (f"system: maxscale, {THREE}, auto_failover: false", "false", "true", "nothing promotes"),
    "count": (f"system: cnpg, {THREE}, instances: 2, rpo: 1m", "instances: 2", "instances: 3", "instances"),
}


class HiddenFault:
    why = __doc__

    def __init__(self, name, fault):
        self.name, self.fault = f"hidden-fault-{name}", fault

    def check(self, program: Program) -> None:
        def check(keys):
            program.write("f.yaml", f"{HEAD}  s: {{{keys}, survive: [zone]}}\n")
            return program.run("check", "f.yaml", "--fail-on=warning")

        keys, old, new, reason = self.fault
        broken, cured = check(keys), check(keys.replace(old, new))
        if broken.status != 1 or reason not in broken.out:
            raise Miss(f"it isn't refused with '{reason}'")
        if cured.status:
            raise Miss("its cure doesn't pass")


CASES = [HiddenFault(*item) for item in FAULTS.items()]
