/* missing_survive - reports services without `survive` where a repository forbids them, FL452 */
#include "input/settings/missing_survive.h"

#include "base/ascii.h"
#include "base/messages.h"
#include "base/path.h"
#include "model/level_names.h"
#include "model/service.h"

#define CODE_NO_SURVIVE "FL452"

static bool is_selected_by_code(const struct selection *selection)
{
	for (size_t i = 0; selection && i < selection->selected.len; i++)
		if (!ascii_casecmp(selection->selected.at[i], CODE_NO_SURVIVE))
			return true;
	return false;
}

static bool is_asked_for(const struct survive_policy *asked, const struct source *file)
{
	if (is_selected_by_code(asked->selection))
		return true;
	CLEANUP(free_pointer)
	char *path = asked->settings ? path_in_real_directory(file->name + asked->prefix) : NULL;

	return path && policy_names_code(&asked->settings->policy, CODE_NO_SURVIVE, path);
}

static void report_missing_survive(const struct model *m, const struct service *sv,
                                   struct diag_list *diags)
{
	const char *name = str_text(m->strings, sv->name);
	struct diag *d = diag_add(diags, CODE_NO_SURVIVE, SEVERITY_NOTE, sv->pos, MSG_NO_SURVIVE, name);

	d->service = name;
	diag_hint(diags, d, "list the failures that it must survive, as in 'survive: [%s]'",
	          level_label(m, m->nlevels));
	d->alternative = "if it may stop, write 'survive: none'";
}

void add_missing_survive(const struct survive_policy *asked, const struct source *source,
                         const struct model *m, struct diag_list *diags)
{
	CLEANUP(free_pointer) bool *is_asked = xcalloc(source_nfiles(source), sizeof(*is_asked));

	for (size_t i = 0; i < source_nfiles(source); i++)
		is_asked[i] = is_asked_for(asked, source_file(source, i));
	ARRAY_EACH(sv, m->services, model_count_own_services(m))
		if (!sv->nsurvive && !sv->nload_requirements && !sv->may_stop && !sv->outside &&
		    is_asked[sv->pos.file])
			report_missing_survive(m, sv, diags);
}
