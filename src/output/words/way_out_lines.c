/* way_out_lines - the lines `way out`: what ends an outage, or brings missing writes back */
#include "output/words/outcome_text.h"

#include <string.h>

#include "analysis/revive/losses.h"
#include "base/table.h"
#include "model/offers.h"
#include "output/words/recovery_words.h"
#include "output/words/loss_lines.h"
#include "output/words/unknown_words.h"

enum { MAX_PLACES = 4, MAX_COSTS = 12 };

/* ---- members that are back, but lack something ---- */

static bool has_replica_in(const struct model *m, uint32_t shard, const place_id *places,
                           uint32_t n)
{
	ARRAY_EACH(replica, shard_places(m, shard), shard_size(m, shard))
		ARRAY_EACH(place, places, n)
			if (place_supplies(m, *place, *replica))
				return true;
	return false;
}

bool service_needs_operator(const struct model *m, uint32_t service, const place_id *places,
                            uint32_t n)
{
	const struct service *sv = &m->services[service];

	for (uint32_t i = 0; sv->sem.returns_without && i < sv->nshards; i++)
		if (has_replica_in(m, sv->first_shard + i, places, n))
			return true;
	return false;
}

void document_add_completion(struct document *doc, enum document_label label, uint32_t service)
{
	const struct semantics *sem = &doc->model->services[service].sem;

	if (sem->returns_without == WITHOUT_VOTE)
		document_line(doc, label, "let the restarted members of {service %u} vote again", service);
	else
		document_line(doc, label, "copy the missed writes of {service %u}", service);
	if (sem->return_command)
		document_command(doc, "{text %s}", sem->return_command);
}

void document_add_completions(struct document *doc, enum document_label label,
                              const place_id *places, uint32_t n)
{
	for (uint32_t service = 0; service < doc->model->nservices; service++)
		if (service_needs_operator(doc->model, service, places, n))
			document_add_completion(doc, label, service);
}

/* ---- what comes back ---- */

static void add_unconfirmed(struct document *doc, enum document_label label,
                            const struct ways_out *ways)
{
	if (ways->unconfirmed.len)
		document_line(doc, label,
		              "confirm what is down before you fence, force or restore anything");
	VEC_EACH(u, &ways->unconfirmed) {
		const char *doubt = TEXT(&doc->arena, sb_add_unknown, doc->model, *u);
		const char *fix = (*u)->fix ? (*u)->fix : (*u)->run;

		if (fix)
			document_line(doc, label, "%s: {text %s}", doubt, fix);
		else
			document_line(doc, label, "%s", doubt);
	}
}

void document_add_hazards(struct document *doc, enum document_label label,
                          const struct ways_out *ways)
{
	const struct return_hazard *all = ways->hazards.at;

	add_unconfirmed(doc, label, ways);
	for (size_t next = 0; next < ways->hazards.len;) {
		const uint32_t service = all[next].service;
		CLEANUP(vec_release) place_list places = {0};

		for (; next < ways->hazards.len && all[next].service == service; next++)
			vec_push(&places, all[next].place);
		document_line(doc, label, "keep %s off on %s, or it loses writes that the survivors have",
		              TEXT(&doc->arena, sb_add_row_name, doc->model, service),
		              document_list(doc, places.at, places.len, places.len, sb_add_place));
	}
	if (ways->has_untried_returns)
		document_line(doc, LABEL_NOT_CHECKED, "whether each failed domain can safely return alone");
}

void document_add_costs(struct document *doc, const struct service_cost *losses, size_t n)
{
	const size_t shown = document_limit(doc, n, MAX_COSTS);

	ARRAY_EACH(one, losses, shown)
		document_line(doc, LABEL_COST, "%s",
		              TEXT(&doc->arena, sb_add_service_cost, doc->model, *one));
	if (shown < n)
		document_line(doc, LABEL_COST, "%zu more services lose as much or less", n - shown);
}

static void list_places_of(const struct comeback *way, enum verb verb, place_list *ret)
{
	ARRAY_EACH(action, way->advice.steps->actions, way->advice.steps->nactions)
		if (action->verb == verb)
			vec_push(ret, action->place);
}

/* Returns "bring back a or b". Several comebacks each heal one place. */
static const char *name_comebacks(struct document *doc, const struct comeback *ways, size_t n)
{
	CLEANUP(vec_release) place_list healed = {0}, joined = {0};

	ARRAY_EACH(way, ways, n)
		list_places_of(way, VERB_HEAL, &healed);
	list_places_of(ways, VERB_JOIN, &joined);
	if (!healed.len)
		return "end the partition";
	return document_text(doc, joined.len ? "bring back %s, and end the partition" : "bring back %s",
	                     (n > 1 ? document_choices : document_list)(doc, healed.at, healed.len,
	                                                                MAX_PLACES, sb_add_place));
}

/* Returns " (loses up to 1 s)", or an empty text. */
static const char *name_costs(struct document *doc, const struct advice *advice, duration time)
{
	CLEANUP(sb_release) struct strbuf costs = {0};

	ARRAY_EACH(note, advice->notes, advice->nnotes)
		if (note->kind == NOTE_COST)
			sb_addf(&costs, "%s%s", costs.len ? ", " : "", note->text);
	if (time > 0) {
		sb_add(&costs, costs.len ? ", takes " : "takes ");
		sb_add_estimate(&costs, doc->model, time);
	}
	return costs.len ? document_text(doc, " (%s)", sb_text(&costs)) : "";
}

static bool share_line(const struct comeback *a, const struct comeback *b)
{
	return a->advice.steps->actions->verb == b->advice.steps->actions->verb &&
	       !loss_compare(a->loss, b->loss) && a->side_effect.service == b->side_effect.service &&
	       !loss_compare(a->side_effect.loss, b->side_effect.loss);
}

/* Says once for each service what its returned members still need, on any of the ways. */
static void add_completions_of_comebacks(struct document *doc, const comeback_list *ways)
{
	CLEANUP(table_release) struct table said = {0};
	uint32_t n = 0;

	VEC_EACH(way, ways)
		ARRAY_EACH(service, way->to_complete, way->nto_complete) {
			if (table_find_or_add(&said, *service, n) != n)
				continue;
			document_add_completion(doc, LABEL_WAY_OUT, *service);
			n++;
		}
}

/* Adds those that lose more than the plan, or the others. */
static void add_comebacks(struct document *doc, const comeback_list *ways,
                          const struct outcome_line *line, bool after_plan)
{
	const struct semantics *sem = &doc->model->services[line->service].sem;
	const size_t nlines = doc->lines.len;

	for (size_t first = 0, end = 0; first < ways->len; first = end) {
		const struct comeback *way = &ways->at[first];
		const bool has_risk_line = line->flags & SHARD_SPLIT && !way->side_effect.loss.extent &&
		                           way->loss.which == WRITES_OF_ONE_SIDE;
		const bool is_alternative = first ||
		                            (nlines && (after_plan || !line->now->outcome.incomplete));

		while (end < ways->len && share_line(way, &ways->at[end]))
			end++;
		if (way->loses_more_than_plan != after_plan)
			continue;
		document_line(doc, LABEL_WAY_OUT, "%s%s%s", is_alternative ? "or " : "",
		              name_comebacks(doc, way, end - first),
		              has_risk_line ? "" : name_costs(doc, &way->advice, 0));
		if (way->advice.nsteps > 1)
			document_line(doc, LABEL_WAY_OUT, "then start it by hand");
		if (way->advice.nsteps > 1 && sem->start_command)
			document_command(doc, "{text %s}", sem->start_command);
	}
	if (doc->lines.len > nlines)
		add_completions_of_comebacks(doc, ways);
}

/* ---- what an operator can do without them ---- */

void document_add_workaround(struct document *doc, const struct offered_change *change)
{
	document_line(doc, LABEL_WAY_OUT, change->cost ? "{text %s} ({text %s})" : "{text %s}",
	              change->how, change->cost);
}

static const char *name_connective(struct document *doc, const struct recovery_step *step,
                                   bool is_first)
{
	if (!is_first)
		return "then ";
	if (step->after == NO_SERVICE)
		return "";
	return document_text(doc, "after %s, ",
	                     TEXT(&doc->arena, sb_add_row_name, doc->model, step->after));
}

/* Returns when a step is done, with its dependencies. An emergency step has no usual time: 0. */
static duration time_to_show(const struct recovery_step *step)
{
	if (step->recovery_action == RECOVERY_PROMOTE || step->recovery_action == RECOVERY_RESTORE)
		return step->done_after;
	return step->assumed_parts ? 0 : step->takes;
}

static void add_plan_steps(struct document *doc, const struct outcome_table *t,
                           const struct outcome_line *line, const struct recovery_plan *plan)
{
	const transition_id snapshot = state_transition(t->state, line->examples[0]);
	bool is_first = true;

	VEC_EACH(step, &plan->steps) {
		if (step->service != line->service || !step->recovery_action ||
		    !recovery_step_is_for(step, snapshot) ||
		    (step->recovery_action == RECOVERY_START && line->now->outcome.incomplete))
			continue;
		document_line(doc, LABEL_WAY_OUT, "%s%s%s%s", name_connective(doc, step, is_first),
		              TEXT(&doc->arena, sb_add_recovery_action, step, NULL),
		              step->may_be_impossible ? ", if possible" : "",
		              name_costs(doc, &step->advice, time_to_show(step)));
		doc->lines.at[doc->lines.len - 1].begins_plan = is_first && doc->lines.len > 1;
		if (step->recovery_action == RECOVERY_START && step->how && !strchr(step->how, '`'))
			document_command(doc, "{text %s}", step->how);
		if (step->alternative)
			document_line(doc, LABEL_WAY_OUT, "or %s",
			              TEXT(&doc->arena, sb_add_other_way, step->alternative));
		if (step->copies.len)
			document_line(doc, LABEL_WAY_OUT, "before a restore, save the data on %s",
			              document_list(doc, step->copies.at, step->copies.len, MAX_RECOVERY_PLACES,
			                            sb_add_place));
		is_first = false;
	}
}

/* ---- all lines ---- */

/* Returns whether another row has its way out: its owner, or the service that it waits for. */
static bool recovers_with_another(const struct outcome_table *t, const struct outcome_line *line)
{
	const uint32_t awaited = line->now->waits_for;
	const uint32_t owner = service_owner(t->model, line->service);

	if (owner != line->service)
		return t->flags[owner] & STOP_FLAGS;
	return awaited != NO_SERVICE && !t->model->services[awaited].implied &&
	       t->flags[awaited] & STOP_FLAGS && !line->now->outcome.starting;
}

static void explain_way_out(struct document *doc, const struct outcome_table *t,
                            const struct outcome_line *line, const void *context)
{
	const struct ways_out *ways = context;

	if (line->now->outcome.incomplete)
		document_add_completion(doc, LABEL_WAY_OUT, line->service);
	if (!health_is_problem(health_of_snapshot(line->now)))
		return;
	if (ways && line->flags & STOP_FLAGS && ways->plan.services[line->service].workaround)
		document_add_workaround(doc, ways->plan.services[line->service].workaround);
	if (ways && !recovers_with_another(t, line))
		add_comebacks(doc, &ways->comebacks[line->service], line, false);
	if (!doc->lines.len && line->flags & SHARD_CUT_OFF)
		document_line(doc, LABEL_WAY_OUT, "end the partition");
	if (ways)
		add_plan_steps(doc, t, line, &ways->plan);
	if (ways && !recovers_with_another(t, line))
		add_comebacks(doc, &ways->comebacks[line->service], line, true);
	if (line->flags & SHARD_SPLIT && !(line->flags & SHARD_CONFLICTS))
		document_line(doc, LABEL_RISK, "when the partition ends, only one side keeps its writes");
}

static void explain_comeback(struct document *doc, const struct outcome_table *t,
                             const struct outcome_line *line, const void *context)
{
	const struct ways_out *ways = context;

	if (health_is_problem(health_of_snapshot(line->now)) && !recovers_with_another(t, line))
		add_comebacks(doc, &ways->comebacks[line->service], line, false);
}

void document_add_comebacks(struct document *doc, const struct outcome_table *t,
                            const struct ways_out *ways)
{
	if (!ways)
		return;
	document_add_hazards(doc, LABEL_WAY_OUT, ways);
	document_explain_lines(doc, t, explain_comeback, ways, DETAIL_ALL);
}

/*
 * Returns whether the lines from `first` on are one way for all, and then plans for several
 * services.
 */
static bool has_joint_plan(const struct document *doc, size_t first)
{
	size_t plans = 0;
	const char *subject = NULL;

	if (doc->lines.len < first + 3 || doc->lines.at[first].subject)
		return false;
	ARRAY_EACH(line, doc->lines.at + first + 1, doc->lines.len - first - 1) {
		if (line->label != LABEL_WAY_OUT)
			continue;
		if (!line->subject ||
		    (!line->begins_plan && (!subject || strcmp(subject, line->subject) != 0)))
			return false;
		subject = line->subject;
		plans += line->begins_plan;
	}
	return plans > 1;
}

/*
 * Marks the plans as alternatives to the way before them: all together if possible, or else each.
 */
static void introduce_plans(struct document *doc, const struct outcome_table *t, size_t first)
{
	if (first == doc->lines.len)
		return;
	if (!has_joint_plan(doc, first)) {
		ARRAY_EACH(line, doc->lines.at + first, doc->lines.len - first)
			if (line->begins_plan)
				line->text = document_text(doc, "or %s", line->text);
		return;
	}
	document_line(doc, LABEL_WAY_OUT, "or, if %s:", document_loss_condition(doc, t->state));
	const struct document_line heading = doc->lines.at[doc->lines.len - 1];
	struct document_line *second = doc->lines.at + first + 1;

	memmove(second + 1, second, (doc->lines.len - first - 2) * sizeof(*second));
	*second = heading;
}

void document_add_ways_out(struct document *doc, const struct outcome_table *t,
                           const struct ways_out *ways, enum detail detail)
{
	if (ways)
		document_add_hazards(doc, LABEL_WAY_OUT, ways);
	const size_t first = doc->lines.len;

	document_explain_lines(doc, t, explain_way_out, ways, detail);
	introduce_plans(doc, t, first);
	if (first < doc->lines.len && doc->lines.at[first].label == LABEL_WAY_OUT)
		VEC_KEEP(line, &doc->lines, !line->is_footnote);
}
