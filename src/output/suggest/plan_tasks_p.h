/*
 * plan_tasks - the parts of the plan of `suggest`
 *
 * A task is all that one reason asks of a person: the moves of a service, another fix, a machine to
 * get, a risk to accept or a fact to state. plan_tasks.c lists them, and task_order.c orders them.
 */
#ifndef OUTPUT_SUGGEST_PLAN_TASKS_P_H
#define OUTPUT_SUGGEST_PLAN_TASKS_P_H

#include "output/suggest/suggest_text.h"

enum task_rank { TASK_ENDS_OUTAGE, TASK_HELPS, TASK_ACCEPTS_RISK, TASK_STATES_FACT, TASK_RANKS };

struct plan_task {
	enum task_rank rank;
	struct model_change change; /* on the servers, with what it shares with earlier tasks */
	bool is_moves;              /* they are from suggestions.shards */
	planned_lines lines;        /* begin with a step */
};
typedef VEC(struct plan_task) plan_tasks;

/*
 * Lists the tasks in the order in which they were found, which is safe. Their texts belong to
 * `doc`, which also gets a line for each problem without a task.
 */
struct plan_extent plan_tasks_list(const struct suggest_facts *f, struct document *doc,
                                   plan_tasks *ret);
void plan_tasks_release(plan_tasks *tasks);
/* Sorts them by rank, but keeps each after the earlier changes that it can rely on. */
void plan_tasks_order(const struct model *m, plan_tasks *tasks);

/* ---- plan_misses.c ---- */

/* Returns a message about a service, with its name in place of a shard that the file lacks. */
const char *name_service_in(struct document *doc, uint32_t service, const char *message);
/* Returns the message of a problem as the whole plan leaves it, or `before` if the plan ends it. */
const char *message_after_plan(const struct suggestions *s, uint64_t key, const char *before);
/* Remembers that the text says of a problem that edits don't end it. */
void told_misses_add(struct table *told, uint64_t key, const char *message);
/* Adds `missed` for each requirement that the whole plan leaves missed, unless it has been told. */
void document_add_untold_misses(struct document *doc, const struct suggestions *s,
                                struct table *told);

#endif
