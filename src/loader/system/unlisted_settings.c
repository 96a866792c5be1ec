/* unlisted_settings - tells settings that no list has from typos, and notes or doubts them */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "loader/records_p.h"
#include "loader/rule_attempts_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

static bool is_near(const char *key, const char *known)
{
	const unsigned most = strlen(key) < 20 ? 2 : 3;

	return text_is_same_word(key, known) || edit_distance(key, known, most) <= most;
}

static bool is_near_known_key(struct loader *l, const struct service_draft *draft,
                              const struct system *system, const char *key)
{
	CLEANUP(arena_release) struct arena arena = {0};
	bool near = service_field_meant(l, key);

	ARRAY_EACH(field, l->service->fields, l->service->nfields)
		near |= is_near(key, field->name);
	VEC_EACH(p, &system->params)
		near |= is_near(key, p->name);
	VEC_EACH(alias, &system->aliases)
		near |= is_near(key, alias->name);
	for (const char *const *name = product_settings_names(&draft->settings, &arena); *name; name++)
		near |= is_near(key, *name);
	return near;
}

/* A pattern such as `raft`, and a system of the file, have no other settings. */
static bool names_product(const struct service_draft *draft, const struct system *system)
{
	return draft->system.text && !system->pos.line &&
	       (!system->product.general || !text_is_same_word(draft->system.text, system->name));
}

static bool has_list(const struct service_draft *draft)
{
	return product_settings_part(&draft->settings, "effects") ||
	       product_settings_part(&draft->settings, "tuning");
}

/* If a product has a list, a key from another product's list is more likely a mix-up. */
static bool is_of_other_product(const struct service_draft *draft, const char *key)
{
	const struct product_settings all = product_settings_of_all();

	return has_list(draft) && (product_settings_find(&all, "tuning", key) ||
	                           product_settings_find(&all, "waits", key) ||
	                           product_settings_find(&all, "parsed", key) ||
	                           product_settings_find(&all, "effects", key));
}

static bool is_near_parameter_of_any_system(struct loader *l, const struct parameter *key)
{
	for (const struct embedded *b = builtin_systems; b->name; b++) {
		const struct system *other = find_system(l, b->name, key->key);

		for (size_t i = 0; other && i < other->params.len; i++)
			if (is_near(key->name, other->params.at[i].name))
				return true;
	}
	return false;
}

/* ---- keys with a dot, or in a section ---- */

/* Like is_near(), but short words, such as ssl and ttl, must be closer. */
static bool is_typo_of(const char *key, const char *known)
{
	const unsigned most = (unsigned)MIN(strlen(known) / 4, 2u);

	return text_is_same_word(key, known) || edit_distance(key, known, most) <= most;
}

/* Returns whether a part of a key is a word of the file format that no product has as a setting. */
static bool has_part_of_format(const char *key, struct arena *arena)
{
	static const char *const words[] = {"survive", "anti_affinity", "apart_from", "may_lose",
	                                    "rpo",     "rto",           "data_in"};

	for (const char *at = key; *at; at += *at == '.') {
		const char *part = arena_strndup(arena, at, strcspn(at, "."));

		ARRAY_EACH(word, words, COUNT_OF(words))
			if (is_typo_of(part, *word) || text_is_same_word(part, "needs"))
				return true;
		at += strlen(part);
	}
	return false;
}

/*
 * Returns whether a key is a modeled one behind a single word, as in "backup.every". Longer keys,
 * and fields such as `read`, often end like one by chance.
 */
static bool is_prefixed_key(const struct system *system, const char *key)
{
	const char *dot = strchr(key, '.');

	if (!dot || is_version_key(dot + 1))
		return false;
	return system_has_parameter(system, dot + 1) ||
	       text_is_any_of(dot + 1, "every", "restore", "lag", "detect", "reroute");
}

/* Returns whether a key may be one that changes results: misspelled, dotted or indented too far. */
static bool resembles_modeled_key(struct loader *l, const struct service_draft *draft,
                                  const struct system *system, const char *key)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const char *first = arena_strndup(&arena, key, strcspn(key, "."));
	bool near = service_field_meant(l, key) || has_part_of_format(key, &arena) ||
	            is_prefixed_key(system, key);

	ARRAY_EACH(field, l->service->fields, l->service->nfields)
		near |= is_typo_of(key, field->name) || !strcmp(first, field->name);
	VEC_EACH(p, &system->params)
		near |= is_typo_of(key, p->name);
	VEC_EACH(alias, &system->aliases)
		near |= is_typo_of(key, alias->name);
	for (const char *const *name = product_settings_names(&draft->settings, &arena); *name; name++)
		near |= is_typo_of(key, *name) && !product_setting_is_harmless(&draft->settings, *name);
	return near;
}

/* ---- all keys ---- */

/* Returns the doubt or the note for a key, or NULL if it is more likely a mistake. */
static const struct yaml_node *find_meaning(struct loader *l, const struct service_draft *draft,
                                            const struct system *system, const struct parameter *p)
{
	const bool is_mapping = p->tree && p->tree->kind == YAML_MAPPING;

	if (p->value.text && !is_qualified_setting(p) &&
	    unlisted_setting_meaning("harmless", p->name) &&
	    !resembles_modeled_key(l, draft, system, p->name))
		return unlisted_setting_meaning("harmless", p->name);
	if (is_mapping || (!p->value.text && !p->tree) || is_of_other_product(draft, p->name))
		return NULL;
	if (is_qualified_setting(p))
		return resembles_modeled_key(l, draft, system, p->name) ?
		           NULL :
		           unlisted_setting_meaning("qualified", p->name);
	const struct yaml_node *meaning = unlisted_setting_meaning("keys", p->name);

	if (!meaning || !p->value.text || !has_several_words(p->name) ||
	    is_near_known_key(l, draft, system, p->name))
		return NULL;
	return has_list(draft) && is_near_parameter_of_any_system(l, p) ? NULL : meaning;
}

bool is_qualified_setting(const struct parameter *p)
{
	return p->is_in_section || strchr(p->name, '.');
}

static bool repeats_number_of_replicas(const struct loader *l, const struct service_draft *draft,
                                       const struct parameter *p)
{
	return draft->service.nshards == 1 && p->value.text && is_whole_number(p->value.text) &&
	       unlisted_setting_meaning("counts", p->name) &&
	       strtoul(p->value.text, NULL, 10) ==
	           listed_members_of(&l->builder, draft->service.first_shard).n;
}

/* ---- with `like` ---- */

/* Returns whether a word for one of our keys only repeats what that key says: `engine`, `nodes`. */
static bool is_beside_our_key(const struct service_draft *draft, const struct field *meant)
{
	if (!strcmp(meant->name, "system"))
		return true;
	if (text_is_any_of(meant->name, "replicas", "shards"))
		return draft->service.nshards;
	return !strcmp(meant->name, "about");
}

/* Returns whether a key is the product's own, and not a typo or a synonym of one of ours. */
static bool is_leftover(struct loader *l, const struct service_draft *draft,
                        const struct system *system, const struct parameter *p)
{
	const struct field *meant = service_field_meant(l, p->name);

	if (!p->value.text && !p->tree && !p->unread) /* it is empty, or was read as a field */
		return !draft->like.text && !p->found && !meant; /* the system that is meant may have it */
	if (meant)
		return is_beside_our_key(draft, meant);
	return !resembles_modeled_key(l, draft, system, p->name) && !is_synonym_of_our_key(l, p) &&
	       !is_rule_key(p->name);
}

bool take_unlisted_setting(struct loader *l, struct service_draft *draft,
                           const struct system *system, const struct parameter *p)
{
	if (system_has_parameter(system, p->name) || is_extension_key(p->name) ||
	    !(draft->has_leftovers || names_product(draft, system)) ||
	    product_settings_find(&draft->settings, "hints", p->name))
		return false;
	if (repeats_number_of_replicas(l, draft, p))
		return true;
	if (draft->has_leftovers) {
		if (!is_leftover(l, draft, system, p))
			return false;
		keep_leftover_setting(l, draft, p);
		return true;
	}
	const struct yaml_node *meaning = find_meaning(l, draft, system, p);

	if (!meaning)
		return false;
	if (is_setting_doubt(meaning))
		suspect_setting(draft, p, meaning);
	list_unmodeled_once(draft, p);
	return true;
}
