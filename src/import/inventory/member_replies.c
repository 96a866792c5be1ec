/*
 * member_replies - finds the members that have answered for themselves, and those that nobody
 * asked.
 *
 * A list of members is one member's view, and seconds old. So a member that was asked in vain
 * counts as down, whatever the list says. An answer only counts for the member that it identifies,
 * because the address that was asked can be a load balancer.
 */
#include "import/inventory/inventory_p.h"
#include "import/member_reports_p.h"

/* The members of one kind. */
struct roll_call {
	struct reader r;
	machine_list members;
	bool *is_member, *has_answered; /* [nmachines] */
	size_t nmachines;
};

static void roll_call_begin(struct roll_call *c)
{
	struct inventory *inv = c->r.inv;

	c->nmachines = inv->machines.len;
	c->is_member = xcalloc(c->nmachines + 1, sizeof(*c->is_member));
	c->has_answered = xcalloc(c->nmachines + 1, sizeof(*c->has_answered));
	gather_replicas(inv);
	for (size_t shard = 0; shard < inv->shards.len; shard++) {
		if (inv->work->service_kinds.at[inv->shards.at[shard].service] != c->r.kind)
			continue;
		FOUND_REPLICAS_EACH(replica, inv, shard) {
			/* an arbiter has no users, or no port for clients at all */
			if (!c->is_member[replica->machine] && replica->role != ROLE_ARBITER)
				vec_push(&c->members, replica->machine);
			c->is_member[replica->machine] = true;
		}
	}
}

static void roll_call_release(struct roll_call *c)
{
	free_all(c->members.at, c->is_member, c->has_answered);
}

/* Lists the members that only others have seen up. */
static void list_unconfirmed(const struct roll_call *c, machine_list *ret)
{
	VEC_EACH(member, &c->members)
		if (!c->has_answered[*member] && !starts_down(&c->r.inv->machines.at[*member]))
			vec_push(ret, *member);
}

/* ---- whose answer it is ---- */

static uint32_t member_named(const struct roll_call *c, struct slice name)
{
	const uint32_t machine = machine_named(c->r.inv, name);

	if (machine != NOTHING && c->is_member[machine])
		return machine;
	VEC_EACH(id, &c->r.inv->work->printed_ids)
		if (c->is_member[id->machine] && slice_is(name, id->name))
			return id->machine;
	return NOTHING;
}

/* Returns the port of an address, or `usual` if it has none. */
static struct slice port_of(const char *address, const char *usual)
{
	const struct slice host = host_of(slice_of(address));
	const char *rest = host.len ? host.at + host.len : "";

	rest += *rest == ']';
	if (*rest != ':')
		return slice_of(usual);
	return (struct slice){rest + 1, strspn(rest + 1, "0123456789")};
}

/* Returns the only member at an address, or NOTHING. */
static uint32_t member_at(const struct roll_call *c, const char *server)
{
	const char *port = kind_subtext(&c->r, "member", "port");
	CLEANUP(vec_release) machine_list on_host = {0};
	uint32_t found = NOTHING;

	find_machines_at(c->r.inv, server, &on_host);
	VEC_EACH(machine, &on_host) {
		const char *name = c->r.inv->machines.at[*machine].name;

		if (!c->is_member[*machine])
			continue;
		if (port && !slice_equal(port_of(name, port), port_of(server, port)))
			continue;
		if (found != NOTHING && found != *machine)
			return NOTHING;
		found = *machine;
	}
	return found;
}

/* Another output of the same server can have its name. */
static uint32_t find_reporter(const struct roll_call *c, const struct member_report *report)
{
	struct slice name = report->name;

	VEC_EACH(other, &c->r.inv->work->reports) {
		if (name.len || !report->server)
			break;
		if (other->kind == report->kind && other->server && !strcmp(other->server, report->server))
			name = other->name;
	}
	const uint32_t named = name.len ? member_named(c, name) : NOTHING;

	if (named != NOTHING || !report->server)
		return named;
	/* others learn a new run ID late, but a server with a new node ID has lost its data */
	return name.len && !report->name.len ? NOTHING : member_at(c, report->server);
}

static void accept_reply(struct roll_call *c, const struct member_report *report)
{
	struct found_machine *m = &c->r.inv->machines.at[report->machine];

	c->has_answered[report->machine] = true;
	if (report->state == REPORT_DOWN)
		inv_set_flags(&c->r, report->machine, FOUND_DOWN);
	if (report->server)
		m->contact = report->server;
}

/* Returns whether any member has answered. */
static bool accept_replies(struct roll_call *c)
{
	bool has_any = false;

	VEC_EACH(report, &c->r.inv->work->reports) {
		if (report->kind != c->r.kind)
			continue;
		if (report->machine == NOTHING)
			report->machine = find_reporter(c, report);
		if (report->machine == NOTHING || !report->is_own)
			continue;
		accept_reply(c, report);
		has_any = true;
	}
	return has_any;
}

/* A member that listens on all addresses lists none, so the one answer that is left is its own. */
static void match_member_without_address(struct roll_call *c)
{
	CLEANUP(vec_release) machine_list left = {0};
	struct member_report *stranger = NULL;
	size_t strangers = 0;

	VEC_EACH(report, &c->r.inv->work->reports) {
		if (report->kind == c->r.kind && report->is_own && report->machine == NOTHING) {
			stranger = report;
			strangers++;
		}
	}
	list_unconfirmed(c, &left);
	if (strangers != 1 || left.len != 1)
		return;
	const char *host = c->r.inv->machines.at[*left.at].host;

	if (host && !slice_is_any(slice_of(host), "0.0.0.0|::"))
		return;
	stranger->machine = *left.at;
	accept_reply(c, stranger);
}

/* ---- members of no cluster, or of another one ---- */

static bool names_cluster(const struct roll_call *c, const struct member_report *report)
{
	return report->kind == c->r.kind && report->machine != NOTHING && report->cluster.len;
}

/* Returns the ID that most members name. In a tie, the first server wins: the list is its view. */
static struct slice find_cluster_id(const struct roll_call *c)
{
	const char *none = kind_subtext(&c->r, "member", "no_cluster");
	const struct inventory_work *w = c->r.inv->work;
	struct slice found = {0};
	size_t most = 0;

	VEC_EACH(report, &w->reports) {
		size_t n = 0;

		if (!names_cluster(c, report) || (none && slice_is(report->cluster, none)))
			continue;
		VEC_EACH(other, &w->reports)
			n += names_cluster(c, other) && slice_equal(other->cluster, report->cluster);
		if (n > most) {
			most = n;
			found = report->cluster;
		}
	}
	return found;
}

static void mark_outsiders(struct roll_call *c)
{
	const struct slice id = find_cluster_id(c);

	VEC_EACH(report, &c->r.inv->work->reports)
		if (names_cluster(c, report) && !slice_equal(report->cluster, id))
			report->state = REPORT_OUTSIDE;
}

/* ---- members without an answer ---- */

/* The outputs have other names for the members than these servers. */
static void suspect_unmatched_members(struct roll_call *c, size_t nsilent, const char *server)
{
	static const struct unknown_form unmatched = {
		.id = "unmatched",
		.interpretation = INTERPRET_STATE,
		.message = "",
		.text = "{detail} didn't answer, and may be one of {machines}",
		.fix = "name all members in --connect",
	};
	CLEANUP(vec_release) machine_list left = {0};
	struct inventory *inv = c->r.inv;

	list_unconfirmed(c, &left);
	if (!left.len)
		add_dropped_member(inv, server);
	VEC_EACH(machine, &left) {
		if (left.len <= nsilent) {
			suspect_silent_machine(inv, *machine);
			continue;
		}
		inv->machines.at[*machine].flags &= ~(uint32_t)FOUND_UP;
		inv->machines.at[*machine].up_for = 0;
		inv->machines.at[*machine].is_unnoticed = true;
		inv_unknown_add_machine(&c->r, (struct slice){0}, &unmatched, *machine)->detail = server;
	}
}

static bool has_member_down(const struct roll_call *c)
{
	VEC_EACH(member, &c->members)
		if (starts_down(&c->r.inv->machines.at[*member]))
			return true;
	return false;
}

static void mark_silent_members(struct roll_call *c)
{
	CLEANUP(table_release) struct table unmatched = {0};
	CLEANUP(vec_release) machine_list left = {0};
	struct inventory *inv = c->r.inv;
	const char *server = NULL;

	VEC_EACH(report, &inv->work->reports) {
		if (report->kind != c->r.kind || report->state == REPORT_READY || !report->server)
			continue;
		if (report->machine == NOTHING) {
			server = report->server;
			table_find_or_add(&unmatched, hash_text(0, server), 0);
		} else if (!c->has_answered[report->machine]) {
			suspect_silent_machine(inv, report->machine);
		}
	}
	list_unconfirmed(c, &left);
	if (server && (left.len || !has_member_down(c)))
		suspect_unmatched_members(c, unmatched.len, server);
}

/* Two members that answer show that they accept connections from other machines. */
static bool may_be_local_only(const struct roll_call *c)
{
	size_t replies = 0;

	VEC_EACH(member, &c->members)
		replies += c->has_answered[*member];
	return replies < 2 && kind_subtext(&c->r, "member", "local");
}

/* A silent server with an unknown name can be any member that hasn't answered. */
static void mark_unreachable_members(struct roll_call *c)
{
	CLEANUP(vec_release) machine_list left = {0};

	list_unconfirmed(c, &left);
	VEC_EACH(report, &c->r.inv->work->reports) {
		if (report->kind != c->r.kind || report->state != REPORT_SILENT)
			continue;
		VEC_EACH(member, &left)
			if (report->machine == *member || report->machine == NOTHING)
				suspect_unreachable_machine(&c->r, *member);
	}
}

/* An error, such as for a wrong password, confirms nothing about a member that was named. */
static void mark_refusing_members(struct roll_call *c)
{
	VEC_EACH(report, &c->r.inv->work->reports) {
		if (report->kind != c->r.kind || report->machine == NOTHING || !report->server)
			continue;
		struct found_machine *m = &c->r.inv->machines.at[report->machine];

		if (report->state == REPORT_SILENT || c->has_answered[report->machine] || starts_down(m))
			continue;
		m->is_unasked = true;
		m->contact = report->server;
	}
}

/* Returns the address for --connect, with its port only if that is unusual. */
static const char *contact_of(const struct roll_call *c, const struct found_machine *m)
{
	const char *port = kind_subtext(&c->r, "member", "port");

	if (!m->host || (port && !slice_is(port_of(m->name, port), port)))
		return m->name;
	return m->host;
}

static void mark_unasked_members(struct roll_call *c)
{
	CLEANUP(vec_release) machine_list left = {0};
	struct inventory *inv = c->r.inv;

	list_unconfirmed(c, &left);
	VEC_EACH(machine, &left) /* a single member has printed the list itself */
		inv->machines.at[*machine].is_unasked = c->members.len > 1;
	VEC_EACH(member, &c->members) {
		struct found_machine *m = &inv->machines.at[*member];

		if (!m->contact && !(m->flags & FOUND_PLACEHOLDER))
			m->contact = contact_of(c, m);
	}
	if (left.len && c->r.kind->unasked && !inv->options.live)
		inv_add_unknown(&c->r, inv->work->sources.at[c->r.source].text, c->r.kind->unasked);
}

/* ---- all kinds ---- */

static void read_live_replies(struct inventory *inv)
{
	const struct live_outputs *live = inv->options.live;
	struct reader r;

	if (!live || !reader_of_kind(inv, live->kind, &r))
		return;
	if (r.kind->read_replies)
		r.kind->read_replies(&r, live->replies, live->nreplies);
	if (!kind_subtext(&r, "member", "ready"))
		return;
	ARRAY_EACH(reply, live->replies, live->nreplies) {
		if (reply->text)
			read_member_reply(&r, reply->server, slice_of(reply->text));
		else
			inv_report_member(&r, (struct member_report){
									  .machine = NOTHING,
									  .server = reply->server,
									  .state = REPORT_SILENT,
								  });
	}
}

void apply_member_replies(struct inventory *inv)
{
	uint32_t done = 0;

	read_live_replies(inv);
	VEC_EACH(o, &inv->work->sources) {
		CLEANUP(roll_call_release) struct roll_call c = {0};

		if (o->topology || (done & o->kind_bit) || !text_of_kind(o->kind->name, "member", "each"))
			continue;
		done |= o->kind_bit;
		reader_of_kind(inv, o->kind->name, &c.r);
		roll_call_begin(&c);
		const bool can_ask = accept_replies(&c);

		match_member_without_address(&c);
		mark_outsiders(&c);
		if (may_be_local_only(&c))
			mark_unreachable_members(&c);
		else if (can_ask) /* otherwise, the reason is a wrong password or port */
			mark_silent_members(&c);
		if (strcmp(kind_subtext(&c.r, "member", "each"), "optional") != 0)
			mark_unasked_members(&c);
		else
			mark_refusing_members(&c);
	}
}

/* ---- votes of members that can't help ---- */

void inv_mark_current_voter(struct reader *r)
{
	if (!r->topology && r->inv->replicas.len)
		r->inv->replicas.at[r->inv->replicas.len - 1].keeps_vote = true;
}

static bool holds_useless_vote(const struct inventory *inv, const struct found_replica *replica)
{
	const struct found_machine *m = &inv->machines.at[replica->machine];

	if (!role_info[replica->role].votes)
		return false;
	return replica->stalls || m->is_unnoticed || (replica->keeps_vote && starts_down(m));
}

static void count_all_votes(struct reader *r, uint32_t service)
{
	static const char key[] = "electorate";

	inv_set_parameter(r, service, key, slice_of("configured"));
	VEC_EACH(setting, &r->inv->services.at[service].settings)
		if (!strcmp(setting->key, key))
			setting->comment = "a failed member still votes; remove it with 'as-found'";
}

void keep_unnoticed_votes(struct inventory *inv)
{
	struct reader r;

	gather_replicas(inv);
	for (size_t shard = 0; shard < inv->shards.len; shard++) {
		const uint32_t service = inv->shards.at[shard].service;
		const char *kind = inv->work->service_kinds.at[service]->name;

		FOUND_REPLICAS_EACH(replica, inv, shard) {
			if (!holds_useless_vote(inv, replica))
				continue;
			if (!replica->keeps_vote && !text_of_kind(kind, "member", "loses_vote"))
				continue;
			if (reader_of_kind(inv, kind, &r))
				count_all_votes(&r, service);
		}
	}
}
