/* branch_levels - decides the level of each domain in a branch that is shorter than `levels` */
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "loader/sections/short_branches_p.h"
#include "model/guessed_levels.h"
#include "model/level_names.h"
#include "model/names.h"
#include "model/telling_names.h"

struct level_decision {
	struct model written; /* a view of the builder, in which depth is level */
	uint8_t *heights;     /* [domain] the number of levels inside it */
	uint8_t *levels;      /* [domain] the result */
	uint8_t last;         /* the narrowest level that a domain can get */
	uint8_t machines;     /* the level of machines; `last` if the file doesn't name one */
	bool has_machine_level;
	bool *is_untold;      /* [domain] it is in a short branch, and nothing tells its level */
	struct table schemes; /* the naming schemes of whole branches, each with its level */
	struct strbuf scheme;
};

static uint8_t *measure_heights(const struct model *m)
{
	uint8_t *heights = xcalloc(m->ndomains, sizeof(*heights));

	for (domain_id d = m->ndomains - 1; d > ROOT; d--) {
		uint8_t *of_parent = &heights[m->domains[d].parent];

		*of_parent = MAX(*of_parent, (uint8_t)(heights[d] + 1));
	}
	return heights;
}

static bool is_short(const struct level_decision *x, domain_id d)
{
	const unsigned depth = x->written.domains[d].level;

	return depth < x->machines && depth + x->heights[d] < x->last;
}

static bool has_short_branch(const struct level_decision *x)
{
	for (domain_id d = 1; d < x->written.ndomains; d++)
		if (is_short(x, d))
			return true;
	return false;
}

/* ---- what names say ---- */

/* Hashes the naming scheme of a domain, or only its last word, such as "row#" in "h#-row#". */
static uint64_t hash_scheme(struct level_decision *x, domain_id d, bool only_last_word)
{
	sb_clear(&x->scheme);
	sb_add_name_scheme(&x->scheme, &x->written, d);
	const char *scheme = sb_text(&x->scheme);

	for (const char *at = scheme; only_last_word && *at; at++)
		if (*at == '-' && ascii_is_letter(at[1]))
			scheme = at + 1;
	return hash_text(only_last_word, scheme);
}

static void learn_schemes(struct level_decision *x)
{
	for (domain_id d = 1; d < x->written.ndomains; d++) {
		const uint8_t level = x->written.domains[d].level;

		if (is_short(x, d))
			continue;
		table_find_or_add(&x->schemes, hash_scheme(x, d, false) + level, 0);
		table_find_or_add(&x->schemes, hash_scheme(x, d, true) + level, 0);
	}
}

/* Returns the only level that has a scheme, or 0. */
static uint8_t level_of_scheme(const struct level_decision *x, uint64_t hash)
{
	uint8_t found = 0;

	for (uint8_t level = 1; level <= x->machines; level++) {
		if (table_first(&x->schemes, hash + level) == TABLE_END)
			continue;
		if (found)
			return 0;
		found = level;
	}
	return found;
}

/* Returns the only level at which other domains are named in the same way, or 0. */
static uint8_t level_of_namesakes(struct level_decision *x, domain_id d)
{
	const uint8_t level = level_of_scheme(x, hash_scheme(x, d, false));

	return level ? level : level_of_scheme(x, hash_scheme(x, d, true));
}

static bool is_named_as_rack(const struct model *m, domain_id d)
{
	return name_is_numbered(place_name(m, d), "r") || domain_is_named_for_level(m, d, "cab") ||
	       domain_is_named_for_level(m, d, "cabinet");
}

/* Returns whether a domain is named like a, or like eu-a in eu. */
static bool is_lettered(struct level_decision *x, domain_id d)
{
	sb_clear(&x->scheme);
	sb_add_name_scheme(&x->scheme, &x->written, d);
	return text_is_any_of(sb_text(&x->scheme), "@", "^@", "^-@");
}

/* Returns the widest level from `first` on that is in the name of a domain, or 0. */
static uint8_t level_in_name(const struct level_decision *x, domain_id d, uint8_t first)
{
	const struct model *m = &x->written;

	for (uint8_t level = first; level <= x->machines; level++)
		if (domain_is_named_for_level(m, d, level_label(m, level)))
			return level;
	return 0;
}

/* Returns whether a name stands for a place with machines, whichever levels the file has. */
static bool is_named_as_place(const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);

	for (size_t i = 0; i < USUAL_LEVELS - 1; i++)
		if (domain_is_named_for_level(m, d, usual_levels[i]))
			return true;
	return name_is_cloud_region(name);
}

/* Returns whether a name such as server-room stands for several machines. */
static bool is_named_as_group(const struct model *m, domain_id d)
{
	static const char *const groups[] = {"room",    "hall", "closet", "farm",
	                                     "cluster", "pool", "group"};

	ARRAY_EACH(group, groups, COUNT_OF(groups))
		if (domain_is_named_for_level(m, d, *group))
			return true;
	return false;
}

/* Returns the level that the name of a domain tells, or 0. `next` is the one below its parent. */
static uint8_t level_told_by_name(struct level_decision *x, domain_id d, uint8_t next)
{
	const struct model *m = &x->written;
	const uint8_t of_namesakes = level_of_namesakes(x, d);
	const bool is_machine = of_namesakes == x->machines || domain_is_named_as_machine(m, d);

	if (!strcmp(place_name(m, d), "unknown"))
		return next;
	if (is_machine && m->domains[d].is_list_item)
		return x->machines;
	const uint8_t stated = level_in_name(x, d, next);

	if (stated && (stated < x->machines || !x->has_machine_level))
		return stated;
	if (of_namesakes)
		return of_namesakes;
	if (next == level_meant(m, "az", strlen("az")) && is_lettered(x, d))
		return next;
	if (is_named_as_rack(m, d))
		return MAX(next, (uint8_t)level_meant(m, "rack", strlen("rack")));
	if (is_named_as_place(m, d) || is_named_as_group(m, d))
		return next;
	return is_machine || stated ? x->machines : 0;
}

/* ---- all domains ---- */

/* Gives each domain the level that is told, or else the one below its parent. */
static void place_by_names(struct level_decision *x)
{
	for (domain_id d = 1; d < x->written.ndomains; d++) {
		const uint8_t next = (uint8_t)(x->levels[x->written.domains[d].parent] + 1);
		const enum level_evidence evidence = x->written.domains[d].evidence;

		x->levels[d] = next;
		if (!is_short(x, d) || next >= x->machines || evidence == EVIDENCE_OF_PLACE)
			continue;
		const uint8_t told = evidence == EVIDENCE_OF_MACHINE ? x->machines :
		                                                       level_told_by_name(x, d, next);

		x->is_untold[d] = !told;
		if (told > next && told + x->heights[d] <= x->last)
			x->levels[d] = told;
	}
}

/* Returns a bit for each level that has a domain, also for that of the root. */
static uint32_t find_used_levels(const struct level_decision *x, const uint8_t *levels)
{
	uint32_t used = 0;

	ARRAY_EACH(level, levels, x->written.ndomains)
		used |= 1u << *level;
	return used;
}

static int count_used_levels(const struct level_decision *x, const uint8_t *levels)
{
	return __builtin_popcount(find_used_levels(x, levels)) - 1;
}

static void make_items_machines(const struct level_decision *x, uint8_t *levels)
{
	for (domain_id d = 1; d < x->written.ndomains; d++)
		if (x->is_untold[d] && x->written.domains[d].is_list_item)
			levels[d] = x->machines;
}

/* Moves the other untold domains down to just above their widest child. The top ones stay. */
static void lower_inner_domains(const struct level_decision *x, uint8_t *levels)
{
	const struct domain *all = x->written.domains;

	for (domain_id d = x->written.ndomains - 1; d > ROOT; d--) {
		uint8_t widest = x->last;

		if (!x->is_untold[d] || !x->heights[d] || all[d].parent == ROOT)
			continue;
		for (domain_id child = d + 1; child < all[d].end; child = all[child].end)
			widest = MIN(widest, levels[child]);
		levels[d] = (uint8_t)(widest - 1);
	}
}

/*
 * Moves untold domains down if that gives more of the file's levels a domain. Where a cloud has the
 * zones and a datacenter the racks, no branch has all levels, but each one is meant for something.
 */
static void fill_unused_levels(struct level_decision *x)
{
	CLEANUP(free_pointer) uint8_t *lowered = xmalloc(x->written.ndomains);

	memcpy(lowered, x->levels, x->written.ndomains);
	make_items_machines(x, lowered);
	if (count_used_levels(x, lowered) > count_used_levels(x, x->levels))
		memcpy(x->levels, lowered, x->written.ndomains);
	lower_inner_domains(x, lowered);
	if (count_used_levels(x, lowered) > count_used_levels(x, x->levels))
		memcpy(x->levels, lowered, x->written.ndomains);
}

/* Returns whether all branches would skip the same level. Then `levels` is wrong: see FL425. */
static bool only_shifts_levels(const struct level_decision *x)
{
	const uint32_t used = find_used_levels(x, x->levels);
	const bool has_gap = used & (used + 1);

	return has_gap && count_used_levels(x, x->levels) <= x->heights[ROOT];
}

static bool moves_any_domain(const struct level_decision *x)
{
	for (domain_id d = 1; d < x->written.ndomains; d++)
		if (x->levels[d] != x->written.domains[d].level)
			return true;
	return false;
}

uint8_t *decide_domain_levels(struct loader *l)
{
	struct level_decision x = {.written = *l->builder.model};

	x.written.domains = l->builder.domains.at;
	x.written.ndomains = (uint32_t)l->builder.domains.len;
	CLEANUP(free_pointer) uint8_t *heights = measure_heights(&x.written);
	const uint8_t machines = (uint8_t)level_of_all_machines(&x.written);

	x.heights = heights;
	x.last = x.written.default_levels ? heights[ROOT] : (uint8_t)x.written.nlevels;
	x.machines = machines ? MIN(machines, x.last) : x.last;
	if (!has_short_branch(&x))
		return NULL;
	x.has_machine_level = machines && machines <= x.last;
	x.levels = xcalloc(x.written.ndomains, sizeof(*x.levels));
	x.is_untold = xcalloc(x.written.ndomains, sizeof(*x.is_untold));
	learn_schemes(&x);
	place_by_names(&x);
	if (x.has_machine_level && find_used_levels(&x, x.levels) >> machines)
		make_items_machines(&x, x.levels);
	fill_unused_levels(&x);
	VEC_EACH(domain, &l->builder.domains)
		domain->has_guessed_level = domain->is_list_item && x.is_untold[domain - x.written.domains];
	table_release(&x.schemes);
	sb_release(&x.scheme);
	free(x.is_untold);
	if (moves_any_domain(&x) && !only_shifts_levels(&x))
		return x.levels;
	free(x.levels);
	return NULL;
}
