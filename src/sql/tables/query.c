/* query - creates all tables of a query */
#include "sql/tables/query.h"

#include <stdlib.h>

#include "sql/tables/query_p.h"

struct query *query_new(struct state *s, struct analysis *a)
{
	struct query *q = xcalloc(1, sizeof(*q));

	q->state = s;
	q->engine = state_engine(s);
	q->m = engine_model(q->engine);
	q->analysis = a;
	q->db = sql_new();
	add_topology_tables(q);
	add_service_tables(q);
	add_shard_table(q);
	add_replica_table(q);
	add_traffic_table(q);
	add_whatif_tables(q);
	add_check_tables(q);
	for (size_t i = 0; i < QUERY_TABLES; i++)
		sql_relation(q->db, &q->tables[i], q);
	return q;
}

void query_free(struct query *q)
{
	if (!q)
		return;
	sql_free(q->db);
	if (q->own_analysis)
		analysis_free(q->analysis);
	for (uint32_t i = 0; q->tolerances && i < q->m->nservices; i++)
		free(q->tolerances[i]);
	if (q->traffic)
		traffic_release(q->traffic);
	table_release(&q->shard_names);
	diag_release(&q->findings);
	arena_release(&q->arena);
	free_all(q->tolerances, q->traffic, q->paths, q->scenario_steps.at, q->memberships.at,
	         q->domains.at, q->needs.at, q);
}

struct sql *query_sql(struct query *q)
{
	return q->db;
}

const struct sql_relation *query_relations(const struct query *q, size_t *ret_n)
{
	*ret_n = QUERY_TABLES;
	return q->tables;
}

void query_set_text(struct query *q, struct model_text text)
{
	q->text_of_file = text;
}
