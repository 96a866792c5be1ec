/* check - runs the checks of a file and those of each service */
#include <assert.h>
#include <stdlib.h>

#include "analysis/analysis.h"
#include "analysis/apart.h"
#include "analysis/survive/separate_failures.h"
#include "analysis/traffic/traffic.h"
#include "base/table.h"
#include "base/work_meter.h"
#include "check/check_p.h"
#include "model/guessed_levels.h"

static rule_fn *const file_functions[] = {
	evaluate_partial_exports,        /* FL099 */
	evaluate_untested,               /* FL205 */
	evaluate_traffic,                /* FL310 to FL312 */
	evaluate_room,                   /* FL313 */
	evaluate_load,                   /* FL314 */
	evaluate_levels,                 /* FL406 */
	evaluate_found,                  /* FL416 */
	evaluate_scenarios,              /* FL419 */
	evaluate_shared_rtt,             /* FL423 */
	evaluate_uncertain_requirements, /* FL430 */
	evaluate_unseen_shards,          /* FL430 */
	evaluate_guessed_rules,          /* FL430 */
	evaluate_long_pauses,            /* FL435 */
	evaluate_redundant_pairs,        /* FL447 */
};
static rule_fn *const service_functions[] = {
	evaluate_spread,          /* FL101 to FL103, FL105, FL106, FL409, FL422, FL430 */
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
	evaluate_cut_off,         /* FL430 */
	evaluate_namesake,        /* FL439 */
	evaluate_stated_quorum,   /* FL442, FL443 */
};
/* Rules for the whole file that add to the findings about its services. */
static rule_fn *const last_functions[] = {
	evaluate_other_roles, /* as evaluate_survival */
	evaluate_role_drift,  /* FL441 */
};

static bool is_in_scope(rule_fn *rule, enum rule_scope scope)
{
	if (scope == ADVICE_RULES)
		return rule != evaluate_role_drift;
	return scope == ALL_RULES || rule == evaluate_untested || rule == evaluate_traffic ||
	       rule == evaluate_room || rule == evaluate_load || rule == evaluate_spread ||
	       rule == evaluate_apart || rule == evaluate_survival || rule == evaluate_other_roles;
}

/* Returns whether the findings of a rule depend on the limits for a failure. */
static bool is_about_failures(rule_fn *rule)
{
	return rule == evaluate_survival || rule == evaluate_other_roles ||
	       rule == evaluate_uncertain_requirements || rule == evaluate_long_pauses ||
	       rule == evaluate_locations || rule == evaluate_unmodeled_data ||
	       rule == evaluate_quick_restart || rule == evaluate_cut_off;
}

/* One run of the rules: on the whole file, or on one failure of the services that are separated. */
struct check_pass {
	enum rule_scope scope;
	const bool *only; /* as for check_services() */
	const struct separate_failures *separate;
	bool is_of_one_failure;
};

static bool is_selected(const struct check_pass *pass, const struct model *m, uint32_t service)
{
	return !m->services[service].implied && (!pass->only || pass->only[service]);
}

/* Returns whether this pass is the one that judges the failures of a service. */
static bool judges_failures(const struct check_pass *pass, const struct model *m, uint32_t service)
{
	const bool is_separated = service_is_separated(pass->separate, service) &&
	                          m->services[service].nsurvive;

	return is_separated == pass->is_of_one_failure;
}

/* Returns check.must_survive, to be freed. */
static bool *find_services_that_must_survive(const struct check_pass *pass, const struct model *m)
{
	bool *found = xcalloc(m->nservices + 1ul, sizeof(*found));

	for (uint32_t v = 0; v < m->nservices; v++)
		found[v] = m->services[v].nsurvive && is_selected(pass, m, v) &&
		           judges_failures(pass, m, v);
	return found;
}

static bool is_rule_of_pass(const struct check *c, const struct check_pass *pass, rule_fn *rule)
{
	if (!is_in_scope(rule, pass->scope))
		return false;
	if (!is_about_failures(rule))
		return !pass->is_of_one_failure;
	return !c->sv || judges_failures(pass, c->m, c->service);
}

static void run_rules(const struct check *c, const struct check_pass *pass, rule_fn *const *all,
                      size_t n)
{
	ARRAY_EACH(rule, all, n)
		if (is_rule_of_pass(c, pass, *rule))
			(*rule)(c);
}

/* `c` has what all passes share. */
static void run_pass(struct check c, const struct check_pass *pass, struct analysis *a)
{
	CLEANUP(lagging_model_release) struct lagging_model lagging = {0};
	struct state *trial = NULL;

	c.a = a;
	c.engine = analysis_engine(a);
	c.m = engine_model(c.engine);
	c.is_of_one_failure = pass->is_of_one_failure;
	c.lagging = &lagging;
	c.trial = &trial;
	CLEANUP(free_pointer) bool *must_survive = find_services_that_must_survive(pass, c.m);

	c.must_survive = must_survive;
	run_rules(&c, pass, file_functions, COUNT_OF(file_functions));
	for (uint32_t s = 0; s < c.m->nservices; s++) {
		if (pass->only && !pass->only[s])
			continue;
		work_count(WORK_CHECKED_SERVICE, 1);
		select_service(&c, s);
		if (!c.sv->implied)
			run_rules(&c, pass, service_functions, COUNT_OF(service_functions));
	}
	c.sv = NULL;
	run_rules(&c, pass, last_functions, COUNT_OF(last_functions));
	state_free(trial);
}

/* Returns a hash of what a finding is about, whatever its words are. */
static uint64_t hash_facts_of_finding(const struct diag *d)
{
	const char *const names[] = {d->code, d->service, d->shard, d->unknown};
	uint64_t hash = hash_mix(hash_pair(d->pos.line, d->pos.col)) ^ d->severity;

	ARRAY_EACH(name, names, COUNT_OF(names))
		hash = hash_text(hash, *name);
	for (const char **domain = d->domains; domain && *domain; domain++)
		hash = hash_text(hash, *domain);
	return d->fault ? hash_mix(hash ^ (uint64_t)d->fault->time) : hash;
}

/* Removes the findings from `first` on that an earlier pass has reported already. */
static void drop_repeated_findings(struct diag_list *diags, size_t first)
{
	CLEANUP(table_release) struct table known = {0};
	size_t kept = 0;

	for (size_t i = 0; i < diags->all.len; i++) {
		struct diag *d = diags->all.at[i];
		const uint64_t hash = hash_facts_of_finding(d);

		if (i < first)
			table_add(&known, hash, 0);
		if (i >= first && table_first(&known, hash) != TABLE_END)
			diag_discount(diags, d->severity);
		else
			diags->all.at[kept++] = d;
	}
	diags->all.len = kept;
}

static void run_closing_rule(struct check c, struct analysis *a, rule_fn *closing)
{
	c.a = a;
	c.engine = analysis_engine(a);
	c.m = c.stated;
	closing(&c);
}

void run_all_passes(struct analysis *a, const struct check_request *request, lag_risks *ret_risks)
{
	assert(!request->left_out || request->detail != CHECK_MERGED);
	struct diag_list *diags = request->diags;
	const struct model *m = engine_model(analysis_engine(a));
	struct rtts *rtts = rtts_new(m, NULL);
	struct shared_texts texts = {.paths = NULL};
	CLEANUP(separate_failures_release) struct separate_failures separate;
	struct check_pass pass = {request->scope, request->only, .separate = &separate};
	struct check c = {
		.stated = m,
		.detail = request->detail,
		.left_out = request->left_out,
		.diags = diags,
		.only = request->only,
		.lag_risks = ret_risks,
		.texts = &texts,
		.apart = apart_index_new(m),
		.results = request->results,
		.rtts = rtts,
		.prices = model_sets_traffic(m) ? leader_prices_new(a) : NULL,
	};

	separate_failures_find(a, &separate);
	texts.paths = xcalloc((size_t)m->ndomains + m->nshared, sizeof(*texts.paths));
	levels_find_right(m, c.right_levels);
	run_pass(c, &pass, a);
	pass.is_of_one_failure = true;
	VEC_EACH(one, &separate.all) {
		const size_t first = diags->all.len;

		run_pass(c, &pass, separate_failure_analysis(&separate, one));
		drop_repeated_findings(diags, first);
	}
	if (request->closing)
		run_closing_rule(c, a, request->closing);
	apart_index_free(c.apart);
	rtts_free(rtts);
	leader_prices_free(c.prices);
	free(texts.paths);
}

void check_variant(const struct check *c, const struct model *variant, enum variant_start start,
                   const bool *only, struct variant_results *ret)
{
	struct engine *e = engine_new(variant);
	/* borrows no placement classes, because a variant can have other shared domains */
	const bool has_steps = start == AFTER_SAME_STEPS && analysis_start(c->a);
	struct analysis *a = has_steps ? analysis_with_engine(c->a, e) : analysis_new(e);

	analysis_set_work_limit(a, analysis_work_limit(c->a));
	*ret = (struct variant_results){.lag_risks = {0}};
	requirement_results_begin(&ret->results, variant);
	const struct check_request request = {REQUIREMENT_RULES, CHECK_MERGED, .only = only,
	                                      .diags = &ret->findings, .results = &ret->results};

	run_all_passes(a, &request, &ret->lag_risks);
	analysis_free(a);
	engine_free(e);
}

void variant_results_release(struct variant_results *r)
{
	requirement_results_release(&r->results);
	diag_release(&r->findings);
	vec_free(&r->lag_risks);
}

void check_only_requirements(struct analysis *a, struct diag_list *diags)
{
	CLEANUP(vec_release) lag_risks risks = {0};

	run_all_passes(a, &(struct check_request){REQUIREMENT_RULES, CHECK_MERGED, .diags = diags},
	               &risks);
}
