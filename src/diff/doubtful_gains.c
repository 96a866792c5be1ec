/* doubtful_gains - withdraws the improvements that rest on an unknown or on a changed claim */
#include "analysis/survive/survive.h"
#include "analysis/unknowns/uncertain_requirements.h"
#include "analysis/vague_places.h"
#include "diff/diff_p.h"

struct gain_review {
	struct diff *d;
	const struct model *m;     /* of the new file */
	bool *has_gain;            /* [service] */
	struct level_set *doubted; /* [service] the levels at which its gains don't count */
};

/* Returns whether any service has a gain. */
static bool find_services_with_gains(const struct gain_review *r, const aspects *all)
{
	VEC_EACH(a, all)
		r->has_gain[a->service] |= *a->sense == DIFF_BETTER;
	return memchr(r->has_gain, true, r->m->nservices);
}

/* ---- vague places ---- */

static uint64_t measure_vagueness(struct analysis *a, uint32_t service, uint8_t level)
{
	const struct service *sv = &engine_model(analysis_engine(a))->services[service];
	uint64_t sum = 0;

	if (!level || !service_may_have_vague_places(a, service))
		return 0;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct vague_class *v = vague_class_of(a, shard, level);

		sum += v ? MAX(v->nvague, 1u) : 0;
	}
	return sum;
}

static bool has_become_vaguer(const struct diff *d, uint32_t service, uint8_t level)
{
	const uint32_t old = d->services[DIFF_NEW][service];
	const uint8_t old_level = level == LEVEL_SHARED ? level : d->old_level[level];

	return old != NO_MATCH && measure_vagueness(d->files[DIFF_NEW].analysis, service, level) >
	                              measure_vagueness(d->files[DIFF_OLD].analysis, old, old_level);
}

static void doubt_vaguer_services(const struct gain_review *r, uint8_t level)
{
	CLEANUP(free_pointer) bool *is_vaguer = xcalloc(r->m->nservices + 1ul, sizeof(*is_vaguer));

	for (uint32_t v = 0; v < r->m->nservices; v++)
		is_vaguer[v] = has_become_vaguer(r->d, v, level);
	services_mark_dependents(r->m, is_vaguer);
	for (uint32_t v = 0; v < r->m->nservices; v++) {
		r->doubted[v].has[level_index(level)] |= is_vaguer[v];
		r->d->is_more_doubtful[v] |= is_vaguer[v];
	}
}

/* ---- changed claims ---- */

/* Takes all gains from the services with a changed claim, and from those that need them. */
static void doubt_claimed_gains(const struct gain_review *r)
{
	CLEANUP(free_pointer) bool *rests_on_claim = diff_find_claimants(r->d);

	for (uint32_t v = 0; v < r->m->nservices; v++) {
		if (!rests_on_claim[v])
			continue;
		memset(r->doubted[v].has, true, sizeof(r->doubted[v].has));
		r->d->is_more_doubtful[v] = true;
		diff_withdraw_from_shards(r->d, v, DIFF_BETTER);
	}
	VEC_EACH(c, &r->d->tolerances)
		for (enum target t = 0; t < TARGETS && rests_on_claim[c->service]; t++)
			c->senses[t] &= ~(unsigned)DIFF_BETTER;
}

/* ---- other unknowns ---- */

static bool is_new_unknown(const struct diff *d, const struct unknown *u)
{
	const uint32_t old = d->services[DIFF_NEW][u->service];

	if (old == NO_MATCH)
		return true;
	UNKNOWNS_EACH(known, diff_model(d, DIFF_OLD), old)
	if (unknown_is_open(known) && !strcmp(known->id, u->id))
		return false;
	return true;
}

/*
 * Lowers the gains of a tolerance to what holds under an unknown, too. One that the old file has as
 * well only counts if it leaves no tolerance at all.
 */
static void limit_gain(const struct gain_review *r, struct tolerance_change *c,
                       const struct unknown *u, const struct tolerance *then)
{
	for (enum target t = 0; t < TARGETS; t++) {
		const int32_t sure = then->at[t][c->level];

		if (diff_sense_of_tolerance(c, t) != DIFF_BETTER || sure >= c->at[DIFF_NEW][t])
			continue;
		if (sure > 0 && !is_new_unknown(r->d, u))
			continue;
		c->at[DIFF_NEW][t] = MAX(sure, c->at[DIFF_OLD][t]);
		if (sure <= c->at[DIFF_OLD][t]) {
			c->senses[t] = 0;
			diff_withdraw_from_shards(r->d, c->service, DIFF_BETTER); /* which are as stated */
		}
		r->doubted[c->service].has[c->level] |= sure < 1;
		/* a shared domain has no tolerance of its own, and can take the same machines */
		r->doubted[c->service].has[level_index(LEVEL_SHARED)] |= sure < 1;
		r->d->is_more_doubtful[c->service] = true;
	}
}

static void limit_gains_under(const struct interpreted_analysis *under, void *review)
{
	const struct gain_review *r = review;

	VEC_EACH(c, &r->d->tolerances) {
		struct tolerance then;

		if (!under->behind[c->service])
			continue;
		analysis_tolerance_at_level(under->read, c->service, c->level, &then);
		if (!then.undecided)
			limit_gain(r, c, under->behind[c->service], &then);
	}
}

/* ---- withdrawing ---- */

static bool is_about_doubtful_service(const struct diff *d, const struct diag *old_finding)
{
	const uint32_t service = diff_service_of_finding(d, DIFF_OLD, old_finding);

	return service != NO_SERVICE && d->is_more_doubtful[service];
}

void diff_withdraw_doubtful_findings(struct diff *d)
{
	VEC_EACH(doubt, &d->doubts[DIFF_NEW]) {
		const uint32_t service = diff_service_of_finding(d, DIFF_NEW, *doubt);

		if (service != NO_SERVICE)
			d->is_more_doubtful[service] = true;
	}
	VEC_KEEP(c, &d->breakages, c->sense != DIFF_BETTER || !d->is_more_doubtful[c->service]);
	VEC_KEEP(c, &d->harm_changes, c->sense != DIFF_BETTER || !d->is_more_doubtful[c->service]);
	VEC_KEEP(c, &d->extents[DIFF_OLD], !is_about_doubtful_service(d, c->finding));
}

void diff_withdraw_doubtful_gains(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	struct gain_review r = {d, m, arena_alloc(&d->arena, m->nservices + 1ul),
	                        arena_alloc(&d->arena, (m->nservices + 1ul) * sizeof(*r.doubted))};
	CLEANUP(vec_release) aspects all = {0};

	if (!m->nunknowns && !d->claims.len)
		return;
	for (uint8_t level = 1; level <= m->nlevels; level++)
		doubt_vaguer_services(&r, level);
	doubt_vaguer_services(&r, LEVEL_SHARED);
	doubt_claimed_gains(&r);
	diff_list_aspects(d, &all);
	if (!d->files[DIFF_NEW].skips_gains && find_services_with_gains(&r, &all))
		unknowns_analyze(d->files[DIFF_NEW].analysis, r.has_gain, limit_gains_under, &r);
	VEC_EACH(a, &all)
		if (a->kind != OF_TOLERANCE && r.doubted[a->service].has[level_index(a->level)])
			*a->sense &= ~(unsigned)DIFF_BETTER;
}
