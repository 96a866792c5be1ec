/*
 * adviser - declarations that the files of this layer share
 *
 * trial.c applies a draft, and lists the problems that are left. fix_search.c drafts real changes
 * of one service until a problem is gone, with places from placing.c. acceptance.c drafts what only
 * accepts it, and trial_notes.c turns a trial into advice. The files for_*.c use these for one
 * command each.
 */
#ifndef ADVICE_ADVISER_P_H
#define ADVICE_ADVISER_P_H

#include "analysis/can/maintenance.h"
#include "analysis/fault.h"
#include "analysis/latency/latency.h"
#include "model/advice.h"
#include "model/changed_model.h"
#include "model/machines.h"

/* A unit of the allowance is about a microsecond. */
enum { QUICK_ALLOWANCE = 150000, THOROUGH_ALLOWANCE = 1500000 };

/* A finding of `check`, or a reason for a no of `can`. */
struct open_problem {
	uint32_t service;     /* or NO_SERVICE */
	uint64_t key;         /* equal for the same problem in another trial */
	uint64_t requirement; /* equal for the problems with one requirement of a service */
	enum severity severity;
	const char *text;
	const struct fault *fault; /* NULL if no edit is tried against it */
	const uint32_t *shards;
	uint32_t nshards;  /* 0: it is about the whole service */
	bool is_objection; /* it comes from `can` */
};
typedef VEC(struct open_problem) open_problems;
typedef VEC(struct advice_note) advice_notes;
typedef VEC(struct advice) advice_list;

/* Edits that haven't been tried yet. */
struct advice_draft {
	edit_list edits;
	setting_edits settings;
	advice_notes notes;
};

/* What a service has to survive by itself, because another one needs it. */
struct demand {
	uint32_t service;
	const struct survive_requirement *requirement;
	enum target target;
};

struct trial {
	struct advice_draft draft;
	bool is_valid;          /* the edits fit, and the question was answered */
	open_problems problems; /* of all services */
	struct demand demand;   /* `requirement` is NULL if none was checked */
	bool meets_demand;
};

/* Where replicas can go. placing.c fills it on demand. */
struct machine_room {
	struct machines machines;
	uint32_t service;
	enum machine_use *uses; /* [domain] for that service */
	uint32_t *load;         /* [domain] replicas of all services */
	bool *is_closed;        /* [domain] it is down, or in an unknown domain */
	bool *only_witnesses;   /* [domain] */
	struct rtts *rtts;
};

struct adviser {
	/* Set these, and call adviser_begin(). */
	const struct model *origin; /* as it was loaded from `text` */
	const struct model_text *text;
	struct model_change made;  /* edits that come before all advice */
	const struct state *start; /* requirements are checked after its steps; or NULL */
	const struct state *down;  /* no replica goes to what is down in it; or NULL */
	/* Adds the problems that a further question has with a model. It can be NULL. */
	void (*ask)(struct adviser *adviser, struct engine *e, open_problems *ret);
	const void *question;
	uint64_t allowance;
	struct work_limit *work_limit; /* of the command, or NULL */
	struct arena *results;

	const struct model *m; /* with `made` */
	const struct trial *unchanged;
	bool ran_out;
	struct arena arena;
	struct subject_of_trial *subject; /* has `m` */
	struct analysis *analysis;        /* of `m`, after `start` */
	VEC(struct trial *) trials;
	struct machine_room room;
};

/* ---- trial.c ---- */

/* Returns false if the allowance isn't enough for any trial. Call adviser_end() in any case. */
bool adviser_begin(struct adviser *adviser);
void adviser_end(struct adviser *adviser);
/* Takes work from the allowance. Returns false, and sets `ran_out`, if too little is left. */
bool afford(struct adviser *adviser, uint64_t work);
/* Returns the limit for one search. End it with end_search(), which says whether it finished. */
struct work_limit begin_search(const struct adviser *adviser);
bool end_search(struct adviser *adviser, const struct work_limit *search);

void draft_append(struct advice_draft *draft, const struct advice_draft *more);
/* Adds a note once. Does nothing for NULL. */
void add_advice_note(advice_notes *notes, enum advice_note_kind kind, const char *text);
void advice_draft_release(struct advice_draft *draft);

/* Returns NULL if the draft doesn't fit, breaks a requirement, or can't be afforded. */
const struct trial *try_draft(struct adviser *adviser, const struct advice_draft *draft,
                              const struct demand *demand);
/* Returns a new state of an engine after the same steps as `like`. */
struct state *repeat_steps(const struct state *like, struct engine *e);
uint64_t key_of_finding(const struct diag *d);
/* Returns NULL if the trial doesn't have it. */
const struct open_problem *find_problem(const struct trial *t, uint64_t key);
bool meets_demand(struct analysis *a, const struct demand *demand);

/* ---- placing.c ---- */

/* How the replicas of some shards should change. */
struct layout_plan {
	uint32_t service;
	const uint32_t *shards;
	uint32_t nshards;           /* 0: all */
	uint8_t level;              /* they spread over its domains */
	const struct step *vacated; /* if not NULL, moves leave its domains instead */
	bool may_leave_region;
	bool gathers;         /* replicas go to where most of them are */
	uint32_t adds, moves; /* for each shard; fewer move if that is enough */
	uint8_t role;         /* of the new ones, or ROLES for the usual one */
};

/* Appends the edits. Returns false if there are none, or if there is no room for new replicas. */
bool plan_layout(struct adviser *adviser, const struct layout_plan *plan, edit_list *ret);
/* The same for moves of first replicas, so that each domain of the level leads as many shards. */
bool plan_leader_moves(struct adviser *adviser, const struct layout_plan *plan, edit_list *ret);
/* Returns whether an edit goes to a machine of other services, and so needs a new one beside it. */
bool needs_new_machine(struct adviser *adviser, const struct replica_edit *edit);
bool leaves_region(const struct model *m, const struct replica_edit *edit);
/* Returns whether its round trip puts the new place as far away as another region. */
bool is_long_way(struct adviser *adviser, const struct replica_edit *edit);

/* ---- fix_search.c ---- */

struct fix_question {
	const struct trial *base;           /* its edits come first, and are of other services */
	uint32_t service;                   /* the one to change */
	const struct open_problem *problem; /* of `base` */
	const struct demand *demand;        /* if not NULL, meeting it is enough */
	const struct step *vacated;         /* see struct layout_plan */
};

/* Returns the real change that fixes the problem and most others of its service, or NULL. */
const struct trial *find_fix(struct adviser *adviser, const struct fix_question *q);
/* The same for moves to another region, which find_fix() only makes to survive a region. */
const struct trial *find_distant_fix(struct adviser *adviser, const struct fix_question *q);
/* The same for a setting that trades safety for availability. */
const struct trial *find_weaker_setting(struct adviser *adviser, const struct fix_question *q);
/* Returns the new domains with which moves would fix it. Their count is 0 if there are none. */
struct lacking_domains find_lacking_domains(struct adviser *adviser, const struct fix_question *q);

/* ---- acceptance.c ---- */

/* Returns the edit with which the file accepts a problem of the unchanged model, or NULL. */
const struct trial *find_acceptance(struct adviser *adviser, const struct open_problem *problem);
/* Returns `base` with a service that may lose all its data, or NULL if the problem stays. */
const struct trial *accept_any_loss(struct adviser *adviser, const struct trial *base,
                                    const struct open_problem *problem);

/* ---- options.c ---- */

enum { MAX_STOPPED = 5 }; /* services that advice offers to let stop */
typedef VEC(const char *) option_words;

/* Returns the longest pause of any shard, because --pause replaces every `rto`; or 0 for none. */
duration pause_to_accept(const struct maintenance_result *a);
/* Lets the lone servers stop, and if they are the only cause, the services that wait for them. */
void allow_stops(const struct maintenance_result *a, struct model *m, option_words *ret);

/* ---- trial_notes.c ---- */

/*
 * Says what remains of a requirement, or with NULL of the no of `can`. The result is in `results`.
 */
struct advice advice_of_trial(struct adviser *adviser, const struct trial *t, enum advice_kind kind,
                              const struct open_problem *asked);
struct advice advice_of_lack(struct adviser *adviser, const struct lacking_domains *lacking);

/* ---- for_check.c ---- */

/* Advises the findings from the adviser's state. It begins and ends the adviser. */
void advise_with(struct adviser *adviser, struct diag_list *findings);

#endif
