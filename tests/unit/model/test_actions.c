#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "lib/built.h"
#include "model/names.h"
#include "model/scenario.h"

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

static void add_path_of(struct strbuf *sb, const struct model *m, place_id p)
{
	if (p == NO_PLACE)
		return;
	sb_addc(sb, ' ');
	sb_add_path(sb, m, p);
}

/* Appends the steps in the form "[kill /us][heal]; [cut /us /eu]". */
static void add_steps(struct strbuf *sb, const struct model *m, const step_list *steps)
{
	for (size_t i = 0; i < steps->len; i++) {
		if (i)
			sb_add(sb, "; ");
		for (uint32_t j = 0; j < steps->at[i].nactions; j++) {
			const struct action *a = &steps->at[i].actions[j];

			sb_addf(sb, "[%s", verb_names[a->verb]);
			add_path_of(sb, m, a->place);
			add_path_of(sb, m, a->other);
			if (a->service != NO_SERVICE)
				sb_addf(sb, " %u", a->service);
			if (a->shard != NO_SHARD)
				sb_addf(sb, "/%u", a->shard);
			sb_addc(sb, ']');
		}
	}
}

static void assert_read(const struct model *m, const char *text, const char *expected)
{
	struct arena a = {0};
	struct strbuf sb = {0};
	step_list steps = {0};
	const char *why = "";

	if (actions_parse_text(m, text, &a, &steps, &why))
		add_steps(&sb, m, &steps);
	else
		sb_add(&sb, why);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
	vec_free(&steps);
	arena_release(&a);
}

/* The same for a text that sb_add_step() has written. */
static void assert_step_read(const struct model *m, const char *text, const char *expected)
{
	struct arena a = {0};
	struct strbuf sb = {0};
	step_list steps = {0};
	const char *why = "";

	assert_true(actions_parse_step(m, text, &a, &steps, &why));
	add_steps(&sb, m, &steps);
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
	vec_free(&steps);
	arena_release(&a);
}

/* Adds scenarios, some with names that are also domains or keywords. */
static void add_scenarios(struct model *m)
{
	static const char *const texts[][2] = {
		{"as-found", "kill /us/us-a"}, {"two", "drain /eu then heal"}, {"eu", "kill /eu"},
		{"heal", "kill /us"}, {"then", "kill /us"}, {"nothing", ""}, {"repair", "kill /eu"},
		{"stop", "kill /us"},
	};
	struct scenario *all = arena_alloc(&m->arena, COUNT_OF(texts) * sizeof(*all));

	for (size_t i = 0; i < COUNT_OF(texts); i++) {
		step_list steps = {0};
		const char *why;

		assert_true(actions_parse_text(m, texts[i][1], &m->arena, &steps, &why));
		all[i] = (struct scenario){.name = texts[i][0], .nsteps = (uint32_t)steps.len};
		all[i].steps = arena_alloc(&m->arena, (steps.len + 1) * sizeof(*all[i].steps));
		if (steps.len)
			memcpy(all[i].steps, steps.at, steps.len * sizeof(*steps.at));
		vec_free(&steps);
	}
	m->nscenarios = COUNT_OF(texts);
	m->scenarios = all;
}

static void scenario__stands_for_its_steps(void **state)
{
	struct model *m = *state;

	assert_read(m, "as-found", "'as-found' is not a valid action: kill, drain, heal, replace, "
	                           "restore, cut, isolate, join, accept, add, remove, stop, repair or slow");
	add_scenarios(m);
	assert_read(m, "as-found", "[kill /us/us-a]");
	assert_read(m, "as-found then drain eu", "[kill /us/us-a]; [drain /eu]");
	assert_read(m, "kill us then two then two", "[kill /us]; [drain /eu]; [heal]; [drain /eu]; [heal]");
	assert_read(m, "nothing then kill us", "[kill /us]");
	/* domain names are operands, and verbs are always actions */
	assert_read(m, "eu then kill eu", "[kill /eu]; [kill /eu]");
	assert_read(m, "heal", "[heal]");
	assert_read(m, "then", "an action is missing before 'then'");
	assert_read(m, "as-found and kill us", "'as-found' is a scenario: continue with 'then'");
	assert_read(m, "kill us and as-found", "'as-found' is not a valid action: kill, drain, heal, "
	                                       "replace, restore, cut, isolate, join, accept, add, remove, stop, repair or slow");
	/* `repair` is written like the scenario, which is meant only at the beginning */
	assert_read(m, "repair then heal", "[kill /eu]; [heal]");
	assert_read(m, "kill us then repair", "[kill /us]; [repair]");
	assert_read(m, "as-found then repair then stop", "[kill /us/us-a]; [repair]; [kill /us]");
	assert_step_read(m, "repair", "[repair]");
	assert_read(m, "as-foud", "'as-foud' is not a valid action; did you mean 'as-found'?");
}

static void verbs__take_what_they_take(void **state)
{
	const struct model *m = *state;

	assert_read(m, "kill us", "[kill /us]");
	assert_read(m, "kill us eu feed", "[kill /us][kill /eu][kill feed]");
	assert_read(m, "drain us-a/rack-1 eu", "[drain /us/us-a/rack-1][drain /eu]");
	assert_read(m, "heal", "[heal]");
	assert_read(m, "heal us rack-7", "[heal /us][heal /eu/eu-a/rack-7]");
	assert_read(m, "cut us eu", "[cut /us /eu]");
	assert_read(m, "isolate feed", "[isolate feed]");
	assert_read(m, "join us", "[join /us]");
	assert_read(m, "join us eu", "[join /us /eu]");
	assert_read(m, "accept kv", "[accept 0]");
	assert_read(m, "accept kv/g2", "[accept 0/1]");
	assert_read(m, "accept kv/g1 dns", "[accept 0/0][accept 2]");
}

static void add_and_remove__name_a_service_and_the_domain_of_a_member(void **state)
{
	const struct model *m = *state;
	struct arena a = {0};
	step_list steps = {0};
	const char *why;

	assert_read(m, "add kv/g1 us-a/rack-1", "[add /us/us-a/rack-1 0/0]");
	assert_read(m, "add kv us-a/rack-1 learner and remove dns rack-7",
	            "[add /us/us-a/rack-1 0][remove /eu/eu-a/rack-7 2]");
	assert_read(m, "add kv", "'add' takes a service, the domain of the new member, and perhaps its role");
	assert_read(m, "remove kv rack-7 voter",
	            "'voter' is one too many: 'remove' takes a service and the domain of the member");
	assert_read(m, "add kv rack-7 lerner", "'lerner' is not a role; did you mean 'learner'?");
	assert_read(m, "add kv rack-7 heal", "'heal' is not a role; did you forget 'and' before it?");
	assert_read(m, "add kv rack-7 kill us",
	            "'kill' is an extra argument to 'add'; did you forget 'and' before it?");
	assert_read(m, "add kv feed", "'feed' is a shared domain; members are on domains of the topology");
	assert_read(m, "add rack-7 kv", "no service is named 'rack-7'");
	assert_true(actions_parse_text(m, "add kv rack-7 then add kv rack-7 arbiter", &a, &steps, &why));
	assert_int_equal(steps.at[0].actions->role, ROLE_VOTER);
	assert_int_equal(steps.at[1].actions->role, ROLE_ARBITER);
	vec_free(&steps);
	arena_release(&a);
}

static void steps__are_joined_by_and_and_parted_by_then(void **state)
{
	const struct model *m = *state;

	assert_read(m, "", "");
	assert_read(m, " \t ", "");
	assert_read(m, "kill us-a then drain us-b/rack-1 and kill feed then heal us-a",
	            "[kill /us/us-a]; [drain /us/us-b/rack-1][kill feed]; [heal /us/us-a]");
	assert_read(m, "heal and kill us then heal", "[heal][kill /us]; [heal]");
}

static void verb__is_a_word_only_where_an_action_begins(void **state)
{
	const struct model *m = *state;

	assert_read(m, "kill kill", "[kill kill]");
	assert_read(m, "heal heal", "[heal /x/heal]");
	assert_read(m, "kill /x/then /x/and then heal", "[kill /x/then][kill /x/and]; [heal]");
	assert_read(m, "accept kv/then cut", "[accept 0/2][accept 1]");
}

static void forgotten_and__is_guessed(void **state)
{
	const struct model *m = *state;

	assert_read(m, "kill us drain eu", "unknown domain 'drain'; did you forget 'and' before it?");
	assert_read(m, "isolate us heal", "'heal' is an extra argument to 'isolate'; did you forget 'and' before it?");
	assert_read(m, "accept kv kill us", "no service is named 'kill'; did you forget 'and' before it?");
}

static void missing_or_extra_words__are_errors(void **state)
{
	const struct model *m = *state;

	assert_read(m, "kill", "'kill' takes one domain or more");
	assert_read(m, "kill then heal", "'kill' takes one domain or more");
	assert_read(m, "drain and heal", "'drain' takes one domain or more");
	assert_read(m, "cut us", "'cut' takes two domains");
	assert_read(m, "cut us eu x", "'x' is one too many: 'cut' takes two domains");
	assert_read(m, "isolate", "'isolate' takes one domain");
	assert_read(m, "isolate us eu", "'eu' is one too many: 'isolate' takes one domain");
	assert_read(m, "join", "'join' takes one domain or two");
	assert_read(m, "accept", "'accept' takes a service or a shard (SERVICE/SHARD)");
}

static void empty_actions__are_errors(void **state)
{
	const struct model *m = *state;

	assert_read(m, "then", "an action is missing before 'then'");
	assert_read(m, "and kill us", "an action is missing before 'and'");
	assert_read(m, "kill us then", "an action is missing after 'then'");
	assert_read(m, "kill us and", "an action is missing after 'and'");
	assert_read(m, "kill us then then heal", "an action is missing after 'then'");
	assert_read(m, "kill us then and heal", "an action is missing after 'then'");
}

static void unknown_words__get_a_suggestion(void **state)
{
	const struct model *m = *state;

	assert_read(m, "kil us", "'kil' is not a valid action; did you mean 'kill'?");
	assert_read(m, "explode us",
	            "'explode' is not a valid action: kill, drain, heal, replace, restore, cut, isolate, join, accept, "
	            "add, remove, stop, repair or slow");
	assert_read(m, "us", "'us' is not a valid action: kill, drain, heal, replace, restore, cut, isolate, join, "
	                     "accept, add, remove, stop, repair or slow");
	assert_read(m, "kill us-q", "no domain is named 'us-q'; did you mean 'us-a' or 'us-b'?");
	assert_read(m, "kill rack-1",
	            "'rack-1' could be any of 2 domains: '/us/us-a/rack-1' and '/us/us-b/rack-1'");
	assert_read(m, "accept dms", "no service is named 'dms'; did you mean 'dns'?");
	assert_read(m, "accept kv/g9", "service 'kv' has no shard named 'g9'");
	assert_read(m, "accept kv/g22", "service 'kv' has no shard named 'g22'; did you mean 'g2'?");
	assert_read(m, "k\x1b us", "'k\\x1b' is not a valid action: kill, drain, heal, replace, restore, cut, isolate, "
	                           "join, accept, add, remove, stop, repair or slow");
}

static void pair__with_one_inside_the_other_is_an_error(void **state)
{
	const struct model *m = *state;

	assert_read(m, "cut us us", "'cut' takes two domains apart, and '/us' is one with '/us'");
	assert_read(m, "cut us us-a", "'cut' takes two domains apart, and '/us/us-a' lies inside '/us'");
	assert_read(m, "cut us-a us", "'cut' takes two domains apart, and '/us/us-a' lies inside '/us'");
	assert_read(m, "join us-a us", "'join' takes two domains apart, and '/us/us-a' lies inside '/us'");
	assert_read(m, "cut feed us", "'cut' takes two domains apart, and 'feed' lies inside '/us'");
	assert_read(m, "cut feed us-b/rack-1",
	            "'cut' takes two domains apart, and '/us/us-b/rack-1' lies inside 'feed'");
	assert_read(m, "cut whole feed", "'cut' takes two domains apart, and 'feed' lies inside 'whole'");
	assert_read(m, "cut feed us-a", "[cut feed /us/us-a]"); /* they overlap, but neither contains the other */
	assert_read(m, "cut whole us", "[cut whole /us]");
}

#define EXAMPLES "; the topology has 'us', 'eu', 'us-a', 'us-b', 'rack-1', 'rack-2' and 8 more"

static void quotes__keep_blanks_together(void **state)
{
	const struct model *m = *state;

	assert_read(m, "kill 'us'", "[kill /us]");
	assert_read(m, "kill \"us\" u's'", "[kill /us][kill /us]");
	assert_read(m, "kill 'a  b'", "no domain is named 'a  b'" EXAMPLES);
	assert_read(m, "kill \"o'neil the 3rd\"", "no domain is named 'o'neil the 3rd'" EXAMPLES);
	assert_read(m, "kill ''", "no domain is named ''" EXAMPLES);
	assert_read(m, "kill 'us", "unclosed quote");
}

static void failure__leaves_no_steps(void **state)
{
	struct arena a = {0};
	step_list steps = {0};
	const char *why = NULL;

	assert_false(actions_parse_text(*state, "kill us then kill zzzz", &a, &steps, &why));
	assert_int_equal(steps.len, 0);
	vec_free(&steps);
	arena_release(&a);
}

static void fault__has_the_index_of_its_word(void **state)
{
	static const struct {
		const char *words[6];
		size_t n, fault;
	} cases[] = {
		{ { "kil", "us" }, 2, 0 },
		{ { "kill" }, 1, 0 },
		{ { "kill", "us", "zzzz", "eu" }, 4, 2 },
		{ { "heal", "then", "cut", "us", "zzzz" }, 5, 4 },
		{ { "cut", "zzzz", "us" }, 3, 1 },
		{ { "cut", "us", "us-a" }, 3, 2 },
		{ { "isolate", "us", "eu", "x" }, 4, 2 },
		{ { "heal", "then", "then" }, 3, 1 },
		{ { "heal", "and" }, 2, 1 },
		{ { "then", "heal" }, 2, 0 },
	};
	struct arena a = {0};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		step_list steps = {0};
		const char *why;
		size_t word = 99;

		assert_false(actions_parse_words(*state, cases[i].words, cases[i].n, &a, &steps, &why, &word));
		assert_int_equal(word, cases[i].fault);
		vec_free(&steps);
	}
	arena_release(&a);
}

static void assert_said(const struct model *m, const char *text, const char *expected)
{
	struct arena a = {0};
	struct strbuf said = {0};
	step_list steps = {0};
	const char *why = "";

	if (!actions_parse_text(m, text, &a, &steps, &why))
		fail_msg("'%s': %s", text, why);
	sb_add_step(&said, m, &steps.at[0]);
	assert_string_equal(sb_text(&said), expected);
	sb_release(&said);
	vec_free(&steps);
	arena_release(&a);
}

static void step__is_said_in_the_grammar(void **state)
{
	const struct model *m = *state;

	assert_said(m, "kill /us/us-a", "kill us-a");
	assert_said(m, "kill us and kill eu and drain rack-7", "kill us eu and drain rack-7");
	assert_said(m, "heal and heal us", "heal and heal us");
	assert_said(m, "heal us and heal", "heal us and heal");
	assert_said(m, "cut us eu and cut us x", "cut us eu and cut us x");
	assert_said(m, "isolate us and isolate eu", "isolate us and isolate eu");
	assert_said(m, "kill /x/then /x/and /x/heal /x/-n", "kill /x/then /x/and /x/heal /x/-n");
	assert_said(m, "kill kill", "kill kill");
	assert_said(m, "accept kv/g1 kv dns", "accept kv/g1 kv dns");
	assert_said(m, "accept cut/ kv/then", "accept cut/ kv/then");
	assert_said(m, "add kv/g1 rack-7 voter and add kv/g1 us-a/rack-1 learner and remove kv us-a/rack-1",
	            "add kv/g1 rack-7 and add kv/g1 us-a/rack-1 learner and remove kv us-a/rack-1");
}

/* Returns a model whose names need quotes. */
static struct model *awkward_model(void)
{
	static const char *const names[] = {
		"two words", "bob's", "\"quoted\"", "both'and\"", "'", "and", "then", "kill", "--json", " ",
		"\xe6\x97\xa5",
	};
	static const char *levels[] = { "rack" };
	struct builder b;

	builder_init(&b);
	builder_levels(&b, levels, 1);
	for (size_t i = 0; i < sizeof(names) / sizeof(*names); i++) {
		builder_open_domain(&b, str_intern(b.model->strings, names[i], strlen(names[i])), (struct src_pos){0});
		builder_close_domain(&b);
	}
	model_seal_domains(&b);
	return model_seal(&b);
}

static void what_is_said__is_read_as_the_same(void **state)
{
	struct model *m = awkward_model();
	struct arena a = {0};

	(void)state;
	for (domain_id d = 1; d < m->ndomains; d++) {
		domain_id other = d % (m->ndomains - 1) + 1;
		struct action actions[] = {
			{ VERB_KILL, d, NO_PLACE, NO_SERVICE, NO_SHARD },
			{ VERB_KILL, other, NO_PLACE, NO_SERVICE, NO_SHARD },
			{ VERB_HEAL, NO_PLACE, NO_PLACE, NO_SERVICE, NO_SHARD },
			{ VERB_CUT, d, other, NO_SERVICE, NO_SHARD },
		};
		step_list before = {0}, after = {0};
		struct strbuf said = {0}, expected = {0}, found = {0};
		const char *why = "";

		vec_push(&before, (struct step){ actions, 4 });
		sb_add_step(&said, m, before.at);
		if (!actions_parse_text(m, sb_text(&said), &a, &after, &why))
			fail_msg("%s: %s", sb_text(&said), why);
		add_steps(&expected, m, &before);
		add_steps(&found, m, &after);
		assert_string_equal(sb_text(&found), sb_text(&expected));
		sb_release(&said);
		sb_release(&expected);
		sb_release(&found);
		vec_free(&before);
		vec_free(&after);
	}
	arena_release(&a);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(verbs__take_what_they_take, start, end),
		cmocka_unit_test_setup_teardown(add_and_remove__name_a_service_and_the_domain_of_a_member, start, end),
		cmocka_unit_test_setup_teardown(steps__are_joined_by_and_and_parted_by_then, start, end),
		cmocka_unit_test_setup_teardown(verb__is_a_word_only_where_an_action_begins, start, end),
		cmocka_unit_test_setup_teardown(forgotten_and__is_guessed, start, end),
		cmocka_unit_test_setup_teardown(missing_or_extra_words__are_errors, start, end),
		cmocka_unit_test_setup_teardown(empty_actions__are_errors, start, end),
		cmocka_unit_test_setup_teardown(unknown_words__get_a_suggestion, start, end),
		cmocka_unit_test_setup_teardown(pair__with_one_inside_the_other_is_an_error, start, end),
		cmocka_unit_test_setup_teardown(scenario__stands_for_its_steps, start, end),
		cmocka_unit_test_setup_teardown(quotes__keep_blanks_together, start, end),
		cmocka_unit_test_setup_teardown(failure__leaves_no_steps, start, end),
		cmocka_unit_test_setup_teardown(fault__has_the_index_of_its_word, start, end),
		cmocka_unit_test_setup_teardown(step__is_said_in_the_grammar, start, end),
		cmocka_unit_test(what_is_said__is_read_as_the_same),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
