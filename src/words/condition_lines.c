/* condition_lines - says what the data depends on: an order, a late restart, or a rebuild */
#include "words/step_lines.h"

#include <string.h>

#include "analysis/whatif/conditions.h"
#include "model/procedures.h"
#include "model/service.h"
#include "words/phrases.h"

enum { MAX_LINES_PER_KIND = 3, MAX_NAMES_PER_CONDITION = 3 };

/* Conditions that share a line. */
struct condition_group {
	const struct data_condition *first;
	VEC(uint32_t) shards, services, places;
};
typedef VEC(struct condition_group) condition_groups;

/* ---- groups ---- */

static bool is_order(enum condition_kind kind)
{
	return kind < CONDITION_LATE_RESTART;
}

/* An order was simulated for exactly its places, so two different ones are never merged. */
static bool can_share_line(const struct data_condition *a, const struct data_condition *b)
{
	if (!is_order(a->kind))
		return !data_amount_compare(a->loss, b->loss);
	return a->step == b->step && a->has_lost == b->has_lost &&
	       a->needs_failover == b->needs_failover && a->needs_start == b->needs_start &&
	       a->places.len == b->places.len &&
	       (a->loss.kind >= AMOUNT_PART) == (b->loss.kind >= AMOUNT_PART) &&
	       !memcmp(a->places.at, b->places.at, a->places.len * sizeof(*a->places.at));
}

static struct condition_group *group_of(condition_groups *groups, const struct data_condition *c)
{
	VEC_EACH(group, groups)
		if (can_share_line(group->first, c))
			return group;
	vec_push(groups, (struct condition_group){.first = c});
	return &groups->at[groups->len - 1];
}

static void join_group(const struct model *m, struct condition_group *group,
                       const struct data_condition *c)
{
	const uint32_t service = model_service_of(m, c->shard);

	if (!group->shards.len || group->shards.at[group->shards.len - 1] != c->shard)
		vec_push(&group->shards, c->shard);
	if (!group->services.len || group->services.at[group->services.len - 1] != service)
		vec_push(&group->services, service);
	VEC_EACH(p, &c->places) {
		VEC_KEEP(known, &group->places, *known != *p);
		vec_push(&group->places, *p);
	}
}

/* ---- lines ---- */

static const char *name_services_of(struct document *doc, const struct condition_group *group)
{
	return document_list(doc, group->services.at, group->services.len, MAX_NAMES_PER_CONDITION,
	                     sb_add_name_of_service);
}

static void add_service_or_shard(struct strbuf *sb, const struct model *m, uint32_t shard)
{
	sb_add_phrase(sb, m, "{whose %u}", shard);
}

/* Returns "db loses writes". Other shards of a service can need another order, so it names them. */
static const char *name_consequence(struct document *doc, const struct condition_group *group)
{
	const struct data_condition *c = group->first;
	const char *who = document_list(doc, group->shards.at, group->shards.len,
	                                MAX_NAMES_PER_CONDITION, add_service_or_shard);
	const char *what = c->loss.kind >= AMOUNT_PART ? "data" :
	                   c->has_lost                 ? "more writes" :
	                                                 "writes";

	if (c->needs_failover)
		return document_text(doc, "a later failover of %s loses %s", who, what);
	return document_text(doc, group->shards.len == 1 ? "%s loses %s" : "%s lose %s", who, what);
}

static void add_order(struct document *doc, const struct condition_group *group, size_t nsteps)
{
	static const char *const texts[] = {
		[CONDITION_DRAIN_LAST] = "drain %s last%s, or %s",
		[CONDITION_START_FIRST] = "start %s first%s, or %s",
		[CONDITION_START_TOGETHER] = "start %s at the same time%s, or %s",
		[CONDITION_DRAIN_FIRST] = "drain %s first%s, or %s",
		[CONDITION_DRAIN_TOGETHER] = "drain %s at the same time%s, or %s",
	};
	const struct data_condition *c = group->first;
	const char *when = c->step < nsteps ? document_text(doc, " in step %zu", c->step) : "";

	if (c->needs_start) /* the leader is the last of the places */
		when = document_text(doc, "%s, and start {place %u} first", when,
		                     c->places.at[c->places.len - 1]);
	document_line(
		doc, LABEL_RISK, texts[c->kind],
		document_list(doc, c->places.at, c->places.len, MAX_NAMES_PER_CONDITION, sb_add_place),
		when, name_consequence(doc, group));
}

/* Returns whether the line can name the only primary that it is about. */
static bool has_one_primary(const struct condition_group *group)
{
	return group->places.len == 1 && !group->first->is_example;
}

/* Once another step has followed, the failover is over. */
static void add_late_restart(struct document *doc, const struct condition_group *group,
                             size_t nsteps)
{
	const bool is_past = group->first->step < nsteps;
	const char *loses = is_past ? "would have lost" : group->services.len == 1 ? "loses" : "lose";
	const struct data_amount loss = group->first->loss;
	const char *amount = loss.kind >= AMOUNT_PART ? "all of that primary's data" : "more writes";

	if (loss.kind == AMOUNT_LIMITED)
		amount = document_text(doc, "up to {exact %jd} of writes", loss.limit);
	document_line(
		doc, LABEL_RISK, "if %s %s before the failover, %s %s %s",
		has_one_primary(group) ? document_text(doc, "{place %u}", *group->places.at) : "a primary",
		is_past ? "had restarted" : "restarts", name_services_of(doc, group), loses, amount);
}

static void add_rebuilt_primary(struct document *doc, const struct condition_group *group)
{
	if (has_one_primary(group))
		document_line(doc, LABEL_ASSUMES,
		              "{place %u} was rebuilt as a standby of %s; otherwise it is a second primary",
		              *group->places.at, name_services_of(doc, group));
	else
		document_line(
			doc, LABEL_ASSUMES,
			"each old primary of %s was rebuilt as a standby; otherwise it is a second primary",
			name_services_of(doc, group));
}

static const char *name_places_of(struct document *doc, const struct condition_group *group)
{
	return document_list(doc, group->places.at, group->places.len, MAX_NAMES_PER_CONDITION,
	                     sb_add_place);
}

/* Adds a procedure of the products of a group, each text once. Returns whether there is any. */
static bool add_procedures(struct document *doc, enum document_label label,
                           const struct condition_group *group, enum procedure which)
{
	CLEANUP(vec_release) VEC(const char *) said = {0};

	VEC_EACH(v, &group->services) {
		const char *text = procedures_of(&doc->model->services[*v])->of[which];
		bool is_new = text;

		VEC_EACH(earlier, &said)
			is_new = is_new && strcmp(*earlier, text) != 0;
		if (!is_new)
			continue;
		vec_push(&said, text);
		document_add_instructions(doc, label, NULL, text);
	}
	return said.len;
}

static void add_raised_quorum(struct document *doc, const struct condition_group *group)
{
	document_line(doc, LABEL_ASSUMES,
	              "a person raised the quorum of %s again; otherwise a failover can lose writes",
	              name_services_of(doc, group));
	add_procedures(doc, LABEL_THEN, group, PROCEDURE_RAISE);
}

static void add_start_rule(struct document *doc, const struct condition_group *group)
{
	document_line(
		doc, LABEL_RISK,
		"start a majority of its coordinator, then the last leader, and the others only once it "
		"leads, or %s can lose writes",
		name_services_of(doc, group));
	if (!add_procedures(doc, LABEL_HOW, group, PROCEDURE_FULL_START))
		document_line(doc, LABEL_FIND_OUT, "the members' logs say who led last");
}

static bool has_stopped_shard(const struct state *s, const struct service *sv)
{
	for (uint32_t i = 0; i < sv->nshards; i++)
		if (is_fully_stopped(s, sv->first_shard + i))
			return true;
	return false;
}

void document_add_start_rule(struct document *doc, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	struct condition_group stopped = {0};

	for (uint32_t v = 0; v < m->nservices; v++)
		if (has_start_rule(&m->services[v]) && has_stopped_shard(s, &m->services[v]))
			vec_push(&stopped.services, v);
	if (stopped.services.len)
		add_start_rule(doc, &stopped);
	vec_free(&stopped.services);
}

static void add_condition_groups(struct document *doc, const condition_groups *groups,
                                 size_t nsteps)
{
	const size_t shown = document_limit(doc, groups->len, MAX_LINES_PER_KIND);
	bool has_more = shown < groups->len;

	ARRAY_EACH(group, groups->at, shown) {
		if (group->first->kind == CONDITION_REBUILT)
			add_rebuilt_primary(doc, group);
		else if (group->first->kind == CONDITION_RETIRED)
			document_line(
				doc, LABEL_ASSUMES,
				"the old members of %s stay off on %s; otherwise they are a second cluster",
				name_services_of(doc, group), name_places_of(doc, group));
		else if (group->first->kind == CONDITION_CAUGHT_UP)
			document_line(doc, LABEL_ASSUMES,
			              "the standby of %s had all writes before %s shut down",
			              name_services_of(doc, group), name_places_of(doc, group));
		else if (group->first->kind == CONDITION_RAISED)
			add_raised_quorum(doc, group);
		else if (group->first->kind == CONDITION_LEADER_FIRST)
			add_start_rule(doc, group);
		else if (group->first->kind == CONDITION_LATE_RESTART)
			add_late_restart(doc, group, nsteps);
		else
			add_order(doc, group, nsteps);
		has_more |= group->first->is_example && is_order(group->first->kind);
	}
	if (has_more)
		document_line(doc, LABEL_RISK, "other shards depend on such timing, too");
}

static void add_conditions_of_kind(struct document *doc, const struct data_conditions *conditions,
                                   enum condition_kind kind, size_t nsteps)
{
	CLEANUP(vec_release) condition_groups groups = {0};

	VEC_EACH(c, &conditions->all)
		if (c->kind == kind)
			join_group(doc->model, group_of(&groups, c), c);
	add_condition_groups(doc, &groups, nsteps);
	VEC_EACH(group, &groups)
		free_all(group->shards.at, group->services.at, group->places.at);
}

void document_add_data_conditions(struct document *doc, const struct state *s)
{
	CLEANUP(data_conditions_release) struct data_conditions conditions = data_conditions_find(s);

	for (enum condition_kind kind = 0; kind < CONDITION_KINDS; kind++)
		add_conditions_of_kind(doc, &conditions, kind, state_position(s));
	if (conditions.is_cut_short)
		document_line(doc, LABEL_NOT_CHECKED,
		              "whether each shard keeps its data in any order of starts and stops");
}
