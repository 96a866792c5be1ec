/* survival_rows - the rows of `S` that make services survive the failure on the screen */
#include "ui/view/suggest_rows_p.h"

#include "advice/adviser.h"
#include "output/suggest/survival_words.h"
#include "output/words/advice_words.h"
#include "ui/view/overlay_p.h"

enum { NAMED_IN_CELL = 1, NAMED_IN_PANE = 50 };

static const char *name_row_services(struct document *doc, const wishing_services *services,
                                     size_t most)
{
	return document_list(doc, services->at, services->len, most, sb_add_name_of_service);
}

/* A row without settings of its own still counts as a part of the plan. */
static struct model_change settings_of_services(struct arena *arena,
                                                const struct survival_plan *plan,
                                                const wishing_services *services)
{
	CLEANUP(vec_release) setting_edits own = {0};

	VEC_EACH(setting, &plan->requirements)
		VEC_EACH(service, services)
			if (setting->service == *service)
				vec_push(&own, *setting);
	return (struct model_change){.settings = ARENA_COPY(arena, &own), .nsettings = own.len};
}

/* `whole` has the costs of the plan. */
static void write_requirement(FILE *out, const struct ui *ui, const struct survival_plan *plan,
                              const char *failure, const wishing_services *services,
                              const struct advice *whole)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct model_change change = settings_of_services(&arena, plan, services);
	struct document doc = {.model = whole->model};
	const char *heirs = name_heirs(&doc, ui, &change);

	document_row(&doc);
	document_cell(&doc, TONE_STRONG, "%s", name_row_services(&doc, services, NAMED_IN_CELL));
	document_cell(&doc, TONE_PLAIN, "require 'survive: [{text %s}]'", failure);
	document_headline(&doc, NULL, TONE_PLAIN,
	                  services->len == 1 ? "With these changes, %s survives '{text %s}'." :
	                                       "With these changes, %s survive '{text %s}'.",
	                  name_row_services(&doc, services, NAMED_IN_PANE), failure);
	add_fix_costs(&doc, whole->notes, whole->nnotes);
	if (heirs)
		document_line(&doc, LABEL_REQUIRES, "this also applies to %s: the file shares the setting",
		              heirs);
	write_change_row(out, &doc, &change, CHANGE_SURVIVAL);
}

static bool only_moves(const struct advice *fix)
{
	ARRAY_EACH(edit, fix->change.edits, fix->change.nedits)
		if (!edit_is_move(edit) ||
		    edits_begin_with_swap(edit, (size_t)(fix->change.edits + fix->change.nedits - edit)))
			return false;
	return !fix->change.nsettings;
}

static void write_each_move(FILE *out, const struct advice *fix)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) fix_steps steps = fix_steps_of(&arena, fix);
	struct document doc = {.model = fix->model};

	VEC_EACH(step, &steps) {
		add_move_cells(&doc, step->part.change.edits);
		add_fix_costs(&doc, fix->notes, fix->nnotes);
		add_fix_steps(&doc, &step->part);
		add_other_fix_notes(&doc, fix);
		write_change_row(out, &doc, &step->part.change, CHANGE_SURVIVAL);
	}
}

static void write_survival_fix(FILE *out, const struct ui *ui, const struct advice *fix)
{
	struct document doc = {.model = fix->model};

	add_advice_cells(&doc, ui, fix);
	add_fix_costs(&doc, fix->notes, fix->nnotes);
	add_fix_steps(&doc, fix);
	add_other_fix_notes(&doc, fix);
	write_change_row(out, &doc, &fix->change, CHANGE_SURVIVAL);
}

static void write_unmet(FILE *out, const struct model *m, const struct unmet_wish *u,
                        const wishing_services *services)
{
	struct document doc = {.model = m};

	document_row(&doc);
	document_cell(&doc, TONE_STRONG, "%s", name_row_services(&doc, services, NAMED_IN_CELL));
	document_cell(&doc, TONE_WARNING, services->len == 1 ? "lacks %s" : "lack %s", u->lacks);
	document_headline(&doc, NULL, TONE_PLAIN,
	                  services->len == 1 ? "To survive '{text %s}', %s lacks %s." :
	                                       "To survive '{text %s}', %s lack %s.",
	                  u->wish.failure, name_row_services(&doc, services, NAMED_IN_PANE), u->lacks);
	if (u->why)
		document_line(&doc, LABEL_WHY, "%s", u->why);
	if (u->fix)
		document_line(&doc, LABEL_FIX, "%s", u->fix);
	overlay_write_row(out, &doc, NULL, 0);
}

void write_survival_rows(FILE *out, const struct ui *ui, const struct survival_plan *plan)
{
	const struct model *m = engine_model(state_first_engine(ui->state));
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) wishing_services services = {0};
	struct advice whole = {m, .change = plan->whole};

	if (plan->fixes.len)
		advise_costs(&ui->requirements.checker.text, &arena, &whole);
	for (size_t i = 0; i < plan->met.len; i++)
		if (survival_list_alike_met(plan, i, &services))
			write_requirement(out, ui, plan, plan->met.at[i].failure, &services, &whole);
	VEC_EACH(fix, &plan->fixes)
		if (only_moves(fix))
			write_each_move(out, fix);
		else
			write_survival_fix(out, ui, fix);
	for (size_t i = 0; i < plan->unmet.len; i++)
		if (survival_list_alike_unmet(plan, i, &services))
			write_unmet(out, m, &plan->unmet.at[i], &services);
}
