/*
 * cast - recordings in asciicast v2, the format of asciinema: lines of JSON, each with its time.
 * Only rows that changed are written.
 */
#include "ui/widget/screen_recording_p.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "output/json.h"

/* ---- rows with escape sequences ---- */

static void add_escape_codes(struct strbuf *sb, struct text_attrs p)
{
	static const struct { unsigned attr; const char *code; } codes[] = {
		{ATTR_BOLD, ";1"}, {ATTR_DIM, ";2"}, {ATTR_UNDERLINE, ";4"}, {ATTR_REVERSE, ";7"},
	};

	sb_add(sb, "\033[0");
	for (size_t i = 0; i < sizeof(codes) / sizeof(*codes); i++)
		sb_add(sb, p.attrs & codes[i].attr ? codes[i].code : "");
	if (p.color >= 0)
		sb_addf(sb, ";38;5;%d", p.color);
	if (p.paper >= 0)
		sb_addf(sb, ";48;5;%d", p.paper);
	sb_addc(sb, 'm');
}

static void add_utf8(struct strbuf *sb, int32_t cp)
{
	char bytes[4];

	sb_addn(sb, bytes, utf8_put(cp, bytes));
}

static bool is_cell_blank(const struct screen_recording *r, const struct cell *c)
{
	struct text_attrs p = screen_recording_paint(r, c);

	return c->cp == ' ' && !p.attrs && p.paper < 0;
}

static char *row_text(const struct screen_recording *r, const struct grid *g, int y)
{
	int end = g->w;
	struct text_attrs paint = {-1, -1, 0};
	struct strbuf sb = {0};

	while (end && is_cell_blank(r, grid_at(g, end - 1, y)))
		end--;
	sb_addf(&sb, "\033[%d;1H\033[0m", y + 1);
	for (int x = 0; x < end; x++) {
		const struct cell *c = grid_at(g, x, y);

		if (!c->cp)
			continue;
		if (!same_paint(paint, screen_recording_paint(r, c)))
			add_escape_codes(&sb, screen_recording_paint(r, c));
		paint = screen_recording_paint(r, c);
		add_utf8(&sb, c->cp);
		for (int i = 0; i < CELL_MARKS && c->marks[i]; i++)
			add_utf8(&sb, c->marks[i]);
	}
	sb_add(&sb, end < g->w ? "\033[0m\033[K" : "");
	return sb.text;
}

/* ---- events ---- */

void cast_add_event(struct strbuf *sb, uint32_t ms, const char *kind, const char *data)
{
	struct json j = json_to(NULL);

	json_add(&j, "[%g, %s, %s]", ms / 1000.0, kind, data);
	sb_addf(sb, "%s\n", sb_text(&j.text));
	sb_release(&j.text);
}

void screen_recording_add_changes(struct screen_recording *r, const struct grid *g,
                                  struct strbuf *out)
{
	if (!r->shown.len)
		sb_add(out, "\033[?25l\033[2J");
	while (r->shown.len < (size_t)g->h)
		vec_push(&r->shown, NULL);
	for (int y = 0; y < g->h; y++) {
		char *row = row_text(r, g, y), **was = &r->shown.at[y];

		if (!*was || strcmp(row, *was) != 0)
			sb_add(out, row);
		free(*was);
		*was = row;
	}
}

/* ---- the whole recording ---- */

static void add_theme_color(struct json *j, const char *key, uint32_t rgb)
{
	char text[8];

	snprintf(text, sizeof(text), "#%06x", rgb & 0xffffff);
	json_text(j, key, text);
}

/* The format requires a palette, but the recordings use none of its colors. */
static const char palette[] = "#000000:#cd0000:#00cd00:#cdcd00:#1e90ff:#cd00cd:#00cdcd:#e5e5e5";

void cast_add_header(struct strbuf *sb, const struct screen_recording *r)
{
	const char *title = r->title ? r->title : "faultline";
	CLEANUP(sb_release) struct strbuf clean = {0};
	struct json j = json_to(NULL);

	sb_add_clean(&clean, title, strlen(title));
	json_add(&j, "{version: 2, width: %d, height: %d, duration: %g, title: %s, theme: {", r->w,
	         r->h, r->ms / 1000.0, sb_text(&clean));
	add_theme_color(&j, "fg", shade_foreground(r->theme));
	add_theme_color(&j, "bg", shade_background(r->theme));
	json_text(&j, "palette", palette);
	json_close(&j);
	json_close(&j);
	sb_addf(sb, "%s\n", sb_text(&j.text));
	sb_release(&j.text);
}
