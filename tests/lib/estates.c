/* estates - random placements of the built-in systems: see estates.h */
#include "lib/estates.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/given.h"
#include "loader/builtin_systems.h"
#include "model/unknowns.h"

#define PICK(r, array) ((array)[rng_below((r), (uint32_t)COUNT_OF(array))])

static const char *const nodes[] = {"a1", "a2", "b1", "b2", "c1", "x1", "d1", "d2"};
static const char *const zones[] = {"a", "b", "c", "d"};
static const char *const levels[] = {"zone", "zone", "node", "node", "region", "shared"};
static const char *const times[] = {"0s", "1s", "5s", "30s", "2m", "1h"};

const char *estate_random_node(struct rng *r)
{
	return PICK(r, nodes);
}

const char *estate_random_zone(struct rng *r)
{
	return PICK(r, zones);
}

/* ---- what a service is ---- */

/* Half of the services have one of the systems that most files use. */
static void add_system(struct strbuf *sb, struct rng *r)
{
	static const char *const usual[] = {
		"raft", "etcd", "kafka", "cassandra", "galera", "mongodb", "postgres-patroni",
		"primary-standby", "redis-sentinel", "multi-master", "vm-cluster", "stateless", "stateless",
	};
	uint32_t n = 0;

	while (builtin_systems[n].name)
		n++;
	sb_add(sb, rng_percent(r, 50) ? PICK(r, usual) : builtin_systems[rng_below(r, n)].name);
}

/* Returns false if the system has no parameter with a list of choices. */
static bool add_parameter(struct strbuf *sb, struct rng *r, const char *name)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) VEC(const char *) settings = {0};
	const struct embedded *system = builtin_systems;

	while (strcmp(system->name, name) != 0)
		system++;
	for (const struct known_parameter *p = system_parameters(system, &arena); p->name; p++)
		for (const char *const *choice = p->choices; choice && *choice && !p->alias_of; choice++)
			vec_push(&settings, arena_printf(&arena, "%s: %s", p->name, *choice));
	if (settings.len)
		sb_add(sb, settings.at[rng_below(r, (uint32_t)settings.len)]);
	return settings.len > 0;
}

static void add_setting(struct strbuf *sb, struct rng *r, const char *system)
{
	static const char *const settings[] = {
		"lag: 1s", "lag: 30s", "lag: 5s, every: 1h", "detect: 5s", "detect: 1m", "write: all",
		"failover: manual", "replication_factor: 3", "data_in: needs", "shard_outage: all",
		"write: 1, read: 1, lag: 5s, fencing: none",
		"write: 1, read: 1, fencing: none, after_split: merge",
		"write: 2, read: 3, fallback: {write: any, read: any}",
		"write: majority in local zone, read: 1 in local zone, leader: none",
	};

	if (rng_percent(r, 50) || !add_parameter(sb, r, system))
		sb_add(sb, PICK(r, settings));
}

/* Most replicas are on different nodes, and many shards use as many zones as they can. */
static void add_replicas(struct strbuf *sb, struct rng *r)
{
	static const uint32_t sizes[] = {1, 2, 2, 3, 3, 3, 3, 3, 4, 5, 5, 6};
	static const char *const roles[] = {"standby", "standby", "learner", "arbiter", "backup"};
	const uint32_t n = PICK(r, sizes), first = rng_below(r, COUNT_OF(nodes));
	const bool is_spread = rng_percent(r, 50), has_roles = rng_percent(r, 20);
	const bool has_zones = rng_percent(r, 15);
	uint32_t used = 0;

	for (uint32_t i = 0; i < n; i++) {
		uint32_t node = is_spread ? (first + 2 * i) % COUNT_OF(nodes) : rng_below(r, COUNT_OF(nodes));

		while (used >> node & 1)
			node = (node + 1) % COUNT_OF(nodes);
		used |= 1u << node;
		const char *at = has_zones && rng_percent(r, 60) ? zones[node / 2] : nodes[node];

		if (i && has_roles && rng_percent(r, 50))
			sb_addf(sb, ", {at: %s, role: %s}", at, PICK(r, roles));
		else
			sb_addf(sb, "%s%s", i ? ", " : "", at);
	}
}

static void add_shards(struct strbuf *sb, struct rng *r)
{
	const uint32_t n = rng_percent(r, 70) ? 1 : 2 + rng_below(r, 2);

	sb_add(sb, n == 1 ? "replicas: [" : "shards:");
	for (uint32_t i = 0; i < n; i++) {
		if (n > 1)
			sb_addf(sb, "\n      p%u: [", i);
		add_replicas(sb, r);
		sb_add(sb, "]");
	}
}

static void add_needs(struct strbuf *sb, struct rng *r, uint32_t service)
{
	static const char *const modes[] = {
		"pass", "pass", "pass", "down", "read-only", "freeze", "freeze", "start",
		"{mode: pass, of: all}", "{mode: down, in: region}",
	};

	for (uint32_t other = 0; other < service; other++)
		if (rng_percent(r, 45))
			sb_addf(sb, "%ss%u: %s", sb->len ? ", " : "needs: {", other, PICK(r, modes));
	sb_add(sb, sb->len ? "}" : "");
}

/* ---- what it requires ---- */

static void add_failures(struct strbuf *sb, struct rng *r)
{
	static const char *const failures[] = {
		"node", "node", "node", "zone", "zone", "zone", "region", "shared", "shared", "2 node",
		"2 zone", "zone + node", "shared + node", "node then zone", "zone then zone",
		"zone then shared", "zone then repair then zone",
	};
	const char *first = PICK(r, failures), *second = PICK(r, failures);

	if (rng_percent(r, 70) || !strcmp(first, second))
		sb_addf(sb, "[%s]", first);
	else
		sb_addf(sb, "[%s, %s]", first, second);
}

static void add_survive(struct strbuf *sb, struct rng *r)
{
	const uint32_t targets = 1 + rng_below(r, 7);
	const char *before = "{";

	sb_add(sb, "survive: ");
	if (rng_percent(r, 10)) {
		sb_add(sb, "none");
		return;
	}
	if (rng_percent(r, 50)) {
		add_failures(sb, r);
		return;
	}
	for (enum target t = 0; t < TARGETS; t++)
		if (targets >> t & 1) {
			sb_addf(sb, "%s%s: ", before, target_names[t]);
			add_failures(sb, r);
			before = ", ";
		}
	if (rng_percent(r, 20))
		sb_addf(sb, ", min_replicas: %u", 2 + rng_below(r, 2));
	sb_add(sb, "}");
}

static void add_anti_affinity(struct strbuf *sb, struct rng *r)
{
	static const char *const limits[] = {"1", "1", "2", "even", "at least 2", "at least 3"};
	const char *level = PICK(r, levels);

	sb_addf(sb, "anti_affinity: {%s: %s}", level, PICK(r, limits));
}

/* ---- estates ---- */

static void add_key(struct strbuf *sb, const struct estate *e, uint32_t service,
                    enum estate_key key, struct rng *r)
{
	if (key == ESTATE_SYSTEM)
		add_system(sb, r);
	else if (key == ESTATE_SETTING)
		add_setting(sb, r, e->keys[service][ESTATE_SYSTEM]);
	else if (key == ESTATE_SHARDS)
		add_shards(sb, r);
	else if (key == ESTATE_NEEDS)
		add_needs(sb, r, service);
	else if (key == ESTATE_SURVIVE)
		add_survive(sb, r);
	else if (key == ESTATE_MAY_LOSE)
		sb_addf(sb, "may_lose: %s", rng_percent(r, 25) ? "all" : PICK(r, times));
	else if (key == ESTATE_RPO || key == ESTATE_RTO)
		sb_addf(sb, "%s: %s", key == ESTATE_RPO ? "rpo" : "rto", PICK(r, times));
	else if (key == ESTATE_ANTI_AFFINITY)
		add_anti_affinity(sb, r);
	else if (service)
		sb_addf(sb, "apart_from: {s%u: %s}", service - 1, PICK(r, levels));
}

static void set_text(char text[ESTATE_TEXT], const struct strbuf *sb)
{
	assert_true(sb->len < ESTATE_TEXT);
	memcpy(text, sb_text(sb), sb->len + 1);
}

void estate_change(struct estate *e, uint32_t service, enum estate_key key, struct rng *r)
{
	static const uint32_t percent_set[ESTATE_KEYS] = {
		[ESTATE_SYSTEM] = 100, [ESTATE_SETTING] = 45,  [ESTATE_SHARDS] = 100,
		[ESTATE_NEEDS] = 100,  [ESTATE_SURVIVE] = 90,  [ESTATE_MAY_LOSE] = 35,
		[ESTATE_RPO] = 35,     [ESTATE_RTO] = 40,      [ESTATE_ANTI_AFFINITY] = 30,
		[ESTATE_APART_FROM] = 25,
	};
	CLEANUP(sb_release) struct strbuf text = {0};

	if (rng_percent(r, percent_set[key]))
		add_key(&text, e, service, key, r);
	set_text(e->keys[service][key], &text);
}

void estate_move_replica(struct estate *e, uint32_t service, struct rng *r)
{
	CLEANUP(vec_release) VEC(char *) names = {0};

	for (char *at = e->keys[service][ESTATE_SHARDS]; *at; at++)
		ARRAY_EACH(node, nodes, COUNT_OF(nodes))
			if (!strncmp(at, *node, 2))
				vec_push(&names, at);
	if (!names.len)
		return;
	char *name = names.at[rng_below(r, (uint32_t)names.len)];

	memcpy(name, PICK(r, nodes), 2);
}

static void add_shared_domain(struct strbuf *sb, struct rng *r, const char *name, const char *keys)
{
	const uint32_t first = rng_below(r, COUNT_OF(nodes));
	const uint32_t second = (first + 1 + rng_below(r, COUNT_OF(nodes) - 1)) % COUNT_OF(nodes);

	sb_addf(sb, "  %s: {members: [%s, %s]%s}\n", name, nodes[first], nodes[second], keys);
}

void estate_change_shared(struct estate *e, struct rng *r)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (rng_percent(r, 70))
		add_shared_domain(&text, r, "feed", "");
	if (rng_percent(r, 35))
		add_shared_domain(&text, r, "switch", ", effect: apart");
	set_text(e->shared, &text);
}

void estate_make(struct estate *e, struct rng *r)
{
	*e = (struct estate){.nservices = 1 + rng_below(r, ESTATE_SERVICES), .zone_of_x1 = "c"};
	estate_change_shared(e, r);
	for (uint32_t service = 0; service < e->nservices; service++)
		for (enum estate_key key = 0; key < ESTATE_KEYS; key++)
			estate_change(e, service, key, r);
	e->is_uneven = rng_percent(r, 30);
}

void estate_doubt_setting(struct estate *e, struct rng *r, struct estate *ret_worse)
{
	const uint32_t service = rng_below(r, e->nservices);
	CLEANUP(sb_release) struct strbuf setting = {0}, doubt = {0};

	e->keys[service][ESTATE_SETTING][0] = '\0';
	*ret_worse = *e;
	add_setting(&setting, r, e->keys[service][ESTATE_SYSTEM]);
	set_text(ret_worse->keys[service][ESTATE_SETTING], &setting);
	sb_addf(&doubt, "reading: value, services: [s%u], else: {%s}", service, sb_text(&setting));
	set_text(e->doubt, &doubt);
}

/* ---- as YAML ---- */

static void add_topology(struct strbuf *sb, const struct estate *e)
{
	static const char *const of_r1[][2] = {{"a", "a1, a2"}, {"b", "b1, b2"}, {"c", "c1"}};

	sb_add(sb, "faultline: 1\nlevels: [region, zone, node]\ntopology:\n  r1: {");
	for (size_t i = 0; i < COUNT_OF(of_r1); i++)
		sb_addf(sb, "%s%s: [%s%s]", i ? ", " : "", of_r1[i][0], of_r1[i][1],
		        strcmp(of_r1[i][0], e->zone_of_x1) ? "" : ", x1");
	sb_add(sb, strcmp(e->zone_of_x1, "unknown") ? "}\n" : ", unknown: [x1]}\n");
	sb_add(sb, e->is_uneven ? "  r2: [d, d1, d2]\n" : "  r2: {d: [d1, d2]}\n");
	sb_addf(sb, "%s%s", *e->shared ? "shared:\n" : "", e->shared);
}

void sb_add_estate(struct strbuf *sb, const struct estate *e)
{
	add_topology(sb, e);
	sb_add(sb, "services:\n");
	for (uint32_t service = 0; service < e->nservices; service++) {
		const char(*keys)[ESTATE_TEXT] = e->keys[service];

		sb_addf(sb, "  s%u:\n    system: %s\n", service, keys[ESTATE_SYSTEM]);
		if (*keys[ESTATE_SETTING]) /* it can have several keys in one line */
			sb_addf(sb, "    <<: {%s}\n", keys[ESTATE_SETTING]);
		for (enum estate_key key = ESTATE_SHARDS; key < ESTATE_KEYS; key++)
			if (*keys[key])
				sb_addf(sb, "    %s\n", keys[key]);
	}
	if (*e->doubt)
		sb_addf(sb, "doubts:\n  own: {text: nobody has looked, %s}\n", e->doubt);
}

/* ---- loading ---- */

bool estate_load(const struct estate *e, struct loaded_estate *ret)
{
	*ret = (struct loaded_estate){0};
	sb_add_estate(&ret->yaml, e);
	ret->m = model_or_null(sb_text(&ret->yaml));
	if (!ret->m) {
		sb_release(&ret->yaml);
		return false;
	}
	ARRAY_EACH(u, ret->m->unknowns, ret->m->nunknowns)
		if (!u->is_listed && u->interpretation != INTERPRET_LOCATION)
			model_assume(ret->m, u->id);
	ret->engine = engine_new(ret->m);
	return true;
}

static bool have_same_members(const struct model *a, const struct model *b)
{
	if (a->nservices != b->nservices || a->nshards != b->nshards)
		return false;
	for (uint32_t service = 0; service < a->nservices; service++)
		if (a->services[service].vital_shards != b->services[service].vital_shards)
			return false;
	for (uint32_t shard = 0; shard < a->nshards; shard++)
		if (shard_size(a, shard) != shard_size(b, shard) ||
		    memcmp(shard_roles(a, shard), shard_roles(b, shard), shard_size(a, shard)) != 0)
			return false;
	return true;
}

bool estate_load_with_doubt(const struct estate *e, const struct estate *worse,
                            struct loaded_estate *ret, struct loaded_estate *ret_worse)
{
	if (!estate_load(worse, ret_worse))
		return false;
	if (estate_load(e, ret) && have_same_members(ret->m, ret_worse->m))
		return true;
	loaded_estate_release(ret);
	loaded_estate_release(ret_worse);
	return false;
}

void estate_load_random(struct estate *e, struct rng *r, struct loaded_estate *ret)
{
	do
		estate_make(e, r);
	while (!estate_load(e, ret));
}

void loaded_estate_release(struct loaded_estate *l)
{
	engine_free(l->engine);
	model_free(l->m);
	sb_release(&l->yaml);
	*l = (struct loaded_estate){0};
}

void estate_fail(const struct loaded_estate *l, uint64_t seed, const char *format, ...)
{
	va_list ap;

	/* cmocka truncates long messages */
	fprintf(stderr, "FAULTLINE_SEED=%llu FAULTLINE_CASES=1\n%s", (unsigned long long)seed,
	        sb_text(&l->yaml));
	va_start(ap, format);
	vfprintf(stderr, format, ap);
	va_end(ap);
	fputc('\n', stderr);
	fail();
	abort(); /* fail() doesn't return, but isn't declared noreturn */
}
