/* Tests the history: the timeline matches `whatif`, and branches are kept. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/whatif/comparison.h"
#include "analysis/whatif/outcome_table.h"
#include "lib/between.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "lib/wording.h"
#include "model/implied.h"
#include "output/whatif/whatif_report.h"
#include "ui/view/details/details_p.h"

#define SEED 20261219u

/* ---- a random model, and the output of `whatif --format json --steps` ---- */

struct told { struct fixture f; json_t *json; struct arena arena; step_list steps; };

static json_t *ask_whatif(struct engine *e, const step_list *steps)
{
	struct state *s = state_new(e);
	FILE *out = tmpfile();
	json_error_t error;
	json_t *json;

	whatif_json(out, "random.yaml", s, steps->at, steps->len, true);
	rewind(out);
	json = json_loadf(out, JSON_REJECT_DUPLICATES, &error);
	if (!json)
		fail_msg("%d:%d: %s", error.line, error.column, error.text);
	fclose(out);
	state_free(s);
	return json;
}

/* The steps exist before the explorer starts, as with --after. The timeline has the focus. */
static struct told tell_random(struct rng *r, uint32_t nsteps)
{
	struct told t = {.f = {.text = {0}}};
	struct plan plan;
	CLEANUP(sb_release) struct strbuf text = {0}, actions = {0};

	plan_make(&plan, r);
	sb_add_plan(&text, &plan, IN_ORDER);
	sb_add_random_actions(&actions, &plan, r, nsteps);
	t.f.m = given_model(sb_text(&text));
	t.f.e = engine_new(t.f.m);
	t.f.s = state_new(t.f.e);
	t.steps = given_steps(t.f.m, sb_text(&actions), &t.arena);
	for (size_t i = 0; i < t.steps.len; i++)
		state_step(t.f.s, &t.steps.at[i], NULL);
	t.json = ask_whatif(t.f.e, &t.steps);
	t.f.ui = ui_new(t.f.s, &(struct ui_options){.name = "random.yaml", .ascii = true});
	grid_init(&t.f.grid, true);
	ui_render(t.f.ui, 100, 40, &t.f.grid);
	press(&t.f, "4");
	return t;
}

static void end_telling(struct told *t)
{
	json_decref(t->json);
	vec_free(&t->steps);
	arena_release(&t->arena);
	release(&t->f);
}

static bool is(const json_t *shard, const char *member, const char *value)
{
	return !strcmp(json_string_value(json_object_get(shard, member)), value);
}

static bool goes(const json_t *shard, const char *member)
{
	return is(shard, member, "yes") || is(shard, member, "partial");
}

static bool same(const json_t *a, const json_t *b, const char *member)
{
	const json_t *x = json_object_get(a, member), *y = json_object_get(b, member);

	return x == y || json_equal(x, y);
}

/* null means unbounded. */
static double seconds(const json_t *of, const char *member)
{
	const json_t *value = json_object_get(of, member);

	return json_is_null(value) ? INFINITY : json_number_value(value);
}

static double as_seconds(duration d)
{
	return d == DURATION_NONE ? INFINITY : (double)d / 1e6;
}

/* ---- changes by steps ---- */

static void assert_came(const struct step_result *came, const struct step_delta *delta,
                        const json_t *before, const json_t *after)
{
	const json_t *then = json_object_get(before, "groups"), *now = json_object_get(after, "groups"),
				 *a;
	uint32_t stops = 0, back = 0, lost = 0, found = 0, leaders = 0, worse = 0, unsafe = 0;
	size_t i;

	json_array_foreach(now, i, a) {
		const json_t *b = json_array_get(then, i);

		stops += (goes(b, "writes") && !goes(a, "writes")) || (goes(b, "reads") && !goes(a, "reads")) ||
		         (is(b, "reads", "stale") && is(a, "reads", "no"));
		back += (!goes(b, "writes") && goes(a, "writes")) || (!goes(b, "reads") && goes(a, "reads"));
		lost += !is(b, "data", "lost") && is(a, "data", "lost");
		found += is(b, "data", "lost") && !is(a, "data", "lost");
		leaders += !same(a, b, "leader");
		worse += is(b, "data", "safe") && !is(a, "data", "safe") && !is(a, "data", "lost");
		unsafe += !is(a, "data", "lost") &&
		          (!is(a, "data", "safe") || json_is_true(json_object_get(a, "split_brain")));
	}
	if (stops)
		assert_true(strstr(came->headline, "stop") || strstr(came->headline, "quorum"));
	if (stops || lost)
		assert_true(health_is_problem(came->worst));
	assert_int_equal(delta->harm.count[IMPACT_STOP], stops);
	assert_int_equal(delta->back, back);
	assert_int_equal(delta->harm.count[IMPACT_NO_DATA], lost);
	assert_int_equal(delta->found, found);
	assert_int_equal(delta->leaders, leaders);
	/* losing more writes doesn't change the outcome, so the exact number is unknown here */
	assert_between(delta->harm.count[IMPACT_RECENT_WRITES], worse, unsafe);
}

static void assert_changed(const struct step_delta *delta, const json_t *step)
{
	const json_t *changed = json_object_get(step, "changed");

	assert_int_equal(delta->harm.count[IMPACT_STOP],
	                 json_integer_value(json_object_get(changed, "stopped")));
	assert_int_equal(delta->back, json_integer_value(json_object_get(changed, "back")));
	assert_int_equal(delta->harm.count[IMPACT_NO_DATA],
	                 json_integer_value(json_object_get(changed, "lost")));
	assert_int_equal(delta->found, json_integer_value(json_object_get(changed, "found")));
	assert_int_equal(delta->harm.count[IMPACT_RECENT_WRITES],
	                 json_integer_value(json_object_get(changed, "newest")));
	assert_int_equal(delta->leaders, json_integer_value(json_object_get(changed, "leaders")));
}

static void steps__changed_what_whatif_says(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED));

	(void)state;
	for (uint32_t round = 0, rounds = random_cases(150); round < rounds; round++) {
		struct told t = tell_random(&r, 1 + rng_below(&r, 5));
		const json_t *steps = json_object_get(t.json, "steps");
		step_list none = {0};
		json_t *healthy = ask_whatif(t.f.e, &none);
		struct state *replay = state_new(t.f.e);

		for (size_t i = 0; i < t.steps.len; i++) {
			const struct step_result *came = &step_history_step(t.f.ui, t.f.ui->history.line.at[i])->result;
			struct step_delta delta;

			state_step(replay, &t.steps.at[i], NULL);
			state_last_delta(replay, &delta);
			assert_came(came, &delta, i ? json_array_get(steps, i - 1) : healthy,
			            json_array_get(steps, i));
			assert_changed(&delta, json_array_get(steps, i));
		}
		state_free(replay);
		json_decref(healthy);
		end_telling(&t);
	}
}

/* ---- the recovery timeline ---- */

/* Returns the time until all shards of a service accept writes. */
static double longest_recovery(const struct recovery_timeline *c, size_t service)
{
	double longest = 0;

	VEC_EACH(r, &c->all)
		if (r->service == service)
			longest = MAX(longest, as_seconds(r->outcome.rto));
	return longest;
}

static void recoveries__take_as_long_as_whatif_says(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED) + 1);
	size_t nbars = 0;

	(void)state;
	for (uint32_t round = 0, rounds = random_cases(150); round < rounds; round++) {
		struct told t = tell_random(&r, 1 + rng_below(&r, 3));
		const struct recovery_timeline *c = &WHY(t.f.ui)->step.recovery;
		const json_t *services = json_object_get(t.json, "services");

		for (size_t v = 0; v < model_count_own_services(t.f.m); v++) {
			const double said = seconds(json_array_get(services, v), "rto_s");

			assert_true(longest_recovery(c, v) <= said + 1e-9 && said <= longest_recovery(c, v) + 1e-9);
		}
		nbars += c->all.len;
		end_telling(&t);
	}
	assert_true(cases_are_overridden() || nbars > 100);
}

/* Expects this number of steps in effect, and in total. */
static void assert_at(const struct fixture *f, size_t position, size_t length)
{
	assert_int_equal(state_position(f->s), position);
	assert_int_equal(state_length(f->s), length);
}

static void recoveries__have_their_parts_in_order(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: {a: {}, b: {}, c: {}}\nservices:\n  db:\n"
	                             "    write: 1\n    failover: auto\n    lag: 1s\n    detect: 10s\n    promote: 20s\n"
	                             "    reroute: 30s\n    groups: {db: [a, {at: b, role: standby}]}\n"
	                             "  kv: {detect: 1s, elect: 2s, replicas: [a, b, c]}\n",
	                             80, 24, true);

	(void)state;
	press(&f, ":kill a<Enter>");
	assert_shows(press(&f, "4"), "Recovery: the time until writes work again");
	assert_shows(row(&f, "========"), "60 s detect 10 s, promote 20 s, reroute 30 s");
	assert_shows(row(&f, "elect"), "3 s detect 1 s, elect 2 s");
	release(&f);
}

static void a_recovery_by_hand__takes_the_sum_of_its_parts(void **state)
{
	struct fixture f = open_text("faultline: 1\ntopology: [a, b]\nservices:\n"
	                             "  db: {system: primary-standby, failover: manual, replicas: [a, b],\n"
	                             "       detect: 5m, operator: 30m, promote: 4h, reroute: 0s}\n",
	                             120, 36, true);

	(void)state;
	assert_shows(press(&f, ":kill a<Enter>"), "takes 4 h 35 min");
	press(&f, "4");
	assert_shows(row(&f, "========"), "until promoted, 4 h 35 min detect 5 min, operator 30 min, promote 4 h");
	release(&f);
}

/* ---- comparison of two states ---- */

static bool differ(const json_t *a, const json_t *b)
{
	static const char *const members[] = {"live", "empty", "starting", "paused", "leader", "status",
	                                      "writes", "reads", "data", "fallback", "unclean", "split_brain", "rpo_s", "rto_s"};

	for (size_t i = 0; i < COUNT_OF(members); i++)
		if (!same(a, b, members[i]))
			return true;
	return json_array_size(json_object_get(a, "sides")) != json_array_size(json_object_get(b, "sides"));
}

/* Expects the same shards as in `whatif --against`. */
static void assert_reported(struct fixture *f, const struct state *other, uint32_t n)
{
	FILE *out = tmpfile();
	json_t *json;

	whatif_against_json(out, "random.yaml", &(struct state_after_steps){other, NULL, 0}, &(struct state_after_steps){f->s, NULL, 0});
	rewind(out);
	json = json_loadf(out, JSON_REJECT_DUPLICATES, NULL);
	assert_non_null(json);
	assert_int_equal(json_array_size(json_object_get(json, "differ")), n);
	assert_int_equal(json_integer_value(json_object_get(json, "alike")), f->m->nshards - n);
	json_decref(json);
	fclose(out);
}

static void differences__are_those_of_the_reports(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED) + 2);

	(void)state;
	for (uint32_t round = 0, rounds = random_cases(200); round < rounds; round++) {
		struct told t = tell_random(&r, 3);
		size_t to = rng_below(&r, (uint32_t)t.steps.len + 1);
		step_list some = {t.steps.at, to, 0};
		json_t *other = ask_whatif(t.f.e, &some);
		const json_t *shards = json_object_get(other, "groups"), *shard;
		struct state *s = state_new(t.f.e);
		struct comparison d;
		uint32_t n = 0, counted = 0, budget;
		size_t i;

		for (i = 0; i < to; i++)
			state_step(s, &t.steps.at[i], NULL);
		comparison_begin(&d, s, t.f.s);
		do
			budget = 1 + rng_below(&r, 3);
		while (comparison_continue(&d, &budget));
		json_array_foreach(json_object_get(t.json, "groups"), i, shard)
			n += differ(shard, json_array_get(shards, i)) ||
			     shard_is_cut_off(s, (uint32_t)i) != shard_is_cut_off(t.f.s, (uint32_t)i);
		for (i = 0; i < d.all.len; i++)
			counted += d.all.at[i].n;
		assert_int_equal(d.n, n);
		assert_int_equal(counted, n);
		assert_reported(&t.f, s, n);
		comparison_release(&d);
		state_free(s);
		json_decref(other);
		end_telling(&t);
	}
}

/* ---- branches ---- */

static void a_step_after_undo__begins_a_branch(void **state)
{
	struct fixture f = open_example();

	(void)state;
	press(&f, ":kill a then kill b<Enter>uu:drain a<Enter>4");
	assert_shows(row(&f, "1b "), "1b drain a here");
	assert_shows(row(&f, "kill b"), "2 kill b");
	press(&f, "gjj<Enter>");
	assert_shows(row(&f, "kill b"), ">2 kill b here");
	press(&f, "u]");
	assert_at(&f, 2, 2);
	press(&f, "G<Enter>");
	assert_at(&f, 1, 1);
	release(&f);
}

/*
 * One row shows the current branch with the steps that redo would take. It has the name of that
 * branch.
 */
static void the_strip__names_the_branch_that_redo_follows(void **state)
{
	struct fixture f = open_example();

	(void)state;
	press(&f, ":kill a<Enter>u:drain b<Enter>");
	assert_shows(press(&f, "j"), "- start > drain b");
	assert_shows(press(&f, "4"), "branch B: start > drain b");
	assert_shows(press(&f, "u"), "branch B: start   ] redo drain b");
	press(&f, "gj<Enter>u");
	assert_shows(screen(&f), "branch A: start   ] redo kill a");
	release(&f);
}

/* Undo and redo work in all views where the state is visible. */
static void undo_and_redo__work_where_the_world_is_looked_at(void **state)
{
	static const char *const where[] = {"2", "3", "4", "5", "6", "w", "m", "d"};
	struct fixture f = open_example();

	(void)state;
	press(&f, ":kill a<Enter>");
	for (size_t i = 0; i < COUNT_OF(where); i++) {
		press(&f, where[i]);
		press(&f, "u");
		assert_int_equal(state_position(f.s), 0);
		press(&f, "]");
		assert_int_equal(state_position(f.s), 1);
		press(&f, "<Esc>");
	}
	release(&f);
}

/* Taking the same step again after undo doesn't start another branch. */
static void the_same_step__is_taken_again(void **state)
{
	struct fixture f = open_example();

	(void)state;
	press(&f, ":kill a then kill b<Enter>uu:kill a<Enter>");
	assert_at(&f, 1, 2);
	assert_int_equal(f.ui->history.branches, 1);
	press(&f, "]");
	assert_at(&f, 2, 2);
	assert_shows(press(&f, "4kb"), "the 1 later step stays on this one");
	release(&f);
}

static void branches__begin_and_end_by_hand(void **state)
{
	struct fixture f = open_example();

	(void)state;
	press(&f, ":kill a then kill b then kill c<Enter>4gj");
	assert_shows(press(&f, "b"), "new steps begin a branch; the 2 later steps stay on this one");
	assert_at(&f, 1, 1);
	assert_shows(press(&f, "x"), "all steps come after this one");
	press(&f, ":drain d<Enter>");
	assert_shows(row(&f, "2b "), "2b drain d here");
	assert_shows(press(&f, "Gx"), "this branch is where you are");
	press(&f, "gjj");
	assert_shows(row(&f, NULL), ">2 kill b");
	assert_shows(press(&f, "x"), "Delete the branch with its 2 steps? This can't be undone. y/N");
	assert_shows(press(&f, "x"), "Nothing changed");
	assert_shows(row(&f, NULL), ">2 kill b");
	assert_shows(press(&f, "xy"), "Branch deleted: 2 steps");
	assert_hides(screen(&f), "kill b");
	assert_shows(screen(&f), "2   drain d  here");
	release(&f);
}

static void a_step_that_changes_nothing__is_none(void **state)
{
	static const char *const nothing[] = {":heal<Enter>", ":join eu-1<Enter>", ":accept kv<Enter>", ":heal a<Enter>",
	                                      ":kill b<Enter>", ":restore kv<Enter>"};
	struct fixture f = open_example();

	(void)state;
	press(&f, ":kill b<Enter>:heal b<Enter>u");
	for (size_t i = 0; i < COUNT_OF(nothing); i++) {
		if (strcmp(nothing[i], ":heal<Enter>") != 0)
			press(&f, nothing[i]);
		assert_int_equal(state_position(f.s), 1);
		assert_int_equal(state_length(f.s), 2);
	}
	press(&f, "u:heal<Enter>");
	assert_int_equal(state_position(f.s), 0);
	assert_int_equal(state_length(f.s), 2);
	release(&f);
}

/* Loading the file again takes the current steps by name. The other branches must survive it. */
static void branches__outlive_another_reading(void **state)
{
	struct fixture f = open_example(), again = open_example();

	(void)state;
	press(&f, ":kill a then kill b<Enter>u:drain d<Enter>uu:kill c<Enter>");
	press(&again, ":kill c<Enter>");
	ui_hand_over(again.ui, f.ui);
	assert_int_equal(state_length(again.s), 1);
	press(&again, "4");
	assert_shows(row(&again, "kill c"), "1 kill c here");
	assert_shows(row(&again, "1b "), "1b kill a after step 0");
	assert_shows(row(&again, "2b "), "2b kill b");
	assert_shows(row(&again, "2c "), "2c drain d");
	release(&f);
	release(&again);
}

/* The steps as a journal would record them. */
struct notes { VEC(char *) steps; size_t position; };

static const char *note_move(void *with, const struct state *s, enum ui_moved how)
{
	struct notes *n = with;
	struct strbuf text = {0};

	if (how == UI_STEPPED || how == UI_PLAYED) {
		while (n->steps.len > n->position)
			free(n->steps.at[--n->steps.len]);
		sb_add_step(&text, engine_model(state_engine(s)), state_step_at(s, state_position(s) - 1));
		vec_push(&n->steps, text.text ? text.text : strdup(""));
	}
	n->position += how == UI_UNDID ? (size_t)-1 : 1;
	assert_int_equal(n->position, state_position(s));
	assert_true(n->position <= n->steps.len);
	return NULL;
}

static void assert_noted(const struct notes *n, const struct state *s)
{
	for (size_t i = 0; i < state_position(s); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_add_step(&text, engine_model(state_engine(s)), state_step_at(s, i));
		assert_string_equal(sb_text(&text), n->steps.at[i]);
	}
}

/* Expects the same state as after taking the current steps from the start. */
static void assert_as_taken(struct fixture *f)
{
	struct state *again = state_new(f->e);

	assert_int_equal(f->ui->history.line.len, state_length(f->s));
	for (size_t i = 0; i < state_position(f->s); i++) {
		assert_int_equal(step_history_step(f->ui, f->ui->history.line.at[i])->number, i + 1);
		state_step(again, &step_history_step(f->ui, f->ui->history.line.at[i])->step, NULL);
	}
	for (uint32_t shard = 0; shard < f->m->nshards; shard++)
		assert_true(outcomes_equal(state_outcome(again, shard), state_outcome(f->s, shard), false));
	state_free(again);
}

static void random_walks__keep_state_tree_and_journal_together(void **state)
{
	static const char *const keys[] = {"u", "u", "u", "]", "]", "1K", "1jK", "1jjD", "1kD", "1R", "4b", "4x", "4j<Enter>",
	                                   "4k<Enter>", "4jj<Enter>", "4kkk<Enter>", "4G<Enter>", "4gjx", "4Gx", "4=", "<Esc>"};
	struct rng r = rng_seeded(first_seed(SEED) + 3);

	(void)state;
	for (uint32_t round = 0, rounds = random_cases(60); round < rounds; round++) {
		struct fixture f = open_example();
		struct notes notes = {0};
		struct ui_journal journal = {.with = &notes, .moved = note_move};

		f.ui->journal = &journal;
		for (int i = 0; i < 60; i++) {
			press(&f, keys[rng_below(&r, COUNT_OF(keys))]);
			assert_as_taken(&f);
			assert_noted(&notes, f.s);
		}
		f.ui->journal = NULL;
		while (notes.steps.len)
			free(notes.steps.at[--notes.steps.len]);
		vec_free(&notes.steps);
		release(&f);
	}
}

/* ---- scenarios with descriptions ---- */

static const char told[] =
	"faultline: 1\ntitle: Told\nabout: |\n  A first line\n  goes on.\n\n  - a point\nlevels: [node]\n"
	"topology: {a: {}, b: {}, c: {}}\nservices: {kv: {replicas: [a, b, c]}}\n"
	"scenarios:\n  one: [kill a]\n  two: [{do: kill a, say: a is lost}, kill b, {do: heal, say: they are back}]\n";

static void scenarios__begin_at_their_start(void **state)
{
	struct fixture f = open_text(told, 80, 24, true);

	(void)state;
	press(&f, ":kill c<Enter>");
	assert_shows(press(&f, ":scenario two<Enter>"), "step 0 of 3");
	assert_shows(press(&f, "]"), "a is lost");
	press(&f, "]]4");
	assert_shows(row(&f, " here "), "3b heal here");
	assert_shows(screen(&f), "kill c");
	press(&f, "oj");
	assert_shows(row(&f, NULL), "two 3 scenario of the file");
	assert_shows(screen(&f), "kill a then kill b then heal");
	press(&f, "gk<Enter>");
	assert_int_equal(state_length(f.s), 1);
	assert_int_equal(state_position(f.s), 0);
	assert_shows(press(&f, ":scenario tow<Enter>"), "the file has no scenario 'tow'; did you mean 'two'?");
	assert_shows(press(&f, ":scenario<Enter>"), "Which scenario or session?");
	assert_shows(press(&f, "<Esc>:scenario t<Tab>"), "scenario two");
	release(&f);
}

static void notes__tell_of_the_file_and_its_steps(void **state)
{
	struct fixture f = open_text(told, 80, 24, true), mute = open_example();

	(void)state;
	assert_shows(press(&f, "i"), "  A first line goes on.\n\n  - a point\n");
	assert_hides(screen(&f), "a is lost");
	press(&f, "<Esc>:scenario two<Enter>]i");
	assert_shows(screen(&f), "1 kill a <here>\n    a is lost\n");
	assert_shows(screen(&f), "3 heal\n    they are back\n");
	assert_shows(press(&mute, "i"), "The file has no description");
	release(&f);
	release(&mute);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(steps__changed_what_whatif_says),
		cmocka_unit_test(recoveries__take_as_long_as_whatif_says),
		cmocka_unit_test(recoveries__have_their_parts_in_order),
		cmocka_unit_test(a_recovery_by_hand__takes_the_sum_of_its_parts),
		cmocka_unit_test(differences__are_those_of_the_reports),
		cmocka_unit_test(a_step_after_undo__begins_a_branch),
		cmocka_unit_test(the_same_step__is_taken_again),
		cmocka_unit_test(branches__begin_and_end_by_hand),
		cmocka_unit_test(the_strip__names_the_branch_that_redo_follows),
		cmocka_unit_test(undo_and_redo__work_where_the_world_is_looked_at),
		cmocka_unit_test(a_step_that_changes_nothing__is_none),
		cmocka_unit_test(branches__outlive_another_reading),
		cmocka_unit_test(scenarios__begin_at_their_start),
		cmocka_unit_test(notes__tell_of_the_file_and_its_steps),
		cmocka_unit_test(random_walks__keep_state_tree_and_journal_together),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
