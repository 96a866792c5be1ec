/* load_lines - the lines `leaders` and `load`: where leaders go, and how busy machines get */
#include "output/words/step_lines.h"

#include <math.h>

#include "output/words/load_words.h"

enum { MOST_DESTINATIONS = 3 };

/* ---- leaders ---- */

static int most_leaders_first(const void *pa, const void *pb)
{
	const struct leader_destination *a = pa, *b = pb;

	return order_by(ORDER(b->shards, a->shards), ORDER(a->to, b->to));
}

static void add_destinations(struct answer_form *a, const struct leader_moves *moves)
{
	CLEANUP(vec_release) VEC(struct leader_destination) all = {0};
	uint32_t others = 0;

	VEC_EACH(to, &moves->to)
		vec_push(&all, *to);
	vec_sort(&all, most_leaders_first);
	VEC_EACH(to, &all) {
		if (to - all.at < MOST_DESTINATIONS)
			answer_line(a, LABEL_LEADERS, "{count %u|moves|move} to {place %u}", to->shards, to->to);
		else
			others += to->shards;
	}
	if (others)
		answer_line(a, LABEL_LEADERS, "{count %u|moves|move} elsewhere", others);
}

void answer_add_leader_moves(struct answer_form *a, const struct leader_moves *moves,
                             const struct machine_load *machines)
{
	const domain_id most = most_promoted(a->model, machines);
	const unsigned elected = (unsigned)rint(moves->voted);
	CLEANUP(sb_release) struct strbuf leads = {0};
	unsigned n = elected;

	VEC_EACH(to, &moves->to)
		n += to->shards;
	if (n < 2 || most == NO_DOMAIN)
		return;
	add_destinations(a, moves);
	if (elected)
		answer_line(a, LABEL_LEADERS, "{count %u|is|are} re-elected", elected);
	if (rint(machines[most].leads) <= rint(machines[most].leads_before))
		return;
	sb_add_leads(&leads, a->model, most, &machines[most]);
	answer_line(a, LABEL_LEADERS, "%s", sb_text(&leads));
}

/* ---- load ---- */

void answer_add_load(struct answer_form *a, const struct machine_load *machines)
{
	const struct model *m = a->model;
	const domain_id d = busiest_machine(m, machines);
	uint32_t others = 0;
	bool are_certain = true;

	if (!has_load_changed(m, machines) || !load_percent(machines[d].now))
		return;
	if (machines[d].now == machines[d].before)
		answer_line(a, LABEL_LOAD, "{place %u} is still the busiest, at %u%%", d,
		            load_percent(machines[d].now));
	else
		answer_line(a, LABEL_LOAD, "{place %u} is the busiest: %u%% before, %s %u%% afterward", d,
		            load_percent(machines[d].before), machines[d].certain ? "at least" : "perhaps",
		            load_percent(machines[d].now));
	for (domain_id other = 1; other < m->ndomains; other++) {
		if (other == d || !has_too_much(&machines[other], 1))
			continue;
		others++;
		are_certain &= machines[other].certain;
	}
	if (others && are_certain)
		answer_line(a, LABEL_LOAD, "{count %u|other is|others are} over capacity", others);
	else if (others)
		answer_line(a, LABEL_LOAD, "{count %u|other|others} may be over capacity", others);
}
