/*
 * role_choices - lists the distinct choices of a primary and its synchronous standbys, and analyzes
 * the placement with each
 *
 * tests/properties/passes/reboots.py compares the results with trying every order of the members.
 */
#include "analysis/survive/role_choices.h"

#include <string.h>

#include "analysis/analysis_p.h"
#include "base/work_meter.h"
#include "model/members.h"

#define MAX_DISTINCT_CHOICES 256u
#define MAX_CHOICE_WORK 4000000u /* replicas that are hashed for one placement class */

/* ---- the choices of one placement class ---- */

struct class_choices {
	/* for each choice, [n]: the listed member that takes each position of the list */
	VEC(uint16_t) orders;
	bool has_untried;
};

struct choice_search {
	const struct placement_class *f;
	uint32_t nlevels;
	uint8_t *roles;   /* [n] the role that each member has in the current choice */
	uint16_t primary; /* one of its voters */
	struct table shapes;
	uint64_t work;
	struct class_choices *ret;
};

static uint64_t hash_member(const struct choice_search *s, uint16_t i)
{
	uint64_t hash = hash_pair(s->roles[i] + 1u, i == s->primary);

	for (uint16_t shared = 0; shared < s->f->nshared; shared++)
		hash = hash_mix(hash + 1 + s->f->coverage[(size_t)shared * s->f->n + i]);
	return hash;
}

/*
 * Returns a hash of the tree of domains with the current roles as its leaves. The order of siblings
 * doesn't count, as in the AHU test for isomorphic trees.
 */
static uint64_t hash_shape(const struct choice_search *s)
{
	const struct placement_class *f = s->f;
	uint64_t around[f->n], sums[f->n], whole = 0;

	for (uint16_t i = 0; i < f->n; i++)
		around[i] = hash_member(s, i);
	for (uint32_t level = s->nlevels; level > 0; level--) {
		const uint16_t *first = f->first_in_domain + (size_t)(level - 1) * f->n;

		memset(sums, 0, sizeof(sums));
		for (uint16_t i = 0; i < f->n; i++)
			if (first[i] != IN_NO_DOMAIN)
				sums[first[i]] += hash_summand(around[i]);
		for (uint16_t i = 0; i < f->n; i++)
			around[i] = first[i] != IN_NO_DOMAIN ? hash_mix(sums[first[i]]) :
			                                       hash_mix(around[i] + 1 + i);
	}
	for (uint16_t i = 0; i < f->n; i++)
		whole += around[i];
	return hash_mix(whole);
}

/* Remembers the shape of the current choice. Returns whether it is new. */
static bool add_shape(struct choice_search *s)
{
	const uint32_t number = (uint32_t)s->shapes.len;

	s->work += (uint64_t)s->f->n * (s->nlevels + s->f->nshared + 1);
	return table_find_or_add(&s->shapes, hash_shape(s), number) == number;
}

static uint16_t listed_primary(const struct placement_class *f)
{
	return (uint16_t)((const uint8_t *)memchr(f->roles, ROLE_VOTER, f->n) - f->roles);
}

/* Appends the current choice as an order of the members. */
static void add_order(struct choice_search *s)
{
	const uint16_t first_voter = listed_primary(s->f);
	uint16_t next[ROLES] = {0};

	for (uint16_t position = 0; position < s->f->n; position++) {
		const uint8_t role = s->f->roles[position];

		if (position == first_voter) {
			vec_push(&s->ret->orders, s->primary);
			continue;
		}
		while (s->roles[next[role]] != role || next[role] == s->primary)
			next[role]++;
		vec_push(&s->ret->orders, next[role]);
		next[role]++;
	}
}

/* Makes `left` more standbys synchronous in every way, from member `from` on. */
static void choose_standbys(struct choice_search *s, uint16_t from, uint32_t left)
{
	if (!left) {
		if (add_shape(s))
			add_order(s);
		return;
	}
	for (uint16_t i = from; i + left <= s->f->n && !s->ret->has_untried; i++) {
		s->work++;
		s->ret->has_untried = s->work > MAX_CHOICE_WORK || s->shapes.len > MAX_DISTINCT_CHOICES;
		if (s->roles[i] != ROLE_STANDBY)
			continue;
		s->roles[i] = ROLE_VOTER;
		choose_standbys(s, (uint16_t)(i + 1), left - 1);
		s->roles[i] = ROLE_STANDBY;
	}
}

/* Lists the choices whose shape isn't that of the listed roles. */
static void list_choices(const struct model *m, const struct placement_class *f,
                         struct class_choices *ret)
{
	uint8_t roles[f->n];
	struct choice_search s = {f, m->nlevels, roles, listed_primary(f), .ret = ret};
	uint32_t voters = 0;

	memcpy(roles, f->roles, f->n);
	add_shape(&s);
	for (uint16_t i = 0; i < f->n; i++)
		if (roles[i] == ROLE_VOTER) {
			roles[i] = ROLE_STANDBY;
			voters++;
		}
	for (s.primary = 0; s.primary < f->n; s.primary++) {
		if (roles[s.primary] != ROLE_STANDBY)
			continue;
		roles[s.primary] = ROLE_VOTER;
		choose_standbys(&s, 0, voters - 1);
		roles[s.primary] = ROLE_STANDBY;
	}
	work_count(WORK_ITEM, s.work);
	table_release(&s.shapes);
}

static bool has_choice_of_roles(const struct model *m, const struct placement_class *f)
{
	return semantics_choose_roles(&m->services[f->service].sem) &&
	       memchr(f->roles, ROLE_VOTER, f->n) && memchr(f->roles, ROLE_STANDBY, f->n);
}

/* ---- the placement with a choice for each class ---- */

/*
 * Returns the model with choice number `round` for each class that has one. Marks their services.
 */
static struct model *model_with_choices(const struct analysis *a, const struct class_choices *of,
                                        size_t round, bool *ret_is_changed)
{
	const struct model *listed = a->model;
	struct model *m = model_with_own_services(listed);

	m->replicas = arena_copy(&m->arena, m->replicas, m->nreplicas * sizeof(*m->replicas));
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const struct class_choices *choices = &of[analysis_class_of(a, shard)];
		const uint32_t n = shard_size(m, shard);

		if (round * n >= choices->orders.len)
			continue;
		for (uint32_t i = 0; i < n; i++)
			m->replicas[m->first_replica[shard] + i] = shard_places(
				listed, shard)[choices->orders.at[round * n + i]];
		ret_is_changed[placement_class_of(a, shard)->service] = true;
	}
	return m;
}

static void analyze_round(struct analysis *a, const struct class_choices *of, size_t round,
                          const bool *wanted, role_choice_fn *visit, void *context)
{
	CLEANUP(free_pointer) bool *is_affected = xcalloc(a->model->nservices, sizeof(*is_affected));
	struct model *m = model_with_choices(a, of, round, is_affected);
	struct engine *e = engine_new(m);
	const struct role_choice choice = {analysis_new(e), is_affected};

	services_mark_dependents(m, is_affected);
	for (uint32_t v = 0; v < m->nservices; v++)
		is_affected[v] &= wanted[v];
	analysis_set_work_limit(choice.analysis, a->work_limit);
	visit(&choice, context);
	analysis_free(choice.analysis);
	engine_free(e);
	model_free_members(m);
}

void role_choices_analyze(struct analysis *a, const bool *wanted, role_choice_fn *visit,
                          void *context, bool *ret_has_untried)
{
	const struct model *m = a->model;
	size_t rounds = 0;

	if (!analysis_starts_healthy(a))
		return;
	CLEANUP(free_pointer) struct class_choices *of = xcalloc(a->classes.len + 1, sizeof(*of));
	CLEANUP(free_pointer) bool *matters = xcalloc(m->nservices + 1ul, sizeof(*matters));

	memcpy(matters, wanted, m->nservices * sizeof(*matters));
	services_mark_dependencies(m, matters);
	for (size_t i = 0; i < a->classes.len; i++) {
		const struct placement_class *f = &a->classes.at[i];

		if (!matters[f->service] || !has_choice_of_roles(m, f))
			continue;
		list_choices(m, f, &of[i]);
		rounds = MAX(rounds, of[i].orders.len / f->n);
		if (ret_has_untried)
			ret_has_untried[f->service] |= of[i].has_untried;
	}
	if (ret_has_untried)
		services_mark_dependents(m, ret_has_untried);
	for (size_t round = 0; round < rounds; round++)
		analyze_round(a, of, round, wanted, visit, context);
	ARRAY_EACH(choices, of, a->classes.len)
		vec_free(&choices->orders);
}

void role_choices_analyze_all(struct analysis *a, role_choice_fn *visit, void *context)
{
	CLEANUP(free_pointer) bool *wanted = xcalloc(a->model->nservices + 1ul, sizeof(*wanted));

	memset(wanted, true, model_count_own_services(a->model));
	if (!work_ended(a->work_limit))
		role_choices_analyze(a, wanted, visit, context, NULL);
}
