/* stated_quorum - applies `quorum` to a pattern, or compares it with the rule of a product */
#include "loader/system/stated_quorum_p.h"

#include "base/messages.h"
#include "base/text.h"
#include "loader/hints_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/values_p.h"

static const struct operation {
	const char *key;
	enum quorum_field quorum;
	enum system_field field;
} operations[] = {{"write", QUORUM_WRITE, SYSTEM_WRITE}, {"read", QUORUM_READ, SYSTEM_READ}};

/* ---- values ---- */

static void hint_forms(struct loader *l, struct diag *d)
{
	add_hint(l, d, "say how many replicas must be up: a number, majority, all, a percentage, or "
	         "{write: N, read: N}");
}

static struct scalar checked_value(struct loader *l, struct scalar value)
{
	if (is_valid_quorum(l, value.text))
		return value;
	hint_forms(l, error_at(l, BAD_EXPRESSION, value.pos, MSG_BAD_QUORUM));
	return (struct scalar){0};
}

static const struct operation *operation_named(const char *key)
{
	ARRAY_EACH(op, operations, COUNT_OF(operations))
		if (!strcmp(op->key, key))
			return op;
	return NULL;
}

static void read_operations(struct loader *l, const struct yaml_node *mapping,
                            struct stated_quorum *q)
{
	YAML_EACH(key, mapping) {
		const struct operation *op = operation_named(key->text);

		if (!op) {
			hint_forms(l, error_at(l, UNKNOWN_KEY, key->pos, MSG_UNKNOWN_KEY, shown(l, key->text)));
			return;
		}
		q->written[op->quorum] =
			checked_value(l, (struct scalar){yaml_text(key->value), key->value->pos});
	}
}

void store_quorum(struct loader *l, void *target, const struct field *field)
{
	struct service_draft *draft = target;
	const struct scalar key = {field->name, draft->seen[field - l->service->fields]};
	const struct yaml_node *value = take_tree(l);

	if (key.pos.line) /* otherwise, the key is misspelled, and has its own error */
		vec_push(&draft->params, parameter_with_value(key, value));
}

/* ---- patterns ---- */

/* Products such as ceph-mon are other names of these systems, so the written name decides. */
static bool names_pattern(const char *name)
{
	static const char *const patterns[] = {
		"raft",
		"consensus",
		"paxos",
		"multi-paxos",
		"viewstamped-replication",
		"majority",
		"quorum",
		"stretch-cluster",
		"two-phase-commit",
		"two-phase",
		"2pc",
		"primary-standby",
		"primary-replica",
		"primary-secondary",
		"leader-follower",
		"master-replica",
		"master-slave",
		"active-passive",
		"multi-master",
		"multi-primary",
		"master-master",
		"active-active",
		"primary-backup",
		"backup",
		"standalone",
		"single",
		"single-server",
		"single-node",
		"single-instance",
		"regional-service",
		"external",
		"erasure-code",
		"sync-standby",
		NULL,
	};

	return text_is_among_words(name, patterns);
}

static bool field_is(const struct system *system, enum system_field field, const char *text)
{
	const char *has = system->layer.fields[field].text;

	return has && !strcmp(has, text);
}

static bool is_stateless(const struct system *system)
{
	return field_is(system, SYSTEM_REBUILD, "0") && field_is(system, SYSTEM_LEADER, "none") &&
	       field_is(system, SYSTEM_WRITE, "1");
}

/* A system of the file is a product only if it inherits its write quorum from one. */
bool has_rule_of_product(struct loader *l, const struct system *system, const char *name)
{
	if (is_stateless(system) || system->layer.fields[SYSTEM_WRITE].pos.line)
		return false;
	while (system && system->pos.line) {
		name = system->like.text;
		const struct system *base = name ? find_system(l, name, system->pos) : NULL;

		system = base == system ? NULL : base; /* it is like the built-in system of its name */
	}
	return name && !names_pattern(name);
}

static void set_fields(struct loader *l, const struct stated_quorum *q, struct layer *layer)
{
	ARRAY_EACH(op, operations, COUNT_OF(operations)) {
		const struct scalar value = q->written[op->quorum];
		struct scalar *field = &layer->fields[op->field];

		if (value.text && field->text) {
			struct diag *d = error_at(l, CLASHING_KEYS, q->key, MSG_QUORUM_SET_TWICE, op->key);

			load_error_also(d, field->pos, "the other one");
			add_hint(l, d, "keep one of them; 'quorum' also takes {write: N, read: N}");
		} else if (value.text) {
			*field = (struct scalar){quorum_text(l, value.text), value.pos};
		}
	}
}

struct stated_quorum take_quorum(struct loader *l, struct service_draft *draft,
                                 const struct system *system)
{
	const struct parameter *key = find_parameter(&draft->params, QUORUM_KEY);

	if (!key || system_has_parameter(system, QUORUM_KEY))
		return (struct stated_quorum){0};
	struct stated_quorum q = {
		.key = key->key,
		.is_mapping = yaml_first(key->tree) && key->tree->kind == YAML_MAPPING,
		.is_of_product = has_rule_of_product(l, system, draft->system.text),
	};

	if (q.is_mapping)
		read_operations(l, key->tree, &q);
	else
		q.written[QUORUM_WRITE] = checked_value(l, key->value);
	if (!q.is_mapping && !q.is_of_product)
		q.written[QUORUM_READ] = q.written[QUORUM_WRITE];
	VEC_KEEP(p, &draft->params, p != key);
	if (!q.is_of_product)
		set_fields(l, &q, &draft->layer);
	return q;
}

/* ---- products ---- */

/* What the file says about a product's writes or reads. */
struct claim {
	const struct system_use *u;
	const struct service_draft *draft;
	struct system *system;
	const struct operation *op;
	struct scalar value;
};

/* A shard whose rule isn't the claimed one. A count is 0 if it depends on where replicas are. */
struct quorum_gap {
	const struct expr *rule;
	uint32_t needed, claimed, members, votes;
};

/* Returns how many of the votes an expression needs, or 0 if it matters which ones they are. */
static uint32_t count_needed(const struct system_use *u, const struct expr *e, uint32_t votes)
{
	uint32_t needed = 0;

	ARRAY_EACH(term, e->terms, e->nterms) {
		if (term->level && count_domains_above(&u->l->builder, u->s, term->level, 2, true) > 1)
			return 0;
		needed = MAX(needed, term_votes(term, votes));
	}
	return needed;
}

static uint32_t count_claimed(const struct claim *c, uint32_t members)
{
	const unsigned share = parse_percentage(c->value.text);
	struct expr e;

	if (share)
		return (members * share + WHOLE - 1) / WHOLE;
	return parse_quorum(c->u->l, c->value.text, &e) ? count_needed(c->u, &e, members) : 0;
}

/* Standbys count as members: nobody calls a primary a majority of itself and two standbys. */
static struct quorum_gap compare_for_roles(const struct claim *c, const struct service *s,
                                           uint32_t roles)
{
	const struct roleset *set = &c->u->l->builder.rolesets.at[roles];
	const struct role_counts counts = formula_count_copies(&s->sem.copies, set->roles, set->len);
	const struct quorums *rules = &semantics_of_roles(s, roles)->quorums;
	const struct expr *rule = c->op->quorum == QUORUM_WRITE ? &rules->write : &rules->read;
	uint32_t votes = 0;

	for (enum role role = 0; role < ROLES; role++)
		votes += role_info[role].votes ? counts.of[role] : 0;
	const uint32_t members = votes + counts.of[ROLE_STANDBY];

	return (struct quorum_gap){rule, count_needed(c->u, rule, votes), count_claimed(c, members),
	                           members, votes};
}

/* Returns whether any shard differs, with the semantics of `s`. */
static bool find_difference(const struct claim *c, const struct service *s, struct quorum_gap *ret)
{
	const struct builder *b = &c->u->l->builder;
	CLEANUP(free_pointer) bool *is_compared = xcalloc(b->rolesets.len, sizeof(*is_compared));

	ARRAY_EACH(shard, b->shards.at + s->first_shard, s->nshards) {
		if (is_compared[shard->roles])
			continue;
		is_compared[shard->roles] = true;
		const struct quorum_gap d = compare_for_roles(c, s, shard->roles);

		if (d.needed ? d.needed != d.claimed : strcmp(d.rule->text, c->value.text) != 0) {
			*ret = d;
			return true;
		}
	}
	return false;
}

static bool holds_with(const struct claim *c, const char *key, const char *value)
{
	const struct other_value setting = {key, value};
	struct service_draft draft = *c->draft;

	draft.params = (parameter_list){0};
	VEC_EACH(p, &c->draft->params) /* an unknown key would fail every trial */
		if (system_has_parameter(c->system, p->name) || find_parameter(&c->u->params, p->name))
			vec_push(&draft.params, *p);
	const struct changed_semantics *changed =
		resolve_otherwise(c->u->l, &draft, c->system, &setting, 1);
	struct service other = *c->u->s;
	struct quorum_gap unused;

	vec_free(&draft.params);
	if (!changed)
		return false;
	other.sem = changed->sem;
	other.by_roles = changed->by_roles;
	other.nby_roles = changed->nby_roles;
	return !find_difference(c, &other, &unused);
}

/* Returns whether a value gives each host its own shard, which holds_with() doesn't try. */
static bool splits_by_host(const struct claim *c, const char *key, const char *value)
{
	const struct yaml_node *effects = product_settings_find(&c->draft->settings, "effects", key);

	return effects && yaml_get(product_setting_meaning(effects, value), "stays_on_host");
}

/* Returns a value of a setting with which the claim holds, or NULL. */
static const char *find_fitting_value(const struct claim *c, const char *key, uint32_t claimed)
{
	const struct parameter *p = parameter_set_by(c->u->system, &c->u->params, key);
	struct arena *arena = &c->u->l->arena;
	const char *best = NULL;

	if (!p)
		return NULL;
	ARRAY_EACH(choice, p->choices, p->nchoices)
		if ((!best || !strcmp(choice->text, c->value.text)) &&
		    !splits_by_host(c, key, choice->name) && holds_with(c, key, choice->name))
			best = choice->name;
	/* some settings count the copies besides the primary */
	for (uint32_t fewer = 0; fewer <= 1 && claimed && !best; fewer++) {
		const char *number = arena_printf(arena, "%u", claimed - fewer);

		if (holds_with(c, key, number))
			best = number;
	}
	return best;
}

/* Returns the product's own name for a parameter, such as min.insync.replicas, if it has one. */
static const char *name_in_product(const struct system_use *u, const char *key)
{
	const struct parameter *p = find_parameter(&u->params, key);

	VEC_EACH(alias, &u->system->aliases)
		if (p && !p->is_set && !strcmp(alias->parameter, key) && strchr(alias->name, '.'))
			return alias->name;
	return key;
}

#define USE_RULE "to use the product's rule, remove this quorum"

static void hint_difference(const struct claim *c, const struct quorum_gap *diff, struct diag *d)
{
	struct loader *l = c->u->l;
	const struct parameter_names *settings = &c->u->s->set_by[c->op->quorum];

	ARRAY_EACH(setting, settings->at, settings->n) {
		const char *key = name_in_product(c->u, *setting);
		const char *value = find_fitting_value(c, key, diff->claimed);

		if (value) {
			add_hint(l, d, "if the cluster is configured so, set '%s: %s'", shown(l, key), value);
			d->alternative = USE_RULE;
			return;
		}
	}
	add_hint(l, d, USE_RULE);
	if (diff->claimed && diff->claimed <= diff->votes)
		d->alternative = arena_printf(&l->errors.diags->arena,
		                              "to override that rule in the simulation, add '%s: %u' to the "
		                              "service", c->op->key, diff->claimed);
}

static void check_claim(const struct claim *c)
{
	struct loader *l = c->u->l;
	const struct parameter_names *settings = &c->u->s->set_by[c->op->quorum];
	struct quorum_gap diff;

	if (!find_difference(c, c->u->s, &diff))
		return;
	const char *product = c->draft->system.text ? c->draft->system.text : c->system->name;
	const char *rule = shown(l, diff.rule->text);
	const char *needed = diff.needed ?
	                         arena_printf(&l->arena, "%u of %u replicas", diff.needed, diff.members) :
	                         arena_printf(&l->arena, "'%s'", rule);
	struct diag *d = error_at(l, CLASHING_KEYS, c->value.pos, MSG_QUORUM_DIFFERS,
	                          shown(l, c->value.text), shown(l, product), needed, c->op->key);

	if (diff.needed && !is_whole_number(rule) && diff.rule->terms->scope == SCOPE_WHOLE)
		add_note(l, d, arena_printf(&l->arena, "its rule is '%s'", rule));
	ARRAY_EACH(setting, settings->at, settings->n)
		add_note(l, d, arena_printf(&l->arena, "this depends on '%s'",
		                            shown(l, name_in_product(c->u, *setting))));
	hint_difference(c, &diff, d);
}

static bool waits_for_share(const struct quorums *q)
{
	if (q->ack_rule == ACK_INSYNC)
		return true;
	return q->ack_rule == ACK_EXPR && q->ack.nterms && q->ack.terms[0].count != COUNT_NUMBER;
}

/* Records what the rules FL442 and FL443 need to know about the way the file states a quorum. */
static void describe_own_quorum(const struct system_use *u, const struct service_draft *draft,
                                const struct stated_quorum *q)
{
	const char *rule = u->system->layer.fields[SYSTEM_WRITE].text;
	const char *stated = q->is_of_product ? NULL : q->written[QUORUM_WRITE].text;
	const struct semantics *sem = &u->s->sem;

	u->s->overrides_majority = draft->layer.fields[SYSTEM_WRITE].text && sem->has_leader &&
	                           sem->min_fragments && (!rule || !strcmp(rule, "majority")) &&
	                           sem->quorums.ack_rule == ACK_EXPR && (draft->system.text || stated);
	u->s->states_share_as_quorum = stated && !is_whole_number(stated) && strcmp(stated, "any") != 0;
	if (draft->layer.fields[SYSTEM_ACK].text && waits_for_share(&sem->quorums))
		u->s->ack_share_pos = draft->layer.fields[SYSTEM_ACK].pos;
}

void settle_quorum(const struct system_use *u, const struct service_draft *draft,
                   struct system *system, const struct stated_quorum *q)
{
	static const char *const key[] = {QUORUM_KEY};
	const struct quorums *rules = &u->s->sem.quorums;
	const struct model *m = u->l->builder.model;
	/* after these other errors, the rule may not be what it seems */
	const bool is_comparable = u->s->nshards && !u->l->lacks_replicas && rules->write.nterms &&
	                           rules->read.nterms && count_named_levels(m) == m->nlevels;

	describe_own_quorum(u, draft, q);
	ARRAY_EACH(op, operations, COUNT_OF(operations)) {
		const struct claim claim = {u, draft, system, op, q->written[op->quorum]};

		if (claim.value.text && !q->is_of_product)
			u->s->set_by[op->quorum] = (struct parameter_names){key, 1};
		else if (claim.value.text && is_comparable)
			check_claim(&claim);
	}
}
