/*
 * neutral_names - anonymizes a model, so that it can be shared
 *
 * The copy has the same structure and semantics, so it gives the same results. neutral_text.h
 * replaces the same names in free text, and struct own_texts says what a model has from the user's
 * own systems.
 */
#ifndef CMD_SHARE_NEUTRAL_NAMES_H
#define CMD_SHARE_NEUTRAL_NAMES_H

#include <stdbool.h>

#include "model/ids.h"

/*
 * Returns a copy with neutral names: "rack-2", "service-1" and its shard "service-1-0". They count
 * in file order. Levels and built-in systems keep their names. All other texts are left out, and
 * positions are only lines.
 */
struct model *neutral_names_copy_model(const struct model *m);

/* Which kinds of text the services have from systems that are not built in. */
struct own_texts {
	bool names;      /* names of systems */
	bool parameters; /* names of parameters, and words for their values */
	bool commands;   /* commands for operators */
	bool texts;      /* texts about repairs and dependencies */
};

struct own_texts neutral_names_find_own_texts(const struct model *m);

#endif
