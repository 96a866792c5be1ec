/*
 * step_details - the details of a step in the timeline: the answer of `whatif`, and how the shards
 * recover.
 */
#include "ui/view/details/details_p.h"

#include <string.h>

#include "advice/recovery/recovery.h"
#include "ui/view/view_p.h"
#include "words/lost_data.h"
#include "words/outcome_text.h"
#include "words/phrases.h"
#include "words/state_words.h"
#include "words/step_lines.h"
#include "words/why_words.h"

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
		    r->outcome.wait.length == o->wait.length &&
		    r->outcome.wait.through == o->wait.through) {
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

static void recovery_collect(struct recovery_timeline *c, const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));

	vec_clear(&c->all);
	for (uint32_t v = 0; v < m->nservices; v++) {
		const struct service *sv = &m->services[v];

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			if (state_outcome(s, shard)->rto && !service_is_part(sv))
				count_recovery(c, m, v, shard, state_outcome(s, shard));
	}
	vec_sort(&c->all, compare_recoveries);
}

/* ---- the table of recoveries ---- */

#define BAR_W 8 /* for the longest recovery; one without an end has a longer bar */

static void add_bar(struct strbuf *sb, const struct ui *ui, const struct recovery_timeline *c,
                    duration end)
{
	const double longest = (double)c->all.at->outcome.rto;
	const int cells = end == DURATION_NONE ? BAR_W + 2 : (int)(BAR_W * (double)end / longest);

	sb_repeat(sb, ui->ascii ? "=" : "━", (size_t)larger(cells, 1));
}

static void add_phases(struct strbuf *sb, const struct model *m, const struct recovery *r)
{
	for (enum rto_part p = 0; p < RTO_PARTS; p++) {
		const duration length = phase_length(m, r, p);

		if (!length)
			continue;
		sb_add(sb, sb->len ? ", " : "");
		sb_add_rto_part(sb, m, p, &r->outcome);
		if (length != DURATION_NONE)
			sb_add_phrase(sb, m, " {exact %jd}", length);
	}
}

/* Adds "orders-37", "orders (59 of 60)" or "orders". */
static void add_recovery_name(struct strbuf *sb, const struct ui *ui, const struct recovery *r)
{
	const uint32_t all = ui->m->services[r->service].nshards;

	if (r->n == 1)
		sb_add_shard_brief(sb, ui, r->first);
	else if (r->n < all)
		sb_addf(sb, "%s (%u of %u)", service_name(ui, r->service), r->n, all);
	else
		sb_add(sb, service_name(ui, r->service));
}

/* `whatif` rounds a pause, but not the time of a recovery by hand. */
static void add_recovery_row(struct document *doc, const struct ui *ui,
                             const struct recovery_timeline *c, const struct recovery *r)
{
	const duration end = r->outcome.rto;

	document_row(doc);
	document_cell(doc, TONE_STRONG, "{text %s}", TEXT(&doc->arena, add_recovery_name, ui, r));
	document_cell(doc, TONE_WARNING, "%s", TEXT(&doc->arena, add_bar, ui, c, end));
	if (!end_of_recovery(ui, r))
		document_cell(doc, TONE_PLAIN, "{about %jd}", end);
	else if (end == DURATION_NONE)
		document_cell(doc, TONE_PLAIN, "%s", end_of_recovery(ui, r));
	else
		document_cell(doc, TONE_PLAIN, "%s, {recovery %jd}", end_of_recovery(ui, r), end);
	document_cell(doc, TONE_FAINT, "%s", TEXT(&doc->arena, add_phases, ui->m, r));
}

static void write_recoveries(struct ui *ui, const struct recovery_timeline *c)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	document_headline(&doc, "Recovery", TONE_STRONG, "the time until writes work again");
	VEC_EACH(r, &c->all)
		add_recovery_row(&doc, ui, c, r);
	details_write_gap(ui);
	details_write(ui, DETAILS_FACTS, &doc);
}

/* ---- the answer ---- */

static void add_step_headline(struct document *doc, const struct ui *ui, uint32_t at)
{
	CLEANUP(sb_release) struct strbuf number = {0}, step = {0};

	sb_add_step_number(&number, ui, at);
	sb_add_history_step(&step, ui, at);
	document_headline(doc, document_text(doc, "Step %s, %s", sb_text(&number), sb_text(&step)),
	                  TONE_STRONG, "%s.", step_history_step(ui, at)->result.headline);
}

static void describe_step(struct ui *ui, struct details_step *w)
{
	const struct step_result *result = &step_history_step(ui, w->at)->result;
	const struct state *s = w->after.state;
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(free_pointer) struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));
	CLEANUP(ways_out_release)
	struct ways_out *ways = is_too_large_to_explain(ui) ? NULL : ways_out_find(s);
	CLEANUP(outcome_table_release) struct outcome_table t;
	struct document *doc = &w->answer;

	if (m->knows_load)
		loads_in(ui->current.loads, s, machines);
	outcome_table_init(&t, &(struct outcome_source){.state = s,
	                                                .machines = machines,
	                                                .unknowns = result->doubts,
	                                                .nunknowns = result->nunknowns});
	doc->model = m;
	add_step_headline(doc, ui, w->at);
	details_unnumber_sides(&t);
	document_add_outcome_rows(doc, &t, TENSE_NOW, DETAIL_DECISIVE);
	document_add_lost_data(doc, &t, DETAIL_DECISIVE);
	document_add_sides(doc, &t, NULL);
	document_add_causes(doc, &t, DETAIL_DECISIVE);
	VEC_EACH(line, &result->unknowns.lines) /* the copies borrow their texts */
		vec_push(&doc->lines, *line);
	document_add_ways_out(doc, &t, ways, DETAIL_DECISIVE);
	document_add_repairs(doc, s);
	document_add_delays(doc, s);
	if (!is_too_large_to_explain(ui))
		document_add_data_conditions(doc, s);
	document_add_load(doc, machines);
}

bool details_work_step(struct ui *ui, uint32_t *budget)
{
	struct details_step *w = &WHY(ui)->step;

	if (w->known && w->at == timeline_selected(ui))
		return false;
	if (!step_history_step(ui, timeline_selected(ui))->result.headline)
		step_results_work(ui, budget);
	if (!step_history_step(ui, timeline_selected(ui))->result.headline ||
	    must_wait(ui, ui->m->nshards, *budget))
		return true;
	w->at = timeline_selected(ui);
	history_cursor_go(ui, &w->after, w->at);
	recovery_collect(&w->recovery, w->after.state);
	document_release(&w->answer);
	if (w->at != START)
		describe_step(ui, w);
	else
		document_headline(&w->answer, NULL, TONE_PLAIN, "Start: everything is up.");
	w->known = true;
	*budget -= *budget < ui->m->nshards ? *budget : ui->m->nshards;
	return false;
}

void details_release_step(struct ui *ui)
{
	struct details_step *w = &WHY(ui)->step;

	history_cursor_release(&w->after);
	document_release(&w->answer);
	vec_free(&w->recovery.all);
	*w = (struct details_step){0};
}

static bool is_step_known(const struct ui *ui)
{
	const struct details_step *w = &WHY(ui)->step;

	return w->known && w->at == timeline_selected(ui);
}

/* The bars of the recovery replace the lines `pauses`. */
void details_write_step(struct ui *ui)
{
	const struct details_step *of = &WHY(ui)->step;
	const struct document pending = {.headline = glyph(ui->ascii, GLYPH_PENDING)};

	if (step_history_is_hidden(ui, of->at) || !is_step_known(ui)) {
		details_write(ui, DETAILS_STATE, &pending);
		return;
	}
	details_write(ui, DETAILS_STATE, &of->answer);
	if (of->recovery.all.len)
		write_recoveries(ui, &of->recovery);
}
