/* advise - the stage of `check` that adds fixes to the findings that will be reported */
#include "advice/adviser.h"
#include "loader/rewrite/rewrite.h"
#include "pipeline/stages_p.h"

static bool needs_advice(const struct check_run *c, const struct diag_list *all,
                         const struct diag *d)
{
	const struct checked_file file = {.diags = all, .fail_severity = fail_severity(c)};

	VEC_EACH(each, &c->findings.reports)
		if (d->fault && report_needs_advice(&each->report, &file, d))
			return true;
	return false;
}

static void advise_list(const struct check_run *c, const struct evaluation *e,
                        struct diag_list *all)
{
	const struct model_text text = rewrite_text_of_model(e->source);
	struct diag_list wanted = {.arena = all->arena};

	DIAG_EACH(d, all)
		if (needs_advice(c, all, d))
			vec_push(&wanted.all, d);
	advise_findings(e->analysis, &text, &wanted);
	all->arena = wanted.arena;
	vec_free(&wanted.all);
}

void advise_file(const struct check_run *c, const struct evaluation *e, struct file_findings *f)
{
	ARRAY_EACH(list, f->forms, FINDING_FORMS)
		if (list->exists)
			advise_list(c, e, &list->diags);
}
