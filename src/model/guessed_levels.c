/*
 * guessed_levels - which levels the domains of a file are at that doesn't name its levels, or has
 * more of them than its topology
 */
#include "model/guessed_levels.h"

#include <string.h>

#include "base/ascii.h"
#include "model/build.h"
#include "model/level_names.h"
#include "model/names.h"
#include "model/telling_names.h"

/* Marks the levels that the quorums of a service count by, and that of its relays. */
static void mark_counted_levels(const struct model *m, const struct service *sv,
                                bool used[MAX_LEVELS + 1])
{
	struct service written = *sv;
	bool counted[MAX_LEVELS + 1];

	written.sem.copies = (struct copies){0};
	written.nby_roles = 0;
	service_levels(&written, counted);
	counted[sv->sem.relay] = true;
	for (uint32_t level = 1; level <= m->nlevels; level++)
		used[level] |= counted[level];
}

/* Marks the levels in `survive`, `spread`, `apart_from` and `needs` of a service. */
static void mark_required_levels(const struct service *sv, bool used[MAX_LEVELS + 1])
{
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		SURVIVE_TERMS_EACH(term, requirement)
			if (term->level != LEVEL_SHARED)
				used[term->level] = true;
	ARRAY_EACH(requirement, sv->spread, sv->nspread)
		if (requirement->level != LEVEL_SHARED)
			used[requirement->level] = true;
	ARRAY_EACH(requirement, sv->apart, sv->napart)
		if (requirement->level != LEVEL_SHARED)
			used[requirement->level] = true;
	ARRAY_EACH(need, sv->needs, service_count_distinct_needs(sv))
		used[need->level] = true;
}

/*
 * Marks the levels that the file refers to. Levels that a system chose by itself don't count,
 * because it would choose others if the levels had other names.
 */
static void find_used_levels(const struct model *m, bool ret[MAX_LEVELS + 1])
{
	ARRAY_EACH(sv, m->services, m->nservices) {
		if (!*sv->assumed)
			mark_counted_levels(m, sv, ret);
		mark_required_levels(sv, ret);
	}
	for (uint32_t level = 1; level <= m->nlevels; level++)
		ret[level] |= memcmp(&m->level_attributes[level], &attributes_unset,
		                     sizeof(attributes_unset)) != 0;
}

uint32_t levels_deepest_path(const struct model *m, domain_id ret[MAX_LEVELS + 1])
{
	uint32_t depth = m->nlevels;
	domain_id d = 1;

	while (depth && !m->level_count[depth])
		depth--;
	for (domain_id other = 1, longest = 0; other < m->ndomains && longest < depth; other++)
		if (m->domains[other].level == depth && domain_written_depth(m, other) > longest) {
			d = other;
			longest = domain_written_depth(m, d);
		}
	for (uint32_t level = depth; level; level--, d = m->domains[d].parent)
		ret[level] = d;
	return depth;
}

void levels_find_right(const struct model *m, uint8_t ret[MAX_LEVELS + 1])
{
	domain_id path[MAX_LEVELS + 1];
	uint32_t depth = m->ndomains > 1 ? levels_deepest_path(m, path) : 0;

	memset(ret, 0, MAX_LEVELS + 1);
	for (uint32_t level = 1; level <= depth && depth < m->nlevels; level++) {
		const char *called = level_label(m, level);

		for (uint8_t other = 1; other <= depth; other++)
			if (domain_is_named_for_level(m, path[other], called))
				ret[level] = other;
		if (domain_is_named_for_level(m, path[level], called))
			ret[level] = 0;
	}
	/* without 'levels', machines can be where zones are looked for */
	for (uint32_t level = 2; level <= depth && m->default_levels; level++)
		if (!ret[level] && domain_is_named_as_machine(m, path[level]) &&
		    strcmp(level_label(m, level), "node") != 0)
			ret[level] = (uint8_t)(level - 1);
}

/* ---- choosing levels ---- */

const char *const usual_levels[USUAL_LEVELS] = {"region", "az", "dc", "rack", "node"};
static const uint32_t level_scores[USUAL_LEVELS] = {3, 5, 1, 2, 6}; /* how common they are */

/* Some of the levels, in order. Default levels can be in another order in the model. */
struct level_choice { uint8_t at[MAX_LEVELS]; uint32_t n; };

static struct level_choice all_levels(const struct model *m)
{
	struct level_choice ret = {.n = m->nlevels};

	for (uint32_t i = 0; i < m->nlevels; i++) {
		const char *name = m->default_levels ? usual_levels[i] : m->levels[i];

		ret.at[i] = (uint8_t)level_named(m, name, strlen(name));
	}
	return ret;
}

static bool names_level(const struct model *m, domain_id d, uint8_t level)
{
	const char *called = level_label(m, level);

	return domain_is_named_for_level(m, d, called) ||
	       (!strcmp(called, "node") && domain_is_named_as_machine(m, d));
}

/* Returns whether a domain inside another is named as usual for a level: rack r1, or az eu-a. */
static bool suggests_level(const struct model *m, domain_id d, uint8_t level)
{
	const char *name = place_name(m, d), *called = level_label(m, level);
	const char *suffix = strrchr(name, '-');

	if (m->domains[d].level == 1)
		return false;
	if (!strcmp(called, "rack"))
		return name_is_numbered_rack(name);
	return !strcmp(called, "az") && suffix && ascii_is_letter(suffix[1]) && !suffix[2];
}

/*
 * Rates levels that a fix proposes. The user will take them on trust, so a level that the file
 * refers to gets the widest domains that the names allow: that reading passes the least.
 */
static uint32_t rate_strictness(const struct model *m, const domain_id *path, const bool *used,
                                const struct level_choice *x)
{
	uint32_t score = 0;

	for (uint32_t i = 0; i < x->n; i++) {
		score += used[x->at[i]] ? 12 * (x->n - 1 - i) : 0;
		score += suggests_level(m, path[i + 1], x->at[i]) ? 60 : 0;
	}
	return score;
}

/*
 * Rates a choice of levels. Domains with the name of their level, such as rack-7, count most. After
 * that, the last level of a guess should be one that the file refers to. Common levels break ties.
 */
static uint32_t rate_levels(const struct model *m, const domain_id *path, const bool *used,
                            const struct level_choice *x, bool is_for_fix)
{
	uint32_t score = used[x->at[x->n - 1]] ? 50 : 0;

	if (is_for_fix)
		score = rate_strictness(m, path, used, x);

	for (uint32_t i = 0; i < x->n; i++) {
		for (size_t k = 0; k < USUAL_LEVELS && m->default_levels; k++)
			if (!strcmp(level_label(m, x->at[i]), usual_levels[k]))
				score += level_scores[k];
		score += names_level(m, path[i + 1], x->at[i]) ? 100 : 0;
	}
	return score;
}

uint32_t levels_that_fit(const struct model *m, bool with_empty, uint8_t wanted, uint8_t deepest,
                         uint8_t ret[MAX_LEVELS])
{
	domain_id path[MAX_LEVELS + 1];
	uint32_t depth = levels_deepest_path(m, path), best = 0;
	bool used[MAX_LEVELS + 1] = {false};
	struct level_choice all = all_levels(m);

	find_used_levels(m, used);
	for (uint32_t set = 1; set < 1u << all.n; set++) {
		struct level_choice x = {.n = 0};
		bool fits = (uint32_t)__builtin_popcount(set) == depth;

		for (uint32_t i = 0; i < all.n && fits; i++) {
			uint8_t level = all.at[i];
			bool has = set >> i & 1;

			fits = has || !used[level] || (!with_empty && !m->level_count[level]);
			if (has)
				x.at[x.n++] = level;
			/* the service must have replicas at this level or below it */
			fits &= !has || level != wanted || x.n <= deepest;
		}
		uint32_t score = fits ? 1 + rate_levels(m, path, used, &x, with_empty) : 0;
		if (score > best) {
			best = score;
			memcpy(ret, x.at, x.n);
		}
	}
	return best ? depth : 0;
}

/* Returns whether the names of the domains say that they are at other levels. */
static bool has_wrong_levels(const struct model *m)
{
	domain_id path[MAX_LEVELS + 1];
	uint32_t depth = levels_deepest_path(m, path);

	for (uint32_t at = 1; at <= depth; at++)
		for (uint8_t level = 1; level <= m->nlevels; level++)
			if (names_level(m, path[at], level) && !names_level(m, path[at], (uint8_t)at))
				return true;
	return false;
}

const char **levels_guess(const struct model *m, struct arena *arena)
{
	uint8_t chosen[MAX_LEVELS];
	bool taken[MAX_LEVELS + 1] = {false};
	uint32_t n = m->default_levels && m->ndomains > 1 && has_wrong_levels(m) ?
	                 levels_that_fit(m, false, 0, 0, chosen) : 0;

	if (!n)
		return NULL;
	const char **names = arena_alloc(arena, m->nlevels * sizeof(*names));
	for (uint32_t i = 0; i < n; i++) {
		names[i] = arena_strdup(arena, level_label(m, chosen[i]));
		taken[chosen[i]] = true;
	}
	for (uint32_t level = 1; level <= m->nlevels; level++)
		if (!taken[level])
			names[n++] = arena_strdup(arena, level_label(m, level));
	return names;
}

/* ---- other readings of a guess ---- */

bool level_is_guessed(const struct model *m, unsigned level)
{
	domain_id path[MAX_LEVELS + 1];
	const uint32_t depth = m->default_levels ? levels_deepest_path(m, path) : 0;

	if (level > depth || depth == USUAL_LEVELS || names_level(m, path[level], (uint8_t)level))
		return false;
	return strcmp(level_label(m, level), "region") ||
	       !name_is_cloud_region(place_name(m, path[level]));
}

void reading_list_names(level_reading reading, const char *ret[USUAL_LEVELS])
{
	int used = 0, unused = __builtin_popcount(reading);

	for (unsigned i = 0; i < USUAL_LEVELS; i++)
		ret[reading >> i & 1 ? used++ : unused++] = usual_levels[i];
}

bool reading_fits_depth(const struct model *m, level_reading reading)
{
	return m->default_levels && m->ndomains > 1 &&
	       __builtin_popcount(reading) == model_lowest_level(m);
}

bool reading_fits_topology(const struct model *m, level_reading reading)
{
	const uint32_t depth = (uint32_t)__builtin_popcount(reading);
	const char *names[USUAL_LEVELS];
	bool differs = false;

	if (!reading_fits_depth(m, reading))
		return false;
	reading_list_names(reading, names);
	for (unsigned level = 1; level <= depth; level++) {
		if (!strcmp(names[level - 1], level_label(m, level)))
			continue;
		if (!level_is_guessed(m, level))
			return false;
		differs = true;
	}
	return differs;
}

/* Returns the level that has a name in a reading, or 0. */
static uint8_t find_in_reading(level_reading reading, const char *name)
{
	const char *names[USUAL_LEVELS];

	reading_list_names(reading, names);
	for (uint8_t level = 1; level <= __builtin_popcount(reading); level++)
		if (!strcmp(names[level - 1], name))
			return level;
	return 0;
}

uint8_t level_in_reading(const struct model *m, level_reading reading, uint8_t level)
{
	if (level == LEVEL_SHARED || !m->level_count[level])
		return level;
	const uint8_t other = find_in_reading(reading, level_label(m, level));

	return other ? other : level;
}

static bool reading_has_used_levels(const struct model *m, level_reading reading)
{
	bool used[MAX_LEVELS + 1] = {false};

	find_used_levels(m, used);
	for (unsigned level = 1; level <= m->nlevels; level++)
		if (used[level] && m->level_count[level] &&
		    !find_in_reading(reading, level_label(m, level)))
			return false;
	return true;
}

bool reading_fits_file(const struct model *m, level_reading reading)
{
	return reading_fits_topology(m, reading) && reading_has_used_levels(m, reading);
}

/* Returns by how many steps a reading widens the levels that the file refers to, in all. */
static int count_widening(const struct model *m, level_reading reading)
{
	bool used[MAX_LEVELS + 1] = {false};
	int steps = 0;

	find_used_levels(m, used);
	for (uint8_t level = 1; level <= m->nlevels; level++)
		if (used[level])
			steps += level - level_in_reading(m, reading, level);
	return steps;
}

/* Of equal readings, the last one wins, because it has machines as its narrowest level. */
level_reading levels_widest_reading(const struct model *m)
{
	level_reading widest = 0;
	int most = 1;

	for (level_reading reading = 1; reading < LEVEL_READINGS; reading++) {
		const int steps = reading_fits_file(m, reading) ? count_widening(m, reading) : 0;

		if (steps < most)
			continue;
		widest = reading;
		most = steps;
	}
	return widest;
}

bool levels_rest_on_names(const struct model *m)
{
	for (level_reading reading = 1; reading < LEVEL_READINGS; reading++)
		if (reading_fits_depth(m, reading) && !reading_fits_topology(m, reading) &&
		    reading_has_used_levels(m, reading) && count_widening(m, reading) > 0)
			return true;
	return false;
}

void sb_add_level_examples(struct strbuf *sb, const struct model *m, const char *const *names)
{
	domain_id path[MAX_LEVELS + 1];
	const uint32_t depth = levels_deepest_path(m, path);

	for (uint32_t i = 0; i < depth; i++)
		sb_addf(sb, "%s%s %s", i ? " > " : "", names[i], place_name(m, path[i + 1]));
}

void sb_add_guessed_levels(struct strbuf *sb, const struct model *m)
{
	sb_add(sb, "the levels are ");
	sb_add_level_examples(sb, m, m->levels);
}
