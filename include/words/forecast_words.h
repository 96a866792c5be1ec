/*
 * forecast_words - the vocabulary in labels and cells, where there is no room for a table. A list
 * has the worst first, and leaves out the items at its end that don't fit into `cells` columns.
 */
#ifndef WORDS_FORECAST_WORDS_H
#define WORDS_FORECAST_WORDS_H

#include "analysis/whatif/damage_tally.h"
#include "words/vocabulary.h"

/* What all views say about a failure that nobody would notice. */
#define NO_OUTAGE "no outage"
/* What they say about a failure that finds only shards with a problem, and adds none. */
#define NO_CHANGE "no change"

/*
 * Adds the label of a place on a map, such as "would stop 3 services". `total` counts the shards
 * that its failure harms. Adds nothing if everything there is down already.
 */
void sb_add_failure_label(struct strbuf *sb, const struct model *m,
                          const struct forecast_total *total, const struct damage_tally *tally);
/* Adds "8 services stop, 1 may lose up to 1 s, 3 pause up to 30 s", or NO_OUTAGE. */
void sb_add_damage_tally(struct strbuf *sb, const struct model *m, const struct damage_tally *tally,
                         int cells);

/* Adds "waits for DB" for the phrase "WAITS FOR DB", or "would lose all" for "LOST all". */
void sb_add_as_forecast(struct strbuf *sb, const char *phrase);

#endif
