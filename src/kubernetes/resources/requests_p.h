/*
 * requests - amounts of CPU, memory and other resources that nodes have and pods request.
 *
 * Amounts are whole numbers: thousandths of a CPU, bytes, and numbers of anything else.
 */
#ifndef KUBERNETES_RESOURCES_REQUESTS_P_H
#define KUBERNETES_RESOURCES_REQUESTS_P_H

#include "base/diag.h"
#include "yaml/tree.h"

#define CPU_RESOURCE "cpu"
#define MEMORY_RESOURCE "memory"
#define PODS_RESOURCE "pods"

/* A linked list with an amount for each resource. */
struct quantity {
	const char *resource;
	int64_t n;
	const struct quantity *next;
};

/* The amount of a resource, or 0. */
int64_t amount_of(const struct quantity *all, const char *resource);
/* The context for reading quantities. Invalid ones are reported and left out. */
struct amount_reader {
	struct arena *arena;
	struct diag_list *diags;
	enum severity severity;          /* for messages about invalid quantities */
	bool failed;                     /* set once a quantity was invalid */
	const struct quantity *defaults; /* for containers without a request or a limit; or NULL */
};
/*
 * Reads a mapping of quantities into r->arena. Returns NULL if it has none. An invalid amount is
 * reported and left out, and sets r->failed.
 */
const struct quantity *read_amounts(struct amount_reader *r, const struct yaml_node *mapping);
/* Returns `all`, plus the amounts in `more` for the resources that `all` lacks. */
const struct quantity *add_missing_amounts(struct arena *a, const struct quantity *all,
                                           const struct quantity *more);
/* What a pod with this specification requests, as the scheduler counts it. */
const struct quantity *read_pod_requests(struct amount_reader *r, const struct yaml_node *spec);

#endif
