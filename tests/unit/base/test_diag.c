#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/diag.h"
#include "base/messages.h"
#include "base/random.h"
#include "yaml/source.h"

static int start(void **state)
{
	static struct diag_list list;

	list = (struct diag_list){0};
	*state = &list;
	return 0;
}

static int end(void **state)
{
	diag_release(*state);
	return 0;
}

static struct src_pos at(uint32_t line, uint32_t col)
{
	return (struct src_pos){ .line = line, .col = col };
}

static void message__keeps_its_place_and_is_counted(void **state)
{
	struct diag_list *dl = *state;
	struct diag *d = diag_error(dl, "FL001", at(3, 7), "no domain is named '%s'", "x");

	diag_hint(dl, d, "did you mean '%s'?", "y");
	diag_add(dl, "FL002", SEVERITY_WARNING, at(4, 1), "w");
	diag_add(dl, "FL003", SEVERITY_NOTE, at(5, 1), "n");

	assert_int_equal(dl->all.len, 3);
	assert_int_equal(dl->errors, 1);
	assert_int_equal(dl->warnings, 1);
	assert_int_equal(dl->notes, 1);
	assert_string_equal(dl->all.at[0]->message, "no domain is named 'x'");
	assert_string_equal(dl->all.at[0]->hint, "did you mean 'y'?");
	assert_int_equal(dl->all.at[0]->pos.col, 7);
	assert_null(dl->all.at[1]->hint);
}

static void message__is_cleaned(void **state)
{
	struct diag_list *dl = *state;
	struct diag *d = diag_error(dl, "FL001", at(1, 1), "'%s'", "a\x1b[2J\xe2\x80\xae");

	diag_hint(dl, d, "%s", "\n::error::");

	assert_string_equal(dl->all.at[0]->message, "'a\\x1b[2J<U+202E>'");
	assert_string_equal(dl->all.at[0]->hint, "\\x0a::error::");
}

static void sorting__goes_by_place_then_code_then_order(void **state)
{
	static const char *const expected[] = { "whole", "early", "left", "code", "first", "second", "third" };
	struct diag_list *dl = *state;

	diag_error(dl, "FL005", at(9, 2), "first");
	diag_error(dl, "FL005", at(9, 2), "second");
	diag_error(dl, "FL005", at(9, 2), "third");
	diag_error(dl, "FL004", at(9, 2), "code");
	diag_error(dl, "FL009", at(9, 1), "left");
	diag_error(dl, "FL009", at(2, 80), "early");
	diag_error(dl, "FL009", at(0, 0), "whole");
	diag_sort(dl);

	for (size_t i = 0; i < 7; i++)
		assert_string_equal(dl->all.at[i]->message, expected[i]);
}

/* Compares with a simple sort. There are few positions, so that many are equal. */
static void sorting__keeps_the_order_of_equals(void **state)
{
	struct random rng = { 20261128 };

	(void)state;
	for (int round = 0; round < 300; round++) {
		struct diag_list dl = {0};
		uint32_t n = random_below(&rng, 40), rising = random_below(&rng, 2);

		for (uint32_t i = 0; i < n; i++)
			diag_add(&dl, random_below(&rng, 2) ? "FL001" : "FL002", SEVERITY_NOTE,
			         (struct src_pos){ .line = rising ? i / 8 : random_below(&rng, 4), .file = (uint16_t)random_below(&rng, 2) },
			         "%u", i);
		diag_sort(&dl);
		for (uint32_t i = 1; i < n; i++) {
			const struct diag *a = dl.all.at[i - 1], *b = dl.all.at[i];
			int order = a->pos.file != b->pos.file ? a->pos.file - b->pos.file :
			            a->pos.line != b->pos.line ? (int)a->pos.line - (int)b->pos.line : strcmp(a->code, b->code);

			assert_true(order < 0 || (order == 0 && atoi(a->message) < atoi(b->message)));
		}
		assert_int_equal(dl.all.len, n);
		diag_release(&dl);
	}
}

static void sorting__of_nothing_is_fine(void **state)
{
	struct diag_list *dl = *state;

	diag_sort(dl);
	assert_int_equal(dl->all.len, 0);
}

static void cap__counts_but_does_not_keep(void **state)
{
	struct diag_list *dl = *state;
	size_t used;

	dl->cap = 2;
	diag_error(dl, "FL001", at(1, 1), "a");
	diag_error(dl, "FL001", at(2, 1), "b");
	used = dl->arena.used;
	for (int i = 0; i < 1000; i++) {
		struct diag *d = diag_error(dl, "FL001", at(3, 1), "c %d", i);

		diag_hint(dl, d, "hint");
		d->also = at(1, 1);
	}

	assert_int_equal(dl->all.len, 2);
	assert_int_equal(dl->errors, 1002);
	assert_int_equal(dl->dropped, 1000);
	assert_int_equal(dl->arena.used, used);
	assert_string_equal(dl->all.at[1]->message, "b");
	assert_int_equal(dl->all.at[1]->also.line, 0);
}

static void cap__drops_the_least_severe_messages(void **state)
{
	struct diag_list *dl = *state;

	dl->cap = 3;
	for (int i = 0; i < 5; i++)
		diag_add(dl, "FL400", SEVERITY_NOTE, at(1, 1), "note %d", i);
	diag_error(dl, "FL001", at(2, 1), "error");
	diag_add(dl, "FL300", SEVERITY_WARNING, at(3, 1), "warning");

	assert_int_equal(dl->all.len, 3);
	assert_int_equal(dl->dropped, 4);
	assert_string_equal(dl->all.at[0]->message, "note 0");
	assert_string_equal(dl->all.at[1]->message, "error");
	diag_limit(dl, 2);
	assert_int_equal(dl->dropped, 5);
	assert_string_equal(dl->all.at[0]->message, "error");
	assert_string_equal(dl->all.at[1]->message, "warning");
}

static void severity__has_a_name(void **state)
{
	(void)state;
	assert_string_equal(severity_name(SEVERITY_NOTE), "note");
	assert_string_equal(severity_name(SEVERITY_WARNING), "warning");
	assert_string_equal(severity_name(SEVERITY_ERROR), "error");
}

static void rewording__identifies_a_message_by_its_first_wording(void **state)
{
	struct diag_list *dl = *state;

	diag_error(dl, "FL001", at(1, 1), MSG_UNKNOWN_ANNOTATION, "x");
	diag_error(dl, "FL001", at(1, 1), "%s", "fsck checked only one path: other files are missing");
	diag_error(dl, "FL001", at(1, 1), "a message that never changed");
	assert_non_null(strstr(dl->all.at[0]->message, "unknown annotation 'x'"));
	assert_string_equal(dl->all.at[0]->identity,
	                    "unknown annotation 'x'; there are faultline/system and faultline/survive");
	assert_string_equal(dl->all.at[1]->identity,
	                    "fsck was asked about one path: all other files are not in it");
	assert_null(dl->all.at[2]->identity);
}

/* Appends the conversions of a format, such as "%s%u". */
static void add_conversions(struct strbuf *sb, const char *format)
{
	for (const char *c = format; (c = strchr(c, '%')); c += strcspn(c, "sduxXc%") + 1) {
		c++;
		sb_addn(sb, c - 1, strcspn(c, "sduxXc%") + 2);
	}
}

static const struct listed_message {
	const char *name, *text, *identity;
} messages[] = {
#define MESSAGE(name, text) {#name, text, text},
#define REWORDED(name, text, identity) {#name, text, identity},
#define IDENTITY(name, identity) {#name, NULL, identity},
#include "base/messages.inc"
};

static void messages__lead_to_identities_with_the_same_arguments(void **state)
{
	(void)state;
	ARRAY_EACH(m, messages, COUNT_OF(messages)) {
		CLEANUP(arena_release) struct arena a = {0};

		if (!m->text)
			continue;
		assert_string_equal(TEXT(&a, add_conversions, m->text),
		                    TEXT(&a, add_conversions, m->identity));
		assert_string_equal(message_identity(m->text), m->identity);
	}
}

static void identities__are_the_recorded_ones(void **state)
{
	CLEANUP(arena_release) struct arena a = {0};
	CLEANUP(source_release) struct source recorded = {0};
	const char *why;

	(void)state;
	assert_true(source_read(&recorded, "tests/compat/released/identities", &why));
	ARRAY_EACH(m, messages, COUNT_OF(messages)) {
		const char *line = arena_printf(&a, "\n%s \"%s\"\n", m->name, m->identity);
		const char *first = strstr(recorded.text, arena_printf(&a, "\n%s ", m->name));

		if (!first)
			fail_msg("%s is new. Append this to tests/compat/released/identities:%s", m->name, line);
		else if (strncmp(first, line, strlen(line)) != 0)
			fail_msg("the identity of %s has changed: keep it, and use REWORDED", m->name);
	}
}

static void message__keeps_its_address(void **state)
{
	struct diag_list *dl = *state;
	struct diag *removed = diag_error(dl, "FL001", at(1, 1), "removed");
	struct diag *last = diag_error(dl, "FL001", at(5000, 1), "last");

	for (uint32_t line = 2; line < 1000; line++)
		diag_error(dl, "FL002", at(line, 1), "another");
	DIAG_REMOVE(d, dl, d == removed);
	diag_sort(dl);
	diag_hint(dl, removed, "this reaches no other message");
	assert_ptr_equal(dl->all.at[dl->all.len - 1], last);
	assert_string_equal(removed->message, "removed");
	DIAG_EACH(d, dl)
		assert_null(d->hint);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(message__keeps_its_address, start, end),
		cmocka_unit_test_setup_teardown(message__keeps_its_place_and_is_counted, start, end),
		cmocka_unit_test_setup_teardown(message__is_cleaned, start, end),
		cmocka_unit_test_setup_teardown(sorting__goes_by_place_then_code_then_order, start, end),
		cmocka_unit_test(sorting__keeps_the_order_of_equals),
		cmocka_unit_test_setup_teardown(sorting__of_nothing_is_fine, start, end),
		cmocka_unit_test_setup_teardown(cap__counts_but_does_not_keep, start, end),
		cmocka_unit_test_setup_teardown(cap__drops_the_least_severe_messages, start, end),
		cmocka_unit_test(severity__has_a_name),
		cmocka_unit_test_setup_teardown(rewording__identifies_a_message_by_its_first_wording, start,
	                                    end),
		cmocka_unit_test(messages__lead_to_identities_with_the_same_arguments),
		cmocka_unit_test(identities__are_the_recorded_ones),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
