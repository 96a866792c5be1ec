/* unknowns - collects what is unknown about a placement while it is loaded: see model/unknowns.h */
#ifndef LOADER_UNKNOWNS_P_H
#define LOADER_UNKNOWNS_P_H

#include "model/unknowns.h"

struct loader;

/* A key of a service with another value. The key `system` replaces its system. */
struct other_value { const char *key, *value; };

/* A doubt that a file or an export states. */
struct stated_doubt {
	/*
	 * `id`, `text` and `reading`, and if it has them `assumes`, `run`, `fix`, `machines`, `level`,
	 * `spare`, `is_movable`, `restarts` and `pos`
	 */
	struct doubt doubt;
	/* The name of the service that it is about, or NULL. READING_VALUE needs one. */
	const char *service;
	const struct other_value *otherwise; /* for READING_VALUE */
	uint32_t notherwise;
	struct src_pos service_pos; /* of that name */
	bool is_written;            /* it is in the section `doubts`, and not from `from` */
	bool is_repeated;           /* it was added more than once */
	bool is_withdrawn;
};

/*
 * Adds a doubt, and copies all that it points to. One with READING_VALUE must be added before the
 * last key of its service has been read. A doubt that was added before is only extended by its
 * machines, because each `from` of a file repeats what its export lacks.
 */
void add_stated_doubt(struct loader *l, const struct stated_doubt *stated);
/* Takes back a doubt of an export, unless something else has raised it, too. */
void withdraw_exported_doubt(struct loader *l, const char *id);
/* Reads the section `doubts`, after the domains are sealed and before the services. */
void read_doubts(struct loader *l);
/* Adds the doubts about unknown locations, and moves all to the model. Call it last. */
void collect_doubts(struct loader *l);

#endif
