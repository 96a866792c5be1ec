/* suggest_rows - the cells, the pane and the record of a change in `S` */
#include "ui/view/suggest_rows_p.h"

#include "output/words/advice_words.h"
#include "ui/view/overlay_p.h"

#define FIX_STEPS_SHOWN 6

void write_change_row(FILE *out, struct document *doc, const struct model_change *change,
                      enum change_role role)
{
	const struct change_record head = {(uint32_t)change->nsettings, (uint32_t)change->nedits, role};
	CLEANUP(sb_release) struct strbuf record = {0};

	sb_addn(&record, (const char *)&head, sizeof(head));
	ARRAY_EACH(setting, change->settings, change->nsettings)
		sb_addn(&record, (const char *)setting, sizeof(*setting));
	ARRAY_EACH(edit, change->edits, change->nedits)
		sb_addn(&record, (const char *)edit, sizeof(*edit));
	overlay_write_row(out, doc, record.text, record.len);
}

void add_fix_steps(struct document *doc, const struct advice *advice)
{
	CLEANUP(vec_release) advice_lines lines = {0};

	advice_list_steps(&doc->arena, advice, FIX_STEPS_SHOWN, &lines);
	VEC_EACH(line, &lines)
		if (line->label)
			document_detail(doc, "%s: %s", line->label, line->text);
		else
			document_line(doc, LABEL_FIX, "%s", line->text);
}

void add_fix_costs(struct document *doc, const struct advice_note *notes, size_t n)
{
	ARRAY_EACH(note, notes, n)
		if (note->kind == NOTE_COST)
			document_line(doc, LABEL_COST, "%s", note->text);
	document_pin_lines(doc);
}

void add_other_fix_notes(struct document *doc, const struct advice *advice)
{
	CLEANUP(vec_release) VEC(struct advice_note) notes = {0};
	struct advice rest = *advice;

	ARRAY_EACH(note, advice->notes, advice->nnotes)
		if (note->kind != NOTE_COST)
			vec_push(&notes, *note);
	rest.notes = notes.at;
	rest.nnotes = notes.len;
	document_add_advice_notes(doc, &rest);
}

const char *name_heirs(struct document *doc, const struct ui *ui, const struct model_change *change)
{
	enum { HEIRS_NAMED = 8 };
	const struct model_text *text = &ui->requirements.checker.text;
	CLEANUP(vec_release) heir_list heirs = {0};

	if (text->find_heirs)
		text->find_heirs(text->source, ui->m, change, &heirs);
	return heirs.len ?
	           document_list(doc, heirs.at, heirs.len, HEIRS_NAMED, sb_add_name_of_service) :
	           NULL;
}

/* Names each service that a change edits. Advice without edits has the service that it is about. */
static const char *name_edited_services(struct document *doc, const struct advice *advice)
{
	enum { EDITED_NAMED = 3 };
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	vec_push(&services, advice_service(advice));
	for (uint32_t service = 0; service < doc->model->nservices; service++)
		if (service != services.at[0] && model_change_touches(doc->model, &advice->change, service))
			vec_push(&services, service);
	return document_list(doc, services.at, services.len, EDITED_NAMED, sb_add_name_of_service);
}

void add_move_cells(struct document *doc, const struct replica_edit *move)
{
	const char *member = name_special_member(move->role);

	document_row(doc);
	document_cell(doc, TONE_STRONG, "{name %u}", doc->model->shards[move->shard].name);
	document_cell(doc, TONE_PLAIN, "%s from {place %u} to {place %u}",
	              member ? document_text(doc, "move the %s", member) : "move", move->from,
	              move->to);
}

void add_advice_cells(struct document *doc, const struct ui *ui, const struct advice *advice)
{
	CLEANUP(vec_release) advice_lines steps = {0};
	const char *heirs = name_heirs(doc, ui, &advice->change);

	advice_list_edits(&doc->arena, advice, FIX_STEPS_SHOWN, &steps);
	document_row(doc);
	if (heirs)
		document_cell(doc, TONE_STRONG, "%s, %s", name_edited_services(doc, advice), heirs);
	else
		document_cell(doc, TONE_STRONG, "%s", name_edited_services(doc, advice));
	if (advice->kind == ADVICE_LACKS) {
		document_cell(doc, TONE_WARNING, advice->is_alternative ? "or, get %s" : "lacks %s",
		              steps.at->text);
		return;
	}
	/* a new coordinator comes first, but the step after it says what it is for */
	const size_t title = steps.len > 1 && model_change_count_new_services(&advice->change);

	document_cell(doc, advice->kind == ADVICE_ACCEPTS ? TONE_WARNING : TONE_PLAIN,
	              steps.len > 1 ? "%s%s, and more" : "%s%s", advice->is_alternative ? "or, " : "",
	              steps.at[title].text);
	if (heirs)
		document_headline(doc, NULL, TONE_WARNING,
		                  "This also changes %s: the file shares the setting.", heirs);
}
