/*
 * filled_command - builds the command lines that read a running cluster
 *
 * faultline reaches a cluster only through the product's own tools. This directory decides what to
 * run, and input/poll runs it. A struct command_form is a template from import/readers/KIND.yaml,
 * and struct connection_arguments has the user's addresses, values and options for it. The
 * resulting argument lists go into a struct polled_command (polled_command.h).
 *
 * A command that is shown has its secrets masked (secrets.h). The use of each argument is tracked,
 * so that none is dropped silently.
 */
#ifndef LIVE_FILLED_COMMAND_H
#define LIVE_FILLED_COMMAND_H

#include "import/exports.h"
#include "live/addresses.h"
#include "live/via.h"

#define HOST "HOST"

/*
 * A placeholder in a command, such as KEYSPACE, which the user sets with WORD=VALUE. HOST isn't
 * among them: an address replaces it.
 */
struct capital_word {
	const char *name;
	bool secret;
};
enum { CAPITAL_WORDS = 7 };
extern const struct capital_word capital_words[CAPITAL_WORDS];

/* The user's value for a placeholder, or NULL, and whether any command has used it. */
struct given_value {
	const char *text;
	bool used;
};

struct server {
	const char *address;
	const char *name; /* without user, password and query */
	struct address_use use;
};
extern const struct server no_server; /* the tool's own configuration, or localhost */

/* What the user gave, and which parts of it the commands have used so far. */
struct connection_arguments {
	struct arena arena;    /* owns all results */
	word_list words;       /* SYSTEM [ADDRESS]... [WORD=VALUE]... */
	word_list options;     /* for `tool` */
	size_t ninner_options; /* how many leading `options` were written inside --connect */
	struct export_commands system;
	struct given_value values[CAPITAL_WORDS]; /* in the order of capital_words */
	VEC(struct server) servers;
	struct via via;
	const char *tool; /* the program that gets the options */

	bool address_used;
	bool user_used;          /* an address is a part of a URL, which can have a user */
	/* the system's own tools got an address; it isn't enough that another tool got the host */
	bool whole_address_used;
	bool options_used;
	const char *missing;  /* the first placeholder without a value */
	const char *conflict; /* an option that both an address and the user's options set, or NULL */
};

/* One way to write a command of the system, with placeholders. */
struct command_form {
	const char *line, *address; /* address: an option with HOST to add for an address, or NULL */
	bool reads_parts;           /* see export_command.list_parts */
	size_t options_at; /* byte offset in `line` for more options; 0: right after the program */
};

/*
 * Fills in a form for the server `given`. Returns the arguments, followed by NULL, in f->arena.
 * With `shown`, secrets are masked.
 */
const char *const *filled_command_words(struct connection_arguments *f,
                                        const struct command_form *form, const char *program,
                                        const struct server *given, bool shown);
/* Returns the name of an output, which has the host and the port of its server. */
const char *filled_command_output_name(struct connection_arguments *f, const char *file,
                                       const struct server *server);
bool filled_command_takes_address(const struct command_form *form);
/* Returns whether two programs belong to one system, such as kafka-topics.sh and kafka-acls.sh. */
bool filled_command_same_family(const char *a, const char *b);
/* Returns whether the user gave one of the options in a list such as "-p --vhost". */
bool filled_command_has_option(struct connection_arguments *f, const char *list);

#endif
