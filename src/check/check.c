/* check - runs the checks of a file and those of each service */
#include <assert.h>
#include <stdlib.h>

#include "analysis/analysis.h"
#include "analysis/apart.h"
#include "analysis/traffic/traffic.h"
#include "base/work_meter.h"
#include "check/check_p.h"
#include "check/missed_requirements.h"
#include "model/guessed_levels.h"

static rule_fn *const file_functions[] = {
	evaluate_untested,               /* FL205 */
	evaluate_traffic,                /* FL310 to FL312 */
	evaluate_room,                   /* FL313 */
	evaluate_load,                   /* FL314 */
	evaluate_levels,                 /* FL406 */
	evaluate_found,                  /* FL416 */
	evaluate_scenarios,              /* FL419 */
	evaluate_shared_rtt,             /* FL423 */
	evaluate_uncertain_requirements, /* FL430 */
	evaluate_guessed_rules,          /* FL430 */
	evaluate_long_pauses,            /* FL435 */
	evaluate_redundant_pairs,        /* FL447 */
};
static rule_fn *const service_functions[] = {
	evaluate_spread,          /* FL101 to FL103, FL105, FL106, FL409, FL430 */
	evaluate_apart,           /* FL104, FL105, FL422 */
	evaluate_survival,        /* FL201 to FL204, FL206, FL301, FL302, FL408, FL410, FL411 */
	evaluate_pitfalls,        /* FL401 to FL405, FL407 */
	evaluate_loss_limit,      /* FL410 */
	evaluate_exemption,       /* FL410 */
	evaluate_latency,         /* FL412 */
	evaluate_leaders,         /* FL415 */
	evaluate_generated,       /* FL417 */
	evaluate_need_modes,      /* FL418 */
	evaluate_missing_needs,   /* FL420 */
	evaluate_product_limits,  /* FL437 */
	evaluate_crowded_copies,  /* FL440 */
	evaluate_locations,       /* FL422 */
	evaluate_unused_settings, /* FL423 */
	evaluate_nesting,         /* FL424 */
	evaluate_assumptions,     /* FL426, FL429 */
	evaluate_assumed_spread,  /* FL428 */
	evaluate_unmodeled_data,  /* FL430 */
	evaluate_quick_restart,   /* FL430 */
	evaluate_namesake,        /* FL439 */
	evaluate_stated_quorum,   /* FL442, FL443 */
};
/* Rules for the whole file that add to the findings about its services. */
static rule_fn *const last_functions[] = {
	evaluate_other_roles, /* as evaluate_survival */
	evaluate_role_drift,  /* FL441 */
};

enum rule_scope {
	ALL_RULES,
	ADVICE_RULES,      /* without a costly note that no advice depends on */
	REQUIREMENT_RULES, /* those that report errors about requirements */
};

static bool is_in_scope(rule_fn *rule, enum rule_scope scope)
{
	if (scope == ADVICE_RULES)
		return rule != evaluate_role_drift;
	return scope == ALL_RULES || rule == evaluate_untested || rule == evaluate_traffic ||
	       rule == evaluate_room || rule == evaluate_load || rule == evaluate_spread ||
	       rule == evaluate_apart || rule == evaluate_survival || rule == evaluate_other_roles;
}

/* Returns check.must_survive, to be freed. */
static bool *find_services_that_must_survive(const struct model *m, const bool *only)
{
	bool *found = xcalloc(m->nservices + 1ul, sizeof(*found));

	for (uint32_t v = 0; v < m->nservices; v++)
		found[v] = m->services[v].nsurvive && !m->services[v].implied && (!only || only[v]);
	return found;
}

static void run_rules(const struct check *c, enum rule_scope scope, rule_fn *const *all, size_t n)
{
	ARRAY_EACH(rule, all, n)
		if (is_in_scope(*rule, scope))
			(*rule)(c);
}

/* `only` is as for check_services(). */
static void run_checks(struct analysis *a, enum rule_scope scope, enum check_detail detail,
                       const bool *left_out, const bool *only, struct diag_list *diags,
                       struct requirement_results *results)
{
	assert(!left_out || detail != CHECK_MERGED);
	struct engine *e = analysis_engine(a);
	struct rtts *rtts = rtts_new(engine_model(e), NULL);
	CLEANUP(lagging_model_release) struct lagging_model lagging = {0};
	struct shared_texts texts = {.paths = NULL};
	struct state *trial = NULL;
	CLEANUP(free_pointer)
	bool *must_survive = find_services_that_must_survive(engine_model(e), only);
	struct check c = {
		.a = a,
		.engine = e,
		.m = engine_model(e),
		.detail = detail,
		.left_out = left_out,
		.must_survive = must_survive,
		.diags = diags,
		.lagging = &lagging,
		.texts = &texts,
		.apart = apart_index_new(engine_model(e)),
		.results = results,
		.trial = &trial,
		.rtts = rtts,
		.prices = model_sets_traffic(engine_model(e)) ? leader_prices_new(a) : NULL,
	};

	texts.paths = xcalloc((size_t)c.m->ndomains + c.m->nshared, sizeof(*texts.paths));
	levels_find_right(c.m, c.right_levels);
	run_rules(&c, scope, file_functions, COUNT_OF(file_functions));
	for (uint32_t s = 0; s < c.m->nservices; s++) {
		if (only && !only[s])
			continue;
		work_count(WORK_CHECKED_SERVICE, 1);
		select_service(&c, s);
		if (!c.sv->implied)
			run_rules(&c, scope, service_functions, COUNT_OF(service_functions));
	}
	c.sv = NULL;
	run_rules(&c, scope, last_functions, COUNT_OF(last_functions));
	state_free(trial);
	apart_index_free(c.apart);
	rtts_free(rtts);
	leader_prices_free(c.prices);
	free(texts.paths);
}

void check_requirements(struct analysis *a, enum check_detail detail, const bool *left_out,
                        struct diag_list *diags, struct requirement_results *results)
{
	run_checks(a, ALL_RULES, detail, left_out, NULL, diags, results);
}

void check_model(struct analysis *a, enum check_detail detail, const bool *left_out,
                 struct diag_list *diags)
{
	run_checks(a, ALL_RULES, detail, left_out, NULL, diags, NULL);
}

void check_services(struct analysis *a, const bool *only, struct diag_list *diags)
{
	run_checks(a, ADVICE_RULES, CHECK_MERGED, NULL, only, diags, NULL);
}

void check_measure_services(struct analysis *a, const bool *only, struct diag_list *diags)
{
	run_checks(a, ALL_RULES, CHECK_MEASURED, NULL, only, diags, NULL);
}

void check_only_requirements(struct analysis *a, struct diag_list *diags)
{
	run_checks(a, REQUIREMENT_RULES, CHECK_MERGED, NULL, NULL, diags, NULL);
}
