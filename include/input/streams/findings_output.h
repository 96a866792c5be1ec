/* findings_output - the reports of `check`, and its exit status */
#ifndef INPUT_STREAMS_FINDINGS_OUTPUT_H
#define INPUT_STREAMS_FINDINGS_OUTPUT_H

#include "input/streams/output_options.h"
#include "io/exit_status.h"
#include "io/option_values.h"
#include "io/output_file.h"
#include "output/check/check_report.h"

/*
 * Collects the reports that all --format options request. The command line overrides the
 * environment, and for standard output the last option counts. Returns EXIT_USAGE after a message
 * if one file gets two formats.
 */
int findings_choose_outputs(const output_list *requested, output_list *ret);
/* Returns the report for standard output, or NULL if no option sets it. */
const struct output_choice *findings_standard_output(const output_list *outputs);

/*
 * Writes the reports of `check` to standard output and files, records findings in the journal, and
 * computes the exit status. Other commands use it to report invalid files.
 */

#define TEXT_CAP 200 /* maximum number of findings for a file in text */

struct journal;

struct findings {
	VEC(struct findings_report {
		struct report report;
		struct output_file file;
		const char *path; /* path of the output file, or NULL for standard output */
	}) reports;
	/* records the findings, or NULL; belongs to the caller */
	struct journal *journal;
	int status;              /* the worst exit status so far */
	bool was_stopped;        /* by the time limit or Ctrl-C */
};

/* Sets the exit status, unless it is worse already. */
static inline void findings_raise_status(struct findings *f, int status)
{
	f->status = worse_status(f->status, status);
}
/* Begins the report to standard output. `format` is an index of findings_formats. */
void findings_begin(struct findings *f, const struct output_options *set, int format);
/* Shortens the report on standard output for a hook, which prints little if it passes. */
void findings_set_hook(struct findings *f);
/*
 * Adds a report to a file. `path` is borrowed. If the file can't be written, reports that and
 * continues without it. The exit status is then EXIT_IO.
 */
void findings_add(struct findings *f, const struct output_options *set, int format,
                  const char *path);
/*
 * Returns whether any report wants a finding for each shard or, if not `each_shard`, merged ones.
 */
bool findings_want(const struct findings *f, bool each_shard);
/* Returns whether all reports are text, which shows at most TEXT_CAP findings for each file. */
bool findings_for_people(const struct findings *f);
/* Returns whether a finding so far fails the run. */
bool findings_have_failed(const struct findings *f);

/*
 * Adds a file to all reports. `by_shard` has a finding for each shard, and `file` has merged ones.
 * Both may be the same.
 */
void findings_file(struct findings *f, const struct checked_file *file,
                   const struct checked_file *by_shard);
/* Lists a file as not checked. `why` says why it can't be read, or is NULL if it was skipped. */
void findings_unchecked(struct findings *f, const char *name, const char *why);
/* Ends the reports and prints their summaries. Returns the exit status, by --fail-on. */
int findings_end(struct findings *f);

#endif
