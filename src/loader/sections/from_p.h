/* from - imports domains and shards from exports, for the key `from` */
#ifndef LOADER_SECTIONS_FROM_P_H
#define LOADER_SECTIONS_FROM_P_H

#include "import/inventory/stops.h"
#include "loader/loader_p.h"

struct inventory;
struct found_shard;
struct imported_export;

/* A parameter from an export, owned by the loader. */
struct exported_parameter {
	const char *key, *value;
	struct src_pos pos;
};

/* The system that an export shows for a service, in a list that the loader owns. */
struct exported_system {
	const struct exported_system *next;
	uint32_t service;
	/* `rules_out`: systems that it can't have, separated by spaces; or NULL */
	const char *name, *rules_out;
	struct src_pos pos;
};

/* A replica that an export shows as up but not serving, or as out of sync before it went down. */
struct found_effect { uint32_t shard, replica; enum stop_effect effect; };

/*
 * Reads the exports of a `from` key, starting at its value. `pos` is the position of the key, and
 * `topology` is false if it belongs to a service. If that fails, reports an error and returns NULL.
 * The caller frees the result with import_release().
 */
struct imported_export *import_exports(struct loader *l, bool topology, struct src_pos pos);
/*
 * The same for the `replicas` of a service. If that leaves several shards of a table, selects the
 * rows with the name of the service.
 */
struct imported_export *import_members(struct loader *l, const char *service, struct src_pos pos);
void import_release(struct imported_export *t); /* `t` can be NULL */
const struct inventory *import_inventory(const struct imported_export *t);
/* Returns the name of the export that has a shard. The loader's source owns it. */
const char *import_file_name(const struct loader *l, const struct imported_export *t,
                             const struct found_shard *shard);
/* Returns the selected shard after `last`, or the first if `last` is NULL. NULL at the end. */
const struct found_shard *import_next_shard(struct imported_export *t,
                                            const struct found_shard *last);
/* Returns whether all selected shards are from one service, so their names are unique. */
bool import_is_one_service(const struct imported_export *t);
/*
 * Sets `ret` to the domains of a shard's replicas, with NO_DOMAIN where import_leaves_out(). If
 * another one is missing, reports it, empties `ret` and returns false.
 */
bool import_domains_of(struct loader *l, struct imported_export *t, const struct found_shard *shard,
                       domain_list *ret);
/* Returns whether a machine stands for an unseen member, and the topology has no domain for it. */
bool import_leaves_out(const struct imported_export *t, uint32_t machine);
/* Adds the unknowns of the exports of a topology. `domains` maps their domains to the model's. */
void import_topology_unknowns(struct loader *l, struct imported_export *t,
                              const domain_id *domains);
/* Adds the unknowns of the exports of a service. Call it after its last shard. */
void import_service_unknowns(struct loader *l, const struct imported_export *t);

#endif
