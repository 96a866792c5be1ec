/* cluster_parts - the steps of a command that reads a cluster part by part, or page by page */
#include "live/cluster_parts.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "import/next_page.h"
#include "io/input_file.h"

#define HOLE "{}"
#define MAX_PARTS 1000u /* each takes a process */

/*
 * The server chooses the names, and --via can pass them to a shell. Parts with other names aren't
 * read, and the import reports that they are missing.
 */
static bool is_plain_name(const char *name)
{
	for (const char *c = name; *c; c++)
		if (!ascii_is_alnum(*c) && !strchr("/_.:@+-", *c))
			return false;
	return *name && *name != '-';
}

/* Messages have spaces, so the first plain line is the heading. */
static void read_names(struct part_steps *s, const char *path)
{
	FILE *list = fopen(path, "r");
	bool has_heading = false;
	char line[512];

	if (!list)
		return;
	while (s->names.len < MAX_PARTS && fgets(line, sizeof(line), list)) {
		line[strcspn(line, "\r\n")] = '\0';
		if (!is_plain_name(line))
			continue;
		if (has_heading || strcmp(line, "name") != 0)
			vec_push(&s->names, arena_strdup(&s->arena, line));
		has_heading = true;
	}
	fclose(list);
}

static const char *const *words_for_part(struct part_steps *s, const char *const *form,
                                         const char *part)
{
	const char *hole = NULL;
	size_t n = 0, with_hole = 0;

	for (; form[n]; n++) {
		for (const char *at = form[n]; (at = strstr(at, HOLE)); at++) {
			hole = at;
			with_hole = n;
		}
	}
	const char **words = arena_copy(&s->arena, form, (n + 1) * sizeof(*form));

	if (hole)
		words[with_hole] = arena_printf(&s->arena, "%.*s%s%s", (int)(hole - form[with_hole]),
		                                form[with_hole], part, hole + strlen(HOLE));
	return words;
}

const char *const *part_steps_words(struct part_steps *s, const struct polled_variant *v)
{
	if (s->stage == PARTS_PAGING)
		return words_for_part(s, v->page, arena_printf(&s->arena, "%" PRIu64, s->offset));
	if (!v->parts || s->stage == PARTS_UNKNOWN)
		return v->words;
	if (s->stage == PARTS_LISTING)
		return v->parts->list;
	return words_for_part(s, v->parts->read, s->names.at[s->next]);
}

/* Returns whether a page follows the last one of the output. The import sees if it is missing. */
static bool find_next_page(struct part_steps *s, const char *path)
{
	CLEANUP(source_release) struct source output = {0};
	const char *why;

	if (++s->npages == MAX_PARTS || !input_file_read(&output, path, &why) ||
	    output.len < s->page_start)
		return false;
	uint64_t rows = export_rows_before_next_page(output.text + s->page_start,
	                                             output.len - s->page_start);

	s->stage = PARTS_PAGING;
	s->offset += rows;
	s->page_start = output.len;
	return rows > 0;
}

bool part_steps_advance(struct part_steps *s, const struct polled_variant *v, bool worked,
                        const char *path)
{
	if (v->page)
		return worked && find_next_page(s, path);
	if (!v->parts || s->stage == PARTS_UNKNOWN)
		return false;
	if (s->stage == PARTS_READING) {
		s->next++;
		return worked && s->next < s->names.len;
	}
	if (worked)
		read_names(s, path);
	s->stage = s->names.len ? PARTS_READING : PARTS_UNKNOWN;
	return true;
}

void part_steps_release(struct part_steps *s)
{
	vec_free(&s->names);
	arena_release(&s->arena);
	*s = (struct part_steps){0};
}
