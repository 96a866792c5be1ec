/* Tests forecasts for one and two failures by comparing them with the actual kill. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/keys.h"
#include "lib/wording.h"
#include "model/names.h"
#include "ui/view/overlay_p.h"

struct harm { unsigned stop, unread, newest, lost; };

/* Returns how many shards or services would no longer serve current data. */
static uint32_t forecast_count_unreadable(const struct forecast_total *total)
{
	return total->count[IMPACT_NO_READS] + total->count[IMPACT_STALE_READS];
}

static struct harm harm_of_step(const struct fixture *f, enum verb verb, place_id p)
{
	struct state *then = state_clone(f->s);
	struct action a = {.verb = verb, .place = p, .other = NO_PLACE};
	struct harm h = {0};

	state_step(then, &(struct step){&a, 1}, NULL);
	for (uint32_t shard = 0; shard < f->m->nshards; shard++) {
		const struct outcome was = *state_outcome(f->s, shard), is = *state_outcome(then, shard);

		h.stop += availability_serves(was.writes) && !availability_serves(is.writes);
		h.unread += availability_serves(was.reads) && !availability_serves(is.reads);
		h.lost += was.loss.verdict != DATA_LOST && is.loss.verdict == DATA_LOST;
		h.newest += is.loss.verdict != DATA_LOST &&
		            (is.loss.verdict > was.loss.verdict || (is.split && !was.split));
	}
	state_free(then);
	return h;
}

static void assert_harm_is_true(struct fixture *f, const char *ref)
{
	size_t candidates;
	place_id p;
	const struct forecast_total *told;
	struct harm real;

	assert_int_equal(place_resolve(f->m, ref, strlen(ref), &p, NULL, 0, &candidates), RESOLVE_OK);
	ui_go(f->ui, p);
	screen(f);
	const struct forecast_request request = {.subject = IF_PLACE_FAILS, .place = p};

	forecasts_work(f->ui, &request, 1, &(uint32_t){UINT32_MAX});
	told = &known_forecast(f->ui, request)->total;
	real = harm_of_step(f, VERB_KILL, p);
	assert_non_null(told);
	assert_int_equal(told->count[IMPACT_NO_WRITES], real.stop);
	assert_int_equal(forecast_count_unreadable(told), real.unread);
	assert_int_equal(told->count[IMPACT_RECENT_WRITES], real.newest);
	assert_int_equal(told->count[IMPACT_NO_DATA], real.lost);
}

static void predicted_harm__is_what_the_kill_does(void **state)
{
	(void)state;
	static const char *const refs[] = {"eu", "eu-1", "a", "b", "eu-2", "us", "us-1", "d", "e", "feed"};
	struct fixture f = open_example();

	press(&f, ":kill c<Enter>");
	for (size_t i = 0; i < sizeof(refs) / sizeof(*refs); i++)
		assert_harm_is_true(&f, refs[i]);
	release(&f);
}

/* Compares the engine's forecast for a drain with the actual drain. */
static void predicted_drain__is_what_the_drain_does(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, ":kill c<Enter>");
	for (place_id p = 1; p < f.m->ndomains + f.m->nshared; p++) {
		struct harm real = harm_of_step(&f, VERB_DRAIN, p);
		struct forecast_total total;

		total = forecast_total_if_marked(f.s, p, MARK_DRAINED);
		assert_int_equal(total.count[IMPACT_NO_WRITES], real.stop);
		assert_int_equal(forecast_count_unreadable(&total), real.unread);
		assert_int_equal(total.count[IMPACT_RECENT_WRITES], real.newest);
		assert_int_equal(total.count[IMPACT_NO_DATA], real.lost);
	}
	release(&f);
}

/* Uses a failure that loses only recent writes. */
static void newest_writes__are_counted_and_told(void **state)
{
	(void)state;
	struct fixture f = open_text(
		"faultline: 1\nlevels: [region, node]\ntopology: {a: [n1], b: [n2]}\nservices:\n"
		"  db: {write: 1, read: 1, failover: auto, replicas: [n1, {at: n2, role: standby}]}\n", 80, 24, true);

	assert_int_equal(forecast_of_selection(f.ui)->total.count[IMPACT_RECENT_WRITES], 1);
	press(&f, "w");
	assert_shows(row(&f, NULL), "a (region)");
	assert_shows(screen(&f), "Just as bad alone: n1.");
	assert_shows(row(&f, NULL), "1 service loses writes");
	assert_shows(press(&f, "K"), "lost data");
	release(&f);
}

static void ranking__has_the_worst_first_and_follows_kills(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "w"), "Which single failure does the most damage?");
	assert_shows(row(&f, NULL), "eu (region) 2 services stop (4 shards), 1 " SAYS_DATA_OFFLINE);
	assert_shows(screen(&f), "7 others");
	press(&f, "K");
	assert_int_equal(state_length(f.s), 1);
	assert_shows(row(&f, NULL), "eu (region) DEAD");
	assert_shows(press(&f, "u"), "eu (region)");
	assert_shows(press(&f, "<Right>"), "< > regions");
	assert_shows(press(&f, "<Right>"), "< > AZs");
	assert_shows(press(&f, "<Right><Right>"), "< > shared domains");
	press(&f, "<Enter>");
	assert_int_equal(ui_place(f.ui), f.m->ndomains);
	release(&f);
}

/* Returns the state after killing one or two places. The caller frees it. */
static struct state *after_kills(const struct state *s, place_id a, place_id b)
{
	struct action kills[] = {{VERB_KILL, a, NO_PLACE, NO_SERVICE, NO_SHARD}, {VERB_KILL, b, NO_PLACE, NO_SERVICE, NO_SHARD}};
	struct state *then = state_clone(s);

	state_step(then, &(struct step){kills, b == NO_PLACE ? 1 : 2}, NULL);
	return then;
}

/* Counts the shards that break only if both places fail, and not after an empty step. */
static void count_both(const struct state *s, place_id a, place_id b, uint32_t ret[TARGETS])
{
	struct state *then[] = {after_kills(s, a, b), after_kills(s, a, NO_PLACE), after_kills(s, b, NO_PLACE), state_clone(s)};

	state_step(then[3], &(struct step){NULL, 0}, NULL);
	for (enum target t = 0; t < TARGETS; t++) {
		ret[t] = 0;
		for (uint32_t shard = 0; shard < engine_model(state_engine(s))->nshards; shard++) {
			bool holds[4];

			for (int i = 0; i < 4; i++)
				holds[i] = target_holds(t, state_outcome(then[i], shard));
			ret[t] += !holds[0] && holds[1] && holds[2] && holds[3];
		}
	}
	for (int i = 0; i < 4; i++)
		state_free(then[i]);
}

static void assert_pair_is_so(struct fixture *f, const struct ranked_failure *pair, enum target t)
{
	struct state *then = after_kills(f->s, pair->places[0], pair->places[1]);
	const struct forecast_total told = forecast_effects_on(&pair->total, t);
	struct step_delta turn;

	state_last_delta(then, &turn);
	turn.harm = forecast_effects_on(&turn.harm, t);
	assert_int_equal(told.count[IMPACT_NO_WRITES], turn.harm.count[IMPACT_NO_WRITES]);
	assert_int_equal(forecast_count_unreadable(&told), forecast_count_unreadable(&turn.harm));
	assert_int_equal(told.count[IMPACT_RECENT_WRITES], turn.harm.count[IMPACT_RECENT_WRITES]);
	assert_int_equal(told.count[IMPACT_NO_DATA], turn.harm.count[IMPACT_NO_DATA]);
	state_free(then);
}

static bool is_worse(const struct ranked_failure *a, const struct ranked_failure *b, enum target t)
{
	struct forecast_total x = forecast_effects_on(&a->total, t),
						  y = forecast_effects_on(&b->total, t);

	return forecast_is_worse(&x, &y);
}

static const struct ranked_failure *failure_at(const struct fixture *f, size_t row)
{
	return &((const struct ranked *)overlay_record(f->ui, row).at)->failure;
}

/* The last row may count the others. */
static size_t count_failures(const struct fixture *f)
{
	const size_t n = overlay_count_rows(f->ui);

	return n - (n && !overlay_record(f->ui, n - 1).size);
}

static bool lists_pair(const struct fixture *f, place_id a, place_id b)
{
	for (size_t i = 0; i < count_failures(f); i++)
		if (failure_at(f, i)->places[0] + failure_at(f, i)->places[1] == a + b &&
		    (failure_at(f, i)->places[0] == a || failure_at(f, i)->places[0] == b))
			return true;
	return false;
}

static bool is_up_in_slot(const struct fixture *f, place_id p, unsigned slot)
{
	if (p >= f->m->ndomains)
		return slot == f->m->nlevels;
	return f->m->domains[p].level == slot + 1 && !(state_gone(f->s, p) & GONE_LOST);
}

/* No pair is missing that breaks more than either of its halves does. */
static void assert_no_pair_is_missing(struct fixture *f, unsigned slot, enum target t)
{
	uint32_t both[TARGETS];

	for (place_id a = 1; a < f->m->ndomains + f->m->nshared; a++)
		for (place_id b = a + 1; b < f->m->ndomains + f->m->nshared; b++) {
			if (!is_up_in_slot(f, a, slot) || !is_up_in_slot(f, b, slot))
				continue;
			count_both(f->s, a, b, both);
			assert_true(!both[t] || lists_pair(f, a, b));
		}
}

/* Checks the pairs of each level by target. */
static void assert_pairs_are_worst(struct fixture *f, unsigned *seen)
{
	assert_shows(press(f, "<Left>"), "< > regions");
	for (unsigned slot = 0; slot <= f->m->nlevels; slot++) {
		for (enum target t = 0; t < TARGETS; t++) {
			press(f, "t");
			assert_no_pair_is_missing(f, slot, t);
			for (size_t i = 0; i < count_failures(f); i++, ++*seen) {
				assert_pair_is_so(f, failure_at(f, i), t);
				assert_true(!i || !is_worse(failure_at(f, i), failure_at(f, i - 1), t));
			}
		}
		press(f, "t<Right>"); /* all effects again, and the next level */
	}
}

static void pairs__include_a_server_and_its_backup(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [a, b, c]\nservices:\n"
	                             "  db: {system: single, replicas: [a, {at: b, role: backup}]}\n",
	                             80, 24, true);

	(void)state;
	press(&f, "wp");
	assert_shows(row(&f, NULL), "a and b");
	assert_shows(row(&f, NULL), SAYS_DATA_OFFLINE);
	release(&f);
}

static void pairs__are_complete_and_ranked_by_their_harm(void **state)
{
	(void)state;
	static const char *const done[] = {"", ":kill a<Enter>", ":drain us<Enter>", ":isolate eu-2<Enter>"};
	unsigned seen = 0;

	for (size_t i = 0; i < sizeof(done) / sizeof(*done); i++) {
		struct fixture f = open_text(example, 120, 60, true);

		press(&f, done[i]);
		assert_shows(press(&f, "wp"), "Which two do the most damage together?");
		assert_pairs_are_worst(&f, &seen);
		release(&f);
	}
	assert_true(seen > 30);
}

static void pair__is_jumped_to_and_killed_in_one_step(void **state)
{
	(void)state;
	struct fixture f = open_example();
	place_id pair[2];

	assert_shows(press(&f, "wp<Right>"), "< > nodes");
	assert_shows(row(&f, NULL), "a and b");
	assert_int_equal(ui_places(f.ui, pair), 2);
	ui_render(f.ui, 40, 12, &f.grid);
	assert_shows(screen(&f), "Worst failures");
	ui_render(f.ui, 80, 24, &f.grid);
	press(&f, "<Enter>");
	assert_true(ui_is_marked(f.ui, pair[0]) && ui_is_marked(f.ui, pair[1]));
	assert_int_equal(ui_place_in(f.ui, VIEW_DOMAINS), pair[0]);
	press(&f, "wK");
	assert_int_equal(state_length(f.s), 1);
	assert_int_equal(state_step_at(f.s, 0)->nactions, 2);
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 2);
	assert_shows(row(&f, NULL), "DEAD");
	assert_shows(press(&f, "<Left><Left>"), "< > regions");
	assert_shows(press(&f, "<Left>"), "There are no two domains of this level that could fail.");
	assert_shows(press(&f, "p"), "Which next failure does the most damage?");
	release(&f);
}

static void ranking__of_nothing_at_all_has_no_other_level(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\ntopology: {}\n", 80, 24, true);

	assert_shows(press(&f, "w<Right><Left>"), "Nothing is up that could fail.");
	assert_hides(screen(&f), "Enter");
	assert_shows(press(&f, "p<Right>t"), "There are no two domains of this level that could fail.");
	press(&f, "<Esc>2vvv");
	release(&f);
}

static void ranking__shows_the_effects_that_are_asked_for(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "w"), "1 " SAYS_DATA_OFFLINE);
	assert_shows(screen(&f), "t writes only");
	assert_hides(press(&f, "t"), "1 service " SAYS_DATA_OFFLINE);
	assert_shows(screen(&f), "t reads only");
	assert_hides(press(&f, "t"), "1 service " SAYS_DATA_OFFLINE);
	assert_shows(press(&f, "t"), "1 service " SAYS_DATA_OFFLINE);
	assert_hides(screen(&f), "2 services stop");
	assert_shows(screen(&f), "t all effects");
	assert_shows(press(&f, "t"), "2 services stop");
	release(&f);
}

static void stop_after(struct fixture *f, const char *keys)
{
	for (; *keys; keys++)
		ui_update(f->ui, &(struct event){.kind = EVENT_KEY, .key = *keys});
	view_query_start(f->ui, VIEW_WORST);
	ui_update(f->ui, &(struct event){.kind = EVENT_KEY, .key = K_ESC});
}

static void the_worst_failure__is_described_without_another_key(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "jjj"); /* to another domain, whose effects are known then */
	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'w'});
	while (ui_work(f.ui, 64))
		continue;
	ui_view(f.ui, &f.grid); /* screen() would do more work */
	sb_clear(&f.text);
	grid_print(&f.text, &f.grid, GRID_TEXT);
	assert_shows(sb_text(&f.text), " may lose all     solo\n may lose writes  kv\n down             kv and solo\n");
	release(&f);
}

static void work_on_failures__can_be_stopped(void **state)
{
	(void)state;
	struct fixture f = open_example();

	stop_after(&f, "w");
	assert_shows(screen(&f), "Stopped. The answer is incomplete.");
	assert_int_equal(f.ui->queries[VIEW_WORST].stopped, true);
	assert_shows(screen(&f), "incomplete");
	assert_hides(press(&f, "p<Right>"), "incomplete");
	assert_hides(press(&f, "<Esc>"), "Worst failures");
	press(&f, ":undo<Enter>:kill c<Enter>jj");
	press(&f, "wp<Esc>:kill b<Enter>");
	stop_after(&f, "w");
	assert_shows(screen(&f), "incomplete");
	assert_hides(press(&f, "<Esc>"), "Worst failures");
	release(&f);
}

/* Presses a key whose view has a background query, and shows the view before any result arrives. */
static const char *show_unfinished(struct fixture *f, int32_t key)
{
	ui_update(f->ui, &(struct event){.kind = EVENT_KEY, .key = key});
	view_query_start(f->ui, f->ui->open);
	ui_view(f->ui, &f->grid);
	sb_clear(&f->text);
	grid_print(&f->text, &f->grid, GRID_TEXT);
	return sb_text(&f->text);
}

static void unfinished_work__is_named(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(show_unfinished(&f, 'S'), "Searching..");
	assert_hides(sb_text(&f.text), "Not known");
	assert_shows(show_unfinished(&f, 'd'), "Searching..");
	assert_hides(sb_text(&f.text), "Not known");
	release(&f);
}

static void pairs__start_again_after_a_stop(void **state)
{
	(void)state;
	struct fixture f = open_text(example, 120, 60, true);

	stop_after(&f, "wp");
	assert_true(f.ui->queries[VIEW_WORST].stopped);
	assert_shows(screen(&f), "incomplete");
	assert_shows(press(&f, "ww"), "Which two do the most damage together?");
	assert_hides(screen(&f), "incomplete");
	assert_true(overlay_is_complete(f.ui));
	release(&f);
}

/* The keys act on the selected pair, so the forecast must be about it, too. */
static void forecast_of_a_pair__ignores_marked_domains(void **state)
{
	(void)state;
	struct fixture f = open_example();
	place_id places[2];

	press(&f, "1 wp");
	assert_int_equal(f.ui->marked.len, 1);
	assert_int_equal(ui_places(f.ui, places), 2);
	assert_int_equal(f.ui->step.actions.len, 2);
	for (int i = 0; i < 2; i++)
		assert_int_equal(f.ui->step.actions.at[i].place, places[i]);
	release(&f);
}

static void long_pane__scrolls_through_all_lines(void **state)
{
	struct fixture f = open_grid(
		"faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2], b: [b1], c: [c1]}\nservices:\n"
		"  one: {system: single, replicas: [a1]}\n"
		"  two: {system: raft, replicas: [a1, a2, b1]}\n"
		"  three: {system: etcd, replicas: [a1, b1, c1]}\n"
		"  db: {system: primary-standby, replicas: [a2, c1]}\n"
		"  app: {system: stateless, replicas: [b1, c1], needs: [two]}\n",
		80, 14, true);
	CLEANUP(free_pointer) char *first = xstrdup(press(&f, "w"));
	CLEANUP(sb_release) struct strbuf seen = {0};
	CLEANUP(pane_release) struct pane whole = {.width = 78};
	CLEANUP(sb_release) struct strbuf lines = {0};

	(void)state;
	assert_shows(first, "press Space");
	sb_add(&seen, first);
	for (int page = 0; page < 9 && !strstr(sb_text(&seen), " earlier"); page++)
		sb_add(&seen, press(&f, "<Space>"));
	write_table_pane(&whole, f.ui);
	sb_add_lines(&lines, &whole.lines);
	for (char *word = strtok(lines.text, " \n"); word; word = strtok(NULL, " \n"))
		assert_shows(sb_text(&seen), word);
	assert_string_equal(press(&f, "<Space>"), first);
	click(&f, "press Space");
	assert_string_not_equal(screen(&f), first);
	assert_string_equal(press(&f, "<Down><Up>"), first);
	release(&f);
}

static void ranking__counts_services_and_the_shards_that_decide_the_order(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [a, b, c]\nservices:\n"
	                             "  topic: {shards: {p0: [a], p1: [a], p2: [a]}}\n"
	                             "  one: {replicas: [b]}\n  two: {replicas: [b]}\n",
	                             80, 24, true);

	(void)state;
	press(&f, "w");
	assert_shows(row(&f, NULL), ">a (node) 1 service stops (3 shards)");
	assert_shows(row(&f, "b (node)"), "2 services stop");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ranking__counts_services_and_the_shards_that_decide_the_order),
		cmocka_unit_test(forecast_of_a_pair__ignores_marked_domains),
		cmocka_unit_test(predicted_drain__is_what_the_drain_does),
		cmocka_unit_test(predicted_harm__is_what_the_kill_does),
		cmocka_unit_test(newest_writes__are_counted_and_told),
		cmocka_unit_test(ranking__has_the_worst_first_and_follows_kills),
		cmocka_unit_test(pairs__are_complete_and_ranked_by_their_harm),
		cmocka_unit_test(pairs__include_a_server_and_its_backup),
		cmocka_unit_test(pair__is_jumped_to_and_killed_in_one_step),
		cmocka_unit_test(ranking__of_nothing_at_all_has_no_other_level),
		cmocka_unit_test(ranking__shows_the_effects_that_are_asked_for),
		cmocka_unit_test(the_worst_failure__is_described_without_another_key),
		cmocka_unit_test(work_on_failures__can_be_stopped),
		cmocka_unit_test(unfinished_work__is_named),
		cmocka_unit_test(pairs__start_again_after_a_stop),
		cmocka_unit_test(long_pane__scrolls_through_all_lines),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
