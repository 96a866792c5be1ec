/* bare_topology - copies domains without shards, and adds more domains */
#include <stdlib.h>
#include <string.h>

#include "advice/moves/suggest_p.h"
#include "model/build.h"
#include "model/machines.h"
#include "model/names.h"

static void find_unknown_domains(struct bare_topology *t)
{
	const struct model *m = &t->model;

	t->unknown = xcalloc(m->ndomains, sizeof(*t->unknown));
	for (domain_id d = 1; d < m->ndomains; d++)
		t->unknown[d] = t->unknown[m->domains[d].parent] || domain_is_unknown(m, d);
}

static void make_analysis_of(struct bare_topology *t, struct work_limit *w)
{
	t->model.nservices = t->model.nshards = t->model.nreplicas = 0;
	t->engine = engine_new(&t->model);
	t->analysis = analysis_new(t->engine);
	t->analysis->work_limit = w;
}

void bare_topology_begin(struct bare_topology *t, const struct model *m, const struct state *start,
                         struct work_limit *w)
{
	*t = (struct bare_topology){.model = *m};
	t->model.arena = (struct arena){0};
	t->gone = xcalloc(m->ndomains, 1);
	for (domain_id d = 0; start && d < m->ndomains; d++) {
		t->gone[d] = state_gone(start, d);
		t->damaged |= t->gone[d] != 0;
	}
	find_unknown_domains(t);
	t->witness_only = xcalloc(m->ndomains, sizeof(*t->witness_only));
	machines_find_witness_sites(m, t->witness_only);
	make_analysis_of(t, w);
}

void bare_topology_end(struct bare_topology *t)
{
	for (uint32_t level = 0; level <= MAX_LEVELS; level++)
		if (t->with_spares[level]) {
			bare_topology_end(t->with_spares[level]);
			free(t->with_spares[level]);
		}
	analysis_free(t->analysis);
	engine_free(t->engine);
	arena_release(&t->model.arena);
	free_all(t->gone, t->unknown, t->witness_only, t->classes.at);
}

/* ---- more domains ---- */

static domain_id shifted(domain_id d, domain_id first, uint32_t shift)
{
	return d < first ? d : d + shift;
}

/* Adds the new domains. Each contains a path of domains down to `deepest` for every replica. */
static void add_domains(const struct domain_expansion *x, domain_id first, uint32_t each,
                        str_id name, struct domain *all)
{
	uint32_t depth = x->deepest > x->level ? (uint32_t)(x->deepest - x->level) : 0;

	for (uint32_t i = 0; i < x->domains; i++) {
		domain_id top = first + i * each, d = top + 1;

		all[top] = (struct domain){name, x->inside, top + each, .level = x->level};
		for (uint32_t r = 0; r < x->replicas && depth; r++)
			for (uint32_t k = 1; k <= depth; k++, d++)
				all[d] = (struct domain){name, k == 1 ? top : d - 1, d + depth - k + 1,
				                         .level = (uint8_t)(x->level + k)};
	}
}

static domain_id *shifted_copy(struct model *m, const domain_id *domains, uint32_t n,
                               domain_id first, uint32_t shift)
{
	domain_id *copy = arena_alloc(&m->arena, (n + 1ul) * sizeof(*copy));

	for (uint32_t i = 0; i < n; i++)
		copy[i] = shifted(domains[i], first, shift);
	return copy;
}

static void shift_shared(struct model *m, domain_id first, uint32_t shift)
{
	m->shared = arena_copy(&m->arena, m->shared, m->nshared * sizeof(*m->shared));
	ARRAY_EACH(s, m->shared, m->nshared) {
		s->members = shifted_copy(m, s->members, s->nmembers, first, shift);
		s->listed = shifted_copy(m, s->listed, s->nlisted, first, shift);
		s->redundant = shifted_copy(m, s->redundant, s->nredundant, first, shift);
		s->partner = shifted(s->partner, first, shift);
	}
}

void bare_topology_extend(struct bare_topology *t, const struct bare_topology *from,
                          const struct domain_expansion *x, domain_id *ret_first,
                          uint32_t *ret_shift)
{
	const struct model *m = &from->model;
	uint32_t each = 1 + (x->deepest > x->level ? x->replicas * (x->deepest - x->level) : 0);
	uint32_t shift = each * x->domains;
	domain_id first = m->domains[x->inside].end;
	struct domain *all;

	*t = (struct bare_topology){.model = *m, .damaged = from->damaged};
	t->model.arena = (struct arena){0};
	t->model.ndomains += shift;
	all = t->model.domains = arena_alloc(&t->model.arena, t->model.ndomains * sizeof(*all));
	t->gone = xcalloc(t->model.ndomains, 1);
	t->witness_only = xcalloc(t->model.ndomains, sizeof(*t->witness_only));
	memset(t->witness_only + first, from->witness_only[x->inside], shift);
	for (domain_id d = 0; d < m->ndomains; d++) {
		struct domain *to = &all[shifted(d, first, shift)];

		*to = m->domains[d];
		to->parent = shifted(to->parent, first, shift);
		if (d >= first || domain_contains(m, d, x->inside))
			to->end += shift;
		t->gone[to - all] = from->gone[d];
		t->witness_only[to - all] = from->witness_only[d];
	}
	add_domains(x, first, each, m->domains[x->inside].name, all);
	shift_shared(&t->model, first, shift);
	struct domain_attributes *own =
		arena_copy(&t->model.arena, m->own_attributes, m->nown_attributes * sizeof(*own));
	struct link *links = arena_copy(&t->model.arena, m->links, m->nlinks * sizeof(*links));
	ARRAY_EACH(o, own, m->nown_attributes)
		o->domain = shifted(o->domain, first, shift);
	ARRAY_EACH(l, links, m->nlinks) {
		l->a = shifted(l->a, first, shift);
		l->b = shifted(l->b, first, shift);
	}
	t->model.own_attributes = own;
	t->model.links = links;
	model_count_levels(&t->model);
	find_unknown_domains(t);
	make_analysis_of(t, from->analysis->work_limit);
	*ret_first = first;
	*ret_shift = shift;
}

struct bare_topology *bare_topology_with_spares(struct bare_topology *t, uint8_t level)
{
	const struct model *m = &t->model;
	struct domain_expansion x = {.inside = ROOT, .level = 1, .deepest = level, .replicas = 1};
	domain_id first;
	uint32_t shift;

	if (t->with_spares[level])
		return t->with_spares[level];
	for (uint32_t i = 0; i < m->nrolesets; i++)
		x.domains = m->rolesets[i].len > x.domains ? m->rolesets[i].len : x.domains;
	x.domains += 2; /* for replicas that lacking.c adds */
	t->with_spares[level] = xcalloc(1, sizeof(*t));
	bare_topology_extend(t->with_spares[level], t, &x, &first, &shift);
	return t->with_spares[level];
}
