/*
 * assignment - an exercise file that is loaded: its task, its requirements, and the starting file.
 *
 * An exercise is a placement file with a section `exercise`. Its services are the starting point,
 * and their `survive`, `spread`, `rpo` and `rto` are requirements for the submission.
 *
 * struct assignment is the loaded exercise, and each requirement is a struct criterion. grade.h
 * turns a student's submission into a struct grade. Criteria always come from the exercise, so a
 * submission can't weaken them.
 */
#ifndef EXERCISES_ASSIGNMENT_H
#define EXERCISES_ASSIGNMENT_H

#include "base/diag.h"
#include "model/exercise.h"
#include "yaml/source.h"
#include "yaml/tree.h"

/* The caller sets the first three fields, which are borrowed, and calls assignment_open(). */
struct assignment {
	const char *name;            /* "three-replicas" */
	const struct source *source;
	const struct model *model;   /* has an exercise */
	struct yaml_tree tree;
	const struct yaml_node *root;
	const struct yaml_node *solution; /* the choices for each service, or NULL */
};

/*
 * Prepares a loaded file for grading. Returns false, with errors in `diags`, if it has anything
 * that can't be graded. The caller releases it in any case.
 */
bool assignment_open(struct assignment *a, struct diag_list *diags);
void assignment_release(struct assignment *a);

/* ---- criteria.c ---- */

enum criterion_kind {
	CRITERION_MACHINES,
	CRITERION_OF_SERVICE, /* `item` is as in struct service_requirement */
	CRITERION_LATENCY,
	CRITERION_RUNS_AFTER, /* `item` is the index in `runs_after` */
};

/* One requirement of an exercise. Every submission is graded by the same list. */
struct criterion {
	enum criterion_kind kind;
	uint32_t service;  /* NO_SERVICE for CRITERION_MACHINES */
	uint32_t item;
};
typedef VEC(struct criterion) criterion_list;

/* Appends the criteria of an exercise: the machine limit, if any, and then each service's. */
void assignment_list_criteria(const struct model *m, criterion_list *ret);
/* Returns what the exercise says about a service, or NULL if students don't change it. */
const struct exercise_service *assignment_service(const struct model *m, uint32_t service);
/* Adds "db must keep running if any one zone fails", sanitized. */
void sb_add_criterion(struct strbuf *sb, const struct model *m, const struct criterion *c);

/* ---- task_text.c ---- */

/* Adds sanitized lines: the title, the task, what may be changed, and the requirements. */
void sb_add_task(struct strbuf *sb, const struct assignment *a);
/* Adds the file that a student begins with. `how_to` are lines for the comment at its top. */
void sb_add_starting_file(struct strbuf *sb, const struct assignment *a, const char *how_to);
/*
 * Adds a text of a file as sanitized lines, filled to the width of a terminal. The first line
 * begins with `prefix`, and the others are indented by its length.
 */
void sb_add_paragraphs(struct strbuf *sb, const char *prefix, const char *text);

#endif
