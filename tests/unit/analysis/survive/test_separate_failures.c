/* Tests which services are judged for each failure alone, and with which limits. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/survive/separate_failures.h"
#include "lib/analysed.h"

#define SECOND 1000000
#define HEAD "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2], b: [b1]}\nservices:\n"

/* Each of the first three needs the next, so that one pass over them isn't enough. */
static const char chain[] = HEAD
	"  web: {replicas: [a1], needs: [api], survive: {writes: [node], data: [node]}}\n"
	"  api: {replicas: [a1], needs: [other, db], survive: [2 node]}\n"
	"  db: {replicas: [a1], needs: [disk], survive: [node, zone], rto: {node: 1s, zone: 5s}}\n"
	"  disk: {replicas: [a1], survive: [2 zone], rto: 9s}\n"
	"  other: {replicas: [a1], needs: [disk], survive: [node]}\n";
enum { WEB, API, DB, DISK, OTHER };

static void limits_by_failure__separate_all_that_need_the_service(void **state)
{
	struct analysed f;
	struct separate_failures s;

	(void)state;
	analysed_healthy(&f, chain);
	separate_failures_find(f.analysis, &s);
	for (uint32_t service = WEB; service <= OTHER; service++)
		assert_int_equal(service_is_separated(&s, service), service <= DB);
	assert_ptr_equal(analysis_for_requirement(&s, OTHER, f.model->services[OTHER].survive),
	                 f.analysis);
	separate_failures_release(&s);
	analysed_end(&f);
}

static const struct service *services_for(struct separate_failures *s, uint32_t service,
                                          const struct survive_requirement *requirement)
{
	return engine_model(analysis_engine(analysis_for_requirement(s, service, requirement)))
	    ->services;
}

static void each_requirement__is_the_only_one_in_its_model(void **state)
{
	struct analysed f;
	struct separate_failures s;

	(void)state;
	analysed_healthy(&f, chain);
	separate_failures_find(f.analysis, &s);
	for (uint32_t service = WEB; service <= DB; service++) {
		const struct service *sv = &f.model->services[service];

		ARRAY_EACH(requirement, sv->survive, sv->nsurvive) {
			const struct service *alone = services_for(&s, service, requirement);

			assert_int_equal(alone[service].nsurvive, 1);
			assert_ptr_equal(alone[service].survive, requirement);
			assert_ptr_equal(alone[DISK].survive, f.model->services[DISK].survive);
		}
	}
	assert_int_equal(s.all.len, 4); /* node twice, 2 node and zone */
	separate_failures_release(&s);
	analysed_end(&f);
}

static void a_dependency__has_its_limit_for_the_same_failure(void **state)
{
	struct analysed f;
	struct separate_failures s;

	(void)state;
	analysed_healthy(&f, chain);
	separate_failures_find(f.analysis, &s);
	const struct service *listed = f.model->services;

	ARRAY_EACH(requirement, listed[WEB].survive, listed[WEB].nsurvive)
		assert_int_equal(services_for(&s, WEB, requirement)[DB].rto.limit, SECOND);
	assert_int_equal(services_for(&s, API, listed[API].survive)[DB].nsurvive, 0);
	assert_int_equal(services_for(&s, API, listed[API].survive)[DB].rto.limit, 5 * SECOND);
	separate_failures_release(&s);
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(limits_by_failure__separate_all_that_need_the_service),
		cmocka_unit_test(each_requirement__is_the_only_one_in_its_model),
		cmocka_unit_test(a_dependency__has_its_limit_for_the_same_failure),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
