/* builtin_systems - embedded files, and what only the loader knows about built-in systems */
#ifndef LOADER_BUILTIN_SYSTEMS_H
#define LOADER_BUILTIN_SYSTEMS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/mem.h"
#include "base/strbuf.h"
#include "systems/catalog.h"

/* These tables are generated. They end with a NULL name. */
extern const struct embedded embedded_demo; /* used when no file is given */
extern const struct embedded embedded_shop; /* saved sessions and commands can name it */
/* from topologies/lessons, in order, with names such as "1-one-rack" */
extern const struct embedded builtin_lessons[];
/* from topologies/exercises, in order, with names such as "e1-three-replicas" */
extern const struct embedded builtin_exercises[];
/* src/systems/compared.yaml: results of comparisons with real clusters, by system */
extern const struct embedded embedded_comparisons;
/* the JSON schemas in src/loader, with placeholders that the program fills in */
extern const struct embedded embedded_schemas[];

/* ---- system/known_parameters.c ---- */

/*
 * Returns the commands that show the settings in `assumes` of a built-in system. The list ends with
 * NULL and is allocated in the arena.
 */
const char *const *system_setting_commands(const struct embedded *system, struct arena *arena);

/* A parameter that a service can set for its system. */
struct known_parameter {
	const char *name;
	/* default value as written in the file, and a description; both are "" for an alias */
	const char *value, *about;
	/* parameter that this alias sets; NULL if this isn't an alias */
	const char *alias_of;
	const char *const *choices;       /* ends with NULL; NULL if any text is allowed */
};
/*
 * Returns the parameters of a built-in system and then their aliases, including inherited ones. The
 * list ends with a NULL name and is allocated in the arena.
 */
const struct known_parameter *system_parameters(const struct embedded *system, struct arena *arena);

/* ---- system/comparisons.c ---- */

/* A built-in system, and the real product that tests/lab has compared it with. */
struct system_comparison {
	const char *system, *product;
};
/*
 * Returns the systems that were compared with real clusters. The list ends with a NULL system and
 * is allocated in the arena.
 */
const struct system_comparison *system_comparisons(struct arena *arena);
/* Returns the product that a system was compared with, such as "etcd 3.4.23", or NULL. */
const char *system_compared_product(const struct system_comparison *compared, const char *system);

/*
 * Adds comments that say how often real clusters agreed with the program about a system, and the
 * known differences. `comparisons` is embedded_comparisons, or another text in its format.
 */
void sb_add_comparison(struct strbuf *sb, const struct embedded *comparisons, const char *system);

#endif
