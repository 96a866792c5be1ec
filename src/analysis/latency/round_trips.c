/* round_trips - computes the round-trip times between domains */
#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/latency/latency.h"
#include "analysis/latency/latency_p.h"
#include "analysis/latency/round_trips.h"
#include "base/work_meter.h"
#include "model/level_names.h"

/*
 * Returns the round-trip time in domains of a level that have none of their own. DURATION_NONE
 * means that they inherit it from their parents.
 */
static duration rtt_of_level(const struct model *m, uint8_t level)
{
	/* by level_name_for_network(): inside such domains, and between those of the widest level */
	static const struct { const char *level; duration inside, between; } defaults[] = {
		{"node", DURATION_NONE, 500},
		{"rack", 100, 500},
		{"room", DURATION_NONE, 500},
		{"dc", 500, 80000},
		{"az", 1000, 1500},
		{"region", 1500, 80000},
	};
	const char *name = level_name_for_network(m, level);

	if (m->level_attributes[level].rtt != DURATION_NONE)
		return m->level_attributes[level].rtt;
	ARRAY_EACH(usual, defaults, COUNT_OF(defaults))
		if (!strcmp(name, usual->level))
			return level ? usual->inside : usual->between;
	return level ? DURATION_NONE : 80000;
}

static bool has_rtt(const struct link *l)
{
	return l->rtt != DURATION_NONE;
}

void rtts_slow_down(struct rtts *r, const struct slow_mark *mark)
{
	uint32_t n;
	const domain_id *domains = place_listed_domains(r->model, &mark->place, &n);

	if (!r->late)
		r->late = xcalloc(r->model->ndomains, sizeof(*r->late));
	for (uint32_t i = 0; i < n; i++)
		for (domain_id d = domains[i]; d < r->model->domains[domains[i]].end; d++) {
			uint32_t *late = mark->disk ? &r->late[d].disk : &r->late[d].machine;

			*late = mark->late_ms > *late ? mark->late_ms : *late;
		}
}

struct rtts *rtts_new(const struct model *m, const struct state *s)
{
	struct rtts *r = xcalloc(1, sizeof(*r));
	duration of_level[MAX_LEVELS + 1];
	size_t nslow = 0;
	const struct slow_mark *slow = s ? state_slow_marks(s, &nslow) : NULL;

	work_count(WORK_ITEM, m->ndomains);
	r->model = m;
	link_index_init(&r->links, m, has_rtt);
	r->by_level = !r->links.end_above;
	r->domains = xcalloc(m->ndomains, sizeof(*r->domains));
	for (uint8_t level = 0; level <= m->nlevels; level++)
		of_level[level] = rtt_of_level(m, level);
	for (domain_id d = 0; d < m->ndomains; d++)
		r->domains[d] = (struct domain_rtt){m->domains[d].parent, m->domains[d].end,
		                                    of_level[m->domains[d].level]};
	ARRAY_EACH(own, m->own_attributes, m->nown_attributes)
		if (own->attributes.rtt != DURATION_NONE) {
			r->domains[own->domain].rtt = own->attributes.rtt;
			r->by_level = false;
		}
	for (domain_id d = 1; d < m->ndomains; d++)
		if (r->domains[d].rtt == DURATION_NONE)
			/* the parent has a lower number, so its value is final */
			r->domains[d].rtt = r->domains[r->domains[d].parent].rtt;
	for (size_t i = 0; i < nslow; i++)
		rtts_slow_down(r, &slow[i]);
	return r;
}

void rtts_free(struct rtts *r)
{
	if (!r)
		return;
	link_index_release(&r->links);
	free_all(r->domains, r->late, r);
}

duration rtt_between(const struct rtts *r, domain_id a, domain_id b)
{
	domain_id top = a;

	while (b < top || b >= r->domains[top].end)
		top = r->domains[top].parent;
	const struct link *l = link_between(&r->links, a, b, top);
	return l ? l->rtt : r->domains[top].rtt;
}

bool rtt_is_assumed(const struct rtts *r, domain_id a, domain_id b)
{
	const struct model *m = r->model;
	domain_id top = a;

	while (!domain_contains(m, top, b))
		top = m->domains[top].parent;
	if (link_between(&r->links, a, b, top))
		return false;
	for (; place_attributes(m, top).rtt == DURATION_NONE; top = m->domains[top].parent)
		if (rtt_of_level(m, m->domains[top].level) != DURATION_NONE)
			return true;
	return false;
}

bool rtts_have_delays(const struct rtts *r)
{
	return r->late;
}

bool rtts_by_level(const struct rtts *r)
{
	return r->by_level;
}

bool model_sets_rtt(const struct model *m)
{
	bool set = false;

	for (uint32_t level = 0; level <= m->nlevels; level++)
		set |= m->level_attributes[level].rtt != DURATION_NONE;
	for (uint32_t i = 0; i < m->nown_attributes; i++)
		set |= m->own_attributes[i].attributes.rtt != DURATION_NONE;
	for (uint32_t i = 0; i < m->nlinks; i++)
		set |= m->links[i].rtt != DURATION_NONE;
	return set;
}
