/* worst_command - `faultline worst`, to rank single or simultaneous failures by impact */
#include <stdlib.h>

#include "analysis/latency/latency.h"
#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/environment_p.h"
#include "cli/level_and_service_options_p.h"
#include "cli/options_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/json.h"
#include "output/worst/worst_report.h"

#define TOP_DEFAULT 10
#define TOP_VERBOSE 100
#define MAX_TOP 1000000

static const struct option_row worst_options[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW('l', "level", OPTION_TEXT, level, .argument = "LEVEL",
               .help = "level of the failing domains, or 'shared' (default: all levels)"),
	FAILURES_ROWS('n', "size", WORST_MAX_SIZE,
                  "number of simultaneous failures, 1 to 8 (default: 1)"),
	OPTION_ROW('t', "top", OPTION_NUMBER, top, .argument = "N", .least = 1, .most = MAX_TOP,
               .help = "number of sets to list per target (default: 10; --verbose: 100)"),
	OPTION_ROW(0, "slow", OPTION_TEXT, slow, .argument = "TIME",
               .help = "rank domains by the shards they slow down with this much added latency, "
                       "such as 200ms or '200ms disk' (default level: the lowest)"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

struct worst_question {
	uint8_t level; /* 0: all levels */
	uint64_t size, top;
	bool has_outages;              /* for single failures, if services need others */
	struct write_outages outages;
	/* the results of all levels go to one of these, by format */
	struct worst_facts text;
	struct rows_out rows;
	struct json json;
};

static uint64_t choose_top(const struct options *set)
{
	if (set->top)
		return set->top;
	return set->verbose ? TOP_VERBOSE : TOP_DEFAULT;
}

static void print_level(const struct invocation *in, struct command_input *s,
                        struct worst_question *q, uint8_t level)
{
	CLEANUP(worst_release) struct worst w;

	analysis_worst(s->analysis, level, (uint32_t)q->size, (size_t)q->top, &w);
	if (q->has_outages)
		worst_add_write_outages(s->analysis, level, &q->outages);
	if (in->set.format == FORMAT_TEXT) {
		worst_facts_add(&q->text, level, &w);
		return;
	}
	if (in->set.format == FORMAT_CSV) {
		worst_rows(&q->rows, s->model, level, &w);
		return;
	}
	if (!q->level)
		json_add(&q->json, "{");
	worst_level_json(&q->json, level, &w, !q->outages.incomplete);
	if (!q->level)
		json_close(&q->json);
}

static void print_levels(const struct invocation *in, struct command_input *s,
                         struct worst_question *q)
{
	const struct model *m = s->model;

	if (q->level) {
		print_level(in, s, q, q->level);
		return;
	}
	for (uint8_t level = 1; level <= m->nlevels; level++)
		if (m->level_count[level] >= q->size)
			print_level(in, s, q, level);
	if (m->nshared >= q->size)
		print_level(in, s, q, LEVEL_SHARED);
}

/* The members of a single level are those of the document. Several levels are a list. */
static void print_json(const struct invocation *in, struct command_input *s,
                       struct worst_question *q)
{
	q->json = json_report(s->out, s->source.name);
	q->json.model = s->model;
	if (!q->level)
		json_open_array(&q->json, "levels");
	print_levels(in, s, q);
	if (!q->level)
		json_close(&q->json);
	if (q->has_outages)
		worst_write_outages_json(&q->json, &q->outages);
	json_end(&q->json);
}

static void print_csv(const struct invocation *in, struct command_input *s,
                      struct worst_question *q)
{
	q->rows = worst_begin_csv(s->out);
	print_levels(in, s, q);
	rows_done(&q->rows);
}

static void print_text(const struct invocation *in, struct command_input *s,
                       struct worst_question *q)
{
	CLEANUP(document_release)
	struct document doc = {.model = s->model, .is_verbose = in->set.verbose};

	q->text = (struct worst_facts){.analysis = s->analysis, .size = (uint32_t)q->size,
	                               .top = (size_t)q->top, .outages = &q->outages};
	print_levels(in, s, q);
	worst_facts_finish(&q->text);
	if (q->size == 1)
		worst_find_busiest_failures(s->analysis, q->level, &q->text.busiest);
	worst_describe(&doc, &q->text);
	document_print(s->out, &doc, look_of_text(&in->set));
	worst_facts_release(&q->text);
}

/* ---- slow domains ---- */

static int rank_slow_domains(const struct invocation *in, struct command_input *s)
{
	struct slow_ranking r = {
		.model = s->model, .level = model_lowest_level(s->model), .top = choose_top(&in->set)};
	const char *why;
	int status = level_option(in, s->model, &r.level);

	if (status != EXIT_OK)
		return status;
	if (!slow_time_parse(in->set.slow, &r.late_ms, &r.disk, &why))
		return report_argument_error("--slow: '%s' %s", in->set.slow, why);
	if (!r.late_ms)
		return report_argument_error("--slow needs a time above 0, such as 200ms");
	struct state *healthy = s->state ? NULL : state_new(s->engine);
	latency_find_worst_slow_domains(healthy ? healthy : s->state, r.level, r.late_ms, r.disk,
	                                &r.domains);
	worst_print_slow(s->out, (enum format)in->set.format, s->source.name, &r,
	                 look_of_text(&in->set));
	if (in->set.format == FORMAT_CSV) /* the other formats say it themselves */
		note_chosen_machines(s->model, NO_SERVICE);
	vec_free(&r.domains);
	state_free(healthy);
	return EXIT_OK;
}

static int check(struct invocation *in)
{
	if (in->set.slow && in->set.failures > 1)
		return report_usage_error("--slow tries one domain after the other; "
		                          "leave --failures out");
	return require_one_file(in);
}

static int answer(const struct invocation *in, struct command_input *s)
{
	struct worst_question q = {.size = in->set.failures ? in->set.failures : 1,
	                           .top = choose_top(&in->set)};

	if (in->set.slow)
		return rank_slow_domains(in, s);
	int status = level_option(in, s->model, &q.level);
	if (status != EXIT_OK)
		return status;
	for (uint32_t i = 0; i < s->model->nservices && q.size == 1; i++)
		q.has_outages |= in->set.format != FORMAT_CSV && s->model->services[i].nneeds;
	if (in->set.format == FORMAT_JSON)
		print_json(in, s, &q);
	else if (in->set.format == FORMAT_CSV)
		print_csv(in, s, &q);
	else
		print_text(in, s, &q);
	free_all(q.outages.of, q.outages.waiting);
	return status;
}

const struct command worst_command = {
	.name = "worst",
	.arguments = "FILE...",
	.summary = "rank single or simultaneous failures by impact",
	.examples = "  faultline worst cluster.yaml\n"
				"  faultline worst cluster.yaml --failures 2 --level rack\n",
	.about =
		"Ranks sets of --failures domains of one level by how many shards lose writes, reads or\n"
		"data when they fail at the same time. Above 2, it only extends the worst smaller\n"
		"sets. The answer says so if there may be a worse one. FILE can be '-' for standard\n"
		"input.\n\n"
		"Text output also lists failures that affect only some clients, and the longest pauses.\n"
		"For single failures, it also names the services that can't write because a\n"
		"dependency stops or fails over.\n\n"
		"For each level in 'survive', it also reports the failure that puts the most leaders\n"
		"on one machine, or the most load if loads are known.\n\n"
		"With --slow, ranks domains by the effect of slowing them down instead.\n",
	.options = worst_options,
	.needs = NEEDS_ANALYSIS,
	.check = check,
	.answer = answer,
};
