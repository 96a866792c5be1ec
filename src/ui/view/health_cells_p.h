/* health_cells - draws the health of a service or a shard, in the words of `whatif`. */
#ifndef UI_VIEW_HEALTH_CELLS_P_H
#define UI_VIEW_HEALTH_CELLS_P_H

#include "analysis/whatif/shard_snapshot.h"
#include "output/words/vocabulary.h"
#include "ui/core/core_p.h"

/* Draws a word in the style of its health. An outage is a badge, with a blank on each side. */
void put_health_word(struct pen *p, enum health c, const struct strbuf *word);

/* Draws " READ-ONLY  in 2 of 6 partitions, may lose ≤1 s", as far as it fits. */
void put_service_health(const struct ui *ui, struct pen *p, uint32_t service,
                        const struct service_health *c);

/* Draws the columns Now and Data of a shard's row in `whatif`: " DOWN ", "no spare, LOST ≤1 s". */
void put_snapshot(const struct model *m, struct pen *p, const struct shard_snapshot *now);

/* Adds a word of at most 11 cells, without names or times: "WAITS", "may lose". */
void sb_add_brief_health(struct strbuf *sb, enum health c, enum mood mood);

/*
 * Adds the fullest wording of a shard's quorum that fits to an empty buffer, and returns its style.
 * 0 cells ask for the usual short one.
 */
enum text_style sb_add_fitting_quorum(struct strbuf *sb, const struct ui *ui, uint32_t shard,
                                      const struct shard_snapshot *now, int cells);

#endif
