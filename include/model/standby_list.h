/* standby_list - PostgreSQL's synchronous_standby_names, and how moves of members change it */
#ifndef MODEL_STANDBY_LIST_H
#define MODEL_STANDBY_LIST_H

#include "model/advice.h"

struct listed_standby {
	const char *name; /* its application_name */
	domain_id place;
};

/* The setting of a service with one shard, if each of its names is that of a member. */
struct standby_list {
	bool is_any;     /* ANY, not FIRST */
	uint32_t needed; /* how many standbys must confirm a commit */
	const struct listed_standby *at;
	uint32_t n;
	domain_id primary; /* it is only listed if the setting names it */
};

/*
 * Returns the list after a step of a fix, in the arena, or NULL if it isn't known or would block
 * commits. If the primary moves, it names the successor too, so it outlasts the handover.
 */
const struct standby_list *standby_list_after(struct arena *arena, const struct standby_list *list,
                                              const struct advice *fix, const struct advice *step);
/* Returns the entry for a place, or NULL. */
const struct listed_standby *standby_list_find(const struct standby_list *list, domain_id place);
/* Adds the value of the setting, such as FIRST 1 (n2, "pg-3"). */
void sb_add_standby_list(struct strbuf *sb, const struct standby_list *list);

#endif
