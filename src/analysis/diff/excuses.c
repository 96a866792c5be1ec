/* excuses - drops the changes that somebody else answers for, or that are reported elsewhere */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "base/extent.h"
#include "model/names.h"

/* ---- downgrades that were accepted before ---- */

/* Returns whether a comparison would have noticed a change of a service at a level. */
static bool has_compared(const struct diff *d, uint32_t service, uint8_t level)
{
	return d->is_compared[service] && (level == LEVEL_SHARED || d->old_level[level]);
}

/* Returns `senses`, with DIFF_WORSE only if the senses since the accepted version have it, too. */
static uint8_t keep_if_worse(unsigned senses, unsigned since)
{
	return (uint8_t)(since & DIFF_WORSE ? senses : senses & ~(unsigned)DIFF_WORSE);
}

static void excuse_results(result_changes *own, const struct diff *accepted,
                           const result_changes *since)
{
	VEC_EACH(c, own) {
		const struct result_change *same = diff_result_at(since, c->service, c->level);

		if (!has_compared(accepted, c->service, c->level))
			continue;
		c->requests_sense = keep_if_worse(c->requests_sense, same ? same->requests_sense : 0);
		c->loss_sense = keep_if_worse(c->loss_sense, same ? same->loss_sense : 0);
	}
	VEC_KEEP(c, own, c->requests_sense || c->loss_sense);
}

static bool has_lower_tolerance(const struct diff *d, const struct tolerance_change *like,
                                enum target t)
{
	const struct tolerance_changes changes = diff_tolerances_of(d, like->service);

	VEC_EACH(c, &changes)
		if (c->level == like->level && diff_sense_of_tolerance(c, t) == DIFF_WORSE)
			return true;
	return !has_compared(d, like->service, like->level);
}

static void excuse_tolerances(struct diff *d, const struct diff *accepted)
{
	VEC_EACH(c, &d->tolerances)
		for (enum target t = 0; t < TARGETS; t++)
			if (diff_sense_of_tolerance(c, t) == DIFF_WORSE && !has_lower_tolerance(accepted, c, t))
				c->at[DIFF_OLD][t] = c->at[DIFF_NEW][t];
}

static void excuse_shards(struct diff *d, const struct diff *accepted)
{
	for (uint32_t i = 0; i < diff_model(d, DIFF_NEW)->nshards; i++) {
		if (accepted->shards[DIFF_NEW][i] == NO_MATCH)
			continue;
		d->shard_senses[i] = keep_if_worse(d->shard_senses[i], accepted->shard_senses[i]);
		d->shared_senses[i] = keep_if_worse(d->shared_senses[i], accepted->shared_senses[i]);
		d->copies[i].sense = keep_if_worse(d->copies[i].sense, accepted->copies[i].sense);
	}
}

/* A count that was 0, or that breaks no tie, isn't listed: then the service is worse otherwise. */
static bool may_break_more(const struct diff *d, const struct breakage_change *like)
{
	return !has_compared(d, like->service, like->level) ||
	       (d->is_edited[like->service] && d->service_senses[like->service] & DIFF_WORSE);
}

static void excuse_findings(struct diff *d, const struct diff *accepted)
{
	const struct diag *all = d->files[DIFF_NEW].findings->all.at;
	CLEANUP(free_pointer)
	bool *stays = xcalloc(d->files[DIFF_NEW].findings->all.len + 1, sizeof(bool));

	VEC_EACH(f, &accepted->own_findings[DIFF_NEW])
		stays[*f - all] = true;
	VEC_EACH(c, &accepted->extents[DIFF_NEW])
		stays[c->finding - all] = true;
	VEC_KEEP(f, &d->own_findings[DIFF_NEW], stays[*f - all]);
	VEC_KEEP(c, &d->extents[DIFF_NEW], stays[c->finding - all]);
}

static bool may_be_relaxed(const struct diff *d, const struct setting_change *like)
{
	const uint32_t service = diff_service_named(d, like->service);

	VEC_EACH(c, &d->requirements)
		if (c->sense == DIFF_WORSE && !strcmp(c->service, like->service) &&
		    !strcmp(c->what, like->what))
			return true;
	return service != NO_SERVICE && !d->is_compared[service];
}

void diff_excuse(struct diff *d, const struct diff *accepted)
{
	if (work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis)))
		return;
	excuse_results(&d->results, accepted, &accepted->results);
	excuse_results(&d->partitions, accepted, &accepted->partitions);
	excuse_tolerances(d, accepted);
	excuse_shards(d, accepted);
	excuse_findings(d, accepted);
	VEC_KEEP(c, &d->breakages, c->sense != DIFF_WORSE || may_break_more(accepted, c));
	VEC_KEEP(c, &d->requirements, c->sense != DIFF_WORSE || may_be_relaxed(accepted, c));
	diff_judge(d);
}

/* ---- what is reported elsewhere ---- */

/* `service` is one of that side, or NO_SERVICE for the whole file. */
static bool is_kept_on_side(const struct diff *d, const struct diff_omissions *o,
                            enum diff_side side, uint32_t service)
{
	if (service == NO_SERVICE)
		return !o->has_rest;
	service = service_owner(diff_model(d, side), service);
	if (side == DIFF_OLD && d->services[side][service] != NO_MATCH)
		return !o->services[DIFF_NEW][d->services[side][service]];
	return !o->services[side][service];
}

static bool is_kept(const struct diff *d, const struct diff_omissions *o, uint32_t service)
{
	return is_kept_on_side(d, o, DIFF_NEW, service);
}

static bool is_kept_finding(const struct diff *d, const struct diff_omissions *o,
                            enum diff_side side, const struct diag *f)
{
	const uint32_t service = f->service ? service_named(diff_model(d, side), f->service,
	                                                    strlen(f->service)) :
	                                      NO_SERVICE;

	return is_kept_on_side(d, o, side, service);
}

static void leave_out_on_side(struct diff *d, const struct diff_omissions *o, enum diff_side side)
{
	for (uint32_t v = 0; v < diff_model(d, side)->nservices; v++) {
		if (is_kept_on_side(d, o, side, v))
			continue;
		d->shards_only[side][v] = 0;
		vec_clear(&d->failures); /* which count its shards */
	}
	VEC_KEEP(f, &d->findings[side], is_kept_finding(d, o, side, *f));
	VEC_KEEP(f, &d->own_findings[side], is_kept_finding(d, o, side, *f));
	VEC_KEEP(c, &d->extents[side], is_kept_finding(d, o, side, c->finding));
}

static void leave_out_shards(struct diff *d, const struct diff_omissions *o)
{
	const struct model *m = diff_model(d, DIFF_NEW);

	for (uint32_t v = 0; v < m->nservices; v++) {
		const struct service *sv = &m->services[v];

		if (is_kept(d, o, v))
			continue;
		d->is_compared[v] = false;
		memset(&d->shard_senses[sv->first_shard], 0, sv->nshards);
		memset(&d->shared_senses[sv->first_shard], 0, sv->nshards);
		memset(&d->copies[sv->first_shard], 0, sv->nshards * sizeof(*d->copies));
	}
	VEC_KEEP(c, &d->moves, is_kept(d, o, model_service_of(m, c->shard)));
	VEC_KEEP(c, &d->shard_renames, is_kept(d, o, model_service_of(m, c->at[DIFF_NEW])));
}

static void leave_out_topology(struct diff *d)
{
	vec_clear(&d->renames);
	vec_clear(&d->domains_only[DIFF_OLD]);
	vec_clear(&d->domains_only[DIFF_NEW]);
	VEC_KEEP(c, &d->parameters, *c->service);
}

void diff_leave_out(struct diff *d, const struct diff_omissions *o)
{
	leave_out_on_side(d, o, DIFF_OLD);
	leave_out_on_side(d, o, DIFF_NEW);
	leave_out_shards(d, o);
	if (o->has_topology)
		leave_out_topology(d);
	VEC_KEEP(c, &d->results, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->partitions, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->breakages, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->tolerances, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->service_renames, is_kept(d, o, c->at[DIFF_NEW]));
	VEC_KEEP(c, &d->requirements, is_kept(d, o, diff_service_named(d, c->service)));
	VEC_KEEP(c, &d->parameters, is_kept(d, o, diff_service_named(d, c->service)));
	diff_index_tolerances(d);
	diff_judge(d);
}
