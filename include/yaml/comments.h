/* comments - finds the comments of a YAML file, but no text in a scalar that looks like one */
#ifndef YAML_COMMENTS_H
#define YAML_COMMENTS_H

#include "base/mem.h"
#include "yaml/source.h"

struct found_comment {
	size_t line;                 /* from 0 */
	const char *text, *at, *end; /* start of the line, the '#', and end of the line */
};
typedef VEC(struct found_comment) found_comments;

/* Appends the comments that contain a word. The text after its last occurrence isn't parsed. */
void comments_find(const struct source *file, const char *word, found_comments *ret);

#endif
