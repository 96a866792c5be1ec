/* definition - reads the definition of a system: fields, fallback, parameters and aliases */
#include <string.h>

#include "base/mem.h"
#include "base/messages.h"
#include "base/text.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/roles_p.h"
#include "loader/schema_keys.h"
#include "loader/settings.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/actions.h"
#include "yaml/mapping.h"

static const char no_fallback[] = "none";

RECORD(fallback, MSG_A_FALLBACK_MAPPING, NULL,
       {"after", read_setting, FALLBACK_AFTER * sizeof(struct scalar)},
       {"write", read_setting, FALLBACK_WRITE * sizeof(struct scalar)},
       {"read", read_setting, FALLBACK_READ * sizeof(struct scalar)},
       {"ack", read_setting, FALLBACK_ACK * sizeof(struct scalar)},
       {"after_restart", read_setting, FALLBACK_AFTER_RESTART * sizeof(struct scalar)});

void read_fallback(struct loader *l, void *target, const struct field *field)
{
	struct layer *layer = FIELD_TARGET(target, field);

	layer->has_fallback = true;
	if (is_at(l, EVENT_SCALAR) && !strcmp(current_event(l)->text, no_fallback))
		events_next(l->events);
	else
		record_read(l, &fallback_record, layer->fallback, NULL);
}

/* Reads a list of words as one text, separated by spaces. */
void read_word_list(struct loader *l, void *target, const struct field *field)
{
	struct scalar *s = FIELD_TARGET(target, field);
	CLEANUP(vec_release) setting_list words = {0};
	CLEANUP(sb_release) struct strbuf sb = {0};

	s->pos = current_event(l)->pos;
	take_texts(l, &words, "a word");
	for (size_t i = 0; i < words.len; i++)
		sb_addf(&sb, "%s%s", i ? " " : "", words.at[i].text);
	s->text = arena_strdup(&l->arena, sb_text(&sb));
}

RECORD(repair,
       "none, or a mapping of after, except, least, needs, spread, choose, fill, full and speed",
       NULL,
	{"after", read_setting, REPAIR_AFTER * sizeof(struct scalar)},
	{"except", read_word_list, REPAIR_EXCEPT * sizeof(struct scalar)},
	{"least", read_setting, REPAIR_LEAST * sizeof(struct scalar)},
	{"needs", read_setting, REPAIR_NEEDS * sizeof(struct scalar)},
	{"spread", read_setting, REPAIR_SPREAD * sizeof(struct scalar)},
	{"apart", read_word_list, REPAIR_APART * sizeof(struct scalar)},
	{"choose", read_setting, REPAIR_CHOOSE * sizeof(struct scalar)},
	{"fill", read_setting, REPAIR_FILL * sizeof(struct scalar)},
	{"full", read_setting, REPAIR_FULL * sizeof(struct scalar)},
	{"speed", read_setting, REPAIR_SPEED * sizeof(struct scalar)});

const char mapping_is_set[] = "a mapping";

/* Reads a word, or a mapping into `target`. Sets *ret_whole to the word, or `mapping_is_set`. */
static void read_word_or_mapping(struct loader *l, const struct record *record, void *target,
                                 struct scalar *ret_whole)
{
	if (is_at(l, EVENT_SCALAR) && !is_empty_value(l)) {
		*ret_whole = take_text_or(l, record->expected, SHAPE_MAPPING);
		return;
	}
	*ret_whole = (struct scalar){mapping_is_set, current_event(l)->pos};
	record_read(l, record, target, NULL);
}

void read_repair(struct loader *l, void *target, const struct field *field)
{
	struct layer *layer = FIELD_TARGET(target, field);

	read_word_or_mapping(l, &repair_record, layer->repair, &layer->fields[SYSTEM_REPAIR]);
}

RECORD(remote, "none, or a mapping of outside and role", NULL,
	{"outside", read_setting, SYSTEM_OUTSIDE * sizeof(struct scalar)},
	{"role", read_setting, SYSTEM_REMOTE_ROLE * sizeof(struct scalar)});

void read_remote(struct loader *l, void *target, const struct field *field)
{
	struct layer *layer = FIELD_TARGET(target, field);

	read_word_or_mapping(l, &remote_record, layer->fields, &layer->fields[SYSTEM_REMOTE]);
}

/* ---- parameters ---- */

/* Reads a mapping from names to texts. */
static struct choice *take_choices(struct loader *l, const char *expected, uint32_t *ret_n)
{
	VEC(struct choice) all = {0};

	ENTRIES_EACH(e, l, expected) {
		const char *text = take_text(l, "text").text;

		if (text)
			vec_push(&all, (struct choice){e.now.name, text});
	}
	return ARENA_MOVE(&l->arena, &all, ret_n);
}

static void read_choices(struct loader *l, void *target, const struct field *field)
{
	struct parameter *p = target;

	p->versions |= !strcmp(field->name, "versions");
	p->choices = take_choices(l, MSG_A_CHOICE_MAPPING, &p->nchoices);
}

static void read_text(struct loader *l, void *target, const struct field *field)
{
	*(const char **)FIELD_TARGET(target, field) = take_text(l, "text").text;
}

static void read_sites(struct loader *l, void *target, const struct field *field)
{
	struct scalar s = take_text(l, "a number");

	if (s.text)
		parse_number(l, s, 1, 2, FIELD_TARGET(target, field));
}

static void read_site_size(struct loader *l, void *target, const struct field *field)
{
	struct scalar s = take_text(l, "a number");

	if (s.text)
		parse_number(l, s, 1, MAX_REPLICAS, FIELD_TARGET(target, field));
}

RECORD(parameter, "a default, or a mapping of 'default' and 'choices'", NULL,
	{"default", read_setting, offsetof(struct parameter, value)},
	{"choices", read_choices, 0},
	{"versions", read_choices, 0},
	{"least", read_text, offsetof(struct parameter, minimum)},
	{"most", read_text, offsetof(struct parameter, maximum)},
	{"unit", read_text, offsetof(struct parameter, unit)},
	{"above", read_text_array, offsetof(struct parameter, above)},
	{"sites", read_sites, offsetof(struct parameter, sites)},
	{"pairs", read_text_array, offsetof(struct parameter, pairs)},
	{"site_size", read_site_size, offsetof(struct parameter, site_size)},
	{"count", read_text, offsetof(struct parameter, counted_level)});

const char *const system_field_names[NSYSTEM_FIELDS] = {
#define KEY(id, name, ...) [SYSTEM_##id] = name,
#include "model/behavior_keys.inc"
#undef KEY
	[SYSTEM_REPAIR] = "repair", [SYSTEM_ROLES] = "roles", [SYSTEM_REMOTE] = "remote",
};

bool schema_is_reserved_name(const char *name)
{
	/* the other keys of services and systems in the first release */
	static const char *const others[] = {
		"system", "groups", "replicas", "spread", "survive", "needs",    "rpo", "rto",
		"about",  "source", "notes",    "like",   "params",  "fallback", NULL,
	};
	const struct behavior_key *key = behavior_key_named(name);

	return text_is_in_list(name, others) || (key && key->is_reserved);
}

static bool check_parameter(struct loader *l, const parameter_list *params,
                            const struct entry *entry, const struct parameter *p)
{
	const char *name = load_shown_name(&l->errors, entry->name, entry->len);

	if (schema_is_reserved_name(entry->name))
		error_at(l, BAD_PARAMETER, entry->pos, MSG_PARAMETER_IS_FIELD, name);
	else if (!entry->len || parameter_name_length(entry->name) != entry->len)
		error_at(l, BAD_PARAMETER, entry->pos, MSG_BAD_PARAMETER_NAME, name);
	else if (!p->value.text)
		error_at(l, BAD_PARAMETER, entry->pos, MSG_PARAMETER_WITHOUT_DEFAULT, name);
	else if (params->len == MAX_PARAMETERS)
		error_at(l, BAD_PARAMETER, entry->pos, MSG_TOO_MANY_PARAMETERS, MAX_PARAMETERS);
	else
		return true;
	return false;
}

static void read_params(struct loader *l, void *target, const struct field *field)
{
	parameter_list *params = FIELD_TARGET(target, field);

	ENTRIES_EACH(e, l, "a mapping from parameters to their defaults") {
		struct parameter p = {.name = e.now.name, .key = e.now.pos, .about = ""};
		size_t before = l->errors.count;
		if (is_at(l, EVENT_MAPPING))
			record_read(l, &parameter_record, &p, NULL);
		else
			p.value = take_text_or(l, parameter_record.expected, SHAPE_MAPPING);
		if (l->errors.count == before && check_parameter(l, params, &e.now, &p))
			vec_push(params, p);
	}
}

/* ---- aliases ---- */

/* Reads "PARAMETER" or {PARAMETER: VALUE, ..., unit: UNIT, prefix: PREFIX}. */
static void read_alias(struct loader *l, struct parameter_alias alias, alias_list *ret)
{
	size_t first = ret->len;

	if (!is_at(l, EVENT_MAPPING)) {
		alias.value = "$value";
		alias.parameter = take_text(l, "the name of a parameter").text;
		if (alias.parameter)
			vec_push(ret, alias);
		return;
	}
	ENTRIES_EACH(e, l, "a mapping from parameters to their values") {
		const char *text = take_text(l, "text").text;

		if (!strcmp(e.now.name, "unit")) {
			alias.unit = text;
		} else if (!strcmp(e.now.name, "prefix")) {
			alias.prefix = text;
		} else if (text) {
			alias.parameter = e.now.name;
			alias.value = text;
			vec_push(ret, alias);
		}
	}
	for (size_t i = first; i < ret->len; i++) {
		ret->at[i].unit = alias.unit;
		ret->at[i].prefix = alias.prefix;
	}
}

static void read_aliases(struct loader *l, void *target, const struct field *field)
{
	alias_list *aliases = FIELD_TARGET(target, field);

	ENTRIES_EACH(e, l, "a mapping from a system's own names to parameters") {
		if (schema_is_reserved_name(e.now.name))
			error_at(l, BAD_PARAMETER, e.now.pos, MSG_ALIAS_IS_FIELD,
			         load_shown_name(&l->errors, e.now.name, e.now.len));
		if (aliases->len >= MAX_PARAMETERS) {
			error_at(l, BAD_PARAMETER, e.now.pos, MSG_TOO_MANY_ALIASES, MAX_PARAMETERS);
			events_skip(l->events);
			continue;
		}
		read_alias(l, (struct parameter_alias){.name = e.now.name, .pos = e.now.pos}, aliases);
	}
}

/* ---- names of roles ---- */

static void read_role_names(struct loader *l, void *target, const struct field *field)
{
	struct system *system = target;
	VEC(struct role_name) names = {0};

	(void)field;
	ENTRIES_EACH(e, l, "a mapping from a system's own words to roles") {
		struct scalar role = take_text(l, "a role");

		if (!role.text)
			continue;
		if (!strchr(role.text, '$') && !text_is_any_of(role.text, NON_MEMBER, BY_PLACE))
			find_role(l, role); /* reports an unknown one, even if nobody uses it */
		vec_push(&names, (struct role_name){e.now.name, role});
	}
	system->role_names = ARENA_MOVE(&l->arena, &names, &system->nrole_names);
}

/* ---- what answers rest on ---- */

void read_text_array(struct loader *l, void *target, const struct field *field)
{
	CLEANUP(vec_release) setting_list texts = {0};

	take_texts(l, &texts, "text");
	const char **all = arena_alloc(&l->arena, texts.len * sizeof *all + 1);
	*(struct text_array *)FIELD_TARGET(target, field) =
		(struct text_array){all, (uint32_t)texts.len};
	for (size_t i = 0; i < texts.len; i++)
		all[i] = texts.at[i].text;
}

static void read_otherwise(struct loader *l, void *target, const struct field *field)
{
	struct system_premise *p = target;

	(void)field;
	p->otherwise = take_choices(l, "a mapping of fields and parameters", &p->notherwise);
}

static void read_runs_in(struct loader *l, void *target, const struct field *field)
{
	static const char *const words[] = {"nodes", "shards", "hosts", "replicas", NULL};
	struct system_premise *p = target;
	struct scalar s = take_text(l, "nodes or shards");
	int word = s.text ? parse_word(l, UNKNOWN_WORD, "value for 'runs_in'", s, words) : -1;

	(void)field;
	p->runs_in = word < 0 ? RUNS_ELSEWHERE : (enum runs_in)(RUNS_IN_NODES + word);
}

static void read_subject(struct loader *l, void *target, const struct field *field)
{
	static const char *const words[] = {"clients", "disks",     "restarts",
	                                    "readers", "failovers", NULL};
	struct system_premise *p = target;
	struct scalar s = take_text(l, "clients");
	const int word = s.text ? parse_word(l, UNKNOWN_WORD, "value for 'of'", s, words) : -1;

	(void)field;
	p->is_of_clients = word == 0;
	p->is_about_disks = word == 1;
	p->is_about_restarts = word == 2;
	p->is_of_readers = word == 3;
	p->is_of_failovers = word == 4;
}

static void read_during(struct loader *l, void *target, const struct field *field)
{
	CLEANUP(vec_release) setting_list texts = {0};
	const char *words[VERBS + 1] = {NULL};
	struct system_premise *p = target;

	(void)field;
	memcpy(words, verb_names, sizeof(verb_names));
	take_texts(l, &texts, "an action");
	VEC_EACH(text, &texts) {
		int verb = parse_word(l, UNKNOWN_WORD, "action", *text, words);

		p->verbs |= verb < 0 ? 0 : 1u << verb;
	}
}

static void read_conditions(struct loader *l, void *target, const struct field *field)
{
	struct system_premise *p = target;

	(void)field;
	p->conditions = take_choices(l, "a mapping of parameters", &p->nconditions);
}

enum need_mode premise_mode(const struct system_premise *p)
{
	for (enum need_mode mode = 0; mode < NEED_MODES; mode++)
		if (!strcmp(need_mode_names[mode], p->mode.text))
			return mode;
	return NEED_PASS;
}

RECORD(premise, "a text, or a mapping of text, service, system, mode and copies", NULL,
       {"text", read_setting, offsetof(struct system_premise, text)},
       {"service", read_setting, offsetof(struct system_premise, service)},
       {"system", read_setting, offsetof(struct system_premise, system)},
       {"also", read_text_array, offsetof(struct system_premise, also)},
       {"id", read_setting, offsetof(struct system_premise, id)},
       {"mode", read_setting, offsetof(struct system_premise, mode)},
       {"members", read_setting, offsetof(struct system_premise, members)}, {"of", read_subject, 0},
       {"runs_in", read_runs_in, 0},
       {"copies", read_setting, offsetof(struct system_premise, copies)},
       {"instead", read_setting, offsetof(struct system_premise, instead)},
       {"unless", read_text_array, offsetof(struct system_premise, unless)},
       {"run", read_setting, offsetof(struct system_premise, run)},
       {"setting", read_text_array, offsetof(struct system_premise, settings)},
       {"expect", read_text_array, offsetof(struct system_premise, expect)},
       {"other", read_text_array, offsetof(struct system_premise, other)},
       {"unit", read_text, offsetof(struct system_premise, unit)}, {"else", read_otherwise, 0},
       {"gap", read_setting, offsetof(struct system_premise, gap)}, {"during", read_during, 0},
       {"with", read_conditions, 0},
       {"effect", read_setting, offsetof(struct system_premise, effect)},
       {"source", read_ignored_text, 0});

/* Reports a dependency without a system or a mode, and sets neither. */
static void check_premise(struct loader *l, struct system_premise *p)
{
	struct scalar mode = p->mode;
	bool known = false;

	for (int i = 0; mode.text && i < NEED_OPTIONAL; i++)
		known |= !strcmp(mode.text, need_mode_names[i]);
	if (mode.text && !known)
		error_at(l, UNKNOWN_WORD, mode.pos, MSG_BAD_ASSUMED_MODE, shown(l, mode.text));
	else if (p->service.text && (!p->system.text || !mode.text))
		error_at(l, MISSING_KEY, p->service.pos, MSG_ASSUMED_SERVICE_INCOMPLETE);
	if (!known || !p->system.text)
		p->service.text = NULL;
	if (!p->service.text)
		p->runs_in = RUNS_ELSEWHERE;
	if (p->gap.text && (!p->verbs || !p->effect.text))
		error_at(l, MISSING_KEY, p->gap.pos, MSG_ASSUMED_GAP_INCOMPLETE);
	uint32_t members;
	if (p->members.text && !parse_number(l, p->members, 1, MAX_COPIES, &members))
		p->members.text = NULL;
	if (p->settings.n && (!p->run.text || !p->expect.n)) {
		error_at(l, MISSING_KEY, p->text.pos, MSG_ASSUMED_SETTING_INCOMPLETE);
		p->settings.n = 0;
	}
}

static void read_assumes(struct loader *l, void *target, const struct field *field)
{
	struct system *system = target;
	VEC(struct system_premise) all = {0};

	(void)field;
	system->sets_assumes = true;
	if (!list_begin(l, "a list of what the system needs", SHAPE_LIST))
		return;
	while (list_more(l)) {
		struct system_premise p = {.text = {0}};

		if (is_at(l, EVENT_SCALAR))
			p.text = take_text_or(l, premise_record.expected, SHAPE_MAPPING);
		else
			record_read(l, &premise_record, &p, NULL);
		check_premise(l, &p);
		if (p.text.text)
			vec_push(&all, p);
	}
	system->assumes = ARENA_MOVE(&l->arena, &all, &system->nassumes);
}

/* ---- the whole system ---- */

struct yaml_node *take_tree(struct loader *l)
{
	const struct node_event ev = *current_event(l);
	struct yaml_node *node = arena_alloc(&l->arena, sizeof(*node));
	struct yaml_container children = {.node = node};

	*node = (struct yaml_node){.pos = ev.pos, .plain = ev.plain, .text = ""};
	if (ev.kind == EVENT_LIST) {
		node->kind = YAML_LIST;
		ITEMS_EACH(l)
			yaml_append(&children, take_tree(l));
	} else if (ev.kind == EVENT_MAPPING) {
		node->kind = YAML_MAPPING;
		ENTRIES_EACH(e, l, "a mapping") {
			struct yaml_node *key = arena_alloc(&l->arena, sizeof(*key));

			*key = (struct yaml_node){.pos = e.now.pos, .text = e.now.name};
			key->len = (uint32_t)e.now.len;
			yaml_append(&children, key);
			yaml_append(&children, take_tree(l));
		}
	} else if (ev.kind == EVENT_SCALAR) {
		node->text = arena_strndup(&l->arena, ev.text, ev.len);
		node->len = ev.len;
		events_next(l->events);
	}
	return node;
}

static void read_product_field(struct loader *l, void *target, const struct field *field)
{
	struct system *system = target;
	struct product_reader reader = {.arena = &l->arena, .errors = &l->errors};

	product_read_key(&reader, &system->product, field->name, take_tree(l));
}

static const struct field system_fields[] = {
	{"about", read_ignored_text, 0},
	{"source", read_ignored_text, 0},
	{"notes", read_ignored_text, 0},
	{"keywords", read_ignored_text, 0},
	{"names", read_product_field, 0},
	{"shard_name", read_product_field, 0},
	{"purpose", read_product_field, 0},
	{"general", read_product_field, 0},
	{"late", read_product_field, 0},
	{"late_params", read_product_field, 0},
	{"offers", read_product_field, 0},
	{"recovery", read_product_field, 0},
	{"kubernetes", read_product_field, 0},
	{"like", read_setting, offsetof(struct system, like)},
	{"flush_like", read_setting, offsetof(struct system, flush_like)},
	{"replica_system", read_setting, offsetof(struct system, replica_system)},
	{"replica_level", read_setting, offsetof(struct system, replica_level)},
	{"instances_system", read_setting, offsetof(struct system, instances_system)},
	{"global_instances_system", read_setting, offsetof(struct system, global_instances_system)},
	{"zones", read_setting, offsetof(struct system, zones)},
	{"params", read_params, offsetof(struct system, params)},
	{"aliases", read_aliases, offsetof(struct system, aliases)},
	{"role_names", read_role_names, 0},
	{"assumes", read_assumes, 0},
#define LAYER offsetof(struct system, layer)
#include "loader/system/layer_fields.inc"
};
const struct record system_record = {
	.expected = "a mapping of a system's fields", .fields = system_fields,
	.nfields = COUNT_OF(system_fields),
};

_Static_assert(COUNT_OF(system_fields) <= MAX_FIELDS, "record_read() has room for each field");
