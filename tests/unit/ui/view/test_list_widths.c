/*
 * Tests lists at every width: names must be distinguishable, and wider lists must not have fewer
 * columns.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/name_fitting.h"
#include "base/text.h"
#include "lib/between.h"
#include "lib/explorer.h"
#include "lib/wording.h"
#include "lib/randoms.h"
#include "ui/core/core_p.h"
#include "ui/ui_p.h"

#define SEED 20261219u

/* ---- shortened names ---- */

static const char *const parts[] = {"us", "east", "eu-central", "1a", "1b", "rack", "node", "01", "02", "13",
                                    "partition", "payments", "日本", "é", "orders"};

static char *random_name(struct rng *r)
{
	struct strbuf name = {0};

	for (uint32_t i = 0, n = 1 + rng_below(r, 6); i < n; i++)
		sb_addf(&name, "%s%s", i ? "-" : "", parts[rng_below(r, sizeof(parts) / sizeof(*parts))]);
	return name.text;
}

/* Returns whether a label is the start of a name, one ellipsis and its end, and not only digits. */
static bool is_head_and_tail(const char *label, const char *dots, const char *name)
{
	const char *mark = strstr(label, dots), *tail = mark + strlen(dots);
	const char *no_letters = "0123456789-.…";

	return !strncmp(name, label, (size_t)(mark - label)) && strlen(tail) < strlen(name) &&
	       !strcmp(name + strlen(name) - strlen(tail), tail) &&
	       (label[strspn(label, no_letters)] || !name[strspn(name, no_letters)]);
}

static void names__fit_and_stay_different(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED));
	uint32_t cut = 0;

	(void)state;
	for (uint32_t round = 0, rounds = random_cases(2000); round < rounds; round++) {
		CLEANUP(arena_release) struct arena arena = {0};
		const char *whole[20], *shown[20];
		const struct rival_names all = {whole, 1 + rng_below(&r, COUNT_OF(whole))};
		const bool ascii = rng_percent(&r, 30);

		for (size_t i = 0; i < all.n; i++) {
			CLEANUP(free_pointer) char *name = random_name(&r);

			whole[i] = arena_strdup(&arena, name);
		}
		for (size_t i = 0; i < all.n; i++) {
			const int room = 3 + (int)rng_below(&r, 30),
					  needed = name_least_cells(whole[i], all, ascii);
			const int cells = MAX(room, needed);
			const char *dots = ascii ? ".." : "…";

			shown[i] = TEXT(&arena, sb_add_fitted_name, whole[i], all, cells, ascii);
			assert_between(text_cells(shown[i]), 1, cells);
			const char *mark = strstr(shown[i], dots);

			if (text_cells(whole[i]) <= cells)
				assert_string_equal(shown[i], whole[i]);
			else
				assert_true(mark && is_head_and_tail(shown[i], dots, whole[i]));
			cut += mark != NULL;
			for (size_t k = 0; k < i; k++)
				if (strcmp(whole[i], whole[k]) != 0)
					assert_string_not_equal(shown[i], shown[k]);
		}
	}
	assert_true(cases_are_overridden() || cut > 100);
}

static void assert_cut(const char *name, const char *rival, int cells, const char *shown)
{
	CLEANUP(sb_release) struct strbuf label = {0};

	sb_add_fitted_name(&label, name, (struct rival_names){&rival, 1}, cells, false);
	assert_string_equal(sb_text(&label), shown);
}

static void names__leave_out_what_they_share(void **state)
{
	(void)state;
	assert_cut("us-east-1a-rack-05", "us-east-1a-rack-06", 12, "…1a-rack-05");
	assert_cut("prod-eu-orders-postgres", "prod-eu-billing-postgres", 16, "…orders-postgres");
	assert_cut("pg-prod-01", "web-prod-01", 8, "pg…01");
	assert_cut("rabbitmq01.stg", "rabbitmq01.phx2", 12, "rabbi…01.stg");
	assert_cut("us-east-1a", "us-east-1b", FEWEST_WORDS, "…1a");
}

/* ---- complete lists ---- */

/*
 * Returns a file with long names that repeat their parents, and services that have shards with the
 * same names.
 */
static char *long_names(void)
{
	static const char *const regions[] = {"us-east", "eu-central"};
	struct strbuf sb = {0};

	sb_add(&sb, "faultline: 1\nlevels: [region, az, rack, node]\ntopology:\n");
	for (int r = 0; r < 2; r++) {
		sb_addf(&sb, "  %s:\n", regions[r]);
		for (char az = 'a'; az < 'd'; az++) {
			sb_addf(&sb, "    %s-1%c:\n", regions[r], az);
			for (int rack = 1; rack < 3; rack++)
				sb_addf(&sb, "      %s-1%c-rack-%02d: [%s-1%c-rack-%02d-node-01, %s-1%c-rack-%02d-node-02]\n",
				        regions[r], az, rack, regions[r], az, rack, regions[r], az, rack);
		}
	}
	sb_add(&sb, "services:\n");
	for (int s = 0; s < 2; s++) {
		sb_addf(&sb, "  payments-%s:\n    groups:\n", s ? "europe" : "america");
		for (int g = 0; g < 12; g++) {
			sb_addf(&sb, "      partition-%d: [", g);
			for (char az = 'a'; az < 'd'; az++)
				sb_addf(&sb, "%s%s-1%c-rack-%02d-node-%02d", az > 'a' ? ", " : "", regions[s], az,
				        1 + g % 2, 1 + g / 2 % 2);
			sb_add(&sb, "]\n");
		}
	}
	return sb.text;
}

static const int widths[] = {80, 100, 120, 160, 200, 250};
#define WIDTHS (sizeof(widths) / sizeof(*widths))

struct look_at { const char *keys; enum view_id view; int words; /* in a name */ size_t least; /* number of rows */ };
static const struct look_at lists[] = {
	{"2", VIEW_SHARDS, 1, 6},
	{"1/rack<Enter>w", VIEW_WORST, 1, 2},
	{"1/rack<Enter>wp", VIEW_WORST, 4, 6},
};

/* Returns the rows of the list. Its headings are in the row above. */
static struct rect rows_of(const struct fixture *f, enum view_id view)
{
	struct rect r;

	if (view < PANELS)
		return rect_below_title(f->ui->layout.panel[view]);
	r = frame_open_inside(f->ui);
	return (struct rect){r.x, r.y + 1, r.w, r.h - 1}; /* skips the headings */
}

static char *text_at(const struct fixture *f, struct rect r, int y)
{
	char *text = calloc((size_t)r.w + 1, 1);

	for (int x = 0; x < r.w; x++)
		text[x] = (char)grid_at(&f->grid, r.x + x, y)->cp;
	return text;
}

/* Expects that the wider list has all headings of the narrower one. */
static void assert_no_less(const char *narrow, const char *wide)
{
	char *words = xstrdup(narrow), *rest = words, *word;

	while ((word = strsep(&rest, " -")))
		if (*word && !strcasestr(wide, word))
			fail_msg("'%s' is gone from the headings: %s", word, wide);
	free(words);
}

/* Returns the name in a row without markers. */
static char *name_in(char *row, int words)
{
	char *at = row + 1 + strspn(row + 1, " +-*"), *end = at;

	for (int i = 0; i < words; i++) {
		end += strcspn(end, " ");
		end += i + 1 < words ? strspn(end, " ") : 0;
	}
	*end = '\0';
	return at;
}

static size_t assert_all_differ(const struct fixture *f, const struct look_at *list)
{
	struct rect r = rows_of(f, list->view);
	char *seen[100];
	size_t n = 0, rows = ui_list(f->ui, list->view)->rows;

	for (int y = r.y; y < r.y + r.h && n < 100 && n < rows; y++) {
		char *row = text_at(f, r, y);

		assert_true(strlen(name_in(row, list->words)) > 0 || row[strspn(row, " ")] == '\0');
		if (row[strspn(row, " >")] == '\0') {
			free(row);
			break;
		}
		seen[n] = row;
		for (size_t i = 0; i < n; i++)
			if (!strcmp(name_in(row, list->words), name_in(seen[i], list->words)))
				fail_msg("two rows are called '%s' at %d columns", name_in(row, list->words), f->grid.w);
		n++;
	}
	for (size_t i = 0; i < n; i++)
		free(seen[i]);
	return n;
}

static void lists__tell_rows_apart_and_never_lose_a_column(void **state)
{
	char *yaml = long_names();

	(void)state;
	for (size_t i = 0; i < sizeof(lists) / sizeof(*lists); i++) {
		char *narrower = NULL;

		for (size_t w = 0; w < WIDTHS; w++) {
			struct fixture f = open_text(yaml, widths[w], 44, true);
			struct rect r;
			char *heads;

			press(&f, lists[i].keys);
			r = rows_of(&f, lists[i].view);
			heads = text_at(&f, r, r.y - 1);
			assert_true(assert_all_differ(&f, &lists[i]) >= lists[i].least);
			if (narrower)
				assert_no_less(narrower, heads);
			free(narrower);
			narrower = heads;
			release(&f);
		}
		free(narrower);
	}
	free(yaml);
}

/* Steps change the content of columns, but not their positions. */
static void columns__stay_where_they_are(void **state)
{
	static const char *const steps[] = {":drain us-east-1a<Enter>", ":isolate us-east<Enter>", "u",
	                                    ":kill /us-east /eu-central<Enter>"};
	char *yaml = long_names();

	(void)state;
	for (size_t w = 0; w < WIDTHS; w++) {
		struct fixture f = open_text(yaml, widths[w], 24, true);
		struct rect r;
		char *before;

		press(&f, "2");
		r = rows_of(&f, VIEW_SHARDS);
		before = text_at(&f, r, r.y - 1);

		for (size_t i = 0; i < sizeof(steps) / sizeof(*steps); i++) {
			char *after;

			press(&f, steps[i]);
			r = rows_of(&f, VIEW_SHARDS);
			after = text_at(&f, r, r.y - 1);
			assert_string_equal(after, before);
			free(after);
		}
		free(before);
		release(&f);
	}
	free(yaml);
}

static void shards__say_who_leads(void **state)
{
	struct fixture f = open_text(example, 110, 24, true);

	(void)state;
	press(&f, "2");
	assert_string_equal(row(&f, NULL), ">kv/g1 safe ok " SAYS_QUORUM(3, 2) " no a");
	assert_shows(press(&f, ":kill a c<Enter>"), "none (was a)");
	release(&f);
}

static void hidden_rows__are_announced(void **state)
{
	char *yaml = long_names();
	struct fixture f = open_text(yaml, 80, 24, true);

	(void)state;
	assert_shows(press(&f, "2jj"), " more below");
	assert_shows(press(&f, "G"), " more above");
	assert_shows(press(&f, "g"), "1 of 24, ");
	release(&f);
	free(yaml);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names__fit_and_stay_different),
		cmocka_unit_test(names__leave_out_what_they_share),
		cmocka_unit_test(lists__tell_rows_apart_and_never_lose_a_column),
		cmocka_unit_test(columns__stay_where_they_are),
		cmocka_unit_test(shards__say_who_leads),
		cmocka_unit_test(hidden_rows__are_announced),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
