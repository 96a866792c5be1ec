/* Tests actions in the explorer: each is a single step that is reported and can be undone. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/wording.h"
#include "model/names.h"

static void kill__shows_its_effects_at_once(void **state)
{
	(void)state;
	struct fixture f = open_example();
	const char *s = press(&f, "jK");

	assert_shows(s, "start > kill eu-1");
	assert_shows(s, " OUTAGE   Both services stop (1 partly);");
	assert_shows(s, "2 may lose data, 1 of them everything.  eu-1 failed.\n");
	assert_non_null(strstr(row(&f, "- eu-1 "), "DEAD"));
	assert_shows(press(&f, "<Esc>"), "start > kill eu-1");
	release(&f);
}

static void kill__again_heals(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "jK<Esc>"), "K heal eu-1");
	assert_hides(screen(&f), "   D ");
	assert_shows(press(&f, "K"), "ALL SERVICES UP");
	assert_int_equal(state_position(f.s), 2);
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 0);
	assert_shows(screen(&f), "K kill eu-1   X isolate   u undo");
	assert_shows(press(&f, "D<Esc>"), "D heal it   K kill eu-1");
	assert_shows(press(&f, "D"), "drain eu-1 > heal eu-1");
	assert_int_equal(state_count_marks(f.s, MARK_DRAINED), 0);
	press(&f, "X");
	assert_true(state_partitioned(f.s));
	press(&f, "X");
	assert_false(state_partitioned(f.s));
	release(&f);
}

static void a_dead_box__is_not_offered_to_fail(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [az, node]\ntopology: {a: [n1, n2], b: [n3]}\n"
	                             "services: {kv: {replicas: [n1, n2, n3]}}\n", 100, 30, true);

	assert_hides(press(&f, ":kill n1 n2<Enter>1g"), "K kill"); /* because of all that is inside */
	assert_hides(screen(&f), "D shut");
	assert_hides(screen(&f), "If a fails");
	assert_shows(press(&f, "j"), "K heal n1");
	assert_hides(press(&f, "u:kill a<Enter>gj"), "K kill"); /* because of the box around it */
	assert_hides(screen(&f), "If n1 fails");
	assert_shows(press(&f, "u:drain a<Enter>gj"), "K kill n1"); /* its data can still go offline */
	assert_hides(screen(&f), "D shut");
	release(&f);
}

static void down__also_finds_stale_reads(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2]\n"
	                             "services: {db: {system: primary-standby, replicas: [n1, n2]}}\n",
	                             100, 30, true);

	assert_shows(press(&f, ":kill n1<Enter>"), "STALE R");
	assert_shows(press(&f, "fdown<Enter>"), "filtered: 1 of 1");
	assert_shows(screen(&f), "until promoted"); /* the row of the filter hides no shard */
	assert_shows(press(&f, ":filter status:down<Enter>"), "\n filtered: 0 of 1");
	release(&f);
}

static void accept__is_offered_only_where_it_helps(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	                             "services: {db: {system: primary-standby, replicas: [n1, n2]}}\n",
	                             100, 30, true);

	press(&f, ":isolate n2<Enter>"); /* a second primary would only cause a split brain */
	assert_hides(press(&f, "2<Enter>"), "A promote");
	assert_hides(screen(&f), "press A to");
	press(&f, ":join n2 then kill n1<Enter>2");
	assert_shows(screen(&f), "A promote");
	assert_shows(screen(&f), "press A to promote n2");
	release(&f);
}

/* The text about a shard names the keys R and A, also after 3 has moved there. */
static void remedies__work_where_they_are_shown(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	                             "services: {db: {system: raft, replicas: [n1, n2, n3]}}\n",
	                             100, 30, true);

	assert_shows(press(&f, ":kill n1 and kill n2<Enter>23"),
	             "press R to " SAYS_BRING_BACK " what it lacks");
	assert_shows(press(&f, "A"), "db: force a quorum on n3? writes resume");
	assert_shows(press(&f, "<Esc>R"), "n1 and n2 restored");
	release(&f);
}

/* The first kill loses writes of the leader. Later steps must not report that loss again. */
static void lost_writes__name_the_step_that_lost_them(void **state)
{
	static const char *const harmless[] = {"Z", "DD", "KK"}; /* n1 doesn't lead any more */
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	                             "services: {db: {system: redis-sentinel, replicas: [n1, n2, n3]}}\n",
	                             100, 30, true);

	assert_shows(press(&f, "1K"), "db lost data.  n1 failed.");
	assert_shows(press(&f, "K"), "LOST 1 s");
	for (size_t i = 0; i < sizeof(harmless) / sizeof(*harmless); i++) {
		assert_hides(press(&f, harmless[i]), "would lose writes");
	}
	/* n2 leads now */
	assert_shows(press(&f, "l2:kill n2<Enter>"), "n2 killed");
	assert_shows(screen(&f), "db lost data.  n2 failed.");
	release(&f);
}

/* Terminals don't report that a key is held down. The session detects it by time. */
static void held_key__changes_nothing(void **state)
{
	const struct event held = {.kind = EVENT_KEY, .key = 'K', .held = true};
	struct fixture f = open_example();

	(void)state;
	press(&f, "jK");
	for (int i = 0; i < 5; i++)
		ui_update(f.ui, &held);
	assert_int_equal(state_position(f.s), 1);
	assert_shows(screen(&f), "K heal eu-1");
	press(&f, ":");
	ui_update(f.ui, &held);
	assert_shows(screen(&f), ":  K");
	release(&f);
}

/* Forecasts mention another failure only while something is down. */
static void next_failure__is_the_first_one_after_a_heal(void **state)
{
	struct fixture f = open_example();

	(void)state;
	assert_shows(press(&f, "jK/eu-2<Enter>"), "also fails");
	assert_hides(press(&f, "/eu-1<Enter>K"), "also fails");
	assert_hides(screen(&f), "next failure");
	assert_shows(press(&f, "X/eu-2<Enter>"), "also fails");
	release(&f);
}

static void shared_death__names_what_is_shared(void **state)
{
	(void)state;
	struct fixture f = open_text(example, 130, 24, true);
	const char *s = press(&f, "GK");

	assert_string_equal(selected_name(&f), "feed");
	assert_non_null(strstr(row(&f, NULL), "DEAD"));
	assert_shows(s, "feed (power) failed, and a and d with it.");
	release(&f);
}

static void drain__stands_beside_the_name(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "jD"), "  eu-1 is shut down.\n");
	assert_non_null(strstr(row(&f, "- eu-1 "), "SHUT DOWN"));
	press(&f, "D");
	assert_int_equal(state_count_marks(f.s, MARK_DRAINED), 0);
	release(&f);
}

static void action_without_effect__says_why_and_is_no_step(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "jR"), "eu-1 is already up");
	assert_int_equal(state_length(f.s), 0);
	assert_shows(press(&f, "KD"), "eu-1 is killed: there is nothing to shut down.");
	assert_int_equal(state_length(f.s), 1);
	assert_shows(press(&f, "4K"), "K");
	assert_int_equal(state_length(f.s), 1);
	assert_shows(press(&f, "2A"), "promote solo/only: too few replicas are up");
	assert_shows(press(&f, "GA"), "Not needed: kv/g3 is still accepting writes.");
	assert_int_equal(state_length(f.s), 1);
	assert_shows(press(&f, "uu"), "Nothing to undo");
	release(&f);
}

/* `heal` doesn't end partitions. The message shows the action that does. */
static void heal_of_a_cut__says_what_ends_it(void **state)
{
	struct fixture f = open_example();

	(void)state;
	press(&f, "jX");
	assert_shows(press(&f, ":heal eu-1<Enter>"),
	             "eu-1 is cut off, not down. :join eu-1 reconnects it.");
	assert_shows(press(&f, ":heal a<Enter>"), "a is cut off, not down. :join eu-1 reconnects it.");
	assert_shows(press(&f, ":heal<Enter>"), "Domains are cut off, not down. :join eu-1 reconnects it.");
	press(&f, ":join eu-1<Enter>");
	assert_shows(press(&f, ":heal<Enter>"), "Nothing to restore: everything is up.");
	press(&f, ":cut a b<Enter>");
	assert_shows(press(&f, ":heal b<Enter>"), ":join a b reconnects it");
	press(&f, ":join a b<Enter>");
	assert_hides(screen(&f), "cut off");
	release(&f);
}

/* If the reasons name no domain, there is nothing to kill. */
static void the_foot__offers_what_can_be_done_here(void **state)
{
	struct fixture f = open_example();

	(void)state;
	assert_shows(press(&f, "jK"), "K heal eu-1   W recover   u undo");
	assert_hides(press(&f, "4"), "K kill");
	assert_shows(press(&f, "1<Space>"), "K heal the 1 marked");
	assert_shows(press(&f, "j<Space>"), "K kill the 2 marked");
	release(&f);
}

static void marked_domains__are_killed_in_one_step(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "jj<Space>j<Space>"), "If a and b fail -");
	press(&f, "GK");

	assert_int_equal(state_length(f.s), 1);
	assert_int_equal(state_step_at(f.s, 0)->nactions, 2);
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 2);
	assert_hides(screen(&f), "marked");
	assert_shows(screen(&f), "kill a b");
	release(&f);
}

static void accept__lets_a_stopped_shard_go_on(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "jK2/g2<Enter>A"),
	             "kv/g2: force a quorum on e? writes resume; it loses ");
	press(&f, "y");

	assert_true(state_outcome(f.s, shard_named(f.m, 0, "g2", 2))->accepted);
	assert_shows(screen(&f), "kv/g2: force a quorum on e: writes resume; it loses ");
	release(&f);
}

static void accept__is_not_done_without_a_yes(void **state)
{
	(void)state;
	static const char *const other[] = {"n", "<Enter>", "<Esc>", "K", " ", "A", "q"};
	struct fixture f = open_example();

	press(&f, "jK2/g2<Enter>");
	for (size_t i = 0; i < sizeof(other) / sizeof(*other); i++) {
		assert_shows(press(&f, "A"), "kv/g2: force a quorum on e?");
		assert_shows(press(&f, other[i]), "Nothing changed");
	}
	assert_int_equal(state_length(f.s), 1);
	press(&f, "A");
	ui_update(f.ui, &(struct event){.kind = EVENT_PASTE, .text = "y"});
	ui_update(f.ui, &(struct event){.kind = EVENT_CLICK, .x = 3, .y = 4});
	assert_int_equal(state_length(f.s), 1);
	assert_shows(screen(&f), "kv/g2: force a quorum on e?");
	release(&f);
}

static void accept_typed__asks_as_the_key_does(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, ":kill a b c<Enter>");
	assert_shows(press(&f, ":accept kv<Enter>"), "accept kv? 3 of 3 shards accept writes again; 3 lose writes");
	assert_shows(screen(&f), "y/N");
	assert_int_equal(state_length(f.s), 1);
	assert_shows(press(&f, "n"), "Nothing changed");
	assert_int_equal(state_length(f.s), 1);
	/* all actions wait for the confirmation */
	press(&f, ":heal then kill a b and accept kv/g2 then drain c<Enter>");
	assert_int_equal(state_length(f.s), 1);
	release(&f);

	f = open_example();
	press(&f, ":kill a b c<Enter>:accept kv<Enter>y");
	assert_int_equal(state_length(f.s), 2);
	assert_true(state_outcome(f.s, shard_named(f.m, 0, "g2", 2))->accepted);
	assert_shows(screen(&f), "accept kv: 3 of 3 shards accept writes again");
	press(&f, "u");
	assert_int_equal(state_position(f.s), 1);
	assert_false(state_outcome(f.s, shard_named(f.m, 0, "g2", 2))->accepted);
	/* no confirmation if nothing would be accepted */
	assert_shows(press(&f, "u:accept kv<Enter>"), "writes already work");
	release(&f);
}

static void cut__isolates_what_is_selected_and_joins_it_again(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "jX"), "eu-1 is cut off");
	assert_int_equal(state_length(f.s), 1);
	assert_shows(press(&f, "X"), "join eu-1");
	assert_int_equal(state_length(f.s), 2);
	release(&f);
}

static void two_marked_domains__are_cut_from_each_other(void **state)
{
	(void)state;
	struct fixture f = open_example();
	size_t n;

	press(&f, "j<Space>/us-1<Enter><Space>X");
	assert_int_equal(state_length(f.s), 1);
	assert_int_equal(state_step_at(f.s, 0)->actions[0].verb, VERB_CUT);
	assert_hides(screen(&f), "marked");
	assert_shows(screen(&f), "CUT");
	assert_shows(screen(&f), "X reconnect");
	press(&f, "/eu-1<Enter><Space>/us-1<Enter><Space>X");
	state_cuts(f.s, &n);
	assert_int_equal(n, 0);
	assert_int_equal(state_length(f.s), 2);
	release(&f);
}

static void a_domain_and_one_inside_it__are_not_cut(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "<Space>j<Space>X"), "lies inside");
	assert_int_equal(state_length(f.s), 0);
	assert_shows(screen(&f), "kill the 2 marked"); /* the marks stay */
	release(&f);
}

static void several_marked_domains__are_isolated_in_one_step(void **state)
{
	(void)state;
	struct fixture f = open_text(example, 100, 24, true);

	press(&f, "/eu-1<Enter><Space>/eu-2<Enter><Space>/us-1<Enter><Space>X");
	assert_int_equal(state_length(f.s), 1);
	assert_int_equal(state_step_at(f.s, 0)->nactions, 3);
	assert_shows(screen(&f), "eu-1, eu-2 and us-1 are cut off.");
	release(&f);
}

static void split_brain__names_its_sides_and_their_end(void **state)
{
	(void)state;
	struct fixture f = open_text(fenceless, 90, 24, true);

	assert_shows(press(&f, "X"), "east is cut off");
	assert_shows(screen(&f), " SPLIT BRAIN   db accepts writes on several sides and lost data.");
	press(&f, "2");
	assert_non_null(strstr(row(&f, ">db"), "SPLIT BRAIN"));
	assert_shows(press(&f, "g3"), "the sides of e1 and w1 each accept writes");
	assert_shows(screen(&f), "only one side keeps its writes");
	assert_shows(press(&f, "4"), "isolate east");
	assert_shows(press(&f, ":join east<Enter>"), "1 split brain ended");
	release(&f);
}

/* A step isn't successful if acknowledged writes are at risk. */
static void timeline__tells_of_newest_writes_at_stake(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: {a: {}, b: {}}\nservices:\n  db:\n"
	                             "    write: 1\n    failover: auto\n    lag: 1s\n"
	                             "    groups: {db: [a, {at: b, role: standby}]}\n",
	                             80, 24, true);
	struct summary sum;

	(void)state;
	press(&f, ":kill a<Enter>4");
	state_summary(f.s, &sum);
	assert_true(sum.data[DATA_SAFE] == 0 && sum.data[DATA_LOST] == 0);
	assert_shows(row(&f, "kill a"), "db lost data");
	release(&f);
}

static void timeline__steps_back_and_forward(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "jKjjK");
	assert_shows(press(&f, "["), "start > kill eu-1");
	assert_shows(press(&f, "]"), "kill eu-1 > kill b");
	press(&f, "4g<Enter>");
	assert_int_equal(state_position(f.s), 0);
	press(&f, "j<Enter>");
	assert_int_equal(state_position(f.s), 1);
	release(&f);
}

/* The frame after redo must be identical. After undo, only the timeline differs. */
static void undo__gives_back_the_first_frame(void **state)
{
	(void)state;
	struct fixture f = open_example();
	char *first = strdup(screen(&f)), *last;
	static const char *const acts = "KjDjKGK";

	last = strdup(press(&f, acts));
	press(&f, "uuuug");

	for (int y = 1; y < 23; y++) { /* the key bar offers redo */
		struct strbuf now = {0};
		char *was = first;

		for (int i = 0; i < y; i++)
			was = strchr(was, '\n') + 1;
		sb_add_row(&now, &f.grid, y);
		if (strncmp(sb_text(&now), " - start", 8) != 0) /* the timeline still shows undone steps */
			assert_memory_equal(was, sb_text(&now), now.len);
		sb_release(&now);
	}
	assert_int_equal(state_position(f.s), 0);
	press(&f, "<C-r><C-r><C-r>G<C-r>");
	for (int y = 0, at = 0; y < 16; y++) { /* rows below show the result of the last step */
		struct strbuf now = {0};

		sb_add_row(&now, &f.grid, y);
		assert_memory_equal(last + at, sb_text(&now), now.len);
		at += (int)strcspn(last + at, "\n") + 1;
		sb_release(&now);
	}
	free(first);
	free(last);
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(kill__shows_its_effects_at_once),
		cmocka_unit_test(kill__again_heals),
		cmocka_unit_test(a_dead_box__is_not_offered_to_fail),
		cmocka_unit_test(down__also_finds_stale_reads),
		cmocka_unit_test(accept__is_offered_only_where_it_helps),
		cmocka_unit_test(remedies__work_where_they_are_shown),
		cmocka_unit_test(lost_writes__name_the_step_that_lost_them),
		cmocka_unit_test(held_key__changes_nothing),
		cmocka_unit_test(next_failure__is_the_first_one_after_a_heal),
		cmocka_unit_test(shared_death__names_what_is_shared),
		cmocka_unit_test(drain__stands_beside_the_name),
		cmocka_unit_test(action_without_effect__says_why_and_is_no_step),
		cmocka_unit_test(heal_of_a_cut__says_what_ends_it),
		cmocka_unit_test(the_foot__offers_what_can_be_done_here),
		cmocka_unit_test(marked_domains__are_killed_in_one_step),
		cmocka_unit_test(accept__lets_a_stopped_shard_go_on),
		cmocka_unit_test(accept__is_not_done_without_a_yes),
		cmocka_unit_test(accept_typed__asks_as_the_key_does),
		cmocka_unit_test(cut__isolates_what_is_selected_and_joins_it_again),
		cmocka_unit_test(two_marked_domains__are_cut_from_each_other),
		cmocka_unit_test(a_domain_and_one_inside_it__are_not_cut),
		cmocka_unit_test(several_marked_domains__are_isolated_in_one_step),
		cmocka_unit_test(split_brain__names_its_sides_and_their_end),
		cmocka_unit_test(timeline__steps_back_and_forward),
		cmocka_unit_test(timeline__tells_of_newest_writes_at_stake),
		cmocka_unit_test(undo__gives_back_the_first_frame),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
