/* requirements_checker - finds the requirements that an explored file misses */
#include "explorer/requirements_checker_p.h"

#include "check/missed_requirements.h"
#include "input/settings/suppressed_findings.h"
#include "loader/rewrite/rewrite.h"

static void find(void *with, struct engine *e, struct diag_list *ret)
{
	check_missed_requirements(e, suppressed_findings_filter, with, ret);
}

struct ui_checker requirements_checker(const struct source *source)
{
	return (struct ui_checker){.with = (void *)source,
	                           .find = find,
	                           .suppress = suppressed_findings_filter,
	                           .text = rewrite_text_of_model(source)};
}
