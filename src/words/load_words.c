/* load_words - sentences about leaders and the load of machines. */
#include "words/load_words.h"

#include <math.h>

#include "base/mem.h"
#include "base/prose.h"
#include "base/sort.h"
#include "engine/evaluate.h"
#include "words/name_words.h"
#include "words/phrases.h"

#define NAMED_SOURCES 2u
#define NAMED_DESTINATIONS 2u

unsigned load_percent(double share)
{
	double percent = rint(100 * share);

	if (percent > 1e9)
		return 1000000000;
	return share > 1 && percent < 101 ? 101 : (unsigned)percent;
}

/* ---- leaders ---- */

static void add_leads(struct strbuf *sb, const struct model *m, domain_id machine,
                      const struct machine_load *load, bool about)
{
	sb_add_phrase(sb, m, "{place %u} leads %s", machine, about ? "about " : "");
	sb_add_count(sb, (uint64_t)rint(load->leads), "shard", "shards");
	sb_addf(sb, " instead of %.0f", rint(load->leads_before));
}

void sb_add_leads(struct strbuf *sb, const struct model *m, domain_id machine,
                  const struct machine_load *load)
{
	add_leads(sb, m, machine, load, !load->certain);
}

static int most_first(const void *pa, const void *pb)
{
	const struct leader_destination *a = pa, *b = pb;

	return order_by(ORDER(b->shards, a->shards), ORDER(a->to, b->to));
}

/* Adds "3 move to b and 2 to c", with commas if something follows. `to` is sorted. */
static void add_destinations(struct strbuf *sb, const struct model *m,
                             const struct leader_destination *to, size_t n, bool more)
{
	size_t shown = n < NAMED_DESTINATIONS ? n : NAMED_DESTINATIONS;
	uint32_t others = 0;

	for (size_t i = shown; i < n; i++)
		others += to[i].shards;
	for (size_t i = 0; i < shown; i++) {
		bool last = !more && !others && i + 1 == shown;

		sb_addf(sb, "%s%u ", !i ? "" : last ? " and " : ", ", to[i].shards);
		if (!i)
			sb_add(sb, to[i].shards == 1 ? "moves " : "move ");
		sb_add_phrase(sb, m, "to {place %u}", to[i].to);
	}
	if (others)
		sb_addf(sb, "%s%u to others", more ? ", " : " and ", others);
}

static void add_sources(struct strbuf *sb, const struct model *m, const struct leader_moves *moves)
{
	if (moves->from.len > NAMED_SOURCES)
		sb_addf(sb, "%zu domains", moves->from.len);
	else
		sb_add_list_of(sb, m, moves->from.at, moves->from.len, NAMED_SOURCES, sb_add_place);
}

/* Adds "The 2 shards led by a1 elect new leaders; b1 may end up leading 1 shard." */
static void add_elections(struct strbuf *sb, const struct model *m,
                          const struct leader_moves *moves, domain_id most,
                          const struct machine_load *load)
{
	const unsigned voted = (unsigned)rint(moves->voted), left = (unsigned)rint(moves->left);

	if (left)
		sb_addf(sb, "%u of the %u shards led by ", voted, voted + left);
	else
		sb_addf(sb, "The %u shards led by ", voted);
	add_sources(sb, m, moves);
	sb_add(sb, " elect new leaders");
	if (rint(load->leads) > rint(load->leads_before)) {
		sb_add_phrase(sb, m, "; {place %u} may end up leading ", most);
		sb_add_count(sb, (uint64_t)rint(load->leads), "shard", "shards");
		if (rint(load->leads_before) > 0)
			sb_addf(sb, " instead of %.0f", rint(load->leads_before));
	}
	sb_addc(sb, '.');
}

void sb_add_leader_moves(struct strbuf *sb, const struct model *m, const struct leader_moves *moves,
                         const struct machine_load *machines)
{
	domain_id most = most_promoted(m, machines);
	CLEANUP(free_pointer) struct leader_destination *to = xcalloc(moves->to.len + 1, sizeof(*to));
	unsigned voted = (unsigned)rint(moves->voted), n = voted, left = (unsigned)rint(moves->left);

	for (size_t i = 0; i < moves->to.len; i++) {
		to[i] = moves->to.at[i];
		n += to[i].shards;
	}
	sort_stable(to, moves->to.len, sizeof(*to), most_first);
	if (n < 2 || most == NO_DOMAIN)
		return;
	if (!moves->to.len) {
		add_elections(sb, m, moves, most, &machines[most]);
		return;
	}
	bool all = moves->to.len == 1 && !voted && !left;

	if (all && n == 2)
		sb_add(sb, "Both leaders of ");
	else
		sb_addf(sb, "%s%u leaders of ", all ? "All " : "Of the ", n + left);
	add_sources(sb, m, moves);
	if (all) {
		sb_add_phrase(sb, m, " move to {place %u}", to->to);
	} else {
		sb_add(sb, ", ");
		add_destinations(sb, m, to, moves->to.len, voted > 0);
	}
	if (voted)
		sb_addf(sb, ", and elections place %u", voted);
	if (rint(machines[most].leads) > rint(machines[most].leads_before)) {
		sb_add(sb, "; ");
		add_leads(sb, m, most, &machines[most], moves->voted > 0);
	}
	sb_addc(sb, '.');
}

/* ---- load ---- */

bool has_load_changed(const struct model *m, const struct machine_load *machines)
{
	for (domain_id d = 1; d < m->ndomains; d++)
		if (machines[d].up && machines[d].now != machines[d].before)
			return true;
	return false;
}

void sb_add_busiest(struct strbuf *sb, const struct model *m, const struct machine_load *machines)
{
	domain_id d = busiest_machine(m, machines);
	uint32_t others;

	if (!has_load_changed(m, machines) || !load_percent(machines[d].now))
		return;
	const struct machine_load *busiest = &machines[d];
	if (most_overloaded(m, machines, &others) != NO_DOMAIN && !has_too_much(busiest, 1))
		others++;
	sb_add(sb, "The busiest ");
	sb_add_level(sb, m, m->domains[d].level);
	sb_add_phrase(sb, m, " is %s{place %u}: ", busiest->now == busiest->before ? "still " : "", d);
	if (busiest->now == busiest->before)
		sb_addf(sb, "%u%%.", load_percent(busiest->now));
	else
		sb_addf(sb, "%u%% before, %s %u%% now.", load_percent(busiest->before),
		        busiest->certain ? "at least" : "perhaps", load_percent(busiest->now));
	bool certain = true;
	for (domain_id i = 1; i < m->ndomains; i++)
		certain &= i == d || machines[i].certain || !has_too_much(&machines[i], 1);
	if (others)
		sb_add_phrase(sb, NULL, " {count %u|other|others} %s also be overloaded.", others,
		              certain ? "would" : "may");
}

void sb_add_overload(struct strbuf *sb, const struct model *m, domain_id machine,
                     const struct machine_load *load, enum load_mood mood)
{
	static const char *const verbs[][2] = {
		[LOAD_MUST] = {"may run at", "would run at"},
		[LOAD_WOULD] = {"might run at", "would run at"},
		[LOAD_STILL] = {"may still run at", "would still run at"},
	};

	sb_add_phrase(sb, m, "{place %u} %s %u%% of capacity%s", machine, verbs[mood][load->certain],
	              load_percent(load->now), load->certain ? " or more" : "");
}

void sb_add_other_overloads(struct strbuf *sb, uint32_t others)
{
	if (others)
		sb_addf(sb, ", and %u other%s above 100%%", others, others > 1 ? "s" : "");
}
