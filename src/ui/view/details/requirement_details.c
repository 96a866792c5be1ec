/*
 * requirement_details - details about the requirements that a shard misses, or that a domain's
 * failure would violate.
 */
#include "ui/view/details/details_p.h"

#include "output/words/phrases.h"

#define MAX_FINDINGS 3 /* most findings shown for a domain */

/*
 * Adds a finding. Only the first finding about a requirement has the help, which is usually the
 * same for the others.
 */
static void write_missed(struct ui *ui, const struct missed *m, int width)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (m->service != NO_SERVICE && !m->is_anti_affinity) {
		sb_add_phrase(&text, ui->m, "{service %u} misses a requirement: ", m->service);
		sb_add_missed_by(&text, ui, m, "it");
	} else {
		sb_add(&text, m->message);
	}
	if (m->nshards > 1)
		sb_addf(&text, " (%u shards)", m->nshards);
	details_write_wrapped(ui, STYLE_STOPS, width, sb_text(&text));
	sb_clear(&text);
	sb_addf(&text, "  %s", m->reason ? m->reason : "");
	if (m->reason)
		details_write_wrapped(ui, STYLE_PLAIN, width, sb_text(&text));
	sb_clear(&text);
	sb_addf(&text, "  fix: %s", m->help ? m->help : "");
	if (m->help && m->counts)
		details_write_wrapped(ui, STYLE_PLAIN, width, sb_text(&text));
}

/* The check is about the file with everything up, so it would mislead after a failure. */
static bool shows_missed(const struct ui *ui)
{
	return !ui->forecasts_hidden && !state_position(ui->state);
}

void details_write_missed_of_shard(struct ui *ui, uint32_t shard, int width)
{
	VEC_EACH(m, &ui->requirements.all)
		if (shows_missed(ui) && missed_by_shard(m, shard)) {
			const struct missed own = missed_for_shard(ui, m, shard);

			write_missed(ui, &own, width);
		}
}

void details_write_missed_of_place(struct ui *ui, place_id p, int width)
{
	uint32_t n = 0;

	VEC_EACH(m, &ui->requirements.all)
		if (shows_missed(ui) && m->counts && missed_near(ui, m, p) && n++ < MAX_FINDINGS)
			write_missed(ui, m, width);
	if (n <= MAX_FINDINGS)
		return;
	lines_begin(&WHY(ui)->lines, NO_PLACE);
	lines_addf(&WHY(ui)->lines, STYLE_FAINT,
	           ui_is_narrow(ui) ? "%u more missed" : "%u more missed: %s %s for all services",
	           n - MAX_FINDINGS, ui_press_word(ui, "press"), ui_key(ui, "services"));
}
