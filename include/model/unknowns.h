/*
 * unknowns - what the program doesn't know about a placement, in one list.
 *
 * The model is the placement as stated. Each unknown says what is unknown, how the placement would
 * differ under the less favorable interpretation, and what settles it.
 * analysis/unknowns/interpretations.h applies the interpretations, and analysis/unknowns/unknowns.h
 * finds those that would change an answer.
 *
 * Unknowns come from the section `doubts` of a file, which is where imports write theirs, from
 * `assumes` of systems, and from machines without a location. Several can have the same ID: they
 * are then one unknown about several services.
 */
#ifndef MODEL_UNKNOWNS_H
#define MODEL_UNKNOWNS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/intern.h"
#include "model/ids.h"
#include "model/need.h"

struct changed_semantics;
struct service;

/* What is true if an unknown turns out badly. "Its" refers to the unknown. */
enum interpretation {
	/* interpretations that a file can state */
	INTERPRET_NONE,     /* none is known: it is only mentioned, if a step takes its machines down */
	INTERPRET_STATE,    /* its machines are down, except those that the step itself takes down */
	INTERPRET_MORE,     /* an unseen shard without a spare is on each of its machines */
	INTERPRET_LOCATION, /* its machines are in whichever domain of `level` the step takes down */
	INTERPRET_VALUE,    /* the service has another setting, or another system */
	INTERPRET_BUDGET,   /* a drain that evicts more than `spare` of its pods never ends */
	/* a step that takes more than `spare` of its pods stops an unlisted workload */
	INTERPRET_EVICTION,
	INTERPRET_LEADER, /* any member of the service leads, not necessarily the first */
	/* interpretations that come from systems */
	INTERPRET_SERVICE,  /* the service needs another one, whose members are on its own machines */
	INTERPRET_MANUAL,   /* nothing replaces the leaders of the service */
	INTERPRET_COPIES,   /* not each listed machine has a copy, but only service.usual_copies */
	INTERPRET_SPREAD,   /* only the confirmed limits keep its copies apart */
	INTERPRET_STATED,   /* the model already has the worse case: mentioned if the service stops */
	INTERPRET_PLACE,    /* its replicas are wherever a failure hurts most: see `level` */
	INTERPRET_CLIENTS,  /* clients stay on the old leader: only mentioned, after a failover */
	INTERPRET_LOCAL,    /* each replica needs `need.service` in its own domain of `level` */
	INTERPRET_METADATA, /* it depends on the data of `need.service`: counts once that is lost */
	INTERPRET_VITAL,    /* it stops without `need.service`, which its clients talk to as well */
	INTERPRET_RESTART,  /* only mentioned, while restarted members wait to start */
	INTERPRET_UNDONE,   /* `need.service` undoes a promotion: counts after one that it has missed */
	/* it needs each shard of `need.service`. Only requirements are tried with that */
	INTERPRET_SHARDS,
	/* the topology has other levels than were guessed. Only requirements are tried with that */
	INTERPRET_LEVELS,
	INTERPRET_PLAN,  /* the cluster isn't yet what the file says, so no step is known to be safe */
	INTERPRET_APART, /* the shared domains with `may_be_apart` have `effect: apart` */
	INTERPRET_CUT_OFF, /* its clients are outside the network whose failure cuts it off */
	INTERPRETATIONS
};
#define STATED_INTERPRETATIONS (INTERPRET_LEADER + 1)
extern const char *const interpretation_names[INTERPRETATIONS];

/* The dependency that a service has under INTERPRET_SERVICE. */
struct suspected_need {
	uint32_t service; /* a service of the file that `needs` doesn't list; otherwise NO_SERVICE */
	uint32_t members; /* its usual number of members; 0 if it usually runs on other machines */
	enum need_mode mode;
	str_id name, system; /* that such a service usually has, or 0 */
};

/* for `verbs` of a gap that any absence of a machine opens */
#define VERBS_THAT_TAKE_DOWN \
	(1u << VERB_DRAIN | 1u << VERB_KILL | 1u << VERB_ISOLATE | 1u << VERB_CUT)

#define UNKNOWN_LEVELS "levels" /* the ID of all unknowns about guessed levels */
#define UNKNOWN_NAMED_LEVELS "named-levels" /* the same where names support the guess */
/* joins a service and its key in the ID of an unknown about a fact without an effect */
#define UNKNOWN_STATED "-stated-"
/* these follow the name of a service in the IDs about its deciding vote, and its unread settings */
#define UNKNOWN_TIEBREAKER "-tiebreaker"
#define UNKNOWN_UNREAD "-unread-settings"
#define UNKNOWN_CUT_OFF "-local-clients" /* the same for INTERPRET_CUT_OFF */

struct unknown {
	const char *id;      /* for --assume: "kafka-controllers" */
	/* It has at least one of these two texts. */
	const char *text;    /* what is unknown, as a clause: "n3 isn't in status.txt" */
	const char *assumes; /* what the stated model assumes: "a majority of sentinels" */
	const char *worse;   /* for a plausible INTERPRET_VALUE, the worse case: "min_insync is 2" */
	const char *run;     /* the command that settles it, or NULL */
	const char *fix;     /* what to write in the file, or NULL */
	enum interpretation interpretation;
	/*
	 * The input has evidence for the interpretation, or it is the usual setup, so a yes must hold
	 * under it. Other unknowns, such as rare settings, are only mentioned below an answer that
	 * depends on them.
	 */
	bool is_plausible;
	/* The loader chose between two values, so a better result with the other matters, too. */
	bool is_choice;
	/* It is a default `lag` or `every`, which matters wherever it keeps a loss within a limit. */
	bool bounds_loss;
	/* for INTERPRET_NONE: each pass names it, and other answers if nothing matters more */
	bool is_premise;
	bool is_namesake;    /* its service counts as Raft, but is named after another product */
	bool has_unknown_effect; /* `otherwise` is only a probe, so no text describes its result */
	bool is_listed;      /* the section `doubts` or an export states it */
	bool is_of_exports;  /* it is about exports that were read now, not about a file */
	bool is_assumed;     /* the user has settled it: see model_assume() */
	uint32_t service;    /* or NO_SERVICE */
	domain_id *machines; /* the machines that it is about, sorted; an empty list means all */
	uint32_t nmachines;
	/*
	 * For INTERPRET_MORE, INTERPRET_BUDGET and INTERPRET_EVICTION: the number of pods that a step
	 * may take down. If it isn't 0, `machines` has a machine once for each of its pods.
	 */
	uint32_t spare;
	bool is_movable;     /* evicted pods have no data, and start wherever there is room */
	/*
	 * For INTERPRET_MORE: the name of a service with a single replica, or NULL. A drain only
	 * restarts this service elsewhere, and the unknown decides whether it may.
	 */
	const char *restarts;
	const char *workload; /* "NAME.NAMESPACE" if it is about the pods of one workload, or NULL */
	/*
	 * For INTERPRET_LOCATION; can be LEVEL_SHARED. For INTERPRET_PLACE, the level of the zones
	 * among which a provider has chosen, or 0 if replicas are on any machine in their domains.
	 * For INTERPRET_SPREAD, the narrowest level whose rule a setting contradicts, or 0.
	 * For INTERPRET_CLIENTS, the level between whose domains they have to be routed, or 0.
	 */
	uint8_t level;
	uint8_t levels; /* for UNKNOWN_LEVELS, the other reading: see model/guessed_levels.h */
	/* for INTERPRET_LOCATION: its machines are hidden siblings, which can only join each other */
	bool is_skipped_level;
	bool is_zonal; /* for INTERPRET_PLACE: all replicas in its first region are in one such zone */
	/*
	 * For INTERPRET_MORE: if not 0, the unknown is about a known gap of the model instead of unseen
	 * shards. It applies to steps with one of these actions: 1 << enum verb.
	 */
	uint32_t verbs;
	/* the gap only opens once more than `spare` of its machines are down, in any steps */
	bool is_about_members;
	bool is_about_disks;        /* of the actions `slow`, only those for a disk count */
	struct suspected_need need; /* for INTERPRET_SERVICE */
	/* for INTERPRET_VALUE: the setting, if `assumes` of the system lists it; otherwise NULL */
	const struct assumed_setting *setting;
	/* for INTERPRET_VALUE: what the service does then. NULL if the file has the setting */
	const struct changed_semantics *otherwise;
	/* if `has_other_roles`: the number of the list of roles that its only shard has then */
	uint32_t roles;
	bool has_other_roles;
	struct src_pos pos;
};

/* Returns whether a yes must hold under the interpretation of the unknown. */
static inline bool unknown_is_open(const struct unknown *u)
{
	return u->is_plausible && !u->is_assumed;
}

/* Returns whether it is about a quorum that the file lacks, which usually runs beside its user. */
static inline bool unknown_is_unlisted_quorum(const struct unknown *u)
{
	return u->interpretation == INTERPRET_SERVICE && u->need.members;
}

/* Returns whether the model has only guessed in which zones a provider runs the service. */
static inline bool unknown_guesses_zones(const struct unknown *u)
{
	return u->interpretation == INTERPRET_PLACE && u->level && !u->is_zonal && unknown_is_open(u);
}

/* Returns whether a domain is one of the machines of an unknown, or inside one. */
bool unknown_has_machine_around(const struct model *m, const struct unknown *u, domain_id d);
/* For INTERPRET_LOCATION: returns the smallest domain that surely has one of its machines. */
domain_id unknown_area(const struct model *m, const struct unknown *u, domain_id machine);
/* For INTERPRET_LOCATION: returns whether one of its machines can be in a place that lacks it. */
bool unknown_can_be_in(const struct model *m, const struct unknown *u, domain_id machine,
                       place_id p);
/* Returns the open unknown about which machines a service uses in its wider domains, or NULL. */
const struct unknown *service_unknown_machines(const struct model *m, uint32_t service);

/* Returns whether an import has recorded it for several primaries of one shard. */
bool unknown_is_split_brain(const struct unknown *u);
/* Returns the first such unknown that is open, or NULL. */
const struct unknown *model_find_split_brain(const struct model *m);

/* Returns the unknown with INTERPRET_PLAN, or NULL if there is none or it is settled. */
const struct unknown *model_find_saved_plan(const struct model *m);
/* Returns the unknown with INTERPRET_LEVELS, or NULL if there is none or it is settled. */
const struct unknown *model_find_guessed_levels(const struct model *m);

/* Iterates over pointers to the unknowns about service `v`, which can be NO_SERVICE. */
#define UNKNOWNS_EACH(d, m, v) \
	for (const struct unknown *d = unknowns_first_from((m), (v)); \
	     d < (m)->unknowns + (m)->nunknowns && d->service == (v); d++)
/* Returns the first unknown about this service or a later one, or the end of the list. */
const struct unknown *unknowns_first_from(const struct model *m, uint32_t service);

/*
 * For --assume: settles all unknowns whose ID matches a pattern in favor of the stated model. No
 * engine may use the model yet. Returns false if no ID matches.
 */
bool model_assume(struct model *m, const char *pattern);
/* Returns the open unknown with `is_namesake` of a service, or NULL. */
const struct unknown *service_namesake(const struct model *m, uint32_t service);
/* Returns whether nothing shows which member of a service leads. */
bool service_has_unknown_leader(const struct model *m, uint32_t service);
/*
 * Returns the setting because of which reads need more than the leader that serves them, or NULL.
 * Their quorum then stands for other data with fewer copies, such as Kafka's consumer offsets.
 */
const struct assumed_setting *service_setting_that_limits_reads(const struct model *m,
                                                                uint32_t service);
/* Returns the part of a service that another value replaces. */
struct changed_semantics service_changeable_semantics(const struct service *sv);
/* Makes a service behave as it does under another value. */
void service_use_semantics(struct service *sv, const struct changed_semantics *otherwise);
/* Returns whether --assume says that the clients of a service are cut off together with it. */
bool service_may_be_cut_off(const struct model *m, uint32_t service);
/* Returns what FL420 reports for a service, or NULL. Exports have no key to add, and get none. */
const struct unknown *first_missing_need(const struct model *m, uint32_t service);

#endif
