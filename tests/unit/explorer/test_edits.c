/*
 * Tests random edits by keys. The preview must foresee the result, undo must restore the text,
 * and the saved file must give the same screen when it is opened again.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "explorer/edit_effects_p.h"
#include "explorer/effects_p.h"
#include "explorer/reload_p.h"
#include "lib/randoms.h"
#include "ui/view/edit/edit_p.h"

enum { WIDTH = 120, HEIGHT = 40 };

static const struct input_request plain_call;
static char path[] = "/tmp/faultline-edits-XXXXXX";

/* Opens the file, with the steps of `like` if that isn't NULL. */
static void open_session(struct explorer_session *s, const struct explorer_model *like)
{
	CLEANUP(sb_release) struct strbuf why = {0};

	*s = (struct explorer_session){.in = &plain_call, .current = xcalloc(1, sizeof(*s->current)),
	                               .editor = explorer_editor, .w = WIDTH, .h = HEIGHT};
	if (!explorer_reload_from(s, s->current, &(struct files){(const char *const[]){path}, 1}, NULL, &why) ||
	    (like && !explorer_begin_like(s, s->current, like, &why)))
		fail_msg("%s", sb_text(&why));
	if (like)
		ui_hand_over(s->current->ui, like->ui);
	else
		explorer_model_begin(s, s->current, 0);
	ui_finish_work(s->current->ui);
}

static void press_keys(struct explorer_session *s, const char *keys)
{
	while (*keys) {
		keys = explorer_press(s, keys);
		assert_non_null(keys);
	}
}

/* Returns the screen of a view, without what it says about the edits themselves. */
static char *screen_of(struct explorer_session *s, const char *view)
{
	CLEANUP(grid_release) struct grid g;
	struct strbuf text = {0};

	press_keys(s, view);
	struct ui *ui = s->current->ui;
	struct edits edits = ui->edits;

	ui->edits = (struct edits){.editor = edits.editor};
	grid_init(&g, false);
	ui_render(ui, WIDTH, HEIGHT, &g);
	ui->edits = edits;
	grid_fill(&g, 0, ui->layout.steps_y, WIDTH, STYLE_PLAIN, " "); /* it says "redo" or "next" */
	grid_print(&text, &g, GRID_CELLS);
	return text.text;
}

static void assert_same_screens(struct explorer_session *a, struct explorer_session *b, uint64_t seed)
{
	static const char *const views[] = {"7g", "2g", "6"};

	ARRAY_EACH(view, views, COUNT_OF(views)) {
		CLEANUP(free_pointer) char *one = screen_of(a, *view), *other = screen_of(b, *view);
		size_t same = 0;

		while (one[same] && one[same] == other[same])
			same++;
		if (one[same] == other[same])
			continue;
		while (same && one[same - 1] != '\n')
			same--;
		fail_msg("seed %llu, view %s: edited:\n%.400s\nreloaded:\n%.400s", (unsigned long long)seed, *view,
		         one + same, other + same);
	}
}

/* ---- random edits ---- */

static void press_arrows(struct explorer_session *s, struct rng *r, uint32_t n)
{
	static const char *const arrows[] = {"<Down>", "<Down>", "<Right>", "<Right>", "<Left>", "<Up>"};

	while (n--)
		press_keys(s, arrows[rng_below(r, COUNT_OF(arrows))]);
}

struct edit_counts { uint32_t made, met, missed; };

/* Returns how many shards miss requirements, and whether a finding is about this one. */
static uint32_t count_missing(const struct ui *ui, uint32_t shard, bool *ret_has_shard)
{
	uint32_t n = 0;

	*ret_has_shard = requirements_missed_by_shard(ui, shard);
	VEC_EACH(m, &ui->requirements.all)
		n += m->nshards ? m->nshards : 1;
	return n;
}

static void drop_and_compare(struct explorer_session *s, struct edit_counts *counts, uint64_t seed)
{
	const struct ui *ui = s->current->ui;
	const struct replica_edit edit = ui->pending_move.edit;
	const struct edit_preview *preview = preview_of_edit(ui, &edit);
	size_t made = ui_edits(ui)->made;
	bool is_missed;

	if (!ui->pending_move.options.len || edit.from == edit.to) {
		press_keys(s, "<Esc>");
		return;
	}
	assert_non_null(preview);
	const enum edit_verdict verdict = preview->verdict;

	if (verdict == EDIT_UNKNOWN && !strstr(preview->reason, "the file doesn't say"))
		fail_msg("seed %llu: no preview: %s", (unsigned long long)seed, preview->reason);
	if (verdict == EDIT_IMPOSSIBLE && !strstr(preview->reason, "no other can accept writes") &&
	    !strstr(preview->reason, "not valid afterwards") && !strstr(preview->reason, "another role"))
		fail_msg("seed %llu: %s", (unsigned long long)seed, preview->reason);
	press_keys(s, "<Enter>");
	ui = s->current->ui;
	assert_int_equal(ui_edits(ui)->made, made + (verdict != EDIT_IMPOSSIBLE));
	uint32_t missing = count_missing(ui, edit.shard, &is_missed);

	if (verdict == EDIT_MISSES || verdict == EDIT_FALLS_SHORT ?
	        !missing :
	        verdict != EDIT_IMPOSSIBLE && is_missed)
		fail_msg("seed %llu: the preview was wrong:\n%s", (unsigned long long)seed, s->current->subject.source.text);
	counts->made += verdict != EDIT_IMPOSSIBLE;
	counts->met += verdict == EDIT_MEETS;
	counts->missed += verdict == EDIT_MISSES;
}

static void act_at_random(struct explorer_session *s, struct rng *r, struct edit_counts *counts, uint64_t seed)
{
	static const char *const keys[] = {"M", "M", "M", "+", "+", "<Del>", "K", "u", "]", "Ey"};
	const char *key = keys[rng_below(r, COUNT_OF(keys))];

	press_arrows(s, r, 1 + rng_below(r, 4));
	if (strcmp(key, "Ey") != 0 || ui_count_unsaved_edits(s->current->ui))
		press_keys(s, key);
	if (!move_is_pending(s->current->ui))
		return;
	press_arrows(s, r, rng_below(r, 3));
	drop_and_compare(s, counts, seed);
}

static void write_start(struct rng *r)
{
	static const char *const examples[] = {
		"shop", "raft-three-azs", "dynamodb-global-tables", "github-2018", "active-passive",
	};
	CLEANUP(source_release) struct source example = {0};
	CLEANUP(sb_release) struct strbuf text = {0};
	FILE *out = fopen(path, "w");
	const char *why;
	struct plan plan;

	if (rng_percent(r, 60)) {
		sb_addf(&text, "topologies/%s.yaml", examples[rng_below(r, COUNT_OF(examples))]);
		assert_true(source_read(&example, sb_text(&text), &why));
	} else {
		plan_make(&plan, r);
		sb_add_plan(&text, &plan, IN_ORDER);
	}
	assert_non_null(out);
	fputs(example.text ? example.text : sb_text(&text), out);
	assert_int_equal(fclose(out), 0);
}

static void random_edits__give_the_screen_of_the_saved_file(void **state)
{
	struct edit_counts counts = {0};
	uint32_t cases = random_cases(200);

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + cases; seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct explorer_session edited, reloaded;

		write_start(&r);
		open_session(&edited, NULL);
		CLEANUP(free_pointer) char *original = xstrdup(edited.current->subject.source.text);

		for (uint32_t n = 2 + rng_below(&r, 8); n--;)
			act_at_random(&edited, &r, &counts, seed);
		if (ui_count_unsaved_edits(edited.current->ui))
			press_keys(&edited, "Ey");
		assert_int_equal(ui_count_unsaved_edits(edited.current->ui), 0);
		open_session(&reloaded, edited.current);
		assert_string_equal(reloaded.current->subject.source.text, edited.current->subject.source.text);
		/* a session keeps its levels, although a lone backup now shows that a leaf is no machine */
		if (edited.current->subject.model->ndomains == reloaded.current->subject.model->ndomains)
			assert_same_screens(&edited, &reloaded, seed);
		press_keys(&edited, "7uuuuuuuuuu");
		assert_string_equal(edited.current->subject.source.text, original);
		assert_int_equal(state_position(edited.current->subject.state), 0);
		explorer_model_free(edited.current);
		explorer_model_free(reloaded.current);
	}
	assert_true(counts.made > cases / 2);
	assert_true(cases_are_overridden() || (counts.met > 20 && counts.missed > 20));
}

/* ---- known cases ---- */

static void open_file_with(struct explorer_session *s, const char *services)
{
	FILE *out = fopen(path, "w");

	assert_non_null(out);
	fprintf(out, "faultline: 1\nlevels: [az, node]\n"
	             "topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\nservices:\n%s", services);
	assert_int_equal(fclose(out), 0);
	open_session(s, NULL);
}

static void assert_spoken(struct explorer_session *s, const char *keys, const char *text)
{
	CLEANUP(sb_release) struct strbuf spoken = {0};

	press_keys(s, keys);
	sb_add_ui_headline(&spoken, s->current->ui);
	if (!strstr(sb_text(&spoken), text))
		fail_msg("after '%s', '%s' is not in:\n%s", keys, text, sb_text(&spoken));
}

/* An edit is the same whether the preview has arrived or not. */
static void keys__do_not_wait_for_the_preview(void **state)
{
	static const int32_t keys[] = {'M', K_RIGHT, K_RIGHT};
	struct explorer_session s;

	(void)state;
	open_file_with(&s, "  db: {survive: [az], replicas: [a1, a2, b1]}\n  web: {replicas: [c1]}\n");
	ARRAY_EACH(key, keys, COUNT_OF(keys))
		ui_update(s.current->ui, &(struct event){.kind = EVENT_KEY, .key = *key});
	assert_int_equal(s.current->ui->pending_move.previews.len, 0);
	press_keys(&s, "<Enter>");
	assert_non_null(strstr(s.current->subject.source.text, "[a1, c2, b1]"));
	explorer_model_free(s.current);
}

static void of_several_shards__the_misplaced_one_comes_first(void **state)
{
	struct explorer_session s;

	(void)state;
	open_file_with(&s, "  db: {survive: [az], shards: {s-(1..3): [a1, b1, c1], s-4: [a1, a2, b1]}}\n");
	assert_spoken(&s, ":move db a<Enter>", "A replica of s-4, from a2");
	assert_spoken(&s, "<Tab>", "The leader of s-4, from a1");
	assert_spoken(&s, "<Tab>", "The leader of s-1, from a1");
	assert_spoken(&s, "<Esc>gM", "A replica of s-4, from a2");
	explorer_model_free(s.current);
}

static void the_preview__counts_services_that_need_the_shard(void **state)
{
	struct explorer_session s;

	(void)state;
	open_file_with(&s, "  db: {replicas: [a1, b1, c1]}\n"
	                   "  app: {system: stateless, needs: [db], survive: [az], replicas: [a2, b2]}\n");
	assert_spoken(&s, ":move db c1 c2<Enter>", "In c, on c2: Its requirements would be met");
	assert_spoken(&s, "<Left>", "In b, on b2: A requirement would be missed");
	assert_spoken(&s, "", "would be missed: 'app'");
	explorer_model_free(s.current);
}

static void the_preview__honors_ignore_comments(void **state)
{
	struct explorer_session s;

	(void)state;
	open_file_with(&s, "  db:\n    replicas:\n      - a1\n      - b1\n"
	                   "    spread: [az] # faultline:ignore FL101 -- for now\n");
	assert_spoken(&s, ":add-replica db a2<Enter>", "In a, on a2: Its requirements would be met");
	explorer_model_free(s.current);
}

static void replicas_that_cannot_be_written__say_so_when_picked_up(void **state)
{
	struct explorer_session s;

	(void)state;
	open_file_with(&s, "  made: {shards: {generate: {count: 2, replicas: 3}}}\n"
	                   "  one: &s {replicas: [a1]}\n  two: *s\n");
	assert_spoken(&s, ":move made a<Enter>", "is placed by 'generate'");
	assert_false(move_is_pending(s.current->ui));
	assert_spoken(&s, ":move one a1<Enter>", "Not possible: one is shared by services");
	assert_spoken(&s, "<Right><Enter>", "Not changed: one is shared by services");
	assert_int_equal(ui_edits(s.current->ui)->made, 0);
	explorer_model_free(s.current);
}

static void edits_that_cancel_each_other__leave_nothing_to_save(void **state)
{
	struct explorer_session s;

	(void)state;
	open_file_with(&s, "  db: {replicas: [a1, b1]}\n");
	assert_spoken(&s, ":move db b1 c1<Enter><Enter>", "1 edit not saved");
	assert_spoken(&s, ":move db c1 c2<Enter><Enter>", "2 edits not saved");
	assert_spoken(&s, ":move db c2 b1<Enter><Enter>E", "All edits are saved");
	explorer_model_free(s.current);
}

static int create_file(void **state)
{
	(void)state;
	return close(mkstemp(path));
}

static int remove_file(void **state)
{
	(void)state;
	return unlink(path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_edits__give_the_screen_of_the_saved_file),
		cmocka_unit_test(keys__do_not_wait_for_the_preview),
		cmocka_unit_test(of_several_shards__the_misplaced_one_comes_first),
		cmocka_unit_test(the_preview__counts_services_that_need_the_shard),
		cmocka_unit_test(the_preview__honors_ignore_comments),
		cmocka_unit_test(replicas_that_cannot_be_written__say_so_when_picked_up),
		cmocka_unit_test(edits_that_cancel_each_other__leave_nothing_to_save),
	};

	return cmocka_run_group_tests(tests, create_file, remove_file);
}
