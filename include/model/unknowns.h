/*
 * unknowns - what the program doesn't know about a placement, in one list.
 *
 * The model is the placement as stated. Each doubt says what is unknown, how the placement would
 * differ under the less favorable reading, and what settles it. analysis/unknowns/interpretations.h
 * applies the readings, and analysis/unknowns/unknowns.h finds those that would change an answer.
 *
 * Doubts come from the section `doubts` of a file, which is where imports write theirs, from
 * `assumes` of systems, and from machines without a location. Several can have the same ID: they
 * are then one doubt about several services.
 */
#ifndef MODEL_UNKNOWNS_H
#define MODEL_UNKNOWNS_H

#include <stdbool.h>
#include <stdint.h>

#include "model/ids.h"
#include "model/need.h"

struct changed_semantics;

enum doubt_reading {
	/* those that a file can state */
	READING_NONE,     /* none is known: the doubt is only named, if a step takes its machines */
	READING_STATE,    /* its machines are down, but up if the step takes them */
	READING_MORE,     /* an unseen shard without a spare is on each of its machines */
	READING_LOCATION, /* its machines are in the domain that the step takes at its level */
	READING_VALUE,    /* the service has another setting, or another system */
	READING_BUDGET,   /* a drain that evicts more than `spare` of its pods never ends */
	/* a step that takes more than `spare` of its pods stops an unlisted workload */
	READING_EVICTION,
	READING_LEADER, /* any member of the service leads, not necessarily the first */
	/* those that come from systems */
	READING_SERVICE, /* the service needs another one, whose members are on its own machines */
	READING_MANUAL,  /* nothing replaces the leaders of the service */
	READING_COPIES,  /* not each listed machine has a copy, but only service.usual_copies */
	READING_SPREAD,  /* all copies can be in one domain */
	READING_STATED,  /* the stated one is less favorable: named if the service stops */
	READING_PLACE,   /* its replicas are wherever a failure hurts most: see `level` */
	READING_CLIENTS, /* clients stay on the old leader: only named, after a failover */
	READINGS
};
#define STATED_READINGS (READING_LEADER + 1)
extern const char *const reading_names[READINGS];

/* The dependency that a service has under READING_SERVICE. */
struct doubted_need {
	uint32_t service; /* the file has it, although `needs` lacks it; otherwise NO_SERVICE */
	uint32_t members; /* how many it usually has; 0 if it usually runs on other machines */
	enum need_mode mode;
};

struct doubt {
	const char *id;      /* for --assume: "kafka-controllers" */
	/* It has at least one of these two texts. */
	const char *text;    /* what is unknown, as a clause: "n3 isn't in status.txt" */
	const char *assumes; /* what the stated model rests on: "a majority of sentinels" */
	const char *worse;   /* for READING_VALUE, if plausible: "min_insync is 2" */
	const char *run;     /* the command that settles it, or NULL */
	const char *fix;     /* what to write in the file, or NULL */
	enum doubt_reading reading;
	/*
	 * The input has evidence for the reading, or it is the usual setup, so a yes must hold under
	 * it. Other doubts, such as rare settings, are only named below an answer that rests on them.
	 */
	bool is_plausible;
	bool is_listed;      /* the section `doubts` or an export states it */
	bool is_of_exports;  /* it is about exports that were read now, not about a file */
	bool is_assumed;     /* the user has settled it: see model_assume() */
	uint32_t service;    /* or NO_SERVICE */
	domain_id *machines; /* sorted; none stands for all */
	uint32_t nmachines;
	/*
	 * For READING_MORE, READING_BUDGET and READING_EVICTION: the number of pods that a step may
	 * take. With any, `machines` has a machine once for each of its pods.
	 */
	uint32_t spare;
	bool is_movable;     /* evicted pods have no data, and start wherever there is room */
	/*
	 * For READING_MORE: the name of a service with a single replica, or NULL. A drain only restarts
	 * that elsewhere, and the doubt decides whether it may.
	 */
	const char *restarts;
	const char *workload; /* "NAME.NAMESPACE" if it is about the pods of one, or NULL */
	/*
	 * For READING_LOCATION; can be LEVEL_SHARED. For READING_PLACE, the level of the zones among
	 * which a provider has chosen, or 0 if replicas are on any machine in their domains.
	 */
	uint8_t level;
	bool is_zonal; /* for READING_PLACE: all replicas in its first region are in one such zone */
	/*
	 * For READING_MORE: if not 0, the doubt is about a known gap of the model instead of unseen
	 * shards. It applies to steps with one of these actions: 1 << enum verb.
	 */
	uint32_t verbs;
	struct doubted_need need;
	/* for READING_VALUE: the setting, if `assumes` of the system lists it; otherwise NULL */
	const struct assumed_setting *setting;
	/* for READING_VALUE: what the service does then. NULL if the file has the setting */
	const struct changed_semantics *otherwise;
	struct src_pos pos;
};

/* Returns whether a yes must hold under the reading of the doubt. */
static inline bool doubt_is_open(const struct doubt *d)
{
	return d->is_plausible && !d->is_assumed;
}

/* Iterates over pointers to the doubts about service `v`, or with NO_SERVICE about none. */
#define DOUBTS_EACH(d, m, v) \
	for (const struct doubt *d = first_doubt_from((m), (v)); \
	     d < (m)->doubts + (m)->ndoubts && d->service == (v); d++)
/* Returns the first doubt about this service or a later one, or the end of the list. */
const struct doubt *first_doubt_from(const struct model *m, uint32_t service);

/*
 * Settles all doubts whose ID matches a pattern as stated, in a model that no engine uses yet.
 * Returns false if there is none.
 */
bool model_assume(struct model *m, const char *pattern);
/* Returns whether nothing shows which member of a service leads. */
bool is_leader_unknown(const struct model *m, uint32_t service);

#endif
