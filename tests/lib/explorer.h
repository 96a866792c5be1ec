/* explorer - runs the explorer without a terminal: it takes keys and returns the screen as text */
#ifndef TESTS_EXPLORER_H
#define TESTS_EXPLORER_H

#include "engine/state.h"
#include "ui/ui.h"

struct fixture {
	struct model *m;
	struct engine *e;
	struct state *s;
	struct ui *ui;
	struct grid grid;
	struct strbuf text;
};

struct rtts;

struct fixture open_text(const char *text, int w, int h, bool ascii);
/* Opens the model like a file: with the map if there is room. The fixture owns the model. */
struct fixture open_model(struct model *m, int w, int h, bool ascii);
/* Opens the text on the grid of replicas. */
struct fixture open_grid(const char *text, int w, int h, bool ascii);
/* `example` is the text of open_example(). `fenceless` has a service without fencing. */
extern const char example[], fenceless[];
/*
 * Opens `example` in 80x24 and ASCII. It has five nodes in three zones, a shared feed and four
 * shards. Its first region is selected.
 */
struct fixture open_example(void);
void release(struct fixture *f);
/* Presses the keys and returns the screen, which is valid until the next call. */
const char *press(struct fixture *f, const char *keys);
const char *screen(struct fixture *f);
void expect_text(const char *screen, const char *text, bool is_shown, const char *file, int line);
#define assert_shows(screen, text) expect_text(screen, text, true, __FILE__, __LINE__)
#define assert_hides(screen, text) expect_text(screen, text, false, __FILE__, __LINE__)
/*
 * Returns the first row that contains `with`, or the selected row for NULL. Runs of spaces become
 * one: ">kv/g1 running no a". Valid until the next call.
 */
char *row(struct fixture *f, const char *with);

/* Returns the name of the selected domain, or "". */
const char *selected_name(const struct fixture *f);

/* Clicks on the first cell of a text. If `beside` isn't NULL, the row must contain it. */
enum ui_effect click_in(struct fixture *f, const char *beside, const char *text, bool twice);
enum ui_effect click(struct fixture *f, const char *text);

/* Returns the current write latency of a shard, as computed by the analysis. */
duration write_time_of(struct rtts *rtts, const struct state *s, uint32_t shard);

#endif
