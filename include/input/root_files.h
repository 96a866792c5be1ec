/* root_files - explains why a team's file doesn't load alone, by the files that include it */
#ifndef INPUT_ROOT_FILES_H
#define INPUT_ROOT_FILES_H

#include "base/diag.h"
#include "base/shell_words.h"
#include "yaml/source.h"

/* The placements near a file. They are loaded when they are first needed. A zeroed one is empty. */
struct root_files {
	const char *searched; /* the repository or the directory that they are from */
	VEC(struct nearby_placement) all;
	struct arena arena;
};

/*
 * If a file has failed to load because it is only a part of an estate, replaces its errors by one
 * that names its root file, or says that it has none.
 */
void root_files_explain(struct root_files *r, const struct source *part, struct diag_list *diags);
/* Returns whether some placement includes another file in the directory of this one. */
bool root_files_include_neighbor(struct root_files *r, const char *path);
/* Adds the real path of each root file that includes this one once, in the arena. */
void root_files_list_includers(struct root_files *r, const char *path, struct arena *arena,
                               word_list *ret);
void root_files_release(struct root_files *r);

#endif
