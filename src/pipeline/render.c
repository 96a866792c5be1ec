/* render - the last stage of `check`: passes a file and its findings to the reports */
#include "pipeline/stages_p.h"

struct checked_file describe_placement(const struct check_run *c, const struct loaded_file *file,
                                       const struct evaluation *e)
{
	struct checked_file ret = {
		.source = &file->source,
		.model = file->model,
		.after = c->in->input.after,
		.is_alone = c->is_alone,
		.show_tolerance = shows_tolerance(c),
		.show_tables = c->is_alone || shows_tolerance(c),
		.fail_severity = fail_severity(c),
		.imported = file->imported.any,
		.has_only_new = c->set->new_only != NULL,
	};

	if (e) {
		ret.analysis = e->analysis;
		ret.now = e->start.found ? &e->now : NULL;
		ret.room = e->room;
		ret.results = &e->results;
	}
	return ret;
}

struct checked_file describe_manifest(const struct check_run *c, const struct checked_manifest *m)
{
	return (struct checked_file){
		.source = &m->source,
		.show_tables = c->is_alone || shows_tolerance(c),
		.fail_severity = fail_severity(c),
		.workloads = &m->workloads,
		.room = m->room,
	};
}

static struct checked_file with_findings(struct checked_file file,
                                         const struct finding_list *wanted,
                                         const struct finding_list *other)
{
	const struct finding_list *list = wanted->exists ? wanted : other;

	file.diags = &list->diags;
	file.suppressed = &list->suppressed;
	return file;
}

void render_file(struct check_run *c, const struct checked_file *file,
                 const struct file_findings *f)
{
	const struct finding_list *merged = &f->forms[FORM_MERGED], *each = &f->forms[FORM_BY_SHARD];
	const struct checked_file by_cause = with_findings(*file, merged, each);
	const struct checked_file by_shard = with_findings(*file, each, merged);

	DIAG_EACH(d, by_cause.diags)
		if (d->severity == SEVERITY_WARNING && file->fail_severity <= SEVERITY_WARNING &&
		    !file->imported)
			c->failing_warning = arena_strdup(&c->arena, d->code);
	c->has_failing_error |= by_cause.diags->errors && checked_file_fails(&by_cause);
	findings_file(&c->findings, &by_cause, &by_shard);
}
