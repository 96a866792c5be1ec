/* map_services - the services in each domain of the map, whether it is up or not */
#include "ui/view/map/map_p.h"

#include <stdlib.h>

#include "base/bisect.h"
#include "base/text.h"

/* ---- finding them ---- */

void hosted_services_release(struct hosted_cache *cache)
{
	free(cache->of_place);
	arena_release(&cache->arena);
	*cache = (struct hosted_cache){.model = NULL};
}

/* The shards on a domain ascend, so it skips all but the first of each service. */
static void mark_services_on(const struct model *m, domain_id d, bool *is_there)
{
	const struct shards_on *on = model_shards_on(m);

	for (size_t i = on->first[d], end = on->first[d + 1]; i < end;) {
		const uint32_t service = model_service_of(m, on->shards[i]);
		const struct service *sv = &m->services[service];

		is_there[service] = is_there[service_owner(m, service)] = true;
		i += bisect_first_from(on->shards + i, end - i, sizeof(*on->shards),
		                       sv->first_shard + sv->nshards);
	}
}

static struct hosted_services list_services(struct hosted_cache *cache, place_id p)
{
	const struct model *m = cache->model;
	CLEANUP(free_pointer) bool *is_there = xcalloc(m->nservices + 1ul, sizeof(*is_there));
	CLEANUP(vec_release) VEC(uint32_t) services = {0};
	uint32_t n;
	const domain_id *members = place_domains(m, &p, &n);

	ARRAY_EACH(member, members, n)
		for (domain_id d = *member; d < m->domains[*member].end; d++)
			mark_services_on(m, d, is_there);
	for (uint32_t service = 0; service < m->nservices; service++)
		if (is_there[service] || m->services[service].outside == p)
			vec_push(&services, service);
	return (struct hosted_services){ARENA_COPY(&cache->arena, &services), (uint32_t)services.len,
	                                true};
}

void hosted_services_find(struct ui *ui, place_id p)
{
	const struct model *m = ui->m;
	struct hosted_cache *cache = &MAP(ui)->hosted;

	if (cache->model != m) {
		hosted_services_release(cache);
		cache->model = m;
		cache->of_place = xcalloc((size_t)m->ndomains + m->nshared, sizeof(*cache->of_place));
	}
	if (p != NO_PLACE && !cache->of_place[p].is_known)
		cache->of_place[p] = list_services(cache, p);
}

/* Until they are known, there are none. */
static struct hosted_services services_of(const struct ui *ui, place_id p)
{
	const struct hosted_cache *cache = &MAP(ui)->hosted;

	if (cache->model != ui->m || p == NO_PLACE)
		return (struct hosted_services){.len = 0};
	return cache->of_place[p];
}

/* ---- showing them ---- */

bool is_hosted_in(const struct ui *ui, uint32_t service, place_id p)
{
	const struct hosted_services all = services_of(ui, p);
	const size_t at = bisect_first_from(all.at, all.len, sizeof(*all.at), service);

	return at < all.len && all.at[at] == service;
}

void put_hosted_services(const struct ui *ui, struct pen *pen, place_id p, enum text_style style)
{
	const struct hosted_services all = services_of(ui, p);
	const size_t n = bisect_first_from(all.at, all.len, sizeof(*all.at),
	                                   model_count_own_services(ui->m));

	for (size_t i = 0; i < n; i++) {
		const char *name = service_name(ui, all.at[i]);
		const bool is_last = i + 1 == n;

		if (text_cells(name) + (is_last ? 0 : text_cells(", 100 more")) > pen_room(pen)) {
			pen_hint(pen, i ? "%zu more" : "%zu", n - i);
			return;
		}
		pen_putf(pen, style, "%s%s", name, is_last ? "" : ", ");
	}
}
