/*
 * requirement_results - whether each requirement of a file is met.
 *
 * The rules set a result where they find it. So it doesn't depend on which findings are reported: a
 * requirement stays missed if its finding is suppressed, merged with another one or not selected.
 */
#ifndef CHECK_REQUIREMENT_RESULTS_H
#define CHECK_REQUIREMENT_RESULTS_H

#include "analysis/survive/manual_recovery.h"
#include "analysis/unknowns/unknown_lists.h"
#include "check/rule_list.h"
#include "model/unknowns.h"

enum requirement_status {
	REQUIREMENT_MET,
	REQUIREMENT_TRUSTED, /* it is met if the product spreads its copies, which nothing shows */
	REQUIREMENT_UNCERTAIN,
	REQUIREMENT_MISSED,
	REQUIREMENT_STATUSES
};

struct requirement_result {
	uint32_t service;
	/*
	 * the requirement's number within the service, as in words/requirement_words.h. Load
	 * requirements follow, and `may_lose` is the last
	 */
	uint32_t item;
	enum requirement_status status;
	const char *reason; /* a few words, such as "stops if rack-1 fails"; or NULL */
	/* for a failure in `survive`: the worse result of `rpo` and `rto` in it, and its reason */
	enum requirement_status of_limits;
	const char *reason_of_limits;
	uint32_t reported_for;    /* the service whose finding states it: several can share a doubt */
	bool is_only_in_sync;  /* for a failure in `survive`: lagging replicas can lose writes in it */
	bool is_with_other_roles; /* the listed roles do better: see analysis/survive/role_choices.h */
	/* `may_lose`, or a load requirement that the file doesn't list: only counts if it isn't met */
	bool is_implicit;
};

struct requirement_results {
	VEC(struct requirement_result) all; /* by service and item */
	uint32_t *first; /* [nservices + 1] index of each service's first result in `all` */
	/* open unknowns about shards that the model may lack: no requirement was checked for these */
	VEC(const struct unknown *) unseen;
	unknown_list doubted;           /* the unknowns that leave a requirement in doubt */
	bool reports_unseen_of_exports; /* those of exports have findings, too */
	VEC(struct manual_recovery)
	by_hand;       /* of the services that need a person to meet their `rto` */
	bool is_of_present_state; /* set by the caller if the check starts from what is down now */
	uint8_t *ways; /* for these, as in analysis_find_manual_recovery(); or NULL */
	struct arena arena;
};

/* Lists the requirements of a model, all as met. Implied services get no results. */
void requirement_results_begin(struct requirement_results *ret, const struct model *m);
void requirement_results_release(struct requirement_results *r);
static inline struct requirement_result *requirement_result_of(const struct requirement_results *r,
                                                               uint32_t service, uint32_t item)
{
	return &r->all.at[r->first[service] + item];
}
/* Returns the result of a failure in `survive`, with its `rpo` and `rto`. */
static inline enum requirement_status result_with_limits(const struct requirement_result *r)
{
	return MAX(r->status, r->of_limits);
}
/* Returns whether reports include this result in their counts. */
static inline bool requirement_counts(const struct requirement_result *r)
{
	return !r->is_implicit || r->status != REQUIREMENT_MET;
}
/* Returns whether an unknown leaves a requirement in doubt, so that a warning names it. */
bool result_doubts_unknown(const struct requirement_results *results, const struct unknown *u);
/* Adds a requirement in the words of the file: "survive az (writes)". */
void sb_add_checked_requirement(struct strbuf *sb, const struct model *m,
                                const struct requirement_result *r);

/*
 * Like check_model(), but also records missed and uncertain requirements in `results`, which
 * requirement_results_begin() has prepared. A result never gets better.
 */
void check_requirements(struct analysis *a, enum check_detail detail, const bool *left_out,
                        struct diag_list *diags, struct requirement_results *results);

#endif
