/*
 * joint_trials - tries the unknowns that reach a service together, and finds the causes
 *
 * Two unknowns can do a harm that neither does alone. So each asker first tries one ID at a time,
 * because one unknown can also hide the harm of another, and then comes here with what these trials
 * have cleared. It brings its own test of harm.
 *
 * An unknown reaches its service and all that need it, or may need it. One about machines reaches
 * every service. Unknowns with the same ID are always tried together.
 */
#ifndef ANALYSIS_UNKNOWNS_JOINT_TRIALS_P_H
#define ANALYSIS_UNKNOWNS_JOINT_TRIALS_P_H

#include "analysis/unknowns/unknown_lists.h"
#include "model/model.h"

/* What can come to harm. */
struct subject {
	uint32_t service; /* NO_SERVICE: something that the file doesn't list, which all IDs reach */
	uint32_t item;    /* tells the subjects of one service apart, such as its requirements */
};
typedef VEC(struct subject) subject_list;

struct joint_trial {
	struct engine *engine;
	const unknown_list *open; /* in the model's order */
	/* Keeps the subjects that come to harm if all of these unknowns turn out badly. */
	void (*test)(const unknown_list *unknowns, subject_list *subjects, void *context);
	/* Gets the result of the last test, whose unknowns harm these subjects. */
	void (*report)(const unknown_list *causes, const subject_list *harmed, void *context);
	void *context;
};

/* Appends a subject for each service, and one for NO_SERVICE. */
void subjects_add_services(subject_list *subjects, const struct model *m);
/* Returns [nservices + 1], to be freed: whether each service has a subject. */
bool *subjects_mark_services(const subject_list *subjects, const struct model *m);
/* Returns whether one of the unknowns is about shards that belong to no listed service. */
bool unknowns_have_unlisted_subject(const unknown_list *unknowns);
/* Returns the index of a service, which can be NO_SERVICE, in an array like that of marks. */
static inline uint32_t service_slot(const struct model *m, uint32_t service)
{
	return MIN(service, m->nservices);
}

/*
 * Lists the unknowns that can change what others do to a shard. One that no round tries only does
 * if it is about some machines, and a step can take more of them because locations are unknown.
 */
void list_joinable(const unknown_list *all, unknown_list *ret);

enum { MAX_COUNTED_IDS = 3 };
/* Returns [nservices + 1], to be freed: how many IDs reach each service, up to MAX_COUNTED_IDS. */
uint8_t *count_reaching_ids(struct engine *e, const unknown_list *unknowns);
/* Lists the unknowns that reach one of the subjects. */
void list_reaching(const struct model *m, const unknown_list *unknowns,
                   const subject_list *subjects, unknown_list *ret);
/* Lists one unknown of each ID that reaches a service: its own, if it has one. */
void list_reaching_ids(const struct model *m, const unknown_list *unknowns, uint32_t service,
                       unknown_list *ret);
/* Keeps the subjects that several IDs reach, and lists all unknowns with those IDs. */
void joint_trial_select(const struct joint_trial *t, subject_list *subjects, unknown_list *ret);
/* Keeps those of them that come to harm under all of these unknowns. That takes one test. */
void joint_trial_test(const struct joint_trial *t, subject_list *subjects);

/*
 * Calls `report` with sets of IDs, of which none can be left out, until each harmed subject has had
 * one. Empties the list. After much work, all IDs are reported for the subjects that are left.
 */
void joint_trial_find_causes(const struct joint_trial *t, subject_list *harmed);

#endif
