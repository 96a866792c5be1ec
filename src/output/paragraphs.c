/* paragraphs - prints text in paragraphs */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "output/explain/about.h"
#include "output/output.h"

/* ---- paragraphs ---- */

#define BLANKS " \t\n"

/* Returns whether an empty line and another word follow. */
static bool is_end_of_paragraph(const char *text)
{
	size_t blanks = strspn(text, BLANKS);
	const char *end = memchr(text, '\n', blanks);

	return text[blanks] && end && memchr(end + 1, '\n', (size_t)(text + blanks - end - 1));
}

void prose_print(FILE *out, const char *text, int indent)
{
	CLEANUP(sb_release) struct strbuf word = {0};
	int cells = 0; /* width of the current line so far */

	for (text += strspn(text, BLANKS); *text; text += strspn(text, BLANKS)) {
		size_t len = strcspn(text, BLANKS);

		sb_clear(&word);
		sb_add_clean(&word, text, len);
		int width = text_cells(sb_text(&word));
		bool fits = cells && cells + 1 + width <= PROSE_CELLS;

		fprintf(out, "%s%*s%s", cells && !fits ? "\n" : "", fits ? 1 : indent, "", sb_text(&word));
		cells = (fits ? cells + 1 : indent) + width;
		text += len;
		if (is_end_of_paragraph(text)) {
			fputs("\n\n", out);
			cells = 0;
		}
	}
	if (cells)
		fputc('\n', out);
}
