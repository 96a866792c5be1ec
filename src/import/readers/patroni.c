/*
 * patroni - reads the members of PostgreSQL clusters, from patronictl or the REST API. The
 * roles of the standbys show how the cluster replicates. Members that stopped are missing after a
 * while.
 */
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"
#include "import/text/last_line_p.h"
#include "import/text_table_p.h"

struct patroni_member {
	struct slice cluster, group, name, host, role, state, timeline, where;
	struct slice lag, replay_lag; /* the first one is about what it has received */
	struct slice frame;           /* the line above its table, with the system identifier */
	uint32_t shard, machine;      /* in the inventory, once it is added */
	bool never_leads, never_in_sync;
};

struct patroni_list {
	struct reader *r;
	struct slice cluster; /* for members without a cluster */
	bool paused, in_bytes; /* in_bytes: lags are in bytes, not in MB */
	VEC(struct patroni_member) members;
};

/* Returns whether it has one of these roles. JSON has "sync_standby" for "Sync Standby". */
static bool has_role(const struct patroni_member *m, const char *roles)
{
	char text[32];
	size_t n = m->role.len;

	for (size_t i = 0; i < n && i < sizeof(text); i++)
		text[i] = m->role.at[i] == '_' ? ' ' : ascii_lower(m->role.at[i]);
	return n <= sizeof(text) && slice_is_any((struct slice){text, n}, roles);
}

static bool is_leader(const struct patroni_member *m)
{
	return has_role(m, "leader|master|primary|standby leader");
}

static bool has_member_with_role(const struct patroni_list *list, const char *role)
{
	VEC_EACH(m, &list->members)
		if (has_role(m, role))
			return true;
	return false;
}

/* ---- standbys that Patroni does not promote ---- */

#define MAX_LAG 1u /* MB; the default of maximum_lag_on_failover */

static uint64_t in_megabytes(uint64_t bytes)
{
	return (bytes + (1u << 19)) >> 20;
}

/* Returns the latest timeline of the leaders in this list, or 0. */
static uint64_t timeline_of_leader(const struct patroni_list *list, uint32_t shard)
{
	uint64_t latest = 0, timeline;

	VEC_EACH(m, &list->members)
		if (m->shard == shard && is_leader(m) && slice_uint(m->timeline, &timeline) &&
		    timeline > latest)
			latest = timeline;
	return latest;
}

/* Returns whether a lag is too large, or isn't known. Tables can have fractions: "0.5". */
static bool is_standby_far_behind(const struct patroni_list *list, struct slice lag)
{
	uint64_t n, fraction;

	if (!lag.len)
		return false;
	uint64_t most = list->in_bytes ? (uint64_t)MAX_LAG << 20 : MAX_LAG;
	if (!slice_uint(slice_before(lag, "."), &n))
		return true;
	return n > most || (n == most && slice_uint(slice_after(lag, "."), &fraction) && fraction);
}

/*
 * Returns whether a standby is up, but can't replace the leader: it is far behind, on an old
 * timeline, or reads old writes from the archive. Synchronous standbys have all writes.
 */
static bool is_patroni_member_behind(const struct patroni_list *list,
                                     const struct patroni_member *m)
{
	uint64_t timeline = 0;

	if (is_leader(m) || state_of_word(list->r, m->state) == SEEN_DOWN)
		return false;
	if (slice_is(m->state, "creating replica"))
		return true;
	if (has_role(m, "sync standby|quorum standby"))
		return false;
	return slice_is(m->state, "in archive recovery") || is_standby_far_behind(list, m->lag) ||
	       (slice_uint(m->timeline, &timeline) && timeline < timeline_of_leader(list, m->shard));
}

/* ---- GET /patroni: what a member says about itself ---- */

/*
 * The list comes from the consensus store, which keeps the entry of a member that has lost power
 * until its ttl ends. Only the member itself can confirm it.
 */
static const struct unknown_form stale_list = {
	"ttl",
	INTERPRET_NONE,
	"members that failed less than Patroni's ttl (30 s) ago, which it still lists as running",
	.fix = "name all members after 'connect patroni', so that each is asked",
	.message = "",
};

struct own_status {
	struct slice state, role, version, replication, paused;
	struct slice last_seen; /* when it has reached the consensus store */
	bool has_no_leader, is_failsafe;
};

/* Since 3.0.4, a whole answer only lacks `replication_state` if the standby receives nothing. */
static bool lacks_stream(const struct reader *r, const struct own_status *s)
{
	if (s->replication.len)
		return !slice_is(s->replication, "streaming");
	if (!s->last_seen.len || !s->version.len)
		return false;
	return natural_order(arena_strndup(&r->inv->arena, s->version.at, s->version.len), "3.0.4") >=
	       0;
}

static enum member_state state_of_member(const struct reader *r, const struct own_status *s)
{
	if (!slice_is(s->state, "running"))
		return REPORT_DOWN;
	if (slice_is(s->role, "replica") &&
	    (lacks_stream(r, s) || (s->has_no_leader && !s->is_failsafe)))
		return REPORT_CUT_OFF;
	return slice_is(s->paused, "true") ? REPORT_PAUSED : REPORT_READY;
}

/* A standby replays all that it has received before a promotion. Before 3.1, there is no name. */
static void read_own_reply(struct reader *r)
{
	struct member_report report = {.machine = NOTHING, .is_own = true};
	struct slice end = {0}, replayed = {0};
	struct own_status s = {0};

	read_json(r, NULL, {"state", .text = &s.state}, {"role", .text = &s.role},
	          {"patroni.name", .text = &report.name}, {"patroni.version", .text = &s.version},
	          {"xlog.location", .text = &end}, {"xlog.received_location", .text = &end},
	          {"xlog.replayed_location", .text = &replayed}, {"xlog.paused", .text = &s.paused},
	          {"replication_state", .text = &s.replication},
	          {"dcs_last_seen", .text = &s.last_seen},
	          {"cluster_unlocked", .flag = &s.has_no_leader},
	          {"failsafe_mode_is_active", .flag = &s.is_failsafe});
	report.state = state_of_member(r, &s);
	report.leads = slice_is_any(s.role, "master|primary");
	report.shows_pause = s.paused.len || !replayed.len; /* a primary replays nothing */
	report.position = read_position(r, replayed, end);
	report.position.sample = 0;
	inv_lacks_states(r);
	inv_report_member(r, report);
}

/* ---- the cluster ---- */

/* Services of this kind depend on the consensus store, one of those under `stores`. */
static void require_consensus_store(struct reader *r)
{
	VEC_EACH(store, &r->inv->work->needed_stores)
		if (store->kind == r->kind)
			return;
	vec_push(&r->inv->work->needed_stores,
	         (struct needed_store){r->kind, locate_text(&r->locator, r->text)});
}

static void count_cluster_notes(struct patroni_list *list)
{
	struct reader *r = list->r;

	count_note(r, r->text, NOTE_GUESSED, MSG_PATRONI_MEMBERS_DISAPPEAR);
	if (has_member_with_role(list, "standby leader"))
		count_note(r, r->text, NOTE_GUESSED, MSG_PATRONI_STANDBY_CLUSTER);
	if (list->paused)
		count_note(r, r->text, NOTE_GUESSED, MSG_PATRONI_MAINTENANCE_MODE);
}

/* The synchronous standbys of a cluster. If it has any, only these are promoted automatically. */
struct synchronous_standbys { bool named, quorum; };

/* Returns them by service, because a list can have several clusters. The caller frees the array. */
static struct synchronous_standbys *find_synchronous_standbys(const struct patroni_list *list)
{
	const struct inventory *inv = list->r->inv;
	struct synchronous_standbys *all = xcalloc(inv->services.len + 1, sizeof(*all));

	VEC_EACH(m, &list->members) {
		struct synchronous_standbys *has = &all[inv->shards.at[m->shard].service];

		has->named |= has_role(m, "sync standby");
		has->quorum |= has_role(m, "quorum standby");
	}
	return all;
}

static enum role role_of_patroni_member(const struct patroni_member *m,
                                        struct synchronous_standbys has)
{
	if (is_leader(m))
		return ROLE_VOTER;
	if (has_role(m, "sync standby|quorum standby"))
		return m->never_leads ? ROLE_FOLLOWER : ROLE_VOTER;
	if (m->never_leads || (m->never_in_sync && (has.named || has.quorum)))
		return ROLE_LEARNER;
	return has.quorum ? ROLE_VOTER : ROLE_STANDBY;
}

/* Before version 1.6.2, patronictl printed no role for replicas. */
static void check_role(const struct patroni_list *list, const struct patroni_member *m)
{
	static const struct unknown_form unknown_role = {
		"role", INTERPRET_MORE, MSG_PATRONI_UNKNOWN_ROLE,
		.run = "patronictl list -f json",
	};
	struct reader *r = list->r;

	if (!m->role.len && list->in_bytes)
		inv_lacks_field(r, m->where, slice_of("role"));
	else if (m->role.len && !is_leader(m) &&
	         !has_role(m, "replica|standby|sync standby|quorum standby|demoted|uninitialized"))
		inv_add_detail(r, inv_add_unknown(r, m->where, &unknown_role), m->role);
}

/*
 * Patroni doesn't show recovery_min_apply_delay, but a delayed standby needs the tag nofailover. It
 * never matters what such a standby has replayed.
 */
static void report_replay_lag(const struct patroni_list *list, const struct patroni_member *m,
                              uint32_t machine)
{
	struct member_report report = {.machine = machine,
	                               .is_delayed = m->never_leads && !is_leader(m)};

	if (slice_uint(slice_before(m->replay_lag, "."), &report.lag) && !list->in_bytes)
		report.lag = MIN(report.lag, UINT32_MAX) << 20;
	inv_report_member(list->r, report);
}

static void describe_cluster(struct patroni_list *list, const struct patroni_member *m,
                             struct synchronous_standbys has)
{
	struct reader *r = list->r;
	const uint32_t service = r->inv->shards.at[m->shard].service;
	struct found_service *s = &r->inv->services.at[service];

	s->system = kind_text(r, has.quorum ? "quorum" : has.named ? "in_step" : "system");
	s->single = !m->group.len;
	if (has_role(m, "standby leader"))
		inv_mark_standby_cluster(r, service);
	if (list->paused)
		inv_set_parameter(r, service, "pause", slice_of("true"));
}

static void add_member_as(struct patroni_list *list, struct patroni_member *m, enum role role,
                          unsigned rank)
{
	struct reader *r = list->r;
	uint32_t machine = inv_machine(r, m->name, m->where);

	m->machine = machine;
	inv_set_host(r, machine, m->host);
	inv_state_word(r, machine, m->state, m->where);
	check_role(list, m);
	report_replay_lag(list, m, machine);
	inv_add_replica(r, m->shard, machine, role, rank);
	if (!is_leader(m) && slice_is_any(m->state, "starting|stopping|restarting")) {
		inv_mark_lagging(r);
	} else if (is_patroni_member_behind(list, m)) {
		uint64_t lag;

		inv_mark_lagging(r);
		if (is_standby_far_behind(list, m->lag) && slice_uint(m->lag, &lag))
			inv_set_lag(r, machine, list->in_bytes ? in_megabytes(lag) : lag, "MB");
		count_note(r, m->where, NOTE_GUESSED, MSG_PATRONI_STANDBY_BEHIND);
	}
}

static void add_patroni_members(struct patroni_list *list)
{
	struct reader *r = list->r;

	require_consensus_store(r);
	count_cluster_notes(list);
	/* sharded clusters have a group for each shard, and others one with the name of the cluster */
	VEC_EACH(m, &list->members) {
		uint32_t service = inv_service(r, m->cluster.len ? m->cluster : list->cluster, m->where);
		m->shard = inv_shard(r, service, m->group.len ? m->group :
		                     slice_of(r->inv->services.at[service].name), m->where);
	}
	CLEANUP(free_pointer) struct synchronous_standbys *standbys = find_synchronous_standbys(list);

	VEC_EACH(m, &list->members) {
		const struct synchronous_standbys has = standbys[r->inv->shards.at[m->shard].service];

		describe_cluster(list, m, has);
		add_member_as(list, m, role_of_patroni_member(m, has), is_leader(m) ? 0 : 1);
	}
	/* Patroni names no leader while none of the members can be promoted */
	VEC_EACH(m, &list->members)
		r->inv->shards.at[m->shard].enough = MAJORITY;
	VEC_EACH(m, &list->members)
		if (is_leader(m))
			r->inv->shards.at[m->shard].enough = 0;
}

/* ---- standby clusters ---- */

/* One table of members. A standby cluster waits for the end, because its primary may come later. */
struct cluster_table {
	struct reader r;
	struct patroni_list list; /* its members are in the arena */
	struct cluster_table *next;
};

struct cluster_tables {
	struct cluster_table *primaries, *standbys;
};

static struct slice system_identifier(const struct patroni_member *m)
{
	const struct slice id = slice_before(slice_after(m->frame, " ("), ")");

	return slice_has_only(id, "0123456789") ? id : (struct slice){0};
}

/* Returns whether two members have copies of one database. JSON has only the cluster's name. */
static bool have_same_data(const struct patroni_member *a, const struct patroni_member *b)
{
	if (a->group.len || b->group.len)
		return false;
	if (system_identifier(a).len && system_identifier(b).len)
		return slice_equal(system_identifier(a), system_identifier(b));
	return slice_equal(a->cluster, b->cluster);
}

static void keep_table(struct cluster_table **first, const struct patroni_list *list)
{
	struct arena *arena = &list->r->inv->arena;
	struct cluster_table *t = arena_alloc(arena, sizeof(*t));

	*t = (struct cluster_table){*list->r, *list, *first};
	t->list.r = &t->r;
	t->list.members.at = ARENA_COPY(arena, &list->members);
	*first = t;
}

/* Gives the first site its roles in patroni-standby-cluster, where standbys are the second site. */
static void make_first_site(struct cluster_table *t)
{
	struct inventory *inv = t->r.inv;
	const uint32_t shard = t->list.members.at->shard, service = inv->shards.at[shard].service;
	const bool is_synchronous = has_member_with_role(&t->list, "sync standby|quorum standby");

	inv->services.at[service].system = kind_text(&t->r, "two_sites");
	if (is_synchronous)
		inv_set_parameter(&t->r, service, "synchronous_mode", slice_of("true"));
	gather_replicas(inv);
	FOUND_REPLICAS_EACH(replica, inv, shard) {
		VEC_EACH(m, &t->list.members)
			if (m->machine == replica->machine && replica->role == ROLE_STANDBY)
				replica->role = is_synchronous ? ROLE_LEARNER : ROLE_VOTER;
	}
}

static void join_primary_cluster(struct cluster_table *standby, struct cluster_table *primary)
{
	VEC_EACH(m, &standby->list.members) {
		m->shard = primary->list.members.at->shard;
		add_member_as(&standby->list, m, m->never_leads ? ROLE_LEARNER : ROLE_STANDBY,
		              is_leader(m) ? 2 : 3);
	}
	make_first_site(primary);
}

static void add_standby_clusters(struct reader *r)
{
	struct cluster_tables *all = inv_kind_memory(r, sizeof(*all));

	for (struct cluster_table *t = all->standbys; t; t = t->next) {
		struct cluster_table *primary = all->primaries;

		while (primary && !have_same_data(primary->list.members.at, t->list.members.at))
			primary = primary->next;
		if (primary)
			join_primary_cluster(t, primary);
		else
			add_patroni_members(&t->list);
	}
}

static bool are_in_one_table(const struct patroni_member *a, const struct patroni_member *b)
{
	return a->frame.at == b->frame.at && slice_equal(a->cluster, b->cluster);
}

/* Returns the members from `first` on that are in its table. They stay in `list`. */
static struct patroni_list table_at(const struct patroni_list *list, size_t first)
{
	struct patroni_list table = *list;

	table.members.at += first;
	table.members.len = 1;
	while (first + table.members.len < list->members.len &&
	       are_in_one_table(table.members.at, &table.members.at[table.members.len]))
		table.members.len++;
	return table;
}

static void postpone_standby_cluster(struct cluster_tables *all, const struct patroni_list *table)
{
	VEC_EACH(m, &table->members)
		inv_machine(table->r, m->name, m->where); /* so that the output counts as read */
	keep_table(&all->standbys, table);
}

/* Adds the primary clusters of a list now, and its standby clusters at the end. */
static void add_clusters(struct patroni_list *list)
{
	struct cluster_tables *all = inv_kind_memory(list->r, sizeof(*all));
	struct patroni_list primaries = *list, table;

	memset(&primaries.members, 0, sizeof(primaries.members));
	for (size_t i = 0; i < list->members.len; i += table.members.len) {
		table = table_at(list, i);
		if (has_member_with_role(&table, "standby leader") && !list->r->topology)
			postpone_standby_cluster(all, &table);
		else
			vec_append_all(&primaries.members, &table.members);
	}
	add_patroni_members(&primaries);
	for (size_t i = 0; i < primaries.members.len && !list->r->topology; i += table.members.len) {
		table = table_at(&primaries, i);
		keep_table(&all->primaries, &table);
	}
	inv_call_at_end(list->r, add_standby_clusters);
	vec_free(&primaries.members);
}

/* ---- patronictl list and topology, GET /cluster ---- */

CELL_IS_ANY(is_listed_role, "Leader|Replica|Sync Standby|Quorum Standby|Standby Leader|Master|Primary")

CELL_IS_ANY(is_listed_state, "running|streaming|in archive recovery|starting|stopped|stopping|"
                             "crashed|restarting|creating replica|start failed|restart failed|"
                             "stop failed|initializing new cluster|initdb failed|"
                             "running custom bootstrap script|custom bootstrap failed|"
                             "starting after custom bootstrap")

CELL_IS_ANY(is_running_state, "running|streaming|starting|stopped|stopping|crashed|restarting|failed")

enum member_cell {
	MEMBER_CLUSTER,
	MEMBER_GROUP,
	MEMBER_NAME,
	MEMBER_HOST,
	MEMBER_ROLE,
	MEMBER_LEADER,
	MEMBER_STATE,
	MEMBER_TAGS,
	MEMBER_NOFAILOVER,
	MEMBER_PRIORITY,
	MEMBER_NOSYNC,
	MEMBER_TIMELINE,
	MEMBER_LAG,
	MEMBER_REPLAY_LAG,
	MEMBER_CELLS
};

static const struct table_form member_table = {
	.ncells = MEMBER_CELLS,
	.is_row_word = is_running_state,
	.rows = "members",
	.has_paths = true,
	.columns =
		{
			{{"Cluster"}, NULL, CELL_FILLED},
			{{"Group"}, cell_is_number, CELL_FILLED},
			{{"Member", ".name"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"Host"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"Role"}, is_listed_role, CELL_WORDS}, /* empty for replicas before version 1.6.2 */
			{{"Leader"}, NULL, CELL_SPARSE},        /* "*", in version 1.0 */
			{{"State"}, is_listed_state, CELL_REQUIRED | CELL_FILLED | CELL_WORDS},
			{{"Tags"}, NULL, CELL_WORDS | CELL_SPARSE},
			{{".Tags.nofailover"}, NULL, 0},
			{{".Tags.failover_priority"}, NULL, 0},
			{{".Tags.nosync"}, NULL, 0},
			{{"TL", "timeline"}, cell_is_number, CELL_SPARSE},
			{{"Lag in MB", "Lag", "Receive Lag"}, NULL, CELL_SPARSE},
			{{"Replay Lag", "replay_lag", "Lag"}, NULL, CELL_SPARSE}, /* tables have "Lag" twice */
			{{"Receive LSN"}, NULL, CELL_SPARSE},
			{{"Replay LSN"}, NULL, CELL_SPARSE},
			{{"Pending restart"}, NULL, CELL_SPARSE},
			{{"Pending restart reason"}, NULL, CELL_WORDS | CELL_SPARSE},
			{{"Scheduled restart"}, NULL, CELL_WORDS | CELL_SPARSE},
		},
};

/* Returns the value of a tag in a list such as "{nofailover: true, nosync: true}". */
static struct slice tag_value(struct slice tags, const char *name)
{
	struct slice value = slice_trim(slice_after(tags, name));
	size_t len = 0;

	value = slice_begins(value, ":") ? slice_trim(slice_from(value, 1)) : (struct slice){0};
	while (len < value.len && !strchr(" ,;}\"", value.at[len]))
		len++;
	return (struct slice){value.at, len};
}

/*
 * Returns whether a member never becomes the leader. A priority of 0 or less means the same as
 * 'nofailover: true', but counts only without that tag.
 */
static bool never_leads(const struct slice *cells)
{
	struct slice tags = cells[MEMBER_TAGS],
	             fixed = cells[MEMBER_NOFAILOVER].len ? cells[MEMBER_NOFAILOVER] :
	                                                    tag_value(tags, "nofailover"),
	             priority = cells[MEMBER_PRIORITY].len ? cells[MEMBER_PRIORITY] :
	                                                     tag_value(tags, "failover_priority");

	if (fixed.len)
		return slice_is_like(fixed, "true");
	return priority.len && (*priority.at == '-' || slice_has_only(priority, "0"));
}

/* Returns the word after a label in the upper edge of the frame, where long names are cut off. */
static struct slice word_after(struct slice frame, const char *label)
{
	struct slice rest = slice_after(frame, label), word = {0};

	slice_word(&rest, &word);
	return slice_strip_end(word, "+-,)");
}

static void read_patroni_table(struct reader *r)
{
	static const char paused[] = "Maintenance mode: on";
	bool json = r->shape->form == FORM_JSON;
	struct patroni_list list = {
		.r = r,
		.cluster = json ? json_text_at(r, r->text.at, "scope") : (struct slice){0},
		.paused = json ? slice_is(json_text_at(r, r->text.at, "pause"), "true") :
	                     slice_find(r->text, paused) != NULL,
	};
	list.in_bytes = json && !strcmp(r->shape->name, "cluster");
	struct text_table t = text_table_open(r, &member_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		struct slice cluster = word_after(t.row.above, "luster: "),
		             group = word_after(t.row.above, "(group: "), name = cells[MEMBER_NAME];
		if (!name.len) {
			jr_fail(r->json, t.row.line, "a member has no name");
			continue;
		}
		if (slice_begins(name, "+ ")) /* such as "+ wiki-2", which replicates from the one above */
			name = slice_trim(slice_from(name, 1));
		if (!json && t.has[MEMBER_LAG] && !cells[MEMBER_LAG].len &&
		    slice_is_any(cells[MEMBER_ROLE], "Replica|Sync Standby|Quorum Standby") &&
		    slice_is(cells[MEMBER_STATE], "streaming"))
			inv_lacks_field(r, t.row.line, slice_of("Lag"));
		vec_push(
			&list.members,
			(struct patroni_member){
				.cluster = cells[MEMBER_CLUSTER].len ? cells[MEMBER_CLUSTER] : cluster,
				.group = cells[MEMBER_GROUP].len ? cells[MEMBER_GROUP] : group,
				.name = name,
				.host = cells[MEMBER_HOST],
				.role = cells[MEMBER_LEADER].len ? slice_of("Leader") : cells[MEMBER_ROLE],
				.state = cells[MEMBER_STATE],
				.timeline = cells[MEMBER_TIMELINE],
				.lag = cells[MEMBER_LAG],
				.replay_lag = cells[MEMBER_REPLAY_LAG],
				.where = t.row.line,
				.frame = t.row.above,
				.never_leads = never_leads(cells),
				.never_in_sync = slice_is_like(cells[MEMBER_NOSYNC], "true") ||
		                         slice_is_like(tag_value(cells[MEMBER_TAGS], "nosync"), "true"),
			});
	}
	const struct slice last = unterminated_line(slice_strip(r->text, "\r\n"));

	if (!json && is_piece_of(last, paused))
		inv_cut_line(r, last);
	add_clusters(&list);
	vec_free(&list.members);
}

static const struct export_shape patroni_shapes[] = {
	{.name = "list", .form = FORM_JSON, .read = read_patroni_table,
	 .marks = {"[].Member [].Role", "[].Member [].Leader"}},
	{.name = "cluster", .form = FORM_JSON, .read = read_patroni_table,
	 .marks = {"members[].api_url members[].role"}},
	{.name = "table", .table = &member_table, .read = read_patroni_table},
	{.name = "yaml", .form = FORM_YAML, .marks = {"^- Cluster: "}},
	{.name = "member", .form = FORM_JSON, .read = read_own_reply,
	 .marks = {"patroni.scope patroni.version"}},
	{.name = NULL},
};
const struct kind patroni_kind = {
	.name = "patroni", .shapes = patroni_shapes, .unasked = &stale_list};
