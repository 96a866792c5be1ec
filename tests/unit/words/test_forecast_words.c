/* Tests the labels of places and the cells of services, for real failures. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/loaded.h"
#include "model/actions.h"
#include "words/cell_words.h"
#include "words/forecast_words.h"

#define FILE_OF(services) "faultline: 1\nlevels: [dc, node]\n" \
	"topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1]}\nservices:\n" services

static const char ring[] = FILE_OF(
	"  ring: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM,\n"
	"         replicas: [a1, a2, a3, b1, b2, b3]}\n");
static const char chain[] = FILE_OF(
	"  api: {system: stateless, replicas: [b2, c1], needs: [kv]}\n"
	"  kv: {system: etcd, replicas: [a1, a2, b1]}\n");
static const char topic[] = FILE_OF(
	"  pay: {system: kafka, min_insync: 2,\n"
	"        shards: {p0: [a1, a2, b1], p1: [a1, a2, a3], p2: [a1, b1, c1]}}\n");
static const char primary[] = FILE_OF("  db: {system: redis-sentinel, replicas: [a1, b1, c1]}\n");

/* The state after some steps, and further steps. */
struct asked {
	struct model *m;
	struct engine *e;
	struct state *s;
	step_list next;
	struct arena arena;
	struct strbuf text;
};

static void asked_release(struct asked *q)
{
	state_free(q->s);
	engine_free(q->e);
	model_free(q->m);
	free_all(q->next.at, q->text.text);
	arena_release(&q->arena);
}

static void ask(struct asked *q, const char *file, const char *before, const char *next)
{
	const char *why;

	*q = (struct asked){.m = load_valid(file)};
	q->e = engine_new(q->m);
	q->s = state_new(q->e);
	assert_true(!*before || actions_parse_text(q->m, before, &q->arena, &q->next, &why));
	VEC_EACH(step, &q->next)
		state_step(q->s, step, NULL);
	vec_clear(&q->next);
	assert_true(actions_parse_text(q->m, next, &q->arena, &q->next, &why));
}

static void a_service__has_the_words_of_whatif_in_lower_case(void **state)
{
	static const struct {
		const char *file, *before, *next;
		const char *says, *extent;
	} all[] = {
		{ring, "drain a1", "drain a2", "some requests fail", NULL},
		{chain, "", "drain a", "waits for kv", NULL},
		{chain, "drain a", "heal a", "pauses 1 s", NULL},
		{topic, "", "kill a", "partly down, would lose 30 s, may lose 1 shard",
	     "1 of 3 shards down, 1 more stops"},
		{topic, "", "drain a1 a2", "partly down", "2 of 3 shards read-only"},
		{topic, "", "drain c1", "no spare", NULL},
		{primary, "", "kill a1", "would lose 1 s, pauses 32 s", NULL},
		{primary, "", "drain a1 then heal a1", "pauses 32 s", NULL},
	};

	(void)state;
	ARRAY_EACH(one, all, COUNT_OF(all)) {
		CLEANUP(asked_release) struct asked q;
		CLEANUP(forecast_release) struct forecast f;

		ask(&q, one->file, one->before, one->next);
		forecast_init(&f, q.s, NULL);
		forecast_steps(&f, q.next.at, q.next.len);
		const char *extent = extent_detail(&q.arena, &f.services[0].then, "shards");

		sb_add_future_outcome(&q.text, q.m, &f.services[0].then, false);
		assert_string_equal(sb_text(&q.text), one->says);
		assert_string_equal(extent ? extent : "", one->extent ? one->extent : "");
	}
}

static void a_place__has_a_label_and_a_list(void **state)
{
	static const struct { const char *file, *before, *next, *says;
	} all[] = {
		{ring, "drain a1", "drain a2", "would fail some requests|1 service fails some requests"},
		{chain, "", "drain a", "would stop 2 services|2 services stop"},
		{chain, "", "drain a1", "no outage|no outage"},
		{topic, "", "drain a1 a2", "would stop 1 service|1 service stops (2 shards)"},
		{topic, "drain a1 a2", "drain b c", "would do more damage|1 service stops in more shards"},
		{topic, "", "kill a",
	     "would stop 1 service|1 service stops (2 shards), 1 may lose part, 1 loses writes"},
		{primary, "", "drain a1", "would pause 32 s|1 service pauses 32 s"},
		{primary, "", "kill a1", "would lose writes|1 service loses writes, 1 pauses 32 s"},
	};

	(void)state;
	ARRAY_EACH(one, all, COUNT_OF(all)) {
		CLEANUP(asked_release) struct asked q;
		CLEANUP(forecast_release) struct forecast f;

		ask(&q, one->file, one->before, one->next);
		forecast_init(&f, q.s, NULL);
		forecast_steps(&f, q.next.at, q.next.len);
		const struct damage_tally tally = damage_tally_of_forecast(&f, ALL_EFFECTS);

		sb_add_failure_label(&q.text, q.m, &f.total, &tally);
		sb_addc(&q.text, '|');
		sb_add_damage_tally(&q.text, q.m, &tally, 80);
		assert_string_equal(sb_text(&q.text), one->says);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_service__has_the_words_of_whatif_in_lower_case),
		cmocka_unit_test(a_place__has_a_label_and_a_list),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
