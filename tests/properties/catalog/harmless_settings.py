"""A key that sounds like membership, elections, acknowledgment or flushing needs a reason to count as harmless."""
import json
import re
from pathlib import Path

import yaml

from runner.program import Miss, Program

SETTINGS = Path(__file__).parents[3] / "src/systems/settings.yaml"
SUSPICIOUS = re.compile(r"(?i)quorum(?!_queue)|vot|member|sync|flush|(?<![a-z])ack|(?<!s)elect|promot|failover|bootstrap"
                        r"|consisten|durab|concern|seed|roles$")
REASONS = {
    "it is modeled in the setups where it has an effect": """
        synchronous_mode_strict synchronous_node_count sync_relay_log innodb_flush_log_at_timeout
        rpl_semi_sync_replica_enabled rpl_semi_sync_source_wait_point rpl_semi_sync_source_wait_no_replica
        rpl_semi_sync_source_timeout rpl_semi_sync_master_timeout rpl_semi_sync_source_wait_for_replica_count
        rpl_semi_sync_master_wait_for_slave_count controller.quorum.election.timeout.ms controller.quorum.fetch.timeout.ms
        ha-sync-mode ha-promote-on-shutdown ha-promote-on-failure cluster.auto_shrink_voting_configuration
        translog.sync_interval process.roles x-quorum-initial-group-size""",
    "it says how or when to flush, not whether an acknowledgment waits for that": """
        wal_sync_method wal_writer_flush_after checkpoint_flush_after recovery_init_sync_method aof-rewrite-incremental-fsync
        syncPeriodSecs controller.quorum.append.linger.ms binlog_group_commit_sync_delay rdb-save-incremental-fsync
        commitlog_sync_group_window commitlog_sync_batch_window_in_ms hints_flush_period hints_flush_period_in_ms""",
    "it chooses among members or methods, with the same quorum": """
        maximum_lag_on_syncnode group_replication_member_weight electionAlg promote_trigger_file promote_command
        service_promote_command standby_disconnect_on_failover promotion_tier""",
    "it only times retries": """
        failover-timeout controller.quorum.election.backoff.max.ms controller.quorum.request.timeout.ms
        controller.quorum.retry.backoff.ms unclean.leader.election.interval.ms initial-election-tick-advance
        async_query_timeout election_rerun_interval quorumCnxnTimeoutMs electionPortBindRetry""",
    "it concerns how a replica catches up": """
        max_sync_workers_per_subscription sync_source_info sync_master_info parallel-syncs repl-diskless-sync
        repl-diskless-sync-delay rdb-del-sync-files syncEnabled member_slots_ttl repl-diskless-sync-max-replicas
        replica-lazy-flush""",
    "it concerns how fresh reads are": """
        wsrep_sync_wait consistency_mode""",
    "the model takes its weakest value": """
        hadr_syncmode""",
    "it only says what a minority does, which has stopped anyway": """
        on-no-quorum failover_when_quorum_exists""",
    "it only helps members find each other": """
        controller.quorum.bootstrap.servers mon_initial_members""",
    "it only matters while a disk stalls": """
        periodic_commitlog_sync_lag_block""",
    "it is about queries or metrics": """
        synchronize_seqscans enable_async_append ideal_consistency_level""",
    # repmgr.conf.sample and the manual, repmgr standby promote; Ceph's mon-osd-interaction.rst; zookeeperAdmin.md
    "it times bookkeeping, or a check that only reports": """
        witness_sync_interval promote_check_timeout promote_check_interval osd_mon_ack_timeout fsync.warningthresholdms""",
    # Patroni's yaml_configuration.rst, Bootstrap configuration
    "it only applies when the cluster is first created": """
        bootstrap.method bootstrap.users post_bootstrap""",
    # repmgrd-physical.c
    "it skips a check of the winner's metadata, after the same election": """
        always_promote""",
    # MySQL manual, Configuring an Instance for Group Replication; Elasticsearch's discovery-settings.asciidoc;
    # Cassandra's dynamo.adoc; zookeeperAdmin.md
    "it says how members connect, not which ones count": """
        group_replication_group_seeds discovery.seed_hosts discovery.seed_providers seed_provider quorumListenOnAllIPs
        sslQuorum""",
    # MySQL manual, enforce_gtid_consistency; MongoDB 4.4 manual, Read Concern "majority"
    "it says which statements or reads are allowed": """
        enforce_gtid_consistency enableMajorityReadConcern""",
    # RabbitMQ 3.13 manual, Classic Queue Mirroring
    "it sizes the batches in which a mirror catches up": """
        ha-sync-batch-size mirroring_sync_batch_size""",
    # Elasticsearch's translog.asciidoc; Ceph's journal-ref.rst
    "it limits how much of a log is replayed after a crash": """
        translog.flush_threshold_size filestore_max_sync_interval""",
}


def product_of(row: dict) -> dict:
    """Returns the keys of a service that a row of the catalog applies to."""
    queue_type = {key: value for key, value in row.get("with", {}).items() if key == "x-queue-type"}
    return {"system": (row.get("systems") or row["names"])[0], **queue_type}


class HarmlessSettings:
    name, why = "harmless-settings-have-a-reason", "A new key in `tuning` may decide a quorum. If it doesn't, a note names it."

    def check(self, program: Program) -> None:
        rows = yaml.load(SETTINGS.read_text(encoding="utf-8"), getattr(yaml, "CBaseLoader", yaml.BaseLoader))
        products = {key: product_of(row) for row in reversed(rows) for key in row.get("tuning", []) if SUSPICIOUS.search(key)}
        if unexplained := set(products) - set(" ".join(REASONS.values()).split()):
            raise Miss(f"look these up, and give each an effect, a doubt or a reason: {sorted(unexplained)}")
        modeled = {key for row in rows for key in row.get("effects", {})}
        services = {key: {**product, "replicas": ["a", "b", "c"], key: "1"}
                    for key, product in products.items() if key not in modeled}
        program.write("f.yaml", json.dumps({"faultline": 1, "topology": ["a", "b", "c"], "services": services}, indent=1))
        findings = json.loads(program.run("check", "f.yaml", "--format", "json").out)["files"][0]["diagnostics"]
        if dropped := set(services) - {found.get("service") for found in findings if found["code"] == "FL423"}:
            raise Miss(f"no note names {sorted(dropped)}")


CASES = [HarmlessSettings()]
