/* live_outputs - the extra input of an import that has just queried a running cluster */
#ifndef IMPORT_LIVE_OUTPUTS_H
#define IMPORT_LIVE_OUTPUTS_H

#include <stddef.h>

struct inventory;

/* The output of a command that import/readers/KIND.yaml lists under `ask`. */
struct live_reply {
	const char *server; /* as the user named it, or NULL */
	const char *text;   /* NULL if the server didn't answer; empty if it refused the command */
};

struct live_outputs {
	const char *kind; /* "kafka"; NULL for a command that the user wrote */
	const struct live_reply *replies;
	size_t nreplies;
	/*
	 * name lookups for servers that have another name in the exports; each text lists the server's
	 * addresses and names as words
	 */
	const struct live_reply *lookups;
	size_t nlookups;
	/* the finished import of the same commands, a moment earlier; or NULL */
	const struct inventory *earlier_sample;
	/* hosts that the user asks about: each becomes a machine, even if no output has it */
	const char *const *hosts;
	size_t nhosts;
	/* the user's own command, or options for the tools */
	const char *const *words;
	size_t nwords;
};

#endif
