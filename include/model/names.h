/*
 * names - finds domains by name, by the end of a path, or by a complete path with a leading slash.
 */
#ifndef MODEL_NAMES_H
#define MODEL_NAMES_H

#include "base/strbuf.h"
#include "model/ids.h"
#include "model/model.h"
#include "model/service.h"

enum resolve_result { RESOLVE_OK, RESOLVE_UNKNOWN, RESOLVE_AMBIGUOUS };

/*
 * Finds the place for a reference; "/" is the root. If it is ambiguous, writes up to `max`
 * candidates to ret_candidates, and their total number to *ret_ncandidates. Both may be NULL;
 * without a total number the search is faster.
 */
enum resolve_result place_resolve(const struct model *m, const char *ref, size_t len, place_id *ret,
                                  place_id *ret_candidates, size_t max, size_t *ret_ncandidates);

/* Why a reference is unknown or ambiguous. The texts have no control characters. */
struct name_error {
	const char *headline; /* with suggestions or candidates */
	const char *examples; /* some names that exist, if there is no suggestion; or NULL */
	const char *message;  /* both together */
};
/* Explains why place_resolve() failed. The texts are in the arena. */
struct name_error place_resolve_why(const struct model *m, const char *ref, size_t len,
                                    struct arena *arena);
/* Separates `headline` from `examples` in `message`, because SQLite passes on only one text. */
#define BEFORE_EXAMPLE_NAMES "; the topology has "

/*
 * Adds the path "/us-east-1/us-east-1b", the name of a shared domain, or "/" for the root. Control
 * characters are not removed.
 */
void sb_add_path(struct strbuf *sb, const struct model *m, place_id p);
char *place_path(const struct model *m, place_id p, struct arena *arena);
/* Adds the shortest unambiguous end of the path: "rack-1" or "dc-b/rack-1". */
void sb_add_short(struct strbuf *sb, const struct model *m, place_id p);
/* Returns the last part of the path. */
const char *place_name(const struct model *m, place_id p);
/* Returns "az", "rack", ... or "shared" or "root". */
const char *place_level_name(const struct model *m, place_id p);
/*
 * Returns whether `name` is "unknown", or "unknown-" followed by `level`. Such a domain collects
 * machines whose location is not known, so it doesn't count as another zone. Inside another domain,
 * its name includes the level: "unknown-rack".
 */
bool name_is_unknown(const char *name, const char *level);
static inline bool domain_is_unknown(const struct model *m, domain_id d)
{
	return name_is_unknown(place_name(m, d), place_level_name(m, d));
}
/* Returns a domain, or its closest ancestor that is neither unknown nor hidden. */
domain_id domain_known_around(const struct model *m, domain_id d);
/* An import puts lost shards on a machine with this name if no export says where they were. */
#define UNASSIGNED_NAME "unassigned"

/* Returns the child with that name, or NO_DOMAIN. */
domain_id domain_child_named(const struct model *m, domain_id parent, const char *name, size_t len);
uint32_t service_named(const struct model *m, const char *name, size_t len); /* or NO_SERVICE */
/*
 * Returns the shard of a service with that name, or NO_SHARD. The search begins at shard `from` and
 * wraps around, which is fast for names in file order.
 */
uint32_t shard_named_from(const struct model *m, uint32_t service, const char *name, size_t len,
                          uint32_t from);
static inline uint32_t shard_named(const struct model *m, uint32_t service, const char *name,
                                   size_t len)
{
	return shard_named_from(m, service, name, len, m->services[service].first_shard);
}

/* Called by the builder when all topology domains and shared domains are complete. */
void model_index_names(struct model *m);
/* Makes the last shared domain available by name, if it was added after model_index_names(). */
void model_index_last_shared(struct model *m);
void model_free_names(struct model *m);
size_t model_names_bytes(const struct model *m);

#endif
