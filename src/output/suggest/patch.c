/* patch - writes a changed file, or all changes as a unified diff */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/path.h"
#include "base/text.h"
#include "output/suggest/patch.h"

#define CONTEXT 3 /* unchanged lines around changes */

void patch_print_yaml(FILE *out, const struct source *source, const struct rewritten *r)
{
	if (r->files.len && !r->files.at[0].file)
		fwrite(sb_text(&r->files.at[0].text), 1, r->files.at[0].text.len, out);
	else
		fwrite(source->text, 1, source->len, out);
}

/* ---- lines ---- */

/* Whole lines that are replaced. */
struct changed_lines {
	size_t start, end;     /* byte offsets in the old text */
	uint64_t first;        /* line number, from 1 */
	uint64_t nold, nnew;
	char *text;            /* new lines, in the arena */
	size_t len;
};
typedef VEC(struct changed_lines) change_list;

static size_t line_start(const struct source *s, size_t at)
{
	const char *before = text_find_last_byte(s->text, '\n', at);

	return before ? (size_t)(before - s->text) + 1 : 0;
}

static size_t line_end(const struct source *s, size_t at)
{
	const char *end = memchr(s->text + at, '\n', s->len - at);

	return end ? (size_t)(end - s->text) + 1 : s->len;
}

static uint64_t count_lines(const char *text, size_t len)
{
	uint64_t n = len && text[len - 1] != '\n';

	for (const char *end = text + len; (text = memchr(text, '\n', (size_t)(end - text))); text++)
		n++;
	return n;
}

/* Removes lines at the beginning and the end that don't change. */
static void trim_equal_lines(struct changed_lines *c, const char *old)
{
	const char *text = c->text;
	size_t same = 0, whole = 0, most = c->end - c->start < c->len ? c->end - c->start : c->len;

	for (; same < most && old[c->start + same] == text[same]; same++)
		if (text[same] == '\n')
			whole = same + 1;
	c->start += whole;
	c->text += whole;
	c->len -= whole;
	most -= whole;
	for (same = whole = 0; same < most && old[c->end - 1 - same] == c->text[c->len - 1 - same];)
		if (c->text[c->len - 1 - same++] == '\n')
			whole = same - 1; /* bytes after this newline */
	c->end -= whole;
	c->len -= whole;
}

/* Combines changes in the same line or in adjacent lines. */
static change_list find_changed_lines(const struct source *s, const struct rewritten_file *f,
                                      struct arena *arena)
{
	change_list all = {0};
	size_t counted = 0;
	uint64_t line = 1;

	for (size_t i = 0; i < f->changes.len;) {
		const struct text_change *c = &f->changes.at[i];
		struct changed_lines lines = {.start = line_start(s, c->start)};
		struct strbuf text = {0};
		size_t at = lines.start;

		do {
			sb_addn(&text, s->text + at, c->start - at);
			sb_add(&text, c->text);
			at = c->end;
			lines.end = line_end(s, at);
			c++;
		} while (++i < f->changes.len && line_start(s, c->start) <= lines.end);
		sb_addn(&text, s->text + at, lines.end - at);
		lines.len = text.len;
		lines.text = sb_to_arena(&text, arena);
		trim_equal_lines(&lines, s->text);
		line += count_lines(s->text + counted, lines.start - counted);
		counted = lines.start;
		lines.first = line;
		lines.nold = count_lines(s->text + lines.start, lines.end - lines.start);
		lines.nnew = count_lines(lines.text, lines.len);
		vec_push(&all, lines);
	}
	return all;
}

/* ---- hunks ---- */

static void print_lines(FILE *out, char sign, const char *text, size_t len)
{
	while (len) {
		const char *end = memchr(text, '\n', len);
		size_t n = end ? (size_t)(end - text) + 1 : len;

		fputc(sign, out);
		fwrite(text, 1, n, out);
		if (!end)
			fputs("\n\\ No newline at end of file\n", out);
		text += n;
		len -= n;
	}
}

/* Prints `n` changes in a common hunk. `shift`: number of lines that earlier hunks added. */
static void print_hunk(FILE *out, const struct source *s, const struct changed_lines *c, size_t n,
                       int64_t shift)
{
	size_t start = c[0].start, end = c[n - 1].end, at;
	uint64_t first = c[0].first;
	int64_t more = 0;

	for (int i = 0; i < CONTEXT && start; i++, first--)
		start = line_start(s, start - 1);
	for (int i = 0; i < CONTEXT && end < s->len; i++)
		end = line_end(s, end);
	for (size_t i = 0; i < n; i++)
		more += (int64_t)c[i].nnew - (int64_t)c[i].nold;
	uint64_t lines = count_lines(s->text + start, end - start);
	fprintf(out, "@@ -%" PRIu64 ",%" PRIu64 " +%" PRIu64 ",%" PRIu64 " @@\n", first, lines,
	        first + (uint64_t)shift, lines + (uint64_t)more);
	at = start;
	for (size_t i = 0; i < n; i++) {
		print_lines(out, ' ', s->text + at, c[i].start - at);
		print_lines(out, '-', s->text + c[i].start, c[i].end - c[i].start);
		print_lines(out, '+', c[i].text, c[i].len);
		at = c[i].end;
	}
	print_lines(out, ' ', s->text + at, end - at);
}

void patch_print_file_hunks(FILE *out, const struct source *s, const struct rewritten_file *f)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) change_list all = find_changed_lines(s, f, &arena);
	const struct changed_lines *c = all.at;
	int64_t shift = 0;

	for (size_t i = 0, end; i < all.len; i = end) {
		for (end = i + 1; end < all.len; end++)
			if (c[end].first - (c[end - 1].first + c[end - 1].nold) > 2 * CONTEXT)
				break;
		print_hunk(out, s, &c[i], end - i, shift);
		for (size_t k = i; k < end; k++)
			shift += (int64_t)c[k].nnew - (int64_t)c[k].nold;
	}
}

/* ---- file names ---- */

/* Returns the path without links, which git refuses, or the complete path of a new file. */
static const char *find_patched_path(struct arena *a, const char *name, const char *here)
{
	CLEANUP(free_pointer) char *real = path_real(name);
	CLEANUP(free_pointer) char *joined = NULL;

	if (!real)
		joined = path_simplified(*name == '/' ? name : arena_printf(a, "%s/%s", here, name));
	return arena_strdup(a, real ? real : joined);
}

/* Returns the directory that the patch is for: `here` if it contains all files. */
static char *find_patch_folder(const char *const *paths, size_t n, const char *here)
{
	bool inside = true;

	for (size_t i = 0; i < n; i++)
		inside &= path_relative_to(paths[i], here) != NULL;
	char *folder = xstrdup(inside ? here : paths[0]);
	for (size_t i = 0; i < n; i++)
		while (!path_relative_to(paths[i], folder)) {
			char *slash = strrchr(folder, '/');

			slash[slash == folder] = '\0';
		}
	return folder;
}

static bool needs_quotes(char c)
{
	return (unsigned char)c < ' ' || c == '"' || c == '\\' || c == 0x7f;
}

/* Prints a file name with the quoting of git. A tab ends names that contain spaces. */
static void print_name(FILE *out, const char *sign, const char *side, const char *name)
{
	CLEANUP(sb_release) struct strbuf quoted = {0};
	bool any = false;

	for (const char *at = name; *at; at++) {
		any |= needs_quotes(*at);
		sb_addf(&quoted, !needs_quotes(*at) ? "%c" : "\\%03o", *at);
	}
	fprintf(out, any ? "%s \"%s%s\"\n" : strchr(name, ' ') ? "%s %s%s\t\n" : "%s %s%s\n", sign,
	        side, sb_text(&quoted));
}

char *patch_print_moves(FILE *out, const struct source *source, const struct rewritten *r)
{
	CLEANUP(arena_release) struct arena names = {0};
	CLEANUP(free_pointer) char *real = path_real(".");
	const char *here = real ? real : "/";
	const char **paths = arena_alloc(&names, (r->files.len + 1) * sizeof(*paths));

	for (size_t i = 0; i < r->files.len; i++)
		paths[i] = find_patched_path(&names, source_file(source, r->files.at[i].file)->name, here);
	CLEANUP(free_pointer) char *folder = find_patch_folder(paths, r->files.len, here);
	for (size_t i = 0; i < r->files.len; i++) {
		const char *name = path_relative_to(paths[i], folder);

		print_name(out, "---", "a/", name);
		print_name(out, "+++", "b/", name);
		patch_print_file_hunks(out, source_file(source, r->files.at[i].file), &r->files.at[i]);
	}
	return strcmp(folder, here) ? xstrdup(folder) : NULL;
}
