/* lower_requirements - finds what a service can still require if nothing sensible meets its own */
#include "advice/adviser_p.h"

#include "model/objectives.h"

/* ---- anti-affinity ---- */

static bool is_broken_spread(const struct adviser *adviser, const struct open_problem *problem)
{
	const struct fault *fault = problem->fault;

	return problem->severity == SEVERITY_ERROR && fault->ailment == AILMENT_LAYOUT &&
	       !fault_is_apart(fault) && fault->level && fault->level != LEVEL_SHARED &&
	       !adviser->origin->is_imported;
}

/* Tries the limit of an even spread, if the service has members in at least so many domains. */
static const struct trial *try_even_limit(struct adviser *adviser,
                                          const struct open_problem *problem,
                                          uint32_t least_domains)
{
	const struct model *m = adviser->m;
	const struct service *sv = &m->services[problem->service];
	const uint8_t level = problem->fault->level;
	const uint32_t domains = count_used_domains(adviser, problem->service, level);
	uint32_t copies = shard_copies(m, sv->first_shard);

	if (domains < least_domains)
		return NULL;
	ARRAY_EACH(role, shard_roles(m, sv->first_shard), shard_size(m, sv->first_shard))
		copies -= *role == ROLE_BACKUP;
	const char *relaxed = spread_rules_with_limit(adviser, problem->service, level,
	                                              (copies + domains - 1) / domains);

	return try_key(adviser, adviser->unchanged, problem, service_spread_key(sv), relaxed, NULL);
}

const struct trial *accept_even_spread(struct adviser *adviser, const struct open_problem *problem)
{
	return is_broken_spread(adviser, problem) ? try_even_limit(adviser, problem, 3) : NULL;
}

/* ---- survive ---- */

static bool is_doubt(const struct open_problem *p)
{
	return p->severity == SEVERITY_WARNING && !p->fault;
}

static bool has_doubt(const struct trial *t, uint32_t service)
{
	VEC_EACH(p, &t->problems)
		if (p->service == service && is_doubt(p))
			return true;
	return false;
}

/*
 * Returns whether a service has an error about the level, or an error or a warning that is new. A
 * service that was in doubt may stay so.
 */
static bool leaves_findings(const struct trial *t, const struct open_problem *problem)
{
	VEC_EACH(p, &t->problems) {
		if (p->service != problem->service || p->severity == SEVERITY_NOTE)
			continue;
		if (is_doubt(p) && has_doubt(t->base, p->service))
			continue;
		if (!find_problem(t->base, p->key) || p->requirement == problem->requirement)
			return true;
	}
	return false;
}

/*
 * Removes a failure from `rpo` or `rto` if that lists it. Returns false if the key would be empty.
 */
static bool draft_shorter_limit(struct adviser *adviser, const struct open_problem *problem,
                                bool is_rpo, struct advice_draft *ret)
{
	const struct service *sv = &adviser->m->services[problem->service];
	const struct survive_requirement *missed = &sv->survive[problem->fault->requirement];
	const struct time_requirement *limit = failure_limit(missed, is_rpo);
	struct setting_edit edit;

	if (!limit->is_by_failure || limit->is_cap)
		return true;
	const char *value = limit_without_failure(adviser, sv, is_rpo, missed);

	if (!*value || !setting_edit_of(problem->service, is_rpo ? "rpo" : "rto", value, NULL, &edit))
		return false;
	vec_push(&ret->settings, edit);
	return true;
}

static const struct trial *try_survive(struct adviser *adviser, const struct open_problem *problem,
                                       const struct changed_survive *lower)
{
	const char *survive = changed_survive_text(&adviser->arena, lower);
	struct trial with_limits = {.base = adviser->unchanged}; /* only its draft is used */
	const struct trial *t = NULL;

	if (lower->keeps_data || (draft_shorter_limit(adviser, problem, true, &with_limits.draft) &&
	                          draft_shorter_limit(adviser, problem, false, &with_limits.draft)))
		t = try_key(adviser, &with_limits, problem, "survive", survive, NULL);
	advice_draft_release(&with_limits.draft);
	return t && !leaves_findings(t, problem) ? t : NULL;
}

/*
 * Tries the single failures that are smaller than the missed one, the widest first, and then none.
 */
static const struct trial *find_smaller_failure(struct adviser *adviser,
                                                const struct open_problem *problem)
{
	const struct model *m = adviser->m;
	const struct service *sv = &m->services[problem->service];
	struct changed_survive lower = {
		sv, sv->survive[problem->fault->requirement].text,
		.keeps_data = sv->sem.min_fragments && !has_error_at_level(adviser, problem, AILMENT_LOSS)};
	const bool has_spare = sv->nshards && !shard_has_one_server(m, sv->first_shard);

	for (unsigned level = problem->fault->level; has_spare && level && level <= m->nlevels;
	     level++) {
		lower.instead = level_label(m, level);
		const struct trial *t = strcmp(lower.instead, lower.missed) != 0 ?
		                            try_survive(adviser, problem, &lower) :
		                            NULL;

		if (t)
			return t;
	}
	lower.instead = NULL;
	return try_survive(adviser, problem, &lower);
}

/*
 * Returns a replica or else a backup in another domain, with a limit for what it can miss, or NULL.
 */
static const struct trial *find_lagging_copy(struct adviser *adviser,
                                             const struct open_problem *problem)
{
	const struct fix_question q = {problem->service, .problem = problem};
	const struct service *sv = &adviser->m->services[q.service];
	const struct layout_plan plan = {.service = q.service,
	                                 .level = problem->fault->level,
	                                 .may_leave_region = may_leave_region(adviser, &q),
	                                 .adds = 1,
	                                 .role = ROLES};
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};
	const struct trial *t = NULL;

	if (sv->sem.quorums.ack_rule == ACK_LEADER && sv->nshards == 1 && !offers_of(sv)->never_adds &&
	    !service_only_adds_backups(sv) &&
	    !would_split_votes(adviser->m, q.service, problem->fault) &&
	    plan_layout(adviser, &plan, &draft.edits))
		t = accept_the_rest(adviser, try_draft(adviser, &draft, NULL), problem);
	return t && !leaves_findings(t, problem) ? t : find_backup_fix(adviser, &q);
}

const struct trial *find_lower_requirement(struct adviser *adviser,
                                           const struct open_problem *problem)
{
	const struct service *sv = &adviser->m->services[problem->service];
	const struct trial *t = NULL;

	if (is_broken_spread(adviser, problem))
		return try_even_limit(adviser, problem, 2);
	/* a new `survive` would lack `load` and `min_replicas` */
	if (adviser->origin->is_imported || problem->fault->requirement == NO_REQUIREMENT ||
	    sv->load_requirements_pos.line || sv->survive->min_replicas)
		return NULL;
	if (problem->fault->ailment == AILMENT_LOSS &&
	    !has_error_at_level(adviser, problem, AILMENT_OUTAGE))
		t = find_lagging_copy(adviser, problem);
	return t ? t : find_smaller_failure(adviser, problem);
}
