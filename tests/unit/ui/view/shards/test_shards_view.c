/* Tests the list of shards: its order, filter and columns. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "analysis/latency/latency.h"
#include "analysis/odds/odds.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "lib/wording.h"
#include "ui/view/view_p.h"

static const char failing[] =
	"faultline: 1\n"
	"levels: [region, az, node]\n"
	"topology:\n"
	"  eu: {eu-1: [a, b], eu-2: [c]}\n"
	"  us: {us-1: [d, e]}\n"
	"domains: {az: {down: 0.001}, node: {down: 0.01}, root: {rtt: 70ms}}\n"
	"services:\n"
	"  kv:\n"
	"    groups: {g1: [a, c, d], g2: [a, b, e], g3: [d, e, c]}\n"
	"  solo:\n"
	"    groups: {only: [a]}\n";

static const struct shard_values *values_of(struct fixture *f, uint32_t shard)
{
	const struct extra_columns *cs = shards_columns(f->ui);

	for (size_t i = 0; i < cs->values.len; i++)
		if (cs->values.at[i].shard == shard)
			return &cs->values.at[i];
	return NULL;
}

/* The columns must match the analyses of the current state. */
static void columns__are_latency_and_odds_from_here_on(void **state)
{
	(void)state;
	static const char *const done[] = {"", "1/b<Enter>K2", "1/c<Enter>D2"};
	struct fixture f = open_text(failing, 120, 40, true);
	struct rtts *rtts = rtts_new(f.m, NULL);

	press(&f, "2vvv");
	for (size_t i = 0; i < sizeof(done) / sizeof(*done); i++) {
		struct analysis *a;
		struct odds *o;

		press(&f, done[i]);
		a = analysis_after(f.s);
		o = odds_new(a, ODDS_SEED);
		for (uint32_t shard = 0; shard < f.m->nshards; shard++) {
			const struct shard_values *m = values_of(&f, shard);
			struct shard_odds odds;

			odds_shard(o, shard, &odds);
			assert_non_null(m);
			assert_true(m->exact && odds.exact &&
			            m->stop_probability == odds.broken[TARGET_WRITES]);
			assert_true(m->stop_probability > 0);
			assert_true(m->write_time == write_time_of(rtts, f.s, shard));
		}
		odds_free(o);
		analysis_free(a);
	}
	rtts_free(rtts);
	release(&f);
}

static void columns__are_switched_by_key_and_by_name(void **state)
{
	(void)state;
	struct fixture f = open_text(failing, 80, 24, true);

	assert_hides(press(&f, "2"), "Latency");
	assert_shows(press(&f, "v"), "latency: how long a write takes");
	assert_hides(screen(&f), "Odds");
	assert_string_equal(row(&f, NULL), ">kv/g1 safe ok " SAYS_QUORUM(3, 2) " 1.5 ms");
	assert_shows(press(&f, "v"), "odds: how likely writes are stopped");
	assert_string_equal(row(&f, "only"), "solo/only safe ok 0.011");
	assert_hides(press(&f, "vv<Down>"), "Odds");
	assert_shows(press(&f, ":columns odds latency<Enter>"), "Latency   Odds");
	assert_shows(press(&f, ":columns cost<Enter>"),
	             "no column 'cost': latency, odds, traffic, or none");
	assert_shows(screen(&f), "Latency   Odds");
	assert_hides(press(&f, ":columns none<Enter><Down>"), "Odds");
	press(&f, ":columns odds<Enter>:kill a<Enter>");
	assert_string_equal(row(&f, "solo/only"), "solo/only may lose all DOWN -");
	release(&f);
	f = open_example();
	assert_shows(press(&f, ":columns odds<Enter>"),
	             "nothing in the file says how likely it is down");
	release(&f);
}

static void columns__are_pending_until_they_are_known(void **state)
{
	(void)state;
	struct fixture f = open_text(failing, 80, 24, true);

	press(&f, "2");
	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'v'});
	ui_view(f.ui, &f.grid);
	assert_int_equal(shards_columns(f.ui)->values.len, 0);
	assert_string_equal(row(&f, NULL), ">kv/g1 safe ok " SAYS_QUORUM(3, 2) " ..");
	assert_true(ui_work(f.ui, 1));
	assert_int_equal(shards_columns(f.ui)->values.len, 1);
	release(&f);
}

static const char losses[] =
	"faultline: 1\nlevels: [rack]\ntopology: [r1, r2, r3]\nservices:\n"
	"  front: {system: stateless, needs: [ledger], replicas: [r2, r3]}\n"
	"  calm: {system: etcd, replicas: [r2, r3, r1]}\n"
	"  sessions: {system: redis-sentinel, replicas: [r1, r2, r3]}\n"
	"  orders: {system: patroni, replicas: [r1, r2, r3]}\n"
	"  ledger: {system: single, every: 6h, replicas: [r1, {at: r2, role: backup}]}\n"
	"  the-catalog-of-products: {shards: {reviews-of-2026: [r1], prices: [r2]}}\n";

/* Returns the names in the list, each followed by a blank. Valid until the next call. */
static const char *listed_names(struct fixture *f)
{
	static char names[400];
	const struct rect r = panel_inside(f->ui, VIEW_SHARDS);

	names[0] = '\0';
	screen(f);
	for (size_t i = 0; i < ui_list(f->ui, VIEW_SHARDS)->n; i++) {
		CLEANUP(sb_release) struct strbuf text = {0};
		const size_t len = strlen(names);

		sb_add_row(&text, &f->grid, r.y + (int)i);
		snprintf(names + len, sizeof(names) - len, "%.*s ", (int)strcspn(text.text + 1, " "),
		         text.text + 1);
	}
	return names;
}

static void shards__have_whole_names_and_the_largest_losses_first(void **state)
{
	struct fixture f = open_text(losses, 80, 24, true);

	(void)state;
	press(&f, ":kill r1<Enter>2");
	assert_string_equal(listed_names(&f), "the-catalog-of-products/reviews-of-2026 ledger orders "
	                                      "sessions front calm the-catalog-of-products/prices ");
	assert_string_equal(row(&f, "Data  "), "Shard Data Now");
	assert_string_equal(row(&f, " orders  "), "orders LOST 30 s degraded");
	assert_shows(screen(&f), "Quorum: " SAYS_QUORUM(0, 1)); /* its column has no room */
	assert_hides(screen(&f), "RTO");
	release(&f);
}

static void a_word__matches_the_rows_that_show_it(void **state)
{
	static const struct {
		int w;
		const char *filter, *names;
	} cases[] = {
		{80, "lost", "the-catalog-of-products/reviews-of-2026 orders sessions "},
		{80, "LOST 30 s", "orders "},
		{80, "\"may lose\"", "the-catalog-of-products/reviews-of-2026 ledger "},
		{80, "waits", "front "},
		{80, "ledger", "ledger front "},
		{80, "no spare", "calm "},
		{80, " ok ", "the-catalog-of-products/prices "},
		{80, "not lost not safe", "ledger "},
		{80, "restored", ""}, /* its column isn't shown */
		{180, "restored", "ledger "},
		{180, "no primary", "ledger "},
		{180, "r2", "orders sessions calm the-catalog-of-products/prices "},
	};

	(void)state;
	ARRAY_EACH(c, cases, COUNT_OF(cases)) {
		struct fixture f = open_text(losses, c->w, 24, true);

		press(&f, ":kill r1<Enter>2");
		shards_set_filter(f.ui, c->filter);
		if (strcmp(listed_names(&f), c->names) != 0)
			fail_msg("'%s' lists '%s':\n%s", c->filter, listed_names(&f), screen(&f));
		release(&f);
	}
}

/* Each word of Data and Now, in each row and after each failure. */
static void no_word__hides_its_own_row(void **state)
{
	static const char *const steps[] = {"kill r1", "kill r1 r2", "isolate r1", "drain r2 r3"};
	unsigned nwords = 0;

	(void)state;
	ARRAY_EACH(step, steps, COUNT_OF(steps)) {
		struct fixture f = open_text(losses, 80, 24, true);

		ui_run_text(f.ui, *step);
		press(&f, "2");
		for (uint32_t i = 0; i < f.m->nshards; i++, press(&f, "j")) {
			CLEANUP(free_pointer) char *text = xstrdup(row(&f, NULL));
			char *rest;
			const char *name = strtok_r(text + 1, " ", &rest);

			for (const char *word; (word = strtok_r(NULL, " ,:", &rest)); nwords++) {
				if (strstr(word, "..")) /* a cut name is no word */
					continue;
				shards_set_filter(f.ui, word);
				assert_shows(listed_names(&f), name);
			}
			shards_set_filter(f.ui, "");
			screen(&f);
		}
		release(&f);
	}
	assert_true(nwords > 70);
}

/* The filter starts empty each time. Esc ends it, as an empty list says. */
static void filter__is_ended_by_esc(void **state)
{
	struct fixture f = open_example();

	(void)state;
	assert_shows(press(&f, "2fzzz<Enter>"), "no shard passes the filter: Esc ends it");
	assert_shows(press(&f, "fg3<Enter>"), "filtered: 1 of 4 (g3)");
	assert_hides(press(&f, "<Esc>"), "filtered");
	assert_shows(screen(&f), "kv/g1");
	release(&f);
}

static void filter__says_how_many_of_how_many(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "jKfdown<Enter>"), "filtered: 2 of 4 (down)");
	assert_hides(screen(&f), "kv/g1");
	assert_shows(press(&f, "f<C-u>not ok<Enter>"), "filtered: 4 of 4 (not ok)");
	assert_shows(press(&f, "f<C-u>g3<Enter>"), "filtered: 1 of 4 (g3)");
	assert_shows(press(&f, "f<C-u>nothing<Enter>"), "filtered: 0 of 4 (nothing)");
	assert_hides(press(&f, "f<C-u><Enter>"), "filtered");
	release(&f);
}

static void selected_shard__stays_selected_when_the_order_changes(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "2/g3<Enter>");
	assert_non_null(strstr(row(&f, NULL), "kv/g3"));
	press(&f, ":kill eu-1<Enter>");
	assert_non_null(strstr(row(&f, NULL), "kv/g3"));
	press(&f, "g");
	assert_non_null(strstr(row(&f, NULL), "solo/only may lose all"));
	press(&f, ":heal<Enter>:kill us<Enter>");
	assert_non_null(strstr(row(&f, NULL), "solo/only safe ok"));
	release(&f);
}

/* Loading the file again can change the shards. */
static void selected_shard__stays_selected_in_another_reading(void **state)
{
	static const char *const also[] = {failing,
	                                   "faultline: 1\nlevels: [node]\ntopology: [a, b]\n"
	                                   "services: {kv: {groups: {g3: [a], g2: [b]}}}\n",
	                                   "faultline: 1\nlevels: [node]\ntopology: [a]\n"
	                                   "services: {other: {groups: {g2: [a]}}}\n"};
	struct fixture f = open_text(failing, 120, 40, true);

	(void)state;
	press(&f, "2j");
	for (size_t i = 0; i < COUNT_OF(also); i++) {
		struct fixture again = open_text(also[i], 120, 40, true);

		ui_hand_over(again.ui, f.ui);
		press(&again, "2");
		assert_string_equal(
			str_text(again.m->strings, again.m->shards[ui_shard_in(again.ui, VIEW_SHARDS)].name),
			"g2");
		release(&again);
	}
	release(&f);
}

/* Sorts by a column in descending order, with unbounded values first. */
static void shards__are_put_in_order_of_a_column(void **state)
{
	(void)state;
	struct fixture f = open_text(fenceless, 120, 24, true);
	duration last = DURATION_NONE;

	press(&f, ":kill west<Enter>2>>");
	assert_shows(screen(&f), "Stopped (RTO)-");
	assert_shows(press(&f, "g"), "Replicas  Shards");
	for (uint32_t i = 0; i < f.m->nshards; i++) {
		duration rto = state_outcome(f.s, ui_shard_in(f.ui, VIEW_SHARDS))->rto;

		assert_true(last == DURATION_NONE || (rto != DURATION_NONE && rto <= last));
		last = rto;
		press(&f, "j");
	}
	assert_shows(press(&f, ">"), "Shards: as in the file");
	assert_shows(press(&f, ">"), "Shards: the worst first");
	release(&f);
}

/* ---- more shards than one slice of work ---- */

enum { MANY = 60000 };
static const char many[] = "faultline: 1\nlevels: [node]\ntopology: [a, b, c]\n"
						   "domains: {node: {down: 0.01}}\n"
						   "services: {kv: {groups: {'g(0..59999)': [a, b, c]}}}\n";

static void send_key(struct fixture *f, int32_t key)
{
	ui_update(f->ui, &(struct event){.kind = EVENT_KEY, .key = key});
}

static bool has_word(uint32_t shard, const char *word)
{
	char name[16];

	snprintf(name, sizeof(name), "g%u", shard);
	return strstr(name, word) != NULL;
}

/* Returns the next match by a plain pass, and writes the message about it. */
static uint32_t next_match(uint32_t from, bool back, const char *word, char *message, size_t size)
{
	uint32_t shard = from, position = 0, all = 0;

	do
		shard = (shard + (back ? MANY - 1 : 1)) % MANY;
	while (!has_word(shard, word));
	for (uint32_t i = 0; i < MANY; i++) {
		all += has_word(i, word);
		position += i <= shard && has_word(i, word);
	}
	snprintf(message, size, "match %u of %u", position, all);
	return shard;
}

static void a_search_in_slices__finds_what_one_pass_finds(void **state)
{
	struct fixture f = open_text(many, 120, 40, true);
	const uint64_t first = first_seed(1), cases = random_cases(10);
	uint32_t selected = 0;

	(void)state;
	press(&f, "2");
	for (uint64_t seed = first; seed < first + cases; seed++) {
		struct rng r = rng_seeded(seed);
		char word[8], keys[32], message[64];

		snprintf(word, sizeof(word), "%04u", rng_below(&r, 10000));
		snprintf(keys, sizeof(keys), "/%s<Enter>", word);
		selected = next_match(selected, false, word, message, sizeof(message));
		assert_shows(press(&f, keys), message);
		/* a key that comes before the search has ended starts from its match */
		for (int i = 0; i < 3; i++) {
			const bool back = rng_percent(&r, 50);

			send_key(&f, back ? 'N' : 'n');
			selected = next_match(selected, back, word, message, sizeof(message));
			assert_true(f.ui->search.left > MANY / 2);
		}
		assert_shows(screen(&f), message);
		assert_int_equal(ui_shard_in(f.ui, VIEW_SHARDS), selected);
	}
	assert_shows(press(&f, "/zz<Enter>"), "No domain or shard matches 'zz'");
	release(&f);
}

static void the_analysis_for_odds__is_made_in_slices(void **state)
{
	struct fixture f = open_text(many, 120, 40, true);
	uint32_t slices = 0;

	(void)state;
	press(&f, "2v");
	send_key(&f, 'v');
	while (!shards_columns(f.ui)->odds && ui_work(f.ui, 1000))
		slices++;
	assert_true(slices >= MANY / 1000 - 1);
	screen(&f);
	assert_non_null(values_of(&f, 0));
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_search_in_slices__finds_what_one_pass_finds),
		cmocka_unit_test(the_analysis_for_odds__is_made_in_slices),
		cmocka_unit_test(shards__are_put_in_order_of_a_column),
		cmocka_unit_test(columns__are_latency_and_odds_from_here_on),
		cmocka_unit_test(columns__are_switched_by_key_and_by_name),
		cmocka_unit_test(columns__are_pending_until_they_are_known),
		cmocka_unit_test(shards__have_whole_names_and_the_largest_losses_first),
		cmocka_unit_test(a_word__matches_the_rows_that_show_it),
		cmocka_unit_test(no_word__hides_its_own_row),
		cmocka_unit_test(filter__says_how_many_of_how_many),
		cmocka_unit_test(filter__is_ended_by_esc),
		cmocka_unit_test(selected_shard__stays_selected_when_the_order_changes),
		cmocka_unit_test(selected_shard__stays_selected_in_another_reading),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
