/* setting_values - reads the value of a product's setting, in the product's unit */
#include <string.h>

#include "base/duration.h"
#include "loader/system/system_p.h"
#include "model/assumed_setting.h"

const char *setting_text(const struct parameter *p)
{
	return p->value.text ? p->value.text : p->found ? "..." : "";
}

const char *unit_of_setting(const struct service_draft *draft, const char *name)
{
	const struct yaml_node *unit = product_settings_find(&draft->settings, "units", name);

	return unit ? unit->value->text : NULL;
}

const char *listed_machines_text(struct loader *l, const struct service_draft *draft)
{
	if (!draft->replicas.line || !draft->service.nshards)
		return ABSENT_SETTING;
	return arena_printf(&l->arena, "%u",
	                    (unsigned)count_listed_machines(&l->builder, &draft->service));
}

const char *changed_value(struct loader *l, const struct service_draft *draft,
                          const struct parameter *p, const struct yaml_node *change)
{
	const char *unit = unit_of_setting(draft, p->name), *value = setting_text(p);
	char guess[DURATION_GUESS];

	if (unit && *value && !value[strspn(value, "0123456789.")])
		value = arena_printf(&l->arena, "%s%s", value, unit);
	else if (unit && duration_guess(value, guess))
		value = guess;
	const char *spare = arena_printf(&l->arena, "%u", (unsigned)draft->named_members.spare);
	const char *text = replace_references(l, change->value->text, "spare", spare);

	text = replace_references(l, text, "machines", listed_machines_text(l, draft));
	return replace_references(l, text, "value", value);
}

const char *setting_as_line(struct loader *l, const struct parameter *p)
{
	struct strbuf line = {0};

	if (!p->tree || p->tree->kind != YAML_LIST)
		return setting_text(p);
	YAML_EACH(item, p->tree)
		sb_addf(&line, "%s%s", line.len ? ", " : "", item->kind == YAML_TEXT ? item->text : "...");
	return sb_to_arena(&line, &l->arena);
}

bool imply_parameter(struct setting_reader *r, const struct parameter *by, const char *name,
                     const char *value)
{
	const struct parameter *declared = find_parameter(&r->system->params, name);
	const struct parameter *own = find_parameter(&r->draft->params, name);

	if (own)
		return !strcmp(setting_text(own), value);
	if (declared && !(declared->is_own && declared->late))
		vec_push(&r->implied, (struct parameter){.name = name,
		                                         .key = by->key,
		                                         .value = {value, by->value.pos},
		                                         .is_set = true,
		                                         .is_implied = true});
	return true;
}
