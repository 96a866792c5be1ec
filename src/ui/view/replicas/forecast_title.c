/* forecast_title - names the step that a forecast is about: "If zone-a fails too". */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "output/words/name_words.h"

/* Adds "fr5", or "fr5/rack-02" if the name of the domain alone is ambiguous. */
static void add_brief_place(struct strbuf *sb, const struct model *m, domain_id d,
                            bool is_ambiguous)
{
	if (!is_ambiguous || domain_written_parent(m, d) == ROOT) {
		add_telling_part(sb, m, d);
		return;
	}
	add_telling_part(sb, m, domain_written_parent(m, d));
	sb_addc(sb, '/');
	sb_add_name(sb, m, m->domains[d].name);
}

/* Adds "zone-a", "zone-a and zone-b" or "these 3". */
static void add_subject_of_step(struct strbuf *sb, const struct ui *ui, int cells)
{
	const size_t n = ui->step.actions.len;
	CLEANUP(sb_release) struct strbuf names = {0};

	sb_add_place(&names, ui->m, ui->step.actions.at[0].place);
	if (n == 2) {
		sb_add(&names, " and ");
		sb_add_place(&names, ui->m, ui->step.actions.at[1].place);
	}
	if (n > 2 || (n == 2 && text_cells(sb_text(&names)) > cells)) {
		sb_addf(sb, "these %zu", n);
		return;
	}
	if (text_cells(sb_text(&names)) > cells && ui->step.actions.at->place < ui->m->ndomains) {
		const bool is_ambiguous = strchr(sb_text(&names), '/');

		sb_clear(&names);
		add_brief_place(&names, ui->m, ui->step.actions.at->place, is_ambiguous);
	}
	CLEANUP(free_pointer) char *fitted = name_fit(sb_text(&names), larger(cells, 4), ui->ascii);

	sb_add(sb, fitted);
}

/* Returns the last words of the title, which can go on a second row. */
static const char *verb_of_step(const struct ui *ui)
{
	if (ui->step.typed)
		return "Enter";
	if (all_is_up(ui))
		return ui->step.actions.len > 1 ? "fail" : "fails";
	return ui->step.actions.len > 1 ? "fail too" : "fails too";
}

/* Adds the words before these. */
static void add_start_of_title(struct strbuf *sb, const struct ui *ui, int cells)
{
	if (ui->step.typed) {
		sb_add(sb, cells >= text_cells("If you press") ? "If you press" : "After");
		return;
	}
	sb_add(sb, "If ");
	add_subject_of_step(sb, ui, cells - text_cells("If "));
}

void add_forecast_title(struct strbuf *sb, const struct ui *ui, int cells)
{
	add_start_of_title(sb, ui, cells - 1 - text_cells(verb_of_step(ui)));
	sb_addf(sb, " %s", verb_of_step(ui));
}

/* A title that needs the room begins in the row above, or else in the blanks after "Quorum". */
void put_forecast_title(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const int x = l->verdicts[VERDICT_FORECAST].x, w = l->verdicts[VERDICT_FORECAST].w;
	const int y = l->lines_y - 1;
	CLEANUP(sb_release) struct strbuf title = {0};
	int earliest = x;

	add_forecast_title(&title, ui, UI_MAX_W);
	const int lacking = larger(text_cells(sb_text(&title)) - w, 0);

	sb_clear(&title);
	if (lacking && y > l->r.y) {
		add_start_of_title(&title, ui, w);
		grid_put(g, x, y - 1, w, STYLE_FOCUS, sb_text(&title));
		grid_put(g, x, y, w, STYLE_FOCUS, verb_of_step(ui));
		return;
	}
	while (earliest > x - lacking && grid_is_blank(g, earliest - 3, y, 3))
		earliest--;
	add_forecast_title(&title, ui, x + w - earliest);
	grid_put(g, earliest, y, x + w - earliest, STYLE_FOCUS, sb_text(&title));
}
