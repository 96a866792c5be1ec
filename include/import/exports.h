/*
 * exports - reads exports, which are the output of a system's own tools, into an inventory. Also
 * lists the supported kinds and recognizes the format of a text.
 *
 * A "kind" is a product with a reader in import/readers, such as "kafka". A "shape" is one of its
 * output formats, such as "kafka:describe". A "relative" is another product with the same tools,
 * such as "opensearch". struct export is one input file, struct inventory joins what all files say,
 * and struct export_commands has the commands that print a kind's exports.
 *
 *	inventory_init(&inv, &options, &diags);
 *	for each file: inventory_read(&inv, &export);
 *	if (inventory_finish(&inv)) ...
 *
 * The format is recognized by typical words and keys in the text, never by the file's name. A text
 * that fits two formats is an error that names both.
 *
 * Exports are untrusted, and often incomplete. Nothing in this directory runs a command, and a fact
 * that the exports leave open becomes an unknown (import/inventory/unknowns.h).
 */
#ifndef IMPORT_EXPORTS_H
#define IMPORT_EXPORTS_H

#include "import/inventory/inventory.h"

/* One input file. It can contain the outputs of several commands. */
struct export {
	const char *name;   /* file name for messages */
	const char *text;   /* must outlive the inventory */
	size_t len;
	/* original encoding if the text was converted, as in struct source; or NULL */
	const char *encoding;
	uint16_t file;      /* index of the file, for positions */
	const char *kind;   /* "kafka" or "kafka:describe"; NULL: recognized by its content */
	/* only the locations of machines are used, and they override the locations in other exports */
	bool topology;
	/* set by inventory_read(): */
	const char *title;       /* "Kafka, kafka-topics --describe"; NULL if it was not recognized */
	const char *system;      /* "Kafka", or NULL */
	const char *shape;       /* "kafka:describe", or NULL */
	size_t shards, machines; /* how many this export added to the inventory */
};

/*
 * Reads one export into the inventory, and records in `e` what it was and how much it added.
 * Returns false if this adds an error to the diagnostics.
 */
bool inventory_read(struct inventory *inv, struct export *e);

/*
 * Returns whether inventory_read() recognizes the format, even if it can only report why that can't
 * be imported. For YAML, pass the equivalent JSON.
 */
bool export_is_known(const char *text, size_t len);
/* Returns whether inventory_read() reads a text without an error. */
bool export_is_usable(const char *text, size_t len);
/* A file of another tool that describes machines, but can't be imported. */
struct foreign_text {
	const char *what;   /* "an Ansible inventory" */
	const char *advice; /* how to get an export instead */
};
/* Identifies a text that isn't a known export. Returns NULL if it is unfamiliar. */
const struct foreign_text *export_foreign_text(const char *text, size_t len);
/*
 * Returns whether the text has a prompt with the command of a known tool. Its output may be in none
 * of the known formats, but errors can then say what to run instead.
 */
bool export_has_command(const char *text, size_t len);

/* Calls `callback` for each kind, with its name, its title, and a one-line summary of its exports.
 */
void export_list_kinds(void (*callback)(const char *name, const char *title, const char *summary,
                                        void *context),
                       void *context);
/*
 * Returns the commands to run for a kind or a relative such as "opensearch", ready to be pasted.
 * Returns NULL if there is no such system.
 */
const char *export_kind_commands(const char *name);
/*
 * Returns whether "kafka" or "kafka:describe" exists. If not, sets *ret_near to a similar name, or
 * to NULL.
 */
bool export_kind_exists(const char *name, const char **ret_near);

/* Returns whether the exports of the kind or relative `name` can yield services with `system`. */
bool export_can_have_system(const char *name, const char *system);
/* Returns whether a command line begins with a tool of a kind other than `name`. */
bool export_is_command_of_other_kind(const char *name, const char *command);

/* A command that prints an export, as in the text of export_kind_commands. */
struct export_command {
	const char *line;    /* with words such as HOST to replace */
	const char *file;    /* name of the file for its output */
	bool messages;       /* stderr is part of the output, and the exit status is ignored */
	bool once;           /* it can take minutes, so polling doesn't repeat it */
	bool optional;       /* it only settles an unknown, which remains if it fails */
	bool is_question;    /* its output is a struct live_reply, not an export */
	bool runs_twice;     /* it prints log positions, so a second run shows who advances */
	size_t options_at;   /* byte offset in `line` where more options can be added */
	const char *address; /* an option with the word HOST to add for an address, or NULL */
	const char *instead; /* another command with the same output, or NULL */
	/*
	 * If `instead` reads one part of a cluster: the command that lists the parts, the one that
	 * reads the part "{}", and the options with which users choose a part. Otherwise NULL.
	 */
	const char *list_parts, *read_part, *part_options;
	const char *read_page; /* the command for the page at the offset "{}", or NULL */
};

/* How to read a running cluster of one kind, from import/readers/KIND.yaml. */
struct export_commands {
	struct arena arena;
	const char *kind, *title; /* "kafka", "Kafka" */
	const char *system;       /* the system that imported services get, or NULL */
	/* an environment variable that the tool refuses together with an address, or NULL */
	const char *variable;
	const char *port;     /* option for the port of a server, or NULL for -p */
	const char *tool;     /* the program that gets the user's options; NULL: the first one */
	/*
	 * if an address is given, `tool` gets the user's options only if one of them is in this list;
	 * NULL: it always does
	 */
	const char *tool_options;
	/* "-h --host, -p --port": names for each option of the commands that users can set instead */
	const char *options;
	const char *cluster_options; /* options whose value chooses a cluster or a login, or NULL */
	const char *local_port; /* without this option, the tool ignores a port on localhost; or NULL */
	const char *handover;   /* replaces the system's command that moves a leader, or NULL */
	bool lists_ports;       /* the exports show each member's client port */
	unsigned timeout;       /* seconds for one of several servers to begin its answer */
	VEC(struct export_command) questions; /* the commands with `is_question` */
	/* the commands that print exports; empty if the kind isn't a running system */
	VEC(struct export_command) all;
};

/*
 * Reads the commands for a kind or a relative. Returns false if there is no such system. Release
 * `ret` with export_commands_release().
 */
bool export_commands_read(const char *name, struct export_commands *ret);
/*
 * Returns whether a file has the name that --how gives to the output of one server, such as
 * "postgres-n3.txt". Such a file is empty if the server didn't answer.
 */
bool export_is_output_of_server(const char *path);
/* Returns whether a file has the name that --how gives to the output of an optional command. */
bool export_is_optional_output(const char *path);
/*
 * Returns how the tools take an address with a scheme such as "rediss": "keep", "drop", an option
 * such as "--tls", or words with {url} or {path}. Returns NULL if the kind doesn't list the scheme.
 */
const char *export_scheme_use(const struct export_commands *c, const char *scheme);
/*
 * Returns whether the messages of a command that failed say that the cluster doesn't support it, or
 * doesn't permit it. Anything else, such as a timeout, can be a sign of an outage.
 */
bool export_is_refusal(const char *messages, size_t len);
/* Returns other names of a program that some packages have, separated by spaces, or "". */
const char *export_command_programs(struct export_commands *c, const char *program);
static inline void export_commands_release(struct export_commands *c)
{
	vec_free(&c->all);
	vec_free(&c->questions);
	arena_release(&c->arena);
}

#endif
