/* traffic_table - the table `flows`: replication traffic between domains */
#include "sql/tables/query_p.h"

/* One hour. The value doesn't matter, because the table has no times to catch up. */
#define FAILURE_DURATION ((duration)3600 * 1000000)

const struct traffic *query_traffic(struct query *q)
{
	if (q->traffic && q->traffic_version == state_version(q->state))
		return q->traffic;
	if (q->traffic)
		traffic_release(q->traffic);
	else
		q->traffic = xcalloc(1, sizeof(*q->traffic));
	q->traffic_version = state_version(q->state);
	/* in the current state if any steps were taken, otherwise in the healthy one */
	struct analysis *after = state_position(q->state) ? analysis_after(q->state) : NULL;
	analysis_traffic(after ? after : query_analysis(q), FAILURE_DURATION, false, q->traffic);
	analysis_free(after);
	return q->traffic;
}

enum { FLOW_SOURCE, FLOW_TARGET, FLOW_BYTES, FLOW_BANDWIDTH, FLOW_USED, FLOW_PRICE, FLOW_SERVICE };
static const struct sql_column flow_columns[] = {
	{"source", SQL_INT, "the domain that sends", false},
	{"target", SQL_INT, "the domain that receives", false},
	{"sent", SQL_REAL, "bytes per second", false},
	{"bandwidth", SQL_REAL, "bandwidth in bytes per second; the level's default if not set",
	 false},
	{"used", SQL_REAL, "utilization; above 1 is overload", false},
	{"price", SQL_REAL, "monthly cost; NULL if no price is set", false},
	{"service", SQL_INT, "the service that sends the most", false},
};

static uint64_t flow_rows(void *context)
{
	return query_traffic(context)->nflows;
}

static void flow_value(struct sql_cursor *c, uint32_t column, struct sql_out *out)
{
	const struct traffic *t = query_traffic(c->context);
	const struct traffic_flow *f = &t->flows[c->row];

	switch (column) {
	case FLOW_SOURCE:
		sql_give_int(out, query_domain_id(c->context, f->from));
		break;
	case FLOW_TARGET:
		sql_give_int(out, query_domain_id(c->context, f->to));
		break;
	case FLOW_BYTES: sql_give_real(out, f->bytes_per_s); break;
	case FLOW_BANDWIDTH: sql_give_real(out, f->bandwidth); break;
	case FLOW_USED: sql_give_real(out, f->bytes_per_s / f->bandwidth); break;
	case FLOW_PRICE:
		if (t->priced)
			sql_give_real(out, f->price_month);
		break;
	case FLOW_SERVICE: sql_give_int(out, f->service); break;
	}
}

void add_traffic_table(struct query *q)
{
	q->tables[TABLE_FLOWS] = (struct sql_relation){
		"flows", "replication traffic between domains, widest level first",
		TABLE_COLUMNS(flow_columns),
		.rows = flow_rows, .value = flow_value};
}
