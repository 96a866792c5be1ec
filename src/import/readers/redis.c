/*
 * redis - reads the shards of a Redis Cluster from CLUSTER NODES, and the primaries that
 * sentinels watch. Valkey and KeyDB print the same.
 *
 * A master with slots is a shard, together with its replicas. All masters with slots vote on the
 * replacement of a failed one. A master without slots has no data and no vote.
 */
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/readers/redis_check_p.h"
#include "import/text/wrapped_lines_p.h"
#include "import/text_table_p.h"

struct sentinel_row;

struct redis { /* data of all exports */
	struct sentinel_row *last; /* rows that sentinels printed */
	size_t rows;
};

struct redis_node {
	struct slice id, address, flags, master, slots, where;
	uint32_t machine, shard; /* NOTHING if it has no data; shard of a master */
	uint64_t nslots;
	bool is_connected;       /* to the node that printed the line */
};

/* The cluster from the view of one node. */
struct redis_view {
	struct reader *r;
	VEC(struct redis_node) all;
	struct table index; /* nodes by ID */
};

/* ---- a line for each node ---- */

/* "07c37dfeb235213a872192d90877d0cd55635b91" */
static bool is_node_id(struct slice word)
{
	return word.len == 40 && slice_has_only(word, "0123456789abcdef");
}

/* Returns the first word. With 'redis-cli --cluster call', an address can precede it. */
static struct slice first_word(struct slice *rest)
{
	struct slice word;

	if (slice_word(rest, &word) && word.at[word.len - 1] == ':')
		slice_word(rest, &word);
	return word;
}

#define ALL_SLOTS 16384u

/* Counts the slots of "0-5460" or "5461". */
static uint64_t count_slots(struct slice range)
{
	uint64_t first, last;

	if (!slice_uint(slice_before(range, "-"), &first) ||
	    !slice_uint(slice_after_last(range, '-'), &last) || last < first || last >= ALL_SLOTS)
		return 0;
	return last - first + 1;
}

/*
 * Reads the words "ID ADDRESS FLAGS MASTER PING PONG EPOCH LINK SLOTS...". "[93-<-ID]" is a slot
 * that is being moved.
 */
static bool read_node_line(struct slice line, struct redis_node *ret)
{
	struct slice rest = line, word, link = {0};

	*ret = (struct redis_node){.where = line, .id = first_word(&rest), .machine = NOTHING};
	if (!is_node_id(ret->id) || !slice_word(&rest, &ret->address) ||
	    !slice_word(&rest, &ret->flags) || !slice_word(&rest, &ret->master))
		return false;
	for (int i = 0; i < 4; i++)
		if (!slice_word(&rest, &link))
			return false;
	while (slice_word(&rest, &word)) {
		if (*word.at != '[' && !ret->slots.len)
			ret->slots = word;
		ret->nslots += count_slots(word);
	}
	ret->is_connected = slice_is(link, "connected");
	return ret->is_connected || slice_is(link, "disconnected");
}

static bool is_cluster_node_line(struct slice line)
{
	struct redis_node node;

	return read_node_line(line, &node);
}

static bool has_flag(const struct redis_node *n, const char *flag)
{
	return slice_list_has(n->flags, ',', flag);
}

static bool is_voter(const struct redis_node *n)
{
	return has_flag(n, "master") && n->slots.len;
}

/* ---- machines and shards ---- */

/*
 * Returns the host name from "127.0.0.1:30004@31004,hostname4", or the address if there is none. In
 * nodes.conf, "tls-port=0" can be in its place.
 */
static struct slice address_or_name(const struct redis_node *n)
{
	struct slice rest = n->address, address = {0}, name = {0};

	slice_cut(&rest, ',', &address);
	if (slice_cut(&rest, ',', &name) && name.len && !memchr(name.at, '=', name.len))
		return name;
	return slice_before(address, "@");
}

/* Adds the missing brackets to IPv6 addresses: "2001:db8::7:6379" is [2001:db8::7]:6379. */
static uint32_t machine_at_redis_address(struct reader *r, struct slice address, struct slice where)
{
	const char *colon = text_find_last_byte(address.at, ':', address.len),
	           *first = memchr(address.at, ':', address.len), *end = address.at + address.len;

	if (colon != first)
		address = inv_printf(r, "[%.*s]%.*s", (int)(colon - address.at),
		                     address.at, (int)(end - colon), colon);
	return inv_machine_at_address(r, address, where);
}

/* A node without an address is identified by its ID. */
static uint32_t machine_of_redis_node(struct reader *r, const struct redis_node *n)
{
	struct slice address = address_or_name(n);

	if (address.len && *address.at != ':')
		return machine_at_redis_address(r, address, n->where);
	const uint32_t machine = inv_machine(r, n->id, n->where);

	inv_set_flags(r, machine, FOUND_NAMELESS);
	return machine;
}

/* ---- nodes that are down ---- */

/* Returns the flag that decides the state of a node: one for down, an unknown one, or the last. */
static struct slice deciding_flag(const struct reader *r, struct slice flags)
{
	struct slice flag, deciding = {0};

	while (flags.len && slice_cut(&flags, ',', &flag)) {
		if (state_of_word(r, flag) == SEEN_DOWN)
			return flag;
		if (!deciding.len || state_of_word(r, deciding) == SEEN_UP)
			deciding = flag;
	}
	return deciding;
}

/*
 * "fail?" means that a node doesn't answer this one. It becomes "fail" when a majority of masters
 * agrees. That is impossible while a majority doesn't answer.
 */
static void set_node_state(struct reader *r, const struct redis_node *n, bool majority_answers)
{
	static const char text[] = "{machines} [doesn't|don't] answer the node that printed {file}",
	                  run[] = "redis-cli -h HOST CLUSTER NODES";
	static const struct unknown_form suspected = {
		"suspected", INTERPRET_STATE, text, run, .code = NOTE_GUESSED,
		.message = MSG_REDIS_SUSPECTED,
	}, unconfirmed = {
		"unconfirmed", INTERPRET_STATE, text, run, .starts_down = true,
		.message = MSG_REDIS_NO_MAJORITY,
	}, disconnected = {"disconnected", INTERPRET_STATE, text, run, .code = NOTE_GUESSED};

	if (has_flag(n, "fail?"))
		inv_unknown_add_machine(r, n->where, majority_answers ? &suspected : &unconfirmed,
		                        n->machine);
	else if (!n->is_connected && !has_flag(n, "fail") && !has_flag(n, "myself"))
		inv_unknown_add_machine(r, n->where, &disconnected, n->machine);
	else
		inv_state_word(r, n->machine, deciding_flag(r, n->flags), n->where);
}

static void set_cluster_node_states(const struct redis_view *view)
{
	size_t masters = 0, reply = 0;

	VEC_EACH(n, &view->all) {
		masters += is_voter(n);
		reply += is_voter(n) && !has_flag(n, "fail") && !has_flag(n, "fail?");
	}
	VEC_EACH(n, &view->all)
		if (n->machine != NOTHING)
			set_node_state(view->r, n, reply > masters / 2);
}

/* ---- shards ---- */

static const struct redis_node *find_redis_node(const struct redis_view *view, struct slice id)
{
	TABLE_EACH(at, &view->index, slice_hash(id))
		if (slice_equal(view->all.at[table_value(&view->index, at)].id, id))
			return &view->all.at[table_value(&view->index, at)];
	return NULL;
}

/* Nodes that announce the same host name are one machine. */
static void add_node_replica(struct reader *r, uint32_t shard, const struct redis_node *n,
                             enum role role)
{
	inv_add_replica(r, shard, n->machine, role, role == ROLE_VOTER ? 0 : 1);
	inv_identify_member(r, n->id, (struct slice){0});
}

static void add_redis_replica(const struct redis_view *view, struct redis_node *n, uint32_t masters)
{
	const struct redis_node *master = find_redis_node(view, n->master);
	bool has_slots = master && is_voter(master);

	if (!has_slots && (!has_flag(n, "fail") || has_flag(n, "noaddr"))) {
		count_note(view->r, n->where, NOTE_SKIPPED, MSG_REDIS_NO_SLOTS);
		return;
	}
	n->machine = machine_of_redis_node(view->r, n);
	if (!has_slots) { /* a master that a replica has replaced is still a member */
		inv_set_flags(view->r, n->machine, FOUND_IN_LIST);
	} else if (has_flag(n, "nofailover")) { /* it never becomes the master */
		add_node_replica(view->r, master->shard, n, ROLE_LEARNER);
	} else {
		/* a failed master keeps its slots and its vote only as long as no replica can replace it */
		const uint32_t groups[] = {master->shard, masters};
		for (size_t i = 0; i < 2; i++) {
			add_node_replica(view->r, groups[i], n, ROLE_STANDBY);
			if (has_flag(master, "fail"))
				inv_mark_lagging(view->r);
		}
	}
}

/* Compares the flags and masters of all nodes with an earlier output of the same node. */
static void compare_views(const struct redis_view *view)
{
	struct slice self = {0}, where = {0};
	uint64_t state = 0;

	VEC_EACH(n, &view->all) {
		bool myself = has_flag(n, "myself");
		struct slice flags = myself ? slice_after(n->flags, ",") : n->flags;

		self = myself ? n->id : self;
		where = myself ? n->where : where;
		state += hash_mix(slice_hash(n->id) ^ slice_hash(flags) ^ hash_mix(slice_hash(n->master)));
	}
	view->r->inv->work->sources.at[view->r->source].view = true;
	report_other_view(view->r, self, state, where, "a node", "has another state in each");
}

static void finish_view(struct redis_view *view)
{
	struct reader *r = view->r;
	uint64_t slots = 0;

	compare_views(view);
	uint32_t masters = inv_single_shard(r, slice_of("masters"), r->text);
	inv_set_system(r, masters, "masters");
	VEC_EACH(master, &view->all) {
		if (!is_voter(master))
			continue;
		struct slice name = inv_printf(r, "slots-%.*s", SLICE_ARGS(master->slots));
		uint32_t service = inv_service(r, (struct slice){0}, master->where);
		master->shard = inv_add_shard(r, service, name, master->where);
		master->machine = machine_of_redis_node(r, master);
		add_node_replica(r, master->shard, master, ROLE_VOTER);
		add_node_replica(r, masters, master, ROLE_VOTER);
		slots += master->nslots;
	}
	inv_check_count(r, r->text, "slots", ALL_SLOTS, slots);
	VEC_EACH(n, &view->all)
		if (!is_voter(n))
			add_redis_replica(view, n, masters);
	set_cluster_node_states(view);
	VEC_EACH(n, &view->all)
		inv_add_id(r, n->machine, n->id);
	vec_clear(&view->all);
	table_release(&view->index);
}

static bool begins_node(struct slice line)
{
	return is_node_id(first_word(&line));
}

static bool is_whole_node(struct slice line)
{
	struct slice rest = line, word;
	struct redis_node node;

	if (!read_node_line(line, &node))
		return false;
	while (slice_word(&rest, &word) && word.at != node.slots.at)
		continue;
	while (word.len && (*word.at == '[' || slice_has_only(word, "0123456789-")))
		slice_word(&rest, &word);
	return !word.len;
}

/*
 * The outputs of several nodes can follow each other. The next one begins with an ID that was read
 * before.
 */
static void read_cluster_nodes(struct reader *r)
{
	struct redis_view view = {.r = r};
	static const struct record_form form = {begins_node, is_whole_node};
	struct record_lines lines = records_of(r, &form);

	while (records_next(&lines)) {
		struct slice line = slice_trim(lines.now), rest = line;
		struct redis_node node;
		if (read_node_line(line, &node)) {
			inv_judge_last_line(r, lines.line, LINE_WHOLE); /* the slots are counted */
			if (find_redis_node(&view, node.id))
				finish_view(&view);
			table_add(&view.index, slice_hash(node.id), (uint32_t)view.all.len);
			vec_push(&view.all, node);
		} else if (is_node_id(first_word(&rest))) {
			report_error(r, line, MSG_REDIS_BAD_NODE);
		}
	}
	finish_view(&view);
	vec_free(&view.all);
	inv_add_dependency(r, "masters", "down");
}

static void read_cluster_check(struct reader *r)
{
	CLEANUP(vec_release) checked_nodes nodes = {0};
	struct redis_view view = {.r = r};
	bool has_nodes = false;

	for (struct slice rest = r->text; take_cluster_check(r, &rest, &nodes); vec_clear(&nodes)) {
		VEC_EACH(n, &nodes) {
			table_add(&view.index, slice_hash(n->id), (uint32_t)view.all.len);
			vec_push(&view.all, (struct redis_node){
									.id = n->id,
									.address = n->address,
									.flags = n->flags,
									.master = n->master,
									.slots = n->slots,
									.nslots = n->nslots,
									.where = n->where,
									.machine = NOTHING,
									.is_connected = true,
								});
		}
		finish_view(&view);
		has_nodes = true;
	}
	if (!has_nodes)
		report_error(r, slice_before(r->text, "\n"), "%s", kind_subtext(r, "refused", "info"));
	vec_free(&view.all);
	inv_add_dependency(r, "masters", "down");
}

/* ---- rows of Sentinel ---- */

/*
 * An export lists the primaries, the replicas of one of them, or the other sentinels. A replica
 * that is down doesn't say which primary it has, but others in the same export do.
 */
#define MAX_ROWS 8192u /* joining takes quadratic time */

struct sentinel_row {
	struct sentinel_row *next;
	struct reader *r;            /* of the export */
	struct slice name, where;
	struct slice address;        /* "10.0.0.1:6379" */
	struct slice primary;        /* the address of its primary; empty if unknown */
	uint32_t machine, shard;     /* shard: NOTHING until it is added */
	uint64_t replicas;           /* of a primary */
	uint64_t down_after_ms;      /* of the sentinel that was asked; 0 if unknown */
	bool leads;
	bool acts_as_primary;        /* it is up and says so, whatever the sentinel expects */
	bool never_leads;            /* its priority is 0 */
	bool is_cut_off;             /* from its primary or from the sentinel */
};

enum sentinel_cell {
	CELL_NAME,
	CELL_IP,
	CELL_PORT,
	CELL_FLAGS,
	CELL_MASTER_HOST,
	CELL_MASTER_PORT,
	CELL_REPLICAS,
	CELL_PRIORITY,
	CELL_LINK,
	CELL_RUN_ID,
	CELL_OFFSET,
	CELL_AGE,
	CELL_DOWN_AFTER,
	CELL_OWN_ROLE,
	SENTINEL_CELLS
};

static const struct table_form sentinel_table = {
	.ncells = SENTINEL_CELLS,
	.columns =
		{
			{{"name"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"ip"}, NULL, CELL_FILLED},
			{{"port"}, cell_is_number, CELL_FILLED},
			{{"flags"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"master-host"}, NULL, 0},
			{{"master-port"}, NULL, 0},
			{{"num-slaves"}, NULL, 0},
			{{"slave-priority", "replica-priority"}, NULL, 0},
			{{"master-link-status"}, NULL, 0},
			{{"runid"}, NULL, 0},
			{{"slave-repl-offset"}, NULL, 0},
			{{"info-refresh"}, NULL, 0},
			{{"down-after-milliseconds"}, NULL, 0},
			{{"role-reported"}, NULL, 0},
		},
};

static struct slice join_address(struct reader *r, struct slice host, struct slice port)
{
	return inv_printf(r, "%.*s:%.*s", SLICE_ARGS(host), SLICE_ARGS(port));
}

/*
 * "s_down" is the view of one sentinel. For a primary, it becomes "o_down" when enough others
 * agree, and they are never asked about replicas.
 */
static void set_sentinel_state(const struct sentinel_row *row, const struct slice *cells)
{
	static const struct unknown_form suspected = {
		"suspected", INTERPRET_STATE, "{machines} [doesn't|don't] answer one sentinel, and the others haven't agreed",
		.run = "redis-cli -h HOST -p 26379 SENTINEL MASTERS", .message = "", .starts_down = true,
	}, silent_replica = {
		.id = "replicas", .interpretation = INTERPRET_STATE, .starts_down = true, .message = "",
		.text = "{machines} [doesn't|don't] answer the sentinel that was asked",
		.fix = "check whether it runs, and can be reached",
	};
	struct slice flags = cells[CELL_FLAGS], link = cells[CELL_LINK];
	struct reader *r = row->r;

	if (slice_list_has(flags, ',', "s_down") && !slice_list_has(flags, ',', "o_down")) {
		inv_unknown_add_machine(r, row->where, row->leads ? &suspected : &silent_replica,
		                        row->machine);
	} else if (link.len && !slice_is_any(link, "ok|err")) {
		inv_state_word(r, row->machine, link, row->where);
	} else {
		inv_state_word(r, row->machine, deciding_flag(r, flags), row->where);
	}
	if (!flags.len)
		inv_lacks_field(r, row->where, slice_of("flags"));
}

/* A sentinel reads the offset of each replica at another time, and none of the primary. */
static void report_offset(const struct sentinel_row *row, const struct slice *cells)
{
	struct log_position position = read_position(row->r, cells[CELL_OFFSET], (struct slice){0});
	uint64_t age = 0;

	slice_uint(cells[CELL_AGE], &age);
	position.time = -(int64_t)MIN(age, UINT32_MAX);
	inv_report_member(row->r,
	                  (struct member_report){.machine = row->machine, .position = position});
}

static void join_sentinel_rows(struct reader *r);

static void add_sentinel_row(struct reader *own, const struct slice *cells, struct slice where)
{
	struct redis *redis = inv_kind_memory(own, sizeof(*redis));
	struct slice flags = cells[CELL_FLAGS], host = cells[CELL_MASTER_HOST];

	if (slice_list_has(flags, ',', "sentinel")) {
		count_note(own, where, NOTE_SKIPPED, MSG_REDIS_SENTINEL_SKIPPED);
		return;
	}
	if (!cells[CELL_IP].len || redis->rows++ == MAX_ROWS) {
		report_error(own, where,
		             cells[CELL_IP].len ? MSG_REDIS_TOO_MANY_ROWS : MSG_REDIS_NO_ADDRESS, MAX_ROWS);
		return;
	}
	struct sentinel_row *row = arena_alloc(&own->inv->arena, sizeof(*row));
	*row = (struct sentinel_row){
		.next = redis->last, .r = own, .name = cells[CELL_NAME], .where = where, .shard = NOTHING,
		.address = join_address(own, cells[CELL_IP], cells[CELL_PORT]),
		.primary = host.len && !slice_is(host, "?") ?
		           join_address(own, host, cells[CELL_MASTER_PORT]) : (struct slice){0},
		.leads = slice_list_has(flags, ',', "master"),
		.never_leads = slice_is(cells[CELL_PRIORITY], "0"),
		.is_cut_off = slice_is(cells[CELL_LINK], "err") ||
		              slice_list_has(flags, ',', "disconnected"),
	};
	row->machine = machine_at_redis_address(own, row->address, where);
	if (!slice_uint(cells[CELL_REPLICAS], &row->replicas) && row->leads)
		inv_lacks_field(own, where, slice_of("num-slaves"));
	slice_uint(cells[CELL_DOWN_AFTER], &row->down_after_ms);
	row->acts_as_primary = slice_is(cells[CELL_OWN_ROLE], "master") &&
	                       slice_is_any(flags, "master|slave");
	set_sentinel_state(row, cells);
	inv_add_id(own, row->machine, cells[CELL_RUN_ID]);
	report_offset(row, cells);
	redis->last = row;
}

/* Read the output of SENTINEL MASTERS, REPLICAS and SENTINELS, as JSON and as text. */
static void read_sentinel_json(struct reader *r)
{
	struct reader *own = arena_copy(&r->inv->arena, r, sizeof(*r)); /* lives as long as the rows */
	struct text_table t = text_table_open(r, &sentinel_table);

	inv_call_at_end(r, join_sentinel_rows);
	while (text_table_next(&t))
		add_sentinel_row(own, t.row.cells, t.row.line);
}

/* Removes numbers and quotes, which are added in a terminal: `1)  1) "name"`. */
static struct slice plain_word(struct slice line)
{
	const char *close;

	line = slice_trim(line);
	while (line.len && ascii_is_digit(*line.at) && (close = slice_find(line, ")")) != NULL &&
	       slice_has_only(slice_between(line.at, close), "0123456789"))
		line = slice_trim(slice_between(close + 1, line.at + line.len));
	if (line.len > 1 && *line.at == '"' && line.at[line.len - 1] == '"')
		line = slice_between(line.at + 1, line.at + line.len - 1);
	return line;
}

/* Reads lines with keys and values in turn. Each row begins with its name. */
static void read_sentinel_text(struct reader *r)
{
	struct text_lines lines = lines_of(r->text);
	struct slice cells[SENTINEL_CELLS] = {{0}}, where = {0};
	struct reader *own = arena_copy(&r->inv->arena, r, sizeof(*r));

	if (!slice_find(r->text, "runid")) {
		report_error(r, r->text, "%s", kind_subtext(r, "refused", "info"));
		return;
	}
	inv_call_at_end(r, join_sentinel_rows);
	while (lines_next(&lines)) {
		struct slice key = plain_word(lines.now), line = lines.now;
		const struct table_column *c = column_for_heading(&sentinel_table, key);
		bool begins = c == &sentinel_table.columns[CELL_NAME];
		if (!c || !lines_next(&lines))
			continue;
		if (!begins && !where.at) { /* without a gap, its first lines look like those of others */
			report_error(r, line, MSG_REDIS_FIRST_LINES_MISSING);
			return;
		}
		if (begins && where.at) {
			add_sentinel_row(own, cells, where);
			memset(cells, 0, sizeof(cells));
		}
		where = begins ? line : where;
		cells[c - sentinel_table.columns] = plain_word(lines.now);
	}
	if (!where.at)
		return;
	add_sentinel_row(own, cells, where);
	if (slice_count(slice_between(where.at, lines.end), '\n') % 2 == 0) /* it ends with a key */
		inv_judge_last_line(r, lines.now, LINE_CUT);
}

/* ---- joining the rows of Sentinel ---- */

/* Returns the address of the primary, or an empty slice if there are several. */
static struct slice only_primary(const struct redis *redis)
{
	struct slice only = {0};

	for (const struct sentinel_row *k = redis->last; k; k = k->next) {
		if (k->leads && only.len && !slice_equal(only, k->address))
			return (struct slice){0};
		only = k->leads ? k->address : only;
	}
	return only;
}

/* Returns the shard of a primary, which several sentinels can list. Adds it if it is new. */
static uint32_t shard_of_primary(const struct redis *redis, struct sentinel_row *row)
{
	struct reader *r = row->r;

	for (const struct sentinel_row *k = redis->last; k; k = k->next)
		if (k->leads && k->shard != NOTHING && slice_equal(k->name, row->name))
			return k->shard;
	uint32_t service = inv_service(r, r->inv->options.service ? (struct slice){0} : slice_of("redis"),
	                               row->where);
	uint32_t shard = inv_add_shard(r, service, row->name, row->where);
	inv_set_system(r, shard, "sentinel");
	return shard;
}

static bool was_added(const struct redis *redis, const struct sentinel_row *row, uint32_t shard)
{
	for (const struct sentinel_row *k = redis->last; k; k = k->next)
		if (k->shard == shard && k->machine == row->machine)
			return true;
	return false;
}

static void add_sentinel_replica(const struct redis *redis, struct sentinel_row *row)
{
	static const struct unknown_form no_primary = {
		"primaries", INTERPRET_MORE, "no output has the primary of a replica in {file}",
		.run = "redis-cli -h HOST -p 26379 SENTINEL MASTERS",
		.message = MSG_REDIS_UNKNOWN_PRIMARY,
	};
	const struct sentinel_row *primary = redis->last;
	const struct inventory *inv = row->r->inv;

	/* a replica that is down doesn't know its primary */
	for (const struct sentinel_row *k = redis->last; k && !row->primary.len; k = k->next)
		if (k->r == row->r && !k->leads)
			row->primary = k->primary;
	if (!row->primary.len)
		row->primary = only_primary(redis);
	while (primary && !(primary->leads && slice_equal(primary->address, row->primary)))
		primary = primary->next;
	if (!primary) {
		inv_add_unknown(row->r, row->where, &no_primary);
	} else if (!was_added(redis, row, primary->shard)) {
		row->shard = primary->shard;
		inv_add_replica(row->r, row->shard, row->machine,
		                row->never_leads ? ROLE_LEARNER : ROLE_STANDBY, 1);
		/* the sentinels list the failed primary until they replace it */
		unsigned flags = inv->machines.at[primary->machine].flags;
		if (row->is_cut_off || (flags & FOUND_DOWN) ||
		    (flags & (FOUND_SUSPECT | FOUND_UP)) == FOUND_SUSPECT)
			inv_mark_lagging(row->r);
	}
}

/* Reports a primary that has another address in an earlier output of the same file. */
static bool report_other_primary(const struct sentinel_row *row)
{
	struct reader *r = row->r;

	for (const struct sentinel_row *k = row->next; k; k = k->next) {
		struct src_pos first = locate_text(&k->r->locator, k->where),
		               second = locate_text(&r->locator, row->where);
		if (!k->leads || !slice_equal(k->name, row->name) ||
		    slice_equal(k->address, row->address) || first.file != second.file)
			continue;
		report_repeated(r->inv, first, second, inv_copy_text(r, row->name),
		                "has another primary in each");
		return true;
	}
	return false;
}

static void count_replicas(const struct redis *redis, const struct sentinel_row *primary)
{
	static const struct unknown_form unlisted = {
		"replicas", INTERPRET_MORE, "{file} counts replicas that no output lists",
		.run = "redis-cli -h HOST -p 26379 SENTINEL REPLICAS NAME",
		.message = MSG_REDIS_REPLICAS_MISSING,
	};
	uint64_t listed = 0;

	for (const struct sentinel_row *k = redis->last; k; k = k->next)
		listed += !k->leads && k->shard == primary->shard;
	if (listed < primary->replicas)
		inv_add_unknown(primary->r, primary->where, &unlisted);
}

static void report_rival_primaries(const struct redis *redis, const struct sentinel_row *primary)
{
	CLEANUP(vec_release) machine_list machines = {0};

	for (const struct sentinel_row *k = redis->last; k; k = k->next) {
		if (k->shard != primary->shard || !k->acts_as_primary)
			continue;
		VEC_KEEP(known, &machines, *known != k->machine);
		vec_push(&machines, k->machine);
	}
	inv_suspect_split_brain(primary->r->inv, primary->r->kind, machines.at, machines.len);
}

/* Each sentinel has its own timer for each primary. The longest counts for the whole service. */
static void set_sentinel_timer(const struct redis *redis, struct reader *r)
{
	enum { DEFAULT_MS = 30000 };
	uint32_t service = NOTHING;
	uint64_t longest = 0;

	for (const struct sentinel_row *row = redis->last; row; row = row->next) {
		if (!row->leads)
			continue;
		service = r->inv->shards.at[row->shard].service;
		longest = MAX(longest, row->down_after_ms ? row->down_after_ms : DEFAULT_MS);
	}
	if (service != NOTHING && longest != DEFAULT_MS)
		inv_set_parameter(r, service, "down-after-milliseconds",
		                  inv_printf(r, "%ju", (uintmax_t)longest));
}

static void join_sentinel_rows(struct reader *r)
{
	struct redis *redis = inv_kind_memory(r, sizeof(*redis));

	for (const struct sentinel_row *row = redis->last; row; row = row->next)
		if (row->leads && report_other_primary(row))
			return;
	for (struct sentinel_row *row = redis->last; row; row = row->next) {
		uint32_t shard = row->leads ? shard_of_primary(redis, row) : NOTHING;
		if (row->leads && !was_added(redis, row, shard))
			inv_add_replica(row->r, shard, row->machine, ROLE_VOTER, 0);
		row->shard = shard;
	}
	for (struct sentinel_row *row = redis->last; row; row = row->next)
		if (!row->leads)
			add_sentinel_replica(redis, row);
	for (const struct sentinel_row *row = redis->last; row; row = row->next) {
		if (!row->leads)
			continue;
		count_replicas(redis, row);
		report_rival_primaries(redis, row);
	}
	set_sentinel_timer(redis, r);
}

/* ---- INFO ---- */

/*
 * Reads "slave0:ip=10.0.0.2,port=6379,state=online,offset=14,lag=1". An idle replica hears from its
 * primary only every 10 s, but acknowledges each second, so the primary notices a cut first.
 */
static void read_acknowledgment(struct reader *r, struct slice line)
{
	const struct slice host = slice_inside(line, ":ip=", ","),
					   port = slice_inside(line, ",port=", ",");
	uint64_t seconds;

	if (!slice_find(line, ",state=online,") ||
	    !slice_uint(slice_before(slice_after(line, ",lag="), ","), &seconds))
		return;
	const struct member_report report = {
		.machine = NOTHING,
		.name = slice_find(host, ":") ?
	                inv_printf(r, "[%.*s]:%.*s", SLICE_ARGS(host), SLICE_ARGS(port)) :
	                join_address(r, host, port),
		.has_silence = true,
		.silence = (duration)MIN(seconds, UINT32_MAX) * 1000000,
	};

	inv_report_member(r, report);
}

static void read_acknowledgments(struct reader *r, const struct live_reply *replies, size_t n)
{
	ARRAY_EACH(reply, replies, n) {
		struct text_lines lines = lines_of(slice_of(reply->text ? reply->text : ""));

		while (lines_next(&lines))
			read_acknowledgment(r, slice_trim(lines.now));
	}
}

static const struct export_shape redis_shapes[] = {
	{.name = "nodes", .fits = is_cluster_node_line, .read = read_cluster_nodes},
	{.name = "check", .fits = is_checked_node_line, .read = read_cluster_check,
	 .marks = {"^>>> Performing Cluster Check", "^slots:* slots) ", "* -> * keys | * slots | "}},
	{.name = "info", .marks = {"^cluster_state:"}},
	{.name = "info", .marks = {"1) \"slots\"", "1# \"slots\"", "^1) 1) (integer) "}},
	{.name = "sentinel", .form = FORM_JSON, .read = read_sentinel_json,
	 .marks = {"[].name [].runid [].flags"}},
	/* many replies have an ID in a line of its own; read_sentinel_text() refuses all others */
	{.name = "sentinel-text", .marks = {"^runid", "\"runid\""}, .fits = is_node_id,
	 .single_words = true, .read = read_sentinel_text},
	{.name = "replication", .marks = {"^connected_slaves:"}},
	{.name = NULL},
};
const struct kind redis_kind = {
	.name = "redis", .shapes = redis_shapes, .read_replies = read_acknowledgments};
