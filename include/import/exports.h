/*
 * exports - reads exports, which are the output of a system's own tools, into an inventory. Also
 * lists the supported kinds and recognizes the format of a text.
 *
 *	inventory_init(&inv, &options, &diags);
 *	for each file: inventory_read(&inv, &export);
 *	if (inventory_finish(&inv)) ...
 *
 * The format is recognized by marks in the text, never by the file's name. A text that fits two
 * formats is an error that names both.
 */
#ifndef IMPORT_EXPORTS_H
#define IMPORT_EXPORTS_H

#include "import/inventory/inventory.h"

struct export {
	const char *name;   /* file name for messages */
	const char *text;   /* must outlive the inventory */
	size_t len;
	/* original encoding if the text was converted, as in struct source; or NULL */
	const char *encoding;
	uint16_t file;      /* index of the file, for positions */
	const char *kind;   /* "kafka" or "kafka:describe"; NULL: recognized by its content */
	/* only the locations of machines are used, and they override those of other exports */
	bool topology;
	/* set by inventory_read(): */
	const char *title;  /* "Kafka, kafka-topics --describe"; NULL if it was not recognized */
	const char *system; /* "Kafka", or NULL */
	const char *shape;  /* "kafka:describe", or NULL */
	size_t shards, machines; /* numbers added by this export */
};

/* Reads one export. Returns false if this adds an error to the diagnostics. */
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
/* Returns what a text is that isn't a known export, or NULL. */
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

/* Returns whether the exports of a kind or a relative can become services with a system. */
bool export_can_have_system(const char *name, const char *system);
/* Returns whether a command line begins with one of the tools of another kind. */
bool export_is_command_of_other_kind(const char *name, const char *command);

/* A command that prints an export, as in the text of export_kind_commands. */
struct export_command {
	const char *line;    /* with words such as HOST to replace */
	const char *file;    /* for its output */
	bool messages;       /* its messages are a part of the output, and its status doesn't matter */
	bool once;           /* it can take minutes */
	bool optional;       /* it only settles an unknown, which remains if it fails */
	bool is_question;    /* it is under `ask`: its output is a live_reply, not an export */
	bool runs_twice;     /* its output has positions */
	size_t options_at;   /* in `line`: where more options can be added */
	const char *address; /* an option with the word HOST to add for an address, or NULL */
	const char *instead; /* another command with the same output, or NULL */
	/*
	 * If `instead` reads one part of a cluster: the command that lists the parts, the one that
	 * reads the part "{}", and the options with which users choose a part. Otherwise NULL.
	 */
	const char *list_parts, *read_part, *part_options;
	const char *read_page; /* the command for the page at the offset "{}", or NULL */
};

struct export_commands {
	struct arena arena;
	const char *kind, *title;
	const char *system;   /* of the placement that its exports become, or NULL */
	const char *variable; /* environment variable that contradicts `address`, or NULL */
	const char *port;     /* option for the port of a server, or NULL for -p */
	const char *tool;     /* the program that gets the user's options; NULL: the first one */
	const char *tool_options; /* with an address, it only does if one of them is among these */
	/* "-h --host, -p --port": names for each option of the commands that users can set instead */
	const char *options;
	const char *cluster_options; /* those with a value that choose a cluster or a login, or NULL */
	const char *local_port; /* without this option, the tool ignores a port on localhost; or NULL */
	const char *handover;   /* replaces the system's command for that, or NULL */
	bool lists_ports;       /* its exports have the port of each member for clients */
	unsigned timeout;       /* seconds for one of several servers to begin its answer */
	VEC(struct export_command) questions; /* see `is_question` */
	VEC(struct export_command) all; /* empty if the kind is no running system */
};

/* Reads the commands for a kind or a relative. Returns false if there is no such system. */
bool export_commands_read(const char *name, struct export_commands *ret);
/*
 * Returns whether a file has the name that --how gives to the output of one server, such as
 * "postgres-n3.txt". It is empty if the server didn't answer.
 */
bool export_is_output_of_server(const char *path);
/* Returns whether a file has the name that --how gives to the output of an optional command. */
bool export_is_optional_output(const char *path);
/* Returns how the tools take an address with a scheme such as "rediss", or NULL. */
const char *export_scheme_use(const struct export_commands *c, const char *scheme);
/*
 * Returns whether the messages of a command that failed say that the cluster doesn't support it, or
 * doesn't permit it. Anything else, such as a timeout, can be a sign of an outage.
 */
bool export_is_refusal(const char *messages, size_t len);
/* Returns other names of a program that some packages have, separated by spaces. */
const char *export_command_programs(struct export_commands *c, const char *program);
static inline void export_commands_release(struct export_commands *c)
{
	vec_free(&c->all);
	vec_free(&c->questions);
	arena_release(&c->arena);
}

#endif
