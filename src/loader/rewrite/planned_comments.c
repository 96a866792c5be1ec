/* planned_comments - writes the steps of a plan as comments above their services */
#include "loader/rewrite/rewrite_p.h"

#include "base/ascii.h"
#include "base/text.h"
#include "loader/plan_marks.h"
#include "model/service.h"

enum { COMMENT_COLUMNS = 80, FEWEST_TEXT_COLUMNS = 30 };

/* Returns how many bytes of a text go on a line. It prefers the end of a clause to any blank. */
static size_t find_line_end(const char *text, int columns)
{
	const size_t fit = text_fit(text, MAX(columns, FEWEST_TEXT_COLUMNS));
	size_t blank = 0, clause = 0;

	if (!text[fit])
		return fit;
	for (size_t i = 1; i <= fit; i++) {
		if (text[i] != ' ' || (i >= strlen("(step") &&
		                       !strncmp(text + i - strlen("(step"), "(step", strlen("(step"))))
			continue;
		blank = i;
		if (strchr(",;:", text[i - 1]) && i > fit / 2)
			clause = i;
	}
	if (clause)
		return clause;
	return blank ? blank : strcspn(text, " ");
}

static void add_wrapped_comment(struct strbuf *sb, const struct source *file, int indent,
                                const char *start, const char *text)
{
	while (*text) {
		const size_t len = find_line_end(text, COMMENT_COLUMNS - indent - (int)strlen(start));

		sb_addf(sb, "%*s%s%.*s%s", indent, "", start, (int)len, text, line_end_of(file));
		text += len + strspn(text + len, " ");
		start = "#     ";
	}
}

/* Returns the insertion of a line of the plan above another line. */
static struct text_change comment_above(const struct source *file, uint32_t line,
                                        const struct planned_line *planned, uint32_t step,
                                        struct arena *arena)
{
	size_t len;
	const char *below = source_line(file, line, &len);
	const size_t at = MAX((size_t)(below - file->text),
	                      source_has_mark(file) ? strlen("\xef\xbb\xbf") : 0);
	const int indent = (int)strspn(file->text + at, " ");
	struct strbuf text = {0};

	if (planned->label)
		add_wrapped_comment(&text, file, indent, arena_printf(arena, "#   %s: ", planned->label),
		                    planned->text);
	else
		add_wrapped_comment(&text, file, indent, "# " PLAN_MARK " ",
		                    arena_printf(arena, "%s (step %u)", planned->text, step));
	return (struct text_change){at, at, sb_to_arena(&text, arena)};
}

static bool is_named_like_json(const struct source *file)
{
	const char *dot = strrchr(file->name, '.');

	return dot && !ascii_casecmp(dot, ".json");
}

bool rewrite_can_mark_service(const struct source *source, const struct model *m, uint32_t service)
{
	return !is_named_like_json(source_file(source, m->services[service].pos.file));
}

/* `last_step` is the number of the step before these. */
static bool mark_file(const struct source *file, const struct model *m, const planned_lines *lines,
                      uint32_t last_step, struct rewritten *r)
{
	CLEANUP(vec_release) text_changes changes = {0};

	VEC_EACH(line, lines) {
		const struct src_pos pos = m->services[line->service].pos;

		last_step = line->number ? line->number : last_step + !line->label;
		if (pos.file == file->file)
			vec_push(&changes, comment_above(file, pos.line, line, last_step, &r->arena));
	}
	return add_text_changes(r, file, &changes);
}

static uint32_t count_marks_in_result(const struct source *source, const struct model *m,
                                      const struct rewritten *r)
{
	CLEANUP(source_release) struct source marked = {0};

	rewritten_source(r, source, source->name, &marked);
	return plan_marks_find(&marked, m).n;
}

const char *rewritten_mark_plan(struct rewritten *r, const struct source *source,
                                const struct model *m, const planned_lines *lines)
{
	static const char no_room[] =
		"the file has no place for a '# planned:' comment; give each service its own line";

	if (!lines->len)
		return NULL;
	const struct plan_marks before = plan_marks_find(source, m);
	uint32_t expected = before.n;

	VEC_EACH(changed, &r->files)
		if (is_named_like_json(source_file(source, changed->file)))
			return "JSON can't have '# planned:' comments; convert the file to YAML";
	for (size_t i = 0; i < source_nfiles(source); i++)
		if (!mark_file(source_file(source, i), m, lines, before.last_number, r))
			return no_room;
	VEC_EACH(line, lines)
		expected += !line->label;
	return count_marks_in_result(source, m, r) == expected ? NULL : no_room;
}
