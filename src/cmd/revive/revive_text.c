/* revive_text - what to bring back, and in which order */
#include "cmd/revive/revive_text.h"

#include "words/loss_lines.h"
#include "words/outcome_text.h"
#include "words/phrases.h"
#include "words/recovery_words.h"
#include "words/shard_counts.h"
#include "words/step_lines.h"
#include "words/vocabulary.h"

#define SETS_SHOWN 5u
#define NAMES_SHOWN 6u

/* ---- the steps of the first set ---- */

static const char *describe_step(struct document *doc, const struct action *step)
{
	if (step->verb == VERB_ACCEPT)
		return document_text(doc, "start {service %u} by hand", step->service);
	if (step->verb == VERB_HEAL)
		return document_text(doc, "bring back {place %u}", step->place);
	if (step->other == NO_PLACE)
		return document_text(doc, "reconnect {place %u}", step->place);
	return document_text(doc, "reconnect {place %u} with {place %u}", step->place, step->other);
}

static void add_steps(struct document *doc, const struct revival *r)
{
	if (r->n == 1 && r->parts->action.verb != VERB_ACCEPT) {
		document_line(doc, LABEL_WAY_OUT, "%s", describe_step(doc, &r->parts->action));
		return;
	}
	document_headings(doc, "Step", "Action", "Restores");
	for (uint32_t i = 0; i < r->n; i++) {
		const struct action *step = &r->parts[i].action;

		document_row(doc);
		document_cell(doc, TONE_PLAIN, "%u", i + 1);
		document_cell(doc, TONE_STRONG, "%s", describe_step(doc, step));
		document_cell(doc, TONE_PLAIN, "%s", r->parts[i].back ? document_count_shards(doc, r->parts[i].back) : "-");
		if (step->verb != VERB_ACCEPT || !doc->model->services[step->service].sem.start_command)
			continue;
		document_line(doc, LABEL_WAY_OUT, "%s", "");
		document_subject(doc, "{service %u}", step->service);
		document_command(doc, "{text %s}", doc->model->services[step->service].sem.start_command);
	}
}

/* ---- other sets, and what is in none ---- */

static void add_returning(struct strbuf *sb, const struct model *m, const struct action *step)
{
	if (step->verb == VERB_HEAL)
		sb_add_place(sb, m, step->place);
	else if (step->other == NO_PLACE)
		sb_add_phrase(sb, m, "the network of {place %u}", step->place);
	else
		sb_add_phrase(sb, m, "the link from {place %u} to {place %u}", step->place, step->other);
}

/* Returns " (db loses up to 1 s)", or an empty text. */
static const char *name_cost(struct document *doc, const struct revival *r)
{
	if (!r->nlosses)
		return "";
	const char *worst = TEXT(&doc->arena, sb_add_service_cost, doc->model, *r->losses);

	if (r->nlosses == 1)
		return document_text(doc, " (%s)", worst);
	if (r->nlosses == 2)
		return document_text(doc, " (%s, and %s)", worst,
		                     TEXT(&doc->arena, sb_add_service_cost, doc->model, r->losses[1]));
	return document_text(doc, " (%s, and %u more services lose data)", worst, r->nlosses - 1);
}

/* The starts by hand are the same for all sets, so this leaves them out. */
static const char *name_returning(struct document *doc, const struct revival *r)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	uint32_t n = 0;

	while (n < r->n && r->parts[n].action.verb != VERB_ACCEPT)
		n++;
	for (uint32_t i = 0; i < n; i++) {
		if (i)
			sb_add(&names, i + 1 < n ? ", " : " and ");
		add_returning(&names, doc->model, &r->parts[i].action);
	}
	return document_text(doc, "%s", sb_text(&names));
}

static void add_other_sets(struct document *doc, const struct revivals *r)
{
	for (size_t i = 1; i < r->all.len && i < SETS_SHOWN; i++)
		document_line(doc, LABEL_INSTEAD, "bring back %s%s", name_returning(doc, &r->all.at[i]),
		              name_cost(doc, &r->all.at[i]));
	if (r->all.len > SETS_SHOWN)
		document_line(doc, LABEL_MORE, "--format json lists {count %zu} [more set|more sets]",
		              r->all.len - SETS_SHOWN);
}

static bool brings_back(const struct revival *r, place_id p)
{
	ARRAY_EACH(part, r->parts, r->n)
		if (part->action.verb == VERB_HEAL && part->action.place == p)
			return true;
	return false;
}

static void add_waiting(struct document *doc, const struct state *s, const struct revivals *r,
                        const struct ways_out *ways)
{
	const struct model *m = doc->model;
	CLEANUP(vec_release) place_list waiting = {0};

	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if (state_mark(s, p) != MARK_NONE && !brings_back(&r->all.at[0], p))
			vec_push(&waiting, p);
	if (!waiting.len)
		return;
	const char *names = document_list(doc, waiting.at, waiting.len, NAMES_SHOWN, sb_add_place);
	if (r->in_turn || ways->hazards.len)
		document_line(doc, LABEL_THEN, "bring back %s, but only after these steps", names);
	else if (r->all.len == 1)
		document_line(doc, LABEL_THEN, "bring back %s, which can wait", names);
}

/* The order matters if another one loses more, or if earlier steps already restore something. */
static bool order_matters(const struct revivals *r)
{
	const struct revival *best = r->all.at;

	ARRAY_EACH(part, best->parts, best->n - 1)
		if (part->back)
			return true;
	return best->needs_order || best->is_larger || r->in_turn;
}

bool revive_fits_headline(const struct revivals *r, const struct ways_out *ways)
{
	if (!revive_brings_anything_back(r) || r->stay_down || plan_comes_first(&ways->plan, r))
		return false;
	const struct revival *best = r->all.at;

	return best->n <= NAMES_SHOWN && best->parts[best->n - 1].action.verb != VERB_ACCEPT &&
	       !order_matters(r) && !best->unsafe && !best->nlosses && !ways->hazards.len;
}

static void add_steps_and_costs(struct document *doc, const struct revivals *r,
                                const struct ways_out *ways)
{
	const struct revival *first = &r->all.at[0];

	if (plan_comes_first(&ways->plan, r))
		document_headline(doc, NULL, TONE_PLAIN, "Bringing back what has failed loses more.");
	else if (r->stay_down)
		document_headline(doc, "partly recoverable", TONE_BAD, "%u of %s can run again, in "
		                  "{count %u} [step|steps].", r->nshards,
		                  document_count_shards(doc, r->nshards + r->stay_down), first->n);
	else if (first->parts[first->n - 1].action.verb == VERB_ACCEPT)
		document_headline(doc, "recoverable", TONE_WARNING, "%s can run again, in {count %u} [step|steps].",
		                  document_count_shards(doc, r->nshards), first->n);
	else
		document_headline(doc, "recoverable", TONE_WARNING,
		                  "%s can run again if what failed returns.",
		                  document_count_shards(doc, r->nshards));
	add_steps(doc, first);
	document_add_costs(doc, first->losses, first->nlosses);
	if (first->needs_order && !r->in_turn)
		document_line(doc, LABEL_RISK, "more is lost if they return at once, so keep this order");
}

static const char *name_no_loss(shard_flags missing)
{
	return missing & PERMANENT_LOSS_FLAGS ? "nothing more" : "nothing";
}

static void add_recovery(struct document *doc, const struct state *s, const struct revivals *r,
                         const struct ways_out *ways, shard_flags missing)
{
	if (revive_fits_headline(r, ways))
		document_headline(doc, "recoverable", TONE_WARNING,
		                  "bringing back %s restores %s, and loses %s.",
		                  name_returning(doc, r->all.at), document_count_shards(doc, r->nshards),
		                  name_no_loss(missing));
	else
		add_steps_and_costs(doc, r, ways);
	add_other_sets(doc, r);
	document_add_start_rule(doc, s);
	add_waiting(doc, s, r, ways);
	if (!r->smallest)
		document_line(doc, LABEL_NOT_CHECKED, "whether fewer steps are enough");
}

static bool loses_writes(const struct recovery_plan *plan)
{
	VEC_EACH(step, &plan->steps)
		if (step->loss.extent)
			return true;
	return false;
}

/* Bringing back what has failed can be the best way for some services, and not for others. */
static void add_precautions(struct document *doc, const struct revivals *r,
                            const struct ways_out *ways)
{
	document_add_hazards(doc, LABEL_FIRST, ways);
	for (uint32_t i = 0; r->all.len && i < r->all.at->nlosses; i++) {
		const struct service_cost *cost = &r->all.at->losses[i];

		if (plan_loses_less(&ways->plan, *cost))
			document_line(doc, LABEL_FIRST, "recover {service %u} with the plan below, which %s",
			              cost->service,
			              TEXT(&doc->arena, sb_add_cost, ways->plan.services[cost->service].loss));
	}
	document_pin_lines(doc);
}

static void add_permanent_losses(struct document *doc, const loss_groups *losses)
{
	CLEANUP(vec_release) loss_groups shown = {0};

	VEC_EACH(group, losses)
		if (!(group->missing.flags & PENDING_LOSS_FLAGS))
			vec_push(&shown, *group);
	document_add_loss_groups(doc, &shown);
}

static void add_missing_writes(struct document *doc, const struct state *s,
                               const struct ways_out *ways)
{
	CLEANUP(outcome_table_release) struct outcome_table t;

	document_headline(doc, health_terms[HEALTH_MAY_LOSE_WRITES].verdict, TONE_WARNING,
	                  "every service runs, but writes are missing.");
	outcome_table_init(&t, &(struct outcome_source){.state = s});
	document_add_ways_out(doc, &t, ways, DETAIL_DECISIVE);
}

static void add_all_losses(struct document *doc, const struct state *s, const struct revivals *r,
                           const struct recovery_plan *plan, const loss_groups *losses)
{
	const shard_flags missing = loss_groups_flags(losses);

	if (revive_brings_anything_back(r) && !r->stay_down && !r->all.at->unsafe && loses_writes(plan))
		document_line(doc, LABEL_FIRST, "wait for this if you can, because it loses %s",
		              name_no_loss(missing));
	document_add_loss_groups(doc, losses);
	document_add_loss_condition(doc, missing, s);
}

void revive_describe(struct document *doc, const struct state *s, const struct revivals *r,
                     const struct ways_out *ways)
{
	const struct recovery_plan *plan = &ways->plan;
	CLEANUP(loss_groups_release) loss_groups losses = {0};

	loss_groups_of_state(s, &losses);
	const shard_flags missing = loss_groups_flags(&losses);

	if (!plan_comes_first(plan, r))
		add_precautions(doc, r, ways);
	if (r->all.len)
		add_recovery(doc, s, r, ways, missing);
	else if (r->stay_down && plan->steps.len)
		document_headline(doc, "needs recovery", TONE_BAD,
		                  "%s won't run even if everything is back.",
		                  document_count_shards(doc, r->stay_down));
	else if (r->stay_down)
		document_headline(doc, "not recoverable", TONE_BAD,
		                  "%s won't run even if everything is back.",
		                  document_count_shards(doc, r->stay_down));
	else if (missing & PENDING_LOSS_FLAGS)
		add_missing_writes(doc, s, ways);
	else
		document_headline(doc, "nothing to bring back", TONE_STRONG, "every service runs.");
	if (revive_fits_headline(r, ways))
		add_permanent_losses(doc, &losses);
	else
		add_all_losses(doc, s, r, plan, &losses);
}

/*
 * Returns whether a step of the plan names the service's loss, or a line says that its data is
 * gone.
 */
static bool plan_shows_loss(const struct recovery_plan *plan, uint32_t service)
{
	if (plan->services[service].fate == FATE_GONE)
		return true;
	VEC_EACH(step, &plan->steps)
		if (step->service == service && step->loss.extent)
			return true;
	return false;
}

static bool plan_shows_losses(const struct recovery_plan *plan, const struct loss_group *group)
{
	VEC_EACH(service, &group->services)
		if (!plan_shows_loss(plan, *service))
			return false;
	return !missing_data_is_permanent(group->missing);
}

void revive_describe_pending_losses(struct document *doc, const struct state *s,
                                    const struct recovery_plan *plan)
{
	CLEANUP(loss_groups_release) loss_groups losses = {0};
	CLEANUP(vec_release) loss_groups shown = {0};

	loss_groups_of_state(s, &losses);
	VEC_EACH(group, &losses)
		if (group->missing.flags & PENDING_LOSS_FLAGS && !plan_shows_losses(plan, group))
			vec_push(&shown, *group);
	document_add_loss_groups(doc, &shown);
	document_add_loss_condition(doc, loss_groups_flags(&shown), s);
}
