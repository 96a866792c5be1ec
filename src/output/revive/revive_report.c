/* revive_report - the answer of `faultline revive` as text and JSON */

#include <stdio.h>

#include "output/revive/recovery_json.h"
#include "output/revive/revive_report.h"
#include "output/revive/revive_text.h"
#include "output/words/name_words.h"
#include "output/words/recovery_words.h"
#include "output/words/unknown_lines.h"

/* The plan rests on the same settings and unlisted coordinators as the answer of `whatif`. */
static void add_unknowns(struct document *doc, const struct state *s)
{
	CLEANUP(named_unknown_release) struct named_unknown unknown;

	named_unknown_find(s, DURATION_NONE, NO_SERVICE, &unknown);
	doc->model = engine_model(state_first_engine(s));
	document_add_named_unknown(doc, &unknown, DETAIL_DECISIVE);
}

static void print_plan(FILE *out, const struct revive_report *r)
{
	CLEANUP(document_release) struct document doc = document_for(r->plan->advice.model, r->look);

	if (r->plan->steps.len)
		add_unknowns(&doc, r->state);
	doc.model = r->plan->advice.model;
	recovery_plan_describe(&doc, r->state, r->plan);
	if (!doc.headline && !doc.lines.len)
		return;
	fputc('\n', out);
	document_print(out, &doc, r->look);
}

static bool has_more_than_start_command(const struct recovery_step *step)
{
	return (step->how || step->manual) &&
	       !step->advice.model->services[step->service].sem.start_command;
}

/* Returns whether the plan only has the starts that are listed above it. */
static bool repeats_revival(const struct revive_report *r)
{
	VEC_EACH(step, &r->plan->steps)
		if (step->recovery_action > RECOVERY_START || has_more_than_start_command(step))
			return false;
	return r->revivals->all.len && !revive_brings_anything_back(r->revivals) &&
	       !r->revivals->stay_down;
}

static void revive_text(FILE *out, const struct revive_report *r)
{
	CLEANUP(document_release) struct document doc = document_for(r->plan->advice.model, r->look);

	revive_describe(&doc, r->state, r->revivals, r->plan);
	document_print(out, &doc, r->look);
	if (!repeats_revival(r))
		print_plan(out, r);
}

/* ---- JSON ---- */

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
	json_add(j, "], unsafe: %u}", set->unsafe);
}

static void revive_json(FILE *out, const char *file, const struct state *s,
                        const struct revivals *r, const struct recovery_plan *plan)
{
	const struct model *m = engine_model(state_engine(s));
	struct json j = json_report(out, file);

	json_open_array(&j, "revive");
	for (size_t i = 0; i < r->all.len; i++)
		json_set(&j, m, r, &r->all.at[i]);
	json_close(&j);
	json_add(&j, "smallest: !%d, stay_down: %u", r->smallest, r->stay_down);
	json_recovery_plan(&j, plan);
	json_end(&j);
}

void revive_print(FILE *out, enum format format, const struct revive_report *r)
{
	if (format == FORMAT_JSON)
		revive_json(out, r->file, r->state, r->revivals, r->plan);
	else
		revive_text(out, r);
}
