/*
 * spare_tolerance - finds the services that may survive fewer failures at once than before
 *
 * A stateless one may shrink to what its `survive` asks for, or until it survives two failures: its
 * instances come and go with the load, and it has no data to lose. Any other may pay for a fix with
 * tolerance that nobody has asked for. The same goes for the services that need them.
 */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "analysis/fault.h"
#include "analysis/survive/survive.h"
#include "base/text.h"

enum { AMPLE_TOLERANCE = 2 };

/* ---- a lower tolerance ---- */

/* Returns whether a target survives fewer failures than before, and fewer than `least`. */
static bool falls_below(const struct tolerance_change *c, int32_t least)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (c->at[DIFF_NEW][t] < least && c->at[DIFF_NEW][t] < c->at[DIFF_OLD][t])
			return true;
	return false;
}

static bool shard_falls_below(const struct diff *d, uint32_t shard, int32_t least)
{
	struct analysis *old = d->files[DIFF_OLD].analysis, *new = d->files[DIFF_NEW].analysis;
	const uint32_t service = model_service_of(diff_model(d, DIFF_NEW), shard);
	struct tolerance before, now;

	placement_class_tolerance(old, analysis_class_of(old, d->shards[DIFF_NEW][shard]), &before);
	placement_class_tolerance(new, analysis_class_of(new, shard), &now);
	for (uint8_t level = 1; level <= diff_model(d, DIFF_NEW)->nlevels; level++) {
		struct tolerance_change c = {.service = service, .level = level};

		if (diff_compare_at_level(d, &before, &now, &c) && falls_below(&c, least) &&
		    !diff_were_instances_idle(d, shard, &c))
			return true;
	}
	return false;
}

/* ---- stateless services ---- */

static bool meets_requirement(struct analysis *a, uint32_t service,
                              const struct survive_requirement *requirement)
{
	CLASSES_EACH(i, a, service) {
		struct survival s;

		analysis_survive(a, i, requirement, &s);
		if (s.undecided || !s.holds[TARGET_WRITES] || !s.holds[TARGET_READS])
			return false;
	}
	return requirement->targets[TARGET_WRITES] || requirement->targets[TARGET_READS];
}

static bool meets_survive(const struct diff *d, uint32_t service)
{
	const struct service *sv = diff_service_on(d, DIFF_NEW, service);

	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		if (!meets_requirement(d->files[DIFF_NEW].analysis, service, requirement))
			return false;
	return sv->nsurvive > 0;
}

static bool keeps_ample_tolerance(const struct diff *d, uint32_t service)
{
	const struct service *sv = diff_service_on(d, DIFF_NEW, service);
	const struct tolerance_changes changes = diff_tolerances_of(d, service);

	VEC_EACH(c, &changes)
		if (falls_below(c, AMPLE_TOLERANCE))
			return false;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (d->shard_senses[shard] & DIFF_WORSE && shard_falls_below(d, shard, AMPLE_TOLERANCE))
			return false;
	return true;
}

static bool may_shrink(const struct diff *d, uint32_t service)
{
	const struct service *now = diff_service_on(d, DIFF_NEW, service);

	if (diff_service_on(d, DIFF_OLD, service)->sem.min_fragments || now->sem.min_fragments ||
	    now->sem.has_leader)
		return false;
	return meets_survive(d, service) || keeps_ample_tolerance(d, service);
}

/* ---- fixes ---- */

static bool is_only_hidden(const struct diff *d, const struct diag *old)
{
	const struct diag_list *hidden = d->files[DIFF_NEW].suppressed;
	const uint32_t service = diff_service_of_finding(d, DIFF_OLD, old);

	for (size_t i = 0; hidden && i < hidden->all.len; i++)
		if (!strcmp(hidden->all.at[i]->code, old->code) &&
		    diff_service_named(d, hidden->all.at[i]->service) == service)
			return true;
	return false;
}

/* `service` is one of the new file, NO_SERVICE or NO_MATCH. */
static void set_for_owner(const struct diff *d, uint32_t service, bool value, bool *ret)
{
	if (service < diff_model(d, DIFF_NEW)->nservices)
		ret[service_owner(diff_model(d, DIFF_NEW), service)] = value;
}

/* Marks the services whose finding is gone, and the dependencies that had caused it. */
static void mark_resolved(const struct diff *d, bool *ret)
{
	VEC_EACH(type, &d->finding_types[DIFF_OLD]) {
		const struct diag *f = type->first;

		if (is_only_hidden(d, f))
			continue;
		set_for_owner(d, diff_service_of_finding(d, DIFF_OLD, f), true, ret);
		for (uint32_t i = 0; f->fault && i < f->fault->ncauses; i++)
			set_for_owner(d, d->services[DIFF_OLD][f->fault->causes[i].service], true, ret);
	}
}

/* Unmarks the services that miss their `survive`. `findings` can be NULL. */
static void unmark_missed(const struct diff *d, const struct diag_list *findings, bool *ret)
{
	for (size_t i = 0; findings && i < findings->all.len; i++)
		if (text_is_any_of(findings->all.at[i]->code, "FL201", "FL202", "FL203", "FL204"))
			set_for_owner(d, diff_service_named(d, findings->all.at[i]->service), false, ret);
}

/* Copies and in-sync replicas beyond the second only protect writes from several failures. */
static bool gives_up_spare_copies(const struct setting_change *c)
{
	return c->sense == DIFF_WORSE && (c->in_sync >= 2 || c->measure == MEASURES_TOTAL_LOSS);
}

/* Marks the services that have lost a finding, meet their `survive`, and are no worse otherwise. */
static void mark_fixed_services(struct diff *d, bool *ret)
{
	diff_count_finding_types(d);
	mark_resolved(d, ret);
	unmark_missed(d, d->files[DIFF_NEW].findings, ret);
	unmark_missed(d, d->files[DIFF_NEW].suppressed, ret);
	ARRAY_EACH(results, d->results, DESIGN_EVENTS)
		VEC_EACH(c, results)
			ret[c->service] &= !((c->requests_sense | c->loss_sense) & DIFF_WORSE);
	VEC_EACH(c, &d->requirements)
		if (c->sense == DIFF_WORSE && !gives_up_spare_copies(c))
			set_for_owner(d, diff_service_named(d, c->service), false, ret);
}

/* ---- both ---- */

/* Marks the services that need a marked one, and aren't edited themselves. */
static void mark_dependents(const struct diff *d, bool *has_spare)
{
	const struct model *m = diff_model(d, DIFF_NEW);

	for (bool has_grown = true; has_grown;) {
		has_grown = false;
		for (uint32_t v = 0; v < m->nservices; v++)
			ARRAY_EACH(need, m->services[v].needs, m->services[v].nneeds)
				if (has_spare[need->service] && !has_spare[v] && !d->is_edited[v])
					has_grown = has_spare[v] = true;
	}
}

void diff_find_spare_tolerance(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *has_spare = xcalloc(m->nservices + 1ul, sizeof(*has_spare));

	mark_fixed_services(d, has_spare);
	for (uint32_t v = 0; v < m->nservices; v++)
		if (m->services[v].implied) /* these come after their owners */
			has_spare[v] = has_spare[service_owner(m, v)];
		else
			has_spare[v] = d->is_compared[v] && d->is_edited[v] &&
			               (has_spare[v] || may_shrink(d, v));
	mark_dependents(d, has_spare);
	VEC_KEEP(c, &d->requirements,
	         !gives_up_spare_copies(c) || !has_spare[diff_service_named(d, c->service)]);
	VEC_EACH(c, &d->tolerances)
		c->is_spare = has_spare[c->service] && !falls_below(c, 1);
	for (uint32_t v = 0; v < m->nservices; v++)
		for (uint32_t i = 0; has_spare[v] && i < m->services[v].nshards; i++) {
			const uint32_t shard = m->services[v].first_shard + i;

			if (d->shard_senses[shard] & DIFF_WORSE && !shard_falls_below(d, shard, 1))
				d->shard_senses[shard] &= (uint8_t)~DIFF_WORSE;
		}
}
