/*
 * elasticsearch - reads shards from the cluster state or _cat/shards, attributes and disks of
 * nodes, and nodes that can be masters. OpenSearch prints the same formats.
 *
 * A copy that is not assigned to a node is missing, not down, so it is skipped. A copy that is
 * being initialized has data, but doesn't count yet. If a shard has no other copies, it is red: it
 * can be neither read nor written.
 */
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/last_line_p.h"
#include "import/text_table_p.h"

struct shard_copy {
	struct slice index, shard, state, node, details, where;
	struct slice node_id, ip; /* if known: names of nodes needn't be unique */
	bool primary;
	bool search_only; /* a replica of OpenSearch that gets no writes, and never becomes primary */
};

/* An unassigned copy, and the ID of the node that had it. */
struct lost_copy { struct lost_copy *next; uint32_t shard; const char *node; bool primary; };

struct search_engine { /* what exports of this kind have in common */
	bool opensearch;
	struct lost_copy *lost;
	bool has_shards, has_masters; /* some output lists them, even if there are none */
};

static struct search_engine *search_engine(struct reader *r)
{
	return inv_kind_memory(r, sizeof(struct search_engine));
}

/* An attribute that each node of OpenSearch has, and none of Elasticsearch. */
static const char opensearch_attribute[] = "shard_indexing_pressure_enabled";

/* Switches to OpenSearch. This also changes services that were read before. */
static void switch_to_opensearch(struct reader *r)
{
	if (search_engine(r)->opensearch)
		return;
	VEC_EACH(s, &r->inv->services) {
		if (s->system && !strcmp(s->system, kind_text(r, "system")))
			s->system = kind_text(r, "opensearch");
		else if (s->system && !strcmp(s->system, kind_text(r, "masters")))
			s->system = kind_text(r, "managers");
	}
	search_engine(r)->opensearch = true;
}

/* ---- shards without an active copy ---- */

/* Remembers the node of an unassigned copy from "node_left [dQw4w9WgXcQ]", if it has that. */
static void remember_lost_copy(struct reader *r, uint32_t shard, const struct shard_copy *c)
{
	struct slice rest = slice_after(c->details, "node_left"), node;
	struct search_engine *engine = search_engine(r);

	if (r->topology || !slice_cut(&rest, '[', &node) || !slice_cut(&rest, ']', &node) || !node.len)
		return;
	const struct lost_copy lost = {engine->lost, shard, inv_copy_text(r, node), c->primary};
	engine->lost = arena_copy(&r->inv->arena, &lost, sizeof(lost));
}

/*
 * Finds red shards: those whose copies are all unassigned or being initialized. The latter become
 * voters that are not in sync.
 */
static void find_red_shards(struct reader *r)
{
	struct inventory *inv = r->inv;
	CLEANUP(free_pointer) bool *red = xcalloc(inv->shards.len + 1, sizeof(*red));

	gather_replicas(inv);
	for (uint32_t shard = 0; shard < inv->shards.len; shard++) {
		uint32_t first = inv->shards.at[shard].first, end = end_of_replicas(inv, shard), i = first;
		while (i < end && inv->replicas.at[i].role != ROLE_VOTER)
			i++;
		if (i < end || inv->work->service_kinds.at[inv->shards.at[shard].service] != r->kind)
			continue;
		inv_mark_unavailable(r, shard, 1);
		for (i = first; i < end; i++) {
			inv->replicas.at[i].role = ROLE_VOTER;
			inv->replicas.at[i].lagging = true;
		}
		red[shard] = end == first;
	}
	/*
	 * Put an unassigned copy of each red shard without others on the node that left with it. A
	 * primary was the last one, so the replicas lack writes.
	 */
	for (int primary = 1; primary >= 0; primary--)
		for (const struct lost_copy *l = search_engine(r)->lost; l; l = l->next) {
			if (!red[l->shard] || l->primary != primary)
				continue;
			uint32_t machine = inv_machine(r, slice_of(l->node), (struct slice){0});
			inv_set_flags(r, machine, FOUND_DOWN);
			inv_add_replica(r, l->shard, machine, ROLE_VOTER, 0);
			red[l->shard] = false;
		}
}

#define SHARDS_COMMAND "curl -s 'http://HOST:9200/_cat/shards?format=json'"

static const struct unknown_form unknown_copy = {
	"copies", INTERPRET_MORE, MSG_ELASTICSEARCH_UNKNOWN_COPY,
	.run = SHARDS_COMMAND,
}, stateless_copy = {
	"copies", INTERPRET_MORE, "{file} doesn't show whether replicas are started", .run = SHARDS_COMMAND,
	.message = MSG_ELASTICSEARCH_NO_STATE_COLUMN,
};

/* Adds a copy of a shard. Returns its node, or NOTHING. */
static uint32_t add_shard_copy(struct reader *r, const struct shard_copy *c)
{
	bool building = slice_is(c->state, "INITIALIZING");

	if (slice_begins(c->index, ".opensearch") || slice_begins(c->index, ".opendistro"))
		switch_to_opensearch(r);
	uint32_t service = inv_service(r, c->index, c->where);
	if (search_engine(r)->opensearch)
		r->inv->services.at[service].system = kind_text(r, "opensearch");
	r->inv->services.at[service].merge_into = kind_text(r, "service");
	struct slice name = inv_printf(r, "%.*s-%.*s", SLICE_ARGS(c->index), SLICE_ARGS(c->shard));
	uint32_t shard = inv_shard(r, service, name, c->where);
	inv_call_at_end(r, find_red_shards);
	if (slice_is(c->state, "UNASSIGNED") || !c->node.len) {
		remember_lost_copy(r, shard, c);
		r->inv->shards.at[shard].lacks_copy = true;
		r->inv->work->mentions++;
		count_note(r, c->where, NOTE_SKIPPED, MSG_ELASTICSEARCH_UNASSIGNED);
		return NOTHING;
	}
	uint32_t machine = inv_machine(r, c->node, c->where);
	inv_set_flags(r, machine, FOUND_UP); /* a node that leaves loses its copies */
	if (c->state.len && state_of_word(r, c->state) != SEEN_UP)
		inv_add_detail(r, inv_add_unknown(r, c->where, &unknown_copy), c->state);
	inv_add_replica(r, shard, machine, building || c->search_only ? ROLE_LEARNER : ROLE_VOTER,
	                c->primary ? 0 : 1);
	inv_identify_member(r, c->node_id, c->ip);
	return machine;
}

/* ---- _cat/shards, as text or JSON, with any columns ---- */

CELL_IS_ANY(is_shard_state, "STARTED|UNASSIGNED|INITIALIZING|RELOCATING")
CELL_IS_ANY(is_primary_or_replica, "p|r|s")

/* "NODE_LEFT", "EXISTING_STORE" */
static bool is_upper_case_constant(struct slice word)
{
	return word.len > 1 && slice_has_only(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_");
}

/*
 * Node names can have spaces. Excludes names with values of other columns, such as "es-1 31.0mb".
 */
static bool is_shard_node_name(struct slice cell)
{
	struct slice rest = cell, word;

	for (size_t i = 0; slice_word(&rest, &word) && !slice_is(word, "->"); i++)
		if (cell_is_size(word) ? !i || !cell_is_number(word) :
		    i && (cell_is_ip(word) || (is_upper_case_constant(word) && slice_find(word, "_"))))
			return false;
	return true;
}

static bool is_statistic(struct slice cell)
{
	return (cell_is_measure(cell) && !cell_is_ip(cell)) || cell_is_flag(cell) ||
	       slice_begins(cell, "/");
}

static enum row_filling shard_row_filling(struct slice line)
{
	struct slice word;

	while (slice_word(&line, &word))
		if (is_shard_state(word))
			return slice_is(word, "UNASSIGNED") ? FILLING_EMPTY :
			       slice_is(word, "INITIALIZING") ? FILLING_PARTIAL : FILLING_FULL;
	return FILLING_UNKNOWN;
}

enum shard_cell { SHARD_INDEX, SHARD_NUMBER, SHARD_PRIREP, SHARD_STATE, SHARD_IP, SHARD_ID,
                  SHARD_NODE, SHARD_DETAILS, SHARD_CELLS };

static const struct table_form shard_table = {
	.ncells = SHARD_CELLS,
	.other = is_statistic,
	.is_row_word = is_shard_state,
	.filling = shard_row_filling,
	.rows = "shards",
	.unheaded =
		(const char *const[]){
			/* two spaces, so that no heading of several words is looked for: each row reads this */
			"index  shard  prirep  state  docs  store  dataset  ip  node  unassigned.reason",
			NULL,
		},
	.columns =
		{
			{{"index", "i", "idx"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"shard", "s", "sh"}, cell_is_number, CELL_REQUIRED | CELL_FILLED},
			{{"prirep", "p", "pr", "primaryOrReplica"}, is_primary_or_replica, CELL_FILLED},
			{{"state", "st"}, is_shard_state, CELL_FILLED},
			{{"ip"}, cell_is_ip, 0},
			{{"id"}, NULL, CELL_BY_ROW},
			{{"node", "n"}, is_shard_node_name, CELL_BY_ROW | CELL_WORDS},
			{{"unassigned.details", "ud"}, NULL, CELL_WORDS | CELL_SPARSE},
			{{"unassigned.reason", "ur"}, is_upper_case_constant, CELL_SPARSE},
			{{"recoverysource.type", "rs"}, is_upper_case_constant, CELL_SPARSE},
			{{"segment", "seg"}, NULL, CELL_FOREIGN},
			{{"stage"}, NULL, CELL_FOREIGN},
		},
};

/* Returns whether a copy is being moved, and its node lacks the rest of "-> ADDRESS ID NAME". */
static bool lacks_target(const struct shard_copy *c, struct slice node)
{
	return slice_is(c->state, "RELOCATING") && node.len &&
	       slice_count(slice_after(node, " -> "), ' ') < 2;
}

/*
 * A table of shards that ends before the names of nodes has only their addresses. Other outputs can
 * tell which node that is, unless several have the address.
 */
static void join_nodes_by_address(struct reader *r)
{
	const struct inventory *inv = r->inv;
	CLEANUP(free_pointer) uint32_t *same = inv_new_machine_map(r);
	CLEANUP(free_pointer) bool *is_node = xcalloc(inv->machines.len + 1, sizeof(*is_node));

	VEC_EACH(named, &inv->work->named_machines)
		is_node[named->machine] |= inv->work->sources.at[named->source].kind == r->kind;
	VEC_EACH(alias, &inv->work->aliases) {
		const uint32_t nameless = machine_named(inv, slice_of(alias->name));

		if (nameless == NOTHING || !is_node[nameless] || !is_node[alias->machine] ||
		    !cell_is_ip(slice_of(alias->name)) || is_address(inv->machines.at[alias->machine].name))
			continue;
		if (same[nameless] != NOTHING)
			inv_lacks_field(r, (struct slice){r->text.at, 0}, slice_of("node"));
		same[nameless] = alias->machine;
	}
	inv_join_machines(r, same);
}

static void read_index_shards(struct reader *r)
{
	struct text_table t = text_table_open(r, &shard_table);

	search_engine(r)->has_shards = true;
	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		/* a shard that is being moved has "Node 1 -> 10.0.0.2 x4Zq Node 2" */
		struct slice ip = cells[SHARD_IP], node = slice_before(cells[SHARD_NODE], " -> ");
		struct shard_copy c = {
			.index = cells[SHARD_INDEX],
			.shard = cells[SHARD_NUMBER],
			.state = cells[SHARD_STATE],
			.node = node.len ? node :
		            ip.len   ? ip :
		                       cells[SHARD_ID],
			.where = t.row.line,
			.primary = slice_is(cells[SHARD_PRIREP], "p"),
			.details = cells[SHARD_DETAILS],
			.search_only = slice_is(cells[SHARD_PRIREP], "s"),
			.node_id = cells[SHARD_ID],
			.ip = ip,
		};
		if (!c.index.len || !c.shard.len) {
			report_error(r, c.where, MSG_ELASTICSEARCH_BAD_SHARD);
			continue;
		}
		if (lacks_target(&c, cells[SHARD_NODE]))
			inv_judge_last_line(r, cells[SHARD_NODE], LINE_CUT);
		if (cell_is_ip(c.node))
			inv_call_at_end(r, join_nodes_by_address);
		if (has_open_number(ip) || has_open_number(c.node))
			inv_cut_line(r, t.row.line);
		if (!c.state.len && c.node.len && !c.primary)
			inv_add_unknown(r, c.where, &stateless_copy);
		uint32_t machine = add_shard_copy(r, &c);
		if (machine != NOTHING)
			inv_add_alias(r, machine, ip);
	}
	if (!t.has[SHARD_NODE] && !t.has[SHARD_IP] && !t.has[SHARD_ID])
		report_error(r, r->text, MSG_ELASTICSEARCH_NO_NODE_COLUMN,
		             kind_subtext(r, "again", "shards"));
}

/* Reads one page of _list/shards: {"next_token": "…", "shards": […]}. */
static void read_shard_page(struct reader *r)
{
	static const struct unknown_form pages = {
		"pages",
		INTERPRET_MORE,
		"{file} is one page of the shards",
		.run = SHARDS_COMMAND,
		.message = MSG_ELASTICSEARCH_ONE_PAGE,
		.lacks_only_rows = true,
	};
	struct slice next = json_text_at(r, r->text.at, "next_token");

	read_index_shards(r);
	inv_add_page(r, &pages, (struct list_page){.continues = next.len > 0});
}

/* ---- _cat/nodeattrs ---- */

/* Returns whether a word is the name of a default attribute, or of one with a location. */
static bool is_attribute(struct slice word)
{
	return slice_begins(word, "ml.") || slice_begins(word, "xpack.") ||
	       slice_begins(word, "transform.") ||
	       slice_is_any(word, "zone|rack|rack_id|zone_id|region|az|aws_availability_zone|box_type|"
	                          "data|temp|shard_indexing_pressure_enabled|testattr");
}

static bool is_attribute_name(struct slice word)
{
	return !cell_is_measure(word);
}

enum attribute_cell { ATTRIBUTE_NODE, ATTRIBUTE_IP, ATTRIBUTE_NAME, ATTRIBUTE_VALUE,
                      ATTRIBUTE_CELLS };
static const struct table_form attribute_table = {
	.ncells = ATTRIBUTE_CELLS, .is_row_word = is_attribute,
	.unheaded = (const char *const[]){"node host ip attr value", NULL},
	.columns = {
		{{"node", "name"}, NULL, CELL_REQUIRED | CELL_FILLED | CELL_WORDS},
		{{"ip", "i"}, cell_is_ip, CELL_FILLED},
		{{"attr", "attr.name"}, is_attribute_name, CELL_REQUIRED | CELL_FILLED},
		{{"value", "attr.value"}, NULL, CELL_REQUIRED | CELL_WORDS},
		{{"host", "h"}, NULL, CELL_FILLED},
		{{"id", "nodeId"}, NULL, CELL_FILLED},
		{{"pid", "p"}, cell_is_number, 0},
		{{"port", "po"}, cell_is_number, 0},
	},
};

static void read_attributes(struct reader *r)
{
	struct text_table t = text_table_open(r, &attribute_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		if (slice_is(cells[ATTRIBUTE_NAME], opensearch_attribute))
			switch_to_opensearch(r);
		uint32_t level =
			cells[ATTRIBUTE_NAME].len ? inv_tag_level(r, cells[ATTRIBUTE_NAME]) : NOTHING;
		if (!cells[ATTRIBUTE_NODE].len || level == NOTHING)
			continue;
		uint32_t machine = inv_machine(r, cells[ATTRIBUTE_NODE], t.row.line);
		inv_set_flags(r, machine, FOUND_IN_LIST);
		inv_add_alias(r, machine, cells[ATTRIBUTE_IP]);
		inv_add_label(r, machine, level, cells[ATTRIBUTE_VALUE]);
	}
}

/* ---- _cluster/state ---- */

/* Copies refer to nodes by ID. The names can be later in the text, so nodes are read first. */
struct known_node { struct slice id, name, attributes; bool only_votes; };
struct state_reading {
	struct reader *r;
	VEC(struct known_node) nodes;
	uint32_t masters; /* the shard of the nodes that can be masters, or NOTHING */
	struct slice master; /* the ID of the master in JSON; at: NULL if the state was filtered */
	unsigned primaries;  /* of the current shard */
	bool has_routing;
	VEC(uint32_t) absent_voters; /* they keep their votes while they are down */
};

static void read_state_node(struct jr *j, void *target)
{
	struct state_reading *s = target;
	struct known_node node = {.id = j->key, .name = j->key};
	struct slice where = j->token, address = {0};
	CLEANUP(vec_release) slice_list roles = {0};
	struct jr attributes;

	jr_read(j, &node, {"name", .text = &node.name}, {"transport_address", .text = &address},
	        {"attributes", .place = &node.attributes}, {"roles[]", .texts = &roles});
	VEC_EACH(role, &roles)
		node.only_votes |= slice_is(*role, "voting_only");
	uint32_t machine = inv_machine(s->r, node.name, where);
	inv_add_alias(s->r, machine, host_of(address));
	inv_set_flags(s->r, machine, FOUND_IN_LIST | FOUND_UP);
	inv_add_alias(s->r, machine, node.id); /* the only name of a voter that is down */
	vec_push(&s->nodes, node);
	jr_reopen(j, node.attributes, &attributes);
	for (unsigned in = jr_enter(&attributes, JR_OBJECT); jr_more(&attributes, in);)
		if (jr_key_is(&attributes, opensearch_attribute))
			switch_to_opensearch(s->r);
	jr_reopen(j, node.attributes, &attributes);
	inv_add_tags(s->r, machine, &attributes);
}

/* Returns NULL for a node that isn't in the cluster now. */
static const struct known_node *known_node(const struct state_reading *s, struct slice id)
{
	VEC_EACH(node, &s->nodes)
		if (slice_equal(id, node->id))
			return node;
	return NULL;
}

static struct slice node_name_of(const struct state_reading *s, struct slice id)
{
	const struct known_node *node = known_node(s, id);

	return node ? node->name : id;
}

static void read_state_copy(struct jr *j, void *target)
{
	struct state_reading *s = target;
	struct shard_copy c = {.where = j->token};

	jr_read(j, &c, {"index", .text = &c.index}, {"shard", .text = &c.shard},
	        {"state", .text = &c.state}, {"node", .text = &c.node}, {"primary", .flag = &c.primary},
	        {"searchOnly", .flag = &c.search_only}, {"unassigned_info.details", .text = &c.details});
	c.node_id = c.node;
	c.node = node_name_of(s, c.node);
	s->primaries += c.primary;
	if (!c.state.len)
		inv_lacks_field(s->r, c.where, slice_of("state"));
	if (c.index.len && c.shard.len)
		add_shard_copy(s->r, &c);
	else
		inv_lacks_field(s->r, c.where, slice_of(c.index.len ? "shard" : "index"));
}

/* Each shard has a primary, even if that isn't assigned to a node. */
static void read_state_shard(struct jr *j, void *target)
{
	struct state_reading *s = target;
	struct slice where = j->token;

	s->primaries = 0;
	jr_each(j, read_state_copy, s);
	if (!s->primaries)
		inv_lacks_field(s->r, where, slice_of("primary"));
}

static void read_routing_table(struct jr *j, void *target)
{
	struct state_reading *s = target;

	s->has_routing = true;
	search_engine(s->r)->has_shards = true;
	jr_read(j, s, {"indices.*.shards.*", .call = read_state_shard});
}

/* ---- nodes that can be masters ---- */

static void read_voting_configuration(struct jr *j, void *target)
{
	struct state_reading *s = target;

	s->masters = inv_single_shard(s->r, slice_of("masters"), j->token);
	inv_set_system(s->r, s->masters, search_engine(s->r)->opensearch ? "managers" : "masters");
	for (unsigned in = jr_enter(j, JR_ARRAY); jr_more(j, in);) {
		struct slice where = j->token, id = jr_text(j);
		if (!id.len)
			continue;
		uint32_t machine = inv_machine(s->r, node_name_of(s, id), where);
		const struct known_node *node = known_node(s, id);
		inv_add_replica(s->r, s->masters, machine,
		                node && node->only_votes ? ROLE_WITNESS : ROLE_VOTER,
		                slice_equal(id, slice_strip(s->master, "\"")) ? 0 : 1);
		inv_identify_member(s->r, id, (struct slice){0});
		inv_mark_current_voter(s->r);
		if (s->nodes.len && !node)
			vec_push(&s->absent_voters, machine);
	}
}

#define STATE_COMMAND \
	"curl -sS 'http://HOST:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'"

static const struct unknown_form no_shards = {
	"shards", INTERPRET_MORE, MSG_ELASTICSEARCH_NO_SHARDS, .run = SHARDS_COMMAND,
}, no_voters = {
	"voters", INTERPRET_MORE, MSG_ELASTICSEARCH_NO_VOTERS,
	.run = STATE_COMMAND,
};

/* A state can be filtered, and lists of _cat can have the rest. */
static void settle_missing_parts(struct reader *r)
{
	if (search_engine(r)->has_shards)
		inv_settle(r, &no_shards);
	if (search_engine(r)->has_masters)
		inv_settle(r, &no_voters);
}

static void add_masters(struct reader *r)
{
	inv_add_dependency(r, "masters", search_engine(r)->opensearch ? "freeze" : "read-only");
	search_engine(r)->has_masters = true;
	if (!r->topology && !r->inv->options.in_file)
		inv_add_unknown(r, r->text, &no_shards);
	inv_call_at_end(r, settle_missing_parts);
}

static void read_cluster_state(struct reader *r)
{
	struct state_reading s = {.r = r, .masters = NOTHING};
	struct slice coordination = {0};
	struct jr nodes;

	jr_next(r->json);
	jr_reopen(r->json, r->json->token, &nodes);
	jr_read(&nodes, &s, {"master_node", .place = &s.master},
	        {"cluster_manager_node", .place = &s.master}, {"nodes.*", .call = read_state_node},
	        {"metadata.cluster_coordination", .place = &coordination});
	jr_read(r->json, &s,
	        {"metadata.cluster_coordination.last_committed_config", .call = read_voting_configuration},
	        {"routing_table", .call = read_routing_table});
	if (s.masters != NOTHING) {
		add_masters(r);
	} else if ((s.master.at || coordination.at) && s.has_routing && !r->topology) {
		inv_add_unknown(r, r->text, &no_voters);
		inv_call_at_end(r, settle_missing_parts);
	}
	if (s.masters != NOTHING && slice_is_any(s.master, "null|\"\""))
		inv_mark_unavailable(r, s.masters, MAJORITY);
	VEC_EACH(voter, &s.absent_voters)
		if (!(r->inv->machines.at[*voter].flags & FOUND_UP))
			inv_set_flags(r, *voter, FOUND_DOWN);
	free_all(s.nodes.at, s.absent_voters.at);
}

/* ---- _cat/nodes: the nodes that can be masters ---- */

/* First letters of a node's roles in alphabetical order, such as "dimr", or "-" for none. */
static bool is_role_letters(struct slice word)
{
	for (size_t i = 0; i < word.len; i++)
		if (!strchr("-cdfhilmrstvw", word.at[i]) || (i && word.at[i] <= word.at[i - 1]))
			return false;
	return word.len;
}

static bool has_several_roles(struct slice word)
{
	return word.len > 1 && is_role_letters(word);
}

static bool is_role_list(struct slice word)
{
	return word.len && (*word.at == '-' || (*word.at >= 'a' && *word.at <= 'z'));
}

/* "*": the master; "m", in old versions: can become master */
CELL_IS_ANY(is_master_mark, "*|-|m")

static enum row_filling node_row_filling(struct slice line)
{
	(void)line;
	return FILLING_FULL;
}

enum node_cell {
	CAT_NODE_IP,
	CAT_NODE_ROLE,
	CAT_NODE_MASTER,
	CAT_NODE_NAME,
	CAT_NODE_ID,
	CAT_NODE_HTTP,
	CAT_NODE_CELLS
};

static const struct table_form cat_nodes_table = {
	.ncells = CAT_NODE_CELLS,
	.other = cell_is_measure,
	.is_row_word = has_several_roles,
	.filling = node_row_filling,
	.unheaded =
		(const char *const[]){
			"ip heap.percent ram.percent cpu load_1m load_5m load_15m node.role master name",
			"ip heap.percent ram.percent cpu load_1m load_5m load_15m node.role node.roles master name",
			NULL,
		},
	.columns =
		{
			{{"ip", "i"}, cell_is_ip, CELL_FILLED},
			{{"node.role", "r", "nodeRole"}, is_role_letters, CELL_REQUIRED | CELL_FILLED},
			{{"master", "cluster_manager", "m"}, is_master_mark, CELL_FILLED},
			{{"name", "n"}, is_shard_node_name, CELL_REQUIRED | CELL_FILLED | CELL_WORDS},
			{{"id", "nodeId"}, NULL, CELL_FILLED},
			{{"http_address", "http"}, cell_is_endpoint, 0},
			{{"node.roles"}, is_role_list, CELL_FILLED},
			{{"host", "h"}, NULL, CELL_FILLED},
			{{"version", "v"}, cell_is_measure, CELL_FILLED},
			{{"disk.avail"}, cell_is_measure, 0},
		},
};

static void read_node_list(struct reader *r)
{
	uint32_t shard = inv_single_shard(r, slice_of("masters"), r->text);
	unsigned masters = 0;
	bool elected = false;

	if (slice_find(r->text, "cluster_manager"))
		switch_to_opensearch(r);
	bool managers = search_engine(r)->opensearch;
	inv_set_system(r, shard, managers ? "managers" : "masters");
	struct text_table t = text_table_open(r, &cat_nodes_table);
	while (text_table_next(&t)) {
		struct slice name = t.row.cells[CAT_NODE_NAME], master = t.row.cells[CAT_NODE_MASTER];
		if (!name.len) {
			report_error(r, t.row.line, MSG_ELASTICSEARCH_NAMELESS_NODE);
			continue;
		}
		uint32_t machine = inv_machine(r, name, t.row.line);
		inv_add_alias(r, machine, t.row.cells[CAT_NODE_IP]);
		inv_set_flags(r, machine, FOUND_UP);
		if (!slice_find(t.row.cells[CAT_NODE_ROLE], "m") && !slice_is(master, "m") &&
		    !slice_is(master, "*"))
			continue;
		inv_add_replica(r, shard, machine,
		                slice_find(t.row.cells[CAT_NODE_ROLE], "v") ? ROLE_WITNESS : ROLE_VOTER,
		                slice_is(master, "*") ? 0 : 1);
		inv_identify_member(
			r, t.row.cells[CAT_NODE_ID],
			t.row.cells[t.row.cells[CAT_NODE_HTTP].len ? CAT_NODE_HTTP : CAT_NODE_IP]);
		if (!t.row.cells[CAT_NODE_ID].len && !t.row.cells[CAT_NODE_HTTP].len)
			inv_mark_without_id(r);
		elected |= slice_is(master, "*");
		masters++;
	}
	if (t.has[CAT_NODE_MASTER] && !elected)
		inv_mark_unavailable(r, shard, MAJORITY);
	if (masters && masters % 2 == 0)
		count_note(r, r->text, NOTE_GUESSED, MSG_ELASTICSEARCH_EVEN_MASTERS);
	add_masters(r);
}

/* ---- _cat/allocation: how full the disks are ---- */

/* Only the address always looks like itself. Node names can be anything. */
enum disk_cell { DISK_TOTAL, DISK_USED, DISK_AVAILABLE, DISK_NODE, DISK_IP, DISK_CELLS };

static enum row_filling disk_row_filling(struct slice line)
{
	return slice_find(line, "UNASSIGNED") ? FILLING_EMPTY : FILLING_UNKNOWN;
}

static const struct table_form disk_table = {
	.ncells = DISK_CELLS,
	.other = cell_is_measure,
	.is_row_word = cell_is_ip,
	.filling = disk_row_filling,
	.unheaded =
		(const char *const[]){
			"shards disk.indices disk.used disk.avail disk.total disk.percent host ip node",
			"shards shards.undesired write_load.forecast disk.indices.forecast disk.indices disk.used "
			"disk.avail disk.total disk.percent host ip node node.role",
			"shards disk.used disk.avail disk.total disk.percent host ip node",
			NULL,
		},
	.columns =
		{
			{{"disk.total", "dt", "diskTotal"}, cell_is_size, CELL_REQUIRED},
			{{"disk.used", "du", "diskUsed"}, cell_is_size, 0},
			{{"disk.avail", "da", "diskAvail"}, cell_is_size, 0},
			{{"node", "n"}, is_shard_node_name, CELL_REQUIRED | CELL_FILLED | CELL_WORDS},
			{{"ip"}, cell_is_ip, 0},
			{{"host", "h"}, NULL, 0},
			{{"shards", "s"}, cell_is_number, CELL_FILLED},
			{{"node.role", "r", "role", "nodeRole"}, is_role_letters, 0},
		},
};

struct node_disk { struct slice node, ip, total, used, available; };
typedef VEC(struct node_disk) node_disk_list;

#define BLOCK_BYTES 512u          /* all sizes of a disk are multiples of it */
#define LEAST_BYTES 1000000000u

/*
 * Returns whether numbers without a unit are bytes. With ?bytes=kb or mb, they are not, and nothing
 * else in the output shows that.
 */
static bool are_bytes(const node_disk_list *disks)
{
	VEC_EACH(d, disks) {
		uint64_t total = 0, used = 0, available = 0;
		slice_uint(d->total, &total);
		slice_uint(d->used, &used);
		slice_uint(d->available, &available);
		if ((total | used | available) % BLOCK_BYTES || (total && total < LEAST_BYTES))
			return false;
	}
	return true;
}

static double read_node_disk_size(struct reader *r, struct slice size)
{
	return cell_is_number(size) ? read_disk_number(r, size, 1) : read_disk_size(r, size, true);
}

/* Nodes without disks, and the number of unassigned shards, have no sizes. */
static void read_allocation(struct reader *r)
{
	CLEANUP(vec_release) node_disk_list disks = {0};
	struct text_table t = text_table_open(r, &disk_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		if (cells[DISK_TOTAL].len)
			vec_push(&disks, (struct node_disk){
				cells[DISK_NODE], cells[DISK_IP], cells[DISK_TOTAL], cells[DISK_USED],
				cells[DISK_AVAILABLE],
			});
	}
	if (!are_bytes(&disks)) {
		count_note(r, r->text, NOTE_SKIPPED, MSG_ELASTICSEARCH_SIZES_WITHOUT_UNIT);
		return;
	}
	VEC_EACH(d, &disks) {
		double total = read_node_disk_size(r, d->total), used = read_node_disk_size(r, d->used),
		       available = read_node_disk_size(r, d->available);
		bool valid = total > 0 && disk_adds_up(r, total, used, available, d->total);
		if (used < 0)
			used = disk_use(r, total, available, d->available);
		if (valid)
			inv_add_disk(r, (struct listed_disk){d->node, d->ip, d->total, total, used});
	}
}

static const struct export_shape elasticsearch_shapes[] = {
	{.name = "state",
     .form = FORM_JSON,
     .read = read_cluster_state,
     .marks = {"routing_table.indices.*.shards", "nodes.*.transport_address nodes.*.name"}},
	{.name = "shards",
     .form = FORM_JSON,
     .read = read_index_shards,
     .marks = {"[].index [].shard [].state", "[].index [].shard [].node", "[].i [].s [].st",
               "[].i [].s [].n", "[].index [].shard [].prirep [].ip"}},
	{.name = "page",
     .form = FORM_JSON,
     .read = read_shard_page,
     .marks = {"shards[].index shards[].shard shards[].prirep"}},
	{.name = "nodeattrs",
     .form = FORM_JSON,
     .read = read_attributes,
     .marks = {"[].node [].attr [].value"}},
	{.name = "nodes",
     .form = FORM_JSON,
     .read = read_node_list,
     .marks = {"[].master [].name", "[].cluster_manager [].name", "[].m [].n [].r"}},
	{.name = "allocation",
     .form = FORM_JSON,
     .read = read_allocation,
     .marks = {"[].disk.total [].node", "[].dt [].n", "[].dt [].node"}},
	{.name = "lines", .table = &shard_table, .read = read_index_shards},
	{.name = "attribute-lines", .table = &attribute_table, .read = read_attributes},
	{.name = "node-lines", .table = &cat_nodes_table, .read = read_node_list},
	{.name = "allocation-lines", .table = &disk_table, .read = read_allocation},
	{.name = "yaml", .form = FORM_YAML, .marks = {"^- index: ", "^- i: ", "^- shards: "}},
	{.name = "health", .form = FORM_JSON, .marks = {"cluster_name number_of_nodes active_shards"}},
	{.name = "other-lines",
     .marks = {"shards*disk.indices*disk.used", "health*status*index*uuid",
               "epoch*timestamp*cluster"}},
	{.name = "unread", .marks = {"index*shard*prirep*ip*segment", "index*shard*time*type*stage"}},
	{.name = "unread",
     .form = FORM_JSON,
     .marks = {"[].index [].shard [].segment", "[].index [].shard [].stage"}},
	{.name = "other-lists",
     .form = FORM_JSON,
     .marks = {"[].shards [].host [].ip [].node", "[].health [].status [].index [].pri",
               "[].epoch [].timestamp [].cluster"}},
	{.name = NULL},
};
const struct kind elasticsearch_kind = {.name = "elasticsearch", .shapes = elasticsearch_shapes};
