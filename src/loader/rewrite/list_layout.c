/* list_layout - finds the bytes that belong to an item of a YAML list, with its comment */
#include <string.h>

#include "loader/rewrite/rewrite_p.h"

#include "base/text.h"

static size_t end_of_line(const char *text, size_t at)
{
	return at + strcspn(text + at, "\r\n");
}

static size_t start_of_line(const char *text, size_t at)
{
	while (at && text[at - 1] != '\n' && text[at - 1] != '\r')
		at--;
	return at;
}

static size_t start_of_next_line(const char *text, size_t at)
{
	at = end_of_line(text, at);
	at += text[at] == '\r';
	return at + (text[at] == '\n');
}

/* Skips white space and comments. */
static size_t next_token(const char *text, size_t at)
{
	at += strspn(text + at, " \t\r\n");
	return text[at] == '#' ? next_token(text, end_of_line(text, at)) : at;
}

static void erase(byte_ranges *ret, size_t start, size_t end)
{
	vec_push(ret, (struct byte_range){start, end});
}

/* ---- [a, b, c] ---- */

/* Returns whether the lines of an item have nothing else than its comma and a comment. */
static bool has_own_line(const char *text, const struct text_node *item)
{
	const size_t line = start_of_line(text, item->start);
	const char after = text[item->end + strspn(text + item->end, " \t,")];
	const size_t next = next_token(text, item->end);

	if (text[next] == ',' && next > end_of_line(text, item->end))
		return false;
	return line + strspn(text + line, " \t") == item->start && strchr("#\r\n", after);
}

static bool has_item_per_line(const char *text, const struct text_node *list)
{
	for (const struct text_node *item = list->first; item; item = item->next)
		if (!has_own_line(text, item))
			return false;
	return true;
}

static bool has_comma(const char *text, const struct text_node *item)
{
	return text[next_token(text, item->end)] == ',';
}

/* Erases the item and the comma between it and a neighbor. The gap between them is given. */
static void erase_flow_item(const char *text, const struct text_node *item, struct byte_range gap,
                            byte_ranges *ret)
{
	size_t comma = next_token(text, gap.start);

	erase(ret, item->start, item->end);
	if (memchr(text + gap.start, '#', gap.end - gap.start))
		erase(ret, comma, comma + 1);
	else
		erase(ret, gap.start, gap.end);
}

/* ---- lists with an item on each line ---- */

/* A comment beside an item is about it, so it goes, too. One on its own line stays. */
static void erase_lines(const char *text, size_t start, const struct text_node *item,
                        byte_ranges *ret)
{
	for (size_t line = start_of_line(text, start); line < item->end;
	     line = start_of_next_line(text, line))
		if (text[line + strspn(text + line, " \t")] != '#')
			erase(ret, line, start_of_next_line(text, line));
}

void find_bytes_of_item(const struct source *s, const struct text_node *list,
                        const struct text_node *before, const struct text_node *item,
                        bool ends_list, byte_ranges *ret)
{
	if (!list->flow)
		erase_lines(s->text, before ? next_token(s->text, before->end) : list->content, item, ret);
	else if (has_item_per_line(s->text, list))
		erase_lines(s->text, item->start, item, ret);
	else if (ends_list)
		erase_flow_item(s->text, item, (struct byte_range){before->end, item->start}, ret);
	else
		erase_flow_item(s->text, item, (struct byte_range){item->end, item->next->start}, ret);
}

size_t find_end_of_item(const struct source *s, const struct text_node *list,
                        const struct text_node *item)
{
	return list->flow ? item->end : end_of_line(s->text, item->end);
}

/* Returns the number of code points before `at` on its line. */
static size_t column_of(const struct source *s, size_t at)
{
	size_t line = at;

	while (line && s->text[line - 1] != '\n' && s->text[line - 1] != '\r')
		line--;
	return utf8_count(s->text + line, at - line) - (!line && source_has_mark(s));
}

static size_t skip_blanks(const char *text, size_t at)
{
	return at + strspn(text + at, " \t");
}

void find_bytes_of_key(const struct source *s, const struct text_node *mapping,
                       const struct text_node *key, text_changes *ret)
{
	size_t start = key->start, end = skip_blanks(s->text, key->next->end);

	if (mapping->flow && s->text[end] == ',')
		end = skip_blanks(s->text, end + 1);
	if (key == mapping->first && strchr("\r\n", s->text[end])) {
		end += strspn(s->text + end, " \t\r\n"); /* the next key takes its place */
	} else if (strchr("\r\n}", s->text[end])) {
		while (strchr(" \t", s->text[start - 1]))
			start--;
		if (s->text[end] == '}')
			start -= s->text[start - 1] == ',';
		else if (s->text[end] && strchr("\r\n", s->text[start - 1]))
			end += strncmp(s->text + end, "\r\n", 2) ? 1 : 2;
	}
	vec_push(ret, (struct text_change){start, end, ""});
}

const char *line_end_of(const struct source *source)
{
	const char *end = source->text + strcspn(source->text, "\r\n");

	if (*end != '\r')
		return "\n";
	return end[1] == '\n' ? "\r\n" : "\r";
}

void sb_add_separator(struct strbuf *sb, const struct source *s, bool flow, size_t first,
                      const char *dash)
{
	if (flow) {
		sb_add(sb, ", ");
		return;
	}
	sb_add(sb, line_end_of(s));
	sb_repeat(sb, " ", column_of(s, first));
	sb_add(sb, dash);
}

void sb_add_item_separator(struct strbuf *sb, const struct source *s, const struct text_node *list)
{
	if (!list->flow || !has_item_per_line(s->text, list)) {
		sb_add_separator(sb, s, list->flow, list->content, "- ");
		return;
	}
	sb_addc(sb, ',');
	sb_add_separator(sb, s, false, list->first->start, "");
}

/* The list keeps its habit of a comma after the last item. */
static void end_lines_in_brackets(const char *text, const struct text_node *list,
                                  const struct text_node *last, const char *added,
                                  text_changes *ret)
{
	const bool ends_with_comma = has_comma(text, list->last);
	const size_t comma = next_token(text, last->end), end = end_of_line(text, last->end);

	if (!*added) {
		if (has_comma(text, last) && !ends_with_comma)
			vec_push(ret, (struct text_change){last->end, comma + 1, ""});
		return;
	}
	if (!has_comma(text, last))
		vec_push(ret, (struct text_change){last->end, last->end, ","});
	vec_push(ret, (struct text_change){end, end, added + strlen(",")});
	if (ends_with_comma)
		vec_push(ret, (struct text_change){end, end, ","});
}

void end_list(const struct source *s, const struct text_node *list, const struct text_node *last,
              const char *added, text_changes *ret)
{
	const size_t end = find_end_of_item(s, list, last);

	if (list->flow && has_item_per_line(s->text, list))
		end_lines_in_brackets(s->text, list, last, added, ret);
	else if (*added)
		vec_push(ret, (struct text_change){end, end, added});
}
