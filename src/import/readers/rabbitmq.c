/*
 * rabbitmq - reads queues with their members, and the nodes of a cluster.
 *
 * Quorum queues and streams have a replica on each member. A classic queue is on one node. Queues
 * that are deleted with their clients are skipped, because their data is not durable.
 */
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text_table_p.h"

#define QUEUES_COMMAND "curl -sS -u USER:PASSWORD http://HOST:15672/api/queues"

static const struct unknown_form no_members = {
	"members", INTERPRET_MORE, "{file} lacks the members of some queues", .run = QUEUES_COMMAND,
	.message = MSG_RABBITMQ_NO_MEMBERS,
}, no_node = {
	"classic", INTERPRET_MORE, "{file} lacks the nodes of some classic queues",
	.run = QUEUES_COMMAND,
	.message = MSG_RABBITMQ_NO_NODE,
};

/* ---- queues ---- */

static uint32_t find_rabbit_node(struct reader *r, struct slice name, struct slice where)
{
	struct slice host = slice_after(name, "@");
	uint32_t machine = inv_machine(r, name, where);

	if (!host.at || slice_find(name, " ") || slice_find(name, "["))
		report_error(r, where, MSG_RABBITMQ_BAD_NODE_NAME, SLICE_ARGS(name));
	inv_set_flags(r, machine, FOUND_HOSTNAME);
	inv_set_host(r, machine, host);
	return machine;
}

/* Cuts the next name from "[rabbit@a, rabbit@b]", or from "rabbit@a,rabbit@b" in JSON. */
static bool next_listed_name(struct slice *list, struct slice *ret)
{
	while (list->len && slice_cut(list, ',', ret)) {
		*ret = slice_strip(*ret, "[] ");
		if (ret->len)
			return true;
	}
	return false;
}

static bool is_rabbit_node_name(struct slice cell)
{
	return slice_find(cell, "@") && !slice_find(cell, "[") && !slice_find(cell, " ");
}

/* "[rabbit@mq1, rabbit@mq2]" */
static bool is_node_list(struct slice cell)
{
	struct slice rest = cell, name;
	bool is = slice_begins(cell, "[") && cell.at[cell.len - 1] == ']';

	while (is && next_listed_name(&rest, &name))
		is = is_rabbit_node_name(name);
	return is;
}

/* A row without any list has no members. */
static enum row_filling queue_row_filling(struct slice line)
{
	return slice_find(line, "[") ? FILLING_PARTIAL : FILLING_EMPTY;
}

CELL_IS_ANY(is_queue_type, "quorum|stream|classic")

enum queue_cell {
	QUEUE_NAME,
	QUEUE_MEMBERS,
	QUEUE_TYPE,
	QUEUE_LEADER,
	QUEUE_ONLINE,
	QUEUE_DURABLE,
	QUEUE_STATE,
	QUEUE_HOST,
	QUEUE_NODE,
	QUEUE_EXCLUSIVE,
	QUEUE_AUTO_DELETE,
	QUEUE_MIRRORS,
	QUEUE_PID,
	QUEUE_CELLS
};
static const struct table_form queue_table = {
	.ncells = QUEUE_CELLS,
	.is_row_word = is_queue_type,
	.filling = queue_row_filling,
	.rows = "items",
	.has_paths = true,
	.columns =
		{
			{{"name"}, NULL, CELL_REQUIRED | CELL_FILLED | CELL_WORDS},
			{{"members"}, is_node_list, CELL_REQUIRED | CELL_WORDS | CELL_BY_ROW | CELL_JOINED},
			{{"type"}, is_queue_type, CELL_FILLED},
			{{"leader"}, is_rabbit_node_name, 0},
			{{"online"}, is_node_list, CELL_WORDS | CELL_JOINED},
			{{"durable"}, cell_is_flag, CELL_FILLED},
			{{"state"}, NULL, CELL_FILLED},
			{{".vhost"}, NULL, 0},
			{{".node"}, NULL, 0},
			{{".exclusive"}, NULL, 0},
			{{".auto_delete"}, NULL, 0},
			{{".slave_nodes"}, NULL, 0},
			{{"pid"}, NULL, 0},
			{{"messages"}, cell_is_number, 0},
		},
};

/*
 * Adds a shard with a name such as "shop:orders", or "orders" for the virtual host "/". `host` is
 * that of queues without one.
 */
static uint32_t add_queue_shard(const struct text_table *t, struct slice host, const char *service)
{
	struct slice name = t->row.cells[QUEUE_NAME], where = t->row.line,
	             own = t->row.cells[QUEUE_HOST].len ? t->row.cells[QUEUE_HOST] : host;

	if (own.len && !slice_is(own, "/"))
		name = inv_printf(t->r, "%.*s:%.*s", SLICE_ARGS(own), SLICE_ARGS(name));
	return inv_add_shard(t->r, inv_service(t->r, slice_of(service), where), name, where);
}

static const struct unknown_form runs_no_queue = {
	.id = "offline", .interpretation = INTERPRET_STATE, .starts_down = true, .message = "",
	.text = "only the queues say that {machines} [is|are] down: none runs there",
};

static void add_replicated_queue(const struct text_table *t, struct slice host)
{
	const struct slice *cells = t->row.cells;
	struct slice members = cells[QUEUE_MEMBERS], online = cells[QUEUE_ONLINE], name;
	bool stream = slice_is(cells[QUEUE_TYPE], "stream");
	uint32_t shard = add_queue_shard(t, host, stream ? "streams" : "");

	if (!t->has[QUEUE_ONLINE])
		inv_lacks_states(t->r);
	while (next_listed_name(&members, &name)) {
		uint32_t node = find_rabbit_node(t->r, name, t->row.line);
		inv_add_replica(t->r, shard, node, ROLE_VOTER,
		                slice_equal(name, cells[QUEUE_LEADER]) ? 0 : 1);
		bool is_online = !t->has[QUEUE_ONLINE];
		for (struct slice rest = online, other; next_listed_name(&rest, &other);)
			is_online |= slice_equal(other, name);
		if (is_online)
			continue;
		inv_mark_lagging(t->r);
		inv_unknown_add_machine(t->r, t->row.line, &runs_no_queue, node);
	}
	if (t->has[QUEUE_ONLINE] && !online.len && state_of_word(t->r, cells[QUEUE_STATE]) == SEEN_UP)
		inv_lacks_field(t->r, t->row.line, slice_of("online"));
	while (next_listed_name(&online, &name))
		inv_set_flags(t->r, find_rabbit_node(t->r, name, t->row.line), FOUND_UP);
	if ((t->has[QUEUE_LEADER] && !cells[QUEUE_LEADER].len) ||
	    slice_is_any(cells[QUEUE_STATE], "down|minority"))
		inv_mark_unavailable(t->r, shard, MAJORITY);
}

/* Returns "rabbit@b" for the Erlang process "<rabbit@b.1.3.0>", or nothing for other text. */
static struct slice node_of_process(struct slice pid)
{
	struct slice node = slice_strip(pid, "<>");

	for (int numbers = 3; numbers && node.len;)
		numbers -= node.at[--node.len] == '.';
	node = slice_strip(node, "'");
	return node.len && is_rabbit_node_name(node) ? node : slice_of("");
}

static void add_classic_queue(const struct text_table *t, struct slice host)
{
	const struct slice *cells = t->row.cells;
	struct slice node = cells[QUEUE_NODE].len ? cells[QUEUE_NODE] : cells[QUEUE_LEADER],
	             where = t->row.line, state = cells[QUEUE_STATE];
	struct reader *r = t->r;

	if (!node.len && cells[QUEUE_PID].len)
		node = node_of_process(cells[QUEUE_PID]);
	if (slice_is(cells[QUEUE_DURABLE], "false") || slice_is(cells[QUEUE_EXCLUSIVE], "true") ||
	    slice_is(cells[QUEUE_AUTO_DELETE], "true")) {
		count_note(r, where, NOTE_SKIPPED, MSG_RABBITMQ_TRANSIENT_QUEUE);
	} else if (cells[QUEUE_MIRRORS].len) {
		count_note(r, where, NOTE_SKIPPED, MSG_RABBITMQ_MIRRORED_QUEUE);
	} else if (!node.len) {
		inv_add_unknown(r, where, &no_node);
	} else {
		uint32_t shard = add_queue_shard(t, host, "classic-queues"),
		         machine = find_rabbit_node(r, node, where);
		inv_set_system(r, shard, "classic");
		inv_add_replica(r, shard, machine, ROLE_VOTER, 0);
		if (slice_is_any(state, "down|stopped|crashed")) { /* its node can be up */
			inv_mark_lagging(r);
			inv_unknown_add_machine(r, where, &runs_no_queue, machine);
		} else if (state.len) {
			inv_state_word(r, machine, state, where);
		}
	}
}

/* ---- virtual hosts ---- */

/*
 * rabbitmqctl lists the queues of one virtual host at a time. The API lists those of all for which
 * the user has permissions.
 */
struct virtual_host {
	struct slice name;
	bool is_listed, has_queues; /* by list_vhosts, and by list_queues */
};

struct rabbitmq {
	VEC(struct virtual_host) hosts;
	struct table index;
	bool has_list, has_api_queues;
	bool has_mnesia; /* a node has version 3, whose metadata needs no majority */
};

static struct rabbitmq *rabbitmq_data(struct reader *r)
{
	return inv_kind_memory(r, sizeof(struct rabbitmq));
}

static void release_rabbitmq(void *memory)
{
	struct rabbitmq *rabbitmq = memory;

	vec_free(&rabbitmq->hosts);
	table_release(&rabbitmq->index);
}

/*
 * Raises an unknown if there is a sign of virtual hosts whose queues are missing. Most clusters
 * have only "/", so an answer merely names that its queues are all that is known.
 */
static void check_virtual_hosts(struct reader *r)
{
	static const char list[] = "rabbitmqctl list_vhosts";
	static const struct unknown_form missing = {
		"vhosts", INTERPRET_MORE, MSG_RABBITMQ_MISSING,
		.run = "rabbitmqctl list_queues -p VHOST name type leader members online pid",
	}, others = {
		"vhosts", INTERPRET_MORE, MSG_RABBITMQ_OTHERS,
		.run = list,
	}, only_default = {
		"vhosts", INTERPRET_NONE, "virtual hosts other than '/' are missing, if there are any",
		.run = list, .message = "",
	}, only_permitted = {
		"vhosts", INTERPRET_NONE, "virtual hosts for which the user has no permissions are missing, if there are any",
		.run = list, .message = "",
	};
	const struct rabbitmq *rabbitmq = rabbitmq_data(r);

	if (rabbitmq->has_api_queues && !rabbitmq->has_list) {
		inv_add_unknown(r, r->text, &only_permitted);
		return;
	}
	VEC_EACH(host, &rabbitmq->hosts) {
		if (host->is_listed && !host->has_queues)
			inv_add_detail(r, inv_add_unknown(r, r->text, &missing), host->name);
		else if (!rabbitmq->has_list && !slice_is(host->name, "/"))
			inv_add_detail(r, inv_add_unknown(r, r->text, &others), host->name);
		else if (!rabbitmq->has_list && rabbitmq->hosts.len == 1)
			inv_add_unknown(r, r->text, &only_default);
	}
}

/* Returns the virtual host with this name, until the next call. Adds it if it is new. */
static struct virtual_host *find_virtual_host(struct reader *r, struct slice name)
{
	struct rabbitmq *rabbitmq = rabbitmq_data(r);

	if (!r->topology && !r->inv->options.in_file)
		inv_call_at_end(r, check_virtual_hosts);
	TABLE_EACH(at, &rabbitmq->index, slice_hash(name)) {
		struct virtual_host *known = &rabbitmq->hosts.at[table_value(&rabbitmq->index, at)];

		if (slice_equal(known->name, name))
			return known;
	}
	table_add(&rabbitmq->index, slice_hash(name), (uint32_t)rabbitmq->hosts.len);
	vec_push(&rabbitmq->hosts, (struct virtual_host){.name = name});
	return &rabbitmq->hosts.at[rabbitmq->hosts.len - 1];
}

/* Returns whether a line says what rabbitmqctl does, such as "Timeout: 60.0 seconds ...". */
static bool is_progress_line(struct slice line)
{
	return slice_begins(line, "Listing ") || slice_begins(line, "Timeout: ");
}

/* Reads the output of list_vhosts: a heading, and a line for each name. */
static void read_virtual_hosts(struct reader *r)
{
	struct text_lines lines = lines_of(slice_after(r->text, "Listing vhosts ..."));
	bool is_first = true;

	rabbitmq_data(r)->has_list = true;
	while (lines_next(&lines)) {
		struct slice name = slice_trim(slice_before(lines.now, "\t"));

		if (!name.len || is_progress_line(name))
			continue;
		if (!is_first || !slice_is(name, "name"))
			find_virtual_host(r, name)->is_listed = true;
		is_first = false;
	}
}

/* ---- rabbitmqctl list_queues, /api/queues ---- */

/* Returns the number of rows. `host` is the virtual host of those that have none. */
static uint64_t read_queues(struct reader *r, struct slice host)
{
	struct text_table t = text_table_open(r, &queue_table);
	struct slice first;
	uint64_t rows = 0;

	while (text_table_next(&t)) {
		struct slice type = t.row.cells[QUEUE_TYPE], members = t.row.cells[QUEUE_MEMBERS],
		             node = slice_after(members, "@");
		/* --formatter pretty_table joins the names of members without a separator */
		if (node.at && slice_find(node, "@") && !slice_find(members, ",")) {
			report_error(r, t.row.line, "%s", kind_subtext(r, "refused", "pretty"));
			text_table_close(&t);
			break;
		}
		bool any = next_listed_name(&members, &first);
		rows++;
		if (t.row.cells[QUEUE_HOST].len)
			find_virtual_host(r, t.row.cells[QUEUE_HOST])->has_queues = true;
		if (!t.row.cells[QUEUE_NAME].len)
			report_error(r, t.row.line, MSG_RABBITMQ_NAMELESS_QUEUE);
		else if (!any && slice_is_any(type, "quorum|stream"))
			inv_add_unknown(r, t.row.line, &no_members);
		else if (!any || slice_is(type, "classic"))
			add_classic_queue(&t, host);
		else
			add_replicated_queue(&t, host);
	}
	if (t.has[QUEUE_HOST])
		rabbitmq_data(r)->has_api_queues = true;
	else
		find_virtual_host(r, host.len ? host : slice_of("/"))->has_queues = true;
	return rows;
}

static const char queues_heading[] = "Listing queues for vhost ";

/* Returns whether there are only lines such as "Listing ...", as for a host without queues. */
static bool has_only_progress(struct slice text)
{
	LINES_EACH(lines, text)
		if (slice_trim(lines.now).len && !is_progress_line(slice_trim(lines.now)))
			return false;
	return true;
}

/* Reads the table of one virtual host. */
static void read_queue_table(struct reader *r)
{
	struct slice host = slice_inside(r->text, queues_heading, " ...");
	struct text_lines lines = lines_of(r->text);
	bool headed = false;

	while (!headed && lines_next(&lines))
		headed = has_table_headings(&queue_table, lines.now, false);
	if (host.len && has_only_progress(r->text)) {
		find_virtual_host(r, host)->has_queues = true;
		r->inv->work->mentions++;
	} else if (!headed) {
		report_error(r, r->text, "%s", kind_subtext(r, "refused", "partial"));
	} else if (slice_begins(r->text, "lqqqqq") || slice_find(r->text, "\nlqqqqq")) {
		/* the frames of pretty_table are letters, which terminals show as lines */
		report_error(r, r->text, "%s", kind_subtext(r, "refused", "pretty"));
	} else {
		read_queues(r, host);
	}
}

/* Returns the beginning of a text, up to the lines that announce a second virtual host. */
static struct slice first_queue_table(struct slice text)
{
	bool has_begun = false;

	LINES_EACH(lines, text) {
		struct slice line = slice_trim(lines.now);

		if (has_begun && is_progress_line(line))
			return slice_between(text.at, lines.now.at);
		has_begun |= slice_begins(line, queues_heading);
	}
	return text;
}

/* The tables of several virtual hosts can follow each other. */
static void read_queue_tables(struct reader *r)
{
	const struct slice all = r->text;

	for (struct slice rest = all; rest.len; rest = slice_from(rest, r->text.len)) {
		r->text = first_queue_table(rest);
		read_queue_table(r);
	}
	r->text = all;
}

/* Reads a list, or a page of it: {"items": […], "page": 1, "page_count": 3, …}. */
static void read_queue_json(struct reader *r)
{
	static const struct unknown_form pages = {
		"pages",
		INTERPRET_MORE,
		"{file} is one page of the queues",
		.run = QUEUES_COMMAND,
		.message = MSG_RABBITMQ_ONE_PAGE,
		.lacks_only_rows = true,
	};
	struct list_page page = {.rows = read_queues(r, (struct slice){0})};
	uint64_t number = 1, count = 1;

	slice_uint(json_text_at(r, r->text.at, "page"), &number);
	slice_uint(json_text_at(r, r->text.at, "page_count"), &count);
	slice_uint(json_text_at(r, r->text.at, "total_count"), &page.total);
	page.is_first = number == 1;
	page.continues = number < count;
	if (!page.total && count > 1) /* a last page alone is short of rows, too */
		page.total = page.rows + count - 1;
	inv_add_page(r, &pages, page);
}

/* ---- nodes ---- */

/* Returns whether every list of nodes that has this one shows it as running. */
static bool is_rabbit_node_up(const struct reader *r, uint32_t machine)
{
	VEC_EACH(named, &r->inv->work->named_machines)
		if (named->machine == machine && (named->flags & FOUND_IN_LIST) &&
		    !(named->flags & FOUND_UP) && r->inv->work->sources.at[named->source].kind == r->kind)
			return false;
	return true;
}

/*
 * Khepri, the default metadata store since 4.2, is a Raft group of all nodes, with or without
 * queues.
 */
static void check_metadata_majority(struct reader *r)
{
	static const struct unknown_form khepri = {
		"metadata", INTERPRET_MORE, "the metadata store of RabbitMQ needs {detail}, unless it is Mnesia",
		.run = "rabbitmqctl list_feature_flags   # khepri_db", .message = "",
	};
	CLEANUP(vec_release) VEC(uint32_t) up = {0};
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < r->inv->machines.len; i++) {
		const struct found_machine *m = &r->inv->machines.at[i];

		nodes += m->list == r->kind;
		if (m->list == r->kind && is_rabbit_node_up(r, i))
			vec_push(&up, i);
	}
	const uint32_t needed = nodes / 2 + 1;

	if (nodes < 2 || !up.len || rabbitmq_data(r)->has_mnesia)
		return;
	struct found_unknown *u = inv_add_unknown(r, r->text, &khepri);

	u->detail = inv_printf(r, "%u of its %u nodes", needed, nodes).at;
	u->spare = up.len > needed ? (uint32_t)up.len - needed : 0;
	for (size_t i = 0; i < up.len && u->spare; i++) /* without any, it is about all nodes */
		vec_push(&u->machines, up.at[i]);
}

/* Returns a node of a list of all nodes. */
static uint32_t add_rabbit_node(struct reader *r, struct slice name, struct slice where,
                                unsigned flags)
{
	uint32_t machine = find_rabbit_node(r, name, where);

	inv_set_flags(r, machine, FOUND_IN_LIST | flags);
	inv_call_at_end(r, check_metadata_majority);
	return machine;
}

static void note_version(struct reader *r, struct slice version)
{
	rabbitmq_data(r)->has_mnesia |= slice_begins(version, "3.");
}

static void read_version(struct jr *j, void *reader)
{
	note_version(reader, jr_text(j));
}

static void read_application(struct jr *j, void *reader)
{
	struct slice name = {0}, version = {0};

	jr_read(j, NULL, {"name", .text = &name}, {"version", .text = &version});
	if (slice_is(name, "rabbit"))
		note_version(reader, version);
}

/* Reads the output of 'rabbitmqctl cluster_status --formatter json'. */
static void read_cluster_status(struct reader *r)
{
	jr_next(r->json);
	for (unsigned in = jr_enter(r->json, JR_OBJECT); jr_more(r->json, in);) {
		unsigned flags = 0;
		if (jr_key_is(r->json, "partitions")) {
			for (unsigned all = jr_enter(r->json, JR_OBJECT); jr_more(r->json, all);)
				count_note(r, r->json->token, NOTE_GUESSED, MSG_RABBITMQ_UNREACHABLE_NODES);
			continue;
		}
		if (jr_key_is(r->json, "versions")) {
			jr_read(r->json, r, {"*.rabbitmq_version", .call = read_version});
			continue;
		}
		if (jr_key_is(r->json, "running_nodes")) {
			flags = FOUND_UP;
			inv_shows_all_up(r);
		} else if (!jr_key_is(r->json, "disk_nodes") && !jr_key_is(r->json, "ram_nodes")) {
			continue;
		}
		for (unsigned all = jr_enter(r->json, JR_ARRAY); jr_more(r->json, all);) {
			struct slice where = r->json->token, name = jr_text(r->json);

			if (name.len)
				add_rabbit_node(r, name, where, flags);
		}
	}
}

/* Reads the same as text, with a heading and a line for each node below it. */
static void read_cluster_status_lines(struct reader *r)
{
	unsigned flags = 0; /* of the nodes below a heading */

	LINES_EACH(lines, r->text) {
		struct slice line = slice_trim(lines.now), rest = line, name;
		if (slice_is(line, "Disk Nodes") || slice_is(line, "RAM Nodes"))
			flags = FOUND_IN_LIST;
		else if (slice_is(line, "Running Nodes"))
			flags = FOUND_UP;
		else if (slice_find(line, " cannot communicate with "))
			count_note(r, line, NOTE_GUESSED, MSG_RABBITMQ_UNREACHABLE_NODES);
		else if (flags && slice_word(&rest, &name) && !rest.len && is_rabbit_node_name(name))
			add_rabbit_node(r, name, name, flags);
		else if (line.len)
			flags = 0;
		note_version(r, slice_after(line, ": RabbitMQ "));
		if (flags == FOUND_UP)
			inv_shows_all_up(r);
	}
}

static void read_api_node(struct jr *j, void *target)
{
	struct slice where = j->token, name = {0};
	CLEANUP(vec_release) slice_list partitions = {0};
	struct slice running = {0};

	jr_read(j, target, {"name", .text = &name}, {"running", .text = &running},
	        {"partitions[]", .texts = &partitions}, {"applications[]", .call = read_application});
	if (partitions.len)
		count_note(target, where, NOTE_GUESSED, MSG_RABBITMQ_PARTITION);
	if (!name.len) {
		jr_fail(j, where, "a node must have 'name'");
		return;
	}
	inv_state_word(target, add_rabbit_node(target, name, where, 0), running, where);
}

static void read_api_nodes(struct reader *r)
{
	read_json(r, r, {"[]", .call = read_api_node});
}

static const struct export_shape rabbitmq_shapes[] = {
	{.name = "queues", .form = FORM_JSON, .read = read_queue_json,
	 .marks = {"[].type [].leader [].members", "[].type [].vhost [].node"}},
	{.name = "page", .form = FORM_JSON, .read = read_queue_json,
	 .marks = {"items[].type items[].leader items[].members",
	           "items[].type items[].vhost items[].node"}},
	{.name = "table", .table = &queue_table, .read = read_queue_tables,
	 .marks = {"^Listing queues for vhost "}},
	{.name = "vhosts", .read = read_virtual_hosts, .marks = {"^Listing vhosts ..."}},
	{.name = "nodes", .form = FORM_JSON, .read = read_cluster_status,
	 .marks = {"running_nodes disk_nodes"}},
	{.name = "status", .read = read_cluster_status_lines,
	 .marks = {"^Disk Nodes", "^Running Nodes"}},
	{.name = "api-nodes", .form = FORM_JSON, .read = read_api_nodes,
	 .marks = {"[].running [].os_pid [].name", "[].running [].partitions [].name"}},
	{.name = "partial", .marks = {"Node Name*Raft State"}},
	{.name = "erlang", .marks = {"{running_nodes,", "{nodes,[{", "^[{nodes,"}},
	{.name = "partial", .form = FORM_JSON,
	 .marks = {"[].name [].messages", "queues[].vhost exchanges", "queue_totals rabbitmq_version"}},
	{.name = NULL},
};
const struct kind rabbitmq_kind = {
	.name = "rabbitmq", .shapes = rabbitmq_shapes, .release = release_rabbitmq,
};
