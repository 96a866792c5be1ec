/*
 * assumed_settings - what other values of settings in `assumes` change, and what a service assumes
 */
#include <inttypes.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/messages.h"
#include "loader/system/system_p.h"
#include "model/assumed_setting.h"

static const char other_system[] = "system"; /* in `else`: the service has another system */

/* ---- premises ---- */

struct unknown system_unknown(struct loader *l, const struct system *system, uint32_t service,
                              const char *topic)
{
	return (struct unknown){
		.id = arena_printf(&l->builder.model->arena, "%s-%s", system->name, topic),
		.service = service,
	};
}

static bool is_one_of(const struct text_array *patterns, const char *value, const char *unit)
{
	for (uint32_t i = 0; i < patterns->n; i++)
		if (strcmp(patterns->at[i], ABSENT_SETTING) != 0 &&
		    setting_value_fits(patterns->at[i], value, unit))
			return true;
	return false;
}

/* Returns whether a value of the parameter has the consequences in `else`. */
static bool has_consequences(const struct parameter *p)
{
	const struct system_premise *premise = p->premise;

	if (!strcmp(p->value.text, premise->expect.at[0]))
		return false; /* the default, even if a pattern in `other` fits it */
	return takes_any_value(premise) ? !is_one_of(&premise->expect, p->value.text, p->unit) :
	                                  is_one_of(&premise->other, p->value.text, p->unit);
}

static const char *system_otherwise(const struct system_premise *p)
{
	for (uint32_t i = 0; i < p->notherwise; i++)
		if (!strcmp(p->otherwise[i].name, other_system))
			return p->otherwise[i].text;
	return NULL;
}

/* ---- what other values change ---- */

static void remove_parameter(parameter_list *own, size_t at)
{
	memmove(&own->at[at], &own->at[at + 1], (own->len - at - 1) * sizeof(*own->at));
	own->len--;
}

/* Returns the system that the service has instead because of one of its own parameters, or NULL. */
static const char *replaced_by(const struct system *s, parameter_list *own)
{
	for (size_t i = 0; i < own->len; i++) {
		const struct parameter *set = parameter_set_by(s, &s->params, own->at[i].name);
		const char *other = set && set->premise ? system_otherwise(set->premise) : NULL;

		if (!other || !own->at[i].value.text)
			continue;
		struct parameter p = *set;
		p.value = own->at[i].value;
		if (!has_consequences(&p))
			continue;
		remove_parameter(own, i);
		return other;
	}
	return NULL;
}

/* Returns `other` with the fields and parameters that the file sets in `s`. */
static struct system *with_own_fields(struct loader *l, const struct system *s,
                                      struct system *other)
{
	if (!s->pos.line)
		return other;
	struct system *both = arena_copy(&l->arena, other, sizeof(*other));
	CLEANUP(vec_release) parameter_list params = {0};
	struct layer own = s->layer;

	/* what is inherited from a built-in system has no position */
	for (size_t i = 0; i < COUNT_OF(own.fallback); i++)
		own.has_fallback &= !own.fallback[i].text || own.fallback[i].pos.line;
	for (size_t i = 0; i < COUNT_OF(own.all); i++)
		if (!own.all[i].pos.line)
			own.all[i].text = NULL;
	override_layer(&both->layer, &own);
	VEC_EACH(p, &other->params) {
		const struct parameter *set = find_parameter(&s->params, p->name);

		vec_push(&params, set && (set->redefined || set->is_own) ? *set : *p);
	}
	VEC_EACH(p, &s->params)
		if (p->is_own && !find_parameter(&params, p->name))
			vec_push(&params, *p);
	both->params = (parameter_list){.at = ARENA_COPY(&l->arena, &params), .len = params.len};
	both->pos = s->pos;
	return both;
}

struct system *system_with_settings(struct loader *l, struct system *s, parameter_list *own,
                                    struct src_pos pos)
{
	const char *name;

	while ((name = replaced_by(s, own))) {
		struct system *other = find_system(l, name, pos);

		if (!other)
			return s;
		other = with_own_fields(l, s, other);
		for (size_t i = own->len; i-- > 0;)
			if (parameter_set_by(s, &s->params, own->at[i].name) &&
			    !parameter_set_by(other, &other->params, own->at[i].name))
				remove_parameter(own, i);
		s = other;
	}
	return s;
}

const char *text_with_values(struct loader *l, const parameter_list *params,
                        const struct role_counts *counts, const char *text)
{
	struct scalar s = expand_setting(l, params, (struct scalar){text, {0}});
	CLEANUP(sb_release) struct strbuf sb = {0};
	const char *why;

	if (!s.text || !sb_add_formulas(&sb, s.text, counts, &l->arena, &why))
		return text;
	return arena_strdup(&l->builder.model->arena, sb_text(&sb));
}

/* The same as is_one_of() with the expected values of a setting, which can have formulas. */
static bool is_expected_value(struct loader *l, const parameter_list *params,
                              const struct system_premise *premise, const struct parameter *p)
{
	for (uint32_t i = 0; i < premise->expect.n; i++) {
		const char *pattern = premise->expect.at[i];
		const char *text = strchr(pattern, '$') ? text_with_values(l, params, NULL, pattern) :
		                                          pattern;

		/* a formula about replicas has no value yet, so it may be the same */
		if (strstr(text, "$(") || is_one_of(&(struct text_array){&text, 1}, p->value.text, p->unit))
			return true;
	}
	return false;
}

/* Returns "ANY 1 (...)" for the pattern "ANY $($copies - 1) (*". */
static const char *as_example(struct loader *l, const parameter_list *params, const char *pattern)
{
	const char *text = text_with_values(l, params, NULL, pattern), *list = strstr(text, "(*");

	return list ? arena_printf(&l->arena, "%.*s(...)", (int)(list - text), text) : text;
}

static void report_value(struct loader *l, const parameter_list *params, const struct parameter *p)
{
	CLEANUP(sb_release) struct strbuf all = {0};

	for (uint32_t i = 0; i < p->premise->expect.n; i++)
		if (strcmp(p->premise->expect.at[i], ABSENT_SETTING) != 0)
			sb_addf(&all, "%s%s", all.len ? ", " : "",
			        as_example(l, params, p->premise->expect.at[i]));
	for (uint32_t i = 0; i < p->premise->other.n; i++)
		sb_addf(&all, ", %s", *p->premise->other.at[i] ? p->premise->other.at[i] : "''");
	struct diag *d = error_at(l, BAD_CHOICE, p->value.pos, MSG_BAD_CHOICE, shown(l, p->value.text),
	                          shown(l, p->written));
	add_hint(l, d, "possible are: %s", shown(l, sb_text(&all)));
}

static void apply_consequence(struct loader *l, parameter_list *params, struct layer *layer,
                              const struct parameter *by, const struct choice *c)
{
	const char *text = c->text, *own = by->value.text, *why;
	duration d, plain;

	if (!strcmp(text, setting_value) && !duration_parse(own, &plain, &why) &&
	    setting_read_duration(own, by->unit, &d))
		own = arena_printf(&l->arena, "%" PRId64 "us", d);
	struct scalar value = {TEXT(&l->arena, sb_add_replaced, text, setting_value, own),
	                       by->value.pos};
	for (int i = 0; i <= SYSTEM_REPAIR; i++)
		if (!strcmp(c->name, system_field_names[i])) {
			layer->fields[i] = value;
			return;
		}
	struct parameter *p = find_parameter(params, c->name);
	if (!p && strcmp(c->name, other_system) != 0)
		error_at(l, UNKNOWN_PARAMETER, by->premise->text.pos, MSG_ELSE_KEY, shown(l, c->name));
	else if (p && !p->is_set)
		p->value = value;
}

void apply_settings(struct loader *l, parameter_list *params, struct layer *layer)
{
	VEC_EACH(p, params) {
		const struct system_premise *premise = p->premise;

		if (!premise || p->is_translated || p->value.text == premise->expect.at[0])
			continue;
		if (has_consequences(p))
			for (uint32_t k = 0; k < premise->notherwise; k++)
				apply_consequence(l, params, layer, p, &premise->otherwise[k]);
		else if (p->is_set && !p->nchoices && !takes_any_value(premise) && premise->other.n &&
		         !is_expected_value(l, params, premise, p)) report_value(l, params, p);
	}
}

/* ---- values without an effect ---- */

/* Marks the parameters in a text, and those in their values. */
static void mark_used(parameter_list *params, const char *text)
{
	for (const char *at = text ? strchr(text, '$') : NULL; at; at = strchr(at + 1, '$')) {
		size_t len = parameter_name_length(at + 1);

		for (size_t i = 0; i < params->len && len; i++) {
			struct parameter *p = &params->at[i];

			if (p->used || strncmp(p->name, at + 1, len) != 0 || p->name[len])
				continue;
			p->used = true;
			mark_used(params, p->value.text);
			for (uint32_t k = 0; k < p->nchoices; k++)
				mark_used(params, p->choices[k].text);
		}
	}
}

static void mark_used_in_layer(parameter_list *params, const struct layer *layer)
{
	for (size_t i = 0; i < COUNT_OF(layer->all); i++)
		mark_used(params, layer->all[i].text);
}

static void mark_used_in_conditions(parameter_list *params, const struct system_premise *premise)
{
	ARRAY_EACH(condition, premise->conditions, premise->notherwise ? premise->nconditions : 0) {
		struct parameter *p = find_parameter(params, condition->name);

		if (p)
			p->used = true;
	}
}

void find_used_parameters(const struct system *s, const struct layer *own, parameter_list *params)
{
	mark_used_in_layer(params, &s->layer);
	mark_used_in_layer(params, own);
	mark_used(params, s->replica_system.text);
	mark_used(params, s->replica_level.text);
	for (uint32_t i = 0, first; i < s->nrole_names; i++) {
		/* the first one of a word hides those that are inherited */
		for (first = 0; strcmp(s->role_names[first].word, s->role_names[i].word) != 0;)
			first++;
		mark_used(params, s->role_names[first].role.text);
	}
	ARRAY_EACH(premise, s->assumes, s->nassumes)
		mark_used_in_conditions(params, premise);
	VEC_EACH(p, params) {
		p->used |= p->premise && p->premise->notherwise;
		for (uint32_t k = 0; p->premise && k < p->premise->notherwise; k++)
			mark_used(params, p->premise->otherwise[k].text);
	}
	/* a system without it declares it with a plain text */
	const struct parameter *declared = find_parameter(&s->params, REPLICATION_FACTOR);
	struct parameter *factor = find_parameter(params, REPLICATION_FACTOR);
	if (factor)
		factor->used |= !declared || formula_is_in_text(declared->value.text);
	if (declared)
		mark_used(params, declared->value.text);
}

/*
 * Returns whether a key of the service only sets parameters that the system inherits, but doesn't
 * use, to other values than their defaults. Settings in `assumes` are reported as such.
 */
static bool is_unknown_setting(const struct system *s, const parameter_list *params,
                               const struct parameter *own)
{
	bool differs = false;

	VEC_EACH(p, params) {
		const struct parameter *usual = find_parameter(&s->params, p->name);
		bool listed = s->nassumes && p->premise >= s->assumes &&
		              p->premise < s->assumes + s->nassumes;

		if (!p->is_set || p->written != name_as_written(own))
			continue;
		if (p->used || listed || !usual || !usual->value.text)
			return false;
		differs |= !setting_value_fits(usual->value.text, p->value.text, p->unit);
	}
	return differs;
}

/* ---- settings of a service ---- */

static const char *const *copy_texts(struct arena *arena, const struct text_array *texts)
{
	const char **all = arena_alloc(arena, (texts->n + 1ul) * sizeof *all);

	for (uint32_t i = 0; i < texts->n; i++)
		all[i] = arena_strdup(arena, texts->at[i]);
	return all;
}

/* Returns the value that the service gives to a setting, or NULL. */
static const struct parameter *own_value(const struct system *system, const parameter_list *own,
                                         const struct system_premise *p)
{
	for (uint32_t i = 0; i < p->settings.n; i++) {
		const struct parameter *target = parameter_set_by(system, &system->params,
		                                                  p->settings.at[i]);

		for (size_t k = 0; k < own->len; k++)
			if (!ascii_casecmp(own->at[k].name, p->settings.at[i]) ||
			    (target && parameter_set_by(system, &system->params, own->at[k].name) == target))
				return &own->at[k];
	}
	return NULL;
}

static void ignore_value(struct arena *arena, struct assumed_setting *a, const struct parameter *p)
{
	a->ignored = arena_strdup(arena, p->value.text ? p->value.text : "");
	a->ignored_pos = p->value.pos;
	a->set_by = arena_strdup(arena, p->name);
}

/* Returns whether the service sets a field that another value of the setting would change. */
static bool is_answered_by_field(const struct system_premise *p, const struct layer *fields)
{
	for (uint32_t k = 0; k < p->notherwise; k++)
		for (int i = 0; i <= SYSTEM_REPAIR; i++)
			if (fields->fields[i].text && !strcmp(p->otherwise[k].name, system_field_names[i]))
				return true;
	return false;
}

/* A service whose assumed settings are collected. */
struct settings_search {
	struct loader *l;
	struct arena *arena; /* of the model */
	const struct system *system;
	const parameter_list *own, *params;
	const struct layer *fields;
	struct role_counts counts; /* of its first shard */
};

/* A setting in `assumes`, and how the file sets it. */
struct setting_use {
	const struct system_premise *premise;
	const struct parameter *target;      /* the parameter of the system that it sets */
	const struct parameter_alias *alias; /* for its first name, or NULL */
	const struct parameter *set;         /* has the value of the file, or is NULL */
};

/* Returns false if the premise is no setting, or if the file answers it in another way. */
static bool find_setting_use(const struct settings_search *x, const struct system_premise *p,
                             struct setting_use *ret)
{
	if (!p->settings.n)
		return false;
	const char *name = p->settings.at[0];
	const struct parameter *set = own_value(x->system, x->own, p);
	const struct parameter *target = parameter_set_by(x->system, &x->system->params, name);
	const struct parameter_alias *alias = next_alias(x->system, name, NULL);

	if (!target || (p->notherwise && target->premise != p))
		return false; /* a parameter of the file has this name */
	if (!set && is_answered_by_field(p, x->fields))
		return false;
	bool has_other_default =
		target->redefined || (target->premise == p && target->value.text != p->expect.at[0]);
	if (!set && has_other_default)
		set = target; /* a system of the file sets it */
	if (set && alias && !ascii_casecmp(set->name, target->name) &&
	    strcmp(alias->value, setting_value) != 0)
		return false; /* the file sets another number, such as one more */
	*ret = (struct setting_use){.premise = p, .target = target, .alias = alias, .set = set};
	return true;
}

/* Expects the values that the system assumes. */
static void expect_usual_values(const struct settings_search *x, const struct system_premise *p,
                                struct assumed_setting *a)
{
	const char **expect = arena_alloc(x->arena, (p->expect.n + 1ul) * sizeof(*expect));

	for (uint32_t i = 0; i < p->expect.n; i++)
		expect[i] = text_with_values(x->l, x->params, &x->counts, p->expect.at[i]);
	a->expect = expect;
	a->nexpect = p->expect.n;
}

/* Expects the value that the file sets. */
static void expect_own_value(struct arena *arena, const struct parameter *set,
                             struct assumed_setting *a)
{
	const char *value = set->value.text ? set->value.text : "";

	a->expect = copy_texts(arena, &(struct text_array){.at = &value, .n = 1});
	a->nexpect = 1;
	a->pos = set->value.pos;
	a->set_by = arena_strdup(arena, set->name);
}

static const struct assumed_setting *describe_setting(const struct settings_search *x,
                                                      const struct setting_use *use)
{
	const struct system_premise *p = use->premise;
	const struct parameter *is = find_parameter(x->params, use->target->name);
	const char *unit = use->alias && use->alias->unit ? use->alias->unit : use->target->unit;
	bool fixed = is && !is->used;
	bool ignored = fixed && use->set && !is_unknown_setting(x->system, x->params, use->set) &&
	               !is_expected_value(x->l, x->params, p, is);
	struct assumed_setting *a = arena_alloc(x->arena, sizeof(*a));

	*a = (struct assumed_setting){
		.names = copy_texts(x->arena, &p->settings),
		.nnames = p->settings.n,
		.run = arena_strdup(x->arena, p->run.text),
		.unit = arena_strdup_or_null(x->arena, unit),
		.effect = arena_strdup_or_null(x->arena, p->effect.text),
		.other = p->other.n ? text_with_values(x->l, x->params, &x->counts, p->other.at[0]) : NULL,
		.limits_reads = p->notherwise == 1 && !strcmp(p->otherwise->name, "read"),
		.fixed = fixed,
	};
	if (ignored)
		ignore_value(x->arena, a, use->set);
	if (use->set && !ignored)
		expect_own_value(x->arena, use->set, a);
	else
		expect_usual_values(x, p, a);
	return a;
}

static void add_setting_unknown(struct loader *l, const struct system *system,
                                const struct assumed_setting *a, const char *text)
{
	struct unknown d = system_unknown(l, system, (uint32_t)l->services.len, a->names[0]);

	d.interpretation = INTERPRET_VALUE;
	d.assumes = text;
	d.value.setting = a;
	vec_push(&l->unknowns, d);
}

struct assumed_setting *add_unused_setting(struct loader *l, const struct system *system,
                                           const struct parameter *set, const char *remark)
{
	struct arena *arena = &l->builder.model->arena;
	struct assumed_setting *a = arena_alloc(arena, sizeof(*a));

	a->names = copy_texts(arena, &(struct text_array){.at = &set->name, .n = 1});
	a->nnames = 1;
	a->fixed = true;
	a->effect = remark;
	ignore_value(arena, a, set);
	add_setting_unknown(l, system, a, "");
	return a;
}

/* A setting can select another system. The texts of the written one still need its parameters. */
static parameter_list with_parameters_of(const struct system *written, const parameter_list *used)
{
	parameter_list all = {0};

	vec_append_all(&all, used);
	VEC_EACH(p, &written->params)
		if (!find_parameter(used, p->name))
			vec_push(&all, *p);
	return all;
}

void add_assumed_settings(struct loader *l, const struct system *system, const parameter_list *own,
                          const parameter_list *params, const struct layer *fields,
                          struct service *s)
{
	CLEANUP(vec_release) parameter_list all = with_parameters_of(system, params);
	const struct settings_search x = {
		.l = l, .arena = &l->builder.model->arena, .system = system, .own = own, .params = &all,
		.fields = fields, .counts = count_first_shard(&l->builder, s),
	};

	ARRAY_EACH(p, system->assumes, system->nassumes) {
		struct setting_use use;

		if (!find_setting_use(&x, p, &use))
			continue;
		const struct assumed_setting *a = describe_setting(&x, &use);
		add_setting_unknown(l, system, a, text_with_values(l, &all, &x.counts, p->text.text));
	}
	VEC_EACH(set, own)
		if (!set->is_implied && is_unknown_setting(system, params, set))
			add_unused_setting(l, system, set, NULL);
}
