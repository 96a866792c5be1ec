/* Tests how well machines fit a service if the file was loaded without another one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/destination_rank.h"
#include "lib/given.h"
#include "lib/loaded.h"

static void an_occupied_machine__belongs_to_others_unless_the_service_is_there(void **state)
{
	struct model *m = given_model("faultline: 1\ntopology: [n1, n2, n3]\n"
	                              "services: {db: {system: etcd, replicas: [n1]}}\n");
	const domain_id own = loaded_domain(m, "n1"), occupied = loaded_domain(m, "n2");
	const domain_id empty = loaded_domain(m, "n3");

	(void)state;
	m->domains[own].is_occupied = true;
	m->domains[occupied].is_occupied = true;
	struct machine_survey survey = survey_begin(m);

	survey_select(&survey, 0);
	assert_int_equal(survey.fit[own], FIT_GOOD);
	assert_int_equal(survey.fit[occupied], FIT_OF_OTHERS);
	assert_int_equal(survey.fit[empty], FIT_GOOD);
	assert_int_equal(survey.load[occupied], 1);
	assert_int_equal(survey.load[empty], 0);
	survey_end(&survey);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_occupied_machine__belongs_to_others_unless_the_service_is_there),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
