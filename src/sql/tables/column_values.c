/* column_values - values of columns in several tables: names, paths, times and outcomes */
#include <string.h>

#include "model/names.h"
#include "sql/tables/query_p.h"

#define MAX_PATH_BYTES ((size_t)128 << 20) /* limit for the cache of paths, in bytes */

struct analysis *query_analysis(struct query *q)
{
	if (!q->analysis) {
		q->analysis = analysis_new(q->engine);
		q->own_analysis = true;
	}
	return q->analysis;
}

/* ---- names ---- */

/* Caches the path, because many replicas share it, up to a limit for very long names. */
void give_path(struct query *q, place_id p, struct sql_out *out)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	if (!q->paths)
		q->paths = xcalloc((size_t)q->m->ndomains + q->m->nshared, sizeof(*q->paths));
	if (!q->paths[p] && q->arena.used < MAX_PATH_BYTES)
		q->paths[p] = place_path(q->m, p, &q->arena);
	if (q->paths[p]) {
		sql_give_word(out, q->paths[p]);
		return;
	}
	sb_add_path(&sb, q->m, p);
	sql_give_text(out, sb_text(&sb), sb.len);
}

uint32_t query_shard_named(struct query *q, uint32_t service, const char *name, size_t len)
{
	const struct model *m = q->m;
	uint64_t key = hash_bytes(name, len);
	uint32_t best = NO_SHARD;

	for (uint32_t shard = q->shards_indexed ? 0 : m->nshards; shard-- > 0;)
		table_add(&q->shard_names, hash_bytes(str_text(m->strings, m->shards[shard].name),
		                                      str_len(m->strings, m->shards[shard].name)), shard);
	q->shards_indexed = true;
	TABLE_EACH(at, &q->shard_names, key) {
		uint32_t shard = table_value(&q->shard_names, at);
		str_id s = m->shards[shard].name;

		if (shard < best && str_len(m->strings, s) == len &&
		    !memcmp(str_text(m->strings, s), name, len) &&
		    (service == NO_SERVICE || model_service_of(m, shard) == service))
			best = shard;
	}
	return best;
}

/* ---- values ---- */

void give_line(struct sql_out *out, const struct model *m, uint32_t line)
{
	if (m->nfiles)
		sql_give_int(out, line);
	else
		sql_give_word(out, NULL);
}

/* ---- spans ---- */

void clamp_range(const struct sql_wanted *w, uint64_t n, uint64_t *ret_first, uint64_t *ret_end)
{
	*ret_first = w->least < 0 ? 0 : (uint64_t)w->least < n ? (uint64_t)w->least : n;
	*ret_end = w->most < 0 ? 0 : (uint64_t)w->most < n ? (uint64_t)w->most + 1 : n;
	*ret_end = MAX(*ret_end, *ret_first);
}

/* ---- outcomes ---- */

void give_outcome(const struct query *q, const struct state *s, uint32_t shard,
                  enum outcome_column column, struct sql_out *out)
{
	const struct model *m = engine_model(state_engine(s));
	const struct outcome *o = state_outcome(s, shard);

	switch (column) {
	case OUTCOME_STATUS: sql_give_word(out, status_names[o->status]); break;
	case OUTCOME_WRITES: sql_give_word(out, availability_names[o->writes]); break;
	case OUTCOME_READS: sql_give_word(out, availability_names[o->reads]); break;
	case OUTCOME_DATA:
		sql_give_word(out, data_names[o->loss.verdict]);
		break;
	case OUTCOME_RPO:
		give_bounded_time(out, o->loss.rpo);
		break;
	case OUTCOME_RTO: give_bounded_time(out, o->rto); break;
	case OUTCOME_LIVE: sql_give_int(out, o->live); break;
	case OUTCOME_LEADER:
		if (m->services[model_service_of(m, shard)].sem.has_leader &&
		    o->leader < shard_size(m, shard)) {
			domain_id place = shard_places(m, shard)[o->leader];
			uint32_t n = o->leader, size = shard_size(q->m, shard);

			/* actions of `outcomes` can have changed the members */
			if (n >= size || shard_places(q->m, shard)[n] != place)
				for (n = 0; n < size && shard_places(q->m, shard)[n] != place;)
					n++;
			if (n < size)
				sql_give_int(out, (int64_t)q->m->first_replica[shard] + n);
		}
		break;
	case OUTCOME_FALLBACK: sql_give_int(out, o->fallback); break;
	case OUTCOME_SPLIT: sql_give_int(out, o->split); break;
	case OUTCOME_COLUMNS: break;
	}
}

/* ---- shards ---- */

uint64_t first_shard(const struct model *m, uint64_t service)
{
	return service < m->nservices ? m->services[service].first_shard : m->nshards;
}
