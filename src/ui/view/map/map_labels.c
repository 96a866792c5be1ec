/* map_labels - the words and signs beside the names of the tree */
#include "ui/view/map/map_p.h"

#include "base/bisect.h"
#include "base/text.h"
#include "engine/repair/repair.h"
#include "model/labels.h"

/* ---- states ---- */

static bool is_told_by_parent(const struct ui *ui, place_id p, const struct domain_status *status)
{
	if (status->origin == ORIGIN_OWN || p == MAP(ui)->view.top)
		return false;
	if (status->origin != ORIGIN_WITHIN)
		return status->origin == ORIGIN_ABOVE;
	const domain_id parent = domain_written_parent(ui->m, p);

	return parent != ROOT && domain_status_of(ui, parent).mark == status->mark;
}

static enum text_style add_failure(struct strbuf *sb, const struct domain_status *status, int cells)
{
	const struct status_look *look = domain_status_look(status);

	if (text_cells(look->word) <= cells || status->mark == MARK_KILLED)
		sb_add(sb, look->word);
	else
		sb_add(sb, status->mark == MARK_NONE ? "CUT" : "SHUT");
	return look->style;
}

/* After a repair, machines with a known capacity say how full they are. */
static void add_fullness(struct strbuf *sb, const struct ui *ui, domain_id d)
{
	const struct repair_result *repair = state_repair_result(ui->state);

	if (!repair || repair->fullest.machine == NO_DOMAIN)
		return;
	const struct fullness f = state_fullness(ui->state, d);

	if (f.capacity > 0)
		sb_addf(sb, "%.0f%%", 100 * f.now / f.capacity);
}

/* `sb` must be empty. */
static enum text_style add_own_status(struct strbuf *sb, const struct ui *ui, place_id p, int cells)
{
	const struct domain_status status = domain_status_of(ui, p);

	if (status.origin != ORIGIN_NONE && !is_told_by_parent(ui, p, &status))
		return add_failure(sb, &status, cells);
	if (status.mark == MARK_NONE)
		sb_add(sb, mark_after_name(ui, p));
	return STYLE_AT_RISK;
}

/* Adds "a1 DEAD" or "3 DEAD": the worst state of the domains that a closed one hides. */
static enum text_style add_inner_status(struct strbuf *sb, const struct ui *ui, domain_id leaf,
                                        int cells)
{
	static const int ranks[STYLES] = {
		[STYLE_AT_RISK] = 1, [STYLE_CUT] = 2, [STYLE_DRAINED] = 3, [STYLE_KILLED] = 4};
	const struct domain *all = ui->m->domains;
	CLEANUP(sb_release) struct strbuf word = {0};
	enum text_style worst = STYLE_PLAIN;
	domain_id first = leaf;
	uint32_t n = 0;

	for (domain_id d = leaf + 1; d < all[leaf].end;
	     d = state_gone(ui->state, d) ? all[d].end : d + 1) {
		d = place_written(ui->m, d);
		const enum text_style style = add_own_status(&word, ui, d, 0);

		if (word.len && ranks[style] > ranks[worst]) {
			worst = style;
			first = d;
			n = 0;
		}
		n += word.len && style == worst;
		sb_clear(&word);
	}
	if (!n)
		return worst;
	const char *name = place_label(ui->m, first);

	add_own_status(&word, ui, first, 0);
	if ((worst == STYLE_AT_RISK || n == 1) && text_cells(name) + 1 + (int)word.len <= cells)
		sb_addf(sb, "%s %s", name, sb_text(&word));
	else if (worst == STYLE_AT_RISK)
		sb_add(sb, sb_text(&word));
	else
		sb_addf(sb, "%u %s", n, sb_text(&word));
	return worst;
}

enum text_style add_map_status(struct strbuf *sb, const struct ui *ui, const struct tree_row *row,
                               int cells)
{
	const place_id p = row->place;
	enum text_style style = add_own_status(sb, ui, p, cells);
	const bool is_calm = all_is_up(ui) && !ui->current.slower && !ui->current.overloads;

	if (sb->len || p >= ui->m->ndomains || state_gone(ui->state, p))
		return style;
	if (!is_calm && !row->is_open)
		style = add_inner_status(sb, ui, p, cells);
	if (sb->len)
		return style;
	add_fullness(sb, ui, p);
	return STYLE_PLAIN;
}

/* ---- signs ---- */

/* Returns whether one of the replicas that the map is about is too close, and in [first, end). */
static bool has_close_replica(const struct ui *ui, domain_id first, domain_id end)
{
	const bool *is_close = shown_close_replicas(ui);
	const struct close_spot *spots = ui->requirements.close_spots.at;
	const size_t n = ui->requirements.close_spots.len;

	if (!is_close)
		return false;
	const uint32_t shard = shard_on_map(ui), service = service_on_map(ui);

	if (shard != NO_SHARD) {
		for (uint32_t i = ui->m->first_replica[shard]; i < ui->m->first_replica[shard + 1]; i++)
			if (is_close[i] && ui->m->replicas[i] >= first && ui->m->replicas[i] < end)
				return true;
		return false;
	}
	for (size_t i = bisect_first_from(spots, n, sizeof(*spots), first); i < n && spots[i].at < end;
	     i++)
		if (service == NO_SERVICE || spots[i].service == service)
			return true;
	return false;
}

const char *map_close_sign(const struct ui *ui, const struct tree_row *row)
{
	const bool is_close = row->place < ui->m->ndomains &&
	                      has_close_replica(ui, row->place, end_of_tree_row(ui->m, row));

	return is_close ? glyph(ui->ascii, GLYPH_WEAK) : "";
}

void put_legend_of_marks(const struct ui *ui, struct pen *p)
{
	const struct replica_tally all = tally_of_marks(ui);

	for (enum replica_state state = 0; state < REPLICA_STATES; state++)
		if (all.of[state])
			pen_put_entry(p, style_of_replica(state), sign_of_replica(ui, state),
			              replica_state_words[state], 2, 0);
}

void sb_add_scroll_arrows(struct strbuf *sb, const struct list *l, bool ascii)
{
	if (l->top)
		sb_add(sb, ascii ? "^" : "↑");
	if (list_end(l) < l->n)
		sb_add(sb, ascii ? "v" : "↓");
}
