#include "lib/randoms.h"

#include <assert.h>
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define TOP UINT32_MAX

#define PICK(r, array) ((array)[rng_below((r), (uint32_t)(sizeof(array) / sizeof((array)[0])))])

struct rng rng_seeded(uint64_t seed)
{
	return (struct rng){seed};
}

static uint64_t rng_next(struct rng *r)
{
	uint64_t x = r->state += 0x9e3779b97f4a7c15u;

	x = (x ^ x >> 30) * 0xbf58476d1ce4e5b9u;
	x = (x ^ x >> 27) * 0x94d049bb133111ebu;
	return x ^ x >> 31;
}

uint32_t rng_below(struct rng *r, uint32_t n)
{
	return (uint32_t)(rng_next(r) % n);
}

bool rng_percent(struct rng *r, uint32_t percent)
{
	return rng_below(r, 100) < percent;
}

/*
 * Returns the number in an environment variable, or `otherwise` if it isn't set. `ret_unit` can be
 * NULL. It is set to the text after the number, which must be "" or "%".
 */
static uint64_t from_environment(const char *name, uint64_t otherwise, const char **ret_unit)
{
	const char *text = getenv(name);
	char *end;
	uint64_t value;

	if (!text)
		return otherwise;
	errno = 0;
	value = strtoull(text, &end, 10);
	if (errno || end == text || (*end && !(ret_unit && !strcmp(end, "%"))))
		fail_msg("%s is not a number: '%s'", name, text);
	if (ret_unit)
		*ret_unit = end;
	return value;
}

uint32_t random_cases(uint32_t usual)
{
	const char *unit = "";
	uint64_t cases = from_environment("FAULTLINE_CASES", usual, &unit);

	if (*unit)
		cases = usual * cases / 100;
	return cases ? (uint32_t)cases : 1;
}

uint32_t sampled_percent(void)
{
	const char *unit = "";

	return (uint32_t)from_environment("FAULTLINE_SAMPLE", 100, &unit);
}

bool is_sampled(size_t i)
{
	const uint64_t percent = sampled_percent();

	return (i + 1) * percent / 100 > i * percent / 100;
}

#ifdef __linux__
void clear_environment_but_sample(void)
{
	char percent[16];

	snprintf(percent, sizeof(percent), "%u%%", sampled_percent());
	clearenv();
	setenv("FAULTLINE_SAMPLE", percent, 1);
}
#endif

uint64_t first_seed(uint64_t usual)
{
	return from_environment("FAULTLINE_SEED", usual, NULL);
}

bool cases_are_overridden(void)
{
	const char *cases = getenv("FAULTLINE_CASES");

	return cases && strcmp(cases, "100%") != 0;
}

/* ---- features ---- */

static bool plays_named(const char *words, uint32_t *ret)
{
	static const char *const names[PLAYS] = {
		"above",      "local",   "fallback", "accept",  "cuts",    "unfenced", "needs", "followers",
		"electorate", "seats",   "unclean",  "flush",   "apart",   "pass",     "start", "in",
		"replace",    "restore", "empty",    "restart", "partial", "handover", "stop",  "reboot",
		"confirm",    "return",  "members",  "repair",  "limits",
	};

	*ret = 0;
	while (*words) {
		size_t len = strcspn(words, ",");
		uint32_t known = 0;

		for (uint32_t i = 0; i < PLAYS; i++)
			if (strlen(names[i]) == len && !memcmp(names[i], words, len))
				known = 1u << i;
		if (len == 3 && !memcmp(words, "all", 3))
			known = PLAY_ALL;
		if (!known && !(len == 4 && !memcmp(words, "none", 4)))
			return false;
		*ret |= known;
		words += len + (words[len] == ',');
	}
	return true;
}

uint32_t selected_features(uint32_t usual)
{
	const char *words = getenv("FAULTLINE_PLAY");
	uint32_t plays = usual;

	if (words && !plays_named(words, &plays))
		fail_msg("FAULTLINE_PLAY is not understood: '%s'", words);
	return plays;
}

static bool plays(const struct plan *p, uint32_t with)
{
	return p->plays & with;
}

/* ---- domains ---- */

const char *const plan_levels[PLAN_LEVELS] = {"region", "az", "rack", "node"};

static void add_domains(struct plan *p, struct rng *r, uint32_t parent, uint32_t level)
{
	uint32_t children = 1 + rng_below(r, level == 1 ? 4 : 3);
	/* in deep trees, some branches end with several leaves, which become machines */
	const bool is_short = p->nlevels == PLAN_LEVELS && level > 1 && parent >= level &&
	                      parent % 3 == 0;

	for (uint32_t i = 0; i < children && p->ndomains < PLAN_DOMAINS; i++) {
		uint32_t d = p->ndomains++;

		p->domains[d].parent = parent;
		p->domains[d].level = level;
		/* the first branch has all levels; others can end early */
		if (level < p->nlevels && !is_short && (d + 1 == level || rng_percent(r, 80)))
			add_domains(p, r, d, level + 1);
	}
}

static void add_shared(struct plan *p, struct rng *r)
{
	p->nshared = rng_below(r, PLAN_SHARED + 1);
	for (uint32_t i = 0; i < p->nshared; i++) {
		uint32_t want = 1 + rng_below(r, 3);

		for (uint32_t k = 0; k < want; k++) {
			uint32_t d = rng_below(r, p->ndomains);
			bool known = false;

			for (uint32_t j = 0; j < p->shared[i].nmembers; j++)
				known = known || p->shared[i].members[j] == d;
			if (!known)
				p->shared[i].members[p->shared[i].nmembers++] = d;
		}
		p->shared[i].apart = plays(p, PLAY_APART) && rng_percent(r, 50);
	}
}

/* Few different numbers, so that machines are often equally full. */
static void add_capacities(struct plan *p, struct rng *r)
{
	static const char *const capacities[] = {"300B", "500B", "1000B"}, *const used[] = {"0", "100B", "250B", "400B"};

	if (!plays(p, PLAY_REPAIR) || rng_percent(r, 25))
		return;
	p->level_capacity = rng_percent(r, 80) ? PICK(r, capacities) : NULL;
	for (uint32_t d = 0; d < p->ndomains; d++) {
		p->domains[d].capacity = rng_percent(r, 20) ? PICK(r, capacities) : NULL;
		p->domains[d].used = rng_percent(r, 25) ? PICK(r, used) : NULL;
	}
}

/* ---- services ---- */

/* Raises *deepest to the lowest level in the expression. Voting replicas can't be above it. */
static void add_expression(struct strbuf *sb, const struct plan *p, struct rng *r, uint32_t *deepest)
{
	static const char *const counts[] = {"1", "any", "2", "majority", "majority", "majority", "all", "3"};
	static const char *const scopes[] = {"each", "most", "any", "2", "local", "local"};
	uint32_t nscopes = plays(p, PLAY_LOCAL) ? 6 : 4;
	uint32_t nterms = rng_percent(r, 75) ? 1 : rng_percent(r, 80) ? 2 : 3;

	for (uint32_t i = 0; i < nterms; i++) {
		sb_addf(sb, "%s%s", i ? " and " : "", PICK(r, counts));
		if (rng_percent(r, 40)) {
			uint32_t level = 1 + rng_below(r, p->nlevels);

			sb_addf(sb, " in %s %s", scopes[rng_below(r, nscopes)], plan_levels[level - 1]);
			*deepest = level > *deepest ? level : *deepest;
		}
	}
}

static void add_ack(struct strbuf *sb, const struct plan *p, struct rng *r, bool leader, uint32_t *deepest)
{
	uint32_t dice = rng_below(r, 100);

	if (dice < 30)
		return; /* the default is the expression of write */
	sb_add(sb, "    ack: ");
	if (dice < 50)
		sb_add(sb, "insync");
	else if (dice < 65 && leader)
		sb_add(sb, "leader");
	else
		add_expression(sb, p, r, deepest);
	sb_add(sb, "\n");
}

static void add_fallback(struct strbuf *sb, const struct plan *p, struct rng *r, uint32_t *deepest)
{
	static const char *const expressions[] = {"write", "read", "ack"};

	sb_add(sb, "    fallback: {after: 45s");
	if (plays(p, PLAY_RETURN) && rng_percent(r, 50))
		sb_add(sb, ", after_restart: ends");
	for (size_t i = 0; i < 3; i++) {
		if (rng_percent(r, 20))
			continue; /* use the default */
		sb_addf(sb, ", %s: ", expressions[i]);
		if (rng_percent(r, 40))
			sb_add(sb, i == 2 && rng_percent(r, 50) ? "insync" : "any");
		else
			add_expression(sb, p, r, deepest);
	}
	sb_add(sb, "}\n");
}

/*
 * Adds dependencies on earlier services, which avoids circular ones. Only mode `start` can use any
 * service. Returns the lowest level that an `in` names.
 */
static uint32_t add_needs(struct planned_service *s, const struct plan *p, struct rng *r, uint32_t service)
{
	static const char *const modes[] = {"down", "read-only", "freeze", "freeze", "no-new-members", "pass", "pass"};
	uint32_t nmodes = plays(p, PLAY_PASS) ? 7 : 5, deepest = 0;

	for (uint32_t i = 0; i < p->nservices; i++) {
		struct planned_need need = {.service = i, .mode = modes[rng_below(r, nmodes)]};

		if (i == service || !rng_percent(r, 45))
			continue;
		if (plays(p, PLAY_START) && rng_percent(r, 35))
			need.mode = "start";
		else if (i > service || !plays(p, PLAY_NEEDS))
			continue;
		need.all = plays(p, PLAY_PASS) && rng_percent(r, 30);
		if (plays(p, PLAY_IN) && (!strcmp(need.mode, "pass") || !strcmp(need.mode, "down")) && rng_percent(r, 35))
			need.level = 1 + rng_below(r, p->nlevels);
		deepest = need.level > deepest ? need.level : deepest;
		s->needs[s->nneeds++] = need;
	}
	return deepest;
}

static void add_times(struct strbuf *sb, struct rng *r)
{
	static const char *const times[] = {
		"lag: 1500ms", "every: 6h", "restore: 45m", "detect: 9s", "elect: 2s", "promote: 20s", "operator: 10m",
		"reroute: 60s",
	};
	bool all = rng_percent(r, 70);

	for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++)
		if (all || rng_percent(r, 50))
			sb_addf(sb, "    %s\n", times[i]);
}

static void add_failover(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	static const char *const failovers[] = {"auto", "auto", "manual", "none"};
	static const char *const seats[] = {"quorum", "refill", "operator", "shard"};
	static const char *const empties[] = {"votes", "follows", "leads", "wipes", "quorum"};
	static const char *const restarts[] = {"all", "last", "clean", "manual", "component", "any", "admitted", "meet"};
	static const char *const handovers[] = {"before", "announced", "none", "lossy", "operator"};
	static const char *const frozens[] = {"leader", "stops", "members", "failsafe"};
	static const char *const changes[] = {"majority", "healthy", "acknowledged", "present", "others"};

	sb_addf(sb, "    failover: %s\n", plays(p, PLAY_SEATS) && rng_percent(r, 25) ? PICK(r, seats) : PICK(r, failovers));
	if (plays(p, PLAY_SEATS) && rng_percent(r, 10))
		sb_addf(sb, "    min_standbys: %u\n", 1 + rng_below(r, 2));
	if (plays(p, PLAY_NEEDS) && rng_percent(r, 15))
		sb_addf(sb, "    frozen: %s\n", PICK(r, frozens));
	if (plays(p, PLAY_NEEDS) && rng_percent(r, 35))
		sb_addf(sb, "    coordinator: %s\n", rng_percent(r, 50) ? "members" : r->state & 1 ? "both" : "decides");
	if (plays(p, PLAY_NEEDS) && r->state % 4 == 0)
		sb_add(sb, "    detector: coordinator\n");
	if (plays(p, PLAY_IN) && r->state % 3 == 1)
		sb_add(sb, "    reaches: own-site\n");
	if (plays(p, PLAY_RETURN) && r->state % 5 < 2)
		sb_add(sb, "    old_leader: rebuilt\n");
	if (plays(p, PLAY_RETURN) && r->state % 5 == 2)
		sb_add(sb, "    old_leader: diverged\n");
	if (plays(p, PLAY_MEMBERS) && rng_percent(r, 40))
		sb_addf(sb, "    member_changes: %s\n", PICK(r, changes));
	if (plays(p, PLAY_RETURN) && rng_percent(r, 30))
		sb_add(sb, "    blame: stale\n");
	if (plays(p, PLAY_RETURN) && rng_percent(r, 30))
		sb_add(sb, r->state & 1 ? "    rejoin: late\n" : "    rejoin: late-vote\n");
	if (plays(p, PLAY_RETURN) && rng_percent(r, 30))
		sb_addf(sb, "    elect_after_cut: 50s\n    detect_slow: %s\n", r->state & 1 ? "40s" : "1ms");
	if (plays(p, PLAY_RETURN) && r->state % 11 < 4)
		sb_addf(sb, "    resume: 15s\n    cold_start: 11s\n    recreate: 7m\n    detect_member: %s\n", r->state & 2 ? "25s" : "3s");
	if (plays(p, PLAY_HANDOVER) && r->state % 7 < 3)
		sb_add(sb, "    switchover: 6s\n");
	if (plays(p, PLAY_REBOOT) && rng_percent(r, 30))
		sb_add(sb, "    after_crash: rejoins\n");
	if (plays(p, PLAY_PARTIAL) && r->state % 5 == 1)
		sb_add(sb, "    returns_without: writes\n");
	if (plays(p, PLAY_RESTART) && r->state % 5 == 0)
		sb_add(sb, "    returns_without: vote\n");
	if (plays(p, PLAY_RETURN) && r->state % 3 == 0)
		sb_add(sb, "    after_split: discard\n");
	if (plays(p, PLAY_CONFIRM) && rng_percent(r, 20))
		sb_addf(sb, "    confirm: %s\n",
		        !rng_percent(r, 70) ? "each-other" :
		        r->state & 4        ? "chosen" :
		                              "listed");
	if (plays(p, PLAY_HANDOVER) && rng_percent(r, 60))
		sb_addf(sb, "    handover: %s\n", PICK(r, handovers));
	if (plays(p, PLAY_UNCLEAN) && rng_percent(r, 30))
		sb_addf(sb, "    unclean: %s\n", (const char *[]){"auto", "auto", "voters", "failure"}[rng_below(r, 100) / 25]);
	if (plays(p, PLAY_UNCLEAN) && rng_percent(r, 15))
		sb_add(sb, "    catch_up: new\n");
	if (plays(p, PLAY_FLUSH) && rng_percent(r, 30))
		sb_addf(sb, "    flush: %s\n%s", plays(p, PLAY_REPLACE) && r->state % 4 == 0 ? "never" : "10s",
		        r->state % 7 < 5 ? "" : "    unflushed: leader\n");
	else if (plays(p, PLAY_FLUSH) && r->state % 4 == 0)
		sb_add(sb, "    follower_flush: 10s\n");
	if (plays(p, PLAY_EMPTY) && rng_percent(r, 40))
		sb_addf(sb, "    empty: %s\n", PICK(r, empties));
	if (plays(p, PLAY_EMPTY) && rng_percent(r, 40))
		sb_addf(sb, "    start_empty: %s\n    lower_quorum: %s\n", sb->len % 3 ? "accept" : "auto",
		        sb->len % 2      ? "accept" :
		        sb->len % 8 == 2 ? "planned" :
		        sb->len % 4      ? "on-leader" :
		                           "never");
	if (plays(p, PLAY_SEATS) && r->state % 5 < 2)
		sb_addf(sb, "    promoted_by: %s\n",
		        r->state % 3 ? "manager" :
		        r->state % 2 ? "observer" :
		                       "first-observer");
	if (plays(p, PLAY_FOLLOWERS) && r->state % 3 == 0)
		sb_add(sb, "    force_keeps: data\n");
	if (plays(p, PLAY_SEATS) && r->state % 4 == 0)
		sb_add(sb, "    standby_needs: voter\n");
	if (plays(p, PLAY_SEATS) && rng_percent(r, 25))
		sb_add(sb, "    arbiter_votes: ties\n");
	else if (plays(p, PLAY_SEATS) && r->state % 3 == 0)
		sb_addf(sb, "    stretched_over: %s\n", plan_levels[0]);
	if (plays(p, PLAY_RESTART) && rng_percent(r, 35))
		sb_addf(sb, "    restart: %s\n", PICK(r, restarts));
	if (plays(p, PLAY_PARTIAL) && rng_percent(r, 15))
		sb_add(sb, "    partial: pause\n");
	if (plays(p, PLAY_ELECTORATE) && rng_percent(r, 30)) {
		sb_addf(sb, "    electorate: %s\n", !rng_percent(r, 50) ? "settled" : r->state % 3 ? "live" : "leaving");
		if (rng_percent(r, 50))
			sb_addf(sb, "    floor: %u\n", 1 + rng_below(r, 4));
	}
}

static void add_spread(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	static const char *const numbers[] = {"1", "1", "1", "2", "even", "at least 2", "at least 3"};
	uint32_t first = 1 + rng_below(r, p->nlevels), second = 1 + rng_below(r, p->nlevels);

	sb_addf(sb, "    spread: {%s: %s", plan_levels[first - 1], PICK(r, numbers));
	if (second != first && rng_percent(r, 30))
		sb_addf(sb, ", %s: %s", plan_levels[second - 1], PICK(r, numbers));
	if (p->nshared && rng_percent(r, 40))
		sb_addf(sb, ", shared: %s", PICK(r, numbers));
	sb_add(sb, "}\n");
}

/* Adds how the service replaces lost replicas, and everything that this considers. */
static void add_repair(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	static const char *const sizes[] = {"50B", "100B", "100B", "200B"};
	static const char *const words[] = {"needs: data", "spread: must", "choose: hash", "speed: 10MB/s"};

	if (rng_percent(r, 30))
		sb_addf(sb, "    system: own%u\n", rng_below(r, 2));
	if (rng_percent(r, 50))
		add_spread(sb, p, r);
	if (rng_percent(r, 60))
		sb_addf(sb, "    size: %s\n", PICK(r, sizes));
	if (rng_percent(r, 10)) {
		sb_add(sb, "    repair: none\n");
		return;
	}
	sb_add(sb, "    repair: {after: 5m");
	if (rng_percent(r, 20))
		sb_addf(sb, ", except: [%s]", plan_levels[rng_below(r, p->nlevels)]);
	if (r->state % 5 == 0)
		sb_addf(sb, ", apart: %s", plan_levels[r->state / 5 % p->nlevels]);
	if (rng_percent(r, 20))
		sb_addf(sb, ", least: %u%%", 25 * (1 + rng_below(r, 4)));
	if (rng_percent(r, 40))
		sb_addf(sb, ", fill: %u%%", 50 + 10 * rng_below(r, 5));
	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (rng_percent(r, 45))
			sb_addf(sb, ", %s", words[i]);
	sb_add(sb, "}\n");
}

/* Returns the highest level that voting replicas can be on. */
static uint32_t add_fields(struct planned_service *s, const struct plan *p, struct rng *r)
{
	static const unsigned rebuilds[] = {0, 1, 1, 1, 1, 1, 2, 2, 3};
	static const char *const expressions[] = {"write", "read"};
	static const char *const stales[] = {"serve", "synced", "committed"};
	bool leader = rng_percent(r, 70);
	/* one voter is enough to write, and fencing is off */
	bool splits = plays(p, PLAY_UNFENCED) && rng_percent(r, 20);
	struct strbuf sb = {0};
	uint32_t deepest = 0;

	for (size_t i = 0; i < 2; i++) {
		if (!splits && rng_percent(r, 10))
			continue; /* use the default */
		sb_addf(&sb, "    %s: ", expressions[i]);
		if (splits)
			sb_add(&sb, "any");
		else
			add_expression(&sb, p, r, &deepest);
		sb_add(&sb, "\n");
	}
	if (!splits || rng_percent(r, 30))
		add_ack(&sb, p, r, leader, &deepest);
	sb_addf(&sb, "    rebuild: %u\n    leader: %s\n", PICK(r, rebuilds), leader ? "one" : "none");
	add_failover(&sb, p, r);
	if (rng_percent(r, 40))
		sb_addf(&sb, "    stale: %s\n", !plays(p, PLAY_RETURN) ? "serve" : stales[r->state % 3]);
	else if (plays(p, PLAY_RETURN) && r->state % 5 == 0)
		sb_add(&sb, "    stale: leader\n");
	if (splits || (plays(p, PLAY_UNFENCED) && rng_percent(r, 25)))
		sb_addf(&sb, "    fencing: %s\n", rng_percent(r, 75) ? "none" : "operator");
	if (plays(p, PLAY_FALLBACK) && rng_percent(r, 30))
		add_fallback(&sb, p, r, &deepest);
	add_times(&sb, r);
	if (plays(p, PLAY_REPAIR))
		add_repair(&sb, p, r);
	assert(sb.len < sizeof(s->fields));
	memcpy(s->fields, sb.text, sb.len + 1);
	sb_release(&sb);
	return deepest;
}

static bool votes(const char *role)
{
	return !strcmp(role, "voter") || !strcmp(role, "follower") || !strcmp(role, "witness") || !strcmp(role, "arbiter");
}

static bool has_children(const struct plan *p, uint32_t d)
{
	return d + 1 < p->ndomains && p->domains[d + 1].parent == d;
}

static uint32_t place_below(const struct plan *p, struct rng *r, uint32_t level)
{
	uint32_t d;

	/* prefer the lowest level, but not always */
	do
		d = rng_below(r, p->ndomains);
	while (p->domains[d].level < level || (!plays(p, PLAY_ABOVE) && has_children(p, d))
	       || (p->domains[d].level < p->nlevels && rng_percent(r, 60)));
	return d;
}

static const char *random_role(const struct plan *p, struct rng *r)
{
	static const char *const roles[] = {
		"voter", "voter", "voter", "voter", "voter", "witness", "arbiter", "learner", "standby", "standby",
		"backup",
	};

	return plays(p, PLAY_FOLLOWERS) && rng_percent(r, 12) ? "follower" : PICK(r, roles);
}

static void add_shards(struct planned_service *s, const struct plan *p, struct rng *r, uint32_t voters_below,
                       uint32_t all_below)
{
	s->nshards = 1 + rng_below(r, PLAN_SHARDS);
	for (uint32_t shard = 0; shard < s->nshards; shard++) {
		uint32_t n = s->shards[shard].n = 1 + rng_below(r, PLAN_REPLICAS), sure = rng_below(r, n);

		for (uint32_t i = 0; i < n; i++) {
			const char *role = i == sure ? "voter" : random_role(p, r); /* a shard needs at least one voter */

			s->shards[shard].roles[i] = role;
			s->shards[shard].at[i] = place_below(p, r, votes(role) && voters_below > all_below ? voters_below : all_below);
		}
	}
}

/* Adds limits that choose between the ways back, and turns more replicas into backups. */
static void add_limits(struct planned_service *s, struct rng *r)
{
	static const char *const losses[] = {"rpo: 1s", "rpo: 2h", "may_lose: 1m", "may_lose: 8h",
	                                     "may_lose: all"};
	static const char *const times[] = {"5m", "1h", "8h"};
	static const char *const backups[] = {"backup, every: 30s", "backup, every: 1h",
	                                      "backup, every: 7d"};
	static const char *const standbys[] = {"standby", "standby, lag: 200ms", "standby, lag: 3h"};
	const size_t len = strlen(s->fields);
	const char *loss = PICK(r, losses);

	snprintf(s->fields + len, sizeof(s->fields) - len,
	         "    %s\n    rto: %s\n    learners: promoted\n", loss, PICK(r, times));
	ARRAY_EACH(shard, s->shards, s->nshards)
		ARRAY_EACH(role, shard->roles, shard->n) {
			if (!strcmp(*role, "backup") || (strcmp(*role, "voter") != 0 && rng_percent(r, 40)))
				*role = PICK(r, backups);
			else if (!strcmp(*role, "standby") && !strstr(s->fields, "rebuild: 0") &&
			         !strstr(s->fields, "system:"))
				*role = PICK(r, standbys);
		}
}

void plan_make_of(struct plan *p, struct rng *r, uint32_t with)
{
	*p = (struct plan){.plays = with, .nlevels = 2 + rng_below(r, PLAN_LEVELS - 1)};
	add_domains(p, r, TOP, 1);
	add_shared(p, r);
	add_capacities(p, r);
	p->nservices = 1 + rng_below(r, PLAN_SERVICES);
	for (uint32_t i = 0; i < p->nservices; i++) {
		struct planned_service *s = &p->services[i];
		uint32_t voters_below = add_fields(s, p, r), all_below = add_needs(s, p, r, i);

		add_shards(s, p, r, voters_below, all_below);
		if (plays(p, PLAY_LIMITS))
			add_limits(s, r);
	}
}

void plan_make(struct plan *p, struct rng *r)
{
	plan_make_of(p, r, PLAY_ALL);
}

void plan_remove_needs(struct plan *p)
{
	for (uint32_t i = 0; i < p->nservices; i++)
		p->services[i].nneeds = 0;
}

/* ---- removing parts ---- */

static bool leave_out_line(char *fields, uint32_t *k)
{
	for (char *line = fields; *line; ) {
		char *end = strchr(line, '\n') + 1;

		if ((*k)-- == 0) {
			memmove(line, end, strlen(end) + 1);
			return true;
		}
		line = end;
	}
	return false;
}

/* Counts down *k and removes the item if it was 0. */
static bool leave_out_this(bool *gone, uint32_t *k)
{
	if (*gone || (*k)-- > 0)
		return false;
	return *gone = true;
}

static bool leave_out_text(const char **text, uint32_t *k)
{
	if (!*text || (*k)-- > 0)
		return false;
	*text = NULL;
	return true;
}

static bool leave_out_of_service(struct planned_service *s, uint32_t *k)
{
	for (uint32_t i = 0; i < s->nneeds; i++)
		if (leave_out_this(&s->needs[i].gone, k))
			return true;
	for (uint32_t shard = 0; shard < s->nshards; shard++)
		if (leave_out_this(&s->shards[shard].gone, k))
			return true;
	for (uint32_t shard = 0; shard < s->nshards; shard++)
		for (uint32_t i = 0; i < s->shards[shard].n && !s->shards[shard].gone; i++)
			if (leave_out_this(&s->shards[shard].replica_gone[i], k))
				return true;
	return leave_out_line(s->fields, k);
}

bool plan_remove_part(struct plan *p, uint32_t k)
{
	for (uint32_t i = 0; i < p->nservices; i++)
		if (leave_out_this(&p->services[i].gone, &k))
			return true;
	for (uint32_t i = 0; i < p->nservices; i++)
		if (!p->services[i].gone && leave_out_of_service(&p->services[i], &k))
			return true;
	for (uint32_t i = 0; i < p->nshared; i++)
		if (leave_out_this(&p->shared[i].gone, &k))
			return true;
	for (uint32_t d = p->ndomains; d-- > 0;)
		if (leave_out_this(&p->domains[d].gone, &k) || leave_out_text(&p->domains[d].capacity, &k) ||
		    leave_out_text(&p->domains[d].used, &k))
			return true;
	return leave_out_text(&p->level_capacity, &k);
}

/* ---- as YAML ---- */

static bool is_there(const struct plan *p, uint32_t d)
{
	for (; d != TOP; d = p->domains[d].parent)
		if (p->domains[d].gone)
			return false;
	return true;
}

static bool has_children_there(const struct plan *p, uint32_t d)
{
	for (uint32_t c = d + 1; c < p->ndomains && p->domains[c].level > p->domains[d].level; c++)
		if (p->domains[c].parent == d && is_there(p, c))
			return true;
	return false;
}

static void sb_add_shared(struct strbuf *sb, const struct plan *p)
{
	const char *head = "shared:\n";

	for (uint32_t i = 0; i < p->nshared; i++) {
		if (p->shared[i].gone)
			continue;
		sb_addf(sb, "%s  f%u: {members: [", head, i);
		for (uint32_t k = 0; k < p->shared[i].nmembers; k++)
			sb_addf(sb, "%sd%u", k ? ", " : "", p->shared[i].members[k]);
		sb_addf(sb, "]%s}\n", p->shared[i].apart ? ", effect: apart" : "");
		head = "";
	}
}

static void sb_add_capacities(struct strbuf *sb, const struct plan *p)
{
	const char *head = "domains:\n";

	if (p->level_capacity) {
		sb_addf(sb, "%s  %s: {capacity: %s}\n", head, plan_levels[p->nlevels - 1], p->level_capacity);
		head = "";
	}
	for (uint32_t d = 0; d < p->ndomains; d++) {
		const char *capacity = p->domains[d].capacity, *used = p->domains[d].used;

		if (!is_there(p, d) || (!capacity && !used))
			continue;
		sb_addf(sb, "%s  d%u: {%s%s%s%s%s}\n", head, d, capacity ? "capacity: " : "", capacity ? capacity : "",
		        capacity && used ? ", " : "", used ? "used: " : "", used ? used : "");
		head = "";
	}
}

/* Returns whether the children of a domain are written as a list, which makes them machines. */
static bool is_short_branch(const struct plan *p, uint32_t parent)
{
	if (parent == TOP || parent % 4 == 0) /* some leaves stay domains that are only a name */
		return false;
	for (uint32_t d = parent + 1; d < p->ndomains; d++)
		if (p->domains[d].parent == parent && has_children_there(p, d))
			return false;
	return true;
}

static void sb_add_topology(struct strbuf *sb, const struct plan *p)
{
	for (uint32_t d = 0; d < p->ndomains; d++) {
		if (!is_there(p, d))
			continue;
		sb_repeat(sb, "  ", p->domains[d].level);
		if (is_short_branch(p, p->domains[d].parent))
			sb_addf(sb, "- d%u\n", d);
		else
			sb_addf(sb, "d%u:%s\n", d, has_children_there(p, d) ? "" : " {}");
	}
	sb_add_shared(sb, p);
	sb_add_capacities(sb, p);
}

static void sb_add_needs(struct strbuf *sb, const struct planned_service *s)
{
	const char *between = "    needs: {";

	for (uint32_t i = 0; i < s->nneeds; i++) {
		const struct planned_need *need = &s->needs[i];

		if (need->gone)
			continue;
		sb_addf(sb, "%ss%u: ", between, need->service);
		if (need->all || need->level) {
			sb_addf(sb, "{mode: %s%s", need->mode, need->all ? ", of: all" : "");
			if (need->level)
				sb_addf(sb, ", in: %s", plan_levels[need->level - 1]);
			sb_add(sb, "}");
		} else {
			sb_add(sb, need->mode);
		}
		between = ", ";
	}
	sb_add(sb, *between == ',' ? "}\n" : "");
}

static void sb_add_service(struct strbuf *sb, const struct planned_service *s, uint32_t number, enum plan_order order)
{
	sb_addf(sb, "  s%u:\n%s", number, s->fields);
	sb_add_needs(sb, s);
	sb_add(sb, "    groups:\n");
	for (uint32_t i = 0; i < s->nshards; i++) {
		uint32_t shard = order == IN_ORDER ? i : s->nshards - 1 - i;

		if (s->shards[shard].gone)
			continue;
		sb_addf(sb, "      g%u:\n", shard);
		for (uint32_t k = 0; k < s->shards[shard].n; k++)
			if (!s->shards[shard].replica_gone[k])
				sb_addf(sb, "        - {at: d%u, role: %s}\n", s->shards[shard].at[k], s->shards[shard].roles[k]);
	}
}

void sb_add_plan(struct strbuf *sb, const struct plan *p, enum plan_order order)
{
	sb_add(sb, "faultline: 1\nlevels: [");
	for (uint32_t i = 0; i < p->nlevels; i++)
		sb_addf(sb, "%s%s", i ? ", " : "", plan_levels[i]);
	sb_add(sb, "]\ntopology:\n");
	sb_add_topology(sb, p);
	if (plays(p, PLAY_REPAIR))
		sb_add(sb, "systems:\n  own0: {write: majority}\n  own1: {write: majority}\n");
	sb_add(sb, "services:\n");
	for (uint32_t i = 0; i < p->nservices; i++) {
		uint32_t s = order == IN_ORDER ? i : p->nservices - 1 - i;

		if (!p->services[s].gone)
			sb_add_service(sb, &p->services[s], s, order);
	}
}

/* ---- actions ---- */

/* Actions that a later step can revert. In a cut, b is TOP if `a` was isolated. */
struct deeds {
	struct { uint32_t a, b; } cuts[16];
	uint32_t ncuts;
	uint32_t marked[16], nmarked;
};

/* `place` is a domain, or PLAN_DOMAINS plus the index of a shared domain. */
static void sb_add_place(struct strbuf *sb, uint32_t place)
{
	sb_addf(sb, place < PLAN_DOMAINS ? " d%u" : " f%u", place % PLAN_DOMAINS);
}

/* Returns a place that affects some replica in most cases. */
static uint32_t random_place(const struct plan *p, struct rng *r)
{
	const struct planned_service *s = &p->services[rng_below(r, p->nservices)];
	uint32_t shard = rng_below(r, s->nshards),
			 d = s->shards[shard].at[rng_below(r, s->shards[shard].n)];

	if (p->nshared && rng_percent(r, 12))
		return PLAN_DOMAINS + rng_below(r, p->nshared);
	if (rng_percent(r, 10))
		d = rng_below(r, p->ndomains);
	while (p->domains[d].parent != TOP && rng_percent(r, 20))
		d = p->domains[d].parent;
	return d;
}

static uint32_t members_of(const struct plan *p, const uint32_t *place, const uint32_t **ret)
{
	bool shared = *place >= PLAN_DOMAINS;

	*ret = shared ? p->shared[*place % PLAN_DOMAINS].members : place;
	return shared ? p->shared[*place % PLAN_DOMAINS].nmembers : 1;
}

static bool domain_inside(const struct plan *p, uint32_t d, const uint32_t *outers, uint32_t n)
{
	for (; d != TOP; d = p->domains[d].parent)
		for (uint32_t i = 0; i < n; i++)
			if (d == outers[i])
				return true;
	return false;
}

static bool place_inside(const struct plan *p, uint32_t inner, uint32_t outer)
{
	const uint32_t *inners, *outers;
	uint32_t n = members_of(p, &inner, &inners), m = members_of(p, &outer, &outers);

	while (n && domain_inside(p, inners[n - 1], outers, m))
		n--;
	return n == 0;
}

static void sb_add_cut(struct strbuf *sb, const struct plan *p, struct rng *r, struct deeds *done)
{
	uint32_t a = random_place(p, r), b = random_place(p, r);
	bool pair = rng_percent(r, 65) && !place_inside(p, a, b) && !place_inside(p, b, a);

	sb_add(sb, pair ? "cut" : "isolate");
	sb_add_place(sb, a);
	if (pair)
		sb_add_place(sb, b);
	if (done->ncuts < sizeof(done->cuts) / sizeof(done->cuts[0])) {
		done->cuts[done->ncuts].a = a;
		done->cuts[done->ncuts++].b = pair ? b : TOP;
	}
}

static void sb_add_join(struct strbuf *sb, struct rng *r, struct deeds *done)
{
	uint32_t i = rng_below(r, done->ncuts), a = done->cuts[i].a, b = done->cuts[i].b;
	bool swap = b != TOP && rng_percent(r, 30);

	sb_add(sb, "join");
	sb_add_place(sb, swap ? b : a);
	if (b != TOP)
		sb_add_place(sb, swap ? a : b);
	done->cuts[i] = done->cuts[--done->ncuts];
}

/* The verb is accept, restore, add or remove. */
static void sb_add_decision(struct strbuf *sb, const struct plan *p, struct rng *r, const char *verb)
{
	uint32_t s = rng_below(r, p->nservices);

	sb_addf(sb, "%s s%u", verb, s);
	if (rng_percent(r, 40))
		sb_addf(sb, "/g%u", rng_below(r, p->services[s].nshards));
}

/*
 * Adds a member on a domain of the last level, because a quorum can count by any level. Returns
 * false if there is no such domain.
 */
static bool sb_add_member(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	uint32_t d = rng_below(r, p->ndomains);

	for (uint32_t tries = 0; p->domains[d].level < p->nlevels; tries++) {
		if (tries == PLAN_DOMAINS)
			return false;
		d = (d + 1) % p->ndomains;
	}
	sb_add_decision(sb, p, r, "add");
	sb_addf(sb, " d%u %s", d, random_role(p, r));
	return true;
}

/* Members are on domains of the topology, not on shared ones. */
static void sb_add_members_place(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	uint32_t place = random_place(p, r);

	while (place >= PLAN_DOMAINS)
		place = random_place(p, r);
	sb_add_place(sb, place);
}

static void sb_add_removal(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	sb_add_decision(sb, p, r, "remove");
	sb_add_members_place(sb, p, r);
}

static void sb_add_marked(struct strbuf *sb, uint32_t place, struct deeds *done)
{
	sb_add_place(sb, place);
	if (done->nmarked < sizeof(done->marked) / sizeof(done->marked[0]))
		done->marked[done->nmarked++] = place;
}

/* Kills or drains one or two places, or rarely all top-level domains. */
static void sb_add_marks(struct strbuf *sb, const struct plan *p, struct rng *r, struct deeds *done)
{
	uint32_t places = 1 + rng_below(r, 2);

	sb_add(sb, rng_percent(r, 67) ? "kill" : "drain");
	if (rng_percent(r, 3)) {
		for (uint32_t d = 0; d < p->ndomains; d++)
			if (p->domains[d].parent == TOP)
				sb_add_marked(sb, d, done);
		return;
	}
	while (places--)
		sb_add_marked(sb, random_place(p, r), done);
}

/* Heals or replaces places, in most cases marked ones. */
static void sb_add_return(struct strbuf *sb, const struct plan *p, struct rng *r, struct deeds *done)
{
	uint32_t places = 1 + rng_below(r, 2);

	sb_add(sb, plays(p, PLAY_REPLACE) && rng_percent(r, 40) ? "replace" : "heal");
	while (places--) {
		uint32_t i = done->nmarked ? rng_below(r, done->nmarked) : 0;

		if (!done->nmarked || rng_percent(r, 30)) {
			sb_add_place(sb, random_place(p, r));
			continue;
		}
		sb_add_place(sb, done->marked[i]);
		done->marked[i] = done->marked[--done->nmarked];
	}
}

/* Stops the replicas of a service or a shard, in most cases only those in one place. */
static void sb_add_stop(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	sb_add_decision(sb, p, r, "stop");
	if (rng_percent(r, 80))
		sb_add_members_place(sb, p, r);
}

/* Kills one or two places, or all top-level domains, and heals them in the same step. */
static void sb_add_reboot(struct strbuf *sb, const struct plan *p, struct rng *r)
{
	struct strbuf places = {0};

	if (rng_percent(r, 25)) {
		for (uint32_t d = 0; d < p->ndomains; d++)
			if (p->domains[d].parent == TOP)
				sb_add_place(&places, d);
	} else {
		for (uint32_t n = 1 + rng_below(r, 2); n > 0; n--)
			sb_add_place(&places, random_place(p, r));
	}
	sb_addf(sb, "kill%s and heal%s", sb_text(&places), sb_text(&places));
	sb_release(&places);
}

static void sb_add_random_action(struct strbuf *sb, const struct plan *p, struct rng *r, uint32_t cuts_percent,
                                 struct deeds *done)
{
	if (rng_percent(r, cuts_percent)) {
		if (done->ncuts && rng_percent(r, 40))
			sb_add_join(sb, r, done);
		else
			sb_add_cut(sb, p, r, done);
	} else if (plays(p, PLAY_REPAIR) && rng_percent(r, 20)) {
		sb_add(sb, "repair");
	} else if (plays(p, PLAY_MEMBERS) && rng_percent(r, 25)) {
		if (rng_percent(r, 50) || !sb_add_member(sb, p, r))
			sb_add_removal(sb, p, r);
	} else if (rng_percent(r, 4)) {
		sb_add(sb, "heal");
		done->nmarked = 0;
	} else if (plays(p, PLAY_ACCEPT) && rng_percent(r, 18)) {
		sb_add_decision(sb, p, r, "accept");
	} else if (plays(p, PLAY_RESTORE) && rng_percent(r, 12)) {
		sb_add_decision(sb, p, r, "restore");
	} else if (plays(p, PLAY_STOP) && rng_percent(r, 12)) {
		sb_add_stop(sb, p, r);
	} else if (plays(p, PLAY_REBOOT) && rng_percent(r, 12)) {
		sb_add_reboot(sb, p, r);
	} else if (rng_percent(r, 70)) {
		sb_add_marks(sb, p, r, done);
	} else {
		sb_add_return(sb, p, r, done);
	}
}

void sb_add_random_actions(struct strbuf *sb, const struct plan *p, struct rng *r, uint32_t nsteps)
{
	uint32_t cuts_percent = !plays(p, PLAY_CUTS) || rng_percent(r, 40) ? 0 : 20 + rng_below(r, 50);
	struct deeds done = {.ncuts = 0};

	for (uint32_t i = 0; i < nsteps; i++) {
		uint32_t nactions = 1 + rng_below(r, 3);

		for (uint32_t k = 0; k < nactions; k++) {
			sb_add(sb, k ? " and " : i ? " then " : "");
			sb_add_random_action(sb, p, r, cuts_percent, &done);
		}
	}
}
