/* whole_check - runs all passes, and then the rules that need their findings or further passes */
#include "check/check_p.h"
#include "check/missed_requirements.h"

static rule_fn *const closing_functions[] = {
	evaluate_lag_cures,        /* FL408 */
	evaluate_harmful_settings, /* FL449 */
	evaluate_unfed_replicas,   /* FL451 */
	reword_doubts_beside_errors,
};

static void run_closing_rules(const struct check *c)
{
	ARRAY_EACH(rule, closing_functions, COUNT_OF(closing_functions))
		(*rule)(c);
}

static void run_checks(struct analysis *a, struct check_request request)
{
	CLEANUP(vec_release) lag_risks risks = {0};

	request.closing = run_closing_rules;
	run_all_passes(a, &request, &risks);
}

void check_requirements(struct analysis *a, enum check_detail detail, const bool *left_out,
                        struct diag_list *diags, struct requirement_results *results)
{
	run_checks(
		a, (struct check_request){ALL_RULES, detail, left_out, .diags = diags, .results = results});
}

void check_model(struct analysis *a, enum check_detail detail, const bool *left_out,
                 struct diag_list *diags)
{
	check_requirements(a, detail, left_out, diags, NULL);
}

bool has_nothing_to_check(const struct model *m)
{
	return !m->nservices && !m->nrules && m->ndomains > 1;
}

void report_nothing_to_check(const struct model *m, struct diag_list *diags)
{
	struct diag *d = diag_error(diags, "FL017", m->domains[1].pos,
	                            "nothing was checked: the file has a topology, but no service");

	diag_identity(diags, d, "nothing was checked");
	diag_hint(diags, d, "list what runs there under 'services'");
	d->alternative = "add this file to 'include' in the one that has the services";
}

void check_services(struct analysis *a, const bool *only, struct diag_list *diags)
{
	run_checks(a, (struct check_request){ADVICE_RULES, CHECK_MERGED, .only = only, .diags = diags});
}

void check_measure_services(struct analysis *a, const bool *only, struct diag_list *diags)
{
	run_checks(a, (struct check_request){ALL_RULES, CHECK_MEASURED, .only = only, .diags = diags});
}
