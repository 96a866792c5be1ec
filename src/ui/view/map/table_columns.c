/* table_columns - the widths of the table. They follow from the file and the window alone. */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "model/shown_services.h"

enum { MEASURED_SERVICES = 500, MEASURED_SHARDS = 20 };

/* Widths of texts, without gaps. */
enum {
	SHORTEST_LABEL_W = 9,
	LONGEST_LABEL_W = 44,
	LONGEST_SHARD_W = 24,
	SHORT_MARKS_W = 7,       /* "3✕ ★ 3●"; longer ones don't make a table take two rows */
	USUAL_QUORUM_W = 13,     /* "2 up, needs 2" */
	QUALIFIED_QUORUM_W = 15, /* "needs 2 in each", "needs 2 domains" */
	LONG_QUORUM_W = 18,      /* "2 in sync, needs 2", "needs 3 with data" */
	REACHABLE_QUORUM_W = 20, /* "2 reachable, needs 2" */
	FULL_QUORUM_W = 28,      /* "3 up, needs 2 per datacenter" */
	STOP_AND_DATA_W = 25,    /* "would stop, may lose data" */
	STOP_AND_WRITES_W = 27,  /* "would stop, may lose writes" */
	WHOLE_VERDICT_W = 35,    /* "would stop writes, may lose 30 min" */
	SHARDS_VERDICT_W = 43,   /* "1 SHARD DOWN, 2 READ-ONLY, may lose 1 shard" */
	SENTENCE_VERDICT_W = 59, /* "1 OF 4 SHARDS DOWN, LOST up to 30 s, may lose 1 of 4 shards" */
};

/* ---- what the file needs ---- */

void add_shards_of_service(struct strbuf *sb, const struct service *sv)
{
	char number[16];

	if (sv->nshards > 1)
		sb_addf(sb, " (%s)", short_number(sv->nshards, number));
}

/* Signs come and go, so each label has a cell for one. */
static void measure_label(const struct ui *ui, uint32_t service, struct table_needs *n)
{
	const struct service *sv = &ui->m->services[service];
	CLEANUP(sb_release) struct strbuf shards = {0};

	add_shards_of_service(&shards, sv);
	const int after_w = (int)shards.len + 1;
	const int name_w = sv->quorum_name ?
	                       text_cells(" its ") + text_cells(sv->quorum_name) :
	                       text_cells(service_label_in(ui->m, service, UI_MAX_W, ui->ascii));
	const int least_w = sv->quorum_name ? 0 : service_label_least_cells(ui->m, service, ui->ascii);

	n->names_w = larger(n->names_w, least(name_w + after_w, LONGEST_LABEL_W));
	n->least_names_w = larger(n->least_names_w, least_w + after_w);
}

static void measure_shard(const struct model *m, const struct service *sv, uint32_t shard,
                          struct table_needs *n)
{
	for (enum strip_form form = 0; form < STRIP_FORMS; form++)
		n->marks_w[form] = larger(n->marks_w[form], usual_strip_width(m, shard, form));
	n->has_long_quorums |= needs_long_quorum_text(m, shard);
	if (sv->nshards == 1)
		return;
	n->shard_w = larger(
		larger(n->shard_w, text_cells("Shard")),
		least(text_cells(str_text(m->strings, m->shards[shard].name)), LONGEST_SHARD_W));
	n->verdict_w = larger(n->verdict_w, SHARDS_VERDICT_W);
}

/* Measures the members in the file, because a step can change them. Many shards are sampled. */
static void measure_service(const struct ui *ui, uint32_t service, struct table_needs *n)
{
	const struct model *m = engine_model(state_first_engine(ui->state));
	const struct service *sv = &m->services[service];
	const uint32_t stride = is_too_large_for_frame(ui) ? 1 + sv->nshards / MEASURED_SHARDS : 1;

	measure_label(ui, service, n);
	for (uint32_t i = 0; i < sv->nshards; i += stride)
		measure_shard(m, sv, sv->first_shard + sv->nshards - 1 - i, n);
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		n->verdict_w = larger(n->verdict_w, least(text_cells("would wait for ") +
		                                              text_cells(service_name(ui, need->service)),
		                                          SHARDS_VERDICT_W));
}

struct table_needs measure_table(const struct ui *ui)
{
	CLEANUP(free_pointer) uint32_t *shown = model_list_shown_services(ui->m);
	struct table_needs n = {.names_w = text_cells("Service"),
	                        .least_names_w = SHORTEST_LABEL_W,
	                        .verdict_w = WHOLE_VERDICT_W};

	ARRAY_EACH(service, shown, MIN(model_count_shown_services(ui->m), (uint32_t)MEASURED_SERVICES))
		measure_service(ui, *service, &n);
	/* nobody recognizes a name that has lost more than a third */
	n.least_names_w = least(larger(n.least_names_w, n.names_w * 2 / 3), n.names_w);
	return n;
}

/* Returns the width of a table with the fewest columns, and the least gaps between them. */
static int sum_of_columns(const struct table_needs *n, int names_w, int verdict_w)
{
	return SERVICE_SIGN_W + names_w + 1 + least(n->marks_w[STRIP_TIGHT], SHORT_MARKS_W) + 1 +
	       LEAST_QUORUM_W + 1 + verdict_w;
}

int least_table_width(const struct table_needs *n)
{
	return sum_of_columns(n, n->least_names_w, USUAL_HEALTH_W);
}

int usual_table_width(const struct table_needs *n)
{
	return sum_of_columns(n, n->names_w, STOP_AND_WRITES_W);
}

/* ---- sharing the width ---- */

/* A width that a column wants. It takes a part of that, unless that would be of no use. */
struct column_wish {
	enum map_column column;
	int w;
	bool is_all_or_nothing;
};

struct table_plan {
	int w[MAP_COLUMNS];
	int gap, left;
};

static void grant_wishes(struct table_plan *p, const struct column_wish *wishes, size_t n)
{
	ARRAY_EACH(wish, wishes, n) {
		int *w = &p->w[wish->column];
		const int gap = *w ? 0 : p->gap;
		const int more = least(wish->w - *w, p->left - gap);

		if (more <= 0 || (wish->is_all_or_nothing && *w + more < wish->w))
			continue;
		*w += more;
		p->left -= more + gap;
	}
}

/* Widens the columns that every table has, until each can say all that it has to. */
static void complete_columns(struct table_plan *p, const struct table_needs *n)
{
	const struct column_wish wishes[] = {
		{MAP_COLUMN_NAME, n->names_w, false},
		{MAP_COLUMN_MARKS, n->marks_w[STRIP_TIGHT], false},
		{MAP_COLUMN_VERDICT, STOP_AND_DATA_W, false},
		{MAP_COLUMN_QUORUM, n->has_long_quorums ? QUALIFIED_QUORUM_W : 0, false},
		{MAP_COLUMN_MARKS, n->marks_w[STRIP_SPACED], true},
		{MAP_COLUMN_VERDICT, STOP_AND_WRITES_W, false},
		{MAP_COLUMN_NAME, n->names_w + 1, false},
		{MAP_COLUMN_QUORUM, n->has_long_quorums ? LONG_QUORUM_W : 0, false},
		{MAP_COLUMN_QUORUM, USUAL_QUORUM_W, true},
		{MAP_COLUMN_VERDICT, n->verdict_w, false},
		{MAP_COLUMN_QUORUM, LONG_QUORUM_W, true},
	};

	grant_wishes(p, wishes, COUNT_OF(wishes));
}

static void widen_gaps(struct table_plan *p)
{
	int ngaps = -1;

	ARRAY_EACH(w, p->w, MAP_COLUMNS)
		ngaps += *w > 0;
	if (ngaps > p->left)
		return;
	p->gap++;
	p->left -= ngaps;
}

/* Spends what is left on the next forecast, the name of the shard, and those of the machines. */
static int add_optional_columns(struct table_plan *p, const struct table_needs *n)
{
	const bool has_next = p->left > STOP_AND_WRITES_W;
	const struct column_wish columns[] = {{MAP_COLUMN_NEXT, STOP_AND_WRITES_W, true},
	                                      {MAP_COLUMN_SHARD, n->shard_w, true}};
	const struct column_wish words[] = {
		{MAP_COLUMN_NEXT, has_next ? WHOLE_VERDICT_W : 0, false},
		{MAP_COLUMN_QUORUM, n->has_long_quorums ? FULL_QUORUM_W : 0, true}};
	const struct column_wish last[] = {{MAP_COLUMN_MARKS, n->marks_w[STRIP_NAMED], true},
	                                   {MAP_COLUMN_NEXT, has_next ? n->verdict_w : 0, false},
	                                   {MAP_COLUMN_VERDICT, SENTENCE_VERDICT_W, false}};

	grant_wishes(p, columns, COUNT_OF(columns));
	widen_gaps(p);
	grant_wishes(p, words, COUNT_OF(words));
	const int before_machines = p->left;

	grant_wishes(p, last, COUNT_OF(last));
	return before_machines;
}

/* The last column gets the cells that are left. */
static void place_in_one_row(struct service_columns *c, const struct table_plan *p, struct rect r)
{
	struct rect *last = c->cells;
	int x = r.x + SERVICE_SIGN_W;

	for (enum map_column column = 0; column < MAP_COLUMNS; column++) {
		c->cells[column] = (struct rect){x, 0, p->w[column], 1};
		if (!p->w[column])
			continue;
		last = &c->cells[column];
		x += last->w + p->gap;
	}
	last->w = r.x + r.w - last->x;
}

/* Two rows for each service: its name and its state, above its marks and its data. */
static void place_in_two_rows(struct service_columns *c, const struct table_needs *n, struct rect r)
{
	const int x = r.x + SERVICE_SIGN_W, room = r.w - SERVICE_SIGN_W - 1;
	const int least_w = least(n->marks_w[STRIP_TIGHT], SHORT_MARKS_W) + 1 + LEAST_QUORUM_W;
	const int w = larger(larger(least_w, least(n->names_w + 1, room - NARROWEST_HEALTH_W)),
	                     least(room - STOP_AND_WRITES_W, 2 * REACHABLE_QUORUM_W));
	const bool is_spaced = n->marks_w[STRIP_SPACED] + 1 + USUAL_QUORUM_W <= w;
	const int marks_w = least(n->marks_w[is_spaced ? STRIP_SPACED : STRIP_TIGHT],
	                          w - 1 - LEAST_QUORUM_W);

	c->pitch = 2;
	c->cells[MAP_COLUMN_NAME] = (struct rect){x, 0, w, 1};
	c->cells[MAP_COLUMN_MARKS] = (struct rect){x, 1, marks_w, 1};
	c->cells[MAP_COLUMN_QUORUM] = (struct rect){x + marks_w + 1, 1, w - marks_w - 1, 1};
	c->cells[MAP_COLUMN_VERDICT] = (struct rect){x + w + 1, 0, larger(room - w, 0), 2};
}

int plan_service_columns(struct service_columns *ret, const struct table_needs *n, struct rect r)
{
	int spare = 0;
	struct table_plan p = {.w = {[MAP_COLUMN_NAME] = n->least_names_w,
	                             [MAP_COLUMN_MARKS] = least(n->marks_w[STRIP_TIGHT], SHORT_MARKS_W),
	                             [MAP_COLUMN_QUORUM] = LEAST_QUORUM_W,
	                             [MAP_COLUMN_VERDICT] = USUAL_HEALTH_W},
	                       .gap = 1,
	                       .left = r.w - least_table_width(n)};

	*ret = (struct service_columns){.pitch = 1};
	if (p.left < 0) {
		place_in_two_rows(ret, n, r);
	} else {
		complete_columns(&p, n);
		spare = add_optional_columns(&p, n);
		place_in_one_row(ret, &p, r);
	}
	while (ret->marks_form < STRIP_TIGHT &&
	       n->marks_w[ret->marks_form] > ret->cells[MAP_COLUMN_MARKS].w)
		ret->marks_form++;
	return spare;
}

void widen_for_partition(struct service_columns *c, const struct table_needs *n)
{
	struct rect *marks = &c->cells[MAP_COLUMN_MARKS], *quorum = &c->cells[MAP_COLUMN_QUORUM];
	struct rect *verdict = &c->cells[MAP_COLUMN_VERDICT];
	const int gap = quorum->x - marks->x - marks->w, walled_w = n->marks_w[STRIP_TIGHT] + 1;
	const int spare = c->pitch == 1 ? larger(verdict->w - USUAL_HEALTH_W, 0) : 0;
	const int room = marks->w + quorum->w + spare;

	if (c->marks_form == STRIP_SPACED && room < marks->w + REACHABLE_QUORUM_W)
		c->marks_form = STRIP_TIGHT;
	const int marks_w = c->marks_form == STRIP_TIGHT ? least(walled_w, room - LEAST_QUORUM_W) :
	                                                   marks->w;
	const int taken = larger(least(marks_w + REACHABLE_QUORUM_W, room) - marks->w - quorum->w, 0);

	quorum->w += marks->w + taken - marks_w;
	quorum->x = marks->x + marks_w + gap;
	marks->w = marks_w;
	verdict->x += taken;
	verdict->w -= taken;
}

/* ---- positions ---- */

/* While all is healthy, the forecast has the room of both verdicts. */
struct rect find_table_cell(const struct ui *ui, enum map_column column, int y)
{
	const struct map *map = MAP(ui);
	struct rect cell = map->service_columns.cells[column];

	cell.y += y;
	if (column == MAP_COLUMN_VERDICT && !table_shows_present(ui))
		cell.w = larger(map->table.x + map->table.w - cell.x, 0);
	if (column == MAP_COLUMN_NEXT && !(table_shows_present(ui) && table_shows_forecast(ui)))
		cell.w = 0;
	return cell;
}

bool table_shows_present(const struct ui *ui)
{
	return !is_all_healthy(ui) || !has_step_to_forecast(ui);
}

bool table_shows_forecast(const struct ui *ui)
{
	return has_step_to_forecast(ui) &&
	       (is_all_healthy(ui) || MAP(ui)->service_columns.cells[MAP_COLUMN_NEXT].w);
}
