/* action_completion - completes partly typed actions and names, for the explorer and for shells. */
#ifndef MODEL_ACTION_COMPLETION_H
#define MODEL_ACTION_COMPLETION_H

#include <stddef.h>

#include "base/completions.h"
#include "model/ids.h"

/*
 * Offers what can follow `words`, which are complete: actions, domains, services, shards, 'and',
 * 'then'.
 */
void completions_add_action_words(struct completions *o, const struct model *m,
                                  const char *const *words, size_t nwords);
/*
 * Like completions_add_action_words(), for a text of actions that ends after `len` bytes. Its last
 * word may be incomplete and have an open quote. Sets the typed text of `o` to that word, and
 * returns its offset.
 */
size_t completions_add_in_action_text(struct completions *o, const struct model *m,
                                      const char *text, size_t len);

/* Offers the names of levels, and "shared" if there are shared domains. */
void completions_add_levels(struct completions *o, const struct model *m);
void completions_add_scenarios(struct completions *o, const struct model *m);
/* Offers the names of services, without hidden parts (service_is_part()). */
void completions_add_services(struct completions *o, const struct model *m);
/* Offers the names of shards of one service, or of all with NO_SERVICE. */
void completions_add_shards(struct completions *o, const struct model *m, uint32_t service);

#endif
