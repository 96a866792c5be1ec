/* references - resolves the names of domains, levels and services */

#include <string.h>

#include "base/messages.h"
#include "base/prose.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"
#include "loader/references_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "model/names.h"

/* ---- domains ---- */

/* A resolved reference. A million shards refer to the same few domains. */
struct cached_ref {
	place_id place;
	uint8_t len; /* 0 if the slot is free */
	char text[27];
};

#define MAX_CACHED_REFS ((size_t)1 << 18)

/* Returns the slot of a reference, or NULL if it is too long to be cached. */
static struct cached_ref *cached_ref(struct loader *l, const char *text, size_t len)
{
	if (len > sizeof(l->refs->text))
		return NULL;
	if (!l->refs) {
		size_t wanted = (size_t)l->builder.model->ndomains * 4;

		for (l->nrefs = 64; l->nrefs < wanted && l->nrefs < MAX_CACHED_REFS;)
			l->nrefs *= 2;
		l->refs = xcalloc(l->nrefs, sizeof(*l->refs));
	}
	return &l->refs[hash_bytes(text, len) & (l->nrefs - 1)];
}

struct diag *report_place(struct loader *l, const struct model *m, enum load_code code,
                          const char *text, size_t len, struct src_pos pos)
{
	const struct name_error error = place_resolve_why(m, text, len, &l->arena);
	struct diag *d = error_at(l, code, pos, "%s", error.headline);
	const char *name = arena_strndup(&l->arena, text, len);
	const char *listed = code == UNKNOWN_DOMAIN ? names_with_commas(l, name) : NULL;
	const char *range = code == UNKNOWN_DOMAIN ? with_own_ranges(l, text, len) : NULL;

	if (d && code == UNKNOWN_DOMAIN)
		d->missing_name = arena_strdup(&l->errors.diags->arena, name);
	if (range)
		add_hint(l, d, "for a range, write %s", range);
	else if (listed)
		add_hint(l, d, "are commas missing? Write %s", listed);
	else if (error.examples)
		add_hint(l, d, "add it to the topology, which has %s", error.examples);
	return d;
}

/*
 * Reports a domain whose name contains several names, such as "a b" in a list without commas.
 * Returns false if there is none.
 */
static bool report_missing_commas(struct loader *l, const char *text, size_t len)
{
	const struct model *m = l->builder.model;
	const char *name = arena_strndup(&l->arena, text, len);

	for (domain_id d = 1; d < m->ndomains; d++) {
		const char *all = str_text(m->strings, m->domains[d].name);

		if (is_listed_name(all, name)) {
			struct diag *found = error_at(l, UNKNOWN_DOMAIN, m->domains[d].pos,
			                              "'%s' is the name of one domain", shown(l, all));
			add_hint(l, found, "are commas missing? Write [%s]", names_with_commas(l, all));
			return true;
		}
	}
	return false;
}

/*
 * Reports a name that exactly two domains have, at the second domain, because that name is probably
 * a mistake. With more than two, the names are intended and the reference is too short; then it
 * returns false.
 */
static bool report_ambiguous_pair(struct loader *l, const char *text, size_t len,
                                  struct src_pos pos)
{
	const struct model *m = l->builder.model;
	place_id pair[2], unused;
	size_t n = 0;
	CLEANUP(sb_release) struct strbuf path = {0};

	place_resolve(m, text, len, &unused, pair, 2, &n);
	if (n != 2 || pair[0] >= m->ndomains || pair[1] >= m->ndomains)
		return false;
	struct diag *d = report_place(l, m, AMBIGUOUS_DOMAIN, text, len, m->domains[pair[1]].pos);
	load_error_also(d, pos, "used here");
	l->ambiguous_name = arena_strdup(&l->arena, place_name(m, pair[0]));
	sb_add_short(&path, m, pair[0]);
	add_hint(l, d, "rename it, or use a longer path, such as '%s'", shown(l, sb_text(&path)));
	return true;
}

/*
 * Returns whether an unknown name is similar to the reported ambiguous name. Then that mistake is
 * probably the cause.
 */
static bool is_like_ambiguous_name(struct loader *l, const char *text, size_t len)
{
	struct did_you_mean s = did_you_mean_begin(arena_strndup(&l->arena, text, len));

	if (l->ambiguous_name)
		did_you_mean_offer(&s, l->ambiguous_name);
	return s.best != NULL;
}

static void report_unresolved(struct loader *l, enum resolve_result result, const char *text,
                              size_t len, struct src_pos pos)
{
	enum load_code code = result == RESOLVE_AMBIGUOUS ? AMBIGUOUS_DOMAIN : UNKNOWN_DOMAIN;
	const struct model *m = l->builder.model;

	if (!load_may_suggest(&l->errors, m->ndomains)) {
		error_at(l, code, pos, MSG_SEVERAL_MATCHES, load_shown_name(&l->errors, text, len),
		         result == RESOLVE_AMBIGUOUS ? "several domains" : "no domain");
		return;
	}
	if (result == RESOLVE_UNKNOWN && is_like_ambiguous_name(l, text, len)) {
		l->errors.count++;
		return;
	}
	if (result == RESOLVE_UNKNOWN ? report_missing_commas(l, text, len) :
	                                report_ambiguous_pair(l, text, len, pos))
		return;
	struct diag *d = report_place(l, m, code, text, len, pos);
	if (m->ndomains == 1) {
		add_hint(
			l, d,
			"the file has no 'topology': add it at the top level, or use a root file with 'include'");
		mark_wrong_shape(l, pos, PART_TOP);
		l->errors.incomplete = true;
	}
}

place_id find_place(struct loader *l, const char *text, size_t len, struct src_pos pos)
{
	struct cached_ref *cached = cached_ref(l, text, len);
	place_id found;

	if (cached && cached->len == len && !memcmp(cached->text, text, len))
		return cached->place;
	enum resolve_result result = place_resolve(l->builder.model, text, len, &found, NULL, 0, NULL);
	if (result != RESOLVE_OK) {
		report_unresolved(l, result, text, len, pos);
		return NO_PLACE;
	}
	if (cached) {
		cached->place = found;
		cached->len = (uint8_t)len;
		memcpy(cached->text, text, len);
	}
	return found;
}

/*
 * Returns a topology domain other than the root. Otherwise reports an error and returns NO_DOMAIN.
 */
static domain_id find_domain(struct loader *l, const char *text, size_t len, struct src_pos pos)
{
	place_id found = find_place(l, text, len, pos);

	if (found == NO_PLACE || (found != ROOT && found < l->builder.model->ndomains))
		return found;
	error_at(l, NOT_A_TREE_DOMAIN, pos, MSG_NOT_TOPOLOGY_DOMAIN,
	         load_shown_name(&l->errors, text, len),
	         found == ROOT ? "the root" : "a shared domain");
	return NO_DOMAIN;
}

static void take_range(struct loader *l, domain_list *domains)
{
	struct src_pos pos = current_event(l)->pos;
	struct range range;

	if (!parse_range_name(l, &range, current_event(l)->text, current_event(l)->len, pos) ||
	    !events_repeat(l->events, range.count - 1, (struct expanded_size){1, range.len}, pos))
		return;
	for (uint64_t i = 0; i < range.count; i++) {
		range_name(&range, i, &l->name);
		domain_id d = find_domain(l, sb_text(&l->name), l->name.len, pos);
		if (d == NO_DOMAIN)
			return;
		vec_push(domains, d);
	}
}

void take_domains(struct loader *l, domain_list *domains)
{
	const struct node_event *ev = current_event(l);

	if (ev->kind != EVENT_SCALAR || is_empty_value(l)) {
		report_wrong_type(l, "the name of a domain", SHAPE_TEXT);
		return;
	}
	if (memchr(ev->text, '(', ev->len)) {
		take_range(l, domains);
	} else {
		domain_id d = find_domain(l, ev->text, ev->len, ev->pos);
		if (d != NO_DOMAIN)
			vec_push(domains, d);
	}
	events_next(l->events);
}

/* ---- levels ---- */

uint32_t count_named_levels(const struct model *m)
{
	uint32_t n = 0;

	while (n < m->nlevels && *m->levels[n])
		n++;
	return n;
}

/* Returns 0 if no topology domain has this name. */
static unsigned level_of_domain_named(const struct loader *l, const char *text, size_t len)
{
	const struct model *m = l->builder.model;
	place_id place;

	if (!l->sealed || place_resolve(m, text, len, &place, NULL, 0, NULL) != RESOLVE_OK ||
	    place >= m->ndomains || m->domains[place].level > count_named_levels(m))
		return 0;
	return m->domains[place].level;
}

static bool is_kind_of_shared_domain(const struct model *m, const char *text, size_t len)
{
	const str_id kind = str_find(m->strings, text, len);

	ARRAY_EACH(shared, m->shared, m->nshared)
		if (kind && shared->kind == kind)
			return true;
	return false;
}

uint8_t find_level(struct loader *l, const char *text, size_t len, struct src_pos pos)
{
	const struct model *m = l->builder.model;
	unsigned level = level_named(m, text, len);

	if (level)
		return (uint8_t)level;
	if (len == 6 && !memcmp(text, "shared", 6))
		return LEVEL_SHARED;
	/* an import renames columns such as "site" and "host", and the file can't know to what */
	if (l->imported_levels.n && !l->levels_pos.line && level_meant(m, text, len))
		return (uint8_t)level_meant(m, text, len);
	CLEANUP(sb_release) struct strbuf all = {0};
	const char *name = load_shown_name(&l->errors, text, len);
	struct did_you_mean s = did_you_mean_begin(name);
	for (uint32_t i = 0; i < m->nlevels; i++)
		did_you_mean_offer(&s, m->levels[i]);
	sb_add_list(&all, m->levels, count_named_levels(m), "and");
	struct diag *d = error_at(l, UNKNOWN_LEVEL, pos, MSG_UNKNOWN_LEVEL, name);
	if (m->default_levels)
		add_note(l, d, arena_printf(&l->arena, "without 'levels', they are %s", sb_text(&all)));
	const unsigned of_domain = level_of_domain_named(l, text, len);
	const unsigned meant = of_domain ? of_domain : level_meant(m, text, len);

	if (of_domain)
		add_note(l, d, "it is a domain; a requirement is about every domain of a level");
	if (meant)
		add_hint(l, d, "did you mean '%s'?", level_label(m, meant));
	else if (is_kind_of_shared_domain(m, text, len))
		add_hint(l, d, "write 'shared', which stands for each shared domain of any kind");
	else if (s.best)
		load_error_suggest(&l->errors, d, &s);
	else if (m->default_levels)
		add_hint(l, d, "name your own levels in 'levels', the widest first");
	else
		add_hint(l, d, "the levels are %s", sb_text(&all));
	return 0;
}

uint32_t find_loaded_service(const struct loader *l, const char *name)
{
	uint64_t key = hash_bytes(name, strlen(name));

	TABLE_EACH(i, &l->service_index, key) {
		uint32_t s = table_value(&l->service_index, i);
		if (!strcmp(str_text(l->builder.model->strings, l->services.at[s].name), name))
			return s;
	}
	return NO_SERVICE;
}
