/*
 * replica_table - the table `replicas`, with a column for each level
 *
 * The model's index from domains to shards is also an index for this table. Domains are numbered in
 * pre-order, so it works for every level.
 */
#include <string.h>

#include "base/ascii.h"
#include "base/bisect.h"
#include "model/names.h"
#include "sql/tables/query_p.h"

enum {
	REPLICA_ID, REPLICA_SHARD, REPLICA_SERVICE, REPLICA_N, REPLICA_DOMAIN, REPLICA_ROLE,
	REPLICA_ACTING, REPLICA_LIVE, REPLICA_PRESENT, REPLICA_LEADER, REPLICA_LEVELS
};
static const struct sql_column replica_columns[REPLICA_LEVELS] = {
	{"id", SQL_INT, "from 0", false},
	{"grp", SQL_INT, "its shard", false},
	{"service", SQL_INT, "the service of the shard", false},
	{"n", SQL_INT, "position in the shard's list, from 1", false},
	{"domain", SQL_INT, "the domain of the replica", false},
	{"role", SQL_TEXT,
	 "configured role: voter, follower, witness, arbiter, learner, standby or backup", false},
	{"acting", SQL_TEXT, "current role; NULL for a witness or an arbiter that an accept removed",
	 false},
	{"live", SQL_INT, "1 if it takes part; with replication_factor, if the machine is up", false},
	{"present", SQL_INT, "1 if its data still exists", false},
	{"leader", SQL_INT, "1 if it is the leader of the shard, or was the last one", false},
};

/* ---- shards ---- */

/* Rows are mostly read in order, so hint[0] caches the last shard. */
static uint32_t shard_of(struct sql_cursor *c, const struct model *m)
{
	uint32_t shard = (uint32_t)c->hint[0], row = (uint32_t)c->row;

	if (shard + 1 < m->nshards && row >= m->first_replica[shard + 1])
		shard++;
	if (row < m->first_replica[shard] || row >= m->first_replica[shard + 1])
		shard = (uint32_t)bisect_last_upto(m->first_replica, m->nshards, sizeof(*m->first_replica),
		                                   row);
	c->hint[0] = shard;
	return shard;
}

/* ---- current state of a shard's replicas ---- */

struct replica_details {
	uint32_t shard;
	uint64_t version;
	bool known;
	struct shard_why why;
	VEC(struct replica_why) replicas;
};

static const struct replica_why *details_of(struct sql_cursor *c, const struct query *q,
                                            uint32_t shard)
{
	struct replica_details *s = c->own;

	if (!s)
		s = c->own = xcalloc(1, sizeof(*s));
	if (!s->known || s->shard != shard || s->version != state_version(q->state)) {
		vec_reserve(&s->replicas, shard_size(q->m, shard));
		s->why = (struct shard_why){.replicas = s->replicas.at};
		state_why(q->state, shard, &s->why);
		s->shard = shard;
		s->version = state_version(q->state);
		s->known = true;
		sql_spend(c->db, 100);
	}
	return &s->replicas.at[c->row - q->m->first_replica[shard]];
}

static void close_details(struct sql_cursor *c)
{
	struct replica_details *s = c->own;

	if (s)
		free_all(s->replicas.at, s);
}

/* Avoids computing details if all replicas of the shard are up. */
static bool takes_part(struct sql_cursor *c, const struct query *q, uint32_t shard)
{
	return state_outcome(q->state, shard)->live == shard_size(q->m, shard) ||
	       details_of(c, q, shard)->live;
}

/* A replaced replica exists but has no data yet. */
static bool is_replica_present(struct sql_cursor *c, const struct query *q, uint32_t shard)
{
	return !(state_gone(q->state, q->m->replicas[c->row]) & GONE_LOST) &&
	       !(state_outcome(q->state, shard)->empty && details_of(c, q, shard)->empty);
}

/* ---- values ---- */

static void replica_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	struct query *q = c->context;
	const struct model *m = q->m;
	domain_id at = m->replicas[c->row];
	uint32_t shard = column == REPLICA_ID || column == REPLICA_DOMAIN || column >= REPLICA_LEVELS ?
	                     0 :
	                     shard_of(c, m);
	uint32_t n = (uint32_t)c->row - m->first_replica[shard];
	domain_id above = column < REPLICA_LEVELS ? NO_DOMAIN :
	                                            domain_at_level(m, at, column - REPLICA_LEVELS + 1);
	uint8_t acting = column == REPLICA_ACTING ? details_of(c, q, shard)->role : ROLES;

	switch (column) {
	case REPLICA_ID: sql_give_int(out, (int64_t)c->row); break;
	case REPLICA_SHARD: sql_give_int(out, shard); break;
	case REPLICA_SERVICE: sql_give_int(out, model_service_of(m, shard)); break;
	case REPLICA_N: sql_give_int(out, n + 1); break;
	case REPLICA_DOMAIN:
		sql_give_int(out, query_domain_id(q, at));
		break;
	case REPLICA_ROLE: sql_give_word(out, role_info[shard_roles(m, shard)[n]].name); break;
	case REPLICA_ACTING: sql_give_word(out, acting < ROLES ? role_info[acting].name : NULL); break;
	case REPLICA_LIVE: sql_give_int(out, takes_part(c, q, shard)); break;
	case REPLICA_PRESENT: sql_give_int(out, is_replica_present(c, q, shard)); break;
	case REPLICA_LEADER:
		sql_give_int(out, m->services[model_service_of(m, shard)].sem.has_leader &&
		                  state_outcome(q->state, shard)->leader == n);
		break;
	default:
		if (above != NO_DOMAIN && !place_is_hidden(m, above))
			give_path(q, above, out);
	}
}

/* ---- the index by domain ---- */

static uint64_t replica_positions(void *context)
{
	const struct model *m = ((struct query *)context)->m;

	return model_shards_on(m)->first[m->ndomains];
}

/* Returns the domain at a position of the index. hint[1] caches the last one. */
static domain_id domain_at(struct sql_cursor *c, const struct model *m, uint64_t position)
{
	const uint32_t *on_first = model_shards_on(m)->first;
	domain_id d = (domain_id)c->hint[1];

	for (int i = 0; i < 8 && d + 1 < m->ndomains && position >= on_first[d + 1]; i++)
		d++;
	if (position < on_first[d] || position >= on_first[d + 1])
		d = (domain_id)bisect_last_upto(on_first, m->ndomains, sizeof(*on_first),
		                                (uint32_t)position);
	c->hint[1] = d;
	return d;
}

/* The index has one entry for a shard with several replicas on a domain. */
static bool replica_at(struct sql_cursor *c, uint64_t position, uint32_t n, uint64_t *ret)
{
	const struct model *m = ((struct query *)c->context)->m;
	domain_id d = domain_at(c, m, position);
	uint32_t shard = model_shards_on(m)->shards[position];

	for (uint32_t r = m->first_replica[shard]; r < m->first_replica[shard + 1]; r++)
		if (m->replicas[r] == d && n-- == 0) {
			c->hint[0] = shard;
			*ret = r;
			return true;
		}
	return false;
}

/* Resolves a full path. Returns NO_DOMAIN if it isn't a domain of this level. */
static domain_id domain_of_level(const struct model *m, const struct sql_wanted *w, unsigned level)
{
	place_id p;

	if (!w->len || *w->text != '/' ||
	    place_resolve(m, w->text, w->len, &p, NULL, 0, NULL) != RESOLVE_OK)
		return NO_DOMAIN;
	return p < m->ndomains && m->domains[p].level == level ? p : NO_DOMAIN;
}

/* Returns where the replicas on the domain with an `id`, and on later ones, begin in the index. */
static uint64_t first_replica_from(const struct query *q, uint64_t id)
{
	return model_shards_on(q->m)->first[id ? q->domains.at[id - 1] + 1 : ROOT];
}

static void span_replicas(struct sql_cursor *c, const struct sql_path *path,
                          const struct sql_wanted *w, uint64_t *ret_first, uint64_t *ret_end)
{
	const struct query *q = c->context;
	const struct model *m = q->m;
	uint64_t first, end;
	domain_id d;

	switch (path->column) {
	case REPLICA_SHARD:
		clamp_range(w, m->nshards, &first, &end);
		*ret_first = m->first_replica[first];
		*ret_end = m->first_replica[end];
		break;
	case REPLICA_SERVICE:
		clamp_range(w, m->nservices, &first, &end);
		*ret_first = m->first_replica[first_shard(m, first)];
		*ret_end = m->first_replica[first_shard(m, end)];
		break;
	case REPLICA_DOMAIN:
		clamp_range(w, q->domains.len, &first, &end);
		*ret_first = first_replica_from(q, first);
		*ret_end = first_replica_from(q, end);
		break;
	default:
		d = domain_of_level(m, w, path->column - REPLICA_LEVELS + 1);
		*ret_first = d == NO_DOMAIN ? 0 : model_shards_on(m)->first[d];
		*ret_end = d == NO_DOMAIN ? 0 : model_shards_on(m)->first[m->domains[d].end];
	}
}

/* ---- columns for levels ---- */

static bool is_taken(const struct sql_column *columns, uint32_t n, const char *name)
{
	ARRAY_EACH(column, columns, n)
		if (!ascii_casecmp(column->name, name))
			return true;
	return false;
}

/* Returns the name of a level, with a suffix if another column has this name. SQL ignores case. */
static const char *level_column(struct query *q, const struct sql_column *columns, uint32_t n,
                                const char *level)
{
	const char *name = level;

	for (unsigned i = 1; is_taken(columns, n, name); i++)
		name = i == 1 ? arena_printf(&q->arena, "%s_level", level) :
		                arena_printf(&q->arena, "%s_level_%u", level, i);
	return name;
}

static const struct sql_column *make_columns(struct query *q, uint32_t n)
{
	struct sql_column *columns = arena_alloc(&q->arena, n * sizeof(*columns));

	memcpy(columns, replica_columns, sizeof(replica_columns));
	for (uint32_t i = REPLICA_LEVELS; i < n; i++) {
		const char *level = q->m->levels[i - REPLICA_LEVELS];

		columns[i] = (struct sql_column){
			level_column(q, columns, i, level), SQL_TEXT,
			arena_printf(&q->arena, "path of its %s; NULL if it has none", level), false};
	}
	return columns;
}

/* Returns the widest level with a replica. From there up, the index is sorted by domain. */
static unsigned widest_replica_level(const struct model *m)
{
	const uint32_t *on_first = model_shards_on(m)->first;
	unsigned level = m->nlevels;

	for (domain_id d = 0; d < m->ndomains; d++)
		if (on_first[d + 1] > on_first[d] && m->domains[d].level < level)
			level = m->domains[d].level;
	/* the NULLs of a skipped level are scattered, like those of replicas above it */
	ARRAY_EACH(d, m->domains, m->ndomains)
		if (d->is_hidden)
			level = MIN(level, d->level - 1u);
	return level;
}

static const struct sql_path *make_paths(struct query *q, uint32_t *ret_n)
{
	const struct model *m = q->m;
	unsigned highest = widest_replica_level(m);
	struct sql_path *paths = arena_alloc(&q->arena, (4 + m->nlevels) * sizeof(*paths));

	paths[0] = (struct sql_path)PATH_BY_ROW(REPLICA_ID);
	paths[1] = (struct sql_path)PATH_SORTED(REPLICA_SHARD, m->nshards);
	paths[2] = (struct sql_path)PATH_SORTED(REPLICA_SERVICE, m->nservices);
	paths[3] = (struct sql_path){.column = REPLICA_DOMAIN, .order = SQL_BY_INDEX, .ranges = true,
	                             .sorted = true,
	                             .grouped = true, .distinct = m->ndomains};
	for (uint32_t i = 0; i < m->nlevels; i++)
		paths[4 + i] = (struct sql_path){.column = REPLICA_LEVELS + i, .order = SQL_BY_INDEX,
		                                 .grouped = i + 1 <= highest,
		                                 .distinct = m->level_count[i + 1]};
	*ret_n = 4 + m->nlevels;
	return paths;
}

void add_replica_table(struct query *q)
{
	struct sql_relation *r = &q->tables[TABLE_REPLICAS];
	*r = (struct sql_relation){
		"replicas", "the members of shards, with a column for each level",
		.nrows = q->m->nreplicas, .value = replica_value, .span = span_replicas,
		.positions = replica_positions, .row_at = replica_at, .close = close_details};
	r->ncolumns = REPLICA_LEVELS + q->m->nlevels;
	r->columns = make_columns(q, r->ncolumns);
	r->paths = make_paths(q, &r->npaths);
}
