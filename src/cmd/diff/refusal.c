/* refusal - chooses what a hook says about a change for the worse */
#include <string.h>

#include "cmd/diff/diff_run_p.h"
#include "diff/diff_result.h"
#include "input/command_input.h"
#include "input/text_edits.h"
#include "output/check/edit_lines.h"

static void find_edits_of_diff(const struct diff *d, const struct file_version *old,
                               const struct file_version *new, struct text_edits *ret)
{
	CLEANUP(vec_release) word_list renames = {0};

	if (old->imported.any || new->imported.any)
		return;
	VEC_EACH(pair, &d->service_renames)
		for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
			const struct model *m = diff_model(d, side);

			vec_push(&renames, diff_name_in(m, m->services[pair->at[side]].name));
		}
	text_edits_find((struct edited_text){&old->source, old->prefix},
	                (struct edited_text){&new->source, new->prefix}, &renames, ret);
}

/* Marks the services whose new findings fail `check`. Returns whether there are any. */
static bool mark_refused_by_check(struct diff_run *c, const struct diff *d, const char *path,
                                  bool *ret)
{
	const struct settings_file *nearest = settings_for(&c->settings, path);
	const struct settings_file *strictness = settings_of_fail_on(nearest);
	const struct settings_file *with_baseline = settings_of_baseline(nearest);
	const int usual = strictness ? strictness->fail_on : DEFAULT_FAIL_ON;
	const int fail_on = c->check.passes_warnings ? FAIL_ON_ERROR : usual;
	const enum severity least = fail_on == FAIL_ON_ERROR ? SEVERITY_ERROR : SEVERITY_WARNING;
	bool has_any = false;

	if (fail_on == FAIL_ON_NEVER || (with_baseline && hook_changes_file(with_baseline->baseline)))
		return false;
	VEC_EACH(type, &d->finding_types[DIFF_NEW]) {
		const uint32_t service = diff_service_named(d, type->first->service);

		if (type->first->severity >= least && service != NO_SERVICE)
			has_any = ret[service] = true;
	}
	return has_any;
}

/* Counts the edits as printed with which `check` has begun its own refusal. */
static void skip_edits_told_by_check(struct diff_run *c, const struct diff *d, const char *path,
                                     const struct text_edits *edits)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *is_told = xcalloc(m->nservices + 1ul, sizeof(*is_told));

	if (!mark_refused_by_check(c, d, path, is_told))
		return;
	c->is_refused_by_check = true;
	services_mark_dependencies(m, is_told);
	VEC_EACH(edit, &edits->all)
		if (!edit->service || is_told[diff_service_named(d, edit->service)])
			table_find_or_add(&c->printed, hash_text(0, edit->line), 0);
}

/* Marks the services whose edits are still to be printed. Returns whether one of them is worse. */
static bool mark_newly_edited(const struct diff_run *c, const struct diff *d,
                              const struct text_edits *edits, bool *ret)
{
	bool has_any = false;

	VEC_EACH(edit, &edits->all) {
		const uint32_t service = diff_service_named(d, edit->service);

		if (service != NO_SERVICE && d->service_senses[service] & DIFF_WORSE &&
		    table_first(&c->printed, hash_text(0, edit->line)) == TABLE_END)
			has_any = ret[service] = true;
	}
	return has_any;
}

void diff_print_refusal(struct diff_run *c, const struct diff *d, const struct file_version *old,
                        const struct file_version *new)
{
	const uint32_t n = new->model->nservices;
	CLEANUP(free_pointer) bool *matters = xcalloc(n + 1ul, sizeof(*matters));
	CLEANUP(free_pointer) bool *is_edited = xcalloc(n + 1ul, sizeof(*is_edited));
	CLEANUP(text_edits_release) struct text_edits edits = {0};
	CLEANUP(vec_release) word_list lines = {0};

	c->has_worse = true;
	for (uint32_t v = 0; v < n; v++)
		matters[v] = d->service_senses[v] & DIFF_WORSE;
	find_edits_of_diff(d, old, new, &edits);
	text_edits_keep_causes(&edits, new->model, matters);
	if (c->check.has_run && !diff_is_of_other_parent(c) && !old->steps_back &&
	    !c->is_newly_excluded)
		skip_edits_told_by_check(c, d, new->source.name, &edits);
	VEC_EACH(edit, &edits.all)
		vec_push(&lines, edit->line);
	const struct refusal_form form = {
		.has_rows = !c->is_newly_excluded && mark_newly_edited(c, d, &edits, is_edited) ?
	                    is_edited :
	                    NULL,
		.lists_changes = !lines.len,
		.quotes_findings = !c->check.may_run || c->is_newly_excluded || new->imported.any,
	};

	if (edit_lines_print(c->task.out, &lines, &c->printed) || !lines.len)
		diff_text_refusal(c->task.out, d, &form, look_of_text(&c->in->output));
	else
		diff_text_verdict(c->task.out, d, look_of_text(&c->in->output));
}
