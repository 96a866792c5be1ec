/* name_errors - explains an unknown or ambiguous reference to a domain */
#include <string.h>

#include "base/did_you_mean.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/names.h"
#include "model/names_p.h"
#include "model/topology.h"

enum { MAX_LISTED = 5, MAX_EXAMPLES = 8 };

static void add_candidates(struct strbuf *sb, const struct model *m, const place_id *places,
                           size_t n)
{
	size_t listed = n < MAX_LISTED ? n : MAX_LISTED;

	sb_addf(sb, " could be any of %zu domains: ", n);
	for (size_t i = 0; i < listed; i++) {
		CLEANUP(sb_release) struct strbuf path = {0};

		if (i)
			sb_add(sb, i + 1 == n ? " and " : ", ");
		sb_add_path(&path, m, places[i]);
		sb_add_quoted(sb, sb_text(&path), path.len);
	}
	if (n > listed)
		sb_addf(sb, " and %zu more", n - listed);
}

/* Offers the names of children of `above`, or all names for NO_PLACE. */
static void offer_names(const struct model *m, place_id above, struct did_you_mean *s)
{
	if (above < m->ndomains) {
		for (domain_id d = above + 1; d < m->domains[above].end; d = m->domains[d].end)
			did_you_mean_offer(s, str_text(m->strings, m->domains[d].name));
		return;
	}
	for (size_t i = 0; i < m->names->names.len; i++)
		did_you_mean_offer(s, str_text(m->strings, m->names->names.at[i]));
	for (uint32_t i = 0; i < m->nshared; i++)
		did_you_mean_offer(s, str_text(m->strings, m->shared[i].name));
}

static bool is_name(const struct model *m, place_id above, const char *text, size_t len)
{
	if (above < m->ndomains)
		return domain_child_named(m, above, text, len) != NO_DOMAIN;
	return owners_of(m->names, str_find(m->strings, text, len)).len;
}

static bool is_known(const struct model *m, const char *ref)
{
	place_id unused;

	return place_resolve(m, ref, strlen(ref), &unused, NULL, 0, NULL) != RESOLVE_UNKNOWN;
}

/* Suggests corrections for one part of a reference. They include the text before that part. */
static struct did_you_mean correct_part(const struct model *m, place_id above, const char *before,
                                        const char *part, struct arena *arena)
{
	struct did_you_mean s = did_you_mean_begin(part);
	size_t kept = 0;

	if (is_name(m, above, part, strlen(part)))
		s.close[s.nclose++] = part;
	else
		offer_names(m, above, &s);
	for (size_t i = 0; i < s.nclose && i < COUNT_OF(s.close); i++) {
		s.close[kept] = arena_printf(arena, "%s%s", before, s.close[i]);
		kept += is_known(m, s.close[kept]);
	}
	if (kept < COUNT_OF(s.close))
		s.nclose = kept;
	s.best = kept ? s.close[0] : NULL;
	return s;
}

/* Corrects a reference part by part from the top, and suggests complete references. */
static struct did_you_mean correct_reference(const struct model *m, const char *ref,
                                             struct arena *arena)
{
	place_id above = *ref == '/' ? ROOT : NO_PLACE;
	const char *before = *ref == '/' ? "/" : "";

	ref += *ref == '/';
	for (unsigned parts = 1;; parts++) {
		size_t len = strcspn(ref, "/");
		struct did_you_mean s = correct_part(m, above, before, arena_strndup(arena, ref, len),
		                                     arena);

		if (!s.best || !ref[len] || parts == MAX_LEVELS)
			return s;
		if (place_resolve(m, s.best, strlen(s.best), &above, NULL, 0, NULL) != RESOLVE_OK)
			above = NO_PLACE;
		before = arena_printf(arena, "%s/", s.best);
		ref += len + 1;
	}
}

/*
 * Returns whether the parts of the reference are names of ancestors of `d` in this order. Others
 * may be in between.
 */
static bool has_ancestors_named(const struct model *m, const struct ref *r, domain_id d)
{
	uint32_t left = r->nparts - 1;

	while (left > 0 && d != ROOT) {
		d = domain_written_parent(m, d);
		left -= m->domains[d].name == r->parts[left - 1];
	}
	return left == 0;
}

/* Returns the first domain that matches if parts of the path may be missing. */
static domain_id find_with_gaps(const struct model *m, const char *ref, size_t len)
{
	struct ref r;

	if (!ref_split(m, ref, len, &r) || r.nparts + r.whole < 2)
		return NO_DOMAIN;
	struct name_owners of_last = owners_of(m->names, r.parts[r.nparts - 1]);
	for (uint32_t i = 0; i < of_last.len; i++)
		if (has_ancestors_named(m, &r, of_last.at[i]))
			return of_last.at[i];
	return NO_DOMAIN;
}

/* Returns suggestions for an unknown reference. */
static struct did_you_mean suggest_places(const struct model *m, const char *ref, size_t len,
                                          struct arena *arena)
{
	domain_id gapped = find_with_gaps(m, ref, len);
	struct did_you_mean s = {0};

	if (gapped == NO_DOMAIN)
		return correct_reference(m, arena_strndup(arena, ref, len), arena);
	s.close[s.nclose++] = place_path(m, gapped, arena);
	return s;
}

static bool is_first_with_name(const struct model *m, domain_id d)
{
	const struct name_owners owners = owners_of(m->names, m->domains[d].name);

	return owners.len && owners.at[0] == d;
}

/* Adds some names that exist: all of a small topology, and else the first ones of each level. */
static void add_examples(struct strbuf *sb, const struct model *m)
{
	const uint32_t per_level = m->nlevels > 2 ? 2 : 3;
	uint32_t listed = 0;

	for (uint32_t level = 1; level <= m->nlevels; level++) {
		uint32_t left = m->ndomains <= MAX_EXAMPLES + 1 ? MAX_EXAMPLES : per_level;

		for (domain_id d = ROOT + 1; d < m->ndomains && left; d++) {
			const char *name = str_text(m->strings, m->domains[d].name);

			if (m->domains[d].level != level || !is_first_with_name(m, d))
				continue;
			sb_add(sb, listed ? ", " : "");
			sb_add_quoted(sb, name, strlen(name));
			listed++;
			left--;
		}
	}
	uint32_t written = 0;

	for (unsigned level = 1; level <= m->nlevels; level++)
		written += level_count_written(m, level);
	if (listed && listed < written)
		sb_addf(sb, " and %u more", (unsigned)(written - listed));
}

/* Suggests the hosts whose first DNS labels are a reference. Returns whether there are any. */
static bool suggest_whole_names(const struct model *m, const char *ref, size_t len,
                                struct did_you_mean *ret)
{
	VEC_EACH(id, &m->names->names) {
		const char *name = str_text(m->strings, *id);

		if (!len || strncmp(name, ref, len) != 0 || str_len(m->strings, *id) <= len ||
		    name[len] != '.')
			continue;
		if (ret->nclose < COUNT_OF(ret->close))
			ret->close[ret->nclose] = name;
		ret->nclose++;
	}
	ret->best = ret->close[0];
	return ret->nclose;
}

struct name_error place_resolve_why(const struct model *m, const char *ref, size_t len,
                                    struct arena *arena)
{
	place_id unused, candidates[MAX_LISTED];
	size_t n = 0;
	struct strbuf sb = {0}, examples = {0};

	if (place_resolve(m, ref, len, &unused, candidates, MAX_LISTED, &n) == RESOLVE_AMBIGUOUS) {
		sb_add_quoted(&sb, ref, len);
		add_candidates(&sb, m, candidates, n);
	} else {
		struct did_you_mean s = suggest_places(m, ref, len, arena);

		sb_add(&sb, "no domain is named ");
		sb_add_quoted(&sb, ref, len);
		struct did_you_mean whole = {0};

		sb_add_suggestion(&sb, suggest_whole_names(m, ref, len, &whole) ? &whole : &s);
		if (!s.nclose && !whole.nclose)
			add_examples(&examples, m);
	}
	struct name_error error = {.headline = sb_to_arena(&sb, arena)};

	error.message = error.headline;
	if (examples.len) {
		error.examples = sb_to_arena(&examples, arena);
		error.message =
			arena_printf(arena, "%s" BEFORE_EXAMPLE_NAMES "%s", error.headline, error.examples);
	}
	return error;
}
