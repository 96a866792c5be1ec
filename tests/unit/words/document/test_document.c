#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "words/document/document.h"

static void put_piece(void *context, enum tone tone, const char *text, size_t len)
{
	(void)tone;
	sb_addn(context, text, len);
}

static void put_line_end(void *context)
{
	sb_addc(context, '\n');
}

static struct strbuf lay_out(struct document *doc, int width)
{
	struct strbuf sb = {0};

	document_lay_out(doc, &(struct document_output){
		.put = put_piece, .end_line = put_line_end, .context = &sb, .width = width, .indent = 2});
	return sb;
}

static void add_row(struct document *doc, uint8_t depth, const char *service, const char *quorum,
                    const char *then)
{
	document_row(doc)->depth = depth;
	document_cell(doc, TONE_PLAIN, "%s", service);
	document_cell(doc, TONE_PLAIN, "%s", quorum);
	document_cell(doc, TONE_PLAIN, "%s", then);
}

static void fill(struct document *doc)
{
	document_headline(doc, "no", TONE_BAD, "zone-a can't be drained. 2 services would stop.");
	document_headings(doc, "Service", "Quorum", "Then");
	add_row(doc, 0, "vault", "1 up, needs 2", "DOWN");
	add_row(doc, 1, "api", "4 of 6 up", "WAITS FOR vault");
	document_row(doc);
	document_cell(doc, TONE_FAINT, "and 37 more: no spare");
	document_line(doc, LABEL_INSTEAD, "zone-b");
	document_line(doc, LABEL_FIRST, "move vault from a4 to a new machine in zone-c");
	document_line(doc, LABEL_FIRST, "hand over db");
	document_command(doc, "patronictl switchover --force main-db");
	document_line(doc, LABEL_INSTEAD, "zone-b");
}

static void assert_layout(struct document *doc, int width, const char *expected)
{
	CLEANUP(sb_release) struct strbuf sb = lay_out(doc, width);

	assert_string_equal(sb_text(&sb), expected);
}

static void answer__has_aligned_parts_and_says_nothing_twice(void **state)
{
	CLEANUP(document_release) struct document doc = {0};

	(void)state;
	fill(&doc);
	assert_layout(&doc, 0,
	              "no: zone-a can't be drained. 2 services would stop.\n"
	              "\n"
	              "  Service  Quorum         Then\n"
	              "  vault    1 up, needs 2  DOWN\n"
	              "  └ api    4 of 6 up      WAITS FOR vault\n"
	              "  and 37 more: no spare\n"
	              "\n"
	              "  first:    move vault from a4 to a new machine in zone-c\n"
	              "            hand over db: patronictl switchover --force main-db\n"
	              "  instead:  zone-b\n");
}

static void narrow_answer__wraps_below_its_texts_but_not_in_commands(void **state)
{
	CLEANUP(document_release) struct document doc = {0};

	(void)state;
	fill(&doc);
	assert_layout(&doc, 38,
	              "no: zone-a can't be drained. 2\n"
	              "    services would stop.\n"
	              "\n"
	              "  Service  Quorum\n"
	              "    Then\n"
	              "  vault    1 up, needs 2\n"
	              "    DOWN\n"
	              "  └ api    4 of 6 up\n"
	              "    WAITS FOR vault\n"
	              "  and 37 more: no spare\n"
	              "\n"
	              "  first:    move vault from a4 to a\n"
	              "            new machine in zone-c\n"
	              "            hand over db:\n"
	              "              patronictl switchover --force main-db\n"
	              "  instead:  zone-b\n");
}

static void subjects__have_a_column_and_are_not_repeated(void **state)
{
	CLEANUP(document_release) struct document doc = {0};

	(void)state;
	document_line(&doc, LABEL_WAY_OUT, "bring back a2");
	document_subject(&doc, "sessions");
	document_line(&doc, LABEL_WAY_OUT, "bring back a3");
	document_subject(&doc, "db");
	document_line(&doc, LABEL_WAY_OUT, "or promote d1");
	document_subject(&doc, "db");
	assert_layout(&doc, 0,
	              "  way out:  sessions  bring back a2\n"
	              "            db        bring back a3\n"
	              "                      or promote d1\n");
}

static struct strbuf without_blanks(const char *text)
{
	struct strbuf sb = {0};

	for (; *text; text++)
		if (*text != ' ' && *text != '\n')
			sb_addc(&sb, *text);
	return sb;
}

static void any_width__keeps_every_character_in_order(void **state)
{
	CLEANUP(document_release) struct document doc = {0};

	(void)state;
	fill(&doc);
	document_line(&doc, LABEL_WHY, "東京 と 大阪 の あいだ is cut");
	document_subject(&doc, "a-service-with-a-name-that-is-too-long");
	CLEANUP(sb_release) struct strbuf wide = lay_out(&doc, 0), all = without_blanks(wide.text);

	for (int width = 1; width < 100; width++) {
		CLEANUP(sb_release) struct strbuf text = lay_out(&doc, width);
		CLEANUP(sb_release) struct strbuf characters = without_blanks(text.text);

		assert_string_equal(characters.text, all.text);
		assert_null(strstr(text.text, " \n"));
		assert_non_null(strstr(text.text, "patronictl switchover --force main-db"));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(answer__has_aligned_parts_and_says_nothing_twice),
		cmocka_unit_test(narrow_answer__wraps_below_its_texts_but_not_in_commands),
		cmocka_unit_test(subjects__have_a_column_and_are_not_repeated),
		cmocka_unit_test(any_width__keeps_every_character_in_order),
	};

	return cmocka_run_group_tests_name("answer", tests, NULL, NULL);
}
