/*
 * preferences - reads the explorer's config.yaml without checking its values
 *
 * The callers know the valid themes, colors, commands and keys.
 *
 *	theme: high-contrast
 *	colors: {at-risk: 214 bold, frame: 240}
 *	keys: {matrix: M, undo: [u, U], name: []}
 */
#ifndef LOADER_PREFERENCES_H
#define LOADER_PREFERENCES_H

#include "loader/settings.h"

/* value.text is NULL if the command has no key */
struct raw_preference { struct scalar name, value; };

struct raw_preferences {
	struct arena arena;
	struct scalar theme;
	VEC(struct raw_preference) colors;
	VEC(struct raw_preference) keys; /* one element for each key of a command, in order */
};

/*
 * Adds errors to `diags`, and returns the parts of the file that are valid. The caller releases
 * `ret`.
 */
void load_preferences(const struct source *source, struct diag_list *diags,
                      struct raw_preferences *ret);
void raw_preferences_release(struct raw_preferences *p);

#endif
