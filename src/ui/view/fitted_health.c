/* fitted_health - tries wordings of a state and a loss, from the fullest to the shortest */
#include "ui/view/fitted_health_p.h"

#include "base/ascii.h"
#include "base/text.h"
#include "model/advice.h"
#include "model/labels.h"
#include "output/words/forecast_words.h"
#include "output/words/phrases.h"
#include "ui/view/health_cells_p.h"

enum { SHORTEST_AWAITED_W = 4 };

enum state_form {
	STATE_WHOLE,   /* "STALE READ-ONLY" */
	STATE_BRIEF,   /* "READ-ONLY"; the name of a dependency may be cut */
	STATE_WORD,    /* "WAITS", "PART STOPS", or in a forecast "stops"; only beside a loss */
	STATE_GENERIC, /* "STOPS" for any outage; only beside a loss */
	STATE_OMITTED, /* only if nothing fails */
	STATE_DROPPED, /* the loss takes the whole cell, and the pane has the state */
};

/* No form is without a word about the loss, and none about the present without LOST. */
enum data_form {
	LOSS_SENTENCE,       /* "may lose up to 30 s of writes" */
	LOSS_SHORT_SENTENCE, /* "may lose 30 s of writes" */
	LOSS_WHOLE,          /* "LOST up to 30 s, may lose all" */
	LOSS_NARROW,         /* "LOST 30 s, may lose all" */
	LOSS_LARGER,         /* "LOST, may lose all"; from here on, the pane has the rest */
	LOSS_WITHOUT_AMOUNT, /* "may lose data" */
	LOSS_AS_VERB,        /* "may lose" */
};

/* "2 of 6 shards", "2 shards", or for an outage "partly" */
enum part_form { PART_OF_ALL, PART_COUNTED, PART_UNCOUNTED };

static const struct wording_form {
	enum state_form state;
	enum part_form part;
	enum data_form loss;
} forms[] = {
	{STATE_WHOLE, PART_OF_ALL, LOSS_SENTENCE},
	{STATE_OMITTED, PART_OF_ALL, LOSS_SENTENCE},
	{STATE_OMITTED, PART_OF_ALL, LOSS_SHORT_SENTENCE},
	{STATE_WHOLE, PART_OF_ALL, LOSS_WHOLE},
	{STATE_WHOLE, PART_OF_ALL, LOSS_NARROW},
	{STATE_WHOLE, PART_COUNTED, LOSS_NARROW},
	{STATE_OMITTED, PART_OF_ALL, LOSS_NARROW},
	{STATE_OMITTED, PART_COUNTED, LOSS_NARROW},
	{STATE_BRIEF, PART_OF_ALL, LOSS_NARROW},
	{STATE_BRIEF, PART_COUNTED, LOSS_NARROW},
	{STATE_OMITTED, PART_UNCOUNTED, LOSS_NARROW},
	{STATE_BRIEF, PART_UNCOUNTED, LOSS_NARROW},
	{STATE_OMITTED, PART_UNCOUNTED, LOSS_LARGER},
	{STATE_BRIEF, PART_COUNTED, LOSS_LARGER},
	{STATE_WORD, PART_UNCOUNTED, LOSS_NARROW},
	{STATE_WORD, PART_UNCOUNTED, LOSS_LARGER},
	{STATE_OMITTED, PART_UNCOUNTED, LOSS_WITHOUT_AMOUNT},
	{STATE_BRIEF, PART_COUNTED, LOSS_WITHOUT_AMOUNT},
	{STATE_OMITTED, PART_UNCOUNTED, LOSS_AS_VERB},
	{STATE_BRIEF, PART_COUNTED, LOSS_AS_VERB},
	{STATE_WORD, PART_UNCOUNTED, LOSS_WITHOUT_AMOUNT},
	{STATE_WORD, PART_UNCOUNTED, LOSS_AS_VERB},
	{STATE_GENERIC, PART_UNCOUNTED, LOSS_AS_VERB},
	{STATE_DROPPED, PART_UNCOUNTED, LOSS_AS_VERB},
};

/* One wording while it is written. */
struct wording_trial {
	struct strbuf *sb;
	const struct ui *ui;
	const struct service_health *health;
	struct health_room room;
	struct wording_form form;
};

void fitted_health_release(struct fitted_health *fitted)
{
	sb_release(&fitted->text);
}

static bool says_would(const struct wording_trial *t)
{
	return t->room.mood == MOOD_WOULD && t->room.stands_alone && t->form.state != STATE_WORD &&
	       t->form.state != STATE_GENERIC;
}

/* Adds words about an outage: in capitals if it has happened. */
static void add_in_mood(const struct wording_trial *t, const char *words)
{
	for (; *words; words++)
		sb_addc(t->sb, t->room.mood == MOOD_IS ? ascii_upper(*words) : *words);
}

/* Returns "2 of 6 shards" or "2 shards". */
static const char *name_part(struct arena *arena, const struct wording_trial *t, uint32_t n)
{
	const char *unit = t->room.counts_services ? "service" : "shard";

	if (t->form.part == PART_OF_ALL)
		return arena_printf(arena, "%u of %u %ss", n, t->health->nshards, unit);
	return arena_printf(arena, "%u %s%s", n, unit, n == 1 ? "" : "s");
}

/* Adds " in 2 of 6 shards", if these aren't all. */
static void add_part_behind(const struct wording_trial *t, uint32_t n)
{
	CLEANUP(arena_release) struct arena arena = {0};

	if (n < t->health->nshards && t->form.part != PART_UNCOUNTED)
		sb_addf(t->sb, " in %s", name_part(&arena, t, n));
}

/* ---- the state ---- */

/* A brief form fits NARROWEST_HEALTH_W. */
static const struct {
	const char *whole, *brief;
} future_states[HEALTH_LEVELS] = {
	[HEALTH_DEGRADED] = {"would be degraded", "would degrade"},
	[HEALTH_NO_SPARE] = {"would have no spare", "no spare"},
	[HEALTH_SLOW] = {"would be slower", NULL},
	[HEALTH_PAUSE] = {"would pause", "pauses"},
	[HEALTH_OVERLOADED] = {"would be overloaded", "would overload"},
	[HEALTH_CUT_OFF] = {"would be cut off", "cut off"},
	[HEALTH_SOME_REQUESTS_FAIL] = {"would fail some requests", "part would fail"},
	[HEALTH_NO_READS] = {"would stop reads", "would stop"},
	[HEALTH_READ_ONLY] = {"would stop writes", "would stop"},
	[HEALTH_STALE_READS] = {"would stop writes", "would stop"},
	[HEALTH_DOWN] = {"would stop", NULL},
	[HEALTH_SPLIT_BRAIN] = {"would have a split brain", "would split"},
};

/* Returns whether the amount of a loss says more than the whole state does. */
static bool is_amount_worth_state(const struct wording_trial *t)
{
	const enum amount_kind amount = missing_data_amount(t->health->missing, LOSS_FLAGS).kind;

	if (amount == AMOUNT_ALL || t->health->requests == HEALTH_WAITS)
		return true;
	return amount == AMOUNT_LIMITED && t->room.mood == MOOD_WOULD;
}

static bool can_word_state(const struct wording_trial *t)
{
	const struct service_health *c = t->health;

	switch (t->form.state) {
	case STATE_WORD:
		return c->missing.flags && health_is_failing(c->requests) &&
		       (t->form.loss >= LOSS_WITHOUT_AMOUNT || is_amount_worth_state(t));
	case STATE_GENERIC:
		return c->missing.flags && health_is_failing(c->requests);
	case STATE_DROPPED:
		return c->missing.flags;
	case STATE_OMITTED:
		return c->missing.flags && !health_is_failing(c->requests);
	default:
		return true;
	}
}

/* Returns whether the form leaves nothing about the requests for the pane to say. */
static bool tells_whole_state(enum health requests, enum state_form form)
{
	return form <= STATE_GENERIC || !health_is_problem(requests);
}

/* Adds the name of the dependency. It is only cut once the cell has nothing else to give up. */
static void add_awaited(const struct wording_trial *t)
{
	const struct model *m = t->ui->m;
	const uint32_t service = t->health->waits_for;
	const char *quorum_name = m->services[service].quorum_name;
	const bool is_last_resort = t->form.state == STATE_BRIEF && !t->health->missing.flags &&
	                            t->form.part != PART_OF_ALL;
	const int room = larger(t->room.cells - text_cells(sb_text(t->sb)), SHORTEST_AWAITED_W);

	if (!is_last_resort)
		sb_add_needed_service(t->sb, m, service);
	else if (quorum_name)
		sb_add_phrase(t->sb, m, "{text %s}", quorum_name);
	else
		sb_add(t->sb, service_label_in(m, service, room, t->ui->ascii));
}

static void add_wait(const struct wording_trial *t, bool is_plural)
{
	if (says_would(t))
		sb_add(t->sb, "would wait for ");
	else
		add_in_mood(t, is_plural ? "wait for " : "waits for ");
	add_awaited(t);
}

static void add_future_state(const struct wording_trial *t)
{
	const struct service_health *c = t->health;
	const char *brief = future_states[c->requests].brief;

	sb_add(t->sb, t->form.state == STATE_BRIEF && brief ? brief : future_states[c->requests].whole);
	if (c->requests == HEALTH_PAUSE && c->pause > 0)
		sb_add_phrase(t->sb, t->ui->m, " {rough %jd}", c->pause);
}

/* Adds the word for the worst shards. */
static void add_state_word(const struct wording_trial *t, bool is_plural)
{
	const struct service_health *c = t->health;
	const struct service_health requests = service_health_of_requests(c);

	if (c->requests == HEALTH_WAITS)
		add_wait(t, is_plural);
	else if (c->requests == HEALTH_RUNNING && says_would(t))
		sb_add(t->sb, "ok");
	else if (says_would(t))
		add_future_state(t);
	else if (t->form.state == STATE_WHOLE)
		sb_add_service_word(t->sb, t->ui->m, &requests, t->room.mood);
	else if (c->requests == HEALTH_PAUSE && c->pause > 0)
		sb_add_phrase(t->sb, NULL, "pauses {time %jd}", advice_round_time_up(c->pause));
	else
		sb_add_brief_health(t->sb, c->requests, t->room.mood);
}

/* Adds "1 SHARD DOWN, 2 READ-ONLY", or else "STOPPED", for shards that differ in their outage. */
static void add_mixed_stops(const struct wording_trial *t)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct service_health *c = t->health;
	const bool are_others_read_only = c->requests == HEALTH_DOWN &&
	                                  c->nrequests + c->read_only == c->stopped;

	if (t->form.state == STATE_WHOLE && are_others_read_only && !says_would(t)) {
		add_in_mood(t, arena_printf(&arena, "%s down, %u read-only",
		                            name_part(&arena, t, c->nrequests), c->read_only));
		return;
	}
	if (c->stopped < c->nshards)
		add_in_mood(t, arena_printf(&arena, "%s ", name_part(&arena, t, c->stopped)));
	add_in_mood(t, says_would(t) ? "would stop" : "stopped");
}

/* Adds "WAITS", "PART STOPS" or "STOPS". */
static void add_outage_in_a_word(const struct wording_trial *t)
{
	const struct service_health *c = t->health;
	const bool is_generic = t->form.state == STATE_GENERIC;

	if (c->stopped < c->nshards && !is_generic)
		add_in_mood(t, "part stops");
	else
		add_in_mood(t, c->requests == HEALTH_WAITS && !is_generic ? "waits" : "stops");
}

/* Adds "DOWN", "1 SHARD DOWN" or "PARTLY STOPPED". */
static void add_outage(const struct wording_trial *t)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct service_health *c = t->health;
	const bool is_partial = c->stopped < c->nshards;

	if (t->form.state >= STATE_WORD) {
		add_outage_in_a_word(t);
	} else if (is_partial && t->form.part == PART_UNCOUNTED) {
		add_in_mood(t, says_would(t) ? "part would stop" : "partly stopped");
	} else if (c->stopped > c->nrequests) {
		add_mixed_stops(t);
	} else {
		if (is_partial)
			add_in_mood(t, arena_printf(&arena, "%s ", name_part(&arena, t, c->stopped)));
		add_state_word(t, is_partial && c->stopped > 1);
	}
}

/* Returns whether the state is one that counts its shards. */
static bool add_state(const struct wording_trial *t)
{
	const struct service_health *c = t->health;

	if (t->form.state >= STATE_OMITTED || (c->missing.flags && c->requests == HEALTH_RUNNING))
		return false;
	if (health_is_outage(c->requests) && c->requests != HEALTH_SPLIT_BRAIN) {
		add_outage(t);
		return true;
	}
	if (c->requests == HEALTH_SPLIT_BRAIN && t->form.state >= STATE_WORD)
		sb_add(t->sb, t->room.mood == MOOD_IS ? "SPLIT" : "splits");
	else
		add_state_word(t, false);
	if (health_is_failing(c->requests))
		add_part_behind(t, c->nrequests);
	return health_is_failing(c->requests);
}

/* ---- the loss ---- */

static bool is_permanent_loss(enum health word)
{
	return word == HEALTH_LOST_WRITES || word == HEALTH_DATA_LOST;
}

static bool can_word_loss(const struct wording_trial *t)
{
	const struct missing_data missing = t->health->missing;
	const struct data_words words = data_words_of(missing);

	if (t->form.loss == LOSS_AS_VERB && says_would(t) && words.len &&
	    is_permanent_loss(words.at[0]))
		return false; /* "would stop, lose" */
	if (t->form.loss > LOSS_SHORT_SENTENCE || !words.len)
		return true;
	if ((t->room.mood == MOOD_IS && !t->room.stands_alone) || words.len > 1)
		return false;
	return t->form.loss == LOSS_SENTENCE || missing_data_amount(missing, LOSS_FLAGS).limit;
}

static const char *verb_of_loss(const struct wording_trial *t, enum health word)
{
	if (!is_permanent_loss(word))
		return "may lose";
	if (t->room.mood == MOOD_IS)
		return "LOST";
	if (!says_would(t))
		return "loses";
	return t->sb->len ? "lose" : "would lose";
}

/* Returns what makes an amount a part of a sentence: "all" becomes "all data". */
static const char *noun_of_amount(struct data_amount amount)
{
	if (amount.limit)
		return " of writes";
	if (amount.kind == AMOUNT_PART && !amount.shards)
		return " of its data";
	return amount.kind == AMOUNT_ALL ? " data" : "";
}

static void add_loss(const struct wording_trial *t, struct missing_data missing, enum health word,
                     enum data_form form)
{
	const struct data_amount amount = missing_data_amount(
		missing, is_permanent_loss(word) ? PERMANENT_LOSS_FLAGS : PENDING_LOSS_FLAGS);

	sb_add(t->sb, word == HEALTH_CONFLICTS ? health_word(word) : verb_of_loss(t, word));
	if (word == HEALTH_CONFLICTS || form == LOSS_AS_VERB)
		return;
	sb_addc(t->sb, ' ');
	if (form == LOSS_WITHOUT_AMOUNT)
		sb_add(t->sb, "data");
	else
		sb_add_data_amount(
			t->sb, amount,
			form == LOSS_SENTENCE || form == LOSS_WHOLE ? LIMIT_IN_WORDS : LIMIT_OMITTED);
	if (form <= LOSS_SHORT_SENTENCE)
		sb_add(t->sb, noun_of_amount(amount));
}

/*
 * Adds both losses. In the short forms, the smaller one is only a verb, and a forecast leaves it to
 * the pane. Returns where the words for a permanent one end, or 0.
 */
static size_t add_losses(const struct wording_trial *t, struct missing_data missing)
{
	const struct data_words words = data_words_of_cell(missing);
	const enum health larger_loss = data_words_of(missing).at[0];
	const size_t start = t->sb->len;
	size_t lost_end = 0;

	VEC_EACH(word, &words) {
		const bool is_lesser = t->form.loss >= LOSS_LARGER && *word != larger_loss;

		if (is_lesser && t->room.mood == MOOD_WOULD)
			continue;
		sb_add(t->sb, t->sb->len > start ? ", " : "");
		add_loss(t, missing, *word, is_lesser ? LOSS_AS_VERB : t->form.loss);
		if (is_permanent_loss(*word))
			lost_end = t->sb->len;
	}
	return lost_end;
}

/* ---- both ---- */

/* The number of shards goes with the first problem. */
static void write_form(struct fitted_health *ret, const struct wording_trial *t)
{
	const struct service_health *c = t->health;
	const bool has_loss = c->missing.flags;

	sb_clear(t->sb);
	const bool counts_state = add_state(t);

	if (t->sb->len && has_loss)
		sb_add(t->sb, ", ");
	ret->state_len = t->sb->len;
	ret->lost_end = 0;
	ret->has_own_state = tells_whole_state(c->requests, t->form.state);
	ret->has_whole_loss = t->form.loss <= LOSS_NARROW || !has_loss;
	if (!has_loss)
		return;
	const struct missing_data missing = missing_data_in_shards(c->missing, c->ndata, c->nshards);

	ret->lost_end = add_losses(t, missing);
	if (!counts_state && !missing.shards)
		add_part_behind(t, c->ndata);
}

struct fitted_health fit_health(const struct ui *ui, const struct service_health *c,
                                struct health_room room)
{
	struct fitted_health fitted = {.state_len = 0};

	ARRAY_EACH(form, forms, COUNT_OF(forms)) {
		const struct wording_trial trial = {&fitted.text, ui, c, room, *form};

		if (!can_word_state(&trial) || !can_word_loss(&trial))
			continue;
		write_form(&fitted, &trial);
		if (text_cells(sb_text(&fitted.text)) <= room.cells)
			break;
	}
	return fitted;
}
