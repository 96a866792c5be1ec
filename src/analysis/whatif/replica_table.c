/*
 * replica_table - gives each shard its row. Rows are found by a 64-bit hash of their cells and
 * their snapshot, without a comparison: a million rows collide less than once in 10^7 tables.
 */
#include "analysis/whatif/replica_table.h"

#include <string.h>

#include "base/table.h"
#include "model/roles.h"
#include "model/service.h"
#include "model/shard.h"

/* Rows of all services, and of one, before further shards get mixed rows. */
enum { MAX_ROWS = 50000, MAX_ROWS_OF_SERVICE = 1000, FEWEST_ROWS_OF_SERVICE = 24 };
/* The budget counts evaluations of a shard. Adding a shard to a row takes much less time. */
enum { SHARDS_PER_VISIT = 16, VISITS_PER_SNAPSHOT = 8 };

/* What all shards with the same transition have in common. */
struct known_snapshot {
	struct shard_snapshot snapshot;
	uint64_t hash;
	const uint8_t *states; /* [replicas] */
	bool has_reserves;     /* some standbys or backups are up */
};

struct table_filler {
	VEC(struct known_snapshot) snapshots;
	struct table snapshot_index, row_index;
	uint32_t *snapshot_of;    /* [nshards] */
	VEC(uint64_t) leaders;    /* [rows] hash of the columns with a leader of the first shard */
	uint32_t service, rows_before, most_rows; /* the current service, and rows of earlier ones */
	uint64_t work;            /* in shards, not yet subtracted from a budget */
	struct arena arena;
};

void replica_table_begin(struct replica_table *t, const struct replica_source *source)
{
	const struct model *m = engine_model(state_engine(source->state));
	size_t ncolumns = source->columns->all.len;
	struct table_filler *f = xcalloc(1, sizeof(*f));
	uint32_t share = MAX_ROWS / (m->nservices + 1);

	*t = (struct replica_table){
		.source = *source, .model = m, .filler = f,
		.row_of = xmalloc((m->nshards + 1ull) * sizeof(*t->row_of)),
		.last_reserves = xcalloc(ncolumns + 1, sizeof(*t->last_reserves)),
	};
	for (size_t i = 0; i < ncolumns; i++)
		t->last_reserves[i].service = NO_SERVICE;
	f->snapshot_of = xmalloc((m->nshards + 1ull) * sizeof(*f->snapshot_of));
	f->most_rows = share > MAX_ROWS_OF_SERVICE      ? MAX_ROWS_OF_SERVICE
	               : share < FEWEST_ROWS_OF_SERVICE ? FEWEST_ROWS_OF_SERVICE
	                                                : share;
}

void replica_table_release(struct replica_table *t)
{
	struct table_filler *f = t->filler;

	if (!f)
		return;
	table_release(&f->snapshot_index);
	table_release(&f->row_index);
	arena_release(&f->arena);
	free_all(f->snapshots.at, f->snapshot_of, f->leaders.at, f, t->rows.at, t->row_of,
	         t->last_reserves);
	*t = (struct replica_table){.filler = NULL};
}

const struct shard_snapshot *replica_row_snapshot(const struct replica_table *t,
                                                  const struct replica_row *row)
{
	return &t->filler->snapshots.at[row->snapshot].snapshot;
}

const uint8_t *replica_table_states(const struct replica_table *t, uint32_t shard)
{
	return t->filler->snapshots.at[t->filler->snapshot_of[shard]].states;
}

/* ---- snapshots ---- */

static void add_snapshot(struct replica_table *t, uint32_t shard)
{
	const struct state *s = t->source.state;
	CLEANUP(shard_why_release) struct shard_why why = state_explain_closest_side(s, shard);
	uint8_t *states = arena_alloc(&t->filler->arena, why.nreplicas);
	struct known_snapshot k = {.snapshot = snapshot_of(s, &why), .states = states};

	k.hash = snapshot_hash(&k.snapshot);
	for (uint32_t i = 0; i < why.nreplicas; i++) {
		states[i] = (uint8_t)replica_state_of(s, &why, &k.snapshot, i);
		if (states[i] == REPLICA_LEADS && k.snapshot.leader_is_guessed && !why.outcome.split &&
		    !t->source.picks_winners)
			states[i] = REPLICA_UP;
		k.has_reserves |= states[i] == REPLICA_FOLLOWS || states[i] == REPLICA_BACKS_UP;
	}
	vec_push(&t->filler->snapshots, k);
	t->filler->work += SHARDS_PER_VISIT * VISITS_PER_SNAPSHOT;
}

static uint32_t find_snapshot(struct replica_table *t, uint32_t shard)
{
	struct table_filler *f = t->filler;
	uint32_t known = (uint32_t)f->snapshots.len;
	const uint64_t key = snapshot_key(t->source.state, &t->model->services[f->service], shard);
	uint32_t at = table_find_or_add(&f->snapshot_index, key, known);

	if (at == known)
		add_snapshot(t, shard);
	return at;
}

/* ---- rows ---- */

/* The replicas of a shard, reduced to what decides about its row. */
struct shard_pattern {
	uint64_t cells, leaders; /* sums of hashes, so the order of the replicas doesn't matter */
	bool is_crowded;         /* it has a fullest branch */
};

static bool is_crowded_shard(const struct replica_table *t, uint32_t shard)
{
	enum { UNKNOWN, SPREAD, CROWDED };
	uint8_t *known = t->source.crowding;

	if (known && known[shard] == UNKNOWN)
		known[shard] = shard_fullest_branch(t->model, shard) != NO_DOMAIN ? CROWDED : SPREAD;
	return known && known[shard] == CROWDED;
}

static struct shard_pattern find_pattern(struct replica_table *t, uint32_t shard,
                                         const uint8_t *states)
{
	const domain_id *places = shard_places(t->model, shard);
	const uint8_t *strains = t->source.strains;
	struct shard_pattern p = {0};

	for (uint32_t i = 0, n = shard_size(t->model, shard); i < n; i++) {
		struct column_range c = t->source.columns->of[places[i]];
		uint64_t where = hash_pair(c.first, c.last) << 8 | (strains ? strains[places[i]] << 4 : 0);
		bool leads = states[i] == REPLICA_LEADS;

		where |= (uint64_t)replica_table_is_close(t, shard, i) << 7;
		p.cells += hash_summand(where + (leads ? REPLICA_UP : states[i]));
		p.leaders += leads ? hash_summand(where + 1) : 0;
	}
	p.is_crowded = is_crowded_shard(t, shard);
	p.cells += p.is_crowded;
	if (strains) /* whether writes are slow depends on the leader */
		p.cells += p.leaders;
	return p;
}

/* Returns a hash of what all shards of a row have in common, even in a mixed one. */
static uint64_t hash_verdict(const struct replica_table *t, uint32_t shard,
                             const struct known_snapshot *k, bool flagged)
{
	uint64_t hash = k->hash + hash_pair(t->filler->service, flagged);

	if (t->source.groups)
		hash = hash_mix(hash) + t->source.groups[shard];
	if (!t->source.sides)
		return hash;
	ARRAY_EACH(speaker, k->snapshot.speakers, COUNT_OF(k->snapshot.speakers))
		if (*speaker != NO_PEER && k->snapshot.quorum.margin != QUORUM_LOST)
			hash += hash_summand(t->source.sides[shard_places(t->model, shard)[*speaker]]);
	return hash;
}

static bool has_same_machines(const struct model *m, uint32_t a, uint32_t b)
{
	return shard_size(m, a) == shard_size(m, b) &&
	       !memcmp(shard_places(m, a), shard_places(m, b), shard_size(m, a) * sizeof(domain_id));
}

static void join_row(struct replica_table *t, uint32_t at, uint32_t shard,
                     const struct known_snapshot *k, const struct shard_pattern *p)
{
	struct replica_row *row = &t->rows.at[at];

	row->nshards++;
	row->same_leaders &= p->leaders == t->filler->leaders.at[at];
	row->same_machines = row->same_machines && has_same_machines(t->model, row->first, shard);
	row->same_leaders &= !row->same_machines || !memcmp(replica_table_states(t, row->first),
	                                                    k->states, shard_size(t->model, shard));
}

static uint32_t find_row(struct replica_table *t, uint32_t shard, const struct known_snapshot *k)
{
	struct table_filler *f = t->filler;
	bool flagged = t->source.flagged && t->source.flagged[shard];
	struct shard_pattern p = find_pattern(t, shard, k->states);
	uint64_t verdict = hash_verdict(t, shard, k, flagged), key = hash_mix(verdict) ^ p.cells;
	uint32_t nrows = (uint32_t)t->rows.len;
	bool is_mixed = nrows - f->rows_before >= f->most_rows &&
	                table_first(&f->row_index, key) == TABLE_END;

	if (is_mixed)
		key = hash_mix(~verdict) + p.is_crowded;
	uint32_t at = table_find_or_add(&f->row_index, key, nrows);
	if (at < nrows) {
		t->rows.at[at].is_mixed |= is_mixed;
		join_row(t, at, shard, k, &p);
		return at;
	}
	vec_push(&f->leaders, p.leaders);
	vec_push(&t->rows, (struct replica_row){
		.service = f->service, .first = shard, .nshards = 1, .snapshot = f->snapshot_of[shard],
		.flagged = flagged, .is_crowded = p.is_crowded, .same_machines = true, .same_leaders =
			true});
	return at;
}

/* Notes the column if it has all replicas of the shard in this state, except learners. */
static void note_last_reserve(struct replica_table *t, uint32_t shard, const uint8_t *states,
                              enum replica_state state)
{
	const domain_id *places = shard_places(t->model, shard);
	uint32_t column = UINT32_MAX;

	for (uint32_t i = 0; i < shard_size(t->model, shard); i++) {
		struct column_range c = t->source.columns->of[places[i]];

		if (states[i] != state || shard_roles(t->model, shard)[i] == ROLE_LEARNER)
			continue;
		if (c.first != c.last || (column != UINT32_MAX && column != c.first))
			return;
		column = c.first;
	}
	if (column != UINT32_MAX && t->last_reserves[column].service == NO_SERVICE)
		t->last_reserves[column] = (struct last_reserve){t->filler->service, state};
}

static void add_shard(struct replica_table *t, uint32_t shard)
{
	struct table_filler *f = t->filler;
	const struct service *services = t->model->services;

	while (shard >= services[f->service].first_shard + services[f->service].nshards) {
		f->service++;
		f->rows_before = (uint32_t)t->rows.len;
	}
	f->snapshot_of[shard] = find_snapshot(t, shard);
	const struct known_snapshot *k = &f->snapshots.at[f->snapshot_of[shard]];

	t->row_of[shard] = find_row(t, shard, k);
	if (t->source.clients)
		side_writes_add_shard(&t->rows.at[t->row_of[shard]].writes, t->source.state,
		                      t->source.clients, shard);
	if (k->has_reserves) {
		note_last_reserve(t, shard, k->states, REPLICA_FOLLOWS);
		note_last_reserve(t, shard, k->states, REPLICA_BACKS_UP);
	}
	f->work += 1 + shard_size(t->model, shard) / 4;
}

bool replica_table_fill(struct replica_table *t, uint32_t *budget)
{
	struct table_filler *f = t->filler;

	while (t->nfilled < t->model->nshards && f->work / SHARDS_PER_VISIT < *budget)
		add_shard(t, t->nfilled++);
	*budget -= f->work / SHARDS_PER_VISIT < *budget ? (uint32_t)(f->work / SHARDS_PER_VISIT)
	                                                : *budget;
	f->work = 0;
	return t->nfilled < t->model->nshards;
}
