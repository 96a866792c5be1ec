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

/* Counts the services of a kind that have no row on the screen. DAMAGE_KINDS stands for any. */
static uint32_t count_hidden(const struct ui *ui, const struct damage *d, enum damage_kind kind)
{
	const struct told_of_service *told = d->is_forecast ? MAP(ui)->told_then : MAP(ui)->told_now;
	uint32_t n = 0;

	for (uint32_t v = 0; v < d->services.len; v++)
		n += !told[v].state &&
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

/* Draws as many kinds of harm as fit, after `before`. Returns false if there are none. */
static bool put_hidden_harm(const struct ui *ui, struct pen *p, const struct damage *d,
                            const char *before)
{
	CLEANUP(sb_release) struct strbuf harm = {0};

	for (size_t nkinds = COUNT_OF(hidden_harms); nkinds > 0; nkinds--) {
		sb_clear(&harm);
		add_hidden_harm(&harm, ui, d, nkinds);
		if (text_cells(before) + text_cells(sb_text(&harm)) <= pen_room(p))
			break;
	}
	pen_put(p, STYLE_FAINT, harm.len ? before : "");
	pen_put(p, d->is_forecast ? STYLE_AT_RISK : STYLE_STOPS, sb_text(&harm));
	return harm.len > 0;
}

/* Counts them for each verdict that the table shows, once that is known. */
static void put_hidden_services(const struct ui *ui, struct pen *p)
{
	const struct list *l = &MAP(ui)->service_list;
	const struct cached_forecast *f = table_shows_forecast(ui) ? forecast_of_selection(ui) : NULL;
	const struct damage *now = &ui->report.damage;
	const bool has_present = table_shows_present(ui) && ui->report.is_complete;

	if (l->n <= l->rows)
		return;
	put_scrolled_count(p, l);
	if (has_present && !put_hidden_harm(ui, p, now, ": ") && !count_hidden(ui, now, DAMAGE_KINDS))
		pen_hint(p, ", all running");
	if (f && f->damage.services.len &&
	    !put_hidden_harm(ui, p, &f->damage, has_present ? "; then " : ": ") && !has_present &&
	    !count_hidden(ui, &f->damage, DAMAGE_KINDS))
		pen_hint(p, ", none would stop");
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
