/* neutral_text - replaces the names of a model in a text with neutral ones */
#ifndef CMD_SHARE_NEUTRAL_TEXT_H
#define CMD_SHARE_NEUTRAL_TEXT_H

#include "input/exports/imported.h"
#include "yaml/source.h"

/*
 * Adds a text in which each name in `from` is replaced by its counterpart in `to`, the neutral
 * copy. Only whole words are replaced, longer names first. Case is ignored, and each run of white
 * space counts as one space. Topics, host names, kinds of shared domains, the paths of the files in
 * `source` and the other names of machines in `imported` are replaced, too. `source` and `imported`
 * can be NULL, and so can `nodes`, the path of a file with the nodes of manifests.
 */
void sb_add_neutral_text(struct strbuf *sb, const struct model *from, const struct model *to,
                         const struct source *source, const struct imported *imported,
                         const char *nodes, const char *text);

#endif
