/*
 * stated_facts - keeps a result from ignoring what the file says about a service
 *
 * A service can state a fact that its system has no use for: `failover: manual` without a standby,
 * or a `lag` although every write waits for its replicas. Each row of `facts` notices one such
 * fact. If the product can be run that way, the row changes the service so that the fact counts.
 * Otherwise, it becomes an unknown, and only the results that it would change are in doubt.
 *
 * The engine uses the other times in every system. The laws in stated_facts.py try each key
 * of the schema, so a new one that needs a row fails there.
 */
#include "base/text.h"
#include "loader/system/stated_members_p.h"
#include "loader/system/system_p.h"

/* A service whose semantics are resolved. */
struct stating_service {
	struct system_use *use;
	struct service_draft *draft;
	const struct semantics *sem;
	struct stated_members members;
};

/* The service as it would be if a fact counted, and the texts of the unknown. */
struct fact_reading {
	struct other_value values[3];
	uint32_t nvalues;
	const char *objection; /* why the fact has no effect */
	const char *worse, *fix;
};

static void read_as(struct fact_reading *r, const char *key, const char *value)
{
	r->values[r->nvalues++] = (struct other_value){key, value};
}

/* Sets a field as if the service had it in place of the key `by`. */
static void imply_field(struct stating_service *x, enum system_field field, const char *value,
                        enum system_field by)
{
	const struct scalar implied = {value, x->use->layer.fields[by].pos};

	x->use->layer.fields[field] = implied;
	x->draft->layer.fields[field] = implied;
}

static const char *time_as_value(const struct stating_service *x, duration time)
{
	return arena_printf(&x->use->l->arena, "%jdus", time);
}

/* ---- failover ---- */

/* Returns whether `failover` and `promote` are about standbys, and not about the voters. */
static bool promotes_only_standbys(const struct stating_service *x)
{
	if (!x->members.has_standbys)
		return false;
	return x->sem->switches != SWITCHES_LEADER || x->members.voters == 1 ||
	       (x->members.lists_standby && !x->members.has_voting_standby);
}

static bool person_replaces_leader(const struct stating_service *x)
{
	return x->sem->has_leader && semantics_replace_leader_by_hand(x->sem);
}

/* Returns whether every failover would be manual if the service didn't set `failover`. */
static bool is_manual_by_default(const struct stating_service *x)
{
	const struct scalar usual = x->use->system->layer.fields[SYSTEM_FAILOVER];

	return text_is_any_of(evaluate_setting(x->use, usual).text, "operator");
}

/* Returns whether the system's unclean election would promote a standby ahead of the person. */
static bool election_overtakes_person(const struct stating_service *x)
{
	return x->sem->failover == FAILOVER_MANUAL && !x->use->layer.fields[SYSTEM_UNCLEAN].pos.line &&
	       (x->sem->unclean == UNCLEAN_AUTO || x->sem->unclean == UNCLEAN_FAILURE);
}

static bool is_failover_unused(const struct stating_service *x)
{
	const enum failover failover = x->sem->failover;

	if (failover != FAILOVER_MANUAL && failover != FAILOVER_OPERATOR && failover != FAILOVER_NONE)
		return false;
	if (person_replaces_leader(x))
		return false;
	return !promotes_only_standbys(x) || is_manual_by_default(x) || election_overtakes_person(x);
}

static void count_failover(struct stating_service *x)
{
	if (x->sem->failover == FAILOVER_NONE)
		return;
	if (promotes_only_standbys(x) && election_overtakes_person(x))
		imply_field(x, SYSTEM_UNCLEAN, "voters", SYSTEM_FAILOVER);
	else if (x->sem->switches == SWITCHES_LEADER)
		imply_field(x, SYSTEM_FAILOVER, "operator", SYSTEM_FAILOVER);
	else if (x->sem->switches == SWITCHES_SITE)
		make_other_sites_passive(x->use, x->draft);
}

static void read_failover(const struct stating_service *x, struct fact_reading *ret)
{
	read_as(ret, "leader", "one");
	read_as(ret, "failover", "operator");
	ret->objection = "its members take over by themselves";
	ret->worse = "each failover waits for a person";
	ret->fix =
		"give the members that don't take over 'role: standby'; if all do, remove 'failover'";
	if (x->members.has_voting_standby)
		ret->fix = "if a person promotes the standby, write 'system: primary-standby'; otherwise, "
				   "remove 'failover'";
	if (x->sem->failover == FAILOVER_NONE) {
		read_as(ret, "operator", "1y");
		ret->worse = "nothing replaces a member until it is repaired";
	}
}

/* ---- promote and elect ---- */

static bool is_promotion_unused(const struct stating_service *x)
{
	const bool election_covers_it = x->sem->has_leader && x->sem->elect >= x->sem->promote;

	return x->sem->promote && !election_covers_it && !person_replaces_leader(x) &&
	       !promotes_only_standbys(x);
}

static void count_promotion(struct stating_service *x)
{
	if (x->sem->switches == SWITCHES_LEADER)
		imply_field(x, SYSTEM_ELECT, time_as_value(x, x->sem->promote), SYSTEM_PROMOTE);
}

/* Reads a time as part of each failover. `key` holds that part in a system with a leader. */
static void read_as_failover_time(const struct stating_service *x, duration time, const char *key,
                                  struct fact_reading *ret)
{
	if (!x->sem->has_leader) {
		key = "reroute";
		time = duration_add(time, x->sem->reroute);
	}
	read_as(ret, key, time_as_value(x, time));
	ret->worse = "a failover takes that long";
	ret->fix = arena_printf(&x->use->l->builder.model->arena,
	                        "if it does, write '%s: %s' instead; otherwise, remove it", key,
	                        TEXT(&x->use->l->arena, sb_add_duration, time));
}

static void read_promotion(const struct stating_service *x, struct fact_reading *ret)
{
	read_as_failover_time(x, x->sem->promote, "elect", ret);
	ret->objection = "its members take over without a promotion";
}

static bool is_election_unused(const struct stating_service *x)
{
	if (!x->sem->has_leader)
		return x->sem->elect;
	return x->sem->elect > x->sem->promote && (person_replaces_leader(x) || x->members.voters == 1);
}

static void read_election(const struct stating_service *x, struct fact_reading *ret)
{
	read_as_failover_time(x, x->sem->elect, "promote", ret);
	ret->objection = "it holds no election";
}

/* ---- switchover ---- */

static bool is_switchover_unused(const struct stating_service *x)
{
	return x->sem->switchover && !(x->sem->has_leader && semantics_hand_over_first(x->sem));
}

static void read_switchover(const struct stating_service *x, struct fact_reading *ret)
{
	if (x->sem->has_leader) {
		read_as(ret, "handover", "before");
		ret->fix = "if it does, add 'handover: before'; otherwise, remove 'switchover'";
	} else {
		read_as(ret, "leader", "one");
		read_as(ret, "handover", "before");
		ret->fix =
			"if it does, add 'leader: one, handover: before'; otherwise, remove 'switchover'";
	}
	ret->objection = "no member hands over before it stops";
	ret->worse = "a drain pauses it that long";
}

/* ---- lag ---- */

/* Returns whether the members that the file calls late aren't needed for a quorum. */
static bool may_lag_behind(const struct stating_service *x, const struct expr *quorum)
{
	return !x->members.has_voting_standby && quorum_spares_a_site(x->use, quorum);
}

/* Returns the `ack` with which the catalog suspects that this product copies later, or NULL. */
static const char *suspected_ack(const struct system_use *u)
{
	ARRAY_EACH(p, u->system->assumes, u->system->nassumes)
		if (has_usual_values(p) && p->nconditions && !strcmp(p->otherwise->name, "ack") &&
		    meets_conditions_of(u, p) && !answers_premise(u, p))
			return p->otherwise->text;
	return NULL;
}

static bool is_lag_unused(const struct stating_service *x)
{
	const struct quorums *q = &x->sem->quorums;

	if (!x->sem->lag || !x->sem->min_fragments || q->ack_rule == ACK_LEADER)
		return false;
	if (suspected_ack(x->use))
		return true;
	return !x->members.has_standbys && (q->ack_rule == ACK_INSYNC || !may_lag_behind(x, &q->ack));
}

static void count_lag(struct stating_service *x)
{
	const char *ack = suspected_ack(x->use);

	if (ack)
		imply_field(x, SYSTEM_ACK, ack, SYSTEM_LAG);
}

/* A member that lags leaves the in-sync replicas, as long as a write quorum remains. */
static void read_lag(const struct stating_service *x, struct fact_reading *ret)
{
	const struct quorums *q = &x->sem->quorums;
	struct model *m = x->use->l->builder.model;

	if (q->ack_rule == ACK_INSYNC && may_lag_behind(x, &q->write))
		read_as(ret, "ack", q->write.text);
	else
		read_as(ret, "ack", x->sem->has_leader ? "leader" : "1");
	read_as(ret, "write", "any"); /* the loss of a majority wouldn't be limited by `lag` */
	ret->objection = "its replicas count as synchronous";
	ret->worse = "writes don't wait for those that lag";
	ret->fix = arena_printf(&m->arena,
	                        "if they only follow, add 'remote: {outside: %s, role: standby}'; if "
	                        "writes wait for them, remove 'lag'",
	                        level_label(m, x->members.site_level));
}

/* ---- all keys ---- */

/* An earlier row can give a later one its use: a passive site has a lag and a promotion. */
static const struct stated_fact {
	enum system_field key;
	bool (*is_unused)(const struct stating_service *x);
	void (*count)(struct stating_service *x); /* does nothing if the product can't; may be NULL */
	void (*read)(const struct stating_service *x, struct fact_reading *ret);
} facts[] = {
	{SYSTEM_FAILOVER, is_failover_unused, count_failover, read_failover},
	{SYSTEM_PROMOTE, is_promotion_unused, count_promotion, read_promotion},
	{SYSTEM_ELECT, is_election_unused, NULL, read_election},
	{SYSTEM_SWITCHOVER, is_switchover_unused, NULL, read_switchover},
	{SYSTEM_LAG, is_lag_unused, count_lag, read_lag},
};

/*
 * Returns whether the service sets a key, or a system of the file sets it on top of a built-in one.
 * A system that defines its own quorums only has defaults, for any layout.
 */
static bool states_key(const struct stating_service *x, enum system_field key)
{
	const struct system *system = x->use->system;

	if (x->draft->layer.fields[key].text)
		return true;
	if (key == SYSTEM_FAILOVER && x->sem->switches == SWITCHES_SITE &&
	    x->draft->by_settings.fields[key].text)
		return true;
	return system->builtin_name && system->layer.fields[key].pos.line &&
	       !system->layer.fields[SYSTEM_WRITE].pos.line;
}

/* Returns whether the service states a fact that has no effect. Updates x->members. */
static bool has_unused_fact(struct stating_service *x, const struct stated_fact *fact)
{
	if (x->use->l->errors.count || !x->use->s->nshards || !states_key(x, fact->key))
		return false;
	x->members = describe_stated_members(x->use->l, x->draft);
	return x->members.is_replicated && fact->is_unused(x);
}

void count_stated_facts(struct system_use *u, struct service_draft *draft)
{
	struct stating_service x = {u, draft, .sem = &u->s->sem};

	ARRAY_EACH(fact, facts, COUNT_OF(facts)) {
		if (!fact->count || !has_unused_fact(&x, fact))
			continue;
		fact->count(&x);
		*u->s = without_semantics(*u->s);
		resolve_semantics(u);
	}
}

/* ---- the other values of a doubt that the file states ---- */

typedef VEC(struct other_value) other_values;

static bool sets_key(const other_values *values, enum system_field key)
{
	VEC_EACH(value, values)
		if (!strcmp(value->key, system_field_names[key]))
			return true;
	return false;
}

/* Adds what the values would imply if the service stated them. */
static void add_implied_values(const struct system_use *u, const struct service_draft *draft,
                               struct system *written, other_values *values)
{
	const struct changed_semantics *then = resolve_otherwise(u->l, draft, written, values->at,
	                                                         (uint32_t)values->len);
	struct system_use use = *u;
	struct service_draft implied = *draft;

	if (!then || !u->s->nshards)
		return;
	struct stating_service x = {&use, &implied, &then->sem, describe_stated_members(u->l, draft)};

	ARRAY_EACH(fact, facts, x.members.is_replicated ? COUNT_OF(facts) : 0) {
		const bool changes_roles = fact->key == SYSTEM_FAILOVER && x.sem->switches == SWITCHES_SITE;

		if (fact->count && !changes_roles && sets_key(values, fact->key) && fact->is_unused(&x))
			fact->count(&x);
	}
	for (size_t i = 0; i < NSYSTEM_FIELDS; i++)
		if (implied.layer.fields[i].text != draft->layer.fields[i].text)
			vec_push(values,
			         (struct other_value){system_field_names[i], implied.layer.fields[i].text});
}

/* Returns the semantics with what the values imply, or NULL if they imply nothing. */
static const struct changed_semantics *resolve_as_stated(const struct system_use *u,
                                                         const struct service_draft *draft,
                                                         struct system *written,
                                                         const struct other_value *given,
                                                         uint32_t n)
{
	CLEANUP(vec_release) other_values values = {0};

	vec_append(&values, given, n);
	add_implied_values(u, draft, written, &values);
	if (values.len == n)
		return NULL;
	return resolve_otherwise(u->l, draft, written, values.at, (uint32_t)values.len);
}

void count_facts_in_doubts(const struct system_use *u, const struct service_draft *draft,
                           struct system *written)
{
	VEC_EACH(stated, &u->l->stated_unknowns) {
		if (u->l->errors.count || unknown_row(&stated->unknown)->details != DETAILS_VALUE ||
		    strcmp(stated->service, draft->entry.name) != 0)
			continue;
		const struct changed_semantics *counted = resolve_as_stated(
			u, draft, written, stated->otherwise, stated->notherwise);

		ARRAY_EACH(doubt, u->l->unknowns.at, counted ? u->l->unknowns.len : 0)
			if (doubt->service == u->l->services.len && unknowns_are_alike(doubt, &stated->unknown))
				doubt->value.otherwise = counted;
	}
}

/* ---- facts without an effect ---- */

static struct unknown unknown_about_fact(const struct stating_service *x, const char *key,
                                         struct scalar value, const struct fact_reading *reading)
{
	struct loader *l = x->use->l;
	struct arena *arena = &l->builder.model->arena;
	const char *name = x->draft->entry.name;

	return (struct unknown){
		.id = arena_printf(arena, "%s" UNKNOWN_STATED "%s", name, key),
		.text = arena_printf(arena, "%s has '%s: %s', but %s", name, key, shown(l, value.text),
	                         reading->objection),
		.worse = reading->worse,
		.fix = reading->fix,
		.pos = value.pos,
	};
}

/* Doubts that a witness has the data, in a product whose members all do. */
static void suspect_full_witness(const struct stating_service *x, struct system *written)
{
	static const struct fact_reading reading = {
		.objection = "each member of its system has all the data",
		.worse = "that one has no copy",
		.fix = "if it is a full member, write 'role: voter'",
	};
	struct loader *l = x->use->l;
	uint32_t roles;
	const char *word = find_full_witness(l, x->draft, &roles);

	if (!word || !x->sem->min_fragments)
		return;
	struct unknown d = unknown_about_fact(x, "role", (struct scalar){word, x->use->s->pos},
	                                      &reading);

	d.value.roles = roles;
	d.value.has_other_roles = true;
	add_plausible(l, x->draft, written, d, NULL, 0);
}

void suspect_unused_facts(struct system_use *u, struct service_draft *draft, struct system *written)
{
	struct stating_service x = {u, draft, .sem = &u->s->sem};

	ARRAY_EACH(fact, facts, COUNT_OF(facts)) {
		struct fact_reading reading = {0};

		if (!has_unused_fact(&x, fact))
			continue;
		fact->read(&x, &reading);
		const struct scalar value = evaluate_setting(u, u->layer.fields[fact->key]);
		const struct unknown d = unknown_about_fact(&x, system_field_names[fact->key], value,
		                                            &reading);

		add_plausible(u->l, draft, written, d, reading.values, reading.nvalues);
	}
	if (!u->l->errors.count)
		suspect_full_witness(&x, written);
}
