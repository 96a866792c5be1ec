/* ui_names - shortens the names of a list so that they fit and stay distinguishable. */
#include "ui/widget/widget_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "ui/widget/theme.h"

static bool is_too_long(const struct row_name *name)
{
	return text_cells(name->text) > name->cells;
}

/* Returns how many bytes to skip so that the rest takes at most `cells` cells. */
static size_t tail_start(const char *text, int cells)
{
	int over = text_cells(text) - cells;
	size_t from = over > 0 ? text_fit(text, over) : 0;

	if (text_cells(text + from) > cells) /* in the middle of a wide character */
		from += text_fit(text + from, 2);
	return from;
}

/*
 * Returns the first `head` cells of a name, an ellipsis, and as much of the end as fits. The caller
 * frees it.
 */
static char *shorten(const struct row_name *name, int head, const char *dots)
{
	int room = name->cells - text_cells(dots);
	struct strbuf sb = {0};

	if (room < 1)
		return xstrndup(name->text, text_fit(name->text, name->cells));
	head = head < room ? head : room;
	sb_addn(&sb, name->text, text_fit(name->text, head));
	sb_add(&sb, dots);
	sb_add(&sb, name->text + tail_start(name->text, room - head));
	return sb.text;
}

/* ---- keeping names distinguishable ---- */

/* Returns a previous row with another name that is shown as the same text, or `i`. */
static size_t find_duplicate(const struct row_name *names, char *const *shown, size_t i)
{
	for (size_t other = 0; other < i; other++)
		if (!strcmp(shown[other], shown[i]) && strcmp(names[other].text, names[i].text) != 0)
			return other;
	return i;
}

static bool are_distinct(const struct row_name *names, char *const *shown, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (find_duplicate(names, shown, i) != i)
			return false;
	return true;
}

/* Returns the part of a name from the first difference to another name on. The caller frees it. */
static char *shorten_to_difference(const struct row_name *name, const char *other, const char *dots)
{
	int room = name->cells - 2 * text_cells(dots);
	struct strbuf sb = {0};
	size_t from = 0;

	while (name->text[from] && name->text[from] == other[from])
		from++;
	while (from > 0 && ((unsigned char)name->text[from] & 0xc0) == 0x80)
		from--;
	if (room < 1 || !name->text[from])
		return shorten(name, name->cells, dots);
	sb_add(&sb, dots);
	sb_addn(&sb, name->text + from, text_fit(name->text + from, room));
	sb_add(&sb, dots);
	return sb.text;
}

/* ---- shortening ---- */

/*
 * Returns the length in bytes of the common prefix of all names that are too long, or 0 if there
 * are fewer than two.
 */
static size_t common_prefix(const struct row_name *names, size_t n)
{
	const char *first = NULL;
	size_t shared = 0, some = 0;

	for (size_t i = 0; i < n; i++) {
		size_t at = 0;

		if (!is_too_long(&names[i]))
			continue;
		first = first ? first : names[i].text;
		while (first[at] && first[at] == names[i].text[at])
			at++;
		shared = some++ && shared < at ? shared : at;
	}
	return some > 1 ? shared : 0;
}

/* Returns whether the names fit if only their common prefix is left out. */
static bool is_prefix_enough(const struct row_name *names, size_t n, size_t shared, int dots)
{
	for (size_t i = 0; i < n; i++)
		if (is_too_long(&names[i]) && tail_start(names[i].text, names[i].cells - dots) > shared)
			return false;
	return true;
}

static void shorten_all(const struct row_name *names, char **shown, size_t n, int percent,
                        const char *dots)
{
	for (size_t i = 0; i < n; i++) {
		free(shown[i]);
		shown[i] = is_too_long(&names[i])
		                   ? shorten(&names[i], names[i].cells * percent / 100, dots)
		                   : xstrdup(names[i].text);
	}
}

static void fit_names(struct row_name *names, size_t n, bool ascii, int usual_head)
{
	/* percent of the width kept from the start of a name */
	const int heads[] = {usual_head, 45, 30, 60, 0, 15, 75, 100, 45};
	const char *dots = glyph(ascii, GLYPH_PENDING);
	CLEANUP(free_pointer) char **shown = xcalloc(n + 1, sizeof(*shown));

	if (is_prefix_enough(names, n, common_prefix(names, n), text_cells(dots)))
		shorten_all(names, shown, n, 0, dots);
	else
		for (size_t i = 0; i < COUNT_OF(heads); i++) {
			shorten_all(names, shown, n, heads[i], dots);
			if (are_distinct(names, shown, n))
				break;
		}
	for (size_t i = 0; i < n; i++) {
		size_t other = find_duplicate(names, shown, i);

		if (other == i || !is_too_long(&names[i]))
			continue;
		free(shown[i]);
		shown[i] = shorten_to_difference(&names[i], names[other].text, dots);
	}
	for (size_t i = 0; i < n; i++) {
		free(names[i].text);
		names[i].text = shown[i];
	}
}

void names_fit(struct row_name *names, size_t n, bool ascii)
{
	fit_names(names, n, ascii, 45);
}

void names_fit_by_start(struct row_name *names, size_t n, bool ascii)
{
	fit_names(names, n, ascii, 75);
}

void names_free(struct row_name *names, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(names[i].text);
	free(names);
}

char *name_fit(const char *name, int cells, bool ascii)
{
	struct strbuf clean = {0};
	struct row_name one = {.cells = cells};

	sb_add_clean(&clean, name, strlen(name));
	one.text = clean.text ? clean.text : xstrdup("");
	names_fit(&one, 1, ascii);
	return one.text;
}

void names_put(struct grid *g, int x, int y, int cells, enum text_style style, const char *name)
{
	CLEANUP(free_pointer) char *fitted = name_fit(name, cells, g->ascii);

	grid_put(g, x, y, cells, style, fitted);
}
