/* service_like - `like` on a service: the system that it works like, whatever `system` calls it */

#include "base/messages.h"
#include "loader/system/system_p.h"
#include "systems/patterns.h"

/* Returns whether `like` would replace a model that the name in `system` has already. */
static bool has_own_model(struct loader *l, const char *name)
{
	return is_system_name(l, name) && (is_own_system(l, name) || !is_product_without_model(name));
}

static void report_like_beside_model(struct loader *l, const struct service_draft *draft)
{
	const char *name = shown(l, draft->system.text);
	struct diag *d = error_at(l, CLASHING_KEYS, draft->like.pos, MSG_LIKE_BESIDE_MODEL, name);

	add_hint(l, d, "remove 'like'");
	d->alternative = "if it is another product, give it another name in 'system'";
}

/* Gives the key to a system of the file that has a parameter with this name. */
static bool set_like_as_parameter(struct loader *l, struct service_draft *draft)
{
	const char *name = draft->system.text;
	const struct system *own = is_own_system(l, name) ? find_system(l, name, draft->system.pos) :
	                                                    NULL;

	if (!own || !find_parameter(&own->params, "like"))
		return false;
	vec_push(&draft->params,
	         (struct parameter){
				 .name = "like", .key = draft->like.pos, .value = draft->like, .is_set = true});
	return true;
}

void take_like(struct loader *l, struct service_draft *draft)
{
	if (!draft->like.text)
		return;
	if (draft->system.text && has_own_model(l, draft->system.text)) {
		if (!set_like_as_parameter(l, draft))
			report_like_beside_model(l, draft);
		draft->like.text = NULL;
		return;
	}
	if (draft->system.text && is_system_name(l, draft->system.text))
		keep_values_of_known_product(l, draft);
	draft->label = draft->system.text;
	draft->system = draft->like;
	draft->service.like = arena_strdup(&l->builder.model->arena, shown(l, draft->like.text));
}

/* ---- settings that the pattern would hide ---- */

/* Returns whether a value of a setting changes fields of a system, or may do so. */
static bool changes_fields(const struct yaml_node *changes)
{
	YAML_EACH(change, changes)
		if (change->value && system_field_named(change->text) >= 0)
			return true;
	return is_setting_doubt(changes);
}

/* Returns what a setting changes in the first row without conditions that has it, or NULL. */
static const struct yaml_node *find_changes(const struct service_draft *draft,
                                            const struct product_settings *rows,
                                            const struct parameter *p)
{
	const struct yaml_node *same = product_settings_find(rows, "same", p->name);

	ARRAY_EACH(row, rows->rows, rows->nrows) {
		const struct product_settings one = {.rows = {*row}, .nrows = 1};
		const struct yaml_node *setting = product_settings_find(&one, "effects",
		                                                        same ? same->value->text : p->name);

		if (!setting || yaml_get(*row, "with"))
			continue;
		const struct yaml_node *changes = changes_of_setting(draft, setting, p);

		if (yaml_get(changes, "doubt"))
			return yaml_get(changes, "doubt");
		return changes_fields(changes) ? changes : NULL;
	}
	return NULL;
}

/* Returns what a setting changes in the product, or in a system that shares a row with it. */
static const struct yaml_node *find_changes_in_models(const struct service_draft *draft,
                                                      const struct parameter *p)
{
	const struct product_settings named = product_settings_of(draft->label, NULL);

	ARRAY_EACH(row, named.rows, named.nrows)
		YAML_EACH(name, yaml_get(*row, "systems")) {
			const struct product_settings own = product_settings_of(NULL,
			                                                        builtin_system(name->text));
			const struct yaml_node *changes = find_changes(draft, &own, p);

			if (changes)
				return changes;
		}
	return find_changes(draft, &named, p);
}

/* Returns whether the setting has become an unknown. */
static bool suspect_if_hidden(struct service_draft *draft, const struct parameter *p)
{
	if (!p->value.text || find_changes(draft, &draft->settings, p))
		return false;
	const struct yaml_node *changes = find_changes_in_models(draft, p);

	if (changes)
		suspect_modeled_setting(draft, p, changes);
	return changes;
}

void suspect_settings_behind_like(struct service_draft *draft, const struct system *pattern)
{
	VEC_KEEP(p, &draft->params,
	         !suspect_if_hidden(draft, p) || system_has_parameter(pattern, p->name));
}

void name_product(struct loader *l, struct service_draft *draft)
{
	const char *name = draft->like.text ? draft->label : draft->system.text;

	if (name && (draft->like.text || (!is_own_system(l, name) && is_product_without_model(name))))
		draft->service.product = arena_strdup(&l->builder.model->arena, shown(l, name));
}
