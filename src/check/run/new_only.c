/* new_only - reports the findings that a git revision or a baseline does not have */
#include "check/run/new_only_p.h"

#include "analysis/diff/diff.h"
#include "check/diff/file_version.h"
#include "check/rule_list.h"
#include "check/run/baseline_p.h"
#include "check/run/check_run_p.h"
#include "check/run/placement_findings_p.h"
#include "git/git.h"
#include "input/command_input.h"
#include "input/read_files.h"
#include "io/error_messages.h"
#include "kubernetes/run/manifest_check.h"
#include "output/streams/findings_output.h"

/* Returns whether a finding is the one at `next` in a list, and if so, moves `next` behind it. */
static bool take_if_next(const diag_pointers *list, size_t *next, const struct diag *d)
{
	if (*next == list->len || list->at[*next] != d)
		return false;
	(*next)++;
	return true;
}

/* Removes the findings that an old version has, too. */
static void remove_known(const struct model *old, const struct diag_list *known,
                         struct file_findings *f)
{
	CLEANUP(vec_release) diag_pointers added = {0};
	size_t next = 0; /* in `added`, which has the order of the list */

	diff_new_findings((struct diff_file[]){
		{.model = old, .findings = known}, {.model = f->file.model, .findings = &f->diags},
	}, &added);
	DIAG_REMOVE(d, &f->diags, !take_if_next(&added, &next, d));
}

/* Finds the findings that a placement file didn't have at the revision. Returns an exit status. */
static int find_new_in_file(struct check_run *c, struct file_findings *f)
{
	const struct source *source = f->file.source;
	bool *unchanged[DIFF_SIDES] = {NULL}; /* [side][shard] */
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	CLEANUP(file_version_release)
	struct file_version old = {.no_settings = c->in->input.no_settings};
	enum git_result answer = file_version_at(&old, c->set->new_only, source, &arena, &why);

	if (answer == GIT_FAILED)
		return report_read_error(old.name, sb_text(&why));
	old.source.usual_load = source->usual_load;
	bool was_valid = answer == GIT_FOUND && file_version_load(&old) == LOAD_OK;
	if (was_valid)
		diff_unchanged_shards((const struct source *[]){&old.source, source},
		                      (const struct model *[]){old.model, f->file.model}, unchanged);
	f->skipped = unchanged[DIFF_NEW];
	run_rules(c, f, NULL);
	if (was_valid) {
		input_assume_quietly(old.model, &c->in->input.assumed);
		file_version_check(&old, unchanged[DIFF_OLD], &c->task.work_limit);
		remove_known(old.model, &old.diags, f);
	}
	free_all(unchanged[DIFF_OLD], unchanged[DIFF_NEW]);
	return EXIT_OK;
}

/* Imports those exports of a placement that the revision has. Returns an exit status. */
static int import_old_exports(struct check_run *c, const struct source *now,
                              struct file_version *ret)
{
	CLEANUP(vec_release) VEC(struct source) found = {0};

	for (size_t i = 1; i < source_nfiles(now); i++) {
		const struct source *export = source_file(now, i);
		CLEANUP(sb_release) struct strbuf why = {0};
		CLEANUP(file_version_release) struct file_version old = {0};
		enum git_result answer = file_version_at(&old, c->set->new_only, export, &c->arena, &why);
		struct source copy;

		if (answer == GIT_FAILED) {
			VEC_EACH(source, &found)
				source_release(source);
			return report_read_error(old.name, sb_text(&why));
		}
		if (answer != GIT_FOUND)
			continue;
		/* with today's name, which services and settings can depend on */
		source_from_text(&copy, export->name, old.source.text, old.source.len);
		vec_push(&found, copy);
	}
	if (found.len)
		files_import_sources(c->in, found.at, found.len, &ret->source, &ret->imported);
	return EXIT_OK;
}

/* The same for exports. The old ones are checked with what was down then. */
static int find_new_in_exports(struct check_run *c, struct file_findings *f)
{
	CLEANUP(file_version_release) struct file_version old = {0};
	int status = import_old_exports(c, f->file.source, &old);

	if (status != EXIT_OK)
		return status;
	run_rules(c, f, NULL);
	old.source.usual_load = f->file.source->usual_load;
	if (!old.imported.any || file_version_load(&old) != LOAD_OK)
		return EXIT_OK;
	CLEANUP(exported_room_release) struct exported_room room = {0};
	CLEANUP(file_findings_release) struct file_findings known = {
		.file = {.source = &old.source, .model = old.model}, .imported = &old.imported,
	};
	struct evaluation e;

	diag_append(&known.diags, &old.diags, 0);
	exported_room_check(&room, c->in, &old.source, old.model, &c->task.work_limit, &known.diags);
	if (begin_evaluation(c, &known, &e) == EXIT_OK) {
		run_rules(c, &known, NULL);
		remove_known(old.model, &known.diags, f);
	}
	end_evaluation(&known, &e);
	return EXIT_OK;
}

static int find_since_revision(struct check_run *c, struct file_findings *f)
{
	if (c->set->new_only)
		return f->imported->any ? find_new_in_exports(c, f) : find_new_in_file(c, f);
	run_rules(c, f, NULL);
	return EXIT_OK;
}

void report_new_findings(struct check_run *c, struct file_findings *f)
{
	CLEANUP(file_findings_release) struct file_findings merged = {.file = f->file};

	f->diags.cap = 0;
	int status = find_since_revision(c, f);
	findings_raise_status(&c->findings, status);
	if (status != EXIT_OK)
		return;
	apply_baseline(c, f);
	advise_file(f);
	check_merge_findings(&f->diags, &merged.diags);
	merged.file.diags = &merged.diags;
	merged.file.results = f->file.results;
	findings_file(&c->findings, &merged.file, &f->file);
}
