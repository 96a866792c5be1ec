/* builtin_systems - the files of src/systems, embedded at build time */
#ifndef LOADER_BUILTIN_SYSTEMS_H
#define LOADER_BUILTIN_SYSTEMS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/mem.h"
#include "base/strbuf.h"

struct embedded { const char *name; const char *text; size_t len; };

/* These tables are generated. They end with a NULL name. */
extern const struct embedded builtin_systems[];
extern const struct embedded embedded_example;   /* shown when no file is given */
/* from topologies/lessons, in order, with names such as "1-one-rack" */
extern const struct embedded builtin_lessons[];
/* from topologies/exercises, in order, with names such as "e1-three-replicas" */
extern const struct embedded builtin_exercises[];
/* src/systems/compared.yaml: results of comparisons with real clusters, by system */
extern const struct embedded embedded_comparisons;
/* from src/loader, with placeholders that the program fills in */
extern const struct embedded embedded_schemas[];

/* ---- system/builtin_systems.c ---- */

/* Returns NULL if there is no system with this name. */
const struct embedded *builtin_system(const char *name);
/* Returns a description of one line, allocated in the arena. */
const char *system_about(const struct embedded *system, struct arena *arena);

/*
 * Returns whether a built-in system got this name after the first release. A system of a file with
 * such a name has nothing to do with it.
 */
bool system_is_late(const char *name);

/* Returns the system that another one is like, or NULL. */
const struct embedded *system_base(const struct embedded *system);
/* Returns whether the system has roles for replicas without one. Otherwise, these are voters. */
bool system_has_roles(const struct embedded *system);
/* Returns whether a word is one of the system's `keywords` or a part of its name. */
bool system_has_keyword(const struct embedded *system, const char *word);
/* Returns the keyword that is closest to a mistyped word, or NULL. */
const char *closest_keyword(const char *word, struct arena *arena);

/* ---- system/product_names.c ---- */

struct suggestion;

/*
 * Returns the built-in system for a name in any spelling, or for a product that works like it, such
 * as "nginx" or "Amazon MSK". Returns NULL if the name is unknown or can mean several systems.
 */
const struct embedded *system_meant_by(const char *name);
/* Returns the products that mean this system, separated by spaces. */
const char *system_other_names(const struct embedded *system);
/*
 * Returns a line "SYSTEM: when to choose it" for each meaning of an ambiguous name, and NULL after
 * them. Returns NULL for other names.
 */
const char *const *system_choices_for(const char *name);
/* Lines of the same kind for a product that isn't known. */
extern const char *const basic_systems[];
/* Offers all names for which system_meant_by() has a system. They are allocated in the arena. */
void system_offer_names(struct suggestion *s, struct arena *arena);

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

/*
 * Adds comments that say how often real clusters agreed with the program about a system, and the
 * known differences. `comparisons` is embedded_comparisons, or another text in its format.
 */
void sb_add_comparison(struct strbuf *sb, const struct embedded *comparisons, const char *system);

#endif
