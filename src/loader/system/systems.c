/*
 * systems - finds systems in the section `systems` and among the built-in ones, and applies `like`
 */
#include <assert.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/messages.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

/* ---- the section `systems` ---- */

static struct system *add_system(struct loader *l, const char *name, struct src_pos pos)
{
	struct system *s = arena_alloc(&l->arena, sizeof(*s));

	s->name = name;
	s->pos = pos;
	table_add(&l->system_index, hash_bytes(name, strlen(name)), (uint32_t)l->systems.len);
	vec_push(&l->systems, s);
	return s;
}

static void list_own_pods(struct loader *l)
{
	VEC(struct pod_product) all = {0};

	VEC_EACH(s, &l->systems)
		if ((*s)->product.pods)
			vec_push(&all, (struct pod_product){(*s)->name, (*s)->product.pods});
	l->own_pods.at = ARENA_MOVE(&l->arena, &all, &l->own_pods.n);
}

void read_systems(struct loader *l)
{
	SECTION_EACH(e, l, SECTION_SYSTEMS, "a mapping of systems") {
		check_name(l, "system", e.now.name, e.now.len, e.now.pos);
		record_read(l, &system_record, add_system(l, e.now.name, e.now.pos), NULL);
	}
	list_own_pods(l);
}

/* ---- built-in systems ---- */

/* Returns the comment after a parameter, as in "min_size: 2  # k + 1 by default". */
static const char *comment_in_line(const struct embedded *embedded, const struct source *source,
                                   uint32_t line)
{
	size_t len;
	const char *text = source_line(source, line, &len), *mark = memmem(text, len, " # ", 3);

	return mark ? embedded->text + (mark - source->text) + 3 : "";
}

/* Positions are removed because they would refer to the user's file. */
static struct system *parse_builtin(struct loader *l, const struct embedded *embedded)
{
	struct source source;
	struct load_budget budget = {0};
	struct events events;
	struct system *s = add_system(l, embedded->name, (struct src_pos){0});

	source_from_text(&source, embedded->name, embedded->text, embedded->len);
	events_init(&events, &l->errors, &source, &budget);
	l->events = &events;
	record_read(l, &system_record, s, NULL);
	l->events = NULL;
	events_release(&events);
	for (size_t i = 0; i < s->params.len; i++)
		s->params.at[i].about = comment_in_line(embedded, &source, s->params.at[i].key.line);
	source_release(&source);
	for (size_t i = 0; i < COUNT_OF(s->layer.all); i++)
		s->layer.all[i].pos = (struct src_pos){0};
	for (uint32_t i = 0; i < s->nrole_names; i++)
		s->role_names[i].role.pos = (struct src_pos){0};
	s->like.pos = (struct src_pos){0};
	return s;
}

/* Advice loads a file once for each trial, so a definition is parsed once for the process. */
static const struct system *parsed_builtin(const struct embedded *embedded)
{
	static struct diag_list diags;
	static struct loader keeper = {.errors = {.diags = &diags}};

	VEC_EACH(s, &keeper.systems)
		if ((*s)->name == embedded->name)
			return *s;
	const struct system *s = parse_builtin(&keeper, embedded);
	assert(!diags.errors);
	return s;
}

/* Gives the loader its own copy of all parts that loading changes. */
static struct system *read_builtin(struct loader *l, const struct embedded *embedded)
{
	const struct system *parsed = parsed_builtin(embedded);
	struct system *s = add_system(l, embedded->name, (struct src_pos){0});

	*s = *parsed;
	s->params = (parameter_list){0};
	vec_append_all(&s->params, &parsed->params);
	s->aliases = (alias_list){0};
	vec_append_all(&s->aliases, &parsed->aliases);
	s->assumes = arena_copy(&l->arena, s->assumes, s->nassumes * sizeof(*s->assumes));
	return s;
}

/* ---- inheritance by `like` ---- */

#define MAX_LIKE 100 /* systems in a chain of `like` */

void override_layer(struct layer *under, const struct layer *over)
{
	for (int i = 0; i < (int)NSYSTEM_FIELDS + NREPAIR_FIELDS; i++)
		if (over->all[i].text)
			under->all[i] = over->all[i];
	if (!over->has_fallback)
		return;
	under->has_fallback = true;
	memcpy(under->fallback, over->fallback, sizeof(under->fallback));
}

/* The system's own aliases replace inherited ones with the same name. */
static void inherit_aliases(struct system *s, const struct system *base)
{
	size_t own = s->aliases.len;

	for (size_t i = 0; i < base->aliases.len; i++) {
		bool replaced = false;
		for (size_t k = 0; k < own; k++)
			replaced |= !ascii_casecmp(s->aliases.at[k].name, base->aliases.at[i].name);
		if (!replaced)
			vec_push(&s->aliases, base->aliases.at[i]);
	}
}

static void inherit_role_names(struct loader *l, struct system *s, const struct system *base)
{
	VEC(struct role_name) all = {0};

	vec_append(&all, s->role_names, s->nrole_names);
	vec_append(&all, base->role_names, base->nrole_names);
	s->role_names = ARENA_MOVE(&l->arena, &all, &s->nrole_names);
}

static void inherit_from(struct loader *l, struct system *s, struct system *of)
{
	const struct system *base = without_replaced_parameters(l, s, of);
	struct layer layer = base->layer;

	of->used = true;
	override_layer(&layer, &s->layer);
	s->layer = layer;
	VEC_EACH(p, &base->params)
		inherit_parameter(l, s, p);
	inherit_aliases(s, base);
	inherit_role_names(l, s, base);
	if (!s->sets_assumes) {
		s->assumes = base->assumes;
		s->nassumes = base->nassumes;
	}
	if (!s->product.shard_name.one)
		s->product.shard_name = base->product.shard_name;
	if (!s->zones.text)
		s->zones = base->zones;
	if (!s->replica_system.text) {
		s->replica_system = base->replica_system;
		s->replica_level = base->replica_level;
	}
}

static struct system *base_of(struct loader *l, const struct system *s);
static struct system *known_system(struct loader *l, const char *name, bool builtin);
static struct system *system_called(struct loader *l, const char *name);
static struct system *resolve_system(struct loader *l, struct system *s, const char *name,
                                     struct src_pos pos);

static bool is_set_to(const struct layer *layer, enum system_field field, const char *word)
{
	const char *text = layer->fields[field].text;

	return text && !strcmp(text, word);
}

/* Reports an unknown name of another system, and clears it. */
static void check_system_name(struct loader *l, struct scalar *name)
{
	if (!name->text || system_called(l, name->text))
		return;
	report_no_such_system(l, name->text, name->pos);
	name->text = NULL;
}

/* These are compared with the names of systems, so another name of a product wouldn't work. */
static void check_exact_name(struct loader *l, const struct system *s, const char *name)
{
	if (name && !known_system(l, name, false) && !builtin_system(name))
		report_no_such_system(l, name, s->pos);
}

static void check_systems_of_pods(struct loader *l, const struct system *s)
{
	const struct pod_signs *signs = s->product.pods;

	if (!signs)
		return;
	check_exact_name(l, s, signs->voters);
	check_exact_name(l, s, signs->without_leader);
	ARRAY_EACH(rule, signs->rules, signs->nrules)
		check_exact_name(l, s, rule->of);
}

/* Returns the resolved system in `like`. If it is invalid, reports an error and returns NULL. */
static struct system *resolve_base(struct loader *l, const struct system *s)
{
	if (l->like_depth == MAX_LIKE) {
		error_at(l, CIRCULAR_LIKE, s->like.pos, MSG_LIKE_TOO_DEEP, MAX_LIKE);
		return NULL;
	}
	l->like_depth++;
	struct system *base =
		resolve_system(l, base_of(l, s), s->like.text, s->like.pos.line ? s->like.pos : s->pos);
	l->like_depth--;
	return base;
}

/* With replication like Kafka's, the first listed member that is up leads next. */
static void set_default_next_leader(struct layer *layer)
{
	if (!layer->fields[SYSTEM_NEXT_LEADER].text && is_set_to(layer, SYSTEM_ACK, "insync") &&
	    is_set_to(layer, SYSTEM_FAILOVER, "none") && !is_set_to(layer, SYSTEM_LEADER, "none"))
		layer->fields[SYSTEM_NEXT_LEADER] = (struct scalar){.text = "first"};
}

/* Adds a parameter for each setting in the system's own `assumes` that doesn't have one. */
static void declare_settings(struct loader *l, struct system *s)
{
	if (!s->sets_assumes)
		return;
	ARRAY_EACH(premise, s->assumes, s->nassumes)
		if (premise->settings.n)
			declare_setting(l, s, premise);
}

static void check_aliases(struct loader *l, const struct system *s)
{
	VEC_EACH(a, &s->aliases)
		if (!find_parameter(&s->params, a->parameter) &&
		    strcmp(a->parameter, REPLICATION_FACTOR) != 0)
			error_at(l, UNKNOWN_PARAMETER, a->pos, MSG_SETS_UNKNOWN_PARAMETER, shown(l, a->name),
			         shown(l, a->parameter));
}

/* Replaces a product in `like` by its system, unless another system of the file has that name. */
static void translate_like(struct loader *l, struct system *s)
{
	const struct system *own = known_system(l, s->like.text, false);
	const struct embedded *meant = own && own != s ? NULL : system_meant_by(s->like.text);

	if (meant)
		s->like.text = meant->name;
}

/* A built-in system is a product of its own, so entries only apply to it if they name it. */
static void inherit_instructions(struct system *s, const struct system *base, const char *like)
{
	const char *name = s->pos.line ? like : NULL;

	if (!s->product.offers) {
		s->product.offers = base->product.offers;
		s->offers_name = base->offers_name ? base->offers_name : name;
	}
	if (!s->product.procedures) {
		s->product.procedures = base->product.procedures;
		s->procedures_name = base->procedures_name ? base->procedures_name : name;
	}
}

static void inherit_product(struct system *s, const struct system *base, const char *like)
{
	if (base->pos.line) {
		s->builtin_name = base->builtin_name;
		s->product_name = base->product_name;
	} else {
		s->builtin_name = base->name;
		s->product_name = base->product_defaults ? like : base->name;
	}
}

static struct system *find_builtin_system(struct loader *l, struct scalar name)
{
	return resolve_system(l, known_system(l, name.text, true), name.text, name.pos);
}

static void apply_flush_like(struct loader *l, struct system *s)
{
	const struct system *from = s->flush_like.text ? find_builtin_system(l, s->flush_like) : NULL;

	if (from)
		borrow_flush(l, s, from);
}

struct system *with_product_defaults(struct loader *l, struct system *system, const char *name)
{
	const struct yaml_node *defaults = system && name ? find_product_defaults(system, name) : NULL;

	if (!defaults)
		return system;
	VEC_EACH(known, &l->systems)
		if ((*known)->product_defaults == defaults && (*known)->name == system->name)
			return *known;
	struct system *s = adapt_pattern(l, system, defaults);

	vec_push(&l->systems, s); /* but not in the index, where its name means the pattern */
	apply_flush_like(l, s);
	VEC_EACH(p, &s->params)
		p->late |= !find_parameter(&system->params, p->name);
	return s;
}

static void apply_like(struct loader *l, struct system *s)
{
	const char *written_like = s->like.text;

	s->state = SYSTEM_RESOLVING;
	mark_late_parameters(s);
	if (s->pos.line) {
		check_system_name(l, &s->replica_system);
		check_system_name(l, &s->instances_system);
		check_system_name(l, &s->global_instances_system);
		check_systems_of_pods(l, s);
		if (s->like.text)
			translate_like(l, s);
		VEC_EACH(p, &s->params)
			p->is_own = uses_parameter(s, p->name);
	}
	if (s->like.text) {
		struct system *base = resolve_base(l, s);

		if (!base) {
			s->state = SYSTEM_BROKEN;
			return;
		}
		base = with_product_defaults(l, base, written_like);
		inherit_from(l, s, base);
		inherit_product(s, base, written_like);
		inherit_instructions(s, base, written_like);
	} else if (s->pos.line) {
		set_default_next_leader(&s->layer);
	}
	declare_settings(l, s);
	apply_flush_like(l, s);
	check_aliases(l, s);
	s->state = SYSTEM_RESOLVED;
}

static struct system *known_system(struct loader *l, const char *name, bool builtin)
{
	uint64_t key = hash_bytes(name, strlen(name));

	TABLE_EACH(i, &l->system_index, key) {
		struct system *s = l->systems.at[table_value(&l->system_index, i)];
		if (!s->pos.line == builtin && !strcmp(s->name, name))
			return s;
	}
	const struct embedded *embedded = builtin ? builtin_system(name) : NULL;
	return embedded ? read_builtin(l, embedded) : NULL;
}

/*
 * Finds the system in `like`. Systems of the file come before built-in ones, which may be newer
 * than the file. But a system can extend a built-in one under the same name.
 */
static struct system *base_of(struct loader *l, const struct system *s)
{
	struct system *own = s->pos.line ? known_system(l, s->like.text, false) : NULL;
	struct system *builtin = own && own != s ? NULL : known_system(l, s->like.text, true);

	return builtin ? builtin : own;
}

static struct system *resolve_system(struct loader *l, struct system *s, const char *name,
                                     struct src_pos pos)
{
	if (!s) {
		report_no_such_system(l, name, pos);
		return NULL;
	}
	if (s->state == SYSTEM_RESOLVING) {
		error_at(l, CIRCULAR_LIKE, pos, MSG_CIRCULAR_LIKE, shown(l, name));
		return NULL;
	}
	if (s->state == SYSTEM_UNRESOLVED)
		apply_like(l, s);
	return s->state == SYSTEM_RESOLVED ? s : NULL;
}

/* Returns the system of the file whose name differs at most in case, or NULL. */
static struct system *own_system_in_any_case(const struct loader *l, const char *name)
{
	VEC_EACH(s, &l->systems)
		if ((*s)->pos.line && !ascii_casecmp((*s)->name, name))
			return *s;
	return NULL;
}

/* Returns the first system of the file that has this name in `names`, or NULL. */
static struct system *own_system_by_other_name(const struct loader *l, const char *name)
{
	VEC_EACH(s, &l->systems)
		if ((*s)->pos.line && product_has_same_word(&(*s)->product.names, name))
			return *s;
	return NULL;
}

static struct system *any_system(struct loader *l, const char *name)
{
	struct system *own = known_system(l, name, false);

	return own ? own : known_system(l, name, true);
}

/* Returns the system of the file or the built-in one that this name means, or NULL. */
static struct system *system_called(struct loader *l, const char *name)
{
	const struct embedded *builtin = builtin_system(name);
	struct system *s = known_system(l, name, false);

	if (!s && builtin && !product_of(builtin)->is_late)
		s = known_system(l, name, true);
	if (!s)
		s = own_system_in_any_case(l, name);
	if (!s)
		s = own_system_by_other_name(l, name);
	if (s)
		return s;
	const struct embedded *meant = system_meant_by(name);
	return meant ? any_system(l, meant->name) : NULL;
}

bool is_own_system(struct loader *l, const char *name)
{
	const struct system *system = system_called(l, name);

	return system && system->pos.line;
}

bool is_system_name(struct loader *l, const char *name)
{
	return system_called(l, name);
}

struct system *find_system(struct loader *l, const char *name, struct src_pos pos)
{
	return resolve_system(l, system_called(l, name), name, pos);
}

void describe_product(struct loader *l, struct service *s, const struct system *system)
{
	const struct embedded *namesake = system->pos.line ? builtin_system(system->name) : NULL;
	const struct product *usual = namesake ? product_of(namesake) : &system->product;
	const struct shard_name name =
		system->product.shard_name.one ? system->product.shard_name : usual->shard_name;
	struct arena *arena = &l->builder.model->arena;

	s->purpose = system->product.states_purpose ? system->product.purpose : usual->purpose;
	if (name.one)
		s->shard_name = (struct shard_name){arena_strdup(arena, name.one),
		                                    arena_strdup(arena, name.many)};
}

void check_unused_systems(struct loader *l)
{
	for (size_t i = 0; i < l->systems.len && !is_at(l, EVENT_STOP); i++) {
		struct system *s = l->systems.at[i];
		struct service unused = {0};
		if (!s->pos.line || s->used || !find_system(l, s->name, s->pos))
			continue;
		CLEANUP(vec_release)
		parameter_list params = set_parameters(l, &(parameter_list){0}, s,
		                                       &(struct product_settings){.nrows = 0}, &unused);
		resolve_semantics(&(struct system_use){.l = l, .s = &unused, .pos = s->pos,
		                                       .layer = s->layer, .params = params});
	}
}

void release_systems(struct loader *l)
{
	VEC_EACH(s, &l->systems)
		free_all((*s)->params.at, (*s)->aliases.at);
	vec_free(&l->systems);
	table_release(&l->system_index);
}
