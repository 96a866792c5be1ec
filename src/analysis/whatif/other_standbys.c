/* other_standbys - replays steps with each other choice of synchronous standbys */
#include "analysis/whatif/other_standbys.h"

#include "base/table.h"
#include "engine/missing_data.h"
#include "model/members.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/topology.h"

enum { MAX_CANDIDATES = 12 }; /* further standbys of a shard stay untried */

/* ---- the choices of one shard ---- */

/* The members that can be synchronous standbys. A choice has a bit for each. */
struct standby_choices {
	uint32_t shard, n;
	uint16_t members[MAX_CANDIDATES];
	bool has_untried;     /* there are more than MAX_CANDIDATES, and one is synchronous */
	uint32_t listed;      /* the choice in the file */
	VEC(uint32_t) others; /* those that the steps can tell from it, and from each other */
};
typedef VEC(struct standby_choices) standby_choices_list;

/* Returns a hash of the actions that reach a machine. */
static uint64_t hash_exposure(const struct state *s, domain_id machine)
{
	const struct model *m = engine_model(state_first_engine(s));
	uint64_t hash = 0;

	for (size_t i = 0; i < state_position(s); i++)
		ARRAY_EACH(a, state_step_at(s, i)->actions, state_step_at(s, i)->nactions) {
			const bool is_on = a->place != NO_PLACE && place_covers(m, a->place, machine);
			const bool is_across = a->verb == VERB_CUT && place_covers(m, a->other, machine);

			hash = hash_mix(hash + 1u + is_on + 2u * is_across);
		}
	return hash;
}

static void list_possible_standbys(const struct model *m, struct standby_choices *c)
{
	bool is_past_primary = false, has_synchronous = false, has_more = false;

	for (uint16_t i = 0; i < shard_size(m, c->shard); i++) {
		const uint8_t role = shard_roles(m, c->shard)[i];
		const bool is_synchronous = role == ROLE_VOTER && is_past_primary;

		is_past_primary |= role == ROLE_VOTER;
		has_synchronous |= is_synchronous;
		if (role != ROLE_STANDBY && !is_synchronous)
			continue;
		if (c->n == MAX_CANDIDATES) {
			has_more = true;
			continue;
		}
		c->listed |= (uint32_t)is_synchronous << c->n;
		c->members[c->n++] = i;
	}
	c->has_untried = has_more && has_synchronous;
}

static uint64_t hash_choice(const uint64_t *exposures, uint32_t choice)
{
	uint64_t sum = 0;

	for (uint32_t i = 0; choice >> i; i++)
		sum += choice >> i & 1 ? exposures[i] : 0;
	return hash_mix(sum);
}

static void list_other_choices(const struct state *s, struct standby_choices *c)
{
	const struct model *m = engine_model(state_first_engine(s));
	CLEANUP(table_release) struct table seen = {0};
	uint64_t exposures[MAX_CANDIDATES];

	for (uint32_t i = 0; i < c->n; i++)
		exposures[i] = hash_exposure(s, shard_places(m, c->shard)[c->members[i]]);
	table_add(&seen, hash_choice(exposures, c->listed), c->listed);
	for (uint32_t choice = 1; choice < 1u << c->n; choice++)
		if (choice != c->listed && __builtin_popcount(choice) == __builtin_popcount(c->listed) &&
		    table_find_or_add(&seen, hash_choice(exposures, choice), choice) == choice)
			vec_push(&c->others, choice);
}

static void list_shards_with_choices(const struct state *s, standby_choices_list *ret)
{
	const struct model *m = engine_model(state_first_engine(s));

	ARRAY_EACH(sv, m->services, m->nservices)
		for (uint32_t i = 0; i < sv->nshards && semantics_choose_roles(&sv->sem); i++) {
			struct standby_choices c = {.shard = sv->first_shard + i};

			list_possible_standbys(m, &c);
			if (c.listed)
				list_other_choices(s, &c);
			if (c.others.len || c.has_untried)
				vec_push(ret, c);
		}
}

/* ---- the steps with another choice ---- */

/* Swaps members in a copy of the model until `choice` is synchronous. Returns one of the new. */
static domain_id apply_choice(struct model *m, const struct standby_choices *c, uint32_t choice)
{
	domain_id *places = m->replicas + m->first_replica[c->shard];
	domain_id chosen = NO_DOMAIN;

	for (uint32_t in = choice & ~c->listed, out = c->listed & ~choice; in;
	     in &= in - 1, out &= out - 1) {
		domain_id *joins = &places[c->members[__builtin_ctz(in)]];
		domain_id *leaves = &places[c->members[__builtin_ctz(out)]];

		chosen = *joins;
		*joins = *leaves;
		*leaves = chosen;
	}
	return chosen;
}

static bool lacks_more_data(struct missing_data other, struct missing_data listed)
{
	return data_amount_compare(missing_data_amount(other, LOSS_FLAGS),
	                           missing_data_amount(listed, LOSS_FLAGS)) < 0;
}

static int rank_of_harm(const struct worse_standby *one)
{
	return 2 * one->stops + one->risks_more_data;
}

/* Makes `standby` the one to name for its service, if its shard does worst so far in `other`. */
static void keep_standby_of_worst_shard(const struct state *listed, const struct state *other,
                                        uint32_t shard, domain_id standby,
                                        struct worse_standby *named)
{
	const struct outcome *is = state_outcome(listed, shard), *then = state_outcome(other, shard);
	const struct worse_standby found = {
		.stops = outcome_is_running(is) && !outcome_is_running(then),
		.risks_more_data = lacks_more_data(missing_data_of(then), missing_data_of(is)),
		.standby = standby};

	if (rank_of_harm(&found) > rank_of_harm(named))
		*named = found;
}

/* Updates worst[service] if the service is worse in `other` than in `listed`. */
static void keep_if_worse(const struct state *listed, const struct state *other,
                          struct worse_standby found, struct worse_standby *worst)
{
	struct summary is, then;

	state_service_summary(listed, found.service, &is);
	state_service_summary(other, found.service, &then);
	found.stops = then.stopped > is.stopped;
	found.risks_more_data = lacks_more_data(then.missing, is.missing);
	if (rank_of_harm(&found) > rank_of_harm(worst))
		*worst = found;
}

/* Gives each shard its choice number `round`, if it has one. `worst` is [nservices]. */
static void replay_round(const struct state *s, const standby_choices_list *all, size_t round,
                         struct worse_standby *worst)
{
	struct model *m = model_with_own_services(engine_model(state_first_engine(s)));
	CLEANUP(free_pointer) domain_id *chosen = xcalloc(all->len, sizeof(*chosen));
	CLEANUP(free_pointer) struct worse_standby *named = xcalloc(m->nservices, sizeof(*named));

	m->replicas = arena_copy(&m->arena, m->replicas, m->nreplicas * sizeof(*m->replicas));
	for (uint32_t v = 0; v < m->nservices; v++)
		named[v].standby = NO_DOMAIN;
	VEC_EACH(c, all)
		if (round < c->others.len)
			chosen[c - all->at] = apply_choice(m, c, c->others.at[round]);
	struct engine *e = engine_new(m);
	struct state *other = state_replayed(s, e);

	VEC_EACH(c, all)
		if (round < c->others.len)
			keep_standby_of_worst_shard(s, other, c->shard, chosen[c - all->at],
			                            &named[model_service_of(m, c->shard)]);
	for (uint32_t v = 0; v < model_count_own_services(m); v++)
		keep_if_worse(s, other, (struct worse_standby){v, .standby = named[v].standby}, &worst[v]);
	state_free(other);
	engine_free(e);
	model_free_members(m);
}

void worse_standbys_find(const struct state *s, worse_standby_list *ret)
{
	const struct model *m = engine_model(state_first_engine(s));
	const uint32_t nservices = m->nservices;
	CLEANUP(vec_release) standby_choices_list all = {0};
	CLEANUP(free_pointer) struct worse_standby *worst = xcalloc(nservices + 1ul, sizeof(*worst));
	size_t rounds = 0;

	list_shards_with_choices(s, &all);
	VEC_EACH(c, &all)
		rounds = MAX(rounds, c->others.len);
	for (size_t round = 0; round < rounds; round++)
		replay_round(s, &all, round, worst);
	VEC_EACH(c, &all) {
		const uint32_t service = model_service_of(m, c->shard);

		worst[service].service = service;
		worst[service].has_untried |= c->has_untried;
	}
	ARRAY_EACH(one, worst, nservices)
		if (one->stops || one->risks_more_data || one->has_untried)
			vec_push(ret, *one);
	VEC_EACH(c, &all)
		vec_free(&c->others);
}
