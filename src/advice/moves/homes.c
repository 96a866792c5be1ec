/* homes - lists and ranks the machines that one replica can go to */
#include "advice/moves/homes.h"

#include "advice/moves/suggest_p.h"
#include "model/level_names.h"

/* Limits that keep a key press quick: replicas of a shard that is checked, and homes tried. */
enum { MAX_CHECKED_REPLICAS = 32, MAX_TRIED = 256 };

struct homes {
	const struct model *m;
	const struct state *state;
	domain_id from;
	uint8_t level;
	bool is_regional;    /* a replica is a whole zone or region */
	bool shares_homes;   /* the shard has several replicas in one domain already */
	place_list places;   /* of all replicas, with the new one */
	uint32_t replica;    /* index in `places` */
	VEC(uint8_t) roles;
	struct machine_survey survey;
	uint32_t service, shard;
	struct apart_index *apart;
	struct bare_topology topology;
	struct checker_set checkers; /* `full` is NULL if requirements don't decide */
};

static uint32_t count_replicas_on(const struct homes *h, domain_id d)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < h->places.len; i++)
		n += h->places.at[i] == d && i != h->replica;
	return n;
}

static void copy_members(struct homes *h, const struct replica_edit *edit)
{
	for (uint32_t i = 0; i < shard_size(h->m, edit->shard); i++) {
		domain_id d = shard_places(h->m, edit->shard)[i];

		h->shares_homes |= count_replicas_on(h, d) > 0;
		vec_push(&h->places, d);
		vec_push(&h->roles, shard_roles(h->m, edit->shard)[i]);
	}
	h->replica = edit->from == NO_DOMAIN ? (uint32_t)h->places.len : edit->replica;
	if (edit->from != NO_DOMAIN)
		return;
	vec_push(&h->places, shard_places(h->m, edit->shard)[0]);
	vec_push(&h->roles, edit->role);
}

struct homes *homes_new(const struct state *s, const struct replica_edit *edit)
{
	const struct model *m = engine_model(state_first_engine(s));
	uint32_t service = model_service_of(m, edit->shard);
	const struct service *sv = &m->services[service];
	struct homes *h = xcalloc(1, sizeof(*h));

	*h = (struct homes){.m = m, .state = s, .from = edit->from, .replica = ANY_REPLICA};
	copy_members(h, edit);
	h->service = service;
	h->shard = edit->shard;
	h->apart = apart_index_new(m);
	h->is_regional = sv->regional;
	h->level = m->domains[h->places.at[h->replica]].level;
	h->survey = survey_begin(m);
	survey_select(&h->survey, service);
	bare_topology_begin(&h->topology, m, NULL, NULL);
	if (sv->nspread + sv->nsurvive && !sv->sem.copies.n && h->places.len <= MAX_CHECKED_REPLICAS)
		h->checkers.full = placement_checker_new(&h->topology, sv, h->roles.at,
		                                         (uint16_t)h->places.len, h->places.at,
		                                         shard_own_delays(m, edit->shard));
	return h;
}

void homes_free(struct homes *h)
{
	if (!h)
		return;
	apart_index_free(h->apart);
	checker_set_end(&h->checkers);
	bare_topology_end(&h->topology);
	survey_end(&h->survey);
	free_all(h->places.at, h->roles.at, h);
}

/* ---- listing ---- */

/* A machine holds one replica of a shard. A zone can hold several, unless it is one itself. */
static bool has_room(const struct homes *h, domain_id d)
{
	bool is_machine = !domain_has_children(h->m, d) &&
	                  h->m->domains[d].level == model_lowest_level(h->m);

	return (!is_machine && !h->is_regional) || h->shares_homes || !count_replicas_on(h, d);
}

static bool is_home(const struct homes *h, domain_id d)
{
	const struct model *m = h->m;
	uint8_t level = m->domains[d].level;

	if (d == h->from)
		return true;
	if (level > h->level || (level < h->level && domain_has_children(m, d)))
		return false;
	/* in a real cluster, the system isn't installed there */
	if (m->is_imported && h->survey.fit[d] >= FIT_OF_OTHERS)
		return false;
	return !h->topology.unknown[d] && !place_is_hidden(h->m, d) && has_room(h, d);
}

void homes_list(const struct homes *h, domain_id within, place_list *ret)
{
	if (h->m->domains[within].level > h->level)
		within = domain_at_level(h->m, within, h->level);
	for (domain_id d = within; d < h->m->domains[within].end; d++)
		if (is_home(h, d))
			vec_push(ret, d);
}

/* ---- ranking ---- */

/* Leaves out the requirements, which take longest. */
static struct destination_rank rank_unchecked(const struct homes *h, domain_id near, domain_id home)
{
	struct destination_rank rank = rank_destination(&h->survey, h->roles.at[h->replica], near,
	                                                home);

	rank.of[RANK_DOWN] = state_gone(h->state, home) != 0;
	return rank;
}

static int by_preference(const void *a, const void *b, void *homes)
{
	const struct homes *h = homes;
	const domain_id x = *(const domain_id *)a, y = *(const domain_id *)b;
	const struct destination_rank of_x = rank_unchecked(h, ROOT, x);
	const struct destination_rank of_y = rank_unchecked(h, ROOT, y);

	return order_by(ORDER(x != h->from, y != h->from), rank_compare(&of_x, &of_y));
}

static bool home_is_good(struct homes *h, domain_id home)
{
	if (h->roles.at[h->replica] != ROLE_BACKUP &&
	    apart_of_destination(h->apart, h->service, home) != APART)
		return false;
	if (!h->checkers.full)
		return true;
	h->places.at[h->replica] = home;
	return !check_placement(h->checkers.full, h->places.at).least_moves;
}

domain_id homes_find_best(struct homes *h, const place_list *homes)
{
	CLEANUP(vec_release) place_list sorted = {0};

	VEC_EACH(d, homes)
		vec_push(&sorted, *d);
	vec_sort_with(&sorted, by_preference, h);
	ARRAY_EACH(home, sorted.at, MIN(sorted.len, (size_t)MAX_TRIED))
		if (home_is_good(h, *home))
			return *home;
	return sorted.at[0];
}

/* ---- the best one anywhere ---- */

enum home_order {
	SPREADING_HOME, /* away from the shard's domains, but in the same region */
	REQUIRED_HOME,  /* away from them on the levels that its requirements name */
};

struct ranked_home {
	struct destination_rank rank;
	domain_id home;
};

struct home_search {
	struct homes *h;
	domain_id near;
	uint32_t *members; /* [ndomains] the shard's other replicas inside */
	VEC(struct ranked_home) all;
};

static uint32_t count_members_around(const struct home_search *s, domain_id home, unsigned level)
{
	const domain_id around = level <= s->h->level ? domain_at_level(s->h->m, home, level) :
	                                                NO_DOMAIN;

	return around == NO_DOMAIN ? 0 : s->members[around];
}

static uint32_t count_forbidden_neighbors(const struct home_search *s, domain_id home)
{
	const struct service *sv = &s->h->m->services[s->h->service];
	uint32_t n = 0;

	ARRAY_EACH(rule, sv->spread, sv->nspread)
		n += count_members_around(s, home, rule->level);
	ARRAY_EACH(rule, sv->survive, sv->nsurvive)
		SURVIVE_TERMS_EACH(term, rule)
			n += count_members_around(s, home, term->level);
	return n;
}

static struct destination_rank rank_home(const struct home_search *s, domain_id home,
                                         enum home_order order)
{
	const struct model *m = s->h->m;
	const unsigned regions = level_of_regions(m);
	struct destination_rank rank = rank_unchecked(s->h, s->near, home);

	if (order == REQUIRED_HOME)
		rank.of[RANK_REQUIRED] = count_forbidden_neighbors(s, home);
	rank.of[RANK_REMOTE] = regions && domain_at_level(m, home, regions) !=
	                                      domain_at_level(m, s->near, regions);
	for (domain_id d = home; d != ROOT; d = m->domains[d].parent)
		rank.of[RANK_UNEVEN] += s->members[d] + domain_contains(m, d, s->h->from);
	return rank;
}

static int best_home_first(const void *pa, const void *pb)
{
	const struct ranked_home *a = pa, *b = pb;

	return order_by(rank_compare(&a->rank, &b->rank), ORDER(a->home, b->home));
}

/* Sorts the homes, and returns the first good one among those that it tries, or NO_DOMAIN. */
static domain_id find_good_home(struct home_search *s, enum home_order order)
{
	VEC_EACH(one, &s->all)
		one->rank = rank_home(s, one->home, order);
	vec_sort(&s->all, best_home_first);
	ARRAY_EACH(one, s->all.at, MIN(s->all.len, (size_t)MAX_TRIED))
		if (home_is_good(s->h, one->home))
			return one->home;
	return NO_DOMAIN;
}

static struct home_search begin_home_search(struct homes *h)
{
	struct home_search s = {.h = h, .near = h->from != NO_DOMAIN ? h->from : h->places.at[0]};

	s.members = xcalloc(h->m->ndomains, sizeof(*s.members));
	for (uint32_t i = 0; i < h->places.len; i++)
		for (domain_id d = h->places.at[i]; d != ROOT && i != h->replica;
		     d = h->m->domains[d].parent)
			s.members[d]++;
	for (domain_id d = ROOT + 1; d < h->m->ndomains; d++)
		if (d != h->from && is_home(h, d))
			vec_push(&s.all, (struct ranked_home){.home = d});
	return s;
}

/*
 * Returns where `suggest` moves the replica, or where it moves another one that this one can stand
 * in for. Returns NO_DOMAIN if there is no such move.
 */
static domain_id find_suggested_home(struct homes *h, const struct suggestions *found)
{
	domain_id home = NO_DOMAIN;

	VEC_EACH(moves, &found->shards)
		ARRAY_EACH(move, moves->moves, moves->shard == h->shard ? moves->nmoves : 0) {
			if (!is_home(h, move->to) || move->to == h->from)
				continue;
			if (move->replica == h->replica)
				return move->to;
			if (home_is_good(h, move->to))
				home = move->to;
		}
	return home;
}

domain_id homes_find_other(struct homes *h, const struct suggestions *found)
{
	domain_id best = find_suggested_home(h, found);

	if (best != NO_DOMAIN)
		return best;
	struct home_search s = begin_home_search(h);

	best = find_good_home(&s, SPREADING_HOME);
	if (best == NO_DOMAIN)
		best = find_good_home(&s, REQUIRED_HOME);
	if (best == NO_DOMAIN && s.all.len)
		best = s.all.at[0].home;
	free_all(s.members, s.all.at);
	return best;
}
