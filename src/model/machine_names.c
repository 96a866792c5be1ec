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

void model_add_other_name(struct model *m, const char *name, const char *domain)
{
	struct model_names *mn = m->names;
	place_id place;

	if (place_resolve(m, domain, strlen(domain), &place, NULL, 0, NULL) != RESOLVE_OK ||
	    place >= m->ndomains)
		return;
	table_add(&mn->other_index, hash_host_name(name, strlen(name)), (uint32_t)mn->others.len);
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

	TABLE_EACH(at, &mn->other_index, hash_host_name(name, len)) {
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

/* Adds the only name that begins with these DNS labels, or else the labels themselves. */
static void add_whole_name(struct strbuf *sb, const struct model *m, const char *labels, size_t len)
{
	const char *whole = NULL;
	size_t n = 0;

	VEC_EACH(id, &m->names->names) {
		const char *name = str_text(m->strings, *id);

		if (len && !ascii_ncasecmp(name, labels, len) && (!name[len] || name[len] == '.')) {
			whole = name;
			n++;
		}
	}
	sb_addn(sb, n == 1 ? whole : labels, n == 1 ? strlen(whole) : len);
}

static void add_whole_names(struct strbuf *sb, const struct model *m, const char *path, size_t len)
{
	for (const char *end = path + len; path < end;) {
		const char *slash = memchr(path, '/', (size_t)(end - path));

		add_whole_name(sb, m, path, (size_t)((slash ? slash : end) - path));
		sb_add(sb, slash ? "/" : "");
		path = slash ? slash + 1 : end;
	}
}

/* Finds a domain by the names that answers print for it: see model/labels.h. */
static bool find_by_labels(const struct model *m, const char *path, place_id *ret)
{
	CLEANUP(sb_release) struct strbuf whole = {0};

	if (strspn(path, "0123456789.:") == strlen(path)) /* the start of an address names nothing */
		return false;
	add_whole_names(&whole, m, path, strlen(path));
	return place_resolve(m, sb_text(&whole), whole.len, ret, NULL, 0, NULL) == RESOLVE_OK;
}

bool model_find_other_name(const struct model *m, const char *name, place_id *ret)
{
	const char *scheme = strstr(name, "://");

	if (!scheme && find_added_name(m, name, strlen(name)) == NO_DOMAIN &&
	    find_by_labels(m, name, ret))
		return true;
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
