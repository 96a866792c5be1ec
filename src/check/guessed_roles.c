/* guessed_roles - says in a finding that its failure depends on roles which a table leaves open */
#include "check/check_p.h"
#include "model/unknowns.h"
#include "words/phrases.h"

static bool fails_in(const struct model *m, const struct finding_text *w, domain_id d)
{
	VEC_EACH(p, &w->failed)
		if (place_covers(m, *p, d))
			return true;
	return false;
}

/* Returns whether the failure would take other positions of the list in the unknown's order. */
static bool order_changes_failure(const struct model *m, const struct unknown *u,
                                  const struct finding_text *w)
{
	const struct unknown_value *v = unknown_value(u);
	const uint32_t shard = m->services[u->service].first_shard;
	const domain_id *places = shard_places(m, shard);

	for (uint32_t i = 0; v->norder == shard_size(m, shard) && i < v->norder; i++)
		if (fails_in(m, w, places[i]) != fails_in(m, w, places[v->order[i]]))
			return true;
	return false;
}

void note_guessed_roles(const struct check *c, uint32_t service, struct finding_text *w)
{
	if (!w->failed.len || c->m->services[service].sem.has_unknown_leader)
		return;
	UNKNOWNS_EACH(u, c->m, service) {
		if (!u->is_choice || u->is_assumed || !order_changes_failure(c->m, u, w))
			continue;
		vec_push(&w->causes,
		         TEXT(&c->diags->arena, sb_add_phrase, c->m,
		              "{text %s}, so this assumes that {text %s}", u->text, u->assumes));
		return;
	}
}
