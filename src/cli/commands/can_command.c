/* can_command - `faultline can`, to say whether domains can be taken down now */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "advice/adviser.h"
#include "analysis/can/maintenance.h"
#include "cli/check/manifest_check_p.h"
#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/environment_p.h"
#include "cli/file_arguments_p.h"
#include "cli/live/ask_cluster_p.h"
#include "cli/live/import_poller_p.h"
#include "cli/live/printed_commands_p.h"
#include "cli/options_p.h"
#include "cli/read_files_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "loader/rewrite/rewrite.h"
#include "model/names.h"
#include "output/can/can_report.h"
#include "output/can/export_age.h"

#define LONGEST_REST 10u /* seconds between attempts with --wait; the first is 1 */
#define BROKEN_FILE (-1) /* a status within this file, which ends the wait */

static const struct option_row can_options[] = {
	FORMAT_ROW,
	OPTION_ROW(
		'n', "headroom", OPTION_NUMBER, headroom, .argument = "N", .most = MAINTENANCE_MAX_HEADROOM,
		.help = "number of further failures, 0 to 8, that every shard must survive as it does "
				"now (default: 0)"),
	OPTION_ROW(
		'p', "pause", OPTION_TIME, pause, .argument = "TIME",
		.help =
			"accept pauses of writes up to this long (default: the service's rto, else less than 10s)"),
	OPTION_ROW('w', "wait", OPTION_TIME, wait, .argument = "TIME",
               .help = "retry until the answer is yes, with this timeout"),
	OPTION_ROW(0, "settled", OPTION_FLAG, settled,
               .help = "say yes only if every member is up and has caught up"),
	CONNECT_ROW,
	VIA_ROW,
	TIMEOUT_ROW,
	OPTION_ROW(0, "dry-run", OPTION_FLAG, dry_run,
               .help = "with --connect: print the commands without running them"),
	FORGET_ROW,
	MAY_STOP_ROW,
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

/* ---- the question ---- */

/*
 * Only a person can correct a placement file. Exports can be complete when it asks again. If they
 * can't be read, there is no text, just as in a file that another program has begun to write.
 */
static int open_files(struct command_input *s, const struct invocation *in,
                      const struct files *files)
{
	int status = command_input_open(s, in, files);

	return status == EXIT_FINDINGS && s->source.len ? BROKEN_FILE : status;
}

static int report_unreadable_step(const struct invocation *in, const char *const *wrong,
                                  const char *why)
{
	const struct failed_commands *failed = in->set.failed_commands;

	if (failed && failed->all.len) { /* a domain can be unknown because its output is missing */
		print_note("can't tell, because '%s' failed; in the other outputs, %s", failed->all.at->name,
		           why);
		return EXIT_IO;
	}
	if (in->nbefore == in->nwords || wrong < in->words + in->nbefore)
		return report_argument_error("%s", why);
	return report_usage_error("use either files or a command: faultline can drain DOMAIN -- %s",
	                          in->words[in->nbefore]);
}

/* Parses the question: a single step with drains and kills. */
static int read_step(const struct invocation *in, struct command_input *s, struct step *ret)
{
	CLEANUP(vec_release) step_list steps = {0};
	const char *why;
	size_t wrong;

	if (!actions_parse_words(s->model, s->words, s->nwords, &s->arena, &steps, &why, &wrong))
		return report_unreadable_step(in, s->words + wrong, why);
	if (steps.len != 1)
		return report_usage_error("one step at a time: use 'drain A B' for both at once, or "
		                          "\"drain B --after 'drain A'\" if A goes down first");
	*ret = steps.at[0];
	for (uint32_t i = 0; i < ret->nactions; i++) {
		place_id p = ret->actions[i].place;

		if (ret->actions[i].verb != VERB_DRAIN && ret->actions[i].verb != VERB_KILL)
			return report_usage_error("can't ask about '%s', only about 'drain' and 'kill'",
			                          verb_names[ret->actions[i].verb]);
		/* without a network, its members are cut off, however it is shut down */
		if (p >= s->model->ndomains && s->model->shared[p - s->model->ndomains].apart)
			ret->actions[i].verb = VERB_KILL;
	}
	return EXIT_OK;
}

/* No further output settles such an unknown. */
static bool is_about_pods(const struct unknown *u)
{
	return u->interpretation == INTERPRET_BUDGET || u->interpretation == INTERPRET_LEADER ||
	       u->restarts;
}

/* Returns whether the answer is unknown because of what the exports lack. */
static bool is_output_incomplete(const struct maintenance_result *a)
{
	VEC_EACH(deciding, &a->unknowns)
		if (deciding->unknown->is_listed && deciding->unknown->is_of_exports &&
		    !is_about_pods(deciding->unknown))
			return true;
	return false;
}

struct asked_cluster { const struct invocation *in; const struct command_input *input; };

static bool is_domain_named(const struct model *m, domain_id d, const char *name)
{
	return name && !strcmp(str_text(m->strings, m->domains[d].name), name);
}

/* The room is known for a single node or zone, if the exports are those of nodes and pods. */
static bool has_room_for_evicted(const struct maintenance_question *q)
{
	const struct asked_cluster *asked = q->context;
	const struct model *m = asked->input->model;
	const place_id place = q->step->actions[0].place;
	CLEANUP(exported_room_release) struct exported_room room = {0};
	bool has_room = false;

	if (q->step->nactions > 1 || place >= m->ndomains)
		return false;
	const struct room_report *report =
		find_exported_room(&room, asked->in, &asked->input->source, m, q->work_limit);

	if (!report)
		return false;
	ARRAY_EACH(a, report->all, report->n) {
		if (!is_domain_named(m, place, a->domain))
			continue;
		if (a->room != ROOM_YES)
			return false;
		has_room = true;
	}
	return has_room;
}

typedef VEC(struct seen_member) seen_list;

static void list_seen_members(const struct command_input *s, seen_list *ret)
{
	ARRAY_EACH(m, s->imported.members_seen, s->imported.nmembers_seen) {
		place_id machine;

		if (place_resolve(s->model, m->domain, strlen(m->domain), &machine, NULL, 0, NULL) ==
		    RESOLVE_OK)
			vec_push(ret,
			         (struct seen_member){machine, m->lag, m->fault, m->contact, m->is_unasked});
	}
}

typedef VEC(struct node_fact) node_fact_list;

static void list_node_facts(const struct command_input *s, node_fact_list *ret)
{
	ARRAY_EACH(f, s->imported.drain_facts, s->imported.ndrain_facts) {
		place_id machine;

		if (place_resolve(s->model, f->domain, strlen(f->domain), &machine, NULL, 0, NULL) ==
		    RESOLVE_OK)
			vec_push(ret, (struct node_fact){f->fact, machine, f->name});
	}
}

static const char *heading_of_wait(const struct maintenance_result *a)
{
	if (a->handovers.len && !maintenance_has_absent_members(&a->absent))
		return "waiting for a leader handover, which faultline doesn't do for you";
	return "waiting, because the answer is still";
}

/* Says why the wait goes on, unless that is what it said last. */
static void note_reason_to_wait(struct waiting *waiting, const struct can_report *report)
{
	char *text = NULL;
	size_t len;
	FILE *out = open_memstream(&text, &len);

	if (!out)
		out_of_memory(0);
	struct can_report plain = *report;

	plain.look = (struct text_look){0};
	can_print(out, FORMAT_TEXT, &plain);
	if (fclose(out) != 0 || !text)
		out_of_memory(0);
	if (!waiting->reason || strcmp(waiting->reason, text) != 0)
		fprintf(error_output(), "%s:\n%s", heading_of_wait(report->result), text);
	free(waiting->reason);
	waiting->reason = text;
}

static void print_answer(const struct invocation *in, FILE *out, const struct can_report *report)
{
	if (!report->result->allowed && withhold_result(&in->set))
		note_reason_to_wait(in->set.waiting, report);
	else
		can_print(out, (enum format)in->set.format, report);
}

static int answer(const struct invocation *in, struct command_input *s)
{
	struct step step;
	struct maintenance_question q = {
		.start = s->state, .step = &step, .work_limit = &s->task->work_limit,
		.pause = in->set.pause.text ? in->set.pause.value : DURATION_NONE,
		.headroom = (uint32_t)in->set.headroom, .needs_settled = in->set.settled,
		.has_room = has_room_for_evicted,
		.context = &(struct asked_cluster){.in = in, .input = s},
	};
	CLEANUP(maintenance_release) struct maintenance_result a = {0};
	CLEANUP(vec_release) seen_list members = {0};
	CLEANUP(vec_release) node_fact_list facts = {0};
	int status = read_step(in, s, &step);

	if (status != EXIT_OK)
		return status;
	struct live_source live = {0};

	list_seen_members(s, &members);
	if (in->set.live) {
		live = describe_live_source(in->set.live, &s->imported);
		VEC_EACH(member, &members)
			q.has_unasked_members |= member->is_unasked;
	}
	const struct model_text text = rewrite_text_of_model(&s->source);
	work_read_clock(q.work_limit);
	maintenance_check(&q, &a);
	advise_maintenance(&q, &text, &a);
	list_node_facts(s, &facts);
	print_answer(in, s->out,
	             &(struct can_report){
					 .file = s->source.name,
					 .question = &q,
					 .result = &a,
					 .now = s->now,
					 .detail = in->set.verbose ? DETAIL_ALL : DETAIL_DECISIVE,
					 .members = members.at,
					 .nmembers = members.len,
					 .live = in->set.live ? &live : NULL,
					 .trusted = s->imported.trusted,
					 .ntrusted = s->imported.ntrusted,
					 .oldest = in->set.outputs_directory ? (struct old_export){0} :
	                                                       export_find_oldest(&s->source),
					 .node_facts = facts.at,
					 .nnode_facts = facts.len,
					 .look = look_of_output(in->set.color),
					 .from_exports = s->imported.any && !s->imported.manifests,
					 .several_files = s->imported.any && source_nfiles(&s->source) > 2,
				 });
	if (a.allowed)
		return EXIT_OK;
	return in->set.outputs_directory && is_output_incomplete(&a) ? EXIT_IO : EXIT_FINDINGS;
}

/* ---- the cluster: files, or the output of a command ---- */

static bool uses_command_output(const struct invocation *in)
{
	return in->nbefore && is_action_name(in->words[0]);
}

static int answer_once(const struct invocation *in, bool is_repeated)
{
	if (!uses_command_output(in))
		return command_input_run(in);
	return ask_cluster(in, is_repeated);
}

/* Asks until the answer is yes, or the time has passed. */
static int answer_after_wait(struct invocation *in)
{
	struct waiting *waiting = in->set.waiting;
	/* a cluster can be out of reach for a while, but a command that never works has a mistake */
	const unsigned first_attempts = uses_command_output(in) ? 3 : 1;
	bool has_answered = false;

	for (unsigned attempt = 1;; attempt++) {
		waiting->has_withheld = false;
		const int status = answer_once(in, attempt > 1);
		const double left = waiting->end - monotonic_now();

		in->set.forget = false; /* a member that disappears during the wait has failed */
		has_answered |= status == EXIT_FINDINGS || waiting->reason;
		if ((status != EXIT_FINDINGS && status != EXIT_IO) || (left < 1 && !waiting->has_withheld))
			return status;
		if (!has_answered && attempt >= first_attempts) {
			if (attempt > 1)
				print_note("not waiting any longer: none of the first %u attempts could read the "
				           "cluster", attempt);
			return status;
		}
		/*
		 * a machine that restarts is often back soon, but a cluster that can't be read needs time
		 */
		const unsigned rest = has_answered && attempt < LONGEST_REST ? attempt : LONGEST_REST;

		sleep((unsigned)fmax(0, fmin(left, rest)));
	}
}

static int run(const struct invocation *in)
{
	struct waiting waiting = {.end = monotonic_now() + duration_seconds(in->set.wait.value)};
	struct invocation ask = *in;

	ask.set.waiting = in->set.wait.text ? &waiting : NULL;
	const int status = ask.set.waiting ? answer_after_wait(&ask) : answer_once(&ask, false);

	free(waiting.reason);
	return status == BROKEN_FILE ? EXIT_FINDINGS : status;
}

/* Reports that no word is an action, with the first one after FILE that is no file. */
static int report_no_action(const struct invocation *in)
{
	size_t i = 1;

	while (i < in->nbefore && access(in->words[i], F_OK) == 0)
		i++;
	if (i < in->nbefore && !strchr(in->words[i], ' '))
		return report_usage_error("'%s' is not an action; use: faultline can FILE drain DOMAIN",
		                          in->words[i]);
	return report_usage_error("no action; use: faultline can FILE drain DOMAIN");
}

static int check(struct invocation *in)
{
	size_t file = uses_command_output(in) ? 0 : 1;

	if (in->set.connect && !uses_command_output(in))
		return report_usage_error("use either files or --connect");
	if (in->set.dry_run && !in->set.connect)
		return report_usage_error("--dry-run needs --connect");
	if (in->set.via && !uses_command_output(in))
		return report_usage_error("--via needs --connect, or a command after '--'");
	if (in->set.forget && !in->set.connect)
		return report_usage_error("--forget needs --connect");
	if (uses_command_output(in) && in->nbefore == in->nwords && !in->set.connect)
		return report_usage_error("no cluster; use: faultline can FILE %s ..., or: faultline can "
		                          "%s ... -- COMMAND", in->words[0], in->words[0]);
	while (file < in->nbefore && !is_action_name(in->words[file]))
		file++;
	if (file >= in->nbefore)
		return report_no_action(in);
	if (in->set.wait.text && !uses_command_output(in) && input_file_is_pipe(in->words[0]))
		return report_usage_error("--wait needs a file that changes, not standard input or a pipe");
	return EXIT_OK;
}

const struct command can_command = {
	.name = "can",
	.arguments = "[FILE...] drain|kill DOMAIN... [-- COMMAND...]",
	.summary = "say whether domains can be taken down now",
	.examples = "  faultline can cluster.yaml drain rack-1 && ssh rack-1 reboot\n"
				"  faultline can topics.txt brokers.txt kill broker-3 --headroom 1 --wait 30m\n"
				"  faultline can drain osd.3 -- ceph pg dump --format json\n"
				"  faultline can drain n1 --connect 'etcd n1 n2 n3' --settled --wait 30m\n",
	.about =
		"Answers \"may I take this down now?\", for example before a reboot. Starts from what is\n"
		"down already. Yes means that no service stops, loses data or pauses for too long, and\n"
		"that no machine exceeds its capacity or the 'load' limit in 'survive'. If the step is\n"
		"allowed, the answer says what must stay up meanwhile. If not, it says what to do first,\n"
		"and what can be taken down instead. FILEs are a placement file or exports. Without\n"
		"FILEs, COMMAND is run to get an export.\n\n"
		"If something unknown would change the answer, such as the state of a member or where the\n"
		"controllers run, it is \"no: can't tell\", with the command or key that resolves\n"
		"the unknown.\n\n"
		"--headroom counts failures at the level of the step, or at the lowest level for a shared\n"
		"domain. --wait asks again after 1 s, and then less often, up to every 10 s, also while the\n"
		"cluster can't be read. Only its final answer goes to standard output. It stops a command\n"
		"that hangs at the end of the wait, but allows it at least a minute. With --connect, the\n"
		"words after -- are options for the system's tools.\n\n"
		"Name every member in --connect. Each is then asked twice, a second apart, and counts as a\n"
		"spare only if it answers and has applied what the most advanced one had the first time.\n\n"
		"Exit status: 0 yes; 1 no, can't tell, or a broken file; 2 usage error; 3 read error, or\n"
		"can't tell because the output of a command is incomplete; 4 stopped by --budget.\n",
	.options = can_options,
	.needs = NEEDS_STATE,
	.more_words = true,
	.starts_as_found = true,
	.allows_stateless_pods = true,
	.check = check,
	.open = open_files,
	.run = run,
	.answer = answer,
};
