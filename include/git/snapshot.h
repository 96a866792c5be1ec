/*
 * snapshot - the YAML files of a revision, read from the working tree where that is the same
 *
 * Reading a file from git takes two processes, and most files of a directory haven't changed.
 * Names are paths in the file system, and needn't exist.
 */
#ifndef GIT_SNAPSHOT_H
#define GIT_SNAPSHOT_H

#include "git/git.h"
#include "yaml/source.h"

/* The caller sets the first two members, and zeroes the others. */
struct git_snapshot {
	const char *revision; /* NULL for the working tree itself */
	const char *any_file; /* selects the repository */
	bool is_listed;
	struct git_repository repository; /* without a `top` if git has failed */
	word_list paths;                  /* relative to that */
	struct table tracked, changed;    /* hashes of such paths */
	struct arena arena;
};

/*
 * Returns whether the working tree has the same as the revision under a name, even if that is
 * nothing. It is false if that isn't known, as in a submodule.
 */
bool git_snapshot_is_current(struct git_snapshot *s, const char *name);
/* Reads a regular file, and gives it the borrowed `title`. Returns false if there is none. */
bool git_snapshot_read(struct git_snapshot *s, const char *name, const char *title,
                       struct source *ret);
/* Adds the file names of the YAML files in the directory of `name`, except for hidden ones. */
void git_snapshot_list_beside(struct git_snapshot *s, const char *name, word_list *ret);
void git_snapshot_release(struct git_snapshot *s);

#endif
