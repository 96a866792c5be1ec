/* left_out_services - finds the services that a file must lose so that the others can be loaded */
#include <stdlib.h>
#include <string.h>

#include "loader/left_out_services_p.h"

static int compare_names(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

void note_service_reference(struct loader *l, uint32_t service, const char *other)
{
	table_add(&l->referrers, hash_text(0, other), service);
}

/* ---- their hosts ---- */

static int compare_keys(const void *a, const void *b)
{
	return ORDER(*(const uint64_t *)a, *(const uint64_t *)b);
}

/* Numbers of domains can differ between two loads, because services decide about short branches. */
static uint64_t key_of_domain(const struct model *m, domain_id d)
{
	const struct domain *domain = &m->domains[d];
	const uint64_t line = hash_mix(hash_pair(domain->pos.file, domain->pos.line));

	return hash_text(domain->pos.col, str_text(m->strings, domain->name)) + line;
}

static void add_hosts(const struct loader *l, const struct service *sv,
                      struct left_out_services *ret)
{
	const struct builder *b = &l->builder;
	const size_t end = sv->first_shard + sv->nshards;

	if (!sv->nshards)
		return;
	for (size_t i = b->first_replica.at[sv->first_shard];
	     i < (end < b->first_replica.len ? b->first_replica.at[end] : b->replicas.len); i++)
		if (b->replicas.at[i] < b->model->ndomains)
			vec_push(&ret->hosts, key_of_domain(b->model, b->replicas.at[i]));
}

void mark_hosts_of_left_out(struct loader *l)
{
	const struct left_out_services *all = l->source->left_out;
	struct model *m = l->builder.model;

	for (domain_id d = 1; all && all->hosts.len && d < m->ndomains; d++) {
		const uint64_t key = key_of_domain(m, d);

		m->domains[d].is_occupied |= bsearch(&key, all->hosts.at, all->hosts.len, sizeof(key),
		                                     compare_keys) &&
		                             !m->domains[d].is_hidden;
	}
}

/* ---- the services ---- */

void list_left_out_services(const struct loader *l, struct left_out_services *ret)
{
	CLEANUP(free_pointer) bool *is_listed = xcalloc(l->services.len + 1, sizeof(*is_listed));
	CLEANUP(vec_release) VEC(uint32_t) open = {0};

	vec_append_all(&open, &l->unknown_services);
	for (size_t i = 0; i < open.len; i++) {
		if (is_listed[open.at[i]])
			continue;
		const char *name = str_text(l->builder.model->strings, l->services.at[open.at[i]].name);

		is_listed[open.at[i]] = true;
		vec_push(&ret->names, arena_strdup(&ret->arena, name));
		add_hosts(l, &l->services.at[open.at[i]], ret);
		TABLE_EACH(at, &l->referrers, hash_text(0, name))
			vec_push(&open, table_value(&l->referrers, at));
	}
	vec_sort(&ret->names, compare_names);
	vec_sort(&ret->hosts, compare_keys);
}

bool is_left_out(const struct loader *l, const char *service)
{
	const struct left_out_services *all = l->source ? l->source->left_out : NULL;

	return all && bsearch(&service, all->names.at, all->names.len, sizeof(service), compare_names);
}

void left_out_services_release(struct left_out_services *all)
{
	vec_free(&all->names);
	vec_free(&all->hosts);
	arena_release(&all->arena);
}
