/* answer_text - the short answer of `faultline whatif`, which begins with the verdict */
#include <stdio.h>

#include "report/doubts_report_p.h"
#include "report/whatif.h"
#include "report/whatif/whatif_p.h"
#include "words/load_words.h"
#include "words/repair_words.h"
#include "words/verdict_words.h"

/* What the steps have left for the answer. */
struct played_steps {
	struct load_report load;
	struct strbuf earlier;  /* a line for each step before the last, and its remarks */
	struct strbuf remarks;  /* about the last step */
	enum damage worst;      /* after any step before the last */
	size_t worst_step;      /* from 1 */
	size_t nfound;          /* the first steps, which only set up the state as found */
};

static void played_steps_release(struct played_steps *p)
{
	load_report_end(&p->load);
	sb_release(&p->earlier);
	sb_release(&p->remarks);
}

/* ---- steps ---- */

static void take_step(struct played_steps *p, struct state *s, const struct step *step)
{
	CLEANUP(free_pointer) enum effect *effects = xcalloc(step->nactions, sizeof(*effects));

	state_step(s, step, effects);
	const struct model *m = engine_model(state_engine(s));

	sb_clear(&p->remarks);
	sb_add_idle_actions(&p->remarks, s, step, effects);
	sb_add_isolated(&p->remarks, s, step);
	sb_add_repairs(&p->remarks, s, "  ");
	sb_add_delays(&p->remarks, p->load.before, s, step);
	load_report_step(&p->load, s, step);
	if (has_load_changed(m, p->load.machines))
		sb_add_load_report(&p->remarks, m, &p->load);
}

static enum last_pauses pauses_of_step(const struct played_steps *p, size_t number)
{
	return number <= p->nfound ? PAUSES_ARE_OVER : PAUSES_COUNT;
}

/* Adds the verdict on the step that was just taken to those on earlier steps. */
static void record_step(struct played_steps *p, const struct state *s, const struct step *step,
                        size_t number)
{
	CLEANUP(outcome_table_release) struct outcome_table t;

	outcome_table_init(&t, s, p->load.machines, pauses_of_step(p, number));
	sb_addf(&p->earlier, "After step %zu (", number);
	sb_add_step(&p->earlier, t.model, step);
	sb_addf(&p->earlier, "), %s: ", damage_words[t.worst]);
	sb_add_verdict(&p->earlier, &t);
	sb_addf(&p->earlier, "\n%s", sb_text(&p->remarks));
	if (t.worst > p->worst) {
		p->worst = t.worst;
		p->worst_step = number;
	}
}

/* ---- the verdict ---- */

static void add_verdict_text(struct strbuf *sb, const struct outcome_table *t,
                             const struct played_steps *p)
{
	sb_add_verdict(sb, t);
	if (p->worst > t->worst && p->worst >= DAMAGE_PAUSE)
		sb_addf(sb, " Step %zu was worse (%s).", p->worst_step, damage_words[p->worst]);
}

/* A doubt that decides the result comes first, unless the result is bad even as stated. */
static void print_verdict(FILE *out, const struct outcome_table *t, const struct played_steps *p,
                          const struct named_doubt *doubt, bool colour)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	const struct model *m = engine_model(state_first_engine(t->state));
	bool has_recovered = t->worst < DAMAGE_PAUSE && p->worst >= DAMAGE_PAUSE;

	add_verdict_text(&text, t, p);
	if (doubt->decides && t->worst < DAMAGE_WRITES_LOST) {
		print_named_doubt(out, m, doubt, "");
		fprintf(out, "As stated, %s\n", sb_text(&text));
		return;
	}
	fprintf(out, "%s%s:%s %s\n", ink_code(colour, ink_of_damage(t->worst)),
	        has_recovered ? "recovered" : damage_words[t->worst], ink_code(colour, INK_PLAIN),
	        sb_text(&text));
	if (doubt->decides)
		print_named_doubt(out, m, doubt, "");
}

static void print_paragraph(FILE *out, const struct strbuf *text)
{
	if (text->len)
		fprintf(out, "\n%s", sb_text(text));
}

void whatif_answer(FILE *out, struct state *s, const struct step *steps, size_t nsteps,
                   size_t nfound, bool colour)
{
	const struct model *m = engine_model(state_first_engine(s));
	CLEANUP(played_steps_release) struct played_steps p = {.nfound = nfound};
	CLEANUP(sb_release) struct strbuf sides = {0}, notes = {0}, guesses = {0};
	CLEANUP(named_doubt_release) struct named_doubt doubt;
	CLEANUP(outcome_table_release) struct outcome_table t;

	load_report_begin(&p.load, s);
	for (size_t i = 0; i < nsteps; i++) {
		take_step(&p, s, &steps[i]);
		if (i + 1 < nsteps)
			record_step(&p, s, &steps[i], i + 1);
	}
	find_named_doubt(s, DURATION_NONE, NO_SERVICE, &doubt);
	outcome_table_init(&t, s, p.load.machines, pauses_of_step(&p, nsteps));
	print_verdict(out, &t, &p, &doubt, colour);
	print_outcome_table(out, &t, colour);
	sb_add_sides(&sides, &t);
	print_paragraph(out, &sides);
	sb_add_problem_notes(&notes, &t);
	sb_add(&notes, sb_text(&p.remarks));
	print_paragraph(out, &notes);
	print_paragraph(out, &p.earlier);
	sb_add_guessed_sides(&guesses, &t);
	print_paragraph(out, &guesses);
	if (doubt.about.len && !doubt.decides) {
		fputc('\n', out);
		print_named_doubt(out, m, &doubt, "");
	}
	print_assumed_doubts(out, m, "");
}
