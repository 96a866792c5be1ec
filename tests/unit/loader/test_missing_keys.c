/* Tests that a service loads or gets an error, whichever of its keys is missing. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/randoms.h"
#include "loader/loader.h"
#include "model/model.h"
#include "systems/catalog.h"

static const char *const other_keys[] = {
	"failover: manual",
	"primary: a1",
	"standby: b1",
	"ack: insync",
	"quorum: majority",
	"write: 2",
	"survive: [az]",
	"anti_affinity: az",
	"needs: [other]",
	"lag: 5s",
	"every: 1h",
	"rto: 1m",
	"may_lose: 1s",
	"replication_factor: 2",
	"apart_from: {other: node}",
	"min_insync: 2",
	"replicas_are: instances",
	"shards: {}",
};

/* Returns whether the service loads without the keys in `omitted`, which has a bit for each. */
static bool loads_without(const char *const *keys, size_t n, unsigned omitted)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct model *m = NULL;

	sb_add(&text, "faultline: 1\nlevels: [az, node]\ntopology: {a: [a1], b: [b1], c: [c1]}\n"
	              "services:\n  postgres:\n");
	for (size_t i = 0; i < n; i++)
		if (!(omitted >> i & 1))
			sb_addf(&text, "    %s\n", keys[i]);
	sb_add(&text, "  other: {replicas: [c1]}\n");
	source_from_text(&source, "p.yaml", text.text, text.len);
	const bool loads = load_model(&source, &diags, &m) == LOAD_OK;

	if (loads ? model_check(m) != NULL : !diags.all.len)
		fail_msg("neither a model nor an error for:\n%s", text.text);
	model_free(m);
	return loads;
}

static void any_missing_keys__give_a_model_or_an_error(void **state)
{
	struct rng r = rng_seeded(first_seed(1));
	uint32_t loaded = 0, refused = 0;

	(void)state;
	for (const struct embedded *system = builtin_systems; system->name; system++)
		for (uint32_t n = MAX(random_cases(10), 1); n--;) {
			CLEANUP(arena_release) struct arena arena = {0};
			const char *keys[4] = {arena_printf(&arena, "system: %s", system->name),
			                       "replicas: [a1, b1, c1]"};

			for (size_t i = 2; i < COUNT_OF(keys); i++)
				keys[i] = other_keys[rng_below(&r, COUNT_OF(other_keys))];
			for (unsigned omitted = 0; omitted < 1u << COUNT_OF(keys); omitted++) {
				const bool loads = loads_without(keys, COUNT_OF(keys), omitted);

				loaded += loads;
				refused += !loads;
			}
		}
	assert_true(loaded > 100 && refused > 100);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_missing_keys__give_a_model_or_an_error),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
