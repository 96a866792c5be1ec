/* design_events - what other roles do to a design */
#include "analysis/survive/design_events.h"

#include "analysis/analysis_p.h"
#include "analysis/survive/role_choices.h"
#include "analysis/survive/survive.h"

/* ---- single failures with other roles ---- */

/* Writes ret[level_index()]. */
static void find_harms_at_all_levels(struct harm_search *search, uint32_t service,
                                     struct level_harm *ret)
{
	uint8_t levels[MAX_LEVELS + 1] = {LEVEL_SHARED};

	for (uint8_t level = 1; level <= search->a->model->nlevels; level++)
		levels[level] = level;
	level_harms_find(search, service, levels, search->a->model->nlevels + 1u, ret);
}

static void add_harms_of_choice(const struct role_choice *choice, void *context)
{
	struct other_role_harms *all = context;
	struct harm_search search = {.a = choice->analysis};
	const struct model *m = search.a->model;
	struct level_harm harms[MAX_LEVELS + 1];

	for (uint32_t v = 0; v < m->nservices; v++) {
		if (!choice->is_affected[v])
			continue;
		find_harms_at_all_levels(&search, v, harms);
		if (!all->of[v])
			all->of[v] = arena_copy(&all->arena, harms, (m->nlevels + 1u) * sizeof(*harms));
		for (uint32_t i = 0; i <= m->nlevels; i++)
			level_harm_merge(&all->of[v][i], &harms[i]);
	}
}

void other_role_harms_find(struct analysis *a, struct other_role_harms *ret)
{
	*ret = (struct other_role_harms){.of = NULL};
	ret->of = arena_alloc(&ret->arena, (a->model->nservices + 1ul) * sizeof(*ret->of));
	role_choices_analyze_all(a, add_harms_of_choice, ret);
}

void other_role_harms_release(struct other_role_harms *h)
{
	arena_release(&h->arena);
}

/* ---- where they are worse ---- */

struct worse_roles_search {
	struct harm_search listed;
	struct worse_roles *of; /* [nservices]; `failures` is 0 while none is known */
};

/* Keeps the case with the fewest failures, and among those an outage. */
static void offer_worse_roles(struct worse_roles_search *s, struct worse_roles found)
{
	struct worse_roles *known = &s->of[found.service];

	if (!known->failures || found.failures < known->failures ||
	    (found.failures == known->failures && found.stops && !known->stops))
		*known = found;
}

static place_id find_place_of_loss(const struct level_harm *harm)
{
	const bool is_pending = data_amount_compare(
		missing_data_amount(harm->missing, LOSS_FLAGS),
		missing_data_amount(harm->missing, PERMANENT_LOSS_FLAGS));

	return harm->places[is_pending ? PART_PENDING_LOSS : PART_PERMANENT_LOSS];
}

static void compare_harms_of_roles(struct worse_roles_search *s, uint32_t service,
                                   const struct level_harm *others)
{
	struct level_harm listed[MAX_LEVELS + 1];

	find_harms_at_all_levels(&s->listed, service, listed);
	for (uint32_t i = s->listed.a->model->nlevels + 1u; i--;) {
		const struct level_harm *other = &others[i];
		struct worse_roles found = {service, i ? (uint8_t)i : LEVEL_SHARED, .failures = 1};
		const bool loses_more = data_amount_compare(
									missing_data_amount(other->missing, LOSS_FLAGS),
									missing_data_amount(listed[i].missing, LOSS_FLAGS)) < 0;

		found.stops = health_is_outage(other->requests) && !health_is_outage(listed[i].requests);
		found.place = found.stops ? other->places[PART_REQUESTS] : find_place_of_loss(other);
		if ((found.stops || loses_more) && !listed[i].is_incomplete)
			offer_worse_roles(s, found);
	}
}

static void compare_tolerances_of_roles(const struct role_choice *choice, void *context)
{
	struct worse_roles_search *s = context;
	const struct model *m = choice->analysis->model;
	struct tolerance listed, other;

	for (uint32_t v = 0; v < m->nservices; v++) {
		if (!choice->is_affected[v] || s->of[v].failures == 1)
			continue;
		analysis_tolerance_for_clients(s->listed.a, v, &listed);
		analysis_tolerance_for_clients(choice->analysis, v, &other);
		for (uint8_t level = (uint8_t)m->nlevels; level && !other.undecided; level--)
			for (enum target t = 0; t < TARGETS; t++)
				if (other.at[t][level] >= 0 && other.at[t][level] < listed.at[t][level])
					offer_worse_roles(s, (struct worse_roles){v, level, t != TARGET_DATA, NO_PLACE,
					                                          (uint32_t)other.at[t][level] + 1});
	}
}

static int fewest_failures_first(const void *a, const void *b)
{
	const struct worse_roles *x = a, *y = b;

	return order_by(ORDER(x->failures, y->failures), ORDER(y->stops, x->stops));
}

void worse_roles_find(struct analysis *a, uint32_t most, worse_roles_list *ret)
{
	const uint32_t n = a->model->nservices;
	CLEANUP(other_role_harms_release) struct other_role_harms harms;
	struct worse_roles_search s = {{.a = a}, xcalloc(n + 1ul, sizeof(*s.of))};

	other_role_harms_find(a, &harms);
	for (uint32_t v = 0; v < n; v++)
		if (harms.of[v])
			compare_harms_of_roles(&s, v, harms.of[v]);
	if (most > 1)
		role_choices_analyze_all(a, compare_tolerances_of_roles, &s);
	ARRAY_EACH(one, s.of, n)
		if (one->failures && one->failures <= most)
			vec_push(ret, *one);
	vec_sort(ret, fewest_failures_first);
	free(s.of);
}
