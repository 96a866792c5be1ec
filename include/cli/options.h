/* options - parses options with getopt_long, and prints their help */
#ifndef CLI_OPTIONS_H
#define CLI_OPTIONS_H

#include <string.h>

#include "base/shell_words.h"
#include "io/option_values.h"

/* The options of a command are a table, which is used for parsing, suggestions and help. */

enum option_kind {
	OPTION_FLAG,   /* sets a bool to true */
	OPTION_TEXT,   /* sets a const char * */
	OPTION_NUMBER, /* sets a uint64_t to a whole number from `least` to `most` */
	OPTION_TIME,   /* sets a struct time_option to at least `least` microseconds */
	OPTION_SHARE,  /* sets a struct share_option to a percentage */
	OPTION_CHOICE, /* sets an int to the index of the word */
	OPTION_OUTPUT, /* adds a word to an output_list, optionally followed by "=FILE" */
	OPTION_LIST,   /* adds a word to a word_list */
};

enum option_group {
	OPTION_OWN,    /* listed under the command's own options */
	OPTION_COMMON, /* means the same in all commands */
	OPTION_IDLE,   /* a common option without a meaning in this command; no help lists it */
};

struct option_row {
	const char *name;
	char letter;                /* short option, or 0 */
	enum option_kind kind;
	size_t offset;              /* where the option's field is in the parser's `settings` */
	/* placeholder in the help; NULL to list the choices there */
	const char *argument;
	const char *const *choices; /* ends with NULL */
	/* value of the first choice; 1 reserves 0 for "not set" */
	int first;
	const char *help;
	uint64_t least, most; /* the valid range, for numbers and times */
	enum option_group group;
};

#define OPTIONS_END \
	{ \
		.name = NULL \
	} /* the last row of a table */
#define MAX_OPTIONS 40
#define HELP_WIDTH 80 /* maximum line length */

/* the results of parsing, except for the settings */
struct parsed_options {
	enum option_source source;                 /* the source to record; set before parsing */
	unsigned char sources[MAX_OPTIONS]; /* [row] enum option_source of each option */
	/* [row] this text option was repeated on the command line, so a value was lost */
	bool replaced[MAX_OPTIONS];
	word_list words;                 /* arguments that aren't options */
	size_t nbefore;                  /* number of words before "--" */
};

enum options_result { OPTIONS_OK, OPTIONS_HELP, OPTIONS_VERSION, OPTIONS_WRONG };

/*
 * Parses argv[1] and the following words. Options may appear anywhere before "--". `rows` ends with
 * a NULL name. --help, -h and --version are always accepted. Words are borrowed from argv. With
 * OPTIONS_WRONG, adds a clean sentence to `why`.
 */
enum options_result options_parse(const struct option_row *rows, int argc, char **argv,
                                  void *settings, struct parsed_options *parsed,
                                  struct strbuf *why);

/* Frees the lists in `settings`. */
void options_release(const struct option_row *rows, void *settings);

/* Finds a row by its long name without "--". Returns NULL if there is none. */
const struct option_row *option_named(const struct option_row *rows, const char *name);

/* Adds the help for one group of options. The command's own ones end with --help. */
void options_help(const struct option_row *rows, enum option_group group, struct strbuf *sb);

#endif
