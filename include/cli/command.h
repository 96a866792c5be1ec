/*
 * command - the description of a command, and a parsed command line
 *
 * `cli` parses the command line and calls the directory that does the work. Each command is a
 * struct command in cmd/NAME, and is listed in command_list.c. Its table of struct option_row
 * (options.h) drives parsing, help and completion. Parsing gives a struct invocation, with the
 * shared options in a struct input_request and the others in the command's own options struct.
 *
 * Invariants:
 * 1. Nothing outside of `cli` includes its headers. Other directories get only the two structs.
 * 2. Options start as zeros, so zero means the default. Texts are borrowed from the command line
 *    or the environment, and stay valid while the command runs.
 * 3. An option that would have no effect is reported (idle_options_p.h).
 */
#ifndef CLI_COMMAND_H
#define CLI_COMMAND_H

#include "cli/options.h"
#include "input/command_input.h"
#include "input/request.h"

/* The values of --fail-on for `whatif` and `batches`; 0 if it isn't set. */
enum fail_on_outage { FAIL_ON_OUTAGE = 1, FAIL_ON_LOSS, FAIL_ON_NO_OUTAGE };

/* What the parser fills in. The offset of an option's row counts from its beginning. */
struct option_storage {
	struct input_request request;
	max_align_t own[]; /* the command's own options struct */
};

struct command;

/* A parsed command line. */
struct invocation {
	const struct command *command;
	/* ends with NULL; the first one runs if no command is named */
	const struct command *const *all;
	struct input_request *request;
	void *options;                /* the command's own options struct */
	const unsigned char *sources; /* [row of the command's options] enum option_source */
};

/* Section of the command list. The short help only has TOPIC_FIRST. */
enum help_topic { TOPIC_FIRST, TOPIC_ANALYSIS, TOPIC_SESSIONS, TOPIC_REFERENCE, TOPICS };

struct command {
	const char *name;
	enum help_topic topic;
	const char *arguments; /* for the usage line, such as "FILE ACTIONS..."; or NULL */
	const char *summary;   /* a single line */
	const char *examples;  /* indented lines that begin the command's help */
	/* paragraphs for the help; those that begin with a space keep their line breaks */
	const char *about;
	const struct option_row *options;
	size_t options_size;   /* of its own options struct, or 0 if it has none */
	const char *variable;  /* environment variable with more options, or NULL */
	bool unnamed;          /* runs if no command is named; messages omit its name */
	bool hidden;           /* for developers: not shown in help or completion */
	bool prints_data;      /* its output is for programs, whatever --format is */
	struct input_traits traits; /* command_traits adds the ones that follow from `options` */
	/*
	 * Validates words and options before a file is loaded, and can complete them. Returns EXIT_OK,
	 * or another status after a message. Can be NULL.
	 */
	int (*check)(const struct invocation *call);
	/*
	 * A command has either `answer`, which gets the loaded files, or `run`, which gets only the
	 * command line. Both return an exit status. `open` is optional: see command_input_run.
	 */
	input_opener *open;
	input_handler *answer;
	int (*run)(const struct invocation *call);
};

/* Finds a command in a list that ends with NULL. Returns NULL if there is none. */
const struct command *command_named(const struct command *const *all, const char *name);
/* Returns a command's traits, including those that follow from its options. */
struct input_traits command_traits(const struct command *command);
/* Returns the default values of a command's options. */
struct option_storage *option_storage_new(const struct command *command);
void option_storage_free(struct option_storage *storage, const struct command *command);
/* Returns the field that a row of the command's options sets. Its type depends on `row->kind`. */
const void *option_field(const struct invocation *call, const struct option_row *row);
/* Returns where the option with this long name was set last, or SOURCE_NONE. */
enum option_source option_source(const struct invocation *call, const char *name);

/*
 * For `check` in struct command: requires one file, or the exports of one cluster. Returns EXIT_OK,
 * or EXIT_USAGE after a message.
 */
int require_one_file(const struct invocation *call);
/*
 * For `check` in struct command: requires at least one file. Returns EXIT_OK, or EXIT_USAGE after a
 * message.
 */
int require_files(const struct invocation *call);

#endif
