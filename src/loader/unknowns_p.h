/* unknowns - collects what is unknown about a placement while it is loaded: see model/unknowns.h */
#ifndef LOADER_UNKNOWNS_P_H
#define LOADER_UNKNOWNS_P_H

#include "model/unknowns.h"

struct loader;

/* A key of a service with another value. The key `system` replaces its system. */
struct other_value {
	const char *key, *value;
};

/* An unknown that a file or an export states. */
struct stated_unknown {
	/*
	 * It must have `id`, `text` and `interpretation`, and can have `assumes`, `run`, `fix`,
	 * `group`, `machines`, `pos`, and `location` or `pods`.
	 */
	struct unknown unknown;
	/* The name of the service that it is about, or NULL. INTERPRET_VALUE needs one. */
	const char *service;
	const struct other_value *otherwise; /* for INTERPRET_VALUE */
	uint32_t notherwise;
	struct src_pos service_pos; /* position of the service's name */
	bool is_written;            /* it is in the section `doubts`, and not from `from` */
	bool is_repeated;           /* it was added more than once */
	bool is_withdrawn;          /* see withdraw_exported_unknown() */
};

/*
 * Adds an unknown, and copies all that it points to. One with INTERPRET_VALUE must be added before
 * the last key of its service has been read. An unknown that was added before is only extended by
 * its machines, because each `from` of a file repeats what its export lacks.
 */
void add_stated_unknown(struct loader *l, const struct stated_unknown *stated);
/* Takes back an unknown of an export, unless something else has raised it, too. */
void withdraw_exported_unknown(struct loader *l, const char *id);
/* Adds the unknowns about locations, and moves all to the model. Call it last. */
void collect_unknowns(struct loader *l);

/* ---- unknown_locations.c ---- */

/* Adds the unknowns about domains called `unknown`, and about siblings that skip a level. */
void add_unknown_locations(struct loader *l);
/* Returns an unknown without texts about where some sorted domains of one level are. */
struct unknown location_of_domains(struct model *m, const domain_id *domains, size_t n);

/* ---- alike_domains.c ---- */

/* Adds an unknown for each group of domains that may be one: see model/alike_names.h. */
void add_alike_domains(struct loader *l);

/* ---- network_doubts.c ---- */

void add_network_doubts(struct loader *l);

#endif
