/* projector - opens a second terminal, which shows the presentation to the audience. */
#include "term/term_p.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "ui/widget/screen_recording.h"

struct projector {
	int fd;        /* -1 after the terminal was closed */
	/*
	 * frames in which the notice must still be shown; one isn't enough, because a key may remove it
	 * unseen
	 */
	int notices_left;
	struct screen_recording recording;
	struct grid grid;
};

static bool get_terminal_size(int fd, struct winsize *ret)
{
	return ioctl(fd, TIOCGWINSZ, ret) == 0 && ret->ws_col && ret->ws_row;
}

struct projector *projector_open(const char *path, const struct projector_look *look,
                                 const char **ret_why)
{
	int fd = open(path, O_WRONLY | O_NOCTTY | O_CLOEXEC | O_NONBLOCK);
	struct projector *p;
	struct winsize ws;

	if (fd < 0 || !get_terminal_size(fd, &ws)) {
		*ret_why = fd < 0 ? strerror(errno) : "it is no terminal";
		if (fd >= 0)
			close(fd);
		return NULL;
	}
	p = xcalloc(1, sizeof(*p));
	p->fd = fd;
	p->recording = (struct screen_recording){.format = RECORDING_CAST,
	                                         .theme = look->theme,
	                                         .depth = look->mono ? DEPTH_MONO : DEPTH_256};
	grid_init(&p->grid, look->ascii);
	return p;
}

/* Ignores errors: if the second terminal is stopped or closed, the lesson continues. */
static void send_all(int fd, const char *text, size_t len)
{
	while (len) {
		ssize_t n = write(fd, text, len);

		if (n < 0 && errno != EINTR)
			return;
		text += n > 0 ? n : 0;
		len -= n > 0 ? (size_t)n : 0;
	}
}

static void reset_recording(struct projector *p)
{
	CLEANUP(sb_release) struct strbuf nothing = {0};

	screen_recording_end(&p->recording, &nothing);
}

bool projector_show(struct projector *p, struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf changes = {0};
	struct winsize ws;

	if (p->fd >= 0 && !get_terminal_size(p->fd, &ws)) {
		close(p->fd);
		p->fd = -1;
		p->notices_left = 2;
	}
	if (p->fd < 0) {
		if (!p->notices_left)
			return true;
		p->notices_left--;
		ui_notice(ui, "the class's screen is gone");
		return false;
	}
	if (ws.ws_col != p->grid.w || ws.ws_row != p->grid.h)
		reset_recording(p);
	ui_draw_presentation(ui, ws.ws_col, ws.ws_row, &p->grid);
	screen_recording_add_changes(&p->recording, &p->grid, &changes);
	send_all(p->fd, sb_text(&changes), changes.len);
	return true;
}

void projector_close(struct projector *p)
{
	static const char end[] = "\033[0m\033[2J\033[H\033[?25h";

	if (!p)
		return;
	if (p->fd >= 0) {
		send_all(p->fd, end, sizeof(end) - 1);
		close(p->fd);
	}
	reset_recording(p);
	grid_release(&p->grid);
	free(p);
}
