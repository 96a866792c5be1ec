/* parameters - sets the parameters of a system to the values of a service */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/messages.h"
#include "base/text.h"
#include "loader/settings.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

static struct parameter *find_in_any_case(const parameter_list *params, const char *name)
{
	struct parameter *p = find_parameter(params, name);

	for (size_t i = 0; i < params->len && !p; i++)
		if (!ascii_casecmp(params->at[i].name, name))
			p = &params->at[i];
	return p;
}

const struct parameter_alias *next_alias(const struct system *system, const char *name,
                                         const struct parameter_alias *last)
{
	size_t i = last ? (size_t)(last - system->aliases.at) + 1 : 0;
	bool known = false;

	VEC_EACH(alias, &system->aliases)
		known |= !ascii_casecmp(alias->name, name);
	for (; i < system->aliases.len; i++) {
		const char *alias = system->aliases.at[i].name;

		if (known ? !ascii_casecmp(alias, name) : text_is_same_word(alias, name))
			return &system->aliases.at[i];
	}
	return NULL;
}

/* ---- values ---- */

/* Returns the unit of plain numbers: the documented one, or that of names such as flush.ms. */
static const char *unit_of(const char *name, const char *unit)
{
	if (unit)
		return unit;
	return key_ends_with(name, "_ms") || key_ends_with(name, ".ms") ? "ms" : NULL;
}

static const char *with_unit(struct loader *l, const char *text, const char *unit)
{
	return unit && is_whole_number(text) ? arena_printf(&l->arena, "%s%s", text, unit) : text;
}

/* Returns the value of an alias for its parameter, with "$value" replaced by that in the file. */
static const char *alias_value(struct loader *l, const struct parameter_alias *a,
                               const char *written)
{
	CLEANUP(sb_release) struct strbuf sb = {0}, number = {0};
	const char *why;
	size_t prefix = a->prefix ? strlen(a->prefix) : 0;

	if (prefix && !ascii_ncasecmp(written, a->prefix, prefix))
		written += prefix;
	sb_add_replaced(&sb, a->value, "$value", written);
	if (formula_is_in_text(sb_text(&sb)) && is_whole_number(written) &&
	    sb_add_formulas(&number, sb_text(&sb), NULL, &l->arena, &why))
		return arena_strdup(&l->arena, sb_text(&number));
	return with_unit(l, arena_strdup(&l->arena, sb_text(&sb)), unit_of(a->name, a->unit));
}

static void set_parameter(struct loader *l, struct parameter *p, const struct parameter *own,
                          const char *text)
{
	if (p->is_set) {
		struct diag *d = error_at(l, CLASHING_KEYS, own->key, MSG_PARAMETER_SET_TWICE,
		                          shown(l, name_as_written(own)), shown(l, p->written));
		load_error_also(d, p->key, "the other one");
		return;
	}
	p->value = (struct scalar){text, own->value.pos};
	p->key = own->key;
	p->written = name_as_written(own);
	p->is_set = true;
	p->is_translated = own->is_translated;
}

bool system_has_parameter(const struct system *system, const char *name)
{
	return find_in_any_case(&system->params, name) || next_alias(system, name, NULL);
}

static void set_service_parameter(struct loader *l, parameter_list *params,
                                  const struct parameter *own, const struct system *system,
                                  const struct product_settings *settings)
{
	struct parameter *p = find_in_any_case(params, own->name);
	const struct parameter_alias *a = p ? NULL : next_alias(system, own->name, NULL);

	if (!p && !a) {
		report_no_parameter(l, own, system, settings);
	} else if (!own->value.text) {
		const char *name = shown(l, own->name);

		if (own->found)
			error_at(l, WRONG_TYPE, own->value.pos, MSG_PARAMETER_NOT_TEXT, name, own->found);
		else
			error_at(l, WRONG_TYPE, own->value.pos, "parameter '%s' has no value", name);
	} else if (p) {
		set_parameter(l, p, own, with_unit(l, own->value.text, unit_of(p->name, p->unit)));
	}
	for (; a && own->value.text; a = next_alias(system, own->name, a)) {
		p = find_parameter(params, a->parameter);
		if (p)
			set_parameter(l, p, own, alias_value(l, a, own->value.text));
	}
}

parameter_list set_parameters(struct loader *l, const parameter_list *own,
                              const struct system *system, const struct product_settings *settings,
                              struct service *s)
{
	parameter_list params = {0};

	vec_append_all(&params, &system->params);
	if (!find_parameter(&params, REPLICATION_FACTOR))
		vec_push(&params, (struct parameter){.name = REPLICATION_FACTOR, .about = "",
		                                     .value = {.text = "replicas"}});
	for (size_t i = 0; i < own->len; i++)
		set_service_parameter(l, &params, &own->at[i], system, settings);
	take_defaults_from_topology(l, system, &params, s);
	return params;
}

/* ---- minimum and maximum values ---- */

bool has_bounds(const parameter_list *params)
{
	for (size_t i = 0; i < params->len; i++)
		if (params->at[i].is_set && (params->at[i].minimum || params->at[i].maximum))
			return true;
	return false;
}

/* Evaluates a text as a number. Returns false if it is invalid, which is reported elsewhere. */
static bool evaluate_number(struct loader *l, const parameter_list *params, const char *text,
                            const struct role_counts *counts, int64_t *ret)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	struct scalar s = expand_setting(l, params, (struct scalar){text, {0}});
	const char *why;

	if (!s.text)
		return false;
	const char *formula = arena_printf(&l->arena, "$(%s)", s.text);
	if (!sb_add_formulas(&sb, formula, counts, &l->arena, &why))
		return false;
	*ret = strtoll(sb_text(&sb), NULL, 10);
	return true;
}

/* A minimum or a maximum: its text, its value, and "least" or "most". */
struct bound { const char *text; int64_t value; const char *word; };

static void report_beyond_bound(struct loader *l, const struct parameter *p, int64_t value,
                                struct bound bound)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (strcmp(p->written, p->name) != 0)
		sb_addf(&sb, "with '%s', ", p->written);
	sb_addf(&sb, "'%s' is %lld, but must be at %s %lld", p->name, (long long)value, bound.word,
	        (long long)bound.value);
	if (*bound.text == '$' && bound.text[1] != '(')
		sb_addf(&sb, " ('%s')", bound.text + 1);
	struct diag *d = error_at(l, BAD_NUMBER, p->value.pos, "%s", sb_text(&sb));
	if (formula_is_in_text(bound.text))
		add_hint(l, d, "this limit depends on the replicas and on other parameters; "
		         "'faultline systems NAME' explains it");
}

/* Reports an erasure code with more fragments than replicas. Returns false if it is none. */
static bool report_missing_fragments(struct loader *l, const parameter_list *params,
                                     const struct role_counts *counts)
{
	const struct parameter *k = find_parameter(params, "k"), *m = find_parameter(params, "m");
	int64_t data, parity, most;

	if (!k || !m || !k->is_set || !m->is_set || !m->maximum || l->lacks_replicas)
		return false;
	if (!evaluate_number(l, params, k->value.text, counts, &data) ||
	    !evaluate_number(l, params, m->value.text, counts, &parity) ||
	    !evaluate_number(l, params, m->maximum, counts, &most))
		return false;
	if (parity <= most || data < 1 || MAX(data, parity) > MAX_REPLICAS ||
	    data + parity <= counts->of[ROLE_VOTER])
		return false;
	const char *message = arena_printf(
		&l->arena, "'k' and 'm' make %lld fragments, but there are only %u replicas",
		(long long)(data + parity), counts->of[ROLE_VOTER]);

	add_hint(l, error_at(l, BAD_NUMBER, m->value.pos, "%s", message),
	         "list a place for each fragment, and repeat one that holds several");
	return true;
}

void check_bounds(struct loader *l, const parameter_list *params, const struct role_counts *counts)
{
	if (report_missing_fragments(l, params, counts))
		return;
	VEC_EACH(p, params) {
		int64_t value, bound;

		if (!p->is_set || (!p->minimum && !p->maximum) || l->lacks_replicas ||
		    !evaluate_number(l, params, p->value.text, counts, &value))
			continue;
		if (p->minimum && evaluate_number(l, params, p->minimum, counts, &bound) && value < bound)
			report_beyond_bound(l, p, value, (struct bound){p->minimum, bound, "least"});
		if (p->maximum && evaluate_number(l, params, p->maximum, counts, &bound) && value > bound)
			report_beyond_bound(l, p, value, (struct bound){p->maximum, bound, "most"});
	}
}

struct role_counts count_first_shard(const struct builder *b, const struct service *s)
{
	const struct roleset *roles = &b->rolesets.at[b->shards.at[s->first_shard].roles];

	return formula_count_copies(&s->sem.copies, roles->roles, roles->len);
}

const char *parameter_text(const struct system_use *u, const struct parameter *p)
{
	int64_t number;

	if (!p->value.text || !formula_is_in_text(p->value.text) || !u->s->nshards)
		return p->value.text;
	struct role_counts counts = count_first_shard(&u->l->builder, u->s);
	if (!evaluate_number(u->l, &u->params, p->value.text, &counts, &number))
		return p->value.text;
	return arena_printf(&u->l->arena, "%lld", (long long)number);
}
