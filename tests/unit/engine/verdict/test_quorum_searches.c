/* Compares the searches for quorums with trying every subset of the members. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "engine/verdict/split/split_p.h"
#include "lib/randoms.h"

enum { MEMBERS = 16, ZONE = 1, RACK, LEVELS = RACK, TERMS = 3 };

typedef uint32_t member_set;

/* Members in racks and zones, and an expression about them. */
struct electorate_case {
	uint64_t seed;
	struct rng rng;
	struct semantics sem;
	struct quorum_levels levels;
	struct shard_class class;
	struct vote_scope scope;
	struct term terms[TERMS];
	struct expr expr;
	uint8_t members[MEMBERS];
	uint16_t domains[LEVELS * MEMBERS];
};

static struct term draw_term(struct rng *r)
{
	static const enum count_kind counts[] = {COUNT_NUMBER, COUNT_NUMBER, COUNT_MAJORITY, COUNT_ALL};
	static const enum scope_kind scopes[] = {SCOPE_WHOLE, SCOPE_EACH, SCOPE_MOST, SCOPE_NUMBER,
	                                         SCOPE_LOCAL};
	struct term t = {.count = counts[rng_below(r, COUNT_OF(counts))]};

	t.number = 1 + rng_below(r, 2);
	t.scope = scopes[rng_below(r, COUNT_OF(scopes))];
	t.scope_number = 1 + rng_below(r, 2);
	t.level = t.scope == SCOPE_WHOLE ? 0 : (uint8_t)(1 + rng_below(r, LEVELS));
	return t;
}

/* All members are voters in sync, and in the same rack. */
static void begin_case(struct electorate_case *c, uint16_t n)
{
	*c = (struct electorate_case){.levels = {{ZONE, RACK}, LEVELS, {[ZONE] = 0, [RACK] = 1}}};
	c->class = (struct shard_class){.sem = &c->sem,
	                                .n = n,
	                                .local_domains = c->domains,
	                                .nquorum_levels = LEVELS,
	                                .nlocal_domains = {2, 3}};
	c->scope = (struct vote_scope){&c->class, &c->levels, c->members};
	c->expr = (struct expr){c->terms, 1};
	ARRAY_EACH(member, c->members, n)
		*member = ROLE_VOTER | MEMBER_IN_SYNC;
}

static void draw_case(struct electorate_case *c, uint64_t seed)
{
	static const uint8_t others[] = {ROLE_VOTER, ROLE_STANDBY, ROLE_VOTER | MEMBER_NONVOTING,
	                                 ROLE_VOTER | MEMBER_NONVOTING | MEMBER_IN_SYNC};
	struct rng *r = &c->rng;

	begin_case(c, (uint16_t)(3 + seed % 5));
	c->seed = seed;
	c->rng = rng_seeded(seed);
	for (uint16_t i = 0; i < c->class.n; i++) {
		const uint16_t rack = (uint16_t)rng_below(r, 3);

		c->domains[i] = rack % 2;
		c->domains[c->class.n + i] = rack;
		if (i && rng_percent(r, 25))
			c->members[i] = others[rng_below(r, COUNT_OF(others))];
	}
	c->expr.nterms = 1 + rng_below(r, TERMS);
	ARRAY_EACH(t, c->terms, c->expr.nterms)
		*t = draw_term(r);
}

static member_set draw_set(struct electorate_case *c)
{
	return rng_below(&c->rng, 1u << c->class.n);
}

static void set_bytes(member_set set, uint8_t ret[MEMBERS])
{
	for (uint16_t i = 0; i < MEMBERS; i++)
		ret[i] = set >> i & 1;
}

static member_set electorate_of(const struct electorate_case *c)
{
	member_set set = 0;

	for (uint16_t i = 0; i < c->class.n; i++)
		set |= (member_set)member_in_electorate(c->members[i]) << i;
	return set;
}

static member_set members_in_sync(const struct electorate_case *c)
{
	member_set set = 0;

	for (uint16_t i = 0; i < c->class.n; i++)
		set |= (member_set) !!(c->members[i] & MEMBER_IN_SYNC) << i;
	return set;
}

static bool is_quorum(const struct electorate_case *c, member_set set)
{
	uint8_t have[MEMBERS];

	set_bytes(set & electorate_of(c), have);
	return quorum_availability(&c->scope, &c->expr, have) != AVAILABLE_NO;
}

static void for_each_case(bool (*holds)(struct electorate_case *c))
{
	for (uint32_t i = 0, n = random_cases(50000); i < n; i++) {
		struct electorate_case c;

		draw_case(&c, first_seed(1) + i);
		if (!holds(&c))
			fail_msg("FAULTLINE_SEED=%ju FAULTLINE_CASES=1", (uintmax_t)c.seed);
	}
}

/* ---- one quorum ---- */

static bool finds_fewest_survivors(struct electorate_case *c)
{
	const member_set kept = draw_set(c), in_sync = members_in_sync(c);
	uint32_t fewest = (uint32_t)__builtin_popcount(in_sync & kept);
	uint8_t bytes[MEMBERS];

	for (member_set set = in_sync; set; set = (set - 1) & in_sync)
		if (is_quorum(c, set))
			fewest = MIN(fewest, (uint32_t)__builtin_popcount(set & kept));
	set_bytes(kept, bytes);
	return !quorum_may_keep_fewer(&c->scope, &c->expr, bytes, fewest) &&
	       quorum_may_keep_fewer(&c->scope, &c->expr, bytes, fewest + 1);
}

static void survivors_of_a_write__are_the_fewest_of_any_quorum(void **state)
{
	(void)state;
	for_each_case(finds_fewest_survivors);
}

static bool counts_replies(struct electorate_case *c)
{
	const member_set answering = (draw_set(c) | 0x55) & electorate_of(c);
	uint32_t n = 0, needed = QUORUM_UNREACHABLE;
	member_set replies = 0;
	uint16_t order[MEMBERS];

	for (uint16_t i = 0; i < c->class.n; i++) {
		if (!(answering >> i & 1))
			continue;
		order[n++] = i;
		replies |= 1u << i;
		if (is_quorum(c, replies))
			needed = MIN(needed, n);
	}
	return quorum_replies_needed(&c->scope, &c->expr, order, n) == needed;
}

static void replies__are_needed_up_to_the_first_quorum(void **state)
{
	(void)state;
	for_each_case(counts_replies);
}

static member_set members_in_domain(const struct electorate_case *c, const uint16_t *domains,
                                    uint16_t domain)
{
	member_set set = 0;

	for (uint16_t i = 0; i < c->class.n; i++)
		set |= (member_set)(domains[i] == domain) << i;
	return set & electorate_of(c);
}

static bool finds_tightest_domain(struct electorate_case *c)
{
	const uint16_t *domains = class_local_domains(&c->class, &c->levels, c->terms);
	const member_set up = draw_set(c) & electorate_of(c);
	uint16_t tightest = NO_LOCAL_DOMAIN;
	int least = MEMBERS;
	uint8_t have[MEMBERS];

	for (uint16_t domain = 0; domains && domain < 3; domain++) {
		const member_set here = members_in_domain(c, domains, domain);
		const uint32_t needed = term_votes(c->terms, (uint32_t)__builtin_popcount(here));
		const int spare = __builtin_popcount(here & up) - (int)needed;

		if (here && spare < least) {
			least = spare;
			tightest = domain;
		}
	}
	set_bytes(up, have);
	return quorum_tightest_domain(&c->scope, c->terms, have).local_domain == tightest;
}

static void the_tightest_domain__is_the_first_with_the_least_to_spare(void **state)
{
	(void)state;
	for_each_case(finds_tightest_domain);
}

/* ---- two quorums ---- */

struct side {
	const uint8_t *members;
	member_set reached;
};

static bool can_both_write(const struct electorate_case *c, struct side one, struct side other)
{
	static struct serving sv; /* too large to be cleared in each case */
	static struct quorum_pool pools[2];
	const struct side sides[] = {one, other};

	sv.class = &c->class;
	sv.quorum_levels = &c->levels;
	for (size_t i = 0; i < COUNT_OF(sides); i++) {
		pools[i].members = sides[i].members;
		pools[i].votes = &c->expr;
		set_bytes(sides[i].reached, pools[i].has);
	}
	return pools_have_disjoint_quorums(&sv, &pools[0], &pools[1]);
}

static bool has_disjoint_quorums(const struct electorate_case *c, member_set one, member_set other)
{
	return can_both_write(c, (struct side){c->members, one}, (struct side){c->members, other});
}

static bool finds_disjoint_quorums(struct electorate_case *c)
{
	const member_set all = (1u << c->class.n) - 1, only_some = draw_set(c), first = draw_set(c);
	const member_set one = all & ~(only_some & first), other = all & ~(only_some & ~first);
	bool exist = false;

	for (member_set set = one; set; set = (set - 1) & one)
		exist |= is_quorum(c, set) && is_quorum(c, other & ~set);
	return has_disjoint_quorums(c, one, other) == exist;
}

static void disjoint_quorums__exist_if_some_division_has_them(void **state)
{
	(void)state;
	for_each_case(finds_disjoint_quorums);
}

static void many_shared_members__are_divided_by_their_number(void **state)
{
	struct electorate_case c;

	(void)state;
	for (uint16_t n = 13; n <= MEMBERS; n++)
		for (uint32_t votes = 1; votes <= n; votes++) {
			const member_set all = (1u << n) - 1;

			begin_case(&c, n);
			c.terms[0] = (struct term){COUNT_NUMBER, votes};
			assert_int_equal(has_disjoint_quorums(&c, all, all), 2 * votes <= n);
			assert_int_equal(has_disjoint_quorums(&c, all & ~1u, all & ~2u), 2 * votes <= n);
		}
}

/* Two majorities always overlap, so only the assumption gives a yes. */
static void more_than_12_unlike_members__are_assumed_to_divide(void **state)
{
	struct electorate_case c;

	(void)state;
	for (uint16_t n = 12; n <= 13; n++) {
		const member_set all = (1u << n) - 1;

		begin_case(&c, n);
		c.terms[0].count = COUNT_MAJORITY;
		c.domains[n + 1] = 1;
		assert_int_equal(has_disjoint_quorums(&c, all, all), n > 12);
		c.domains[n + 1] = 0;
		c.members[1] = ROLE_ARBITER;
		assert_int_equal(has_disjoint_quorums(&c, all, all), n > 12);
		c.members[0] = c.members[1] | MEMBER_NONVOTING;
		memset(c.members + 1, ROLE_ARBITER, n - 1u);
		assert_int_equal(has_disjoint_quorums(&c, all, all), n > 12);
		c.members[0] = ROLE_STANDBY; /* it has no vote, so it isn't among the shared ones */
		assert_false(has_disjoint_quorums(&c, all, all));
	}
}

/* After a forced recovery, the sides have different voters. */
static void a_member_that_votes_on_one_side__is_among_the_shared_ones(void **state)
{
	struct electorate_case c;
	uint8_t with_standby[MEMBERS];
	const struct side one = {c.members, UINT16_MAX}, other = {with_standby, UINT16_MAX};

	(void)state;
	begin_case(&c, 13);
	c.terms[0].count = COUNT_MAJORITY;
	memcpy(with_standby, c.members, MEMBERS);
	with_standby[0] = ROLE_STANDBY;
	assert_true(can_both_write(&c, one, other));
	assert_true(can_both_write(&c, other, one));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(survivors_of_a_write__are_the_fewest_of_any_quorum),
		cmocka_unit_test(replies__are_needed_up_to_the_first_quorum),
		cmocka_unit_test(the_tightest_domain__is_the_first_with_the_least_to_spare),
		cmocka_unit_test(disjoint_quorums__exist_if_some_division_has_them),
		cmocka_unit_test(many_shared_members__are_divided_by_their_number),
		cmocka_unit_test(more_than_12_unlike_members__are_assumed_to_divide),
		cmocka_unit_test(a_member_that_votes_on_one_side__is_among_the_shared_ones),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
