/* failure_cells - the levels and effects that the lists of failures share. */
#include "ui/view/view_p.h"

#include "words/damage_words.h"
#include "words/forecast_words.h"
#include "words/name_words.h"

/* ---- levels ---- */

bool level_has_places(const struct ui *ui, unsigned level)
{
	if (level == LEVEL_SHARED)
		return ui->m->nshared > 0;
	return level == LEVEL_ALL || (level <= ui->m->nlevels && ui->m->level_count[level]);
}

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
		pen_put(p, STYLE_FAINT, sb_text(&name));
		return;
	}
	pen_put(p, STYLE_KEY, ui->ascii ? "< >" : "←→");
	pen_putf(p, STYLE_FAINT, " %s", sb_text(&name));
}

/* ---- effects ---- */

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
		pen_putf(p, STYLE_PLAIN, "%s  ", effect_names[shown]);
}

void sb_add_forecast_in_short(struct strbuf *sb, const struct ui *ui, const struct damage *damage,
                              const struct forecast_total *total)
{
	const struct damage_tally tally = damage_tally_of(damage, total);

	if (damage_count_kinds(damage))
		sb_add_damage(sb, damage, (struct headline_form){.is_brief = false});
	else if (health_is_outage(ui->report.worst) && !damage_tally_has_news(&tally))
		sb_add(sb, total->count[IMPACT_ANY] ? NO_FURTHER_STOP : "no further outage");
	else
		sb_add_damage_tally(sb, ui->m, &tally, UI_MAX_W);
}
