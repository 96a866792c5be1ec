/* limit_changes - compares `rpo` and `rto`, failure by failure if one of them is a mapping */
#include "analysis/survive/manual_recovery.h"
#include "analysis/survive/needs.h"
#include "analysis/survive/survive.h"
#include "diff/diff_p.h"
#include "model/objectives.h"

#define NO_LIMIT INT64_MAX

/* One key of one service. */
struct compared_limit {
	struct diff *d;
	uint32_t service; /* in the new file */
	const struct service *old, *new;
	bool is_rpo;
};

/* ---- what a limit allows ---- */

const char *diff_time_words(struct diff *d, duration time)
{
	char text[32];

	return time == DURATION_NONE ? "unknown" : arena_strdup(&d->arena, duration_text(time, text));
}

/* Returns whether a requirement of the new file is only met because its `rto` allows a person. */
static bool newly_needs_person(struct diff *d, uint32_t service,
                               const struct survive_requirement *old,
                               const struct survive_requirement *new)
{
	struct manual_recovery longest = {0};

	if (!old->targets[TARGET_WRITES] || old->by_hand_within || !new->by_hand_within)
		return false;
	analysis_find_manual_recovery(d->files[DIFF_NEW].analysis, service, new, &longest, NULL);
	return longest.is_needed;
}

/* Returns whether its `rpo` allows a loss that happens, and that the old file didn't allow. */
static bool newly_allows_loss(struct diff *d, uint32_t service,
                              const struct survive_requirement *old,
                              const struct survive_requirement *new)
{
	const duration allowed = survive_accepts_loss(diff_model(d, DIFF_OLD),
	                                              d->services[DIFF_NEW][service], old);
	duration loss;

	if (!old->targets[TARGET_DATA] || old->rpo_allows_loss || !new->rpo_allows_loss ||
	    !duration_exceeds(new->rpo.limit, allowed))
		return false;
	return !analysis_longest_time(d->files[DIFF_NEW].analysis, service, new, true, &loss) ||
	       duration_exceeds(loss, allowed);
}

/* Returns whether the limit for a new requirement allows what an old one forbids. */
static bool allows_old_miss(const struct compared_limit *x, const struct survive_requirement *old,
                            const struct survive_requirement *new)
{
	return diff_failure_includes(x->d, DIFF_OLD, old, new) &&
	       (x->is_rpo ? newly_allows_loss : newly_needs_person)(x->d, x->service, old, new);
}

/* ---- changes ---- */

static const char *limit_words(struct diff *d, duration limit, const char *failure)
{
	if (limit == NO_LIMIT)
		return NULL;
	const char *time = diff_time_words(d, limit);

	return failure ? arena_printf(&d->arena, "%s for %s", time, failure) : time;
}

/* `failure` is NULL for all of them. */
static void add_limit_change(const struct compared_limit *x, const duration limits[DIFF_SIDES],
                             const char *failure, bool is_looser)
{
	struct diff *d = x->d;
	struct setting_change c = {
		.service = diff_name_in(diff_model(d, DIFF_NEW), x->new->name),
		.what = x->is_rpo ? "rpo" : "rto",
		.at = {limit_words(d, limits[DIFF_OLD], failure),
	           limit_words(d, limits[DIFF_NEW], failure)},
		.sense = is_looser ? DIFF_WORSE :
	                         diff_sense_of_more(limits[DIFF_OLD], limits[DIFF_NEW], DIFF_WORSE),
	};

	if (is_looser)
		c.at[DIFF_NEW] = arena_printf(&d->arena, "%s (now allows %s)", c.at[DIFF_NEW],
		                              x->is_rpo ? "a loss" : "recovery by hand");
	if (is_looser || limits[DIFF_OLD] != limits[DIFF_NEW])
		vec_push(&d->requirements, c);
}

static duration limit_or_none(const struct time_requirement *limit)
{
	return limit->set ? limit->limit : NO_LIMIT;
}

static void compare_single_limits(const struct compared_limit *x)
{
	const duration limits[DIFF_SIDES] = {limit_or_none(service_limit(x->old, x->is_rpo)),
	                                     limit_or_none(service_limit(x->new, x->is_rpo))};
	bool is_looser = false;

	ARRAY_EACH(old, x->old->survive, x->old->nsurvive)
		ARRAY_EACH(new, x->new->survive, x->new->nsurvive)
			is_looser = is_looser || allows_old_miss(x, old, new);
	add_limit_change(x, limits, NULL, is_looser);
}

/* ---- mappings ---- */

/* Returns the most that a failure may cost. Without an entry for `rpo`, `may_lose` decides that. */
static duration effective_limit(const struct service *sv, const struct survive_requirement *failure,
                                bool is_rpo)
{
	const struct time_requirement *limit = failure_limit(failure, is_rpo);

	if (is_rpo && limit->is_cap && failure->targets[TARGET_DATA])
		return duration_min(limit->limit, sv->may_lose);
	return limit_or_none(limit);
}

/* Returns the new requirement with the same failure, or else one that includes it, or NULL. */
static const struct survive_requirement *find_successor(const struct compared_limit *x,
                                                        const struct survive_requirement *old)
{
	const struct survive_requirement *wider = NULL;

	ARRAY_EACH(new, x->new->survive, x->new->nsurvive) {
		if (!diff_failure_includes(x->d, DIFF_NEW, new, old))
			continue;
		if (diff_failure_includes(x->d, DIFF_OLD, old, new))
			return new;
		if (!wider ||
		    effective_limit(x->new, new, x->is_rpo) < effective_limit(x->new, wider, x->is_rpo))
			wider = new;
	}
	return wider;
}

/* Returns whether the new limits for a failure allow a loss or a manual step that it needs. */
static bool allows_old_failure(const struct compared_limit *x,
                               const struct survive_requirement *old,
                               const struct survive_requirement *successor)
{
	if (diff_failure_includes(x->d, DIFF_OLD, old, successor))
		return allows_old_miss(x, old, successor);
	/* a wider failure took its place, so it is no longer judged by itself */
	return x->is_rpo ? successor->rpo_allows_loss && !old->rpo_allows_loss :
	                   successor->by_hand_within && !old->by_hand_within;
}

/* A failure that is no longer required is a change of `survive`. */
static void compare_limits_by_failure(const struct compared_limit *x)
{
	ARRAY_EACH(old, x->old->survive, x->old->nsurvive) {
		const struct survive_requirement *new = find_successor(x, old);

		if (!new || failure_count_earlier_mentions(x->old, old))
			continue;
		const duration limits[DIFF_SIDES] = {effective_limit(x->old, old, x->is_rpo),
		                                     effective_limit(x->new, new, x->is_rpo)};

		add_limit_change(x, limits, old->text, allows_old_failure(x, old, new));
	}
}

void diff_compare_limits(struct diff *d, uint32_t service, bool is_rpo)
{
	const struct compared_limit x = {
		d,
		service,
		.is_rpo = is_rpo,
		.old = &diff_model(d, DIFF_OLD)->services[d->services[DIFF_NEW][service]],
		.new = &diff_model(d, DIFF_NEW)->services[service],
	};
	const bool has_mapping = service_limit(x.old, is_rpo)->is_by_failure ||
	                         service_limit(x.new, is_rpo)->is_by_failure;

	if (has_mapping && x.old->nsurvive)
		compare_limits_by_failure(&x);
	else
		compare_single_limits(&x);
}
