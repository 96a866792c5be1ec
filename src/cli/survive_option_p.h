/* survive_option - `suggest --survive`: the placement with the requirements that edits can meet */
#ifndef CLI_SURVIVE_OPTION_P_H
#define CLI_SURVIVE_OPTION_P_H

#include "advice/survival_plan.h"
#include "analysis/suggest/suggest.h"
#include "cli/saved_plan_p.h"

struct command_input;

/* `suggest` answers for `source` and `analysis`, which are the input's own if nothing is added. */
struct wished_input {
	struct survival_plan plan;
	struct source *source;
	struct analysis *analysis;
	/* private */
	struct command_input *input;
	struct saved_plan own; /* for the requirements that the file has */
	struct model_text own_text;
	struct varied_text changed;
	struct engine *engine;
};

/*
 * Plans for the services that `failure` harms, within the service and the state `down` of `q`.
 * `failure` can be NULL. Returns an exit status, after any error message. Always release `ret`.
 */
int wished_input_begin(struct command_input *s, const char *failure,
                       const struct suggest_question *q, struct wished_input *ret);
/* Like saved_plan_find(), but takes back each new requirement that the saved fixes don't meet. */
void wished_input_plan_saving(struct wished_input *w, const struct suggest_question *q,
                              struct saved_plan *ret);
void wished_input_release(struct wished_input *w);

#endif
