/* exclusions - a file that the settings newly exclude has dropped its requirements */
#include "cmd/diff/diff_run_p.h"
#include "diff/diff_result.h"
#include "words/requirement_words.h"

static bool is_excluded_at(struct diff_run *c, const char *revision, const char *path)
{
	return revision_excludes(revision_view_of(&c->revisions, revision), path);
}

/* Returns whether another side of a merge or a push answers for an exclusion. */
static bool is_merged_exclusion(struct diff_run *c, const char *path)
{
	VEC_EACH(other, &c->parent->other_sides)
		if (is_excluded_at(c, other->side, path) && !is_excluded_at(c, other->merge_base, path) &&
		    (!other->published || is_excluded_at(c, other->published, path)))
			return true;
	return false;
}

enum exclusion diff_find_exclusion(struct diff_run *c, const char *path)
{
	if (!is_excluded_at(c, c->range.tip, path))
		return NOT_EXCLUDED;
	return is_excluded_at(c, c->range.base, path) || is_merged_exclusion(c, path) ? STILL_EXCLUDED :
	                                                                                NEWLY_EXCLUDED;
}

static void add_dropped(struct diff *d, const char *service, const char *what, const char *was)
{
	vec_push(&d->requirements, (struct setting_change){
								   .service = service,
								   .what = what,
								   .at = {was, "excluded in " SETTINGS_NAME},
								   .sense = DIFF_WORSE,
							   });
}

static void drop_requirements_of(struct diff *d, uint32_t service)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	const struct service *sv = &old->services[service];
	const uint32_t now = d->services[DIFF_OLD][service];

	if (now == NO_MATCH) /* it is removed, and listed as that */
		return;
	const char *name = diff_name_in(new, new->services[now].name);

	for (uint32_t item = 0; item < requirements_of(old, service); item++) {
		const struct service_requirement r = {service, item};

		add_dropped(d, name, "requirement",
		            TEXT(&d->arena, sb_add_requirement, old, r, REQUIREMENT_IN_TABLE, NO_PLACE));
	}
	if (sv->load_requirements_pos.line && sv->nload_requirements)
		add_dropped(d, name, "requirement", "survive (load)");
}

void diff_drop_requirements(struct diff *d, const struct file_version *old)
{
	for (uint32_t v = 0, n = model_count_own_services(old->model); v < n; v++)
		if (!old->imported.manifests || file_version_workload(old, v)->is_critical)
			drop_requirements_of(d, v);
	ARRAY_EACH(rule, old->model->rules, old->model->nrules)
		add_dropped(d, "", "custom rule", rule->name);
}
