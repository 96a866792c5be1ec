/*
 * mysql - reads the members of Group Replication, from performance_schema or from MySQL Shell.
 * The latter also lists expelled members and asynchronous replicas.
 */
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/member_reports_p.h"
#include "import/reader_p.h"
#include "import/text_table_p.h"

/* ---- performance_schema.replication_group_members ---- */

CELL_IS_ANY(is_group_member_state, "ONLINE|RECOVERING|OFFLINE|ERROR|UNREACHABLE")

/* GreatSQL also has arbitrators, which vote, but have no data. */
CELL_IS_ANY(is_group_member_role, "PRIMARY|SECONDARY|ARBITRATOR")

enum row_cell { ROW_HOST, ROW_PORT, ROW_STATE, ROW_ROLE, ROW_ID, ROW_CELLS };

static const struct table_form row_table = {
	.ncells = ROW_CELLS, .is_row_word = is_group_member_state, .unheaded = (const char *const[]){
		"CHANNEL_NAME MEMBER_ID MEMBER_HOST MEMBER_PORT MEMBER_STATE MEMBER_ROLE MEMBER_VERSION"
		" MEMBER_COMMUNICATION_STACK",
		"MEMBER_HOST MEMBER_PORT MEMBER_STATE MEMBER_ROLE", "MEMBER_HOST MEMBER_STATE MEMBER_ROLE", NULL,
	},
	.columns = {
		{{"MEMBER_HOST"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"MEMBER_PORT"}, cell_is_number, CELL_FILLED},
		{{"MEMBER_STATE"}, is_group_member_state, CELL_FILLED},
		{{"MEMBER_ROLE"}, is_group_member_role, 0},
		{{"MEMBER_ID"}, NULL, CELL_FILLED},
		{{"CHANNEL_NAME"}, NULL, CELL_FILLED},
		{{"MEMBER_VERSION"}, cell_is_measure, 0},
		{{"MEMBER_COMMUNICATION_STACK"}, NULL, 0},
	},
};

static uint32_t add_group_member(struct reader *r, uint32_t shard, struct slice address,
                                 struct slice state, struct slice role, struct slice where)
{
	uint32_t machine = inv_machine_at_address(r, address, where);

	if (state.len)
		inv_state_word(r, machine, state, where);
	inv_add_replica(r, shard, machine, slice_is(role, "ARBITRATOR") ? ROLE_ARBITER : ROLE_VOTER,
	                slice_is(role, "PRIMARY") ? 0 : 1);
	if (slice_is(state, "RECOVERING"))
		inv_mark_lagging(r);
	if (slice_is(state, "UNREACHABLE")) /* until the group expels it */
		inv_mark_current_voter(r);
	return machine;
}

struct member_rows {
	uint32_t shard; /* index + 1; 0: none yet */
	bool has_roles; /* version 5.7 has none */
	bool has_primary;
	bool discarded; /* in a --topology, whose shards are discarded */
};

static void read_member_rows(struct reader *r)
{
	struct text_table t = text_table_open(r, &row_table);
	struct member_rows *rows = inv_kind_memory(r, sizeof(*rows));
	struct slice outsider = {0};
	size_t n = 0;

	/* MySQL Shell can print each row as a separate JSON document, and these belong to one shard */
	if (!t.single || !rows->shard || rows->discarded)
		*rows = (struct member_rows){
			.shard = inv_single_shard(r, (struct slice){0}, r->text) + 1, .discarded = r->topology,
		};
	while (text_table_next(&t)) {
		struct slice host = t.row.cells[ROW_HOST], port = t.row.cells[ROW_PORT],
		             role = t.row.cells[ROW_ROLE];

		if (!host.len || slice_is(host, "NULL")) {
			report_error(r, t.row.line, MSG_MYSQL_NOT_RUNNING);
			continue;
		}
		if (!n++ && slice_is_any(t.row.cells[ROW_STATE], "OFFLINE|ERROR"))
			outsider = t.row.line;
		if (t.has[ROW_ROLE] && !t.assumed_headings && !role.len &&
		    slice_is(t.row.cells[ROW_STATE], "ONLINE"))
			inv_lacks_field(r, t.row.line, slice_of("MEMBER_ROLE"));
		if (cell_is_number(port))
			host = inv_printf(r, "%.*s:%.*s", SLICE_ARGS(host), SLICE_ARGS(port));
		inv_add_id(r, add_group_member(r, rows->shard - 1, host, t.row.cells[ROW_STATE], role,
		                               t.row.line), t.row.cells[ROW_ID]);
		inv_identify_member(r, t.row.cells[ROW_ID], host);
		rows->has_roles |= is_group_member_role(role);
		rows->has_primary |= slice_is(role, "PRIMARY");
	}
	if (n == 1 && outsider.at && !t.single)
		report_error(r, outsider, MSG_MYSQL_OUTSIDE_GROUP);
	if (!t.has[ROW_STATE])
		inv_lacks_states(r);
	r->inv->shards.at[rows->shard - 1].enough =
		rows->has_roles && !rows->has_primary ? MAJORITY : 0;
}

/* ---- status() and describe() of MySQL Shell ---- */

struct shell_member {
	struct slice address, status, role, mode, lag, where;
};

/*
 * The members of an InnoDB Cluster or of an asynchronous ReplicaSet, read replicas, or the members
 * of a cluster that follows another one in a ClusterSet.
 */
enum shell_part { PART_GROUP, PART_REPLICA_SET, PART_READERS, PART_REPLICA_CLUSTER };
struct shell_cluster {
	struct reader *r;
	uint32_t shard;
	enum shell_part part;
	bool is_behind; /* it is in a ClusterSet, but doesn't follow the primary cluster now */
};

static void read_shell_topology(struct jr *j, void *cluster);

/* A lag is a time such as "00:12:03.5", or "applier_queue_applied". A minute counts as behind. */
static void report_applier_lag(struct reader *r, uint32_t machine, struct slice lag)
{
	if (slice_has_only(lag, "0123456789:.") && slice_count(lag, ':') == 2 &&
	    !slice_begins(lag, "00:00:"))
		inv_report_member(r, (struct member_report){.machine = machine, .state = REPORT_SYNCING});
}

static void read_shell_member(struct jr *j, const struct shell_cluster *cluster)
{
	struct shell_member m = {.where = j->token, .address = j->key};
	struct reader *r = cluster->r;
	struct shell_cluster readers = {r, cluster->shard, PART_READERS, cluster->is_behind};

	jr_read(j, &readers, {"address", .text = &m.address}, {"status", .text = &m.status},
	        {"memberRole", .text = &m.role}, {"instanceRole", .text = &m.role},
	        {"mode", .text = &m.mode}, {"replicationLag", .text = &m.lag},
	        {"replication.replicationLag", .text = &m.lag},
	        {"readReplicas", .call = read_shell_topology});
	if (!m.address.len) {
		jr_fail(j, m.where, "a member has no 'address'");
		return;
	}
	if (!m.status.len) /* this is describe() */
		inv_lacks_states(r);
	bool leads = slice_is(m.role, "PRIMARY") || (!m.role.len && slice_is(m.mode, "R/W"));
	uint32_t machine = inv_machine_at_address(r, m.address, m.where);

	if (!leads)
		report_applier_lag(r, machine, m.lag);
	if (cluster->part == PART_GROUP) {
		add_group_member(r, cluster->shard, m.address, m.status,
		                 leads ? slice_of("PRIMARY") : m.role, m.where);
		return;
	}
	if (m.status.len)
		inv_state_word(r, machine, m.status, m.where);
	if (cluster->part == PART_REPLICA_CLUSTER)
		inv_add_replica(r, cluster->shard, machine, ROLE_STANDBY, leads ? 2 : 3);
	else
		inv_add_replica(r, cluster->shard, machine,
		                cluster->part == PART_READERS ? ROLE_LEARNER :
		                leads                         ? ROLE_VOTER :
		                                                ROLE_STANDBY,
		                leads ? 0 : 1);
	if (cluster->is_behind ||
	    (cluster->part == PART_REPLICA_CLUSTER && slice_is(m.status, "RECOVERING")))
		inv_mark_lagging(r);
}

/* Reads the members. They are an object with their labels as keys, or an array in describe(). */
static void read_shell_topology(struct jr *j, void *cluster)
{
	enum jr_event event = j->event == JR_ARRAY ? JR_ARRAY : JR_OBJECT;

	for (unsigned in = jr_enter(j, event); jr_more(j, in);)
		read_shell_member(j, cluster);
}

/* Returns whether a group with this status accepts no writes, although members are up. */
static bool is_blocked(struct slice status)
{
	return slice_is_any(status, "NO_QUORUM|OFFLINE|ERROR|FENCED_WRITES");
}

/* Returns its shard. */
static uint32_t read_shell_cluster(struct reader *r, struct slice name, enum shell_part part)
{
	struct jr *j = r->json;
	struct shell_cluster cluster = {r, inv_single_shard(r, name, j->token), .part = part};
	struct slice status = {0};

	if (part == PART_REPLICA_SET)
		inv_set_system(r, cluster.shard, "replica_set");
	jr_read(j, &cluster, {"topology", .call = read_shell_topology}, {"status", .text = &status});
	if (part == PART_GROUP && is_blocked(status))
		inv_mark_unavailable(r, cluster.shard, MAJORITY);
	return cluster.shard;
}

/* Reads an InnoDB Cluster, which may be part of a ClusterSet. Its object begins at `status`. */
static void read_innodb_cluster(struct reader *r, const char *status)
{
	const struct slice role = json_text_at(r, status, "clusterRole");
	const uint32_t shard = read_shell_cluster(r, json_text_at(r, status, "clusterName"),
	                                          PART_GROUP);

	if (!slice_is(role, "REPLICA"))
		return;
	inv_mark_standby_cluster(r, r->inv->shards.at[shard].service);
	count_note(r, role, NOTE_GUESSED, MSG_MYSQL_REPLICA_CLUSTER);
}

/* ---- a ClusterSet ---- */

/*
 * Reads one of its clusters. Returns whether that is the primary cluster and accepts writes. The
 * others are read-only copies, which a person can promote.
 */
static bool read_cluster_of_set(struct reader *r, uint32_t shard, struct slice primary)
{
	struct jr *j = r->json;
	const struct slice name = j->key, role = json_text_at(r, j->token.at, "clusterRole");
	const struct slice status = json_text_at(r, j->token.at, "status");
	const struct slice global = json_text_at(r, j->token.at, "globalStatus");
	const bool is_primary = !slice_is(global, "INVALIDATED") &&
	                        (role.len ? slice_is(role, "PRIMARY") : slice_equal(name, primary));
	const bool follows = slice_is(global, "OK") && !is_blocked(status);
	struct shell_cluster cluster = {r, shard, is_primary ? PART_GROUP : PART_REPLICA_CLUSTER,
	                                .is_behind = !is_primary && !follows};
	const uint64_t nknown = r->inv->work->mentions;

	if (!role.len && !primary.len)
		inv_lacks_field(r, j->token, slice_of("clusterRole"));
	jr_read(j, &cluster, {"topology", .call = read_shell_topology});
	if (r->inv->work->mentions == nknown)
		count_note(r, name, NOTE_SKIPPED, "[cluster is|clusters are] listed without members");
	return is_primary && !is_blocked(status) && r->inv->work->mentions > nknown;
}

/* All clusters have the same data, so they are one service. `set` is where its object begins. */
static void read_cluster_set(struct reader *r, const char *set)
{
	const uint32_t shard = inv_single_shard(r, json_text_at(r, set, "domainName"), r->json->token);
	const uint32_t service = r->inv->shards.at[shard].service;
	const struct slice primary = json_text_at(r, set, "primaryCluster");
	bool accepts_writes = false;

	inv_set_parameter(r, service, "failover", slice_of("manual"));
	r->inv->services.at[service].comment = "a ClusterSet: its replica clusters are the standbys";
	for (unsigned all = jr_enter(r->json, JR_OBJECT); jr_more(r->json, all);)
		accepts_writes |= read_cluster_of_set(r, shard, primary);
	if (!accepts_writes)
		inv_mark_unavailable(r, shard, MAJORITY);
}

/* ---- all outputs of MySQL Shell ---- */

static void read_shell_status(struct reader *r)
{
	struct jr *j = r->json;

	jr_next(j);
	const char *begin = j->token.at;
	for (unsigned in = jr_enter(j, JR_OBJECT); jr_more(j, in);) {
		if (jr_key_is(j, "defaultReplicaSet"))
			read_innodb_cluster(r, begin);
		else if (jr_key_is(j, "replicaSet"))
			read_shell_cluster(r, json_text_at(r, j->token.at, "name"), PART_REPLICA_SET);
		else if (jr_key_is(j, "clusters"))
			read_cluster_set(r, begin);
	}
}

static const struct export_shape mysql_shapes[] = {
	{.name = "members", .table = &row_table, .read = read_member_rows,
	 .marks = {"CHANNEL_NAME*MEMBER_ID", "^MEMBER_HOST:"}},
	{.name = "rows", .form = FORM_JSON, .read = read_member_rows,
	 .marks = {"[].MEMBER_HOST [].MEMBER_STATE", "MEMBER_HOST MEMBER_STATE"}},
	{.name = "status", .form = FORM_JSON, .read = read_shell_status,
	 .marks = {"defaultReplicaSet.topology.*.address", "defaultReplicaSet.topology[].address",
	           "replicaSet.topology.*.address", "clusters.*.topology.*.address"}},
	{.name = "replica", .marks = {"Slave_IO_State", "Replica_IO_State", "Server_id*Slave_UUID",
	                              "Server_Id*Replica_UUID"}},
	{.name = "set", .form = FORM_JSON, .marks = {"clusters.*.globalStatus", "clusters.*.clusterRole"}},
	{.name = NULL},
};
const struct kind mysql_kind = {.name = "mysql", .shapes = mysql_shapes, .lagging_votes = true};
