/*
 * table_columns - the widths of the table, and whether it is a grid. They follow from the file, the
 * window and the selected level, so that no step moves a column.
 */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "model/shown_services.h"
#include "model/unknowns.h"

enum { MEASURED_SERVICES = 200, MEASURED_SHARDS = 20 };

/* Widths of texts, without gaps. */
enum {
	SHORTEST_LABEL_W = 9,
	LONGEST_LABEL_W = 44,
	LEAST_CELL_W = 15, /* of marks and quorum; the table plans for no more, unless it has room */
	BARE_QUORUM_W = 7, /* "needs 2" */
	PRIMARY_QUORUM_W = 10,  /* "no primary" */
	USUAL_QUORUM_W = 14,    /* "2 up, needs 2", "3 of 6 hold it" */
	OUTSIDE_QUORUM_W = 18,  /* "1 outside, needs 2" */
	LONG_QUORUM_W = 20,     /* "2 reachable, needs 2" */
	FULL_QUORUM_W = 24,     /* "3 of 6 hold it, needs 2" */
	STOP_AND_DATA_W = 25,   /* "would stop, may lose data" */
	STOP_AND_WRITES_W = 27, /* "would stop, may lose writes" */
	SHARD_AND_DATA_W = 35,  /* "1 shard would stop, may lose writes" */
	WHOLE_VERDICT_W = 46,   /* "1 OF 6 SHARDS DOWN, LOST 30 s, may lose part" */
};

/* ---- what the file needs ---- */

struct table_needs {
	int names_w, least_names_w; /* with the second one, the names still differ */
	int doubted_names_w;        /* with a sign for each service that can be in doubt */
	int marks_w, spaced_marks_w;
	int cell_w, spaced_cell_w; /* these marks, and the shortest text beside them */
	bool has_long_quorums;
};

void add_shards_of_service(struct strbuf *sb, const struct service *sv)
{
	char number[16];

	if (sv->nshards > 1)
		sb_addf(sb, " (%s)", short_number(sv->nshards, number));
}

static void measure_label(const struct ui *ui, const struct service_row *row, struct table_needs *n)
{
	const struct service *sv = &ui->m->services[row->service];
	CLEANUP(sb_release) struct strbuf shards = {0};

	add_shards_of_service(&shards, sv);
	const int after_w = (int)shards.len + (has_weak_sign(row) ? text_cells(" !") : 0);
	const int name_w = sv->quorum_name ?
	                       text_cells(" its ") + text_cells(sv->quorum_name) :
	                       text_cells(service_label_in(ui->m, row->service, UI_MAX_W, ui->ascii));
	const int least_w = sv->quorum_name ? 0 :
	                                      service_label_least_cells(ui->m, row->service, ui->ascii);

	n->names_w = larger(n->names_w, least(name_w + after_w, LONGEST_LABEL_W));
	n->least_names_w = larger(n->least_names_w, least_w + after_w);
	UNKNOWNS_EACH(unknown, ui->m, row->service)
		if (unknown_is_open(unknown))
			n->doubted_names_w = larger(n->doubted_names_w,
			                            least(name_w + after_w, LONGEST_LABEL_W) + 1);
}

static void measure_shard(const struct model *m, uint32_t shard, struct table_needs *n)
{
	const int marks_w = usual_strip_width(m, shard, false);
	const int spaced_w = usual_strip_width(m, shard, true);
	const int text_w = shard_has_primary(m, shard) ? PRIMARY_QUORUM_W : BARE_QUORUM_W;

	n->marks_w = larger(n->marks_w, marks_w);
	n->spaced_marks_w = larger(n->spaced_marks_w, spaced_w);
	n->cell_w = larger(n->cell_w, marks_w + 1 + text_w);
	n->spaced_cell_w = larger(n->spaced_cell_w, spaced_w + 1 + text_w);
	n->has_long_quorums |= needs_long_quorum_text(m, shard);
}

static struct table_needs measure_table(const struct ui *ui)
{
	struct table_needs needs = {.names_w = text_cells("Service"), SHORTEST_LABEL_W};

	VEC_EACH(row, &MAP(ui)->services) {
		const struct service *sv = &ui->m->services[row->service];

		if (row->position >= MEASURED_SERVICES)
			continue;
		measure_label(ui, row, &needs);
		for (uint32_t i = 0; i < MIN(sv->nshards, (uint32_t)MEASURED_SHARDS); i++)
			measure_shard(ui->m, sv->first_shard + i, &needs);
	}
	/* nobody recognizes a name that has lost more than a third */
	needs.least_names_w = least(larger(needs.least_names_w, needs.names_w * 2 / 3), needs.names_w);
	if (state_partitioned(ui->state)) { /* for the line between the sides, and what counts */
		needs.marks_w++;
		needs.cell_w = larger(needs.cell_w, needs.marks_w + 1 + PRIMARY_QUORUM_W);
		needs.has_long_quorums = true;
	}
	return needs;
}

/* Returns the width of a table with these columns, and the least gaps between them. */
static int sum_of_columns(int names_w, int cell_w, int verdict_w)
{
	return SERVICE_SIGN_W + names_w + 1 + cell_w + 1 + verdict_w;
}

static int width_beside_grid(const struct table_needs *n, int quorum_w, int verdict_w)
{
	return sum_of_columns(n->names_w, 1 + quorum_w, verdict_w);
}

/* Returns the width of the widest grid whose headers fit into `room` cells, or 0. */
static int measure_widest_grid(const struct ui *ui, int room)
{
	int widest = 0;

	for (uint8_t level = 1; level <= ui->m->nlevels; level++) {
		const int w = least_service_grid_width(ui, level);

		if (w <= room && ui->m->level_count[level] > 1)
			widest = larger(widest, w);
	}
	return widest;
}

struct table_widths measure_table_widths(const struct ui *ui, int most)
{
	const struct table_needs n = measure_table(ui);
	const int grid_w = measure_widest_grid(
		ui, most - width_beside_grid(&n, USUAL_QUORUM_W, STOP_AND_WRITES_W));
	struct table_widths w = {
		.least = sum_of_columns(n.names_w, least(n.cell_w, LEAST_CELL_W), STOP_AND_WRITES_W),
		.wanted = sum_of_columns(n.names_w, n.spaced_marks_w + 2 + LONG_QUORUM_W, SHARD_AND_DATA_W),
		.may_be_grid = grid_w > 0};

	if (ui->w >= MAP_FORECAST_W)
		w.wanted += STOP_AND_WRITES_W + 2;
	if (w.may_be_grid) /* some cells are wider than their headers */
		w.wanted = larger(
			w.wanted, grid_w + grid_w / 4 + width_beside_grid(&n, LONG_QUORUM_W, SHARD_AND_DATA_W));
	return w;
}

/* ---- sharing the width ---- */

static void widen_column(int *width, int wanted, int *left)
{
	const int more = larger(least(wanted - *width, *left), 0);

	*width += more;
	*left -= more;
}

/* Widens a column only if it gets all that it wants. Returns whether it has. */
static bool try_column_width(int *width, int wanted, int *left)
{
	if (wanted - *width > *left)
		return false;
	widen_column(width, wanted, left);
	return true;
}

/* Spends the cells that the names, the marks and the usual words have left. */
static void spend_spare_cells(const struct ui *ui, struct service_columns *c, int left)
{
	enum { FORECAST_COLUMN_W = STOP_AND_WRITES_W + 2, GAPS = 2 };

	if (ui->w >= MAP_FORECAST_W && left >= FORECAST_COLUMN_W + SHARD_AND_DATA_W - c->now_w)
		widen_column(&c->forecast_w, FORECAST_COLUMN_W, &left);
	widen_column(&c->now_w, SHARD_AND_DATA_W, &left);
	if (left >= GAPS) {
		c->gap++;
		left -= GAPS;
	}
	widen_column(&c->cell_w, c->marks_w + 1 + LONG_QUORUM_W, &left);
	if (c->forecast_w)
		widen_column(&c->forecast_w, SHARD_AND_DATA_W + c->gap, &left);
	widen_column(&c->now_w, WHOLE_VERDICT_W, &left);
	widen_column(&c->cell_w, c->marks_w + 1 + FULL_QUORUM_W, &left);
}

static void widen_strip_columns(const struct ui *ui, struct service_columns *c,
                                const struct table_needs *n, int left)
{
	widen_column(&c->names_w, n->names_w, &left);
	if (state_partitioned(ui->state))
		widen_column(&c->cell_w, n->marks_w + 1 + OUTSIDE_QUORUM_W, &left);
	widen_column(&c->now_w, STOP_AND_DATA_W, &left);
	widen_column(&c->cell_w, n->cell_w, &left);
	if (n->has_long_quorums)
		widen_column(&c->cell_w, n->marks_w + 1 + USUAL_QUORUM_W, &left);
	widen_column(&c->now_w, STOP_AND_WRITES_W, &left);
	c->is_spaced = try_column_width(&c->cell_w, n->spaced_cell_w, &left);
	c->marks_w = least(c->is_spaced ? n->spaced_marks_w : n->marks_w,
	                   c->cell_w - 1 - BARE_QUORUM_W);
	widen_column(&c->names_w, n->doubted_names_w, &left);
	if (try_column_width(&c->cell_w, c->marks_w + 2 + USUAL_QUORUM_W, &left))
		c->marks_w++;
	if (n->has_long_quorums)
		widen_column(&c->cell_w, c->marks_w + 1 + LONG_QUORUM_W, &left);
	spend_spare_cells(ui, c, left);
}

/* Two rows for each service: its name and its state, above its marks and its data. */
static void plan_double_rows(struct service_columns *c, const struct table_needs *n, int width)
{
	const int room = width - SERVICE_SIGN_W - 1;

	c->pitch = 2;
	c->names_w = larger(c->cell_w, least(n->names_w, room - NARROWEST_HEALTH_W));
	c->names_w = larger(c->names_w, least(room - STOP_AND_WRITES_W, 2 * LONG_QUORUM_W));
	c->cell_w = c->names_w;
	c->is_spaced = n->spaced_cell_w <= c->cell_w;
	c->marks_w = least(c->is_spaced ? n->spaced_marks_w : n->marks_w,
	                   c->cell_w - 1 - BARE_QUORUM_W);
	c->now_w = larger(room - c->names_w, 0);
}

static void plan_strips(const struct ui *ui, struct service_columns *c, const struct table_needs *n,
                        int width)
{
	*c = (struct service_columns){.names_w = n->least_names_w,
	                              .cell_w = least(n->cell_w, LEAST_CELL_W),
	                              .now_w = USUAL_HEALTH_W,
	                              .gap = 1,
	                              .pitch = 1,
	                              .header_h = 1};
	const int left = width - sum_of_columns(c->names_w, c->cell_w, c->now_w);

	if (left < 0)
		plan_double_rows(c, n, width);
	else
		widen_strip_columns(ui, c, n, left);
}

/* Returns false if the columns of the selected level don't all fit. */
static bool plan_grid_columns(struct ui *ui, struct service_columns *c, const struct table_needs *n,
                              struct rect r)
{
	const int rows = (int)model_count_shown_services(ui->m);
	const int quorum_w = n->has_long_quorums ? LONG_QUORUM_W : USUAL_QUORUM_W;
	const struct service_grid_room room = {
		.level = level_of_service_grid(ui->m, MAP(ui)->selected),
		.w = r.w - width_beside_grid(n, USUAL_QUORUM_W, STOP_AND_WRITES_W),
		.w_for_names = r.w - width_beside_grid(n, quorum_w, SHARD_AND_DATA_W),
		.header_h = larger(r.h - rows - ROOMY_FOOT_H, GRID_HEADER_H)};

	if (ui_is_narrow(ui) || r.h < LEAST_GRID_H || !MAP(ui)->services.len)
		return false;
	if (!MAP(ui)->grid.state)
		MAP(ui)->grid.state = grid_picture_new();
	const struct service_grid_size size = lay_out_service_grid(ui, MAP(ui)->grid.state, &room);
	int left = room.w - size.w;

	*c = (struct service_columns){.names_w = n->names_w,
	                              .marks_w = size.w,
	                              .cell_w = size.w + 1 + USUAL_QUORUM_W,
	                              .now_w = STOP_AND_WRITES_W,
	                              .gap = 1,
	                              .pitch = 1,
	                              .header_h = size.header_h,
	                              .is_grid = true};
	spend_spare_cells(ui, c, left);
	return size.w > 0;
}

void plan_service_columns(struct ui *ui, struct rect r)
{
	struct service_columns *c = &MAP(ui)->service_columns;
	const struct table_needs n = measure_table(ui);

	if (!plan_grid_columns(ui, c, &n, r))
		plan_strips(ui, c, &n, r.w);
}

int pitch_of_table(const struct ui *ui, int width)
{
	const struct table_needs n = measure_table(ui);
	struct service_columns c;

	plan_strips(ui, &c, &n, width);
	return c.pitch;
}

/* ---- positions ---- */

struct table_cells find_table_cells(const struct ui *ui, int y)
{
	const struct service_columns *c = &MAP(ui)->service_columns;
	const struct rect r = MAP(ui)->table;
	const bool has_both = table_shows_present(ui) && table_shows_forecast(ui);
	struct table_cells cells = {.name = {r.x + SERVICE_SIGN_W, y, c->names_w, 1}};

	cells.marks = (struct rect){cells.name.x, y + 1, c->names_w, 1};
	if (c->pitch == 1)
		cells.marks = (struct rect){cells.name.x + c->names_w + c->gap, y, c->cell_w, 1};
	const int x = cells.marks.x + cells.marks.w + c->gap, end = r.x + r.w;

	cells.now = cells.forecast = (struct rect){x, y, larger(end - x, 0), c->pitch};
	if (has_both) {
		cells.now.w = c->now_w;
		cells.forecast.x += c->now_w + c->gap;
		cells.forecast.w = larger(end - cells.forecast.x, 0);
	}
	return cells;
}

struct rect rect_of_service_rows(const struct ui *ui)
{
	const struct rect r = MAP(ui)->table;
	const int header_h = MAP(ui)->service_columns.header_h;

	return (struct rect){r.x, r.y + header_h, r.w, larger(r.h - header_h - 1, 1)};
}
