/* vague_places - groups the replicas of a shard that may share a domain */
#include "analysis/vague_places.h"

#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/spread.h"
#include "model/alike_names.h"
#include "model/level_names.h"
#include "model/names.h"

static struct vague_places *vague_places_of(struct analysis *a)
{
	if (a->vague)
		return a->vague;
	a->vague = xcalloc(1, sizeof(*a->vague));
	UNKNOWNS_EACH(u, a->model, NO_SERVICE)
	{
		if (unknown_row(u)->changes != CHANGES_LOCATIONS || !unknown_is_open(u))
			continue;
		a->vague->levels.has[level_index(u->location.level)] = true;
		ARRAY_EACH(d, u->machines, u->nmachines)
			table_find_or_add(&a->vague->locations, hash_pair(*d, u->location.level),
			                  (uint32_t)(u - a->model->unknowns));
	}
	return a->vague;
}

bool service_may_have_vague_places(struct analysis *a, uint32_t service)
{
	return vague_places_of(a)->locations.len || service_unknown_machines(a->model, service);
}

/* ---- where one replica may be ---- */

struct whereabouts {
	const struct unknown *unknown; /* NULL if its place is exact */
	domain_id subject;             /* the domain that the unknown is about */
	domain_id area; /* it is somewhere in this domain; NO_DOMAIN if in none of the level */
};

static struct whereabouts find_unknown_location(const struct analysis *a, domain_id place,
                                                uint8_t level)
{
	const struct model *m = a->model;

	if (!a->vague->levels.has[level_index(level)])
		return (struct whereabouts){0};
	for (domain_id d = place; d != ROOT; d = m->domains[d].parent) {
		const uint32_t at = table_first(&a->vague->locations, hash_pair(d, level));

		if (at == TABLE_END)
			continue;
		const struct unknown *u = &m->unknowns[table_value(&a->vague->locations, at)];

		return (struct whereabouts){u, d, unknown_area(m, u, d)};
	}
	return (struct whereabouts){0};
}

/* Returns the unknown that says that a replica is on some machine in its domain, or NULL. */
static const struct unknown *find_unknown_machine(const struct model *m, uint32_t shard, uint16_t i)
{
	const struct unknown *u = service_unknown_machines(m, model_service_of(m, shard));

	if (!u || shard_roles(m, shard)[i] == ROLE_BACKUP)
		return NULL;
	return domain_is_machine_or_part(m, shard_places(m, shard)[i]) ? NULL : u;
}

static struct whereabouts find_whereabouts(const struct analysis *a, uint32_t shard, uint16_t i,
                                           uint8_t level)
{
	const struct model *m = a->model;
	const domain_id place = shard_places(m, shard)[i];
	const struct whereabouts unlocated = find_unknown_location(a, place, level);

	if (unlocated.unknown)
		return unlocated;
	if (m->domains[place].level >= level)
		return (struct whereabouts){.area = domain_at_level(m, place, level)};
	const struct unknown *u = find_unknown_machine(m, shard, i);

	return (struct whereabouts){u, place, u ? domain_known_around(m, place) : NO_DOMAIN};
}

/* Returns whether a replica can be in the domain of another one, wherever that is. */
static bool can_join(const struct model *m, const struct whereabouts *guest,
                     const struct whereabouts *host)
{
	if (!guest->unknown)
		return !host->unknown && guest->area == host->area;
	if (unknown_location(guest->unknown)->is_skipped_level)
		return guest->unknown == host->unknown;
	if (unknown_location(guest->unknown)->has_alike_names)
		return guest->unknown == host->unknown &&
		       domains_may_be_one(m, guest->subject, host->subject);
	return domain_contains(m, guest->area, host->area);
}

/* Returns the unknown because of which a replica may be in a shared domain, or NULL. */
static const struct unknown *find_way_into(const struct analysis *a, uint32_t shard, uint16_t i,
                                           place_id shared)
{
	const struct model *m = a->model;
	const domain_id place = shard_places(m, shard)[i];
	const struct shared *s = &m->shared[shared - m->ndomains];

	for (uint8_t level = 0; level <= m->nlevels; level++) {
		const struct whereabouts w = find_unknown_location(a, place, level ? level : LEVEL_SHARED);

		if (w.unknown && unknown_can_be_in(m, w.unknown, w.subject, shared))
			return w.unknown;
	}
	ARRAY_EACH(member, s->members, s->nmembers)
		if (domain_contains(m, place, *member))
			return find_unknown_machine(m, shard, i);
	return NULL;
}

/* ---- the rows of a shard ---- */

static void add_row(struct vague_places *x, const uint8_t *row, uint16_t n)
{
	for (size_t at = 0; at < x->rows.len; at += n)
		if (!memcmp(x->rows.at + at, row, n))
			return;
	ARRAY_EACH(is_in, row, n)
		vec_push(&x->rows, *is_in);
}

static void draft_tree_rows(struct analysis *a, uint32_t shard, struct vague_class *v)
{
	const struct placement_class *f = &v->worst;
	const uint8_t level = f->vague_level;
	struct whereabouts all[f->n];
	uint8_t row[f->n];

	for (uint16_t i = 0; i < f->n; i++) {
		all[i] = find_whereabouts(a, shard, i, level);
		if (all[i].unknown)
			v->nvague++;
	}
	for (uint16_t host = 0; v->nvague && host < f->n; host++) {
		const uint16_t stated = placement_class_first_in_domain(f, level, host);

		if (all[host].area == NO_DOMAIN)
			continue;
		for (uint16_t i = 0; i < f->n; i++) {
			const bool is_stated = stated != IN_NO_DOMAIN &&
			                       placement_class_first_in_domain(f, level, i) == stated;

			row[i] = is_stated || can_join(a->model, &all[i], &all[host]);
			if (row[i] && !is_stated && !v->unknown)
				v->unknown = all[i].unknown;
		}
		add_row(a->vague, row, f->n);
	}
}

static void draft_shared_rows(struct analysis *a, uint32_t shard, struct vague_class *v)
{
	const struct model *m = a->model;
	const uint16_t n = v->worst.n;
	uint8_t row[n];

	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++) {
		for (uint16_t i = 0; i < n; i++) {
			const bool is_stated = place_covers(m, p, shard_places(m, shard)[i]);
			const struct unknown *u = is_stated ? NULL : find_way_into(a, shard, i, p);

			row[i] = is_stated || u;
			if (!v->unknown)
				v->unknown = u;
		}
		if (memchr(row, 1, n))
			add_row(a->vague, row, n);
	}
}

/* Returns the lasting copy of a draft, whose rows are in a->vague. */
static const struct vague_class *keep_class(struct analysis *a, struct vague_class *draft)
{
	struct vague_places *x = a->vague;
	const uint64_t origin = hash_pair(draft->worst.first_shard,
	                                  (uint32_t)(draft->unknown - a->model->unknowns));
	const uint64_t rows = hash_bytes(x->rows.at, x->rows.len) + draft->worst.vague_level;

	draft->number = table_find_or_add(&x->index, hash_mix(origin) + rows, (uint32_t)x->classes.len);
	if (draft->number == x->classes.len) {
		draft->worst.coverage = ARENA_COPY(&a->arena, &x->rows);
		draft->worst.nshared = (uint16_t)(x->rows.len / draft->worst.n);
		draft->worst.closing = NULL;
		vec_push(&x->classes, arena_copy(&a->arena, draft, sizeof(*draft)));
	}
	return x->classes.at[draft->number];
}

const struct vague_class *vague_class_of(struct analysis *a, uint32_t shard, uint8_t level)
{
	const struct placement_class *f = placement_class_of(a, shard);

	if (!service_may_have_vague_places(a, f->service))
		return NULL;
	struct vague_class draft = {.worst = *f, .shard = shard};

	draft.worst.vague_level = level;
	vec_clear(&a->vague->rows);
	if (level == LEVEL_SHARED)
		draft_shared_rows(a, shard, &draft);
	else if (a->model->level_count[level])
		draft_tree_rows(a, shard, &draft);
	return draft.unknown ? keep_class(a, &draft) : NULL;
}

void list_vague_classes(struct analysis *a, uint32_t service, uint8_t level, vague_class_list *ret)
{
	const struct service *sv = &a->model->services[service];
	CLEANUP(table_release) struct table seen = {0};

	vec_clear(ret);
	if (!service_may_have_vague_places(a, service))
		return;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct vague_class *v = vague_class_of(a, shard, level);

		if (v && table_find_or_add(&seen, hash_mix(v->number), shard) == shard)
			vec_push(ret, v);
	}
}

/* ---- anti-affinity ---- */

/* Returns whether a row has a replica that counts for anti-affinity, and is in no other row. */
static bool has_own_replica(const struct placement_class *f, uint16_t row, const bool *is_dropped)
{
	for (uint16_t i = 0; i < f->n; i++) {
		bool is_own = spread_counts_replica(f, i) && spread_is_in_domain(f, LEVEL_SHARED, row, i);

		for (uint16_t other = 0; is_own && other < f->nshared; other++)
			is_own = other == row || is_dropped[other] ||
			         !spread_is_in_domain(f, LEVEL_SHARED, other, i);
		if (is_own)
			return true;
	}
	return false;
}

/* Returns how few domains can hold all replicas. Areas are nested, so dropping rows finds that. */
static uint32_t count_fewest_domains(const struct placement_class *f)
{
	CLEANUP(free_pointer) bool *is_dropped = xcalloc(f->nshared, sizeof(*is_dropped));
	uint32_t n = 0;

	for (uint16_t row = 0; row < f->nshared; row++) {
		is_dropped[row] = !has_own_replica(f, row, is_dropped);
		n += !is_dropped[row];
	}
	return n;
}

bool vague_class_keeps_spread(const struct analysis *a, const struct vague_class *v,
                              const struct spread_requirement *rule)
{
	const struct placement_class *f = &v->worst;

	if (rule->kind == SPREAD_AT_LEAST)
		return rule->level == LEVEL_SHARED || count_fewest_domains(f) >= rule->count;
	if (f->copies && rule->level != LEVEL_SHARED)
		return count_fewest_domains(f) * spread_allowed_copies(f, rule) >= f->copies;
	return spread_fullest_domain(f, LEVEL_SHARED).most <=
	       spread_allowed(f, &a->model->services[f->service], rule);
}
