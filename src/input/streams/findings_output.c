/* findings_output - the reports of `check`, and its exit status */
#include "input/streams/findings_output.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/path.h"
#include "base/version.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/output_file.h"
#include "io/progress.h"
#include "io/text_output.h"
#include "output/format.h"

/* ---- which reports `check` writes to which files ---- */

static bool is_same_target(const struct output_choice *a, const struct output_choice *b)
{
	if (!a->file || !b->file)
		return !a->file && !b->file;
	CLEANUP(free_pointer) char *first = path_simplified(a->file);
	CLEANUP(free_pointer) char *second = path_simplified(b->file);
	return !strcmp(first, second);
}

static struct output_choice *find_target(const output_list *outputs,
                                         const struct output_choice *wanted)
{
	for (size_t i = 0; i < outputs->len; i++)
		if (is_same_target(&outputs->at[i], wanted))
			return &outputs->at[i];
	return NULL;
}

int findings_choose_outputs(const output_list *requested, output_list *ret)
{
	VEC_EACH(o, requested) {
		struct output_choice *before = find_target(ret, o);

		/* a file can't get two formats; for standard output, the last one counts */
		if (!before)
			vec_push(ret, *o);
		else if (o->file && before->source == o->source && before->choice != o->choice)
			return report_usage_error("'%s' can't be both %s and %s", o->file,
			                          findings_format_names[before->choice],
			                          findings_format_names[o->choice]);
		else
			*before = *o;
	}
	return EXIT_OK;
}

const struct output_choice *findings_standard_output(const output_list *outputs)
{
	return find_target(outputs, &(struct output_choice){.file = NULL});
}

_Static_assert((int)FINDINGS_text == FORMAT_TEXT && (int)FINDINGS_json == FORMAT_JSON,
               "the formats of all commands");

/* ---- reports ---- */

static void begin_report(struct findings *f, const struct output_options *set, int format,
                         struct findings_report r, FILE *out)
{
	/* output files have colors only with --color always */
	struct text_look look = r.path ? (struct text_look){.color = set->color == WHEN_ALWAYS} :
	                                 look_of_output(set->color);

	look.color &= findings_formats[format]->for_people;
	report_begin(&r.report, format, &(struct report_options){
		.out = out, .look = look, .quiet = set->quiet, .verbose = set->verbose,
		.suppressed = set->suppressed, .version = FAULTLINE_VERSION,
	});
	vec_push(&f->reports, r);
}

void findings_begin(struct findings *f, const struct output_options *set, int format)
{
	bool is_text = format == FINDINGS_text || format == FINDINGS_gcc;

	*f = (struct findings){0};
	begin_report(f, set, format, (struct findings_report){0}, is_text ? text_output() : stdout);
}

void findings_set_hook(struct findings *f)
{
	f->reports.at[0].report.set.is_hook = true;
}

void findings_add(struct findings *f, const struct output_options *set, int format,
                  const char *path)
{
	struct findings_report r = {.path = path};

	if (output_file_begin(&r.file, path))
		begin_report(f, set, format, r, r.file.out);
	else
		f->status = report_write_error(path, errno);
}

bool findings_want(const struct findings *f, bool each_shard)
{
	for (size_t i = 0; i < f->reports.len; i++)
		if (f->reports.at[i].report.format->each_shard == each_shard)
			return true;
	return false;
}

bool findings_for_people(const struct findings *f)
{
	for (size_t i = 0; i < f->reports.len; i++)
		if (!f->reports.at[i].report.format->for_people)
			return false;
	return true;
}

bool findings_have_failed(const struct findings *f)
{
	return f->reports.at[0].report.failed;
}

/* ---- files ---- */

/* Adds a file to a report. Reports for people have a limited number of findings. */
static void add_file_to_report(struct report *r, const struct checked_file *file)
{
	struct checked_file shown = *file;
	struct diag_list first = *file->diags;

	if (!r->format->for_people ||
	    (file->workloads && !r->set.verbose)) { /* the text folds those of manifests */
		report_file(r, file);
		return;
	}
	memset(&first.all, 0, sizeof first.all);
	DIAG_EACH(d, file->diags)
		vec_push(&first.all, d);
	diag_limit(&first, TEXT_CAP);
	shown.diags = &first;
	report_file(r, &shown);
	vec_free(&first.all);
}

void findings_file(struct findings *f, const struct checked_file *file,
                   const struct checked_file *by_shard)
{
	progress_hide();
	for (size_t i = 0; i < f->reports.len; i++) {
		struct report *r = &f->reports.at[i].report;

		add_file_to_report(r, r->format->each_shard ? by_shard : file);
	}
}

void findings_unchecked(struct findings *f, const char *name, const char *why)
{
	progress_hide();
	for (size_t i = 0; i < f->reports.len; i++)
		report_unchecked(&f->reports.at[i].report, name, why);
}

/* ---- end of the reports ---- */

int findings_end(struct findings *f)
{
	progress_hide();
	VEC_EACH(r, &f->reports) {
		/* an error message already says why nothing was checked */
		r->report.set.quiet |= f->status != EXIT_OK && !r->report.files && !r->report.skipped.len;
		r->report.is_incomplete = f->was_stopped || f->status > EXIT_FINDINGS;
		report_end(&r->report);
		if (r->report.omitted)
			print_note("%zu least severe findings omitted: the report format has a size limit",
			           r->report.omitted);
		if (r->report.failed)
			findings_raise_status(f, EXIT_FINDINGS);
		if (r->path && !output_file_end(&r->file))
			f->status = report_write_error(r->path, errno);
	}
	vec_free(&f->reports);
	return f->status;
}
