/* scenario - a named sequence of steps in a placement file */
#ifndef MODEL_SCENARIO_H
#define MODEL_SCENARIO_H

#include <stdint.h>

#include "base/diag.h"
#include "model/actions.h"

struct scenario {
	const char *name;
	struct step *steps;
	const char **says;         /* [nsteps] explanation of each step, or NULL */
	uint32_t nsteps;
	struct src_pos pos;
};

/* Returns NULL if there is none. */
const struct scenario *scenario_named(const struct model *m, const char *name);
/* Scenario of imported files that kills everything that was down at the time of the export. */
#define AS_FOUND "as-found"

#endif
