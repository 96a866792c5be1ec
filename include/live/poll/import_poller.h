/* import_poller - runs export commands periodically and saves their output */
#ifndef LIVE_POLL_IMPORT_POLLER_H
#define LIVE_POLL_IMPORT_POLLER_H

#include "base/duration.h"
#include "live/poll/live_input.h"
#include "live/polled_command.h"

/*
 * In each round, the commands run one after the other, without a shell. Those that ask each server
 * the same run side by side. Their outputs are files in a temporary directory, which are replaced
 * when all commands have succeeded.
 */

struct import_poller;

struct import_poller_options {
	const struct polled_command *runs;
	size_t nruns;
	const char *kind;         /* of the exports, or NULL if that is unknown */
	const char *elsewhere;    /* what to do if a program is missing, or NULL */
	/* a command that fails keeps its last output, and the others go on; else the round ends */
	bool partial;
	duration every;
	double timeout;           /* seconds for one of several servers to begin its answer */
	double deadline;          /* from monotonic_now: when the first round stops a command; or 0 */
	bool quiet;               /* the user has seen the commands, so they aren't printed */
	bool hides_failures;      /* the caller can do without the outputs */
	bool gentle;              /* wait longer after a round that took long */
	struct known_members *known; /* learns which servers don't answer; or NULL */
};

/*
 * Runs the first round and waits for it, so that commands can ask for a password. Returns an exit
 * status. If it isn't EXIT_OK, there was a message, and nothing has to be ended.
 */
int import_poller_begin(struct import_poller **ret, const struct import_poller_options *options);
/* Returns whether a command has worked whose output has positions in a log. */
bool import_poller_has_positions(const struct import_poller *l);
/* Returns whether one of these outputs is more than a second old. */
bool import_poller_has_old_positions(const struct import_poller *l);
/* Returns whether these commands last started `watch` seconds or more after the first round. */
bool import_poller_has_watched(const struct import_poller *l, double watch);
/* Runs them again, that late and at least a second after their last start, and waits for them. */
void import_poller_sample_again(struct import_poller *l, double watch);
/* Returns the answers to the questions. They belong to the arena. */
const struct live_reply *import_poller_replies(const struct import_poller *l, struct arena *a,
                                               size_t *ret_n);
/* Returns how the first command was run that has worked, or NULL. */
const struct polled_variant *import_poller_working_variant(const struct import_poller *l);
/* Adds the paths of the exports of all commands that have worked. */
void import_poller_add_outputs(const struct import_poller *l, word_list *ret);
/*
 * Sets the options for importing these outputs. They are valid as long as the poller, and
 * `failed_commands` always has those of the last round.
 */
void import_poller_fill_input(const struct import_poller *l, struct live_input *ret);
/* Continues a round without waiting. Returns whether the files have to be reloaded. */
bool import_poller_update(struct import_poller *l, struct strbuf *problem);
/* Returns whether a command failed in the last round, so that its output may be old. */
bool import_poller_has_failed(const struct import_poller *l);
void import_poller_end(struct import_poller *l);

#endif
