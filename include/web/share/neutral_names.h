/* neutral_names - copies a model with neutral names, so that others can see it */
#ifndef WEB_SHARE_NEUTRAL_NAMES_H
#define WEB_SHARE_NEUTRAL_NAMES_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * Returns a copy with neutral names: "rack-2", "service-1" and its shard "service-1-0". They count
 * in file order. Levels and built-in systems keep their names. All other texts are left out, and
 * positions are only lines.
 */
struct model *neutral_names_copy_model(const struct model *m);

/* What the services have from systems that are not built in. */
struct own_texts {
	bool names;      /* of systems */
	bool parameters; /* their names, and words for their values */
	bool commands;   /* for operators */
	bool texts;      /* about repairs and dependencies */
};

struct own_texts neutral_names_find_own_texts(const struct model *m);

#endif
