/* setting_parameters - gives a system the parameters of its `assumes`, and inherited ones */
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/messages.h"
#include "loader/system/system_p.h"
#include "model/assumed_setting.h"

const char setting_value[] = "$value";

bool takes_any_value(const struct system_premise *p)
{
	for (uint32_t i = 0; i < p->notherwise; i++)
		if (strstr(p->otherwise[i].text, setting_value))
			return true;
	return false;
}

const char *name_set_by(const struct system *system, const char *key)
{
	const struct parameter_alias *alias = next_alias(system, key, NULL);

	return alias ? alias->parameter : key;
}

struct parameter *parameter_set_by(const struct system *s, const parameter_list *params,
                                   const char *name)
{
	const struct parameter_alias *a = next_alias(s, name, NULL);

	for (size_t i = 0; i < params->len; i++)
		if (!ascii_casecmp(params->at[i].name, name))
			return &params->at[i];
	return a ? find_parameter(params, a->parameter) : NULL;
}

/* Lists the values of a setting, unless there are patterns or any value is valid. */
static void list_choices(struct loader *l, const struct system_premise *premise,
                         struct parameter *p)
{
	CLEANUP(vec_release) VEC(struct choice) all = {0};
	bool plain = !takes_any_value(premise) && premise->other.n;

	for (uint32_t i = 0; i < premise->expect.n + premise->other.n; i++) {
		const char *value = i < premise->expect.n ? premise->expect.at[i]
		                                          : premise->other.at[i - premise->expect.n];

		plain &= !strpbrk(value, "*?[$");
		if (strcmp(value, ABSENT_SETTING) != 0)
			vec_push(&all, (struct choice){value, value});
	}
	p->choices = plain ? ARENA_COPY(&l->arena, &all) : NULL;
	p->nchoices = plain ? (uint32_t)all.len : 0;
}

void declare_setting(struct loader *l, struct system *s,
                     const struct system_premise *premise)
{
	const char *name = premise->settings.at[0];
	const struct parameter_alias *a = next_alias(s, name, NULL);
	struct parameter *p = parameter_set_by(s, &s->params, name);
	bool is_new = a && !find_parameter(&s->params, a->parameter);

	if (p && !p->premise && !premise->notherwise)
		return; /* its value has a meaning of its own */
	if (a && (is_new || (p && p->premise)))
		name = a->parameter;
	p = find_parameter(&s->params, name);
	if (!p && s->params.len == MAX_PARAMETERS) {
		error_at(l, BAD_PARAMETER, s->pos, MSG_TOO_MANY_PARAMETERS, MAX_PARAMETERS);
		return;
	}
	if (!p) {
		vec_push(&s->params, (struct parameter){.name = name, .about = premise->text.text,
		                                        .key = premise->text.pos, .late = true});
		p = &s->params.at[s->params.len - 1];
	}
	p->premise = premise;
	p->value = (struct scalar){premise->expect.at[0], premise->text.pos};
	if (premise->unit)
		p->unit = premise->unit;
	else if (a && a->unit)
		p->unit = a->unit;
	list_choices(l, premise, p);
	for (uint32_t i = 1; i < premise->settings.n; i++)
		if (!next_alias(s, premise->settings.at[i], NULL))
			vec_push(&s->aliases, (struct parameter_alias){
				.name = premise->settings.at[i], .parameter = name, .value = setting_value});
}

/* A system that only sets a new default keeps the other properties of the inherited parameter. */
static void inherit_properties(const struct system *s, struct parameter *own,
                               const struct parameter *inherited)
{
	const char *was = inherited->value.text;
	bool differs = own->value.text && (!was || strcmp(own->value.text, was) != 0);

	if (!own->nchoices) {
		own->choices = inherited->choices;
		own->nchoices = inherited->nchoices;
		own->versions = inherited->versions;
	}
	if (!own->minimum)
		own->minimum = inherited->minimum;
	if (!own->maximum)
		own->maximum = inherited->maximum;
	if (!own->unit)
		own->unit = inherited->unit;
	own->late = inherited->late;
	own->is_own |= inherited->is_own;
	own->premise = inherited->premise;
	own->redefined = inherited->redefined || (s->pos.line && differs);
}

void inherit_parameter(struct loader *l, struct system *s, const struct parameter *p)
{
	struct parameter *own = find_parameter(&s->params, p->name);

	if (own)
		inherit_properties(s, own, p);
	else if (s->params.len == MAX_PARAMETERS)
		error_at(l, BAD_PARAMETER, s->pos, MSG_TOO_MANY_PARAMETERS, MAX_PARAMETERS);
	else
		vec_push(&s->params, *p);
}
