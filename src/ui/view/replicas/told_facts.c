/* told_facts - the states and losses that the grid has on the screen, which its pane leaves out. */
#include "ui/view/replicas/replicas_p.h"

/* What a row would have to say. */
struct row_facts {
	enum health requests;
	struct missing_data missing;
};

static struct row_facts facts_of_row(const struct ui *ui, uint32_t at)
{
	const struct replica_table *t = &REPLICAS(ui)->table;

	return (struct row_facts){health_of_requests(flags_of_row(ui, &t->rows.at[at])),
	                          replica_row_snapshot(t, &t->rows.at[at])->missing};
}

/* Returns whether a lesson names a write below a split brain, whose loss has no amount to add. */
static bool names_lost_write(const struct replicas *v, const struct shown_line *line)
{
	const struct shard_ledger *sl = ledger_of_line(v, line);

	if (!sl || sl->nsides == 1)
		return false;
	VEC_EACH(w, &sl->writes)
		if (w->fate == WRITE_LOST)
			return true;
	return false;
}

/* A line shows only the worst of its rows, and doesn't say which shards that is about. */
static struct told_of_service told_by_line(const struct ui *ui, const struct shown_line *line)
{
	const struct replicas *v = REPLICAS(ui);

	if (v->picture.is_asking || v->layout.forecast == FORECAST_INSIDE || shows_matrix(ui) ||
	    !is_of_one_service(line))
		return (struct told_of_service){.state = false};
	const struct row_facts first = facts_of_row(ui, v->line_rows.at[line->first]);
	struct told_of_service told = {
		.state = true, .loss = line_has_whole_loss(ui, line) || names_lost_write(v, line)};

	ARRAY_EACH(row, &v->line_rows.at[line->first], line->nrows) {
		const struct row_facts facts = facts_of_row(ui, *row);

		if (looks_like_slide(v)) /* otherwise, only the stop of the service matters */
			told.state &= facts.requests == first.requests;
		told.loss &= !missing_data_compare(facts.missing, first.missing);
	}
	return told;
}

struct told_of_service *find_told_facts(const struct ui *ui, size_t first, size_t end)
{
	const struct replicas *v = REPLICAS(ui);

	if ((ui->domains != VIEW_REPLICAS && !v->is_picture) || !v->lines.len)
		return NULL;
	struct told_of_service *all = xcalloc(ui->m->nservices + 1ul, sizeof(*all));

	ARRAY_EACH(told, all, ui->m->nservices)
		*told = (struct told_of_service){.state = true, .loss = true};
	for (size_t i = 0; i < v->lines.len; i++) {
		const struct shown_line *line = &v->lines.at[i];

		if (!has_own_rows(line))
			continue;
		const struct told_of_service told = i >= first && i < end ?
		                                        told_by_line(ui, line) :
		                                        (struct told_of_service){.state = false};

		ARRAY_EACH(row, &v->line_rows.at[line->first], line->nrows) {
			const struct row_facts facts = facts_of_row(ui, *row);
			struct told_of_service *of_service = &all[v->table.rows.at[*row].service];

			of_service->state &= told.state || !health_is_problem(facts.requests);
			of_service->loss &= told.loss || !facts.missing.flags;
		}
	}
	return all;
}
