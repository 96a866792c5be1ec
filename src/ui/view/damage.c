/* damage - writes the losses of a state so that they fit a pane, and then their causes */
#include "ui/view/damage_p.h"

#include "base/text.h"

enum { DAMAGE_GAP = 2, MAX_NAMED_IN_DOUBT = 6 };

bool has_damage(const struct ui *ui)
{
	return ui->report.losses.len || ui->report.answer.rows.len || ui->report.answer.lines.len ||
	       ui->report.conditions.lines.len;
}

/* ---- losses ---- */

static service_losses list_untold_losses(const service_losses *all,
                                         const struct told_of_service *told)
{
	service_losses untold = {0};

	VEC_EACH(loss, all)
		if (!told || !told[loss->service].loss)
			vec_push(&untold, *loss);
	return untold;
}

static void add_present_losses(struct document *doc, const struct ui *ui,
                               const struct told_of_service *told, int width, int rows)
{
	CLEANUP(vec_release) service_losses untold = list_untold_losses(&ui->report.losses, told);

	add_loss_rows(doc, &(struct shown_losses){ui->m, &untold, MOOD_IS}, width, rows);
}

static int end_of_first_column(const struct document *doc)
{
	int end = 0;

	VEC_EACH(row, &doc->rows)
		if (row->ncells > 1)
			end = larger(end, text_cells(row->cells[0].text) + DAMAGE_GAP);
	return end;
}

/* Aligns the losses with the causes below them, unless that costs a row. Sets p->tab for those. */
static void write_aligned_losses(struct pane *p, const struct ui *ui,
                                 const struct told_of_service *told, int rows, int tab)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	add_present_losses(&doc, ui, told, p->width, rows);
	const int aligned_rows = pane_measure_document(&doc, p->width, tab);

	p->tab = aligned_rows == pane_measure_document(&doc, p->width, 0) ? tab : 0;
	pane_add_document(p, &doc);
	p->tab = least(larger(tab, end_of_first_column(&doc)), p->width / 3);
}

void write_losses(struct pane *p, const struct ui *ui, const struct told_of_service *told, int rows)
{
	CLEANUP(document_release) struct document doc = {.model = ui->m};

	add_present_losses(&doc, ui, told, p->width, rows);
	pane_add_document(p, &doc);
}

/* ---- causes ---- */

static bool tells_damage(const struct ui *ui, const struct document_line *line)
{
	switch (line->label) {
	case LABEL_UNKNOWN:
		return ui->report.is_uncertain;
	case LABEL_WAY_OUT:
	case LABEL_RISK:
	case LABEL_FIND_OUT:
	case LABEL_ASSUMES:
	case LABEL_TERMS:
		return false;
	default:
		return !line->command;
	}
}

void document_add_doubts(struct document *doc, const struct ui *ui)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t service = 0; service < ui->m->nservices; service++)
		if (ui->report.uncertain[service])
			vec_push(&services, service);
	if (services.len)
		document_line(doc, LABEL_UNCERTAIN, "%s",
		              document_list(doc, services.at, services.len, MAX_NAMED_IN_DOUBT,
		                            sb_add_name_of_service));
}

void write_conditions(struct pane *p, const struct ui *ui)
{
	pane_add_document(p, &ui->report.conditions);
}

static int end_of_labels(const struct document *doc)
{
	int end = 0;

	VEC_EACH(line, &doc->lines)
		end = larger(end, text_cells(document_labels[line->label]) + 1 + DAMAGE_GAP);
	return end;
}

static void add_present_causes(struct document *doc, struct pane *p, const struct ui *ui, int rows)
{
	VEC_EACH(line, &ui->report.answer.lines)
		if (rows == WHOLE_PANE || tells_damage(ui, line))
			vec_push(&doc->lines, *line);
		else
			p->withheld += line->label != LABEL_TERMS;
	VEC_EACH(line, &ui->report.conditions.lines)
		vec_push(&doc->lines, *line);
	if (rows == WHOLE_PANE && !ui->lasting.forecasts_hidden)
		VEC_EACH(line, &ui->report.ways_out.lines)
			vec_push(&doc->lines, *line);
	document_add_doubts(doc, ui);
}

static void write_whole_losses(struct pane *p, const struct ui *ui)
{
	CLEANUP(briefing_release) struct briefing b = {.topics = {0}};

	brief_present_losses(&b, ui, UINT16_MAX);
	pane_add_briefing(p, &b, UINT16_MAX);
}

void write_damage(struct pane *p, const struct ui *ui, const struct told_of_service *told, int rows)
{
	const struct document *all = &ui->report.answer;
	CLEANUP(document_release) struct document causes = {.model = ui->m}; /* borrows their texts */

	if (!ui->report.is_complete && ui->report.worst > HEALTH_RUNNING)
		pane_fact(p, STYLE_FAINT, "%s", glyph(ui->ascii, GLYPH_PENDING));
	VEC_EACH(row, &all->rows)
		if (!told || !row->service || !told[row->service - 1].state)
			vec_push(&causes.rows, *row);
	add_present_causes(&causes, p, ui, rows);
	if (rows == WHOLE_PANE)
		write_whole_losses(p, ui);
	else
		write_aligned_losses(p, ui, told, rows,
		                     larger(end_of_first_column(&causes), end_of_labels(&causes)));
	pane_add_document(p, &causes);
	p->tab = 0;
}

/* Below the grid or the map, one line counts the doubts about a forecast. The details have them. */
static void add_future_causes(struct document *doc, const struct ui *ui,
                              const struct cached_forecast *f, int rows)
{
	uint32_t ndoubts = 0;

	VEC_EACH(line, &f->answer.lines) {
		const bool is_doubt = line->label == LABEL_UNKNOWN || line->label == LABEL_RISK ||
		                      line->label == LABEL_FIND_OUT;

		if (rows == WHOLE_PANE || (!is_doubt && line->label != LABEL_TERMS))
			vec_push(&doc->lines, *line);
		else
			ndoubts += line->label == LABEL_UNKNOWN;
	}
	if (ndoubts)
		document_line(doc, LABEL_UNCERTAIN,
		              "{count %u} [unknown|unknowns] could make this worse: %s %s", ndoubts,
		              ui_press_word(ui, "press"), ui_key(ui, "why"));
}

/* ---- a forecast ---- */

static bool is_row_told(const struct document_row *row, const struct told_of_service *told)
{
	return told && told[row->service - 1].state && told[row->service - 1].loss;
}

/* Returns whether the first `rows` lines of a table have all rows of the services with losses. */
static bool rows_name_all_losses(const struct document *table, const service_losses *losses,
                                 int width, int rows)
{
	CLEANUP(free_pointer) size_t *ends = xcalloc(table->model->nservices + 1ul, sizeof(*ends));
	struct document first_rows = {.model = table->model, .rows.at = table->rows.at};

	for (size_t i = 0; i < table->rows.len; i++)
		ends[table->rows.at[i].service - 1] = i + 1;
	VEC_EACH(loss, losses) {
		if (!ends[loss->service] || ends[loss->service] > (size_t)rows)
			return false;
		first_rows.rows.len = MAX(first_rows.rows.len, ends[loss->service]);
	}
	return pane_measure_document(&first_rows, width, 0) <= rows;
}

void write_future_damage(struct pane *p, const struct ui *ui, const struct cached_forecast *f,
                         const struct told_of_service *told, int rows)
{
	CLEANUP(vec_release) service_losses losses = list_untold_losses(&f->losses, told);
	CLEANUP(document_release) struct document doc = {.model = ui->m}; /* borrows the texts */
	const size_t first_span = p->lines.spans.len;

	VEC_EACH(row, &f->answer.rows)
		if (!is_row_told(row, told))
			vec_push(&doc.rows, *row);
	if (rows > 0 && !rows_name_all_losses(&doc, &losses, p->width, rows))
		write_loss_rows(p, &(struct shown_losses){ui->m, &losses, MOOD_WOULD}, rows);
	add_future_causes(&doc, ui, f, rows);
	pane_add_document(p, &doc);
	for (size_t i = first_span; i < p->lines.spans.len; i++)
		p->lines.spans.at[i].style = as_forecast_style(p->lines.spans.at[i].style);
}
