/* revive_text - what to bring back, and in which order */
#include "output/revive/revive_text.h"

#include "output/words/phrases.h"
#include "output/words/shard_counts.h"
#include "output/words/unknown_lines.h"

#define SETS_SHOWN 5u
#define NAMES_SHOWN 6u

/* ---- the steps of the first set ---- */

static const char *describe_step(struct answer_form *a, const struct action *step)
{
	if (step->verb == VERB_ACCEPT)
		return answer_text(a, "start {service %u} by hand", step->service);
	if (step->verb == VERB_HEAL)
		return answer_text(a, "bring back {place %u}", step->place);
	if (step->other == NO_PLACE)
		return answer_text(a, "reconnect {place %u}", step->place);
	return answer_text(a, "reconnect {place %u} with {place %u}", step->place, step->other);
}

static void add_steps(struct answer_form *a, const struct revival *r)
{
	answer_headings(a, "Step", "Action", "Restores");
	for (uint32_t i = 0; i < r->n; i++) {
		const struct action *step = &r->parts[i].action;

		answer_row(a);
		answer_cell(a, TONE_PLAIN, "%u", i + 1);
		answer_cell(a, TONE_STRONG, "%s", describe_step(a, step));
		answer_cell(a, TONE_PLAIN, "%s", r->parts[i].back ? count_shards(a, r->parts[i].back) : "-");
		if (step->verb != VERB_ACCEPT || !a->model->services[step->service].sem.start_command)
			continue;
		answer_line(a, LABEL_WAY_OUT, "%s", "");
		answer_subject(a, "{service %u}", step->service);
		answer_command(a, "{text %s}", a->model->services[step->service].sem.start_command);
	}
}

/* ---- other sets, and what is in none ---- */

static void add_returning(struct strbuf *sb, const struct model *m, const struct action *step)
{
	if (step->verb == VERB_HEAL)
		sb_add_place(sb, m, step->place);
	else if (step->other == NO_PLACE)
		sb_add_phrase(sb, m, "the network of {place %u}", step->place);
	else
		sb_add_phrase(sb, m, "the link from {place %u} to {place %u}", step->place, step->other);
}

/* The starts by hand are the same for all sets, so the line leaves them out. */
static void add_other_set(struct answer_form *a, const struct revival *r,
                          const struct revival *first)
{
	CLEANUP(sb_release) struct strbuf names = {0};
	uint32_t n = 0;

	while (n < r->n && r->parts[n].action.verb != VERB_ACCEPT)
		n++;
	for (uint32_t i = 0; i < n; i++) {
		if (i)
			sb_add(&names, i + 1 < n ? ", " : " and ");
		add_returning(&names, a->model, &r->parts[i].action);
	}
	if (r->unsafe > first->unsafe)
		answer_line(a, LABEL_INSTEAD, "bring back %s, but %s may lose writes", sb_text(&names),
		            r->unsafe == 1 ? answer_text(a, "{whose %u}", r->first_unsafe)
		                           : count_shards(a, r->unsafe));
	else
		answer_line(a, LABEL_INSTEAD, "bring back %s", sb_text(&names));
}

static void add_other_sets(struct answer_form *a, const struct revivals *r)
{
	for (size_t i = 1; i < r->all.len && i < SETS_SHOWN; i++)
		add_other_set(a, &r->all.at[i], &r->all.at[0]);
	if (r->all.len > SETS_SHOWN)
		answer_line(a, LABEL_MORE, "--format json lists {count %zu|more set|more sets}",
		            r->all.len - SETS_SHOWN);
}

static bool brings_back(const struct revival *r, place_id p)
{
	ARRAY_EACH(part, r->parts, r->n)
		if (part->action.verb == VERB_HEAL && part->action.place == p)
			return true;
	return false;
}

static void add_waiting(struct answer_form *a, const struct state *s, const struct revivals *r)
{
	const struct model *m = a->model;
	CLEANUP(vec_release) place_list waiting = {0};

	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if (state_mark(s, p) != MARK_NONE && !brings_back(&r->all.at[0], p))
			vec_push(&waiting, p);
	if (!waiting.len)
		return;
	const char *names = answer_list(a, waiting.at, waiting.len, NAMES_SHOWN, sb_add_place);
	if (r->in_turn)
		answer_line(a, LABEL_THEN, "bring back %s, but only after these steps", names);
	else if (r->all.len == 1)
		answer_line(a, LABEL_THEN, "bring back %s, which can wait", names);
}

static void add_recovery(struct answer_form *a, const struct state *s, const struct revivals *r)
{
	const struct revival *first = &r->all.at[0];

	if (r->stay_down)
		answer_headline(a, "partly recoverable", TONE_BAD, "%u of %s can run again, in "
		                "{count %u|step|steps}.", r->nshards,
		                count_shards(a, r->nshards + r->stay_down), first->n);
	else
		answer_headline(a, "recoverable", TONE_WARNING, "%s can run again, in {count %u|step|steps}.",
		                count_shards(a, r->nshards), first->n);
	add_steps(a, first);
	if (first->unsafe == 1)
		answer_line(a, LABEL_RISK, "{shard %u} may have lost recent writes", first->first_unsafe);
	else if (first->unsafe)
		answer_line(a, LABEL_RISK, "{shard %u} and %u more may have lost recent writes",
		            first->first_unsafe, first->unsafe - 1);
	add_other_sets(a, r);
	add_waiting(a, s, r);
	if (!r->smallest)
		answer_line(a, LABEL_NOT_CHECKED, "whether fewer steps are enough");
}

static bool loses_writes(const struct recovery_plan *plan)
{
	VEC_EACH(step, &plan->steps)
		if (step->loss.extent)
			return true;
	return false;
}

void answer_revivals(struct answer_form *a, const struct state *s, const struct revivals *r,
                     const struct recovery_plan *plan)
{
	if (r->all.len)
		add_recovery(a, s, r);
	else if (r->stay_down && plan->steps.len)
		answer_headline(a, "needs recovery", TONE_BAD, "%s won't run even if everything is back.",
		                count_shards(a, r->stay_down));
	else if (r->stay_down)
		answer_headline(a, "not recoverable", TONE_BAD, "%s won't run even if everything is back.",
		                count_shards(a, r->stay_down));
	else
		answer_headline(a, "nothing to bring back", TONE_STRONG, "every service runs.");
	if (brings_anything_back(r) && !r->stay_down && !r->all.at->unsafe && loses_writes(plan))
		answer_line(a, LABEL_FIRST, "wait for this if you can, because it loses nothing");
	answer_add_guesses(a);
}
