/* Tests the user's config.yaml: valid settings, and errors with their positions. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <regex.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "lib/explorer.h"
#include "lib/keys.h"
#include "ui/ui.h"
#include "ui/ui_p.h"

struct made {
	struct source source;
	struct diag_list diags;
	struct preferences p;
};

static struct made make(const char *text)
{
	struct made m = {0};
	struct raw_preferences said;

	source_from_text(&m.source, "config.yaml", text, strlen(text));
	load_preferences(&m.source, &m.diags, &said);
	preferences_make(&said, &m.diags, &m.p);
	raw_preferences_release(&said);
	return m;
}

static void forget(struct made *m)
{
	preferences_release(&m->p);
	diag_release(&m->diags);
	source_release(&m->source);
}

/* Expects an error in the form "line:column: message", followed by the hint. */
static void assert_wrong(const char *text, const char *expected)
{
	struct made m = make(text);
	struct strbuf got = {0};

	assert_int_equal(m.diags.all.len, 1);
	sb_addf(&got, "%u:%u: %s", m.diags.all.at[0]->pos.line, m.diags.all.at[0]->pos.col,
	        m.diags.all.at[0]->message);
	if (m.diags.all.at[0]->hint)
		sb_addf(&got, " (%s)", m.diags.all.at[0]->hint);
	assert_string_equal(sb_text(&got), expected);
	sb_release(&got);
	forget(&m);
}

static void themes_colours_and_keys__go_by_name(void **state)
{
	(void)state;
	struct made m = make("theme: high-contrast\ncolours: {at-risk: 214 bold, frame: blue, ok: underline}\n"
	                     "keys: {matrix: V, undo: [u, ^U, PgUp], page-up: [], name: []}\n");

	assert_int_equal(m.diags.all.len, 0);
	assert_int_equal(m.p.theme, CHOICE_CONTRAST);
	assert_true(m.p.paints.is_set[STYLE_AT_RISK] && m.p.paints.is_set[STYLE_FRAME] && !m.p.paints.is_set[STYLE_LOST]);
	assert_int_equal(m.p.paints.attrs[STYLE_AT_RISK].color, 214);
	assert_int_equal(m.p.paints.attrs[STYLE_AT_RISK].attrs, ATTR_BOLD);
	assert_int_equal(m.p.paints.attrs[STYLE_OK].color, -1);
	for (const struct ui_command *c = m.p.commands; c->name; c++)
		if (!strcmp(c->name, "undo")) {
			assert_int_equal(c->keys[1], K_CTRL('u'));
			assert_int_equal(c->keys[2], K_PAGE_UP);
		} else if (!strcmp(c->name, "matrix")) {
			assert_int_equal(c->keys[0], 'V');
		} else if (!strcmp(c->name, "name")) {
			assert_int_equal(c->keys[0], 0);
		}
	forget(&m);
}

static void nothing_said__changes_nothing(void **state)
{
	(void)state;
	struct made m = make("# nothing\n");

	assert_int_equal(m.diags.all.len, 0);
	assert_int_equal(m.p.theme, -1);
	assert_null(m.p.commands);
	forget(&m);
}

static void mistakes__are_told_at_their_place(void **state)
{
	(void)state;
	assert_wrong("theme: drak\n", "1:8: there is no theme 'drak' (did you mean 'dark'?)");
	assert_wrong("colours:\n  at-rsk: 3\n", "2:3: there is no part of the screen called 'at-rsk' (did you mean 'at-risk'?)");
	assert_wrong("colors: {ok: 256}\n",
	             "1:14: '256' is not a color (a number from 0 to 255 or red, green, ..., with bold, underline, dim or "
	             "reverse: '214 bold')");
	assert_wrong("keys: {matrx: M}\n", "1:8: there is no command 'matrx' (did you mean 'matrix'?)");
	assert_wrong("keys: {matrx: [m, M]}\n", "1:8: there is no command 'matrx' (did you mean 'matrix'?)");
	assert_wrong("keys: {matrix: Entr}\n",
	             "1:16: 'Entr' is no key (a character, ^R, or a name that 'faultline keys' has: Enter, PgUp)");
	assert_wrong("keys: {matrix: V, undo: V}\n",
	             "1:25: 'V' is already the key for matrix (give matrix another one, or none: 'matrix: []')");
}

static void keys_that_clash__change_none(void **state)
{
	(void)state;
	struct made m = make("theme: light\nkeys: {matrix: V, undo: V, help: H}\n");

	assert_int_equal(m.diags.errors, 1);
	assert_null(m.p.commands);
	assert_int_equal(m.p.theme, CHOICE_LIGHT);
	forget(&m);
}

static const struct ui_command *command_in(const struct preferences *p, const char *name)
{
	const struct ui_command *c = p->commands;

	assert_non_null(c);
	while (c->name && strcmp(c->name, name) != 0)
		c++;
	assert_non_null(c->name);
	return c;
}

/* A later version can delete a command. */
static void a_command_that_is_gone__leaves_the_other_keys(void **state)
{
	(void)state;
	struct made m = make("keys: {compare: C, later-moment: [], matrix: V}\n");

	assert_int_equal(m.diags.errors, 2);
	assert_int_equal(command_in(&m.p, "matrix")->keys[0], 'V');
	forget(&m);
}

/* Any default key can be new in a later version, so none may break the preferences of users. */
static void each_default_key__gives_way_to_an_own_one(void **state)
{
	(void)state;
	for (const struct ui_command *c = ui_commands; c->name; c++)
		for (size_t i = 0; i < COUNT_OF(c->keys) && c->keys[i]; i++) {
			const char *own = strcmp(c->name, "matrix") ? "matrix" : "hurts";
			struct strbuf text = {0};
			struct made m;

			if (c->keys[i] == K_DIGIT)
				continue;
			sb_addf(&text, "keys: {%s: \"", own);
			sb_add_key(&text, c->keys[i]);
			sb_addf(&text, "\", name: J}\n");
			m = make(sb_text(&text));
			if (m.diags.errors)
				fail_msg("%s%s", sb_text(&text), m.diags.all.at[0]->message);
			assert_int_equal(command_in(&m.p, own)->keys[0], c->keys[i]);
			assert_int_equal(command_in(&m.p, "name")->keys[0], 'J');
			for (const struct ui_command *other = m.p.commands; other->name; other++)
				for (size_t k = 0; k < COUNT_OF(other->keys); k++)
					if (strcmp(other->name, own) != 0 && other->modes & command_in(&m.p, own)->modes)
						assert_int_not_equal(other->keys[k], c->keys[i]);
			forget(&m);
			sb_release(&text);
		}
}

static void a_command_without_a_key__is_noted(void **state)
{
	(void)state;
	assert_wrong("keys: {hurts: W}\n", "1:15: 'W' was the only key of revive, which has none now "
	                                   "(give revive another one, or none: 'revive: []')");
}

/* A key runs the first command that has it in a mode, so no other command can use it. */
static void keys_as_they_are__never_clash(void **state)
{
	(void)state;
	for (const struct ui_command *a = ui_commands; a->name; a++)
		for (const struct ui_command *b = a + 1; b->name; b++)
			for (size_t i = 0; i < COUNT_OF(a->keys); i++)
				for (size_t k = 0; k < COUNT_OF(b->keys); k++)
					if (a->keys[i] && a->keys[i] == b->keys[k] && a->modes & b->modes)
						fail_msg("%s and %s have the same key", a->name, b->name);
}

static void other_keys__do_what_they_are_for(void **state)
{
	(void)state;
	struct made m = make("keys: {toggle-kill: x, drop-branch: [], matrix: V, help: [J, '?']}\n");
	struct fixture f = open_example(), own = f;

	assert_int_equal(m.diags.all.len, 0);
	own.ui = ui_new(f.s, &(struct ui_options){.name = "test.yaml", .ascii = true, .commands = m.p.commands});
	assert_shows(press(&own, ""), "x kill");
	press(&own, "x");
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 1);
	assert_shows(press(&own, "K"), "K does nothing");
	assert_shows(press(&own, "V"), "t writes only"); /* a key of the matrix */
	ui_free(own.ui);
	f.text = own.text;
	f.grid = own.grid;
	release(&f);
	forget(&m);
}

/* ---- texts must show the configured keys ---- */

#define FIRST_LETTER 0x0430 /* Cyrillic letters, so that each command gets an unused key */

static char *other_key_for_each_command(void)
{
	struct strbuf sb = {0};
	int32_t key = FIRST_LETTER;

	sb_add(&sb, "keys:\n");
	for (const struct ui_command *c = ui_commands; c->name; c++) {
		char letter[5] = "";

		if (c->keys[0] == K_DIGIT)
			continue;
		utf8_put(key++, letter);
		sb_addf(&sb, "  %s: %s\n", c->name, letter);
	}
	return sb.text;
}

static const char *key_of(const struct ui_command *commands, const char *name)
{
	static char letter[5];

	memset(letter, 0, sizeof(letter));
	while (strcmp(commands->name, name) != 0)
		commands++;
	utf8_put(commands->keys[0], letter);
	return letter;
}

/*
 * Expects that the screen doesn't mention old keys. Texts such as "1 goes to the domains" are
 * exempt.
 */
static void assert_names_no_old_key(const regex_t *old, const char *screen, const char *after)
{
	regmatch_t at;

	if (!regexec(old, screen, 1, &at, 0))
		fail_msg("'%.*s' after %s:\n%s", (int)(at.rm_eo - at.rm_so), screen + at.rm_so, after, screen);
}

static const char long_names[] =
	"faultline: 1\nabout: Nothing much\nlevels: [region, node]\n"
	"topology: {east: [node-11, node-12], west: [node-21, node-22]}\n"
	"shared: {feed: {kind: power, members: [node-11, node-21]}}\n"
	"services: {store: {groups: {one: [node-11, node-12, node-21], two: [node-12, node-21, node-22]}}}\n"
	"scenarios: {storm: [kill east, heal east]}\n"
	"lesson: [{say: Look}, {ask: kill east}]\n";

static void keys__are_named_as_they_are(void **state)
{
	(void)state;
	static const char *const open[] = {"domains", "groups", "why", "timeline", "map", "services", "hurts", "together",
	                                   "matrix", "explorations", "about", "suggest", "lesson", "present", "predict",
	                                   "toggle-kill", "mark", "undo"};
	char *text = other_key_for_each_command();
	struct made m = make(text);
	struct fixture f = open_text(long_names, 80, 24, false), own = f;
	regex_t old;

	assert_int_equal(m.diags.all.len, 0);
	assert_int_equal(regcomp(&old, "(^|[ (])((Enter|Esc|Space|Tab|Backspace|Left|Right|PgUp|PgDn)[ ,:.)]"
	                               "|[Pp]ress [][A-Za-z0-9/?:.,=]([ .,]|$)|[][A-Za-z0-9/?:.,=] (goes to|go to|leads (to|back)|opens?|shows|ends|lists|searches|heals|asks|"
	                               "tries|takes it|takes the|tells of|marks|drains them|forgets|works|stops it|makes|then|"
	                               "twice|if killed)|[][A-Za-z/?:.,=] move |K: )", REG_EXTENDED | REG_NEWLINE), 0);
	own.ui = ui_new(f.s, &(struct ui_options){.name = "test.yaml", .commands = m.p.commands});
	for (size_t i = 0; i < COUNT_OF(open); i++)
		for (const struct ui_command *c = m.p.commands; c->name; c++) {
			if (!strcmp(c->name, "quit") || !strcmp(c->name, "interrupt") || !strcmp(c->name, "help"))
				continue;
			press(&own, key_of(m.p.commands, open[i]));
			const char *shown = press(&own, key_of(m.p.commands, c->name));

			if (!prompt_is_open(own.ui)) /* the keys of the prompt can't be configured */
				assert_names_no_old_key(&old, shown, c->name);
			assert_true(ui_type(own.ui, "<Esc>"));
			for (int k = 0; k < 4; k++)
				assert_true(ui_type(own.ui, key_of(m.p.commands, "back")));
		}
	regfree(&old);
	ui_free(own.ui);
	f.text = own.text;
	f.grid = own.grid;
	release(&f);
	forget(&m);
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(themes_colours_and_keys__go_by_name),
		cmocka_unit_test(nothing_said__changes_nothing),
		cmocka_unit_test(mistakes__are_told_at_their_place),
		cmocka_unit_test(keys_that_clash__change_none),
		cmocka_unit_test(a_command_that_is_gone__leaves_the_other_keys),
		cmocka_unit_test(each_default_key__gives_way_to_an_own_one),
		cmocka_unit_test(a_command_without_a_key__is_noted),
		cmocka_unit_test(keys_as_they_are__never_clash),
		cmocka_unit_test(other_keys__do_what_they_are_for),
		cmocka_unit_test(keys__are_named_as_they_are),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
