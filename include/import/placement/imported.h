/* imported - relates an imported placement and its findings to the exports */
#ifndef IMPORT_PLACEMENT_IMPORTED_H
#define IMPORT_PLACEMENT_IMPORTED_H

#include "base/diag.h"
#include "base/mem.h"
#include "kubernetes/pods/drain_facts.h"
#include "model/ids.h"

/* Data about an imported placement; zeroed for a placement file. */
struct imported {
	bool any;
	bool manifests;          /* the worst placement that they permit */
	size_t missing;          /* members that only earlier imports had */
	const char *members;     /* for import_options.earlier; NULL if the import fails */
	size_t same_cluster;     /* see struct inventory */
	const char *wrong_level; /* see struct exports */
	struct diag_list diags;  /* about the exports, with positions in the placement's source */
	struct diag_list findings; /* those of `check` about manifests, which a placement can't show */
	struct arena arena;
	/* positions of shards and services in the exports, in the order of the placement */
	struct src_pos *shards, *services;
	uint32_t nshards, nservices;
	/* other names of machines, with a reference to the domain of each */
	struct imported_name { const char *name, *domain; } *names;
	uint32_t nnames;
	/* as in struct found_machine, with a reference to the domain of each */
	struct imported_member {
		const char *domain, *lag, *fault, *contact;
		bool is_unasked;
	} * members_seen;
	uint32_t nmembers_seen;
	const char *kind;           /* of the first export */
	const char *const *trusted; /* see struct inventory */
	uint32_t ntrusted;
	/* about Kubernetes nodes, with a reference to the domain of each */
	struct imported_drain_fact { enum drain_fact fact; const char *name, *domain; } *drain_facts;
	uint32_t ndrain_facts;
};

/*
 * Sets the positions of findings to those of their shard or service in the exports, or to the first
 * export. `m` is NULL if the placement could not be loaded.
 */
void imported_set_positions(const struct imported *i, const struct model *m,
                            struct diag_list *diags);
static inline void imported_release(struct imported *i)
{
	diag_release(&i->diags);
	diag_release(&i->findings);
	arena_release(&i->arena);
	*i = (struct imported){0};
}

#endif
