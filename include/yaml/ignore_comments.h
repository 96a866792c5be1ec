/* ignore_comments - finds the comments that suppress findings */
#ifndef YAML_IGNORE_COMMENTS_H
#define YAML_IGNORE_COMMENTS_H

#include <stddef.h>

#include "base/ignore_comment.h"
#include "yaml/source.h"

/*
 * Finds the ignore comments in a source that was loaded and in the files that it includes, in
 * order:
 *
 *	# faultline:ignore CODES -- REASON        after a value: applies to its line
 *	                                          on its own line: to the next line with content
 *	# faultline:ignore-file CODES -- REASON   applies to the whole file
 *
 * A '#' inside a scalar doesn't start a comment. The arena owns the texts. Files without such
 * comments aren't parsed.
 */
void ignore_comments_find(const struct source *source, struct arena *arena,
                          ignore_comment_list *ret);
/*
 * Returns the first "faultline:ignore" in a text, which can have blanks before "ignore", or NULL.
 */
const char *ignore_comments_find_marker(const char *text, size_t len);

#endif
