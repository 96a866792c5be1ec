/*
 * catalog - the built-in systems: the YAML files in src/systems, embedded at build time.
 *
 * A *system* describes a product, such as Kafka. This directory finds systems by name, and reads
 * what they say about the product. loader/system reads how they behave.
 *
 *   struct embedded       the name and text of a file; a pointer to one identifies a system
 *   struct catalog_entry  what has been read from that file
 *   struct product        its names, fixes and recovery procedures (product.h)
 *   struct pod_signs      how to recognize its pods in Kubernetes (pod_signs.h)
 *
 * A file is read when it is first asked for. Entries are constant, and last as long as the program.
 * Adding a system takes no C code: see docs/dev/extending.md.
 */
#ifndef SYSTEMS_CATALOG_H
#define SYSTEMS_CATALOG_H

#include "model/offers.h"
#include "systems/product.h"

struct embedded { const char *name; const char *text; size_t len; };

/* These are generated. The table ends with a NULL name. */
extern const struct embedded builtin_systems[];
extern const struct embedded embedded_ambiguous_names, embedded_zone_options;
extern const struct embedded embedded_product_settings, embedded_awareness;

struct catalog_entry {
	const char *about;
	const struct embedded *base; /* the system in `like`, or NULL */
	const char *handover;        /* its own `handover_command` or `move_command`, or NULL */
	struct text_array keywords;
	bool sets_roles;             /* it has `roles` or `remote` itself */
	struct product product;
};

/* Returns NULL if there is no system with this name. */
const struct embedded *builtin_system(const char *name);
/* `system` is an element of builtin_systems. */
const struct catalog_entry *catalog_entry(const struct embedded *system);

static inline const struct product *product_of(const struct embedded *system)
{
	return &catalog_entry(system)->product;
}

/* Returns the system that another one is like, or NULL. */
static inline const struct embedded *system_base(const struct embedded *system)
{
	return catalog_entry(system)->base;
}

/* Returns the offers of the system that a name means, with those that it inherits. */
struct offers system_offers(const char *name);
/* Returns whether `names` has a value of `system`, in any spelling. NULL has all of them. */
bool system_name_is_among(const char *const *names, const char *name);
/* Returns the variant for a value of `system`, or an empty one. */
const struct product_variant *offers_find_variant(const struct offers *offers, const char *name);
/* Leaves the instructions that are for a value of `system`: its variant's, or the drilled ones. */
void offers_select_instructions(struct offers *offers, const char *name);

/* Returns the systems that have the key `kubernetes`. It reads all files. */
struct pod_products builtin_pod_products(void);
/*
 * Returns a system's `kubernetes` key, or empty signs if it has none. `name` can be unknown or
 * NULL.
 */
const struct pod_signs *builtin_pod_signs(const char *name);

/*
 * Returns whether the system, or one that it is like, sets default roles. Otherwise, replicas are
 * voters by default.
 */
bool system_has_roles(const struct embedded *system);
/* Returns whether a word is one of the system's `keywords` or a part of its name. */
bool system_has_keyword(const struct embedded *system, const char *word);
/* Returns the keyword that is closest to a mistyped word, or NULL. */
const char *system_closest_keyword(const char *word);

/* ---- awareness.c ---- */

/* Returns the row of awareness.yaml for a system or one that it is like. Both can be NULL. */
const struct yaml_node *system_awareness(const struct embedded *system);

/* ---- product_index.c ---- */

/*
 * Returns the catalog's spelling if the first `len` bytes of `name` are a product, whether it has
 * one system or several. Returns NULL for unknown names, and for ordinary words such as "web".
 */
const char *product_spelled_like(const char *name, size_t len);

/* ---- product_names.c ---- */

struct did_you_mean;

/*
 * Returns the built-in system for a name in any spelling, or for a product that works like it, such
 * as "nginx" or "Amazon MSK". Returns NULL if the name is unknown or can mean several systems.
 */
const struct embedded *system_meant_by(const char *name);
/*
 * Returns the name as its system lists it: "rook" for "Rook-cluster". If system_meant_by() has no
 * system for it, returns `name` without a leading vendor such as "Apache".
 */
const char *listed_name_of(const char *name);
/* Returns whether a name begins with a cloud provider, as "AWS Kafka" does. */
bool names_cloud_provider(const char *name);
/*
 * Returns a line "SYSTEM: when to choose it" for each meaning of an ambiguous name, and NULL after
 * them, in the arena. Returns NULL for other names.
 */
const char *const *system_choices_for(const char *name, struct arena *arena);
/*
 * Where the replicas of a service are: none are listed, on one machine or zone, on several zones of
 * a region, on one whole region, or in several regions. See ambiguous.yaml.
 */
enum replica_layout {
	LAYOUT_WITHOUT_REPLICAS, LAYOUT_ALONE, LAYOUT_ON_ZONES, LAYOUT_ON_REGION, LAYOUT_ON_REGIONS,
	LAYOUT_OTHER
};
/* Returns the system that an ambiguous name means for a service with this layout, or NULL. */
const char *system_of_layout(const char *name, enum replica_layout layout, struct arena *arena);
/*
 * For an ambiguous name, returns the system that the product has with several replicas and no
 * further tools: "primary-standby" for "postgres". Or NULL.
 */
const char *system_plain_for(const char *name, struct arena *arena);
/*
 * For an ambiguous name, returns the system of the usual setup, which may promise too much. Or
 * NULL.
 */
const char *system_likely_for(const char *name, struct arena *arena);
/* Returns whether each machine of a product with an ambiguous name can have data of its own. */
bool system_may_be_unreplicated(const char *name, struct arena *arena);
/* Returns whether a listed name is that of a product, and not of a pattern or a kind of server. */
bool system_name_has_manual(const char *name);
/* For such a product, returns a system that replicates, but can lose writes. Or NULL. */
const char *system_weaker_for(const char *name, struct arena *arena);
/* Returns whether a service sets a key to a value that fits a pattern. */
typedef bool setting_test(const void *context, const char *key, const char *pattern);
/* Returns the system that a built-in one or an ambiguous name becomes with settings, or NULL. */
const char *system_of_settings(const char *system, setting_test *has, const void *context);
/* Returns the ambiguous names that system_of_layout() can resolve, followed by NULL. */
const char *const *system_names_for_layouts(struct arena *arena);
/* Offers all names for which system_meant_by() has a system. */
void system_offer_names(struct did_you_mean *s);

#endif
