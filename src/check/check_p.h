/* check - state of a check, and functions that the rules share */
#ifndef CHECK_CHECK_P_H
#define CHECK_CHECK_P_H

#include "analysis/fault.h"
#include "analysis/latency/latency.h"
#include "analysis/survive/needs.h"
#include "analysis/survive/survive.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "check/requirement_results.h"
#include "check/rule_list.h"

/* The model in which only as many replicas are in sync as writes need. */
struct lagging_model {
	struct model *model;
	struct engine *engine;
	struct analysis *analysis;
};

/* Texts that many findings share, in the arena of the findings. */
struct shared_texts {
	/* details and hints, by hash; a new one replaces an old one. `list` has only this text */
	struct { const char *text, **list; } recent[256];
	const char ***paths; /* [place] a list with only its path, or NULL until a finding needs it */
};

struct check {
	struct analysis *a;
	struct engine *engine;
	const struct model *m;
	enum check_detail detail;
	const bool *left_out; /* indexed by shard; NULL to check all */
	struct diag_list *diags;
	struct lagging_model *lagging; /* created on demand */
	struct shared_texts *texts;
	const struct rtts *rtts;
	struct leader_prices *prices; /* NULL if the file sets no prices or no traffic */
	uint8_t right_levels[MAX_LEVELS + 1]; /* see levels_find_right() */
	struct requirement_results *results; /* or NULL */
	struct state **trial; /* for root_cause.c, which creates it on demand */
	/* the current service; `sv` is NULL for checks of the whole file */
	uint32_t service;
	const struct service *sv;
	uint32_t first, end; /* its placement classes */
	const void *context; /* of the finding that is being reported */
	bool is_dependency;  /* the finding is about a service that needs the current one */
};

/* ---- check.c ---- */

/* Like check_model() with CHECK_MERGED, but skips the rules that only report FL4xx. */
void check_only_requirements(struct analysis *a, struct diag_list *diags);

/* ---- findings.c ---- */

/* Domains that fail at the same time. */
struct failure_round {
	uint32_t end; /* in `failed` */
	bool is_after_repair;
};

/* The texts of a finding. Each is a whole template with names and numbers in its slots. */
struct finding_text {
	struct strbuf message;           /* the headline: what is wrong */
	struct strbuf why, further_why;
	struct strbuf hint, alternative; /* what to do, where the adviser can't try anything */
	/* for several causes: lines after `why`; in the list's arena */
	VEC(const char *) causes;
	struct fault *fault;             /* see set_fault() */
	struct strbuf assumption;        /* as in struct diag */
	struct strbuf identity;          /* see identify() */
	const char *requirement;         /* as in struct diag */
	place_id *domains;               /* in the list's arena, or `failed` */
	uint32_t ndomains;
	/* set by failure_text.c */
	place_list failed;
	VEC(struct failure_round) rounds;
	struct strbuf when;  /* "n1 fails and then rack-2 fails" */
	struct strbuf names; /* "n1, then rack-2" */
};

/*
 * Appends to the text that identifies the finding in fingerprints. Nobody reads it, and it must
 * never change: for released findings, it is their first released message.
 */
__attribute__((format(printf, 3, 4)))
void identify(const struct check *c, struct finding_text *w, const char *fmt, ...);
/* The same for domains: "az a and node n1". */
void identify_places(const struct check *c, struct finding_text *w, const place_id *places,
                     uint32_t n);

/*
 * Asks the adviser for a fix, and returns the fault for further facts. The findings for the shards
 * of a service share one. `requirement` can be NULL.
 */
struct fault *set_fault(const struct check *c, struct finding_text *w, enum ailment ailment,
                        const struct survive_requirement *requirement);

/* A finding about shards of the current service. */
struct finding {
	const char *code;
	struct src_pos pos;
	/* Returns whether it concerns the shards of a placement class. NULL: all classes. */
	bool (*concerns)(const struct check *c, uint32_t class);
	/* Returns whether it concerns a shard of these classes. NULL: all shards. */
	bool (*concerns_shard)(const struct check *c, uint32_t shard);
	/* Writes the texts for a shard. */
	void (*describe)(const struct check *c, uint32_t shard, struct finding_text *ret);
	const void *context; /* these functions get it in `c` */
	bool is_undecided;   /* as in struct diag */
};

/* Reports a finding once with a count and examples, or for each shard; see enum check_detail. */
void report_finding(const struct check *c, const struct finding *f);
/*
 * Reports a finding for the current service, or for the file if c->sv is NULL. `shard`: the number
 * of the shard that it is about, in the arena of the findings, or NULL.
 */
struct diag *report_text(const struct check *c, const char *code, struct src_pos pos,
                         const uint32_t *shard, struct finding_text *w);
void finding_text_release(struct finding_text *w);

/* ---- requirement_results.c ---- */

/* Return the number of a requirement of the current service: see struct requirement_result. */
static inline uint32_t spread_item(const struct check *c,
                                   const struct spread_requirement *requirement)
{
	return (uint32_t)(requirement - c->sv->spread);
}
static inline uint32_t survive_item(const struct check *c,
                                    const struct survive_requirement *requirement)
{
	return c->sv->nspread + (uint32_t)(requirement - c->sv->survive);
}
static inline uint32_t time_item(const struct check *c, bool rpo)
{
	return c->sv->nspread + c->sv->nsurvive + (!rpo && c->sv->rpo.set);
}
uint32_t load_item(const struct check *c, const struct load_requirement *requirement);

/* Sets the result of a requirement of the current service, unless it has one that is as bad. */
__attribute__((format(printf, 4, 5)))
void set_result(const struct check *c, uint32_t item, enum requirement_status status,
                const char *reason, ...);
/* Marks `survive`, `rpo` and `rto` of the current service as uncertain. */
void suspect_survival(const struct check *c, const char *reason);

/* ---- class_queries.c, and accessors ---- */

/* Returns the placement class of a shard. */
static inline const struct placement_class *class_of(const struct check *c, uint32_t shard)
{
	return analysis_placement_class(c->a, analysis_class_of(c->a, shard));
}
/* Returns "replicas", or "instances" if the current service has no data. */
static inline const char *members_of(const struct check *c)
{
	return c->sv->sem.min_fragments ? "replicas" : "instances";
}
uint32_t count_voters(const struct placement_class *f);
/* Returns whether shards meet the target before any failure. */
static inline bool is_met_when_healthy(const struct check *c, uint32_t class, enum target target)
{
	return placement_class_meets(c->a, analysis_placement_class(c->a, class), target,
	                             c->sv->may_lose);
}

/* Returns the wider level. LEVEL_SHARED is the narrowest. */
static inline uint8_t wider(uint8_t a, uint8_t b)
{
	return a < b ? a : b;
}
/* Returns the widest level in a requirement, or LEVEL_SHARED if it has only shared domains. */
uint8_t widest_level(const struct survive_requirement *requirement);

/*
 * Returns the first expression from `from` to `to` - 1 that can't be satisfied even by all
 * replicas, or -1.
 */
int impossible_expression(const struct check *c, const struct placement_class *f, int from, int to);
/* Returns whether an expression can't be satisfied, ignoring the fallback. */
static inline bool has_impossible_expression(const struct check *c, uint32_t class)
{
	return impossible_expression(c, analysis_placement_class(c->a, class), EXPR_WRITE,
	                             EXPR_FALLBACK_WRITE) >= 0;
}
static inline bool is_ack(int expression)
{
	return expression == EXPR_ACK || expression == EXPR_FALLBACK_ACK;
}
/* Returns the quorums that contain the expression: the normal ones or those of the fallback. */
const struct quorums *quorums_with(const struct check *c, const struct placement_class *f,
                                   int expression);

/* ---- lagging.c ---- */

/* Reports data that a requirement only keeps while all replicas are in sync. `of` is by class. */
void evaluate_lagging(const struct check *c, const struct survive_requirement *requirement,
                      const struct survival *of);
void lagging_model_release(struct lagging_model *lagging);

/* ---- untested.c ---- */

/*
 * Sets the fix to the 'levels' with which the service has replicas at level `wanted`, and gives the
 * level of each depth as a reason. Returns false if 'levels' isn't the problem.
 */
bool hint_levels(const struct check *c, uint8_t wanted, struct finding_text *w);
/* Returns the narrowest level with a replica of the service. */
uint8_t deepest_replica_level(const struct check *c);
/* Returns whether a spread requirement applies to no replica, so it can't fail. */
bool spread_is_untested(const struct check *c, const struct spread_requirement *requirement);

/* ---- headings.c ---- */

/* Reports domains that were meant as headings, and returns whether there are any. */
bool evaluate_headings(const struct check *c);

/* ---- the functions of the rules, which check.c calls ---- */

/* Sets the current service. */
static inline void select_service(struct check *c, uint32_t service)
{
	c->service = service;
	c->sv = &c->m->services[service];
	analysis_service_classes(c->a, service, &c->first, &c->end);
}

/* Checks the current service, or the whole file, and reports findings. */
typedef void rule_fn(const struct check *c);
rule_fn evaluate_spread, evaluate_survival, evaluate_pitfalls, evaluate_latency, evaluate_leaders;
rule_fn evaluate_generated, evaluate_need_modes, evaluate_missing_needs,
        evaluate_assumptions, evaluate_assumed_spread, evaluate_unused_settings, evaluate_nesting;
rule_fn evaluate_product_limits, evaluate_locations, evaluate_unmodeled_data;
/* the whole file */
rule_fn evaluate_uncertain_requirements, evaluate_long_pauses;
rule_fn evaluate_levels, evaluate_traffic, evaluate_untested, evaluate_room;
rule_fn evaluate_load, evaluate_shared_rtt;

/* ---- scenarios.c ---- */

/* Files can be older than the actions from `stop` on, so scenarios with such names come first. */
void evaluate_scenarios(const struct check *c);
void evaluate_found(const struct check *c);

/* ---- failure_text.c ---- */

/* These set the failures of a finding, and their texts. */
void set_counterexample(const struct check *c, uint32_t shard, const struct counterexample *w,
                        struct finding_text *ret);
void set_need_failures(const struct check *c, const struct need_failure *f,
                       struct finding_text *ret);
void set_failure(const struct check *c, place_id p, struct finding_text *ret);
/* Appends these failures to the identity. */
void identify_failures(const struct check *c, struct finding_text *w);

/* ---- reasons.c ---- */

/*
 * Appends why the failures of the finding stop a shard or, with TARGET_DATA, lose its data. Names
 * its service if the finding is about another one.
 */
void add_failure_reason(struct strbuf *sb, const struct check *c, const struct finding_text *w,
                        const struct shard_why *why, enum target target);
/* Returns what a shard does with this verdict, as a predicate: "loses recent writes". */
const char *loss_words(enum data_verdict data);

/* ---- root_cause.c ---- */

/* A service that the failures of a finding break by themselves, and that the current one needs. */
struct root_cause {
	uint32_t needed;    /* the direct dependency that passes it on; NO_SERVICE: the current one */
	uint32_t service;   /* where the chain of dependencies begins; never an implied one */
	uint32_t shard;     /* of that service; NO_SHARD if the failures break none */
	enum target target; /* that this shard misses */
	struct shard_why why;
};
typedef VEC(struct root_cause) root_cause_list;
/*
 * Simulates the failures, and follows all dependencies that make the service miss the target.
 * Without any, the service itself is the only cause.
 */
void find_root_causes(const struct check *c, const struct finding_text *w, enum target target,
                      root_cause_list *ret);
/* Sets the reasons, and the causes of the fault. */
void explain_root_causes(const struct check *c, const struct survive_requirement *requirement,
                         const root_cause_list *causes, struct finding_text *w);

/* ---- needs.c ---- */

/* Returns whether a dependency is a plain one, with mode 'pass'. */
bool is_plain_need(const struct need *need);
/* Reports the first target that isn't met because a dependency fails. */
void evaluate_needs(const struct check *c, const struct survive_requirement *requirement);

/* ---- times.c ---- */

/* The worst RPO and RTO of the current service over all its requirements. */
struct times {
	struct survival *of;          /* by placement class - first; only the times are set */
	struct longest_time rpo, rto; /* including dependencies and networks */
	bool undecided;               /* the real times may be longer */
	bool has_untried;             /* the same because of a requirement, which reports it itself */
};

struct time_finding {
	const struct times *times;
	const struct time_requirement *requirement;
	bool rpo;
};

/* `of` has the results for the requirement, by placement class. */
void times_add(const struct check *c, struct times *t,
               const struct survive_requirement *requirement, const struct survival *of);
void evaluate_time(const struct check *c, const struct time_finding *t);

#endif
