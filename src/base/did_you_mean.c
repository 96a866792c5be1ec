/* did_you_mean - finds names that are similar to a mistyped one */
#include "base/did_you_mean.h"

#include <string.h>

#include "base/characters.h"
#include "base/mem.h"
#include "base/text.h"

enum { COMPARED = 100 }; /* maximum number of characters in each name */

static unsigned fewer(unsigned a, unsigned b)
{
	return a < b ? a : b;
}

/* Decodes into `out`. Returns the number of characters, or COMPARED + 1 if there are too many. */
static unsigned decode_code_points(const char *text, int32_t out[COMPARED])
{
	size_t len = strlen(text), at = 0;
	unsigned n = 0;

	for (; at < len && n < COMPARED; n++)
		at += utf8_next(text + at, len - at, &out[n]);
	return at < len ? COMPARED + 1 : n;
}

static bool is_inside_character(char c)
{
	return ((unsigned char)c & 0xc0) == 0x80;
}

/* Returns the length of the common prefix in bytes. Doesn't split characters. */
static size_t common_start(const char *a, const char *b)
{
	size_t n = 0;

	while (a[n] && a[n] == b[n])
		n++;
	while (n && (is_inside_character(a[n]) || is_inside_character(b[n])))
		n--;
	return n;
}

/* Returns the optimal string alignment distance. Only three rows of the table are needed. */
static unsigned align(const int32_t *a, unsigned na, const int32_t *b, unsigned nb, unsigned limit)
{
	unsigned rows[3][COMPARED + 1], *old = rows[0], *above = rows[1], *row = rows[2];

	for (unsigned j = 0; j <= nb; j++)
		above[j] = j;
	for (unsigned i = 1; i <= na; i++) {
		unsigned best = row[0] = i, *reused = old;

		for (unsigned j = 1; j <= nb; j++) {
			row[j] = fewer(above[j - 1] + (a[i - 1] != b[j - 1]), fewer(above[j], row[j - 1]) + 1);
			if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
				row[j] = fewer(row[j], old[j - 2] + 1);
			best = fewer(best, row[j]);
		}
		if (best > limit)
			return limit + 1;
		old = above;
		above = row;
		row = reused;
	}
	return fewer(above[nb], limit + 1);
}

/* ---- did you mean ---- */

/* Decodes, converts to lower case, and normalizes accents. */
static unsigned fold(const char *text, int32_t out[COMPARED])
{
	size_t len = strlen(text);
	unsigned n = decode_code_points(text, out), marks = 0;
	int32_t folded[COMPARED];

	for (unsigned i = 0; i < n && i < COMPARED; i++) {
		out[i] += out[i] >= 'A' && out[i] <= 'Z' ? 'a' - 'A' : 0;
		marks += out[i] > 0x7f;
	}
	if (!marks || n > COMPARED)
		return n;
	CLEANUP(free_pointer) char *text_folded = characters_normalize(text, &len, true);
	unsigned nfolded = text_folded ? decode_code_points(text_folded, folded) : COMPARED + 1;

	if (nfolded > COMPARED)
		return n;
	memcpy(out, folded, nfolded * sizeof(*out));
	return nfolded;
}

/* Returns the number of edits, at most `limit` + 1. `folds`: without regard to case and accents. */
static unsigned count_edits(const char *a, const char *b, unsigned limit, bool folds,
                            unsigned *ret_length_difference)
{
	int32_t as[COMPARED], bs[COMPARED];
	size_t same = common_start(a, b);
	unsigned na = folds ? fold(a + same, as) : decode_code_points(a + same, as),
			 nb = folds ? fold(b + same, bs) : decode_code_points(b + same, bs);

	*ret_length_difference = na > nb ? na - nb : nb - na;
	if (na > COMPARED || nb > COMPARED || *ret_length_difference > limit)
		return limit + 1;
	return align(as, na, bs, nb, limit);
}

unsigned edit_distance(const char *a, const char *b, unsigned limit)
{
	unsigned difference;

	return count_edits(a, b, limit, false, &difference);
}

static void add_close(struct did_you_mean *s, const char *candidate, unsigned distance,
                      unsigned length_difference)
{
	if (distance > s->distance ||
	    (distance == s->distance && length_difference > s->length_difference))
		return;
	if (distance < s->distance || length_difference < s->length_difference)
		s->nclose = 0;
	s->distance = distance;
	s->length_difference = length_difference;
	for (size_t i = 0; i < s->nclose && i < COUNT_OF(s->close); i++)
		if (!strcmp(s->close[i], candidate))
			return;
	if (!s->nclose)
		s->best = candidate;
	if (s->nclose < COUNT_OF(s->close))
		s->close[s->nclose] = candidate;
	s->nclose++;
}

/* Returns how many edits two names of this length may differ by. */
static unsigned most_edits(size_t a, size_t b)
{
	size_t third = (a > b ? a : b) / 3;

	return third < COMPARED ? (unsigned)third : COMPARED;
}

void did_you_mean_offer(struct did_you_mean *s, const char *candidate)
{
	size_t wanted = strlen(s->wanted), offered = strlen(candidate);
	size_t apart = wanted > offered ? wanted - offered : offered - wanted;
	unsigned limit = most_edits(wanted, offered), difference;

	if (apart > 4 * (size_t)limit + 3 || !strcmp(s->wanted, candidate))
		return;
	limit = most_edits(utf8_count(s->wanted, wanted), utf8_count(candidate, offered));
	limit = fewer(limit, s->distance);
	unsigned distance = count_edits(s->wanted, candidate, limit, true, &difference);
	if (distance <= limit)
		add_close(s, candidate, distance, difference);
}

void sb_add_close(struct strbuf *sb, const struct did_you_mean *s)
{
	size_t shown = s->nclose < COUNT_OF(s->close) ? s->nclose : COUNT_OF(s->close);

	for (size_t i = 0; i < shown; i++) {
		sb_add(sb, !i ? "" : i + 1 == s->nclose ? " or " : ", ");
		sb_add_quoted(sb, s->close[i], strlen(s->close[i]));
	}
	if (s->nclose > shown)
		sb_addf(sb, " or one of %zu more", s->nclose - shown);
}

void sb_add_suggestion(struct strbuf *sb, const struct did_you_mean *s)
{
	if (!s->nclose)
		return;
	sb_add(sb, "; did you mean ");
	sb_add_close(sb, s);
	sb_addc(sb, '?');
}
