/* stoppable_pods - applies `survive: none` and --may-stop to the workloads of a running cluster */
#include "input/stoppable_pods_p.h"

#include <string.h>

#include "input/settings/repository_settings.h"
#include "model/model.h"
#include "model/unknowns.h"

static bool may_stop(const workload_setting_list *settings, const char *workload)
{
	CLEANUP(free_pointer) char *name = xstrdup(workload);
	char *dot = strrchr(name, '.');
	const char *survive = "";

	*dot = '\0';
	VEC_EACH(s, settings)
		if (s->survive && workload_setting_applies(s, dot + 1, name))
			survive = s->survive;
	return !strcmp(survive, "none");
}

void assume_stoppable_pods(struct model *m)
{
	CLEANUP(repository_settings_release) struct repository_settings all = {0};

	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		const char *workload = u->is_of_exports ? unknown_pods(u)->workload : NULL;
		const struct settings_file *nearest = workload ? settings_for(&all, "-") : NULL;

		if (nearest && may_stop(&nearest->workloads, workload))
			u->is_assumed = true;
	}
}

bool let_workload_stop(struct model *m, const char *name)
{
	bool found = false;

	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		const char *workload = unknown_pods(u)->workload;

		if (workload && !strcmp(workload, name))
			found = u->is_assumed = true;
	}
	return found;
}
