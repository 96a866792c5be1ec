/* text_locator - finds the line and the column of a part of an export */
#include "import/text/text_locator_p.h"

#include <string.h>

#include "import/text/slice_p.h"

struct text_locator new_text_locator(struct slice text, uint16_t file)
{
	const char *end = text.at + text.len;

	return (struct text_locator){
		.text = text.at, .end = end, .file = file, .first = text.at, .last = end, .at = text.at,
		.line = 1, .col = 1,
	};
}

struct slice skip_indent(struct slice line, uint32_t indent)
{
	for (; indent && line.len && is_slice_space(*line.at); indent--)
		line.at++, line.len--;
	return line;
}

static const char *position_in_file(const struct text_locator *p, const char *at)
{
	return p->cleaned ? p->first + clean_origin(p->cleaned, (size_t)(at - p->text)) : at;
}

static bool begins_character(char c)
{
	return ((unsigned char)c & 0xc0) != 0x80;
}

static bool is_line_end(const char *at, const char *end)
{
	return *at == '\n' || (*at == '\r' && (at + 1 == end || at[1] != '\n'));
}

static uint32_t count_characters(const char *at, const char *end)
{
	uint32_t n = 0;

	for (; at < end; at++)
		n += begins_character(*at);
	return n;
}

/* Returns the end of the first line that ends between `at` and `before`, or NULL. */
static const char *next_line_end(const struct text_locator *p, const char *at, const char *before)
{
	const char *feed = memchr(at, '\n', (size_t)(before - at)), *last = feed ? feed : before;

	while ((at = memchr(at, '\r', (size_t)(last - at))) != NULL) {
		if (is_line_end(at, p->last))
			return at;
		at++;
	}
	return feed;
}

static void move_locator_forward(struct text_locator *p, const char *to)
{
	for (const char *end; (end = next_line_end(p, p->at, to)) != NULL; p->at = end + 1) {
		p->line++;
		p->col = 1;
	}
	p->col += count_characters(p->at, to);
}

static void move_locator_back(struct text_locator *p, const char *to)
{
	const char *end = next_line_end(p, to, p->at), *begin = to;

	if (!end) {
		p->col -= count_characters(to, p->at);
		return;
	}
	for (; end; end = next_line_end(p, end + 1, p->at))
		p->line--;
	while (begin > p->first && !is_line_end(begin - 1, p->last))
		begin--;
	p->col = 1 + count_characters(begin, to);
}

struct src_pos locate_text(struct text_locator *p, struct slice what)
{
	if (what.at < p->text || what.at > p->end)
		return (struct src_pos){.file = p->file};
	if (what.at == p->text || what.at[-1] == '\n')
		what = skip_indent(what, p->indent);
	const char *at = position_in_file(p, what.at), *end = position_in_file(p, what.at + what.len);
	if (at < p->at)
		move_locator_back(p, at);
	else
		move_locator_forward(p, at);
	p->at = at;
	size_t width = 0;
	for (; at < end && width < UINT16_MAX && !is_line_end(at, p->last); at++)
		width += begins_character(*at);
	return (struct src_pos){p->line, p->col, pos_width(width), p->file};
}
