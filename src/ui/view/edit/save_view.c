/* save_view - shows what saving the edits would write, and asks whether to do it. */
#include "ui/view/view_p.h"

#include <string.h>

#include "base/text.h"

#define MAX_LINES 10000 /* of a patch; nobody reads more here */

struct saving {
	struct list list;
	struct lines lines;
	struct save_offer offer;
	int wrapped_w; /* width that `lines` are for; 0: not written yet */
};
#define SAVING(of) VIEW_STATE(of, struct saving, VIEW_SAVE)

static void release_offer(struct ui *ui)
{
	struct save_offer *o = &SAVING(ui)->offer;

	free_all(o->title.text, o->text.text, o->question.text, o->note.text);
	*o = (struct save_offer){.is_patch = false};
}

static void offer_list_of_edits(const struct ui *ui, struct save_offer *ret)
{
	sb_add(&ret->title, "Your edits");
	sb_add_edit_lines(&ret->text, ui);
	sb_add(&ret->note, "This page can't change the file. Make these edits in it, or send them to "
	                   "its author.");
	sb_add(&ret->question, "Copy the list?");
}

static bool open_saving(struct ui *ui)
{
	struct saving *s = SAVING(ui);
	const struct ui_editor *editor = &ui->edits.editor;

	if (!ui->edits.unsaved) {
		ui_say(ui, ui->edits.made.made ? "All edits are saved." : "There are no edits to save.");
		return false;
	}
	release_offer(ui);
	if (editor->offer)
		editor->offer(editor->with, ui, &s->offer);
	else
		offer_list_of_edits(ui, &s->offer);
	if (s->offer.question.len)
		edits_ask(ui, sb_text(&s->offer.question), UI_SAVE);
	s->list = (struct list){0};
	s->wrapped_w = 0;
	return true;
}

/* ---- the lines ---- */

static enum text_style style_of_patch_line(const char *line)
{
	if (!strncmp(line, "--- ", 4) || !strncmp(line, "+++ ", 4) || *line == '@')
		return STYLE_FAINT;
	if (*line == '+')
		return STYLE_OK;
	return *line == '-' ? STYLE_STOPS : STYLE_PLAIN;
}

static bool is_in_word(char c)
{
	return !strchr(" ,[]{}", c);
}

typedef VEC(const char *) text_lines;
struct changed_words {
	size_t from, to;
};

/* Finds the whole words in which a line of a patch differs from its other version. */
static struct changed_words find_changed_words(const char *line, const char *other)
{
	struct changed_words r = {1, strlen(line)};
	size_t other_end = strlen(other);

	while (line[r.from] && line[r.from] == other[r.from])
		r.from++;
	while (r.to > r.from && other_end > r.from && line[r.to - 1] == other[other_end - 1]) {
		r.to--;
		other_end--;
	}
	while (r.from > 1 && is_in_word(line[r.from]) && is_in_word(line[r.from - 1]))
		r.from--;
	while (r.to > r.from && is_in_word(line[r.to - 1]) && is_in_word(line[r.to]))
		r.to++;
	return r;
}

/* Returns the old version of a new line, if as many lines were removed before it; or NULL. */
static const char *find_old_line(const text_lines *lines, size_t at)
{
	size_t first = at, removed = 0;

	while (first && *lines->at[first - 1] == '+')
		first--;
	while (removed < first && style_of_patch_line(lines->at[first - removed - 1]) == STYLE_STOPS)
		removed++;
	return *lines->at[at] == '+' && at - first < removed ? lines->at[at - removed] : NULL;
}

static void write_patch_line(struct lines *ls, const text_lines *lines, size_t at)
{
	const char *line = lines->at[at], *old = find_old_line(lines, at);
	const struct changed_words r = old ? find_changed_words(line, old) :
	                                     (struct changed_words){0, 0};

	lines_addf(ls, style_of_patch_line(line), "%.*s", (int)r.from, line);
	lines_addf(ls, STYLE_BADGE_OK, "%.*s", (int)(r.to - r.from), line + r.from);
	lines_add(ls, style_of_patch_line(line), line + r.to);
}

/* Lists the first lines of a text, sanitized. Returns whether these are all. */
static bool split_lines(const char *text, struct arena *arena, text_lines *ret)
{
	while (*text && ret->len < MAX_LINES) {
		const size_t len = strcspn(text, "\n");

		vec_push(ret, TEXT(arena, sb_add_clean, text, len - (len && text[len - 1] == '\r')));
		text += len + (text[len] == '\n');
	}
	return !*text;
}

/* The rest of a long line must not look like a line of the file. */
static void wrap_with_indent(struct lines *ls, int width)
{
	enum { INDENT = 8 };
	const size_t first = ls->all.len;

	lines_wrap_last(ls, width - INDENT);
	for (size_t i = first; i < ls->all.len; i++)
		if (ls->all.at[i].nspans)
			ls->spans.at[ls->all.at[i].first_span].column = INDENT;
}

static void write_offer(struct saving *s, int width)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) text_lines notes = {0}, lines = {0};
	const bool is_whole = split_lines(sb_text(&s->offer.text), &arena, &lines);

	lines_clear(&s->lines);
	split_lines(sb_text(&s->offer.note), &arena, &notes);
	VEC_EACH(note, &notes)
		lines_wrap(&s->lines, STYLE_NOTICE, 0, width, *note);
	if (notes.len)
		lines_begin(&s->lines, NO_PLACE);
	for (size_t i = 0; i < lines.len; i++) {
		lines_begin(&s->lines, NO_PLACE);
		if (s->offer.is_patch)
			write_patch_line(&s->lines, &lines, i);
		else
			lines_add(&s->lines, STYLE_PLAIN, lines.at[i]);
		if (text_cells(lines.at[i]) > width)
			wrap_with_indent(&s->lines, width);
	}
	if (!is_whole)
		lines_start(&s->lines, STYLE_NOTICE, "The rest is too long to show.");
	s->wrapped_w = width;
}

/* ---- the view ---- */

static void prepare_saving(struct ui *ui, struct rect r)
{
	struct saving *s = SAVING(ui);
	int width = larger(r.w - 2, UI_MIN_W / 2);

	if (s->wrapped_w != width)
		write_offer(s, width);
	list_resize(&s->list, s->lines.all.len, r.h);
}

static void draw_saving_title(const struct ui *ui, struct pen *p)
{
	const struct list *l = &SAVING(ui)->list;

	pen_putf(p, STYLE_FOCUS, " %s ", sb_text(&SAVING(ui)->offer.title));
	if (l->n > l->rows)
		pen_hint(p, "lines %zu to %zu of %zu ", l->top + 1, l->top + l->rows, l->n);
}

static void draw_saving(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	(void)focused;
	lines_put(&SAVING(ui)->lines, SAVING(ui)->list.top, g, rect_after_marker(r));
}

void sb_add_spoken_offer(struct strbuf *sb, const struct ui *ui)
{
	const struct save_offer *offer = &SAVING(ui)->offer;
	CLEANUP(free_pointer) char *title = ui_clean(sb_text(&offer->title));
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) text_lines notes = {0}, lines = {0};

	split_lines(sb_text(&offer->note), &arena, &notes);
	const bool is_whole = split_lines(sb_text(&offer->text), &arena, &lines);

	sb_addf(sb, "%s.\n", title);
	VEC_EACH(note, &notes)
		sb_addf(sb, "%s\n", *note);
	VEC_EACH(line, &lines) {
		const enum text_style style = style_of_patch_line(*line);

		if (!offer->is_patch)
			sb_addf(sb, "%s\n", *line);
		else if (style == STYLE_OK || style == STYLE_STOPS)
			sb_addf(sb, "%s line: %s\n", style == STYLE_OK ? "New" : "Old",
			        *line + 1 + strspn(*line + 1, " "));
	}
	sb_add(sb, is_whole ? "" : "The rest is too long to show.\n");
}

const struct view save_view = {
	.size = sizeof(struct saving),
	.owns = {OFFSETS_OF_LINES(struct saving, lines)},
	.release = release_offer,
	.prepare = prepare_saving,
	.title = draw_saving_title,
	.draw = draw_saving,
	.open = open_saving,
	.scrolls = true,
};
