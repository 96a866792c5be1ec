/* whatif_text - the answer of `faultline whatif` as text */
#include "advice/recovery/recovery.h"
#include "output/whatif/whatif_p.h"
#include "output/whatif/whatif_report.h"
#include "output/words/step_lines.h"
#include "output/words/unknown_lines.h"
#include "output/words/vocabulary.h"

/* The steps while they are played. */
struct played_steps {
	const struct whatif_question *q;
	struct state *state;
	struct load_report load;
	struct answer_form form; /* about the current step, with what earlier ones have left */
	enum condition worst;    /* after any earlier step */
	size_t ntaken;
};

static void played_steps_release(struct played_steps *p)
{
	load_report_end(&p->load);
	answer_release(&p->form);
}

/* ---- a step ---- */

/* Takes the next step. Earlier steps only report actions that did nothing, and repairs. */
static void take_step(struct played_steps *p)
{
	const struct step *step = &p->q->steps[p->ntaken++];
	const bool is_shown = p->ntaken == p->q->nsteps || p->q->detail == DETAIL_ALL;
	CLEANUP(free_pointer) enum effect *effects = xcalloc(step->nactions + 1ul, sizeof(*effects));
	struct answer_form *a = &p->form;

	state_step(p->state, step, effects);
	a->model = engine_model(state_engine(p->state));
	answer_add_idle_actions(a, p->state, step, effects);
	answer_add_repairs(a, p->state);
	if (is_shown)
		answer_add_delays(a, p->state);
	load_report_step(&p->load, p->state, step);
	if (p->q->detail == DETAIL_ALL)
		answer_add_leader_moves(a, &p->load.moves, p->load.machines);
	if (is_shown)
		answer_add_load(a, p->load.machines);
}

static void begin_table(struct outcome_table *t, const struct played_steps *p,
                        const struct named_doubt *doubt)
{
	outcome_table_init(t, &(struct outcome_source){
		.state = p->state, .machines = p->load.machines,
		.doubts = doubt->of_shard, .ndoubts = doubt->about.len,
		.are_pauses_over = p->ntaken <= p->q->nfound});
}

static const char *count_of(struct answer_form *a, const struct outcome_table *t)
{
	CLEANUP(sb_release) struct strbuf count = {0};

	sb_add_overall(&count, t->model, t->troubles, MOOD_IS);
	return answer_text(a, "%s", sb_text(&count));
}

/* ---- the headline ---- */

static const char *name_question(struct played_steps *p)
{
	const size_t nasked = p->ntaken - p->q->nfound;

	if (!p->ntaken)
		return "with everything up";
	if (p->ntaken <= p->q->nfound)
		return "as found";
	if (nasked > 1 && p->q->detail == DETAIL_DECISIVE)
		return answer_text(&p->form, "after %zu steps", p->ntaken);
	return answer_name_of_step(&p->form, &p->q->steps[p->ntaken - 1]);
}

/* A doubt that decides the result comes first, unless the result is bad even as stated. */
static void set_headline(struct played_steps *p, const struct outcome_table *t, bool is_in_doubt)
{
	struct answer_form *a = &p->form;
	const struct condition_term *term = &condition_terms[t->worst];
	const bool has_recovered = t->worst < CONDITION_PAUSE && p->worst >= CONDITION_PAUSE;

	if (is_in_doubt && t->worst < CONDITION_LOST_WRITES)
		answer_headline(a, "unknown", TONE_WARNING, "can't tell what happens %s.", name_question(p));
	else
		answer_headline(a, has_recovered ? "recovered" : term->verdict,
		                term->tone == TONE_PLAIN ? TONE_STRONG : term->tone, "%s, %s.",
		                name_question(p), count_of(a, t));
}

/* ---- steps before the last ---- */

static void add_earlier_step(struct played_steps *p, const struct outcome_table *t)
{
	CLEANUP(sb_release) struct strbuf step = {0};

	sb_add_step(&step, t->model, &p->q->steps[p->ntaken - 1]);
	answer_line(&p->form, LABEL_EARLIER, "%s: %s", condition_terms[t->worst].verdict,
	            count_of(&p->form, t));
	answer_subject(&p->form, "%zu. %s", p->ntaken, sb_text(&step));
}

static void report_earlier_step(FILE *out, struct played_steps *p)
{
	CLEANUP(outcome_table_release) struct outcome_table t;

	begin_table(&t, p, &(struct named_doubt){0});
	if (p->q->detail == DETAIL_ALL) {
		set_headline(p, &t, false);
		CLEANUP(ways_out_release) struct ways_out *ways = find_ways_out(t.state);
		answer_add_state(&p->form, &t, ways, DETAIL_ALL);
		answer_print(out, &p->form, p->q->look);
		fputc('\n', out);
		answer_release(&p->form);
	} else {
		add_earlier_step(p, &t);
	}
	p->worst = worse_condition(p->worst, t.worst);
}

/* ---- the answer ---- */

static void add_doubts(struct played_steps *p, const struct named_doubt *doubt)
{
	p->form.model = engine_model(state_first_engine(p->state));
	answer_add_named_doubt(&p->form, doubt, p->q->detail);
	answer_add_assumed_doubts(&p->form);
	answer_add_ignored_settings(&p->form, p->state);
	answer_add_client_duties(&p->form, p->state);
}

static void point_to_plan(struct answer_form *a, const struct recovery_plan *plan)
{
	VEC_EACH(step, &plan->steps) {
		if (!needs_fencing(step->remedy))
			continue;
		answer_line(a, LABEL_MORE, "'faultline revive' has the recovery plan and its precautions");
		return;
	}
}

void whatif_text(FILE *out, struct state *s, const struct whatif_question *q)
{
	CLEANUP(played_steps_release) struct played_steps p = {
		.q = q, .state = s, .form.model = engine_model(state_engine(s))};
	CLEANUP(named_doubt_release) struct named_doubt doubt;
	CLEANUP(outcome_table_release) struct outcome_table t;

	load_report_begin(&p.load, s);
	while (p.ntaken < q->nsteps) {
		take_step(&p);
		if (p.ntaken < q->nsteps)
			report_earlier_step(out, &p);
	}
	find_named_doubt(s, DURATION_NONE, NO_SERVICE, &doubt);
	begin_table(&t, &p, &doubt);
	set_headline(&p, &t, doubt.decides);
	CLEANUP(ways_out_release) struct ways_out *ways = find_ways_out(t.state);
	answer_add_state(&p.form, &t, ways, q->detail);
	point_to_plan(&p.form, &ways->plan);
	add_doubts(&p, &doubt);
	answer_print(out, &p.form, q->look);
}
