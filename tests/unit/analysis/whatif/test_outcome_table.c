/* Compares the lines and the verdict of `whatif` with each shard, after random steps. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/whatif/outcome_table.h"
#include "base/random.h"
#include "engine/harm.h"
#include "lib/given.h"
#include "words/damage_words.h"
#include "words/outcome_text.h"
#include "words/vocabulary.h"

enum { CASES = 300, MACHINES = 6 };

static const char placement[] =
	"faultline: 1\nlevels: [az, node]\n"
	"topology: {a: [n0, n1], b: [n2, n3], c: [n4, n5]}\n"
	"services:\n"
	"  kv: {system: etcd, shards: {k0: [n0, n2, n4], k1: [n1, n3, n5], k2: [n2, n0, n5]}}\n"
	"  pool: {system: ceph, shards: {p0: [n0, n3, n4], p1: [n3, n1, n4], p2: [n5, n2, n0]}}\n"
	"  db: {system: primary-standby, failover: auto, replicas: [n1, n4]}\n"
	"  web: {system: load-balancer, needs: [db], replicas: [n2, n5]}\n";

/* What a service's shards have in common, however they are grouped. */
struct service_totals { uint32_t shards, stopped, missing_data; duration pause; bool pauses_long; };

static struct service_totals totals_of_shards(const struct state *s, const struct service *sv)
{
	struct service_totals sum = {.shards = sv->nshards};

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);

		sum.stopped += o->status > STATUS_AT_RISK;
		sum.missing_data += o->loss.verdict != DATA_SAFE;
		if (o->writes != AVAILABLE_NO)
			sum.pause = duration_max(sum.pause, o->rto);
		sum.pauses_long |= shard_harm_now(o, service_accepted_pause(sv)) == HARM_PAUSE;
	}
	return sum;
}

static void compare_service(const struct outcome_table *t, uint32_t service)
{
	struct service_totals want = totals_of_shards(t->state, &t->model->services[service]);
	struct service_totals got = {.shards = 0};

	VEC_EACH(line, &t->lines) {
		if (line->service != service)
			continue;
		got.shards += line->nshards;
		got.stopped += health_is_outage(health_of(line->flags)) ? line->nshards : 0;
		got.missing_data += line->now->outcome.loss.verdict != DATA_SAFE ? line->nshards : 0;
		got.pause = duration_max(got.pause, line->pause);
	}
	assert_int_equal(got.shards, want.shards);
	assert_int_equal(got.stopped, want.stopped);
	assert_int_equal(got.missing_data, want.missing_data);
	assert_int_equal(got.pause, want.pause);
	assert_true(!want.missing_data || t->worst >= HEALTH_MAY_LOSE_WRITES);
	assert_true(!want.pauses_long || t->worst >= HEALTH_PAUSE);
}

static void check_verdict(const struct outcome_table *t)
{
	CLEANUP(document_release) struct document doc = {.model = t->model};
	CLEANUP(sb_release) struct strbuf text = {0};
	bool has_paused = false;

	VEC_EACH(line, &t->lines)
		has_paused |= line->pause != 0;
	document_add_pauses(&doc, t, DETAIL_DECISIVE);
	assert_int_equal(doc.lines.len > 0, has_paused);
	sb_add_damage_of_table(&text, t);
	assert_int_equal(!strcmp(sb_text(&text), "all 4 services keep running"),
	                 t->worst <= HEALTH_DEGRADED);
}

static void add_random_actions(struct strbuf *sb, struct random *r)
{
	static const char *const verbs[] = {"kill", "kill", "drain", "heal", "isolate"};

	for (uint32_t left = 1 + random_below(r, 4); left > 0; left--) {
		const char *verb = verbs[random_below(r, COUNT_OF(verbs))];

		sb_addf(sb, "%s n%u%s", verb, random_below(r, MACHINES), left > 1 ? " then " : "");
	}
}

static void lines_and_verdict__agree_with_each_shard(void **state)
{
	struct model *m = given_model(placement);
	struct engine *e = engine_new(m);
	struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));
	struct random r = {1};
	unsigned seen[HEALTH_LEVELS] = {0};

	(void)state;
	for (unsigned i = 0; i < CASES; i++) {
		CLEANUP(sb_release) struct strbuf actions = {0};
		struct arena arena = {0};
		struct state *s = state_new(e);
		struct outcome_table t;

		add_random_actions(&actions, &r);
		step_list steps = given_steps(m, sb_text(&actions), &arena);

		VEC_EACH(step, &steps)
			state_step(s, step, NULL);
		outcome_table_init(&t, &(struct outcome_source){.state = s, .machines = machines});
		for (uint32_t v = 0; v < m->nservices; v++)
			compare_service(&t, v);
		check_verdict(&t);
		seen[t.worst]++;
		outcome_table_release(&t);
		state_free(s);
		vec_free(&steps);
		arena_release(&arena);
	}
	assert_true(seen[HEALTH_RUNNING] && seen[HEALTH_PAUSE] && seen[HEALTH_DOWN]);
	free(machines);
	engine_free(e);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(lines_and_verdict__agree_with_each_shard)};

	return cmocka_run_group_tests_name("outcome_table", tests, NULL, NULL);
}
