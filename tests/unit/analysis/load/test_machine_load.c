/*
 * Tests who serves shards after failures, and how busy that makes machines: analysis/load/load.h.
 *
 * Each line of tests/semantics/engine/load.jsonl is a JSON object:
 *
 *   name, why          what is tested, and its source
 *   file, steps        a placement file and actions
 *   expect             after the last step: the 'load' of machines in percent, before and now, if it
 *                      has changed; the 'busiest' one; those with 'too_much'; how many shards each
 *                      machine 'leads' if that has changed; where leaders have 'moved'; the shards
 *                      that have 'stopped'; the 'text' of whatif; why 'can' says no
 *
 * Random models are compared with a second implementation, which has the part of every machine in
 * every shard.
 */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "analysis/load/load.h"
#include "base/amount.h"
#include "lib/cases.h"
#include "lib/given.h"
#include "lib/trial.h"
#include "model/build.h"
#include "words/load_words.h"
#include "words/step_lines.h"

/* ---- cases ---- */

static const char *name_of(const struct model *m, domain_id d)
{
	return str_text(m->strings, m->domains[d].name);
}

static double tenths(double share)
{
	return rint(share * 1000) / 10;
}

static json_t *pair(double before, double now)
{
	return json_pack("[ff]", before, now);
}

static void add_machines(json_t *all, const struct model *m, const struct machine_load *machines)
{
	json_t *load = json_object(), *leads = json_object(), *too_much = json_array();
	domain_id busiest = load_busiest_machine(m, machines);

	for (domain_id d = 1; d < m->ndomains; d++) {
		const struct machine_load *x = &machines[d];

		if (x->up && x->now != x->before)
			json_object_set_new(load, name_of(m, d), pair(tenths(x->before), tenths(x->now)));
		if (x->up && x->leads != x->leads_before)
			json_object_set_new(leads, name_of(m, d), pair(x->leads_before, x->leads));
		if (load_is_too_high(x, 1))
			json_array_append_new(too_much, json_string(name_of(m, d)));
	}
	if (json_object_size(load))
		json_object_set_new(all, "busiest", json_pack("[sff]", name_of(m, busiest),
		                    tenths(machines[busiest].before), tenths(machines[busiest].now)));
	json_object_set_new(all, "load", load);
	json_object_set_new(all, "leads", leads);
	json_object_set_new(all, "too_much", too_much);
}

static void add_texts(json_t *all, const struct model *m, const struct leader_moves *moves,
                      const struct machine_load *machines)
{
	CLEANUP(sb_release) struct strbuf can = {0};
	CLEANUP(document_release) struct document doc = {.model = m};
	json_t *text = json_array();
	uint32_t others;
	domain_id worst = load_most_overloaded(m, machines, &others);

	document_add_leader_moves(&doc, moves, machines);
	document_add_load(&doc, machines);
	VEC_EACH(line, &doc.lines)
		json_array_append_new(text, json_string(line->text));
	json_object_set_new(all, "text", text);
	if (worst == NO_DOMAIN)
		return;
	sb_add_overload(&can, m, worst, &machines[worst], LOAD_WOULD);
	assert_int_equal(others + 1, json_array_size(json_object_get(all, "too_much")));
	json_object_set_new(all, "can", json_string(sb_text(&can)));
}

/* Plays the steps of a case, and returns everything that 'expect' can have. */
static json_t *play(const struct model *m, const char *actions)
{
	struct arena arena = {0};
	step_list steps = given_steps(m, actions, &arena);
	struct engine *e = engine_new(m);
	struct state *s = state_new(e), *before = state_new(e);
	struct loads *l = loads_new(e);
	struct machine_load *machines = xcalloc(m->ndomains, sizeof(*machines));
	struct leader_moves moves;
	json_t *all = json_object(), *stopped = json_array(), *moved = json_object();

	for (size_t i = 0; i < steps.len; i++) {
		state_step(s, &steps.at[i], NULL);
		if (i + 1 < steps.len)
			state_step(before, &steps.at[i], NULL);
	}
	loads_in(l, s, machines);
	leader_moves_find(l, before, s, &steps.at[steps.len - 1], &moves);
	add_machines(all, m, machines);
	add_texts(all, m, &moves, machines);
	for (size_t i = 0; i < moves.to.len; i++)
		json_object_set_new(moved, name_of(m, moves.to.at[i].to), json_integer(moves.to.at[i].shards));
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		if (state_outcome(s, shard)->writes == AVAILABLE_NO &&
		    state_outcome(s, shard)->reads == AVAILABLE_NO)
			json_array_append_new(stopped,
			                      json_string(str_text(m->strings, m->shards[shard].name)));
	json_object_set_new(all, "moved", moved);
	json_object_set_new(all, "stopped", stopped);
	leader_moves_release(&moves);
	free(machines);
	loads_free(l);
	state_free(before);
	state_free(s);
	engine_free(e);
	vec_free(&steps);
	arena_release(&arena);
	return all;
}

/* Returns whether two values are equal, whether numbers are written as 60 or 60.0. */
static int same_values(const json_t *a, const json_t *b)
{
	const char *key;
	json_t *value;
	size_t i;

	if (json_is_number(a) && json_is_number(b))
		return fabs(json_number_value(a) - json_number_value(b)) < 0.006;
	if (json_is_array(a) && json_array_size(a) == json_array_size(b)) {
		json_array_foreach((json_t *)(uintptr_t)a, i, value)
			if (!same_values(value, json_array_get(b, i)))
				return false;
		return json_is_array(b);
	}
	if (!json_is_object(a) || json_object_size(a) != json_object_size(b))
		return json_equal(a, b);
	json_object_foreach((json_t *)(uintptr_t)a, key, value)
		if (!same_values(value, json_object_get(b, key)))
			return false;
	return true;
}

/* Returns the number of differences. */
static size_t try_case(const struct worked_case *c)
{
	char *text = json_dumps(json_object_get(c->json, "file"), 0);
	struct model *m = given_model(text);
	json_t *got = play(m, case_text(c, "steps"));
	size_t wrong = count_differences(case_text(c, "name"), got, json_object_get(c->json, "expect"),
	                                 same_values);

	json_decref(got);
	model_free(m);
	free(text);
	return wrong;
}

static void load_goes_where_it_does_in_real_systems(void **state)
{
	struct cases cases;
	size_t wrong = 0;

	(void)state;
	cases_load(&cases, "tests/semantics/engine/load.jsonl");
	for (size_t i = 0; i < cases.len; i++)
		wrong += try_case(&cases.at[i]) > 0;
	print_message("%zu cases, %zu differ\n", cases.len, wrong);
	assert_true(cases.len >= 23);
	cases_release(&cases);
	assert_int_equal(wrong, 0);
}

/* ---- a second implementation ---- */

#define DOMAINS (PLAN_DOMAINS * PLAN_LEVELS) /* with hidden parents */
#define SHARDS (PLAN_SERVICES * PLAN_SHARDS)

struct plain {
	const struct model *m;
	const struct state *start;
	double size[DOMAINS], before[DOMAINS];
	double part[DOMAINS][SHARDS], reads[DOMAINS][SHARDS]; /* of each machine in each shard */
};

/* A shard in a state: its replicas, and who serves it. */
struct plain_shard {
	struct replica_why replicas[PLAN_REPLICAS * 4];
	uint32_t n;
	bool works, together;
	domain_id at[PLAN_REPLICAS * 4];
	uint32_t nat;
};

static bool is_copy(const struct replica_why *r)
{
	return r->live && role_info[r->configured_role].holds_live_copy;
}

static void serve(struct plain_shard *g, bool followers, int role)
{
	for (uint32_t i = 0; i < g->n; i++) {
		uint8_t is = g->replicas[i].configured_role;

		if (g->replicas[i].live && (is == role || (followers && is == ROLE_FOLLOWER)))
			g->at[g->nat++] = g->replicas[i].place;
	}
}

static struct plain_shard look_at(const struct plain *p, const struct state *s, uint32_t shard)
{
	struct plain_shard ret = {.n = shard_size(engine_model(state_engine(s)), shard)};
	struct shard_why why = {.replicas = ret.replicas};
	const struct outcome *o = state_outcome(s, shard);
	const struct semantics *sem = &p->m->services[model_service_of(p->m, shard)].sem;
	uint16_t first = state_outcome(p->start, shard)->leader;

	state_why(s, shard, &why);
	ret.works = o->writes != AVAILABLE_NO || o->reads != AVAILABLE_NO;
	if (!ret.works)
		return ret;
	if (!sem->has_leader || o->leader >= ret.n) {
		ret.together = true;
		serve(&ret, true, ROLE_VOTER);
		return ret;
	}
	const struct replica_why *leader = &ret.replicas[o->leader];
	if (sem->leads_in_order)
		serve(&ret, false, ROLE_VOTER);
	if (ret.nat) {
		ret.nat = 1;
	} else if (leader->live && first < shard_size(p->m, shard) &&
	           shard_places(p->m, shard)[first] == leader->place) {
		ret.at[ret.nat++] = leader->place;
	} else if (leader->live) {
		serve(&ret, false, leader->configured_role);
	} else {
		serve(&ret, false, ROLE_VOTER);
		ret.together = !ret.nat;
		for (uint32_t i = 0; i < ret.n && ret.together; i++)
			if (is_copy(&ret.replicas[i]))
				ret.at[ret.nat++] = ret.replicas[i].place;
	}
	return ret;
}

static bool is_in(const domain_id *list, uint32_t n, domain_id d)
{
	for (uint32_t i = 0; i < n; i++)
		if (list[i] == d)
			return true;
	return false;
}

/* Divides the load of a machine among the shards that it serves, or whose reads it serves. */
static void divide(struct plain *p, domain_id d)
{
	uint32_t served = 0, copies = 0;

	for (int reading = 0; reading < 2 && !served; reading++)
		for (int counting = 1; counting >= 0; counting--)
			for (uint32_t shard = 0; shard < p->m->nshards; shard++) {
				struct plain_shard s = look_at(p, p->start, shard);

				if (!reading && is_in(s.at, s.nat, d)) {
					served += counting;
					p->part[d][shard] = counting ? 0 : p->before[d] / served;
				}
				for (uint32_t i = 0; i < s.n && reading; i++)
					if (s.replicas[i].place == d && is_copy(&s.replicas[i]) &&
					    !p->m->services[model_service_of(p->m, shard)].sem.leads_in_order) {
						copies += counting;
						p->reads[d][shard] = counting ? 0 : p->before[d] / copies;
					}
			}
}

static void add_plain_parts(const struct plain *p, const struct plain_shard *s, uint32_t shard, double *sum)
{
	double gone[DOMAINS], rest = 0;
	uint32_t ngone = 0, taken = 0;

	for (domain_id d = 1; d < p->m->ndomains; d++)
		if (p->part[d][shard] > 0 && is_in(s->at, s->nat, d))
			sum[d] += p->part[d][shard];
		else if (p->part[d][shard] > 0)
			gone[ngone++] = p->part[d][shard];
	for (uint32_t i = 0; i < s->nat && taken < ngone; i++) {
		struct plain_shard first = look_at(p, p->start, shard);

		if (!is_in(first.at, first.nat, s->at[i]))
			sum[s->at[i]] += gone[taken++];
	}
	while (taken < ngone)
		rest += gone[taken++];
	for (uint32_t i = 0; i < s->nat; i++)
		sum[s->at[i]] += rest / s->nat;
}

static void add_plain_reads(const struct plain *p, const struct plain_shard *s, uint32_t shard, double *sum)
{
	domain_id copies[PLAN_REPLICAS * 4];
	uint32_t n = 0;

	for (uint32_t i = 0; i < s->n; i++)
		if (is_copy(&s->replicas[i]))
			copies[n++] = s->replicas[i].place;
	for (domain_id d = 1; d < p->m->ndomains; d++)
		for (uint32_t i = 0; i < n && p->reads[d][shard] > 0 && !is_in(copies, n, d); i++)
			sum[copies[i]] += p->reads[d][shard] / n;
}

/* Computes the load of all machines in a state. */
static void plain_loads(const struct plain *p, const struct state *s, double *ret)
{
	double voted[DOMAINS] = {0}, whole[DOMAINS] = {0};

	for (domain_id d = 1; d < p->m->ndomains; d++) {
		ret[d] = p->before[d];
		for (uint32_t shard = 0; shard < p->m->nshards; shard++)
			ret[d] -= p->part[d][shard];
	}
	for (uint32_t shard = 0; shard < p->m->nshards; shard++) {
		struct plain_shard now = look_at(p, s, shard);
		double load = 0;

		for (domain_id d = 1; d < p->m->ndomains; d++)
			load += p->part[d][shard];
		if (now.together)
			add_plain_parts(p, &now, shard, ret);
		for (uint32_t i = 0; i < now.nat && !now.together; i++)
			if (now.nat == 1) {
				ret[now.at[i]] += load;
			} else {
				voted[now.at[i]] += load / now.nat;
				whole[now.at[i]] = fmax(whole[now.at[i]], load);
			}
		if (now.works)
			add_plain_reads(p, &now, shard, ret);
	}
	for (domain_id d = 1; d < p->m->ndomains; d++)
		ret[d] = fmax(0, ret[d] + fmax(voted[d], whole[d])) / p->size[d];
}

/* ---- random models ---- */

/* Returns whether a shard has two replicas on one domain, whose parts nobody can tell apart. */
static bool has_double_replica(const struct model *m)
{
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			if (is_in(shard_places(m, shard), i, shard_places(m, shard)[i]))
				return true;
	return false;
}

/* Engines with other members have a copy of the model, so the steps are taken again. */
static struct state *take_steps_again(const struct random_state *w, struct engine *e)
{
	struct state *s = state_new(e);

	for (size_t i = 0; i < w->t.taken; i++)
		state_step(s, &w->t.steps.at[i], NULL);
	return s;
}

/* Gives random machines a load and a size. */
static void set_loads(struct random_state *w, struct plain *p)
{
	struct model *m = w->t.m;
	struct domain_attributes *own = arena_alloc(&m->arena, m->ndomains * sizeof(*own));

	*p = (struct plain){.m = m, .start = NULL};
	m->knows_load = true;
	m->usual_load = rng_below(&w->t.rng, 12) / 10.0;
	m->own_attributes = own;
	m->nown_attributes = m->ndomains - 1;
	for (uint32_t level = 0; level <= m->nlevels; level++)
		m->level_attributes[level] = attributes_unset;
	for (uint32_t i = 0; i < m->nservices; i++) {
		m->services[i].load = m->services[i].traffic = AMOUNT_NONE;
		m->services[i].sem.leads_in_order = m->services[i].sem.has_leader && rng_percent(&w->t.rng, 40);
		for (uint32_t k = 0; k < m->services[i].nby_roles; k++)
			m->services[i].by_roles[k].sem.leads_in_order = m->services[i].sem.leads_in_order;
	}
	for (domain_id d = 1; d < m->ndomains; d++) {
		const struct shards_on *on = model_shards_on(m);
		bool used = on->first[d] != on->first[d + 1];

		own[d - 1] = (struct domain_attributes){d, attributes_unset};
		p->size[d] = own[d - 1].attributes.max_load = 1 + rng_below(&w->t.rng, 4);
		p->before[d] = used ? m->usual_load * p->size[d] : 0;
		if (rng_percent(&w->t.rng, 60))
			continue;
		own[d - 1].attributes.load = p->before[d] = rng_below(&w->t.rng, 30) / 10.0;
	}
}

static void loads_differ(const struct random_state *w, const char *when, domain_id d, double a, double b)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add_trial(&sb, &w->t);
	fprintf(stderr, "%s\n", sb_text(&sb));
	fail_msg("%s: the load of %s is %.9f, and should be %.9f", when, name_of(w->t.m, d), a, b);
}

static void check_loads_of(struct random_state *w)
{
	struct plain p;
	double expected[DOMAINS];
	struct machine_load machines[DOMAINS];

	if (has_double_replica(w->t.m))
		return;
	set_loads(w, &p);
	struct engine *e = engine_new(w->t.m);
	struct state *start = state_new(e), *s = take_steps_again(w, e);
	struct loads *l = loads_new(e);
	p.start = start;
	for (domain_id d = 1; d < p.m->ndomains; d++)
		divide(&p, d);
	plain_loads(&p, s, expected);
	loads_in(l, s, machines);
	for (domain_id d = 1; d < p.m->ndomains; d++)
		if (fabs(machines[d].now - expected[d]) > 1e-8)
			loads_differ(w, "after the steps", d, machines[d].now, expected[d]);
	loads_free(l);
	state_free(start);
	state_free(s);
	engine_free(e);
}

static void load__is_the_sum_of_all_parts(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL | PLAY_MEMBERS | PLAY_REPAIR, check_loads_of);
}

struct expected_failures { struct random_state *w; struct loads *l; struct machine_load *start; };

/* Applies a failure, and compares all machines. Those that aren't touched are as before. */
static void compare_failure(void *context, const struct failure_load *f)
{
	struct expected_failures *x = context;
	struct state *s = state_clone(x->w->s);
	struct machine_load after[DOMAINS];

	step_with_action(s, VERB_KILL, f->failed);
	loads_in(x->l, s, after);
	for (domain_id d = 1; d < x->w->t.m->ndomains; d++) {
		bool touched = is_in(f->touched, f->ntouched, d);
		const struct machine_load *got = touched ? &f->machines[d] : &x->start[d];

		if (place_covers(x->w->t.m, f->failed, d)) /* nobody asks for its load */
			continue;
		if (fabs(got->now - after[d].now) > 1e-8 || fabs(got->leads - after[d].leads) > 1e-8 ||
		    (touched && got->certain != after[d].certain))
			loads_differ(x->w, name_of(x->w->t.m, f->failed < x->w->t.m->ndomains ? f->failed : 0), d,
			             got->now, after[d].now);
	}
	state_free(s);
}

static void check_failures(struct random_state *w)
{
	struct plain p;
	struct machine_load start[DOMAINS];
	struct level_set levels;

	if (has_double_replica(w->t.m))
		return;
	set_loads(w, &p);
	struct loads *l = loads_new(state_first_engine(w->s));
	struct expected_failures x = {w, l, start};
	memset(&levels, true, sizeof(levels));
	loads_in(l, w->s, start);
	load_for_each_failure(l, w->s, &levels, NULL, compare_failure, &x);
	if (!state_position(w->s))
		load_for_each_failure(l, NULL, &levels, NULL, compare_failure, &x);
	loads_free(l);
}

static void failures__have_the_load_of_the_state_after_them(void **state)
{
	(void)state;
	for_random_states(PLAY_ALL, check_failures);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(load_goes_where_it_does_in_real_systems),
		cmocka_unit_test(load__is_the_sum_of_all_parts),
		cmocka_unit_test(failures__have_the_load_of_the_state_after_them),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
