/*
 * anti_affinity - reads `spread`, its other name `anti_affinity`, and `apart_from` of a service
 *
 * A system of the file can have a parameter with one of the newer names, and that wins. So the
 * values are stored, and read once the system is known.
 */
#include "base/messages.h"
#include "loader/left_out_services_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/rule_attempts_p.h"
#include "loader/sections/sections_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

/* A level in `apart_from`, until the other service is known. */
struct raw_apart {
	uint32_t service;
	struct scalar other;
	uint8_t level;
	struct src_pos pos;
};

void store_anti_affinity(struct loader *l, void *target, const struct field *field)
{
	struct service_draft *draft = target;
	struct stored_rule rule = {.name = field->name,
	                           .key = draft->seen[field - l->service->fields],
	                           .is_text = is_at(l, EVENT_SCALAR) && !is_empty_value(l)};

	rule.yields = l->merging || !rule.key.line;
	rule.value = events_store(l->events);
	vec_push(&draft->rules, rule);
}

/* ---- apart_from ---- */

static void read_levels_apart(struct loader *l, struct scalar other)
{
	bool is_listed[LEVEL_SHARED + 1] = {false};
	const size_t errors = l->errors.count, before = l->apart_rules.len;

	note_service_reference(l, (uint32_t)l->services.len, other.text);
	ITEMS_EACH(l) {
		const struct scalar name = take_text(l, "a level");
		const uint8_t level = name.text ? find_level(l, name.text, strlen(name.text), name.pos) : 0;

		if (level && !is_listed[level])
			vec_push(&l->apart_rules,
			         (struct raw_apart){(uint32_t)l->services.len, other, level, name.pos});
		is_listed[level] = true;
	}
	if (l->apart_rules.len == before && l->errors.count == errors)
		error_at(l, BAD_SPREAD, other.pos, MSG_APART_WITHOUT_LEVEL, shown(l, other.text));
}

static void read_apart_from(struct loader *l)
{
	ENTRIES_EACH(e, l, "a mapping from services to levels")
		read_levels_apart(l, (struct scalar){arena_strdup(&l->arena, e.now.name), e.now.pos});
}

static void report_apart_from_itself(struct loader *l, const struct raw_apart *raw)
{
	const struct model *m = l->builder.model;
	struct diag *d = error_at(l, BAD_SPREAD, raw->other.pos, MSG_APART_FROM_ITSELF,
	                          shown(l, raw->other.text));

	add_hint(l, d, "to keep its own replicas apart, write 'anti_affinity: %s'",
	         level_label(m, raw->level));
}

void resolve_apart_rules(struct loader *l)
{
	struct apart_requirement *next = arena_alloc(&l->builder.model->arena,
	                                             (l->apart_rules.len + 1) * sizeof(*next));

	VEC_EACH(raw, &l->apart_rules) {
		struct service *s = &l->services.at[raw->service];
		const uint32_t other = find_loaded_service(l, raw->other.text);

		if (other == NO_SERVICE) {
			report_unknown_service(l, raw->other);
		} else if (other == raw->service) {
			report_apart_from_itself(l, raw);
		} else {
			if (!s->napart++)
				s->apart = next;
			*next++ = (struct apart_requirement){other, raw->level, raw->pos};
		}
	}
}

/* ---- all keys ---- */

static bool is_parameter(const struct stored_rule *rule, const struct system *system)
{
	return system && rule->is_text && strcmp(rule->name, "spread") != 0 &&
	       system_has_parameter(system, rule->name);
}

static void read_as_parameter(struct loader *l, struct service_draft *draft,
                              const struct stored_rule *rule)
{
	events_replay(l->events, rule->value);
	vec_push(
		&draft->params,
		(struct parameter){
			.name = rule->name, .key = rule->key, .value = take_text(l, "text"), .is_set = true});
}

static bool is_apart_from(const struct stored_rule *rule)
{
	return !strcmp(rule->name, "apart_from");
}

static bool is_empty_list(struct loader *l, const struct stored_rule *rule)
{
	bool is_empty;

	events_replay(l->events, rule->value);
	is_empty = is_at(l, EVENT_LIST);
	ITEMS_EACH(l) {
		is_empty = false;
		events_skip(l->events);
	}
	return is_empty;
}

static void read_rule(struct loader *l, struct service_draft *draft, const struct stored_rule *rule)
{
	const size_t errors = l->errors.count;

	if (is_empty_list(l, rule))
		return;
	events_replay(l->events, rule->value);
	if (is_empty_value(l) && rule->key.line)
		warn_of_empty_key(l, rule->name, rule->key,
		                  is_apart_from(rule) ? "{SERVICE: LEVEL}" : "LEVEL");
	if (is_apart_from(rule))
		read_apart_from(l);
	else
		read_spread(l, &draft->service, &(struct field){.offset = 0});
	if (l->errors.count != errors)
		note_invalid_rule(l, rule->name, rule->value);
}

static void report_second_spread(struct loader *l, const struct stored_rule *first,
                                 const struct stored_rule *second)
{
	struct diag *d = error_at(l, CLASHING_KEYS, second->key, MSG_SPREAD_TWICE, second->name,
	                          first->name);

	add_hint(l, d, "keep one of them, with all levels in it");
	load_error_also(d, first->key, "the other one");
}

void read_anti_affinity(struct loader *l, struct service_draft *draft, const struct system *system)
{
	const struct stored_rule *spread = NULL;

	VEC_EACH(rule, &draft->rules) {
		if (is_parameter(rule, system)) {
			read_as_parameter(l, draft, rule);
		} else if (!strcmp(rule->name, "may_use")) {
			events_replay(l->events, rule->value);
			read_may_use(l, draft);
		} else if (is_apart_from(rule)) {
			read_rule(l, draft, rule);
		} else if (!spread) {
			spread = rule;
			read_rule(l, draft, rule);
		} else if (!rule->yields && spread->key.line) {
			report_second_spread(l, spread, rule);
		}
	}
	if (spread)
		draft->service.spread_key = spread->name;
}

/* Returns the key of the first service that has one. */
static const char *find_spread_key_of_file(const struct loader *l)
{
	VEC_EACH(s, &l->services)
		if (s->spread_key)
			return s->spread_key;
	return service_spread_key(&(struct service){0});
}

void choose_spread_keys(struct loader *l)
{
	const char *key = find_spread_key_of_file(l);

	VEC_EACH(s, &l->services) {
		if (s->spread_key)
			continue;
		const struct system *system = s->sem.system ? find_system(l, s->sem.system, s->pos) : NULL;

		s->spread_key = system && system_has_parameter(system, key) ? "spread" : key;
	}
}
