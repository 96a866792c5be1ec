/* Tests repairing a placement on a terminal, by keys and by mouse, and that saving loses nothing. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/text.h"
#include "lib/harness.h"

#define PATIENCE 20000 /* in milliseconds */
#define RIGHT "\x1b[C"
#define DOWN "\x1b[B"
#define DELETE "\x1b[3~"

static char *program, *shop, *start_folder;
static char folder[64];

static char *read_text(const char *path)
{
	FILE *in = fopen(path, "rb");
	struct strbuf text = {0};

	assert_non_null(in);
	for (int c; (c = getc(in)) != EOF;)
		sb_addc(&text, (char)c);
	fclose(in);
	return text.text;
}

static void write_text(const char *path, const char *text)
{
	FILE *out = fopen(path, "wb");

	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
}

/* Returns the text with the first `old` replaced. */
static char *replaced(const char *text, const char *old, const char *new)
{
	const char *at = strstr(text, old);
	struct strbuf result = {0};

	assert_non_null(at);
	sb_addf(&result, "%.*s%s%s", (int)(at - text), text, new, at + strlen(old));
	return result.text;
}

static void assert_file(const char *path, const char *text)
{
	CLEANUP(free_pointer) char *now = read_text(path);

	assert_string_equal(now, text);
}

static int enter_folder(void **state)
{
	(void)state;
	strcpy(folder, "/tmp/faultline-edit-XXXXXX");
	if (!mkdtemp(folder) || chdir(folder))
		return -1;
	write_text("shop.yaml", shop);
	return 0;
}

static int leave_folder(void **state)
{
	char command[160];

	(void)state;
	snprintf(command, sizeof(command), "rm -rf %s", folder);
	return chdir(start_folder) || system(command);
}

static struct harness *start(const char *const argv[])
{
	return harness_start_with(24, 80, (const char *[]){"FAULTLINE_JOURNAL=journal.db", NULL}, argv);
}
#define START(...) start((const char *[]){program, __VA_ARGS__, NULL})

static void expect(struct harness *h, const char *text)
{
	if (!harness_wait(h, text, PATIENCE))
		fail_msg("'%s' is not on the screen:\n%s", text, harness_screen(h));
}

static void press(struct harness *h, const char *keys, const char *result)
{
	harness_send(h, keys);
	expect(h, result);
}

static void quit(struct harness *h, const char *keys)
{
	harness_send(h, keys);
	assert_int_equal(harness_stop(h), 0);
	assert_true(harness_modes_restored(h));
	harness_free(h);
}

static int run(struct harness *h)
{
	assert_true(harness_wait_exit(h, PATIENCE));
	int status = harness_stop(h);

	harness_free(h);
	return status;
}

static void go_to_grid(struct harness *h)
{
	expect(h, "S fix");
	harness_send(h, "7");
	expect(h, "M move");
}

static struct harness *open_shop(void)
{
	struct harness *h = START("shop.yaml");

	go_to_grid(h);
	return h;
}

static struct harness *open_shop_with_edit(void)
{
	struct harness *h = open_shop();

	press(h, "M\r", "1 edit not saved");
	return h;
}

static void assert_shop_is_repaired(const char *path)
{
	CLEANUP(free_pointer) char *repaired = replaced(shop, "[a2, a4, b2]", "[a2, c2, b2]");

	assert_file(path, repaired);
	assert_int_equal(run(START("check", path)), 0);
}

/* ---- the screen ---- */

struct spot { int x, y; };

/* Finds a text in the first row that contains `beside`. Counts from 1, as the mouse does. */
static struct spot find(struct harness *h, const char *beside, const char *text)
{
	const char *screen = harness_screen(h), *row = strstr(screen, beside);
	struct spot spot = {1, 1};

	assert_non_null(row);
	while (row > screen && row[-1] != '\n')
		row--;
	for (const char *at = screen; at < row; at++)
		spot.y += *at == '\n';
	const char *found = strstr(row, text);

	assert_true(found && found < strchr(row, '\n'));
	spot.x += (int)utf8_count(row, (size_t)(found - row));
	return spot;
}

enum { BUTTON_DOWN = 0, BUTTON_MOVES = 32, BUTTON_UP = -1 };

static void mouse(struct harness *h, int button, struct spot at)
{
	char report[32];

	snprintf(report, sizeof(report), "\x1b[<%d;%d;%d%c", button < 0 ? 0 : button, at.x, at.y,
	         button < 0 ? 'm' : 'M');
	harness_send(h, report);
}

static void click(struct harness *h, const char *text)
{
	expect(h, text);
	struct spot at = find(h, text, text);

	mouse(h, BUTTON_DOWN, at);
	mouse(h, BUTTON_UP, at);
}

/* ---- repairing ---- */

static void keys__repair_the_shop(void **state)
{
	struct stat st;

	(void)state;
	assert_int_equal(run(START("check", "shop.yaml")), 1);
	assert_int_equal(chmod("shop.yaml", 0640), 0);
	struct harness *h = open_shop();

	press(h, "K", "DOWN");
	press(h, "M", "A replica of sessions, from a4");
	expect(h, "from a4 to c2");
	expect(h, "was DOWN");
	press(h, "h", "A requirement would be missed");
	press(h, RIGHT, "Its requirements would be met");
	press(h, "\r", "Its requirements are");
	expect(h, "1 edit not saved");
	assert_true(harness_wait_gone(h, "DOWN", PATIENCE));
	press(h, "E", "+    replicas: [a2, c2, b2]");
	expect(h, "Write shop.yaml? y/N");
	expect(h, "A comment still mentions a4");
	assert_file("shop.yaml", shop);
	press(h, "y", "Wrote shop.yaml");
	assert_true(harness_wait_gone(h, "not saved", PATIENCE));
	quit(h, "q");
	assert_shop_is_repaired("shop.yaml");
	assert_true(stat("shop.yaml", &st) == 0 && (st.st_mode & 0777) == 0640);
}

static void the_mouse__repairs_the_shop(void **state)
{
	struct harness *h = open_shop();
	struct spot from = find(h, " sessions", "●"), to = {find(h, "zone-c", "zone-c").x + 2, from.y};

	(void)state;
	assert_true(harness_wait_bytes(h, "\x1b[?1002h", PATIENCE));
	mouse(h, BUTTON_DOWN, from);
	mouse(h, BUTTON_MOVES, to);
	expect(h, "from a4 to c2");
	mouse(h, BUTTON_UP, to);
	expect(h, "1 edit not saved");
	click(h, "E save");
	click(h, "y yes");
	expect(h, "Wrote shop.yaml");
	quit(h, "q");
	assert_shop_is_repaired("shop.yaml");
}

static void a_drag_that_ends_outside__changes_nothing(void **state)
{
	struct harness *h = open_shop();
	struct spot from = find(h, " sessions", "●");

	(void)state;
	mouse(h, BUTTON_DOWN, from);
	mouse(h, BUTTON_MOVES, (struct spot){from.x + 12, from.y});
	expect(h, "MOVING");
	mouse(h, BUTTON_UP, (struct spot){2, from.y});
	assert_true(harness_wait_gone(h, "MOVING", PATIENCE));
	quit(h, "q");
}

static void typed_commands__repair_the_shop(void **state)
{
	struct harness *h = START("--plain", "shop.yaml");

	(void)state;
	expect(h, "Type a command");
	press(h, "move sessions a4\n", "In zone-c, on c2: Its requirements would be met");
	press(h, "zone-c\nenter\n", "1 edit not saved");
	press(h, "quit\n", "Quit anyway? y/N");
	press(h, "no\nsave\n", "New line: replicas: [a2, c2, b2]");
	press(h, "yes\n", "Wrote shop.yaml");
	quit(h, "quit\n");
	assert_shop_is_repaired("shop.yaml");
}

static void undo__takes_edits_and_failures_in_their_order(void **state)
{
	struct harness *h = open_shop();

	(void)state;
	press(h, "KM\r:kill b1\r", "kill b1");
	press(h, "u", "1 edit not saved");
	press(h, "u", "Undone. sessions: moved from a4 to c2");
	expect(h, "DOWN");
	assert_true(harness_wait_gone(h, "not saved", PATIENCE));
	press(h, "uu", "Nothing to undo");
	press(h, "]", "DOWN");
	press(h, "]", "1 edit not saved");

	/* also after saving */
	press(h, "Ey", "Wrote shop.yaml");
	press(h, "u", "1 edit not saved");
	press(h, "E", "+    replicas: [a2, a4, b2]");
	press(h, "y", "Wrote shop.yaml");
	quit(h, "q");
	assert_file("shop.yaml", shop);
}

static void plus_and_delete__change_an_included_file(void **state)
{
	static const char main_text[] = "faultline: 1\nlevels: [az, node]\ninclude: [more/db.yaml]\n"
	                                "topology: {a: [a1, a2], b: [b1], c: [c1]}\n";

	(void)state;
	assert_int_equal(mkdir("more", 0700), 0);
	write_text("main.yaml", main_text);
	write_text("real.yaml", "faultline: 1\r\nservices:\r\n  db:\r\n    survive: [az]\r\n"
	                        "    replicas:\r\n      - a1 # old\r\n      - b1\r\n");
	assert_int_equal(symlink("../real.yaml", "more/db.yaml"), 0);
	struct harness *h = START("main.yaml");

	go_to_grid(h);
	press(h, DOWN "+", "A replica of db, on c1");
	press(h, "\r", "1 edit not saved");
	press(h, ":add-replica db a2\r", "A replica of db, on a2");
	press(h, "\r", "2 edits not saved");
	press(h, DELETE DOWN, "The leader of db, on a1");
	press(h, "\rE", "Write more/db.yaml? y/N");
	press(h, "y", "Wrote more/db.yaml");
	quit(h, "q");
	assert_file("main.yaml", main_text);
	assert_file("real.yaml", "faultline: 1\r\nservices:\r\n  db:\r\n    survive: [az]\r\n"
	                         "    replicas:\r\n      - b1\r\n      - c1\r\n      - a2\r\n");
	assert_int_equal(run(START("check", "main.yaml")), 0);
}

/* ---- nothing is lost ---- */

static void a_file_that_has_changed__is_not_overwritten(void **state)
{
	CLEANUP(free_pointer) char *other = replaced(shop, "[a1, b1, c1]", "[a1, b1, c3]");
	CLEANUP(free_pointer) char *both = replaced(other, "[a2, a4, b2]", "[a2, c2, b2]");
	struct harness *h = open_shop_with_edit();

	(void)state;
	press(h, "E", "Write shop.yaml? y/N");
	write_text("shop.yaml", other);
	harness_send(h, "y");
	expect(h, "has changed on disk");
	expect(h, "file has changed");
	assert_file("shop.yaml", other);
	press(h, "E", "Can't save: shop.yaml has changed on disk");
	press(h, "r", "Reloaded shop.yaml");
	expect(h, "1 edit not saved");
	press(h, "Ey", "Wrote shop.yaml");
	quit(h, "q");
	assert_file("shop.yaml", both);
}

/* The limit for the size of files acts like a full disk, also for root. */
static void a_failed_write__keeps_the_file_and_the_edits(void **state)
{
	struct harness *h = start((const char *[]){
		"sh", "-c", "ulimit -f 1; exec \"$0\" --no-journal shop.yaml", program, NULL});

	(void)state;
	go_to_grid(h);
	press(h, "M\rEy", "Not saved: can't write shop.yaml: File too large");
	press(h, "E", "+    replicas: [a2, c2, b2]");
	press(h, "n", "1 edit not saved");
	quit(h, "qy");
	assert_file("shop.yaml", shop);
	assert_int_equal(system("test \"$(ls)\" = shop.yaml"), 0);
}

static void quitting__asks_once_and_the_session_keeps_the_edits(void **state)
{
	struct harness *h = open_shop_with_edit();

	(void)state;
	press(h, "q", "1 edit is not saved. Quit anyway? y/N");
	press(h, "n", "Your edits are kept");
	press(h, "\x03", "Quit anyway?");
	quit(h, "\x03");
	assert_file("shop.yaml", shop);
	h = START("replay", "1");
	expect(h, "1 edit not saved");
	press(h, "Ey", "Wrote shop.yaml");
	quit(h, "q");
	assert_shop_is_repaired("shop.yaml");
	h = START("replay", "1");
	expect(h, "session 1");
	quit(h, "q"); /* the file has the edit now */
}

static void a_screen_that_is_not_the_file__has_a_lasting_label(void **state)
{
	CLEANUP(free_pointer) char *typo = replaced(shop, "[a2, a4, b2]", "[a2, a44, b2]");
	struct harness *h = open_shop();

	(void)state;
	write_text("shop.yaml", typo);
	expect(h, "Not reloaded");
	press(h, "K", "DOWN");
	expect(h, "file has an error, line 28");
	assert_int_equal(unlink("shop.yaml"), 0);
	expect(h, "file is missing");
	write_text("shop.yaml", shop);
	expect(h, "Reloaded shop.yaml");
	assert_true(harness_wait_gone(h, "file is", PATIENCE));
	quit(h, "q");
}

static void unsaved_edits__are_offered_at_the_next_start(void **state)
{
	(void)state;
	quit(open_shop_with_edit(), "qy");
	struct harness *h = START("shop.yaml");

	expect(h, "1 unsaved edit from");
	press(h, "o", "and 1 edit");
	press(h, "\r", "1 edit not saved");
	press(h, "Ey", "Wrote shop.yaml");
	quit(h, "q");
	assert_shop_is_repaired("shop.yaml");
	h = START("shop.yaml");
	expect(h, "Nothing real is touched");
	quit(h, "q");
}

static void a_file_with_hard_links__is_saved_under_another_name(void **state)
{
	(void)state;
	assert_int_equal(link("shop.yaml", "linked.yaml"), 0);
	struct harness *h = open_shop_with_edit();

	press(h, "E", "would lose its hard links");
	press(h, "y", "Wrote shop-edited.yaml");
	quit(h, "q");
	assert_file("shop.yaml", shop);
	assert_shop_is_repaired("shop-edited.yaml");
}

static void an_edit_that_no_longer_fits__is_named(void **state)
{
	CLEANUP(free_pointer) char *other = replaced(shop, "[a2, a4, b2]", "[a2, a3, b2]");
	struct harness *h = open_shop_with_edit();

	(void)state;
	write_text("shop.yaml", other);
	expect(h, "has changed on disk");
	press(h, "r", "Dropped: sessions: moved from a4 to c2");
	quit(h, "q");
}

static void a_replica__becomes_the_leader(void **state)
{
	CLEANUP(free_pointer) char *swapped = replaced(shop, "[a1, b1, c1]", "[b1, a1, c1]");
	struct harness *h = open_shop();

	(void)state;
	press(h, DOWN RIGHT "L", "b1 in zone-b (leader)");
	press(h, "Ey", "Wrote shop.yaml");
	quit(h, "q");
	assert_file("shop.yaml", swapped);
}

static void a_piped_file__takes_keys_from_the_terminal(void **state)
{
	struct harness *h = start(
		(const char *[]){"sh", "-c", "cat shop.yaml | \"$0\" -", program, NULL});

	(void)state;
	go_to_grid(h);
	press(h, "K", "OUTAGE");
	quit(h, "q");
}

/* ---- what is never changed ---- */

static void render__shows_the_patch_and_never_writes(void **state)
{
	struct harness *h = START("render", "-p", "replicas", "-k", "M<Enter>E", "shop.yaml");

	(void)state;
	expect(h, "+    replicas: [a2, c2, b2]");
	assert_int_equal(run(h), 0);
	h = START("render", "-p", "replicas", "-k", "M<Enter>Ey", "shop.yaml");
	expect(h, "never writes");
	assert_int_equal(run(h), 0);
	assert_int_equal(system("test \"$(ls)\" = shop.yaml"), 0);
	assert_file("shop.yaml", shop);
}

static void the_example__is_saved_under_a_new_name(void **state)
{
	struct harness *h = start((const char *[]){program, NULL});

	(void)state;
	write_text("demo.yaml", shop);
	expect(h, "S fix");
	press(h, "S", "Enter apply");
	press(h, "\rE", "Write demo-2.yaml? y/N");
	press(h, "y", "Wrote demo-2.yaml");
	quit(h, "q");
	assert_file("demo.yaml", shop);
	assert_int_equal(run(START("check", "demo-2.yaml")), 0);
}

static const char topics[] =
	"Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=1\n"
	"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n"
	"Topic: logs\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=1\n"
	"\tTopic: logs\tPartition: 0\tLeader: 3\tReplicas: 3,2\tIsr: 3,2\n";

static void exports__get_a_plan(void **state)
{
	(void)state;
	write_text("topics.txt", topics);
	struct harness *h = START("topics.txt");

	expect(h, "? help");
	press(h, ":add-replica kafka-min1/orders-0 broker-3\r\r", "1 edit not saved");
	press(h, "E", "Write reassignment.json? y/N");
	press(h, "y", "1 edit only planned");
	quit(h, "q");
	assert_file("topics.txt", topics);
	CLEANUP(free_pointer) char *plan = read_text("reassignment.json");
	char *end = plan;

	for (const char *at = plan; *at; at++)
		if (*at > ' ')
			*end++ = *at;
	*end = '\0';
	assert_string_equal(plan, "{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,"
	                          "\"replicas\":[1,2,3]}]}");
}

static void a_live_cluster__keeps_the_edits_and_says_when_it_is_behind(void **state)
{
	CLEANUP(free_pointer) char *changed = replaced(topics, "Leader: 3\tReplicas: 3,2\tIsr: 3,2",
	                                               "Leader: 3\tReplicas: 3,1\tIsr: 3,1");

	(void)state;
	write_text("topics.txt", topics);
	struct harness *h = START("watch", "--every", "1s", "--", "cat", "topics.txt");

	expect(h, "? help");
	press(h, ":add-replica kafka-min1/orders-0 broker-3\r\r", "1 edit not saved");
	assert_int_equal(unlink("topics.txt"), 0);
	expect(h, "last update failed");
	write_text("topics.txt", changed);
	expect(h, "Reloaded");
	assert_true(harness_wait_gone(h, "last update failed", PATIENCE));
	press(h, "E", "Write reassignment.json? y/N");
	quit(h, "yq");
	assert_file("topics.txt", changed);
}

static void a_student__solves_an_exercise(void **state)
{
	(void)state;
	assert_int_equal(run(START("lesson", "e1", "--start")), 0);
	assert_int_equal(run(START("lesson", "e1", "--grade")), 1);
	struct harness *h = START("three-replicas-answer.yaml");

	expect(h, "M move");
	press(h, DOWN "M" RIGHT "\r", "1 edit not saved");
	press(h, "hM" RIGHT RIGHT "\r", "2 edits not saved");
	press(h, "Ey", "Wrote three-replicas-answer.yaml");
	quit(h, "q");
	assert_int_equal(run(START("lesson", "e1", "--grade")), 0);
}

int main(void)
{
#define IN_FOLDER(test) cmocka_unit_test_setup_teardown(test, enter_folder, leave_folder)
	const struct CMUnitTest tests[] = {
		IN_FOLDER(keys__repair_the_shop),
		IN_FOLDER(the_mouse__repairs_the_shop),
		IN_FOLDER(a_drag_that_ends_outside__changes_nothing),
		IN_FOLDER(typed_commands__repair_the_shop),
		IN_FOLDER(undo__takes_edits_and_failures_in_their_order),
		IN_FOLDER(plus_and_delete__change_an_included_file),
		IN_FOLDER(a_file_that_has_changed__is_not_overwritten),
		IN_FOLDER(a_failed_write__keeps_the_file_and_the_edits),
		IN_FOLDER(quitting__asks_once_and_the_session_keeps_the_edits),
		IN_FOLDER(a_screen_that_is_not_the_file__has_a_lasting_label),
		IN_FOLDER(unsaved_edits__are_offered_at_the_next_start),
		IN_FOLDER(a_file_with_hard_links__is_saved_under_another_name),
		IN_FOLDER(an_edit_that_no_longer_fits__is_named),
		IN_FOLDER(a_replica__becomes_the_leader),
		IN_FOLDER(a_piped_file__takes_keys_from_the_terminal),
		IN_FOLDER(render__shows_the_patch_and_never_writes),
		IN_FOLDER(the_example__is_saved_under_a_new_name),
		IN_FOLDER(exports__get_a_plan),
		IN_FOLDER(a_live_cluster__keeps_the_edits_and_says_when_it_is_behind),
		IN_FOLDER(a_student__solves_an_exercise),
	};

	program = realpath(getenv("FAULTLINE"), NULL);
	start_folder = realpath(".", NULL);
	CLEANUP(free_pointer) char *demo = read_text("topologies/shop.yaml");

	shop = replaced(demo, "[a2, a4, b2]", "[a2, a4, b2]       # a2 and a4 are in the same zone");
	int status = cmocka_run_group_tests(tests, NULL, NULL);

	free_all(program, start_folder, shop);
	return status;
}
