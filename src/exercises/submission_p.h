/* submission - puts a student's choices from an answer into the text of the exercise. */
#ifndef EXERCISES_SUBMISSION_P_H
#define EXERCISES_SUBMISSION_P_H

#include "exercises/grade.h"

/* ---- submission_rules.c ---- */

/* Reports a mistake in an answer. Returns it, so that a hint can be added. */
#define answer_error(diags, pos, ...) diag_error((diags), "FL043", (pos), __VA_ARGS__)

static inline bool is_same_position(struct src_pos a, struct src_pos b)
{
	return a.line == b.line && a.col == b.col;
}

/* Returns the mapping of a service in the tree of an exercise or an answer, or NULL. */
const struct yaml_node *service_node(const struct yaml_node *root, const struct model *m,
                                     uint32_t service);
/* Returns whether students set this key of the service. */
bool is_chosen_key(const struct exercise_service *service, const char *key);
/* Reports what is missing or not allowed in the services of an answer. */
void check_choices(const struct assignment *a, const struct yaml_node *answer,
                   struct diag_list *errors);
/* Makes the loader's note that a setting has no effect an error, if the answer sets it at `pos`. */
void check_idle_setting(const struct assignment *a, const struct yaml_node *answer,
                        const struct diag *note, struct src_pos pos, struct diag_list *errors);
/* Reports replicas that don't have a machine of their own. `m` is the model with the answer. */
void check_machines(const struct model *m, const struct yaml_node *answer,
                    struct diag_list *errors);

/* ---- submission_text.c ---- */

struct answered_text {
	struct strbuf text;
	struct source source; /* of `text` */
	VEC(struct src_pos) origins; /* of each line in the answer; line 0 if it is of the exercise */
};
/*
 * Writes the exercise with the choices of an answer that has passed check_choices(), and loads it.
 * Returns the model for the caller to free, or NULL after errors. `diags` have positions in `t`.
 */
struct model *load_answer(struct answered_text *t, const struct assignment *a,
                          const struct yaml_node *answer, struct diag_list *diags);
/* Translates a position in the text into one in the answer. */
struct src_pos position_in_answer(const struct answered_text *t, struct src_pos pos);
/* Adds a message about the text as an error with its position in the answer. */
void copy_error(struct diag_list *errors, const struct answered_text *t, const struct diag *d);
void answered_text_release(struct answered_text *t);

/* ---- ignored_changes.c ---- */

/* Reports an answer that was written for another exercise. */
void check_same_exercise(const struct assignment *a, const struct yaml_node *answer,
                         struct diag_list *errors);
/* Lists what the answer changes besides its choices. */
void find_ignored_changes(struct grade *g, const struct assignment *a,
                          const struct yaml_node *answer);
/* Lists the settings that the answer deleted. */
void find_kept_settings(struct grade *g, const struct assignment *a,
                        const struct yaml_node *answer);

/* ---- offered_choices.c ---- */

/* Reports values in `choose` and `roles` with which no answer could be loaded. */
void check_offered_choices(const struct assignment *a, struct diag_list *errors);

/* ---- solution.c ---- */

/* Reports the keys of the solution that students can't set. */
void check_solution_keys(const struct assignment *a, struct diag_list *errors);
/* Adds the solution as sanitized lines of YAML. It must be a valid answer. */
void sb_add_solution(struct strbuf *sb, const struct assignment *a);

/* ---- task_text.c ---- */

/* Returns whether the starting file would reveal the solution. */
bool reveals_solution(const struct assignment *a);

#endif
