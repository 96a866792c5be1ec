/* export_contents - what from.c has read of exports, and what each `from` selects of it */
#ifndef LOADER_SECTIONS_EXPORT_CONTENTS_P_H
#define LOADER_SECTIONS_EXPORT_CONTENTS_P_H

#include "import/inventory/inventory.h"
#include "loader/loader_p.h"
#include "loader/values_p.h"

/* The shards of a service, which are consecutive. `taken`: a `from` has imported some of them. */
struct service_shards {
	uint32_t first, end, service;
	bool taken;
};

/*
 * The contents of the exports of a `from`. They are cached because most files import several
 * services from one export. Filters such as `only` are applied later.
 */
struct export_contents {
	struct strbuf cache_key; /* everything that the contents depend on */
	struct diag_list diags;
	struct inventory inv;
	VEC(struct service_shards) services;
	struct table groups; /* private to groups.c */
	/* the last `from` that selects one of the services, or one group of a table; or line 0 */
	struct src_pos selected;
	struct scalar names; /* of the last `from` that has this key */
	bool *is_taken;      /* by shard: a `from` has imported it */
	bool has_topology;   /* the topology is from these exports */
	bool states_checked;
	/* with `has_topology`: by domain of the model, the kinds that know its state */
	struct table known_states;
};

struct imported_export {
	const char *written_files; /* the value of `file`, for messages */
	struct src_pos pos; /* position of the key `from` */
	struct scalar names, service;
	struct text_array only, except; /* patterns for names of shards */
	const char *group;              /* the name of the only shard to import, or NULL */
	struct {
		uint32_t first, end;
	} rows; /* no shard outside these is selected */
	bool topology;
	struct export_contents *contents;
	/* index in contents->services of the service with the last returned shard */
	size_t at;
	domain_id *domains; /* by machine; ROOT if not resolved yet */
};

/* Returns the index in contents->services of the first service that has some of `rows`. */
size_t first_service_in_rows(const struct imported_export *t);
bool is_service_selected(const struct imported_export *t, uint32_t service);
/* Returns the index of the first shard from `next` on that matches the filters, or `end`. */
uint32_t next_selected(const struct imported_export *t, uint32_t next, uint32_t end);
/* Like import_next_shard(), but the shard doesn't count as imported. */
const struct found_shard *next_selected_shard(struct imported_export *t,
                                              const struct found_shard *last);
/* Replaces "{}" in the `names` pattern with the machine's number, or else its name. */
const char *mapped_name(struct loader *l, const struct imported_export *t,
                        const struct found_machine *m);
/* Returns the domain of a machine, or NO_DOMAIN. */
domain_id look_up_machine(struct loader *l, const struct imported_export *t,
                          const struct found_machine *m);

#endif
