/* unshown_harm - one line about the stops and losses that a table has no room for */
#include "ui/view/damage_p.h"

#include "base/text.h"
#include "output/words/unit_words.h"
#include "output/words/vocabulary.h"

/* The forms of that line, from the longest to the shortest. */
enum unshown_form { UNSHOWN_NAMED, UNSHOWN_LOSSES_NAMED, UNSHOWN_COUNTED, UNSHOWN_BRIEF };
enum { MAX_UNSHOWN_NAMES = 8 };

const char *name_loser(struct document *doc, const struct service_loss *loss)
{
	const struct service *sv = &doc->model->services[loss->service];

	if (sv->quorum_name)
		return document_text(doc, "{text %s} of {service %u}", sv->quorum_name, sv->owner);
	if (loss->nshards == sv->nshards)
		return document_text(doc, "{service %u}", loss->service);
	return document_text(doc, "{service %u} (%u of %u {text %s})", loss->service, loss->nshards,
	                     sv->nshards, unit_word(sv, true));
}

static void add_unshown_stops(struct strbuf *sb, const struct ui *ui,
                              const struct told_of_service *told, enum unshown_form form)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};
	CLEANUP(vec_release) damaged_services stopped = damage_list(&ui->report.damage, DAMAGE_STOPPED);

	VEC_KEEP(v, &stopped, !told[*v].state);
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
		if (told[loss->service].loss || text_cells(sb_text(sb)) > cells)
			continue;
		sb_addf(sb, "%s%s ", sb->len ? "; " : "", name_loser(&doc, loss));
		sb_add_narrow_missing_data(sb, loss->missing, MOOD_IS);
	}
}

static void count_unshown_losses(struct strbuf *sb, const struct ui *ui,
                                 const struct told_of_service *told, enum damage_kind kind,
                                 const char *words)
{
	CLEANUP(vec_release) damaged_services services = damage_list(&ui->report.damage, kind);

	VEC_KEEP(v, &services, !told[*v].loss);
	if (services.len)
		sb_addf(sb, "%s%zu %s", sb->len ? "; " : "", services.len, words);
}

bool add_unshown_harm(struct strbuf *sb, const struct ui *ui, const struct told_of_service *told,
                      int cells)
{
	bool has_stops = false;

	for (enum unshown_form form = UNSHOWN_NAMED; form <= UNSHOWN_BRIEF; form++) {
		const bool is_brief = form == UNSHOWN_BRIEF;

		sb_clear(sb);
		add_unshown_stops(sb, ui, told, form);
		has_stops = sb->len > 0;
		if (form < UNSHOWN_COUNTED) {
			name_unshown_losses(sb, ui, told, cells);
		} else {
			count_unshown_losses(sb, ui, told, DAMAGE_LOST, is_brief ? "LOST" : "LOST data");
			count_unshown_losses(sb, ui, told, DAMAGE_MAY_LOSE,
			                     is_brief ? "may lose" : "may lose data");
		}
		if (text_cells(sb_text(sb)) <= cells)
			break;
	}
	return has_stops;
}
