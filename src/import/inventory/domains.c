/*
 * domains - builds the tree of domains from the locations of machines, in natural order, with names
 * that are valid in a file.
 *
 * A machine without a value for a level is put into a domain 'unknown' there. Machines with the
 * same known levels share that domain, which is the pessimistic assumption. Only levels around all
 * others, such as the region of a cluster, are inferred: see can_infer().
 */
#include <string.h>

#include "base/amount.h"
#include "base/intern.h"
#include "base/messages.h"
#include "base/text.h"
#include "import/column_names_p.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"
#include "model/actions.h"
#include "model/names.h"

struct domain_placing {
	struct inventory *inv;
	size_t nlevels;            /* not counting the level of the machines themselves */
	const char **paths;        /* nlevels names for each machine; NULL if unknown */
	/* for each level, the name that all machines have there; NULL if they differ */
	const char **common_values;
	VEC(uint32_t) order;       /* indexes of machines */
	bool hosts_last;           /* hosts are the level directly above the machines */
	uint32_t open;             /* last domain added at the level above the machines */
};

/* ---- names ---- */

/* Returns whether a range such as "(1..3)" begins here. In a file, it would be expanded. */
static bool begins_range(const char *at)
{
	size_t first = strspn(at + 1, "0123456789");

	return *at == '(' && first && !strncmp(at + 1 + first, "..", 2);
}

bool is_valid_name(const char *name)
{
	const char *open = strchr(name, '(');

	while (open && !begins_range(open))
		open = strchr(open + 1, '(');
	return *name && !open && !text_name_fault(name, strlen(name));
}

const char *make_valid_name(struct inventory *inv, const char *name, struct src_pos pos)
{
	struct strbuf clean = {0};
	size_t len = strlen(name);
	int32_t cp;

	if (is_valid_name(name))
		return name;
	count_note_at(inv, pos, NOTE_GUESSED, MSG_NAMES_REPLACED);
	for (size_t at = 0, n; at < len; at += n) {
		n = utf8_next(name + at, len - at, &cp);
		char other = begins_range(name + at) ? '[' : name[at] == '/' ? ':' :
		             text_name_fault(name + at, n) ? '?' : '\0';
		if (other)
			sb_addc(&clean, other);
		else
			sb_addn(&clean, name + at, n);
	}
	sb_add(&clean, len ? "" : "?");
	return sb_to_arena(&clean, &inv->arena);
}

/* Returns the length of the domain suffix that all host names share, including its first dot. */
static size_t common_domain_suffix(const struct inventory *inv)
{
	const char *first = NULL;
	size_t len = 0, hosts = 0;

	VEC_EACH(m, &inv->machines) {
		const char *name = m->name;
		if (!(m->flags & FOUND_HOSTNAME) || (m->flags & FOUND_MERGED))
			continue;
		hosts++;
		if (!first) {
			first = name;
			len = strlen(name);
		}
		size_t here = strlen(name), same = 0;
		while (same < len && same < here &&
		       first[strlen(first) - 1 - same] == name[here - 1 - same])
			same++;
		len = same;
	}
	const char *end = first ? first + strlen(first) : NULL,
	           *dot = first ? strchr(end - len, '.') : NULL;
	bool address = first && !first[strspn(first, "0123456789.")];
	return hosts > 1 && dot && !address ? (size_t)(end - dot) : 0;
}

static void name_machines(struct inventory *inv)
{
	size_t suffix = common_domain_suffix(inv);

	VEC_EACH(m, &inv->machines) {
		size_t len = strlen(m->name);
		if ((m->flags & FOUND_HOSTNAME) && suffix && len > suffix)
			m->name = arena_strndup(&inv->arena, m->name, len - suffix);
		m->name = make_valid_name(inv, m->name, m->pos);
	}
}

/* ---- paths ---- */

static const char **location_path(const struct domain_placing *p, size_t machine)
{
	return p->paths + machine * p->nlevels;
}

/* Returns whether the first levels of both machines are equal, or unknown for both. */
static bool is_same_path(const struct domain_placing *p, uint32_t a, uint32_t b, size_t levels)
{
	const char **x = location_path(p, a), **y = location_path(p, b);
	size_t i = 0;

	while (i < levels && (x[i] == y[i] || (x[i] && y[i] && !strcmp(x[i], y[i]))))
		i++;
	return i == levels;
}

static void collect_paths(struct domain_placing *p)
{
	struct inventory *inv = p->inv;
	CLEANUP(free_pointer) bool *several = xcalloc(p->nlevels + 1, sizeof(*several));

	for (size_t i = 0; i < inv->machines.len; i++) {
		if (inv->machines.at[i].flags & FOUND_MERGED)
			continue;
		vec_push(&p->order, (uint32_t)i);
		for (uint32_t l = inv->machines.at[i].labels; l != NOTHING; l = inv->labels.at[l].next) {
			const struct found_label *label = &inv->labels.at[l];
			const char *value = make_valid_name(inv, label->value, label->pos);
			const char **common = &p->common_values[label->level];
			location_path(p, i)[label->level] = value;
			several[label->level] |= *common && strcmp(*common, value) != 0;
			*common = value;
		}
	}
	for (size_t i = 0; i < p->nlevels; i++)
		p->common_values[i] = several[i] ? NULL : p->common_values[i];
}

/* for names such as "r1": if more places have the name, it identifies none of them */
#define MAX_SAME_NAMES 64

/* Returns whether two machines can share a domain of a level. Rack r1 of another site differs. */
static bool can_share_domain(const struct domain_placing *p, uint32_t a, uint32_t b, size_t level)
{
	const char **x = location_path(p, a), **y = location_path(p, b);

	for (size_t i = 0; i < level; i++)
		if (x[i] && y[i] && strcmp(x[i], y[i]) != 0)
			return false;
	return !strcmp(x[level], y[level]);
}

/*
 * Returns the parent domain of other machines in the same domain. Returns NULL if there are none,
 * or their parents differ.
 */
static const char *parent_of_same_domain(const struct domain_placing *p, const struct table *index,
                                         size_t level, uint32_t machine)
{
	const char *value = location_path(p, machine)[level], *found = NULL;
	size_t places = 0;

	TABLE_EACH(at, index, hash_bytes(value, strlen(value))) {
		uint32_t other = table_value(index, at);
		if (++places == MAX_SAME_NAMES)
			return NULL;
		if (!can_share_domain(p, machine, other, level))
			continue;
		if (found && strcmp(found, location_path(p, other)[level - 1]) != 0)
			return NULL;
		found = location_path(p, other)[level - 1];
	}
	return found;
}

/* Adds a machine to the index, which has one for each domain with the same name. */
static void index_domain(const struct domain_placing *p, struct table *index, size_t level,
                         uint32_t machine)
{
	const char *value = location_path(p, machine)[level];
	uint64_t key = hash_bytes(value, strlen(value));
	size_t places = 0;

	TABLE_EACH(at, index, key)
		if (++places == MAX_SAME_NAMES || is_same_path(p, machine, table_value(index, at), level))
			return;
	table_add(index, key, machine);
}

/* Completes locations: a machine without a zone is in the zone of the others in its rack. */
static void complete_parents(struct domain_placing *p, size_t level)
{
	CLEANUP(table_release) struct table index = {0};
	bool missing = false;

	VEC_EACH(one, &p->order) {
		const char **path = location_path(p, *one);
		missing |= path[level] && !path[level - 1];
		if (path[level] && path[level - 1])
			index_domain(p, &index, level, *one);
	}
	for (size_t i = 0; missing && i < p->order.len; i++) {
		const char **path = location_path(p, p->order.at[i]);
		if (path[level] && !path[level - 1])
			path[level - 1] = parent_of_same_domain(p, &index, level, p->order.at[i]);
	}
}

/*
 * Returns whether an unknown level has the value that all other machines have there. This is so for
 * levels that are larger than zones, because a cluster rarely has all but one machine in a region.
 * A zone stays unknown, even if only one zone is known. A datacenter can be either. It counts as
 * larger if it is the outermost level, and nothing is known about the machine.
 */
static bool can_infer(const struct domain_placing *p, const char *const *path, size_t level)
{
	size_t rank = level_rank(p->inv->levels.at[level].name);

	if (!p->common_values[level] || level + 1 == p->nlevels)
		return false;
	for (size_t i = 0; i < level; i++)
		if (!p->common_values[i] || strcmp(path[i], p->common_values[i]) != 0)
			return false;
	if (rank < level_rank("az"))
		return true;
	for (size_t i = 0; i < p->nlevels; i++)
		if (path[i])
			return false;
	return !level && rank == level_rank("dc");
}

static void set_unknown_levels(struct domain_placing *p)
{
	VEC_EACH(machine, &p->order) {
		const char **path = location_path(p, *machine);
		for (size_t k = 0; k < p->nlevels; k++) {
			if (path[k])
				continue;
			p->inv->machines.at[*machine].flags |= FOUND_UNKNOWN_LEVEL;
			path[k] = can_infer(p, path, k) ? p->common_values[k] : "unknown";
		}
	}
}

/* ---- domains with the name of a domain around them ---- */

/* Appends the level to a name: "us-east-1-dc". */
static const char *name_with_level(struct inventory *inv, const char *name, const char *level)
{
	return arena_printf(&inv->arena, "%s-%s", name, level);
}

static bool is_name_in_path(const char *const *path, size_t level, const char *name)
{
	size_t i = 0;

	while (i < level && strcmp(path[i], name) != 0)
		i++;
	return i < level;
}

/*
 * Handles a machine with the name of a domain around it. If it has a port, that becomes part of its
 * name. Otherwise, a machine with the name of its host is that host.
 */
static void rename_machine_in_domain(struct domain_placing *p, uint32_t machine)
{
	struct found_machine *m = &p->inv->machines.at[machine];
	const char *const *path = (const char *const *)location_path(p, machine);

	if (!is_name_in_path(path, p->nlevels, m->name) || (m->flags & FOUND_IS_HOST))
		return;
	if (m->address && strcmp(m->address, m->name) != 0)
		m->name = make_valid_name(p->inv, m->address, m->pos);
	else if (p->hosts_last && !strcmp(path[p->nlevels - 1], m->name))
		m->flags |= FOUND_IS_HOST;
	else
		m->name = name_with_level(p->inv, m->name, p->inv->levels.at[p->nlevels].name);
}

/* Renames domains and machines so that none has the name of a domain around it. */
static void rename_nested_domains(struct domain_placing *p)
{
	VEC_EACH(machine, &p->order) {
		const char **path = location_path(p, *machine);
		for (size_t k = p->nlevels; k-- > 1;)
			if (is_name_in_path((const char *const *)path, k, path[k]))
				path[k] = name_with_level(p->inv, path[k], p->inv->levels.at[k].name);
		rename_machine_in_domain(p, *machine);
	}
}

/* ---- order ---- */

static int by_path(const void *a, const void *b, void *context)
{
	const struct domain_placing *p = context;
	uint32_t m = *(const uint32_t *)a, n = *(const uint32_t *)b;
	int order = 0;

	for (size_t i = 0; i < p->nlevels && !order; i++) {
		const char *x = location_path(p, m)[i], *y = location_path(p, n)[i],
		           *level = p->inv->levels.at[i].name;
		order = name_is_unknown(x, level) - name_is_unknown(y, level); /* these come last */
		order = order ? order : natural_order(x, y);
	}
	if (!order)
		order = natural_order(p->inv->machines.at[m].name, p->inv->machines.at[n].name);
	return order_by(order, ORDER(m, n));
}

/* ---- duplicate names in a domain, for example after characters were replaced ---- */

/*
 * Renames machines that are in the same domain, and are sorted by name: "a", "a-2", "a-3". They are
 * at `first` to before `end` in the order.
 */
static void number_equal_names(struct domain_placing *p, size_t first, size_t end)
{
	struct found_machine *machines = p->inv->machines.at;
	struct strings *names = strings_new();
	const char *name = NULL;
	unsigned n = 2;

	for (size_t i = first; i < end; i++)
		str_intern(names, machines[p->order.at[i]].name, strlen(machines[p->order.at[i]].name));
	for (size_t i = first; i < end; i++) {
		struct found_machine *m = &machines[p->order.at[i]];
		if (!name || strcmp(m->name, name) != 0) {
			name = m->name;
			n = 2;
			continue;
		}
		do
			m->name = arena_printf(&p->inv->arena, "%s-%u", name, n++);
		while (str_find(names, m->name, strlen(m->name)));
		str_intern(names, m->name, strlen(m->name));
	}
	strings_free(names);
}

static void make_machine_names_unique(struct domain_placing *p)
{
	const struct found_machine *machines = p->inv->machines.at;

	for (size_t first = 0, end; first < p->order.len; first = end) {
		bool twice = false;
		for (end = first + 1;
		     end < p->order.len &&
		     is_same_path(p, p->order.at[first], p->order.at[end], p->nlevels);
		     end++)
			twice |= !strcmp(machines[p->order.at[end]].name, machines[p->order.at[end - 1]].name);
		if (twice)
			number_equal_names(p, first, end);
	}
}

/* ---- the tree ---- */

static void add_domain(struct inventory *inv, const char *name, size_t depth, uint32_t machine)
{
	vec_push(&inv->domains, (struct found_domain){
		.name = name, .machine = machine, .depth = (uint8_t)depth,
		.capacity = AMOUNT_NONE, .used = AMOUNT_NONE,
	});
}

/*
 * Adds the domain of a machine to the last one that was added. A machine that is the host itself
 * gets the domain of the host. Returns its index.
 */
static uint32_t add_machine_domain(struct domain_placing *p, uint32_t machine, const char *name)
{
	struct inventory *inv = p->inv;

	if (!p->nlevels || !(inv->machines.at[machine].flags & FOUND_IS_HOST) || !p->hosts_last) {
		add_domain(inv, name, p->nlevels + 1, machine);
		return (uint32_t)inv->domains.len - 1;
	}
	if (inv->domains.at[p->open].machine == NOTHING)
		inv->domains.at[p->open].machine = machine;
	return p->open;
}

static void build_tree(struct domain_placing *p)
{
	struct inventory *inv = p->inv;
	const char **before = NULL;

	VEC_EACH(machine, &p->order) {
		struct found_machine *m = &inv->machines.at[*machine];
		const char **path = location_path(p, *machine);
		size_t same = 0;
		while (before && same < p->nlevels && !strcmp(before[same], path[same]))
			same++;
		if (!before || same < p->nlevels) {
			for (; same < p->nlevels; same++)
				add_domain(inv, path[same], same + 1, NOTHING);
			p->open = (uint32_t)inv->domains.len - 1;
		}
		before = path;
		m->domain = add_machine_domain(p, *machine, m->name);
		inv->domains.at[m->domain].down |= starts_down(m);
	}
}

/* ---- references: how a file refers to a domain ---- */

/*
 * Returns the shortest end of the path that begins with a unique name, or the whole path if no name
 * is unique.
 */
static const char *shortest_reference(struct inventory *inv, const struct table *names,
                                      const uint32_t *path, size_t depth)
{
	const char *name = inv->domains.at[path[depth]].name;
	size_t from = depth;
	struct strbuf sb = {0};

	while (from && table_has_several(names, hash_text(0, inv->domains.at[path[from]].name)))
		from--;
	/* a keyword in lists of actions needs its whole path */
	bool keyword = *name == '-' || !strcmp(name, "and") || !strcmp(name, "then");
	for (int i = 0; i < VERBS; i++)
		keyword |= !strcmp(name, verb_names[i]);
	from = keyword ? 0 : from;
	if (from == depth)
		return name;
	for (size_t i = from ? from : 1; i <= depth; i++) {
		sb_add(&sb, i > from || !from ? "/" : "");
		sb_add(&sb, inv->domains.at[path[i]].name);
	}
	return sb_to_arena(&sb, &inv->arena);
}

static void set_references(struct inventory *inv)
{
	CLEANUP(table_release) struct table names = {0};
	uint32_t path[MAX_LEVELS + 1];

	VEC_EACH(domain, &inv->domains)
		table_count(&names, hash_text(0, domain->name));
	for (uint32_t i = 0; i < inv->domains.len; i++) {
		struct found_domain *d = &inv->domains.at[i];
		path[d->depth] = i;
		d->reference = shortest_reference(inv, &names, path, d->depth);
	}
}

bool build_domains(struct inventory *inv)
{
	struct domain_placing p = {.inv = inv, .nlevels = inv->levels.len - 1};

	if (inv->levels.len > MAX_LEVELS) {
		diag_error(inv->diags, "FL091", ((struct src_pos){0}), MSG_TOO_MANY_LEVELS, MAX_LEVELS);
		return false;
	}
	p.hosts_last = p.nlevels && !strcmp(inv->levels.at[p.nlevels - 1].name, "host");
	name_machines(inv);
	p.paths = xcalloc((uint64_t)inv->machines.len * p.nlevels + 1, sizeof(*p.paths));
	p.common_values = xcalloc(p.nlevels + 1, sizeof(*p.common_values));
	collect_paths(&p);
	for (size_t level = p.nlevels; level-- > 1;)
		complete_parents(&p, level);
	set_unknown_levels(&p);
	rename_nested_domains(&p);
	vec_sort_with(&p.order, by_path, &p);
	make_machine_names_unique(&p);
	build_tree(&p);
	set_references(inv);
	free_all(p.paths, p.common_values, p.order.at);
	if (inv->domains.len > MAX_DOMAINS)
		diag_error(inv->diags, "FL091", ((struct src_pos){0}), MSG_TOO_MANY_DOMAINS, MAX_DOMAINS);
	return inv->domains.len <= MAX_DOMAINS;
}
