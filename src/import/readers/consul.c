/*
 * consul - reads the servers of Consul, Nomad and Vault. Raft peers show which ones vote, and
 * lists of members show the state of all servers.
 */
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text_table_p.h"

struct listed_server { /* a server in a list of members */
	struct listed_server *next;
	uint32_t machine;
	uint32_t shard; /* in a list with several Raft groups; otherwise NOTHING */
	/* if its name ends with its datacenter or region: that, and the name before it */
	struct slice place, local_name;
	struct slice host;
	bool has_left;
};

struct consul { /* what all exports show */
	bool has_leader;
	struct listed_server *servers;
};

static struct consul *consul_data(struct reader *r)
{
	return inv_kind_memory(r, sizeof(struct consul));
}

/* Returns the service of Consul, or of `product`, which has its own name and system. */
static uint32_t service_of_product(struct reader *r, const char *product, struct slice where)
{
	/* --service overrides the name */
	uint32_t service = inv_service(r, product && !r->inv->options.service ? slice_of(product) :
	                                  (struct slice){0}, where);

	if (product)
		r->inv->services.at[service].system = kind_text(r, product);
	r->relative = product;
	return service;
}

static uint32_t only_shard_of_product(struct reader *r, const char *product, struct slice where)
{
	uint32_t service = service_of_product(r, product, where);

	return inv_single_shard(r, slice_of(r->inv->services.at[service].name), where);
}

/* ---- Raft peers ---- */

CELL_IS_ANY(is_raft_state, "leader|follower")

/* "3", or "<=1" in the first version */
static bool is_protocol(struct slice word)
{
	return cell_is_number(word) || slice_begins(word, "<");
}

/* "-" for the leader, "1 Commit", "7 commits" */
static bool is_commit_lag(struct slice cell)
{
	struct slice rest = cell, number = {0};

	slice_word(&rest, &number);
	rest = slice_trim(rest);
	return slice_is(cell, "-") || slice_is(cell, "_") ||
	       (cell_is_number(number) && (slice_begins(rest, "commit") || slice_begins(rest, "Commit")));
}

enum peer_cell {
	PEER_NODE, PEER_ID, PEER_ADDRESS, PEER_STATE, PEER_VOTER, PEER_LEADER, PEER_TRAILS, PEER_INDEX,
	PEER_CELLS
};

static const struct table_form peer_table = {
	.ncells = PEER_CELLS, .is_row_word = is_raft_state, .rows = "servers",
	.unheaded = (const char *const[]){
		"Node ID Address State Voter RaftProtocol Commit Index Trails Leader By",
		"Node Address State Voter", NULL,
	},
	.columns = {
		{{"Node", "node_id"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"ID"}, NULL, CELL_FILLED},
		{{"Address"}, cell_is_endpoint, CELL_REQUIRED | CELL_FILLED},
		{{"State"}, is_raft_state, CELL_REQUIRED | CELL_FILLED},
		{{"Voter"}, cell_is_flag, CELL_REQUIRED | CELL_FILLED},
		{{"Leader"}, cell_is_flag, 0}, /* only in JSON */
		{{"Trails Leader By"}, is_commit_lag, CELL_WORDS},
		{{"LastIndex"}, cell_is_number, 0}, /* only in JSON */
		{{"RaftProtocol"}, is_protocol, 0},
		{{"Commit Index"}, cell_is_measure, 0},
	},
};

/* Returns whose server this is, or NULL for Consul's. Only the default port shows that of Nomad. */
static const char *product_of_peer(const struct text_table *t)
{
	if (!t->has[PEER_ID])
		return "vault";
	return slice_is(slice_after_last(t->row.cells[PEER_ADDRESS], ':'), "4647") ? "nomad" : NULL;
}

/*
 * Reports what the leader knows about a server's log. An index of 0 means unknown. Consul subtracts
 * unsigned samples for `trails`, so that wraps around if the server's sample is the later one.
 */
static void report_peer(struct reader *r, uint32_t machine, struct slice index, struct slice trails)
{
	struct member_report report = {.machine = machine};

	if (!slice_is(index, "0"))
		report.position = read_position(r, index, (struct slice){0});
	if (!slice_uint(slice_before(trails, " "), &report.lag) || report.lag > INT64_MAX)
		report.lag = 0;
	inv_report_member(r, report);
}

/*
 * Only the peers of Vault have no ID. "(unknown)" is a former member, which still has a vote, but
 * is down.
 */
static void read_raft_peers(struct reader *r)
{
	struct text_table t = text_table_open(r, &peer_table);
	uint32_t shard = NOTHING;
	bool has_leader = false;

	while (text_table_next(&t)) {
		struct slice where = r->shape->form == FORM_JSON ? r->text : t.row.line;
		const struct slice *cells = t.row.cells;
		bool gone = slice_is(cells[PEER_NODE], "(unknown)") || !cells[PEER_NODE].len,
		     votes = slice_is_like(cells[PEER_VOTER], "true"),
		     leads = slice_is(cells[PEER_STATE], "leader") || slice_is(cells[PEER_LEADER], "true");
		struct slice name = gone ? host_of(cells[PEER_ADDRESS]) : cells[PEER_NODE];

		if (shard == NOTHING)
			shard = only_shard_of_product(r, product_of_peer(&t), where);
		if (!name.len) {
			report_error(r, t.row.line, MSG_CONSUL_NAMELESS_SERVER);
			continue;
		}
		uint32_t machine = inv_machine(r, name, t.row.line);
		inv_set_host(r, machine, cells[PEER_ADDRESS]);
		inv_add_id(r, machine, cells[PEER_ID]);
		if (gone || leads)
			inv_set_flags(r, machine, gone ? FOUND_DOWN | FOUND_NAMELESS : FOUND_UP);
		if (!cell_is_flag(cells[PEER_VOTER]))
			inv_lacks_field(r, t.row.line, slice_of("Voter"));
		inv_add_replica(r, shard, machine, votes ? ROLE_VOTER : ROLE_LEARNER, leads ? 0 : 1);
		/* Vault's "Node" is its ID */
		inv_identify_member(r, cells[t.has[PEER_ID] || gone ? PEER_ID : PEER_NODE],
		                    cells[PEER_ADDRESS]);
		inv_mark_current_voter(r);
		report_peer(r, machine, cells[PEER_INDEX], cells[PEER_TRAILS]);
		has_leader |= leads;
	}
	inv_lacks_states(r);
	consul_data(r)->has_leader |= has_leader;
	if (shard != NOTHING && !has_leader)
		inv_mark_unavailable(r, shard, MAJORITY);
}

/* ---- vault operator raft autopilot state ---- */

/* Reads a server. Releases differ in the case of the keys. */
static void read_autopilot_server(struct jr *j, void *target)
{
	struct slice where = j->token, id = {0}, address = {0}, status = {0};
	struct reader *r = target;
	struct slice healthy = {0}, index = {0};

	jr_read(j, NULL, {"id", .text = &id}, {"ID", .text = &id}, {"address", .text = &address},
	        {"Address", .text = &address}, {"healthy", .text = &healthy},
	        {"Healthy", .text = &healthy}, {"status", .text = &status}, {"Status", .text = &status},
	        {"last_index", .text = &index}, {"LastIndex", .text = &index});
	if (!id.len) {
		jr_fail(j, where, "a server must have 'id'");
		return;
	}
	uint32_t service = inv_service(r, slice_of("vault"), where), machine = inv_machine(r, id, where);
	r->inv->services.at[service].single = true;
	r->inv->services.at[service].system = kind_text(r, "vault");
	r->relative = "vault";
	inv_set_host(r, machine, address);
	inv_state_word(r, machine, healthy, where);
	if (!slice_is_any(status, "leader|voter|non-voter|staging"))
		inv_lacks_field(r, where, slice_of("status"));
	inv_add_replica(r, inv_shard(r, service, slice_of("vault"), where), machine,
	                slice_is_any(status, "non-voter|staging") ? ROLE_LEARNER : ROLE_VOTER,
	                slice_is(status, "leader") ? 0 : 1);
	inv_mark_current_voter(r);
	report_peer(r, machine, index, (struct slice){0});
}

static void read_autopilot(struct reader *r)
{
	CLEANUP(vec_release) slice_list voters = {0};
	uint64_t listed = 0;

	read_json(r, r, {"servers.*", .call = read_autopilot_server}, {"voters[]", .texts = &voters},
	          {"Servers.*", .call = read_autopilot_server}, {"Voters[]", .texts = &voters},
	          {"data.servers.*", .call = read_autopilot_server},
	          {"data.voters[]", .texts = &voters});
	VEC_EACH(voter, &voters)
		listed += machine_named(r->inv, *voter) != NOTHING;
	inv_check_count(r, r->text, "voters", voters.len, listed);
}

/* ---- members ---- */

struct member {
	struct slice name, address, status, type, dc, region, where;
	uint32_t shard; /* NOTHING if it is skipped */
	bool leads;
	bool is_read_replica; /* it has no vote */
};
typedef VEC(struct member) member_list;

CELL_IS_ANY(is_member_status, "alive|failed|left|leaving|none")
CELL_IS_ANY(is_member_type, "server|client|unknown")

static bool is_gossip_address(struct slice word)
{
	return cell_is_ip(word) || cell_is_endpoint(word);
}

enum consul_member_cell {
	AGENT_NODE,
	AGENT_ADDRESS,
	AGENT_STATUS,
	AGENT_TYPE,
	AGENT_BUILD,
	AGENT_DC,
	AGENT_REGION,
	AGENT_LEADER,
	AGENT_ROLE,
	AGENT_READ_REPLICA,
	AGENT_CELLS
};

static const struct table_form consul_member_table = {
	.ncells = AGENT_CELLS,
	.is_row_word = is_member_status,
	.unheaded =
		(const char *const[]){
			"Node Address Status Type Build Protocol DC Partition Segment",
			"Node Address Status Type Build Protocol DC Segment",
			"Node Address Status Type Build Protocol DC",
			"Name Address Port Status Leader Protocol Build Datacenter Region",
			NULL,
		},
	.rows = "Members",
	.has_paths = true,
	.columns =
		{
			{{"Node", "Name"}, NULL, CELL_REQUIRED | CELL_FILLED},
			{{"Address", ".Addr"}, is_gossip_address, CELL_REQUIRED | CELL_FILLED},
			{{"Status"}, is_member_status, CELL_REQUIRED | CELL_FILLED},
			{{"Type"}, is_member_type, CELL_FILLED},
			{{"Build", "Tags"},
             NULL,
             CELL_REQUIRED}, /* with -detailed, "Tags" has all other data */
			{{"DC", "Datacenter", ".Tags.dc"}, NULL, 0},
			{{"Region", ".Tags.region"}, NULL, CELL_FILLED},
			{{"Leader", ".Tags.Leader"}, cell_is_flag, CELL_FILLED},
			{{".Tags.role"}, NULL, 0},
			{{".Tags.read_replica", ".Tags.nonvoter"}, NULL, 0},
			{{"Port"}, cell_is_number, CELL_FILLED},
			{{"Protocol", "Raft Version"}, cell_is_number, 0},
			{{"Partition"}, NULL, 0},
			{{"Segment"}, NULL, 0},
		},
};

/*
 * Returns the value of a tag in a list such as "acls=0,build=1.20.1,dc=paris,role=consul", or {0}.
 */
static struct slice find_tag(struct slice tags, const char *name)
{
	struct slice tag, key;

	while (slice_cut(&tags, ',', &tag))
		if (slice_cut(&tag, '=', &key) && slice_is(key, name))
			return tag;
	return (struct slice){0};
}

/* Returns whether the rows show which server leads. Only Nomad's do. */
static bool read_consul_member_rows(struct reader *r, member_list *ret)
{
	static const char *const numbers[] = {"none", "alive", "leaving", "left", "failed"}; /* JSON */
	uint64_t number;
	struct text_table t = text_table_open(r, &consul_member_table);

	while (text_table_next(&t)) {
		const struct slice *cells = t.row.cells;
		struct slice tags = cells[AGENT_BUILD];
		struct member m = {
			.name = cells[AGENT_NODE],
			.address = cells[AGENT_ADDRESS],
			.status = cells[AGENT_STATUS],
			.type = cells[AGENT_TYPE],
			.dc = cells[AGENT_DC],
			.region = cells[AGENT_REGION],
			.where = t.row.line,
			.shard = NOTHING,
			.leads = slice_is(cells[AGENT_LEADER], "true"),
		};
		if (!m.name.len) {
			jr_fail(r->json, m.where, "a member has no 'Name'");
			continue;
		}
		if (slice_uint(m.status, &number) && number < COUNT_OF(numbers))
			m.status = slice_of(numbers[number]);
		struct slice role = cells[AGENT_ROLE].len ? cells[AGENT_ROLE] : find_tag(tags, "role");
		if (role.len) /* Consul's servers have the role 'consul', and its clients 'node' */
			m.type = slice_of(slice_is(role, "node") ? "client" : "server");
		m.type = t.has[AGENT_REGION] ? slice_of("server") : m.type; /* Nomad only lists servers */
		m.dc = m.dc.len ? m.dc : find_tag(tags, "dc");
		m.is_read_replica = slice_is(cells[AGENT_READ_REPLICA], "1") ||
		                    slice_is(find_tag(tags, "read_replica"), "1") ||
		                    slice_is(find_tag(tags, "nonvoter"), "1");
		vec_push(ret, m);
	}
	return t.has[AGENT_LEADER];
}

/* ---- shards of members ---- */

/*
 * Returns the datacenter or region if the server's name ends with it, such as "srv1.paris". Lists
 * that cover several Raft groups have such names.
 */
static struct slice raft_group_suffix(const struct member *m)
{
	struct slice place = m->region.len ? m->region : m->dc;
	size_t dot = m->name.len > place.len ? m->name.len - place.len - 1 : 0;

	return dot && m->name.at[dot] == '.' &&
	       slice_equal(place, slice_from(m->name, dot + 1)) ?
	       place : (struct slice){0};
}

/* Returns the machine that a server of the WAN is in its own datacenter's lists, or NOTHING. */
static uint32_t local_machine(struct reader *r, const struct listed_server *s)
{
	uint32_t local = s->place.len ? machine_named(r->inv, s->local_name) : NOTHING;

	if (local == NOTHING)
		return NOTHING;
	const char *host = r->inv->machines.at[local].host;
	if (host)
		return slice_is(s->host, host) ? local : NOTHING;
	const struct found_label *dc =
		find_machine_label(r->inv, local, inv_unordered_level(r, slice_of("dc")));
	return dc && slice_is(s->place, dc->value) ? local : NOTHING;
}

/* "srv1" among the peers and "srv1.paris" in the WAN are one server, with the longer name. */
static void join_local_names(struct reader *r)
{
	CLEANUP(free_pointer) uint32_t *same = inv_new_machine_map(r);

	for (const struct listed_server *s = consul_data(r)->servers; s; s = s->next) {
		uint32_t local = local_machine(r, s);

		if (local != NOTHING)
			same[local] = s->machine;
	}
	inv_join_machines(r, same);
	for (struct listed_server *s = consul_data(r)->servers; s; s = s->next)
		s->machine = kept_machine(same, s->machine);
}

/* Gives the peers of a datacenter or region its name, so that they replace its list of members. */
static void name_raft_groups(struct reader *r)
{
	struct inventory *inv = r->inv;
	CLEANUP(free_pointer) uint32_t *listed_in = inv_new_machine_map(r);

	for (const struct listed_server *s = consul_data(r)->servers; s; s = s->next)
		if (s->shard != NOTHING)
			listed_in[s->machine] = s->shard;
	gather_replicas(inv);
	for (size_t shard_id = 0; shard_id < inv->shards.len; shard_id++) {
		struct found_shard *shard = &inv->shards.at[shard_id];

		for (uint32_t i = shard->first; i < end_of_replicas(inv, shard_id); i++) {
			uint32_t listed = listed_in[inv->replicas.at[i].machine];

			if (listed == NOTHING || inv->shards.at[listed].service != shard->service)
				continue;
			shard->name = inv->shards.at[listed].name;
			inv->services.at[shard->service].single = false;
		}
	}
}

/* The autopilot removes a server that has crashed, and it then looks like one that has left. */
static void suspect_left_servers(struct reader *r)
{
	static const struct unknown_form among_peers = {
		.id = "left", .interpretation = INTERPRET_STATE, .starts_down = true, .message = "",
		.text = "{machines} [has|have] left the cluster, but [is|are] still among the peers",
	}, removed = {
		.id = "removed", .interpretation = INTERPRET_STATE, .starts_down = true,
		.text = "{machines} [has|have] crashed or left the cluster, and no longer [votes|vote]",
		.fix = "start such a server again, or forget it with 'force-leave -prune'",
	};

	for (const struct listed_server *s = consul_data(r)->servers; s; s = s->next) {
		bool is_peer = r->inv->machines.at[s->machine].flags & FOUND_HAS_REPLICAS;

		if (!s->has_left)
			continue;
		inv_unknown_add_seen_machine(r, is_peer ? &among_peers : &removed, s->machine);
		if (r->inv->machines.at[s->machine].flags & FOUND_UP) /* in another output */
			inv_set_flags(r, s->machine, FOUND_DOWN);
	}
}

static void finish_members(struct reader *r)
{
	join_local_names(r);
	name_raft_groups(r);
	suspect_left_servers(r);
}

static void remember_server(struct reader *r, const struct member *m, uint32_t machine,
                            bool several)
{
	struct slice place = raft_group_suffix(m);
	const struct listed_server server = {
		.next = consul_data(r)->servers, .machine = machine, .shard = several ? m->shard : NOTHING,
		.place = place, .local_name = {m->name.at, m->name.len - place.len - 1},
		.host = host_of(m->address), .has_left = slice_is(m->status, "left"),
	};

	consul_data(r)->servers = arena_copy(&r->inv->arena, &server, sizeof(server));
	inv_call_at_end(r, finish_members);
}

static void add_member(struct reader *r, const struct member *m, uint32_t machine)
{
	inv_mark_inexact(r, m->shard);
	inv_set_host(r, machine, m->address);
	inv_state_word(r, machine, m->status, m->where);
	inv_add_replica(r, m->shard, machine, m->is_read_replica ? ROLE_LEARNER : ROLE_VOTER,
	                m->leads ? 0 : 1);
}

static void read_member_table(struct reader *r)
{
	CLEANUP(vec_release) member_list members = {0};
	bool has_leaders = read_consul_member_rows(r, &members);
	const char *product = members.len && members.at->region.len ? "nomad" : NULL;

	/* Add the servers. Skip clients, which have no data. */
	bool several = false;
	VEC_EACH(m, &members)
		several |= !slice_equal(raft_group_suffix(m), raft_group_suffix(members.at));
	uint32_t dc = inv_level(r, slice_of("dc")),
	         service = service_of_product(r, product, r->text),
	         only = several ? NOTHING : only_shard_of_product(r, product, r->text);
	r->inv->services.at[service].federated |= several;
	VEC_EACH(m, &members) {
		if (!slice_is(m->type, "server"))
			continue;
		uint32_t machine = inv_machine(r, m->name, m->where);
		inv_add_label(r, machine, dc, m->dc);
		/* one that has left has no vote, and another one can have its address by now */
		if (!slice_is(m->status, "left")) {
			m->shard = several ? inv_shard(r, service, raft_group_suffix(m), m->where) : only;
			add_member(r, m, machine);
		}
		remember_server(r, m, machine, several);
	}
	VEC_EACH(m, &members)
		if (m->shard != NOTHING && has_leaders)
			r->inv->shards.at[m->shard].enough = MAJORITY;
	VEC_EACH(m, &members)
		if (m->shard != NOTHING && m->leads)
			r->inv->shards.at[m->shard].enough = 0;
}

/* ---- "No cluster leader" ---- */

/* The error says nothing about the servers, so it needs another output that lists them. */
static void finish_leaderless(struct reader *r)
{
	const struct consul *consul = consul_data(r);
	struct inventory *inv = r->inv;
	bool has_servers = false;

	for (uint32_t shard = 0; shard < inv->shards.len; shard++) {
		if (inv->work->service_kinds.at[inv->shards.at[shard].service] != r->kind)
			continue;
		has_servers = true;
		if (!consul->has_leader)
			inv_mark_unavailable(r, shard, MAJORITY);
	}
	if (!has_servers)
		report_refused(inv, r->kind, kind_subtext(r, "refused", "leaderless"),
		               locate_text(&r->locator, (struct slice){r->text.at, 0}));
}

static void read_leaderless(struct reader *r)
{
	r->inv->work->mentions++;
	inv_lacks_states(r);
	inv_call_at_end(r, finish_leaderless);
}

static const struct export_shape consul_shapes[] = {
	{.name = "peers", .table = &peer_table, .read = read_raft_peers},
	{.name = "configuration",
     .form = FORM_JSON,
     .read = read_raft_peers,
     .marks = {"Servers[].Node Servers[].Voter"}},
	{.name = "vault",
     .form = FORM_JSON,
     .read = read_raft_peers,
     .marks = {"data.config.servers[].node_id"}},
	{.name = "autopilot",
     .form = FORM_JSON,
     .read = read_autopilot,
     .marks = {"servers.*.node_status", "Servers.*.NodeStatus", "data.servers.*.node_status"}},
	{.name = "members", .table = &consul_member_table, .read = read_member_table},
	{.name = "agents",
     .form = FORM_JSON,
     .read = read_member_table,
     .marks = {"[].Name [].Addr [].Tags", "Members[].Name Members[].Addr Members[].Tags"}},
	{.name = "other", .marks = {"Host Name*API Address*Active Node", "^Node*ID*Address*DC"}},
	{.name = "autopilot-text", .marks = {"^Failure Tolerance:", "^Optimistic Failure Tolerance:"}},
	{.name = "leaderless", .read = read_leaderless, .marks = {"No cluster leader"}},
	{.name = NULL},
};
const struct kind consul_kind = {.name = "consul", .shapes = consul_shapes};
