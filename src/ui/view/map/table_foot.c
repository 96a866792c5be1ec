/* table_foot - below the table: the hidden services, counted by their state, and the legend */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "output/words/forecast_words.h"

/* ---- hidden services ---- */

/* The rows that would have one word under State. */
struct state_count {
	const char *word;
	bool is_forecast, is_in_doubt;
	enum health health;
	uint32_t n;
};
typedef VEC(struct state_count) state_counts;

static struct state_count state_of_hidden(const struct ui *ui, const struct service_row *row,
                                          const struct cached_forecast *f)
{
	const struct service_change change = f ? change_of_service_row(row, f) :
	                                         (struct service_change){.then = row->now};
	const bool was_in_doubt = is_in_doubt_now(ui, row->service);
	const bool is_in_doubt = was_in_doubt || change.is_in_doubt;
	const char *word = state_word(&change.then, is_in_doubt);

	return (struct state_count){word, word != state_word(&row->now, was_in_doubt), is_in_doubt,
	                            health_of_state(&change.then), 1};
}

static void count_state(state_counts *counts, struct state_count one)
{
	VEC_EACH(count, counts)
		if (count->word == one.word && count->is_forecast == one.is_forecast) {
			count->n++;
			return;
		}
	vec_push(counts, one);
}

/* Orders what clients notice first, then doubts, and then lost spares. */
static int worst_state_first(const void *a, const void *b)
{
	const struct state_count *x = a, *y = b;

	if (!health_is_problem(x->health) && !health_is_problem(y->health))
		return order_by(ORDER(y->is_in_doubt, x->is_in_doubt), ORDER(y->health, x->health));
	return ORDER(y->health, x->health);
}

/* Draws ": 2 DOWN, 1 → read-only, 3 ok". An ellipsis stands for the states without room. */
static void put_state_counts(const struct ui *ui, struct pen *p, const state_counts *counts)
{
	const char *dots = glyph(ui->ascii, GLYPH_PENDING);

	VEC_EACH(count, counts) {
		CLEANUP(sb_release) struct strbuf text = {0};
		const bool is_last = count == counts->at + counts->len - 1;

		sb_addf(&text, "%u ", count->n);
		if (count->is_forecast) {
			sb_addf(&text, "%s ", glyph(ui->ascii, GLYPH_FORECAST));
			sb_add_as_forecast(&text, count->word);
		} else {
			sb_add(&text, count->word);
		}
		pen_put(p, STYLE_FAINT, count == counts->at ? ": " : ", ");
		if (text_cells(sb_text(&text)) + (is_last ? 0 : 2 + text_cells(dots)) > pen_room(p)) {
			pen_put(p, STYLE_FAINT, dots);
			return;
		}
		if (health_is_failing(count->health))
			pen_put(p, count->is_forecast ? STYLE_AT_RISK : STYLE_STOPS, sb_text(&text));
		else
			pen_put(p, count->is_in_doubt ? STYLE_AT_RISK : STYLE_FAINT, sb_text(&text));
	}
}

/* Counts the hidden rows that miss data, or would. Only a pane could name them. */
static void put_hidden_losses(const struct ui *ui, struct pen *p, const struct cached_forecast *f)
{
	const struct list *l = &MAP(ui)->service_list;
	uint32_t n = 0;

	for (size_t i = 0; i < l->n; i++) {
		const struct service_row *row = &MAP(ui)->services.at[i];

		if (i < l->top || i >= list_end(l))
			n += ((f ? change_of_service_row(row, f).then : row->now).missing.flags & LOSS_FLAGS) !=
			     0;
	}
	if (n)
		pen_putf(p, STYLE_LOSES, " (%u with a loss)", n);
}

/* Counts the states that their rows would have, once these are known. */
static void put_hidden_services(const struct ui *ui, struct pen *p)
{
	const struct map *map = MAP(ui);
	const struct list *l = &map->service_list;
	const bool is_forecast = table_has_forecast_inside(ui);
	const struct cached_forecast *f = is_forecast ? forecast_of_selection(ui) : NULL;
	CLEANUP(vec_release) state_counts counts = {0};

	if (l->n <= l->rows)
		return;
	put_scrolled_count(p, l);
	if (MAP(ui)->pane.h < 2)
		put_hidden_losses(ui, p, f);
	for (size_t i = 0; i < l->n && ui->report.is_complete && (f || !is_forecast); i++)
		if (i < l->top || i >= list_end(l))
			count_state(&counts, state_of_hidden(ui, &map->services.at[i], f));
	vec_sort(&counts, worst_state_first);
	put_state_counts(ui, p, &counts);
	pen_skip(p, 2);
}

/* ---- the legend ---- */

/* While the tree marks the replicas of a service, it shares the legend. */
static void add_tree_to_legend(struct legend *legend, const struct ui *ui)
{
	const struct replica_tally marks = shows_replicas(ui) ? tally_of_marks(ui) :
	                                                        (struct replica_tally){{0}};

	for (enum replica_state state = 0; state < REPLICA_STATES; state++)
		legend->states[state] |= marks.of[state] > 0;
	if (MAP(ui)->tree.h && tree_shows_forecasts(ui))
		legend_add_tree(legend, ui);
}

void put_table_foot(const struct ui *ui, struct grid *g, struct legend *legend)
{
	const struct map *map = MAP(ui);
	const struct list *l = &map->service_list;
	const int end = larger(map->table.y + map->table.h, map->pane.h ? map->pane.y : 0);
	const int y = least(list_row_y(l, rect_of_entries(map->table), list_end(l)), end - 1);
	struct pen p = pen_at(g, map->table.x + SERVICE_SIGN_W, y, map->table.w - SERVICE_SIGN_W);
	CLEANUP(lines_release) struct lines lines = {0};

	put_hidden_services(ui, &p);
	add_tree_to_legend(legend, ui);
	legend->names_shards = true;
	legend->has_worst_shards = true;
	const bool has_own_rows = end - y >= (l->n > l->rows ? 2 : ROOMY_FOOT_H);
	const int x = has_own_rows ? map->table.x + SERVICE_SIGN_W : p.x;
	const struct rect r = {x, y + has_own_rows, larger(p.end - x, 0), end - y - has_own_rows};

	write_legend(&lines, ui, legend, r.w, r.h);
	lines_put(&lines, 0, g, r);
}
