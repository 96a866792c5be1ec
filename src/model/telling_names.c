/* telling_names - what the name of a domain says about its level */
#include "model/telling_names.h"

#include <string.h>

#include "base/ascii.h"
#include "model/names.h"
#include "model/topology.h"

/* Returns whether another word follows a number at once. One letter is part of the number: az1a. */
static bool continues_after_number(const char *number)
{
	const char *rest = number + strspn(number, "0123456789");

	return ascii_is_letter(rest[0]) && ascii_is_letter(rest[1]);
}

/* Returns whether a name contains a word: "rack" is in eu-rack-7 and Rack7, but not in tracker. */
static bool has_word(const char *name, const char *word)
{
	size_t len = strlen(word);

	for (const char *at = name; len && *at; at++)
		if (!ascii_ncasecmp(at, word, len) && (at == name || !ascii_is_letter(at[-1])) &&
		    !ascii_is_letter(at[len]) && !continues_after_number(at + len))
			return true;
	return false;
}

/* Returns whether a name looks like a zone of a cloud provider: us-east-1a, europe-west1-b. */
static bool is_cloud_zone(const char *name)
{
	size_t len = strlen(name);
	size_t digit = len > 3 && name[len - 2] == '-' ? len - 3 : len - 2;

	return len > 3 && strchr(name, '-') && ascii_is_letter(*name) &&
	       ascii_is_letter(name[len - 1]) && ascii_is_digit(name[digit]);
}

static bool has_direction(const char *name)
{
	static const char *const directions[] = {"east",      "west",      "north",
	                                         "south",     "central",   "northeast",
	                                         "northwest", "southeast", "southwest"};
	const char *rest = strchr(name, '-');

	ARRAY_EACH(direction, directions, rest ? COUNT_OF(directions) : 0)
		if (has_word(rest, *direction))
			return true;
	return false;
}

bool name_is_cloud_region(const char *name)
{
	return has_direction(name) && ascii_is_digit(name[strlen(name) - 1]);
}

bool name_is_cloud_zone(const char *name)
{
	return has_direction(name) && is_cloud_zone(name) &&
	       strcspn(name, "0123456789") + 3 >= strlen(name);
}

bool name_is_numbered_rack(const char *name)
{
	return ascii_lower(name[0]) == 'r' && ascii_is_digit(name[1]);
}

bool name_is_numbered(const char *name, const char *stem)
{
	const size_t len = strlen(stem);

	if (ascii_ncasecmp(name, stem, len) != 0)
		return false;
	const char *number = name + len;

	if (*number && strchr("-_.", *number))
		number++;
	return *number && !number[strspn(number, "0123456789")];
}

/* Returns whether a domain is the widest on its path with a word: "dc" says nothing in dc1-r1. */
static bool introduces_word(const struct model *m, domain_id d, const char *word)
{
	if (!has_word(place_name(m, d), word))
		return false;
	for (domain_id up = domain_written_parent(m, d); up != ROOT; up = domain_written_parent(m, up))
		if (has_word(place_name(m, up), word))
			return false;
	return true;
}

/* Returns whether a domain looks like a cloud's zone, and isn't inside a zone, as az1-a is. */
static bool is_widest_cloud_zone(const struct model *m, domain_id d)
{
	for (domain_id up = domain_written_parent(m, d); up != ROOT;
	     up = domain_written_parent(m, up)) {
		const char *outer = place_name(m, up);

		if (name_is_cloud_region(outer))
			continue;
		if (is_cloud_zone(outer) || has_word(outer, "az") || has_word(outer, "zone"))
			return false;
	}
	return is_cloud_zone(place_name(m, d));
}

bool domain_is_named_for_level(const struct model *m, domain_id d, const char *level)
{
	static const char *const alike[][8] = {
		{"az", "zone", "azs", "zones", "availability-zone"},
		{"dc", "datacenter", "datacentre", "site"},
		{"node", "host", "server", "machine", "vm", "broker"},
	};

	if (introduces_word(m, d, level))
		return true;
	for (size_t i = 0; i < COUNT_OF(alike); i++) {
		bool is_it = false, has = i == 0 && is_widest_cloud_zone(m, d);

		for (size_t k = 0; k < COUNT_OF(alike[i]) && alike[i][k]; k++) {
			is_it |= !ascii_casecmp(level, alike[i][k]);
			has |= introduces_word(m, d, alike[i][k]);
		}
		if (is_it)
			return has;
	}
	return false;
}

bool domain_is_named_as_machine(const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);

	ARRAY_EACH(sv, m->services, m->nservices)
		if (name_is_numbered(name, str_text(m->strings, sv->name)))
			return true;
	return name_is_numbered(name, "n") || domain_is_named_for_level(m, d, "node");
}

/* Returns the name of a domain without that of its parent, if it begins with this. */
static const char *without_name_of_parent(const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);
	const char *parent = place_name(m, domain_written_parent(m, d));
	const size_t len = strlen(parent);

	if (!len || strncmp(name, parent, len) != 0)
		return name;
	return ascii_is_letter(name[len - 1]) && ascii_is_letter(name[len]) ? name : name + len;
}

void sb_add_name_scheme(struct strbuf *sb, const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);
	const char *own = without_name_of_parent(m, d);

	if (own != name)
		sb_addc(sb, '^');
	for (const char *at = own; *at; at++) {
		const bool begins_word = at == name || !ascii_is_letter(at[-1]);

		if (ascii_is_letter(*at) && begins_word && !at[1])
			sb_addc(sb, '@');
		else if (!ascii_is_digit(*at))
			sb_addc(sb, ascii_lower(*at));
		else if (!ascii_is_digit(at[1]))
			sb_addc(sb, '#');
	}
}
