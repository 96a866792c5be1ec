/* save_picture - saves the explorer's screen as an image and a text */
#include "explorer/save_picture_p.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/path.h"
#include "base/text.h"
#include "explorer/explorer_model_p.h"
#include "io/output_file.h"
#include "ui/widget/screen_recording.h"

enum { MAX_TITLE = 60, /* bytes of the title in a file name */ TRIES = 1000 };

/* Adds a title in lowercase. Everything except letters and digits becomes a single '-'. */
static void add_file_title(struct strbuf *sb, const char *title)
{
	int32_t cp;

	for (size_t len = strlen(title), n; len && sb->len < MAX_TITLE; title += n, len -= n) {
		n = utf8_next(title, len, &cp);
		if (cp >= 'A' && cp <= 'Z')
			sb_addc(sb, (char)(cp - 'A' + 'a'));
		else if ((cp >= 'a' && cp <= 'z') || (cp >= '0' && cp <= '9') ||
		         (cp > 0xbf && !cp_is_hostile(cp) && cp_cells(cp) > 0))
			sb_addn(sb, title, n);
		else if (sb->len && sb->text[sb->len - 1] != '-')
			sb_addc(sb, '-');
	}
	if (sb->len && sb->text[sb->len - 1] == '-')
		sb->text[--sb->len] = '\0';
	if (!sb->len)
		sb_add(sb, "screen");
}

/* Saves an image and a text in the current directory, under the first name that is free. */
static void write_both(const char *title, const struct strbuf *picture, const struct strbuf *text,
                       struct strbuf *message)
{
	CLEANUP(sb_release) struct strbuf name = {0}, svg = {0}, txt = {0};

	add_file_title(&name, title);
	errno = EEXIST;
	for (int i = 1; i <= TRIES && errno == EEXIST; i++) {
		char number[16] = "";

		if (i > 1)
			snprintf(number, sizeof(number), "-%d", i);
		sb_clear(&svg);
		sb_clear(&txt);
		sb_addf(&svg, "faultline-%s%s.svg", sb_text(&name), number);
		sb_addf(&txt, "faultline-%s%s.txt", sb_text(&name), number);
		if (!output_file_write_new(sb_text(&svg), picture))
			continue;
		if (output_file_write_new(sb_text(&txt), text)) {
			sb_addf(message, "Wrote %s and %s", sb_text(&svg), sb_text(&txt));
			return;
		}
		int error = errno;
		unlink(sb_text(&svg));
		errno = error;
	}
	sb_addf(message, "No picture written to the current directory: %s", strerror(errno));
}

void explorer_save_picture(const struct explorer_session *s)
{
	struct ui *ui = s->current->ui;
	const struct model *m = s->current->subject.model;
	CLEANUP(sb_release) struct strbuf said = {0}, text = {0}, picture = {0};
	struct screen_recording film = {
		.format = RECORDING_SVG, .theme = s->theme, .depth = DEPTH_256,
		.title = *m->title ? m->title : path_file_name(s->current->subject.source.name),
	};
	CLEANUP(grid_release) struct grid grid;

	grid_init(&grid, s->ascii);
	ui_view(ui, &grid);
	grid_print(&text, &grid, GRID_TEXT);
	sb_addc(&text, '\n');
	if (ui_differs_from_files(ui))
		sb_add_edit_lines(&text, ui);
	else
		sb_add_state_command(&text, ui);
	sb_addc(&text, '\n');
	screen_recording_add(&film, &grid, 0, NULL);
	screen_recording_end(&film, &picture);
	write_both(film.title, &picture, &text, &said);
	show_clean_notice(ui, sb_text(&said));
}
