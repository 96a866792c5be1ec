/* document_lines - a document as lines of a screen, laid out like the one that a command prints */
#include "base/text.h"
#include "ui/widget/widget_p.h"

enum text_style style_of_tone(enum tone tone)
{
	static const enum text_style styles[TONES] = {
		[TONE_PLAIN] = STYLE_PLAIN,   [TONE_FAINT] = STYLE_FAINT, [TONE_STRONG] = STYLE_STRONG,
		[TONE_WARNING] = STYLE_AT_RISK, [TONE_BAD] = STYLE_STOPS, [TONE_LOSS] = STYLE_LOSES,
	};

	return styles[tone];
}

/* Neighboring pieces with the same tone become one span. */
struct document_writer {
	struct lines *lines;
	int width, cells; /* available, and of the current line */
	bool is_in_line;
	enum tone tone;
	struct strbuf span;
};

static void end_span(struct document_writer *w)
{
	if (!w->is_in_line)
		lines_begin(w->lines, NO_PLACE);
	w->is_in_line = true;
	if (w->span.len)
		lines_add(w->lines, style_of_tone(w->tone), sb_text(&w->span));
	w->cells += text_cells(sb_text(&w->span));
	sb_clear(&w->span);
}

static void put_piece(void *context, enum tone tone, const char *text, size_t len)
{
	struct document_writer *w = context;

	if (tone != w->tone)
		end_span(w);
	w->tone = tone;
	sb_addn(&w->span, text, len);
}

static void end_line(void *context)
{
	struct document_writer *w = context;

	end_span(w);
	if (w->cells > w->width) /* a terminal would wrap a command, but a pane cuts it off */
		lines_wrap_last(w->lines, w->width);
	w->is_in_line = false;
	w->cells = 0;
}

void lines_add_document(struct lines *ls, struct document *doc, struct document_frame frame)
{
	struct document_writer w = {.lines = ls, .width = larger(frame.width, 1)};

	document_lay_out(doc, &(struct document_output){
		.put = put_piece, .end_line = end_line, .context = &w, .width = w.width,
		.indent = frame.indent, .is_ascii = frame.is_ascii, .is_dense = frame.is_dense,
	});
	sb_release(&w.span);
}
