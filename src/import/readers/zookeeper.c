/*
 * zookeeper - reads the servers of an ensemble from zoo.cfg, or from the command 'conf'.
 *
 * Both have a line for each server. The reply to 'conf' also has the ID of the server that printed
 * it, so the replies of all servers together show which ones were down.
 */
#include <inttypes.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/lines_p.h"

#define MAX_SERVERS 255u

/* What all exports say about a server. */
struct server_state {
	uint64_t id;
	uint32_t machine;  /* index + 1; 0: in no list yet */
	uint16_t source;   /* the last export that lists it, + 1 */
	bool replied;
};

struct zookeeper {
	struct server_state servers[MAX_SERVERS];
	size_t nservers, replies;
	struct src_pos first_reply;
};

/* "server.1=zk1:2888:3888:observer;2181" */
struct server_line { struct slice address, host; uint64_t id; bool observes; };

/* Returns the server with this ID. Adds it if it is new. Returns NULL if there are too many. */
static struct server_state *find_server(struct reader *r, struct slice line, uint64_t id)
{
	struct zookeeper *z = inv_kind_memory(r, sizeof(*z));
	size_t i = 0;

	while (i < z->nservers && z->servers[i].id != id)
		i++;
	if (i == MAX_SERVERS) {
		report_error(r, line, MSG_ZOOKEEPER_TOO_MANY_SERVERS, MAX_SERVERS);
		return NULL;
	}
	if (i == z->nservers)
		z->servers[z->nservers++].id = id;
	return &z->servers[i];
}

static bool read_server_line(struct slice line, struct server_line *ret)
{
	struct slice rest = slice_after(line, "server."), id, ports, port;

	if (!slice_begins(line, "server.") || !slice_cut(&rest, '=', &id) || !rest.at ||
	    !slice_uint(slice_trim(id), &ret->id))
		return false;
	rest = slice_trim(slice_before(slice_before(rest, ";"), "|")); /* the first of its addresses */
	ports = slice_after(rest, slice_begins(rest, "[") ? "]:" : ":"); /* and perhaps the role */
	if (!ports.len)
		return false;
	ret->observes = slice_is_like(slice_after_last(ports, ':'), "observer");
	slice_cut(&ports, ':', &port);
	ret->address = slice_between(rest.at, port.at + port.len);
	ret->host = host_of(ret->address);
	return ret->host.len;
}

static void find_servers_down(struct reader *r)
{
	static const struct unknown_form no_reply = {
		.id = "replies", .interpretation = INTERPRET_STATE, .starts_down = true, .message = "",
		.text = "{machines} [has|have] no reply among those to 'conf'",
	}, one_reply = {
		.id = "replies", .interpretation = INTERPRET_STATE, .text = "only one server replied",
		.message = MSG_ZOOKEEPER_ONE_REPLY,
	};
	struct zookeeper *z = inv_kind_memory(r, sizeof(*z));
	size_t listed = 0;

	ARRAY_EACH(s, z->servers, z->nservers) {
		if (!s->machine)
			continue;
		listed++;
		if (s->replied)
			inv_set_flags(r, s->machine - 1, FOUND_UP);
		else if (z->replies > 1)
			inv_unknown_add_seen_machine(r, &no_reply, s->machine - 1);
		else if (z->replies)
			inv_unknown_add_machine(r, (struct slice){0}, &one_reply, s->machine - 1)->pos =
				z->first_reply;
	}
	inv_check_count(r, r->text, "servers that replied or are configured", z->nservers, listed);
	/* 'config' shows no states, but each server can have been asked */
	size_t asked = r->inv->options.nsilent + r->inv->work->replies.len;
	for (size_t i = 0; i < r->inv->work->sources.len && asked >= z->nservers; i++)
		if (r->inv->work->sources.at[i].kind == r->kind)
			r->inv->work->sources.at[i].stateless = false;
}

/* Adds a server to the ensemble. The replies in a text all have the same servers. */
static void add_ensemble_server(struct reader *r, uint32_t shard, const struct server_line *s,
                                struct slice line)
{
	struct server_state *server = find_server(r, line, s->id);

	if (!server || server->source == r->source + 1)
		return;
	/* a server can listen on all addresses, and then its line doesn't have its own one */
	uint32_t machine = slice_is_any(s->host, "0.0.0.0|::") ?
		inv_machine(r, inv_printf(r, "server-%u", (unsigned)s->id), line) :
		inv_machine_at_address(r, s->address, line);
	inv_set_host(r, machine, s->host);
	const struct slice id = inv_printf(r, "%" PRIu64, s->id);

	inv_add_id(r, machine, id);
	inv_add_replica(r, shard, machine, s->observes ? ROLE_LEARNER : ROLE_VOTER, 0);
	inv_identify_member(r, id, s->address);
	server->machine = machine + 1;
	server->source = (uint16_t)(r->source + 1);
}

static void read_servers(struct reader *r)
{
	struct zookeeper *z = inv_kind_memory(r, sizeof(*z));
	uint32_t shard = inv_single_shard(r, (struct slice){0}, r->text);
	bool has_states = false;
	struct server_line s;
	uint64_t id;

	inv_call_at_end(r, find_servers_down);
	LINES_EACH(lines, r->text) {
		struct slice line = slice_trim(lines.now);
		if (slice_uint(slice_value(line, "serverId", '='), &id)) {
			struct server_state *server = find_server(r, line, id);
			if (server && !server->replied && !z->replies++)
				z->first_reply = locate_text(&r->locator, line);
			if (server)
				server->replied = true;
			has_states = true;
		} else if (slice_begins(line, "group.") || slice_begins(line, "weight.")) {
			count_note(r, line, NOTE_SKIPPED, MSG_ZOOKEEPER_WEIGHTS_SKIPPED);
		} else if (read_server_line(line, &s)) {
			add_ensemble_server(r, shard, &s, line);
		} else if (slice_begins(line, "server.")) {
			report_error(r, line, MSG_ZOOKEEPER_BAD_SERVER);
		}
	}
	if (!has_states)
		inv_lacks_states(r);
}

static const struct export_shape zookeeper_shapes[] = {
	{.name = "servers", .read = read_servers, .marks = {"^server.*=*:*:"}},
	{.name = "state", .marks = {"^Zookeeper version:", "^zk_version", "^zk_server_state"}},
	{.name = "silent", .marks = {"^This ZooKeeper instance is not currently serving"}},
	{.name = NULL},
};
const struct kind zookeeper_kind = {.name = "zookeeper", .shapes = zookeeper_shapes};
