/* machine_names - finds machines by their addresses, host names and numbers */
#include "model/machine_names.h"

#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/table.h"
#include "base/text.h"
#include "model/names.h"
#include "model/names_p.h"
#include "model/topology.h"

static uint64_t other_name_key(const char *text, size_t len)
{
	uint64_t key = hash_mix(len);

	for (size_t i = 0; i < len; i++) /* host names and IDs in any case */
		key = hash_mix(key ^ (unsigned char)ascii_lower(text[i]));
	return key;
}

void model_add_other_name(struct model *m, const char *name, const char *domain)
{
	struct model_names *mn = m->names;
	place_id place;

	if (place_resolve(m, domain, strlen(domain), &place, NULL, 0, NULL) != RESOLVE_OK ||
	    place >= m->ndomains)
		return;
	table_add(&mn->other_index, other_name_key(name, strlen(name)), (uint32_t)mn->others.len);
	vec_push(&mn->others, (struct other_name){arena_strdup(&m->arena, name), place});
}

/* Returns the result of a search: a machine, NO_DOMAIN if none was found, or ROOT for several. */
static domain_id add_found(domain_id found, domain_id d)
{
	return found == NO_DOMAIN || found == d ? d : ROOT;
}

static domain_id find_added_name(const struct model *m, const char *name, size_t len)
{
	const struct model_names *mn = m->names;
	domain_id found = NO_DOMAIN;

	TABLE_EACH(at, &mn->other_index, other_name_key(name, len)) {
		const struct other_name *other = &mn->others.at[table_value(&mn->other_index, at)];

		if (strlen(other->text) == len && !ascii_ncasecmp(other->text, name, len))
			found = add_found(found, other->domain);
	}
	return found;
}

/* Returns whether one of the names continues the other one with a domain name. */
static bool is_same_host(const char *name, size_t len, const char *domain)
{
	size_t other = strlen(domain), common = len < other ? len : other;

	return common && !ascii_ncasecmp(name, domain, common) &&
	       (len == other || (len > other ? name[other] : domain[len]) == '.');
}

/* Returns whether a domain such as "broker-3" has this number. */
static bool has_number(const char *name, size_t len, const char *domain)
{
	size_t other = strlen(domain);

	return other > len && !memcmp(domain + other - len, name, len) &&
	       !ascii_is_digit(domain[other - len - 1]);
}

/* Compares a name with those of all machines. */
static domain_id find_similar_name(const struct model *m, const char *name, size_t len)
{
	bool number = strspn(name, "0123456789") >= len, address = strspn(name, "0123456789.:") >= len;
	domain_id found = NO_DOMAIN;

	for (domain_id d = 1; d < m->ndomains && found != ROOT; d++)
		if (number ?
		        m->domains[d].level == m->nlevels && has_number(name, len, place_name(m, d)) :
		        !address && !m->domains[d].is_hidden && is_same_host(name, len, place_name(m, d)))
			found = add_found(found, d);
	return found;
}

bool model_find_other_name(const struct model *m, const char *name, place_id *ret)
{
	const char *scheme = strstr(name, "://");

	name = scheme ? scheme + 3 : name;
	size_t len = strcspn(name, "/");
	const char *colon = text_find_last_byte(name, ':', len);
	size_t host = colon && memchr(name, ':', len) == colon ? (size_t)(colon - name) : len;
	/* a path names a domain only by the names of the file */
	domain_id found = len && (scheme || !name[len]) ? find_added_name(m, name, len) : ROOT;

	if (found == NO_DOMAIN && host < len)
		found = find_added_name(m, name, host);
	if (found == NO_DOMAIN && host)
		found = find_similar_name(m, name, host);
	if (found == NO_DOMAIN || found == ROOT)
		return false;
	*ret = found;
	return true;
}
