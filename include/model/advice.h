/*
 * advice - what to do about a bad answer, as data: edits of the placement, actions, or options.
 *
 * The code that creates advice has tried it: it applied the advice, and repeated the analysis.
 * Text, JSON, SARIF and the explorer only display it. All texts are sanitized, and all parts are in
 * its creator's arena.
 */
#ifndef MODEL_ADVICE_H
#define MODEL_ADVICE_H

#include "base/duration.h"
#include "model/edits.h"
#include "model/level_names.h"
#include "model/machines.h"
#include "model/model.h"
#include "model/shard.h"
#include "model/topology.h"

enum advice_kind {
	ADVICE_CHANGES, /* the real system has to change */
	ADVICE_ACCEPTS, /* only the file or the question changes, and the risk stays */
	ADVICE_LACKS,   /* nothing helps without new domains, or something else that the file lacks */
};

/* A fact about following a piece of advice. */
enum advice_note_kind {
	NOTE_HOW,     /* what to do in the real system, if that is no edit */
	NOTE_IF,      /* what must be true of the real system */
	NOTE_COST,    /* what gets worse, or is lost */
	NOTE_REMAINS, /* what is still wrong afterward */
	/* These change no decision, so only JSON has them, with the two above. */
	NOTE_MINOR_COST,
	NOTE_MINOR_REMAINS,
	ADVICE_NOTE_KINDS
};

struct advice_note {
	enum advice_note_kind kind;
	const char *text;
	uint64_t problem; /* the key_of_finding() that it reports, or 0 */
	/* in a fix for several services: the advice_note_key() of the note behind it; or 0 */
	uint64_t origin;
	bool is_if_alone; /* it only applies to someone who makes one fix of a plan */
};
/* Identifies a note of a fix for one service. */
uint64_t advice_note_key(uint32_t service, const struct advice_note *note);

/* What a change of a service's settings takes in the real system. */
struct service_how {
	uint32_t service;
	const char *text;
};

/* New domains that a service needs. No edit can refer to them, because the file lacks them. */
struct lacking_domains {
	uint32_t count; /* 0: none are lacking */
	uint8_t level;
	domain_id inside; /* their parent, or ROOT if it doesn't matter */
	uint32_t service;
	uint32_t new_replicas, moves; /* how many replicas the service must then add, and move */
	uint8_t role;                 /* the enum role of the new replicas */
	bool could_share;             /* the machines of other services would do as well */
	const char *settings;         /* that it must change as well, or NULL */
	const char *other;            /* if no domains help: what the service needs instead, or NULL */
};

/* What advice has only guessed about a destination. */
enum host_guess {
	HOST_IS_KNOWN,
	HOST_IS_FREE,       /* it isn't named like the members, and the file lists nothing on it */
	HOST_HAS_OTHER_JOB, /* by its name, so the advice asks for a new machine */
};

/* One proposal: edits, steps to take, options to pass, or domains to add. Each can be empty. */
struct advice {
	const struct model *model; /* the model that its domains, services and shards refer to */
	enum advice_kind kind;
	bool is_alternative; /* it can replace the advice before it, and isn't a part of the plan */
	struct model_change change;
	/*
	 * [change.nedits] or NULL: whether the edit's destination belongs to other services, and only
	 * stands for a new machine beside it
	 */
	const bool *needs_new_machine;
	const bool *is_down; /* [domain] or NULL: it has failed, so its members can't take part */
	const uint8_t *host_guesses;    /* [domain] enum host_guess, or NULL */
	const struct service_how *hows; /* for changed settings; model/fix_steps.h knows the others */
	size_t nhows;
	const struct step *steps;
	size_t nsteps;
	const char *const *options; /* words of the command line, without quotes */
	size_t noptions;
	struct lacking_domains lacking;
	const struct advice_note *notes;
	size_t nnotes;
	size_t nstated; /* the first notes follow from the edits, so no other fix can make them wrong */
};

/*
 * Returns the domain in which edit number `edit` needs a new machine, or NO_DOMAIN if the edit uses
 * its destination itself. If it only needs a new process, returns the host.
 */
static inline domain_id advice_parent_of_new_machine(const struct advice *a, size_t edit)
{
	if (!a->needs_new_machine || !a->needs_new_machine[edit])
		return NO_DOMAIN;
	const struct replica_edit *e = &a->change.edits[edit];
	const domain_id machine = domain_machine(a->model, e->to);

	if (service_has_process_per_replica(a->model, model_service_of(a->model, e->shard)))
		return machine;
	return domain_written_parent(a->model, machine);
}

/*
 * Returns the service of the first changed setting, or else of the first edit of a replica, or else
 * `lacking.service`.
 */
uint32_t advice_service(const struct advice *advice);
typedef VEC(struct advice) advice_parts;
/* Returns a copy for each edited service with only its edits. Dependencies come first. */
advice_parts advice_split_by_service(struct arena *arena, const struct advice *a);
/* Returns a copy without the edits that `n` other changes have. */
struct advice advice_without(struct arena *arena, const struct advice *a,
                             const struct model_change *others, size_t n);
/* Returns the edits of `n` pieces that have none in common. */
struct model_change advice_join_changes(struct arena *arena, const struct advice *all, size_t n);
bool advice_needs_new_machine(const struct advice *a);
/* Returns whether a problem remains after following the advice alone. */
bool advice_is_partial(const struct advice *a);

/* Rounds a time up to a value that people would write: 35m for 1890 s. */
duration advice_round_time_up(duration time);

/* The advice for one problem, followed by its alternatives. */
struct advice_set {
	const struct advice *at;
	size_t n;
	bool ran_out; /* the search reached its work limit, so there may be more alternatives */
	const char *lacks; /* what a full fix would take, if that is not a number of domains; or NULL */
	uint32_t lacks_service; /* the one that needs that */
};

#endif
