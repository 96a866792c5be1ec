/* can_answer - answers `can` once, for files or the saved outputs of a cluster */
#include "cmd/can/can_answer_p.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advice/adviser.h"
#include "analysis/can/maintenance.h"
#include "cmd/can/can_report.h"
#include "cmd/can/export_age.h"
#include "cmd/can/printed_commands_p.h"
#include "input/command_input.h"
#include "input/read_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "loader/rewrite/rewrite.h"
#include "model/names.h"
#include "pipeline/manifests/manifest_check.h"

/* What `answer` needs besides its input. */
struct can_attempt {
	const struct can_options *set;
	struct live_cluster *live; /* or NULL */
};

/*
 * Only a person can correct a placement file. Exports can be complete when it asks again. If they
 * can't be read, there is no text, just as in a file that another program has begun to write.
 */
static int open_files(struct command_input *s, const struct input_request *in, const void *options,
                      const struct files *files)
{
	int status = command_input_open(s, in, files);

	(void)options;
	return status == EXIT_FINDINGS && s->source.len ? BROKEN_FILE : status;
}

static int report_unreadable_step(const struct input_request *in, const char *const *wrong,
                                  const char *why)
{
	const struct failed_commands *failed = in->live.failed_commands;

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

/* Parses the question: a single step that stops machines or cuts the network. */
static int read_step(const struct input_request *in, struct command_input *s, struct step *ret)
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
		const enum verb verb = ret->actions[i].verb;

		if (verb == VERB_CUT || verb == VERB_ISOLATE)
			continue;
		if (verb != VERB_DRAIN && verb != VERB_KILL)
			return report_usage_error("can't ask about '%s', only about 'drain', 'kill', 'cut' "
			                          "and 'isolate'; 'faultline whatif' takes every action",
			                          verb_names[verb]);
	}
	return EXIT_OK;
}

/* No further output settles such an unknown. */
static bool is_about_pods(const struct unknown *u)
{
	return unknown_is_budget(u) || unknown_is_about_leader(u) || unknown_pods(u)->restarts;
}

/* Returns whether the answer is unknown because of what the exports lack. */
static bool is_output_incomplete(const struct maintenance_result *a)
{
	VEC_EACH(deciding, &a->unknowns)
		if (deciding->unknown->is_listed && deciding->unknown->is_of_exports &&
		    !is_about_pods(deciding->unknown) && !unknown_is_split_brain(deciding->unknown))
			return true;
	return false;
}

struct asked_cluster {
	const struct input_request *in;
	const struct command_input *input;
};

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
		exported_room_find(&room, asked->in, &asked->input->source, m, q->work_limit);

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

static void print_answer(const struct input_request *in, FILE *out, const struct can_report *report)
{
	if (!report->result->allowed && command_input_withhold_result(in))
		note_reason_to_wait(in->waiting, report);
	else
		can_print(out, (enum format)in->output.format, report);
}

static int answer(const struct input_request *in, const void *options, struct command_input *s)
{
	const struct can_attempt *attempt = options;
	const struct can_options *set = attempt->set;
	struct step step;
	struct maintenance_question q = {
		.step = &step,
		.work_limit = &s->task->work_limit,
		.pause = set->pause.text ? set->pause.value : DURATION_NONE,
		.headroom = (uint32_t)set->headroom,
		.needs_settled = set->settled,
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

	command_input_guess_zones(s, &step, 1);
	q.start = s->state;
	list_seen_members(s, &members);
	if (attempt->live) {
		live = describe_live_source(attempt->live, &s->imported);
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
					 .detail = in->output.verbose ? DETAIL_ALL : DETAIL_DECISIVE,
					 .members = members.at,
					 .nmembers = members.len,
					 .live = attempt->live ? &live : NULL,
					 .trusted = s->imported.trusted,
					 .ntrusted = s->imported.ntrusted,
					 .oldest = in->live.outputs_directory ? (struct old_export){0} :
	                                                        export_find_oldest(&s->source),
					 .node_facts = facts.at,
					 .nnode_facts = facts.len,
					 .look = look_of_output(in->output.color),
					 .from_exports = s->imported.any && !s->imported.manifests,
					 .several_files = s->imported.any && source_nfiles(&s->source) > 2,
				 });
	if (a.allowed)
		return EXIT_OK;
	return in->live.outputs_directory && is_output_incomplete(&a) ? EXIT_IO : EXIT_FINDINGS;
}

int can_answer(const struct input_request *in, const struct can_options *set,
               struct live_cluster *live)
{
	return command_input_run(in, &(struct can_attempt){set, live}, open_files, answer);
}
