/* check_run - what the options and settings of a run mean for the current file */
#include "pipeline/check_run_p.h"

#include "base/path.h"
#include "io/environment.h"
#include "io/error_messages.h"

const int failing_severities[] = {
	[FAIL_ON_ERROR] = SEVERITY_ERROR, [FAIL_ON_WARNING] = SEVERITY_WARNING,
	[FAIL_ON_NOTE] = SEVERITY_NOTE, [FAIL_ON_NEVER] = SEVERITY_ERROR + 1,
};

bool is_run_by_hook(const struct check_run *c)
{
	return !c->set->once && (c->set->if_ours || hook_is_pre_commit() || hook_is_git());
}

bool shows_tolerance(const struct check_run *c)
{
	return c->set->tolerance && !c->in->output.quiet;
}

int fail_severity(const struct check_run *c)
{
	const struct settings_file *f = settings_of_fail_on(c->nearest);

	return failing_severities[f && !c->set->has_fail_on ? f->fail_on : c->set->fail_on];
}

bool is_excluded(const struct check_run *c, const char *path)
{
	const struct settings_file *who;
	CLEANUP(free_pointer) char *real_path = c->nearest ? path_in_real_directory(path) : NULL;

	return real_path && settings_exclude(c->nearest, real_path, &who);
}

bool is_named_by_user(const struct check_run *c, const struct input *input)
{
	return input->named_by_user && !c->set->if_ours && !hook_is_pre_commit();
}

struct settings_file *settings_of_input(struct check_run *c, const char *path)
{
	return c->in->input.no_settings ? NULL : settings_for(&c->settings, path);
}

const char *name_of_baseline(const struct check_run *c)
{
	const struct settings_file *f = settings_of_baseline(c->nearest);

	if (c->set->once) /* it asks about a running cluster */
		return NULL;
	if (c->set->write_baseline)
		return c->set->write_baseline;
	return c->set->baseline ? c->set->baseline : f ? f->baseline : NULL;
}

bool has_baseline(const struct check_run *c)
{
	return name_of_baseline(c) != NULL;
}

bool compares_findings(const struct check_run *c)
{
	return c->set->new_only || has_baseline(c);
}

bool wants_manifests(const struct check_run *c)
{
	return c->in->input.nodes || c->set->kustomize || c->set->kubernetes ||
	       settings_of_nodes(c->nearest);
}

void report_unreadable(struct check_run *c, const char *path, const char *why)
{
	findings_unchecked(&c->findings, path, why);
	if (strncmp(path, "--", 2) == 0)
		why = arena_printf(&c->arena, "%s; options go before '--'", why);
	findings_raise_status(&c->findings, report_read_error(path, why));
}
