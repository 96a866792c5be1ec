/* Tests the page of `faultline share`. Skipped if the program was built without it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/text.h"
#include "cmd/share/shared_page.h"
#include "input/command_input.h"

static const char hostile[] =
	"</title><script>alert(1)</script><!-- ]]> & \" ' ` @FILE@ @TITLE@ "
	"\xe2\x80\xae\xe2\x80\x8f\xe2\x80\xa8\xc2\x85";

/* Adds the page of a placement in which everything has this name. */
static void add_page(struct strbuf *page, const char *name, const char *title, const char *say)
{
	struct command_input s = {.out = stdout};
	struct share_options set = {.title = title, .say = say};
	struct diag_list diags = {0};
	CLEANUP(sb_release) struct strbuf yaml = {0}, text = {0};

	for (const char *at = name; *at;) {
		int32_t cp;

		at += utf8_next(at, strlen(at), &cp);
		sb_addf(&text, "\\u%04x", (unsigned)cp);
	}
	sb_addf(&yaml, "faultline: 1\ntitle: \"%s\"\nabout: \"%s\"\ntopology: {a: {}}\n"
	        "services: {s: {replicas: [a]}}\n", sb_text(&text), sb_text(&text));
	source_from_text(&s.source, name, yaml.text, yaml.len);
	assert_int_equal(load_model(&s.source, &diags, &s.model), LOAD_OK);
	sb_add_shared_page(page, &s, &(struct input_request){0}, &set);
	diag_release(&diags);
	command_input_release(&s);
}

/* Texts are escaped, and the data is base64. So only the template has these characters. */
static void assert_same_html(const struct strbuf *a, const struct strbuf *b)
{
	for (const char *c = "<>\"'"; *c; c++) {
		int difference = 0;

		for (size_t i = 0; i < a->len; i++)
			difference += a->text[i] == *c;
		for (size_t i = 0; i < b->len; i++)
			difference -= b->text[i] == *c;
		assert_int_equal(difference, 0);
	}
}

static void texts_add_no_html(void **state)
{
	CLEANUP(sb_release) struct strbuf plain = {0}, file = {0}, options = {0};

	(void)state;
	if (!shared_page_is_built())
		skip();
	add_page(&plain, "plain", NULL, NULL);
	add_page(&file, hostile, NULL, NULL);
	add_page(&options, "plain", hostile, hostile);
	assert_non_null(strstr(plain.text, "plain</title>"));
	assert_null(strstr(file.text, "\xe2\x80\xae"));
	assert_null(strstr(options.text, "\xe2\x80\xae"));
	assert_same_html(&plain, &file);
	assert_same_html(&plain, &options);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(texts_add_no_html),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
