/* shared_options - the rows of options that several commands have */
#ifndef CLI_SHARED_OPTIONS_H
#define CLI_SHARED_OPTIONS_H

#include "cli/command.h"

/* A row for a field of OWN_OPTIONS, which the command's file defines as its options struct. */
#define OPTION_ROW(letter_, name_, kind_, field_, ...) \
	{.name = (name_), .letter = (letter_), .kind = (kind_), \
	 .offset = offsetof(struct option_storage, own) + offsetof(OWN_OPTIONS, field_), __VA_ARGS__}
/* A row for a field of struct input_request. */
#define SHARED_ROW(letter_, name_, kind_, field_, ...) \
	{.name = (name_), .letter = (letter_), .kind = (kind_), \
	 .offset = offsetof(struct input_request, field_), __VA_ARGS__}

#define FORMAT_ROW \
	SHARED_ROW('f', "format", OPTION_CHOICE, output.format, .choices = format_words, \
	           .help = "output format")
/* for commands that print a table */
#define TABLE_FORMAT_ROW SHARED_ROW('f', "format", OPTION_CHOICE, output.format, \
	.choices = table_format_words, .help = "output format")
/* for commands that only print text, so that scripts can pass --format text to all */
#define TEXT_FORMAT_ROW \
	SHARED_ROW(0, "format", OPTION_CHOICE, output.format, .choices = text_format_words, \
	           .help = "output format")
#define FAILURES_ROW(most_, help_) \
	OPTION_ROW(0, "failures", OPTION_NUMBER, failures, .argument = "N", .least = 1, \
	           .most = (most_), .help = (help_))
#define SCENARIO_ROW \
	SHARED_ROW('s', "scenario", OPTION_TEXT, input.scenario, .argument = "SCENARIO", \
	           .help = "start with this scenario from the file")
#define MAY_STOP_ROW \
	SHARED_ROW( \
		0, "may-stop", OPTION_LIST, input.may_stop, .argument = "SERVICE", \
		.help = "allow this service to stop, but not to lose data; can be repeated")
/* Sets `fail_on` to an enum fail_on_outage. `when` describes an outage for the help. */
#define FAIL_ON_OUTAGE_ROW(when) \
	OPTION_ROW( \
		0, "fail-on", OPTION_CHOICE, fail_on, .choices = outage_words, .first = 1, \
		.help = "with 'outage', exit with status 1 if " when \
		        ". With 'loss', do so only if data may be lost (default: never)")
/* Options for reading exports. */
#define TOPOLOGY_ROW \
	SHARED_ROW( \
		0, "topology", OPTION_LIST, exports.topologies, .argument = "FILE", \
		.help = "a table or export of machine locations; overrides those in other exports")
#define FORGET_ROW OPTION_ROW(0, "forget", OPTION_FLAG, connection.forget, \
	.help = "treat missing members of a running cluster as removed, not as down")
/* Options for reaching a cluster. They set `connection`, a struct connection_options. */
#define CONNECT_ROW \
	OPTION_ROW(0, "connect", OPTION_TEXT, connection.connect, .argument = "SYSTEM", \
	           .help = "read a running cluster, as 'connect' does: etcd, or 'kafka b1:9092'")
#define VIA_ROW OPTION_ROW(0, "via", OPTION_TEXT, connection.via, .argument = "COMMAND", \
	.help = "prefix for each command, such as 'kubectl exec -n kafka kafka-0 --'")
#define TIMEOUT_ROW \
	OPTION_ROW(0, "timeout", OPTION_TIME, connection.timeout, .argument = "TIME", \
	           .help = "how long a server may take to answer (default: 5s to 15s, by system)")
#define EXPORT_ROWS \
	TOPOLOGY_ROW, \
	SHARED_ROW(0, "from", OPTION_LIST, exports.from, .argument = "KIND", \
	           .help = "format of the exports, such as kafka or kafka:describe; FILE=KIND for a single file"), \
	SHARED_ROW(0, "level", OPTION_LIST, exports.level_keys, .argument = "NAME=KEY", \
	           .help = "label, tag or column to use as a level: rack=topology.rook.io/rack; widest level first"), \
	SHARED_ROW(0, "only", OPTION_LIST, exports.only, .argument = "GLOB", \
	           .help = "only shards whose name matches"), \
	SHARED_ROW(0, "except", OPTION_LIST, exports.except, .argument = "GLOB", \
	           .help = "skip shards whose name matches, such as '__*'"), \
	SHARED_ROW(0, "survive", OPTION_TEXT, exports.survive, .argument = "LEVEL", \
	           .help = "level of the default requirement, or 'none' (default: the widest level with " \
	                   "three domains)")
/* Options for showing a running cluster. */
#define LIVE_ROWS \
	FORGET_ROW, EXPORT_ROWS, \
		OPTION_ROW(0, "ascii", OPTION_FLAG, explorer.ascii, \
	               .help = "use only ASCII characters (default in non-UTF-8 locales)"), \
		OPTION_ROW(0, "no-mouse", OPTION_FLAG, explorer.no_mouse, \
	               .help = "disable mouse support"), \
		TEXT_FORMAT_ROW
/* Options of commands that open a screen. They set `explorer`, a struct explorer_options. */
#define SCREEN_ROWS \
	OPTION_ROW(0, "ascii", OPTION_FLAG, explorer.ascii, \
	           .help = "use only ASCII characters (default in non-UTF-8 locales)"), \
		OPTION_ROW(0, "theme", OPTION_CHOICE, explorer.theme, .choices = theme_choices, \
	               .first = 1, .help = "color theme"), \
		OPTION_ROW( \
			0, "projector", OPTION_TEXT, explorer.projector, .argument = "TERMINAL", \
			.help = "show the slides on a second terminal, such as /dev/pts/5 (run 'tty' there)"), \
		OPTION_ROW(0, "no-mouse", OPTION_FLAG, explorer.no_mouse, .help = "disable mouse support")
#define NODES_ROW SHARED_ROW(0, "nodes", OPTION_TEXT, input.nodes, .argument = "NODES", \
	.help = "for Kubernetes manifests: zones and nodes per zone, such as 3x4, or a file from " \
	        "'kubectl get nodes -o json' (default: 3x3)")
#define JOURNAL_ROW(field) \
	OPTION_ROW(0, "journal", OPTION_TEXT, field, .argument = "FILE", \
	           .help = "journal file (default: FAULTLINE_JOURNAL or the standard location)")

/*
 * Flags for COMMON_ROWS, which every command that evaluates a placement has. `used` lists the
 * options that have a meaning in the command. idle_options.c reports the others.
 */
enum {
	USES_AFTER = 1,
	USES_BUDGET = 2,
	USES_LOAD = 4,
	USES_ASSUME = 8,
	USES_VERBOSE = 16,
	USES_COLOR = 32,
	USES_ALL = 63,
};
#define COMMON_ROW(is_used, ...) \
	SHARED_ROW(__VA_ARGS__, .group = (is_used) != 0 ? OPTION_COMMON : OPTION_IDLE)
#define COLOR_ROW(is_used) \
	COMMON_ROW(is_used, 0, "color", OPTION_CHOICE, output.color, .choices = color_words, \
	           .help = "auto: on a terminal, unless NO_COLOR is set")
#define COMMON_ROWS(used) \
	COMMON_ROW( \
		(used)&USES_AFTER, 'a', "after", OPTION_TEXT, input.after, .argument = "ACTIONS", \
		.help = "apply these actions or this scenario first: \"kill us-1 then heal us-1\""), \
		COMMON_ROW( \
			(used)&USES_LOAD, 0, "load", OPTION_SHARE, input.load, .argument = "PERCENT", \
			.help = "peak utilization of machines that have no 'load' in the file, such as 60%"), \
		COMMON_ROW((used)&USES_ASSUME, 0, "assume", OPTION_LIST, input.assumed, .argument = "ID", \
	               .help = "don't simulate the worst case of a missing fact; an answer that " \
	                       "depends on one prints its ID"), \
		COMMON_ROW((used)&USES_BUDGET, 0, "budget", OPTION_TIME, budget, .argument = "TIME", \
	               .least = 1, .help = "time limit, such as 30s; prints the result so far"), \
		COMMON_ROW((used)&USES_VERBOSE, 0, "verbose", OPTION_FLAG, output.verbose, \
	               .help = "show every row and name, and more details"), \
		COLOR_ROW((used)&USES_COLOR)

extern const struct option_row no_options[];
extern const char *const format_words[], *const table_format_words[]; /* by enum format */
extern const char *const text_format_words[], *const color_words[];
extern const char *const target_words[]; /* by enum target */
extern const char *const outage_words[]; /* by enum fail_on_outage */

/* A paragraph for the help of commands that take actions. */
#define ABOUT_ACTIONS \
	"Actions: kill D..., drain D..., heal [D...], replace D..., cut A B, isolate A, join A [B],\n" \
	"promote SERVICE[/SHARD] [on D], accept SERVICE[/SHARD], restore SERVICE[/SHARD],\n" \
	"add SERVICE[/SHARD] D [ROLE], " \
	"remove SERVICE[/SHARD] D, stop SERVICE[/SHARD] [D], repair, slow D... TIME [disk].\n" \
	"'drain' is a clean shutdown: the last writes are saved, and no replica moves elsewhere.\n" \
	"'repair' lets time pass, so that systems replace lost replicas automatically. 'slow' adds\n" \
	"latency to domains, or only to their disks: slow n1 200ms disk. Use 'and' for actions in\n" \
	"the same step and 'then' to start the next step.\n" \
	"Refer to a domain by name, by the end of its path (dc-b/rack-1) or by its full path " \
	"(/us/us-1).\n" \
	"Ranges expand as in files: kill 'n(1..3)'.\n" \
	"Use the full path for names that start with '-' and for domains called 'and' or 'then'.\n"

#endif
