/* Tests that what the files of the built-in systems say about their products fits together. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "kubernetes/pods/pod_system.h"
#include "loader/builtin_systems.h"

#define FIRST_RELEASE_SYSTEMS 96

static void a_new_system__is_late(void **state)
{
	size_t n = 0;

	(void)state;
	for (const struct embedded *b = builtin_systems; b->name; b++)
		n += !product_of(b)->is_late;
	if (n != FIRST_RELEASE_SYSTEMS)
		fail_msg("%zu systems aren't late: add 'late: true' to the file of a new one", n);
}

static void late_parameters__exist(void **state)
{
	CLEANUP(arena_release) struct arena arena = {0};

	(void)state;
	for (const struct embedded *b = builtin_systems; b->name; b++) {
		ARRAY_EACH(name, product_of(b)->late_params.at, product_of(b)->late_params.n) {
			const struct known_parameter *p = system_parameters(b, &arena);

			while (p->name && strcmp(p->name, *name))
				p++;
			if (!p->name)
				fail_msg("'%s' has no parameter '%s'", b->name, *name);
		}
	}
}

static void assert_is_system(const char *in, const char *name)
{
	if (name && !builtin_system(name))
		fail_msg("'%s' refers to the unknown system '%s'", in, name);
}

static void kubernetes__refers_to_systems_that_exist(void **state)
{
	const struct pod_products all = builtin_pod_products();

	(void)state;
	assert_true(all.n > 40);
	ARRAY_EACH(p, all.at, all.n) {
		assert_is_system(p->name, p->signs->voters);
		assert_is_system(p->name, p->signs->without_leader);
		ARRAY_EACH(rule, p->signs->rules, p->signs->nrules)
			assert_is_system(p->name, rule->of);
	}
}

static const char *system_of_image(struct pod_products own, const char *image)
{
	struct pod_system system = {.own = own};

	pod_system_add_container(&system, &(struct container){.image = image});
	if (!system.product.name && system.has_no_data) /* a cache, which is no member of a system */
		return "stateless";
	return system.product.name ? system.product.name : "none";
}

static void each_image__has_one_system(void **state)
{
	const struct pod_products all = builtin_pod_products();
	char image[200];

	(void)state;
	ARRAY_EACH(p, all.at, all.n) {
		ARRAY_EACH(pattern, p->signs->images.at, p->signs->images.n) {
			snprintf(image, sizeof(image), "example.net:5000/team/%s:1.2@sha256:ab", *pattern);
			for (const struct pod_product *other = all.at; other < all.at + all.n; other++) {
				const char *found = system_of_image((struct pod_products){other, 1}, image);

				if (strcmp(found, p->name))
					fail_msg("the image '%s' of '%s' is also taken for '%s'", *pattern, p->name, found);
			}
		}
	}
}

static void a_pattern__matches_whole_parts_at_the_end(void **state)
{
	static const char *const images[] = {"acme/server"};
	const struct pod_signs signs = {.images = {images, 1}};
	const struct pod_products own = {&(struct pod_product){"acme", &signs}, 1};

	(void)state;
	assert_string_equal(system_of_image(own, "acme/server"), "acme");
	assert_string_equal(system_of_image(own, "example.net/acme/server:2"), "acme");
	assert_string_equal(system_of_image(own, "notacme/server"), "none");
	assert_string_equal(system_of_image(own, "acme/server/exporter"), "none");
	assert_string_equal(system_of_image(own, "etcd/exporter"), "none");
}

static void labels__count_only_without_a_known_image(void **state)
{
	static const char *const labels[] = {"app=ledger-*", "!app=*-ui"};
	const struct pod_signs signs = {.labels = {labels, 2}, .need = NEEDS_MAJORITY};
	const struct pod_products own = {&(struct pod_product){"ledger", &signs}, 1};
	struct pod_system member = {.own = own}, ui = {.own = own}, known = {.own = own};

	(void)state;
	pod_system_add_labels(&member, &(struct label){"app", "ledger-eu"});
	assert_string_equal(member.product.name, "ledger");
	assert_int_equal(member.need, NEEDS_MAJORITY);
	pod_system_add_labels(&ui, &(struct label){"app", "ledger-ui"});
	assert_null(ui.product.name);
	pod_system_add_container(&known, &(struct container){.image = "redis"});
	pod_system_add_labels(&known, &(struct label){"app", "ledger-eu"});
	assert_string_equal(known.product.name, "redis-sentinel");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_system__is_late),
		cmocka_unit_test(late_parameters__exist),
		cmocka_unit_test(kubernetes__refers_to_systems_that_exist),
		cmocka_unit_test(each_image__has_one_system),
		cmocka_unit_test(a_pattern__matches_whole_parts_at_the_end),
		cmocka_unit_test(labels__count_only_without_a_known_image),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
