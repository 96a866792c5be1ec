/*
 * compare_command - `faultline compare`, to compare services: tolerance, RPO, RTO, latency and cost
 */
#include <stdlib.h>

#include "cli/command.h"
#include "cli/level_and_service_options.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/compare/compare_report.h"
#include "input/command_input.h"
#include "input/file_arguments.h"
#include "input/read_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

struct compare_options {
	const char *level;
};
#define OWN_OPTIONS struct compare_options

static const struct option_row compare_option_rows[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW(
		'l', "level", OPTION_TEXT, level, .argument = "LEVEL",
		.help = "level of the failing domains (default: the widest level with more than one)"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_LOAD),
	OPTIONS_END,
};

/* By default, this is the widest level with more than one domain. */
static int choose_level(const struct compare_options *set, const struct model *m, uint8_t *ret)
{
	uint8_t level = 1;

	while (level < m->nlevels && m->level_count[level] < 2)
		level++;
	*ret = m->level_count[level] > 1 ? level : 1;
	int status = level_option(set->level, m, ret);
	if (status == EXIT_OK && *ret == LEVEL_SHARED)
		status = report_argument_error("--level does not support shared domains here");
	return status;
}

static int profile_files(const struct input_request *in, const struct compare_options *set,
                         const struct files *files, struct command_input *s,
                         struct file_profiles *ret)
{
	int status = command_input_open(s, in, files);

	if (status == EXIT_OK)
		status = choose_level(set, s->model, &ret->level);
	if (status != EXIT_OK)
		return status;
	input_note_saved_plan(s->model);
	s->engine = engine_new(s->model);
	status = command_input_start(s, in);
	if (status != EXIT_OK)
		return status;
	ret->file = s->source.name;
	ret->model = engine_model(analysis_engine(s->analysis));
	ret->analysis = s->analysis;
	long_task_catch_interrupts(s->task);
	analysis_set_work_limit(s->analysis, &s->task->work_limit);
	work_read_clock(&s->task->work_limit);
	ret->all = profile_services(s->analysis, ret->level, &ret->priced);
	return EXIT_OK;
}

static int run_compare(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct compare_options *set = call->options;
	CLEANUP(free_pointer) struct command_input *inputs = xcalloc(in->nwords, sizeof(*inputs));
	CLEANUP(free_pointer) struct file_profiles *files = xcalloc(in->nwords, sizeof(*files));
	int status = EXIT_OK;
	size_t n = 0;
	struct long_task task;

	long_task_begin(&task, in->budget.value, "comparing");
	for (size_t i = 0, together; i < in->nwords && status == EXIT_OK; i += together) {
		together = arguments_count_exports(in->words + i, in->nwords - i);
		inputs[n].task = &task;
		status = profile_files(in, set, &(struct files){in->words + i, together}, &inputs[n],
		                       &files[n]);
		n++;
	}
	if (status == EXIT_OK)
		compare_print(task.out, (enum format)in->output.format, files, n,
		              look_of_text(&in->output));
	for (size_t i = 0; i < n; i++) {
		free(files[i].all);
		command_input_release(&inputs[i]);
	}
	return long_task_end(&task, status);
}

const struct command compare_command = {
	.name = "compare",
	.topic = TOPIC_ANALYSIS,
	.arguments = "FILE...",
	.summary = "compare services: tolerance, RPO, RTO, latency and cost",
	.examples = "  faultline compare two-sites.yaml three-sites.yaml\n",
	.about =
		"Prints one row per service: how many simultaneous domain failures its writes survive,\n"
		"RTO and RPO after one failure, median write latency, and monthly cost. --verbose adds\n"
		"reads, data and traffic. To compare design options, model each one as a service in one file or\n"
		"as a file of its own.\n",
	.options = compare_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_ANALYSIS,
	.check = require_files,
	.run = run_compare,
};
