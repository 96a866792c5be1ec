/* Tests when kinds of machines are merged, and how the outcomes of placements add up. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "engine/verdict/copies_p.h"

enum { MACHINES = 3, COPIES = 2 };

/* All that the state of a placement points to. */
struct memory {
	struct shard_state state;
	struct config pending;
	uint8_t faults[COPIES], members[COPIES], unready[COPIES];
	uint8_t pending_members[COPIES], fates[COPIES];
	note_set notes[COPIES];
};

/* A field in struct memory, which has an element for each copy if `stride` isn't 0. */
struct field {
	const char *name;
	size_t offset, stride;
};
#define OF_SHARD(name) \
	{ \
#name, offsetof(struct memory, name), 0 \
	}
#define OF_COPY(name) \
	{ \
#name, offsetof(struct memory, name), sizeof(*((struct memory *)0)->name) \
	}

static const struct field fields[] = {
	OF_SHARD(state.npending),
	OF_SHARD(state.permanent.verdict),
	OF_SHARD(state.earlier_rpo),
	OF_SHARD(state.blocked_by_freeze),
	OF_SHARD(state.election),
	OF_SHARD(state.config.mode),
	OF_SHARD(state.config.wrote),
	OF_SHARD(state.is_cut_short),
	OF_SHARD(pending.period),
	OF_SHARD(pending.is_counted),
	OF_SHARD(pending.max_lacking),
	OF_SHARD(pending.mode),
	OF_COPY(faults),
	OF_COPY(members),
	OF_COPY(unready),
	OF_COPY(notes),
	OF_COPY(pending_members),
	OF_COPY(fates),
};

static const struct semantics leaderless = {.min_fragments = 1};
static const uint8_t voters[MACHINES] = {ROLE_VOTER, ROLE_VOTER, ROLE_VOTER};
static const struct shard_class machines = {.sem = &leaderless, .n = MACHINES, .roles = voters};
static const struct shard_class placement = {.sem = &leaderless, .n = COPIES, .roles = voters};

static void begin_state(struct memory *m)
{
	*m = (struct memory){.pending = {.members = m->pending_members, .fates = m->fates}};
	m->state = (struct shard_state){
		.class = &placement,
		.config.members = m->members,
		.faults = m->faults,
		.unready = m->unready,
		.notes = m->notes,
		.pending = &m->pending,
		.npending = 1,
	};
}

static void change_field(struct memory *m, const struct field *f, uint16_t copy)
{
	if (f->offset == offsetof(struct memory, state.npending))
		m->state.npending = 0;
	else
		((uint8_t *)m)[f->offset + copy * f->stride] = 1;
}

/* The first machine is of its own kind. Placements with it are in state `a`, and others in `b`. */
static bool are_kinds_merged(const struct memory *a, const struct memory *b)
{
	static const uint8_t kinds[] = {0, 1, 1, 1};
	const struct shard_state states[] = {a->state, b->state};
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(kinds_release)
	struct kind_split s = {
		.class = &machines,
		.ncopies = COPIES,
		.nkinds = 2,
		.example = {0, 1},
		.kind_of = memcpy(xmalloc(MACHINES), kinds, MACHINES),
	};

	ARRAY_EACH(kind, kinds, COUNT_OF(kinds))
		vec_push(&s.kinds, *kind);
	vec_push(&s.states, 0);
	vec_push(&s.states, 1);
	const struct placements after = kinds_end_step(&s, states, &arena);

	assert_int_equal(after.n, s.nkinds);
	return s.nkinds == 1;
}

static void kinds__stay_apart_if_their_placements_differ_in_anything(void **state)
{
	struct memory a, b;

	(void)state;
	ARRAY_EACH(f, fields, COUNT_OF(fields)) {
		begin_state(&a);
		begin_state(&b);
		assert_true(are_kinds_merged(&a, &b));
		change_field(&a, f, 0);
		change_field(&a, f, 1);
		if (are_kinds_merged(&a, &b) || are_kinds_merged(&b, &a))
			fail_msg("%s is ignored", f->name);
	}
}

static void kinds__stay_apart_if_only_one_has_notes_or_unready_copies(void **state)
{
	struct memory a, b;

	(void)state;
	begin_state(&a);
	begin_state(&b);
	a.state.unready = NULL;
	b.unready[0] = b.unready[1] = UNREADY_EMPTY;
	assert_false(are_kinds_merged(&a, &b));
	b.state.unready = NULL;
	a.state.notes = NULL;
	b.notes[0] = b.notes[1] = NOTE_ADDED;
	assert_false(are_kinds_merged(&a, &b));
	b.state.notes = NULL;
	assert_true(are_kinds_merged(&a, &b));
}

static void kinds__stay_apart_if_the_copies_of_a_placement_differ(void **state)
{
	struct memory a;

	(void)state;
	ARRAY_EACH(f, fields, COUNT_OF(fields)) {
		begin_state(&a);
		change_field(&a, f, 0);
		if (are_kinds_merged(&a, &a) != !f->stride)
			fail_msg("wrong about %s", f->name);
	}
}

static void kinds_without_a_leader__stay_apart_while_the_order_matters(void **state)
{
	struct memory a;

	(void)state;
	begin_state(&a);
	a.state.nother_sides = 1;
	assert_false(are_kinds_merged(&a, &a));
	begin_state(&a);
	a.state.partition = &(struct partition){.nparts = 2};
	assert_false(are_kinds_merged(&a, &a));
}

/* ---- outcomes ---- */

static void assert_worse_values(const struct outcome *o)
{
	assert_int_equal(o->writes, AVAILABLE_NO);
	assert_int_equal(o->reads, AVAILABLE_STALE);
	assert_int_equal(o->rto, 5000);
	assert_int_equal(o->rto_parts, 1u << RTO_DETECT);
	assert_int_equal(o->empty, 2);
	assert_int_equal(o->starting, 3);
	assert_int_equal(o->incomplete, 4);
	assert_int_equal(o->paused, 5);
}

static void outcomes_of_placements__add_up_to_the_worst_of_each_field(void **state)
{
	const struct outcome mild = {.writes = AVAILABLE_PARTIAL,
	                             .rto = 1000,
	                             .rto_parts = 1u << RTO_ELECT,
	                             .empty = 1,
	                             .starting = 1,
	                             .incomplete = 1,
	                             .paused = 1};
	const struct outcome bad = {.writes = AVAILABLE_NO,
	                            .reads = AVAILABLE_STALE,
	                            .rto = 5000,
	                            .rto_parts = 1u << RTO_DETECT,
	                            .empty = 2,
	                            .starting = 3,
	                            .incomplete = 4,
	                            .paused = 5};
	struct outcome sum = mild;

	(void)state;
	add_placement_outcome(&sum, &bad);
	assert_worse_values(&sum);
	add_placement_outcome(&sum, &mild);
	assert_worse_values(&sum);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(kinds__stay_apart_if_their_placements_differ_in_anything),
		cmocka_unit_test(kinds__stay_apart_if_only_one_has_notes_or_unready_copies),
		cmocka_unit_test(kinds__stay_apart_if_the_copies_of_a_placement_differ),
		cmocka_unit_test(kinds_without_a_leader__stay_apart_while_the_order_matters),
		cmocka_unit_test(outcomes_of_placements__add_up_to_the_worst_of_each_field),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
