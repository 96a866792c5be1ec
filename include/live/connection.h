/*
 * connection - the commands that read a running cluster, for `connect`, `can` and `watch`. They
 * are those of `import --how`, with the words in capitals replaced.
 */
#ifndef CLI_CONNECTION_P_H
#define CLI_CONNECTION_P_H

#include "io/option_values.h"
#include "live/filled_command.h"
#include "live/polled_command.h"

/* The options for reaching a cluster. */
struct connection_options {
	const char *connect;        /* "SYSTEM [ADDRESS]...", or NULL if the words name the system */
	const char *via;            /* a prefix for each command, such as "ssh HOST"; or NULL */
	struct time_option timeout; /* how long a server may take to answer */
	bool dry_run;               /* only print the commands */
	bool forget;                /* missing members were removed, and aren't down */
};

/* The words of the command line. Those after "--" are options for the system's tools. */
struct connection_words {
	const char *const *words;
	size_t nwords;
	size_t nbefore; /* number of words before "--" */
};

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
int connection_open(struct connection *ret, const struct connection_options *set,
                    const struct connection_words *line, bool asks_members);
void connection_release(struct connection *c);
/* Adds a command that the user wrote, whose last word can be 2>&1. Returns an exit status. */
int connection_add_own_command(polled_list *runs, word_list *words, const char *via,
                               struct arena *a);
/* Prints the commands without secrets, one on each line. */
void connection_print(const struct connection *c);

#endif
