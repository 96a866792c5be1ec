/* short_branches - inserts hidden parents where a branch skips levels, and reviews the result */
#include "loader/sections/short_branches_p.h"

#include "base/messages.h"
#include "loader/sections/sections_p.h"
#include "loader/sections/shared_domains_p.h"
#include "loader/unknowns_p.h"
#include "model/level_names.h"
#include "model/names.h"
#include "model/telling_names.h"

/* ---- hidden parents ---- */

struct padded_tree {
	struct builder *builder;
	const struct domain *written;
	const uint8_t *levels; /* [written domain] */
	domain_id *numbers;    /* [written domain] its number in the builder */
};

/* Adds a written domain to the open one, with its hidden parents and all that is inside it. */
static void add_padded(const struct padded_tree *t, domain_id written)
{
	struct builder *b = t->builder;
	const struct domain *from = &t->written[written];
	const domain_id d = builder_open_domain(b, from->name, from->pos);

	if (b->domains.at[d].level < t->levels[written]) {
		b->domains.at[d].is_hidden = true;
		add_padded(t, written);
	} else {
		t->numbers[written] = d;
		b->domains.at[d].evidence = from->evidence;
		b->domains.at[d].is_list_item = from->is_list_item;
		b->domains.at[d].has_guessed_level = from->has_guessed_level;
		for (domain_id child = written + 1; child < from->end; child = t->written[child].end)
			add_padded(t, child);
	}
	builder_close_domain(b);
}

static void renumber_domains(domain_id *domains, size_t n, const domain_id *numbers)
{
	ARRAY_EACH(d, domains, n)
		*d = numbers[*d];
}

/* Updates what an imported topology has recorded about its domains. */
static void renumber_imported(struct loader *l, const domain_id *numbers)
{
	renumber_domains(l->found_down.at, l->found_down.len, numbers);
	VEC_EACH(disk, &l->found_disks)
		disk->domain = numbers[disk->domain];
	VEC_EACH(draft, &l->shared)
		renumber_domains(draft->shared.members, draft->shared.nmembers, numbers);
	VEC_EACH(stated, &l->stated_unknowns)
		renumber_domains(stated->unknown.machines, stated->unknown.nmachines, numbers);
}

static uint64_t count_padded_domains(const struct builder *b, const uint8_t *levels)
{
	uint64_t n = 0;

	for (domain_id d = 1; d < b->domains.len; d++)
		n += (unsigned)(levels[d] - levels[b->domains.at[d].parent]);
	return n;
}

static void copy_evidence(struct builder *b, const struct model *from)
{
	domain_id written = ROOT;

	ARRAY_EACH(domain, from->domains, from->ndomains)
		if (!domain->is_hidden && written < b->domains.len)
			b->domains.at[written++].evidence = domain->evidence;
}

void pad_short_branches(struct loader *l)
{
	struct builder *b = &l->builder;

	if (l->reviewed)
		copy_evidence(b, l->reviewed);
	CLEANUP(free_pointer) uint8_t *levels = b->open == ROOT ? decide_domain_levels(l) : NULL;
	const size_t n = b->domains.len;

	if (!levels)
		return;
	if (count_padded_domains(b, levels) > MAX_DOMAINS) {
		error_at(l, TOO_MANY_DOMAINS, b->domains.at[n - 1].pos, MSG_TOO_MANY_DOMAINS, MAX_DOMAINS);
		return;
	}
	CLEANUP(arena_release) struct arena arena = {0};
	const struct padded_tree t = {b, ARENA_COPY(&arena, &b->domains), levels,
	                              arena_alloc(&arena, n * sizeof(*t.numbers))};

	b->model->has_short_branches = true;
	b->domains.len = 1;
	for (domain_id d = 1; d < n; d = t.written[d].end)
		add_padded(&t, d);
	renumber_imported(l, t.numbers);
}

/* ---- what the services say ---- */

enum domain_use {
	USED_BY_SERVER = 1, /* a self-hosted replica is on it */
	USED_BY_BACKUP = 2,
	USED_AS_PLACE = 4, /* no machine is used in this way */
	HAS_PLACES = 8,    /* one of the items in its list is used as a place */
	NAMED_FOR_SERVICE = 16,
};

static bool is_short_leaf(const struct model *m, domain_id d, unsigned machines)
{
	return m->domains[d].level < machines && m->level_count[machines] && !domain_has_children(m, d);
}

static bool is_moved_by_guess(const struct model *m, domain_id d)
{
	return m->domains[d].has_guessed_level && m->domains[d].level > domain_written_depth(m, d);
}

static bool has_leaves_to_review(const struct model *m, unsigned machines)
{
	for (domain_id d = 1; d < m->ndomains; d++)
		if (is_moved_by_guess(m, d) || is_short_leaf(m, d, machines))
			return true;
	return false;
}

static enum domain_use use_by_replica(const struct model *m, const struct service *sv,
                                      uint32_t shard, uint32_t replica)
{
	if (shard_roles(m, shard)[replica] == ROLE_BACKUP)
		return USED_BY_BACKUP;
	return sv->regional ? USED_AS_PLACE : USED_BY_SERVER;
}

static void mark_uses_by_service(const struct model *m, const struct service *sv, uint8_t *uses)
{
	const unsigned machines = level_of_list_items(m);

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			const domain_id d = shard_places(m, shard)[i];
			const enum domain_use use = use_by_replica(m, sv, shard, i);

			uses[d] |= (uint8_t)use;
			if (use == USED_BY_SERVER && is_short_leaf(m, d, machines) &&
			    name_is_numbered(place_name(m, d), str_text(m->strings, sv->name)))
				uses[d] |= NAMED_FOR_SERVICE;
		}
}

/* Returns [ndomains], for the caller to free: the bits of enum domain_use. */
static uint8_t *find_domain_uses(const struct loader *l)
{
	const struct model *m = l->model;
	uint8_t *uses = xcalloc(m->ndomains, sizeof(*uses));

	ARRAY_EACH(sv, m->services, model_count_own_services(m))
		mark_uses_by_service(m, sv, uses);
	VEC_EACH(stated, &l->stated_levels)
		uses[stated->domain] |= USED_AS_PLACE;
	ARRAY_EACH(own, m->own_attributes, m->nown_attributes)
		if (own->attributes.rtt != DURATION_NONE)
			uses[own->domain] |= USED_AS_PLACE;
	for (domain_id d = 1; d < m->ndomains; d++)
		if (is_moved_by_guess(m, d) && uses[d] & USED_AS_PLACE)
			uses[domain_written_parent(m, d)] |= HAS_PLACES;
	return uses;
}

static enum level_evidence weigh_uses(const struct model *m, domain_id d, const uint8_t *uses)
{
	if (!is_moved_by_guess(m, d))
		return uses[d] & NAMED_FOR_SERVICE ? EVIDENCE_OF_MACHINE : EVIDENCE_NONE;
	if (uses[d] & USED_AS_PLACE || uses[d] == USED_BY_BACKUP)
		return EVIDENCE_OF_PLACE;
	if (uses[domain_written_parent(m, d)] & HAS_PLACES && !(uses[d] & USED_BY_SERVER))
		return EVIDENCE_OF_PLACE;
	return EVIDENCE_NONE;
}

bool review_short_branches(const struct loader *l)
{
	struct model *m = l->model;
	bool has_evidence = l->stated_levels.len;

	if (!has_evidence && !has_leaves_to_review(m, level_of_list_items(m)))
		return false;
	CLEANUP(free_pointer) uint8_t *uses = find_domain_uses(l);

	for (domain_id d = 1; d < m->ndomains; d++) {
		m->domains[d].evidence = (uint8_t)weigh_uses(m, d, uses);
		has_evidence |= m->domains[d].evidence != EVIDENCE_NONE;
	}
	VEC_EACH(stated, &l->stated_levels)
		m->domains[stated->domain].evidence = (uint8_t)(EVIDENCE_OF_LEVEL + stated->level);
	return has_evidence;
}
