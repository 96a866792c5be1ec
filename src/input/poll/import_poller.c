/* import_poller - runs export commands periodically and saves their output */
#include "input/poll/import_poller.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

#include "base/path.h"
#include "base/work_limit.h"
#include "input/poll/command_run_p.h"
#include "input/poll/known_members.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"

#define MAX_AT_ONCE 8   /* commands; by default, sshd begins to refuse at 10 open logins */
#define PAUSE_FACTOR 10 /* the pause after a slow round, as a multiple of the round */
/* in seconds: */
#define QUICK 0.02     /* most commands end in this time, and then the next one starts */
#define A_MOMENT 1     /* between two samples, and until a command has asked for a password */
#define NOTICE_AFTER 7 /* when the first round names the command that it waits for */
#define SLOW_ROUND 10  /* if rounds usually take longer, the pause is longer, too */

/* A command, and its output in the temporary directory. */
struct poll_output {
	struct command_run run; /* writes the output of the current round */
	char *current_path;     /* of the last complete output */
	bool is_due;            /* in the current round */
	bool worked;            /* there is an output */
	bool unanswered;        /* it is empty, because its server has not answered yet */
	bool uncertain;         /* it is among the failed commands of the poller */
};

/* A server that didn't answer a command: see polled_command.line. */
struct failed_request { const char *server, *line; };

struct import_poller {
	struct import_poller_options options;
	struct import_poller *outer; /* an idle one that began earlier, or NULL */
	char *folder;
	struct poll_output *outputs;  /* [options.nruns] */
	struct poll_round round;
	/* the commands that run side by side, and the next of them to start; all nruns if idle */
	size_t group, unstarted, group_end;
	int terminal;                 /* where commands can ask for a password, or -1 */
	bool has_prompted;            /* one has, so they run one at a time while the user waits */
	bool start_failed;            /* the first failure was that a program could not be started */
	struct strbuf failure;        /* the first failure of this round */
	word_list noted;              /* the others that were printed */
	struct arena arena;
	double round_start, group_start; /* times from monotonic_now */
	bool interrupted;             /* a failure has ended this round: see `options.partial` */
	bool has_failed;              /* the last complete round had a failure */
	double next_round;            /* when it begins */
	double work;                  /* seconds that the commands of this round took that worked */
	word_list answered;           /* command lines that any server has answered */
	VEC(struct failed_request) silent; /* servers that did not answer in this round */
	word_list late;                    /* those that reached the timeout, and aren't asked again */
	word_list reported;           /* those that were passed on: see report_silent_servers() */
	struct failed_commands failed; /* in the last round; their texts are those of `options` */
};

static bool is_question(const struct polled_command *c)
{
	return c->failure_rule == IS_QUESTION;
}

/* Returns whether a command can't be used here at all, which says nothing about the cluster. */
static bool is_unavailable(const struct poll_output *o)
{
	return o->run.is_missing || o->run.was_refused;
}

/* ---- files ---- */

static char *path_in(const struct import_poller *l, const char *name, unsigned number,
                     const char *end)
{
	struct strbuf path = {0};

	sb_addf(&path, "%s/%s", l->folder, name);
	if (number > 1)
		sb_addf(&path, "-%u", number);
	sb_add(&path, end);
	return path.text;
}

/* Outputs with the same name get a number in their file names. */
static bool make_folder(struct import_poller *l)
{
	const char *parent = getenv("TMPDIR");
	struct strbuf folder = {0};

	sb_addf(&folder, "%s/faultline-watch-XXXXXX", parent && *parent ? parent : "/tmp");
	l->folder = folder.text;
	if (!mkdtemp(l->folder))
		return false;
	l->outputs = xcalloc(l->options.nruns, sizeof(*l->outputs));
	for (size_t i = 0; i < l->options.nruns; i++) {
		const char *name = polled_output_name(&l->options.runs[i]);
		unsigned number = 1;

		for (size_t k = 0; k < i; k++)
			number += !strcmp(polled_output_name(&l->options.runs[k]), name);
		l->outputs[i].current_path = path_in(l, name, number, "");
		l->outputs[i].run = (struct command_run){
			.command = &l->options.runs[i],
			.output_path = path_in(l, name, number, ".next"),
			.errors_path = path_in(l, name, number, ".errors"),
		};
	}
	return true;
}

/* ---- signals ---- */

/*
 * The poller whose files have to be removed if a signal ends the program before the explorer opens.
 * The handler may only use async-signal-safe functions.
 */
static struct import_poller *unfinished;

static void remove_files(const struct import_poller *l)
{
	for (size_t i = 0; l->outputs && i < l->options.nruns; i++) {
		unlink(l->outputs[i].current_path);
		unlink(l->outputs[i].run.output_path);
		unlink(l->outputs[i].run.errors_path);
	}
	rmdir(l->folder);
}

static void on_end(int sig)
{
	const struct import_poller *l = unfinished;

	for (size_t i = 0; l && i < l->options.nruns; i++) {
		const struct process *p = &l->outputs[i].run.process;

		if (p->pid)
			kill(p->apart ? -p->pid : p->pid, sig);
	}
	for (; l; l = l->outer)
		remove_files(l);
	raise(sig); /* the default action applies, because of SA_RESETHAND */
}

/* Removes the temporary files if a signal ends the program. */
static void clean_up_on_signals(struct import_poller *l)
{
	static const int ends[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};

	l->outer = unfinished;
	unfinished = l;
	for (size_t i = 0; i < COUNT_OF(ends); i++) {
		struct sigaction end = {.sa_handler = on_end, .sa_flags = (int)SA_RESETHAND}, was;

		sigemptyset(&end.sa_mask);
		sigaction(ends[i], NULL, &was);
		if (was.sa_handler != SIG_IGN)
			sigaction(ends[i], &end, NULL);
	}
}

/* ---- servers ---- */

static void add_word(word_list *list, const char *word)
{
	if (word && !word_list_has(list, word))
		vec_push(list, word);
}

static bool has_empty_output(const struct import_poller *l, const char *server)
{
	for (size_t i = 0; i < l->options.nruns; i++)
		if (l->outputs[i].unanswered && !strcmp(l->options.runs[i].variants->server, server))
			return true;
	return false;
}

/*
 * Gives an empty output to each server that didn't answer a command that another one did. It counts
 * as down, as with files that people make, until it answers in a later round.
 */
static void add_empty_outputs(struct import_poller *l)
{
	for (size_t i = 0; i < l->options.nruns; i++) {
		const struct polled_command *c = &l->options.runs[i];
		struct poll_output *o = &l->outputs[i];

		if (o->worked || is_unavailable(o) || !c->variants->server)
			continue;
		if (!word_list_has(&l->answered, c->line))
			continue;
		int fd = open(o->current_path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);

		o->worked = o->unanswered = fd >= 0 && close(fd) == 0;
		for (size_t k = 0; k < l->options.nruns; k++) /* for its time limit */
			if (!strcmp(l->options.runs[k].line, c->line))
				o->run.longest = MAX(o->run.longest, l->outputs[k].run.longest);
	}
}

/*
 * Passes on which servers don't answer. One counts only if another one answers the same command:
 * the reason could be a wrong password, for example. Before the round has ended, those of the last
 * one count, too. Returns whether something has changed.
 */
static bool report_silent_servers(struct import_poller *l, bool ended)
{
	if (!l->options.known)
		return false;
	if (ended)
		vec_clear(&l->reported);
	for (size_t i = 0; i < l->silent.len; i++)
		if (word_list_has(&l->answered, l->silent.at[i].line) &&
		    !has_empty_output(l, l->silent.at[i].server))
			add_word(&l->reported, l->silent.at[i].server);
	return known_members_set_silent(l->options.known, l->reported.at, l->reported.len);
}

/* ---- failures ---- */

/* Keeps the first failure for the end of the round. A user who waits sees all. */
static void report_failure(struct import_poller *l, const char *why)
{
	if (!*why || l->options.hides_failures || !strcmp(sb_text(&l->failure), why))
		return;
	if (!l->failure.len) {
		sb_add(&l->failure, why);
	} else if (l->round.is_awaited && !word_list_has(&l->noted, why)) {
		vec_push(&l->noted, arena_strdup(&l->arena, why));
		print_note("%s", why);
	}
}

static void report_missing_output(struct import_poller *l, const struct poll_output *o)
{
	const struct polled_command *c = o->run.command;
	const bool is_optional = c->failure_rule == FAILS_IF_NOT_AVAILABLE && is_unavailable(o);

	if (!l->failure.len)
		l->start_failed = o->run.is_missing;
	if (!l->round.is_first || !is_optional)
		report_failure(l, sb_text(&o->run.why));
	else if (!l->failure.len) /* after another failure, that has the cause */
		print_note("%s; going on without %s", sb_text(&o->run.why), polled_output_name(c));
	l->interrupted = !l->options.partial;
}

static bool has_fresh_output(const struct import_poller *l, const char *line)
{
	for (size_t i = 0; i < l->options.nruns; i++)
		if (l->outputs[i].run.has_output && !strcmp(l->options.runs[i].line, line))
			return true;
	return false;
}

/* Returns whether the output of a command is missing, partial or old, and the import can't tell. */
static bool raises_unknown(const struct import_poller *l, size_t i)
{
	const struct polled_command *c = &l->options.runs[i];
	const struct poll_output *o = &l->outputs[i];
	const bool is_old = o->worked && !o->run.has_output; /* which would look current */

	if (!o->run.has_failed)
		return false;
	switch (c->failure_rule) {
	case FAILS_IF_MEMBER_IS_DOWN:
		return is_old || (!o->run.has_output && !o->run.is_missing);
	case FAILS_IF_NOT_AVAILABLE:
		return is_old || !is_unavailable(o);
	case ONLY_CONFIRMS:
		return false;
	case IS_QUESTION:
		return o->run.was_stopped && !c->is_for_each;
	case FAILS_IF_SERVER_IS_DOWN:
		return o->run.has_output || is_unavailable(o) || !has_fresh_output(l, c->line);
	default:
		return true;
	}
}

/* Lists the commands of the round that raise an unknown. Returns whether others did before. */
static bool list_failed_commands(struct import_poller *l)
{
	bool changed = false;

	vec_clear(&l->failed.all);
	for (size_t i = 0; i < l->options.nruns; i++) {
		struct poll_output *o = &l->outputs[i];
		const struct polled_variant *variant = variant_of_run(&o->run);
		bool uncertain = raises_unknown(l, i);

		changed |= uncertain != o->uncertain;
		o->uncertain = uncertain;
		if (uncertain)
			vec_push(&l->failed.all, (struct failed_command){
										 .name = path_file_name(variant->program),
										 .kind = l->options.kind,
										 .run = variant->shown,
									 });
	}
	return changed;
}

/* ---- rounds ---- */

static bool is_idle(const struct import_poller *l)
{
	return l->group == l->options.nruns;
}

static bool same_text(const char *a, const char *b)
{
	FILE *x = fopen(a, "r"), *y = fopen(b, "r");
	bool same = x && y;

	for (int c = 0; same && c != EOF;) {
		c = getc(x);
		same = c == getc(y);
	}
	if (x)
		fclose(x);
	if (y)
		fclose(y);
	return same;
}

/*
 * Returns the seconds until the next round. Commands that always take long are a burden. Others are
 * slow only for a while, for example because a member has failed, and that is when news matter.
 */
static double pause_after_round(const struct import_poller *l)
{
	const double every = duration_seconds(l->options.every),
				 round = monotonic_now() - l->round_start;
	/* rounds begin that often, with a rest between them */
	const double rest = round < every / 2 ? every - round : every / 2;
	double usual = 0, pause = l->round.is_first ? 0 : l->work;

	for (size_t i = 0; i < l->options.nruns; i++)
		usual += l->outputs[i].run.shortest;
	if (usual > SLOW_ROUND)
		pause = usual * PAUSE_FACTOR;
	return l->options.gentle && pause > rest ? pause : rest;
}

/*
 * Ends the round and starts the waiting time. Replaces the outputs. Returns whether they have
 * changed. If a command failed, only those that are independent of it are replaced.
 */
static bool end_round(struct import_poller *l, struct strbuf *problem)
{
	bool changed = false;

	l->group = l->options.nruns;
	l->next_round = monotonic_now() + pause_after_round(l);
	for (size_t i = 0; i < l->options.nruns && !l->interrupted; i++) {
		struct poll_output *o = &l->outputs[i];

		if (!o->is_due || !o->run.has_output)
			continue;
		o->worked = true;
		o->unanswered = false;
		if (!same_text(o->run.output_path, o->current_path))
			changed |= rename(o->run.output_path, o->current_path) == 0;
	}
	if (l->round.is_first)
		add_empty_outputs(l);
	sb_add(problem, sb_text(&l->failure));
	l->has_failed = l->failure.len > 0;
	changed |= list_failed_commands(l);
	return report_silent_servers(l, true) || changed;
}

/* ---- groups of commands that run side by side ---- */

static void note_silent_servers(struct import_poller *l, const struct polled_command *c,
                                const word_list *servers)
{
	VEC_EACH(server, servers) {
		vec_push(&l->silent, (struct failed_request){*server, c->line});
		add_word(&l->round.failing, *server);
	}
}

static void collect_result(struct import_poller *l, const struct poll_output *o)
{
	const struct command_run *run = &o->run;

	VEC_EACH(server, &run->late_servers)
		add_word(&l->late, *server);
	report_failure(l, sb_text(&run->warning));
	if (!run->has_output)
		report_missing_output(l, o);
	if (is_question(run->command)) /* the import finds out which member was silent */
		return;
	note_silent_servers(l, run->command, &run->failed_servers);
	note_silent_servers(l, run->command, &run->late_servers);
	if (!run->has_output)
		return;
	add_word(&l->answered, run->command->line);
	add_word(&l->round.answering, variant_of_run(run)->server);
}

/* Results are collected in the order of the commands, whichever has ended first. */
static void collect_group(struct import_poller *l)
{
	double longest = 0;

	for (size_t i = l->group; i < l->group_end; i++) {
		const struct poll_output *o = &l->outputs[i];

		if (o->is_due)
			collect_result(l, o);
		if (o->is_due && o->run.has_output)
			longest = MAX(longest, o->run.took);
	}
	l->work += longest;
}

static void begin_group(struct import_poller *l, size_t first)
{
	const struct polled_command *runs = l->options.runs;

	l->group = l->unstarted = first;
	l->group_start = monotonic_now();
	for (l->group_end = first + 1; l->group_end < l->options.nruns; l->group_end++) {
		const struct polled_command *next = &runs[l->group_end];

		if (!next->is_for_each || strcmp(next->line, runs[first].line) != 0)
			break;
	}
}

static bool has_echo(int terminal)
{
	struct termios modes;

	return tcgetattr(terminal, &modes) != 0 || (modes.c_lflag & ECHO);
}

/* Commands that ask for passwords at once would garble them. The first one shows if they do. */
static size_t count_allowed_runs(const struct import_poller *l)
{
	if (!l->round.is_awaited || l->terminal < 0)
		return MAX_AT_ONCE;
	const bool may_prompt = !l->round.answering.len && monotonic_now() < l->group_start + A_MOMENT;

	return l->has_prompted || may_prompt ? 1 : MAX_AT_ONCE;
}

static void start_run(struct import_poller *l, struct poll_output *o)
{
	const struct polled_command *c = o->run.command;

	if (is_question(c) && l->failure.len && !l->answered.len) /* no export has the members */
		o->is_due = false;
	if (!o->is_due)
		return;
	if (c->is_for_each && word_list_has(&l->late, c->variants->server))
		command_run_skip(&o->run);
	else
		command_run_begin(&o->run, &l->round);
}

/* Returns whether all commands of the group have ended. */
static bool update_group(struct import_poller *l)
{
	size_t active = 0;

	l->round.is_prompting = l->round.is_awaited && l->terminal >= 0 && !has_echo(l->terminal);
	l->has_prompted |= l->round.is_prompting;
	for (size_t i = l->group; i < l->unstarted; i++) {
		struct command_run *run = &l->outputs[i].run;

		if (command_run_is_active(run))
			command_run_update(run, &l->round);
		active += command_run_is_active(run);
	}
	while (l->unstarted < l->group_end && active < count_allowed_runs(l)) {
		struct poll_output *o = &l->outputs[l->unstarted++];

		start_run(l, o);
		active += command_run_is_active(&o->run);
	}
	return !active;
}

static void sleep_briefly(void)
{
	nanosleep(&(struct timespec){.tv_nsec = 2000000}, NULL);
}

/* Goes on until a command isn't quick. Returns whether the outputs have changed. */
static bool continue_round(struct import_poller *l, struct strbuf *problem)
{
	double end = monotonic_now() + QUICK;
	bool changed = false;

	while (!is_idle(l)) {
		if (!update_group(l)) {
			sleep_briefly();
			if (monotonic_now() >= end)
				break;
			continue;
		}
		collect_group(l);
		changed |= report_silent_servers(l, false);
		if (l->interrupted || l->group_end == l->options.nruns)
			changed |= end_round(l, problem);
		else
			begin_group(l, l->group_end);
		end = monotonic_now() + QUICK;
	}
	return changed;
}

static void start_round(struct import_poller *l)
{
	sb_clear(&l->failure);
	vec_clear(&l->silent);
	vec_clear(&l->late);
	vec_clear(&l->round.answering);
	vec_clear(&l->round.failing);
	l->interrupted = false;
	l->work = 0;
	l->round_start = monotonic_now();
	for (size_t i = 0; i < l->options.nruns; i++) {
		struct poll_output *o = &l->outputs[i];
		/* a command that has never worked is tried again while its missing output is an unknown */
		const bool runs_again = !o->run.command->once && (o->worked || o->uncertain);

		o->is_due = l->round.is_first || runs_again;
	}
	begin_group(l, 0);
}

bool import_poller_update(struct import_poller *l, struct strbuf *problem)
{
	if (is_idle(l) && monotonic_now() >= l->next_round)
		start_round(l);
	return continue_round(l, problem);
}

bool import_poller_has_failed(const struct import_poller *l)
{
	return l->has_failed;
}

/* ---- rounds for which the user waits ---- */

static void await_round(struct import_poller *l, struct strbuf *problem)
{
	size_t noticed = SIZE_MAX;

	l->round.is_awaited = true;
	while (!is_idle(l)) {
		const struct polled_command *c = &l->options.runs[l->group];
		const bool is_slow = monotonic_now() > l->group_start + NOTICE_AFTER;

		if (is_slow && noticed != l->group && !l->has_prompted) {
			print_note("still waiting for '%s'; Ctrl-C ends this",
			           path_file_name(c->variants->program));
			noticed = l->group;
		}
		continue_round(l, problem);
	}
	l->round.is_awaited = false;
}

static bool has_positions(const struct poll_output *o)
{
	return o->run.command->runs_twice && o->run.has_output;
}

bool import_poller_has_positions(const struct import_poller *l)
{
	ARRAY_EACH(o, l->outputs, l->options.nruns)
		if (has_positions(o))
			return true;
	return false;
}

bool import_poller_has_old_positions(const struct import_poller *l)
{
	ARRAY_EACH(o, l->outputs, l->options.nruns)
		if (has_positions(o) && o->run.variant_start + o->run.took + A_MOMENT < monotonic_now())
			return true;
	return false;
}

bool import_poller_has_watched(const struct import_poller *l, double watch)
{
	ARRAY_EACH(o, l->outputs, l->options.nruns)
		if (has_positions(o) && o->run.variant_start < l->round_start + watch)
			return false;
	return true;
}

/* A tool takes about as long each time, so it is the starts that are a moment apart. */
static void wait_for_next_sample(const struct import_poller *l, double watch)
{
	while (monotonic_now() < l->round_start + watch)
		sleep_briefly();
	ARRAY_EACH(o, l->outputs, l->options.nruns)
		while (has_positions(o) && monotonic_now() < o->run.variant_start + A_MOMENT)
			sleep_briefly();
}

/* This continues the first round, so a server that was silent then stays so. */
void import_poller_sample_again(struct import_poller *l, double watch)
{
	CLEANUP(sb_release) struct strbuf problem = {0};

	wait_for_next_sample(l, watch);
	sb_clear(&l->failure);
	for (size_t i = 0; i < l->options.nruns; i++)
		l->outputs[i].is_due = has_positions(&l->outputs[i]);
	begin_group(l, 0);
	await_round(l, &problem);
	if (problem.len)
		print_note("%s", sb_text(&problem));
}

/* Runs the first round to its end, because there is nothing to show before. */
static int run_first_round(struct import_poller *l)
{
	CLEANUP(sb_release) struct strbuf problem = {0};
	bool worked = false;

	l->round.is_first = true;
	start_round(l);
	await_round(l, &problem);
	l->round.is_first = false;
	for (size_t i = 0; i < l->options.nruns; i++)
		worked |= l->outputs[i].worked;
	if (problem.len && l->start_failed && !worked)
		return report_argument_error("%s", sb_text(&problem));
	if (problem.len)
		print_note("%s", sb_text(&problem));
	return problem.len && !worked ? EXIT_IO : EXIT_OK;
}

/* ---- begin, results and end ---- */

/* Without an echo now, a prompt for a password couldn't be noticed. */
static int open_terminal(void)
{
	const int terminal = open("/dev/tty", O_RDONLY | O_NOCTTY | O_CLOEXEC);

	if (terminal < 0 || has_echo(terminal))
		return terminal;
	close(terminal);
	return -1;
}

int import_poller_begin(struct import_poller **ret, const struct import_poller_options *options)
{
	struct import_poller *l = xcalloc(1, sizeof(*l));
	int status;

	l->options = *options;
	l->round.options = &l->options;
	l->terminal = open_terminal();
	if (make_folder(l)) {
		clean_up_on_signals(l);
		status = run_first_round(l);
	} else {
		status = report_write_error(l->folder, errno);
	}
	*ret = l;
	if (status != EXIT_OK)
		import_poller_end(l);
	return status;
}

void import_poller_add_outputs(const struct import_poller *l, word_list *ret)
{
	for (size_t i = 0; i < l->options.nruns; i++)
		if (l->outputs[i].worked && !is_question(&l->options.runs[i]))
			vec_push(ret, l->outputs[i].current_path);
}

const struct live_reply *import_poller_replies(const struct import_poller *l, struct arena *a,
                                               size_t *ret_n)
{
	struct live_reply *replies = arena_alloc(a, l->options.nruns * sizeof(*replies));

	*ret_n = 0;
	ARRAY_EACH(o, l->outputs, l->options.nruns) {
		CLEANUP(source_release) struct source output = {0};
		const char *why;

		if (!is_question(o->run.command) || (!o->run.has_output && o->run.is_missing))
			continue;
		const bool has_text = o->run.has_output && input_file_read(&output, o->current_path, &why);
		const char *no_text = o->run.was_refused ? "" : NULL;

		replies[(*ret_n)++] = (struct live_reply){
			.server = variant_of_run(&o->run)->server,
			.text = has_text ? arena_strndup(a, output.text, output.len) : no_text,
		};
	}
	return replies;
}

const struct polled_variant *import_poller_working_variant(const struct import_poller *l)
{
	ARRAY_EACH(o, l->outputs, l->options.nruns)
		if (o->run.has_output)
			return variant_of_run(&o->run);
	return NULL;
}

void import_poller_fill_input(const struct import_poller *l, struct live_input *ret)
{
	ret->outputs_directory = l->folder;
	ret->failed_commands = &l->failed;
}

void import_poller_end(struct import_poller *l)
{
	const size_t n = l->outputs ? l->options.nruns : 0;

	for (size_t i = 0; i < n; i++)
		command_run_release(&l->outputs[i].run);
	if (unfinished == l)
		unfinished = l->outer;
	remove_files(l);
	ARRAY_EACH(o, l->outputs, n)
		free_all(o->current_path, o->run.output_path, o->run.errors_path);
	if (l->terminal >= 0)
		close(l->terminal);
	sb_release(&l->failure);
	arena_release(&l->arena);
	free_all(l->failed.all.at, l->answered.at, l->silent.at, l->late.at, l->reported.at,
	         l->noted.at, l->round.answering.at, l->round.failing.at, l->outputs, l->folder, l);
}
