/*
 * product_defaults - gives a system the rule by which a product writes to disk
 *
 * Redis persists its data in the same way alone, with sentinels and in a cluster. One system has
 * the rule, and the others name it in `flush_like`. A name such as "redis" stands for a pattern
 * such as primary-backup, so it has that key in settings.yaml.
 */
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"

/* ---- the parts of a system that decide `flush` ---- */

static bool decides_flush(const struct system *from, const char *key)
{
	return !strcmp(key, system_field_names[SYSTEM_FLUSH]) ||
	       refers_to_parameter(&from->params, from->layer.fields[SYSTEM_FLUSH].text, key);
}

static bool is_about_flush(const struct system *from, const struct system_premise *p)
{
	if (!p->settings.n)
		return false;
	const struct parameter *set = parameter_set_by(from, &from->params, p->settings.at[0]);

	ARRAY_EACH(change, p->otherwise, p->notherwise)
		if (decides_flush(from, change->name))
			return true;
	return set && decides_flush(from, set->name);
}

/* Appends to a copy of `assumes`, which other systems may share. */
static void add_premise(struct loader *l, struct system *s, const struct system_premise *premise)
{
	struct system_premise *all = arena_alloc(&l->arena, (s->nassumes + 1ul) * sizeof(*all));

	for (uint32_t i = 0; i < s->nassumes; i++) {
		all[i] = s->assumes[i];
		VEC_EACH(p, &s->params)
			if (p->premise == &s->assumes[i])
				p->premise = &all[i];
	}
	all[s->nassumes] = *premise;
	s->assumes = all;
	declare_setting(l, s, &all[s->nassumes++]);
}

void borrow_flush(struct loader *l, struct system *s, const struct system *from)
{
	if (!s->layer.fields[SYSTEM_FLUSH].pos.line)
		s->layer.fields[SYSTEM_FLUSH] = from->layer.fields[SYSTEM_FLUSH];
	VEC_EACH(p, &from->params)
		if (decides_flush(from, p->name))
			inherit_parameter(l, s, p);
	VEC_EACH(alias, &from->aliases)
		if (decides_flush(from, alias->parameter) && !next_alias(s, alias->name, NULL))
			vec_push(&s->aliases, *alias);
	ARRAY_EACH(premise, from->assumes, from->nassumes)
		if (is_about_flush(from, premise))
			add_premise(l, s, premise);
}

/* ---- names of products that stand for a pattern ---- */

/* The pattern's commands are for another product, so its settings are no longer assumed. */
static struct system *copy_without_settings(struct loader *l, const struct system *pattern)
{
	struct system *s = arena_copy(&l->arena, pattern, sizeof(*pattern));
	VEC(struct system_premise) kept = {0};

	s->params = (parameter_list){0};
	vec_append_all(&s->params, &pattern->params);
	s->aliases = (alias_list){0};
	vec_append_all(&s->aliases, &pattern->aliases);
	ARRAY_EACH(premise, pattern->assumes, pattern->nassumes)
		if (!premise->settings.n)
			vec_push(&kept, *premise);
	s->assumes = ARENA_MOVE(&l->arena, &kept, &s->nassumes);
	return s;
}

struct system *adapt_pattern(struct loader *l, const struct system *pattern,
                             const struct yaml_node *defaults)
{
	struct system *s = copy_without_settings(l, pattern);

	s->product_defaults = defaults;
	YAML_EACH(key, defaults)
		if (yaml_is(key, "flush_like"))
			s->flush_like.text = key->value->text;
		else if (yaml_is(key, "zones"))
			s->zones.text = key->value->text;
		else
			s->layer.fields[system_field_named(key->text)].text = key->value->text;
	return s;
}

const struct yaml_node *find_product_defaults(const struct system *system, const char *name)
{
	if (system->pos.line || text_is_same_word(name, system->name))
		return NULL;
	const struct product_settings rows = product_settings_of(listed_name_of(name), NULL);
	const struct yaml_node *pattern = product_settings_find(&rows, "patterns", system->name);

	return pattern ? pattern->value : NULL;
}
