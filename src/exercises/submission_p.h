/* submission - puts a student's choices from a submission into the text of the exercise. */
#ifndef EXERCISES_SUBMISSION_P_H
#define EXERCISES_SUBMISSION_P_H

#include "exercises/grade.h"

/* ---- submission_rules.c ---- */

/* Reports a mistake in a submission. Returns it, so that a hint can be added. */
#define submission_error(diags, pos, ...) diag_error((diags), "FL043", (pos), __VA_ARGS__)

static inline bool is_same_position(struct src_pos a, struct src_pos b)
{
	return a.line == b.line && a.col == b.col;
}

/* Returns the mapping of a service in the tree of an exercise or a submission, or NULL. */
const struct yaml_node *service_node(const struct yaml_node *root, const struct model *m,
                                     uint32_t service);
/* Returns whether students set this key of the service. */
bool is_chosen_key(const struct exercise_service *service, const char *key);
/* Reports a value that isn't offered for a key, or a role if `key` is NULL. */
void report_unoffered(const char *key, const struct yaml_node *value,
                      const struct allowed_words *offered, struct diag_list *errors);
/* Reports what is missing or has the wrong shape in the services of a submission. */
void check_choices(const struct assignment *a, const struct yaml_node *submission,
                   struct diag_list *errors);
/*
 * `why` says that the setting at `pos` in the submission has no effect. If the
 * student chose that setting, adds it to `errors`.
 */
void check_idle_setting(const struct assignment *a, const struct yaml_node *submission,
                        const char *why, struct src_pos pos, struct diag_list *errors);
/* Reports replicas that don't have a machine of their own. `m` is the model with the submission. */
void check_machines(const struct model *m, const struct yaml_node *submission,
                    struct diag_list *errors);

/* ---- spellings.c ---- */

/* A value or a role in a submission that the exercise doesn't list in that spelling. */
struct unlisted_value {
	uint32_t service;
	const char *key; /* NULL for a role */
	const struct allowed_words *offered;
	const struct yaml_node *value;
	const char *meaning; /* the text to load; NULL leaves a role out */
	bool is_offered;     /* `meaning` is one of the offered words */
};
typedef VEC(struct unlisted_value) spelling_list;

/* Lists those of a submission that has passed check_choices(). Each means its own text at first. */
void find_spellings(const struct assignment *a, const struct yaml_node *submission,
                    spelling_list *ret);
/* Sets their meanings, and reports those that make a choice which the exercise doesn't offer. */
void resolve_spellings(const struct assignment *a, const struct yaml_node *submission,
                       const struct model *as_written, spelling_list *spellings,
                       struct diag_list *errors);

/* ---- submission_text.c ---- */

/* The text of the exercise, with a submission's choices in it. */
struct submission_text {
	const spelling_list *spellings; /* their meanings replace the submission's texts; or NULL */
	uint32_t service; /* the one that is being written: with aliases, several can share a value */
	struct strbuf text;
	struct source source; /* wraps `text` for the loader */
	/* for each line of `text`, its position in the submission; line 0: it is from the exercise */
	VEC(struct src_pos) origins;
};
/*
 * Writes the exercise with the choices of a submission that has passed check_choices(), and loads
 * it. Returns the model for the caller to free, or NULL after errors. `diags` have positions in
 * `t`.
 */
struct model *load_submission(struct submission_text *t, const struct assignment *a,
                              const struct yaml_node *submission, struct diag_list *diags);
/* Translates a position in the text into one in the submission. */
struct src_pos position_in_submission(const struct submission_text *t, struct src_pos pos);
/* Adds a message about the text as an error with its position in the submission. */
void copy_error(struct diag_list *errors, const struct submission_text *t, const struct diag *d);
void submission_text_release(struct submission_text *t);

/* ---- ignored_changes.c ---- */

/* Reports a submission that was written for another exercise. */
void check_same_exercise(const struct assignment *a, const struct yaml_node *submission,
                         struct diag_list *errors);
/* Lists what the submission changes besides its choices. */
void find_ignored_changes(struct grade *g, const struct assignment *a,
                          const struct yaml_node *submission);
/* Lists the settings that the submission deleted. */
void find_kept_settings(struct grade *g, const struct assignment *a,
                        const struct yaml_node *submission);

/* ---- offered_choices.c ---- */

/* Reports values in `choose` and `roles` with which no submission could be loaded. */
void check_offered_choices(const struct assignment *a, struct diag_list *errors);

/* ---- solution.c ---- */

/* Reports the keys of the solution that students can't set. */
void check_solution_keys(const struct assignment *a, struct diag_list *errors);
/* Adds the solution as sanitized lines of YAML. It must be a valid submission. */
void sb_add_solution(struct strbuf *sb, const struct assignment *a);

/* ---- task_text.c ---- */

/* Returns whether the starting file would reveal the solution. */
bool reveals_solution(const struct assignment *a);

#endif
