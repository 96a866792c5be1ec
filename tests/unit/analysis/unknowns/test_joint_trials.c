/*
 * Tests which unknowns reach a service, and which are blamed for its harm. The twin has a matrix of
 * dependencies, and the harms are made up: each takes all IDs of one of two sets.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/unknowns/joint_trials_p.h"
#include "lib/given.h"
#include "lib/low_limits.h"
#include "lib/randoms.h"

enum { SERVICES = 5, MAX_UNKNOWNS = 26, RANDOM_IDS = 7, ESTATES = 300 };

typedef uint32_t id_set; /* a bit for each ID, which is a letter */

struct estate {
	struct model *m;
	struct engine *engine;
	bool may_need[SERVICES][SERVICES]; /* also itself, and through others */
	char ids[MAX_UNKNOWNS][2];
	struct unknown unknowns[MAX_UNKNOWNS];
	unknown_list open;
};

static void estate_release(struct estate *e)
{
	vec_free(&e->open);
	engine_free(e->engine);
	model_free(e->m);
}

static struct unknown *add_unknown(struct estate *e, uint32_t id, uint32_t service)
{
	struct unknown *u = &e->unknowns[e->open.len];

	e->ids[id][0] = (char)('a' + id);
	*u = (struct unknown){.id = e->ids[id], .is_plausible = true, .service = service};
	vec_push(&e->open, u);
	return u;
}

static void add_random_services(struct estate *e, struct rng *r)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	const bool needs_later = rng_percent(r, 50);

	sb_add(&yaml, "faultline: 1\ntopology: [n1]\nservices:\n");
	for (uint32_t v = 0; v < SERVICES; v++) {
		sb_addf(&yaml, "  s%u: {system: stateless, replicas: [n1], needs: [", v);
		for (uint32_t other = 0; other < SERVICES; other++) {
			e->may_need[v][other] = other != v && (other > v) == needs_later && rng_percent(r, 25);
			if (e->may_need[v][other])
				sb_addf(&yaml, "s%u, ", other);
		}
		e->may_need[v][v] = true;
		sb_add(&yaml, "]}\n");
	}
	e->m = given_model(sb_text(&yaml));
	e->engine = engine_new(e->m);
}

/* Only an open unknown about a missing dependency makes its service need the other one. */
static void suspect_random_need(struct estate *e, struct rng *r, struct unknown *u)
{
	u->interpretation = rng_percent(r, 80) ? INTERPRET_SERVICE : INTERPRET_VITAL;
	u->is_plausible = rng_percent(r, 80);
	u->need.service = rng_percent(r, 80) ? rng_below(r, SERVICES) : NO_SERVICE;
	if (u->interpretation == INTERPRET_SERVICE && u->is_plausible && u->need.service != NO_SERVICE)
		e->may_need[u->service][u->need.service] = true;
}

/* Warshall's algorithm. */
static void add_indirect_needs(struct estate *e)
{
	for (uint32_t via = 0; via < SERVICES; via++)
		for (uint32_t v = 0; v < SERVICES; v++)
			for (uint32_t other = 0; other < SERVICES; other++)
				e->may_need[v][other] |= e->may_need[v][via] && e->may_need[via][other];
}

static void make_random_estate(struct estate *e, struct rng *r)
{
	add_random_services(e, r);
	for (uint32_t v = 0; v < SERVICES; v++)
		for (uint32_t n = rng_below(r, 4); n; n--) {
			struct unknown *u = add_unknown(e, rng_below(r, RANDOM_IDS), v);

			if (rng_percent(r, 40))
				suspect_random_need(e, r, u);
		}
	while (!e->open.len || (e->open.len < MAX_UNKNOWNS && rng_percent(r, 30)))
		add_unknown(e, rng_below(r, RANDOM_IDS), NO_SERVICE);
	add_indirect_needs(e);
}

/* ---- the twin ---- */

static id_set id_of(const struct unknown *u)
{
	return 1u << (u->id[0] - 'a');
}

static id_set ids_of(const unknown_list *unknowns)
{
	id_set ids = 0;

	VEC_EACH(u, unknowns)
		ids |= id_of(*u);
	return ids;
}

static bool reaches(const struct estate *e, const struct unknown *u, uint32_t service)
{
	return u->service == NO_SERVICE || service == NO_SERVICE || e->may_need[service][u->service];
}

static id_set ids_that_reach(const struct estate *e, uint32_t service)
{
	id_set ids = 0;

	VEC_EACH(u, &e->open)
		ids |= reaches(e, *u, service) ? id_of(*u) : 0;
	return ids;
}

/* Returns the service's first unknown with the ID of `u`, or else the first that reaches it. */
static const struct unknown *closest_with_id(const struct estate *e, const struct unknown *u,
                                             uint32_t service)
{
	const struct unknown *first = NULL;

	VEC_EACH(other, &e->open) {
		if (id_of(*other) != id_of(u) || !reaches(e, *other, service))
			continue;
		if ((*other)->service == service)
			return *other;
		first = first ? first : *other;
	}
	return first;
}

/* ---- the unknowns that reach a service ---- */

static void assert_reaching_unknowns(const struct estate *e, struct subject subject)
{
	CLEANUP(vec_release) unknown_list found = {0};
	size_t n = 0;

	list_reaching(e->m, &e->open, &(subject_list){.at = &subject, .len = 1}, &found);
	VEC_EACH(u, &e->open)
		if (reaches(e, *u, subject.service))
			assert_true(n < found.len && found.at[n++] == *u);
	assert_int_equal(found.len, n);
}

static void assert_reaching_ids(const struct estate *e, uint32_t service)
{
	CLEANUP(vec_release) unknown_list found = {0};
	CLEANUP(free_pointer) uint8_t *counts = count_reaching_ids(e->engine, &e->open);
	const id_set expected = ids_that_reach(e, service);
	const int n = __builtin_popcount(expected);

	list_reaching_ids(e->m, &e->open, service, &found);
	assert_int_equal(ids_of(&found), expected);
	assert_int_equal(found.len, n);
	VEC_EACH(u, &found)
		assert_ptr_equal(*u, closest_with_id(e, *u, service));
	assert_int_equal(counts[service_slot(e->m, service)], MIN(n, (int)MAX_COUNTED_IDS));
}

static void an_unknown__reaches_all_that_need_or_may_need_its_service(void **state)
{
	(void)state;
	for (uint64_t seed = 0; seed < ESTATES; seed++) {
		struct rng r = rng_seeded(seed);
		CLEANUP(estate_release) struct estate e = {0};
		CLEANUP(vec_release) subject_list subjects = {0};

		make_random_estate(&e, &r);
		subjects_add_services(&subjects, e.m);
		assert_int_equal(subjects.len, SERVICES + 1);
		VEC_EACH(s, &subjects) {
			assert_reaching_unknowns(&e, *s);
			assert_reaching_ids(&e, s->service);
		}
	}
}

/* ---- the unknowns that no round tries ---- */

static void only_unseen_shards_without_a_service__are_an_unlisted_subject(void **state)
{
	static const struct unknown unlisted = {.interpretation = INTERPRET_MORE,
	                                        .service = NO_SERVICE},
								listed = {.interpretation = INTERPRET_MORE},
								tried = {.interpretation = INTERPRET_STATE, .service = NO_SERVICE};
	const struct unknown *all[] = {&listed, &tried, &unlisted};

	(void)state;
	assert_false(unknowns_have_unlisted_subject(&(unknown_list){.at = all, .len = 2}));
	assert_true(unknowns_have_unlisted_subject(&(unknown_list){.at = all, .len = 3}));
}

static bool joins(struct unknown u, enum interpretation other)
{
	const struct unknown *both[] = {&(struct unknown){.interpretation = other}, &u};
	CLEANUP(vec_release) unknown_list joinable = {0};

	list_joinable(&(unknown_list){.at = both, .len = 2}, &joinable);
	assert_true(joinable.len && joinable.at[0] == both[0]);
	return joinable.len == 2;
}

static void an_untried_unknown__only_joins_if_a_location_can_bring_its_machines(void **state)
{
	const struct unknown anywhere = {.interpretation = INTERPRET_GAP};
	struct unknown on_machine = {
		.interpretation = INTERPRET_GAP, .machines = &(domain_id){1}, .nmachines = 1};

	(void)state;
	assert_true(joins(on_machine, INTERPRET_LOCATION));
	assert_false(joins(on_machine, INTERPRET_STATE));
	assert_false(joins(anywhere, INTERPRET_LOCATION));
	on_machine.gap.is_about_disks = true;
	assert_false(joins(on_machine, INTERPRET_LOCATION));
}

/* ---- the unknowns to blame ---- */

/* The `item` of a subject is its index in the arrays. */
struct made_up_harms {
	const struct estate *estate;
	id_set causes[MAX_UNKNOWNS][2];
	id_set blamed[MAX_UNKNOWNS];
};

static bool is_harmed(const struct made_up_harms *h, const struct subject *s, id_set ids)
{
	return !(h->causes[s->item][0] & ~ids) || !(h->causes[s->item][1] & ~ids);
}

static void keep_harmed(const unknown_list *unknowns, subject_list *subjects, void *harms)
{
	const struct made_up_harms *h = harms;
	const id_set ids = ids_of(unknowns);
	size_t with_these_ids = 0;

	assert_true(unknowns->len && subjects->len); /* a real test copies the model */
	VEC_EACH(u, &h->estate->open)
		with_these_ids += (id_of(*u) & ids) != 0;
	assert_int_equal(unknowns->len, with_these_ids);
	VEC_KEEP(s, subjects, is_harmed(h, s, ids));
}

static void note_blame(const unknown_list *culprits, const subject_list *harmed, void *harms)
{
	struct made_up_harms *h = harms;

	assert_true(harmed->len);
	VEC_EACH(s, harmed) {
		assert_int_equal(h->blamed[s->item], 0);
		h->blamed[s->item] = ids_of(culprits);
	}
}

static struct joint_trial trial_of(struct made_up_harms *h)
{
	return (struct joint_trial){h->estate->engine, &h->estate->open, keep_harmed, note_blame, h};
}

/* Returns some IDs that reach a service. A few sets have others, which may not even be open. */
static id_set random_cause(const struct estate *e, struct rng *r, uint32_t service)
{
	const id_set among = rng_percent(r, 85) ? ids_that_reach(e, service) : ~0u;
	const id_set some = rng_below(r, 1u << RANDOM_IDS) & among;

	return some ? some : 1u << rng_below(r, RANDOM_IDS);
}

static void add_random_subjects(struct made_up_harms *h, struct rng *r, subject_list *ret)
{
	for (uint32_t item = 0, n = 1 + rng_below(r, 5); item < n; item++) {
		const uint32_t service = rng_percent(r, 85) ? rng_below(r, SERVICES) : NO_SERVICE;

		vec_push(ret, (struct subject){service, item});
		ARRAY_EACH(cause, h->causes[item], 2)
			*cause = random_cause(h->estate, r, service);
	}
}

static void a_joint_test__keeps_the_harmed_subjects_that_several_ids_reach(void **state)
{
	(void)state;
	for (uint64_t seed = 0; seed < ESTATES; seed++) {
		struct rng r = rng_seeded(seed);
		CLEANUP(estate_release) struct estate e = {0};
		CLEANUP(vec_release) subject_list expected = {0}, found = {0};
		struct made_up_harms h = {&e};
		id_set tested = 0;

		make_random_estate(&e, &r);
		const struct joint_trial trial = trial_of(&h);

		add_random_subjects(&h, &r, &found);
		VEC_EACH(s, &found)
			if (__builtin_popcount(ids_that_reach(&e, s->service)) > 1) {
				vec_push(&expected, *s);
				tested |= ids_that_reach(&e, s->service);
			}
		VEC_KEEP(s, &expected, is_harmed(&h, s, tested));
		joint_trial_test(&trial, &found);
		assert_int_equal(found.len, expected.len);
		for (size_t i = 0; i < found.len; i++)
			assert_int_equal(found.at[i].item, expected.at[i].item);
	}
}

static void assert_none_can_be_left_out(const struct made_up_harms *h, const struct subject *s)
{
	const id_set culprits = h->blamed[s->item];

	assert_true(is_harmed(h, s, culprits));
	assert_int_equal(culprits & ~ids_that_reach(h->estate, s->service), 0);
	for (id_set id = 1; id <= culprits; id <<= 1)
		assert_false(culprits & id && is_harmed(h, s, culprits & ~id));
}

/*
 * The culprits for the first subject are also those for all others that they harm. If the IDs that
 * reach it don't explain its harm, all IDs are blamed for what is left. Empties the list.
 */
static void assert_blame(const struct made_up_harms *h, subject_list *left)
{
	while (left->len) {
		const struct subject *first = left->at;
		const bool is_explained = is_harmed(h, first, ids_that_reach(h->estate, first->service));
		const id_set culprits = is_explained ? h->blamed[first->item] : ids_of(&h->estate->open);

		if (is_explained)
			assert_none_can_be_left_out(h, first);
		VEC_EACH(s, left)
			if (is_harmed(h, s, culprits))
				assert_int_equal(h->blamed[s->item], culprits);
			else if (!is_explained)
				assert_int_equal(h->blamed[s->item], 0);
		VEC_KEEP(s, left, is_explained && !is_harmed(h, s, culprits));
	}
}

static void each_harmed_subject__is_blamed_once_on_ids_that_it_takes(void **state)
{
	(void)state;
	for (uint64_t seed = 0; seed < ESTATES; seed++) {
		struct rng r = rng_seeded(seed);
		CLEANUP(estate_release) struct estate e = {0};
		CLEANUP(vec_release) subject_list subjects = {0}, copy = {0};
		struct made_up_harms h = {&e};

		make_random_estate(&e, &r);
		const struct joint_trial trial = trial_of(&h);

		add_random_subjects(&h, &r, &subjects);
		VEC_EACH(s, &subjects)
			vec_push(&copy, *s);
		joint_trial_find_causes(&trial, &copy);
		assert_int_equal(copy.len, 0);
		assert_blame(&h, &subjects);
	}
}

/* Gives each of many subjects its own cause. Returns for how many of them only that is blamed. */
static uint32_t count_exact_blames(void)
{
	struct rng r = rng_seeded(1);
	CLEANUP(estate_release) struct estate e = {0};
	CLEANUP(vec_release) subject_list subjects = {0};
	struct made_up_harms h = {&e};
	uint32_t exact = 0;

	add_random_services(&e, &r);
	const struct joint_trial trial = trial_of(&h);

	for (uint32_t i = 0; i < MAX_UNKNOWNS; i++) {
		h.causes[i][0] = h.causes[i][1] = id_of(add_unknown(&e, i, NO_SERVICE));
		vec_push(&subjects, (struct subject){0, i});
	}
	joint_trial_find_causes(&trial, &subjects);
	while (exact < MAX_UNKNOWNS && h.blamed[exact] == h.causes[exact][0])
		exact++;
	for (uint32_t i = exact; i < MAX_UNKNOWNS; i++)
		assert_int_equal(h.blamed[i], ids_of(&e.open));
	return exact;
}

static void many_subjects__each_get_their_own_culprit(void **state)
{
	(void)state;
	assert_int_equal(count_exact_blames(), MAX_UNKNOWNS);
}

static void after_much_work__all_ids_are_blamed_for_the_rest(void **state)
{
	const uint32_t exact = count_exact_blames();

	(void)state;
	assert_true(exact > 0 && exact < MAX_UNKNOWNS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unknown__reaches_all_that_need_or_may_need_its_service),
		cmocka_unit_test(only_unseen_shards_without_a_service__are_an_unlisted_subject),
		cmocka_unit_test(an_untried_unknown__only_joins_if_a_location_can_bring_its_machines),
		cmocka_unit_test(a_joint_test__keeps_the_harmed_subjects_that_several_ids_reach),
		cmocka_unit_test(each_harmed_subject__is_blamed_once_on_ids_that_it_takes),
		cmocka_unit_test(many_subjects__each_get_their_own_culprit),
		LOW_LIMITS_TEST(after_much_work__all_ids_are_blamed_for_the_rest),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
