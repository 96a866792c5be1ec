/* grid_selection - what the grid tells a pending move about its columns and its selection. */
#include "ui/view/edit/edit_p.h"
#include "ui/view/replicas/replicas_p.h"

const struct replica_columns *grid_columns(const struct ui *ui)
{
	return &REPLICAS(ui)->columns;
}

struct column_range grid_shown_columns(const struct ui *ui)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	if (!l->columns.len)
		return (struct column_range){1, 0};
	return (struct column_range){l->first_column, l->first_column + (uint32_t)l->columns.len - 1};
}

uint32_t grid_selected_column(const struct ui *ui)
{
	return REPLICAS(ui)->cursor.column;
}

bool grid_is_row_selected(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);

	return v->cursor.part == ON_LINE && v->is_filled && v->list.cur < v->lines.len;
}

void grid_list_selected_shards(const struct ui *ui, selected_shards *ret)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shown_line *line = &v->lines.at[v->list.cur];
	const struct service *sv = &ui->m->services[row_of_line(v, line)->service];
	const uint32_t first = line->kind == LINE_SINGLES ? 0 : sv->first_shard;
	const uint32_t end = line->kind == LINE_SINGLES ? ui->m->nshards : first + sv->nshards;
	CLEANUP(free_pointer) bool *has_row = xcalloc(v->table.rows.len, sizeof(*has_row));

	ARRAY_EACH(row, &v->line_rows.at[line->first], line->nrows)
		has_row[*row] = true;
	for (uint32_t shard = first; shard < end; shard++)
		if (has_row[v->table.row_of[shard]])
			vec_push(ret, shard);
}

void grid_select_replica(struct ui *ui, uint32_t shard, domain_id d)
{
	struct replicas *v = REPLICAS(ui);

	if (!v->columns.all.len)
		return;
	v->cursor = (struct grid_cursor){.part = ON_LINE, .place = d, .column = v->columns.of[d].first,
	                                 .shard = shard, .pinned = true};
	if (v->lines.len)
		v->is_unfolded |= v->lines.at[line_of_shard(v, shard)].kind == LINE_SINGLES;
	v->lines_room = 0; /* new lines make the cursor find its own */
}

uint32_t grid_column_at(const struct ui *ui, int x)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	for (uint32_t i = 0; i < l->columns.len; i++)
		if (x >= l->columns.at[i].x && x < l->columns.at[i].x + l->columns.at[i].w)
			return l->first_column + i;
	return NO_COLUMN;
}

bool grid_has_replicas_at(const struct ui *ui, int x, int y)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	uint32_t column = grid_column_at(ui, x);

	if (column == NO_COLUMN || y < l->first_line_y)
		return false;
	size_t at = v->list.top + (size_t)((y - l->first_line_y) / l->pitch);

	return at < list_end(&v->list) &&
	       first_mark_in(&v->lines.at[at], column) != first_mark_in(&v->lines.at[at], column + 1);
}
