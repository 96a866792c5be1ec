/*
 * workloads_report - the worst permitted placements of Kubernetes workloads, as a table and as
 * JSON.
 */
#ifndef OUTPUT_CHECK_WORKLOADS_REPORT_H
#define OUTPUT_CHECK_WORKLOADS_REPORT_H

#include "kubernetes/manifests.h"

/* Workloads of one file, for its report. */
struct reported_workloads {
	const struct workload_result *all;
	size_t n;
	const char *nodes; /* "3 zones of 3 nodes" */
	bool assumed;      /* `nodes` is the default, because the user set none */
	bool stopped;      /* time ran out before all workloads were checked */
};

#endif
