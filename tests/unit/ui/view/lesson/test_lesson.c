/*
 * Tests lessons and questions: the answers match the engine, and the built-in lessons follow their
 * rules.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "analysis/lesson/expect.h"
#include "analysis/whatif/lookahead.h"
#include "lib/between.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "lib/wording.h"
#include "loader/builtin_systems.h"
#include "model/lesson.h"
#include "ui/lesson_score.h"
#include "ui/view/lesson/lesson_p.h"

#define SEED 20261220u

/* ---- expectations ---- */

static bool both_go_on(struct outcome o)
{
	return availability_serves(o.writes) && availability_serves(o.reads);
}

/*
 * Returns whether no two replicas share a domain, so that each domain failure affects one replica.
 */
static bool stands_apart(const struct model *m, uint32_t shard)
{
	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		for (uint32_t k = 0; k < shard_size(m, shard); k++)
			if (i != k && domain_contains(m, shard_places(m, shard)[i], shard_places(m, shard)[k]))
				return false;
	return true;
}

/* Kills the domain of each replica in turn. */
static bool can_spare_any(const struct state *s, const struct model *m, uint32_t shard)
{
	const struct outcome now = *state_outcome(s, shard);

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		if (state_gone(s, shard_places(m, shard)[i]))
			continue;
		struct state *killed = state_after_failure(s, shard_places(m, shard)[i]);
		const struct outcome then = *state_outcome(killed, shard);

		state_free(killed);
		if (!both_go_on(then) || outcome_loses_clients(TARGET_WRITES, &now, &then) ||
		    outcome_loses_clients(TARGET_READS, &now, &then))
			return false;
	}
	return true;
}

static unsigned choice_of(const struct state *s, uint32_t service, enum question_topic topic)
{
	return expect_answer(s, service, (struct slide_question){topic, NO_DOMAIN}).choice;
}

struct seen_answers { unsigned runs[3], spare[2]; };

/* Looks at each shard, and tries each further failure. */
static void assert_expected(const struct state *s, const struct model *m, uint32_t service,
                            struct seen_answers *seen)
{
	const struct service *sv = &m->services[service];
	bool all_run = true, some_answer = false, all_safe = true, has_spare = true, are_apart = true;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);

		all_run &= o->writes == AVAILABLE_YES && o->reads == AVAILABLE_YES;
		some_answer |= o->writes != AVAILABLE_NO || o->reads != AVAILABLE_NO;
		all_safe &= o->loss.verdict == DATA_SAFE;
		has_spare &= both_go_on(*o) && can_spare_any(s, m, shard);
		are_apart &= stands_apart(m, shard);
	}
	assert_int_equal(choice_of(s, service, TOPIC_RUNS) == RUNS_FULLY, all_run);
	assert_int_equal(choice_of(s, service, TOPIC_RUNS) == RUNS_NOT, !some_answer);
	assert_int_equal(choice_of(s, service, TOPIC_DATA) == LOSS_NONE, all_safe);
	seen->runs[choice_of(s, service, TOPIC_RUNS)]++;
	if (!are_apart)
		return;
	if (!has_spare &&
	    sv->nneeds) /* the question is about a replica, but a kill can hit these, too */
		return;
	assert_int_equal(choice_of(s, service, TOPIC_SPARE) == CHOICE_YES, has_spare);
	seen->spare[has_spare]++;
}

static void expectations__are_what_one_more_death_shows(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED));
	struct seen_answers seen = {0};

	(void)state;
	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0, rounds = random_cases(2500); round < rounds; round++) {
		struct plan plan;
		struct strbuf text = {0};

		plan_make(&plan, &r);
		sb_add_plan(&text, &plan, IN_ORDER);
		struct model *m = given_model(sb_text(&text));
		struct engine *e = engine_new(m);
		struct state *s = state_new(e);
		for (uint32_t kills = rng_below(&r, 3); kills; kills--) {
			struct action kill = {.verb = rng_percent(&r, 80) ? VERB_KILL : VERB_DRAIN, .other = NO_PLACE,
			                      .place = 1 + rng_below(&r, m->ndomains - 1), .service = NO_SERVICE, .shard = NO_SHARD};

			state_step(s, &(struct step){&kill, 1}, NULL);
		}
		for (uint32_t i = 0; i < m->nservices; i++)
			if (m->services[i].nshards)
				assert_expected(s, m, i, &seen);
		state_free(s);
		engine_free(e);
		model_free(m);
		sb_release(&text);
	}
	print_message("%u with a spare, %u without\n", seen.spare[true], seen.spare[false]);
	ARRAY_EACH(n, seen.runs, COUNT_OF(seen.runs))
		assert_true(cases_are_overridden() || *n > 10);
	assert_true(cases_are_overridden() || (seen.spare[0] > 20 && seen.spare[1] > 20));
}

/* ---- the built-in lessons ---- */

static struct fixture open_lesson(const struct embedded *lesson, int w, int h)
{
	char *text = xcalloc(lesson->len + 1, 1);
	struct fixture f;

	memcpy(text, lesson->text, lesson->len);
	f = open_text(text, w, h, true);
	free(text);
	press(&f, "t");
	return f;
}

/* Expects that every action in the lesson has an effect. */
static void assert_steps_count(const struct fixture *f, const char *name)
{
	struct state *s = state_new(f->e);
	enum effect effects[8];

	for (uint32_t i = 0; i < f->m->nlesson; i++)
		for (uint32_t k = 0; k < f->m->lesson[i].nsteps; k++) {
			const struct step *step = &f->m->lesson[i].steps[k];

			assert_between(step->nactions, 1, 8);
			state_step(s, step, effects);
			for (uint32_t a = 0; a < step->nactions; a++)
				if (effects[a] != EFFECT_DONE)
					fail_msg("%s: slide %u: %s", name, i + 1, effect_why(effects[a]));
		}
	state_free(s);
}

/* Returns whether the outcomes of some services differ. */
static bool answers_differ(const struct fixture *f)
{
	const struct lesson *l = LESSON(f->ui);

	VEC_EACH(row, &l->rows)
		for (uint32_t i = 0; i < l->answered.n; i++)
			if (row->answers[i].choice != l->rows.at[0].answers[i].choice)
				return true;
	return false;
}

static unsigned count_words(const char *text)
{
	unsigned n = *text != '\0';

	for (; *text; text++)
		n += *text == ' ';
	return n;
}

/* Assumes a calm speaking rate and 30 s for each question. */
static void assert_takes_five_minutes(const struct fixture *f, const char *name)
{
	unsigned words = 0, questions = 0, seconds;

	for (uint32_t i = 0; i < f->m->nlesson; i++) {
		words += f->m->lesson[i].say ? count_words(f->m->lesson[i].say) : 0;
		words += f->m->lesson[i].explain ? count_words(f->m->lesson[i].explain) : 0;
		if (f->m->lesson[i].act == LESSON_ASK)
			questions += questions_of_slide(&f->m->lesson[i]).n;
	}
	seconds = words * 60 / 120 + questions * 30;
	if (seconds < 100 || seconds > 330)
		fail_msg("%s takes %u seconds", name, seconds);
	assert_true(questions >= 1);
}

static void lessons__ask_what_is_worth_asking(void **state)
{
	(void)state;
	unsigned n = 0;

	for (const struct embedded *e = builtin_lessons; e->name; e++, n++) {
		struct fixture f = open_lesson(e, 80, 24);
		unsigned telling = 0;

		assert_steps_count(&f, e->name);
		assert_takes_five_minutes(&f, e->name);
		while (!lesson_is_at_end(f.ui)) {
			bool asked = lesson_is_asking(f.ui);

			press(&f, "<Space>");
			telling += asked && !lesson_is_asking(f.ui) && answers_differ(&f);
		}
		if (!telling)
			fail_msg("%s: no question has answers that differ", e->name);
		release(&f);
	}
	assert_int_equal(n, 17);
}

/* test_slides_fit.c has the small screen. */
static void lessons__fit_a_large_screen(void **state)
{
	(void)state;
	for (const struct embedded *e = builtin_lessons; e->name; e++) {
		struct fixture f = open_lesson(e, 160, 48);

		for (bool is_last = false; !is_last; press(&f, "<Space>")) {
			is_last = lesson_is_at_end(f.ui);
			assert_hides(screen(&f), "More below");
			assert_hides(screen(&f), "question is below");
			assert_hides(screen(&f), "more column");
			assert_true(grid_picture_is_whole(LESSON(f.ui)->layout.picture));
		}
		release(&f);
	}
}

static void a_lesson__goes_back_as_it_came(void **state)
{
	(void)state;
	for (const struct embedded *e = builtin_lessons; e->name; e++) {
		struct fixture f = open_lesson(e, 80, 24);
		VEC(char *) screens = {0};

		for (uint32_t at = 0; at + 1 < f.m->nlesson; at = f.ui->lasting.lesson.slide) {
			/* going back from the answers leads to the first question */
			if (!lesson_is_asking(f.ui) || !f.ui->lasting.lesson.question)
				vec_push(&screens, xstrdup(screen(&f)));
			press(&f, "<Space>");
		}
		while (screens.len) {
			char *was = screens.at[--screens.len];

			press(&f, "tK<Esc>t<PgUp>"); /* the slide must not depend on steps tried in between */
			/* skips the title, which has the score */
			assert_string_equal(strchr(screen(&f), '\n'), strchr(was, '\n'));
			free(was);
		}
		vec_free(&screens);
		release(&f);
	}
}

/* Returns the grid and the answers of the slide, without its text. The caller frees it. */
static char *picture_of_slide(struct fixture *f)
{
	const char *at = screen(f);

	for (int y = 0; y <= LESSON(f->ui)->layout.picture_y; y++)
		at = strchr(at, '\n') + 1;
	return xstrndup(at, (size_t)(strstr(at, "\n\n Space next") - at));
}

static void lessons__change_the_picture_with_each_key(void **state)
{
	(void)state;
	for (const struct embedded *e = builtin_lessons; e->name; e++) {
		struct fixture f = open_lesson(e, 160, 60);

		while (!lesson_is_at_end(f.ui)) {
			CLEANUP(free_pointer) char *before = picture_of_slide(&f);

			press(&f, "<Space>");
			CLEANUP(free_pointer) char *after = picture_of_slide(&f);

			assert_string_not_equal(before, after);
		}
		release(&f);
	}
}

static void writes__are_in_the_cells(void **state)
{
	struct fixture f = open_lesson(&builtin_lessons[7], 80, 24);

	(void)state;
	assert_shows(press(&f, "<Space><Space>"), "#13 LOST: reached only m2");
	assert_shows(row(&f, "X m2"), "standby-db X m2 #13 L s2 #12 .");
	assert_shows(row(&f, "X m3"), "quorum-db X m3 #13 L s3 #13 R t1 #12");
	assert_shows(press(&f, "t"), "#13 LOST: reached only m2");
	press(&f, "t");
	ui_render(f.ui, 120, 35, &f.grid);
	assert_shows(row(&f, "X m2"), "| X m2 #13 | # L s2 #12 #");
	release(&f);
}

static void votes__outlast_the_explorer_and_other_slides(void **state)
{
	struct fixture f = open_lesson(&builtin_lessons[3], 80, 24);

	(void)state;
	assert_shows(press(&f, "P7n"), "Afterwards try the east");
	assert_shows(press(&f, "n<Right>12tt"), "(12) partly");
	assert_shows(press(&f, "<Space>tt"), "(7 of 19 said so)");
	assert_shows(press(&f, "tpK<Space><Space><Space>pt"), "(7 of 19 said so)");
	assert_shows(press(&f, "<Space><PgUp>"), "(7 of 19 said so)");
	release(&f);
}

/* ---- scenarios ---- */

static void a_scenario__plays_as_slides_with_the_keys_of_the_explorer(void **state)
{
	struct fixture f = open_text(
		"faultline: 1\nabout: A bad day. It began early.\nlevels: [area, site, node]\n"
		"topology: {a: {north: [n1], south: [n2]}, b: {east: [n3]}, c: {west: [n4]}}\n"
		"services: {db: {replicas: [n1, n2, n3]}}\n"
		"scenarios: {fire: [{do: kill south, say: It burns.}, heal south]}\n",
		80, 24, true);

	(void)state;
	assert_shows(press(&f, ":scenario fire<Enter>"), "\n A bad day.\n");
	assert_shows(press(&f, "]"), "step 1 of 2\n\n It burns.\n");
	assert_shows(screen(&f), "\n ] next step   u back");
	assert_shows(row(&f, " Need "), "site north south X east west");
	assert_shows(press(&f, "]u"), "step 1 of 2");
	assert_shows(press(&f, "<Space>"), "Map  Replicas");
	assert_int_equal(f.ui->marked.len, 1);
	assert_int_equal(state_position(f.s), 1);
	assert_shows(press(&f, "u]"), "Step 1 of 2: It burns.");
	assert_shows(press(&f, "P<Space>"), "step 2 of 2");
	release(&f);
}

static void a_presenter__kills_a_domain_and_returns_to_the_scenario(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [zone, rack]\n"
	                             "topology: {east: [e1], north: [n1], west: [w1]}\n"
	                             "services: {db: {replicas: [e1, n1, w1]}}\n"
	                             "scenarios: {outage: [kill east, heal east]}\n",
	                             80, 24, true);

	(void)state;
	assert_shows(press(&f, "o<Enter>P<Space><Right><Right>"), "K kill north");
	assert_shows(press(&f, "K"), "This is a detour.");
	assert_shows(row(&f, " db "), "1/3 2 DOWN");
	assert_shows(press(&f, "<PgUp>"), "east fails.");
	assert_shows(row(&f, " db "), "2/3 2");
	assert_shows(press(&f, "<Right><Right>K<Space>"), "east comes back.");
	assert_true(all_is_up(f.ui));
	release(&f);
}

static void a_presenter__kills_a_domain_and_returns_to_the_lesson(void **state)
{
	struct fixture f = open_lesson(&builtin_lessons[0], 80, 24);
	CLEANUP(sb_release) struct strbuf slide = {0};

	(void)state;
	sb_add(&slide, press(&f, "P"));
	assert_shows(press(&f, "K"), "The next slide continues the lesson.");
	assert_false(all_is_up(f.ui));
	assert_string_equal(press(&f, "<Space>"), sb_text(&slide));
	release(&f);
}

/* ---- questions in the explorer ---- */

static void predict__covers_and_asks_first(void **state)
{
	struct fixture f = open_example();

	(void)state;
	assert_shows(press(&f, "p"), "Quiz mode: forecasts are hidden");
	assert_hides(screen(&f), SAYS_WOULD_STOP);
	assert_shows(press(&f, "w"), "Quiz mode hides the worst failures");
	assert_shows(press(&f, "K"), "eu fails. Does each service run? (1 of 2)\n");
	assert_int_equal(state_position(f.s), 0);
	assert_shows(press(&f, "<Esc>"), "Nothing changed");
	assert_int_equal(state_position(f.s), 0);
	press(&f, "K<Left><Left><Down><Right>");
	assert_shows(press(&f, "<Space>"), "Is data lost? (2 of 2)");
	assert_shows(press(&f, "<PgUp>"), "(*) no");
	assert_int_equal(state_position(f.s), 0);
	assert_shows(press(&f, "<Space><Space>"), "1 of 2 right");
	assert_int_equal(state_position(f.s), 1);
	assert_shows(screen(&f), "no (right)");
	assert_shows(screen(&f), "no (you said yes)");
	assert_hides(press(&f, "<Space>"), "you said");
	press(&f, "u]");
	assert_shows(screen(&f), "eu fails. Does each service run? (1 of 2)\n");
	assert_shows(press(&f, "<Space><Space><Space>p"), "Quiz mode is off");
	assert_shows(press(&f, "u"), "-> down");
	release(&f);
}

static void hands__are_counted_and_most_of_them_answer(void **state)
{
	struct fixture f = open_example();

	(void)state;
	press(&f, "pK");
	press(&f, "<Left>3<Right>12<Left>");
	assert_shows(row(&f, "partly"), "(3) yes 12 partly 0 no");
	press(&f, "5");
	assert_shows(row(&f, "partly"), "(5) yes 12 partly 0 no");
	press(&f, "<Left>20");
	assert_shows(row(&f, "partly"), "5 yes 12 partly (20) no");
	assert_shows(press(&f, "<Space><Space>"), "no (20 of 37 said so)");
	assert_shows(screen(&f), "1 of 1 right");
	release(&f);
}

static void without_a_lesson__it_is_said(void **state)
{
	struct fixture f = open_example();

	(void)state;
	assert_shows(press(&f, "t"), "This file has no lesson");
	release(&f);
}

/* ---- presentation mode ---- */

static void the_stage__walks_the_timeline_and_goes_black(void **state)
{
	struct fixture f = open_example();

	(void)state;
	press(&f, "KuP");
	assert_shows(screen(&f), "step 0 of 1");
	assert_shows(press(&f, "<PgDn>"), "eu fails.");
	assert_int_equal(state_position(f.s), 1);
	assert_hides(press(&f, "."), "eu fails.");
	assert_hides(screen(&f), "help");
	assert_shows(press(&f, "<Space>"), "eu fails.");
	assert_int_equal(state_position(f.s), 1);
	assert_shows(press(&f, "n"), "The file has no notes");
	press(&f, "<PgUp>");
	assert_int_equal(state_position(f.s), 0);
	assert_shows(press(&f, "<Esc>"), "Map  Replicas");
	release(&f);
}

/* A result for one of three shards must not be stated for all. */
static void the_stage__has_the_labeled_lines_of_whatif(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, ":kill feed<Enter>P"), "pauses:  kv, shard g2  2 s");
	assert_hides(screen(&f), SAYS_WAY_OUT ":");
	assert_shows(row(&f, "solo"), "may lose all");
	assert_shows(press(&f, "n"), "pauses:   kv, shard g2  2 s");
	assert_shows(screen(&f), SAYS_WAY_OUT ":  " SAYS_BRING_BACK " feed");
	release(&f);
}

static void the_stage__finds_the_pause_of_any_shard(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	                             "services: {kv: {shards: {a: [n1, n2, n3], b: [n2, n1, n3]}}}\n",
	                             120, 24, true);

	(void)state;
	assert_shows(press(&f, ":kill n2<Enter>Pn"), "pauses:  up to 2 s");
	release(&f);
}

/* No true answer is marked wrong: a loss that is only possible counts neither way. */
static void possible_loss__is_not_scored(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	                             "services: {three: {replicas: [n1, n2, n3]}, one: {replicas: [n3]}}\n"
	                             "lesson: [{ask: kill n1 n2}]\n", 80, 24, true);

	assert_shows(press(&f, "t<Left><Left>"), "no: neither writes nor reads work");
	assert_shows(press(&f, "<Space><Left><Left>"), "yes: confirmed writes are gone for good");
	assert_shows(press(&f, "<Down><Left><Left><Space>"), "three: maybe (you said yes: possible)");
	assert_shows(screen(&f), "three: no (right)");
	assert_shows(screen(&f), "no (you said yes)");
	assert_shows(screen(&f), "1 of 2 right");
	release(&f);
}

/* The hint says how to find the answer. */
static void hint__gives_no_answer_away(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	                             "services: {three: {replicas: [n1, n2, n3]}, one: {replicas: [n1]}}\n"
	                             "lesson: [{say: Look}, {ask: kill n1}]\n", 80, 24, true);

	assert_shows(press(&f, "ti"), "No question here, so no hint");
	assert_shows(press(&f, "<Space>i"), "Count the replicas that are up afterward.");
	assert_shows(press(&f, "<Space>i"), "Which replicas have the last confirmed write?");
	assert_int_equal(state_length(f.s), 0);
	release(&f);
}

/* However a slide is closed, the message must say what is shown now and how to return. */
static void a_slide__says_where_leaving_it_leads(void **state)
{
	static const char *const ways[] = {"<Esc>", "q", "t", "P<Esc>q", "Pq<Esc>"};
	struct fixture f = open_lesson(&builtin_lessons[0], 80, 24);

	(void)state;
	for (size_t i = 0; i < COUNT_OF(ways); i++) {
		assert_shows(press(&f, ways[i]), "This is the explorer. Press t to go back to the lesson.");
		assert_shows(press(&f, "t"), " 1 of ");
	}
	release(&f);
}

/* Both keys cancel a question about the user's own step. */
static void a_question__is_given_up_by_quit_too(void **state)
{
	struct fixture f = open_example();

	(void)state;
	assert_shows(press(&f, "pwK"), "Does each service run?");
	assert_shows(press(&f, "q"), "Nothing changed");
	assert_hides(screen(&f), "Does each service run?");
	release(&f);
}

static void the_foot__offers_answers_where_something_is_asked(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	                             "services: {three: {replicas: [n1, n2, n3]}}\n"
	                             "lesson: [{say: Look}, {ask: kill n1}]\n", 80, 24, true);

	(void)state;
	assert_hides(press(&f, "t"), "answer");
	assert_hides(screen(&f), "votes");
	assert_hides(screen(&f), "i hint");
	assert_shows(press(&f, "<Space>"), "arrows choose an answer");
	assert_hides(press(&f, "<Space><Space>"), "choose an answer");
	release(&f);
}

/* Shows the failed replicas of a Raft group in three rooms, and the result. */
static void a_lesson__shows_replicas_and_outcomes(void **state)
{
	static const char text[] =
		"faultline: 1\nlevels: [room, rack]\n"
		"topology: {room-a: [a1, a2], room-b: [b1, b2], room-c: [c1]}\n"
		"shared: {feed-7: {kind: power, members: [a1, b1]}}\n"
		"services:\n"
		"  mail: {system: raft, replicas: [a1, b1, c1]}\n"
		"  chat: {system: raft, replicas: [a1, b2, c1]}\n"
		"lesson: [{say: A fuse blows, ask: kill feed-7}]\n";
	struct fixture f = open_text(text, 80, 24, true);

	(void)state;
	assert_hides(press(&f, "t"), "(power)"); /* hidden until the question is answered */
	assert_hides(row(&f, " Need "), "If ");
	assert_shows(row(&f, "mail"), "mail # L a1 # | R b1 | | R c1 | 3/3 2");
	assert_shows(press(&f, "<Space><Space>"), "feed-7 (power)");
	assert_shows(row(&f, "mail"), "mail | X a1 | | X b1 | | R c1 | 1/3 2 DOWN");
	assert_shows(row(&f, "chat"), "chat | X a1 | # L b2 # | R c1 | 2/3 2 " SAYS_NO_SPARE);
	assert_hides(screen(&f), SAYS_WAY_OUT ":");
	assert_shows(press(&f, "n"), SAYS_WAY_OUT ":  mail  " SAYS_BRING_BACK " feed-7");
	assert_shows(screen(&f), "pauses:   chat  2 s");
	assert_shows(screen(&f), "End of the lesson");
	release(&f);
}

static void the_last_slide__leads_to_the_next_lesson(void **state)
{
	struct model *m = given_model("faultline: 1\nlevels: [node]\ntopology: [n1]\n"
	                              "services: {one: {replicas: [n1]}}\nlesson: [{say: Look}, {say: Bye}]\n");
	struct engine *e = engine_new(m);
	struct state *s = state_new(e);
	struct ui *ui = ui_new(s, &(struct ui_options){.name = "x", .next_lesson = "<lesson 2>", .next_title = "Two zones"});
	struct event space = {.kind = EVENT_KEY, .key = K_SPACE};
	struct grid g;
	struct strbuf text = {0};

	(void)state;
	ui_open_lesson(ui, NULL);
	assert_int_equal(ui_update(ui, &space), UI_GO_ON);
	grid_init(&g, false);
	ui_render(ui, 80, 24, &g);
	grid_print(&text, &g, GRID_TEXT);
	assert_shows(sb_text(&text), "Next lesson: Two zones (press Space)");
	assert_int_equal(ui_update(ui, &space), UI_OPEN);
	assert_string_equal(ui_wanted_file(ui), "<lesson 2>");
	sb_release(&text);
	grid_release(&g);
	ui_free(ui);
	state_free(s);
	engine_free(e);
	model_free(m);
}

/* ---- narrow screens ---- */

static const char two_services[] =
	"faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3]\n"
	"services: {three: {replicas: [n1, n2, n3]}, one: {replicas: [n1]}}\n"
	"lesson: [{say: A node fails, ask: kill n1}, {say: Bye}]\n";

static void clicks__choose_answers(void **state)
{
	(void)state;
	struct fixture f = open_text(two_services, 80, 24, true);

	press(&f, "t");
	assert_shows(row(&f, "> "), "> three ( ) yes ( ) partly ( ) no");
	click_in(&f, "one    ( )", "( ) partly", false);
	assert_shows(row(&f, "> "), "> one ( ) yes (*) partly ( ) no");
	press(&f, "<Right>");
	assert_shows(row(&f, "> "), "> one ( ) yes ( ) partly (*) no");
	click_in(&f, "three  ( )", "three", false); /* a click on the name only selects it */
	assert_shows(row(&f, "> "), "> three ( ) yes ( ) partly ( ) no");
	release(&f);
}

static void mistakes__leave_the_slide_in_view(void **state)
{
	(void)state;
	const struct embedded *e = builtin_lessons;
	CLEANUP(sb_release) struct strbuf score = {0};

	while (strcmp(e->name, "9-five-ways") != 0)
		e++;
	struct fixture f = open_lesson(e, 80, 24);

	sb_add_lesson_score(&score, f.ui);
	assert_int_equal(score.len, 0);
	while (!lesson_is_asking(f.ui))
		press(&f, "<Space>");
	press(&f, "<Left><Left><Down><Down><Down><Right><Space>");
	assert_shows(screen(&f), "until repaired (you said none)");
	assert_shows(screen(&f), "The backup needs a restore");
	assert_hides(screen(&f), SAYS_BRING_BACK);
	sb_add_lesson_score(&score, f.ui);
	assert_string_equal(sb_text(&score), "You got 1 of 2 right in \"Five ways to replicate\".\n");
	release(&f);
}

static void narrow_questions__come_one_after_the_other(void **state)
{
	(void)state;
	struct fixture f = open_text(two_services, 44, 40, true);

	assert_shows(press(&f, "t"), " three\n\n ( ) yes\n     writes and reads work, maybe after");
	click(&f, "some requests work");
	assert_shows(row(&f, "Change"), "three partly Change");
	assert_shows(screen(&f), " one\n\n ( ) yes\n");
	click(&f, "Change");
	assert_shows(screen(&f), " (*) partly\n");
	press(&f, "<Down><Left>"); /* keys work, too */
	assert_shows(screen(&f), " (*) yes\n");
	ui_render(f.ui, 80, 24, &f.grid); /* a phone is turned */
	assert_shows(row(&f, "> "), "> one (*) yes");
	ui_render(f.ui, 44, 40, &f.grid);
	assert_shows(press(&f, "<Space><Space>"), "yes (you: partly)");
	release(&f);
}

/* A projector must not change the columns of the explorer. */
static void the_projector__has_a_grid_of_its_own(void **state)
{
	struct fixture f = open_example();
	char *before = xstrdup(press(&f, "e<Right>"));
	struct grid g;

	(void)state;
	grid_init(&g, true);
	ui_draw_presentation(f.ui, 50, 14, &g);
	assert_string_equal(screen(&f), before);
	grid_release(&g);
	free(before);
	release(&f);
}

/* On the smallest screen, the answers are scrolled into view. */
static void small_screens__show_all_answers(void **state)
{
	(void)state;
	for (const struct embedded *e = builtin_lessons; e->name; e++) {
		struct fixture f = open_lesson(e, 40, 12);

		for (uint32_t turns = 0; !lesson_is_at_end(f.ui) && turns < 50; turns++) {
			for (size_t i = 0; i < LESSON(f.ui)->rows.len && lesson_is_asking(f.ui); i++) {
				enum question_topic topic = lesson_question(f.ui).topic;

				assert_shows(press(&f, "<Right>"), "\n (*) ");
				assert_shows(screen(&f),
				             question_choice_words(topic, question_count_choices(topic) - 1)->word);
				press(&f, "<Down>");
			}
			press(&f, "<Space>");
		}
		release(&f);
	}
}

static void open_on_phone(struct fixture *f, const struct embedded *e, int w, int h)
{
	*f = open_lesson(e, w, h);
	f->ui->page = f->ui->touch = true;
	screen(f);
}

/* On a phone, each question fits the screen, and taps are enough for a whole lesson. */
static void lessons__work_on_a_phone(void **state)
{
	static const char *const keys[] = {"Press", "press", "Space", "PgUp", "Esc", "arrows", "Left", "Down"};

	(void)state;
	for (const struct embedded *e = builtin_lessons; e->name; e++) {
		struct fixture f;
		const struct lesson *l;

		open_on_phone(&f, e, 44, 40);
		l = LESSON(f.ui);
		for (uint32_t turns = 0; !lesson_is_at_end(f.ui) && turns < 50; turns++) {
			for (size_t i = 0; i < l->rows.len && lesson_is_asking(f.ui); i++) {
				if (l->list.n > l->list.rows)
					fail_msg("%s: slide %u needs %zu rows:\n%s", e->name, l->progress->slide + 1,
					         l->list.n, screen(&f));
				click(&f, "( ) ");
			}
			for (size_t k = 0; k < COUNT_OF(keys); k++)
				assert_hides(screen(&f), keys[k]);
			click_in(&f, " Back ", "Next", false);
		}
		assert_true(lesson_is_at_end(f.ui));
		assert_true(lesson_score(l).answered >= l->rows.len);
		click_in(&f, " Back ", "Back", false);
		assert_false(lesson_is_at_end(f.ui));
		for (unsigned i = 0; i < MAX_QUESTIONS && !lesson_is_at_end(f.ui); i++)
			click_in(&f, " Back ", "Next", false);
		assert_shows(press(&f, "P"), "\n Back   Next   Previous   More\n");
		click(&f, "Back");
		click(&f, "Try it yourself");
		assert_shows(screen(&f), "This is the explorer.");
		click_in(&f, " Undo ", "More", false);
		for (int i = 0; i < 40 && !strstr(screen(&f), "\n lesson"); i++)
			ui_update(f.ui, &(struct event){.kind = EVENT_WHEEL, .y = 9, .delta = 3});
		click(&f, "lesson");
		assert_true(lesson_is_at_end(f.ui));
		release(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(expectations__are_what_one_more_death_shows),
		cmocka_unit_test(lessons__ask_what_is_worth_asking),
		cmocka_unit_test(lessons__fit_a_large_screen),
		cmocka_unit_test(lessons__change_the_picture_with_each_key),
		cmocka_unit_test(writes__are_in_the_cells),
		cmocka_unit_test(votes__outlast_the_explorer_and_other_slides),
		cmocka_unit_test(a_scenario__plays_as_slides_with_the_keys_of_the_explorer),
		cmocka_unit_test(a_presenter__kills_a_domain_and_returns_to_the_scenario),
		cmocka_unit_test(a_presenter__kills_a_domain_and_returns_to_the_lesson),
		cmocka_unit_test(the_projector__has_a_grid_of_its_own),
		cmocka_unit_test(a_lesson__goes_back_as_it_came),
		cmocka_unit_test(predict__covers_and_asks_first),
		cmocka_unit_test(hands__are_counted_and_most_of_them_answer),
		cmocka_unit_test(hint__gives_no_answer_away),
		cmocka_unit_test(a_slide__says_where_leaving_it_leads),
		cmocka_unit_test(a_question__is_given_up_by_quit_too),
		cmocka_unit_test(the_foot__offers_answers_where_something_is_asked),
		cmocka_unit_test(without_a_lesson__it_is_said),
		cmocka_unit_test(possible_loss__is_not_scored),
		cmocka_unit_test(the_stage__finds_the_pause_of_any_shard),
		cmocka_unit_test(the_stage__has_the_labeled_lines_of_whatif),
		cmocka_unit_test(the_stage__walks_the_timeline_and_goes_black),
		cmocka_unit_test(a_lesson__shows_replicas_and_outcomes),
		cmocka_unit_test(the_last_slide__leads_to_the_next_lesson),
		cmocka_unit_test(clicks__choose_answers),
		cmocka_unit_test(mistakes__leave_the_slide_in_view),
		cmocka_unit_test(narrow_questions__come_one_after_the_other),
		cmocka_unit_test(small_screens__show_all_answers),
		cmocka_unit_test(lessons__work_on_a_phone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
