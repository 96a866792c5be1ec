/*
 * batches_command - `faultline batches`, to plan maintenance: which domains can be drained together
 */
#include "advice/adviser.h"
#include "cli/command.h"
#include "cli/level_and_service_options.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/batches/batches_report.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

/* The first one is the default, and the others follow enum target. */
static const char *const keep_words[] = {"all", "writes", "reads", "data", NULL};

struct batches_options {
	const char *level, *service;
	int keep; /* 1 + enum target, or 0 for all */
	uint64_t headroom;
	struct time_option pause;
	bool partial;
	int fail_on; /* enum fail_on_outage */
};
#define OWN_OPTIONS struct batches_options

static const struct option_row batches_option_rows[] = {
	TABLE_FORMAT_ROW,
	OPTION_ROW('l', "level", OPTION_TEXT, level, .argument = "LEVEL",
               .help = "level to drain, or 'shared' (default: the lowest level)"),
	OPTION_ROW('k', "keep", OPTION_CHOICE, keep, .choices = keep_words,
               .help = "what to protect (default: all); any choice but 'all' also allows pauses "
                       "of any length"),
	OPTION_ROW('n', "headroom", OPTION_NUMBER, headroom, .argument = "N",
               .most = MAINTENANCE_MAX_HEADROOM,
               .help = "leave room for this many more failures, from 0 to 8 (default: 0)"),
	OPTION_ROW(
		0, "pause", OPTION_TIME, pause, .argument = "TIME",
		.help =
			"allow writes to pause for this long (default: the service's rto, or less than 10s if "
			"it has none)"),
	OPTION_ROW('p', "partial", OPTION_FLAG, partial, .help = "allow some requests to fail"),
	OPTION_ROW('s', "service", OPTION_TEXT, service, .argument = "SERVICE",
               .help = "only shards of this service"),
	FAIL_ON_OUTAGE_ROW("a domain can't be drained"),
	MAY_STOP_ROW,
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

/* A domain about which we can't tell counts as an outage and as a loss. */
static bool fails(const struct batches_options *set, const struct batches_facts *f)
{
	if (set->fail_on == FAIL_ON_LOSS)
		return batches_may_lose_data(f->batches);
	return set->fail_on == FAIL_ON_OUTAGE && f->batches->nundrainable;
}

static int validate_batches_usage(const struct invocation *call)
{
	const struct batches_options *set = call->options;

	if (set->pause.text && set->keep)
		return report_usage_error("--keep %s accepts any pause; leave out --pause or --keep",
		                          keep_words[set->keep]);
	return require_one_file(call);
}

static int answer_batches(const struct input_request *in, const void *options,
                          struct command_input *s)
{
	const struct batches_options *set = options;
	struct batches_question q = batches_default_question(model_lowest_level(s->model));
	CLEANUP(batches_release) struct batches b = {0};
	const struct batches_report r = {
		s->source.name,
		{analysis_engine(s->analysis), &q, &b, analysis_start(s->analysis)},
		s->now,
		look_of_text(&in->output)};
	int status = level_option(set->level, s->model, &q.level);

	if (status == EXIT_OK)
		status = service_option(set->service, s->model, &q.protects.service);
	if (status != EXIT_OK)
		return status;
	if (set->keep)
		q.protects.keep = (enum target)(set->keep - 1);
	if (set->pause.text)
		q.pause = set->pause.value;
	q.protects.partial = set->partial;
	q.headroom = (uint32_t)set->headroom;
	analysis_batches(s->analysis, &q, &b);
	advise_batches(s->analysis, &q, &b);
	batches_print(s->out, (enum format)in->output.format, &r);
	return fails(set, &r.facts) ? EXIT_FINDINGS : EXIT_OK;
}

const struct command batches_command = {
	.name = "batches",
	.arguments = "FILE...",
	.summary = "plan maintenance: which domains can be drained together",
	.examples = "  faultline batches cluster.yaml\n"
				"  faultline batches cluster.yaml --level rack --headroom 1\n",
	.about =
		"Groups the domains of a level into as few maintenance batches as possible. Drain one\n"
		"batch at a time, and bring it back before the next. Each batch passes the same check\n"
		"as 'faultline can'. If a batch has a line labeled 'first:', hand over those leaders\n"
		"before you drain it. Batches with leaders come last. Domains that can't be drained\n"
		"even alone are listed with the reason.\n\n"
		"FILE can be '-' for standard input, or exports of a running cluster. The command\n"
		"starts from the failures that the exports or the file's scenario 'as-found' record. To\n"
		"start with everything up, add '--after heal'.\n",
	.options = batches_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_ANALYSIS,
	.traits.starts_as_found = true,
	.traits.mentions_plan = true,
	.check = validate_batches_usage,
	.answer = answer_batches,
};
