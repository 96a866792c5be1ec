/*
 * cockroachdb - reads SHOW RANGES, 'cockroach node status' and the sizes of stores, in all
 * formats of the client.
 *
 * `replica_localities` is in the order of `replicas`, which is sorted. `voting_replicas` has
 * another order. All of them have the numbers of stores. A node with one store usually has the same
 * number, so stores count as nodes unless another export shows that they are none.
 */
#include <string.h>

#include "base/amount.h"
#include "base/messages.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text_table_p.h"

/* ---- lists in cells ---- */

/* Reads the next member of a list such as "{1,2}" or {"region=a,az=b","region=c"}. */
static bool next_member(struct slice *rest, struct slice *ret)
{
	size_t len = 0;

	*rest = slice_strip_start(*rest, "{,} ");
	if (!rest->len)
		return false;
	char end = *rest->at == '"' ? '"' : ',';
	*rest = slice_from(*rest, end == '"');
	while (len < rest->len && rest->at[len] != end && rest->at[len] != '}')
		len++;
	*ret = (struct slice){rest->at, len};
	*rest = slice_from(*rest, len + (len < rest->len));
	return true;
}

/* ---- stores and their nodes ---- */

struct located_store {
	const struct reader *r; /* of the export */
	struct slice locality, where;
	uint32_t machine;       /* with the number of the store */
};

struct cockroach {
	struct table nodes;         /* nodes in 'cockroach node status' by number, with their machine */
	struct table node_of_store; /* number of its node */
	bool has_nodes;
	bool differs;               /* a store is on a node with another number */
	bool agrees;                /* a store has the location of the node with its number */
	struct table index;         /* stores in ranges, by machine */
	VEC(struct located_store) stores;
};

static void release_cockroach(void *memory)
{
	struct cockroach *c = memory;

	free_all(c->stores.at, c->index.slots, c->nodes.slots, c->node_of_store.slots);
}

static struct cockroach *cockroach_of(struct reader *r)
{
	return inv_kind_memory(r, sizeof(struct cockroach));
}

/* Sets the location from "region=us-east1,az=c". The largest level is first. */
static void add_locality(struct reader *r, uint32_t node, struct slice locality)
{
	struct slice tier;

	while (locality.len && slice_cut(&locality, ',', &tier))
		if (slice_find(tier, "="))
			inv_add_label(r, node, inv_level(r, slice_before(tier, "=")), slice_after(tier, "="));
}

/* Compares the location of a store with that of the node that has its number. */
static void compare_locations(const struct inventory *inv, struct cockroach *c, uint64_t store,
                              struct slice locality)
{
	uint32_t at = table_first(&c->nodes, store);
	struct slice tier, value = {0};

	while (locality.len && slice_cut(&locality, ',', &tier)) /* the smallest level is last */
		value = slice_find(tier, "=") ? slice_after(tier, "=") : value;
	if (at == TABLE_END || !value.len)
		return;
	uint32_t l = inv->machines.at[table_value(&c->nodes, at)].labels;
	bool same = false;

	for (uint32_t k = l; k != NOTHING; k = inv->labels.at[k].next)
		same |= slice_is(value, inv->labels.at[k].value);
	c->agrees |= same;
	c->differs |= l != NOTHING && !same;
}

/*
 * Returns the number of the node that has a store, or NOTHING if it is unknown. Without a table of
 * stores, both have the same number, unless something contradicts that.
 */
static uint32_t node_of_store(const struct cockroach *c, uint64_t store)
{
	uint32_t at = table_first(&c->node_of_store, store);
	bool listed = !c->has_nodes || table_first(&c->nodes, store) != TABLE_END;

	if (at != TABLE_END)
		return table_value(&c->node_of_store, at);
	return c->differs || !(listed || c->agrees) ? NOTHING : (uint32_t)store;
}

/*
 * 'node status' hides a dead node once it is being decommissioned. If no table has the store, its
 * number can also be that of a second store on any node.
 */
static void suspect_unlisted_node(struct reader *r, const struct located_store *s, uint32_t machine,
                                  uint64_t store)
{
	static const struct unknown_form
		hidden =
			{
				.id = "hidden",
				.interpretation = INTERPRET_STATE,
				.starts_down = true,
				.code = NOTE_INCOMPLETE,
				.text = MSG_COCKROACHDB_NODE_MISSING,
				.run = "cockroach node status --decommission --format=csv",
			},
		second_store = {
			.id = "stores",
			.interpretation = INTERPRET_MORE,
			.text = MSG_COCKROACHDB_STORE_UNKNOWN,
			.run =
				"cockroach sql --format=csv -e 'SET allow_unsafe_internals = on' -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'",
		};

	if (table_first(&cockroach_of(r)->node_of_store, store) != TABLE_END)
		inv_unknown_add_machine(r, s->where, &hidden, machine);
	else
		inv_add_detail(r, inv_add_unknown(r, s->where, &second_store), s->where);
}

/* Finds the node of each store, and sets its location. Reports stores without a known node. */
static void finish_ranges(struct reader *r)
{
	struct cockroach *c = cockroach_of(r);
	struct inventory *inv = r->inv;
	size_t n = inv->machines.len;
	CLEANUP(free_pointer) uint32_t *machines = xcalloc(n + 1, sizeof(*machines));
	uint64_t number = 0;

	for (uint32_t i = 0; i < n; i++)
		machines[i] = i;
	VEC_EACH(s, &c->stores)
		if (slice_uint(slice_of(inv->machines.at[s->machine].number), &number))
			compare_locations(inv, c, number, s->locality);
	VEC_EACH(s, &c->stores) {
		struct reader own = *s->r;

		slice_uint(slice_of(inv->machines.at[s->machine].number), &number);
		uint32_t node = node_of_store(c, number);
		if (node == NOTHING) {
			report_error(&own, s->where, MSG_COCKROACHDB_STORES_WITHOUT_NODES,
			             SLICE_ARGS(s->where));
			break;
		}
		machines[s->machine] = inv_numbered_machine(&own, node, s->where);
		add_locality(&own, machines[s->machine], s->locality);
		if (c->has_nodes && table_first(&c->nodes, node) == TABLE_END)
			suspect_unlisted_node(&own, s, machines[s->machine], number);
	}
	for (uint32_t i = 0; i < n; i++) /* moves the replicas to the nodes that have them */
		if (machines[i] != i)
			inv->machines.at[i].flags &= ~(uint32_t)FOUND_HAS_REPLICAS;
	VEC_EACH(replica, &inv->replicas) {
		if (replica->machine < n)
			replica->machine = machines[replica->machine];
		inv->machines.at[replica->machine].flags |= FOUND_HAS_REPLICAS;
	}
	VEC_EACH(s, &c->stores) {
		struct found_machine *m = &inv->machines.at[s->machine];
		if (m->flags & (FOUND_HAS_REPLICAS | FOUND_IN_LIST))
			continue;
		m->flags = FOUND_MERGED | FOUND_FORGOTTEN; /* a number that only a store has */
		m->name = arena_printf(&inv->arena, "store-%s", m->number);
	}
}

static uint32_t parse_node(struct reader *r, struct slice id)
{
	uint64_t number;

	if (slice_uint(id, &number))
		return inv_numbered_machine(r, number, id);
	report_error(r, id, MSG_COCKROACHDB_BAD_NODE_NUMBER, SLICE_ARGS(id));
	return NOTHING;
}

#define RANK_AFTER_VOTERS 1000u

static void add_range_replicas(struct reader *r, uint32_t shard, struct slice ids, enum role role,
                               struct slice first)
{
	unsigned rank = role == ROLE_VOTER ? 1 : RANK_AFTER_VOTERS;
	struct slice id;

	for (; next_member(&ids, &id); rank++) {
		uint32_t node = parse_node(r, id);
		if (node != NOTHING)
			inv_add_replica(r, shard, node, role, slice_equal(id, first) ? 0 : rank);
	}
}

/* ---- SHOW RANGES ---- */

static bool is_brace_list(struct slice cell)
{
	return slice_begins(cell, "{") || slice_is(cell, "NULL");
}

/* A range that doesn't answer has no leaseholder. */
static bool is_lease_holder(struct slice cell)
{
	return cell_is_number(cell) || slice_is(cell, "NULL");
}

enum range_cell { RANGE_ID, RANGE_REPLICAS, RANGE_LOCALITIES, RANGE_VOTERS, RANGE_NON_VOTERS,
                  RANGE_LEARNERS, RANGE_LEASE, RANGE_TABLE, RANGE_CELLS };

static const struct table_form range_table = {
	.ncells = RANGE_CELLS, .is_row_word = is_brace_list, .columns = {
		{{"range_id", "Range ID"}, cell_is_number, CELL_REQUIRED | CELL_FILLED},
		{{"replicas"}, is_brace_list, CELL_REQUIRED | CELL_FILLED},
		{{"replica_localities"}, is_brace_list, CELL_WORDS},
		{{"voting_replicas"}, is_brace_list, 0},
		{{"non_voting_replicas"}, is_brace_list, 0},
		{{"learner_replicas"}, is_brace_list, 0},
		{{"lease_holder", "Lease Holder"}, is_lease_holder, 0},
		{{"table_name"}, NULL, 0},
		{{"lease_holder_locality"}, NULL, CELL_WORDS},
		{{"start_key", "Start Key"}, NULL, CELL_WORDS},
		{{"end_key", "End Key"}, NULL, CELL_WORDS},
		{{"split_enforced_until"}, NULL, CELL_WORDS},
		{{"errors"}, NULL, CELL_WORDS},
	},
};

static void add_range(struct reader *r, const struct text_table *t, const struct reader *own)
{
	struct cockroach *c = cockroach_of(r);
	const struct table_row *row = &t->row;
	const struct slice *cells = row->cells;
	struct slice id = cells[RANGE_ID], all = cells[RANGE_REPLICAS],
	             localities = cells[RANGE_LOCALITIES], rest = all, node, locality;
	struct slice voters = cells[RANGE_VOTERS];

	if (!cell_is_number(id)) {
		report_error(r, row->line, MSG_COCKROACHDB_BAD_RANGE_NUMBER, SLICE_ARGS(id));
		return;
	}
	while (next_member(&rest, &node)) {
		uint32_t machine = parse_node(r, node);
		if (!next_member(&localities, &locality))
			locality = (struct slice){0};
		if (machine == NOTHING || !table_add_new(&c->index, machine))
			continue;
		vec_push(&c->stores, (struct located_store){own, locality, node, machine});
	}
	uint32_t service = inv_service(r, cells[RANGE_TABLE], id);
	if (cells[RANGE_TABLE].len)
		r->inv->services.at[service].merge_into = kind_text(r, "service");
	uint32_t shard = inv_add_shard(r, service, inv_printf(r, "r%.*s", SLICE_ARGS(id)), id);
	if (t->has[RANGE_LEASE] && (!cell_is_number(cells[RANGE_LEASE]) ||
	                            slice_is(cells[RANGE_LEASE], "0")))
		inv_mark_unavailable(r, shard, MAJORITY);
	add_range_replicas(r, shard, is_brace_list(voters) ? voters : all, ROLE_VOTER,
	                   cells[RANGE_LEASE]);
	add_range_replicas(r, shard, cells[RANGE_NON_VOTERS], ROLE_LEARNER, (struct slice){0});
	add_range_replicas(r, shard, cells[RANGE_LEARNERS], ROLE_LEARNER, (struct slice){0});
}

static void read_ranges(struct reader *r)
{
	const struct reader *own = arena_copy(&r->inv->arena, r, sizeof(*r));

	inv_lacks_states(r);
	inv_call_at_end(r, finish_ranges);
	struct text_table t = text_table_open(r, &range_table);
	while (text_table_next(&t))
		add_range(r, &t, own);
}

/* ---- cockroach node status ---- */

CELL_IS_ANY(is_membership, "active|decommissioning|decommissioned")

enum cockroachdb_node_cell {
	CRDB_NODE_ID,
	CRDB_NODE_ADDRESS,
	CRDB_NODE_LOCALITY,
	CRDB_NODE_LIVE,
	CRDB_NODE_MEMBERSHIP,
	CRDB_NODE_AVAILABLE,
	CRDB_NODE_UNAVAILABLE_RANGES,
	CRDB_NODE_CELLS
};

static const struct table_form node_status_table = {
	.ncells = CRDB_NODE_CELLS,
	.is_row_word = cell_is_flag,
	.columns =
		{
			{{"id"}, cell_is_number, CELL_REQUIRED | CELL_FILLED},
			{{"address"}, cell_is_endpoint, CELL_FILLED},
			{{"locality"}, NULL, CELL_WORDS},
			{{"is_live"}, cell_is_flag, CELL_REQUIRED | CELL_FILLED},
			{{"membership"}, is_membership, CELL_FILLED},
			{{"is_available"}, cell_is_flag, 0},
			{{"ranges_unavailable"}, cell_is_number, 0},
			{{"sql_address"}, cell_is_endpoint, 0},
			{{"build"}, NULL, 0},
			{{"started_at"}, NULL, CELL_WORDS},
			{{"updated_at"}, NULL, CELL_WORDS},
		},
};

/*
 * Adds a shard for the ranges that 'node status --ranges' counts as unavailable, because it doesn't
 * name them. Its replicas are on the nodes that have them.
 */
static void add_unavailable_ranges(struct reader *r, const struct text_table *t, uint32_t node,
                                   uint32_t *shard)
{
	uint64_t ranges;

	if (!slice_uint(t->row.cells[CRDB_NODE_UNAVAILABLE_RANGES], &ranges) || !ranges)
		return;
	if (*shard == NOTHING) {
		uint32_t service = inv_service(r, (struct slice){0}, t->row.line);
		*shard = inv_add_shard(r, service, slice_of("unavailable-ranges"), t->row.line);
		inv_mark_unavailable(r, *shard, 1);
	}
	inv_add_replica(r, *shard, node, ROLE_VOTER, 1);
}

static void read_node_status(struct reader *r)
{
	struct cockroach *c = cockroach_of(r);
	uint32_t unavailable = NOTHING;
	uint64_t number;
	struct text_table t = text_table_open(r, &node_status_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		if (slice_is(cells[CRDB_NODE_MEMBERSHIP], "decommissioned")) {
			count_note(r, t.row.line, NOTE_SKIPPED, MSG_COCKROACHDB_DECOMMISSIONED);
			continue;
		}
		uint32_t node = parse_node(r, cells[CRDB_NODE_ID]);
		if (node == NOTHING)
			continue;
		if (slice_uint(cells[CRDB_NODE_ID], &number))
			table_add(&c->nodes, number, node);
		c->has_nodes = true;
		/* a node whose liveness record expired can't hold leases */
		bool expired = state_of_word(r, cells[CRDB_NODE_AVAILABLE]) == SEEN_DOWN;
		inv_set_flags(r, node, FOUND_IN_LIST);
		inv_state_word(r, node, cells[expired ? CRDB_NODE_AVAILABLE : CRDB_NODE_LIVE], t.row.line);
		if (!slice_is(cells[CRDB_NODE_ADDRESS],
		              "NULL")) /* that of a dead node, with --decommission */
			inv_set_host(r, node, cells[CRDB_NODE_ADDRESS]);
		add_locality(r, node, cells[CRDB_NODE_LOCALITY]);
		add_unavailable_ranges(r, &t, node, &unavailable);
	}
}

/* ---- crdb_internal.kv_store_status: how full the disks are ---- */

enum store_cell { STORE_NODE, STORE_ID, STORE_CAPACITY, STORE_AVAILABLE, STORE_USED, STORE_CELLS };

static const struct table_form store_table = {
	.ncells = STORE_CELLS, .is_row_word = cell_is_number, .columns = {
		{{"node_id"}, cell_is_number, CELL_REQUIRED | CELL_FILLED},
		{{"store_id"}, cell_is_number, CELL_REQUIRED | CELL_FILLED},
		{{"capacity"}, cell_is_number, CELL_REQUIRED | CELL_FILLED},
		{{"available"}, cell_is_number, CELL_FILLED},
		{{"used"}, cell_is_number, CELL_FILLED},
		{{"attrs"}, NULL, CELL_FILLED | CELL_WORDS},
	},
};

/* The disks of a node. Both numbers are AMOUNT_NONE if they are unknown for one of its stores. */
struct node_disks { uint64_t node; struct slice where; double capacity, used; };

struct stores {
	VEC(struct node_disks) nodes;
	struct table index; /* by number of the node */
	struct table seen;  /* stores, because a text can have the table twice */
};

static double add_sizes(double a, double b)
{
	return a < 0 || b < 0 ? AMOUNT_NONE : a + b;
}

/* `used` is only the data of CockroachDB, and the disk can have other files. */
static void add_store(struct reader *r, struct stores *s, const struct slice *cells)
{
	double capacity = read_disk_number(r, cells[STORE_CAPACITY], 1),
	       available = read_disk_number(r, cells[STORE_AVAILABLE], 1),
	       used = disk_use(r, capacity, available, cells[STORE_AVAILABLE]);
	uint64_t node, store;

	if (!slice_uint(cells[STORE_NODE], &node) || !slice_uint(cells[STORE_ID], &store)) {
		report_error(r, cells[STORE_NODE], MSG_COCKROACHDB_BAD_STORE);
		return;
	}
	struct cockroach *c = cockroach_of(r);
	c->differs |= store != node;
	table_find_or_add(&c->node_of_store, store, (uint32_t)node);
	if (!table_add_new(&s->seen, store))
		return;
	capacity = capacity > 0 ? capacity : AMOUNT_NONE;
	used = available < 0 ? read_disk_number(r, cells[STORE_USED], 1) : used;
	uint32_t at = table_first(&s->index, node);
	if (at == TABLE_END) {
		table_add(&s->index, node, (uint32_t)s->nodes.len);
		vec_push(&s->nodes, (struct node_disks){node, cells[STORE_NODE], capacity, used});
		return;
	}
	struct node_disks *all = &s->nodes.at[table_value(&s->index, at)];
	all->capacity = add_sizes(all->capacity, capacity);
	all->used = add_sizes(all->used, used);
}

static void read_crdb_stores(struct reader *r)
{
	struct stores s = {0};
	struct text_table t = text_table_open(r, &store_table);

	inv_lacks_states(r);
	while (text_table_next(&t))
		add_store(r, &s, t.row.cells);
	VEC_EACH(d, &s.nodes) {
		inv_add_disk(r, (struct listed_disk){
			inv_numbered_name(r, d->node), {0}, d->where, d->capacity, d->used,
		});
	}
	free_all(s.nodes.at, s.index.slots, s.seen.slots);
}

static const struct export_shape cockroachdb_shapes[] = {
	{.name = "ranges", .table = &range_table, .read = read_ranges, .marks = {"^range_id"}},
	{.name = "range-list",
     .form = FORM_JSON,
     .read = read_ranges,
     .marks = {"[].range_id [].replicas", "range_id replicas"}},
	{.name = "nodes", .table = &node_status_table, .read = read_node_status, .marks = {"^is_live"}},
	{.name = "node-list",
     .form = FORM_JSON,
     .read = read_node_status,
     .marks = {"[].id [].is_live", "id is_live"}},
	{.name = "stores", .table = &store_table, .read = read_crdb_stores},
	{.name = "store-list",
     .form = FORM_JSON,
     .read = read_crdb_stores,
     .marks = {"[].store_id [].capacity", "store_id capacity"}},
	{.name = NULL},
};
const struct kind cockroachdb_kind = {.name = "cockroachdb", .shapes = cockroachdb_shapes,
                                      .release = release_cockroach};
