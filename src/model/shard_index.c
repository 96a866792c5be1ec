/* shard_index - finds the shards on a domain, and the replicas of a shard in a domain */
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/csr.h"
#include "base/mem.h"
#include "base/table.h"
#include "model/model_p.h"
#include "model/replica_index.h"
#include "model/shard.h"

struct model_index {
	bool made;
	struct shards_on on;
	VEC(struct located_replica *) sorted; /* for each shard that replicas_between() has seen */
	struct table sorted_of_shard;
};

void model_index_new(struct model *m)
{
	m->index = xcalloc(1, sizeof(*m->index));
}

void model_index_free(struct model *m)
{
	if (!m->index)
		return;
	free(m->index->on.first);
	free(m->index->on.shards);
	VEC_EACH(replicas, &m->index->sorted)
		free(*replicas);
	vec_free(&m->index->sorted);
	table_release(&m->index->sorted_of_shard);
	free(m->index);
}

/* Counts the shards on each domain, or adds them to the rows if these are allocated. */
static void fill_rows(const struct model *m, struct csr *rows)
{
	/* last shard found on each domain */
	CLEANUP(free_pointer) uint32_t *last = xmalloc(m->ndomains * sizeof(*last));

	memset(last, 0xff, m->ndomains * sizeof(*last));
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		for (uint32_t i = m->first_replica[shard]; i < m->first_replica[shard + 1]; i++) {
			domain_id d = m->replicas[i];

			if (last[d] != shard && rows->at)
				csr_put(rows, d, shard);
			else if (last[d] != shard)
				csr_count(rows, d);
			last[d] = shard;
		}
}

const struct shards_on *model_shards_on(const struct model *m)
{
	struct model_index *index = m->index;

	if (!index->made) {
		struct csr rows;

		csr_init(&rows, m->ndomains);
		fill_rows(m, &rows);
		csr_allocate_rows(&rows, m->ndomains);
		fill_rows(m, &rows);
		index->on = (struct shards_on){.first = rows.first, .shards = rows.at};
	}
	index->made = true;
	return &index->on;
}

static struct located_replica *sort_replicas(const struct model *m, uint32_t shard)
{
	const uint32_t n = shard_size(m, shard);
	struct located_replica *replicas = xcalloc(n, sizeof(*replicas));

	for (uint32_t i = 0; i < n; i++)
		replicas[i] = (struct located_replica){shard_places(m, shard)[i], (uint16_t)i};
	sort_stable(replicas, n, sizeof(*replicas), bisect_compare);
	return replicas;
}

struct replica_range replicas_between(const struct model *m, uint32_t shard, domain_id first,
                                      domain_id end)
{
	struct model_index *index = m->index;
	const uint32_t n = shard_size(m, shard);
	const uint32_t at =
		table_find_or_add(&index->sorted_of_shard, shard, (uint32_t)index->sorted.len);

	if (at == index->sorted.len)
		vec_push(&index->sorted, sort_replicas(m, shard));
	const struct located_replica *all = index->sorted.at[at];
	const size_t from = bisect_first_from(all, n, sizeof(*all), first);

	return (struct replica_range){all + from,
	                              bisect_first_from(all + from, n - from, sizeof(*all), end)};
}

size_t model_index_bytes(const struct model *m)
{
	const struct shards_on *on = &m->index->on;

	return m->index->made ? (m->ndomains + 1ul) * sizeof(*on->first) +
	                            on->first[m->ndomains] * sizeof(*on->shards) :
	                        0;
}
