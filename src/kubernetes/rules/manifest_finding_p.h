/* manifest_finding - adds a finding about a workload, with its reasons, extent and fix */
#ifndef KUBERNETES_RULES_MANIFEST_FINDING_P_H
#define KUBERNETES_RULES_MANIFEST_FINDING_P_H

#include "base/extent.h"
#include "kubernetes/workloads_p.h"

/* Adds a finding about a workload to the list of its file. */
__attribute__((format(printf, 6, 7)))
struct diag *add_manifest_finding(struct manifests *m, const struct workload *w, const char *code,
                                  enum severity severity, struct src_pos pos, const char *fmt, ...);
/* Advice that may contain a label selector. It reads: `text`, `selector`, `rest`. */
struct manifest_fix {
	const char *text;                /* NULL if there is no advice */
	const struct selector *selector; /* or NULL */
	const char *rest;                /* or NULL */
};
void sb_add_manifest_fix(struct strbuf *sb, struct manifest_fix fix);
/*
 * Sets the hint of a finding about a workload. Findings whose hints differ only in the workload's
 * own selector have the same cause, so a report can show them together.
 */
void set_manifest_fix(struct manifests *m, const struct workload *w, struct diag *d,
                      struct manifest_fix fix);
/* Sets a hint that has no selector, and makes it the cause. Does nothing if `advice` is NULL. */
void set_advice(struct manifests *m, const struct workload *w, struct diag *d, const char *advice);
/* Raises a measure in the extent of a finding. `where` must be static. */
void add_measure(struct manifests *m, struct diag *d, enum measure_kind kind, const char *where,
                 int64_t value);
/* Adds a reason to a finding. */
__attribute__((format(printf, 3, 4)))
void add_why(struct manifests *m, struct diag *d, const char *fmt, ...);
/* Ends the reasons of a finding that depends on zones, if these were only assumed. */
void add_assumed_zones(struct manifests *m, struct diag *d);

#endif
