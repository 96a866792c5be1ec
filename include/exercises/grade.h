/*
 * grade - grades the submission to an exercise.
 *
 * A submission is untrusted, and is never loaded as a placement. Only the replicas and the allowed
 * settings are taken from it, and put into the text of the exercise. So nothing else in it has any
 * effect: not its topology, systems, requirements, comments or includes.
 */
#ifndef EXERCISES_GRADE_H
#define EXERCISES_GRADE_H

#include <stdio.h>

#include "exercises/assignment.h"
#include "output/format.h"
#include "output/print_document.h"

#define MAX_SUBMISSION_BYTES ((size_t)1 << 20) /* in addition to the size of the exercise */

enum grade_result {
	GRADE_PASSED, GRADE_FAILED,
	GRADE_INVALID, /* unreadable, or it breaks the rules of the exercise; nothing is met */
	GRADE_RESULTS
};

/* All texts of a grade are sanitized, except for the names of the file and the student. */
struct graded_criterion {
	const char *text;
	const char *service; /* or NULL */
	bool is_met;
	const char *reason;  /* the failure that breaks it, or the measured value; may be NULL */
	const char *actions; /* the actions that reproduce this failure, or NULL */
};

/* A setting that the submission deleted, and the value of the starting file that is used for it. */
struct kept_setting {
	const char *key; /* "db.system" */
	const char *value;
};

struct grade {
	const char *file;
	const char *student; /* set by the caller, for tables */
	bool is_attempt; /* the file is meant as a submission to this exercise, though maybe invalid */
	enum grade_result result;
	VEC(struct graded_criterion) criteria;
	uint32_t nmet;             /* number of criteria that are met */
	struct diag_list errors;   /* why it is invalid, with positions in the submission */
	VEC(const char *) ignored; /* changes that had no effect: "topology", "db.survive" */
	VEC(struct kept_setting) kept;
	struct arena arena;
};
typedef VEC(struct grade) grade_list;

/* Grades a submission. The result borrows its name; release it with grade_release(). */
struct grade grade_submission(const struct assignment *a, const struct source *submission);
/* The grade of a file or directory from which no submission can be read. */
struct grade grade_invalid(const struct assignment *a, const char *file, const char *why);
/* Grades the solution in the exercise, which must have one. Errors have positions in that file. */
struct grade grade_solution(const struct assignment *a);
void grade_release(struct grade *g);

/* ---- grade_report.c ---- */

/* Prints what a student needs: each requirement, and the failure that breaks it. */
void grade_print(FILE *out, const struct assignment *a, const struct grade *g);
/* Prints the solution in the exercise, and its grade. */
void grade_print_solution(FILE *out, const struct assignment *a, const struct grade *g);
/* Prints a row for each submission. */
void grade_print_all(FILE *out, const struct assignment *a, const grade_list *all,
                     enum format format, struct text_look look);

#endif
