/* live_outputs - what an import knows besides the exports if the cluster has just been asked */
#ifndef IMPORT_LIVE_OUTPUTS_H
#define IMPORT_LIVE_OUTPUTS_H

#include <stddef.h>

struct inventory;

/* The output of a command under `ask` of a kind. */
struct live_reply {
	const char *server; /* as the user named it, or NULL */
	const char *text;   /* NULL if the server didn't answer, and empty if it refused to */
};

struct live_outputs {
	const char *kind; /* of the answers; NULL for a command that the user wrote */
	const struct live_reply *replies;
	size_t nreplies;
	/* for servers that the exports call otherwise: the addresses and names of each, as words */
	const struct live_reply *lookups;
	size_t nlookups;
	/* the finished import of the same commands, a moment earlier; or NULL */
	const struct inventory *earlier_sample;
	/* hosts that the question names: each is a machine, even if no output has it */
	const char *const *hosts;
	size_t nhosts;
	/* the user's own command, or options for the tools */
	const char *const *words;
	size_t nwords;
};

#endif
