/* lost_data - says which data a service misses, for `whatif` and the explorer's pane */
#ifndef WORDS_LOST_DATA_H
#define WORDS_LOST_DATA_H

#include "analysis/whatif/service_losses.h"
#include "words/outcome_text.h"

/*
 * Adds "all data in alpha and beta (100 GB)" or "the last 30 s of writes", for a result of
 * service_losses_of_kind(). Names the shards while the text fits `cells`, and counts the others.
 */
void sb_add_lost_data(struct strbuf *sb, const struct model *m, const struct service_loss *loss,
                      int cells);
/*
 * Adds `lost` and `may lose` for what the rows of a table of all shards don't say: which shards,
 * and their size. DETAIL_ALL names every shard.
 */
void document_add_lost_data(struct document *doc, const struct outcome_table *t,
                            enum detail detail);

#endif
