/* spoken_grid - the lines of the grid as sentences, for screen readers. */
#include "ui/view/replicas/replicas_p.h"

#include "words/phrases.h"

#define MAX_SPOKEN_MARKS 24

/* Adds "a2 dead" or "1 leader". */
static void add_spoken_mark(struct strbuf *sb, const struct ui *ui, const struct replica_mark *mark,
                            bool is_named)
{
	static const char *const strains[STRAINS] = {"", " and slow", " and overloaded"};

	if (mark->place == NO_DOMAIN || !is_named)
		sb_addf(sb, "%u ", mark->count);
	else if (mark->place != REPLICAS(ui)->columns.all.at[mark->columns.first])
		sb_add_phrase(sb, ui->m, "{place %u} ", mark->place);
	sb_addf(sb, "%s%s",
	        mark->is_partial ? "down for some shards" : replica_state_words[mark->state],
	        strains[mark->strain]);
	sb_add(sb, mark->is_close ? " and too close" : "");
}

/* Adds "In zone-a: a2 dead, a4 dead. In zone-b: b2 replica." */
static void add_spoken_cells(struct strbuf *sb, const struct ui *ui, const struct shown_line *line)
{
	const replica_marks *marks = &line->marks;
	const bool is_named = line->nshards == 1 || line->machines.len == marks->len;

	for (size_t i = 0; i < marks->len && i < MAX_SPOKEN_MARKS; i++) {
		const struct replica_mark *mark = &marks->at[i];
		domain_id column = REPLICAS(ui)->columns.all.at[mark->columns.first];

		if (i && mark->columns.first == mark[-1].columns.first)
			sb_add(sb, ", ");
		else if (mark->columns.first != mark->columns.last)
			sb_add(sb, ". Over several columns: ");
		else if (column == NO_DOMAIN)
			sb_add(sb, ". Elsewhere: ");
		else
			sb_add_phrase(sb, ui->m, ". In {place %u}: ", column);
		add_spoken_mark(sb, ui, mark, is_named);
	}
	if (marks->len > MAX_SPOKEN_MARKS)
		sb_addf(sb, ", and %zu more", marks->len - MAX_SPOKEN_MARKS);
}

static void add_spoken_verdicts(struct strbuf *sb, const struct ui *ui,
                                const struct shown_line *line)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct verdict v = verdict_of_line(&arena, ui, line);
	const struct row_quorum quorum = quorum_of_line(ui, line);

	sb_addf(sb, ". Quorum: %s. Now: %s", quorum_in_words(&arena, ui, &quorum.tightest),
	        v.state.detailed);
	ARRAY_EACH(detail, v.details, v.ndetails)
		if (*detail != v.quorum_note)
			sb_addf(sb, ", %s", *detail);
	sb_addf(sb, ". Data: %s", v.data.detailed);
	if (shown_sides(ui))
		sb_addf(sb, ". Writes: %s", v.writes);
}

static void add_spoken_line(struct strbuf *sb, const struct ui *ui, const struct shown_line *line)
{
	add_line_name(sb, ui, line);
	if (!has_own_rows(line)) {
		sb_add(sb, line->kind == LINE_HEADING ? " (namespace):\n" : ".\n");
		return;
	}
	if (line->nshards > 1 && line->kind != LINE_SINGLES)
		sb_addf(sb, ", %u shards%s", line->nshards, is_summary(line) ? " together" : "");
	add_spoken_verdicts(sb, ui, line);
	add_spoken_cells(sb, ui, line);
	sb_add(sb, ".\n");
}

void sb_add_spoken_grid(struct strbuf *sb, struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);

	for (size_t i = v->list.top; i < list_end(&v->list); i++) {
		sb_add(sb, v->cursor.part == ON_LINE && i == v->list.cur ? "Selected: " : "");
		add_spoken_line(sb, ui, &v->lines.at[i]);
	}
	if (list_end(&v->list) < v->list.n)
		sb_addf(sb, "%zu more rows.\n", v->list.n - list_end(&v->list));
	write_grid_pane(ui, UI_MAX_W, WHOLE_PANE);
	sb_addf(sb, "%s:\n", sb_text(&v->pane.title));
	sb_add_lines(sb, &v->pane.lines);
	if (ui->typed && ui->requirements.missed && !ui->lasting.forecasts_hidden &&
	    ui_offers(ui, "suggest"))
		sb_add(sb, "Type suggest for a fix, or move to move a replica yourself.\n");
}

void list_grid_columns(const struct ui *ui, place_list *ret)
{
	const struct replicas *v = REPLICAS(ui);

	for (uint32_t i = 0; i < v->layout.columns.len; i++)
		if (v->columns.all.at[v->layout.first_column + i] != NO_DOMAIN)
			vec_push(ret, v->columns.all.at[v->layout.first_column + i]);
}
