/* plan_files - checks the other roots of the changed files before and after they are replaced */
#include "cmd/suggest/plan_files_p.h"

#include "base/path.h"
#include "check/missed_requirements.h"
#include "input/root_files.h"
#include "input/settings/suppressed_findings.h"
#include "input/source_files.h"
#include "io/input_file.h"
#include "loader/load_quietly.h"

/* Returns SIZE_MAX if the file doesn't load. */
static size_t count_errors_of_root(const char *path)
{
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(diag_release) struct diag_list findings = {0};
	const char *why;
	struct model *m = input_file_read(&source, path, &why) ? load_quietly(&source) : NULL;

	if (!m)
		return SIZE_MAX;
	struct engine *e = engine_new(m);

	check_missed_requirements(e, suppressed_findings_filter, &source, &findings);
	engine_free(e);
	model_free(m);
	return findings.errors;
}

static void list_other_roots(struct saved_plan *plan, const char *own, word_list *ret)
{
	CLEANUP(root_files_release) struct root_files nearby = {0};

	VEC_EACH(file, &plan->steps.files)
		root_files_list_includers(&nearby, *file, &plan->arena, ret);
	VEC_KEEP(root, ret, !path_leads_to(own, *root));
}

static const char *path_from_here(const char *real, struct arena *arena)
{
	CLEANUP(free_pointer) char *here = path_real(".");
	CLEANUP(free_pointer) char *relative = here ? path_from(real, here) : NULL;

	return relative ? arena_strdup(arena, relative) : real;
}

bool plan_files_write(struct saved_plan *plan, const struct source *on_disk, struct strbuf *why)
{
	CLEANUP(vec_release) word_list roots = {0};
	CLEANUP(vec_release) VEC(size_t) errors = {0};

	source_files_list_changed(on_disk, plan->source, &plan->steps.files);
	list_other_roots(plan, on_disk->name, &roots);
	VEC_EACH(root, &roots)
		vec_push(&errors, count_errors_of_root(*root));
	if (!source_files_replace(on_disk, plan->source, why))
		return false;
	for (size_t i = 0; i < roots.len; i++)
		if (count_errors_of_root(roots.at[i]) > errors.at[i])
			vec_push(&plan->steps.broken_roots, path_from_here(roots.at[i], &plan->arena));
	return true;
}
