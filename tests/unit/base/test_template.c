#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/template.h"

static bool fill(struct template_writer *w, const char *slot)
{
	if (!strcmp(slot, "odd name")) {
		sb_add(w->sb, "{n} [a|b] %s");
	} else if (!strcmp(slot, "n")) {
		w->count = (uint64_t)sb_next_integer(w->conversion, w->arguments);
		sb_addf(w->sb, "%ju", (uintmax_t)w->count);
	} else {
		return false;
	}
	return true;
}

static void assert_written(const char *expected, const char *text, va_list *arguments)
{
	struct strbuf sb = {0};
	struct template_writer w = {.sb = &sb, .fill = fill, .arguments = arguments, .count = 1};

	template_write(&w, text);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void assert_formatted(const char *expected, const char *text, ...)
{
	va_list ap;

	va_start(ap, text);
	assert_written(expected, text, &ap);
	va_end(ap);
}

static void plurals__follow_the_last_count(void **state)
{
	(void)state;
	assert_formatted("is; 2 pods of 1 are; 1 pod", "[is|are]; {n %u} pod[|s] of %u [is|are]; {n %zu} pod[|s]",
	                 2u, 1u, (size_t)1);
}

static void values__are_not_read_as_templates(void **state)
{
	(void)state;
	assert_formatted("{n} [a|b] %s, [[c|d]] {n} 5%", "{odd name}, [%s] {{n} 5%%", "[c|d]");
}

static void other_text__stays_as_it_is(void **state)
{
	static const char *const texts[] = {
		"", "{", "[", "{}", "{%}", "[a|b", "[::1] a|b]", "60% of {rack: a}",
		"{a name that is much too long for any slot}",
	};

	(void)state;
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		assert_written(texts[i], texts[i], NULL);
		assert_false(template_has_plural(texts[i]));
	}
}

static void slots_and_plurals__can_be_found(void **state)
{
	(void)state;
	assert_true(template_has_slot("{item} of {it}", "it"));
	assert_false(template_has_slot("it, {item} and {{it}", "it"));
	assert_true(template_has_plural("[a] [is|are]"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(plurals__follow_the_last_count),
		cmocka_unit_test(values__are_not_read_as_templates),
		cmocka_unit_test(other_text__stays_as_it_is),
		cmocka_unit_test(slots_and_plurals__can_be_found),
	};

	return cmocka_run_group_tests_name("template", tests, NULL, NULL);
}
