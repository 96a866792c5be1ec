/* level_words - the words and marks in the table of services against levels */
#include "check/level_table.h"
#include "words/vocabulary.h"
#include "words/outcome_text.h"

static void add_phrase(struct level_phrases *phrases, const char *text, place_id place)
{
	phrases->at[phrases->len++] = (struct level_phrase){text, place};
}

static const char *name_health(struct document *doc, const struct level_harm *harm, enum health c,
                               enum level_form form)
{
	static const enum limit_style limits[] = {[LEVEL_FORM_FULL] = LIMIT_IN_WORDS,
	                                          [LEVEL_FORM_SHORT] = LIMIT_AS_SIGN,
	                                          [LEVEL_FORM_SHORT_ASCII] = LIMIT_AS_ASCII_SIGN};
	const struct health_details details = {
		.waits_for = harm->waits_for, .missing = harm->missing, .pause = harm->pause,
		.limit_style = limits[form]};

	if (c == HEALTH_WAITS && form != LEVEL_FORM_FULL)
		return "waits";
	if (c == HEALTH_WAITS && harm->waits_for != NO_SERVICE)
		return document_text(doc, "waits for %s",
		                     TEXT(&doc->arena, sb_add_row_name, doc->model, harm->waits_for));
	return TEXT(&doc->arena, sb_add_future_health, doc->model, c, &details);
}

static enum harm_part part_of_loss(enum health c)
{
	if (c == HEALTH_LOST_WRITES || c == HEALTH_DATA_LOST)
		return PART_PERMANENT_LOSS;
	return PART_PENDING_LOSS;
}

/*
 * Returns what a check mark stands for, if the result beside it looks like a miss. Otherwise NULL.
 */
static const char *name_what_passed(struct document *doc, const struct level_row *row,
                                    const struct level_cell *cell)
{
	const struct service *sv = &doc->model->services[row->service];
	const bool asks_for_requests = cell->required & ~(1u << TARGET_DATA);
	CLEANUP(sb_release) struct strbuf targets = {0};

	if (cell->mark != LEVEL_MET || !cell->harm.requests)
		return NULL;
	if (!health_is_outage(cell->harm.requests) && asks_for_requests)
		return "runs elsewhere";
	if (cell->required == (1u << TARGETS) - 1)
		return sv->nshards > 1 ? "larger shards" : NULL;
	for (enum target t = 0; t < TARGETS; t++)
		if (cell->required >> t & 1)
			sb_addf(&targets, targets.len ? " and %s" : "%s", target_names[t]);
	return document_text(doc, "%s", sb_text(&targets));
}

/* Returns whether an `rto` is checked against a recovery by hand in this cell. */
static bool is_timed_by_hand(const struct level_cell *cell)
{
	const uint8_t data = 1u << TARGET_DATA;

	return cell->failure && cell->failure->rto.set &&
	       (cell->failure->by_hand_within || cell->required == data) &&
	       health_is_outage(cell->harm.requests) && cell->harm.by_hand != DURATION_NONE;
}

static struct level_phrases phrases_by_hand(struct document *doc, const struct service *sv,
                                            const struct level_cell *cell, enum level_form form)
{
	struct level_harm harm = cell->harm;
	struct level_phrases phrases = {.len = 0};

	harm.missing = level_harm_missing_after_recovery(&harm, sv);
	const struct data_words losses = data_words_of(harm.missing);

	add_phrase(&phrases, "by hand", harm.places[PART_REQUESTS]);
	add_phrase(&phrases, document_text(doc, "{recovery %jd}", harm.by_hand), NO_PLACE);
	VEC_EACH(loss, &losses)
		add_phrase(&phrases, name_health(doc, &harm, *loss, form),
		           harm.places[part_of_loss(*loss)]);
	return phrases;
}

struct level_phrases level_cell_phrases(struct document *doc, const struct level_row *row,
                                        unsigned column, enum level_form form)
{
	const struct level_harm *harm = &row->cells[column].harm;
	const struct data_words losses = data_words_of(harm->missing);
	const place_id *places = harm->places;
	const char *passed = name_what_passed(doc, row, &row->cells[column]);
	struct level_phrases phrases = {.names_what_passed = passed};

	if (is_timed_by_hand(&row->cells[column]))
		return phrases_by_hand(doc, &doc->model->services[row->service], &row->cells[column], form);
	if (passed)
		add_phrase(&phrases, passed, NO_PLACE);

	if (harm->requests)
		add_phrase(&phrases, name_health(doc, harm, harm->requests, form), places[PART_REQUESTS]);
	VEC_EACH(loss, &losses)
		add_phrase(&phrases, name_health(doc, harm, *loss, form), places[part_of_loss(*loss)]);
	if (row->cells[column].is_cut_off)
		add_phrase(&phrases, "cut off", NO_PLACE);
	if (row->cells[column].is_overloaded)
		add_phrase(&phrases, "overloaded", NO_PLACE);
	if (harm->pause && !harm->requests)
		add_phrase(&phrases, name_health(doc, harm, HEALTH_PAUSE, form), places[PART_PAUSE]);

	if (!phrases.len && doc->model->services[row->service].outside)
		add_phrase(&phrases, "-", NO_PLACE);
	else if (!phrases.len)
		add_phrase(&phrases, harm->is_incomplete ? "not checked" : "ok", NO_PLACE);
	else if (harm->is_incomplete && !health_is_outage(harm->requests))
		add_phrase(&phrases, "or worse", NO_PLACE);
	return phrases;
}

static const char *join_phrases(struct document *doc, const struct level_phrases *phrases,
                                size_t first)
{
	const char *text = phrases->at[first].text;

	for (size_t i = first + 1; i < phrases->len; i++)
		text = document_text(doc, "%s, %s", text, phrases->at[i].text);
	return text;
}

const char *level_cell_text(struct document *doc, const struct level_row *row, unsigned column,
                            enum level_form form)
{
	const struct level_phrases phrases = level_cell_phrases(doc, row, column, form);

	return join_phrases(doc, &phrases, 0);
}

/* Returns whether a requirement with an outage is only met because of `min_replicas`. */
static bool is_met_by_exemption(const struct service *sv, const struct level_cell *cell)
{
	if (!cell->failure || !cell->failure->min_replicas)
		return false;
	if (cell->required >> TARGET_DATA & 1)
		return cell->harm.missing.flags && !sv->may_lose_pos.line && !sv->rpo.set;
	return cell->required >> TARGET_WRITES & 1;
}

const char *level_worst_case(struct document *doc, uint32_t service, const struct level_cell *cell)
{
	const struct level_row row = {service, .cells = {*cell}};
	struct level_phrases phrases = level_cell_phrases(doc, &row, 0, LEVEL_FORM_FULL);

	if (!phrases.names_what_passed)
		return join_phrases(doc, &phrases, 0);
	if (!health_is_outage(cell->harm.requests) && cell->required & ~(1u << TARGET_DATA))
		phrases.at[1].text = "runs for clients elsewhere";
	else if (is_met_by_exemption(&doc->model->services[service], cell))
		phrases.at[1].text = document_text(doc, "exempt shards: %s", phrases.at[1].text);
	return join_phrases(doc, &phrases, 1);
}

const char *level_mark_text(enum level_mark mark, bool is_ascii)
{
	static const char *const marks[LEVEL_MARKS] = {" ", "✓", "?", "✕"};
	static const char *const ascii_marks[LEVEL_MARKS] = {" ", "+", "?", "x"};

	return is_ascii ? ascii_marks[mark] : marks[mark];
}

enum tone level_cell_tone(const struct level_cell *cell)
{
	static const enum tone tones[LEVEL_MARKS] = {TONE_FAINT, TONE_PLAIN, TONE_WARNING, TONE_BAD};

	if (cell->mark == LEVEL_UNMARKED && (cell->harm.requests || cell->harm.missing.flags))
		return TONE_PLAIN;
	return tones[cell->mark];
}

shard_flags level_row_losses(const struct level_table *t, const struct level_row *row)
{
	shard_flags named = 0;

	ARRAY_EACH(cell, row->cells, t->nlevels) {
		const shard_flags flags = cell->harm.missing.flags;

		named |= cell->harm.missing.whole & SHARD_DATA_LOST ? SHARD_DATA_LOST : flags;
	}
	return named;
}
