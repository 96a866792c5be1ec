/* edit_words - edits of the placement in words, for the explorer and its saved sessions */
#ifndef WORDS_EDIT_WORDS_H
#define WORDS_EDIT_WORDS_H

#include "base/shell_words.h"
#include "model/edits.h"

/*
 * Describes a group of edits, which are made and undone together: "sessions: moved from a4 to c2",
 * or "3 replicas moved".
 */
void sb_add_group_words(struct strbuf *sb, const struct model *m, const struct edit_log *log,
                        size_t group);
/* Lists a sanitized text for each edit in force: "sessions: moved from a4 to c2". */
void list_edits_in_words(const struct model *m, const struct edit_log *log, struct arena *arena,
                         word_list *ret);

#endif
