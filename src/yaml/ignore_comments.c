/* ignore_comments - finds the comments that suppress findings */
#include "yaml/ignore_comments.h"

#include <string.h>

#include "base/mem.h"
#include "base/text.h"
#include "yaml/blanks.h"
#include "yaml/comments.h"
#include "yaml/source.h"

/* ---- finding comments ---- */

/* Advances *at past `word` if it is there. */
static bool skip_word(const char **at, const char *end, const char *word)
{
	size_t len = strlen(word);

	if ((size_t)(end - *at) < len || memcmp(*at, word, len))
		return false;
	*at += len;
	return true;
}

/* Returns the text after "faultline:ignore", which can have blanks before "ignore", or NULL. */
static const char *skip_marker(const char *at, const char *end)
{
	if (!skip_word(&at, end, "faultline:"))
		return NULL;
	at += yaml_count_blanks(at, (size_t)(end - at));
	return skip_word(&at, end, "ignore") ? at : NULL;
}

const char *ignore_comments_find_marker(const char *text, size_t len)
{
	static const char name[] = "faultline:";
	const char *end = text + len;

	while ((text = memmem(text, (size_t)(end - text), name, strlen(name))) &&
	       !skip_marker(text, end))
		text++;
	return text;
}

/*
 * Returns the text after "# faultline:ignore" or "# faultline:ignore-file". Returns NULL if `at`
 * doesn't start an ignore comment.
 */
static const char *after_marker(const char *at, const char *end, bool *ret_whole_file)
{
	at++;
	at += yaml_count_blanks(at, (size_t)(end - at));
	at = skip_marker(at, end);
	if (!at)
		return NULL;
	*ret_whole_file = skip_word(&at, end, "-file");
	if (at < end && !strchr(" \t:\r\n", *at))
		return NULL;
	return at + (at < end && *at == ':');
}

/* ---- parsing comments ---- */

static char *trimmed(struct arena *a, const char *from, const char *to)
{
	from += yaml_count_blanks(from, (size_t)(to - from));
	while (to > from && yaml_is_blank(to[-1]))
		to--;
	return arena_strndup(a, from, (size_t)(to - from));
}

/* Finds the "--" before the reason. It must start a word. */
static const char *find_dashes(const char *from, const char *end)
{
	for (const char *at = from; (at = memmem(at, (size_t)(end - at), "--", 2)); at++)
		if (at == from || yaml_is_blank(at[-1]))
			return at;
	return end;
}

static bool is_comment_line(const struct source *source, size_t line)
{
	size_t len;
	const char *text = source_line(source, (uint32_t)line + 1, &len);
	size_t at = yaml_count_blanks(text, len);

	return at < len && text[at] == '#';
}

/*
 * Returns the line that a comment applies to. That is its own line, or the next line with content
 * if the comment is alone on its line.
 */
static size_t affected_line(const struct source *source, const struct found_comment *c,
                            const struct ignore_comment *after)
{
	size_t line = c->line, before = (size_t)(c->at - c->text);

	if (yaml_count_blanks(c->text, before) < before)
		return line;
	do
		line++;
	while ((!after || line + 1 < after->pos.line) && is_comment_line(source, line));
	return after && line + 1 == after->pos.line ? after->line - 1 : line;
}

/* `after` is the next ignore comment or NULL. It avoids visiting lines of comments twice. */
static struct ignore_comment parse_comment(const struct source *source,
                                           const struct found_comment *c,
                                           const struct ignore_comment *after, struct arena *arena)
{
	bool whole_file;
	const char *text = after_marker(c->at, c->end, &whole_file),
	           *dashes = find_dashes(text, c->end);

	return (struct ignore_comment){
		.pos = {(uint32_t)c->line + 1,
		        (uint32_t)utf8_count(c->text, (size_t)(c->at - c->text)) + 1,
	            pos_width(utf8_count(c->at, (size_t)(c->end - c->at))), source->file},
		.whole_file = whole_file,
		.line = (uint32_t)affected_line(source, c, after) + 1,
		.codes = trimmed(arena, text, dashes),
		.reason = dashes < c->end ? trimmed(arena, dashes + 2, c->end) : "",
	};
}

void ignore_comments_find(const struct source *source, struct arena *arena,
                          ignore_comment_list *ret)
{
	for (size_t f = 0; f < source_nfiles(source); f++) {
		const struct source *file = source_file(source, f);
		CLEANUP(vec_release) found_comments found = {0};
		size_t before = ret->len;

		if (!ignore_comments_find_marker(file->text, file->len))
			continue;
		comments_find(file, "faultline:", &found);
		VEC_KEEP(c, &found, after_marker(c->at, c->end, &(bool){false}));
		vec_reserve(ret, before + found.len);
		ret->len = before + found.len;
		for (size_t i = found.len; i--;)
			ret->at[before + i] = parse_comment(
				file, &found.at[i], i + 1 < found.len ? &ret->at[before + i + 1] : NULL, arena);
	}
}
