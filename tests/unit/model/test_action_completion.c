/* Tests completion: common prefixes of many words, and random lines made of suggested words. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/random.h"
#include "lib/built.h"
#include "model/action_completion.h"
#include "model/actions.h"
#include "model/names.h"

/* ---- words ---- */

static void add_random_word(struct strbuf *sb, struct random *rng)
{
	static const char *const pieces[] = { "a", "b", "é", "è" };

	sb_clear(sb);
	for (uint32_t n = random_below(rng, 9); n; n--)
		sb_add(sb, pieces[random_below(rng, random_below(rng, 4) ? 1 : 4)]);
}

/* Returns the common prefix of all words that start with `typed`, by trying each length. */
static char *tried_common(char *const *words, size_t nwords, const char *typed)
{
	const char *first = NULL;
	size_t len = 0;

	for (size_t i = 0; i < nwords; i++) {
		if (strncmp(words[i], typed, strlen(typed)) != 0)
			continue;
		if (!first)
			len = strlen(first = words[i]);
		while (strncmp(first, words[i], len) != 0 || ((unsigned char)first[len] & 0xc0) == 0x80)
			len--;
	}
	return first ? xstrndup(first, len) : NULL;
}

static void random_words__are_never_led_past(void **state)
{
	struct random rng = { 20261218 };
	struct strbuf word = {0};

	(void)state;
	for (int round = 0; round < 2000; round++) {
		size_t nwords = random_below(&rng, round % 10 ? 6 : 900);
		char **words = xcalloc(nwords + 1, sizeof(*words)), *expected, *common;
		struct completions o = {0};

		add_random_word(&word, &rng);
		completions_begin(&o, sb_text(&word), word.len);
		for (size_t i = 0; i < nwords; i++) {
			add_random_word(&word, &rng);
			words[i] = xstrdup(sb_text(&word));
			if (!completions_are_complete(&o))
				completions_add(&o, words[i], NULL);
		}
		expected = tried_common(words, nwords, o.typed);
		common = completions_common(&o);
		if (!expected)
			assert_null(common);
		else
			assert_string_equal(common, expected);
		assert_true(o.all.len <= MAX_OFFERS + 20);
		completions_release(&o);
		free(common);
		free(expected);
		for (size_t i = 0; i < nwords; i++)
			free(words[i]);
		free(words);
	}
	sb_release(&word);
}

/* ---- actions ---- */

static const struct built regions = {
	.levels = "region az rack",
	.domains = "us/us-a/rack-1 us/us-a/rack-2 us/us-b/rack-1 eu/eu-a/rack-7 x/then x/and x/heal x/-n",
	.shared = "feed=us-a/rack-1,us-b whole=us-a/rack-1,us-b,rack-7 kill=rack-2",
	.services = "kv=g1,g2,then cut dns",
};

static int start(void **state)
{
	*state = built_model(&regions);
	return 0;
}

static int end(void **state)
{
	model_free(*state);
	return 0;
}

#define MAX_WORDS 12

/* Whether two domains contain each other is known only after the second one. */
static bool may_be_refused(const char *why)
{
	return strstr(why, "takes two domains apart") != NULL;
}

/* Adds words that were each suggested after the previous ones. */
static size_t add_offered_words(const struct model *m, struct random *rng, struct arena *arena, const char **words)
{
	size_t n = 0, most = 1 + random_below(rng, MAX_WORDS);

	while (n < most) {
		struct completions o = {0};

		completions_begin(&o, "", 0);
		completions_add_action_words(&o, m, words, n);
		if (!o.all.len)
			fail_msg("nothing after '%s'", n ? words[n - 1] : "");
		words[n++] = arena_strdup(arena, o.all.at[random_below(rng, (uint32_t)o.all.len)].word);
		completions_release(&o);
	}
	return n;
}

/* Returns whether the line is complete, so that another step could follow. */
static bool is_whole(const struct model *m, const char *const *words, size_t n)
{
	struct completions o = {0};
	bool whole = false;

	completions_begin(&o, "then", 4);
	completions_add_action_words(&o, m, words, n);
	for (size_t i = 0; i < o.all.len; i++)
		whole |= !strcmp(o.all.at[i].word, "then");
	completions_release(&o);
	return whole;
}

static void lines_of_offers__are_taken(void **state)
{
	const struct model *m = *state;
	struct random rng = { 20261219 };
	size_t taken = 0;

	for (int round = 0; round < 3000; round++) {
		struct arena arena = {0};
		const char *words[MAX_WORDS], *why = "";
		size_t n = add_offered_words(m, &rng, &arena, words);
		bool whole = is_whole(m, words, n);
		step_list steps = {0};
		bool ok = actions_parse_words(m, words, n, &arena, &steps, &why, NULL);

		if (ok != whole && !(whole && may_be_refused(why)))
			fail_msg("%s, after '%s'", ok ? "taken, and yet not whole" : why, words[n - 1]);
		taken += ok;
		vec_free(&steps);
		arena_release(&arena);
	}
	assert_true(taken > 500);
}

static void each_place__is_offered_by_its_name(void **state)
{
	const struct model *m = *state;
	const char *const kill[] = { "kill" };

	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		struct completions o = {0};
		place_id named = NO_PLACE;

		completions_begin(&o, place_name(m, p), strlen(place_name(m, p)));
		completions_add_action_words(&o, m, kill, 1);
		for (size_t i = 0; i < o.all.len && named != p; i++)
			if (place_resolve(m, o.all.at[i].word, strlen(o.all.at[i].word), &named, NULL, 0, NULL) != RESOLVE_OK)
				assert_string_equal(o.all.at[i].about, "another action");
		assert_int_equal(named, p);
		completions_release(&o);
	}
}

static void assert_next(const struct model *m, const char *text, size_t from, const char *expected)
{
	struct completions o = {0};
	struct strbuf found = {0};

	assert_int_equal(completions_add_in_action_text(&o, m, text, strlen(text)), from);
	for (size_t i = 0; i < o.all.len; i++)
		sb_addf(&found, "%s%s", i ? " " : "", o.all.at[i].word);
	assert_string_equal(sb_text(&found), expected);
	sb_release(&found);
	completions_release(&o);
}

static void texts__end_where_the_cursor_is(void **state)
{
	const struct model *m = *state;

	assert_next(m, "he", 0, "heal");
	assert_next(m, "kill rack-1", 5, "us-a/rack-1 us-b/rack-1");
	assert_next(m, "kill us-b/", 5, "us-b/rack-1");
	assert_next(m, "kill /x/", 5, "/x/then /x/and /x/heal /x/-n");
	assert_next(m, "isolate us th", 11, "then");
	assert_next(m, "cut us and", 7, "/x/and");
	assert_next(m, "kill\n'rack-7", 5, "rack-7");
	assert_next(m, "kill \"fe\"", 5, "feed");
	assert_next(m, "accept ", 7, "kv cut/ dns");
	assert_next(m, "accept kv/", 7, "kv/g1 kv/g2 kv/then");
	assert_next(m, "accept nosuch/", 7, "");
	assert_next(m, "klil ", 5, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_words__are_never_led_past),
		cmocka_unit_test_setup_teardown(lines_of_offers__are_taken, start, end),
		cmocka_unit_test_setup_teardown(each_place__is_offered_by_its_name, start, end),
		cmocka_unit_test_setup_teardown(texts__end_where_the_cursor_is, start, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
