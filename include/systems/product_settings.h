/* product_settings - the settings of products that aren't parameters: see settings.yaml */
#ifndef SYSTEMS_PRODUCT_SETTINGS_H
#define SYSTEMS_PRODUCT_SETTINGS_H

#include "systems/catalog.h"
#include "yaml/tree.h"

#define MAX_SETTING_ROWS 288

/* What the build knows about a row of settings.yaml without parsing it: see setting_rows.awk. */
struct setting_row {
	uint32_t start, len;         /* its bytes in the file */
	const char *const *products; /* its `systems` and `names`, followed by NULL */
	const int *anchor_rows;      /* the rows that its aliases refer to, followed by -1 */
};
extern const struct setting_row setting_rows[]; /* ends with an empty one */

/* Rows of settings.yaml, which live as long as the program. */
struct product_settings {
	const struct yaml_node *rows[MAX_SETTING_ROWS];
	uint32_t nrows;
};

/* Returns the rows for a product as a file names it, and for its system. Either can be NULL. */
struct product_settings product_settings_of(const char *name, const struct embedded *system);
/* Returns all rows. Parsing them takes several times as long as checking a small file. */
struct product_settings product_settings_of_all(void);

/*
 * Returns the first item or key with this name in a part of the rows, such as "tuning", or NULL.
 * Case and separators don't matter.
 */
const struct yaml_node *product_settings_find(const struct product_settings *s, const char *part,
                                              const char *name);
/* Returns the first part with this name that any of the rows has, or NULL. */
const struct yaml_node *product_settings_part(const struct product_settings *s, const char *part);
/* Returns the name of the family in `families` that a key belongs to, or NULL. */
const char *product_settings_family(const struct product_settings *s, const char *key);
/*
 * Returns the setting that an environment variable stands for, such as "snapshot-count" for
 * ETCD_SNAPSHOT_COUNT, or NULL if the key has none of the product's prefixes.
 */
const char *product_setting_of_variable(const struct product_settings *s, const char *key,
                                        struct arena *arena);
/* Returns whether a key is in `tuning` or `ordinary`, and so only gets a note. */
bool product_setting_is_harmless(const struct product_settings *s, const char *key);
/* Returns whether a key is a setting or a section, by any of its names. */
bool product_settings_have(const struct product_settings *s, const char *key);
/* Returns the keys that a service can set, and the sections, followed by NULL. Some repeat. */
const char *const *product_settings_names(const struct product_settings *s, struct arena *arena);
/* Returns what the first patterns of a setting that fit the value stand for, or NULL. */
const struct yaml_node *product_setting_meaning(const struct yaml_node *setting, const char *value);
/* Returns what a table of `unlisted` says about a key, or NULL if it is an error. */
const struct yaml_node *unlisted_setting_meaning(const char *table, const char *key);

#endif
