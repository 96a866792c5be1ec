/* Tests the prompt: actions, completion, editing and history. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/wording.h"
#include "ui/view/view_p.h"

static void prompt__takes_the_grammar_of_actions(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, ":kill a and drain us-1 then heal a<Enter>");
	assert_int_equal(state_length(f.s), 2);
	assert_int_equal(state_step_at(f.s, 0)->nactions, 2);
	assert_shows(press(&f, ":kill nowhere<Enter>"), "nowhere");
	assert_int_equal(state_length(f.s), 2);
	release(&f);
}

static void prompts__open_in_services_and_in_answers(void **state)
{
	static const char *const views[] = {"6", "w", "d", "m", "W", "S"};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(views); i++) {
		struct fixture f = open_example();

		press(&f, views[i]);
		assert_shows(press(&f, ":kill us-1"), " :  kill us-1");
		press(&f, "<Enter>");
		assert_int_equal(state_length(f.s), 1);
		press(&f, "<Esc>");
		press(&f, views[i]);
		assert_shows(press(&f, "s"), "can't have a name");
		press(&f, "fg1<Enter>");
		assert_int_equal(ui_front_id(f.ui), VIEW_SHARDS);
		assert_true(shards_are_filtered(f.ui));
		release(&f);
	}
}

static void filter__finds_the_leader_of_each_side(void **state)
{
	(void)state;
	struct fixture f = open_text(fenceless, 100, 24, true);

	press(&f, ":isolate east<Enter>");
	assert_hides(press(&f, "fsplit leader:east<Enter>"), "no shard passes");
	assert_hides(press(&f, "fsplit leader:west<Enter>"), "no shard passes");
	assert_shows(press(&f, "fsplit leader:cloud<Enter>"), "no shard passes");
	release(&f);
}

static void heal__names_the_domain_inside_that_was_killed(void **state)
{
	(void)state;
	struct fixture f = open_text(fenceless, 100, 24, true);

	assert_shows(press(&f, ":kill e1<Enter>:heal east<Enter>"), "taken down: 'heal e1'");
	release(&f);
}

static void services_with_one_shard__are_called_services(void **state)
{
	static const char *const views[] = {"1", "4", "w", "W"};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(views); i++) {
		struct fixture f = open_text(fenceless, 100, 24, true);

		press(&f, ":kill east<Enter>");
		assert_hides(press(&f, views[i]), " shard");
		assert_hides(screen(&f), "Shards hurt");
		release(&f);
	}
}

static void map__shows_an_overload_after_a_repair(void **state)
{
	(void)state;
	struct fixture f = open_text(
		"faultline: 1\nlevels: [host]\ntopology: [h1, h2, h3, h4]\n"
		"domains: {host: {capacity: 10GB, load: 70%}}\n"
		"services: {vms: {system: ceph, size: 2GB, groups: {a: [h1, h2, h3], b: [h2, h3, h4]}}}\n",
		100, 24, true);

	press(&f, "1:kill h1 then repair<Enter>");
	assert_shows(screen(&f), " 140%");
	release(&f);
}

static void prompt__quits_by_any_usual_name(void **state)
{
	static const char *const names[] = {"quit", "quit ", "q", "q!", "exit", "wq"};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(names); i++) {
		struct fixture f = open_example();

		press(&f, ":");
		ui_update(f.ui, &(struct event){.kind = EVENT_PASTE, .text = names[i]});
		assert_int_equal(ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = K_ENTER}), UI_QUIT);
		release(&f);
	}
}

static void prompt__completes_verbs_names_and_tails(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, ":ki<Tab>"), "\n :  kill");
	assert_shows(press(&f, "us<Tab>"), "us  us-1");
	assert_shows(press(&f, "-<Tab>"), "\n :  kill us-1");
	assert_shows(press(&f, "and dr<Tab>fe<Tab>"), "\n :  kill us-1 and drain feed");
	assert_shows(press(&f, "<C-u>kill eu-1/<Tab>"), "eu-1/a  eu-1/b");
	assert_shows(press(&f, "<C-u>accept k<Tab>/<Tab>"), "kv/g1  kv/g2  kv/g3");
	assert_shows(press(&f, "<C-u>accept kv<Tab>and<Tab>"), "\n :  accept kv and");
	assert_shows(press(&f, "<C-u>kill zz<Tab>"), "no name matches");
	press(&f, "<Esc>");
	assert_int_equal(state_length(f.s), 0);
	release(&f);
}

/*
 * If no name starts with the text, completion looks for names that end with it or contain it,
 * including paths.
 */
static void prompt__completes_by_any_part(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [az, rack, node]\n"
	                             "topology: {'az-(1..4)': {'rack-(01..09)': ['node-(01..05)']}}\n"
	                             "services: {orders: {groups: {part-7: [az-1/rack-01/node-01], part-17: [az-2/rack-01/node-01]}}}\n",
	                             80, 24, true);

	assert_shows(press(&f, ":kill rack-07/node-03<Tab>"), " az-1/rack-07/node-03  az-2/rack-07/node-03  az-3/rack-07/node-03  +1\n");
	assert_shows(press(&f, "<C-u>kill 3/rack-07/node-03<Tab>"), "\n :  kill az-3/rack-07/node-03");
	assert_shows(press(&f, "<C-u>kill ODE-05<Tab>"), "az-1/rack-01/node-05  az-1/rack-02/node-05");
	assert_shows(press(&f, "<C-u>accept t-7<Tab>"), "\n :  accept orders/part-7");
	assert_shows(press(&f, "<C-u>accept t-1<Tab>"), "\n :  accept orders/part-17");
	press(&f, "<Esc>");
	release(&f);
}

static void filter__is_completed(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "2fsto<Tab>"), "\n filter  stopped");
	assert_shows(press(&f, "i<Tab>us-<Tab>"), "\n filter  stopped in:us-1");
	assert_shows(press(&f, "<C-u>service:so<Tab>"), "\n filter  service:solo");
	assert_shows(screen(&f), "filtered: 1 of 4 (service:solo)");
	assert_shows(press(&f, "<C-u>data:st<Tab>"), "\n filter  data:stale");
	assert_shows(press(&f, "<C-u>zz<Tab>"), "no name matches");
	press(&f, "<Esc>");
	release(&f);
}

static void prompt__edits_and_remembers(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, ":kll a<Home><Right>i<Enter>");
	assert_int_equal(state_length(f.s), 1);
	assert_shows(press(&f, ":<Up>"), "\n :  kill a");
	assert_shows(press(&f, "<C-w>b"), "\n :  kill b");
	assert_shows(press(&f, "<BS><BS><BS><BS><BS><BS>"), "\n :  ");
	assert_hides(press(&f, "<BS>"), "\n :  ");
	release(&f);
}

/* In plain mode, a command can be typed while a view is open. */
static void filter__closes_an_open_view(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, ":help<Enter>"), "Make it fail");
	ui_run_text(f.ui, "filter in:c");
	assert_hides(screen(&f), "Make it fail");
	assert_shows(screen(&f), "filtered: 2 of 4 (in:c)");
	release(&f);
}

static void prompt__runs_commands_by_name(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, ":help<Enter>"), "Make it fail");
	press(&f, "q");
	assert_shows(press(&f, ":filter in:c<Enter>"), "filtered: 2 of 4 (in:c)");
	assert_shows(press(&f, "<Esc>1:search us-1<Enter>"), "K kill us-1");
	press(&f, "?");
	press(&f, "<Esc>:kill a<Enter>:undo<Enter>");
	assert_int_equal(state_position(f.s), 0);
	press(&f, ":");
	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'q'});
	assert_int_equal(ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = K_ENTER}), UI_QUIT);
	release(&f);
}

static void prompt__shows_what_enter_would_do(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [az, node]\ntopology: {AZ-1: [a1, a2], AZ-2: [b1]}\n"
	                             "services:\n  orders: {system: raft, replicas: [a1, a2, b1]}\n",
	                             80, 24, false);

	assert_hides(screen(&f), "If you press Enter");
	assert_shows(press(&f, ":kill AZ-1"), " If you press Enter");
	assert_shows(screen(&f), "may lose:   orders (writes)\n");
	assert_shows(screen(&f), "orders: down (" SAYS_QUORUM(1, 2) ")\n");
	assert_hides(press(&f, " and dr"), "If you press Enter"); /* the action is incomplete */
	/* for several steps, the final result */
	assert_shows(press(&f, "<C-u>kill AZ-1 then kill AZ-2"), "orders (all data)\n");
	assert_shows(screen(&f), "orders: down (" SAYS_QUORUM(0, 2) ")\n");
	assert_shows(press(&f, "<C-u>kill AZ-1 then heal AZ-1"), "All services would keep running.\n");
	press(&f, "<C-u>kill AZ-1<Enter>");
	assert_shows(press(&f, ":heal AZ-1"), "orders would run again.\n");
	assert_int_equal(state_length(f.s), 1);
	release(&f);
}

static void paste__reaches_prompts_only(void **state)
{
	(void)state;
	struct fixture f = open_example();
	struct event paste = {.kind = EVENT_PASTE, .text = "KKq\nkill eu\n"};

	assert_int_equal(ui_update(f.ui, &paste), UI_GO_ON);
	assert_int_equal(state_length(f.s), 0);
	assert_shows(screen(&f), "can only paste at a prompt");
	press(&f, ":");
	ui_update(f.ui, &paste);
	assert_shows(screen(&f), "\n :  KKq kill eu");
	assert_int_equal(state_length(f.s), 0);
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(prompt__takes_the_grammar_of_actions),
		cmocka_unit_test(prompts__open_in_services_and_in_answers),
		cmocka_unit_test(filter__finds_the_leader_of_each_side),
		cmocka_unit_test(heal__names_the_domain_inside_that_was_killed),
		cmocka_unit_test(services_with_one_shard__are_called_services),
		cmocka_unit_test(map__shows_an_overload_after_a_repair),
		cmocka_unit_test(prompt__quits_by_any_usual_name),
		cmocka_unit_test(prompt__completes_verbs_names_and_tails),
		cmocka_unit_test(prompt__completes_by_any_part),
		cmocka_unit_test(filter__is_completed),
		cmocka_unit_test(prompt__edits_and_remembers),
		cmocka_unit_test(filter__closes_an_open_view),
		cmocka_unit_test(prompt__runs_commands_by_name),
		cmocka_unit_test(prompt__shows_what_enter_would_do),
		cmocka_unit_test(paste__reaches_prompts_only),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
