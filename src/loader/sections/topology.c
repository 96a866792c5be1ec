/*
 * topology - reads the sections `levels` and `topology`, and imported topologies
 *
 * `levels` can come after `topology`. So while the topology is read, domains can have any depth
 * that the format allows. seal_domains() checks the depth later.
 */

#include <string.h>

#include "base/messages.h"
#include "base/prose.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "import/inventory/inventory.h"
#include "loader/expansions_p.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/sections/attributes_p.h"
#include "loader/sections/from_p.h"
#include "loader/sections/sections_p.h"
#include "loader/sections/shared_domains_p.h"
#include "loader/sections/short_branches_p.h"
#include "loader/values_p.h"
#include "model/guessed_levels.h"
#include "model/level_names.h"

_Static_assert(MAX_LEVELS + 10 <= MAX_YAML_DEPTH, "a topology with all levels can be read");

/* ---- levels ---- */

void default_levels(struct loader *l)
{
	const struct imported_levels *imported = &l->imported_levels;
	const char *const *from = imported->n        ? imported->names :
	                          l->default_levels ? l->default_levels : usual_levels;
	uint32_t n = imported->n ? imported->n : USUAL_LEVELS;

	l->builder.model->default_levels = !imported->n;
	const char **names = arena_alloc(&l->builder.model->arena, n * sizeof(*names));
	for (uint32_t i = 0; i < n; i++)
		names[i] = arena_strdup(&l->builder.model->arena, from[i]);
	builder_levels(&l->builder, names, n);
}

static bool same_names(const char *const *a, const char *const *b, uint32_t n)
{
	uint32_t i = 0;

	while (i < n && !strcmp(a[i], b[i]))
		i++;
	return i == n;
}

/* Returns whether two lists have the same kinds of levels, as "az, rack" and "zone, rack" do. */
static bool same_kinds(const char *const *a, const char *const *b, uint32_t n)
{
	for (uint32_t i = 0; i < n; i++)
		for (uint32_t k = 0; k < n; k++)
			if (i == k ? strcmp(level_usual_name(a[i]), level_usual_name(b[k])) != 0 :
			             !strcmp(a[i], b[k]))
				return false;
	return true;
}

/* The last level can have another name in the file: an export calls it "broker", for example. */
static bool same_levels(const struct imported_levels *imported, const char *const *names,
                        uint32_t n)
{
	return imported->n == n && same_kinds(imported->names, names, n - 1);
}

static void report_imported_levels(struct loader *l, const char *const *names, uint32_t n,
                                   struct src_pos pos)
{
	const struct imported_levels *imported = &l->imported_levels;
	CLEANUP(sb_release) struct strbuf own = {0}, other = {0};

	sb_add_list(&own, imported->names, imported->n, "and");
	sb_add_list(&other, names, n, "and");
	struct diag *d = error_at(l, DISAGREEING_FILES, imported->pos, MSG_EXPORT_LEVELS_DIFFER,
	                          shown(l, sb_text(&own)), shown(l, sb_text(&other)));
	if (pos.line)
		load_error_also(d, pos, "these");
	add_hint(l, d, "remove 'levels' to use the levels from the exports, or map their labels in "
	         "'from': 'levels: {rack: LABEL}'");
}

/* Ends this load. The next one knows the levels while it imports, wherever the file has them. */
static void ask_for_own_levels(struct loader *l)
{
	const struct model *m = l->builder.model;
	struct own_levels *own = l->own_levels;

	ARRAY_EACH(name, m->levels, m->nlevels)
		own->names[own->n++] = arena_strdup(&own->arena, *name);
	events_stop(l->events);
}

void check_imported_levels(struct loader *l)
{
	if (l->indented_levels.line && !l->levels_pos.line) {
		struct diag *d = load_error(&l->errors, WRONG_TYPE, l->indented_levels,
		                            MSG_LEVELS_INDENTED);

		load_error_hint(&l->errors, d, "start it in the first column, above 'topology'");
	}
	const struct model *m = l->builder.model;
	const bool differ = l->imported_levels.n &&
	                    !same_levels(&l->imported_levels, m->levels, m->nlevels);
	/* only the file's last level may say which column of a table has the machines */
	const bool may_need_levels = l->lacks_imported_topology && l->levels_pos.line;

	if (differ)
		report_imported_levels(l, m->levels, m->nlevels, l->levels_pos);
	if ((differ || may_need_levels) && !l->own_levels->n)
		ask_for_own_levels(l);
}

struct levels {
	const char *names[MAX_LEVELS];
	struct src_pos places[MAX_LEVELS];
	uint32_t n;
};

static void add_level(struct loader *l, struct levels *levels)
{
	struct scalar name = take_text(l, "the name of a level");
	size_t len = name.text ? strlen(name.text) : 0;

	if (!name.text)
		return;
	const char *why = !strcmp(name.text, "shared") || !strcmp(name.text, "root") ? "is reserved" :
	                  strpbrk(name.text, " \t\n") ? "contains a blank" :
	                                                text_name_fault(name.text, len);
	if (why) {
		struct diag *d = error_at(l, BAD_LEVELS, name.pos, MSG_BAD_LEVEL_NAME,
		                          load_shown_name(&l->errors, name.text, len), why);
		const char *listed = names_with_commas(l, name.text);
		if (listed)
			add_hint(l, d, "are commas missing? Write [%s]", listed);
		l->errors.incomplete = true;
		return;
	}
	for (uint32_t i = 0; i < levels->n; i++)
		if (!strcmp(levels->names[i], name.text)) {
			report_duplicate(l, DUPLICATE_NAME, name.text, len, name.pos, levels->places[i]);
			return;
		}
	if (levels->n == MAX_LEVELS) {
		error_at(l, BAD_LEVELS, name.pos, MSG_TOO_MANY_LEVELS, MAX_LEVELS);
		events_stop(l->events);
		return;
	}
	levels->places[levels->n] = name.pos;
	levels->names[levels->n++] = arena_strndup(&l->builder.model->arena, name.text, len);
}

void read_levels(struct loader *l, void *target, const struct field *field)
{
	struct levels levels = {0};
	const size_t errors_before = l->errors.count;
	struct src_pos pos = current_event(l)->pos;

	(void)target, (void)field;
	if (!list_begin(l, "a list of levels, the widest first", SHAPE_OF_NAMES))
		return;
	while (list_more(l))
		add_level(l, &levels);
	if (!levels.n && !l->errors.incomplete)
		error_at(l, BAD_LEVELS, pos, MSG_NO_LEVELS);
	if (!levels.n)
		return;
	if (l->levels_pos.line) {
		const struct model *m = l->builder.model;

		if (levels.n != m->nlevels || !same_names(levels.names, m->levels, levels.n))
			load_error_also(error_at(l, DISAGREEING_FILES, pos, MSG_INCLUDED_LEVELS_DIFFER),
			                l->levels_pos, "the levels of the other file");
		return;
	}
	l->levels_pos = pos;
	l->errors.has_all_levels = l->errors.count == errors_before;
	const char **names =
		arena_copy(&l->builder.model->arena, levels.names, levels.n * sizeof(*names));
	builder_levels(&l->builder, names, levels.n);
}

/* ---- topology ---- */

static void read_children(struct loader *l, unsigned level);

static bool check_topology_bounds(struct loader *l, unsigned level, uint64_t more,
                                  struct src_pos pos)
{
	if (level > MAX_LEVELS) {
		error_at(l, BELOW_LEVELS, pos, MSG_TOPOLOGY_TOO_DEEP, MAX_LEVELS);
	} else if (l->builder.domains.len - 1 + more > MAX_DOMAINS) {
		error_at(l, TOO_MANY_DOMAINS, pos, MSG_TOO_MANY_DOMAINS, MAX_DOMAINS);
		events_stop(l->events);
	} else {
		return true;
	}
	return false;
}

static void report_duplicate_domain(struct loader *l, const char *name, size_t len,
                                    struct src_pos again, struct src_pos first)
{
	report_duplicate(l, DUPLICATE_NAME, name, len, again, first);
	struct diag *d = again.file == first.file ? NULL : load_error_at(&l->errors, again);

	if (d)
		add_hint(l, d, "move all of '%s' into one file, and include that file in the others",
		         load_shown_name(&l->errors, name, len));
}

/*
 * Adds a domain to the current one and makes it the current one. If that isn't possible, returns
 * false and reports an error, except for a merged duplicate.
 */
static bool open_domain(struct loader *l, const char *name, size_t len, struct src_pos pos,
                        unsigned level, bool merging)
{
	if (!check_topology_bounds(l, level, 1, pos) || !check_name(l, "domain", name, len, pos))
		return false;
	str_id id = str_intern(l->builder.model->strings, name, len);
	/* the child of the current domain with this name, or NO_DOMAIN */
	uint32_t i = table_first(&l->siblings, hash_pair(l->builder.open, id));
	domain_id first = i == TABLE_END ? NO_DOMAIN : table_value(&l->siblings, i);
	if (first != NO_DOMAIN) {
		if (!merging || l->builder.domains.at[first].pos.file != pos.file)
			report_duplicate_domain(l, name, len, pos, l->builder.domains.at[first].pos);
		return false;
	}
	if (!l->first_at_level[level].line)
		l->first_at_level[level] = pos;
	table_add(&l->siblings, hash_pair(l->builder.open, id), (uint32_t)l->builder.domains.len);
	builder_open_domain(&l->builder, id, pos);
	return true;
}

/*
 * Reads a range of names: a key, each of whose domains gets the same children, or an item of a list
 * (`leaf`), which has none.
 */
static void read_range_of_domains(struct loader *l, unsigned level, bool merging, bool leaf)
{
	const struct node_event *ev = current_event(l);
	const char *text = arena_strndup(&l->arena, ev->text, ev->len);
	struct src_pos pos = ev->pos;
	struct range range;
	bool fits = parse_range_name(l, &range, text, ev->len, pos) &&
	            check_topology_bounds(l, level, range.count, pos);

	events_next(l->events);
	struct tape_range children = leaf ? (struct tape_range){0} : events_store(l->events);
	if (!fits ||
	    !events_repeat(l->events, range.count - 1, with_name(children.amount, range.len), pos))
		return;
	for (uint64_t i = 0; i < range.count && !is_at(l, EVENT_STOP); i++) {
		range_name(&range, i, &l->name);
		if (!open_domain(l, sb_text(&l->name), l->name.len, pos, level, merging))
			continue;
		l->builder.domains.at[l->builder.open].is_list_item = leaf;
		if (!leaf) {
			events_replay(l->events, children);
			read_children(l, level + 1);
		}
		builder_close_domain(&l->builder);
	}
}

/* ---- imported topologies ---- */

static void import_levels(struct loader *l, const struct inventory *inv, struct src_pos pos)
{
	struct imported_levels levels = {.pos = pos};

	for (size_t i = 0; i < inv->levels.len; i++)
		levels.names[levels.n++] = arena_strdup(&l->builder.model->arena, inv->levels.at[i].name);
	if (l->imported_levels.n && !same_levels(&l->imported_levels, levels.names, levels.n))
		report_imported_levels(l, levels.names, levels.n, pos);
	l->imported_levels = levels;
}

/*
 * Adds the imported domains in pre-order. `imported` gets the number of each domain, or NO_DOMAIN
 * for invalid domains and everything inside them.
 */
static void import_domains(struct loader *l, const struct inventory *inv, struct src_pos pos,
                         domain_id *imported)
{
	unsigned open = 0;

	for (size_t i = 0; i < inv->domains.len && !is_at(l, EVENT_STOP); i++) {
		const struct found_domain *d = &inv->domains.at[i];
		imported[i] = NO_DOMAIN;
		for (; open >= d->depth; open--)
			builder_close_domain(&l->builder);
		size_t len = strlen(d->name);
		const char *name = text_composed(d->name, &len, &l->name);
		if (d->depth > open + 1 || !open_domain(l, name, len, pos, d->depth, false))
			continue;
		open++;
		imported[i] = l->builder.open;
		if (d->down)
			vec_push(&l->found_down, l->builder.open);
		/* remember how full the disks of an imported domain are, for read_domains() */
		struct domain_attributes found = {l->builder.open, attributes_unset};
		found.attributes.capacity = d->capacity;
		found.attributes.used = d->used;
		if (d->capacity >= 0 || d->used >= 0)
			vec_push(&l->found_disks, found);
	}
	for (; open; open--)
		builder_close_domain(&l->builder);
}

/* Adds imported shared domains. `imported` maps imported domains to those of the model. */
static void import_shared(struct loader *l, const struct inventory *inv, struct src_pos pos,
                        const domain_id *imported)
{
	struct model *m = l->builder.model;

	VEC_EACH(found, &inv->shared) {
		struct shared s = {
			.name = str_intern(m->strings, found->name, strlen(found->name)),
			.kind = found->kind ? str_intern(m->strings, found->kind, strlen(found->kind)) : 0,
			.members = arena_alloc(&m->arena, found->members.len * sizeof(*s.members)),
			.attributes = attributes_unset,
			.pos = pos,
		};
		for (size_t k = 0; k < found->members.len; k++)
			if (imported[found->members.at[k]] != NO_DOMAIN)
				s.members[s.nmembers++] = imported[found->members.at[k]];
		vec_push(&l->shared, (struct shared_draft){.shared = s});
	}
}

/* Reads the key `from` of the topology. */
static void import_topology(struct loader *l)
{
	struct src_pos pos = current_event(l)->pos;

	events_next(l->events);
	struct imported_export *imported = import_exports(l, true, pos);

	if (imported) {
		const struct inventory *inv = import_inventory(imported);
		CLEANUP(free_pointer) domain_id *ids = xcalloc(inv->domains.len + 1, sizeof(*ids));
		import_levels(l, inv, pos);
		import_domains(l, inv, pos, ids);
		import_shared(l, inv, pos, ids);
		import_topology_unknowns(l, imported, ids);
	} else {
		l->errors.incomplete = true;
		l->lacks_imported_topology = true;
	}
	import_release(imported);
}

/* ---- domains in the file ---- */

/* Reads a key and its value, or an item of a list (`leaf`), which has no children. */
static void read_domain(struct loader *l, unsigned level, bool merging, bool leaf)
{
	const struct node_event *ev = current_event(l);

	if (level == 1 && !leaf && !strcmp(ev->text, "from")) {
		import_topology(l);
		return;
	}
	if (level == 1 && !leaf && !strcmp(ev->text, "levels"))
		l->indented_levels = ev->pos;
	if (memchr(ev->text, '(', ev->len)) {
		read_range_of_domains(l, level, merging, leaf);
		return;
	}
	check_other_range(l, ev->text, ev->len, ev->pos);
	bool open = open_domain(l, ev->text, ev->len, ev->pos, level, merging);
	events_next(l->events);
	if (open)
		l->builder.domains.at[l->builder.open].is_list_item = leaf;
	if (open && !leaf)
		read_children(l, level + 1);
	else if (!leaf)
		events_skip(l->events);
	if (open)
		builder_close_domain(&l->builder);
}

/* Returns whether the current domain is meant as a field, as in "name: us" or "racks: 3". */
static bool is_meant_as_field(const struct builder *b)
{
	const char *key = str_text(b->model->strings, b->domains.at[b->open].name);

	return level_usual_name(key) != key ||
	       HAS_PART(key, "^name", "^type", "^kind", "^level", "^label", "^parent", "^provider");
}

/* For the error at `pos`. The usual hint, to write a list, would turn a field into a domain. */
static void explain_nesting(struct loader *l, struct src_pos pos)
{
	struct diag *d = load_error_at(&l->errors, pos);

	if (d)
		add_hint(l, d, "write each name as a key, without fields such as 'name:' or headings such "
		         "as 'racks:'");
	mark_wrong_shape(l, pos, PART_TOPOLOGY);
}

/* For the error at `pos`, if the current domain is meant as an attribute, as in "mtbf: 1y". */
static void explain_inline_attribute(struct loader *l, struct src_pos pos)
{
	const struct builder *b = &l->builder;
	const struct domain *open = &b->domains.at[b->open];
	const char *key = str_text(b->model->strings, open->name);
	struct diag *d = load_error_at(&l->errors, pos);

	if (!d || !is_attribute_key(key))
		return;
	const char *owner = str_text(b->model->strings, b->domains.at[open->parent].name);

	add_hint(l, d, "move it out of the topology: 'domains: {%s: {%s: ...}}'",
	         open->parent == ROOT ? "root" : shown(l, owner), key);
}

static void read_children(struct loader *l, unsigned level)
{
	struct src_pos pos = current_event(l)->pos;
	struct mapping map;

	if (is_at(l, EVENT_LIST)) {
		for (events_next(l->events); list_more(l);) {
			if (is_at(l, EVENT_SCALAR)) {
				read_domain(l, level, false, true);
				continue;
			}
			pos = current_event(l)->pos;
			report_wrong_type(l, "the name of a domain without children", SHAPE_TEXT);
			explain_nesting(l, pos);
			l->errors.incomplete = true;
		}
	} else if (mapping_begin(l, &map, "the domains inside: a mapping, or a list of names", SHAPE_LIST | SHAPE_OF_NAMES)) {
		while (mapping_next(l, &map))
			read_domain(l, level, map.merging, false);
	} else {
		if (is_meant_as_field(&l->builder))
			explain_nesting(l, pos);
		else
			explain_inline_attribute(l, pos);
		l->errors.incomplete = true;
	}
}

void read_topology(struct loader *l, void *target, const struct field *field)
{
	struct model *m = l->builder.model;
	uint32_t known = m->nlevels;

	(void)target, (void)field;
	m->nlevels = MAX_LEVELS;
	read_children(l, 1);
	m->nlevels = known;
}

/* ---- sealing ---- */

/*
 * Adds empty names for levels that the topology uses but the file doesn't define, so that loading
 * can continue and find more errors.
 */
static void invent_levels(struct loader *l, uint32_t used)
{
	struct model *m = l->builder.model;
	const char **names = arena_alloc(&m->arena, used * sizeof(*names));

	for (uint32_t i = 0; i < used; i++)
		names[i] = i < m->nlevels ? m->levels[i] : "";
	builder_levels(&l->builder, names, used);
}

/* Returns whether the first domain below the last level has the name of one on a level. */
static bool repeats_upper_name(const struct builder *b)
{
	const uint32_t last = b->model->nlevels;
	const struct domain *deep = b->domains.at, *end = deep + b->domains.len;

	while (deep < end && deep->level <= last)
		deep++;
	if (deep == end)
		return false;
	VEC_EACH(d, &b->domains)
		if (d->level && d->level <= last && d->name == deep->name)
			return true;
	return false;
}

#define MAX_NAMED_HEADINGS 8

/* Reports that the topology is too deep because of its headings. Returns false if it has none. */
static bool report_headings(struct loader *l)
{
	const struct builder *b = &l->builder;
	const struct model *m = b->model;
	CLEANUP(vec_release) word_list headings = {0};
	struct src_pos first = {0};

	for (size_t i = 1; i + 1 < b->domains.len && headings.len < MAX_NAMED_HEADINGS; i++) {
		const char *name = str_text(m->strings, b->domains.at[i].name);
		const bool is_heading = level_is_heading(m, name) || level_named(m, name, strlen(name));

		if (!is_heading || b->domains.at[i + 1].parent != i)
			continue;
		if (!headings.len)
			first = b->domains.at[i].pos;
		word_list_add_once(&headings, arena_printf(&l->arena, "'%s'", shown(l, name)));
	}
	if (!headings.len)
		return false;
	l->errors.incomplete = false; /* no other error can be their cause */
	struct diag *d = error_at(l, BELOW_LEVELS, first,
	                          "the topology is too deep, because headings count as domains");

	add_hint(l, d, "remove %s, and keep the domains inside",
	         TEXT(&l->arena, sb_add_list, headings.at, headings.len, "and"));
	mark_wrong_shape(l, first, PART_TOPOLOGY);
	l->errors.incomplete = true; /* paths are written without the headings */
	return true;
}

static void check_depth(struct loader *l)
{
	const struct model *m = l->builder.model;
	uint32_t used = 0;

	while (used < MAX_LEVELS && l->first_at_level[used + 1].line)
		used++;
	if (used <= m->nlevels)
		return;
	/* check_imported_levels() has reported the first */
	if (used == l->imported_levels.n || report_headings(l)) {
		invent_levels(l, used);
		return;
	}
	const char *listed = m->nlevels == 1 ? names_with_commas(l, m->levels[0]) : NULL;
	struct src_pos pos = listed ? l->levels_pos : l->first_at_level[m->nlevels + 1];
	struct diag *d = error_at(l, BELOW_LEVELS, pos, MSG_BELOW_LAST_LEVEL,
	                          shown(l, level_label(m, m->nlevels)));
	if (listed)
		add_hint(l, d, "separate the levels with ',': [%s]", listed);
	else if (repeats_upper_name(&l->builder))
		add_hint(l, d, "to group domains in a second way, such as by power feed, use " SHARED_EXAMPLE);
	else
		add_hint(l, d, "name all %u levels of the topology in 'levels', the widest first", used);
	l->errors.incomplete |= listed != NULL;
	l->errors.has_all_levels = false;
	invent_levels(l, used);
}

void seal_domains(struct loader *l)
{
	struct model *m = l->builder.model;

	check_depth(l);
	pad_short_branches(l);
	add_varied_domains(l);
	m->nshared = (uint32_t)l->shared.len;
	m->shared = arena_alloc(&m->arena, m->nshared * sizeof(*m->shared));
	for (uint32_t i = 0; i < m->nshared; i++)
		m->shared[i] = l->shared.at[i].shared;
	model_seal_domains(&l->builder);
	if (!is_at(l, EVENT_STOP) && !check_size_of_members(l))
		events_stop(l->events);
	for (uint32_t i = 0; i < m->nshared && !is_at(l, EVENT_STOP); i++) {
		check_shared_name(l, &m->shared[i]);
		if (!m->shared[i].nmembers) /* imported shared domains already have their members */
			read_stored_members(l, &m->shared[i], &l->shared.at[i]);
	}
	if (m->nshared && !is_at(l, EVENT_STOP))
		pair_shared_domains(l);
}
