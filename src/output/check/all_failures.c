/* all_failures - the table of services against levels, or the part of it that can't wait */
#include "model/level_names.h"
#include "output/check/summary_p.h"

enum { USUAL_WIDTH = 80, INDENT = 2 };

/* Returns the level of racks, or else that of machines, or else the narrowest one. */
static uint8_t widest_small_level(const struct model *m)
{
	const unsigned rack = level_meant(m, "rack", strlen("rack"));
	const uint8_t host = levels_of_machines(m).host;

	return (uint8_t)(rack ? rack : host ? host : m->nlevels);
}

static bool is_healthy_cell(const struct level_cell *cell)
{
	return !cell->harm.requests && !cell->harm.missing.flags && !cell->harm.is_incomplete &&
	       !cell->unknown && !cell->is_cut_off && !cell->is_overloaded;
}

/* A shared domain can be as small as a switch. */
static bool is_harmed_by_small_failure(const struct level_table *t, const struct level_row *row)
{
	for (unsigned i = 0; i < t->nlevels; i++)
		if ((t->levels[i] == LEVEL_SHARED || t->levels[i] >= widest_small_level(t->model)) &&
		    !is_healthy_cell(&row->cells[i]))
			return true;
	return false;
}

static const char *name_wider_harm(struct document *doc, uint32_t stopped, uint32_t losing)
{
	if (stopped && losing)
		return document_text(doc, "%u can stop and %u can lose data", stopped, losing);
	return document_text(doc, "%u can %s", stopped + losing, stopped ? "stop" : "lose data");
}

void count_wider_failures(struct document *doc, const struct level_table *t)
{
	uint32_t all = 0, stopped = 0, losing = 0;

	VEC_EACH(row, &t->rows) {
		struct level_harm worst = {0};

		if (is_harmed_by_small_failure(t, row))
			continue;
		ARRAY_EACH(cell, row->cells, t->nlevels)
			level_harm_merge(&worst, &cell->harm);
		all++;
		stopped += worst.requests != HEALTH_RUNNING;
		losing += worst.missing.flags != 0;
	}
	if (!all || !t->nlevels)
		return;
	const char *count = document_text(doc, "{count %u} [service survives|services survive]", all);

	if (stopped || losing)
		document_line(doc, LABEL_OTHER_RISKS, "%s any one {kind %u}; in a wider failure, %s", count,
		              widest_small_level(t->model), name_wider_harm(doc, stopped, losing));
	else
		document_line(doc, LABEL_OTHER_RISKS, "%s any single failure", count);
}

shard_flags add_all_failures(struct document *doc, const struct level_table *t, bool is_short,
                             struct text_look look)
{
	struct level_table shown = *t;
	shard_flags losses = 0;

	shown.rows.at = ARENA_COPY(&doc->arena, &shown.rows);
	VEC_KEEP(row, &shown.rows, !is_short || is_harmed_by_small_failure(t, row));
	if (!shown.rows.len)
		return 0;
	level_table_nest(&shown);
	level_table_describe(doc, &shown, (look.width ? look.width : USUAL_WIDTH) - INDENT,
	                     !look.is_verbose, look.is_ascii);
	VEC_EACH(row, &shown.rows)
		losses |= level_row_losses(t, row);
	return losses;
}
