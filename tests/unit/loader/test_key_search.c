/* Tests the search for keys that tells what kind of file a text is. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "loader/files_p.h"
#include "loader/loader.h"

/* The values of the key "kind". NULL: there is none. */
static const struct {
	const char *text, *at_top, *anywhere;
} kinds[] = {
	{"kind: Pod\n", "Pod", "Pod"},
	{"a: b\n\nkind: Pod", "Pod", "Pod"},
	{"kind: Pod\nkind: Job\n", "Pod", "Pod"},
	{"kind:\t'a b' # c\n", "a b", "a b"},
	{"kind: Pod \t# c\n", "Pod", "Pod"},
	{"kind:\nPod\n", "", ""},
	{"kind: # c\n", "", ""},
	{"a:\n  kind: Pod\nkind: Job\n", "Job", "Pod"},
	{"- kind: Pod\n", NULL, "Pod"},
	{"kinds: Pod\n", NULL, NULL},
	{"mind: Pod\n", NULL, NULL},
	{"kind\n", NULL, NULL},
	{" - \n", NULL, NULL},
	{"{\"a\": 1, \"kind\": \"Pod\"}", "Pod", "Pod"},
	{"[{\"kind\": 7}]", "7", "7"},
	{"{\"kinds\": 7}", NULL, NULL},
	{"about: the \"kind\" of a pod\n", NULL, NULL},
};

static bool is_value(const char *found, size_t len, const char *expected)
{
	if (!found || !expected)
		return found == expected;
	return len == strlen(expected) && !memcmp(found, expected, len);
}

static void key__has_its_first_value(void **state)
{
	(void)state;
	ARRAY_EACH(k, kinds, COUNT_OF(kinds))
		for (unsigned top = 0; top < 2; top++) {
			CLEANUP(source_release) struct source source = {0};
			size_t len = 0;

			source_from_text(&source, "a.yaml", k->text, strlen(k->text));
			const char *found = find_key_value(&source, "kind", top, &len);

			if (!is_value(found, len, top ? k->at_top : k->anywhere))
				fail_msg("'%.*s' in:\n%s", (int)len, found ? found : "", k->text);
		}
}

/* Each text is cut at each byte, and the rest stays in memory behind it. */
static void value__ends_within_the_text(void **state)
{
	(void)state;
	ARRAY_EACH(k, kinds, COUNT_OF(kinds)) {
		CLEANUP(source_release) struct source source = {0};

		source_from_text(&source, "a.yaml", k->text, strlen(k->text));
		for (; source.len; source.len--) {
			size_t len = 0;
			const char *found = find_key_value(&source, "kind", false, &len);

			if (found && (found + len > source.text + source.len ||
			              (*k->text == 'k' && source.len < strlen("kind:"))))
				fail_msg("after %zu bytes of:\n%s", source.len, k->text);
		}
	}
}

static void text__is_other_text_unless_its_name_or_keys_are_ours(void **state)
{
	static const struct {
		const char *name, *text;
		bool is_other;
	} texts[] = {
		{"a.txt", "members: [\n", true},          {"a.txt", "a:\n  topology: [\n", true},
		{"a.txt", "a:\n  apiVersion: [\n", true}, {"a.yaml", "members: [\n", false},
		{"a.yml", "members: [\n", false},         {"a.json", "members: [\n", false},
		{"a.txt", "faultline 1\n", false},        {"a.txt", "topology: [\n", false},
		{"a.txt", "racks: [\n", false},           {"a.txt", "apiVersion: [\n", false},
	};

	(void)state;
	ARRAY_EACH(t, texts, COUNT_OF(texts)) {
		CLEANUP(source_release) struct source source = {0};

		source_from_text(&source, t->name, t->text, strlen(t->text));
		if (is_other_text(&source) != t->is_other)
			fail_msg("%s:\n%s", t->name, t->text);
	}
}

/* "Stream Report" is a mark of what the nats tool prints. */
static void marks_of_an_export__do_not_count_beside_known_keys(void **state)
{
	static const struct {
		const char *text;
		bool is_export;
	} texts[] = {
		{"title: Stream Report\n", true},
		{"title: Stream Report\na:\n  topology: [n1]\n  levels: [node]\n", true},
		{"title: Stream Report\ntopology: [n1]\n", false},
		{"title: Stream Report\nlevels: [node]\n", false},
		{"title: Stream Report\napiVersion: v1\n", false},
		{"title: Stream Report\nopenapi: 3.0.0\n", false},
	};

	(void)state;
	ARRAY_EACH(t, texts, COUNT_OF(texts)) {
		CLEANUP(source_release) struct source source = {0};

		source_from_text(&source, "a.yaml", t->text, strlen(t->text));
		if (load_is_export(&source) != t->is_export)
			fail_msg("%s", t->text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(key__has_its_first_value),
		cmocka_unit_test(value__ends_within_the_text),
		cmocka_unit_test(text__is_other_text_unless_its_name_or_keys_are_ours),
		cmocka_unit_test(marks_of_an_export__do_not_count_beside_known_keys),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
