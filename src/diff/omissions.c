/* omissions - drops the changes that another comparison reports */
#include <string.h>

#include "diff/diff_p.h"
#include "model/names.h"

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
	VEC_KEEP(f, &d->doubts[side], is_kept_finding(d, o, side, *f));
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
	}
	VEC_KEEP(c, &d->moves, is_kept(d, o, model_service_of(m, c->shard)));
	VEC_KEEP(c, &d->shard_renames, is_kept(d, o, model_service_of(m, c->at[DIFF_NEW])));
}

static void leave_out_topology(struct diff *d)
{
	vec_clear(&d->renames);
	vec_clear(&d->own_shared[DIFF_OLD]);
	vec_clear(&d->domains_only[DIFF_OLD]);
	vec_clear(&d->domains_only[DIFF_NEW]);
	VEC_KEEP(c, &d->parameters, *c->service);
}

void diff_leave_out(struct diff *d, const struct diff_omissions *o)
{
	CLEANUP(vec_release) aspects all = {0};

	leave_out_on_side(d, o, DIFF_OLD);
	leave_out_on_side(d, o, DIFF_NEW);
	leave_out_shards(d, o);
	if (o->has_topology)
		leave_out_topology(d);
	diff_list_aspects(d, &all);
	VEC_EACH(a, &all)
		*a->sense = is_kept(d, o, a->service) ? *a->sense : 0;
	VEC_KEEP(c, &d->claims, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->applied, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->excused_shared, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->enough, is_kept(d, o, c->service));
	VEC_KEEP(c, &d->service_renames, is_kept(d, o, c->at[DIFF_NEW]));
	VEC_KEEP(c, &d->requirements, is_kept(d, o, diff_service_named(d, c->service)));
	VEC_KEEP(c, &d->parameters, is_kept(d, o, diff_service_named(d, c->service)));
	diff_judge(d);
}
