/* stacks - small random placements of services that depend on each other: see stacks.h */
#include "lib/stacks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "lib/given.h"
#include "model/unknowns.h"

#define PICK(r, array) ((array)[rng_below((r), (uint32_t)COUNT_OF(array))])

/* Neighbors in this list are in different zones. */
static const char *const nodes[] = {"a1", "b1", "c1", "a2", "b2", "c2"};
static const char *const zones[] = {"a", "b", "c"};

/* ---- services ---- */

#define ANY "write: any, read: any"
#define NO_DATA ANY ", leader: none, rebuild: 0"

/* Each shard takes one of the lists of roles: voter, standby, backup, learner or witness. */
static const struct design {
	const char *keys, *roles[3];
} designs[] = {
	{"write: majority", {"vvv", "vvvvv", "v"}},
	{"write: majority", {"vvv", "vvw", "vvvl"}},
	{"write: majority, failover: auto", {"vvvs", "vvv", "vvss"}},
	{"write: 2, read: any, ack: insync", {"vvv", "vvvv", "v"}},
	{NO_DATA, {"vv", "vvv", "vvvv"}},
	{NO_DATA ", data_in: needs", {"vv", "vvv", "vvvv"}},
	{NO_DATA ", failover: manual", {"vs", "vvs", "v"}},
	{ANY ", failover: auto", {"vs", "vss", "vvs"}},
	{ANY ", ack: all, failover: auto", {"vvs", "vv", "vvss"}},
	{ANY ", failover: manual", {"vs", "vsb", "vb"}},
	{"write: all, read: any, failover: manual", {"vv", "vvs", "vvb"}},
	{ANY ", ack: leader, fencing: none, failover: auto", {"vv", "vs", "vvv"}},
	{ANY ", leader: none, fencing: none", {"vv", "vvv", "vvb"}},
	{ANY ", ack: insync, flush: 10s, failover: auto", {"vv", "v", "vs"}},
	{ANY ", ack: leader, unclean: auto, detector: coordinator", {"vv", "vvv", "vvs"}},
	{ANY ", failover: auto, restart: manual", {"vs", "vvs", "vss"}},
	{"write: all, read: any, failover: refill", {"vvs", "vs", "vvss"}},
	{"write: 2, read: 3, fallback: {write: any, read: any, after: 45s}", {"vvv", "vvvv", "vv"}},
	{"write: majority in local region, read: 1 in local zone, leader: none",
     {"vvvvv", "vvvvvv", "vvv"}},
	{"write: 1 in local zone, read: 2 in local region, leader: none", {"vvvvv", "vvvvvv", "vvvv"}},
	{"write: all, read: any, leader: none, fallback: {write: 2 in local region}",
     {"vvvvv", "vvvvvv", "vvvv"}},
};

static const char *role_named(char letter)
{
	static const char *const roles[] = {"voter", "standby", "backup", "learner", "witness"};
	const char *const *role = roles;

	while (**role != letter)
		role++;
	return *role;
}

static void add_replicas(struct strbuf *sb, struct rng *r, const char *roles)
{
	const bool is_spread = rng_percent(r, 65), has_zones = rng_percent(r, 12);
	const uint32_t first = rng_below(r, COUNT_OF(nodes));

	for (uint32_t i = 0; roles[i]; i++) {
		const uint32_t node = is_spread ? first + i : rng_below(r, COUNT_OF(nodes));
		const char *at = has_zones && rng_percent(r, 50) ? zones[node % COUNT_OF(zones)] :
		                                                   nodes[node % COUNT_OF(nodes)];

		sb_addf(sb, "%s{at: %s, role: %s}", i ? ", " : "", at, role_named(roles[i]));
	}
}

/* Each node gets one of a few numbers, so that different sets of nodes often have equally many. */
static void add_many_voters(struct strbuf *sb, struct rng *r)
{
	ARRAY_EACH(node, nodes, COUNT_OF(nodes))
		for (uint32_t n = 11 + rng_below(r, 4); n > 0; n--)
			sb_addf(sb, ", %s", *node);
}

static void add_shards(struct strbuf *sb, struct rng *r, const struct design *design,
                       uint32_t features)
{
	const uint32_t n = rng_percent(r, 60) ? 1 : 2 + rng_below(r, 2);

	sb_add(sb, n > 1 && rng_percent(r, 15) ? ", shard_outage: all, shards: {" : ", shards: {");
	for (uint32_t i = 0; i < n; i++) {
		sb_addf(sb, "%sp%u: [", i ? ", " : "", i);
		add_replicas(sb, r, PICK(r, design->roles));
		if (features & STACK_LARGE)
			add_many_voters(sb, r);
		sb_add(sb, "]");
	}
	sb_add(sb, "}");
}

static void add_times(struct strbuf *sb, struct rng *r)
{
	static const char *const times[] = {"lag", "detect", "elect", "promote"};
	static const char *const limits[] = {"rto: 10m", "rto: 8h", "rpo: 5s", "may_lose: 5s",
	                                     "rto: 8h, rpo: 2h"};

	ARRAY_EACH(time, times, COUNT_OF(times))
		sb_addf(sb, ", %s: %us", *time, 1 + rng_below(r, 9));
	sb_addf(sb, ", every: 1h, restore: 1h, operator: %um", 1 + rng_below(r, 9));
	if (rng_percent(r, 60))
		sb_addf(sb, ", %s", PICK(r, limits));
}

static void add_needs(struct strbuf *sb, struct rng *r, uint32_t service)
{
	static const char *const modes[] = {"pass",
	                                    "pass",
	                                    "pass",
	                                    "down",
	                                    "read-only",
	                                    "read-only",
	                                    "freeze",
	                                    "freeze",
	                                    "start",
	                                    "start",
	                                    "no-new-members",
	                                    "optional",
	                                    "{mode: pass, of: all}",
	                                    "{mode: down, in: region}",
	                                    "{mode: pass, in: zone}"};

	sb_add(sb, ", needs: {");
	for (uint32_t other = 0; other < service; other++)
		if (rng_percent(r, other + 1 == service ? 90 : 40))
			sb_addf(sb, "s%u: %s, ", other, PICK(r, modes));
	sb_add(sb, "}");
}

static void add_survive(struct strbuf *sb, struct rng *r, uint32_t features)
{
	static const char *const failures[] = {"node",
	                                       "node",
	                                       "node",
	                                       "zone",
	                                       "zone",
	                                       "region",
	                                       "shared",
	                                       "2 shared",
	                                       "2 node",
	                                       "2 zone",
	                                       "3 node",
	                                       "zone + node",
	                                       "shared + node",
	                                       "node then zone",
	                                       "zone then node",
	                                       "zone then shared",
	                                       "2 zone then zone",
	                                       "node then 2 node"};
	static const char *const repairs[] = {
		"zone then repair then zone", "node then repair then zone", "zone then repair then 2 node",
		"zone then repair then shared", "region then repair then zone then node"};
	const bool is_repaired = features & STACK_REPAIRS && rng_percent(r, 20);
	const char *failure = is_repaired ? PICK(r, repairs) : PICK(r, failures);

	if (is_repaired)
		sb_add(sb, ", repair: {after: 5m}");
	if (rng_percent(r, 60))
		sb_addf(sb, ", survive: [%s]", failure);
	else
		sb_addf(sb, ", survive: {%s: [%s], min_replicas: %u}", target_names[rng_below(r, TARGETS)],
		        failure, 1 + rng_below(r, 3));
}

static void add_service(struct strbuf *sb, struct rng *r, uint32_t service, uint32_t features)
{
	const struct design *design = &PICK(r, designs);

	sb_addf(sb, "  s%u: {%s", service, design->keys);
	add_shards(sb, r, design, features);
	add_times(sb, r);
	add_needs(sb, r, service);
	add_survive(sb, r, features);
	sb_add(sb, "}\n");
}

/* ---- placements ---- */

static void add_shared(struct strbuf *sb, struct rng *r)
{
	static const char *const keys[] = {"", "", "", ", effect: apart", ", paired_with: f0"};

	sb_add(sb, "shared:\n");
	for (uint32_t i = 0; i < 2; i++) {
		const uint32_t first = rng_below(r, COUNT_OF(nodes));
		const uint32_t second = (first + 1 + rng_below(r, 3)) % COUNT_OF(nodes);

		sb_addf(sb, "  f%u: {members: [%s, %s]%s}\n", i, nodes[first], nodes[second],
		        i ? PICK(r, keys) : "");
	}
}

static void add_stack(struct strbuf *sb, struct rng *r, uint32_t features)
{
	const uint32_t nservices = features & STACK_NEEDS ? 2 + rng_below(r, 2) : 1;

	sb_add(sb, "faultline: 1\nlevels: [region, zone, node]\n"
	           "topology: {r1: {a: [a1, a2], b: [b1, b2]}, r2: {c: [c1, c2]}}\n");
	add_shared(sb, r);
	sb_add(sb, "services:\n");
	for (uint32_t service = 0; service < nservices; service++)
		add_service(sb, r, service, features);
}

static void damage(struct analysed *f, struct rng *r)
{
	static const char *const actions[] = {"drain a1", "drain b", "drain c1 b2", "isolate c",
	                                      "cut a b"};
	CLEANUP(arena_release) struct arena arena = {0};

	sb_add(&f->actions, PICK(r, actions));
	CLEANUP(vec_release) step_list steps = given_steps(f->model, sb_text(&f->actions), &arena);

	f->start = state_new(f->engine);
	state_step(f->start, steps.at, NULL);
}

static void stack_begin(struct stack *t, uint64_t seed, uint32_t features)
{
	struct analysed *f = &t->f;

	*t = (struct stack){.seed = seed, .rng = rng_seeded(seed)};
	while (!f->model) {
		sb_release(&f->yaml);
		add_stack(&f->yaml, &t->rng, features);
		f->model = model_or_null(sb_text(&f->yaml));
	}
	ARRAY_EACH(u, f->model->unknowns, f->model->nunknowns)
		model_assume(f->model, u->id);
	f->engine = engine_new(f->model);
	if (features & STACK_DAMAGE && rng_percent(&t->rng, 20))
		damage(f, &t->rng);
	t->a = f->analysis = f->start ? analysis_after(f->start) : analysis_new(f->engine);
	t->state = f->start ? state_clone(f->start) : state_new(f->engine);
}

void for_random_stacks(uint32_t usual, uint32_t features, void (*check)(struct stack *t))
{
	for (uint64_t seed = first_seed(1), end = seed + random_cases(usual); seed < end; seed++) {
		struct stack t;

		stack_begin(&t, seed, features);
		for (t.service = 0; t.service < t.f.model->nservices; t.service++) {
			t.sv = &t.f.model->services[t.service];
			t.requirement = t.sv->survive;
			check(&t);
		}
		state_free(t.state);
		analysed_end(&t.f);
	}
}

void stack_expect(const struct stack *t, bool is_true, const char *format, ...)
{
	va_list ap;

	if (is_true)
		return;
	fprintf(stderr, "FAULTLINE_SEED=%llu FAULTLINE_CASES=1, s%u: ", (unsigned long long)t->seed,
	        t->service);
	va_start(ap, format);
	vfprintf(stderr, format, ap);
	va_end(ap);
	fputc('\n', stderr);
	analysed_fail(&t->f, t->seed, "the analysis differs from taking each failure");
}

struct analysis *stack_hurried_analysis(struct stack *t, struct work_limit *limit)
{
	struct analysis *a = t->f.start ? analysis_after(t->f.start) : analysis_new(t->f.engine);

	*limit = work_limit_within(NULL, 1 + rng_below(&t->rng, 1u << (7 + rng_below(&t->rng, 10))));
	analysis_set_work_limit(a, limit);
	return a;
}

/* ---- the failures that an analysis names ---- */

bool stack_requires(const struct stack *t, uint32_t shard)
{
	return shard_size(t->f.model, shard) >= t->requirement->min_replicas;
}

static void expect_within_step(const struct stack *t, const place_list *failed,
                               const struct survive_step *step)
{
	uint32_t left[MAX_LEVELS + 1] = {0};

	ARRAY_EACH(term, step->terms, step->nterms)
		left[level_index(term->level)] += term->count;
	VEC_EACH(p, failed)
		stack_expect(t, left[level_index(place_level(t->f.model, *p))]-- > 0,
		             "more fails than '%s' allows", t->requirement->text);
}

void stack_take_failures(const struct stack *t, const struct need_failure *by)
{
	uint32_t next = 0;

	for (uint32_t i = 0; i < t->requirement->nsteps; i++) {
		const struct survive_step *step = &t->requirement->steps[i];
		CLEANUP(vec_release) place_list failed = {0};

		while (next < by->nfailed && (!by->failed_in_step || by->failed_in_step[next] == i))
			vec_push(&failed, by->failed[next++]);
		expect_within_step(t, &failed, step);
		if (survive_step_is_repair(step))
			state_step_on(t->state, VERB_REPAIR, &(place_id){NO_PLACE}, 1);
		else
			state_step_on(t->state, VERB_KILL, failed.at, (uint32_t)failed.len);
	}
	stack_expect(t, next == by->nfailed, "a failure is in no step of '%s'", t->requirement->text);
}

void stack_undo_failures(const struct stack *t)
{
	for (uint32_t i = 0; i < t->requirement->nsteps; i++)
		state_undo(t->state);
}

struct outcome stack_outcome_after(const struct stack *t, uint32_t shard,
                                   const struct need_failure *by)
{
	stack_take_failures(t, by);
	const struct outcome o = *state_outcome(t->state, shard);

	stack_undo_failures(t);
	return o;
}
