/* Every scale accounts for every fact, and the manual has every word. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/lesson/expect.h"
#include "engine/harm.h"
#include "words/vocabulary.h"

static void each_scale__ranks_or_ignores_every_flag(void **state)
{
	const struct scale *const scales[] = {&health_scale, &harm_scale, &loss_scale};

	(void)state;
	ARRAY_EACH(scale, scales, COUNT_OF(scales))
		for (shard_flags flag = 1; flag & ALL_SHARD_FLAGS; flag <<= 1) {
			const bool is_ranked = scale_label(*scale, flag) != 0;

			assert_int_not_equal(is_ranked, ((*scale)->ignored & flag) != 0);
		}
}

static void each_row__applies_to_its_own_flags(void **state)
{
	const struct scale *const scales[] = {&health_scale, &harm_scale, &loss_scale};

	(void)state;
	ARRAY_EACH(scale, scales, COUNT_OF(scales))
		ARRAY_EACH(row, (*scale)->rows, (*scale)->nrows)
			assert_int_equal(scale_label(*scale, row->all), row->label);
}

/* The outcome with these answers and data, as the engine would report it. */
static struct outcome outcome_with(uint8_t writes, uint8_t reads, uint8_t data)
{
	return (struct outcome){
		.writes = writes, .reads = reads, .loss.verdict = data, .loss.step_verdict = data};
}

static void a_change_from_health__has_the_flags_of_its_outcome(void **state)
{
	static const uint8_t all_writes[] = {AVAILABLE_YES, AVAILABLE_PARTIAL, AVAILABLE_NO};
	const struct outcome healthy = outcome_with(AVAILABLE_YES, AVAILABLE_YES, DATA_SAFE);

	(void)state;
	ARRAY_EACH(writes, all_writes, COUNT_OF(all_writes))
		for (uint8_t reads = 0; reads < AVAILABILITIES; reads++)
			for (uint8_t data = 0; data < DATA_VERDICTS; data++) {
				const struct outcome o = outcome_with(*writes, reads, data);

				assert_int_equal(shard_flags_between(&healthy, &healthy, &o, 0),
				                 shard_flags_of(&o));
				assert_int_equal(shard_flags_between(&o, &o, &o, 0), 0);
				assert_int_equal(outcome_is_running(&o), !(shard_flags_of(&o) & STOP_FLAGS));
			}
}

static void the_manual__has_each_word_with_its_meaning(void **state)
{
	FILE *page = fopen("docs/reference/results.md", "r");
	bool is_listed[HEALTH_LEVELS] = {false};
	char line[1024];

	(void)state;
	assert_non_null(page);
	while (fgets(line, sizeof(line), page))
		for (enum health c = 0; c < HEALTH_LEVELS; c++)
			is_listed[c] |= strstr(line, health_terms[c].word) &&
			                strstr(line, health_terms[c].meaning) &&
			                strstr(line, health_terms[c].verdict);
	fclose(page);
	for (enum health c = 0; c < HEALTH_LEVELS; c++)
		if (!is_listed[c])
			fail_msg("docs/reference/results.md lacks '%s'", health_terms[c].word);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_scale__ranks_or_ignores_every_flag),
		cmocka_unit_test(each_row__applies_to_its_own_flags),
		cmocka_unit_test(a_change_from_health__has_the_flags_of_its_outcome),
		cmocka_unit_test(the_manual__has_each_word_with_its_meaning),
	};

	return cmocka_run_group_tests_name("scales", tests, NULL, NULL);
}
