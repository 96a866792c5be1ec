/* export_contents - finds the shards and machines that a `from` selects in its exports */
#include "loader/sections/export_contents_p.h"

#include <string.h>

#include "base/bisect.h"
#include "base/glob.h"
#include "base/path.h"
#include "loader/sections/from_p.h"
#include "model/names.h"

size_t first_service_in_rows(const struct imported_export *t)
{
	const struct export_contents *r = t->contents;

	return bisect_last_upto(r->services.at, r->services.len, sizeof(*r->services.at),
	                        t->rows.first);
}

bool is_service_selected(const struct imported_export *t, uint32_t service)
{
	return !t->service.text || !strcmp(t->contents->inv.services.at[service].name, t->service.text);
}

uint32_t next_selected(const struct imported_export *t, uint32_t next, uint32_t end)
{
	const struct found_shard *shards = t->contents->inv.shards.at;

	for (next = MAX(next, t->rows.first); next < MIN(end, t->rows.end); next++)
		if ((!t->group || !strcmp(shards[next].name, t->group)) &&
		    (!t->only.n || glob_matches_any(t->only.at, t->only.n, shards[next].name)) &&
		    !glob_matches_any(t->except.at, t->except.n, shards[next].name))
			return next;
	return end;
}

const struct found_shard *next_selected_shard(struct imported_export *t,
                                              const struct found_shard *last)
{
	const struct export_contents *r = t->contents;
	const struct found_shard *shards = r->inv.shards.at;
	uint32_t next = last ? (uint32_t)(last - shards) + 1 : 0;

	for (t->at = last ? t->at : first_service_in_rows(t); t->at < r->services.len; t->at++) {
		const struct service_shards *s = &r->services.at[t->at];

		if (s->first >= t->rows.end)
			break;
		if (next >= s->end || !is_service_selected(t, s->service))
			continue;
		next = next_selected(t, MAX(next, s->first), s->end);
		if (next < s->end)
			return shards + next;
	}
	return NULL;
}

const char *import_file_name(const struct loader *l, const struct imported_export *t,
                             const struct found_shard *shard)
{
	return path_file_name(
		source_file(l->source, t->contents->inv.services.at[shard->service].pos.file)->name);
}

const char *mapped_name(struct loader *l, const struct imported_export *t,
                        const struct found_machine *m)
{
	const char *form = t->names.text, *hole = strstr(form, "{}");
	const char *own = m->number ? m->number : m->name;

	return hole ? arena_printf(&l->arena, "%.*s%s%s", (int)(hole - form), form, own, hole + 2) :
	              form;
}

static domain_id domain_named(const struct loader *l, const char *name)
{
	const struct model *m = l->builder.model;
	place_id found;

	if (!name || place_resolve(m, name, strlen(name), &found, NULL, 0, NULL) != RESOLVE_OK ||
	    found == ROOT || found >= m->ndomains)
		return NO_DOMAIN;
	return found;
}

domain_id look_up_machine(struct loader *l, const struct imported_export *t,
                          const struct found_machine *m)
{
	const struct found_domain *own = &t->contents->inv.domains.at[m->domain];
	const char *names[] = {own->reference, own->name, m->number, m->host};
	domain_id found = NO_DOMAIN;

	if (t->names.text)
		return domain_named(l, mapped_name(l, t, m));
	for (size_t i = 0; i < COUNT_OF(names) && found == NO_DOMAIN; i++)
		found = domain_named(l, names[i]);
	return found;
}
