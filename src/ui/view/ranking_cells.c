/* ranking_cells - levels, effects and cells that the lists of failures share. */
#include "ui/view/view_p.h"

#include "words/name_words.h"

/* ---- levels ---- */

unsigned next_level(const struct ui *ui, unsigned level, int by, bool all)
{
	unsigned n = ui->m->nlevels + 2, at = level == LEVEL_SHARED ? n - 1 : level;

	for (unsigned tried = 0; tried < n; tried++) {
		at = (at + n + (unsigned)by) % n;
		if (at == LEVEL_ALL ? all : at < n - 1 ? ui->m->level_count[at] > 0 : ui->m->nshared > 0)
			break;
	}
	return at == n - 1 ? LEVEL_SHARED : at;
}

uint8_t ui_widest_level(const struct ui *ui)
{
	uint8_t most = 1;

	for (uint8_t level = 1; level <= ui->m->nlevels; level++) {
		if (ui->m->level_count[level] >= 3)
			return level;
		if (ui->m->level_count[level] > ui->m->level_count[most])
			most = level;
	}
	return most;
}

void put_level_setting(const struct ui *ui, struct pen *p, unsigned level)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	if (level == LEVEL_ALL)
		sb_add(&name, "all levels");
	else
		sb_add_level_word(&name, ui->m, (uint8_t)level, true);
	if (ui_is_narrow(ui)) {
		pen_put(p, INK_FAINT, sb_text(&name));
		return;
	}
	pen_put(p, INK_KEY, ui->ascii ? "< >" : "←→");
	pen_putf(p, INK_FAINT, " %s", sb_text(&name));
}

/* ---- effects ---- */

bool failure_by_service(struct state *s, place_id p, struct step_delta *ret)
{
	struct action kill = action_on(VERB_KILL, p, NO_PLACE);

	if (state_predict_effect(s, &kill) != EFFECT_DONE)
		return false;
	state_step(s, &(struct step){&kill, 1}, NULL);
	state_last_service_deltas(s, ret);
	state_undo(s);
	return true;
}

static const char *const effect_names[TARGETS + 1] = {
	[TARGET_WRITES] = "writes only", [TARGET_READS] = "reads only", [TARGET_DATA] = "data only",
	[TARGETS] = "all effects",
};

const char *effects_next(unsigned shown)
{
	return effect_names[(shown + 1) % (TARGETS + 1)];
}

void put_effects_setting(struct pen *p, unsigned shown)
{
	if (shown != ALL_EFFECTS)
		pen_putf(p, INK_PLAIN, "%s  ", effect_names[shown]);
}

/* ---- cells ---- */

void ranking_put_bar(const struct ui *ui, struct pen *p, const struct forecast_total *i)
{
	enum { CELLS = 18 };
	enum text_style ink = style_of_forecast(condition_of_total(i));
	uint64_t n = i->count[DAMAGE_ANY], of = count_shown_shards(ui->m);
	uint64_t halves = of ? (2 * CELLS * n + of - 1) / of : 0; /* at least 1, unless n is 0 */
	int end = p->x + CELLS;

	for (uint64_t at = 0; at + 1 < halves; at += 2)
		pen_put(p, ink, p->g->ascii ? "=" : "━");
	if (halves % 2)
		pen_put(p, ink, p->g->ascii ? "-" : "╸");
	pen_skip(p, end - p->x);
}

void ranking_put_damage(struct pen *p, const struct model *m, const struct forecast_total *i)
{
	CLEANUP(sb_release) struct strbuf damage = {0};

	sb_add_hurt_shards(&damage, m, i, pen_room(p));
	pen_put(p, style_of_forecast(condition_of_total(i)), sb_text(&damage));
}
