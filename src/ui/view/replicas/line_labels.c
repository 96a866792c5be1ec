/* line_labels - the label of a line of the grid: its name, its shards, and its signs. */
#include "ui/view/replicas/replicas_p.h"

#include "base/name_fitting.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "words/phrases.h"

static uint32_t first_shard_of_line(const struct replicas *v, const struct shown_line *line)
{
	uint32_t first = NO_SHARD;

	ARRAY_EACH(row, &v->line_rows.at[line->first], line->nrows)
		first = MIN(first, v->table.rows.at[*row].first);
	return first;
}

void add_line_name(struct strbuf *sb, const struct ui *ui, const struct shown_line *line)
{
	const struct replicas *v = REPLICAS(ui);
	const struct replica_row *row = row_of_line(v, line);
	const struct service *sv = &ui->m->services[row->service];
	const char *whole = service_name(ui, row->service);
	CLEANUP(sb_release) struct strbuf name = {0};

	if (line->kind == LINE_HEADING)
		sb_add(&name, namespace_of_service(ui, row->service));
	else if (line->kind == LINE_SINGLES)
		sb_addf(&name, "%u single %s", line->nshards, v->has_namespaces ? "pods" : "copies");
	else if (line->kind == LINE_FOLD)
		sb_add_phrase(&name, NULL, "{count %u} untouched [service|services]", v->fold.nservices);
	else if (sv->quorum_name && line->is_apart)
		sb_add(&name, whole);
	else if (sv->quorum_name)
		sb_addf(&name, "its %s", sv->quorum_name);
	else if (line->nshards == 1 && sv->nshards > 1)
		sb_add_shard_brief(&name, ui, first_shard_of_line(v, line));
	else if (v->has_namespaces)
		sb_addn(&name, whole, (size_t)(namespace_of_service(ui, row->service) - whole) - 1);
	else
		sb_add(&name, whole);
	sb_add_clean(sb, sb_text(&name), name.len);
}

/* Adds the indent of a line, or "kube-system/" if it has no heading for that. */
static void add_label_prefix(struct strbuf *sb, const struct ui *ui, const struct shown_line *line)
{
	const struct replicas *v = REPLICAS(ui);
	const uint32_t service = row_of_line(v, line)->service;

	if (!is_of_one_service(line) || (ui->m->services[service].implied && line->is_apart))
		return;
	if (line->has_heading)
		sb_add(sb, "  ");
	else if (v->has_namespaces)
		sb_add_phrase(sb, NULL, "{text %s}/", namespace_of_service(ui, service));
	if (ui->m->services[service].implied)
		sb_add(sb, "  ");
}

enum label_form shown_label_form(const struct ui *ui)
{
	const struct grid_plan *p = &REPLICAS(ui)->layout.plan;

	return p->long_names_w < p->names_w ? LABEL_FORM_LONG : LABEL_FORM_SHORT;
}

static void add_shards_of_line(struct strbuf *sb, const struct shown_line *line,
                               enum label_form form)
{
	char number[16];

	if (line->nshards > 1 && is_of_one_service(line))
		sb_addf(sb, " (%s%s)", short_number(line->nshards, number),
		        form == LABEL_FORM_LONG ? " shards" : "");
}

static const char *flags_of_line(const struct ui *ui, const struct shown_line *line)
{
	if (is_line_uncertain(ui, line))
		return line->is_weak ? " !?" : " ?";
	return line->is_weak ? " !" : "";
}

int line_label_width(const struct ui *ui, const struct shown_line *line, enum label_form form)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!has_own_rows(line))
		return 0;
	add_label_prefix(&text, ui, line);
	add_line_name(&text, ui, line);
	add_shards_of_line(&text, line, form);
	return text_cells(sb_text(&text)) + text_cells(flags_of_line(ui, line));
}

int line_label_least_width(const struct ui *ui, size_t n)
{
	const struct shown_line *lines = REPLICAS(ui)->lines.at;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list names = {0};
	int cells = 0;

	ARRAY_EACH(line, lines, n)
		vec_push(&names, TEXT(&arena, add_line_name, ui, line));
	for (size_t i = 0; i < n; i++)
		if (is_of_one_service(&lines[i]))
			cells = larger(
				cells, name_least_cells(names.at[i], (struct rival_names){names.at, n}, ui->ascii) +
						   text_cells(flags_of_line(ui, &lines[i])));
	return cells;
}

static void put_fold_label(const struct ui *ui, struct grid *g, const struct shown_line *line,
                           int y)
{
	const struct replicas *v = REPLICAS(ui);
	struct pen p = pen_at(g, v->layout.r.x, y, v->layout.columns_end - v->layout.r.x - 1);
	CLEANUP(sb_release) struct strbuf name = {0};

	add_line_name(&name, ui, line);
	if (!v->is_picture)
		pen_putf(&p, STYLE_KEY, "%s ",
		         glyph(ui->ascii, v->fold.is_open ? GLYPH_UNFOLDED : GLYPH_FOLDED));
	pen_put(&p, STYLE_PLAIN, sb_text(&name));
}

static void add_name_of_nth_line(struct strbuf *sb, const struct ui *ui, size_t n)
{
	if (n < REPLICAS(ui)->lines.len)
		add_line_name(sb, ui, &REPLICAS(ui)->lines.at[n]);
}

static void put_name_label(const struct ui *ui, struct grid *g, const struct shown_line *line,
                           int y)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	const bool is_heading = line->kind == LINE_HEADING;
	CLEANUP(sb_release) struct strbuf prefix = {0}, name = {0}, shards = {0};
	struct pen p = pen_at(g, l->r.x, y, is_heading ? l->r.w : l->plan.names_w - 1);

	add_line_name(&name, ui, line);
	add_shards_of_line(&shards, line, shown_label_form(ui));
	add_label_prefix(&prefix, ui, line);
	int room = pen_room(&p) - text_cells(sb_text(&shards)) - text_cells(flags_of_line(ui, line));

	const bool is_whole_service = line->nshards ==
	                              ui->m->services[row_of_line(v, line)->service].nshards;

	if (text_cells(sb_text(&name)) > room && !line->has_namesake &&
	    (is_whole_service || room < 6)) { /* the name matters more */
		room += text_cells(sb_text(&shards));
		sb_clear(&shards);
	}
	const int prefix_w = larger(room - text_cells(sb_text(&name)), 2);

	pen_skip(&p, grid_put(g, p.x, y, prefix_w, STYLE_FAINT, sb_text(&prefix)));
	room -= p.x - l->r.x;
	CLEANUP(arena_release) struct arena arena = {0};
	const char *fitted = fit_row_name(&arena, ui, &v->list, (size_t)(line - v->lines.at),
	                                  add_name_of_nth_line, larger(room, 4));

	pen_put(&p, is_heading ? STYLE_FAINT : STYLE_STRONG, fitted);
	pen_put(&p, STYLE_FAINT, is_heading ? "/" : sb_text(&shards));
	pen_put(&p, STYLE_AT_RISK, flags_of_line(ui, line));
}

void put_line_label(const struct ui *ui, struct grid *g, const struct shown_line *line, int y)
{
	if (line->kind == LINE_FOLD)
		put_fold_label(ui, g, line, y);
	else
		put_name_label(ui, g, line, y);
}
