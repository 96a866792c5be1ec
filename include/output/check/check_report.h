/*
 * check_report - the report of `check`, written file by file in one of several formats for people,
 * editors and CI.
 *
 *	struct report r;
 *	report_begin(&r, FINDINGS_sarif, &options);
 *	report_file(&r, &judged);
 *	report_end(&r);
 *
 * A struct report counts the findings of each struct checked_file, and decides whether the run has
 * failed. Each format is a struct findings_format, with functions for the beginning, each file and
 * the end. All text from files and their names is escaped, so that it can't add lines, workflow
 * commands or XML elements.
 */
#ifndef OUTPUT_CHECK_CHECK_REPORT_H
#define OUTPUT_CHECK_CHECK_REPORT_H

#include <stdbool.h>
#include <stdio.h>

#include "base/diag.h"
#include "base/shell_words.h"
#include "check/requirement_results.h"
#include "check/suppress.h"
#include "output/print_document.h"
#include "yaml/source.h"

#define FINDINGS_FORMATS(X) X(text) X(json) X(gcc) X(github) X(gitlab) X(sarif) X(junit) X(xunit) \
	X(checkstyle) X(rdjson)

enum findings_format_number {
#define X(name) FINDINGS_##name,
	FINDINGS_FORMATS(X)
#undef X
};

struct export_status;
struct reported_workloads;
struct room_report;

/* The results for one file. */
struct checked_file {
	const struct source *source;
	const struct diag_list *diags; /* sorted */
	const struct model *model;     /* NULL if the file could not be loaded */
	struct analysis *analysis;     /* NULL if the file could not be loaded */
	/* findings hidden by comments in the file or by settings, or NULL */
	const suppressed_list *suppressed;
	/* actions taken before the check, or NULL for the healthy state */
	const char *after;
	/* the checked state of a cluster that was exported with something down, or NULL */
	const struct export_status *now;
	bool has_only_new;             /* --new-only has taken out the findings that it had before */
	bool imported;                 /* generated from exports, so there is no text to edit */
	/* lowest severity that fails the run; above SEVERITY_ERROR: none */
	int fail_severity;
	const struct reported_workloads *workloads; /* NULL unless it is a Kubernetes manifest */
	const struct room_report *room; /* for the pods of a Kubernetes cluster, or NULL */
	const struct requirement_results *results; /* or NULL */
	/* for text only; JSON always has the workloads, the room and the tolerances */
	bool show_tables, show_tolerance;
	bool is_directory; /* in which nothing was checked, so it doesn't count as a file */
	bool is_alone; /* no other file is checked, so the text lists its requirements */
	/* for a hook's text: the edits behind the findings, and how many services they are about */
	word_list edits;
	size_t edited_services;
};

static inline bool checked_file_fails(const struct checked_file *file)
{
	return (file->fail_severity <= SEVERITY_ERROR && file->diags->errors) ||
	       (file->fail_severity <= SEVERITY_WARNING && file->diags->warnings) ||
	       (file->fail_severity <= SEVERITY_NOTE && file->diags->notes);
}

struct unchecked_file { const char *name, *why; }; /* borrowed */

struct report_options {
	FILE *out;
	struct text_look look;
	bool quiet;
	bool verbose;        /* text prints every finding and every row, without folding */
	bool is_hook;        /* text shows only warnings, unless the run fails */
	bool suppressed;     /* include suppressed findings in formats that can mark them */
	const char *version; /* version of faultline */
};

struct report {
	const struct findings_format *format;
	struct report_options set;

	size_t files, errors, warnings, notes, suppressed;
	/* a file has findings at or above its lowest failing severity */
	bool failed;
	/* for the caller to set before the end: a file was unreadable, or the run was stopped */
	bool is_incomplete;
	size_t omitted;                      /* findings omitted because of a limit of the format */
	VEC(struct unchecked_file) skipped, unread; /* `why` is NULL for skipped files */
	word_list codes;                            /* codes of all findings, without duplicates */
	struct report_state *state;             /* private: data that formats keep until the end */
};

/* what the paths of files are relative to */
enum path_start {
	PATHS_IN_REPOSITORY, /* the top directory of the repository */
	PATHS_FROM_HERE,     /* the working directory */
	PATHS_AS_NAMED,
};

struct findings_format {
	bool for_people;   /* limited number of findings, colors, and tolerances */
	/*
	 * one finding for each shard instead of one with a count, and findings in an included file for
	 * each file that includes it
	 */
	bool each_shard;
	/* JUnit without the attributes that the xUnit plugin of Jenkins rejects */
	bool xunit;
	enum path_start paths;
	void (*begin)(struct report *r);
	/* Writes a file with its findings. Formats that only list findings have `finding` instead. */
	void (*file)(struct report *r, const struct checked_file *file);
	void (*finding)(struct report *r, const struct checked_file *file, const struct diag *d);
	/* Writes a file that was not checked. Without it, only unreadable files appear, as findings. */
	void (*unchecked)(struct report *r, const struct unchecked_file *u);
	void (*end)(struct report *r);
};
/* indexed by enum findings_format_number */
extern const struct findings_format *const findings_formats[];
extern const char *const findings_format_names[];              /* ends with NULL */

/* Starts a report. `format` is an enum findings_format_number. */
void report_begin(struct report *r, int format, const struct report_options *set);
/*
 * Adds a file to the report. A finding in an included file is reported only once, unless the format
 * has `each_shard`.
 */
void report_file(struct report *r, const struct checked_file *file);
/* Returns whether it would show a fix for a finding. `file` only needs `diags` and its severity. */
bool report_needs_advice(const struct report *r, const struct checked_file *file,
                         const struct diag *d);
/*
 * Adds a file that was not checked. `why` says why it is unreadable, or is NULL if it was skipped
 * because it isn't a placement file. Both texts must stay valid until report_end.
 */
void report_unchecked(struct report *r, const char *name, const char *why);
/* Ends the report and frees its memory. The counts stay valid. */
void report_end(struct report *r);

#endif
