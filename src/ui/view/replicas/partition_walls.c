/* partition_walls - the lines between the sides of a partition. One cut link makes no sides. */
#include "ui/view/replicas/replicas_p.h"

/* Returns the domain whose cuts count for a column: that of an only child is the whole domain's. */
static domain_id cut_domain_of(const struct model *m, domain_id d)
{
	while (m->domains[d].end > d + 1 && m->domains[d + 1].end == m->domains[d].end)
		d++;
	return d;
}

static bool are_columns_connected(const struct ui *ui, domain_id a, domain_id b)
{
	return state_connected(ui->state, cut_domain_of(ui->m, a), cut_domain_of(ui->m, b));
}

static bool is_column_up(const struct ui *ui, domain_id d)
{
	return !state_gone(ui->state, cut_domain_of(ui->m, d));
}

/* Returns a column that is up and reaches both `a` and `b`, or NO_DOMAIN. */
static domain_id find_bridging_column(const struct ui *ui, domain_id a, domain_id b)
{
	VEC_EACH(d, &REPLICAS(ui)->columns.all)
		if (*d != NO_DOMAIN && is_column_up(ui, *d) && are_columns_connected(ui, a, *d) &&
		    are_columns_connected(ui, b, *d))
			return *d;
	return NO_DOMAIN;
}

/* Returns whether a wall belongs before `d`. `side` has the columns since the last wall. */
static bool begins_other_side(const struct ui *ui, const place_list *side, domain_id d,
                              struct column_cuts *cuts)
{
	VEC_EACH(earlier, side) {
		if (are_columns_connected(ui, *earlier, d))
			continue;
		const domain_id bridge = find_bridging_column(ui, *earlier, d);

		if (bridge == NO_DOMAIN)
			return true;
		if (is_column_up(ui, *earlier) && is_column_up(ui, d))
			*cuts = (struct column_cuts){cuts->has_wall, {*earlier, d}, bridge};
	}
	return false;
}

static void put_wall(const struct ui *ui, struct grid *g, int x)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	for (int y = l->lines_y - 1; y < least(l->lines_end, l->pane.y); y++) {
		const bool has_verdicts = l->plan.is_stacked && (y - l->first_line_y) % l->pitch > 0;

		if (!has_verdicts && grid_is_blank(g, x, y, 1))
			grid_put(g, x, y, 1, STYLE_AT_RISK, partition_line(ui));
	}
}

/* Finds the cuts between the shown columns, and draws their walls unless `g` is NULL. */
static struct column_cuts trace_column_cuts(const struct ui *ui, struct grid *g)
{
	const struct replicas *v = REPLICAS(ui);
	CLEANUP(vec_release) place_list side = {0};
	struct column_cuts cuts = {.bridge = NO_DOMAIN};

	for (uint32_t i = 0; i < v->layout.columns.len && state_partitioned(ui->state); i++) {
		const domain_id d = v->columns.all.at[v->layout.first_column + i];

		if (d == NO_DOMAIN)
			continue;
		if (begins_other_side(ui, &side, d, &cuts)) {
			cuts.has_wall = true;
			vec_clear(&side);
			if (g)
				put_wall(ui, g, v->layout.columns.at[i].x - 1);
		}
		vec_push(&side, d);
	}
	return cuts;
}

void put_partition_lines(const struct ui *ui, struct grid *g)
{
	trace_column_cuts(ui, g);
}

struct column_cuts find_column_cuts(const struct ui *ui)
{
	return trace_column_cuts(ui, NULL);
}
