/*
 * known_members - remembers the members of a live cluster between imports and between runs
 *
 * Many systems drop a failed member from their lists, which would look like a smaller, healthy
 * cluster. Call known_members_offer before an import, and known_members_keep after it.
 */
#ifndef CLI_KNOWN_MEMBERS_P_H
#define CLI_KNOWN_MEMBERS_P_H

#include "input/exports/export_options.h"
#include "input/exports/from_exports.h"
#include "input/exports/imported.h"

struct known_members;

/*
 * Reads the saved members of a cluster. `sources` is a text that identifies its commands or files.
 * `forgets`: start as after known_members_forget. If there is no directory to save members in, they
 * are known until the program ends, and `ret_why` can say why.
 */
struct known_members *known_members_new(const struct export_options *set, bool forgets,
                                        const char *sources, const char **ret_why);
/* Treats the members that the next import lacks as removed, instead of down. */
void known_members_forget(struct known_members *k);
/*
 * Sets the addresses of servers that don't answer. Members with these addresses count as down.
 * Returns whether the list has changed.
 */
bool known_members_set_silent(struct known_members *k, const char *const *servers, size_t n);
/* Passes the known members and silent servers to an import. They are valid until the next call. */
void known_members_offer(struct known_members *k, struct import_options *options);
/*
 * Keeps a copy of the members of an import for the next one, and writes them to the cluster's file
 * if `k` has a directory for them. Does nothing if imported->members is NULL.
 */
void known_members_keep(struct known_members *k, const struct imported *imported);
/* Returns whether the first import lacked members that earlier runs had seen. */
bool known_members_were_missing(const struct known_members *k);
/* Saves the members of exports that were read, for runs with other options of the import. */
void known_members_keep_shared(struct known_members *k, const struct exports *e);
void known_members_free(struct known_members *k); /* `k` can be NULL */

#endif
