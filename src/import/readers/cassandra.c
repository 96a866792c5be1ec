/*
 * cassandra - reads nodes, the token ranges of keyspaces, and replication settings of
 * Cassandra.
 */
#include <string.h>

#include "base/messages.h"
#include "base/sort.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text_table_p.h"

/* ---- replicas from the ring and the replication settings ---- */

/*
 * A token of a node that has replicas. Each token is the end of a range of the ring. Datacenters
 * and racks are numbered once all tokens are known.
 */
struct ring_token { struct slice token, dc_name, rack_name; uint32_t node, dc, rack; };
struct ring_dc { struct slice name; uint32_t nodes, racks; };
struct cassandra_keyspace { struct slice name, replication; bool has_replicas; };

/* How many tokens 'nodetool status' counts for a node. */
struct token_count {
	uint32_t node;
	uint64_t tokens;
};

struct cassandra { /* data of all Cassandra exports read so far */
	uint32_t dc, rack; /* levels */
	bool usual_racks, other_racks;
	VEC(struct ring_token) tokens;
	VEC(struct token_count) counts;
	VEC(struct ring_dc) dcs;
	VEC(struct cassandra_keyspace) keyspaces;
};

static void release_cassandra(void *memory)
{
	struct cassandra *c = memory;

	free_all(c->tokens.at, c->counts.at, c->dcs.at, c->keyspaces.at);
}

static struct cassandra *cassandra_data(struct reader *r)
{
	return inv_kind_memory(r, sizeof(struct cassandra));
}

static const struct unknown_form open_ring = {
	.id = "ranges",
	.interpretation = INTERPRET_MORE,
	.text = MSG_CASSANDRA_RING_GAPS,
	.run = "nodetool describering KEYSPACE",
};

static void note_consistency(struct reader *r)
{
	withdraw_note(r, MSG_CASSANDRA_CONSISTENCY_ASSUMED);
	count_note(r, r->text, NOTE_GUESSED, MSG_CASSANDRA_CONSISTENCY_ASSUMED);
}

static bool is_token(struct slice s)
{
	return slice_has_only(slice_from(s, s.len && *s.at == '-'), "0123456789");
}

static int compare_tokens(const void *a, const void *b)
{
	struct slice s = ((const struct ring_token *)a)->token,
	             t = ((const struct ring_token *)b)->token;
	bool below = *s.at == '-', other_below = *t.at == '-';
	int order = s.len != t.len ? ORDER(s.len, t.len) : memcmp(s.at, t.at, s.len);

	return below != other_below ? other_below - below : below ? -order : order;
}

#define MAX_DCS 64u
#define MAX_STEPS ((uint64_t)1 << 28) /* limits the search around the ring for one keyspace */

/* Returns the index of a datacenter, or dcs.len if it has no nodes. */
static uint32_t find_dc(const struct cassandra *c, struct slice name)
{
	uint32_t i = 0;

	while (i < c->dcs.len && !slice_equal(name, c->dcs.at[i].name))
		i++;
	return i;
}

/* Sorts the tokens, and numbers their datacenters and racks. */
static void build_ring(struct cassandra *c)
{
	CLEANUP(table_release) struct table racks = {0}, nodes = {0};
	size_t kept = 0;

	sort_stable(c->tokens.at, c->tokens.len, sizeof(*c->tokens.at), compare_tokens);
	for (size_t i = 0; i < c->tokens.len; i++) /* the same ring can be in several exports */
		if (!kept || compare_tokens(&c->tokens.at[kept - 1], &c->tokens.at[i]))
			c->tokens.at[kept++] = c->tokens.at[i];
	c->tokens.len = kept;
	vec_clear(&c->dcs);
	for (size_t i = 0; i < kept && c->dcs.len <= MAX_DCS; i++) {
		struct ring_token *t = &c->tokens.at[i];
		uint32_t known_racks = (uint32_t)racks.len, known_nodes = (uint32_t)nodes.len;

		t->dc = find_dc(c, t->dc_name);
		if (t->dc == c->dcs.len)
			vec_push(&c->dcs, (struct ring_dc){.name = t->dc_name});
		t->rack = table_find_or_add(&racks, hash_mix(slice_hash(t->rack_name) + t->dc),
		                            known_racks);
		table_find_or_add(&nodes, hash_pair(t->dc, t->node), 0);
		c->dcs.at[t->dc].racks += racks.len > known_racks;
		c->dcs.at[t->dc].nodes += nodes.len > known_nodes;
	}
}

/* Replicas of a range that are not placed yet in a datacenter. */
struct dc_replicas {
	uint64_t left;    /* number of replicas */
	uint64_t repeats; /* how many of them can be in a rack that already has one */
};

/*
 * Sets the number of replicas in each datacenter, from text such as "{'class':
 * '...NetworkTopologyStrategy', 'munich': '3'}". For SimpleStrategy, sets only ret[c->dcs.len], the
 * number in all datacenters together. Returns false for other strategies.
 */
static bool read_keyspace_replication(struct reader *r, const struct cassandra *c,
                                      struct slice text, struct dc_replicas ret[])
{
	struct slice name, value, factor, between;
	bool simple = false, by_dc = false;
	uint64_t number, nodes = 0;

	memset(ret, 0, (MAX_DCS + 1) * sizeof(*ret));
	while (slice_cut(&text, '\'', &between) && slice_cut(&text, '\'', &name) &&
	       slice_cut(&text, '\'', &between) && slice_cut(&text, '\'', &value) && text.at) {
		if (slice_is(name, "class")) {
			simple = slice_find(value, "SimpleStrategy");
			by_dc = slice_find(value, "NetworkTopologyStrategy");
			continue;
		}
		/* "3", or "3/1" if one of the three replicas is transient */
		if (!slice_cut(&value, '/', &factor) || !slice_uint(factor, &number) ||
		    number > MAX_REPLICAS)
			return false;
		bool total = slice_is(name, "replication_factor");
		uint32_t dc = total ? (uint32_t)c->dcs.len : find_dc(c, name);
		if (dc == c->dcs.len && !total)
			count_note(r, name, NOTE_SKIPPED, MSG_CASSANDRA_DATACENTER_MISSING);
		else
			ret[dc].left = number;
	}
	for (size_t i = 0; i < c->dcs.len; i++) {
		const struct ring_dc *dc = &c->dcs.at[i];
		nodes += dc->nodes;
		ret[i].repeats = ret[i].left > dc->racks ? ret[i].left - dc->racks : 0;
		ret[i].left = simple ? 0 : ret[i].left < dc->nodes ? ret[i].left : dc->nodes;
	}
	struct dc_replicas *all = &ret[c->dcs.len];
	*all = (struct dc_replicas){!simple ? 0 : all->left < nodes ? all->left : nodes, UINT64_MAX};
	return simple || by_dc;
}

/*
 * NetworkTopologyStrategy takes the next nodes on the ring until each datacenter has its replicas,
 * but prefers racks without a replica. SimpleStrategy takes the next nodes. `steps` counts the
 * nodes that were tried.
 */
static void add_token_range_replicas(struct reader *r, const struct cassandra *c, size_t at,
                                     uint32_t shard, const struct dc_replicas replicas[],
                                     uint64_t *steps)
{
	struct dc_replicas dcs[MAX_DCS + 1];
	CLEANUP(vec_release) VEC(const struct ring_token *) chosen = {0};
	bool simple = replicas[c->dcs.len].left;
	uint64_t left = 0;

	for (size_t i = 0; i <= c->dcs.len; i++)
		left += (dcs[i] = replicas[i]).left;
	for (size_t i = 0; i < c->tokens.len && left; i++, ++*steps) {
		const struct ring_token *t = &c->tokens.at[(at + i) % c->tokens.len];
		struct dc_replicas *dc = &dcs[simple ? c->dcs.len : t->dc];
		bool again = !dc->left, beside = false;
		for (size_t k = 0; k < chosen.len && !again; k++, ++*steps) {
			again = chosen.at[k]->node == t->node;
			beside |= chosen.at[k]->rack == t->rack;
		}
		if (again || (beside && !dc->repeats))
			continue;
		dc->repeats -= beside;
		dc->left--;
		left--;
		inv_add_replica(r, shard, t->node, ROLE_VOTER, (unsigned)chosen.len);
		vec_push(&chosen, t);
	}
}

static void add_keyspace_replicas(struct reader *r, const struct cassandra *c,
                                  const struct cassandra_keyspace *k)
{
	struct dc_replicas replicas[MAX_DCS + 1];
	uint64_t steps = 0;

	if (!read_keyspace_replication(r, c, k->replication, replicas)) {
		count_note(r, k->name, NOTE_SKIPPED, MSG_CASSANDRA_STRATEGY_SKIPPED);
		return;
	}
	uint32_t service = inv_service(r, k->name, k->name);
	for (size_t i = 0; i < c->tokens.len && steps < MAX_STEPS; i++) {
		struct slice before = c->tokens.at[i ? i - 1 : c->tokens.len - 1].token;
		add_token_range_replicas(r, c, i, inv_add_shard(r, service, before, before), replicas,
		                         &steps);
	}
	if (steps >= MAX_STEPS)
		report_error(r, k->name, MSG_CASSANDRA_RING_TOO_LARGE, SLICE_ARGS(k->name));
}

/* Call it after each file. Adds the replicas of keyspaces once keyspaces and tokens are known. */
static void add_replicas(struct reader *r)
{
	struct cassandra *c = cassandra_data(r);

	withdraw_note(r, MSG_CASSANDRA_RING_WITHOUT_KEYSPACES);
	withdraw_note(r, MSG_CASSANDRA_KEYSPACES_WITHOUT_RING);
	if (c->tokens.len && !c->keyspaces.len)
		count_note(r, r->text, NOTE_SKIPPED, MSG_CASSANDRA_RING_WITHOUT_KEYSPACES);
	if (c->keyspaces.len && !c->tokens.len)
		count_note(r, r->text, NOTE_SKIPPED, MSG_CASSANDRA_KEYSPACES_WITHOUT_RING);
	if (!c->tokens.len || !c->keyspaces.len || r->topology)
		return;
	build_ring(c);
	if (c->dcs.len > MAX_DCS)
		report_error(r, r->text, MSG_CASSANDRA_TOO_MANY_DATACENTERS, MAX_DCS);
	for (size_t i = c->keyspaces.len; i-- > 0 && c->dcs.len <= MAX_DCS;) {
		if (!c->keyspaces.at[i].has_replicas)
			add_keyspace_replicas(r, c, &c->keyspaces.at[i]);
		c->keyspaces.at[i].has_replicas = true;
	}
	note_consistency(r);
}

/* ---- keyspaces ---- */

static void add_keyspace(struct reader *r, struct slice name, struct slice replication)
{
	struct cassandra *c = cassandra_data(r);

	if (slice_begins(name, "system") || slice_begins(name, "dse_"))
		count_note(r, name, NOTE_SKIPPED, MSG_CASSANDRA_SYSTEM_KEYSPACE);
	else
		vec_push(&c->keyspaces, (struct cassandra_keyspace){name, replication, false});
}

static bool is_replication(struct slice cell)
{
	return slice_begins(cell, "{") && cell.at[cell.len - 1] == '}';
}

enum keyspace_cell { KEYSPACE_NAME, KEYSPACE_REPLICATION, KEYSPACE_CELLS };

static const struct table_form keyspace_table = {
	.ncells = KEYSPACE_CELLS, .is_row_word = is_replication, .columns = {
		{{"keyspace_name"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"replication"}, is_replication, CELL_REQUIRED | CELL_FILLED | CELL_WORDS},
		{{"durable_writes"}, cell_is_flag, CELL_FILLED},
	},
};

static void cassandra_read_keyspaces(struct reader *r)
{
	struct text_table t = text_table_open(r, &keyspace_table);

	while (text_table_next(&t))
		add_keyspace(r, t.row.cells[KEYSPACE_NAME], t.row.cells[KEYSPACE_REPLICATION]);
	add_replicas(r);
}

/*
 * Reads the output of DESCRIBE: "CREATE KEYSPACE orders WITH replication = {...} AND durable_writes
 * = true;".
 */
static void cassandra_read_schema(struct reader *r)
{
	static const char create[] = "CREATE KEYSPACE ", guard[] = "IF NOT EXISTS ";
	const char *end = r->text.at + r->text.len;
	struct slice rest = r->text, name;

	for (const char *at; (at = slice_find(rest, create)); ) {
		rest = slice_between(at + strlen(create), end);
		const char *open = slice_find(rest, "{"), *close = slice_find(rest, "}"),
		           *last = slice_find(rest, ";");
		if (!open || !close || close < open || (last && last < close)) {
			report_error(r, slice_between(at, rest.at), MSG_CASSANDRA_NO_REPLICATION);
			return;
		}
		if (slice_begins(rest, guard))
			rest = slice_from(rest, strlen(guard));
		slice_word(&rest, &name);
		add_keyspace(r, slice_strip(name, "\""), /* it can be quoted */
		             slice_between(open, close + 1));
		rest = slice_between(close, end);
	}
	add_replicas(r);
}

/* ---- nodes with their datacenters, racks and states ---- */

/* With --print-port, addresses end with ":7000". */
static uint32_t cassandra_node(struct reader *r, struct slice address, struct slice where)
{
	if (host_of(address).len != address.len)
		return inv_machine_at_address(r, address, where);
	return inv_machine(r, address, where);
}

/* Call it for each export before set_location(). */
static void add_cassandra_levels(struct reader *r)
{
	struct cassandra *c = cassandra_data(r);

	c->dc = inv_level(r, slice_of("dc"));
	c->rack = inv_level(r, slice_of("rack"));
}

static void set_location(struct reader *r, uint32_t node, struct slice dc, struct slice rack)
{
	struct cassandra *c = cassandra_data(r);
	bool usual = slice_is(rack, "rack1") || slice_is(rack, "RAC1");
	const struct found_label *known = find_machine_label(r->inv, node, c->dc);

	if (known && known->source == r->source && dc.len && !slice_is(dc, known->value))
		report_repeated(r->inv, known->pos, locate_text(&r->locator, rack),
		                r->inv->machines.at[node].name, "is in another datacenter in each");
	inv_add_label(r, node, c->dc, dc);
	inv_add_label(r, node, c->rack, rack);
	c->usual_racks |= usual;
	c->other_racks |= !usual;
}

/* Call it after each file. Notes that all racks have Cassandra's default names. */
static void note_racks(struct reader *r)
{
	const struct cassandra *known = cassandra_data(r);

	if (known->usual_racks && !known->other_racks)
		count_note(r, r->text, NOTE_GUESSED, MSG_CASSANDRA_DEFAULT_RACKS);
	else
		withdraw_note(r, MSG_CASSANDRA_DEFAULT_RACKS);
}

/*
 * DataStax has stopped nodes, which don't serve requests. Scylla has excluded ones, which never
 * come back. The status "?" is that of a node that gossip doesn't know yet, or not any more.
 */
static void set_ring_node_state(struct reader *r, uint32_t node, char status, char state,
                                struct slice where)
{
	static const struct unknown_form no_gossip = {
		.id = "gossip", .interpretation = INTERPRET_STATE, .code = NOTE_GUESSED,
		.text = "{machines} [has|have] the status '?' in {file}",
		.message = MSG_CASSANDRA_UNKNOWN_STATUS,
	};

	inv_set_flags(r, node, FOUND_IN_LIST);
	if (state == 'S')
		inv_set_flags(r, node, FOUND_DOWN);
	else if (status == '?')
		inv_unknown_add_machine(r, where, &no_gossip, node);
	else
		inv_state_word(r, node, (struct slice){&status, 1}, where);
}

/* ---- nodetool status ---- */

static bool is_node_state(struct slice cell)
{
	return cell.len == 2 && strchr("UDX?", cell.at[0]) && strchr("NLJMS", cell.at[1]);
}

/* "213.42 KiB" or "?" */
static bool is_load(struct slice cell)
{
	return slice_is(cell, "?") || cell_is_measure(cell);
}

static bool is_ownership(struct slice cell)
{
	return is_load(cell) || slice_begins(cell, "NaN");
}

/* "0d5e8f4a-0000-4d5e-8f4a-000000000001" */
static bool is_host_id(struct slice word)
{
	return word.len == 36 && slice_count(word, '-') == 4;
}

static bool is_rack(struct slice cell)
{
	return !is_host_id(cell);
}

enum cassandra_status_cell {
	STATUS_STATE,
	STATUS_ADDRESS,
	STATUS_RACK,
	STATUS_ID,
	STATUS_TOKENS,
	STATUS_CELLS
};
static const struct table_form cassandra_status_table = {
	.ncells = STATUS_CELLS,
	.is_row_word = is_host_id,
	.columns =
		{
			{{"--"}, is_node_state, CELL_REQUIRED | CELL_FILLED},
			{{"Address"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"Rack"}, is_rack, CELL_REQUIRED | CELL_FILLED | CELL_WORDS},
			{{"Host ID"}, NULL, CELL_FILLED},
			{{"Tokens"}, cell_is_number, CELL_FILLED},
			{{"Load"}, is_load, CELL_FILLED | CELL_WORDS},
			{{"Owns", "Owns (effective)"}, is_ownership, CELL_FILLED},
			{{"Token"}, is_token, CELL_FILLED},
		},
};

static void read_status_table(struct reader *r, struct slice dc)
{
	if (!slice_find(r->text, "Rack")) {
		report_error(r, r->text, MSG_CASSANDRA_NO_RACK_COLUMN);
		return;
	}
	struct text_table t = text_table_open(r, &cassandra_status_table);
	while (text_table_next(&t)) {
		struct slice state = t.row.cells[STATUS_STATE], address = t.row.cells[STATUS_ADDRESS];
		uint32_t node = cassandra_node(r, address, t.row.line);
		set_ring_node_state(r, node, state.at[0], state.at[1], t.row.line);
		inv_add_id(r, node, t.row.cells[STATUS_ID]);
		set_location(r, node, dc, t.row.cells[STATUS_RACK]);
		struct token_count count = {node, 1}; /* without the column, each node has one */
		slice_uint(t.row.cells[STATUS_TOKENS], &count.tokens);
		if (state.at[1] != 'J' && !r->topology)
			vec_push(&cassandra_data(r)->counts, count);
	}
}

/* ---- nodetool ring ---- */

CELL_IS_ANY(is_ring_state, "Normal|Joining|Leaving|Moving|Stopped")

/*
 * Adds a node from "10.4.1.2 r1 Up Normal 1.2 GB 33.3% -3074457345618258603". `state` is the index
 * of "Normal". There is no space between a rack of 12 letters or more and the status:
 * "eu-central-1aUp".
 */
static void add_ring_row(struct reader *r, struct slice dc, const slice_list *row, size_t state)
{
	static const char *const statuses[] = {"Up", "Down", "?"};
	struct slice address = row->at[0], last = row->at[state - 1], rack = {0};
	char status = '\0';

	for (size_t i = 0; state > 1 && i < COUNT_OF(statuses); i++) {
		size_t len = strlen(statuses[i]);
		if (last.len < len || memcmp(last.at + last.len - len, statuses[i], len) != 0)
			continue;
		rack = slice_trim(slice_between(row->at[1].at, last.at + last.len - len));
		status = *statuses[i];
	}
	if (!rack.len) {
		report_error(r, address, MSG_CASSANDRA_BAD_NODE);
		return;
	}
	uint32_t node = cassandra_node(r, address, address);
	set_ring_node_state(r, node, status, *row->at[state].at, address);
	set_location(r, node, dc, rack);
	if (*row->at[state].at != 'J') /* joining nodes have no replicas yet */
		vec_push(&cassandra_data(r)->tokens, (struct ring_token){
			.token = row->at[row->len - 1], .dc_name = dc, .rack_name = rack, .node = node,
		});
}

/*
 * Returns whether the last word of a row is where its token belongs: after "33.3%" or "?". A number
 * after the state is the load. `state` is the index of the state, or 0.
 */
static bool is_at_ring_token(const slice_list *row, size_t state)
{
	if (!state || row->len < state + 4)
		return false;
	struct slice before = row->at[row->len - 2];

	return before.at[before.len - 1] == '%' || slice_is(before, "?");
}

/* Raises an unknown if the ring has fewer tokens of a node than 'nodetool status' counts. */
static void compare_token_counts(struct reader *r)
{
	struct cassandra *c = cassandra_data(r);
	CLEANUP(free_pointer) uint64_t *listed = xcalloc(r->inv->machines.len + 1, sizeof(*listed));

	build_ring(c);
	VEC_EACH(token, &c->tokens)
		listed[token->node]++;
	VEC_EACH(count, &c->counts)
		if (listed[count->node] < count->tokens) {
			inv_add_unknown(r, r->text, &open_ring);
			return;
		}
}

/*
 * Reads rows word by word, because lines can be wrapped. Each row ends with a token. The last token
 * of the datacenter is also alone in the line below the headings.
 */
static void read_ring_table(struct reader *r, struct slice dc)
{
	CLEANUP(vec_release) slice_list row = {0};
	struct slice rest, word, awaited = {0}; /* that last token, until a row has it */
	size_t state = 0; /* index of "Normal", "Joining", ...; 0: not found yet */
	bool headed = false, rows = false;

	LINES_EACH(lines, r->text) {
		for (rest = lines.now; slice_word(&rest, &word);) {
			bool token = is_token(word), alone = token && !row.len;
			if (headed && rows && alone)
				report_error(r, word, MSG_CASSANDRA_WRAPPED_TOKEN);
			if (!headed || alone) {
				awaited = headed ? word : awaited;
				headed |= slice_is(word, "Token");
				continue;
			}
			rows = true;
			/* a rack can be called "Normal", but the state of the next row comes much later */
			if (is_ring_state(word) && state && row.len > state + 5) {
				report_error(r, row.at[0], MSG_CASSANDRA_NO_TOKEN);
				return;
			}
			if (is_ring_state(word))
				state = row.len;
			vec_push(&row, word);
			if (!token || !is_at_ring_token(&row, state))
				continue;
			add_ring_row(r, dc, &row, state);
			vec_clear(&row);
			state = 0;
			awaited.len = slice_equal(word, awaited) ? 0 : awaited.len;
		}
	}
	if (!headed)
		report_error(r, r->text, MSG_CASSANDRA_NO_TOKEN_COLUMN);
	else if (state)
		report_truncated(r, row.at[0], MSG_CASSANDRA_LAST_ROW_CUT);
	else if (awaited.len)
		inv_add_unknown(r, awaited, &open_ring);
	else if (row.len && cell_is_ip(host_of(row.at[0])))
		inv_cut_line(r, slice_between(row.at[0].at, row.at[0].at + row.at[0].len));
}

/* ---- tables of datacenters ---- */

/*
 * Reads the tables of `nodetool status` and `nodetool ring`, which print one for each datacenter.
 * Text before the first "Datacenter:" is read only if it has headings, because people sometimes
 * don't copy that line.
 */
static void read_datacenters(struct reader *r)
{
	static const char head[] = "Datacenter:";
	struct text_lines lines = lines_of(r->text);
	struct reader block = *r;
	struct slice dc = {0};
	bool has_table = false, ring = !strcmp(r->shape->name, "tokens"), more;

	add_cassandra_levels(r);
	do {
		more = lines_next(&lines);
		struct slice line = more ? slice_trim(lines.now) : slice_between(lines.end, lines.end);
		if (more && !slice_begins(line, head)) {
			has_table = has_table ||
			            (ring ? slice_find(line, "Rack") && slice_find(line, "State") :
			                    has_table_headings(&cassandra_status_table, lines.now, false));
			continue;
		}
		block.text = slice_between(block.text.at, line.at);
		if (has_table)
			(ring ? read_ring_table : read_status_table)(&block, dc);
		dc = slice_trim(slice_from(line, more ? strlen(head) : 0));
		has_table = dc.len;
		block.text.at = lines.at;
	} while (more);
	note_racks(r);
	if (ring)
		add_replicas(r);
	if (ring && !r->topology)
		inv_call_at_end(r, compare_token_counts);
}

/* ---- ranges of keyspaces ---- */

struct ranges { /* those of a keyspace, and the current one */
	struct reader *r;
	uint32_t service;
	struct slice token, end, where;
	uint64_t balance; /* the hashes of all starts minus those of all ends: 0 for a whole ring */
	bool lacks_ends;
	slice_list addresses, dcs, racks; /* of its endpoints */
};

static struct ranges ranges_begin(struct reader *r)
{
	static const char before[] = "describering-";
	const char *name = strstr(r->file, before);
	struct slice keyspace = {0};

	/* the file "describering-orders.txt" has the keyspace "orders", unless --service sets it */
	if (name && !r->inv->options.service)
		keyspace = slice_before(slice_of(name + strlen(before)), ".");
	note_consistency(r);
	inv_lacks_states(r);
	add_cassandra_levels(r);
	return (struct ranges){.r = r, .service = inv_service(r, keyspace, r->text)};
}

static void add_token_range(struct ranges *range)
{
	struct reader *r = range->r;
	uint32_t shard = inv_add_shard(r, range->service, range->token, range->where);

	range->balance += slice_hash(range->token) - slice_hash(range->end);
	range->lacks_ends |= !range->end.len;
	for (size_t i = 0; i < range->addresses.len; i++) {
		struct slice address = range->addresses.at[i];
		if (!address.len || i >= range->dcs.len || !range->dcs.at[i].len ||
		    i >= range->racks.len || !range->racks.at[i].len) {
			report_error(r, range->where, MSG_CASSANDRA_BAD_ENDPOINT);
			break;
		}
		address = slice_after_last(address, '/'); /* host/10.0.0.1 */
		uint32_t node = cassandra_node(r, address, range->where);
		set_location(r, node, range->dcs.at[i], range->racks.at[i]);
		inv_add_replica(r, shard, node, ROLE_VOTER, (unsigned)i);
	}
	vec_clear(&range->addresses);
	vec_clear(&range->dcs);
	vec_clear(&range->racks);
}

static void ranges_end(struct ranges *range)
{
	if (range->balance && !range->lacks_ends)
		inv_add_unknown(range->r, range->r->text, &open_ring);
	note_racks(range->r);
	free_all(range->addresses.at, range->dcs.at, range->racks.at);
}

/* ---- nodetool describering ---- */

static struct slice strip_space(struct slice s)
{
	return slice_strip(s, " \t\r\n");
}

/* Returns the closing parenthesis for one that was opened before the text, or NULL. */
static const char *closing_parenthesis(struct slice text)
{
	int depth = 1;

	for (size_t i = 0; i < text.len; i++) {
		depth += (text.at[i] == '(') - (text.at[i] == ')');
		if (!depth)
			return text.at + i;
	}
	return NULL;
}

static void read_describering(struct reader *r)
{
	static const char head[] = "TokenRange(";
	struct ranges range = ranges_begin(r);
	struct slice rest = r->text;

	for (const char *at; (at = slice_find(rest, head));) {
		rest = slice_after(rest, head);
		const char *end = closing_parenthesis(rest);
		struct slice text = slice_between(rest.at, end ? end : rest.at), details = text;
		range.where = slice_between(at, at + strlen(head));
		range.token = strip_space(slice_inside(text, "start_token:", ","));
		range.end = strip_space(slice_inside(text, "end_token:", ","));
		if (!end) {
			report_truncated(r, range.where, MSG_CASSANDRA_RANGE_CUT);
			break;
		}
		if (!range.token.len) {
			report_error(r, range.where, MSG_CASSANDRA_NO_START_TOKEN);
			break;
		}
		struct slice list = slice_inside(text, ", endpoints:[", "]"), one;
		if (!list.at)
			list = slice_inside(text, "endpoints:[", "]");
		while (list.len && slice_cut(&list, ',', &one))
			vec_push(&range.addresses, strip_space(one));
		/*
		 * The details have the same order. Their hosts are not compared, because they can be other
		 * addresses of the same nodes.
		 */
		while ((details = slice_after(details, "EndpointDetails(")).at) {
			one = slice_before(details, ")");
			vec_push(&range.dcs, strip_space(slice_inside(one, "datacenter:", ",")));
			vec_push(&range.racks, strip_space(slice_after(one, "rack:")));
		}
		add_token_range(&range);
		rest = slice_between(end, r->text.at + r->text.len);
	}
	ranges_end(&range);
}

/* ---- the same data from Scylla's REST interface ---- */

static void read_range(struct jr *j, void *target)
{
	struct ranges *range = target;

	range->where = j->token;
	range->token = range->end = (struct slice){0};
	jr_read(j, NULL, {"start_token", .text = &range->token},
	        {"end_token", .text = &range->end},
	        {"endpoints[]", .texts = &range->addresses},
	        {"endpoint_details[].datacenter", .texts = &range->dcs},
	        {"endpoint_details[].rack", .texts = &range->racks});
	if (range->token.len)
		add_token_range(range);
	else
		jr_fail(j, range->where, "a range must have a 'start_token'");
}

static void read_ring(struct reader *r)
{
	struct ranges range = ranges_begin(r);

	r->inv->services.at[range.service].system = kind_text(r, "rest");
	read_json(r, &range, {"[]", .call = read_range});
	ranges_end(&range);
}

static const struct export_shape cassandra_shapes[] = {
	{.name = "describering", .read = read_describering, .marks = {"TokenRange(start_token:"}},
	{.name = "ring", .form = FORM_JSON, .read = read_ring,
	 .marks = {"[].start_token [].endpoints [].endpoint_details"}},
	{.name = "status", .read = read_datacenters, .marks = {"Status=Up/Down", "^Datacenter:"},
	 .table = &cassandra_status_table},
	{.name = "keyspaces", .read = cassandra_read_keyspaces, .marks = {"keyspace_name*replication"}},
	{.name = "schema", .read = cassandra_read_schema, .marks = {"^CREATE KEYSPACE "}},
	{.name = "tokens", .read = read_datacenters,
	 .marks = {"^Address*Rack*Status*State*Load*Owns", "^Datacenter:"}},
	{.name = "node", .marks = {"^Gossip active*: ", "^generation:", "^Schema versions:"}},
	{.name = NULL},
};
const struct kind cassandra_kind = {.name = "cassandra", .shapes = cassandra_shapes,
                                    .release = release_cassandra};
