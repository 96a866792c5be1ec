/* via - runs the commands that read a cluster somewhere else, as --via says */
#ifndef LIVE_VIA_H
#define LIVE_VIA_H

#include "base/shell_words.h"

/* A command prefix such as "ssh bastion". If it is zeroed, commands run locally. */
struct via {
	word_list words, shown; /* shown: the same words with secrets masked */
	bool quotes;            /* it passes its arguments to a shell, so they must be quoted */
};

/*
 * Splits the text of --via, which can be NULL, into words in the arena. Drops the option for a
 * terminal (-t) after container tools such as docker and kubectl. Returns EXIT_OK, or EXIT_USAGE
 * after a message.
 */
int via_read(struct via *ret, const char *text, struct arena *a);
/*
 * Returns `command` with the prefix before it. Both `command` and the result end with NULL. With
 * `shown`, the prefix has its secrets masked.
 */
const char *const *via_words(const struct via *via, const word_list *command, bool shown,
                             struct arena *a);
static inline void via_release(struct via *via)
{
	vec_free(&via->words);
	vec_free(&via->shown);
}

#endif
