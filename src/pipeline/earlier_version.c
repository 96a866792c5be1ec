/* earlier_version - a placement as it was at the revision of --new-only */
#include "pipeline/earlier_version_p.h"

#include "io/error_messages.h"

static int load_old_file(struct check_run *c, const struct loaded_file *now,
                         struct earlier_version *ret)
{
	CLEANUP(sb_release) struct strbuf why = {0};
	struct file_version *old = &ret->file;
	enum git_result answer = file_version_at(old, c->set->new_only, &now->source, &c->arena, &why);

	if (answer == GIT_FAILED)
		return report_read_error(old->name, sb_text(&why));
	old->source.usual_load = now->source.usual_load;
	if (answer != GIT_FOUND || file_version_load(old) != LOAD_OK)
		return EXIT_OK;
	if (diff_align_limits(old->model, now->model)) {
		engine_free(old->engine);
		old->engine = NULL;
	}
	diff_unchanged_shards((const struct source *[]){&old->source, &now->source},
	                      (const struct model *[]){old->model, now->model}, ret->unchanged);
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

int earlier_version_load(struct check_run *c, const struct loaded_file *now,
                         struct earlier_version *ret)
{
	if (!c->set->new_only)
		return EXIT_OK;
	ret->file.no_settings = c->in->input.no_settings;
	if (!now->imported.any)
		return load_old_file(c, now, ret);
	const int status = import_old_exports(c, &now->source, &ret->file);

	ret->file.source.usual_load = now->source.usual_load;
	if (ret->file.imported.any)
		file_version_load(&ret->file);
	return status;
}

static void evaluate_old_exports(struct check_run *c, struct earlier_version *v)
{
	struct finding_list *list = &v->of_exports.forms[FORM_BY_SHARD];

	v->evaluation = (struct evaluation){
		.source = &v->file.source,
		.imported = &v->file.imported,
		.model = v->file.model,
		.load_diags = &v->file.diags,
	};
	if (evaluation_begin(c, &v->evaluation) != EXIT_OK)
		return;
	evaluate_rules(c, &v->evaluation, NULL, &v->of_exports);
	if (c->nearest)
		settings_apply(c->nearest, &v->file.source, 0, &c->selection, &list->diags,
		               &list->suppressed);
	v->findings = &list->diags;
}

void earlier_version_evaluate(struct check_run *c, struct earlier_version *v)
{
	if (!v->file.model)
		return;
	input_assume_quietly(v->file.model, &c->in->input.assumed);
	if (v->file.imported.any) {
		evaluate_old_exports(c, v);
		return;
	}
	file_version_check(&v->file, v->unchanged[DIFF_OLD], &c->task.work_limit);
	v->findings = &v->file.diags;
}

void earlier_version_release(struct earlier_version *v)
{
	file_findings_release(&v->of_exports);
	evaluation_release(&v->evaluation);
	free_all(v->unchanged[DIFF_OLD], v->unchanged[DIFF_NEW]);
	file_version_release(&v->file);
}
