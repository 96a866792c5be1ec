/*
 * batches_view - domains of a level that can be drained together, as in the command `batches`.
 * A background process computes them. Enter marks the domains of a batch, so that the next action
 * applies to all of them.
 */
#include <stdio.h>
#include <string.h>

#include "analysis/batches/batches.h"
#include "output/batches/batches_text.h"
#include "ui/view/overlay_p.h"
#include "words/name_words.h"

struct batches_view {
	struct list list;
	struct batches_question question;
};
#define MAINTENANCE(of) VIEW_STATE(of, struct batches_view, VIEW_TOGETHER)

/* ---- in the background process ---- */

/* The record of a row has the domains, as an array of place_id. */
enum { COL_BATCH, COL_DOMAINS, COL_NO_SPARE, BATCH_COLUMNS };

#define SERVICES_NAMED 4u

static const char *name_services(struct document *doc, const uint32_t *services, size_t n)
{
	return document_list(doc, services, n, SERVICES_NAMED, sb_add_name_of_service);
}

static void write_batch(FILE *out, struct document *doc, uint8_t level, const struct batch *b,
                        uint32_t number)
{
	document_row(doc);
	document_cell(doc, TONE_STRONG, "batch %u", number);
	document_cell(doc, TONE_PLAIN, "%s", batch_name(doc, level, b));
	if (b->no_spare.n) {
		document_cell(doc, TONE_PLAIN, "{count %zu} [service has|services have] no spare",
		              (size_t)b->no_spare.n);
		document_line(doc, LABEL_RISK, "no spare: %s",
		              name_services(doc, b->no_spare.at, b->no_spare.n));
	}
	if (b->stopped.n)
		document_line(doc, LABEL_COST, "it stops %s",
		              name_services(doc, b->stopped.at, b->stopped.n));
	ARRAY_EACH(h, b->handovers, b->nhandovers)
		document_line(doc, LABEL_FIRST, "hand over the leadership of {service %u}",
		              service_owner(doc->model, h->service));
	if (!b->paused)
		document_headline(doc, NULL, TONE_PLAIN, "No writes pause.");
	else if (b->pause == DURATION_NONE)
		document_headline(doc, NULL, TONE_PLAIN, "Writes pause for an unknown time.");
	else
		document_headline(doc, NULL, TONE_PLAIN, "Writes pause for up to {most %jd}.", b->pause);
	overlay_write_row(out, doc, b->domains, b->n * sizeof(*b->domains));
}

static void write_undrainable(FILE *out, struct document *doc, struct engine *e,
                              const struct undrainable *u)
{
	const char *why = batches_why_undrainable(doc, e, u);

	document_row(doc);
	document_cell(doc, TONE_STRONG, "never");
	document_cell(doc, TONE_WARNING, "{place %u}", u->place);
	document_cell(doc, TONE_WARNING, "%s", why);
	document_headline(doc, NULL, TONE_PLAIN,
	                  u->after_others ? "{place %u} can't be shut down after the batches: %s." :
	                                    "{place %u} can't be shut down, not even alone: %s.",
	                  u->place, why);
	overlay_write_row(out, doc, &u->place, sizeof(u->place));
}

static int write_batches(void *context, FILE *out)
{
	const struct ui *ui = context;
	const struct batches_question *question = &MAINTENANCE(ui)->question;
	struct analysis *a = analysis_after(ui->state);
	CLEANUP(document_release) struct document texts = {.model = engine_model(analysis_engine(a))};
	CLEANUP(batches_release) struct batches found;

	analysis_batches(a, question, &found);
	for (uint32_t i = 0; i < found.nbatches; i++)
		write_batch(out, &texts, question->level, &found.batches[i], i + 1);
	ARRAY_EACH(u, found.undrainable, found.nundrainable)
		write_undrainable(out, &texts, analysis_engine(a), u);
	document_headline(&texts, NULL, TONE_PLAIN, "Nothing of this level is up.");
	overlay_write_summary(out, &texts);
	analysis_free(a);
	return 0;
}

/* The view goes through the targets, and TARGETS for all harm. */
static const char *name_kept(enum target keep)
{
	return keep == TARGETS ? "all" : target_names[keep];
}

static enum target next_kept(const struct ui *ui)
{
	return (MAINTENANCE(ui)->question.protects.keep + 1) % (TARGETS + 1);
}

static uint64_t subject_of_batches(const struct ui *ui)
{
	return hash_pair(MAINTENANCE(ui)->question.level, MAINTENANCE(ui)->question.protects.keep);
}

/* ---- the table ---- */

static const struct ui_table_column batch_columns[BATCH_COLUMNS] = {
	[COL_BATCH] = {"When", .max_cells = 0},
	[COL_DOMAINS] = {"What it shuts down", .max_cells = 50, .narrow = NARROW_BESIDE},
	[COL_NO_SPARE] = {"Meanwhile", .max_cells = 26, .rank = 1},
};

static void draw_batches_settings(const struct ui *ui, struct pen *p)
{
	pen_putf(p, STYLE_PLAIN, "keeps %s  ", name_kept(MAINTENANCE(ui)->question.protects.keep));
	put_level_setting(ui, p, MAINTENANCE(ui)->question.level);
}

static const struct ui_table batches_table = {
	.name = "Shut down together",
	.columns = batch_columns,
	.ncolumns = BATCH_COLUMNS,
	.question = "What can be shut down together?",
	.settings = draw_batches_settings,
	OVERLAY_TABLE,
};

/* ---- keys ---- */

static bool open_maintenance(struct ui *ui)
{
	struct batches_view *t = MAINTENANCE(ui);

	if (!ui->m->nlevels) {
		ui_say(ui, "The file has nothing that could be shut down");
		return false;
	}
	if (is_hidden_by_quiz(ui, "what can be shut down"))
		return false;
	t->question = batches_default_question(ui_widest_level(ui));
	t->list = (struct list){0};
	return true;
}

static void inherit_maintenance(struct ui *ui, const struct ui *other)
{
	const struct batches_question *was = &MAINTENANCE(other)->question;

	MAINTENANCE(ui)->question.protects.keep = was->protects.keep;
	if (level_has_places(ui, was->level))
		MAINTENANCE(ui)->question.level = was->level;
}

static void change_batch_level(struct ui *ui, int by)
{
	struct batches_view *t = MAINTENANCE(ui);

	t->question.level = (uint8_t)next_level(ui, t->question.level, by, false);
	t->list = (struct list){0};
}

static void keep_next_target(struct ui *ui)
{
	MAINTENANCE(ui)->question.protects.keep = next_kept(ui);
	MAINTENANCE(ui)->list = (struct list){0};
}

static void add_batches_key_word(const struct ui *ui, const char *command, struct strbuf *sb)
{
	if (!strcmp(command, "rank-by"))
		sb_addf(sb, "keep %s", name_kept(next_kept(ui)));
}

static void mark_batch(struct ui *ui)
{
	const struct overlay_record batch = overlay_selected_record(ui);
	const place_id *domains = batch.at;
	const size_t n = batch.size / sizeof(*domains);

	if (!n)
		return;
	vec_clear(&ui->marked);
	for (size_t i = 0; n > 1 && i < n; i++)
		vec_push(&ui->marked, domains[i]);
	ui_go(ui, domains[0]);
	if (n > 1)
		ui_say(ui,
		       ui_is_narrow(ui) ? "%zu are marked for the next action."
		                        : "%zu are marked: %s shuts them down in one step, %s forgets the marks",
		       n, ui_key(ui, "toggle-drain"), ui_key(ui, "back"));
}

const struct view together_view = {
	.size = sizeof(struct batches_view),
	.table = &batches_table,
	OVERLAY_VIEW,
	.query = write_batches,
	.subject = subject_of_batches,
	.open = open_maintenance,
	.inherit = inherit_maintenance,
	.aside = change_batch_level,
	.aim = keep_next_target,
	.enter = mark_batch,
	.back = open_query_stop,
	.word = add_batches_key_word,
};
