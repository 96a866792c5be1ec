/* harmful_settings - finds settings that lose writes in events which `survive` doesn't try */
#include "base/text.h"
#include "loader/system/system_p.h"

/* Returns what a section says about the value, under any name of the setting; or NULL. */
static const char *harm_of_setting(const struct service_draft *draft, const struct system *system,
                                   const char *section, const struct parameter *p)
{
	const struct parameter *target = parameter_set_by(system, &system->params, p->name);

	ARRAY_EACH(row, draft->settings.rows, draft->settings.nrows)
		YAML_EACH(key, yaml_get(*row, section))
			if (text_is_same_word(key->text, p->name) ||
			    (target && parameter_set_by(system, &system->params, key->text) == target))
				return yaml_text(product_setting_meaning(key, setting_text(p)));
	return NULL;
}

void keep_harmful_settings(struct loader *l, struct service_draft *draft,
                           const struct system *system)
{
	struct arena *arena = &l->builder.model->arena;
	VEC(struct harmful_setting) all = {0};

	VEC_EACH(p, &draft->params) {
		const char *danger = harm_of_setting(draft, system, "dangers", p);
		const char *harm = danger ? danger : harm_of_setting(draft, system, "harms", p);

		if (harm)
			vec_push(&all,
			         (struct harmful_setting){arena_strdup(arena, shown(l, name_as_written(p))),
			                                  arena_strdup(arena, shown(l, setting_text(p))), harm,
			                                  danger != NULL, p->key});
	}
	draft->service.harmful_settings = ARENA_MOVE(arena, &all, &draft->service.nharmful_settings);
}
