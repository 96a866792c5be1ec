/* level_names - finds levels by their names, and by other names for the same */
#include "model/level_names.h"

#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/topology.h"

unsigned level_named(const struct model *m, const char *name, size_t len)
{
	for (uint32_t i = 0; i < m->nlevels; i++)
		if (strlen(m->levels[i]) == len && memcmp(m->levels[i], name, len) == 0)
			return i + 1;
	return 0;
}

#define MAX_LEVEL_WORD 40u /* bytes of a level's name that is compared with other names for it */

/* The names of common levels. For each level, the usual name comes first, then the best ones. */
static const struct { const char *name, *usual; } level_names[] = {
	{"region", "region"},
	{"az", "az"}, {"zone", "az"}, {"availability-zone", "az"}, {"availability-domain", "az"},
	{"dc", "dc"}, {"datacenter", "dc"}, {"datacentre", "dc"}, {"site", "dc"}, {"building", "dc"},
	{"location", "dc"}, {"city", "dc"}, {"campus", "dc"}, {"facility", "dc"},
	{"rack", "rack"}, {"cabinet", "rack"},
	{"node", "node"}, {"server", "node"}, {"host", "node"}, {"machine", "node"}, {"broker", "node"},
	{"vm", "node"},
};

/* Compares two names of levels. The first one can be a plural. */
static bool is_same_level(const char *a, const char *b)
{
	char one[MAX_LEVEL_WORD];
	size_t len = strlen(a);

	if (text_is_same_word(a, b))
		return true;
	if (len < 3 || len >= MAX_LEVEL_WORD || ascii_lower(a[len - 1]) != 's')
		return false;
	memcpy(one, a, len - 1);
	one[len - 1] = '\0';
	return text_is_same_word(one, b);
}

const char *level_usual_name(const char *name)
{
	for (size_t i = 0; i < COUNT_OF(level_names); i++)
		if (is_same_level(name, level_names[i].name))
			return level_names[i].usual;
	return name;
}

const char *level_noun(const char *name)
{
	if (!strcmp(name, "az"))
		return "AZ";
	return strcmp(name, "dc") ? name : "datacenter";
}

static unsigned level_called(const struct model *m, const char *name)
{
	for (uint32_t i = 0; i < m->nlevels; i++)
		if (is_same_level(m->levels[i], name))
			return i + 1;
	return 0;
}

unsigned level_meant(const struct model *m, const char *name, size_t len)
{
	char wanted[MAX_LEVEL_WORD];
	unsigned level = level_named(m, name, len);

	if (level || len >= MAX_LEVEL_WORD)
		return level;
	memcpy(wanted, name, len);
	wanted[len] = '\0';
	const char *usual = level_usual_name(wanted);
	level = level_called(m, usual);
	for (size_t i = 0; i < COUNT_OF(level_names) && !level; i++)
		if (!strcmp(level_names[i].usual, usual))
			level = level_called(m, level_names[i].name);
	return level;
}

/* ---- levels without one of these names ---- */

static bool is_one_of(const char *name, const char *const *words)
{
	for (; *words; words++)
		if (is_same_level(name, *words))
			return true;
	return false;
}

static bool has_usual_name(const char *name)
{
	for (size_t i = 0; i < COUNT_OF(level_names); i++)
		if (is_same_level(name, level_names[i].name))
			return true;
	return false;
}

static bool names_room(const char *name)
{
	static const char *const rooms[] = {
		"room", "hall", "data-hall", "floor", "suite", "cage", "aisle", "row", "pod", "chassis",
		"enclosure", "pdu", NULL};

	return is_one_of(name, rooms);
}

/* Returns whether it is what exports and people call machines, or their parts. */
static bool names_machine(const char *name)
{
	static const char *const machines[] = {
		"member", "store", "osd", "drive", "datanode", "hypervisor", "esxi", "instance", "blade", NULL};

	return is_one_of(name, machines);
}

static bool level_means(const struct model *m, unsigned level, const char *usual)
{
	return level && level <= m->nlevels && !strcmp(level_usual_name(level_label(m, level)), usual);
}

bool level_has_unknown_kind(const struct model *m, unsigned level)
{
	const char *name = level_label(m, level);

	return !has_usual_name(name) && !names_room(name) && !names_machine(name);
}

unsigned level_of_system(const struct model *m, const char *name)
{
	const unsigned level = level_meant(m, name, strlen(name)), zones = level_meant(m, "az", 2);

	if (level || strcmp(name, "region") != 0)
		return level;
	return zones > 1 && level_has_unknown_kind(m, zones - 1) ? zones - 1 : 0;
}

/* ---- machines ---- */

static bool names_disk(const char *name)
{
	static const char *const disks[] = {"drive", "disk",  "osd",    "device", "ssd",   "hdd",
	                                    "nvme",  "store", "volume", "lun",    "brick", NULL};

	return is_one_of(name, disks);
}

/* Returns whether the domains of a level below that of hosts are machines of their own. */
static bool is_level_of_guests(const struct model *m, unsigned level)
{
	static const char *const guests[] = {"guest", "virtual-machine", "container", "lxc", NULL};
	static const char *const hypervisors[] = {"hypervisor", "esxi", NULL};

	return level_means(m, level, "node") || is_one_of(level_label(m, level), guests) ||
	       is_one_of(level_label(m, level - 1), hypervisors);
}

struct machine_levels levels_of_machines(const struct model *m)
{
	uint8_t level = 1;

	while (level <= m->nlevels && !level_means(m, level, "node") &&
	       !names_machine(level_label(m, level)))
		level++;
	if (level > m->nlevels)
		return (struct machine_levels){0};
	struct machine_levels ret = {level, level, level};

	while (!m->default_levels && ++level <= m->nlevels && !names_disk(level_label(m, level))) {
		ret.last = level;
		if (is_level_of_guests(m, level))
			ret.machine = level;
	}
	return ret;
}

unsigned level_of_list_items(const struct model *m)
{
	const unsigned named = levels_of_machines(m).last, last = m->nlevels;

	if (named)
		return named;
	return last > 1 && level_has_unknown_kind(m, last) && !level_means(m, last - 1, "region") ?
	           last :
	           0;
}

domain_id domain_machine(const struct model *m, domain_id d)
{
	const unsigned machines = levels_of_machines(m).machine;

	return machines && m->domains[d].level > machines ? domain_at_level(m, d, machines) : d;
}

bool domain_is_machine_or_part(const struct model *m, domain_id d)
{
	const unsigned level = m->domains[d].level, machines = levels_of_machines(m).host;

	if (!level || machines)
		return level && level >= machines;
	if (level < m->nlevels && m->level_count[level + 1])
		return false;
	return level > 1 && !domain_has_children(m, d) && !has_usual_name(level_label(m, level)) &&
	       !level_means(m, level - 1, "region");
}

bool domain_is_bare(const struct model *m, domain_id d)
{
	const unsigned level = m->domains[d].level;

	if (domain_has_children(m, d) || level == m->nlevels || !m->level_count[level + 1])
		return false;
	return !domain_is_machine_or_part(m, d);
}

bool domain_is_disk(const struct model *m, domain_id d)
{
	const unsigned level = m->domains[d].level;

	return level && (domain_machine(m, d) != d || names_disk(level_label(m, level)));
}

/* ---- other uses of the names ---- */

const char *level_name_for_network(const struct model *m, uint8_t level)
{
	const char *name = m->nlevels ? level_usual_name(m->levels[level ? level - 1 : 0]) : "";

	if (!level && m->nlevels && is_same_level(m->levels[0], "building"))
		return "az"; /* buildings are near each other, unlike other datacenters */
	if (level > 1 || !m->nlevels || has_usual_name(name))
		return name;
	if (names_room(name))
		return "room";
	if (names_machine(name))
		return "node";
	if (level_means(m, 2, "az"))
		return "region";
	return level_meant(m, "region", 6) || level_meant(m, "az", 2) || level_meant(m, "dc", 2) ? name
	                                                                                         : "dc";
}

bool level_is_heading(const struct model *m, const char *key)
{
	if (text_is_same_word(key, "children"))
		return true;
	if (!*key || ascii_lower(key[strlen(key) - 1]) != 's' || text_is_same_word(key, "campus"))
		return false;
	ARRAY_EACH(level, m->levels, m->nlevels)
		if (is_same_level(key, *level))
			return true;
	return has_usual_name(key);
}

unsigned level_of_own_sites(const struct model *m)
{
	const unsigned sites = level_of_system(m, "dc"), zones = level_of_system(m, "az");

	if (!sites)
		return !strcmp(level_name_for_network(m, 1), "dc");
	return !m->level_count[sites] || (zones && zones < sites) ? 0 : sites;
}
