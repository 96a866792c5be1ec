/*
 * voter_lists - reads the settings that say who votes
 *
 * They name the voters of the service itself, as ZooKeeper's `server.N`, or those of a quorum that
 * it needs, as Kafka's `controller.quorum.voters` and Elasticsearch's `node.roles`.
 */

#include "base/text.h"
#include "loader/roles_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"
#include "model/offers.h"

#define FEWEST_REDUNDANT_VOTERS 3

const char *read_voters(struct setting_reader *r, struct parameter *p)
{
	struct member_list *list = &r->draft->named_members;

	p->value.text = setting_as_line(r->l, p);
	member_list_parse(r->l, p->value.text, list);
	if (list->n && !list->key.name)
		list->key = *p;
	return NULL;
}

/* ---- the voters of the service ---- */

static bool is_listed_as_voter(const struct model *m, struct listed_members replicas,
                               const struct named_member *member)
{
	bool votes = false;

	for (uint32_t i = 0; i < replicas.n; i++) {
		if (!named_member_is_on(m, member, replicas.places[i]))
			continue;
		if (!role_info[replicas.roles[i]].votes)
			return false;
		votes = true;
	}
	return votes;
}

/* Returns whether the member is on a machine of the topology that has no voting replica. */
static bool is_elsewhere(const struct model *m, struct listed_members replicas,
                         const struct named_member *member)
{
	for (uint32_t i = 0; i < replicas.n; i++)
		if (role_info[replicas.roles[i]].votes && named_member_is_on(m, member, replicas.places[i]))
			return false;
	return member->domain != NO_DOMAIN;
}

const char *match_voters(struct loader *l, struct service_draft *draft, uint32_t shard)
{
	const struct listed_members replicas = listed_members_of(&l->builder, shard);
	struct member_list *list = &draft->named_members;
	uint32_t in_file = 0, in_setting = 0, elsewhere = 0;
	bool has_voting_observer = false;

	ARRAY_EACH(role, replicas.roles, replicas.n)
		in_file += role_info[*role].votes;
	ARRAY_EACH(member, list->at, list->n) {
		const bool is_voter = is_listed_as_voter(l->builder.model, replicas, member);

		in_setting += !member->is_observer;
		has_voting_observer |= member->is_observer && is_voter;
		elsewhere += !member->is_observer && is_elsewhere(l->builder.model, replicas, member);
	}
	const uint32_t known = MIN(in_file, in_setting - elsewhere), majority = in_setting / 2 + 1;

	if (in_setting == in_file && !elsewhere)
		return has_voting_observer ? "fewer" : NULL;
	list->spare = known > majority ? known - majority : 0;
	if (in_setting == in_file)
		return "others";
	return in_setting < in_file ? "fewer" : "more";
}

/* ---- the voters of a quorum that it needs ---- */

static struct stated_voters *begin_voters(struct loader *l, struct service_draft *draft,
                                          size_t most)
{
	struct stated_voters *voters = &draft->facts.voters;

	voters->places = arena_alloc(&l->arena, most * sizeof(*voters->places));
	voters->roles = arena_alloc(&l->arena, most);
	voters->n = 0;
	return voters;
}

static void add_voter(struct stated_voters *voters, domain_id place, enum role role)
{
	voters->places[voters->n] = place;
	voters->roles[voters->n++] = (uint8_t)role;
}

static size_t count_in_topology(const struct member_list *list)
{
	size_t n = 0;

	ARRAY_EACH(member, list->at, list->n)
		n += member->domain != NO_DOMAIN;
	return n;
}

const char *read_controllers(struct setting_reader *r, struct parameter *p)
{
	const struct member_list *list = &r->draft->named_members;

	read_voters(r, p);
	if (!list->n)
		return NULL;
	r->draft->facts.voters = (struct stated_voters){.n = list->n, .key = p->key};
	const size_t placed = count_in_topology(list);

	if (placed == list->n) {
		struct stated_voters *voters = begin_voters(r->l, r->draft, list->n);

		ARRAY_EACH(member, list->at, list->n)
			add_voter(voters, member->domain, ROLE_VOTER);
	} else {
		vec_push(&r->draft->unmodeled, (struct scalar){name_as_written(p), p->key});
		r->draft->unmodeled_fix = "write the hosts of the voters as 'topology' names them";
	}
	if (list->n < FEWEST_REDUNDANT_VOTERS)
		return "few";
	return placed && placed < list->n ? "unplaced" : NULL;
}

const char *read_node_roles(struct setting_reader *r, struct parameter *p)
{
	const struct yaml_node *words = product_settings_find(&r->draft->settings, "members", p->name);

	p->value.text = setting_as_line(r->l, p);
	r->draft->usual_node = product_setting_meaning(words, p->value.text)->text;
	return NULL;
}

/* Returns the entry of `quorum_roles` for a role as it is written, or NULL. */
static const struct yaml_node *role_in_quorum(const struct loader *l,
                                              const struct service_draft *draft, uint8_t role)
{
	const struct yaml_node *all = product_settings_part(&draft->settings, "quorum_roles");

	YAML_EACH(word, all)
		if (text_is_same_word(word->text, role_word_of(l, role)))
			return word->value;
	return draft->usual_node ? yaml_get(all, draft->usual_node) : NULL;
}

static bool has_voter_on(const struct stated_voters *voters, domain_id place)
{
	ARRAY_EACH(known, voters->places, voters->n)
		if (*known == place)
			return true;
	return false;
}

/* Returns whether any node differs from the default, which is to have data and a vote. */
static bool has_special_nodes(const struct loader *l, const struct service_draft *draft)
{
	bool has_any = role_in_quorum(l, draft, ROLE_UNSET) &&
	               !yaml_is(role_in_quorum(l, draft, ROLE_UNSET), "default");

	for (size_t i = 0; i < l->role_words.len; i++) {
		const struct yaml_node *role = role_in_quorum(l, draft, (uint8_t)(ROLE_UNSET + 1 + i));

		has_any |= role && !yaml_is(role, "default");
	}
	return has_any;
}

static void add_voting_nodes(struct loader *l, struct service_draft *draft,
                             struct listed_members nodes)
{
	struct stated_voters *voters = &draft->facts.voters;

	for (uint32_t i = 0; i < nodes.n && voters->n < MAX_REPLICAS; i++) {
		const struct yaml_node *role = role_in_quorum(l, draft, nodes.roles[i]);
		const bool is_passive = nodes.roles[i] < ROLES && !role_info[nodes.roles[i]].votes;
		const bool is_repeated = draft->service.nshards > 1 &&
		                         has_voter_on(voters, nodes.places[i]);

		if (!is_passive && !is_repeated && !yaml_is(role, NON_MEMBER))
			add_voter(voters, nodes.places[i], yaml_is(role, "witness") ? ROLE_WITNESS : ROLE_VOTER);
	}
}

/* Keeps the list of nodes for advice that moves a master, if it can be written out again. */
static void keep_listed_nodes(struct loader *l, struct service_draft *draft)
{
	struct arena *arena = &l->builder.model->arena;

	if (!draft->seen[SERVICE_REPLICAS].line || draft->service.nshards != 1 || l->backups.len ||
	    l->stray_settings.len)
		return;
	const struct listed_members all = listed_members_of(&l->builder, draft->service.first_shard);

	draft->nnodes = all.n;
	draft->nodes = arena_alloc(arena, all.n * sizeof(*draft->nodes));
	for (uint32_t i = 0; i < all.n; i++) {
		const uint8_t role = all.roles[i];

		draft->nodes[i] = (struct written_node){
			all.places[i],
			role < ROLES ? role_info[role].name : arena_strdup(arena, role_word_of(l, role)),
			!yaml_is(role_in_quorum(l, draft, role), NON_MEMBER)};
	}
}

void find_voting_nodes(struct loader *l, struct service_draft *draft)
{
	const struct service *s = &draft->service;

	if (!has_special_nodes(l, draft))
		return;
	keep_listed_nodes(l, draft);
	begin_voters(l, draft, MAX_REPLICAS);
	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++)
		add_voting_nodes(l, draft, listed_members_of(&l->builder, shard));
}
