/* placement_findings - runs the rules on a loaded placement, and removes suppressed findings */
#include "check/run/placement_findings_p.h"

#include "advice/adviser.h"
#include "check/run/check_run_p.h"
#include "check/run/degraded_cluster.h"
#include "check/run/record_p.h"
#include "check/settings/repository_settings.h"
#include "import/placement/imported.h"
#include "input/command_input.h"
#include "loader/rewrite/rewrite.h"
#include "output/export_status.h"
#include "output/streams/findings_output.h"
#include "sql/tables/query.h"
#include "yaml/ignore_comments.h"

void file_findings_release(struct file_findings *f)
{
	vec_free(&f->suppressed);
	requirement_results_release(&f->results);
	diag_release(&f->diags);
}

void filter_findings(const struct check_run *c, const struct selection *selection,
                     const ignore_comment_list *ignore_comments, struct file_findings *f)
{
	suppress_findings(&f->diags, ignore_comments, selection, &f->suppressed);
	if (c->nearest)
		settings_apply(c->nearest, f->file.source, 0, selection, &f->diags, &f->suppressed);
}

void record_unfiltered_findings(struct check_run *c, const ignore_comment_list *ignore_comments,
                                const struct file_findings *f)
{
	CLEANUP(file_findings_release) struct file_findings all = {.file = f->file};
	CLEANUP(diag_release) struct diag_list merged = {0};

	if (!c->findings.journal)
		return;
	diag_append(&all.diags, &f->diags, 0);
	filter_findings(c, &(struct selection){0}, ignore_comments, &all);
	if (has_baseline(c)) /* it has made the rules report each shard */
		check_merge_findings(&all.diags, &merged);
	all.file.diags = has_baseline(c) ? &merged : &all.diags;
	record_check(c, &all.file);
}

bool wants_merged_findings(const struct check_run *c)
{
	return findings_want(&c->findings, false) || c->findings.journal;
}

void run_rules(struct check_run *c, struct file_findings *f, struct file_findings *by_shard)
{
	enum check_detail detail = c->set->new_only || has_baseline(c) ? CHECK_EACH_SHARD :
	                           wants_merged_findings(c)            ? CHECK_MERGED :
	                                                                 CHECK_UNIDENTIFIED;
	struct file_findings *const forms[] = {f, by_shard};
	CLEANUP(vec_release) ignore_comment_list ignore_comments = {0};
	size_t cap = f->diags.cap;

	ignore_comments_find(f->file.source, &f->diags.arena, &ignore_comments);
	if (ignore_comments.len || f->healthy || c->nearest || c->findings.journal ||
	    !selection_has_all(&c->selection))
		f->diags.cap = 0; /* suppression comes first: a limit could drop findings that count */
	if (by_shard)
		diag_append(&by_shard->diags, &f->diags, 0);
	requirement_results_begin(&f->results, f->file.model);
	f->file.results = &f->results;
	for (int i = 0; i < 2 && forms[i]; i++, detail = CHECK_UNIDENTIFIED)
		if (f->healthy)
			check_degraded(f->healthy, f->file.analysis, f->file.now, detail, &forms[i]->diags,
			               &f->results);
		else
			check_requirements(f->file.analysis, detail, f->skipped, &forms[i]->diags, &f->results);
	size_t checked = f->diags.all.len;
	query_check_rules(f->file.analysis, &c->rules, &f->diags);
	if (by_shard)
		diag_append(&by_shard->diags, &f->diags, checked);
	for (int i = 0; i < 2 && forms[i]; i++) {
		imported_set_positions(f->imported, f->file.model, &forms[i]->diags);
		if (!i)
			record_unfiltered_findings(c, &ignore_comments, f);
		filter_findings(c, &c->selection, &ignore_comments, forms[i]);
	}
	diag_limit(&f->diags, cap);
}

void advise_file(struct file_findings *f)
{
	const struct model_text text = rewrite_text_of_model(f->file.source);

	advise_findings(f->file.analysis, &text, &f->diags);
}

int begin_evaluation(struct check_run *c, struct file_findings *f, struct evaluation *ret)
{
	/* `watch --once` asks for the current state of a placement, too */
	const struct scenario *exported_state = f->imported->any || c->set->once ?
	                                            as_found_scenario(f->file.model) :
	                                            NULL;

	*ret = (struct evaluation){.engine = engine_new(f->file.model)};
	int status = start_point_create(c->in, ret->engine, exported_state, &ret->start);
	if (status != EXIT_OK)
		return status;
	if (ret->start.ignores_as_found && !c->in->output.quiet)
		as_found_note_ignored(f->file.source, f->imported, f->file.model,
		                      as_found_fix(c->in));
	f->file.analysis = start_point_analysis(ret->engine, &ret->start);
	analysis_set_work_limit(f->file.analysis, &c->task.work_limit);
	work_set_progress(&c->task.work_limit, "checking files", c->nchecked, c->ninputs);
	if (ret->start.found) {
		export_status_compute(f->file.analysis, ret->start.found, &ret->now);
		ret->now.after = ret->start.more ? c->in->input.after : NULL;
		ret->now.scenario = f->imported->any ? NULL : AS_FOUND;
		f->file.now = &ret->now;
		f->healthy = ret->start.more ? NULL : analysis_new(ret->engine);
	}
	return EXIT_OK;
}

void end_evaluation(struct file_findings *f, struct evaluation *e)
{
	analysis_free(f->healthy);
	analysis_free(f->file.analysis);
	state_free(e->start.state);
	engine_free(e->engine);
	export_status_release(&e->now);
}
