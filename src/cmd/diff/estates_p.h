/*
 * estates - which files belong together before and after a change, and where each service went
 *
 * An estate is a placement that no other one includes, with all that it includes. Estates that
 * share a file stay apart, as staging and production do. Files are loaded when a question needs
 * them.
 */
#ifndef CMD_DIFF_ESTATES_P_H
#define CMD_DIFF_ESTATES_P_H

#include "cmd/diff/deleted_placements.h"
#include "cmd/diff/diff_report.h"
#include "diff/diff.h"

/* What tells a service from one with the same name in another estate. */
struct service_identity {
	const char *name;
	uint64_t file, topology; /* hashes of the files that have it, and its topology */
	uint64_t folder;         /* a hash of the directory of `file` */
};

/* The caller sets the first two members, and zeroes the others. */
struct estates {
	struct deleted_placements *deleted; /* also has the range */
	struct surveyed_files {
		VEC(struct surveyed_file *) all;
		struct table index;
	} files[DIFF_SIDES];
	bool is_surveyed;
	struct arena arena;
};

/* Adds a file that the change may affect. Add all of them before the first question. */
void estates_add_file(struct estates *e, const char *path);
/* Finds the files that others include after the change. */
void estates_find_parts(struct estates *e);
void estates_release(struct estates *e);

/* Returns whether another file includes this one. */
bool estates_is_part(struct estates *e, enum diff_side side, const char *path);
/* Returns whether an estate that was loaded so far is invalid after the change. */
bool estates_have_invalid(const struct estates *e);
/* Returns whether `whole` includes `part` after the change. */
bool estates_includes(struct estates *e, const char *whole, const char *part);

/* Returns the estate that had a service which is new in the one at `path`, or NULL. */
const char *estates_find_origin(struct estates *e, const char *path,
                                struct service_identity service);
/* Returns what has become of a service that the estate at `former` has lost. */
struct lost_service estates_find_fate(struct estates *e, const char *former,
                                      struct service_identity service);

/* The names of the model's files begin with `prefix` bytes, such as "HEAD:". */
struct service_identity identity_of_service(const struct model *m, size_t prefix, uint32_t service);
uint64_t identity_of_topology(const struct model *m, size_t prefix);
/* Returns a hash that is the same for all spellings of a path, even if the file is deleted. */
uint64_t identity_of_path(const char *path);
/* Returns how alike two paths are at both ends, where the name of an environment usually is. */
size_t likeness_of_paths(const char *a, const char *b);

#endif
