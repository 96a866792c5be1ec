/* ranges - expands names with ranges, "(a..b)", and writes parts of ranges */
#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/ranges.h"
#include "base/text.h"

#define MAX_DIGITS 10

/*
 * Parses digits and returns how many there are. Numbers that are too large become UINT32_MAX + 1.
 */
static size_t read_number(const char *text, const char *end, uint64_t *ret)
{
	size_t n = 0;

	*ret = 0;
	for (; text + n < end && ascii_is_digit(text[n]); n++)
		*ret = n < MAX_DIGITS ? *ret * 10 + (uint64_t)(text[n] - '0') : UINT32_MAX + UINT64_C(1);
	return n;
}

static int padded_width(const char *digits, size_t n)
{
	return n > 1 && digits[0] == '0' ? (int)n : 0;
}

/* Parses "a..b". Returns NULL or the reason why it is invalid. */
static const char *read_bounds(struct range_part *part, const char *text, const char *dots,
                               const char *end)
{
	uint64_t to;
	size_t nfrom = read_number(text, dots, &part->from), nto = read_number(dots + 2, end, &to);

	if (!nfrom || !nto || text + nfrom != dots || dots + 2 + nto != end)
		return MSG_RANGE_FORM;
	if (part->from > UINT32_MAX || to > UINT32_MAX || nfrom > MAX_DIGITS || nto > MAX_DIGITS)
		return "a number in this range is too large";
	if (part->from > to)
		return MSG_RANGE_REVERSED;
	part->count = to - part->from + 1;
	int left = padded_width(text, nfrom), right = padded_width(dots + 2, nto);
	part->width = left > right ? left : right;
	return NULL;
}

bool range_parse(struct range *r, const char *text, size_t len, const char **ret_why)
{
	const char *at = text, *end = text + len;

	r->text = text;
	r->len = len;
	r->count = 1;
	r->nparts = 0;
	for (const char *close; (close = memchr(at, ')', (size_t)(end - at))); at = close + 1) {
		const char *open = text_find_last_byte(at, '(', (size_t)(close - at));
		const char *dots = open ? memmem(open, (size_t)(close - open), "..", 2) : NULL;

		if (!dots)
			continue;
		if (r->nparts == MAX_RANGE_PARTS) {
			*ret_why = "too many ranges in one name";
			return false;
		}
		struct range_part *part = &r->parts[r->nparts++];
		*part = (struct range_part){.start = (size_t)(open - text),
		                            .end = (size_t)(close - text) + 1};
		*ret_why = read_bounds(part, open + 1, dots, close);
		if (*ret_why)
			return false;
		r->count *= part->count;
		if (r->count > UINT32_MAX) {
			*ret_why = MSG_RANGE_TOO_LARGE;
			return false;
		}
	}
	return true;
}

void range_name(const struct range *r, uint64_t i, struct strbuf *name)
{
	uint64_t left = r->count;
	size_t at = 0;

	sb_clear(name);
	for (const struct range_part *p = r->parts; p < r->parts + r->nparts; p++) {
		left /= p->count;
		sb_addn(name, r->text + at, p->start - at);
		sb_addf(name, "%0*llu", p->width, (unsigned long long)(p->from + i / left));
		i %= left;
		at = p->end;
	}
	sb_addn(name, r->text + at, r->len - at);
}

/* ---- writing a part of a range ---- */

struct range_writer {
	const struct range *range;
	struct strbuf name;
	void (*add)(void *context, const char *name);
	void *context;
};

static void shorten(struct strbuf *sb, size_t len)
{
	sb->len = len;
	if (sb->text)
		sb->text[len] = '\0';
}

/* Appends "7" or "(7..9)". */
static void add_bounds(struct strbuf *name, const struct range_part *p, uint64_t first,
                       uint64_t last)
{
	unsigned long long from = p->from + first, to = p->from + last;

	if (from == to)
		sb_addf(name, "%0*llu", p->width, from);
	else
		sb_addf(name, "(%0*llu..%0*llu)", p->width, from, p->width, to);
}

/*
 * Writes the names `first` to `last` of the parts from `part` on. w->name contains the parts before
 * them.
 *
 * Each number of this part covers `turn` names. Numbers whose names are all included become one
 * range. Incomplete ones at the start and the end are written one by one.
 */
static void write_part(struct range_writer *w, size_t part, uint64_t first, uint64_t last)
{
	const struct range *r = w->range;
	size_t at = part ? r->parts[part - 1].end : 0, begun = w->name.len;
	uint64_t turn = 1;

	if (part == r->nparts) {
		sb_addn(&w->name, r->text + at, r->len - at);
		w->add(w->context, sb_text(&w->name));
		shorten(&w->name, begun);
		return;
	}
	for (size_t i = part + 1; i < r->nparts; i++)
		turn *= r->parts[i].count;
	sb_addn(&w->name, r->text + at, r->parts[part].start - at);
	for (size_t before = w->name.len; first <= last; shorten(&w->name, before)) {
		uint64_t number = first / turn, whole = first % turn ? 0 : (last - first + 1) / turn;
		uint64_t end = whole ? first + whole * turn : (number + 1) * turn;

		if (end > last + 1)
			end = last + 1;
		add_bounds(&w->name, &r->parts[part], number, number + (whole ? whole - 1 : 0));
		write_part(w, part + 1, whole ? 0 : first % turn, whole ? turn - 1 : (end - 1) % turn);
		first = end;
	}
	shorten(&w->name, begun);
}

void range_write(const struct range *r, uint64_t first, uint64_t last,
                 void (*add)(void *context, const char *name), void *context)
{
	struct range_writer w = {.range = r, .add = add, .context = context};

	write_part(&w, 0, first, last);
	sb_release(&w.name);
}
