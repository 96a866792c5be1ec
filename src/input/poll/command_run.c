/* command_run - runs one command that reads a cluster, and tries its variants until one works */
#include "input/poll/command_run_p.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/work_limit.h"
#include "import/exports.h"
#include "io/error_messages.h"
#include "io/input_file.h"

#define LONGEST_RUN 60 /* seconds */

const char *polled_output_name(const struct polled_command *c)
{
	return c->name ? c->name : path_file_name(c->variants->program);
}

static const char *program_of_run(const struct command_run *run)
{
	return path_file_name(variant_of_run(run)->program);
}

static uintmax_t size_of(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 ? (uintmax_t)st.st_size : 0;
}

/* ---- starting ---- */

static int open_output(const char *path, bool appends)
{
	return open(path, O_WRONLY | O_CREAT | O_CLOEXEC | (appends ? O_APPEND : O_TRUNC), 0600);
}

/* Starts the current step of the variant. Returns false with errno if that fails. */
static bool start_step(struct command_run *run, const struct poll_round *round)
{
	const int out = open_output(run->output_path, part_steps_append(&run->steps));
	const int errors = open_output(run->errors_path, false);
	const struct program program = {
		.words = part_steps_words(&run->steps, variant_of_run(run)),
		.in = -1,
		.out = out,
		.errors = run->command->messages ? out : errors,
		.apart = !round->is_awaited,
	};

	run->step_start = monotonic_now();
	const bool ok = out >= 0 && errors >= 0 && process_begin(&run->process, &program);
	const int error = errno;

	if (out >= 0)
		close(out);
	if (errors >= 0)
		close(errors);
	errno = error;
	return ok;
}

/* Returns false with errno if the current variant can't be started. */
static bool start_variant(struct command_run *run, const struct poll_round *round)
{
	const struct polled_variant *variant = variant_of_run(run);
	const char *shown = variant->parts ? variant->parts->shown : variant->shown;

	part_steps_release(&run->steps);
	run->variant_start = monotonic_now();
	if (!start_step(run, round))
		return false;
	if (round->is_first && shown && !round->options->quiet)
		fprintf(error_output(), "running: %s\n", shown);
	return true;
}

/* Chooses another name of a missing program, else another command or server, if any is left. */
static bool choose_variant(struct command_run *run, bool missing)
{
	const struct polled_command *c = run->command;
	const struct polled_variant *failed = &c->variants[run->variant];

	while (++run->tried < c->nvariants) {
		run->variant = (run->variant + 1) % c->nvariants;
		const struct polled_variant *next = &c->variants[run->variant];

		if (missing ? strcmp(failed->program, next->program) != 0 :
		              failed->way != next->way || failed->server != next->server)
			return true;
	}
	run->variant = (run->variant + 1) % c->nvariants;
	return false;
}

/* Keeps the reason for a failure, and starts another variant if one is left. */
static void try_next_variant(struct command_run *run, const struct poll_round *round,
                             const char *why, bool missing)
{
	if (!run->why.len || (run->is_missing && !missing)) {
		sb_clear(&run->why);
		sb_add(&run->why, why);
		run->is_missing = missing;
	}
	/*
	 * A question goes to a server that works, so another one would fail in the same way. Only a
	 * member that refuses it can still answer one that needs fewer privileges.
	 */
	const bool may_ask_less = run->command->is_for_each && run->was_refused;
	const bool is_final = run->command->failure_rule == IS_QUESTION && !missing && !may_ask_less;

	while (!is_final && choose_variant(run, missing)) {
		if (start_variant(run, round))
			return;
		missing = true;
	}
	run->has_failed = true;
}

/* Returns whether a file of the running command has a message that it isn't available. */
static bool has_refusal(const char *path)
{
	CLEANUP(source_release) struct source messages = {0};
	const char *why;

	return input_file_read(&messages, path, &why) && export_is_refusal(messages.text, messages.len);
}

static void fail_variant(struct command_run *run, const struct poll_round *round, const char *why,
                         bool missing)
{
	/* a server that refuses a login is up */
	if (!missing && variant_of_run(run)->server && !has_refusal(run->errors_path))
		vec_push(&run->failed_servers, variant_of_run(run)->server);
	try_next_variant(run, round, why, missing);
}

static void clear_result(struct command_run *run)
{
	run->tried = 0;
	run->has_output = run->has_failed = run->is_missing = false;
	run->was_refused = run->was_stopped = false;
	sb_clear(&run->why);
	sb_clear(&run->warning);
	vec_clear(&run->failed_servers);
	vec_clear(&run->late_servers);
}

/* These would fail again after a timeout, and the messages of a command can look like an answer. */
static void skip_failing_servers(struct command_run *run, const struct poll_round *round)
{
	for (size_t i = 0; i < run->command->nvariants; i++) {
		const char *server = variant_of_run(run)->server;

		if (!server || !word_list_has(&round->failing, server))
			return;
		run->variant = (run->variant + 1) % run->command->nvariants;
	}
}

void command_run_begin(struct command_run *run, const struct poll_round *round)
{
	CLEANUP(sb_release) struct strbuf why = {0};

	clear_result(run);
	skip_failing_servers(run, round);
	if (start_variant(run, round))
		return;
	/* otherwise, it is the system that can't run another process now */
	const bool missing = errno != EAGAIN && errno != ENOMEM && errno != EMFILE && errno != ENFILE &&
	                     errno != ENOSPC;

	if (errno == ENOENT && round->options->elsewhere)
		sb_addf(&why, "'%s' is not installed here. %s", program_of_run(run),
		        round->options->elsewhere);
	else
		sb_addf(&why, "can't run '%s': %s", program_of_run(run), strerror(errno));
	fail_variant(run, round, sb_text(&why), missing);
}

void command_run_skip(struct command_run *run)
{
	clear_result(run);
	run->has_failed = true;
	vec_push(&run->late_servers, variant_of_run(run)->server);
}

/* ---- the end of a process ---- */

/* Returns how well a line explains a failure. Stack traces and codes follow the cause. */
static int rank_message(const char *line)
{
	if (!line[strspn(line, " \t")])
		return 0;
	if (*line == ' ' || *line == '\t')
		return 1;
	return ascii_casestr(line, "error") ? 3 : 2;
}

/* Adds the last line with an error that the command wrote to standard error, or else its last. */
static void add_last_error(const struct command_run *run, struct strbuf *ret)
{
	const char *path = run->command->messages ? run->output_path : run->errors_path;
	FILE *errors = fopen(path, "r");
	char line[512], last[512] = "";

	while (errors && fgets(line, sizeof(line), errors)) {
		line[strcspn(line, "\r\n")] = '\0';
		if (rank_message(line) && rank_message(line) >= rank_message(last))
			memcpy(last, line, sizeof(last));
	}
	if (errors)
		fclose(errors);
	sb_addf(ret, "%s%s", *last ? ": " : "", last);
}

/*
 * Returns whether the output of a command that failed can be used. Some tools fail if a member is
 * down, and print the others.
 */
static bool is_answer(const struct command_run *run)
{
	CLEANUP(source_release) struct source output = {0};
	const char *why;

	return input_file_read(&output, run->output_path, &why) && output.len &&
	       export_is_known(output.text, output.len);
}

static bool has_other_server(const struct command_run *run)
{
	const struct polled_command *c = run->command;

	for (size_t i = 1; run->tried + i < c->nvariants; i++)
		if (c->variants[(run->variant + i) % c->nvariants].server != variant_of_run(run)->server)
			return true;
	return false;
}

#define LARGEST_REFUSED ((uintmax_t)1 << 20) /* bytes of an output that is read on trial */

/* Returns whether the output can't be imported, and another server is left to ask. */
static bool needs_other_server(const struct command_run *run)
{
	CLEANUP(source_release) struct source output = {0};
	const char *why;

	if (run->command->messages || run->command->failure_rule == IS_QUESTION)
		return false;
	if (!has_other_server(run) || size_of(run->output_path) > LARGEST_REFUSED)
		return false;
	return input_file_read(&output, run->output_path, &why) &&
	       !export_is_usable(output.text, output.len);
}

/* Adds why a run has no complete output. */
static void describe_failure(const struct command_run *run, int status, struct strbuf *ret)
{
	const char *name = program_of_run(run);

	if (process_succeeded(status))
		sb_addf(ret, "'%s' printed nothing", name);
	else if (WIFSIGNALED(status))
		sb_addf(ret, "'%s' was killed by signal %d", name, WTERMSIG(status));
	else
		sb_addf(ret, "'%s' failed, with status %d", name, WEXITSTATUS(status));
	add_last_error(run, ret);
}

/* Returns whether a shell, or the program that should run the command, didn't find it. */
static bool is_not_found(int exit_status, const char *why)
{
	return exit_status == 127 || strstr(why, "executable file not found") ||
	       strstr(why, "command not found") || (exit_status == 126 && strstr(why, "no such file"));
}

static void take_output(struct command_run *run, const struct poll_round *round)
{
	const char *server = variant_of_run(run)->server;

	if (server) /* it may have refused another form of the command */
		VEC_KEEP(failed, &run->failed_servers, strcmp(*failed, server) != 0);
	run->has_output = true;
	run->took = monotonic_now() - run->variant_start;
	run->longest = MAX(run->longest, run->took);
	if (!round->is_awaited) /* otherwise, the user can have typed a password */
		run->shortest = run->shortest > 0 ? MIN(run->shortest, run->took) : run->took;
	if (run->took > round->options->timeout) /* the command is slow, not those servers */
		vec_clear(&run->late_servers);
	if (run->was_stopped && round->is_awaited && !run->warning.len)
		sb_add(&run->warning, sb_text(&run->why));
}

static void start_next_step(struct command_run *run, const struct poll_round *round, int status)
{
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!process_succeeded(status)) /* without a list of parts, the import has an unknown */
		describe_failure(run, status, &run->warning);
	if (start_step(run, round))
		return;
	sb_addf(&why, "can't run '%s': %s", program_of_run(run), strerror(errno));
	fail_variant(run, round, sb_text(&why), false);
}

static bool has_partial_output(const struct command_run *run)
{
	const enum failure_rule rule = run->command->failure_rule;

	if (rule == FAILS_IF_NOT_AVAILABLE || rule == IS_QUESTION || !size_of(run->output_path))
		return false;
	return run->command->messages || is_answer(run);
}

static void handle_end(struct command_run *run, const struct poll_round *round, int status)
{
	CLEANUP(sb_release) struct strbuf why = {0};
	const bool has_error_status = WIFEXITED(status) && WEXITSTATUS(status);
	const bool has_worked = process_succeeded(status) && size_of(run->output_path);

	if (part_steps_advance(&run->steps, variant_of_run(run), process_succeeded(status),
	                       run->output_path)) {
		start_next_step(run, round, status);
		return;
	}
	if (has_worked && !needs_other_server(run)) {
		take_output(run, round);
		return;
	}
	if (has_worked)
		sb_addf(&why, "%s doesn't know the cluster", variant_of_run(run)->server);
	else
		describe_failure(run, status, &why);
	run->was_refused |= has_refusal(run->errors_path);
	run->was_refused |= !is_answer(run) && has_refusal(run->output_path);
	const bool missing = has_error_status && round->options->partial &&
	                     is_not_found(WEXITSTATUS(status), sb_text(&why));

	if (!has_error_status || missing || !has_partial_output(run)) {
		fail_variant(run, round, sb_text(&why), missing);
		return;
	}
	run->has_failed = true;
	if (run->command->failure_rule != FAILS_IF_MEMBER_IS_DOWN && !run->warning.len)
		sb_add(&run->warning, sb_text(&why));
	take_output(run, round);
}

/* ---- limits ---- */

/* Tools can wait for minutes for a server that is frozen or off, while another one would answer. */
static bool has_short_timeout(const struct command_run *run, const struct poll_round *round)
{
	const struct polled_command *c = run->command;
	const char *server = variant_of_run(run)->server;

	if (c->failure_rule == IS_QUESTION)
		return true;
	if (!server || c->once || size_of(run->output_path))
		return false;
	if (c->messages || strchr(server, ',')) /* the tool itself waits for several servers */
		return false;
	return c->is_for_each || (has_other_server(run) && !word_list_has(&round->answering, server));
}

/* Returns how many seconds a step may take. The first round waits for a user's own command. */
static double time_limit(const struct command_run *run, const struct poll_round *round)
{
	const struct import_poller_options *o = round->options;
	const double patience = fmax(o->timeout, 3 * run->longest);

	if (has_short_timeout(run, round))
		return patience;
	if (!run->command->once && (o->partial || !round->is_first))
		return fmax(patience, LONGEST_RUN);
	return o->deadline > 0 ? fmax(o->deadline - run->step_start, LONGEST_RUN) : HUGE_VAL;
}

static void stop_late_command(struct command_run *run, const struct poll_round *round, double limit)
{
	CLEANUP(sb_release) struct strbuf why = {0};
	const char *program = program_of_run(run), *server = variant_of_run(run)->server;
	const double deadline = round->options->deadline;
	const bool is_late_server = server && has_short_timeout(run, round);

	if (is_late_server)
		sb_addf(&why, "'%s' got no answer from %s within %.3g s (see --timeout)", program, server,
		        limit);
	else if (deadline > 0 && monotonic_now() >= deadline)
		sb_addf(&why, "'%s' was stopped, because the time of --wait has passed", program);
	else
		sb_addf(&why, "'%s' did not end within %.0f s", program, limit);
	process_stop(&run->process);
	run->was_stopped = true;
	if (is_late_server) {
		vec_push(&run->late_servers, server);
		try_next_variant(run, round, sb_text(&why), false);
	} else {
		fail_variant(run, round, sb_text(&why), false);
	}
}

/* It could fill the disk. */
static void stop_large_command(struct command_run *run, const struct poll_round *round)
{
	CLEANUP(sb_release) struct strbuf why = {0};

	sb_addf(&why, "the output of '%s' is too large", polled_output_name(run->command));
	process_stop(&run->process);
	fail_variant(run, round, sb_text(&why), false);
}

void command_run_update(struct command_run *run, const struct poll_round *round)
{
	int status;

	if (round->is_prompting)
		run->step_start = run->variant_start = monotonic_now();
	const double limit = time_limit(run, round);

	if (process_has_ended(&run->process, 0, &status))
		handle_end(run, round, status);
	else if (size_of(run->output_path) > MAX_FILE_BYTES)
		stop_large_command(run, round);
	else if (monotonic_now() - run->step_start > limit)
		stop_late_command(run, round, limit);
}

void command_run_release(struct command_run *run)
{
	process_stop(&run->process);
	part_steps_release(&run->steps);
	sb_release(&run->why);
	sb_release(&run->warning);
	free_all(run->failed_servers.at, run->late_servers.at);
}
