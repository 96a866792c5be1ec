/* wrapped_lines - joins lines that a terminal or a mail program broke */
#include "import/text/wrapped_lines_p.h"

#include "import/reader_p.h"
#include "import/text/lines_p.h"
#include "import/text/slice_p.h"
#include "import/text/text_locator_p.h"

/* Lines that a terminal or a mail program broke. */

#define MAX_RECORD_LINES 8u   /* of a record */

size_t widest_line(struct slice text)
{
	size_t most = 1;

	LINES_EACH(lines, text) {
		size_t n = utf8_count(lines.now.at, lines.now.len);
		most = n > most ? n : most;
	}
	return most;
}

struct slice join_wrapped(struct slice first, struct slice second, size_t widest, bool other,
                          struct arena *arena)
{
	/* spaces at the ends of lines mean nothing, because editors remove them */
	struct slice text = slice_trim(first);
	text = text.len ? slice_between(first.at, text.at + text.len) : text;
	bool spaced = text.len < first.len;
	struct strbuf sb = {0};

	first = spaced && other ? text : first;
	size_t width = utf8_count(first.at, first.len);
	size_t wanted = spaced ? width : other ? width + 1 : widest;
	sb_addn(&sb, first.at, first.len);
	for (; width < wanted; width++)
		sb_addc(&sb, ' ');
	sb_addn(&sb, second.at, second.len);
	struct slice joined = {.len = sb.len};
	joined.at = sb_to_arena(&sb, arena);
	return joined;
}

struct record_lines records_of(struct reader *r, const struct record_form *form)
{
	return (struct record_lines){.form = form, .r = r, .lines = lines_of(r->text)};
}

/* Adds the lines below a record if they complete it. The likely way to join them is preferred. */
bool records_next(struct record_lines *r)
{
	unsigned taken = 0;

	if (!lines_next(&r->lines))
		return false;
	struct text_lines below = r->lines;
	r->now = r->line = below.now;
	for (int other = 0; other < 2 && r->form->begins(r->line); other++) {
		struct text_lines ahead = below;
		struct slice joined = r->line;
		for (unsigned i = 1; i < MAX_RECORD_LINES && lines_next(&ahead); i++) {
			if (!slice_trim(ahead.now).len || r->form->begins(ahead.now))
				break;
			struct slice next = skip_indent(ahead.now, r->r->locator.indent);
			r->widest = r->widest ? r->widest : widest_line(r->r->text);
			joined = join_wrapped(joined, next, r->widest, other, &r->r->inv->arena);
			if (i <= taken || !r->form->is_whole(joined))
				continue;
			r->now = joined;
			r->lines = ahead;
			taken = i;
		}
	}
	return true;
}
