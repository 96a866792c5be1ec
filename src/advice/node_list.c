/*
 * node_list - advice for a cluster that the file only has as one list of nodes
 *
 * The loader splits such a list into shards (loader/system/split_cluster.c). The user never wrote
 * these, and editing one node can pair all others differently. So advice names the whole new list.
 */
#include "advice/adviser_p.h"

#include "base/bisect.h"
#include "model/names.h"
#include "words/name_words.h"

bool draft_replica_list(const struct model *m, uint32_t service, const place_list *places,
                        struct advice_draft *ret)
{
	CLEANUP(sb_release) struct strbuf list = {0};
	struct setting_edit edit;

	VEC_EACH(place, places) {
		sb_add(&list, list.len ? ", " : "[");
		sb_add_short(&list, m, *place);
	}
	sb_addc(&list, ']');
	if (!setting_edit_of(service, "replicas", sb_text(&list), NULL, &edit))
		return false;
	vec_push(&ret->settings, edit);
	return true;
}

/* ---- from shards to the list ---- */

typedef VEC(member_list) cluster_shards; /* the master of each comes first */

static void cluster_release(cluster_shards *shards)
{
	VEC_EACH(members, shards)
		vec_free(members);
	vec_free(shards);
}

/* Returns false if the edits don't fit. */
static bool read_cluster(const struct model *m, uint32_t service, const edit_list *edits,
                         cluster_shards *ret)
{
	const struct service *sv = &m->services[service];

	for (uint32_t i = 0; i < sv->nshards; i++) {
		member_list members = {0};

		members_of_shard(m, sv->first_shard + i, &members);
		vec_push(ret, members);
	}
	VEC_EACH(edit, edits) {
		member_list *members = &ret->at[edit->shard - sv->first_shard];

		if (edit->from == NO_DOMAIN)
			vec_push(members, (struct listed_member){.place = edit->to});
		else if (edit_is_move(edit) && edit->replica < members->len)
			members->at[edit->replica].place = edit->to;
		else
			return false;
	}
	return true;
}

static size_t count_copies(const cluster_shards *shards)
{
	size_t copies = SIZE_MAX;

	VEC_EACH(members, shards)
		copies = MIN(copies, members->len);
	return copies;
}

/* The masters come first. redis-cli then hands out the replicas, beginning with the second one. */
static void list_nodes(const cluster_shards *shards, place_list *ret)
{
	const size_t copies = count_copies(shards);
	CLEANUP(vec_release) place_list replicas = {0};

	VEC_EACH(members, shards) {
		vec_push(ret, members->at->place);
		for (size_t i = 1; i < copies; i++)
			vec_push(&replicas, members->at[i].place);
	}
	VEC_EACH(members, shards)
		for (size_t i = copies; i < members->len; i++)
			vec_push(&replicas, members->at[i].place);
	for (size_t i = 0; i < replicas.len; i++)
		vec_push(ret, replicas.at[(i + replicas.len - 1) % replicas.len]);
}

static void add_masters(struct strbuf *sb, const struct model *m, const cluster_shards *shards)
{
	VEC_EACH(members, shards) {
		sb_add(sb, members == shards->at ? "make the masters " : ", ");
		sb_add_place(sb, m, members->at->place);
		for (size_t i = 1; i < members->len; i++) {
			sb_add(sb, i == 1 ? " (replicated to " : " and ");
			sb_add_place(sb, m, members->at[i].place);
		}
		if (members->len > 1)
			sb_addc(sb, ')');
	}
}

static bool draft_cluster(struct adviser *adviser, uint32_t service, const cluster_shards *shards,
                          struct advice_draft *ret)
{
	const struct model *m = adviser->m;
	const struct service *sv = &m->services[service];
	const size_t copies = count_copies(shards);
	CLEANUP(vec_release) place_list nodes = {0};
	struct setting_edit factor;

	list_nodes(shards, &nodes);
	if (has_one_node_per_machine(m, sv) && has_repeated_node(nodes.at, nodes.len))
		return false;
	if (!draft_replica_list(m, service, &nodes, ret))
		return false;
	if (copies != shard_size(m, sv->first_shard + sv->nshards - 1) &&
	    setting_edit_of(service, "replication_factor", arena_printf(&adviser->arena, "%zu", copies),
	                    NULL, &factor))
		vec_push(&ret->settings, factor);
	draft_add_how(ret, service, TEXT(&adviser->arena, add_masters, m, shards));
	return true;
}

void note_foreign_machines(struct adviser *adviser, struct advice_draft *draft)
{
	CLEANUP(vec_release) place_list foreign = {0};
	CLEANUP(table_release) struct table seen = {0};

	VEC_EACH(edit, &draft->edits) {
		const uint32_t service = model_service_of(adviser->m, edit->shard);

		if (edit->to != NO_DOMAIN && !room_for(adviser, service)->survey.load[edit->to])
			draft_check_host(adviser, service, edit->to, draft);
		else if (needs_new_machine(adviser, draft, edit) &&
		         table_find_or_add(&seen, edit->to, (uint32_t)foreign.len) == foreign.len)
			vec_push(&foreign, edit->to);
	}
	if (!foreign.len)
		return;
	vec_sort(&foreign, bisect_compare);
	const char *names = TEXT(&adviser->arena, sb_add_places, adviser->m, foreign.at,
	                         (uint32_t)foreign.len);
	add_advice_note(&draft->notes, NOTE_COST,
	                arena_printf(&adviser->arena, "other services also run on %s", names));
}

/* ---- other masters and pairs on the same nodes ---- */

static uint32_t count_alike(const struct model *m, domain_id a, domain_id b, uint8_t level)
{
	return domain_at_level(m, a, level) == domain_at_level(m, b, level);
}

/* Counts the members that share a domain with this one, and matter: its shard's, or masters. */
static uint32_t count_rivals(const struct model *m, const cluster_shards *shards, uint8_t level,
                             const member_list *own, const struct listed_member *member)
{
	uint32_t n = 0;

	work_count(WORK_ITEM, own->len + (member == own->at ? shards->len : 0));
	VEC_EACH(other, own)
		if (other != member)
			n += count_alike(m, member->place, other->place, level);
	if (member == own->at)
		VEC_EACH(other, shards)
			if (other != own) /* worth more, so that a swap for it may break up two pairs */
				n += 3 * count_alike(m, member->place, other->at->place, level);
	return n;
}

static void swap_places(struct listed_member *a, struct listed_member *b)
{
	const domain_id place = a->place;

	a->place = b->place;
	b->place = place;
}

/* Swaps a member with the first other one for which that leaves fewer rivals. */
static bool swap_for_better(const struct model *m, cluster_shards *shards, uint8_t level,
                            member_list *own, struct listed_member *member)
{
	VEC_EACH(theirs, shards)
		VEC_EACH(other, theirs) {
			const uint32_t before = count_rivals(m, shards, level, own, member) +
			                        count_rivals(m, shards, level, theirs, other);

			swap_places(member, other);
			if (count_rivals(m, shards, level, own, member) +
			        count_rivals(m, shards, level, theirs, other) <
			    before)
				return true;
			swap_places(member, other);
		}
	return false;
}

static void regroup(struct adviser *adviser, cluster_shards *shards, uint8_t level)
{
	bool has_swapped = true;

	while (has_swapped) {
		has_swapped = false;
		VEC_EACH(own, shards)
			VEC_EACH(member, own)
				has_swapped |= !adviser_must_stop(adviser) &&
				               swap_for_better(adviser->m, shards, level, own, member);
	}
}

bool draft_as_node_list(struct adviser *adviser, uint32_t service, uint8_t level,
                        struct advice_draft *draft)
{
	CLEANUP(cluster_release) cluster_shards shards = {0};

	if (!read_cluster(adviser->m, service, &draft->edits, &shards))
		return false;
	note_foreign_machines(adviser, draft);
	vec_clear(&draft->edits);
	if (level != LEVEL_SHARED)
		regroup(adviser, &shards, level);
	return draft_cluster(adviser, service, &shards, draft);
}
