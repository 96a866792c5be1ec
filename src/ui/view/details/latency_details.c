/* latency_details - details about changes in write latency, for shards that still accept writes. */
#include "ui/view/details/details_p.h"

#include "model/names.h"
#include "output/words/name_words.h"

bool details_find_delay(struct ui *ui, uint32_t shard, place_id p, struct shard_failure *ret)
{
	*ret = (struct shard_failure){.place = p};
	ret->before = current_write_time(ui, shard, state_transition(ui->state, shard));
	if (ret->before == DURATION_NONE)
		return false;
	ret->after = current_write_time(ui, shard, evaluate_if_killed(ui->state, shard, p));
	ret->severity = ret->after;
	return ret->after != DURATION_NONE && ret->after != ret->before;
}

#define MAX_DELAYS 4

void details_write_delays_of_shard(struct ui *ui, int width)
{
	struct lines *ls = &WHY(ui)->lines;
	const shard_failures *all = &WHY(ui)->delays;

	for (size_t i = 0; i < all->len && i < MAX_DELAYS; i++) {
		CLEANUP(sb_release) struct strbuf name = {0}, level = {0};

		sb_add_short(&name, ui->m, all->at[i].place);
		sb_add_place_level(&level, ui->m, all->at[i].place, false);
		lines_begin(ls, all->at[i].place);
		const struct shard_failure *d = &all->at[i];
		char before[32], after[32];
		lines_add(ls, STYLE_FRAME, "write latency ");
		lines_addf(ls, STYLE_PLAIN, "%s %s ", duration_text(d->before, before),
		           glyph(ui->ascii, GLYPH_THEN));
		lines_add(ls, d->after > d->before ? STYLE_AT_RISK : STYLE_PLAIN,
		          duration_text(d->after, after));
		lines_addf(ls, STYLE_PLAIN, " if %s %s fails", sb_text(&level), sb_text(&name));
		if (ui_is_narrow(ui))
			lines_wrap_last(ls, width);
	}
	if (all->len > MAX_DELAYS) {
		lines_begin(ls, NO_PLACE);
		lines_addf(ls, STYLE_FAINT, "  and %zu more failures change it",
		           all->len - MAX_DELAYS);
	}
}

void details_write_delays_of_place(struct ui *ui, int width)
{
	const struct why *w = WHY(ui);
	const struct shard_failure *d = &w->slowest;
	char before[32], after[32];
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!w->ndelayed || w->next_shard < ui->m->nshards)
		return;
	sb_addf(&text, "write latency %s %s %s if it fails: ", duration_text(d->before, before),
	        glyph(ui->ascii, GLYPH_THEN), duration_text(d->after, after));
	sb_add_shard(&text, ui, w->slowest_shard);
	if (w->ndelayed > 1)
		sb_addf(&text, "; and it changes for %u more %s", w->ndelayed - 1,
		        w->ndelayed == 2 ? "shard" : "shards");
	lines_wrap(&WHY(ui)->lines, NO_PLACE, d->after > d->before ? STYLE_AT_RISK : STYLE_PLAIN, 2,
	           width, sb_text(&text));
}
