/* revive_report - the answer of `faultline revive` as text and JSON */

#include <stdio.h>

#include "cmd/revive/revive_report.h"
#include "cmd/revive/revive_text.h"
#include "output/plan_notice.h"
#include "output/revive/recovery_json.h"
#include "output/unknowns_json.h"
#include "words/caveat_lines.h"
#include "words/name_words.h"
#include "words/recovery_words.h"
#include "words/unknown_lines.h"

static enum detail detail_of(const struct revive_report *r)
{
	return r->look.is_verbose ? DETAIL_ALL : DETAIL_DECISIVE;
}

static void describe_plan(struct document *doc, const struct revive_report *r)
{
	const struct recovery_plan *plan = &r->ways->plan;

	if (revive_fits_headline(r->revivals, r->ways))
		revive_describe_pending_losses(doc, r->state, plan);
	recovery_plan_describe(doc, r->state, plan);
}

/* Adds what `whatif` rests on as well. Doubts come before the steps that they could change. */
static void add_basis(struct document *first, struct document *last, const struct revive_report *r,
                      const struct answer_basis *basis)
{
	first->model = last->model = engine_model(state_first_engine(r->state));
	document_add_open_unknowns(first, &basis->doubts, detail_of(r));
	document_add_assumptions(last, &basis->assumptions, detail_of(r));
	document_add_assumed_unknowns(last);
}

static bool has_nothing_to_do(const struct revive_report *r)
{
	return !r->revivals->all.len && !r->revivals->stay_down && !r->ways->plan.steps.len;
}

static bool has_more_than_start_command(const struct recovery_step *step)
{
	return (step->how || step->manual) &&
	       !step->advice.model->services[step->service].sem.start_command;
}

/* Returns whether the plan only has the starts that are listed above it. */
static bool repeats_revival(const struct revive_report *r)
{
	VEC_EACH(step, &r->ways->plan.steps)
		if (step->recovery_action > RECOVERY_START || has_more_than_start_command(step))
			return false;
	return r->revivals->all.len && !revive_brings_anything_back(r->revivals) &&
	       !r->revivals->stay_down;
}

/* The way that loses less comes first. */
static void revive_text(FILE *out, const struct revive_report *r)
{
	const struct model *m = r->ways->plan.advice.model;
	CLEANUP(document_release) struct document returns = document_for(m, r->look);
	CLEANUP(document_release) struct document plan = document_for(m, r->look);
	CLEANUP(answer_basis_release) struct answer_basis basis;
	const bool is_plan_first = plan_comes_first(&r->ways->plan, r->revivals);
	struct document *second = is_plan_first ? &returns : &plan;

	revive_describe(&returns, r->state, r->revivals, r->ways);
	if (is_plan_first)
		document_add_hazards(&plan, LABEL_FIRST, r->ways);
	if (is_plan_first || !repeats_revival(r))
		describe_plan(&plan, r);
	answer_basis_find(r->state, BASIS_OF_ALL(WHOLE_BASIS), &basis);
	if (document_add_cut_off_services(&returns, r->state) && has_nothing_to_do(r))
		document_headline(&returns, "cut off", TONE_WARNING,
		                  "every service runs, but some can't be reached.");
	if (basis.doubts.about.len && has_nothing_to_do(r))
		document_headline(&returns, "unknown", TONE_WARNING,
		                  "can't tell whether every service runs.");
	add_basis(is_plan_first ? &plan : &returns, plan.headline ? &plan : &returns, r, &basis);
	plan_notice_print(out, m);
	document_print(out, is_plan_first ? &plan : &returns, r->look);
	if (!second->headline && !second->lines.len)
		return;
	fputc('\n', out);
	document_print(out, second, r->look);
}

/* ---- JSON ---- */

static void json_cut_off_services(struct json *j, const struct state *s)
{
	CLEANUP(vec_release) caveat_list all = {0};

	list_cut_off_services(s, &all);
	json_caveat_list(j, engine_model(state_engine(s)), &all, true);
}

static void json_set(struct json *j, const struct model *m, const struct revivals *r,
                     const struct revival *set)
{
	json_add(j, "{domains: [");
	for (uint32_t i = 0; i < set->n; i++)
		if (set->parts[i].action.verb == VERB_HEAL)
			json_path(j, NULL, m, set->parts[i].action.place);
	json_add(j, "], restores: [");
	for (uint32_t i = 0; i < r->nshards; i++) {
		CLEANUP(sb_release) struct strbuf name = {0};

		sb_add_name(&name, m, m->shards[r->shards[i]].name);
		json_text(j, NULL, sb_text(&name));
	}
	json_add(j, "], steps: [");
	for (uint32_t i = 0; i < set->n; i++) {
		const struct action *a = &set->parts[i].action;
		CLEANUP(sb_release) struct strbuf action = {0};

		sb_add_action(&action, m, a);
		json_add(j, "{action: %s, command: ?%s, restores: %u}", sb_text(&action),
		         a->verb == VERB_ACCEPT ? m->services[a->service].sem.start_command : NULL,
		         set->parts[i].back);
	}
	json_add(j, "], unsafe: %u", set->unsafe);
	if (set->nlosses)
		json_recovery_loss(j, revival_worst_loss(set));
	json_close(j);
}

static void revive_json(FILE *out, const char *file, const struct state *s,
                        const struct revivals *r, const struct ways_out *ways)
{
	const struct model *m = engine_model(state_engine(s));
	struct json j = json_report(out, file);

	json_open_array(&j, "revive");
	for (size_t i = 0; i < r->all.len; i++)
		json_set(&j, m, r, &r->all.at[i]);
	json_close(&j);
	json_add(&j, "smallest: !%d, stay_down: %u", r->smallest, r->stay_down);
	json_add(&j, "plan_first: ?!%d", plan_comes_first(&ways->plan, r));
	json_hazards(&j, ways);
	json_cut_off_services(&j, s);
	json_recovery_plan(&j, &ways->plan);
	json_unknowns_of_steps(&j, s);
	json_end(&j);
}

void revive_print(FILE *out, enum format format, const struct revive_report *r)
{
	if (format == FORMAT_JSON)
		revive_json(out, r->file, r->state, r->revivals, r->ways);
	else
		revive_text(out, r);
}
