/* document_lines - an answer as lines of a screen, laid out like the one that a command prints */
#include "base/text.h"
#include "ui/widget/widget_p.h"

enum text_style ink_of_tone(enum tone tone)
{
	static const enum text_style inks[TONES] = {
		[TONE_PLAIN] = INK_PLAIN,     [TONE_FAINT] = INK_FAINT, [TONE_STRONG] = INK_STRONG,
		[TONE_WARNING] = INK_AT_RISK, [TONE_BAD] = INK_STOPS,   [TONE_LOSS] = INK_LOSES,
	};

	return inks[tone];
}

/* Neighboring pieces with the same tone become one span. */
struct answer_writer {
	struct lines *lines;
	int width, cells; /* available, and of the current line */
	bool is_in_line;
	enum tone tone;
	struct strbuf span;
};

static void end_span(struct answer_writer *w)
{
	if (!w->is_in_line)
		lines_begin(w->lines, NO_PLACE);
	w->is_in_line = true;
	if (w->span.len)
		lines_add(w->lines, ink_of_tone(w->tone), sb_text(&w->span));
	w->cells += text_cells(sb_text(&w->span));
	sb_clear(&w->span);
}

static void put_piece(void *context, enum tone tone, const char *text, size_t len)
{
	struct answer_writer *w = context;

	if (tone != w->tone)
		end_span(w);
	w->tone = tone;
	sb_addn(&w->span, text, len);
}

static void end_line(void *context)
{
	struct answer_writer *w = context;

	end_span(w);
	if (w->cells > w->width) /* a terminal would wrap a command, but a pane cuts it off */
		lines_wrap_last(w->lines, w->width);
	w->is_in_line = false;
	w->cells = 0;
}

void lines_add_answer(struct lines *ls, struct answer_form *a, struct answer_frame frame)
{
	struct answer_writer w = {.lines = ls, .width = larger(frame.width, 1)};

	answer_lay_out(a, &(struct answer_output){
		.put = put_piece, .end_line = end_line, .context = &w, .width = w.width,
		.indent = frame.indent, .is_ascii = frame.is_ascii, .is_dense = frame.is_dense,
	});
	sb_release(&w.span);
}
