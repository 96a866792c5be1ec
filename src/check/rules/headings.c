/* headings - finds topologies that mean something else than they seem to, FL425 */
#include <string.h>

#include "base/messages.h"
#include "base/prose.h"
#include "base/table.h"
#include "check/check_p.h"
#include "model/guessed_levels.h"
#include "model/level_names.h"
#include "model/names.h"
#include "words/phrases.h"

/* ---- headings ---- */

/*
 * Returns whether the name of the only domain in another one is that of a level. A single domain
 * can be called 'dc', but not 'dcs'. With other headings above, 'az' is lower than level az.
 */
static bool is_heading(const struct model *m, domain_id d, bool others)
{
	const struct domain *domain = &m->domains[d], *parent = &m->domains[domain->parent];
	const char *name = place_name(m, d);

	if (domain->is_hidden || parent->is_hidden)
		return false;
	if (!domain_has_children(m, d) || domain->parent + 1 != d || domain->end != parent->end)
		return false;
	unsigned meant = level_meant(m, name, strlen(name));
	bool names_level = meant || level_usual_name(name) != name;

	return level_is_heading(m, name) ||
	       (names_level && (others || (meant && meant < domain->level)));
}

static void report_heading(const struct check *c, domain_id d)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	const struct domain *domain = &c->m->domains[d];

	sb_add_phrase(&w.message, c->m, "'{name %u}' seems to be a heading", domain->name);
	sb_add_phrase(&w.why, c->m, "it counts as a domain at level {level %u}", domain->level);
	identify(c, &w, ID_HEADING_AS_DOMAIN, domain->name, domain->level);
	sb_add_phrase(&w.hint, c->m, "remove '{name %u}', and list its domains directly in ", domain->name);
	if (domain->parent == ROOT)
		sb_add(&w.hint, "'topology'");
	else
		sb_add_phrase(&w.hint, c->m, "'{name %u}'", c->m->domains[domain->parent].name);
	report_text(c, "FL425", domain->pos, NULL, &w);
}

/* ---- domains that are listed twice ---- */

/* Some people list what is in each domain, as in {dc1: [rack1], rack1: [n1]}. */
static bool evaluate_listed_twice(const struct check *c)
{
	const struct domain *all = c->m->domains;
	CLEANUP(table_release) struct table outer = {0};

	for (domain_id d = place_written(c->m, 1); d < c->m->ndomains;
	     d = place_written(c->m, all[d].end))
		if (domain_has_children(c->m, d))
			table_add(&outer, hash_pair(all[d].name, 0), d);
	for (domain_id d = 1; d < c->m->ndomains; d++) {
		uint32_t i = table_first(&outer, hash_pair(all[d].name, 0));
		const domain_id parent = domain_written_parent(c->m, d);
		const char *name = place_name(c->m, d);

		if (parent == ROOT || domain_has_children(c->m, d) || i == TABLE_END)
			continue;
		if (!name[strspn(name, "0123456789")]) /* each level can have its own numbers */
			continue;
		CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

		sb_add_phrase(&w.message, c->m, "'{name %u}' is listed twice", all[d].name);
		sb_add_phrase(&w.why, c->m, "it is a domain of its own, and an empty one in '{name %u}'",
		              all[parent].name);
		sb_add_phrase(&w.hint, c->m,
		              "write what is in it there, as in '{name %u}: {{{name %u}: [...]}'",
		              all[parent].name, all[d].name);
		sb_add(&w.alternative, "if it only shares power or a network with others, use 'shared'");
		identify(c, &w, ID_LISTED_TWICE, all[d].name, all[parent].name);
		report_text(c, "FL425", all[table_value(&outer, i)].pos, NULL, &w);
		return true; /* the others have the same cause */
	}
	return false;
}

/* ---- levels in the wrong order ---- */

static void evaluate_order_of_levels(const struct check *c)
{
	const struct model *m = c->m;
	size_t last = USUAL_LEVELS;
	bool wide = false; /* some datacenters have zones, but no machine has either */

	for (uint32_t i = 0; i < m->nlevels; i++) {
		const char *name = level_usual_name(m->levels[i]);
		size_t rank = 0;

		while (rank < USUAL_LEVELS && strcmp(name, usual_levels[rank]) != 0)
			rank++;
		if (rank >= last)
			return;
		wide |= !rank || rank > 2;
		last = rank;
	}
	if (m->nlevels < 2 || m->ndomains < 2 || !wide)
		return;
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	sb_add(&w.message, "'levels' begins with the narrowest level");
	sb_add_phrase(&w.why, m, "'{name %u}' is at level {level %u}", m->domains[1].name, 1);
	identify(c, &w, ID_LEVELS_REVERSED, m->domains[1].name, 1);
	sb_add(&w.hint, "write 'levels: [");
	for (uint32_t level = m->nlevels; level; level--)
		sb_add_phrase(&w.hint, m, "{level %u}%s", level, level > 1 ? ", " : "]'");
	report_text(c, "FL425", m->domains[1].pos, NULL, &w);
}

/* Without the outermost domains, 'levels: [dc, rack, node]' calls racks dcs, and nodes racks. */
static void evaluate_unused_levels(const struct check *c)
{
	const struct model *m = c->m;
	uint32_t used = m->nlevels;
	domain_id d = 1;

	while (used && !m->level_count[used])
		used--;
	if (m->default_levels && used == m->nlevels - 1) /* region, az, dc and rack */
		return;
	if (used < 2 || used == m->nlevels ||
	    strcmp(level_usual_name(level_label(m, m->nlevels)), "node") != 0)
		return;
	while (m->domains[d].level != used)
		d++;
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	sb_add_phrase(&w.message, m, "nothing is at level {level %u}", m->nlevels);
	sb_add_phrase(&w.why, m, "'{name %u}' is at level {level %u}", m->domains[d].name, used);
	if (m->default_levels) {
		sb_add(&w.further_why, "without 'levels', they are ");
		sb_add_list(&w.further_why, m->levels, m->nlevels, "and");
	}
	if (m->default_levels)
		sb_addf(&w.hint, "name the %u levels of the topology in 'levels', the widest first", used);
	else
		sb_addf(&w.hint, "list only the %u levels of the topology in 'levels'", used);
	sb_add(&w.alternative, "add the missing domains");
	identify(c, &w, ID_EMPTY_LEVEL, m->domains[d].name, used, m->nlevels);
	report_text(c, "FL425", m->domains[d].pos, NULL, &w);
}

bool evaluate_headings(const struct check *c)
{
	if (!evaluate_listed_twice(c))
		evaluate_unused_levels(c);
	evaluate_order_of_levels(c);
	bool found = false;

	for (domain_id d = 1; d < c->m->ndomains && !found; d++)
		found = is_heading(c->m, d, false);
	bool reported[MAX_LEVELS + 1] = {false}; /* one for each level is enough */
	for (domain_id d = 1; d < c->m->ndomains && found; d++)
		if (!reported[c->m->domains[d].level] && is_heading(c->m, d, true)) {
			reported[c->m->domains[d].level] = true;
			report_heading(c, d);
		}
	return found;
}
