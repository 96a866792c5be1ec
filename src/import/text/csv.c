/* csv - reads the rows and cells of CSV */
#include "import/text/csv_p.h"

#include <string.h>

#include "import/text/slice_p.h"

static bool is_row_end(const struct csv *c, const char *at)
{
	return at == c->end || *at == '\n' || *at == '\r';
}

/* Reads a cell that begins with a quote. A doubled quote inside it is a single one. */
static struct slice read_quoted(struct csv *c)
{
	const char *begin = ++c->at;
	struct strbuf text = {0};
	struct slice cell;

	for (;;) {
		const char *quote = memchr(c->at, '"', (size_t)(c->end - c->at));
		if (!quote) {
			c->open = true;
			c->at = c->end;
			sb_release(&text);
			return slice_between(begin, c->end);
		}
		c->at = quote + 1;
		if (c->at == c->end || *c->at != '"') {
			cell = slice_between(begin, quote);
			break;
		}
		sb_addn(&text, begin, (size_t)(quote + 1 - begin));
		begin = ++c->at;
	}
	if (text.len) {
		sb_addn(&text, cell.at, cell.len);
		cell = (struct slice){.len = text.len};
		cell.at = sb_to_arena(&text, c->arena);
	}
	while (!is_row_end(c, c->at) && *c->at != c->separator)
		c->at++;
	return cell;
}

static struct slice read_cell(struct csv *c)
{
	const char *begin = c->at;

	while (begin < c->end && *begin == ' ')
		begin++;
	if (begin < c->end && *begin == '"') {
		c->at = begin;
		return read_quoted(c);
	}
	while (!is_row_end(c, c->at) && *c->at != c->separator)
		c->at++;
	return slice_trim(slice_between(begin, c->at < begin ? begin : c->at));
}

static void read_csv_row(struct csv *c)
{
	const char *begin = c->at;

	vec_clear(&c->cells);
	for (;;) {
		struct slice cell = read_cell(c);
		vec_push(&c->cells, cell);
		if (is_row_end(c, c->at))
			break;
		c->at++;
	}
	c->row = slice_between(begin, c->at);
}

bool csv_next(struct csv *c)
{
	while (c->at < c->end) {
		bool comment = *c->at == '#';
		if (comment)
			while (!is_row_end(c, c->at))
				c->at++;
		else
			read_csv_row(c);
		if (c->at < c->end && *c->at == '\r')
			c->at++;
		if (c->at < c->end && *c->at == '\n')
			c->at++;
		if (!comment && (c->cells.len > 1 || c->cells.at[0].len))
			return true;
	}
	return false;
}

char csv_separator(struct slice line, const char *separators, bool (*fits)(const struct csv *c))
{
	CLEANUP(arena_release) struct arena arena = {0};
	char found = '\0';

	for (const char *s = separators; *s && !found; s++) {
		CLEANUP(csv_release) struct csv c;
		csv_begin(&c, line, *s, &arena);
		found = line.len && memchr(line.at, *s, line.len) && csv_next(&c) && fits(&c) ? *s : '\0';
	}
	return found;
}
