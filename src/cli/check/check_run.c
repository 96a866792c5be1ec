/* check_run - what the options and settings of a run mean for the current file */
#include "cli/check/check_run_p.h"

#include "base/path.h"
#include "cli/environment_p.h"

bool is_run_by_hook(const struct invocation *in)
{
	return !in->set.once && (in->set.if_ours || in_pre_commit() || in_git_hook());
}

bool shows_tolerance(const struct check_run *c)
{
	return c->in->set.tolerance && !c->in->set.quiet;
}

int fail_severity(const struct check_run *c)
{
	const struct settings_file *f = settings_of_fail_on(c->nearest);

	return failing_severities[f && !option_source(c->in, "fail-on") ? f->fail_on :
	                                                                  c->in->set.fail_on];
}

bool is_excluded(const struct check_run *c, const char *path)
{
	const struct settings_file *who;
	CLEANUP(free_pointer) char *real_path = c->nearest ? path_in_real_directory(path) : NULL;

	return real_path && settings_exclude(c->nearest, real_path, &who);
}

bool is_named_by_user(const struct invocation *in, const struct input *input)
{
	return input->named_by_user && !in->set.if_ours && !in_pre_commit();
}

struct settings_file *settings_of_input(struct check_run *c, const char *path)
{
	return c->in->set.no_settings ? NULL : settings_for(&c->settings, path);
}

const char *name_of_baseline(const struct check_run *c)
{
	const struct settings_file *f = settings_of_baseline(c->nearest);

	if (c->in->set.once) /* it asks about a running cluster */
		return NULL;
	if (c->in->set.write_baseline)
		return c->in->set.write_baseline;
	return c->in->set.baseline ? c->in->set.baseline : f ? f->baseline : NULL;
}

bool has_baseline(const struct check_run *c)
{
	return name_of_baseline(c) != NULL;
}

bool wants_manifests(const struct check_run *c)
{
	const struct options *set = &c->in->set;

	return set->nodes || set->kustomize || set->kubernetes || settings_of_nodes(c->nearest);
}
