/* Tests that every number on the screen matches a count of the shards, in any state. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "analysis/whatif/outcome_table.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "ui/core/forecasts_p.h"
#include "ui/view/view_p.h"
#include "words/vocabulary.h"

#define SEED 20251221u

/* The shards of a service by their state in the table of `whatif`, where pauses are over. */
struct counts {
	uint32_t shards, stopped, in[HEALTH_LEVELS];
	shard_flags flags;
};

static struct counts count(const struct outcome_table *t, uint32_t service)
{
	struct counts c = {.shards = 0};

	VEC_EACH(line, &t->lines) {
		const shard_flags flags = line->flags & ~(SHARD_PAUSE | SHARD_CUT_OFF | DATA_FLAGS);

		if (line->service != service)
			continue;
		c.shards += line->nshards;
		c.stopped += flags & STOP_FLAGS ? line->nshards : 0;
		c.flags |= line->flags;
		c.in[health_of(flags)] += line->nshards - line->ncut_off;
		c.in[health_of(flags | SHARD_CUT_OFF)] += line->ncut_off;
	}
	return c;
}

/* Appends the start of a row in the table of services: "s0 PARTLY DOWN". */
static void add_expected_row(struct strbuf *sb, const char *name, const struct counts *c)
{
	const enum health now = health_worst(c->in);
	const bool is_partial = c->stopped && c->stopped < c->shards && now != HEALTH_SPLIT_BRAIN;

	sb_addf(sb, "%s %s", name, is_partial ? "PARTLY DOWN" : health_word(now));
	if (!(c->flags & LOSS_FLAGS) || now == HEALTH_WAITS || now == HEALTH_SLOW)
		return;
	sb_add(sb, c->flags & PERMANENT_LOSS_FLAGS ? ", LOST" : ", may lose");
}

/* Appends the row of a service, starting with its name, with single spaces. */
static void add_row_of(struct strbuf *sb, const struct fixture *f, const char *name)
{
	bool in_table = false;

	for (int y = 0; y < f->grid.h && !sb->len; y++) {
		CLEANUP(sb_release) struct strbuf line = {0};
		const char *at;

		sb_add_row(&line, &f->grid, y);
		at = sb_text(&line) + (line.len > 0);
		if (in_table && !strncmp(at, name, strlen(name)) && at[strlen(name)] == ' ')
			for (; *at; at++)
				if (*at != ' ' || at[1] != ' ')
					sb_addc(sb, *at);
		in_table |= !strncmp(at, "Service ", 8);
	}
	sb_addc(sb, ' ');
}

static void assert_service_is_so(struct fixture *f, const struct outcome_table *t, uint32_t service)
{
	const struct service *sv = &f->m->services[service];
	const char *name = str_text(f->m->strings, sv->name);
	struct counts c = count(t, service);
	struct strbuf expected = {0}, shown = {0};

	if (!strstr(screen(f), " Now ")) { /* the table has that column only if it tells something */
		assert_int_equal(health_worst(c.in), HEALTH_RUNNING);
		return;
	}
	add_expected_row(&expected, name, &c);
	add_row_of(&shown, f, name);
	if (strncmp(sb_text(&shown), sb_text(&expected), expected.len) != 0)
		fail_msg("'%s' is shown, not '%s':\n%s", sb_text(&shown), sb_text(&expected), screen(f));
	sb_release(&shown);
	sb_release(&expected);
}

static void assert_screen_is_so(struct fixture *f)
{
	CLEANUP(outcome_table_release) struct outcome_table t;
	CLEANUP(sb_release) struct strbuf badge = {0};

	outcome_table_init(&t, &(struct outcome_source){.state = f->s});
	sb_addf(&badge, "  %s", health_terms[t.worst].badge);
	assert_shows(screen(f), sb_text(&badge));
	for (uint32_t i = 0; i < f->m->nservices; i++)
		assert_service_is_so(f, &t, i);
}

/* Counts the services with each impact of the last step. None of these files has inferred ones. */
static struct forecast_total count_harmed_services(const struct state *before,
                                                   const struct state *then)
{
	const struct model *m = engine_model(state_engine(then));
	CLEANUP(free_pointer) struct step_delta *of = xcalloc(m->nservices + 1ul, sizeof(*of));
	struct forecast_total total = {.pause = 0};

	state_last_service_deltas(then, of);
	for (uint32_t v = 0; v < m->nservices; v++) {
		struct summary was, is;

		state_service_summary(before, v, &was);
		state_service_summary(then, v, &is);
		if (was.stopped >= is.stopped + of[v].back)
			of[v].harm.count[IMPACT_STOP] = 0;
		for (enum impact impact = 0; impact < IMPACTS; impact++)
			total.count[impact] += of[v].harm.count[impact] > 0;
	}
	return total;
}

/* The forecast counts the services that the real step harms. */
static void assert_domains_are_so(struct fixture *f)
{
	static const enum impact shown_impacts[] = {
		IMPACT_DATA_LOST,      IMPACT_NO_DATA,       IMPACT_SPLIT,
		IMPACT_STOP,           IMPACT_WRITES_LOST,   IMPACT_UNSAFE,
		IMPACT_WRITES_AT_RISK, IMPACT_SOME_REQUESTS, IMPACT_PAUSE};

	for (domain_id d = 1; d < f->m->ndomains; d++) {
		if (state_gone(f->s, d))
			continue;
		struct state *then = state_clone(f->s);

		state_step_on(then, VERB_KILL, &d, 1);
		const struct forecast_total listed = count_harmed_services(f->s, then);

		state_free(then);
		ui_go(f->ui, d);
		screen(f);
		const uint32_t *forecast = forecast_of_selection(f->ui)->impacted.all.count;

		ARRAY_EACH(impact, shown_impacts, COUNT_OF(shown_impacts)) {
			/* only the forecast knows that a service runs inside an isolated domain */
			if (*impact == IMPACT_SOME_REQUESTS && state_partitioned(f->s))
				continue;
			if (forecast[*impact] != listed.count[*impact])
				fail_msg("impact %d: %u after the step, but %u in the forecast:\n%s", *impact,
				         listed.count[*impact], forecast[*impact], screen(f));
		}
	}
}

static void numbers__are_what_counting_comes_to(void **state)
{
	(void)state;
	struct rng r = rng_seeded(first_seed(SEED));
	static const char *const steps[] = {"K", "D", "X", "jK", "jjD", "jjjK", "u", "R", "jjX"};

	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0, rounds = random_cases(30); round < rounds; round++) {
		struct plan plan;
		struct strbuf text = {0};
		struct fixture f;

		plan_make(&plan, &r);
		sb_add_plan(&text, &plan, IN_ORDER);
		f = open_text(sb_text(&text), 200, 60, true);
		ARRAY_EACH(unknown, f.m->unknowns, f.m->nunknowns) /* an open one replaces the badge */
			unknown->is_assumed = true;
		press(&f, "1e");
		for (int step = 0; step < 4; step++) {
			press(&f, steps[rng_below(&r, COUNT_OF(steps))]);
			press(&f, "u]"); /* lets shards settle first */
			press(&f, "6");
			assert_screen_is_so(&f);
			press(&f, "6");
		}
		assert_domains_are_so(&f);
		press(&f, ":heal<Enter>"); /* shards settle after the last step */
		press(&f, "uuuuuuuu");
		assert_domains_are_so(&f);
		release(&f);
		sb_release(&text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(numbers__are_what_counting_comes_to),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
