/* alike_names - whether two domains may be one, because their names are spellings of each other */
#include "model/alike_names.h"

#include <string.h>

#include "base/ascii.h"
#include "base/characters.h"
#include "base/mem.h"
#include "base/table.h"
#include "base/text.h"
#include "model/model.h"
#include "model/names.h"
#include "model/topology.h"

const char *name_in_plain_letters(const char *name, char **ret_owned)
{
	size_t len = strlen(name);

	*ret_owned = text_ascii_length(name, len) < len ? characters_normalize(name, &len, true) : NULL;
	return *ret_owned ? *ret_owned : name;
}

/* Returns whether a text is like ".example.com" or ".fra1", unlike the ends of "osd.3" or "r1.a". */
static bool is_dns_suffix(const char *text)
{
	const char *last = strrchr(text, '.');

	return *text == '.' && ascii_is_letter(last[1]) && last[2];
}

/* Returns the end of the longer name, if it begins with the other in any case. Otherwise NULL. */
static const char *find_further_part(const char *a, const char *b)
{
	const size_t len = MIN(strlen(a), strlen(b));

	if (ascii_ncasecmp(a, b, len))
		return NULL;
	return a[len] ? a + len : b + len;
}

static bool are_names_alike(const char *a, const char *b, bool allows_dns_suffix)
{
	CLEANUP(free_pointer) char *owned_a = NULL;
	CLEANUP(free_pointer) char *owned_b = NULL;
	const char *rest = find_further_part(name_in_plain_letters(a, &owned_a),
	                                     name_in_plain_letters(b, &owned_b));

	return rest && (!*rest || !strcmp(rest, ".") || (allows_dns_suffix && is_dns_suffix(rest)));
}

bool names_are_typed_alike(const char *a, const char *b)
{
	return are_names_alike(a, b, false);
}

uint64_t hash_of_typed_name(const char *name)
{
	CLEANUP(free_pointer) char *owned = NULL;
	uint64_t hash = 0;

	for (const char *c = name_in_plain_letters(name, &owned); *c; c++)
		if (*c != '.')
			hash = hash_mix(hash + (uint8_t)ascii_lower(*c));
	return hash;
}

static bool is_vague(const struct model *m, domain_id d)
{
	return m->domains[d].is_hidden || domain_is_unknown(m, d);
}

bool domains_may_be_one(const struct model *m, domain_id a, domain_id b)
{
	bool is_respelled = false;

	if (is_vague(m, a) || is_vague(m, b))
		return false;
	for (; a != b; a = m->domains[a].parent, b = m->domains[b].parent) {
		if (is_vague(m, a) || is_vague(m, b))
			continue;
		if (!are_names_alike(place_name(m, a), place_name(m, b), true))
			return false;
		if (m->domains[a].level == m->hypervisor_level)
			return true;
		is_respelled |= m->domains[a].name != m->domains[b].name;
	}
	return is_respelled;
}
