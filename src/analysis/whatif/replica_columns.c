/* replica_columns - the domains that are the columns of a replica table. */
#include "analysis/whatif/replica_table.h"

#include <string.h>

#include "model/topology.h"

static bool is_column(const struct model *m, domain_id d, uint8_t level)
{
	return m->domains[d].level >= level || !domain_has_children(m, d);
}

static void set_columns(struct replica_columns *c, domain_id from, domain_id end,
                        struct column_range range)
{
	for (domain_id d = from; d < end; d++)
		c->of[d] = range;
}

static void add_columns(struct replica_columns *c, const struct model *m, domain_id d)
{
	uint32_t first = (uint32_t)c->all.len;

	if (d != ROOT && is_column(m, d, c->level)) {
		vec_push(&c->all, d);
		set_columns(c, d, m->domains[d].end, (struct column_range){first, first});
		return;
	}
	for (domain_id child = d + 1; child < m->domains[d].end; child = m->domains[child].end)
		add_columns(c, m, child);
	if (c->all.len > first)
		c->of[d] = (struct column_range){first, (uint32_t)c->all.len - 1};
}

/* The domains around `within` get its columns, because a replica on them is in there, too. */
static void add_column_for_others(struct replica_columns *c, const struct model *m)
{
	struct column_range others = {(uint32_t)c->all.len, (uint32_t)c->all.len};
	domain_id end = m->domains[c->within].end;
	uint32_t around = 0;

	set_columns(c, ROOT, c->within, others);
	set_columns(c, end, m->ndomains, others);
	for (domain_id d = c->within; d != ROOT; around++) {
		d = m->domains[d].parent;
		c->of[d] = c->of[c->within];
	}
	if (around + (end - c->within) < m->ndomains)
		vec_push(&c->all, NO_DOMAIN);
}

void replica_columns_init(struct replica_columns *c, const struct model *m, domain_id within,
                          uint8_t level)
{
	*c = (struct replica_columns){
		.within = within, .level = level, .of = xcalloc(m->ndomains, sizeof(*c->of))};
	add_columns(c, m, within);
	add_column_for_others(c, m);
}

void replica_columns_release(struct replica_columns *c)
{
	free_all(c->all.at, c->of);
	*c = (struct replica_columns){.of = NULL};
}

void replica_columns_count(const struct model *m, domain_id within, uint32_t ret[MAX_LEVELS + 1])
{
	memset(ret, 0, (MAX_LEVELS + 1) * sizeof(*ret));
	for (unsigned level = 0; level <= m->domains[within].level; level++)
		ret[level] = 1;
	for (domain_id d = within + 1; d < m->domains[within].end; d++) {
		unsigned last = domain_has_children(m, d) ? m->domains[d].level : m->nlevels;

		for (unsigned level = m->domains[m->domains[d].parent].level + 1u; level <= last; level++)
			ret[level]++;
	}
}
