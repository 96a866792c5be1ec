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

/* The commands that read one cluster. All texts belong to `given`. */
struct connection {
	struct connection_arguments given; /* the user's addresses, values and options */
	polled_list runs;
	word_list contacts;    /* the servers that the user named */
	const char *kind;      /* the kind of its exports, such as "kafka" */
	const char *cluster;   /* identifies the system for known_members_new */
	const char *elsewhere; /* what to do if a program is missing, or NULL */
	double timeout;        /* seconds for one of several servers to begin its reply */
};

/*
 * Builds the commands from the system and its addresses, which are in --connect or else the words
 * before "--". `asks_members` adds the commands under `ask` in the kind's YAML file, which ask each
 * member for its state. Returns EXIT_OK, or another status after a message. The caller releases
 * `ret` in any case.
 */
int connection_open(struct connection *ret, const struct connection_options *set,
                    const struct connection_words *line, bool asks_members);
void connection_release(struct connection *c);
/*
 * Adds a command that the user wrote, whose last word can be 2>&1. Returns an exit status. `via` is
 * the text of --via, or NULL. Changes `words`: removes 2>&1, and appends NULL.
 */
int connection_add_own_command(polled_list *runs, word_list *words, const char *via,
                               struct arena *a);
/* Prints the commands without secrets, one on each line. */
void connection_print(const struct connection *c);

#endif
