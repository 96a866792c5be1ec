/*
 * latency_report - write and read latencies. Text has a table of services, CSV lists shards, and
 * JSON has both.
 *
 * A struct latency_report borrows the results of latency_compute_all(). After actions, it has two,
 * so that the report can show what they changed.
 */
#ifndef CMD_LATENCY_LATENCY_REPORT_H
#define CMD_LATENCY_LATENCY_REPORT_H

#include <stdio.h>

#include "analysis/latency/client_latency.h"
#include "analysis/latency/latency.h"
#include "output/format.h"
#include "output/print_document.h"

struct latency_report {
	const char *file;
	const struct model *model;
	const struct shard_latency *now; /* [nshards] */
	const struct shard_latency *before; /* in the healthy state; NULL if `now` is that state */
	const char *after;              /* the actions between both states, or NULL */
	struct text_look look;
	const struct state *state;        /* the state that `now` was computed for */
	const struct model *model_before; /* has the members that `before` refers to */
	const regional_clients *clients;
};

/* Prints the result of `faultline latency`. */
void latency_print(FILE *out, enum format format, const struct latency_report *r);

#endif
