/*
 * sections - the reader of each top-level section, which loader.c calls
 *
 * loader/sections has a file for each part of a placement file. service_keys_p.h has the readers
 * for the keys of a service.
 */
#ifndef LOADER_SECTIONS_SECTIONS_P_H
#define LOADER_SECTIONS_SECTIONS_P_H

#include "loader/loader_p.h"

/* ---- topology.c ---- */

void read_levels(struct loader *l, void *target, const struct field *field);
/* Sets the levels of the imported topology, or the default levels. */
void default_levels(struct loader *l);
/*
 * Reports an error if the file and its imported topology have different levels, or if `levels` is
 * only found inside `topology`.
 */
void check_imported_levels(struct loader *l);
void read_topology(struct loader *l, void *target, const struct field *field);
/*
 * Seals domains and levels. Afterwards, references can be resolved. Also reads the members of
 * shared domains.
 */
void seal_domains(struct loader *l);

/* ---- services.c ---- */

void read_services(struct loader *l);
/*
 * After the last service: adds the implied services, resolves dependencies, adds the unknowns about
 * premises, checks unused systems, and copies all services to the model.
 */
void finish_services(struct loader *l);

/* ---- small sections, in a file each ---- */

void read_shared(struct loader *l);
void read_domains(struct loader *l); /* attributes of levels and domains */
void read_links(struct loader *l);
void read_custom_rules(struct loader *l);
/* Reads the section `doubts`, after the domains are sealed and before the services. */
void read_unknowns(struct loader *l);

/* ---- from.c ---- */

/* Frees the cached exports. Call it after the last `from`. */
void release_cached_exports(struct loader *l);
/*
 * Notes services of exports that no service imports, although others are selected by name. Adds an
 * unknown for each such note.
 */
void report_services_left_out(struct loader *l);

/* ---- scenarios.c, exercise.c and machine_loads.c: these need the sealed model ---- */

/* Call it before reading the sections with actions, which accept former names. */
void read_former_names(struct loader *l);
void read_scenarios(struct loader *l);
void read_lesson(struct loader *l);
void read_exercise(struct loader *l);
/*
 * Checks the loads of the sealed model, and completes the requirements. Also sets its `usual_load`
 * if the source has one.
 */
void check_loads(struct loader *l);

/* ---- short_branches.c ---- */

/* Sets `evidence` of the domains in the sealed model. Returns whether there is any. */
bool review_short_branches(const struct loader *l);
/* ---- usable_places.c ---- */

struct service_draft;
void read_may_use(struct loader *l, struct service_draft *draft);

#endif
