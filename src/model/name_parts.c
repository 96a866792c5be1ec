/* name_parts - finds places by a part of their name or path, for completion, search and errors */
#include "model/name_parts.h"

#include "base/ascii.h"
#include "base/text.h"
#include "model/topology.h"

#define ELLIPSIS "…"

enum { MAX_CANDIDATES_LISTED = 4 };

bool name_has_part(const char *name, const char *typed, bool anywhere)
{
	for (const char *gap; (gap = strstr(typed, ELLIPSIS)); typed = gap + strlen(ELLIPSIS)) {
		CLEANUP(free_pointer) char *before = xstrndup(typed, (size_t)(gap - typed));

		name = *before ? ascii_casestr(name, before) : name;
		if (!name)
			return false;
		name += strlen(before);
	}
	if (anywhere)
		return !*typed || ascii_casestr(name, typed);
	const size_t len = strlen(name), end = strlen(typed);

	return len >= end && !ascii_casecmp(name + len - end, typed);
}

/* Returns whether ancestors of `d` have the words of a path, in their order. Changes `path`. */
static bool is_below(const struct model *m, domain_id d, char *path, bool anywhere)
{
	while (*path && (d = domain_written_parent(m, d)) != ROOT) {
		char *slash = strrchr(path, '/');

		if (name_has_part(place_name(m, d), slash ? slash + 1 : path, anywhere))
			*(slash ? slash : path) = '\0';
	}
	return !*path;
}

bool place_has_part(const struct model *m, place_id p, const char *typed, bool anywhere)
{
	const char *slash = strrchr(typed, '/');

	if (name_has_part(place_name(m, p), typed, anywhere))
		return true;
	if (!slash || p >= m->ndomains || !name_has_part(place_name(m, p), slash + 1, anywhere))
		return false;
	CLEANUP(free_pointer) char *above = xstrndup(typed, (size_t)(slash - typed));

	return is_below(m, p, above, anywhere);
}

void sb_add_places_with_part(struct strbuf *sb, const struct model *m, const char *typed)
{
	CLEANUP(vec_release) place_list found = {0};

	for (int anywhere = 0; anywhere < 2 && *typed && !found.len; anywhere++)
		for (place_id p = ROOT + 1; p < m->ndomains + m->nshared; p++)
			if (!place_is_hidden(m, p) && place_has_part(m, p, typed, anywhere))
				vec_push(&found, p);
	for (size_t i = 0; i < found.len && i < MAX_CANDIDATES_LISTED; i++) {
		CLEANUP(sb_release) struct strbuf name = {0};

		if (i)
			sb_add(sb, i + 1 < found.len ? ", " : " or ");
		sb_add_short(&name, m, found.at[i]);
		sb_add_quoted(sb, sb_text(&name), name.len);
	}
	if (found.len > MAX_CANDIDATES_LISTED)
		sb_addf(sb, " or %zu more", found.len - MAX_CANDIDATES_LISTED);
}
