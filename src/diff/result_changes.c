/* result_changes - compares the worst failure of each level, for each service */
#include <stdlib.h>

#include "diff/diff_p.h"
#include "engine/harm.h"

unsigned diff_sense_of_part(const struct result_change *c, enum result_part part)
{
	if (result_exceeds(&c->at[DIFF_NEW], &c->at[DIFF_OLD], part))
		return DIFF_WORSE;
	return result_exceeds(&c->at[DIFF_OLD], &c->at[DIFF_NEW], part) ? DIFF_BETTER : 0;
}

struct result_change diff_compare_losses(uint32_t service, struct missing_data before,
                                         struct missing_data now)
{
	struct result_change c = {service, LEVEL_SHARED, .at = {{.missing = before}, {.missing = now}}};

	c.loss_sense = diff_sense_of_part(&c, RESULT_LOSS);
	return c;
}

/* ---- failures ---- */

void diff_rank_pause(struct level_harm *r, duration accepted)
{
	if (duration_exceeds(r->pause, accepted))
		r->requests = health_worse(r->requests, HEALTH_PAUSE);
}

/* An `rto` that only one file has applies to both. Otherwise, the stricter one does. */
duration diff_accepted_pause(const struct diff *d, uint32_t service)
{
	const struct service *old = &diff_model(d, DIFF_OLD)->services[d->services[DIFF_NEW][service]];
	const struct service *new = &diff_model(d, DIFF_NEW)->services[service];
	const duration before = service_accepted_pause(old), now = service_accepted_pause(new);

	if (old->rto.set != new->rto.set)
		return old->rto.set ? before : now;
	return duration_max(before, now) == now ? before : now;
}

/* Returns [service of the new file] the worst of a side's rows. */
static struct service_results *find_worst_rows(struct diff *d, const harm_rows *rows,
                                               enum diff_side side)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	struct service_results *ret = arena_alloc(&d->arena, (m->nservices + 1ul) * sizeof(*ret));
	struct level_harm *unaffected = arena_alloc(&d->arena,
	                                            (m->nlevels + 1ul) * sizeof(*unaffected));

	for (uint32_t v = 0; v < m->nservices; v++)
		ret[v].at = d->is_affected[v] ?
		                arena_alloc(&d->arena, (m->nlevels + 1ul) * sizeof(*unaffected)) :
		                unaffected;
	VEC_EACH(row, rows) {
		if (row->side != side || row->level == LEVEL_PROVIDER)
			continue;
		if (row->level != LEVEL_START)
			level_harm_merge(&ret[row->subject].at[level_index(row->level)], &row->harm->worst);
		ARRAY_EACH(worst, ret[row->subject].at, row->level == LEVEL_START ? m->nlevels + 1u : 0)
			level_harm_merge(worst, &row->harm->worst);
	}
	return ret;
}

void diff_find_worst_failures(struct diff *d)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		d->worst[side] = find_worst_rows(d, &d->harms.services, side);
		d->worst_with_other_roles[side] = find_worst_rows(d, &d->harms.with_other_roles, side);
	}
}

/* Raises both sides of a change to these results, and judges it. */
static void raise_result_change(const struct diff *d, struct result_change *c,
                                const struct service_results *const results[DIFF_SIDES])
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		level_harm_merge(&c->at[side], &results[side][c->service].at[level_index(c->level)]);
		diff_rank_pause(&c->at[side], diff_accepted_pause(d, c->service));
	}
	c->requests_sense = diff_sense_of_part(c, RESULT_REQUESTS);
	c->loss_sense = diff_sense_of_part(c, RESULT_LOSS);
}

/* The worst choice of roles is only listed where it says something else than the listed one. */
static void compare_failures(struct diff *d, uint32_t service, uint8_t level)
{
	struct result_change listed = {service, level, .failing = {NO_MATCH, NO_MATCH}};

	raise_result_change(d, &listed, d->worst);
	struct result_change any = listed;

	raise_result_change(d, &any, d->worst_with_other_roles);
	any.requests_sense &= ~listed.requests_sense;
	any.loss_sense &= ~listed.loss_sense;
	if (listed.requests_sense || listed.loss_sense)
		vec_push(&d->results[ON_FAILURE], listed);
	if (any.requests_sense || any.loss_sense)
		vec_push(&d->results[ON_OTHER_ROLES], any);
}

/* Gives each change the first of the failures in `rows` that has its new result. */
static void find_failing_places(const struct diff *d, const harm_rows *rows, result_changes *all)
{
	VEC_EACH(row, rows) {
		const struct result_change *found = diff_result_at(all, row->subject, row->level);
		struct level_harm own = row->harm->worst;

		if (!found || row->side != DIFF_NEW)
			continue;
		diff_rank_pause(&own, diff_accepted_pause(d, row->subject));
		for (enum result_part p = RESULT_REQUESTS; p <= RESULT_LOSS; p++)
			if (found->failing[p] == NO_MATCH && !result_exceeds(&found->at[DIFF_NEW], &own, p))
				all->at[found - all->at].failing[p] = row->place;
	}
}

void diff_find_results(struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);

	for (uint32_t v = 0; v < new->nservices; v++) {
		if (!d->is_affected[v])
			continue;
		for (uint8_t level = 1; level <= new->nlevels; level++)
			if (d->old_level[level])
				compare_failures(d, v, level);
		if (old->nshared || new->nshared)
			compare_failures(d, v, LEVEL_SHARED);
	}
	find_failing_places(d, &d->harms.services, &d->results[ON_FAILURE]);
	find_failing_places(d, &d->harms.with_other_roles, &d->results[ON_OTHER_ROLES]);
}

/* ---- looking up a change ---- */

static int by_service_and_level(const void *a, const void *b)
{
	const struct result_change *x = a, *y = b;

	return order_by(ORDER(x->service, y->service), ORDER(x->level, y->level));
}

const struct result_change *diff_result_at(const result_changes *all, uint32_t service,
                                           uint8_t level)
{
	const struct result_change key = {.service = service, .level = level};

	return all->len ? bsearch(&key, all->at, all->len, sizeof(key), by_service_and_level) : NULL;
}

unsigned diff_senses_at(const result_changes *all, uint32_t service, uint8_t level)
{
	const struct result_change *c = diff_result_at(all, service, level);

	return c ? c->requests_sense | c->loss_sense : 0;
}
