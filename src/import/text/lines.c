/* lines - iterates over the lines of a text, with any line endings */
#include "import/text/lines_p.h"

#include <string.h>

#include "import/text/slice_p.h"

bool lines_next(struct text_lines *l)
{
	if (l->at >= l->end)
		return false;
	if (!l->feed || l->feed < l->at) {
		l->feed = memchr(l->at, '\n', (size_t)(l->end - l->at));
		l->feed = l->feed ? l->feed : l->end;
	}
	if (!l->turn || l->turn < l->at) {
		l->turn = memchr(l->at, '\r', (size_t)(l->feed - l->at));
		l->turn = l->turn ? l->turn : l->feed;
	}
	const char *begin = l->at, *end = l->turn;
	if (end + 1 == l->feed && l->feed < l->end)
		end = l->feed; /* a CR before an LF belongs to the line ending */
	l->at = end + (end < l->end);
	l->now = slice_between(begin, end);
	if (l->now.len && end == l->feed && end < l->end && end[-1] == '\r')
		l->now.len--;
	return true;
}
