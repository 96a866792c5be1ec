/*
 * Tests reading text tables: random ones are printed and then changed in the ways people change
 * them.
 *
 * The result must be the original content or an error, but never a wrong cell or a missing row.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/random.h"
#include "import/inventory/inventory_p.h"
#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text/slice_p.h"
#include "import/text/text_locator_p.h"
#include "import/text_table_p.h"
#include "lib/randoms.h"

/* ---- a table format with different types of columns ---- */

enum cell { NAME, ADDRESS, STATE, NUMBER, PLACE, CELLS };

static bool is_state(struct slice word)
{
	return slice_is(word, "alive") || slice_is(word, "failed") || slice_is(word, "(none)");
}

static const struct table_form form = {
	.ncells = CELLS, .is_row_word = is_state,
	.unheaded = (const char *const[]){"Node Address State Place", NULL},
	.columns = {
		{{"Node", "Member"}, NULL, CELL_REQUIRED | CELL_FILLED},
		{{"Address"}, cell_is_endpoint, CELL_FILLED},
		{{"State"}, is_state, CELL_REQUIRED | CELL_FILLED},
		{{"Log Index"}, cell_is_number, 0},
		{{"Place"}, NULL, CELL_WORDS},
		{{"Last Contact By"}, cell_is_measure, 0},
		{{"Type"}, NULL, CELL_FOREIGN},
	},
};

/* ---- reading ---- */

struct reading {
	struct inventory inv;
	struct diag_list diags;
	struct export_shape shape;
	struct reader r;
	struct text_table t;
};

static void begin(struct reading *g, const char *text, size_t len)
{
	*g = (struct reading){.shape = {.name = "lines", .form = FORM_TEXT}};
	inventory_init(&g->inv, &(struct import_options){0}, &g->diags);
	vec_push(&g->inv.work->sources, (struct read_output){.kind = &elasticsearch_kind, .shape = &g->shape});
	g->r = (struct reader){.inv = &g->inv, .kind = &elasticsearch_kind, .shape = &g->shape, .text = {text, len},
	                       .locator = new_text_locator((struct slice){text, len}, 0)};
	g->t = text_table_open(&g->r, &form);
}

static void end(struct reading *g)
{
	inventory_release(&g->inv);
	diag_release(&g->diags);
}

/*
 * Returns the rows in the form "node,address,state,number,place;", or with the error message at the
 * end. The caller frees it.
 */
static char *rows_of(const char *text)
{
	struct reading g;
	struct strbuf sb = {0};

	begin(&g, text, strlen(text));
	while (text_table_next(&g.t)) {
		for (size_t c = 0; c < CELLS; c++)
			sb_addf(&sb, "%s%.*s", c ? "," : "", (int)g.t.row.cells[c].len, g.t.row.cells[c].len ? g.t.row.cells[c].at : "");
		sb_add(&sb, ";");
	}
	if (g.diags.errors)
		sb_addf(&sb, "%u: %s", g.diags.all.at[0]->pos.line, g.diags.all.at[0]->message);
	end(&g);
	char *rows = xstrdup(sb_text(&sb));
	sb_release(&sb);
	return rows;
}

static void assert_rows(const char *text, const char *expected)
{
	char *rows = rows_of(text);

	if (strcmp(rows, expected) != 0)
		fail_msg("%s\nis read as\n%s\nnot\n%s", text, rows, expected);
	free(rows);
}

/* ---- known results ---- */

#define TWO "a1,10.0.0.1:80,alive,7,;b2,10.0.0.2:80,failed,,hall 3;"

static void tables__are_read_by_their_headings(void **state)
{
	(void)state;
	assert_rows("Node  Address      State   Log Index  Place\n"
	            "a1    10.0.0.1:80  alive   7\n"
	            "b2    10.0.0.2:80  failed             hall 3\n", TWO);
	/* another order, an unknown column, and right-aligned numbers */
	assert_rows("  Log Index State  Speed Member Address     Place\n"
	            "          7 alive   fast a1     10.0.0.1:80\n"
	            "            failed  slow b2     10.0.0.2:80 hall 3\n", TWO);
	assert_rows("Node\tAddress\tState\tLog Index\tPlace\na1\t10.0.0.1:80\talive\t7\t\nb2\t10.0.0.2:80\tfailed\t\thall 3\n", TWO);
	/* an editor removed the last TAB */
	assert_rows("Node\tAddress\tState\tLog Index\tPlace\na1\t10.0.0.1:80\talive\t7\nb2\t10.0.0.2:80\tfailed\t\thall 3\n", TWO);
	assert_rows("Node,Address,State,Log Index,Place\na1,10.0.0.1:80,alive,7,\nb2,10.0.0.2:80,failed,,\"hall 3\"\n", TWO);
}

static void frames__do_not_matter(void **state)
{
	(void)state;
	assert_rows("+------+-------------+--------+-----------+--------+\n"
	            "| NODE |   ADDRESS   | STATE  | LOG INDEX | PLACE  |\n"
	            "+------+-------------+--------+-----------+--------+\n"
	            "|   a1 | 10.0.0.1:80 |  alive |         7 |        |\n"
	            "|   b2 | 10.0.0.2:80 | failed |           | hall 3 |\n"
	            "+------+-------------+--------+-----------+--------+\n", TWO);
	assert_rows(" node |   address   | state  | log index | place\n"
	            "------+-------------+--------+-----------+--------\n"
	            " a1   | 10.0.0.1:80 | alive  |         7 |\n"
	            " b2   | 10.0.0.2:80 | failed |           | hall 3\n(2 rows)\n", TWO);
	assert_rows("| Node | Address | State | Log Index | Place |\n|---|:--|---|--:|---|\n"
	            "| a1 | 10.0.0.1:80 | alive | 7 | |\n| b2 | 10.0.0.2:80 | failed | | hall 3 |\n", TWO);
	/* a terminal wrapped the last cell */
	assert_rows(" node | state  | place\n------+--------+------\n a1   | alive  | r1\n"
	            " b2   | failed | the th\nird floor\n c3   | alive  | r1\n(3 rows)\n",
	            "a1,,alive,,r1;b2,,failed,,the third floor;c3,,alive,,r1;");
	/* a cell with two lines */
	assert_rows("| Node | Address | State | Log Index | Place |\n"
	            "| a1 | 10.0.0.1:80 | alive | 7 | |\n| b2 | 10.0.0.2:80 | failed | | hall |\n|  | | | | 3 |\n+--+\n", TWO);
}

static void records__are_rows(void **state)
{
	(void)state;
	assert_rows("*************************** 1. row ***************************\n"
	            "     Node: a1\n  Address: 10.0.0.1:80\n    State: alive\nLog Index: 7\n    Place: \n"
	            "*************************** 2. row ***************************\n"
	            "     Node: b2\n  Address: 10.0.0.2:80\n    State: failed\n    Place: hall 3\n2 rows in set\n", TWO);
	assert_rows("-[ RECORD 1 ]----------\nnode      | a1\naddress   | 10.0.0.1:80\nstate     | alive\nlog index | 7\n"
	            "-[ RECORD 2 ]----------\nnode      | b2\naddress   | 10.0.0.2:80\nstate     | failed\nplace     | hall 3\n", TWO);
	assert_rows("\"Node\" : \"a1\"\n\"Address\" : \"10.0.0.1:80\"\n\"State\" : \"alive\"\n\"Log Index\" : 7\n\n"
	            "\"Node\" : \"b2\"\n\"Address\" : \"10.0.0.2:80\"\n\"State\" : \"failed\"\n\"Place\" : \"hall 3\"\n", TWO);
}

static void lost_spaces__are_made_up_for_by_content(void **state)
{
	(void)state;
	assert_rows("Node Address State Log Index Place\na1 10.0.0.1:80 alive 7\nb2 10.0.0.2:80 failed hall 3\n", TWO);
	/* one name became shorter, and another one longer */
	assert_rows("Node                  Address      State   Log Index  Place\n"
	            "a1  10.0.0.1:80  alive   7\n"
	            "b2            10.0.0.2:80  failed             hall 3\n", TWO);
	/* a place became longer and may contain the number after it */
	assert_rows("Node Address     State  Place Log Index\na1   10.0.0.1:80 alive  r1    7\n"
	            "b2   10.0.0.2:80 failed hall-300 8\n",
	            "a1,10.0.0.1:80,alive,7,r1;"
	            "3: spaces are missing in this row: its values could be in several columns");
	assert_rows("a1 10.0.0.1:80 alive 7\nb2 10.0.0.2:80 failed hall 3\n",
	            "a1,10.0.0.1:80,alive,,7;b2,10.0.0.2:80,failed,,hall 3;"); /* default columns */
}

static void rows_that_cannot_be_read__are_errors(void **state)
{
	(void)state;
	/* "7" is a number but could also be a place; "x" is a node, but the other values are unclear */
	assert_rows("Place Node Address State\nhall 3 a1 10.0.0.1:80 alive\nb2 10.0.0.2:80 failed\n",
	            "a1,10.0.0.1:80,alive,,hall 3;b2,10.0.0.2:80,failed,,;");
	assert_rows("Node  Address      State\na1    10.0.0.1:80  alive\nb2    nowhere      failed\nc3    10.0.0.3:80  alive\n",
	            "a1,10.0.0.1:80,alive,,;c3,10.0.0.3:80,alive,,;3: this row does not fit the headings of its table");
	assert_rows("Node  Address      State\na1    10.0.0.1:80  alive\nb2    10.0.0.2:80  fai",
	            "a1,10.0.0.1:80,alive,,;3: the last row is not complete");
	/* text after the table is ignored */
	assert_rows("Node  Address      State\na1    10.0.0.1:80  alive\n$ cat notes\nall of it fine\n\nbye",
	            "a1,10.0.0.1:80,alive,,;");
}

/* ---- random tables ---- */

struct table_data { char cells[8][CELLS][40]; size_t nrows, order[CELLS], ncolumns; };

/* `has_places` adds a column that can contain any text. */
static void make_table(struct table_data *d, struct random *r, bool has_places)
{
	static const char *const states[] = {"alive", "failed", "(none)"}, *const places[] = {
		"", "r1", "hall 3", ("Halle S\xc3\xbc" "d"), "the third floor",
	};

	*d = (struct table_data){.nrows = 1 + random_below(r, 8)};
	for (size_t i = 0; i < d->nrows; i++) {
		snprintf(d->cells[i][NAME], 40, "%s%zu%s", random_below(r, 2) ? "node-" : "n", i,
		         random_below(r, 4) ? "" : ".example.net");
		snprintf(d->cells[i][ADDRESS], 40, random_below(r, 4) ? "10.%u.0.%u:8300" : "h%u-%u.lan:80", random_below(r, 255),
		         random_below(r, 255));
		snprintf(d->cells[i][STATE], 40, "%s", states[random_below(r, 3)]);
		if (random_below(r, 3))
			snprintf(d->cells[i][NUMBER], 40, "%u", random_below(r, random_below(r, 2) ? 10 : 1000000));
		snprintf(d->cells[i][PLACE], 40, "%s", places[random_below(r, COUNT_OF(places))]);
	}
	for (size_t c = 0; c < CELLS; c++)
		if (c == NAME || c == STATE || (random_below(r, 4) && (c != PLACE || has_places)))
			d->order[d->ncolumns++] = c;
	for (size_t i = d->ncolumns; i > 1; i--) {
		size_t other = random_below(r, (uint32_t)i), c = d->order[i - 1];
		d->order[i - 1] = d->order[other];
		d->order[other] = c;
	}
}

static int cells_wide(const char *text)
{
	int n = 0;

	for (; *text; text++)
		n += ((unsigned char)*text & 0xc0) != 0x80;
	return n;
}

/* Returns the text of a cell, or of the heading if `row` is SIZE_MAX. */
static const char *text_of(const struct table_data *d, size_t row, size_t column)
{
	return row == SIZE_MAX ? form.columns[d->order[column]].names[0] : d->cells[row][d->order[column]];
}

static void add_padded(struct strbuf *sb, const char *text, int width, bool right)
{
	int space = width - cells_wide(text);

	sb_addf(sb, "%*s%s%*s", right ? space : 0, "", text, right ? 0 : space, "");
}

/* Separates columns with `gap` spaces, or with bars if `framed` is set. */
static void print_table(struct strbuf *sb, const struct table_data *d, int gap, bool framed, int indented)
{
	int widths[CELLS] = {0};

	for (size_t c = 0; c < d->ncolumns; c++)
		for (size_t i = SIZE_MAX; i == SIZE_MAX || i < d->nrows; i++)
			widths[c] = cells_wide(text_of(d, i, c)) > widths[c] ? cells_wide(text_of(d, i, c)) : widths[c];
	for (size_t i = SIZE_MAX; i == SIZE_MAX || i < d->nrows; i++) {
		sb_addf(sb, "%*s%s", indented, "", framed ? "| " : "");
		for (size_t c = 0; c < d->ncolumns; c++) {
			if (c)
				sb_addf(sb, "%*s", framed ? 0 : gap, "");
			add_padded(sb, text_of(d, i, c), widths[c], d->order[c] == NUMBER);
			sb_add(sb, framed ? " | " : "");
		}
		sb_add(sb, "\n");
	}
}

/* Replaces each run of spaces with a single one. */
static void collapse(struct strbuf *sb, const char *text)
{
	for (; *text; text++)
		if (*text != ' ' || (text[1] != ' ' && text[1] != '\n' && sb->len && sb_text(sb)[sb->len - 1] != '\n'))
			sb_addc(sb, *text);
}

/* Shortens a name in the text and the data. The cells after it move to the left. */
static void shorten(struct strbuf *sb, const char *text, struct table_data *d, struct random *r)
{
	char *name = d->cells[random_below(r, (uint32_t)d->nrows)][NAME];
	const char *at = strstr(text, name), *after = at + strlen(name);

	snprintf(name, 40, "x%u", random_below(r, 10));
	sb_addn(sb, text, (size_t)(at - text));
	sb_add(sb, name);
	sb_add(sb, after);
}

/* Wraps lines after `width` characters, like a terminal. */
static void wrap(struct strbuf *sb, const char *text, int width)
{
	int n = 0;

	for (; *text; text++) {
		if (*text != '\n' && ((unsigned char)*text & 0xc0) != 0x80 && n++ == width) {
			sb_addc(sb, '\n');
			n = 1;
		}
		sb_addc(sb, *text);
		n = *text == '\n' ? 0 : n;
	}
}

static void add_expected(struct strbuf *sb, const struct table_data *d)
{
	for (size_t i = 0; i < d->nrows; i++) {
		for (size_t c = 0; c < CELLS; c++) {
			bool has = false;
			for (size_t k = 0; k < d->ncolumns; k++)
				has |= d->order[k] == c;
			sb_addf(sb, "%s%s", c ? "," : "", has ? d->cells[i][c] : "");
		}
		sb_add(sb, ";");
	}
}

enum change { PRINTED, FRAMED, INDENTED, SHORTENED, COLLAPSED, WRAPPED, WRAPPED_FRAME, CHANGES };

/* Missing spaces can't always be compensated. The result is then an error. */
static void random_tables__are_read_or_refused(void **state)
{
	uint64_t seed = first_seed(31);
	size_t read[CHANGES] = {0}, tried[CHANGES] = {0}, tables = random_cases(7000);

	(void)state;
	for (size_t n = 0; n < tables; n++) {
		struct random r = {seed + n};
		struct table_data d;
		struct strbuf table = {0}, text = {0}, expected = {0};
		enum change change = (enum change)random_below(&r, CHANGES);
		int gap = 1 + (int)random_below(&r, 3);
		make_table(&d, &r, change != SHORTENED); /* otherwise, a cell can move below the wrong heading */
		print_table(&table, &d, gap, change == FRAMED || change == WRAPPED_FRAME, change == INDENTED ? 4 : 0);
		if (change == SHORTENED)
			shorten(&text, sb_text(&table), &d, &r);
		else if (change == COLLAPSED)
			collapse(&text, sb_text(&table));
		else if (change >= WRAPPED)
			wrap(&text, sb_text(&table), 30 + (int)random_below(&r, 60));
		else
			sb_add(&text, sb_text(&table));
		add_expected(&expected, &d);
		char *rows = rows_of(sb_text(&text));
		bool same = !strcmp(rows, sb_text(&expected));
		if (!same && (change < SHORTENED || !strstr(rows, ": ")))
			fail_msg("FAULTLINE_SEED=%llu, change %d:\n%s\nis read as\n%s\nnot\n%s", (unsigned long long)(seed + n), change, sb_text(&text), rows,
			         sb_text(&expected));
		read[change] += same;
		tried[change]++;
		free(rows);
		sb_release(&table);
		sb_release(&text);
		sb_release(&expected);
	}
	for (size_t i = 0; i < CHANGES && !cases_are_overridden(); i++)
		if (read[i] * 2 < tried[i])
			fail_msg("only %zu of %zu tables are read after change %zu", read[i], tried[i], i);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(tables__are_read_by_their_headings),
		cmocka_unit_test(frames__do_not_matter),
		cmocka_unit_test(records__are_rows),
		cmocka_unit_test(lost_spaces__are_made_up_for_by_content),
		cmocka_unit_test(rows_that_cannot_be_read__are_errors),
		cmocka_unit_test(random_tables__are_read_or_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
