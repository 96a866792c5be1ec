/* file_details - the description of the file, and its comments on the steps of a scenario. */
#include "ui/view/details/details_p.h"

#include <string.h>

#include "ui/view/view_p.h"

bool has_description(const struct ui *ui)
{
	VEC_EACH(at, &ui->history.line)
		if (step_history_text(ui, *at))
			return true;
	return *ui->m->about != '\0';
}

static void write_paragraphs(struct lines *ls, enum text_style style, int indent, int width,
                             const char *text)
{
	CLEANUP(sb_release) struct strbuf paragraph = {0};

	while (*text) {
		size_t len = strcspn(text, "\n");

		sb_add(&paragraph, paragraph.len ? " " : "");
		sb_addn(&paragraph, text, len);
		text += len + (text[len] == '\n');
		/* a paragraph ends before a line that is empty, indented, or a list item */
		if (*text && !(*text == '\n' || !*text || *text == ' ' || *text == '-' || *text == '*'))
			continue;
		lines_begin(ls, NO_PLACE);
		if (paragraph.len)
			lines_wrap_on(ls, style, indent, indent, width, sb_text(&paragraph));
		sb_clear(&paragraph);
		if (*text == '\n') {
			lines_begin(ls, NO_PLACE);
			text++;
		}
	}
}

void details_write_file(struct ui *ui, int width)
{
	struct lines *ls = &WHY(ui)->lines;

	if (ui_is_narrow(ui) && *ui->m->title && *ui->m->about) {
		/* the top of the screen may have cut it off */
		write_paragraphs(ls, STYLE_STRONG, 0, width, ui->m->title);
		lines_begin(ls, NO_PLACE);
	}
	write_paragraphs(ls, STYLE_PLAIN, 0, width, ui->m->about);
	for (size_t i = 0; i < ui->history.line.len; i++) {
		uint32_t at = ui->history.line.at[i];
		const char *says = step_history_text(ui, at);
		CLEANUP(sb_release) struct strbuf step = {0};

		if (!says)
			continue;
		if (ls->all.len)
			lines_begin(ls, NO_PLACE);
		if (at == step_history_here(ui))
			WHY(ui)->first_line = ls->all.len;
		sb_add_history_step(&step, ui, at);
		lines_begin(ls, NO_PLACE);
		lines_addf(ls, STYLE_STRONG, "%zu %s", i + 1, sb_text(&step));
		if (at == step_history_here(ui))
			lines_addf(ls, STYLE_FOCUS, " %s", glyph(ui->ascii, GLYPH_HERE));
		write_paragraphs(ls, STYLE_PLAIN, 2, width, says);
	}
}
