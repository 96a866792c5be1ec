/* prose - counts, percentages, lists of names and filled paragraphs, for all reports */
#ifndef BASE_PROSE_H
#define BASE_PROSE_H

#include <stddef.h>
#include <stdint.h>

#include "base/strbuf.h"

/* Adds "1 shard", "12 shards" or "no shards". */
void sb_add_count(struct strbuf *sb, uint64_t n, const char *one, const char *many);
/* Adds a fraction of 1 as "16%", "1.6%" or "0.05%". */
void sb_add_percent(struct strbuf *sb, double share);
/* Returns "is" for 1, otherwise "are". */
static inline const char *prose_is_or_are(uint64_t n)
{
	return n == 1 ? "is" : "are";
}
/*
 * Adds "a, b and c", or "a, b, c and 997 more": at most `most` of `total` names, with control
 * characters escaped.
 */
void sb_add_names(struct strbuf *sb, const char *const *names, size_t most, uint64_t total);
/*
 * Adds "a", "a or b" or "a, b or c", with control characters escaped. `last` is the word before the
 * last item, "or" or "and".
 */
void sb_add_list(struct strbuf *sb, const char *const *words, size_t nwords, const char *last);

/*
 * Adds text with line breaks between words, so that lines have at most `width` bytes if possible.
 * Each line is indented by `indent` bytes. The caller has already indented the first line. Line
 * breaks in the text count as spaces.
 */
void sb_add_filled(struct strbuf *sb, const char *text, size_t len, size_t indent, size_t width);
/* Adds "facilities", "boxes" or "racks". Escapes control characters. */
void sb_add_plural(struct strbuf *sb, const char *noun);

#endif
