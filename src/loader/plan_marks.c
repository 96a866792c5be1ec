/* plan_marks - recognizes the marks of a saved plan, also in the forms of 0.10.0 */
#include "loader/plan_marks.h"

#include <fnmatch.h>

#include "model/names.h"
#include "yaml/comments.h"

enum { MAX_MARK_LINES = 40 };

static const char *after_blanks(const char *text)
{
	return text + strspn(text, " \t");
}

/* Returns the text after "# planned:", or NULL for another comment. */
static const char *text_of_mark(const char *comment)
{
	const char *words = comment + strspn(comment, "# \t");

	return strncmp(words, PLAN_MARK, strlen(PLAN_MARK)) ? NULL :
	                                                      after_blanks(words + strlen(PLAN_MARK));
}

/* Adds the text of a mark, with the indented comment lines that continue it. */
static void add_unwrapped_mark(struct strbuf *sb, const char *text)
{
	for (int line = 0; line < MAX_MARK_LINES; line++) {
		const size_t len = strcspn(text, "\r\n");

		sb_addn(sb, text, len);
		text += len + strspn(text + len, "\r\n \t");
		if (strncmp(text, "#    ", strlen("#    ")) != 0)
			return;
		sb_addc(sb, ' ');
		text = after_blanks(text + 1);
	}
}

static bool names_a_place(const struct model *m, const char *text)
{
	place_id found;

	for (size_t len; (len = strcspn(text, " ,")); text += len + strspn(text + len, " ,"))
		if (place_resolve(m, text, len, &found, NULL, 0, NULL) != RESOLVE_UNKNOWN)
			return true;
	return false;
}

/* Returns the N of "(step N)", or 0. */
static uint32_t number_of_step(const char *text)
{
	const char *at = strstr(text, "(step ");

	return at ? (uint16_t)strtoul(at + strlen("(step "), NULL, 10) : 0;
}

static bool is_step_of_plan(const struct model *m, const char *text)
{
	static const char *const of_settings[] = {"set '*: *", "remove '*' from *",
	                                          "add the service '*"};
	static const char *const of_members[] = {"move * from * to *",
	                                         "add a* of * on *",
	                                         "add a* of * in *",
	                                         "remove the * of * ?n *",
	                                         "swap * and * in *, so that *",
	                                         "replace the * of * on * with a *"};

	ARRAY_EACH(form, of_settings, COUNT_OF(of_settings))
		if (fnmatch(*form, text, 0) == 0)
			return true;
	ARRAY_EACH(form, of_members, COUNT_OF(of_members))
		if (fnmatch(*form, text, 0) == 0)
			return number_of_step(text) || names_a_place(m, text);
	return false;
}

struct plan_marks plan_marks_find(const struct source *source, const struct model *m)
{
	struct plan_marks marks = {0};
	uint32_t lowest = UINT32_MAX;

	for (uint16_t file = 0; file < source_nfiles(source); file++) {
		CLEANUP(vec_release) found_comments found = {0};

		comments_find(source_file(source, file), PLAN_MARK, &found);
		VEC_KEEP(c, &found, text_of_mark(c->at));
		VEC_EACH(c, &found) {
			CLEANUP(sb_release) struct strbuf text = {0};

			add_unwrapped_mark(&text, text_of_mark(c->at));
			if (!is_step_of_plan(m, sb_text(&text)))
				continue;
			const uint32_t number = number_of_step(sb_text(&text));

			if (number < lowest)
				marks.next = (struct src_pos){(uint32_t)c->line + 1, 1, .file = file};
			lowest = MIN(lowest, number);
			marks.last_number = MAX(marks.last_number, number);
			marks.n++;
		}
	}
	return marks;
}
