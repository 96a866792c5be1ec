/* imported - relates an imported placement and its findings to the exports */
#ifndef INPUT_EXPORTS_IMPORTED_H
#define INPUT_EXPORTS_IMPORTED_H

#include "base/diag.h"
#include "base/mem.h"
#include "kubernetes/pods/drain_facts.h"
#include "model/ids.h"

/* Data about an imported placement; zeroed for a placement file. */
struct imported {
	bool any;            /* the placement was imported */
	bool manifests;      /* it is the worst placement that Kubernetes manifests permit */
	size_t missing;      /* number of members that only earlier imports had */
	const char *members; /* for import_options.earlier; NULL if the import fails */
	/* index of the text in import_options.earlier that was used, or SIZE_MAX */
	size_t same_cluster;
	const char *wrong_level;   /* error message if --survive names no level, or NULL */
	struct diag_list diags;    /* about the exports, with positions in the placement's source */
	struct diag_list findings; /* `check` findings about manifests that a placement can't show */
	struct arena arena;
	/* positions of shards and services in the exports, in the order of the placement */
	struct src_pos *shards, *services;
	uint32_t nshards, nservices;
	/* other names of machines, with a reference to the domain of each */
	struct imported_name { const char *name, *domain; } *names;
	uint32_t nnames;
	/*
	 * How each member was doing; `domain` is a reference to its domain. struct found_machine
	 * (import/inventory/inventory.h) explains the other fields.
	 */
	struct imported_member {
		const char *domain, *lag, *fault, *contact;
		bool is_unasked;
	} * members_seen;
	uint32_t nmembers_seen;
	const char *kind;           /* the first export's kind: "kafka" */
	const char *const *trusted; /* what a yes from `can` assumes, because no output shows it */
	uint32_t ntrusted;
	/* what `kubectl drain` would run into on each node, with a reference to the node's domain */
	struct imported_drain_fact { enum drain_fact fact; const char *name, *domain; } *drain_facts;
	uint32_t ndrain_facts;
};

/*
 * Points each finding at its shard or service in the exports, or else at the first export. `m` is
 * NULL if the placement could not be loaded.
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
