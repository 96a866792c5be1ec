/*
 * stories - plays published incidents and documented behavior of systems, and checks a shard after
 * each step
 *
 * Each function is a cmocka test. Its *state is a struct step_history, or the name of a file in
 * topologies/.
 */
#ifndef TESTS_STORIES_H
#define TESTS_STORIES_H

#include "engine/state.h"
#include "model/scenario.h"
#include "model/service.h"
#include "model/topology.h"

#define COUNT(array) (sizeof(array) / sizeof(*(array)))
#define MAX_CHAPTERS 8

/*
 * A step and the state of the shard after it: "WRITES READS DATA, RPO, RTO", with ", fallback" and
 * ", split" appended if they apply.
 */
struct chapter {
	const char *actions; /* NULL: the next step of the scenario; "": no step, to check another service */
	const char *end;
	const char *service; /* NULL: the service of the history */
	const char *leader;  /* domain of the expected leader, or NULL for any */
};

struct step_history {
	const char *name; /* ends with the source */
	const char *yaml; /* or NULL to use a scenario from a file in topologies/ */
	const char *file, *scenario, *service; /* NULL: the first service */
	struct chapter chapters[MAX_CHAPTERS];
};

void step_history_goes_as_told(void **state);

/* Checks that the file has survive requirements and that `check` finds no errors. */
void topology_keeps_what_it_promises(void **state);
/* Checks that every action in every scenario has an effect. */
void topology_has_scenarios_whose_every_action_does_something(void **state);

struct model *given_topology(const char *name);
uint32_t first_shard_of(const struct model *m, const char *service); /* NULL: the first service */
void play_actions(struct state *s, const char *actions);

#endif
