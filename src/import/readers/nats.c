/*
 * nats - reads the streams of NATS JetStream, from /jsz of the servers.
 *
 * Each server lists the streams that it has a replica of, and the other servers with one, but not
 * its own name. The leader of a stream doesn't list itself, and neither do its followers. The name
 * of a server is therefore found by comparing the replies. The leader of the meta group lists all
 * servers.
 */
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"

struct nats_peer { struct slice name, id, where; bool current, offline, nameless; };
typedef VEC(struct nats_peer) peer_list;

/* A group of servers: a stream, or the meta group, which has no name. */
struct nats_group {
	struct slice account, name, where, leader;
	peer_list others;
	uint64_t copies;
	uint32_t shard; /* NOTHING: not added yet */
};

/* The reply of a server. */
struct nats_reply {
	bool is_nameless; /* `self` is made of its ID */
	struct nats_reply *next;
	struct reader r;
	struct slice id, self, account;
	uint64_t naccounts, nstreams;  /* of its server, also those on other pages */
	slice_list accounts;
	VEC(struct nats_group) groups; /* the first one is the meta group */
};

struct nats { struct nats_reply *last; };

/* Iterates over all groups of all replies. */
#define EACH_GROUP(reply, group, nats) \
	for (struct nats_reply *reply = (nats)->last; reply; reply = reply->next) \
		VEC_EACH(group, &reply->groups)

/* ---- reading ---- */

static void read_peer(struct jr *j, void *target)
{
	struct nats_peer peer = {.where = j->token};
	peer_list *peers = target;

	jr_read(j, &peer, {"name", .text = &peer.name}, {"peer", .text = &peer.id},
	        {"current", .flag = &peer.current}, {"offline", .flag = &peer.offline});
	/* a server has started while this one was down, so it only knows its ID */
	peer.nameless = slice_begins(peer.name, "Server name unknown") && peer.id.len;
	peer.name = peer.nameless ? peer.id : peer.name;
	if (peer.name.len)
		vec_push(peers, peer);
	else
		jr_fail(j, peer.where, "a replica must have 'name'");
}

static void read_stream(struct jr *j, void *target)
{
	struct nats_reply *reply = target;
	struct nats_group stream = {.where = j->token, .account = reply->account, .shard = NOTHING};

	jr_read(j, &stream.others, {"name", .text = &stream.name},
	        {"config.num_replicas", .number = &stream.copies},
	        {"cluster.leader", .text = &stream.leader}, {"cluster.replicas[]", .call = read_peer});
	vec_push(&reply->groups, stream);
	if (!stream.name.len)
		jr_fail(j, stream.where, "a stream must have 'name'");
}

static void read_account(struct jr *j, void *target)
{
	struct nats_reply *reply = target;
	struct slice streams = {0};
	struct jr late;

	reply->account = (struct slice){0};
	jr_read(j, NULL, {"name", .text = &reply->account}, {"stream_detail", .place = &streams});
	vec_push(&reply->accounts, reply->account);
	jr_reopen(j, streams, &late);
	jr_each(&late, read_stream, reply);
}

static void join_replies(struct reader *r);

static void release_replies(void *memory)
{
	EACH_GROUP(reply, group, (struct nats *)memory)
		vec_free(&group->others);
	for (struct nats_reply *reply = ((struct nats *)memory)->last; reply; reply = reply->next)
		free_all(reply->groups.at, reply->accounts.at);
}

static void read_jsz(struct reader *r)
{
	struct nats *nats = inv_kind_memory(r, sizeof(*nats));
	struct nats_reply *reply = arena_alloc(&r->inv->arena, sizeof(*reply));

	inv_call_at_end(r, join_replies);
	*reply = (struct nats_reply){.next = nats->last, .r = *r};
	vec_push(&reply->groups, (struct nats_group){.shard = NOTHING});
	nats->last = reply;
	jr_next(r->json);
	for (unsigned in = jr_enter(r->json, JR_OBJECT); jr_more(r->json, in);)
		if (jr_key_is(r->json, "server_id"))
			reply->id = jr_text(r->json);
		else if (jr_key_is(r->json, "account_details"))
			jr_each(r->json, read_account, reply);
		else if (jr_key_is(r->json, "meta_cluster"))
			jr_read(r->json, &reply->groups.at->others, {"leader", .text = &reply->groups.at->leader},
			        {"replicas[]", .call = read_peer});
		else if (jr_key_is(r->json, "streams"))
			slice_uint(jr_text(r->json), &reply->nstreams);
		else if (jr_key_is(r->json, "total"))
			slice_uint(jr_text(r->json), &reply->naccounts);
	if (reply->nstreams && reply->naccounts <= reply->accounts.len && reply->groups.len == 1)
		report_error(r, r->text, "%s", kind_subtext(r, "refused", "server"));
	VEC_EACH(group, &reply->groups)
		VEC_EACH(peer, &group->others)
			if (!peer->nameless)
				inv_machine(r, peer->name, peer->where);
	reply->r.json = NULL;
	r->inv->work->mentions++;
}

/* ---- the names of servers ---- */

/* Returns NULL if no peer has this ID. */
static const struct nats_peer *peer_with_id(const peer_list *peers, struct slice id)
{
	VEC_EACH(peer, peers)
		if (slice_equal(peer->id, id))
			return peer;
	return NULL;
}

/* Adds each server once that a reply has with both its ID and its name. */
static void find_named_peers(const struct nats *nats, peer_list *ret)
{
	EACH_GROUP(reply, group, nats)
		VEC_EACH(peer, &group->others)
			if (!peer->nameless && peer->id.len && !peer_with_id(ret, peer->id))
				vec_push(ret, *peer);
}

/* Sets the names of servers for which a reply has only the ID, if another one has both. */
static void name_peers(const struct nats *nats)
{
	CLEANUP(vec_release) peer_list known = {0};

	find_named_peers(nats, &known);
	EACH_GROUP(reply, group, nats)
		VEC_EACH(peer, &group->others) {
			const struct nats_peer *named = peer->nameless ? peer_with_id(&known, peer->id) : NULL;

			if (named) {
				peer->name = named->name;
				peer->nameless = false;
			}
		}
}

static bool has_peer(const struct nats_group *group, struct slice name)
{
	VEC_EACH(peer, &group->others)
		if (slice_equal(peer->name, name))
			return true;
	return false;
}

static bool has_replied(const struct nats *nats, struct slice name)
{
	for (const struct nats_reply *k = nats->last; k; k = k->next)
		if (slice_equal(k->self, name))
			return true;
	return false;
}

/*
 * Keeps a name that only one server can have: it has not replied, and this reply doesn't list it as
 * another one. `found` is "" after the second one.
 */
static void add_candidate(const struct nats *nats, const struct nats_reply *reply,
                          struct slice name, struct slice *found)
{
	bool listed = false;

	VEC_EACH(group, &reply->groups)
		listed |= has_peer(group, name);
	if (name.len && !listed && !has_replied(nats, name) &&
	    !(found->at && slice_equal(*found, name)))
		*found = found->at ? slice_of("") : name;
}

/* Finds the only server of all replies that this one doesn't list. */
static struct slice remaining_server(const struct nats *nats, const struct nats_reply *reply)
{
	struct slice found = {0};

	EACH_GROUP(k, group, nats) {
		add_candidate(nats, reply, group->leader, &found);
		VEC_EACH(peer, &group->others)
			add_candidate(nats, reply, peer->name, &found);
	}
	return found;
}

static bool is_same_server(const struct nats_reply *a, const struct nats_reply *b)
{
	return a == b || (a->id.len && slice_equal(a->id, b->id));
}

static struct slice name_on_other_page(const struct nats *nats, const struct nats_reply *reply)
{
	for (const struct nats_reply *k = nats->last; k; k = k->next)
		if (is_same_server(k, reply) && k->self.len)
			return k->self;
	return (struct slice){0};
}

/* Finds the names of the servers that replied. */
static void name_servers(const struct nats *nats)
{
	name_peers(nats);
	/* the leader of a group doesn't list itself, but the others do */
	EACH_GROUP(reply, group, nats)
		if (!reply->self.len && group->leader.len && (group->others.len || group->name.len) &&
		    !has_peer(group, group->leader))
			reply->self = group->leader;
	for (struct nats_reply *reply = nats->last; reply; reply = reply->next) {
		if (!reply->self.len)
			reply->self = name_on_other_page(nats, reply);
		if (!reply->self.len)
			reply->self = remaining_server(nats, reply);
		reply->is_nameless = !reply->self.len;
		if (!reply->self.len && reply->groups.len > 1)
			reply->self = inv_printf(&reply->r, "server-%.*s",
			                         (int)(reply->id.len < 8 ? reply->id.len : 8),
			                         reply->id.len ? reply->id.at : "");
	}
}

/* ---- servers and streams ---- */

#define JSZ_COMMAND "curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000'"

static const struct unknown_form unnamed_replicas = {
	.id = "replicas", .interpretation = INTERPRET_MORE, .run = JSZ_COMMAND,
	.text = "[stream has|streams have] more replicas than the replies name",
}, one_page = {
	.id = "pages", .interpretation = INTERPRET_MORE, .run = JSZ_COMMAND,
	.text = "{file} lists fewer accounts or streams than it counts",
}, unasked_servers = {
	.id = "servers", .interpretation = INTERPRET_MORE, .run = JSZ_COMMAND ", for each server",
	.text = "a server lists only the streams that it has, and some weren't asked",
	.message = MSG_NATS_ONE_SERVER,
};

static uint32_t add_server(struct nats_reply *reply, struct slice name, struct slice where)
{
	uint32_t machine = inv_machine(&reply->r, name, where);

	inv_set_flags(&reply->r, machine, FOUND_IN_LIST);
	return machine;
}

/* Returns how much a reply knows about a group. Only its leader knows who is in sync. */
static int rank_of_reply(const struct nats_reply *reply, const struct nats_group *group)
{
	if (slice_equal(group->leader, reply->self))
		return 2;
	return group->leader.len ? 1 : 0;
}

/*
 * Returns a stream as the best reply has it: that of its leader, or else any that names a leader.
 * Sets `ret_self` to the server of that reply. Returns NULL if the stream was added already.
 */
static const struct nats_group *best_view_of(const struct nats *nats,
                                             const struct nats_group *stream,
                                             struct slice *ret_self)
{
	const struct nats_group *best = stream;
	int highest = -1;

	EACH_GROUP(reply, group, nats) {
		if (!group->name.len || !slice_equal(group->name, stream->name) ||
		    !slice_equal(group->account, stream->account))
			continue;
		if (group->shard != NOTHING)
			return NULL;
		int rank = rank_of_reply(reply, group);
		if (rank > highest) {
			highest = rank;
			*ret_self = reply->self;
			best = group;
		}
	}
	return best;
}

/* Adds a stream, unless an earlier reply had it. */
static void add_stream(struct nats *nats, struct nats_reply *reply, struct nats_group *stream)
{
	struct reader *r = &reply->r;
	struct slice self = {0};
	const struct nats_group *group = best_view_of(nats, stream, &self);

	if (!group)
		return;
	bool global = !stream->account.len || slice_is(stream->account, "$G"),
	     leads = slice_equal(self, group->leader);
	struct slice name = global ? stream->name :
	                             inv_printf(r, "%.*s:%.*s", SLICE_ARGS(stream->account),
	                                        SLICE_ARGS(stream->name));
	stream->shard = inv_add_shard(r, inv_service(r, (struct slice){0}, stream->where), name,
	                              stream->where);
	inv_add_replica(r, stream->shard, add_server(reply, self, group->where), ROLE_VOTER,
	                leads ? 0 : 1);
	VEC_EACH(peer, &group->others) {
		inv_add_replica(r, stream->shard, add_server(reply, peer->name, peer->where), ROLE_VOTER,
		                slice_equal(peer->name, group->leader) ? 0 : 1);
		if (!peer->current && !peer->offline && leads) /* only the leader knows that */
			inv_mark_lagging(r);
	}
	if (!group->leader.len && group->others.len)
		inv_mark_unavailable(r, stream->shard, MAJORITY);
	if (1 + group->others.len < stream->copies)
		inv_add_unknown(r, stream->where, &unnamed_replicas);
}

static uint64_t hash_stream(const struct nats_group *stream)
{
	return hash_mix(slice_hash(stream->account)) ^ slice_hash(stream->name);
}

/* Compares the counts of a server with the accounts and streams on all pages of its reply. */
static void check_pages(const struct nats *nats, struct nats_reply *reply)
{
	CLEANUP(table_release) struct table accounts = {0}, streams = {0};

	for (const struct nats_reply *k = nats->last; k; k = k->next) {
		if (!is_same_server(k, reply))
			continue;
		VEC_EACH(account, &k->accounts)
			table_find_or_add(&accounts, slice_hash(*account), 0);
		VEC_EACH(group, &k->groups)
			if (group->name.len)
				table_find_or_add(&streams, hash_stream(group), 0);
	}
	if (accounts.len < reply->naccounts || streams.len < reply->nstreams)
		inv_add_unknown(&reply->r, reply->r.text, &one_page);
}

static void join_replies(struct reader *r)
{
	struct nats *nats = inv_kind_memory(r, sizeof(*nats));
	size_t unnamed = 0, silent = 0;

	name_servers(nats);
	for (struct nats_reply *reply = nats->last; reply; reply = reply->next) {
		check_pages(nats, reply);
		if (!reply->self.len) { /* without streams; the leader of the meta group lists it */
			unnamed++;
			continue;
		}
		const uint32_t self = add_server(reply, reply->self, reply->r.text);

		inv_set_flags(&reply->r, self, reply->is_nameless ? FOUND_UP | FOUND_NAMELESS : FOUND_UP);
		inv_add_id(&reply->r, self, reply->id);
		inv_report_member(&reply->r, (struct member_report){.machine = self, .is_own = true});
		/* a server that others can't reach is down, unless it has replied */
		VEC_EACH(group, &reply->groups)
			VEC_EACH(peer, &group->others) {
				uint32_t machine = add_server(reply, peer->name, peer->where);
				if (peer->offline && !has_replied(nats, peer->name))
					inv_set_flags(&reply->r, machine, FOUND_DOWN);
				else if (peer->current)
					inv_set_flags(&reply->r, machine, FOUND_UP);
			}
		VEC_EACH(group, &reply->groups)
			if (group->name.len)
				add_stream(nats, reply, group);
	}
	VEC_EACH(m, &r->inv->machines)
		silent += m->list == r->kind && !(m->flags & FOUND_DOWN) &&
		          !has_no_reply(r->inv, m->name) && !has_replied(nats, slice_of(m->name));
	if (silent > unnamed)
		inv_add_unknown(&nats->last->r, (struct slice){nats->last->r.text.at, 0}, &unasked_servers);
}

static const struct export_shape nats_shapes[] = {
	{.name = "jsz",
     .form = FORM_JSON,
     .read = read_jsz,
     .marks = {"server_id account_details[].stream_detail", "server_id account_details[].id"}},
	{.name = "server",
     .form = FORM_JSON,
     .marks = {"server_id meta_cluster", "server_id server_name", "server_id num_routes"}},
	{.name = "people",
     .marks = {"Information for Stream ", "Stream Report", "JetStream Summary",
               "^Cluster Information:", "Replica: *, seen *ago"}},
	{.name = NULL},
};
const struct kind nats_kind = {.name = "nats", .shapes = nats_shapes, .lagging_votes = true,
                               .release = release_replies};
