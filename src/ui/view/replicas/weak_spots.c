/* weak_spots - the rows with a `!`: they miss a requirement, are misplaced, or have one copy. */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "analysis/whatif/lookahead.h"
#include "model/shown_services.h"

#define MAX_CROWDS_TRIED 1000 /* rows; each takes an evaluation */

const struct missed *finding_of_row(const struct ui *ui, const struct replica_row *row)
{
	if (row->flagged)
		VEC_EACH(m, &ui->requirements.all)
			if (missed_by_shard(m, row->first))
				return m;
	return REPLICAS(ui)->findings[row->service];
}

const struct missed *failure_finding_of_row(const struct ui *ui, const struct replica_row *row)
{
	if (row->flagged)
		VEC_EACH(m, &ui->requirements.all)
			if (!m->is_anti_affinity && missed_by_shard(m, row->first))
				return m;
	return REPLICAS(ui)->findings[row->service];
}

/* Such a service is placed as its owner wants it, or has an anti-affinity finding. */
static bool meets_own_requirements(const struct ui *ui, const struct replica_row *row)
{
	const struct service *sv = &ui->m->services[row->service];

	return (sv->nsurvive || sv->nspread) && ui->requirements.progress == CHECK_DONE &&
	       !failure_finding_of_row(ui, row);
}

static struct crowded_domain find_crowd(const struct ui *ui, const struct replica_row *row)
{
	const struct missed *m = failure_finding_of_row(ui, row);

	for (uint32_t i = 0; m && i < m->nplaces; i++) {
		struct crowded_domain crowd = replica_table_count_crowd(ui->state, row->first,
		                                                        m->places[i]);

		if (crowd.domain != NO_DOMAIN)
			return crowd;
	}
	return replica_table_crowded_branch(ui->state, row->first);
}

void find_crowds(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	uint32_t tried = 0;

	v->findings = xcalloc(ui->m->nservices + 1ul, sizeof(*v->findings));
	VEC_EACH(m, &ui->requirements.all)
		if (!m->nshards && m->service != NO_SERVICE && !v->findings[m->service])
			v->findings[m->service] = m;
	v->crowds = xcalloc(v->table.rows.len + 1, sizeof(*v->crowds));
	for (size_t i = 0; i < v->table.rows.len; i++) {
		const struct replica_row *row = &v->table.rows.at[i];

		v->crowds[i].domain = NO_DOMAIN;
		if (tried == MAX_CROWDS_TRIED || !(row->flagged || row->is_crowded) ||
		    meets_own_requirements(ui, row))
			continue;
		v->crowds[i] = find_crowd(ui, row);
		tried++;
	}
}

bool needs_several_replicas(const struct ui *ui, uint32_t service)
{
	const uint32_t shard = ui->m->services[service].first_shard;

	if (!ui->m->services[service].nshards || shard_size(ui->m, shard) < 2)
		return false;
	return !lookahead_runs_on_one_replica(state_engine(ui->state), shard);
}

static bool has_one_copy(const struct model *m, uint32_t shard)
{
	const struct semantics *sem = shard_semantics(m, shard);

	return sem->min_fragments && sem->data_in == DATA_IN_MEMBERS &&
	       (shard_is_on_one_machine(m, shard) ||
	        (shard_size(m, shard) > 1 && shard_copies(m, shard) == 1));
}

bool needs_both_replicas(const struct ui *ui, const struct replica_row *row)
{
	const struct semantics *sem = shard_semantics(ui->m, row->first);

	return shard_size(ui->m, row->first) == 2 && semantics_elect_leader(sem) &&
	       replica_row_snapshot(&REPLICAS(ui)->table, row)->quorum.needed == 2 &&
	       !ui->m->services[row->service].regional;
}

bool is_misplaced_row(const struct ui *ui, uint32_t row)
{
	const struct replicas *v = REPLICAS(ui);
	const struct replica_row *r = &v->table.rows.at[row];

	return !ui->lasting.forecasts_hidden &&
	       (r->flagged || v->findings[r->service] || v->crowds[row].domain != NO_DOMAIN);
}

bool is_weak_row(const struct ui *ui, uint32_t row)
{
	const struct replica_row *r = &REPLICAS(ui)->table.rows.at[row];

	if (ui->lasting.forecasts_hidden)
		return false;
	if (REPLICAS(ui)->lesson.is_on && !finding_of_row(ui, r))
		return false; /* a detour keeps the labels of its slide */
	return is_misplaced_row(ui, row) || has_one_copy(ui->m, r->first) || needs_both_replicas(ui, r);
}

place_id first_breaking_place(const struct ui *ui)
{
	place_id found = NO_PLACE;

	VEC_EACH(m, &ui->requirements.all) {
		if (m->nplaces != 1 || ui->lasting.forecasts_hidden)
			continue;
		if (m - ui->requirements.all.at >= MAX_CROWDS_TRIED && found != NO_PLACE)
			break;
		if (m->service != NO_SERVICE && needs_several_replicas(ui, m->service))
			return m->places[0];
		if (found == NO_PLACE)
			found = m->places[0];
	}
	return found;
}

bool is_result_uncertain(const struct ui *ui, uint32_t service)
{
	return !ui->lasting.forecasts_hidden &&
	       (ui->report.uncertain[service] || is_service_uncertain(ui, service));
}

bool is_line_uncertain(const struct ui *ui, const struct shown_line *line)
{
	return is_of_one_service(line) &&
	       is_result_uncertain(ui, row_of_line(REPLICAS(ui), line)->service);
}
