/* polled_command - a command that reads a cluster, with the ways to run it */
#ifndef LIVE_POLLED_COMMAND_H
#define LIVE_POLLED_COMMAND_H

#include <stdbool.h>

#include "base/mem.h"

/* Commands for a tool that reads one part of a cluster at a time. All print into one output. */
struct polled_parts {
	const char *const *list; /* prints a heading, and a line for each part */
	const char *const *read; /* its last "{}" is replaced by the name of a part */
	const char *shown;       /* both commands, as they are shown to the user */
};

/* A way to run a command. */
struct polled_variant {
	const char *const *words; /* followed by NULL */
	const char *program;      /* the tool that prints the output; `words` can run it elsewhere */
	const char *server;       /* the address that it asks, or NULL */
	unsigned way;             /* variants with different numbers print the output differently */
	const char *shown;        /* printed before it runs in the first round; or NULL */
	const struct polled_parts *parts; /* run instead of `words` if the list works; or NULL */
	const char *const *page; /* prints a further page: its last "{}" is the offset; or NULL */
};

/* When a command may fail. Any other failure adds an unknown about shards that weren't seen. */
enum failure_rule {
	MUST_WORK,
	/* it still prints the other members, and the import knows whose state is missing */
	FAILS_IF_MEMBER_IS_DOWN,
	FAILS_IF_SERVER_IS_DOWN, /* it prints nothing, but another server gives the same output */
	/* if the cluster refuses it, its output is dropped, so the unknown that it settles remains */
	FAILS_IF_NOT_AVAILABLE,
	/* asks one server about itself; without any answer, the import says so */
	ONLY_CONFIRMS,
	/* its output is a live_reply; only a timeout of a command for all members is an unknown */
	IS_QUESTION,
};

struct polled_command {
	const char *name; /* name of its output; NULL: the program's name */
	/* as --how prints it: commands with the same line ask different servers; or NULL */
	const char *line;
	/* the first one that works is used; the others have another program or server */
	const struct polled_variant *variants;
	size_t nvariants;
	bool messages;    /* stderr is part of the output */
	bool once;        /* runs only in the first round */
	bool runs_twice;  /* it prints log positions, so a second sample runs it again */
	bool is_for_each; /* other commands with its line ask the other servers */
	enum failure_rule failure_rule;
};
typedef VEC(struct polled_command) polled_list;

#endif
