/*
 * tikv - reads the output of the placement driver (PD): stores with their labels, regions with
 * their peers, and its own members.
 */
#include <string.h>

#include "base/messages.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"

/* ---- pd-ctl store ---- */

struct pd_store {
	uint64_t id;
	struct slice address, state, labels, heartbeat, where;
	struct slice capacity, available;
};

typedef VEC(struct pd_store) store_list;

/*
 * Returns the time of "2026-02-10T10:24:10.7+08:00" in seconds, only for comparison. Ignores the
 * time zone. Returns 0 if it is not a time.
 */
static uint64_t parse_seconds(struct slice time)
{
	static const struct { size_t at, len; } parts[] = {
		{0, 4}, {5, 2}, {8, 2}, {11, 2}, {14, 2}, {17, 2},
	};
	uint64_t n[6];

	for (size_t i = 0; i < 6; i++)
		if (time.len < parts[i].at + parts[i].len ||
		    !slice_uint((struct slice){time.at + parts[i].at, parts[i].len}, &n[i]))
			return 0;
	uint64_t month = (n[1] + 9) % 12, year = n[0] - (n[1] < 3), /* years begin in March */
	         days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + n[2];
	return ((days * 24 + n[3]) * 60 + n[4]) * 60 + n[5];
}

/* PD calls a store disconnected after so many seconds without a heartbeat */
#define HEARTBEAT_TIMEOUT 20u

/*
 * An offline store is being removed. It keeps running until its data is moved, unless it failed
 * before.
 */
static bool has_failed_while_offline(const struct pd_store *s, uint64_t newest)
{
	uint64_t heartbeat = parse_seconds(s->heartbeat);

	return slice_is(s->state, "Offline") && heartbeat && heartbeat + HEARTBEAT_TIMEOUT < newest;
}

static void read_store(struct jr *j, void *target)
{
	struct pd_store s = {.where = j->token};

	jr_read(j, &s, {"store.id", .number = &s.id}, {"store.address", .text = &s.address},
	        {"store.labels", .place = &s.labels}, {"store.state_name", .text = &s.state},
	        {"status.capacity", .text = &s.capacity}, {"status.available", .text = &s.available},
	        {"status.last_heartbeat_ts", .text = &s.heartbeat});
	if (!s.id)
		jr_fail(j, s.where, "a store must have an 'id'");
	else
		vec_push((store_list *)target, s);
}

/* Reads the output of 'pd-ctl store' or 'pd-ctl store ID'. */
static void read_stores(struct reader *r)
{
	CLEANUP(vec_release) store_list stores = {0};
	uint64_t newest = 0, count = 0;

	if (!strcmp(r->shape->name, "store"))
		read_json(r, &stores, {"", .call = read_store});
	else
		read_json(r, &stores, {"count", .number = &count}, {"stores[]", .call = read_store});
	inv_check_count(r, r->text, "stores", count, stores.len);
	VEC_KEEP(s, &stores, !slice_is(s->state, "Tombstone")); /* already removed */
	VEC_EACH(s, &stores) {
		uint64_t heartbeat = parse_seconds(s->heartbeat);
		newest = heartbeat > newest ? heartbeat : newest;
	}
	VEC_EACH(s, &stores) {
		struct jr labels;
		uint32_t machine = inv_numbered_machine(r, s->id, s->where);
		bool down = has_failed_while_offline(s, newest);
		inv_set_flags(r, machine, FOUND_CONFIRMED | (down ? FOUND_DOWN : 0));
		if (!down)
			inv_state_word(r, machine, s->state, s->where);
		inv_set_host(r, machine, s->address);
		jr_reopen(r->json, s->labels, &labels);
		for (unsigned in = jr_enter(&labels, JR_ARRAY); jr_more(&labels, in);) {
			struct slice key = {0}, value = {0};
			jr_read(&labels, NULL, {"key", .text = &key}, {"value", .text = &value});
			if (key.len)
				inv_add_label(r, machine, inv_tag_level(r, key), value);
		}
		/* `used_size` is only the data of TiKV. PD also decides by what is available. */
		double capacity = read_disk_size(r, s->capacity, false),
		       available = read_disk_size(r, s->available, false);
		inv_set_disk(r, machine, capacity, disk_use(r, capacity, available, s->available));
		if (slice_is(s->state, "Offline") && !down)
			count_note(r, s->where, NOTE_GUESSED, MSG_TIKV_STORE_LEAVING);
	}
}

/* ---- pd-ctl region ---- */

struct pd_peer { uint64_t store; struct slice role; bool learner, witness; };

struct pd_region {
	struct reader *r;
	uint32_t service;
	struct slice id;
	struct slice start, end; /* at: NULL if the output was filtered, which can omit the leader */
	uint64_t leader;         /* its store, or 0 */
	VEC(struct pd_peer) peers;
	number_list pending; /* stores with a peer that is not up to date */
	number_list down;    /* stores with a peer that doesn't answer the leader */
};

static void read_region_peer(struct jr *j, void *target)
{
	struct pd_peer peer = {0};

	jr_read(j, &peer, {"store_id", .number = &peer.store}, {"role_name", .text = &peer.role},
	        {"is_learner", .flag = &peer.learner}, {"is_witness", .flag = &peer.witness});
	vec_push(&((struct pd_region *)target)->peers, peer);
}

static bool has_store(const number_list *stores, uint64_t store)
{
	VEC_EACH(one, stores)
		if (*one == store)
			return true;
	return false;
}

static void read_pd_region(struct jr *j, void *target)
{
	static const struct unknown_form down_peer = {
		.id = "peers", .interpretation = INTERPRET_STATE, .starts_down = true, .message = "",
		.text = "only the leaders of regions say that {machines} [is|are] down",
	};
	struct pd_region *region = target;
	struct slice where = j->token;

	region->id = region->start = region->end = (struct slice){0};
	region->leader = 0;
	vec_clear(&region->peers);
	vec_clear(&region->pending);
	vec_clear(&region->down);
	jr_read(j, region, {"id", .text = &region->id}, {"start_key", .text = &region->start},
	        {"end_key", .text = &region->end}, {"peers[]", .call = read_region_peer},
	        {"leader.store_id", .number = &region->leader},
	        {"down_peers[].peer.store_id", .numbers = &region->down},
	        {"pending_peers[].store_id", .numbers = &region->pending});
	if (!region->id.len) {
		jr_fail(j, where, "a region must have an 'id'");
		return;
	}
	uint32_t shard = inv_add_shard(region->r, region->service, region->id, where);
	if (!region->leader && (region->start.at || region->end.at))
		inv_mark_unavailable(region->r, shard, MAJORITY);
	VEC_EACH(peer, &region->peers) {
		uint32_t machine = inv_numbered_machine(region->r, peer->store, where);
		bool leads = peer->store == region->leader;
		bool down = has_store(&region->down, peer->store);
		inv_set_flags(region->r, machine, FOUND_CONFIRMED | (leads ? FOUND_UP : 0));
		if (down)
			inv_unknown_add_machine(region->r, where, &down_peer, machine);
		/* during a joint configuration change, both incoming and outgoing voters vote */
		bool learns = peer->learner || slice_is(peer->role, "Learner");
		enum role role = peer->witness ? ROLE_WITNESS : learns ? ROLE_LEARNER : ROLE_VOTER;
		inv_add_replica(region->r, shard, machine, role, leads ? 0 : 1);
		if (down || has_store(&region->pending, peer->store))
			inv_mark_lagging(region->r);
	}
}

/* Reads the output of 'pd-ctl region' or 'pd-ctl region ID'. */
static void read_regions(struct reader *r)
{
	struct pd_region region = {.r = r, .service = inv_service(r, (struct slice){0}, r->text)};
	size_t first = r->inv->shards.len;
	uint64_t count = 0;

	if (!strcmp(r->shape->name, "region"))
		read_json(r, &region, {"", .call = read_pd_region});
	else
		read_json(r, &region, {"count", .number = &count}, {"regions[]", .call = read_pd_region});
	inv_check_count(r, r->text, "regions", count, r->inv->shards.len - first);
	free_all(region.peers.at, region.pending.at, region.down.at);
}

/* ---- pd-ctl member, pd-ctl health ---- */

struct pd_member {
	struct slice id, name, host, health, where;
};

struct pd_members {
	struct slice cluster, leader;
	VEC(struct pd_member) all;
};

static void read_pd_member(struct jr *j, void *target)
{
	struct pd_member m = {.where = j->token};
	CLEANUP(vec_release) slice_list urls = {0};

	jr_read(j, NULL, {"name", .text = &m.name}, {"client_urls[]", .texts = &urls},
	        {"member_id", .text = &m.id}, {"health", .text = &m.health});
	m.host = urls.len ? *urls.at : m.host;
	if (m.name.len)
		vec_push(&((struct pd_members *)target)->all, m);
	else
		jr_fail(j, m.where, "a member must have a 'name'");
}

/* The output of 'pd-ctl health' has the states of the members, but not the leader. */
static void read_pd_members(struct reader *r)
{
	static const struct unknown_form no_states = {
		.id = "pd-states", .interpretation = INTERPRET_STATE, .run = "pd-ctl health",
		.text = MSG_NO_STATE_ANYWHERE,
		.message = MSG_TIKV_PD_STATES_MISSING,
	};
	struct pd_members members = {0};
	bool health = !strcmp(r->shape->name, "health");

	read_json(r, &members, {"header.cluster_id", .text = &members.cluster},
	          {health ? "[]" : "members[]", .call = read_pd_member},
	          {"leader.name", .text = &members.leader});
	uint32_t shard = inv_single_shard(r, slice_of("pd"), r->text);
	inv_set_system(r, shard, "placement");
	VEC_EACH(m, &members.all) {
		uint32_t machine = inv_machine(r, m->name, m->where);
		r->inv->machines.at[machine].word = "node";
		inv_set_host(r, machine, m->host);
		if (health)
			inv_state_word(r, machine, m->health, m->where);
		else
			inv_unknown_add_machine(r, r->text, &no_states, machine);
		inv_add_replica(r, shard, machine, ROLE_VOTER,
		                slice_equal(m->name, members.leader) ? 0 : 1);
		inv_identify_member(r, m->id, m->host);
	}
	inv_add_dependency(r, "pd", "down");
	vec_free(&members.all);
	if (health)
		inv_mark_inexact(r, shard);
	else if (members.cluster.len && !members.leader.len) /* the output is complete */
		inv_mark_unavailable(r, shard, MAJORITY);
}

/* ---- pd-ctl config show: the order of levels ---- */

static void read_pd_config(struct reader *r)
{
	struct slice labels = {0}, label;

	read_json(r, NULL, {"replication.location-labels", .text = &labels});
	while (labels.len && slice_cut(&labels, ',', &label))
		if (slice_trim(label).len)
			inv_level(r, slice_trim(label));
}

static const struct export_shape tikv_shapes[] = {
	{.name = "stores", .form = FORM_JSON, .read = read_stores, .marks = {"stores[].store.id"}},
	{.name = "store", .form = FORM_JSON, .read = read_stores,
	 .marks = {"store.id store.address store.state_name"}},
	{.name = "regions", .form = FORM_JSON, .read = read_regions,
	 .marks = {"regions[].peers[].store_id"}},
	{.name = "region", .form = FORM_JSON, .read = read_regions,
	 .marks = {"peers[].store_id start_key"}},
	{.name = "members", .form = FORM_JSON, .read = read_pd_members,
	 .marks = {"members[].peer_urls members[].client_urls"}},
	{.name = "config", .form = FORM_JSON, .read = read_pd_config,
	 .marks = {"replication.location-labels"}},
	{.name = "health", .form = FORM_JSON, .read = read_pd_members,
	 .marks = {"[].member_id [].client_urls [].health"}},
	{.name = "display", .marks = {"^ID*Role*Host*Ports*Status"}},
	{.name = NULL},
};
const struct kind tikv_kind = {.name = "tikv", .shapes = tikv_shapes};
