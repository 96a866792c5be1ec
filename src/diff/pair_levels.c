/* pair_levels - pairs the levels of both files: by name, or renamed ones by their domains */
#include <string.h>

#include "base/mem.h"
#include "diff/diff_p.h"
#include "model/level_names.h"

/* ---- what the domains of two levels have in common ---- */

/* [old level][new level] the share of their domains that both have, from 0 to 1 */
struct level_shares { double of[MAX_LEVELS + 1][MAX_LEVELS + 1]; };

/* A domain is the same if it has the same name, or the same machines. */
enum domain_key { BY_NAME, BY_MACHINES };

/* Returns a hash for each domain. The caller frees them. */
static uint64_t *hash_domains(const struct model *m, enum domain_key key)
{
	uint64_t *hashes = xcalloc(m->ndomains, sizeof(*hashes));

	for (domain_id i = m->ndomains - 1; i > ROOT; i--) {
		str_id name = m->domains[i].name;

		if (key == BY_NAME || m->domains[i].end == i + 1)
			hashes[i] = hash_mix(hash_bytes(diff_name_in(m, name), str_len(m->strings, name)));
		if (key == BY_MACHINES)
			hashes[m->domains[i].parent] += hashes[i];
	}
	return hashes;
}

/* Adds a level for a hash. Returns false if it has this level already. */
static bool add_once(struct table *levels, uint64_t hash, uint8_t level)
{
	TABLE_EACH(at, levels, hash)
		if (table_value(levels, at) == level)
			return false;
	table_add(levels, hash, level);
	return true;
}

/* Names such as rack-1 can repeat in a level, and count once. The caller frees the result. */
static struct level_shares *find_shares(const struct diff *d, enum domain_key key)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) uint64_t *old_hashes = hash_domains(old, key);
	CLEANUP(free_pointer) uint64_t *new_hashes = hash_domains(new, key);
	CLEANUP(table_release) struct table old_levels = {0}, new_levels = {0};
	uint32_t in_old[MAX_LEVELS + 1] = {0}, in_new[MAX_LEVELS + 1] = {0};
	struct level_shares *ret = xcalloc(1, sizeof(*ret));

	for (domain_id i = 1; i < old->ndomains; i++)
		if (add_once(&old_levels, old_hashes[i], old->domains[i].level))
			in_old[old->domains[i].level]++;
	for (domain_id i = 1; i < new->ndomains; i++) {
		uint8_t level = new->domains[i].level;

		if (!add_once(&new_levels, new_hashes[i], level))
			continue;
		in_new[level]++;
		TABLE_EACH(at, &old_levels, new_hashes[i])
			ret->of[table_value(&old_levels, at)][level]++;
	}
	for (uint8_t was = 1; was <= old->nlevels; was++)
		for (uint8_t is = 1; is <= new->nlevels; is++)
			if (ret->of[was][is] > 0)
				ret->of[was][is] /= in_old[was] > in_new[is] ? in_old[was] : in_new[is];
	return ret;
}

/* ---- pairs ---- */

static void pair_two_levels(struct diff *d, uint8_t was, uint8_t is)
{
	d->new_level[was] = is;
	d->old_level[is] = was;
}

static bool are_unpaired(const struct diff *d, uint8_t was, uint8_t is)
{
	return !d->new_level[was] && !d->old_level[is];
}

/* Returns whether a name moved to another level: most domains of both levels are in others. */
static bool has_name_moved(const struct level_shares *names, uint8_t was, uint8_t is)
{
	bool old_is_elsewhere = false, new_was_elsewhere = false;

	for (uint8_t other = 1; other <= MAX_LEVELS; other++) {
		old_is_elsewhere |= names->of[was][other] > 0.5;
		new_was_elsewhere |= names->of[other][is] > 0.5;
	}
	return names->of[was][is] <= 0.5 && old_is_elsewhere && new_was_elsewhere;
}

/* Pairs levels that are left and have the same name, or with `synonyms` such as "az" and "zone". */
static void pair_by_name(struct diff *d, const struct level_shares *names, bool synonyms)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);

	for (uint8_t is = 1; is <= new->nlevels; is++)
		for (uint8_t was = 1; was <= old->nlevels; was++) {
			const char *before = level_label(old, was), *now = level_label(new, is);
			bool same = synonyms ? !strcmp(level_usual_name(before), level_usual_name(now)) :
			                       !strcmp(before, now);

			if (same && are_unpaired(d, was, is) && !has_name_moved(names, was, is))
				pair_two_levels(d, was, is);
		}
}

/* Returns whether two levels are on the same side of all paired ones. */
static bool keeps_order(const struct diff *d, uint8_t was, uint8_t is)
{
	for (uint8_t other = 1; other <= diff_model(d, DIFF_OLD)->nlevels; other++) {
		uint8_t partner = d->new_level[other];

		if (partner && (other < was) != (partner < is))
			return false;
	}
	return true;
}

/* Returns a number above 0. The numbers of domains only decide between otherwise equal pairs. */
static double similarity(const struct diff *d, const struct level_shares *names,
                         const struct level_shares *machines, uint8_t was, uint8_t is)
{
	double before = diff_model(d, DIFF_OLD)->level_count[was] + 1.0;
	double now = diff_model(d, DIFF_NEW)->level_count[is] + 1.0;
	double sizes = before < now ? before / now : now / before;

	return names->of[was][is] + machines->of[was][is] + sizes / 1000;
}

/*
 * Pairs the two most similar levels that are left. Of equal pairs, it takes the innermost, so that
 * wider levels still find a partner. Returns false if there are none.
 */
static bool pair_most_similar(struct diff *d, const struct level_shares *names,
                              const struct level_shares *machines)
{
	uint8_t best_old = 0, best_new = 0;
	double best = 0;

	for (uint8_t was = 1; was <= diff_model(d, DIFF_OLD)->nlevels; was++)
		for (uint8_t is = 1; is <= diff_model(d, DIFF_NEW)->nlevels; is++) {
			if (!are_unpaired(d, was, is) || !keeps_order(d, was, is))
				continue;
			double score = similarity(d, names, machines, was, is);

			if (score < best)
				continue;
			best = score;
			best_old = was;
			best_new = is;
		}
	if (best_old)
		pair_two_levels(d, best_old, best_new);
	return best_old != 0;
}

static bool have_same_levels(const struct model *old, const struct model *new)
{
	bool same = old->nlevels == new->nlevels;

	for (uint32_t i = 0; i < old->nlevels && same; i++)
		same = !strcmp(old->levels[i], new->levels[i]);
	return same;
}

void diff_pair_levels(struct diff *d)
{
	if (have_same_levels(diff_model(d, DIFF_OLD), diff_model(d, DIFF_NEW))) {
		for (uint8_t level = 1; level <= diff_model(d, DIFF_NEW)->nlevels; level++)
			pair_two_levels(d, level, level);
		return;
	}
	CLEANUP(free_pointer) struct level_shares *names = find_shares(d, BY_NAME);
	CLEANUP(free_pointer) struct level_shares *machines = find_shares(d, BY_MACHINES);

	pair_by_name(d, names, false);
	pair_by_name(d, names, true);
	while (pair_most_similar(d, names, machines))
		continue;
}
