/* service_rows - sums up the rows of the grid's table by service */
#include "model/shown_services.h"
#include "ui/view/replicas/replicas_p.h"

uint64_t grid_table_version(const struct ui *ui)
{
	return REPLICAS(ui)->is_filled ? REPLICAS(ui)->ntables : 0;
}

static shard_flags flags_in_table(const struct replica_table *t, const struct replica_row *row)
{
	const shard_flags flags = replica_row_snapshot(t, row)->flags;

	return shard_is_cut_off(t->source.state, row->first) ? flags | SHARD_CUT_OFF : flags;
}

shard_flags flags_of_row(const struct ui *ui, const struct replica_row *row)
{
	return flags_in_table(&REPLICAS(ui)->table, row);
}

const struct shard_snapshot *grid_snapshot_of(const struct ui *ui, uint32_t shard)
{
	const struct replica_table *t = &REPLICAS(ui)->table;

	return replica_row_snapshot(t, &t->rows.at[t->row_of[shard]]);
}

struct service_health health_of_row(const struct ui *ui, const struct replica_row *row,
                                    shard_flags strains, duration slower)
{
	const struct shard_snapshot *now = replica_row_snapshot(&REPLICAS(ui)->table, row);
	struct service_health health = service_health_of_equal_shards(flags_of_row(ui, row) | strains,
	                                                              row->nshards);

	service_health_add_snapshot(&health, now);
	health.slower = slower;
	return health;
}

static void add_row_to_service(const struct ui *ui, struct service_row *sum, uint32_t at)
{
	const struct replicas *v = REPLICAS(ui);
	const struct replica_row *row = &v->table.rows.at[at];
	const shard_flags strains = ui->report.flags[row->service] & (SHARD_SLOW | SHARD_OVERLOAD);
	const duration slower = ui->current.slower ? ui->current.slower[row->service].longer : 0;
	const struct service_health health = health_of_row(ui, row, strains, slower);
	const struct row_quorum quorum = quorum_of_row(&v->table, row);
	const uint32_t worst = v->table.row_of[sum->shard];
	const bool is_first_weak = !sum->is_weak && is_weak_row(ui, at);

	if (!sum->nrows)
		sum->first = at;
	if (!sum->nrows || is_worse_row(v, at, worst) || (is_first_weak && !is_worse_row(v, worst, at)))
		sum->shard = row->first;
	sum->nrows++;
	sum->is_weak |= is_first_weak;
	service_health_merge(&sum->now, &health);
	row_quorum_merge(&sum->quorum, &quorum);
}

void list_service_rows(const struct ui *ui, service_rows *ret)
{
	const struct replica_table *t = &REPLICAS(ui)->table;

	if (!REPLICAS(ui)->is_filled)
		return;
	CLEANUP(free_pointer) struct service_row *all = xcalloc(ui->m->nservices + 1ul, sizeof(*all));
	CLEANUP(free_pointer) uint32_t *shown = model_list_shown_services(ui->m);
	const uint32_t nshown = model_count_shown_services(ui->m);

	for (uint32_t at = 0; at < t->rows.len; at++)
		add_row_to_service(ui, &all[t->rows.at[at].service], at);
	VEC_EACH(spot, &ui->requirements.close_spots)
		all[spot->service].is_close = shown_close_replicas(ui) != NULL;
	ARRAY_EACH(service, shown, nshown) {
		struct service_row row = all[*service];

		row.service = *service;
		row.position = (uint32_t)ret->len;
		row.is_uncertain = is_result_uncertain(ui, *service);
		if (row.nrows)
			vec_push(ret, row);
	}
}

struct service_change change_of_service_row(const struct service_row *row,
                                            const struct cached_forecast *f)
{
	struct service_change sum = {.added = 0};

	ARRAY_EACH(change, f->changes + row->first, row->nrows)
		service_change_merge(&sum, change);
	return sum;
}

struct row_quorum future_quorum_of_service_row(const struct service_row *row,
                                               const struct cached_forecast *f)
{
	struct row_quorum sum = {.is_known = false};

	ARRAY_EACH(part, f->quorums ? f->quorums + row->first : NULL, f->quorums ? row->nrows : 0)
		row_quorum_merge(&sum, part);
	return sum;
}

bool is_worse_row(const struct replicas *v, uint32_t a, uint32_t b)
{
	const struct shard_snapshot *x = replica_row_snapshot(&v->table, &v->table.rows.at[a]);
	const struct shard_snapshot *y = replica_row_snapshot(&v->table, &v->table.rows.at[b]);
	const enum health of_a = health_of(flags_in_table(&v->table, &v->table.rows.at[a]));
	const enum health of_b = health_of(flags_in_table(&v->table, &v->table.rows.at[b]));

	if (of_a != of_b)
		return of_a > of_b;
	return quorum_figures_compare(x->figures, y->figures) < 0;
}
