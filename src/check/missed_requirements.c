/*
 * missed_requirements - finds the requirements that a model misses, for commands other than `check`
 */
#include "analysis/analysis.h"
#include "base/text.h"
#include "check/check_p.h"
#include "check/missed_requirements.h"

bool finding_is_missed_requirement(const struct diag *d)
{
	return d->code[2] >= '1' && d->code[2] <= '3' &&
	       rule_by_code(d->code)->severity == SEVERITY_ERROR;
}

bool finding_is_known_danger(const struct diag *d)
{
	return d->severity > SEVERITY_NOTE &&
	       text_is_any_of(d->code, "FL105", "FL428", "FL449", "FL451");
}

bool finding_is_doubt(const struct diag *d)
{
	return text_is_any_of(d->code, "FL422", "FL430", "FL439") || finding_is_known_danger(d);
}

void check_missed_requirements(struct engine *e, void (*suppress)(void *with, struct diag_list *dl),
                               void *with, struct diag_list *ret)
{
	struct analysis *a = analysis_new(e);
	check_only_requirements(a, ret);
	suppress(with, ret);
	diag_sort(ret);
	DIAG_KEEP(d, ret, finding_is_missed_requirement(d));
	analysis_free(a);
}
