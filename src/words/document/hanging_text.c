/* hanging_text - a text that wraps below its own start */
#include "words/document/hanging_text.h"

#include "words/document/document.h"

struct hanging_writer {
	struct strbuf *out;
	int indent;
	bool has_ended; /* the next piece begins a line */
};

static void put_hanging_piece(void *context, enum tone tone, const char *text, size_t len)
{
	struct hanging_writer *w = context;

	(void)tone;
	if (w->has_ended)
		sb_repeat(w->out, " ", (size_t)w->indent);
	w->has_ended = false;
	sb_addn(w->out, text, len);
}

static void end_hanging_line(void *context)
{
	struct hanging_writer *w = context;

	sb_addc(w->out, '\n');
	w->has_ended = true;
}

void sb_add_hanging_text(struct strbuf *sb, const char *text, int indent, int width)
{
	CLEANUP(document_release) struct document line = {.model = NULL};
	struct hanging_writer w = {.out = sb, .indent = indent};
	const struct document_output out = {.put = put_hanging_piece,
	                                    .end_line = end_hanging_line,
	                                    .context = &w,
	                                    .width = width > indent ? width - indent : 0};

	document_headline(&line, NULL, TONE_PLAIN, "{text %s}", text);
	document_lay_out(&line, &out);
}
