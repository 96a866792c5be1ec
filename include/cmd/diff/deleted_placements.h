/* deleted_placements - the placement files that a change removes, and what has become of them */
#ifndef CMD_DIFF_DELETED_PLACEMENTS_H
#define CMD_DIFF_DELETED_PLACEMENTS_H

#include "git/text_filter.h"
#include "input/file_version.h"
#include "input/hook_range.h"

struct deleted_placement {
	const char *path;
	struct model *model; /* NULL if the file wasn't valid alone */
	bool has_successor;  /* another file was compared with it */
};

/* The caller sets the first four members, and zeroes the others. */
struct deleted_placements {
	struct hook_range range;
	const char *any_file;     /* of the repository; it needn't exist */
	const double *usual_load; /* as in struct source */
	struct git_text_filter *filter; /* for the placements at range.base */
	bool is_loaded;
	VEC(struct deleted_placement) all;
	word_list paths; /* of all deleted YAML files, also those that were no placements */
	struct arena arena;
};

/* Fills `all` and `paths`, once. They stay empty if git fails. */
void deleted_placements_load(struct deleted_placements *d);
/* Loads a copy, because a source keeps the files that it includes. Returns NULL if invalid. */
struct model *diff_load_copy(const struct deleted_placements *d, const struct source *source);

/*
 * Returns the former path of a new file, and sets its `has_successor`. That is the deleted file
 * with the most services in common, and then the most domains. `similar` is the one with the most
 * similar text, or NULL. It wins a tie, and is the result if no file has a service in common.
 */
const char *deleted_placements_find_origin(struct deleted_placements *d, const struct source *now,
                                           const char *similar);

void deleted_placements_release(struct deleted_placements *d);

#endif
