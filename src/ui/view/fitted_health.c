/* fitted_health - tries wordings of a state and a loss, from the fullest to the shortest */
#include "ui/view/fitted_health_p.h"

#include "base/text.h"
#include "model/advice.h"
#include "output/words/forecast_words.h"
#include "output/words/phrases.h"
#include "ui/view/health_cells_p.h"

enum state_form {
	STATE_WHOLE,   /* "WAITS FOR vault" */
	STATE_BRIEF,   /* "WAITS" */
	STATE_GENERIC, /* "stops": only in a forecast, where no pane may have the loss */
	STATE_OMITTED, /* only if nothing fails */
};
enum data_form {
	LOSS_SENTENCE,       /* "loses up to 30 s of writes": only in a forecast */
	LOSS_SHORT_SENTENCE, /* "loses 30 s of writes" */
	LOSS_WHOLE,          /* "LOST up to 30 s, may lose all" */
	LOSS_NARROW,         /* "LOST 30 s, may lose all" */
	LOSS_BOTH,           /* "LOST, risks all": only for both kinds */
	LOSS_AS_RISK,        /* "risks 1 s": only for a possible loss with a limit */
	LOSS_AS_WORD,        /* "LOST" or "may lose"; the pane then has the amount */
	LOSS_OMITTED,        /* only beside failing requests */
};
enum part_form { PART_IN_WORDS, PART_AS_FRACTION, PART_OMITTED }; /* " in 2 of 6", " 2/6" */

static const struct wording_form {
	enum state_form state;
	enum part_form part;
	enum data_form loss;
} forms[] = {
	{STATE_WHOLE, PART_IN_WORDS, LOSS_SENTENCE},
	{STATE_OMITTED, PART_IN_WORDS, LOSS_SENTENCE},
	{STATE_OMITTED, PART_IN_WORDS, LOSS_SHORT_SENTENCE},
	{STATE_WHOLE, PART_IN_WORDS, LOSS_WHOLE},
	{STATE_WHOLE, PART_IN_WORDS, LOSS_NARROW},
	{STATE_WHOLE, PART_AS_FRACTION, LOSS_NARROW},
	{STATE_OMITTED, PART_IN_WORDS, LOSS_NARROW},
	{STATE_OMITTED, PART_AS_FRACTION, LOSS_NARROW},
	{STATE_WHOLE, PART_OMITTED, LOSS_NARROW},
	{STATE_BRIEF, PART_AS_FRACTION, LOSS_NARROW},
	{STATE_BRIEF, PART_OMITTED, LOSS_NARROW},
	{STATE_OMITTED, PART_OMITTED, LOSS_NARROW},
	{STATE_OMITTED, PART_OMITTED, LOSS_BOTH},
	{STATE_BRIEF, PART_OMITTED, LOSS_BOTH},
	{STATE_GENERIC, PART_OMITTED, LOSS_BOTH},
	{STATE_BRIEF, PART_OMITTED, LOSS_AS_RISK},
	{STATE_BRIEF, PART_OMITTED, LOSS_AS_WORD},
	{STATE_GENERIC, PART_OMITTED, LOSS_AS_WORD},
	{STATE_OMITTED, PART_OMITTED, LOSS_AS_WORD},
	{STATE_BRIEF, PART_OMITTED, LOSS_OMITTED},
};

void fitted_health_release(struct fitted_health *fitted)
{
	sb_release(&fitted->text);
}

/* ---- the state ---- */

static bool can_word_state(const struct service_health *c, enum state_form form,
                           struct health_room room)
{
	switch (form) {
	case STATE_WHOLE:
		return c->requests != HEALTH_WAITS ||
		       text_cells("WAITS FOR ") + room.awaited_w <= room.cells;
	case STATE_GENERIC:
		return room.mood == MOOD_WOULD && c->missing.flags && c->flags & STOP_FLAGS;
	case STATE_OMITTED:
		return c->missing.flags && !health_is_failing(c->requests);
	default:
		return true;
	}
}

/* Returns whether the form leaves nothing about the requests for the pane to say. */
static bool tells_whole_state(enum health requests, enum state_form form)
{
	return form <= STATE_BRIEF || !health_is_problem(requests);
}

static void add_state(struct strbuf *sb, const struct ui *ui, const struct service_health *c,
                      enum state_form form, enum mood mood)
{
	const struct service_health requests = service_health_of_requests(c);

	if (c->missing.flags && c->requests == HEALTH_RUNNING)
		return;
	if (form == STATE_WHOLE)
		sb_add_service_word(sb, ui->m, &requests, mood);
	else if (form <= STATE_BRIEF && c->requests == HEALTH_PAUSE && c->pause > 0)
		sb_add_phrase(sb, NULL, "pauses {time %jd}",
		              form == STATE_BRIEF ? advice_round_time_up(c->pause) : c->pause);
	else if (form <= STATE_BRIEF)
		sb_add_brief_health(sb, c->requests, mood);
	else if (form == STATE_GENERIC)
		sb_add(sb, "stops");
}

/* ---- the loss ---- */

static bool can_word_loss(const struct service_health *c, enum data_form form, enum mood mood)
{
	const struct data_words words = data_words_of(c->missing);

	if (form == LOSS_OMITTED)
		return health_is_failing(c->requests);
	if (form == LOSS_BOTH)
		return words.len == 2 && c->missing.flags & PENDING_LOSS_FLAGS;
	if (form == LOSS_AS_RISK)
		return words.len == 1 && !(c->missing.flags & PERMANENT_LOSS_FLAGS) &&
		       health_is_failing(c->requests) &&
		       missing_data_amount(c->missing, LOSS_FLAGS).limit > 0;
	if (form > LOSS_SHORT_SENTENCE || !words.len)
		return true;
	if (mood == MOOD_IS || words.len > 1)
		return false;
	return form == LOSS_SENTENCE || missing_data_amount(c->missing, LOSS_FLAGS).limit;
}

static void add_loss(struct strbuf *sb, struct missing_data missing, enum data_form form,
                     enum mood mood)
{
	if (form == LOSS_BOTH) {
		static const char *const risks[] = {[AMOUNT_LIMITED] = "more",
		                                    [AMOUNT_WRITES] = "more",
		                                    [AMOUNT_PART] = "part",
		                                    [AMOUNT_ALL] = "all"};

		sb_addf(sb, "%s, risks %s", mood == MOOD_IS ? "LOST" : "loses",
		        risks[missing_data_amount(missing, PENDING_LOSS_FLAGS).kind]);
		return;
	}
	if (form == LOSS_AS_RISK) {
		sb_add(sb, "risks ");
		sb_add_data_amount(sb, missing_data_amount(missing, LOSS_FLAGS), LIMIT_OMITTED);
		return;
	}
	if (form == LOSS_SENTENCE)
		sb_add_loss_predicate(sb, missing);
	else if (form == LOSS_WHOLE)
		sb_add_missing_data(sb, missing, mood);
	else if (form == LOSS_AS_WORD)
		sb_add_brief_health(sb, data_words_of_cell(missing).at[0], mood);
	else
		sb_add_narrow_missing_data(sb, missing, mood);
	if (form == LOSS_SHORT_SENTENCE)
		sb_add(sb, " of writes");
}

/* ---- both ---- */

static void add_part(struct strbuf *sb, uint32_t n, uint32_t of, enum part_form form)
{
	if (n < of && form != PART_OMITTED)
		sb_addf(sb, form == PART_IN_WORDS ? " in %u of %u" : " %u/%u", n, of);
}

/* Adds "1 DOWN, 2 READ-ONLY", or "STOPS 3/4", for shards that have stopped in different ways. */
static void add_mixed_stops(struct strbuf *sb, const struct service_health *c, enum part_form form,
                            enum mood mood)
{
	const bool are_others_read_only = c->requests == HEALTH_DOWN &&
	                                  c->nrequests + c->read_only == c->stopped;

	if (form == PART_IN_WORDS && are_others_read_only) {
		sb_addf(sb, "%u ", c->nrequests);
		sb_add_brief_health(sb, HEALTH_DOWN, mood);
		sb_addf(sb, ", %u ", c->read_only);
		sb_add_brief_health(sb, HEALTH_READ_ONLY, mood);
		return;
	}
	sb_add(sb, mood == MOOD_IS ? "STOPS" : "stops");
	add_part(sb, c->stopped, c->nshards, form);
}

/* Returns whether the state is one that counts its shards. */
static bool add_counted_state(struct strbuf *sb, const struct ui *ui,
                              const struct service_health *c, const struct wording_form *form,
                              enum mood mood)
{
	const bool counts_stops = health_is_outage(c->requests) && c->requests != HEALTH_SPLIT_BRAIN &&
	                          c->nshards;

	if (counts_stops && form->part == PART_OMITTED && form->state != STATE_GENERIC &&
	    c->stopped < c->nshards) {
		sb_add(sb, mood == MOOD_IS ? "SOME STOP" : "some stop");
		return true;
	}
	if (counts_stops && c->stopped > c->nrequests) {
		add_mixed_stops(sb, c, form->part, mood);
		return true;
	}
	add_state(sb, ui, c, form->state, mood);
	if (!sb->len || !health_is_failing(c->requests))
		return false;
	add_part(sb, c->nrequests, c->nshards, form->part);
	return true;
}

/* The number of shards follows the first problem. */
static void write_form(struct fitted_health *ret, const struct ui *ui,
                       const struct service_health *c, const struct wording_form *form,
                       enum mood mood)
{
	struct strbuf *sb = &ret->text;
	const bool has_loss = c->missing.flags && form->loss != LOSS_OMITTED;

	sb_clear(sb);
	const bool counts_state = add_counted_state(sb, ui, c, form, mood);

	if (sb->len && has_loss)
		sb_add(sb, ", ");
	ret->state_len = sb->len;
	ret->has_own_state = tells_whole_state(c->requests, form->state);
	ret->has_whole_loss = form->loss <= LOSS_AS_RISK;
	if (!has_loss)
		return;
	const struct missing_data missing = missing_data_in_shards(c->missing, c->ndata, c->nshards);

	add_loss(sb, missing, form->loss, mood);
	if (!counts_state && !missing.shards)
		add_part(sb, c->ndata, c->nshards, form->part);
}

struct fitted_health fit_health(const struct ui *ui, const struct service_health *c,
                                struct health_room room)
{
	struct fitted_health fitted = {.state_len = 0};

	ARRAY_EACH(form, forms, COUNT_OF(forms)) {
		if (!room.cells && form->loss > LOSS_BOTH)
			break;
		if (!can_word_state(c, form->state, room) || !can_word_loss(c, form->loss, room.mood))
			continue;
		write_form(&fitted, ui, c, form, room.mood);
		if (text_cells(sb_text(&fitted.text)) <= room.cells)
			break;
	}
	return fitted;
}
