/* carriers - finds the bandwidth and the price between two places */
#include <stdlib.h>
#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/traffic/traffic_p.h"
#include "base/amount.h"
#include "model/level_names.h"

#define GBPS 125e6

/*
 * Default bandwidths by level_name_for_network(): inside its domains, and between them if it is the
 * widest level. Servers in a rack have 10 Gbps ports. That is also the limit for a single
 * connection between two EC2 instances (EC2 User Guide, "Amazon EC2 instance network bandwidth",
 * read 2026-12). Racks, rooms and zones are connected with 100 Gbps, and regions with 1 Gbps. All
 * of these are assumptions, and reported as such.
 */
static const struct { const char *level; double inside, between; } default_bandwidths[] = {
	{"node", AMOUNT_NONE, 10 * GBPS},
	{"rack", 10 * GBPS, 100 * GBPS},
	{"room", AMOUNT_NONE, 100 * GBPS},
	{"dc", 100 * GBPS, 1 * GBPS},
	{"az", 100 * GBPS, 100 * GBPS},
	{"region", 100 * GBPS, 1 * GBPS},
};

static double default_bandwidth(const struct model *m, uint8_t level)
{
	const char *name = level_name_for_network(m, level);

	ARRAY_EACH(usual, default_bandwidths, COUNT_OF(default_bandwidths))
		if (!strcmp(name, usual->level))
			return level ? usual->inside : usual->between;
	return level ? AMOUNT_NONE : 1 * GBPS;
}

static bool link_has_bandwidth(const struct link *l)
{
	return l->bandwidth >= 0;
}

static bool link_has_price(const struct link *l)
{
	return l->price >= 0;
}

void link_props_init(struct carriers *c, const struct model *m)
{
	double by_default[MAX_LEVELS + 1];

	*c = (struct carriers){.m = m, .inside = xcalloc(m->ndomains, sizeof(*c->inside))};
	for (uint8_t level = 0; level <= m->nlevels; level++)
		by_default[level] = default_bandwidth(m, level);
	for (domain_id d = 0; d < m->ndomains; d++) {
		struct attributes a = place_attributes(m, d);
		struct carrier_inside *inside = &c->inside[d];

		*inside = (struct carrier_inside){a.bandwidth, a.price, a.bandwidth < 0};
		if (inside->assumed)
			inside->bandwidth = by_default[m->domains[d].level];
		if (inside->bandwidth >= 0)
			continue;
		/* levels without a default use the bandwidth of the parent, which has a lower number */
		inside->bandwidth = c->inside[m->domains[d].parent].bandwidth;
		inside->assumed = c->inside[m->domains[d].parent].assumed;
	}
	link_index_init(&c->by_bandwidth, m, link_has_bandwidth);
	link_index_init(&c->by_price, m, link_has_price);
}

void link_props_release(struct carriers *c)
{
	link_index_release(&c->by_bandwidth);
	link_index_release(&c->by_price);
	for (size_t level = 0; level < COUNT_OF(c->above); level++)
		free(c->above[level]);
	free_all(c->inside, c->all.at);
	table_release(&c->index);
}

domain_id domain_above(struct carriers *c, uint8_t level, domain_id d)
{
	const struct domain *domains = c->m->domains;
	domain_id *above = c->above[level];

	if (above)
		return above[d];
	above = c->above[level] = xcalloc(c->m->ndomains, sizeof(*above));
	for (domain_id x = 1; x < c->m->ndomains; x++)
		above[x] = domains[x].level > level ? above[domains[x].parent] : x;
	return above[d];
}

/* Finds the properties between two different domains. */
static struct link_props make_carrier(const struct carriers *c, domain_id a, domain_id b)
{
	domain_id top = a;

	while (!domain_contains(c->m, top, b))
		top = c->m->domains[top].parent;
	unsigned inside = c->m->domains[top].level + 1u;
	struct link_props found = {
		.from = a == top ? top : domain_at_level(c->m, a, inside),
		.to = b == top ? top : domain_at_level(c->m, b, inside),
		.bandwidth = c->inside[top].bandwidth,
		.price = c->inside[top].price,
		.assumed = c->inside[top].assumed,
	};
	const struct link *l = link_between(&c->by_bandwidth, a, b, top);
	if (l) {
		bool forward = domain_contains(c->m, l->a, a);

		found.from = forward ? l->a : l->b;
		found.to = forward ? l->b : l->a;
		found.bandwidth = l->bandwidth;
		found.assumed = false;
	}
	l = link_between(&c->by_price, a, b, top);
	if (l)
		found.price = l->price;
	found.price = found.price < 0 ? 0 : found.price;
	return found;
}

/*
 * Returns the largest domain around `d` whose places all have the same properties for places
 * outside of it.
 */
static domain_id equivalent_domain(struct carriers *c, uint8_t parted_level, domain_id d)
{
	const domain_id *ends[] = {c->by_bandwidth.end_above, c->by_price.end_above};
	domain_id outer = domain_above(c, parted_level, d);

	/* all of them contain `d`, so the innermost one has the highest number */
	for (size_t i = 0; i < COUNT_OF(ends); i++)
		if (ends[i] && ends[i][d] != NO_DOMAIN && ends[i][d] > outer)
			outer = ends[i][d];
	return outer;
}

uint32_t carrier_between(struct carriers *c, uint8_t parted_level, domain_id a, domain_id b)
{
	domain_id x = equivalent_domain(c, parted_level, a), y = equivalent_domain(c, parted_level, b);
	uint32_t i = table_find_or_add(&c->index, hash_pair(x, y), (uint32_t)c->all.len);

	if (i == c->all.len)
		vec_push(&c->all, make_carrier(c, x, y));
	return i;
}

bool model_sets_price(const struct model *m)
{
	bool says = false;

	ARRAY_EACH(level, m->level_attributes, m->nlevels + 1)
		says |= level->price > 0;
	ARRAY_EACH(own, m->own_attributes, m->nown_attributes)
		says |= own->attributes.price > 0;
	ARRAY_EACH(l, m->links, m->nlinks)
		says |= l->price > 0;
	return says;
}
