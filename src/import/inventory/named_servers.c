/* named_servers - relates the servers that the user named to the members that the outputs list */
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/lines_p.h"

/* ---- servers that don't answer ---- */

bool has_no_reply(const struct inventory *inv, const char *name)
{
	bool asked = false;

	for (size_t i = 0; i < inv->options.nsilent; i++)
		asked |= has_host(inv->options.silent[i], name);
	VEC_EACH(reply, &inv->work->replies)
		asked |= !reply->up && has_host(reply->server, name);
	return asked;
}

static void add_unless_forgotten(const struct inventory *inv, machine_list *list, uint32_t machine)
{
	if (!(inv->machines.at[machine].flags & FOUND_FORGOTTEN))
		vec_push(list, machine);
}

static void find_as_written(struct inventory *inv, const char *server, machine_list *ret)
{
	struct slice address = host_of(slice_of(server));
	const char *host = arena_strndup(&inv->arena, address.at, address.len);
	uint32_t exact = strchr(server, ':') ? machine_named(inv, slice_of(server)) : NOTHING;

	if (exact == NOTHING && strchr(server, ':'))
		exact = machine_with_alias(inv, server);
	if (exact != NOTHING) {
		add_unless_forgotten(inv, ret, exact);
		return;
	}
	for (uint32_t i = 0; i < inv->machines.len; i++)
		if (has_host(inv->machines.at[i].name, host) || has_host(inv->machines.at[i].host, host))
			add_unless_forgotten(inv, ret, i);
	VEC_EACH(a, &inv->work->aliases)
		if (has_host(a->name, host))
			add_unless_forgotten(inv, ret, a->machine);
}

/* A name with the addresses of several members stands for none of them. */
static void find_by_lookup(struct inventory *inv, const char *lookup, machine_list *ret)
{
	struct text_lines lines = lines_of(slice_of(lookup));
	CLEANUP(vec_release) machine_list all = {0};

	while (lines_next(&lines))
		for (struct slice rest = lines.now, word; slice_word(&rest, &word);)
			find_as_written(inv, arena_strndup(&inv->arena, word.at, word.len), &all);
	VEC_EACH(machine, &all) {
		const char *host = inv->machines.at[*machine].host;

		if (*machine != *all.at && !(host && has_host(inv->machines.at[*all.at].host, host)))
			return;
	}
	vec_append_all(ret, &all);
}

void find_machines_at(struct inventory *inv, const char *server, machine_list *ret)
{
	const struct live_outputs *live = inv->options.live;
	const size_t before = ret->len;

	find_as_written(inv, server, ret);
	if (!live || ret->len > before)
		return;
	ARRAY_EACH(lookup, live->lookups, live->nlookups)
		if (lookup->text && has_host(server, lookup->server))
			find_by_lookup(inv, lookup->text, ret);
}

void suspect_silent_machine(struct inventory *inv, uint32_t machine)
{
	static const struct unknown_form silent = {
		.id = "silent",
		.interpretation = INTERPRET_STATE,
		.starts_down = true,
		.message = "",
		.text = "{machines} didn't answer",
		.fix = "check whether it runs, and can be reached",
	};
	struct found_machine *m = &inv->machines.at[machine];
	struct found_unknown *u = add_unknown(inv,
	                                      (struct found_unknown){.form = &silent, .pos = m->pos});

	vec_push(&u->machines, machine);
	m->is_unnoticed |= m->up_for != 0;
	m->flags = (m->flags | FOUND_SUSPECT) & ~(uint32_t)FOUND_UP;
	m->up_for = 0;
}

void suspect_unreachable_machine(struct reader *r, uint32_t machine)
{
	static const struct unknown_form unreachable = {
		.id = "unreachable",
		.interpretation = INTERPRET_STATE,
		.message = "",
		.text = "{machines} didn't answer, but {detail}",
		.fix = "name only the local node, or allow remote connections",
	};
	struct found_machine *m = &r->inv->machines.at[machine];

	if (starts_down(m))
		return;
	m->flags &= ~(uint32_t)FOUND_UP;
	m->up_for = 0;
	inv_unknown_add_machine(r, (struct slice){0}, &unreachable, machine)->detail = kind_subtext(
		r, "member", "local");
}

/* Finds a kind whose members usually only answer on their own machines. */
static bool find_local_kind(struct inventory *inv, struct reader *ret)
{
	VEC_EACH(o, &inv->work->sources)
		if (!o->topology && text_of_kind(o->kind->name, "member", "local"))
			return reader_of_kind(inv, o->kind->name, ret);
	return false;
}

/*
 * Returns whether the user calls the servers as the outputs do: some have answered, and all of
 * these are members. A server that the outputs lack is then none of their members under another
 * name.
 */
static bool are_contacts_members(struct inventory *inv)
{
	size_t members = 0;

	ARRAY_EACH(contact, inv->options.contacts, inv->options.ncontacts) {
		CLEANUP(vec_release) machine_list found = {0};
		const struct slice host = host_of(slice_of(*contact));

		if (has_no_reply(inv, arena_strndup(&inv->arena, host.at, host.len)))
			continue;
		find_machines_at(inv, *contact, &found);
		if (!found.len)
			return false;
		members++;
	}
	return members;
}

/*
 * Adds a server that no output lists, because the system drops failed members. Returns false unless
 * a kind has the key `sign`, which says that the server is one of its members.
 */
static bool add_silent_member(struct inventory *inv, const char *host, const char *sign)
{
	const struct kind *kind = NULL;
	enum role role = ROLE_VOTER;
	uint32_t shard = 0;
	struct reader r;

	for (uint32_t i = 0; i < inv->shards.len; i++) {
		const struct kind *own = inv->work->service_kinds.at[inv->shards.at[i].service];
		if (text_of_kind(own->name, sign, NULL)) {
			kind = own;
			shard = i;
		}
	}
	if (!kind || !reader_of_kind(inv, kind->name, &r))
		return false;
	gather_replicas(inv);
	FOUND_REPLICAS_EACH(replica, inv, shard)
		role = replica->role == ROLE_VOTER ? ROLE_STANDBY : role;
	uint32_t machine = inv_machine(&r, slice_of(host), (struct slice){0});

	inv_set_host(&r, machine, slice_of(host));
	inv_set_flags(&r, machine, FOUND_NAMELESS);
	suspect_silent_machine(inv, machine);
	inv_add_replica(&r, shard, machine, role, UINT16_MAX);
	return true;
}

void add_dropped_member(struct inventory *inv, const char *server)
{
	const struct slice host = host_of(slice_of(server));
	CLEANUP(vec_release) machine_list found = {0};

	find_machines_at(inv, server, &found);
	if (host.len && !found.len)
		add_silent_member(inv, arena_strndup(&inv->arena, host.at, host.len), "drops");
}

static void suspect_unknown_server(struct inventory *inv, const char *server, const char *why,
                                   struct src_pos pos)
{
	static const struct unknown_form stranger = {
		.id = "server",
		.interpretation = INTERPRET_MORE,
		.text = MSG_ADDRESS_OF_NOBODY,
		.fix = "ask each server at its address in the cluster's member list",
	};
	const char *detail = arena_printf(&inv->arena, "'%s' %s", server, why);

	add_unknown(inv, (struct found_unknown){
					     .form = &stranger,
					     .detail = detail,
					     .value = detail,
					     .pos = pos,
				     });
}

/* `why` says why the server counts as down. */
static void mark_silent_member(struct inventory *inv, const char *server, const char *why,
                               struct src_pos pos)
{
	CLEANUP(vec_release) machine_list found = {0};
	struct slice host = host_of(slice_of(server));
	struct reader r;

	find_machines_at(inv, server, &found);
	if (found.len && find_local_kind(inv, &r)) {
		VEC_EACH(machine, &found)
			suspect_unreachable_machine(&r, *machine);
		return;
	}
	VEC_EACH(machine, &found)
		suspect_silent_machine(inv, *machine);
	const bool is_comparable = !found.len && are_contacts_members(inv);

	if (found.len || add_silent_member(inv, arena_strndup(&inv->arena, host.at, host.len),
	                                   is_comparable ? "drops" : "asked"))
		diag_add(inv->diags, NOTE_GUESSED, SEVERITY_NOTE, pos, MSG_ABSENT_COUNTS_AS_DOWN,
		         server, why);
	else if (is_comparable) /* the outputs show all members that are down */
		diag_add(inv->diags, NOTE_GUESSED, SEVERITY_NOTE, pos,
		         MSG_ABSENT_IS_NO_MEMBER, server, why);
	else
		suspect_unknown_server(inv, server, why, pos);
}

/* ---- servers that answer ---- */

/* Finds the members of the reader's kind that are neither up nor down so far. */
static void find_unasked_members(const struct reader *r, machine_list *ret)
{
	const struct inventory *inv = r->inv;
	CLEANUP(table_release) struct table seen = {0};

	VEC_EACH(named, &inv->work->named_machines) {
		const struct read_output *o = &inv->work->sources.at[named->source];
		const struct found_machine *m = &inv->machines.at[named->machine];

		if (o->kind != r->kind || (m->up_for & o->kind_bit) || starts_down(m) ||
		    !table_add_new(&seen, named->machine))
			continue;
		vec_push(ret, named->machine);
	}
}

/*
 * Marks the members of a kind that answered as up. Servers can be asked under other names than the
 * cluster has: if these are as many as the members without an answer, they are those.
 */
static void mark_answering_members(struct reader *r)
{
	CLEANUP(vec_release) machine_list found = {0}, unasked = {0};
	const struct server_reply *stranger = NULL;
	size_t strangers = 0;

	VEC_EACH(reply, &r->inv->work->replies) {
		size_t before = found.len;

		if (reply->kind != r->kind || !reply->up)
			continue;
		find_machines_at(r->inv, reply->server, &found);
		stranger = found.len == before ? reply : stranger;
		strangers += found.len == before;
	}
	VEC_EACH(machine, &found)
		if (!starts_down(&r->inv->machines.at[*machine]))
			inv_set_flags(r, *machine, FOUND_UP);
	if (!stranger)
		return;
	find_unasked_members(r, &unasked);
	if (strangers > unasked.len)
		suspect_unknown_server(r->inv, stranger->server, "answered", stranger->pos);
	for (size_t i = 0; i < unasked.len && strangers >= unasked.len; i++)
		inv_set_flags(r, unasked.at[i], FOUND_UP);
}

static void mark_all_answering_members(struct inventory *inv)
{
	uint32_t done = 0;
	struct reader r;

	VEC_EACH(reply, &inv->work->replies) {
		if (!reader_of_kind(inv, reply->kind->name, &r) ||
		    (done & inv->work->sources.at[r.source].kind_bit))
			continue;
		done |= inv->work->sources.at[r.source].kind_bit;
		mark_answering_members(&r);
	}
}

/* member_replies.c knows which members the other servers are, so it can tell who this one is. */
static bool is_left_to_own_replies(struct inventory *inv, const char *server)
{
	const struct live_outputs *live = inv->options.live;
	CLEANUP(vec_release) machine_list found = {0};
	bool is_silent = false, has_other = false;

	if (!live || !live->nreplies || !text_of_kind(live->kind, "member", "each"))
		return false;
	ARRAY_EACH(reply, live->replies, live->nreplies) {
		has_other |= reply->text && *reply->text;
		is_silent |= !reply->text && !strcmp(reply->server, server);
	}
	find_machines_at(inv, server, &found);
	return is_silent && has_other && !found.len;
}

static void mark_silent_servers(struct inventory *inv)
{
	struct reader r;

	for (size_t i = 0; i < inv->options.nsilent; i++)
		if (!is_left_to_own_replies(inv, inv->options.silent[i]))
			mark_silent_member(inv, inv->options.silent[i], "did not answer", (struct src_pos){0});
	VEC_EACH(reply, &inv->work->replies) {
		bool known = reader_of_kind(inv, reply->kind->name, &r);

		/* without another export that has the members, an answer is not enough */
		if (!known && reply->refused)
			report_refused(inv, reply->kind, reply->refused, reply->pos);
		else if (!known)
			report_empty(inv, reply->pos, true);
		else if (!reply->up && reply->refused)
			mark_silent_member(inv, reply->server, "serves nothing", reply->pos);
		else if (!reply->up) /* an empty file has no line to show */
			mark_silent_member(inv, reply->server, "did not answer",
			                   (struct src_pos){.file = reply->pos.file});
	}
}

void mark_named_servers(struct inventory *inv)
{
	mark_silent_servers(inv);
	mark_all_answering_members(inv);
}

/* ---- servers that a question names ---- */

/* Finds the members that have answered at a server or on a host, or else those at its address. */
static void find_members_of_server(struct inventory *inv, const char *server, machine_list *ret)
{
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		const char *contact = inv->machines.at[i].contact;

		if (contact && (!strcmp(contact, server) || has_host(contact, server)))
			vec_push(ret, i);
	}
	if (!ret->len)
		find_machines_at(inv, server, ret);
}

bool inventory_knows_server(struct inventory *inv, const char *server)
{
	CLEANUP(vec_release) machine_list found = {0};

	find_members_of_server(inv, server, &found);
	return found.len > 0;
}

/* Returns the domain of the host if a machine shares it with others, or else its own. */
static uint32_t domain_of_host(const struct inventory *inv, uint32_t domain)
{
	const uint8_t depth = inv->domains.at[domain].depth;

	if (depth < 2 || strcmp(inv->levels.at[depth - 2].name, "host") != 0)
		return domain;
	while (inv->domains.at[domain].depth >= depth)
		domain--;
	return domain;
}

/* Without a port, a name means the whole host, with the members that nobody has named. */
static void add_server_name(struct inventory *inv, const char *name)
{
	CLEANUP(vec_release) machine_list found = {0};
	const bool is_host = host_of(slice_of(name)).len == strlen(name);

	VEC_EACH(known, &inv->other_names)
		if (!strcmp(known->name, name))
			return;
	find_members_of_server(inv, name, &found);
	VEC_EACH(machine, &found) {
		const uint32_t domain = inv->machines.at[*machine].domain;

		if (domain != NOTHING)
			vec_push(&inv->other_names,
			         (struct found_name){is_host ? domain_of_host(inv, domain) : domain, name});
	}
}

void list_server_names(struct inventory *inv)
{
	const struct live_outputs *live = inv->options.live;

	ARRAY_EACH(contact, inv->options.contacts, inv->options.ncontacts) {
		const struct slice host = host_of(slice_of(*contact));

		add_server_name(inv, *contact);
		if (host.len)
			add_server_name(inv, arena_strndup(&inv->arena, host.at, host.len));
	}
	if (live) /* these can be parts of a list with commas */
		ARRAY_EACH(host, live->hosts, live->nhosts)
			add_server_name(inv, *host);
}

static bool is_known_host(struct inventory *inv, const char *host)
{
	VEC_EACH(id, &inv->work->printed_ids)
		if (has_host(id->name, host) || !strcmp(id->name, host))
			return true;
	VEC_EACH(label, &inv->labels)
		if (!strcmp(label->value, host))
			return true;
	return inventory_knows_server(inv, host);
}

/* Such a host is usually a member that is down. It can also be any other one, or a proxy. */
void add_asked_hosts(struct inventory *inv)
{
	static const struct unknown_form unknown_host = {
		.id = "host",
		.interpretation = INTERPRET_MORE,
		.message = "",
		.text = "no output shows which [member|members] {machines} [is|are]",
		.fix = "wait until it is up, or use the cluster's own name for it",
	};
	const struct live_outputs *live = inv->options.live;
	struct reader r;

	if (!live || !reader_of_kind(inv, live->kind, &r))
		return;
	ARRAY_EACH(host, live->hosts, live->nhosts) {
		if (is_known_host(inv, *host))
			continue;
		const uint32_t machine = inv_machine(&r, slice_of(*host), (struct slice){0});

		inv->machines.at[machine].word = "host"; /* which no list of brokers can show as down */
		inv_add_id(&r, machine, slice_of(*host));
		inv_set_flags(&r, machine, FOUND_IN_LIST | FOUND_IN_LOCATED_EXPORT);
		inv_unknown_add_seen_machine(&r, &unknown_host, machine);
	}
}
