/* Tests which edits of a dependency are changed claims, as docs/reference/versions.md says. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "lib/compared.h"

/* `first` lets the services have other numbers in the two files. */
static void add_file(struct strbuf *sb, const char *first, const char *needs)
{
	sb_addf(sb,
	        "faultline: 1\ntopology: [n1, n2, n3]\nservices:\n%s"
	        "  kv: {system: etcd, replicas: [n1, n2, n3]}\n"
	        "  dns: {system: stateless, replicas: [n1, n2]}\n"
	        "  db: {system: primary-standby, failover: auto, replicas: [n1, n2], needs: %s}\n",
	        first, needs);
}

/* `expected` has the dependencies of `db` with a changed claim. */
static void assert_claims(const char *old_needs, const char *new_needs, const char *expected)
{
	CLEANUP(sb_release) struct strbuf old = {0}, new = {0}, found = {0};
	struct compared_files c;

	add_file(&old, "", old_needs);
	add_file(&new, "  added: {system: stateless, replicas: [n3], needs: {kv: start}}\n", new_needs);
	compare_texts(sb_text(&old), sb_text(&new), CHECK_ALL_SHARDS, &c);
	const struct model *m = c.side[DIFF_NEW].m;

	VEC_EACH(claim, &c.diff->claims) {
		assert_string_equal(str_text(m->strings, m->services[claim->service].name), "db");
		sb_add(&found, found.len ? " " : "");
		sb_add(&found, str_text(m->strings, m->services[claim->needed].name));
	}
	compared_files_release(&c);
	if (strcmp(sb_text(&found), expected) != 0)
		fail_msg("%s to %s: '%s', not '%s'", old_needs, new_needs, sb_text(&found), expected);
}

static void a_looser_mode_that_spares_requests__is_a_changed_claim(void **state)
{
	static const char *const looser[] = {"{kv: pass}",    "{kv: down}",  "{kv: read-only}",
	                                     "{kv: freeze}",  "{kv: start}", "{kv: no-new-members}",
	                                     "{kv: optional}"};

	(void)state;
	for (size_t old = 0; old < COUNT_OF(looser); old++)
		for (size_t new = 0; new < COUNT_OF(looser); new ++)
			assert_claims(looser[old], looser[new], new > old ? "kv" : "");
}

static void each_dependency__is_compared_with_itself(void **state)
{
	(void)state;
	assert_claims("{kv: down, dns: start}", "{dns: start, kv: start}", "kv");
	assert_claims("{kv: down, dns: down}", "{kv: start, dns: optional}", "kv dns");
	assert_claims("{dns: down}", "{dns: down, kv: start}", "");
	assert_claims("{dns: down}", "{dns: down, added: start}", "");
}

/* The mode then comes from the systems, and the file claims nothing. */
static void a_dependency_without_a_mode__is_no_claim(void **state)
{
	(void)state;
	assert_claims("{kv: down}", "[kv]", "");
	assert_claims("{kv: freeze}", "[kv]", "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_looser_mode_that_spares_requests__is_a_changed_claim),
		cmocka_unit_test(each_dependency__is_compared_with_itself),
		cmocka_unit_test(a_dependency_without_a_mode__is_no_claim),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
