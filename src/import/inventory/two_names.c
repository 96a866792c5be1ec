/*
 * two_names - finds machines that the outputs have under two names.
 *
 * "n2", "N2" and "n2.example.com" become one machine. Members of different systems with unrelated
 * names and the same address stay two, on one host, and an unknown says that they can go down
 * together. Another one says that a host is listed in two places.
 */
#include <string.h>

#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "model/level_names.h"
#include "model/names.h"

#define MAX_ALIKE 16u /* machines whose names begin with the same word, and are compared */

/* Returns the kinds whose outputs name each machine, as bits. The caller frees the array. */
static uint32_t *find_naming_kinds(const struct inventory *inv)
{
	uint32_t *kinds = xcalloc(inv->machines.len + 1, sizeof(*kinds));

	VEC_EACH(named, &inv->work->named_machines)
		kinds[named->machine] |= inv->work->sources.at[named->source].kind_bit;
	return kinds;
}

/* ---- two spellings of a name ---- */

struct spelled_machines {
	struct inventory *inv;
	uint32_t *kinds;
	struct table by_word;   /* machines, by the first word of their names */
	struct table in_output; /* pairs of a machine and an output that names it */
};

static uint64_t hash_first_word(const char *name)
{
	uint64_t hash = 0;

	for (const char *c = name; *c && *c != '.'; c++)
		hash = hash_mix(hash ^ (unsigned char)ascii_lower(*c));
	return hash;
}

/* Lists of hosts are matched with members later, and "osd.3" is no host with a domain. */
static bool is_named_member(const struct found_machine *m)
{
	return !(m->flags & (FOUND_CAN_HOST | FOUND_MERGED | FOUND_PLACEHOLDER | FOUND_UNASSIGNED)) &&
	       !m->number && !is_address(m->name);
}

static bool are_in_one_output(const struct spelled_machines *s, uint32_t a, uint32_t b)
{
	for (uint32_t source = 0; source < s->inv->work->sources.len; source++)
		if (table_first(&s->in_output, hash_pair(a, source)) != TABLE_END &&
		    table_first(&s->in_output, hash_pair(b, source)) != TABLE_END)
			return true;
	return false;
}

/* Without hosts that can be compared, only members of different systems are taken to be one. */
static bool is_same_machine(const struct spelled_machines *s, uint32_t a, uint32_t b)
{
	const struct found_machine *x = &s->inv->machines.at[a], *y = &s->inv->machines.at[b];

	if (!can_be_same_host(x->name, y->name) || are_in_one_output(s, a, b))
		return false;
	if (x->host && y->host && is_address(x->host) == is_address(y->host))
		return can_be_same_host(x->host, y->host);
	return !(s->kinds[a] & s->kinds[b]);
}

/* The shortest name stays, and of those the one in lower case. */
static bool is_better_name(const char *a, const char *b)
{
	return strlen(a) != strlen(b) ? strlen(a) < strlen(b) : strcmp(a, b) > 0;
}

/*
 * Returns the machine with the best other spelling of a name, or NOTHING. "db1" is neither "db1.eu"
 * nor "db1.us" if it can be both.
 */
static uint32_t find_better_spelling(const struct spelled_machines *s, uint32_t machine)
{
	const struct found_machine *all = s->inv->machines.at;
	uint32_t alike[MAX_ALIKE], n = 0, best = machine;

	TABLE_EACH(at, &s->by_word, hash_first_word(all[machine].name))
		if (n < MAX_ALIKE)
			alike[n++] = table_value(&s->by_word, at);
	ARRAY_EACH(other, alike, n)
		if (is_better_name(all[*other].name, all[best].name) && is_same_machine(s, machine, *other))
			best = *other;
	if (best == machine)
		return NOTHING;
	ARRAY_EACH(other, alike, n)
		if (*other != machine && *other != best && is_same_machine(s, best, *other) &&
		    !is_same_machine(s, machine, *other))
			return NOTHING;
	return best;
}

static void index_by_word(struct spelled_machines *s, uint32_t machine)
{
	const uint64_t word = hash_first_word(s->inv->machines.at[machine].name);
	uint32_t alike = 0;

	TABLE_EACH(at, &s->by_word, word)
		alike++;
	if (alike < MAX_ALIKE)
		table_add(&s->by_word, word, machine);
}

void join_spellings(struct inventory *inv)
{
	struct reader r = {.inv = inv};

	if (inv->work->sources.len < 2)
		return;
	struct spelled_machines s = {.inv = inv, .kinds = find_naming_kinds(inv)};
	CLEANUP(free_pointer) uint32_t *same = inv_new_machine_map(&r);
	bool any = false;

	VEC_EACH(named, &inv->work->named_machines)
		table_find_or_add(&s.in_output, hash_pair(named->machine, named->source), 0);
	for (uint32_t i = 0; i < inv->machines.len; i++)
		if (is_named_member(&inv->machines.at[i]))
			index_by_word(&s, i);
	for (uint32_t i = 0; i < inv->machines.len; i++) {
		if (is_named_member(&inv->machines.at[i]))
			same[i] = find_better_spelling(&s, i);
		any |= same[i] != NOTHING;
	}
	if (any)
		inv_join_machines(&r, same);
	free_all(s.kinds, s.by_word.slots, s.in_output.slots);
}

/* ---- members of several systems on one host ---- */

/*
 * Returns whether the domains from `first` to `end` are one member each of several systems. With
 * several members of one system, people mean processes by their names.
 */
static bool are_names_of_host(const struct inventory *inv, size_t first, size_t end)
{
	uint32_t kinds = 0, members = 0;

	for (size_t d = first; d < end; d++) {
		const uint32_t machine = inv->domains.at[d].machine;
		const struct found_machine *m = machine == NOTHING ? NULL : &inv->machines.at[machine];

		if (!m || (m->flags & (FOUND_IS_HOST | FOUND_POD)) || (kinds & m->member_of))
			return false;
		kinds |= m->member_of;
		members += m->member_of != 0;
	}
	return members > 1;
}

void suspect_members_of_one_host(struct inventory *inv)
{
	static const struct unknown_form one_host = {
		.id = "hosts",
		.interpretation = INTERPRET_LOCATION,
		.message = "",
		.text = "members of different systems share a host, so each name can mean all of it",
		.fix = "ask about the host, or use --assume if only one process stops",
	};
	const size_t depth = inv->levels.len;

	if (depth < 2 || strcmp(inv->levels.at[depth - 2].name, "host") != 0)
		return;
	for (size_t first = 0, end; first < inv->domains.len; first = end + 1) {
		end = first;
		while (end < inv->domains.len && inv->domains.at[end].depth == depth)
			end++;
		if (end == first || !strcmp(inv->domains.at[first - 1].name, "unknown") ||
		    !are_names_of_host(inv, first, end))
			continue;
		struct found_unknown *u = add_unknown(inv, (struct found_unknown){.form = &one_host});

		for (size_t member = first; member < end; member++)
			vec_push(&u->machines, inv->domains.at[member].machine);
	}
}

/* ---- one host in two places ---- */

/* Returns the depth of the hosts if they have machines below them, and otherwise 0. */
static size_t depth_of_hosts(const struct inventory *inv)
{
	for (size_t i = 0; i + 1 < inv->levels.len; i++)
		if (text_is_any_of(level_usual_name(inv->levels.at[i].name), "node", "hypervisor", "esxi"))
			return i + 1;
	return 0;
}

/* Returns whether a host can be one of those `seen` in another parent. Otherwise, adds it. */
static bool is_repeated_host(const struct inventory *inv, struct table *seen, uint32_t host,
                             uint32_t parent)
{
	const char *name = inv->domains.at[host].name;
	const uint64_t key = is_address(name) ? hash_text(0, name) : hash_first_word(name);
	uint32_t alike = 0;

	TABLE_EACH(at, seen, key) {
		const uint32_t other = table_value(seen, at);

		if (other < parent && can_be_same_host(inv->domains.at[other].name, name))
			return true;
		alike++;
	}
	if (alike < MAX_ALIKE)
		table_add(seen, key, host);
	return false;
}

void suspect_repeated_hosts(struct inventory *inv)
{
	static const struct unknown_form repeated = {
		.id = UNKNOWN_REPEATED_HOSTS,
		.interpretation = INTERPRET_NONE,
		.message = "",
		.text = "hosts with one name, such as {detail}, are in several places, and may be one",
		.fix = "put each host in one place, or remove this entry if they differ",
	};
	const size_t depth = depth_of_hosts(inv);
	CLEANUP(table_release) struct table seen = {0};

	for (uint32_t d = 0, parent = 0; d < inv->domains.len; d++) {
		const struct found_domain *host = &inv->domains.at[d];

		if (host->depth < depth)
			parent = d;
		if (host->depth == depth && !name_is_unknown(host->name, inv->levels.at[depth - 1].name) &&
		    is_repeated_host(inv, &seen, d, parent)) {
			add_unknown(inv, (struct found_unknown){.form = &repeated, .detail = host->name});
			return;
		}
	}
}
