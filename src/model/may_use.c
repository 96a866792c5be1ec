/* may_use - finds the domains that an entry of `may_use` stands for */
#include "model/may_use.h"

#include "base/glob.h"
#include "base/shell_words.h"
#include "model/names.h"
#include "model/topology.h"

bool may_use_is_glob(const char *entry)
{
	return strpbrk(entry, "*?[");
}

/* Returns whether the last names on the path of a domain match the parts of a glob. */
static bool path_ends_like(const struct model *m, domain_id d, const word_list *parts)
{
	for (size_t i = parts->len; i-- > 0; d = domain_written_parent(m, d))
		if (d == ROOT || !glob_matches(parts->at[i], place_name(m, d)))
			return false;
	return parts->len;
}

static void list_glob_matches(const struct model *m, const char *glob, domain_list *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list parts = {0};

	for (glob += strspn(glob, "/"); *glob; glob += strspn(glob, "/")) {
		const size_t len = strcspn(glob, "/");

		vec_push(&parts, arena_strndup(&arena, glob, len));
		glob += len;
	}
	for (domain_id d = 1; d < m->ndomains; d++)
		if (!m->domains[d].is_hidden && path_ends_like(m, d, &parts))
			vec_push(ret, d);
}

void may_use_list_matches(const struct model *m, const char *entry, domain_list *ret)
{
	place_id place;
	const enum resolve_result result = place_resolve(m, entry, strlen(entry), &place, NULL, 0,
	                                                 NULL);

	if (result == RESOLVE_OK) {
		uint32_t n;
		const domain_id *domains = place_domains(m, &place, &n);

		ARRAY_EACH(d, domains, n)
			vec_push(ret, *d);
	} else if (result == RESOLVE_AMBIGUOUS || may_use_is_glob(entry)) {
		list_glob_matches(m, entry, ret);
	}
}
