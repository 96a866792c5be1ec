/*
 * latency_command - `faultline latency`, to estimate write and read latency from round-trip times
 */
#include <stdlib.h>

#include "analysis/latency/inner_latency.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/latency/latency_report.h"
#include "input/command_input.h"
#include "input/streams/left_out_services.h"
#include "io/exit_status.h"

static const struct option_row latency_option_rows[] = {
	TABLE_FORMAT_ROW,
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~(USES_LOAD | USES_BUDGET)),
	OPTIONS_END,
};

static int answer_latency(const struct input_request *in, const void *options,
                          struct command_input *s)
{
	struct engine *e = state_engine(s->state);
	CLEANUP(free_pointer) struct shard_latency *now = latency_compute_all(e, s->state);
	struct shard_latency *before = in->input.after ? latency_compute_all(s->engine, NULL) : NULL;
	CLEANUP(vec_release) regional_clients clients = {0};
	struct latency_report r = {s->source.name, engine_model(e), now,
	                           before,         in->input.after, look_of_text(&in->output),
	                           s->state,       s->model,        &clients};

	(void)options;
	if (in->output.format != FORMAT_CSV)
		regional_clients_find(s->state, &clients);
	if (in->output.format == FORMAT_TEXT) { /* the other formats list the parts of services */
		latency_include_inner(r.model, now);
		if (before)
			latency_include_inner(s->model, before);
	}
	latency_print(s->out, (enum format)in->output.format, &r);
	if (in->output.format == FORMAT_CSV) /* the other formats say it themselves */
		left_out_services_note(s->model, NULL);
	free(before);
	return EXIT_OK;
}

const struct command latency_command = {
	.name = "latency",
	.topic = TOPIC_ANALYSIS,
	.arguments = "FILE...",
	.summary = "estimate write and read latency from round-trip times",
	.examples = "  faultline latency cluster.yaml --after 'kill us-1'\n",
	.about =
		"Estimates how long writes and reads wait for the network. A write takes until enough\n"
		"replicas have acknowledged it to the leader, and a read until enough replicas have\n"
		"answered. Leaderless systems show the best and the worst client location. Round-trip\n"
		"times come from 'rtt' of the smallest domain that contains both replicas, or from\n"
		"'links'; missing ones are assumed. With --after, latency is shown before and after the\n"
		"actions. Text shows the median and the slowest shard of each service; JSON has every\n"
		"shard, with null where no latency is known. With several regions or sites, a second table\n"
		"shows who serves the clients in each, and how long they wait, including dependencies.\n"
		"FILE can be '-' for standard input.\n",
	.options = latency_option_rows,
	.traits.needs = NEEDS_STATE,
	.check = require_one_file,
	.answer = answer_latency,
};
