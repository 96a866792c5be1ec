#include "lib/sentences.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/given.h"
#include "model/names.h"

/* ---- comparison of an outcome with "field value, ..." ---- */

static const char *const flag_names[] = {"no", "yes"};
static const char *const way_names[] = {"none", "alone", "promote", "restore"};

/* Appends the names of the bits with "+" between them, or "none". */
static void sb_add_bits(struct strbuf *sb, unsigned bits, const char *const *names)
{
	for (unsigned i = 0; bits >> i; i++)
		if (bits >> i & 1)
			sb_addf(sb, "%s%s", sb->len ? "+" : "", names[i]);
	sb_add(sb, bits ? "" : "none");
}

/* Appends a field that only the engine has. Returns false if it is another one. */
static bool sb_add_causes(struct strbuf *sb, const struct outcome *o, const char *field)
{
	static const char *const names[] = {
		"lag",  "unlimited", "absence",    "crash",     "leader-crash",  "cut-off",
		"lone", "split",     "old-leader", "no-commit", "stale-standby", "no-copy",
	};

	if (!strcmp(field, "causes"))
		sb_add_bits(sb, o->loss.causes, names);
	else if (!strcmp(field, "final_causes"))
		sb_add_bits(sb, o->loss.final_causes, names);
	else if (!strcmp(field, "parts"))
		sb_add_bits(sb, o->rto_parts, rto_part_names);
	return sb->len;
}

static void sb_add_field(struct strbuf *sb, const struct model *m, uint32_t shard, const struct outcome *o,
                         const char *field)
{
	const struct { const char *name, *text;
	} words[] = {
		{"writes", availability_names[o->writes]},
		{"reads", availability_names[o->reads]},
		{"data", data_names[o->loss.verdict]},
		{"status", status_names[o->status]},
		{"promoted", flag_names[o->promoted]},
		{"accepted", flag_names[o->accepted]},
		{"fallback", flag_names[o->fallback]},
		{"split", flag_names[o->split]},
		{"unclean", flag_names[o->unclean]},
		{"restored", flag_names[o->restored]},
		{"started", flag_names[o->started]},
		{"overwritten", flag_names[o->overwritten]},
		{"completed", flag_names[o->completed]},
		{"discarded", flag_names[o->side_discarded]},
		{"part_up", flag_names[o->is_part_up]},
		{"part_left", flag_names[o->is_part_left]},
		{"final", data_names[o->loss.final_verdict]},
		{"way", way_names[o->way]},
		{"leader", o->leader == NO_PEER ? "any" : place_name(m, shard_places(m, shard)[o->leader])},
	};
	const struct { const char *name; unsigned n; } numbers[] = {
		{"live", o->live}, {"empty", o->empty}, {"starting", o->starting}, {"sides", o->sides}, {"paused", o->paused},
	};

	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (!strcmp(field, numbers[i].name)) {
			sb_addf(sb, "%u", numbers[i].n);
			return;
		}
	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (!strcmp(field, words[i].name)) {
			sb_add(sb, words[i].text);
			return;
		}
	if (!sb_add_causes(sb, o, field))
		fail_msg("no field '%s'", field);
}

static duration duration_of(const char *text)
{
	const char *why;
	duration d = 0;

	if (!strcmp(text, "unbounded"))
		return DURATION_NONE;
	if (!duration_parse(text, &d, &why))
		fail_msg("'%s': %s", text, why);
	return d;
}

static bool field_is(const struct model *m, uint32_t shard, const struct outcome *o, const char *field,
                     const char *value)
{
	struct strbuf actual = {0};
	bool same;

	if (!strcmp(field, "rpo") || !strcmp(field, "rto"))
		return duration_of(value) == (field[1] == 'p' ? o->loss.rpo : o->rto);
	if (!strcmp(field, "final_rpo"))
		return duration_of(value) == o->loss.final_rpo;
	sb_add_field(&actual, m, shard, o, field);
	same = !strcmp(sb_text(&actual), value);
	if (!same)
		print_error("%s is %s\n", field, sb_text(&actual));
	sb_release(&actual);
	return same;
}

/*
 * Takes the steps, prints the fields that differ from the expected ones, and returns their number.
 */
static size_t wrong_fields(const struct player *p, const struct model *m, const step_list *steps,
                           const char *expected)
{
	char *pairs = xstrdup(expected), *rest = NULL, field[16], value[32];
	void *game = p->open(m);
	size_t wrong = 0, compared = 0;
	uint32_t shard = 0;

	for (size_t i = 0; i < steps->len; i++)
		p->step(game, &steps->at[i]);
	for (char *pair = strtok_r(pairs, ",", &rest); pair; pair = strtok_r(NULL, ",", &rest)) {
		struct outcome o;

		assert_int_equal(sscanf(pair, " %15s %31s", field, value), 2);
		if (!strcmp(field, "of")) {
			shard = shard_named(m, 0, value, strlen(value));
			continue;
		}
		o = p->outcome(game, shard);
		compared++;
		if (!field_is(p->model(game), shard, &o, field, value)) {
			struct strbuf actual = {0};

			sb_add_outcome(&actual, &o);
			print_error("%s: expected %s %s, but: %s\n", p->name, field, value, sb_text(&actual));
			sb_release(&actual);
			wrong++;
		}
	}
	assert_true(compared > 0);
	p->close(game);
	free(pairs);
	return wrong;
}

struct question { const struct sentence *row; size_t nplayers; };

static void ask(void **state)
{
	const struct question *q = *state;
	const struct sentence *row = q->row;
	struct strbuf yaml = {0};
	struct arena arena = {0};
	struct model *m;
	step_list steps;
	size_t wrong = 0;

	sb_addf(&yaml, TREE "  s: {%s}\n", row->service);
	m = given_model(sb_text(&yaml));
	steps = given_steps(m, row->actions, &arena);
	for (size_t i = 0; i < q->nplayers; i++)
		wrong += wrong_fields(&players[i], m, &steps, row->expected);
	if (wrong)
		fail_msg("\"%s\"\n{%s}\n%s", row->quote, row->service, row->actions);
	vec_free(&steps);
	arena_release(&arena);
	model_free(m);
	sb_release(&yaml);
}

int sentences_hold(const struct sentence *rows, size_t nrows, size_t nplayers)
{
	struct CMUnitTest *tests = xcalloc(nrows, sizeof(*tests));
	struct question *questions = xcalloc(nrows, sizeof(*questions));
	int failed;

	for (size_t i = 0; i < nrows; i++) {
		questions[i] = (struct question){&rows[i], nplayers};
		tests[i] = (struct CMUnitTest){
			.name = rows[i].quote, .test_func = ask, .initial_state = &questions[i]};
	}
	failed = _cmocka_run_group_tests("sentences", tests, nrows, NULL, NULL);
	free(questions);
	free(tests);
	return failed;
}
