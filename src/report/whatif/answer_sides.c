/* answer_sides - the sides of a partition, below the table of `faultline whatif` */
#include "report/whatif/whatif_p.h"
#include "words/name_words.h"
#include "words/phrases.h"

enum { MOST_SIDES = 4, MOST_PLACES = 4, MOST_SERVICES = 6 };

typedef VEC(uint32_t) id_list;

static unsigned count_sides(const struct outcome_table *t)
{
	unsigned n = 0;

	ARRAY_EACH(side, t->sides, t->model->ndomains)
		if (*side > n)
			n = *side;
	return n;
}

/* Lists the outermost domains that are completely on a side. */
static void list_places(const struct outcome_table *t, unsigned side, id_list *ret)
{
	for (domain_id d = ROOT + 1; d < t->model->ndomains; d++)
		if (t->sides[d] == side && t->sides[t->model->domains[d].parent] != side)
			vec_push(ret, d);
}

/* Adds "dc2 and site3", or "everything but n4". */
static void add_places(struct strbuf *sb, const struct outcome_table *t, unsigned side)
{
	CLEANUP(vec_release) id_list own = {0}, others = {0};
	const id_list *named = &own;

	list_places(t, side, &own);
	if (own.len > MOST_PLACES && count_sides(t) == 2)
		list_places(t, 3 - side, &others);
	if (others.len && others.len <= MOST_PLACES) {
		sb_add(sb, "everything but ");
		named = &others;
	}
	sb_add_list_of(sb, t->model, named->at, named->len, MOST_PLACES, sb_add_place);
}

/* Returns a domain without children on a side. */
static domain_id find_machine(const struct outcome_table *t, unsigned side)
{
	domain_id d = ROOT;

	while (t->sides[d] != side || has_children(t->model, d))
		d++;
	return d;
}

/* Returns whether all shards of a service accept all writes of the clients in a domain. */
static bool accepts_all_writes(const struct state *s, const struct service *sv, domain_id clients,
                               bool *accepts_some)
{
	bool accepts_all = true;

	for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++) {
		enum answer writes = state_client_answers(s, g, clients).writes;

		accepts_all &= writes == ANSWER_YES;
		*accepts_some |= is_yes_or_partial(writes);
	}
	return accepts_all;
}

static void add_services(struct strbuf *sb, const struct model *m, const id_list *services)
{
	sb_add_list_of(sb, m, services->at, services->len, MOST_SERVICES, sb_add_name_of_service);
}

/* Adds "can write to db and web, and to part of orders", about the clients on a side. */
static void add_writes(struct strbuf *sb, const struct outcome_table *t, unsigned side)
{
	const struct model *m = t->model;
	const domain_id clients = find_machine(t, side);
	CLEANUP(vec_release) id_list whole = {0}, partly = {0};
	uint32_t nservices = 0;

	for (uint32_t v = 0; v < m->nservices; v++) {
		bool accepts_some = false;

		if (m->services[v].implied || !m->services[v].nshards)
			continue;
		nservices++;
		if (accepts_all_writes(t->state, &m->services[v], clients, &accepts_some))
			vec_push(&whole, v);
		else if (accepts_some)
			vec_push(&partly, v);
	}
	if (!whole.len && !partly.len) {
		sb_add(sb, "can't write");
		return;
	}
	if (whole.len == nservices) {
		sb_add(sb, nservices == 1 ? "can write" : "can write to all services");
		return;
	}
	sb_add(sb, "can write only to ");
	if (whole.len)
		add_services(sb, m, &whole);
	if (!partly.len)
		return;
	sb_add(sb, whole.len ? ", and to part of " : "part of ");
	add_services(sb, m, &partly);
}

/* Returns whether the table names a side, or a note can. */
static bool mentions_sides(const struct outcome_table *t)
{
	VEC_EACH(line, &t->lines)
		if (line->sides[0] || line->now->waits_for != NO_SERVICE)
			return true;
	return false;
}

static bool rows_differ_in_side(const struct outcome_table *t)
{
	unsigned seen = 0;

	VEC_EACH(line, &t->lines) {
		if (!line->sides[0] || line->now->outcome.split)
			continue;
		if (seen && line->sides[0] != seen)
			return true;
		seen = line->sides[0];
	}
	return false;
}

void sb_add_sides(struct strbuf *sb, const struct outcome_table *t)
{
	if (!t->sides || !mentions_sides(t))
		return;
	const unsigned nsides = count_sides(t);

	for (unsigned side = 1; side <= nsides && side <= MOST_SIDES; side++) {
		sb_addf(sb, "  Side %u is ", side);
		add_places(sb, t, side);
		sb_add(sb, ". Clients there ");
		add_writes(sb, t, side);
		sb_add(sb, ".\n");
	}
	if (nsides > MOST_SIDES)
		sb_add_phrase(sb, NULL, "  Not shown: {count %u|more side|more sides}.\n",
		              nsides - MOST_SIDES);
	if (rows_differ_in_side(t))
		sb_add(sb, "  A row shows only one side. No other side does better.\n");
}
