/*
 * Compares the kinds of findings about a requirement with taking each failure as a step. The
 * placements have every dependency mode, local quorums, fallbacks and recoveries by hand, so each
 * shortcut gets its turn.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "check/missed_requirements.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

/* What a finding with each code stands for. One of writes and reads is enough. */
static const struct finding_kind {
	const char *codes;
	miss_set missed;
} finding_kinds[] = {
	{"FL201 FL204", MISSES_REQUESTS},
	{"FL202", MISSES_DATA},
	{"FL206", MISSES_CLIENTS},
	{"FL301", MISSES_RPO},
	{"FL302", MISSES_RTO},
};

static uint32_t times_missed[COUNT_OF(finding_kinds)], stops_with_loss;

static bool has_code(const struct stack *t, const struct diag_list *findings, const char *codes)
{
	DIAG_EACH(d, findings)
		if (strstr(codes, d->code) && d->service &&
		    !strcmp(d->service, str_text(t->f.model->strings, t->sv->name)))
			return true;
	return false;
}

/* `check` also tries the other roles that such a service can choose. */
static bool may_choose_roles(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (semantics_choose_roles(&sv->sem))
			return true;
	return false;
}

static void compare_findings(struct stack *t)
{
	CLEANUP(diag_release) struct diag_list findings = {0};
	/* FL302 reports a person who takes too long */
	const struct survive_requirement untimed = survive_by_hand_within(t->requirement,
	                                                                  DURATION_NONE);
	const miss_set missed = misses_of_failures(t->state, t->service, &untimed);
	bool only[4] = {false};

	only[t->service] = true;
	check_services(t->a, only, &findings);
	if (t->sv->vital_shards && has_code(t, &findings, "FL203 FL404"))
		return; /* it stops with a shard that is broken already */
	stops_with_loss += t->sv->nneeds && missed & MISSES_REQUESTS && missed & MISSES_DATA;
	ARRAY_EACH(kind, finding_kinds, COUNT_OF(finding_kinds)) {
		const bool is_reported = has_code(t, &findings, kind->codes);
		const bool is_part_of_outage = kind->missed == MISSES_CLIENTS &&
		                               has_code(t, &findings, "FL201 FL203 FL204");

		times_missed[kind - finding_kinds] += (missed & kind->missed) != 0;
		if (missed & kind->missed)
			stack_expect(t, is_reported || is_part_of_outage, "%s is missing", kind->codes);
		else if (!missed && !may_choose_roles(t->f.model))
			stack_expect(t, !is_reported, "nothing deserves %s", kind->codes);
	}
}

static void each_kind_of_miss__has_its_own_finding(void **state)
{
	(void)state;
	for_random_stacks(6000, STACK_NEEDS | STACK_REPAIRS, compare_findings);
	ARRAY_EACH(n, times_missed, COUNT_OF(times_missed))
		assert_true(*n > 20 || cases_are_overridden());
	assert_true(stops_with_loss > 100 || cases_are_overridden());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_kind_of_miss__has_its_own_finding),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
