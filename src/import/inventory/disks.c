/*
 * disks - how much the disks of machines can hold, and hold: reads sizes, finds their machines, and
 * writes them to a placement file.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/ascii.h"
#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "yaml/quoting.h"

#define MAX_BYTES 1e18 /* a placement file can't have more */

/* ---- sizes in exports ---- */

/* Returns the number of bytes in a unit such as "TiB", "tb" or "M", or 0. */
static double bytes_in_unit(struct slice unit, bool binary)
{
	static const char prefixes[] = "kmgtpe";
	const char *prefix = unit.len && *unit.at ? strchr(prefixes, ascii_lower(*unit.at)) : NULL;

	if (!prefix)
		return slice_is_like(unit, "b") ? 1 : 0;
	unit = slice_from(unit, 1);
	bool marked = slice_is_like(unit, "i") || slice_is_like(unit, "ib");
	if (!marked && !slice_is_like(unit, "b") && !(binary && !unit.len))
		return 0;
	return pow(marked || binary ? 1024 : 1000, (double)(prefix - prefixes + 1));
}

static double parse_disk_size(struct slice text, bool binary)
{
	char number[32] = "", *end;
	size_t len = 0;

	while (len < text.len && (ascii_is_digit(text.at[len]) || text.at[len] == '.'))
		len++;
	if (!len || len >= sizeof(number))
		return AMOUNT_NONE;
	memcpy(number, text.at, len);
	double value = strtod(number, &end);
	struct slice unit = slice_trim(slice_from(text, len));
	double bytes = bytes_in_unit(unit, binary);
	if (*end || (bytes == 0 && (unit.len || value > 0)) || value * bytes > MAX_BYTES)
		return AMOUNT_NONE;
	return round(value * bytes);
}

/* Reports a size that can't be read. Nothing, "-" and NULL only mean that it is unknown. */
static double checked_size(struct reader *r, struct slice text, double size)
{
	if (size < 0 && text.len && !slice_is(text, "-") && !slice_is_like(text, "null"))
		count_note(r, text, NOTE_SKIPPED, MSG_DISK_SIZE_UNREADABLE);
	return size;
}

double read_disk_size(struct reader *r, struct slice text, bool binary)
{
	return checked_size(r, text, parse_disk_size(text, binary));
}

double read_disk_number(struct reader *r, struct slice text, unsigned unit)
{
	uint64_t n;
	bool valid = slice_uint(text, &n) && (double)n * unit <= MAX_BYTES;

	return checked_size(r, text, valid ? (double)n * unit : AMOUNT_NONE);
}

double disk_use(struct reader *r, double capacity, double available, struct slice where)
{
	if (capacity <= 0 || available < 0)
		return AMOUNT_NONE;
	if (available <= capacity)
		return capacity - available;
	count_note(r, where, NOTE_SKIPPED, MSG_DISK_SIZE_UNREADABLE);
	return AMOUNT_NONE;
}

bool disk_adds_up(struct reader *r, double capacity, double used, double available,
                  struct slice where)
{
	bool known = capacity >= 0 && used >= 0 && available >= 0;

	/* sizes can be rounded to two digits, and broken exports use more than there is */
	if (!known || used > capacity || fabs(capacity - used - available) <= capacity / 8)
		return true;
	count_note(r, where, NOTE_SKIPPED, MSG_DISK_SIZE_UNREADABLE);
	return false;
}

/* ---- the machines of disks ---- */

/*
 * Exports that disagree were made at different times. The result must not depend on their order,
 * and rather has too little room than too much.
 */
static void set_disk(struct found_machine *m, double capacity, double used)
{
	if (capacity == 0 || capacity > MAX_BYTES || used > MAX_BYTES) /* 0: the machine was down */
		return;
	if (capacity > 0 && (m->capacity < 0 || capacity < m->capacity))
		m->capacity = capacity;
	m->used = used > m->used ? used : m->used;
}

void inv_set_disk(struct reader *r, uint32_t machine, double capacity, double used)
{
	set_disk(&r->inv->machines.at[machine], capacity, used);
}

void copy_disk(struct inventory *inv, uint32_t machine, uint32_t other)
{
	set_disk(&inv->machines.at[machine], inv->machines.at[other].capacity,
	         inv->machines.at[other].used);
}

void inv_add_disk(struct reader *r, struct listed_disk disk)
{
	vec_push(&r->inv->work->disks, (struct unplaced_disk){
		inv_copy_text(r, disk.name), inv_copy_text(r, disk.address),
		locate_text(&r->locator, disk.where), disk.capacity, disk.used,
	});
}

/* Returns the only machine that exports call so, or NOTHING. */
static uint32_t find_machine_called(const struct inventory *inv, const char *name)
{
	const struct inventory_work *w = inv->work;
	uint64_t key = hash_bytes(name, strlen(name));
	uint32_t named = machine_named(inv, slice_of(name)), found = NOTHING;

	if (named != NOTHING)
		return named;
	TABLE_EACH(at, &w->alias_index, key) {
		const struct alias *a = &w->aliases.at[table_value(&w->alias_index, at)];
		if (strcmp(a->name, name) != 0)
			continue;
		if (found != NOTHING)
			return NOTHING;
		found = a->machine;
	}
	return found;
}

void place_disks(struct inventory *inv)
{
	VEC_EACH(d, &inv->work->disks) {
		uint32_t machine = find_machine_called(inv, d->name);
		if (machine == NOTHING)
			machine = find_machine_called(inv, d->address);
		if (machine == NOTHING)
			count_note_at(inv, d->pos, NOTE_SKIPPED,
			              "[disk is|disks are] of [a machine|machines] that no other export has, and [is|are] skipped");
		else
			set_disk(&inv->machines.at[machine], d->capacity, d->used);
	}
}

/* ---- the domains of disks ---- */

/* Returns the machine of a domain, or NULL. */
static const struct found_machine *machine_of_disk(const struct inventory *inv, size_t domain)
{
	uint32_t machine = inv->domains.at[domain].machine;

	return machine != NOTHING ? &inv->machines.at[machine] : NULL;
}

/* Adds up the disks inside a domain. If one is unknown, so is the sum, except for failed ones. */
static void add_inner_disks(struct inventory *inv, size_t domain)
{
	struct found_domain *d = &inv->domains.at[domain];
	double capacity = 0, used = 0;

	for (size_t i = domain + 1; i < inv->domains.len && inv->domains.at[i].depth > d->depth; i++) {
		const struct found_domain *inner = &inv->domains.at[i];
		const struct found_machine *m = machine_of_disk(inv, i);
		if (!m || (inner->down && m->capacity < 0))
			continue;
		capacity = m->capacity < 0 ? NAN : capacity + m->capacity;
		used = m->used < 0 ? NAN : used + m->used;
	}
	if (capacity > 0 && capacity <= MAX_BYTES)
		d->capacity = capacity;
	if (capacity > 0 && used <= MAX_BYTES)
		d->used = used;
}

/* Writes "8.1TB". In this form, similar machines mostly have the same size. */
static char *short_size(double bytes, char out[32])
{
	char *space = strchr(size_text(bytes, out), ' ');

	memmove(space, space + 1, strlen(space));
	return out;
}

/*
 * Returns the capacity that all domains of a level have, or AMOUNT_NONE. Ignores those that were
 * down and have none.
 */
static double common_capacity(const struct inventory *inv, size_t depth)
{
	double common = AMOUNT_NONE;
	char a[32], b[32];

	VEC_EACH(d, &inv->domains) {
		if (d->depth != depth || (d->down && d->capacity < 0))
			continue;
		if (d->capacity < 0 || (common > 0 && d->capacity != common &&
		                        strcmp(short_size(d->capacity, a), short_size(common, b)) != 0))
			return AMOUNT_NONE;
		common = common > 0 ? common : d->capacity;
	}
	return common;
}

/*
 * Only levels with replicas need sizes. If replicas are on hosts, and another export has the disks
 * in them, these are added up.
 */
void find_disks(struct inventory *inv)
{
	bool has_replicas[MAX_LEVELS + 1] = {false};
	size_t innermost = 0;

	for (size_t i = 0; i < inv->domains.len; i++) {
		const struct found_machine *m = machine_of_disk(inv, i);
		size_t depth = inv->domains.at[i].depth;
		if (!m || !(m->flags & FOUND_HAS_REPLICAS))
			continue;
		has_replicas[depth] = true;
		innermost = depth > innermost ? depth : innermost;
	}
	for (size_t i = 0; i < inv->domains.len; i++) {
		struct found_domain *d = &inv->domains.at[i];
		const struct found_machine *m = machine_of_disk(inv, i);
		if (innermost && !has_replicas[d->depth])
			continue;
		d->capacity = m ? m->capacity : AMOUNT_NONE;
		d->used = m ? m->used : AMOUNT_NONE;
		if (d->depth == innermost && d->capacity < 0 && d->used < 0)
			add_inner_disks(inv, i);
	}
	/* a machine that was down is repaired or replaced, and then is like the others of its level */
	for (size_t depth = 1; depth <= inv->levels.len; depth++) {
		double common = common_capacity(inv, depth);
		VEC_EACH(d, &inv->domains)
			if (d->depth == depth && d->capacity < 0 && common > 0)
				d->capacity = common;
	}
}

/* ---- the section `domains` of a placement file ---- */

/* Adds the key of a domain. The name of a level would mean that level, so it needs the path. */
static void add_domain_key(struct strbuf *sb, const struct inventory *inv, size_t domain)
{
	const char *name = inv->domains.at[domain].reference;
	CLEANUP(sb_release) struct strbuf path = {0};
	bool taken = !strcmp(name, "root");

	VEC_EACH(one, &inv->levels)
		taken |= !strcmp(name, one->name);
	if (taken) {
		/* add the path of a domain from the root: "/dc-a/ceph1" */
		const char *names[MAX_LEVELS + 1];
		size_t depth = inv->domains.at[domain].depth;
		for (size_t i = domain + 1, next = depth; next; i--)
			if (inv->domains.at[i - 1].depth == next)
				names[next--] = inv->domains.at[i - 1].name;
		for (size_t i = 1; i <= depth; i++)
			sb_addf(&path, "/%s", names[i]);
	}
	sb_add_yaml(sb, taken ? sb_text(&path) : name);
}

static void add_domain_disk(struct strbuf *sb, const struct inventory *inv, size_t domain,
                            bool with_capacity)
{
	const struct found_domain *d = &inv->domains.at[domain];
	char text[32];

	with_capacity &= d->capacity > 0;
	if (!with_capacity && d->used < 0)
		return;
	sb_add(sb, "  ");
	add_domain_key(sb, inv, domain);
	sb_add(sb, ": {");
	if (with_capacity)
		sb_addf(sb, "capacity: %s%s", short_size(d->capacity, text), d->used < 0 ? "" : ", ");
	if (d->used >= 0)
		sb_addf(sb, "used: %s", short_size(d->used, text));
	sb_add(sb, "}\n");
}

void sb_add_disks(struct strbuf *sb, const struct inventory *inv)
{
	bool once[MAX_LEVELS + 1] = {false};
	CLEANUP(sb_release) struct strbuf text = {0};
	char size[32];

	for (size_t i = 0; i < inv->levels.len; i++) {
		double common = common_capacity(inv, i + 1);
		once[i + 1] = common > 0;
		if (!once[i + 1])
			continue;
		sb_add(&text, "  ");
		sb_add_yaml(&text, inv->levels.at[i].name);
		sb_addf(&text, ": {capacity: %s}\n", short_size(common, size));
	}
	for (size_t i = 0; i < inv->domains.len; i++)
		add_domain_disk(&text, inv, i, !once[inv->domains.at[i].depth]);
	if (text.len)
		sb_addf(sb, "\ndomains:                              # disks at the time of the export\n%s",
		        sb_text(&text));
}
