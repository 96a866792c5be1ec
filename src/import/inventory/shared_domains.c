/*
 * shared_domains - shared domains, such as power panels, whose failure takes down machines in
 * several locations.
 *
 * Exports link them to single machines. A file is shorter if it refers to the largest domains that
 * contain only such machines.
 */
#include <string.h>

#include "base/intern.h"
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"
#include "import/text/placeholders_p.h"

uint32_t inv_shared(struct reader *r, struct slice key, const char *kind, struct slice where)
{
	struct inventory *inv = r->inv;
	struct table *index = &inv->work->shared_index;
	uint64_t hash = slice_hash(key) ^ (uintptr_t)kind;

	TABLE_EACH(at, index, hash) {
		const struct found_shared *s = &inv->shared.at[table_value(index, at)];
		if (slice_is(key, s->key) && s->kind == kind)
			return table_value(index, at);
	}
	table_add(index, hash, (uint32_t)inv->shared.len);
	const char *text = inv_copy_text(r, key);
	vec_push(&inv->shared, (struct found_shared){
		.key = text, .name = text, .kind = kind, .pos = locate_text(&r->locator, where),
	});
	return (uint32_t)inv->shared.len - 1;
}

/*
 * Links a machine to a shared domain. Ignores a third feed, because two are enough to know that no
 * single one takes the machine down.
 */
static void add_shared_link(struct inventory *inv, uint32_t machine, struct shared_link tie)
{
	struct found_machine *m = &inv->machines.at[machine];
	size_t feeds = 0;

	for (uint32_t t = m->shared_links; t != NOTHING; t = inv->work->shared_links.at[t].next) {
		feeds += inv->work->shared_links.at[t].feeds;
		if (inv->work->shared_links.at[t].shared == tie.shared || (tie.feeds && feeds == 2))
			return;
	}
	tie.next = m->shared_links;
	vec_push(&inv->work->shared_links, tie);
	m->shared_links = (uint32_t)inv->work->shared_links.len - 1;
}

void inv_link_shared(struct reader *r, uint32_t machine, uint32_t shared, bool feeds)
{
	add_shared_link(r->inv, machine, (struct shared_link){.shared = shared, .feeds = feeds});
}

void copy_shared_links(struct inventory *inv, uint32_t machine, uint32_t host)
{
	for (uint32_t t = inv->machines.at[host].shared_links; t != NOTHING;
	     t = inv->work->shared_links.at[t].next)
		add_shared_link(inv, machine, inv->work->shared_links.at[t]);
}

/* ---- members ---- */

/* Adds a machine whose shared domain has a placeholder for its name. It can be in any other. */
static void suspect_shared_domain(struct inventory *inv, uint32_t machine, struct src_pos pos)
{
	static const struct unknown_form unnamed = {
		.id = "shared",
		.interpretation = INTERPRET_LOCATION,
		.is_about_shared = true,
		.code = NOTE_GUESSED,
		.text = MSG_SHARED_PLACEHOLDER,
		.fix = "replace the placeholder with its name, or remove it if there is none",
	};
	struct found_unknown *u = add_unknown(inv,
	                                      (struct found_unknown){.form = &unnamed, .pos = pos});

	vec_push(&u->machines, machine);
}

static void add_shared_member(struct inventory *inv, const struct shared_link *link,
                              uint32_t domain, bool has_other_feed)
{
	struct found_shared *s = &inv->shared.at[link->shared];

	if (is_placeholder(slice_of(s->name)))
		suspect_shared_domain(inv, inv->domains.at[domain].machine, s->pos);
	else if (!has_other_feed || !link->feeds)
		vec_push(&s->members, domain);
}

static void add_shared_members(struct inventory *inv)
{
	for (size_t d = 0; d < inv->domains.len; d++) {
		if (inv->domains.at[d].machine == NOTHING)
			continue;
		const struct found_machine *m = &inv->machines.at[inv->domains.at[d].machine];
		/* if it has more than one feed, none takes it down alone */
		size_t feeds = 0;
		for (uint32_t t = m->shared_links; t != NOTHING; t = inv->work->shared_links.at[t].next)
			feeds += inv->work->shared_links.at[t].feeds;
		bool twice = feeds > 1;
		if (twice)
			count_note_at(inv, m->pos, NOTE_SKIPPED, MSG_SEVERAL_POWER_PANELS);
		for (uint32_t t = m->shared_links; t != NOTHING; t = inv->work->shared_links.at[t].next)
			add_shared_member(inv, &inv->work->shared_links.at[t], (uint32_t)d, twice);
	}
}

struct machine_span {    /* the machines in a domain */
	uint32_t parent;      /* NOTHING at the top */
	uint32_t machines;    /* number of machines in it, or 1 for a machine */
	uint32_t first, last; /* domain indexes of the first and the last one */
};

static struct machine_span *measure_domains(const struct inventory *inv)
{
	struct machine_span *extents = xcalloc(inv->domains.len + 1, sizeof(*extents));
	uint32_t open[MAX_LEVELS + 2] = {NOTHING};

	for (uint32_t i = 0; i < inv->domains.len; i++) {
		const struct found_domain *domain = &inv->domains.at[i];
		open[domain->depth] = i;
		extents[i].parent = open[domain->depth - 1];
		for (uint32_t d = domain->machine == NOTHING ? NOTHING : i; d != NOTHING;
		     d = extents[d].parent) {
			if (!extents[d].machines++)
				extents[d].first = i;
			extents[d].last = i;
		}
	}
	return extents;
}

/* Replaces members by the domain that contains exactly them. The members are sorted. */
static void replace_by_whole_domains(const struct machine_span *extents, struct found_shared *s)
{
	size_t kept = 0, taken;

	for (size_t i = 0; i < s->members.len; i += taken) {
		uint32_t first = s->members.at[i], best = first;
		taken = 1;
		for (uint32_t d = extents[first].parent; d != NOTHING; d = extents[d].parent) {
			size_t n = extents[d].machines;
			if (extents[d].first != first || i + n > s->members.len ||
			    s->members.at[i + n - 1] != extents[d].last)
				break;
			best = n > taken ? d : best;
			taken = n;
		}
		s->members.at[kept++] = best;
	}
	s->members.len = kept;
}

/* ---- names ---- */

static void add_site_names(struct inventory *inv)
{
	CLEANUP(table_release) struct table names = {0};

	VEC_EACH(s, &inv->shared)
		table_count(&names, hash_text(0, s->name));
	VEC_EACH(s, &inv->shared)
		if (s->site && table_has_several(&names, hash_text(0, s->name)))
			s->name = arena_printf(&inv->arena, "%s %s", s->site, s->name);
}

/*
 * Makes names different from those of domains, because both are used in the same places. For
 * example, "A" becomes "power A".
 */
static void name_shared_domains(struct inventory *inv)
{
	struct strings *taken = strings_new();

	add_site_names(inv);
	VEC_EACH(d, &inv->domains)
		str_intern(taken, d->name, strlen(d->name));
	for (size_t i = 0; i < inv->shared.len; i++) {
		struct found_shared *s = &inv->shared.at[i];
		s->name = make_valid_name(inv, s->name, s->pos);
		const char *own = s->name, *kind = s->kind ? s->kind : "shared";
		if (str_find(taken, own, strlen(own)))
			s->name = arena_printf(&inv->arena, "%s %s", kind, own);
		for (size_t n = i + 1; str_find(taken, s->name, strlen(s->name)); n++)
			s->name = arena_printf(&inv->arena, "%s %s-%zu", kind, own, n);
		str_intern(taken, s->name, strlen(s->name));
	}
	strings_free(taken);
}

static int compare_shared_names(const void *a, const void *b)
{
	return natural_order(((const struct found_shared *)a)->name,
	                     ((const struct found_shared *)b)->name);
}

void resolve_shared_domains(struct inventory *inv)
{
	size_t kept = 0;

	if (!inv->shared.len)
		return;
	CLEANUP(free_pointer) struct machine_span *extents = measure_domains(inv);
	add_shared_members(inv);
	VEC_EACH(domain, &inv->shared) {
		struct found_shared s = *domain;
		replace_by_whole_domains(extents, &s);
		if (s.members.len)
			inv->shared.at[kept++] = s;
		else
			vec_free(&s.members);
	}
	inv->shared.len = kept;
	name_shared_domains(inv);
	vec_sort(&inv->shared, compare_shared_names);
}
