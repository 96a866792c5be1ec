/*
 * groups - exports with several services, such as a table of an inventory's groups
 *
 * Each service takes the rows with its name. A group that none takes is another job of its
 * machines.
 */
#include "loader/sections/groups_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/bisect.h"
#include "base/messages.h"
#include "loader/references_p.h"
#include "loader/sections/export_contents_p.h"
#include "loader/sections/from_p.h"
#include "loader/sections/sections_p.h"
#include "loader/system/system_p.h"
#include "loader/unknowns_p.h"
#include "model/alike_names.h"
#include "model/job_names.h"

/* ---- the rows with the name of a service ---- */

static const struct found_service *service_of(const struct export_contents *r,
                                              const struct found_shard *shard)
{
	return &r->inv.services.at[shard->service];
}

/* In a table without a column of services, each shard is a group. */
static const char *group_of(const struct export_contents *r, const struct found_shard *shard)
{
	return service_of(r, shard)->is_unnamed ? shard->name : service_of(r, shard)->name;
}

/* Returns the length of the longest text that two names share, in any case. */
static size_t longest_common_part(const char *a, const char *b)
{
	size_t longest = 0;

	for (; *a; a++)
		for (const char *at = b; *at; at++) {
			size_t n = 0;

			while (a[n] && ascii_lower(a[n]) == ascii_lower(at[n]))
				n++;
			longest = MAX(longest, n);
		}
	return longest;
}

/* Returns a misspelling of the name, or else the group most like it, as postgres_nodes is. */
static const char *find_nearest_group(struct imported_export *t, const char *service)
{
	struct did_you_mean near = did_you_mean_begin(service);
	const char *nearest = NULL;
	size_t most = 0;

	for (const struct found_shard *shard = next_selected_shard(t, NULL); shard;
	     shard = next_selected_shard(t, shard)) {
		const char *group = group_of(t->contents, shard);
		const size_t common = longest_common_part(service, group);

		did_you_mean_offer(&near, group);
		if (!nearest || common > most || (common == most && strlen(group) < strlen(nearest)))
			nearest = group;
		most = MAX(most, common);
	}
	return near.best ? near.best : nearest;
}

/* Returns the `from` that takes one group of the table with this shard. */
static const char *from_with_group(struct loader *l, const struct imported_export *t,
                                   const struct found_shard *shard, const char *group)
{
	return arena_printf(&l->arena, "from: {file: %s, %s: %s}", t->written_files,
	                    service_of(t->contents, shard)->is_unnamed ? "only" : "service",
	                    shown(l, group));
}

static void report_missing_group(struct loader *l, struct imported_export *t,
                                 const struct found_shard *first, const char *service)
{
	struct diag *d = error_at(l, NO_SHARDS, t->pos, "%s has no rows for '%s'",
	                          shown(l, import_file_name(l, t, first)), shown(l, service));

	add_hint(l, d, "add them, or select its group, as in '%s'",
	         from_with_group(l, t, first, find_nearest_group(t, service)));
	d->alternative = "if all rows are its shards, write 'shards' instead of 'replicas'";
}

/* Refuses a group with the service's name in another spelling. Returns whether there is one. */
static bool refuse_respelled_group(struct loader *l, struct imported_export *t, const char *service)
{
	for (const struct found_shard *shard = next_selected_shard(t, NULL); shard;
	     shard = next_selected_shard(t, shard)) {
		const char *group = group_of(t->contents, shard);

		if (!strcmp(group, service) || !names_are_typed_alike(group, service))
			continue;
		struct diag *d = error_at(l, NO_SHARDS, t->pos, "%s spells '%s' as '%s' in some rows",
		                          shown(l, import_file_name(l, t, shard)), shown(l, service),
		                          shown(l, group));

		add_hint(l, d, "spell it in one way, or select it with '%s'",
		         from_with_group(l, t, shard, service));
		return true;
	}
	return false;
}

/* Lists the first and the last shard of each group in `groups`. */
static void index_groups(struct export_contents *r)
{
	VEC_EACH(s, &r->services)
		for (uint32_t i = s->first; i < s->end; i++)
			if (i == s->first || i + 1 == s->end || r->inv.services.at[s->service].is_unnamed)
				table_add(&r->groups, hash_of_typed_name(group_of(r, &r->inv.shards.at[i])), i);
}

/* Narrows the rows to those from the first to the last group whose name is typed like `name`. */
static void narrow_rows(struct imported_export *t, const char *name)
{
	struct export_contents *r = t->contents;

	if (!r->groups.len)
		index_groups(r);
	t->rows.first = UINT32_MAX;
	t->rows.end = 0;
	TABLE_EACH(at, &r->groups, hash_of_typed_name(name)) {
		t->rows.first = MIN(t->rows.first, table_value(&r->groups, at));
		t->rows.end = MAX(t->rows.end, table_value(&r->groups, at) + 1);
	}
}

bool select_own_rows(struct loader *l, struct imported_export *t, const char *service)
{
	const struct found_shard *first = next_selected_shard(t, NULL), *shard;

	if (!first || !service_of(t->contents, first)->is_of_table)
		return true;
	t->contents->selected = t->pos;
	if (t->service.text || !next_selected_shard(t, first))
		return true;
	struct imported_export whole = *t;

	narrow_rows(t, service);
	for (shard = next_selected_shard(t, NULL); shard; shard = next_selected_shard(t, shard)) {
		if (strcmp(group_of(t->contents, shard), service) != 0)
			continue;
		if (refuse_respelled_group(l, t, service))
			return false;
		t->service = (struct scalar){service_of(t->contents, shard)->name, t->pos};
		t->group = service_of(t->contents, shard)->is_unnamed ? service : NULL;
		return true;
	}
	report_missing_group(l, &whole, first, service);
	return false;
}

/* ---- groups that are other jobs ---- */

/* A group that no service imports. */
struct unused_group {
	const char *name;
	const char *file;     /* the table */
	struct src_pos pos;   /* of a `from` that reads it */
	domain_list machines; /* those that the topology has */
};

static bool is_in_group(const struct unused_group *group, domain_id d)
{
	return bsearch(&d, group->machines.at, group->machines.len, sizeof(d), bisect_compare);
}

static bool has_all_machines(const struct model *m, const struct unused_group *group)
{
	for (domain_id d = 1; d < m->ndomains; d++)
		if (!domain_has_children(m, d) && !is_in_group(group, d))
			return false;
	return true;
}

/* Removes the machines that a service with the group's name lists itself. */
static void drop_described_machines(const struct loader *l, struct unused_group *group)
{
	const uint32_t service = find_loaded_service(l, group->name);

	if (service == NO_SERVICE)
		return;
	const struct service *sv = &l->services.at[service];
	CLEANUP(free_pointer) bool *is_listed = xcalloc(l->builder.model->ndomains, sizeof(bool));

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct listed_members listed = listed_members_of(&l->builder, shard);

		ARRAY_EACH(d, listed.places, listed.n)
			is_listed[*d] = true;
	}
	VEC_KEEP(d, &group->machines, !is_listed[*d]);
}

/*
 * If a group stands for a job that the file doesn't describe, marks its machines as occupied, adds
 * an unknown about them, and returns true.
 */
static bool occupy_machines_of_group(struct loader *l, struct unused_group *group)
{
	struct model *m = l->builder.model;

	vec_sort(&group->machines, bisect_compare);
	if (!group->machines.len || has_all_machines(m, group) ||
	    group_name_tells_no_job(m, group->name))
		return false;
	drop_described_machines(l, group);
	if (!group->machines.len)
		return false;
	VEC_EACH(d, &group->machines)
		m->domains[*d].is_occupied = true;
	const struct unknown job = {
		.id = arena_printf(&l->arena, "group-%s", group->name),
		.text = arena_printf(&l->arena, "%s has the group '%s', which no service imports",
	                         group->file, group->name),
		.fix = arena_printf(&l->arena, "add a service named '%s'", group->name),
		.group = group->name,
		.interpretation = INTERPRET_NONE,
		.machines = group->machines.at,
		.nmachines = (uint32_t)group->machines.len,
		.pos = group->pos,
	};

	add_stated_unknown(l, &(struct stated_unknown){.unknown = job});
	return true;
}

/* ---- what no service imports ---- */

/* The services or groups of an export that are left out. */
struct left_out {
	const char *first;
	bool is_of_table;
	uint32_t n;
};

/* Returns whether the shards from `first` to before `end` are a group that has a job. */
static bool occupy_group(struct loader *l, struct export_contents *r, uint32_t first, uint32_t end)
{
	const struct imported_export t = {.names = r->names, .contents = r};
	const struct found_shard *shards = r->inv.shards.at;
	struct unused_group group = {.name = group_of(r, &shards[first]),
	                             .file = import_file_name(l, &t, &shards[first]),
	                             .pos = r->selected};

	ARRAY_EACH(shard, shards + first, end - first)
		ARRAY_EACH(replica, r->inv.replicas.at + shard->first, shard->nreplicas) {
			const domain_id d = look_up_machine(l, &t, &r->inv.machines.at[replica->machine]);

			if (d != NO_DOMAIN)
				vec_push(&group.machines, d);
		}
	const bool is_job = occupy_machines_of_group(l, &group);

	vec_free(&group.machines);
	return is_job;
}

/* Counts the shards from `first` to before `end`, which are one service or group. */
static void count_left_out(struct loader *l, struct export_contents *r, uint32_t first,
                           uint32_t end, struct left_out *ret)
{
	const struct found_shard *shard = &r->inv.shards.at[first];
	const char *name = group_of(r, shard);
	const bool is_of_table = service_of(r, shard)->is_of_table;

	if (word_list_has(&l->taken_services, name) || (is_of_table && !occupy_group(l, r, first, end)))
		return;
	if (!is_of_table)
		vec_push(&l->taken_services, arena_strdup(&l->arena, name)); /* reported once */
	if (!ret->n++)
		*ret = (struct left_out){name, is_of_table, 1};
}

static struct left_out find_left_out(struct loader *l, struct export_contents *r)
{
	struct left_out ret = {0};

	VEC_EACH(shards, &r->services) {
		const bool has_groups = r->inv.services.at[shards->service].is_unnamed;

		for (uint32_t shard = shards->first; has_groups && shard < shards->end; shard++)
			if (!r->is_taken[shard])
				count_left_out(l, r, shard, shard + 1, &ret);
		if (!has_groups && !shards->taken)
			count_left_out(l, r, shards->first, shards->end, &ret);
	}
	return ret;
}

void report_services_left_out(struct loader *l)
{
	VEC_EACH(contents, &l->cached_contents) {
		struct export_contents *r = *contents;
		const struct left_out rest = r->selected.line ? find_left_out(l, r) : (struct left_out){0};

		/* an error may say that a service should take one of these groups */
		if (!rest.n || (rest.is_of_table && l->errors.count))
			continue;
		const char *more = rest.n == 1 ? "" : arena_printf(&l->arena, " and %u more", rest.n - 1);
		struct diag *d = diag_add(l->errors.diags, load_codes[LEFT_OUT_OF_EXPORT].code,
		                          SEVERITY_NOTE, r->selected, MSG_EXPORT_HAS_MORE,
		                          shown(l, rest.first), more);

		if (rest.is_of_table) { /* each group has its own unknown */
			add_hint(l, d, "to check it, add a service named '%s'", shown(l, rest.first));
			continue;
		}
		add_hint(l, d, "add a service with 'service: %s'", shown(l, rest.first));
		add_stated_unknown(l,
		                   &(struct stated_unknown){
							   .unknown = {
								   .id = arena_printf(&l->arena, "left-out-%u", r->selected.line),
								   .text = d->message,
								   .fix = d->hint,
								   .interpretation = INTERPRET_NONE,
								   .pos = r->selected,
							   }});
	}
}
