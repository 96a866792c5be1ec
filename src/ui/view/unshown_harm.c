/* unshown_harm - one line about the stops and losses that a table has no room for */
#include "ui/view/damage_p.h"

#include "base/text.h"

/* The forms of that line, from the longest to the shortest. */
enum unshown_form { UNSHOWN_NAMED, UNSHOWN_LOSSES_NAMED, UNSHOWN_COUNTED, UNSHOWN_BRIEF };
enum { MAX_UNSHOWN_NAMES = 8 };

static void add_unshown_stops(struct strbuf *sb, const struct ui *ui,
                              const struct told_of_service *told, enum unshown_form form)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	CLEANUP(vec_release) VEC(uint32_t) stopped = {0};

	for (uint32_t v = 0, n = model_count_own_services(ui->m); v < n; v++)
		if (ui->report.flags[v] & STOP_FLAGS && !told[v].state)
			vec_push(&stopped, v);
	if (stopped.len)
		sb_addf(sb, "%zu stopped", stopped.len);
	if (stopped.len && form == UNSHOWN_NAMED)
		sb_addf(sb, " (%s)",
		        document_list(&doc, stopped.at, stopped.len, MAX_UNSHOWN_NAMES,
		                      sb_add_name_of_service));
}

static void name_unshown_losses(struct strbuf *sb, const struct ui *ui,
                                const struct told_of_service *told, int cells)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	VEC_EACH(loss, &ui->report.losses) {
		struct missing_data rest = loss->missing;

		rest.flags &= ~told[loss->service].amounts;
		if (told[loss->service].loss || !rest.flags || text_cells(sb_text(sb)) > cells)
			continue;
		sb_addf(sb, "%s%s ", sb->len ? "; " : "", name_loser(&doc, loss));
		sb_add_narrow_missing_data(sb, rest, MOOD_IS);
	}
}

static void count_unshown_losses(struct strbuf *sb, const struct ui *ui,
                                 const struct told_of_service *told, shard_flags kind,
                                 const char *words)
{
	uint32_t n = 0;

	for (uint32_t v = 0; v < ui->m->nservices; v++)
		n += ui->report.flags[v] & kind & ~told[v].amounts && !told[v].loss;
	if (n)
		sb_addf(sb, "%s%u %s", sb->len ? "; " : "", n, words);
}

void add_unshown_harm(struct strbuf *sb, const struct ui *ui, const struct told_of_service *told,
                      int cells)
{
	for (enum unshown_form form = UNSHOWN_NAMED; form <= UNSHOWN_BRIEF; form++) {
		const bool is_brief = form == UNSHOWN_BRIEF;

		sb_clear(sb);
		add_unshown_stops(sb, ui, told, form);
		if (form < UNSHOWN_COUNTED) {
			name_unshown_losses(sb, ui, told, cells);
		} else {
			count_unshown_losses(sb, ui, told, PERMANENT_LOSS_FLAGS,
			                     is_brief ? "LOST" : "LOST data");
			count_unshown_losses(sb, ui, told, LOSS_FLAGS & ~PERMANENT_LOSS_FLAGS,
			                     is_brief ? "may lose" : "may lose data");
		}
		if (text_cells(sb_text(sb)) <= cells)
			return;
	}
}
