/* sentences - the headline below the title, which is the same in every view. */
#include "ui/ui_p.h"

#include <string.h>

#include "base/text.h"
#include "model/labels.h"
#include "model/unknowns.h"
#include "ui/view/edit/edit_p.h"
#include "words/damage_words.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/state_words.h"
#include "words/vocabulary.h"

enum { MAX_NAMED_CAUSES = 3, GAP = 2, LOST_TO_WRAPPING = 12 };
enum { WRAPPING_H = 12 }; /* a shorter screen has no row to spare for the headline */

static enum text_style style_of_badge(const struct ui *ui)
{
	const enum health worst = ui->report.worst;
	const enum check_progress progress = ui->requirements.progress;

	if (state_report_is_pending(ui))
		return STYLE_STRONG;
	if (state_report_is_open(ui))
		return STYLE_BADGE_RISK;
	if (health_terms[worst].tone == TONE_LOSS)
		return STYLE_LOST;
	if (health_terms[worst].tone == TONE_BAD)
		return STYLE_STOPPED;
	if (worst >= HEALTH_NO_SPARE)
		return STYLE_BADGE_RISK;
	/* nothing is green before everything is known */
	if (progress == CHECK_WANTED || progress == CHECK_RUNS || !ui->report.is_complete)
		return STYLE_STRONG;
	return STYLE_BADGE_OK;
}

static bool has_two_rows(const struct ui *ui)
{
	return ui_is_narrow(ui) && ui->h >= SHORT_H;
}

/* Adds "2 of 5 services stop; db lost data." */
static void add_count(struct strbuf *sb, const struct ui *ui, struct headline_form form)
{
	form.is_past = true;
	if (state_report_is_open(ui) && !damage_count(&ui->report.damage).of[DAMAGE_IN_DOUBT])
		sb_add(sb, "As far as is known, ");
	sb_add_damage(sb, &ui->report.damage, form);
	sb_addc(sb, '.');
	capitalize_sentence(sb, ui);
}

/*
 * Names the services that are alone in their kind, unless that takes a further row, and leaves out
 * details rather than take a third. `room` is what the first row has left. Returns the cells that
 * are left in the last one.
 */
static int add_fitting_count(struct strbuf *sb, const struct ui *ui, int room)
{
	static const struct headline_form forms[] = {
		{.is_brief = false}, {.is_brief = true}, {.is_brief = true, .is_terse = true}};

	for (int rows = has_two_rows(ui) ? 2 : 1;; rows++) {
		ARRAY_EACH(form, forms, COUNT_OF(forms) - (rows == 1)) {
			sb_clear(sb);
			add_count(sb, ui, *form);
			if (text_cells(sb_text(sb)) <= room)
				return room - text_cells(sb_text(sb)) - GAP;
		}
		room += larger(ui->w - 2 - LOST_TO_WRAPPING, 1);
	}
}

/* Adds "1 requirement is missed.", or how far the check is. Returns its style. */
static enum text_style add_requirements(struct strbuf *sb, const struct ui *ui)
{
	const struct requirements *rs = &ui->requirements;

	if (ui->lasting.forecasts_hidden || rs->progress == CHECK_NONE)
		return STYLE_PLAIN;
	if (rs->checker.is_grader && rs->progress == CHECK_DONE) {
		sb_add(sb, rs->missed ? "This answer doesn't pass yet." : "This answer passes.");
		return rs->missed ? STYLE_AT_RISK : STYLE_PLAIN;
	}
	if (rs->missed) {
		sb_add_phrase(sb, NULL, "{count %u} [requirement is|requirements are] missed.", rs->missed);
		return STYLE_AT_RISK;
	}
	if (rs->progress == CHECK_FAILED) {
		sb_addf(sb, "Requirements not checked: %s", rs->query.why);
		return STYLE_AT_RISK;
	}
	if (rs->progress != CHECK_DONE) {
		sb_addf(sb, "Checking requirements%s", glyph(ui->ascii, GLYPH_PENDING));
		return STYLE_FAINT;
	}
	if (rs->doubts || rs->unchecked.uncertain) {
		sb_add(sb, "Can't tell whether all requirements are met.");
		return STYLE_AT_RISK;
	}
	if (rs->unchecked.trusted) {
		sb_add_phrase(sb, NULL, "{count %u} [requirement is|requirements are] taken on trust.",
		              rs->unchecked.trusted);
		return STYLE_PLAIN;
	}
	for (uint32_t v = 0; v < ui->m->nservices && !sb->len; v++)
		if (checked_requirements_of(ui->m, v))
			sb_add(sb, "All requirements are met.");
	return STYLE_PLAIN;
}

/* Adds "zone-a failed." with as many names as fit, or nothing. */
static void add_cause(struct strbuf *sb, const struct ui *ui, int room)
{
	for (size_t most = MAX_NAMED_CAUSES + 1; most-- > 0;) {
		if (sb_add_cause(sb, ui->state, most) && text_cells(sb_text(sb)) <= room)
			return;
		sb_clear(sb);
	}
}

/* Continues the headline, and takes the cells from *room. */
static void write_sentence(struct ui *ui, enum text_style style, const struct strbuf *text,
                           int *room)
{
	if (!text->len)
		return;
	CLEANUP(sb_release) struct strbuf fitted = {0};

	sb_add_labeled_text(&fitted, ui->m, sb_text(text));
	lines_addf(&ui->sentences, style, "  %s", sb_text(&fitted));
	*room -= text_cells(sb_text(&fitted)) + GAP;
}

static void write_result(struct ui *ui, int room)
{
	CLEANUP(sb_release) struct strbuf count = {0}, cause = {0};

	add_cause(&cause, ui, state_report_is_pending(ui) ? room : add_fitting_count(&count, ui, room));
	write_sentence(ui, STYLE_STRONG, &count, &room);
	write_sentence(ui, STYLE_PLAIN, &cause, &room);
}

/* Adds "orders and carts break anti-affinity." with as many names as fit, or nothing. */
static void add_broken_rules(struct strbuf *sb, const struct ui *ui, int room)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	if (!shown_close_replicas(ui))
		return;
	VEC_EACH(m, &ui->requirements.all)
		if (m->is_anti_affinity && (!services.len || services.at[services.len - 1] != m->service))
			vec_push(&services, m->service);
	for (size_t most = MIN(services.len, (size_t)MAX_NAMED_CAUSES); most > 0; most--) {
		sb_addf(sb, "%s %s anti-affinity.",
		        document_list(&doc, services.at, services.len, most, sb_add_name_of_service),
		        services.len == 1 ? "breaks" : "break");
		if (text_cells(sb_text(sb)) <= room)
			return;
		sb_clear(sb);
	}
}

/* Makes "3 problems." of the count, if a service that breaks anti-affinity then fits. */
static void shorten_count_for_rules(struct strbuf *count, struct strbuf *rules, const struct ui *ui,
                                    int room)
{
	CLEANUP(sb_release) struct strbuf shorter = {0};

	sb_add_phrase(&shorter, NULL, "{count %u} [problem|problems].", ui->requirements.missed);
	add_broken_rules(rules, ui, room - text_cells(sb_text(&shorter)) - GAP);
	if (!rules->len)
		return;
	sb_clear(count);
	sb_add(count, sb_text(&shorter));
}

static void write_design(struct ui *ui, int room)
{
	CLEANUP(sb_release) struct strbuf warning = {0}, requirements = {0}, rules = {0};
	const enum text_style style = add_requirements(&requirements, ui);

	if (model_find_split_brain(ui->m))
		sb_add(&warning, "Exported in a split brain.");
	else if (model_find_saved_plan(ui->m))
		sb_add(&warning, "This is a plan, not the cluster.");
	write_sentence(ui, STYLE_STOPS, &warning, &room);
	add_broken_rules(&rules, ui, room - text_cells(sb_text(&requirements)) - GAP);
	if (!rules.len && !ui->requirements.checker.is_grader)
		shorten_count_for_rules(&requirements, &rules, ui, room);
	write_sentence(ui, style, &requirements, &room);
	write_sentence(ui, STYLE_AT_RISK, &rules, &room);
}

static void write_headline(struct ui *ui)
{
	const int width = ui->typed ? UI_MAX_W : (ui->w - 2) * (has_two_rows(ui) ? 2 : 1);
	const int room = width - text_cells(state_report_badge(ui)) - 2 - GAP;

	lines_begin(&ui->sentences, NO_PLACE);
	lines_addf(&ui->sentences, style_of_badge(ui), " %s ", state_report_badge(ui));
	if (is_all_healthy(ui))
		write_design(ui, room);
	else
		write_result(ui, room);
}

static void write_held_replica(struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	lines_begin(&ui->sentences, NO_PLACE);
	lines_addf(&ui->sentences, STYLE_CHOSEN, " %s ", sb_add_move_headline(&text, ui));
	lines_addf(&ui->sentences, STYLE_STRONG, "  %s", sb_text(&text));
}

void sentences_update(struct ui *ui)
{
	lines_clear(&ui->sentences);
	state_report_update(ui);
	if (move_is_pending(ui))
		write_held_replica(ui);
	else
		write_headline(ui);
	if (!ui->typed && ui->h >= WRAPPING_H &&
	    (has_two_rows(ui) || (!move_is_pending(ui) && !is_all_healthy(ui))))
		lines_wrap_last(&ui->sentences, ui->w - 2);
}
