/*
 * requirement_details - details about the requirements that a shard misses, or that a domain's
 * failure would violate.
 */
#include "ui/view/details/details_p.h"

#define MAX_FINDINGS 3 /* most findings shown for a domain */

/*
 * Adds a finding. Only the first finding about a requirement has the help, which is usually the
 * same for the others.
 */
static void add_missed(struct document *doc, const struct ui *ui, const struct missed *m)
{
	const char *text = m->message;

	if (m->service != NO_SERVICE && !m->is_anti_affinity)
		text = TEXT(&doc->arena, sb_add_missed_by_service, ui, m);
	if (m->nshards > 1)
		text = document_text(doc, "%s (%u shards)", text, m->nshards);
	document_line(doc, LABEL_MISSED, "{text %s}", text);
	if (m->reason)
		document_detail(doc, "%s", m->reason);
	if (m->help && m->counts)
		document_line(doc, LABEL_FIX, "%s", m->help);
}

/* The check is about the file with everything up, so it would mislead after a failure. */
static bool shows_missed(const struct ui *ui)
{
	return !ui->lasting.forecasts_hidden && !state_position(ui->state);
}

void details_add_missed_of_shard(struct document *doc, const struct ui *ui, uint32_t shard)
{
	VEC_EACH(m, &ui->requirements.all)
		if (shows_missed(ui) && missed_by_shard(m, shard)) {
			const struct missed own = missed_for_shard(ui, m, shard);

			add_missed(doc, ui, &own);
		}
}

void details_add_missed_of_place(struct document *doc, const struct ui *ui, place_id p)
{
	uint32_t n = 0;

	VEC_EACH(m, &ui->requirements.all)
		if (shows_missed(ui) && m->counts && missed_near(ui, m, p) && n++ < MAX_FINDINGS)
			add_missed(doc, ui, m);
	if (n <= MAX_FINDINGS)
		return;
	document_line(doc, LABEL_MISSED, "and %u more", n - MAX_FINDINGS);
	details_add_command(doc, ui, "services", "see the requirements of all services");
}
