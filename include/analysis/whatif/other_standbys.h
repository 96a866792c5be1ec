/*
 * other_standbys - whether steps do worse if a product has chosen other synchronous standbys
 *
 * Patroni chooses them itself, so `check` tries each choice: see survive/role_choices.h. An answer
 * about given steps takes the listed primary as a fact, and only varies its standbys.
 */
#ifndef ANALYSIS_WHATIF_OTHER_STANDBYS_H
#define ANALYSIS_WHATIF_OTHER_STANDBYS_H

#include "engine/state.h"

struct worse_standby {
	uint32_t service;
	bool stops, risks_more_data;
	bool has_untried;  /* a shard has too many standbys to try each, so it may be worse */
	domain_id standby; /* of its own, that is synchronous then; NO_DOMAIN if a dependency's is */
};
typedef VEC(struct worse_standby) worse_standby_list;

/* Replays the steps of a state with each other choice. Lists the services that may be worse. */
void worse_standbys_find(const struct state *s, worse_standby_list *ret);

#endif
