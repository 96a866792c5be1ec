/*
 * import_poller - runs export commands periodically and saves their output
 *
 * A struct import_poller runs the commands in rounds, one after the other and without a shell.
 * Commands that ask each server the same thing run side by side. The outputs are files in a
 * temporary directory, which are imported like any exports, with a struct live_input
 * (live_input.h). known_members.h remembers members that later outputs lack.
 *
 * Invariants:
 * 1. Outputs are replaced only at the end of a round, so an import never reads half of one.
 * 2. If a needed output is missing or old, its command is listed as failed, and becomes an
 *    unknown.
 * 3. import_poller_update never waits for a slow command, so the explorer stays responsive.
 */
#ifndef INPUT_POLL_IMPORT_POLLER_H
#define INPUT_POLL_IMPORT_POLLER_H

#include "base/duration.h"
#include "input/poll/live_input.h"
#include "live/polled_command.h"

struct import_poller;

struct import_poller_options {
	const struct polled_command *runs;
	size_t nruns;
	const char *kind;         /* the kind of the exports, or NULL if it is unknown */
	const char *elsewhere;    /* what to do if a program is missing, or NULL */
	/* a command that fails keeps its last output, and the others go on; else the round ends */
	bool partial;
	duration every; /* time between the starts of two rounds */
	double timeout;           /* seconds for one of several servers to begin its answer */
	double deadline;          /* from monotonic_now: when the first round stops a command; or 0 */
	bool quiet;               /* the user has seen the commands, so they aren't printed */
	bool hides_failures;      /* failures aren't reported, because the outputs are optional */
	bool gentle;              /* wait longer after a round that took long */
	struct known_members *known; /* learns which servers don't answer; or NULL */
};

/*
 * Runs the first round and waits for it, so that commands can ask for a password. Returns an exit
 * status. If it isn't EXIT_OK, there was a message, and nothing has to be ended.
 */
int import_poller_begin(struct import_poller **ret, const struct import_poller_options *options);
/* Returns whether an output has the members' log positions, which show whether they keep up. */
bool import_poller_has_positions(const struct import_poller *l);
/* Returns whether an output with log positions is more than a second old. */
bool import_poller_has_old_positions(const struct import_poller *l);
/* Returns whether all log positions were read at least `watch` seconds after the round began. */
bool import_poller_has_watched(const struct import_poller *l, double watch);
/*
 * Reads the log positions again, at least `watch` seconds after the round began and a second after
 * the last sample. Waits for the commands.
 */
void import_poller_sample_again(struct import_poller *l, double watch);
/*
 * Returns what each member replied to the commands with IS_QUESTION. It belongs to the arena. Sets
 * *ret_n to the number of replies. Without output, a reply's text is "" if the command was refused,
 * or else NULL.
 */
const struct live_reply *import_poller_replies(const struct import_poller *l, struct arena *a,
                                               size_t *ret_n);
/* Returns the program and the server of the first command that has an output, or NULL. */
const struct polled_variant *import_poller_working_variant(const struct import_poller *l);
/*
 * Adds the paths of the exports of all commands that have worked. Leaves out the commands with
 * IS_QUESTION. The paths belong to the poller.
 */
void import_poller_add_outputs(const struct import_poller *l, word_list *ret);
/*
 * Sets `outputs_directory` and `failed_commands`. Both are valid as long as the poller, and always
 * describe its last round.
 */
void import_poller_fill_input(const struct import_poller *l, struct live_input *ret);
/*
 * Continues a round, or starts one that is due. Adds the first failure of a finished round to
 * `problem`. Returns whether the files have to be reloaded.
 */
bool import_poller_update(struct import_poller *l, struct strbuf *problem);
/* Returns whether a command failed in the last round, so that its output may be old. */
bool import_poller_has_failed(const struct import_poller *l);
/* Stops the commands, removes their outputs, and frees the poller. */
void import_poller_end(struct import_poller *l);

#endif
