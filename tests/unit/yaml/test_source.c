/* Tests sources: reading files, encodings, and finding lines for excerpts. */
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

#include "base/strbuf.h"
#include "lib/between.h"
#include "loader/loader.h"
#include "model/model.h"

static void expect_line(const struct source *s, uint32_t line, const char *expected)
{
	size_t len;
	const char *text = source_line(s, line, &len);

	assert_int_equal(len, strlen(expected));
	assert_memory_equal(text, expected, len);
}

static void lines__end_with_any_line_break(void **state)
{
	static const char text[] = "one\ntwo\r\nthree\rfour\n\nsix";
	struct source s;

	(void)state;
	source_from_text(&s, "test", text, sizeof(text) - 1);
	expect_line(&s, 1, "one");
	expect_line(&s, 2, "two");
	expect_line(&s, 3, "three");
	expect_line(&s, 4, "four");
	expect_line(&s, 5, "");
	expect_line(&s, 6, "six");
	expect_line(&s, 7, "");
	expect_line(&s, 0, "");
	expect_line(&s, UINT32_MAX, "");
	source_release(&s);
}

static void the_first_line__is_without_byte_order_mark(void **state)
{
	struct source s;

	(void)state;
	source_from_text(&s, "test", "\xef\xbb\xbf" "a\nb\n", 7);
	expect_line(&s, 1, "a");
	expect_line(&s, 2, "b");
	source_release(&s);
}

static void lines_of_a_long_text__are_found(void **state)
{
	struct strbuf text = {0};
	struct source s;
	char expected[32];

	(void)state;
	for (int i = 1; i <= 5000; i++)
		sb_addf(&text, "line %d\n", i);
	source_from_text(&s, "test", sb_text(&text), text.len);
	for (uint32_t i = 1; i <= 5000; i++) {
		snprintf(expected, sizeof(expected), "line %u", i);
		expect_line(&s, i, expected);
	}
	expect_line(&s, 5001, "");
	sb_release(&text);
	source_release(&s);
}

static void lines_that_end_in_returns__are_found_one_by_one(void **state)
{
	struct strbuf text = {0};
	struct source s;
	const char *line;
	char expected[32];
	size_t at = 0, len;
	uint32_t n = 0;

	(void)state;
	for (int i = 1; i <= 200000; i++)
		sb_addf(&text, "line %d\r", i);
	source_from_text(&s, "test", sb_text(&text), text.len);
	while ((line = source_next_line(&s, &at, &len))) {
		snprintf(expected, sizeof(expected), "line %u", ++n);
		assert_int_equal(len, strlen(expected));
		assert_memory_equal(line, expected, len);
	}
	assert_int_equal(n, 200000);
	expect_line(&s, 200000, "line 200000");
	expect_line(&s, 200001, "");
	sb_release(&text);
	source_release(&s);
}

static void an_empty_text__has_empty_lines(void **state)
{
	struct source s;

	(void)state;
	source_from_text(&s, "test", "", 0);
	expect_line(&s, 1, "");
	source_release(&s);
}

static void a_file__is_read_whole_and_ends_with_nul(void **state)
{
	char path[] = "/tmp/test_source-XXXXXX";
	struct source s;
	const char *why = NULL;
	int fd = mkstemp(path);

	(void)state;
	assert_true(fd >= 0);
	assert_int_equal(write(fd, "faultline: 1\n", 13), 13);
	close(fd);
	assert_true(source_read(&s, path, &why));
	assert_string_equal(s.name, path);
	assert_string_equal(s.text, "faultline: 1\n");
	assert_int_equal(s.len, 13);
	source_release(&s);
	unlink(path);
}

static char *write_file(const struct strbuf *text)
{
	char path[] = "/tmp/test_source-XXXXXX";
	int fd = mkstemp(path);

	assert_true(fd >= 0);
	assert_int_equal(write(fd, text->text, text->len), text->len);
	close(fd);
	return xstrdup(path);
}

/* Returns "zürich 🦊" in units of two or four bytes. */
static struct strbuf wide_text(size_t unit, bool big)
{
	static const uint32_t text[] = {0xfeff, 'z', 0xfc, 'r', 'i', 'c', 'h', '\n', 0x1f98a, '\n'};
	struct strbuf sb = {0};

	for (size_t i = 0; i < sizeof(text) / sizeof(*text); i++) {
		int units = unit == 2 && text[i] > 0xffff ? 2 : 1;
		uint32_t low = 0xdc00 + (text[i] & 0x3ff);

		for (int k = 0; k < units; k++) {
			uint32_t cp = units == 1 ? text[i] : k ? low : 0xd7c0 + (text[i] >> 10);

			for (size_t b = 0; b < unit; b++)
				sb_addc(&sb, (char)(cp >> 8 * (big ? unit - 1 - b : b)));
		}
	}
	return sb;
}

static void utf16_and_utf32__are_converted(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 4; i++) {
		struct strbuf text = wide_text(i & 1 ? 2 : 4, i & 2);
		char *path = write_file(&text);
		struct source read, given;
		const char *why;

		assert_true(source_read(&read, path, &why));
		source_from_text(&given, "test", text.text, text.len);
		assert_string_equal(read.text, "z\xc3\xbcrich\n\xf0\x9f\xa6\x8a\n");
		assert_string_equal(given.text, read.text);
		assert_string_equal(read.encoding, i & 1 ? "UTF-16" : "UTF-32");
		expect_line(&read, 2, "\xf0\x9f\xa6\x8a");
		source_release(&read);
		source_release(&given);
		sb_addn(&text, "\xd8", 1); /* an incomplete unit */
		source_from_text(&given, "test", text.text, text.len);
		assert_string_equal(given.text, "z\xc3\xbcrich\n\xf0\x9f\xa6\x8a\n\xff");
		source_release(&given);
		sb_release(&text);
		unlink(path);
		free(path);
	}
}

static void ascii_appended_to_utf16__ends_the_text(void **state)
{
	struct strbuf text = wide_text(2, false);
	struct source s;

	(void)state;
	sb_add(&text, "Topic: orders\tPartition: 0\tLeader: 1\nTopic: orders\tPartition: 1\n");
	source_from_text(&s, "test", text.text, text.len);
	assert_string_equal(s.text, "z\xc3\xbcrich\n\xf0\x9f\xa6\x8a\n\xff");
	source_release(&s);
	sb_release(&text);
}

static void zero_bytes_in_other_text__are_kept(void **state)
{
	static const struct { const char *text; size_t len;
	} texts[] = {
		{"a: b\0c\n", 7},
		{"\0\0\0\0\0\0\0\0", 8},
		{"\x7f"
	     "ELF\2\1\1\0\0\0",
	     10},
		{"a\0\0b\0\0", 6},
		{"a\0:\0\n\0", 6},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		struct source s;

		source_from_text(&s, "test", texts[i].text, texts[i].len);
		assert_null(s.encoding);
		assert_int_equal(s.len, texts[i].len);
		assert_memory_equal(s.text, texts[i].text, s.len);
		source_release(&s);
	}
}

/* Returns a file with many shards between `first` and `last`. */
static struct strbuf large_text(const char *first, const char *last)
{
	struct strbuf text = {0};

	sb_addf(&text, "%sfaultline: 1\nlevels: [n]\ntopology: ['n-(1..9)']\nservices:\n  s:\n    groups:\n", first);
	for (int g = 0; g < 60000; g++)
		sb_addf(&text, "      g-%05d: [n-%d, n-%d, n-%d]\n", g, g % 7 + 1, g % 7 + 2, g % 7 + 3);
	sb_add(&text, last);
	return text;
}

static void assert_loads_alike(struct source *a, struct source *b)
{
	struct diag_list of_a = {0}, of_b = {0};
	struct model *m = NULL, *n = NULL;

	assert_int_equal(load_model(a, &of_a, &m), load_model(b, &of_b, &n));
	assert_int_equal(of_a.all.len, of_b.all.len);
	for (size_t i = 0; i < of_a.all.len; i++) {
		assert_string_equal(of_a.all.at[i]->message, of_b.all.at[i]->message);
		assert_memory_equal(&of_a.all.at[i]->pos, &of_b.all.at[i]->pos, sizeof(struct src_pos));
	}
	assert_int_equal(m != NULL, n != NULL);
	if (m) {
		assert_int_equal(m->nreplicas, n->nreplicas);
		assert_memory_equal(m->replicas, n->replicas, m->nreplicas * sizeof(*m->replicas));
	}
	model_free(m);
	model_free(n);
	diag_release(&of_a);
	diag_release(&of_b);
}

/* Large files are parsed while they are read. */
static void a_large_file__loads_as_its_text_does(void **state)
{
	static const struct { const char *first, *last; } texts[] = {
		{ "", "" },
		{ "\xef\xbb\xbf", "" },
		{ "%YAML 1.1\n---\n", "" },
		{ "", "# 100 % of them\n" },
		{ "", "      g-00007: [n-1]\n" },
		{ "", "      g: [n-1" },
		{ "", "\xff\n" },
		{ "x: 1\n", "" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		struct strbuf text = large_text(texts[i].first, texts[i].last);
		char *path = write_file(&text);
		struct source read, given;
		const char *why;

		assert_true(source_read(&read, path, &why));
		source_from_text(&given, path, text.text, text.len);
		assert_loads_alike(&read, &given);
		source_release(&read);
		assert_true(source_read(&read, path, &why));
		source_release(&read); /* was never loaded */
		source_release(&given);
		unlink(path);
		free(path);
		sb_release(&text);
	}
}

static void a_missing_file__is_not_read(void **state)
{
	struct source s;
	const char *why = NULL;

	(void)state;
	assert_false(source_read(&s, "/nonexistent/file.yaml", &why));
	assert_string_equal(why, "No such file or directory");
	assert_null(s.text);
	source_release(&s);
}

static void a_directory__is_not_read(void **state)
{
	struct source s;
	const char *why = NULL;

	(void)state;
	assert_false(source_read(&s, "/", &why));
	assert_string_equal(why, "Is a directory");
	assert_null(s.text);
}

static void a_file_larger_than_the_bound__is_not_read(void **state)
{
	char path[] = "/tmp/test_source-XXXXXX";
	struct source s;
	const char *why = NULL;
	int fd = mkstemp(path);

	(void)state;
	assert_int_equal(ftruncate(fd, (off_t)MAX_FILE_BYTES + 1), 0);
	close(fd);
	assert_false(source_read(&s, path, &why));
	assert_non_null(strstr(why, "larger than 1 GiB"));
	assert_null(s.text);
	unlink(path);
}

static void a_pipe__is_read_to_its_end(void **state)
{
	struct strbuf text = {0};
	struct source s;
	const char *why = NULL;
	char path[64];
	int fds[2];

	(void)state;
	assert_int_equal(pipe(fds), 0);
	sb_repeat(&text, "0123456789", 3000);
	assert_int_equal(write(fds[1], sb_text(&text), text.len), text.len);
	close(fds[1]);
	snprintf(path, sizeof(path), "/dev/fd/%d", fds[0]);
	assert_true(source_read(&s, path, &why));
	assert_int_equal(s.len, text.len);
	assert_memory_equal(s.text, text.text, text.len);
	close(fds[0]);
	sb_release(&text);
	source_release(&s);
}

static void an_endless_file_of_nuls__is_not_read_for_long(void **state)
{
	struct source s;
	const char *why = NULL;

	(void)state;
	assert_true(source_read(&s, "/dev/zero", &why));
	assert_between(s.len, 1, 1 << 20);
	source_release(&s);
}

static bool may_be_ours(const char *text)
{
	struct source s;
	bool may;

	source_from_text(&s, "test", text, strlen(text));
	may = load_is_placement_file(&s);
	source_release(&s);
	return may;
}

static void what_may_be_ours__has_the_key_at_its_top(void **state)
{
	(void)state;
	assert_true(may_be_ours("faultline: 1"));
	assert_true(may_be_ours("\xef\xbb\xbf" "faultline:\n"));
	assert_true(may_be_ours("# a\n%YAML 1.1\n---\ntitle: x\r\n'faultline' : 1\n"));
	assert_true(may_be_ours("title: x\r\"faultline\": 1"));
	assert_true(may_be_ours("? faultline\n: 1\n"));
	assert_true(may_be_ours("  title: x\n  faultline: 1\n"));
	assert_true(may_be_ours("{title: x, faultline: 1}"));
	assert_true(may_be_ours("--- {\"faultline\": 1}"));
	assert_true(may_be_ours("```json\n{\"faultline\": 1}\n```\n"));
	assert_true(may_be_ours("title: x\nFAULTLINE: 1\n"));
	assert_true(may_be_ours("faultline\xef\xbc\x9a 1\n"));
	assert_true(may_be_ours("faultline 1\n"));
	assert_true(may_be_ours("title: x\nfautline: 1 \n"));
	assert_true(may_be_ours("fault-line: 1\n"));
	assert_true(may_be_ours("My placement\n- faultline = \"1\"\n"));
	assert_true(may_be_ours("a: [\nfaultline: 1\n")); /* invalid, but it could be a placement file */
}

static void templates_and_others_that_name_it__are_not_ours(void **state)
{
	(void)state;
	assert_false(may_be_ours(""));
	assert_false(may_be_ours("faultline"));
	assert_false(may_be_ours("# faultline: 1\nkind: Pod\n"));
	assert_false(may_be_ours("kind: Pod\nmetadata:\n  faultline: {{ .Values.x }}\n"));
	assert_false(may_be_ours("{{- if .Values.x }}\ndata: {\n  faultline: {{ .Values.x }}\n"));
	assert_false(may_be_ours("metadata: {annotations: {faultline: x}}\n"));
	assert_false(may_be_ours("name: faultline\nkind: x\n"));
	assert_false(may_be_ours("faultline-version: 1\n"));
	assert_false(may_be_ours("faultlines: 3\n"));
	assert_false(may_be_ours("names:\n- faultline-1\n  faultlines: 1\n"));
	assert_false(may_be_ours("Faultline: a crack in the earth\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines__end_with_any_line_break),
		cmocka_unit_test(the_first_line__is_without_byte_order_mark),
		cmocka_unit_test(lines_of_a_long_text__are_found),
		cmocka_unit_test(lines_that_end_in_returns__are_found_one_by_one),
		cmocka_unit_test(an_empty_text__has_empty_lines),
		cmocka_unit_test(a_file__is_read_whole_and_ends_with_nul),
		cmocka_unit_test(utf16_and_utf32__are_converted),
		cmocka_unit_test(ascii_appended_to_utf16__ends_the_text),
		cmocka_unit_test(zero_bytes_in_other_text__are_kept),
		cmocka_unit_test(a_large_file__loads_as_its_text_does),
		cmocka_unit_test(a_missing_file__is_not_read),
		cmocka_unit_test(a_directory__is_not_read),
		cmocka_unit_test(a_file_larger_than_the_bound__is_not_read),
		cmocka_unit_test(a_pipe__is_read_to_its_end),
		cmocka_unit_test(an_endless_file_of_nuls__is_not_read_for_long),
		cmocka_unit_test(what_may_be_ours__has_the_key_at_its_top),
		cmocka_unit_test(templates_and_others_that_name_it__are_not_ours),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
