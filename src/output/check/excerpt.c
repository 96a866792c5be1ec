/* excerpt - the printable part of a source line, around the position of a finding */
#include <string.h>

#include "base/text.h"
#include "output/check/check_report_p.h"

#define TAB_STOP 4
#define EXCERPT_BEFORE 48 /* code points shown before the marker if a line is shortened */
#define EXCERPT_TOTAL 112 /* code points; longer lines are shortened */
#define CUT_MARK "..."

struct window {
	size_t from, to; /* code points from 0; `to` is one past the last */
	bool cut_before, cut_after;
};

/*
 * Returns the part of a line that is shown: all of a short one, else the text around `at`. It has
 * `most` code points at most, with the marks for what is cut.
 */
static struct window window_around(size_t at, size_t total, size_t most)
{
	const size_t room = MIN(most - 2 * strlen(CUT_MARK), (size_t)EXCERPT_TOTAL);
	const size_t before = MIN((size_t)EXCERPT_BEFORE, room / 2);
	struct window w = {.from = 0, .to = total};

	if (total <= MIN(most, (size_t)EXCERPT_TOTAL))
		return w;
	if (at > before)
		w.from = at - before;
	if (most != SIZE_MAX) /* on a terminal, the room that the end of the line leaves */
		w.from = MIN(w.from, total - room);
	if (total - w.from > room)
		w.to = w.from + room;
	w.cut_before = w.from > 0;
	w.cut_after = w.to < total;
	return w;
}

/* Appends a character in printable form. Returns the number of cells it takes at `column`. */
static int add_shown(struct strbuf *sb, const char *text, size_t len, int32_t cp, int column)
{
	size_t start = sb->len;
	int cells;

	if (cp == '\t') {
		cells = TAB_STOP - column % TAB_STOP;
		sb_repeat(sb, " ", (size_t)cells);
		return cells;
	}
	sb_add_clean(sb, text, len);
	return cp_is_hostile(cp) ? (int)(sb->len - start) : cp_cells(cp);
}

#define MAX_UTF8_BYTES 4u

/* Counts the code points of a line, but not much further than a window around `at` reaches. */
static size_t count_for_window(const char *line, size_t len, size_t at)
{
	const size_t wanted = at + EXCERPT_TOTAL + 1;
	const size_t ascii = text_ascii_length(line, len < wanted ? len : wanted);
	const uint64_t most = (uint64_t)(wanted - ascii) * MAX_UTF8_BYTES;

	return ascii + utf8_count(line + ascii, len - ascii < most ? len - ascii : (size_t)most);
}

struct excerpt make_excerpt(const char *line, size_t len, struct src_pos pos, size_t most)
{
	struct excerpt e = {0};
	size_t first = pos.col ? pos.col - 1 : 0, last = first + (pos.width > 1 ? pos.width : 1);
	struct window w = window_around(first, count_for_window(line, len, first), most);
	int column = 0;
	size_t at = 0;

	if (w.cut_before) {
		sb_add(&e.shown, CUT_MARK);
		column = (int)strlen(CUT_MARK);
	}
	e.before = column;
	for (size_t i = 0, points; i < len && at < w.to; at += points) {
		/* skips ASCII before the window, except for the last character, which can begin an emoji */
		const size_t hidden = at < w.from ? w.from - at : 0;
		const size_t ascii = text_ascii_length(line + i, hidden < len - i ? hidden : len - i);
		if (ascii > 1) {
			points = ascii - 1;
			i += points;
			continue;
		}
		int32_t cp;
		size_t bytes = utf8_next(line + i, len - i, &cp),
			   emoji = text_emoji_length(line + i, len - i);

		bytes = emoji ? emoji : bytes;
		points = utf8_count(line + i, bytes);
		if (at >= w.from) {
			int cells = add_shown(&e.shown, line + i, bytes, cp, column);

			if (at < first)
				e.before += cells;
			else if (at < last)
				e.marker_cells += cells;
			column += cells;
		}
		i += bytes;
	}
	if (w.cut_after)
		sb_add(&e.shown, CUT_MARK);
	if (e.marker_cells < 1)
		e.marker_cells = 1;
	return e;
}
