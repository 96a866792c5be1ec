/*
 * connection - the commands that read a running cluster, for `connect`, `can` and `watch`. They
 * are those of `import --how`, with the words in capitals replaced.
 */
#ifndef CLI_CONNECTION_P_H
#define CLI_CONNECTION_P_H

#include "cli/command_p.h"
#include "live/filled_command.h"
#include "live/polled_command.h"

struct connection {
	struct connection_arguments given;
	polled_list runs;
	word_list contacts;    /* the servers that the user named */
	const char *kind;      /* of its exports */
	const char *cluster;   /* identifies the kind of cluster: see settings.cluster */
	const char *elsewhere; /* what to do if a program is missing, or NULL */
	double timeout;        /* see import_poller_options */
};

/*
 * Reads all that a command line says about reaching a cluster: the system and its addresses, which
 * are in --connect or else the words before "--", the options after "--", and --via. Returns a
 * status, after a message if it isn't EXIT_OK. The caller releases `ret` in any case.
 * `asks_members` adds the commands under `ask` of the kind.
 */
int connection_open(struct connection *ret, const struct invocation *in, bool asks_members);
void connection_release(struct connection *c);
/* Adds a command that the user wrote, whose last word can be 2>&1. Returns an exit status. */
int add_own_command(polled_list *runs, word_list *words, const char *via, struct arena *a);
/* Prints the commands without secrets, one on each line. */
void print_connection(const struct connection *c);

#endif
