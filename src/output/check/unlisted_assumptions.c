/* unlisted_assumptions - what a result assumes beyond its findings, for SARIF and JUnit */
#include "check/result_assumptions.h"
#include "output/check/check_report_p.h"

const char *text_of_assumption(struct arena *arena, const struct stated_assumption *a)
{
	if (a->unknown)
		return a->unknown->assumes;
	return arena_printf(arena, "%s%s%s", a->before, a->name, a->after);
}

void sb_add_unlisted_assumptions(struct strbuf *sb, const struct checked_file *file,
                                 const char *path)
{
	const struct assuming_check check = {file->analysis, file->results, file->diags, false};
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) assumption_list all = {0};

	if (!file->model || !file->analysis || !file->results)
		return;
	assumptions_of_results(&check, &arena, &all);
	VEC_EACH(a, &all)
		if (!a->finding)
			sb_addf(sb, "%s%s assumes: %s", sb->len ? "\n" : "", path,
			        text_of_assumption(&arena, a));
}
