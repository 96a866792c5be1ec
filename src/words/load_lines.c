/* load_lines - the lines `leaders` and `load`: where leaders go, and how busy machines get */
#include "words/step_lines.h"

#include <math.h>

#include "words/load_words.h"

enum { MAX_DESTINATIONS = 3 };

/* ---- leaders ---- */

static int most_leaders_first(const void *pa, const void *pb)
{
	const struct leader_destination *a = pa, *b = pb;

	return order_by(ORDER(b->shards, a->shards), ORDER(a->to, b->to));
}

static void add_destinations(struct document *doc, const struct leader_moves *moves)
{
	CLEANUP(vec_release) VEC(struct leader_destination) all = {0};
	uint32_t others = 0;

	VEC_EACH(to, &moves->to)
		vec_push(&all, *to);
	vec_sort(&all, most_leaders_first);
	VEC_EACH(to, &all) {
		if (to - all.at < MAX_DESTINATIONS)
			document_line(doc, LABEL_LEADERS, "{count %u} [moves|move] to {place %u}", to->shards, to->to);
		else
			others += to->shards;
	}
	if (others)
		document_line(doc, LABEL_LEADERS, "{count %u} [moves|move] elsewhere", others);
}

void document_add_leader_moves(struct document *doc, const struct leader_moves *moves,
                               const struct machine_load *machines)
{
	const domain_id most = load_most_promoted(doc->model, machines);
	const unsigned elected = (unsigned)rint(moves->voted);
	CLEANUP(sb_release) struct strbuf leads = {0};
	unsigned n = elected;

	VEC_EACH(to, &moves->to)
		n += to->shards;
	if (n < 2 || most == NO_DOMAIN)
		return;
	add_destinations(doc, moves);
	if (elected)
		document_line(doc, LABEL_LEADERS, "{count %u} [is|are] re-elected", elected);
	if (rint(machines[most].leads) <= rint(machines[most].leads_before))
		return;
	sb_add_leads(&leads, doc->model, most, &machines[most]);
	document_line(doc, LABEL_LEADERS, "%s", sb_text(&leads));
}

/* ---- load ---- */

void document_add_load(struct document *doc, const struct machine_load *machines)
{
	const struct model *m = doc->model;
	const domain_id d = load_busiest_machine(m, machines);
	uint32_t others = 0;
	bool are_certain = true;

	if (!load_has_changed(m, machines) || !load_percent(machines[d].now))
		return;
	if (machines[d].now == machines[d].before)
		document_line(doc, LABEL_LOAD, "{place %u} is still the busiest, at %u%%", d,
		              load_percent(machines[d].now));
	else
		document_line(doc, LABEL_LOAD, "{place %u} is the busiest: %u%% before, %s %u%% afterward",
		              d, load_percent(machines[d].before),
		              machines[d].certain ? "at least" : "perhaps", load_percent(machines[d].now));
	for (domain_id other = 1; other < m->ndomains; other++) {
		if (other == d || !load_is_too_high(&machines[other], 1))
			continue;
		others++;
		are_certain &= machines[other].certain;
	}
	if (others && are_certain)
		document_line(doc, LABEL_LOAD, "{count %u} [other is|others are] over capacity", others);
	else if (others)
		document_line(doc, LABEL_LOAD, "{count %u} [other|others] may be over capacity", others);
}
