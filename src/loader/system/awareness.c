/*
 * awareness - finds the levels over which a product spreads its copies, and raises an unknown for a
 * setting that contradicts an anti-affinity rule or the assumed spread
 */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"
#include "model/assumed_setting.h"
#include "model/copy_limits.h"
#include "model/level_names.h"
#include "systems/catalog.h"

/* Returns the value of a setting. The items of a list are joined by commas. */
static const char *joined_value(struct loader *l, const struct parameter *p)
{
	struct strbuf items = {0};

	if (p->value.text)
		return p->value.text;
	YAML_EACH(item, p->tree)
		sb_addf(&items, "%s%s", items.len ? "," : "", yaml_text(item) ? item->text : "...");
	return sb_to_arena(&items, &l->arena);
}

/* `entry` is an item of `settings` in awareness.yaml, here and below. */
static bool is_key_of_entry(const struct yaml_node *entry, const struct parameter *p)
{
	YAML_EACH(key, yaml_get(entry, "keys"))
		if (text_is_same_word(key->text, p->name))
			return true;
	return false;
}

static bool fits_entry(const struct yaml_node *entry, const char *value)
{
	const char *patterns = yaml_get(entry, "is")->text;

	return *patterns ? setting_value_fits_any(patterns, value, NULL) : !*value;
}

/* Returns the level that a usual name of a node attribute stands for, as "rack_id" does, or 0. */
static unsigned level_of_attribute(const struct model *m, const struct yaml_node *entry,
                                   const char *name, size_t len)
{
	YAML_EACH(known, yaml_get(entry, "attributes"))
		if (strlen(known->text) == len && !strncmp(known->text, name, len))
			return level_of_system(m, known->value->text);
	return 0;
}

/* Moves past an item of "zone,rack_id" or "region=east,az=a". Returns its level, or 0. */
static unsigned take_listed_level(const struct model *m, const struct yaml_node *entry,
                                  const char **list)
{
	const bool has_attributes = yaml_get(entry, "attributes");
	const char *item = *list;
	const size_t len = strcspn(item, has_attributes ? ", =:" : ",");
	const unsigned level = level_meant(m, item, len);

	*list += len + strcspn(item + len, ", ");
	*list += strspn(*list, ", ");
	return level ? level : level_of_attribute(m, entry, item, len);
}

/* Returns 0 if a name isn't that of a level, because it can stand for any. */
static unsigned widest_listed_level(const struct model *m, const struct yaml_node *entry,
                                    const char *list)
{
	unsigned widest = m->nlevels;

	while (*list) {
		const unsigned level = take_listed_level(m, entry, &list);

		widest = MIN(widest, level);
	}
	return widest;
}

/* Returns the widest level at which copies are still kept apart, or 0 if that isn't known. */
static unsigned level_kept_apart(const struct model *m, const struct yaml_node *entry,
                                 const char *value)
{
	const char *name = yaml_text(yaml_get(entry, "above"));

	if (!name)
		return 0;
	if (!strcmp(name, "$value"))
		return widest_listed_level(m, entry, value);
	const unsigned level = level_meant(m, name, strlen(name));
	const bool is_replica = !strcmp(name, "node") || !strcmp(name, "disk");

	return !level && is_replica ? m->nlevels + 1 : level;
}

/* Returns whether `n` copies may share a domain. "even" and "at least" need the resolved copies. */
static bool rule_allows(const struct service *s, const struct spread_requirement *rule, size_t n)
{
	if (rule->kind == SPREAD_AT_MOST)
		return rule->count >= n;
	ARRAY_EACH(limit, s->sem.copies.limits, s->sem.copies.nlimits)
		if (limit->level == rule->level)
			return limit->most >= n;
	return true;
}

/*
 * Returns the narrowest level with a rule that the setting contradicts, or 0. Without rules, that
 * is the narrowest level at which it lets all copies be together.
 */
static uint8_t contradicted_level(const struct model *m, const struct service *s,
                                  const struct yaml_node *entry, const char *value)
{
	const char *together = yaml_text(yaml_get(entry, "together"));
	const unsigned kept = level_kept_apart(m, entry, value);
	uint8_t narrowest = 0;

	if (!s->nspread && kept && !together)
		return (uint8_t)(kept - 1);
	ARRAY_EACH(rule, s->spread, s->nspread) {
		const bool allows_them = together && rule_allows(s, rule, strtoul(together, NULL, 10));

		if (rule->level < kept && !allows_them)
			narrowest = MAX(narrowest, rule->level);
	}
	return narrowest;
}

static const char *quote_setting(struct loader *l, const struct parameter *p)
{
	const char *key = shown(l, p->name), *value = joined_value(l, p);

	if (p->is_of_replica)
		return arena_printf(&l->arena, "a '%s' that doesn't follow the topology", key);
	return arena_printf(&l->arena, "'%s: %s'", key, *value ? shown(l, value) : "\"\"");
}

static struct unknown describe_contradiction(struct loader *l, const struct service_draft *draft,
                                             const struct parameter *p, uint8_t level,
                                             const char *how)
{
	struct model *m = l->builder.model;
	const char *key = shown(l, p->name);

	return (struct unknown){
		.id = arena_printf(&m->arena, "%s-anti-affinity", draft->entry.name),
		.text = arena_printf(&m->arena, "%s has %s, which lets copies share one %s",
	                         draft->entry.name, quote_setting(l, p), level_label(m, level)),
		.assumes = draft->service.nspread ? "it follows its anti-affinity rule" :
	                                        "it spreads its copies",
		.worse = "they do",
		.fix = arena_printf(&m->arena, "change '%s' in the cluster and in the file%s%s", key,
	                        how ? "; " : "", how ? how : ""),
		.interpretation = INTERPRET_SPREAD,
		.is_plausible = true,
		.contradicted_level = level,
		.service = (uint32_t)l->services.len,
		.pos = p->key,
	};
}

/* Notes the levels that a value confirms. Returns whether the topology has one of them. */
static bool confirm_levels(const struct model *m, const struct yaml_node *entry, const char *value,
                           struct awareness *ret)
{
	const char *list = yaml_text(yaml_get(entry, "confirms"));
	bool has_any = false;

	YAML_EACH(name, yaml_get(entry, "confirms_first"))
		if (!list && level_meant(m, name->text, name->len))
			list = name->text;
	if (list && !strcmp(list, "$value"))
		list = value;
	while (list && *list) {
		const unsigned level = take_listed_level(m, entry, &list);

		ret->names[level] = true;
		has_any |= level != 0;
	}
	return has_any;
}

const char *setting_that_confirms_spread(const struct system_use *u)
{
	struct model *m = u->l->builder.model;
	const struct copy_limit *assumed = copies_unconfirmed_limit(
		u->s->sem.copies.n ? &u->s->sem.copies : &u->s->usual_copies);

	if (!assumed)
		return NULL;
	YAML_EACH(entry, yaml_get(awareness_of_system(u->system), "settings")) {
		const char *example = yaml_text(yaml_get(entry, "example"));
		const char *value = example ? example : level_label(m, assumed->level);
		struct awareness confirmed = {0};

		if (fits_entry(entry, value) && confirm_levels(m, entry, value, &confirmed) &&
		    confirmed.names[assumed->level])
			return arena_printf(&m->arena, "%s: %s", yaml_first(yaml_get(entry, "keys"))->text,
			                    value);
	}
	return NULL;
}

/* Raises an assumption for a setting that only turns awareness on, and names no rack. */
static void assume_racks(struct loader *l, const struct service_draft *draft, const char *text)
{
	struct arena *arena = &l->builder.model->arena;

	vec_push(&l->unknowns,
	         (struct unknown){.id = arena_printf(arena, "%s-racks", draft->entry.name),
	                          .assumes = text,
	                          .interpretation = INTERPRET_NONE,
	                          .is_always_named = true,
	                          .service = (uint32_t)l->services.len,
	                          .pos = draft->entry.pos});
}

/* Returns whether the setting confirms or contradicts a spread. */
static bool apply_entry(struct loader *l, struct service_draft *draft,
                        const struct yaml_node *entry, const struct parameter *p)
{
	const char *value = joined_value(l, p);

	if (!fits_entry(entry, value))
		return false;
	const uint8_t level = contradicted_level(l->builder.model, &draft->service, entry, value);

	if (yaml_get(entry, "together"))
		draft->facts.groups_copies = arena_copy(&l->arena, p, sizeof(*p));
	if (level > draft->awareness.contradiction.contradicted_level)
		draft->awareness.contradiction = describe_contradiction(l, draft, p, level,
		                                                        yaml_text(yaml_get(entry, "how")));
	const bool confirms = confirm_levels(l->builder.model, entry, value, &draft->awareness);

	if (confirms && yaml_get(entry, "assumes"))
		draft->awareness.assumes = yaml_get(entry, "assumes")->text;
	return confirms || level;
}

/* Returns whether nothing else has to read the setting. */
static bool take_awareness_key(struct loader *l, struct service_draft *draft,
                               const struct system *system, const struct yaml_node *entries,
                               const struct parameter *p)
{
	bool is_listed = false, has_effect = false;

	YAML_EACH(entry, entries)
		if (is_key_of_entry(entry, p)) {
			is_listed = true;
			has_effect |= apply_entry(l, draft, entry, p);
		}
	if (!is_listed || system_has_parameter(system, p->name))
		return false;
	const struct yaml_node *effects = product_settings_find(&draft->settings, "effects", p->name);

	if (effects)
		return has_effect && !yaml_first(product_setting_meaning(effects, setting_text(p)));
	if (!has_effect)
		list_unmodeled_once(draft, p);
	return true;
}

static void apply_entries(struct loader *l, struct service_draft *draft,
                          const struct yaml_node *entries, const struct parameter *p)
{
	YAML_EACH(entry, entries)
		if (is_key_of_entry(entry, p))
			apply_entry(l, draft, entry, p);
}

void take_awareness(struct loader *l, struct service_draft *draft, const struct system *system)
{
	const struct scalar apart = draft->layer.fields[SYSTEM_COPIES_APART];
	const struct parameter policy = {.name = "copies_apart", .key = apart.pos, .value = apart};

	draft->awareness.has_provider = draft->system.text && names_cloud_provider(draft->system.text);
	if (!draft->params.len && !apart.text)
		return;
	const struct yaml_node *entries = yaml_get(awareness_of_system(system), "settings");

	apply_entries(l, draft, entries, &policy);
	VEC_KEEP(p, &draft->params, !take_awareness_key(l, draft, system, entries, p));
}

/* Returns whether results count on copies being apart at this level, or at a wider one. */
static bool relies_on_spread(const struct system_use *u, uint8_t level)
{
	const struct copy_limit *assumed = copies_unconfirmed_limit(&u->s->sem.copies);

	if (u->s->nspread)
		return u->s->sem.copies.n || u->s->usual_copies.n;
	/* these keep the unknown about their default, whose ID is in fingerprints */
	if (text_is_any_of(u->layer.fields[SYSTEM_COPIES_APART].text, "configured"))
		return false;
	return assumed && assumed->level <= level;
}

void suspect_ignored_rules(const struct system_use *u, struct service_draft *draft)
{
	const struct unknown *found = &draft->awareness.contradiction;

	if (draft->facts.groups_copies) /* again, now that the number of copies is known */
		apply_entries(u->l, draft, yaml_get(awareness_of_system(u->system), "settings"),
		              draft->facts.groups_copies);
	draft->facts.unaware = found->text;
	draft->facts.unaware_fix = found->fix;
	draft->facts.contradicts_spread = found->id && relies_on_spread(u, found->contradicted_level);
	if (draft->facts.contradicts_spread)
		vec_push(&u->l->unknowns, *found);
	else if (draft->awareness.assumes && (u->s->sem.copies.n || u->s->usual_copies.n))
		assume_racks(u->l, draft, draft->awareness.assumes);
}
