#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/prose.h"
#include "base/text.h"
#include "lib/loaded.h"
#include "model/model.h"
#include "model/shard.h"
#include "words/phrases.h"

static void assert_count(uint64_t n, const char *expected)
{
	struct strbuf sb = {0};

	sb_add_count(&sb, n, "copy", "copies");
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void assert_names(const char *const *names, size_t shown, uint64_t total, const char *expected)
{
	struct strbuf sb = {0};

	sb_add_names(&sb, names, shown, total);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void assert_file_name(const char *name, const char *expected)
{
	struct strbuf sb = {0};

	sb_add_file_name(&sb, name);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void counts__agree_in_number(void **state)
{
	(void)state;
	assert_count(0, "no copies");
	assert_count(1, "1 copy");
	assert_count(2, "2 copies");
}

static void names__are_joined_and_the_rest_counted(void **state)
{
	const char *const names[] = { "a", "b", "c" };

	(void)state;
	assert_names(names, 1, 1, "a");
	assert_names(names, 2, 2, "a and b");
	assert_names(names, 3, 3, "a, b and c");
	assert_names(names, 3, 1000, "a, b, c and 997 more");
	assert_names(names, 1, 2, "a and 1 more");
}

static void assert_filled(const char *text, size_t indent, size_t width, const char *expected)
{
	struct strbuf sb = {0};

	sb_add_filled(&sb, text, strlen(text), indent, width);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void lines__are_filled_up_to_the_width(void **state)
{
	(void)state;
	assert_filled("", 0, 5, "");
	assert_filled("ab cd ef", 0, 5, "ab cd\nef");
	assert_filled("ab cd  ef\ngh", 2, 7, "ab cd\n  ef gh");
	assert_filled("longer than it", 0, 4, "longer\nthan\nit");
}

static void names__are_cleaned(void **state)
{
	const char *const names[] = { "a\x1b[2J" };

	(void)state;
	assert_names(names, 1, 1, "a\\x1b[2J");
}

static void file_names__stay_as_they_are_when_plain(void **state)
{
	(void)state;
	assert_file_name("cluster.yaml", "cluster.yaml");
	assert_file_name("/a/b.yaml", "/a/b.yaml");
	assert_file_name("../b.yaml", "../b.yaml");
	assert_file_name("<stdin>", "<stdin>");
}

static void file_names__that_could_be_commands_get_a_directory(void **state)
{
	(void)state;
	assert_file_name("::error::x.yaml", "./::error::x.yaml");
	assert_file_name("##[error].yaml", "./##[error].yaml");
	assert_file_name(" ::error::x.yaml", "./ ::error::x.yaml");
	assert_file_name("\n::error::x", "./\\x0a::error::x");
}

static void phrases__have_names_counts_and_durations(void **state)
{
	struct model *m = load_valid(TREE "currency: EUR\nservices: {kv: {groups: {g0: [n1], g1: [n3]}}}\n");
	struct strbuf sb = {0};

	(void)state;
	sb_add_phrase(&sb, m, "{shard %u} of {service %u} or {name %u}: {place %u} and {level %u}, ", 1u, 0u,
	              m->shards[0].name, loaded_domain(m, "b"), 2u);
	sb_add_phrase(&sb, m, "{money %f}, {time %jd}, {size %f}, {file %s}, {text %s}", 1.5, (duration)3000000, 2e9,
	              "a.yaml", "a\x1b");
	assert_string_equal(sb_text(&sb), "g1 of kv or g0: b and node, 1.50 EUR, 3 s, 2 GB, a.yaml, a\\x1b");
	sb_clear(&sb);
	sb_add_phrase(&sb, NULL, "{count %u} [shard is|shards are], {count %zu} [shard is|shards are], {count %ju} [one|many]",
	              1u, (size_t)2, (uint64_t)0);
	sb_add_phrase(&sb, NULL, "; %s %u %zu %ju %.3g %c 10%%", "a", 7u, (size_t)8, UINT64_MAX, 0.12345, 'x');
	assert_string_equal(sb_text(&sb), "1 shard is, 2 shards are, no many; a 7 8 18446744073709551615 0.123 x 10%");
	sb_release(&sb);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(counts__agree_in_number),
		cmocka_unit_test(phrases__have_names_counts_and_durations),
		cmocka_unit_test(names__are_joined_and_the_rest_counted),
		cmocka_unit_test(lines__are_filled_up_to_the_width),
		cmocka_unit_test(names__are_cleaned),
		cmocka_unit_test(file_names__stay_as_they_are_when_plain),
		cmocka_unit_test(file_names__that_could_be_commands_get_a_directory),
	};

	return cmocka_run_group_tests_name("words", tests, NULL, NULL);
}
