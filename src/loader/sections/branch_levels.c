/*
 * branch_levels - decides the level of each domain in a branch that is shorter than `levels`
 *
 * What a replica states comes first. Then the shape decides: an item of a list is a machine, and a
 * key is one level below its parent. Only a whole name holds an item up. Part of a name can only
 * move a domain down, which passes less.
 */
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "loader/sections/short_branches_p.h"
#include "model/level_names.h"
#include "model/names.h"
#include "model/telling_names.h"

struct level_decision {
	struct model written; /* a view of the builder, in which depth is level */
	uint8_t *heights;     /* [domain] the number of levels inside it */
	uint8_t *levels;      /* [domain] the result */
	uint8_t *numbered;    /* [domain] see level_of_numbered_children() */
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

/* Returns the level of a domain whose name says that it is a machine, or 0. */
static uint8_t level_as_machine(const struct level_decision *x, domain_id d, uint8_t next)
{
	const uint8_t hosts = levels_of_machines(&x->written).host;

	if (!domain_is_named_as_machine(&x->written, d))
		return 0;
	if (!hosts || x->written.domains[d].is_list_item)
		return x->machines;
	return MIN(MAX(next, hosts), x->machines);
}

/* Returns the length of a name without the number at its end. */
static size_t length_before_number(const char *name)
{
	size_t len = strlen(name);

	while (len && ascii_is_digit(name[len - 1]))
		len--;
	return len;
}

/* Returns the level whose word comes right before the final number of a name, or 0. */
static uint8_t level_before_number(const struct model *m, const char *name)
{
	size_t end = length_before_number(name);

	if (!end || !name[end])
		return 0;
	end -= name[end - 1] == '-' || name[end - 1] == '_';
	size_t start = end;

	while (start && ascii_is_letter(name[start - 1]))
		start--;
	return (uint8_t)level_meant(m, name + start, end - start);
}

/* Returns the level of a domain's children if they count its places, as euw1-az1 does, or 0. */
static uint8_t level_of_numbered_children(const struct model *m, domain_id parent)
{
	const char *first = place_name(m, parent + 1);
	const size_t len = length_before_number(first);

	for (domain_id d = parent + 1; d < m->domains[parent].end; d = m->domains[d].end)
		if (length_before_number(place_name(m, d)) != len || strncmp(place_name(m, d), first, len))
			return 0;
	return m->domains[parent].end > parent + 2 ? level_before_number(m, first) : 0;
}

/* Returns the level that a name tells as a whole, or 0: rack-9 is a rack, but web1-rack9 isn't. */
static uint8_t level_of_whole_name(struct level_decision *x, domain_id d, uint8_t next)
{
	const struct model *m = &x->written;
	const uint8_t of_namesakes = level_of_scheme(x, hash_scheme(x, d, false));

	if (of_namesakes)
		return of_namesakes;
	if (name_is_cloud_zone(place_name(m, d)))
		return next;
	if (next == level_meant(m, "az", strlen("az")) && is_lettered(x, d))
		return next;
	const char *word = sb_text(&x->scheme) + strspn(sb_text(&x->scheme), "^-");
	const size_t len = strcspn(word, "-_#@");

	if (word[len + strspn(word + len, "-_#@")])
		return 0;
	if (is_named_as_rack(m, d))
		return (uint8_t)level_meant(m, "rack", strlen("rack"));
	const uint8_t named = (uint8_t)level_named(m, word, len);
	const uint8_t of_machine = level_as_machine(x, d, next);

	return of_machine && !named ? of_machine : (uint8_t)level_meant(m, word, len);
}

/* Returns the level that the name of a domain tells, or 0. `next` is the one below its parent. */
static uint8_t level_told_by_name(struct level_decision *x, domain_id d, uint8_t next)
{
	const struct model *m = &x->written;

	if (!strcmp(place_name(m, d), "unknown"))
		return next;
	const uint8_t numbered = x->numbered[m->domains[d].parent];
	const uint8_t whole = level_of_whole_name(x, d, next);
	const uint8_t of_machine = level_as_machine(x, d, next);

	if (whole >= next && whole + x->heights[d] <= x->last)
		return whole;
	if (numbered >= next && m->domains[d].is_list_item &&
	    strcmp(level_usual_name(level_label(m, numbered)), "node") != 0)
		return numbered;
	if (m->domains[d].is_list_item && x->has_machine_level)
		return of_machine;
	const uint8_t stated = level_in_name(x, d, next);
	const uint8_t alike = level_of_scheme(x, hash_scheme(x, d, true));

	if (stated || alike)
		return stated ? stated : alike;
	return is_named_as_rack(m, d) ? (uint8_t)level_meant(m, "rack", strlen("rack")) : of_machine;
}

/* ---- all domains ---- */

/* Gives each domain the level that is told, or else the one below its parent. */
static void place_by_names(struct level_decision *x)
{
	for (domain_id d = 1; d < x->written.ndomains; d++) {
		const uint8_t next = (uint8_t)(x->levels[x->written.domains[d].parent] + 1);
		const enum level_evidence evidence = x->written.domains[d].evidence;

		x->levels[d] = next;
		if (evidence >= EVIDENCE_OF_LEVEL) {
			const uint8_t stated = (uint8_t)(evidence - EVIDENCE_OF_LEVEL);

			x->levels[d] = MAX(next, MIN(stated, (uint8_t)(x->last - x->heights[d])));
			continue;
		}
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
	const uint8_t machines = (uint8_t)level_of_list_items(&x.written);

	x.heights = heights;
	x.last = x.written.default_levels ? heights[ROOT] : (uint8_t)x.written.nlevels;
	x.machines = machines ? MIN(machines, x.last) : x.last;
	if (!has_short_branch(&x))
		return NULL;
	x.has_machine_level = machines && machines <= x.last;
	x.levels = xcalloc(x.written.ndomains, sizeof(*x.levels));
	x.is_untold = xcalloc(x.written.ndomains, sizeof(*x.is_untold));
	x.numbered = xcalloc(x.written.ndomains, sizeof(*x.numbered));
	for (domain_id d = ROOT; d < x.written.ndomains; d++)
		if (heights[d] == 1)
			x.numbered[d] = level_of_numbered_children(&x.written, d);
	learn_schemes(&x);
	place_by_names(&x);
	if (x.has_machine_level && find_used_levels(&x, x.levels) >> machines)
		make_items_machines(&x, x.levels);
	fill_unused_levels(&x);
	VEC_EACH(domain, &l->builder.domains)
		domain->has_guessed_level = domain->is_list_item && x.is_untold[domain - x.written.domains];
	table_release(&x.schemes);
	sb_release(&x.scheme);
	free_all(x.is_untold, x.numbered);
	if (moves_any_domain(&x) && !only_shifts_levels(&x))
		return x.levels;
	free(x.levels);
	return NULL;
}
