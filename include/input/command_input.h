/* command_input - loads the files of a command, and prepares its steps, state and analysis */
#ifndef INPUT_COMMAND_INPUT_H
#define INPUT_COMMAND_INPUT_H

#include <stdio.h>

#include "analysis/analysis.h"
#include "input/exports/imported.h"
#include "input/read_files.h"
#include "io/long_task.h"
#include "model/scenario.h"
#include "systems/catalog.h"

struct export_status;

/* A loaded file and what a command needs of it. It owns all but `words`, `task` and `out`. */
struct command_input {
	struct source source;
	struct imported imported;
	struct model *model;
	const char *const *words; /* words of the command line after the files */
	size_t nwords;
	step_list steps;          /* planned, but not taken yet */
	size_t nas_found_steps;   /* number of steps at the beginning that kill what was down */
	struct engine *engine;
	struct state *state; /* with NEEDS_ANALYSIS, NULL if everything is up */
	struct analysis *analysis; /* only with NEEDS_ANALYSIS */
	struct export_status *now; /* what was down, if the command starts from there; else NULL */
	struct long_task *task; /* has the time limit and the progress line */
	FILE *out; /* where the command writes its result */
	struct arena arena;
};

/* Loads `files` into `s` in place of command_input_open. Returns an exit status. */
typedef int input_opener(struct command_input *s, const struct input_request *in,
                         const void *options, const struct files *files);
/* Writes a command's result to `s->out`. Returns an exit status. */
typedef int input_handler(const struct input_request *in, const void *options,
                          struct command_input *s);

/*
 * Loads the files that the words name, or the built-in example, prepares what `in->traits.needs`,
 * and calls `answer`. `open` can be NULL. Both callbacks get `options`. Returns the status of
 * `answer`, another one after an error message, or EXIT_STOPPED if the work was stopped early.
 */
int command_input_run(const struct input_request *in, const void *options, input_opener *open,
                      input_handler *answer);

/* ---- for commands that handle several files, or keep one open ---- */

/*
 * Opens a placement file or exports, or the built-in example if there are no files. Returns
 * EXIT_OK, or another status after a message. Errors in the file are printed like those of `check`.
 */
int command_input_open(struct command_input *s, const struct input_request *in,
                       const struct files *files);
/* Loads a built-in file. Returns an exit status, as command_input_open does. */
int command_input_open_embedded(struct command_input *s, const struct input_request *in,
                                const struct embedded *file);
/*
 * Returns whether `can --wait` has time for another attempt. Then the caller must print nothing to
 * standard output, which is for the final answer.
 */
bool command_input_withhold_result(const struct input_request *in);
/* Applies --assume, with a note for each ID that no unknown has. */
void input_assume(struct model *m, const word_list *ids);
/* Applies --assume without notes, for another version of a file or one of many files. */
void input_assume_quietly(struct model *m, const word_list *ids);
/* Prints a note if the file has the marks of a saved plan. */
void input_note_saved_plan(const struct model *m);
/* Prints the errors of a file that can't be loaded, like `check`. Returns EXIT_FINDINGS. */
int input_report_invalid(const struct output_options *output, const struct source *source,
                         struct diag_list *diags);
/*
 * Appends the steps of --scenario, --after and `words` to s->steps, in this order, without taking
 * them. A single word with spaces is read as a whole text of actions. Returns EXIT_OK, or
 * EXIT_USAGE after a message.
 */
int command_input_plan(struct command_input *s, const struct input_request *in,
                       const char *const *words, size_t nwords);
/*
 * Adds the steps in `text`, which has actions or a scenario's name, or is NULL. `option` is the
 * option's name for messages, such as "after". Returns EXIT_OK, or EXIT_USAGE after a message.
 */
int input_plan_option(const struct model *m, const char *option, const char *text, struct arena *a,
                      step_list *ret);
/*
 * Creates the state in which the command starts, and its analysis if the command needs one. The
 * input must have an engine. Returns EXIT_OK or EXIT_USAGE.
 */
int command_input_start(struct command_input *s, const struct input_request *in);
void command_input_release(struct command_input *s);

/* ---- what was down at the time of the export ---- */

/* Returns the scenario 'as-found', which kills what was down, or NULL if it has no steps. */
const struct scenario *as_found_scenario(const struct model *m);
/*
 * Inserts the steps of `found` (or NULL) before `steps`, unless these begin with them already, or
 * with a plain `heal`, which asks for everything up. Returns whether `steps` now begin with them.
 */
bool as_found_prepend(step_list *steps, const struct scenario *found);

/*
 * If the model has the scenario 'as-found', prints a note that the result ignores it. `fix` says
 * how to start from there, or is NULL.
 */
void as_found_note_ignored(const struct source *source, const struct imported *imported,
                           const struct model *m, const char *fix);
/* Returns how to start from 'as-found' with --after, or NULL if the command can't. */
const char *as_found_fix(const struct input_request *in);

/* the state in which a command starts */
struct start_point {
	struct state *state;          /* NULL for the healthy state */
	const struct scenario *found; /* the scenario it begins with, or NULL */
	bool more;                    /* --after has further steps */
	/*
	 * The model has the scenario 'as-found', but the command doesn't start from it, and --after
	 * begins neither with its steps nor by healing everything. See as_found_note_ignored().
	 */
	bool ignores_as_found;
};
/*
 * Creates the state after `found` (or NULL) and --after. The caller frees `ret->state`. Returns
 * EXIT_OK, or EXIT_USAGE after a message.
 */
int start_point_create(const struct input_request *in, struct engine *e,
                       const struct scenario *found, struct start_point *ret);
/* Creates the analysis of a start state. It must be freed before the state. */
struct analysis *start_point_analysis(struct engine *e, const struct start_point *start);
/*
 * Applies guess_zones_for_steps() for the steps so far and the `next` ones, which can replace
 * s->engine and s->state. Does nothing once an analysis or a status refers to these.
 */
void command_input_guess_zones(struct command_input *s, const struct step *next, size_t n);

#endif
