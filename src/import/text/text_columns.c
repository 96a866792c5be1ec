/*
 * text_columns - assigns the words of a line to columns that are separated only by spaces.
 *
 * If the cells of a row are aligned with the headings, they are assigned by position. Otherwise,
 * the assignment with the lowest cost is used: see cost_of_cell().
 */
#include <string.h>

#include "import/text/slice_p.h"
#include "import/text_table_p.h"

#define MAX_LINE_WORDS 1024u  /* in a line */
#define MAX_LINE_COLUMNS 512u
#define MAX_CELL_WORDS 12u

/* ---- content of cells ---- */

bool cell_is_size(struct slice cell)
{
	size_t digits = 0, dots = 0;

	while (digits < cell.len &&
	       (ascii_is_digit(cell.at[digits]) || (digits && cell.at[digits] == '.' && !dots++)))
		digits++;
	return digits && slice_is_like_any(slice_from(cell, digits), "|b|kb|mb|gb|tb|pb|%|ms|s|m|h|d");
}

bool cell_is_ip(struct slice cell)
{
	bool six = slice_count(cell, ':') > 1;

	for (size_t i = 0; i < cell.len; i++)
		if (!strchr(six ? "0123456789abcdefABCDEF:.%" : "0123456789.xX*", cell.at[i]))
			return false;
	return six || slice_count(cell, '.') == 3;
}

/* ---- words ---- */

static bool is_column_space(char c)
{
	return c == ' ' || c == '\t';
}

/* Finds the words of a line. Stops at MAX_LINE_WORDS. */
static void find_words(struct slice line, text_words *ret)
{
	size_t at = 0, character = 0, gap = 2;

	vec_clear(ret);
	while (at < line.len && ret->len < MAX_LINE_WORDS) {
		if (is_column_space(line.at[at])) {
			gap += line.at[at] == '\t' ? 2 : 1;
			at++;
			character++;
			continue;
		}
		size_t len = 0;
		while (at + len < line.len && !is_column_space(line.at[at + len]))
			len++;
		size_t to = character + utf8_count(line.at + at, len);
		vec_push(ret, (struct text_word){{line.at + at, len}, character, to, gap == 1});
		at += len;
		character = to;
		gap = 0;
	}
}

static struct slice text_of_words(const text_words *words, size_t first, size_t n)
{
	const struct slice *last = &words->at[first + n - 1].text;

	return slice_between(words->at[first].text.at, last->at + last->len);
}

size_t count_rows(const struct table_form *form, struct slice line)
{
	struct slice word;
	size_t n = 0;

	while (form->is_row_word && slice_word(&line, &word))
		n += form->is_row_word(word);
	return n;
}

/* ---- headings ---- */

/* Compares headings, ignoring case and separators of words: "MEMBER_HOST" equals "Member host". */
static bool equals_heading(struct slice heading, const char *name)
{
	if (!heading.len || ascii_lower(*heading.at) != ascii_lower(*name) ||
	    heading.len != strlen(name))
		return false;
	for (size_t i = 0; i < heading.len; i++) {
		bool between = strchr(" _-.", name[i]), also = heading.at[i] && strchr(" _-.", heading.at[i]);
		if (between != also || (!between && ascii_lower(heading.at[i]) != ascii_lower(name[i])))
			return false;
	}
	return true;
}

bool column_has_heading(const struct table_column *column, struct slice heading)
{
	for (size_t i = 0; i < MAX_HEADINGS && column->names[i]; i++)
		if (equals_heading(heading, column->names[i]))
			return true;
	return false;
}

const struct table_column *column_for_heading(const struct table_form *form, struct slice heading)
{
	for (size_t c = 0; c < MAX_COLUMNS; c++)
		if (column_has_heading(&form->columns[c], heading))
			return &form->columns[c];
	return NULL;
}

/*
 * Returns the column of the longest heading that begins at a word, and sets *len to its number of
 * words. Returns NULL if there is none.
 */
static const struct table_column *longest_heading_at(const struct table_form *form,
                                                     const text_words *words, size_t first,
                                                     size_t *len)
{
	size_t most = 1;

	while (most < 4 && first + most < words->len && words->at[first + most].near)
		most++;
	for (*len = most; *len; --*len) {
		struct slice heading = text_of_words(words, first, *len);
		const struct table_column *c = column_for_heading(form, heading);
		bool exact = *len == 1;
		/* "Node ID" are two headings, although "node_id" is one of them */
		for (size_t i = 0; c && !exact && i < MAX_HEADINGS && c->names[i]; i++)
			exact = slice_is_like(heading, c->names[i]);
		if (c && exact)
			return c;
	}
	*len = 1;
	return NULL;
}

void find_headings(const struct table_form *form, struct slice line, heading_list *ret)
{
	CLEANUP(vec_release) text_words words = {0};

	vec_clear(ret);
	find_words(line, &words);
	for (size_t i = 0, n; i < words.len && ret->len < MAX_LINE_COLUMNS; i += n) {
		const struct table_column *c = longest_heading_at(form, &words, i, &n);
		vec_push(ret, (struct table_heading){c, words.at[i].from, words.at[i + n - 1].to});
	}
}

/* ---- assigning the words of a row ---- */

struct splitting {
	const struct table_form *form;
	const heading_list *headings;
	text_words words;
	enum row_filling filling;
	/* for each word and heading: the lowest cost of assigning the rest of the row, or IMPOSSIBLE */
	uint16_t *costs;
};
#define IMPOSSIBLE UINT16_MAX

static unsigned flags_of(const struct splitting *s, size_t heading)
{
	const struct table_column *c = s->headings->at[heading].column;

	return c ? c->flags : 0;
}

/*
 * Returns the cost of a cell, or IMPOSSIBLE if the column can't have it. Assignments are cheaper if
 * more cells have a checked content. Numbers are weak evidence, because many columns have them: for
 * "hall 3", a cell "hall 3" before an empty column of numbers costs as much as a cell "hall" before
 * one with 3.
 */
static uint16_t cost_of_cell(const struct splitting *s, size_t heading, struct slice cell)
{
	const struct table_column *c = s->headings->at[heading].column;
	bool (*fits)(struct slice cell) = c ? c->fits : s->form->other;
	unsigned flags = flags_of(s, heading);
	enum row_filling filling = flags & CELL_BY_ROW ? s->filling : FILLING_UNKNOWN;

	if (!cell.len && ((flags & CELL_FILLED) || filling >= FILLING_PARTIAL))
		return IMPOSSIBLE;
	if (!cell.len)
		return s->filling == FILLING_FULL ? 3 : 2;
	if (filling == FILLING_EMPTY || (fits && !fits(cell)))
		return IMPOSSIBLE;
	return (uint16_t)((cell_is_size(cell) ? 2 : 0) + !fits);
}

/* ---- by position ---- */

/* Returns false if a word is neither aligned with a heading nor part of the previous cell. */
static bool split_by_position(const struct splitting *s, struct slice *cells)
{
	const struct table_heading *h = s->headings->at;
	size_t heading = 0, n = s->headings->len;

	VEC_EACH(w, &s->words) {
		size_t below = heading;
		while (below < n && !(h[below].to && (w->from == h[below].from || w->to == h[below].to)))
			below++;
		bool reaches_next = heading + 1 < n && h[heading + 1].to && w->to > h[heading + 1].from;
		if (below < n && !cells[below].len) {
			heading = below;
			cells[heading] = w->text;
		} else if (cells[heading].len && w->near && !reaches_next &&
		           (!h[heading].column || (flags_of(s, heading) & CELL_WORDS))) {
			cells[heading] = slice_between(cells[heading].at, w->text.at + w->text.len);
		} else {
			return false;
		}
	}
	return true;
}

/* ---- by content ---- */

static uint16_t *cost_from(const struct splitting *s, size_t word, size_t heading)
{
	return &s->costs[heading * (s->words.len + 1) + word];
}

/* Returns the cost of the rest of the row if a cell has `n` words, beginning with `word`. */
static uint16_t cost_with_words(const struct splitting *s, size_t word, size_t heading, size_t n)
{
	uint16_t rest = *cost_from(s, word + n, heading + 1);
	struct slice cell = n ? text_of_words(&s->words, word, n) : (struct slice){0};

	uint16_t cost = rest == IMPOSSIBLE ? IMPOSSIBLE : cost_of_cell(s, heading, cell);

	return cost == IMPOSSIBLE ? IMPOSSIBLE : (uint16_t)(rest + cost);
}

static size_t most_words_in(const struct splitting *s, size_t heading)
{
	return flags_of(s, heading) & CELL_WORDS ? MAX_CELL_WORDS : 1;
}

static size_t most_words(const struct splitting *s, size_t word, size_t heading)
{
	size_t n = word < s->words.len, most = most_words_in(s, heading);

	while (n && n < most && word + n < s->words.len && s->words.at[word + n].near)
		n++;
	return n;
}

/*
 * Computes `costs` by dynamic programming, from the last column to the first. Words are left out
 * that the columns before have no room for.
 */
static void find_costs(struct splitting *s)
{
	size_t nwords = s->words.len, n = s->headings->len, before = 0;

	s->costs = xcalloc((nwords + 1) * (n + 1), sizeof(*s->costs));
	for (size_t word = 0; word < nwords; word++)
		*cost_from(s, word, n) = IMPOSSIBLE;
	for (size_t heading = 0; heading < n; heading++)
		before += most_words_in(s, heading);
	for (size_t heading = n; heading--;) {
		before -= most_words_in(s, heading);
		for (size_t word = 0; word <= nwords && word <= before; word++) {
			uint16_t best = IMPOSSIBLE;
			for (size_t k = 0, most = most_words(s, word, heading); k <= most; k++) {
				uint16_t cost = cost_with_words(s, word, heading, k);
				best = cost < best ? cost : best;
			}
			*cost_from(s, word, heading) = best;
		}
	}
}

/*
 * Sets the cells from the assignments with the lowest cost. There can be several, which are
 * followed at the same time: at[i] is set if the next cell can begin at word i. Returns false if a
 * cell that is read has different values in them.
 */
static bool set_cheapest_cells(const struct splitting *s, struct slice *cells)
{
	size_t size = s->words.len + 1;
	CLEANUP(free_pointer) bool *at = xcalloc(2 * size, sizeof(*at));
	bool *next = at + size, unique = true;

	at[0] = true;
	for (size_t heading = 0; heading < s->headings->len; heading++) {
		const struct table_column *c = s->headings->at[heading].column;
		bool seen = false, is_read = c && (size_t)(c - s->form->columns) < s->form->ncells;
		memset(next, 0, size * sizeof(*next));
		for (size_t word = 0; word < size; word++) {
			size_t most = at[word] ? most_words(s, word, heading) : 0;
			for (size_t k = 0; at[word] && k <= most; k++) {
				if (cost_with_words(s, word, heading, k) != *cost_from(s, word, heading))
					continue;
				struct slice cell = k ? text_of_words(&s->words, word, k) : (struct slice){0};
				unique &= !seen || !is_read || slice_equal(cells[heading], cell);
				cells[heading] = seen ? cells[heading] : cell;
				next[word + k] = seen = true;
			}
		}
		memcpy(at, next, size * sizeof(*at));
	}
	return unique;
}

enum split split_row(const struct table_form *form, const heading_list *headings,
                     struct slice line, struct slice *ret_cells)
{
	size_t size = headings->len * sizeof(*ret_cells);
	struct splitting s = {.form = form, .headings = headings,
	                      .filling = form->filling ? form->filling(line) : FILLING_UNKNOWN};
	enum split result = SPLIT_NONE;

	memset(ret_cells, 0, size);
	find_words(line, &s.words);
	if (s.words.len && s.words.len < MAX_LINE_WORDS) {
		bool fits = split_by_position(&s, ret_cells);
		for (size_t i = 0; i < headings->len && fits; i++)
			fits = cost_of_cell(&s, i, ret_cells[i]) != IMPOSSIBLE;
		if (fits) {
			result = SPLIT_DONE;
		} else {
			memset(ret_cells, 0, size);
			find_costs(&s);
			if (*cost_from(&s, 0, 0) != IMPOSSIBLE)
				result = set_cheapest_cells(&s, ret_cells) ? SPLIT_DONE : SPLIT_AMBIGUOUS;
		}
	}
	free_all(s.words.at, s.costs);
	return result;
}
