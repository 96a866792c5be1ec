/*
 * Draws every view in windows that are far too small, down to 1x1. With the invariants asserted,
 * grid_at() aborts at the first cell outside the grid, so this needs no sanitizer.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "engine/invariants.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "ui/core/core_p.h"
#include "ui/ui_p.h"

/* Below UI_MIN_W and UI_MIN_H, only the presentation is drawn. */
static const int widths[] = {1, 2, 3, 4, 6, 9, 14, 22, UI_MIN_W - 1, UI_MIN_W, 59, 80};
static const int heights[] = {1, 2, 3, 4, 5, 7, UI_MIN_H - 1, UI_MIN_H};

static const char wide_names[] =
	"faultline: 1\nlevels: [region, zone, host]\n"
	"topology: {東京: {東京一: [一号機, a2], 東京二: [b1]}, europe-west-1: {c: [c1]}}\n"
	"services:\n"
	"  注文データベース: {system: etcd, replicas: [一号機, a2, c1], survive: [zone]}\n"
	"  spread: {system: stateless, replicas: [東京, c1]}\n";

static void assert_is_drawn(const struct grid *g, int w, int h, const char *keys)
{
	const char *wrong = grid_check(g);

	if (wrong || g->w != w || g->h != h)
		fail_msg("after '%s' at %dx%d: %s", keys, w, h, wrong ? wrong : "the size differs");
}

static void draw_at_all_sizes(struct fixture *f, const char *keys)
{
	ARRAY_EACH(w, widths, COUNT_OF(widths))
		ARRAY_EACH(h, heights, COUNT_OF(heights)) {
			ui_render(f->ui, *w, *h, &f->grid);
			assert_is_drawn(&f->grid, *w, *h, keys);
			if (f->ui->open != VIEW_STAGE)
				continue;
			ui_draw_presentation(f->ui, *w, *h, &f->grid);
			assert_is_drawn(&f->grid, *w, *h, keys);
		}
}

/* Returns 1 << enum view_id for the view that the keys lead to. */
static unsigned try_keys(const char *text, const char *keys, bool ascii)
{
	struct fixture f = open_text(text, 80, 24, ascii);

	press(&f, keys);
	const enum view_id front = ui_front_id(f.ui);
	const unsigned seen = 1u << (front == VIEW_DOMAINS ? f.ui->domains : front);

	draw_at_all_sizes(&f, keys);
	release(&f);
	return seen;
}

static void every_view__stays_inside_the_window(void **state)
{
	static const char *const all_keys[] = {
		"",   "K",  "X",  "7",   "7K<Down>", "7X",       "7M", "m",
		"K2", "K3", "K4", "K4=", "?",        "6",        "w",  "d",
		"KW", "S",  "P",  "KP",  "XP",       "7<Down>P", "/a", ":kill nothing<Enter>"};
	const unsigned others = 1u << VIEW_DOMAINS | 1u << VIEW_SAVE | 1u << VIEW_LESSON |
	                        1u << VIEW_SQL | 1u << VIEW_SESSIONS;
	unsigned seen = 0;

	(void)state;
	ARRAY_EACH(keys, all_keys, COUNT_OF(all_keys))
		seen |= try_keys(example, *keys, true) | try_keys(wide_names, *keys, false);
	seen |= try_keys(example, ":sql select 1<Enter>", true) | try_keys(example, "o", true);
	assert_int_equal(seen | others, (1u << VIEWS) - 1);
}

static void lessons__stay_inside_the_window(void **state)
{
	static const char *const paths[] = {"topologies/lessons/7-backup.yaml",
	                                    "topologies/lessons/0-quorum.yaml"};

	(void)state;
	ARRAY_EACH(path, paths, COUNT_OF(paths)) {
		CLEANUP(source_release) struct source source;
		const char *why;

		assert_true(source_read(&source, *path, &why));
		assert_int_equal(try_keys(source.text, "t", false), 1u << VIEW_LESSON);
		assert_int_equal(try_keys(source.text, "t<Space><Space><Space>", true), 1u << VIEW_LESSON);
		assert_int_equal(try_keys(source.text, "tP", false), 1u << VIEW_STAGE);
		assert_int_equal(try_keys(source.text, "tP<Space><Space><Space>", true), 1u << VIEW_STAGE);
	}
}

static void a_stray_read__is_noticed(void **state)
{
	CLEANUP(grid_release) struct grid g;
	int status;

	(void)state;
	grid_init(&g, false);
	grid_reset(&g, 2, 2);
	assert_true(grid_is_blank(&g, -1, 5, 9));
	const pid_t child = fork();

	if (!child) {
		signal(SIGABRT, SIG_DFL);
		close(STDERR_FILENO);
		_exit(grid_at(&g, 2, 0)->cp == 0);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stray_read__is_noticed),
		cmocka_unit_test(every_view__stays_inside_the_window),
		cmocka_unit_test(lessons__stay_inside_the_window),
	};

	engine_assert_invariants();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
