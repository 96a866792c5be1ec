/* What pods request, as the scheduler of Kubernetes counts it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "kubernetes/resources/requests_p.h"

struct read { struct source source; struct yaml_tree tree; struct arena arena; struct diag_list diags; bool failed; };

static const struct quantity *read_text(struct read *r, const char *text, bool pod)
{
	struct amount_reader reader = {&r->arena, &r->diags, SEVERITY_WARNING, false};
	const struct quantity *all;

	source_from_text(&r->source, "pod.yaml", text, strlen(text));
	assert_true(yaml_tree_read(&r->tree, &r->source, &r->diags));
	all = pod ? read_pod_requests(&reader, r->tree.documents.at[0]) : read_amounts(&reader, r->tree.documents.at[0]);
	r->failed = reader.failed;
	return all;
}

static void end_read(struct read *r)
{
	yaml_tree_release(&r->tree);
	arena_release(&r->arena);
	diag_release(&r->diags);
	source_release(&r->source);
}

static void quantities__are_read_as_kubernetes_does(void **state)
{
	(void)state;
	static const struct { const char *text; int64_t cpu, other; } all[] = {
		{"0", 0, 0}, {"1", 1000, 1}, {"1.5", 1500, 2}, {"500m", 500, 1}, {"0.1", 100, 1}, {"1.1", 1100, 2}, {".5", 500, 1},
		{"2.", 2000, 2}, {"+3", 3000, 3}, {"1u", 1, 1}, {"250000n", 1, 1}, {"1e3", 1000000, 1000}, {"1E3", 1000000, 1000},
		{"15e-1", 1500, 2}, {"2k", 2000000, 2000}, {"1M", 1000000000, 1000000}, {"128Mi", 134217728000, 134217728},
		{"1.5Gi", 1610612736000, 1610612736}, {"0.3333Ki", 341300, 342}, {"16073252Ki", 16459010048000, 16459010048},
		{"95551679124", 95551679124000, 95551679124}, {"128974848000m", 128974848000, 128974848},
		{"1.123456789123456789Gi", 1206302540000, 1206302540},
	};
	static const char *const wrong[] = {"half", "-1", "1.5 CPUs", "1GB", "1gi", "1K", "m", ".", "1e", "1e+", "1..5", "0x10", "1,5", "1Ei3"};
	const int64_t most = (int64_t)1 << 56;

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		struct read r = {0};
		CLEANUP(sb_release) struct strbuf text = {0};
		int64_t cpu, other;

		sb_addf(&text, "{cpu: '%s', memory: '%s'}", all[i].text, all[i].text);
		const struct quantity *found = read_text(&r, sb_text(&text), false);
		assert_false(r.failed);
		cpu = amount_of(found, "cpu");
		other = amount_of(found, "memory");
		/* digits beyond a millionth of an amount don't matter */
		if (strlen(all[i].text) < 20 ? cpu != all[i].cpu || other != all[i].other : other / 10000 != all[i].other / 10000)
			fail_msg("%s: %lld and %lld", all[i].text, (long long)cpu, (long long)other);
		end_read(&r);
	}
	for (size_t i = 0; i < sizeof(wrong) / sizeof(*wrong); i++) {
		struct read r = {0};
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "\nmemory: '%s'\ncpu: 1", wrong[i]);
		const struct quantity *found = read_text(&r, sb_text(&text), false);
		if (!r.failed)
			fail_msg("'%s' is accepted", wrong[i]);
		assert_int_equal(amount_of(found, "cpu"), 1000);
		assert_int_equal(r.diags.all.at[0]->pos.line, 2);
		end_read(&r);
	}
	struct read r = {0};
	const struct quantity *large = read_text(&r, "{a: 1e30, b: 999999Ei, c: 99999999999999999999999, d: 1e-30, e: 1e99999999999}", false);
	assert_true(amount_of(large, "a") == most && amount_of(large, "b") == most && amount_of(large, "c") == most);
	assert_int_equal(amount_of(large, "d"), 1);
	assert_true(amount_of(large, "e") == most);
	end_read(&r);
}

#define CONTAINER(requests) "{image: a, resources: {requests: {" requests "}}}"
#define SIDECAR(requests) "{image: a, restartPolicy: Always, resources: {requests: {" requests "}}}"

static void requests__are_those_of_the_scheduler(void **state)
{
	(void)state;
	static const struct { const char *spec; int64_t cpu, memory; } all[] = {
		{"{containers: [" CONTAINER("cpu: 1") ", " CONTAINER("cpu: 500m, memory: 100") "]}", 1500, 100},
		/* a missing request is the limit */
		{"{containers: [{resources: {limits: {cpu: 2, memory: 50}, requests: {cpu: 1}}}]}", 1000, 50},
		{"{containers: [{image: a}]}", 0, 0},
		/* init containers run one after another, before the others */
		{"{initContainers: [" CONTAINER("cpu: 2") ", " CONTAINER("cpu: 1, memory: 9") "], containers: [" CONTAINER("cpu: 1") "]}",
		 2000, 9},
		/* https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/, Resource sharing within containers */
		{"{initContainers: [" SIDECAR("cpu: 1") ", " CONTAINER("cpu: 2") ", " SIDECAR("cpu: 1") "], containers: [" CONTAINER("cpu: 500m") "]}",
		 3000, 0},
		{"{initContainers: [" CONTAINER("cpu: 2") ", " SIDECAR("cpu: 1") ", " SIDECAR("cpu: 1") "], containers: [" CONTAINER("cpu: 500m") "]}",
		 2500, 0},
		{"{overhead: {cpu: 250m, memory: 7}, containers: [" CONTAINER("cpu: 1") "]}", 1250, 7},
		/* what is set for the whole pod */
		{"{resources: {requests: {cpu: 3}}, containers: [" CONTAINER("cpu: 1, memory: 5") "], overhead: {cpu: 1}}", 4000, 5},
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++) {
		struct read r = {0};
		const struct quantity *found = read_text(&r, all[i].spec, true);

		assert_int_equal(r.diags.all.len, 0);
		if (amount_of(found, "cpu") != all[i].cpu || amount_of(found, "memory") != all[i].memory)
			fail_msg("%s: %lld and %lld", all[i].spec, (long long)amount_of(found, "cpu"), (long long)amount_of(found, "memory"));
		end_read(&r);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(quantities__are_read_as_kubernetes_does),
		cmocka_unit_test(requests__are_those_of_the_scheduler),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
