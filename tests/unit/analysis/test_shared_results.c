/*
 * Moves replicas of random placements, and compares each version with the first one twice: with
 * the results that earlier comparisons have left, and without any.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/known_results.h"
#include "base/extent.h"
#include "check/missed_requirements.h"
#include "diff/diff_result.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "model/changed_model.h"
#include "model/implied.h"

enum { VERSIONS = 6, MOVES = 3 };

/* ---- all that a comparison says, as a text ---- */

static void add_harm(struct strbuf *sb, const struct level_harm *h)
{
	sb_addf(sb, " %u/%ju/%ju/%jd/%jd/%jd/%jd/%jd", h->requests, (uintmax_t)h->missing.flags,
	        (uintmax_t)h->missing.whole, (intmax_t)h->missing.lost, (intmax_t)h->missing.at_risk,
	        (intmax_t)h->pause, (intmax_t)h->by_hand, (intmax_t)h->rpo);
}

static void add_results(struct strbuf *sb, struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(vec_release) compared_events failures = {0};

	diff_list_events(d, &d->harms.services, &failures);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		sb_add(sb, "\nworst:");
		ARRAY_EACH(service, d->worst[side], model_count_own_services(m))
			ARRAY_EACH(harm, service->at, m->nlevels + 1u)
				add_harm(sb, harm);
		sb_add(sb, "\nfailures:");
		VEC_EACH(e, &failures)
			add_harm(sb, &e->at[side]);
		sb_add(sb, "\ntolerances:");
		VEC_EACH(c, &d->tolerances)
			ARRAY_EACH(at, c->at[side], TARGETS)
				sb_addf(sb, " %u/%u/%d", c->service, c->level, *at);
	}
}

static void add_extents(struct strbuf *sb, struct analysis *a)
{
	CLEANUP(diag_release) struct diag_list findings = {0};

	check_measure_services(a, NULL, &findings);
	DIAG_EACH(f, &findings) {
		sb_addf(sb, "\n%s:", f->code);
		if (!f->extent)
			continue;
		VEC_EACH(m, f->extent)
			sb_addf(sb, " %u/%s/%jd/%s", m->kind, m->where, (intmax_t)m->value,
			        m->examples ? m->examples : "");
	}
}

/* `known` can be NULL. */
static void add_comparison(struct strbuf *sb, const struct model *old, const struct model *new,
                           struct known_results *known)
{
	struct diff_file files[] = {{.model = old}, {.model = new}};

	ARRAY_EACH(file, files, DIFF_SIDES) {
		file->analysis = analysis_new(engine_new(file->model));
		if (known)
			analysis_share_results(file->analysis, known, 0);
	}
	struct diff *d = diff_of_services(files, NULL);

	add_results(sb, d);
	add_extents(sb, files[DIFF_NEW].analysis);
	diff_free(d);
	ARRAY_EACH(file, files, DIFF_SIDES) {
		struct engine *e = analysis_engine(file->analysis);

		analysis_free(file->analysis);
		engine_free(e);
	}
}

/* ---- random versions ---- */

static struct model *draw_model(struct rng *r, struct strbuf *yaml)
{
	struct plan plan;

	plan_make(&plan, r);
	ARRAY_EACH(service, plan.services, plan.nservices) {
		const size_t len = strlen(service->fields);

		snprintf(service->fields + len, sizeof(service->fields) - len, "    survive: [%s]\n",
		         plan_levels[rng_below(r, plan.nlevels)]);
	}
	sb_add_plan(yaml, &plan, IN_ORDER);
	return given_model(sb_text(yaml));
}

static struct replica_edit draw_move(const struct model *m, struct rng *r)
{
	const uint32_t shard = rng_below(r, model_count_own_shards(m));
	const uint32_t replica = rng_below(r, shard_size(m, shard));

	return (struct replica_edit){shard, replica, shard_places(m, shard)[replica],
	                             1 + rng_below(r, m->ndomains - 1), shard_roles(m, shard)[replica]};
}

/* Returns the work that the known results have saved. */
static int64_t compare_versions(uint64_t seed)
{
	struct rng r = rng_seeded(seed);
	CLEANUP(sb_release) struct strbuf yaml = {0};
	CLEANUP(known_results_release) struct known_results known = {0};
	struct model *m = draw_model(&r, &yaml);
	struct replica_edit moves[MOVES];
	int64_t saved = 0;

	ARRAY_EACH(move, moves, MOVES)
		*move = draw_move(m, &r);
	for (int version = 0; version < VERSIONS; version++) {
		CLEANUP(changed_model_release) struct changed_model then = {0};
		CLEANUP(sb_release) struct strbuf alone = {0}, shared = {0};
		const struct model_change change = {.edits = &moves[rng_below(&r, MOVES - 1)],
		                                    .nedits = 1 + rng_below(&r, 2)};

		if (!change_model(m, &(struct model_text){0}, &change, &then))
			continue;
		const uint64_t start = work_done.total;
		add_comparison(&alone, m, then.model, NULL);
		const uint64_t between = work_done.total;
		add_comparison(&shared, m, then.model, &known);
		saved += (int64_t)(between - start) - (int64_t)(work_done.total - between);
		if (strcmp(sb_text(&alone), sb_text(&shared)) != 0)
			fail_msg("seed %ju, version %d of\n%s\nalone:%s\n\nshared:%s", (uintmax_t)seed, version,
			         sb_text(&yaml), sb_text(&alone), sb_text(&shared));
	}
	model_free(m);
	return saved;
}

static void random_moves__known_results_change_nothing_but_the_work(void **state)
{
	const uint64_t first = first_seed(1);
	int64_t saved = 0;

	(void)state;
	for (uint32_t i = 0, n = random_cases(100); i < n; i++)
		saved += compare_versions(first + i);
	assert_true(saved > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_moves__known_results_change_nothing_but_the_work),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
