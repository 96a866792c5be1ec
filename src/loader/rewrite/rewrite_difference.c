/*
 * rewrite_difference - compares two rewritten texts of the same source
 *
 * Both are lists of changes to that source, so they can only differ where one of them has a change.
 */
#include <string.h>

#include "loader/rewrite/rewrite.h"

/* The changes of one text that aren't compared yet. */
struct change_reader { const struct text_change *at, *end; };

static struct change_reader read_changes(const struct rewritten *r, uint16_t file)
{
	VEC_EACH(f, &r->files)
		if (f->file == file)
			return (struct change_reader){f->changes.at, f->changes.at + f->changes.len};
	return (struct change_reader){NULL, NULL};
}

static size_t next_start(const struct change_reader *c)
{
	return c->at == c->end ? SIZE_MAX : c->at->start;
}

/* Returns the end of the changes of both texts that touch each other, beginning at `end`. */
static size_t find_end_of_changes(struct change_reader a, struct change_reader b, size_t end)
{
	while (next_start(&a) <= end || next_start(&b) <= end) {
		const struct text_change *change = next_start(&a) <= end ? a.at++ : b.at++;

		if (change->end > end)
			end = change->end;
	}
	return end;
}

/* Adds a part of the source with the changes in it, and skips these. */
static void add_changed_part(struct strbuf *sb, const char *text, size_t start, size_t end,
                             struct change_reader *c)
{
	for (; next_start(c) <= end; c->at++) {
		sb_addn(sb, text + start, c->at->start - start);
		sb_add(sb, c->at->text);
		start = c->at->end;
	}
	sb_addn(sb, text + start, end - start);
}

static void compare_file(const struct source *s, struct change_reader before,
                         struct change_reader after, struct rewritten *ret)
{
	struct rewritten_file file = {.file = s->file};
	size_t done = 0, done_before = 0; /* bytes of the source, and of the text before */

	while (before.at != before.end || after.at != after.end) {
		size_t start = next_start(next_start(&before) < next_start(&after) ? &before : &after);
		size_t end = find_end_of_changes(before, after, start);
		CLEANUP(sb_release) struct strbuf old = {0}, new = {0};

		add_changed_part(&old, s->text, start, end, &before);
		add_changed_part(&new, s->text, start, end, &after);
		sb_addn(&file.text, s->text + done, start - done);
		sb_add(&file.text, sb_text(&new));
		done_before += start - done;
		if (strcmp(sb_text(&old), sb_text(&new)) != 0)
			vec_push(&file.changes, (struct text_change){done_before, done_before + old.len,
			                                             sb_to_arena(&new, &ret->arena)});
		done_before += old.len;
		done = end;
	}
	if (!file.changes.len) {
		sb_release(&file.text);
		return;
	}
	sb_addn(&file.text, s->text + done, s->len - done);
	vec_push(&ret->files, file);
}

void rewritten_difference(const struct source *source, const struct rewritten *before,
                          const struct rewritten *after, struct rewritten *ret)
{
	*ret = (struct rewritten){0};
	for (uint16_t file = 0; file < source_nfiles(source); file++)
		compare_file(source_file(source, file), read_changes(before, file),
		             read_changes(after, file), ret);
}
