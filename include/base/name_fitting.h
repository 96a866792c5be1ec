/*
 * name_fitting - the one rule that cuts a name to a width
 *
 * It makes one cut, and marks it with an ellipsis. The words that most rivals share go first. What
 * is left isn't only digits, and fits no rival, if the label has name_least_cells() or more.
 */
#ifndef BASE_NAME_FITTING_H
#define BASE_NAME_FITTING_H

#include "base/strbuf.h"

/* The names that a label must not be taken for. They may include the name itself. */
struct rival_names {
	const char *const *at;
	size_t n;
};

/* As `cells`: leaves out as many whole words as it can, if that saves room. */
#define FEWEST_WORDS (-1)

/* Appends a name without control characters in at most `cells`. */
void sb_add_fitted_name(struct strbuf *sb, const char *name, struct rival_names rivals, int cells,
                        bool ascii);
/* Returns the narrowest width at which a name can be told from its rivals. */
int name_least_cells(const char *name, struct rival_names rivals, bool ascii);

#endif
