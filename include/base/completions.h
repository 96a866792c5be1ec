/*
 * completions - candidates for the completion of a partly typed word, with descriptions.
 *
 *	struct completions o = {0};
 *	completions_begin(&o, "ki", 2);
 *	completions_add(&o, "kill", "an action");
 *	... o.all, completions_common(&o) ...
 *	completions_release(&o);
 *
 * Only the first MAX_OFFERS candidates are stored, and later ones that shorten the common prefix.
 * So the common prefix is always correct for the skipped candidates, too.
 */
#ifndef BASE_COMPLETIONS_H
#define BASE_COMPLETIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "base/mem.h"

#define MAX_OFFERS 200 /* too many to choose from */

struct offered { char *word, *about; }; /* about is a description, or "" */

struct completions {
	char *typed; /* the typed part of the word */
	size_t len;
	VEC(struct offered) all;
	bool more;     /* some candidates were skipped */
	size_t common; /* length of the common prefix in bytes, including skipped candidates */
};

/* Sets the typed text, and removes all candidates. */
void completions_begin(struct completions *o, const char *typed, size_t len);
void completions_release(struct completions *o);

static inline bool completions_match(const struct completions *o, const char *word)
{
	return !strncmp(word, o->typed, o->len);
}
/*
 * Like completions_add(), but the word need not start with the typed text, as with "dc-b/rack-1"
 * for "rack". Both copy their texts.
 */
void completions_add_without_prefix(struct completions *o, const char *word, const char *about);
/* Adds a word if it starts with the typed text and is not a candidate yet. `about` may be NULL. */
static inline void completions_add(struct completions *o, const char *word, const char *about)
{
	if (completions_match(o, word))
		completions_add_without_prefix(o, word, about);
}
/* Returns whether more candidates can't change the result. */
static inline bool completions_are_complete(const struct completions *o)
{
	return o->more && o->common <= o->len;
}

/*
 * Returns the text that can replace the typed one without a choice: the only candidate, or the
 * common prefix. Returns NULL if there is none, or if it would remove typed characters. The caller
 * frees it.
 */
char *completions_common(const struct completions *o);

#endif
