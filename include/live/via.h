/* via - runs the commands that read a cluster somewhere else, as --via says */
#ifndef LIVE_VIA_H
#define LIVE_VIA_H

#include "base/shell_words.h"

/* Zeroed, it runs commands here. */
struct via {
	word_list words, shown; /* the latter without secrets */
	bool quotes;            /* it passes its arguments to a shell */
};

/* Reads the text of --via, which can be NULL. Returns an exit status. */
int via_read(struct via *ret, const char *text, struct arena *a);
/* Returns the words that run a command. Both end with NULL. `shown`: without secrets. */
const char *const *via_words(const struct via *via, const word_list *command, bool shown,
                             struct arena *a);
static inline void via_release(struct via *via)
{
	vec_free(&via->words);
	vec_free(&via->shown);
}

#endif
