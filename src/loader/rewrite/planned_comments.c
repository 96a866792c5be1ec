/* planned_comments - writes comment lines above the entries of a text */
#include "loader/rewrite/rewrite_p.h"

#include <string.h>

#include "base/sort.h"

static int by_line(const void *pa, const void *pb)
{
	const struct line_comment *a = pa, *b = pb;

	return order_by(ORDER(a->above.file, b->above.file), ORDER(a->above.line, b->above.line));
}

struct line_cursor {
	const char *text;
	uint32_t line;
	size_t start;
	size_t insert_at; /* before a "# faultline: ignore", which is about the line after it */
};

static void go_to_line(struct line_cursor *c, uint32_t line)
{
	for (; c->line < line && c->text[c->start]; c->line++) {
		const char *words = c->text + c->start + strspn(c->text + c->start, " \t");
		const bool is_directive = *words == '#' && !strncmp(words + strspn(words, "# "),
		                                                    "faultline", strlen("faultline"));

		c->start += strcspn(c->text + c->start, "\r\n");
		c->start += !strncmp(c->text + c->start, "\r\n", 2) ? 2 : c->text[c->start] != '\0';
		if (!is_directive)
			c->insert_at = c->start;
	}
}

static void comment_file(const struct source *file, const line_comments *all, struct rewritten *ret)
{
	const size_t first = source_has_mark(file) ? strlen("\xef\xbb\xbf") : 0;
	struct line_cursor c = {file->text, 1, first, first};
	CLEANUP(vec_release) text_changes changes = {0};

	VEC_EACH(comment, all) {
		if (comment->above.file != file->file)
			continue;
		go_to_line(&c, comment->above.line);
		const int indent = (int)strspn(c.text + c.start, " ");
		const char *line = arena_printf(&ret->arena, "%*s# %s%s", indent, "", comment->text,
		                                line_end_of(file));

		vec_push(&changes, (struct text_change){c.insert_at, c.insert_at, line});
	}
	if (changes.len)
		add_text_changes(ret, file, &changes);
}

static bool is_named_like_json(const struct source *file)
{
	const char *dot = strrchr(file->name, '.');

	return dot && !strcmp(dot, ".json");
}

void rewrite_with_comments(const struct source *source, line_comments *comments,
                           struct rewritten *ret)
{
	*ret = (struct rewritten){0};
	vec_sort(comments, by_line);
	for (size_t i = 0; i < source_nfiles(source); i++)
		if (!is_named_like_json(source_file(source, i)))
			comment_file(source_file(source, i), comments, ret);
}
