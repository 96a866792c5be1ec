/* filled_command - makes the words of a command from its form and from what the user gave */
#ifndef LIVE_FILLED_COMMAND_H
#define LIVE_FILLED_COMMAND_H

#include "import/exports.h"
#include "live/addresses.h"
#include "live/via.h"

#define HOST "HOST"

/* Words in capitals that are replaced by WORD=VALUE. An address replaces HOST. */
struct capital_word {
	const char *name;
	bool secret;
};
enum { CAPITAL_WORDS = 7 };
extern const struct capital_word capital_words[CAPITAL_WORDS];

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
	size_t ninner_options; /* the first of these are a part of --connect */
	struct export_commands system;
	struct given_value values[CAPITAL_WORDS];
	VEC(struct server) servers;
	struct via via;
	const char *tool; /* the program that gets the options */

	bool address_used;
	bool user_used;          /* an address is a part of a URL, which can have a user */
	bool whole_address_used; /* by the system's own tools, not only its host by another one's */
	bool options_used;
	const char *missing;  /* the first placeholder without a value */
	const char *conflict; /* an option that both an address and the user's options set, or NULL */
};

/* A command of the system, which can have several forms. */
struct command_form {
	const char *line, *address;
	bool reads_parts;  /* see export_command.list_parts */
	size_t options_at; /* where more options belong in the line, or 0 for behind the program */
};

/* Returns the words that run a form, followed by NULL. `shown`: without secrets. */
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
