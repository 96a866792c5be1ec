/* shard_table - the table `shards`: shards and their current state */
#include "sql/tables/query_p.h"
#include "words/why_words.h"

enum {
	SHARD_ID, SHARD_SERVICE, SHARD_NAME, SHARD_OUTCOME,
	SHARD_REPLICAS = SHARD_OUTCOME + OUTCOME_COLUMNS, SHARD_WHY, SHARD_LINE, SHARD_FILE
};
static const struct sql_column shard_columns[] = {
	{"id", SQL_INT, "from 0", false},
	{"service", SQL_INT, "its service", false},
	{"name", SQL_TEXT, "its name", false},
	OUTCOME_COLUMN_ROWS,
	{"replicas", SQL_INT, "number of replicas", false},
	{"why", SQL_TEXT, "explanation of the status", false},
	{"line", SQL_INT, "line in the file", false},
	{"file", SQL_TEXT, "the file; NULL for exports", false},
};

/* Rows are mostly read in order, so hint[0] caches the last service. */
static uint32_t service_of(struct sql_cursor *c, const struct model *m, uint32_t shard)
{
	const struct service *sv = &m->services[c->hint[0]];

	if (shard < sv->first_shard || shard >= sv->first_shard + sv->nshards)
		c->hint[0] = model_service_of(m, shard);
	return (uint32_t)c->hint[0];
}

static void give_why(const struct query *q, uint32_t shard, struct sql_out *out)
{
	CLEANUP(sb_release) struct strbuf sb = {0};
	CLEANUP(shard_why_release) struct shard_why why = state_explain_closest_side(q->state, shard);

	why_sentence(&sb, &why);
	sql_give_text(out, sb_text(&sb), sb.len);
}

static void shard_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	const struct query *q = c->context;
	uint32_t shard = (uint32_t)c->row;

	switch (column) {
	case SHARD_ID: sql_give_int(out, shard); break;
	case SHARD_SERVICE: sql_give_int(out, service_of(c, q->m, shard)); break;
	case SHARD_NAME: give_string(out, q->m, q->m->shards[shard].name); break;
	case SHARD_REPLICAS: sql_give_int(out, shard_size(q->m, shard)); break;
	case SHARD_WHY: give_why(q, shard, out); break;
	case SHARD_LINE: give_line(out, q->m, q->m->shards[shard].line); break;
	case SHARD_FILE: give_file(out, q->m, q->m->services[service_of(c, q->m, shard)].pos); break;
	default: give_outcome(q, q->state, shard, (enum outcome_column)(column - SHARD_OUTCOME), out);
	}
}

static void span_shards(struct sql_cursor *c, const struct sql_path *path,
                        const struct sql_wanted *w, uint64_t *ret_first, uint64_t *ret_end)
{
	const struct model *m = ((struct query *)c->context)->m;
	uint64_t first, end;

	(void)path;
	clamp_range(w, m->nservices, &first, &end);
	*ret_first = first_shard(m, first);
	*ret_end = first_shard(m, end);
}

void add_shard_table(struct query *q)
{
	const struct sql_path shard_paths[] = {
		PATH_BY_ROW(SHARD_ID), PATH_SORTED(SHARD_SERVICE, q->m->nservices)};
	q->tables[TABLE_SHARDS] = (struct sql_relation){
		"shards", "shards and their current state", TABLE_COLUMNS(shard_columns),
		.paths = arena_copy(&q->arena, shard_paths, sizeof(shard_paths)),
		.npaths = COUNT_OF(shard_paths),
		.nrows = q->m->nshards, .value = shard_value, .span = span_shards};
	q->tables[TABLE_GRPS] = q->tables[TABLE_SHARDS];
	q->tables[TABLE_GRPS].name = "grps";
	q->tables[TABLE_GRPS].about = "an older name of the table `shards`";
}
