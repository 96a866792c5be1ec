/*
 * step_details - the details of a step in the timeline: the answer of `whatif`, and how the shards
 * recover.
 */
#include "ui/view/details/details_p.h"

#include <string.h>

#include "advice/recovery/recovery.h"
#include "base/prose.h"
#include "base/text.h"
#include "model/shown_services.h"
#include "output/words/outcome_text.h"
#include "output/words/phrases.h"
#include "output/words/state_words.h"
#include "output/words/step_lines.h"
#include "output/words/unit_words.h"
#include "output/words/vocabulary.h"
#include "output/words/why_words.h"
#include "ui/view/view_p.h"

/*
 * ---- recoveries: a shard that a step stopped accepts writes again when its RTO is over. The RTO
 * consists of phases that follow each other in the order of enum rto_part ----
 */

/* Returns how long a phase takes: 0 if it doesn't occur, DURATION_NONE if it has no known end. */
static duration phase_length(const struct model *m, const struct recovery *r, enum rto_part part)
{
	if (!(r->outcome.rto_parts >> part & 1))
		return 0;
	return part == RTO_NEEDS ? r->outcome.wait.length
	                         : rto_part_length(&m->services[r->service].sem, part);
}

static const char *end_of_recovery(const struct ui *ui, const struct recovery *r)
{
	return state_end_of_outage(&r->outcome, shard_size(ui->m, r->first));
}

static void count_recovery(struct recovery_timeline *c, const struct model *m, uint32_t service,
                           uint32_t shard, const struct outcome *of)
{
	struct outcome waits = *of, *o = &waits;

	/* only phases that take any time */
	o->rto_parts = 0;
	for (enum rto_part p = 0; p < RTO_PARTS; p++)
		if (phase_length(m, &(struct recovery){.service = service, .outcome = *of}, p))
			o->rto_parts |= (uint16_t)(1u << p);
	/* those of the same service are the last ones */
	for (size_t i = c->all.len; i-- > 0 && c->all.at[i].service == service;) {
		struct recovery *r = &c->all.at[i];

		if (r->outcome.rto == o->rto && r->outcome.rto_parts == o->rto_parts &&
		    r->outcome.wait.length == o->wait.length && r->outcome.wait.cause == o->wait.cause) {
			r->n++;
			return;
		}
	}
	vec_push(&c->all, (struct recovery){service, shard, 1, *o});
}

/* Sorts the longest first and those without an end last. */
static int compare_recoveries(const void *pa, const void *pb)
{
	const struct recovery *a = pa, *b = pb;
	bool never_a = a->outcome.rto == DURATION_NONE, never_b = b->outcome.rto == DURATION_NONE;

	return order_by(ORDER(never_a, never_b),
	                order_by(ORDER(b->outcome.rto, a->outcome.rto), ORDER(a->first, b->first)));
}

static int compare_durations(const void *a, const void *b)
{
	duration x = *(const duration *)a, y = *(const duration *)b;

	return ORDER(x, y);
}

/*
 * Collects the ends of all phases, sorted and without duplicates. The first moment is 0, the step
 * itself.
 */
static void collect_moments(struct recovery_timeline *c, const struct model *m)
{
	vec_push(&c->moments, 0);
	VEC_EACH(r, &c->all) {
		duration at = 0;

		for (enum rto_part p = 0; p < RTO_PARTS && at != DURATION_NONE; p++) {
			at = duration_add(at, phase_length(m, r, p));
			if (at != DURATION_NONE)
				vec_push(&c->moments, at);
		}
	}
	vec_sort(&c->moments, compare_durations);
	VEC_KEEP(at, &c->moments, at == c->moments.at || at[0] != at[-1]);
}

static void recovery_collect(struct recovery_timeline *c, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));

	vec_clear(&c->all);
	vec_clear(&c->moments);
	c->selected = 0;
	for (uint32_t v = 0; v < m->nservices; v++) {
		const struct service *sv = &m->services[v];

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			if (state_outcome(s, shard)->rto && !service_is_part(sv))
				count_recovery(c, m, v, shard, state_outcome(s, shard));
	}
	vec_sort(&c->all, compare_recoveries);
	collect_moments(c, m);
}

/* ---- the selected moment ---- */

duration recovery_moment(const struct recovery_timeline *c)
{
	return c->selected < c->moments.len ? c->moments.at[c->selected] : 0;
}

static bool has_ended(const struct recovery_timeline *c, duration end)
{
	return end != DURATION_NONE && end <= recovery_moment(c);
}

uint32_t recovery_count_waiting(const struct recovery_timeline *c)
{
	uint32_t n = 0;

	VEC_EACH(r, &c->all)
		n += has_ended(c, r->outcome.rto) ? 0 : r->n;
	return n;
}

/* ---- drawing ---- */

enum {
	MIN_W_FOR_COUNT = 100, /* minimum width that shows the number of shards */
	NAME_W = 13, MAX_NAME_W = 30, MAX_BAR_W = 36, END_W = 15
};

/* Draws the time that is over in another color than the rest. */
static void write_bar(struct lines *ls, const struct ui *ui, const struct recovery_timeline *c,
                      const struct recovery *r, int cells)
{
	duration last = c->moments.at[c->moments.len - 1], end = r->outcome.rto;
	int whole = end == DURATION_NONE || !last ? cells : (int)((double)end / (double)last * cells);
	int past = !last ? 0 : (int)((double)recovery_moment(c) / (double)last * cells);

	whole = whole > 0 ? whole : 1;
	for (int i = 0; i < whole; i++)
		lines_add(ls, i < past || has_ended(c, end) ? STYLE_FRAME : STYLE_AT_RISK,
		          ui->ascii ? "=" : "━");
}

/* Adds as many whole phases as fit. With `wide`, the number of shards precedes the first one. */
static void add_phases(struct strbuf *sb, const struct ui *ui, const struct recovery *r, bool wide,
                       int cells)
{
	CLEANUP(sb_release) struct strbuf all = {0};
	const char *separator = wide ? ":  " : "";
	size_t fitting = 0;

	if (wide)
		sb_add_shards(&all, ui->m, r->n);
	for (enum rto_part p = 0; p < RTO_PARTS; p++) {
		duration length = phase_length(ui->m, r, p);

		if (!length)
			continue;
		sb_add(&all, separator);
		sb_add_rto_part(&all, ui->m, p, &r->outcome);
		if (length != DURATION_NONE)
			sb_add_phrase(&all, ui->m, " {rough %jd}", length);
		if (text_cells(sb_text(&all)) <= cells)
			fitting = all.len;
		separator = ", ";
	}
	sb_addn(sb, sb_text(&all), text_cells(sb_text(&all)) <= cells ? all.len : fitting);
}

/* Adds "orders-37", "59 shards" or "orders". */
static void add_recovery_name(struct strbuf *sb, const struct ui *ui, const struct recovery *r)
{
	if (r->n == 1)
		sb_add_shard_brief(sb, ui, r->first);
	else if (model_count_shown_services(ui->m) == 1)
		sb_add_count(sb, r->n, "shard", "shards");
	else
		sb_add(sb, service_name(ui, r->service));
}

/* Writes "59 shards  ======  9 s" for each recovery, and its phases if there is room. */
static void write_recoveries(struct ui *ui, const struct recovery_timeline *c, int width)
{
	struct lines *ls = &WHY(ui)->lines;
	bool narrow = ui_is_narrow(ui), counts = width >= MIN_W_FOR_COUNT;
	bool endless = c->all.at[c->all.len - 1].outcome.rto == DURATION_NONE;
	int x = narrow ? 2 : NAME_W;

	for (size_t i = 0; i < c->all.len; i++) {
		CLEANUP(sb_release) struct strbuf name = {0};

		add_recovery_name(&name, ui, &c->all.at[i]);
		x = column_after(x, sb_text(&name), narrow ? LONG_NAME : MAX_NAME_W);
	}
	int phases_w = narrow ? 1 : counts ? 53 : 41;
	int bar = larger(least(width - x - END_W - phases_w, MAX_BAR_W), 8), end = x + bar + 2;
	VEC_EACH(r, &c->all) {
		CLEANUP(sb_release) struct strbuf name = {0}, phases = {0}, length = {0};

		sb_add_phrase(&length, ui->m, "{rough %jd}", r->outcome.rto);
		add_recovery_name(&name, ui, r);
		lines_begin(ls, NO_PLACE);
		lines_wrap_on(ls, STYLE_STRONG, 0, 0, width, sb_text(&name));
		if (text_cells(sb_text(&name)) + 2 > x)
			lines_begin(ls, NO_PLACE);
		lines_tab(ls, x, STYLE_PLAIN, "");
		/* those without an end are longer than any other */
		write_bar(ls, ui, c, r, endless && r->outcome.rto != DURATION_NONE ? bar * 3 / 5 : bar);
		lines_tab(ls, end, has_ended(c, r->outcome.rto) ? STYLE_OK : STYLE_PLAIN,
		          end_of_recovery(ui, r) ? end_of_recovery(ui, r) : sb_text(&length));
		if (end + END_W + 16 >= width)
			continue;
		add_phases(&phases, ui, r, counts, width - end - END_W);
		lines_tab(ls, end + END_W, STYLE_FAINT, "");
		lines_addf(ls, STYLE_FAINT, "%s", sb_text(&phases));
	}
}

static void recovery_write(struct ui *ui, const struct recovery_timeline *c, int width)
{
	struct lines *ls = &WHY(ui)->lines;
	duration moment = recovery_moment(c);
	CLEANUP(sb_release) struct strbuf accepted = {0}, at = {0};
	uint32_t all = model_count_shown_shards(ui->m);

	if (!c->all.len)
		return;
	sb_add_phrase(&at, ui->m, "{about %jd}", moment);
	sb_addf(&accepted, ", %u of %u %s accepted writes", all - recovery_count_waiting(c), all,
	        shard_word(ui->m, true));
	lines_begin(ls, NO_PLACE);
	if (!ui_is_narrow(ui)) {
		/* "Recovery     after 9 s, 13 of 14 shards accepted writes" */
		lines_add(ls, STYLE_FAINT, "Recovery");
		lines_tab(ls, NAME_W, STYLE_STRONG, moment ? "after " : "right after the step");
		lines_add(ls, STYLE_STRONG, moment ? sb_text(&at) : "");
		lines_add(ls, STYLE_PLAIN, sb_text(&accepted));
		if (c->moments.len > 1 && width >= 90) {
			const char *earlier = ui_key(ui, "earlier-moment"), *later = ui_key(ui, "later-moment");

			lines_tab(ls, width - 21, STYLE_KEY, earlier);
			lines_add(ls, STYLE_FAINT, " earlier   ");
			lines_add(ls, STYLE_KEY, later);
			lines_add(ls, STYLE_FAINT, " later");
		}
		write_recoveries(ui, c, width);
		return;
	}
	lines_add(ls, STYLE_FAINT, "Recovery: how long writes stopped");
	write_recoveries(ui, c, width);
	lines_begin(ls, NO_PLACE);
	lines_begin(ls, NO_PLACE);
	/* "Right after the step, 0 of 60 shards accepted writes." with links to other moments */
	lines_addf(ls, STYLE_PLAIN, moment ? "After %s" : "Right after the step", sb_text(&at));
	lines_addf(ls, STYLE_PLAIN, "%s.", sb_text(&accepted));
	lines_wrap_last(ls, width);
	if (c->moments.len < 2)
		return;
	lines_begin(ls, NO_PLACE);
	lines_add_link(ls, link_to_command(ui, "earlier-moment"), "Earlier");
	lines_add(ls, STYLE_PLAIN, "     ");
	lines_add_link(ls, link_to_command(ui, "later-moment"), "Later");
}

/* ---- the answer ---- */

static void add_step_headline(struct document *doc, const struct ui *ui, uint32_t at,
                              const struct outcome_table *t)
{
	CLEANUP(sb_release) struct strbuf number = {0}, step = {0}, count = {0};

	sb_add_step_number(&number, ui, at);
	sb_add_history_step(&step, ui, at);
	sb_add_overall(&count, t->model, t->flags, MOOD_IS);
	document_headline(doc, document_text(doc, "Step %s, %s", sb_text(&number), sb_text(&step)),
	                  TONE_STRONG, "%s.", sb_text(&count));
}

static void describe_step(struct ui *ui, struct details_step *w)
{
	const struct state *s = w->after.state;
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(free_pointer) struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));
	CLEANUP(ways_out_release)
	struct ways_out *ways = is_too_large_to_explain(ui) ? NULL : ways_out_find(s);
	CLEANUP(outcome_table_release) struct outcome_table t;
	struct document *doc = &w->answer;

	if (m->knows_load)
		loads_in(ui->current.loads, s, machines);
	outcome_table_init(&t, &(struct outcome_source){.state = s, .machines = machines});
	doc->model = m;
	add_step_headline(doc, ui, w->at, &t);
	document_add_outcome_rows(doc, &t, TENSE_NOW, DETAIL_DECISIVE);
	document_add_sides(doc, &t);
	document_add_causes(doc, &t, DETAIL_DECISIVE);
	document_add_ways_out(doc, &t, ways, DETAIL_DECISIVE);
	document_add_repairs(doc, s);
	document_add_delays(doc, s);
	document_add_load(doc, machines);
}

bool details_work_step(struct ui *ui, uint32_t *budget)
{
	struct details_step *w = &WHY(ui)->step;

	if (w->known && w->at == timeline_selected(ui))
		return false;
	if (must_wait(ui, ui->m->nshards, *budget))
		return true;
	w->at = timeline_selected(ui);
	history_cursor_go(ui, &w->after, w->at);
	recovery_collect(&w->recovery, w->after.state);
	document_release(&w->answer);
	if (w->at != START)
		describe_step(ui, w);
	w->known = true;
	*budget -= *budget < ui->m->nshards ? *budget : ui->m->nshards;
	return false;
}

void details_release_step(struct ui *ui)
{
	struct details_step *w = &WHY(ui)->step;

	history_cursor_release(&w->after);
	document_release(&w->answer);
	free_all(w->recovery.all.at, w->recovery.moments.at);
	*w = (struct details_step){0};
}

static bool is_step_known(const struct ui *ui)
{
	const struct details_step *w = &WHY(ui)->step;

	return w->known && w->at == timeline_selected(ui);
}

bool details_move_moment(struct ui *ui, int by)
{
	struct recovery_timeline *c = &WHY(ui)->step.recovery;

	if (ui->topic != ABOUT_STEP || !is_step_known(ui) || c->moments.len < 2)
		return false;
	if (by < 0 ? c->selected > 0 : c->selected + 1 < c->moments.len)
		c->selected += (size_t)by;
	return true;
}

/* The bars of the recovery replace the lines `pauses`. */
void details_write_step(struct ui *ui, int width)
{
	struct details_step *of = &WHY(ui)->step;
	struct lines *ls = &WHY(ui)->lines;

	if (step_history_is_hidden(ui, of->at) || !is_step_known(ui)) {
		lines_start(ls, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	if (of->at == START)
		lines_start(ls, STYLE_PLAIN, "Start: everything is up.");
	details_write_document(ui, &of->answer, 0, width);
	if (of->recovery.all.len) {
		lines_begin(ls, NO_PLACE);
		recovery_write(ui, &of->recovery, width);
	}
}
