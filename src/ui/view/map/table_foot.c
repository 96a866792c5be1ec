/* table_foot - below the table: the hidden services, counted by their harm, and the legend */
#include "ui/view/map/map_p.h"

#include "base/text.h"

/* ---- hidden services ---- */

static const struct hidden_harm {
	enum damage_kind kind;
	const char *now, *then;
} hidden_harms[] = {
	{DAMAGE_STOPPED, "stopped", "would stop"},
	{DAMAGE_LOST, "lost data", "would lose data"},
	{DAMAGE_MAY_LOSE, "may lose data", "may lose data"},
	{DAMAGE_SPLIT, "split", "would split"},
	{DAMAGE_CUT_OFF, "cut off", "cut off"},
	{DAMAGE_IMPAIRED, "impaired", "impaired"},
	{DAMAGE_IN_DOUBT, "in doubt", "in doubt"},
};

/* Returns the summary that the last column shows, or NULL until it is known. */
static const struct damage *damage_in_table(const struct ui *ui)
{
	const struct cached_forecast *f = forecast_of_selection(ui);

	if (table_shows_present(ui))
		return ui->report.is_complete ? &ui->report.damage : NULL;
	return f && f->damage.services.len ? &f->damage : NULL;
}

/* Counts the hidden services with a kind of harm. DAMAGE_KINDS stands for any. */
static uint32_t count_hidden(const struct ui *ui, const struct damage *d, enum damage_kind kind)
{
	const struct table_story *story = d->is_forecast ? &MAP(ui)->told_then : &MAP(ui)->told_now;
	uint32_t n = 0;

	for (uint32_t v = 0; v < d->services.len; v++)
		n += !story->of[v].state &&
		     (kind == DAMAGE_KINDS || service_damage_is(&d->services.at[v], kind));
	return n;
}

/* Adds "3 stopped, 1 in doubt", with at most `nkinds` kinds, and an ellipsis for the others. */
static void add_hidden_harm(struct strbuf *sb, const struct ui *ui, const struct damage *d,
                            size_t nkinds)
{
	size_t listed = 0;

	ARRAY_EACH(harm, hidden_harms, COUNT_OF(hidden_harms)) {
		const uint32_t n = count_hidden(ui, d, harm->kind);

		if (n && listed == nkinds)
			sb_addf(sb, ", %s", glyph(ui->ascii, GLYPH_PENDING));
		else if (n && listed < nkinds)
			sb_addf(sb, "%s%u %s", listed ? ", " : "", n, d->is_forecast ? harm->then : harm->now);
		listed += n > 0;
	}
}

static void put_hidden_services(const struct ui *ui, struct pen *p)
{
	const struct list *l = &MAP(ui)->service_list;
	const struct damage *d = damage_in_table(ui);
	CLEANUP(sb_release) struct strbuf harm = {0};

	if (l->n <= l->rows)
		return;
	put_scrolled_count(p, l);
	for (size_t nkinds = COUNT_OF(hidden_harms); d && nkinds > 0; nkinds--) {
		sb_clear(&harm);
		add_hidden_harm(&harm, ui, d, nkinds);
		if (text_cells(": ") + text_cells(sb_text(&harm)) <= pen_room(p))
			break;
	}
	if (harm.len) {
		pen_put(p, STYLE_FAINT, ": ");
		pen_put(p, d->is_forecast ? STYLE_AT_RISK : STYLE_STOPS, sb_text(&harm));
	} else if (d && !count_hidden(ui, d, DAMAGE_KINDS)) {
		pen_hint(p, d->is_forecast ? ", none would stop" : ", all running");
	}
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
	legend->has_counts_of_tree = MAP(ui)->tree.h && tree_shows_forecasts(ui);
	legend->has_total_loss = MAP(ui)->tree.h && tree_shows_total_loss(ui);
}

void put_table_foot(const struct ui *ui, struct grid *g, struct legend *legend)
{
	const struct map *map = MAP(ui);
	const struct list *l = &map->service_list;
	const int end = map->table.y + map->table.h;
	const int y = least(list_row_y(l, rect_of_service_rows(ui), list_end(l)), end - 1);
	struct pen p = pen_at(g, map->table.x + SERVICE_SIGN_W, y, map->table.w - SERVICE_SIGN_W);
	CLEANUP(lines_release) struct lines lines = {0};

	put_hidden_services(ui, &p);
	add_tree_to_legend(legend, ui);
	legend->names_shards = true;
	legend->has_worst_shards = !map->service_columns.is_grid;
	const bool has_own_rows = end - y >= (l->n > l->rows ? 2 : ROOMY_FOOT_H);
	const int x = has_own_rows ? map->table.x + SERVICE_SIGN_W : p.x;
	const struct rect r = {x, y + has_own_rows, larger(p.end - x, 0), end - y - has_own_rows};

	write_legend(&lines, ui, legend, r.w, r.h);
	lines_put(&lines, 0, g, r);
}
