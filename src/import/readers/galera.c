/*
 * galera - reads the members of a MariaDB, MySQL or Percona XtraDB cluster.
 *
 * Tables have the members that were up when the cluster last had a quorum. The status of a member
 * has the addresses of those that it can reach, and tells whether they have a quorum. The
 * arbitrator is called garb, or has neither name nor address. Variables of Galera begin with
 * "wsrep". A segment is a group of members that are near each other, usually a datacenter.
 */
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/readers/cluster_members_p.h"
#include "import/text_table_p.h"

enum {
	GALERA_IN_PRIMARY = MEMBER_FACT,     /* a member with a quorum can reach it */
	GALERA_IN_OTHERS = MEMBER_FACT << 1, /* a member without a quorum can reach it */
};

#define REACHABLE (GALERA_IN_PRIMARY | GALERA_IN_OTHERS)

/* An address in wsrep_cluster_address, which has all members, also those that failed. */
struct configured_address {
	struct configured_address *next;
	const struct reader *r;
	struct slice address;
};

struct galera {
	struct configured_address *configured;
	struct cluster_rows cluster;
	bool has_quorum, lacks_quorum; /* of members whose status is known */
	/* the most members that one of them can reach, by whether it has a quorum */
	size_t reachable[2];
	struct src_pos nameless;       /* a status with a member without an address; line 0: none */
};

static uint32_t add_galera_member(const struct cluster_export *e, struct slice id,
                                  struct slice name, struct slice address, struct slice where,
                                  unsigned facts)
{
	/* Galera prints these two words if it doesn't know the address */
	bool known = address.len && !slice_is(address, "AUTO") && !slice_is(address, "unspecified"),
	     arbitrates = slice_is_like(name, "garb") || (!name.len && !address.len);
	struct reader *r = e->r;
	uint32_t machine = arbitrates ? inv_machine(r, slice_of("garb"), where) :
	                   name.len   ? inv_machine(r, name, where) :
	                                inv_machine_at_address(r, address, where);
	address = known ? address : (struct slice){0};
	inv_set_host(r, machine, address);
	cluster_add(e, &(struct cluster_member){
					   .key = id,
					   .addresses = address,
					   .host = host_of(address),
					   .where = where,
					   .machine = machine,
					   .role = arbitrates ? ROLE_ARBITER : ROLE_VOTER,
					   .facts = facts,
				   });
	return machine;
}

/* ---- members that were down ---- */

/* Returns the shard of the cluster. Adds it if no other export has members. */
static uint32_t shard_of_cluster(struct reader *r, const struct cluster_rows *c)
{
	for (uint32_t i = 0; i < r->inv->shards.len; i++)
		if (c->last && r->inv->shards.at[i].service == c->service &&
		    r->inv->shards.at[i].inexact != c->listed)
			return i;
	return inv_single_shard(r, (struct slice){0}, r->text);
}

static size_t count_members(const struct cluster_rows *c)
{
	size_t n = 0;

	for (const struct cluster_member *m = cluster_next(c, NULL); m; m = cluster_next(c, m))
		n += !is_stranger(c, m);
	return n;
}

/* Adds members that only a count shows, and returns how many. */
static size_t add_unseen_members(struct reader *r, const struct cluster_rows *c, size_t n,
                                 const struct unknown_form *form)
{
	uint32_t shard = n ? shard_of_cluster(r, c) : NOTHING;

	n = n < MAX_REPLICAS ? n : MAX_REPLICAS;
	for (size_t i = 0; i < n; i++) {
		uint32_t machine = inv_unseen_member(r, r->text);

		inv_add_replica(r, shard, machine, ROLE_VOTER, 2);
		if (form)
			inv_unknown_add_seen_machine(r, form, machine);
	}
	return n;
}

/*
 * Finds members of the list that no other one can reach. If they can't be compared by their
 * addresses, only the number of members that were down is known. Returns the number of all members.
 */
static size_t find_members_down(struct reader *r, const struct galera *g)
{
	const struct cluster_rows *c = &g->cluster;
	size_t known = count_members(c), reachable = g->reachable[g->has_quorum], matched = 0;

	for (struct cluster_member *m = cluster_next(c, NULL); m; m = cluster_next(c, m))
		matched += !is_stranger(c, m) && (m->facts & REACHABLE);
	for (struct cluster_member *m = cluster_next(c, NULL); m; m = cluster_next(c, m)) {
		if (is_stranger(c, m))
			continue;
		if ((m->facts & REACHABLE) || reachable >= known)
			inv_set_flags(r, m->machine, FOUND_UP);
		else if (matched >= reachable)
			inv_set_flags(r, m->machine, FOUND_DOWN);
	}
	if (matched < reachable && reachable < known)
		cluster_unknown_states(r, c, known - reachable, REACHABLE);
	return known + add_unseen_members(r, c, reachable > known ? reachable - known : 0, NULL);
}

/* ---- configured members ---- */

static bool is_known_address(struct inventory *inv, const struct cluster_rows *c,
                             struct slice address)
{
	struct slice host = host_of(address);
	const char *text = slice_copy(&inv->arena, host);

	for (const struct cluster_member *m = c->last; m; m = m->next) {
		const struct found_machine *own = &inv->machines.at[m->machine];

		if (slice_equal(m->host, host) || (own->host && can_be_same_host(text, own->host)) ||
		    can_be_same_host(text, own->name))
			return true;
	}
	return false;
}

/*
 * Adds configured members that no other export has. They were probably down, if another one has
 * `members` at all: those that fail disappear from the others. If one side has only names and the
 * other one only addresses, only their numbers can be compared.
 */
static void add_configured_members(const struct galera *g, size_t members)
{
	static const struct unknown_form only_configured = {
		.id = "configured",
		.interpretation = INTERPRET_STATE,
		.starts_down = true,
		.message = "",
		.text = "only wsrep_cluster_address has {machines}",
		.run =
			"mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'",
	};
	CLEANUP(table_release) struct table hosts = {0};
	uint32_t shard = NOTHING;
	bool comparable = !members;

	for (const struct configured_address *a = g->configured; a; a = a->next) {
		comparable |= is_known_address(a->r->inv, &g->cluster, a->address);
		table_find_or_add(&hosts, slice_hash(a->address), 0);
	}
	for (const struct configured_address *a = g->configured; a; a = a->next) {
		struct reader r = *a->r;

		if (!comparable) {
			add_unseen_members(&r, &g->cluster, hosts.len > members ? hosts.len - members : 0,
			                   &only_configured);
			return;
		}
		if (is_known_address(r.inv, &g->cluster, a->address))
			continue;
		shard = shard == NOTHING ? shard_of_cluster(&r, &g->cluster) : shard;
		uint32_t machine = inv_machine_at_address(&r, a->address, a->address);
		if (members) {
			inv_set_flags(&r, machine, FOUND_NAMELESS);
			inv_unknown_add_seen_machine(&r, &only_configured, machine);
		}
		inv_add_replica(&r, shard, machine, ROLE_VOTER, 2);
	}
}

static const struct unknown_form
	failed_members =
		{
			.id = "failed-members",
			.interpretation = INTERPRET_NONE,
			.code = NOTE_GUESSED,
			.text = "failed members disappear from Galera's member list, so some may be missing",
			.run = "mariadb -e \"SHOW VARIABLES LIKE 'wsrep_cluster_address'\"",
			.message = MSG_GALERA_MEMBERS_DISAPPEAR,
},
	no_quorum = {
		.id = "quorum",
		.interpretation = INTERPRET_MORE,
		.text =
			"the member that printed the status has no quorum, and knows only a part of the cluster",
		.run =
			"mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'",
		.message = MSG_GALERA_NO_QUORUM,
};

/* Evaluates the status of members, if there is any. */
static void finish_galera(struct reader *r)
{
	struct galera *g = inv_kind_memory(r, sizeof(*g));
	struct cluster_rows *c = &g->cluster;

	if (g->nameless.line && !c->listed) {
		diag_error(r->inv->diags, "FL091", g->nameless, MSG_GALERA_NO_ADDRESSES);
		return;
	}
	cluster_join(r, c);
	if (g->has_quorum && !g->reachable[true]) /* the table of members is then up to date */
		g->reachable[true] = count_members(c);
	size_t members = g->reachable[g->has_quorum] ? find_members_down(r, g) : count_members(c);
	for (struct cluster_member *m = cluster_next(c, NULL); m && g->has_quorum;
	     m = cluster_next(c, m))
		if ((m->facts & GALERA_IN_OTHERS) && !(m->facts & GALERA_IN_PRIMARY))
			cluster_mark_lagging(r->inv, c, m);
	add_configured_members(g, members);
	if (g->configured)
		inv_settle(r, &failed_members);
	if (!g->lacks_quorum || g->has_quorum)
		return;
	cluster_mark_unavailable(r, c);
	if (!c->listed && cluster_next(c, NULL))
		inv_add_unknown(r, (struct slice){0}, &no_quorum)->pos =
			r->inv->machines.at[cluster_next(c, NULL)->machine].pos;
}

static struct cluster_export begin_galera(struct reader *r, bool lists_all)
{
	struct galera *g = inv_kind_memory(r, sizeof(*g));

	inv_add_unknown(r, r->text, &failed_members);
	g->cluster.views = true;
	inv_call_at_end(r, finish_galera);
	return cluster_begin(r, &g->cluster, lists_all);
}

/* ---- tables of members ---- */

CELL_IS_ANY(is_wsrep_state, "SYNCED|DONOR|JOINER|JOINED|PRIMARY|OPEN|DESTROYED|ERROR")

static bool is_incoming_address(struct slice cell)
{
	return cell_is_endpoint(cell) || cell_is_ip(cell) || slice_is(cell, "AUTO") ||
	       slice_is(cell, "unspecified");
}

/* Each row has exactly one of these: a state or an address, depending on the table. */
static bool is_member_word(struct slice word)
{
	return is_wsrep_state(word) || is_incoming_address(word);
}

enum galera_member_cell {
	WSREP_MEMBER_NAME,
	WSREP_MEMBER_ADDRESS,
	WSREP_MEMBER_SEGMENT,
	WSREP_MEMBER_STATUS,
	WSREP_MEMBER_ID,
	WSREP_MEMBER_CELLS
};

/*
 * One table for three formats, so columns have several headings. The first ones are in the order of
 * `galera_member_cell`.
 */
static const struct table_form galera_member_table = {
	.ncells = WSREP_MEMBER_CELLS,
	.is_row_word = is_member_word,
	.columns =
		{
			{{"node_name", "Name", "HOST_NAME"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"node_incoming_address", "Address"}, is_incoming_address, CELL_SPARSE},
			{{"SEGMENT"}, cell_is_number, CELL_FILLED},
			{{"STATUS"}, is_wsrep_state, CELL_FILLED},
			{{"Uuid", "node_uuid"}, NULL, CELL_FILLED},
			{{"cluster_uuid"}, NULL, CELL_FILLED},
			{{"Index", "LOCAL_INDEX"}, cell_is_number, CELL_FILLED},
		},
};

struct segment { uint32_t machine; struct slice number; };

static void read_galera_members(struct reader *r)
{
	struct cluster_export e = begin_galera(r, true);
	CLEANUP(vec_release) VEC(struct segment) segments = {0};
	uint32_t level = NOTHING;
	struct text_table t = text_table_open(r, &galera_member_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		if (slice_find(t.row.line, "Variable_name")) { /* the output of SHOW STATUS follows */
			text_table_close(&t);
			break;
		}
		uint32_t machine = add_galera_member(&e, cells[WSREP_MEMBER_ID], cells[WSREP_MEMBER_NAME],
		                                     cells[WSREP_MEMBER_ADDRESS], t.row.line, 0);

		if (t.has[WSREP_MEMBER_ADDRESS] && !cells[WSREP_MEMBER_ADDRESS].len &&
		    !slice_is_like(cells[WSREP_MEMBER_NAME], "garb"))
			inv_judge_last_line(r, t.row.line, LINE_CUT);
		vec_push(&segments, (struct segment){machine, cells[WSREP_MEMBER_SEGMENT]});
		if (t.has[WSREP_MEMBER_STATUS])
			inv_state_word(r, machine, cells[WSREP_MEMBER_STATUS], t.row.line);
		/* by default, all members are in segment 0, and segments are no level */
		if (cells[WSREP_MEMBER_SEGMENT].len && !slice_is(cells[WSREP_MEMBER_SEGMENT], "0"))
			level = inv_level(r, slice_of("segment"));
		if (slice_is(cells[WSREP_MEMBER_STATUS], "JOINER"))
			inv_mark_lagging(r);
	}
	if (!t.has[WSREP_MEMBER_STATUS])
		inv_lacks_states(r);
	VEC_EACH(segment, &segments)
		if (level != NOTHING)
			inv_add_label(r, segment->machine, level,
			              inv_printf(r, "segment-%.*s", SLICE_ARGS(segment->number)));
}

/* ---- SHOW STATUS LIKE 'wsrep%' ---- */

static const char addresses_variable[] = "wsrep_incoming_addresses",
                  status_variable[] = "wsrep_cluster_status";

enum status_variable {
	WSREP_ADDRESSES,
	WSREP_STATUS,
	WSREP_ID,
	WSREP_SIZE,
	WSREP_INDEX,
	WSREP_STATE,
	WSREP_COMMITTED,
	WSREP_QUEUE,
	WSREP_VARIABLES
};

/* What the member that printed a status says about itself. */
struct local_status {
	uint64_t index; /* among the addresses */
	struct member_report report;
};

/* Returns a variable of the i-th status, if each status in the text has it. */
static struct slice variable_of_status(const slice_list *values, enum status_variable v, size_t i)
{
	return values[v].len == values[WSREP_ADDRESSES].len ? values[v].at[i] : (struct slice){0};
}

static struct local_status read_local_status(struct reader *r, const slice_list *values, size_t i)
{
	const struct slice state = variable_of_status(values, WSREP_STATE, i);
	const struct slice committed = variable_of_status(values, WSREP_COMMITTED, i);
	struct local_status local = {.index = UINT64_MAX};

	slice_uint(variable_of_status(values, WSREP_INDEX, i), &local.index);
	slice_uint(variable_of_status(values, WSREP_QUEUE, i), &local.report.lag);
	local.report.is_own = !has_two_samples(r->inv); /* then this one is older than both */
	local.report.position = read_position(r, committed, (struct slice){0});
	local.report.position.time = (int64_t)i;
	if (state.len && !slice_is_like(state, "synced"))
		local.report.state = REPORT_SYNCING;
	return local;
}

/*
 * Reads a list such as "10.0.0.1:3306,10.0.0.2:3306,". The empty address is that of the arbitrator.
 */
static void read_addresses(const struct cluster_export *e, struct slice list, struct slice where,
                           bool quorum, struct local_status local)
{
	struct galera *g = inv_kind_memory(e->r, sizeof(*g));
	unsigned facts = quorum ? GALERA_IN_PRIMARY : GALERA_IN_OTHERS;
	struct slice address;
	size_t n = 0;

	while (slice_cut(&list, ',', &address)) {
		address = slice_trim(address);
		const bool is_local = n++ == local.index;

		if (slice_is(address, "AUTO")) {
			g->nameless = locate_text(&e->r->locator, where);
			continue;
		}
		add_galera_member(e, (struct slice){0}, (struct slice){0}, address, where, facts);
		if (is_local && quorum)
			e->cluster->last->own = local.report;
	}
	g->reachable[quorum] = n > g->reachable[quorum] ? n : g->reachable[quorum];
}

/* Returns the value of a variable in the current line. With \G, the value is in the next line. */
static struct slice value_of_variable(const struct text_lines *lines, const char *name)
{
	struct text_lines next = *lines;
	struct slice value = {0}, key;

	if (!slice_find(lines->now, name) || slice_begins(slice_after(lines->now, name), "_"))
		return value;
	value = slice_strip(slice_after(lines->now, name), " \t|\"");
	if (!value.len && lines_next(&next) && slice_cut(&next.now, ':', &key) &&
	    slice_is(slice_trim(key), "Value"))
		value = slice_trim(next.now);
	return value;
}

/* The text can have the status of several members, each with these variables. */
static void read_wsrep_status(struct reader *r)
{
	static const char *const variables[WSREP_VARIABLES] = {
		addresses_variable,     status_variable,          "wsrep_gcomm_uuid",
		"wsrep_cluster_size",   "wsrep_local_index",      "wsrep_local_state_comment",
		"wsrep_last_committed", "wsrep_local_recv_queue",
	};
	struct galera *g = inv_kind_memory(r, sizeof(*g));
	struct cluster_export e = begin_galera(r, false);
	slice_list values[COUNT_OF(variables)] = {{0}}, where = {0};
	const slice_list *lists = &values[WSREP_ADDRESSES], *states = &values[WSREP_STATUS],
					 *ids = &values[WSREP_ID], *sizes = &values[WSREP_SIZE];

	LINES_EACH(lines, r->text)
		for (size_t i = 0; i < COUNT_OF(variables); i++) {
			struct slice value = value_of_variable(&lines, variables[i]);
			if (!value.len)
				continue;
			vec_push(&values[i], value);
			if (&values[i] == lists)
				vec_push(&where, lines.now);
		}
	for (size_t i = 0; i < lists->len || i < states->len; i++) {
		struct slice state = i < states->len ? states->at[i] : (struct slice){0};
		bool known = slice_is_like_any(state, "primary|non-primary|non_primary|disconnected"),
		     quorum = !known || slice_is_like(state, "primary");
		uint64_t size;

		if (!known)
			inv_lacks_field(r, state.len ? state : r->text, slice_of(status_variable));
		if (i < sizes->len && slice_uint(sizes->at[i], &size) && size > g->reachable[quorum])
			g->reachable[quorum] = size < MAX_REPLICAS ? (size_t)size : MAX_REPLICAS;
		g->has_quorum |= known && quorum;
		g->lacks_quorum |= !quorum;
		if (i >= lists->len)
			continue;
		read_addresses(&e, lists->at[i], where.at[i], quorum, read_local_status(r, values, i));
		report_other_view(r, i < ids->len ? ids->at[i] : (struct slice){0},
		                  slice_hash(lists->at[i]), where.at[i], "wsrep_incoming_addresses",
		                  "has other members in each");
	}
	for (size_t i = 0; i < COUNT_OF(values); i++)
		vec_free(&values[i]);
	vec_free(&where);
}

/* ---- SHOW VARIABLES LIKE 'wsrep_cluster_address' ---- */

/* Reads an address such as "gcomm://10.0.0.1,10.0.0.2:4567?pc.wait_prim=no". */
static void read_configured_members(struct reader *r)
{
	struct galera *g = inv_kind_memory(r, sizeof(*g));
	const struct reader *own = arena_copy(&r->inv->arena, r, sizeof(*r));

	inv_lacks_states(r);
	inv_call_at_end(r, finish_galera);
	LINES_EACH(lines, r->text) {
		struct slice value = value_of_variable(&lines, "wsrep_cluster_address"),
		             list = slice_before(slice_after(value, "gcomm://"), "?"), address;

		if (list.len && list.at[list.len - 1] == ',')
			inv_judge_last_line(r, lines.now, LINE_CUT);
		while (list.len && slice_cut(&list, ',', &address)) {
			address = slice_trim(address);
			if (!address.len)
				continue;
			r->inv->work->mentions++;
			g->configured = arena_copy(&r->inv->arena, &(struct configured_address){
				g->configured, own, address,
			}, sizeof(*g->configured));
		}
	}
}

static const struct export_shape galera_shapes[] = {
	{.name = "address", .read = read_configured_members, .marks = {"wsrep_cluster_address"}},
	{.name = "members", .read = read_galera_members,
	 .marks = {"node_name*node_incoming_address", "node_incoming_address*node_name", "^node_name:"}},
	{.name = "membership", .read = read_galera_members,
	 .marks = {"Index*Uuid*Name*Address", "INDEX*UUID*NAME*ADDRESS"}},
	{.name = "view", .read = read_galera_members,
	 .marks = {"HOST_NAME*UUID*STATUS*LOCAL_INDEX", "^HOST_NAME:"}},
	{.name = "status", .read = read_wsrep_status, .marks = {addresses_variable, status_variable}},
	{.name = NULL},
};
const struct kind galera_kind = {.name = "galera", .shapes = galera_shapes, .lagging_votes = true};
