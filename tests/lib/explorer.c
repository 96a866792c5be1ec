#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "analysis/latency/latency.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/keys.h"
#include "model/names.h"
#include "ui/core/core_p.h"

static struct fixture open_as(struct model *m, struct ui_options options)
{
	struct fixture f = {.m = m};

	options.name = "test.yaml";
	f.e = engine_new(f.m);
	f.s = state_new(f.e);
	f.ui = ui_new(f.s, &options);
	grid_init(&f.grid, options.ascii);
	ui_render(f.ui, options.w, options.h, &f.grid);
	return f;
}

struct fixture open_text(const char *text, int w, int h, bool ascii)
{
	return open_as(given_model(text), (struct ui_options){.ascii = ascii, .w = w, .h = h});
}

struct fixture open_model(struct model *m, int w, int h, bool ascii)
{
	return open_as(m, (struct ui_options){.ascii = ascii, .w = w, .h = h});
}

struct fixture open_grid(const char *text, int w, int h, bool ascii)
{
	return open_as(given_model(text), (struct ui_options){
		.ascii = ascii, .replicas = true, .w = w, .h = h});
}

const char example[] =
	"faultline: 1\n"
	"title: Test\n"
	"levels: [region, az, node]\n"
	"topology:\n"
	"  eu:\n"
	"    eu-1: [a, b]\n"
	"    eu-2: [c]\n"
	"  us:\n"
	"    us-1: [d, e]\n"
	"shared:\n"
	"  feed: {kind: power, members: [a, d]}\n"
	"services:\n"
	"  kv:\n"
	"    groups:\n"
	"      g1: [a, c, d]\n"
	"      g2: [a, b, e]\n"
	"      g3: [b, c, e]\n"
	"  solo:\n"
	"    groups: {only: [a]}\n";

const char fenceless[] =
	"faultline: 1\n"
	"levels: [site, node]\n"
	"topology:\n"
	"  east: [e1, o1]\n"
	"  west: [w1, o2]\n"
	"  cloud: [o3, app]\n"
	"services:\n"
	"  orch: {replicas: [o1, o2, o3]}\n"
	"  db:\n"
	"    write: 1\n"
	"    read: 1\n"
	"    fencing: none\n"
	"    lag: 1s\n"
	"    detect: 10s\n"
	"    promote: 20s\n"
	"    reroute: 5s\n"
	"    failover: auto\n"
	"    replicas: [e1, {at: w1, role: standby}]\n"
	"  front: {needs: {db: read-only}, replicas: [app]}\n"
	"  web: {needs: {front: down}, replicas: [app]}\n";

struct fixture open_example(void)
{
	struct fixture f = open_text(example, 80, 24, true);

	press(&f, "g");
	return f;
}

void release(struct fixture *f)
{
	ui_free(f->ui);
	state_free(f->s);
	engine_free(f->e);
	model_free(f->m);
	grid_release(&f->grid);
	sb_release(&f->text);
}

const char *press(struct fixture *f, const char *keys)
{
	assert_true(ui_type(f->ui, keys));
	ui_render(f->ui, f->grid.w, f->grid.h, &f->grid);
	sb_clear(&f->text);
	grid_print(&f->text, &f->grid, GRID_TEXT);
	return sb_text(&f->text);
}

const char *screen(struct fixture *f)
{
	return press(f, "");
}

/* A gap of two or more spaces matches any such gap, so the widths of columns don't matter. */
static bool begins_with_cells(const char *screen, const char *text)
{
	while (*text) {
		if (!strncmp(text, "  ", 2) && !strncmp(screen, "  ", 2)) {
			text += strspn(text, " ");
			screen += strspn(screen, " ");
		} else if (*text++ != *screen++) {
			return false;
		}
	}
	return true;
}

static bool has_cells(const char *screen, const char *text)
{
	while (!begins_with_cells(screen, text))
		if (!*screen++)
			return false;
	return true;
}

void expect_text(const char *screen, const char *text, bool is_shown, const char *file, int line)
{
	if (has_cells(screen, text) == is_shown)
		return;
	/* cmocka truncates long messages */
	fprintf(stderr, "%s\n'%s' is %s the screen\n", screen, text, is_shown ? "not on" : "on");
	_fail(file, line);
}

char *row(struct fixture *f, const char *with)
{
	static char out[512];
	size_t n = 0;

	for (int y = 0; y < f->grid.h; y++) {
		struct strbuf text = {0};
		bool wanted;

		sb_add_row(&text, &f->grid, y);
		wanted = with ? strstr(sb_text(&text), with) != NULL : y > 1 && sb_text(&text)[0] == '>';
		for (const char *c = sb_text(&text); wanted && *c && n + 1 < sizeof(out); c++)
			if (*c != ' ' || (n && out[n - 1] != ' '))
				out[n++] = *c;
		sb_release(&text);
		if (wanted)
			break;
	}
	out[n] = '\0';
	return out;
}

const char *selected_name(const struct fixture *f)
{
	return ui_place(f->ui) == NO_PLACE ? "" : place_name(f->ui->m, ui_place(f->ui));
}

enum ui_effect click_in(struct fixture *f, const char *beside, const char *text, bool twice)
{
	enum ui_effect effect;

	screen(f);
	for (int y = 0; y < f->grid.h; y++) {
		struct strbuf row = {0};
		const char *at;
		int x;

		sb_add_row(&row, &f->grid, y);
		at = !beside || strstr(sb_text(&row), beside) ? strstr(sb_text(&row), text) : NULL;
		x = at ? (int)(at - row.text) : 0;
		sb_release(&row);
		if (!at)
			continue;
		effect = ui_update(f->ui, &(struct event){.kind = EVENT_CLICK, .x = x, .y = y, .twice = twice});
		screen(f);
		return effect;
	}
	fail_msg("'%s' is not there to be clicked:\n%s", text, screen(f));
	return UI_GO_ON;
}

enum ui_effect click(struct fixture *f, const char *text)
{
	return click_in(f, NULL, text, false);
}

duration write_time_of(struct rtts *rtts, const struct state *s, uint32_t shard)
{
	struct shard_latency latency;

	latency_compute(state_engine(s), rtts, shard, state_transition(s, shard), &latency);
	return latency.of[REQUEST_WRITE].time;
}
