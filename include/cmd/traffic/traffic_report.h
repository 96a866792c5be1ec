/*
 * traffic_report - replication traffic between domains, its cost, and how long replicas take to
 * catch up.
 *
 * It displays a struct traffic from analysis/traffic. A struct traffic_report has the options of
 * `faultline traffic`.
 */
#ifndef CMD_TRAFFIC_TRAFFIC_REPORT_H
#define CMD_TRAFFIC_TRAFFIC_REPORT_H

#include <stdio.h>

#include "analysis/traffic/traffic.h"
#include "output/format.h"
#include "output/print_document.h"

struct traffic_report {
	const char *file;
	const char *after;  /* actions taken before, or NULL */
	duration away;      /* how long a replica was down before it catches up */
	size_t top;         /* number of rows for links and for failures, in text */
	struct text_look look;
};

/* Prints `t`, the result of analysis_traffic() for `a`. CSV has the traffic between domains. */
void traffic_print(FILE *out, enum format format, const struct analysis *a, const struct traffic *t,
                   const struct traffic_report *r);

#endif
