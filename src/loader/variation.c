/* variation - loads a file with more domains, for the trials of advice */
#include <string.h>

#include "loader/loader_p.h"
#include "model/changed_model.h"

enum { NEW_CHILDREN = 3 }; /* room for a majority */

/* Adds a domain with descendants down to `deepest`. The first `forks` levels have several. */
static void add_branch(struct loader *l, unsigned deepest, unsigned forks)
{
	struct builder *b = &l->builder;
	const char *name = arena_printf(&l->arena, "new-domain-%zu", b->domains.len);
	const domain_id d = builder_open_domain(b, str_intern(b->model->strings, name, strlen(name)),
	                                        b->domains.at[1].pos);

	for (unsigned i = 0; b->domains.at[d].level < deepest && i < (forks ? NEW_CHILDREN : 1); i++)
		add_branch(l, deepest, forks ? forks - 1 : 0);
	builder_close_domain(b);
}

static bool has_only_child(const struct builder *b, domain_id d)
{
	return d + 1ul < b->domains.len && b->domains.at[d + 1].end == b->domains.len;
}

void add_varied_domains(struct loader *l)
{
	const struct text_variation *v = l->source->variation;
	struct builder *b = &l->builder;
	unsigned deepest = 0;

	if (!v || !v->new_domains || b->open != ROOT || b->domains.len < 2 ||
	    b->domains.len > MAX_DOMAINS / 2)
		return;
	VEC_EACH(d, &b->domains)
		deepest = MAX(deepest, d->level);
	/* a new zone goes into the only region, or else gets a region of its own */
	while (b->domains.at[b->open].level + 1 < v->level && has_only_child(b, b->open))
		b->open++;
	const bool is_at_level = b->domains.at[b->open].level + 1 == v->level;

	for (uint32_t i = 0; i < v->new_domains; i++)
		add_branch(l, deepest, is_at_level ? 2 : 0);
	while (b->open != ROOT)
		builder_close_domain(b);
}
