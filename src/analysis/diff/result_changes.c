/* result_changes - compares what each of the design events does to each service */
#include <stdlib.h>

#include "analysis/diff/diff_p.h"
#include "engine/harm.h"

static unsigned sense_of_part(const struct result_change *c, enum result_part part)
{
	if (result_exceeds(&c->at[DIFF_NEW], &c->at[DIFF_OLD], part))
		return DIFF_WORSE;
	return result_exceeds(&c->at[DIFF_OLD], &c->at[DIFF_NEW], part) ? DIFF_BETTER : 0;
}

struct result_change diff_compare_losses(uint32_t service, struct missing_data before,
                                         struct missing_data now)
{
	struct result_change c = {service, LEVEL_SHARED, .at = {{.missing = before}, {.missing = now}}};

	c.loss_sense = sense_of_part(&c, RESULT_LOSS);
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

static const struct level_harm *worst_failure_on(const struct diff *d, enum diff_side side,
                                                 const struct result_change *c)
{
	return diff_result_on_side(d, side, d->worst[side], c->service, c->level);
}

/* Raises both sides of a change to these results, and judges it. */
static void raise_result_change(const struct diff *d, struct result_change *c,
                                const struct service_results *const results[DIFF_SIDES])
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		level_harm_merge(&c->at[side],
		                 diff_result_on_side(d, side, results[side], c->service, c->level));
		diff_rank_pause(&c->at[side], diff_accepted_pause(d, c->service));
	}
	c->requests_sense = sense_of_part(c, RESULT_REQUESTS);
	c->loss_sense = sense_of_part(c, RESULT_LOSS);
}

/* The worst choice of roles is only listed where it says something else than the listed one. */
static void compare_failures(struct diff *d, uint32_t service, uint8_t level)
{
	struct result_change listed = {.service = service, .level = level};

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

const bool *diff_marks_on_side(struct diff *d, enum diff_side side, const bool *marks)
{
	const uint32_t nnew = model_count_own_services(diff_model(d, DIFF_NEW));
	bool *ret = arena_alloc(&d->arena, diff_model(d, side)->nservices + 1ul);

	for (uint32_t v = 0; v < nnew; v++)
		if (marks[v] && d->is_compared[v])
			ret[diff_service_number(d, side, v)] = true;
	return ret;
}

/* Other roles are only tried for the `affected` services of the new file. */
static void find_results_on_side(struct diff *d, enum diff_side side, const bool *affected)
{
	const uint32_t n = diff_model(d, side)->nservices;
	const struct result_query listed = {ON_FAILURE,
	                                    .only = diff_marks_on_side(d, side, d->is_compared)};
	const struct result_query others = {ON_OTHER_ROLES, diff_marks_on_side(d, side, affected),
	                                    .ret_has_untried = arena_alloc(&d->arena, n + 1ul)};

	d->worst[side] = worst_results_find(d->files[side].analysis, listed, &d->arena);
	d->worst_with_other_roles[side] = worst_results_find(d->files[side].analysis, others,
	                                                     &d->arena);
	ARRAY_EACH(has_untried, others.ret_has_untried, n)
		d->undecided |= *has_untried;
}

void diff_find_results(struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	const uint32_t nold = model_count_own_services(old);
	bool *affected = arena_copy(&d->arena, d->is_edited, new->nservices + 1ul);

	services_mark_dependents(new, affected);
	find_results_on_side(d, DIFF_OLD, affected);
	find_results_on_side(d, DIFF_NEW, affected);
	if (work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis))) {
		d->undecided = true;
		return;
	}
	for (uint32_t v = 0, n = model_count_own_services(new); v < n; v++) {
		if (!d->is_compared[v] || d->services[DIFF_NEW][v] >= nold)
			continue;
		for (uint8_t level = 1; level <= new->nlevels; level++)
			if (d->old_level[level])
				compare_failures(d, v, level);
		if (old->nshared || new->nshared)
			compare_failures(d, v, LEVEL_SHARED);
		diff_compare_recoveries(d, v);
	}
}

/* ---- partitions ---- */

/*
 * Judges one part of a change. A partition that does no more harm than a failure is no news. Harm
 * that takes the place of an unreachable service is a trade, and so neither worse nor better:
 * whoever spreads replicas or automates a failover makes it.
 */
static unsigned sense_of_partition(const struct diff *d, const struct result_change *c,
                                   enum result_part part)
{
	const unsigned sense = sense_of_part(c, part);
	const enum diff_side worse = sense == DIFF_WORSE ? DIFF_NEW : DIFF_OLD;
	const struct level_harm *milder = &c->at[!worse];
	const bool stops = health_is_outage(milder->requests) && milder->requests != HEALTH_SPLIT_BRAIN;

	if (!sense || !result_exceeds(&c->at[worse], worst_failure_on(d, worse, c), part))
		return 0;
	return milder->is_cut_off || (part == RESULT_LOSS && stops) ? DIFF_CHANGED : sense;
}

static void add_partition_change(struct diff *d, struct result_change c)
{
	const enum health worst = health_worse(c.at[DIFF_OLD].requests, c.at[DIFF_NEW].requests);

	c.requests_sense = sense_of_partition(d, &c, RESULT_REQUESTS);
	if (!c.requests_sense || worst != HEALTH_SPLIT_BRAIN) /* which implies its lost writes */
		c.loss_sense = sense_of_partition(d, &c, RESULT_LOSS);
	if (c.requests_sense || c.loss_sense)
		vec_push(&d->results[ON_PARTITION], c);
}

static void merge_partition(struct result_change *c, const struct compared_event *e)
{
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct level_harm *own = &e->at[side], *known = &c->at[side];
		const enum result_part part = own->requests == known->requests ? RESULT_LOSS :
		                                                                 RESULT_REQUESTS;

		if (result_exceeds(own, known, part))
			c->place[side] = e->place[side];
		level_harm_merge(&c->at[side], own);
	}
}

void diff_find_partitions(struct diff *d)
{
	const struct compared_event *all = d->tried_partitions.at;

	for (size_t i = 0, n = d->tried_partitions.len; i < n;) {
		struct result_change c = {all[i].service, all[i].level, .place = {NO_MATCH, NO_MATCH}};

		for (; i < n && all[i].service == c.service && all[i].level == c.level; i++)
			merge_partition(&c, &all[i]);
		add_partition_change(d, c);
	}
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
