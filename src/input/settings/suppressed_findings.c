/*
 * suppressed_findings - removes suppressed findings for the explorer and for other versions of a
 * file
 */
#include "input/settings/missing_survive.h"
#include "input/settings/repository_settings.h"
#include "input/settings/suppressed_findings.h"
#include "yaml/ignore_comments.h"

void suppressed_findings_move(const struct source *source, size_t prefix, bool settings,
                              const struct model *m, struct diag_list *diags, struct diag_list *ret)
{
	struct selection all = {0};
	CLEANUP(vec_release) ignore_comment_list ignore_comments = {0};
	CLEANUP(vec_release) suppressed_list suppressed = {0};
	CLEANUP(repository_settings_release) struct repository_settings files = {0};
	const struct settings_file *nearest =
		settings ? settings_for(&files, source->name + prefix) : NULL;

	if (m)
		add_missing_survive(&(struct survive_policy){nearest, .prefix = prefix}, source, m, diags);
	ignore_comments_find(source, &diags->arena, &ignore_comments);
	if (ignore_comments.len) /* suppress_findings() sorts the findings, and there may be millions */
		suppress_findings(diags, &ignore_comments, &all, &suppressed);
	if (nearest)
		settings_apply(nearest, source, prefix, &all, diags, &suppressed);
	for (size_t i = 0; ret && i < suppressed.len; i++)
		diag_add_copy(ret, &suppressed.at[i].diag);
}

void suppressed_findings_remove(const struct source *source, size_t prefix, bool settings,
                                struct diag_list *diags)
{
	suppressed_findings_move(source, prefix, settings, NULL, diags, NULL);
}

void suppressed_findings_filter(void *with, struct diag_list *diags)
{
	const struct source *source = with;

	suppressed_findings_remove(source, 0, *source->name != '<', diags);
}
