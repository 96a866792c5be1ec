/* shards_view - the list of shards. It is filtered in slices, so that keys never wait. */
#include "ui/view/shards/shards_p.h"

#include <string.h>

#include "analysis/odds/odds.h"
#include "analysis/reasons/reasons.h"
#include "analysis/traffic/traffic.h"
#include "base/amount.h"
#include "base/prose.h"
#include "base/sort.h"
#include "base/text.h"
#include "model/implied.h"
#include "model/names.h"
#include "model/shown_services.h"

/* ---- extra columns ---- */

enum extra_column { EXTRA_LATENCY, EXTRA_ODDS, EXTRA_TRAFFIC, EXTRAS };

static const struct {
	const char *name, *about;
} extras[EXTRAS] = {
	[EXTRA_LATENCY] = {"latency", "how long a write takes"},
	[EXTRA_ODDS] = {"odds", "how likely writes are stopped, from here on"},
	[EXTRA_TRAFFIC] = {"traffic", "what its replicas are sent"},
};

struct shards {
	struct list list;
	uint32_t *order; /* all shards, worst first */
	/* the shards that pass the filter, and the new list while it is being filled */
	uint32_t *shown, *next_shown;
	uint32_t nshown, nnext_shown;
	uint32_t nown;      /* shards of the services in the file */
	bool filtering;     /* `next_shown` is incomplete */
	uint32_t nfiltered; /* shards of `order` that were compared with the filter */
	uint32_t selected;  /* shard, or NO_SHARD if none is shown */
	/* shard that the user selected last; selected again as soon as it is shown */
	uint32_t last_selected;
	/* the cursor stays in the first row until the user moves it */
	bool pinned;
	uint64_t version; /* version of the state that `order` is for */
	struct shard_ranking ranking;
	struct filter filter;
	enum shard_order order_by;  /* order of `shown` */
	enum view_id return_to;     /* view that set the filter and that Esc returns to, or VIEW_NONE */
	bool is_skipped;            /* see shards_are_skipped */
	struct extra_columns extra; /* values for the current state, of rows on the screen */
	VEC(struct shard_row) visible; /* the rows on the screen */
	int names_w, data_w;           /* cells of the longest name, and of the column Data */
	unsigned columns;              /* 1 << enum shard_column for those on the screen */
};
#define SHARDS(of) VIEW_STATE(of, struct shards, VIEW_SHARDS)

static void forget_values(struct extra_columns *cs)
{
	odds_free(cs->odds);
	analysis_free(cs->analysis);
	cs->odds = NULL;
	cs->analysis = NULL;
	vec_clear(&cs->values);
}

/* ---- selecting columns ---- */

static void show_columns(struct ui *ui, unsigned on)
{
	struct extra_columns *cs = &SHARDS(ui)->extra;
	CLEANUP(sb_release) struct strbuf said = {0};

	forget_values(cs);
	cs->shown = on;
	cs->has_odds = model_has_failure_rates(ui->m);
	for (int i = 0; i < EXTRAS; i++)
		if (on >> i & 1)
			sb_addf(&said, "%s%s: %s", said.len ? "; " : "", extras[i].name, extras[i].about);
	if (!on)
		ui_say(ui, "no more columns");
	else if ((on & 1u << EXTRA_ODDS) && !cs->has_odds)
		ui_say(ui, "odds: nothing in the file says how likely it is down; see down, mtbf "
		           "and mttr");
	else
		ui_say(ui, "%s", sb_text(&said));
}

/* Cycles through single columns, all, and none. Skips traffic if the file has no write rates. */
void extra_columns_cycle(struct ui *ui)
{
	unsigned last = 1u << (model_sets_traffic(ui->m) ? EXTRA_TRAFFIC : EXTRA_ODDS);
	unsigned all = 2 * last - 1, on = SHARDS(ui)->extra.shown;
	bool alone = on && !(on & (on - 1));

	show_columns(ui, !on ? 1 : on == all ? 0 : alone && on != last ? 2 * on : all);
}

void extra_columns_show(struct ui *ui, const char *text)
{
	unsigned on = 0;
	size_t len;

	for (text += strspn(text, " ,"); *text; text += len + strspn(text + len, " ,")) {
		int i = 0;

		len = strcspn(text, " ,");
		while (i < EXTRAS &&
		       (strlen(extras[i].name) != len || strncmp(text, extras[i].name, len) != 0))
			i++;
		if (i == EXTRAS && (len != 4 || strncmp(text, "none", 4) != 0)) {
			ui_say(ui, "no column '%.*s': latency, odds, traffic, or none", (int)len, text);
			return;
		}
		on |= i < EXTRAS ? 1u << i : 0;
	}
	show_columns(ui, on);
}

/* ---- computing values ---- */

/* Returns NULL if the values aren't known yet. */
static const struct shard_values *values_of(const struct ui *ui, uint32_t shard)
{
	const struct extra_columns *cs = &SHARDS(ui)->extra;

	if (cs->version != state_version(ui->state))
		return NULL;
	for (size_t i = 0; i < cs->values.len; i++)
		if (cs->values.at[i].shard == shard)
			return &cs->values.at[i];
	return NULL;
}

/* Returns the first shard whose values aren't known, or NO_SHARD. */
static uint32_t next_unknown(const struct ui *ui, const uint32_t *shards, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!values_of(ui, shards[i]))
			return shards[i];
	return NO_SHARD;
}

#define MAX_CACHED 256 /* most cached shards, or 4 screens of them if that is more */

/* Does a part of the analysis, which goes through all shards. Returns whether it is complete. */
static bool prepare_odds(struct ui *ui, struct extra_columns *cs, uint32_t *budget)
{
	const uint32_t shards = ui->m->nshards < *budget ? ui->m->nshards : *budget;

	if (!cs->analysis) {
		if (must_wait(ui, ui->m->nshards, *budget))
			return false;
		cs->analysis = analysis_begin(ui->state);
	}
	*budget -= shards;
	if (!analysis_continue(cs->analysis, shards))
		return false;
	cs->odds = odds_new(cs->analysis, ODDS_SEED);
	return true;
}

/* Computes the values of these shards. Returns whether there is more to do. */
static bool extra_columns_work(struct ui *ui, const uint32_t *shards, size_t n, uint32_t *budget)
{
	struct extra_columns *cs = &SHARDS(ui)->extra;
	uint32_t shard;

	if (!cs->shown)
		return false;
	if (cs->version != state_version(ui->state))
		forget_values(cs);
	cs->version = state_version(ui->state);
	while (*budget && (shard = next_unknown(ui, shards, n)) != NO_SHARD) {
		if ((cs->shown & 1u << EXTRA_ODDS) && !cs->odds && !prepare_odds(ui, cs, budget))
			return true;
		if (cs->values.len >= MAX_CACHED && cs->values.len >= 4 * n)
			vec_clear(&cs->values);
		struct shard_values new = {
			.shard = shard,
			.write_time = current_write_time(ui, shard, state_transition(ui->state, shard)),
			.bytes_per_s = shard_has_chosen_machines(ui->m, shard) ?
		                       AMOUNT_NONE :
		                       traffic_of_shard(state_engine(ui->state), shard,
		                                        state_transition(ui->state, shard)),
		};
		struct shard_odds odds;
		if (cs->odds) {
			odds_shard(cs->odds, shard, &odds);
			new.stop_probability = odds.broken[TARGET_WRITES];
			new.exact = odds.exact;
		}
		vec_push(&cs->values, new);
		uint32_t cost = 8 + shard_size(ui->m, shard);
		*budget -= cost < *budget ? cost : *budget;
	}
	return next_unknown(ui, shards, n) != NO_SHARD;
}

/* ---- sorting shards by a column ---- */

struct sortable {
	int64_t key;
	uint32_t shard;
};

/* Equal shards stay in file order. */
static int compare_by_key(const void *a, const void *b)
{
	const struct sortable *x = a, *y = b;

	return order_by(ORDER(x->key, y->key), ORDER(x->shard, y->shard));
}

static void shards_sort(const struct ui *ui, enum shard_order by, uint32_t *shards, uint32_t n)
{
	if (by == ORDER_WORST || !n)
		return;
	CLEANUP(free_pointer) struct sortable *all = xcalloc(n, sizeof(*all));
	for (uint32_t i = 0; i < n; i++) {
		const struct outcome *o = state_outcome(ui->state, shards[i]);
		duration d = by == ORDER_RPO ? o->loss.rpo : o->rto; /* endless ones come first */
		int64_t key = by == ORDER_FILE ? 0 : d == DURATION_NONE ? INT64_MIN : -d;

		all[i] = (struct sortable){key, shards[i]};
	}
	sort_stable(all, n, sizeof(*all), compare_by_key);
	for (uint32_t i = 0; i < n; i++)
		shards[i] = all[i].shard;
}

/* Sorting more shards than this would block the screen. */
#define MAX_SORTED_SHARDS 100000

/* ---- the order, and the filter ---- */

static void restart_filter(struct ui *ui)
{
	filter_restart(&SHARDS(ui)->filter, SHARDS(ui)->columns);
	SHARDS(ui)->filtering = true;
	SHARDS(ui)->nfiltered = SHARDS(ui)->nnext_shown = 0;
}

void shards_set_filter(struct ui *ui, const char *text)
{
	filter_set(&SHARDS(ui)->filter, ui->m, text);
	SHARDS(ui)->return_to = VIEW_NONE;
	SHARDS(ui)->is_skipped = false;
	restart_filter(ui);
}

bool shards_are_filtered(const struct ui *ui)
{
	return SHARDS(ui)->filter.text != NULL;
}

static const char *const order_names[ORDERS_OF_SHARDS] = {
	"the worst first", "the longest RPO first", "the longest RTO first", "as in the file"};

void shards_order_by(struct ui *ui, enum shard_order by)
{
	struct shards *gs = SHARDS(ui);

	ui_focus(ui, VIEW_SHARDS);
	if (gs->nshown > MAX_SORTED_SHARDS) {
		ui_say(ui, "these are too many to be put in another order: %s shows only some",
		       ui_key(ui, "filter"));
		return;
	}
	gs->order_by = by;
	ui_say(ui, "Shards: %s", order_names[by]);
	list_to_start(&gs->list);
	gs->pinned = true;
	restart_filter(ui);
}

void shards_order_next(struct ui *ui)
{
	shards_order_by(ui, (SHARDS(ui)->order_by + 1) % ORDERS_OF_SHARDS);
}

/* Opens the list with a filter. Esc returns to `from`. */
static void shards_list(struct ui *ui, const char *filter, enum view_id from)
{
	shards_set_filter(ui, filter);
	SHARDS(ui)->return_to = from;
	ui_close(ui);
	ui_focus(ui, VIEW_SHARDS);
	list_to_start(&SHARDS(ui)->list);
	SHARDS(ui)->pinned = true;
}

void explain_service_shards(struct ui *ui, uint32_t service, bool *shards, enum view_id from)
{
	CLEANUP(sb_release) struct strbuf filter = {0};

	sb_add_term(&filter, "service:", service_name(ui, service));
	shards_list(ui, sb_text(&filter), from);
	SHARDS(ui)->filter.only = shards;
	SHARDS(ui)->is_skipped = true;
	SHARDS(ui)->selected = NO_SHARD; /* until the filter has found the first one */
	ui_open_details(ui, ABOUT_SELECTION);
}

static void stop_skipping(struct ui *ui)
{
	SHARDS(ui)->is_skipped = false;
}

uint32_t count_skipped_shards(const struct ui *ui)
{
	const bool is_skipped = ui->details_from == VIEW_SHARDS && shards_are_skipped(ui);

	return is_skipped && ui->topic == ABOUT_SELECTION && !SHARDS(ui)->filtering ?
	           SHARDS(ui)->nshown :
	           0;
}

bool shards_are_skipped(const struct ui *ui)
{
	return SHARDS(ui)->is_skipped;
}

void shards_list_in(struct ui *ui, place_id p)
{
	CLEANUP(sb_release) struct strbuf name = {0}, filter = {0};

	sb_add_short(&name, ui->m, p);
	sb_add_term(&filter, "in:", sb_text(&name));
	shards_list(ui, sb_text(&filter), VIEW_DOMAINS);
}

static int width_of_losses(const struct shard_ranking *r)
{
	int w = DATA_W;

	VEC_EACH(severity, &r->severities) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add_narrow_missing_data(&text, severity->missing, MOOD_IS);
		w = larger(w, text_cells(sb_text(&text)));
	}
	return w;
}

static void sort_shards(struct ui *ui)
{
	struct shards *gs = SHARDS(ui);

	shard_ranking_list(&gs->ranking, gs->order);
	gs->data_w = width_of_losses(&gs->ranking);
	gs->version = gs->ranking.version;
	restart_filter(ui);
}

/* Returns the row of a shard. If it is hidden, returns the row of the next shard in the order. */
static size_t row_of_shard(const struct ui *ui, uint32_t shard)
{
	const struct shards *gs = SHARDS(ui);
	uint32_t row = 0;

	if (gs->order_by != ORDER_WORST) {
		while (row < gs->nshown && gs->shown[row] != shard)
			row++;
		return row < gs->nshown ? row : 0;
	}
	for (uint32_t i = 0; i < ui->m->nshards && gs->order[i] != shard; i++)
		row += row < gs->nshown && gs->shown[row] == gs->order[i];
	return row < gs->nshown ? row : gs->nshown ? gs->nshown - 1 : 0;
}

static void show_filtered(struct ui *ui)
{
	struct shards *gs = SHARDS(ui);
	uint32_t *was_shown = gs->shown;

	gs->filtering = false;
	gs->shown = gs->next_shown;
	gs->next_shown = was_shown;
	gs->nshown = gs->nnext_shown;
	if (gs->nshown > MAX_SORTED_SHARDS)
		gs->order_by = ORDER_WORST;
	shards_sort(ui, gs->order_by, gs->shown, gs->nshown);
	if (gs->pinned)
		list_to_start(&gs->list);
	list_follow(&gs->list, gs->nshown, gs->pinned ? 0 : row_of_shard(ui, gs->last_selected));
	gs->selected = gs->nshown ? gs->shown[gs->list.cur] : NO_SHARD;
	if (gs->pinned)
		gs->last_selected = gs->selected;
}

static bool is_hidden_shard(const struct ui *ui, uint32_t shard)
{
	return shard >= SHARDS(ui)->nown &&
	       service_is_part(&ui->m->services[model_service_of(ui->m, shard)]);
}

static bool compute_shards(struct ui *ui, uint32_t *budget)
{
	struct shards *gs = SHARDS(ui);

	if (!shard_ranking_is_current(&gs->ranking, ui) || gs->ranking.nranked < ui->m->nshards) {
		if (shard_ranking_work(&gs->ranking, ui, budget))
			return true;
		sort_shards(ui);
	}
	for (; gs->filtering && gs->nfiltered < ui->m->nshards && *budget; --*budget) {
		uint32_t shard = gs->order[gs->nfiltered++];

		if (!is_hidden_shard(ui, shard) && filter_passes(ui, &gs->filter, shard))
			gs->next_shown[gs->nnext_shown++] = shard;
	}
	if (gs->filtering && gs->nfiltered == ui->m->nshards)
		show_filtered(ui);
	if (gs->filtering || !layout_has(&ui->layout, VIEW_SHARDS))
		return gs->filtering;
	size_t left = gs->nshown > gs->list.top ? gs->nshown - gs->list.top : 0;
	return extra_columns_work(ui, gs->shown + gs->list.top,
	                          left < gs->list.rows ? left : gs->list.rows, budget);
}

static int width_of_shard_name(const struct ui *ui, uint32_t shard)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	if (!is_hidden_shard(ui, shard))
		sb_add_shard_brief(&name, ui, shard);
	return text_cells(sb_text(&name));
}

static void init_shards(struct ui *ui)
{
	struct shards *gs = SHARDS(ui);
	size_t n = (size_t)ui->m->nshards + 1;

	gs->order = xcalloc(n, sizeof(uint32_t));
	gs->shown = xcalloc(n, sizeof(uint32_t));
	gs->next_shown = xcalloc(n, sizeof(uint32_t));
	gs->data_w = DATA_W;
	gs->nown = model_count_own_shards(ui->m);
	for (uint32_t shard = 0; shard < ui->m->nshards; shard++) {
		gs->order[shard] = shard;
		if (!is_hidden_shard(ui, shard))
			gs->shown[gs->nshown++] = shard;
	}
	gs->names_w = longest_name(ui, ui->m->nshards, width_of_shard_name);
	gs->list.n = gs->nshown;
	gs->selected = gs->last_selected = gs->nshown ? 0 : NO_SHARD;
	gs->pinned = true;
	gs->return_to = VIEW_NONE;
	gs->version = state_version(ui->state) - 1; /* not sorted yet */
}

static void forget_visible_rows(struct shards *gs)
{
	VEC_EACH(row, &gs->visible)
		shard_row_release(row);
	vec_free(&gs->visible);
}

static void release_shards(struct ui *ui)
{
	struct shards *gs = SHARDS(ui);

	filter_release(&gs->filter);
	forget_visible_rows(gs);
	forget_values(&gs->extra);
	shard_ranking_release(&gs->ranking);
	free_all(gs->order, gs->shown, gs->next_shown, gs->extra.values.at);
}

/* ---- columns ---- */

enum {
	GAP = 2,
	SHORTEST_NOW_W = STATE_W + 1, /* with the sign of a doubt */
};

/* Their widths don't depend on the visible rows, so that they don't jump when these change. */
static const struct ui_table_column shard_columns[SHARD_COLUMNS] = {
	[COL_NAME] = {"Shard", .cells = 16},
	[COL_DATA] = {"Data", .link = LINK_ORDER + ORDER_RPO, .shortens = true},
	[COL_NOW] = {"Now", .cells = 28, .max_cells = 20, .link = LINK_ORDER + ORDER_WORST,
                 .shortens = true},
	[COL_QUORUM] = {"Quorum", .cells = 21, .max_cells = SHARDS_QUORUM_W, .rank = 1},
	[COL_LATENCY] = {"Latency", .cells = 8, .before = "latency"},
	[COL_ODDS] = {"Odds", .cells = 9, .before = "odds"},
	[COL_TRAFFIC] = {"Traffic", .cells = 9, .before = "traffic"},
	[COL_RTO] = {"Stopped (RTO)", .cells = 14, .rank = 2, .link = LINK_ORDER + ORDER_RTO,
                 .before = "writes stopped"},
	[COL_LEADER] = {"Leader", .cells = 30, .max_cells = 13, .rank = 3, .before = "leader"},
};

static bool is_extra_column(enum shard_column c)
{
	return c >= COL_LATENCY && c <= COL_TRAFFIC;
}

static bool is_column_off(const struct ui *ui, enum shard_column c)
{
	return is_extra_column(c) && !(SHARDS(ui)->extra.shown >> (c - COL_LATENCY) & 1);
}

/* Whole names come first. Then Data gets its room, and then Now. */
static void fit_first_columns(const struct shards *gs, int width, struct ui_table_column *columns)
{
	struct ui_table_column *name = &columns[COL_NAME], *data = &columns[COL_DATA];

	for (enum shard_column c = COL_QUORUM; c < SHARD_COLUMNS; c++)
		if (!columns[c].is_off && !columns[c].rank)
			width -= columns[c].cells + GAP;
	width -= 2 * GAP;
	name->max_cells = larger(width - DATA_W - SHORTEST_NOW_W, name->cells);
	name->cells = larger(gs->names_w, text_cells("Shard .."));
	width -= least(name->cells, name->max_cells);
	data->cells = gs->data_w;
	data->max_cells = larger(width - SHORTEST_NOW_W, DATA_W);
	width -= least(data->cells, data->max_cells);
	columns[COL_NOW].max_cells = least(columns[COL_NOW].max_cells, larger(width, SHORTEST_NOW_W));
}

/* The column that the list is sorted by is never hidden. */
static void describe_columns(const struct ui *ui, int width, struct ui_table_column *ret)
{
	const struct shards *gs = SHARDS(ui);

	for (enum shard_column c = 0; c < SHARD_COLUMNS; c++) {
		ret[c] = shard_columns[c];
		ret[c].is_off = is_column_off(ui, c);
		if (ret[c].link == LINK_ORDER + gs->order_by)
			ret[c].rank = 0;
	}
	fit_first_columns(gs, width, ret);
}

/* Draws "12 of 60 shards, the worst first", and a link to the filter. */
static void draw_narrow_title(const struct ui *ui, struct pen p)
{
	const struct shards *gs = SHARDS(ui);
	static const char link[] = "Filter";
	int left = p.x, end = p.end - (int)sizeof(link) + 1;
	CLEANUP(sb_release) struct strbuf count = {0};

	if (gs->filter.text)
		sb_addf(&count, "%u of ", gs->nshown);
	sb_add_count(&count, model_count_shown_shards(ui->m), "shard", "shards");
	if (gs->filtering || !shards_are_ordered(ui))
		sb_addf(&count, " %s", glyph(ui->ascii, GLYPH_PENDING));
	grid_put(p.g, end, p.y, p.end - end, STYLE_LINK, link);
	ui_link_command(ui, p.g, end, p.y, p.end - end, "filter");
	p.end = end - 1;
	pen_hint(&p, "%s", sb_text(&count));
	if (gs->nshown > 1)
		pen_hint(&p, "%s%s", p.x > left ? ", " : "", order_names[gs->order_by]);
}

/* On wide screens, its row has the headings. */
static void draw_shards_title(const struct ui *ui, struct pen *p)
{
	if (ui_is_narrow(ui))
		draw_narrow_title(ui, pen_at(p->g, p->x + 1, p->y, pen_room(p) - 1));
}

/* ---- cells ---- */

/* Adds the text of an optional column. Returns its style. */
static enum text_style add_extra_cell(struct strbuf *sb, const struct ui *ui, enum shard_column c,
                                      const struct shard_row *row)
{
	const struct shard_values *m = values_of(ui, row->shard);
	bool writes = !(row->now.flags & SHARD_NO_WRITES);
	char text[32];

	if (!m)
		sb_add(sb, glyph(ui->ascii, GLYPH_PENDING));
	else if (c == COL_TRAFFIC && m->bytes_per_s >= 0)
		sb_add(sb, rate_text(m->bytes_per_s, text));
	else if (c == COL_TRAFFIC || !writes || (c == COL_LATENCY && m->write_time == DURATION_NONE))
		sb_add(sb, "-");
	else if (c == COL_LATENCY)
		sb_add(sb, duration_text(m->write_time, text));
	else if (SHARDS(ui)->extra.has_odds)
		sb_addf(sb, m->exact ? "%.3g" : "<=%.2g", m->stop_probability);
	else
		sb_add(sb, "?"); /* 0 would mean that it never fails */
	return writes && m ? STYLE_PLAIN : STYLE_FAINT;
}

static void add_shard_of_row(struct strbuf *sb, const struct ui *ui, size_t row)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_add_shard_brief(&name, ui, SHARDS(ui)->shown[row]);
	sb_add_clean(sb, sb_text(&name), name.len);
}

static void draw_shard_cell(const struct ui *ui, size_t at, int column, struct pen *p)
{
	const struct shard_row *row = &SHARDS(ui)->visible.at[at - SHARDS(ui)->list.top];
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(arena_release) struct arena arena = {0};

	if (column == COL_NAME) {
		const int cells = least(pen_room(p), ui->w - 2);

		pen_put(p, STYLE_STRONG,
		        fit_row_name(&arena, ui, &SHARDS(ui)->list, at, add_shard_of_row, cells));
	} else if (is_extra_column(column)) {
		const enum text_style style = add_extra_cell(&text, ui, column, row);

		pen_put(p, style, sb_text(&text));
	} else {
		put_shard_cell(ui, p, row, column);
	}
}

/* ---- all rows ---- */

static void draw_shard_rows(const struct ui *ui, struct grid *g, struct rect r)
{
	const struct shards *gs = SHARDS(ui);
	CLEANUP(arena_release) struct arena titles = {0};
	struct ui_table_column columns[SHARD_COLUMNS];
	const struct ui_table table = {.columns = columns,
	                               .ncolumns = SHARD_COLUMNS,
	                               .cell = draw_shard_cell,
	                               .narrow_brief = true};

	describe_columns(ui, r.w - 1, columns);
	ARRAY_EACH(column, columns, SHARD_COLUMNS)
		if (gs->order_by != ORDER_WORST && column->link == LINK_ORDER + gs->order_by)
			column->title = arena_printf(&titles, "%s%s", column->title,
			                             glyph(ui->ascii, GLYPH_UNFOLDED));
	if (gs->filtering || !shards_are_ordered(ui))
		columns[COL_NAME].title = arena_printf(&titles, "Shard %s",
		                                       glyph(ui->ascii, GLYPH_PENDING));
	ui_table_draw_rows(ui, &table, &gs->list, g, r, !ui_is_narrow(ui));
}

/* Writes what the filter is, or what is wrong with it. Narrow screens have a link that ends it. */
static struct lines write_filter(const struct ui *ui, int width)
{
	const struct shards *gs = SHARDS(ui);
	const struct filter *f = &gs->filter;
	CLEANUP(sb_release) struct strbuf text = {0};
	struct lines ls = {0};

	if (!f->text)
		return ls;
	if (f->error)
		sb_add(&text, f->error);
	else if (!ui_is_narrow(ui))
		sb_addf(&text, "filtered: %u of %u (%s)", gs->nshown, model_count_shown_shards(ui->m),
		        f->text);
	else
		sb_addf(&text, gs->nshown ? "Filter: %s" : "No shard passes the filter: %s", f->text);
	lines_start(&ls, f->error || !ui_is_narrow(ui) ? STYLE_NOTICE : STYLE_FAINT, sb_text(&text));
	if (!ui_is_narrow(ui))
		return ls;
	lines_wrap_last(&ls, width);
	lines_begin(&ls, NO_PLACE);
	lines_add_link(&ls, link_to_command(ui, "back"), "Show all shards");
	return ls;
}

static void draw_shards(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const int marker = 1;
	CLEANUP(lines_release) struct lines foot = write_filter(ui, r.w - marker);
	int foot_rows = (int)foot.all.len;
	struct pen first = pen_at(g, r.x + marker, r.y, r.w - marker);

	(void)focused;
	draw_shard_rows(ui, g, (struct rect){r.x, r.y, r.w, r.h - foot_rows});
	if (!ui->m->nshards)
		pen_put(&first, STYLE_FAINT,
		        ui_is_narrow(ui) ? "The file has no shards." : "the file has no shards");
	else if (!SHARDS(ui)->list.n && !ui_is_narrow(ui))
		pen_putf(&first, STYLE_FAINT, "no shard passes the filter: %s ends it", ui_key(ui, "back"));
	lines_put(&foot, 0, g,
	          (struct rect){r.x + marker, r.y + r.h - foot_rows, r.w - marker, foot_rows});
}

/* ---- the panel ---- */

static void explain_visible_rows(struct ui *ui)
{
	struct shards *gs = SHARDS(ui);

	forget_visible_rows(gs);
	for (size_t i = gs->list.top; i < list_end(&gs->list); i++)
		vec_push(&gs->visible, shard_row_of(ui, gs->shown[i]));
}

/* The words of a filter match what the columns show. */
static void follow_columns(struct ui *ui, int width)
{
	struct shards *gs = SHARDS(ui);
	struct ui_table_column columns[SHARD_COLUMNS];

	describe_columns(ui, width, columns);
	gs->columns = ui_table_shown_columns(
		ui, &(struct ui_table){.columns = columns, .ncolumns = SHARD_COLUMNS}, width);
	if (gs->filter.text && gs->filter.columns != gs->columns)
		restart_filter(ui);
}

/*
 * Selects the shard under the cursor if the user moved it. adopt() does the reverse: it moves the
 * cursor to the selected shard.
 */
static void update_shards(struct ui *ui, struct rect r)
{
	struct shards *gs = SHARDS(ui);
	CLEANUP(lines_release) struct lines foot = write_filter(ui, r.w - 1);

	list_resize_items(&gs->list, gs->nshown, ui_is_narrow(ui) ? 2 : 0, r.h - (int)foot.all.len);
	follow_columns(ui, r.w - 1);
	explain_visible_rows(ui);
	if (!gs->nshown || !list_was_moved(&gs->list))
		return;
	gs->selected = gs->last_selected = gs->shown[gs->list.cur];
	gs->list.stored_cur = gs->list.cur;
}

/*
 * Unpins the cursor when the selection gets the user's attention. Pins it when that ends with the
 * cursor in the first row.
 */
static void update_pinned(struct ui *ui, bool yes)
{
	struct shards *gs = SHARDS(ui);

	gs->pinned = !yes && gs->list.cur == 0;
}

static uint32_t selected_shard(const struct ui *ui)
{
	return SHARDS(ui)->selected;
}

static uint32_t count_shard_rows(const struct ui *ui)
{
	CLEANUP(lines_release) struct lines foot = write_filter(ui, ui->w - 2);

	return MAX(model_count_shown_shards(ui->m), 1u) * (ui_is_narrow(ui) ? 2 : 1) +
	       (uint32_t)foot.all.len;
}

/* The shards that a row of the grid has chosen are known by number, so they must be as many. */
static void inherit_filter(struct ui *ui, const struct ui *other)
{
	const struct shards *was = SHARDS(other);
	struct shards *gs = SHARDS(ui);

	shards_set_filter(ui, was->filter.text ? was->filter.text : "");
	gs->return_to = was->return_to;
	gs->is_skipped = was->is_skipped;
	if (!was->filter.only || ui->m->nshards != other->m->nshards)
		return;
	gs->filter.only = xcalloc(ui->m->nshards, sizeof(bool));
	memcpy(gs->filter.only, was->filter.only, ui->m->nshards * sizeof(bool));
}

static void inherit_shards(struct ui *ui, const struct ui *other)
{
	const struct shards *was = SHARDS(other);
	struct shards *gs = SHARDS(ui);
	const bool has_choice = !was->pinned && was->last_selected != NO_SHARD;
	const uint32_t shard = has_choice ? same_shard(ui, other, was->last_selected) : NO_SHARD;

	gs->order_by = was->order_by;
	gs->extra.shown = was->extra.shown;
	gs->extra.has_odds = model_has_failure_rates(ui->m);
	inherit_filter(ui, other);
	if (shard == NO_SHARD)
		return;
	gs->last_selected = shard; /* the filter selects it at its end */
	gs->pinned = false;
	if (was->list.n <= gs->nshown)
		gs->list = was->list;
}

static void open_shard_details(struct ui *ui)
{
	ui_open_details(ui, ABOUT_SELECTION);
}

/* Removes the filter and returns to the view that set it. */
static bool clear_shards_filter(struct ui *ui)
{
	bool filtered = shards_are_filtered(ui);
	enum view_id from = SHARDS(ui)->return_to;

	if (filtered)
		shards_set_filter(ui, "");
	if (filtered && from < PANELS)
		ui_focus(ui, from);
	else if (filtered && from != VIEW_NONE)
		ui_toggle(ui, from);
	return filtered;
}

/* ---- for other views ---- */

bool shards_show_quorum(const struct ui *ui)
{
	return layout_has(&ui->layout, VIEW_SHARDS) && !ui_is_narrow(ui) &&
	       SHARDS(ui)->columns >> COL_QUORUM & 1;
}

bool shards_are_ordered(const struct ui *ui)
{
	return SHARDS(ui)->version == state_version(ui->state);
}

uint32_t shards_in_order(const struct ui *ui, uint32_t at)
{
	return SHARDS(ui)->order[at];
}

static bool shard_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	return shard_name_contains(ui, SHARDS(ui)->shown[at], word);
}

/* The name of a service stands for its first row. */
static uint64_t find_exact_shard_row(const struct ui *ui, const char *word)
{
	const struct shards *gs = SHARDS(ui);
	const uint32_t service = service_named(ui->m, word, strlen(word));
	const struct service *sv = service == NO_SERVICE ? NULL : &ui->m->services[service];
	const uint32_t first = sv ? sv->first_shard : find_shard_called(ui, word);
	const uint32_t n = sv ? sv->nshards : first != NO_SHARD;

	for (uint32_t row = 0; n && row < gs->nshown; row++)
		if (gs->shown[row] >= first && gs->shown[row] < first + n)
			return row;
	return NO_NAME;
}

struct extra_columns *shards_columns(struct ui *ui)
{
	return &SHARDS(ui)->extra;
}

static const struct view_names shard_names = {
	.of = "shard", .has = shard_name_has, .find_exact = find_exact_shard_row};

const struct view shards_view = {
	.size = sizeof(struct shards),
	.start = init_shards,
	.release = release_shards,
	.inherit = inherit_shards,
	.prepare = update_shards,
	.title = draw_shards_title,
	.draw = draw_shards,
	.rows = count_shard_rows,
	.work = compute_shards,
	.unseen = true,
	.shard = selected_shard,
	.names = &shard_names,
	.enter = open_shard_details,
	.back = clear_shards_filter,
	.focused = stop_skipping,
	.watched = update_pinned,
};
