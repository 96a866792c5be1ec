/*
 * survival_plan - asks the planner of `suggest` about a text that has the new requirements
 *
 * Each round loads the text with all edits so far, and checks it. If that brings new findings, the
 * plan takes their fixes. If a wish has none, the plan gives it up and begins again, so that no
 * edit is left over from it.
 */
#include "advice/survival_p.h"

#include <string.h>

#include "advice/adviser.h"
#include "analysis/fault.h"
#include "model/service.h"

enum { MAX_SURVIVAL_ROUNDS = 6 }; /* a fix can uncover the next problem */

/* The fixes of a round refer to its model. */
struct survival_round {
	struct varied_text text;
	struct survival_check check;
	struct suggestions found;
};

struct wish_search {
	const struct survival_question *q;
	struct survival_plan *plan;
	struct table known; /* the findings without any wish */
};

/* ---- rounds ---- */

static void drop_fixes(struct survival_plan *plan)
{
	VEC_EACH(round, &plan->rounds) {
		suggestions_release(&(*round)->found);
		survival_check_end(&(*round)->check);
		varied_text_release(&(*round)->text);
		free(*round);
	}
	vec_clear(&plan->rounds);
	vec_clear(&plan->fixes);
}

/* Sets `requirements` and `whole`. */
static void join_edits(const struct model *m, struct survival_plan *plan)
{
	CLEANUP(vec_release) advice_parts all = {0};

	list_wished_requirements(m, &plan->met, &plan->requirements);
	vec_push(&all, (struct advice){m, .change = {.settings = plan->requirements.at,
	                                             .nsettings = plan->requirements.len}});
	VEC_EACH(fix, &plan->fixes)
		vec_push(&all, *fix);
	plan->whole = advice_join_changes(&plan->arena, all.at, all.len);
}

/* Loads and checks the text with all edits so far. Returns NULL if they can't be written. */
static struct survival_round *begin_round(struct wish_search *s)
{
	const struct survival_question *q = s->q;
	struct varied_text text = {0};

	join_edits(q->model, s->plan);
	if (!change_text(q->model, q->text, &s->plan->whole, &text))
		return NULL;
	struct survival_round *round = xcalloc(1, sizeof(*round));

	round->text = text;
	survival_check_begin(&round->check, text.model, &s->known, q->work_limit);
	vec_push(&s->plan->rounds, round);
	return round;
}

static void find_fixes(struct wish_search *s, struct survival_round *round)
{
	const struct suggest_question q = {.service = NO_SERVICE, .down = s->q->down};

	advise_moves(round->check.analysis, &round->text.text, &q,
	             (struct finding_filter){remove_known_findings, &s->known}, &round->found);
}

/* ---- taking fixes ---- */

/* Adds the edits of a fix that this round hasn't taken yet, from fix number `first` on. */
static void take_fix(struct survival_plan *plan, size_t first, const struct advice *fix)
{
	const struct model_change earlier = advice_join_changes(&plan->arena, plan->fixes.at + first,
	                                                        plan->fixes.len - first);
	const struct advice rest = advice_without(&plan->arena, fix, &earlier, 1);

	if (rest.change.nedits || rest.change.nsettings)
		vec_push(&plan->fixes, rest);
}

static advice_parts list_moves(struct survival_plan *plan, const struct survival_round *round)
{
	struct advice moves = suggest_advice_of_moves(&plan->arena, round->text.model, &round->found);

	return advice_split_by_service(&plan->arena, &moves);
}

/* Takes the moves, and then other fixes, those of causes first. Returns whether there are any. */
static bool take_fixes(struct survival_plan *plan, const struct survival_round *round)
{
	CLEANUP(vec_release) advice_parts moves = list_moves(plan, round);
	const size_t first = plan->fixes.len;

	VEC_EACH(part, &moves)
		if (!obstacle_of_fix(part))
			take_fix(plan, first, part);
	for (int of_effects = 0; of_effects < 2; of_effects++)
		DIAG_EACH(d, &round->found.missed)
			for (size_t i = 0;
			     d->advice && (d->fault->ncauses > 0) == of_effects && i < d->advice->n; i++)
				if (!d->advice->at[i].is_alternative && !obstacle_of_fix(&d->advice->at[i]))
					take_fix(plan, first, &d->advice->at[i]);
	return plan->fixes.len > first;
}

/* ---- giving up wishes ---- */

/* Gives up each wish that has a finding, [met.len]. Returns whether any has. */
static bool give_up(struct survival_plan *plan, const struct model *m,
                    const struct diag *const *findings)
{
	const size_t before = plan->met.len;
	size_t kept = 0;

	for (size_t i = 0; i < before; i++)
		if (findings[i])
			vec_push(&plan->unmet,
			         describe_unmet_wish(&plan->arena, m, plan->met.at[i], findings[i]));
		else
			plan->met.at[kept++] = plan->met.at[i];
	plan->met.len = kept;
	return kept < before;
}

static bool is_graver(const struct diag *a, const struct diag *b)
{
	return !b || (a->fault->ailment == AILMENT_OUTAGE && b->fault->ailment != AILMENT_OUTAGE);
}

/* Gives up the wishes with a finding whose fix has this obstacle. Returns whether there are any. */
static bool give_up_blocked(struct survival_plan *plan, const struct survival_round *round,
                            enum obstacle obstacle)
{
	const struct model *m = round->text.model;
	CLEANUP(free_pointer)
	const struct diag **of_service = xcalloc(m->nservices + 1ul, sizeof(*of_service));
	CLEANUP(vec_release) VEC(const struct diag *) blocked = {0};

	DIAG_EACH(d, &round->found.missed) {
		const struct diag **own = d->fault ? &of_service[service_owner(m, d->fault->service)] :
		                                     NULL;

		if (own && obstacle_of_finding(d) == obstacle && is_graver(d, *own))
			*own = d;
	}
	VEC_EACH(wish, &plan->met)
		vec_push(&blocked, of_service[wish->service]);
	return give_up(plan, m, blocked.at);
}

/* Returns a finding with the advice that the planner has for it, or with its moves. */
static const struct diag *with_advice(struct survival_plan *plan,
                                      const struct survival_round *round,
                                      const struct diag *finding)
{
	if (!finding || !finding->fault)
		return finding;
	DIAG_EACH(d, &round->found.missed)
		if (d->fault && d->fault->service == finding->fault->service &&
		    !strcmp(d->code, finding->code))
			return d;
	CLEANUP(vec_release) advice_parts moves = list_moves(plan, round);
	struct diag *copy = arena_copy(&plan->arena, finding, sizeof(*finding));
	const uint32_t cause = finding->fault->ncauses ? finding->fault->causes->service :
	                                                 finding->fault->service;

	VEC_KEEP(part, &moves, advice_service(part) == cause);
	copy->advice = arena_copy(
		&plan->arena, &(struct advice_set){ARENA_COPY(&plan->arena, &moves), .n = moves.len},
		sizeof(*copy->advice));
	return copy;
}

/* Gives up the wishes that are to blame for what a round has found, as no further fix helps. */
static void give_up_blamed(struct wish_search *s, const struct survival_round *round)
{
	struct survival_plan *plan = s->plan;
	CLEANUP(free_pointer) const struct diag **blamed = xcalloc(plan->met.len + 1, sizeof(*blamed));

	blame_wishes(s->q, &round->check, &plan->met, blamed);
	ARRAY_EACH(d, blamed, plan->met.len)
		*d = with_advice(plan, round, *d);
	give_up(plan, round->text.model, blamed);
}

static bool has_met_all(const struct survival_plan *plan, const struct survival_round *round)
{
	VEC_EACH(wish, &plan->met)
		if (is_wish_unmet(&round->check, *wish))
			return false;
	return !round->check.findings.all.len;
}

/* ---- the search ---- */

static void give_up_unwritable(struct survival_plan *plan)
{
	VEC_EACH(wish, &plan->met)
		vec_push(
			&plan->unmet,
			(struct unmet_wish){*wish, "an edit by hand, as the file shares its keys", NULL, NULL});
	vec_clear(&plan->met);
}

/*
 * Returns whether the plan meets all wishes that are left. Otherwise, gives up at least one. Those
 * that nothing helps go first, because they may have taken the machines that others lack.
 */
static bool try_wishes(struct wish_search *s)
{
	struct survival_round *last = NULL;

	drop_fixes(s->plan);
	for (int n = 0; n < MAX_SURVIVAL_ROUNDS && !work_ended(s->q->work_limit); n++) {
		struct survival_round *round = begin_round(s);

		if (!round)
			break;
		if (has_met_all(s->plan, round))
			return true;
		find_fixes(s, last = round);
		if (give_up_blocked(s->plan, round, OBSTACLE_FINAL) ||
		    give_up_blocked(s->plan, round, OBSTACLE_MACHINE))
			return false;
		if (!take_fixes(s->plan, round))
			break;
	}
	if (last)
		give_up_blamed(s, last);
	else
		give_up_unwritable(s->plan);
	return false;
}

static int by_wished_service(const void *a, const void *b)
{
	return ORDER(((const struct survival_wish *)a)->service,
	             ((const struct survival_wish *)b)->service);
}

void survival_plan_find(const struct survival_question *q, const survival_wishes *wishes,
                        struct survival_plan *ret)
{
	struct wish_search s = {q, ret, list_known_findings(q)};

	*ret = (struct survival_plan){0};
	VEC_EACH(wish, wishes)
		vec_push(&ret->met,
		         (struct survival_wish){wish->service, arena_strdup(&ret->arena, wish->failure)});
	vec_sort(&ret->met, by_wished_service);
	drop_unwritable_wishes(q, &ret->arena, &ret->met, &ret->unmet);
	while (ret->met.len && !work_ended(q->work_limit) && !try_wishes(&s))
		continue;
	ret->is_incomplete = work_ended(q->work_limit);
	if (ret->is_incomplete) {
		vec_clear(&ret->met);
		vec_clear(&ret->unmet);
	}
	if (!ret->met.len)
		drop_fixes(ret);
	join_edits(q->model, ret);
	vec_sort(&ret->unmet, by_wished_service);
	table_release(&s.known);
}

bool survival_plan_withdraw_unmet(const struct survival_question *q, const struct model *fixed,
                                  const char *lacks, struct survival_plan *plan)
{
	CLEANUP(table_release) struct table known = list_known_findings(q);
	CLEANUP(free_pointer) const struct diag **blamed = xcalloc(plan->met.len + 1, sizeof(*blamed));
	const size_t first = plan->unmet.len;
	struct survival_check c;

	survival_check_begin(&c, fixed, &known, q->work_limit);
	const bool any = plan->met.len && blame_wishes(q, &c, &plan->met, blamed);

	give_up(plan, fixed, blamed);
	survival_check_end(&c);
	if (!any)
		return false;
	ARRAY_EACH(u, plan->unmet.at + first, plan->unmet.len - first)
		*u = (struct unmet_wish){u->wish, arena_strdup(&plan->arena, lacks), u->why, NULL};
	vec_sort(&plan->unmet, by_wished_service);
	drop_fixes(plan);
	join_edits(q->model, plan);
	return true;
}

void survival_plan_release(struct survival_plan *plan)
{
	drop_fixes(plan);
	free_all(plan->met.at, plan->unmet.at, plan->requirements.at, plan->fixes.at, plan->rounds.at);
	arena_release(&plan->arena);
	*plan = (struct survival_plan){0};
}
