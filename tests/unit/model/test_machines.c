/* Tests which machines a service can use, with known results, and with the rule word by word. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/analysed.h"
#include "lib/given.h"
#include "model/machines.h"
#include "model/names.h"

#define HEAD "faultline: 1\nlevels: [node]\ntopology: [n1, n2, n3, n4, n5, n6]\nservices:\n"

/*
 * `expected` has a letter for each node: "u" if the service can use it, "l" as a last choice, "d"
 * if it is dedicated to another cluster, and "-" if it runs another system.
 */
static void assert_uses(const char *services, const char *name, const char *expected)
{
	struct strbuf yaml = {0}, found = {0};
	struct analysed f;
	struct machines k;

	sb_addf(&yaml, HEAD "%s", services);
	analysed_healthy(&f, sb_text(&yaml));
	machines_begin(&k, f.model);
	enum machine_use *uses = machine_uses(&k, service_named(f.model, name, strlen(name)));
	for (domain_id d = 1; d < f.model->ndomains; d++)
		sb_addc(&found, "uld-"[uses[d]]);
	assert_string_equal(sb_text(&found), expected);
	free(uses);
	machines_end(&k);
	analysed_end(&f);
	sb_release(&yaml);
	sb_release(&found);
}

static void machines_of_another_system__are_not_used(void **state)
{
	static const char apart[] = "  pg: {system: postgres-patroni, replicas: [n1, n2]}\n"
	                            "  etcd: {system: etcd, replicas: [n3, n4, n5]}\n";

	(void)state;
	assert_uses(apart, "pg", "uu---u");
	assert_uses(apart, "etcd", "--uuuu");
}

static void systems_that_share_a_machine__share_the_others(void **state)
{
	(void)state;
	assert_uses("  pg: {system: postgres-patroni, replicas: [n1, n2]}\n"
	            "  etcd: {system: etcd, replicas: [n2, n3, n4]}\n", "pg", "uuuuuu");
}

/* An agent runs everywhere, which doesn't make a database of each machine. */
static void a_common_neighbor__is_not_enough(void **state)
{
	(void)state;
	assert_uses("  pg: {system: postgres-patroni, replicas: [n1, n2]}\n"
	            "  etcd: {system: etcd, replicas: [n3, n4, n5]}\n"
	            "  agent: {system: load-balancer, replicas: [n1, n2, n3, n4, n5, n6]}\n",
	            "pg", "uu---u");
}

static void another_cluster_of_the_system__is_the_last_choice(void **state)
{
	(void)state;
	assert_uses("  a: {system: kafka, shards: {a0: [n1, n2], a1: [n2, n1]}}\n"
	            "  b: {system: kafka, shards: {b0: [n3, n4], b1: [n4, n3]}}\n"
	            "  c: {system: etcd, replicas: [n4, n5]}\n", "a", "uull-u");
	/* a service on machines of both doesn't make them one cluster */
	assert_uses("  a: {system: kafka, replicas: [n1, n2]}\n"
	            "  b: {system: kafka, replicas: [n3, n4]}\n"
	            "  c: {system: kafka, replicas: [n2, n5]}\n"
	            "  agent: {system: load-balancer, replicas: [n1, n3]}\n", "a", "uudduu");
}

static void a_service_with_one_shard__keeps_its_machines_to_itself(void **state)
{
	static const char mongo[] = "  config: {system: mongodb, replicas: [n1, n2]}\n"
	                            "  data: {system: mongodb, shards: {x: [n3, n4], y: [n4, n5]}}\n";

	(void)state;
	assert_uses(mongo, "data", "dduuuu");
	assert_uses(mongo, "config", "uudddu");
}

/* ---- backups and witnesses ---- */

static void a_common_place_for_backups__makes_no_cluster(void **state)
{
	static const char two[] = "  a: {system: etcd, replicas: [n1, n2, {at: n5, role: backup}]}\n"
							  "  b: {system: etcd, replicas: [n3, n4, {at: n5, role: backup}]}\n"
							  "  c: {system: etcd, replicas: [n6]}\n";

	(void)state;
	assert_uses(two, "a", "uuddud");
	assert_uses(two, "b", "dduuud");
	assert_uses(two, "c", "dddddu");
}

static void a_witness_beside_another_cluster__gives_no_right_to_its_machines(void **state)
{
	static const char two[] =
		"  a: {system: mongodb, replicas: [n1, n2, {at: n3, role: arbiter}]}\n"
		"  b: {system: mongodb, replicas: [n3, n4]}\n";

	(void)state;
	assert_uses(two, "a", "uudduu");
	assert_uses(two, "b", "dduuuu");
}

static void a_backup_beside_another_system__makes_no_neighbors(void **state)
{
	static const char two[] = "  a: {system: etcd, replicas: [n1, n2, {at: n3, role: backup}]}\n"
							  "  b: {system: postgres-patroni, replicas: [n3, n4]}\n";

	(void)state;
	assert_uses(two, "a", "uud-uu");
	assert_uses(two, "b", "--uuuu");
	assert_uses("  a: {system: etcd, replicas: [n1, n2, {at: n5, role: backup}]}\n"
	            "  b: {system: postgres-patroni, replicas: [n3, n4]}\n",
	            "b", "--uu-u");
}

/* ---- random services ---- */

static const char *const systems[] = {"kafka", "etcd", "postgres-patroni", "load-balancer"};

static bool is_on(const struct model *m, const struct service *sv, domain_id d)
{
	for (uint32_t i = m->first_replica[sv->first_shard];
	     i < m->first_replica[sv->first_shard + sv->nshards]; i++)
		if (m->replicas[i] == d)
			return true;
	return false;
}

static bool runs(const struct model *m, const char *system, domain_id d)
{
	for (uint32_t s = 0; s < m->nservices; s++)
		if (!strcmp(m->services[s].sem.system, system) && is_on(m, &m->services[s], d))
			return true;
	return false;
}

static bool shares_a_machine(const struct model *m, const struct service *sv, const char *system)
{
	for (domain_id d = 1; d < m->ndomains; d++)
		if (is_on(m, sv, d) && runs(m, system, d))
			return true;
	return false;
}

static bool can_use(const struct model *m, const struct service *sv, domain_id d)
{
	bool all_shared = true;

	for (size_t i = 0; i < sizeof(systems) / sizeof(*systems); i++)
		all_shared &= !runs(m, systems[i], d) || shares_a_machine(m, sv, systems[i]);
	return all_shared || runs(m, sv->sem.system, d);
}

static void sb_add_random_services(struct strbuf *sb, struct rng *r)
{
	sb_add(sb, HEAD);
	for (uint32_t s = 0, n = 1 + rng_below(r, 5); s < n; s++) {
		sb_addf(sb, "  s%u: {system: %s, replicas: [n%u", s, systems[rng_below(r, 4)],
		        1 + rng_below(r, 6));
		while (rng_percent(r, 40))
			sb_addf(sb, ", n%u", 1 + rng_below(r, 6));
		sb_add(sb, "]}\n");
	}
}

static void random_services__follow_the_rule(void **state)
{
	uint64_t seed = first_seed(7300);

	(void)state;
	print_message("seed %llu\n", (unsigned long long)seed);
	for (uint32_t i = 0, n = random_cases(300); i < n; i++) {
		struct rng r = rng_seeded(seed + i);
		struct strbuf yaml = {0};
		struct analysed f;
		struct machines k;

		sb_add_random_services(&yaml, &r);
		analysed_healthy(&f, sb_text(&yaml));
		machines_begin(&k, f.model);
		for (uint32_t s = 0; s < f.model->nservices; s++) {
			enum machine_use *uses = machine_uses(&k, s);

			for (domain_id d = 1; d < f.model->ndomains; d++)
				if (can_use(f.model, &f.model->services[s], d) != (uses[d] != MACHINE_OF_OTHERS))
					analysed_fail(&f, seed + i, "a machine is used against the rule, or not used");
			free(uses);
		}
		machines_end(&k);
		analysed_end(&f);
		sb_release(&yaml);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(machines_of_another_system__are_not_used),
		cmocka_unit_test(systems_that_share_a_machine__share_the_others),
		cmocka_unit_test(a_common_neighbor__is_not_enough),
		cmocka_unit_test(another_cluster_of_the_system__is_the_last_choice),
		cmocka_unit_test(a_service_with_one_shard__keeps_its_machines_to_itself),
		cmocka_unit_test(a_common_place_for_backups__makes_no_cluster),
		cmocka_unit_test(a_witness_beside_another_cluster__gives_no_right_to_its_machines),
		cmocka_unit_test(a_backup_beside_another_system__makes_no_neighbors),
		cmocka_unit_test(random_services__follow_the_rule),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
