/* Tests which requirements leave a service running behind a dead switch. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/cut_off_services.h"
#include "lib/analysed.h"
#include "model/names.h"

#define HEAD \
	"faultline: 1\nlevels: [rack, node]\ntopology: {r1: [n1, n2], r2: [n3], r3: [n4]}\n" \
	"shared: {feed: {members: [n4]}, tor: {members: [r1], effect: apart}}\n"

static void a_network__is_named_if_required_clients_cannot_reach_a_shard(void **state)
{
	static const struct {
		const char *service, *network;
	} cases[] = {
		{"survive: shared, replicas: [n1, n2]", "tor"},
		{"survive: {writes: shared}, replicas: [n1, n2]", "tor"},
		{"survive: {reads: shared}, replicas: [n1, n2]", "tor"},
		{"survive: {data: shared}, replicas: [n1, n2]", ""},
		{"survive: rack, replicas: [n1, n2]", ""},
		{"survive: node + shared, replicas: [n1, n2]", "tor"},
		{"survive: shared, replicas: [n1, n3, n4]", ""},
		{"survive: shared, shards: {p: [n3], q: [n1]}", "tor"},
		{"survive: {writes: shared, min_replicas: 2}, replicas: [n1, n2]", "tor"},
		{"survive: {writes: shared, min_replicas: 3}, replicas: [n1, n2]", ""},
	};

	(void)state;
	ARRAY_EACH(one, cases, COUNT_OF(cases)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "services: {s: {%s}}\n", one->service);
		analysed_healthy(&f, sb_text(&yaml));
		const place_id found = find_network_that_cuts_off(f.analysis, 0,
		                                                  f.model->services->survive);

		if (strcmp(found == NO_PLACE ? "" : place_name(f.model, found), one->network) != 0)
			fail_msg("{%s}: expected '%s'", one->service, one->network);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_network__is_named_if_required_clients_cannot_reach_a_shard),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
