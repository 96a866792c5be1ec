/* generate - reads the key `generate`, and adds the shards that its rule places */
#include <string.h>

#include "base/messages.h"
#include "loader/expansions_p.h"
#include "loader/loader_p.h"
#include "loader/records_p.h"
#include "loader/references_p.h"
#include "loader/roles_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/values_p.h"
#include "model/offers.h"
#include "model/placement.h"
#include "yaml/quoting.h"

#define MAX_SCATTER 1000000u
#define MAX_SEED 999999999u

struct generate {
	struct scalar count, replicas, method, scatter, seed, level;
	struct service spread; /* only `spread` is used */
	domain_list inside;
	struct src_pos roles;    /* line 0 if not set */
	struct src_pos seen[MAX_FIELDS];
	uint32_t nshards;
	domain_list candidates;
	struct placement_rule rule;
	struct strbuf written_inside, written_roles; /* their items, as YAML */
};

/* ---- fields ---- */

static void add_item(struct strbuf *list, const char *text)
{
	sb_add(list, list->len ? ", " : "");
	sb_add_yaml(list, text);
}

static void read_inside(struct loader *l, void *target, const struct field *field)
{
	struct generate *g = target;

	ITEMS_EACH(l) {
		if (is_at(l, EVENT_SCALAR))
			add_item(&g->written_inside, current_event(l)->text);
		take_domains(l, FIELD_TARGET(target, field));
	}
}

/* Reads the roles into l->roles. */
static void read_roles(struct loader *l, void *target, const struct field *field)
{
	struct generate *g = target;
	struct src_pos *place = FIELD_TARGET(target, field);

	*place = current_event(l)->pos;
	if (!list_begin(l, "a list of roles", SHAPE_LIST))
		return;
	while (list_more(l)) {
		struct scalar s = take_text(l, "a role");
		if (!s.text)
			continue;
		vec_push(&l->roles, read_role(l, s));
		add_item(&g->written_roles, s.text);
	}
	order_by_role(l, l->roles.at, NULL, l->roles.len);
}

RECORD(generate, MSG_A_REPLICA_LIST, NULL,
       {"count", read_setting, offsetof(struct generate, count)},
       {"replicas", read_setting, offsetof(struct generate, replicas)},
       {"roles", read_roles, offsetof(struct generate, roles)},
       {"spread", read_spread, offsetof(struct generate, spread)},
       {"level", read_setting, offsetof(struct generate, level)},
       {"in", read_inside, offsetof(struct generate, inside)},
       {"method", read_setting, offsetof(struct generate, method)},
       {"scatter", read_setting, offsetof(struct generate, scatter)},
       {"seed", read_setting, offsetof(struct generate, seed)});

/* Returns the position of a key, or `rule` if it isn't set. */
static struct src_pos key_position(const struct generate *g, const char *key, struct src_pos rule)
{
	const struct src_pos *seen =
		&g->seen[find_field(&generate_record, key, strlen(key)) - generate_fields];

	return seen->line ? *seen : rule;
}

/* ---- checking fields ---- */

static void resolve_size(struct loader *l, struct generate *g, struct src_pos pos)
{
	uint32_t nroles = (uint32_t)l->roles.len;

	if (g->count.text)
		parse_number(l, g->count, 1, MAX_GENERATED, &g->nshards);
	else
		error_at(l, MISSING_KEY, pos, MSG_GENERATE_WITHOUT_COUNT);
	if (g->replicas.text && !parse_number(l, g->replicas, 1, MAX_PLACED, &g->rule.replicas))
		return;
	if (!g->replicas.text && !g->roles.line) {
		error_at(l, MISSING_KEY, pos, MSG_GENERATE_WITHOUT_REPLICAS);
	} else if (!g->replicas.text) {
		g->rule.replicas = nroles;
		if (nroles < 1 || nroles > MAX_PLACED)
			error_at(l, BAD_NUMBER, g->roles, MSG_GENERATE_REPLICA_COUNT, MAX_PLACED, nroles);
	} else if (g->roles.line && nroles != g->rule.replicas) {
		error_at(l, CLASHING_KEYS, g->roles, MSG_GENERATE_ROLE_COUNT, nroles, g->rule.replicas);
	}
	while (!g->roles.line && l->roles.len < g->rule.replicas)
		vec_push(&l->roles, ROLE_UNSET);
	if (g->roles.line && nroles && !has_voter(l->roles.at, nroles, false))
		error_at(l, NO_VOTER, g->roles, MSG_GENERATE_WITHOUT_VOTER);
	l->leaderless |= !has_voter(l->roles.at, l->roles.len, true);
}

static void resolve_method(struct loader *l, struct generate *g)
{
	static const char *const methods[] = {
		[PLACE_RANDOM] = "random", [PLACE_COPYSET] = "copyset", [PLACE_ROUND_ROBIN] = "round-robin",
		NULL,
	};
	int method = g->method.text ? parse_word(l, UNKNOWN_WORD, "method", g->method, methods) :
	                              PLACE_RANDOM;
	uint32_t seed = 0;

	g->rule.method = method < 0 ? PLACE_RANDOM : (enum placement_method)method;
	g->rule.scatter = g->rule.replicas - 1;
	if (g->scatter.text && parse_number(l, g->scatter, 1, MAX_SCATTER, &g->rule.scatter) &&
	    method >= 0 && method != PLACE_COPYSET)
		error_at(l, CLASHING_KEYS, g->scatter.pos, MSG_SCATTER_WITHOUT_COPYSET, methods[method]);
	if (g->seed.text && parse_number(l, g->seed, 0, MAX_SEED, &seed))
		g->rule.seed = seed;
}

static void resolve_spread(struct loader *l, struct generate *g)
{
	ARRAY_EACH(requirement, g->spread.spread, g->spread.nspread) {
		uint32_t *most = requirement->level == LEVEL_SHARED ? NULL :
		                                                      &g->rule.most[requirement->level];

		if (!most)
			error_at(l, BAD_SPREAD, requirement->pos, MSG_GENERATE_SHARED_SPREAD);
		else if (requirement->kind != SPREAD_AT_MOST)
			error_at(l, BAD_SPREAD, requirement->pos, MSG_GENERATE_SPREAD_NUMBER);
		else if (!*most || requirement->count < *most)
			*most = requirement->count;
	}
}

/* ---- candidate domains ---- */

/* Returns the level for replicas, or 0 for all domains without children. */
static unsigned candidate_level(struct loader *l, const struct generate *g)
{
	uint8_t level =
		g->level.text ? find_level(l, g->level.text, strlen(g->level.text), g->level.pos) : 0;

	if (level != LEVEL_SHARED)
		return level;
	error_at(l, UNKNOWN_LEVEL, g->level.pos, MSG_GENERATE_ON_SHARED);
	return 0;
}

/* Returns, by domain, whether it is inside a domain of `in`. Without `in`, all are. */
static bool *find_inside(const struct loader *l, const struct generate *g)
{
	const struct model *m = l->builder.model;
	bool *inside = xmalloc(m->ndomains);
	domain_id end = 0;

	memset(inside, !g->inside.len, m->ndomains);
	for (size_t i = 0; i < g->inside.len; i++)
		inside[g->inside.at[i]] = true;
	for (domain_id d = 0; d < m->ndomains; d++) {
		if (inside[d] && m->domains[d].end > end)
			end = m->domains[d].end;
		inside[d] = d < end;
	}
	return inside;
}

/*
 * Collects the domains for replicas. Domains above a level in `spread` can't be used, because they
 * aren't inside a domain of that level.
 */
static void find_candidates(struct loader *l, struct generate *g, unsigned level)
{
	const struct model *m = l->builder.model;
	CLEANUP(free_pointer) bool *inside = find_inside(l, g);
	unsigned deepest = 0;

	for (unsigned i = 1; i <= m->nlevels; i++)
		if (g->rule.most[i])
			deepest = i;
	for (domain_id d = 1; d < m->ndomains; d++) {
		const struct domain *domain = &m->domains[d];

		if (inside[d] && domain->level >= deepest &&
		    (level ? domain->level == level : domain->end == d + 1))
			vec_push(&g->candidates, place_written(m, d));
	}
	g->rule.candidates = g->candidates.at;
	g->rule.ncandidates = (uint32_t)g->candidates.len;
}

static void report_no_room(struct loader *l, const struct generate *g, uint32_t room,
                           struct src_pos pos)
{
	bool limited = room < g->rule.ncandidates;
	struct diag *d = load_error(
		&l->errors, NO_ROOM, key_position(g, limited ? "spread" : "replicas", pos),
		MSG_GENERATE_NO_ROOM, limited ? "spread like this, " : "",
		g->inside.len ? "inside 'in', " : "", g->rule.replicas, g->rule.ncandidates, room);

	add_hint(l, d, limited ?
	             "use fewer replicas, or allow more per domain in 'spread'" :
	             "use fewer replicas, or more domains");
}

static bool check_scatter(struct loader *l, const struct generate *g)
{
	uint32_t others = g->rule.ncandidates - 1;

	if (!g->scatter.text || g->rule.scatter <= others)
		return true;
	struct diag *d = error_at(l, NO_ROOM, g->scatter.pos, MSG_SCATTER_IMPOSSIBLE, g->rule.scatter,
	                          g->rule.ncandidates, others);
	add_hint(l, d, "reduce 'scatter', or use more domains");
	return false;
}

/* ---- creating shards ---- */

static bool add_shards(struct loader *l, const struct generate *g, struct placement *p,
                       const char *service, struct src_pos pos)
{
	struct strings *strings = l->builder.model->strings;
	domain_id places[MAX_PLACED];
	bool placed = true;

	for (uint32_t i = 0; i < g->nshards && (placed = placement_next(p, places)); i++) {
		sb_clear(&l->name);
		sb_addf(&l->name, "%s-%u", service, i);
		builder_add_shard(&l->builder, str_add(strings, sb_text(&l->name), l->name.len), pos,
		                  places, l->roles.at, g->rule.replicas);
		for (uint32_t r = 0; r < g->rule.replicas; r++)
			record_upper_level(l, places[r], l->roles.at[r], pos);
	}
	return placed;
}

static void report_too_much(struct loader *l, const struct generate *g, struct src_pos pos)
{
	bool sets = g->rule.method == PLACE_COPYSET;
	struct diag *d = error_at(l, TOO_MUCH_PLACING,
	                          key_position(g, sets ? "scatter" : "method", pos), "%s",
	                          sets ? MSG_SCATTER_TOO_EXPENSIVE : MSG_RING_EXCLUDED);

	add_hint(l, d,
	         sets ? "reduce 'scatter': permutations times domains must not exceed 10,000,000" :
	                "write 'method: random'");
}

static void generate_shards(struct loader *l, struct generate *g, const char *service,
                            struct src_pos pos)
{
	struct expanded_size shard = {g->rule.replicas + 1,
	                              strlen(service) + strlen(g->count.text) + 1};
	struct placement *p = placement_new(l->builder.model, &g->rule);
	uint32_t room = placement_room(p);

	if (room < g->rule.replicas) {
		report_no_room(l, g, room, pos);
	} else if (check_scatter(l, g) && count_expansion(l, g->nshards, shard, pos) &&
	           (!placement_begin(p) || !add_shards(l, g, p, service, pos))) {
		report_too_much(l, g, pos);
	}
	placement_free(p);
}

/* ---- the rule, for advice ---- */

static void add_other_keys(struct strbuf *sb, const struct generate *g)
{
	sb_addf(sb, "count: %s", g->count.text);
	if (g->level.text) {
		sb_add(sb, ", level: ");
		sb_add_yaml(sb, g->level.text);
	}
	if (g->method.text)
		sb_addf(sb, ", method: %s", g->method.text);
	if (g->scatter.text)
		sb_addf(sb, ", scatter: %s", g->scatter.text);
	if (g->seed.text)
		sb_addf(sb, ", seed: %s", g->seed.text);
}

static struct generate_rule *keep_rule(struct arena *arena, const struct generate *g)
{
	struct generate_rule rule = {
		.other_keys = TEXT(arena, add_other_keys, g),
		.inside = arena_strdup(arena, sb_text(&g->written_inside)),
		.roles = arena_strdup(arena, sb_text(&g->written_roles)),
		.placement = g->rule,
	};

	rule.placement.candidates = ARENA_COPY(arena, &g->candidates);
	return arena_copy(arena, &rule, sizeof(rule));
}

bool read_generate(struct loader *l, const char *service, struct src_pos pos,
                   struct generate_rule **ret_rule)
{
	struct generate g = {0};
	size_t before = l->errors.count;

	vec_clear(&l->roles);
	record_read(l, &generate_record, &g, g.seen);
	if (!is_at(l, EVENT_STOP)) {
		resolve_size(l, &g, pos);
		resolve_method(l, &g);
		resolve_spread(l, &g);
		unsigned level = candidate_level(l, &g);
		if (l->errors.count == before) {
			find_candidates(l, &g, level);
			generate_shards(l, &g, service, pos);
			*ret_rule = keep_rule(&l->builder.model->arena, &g);
		}
	}
	bool anywhere = !g.inside.len;
	vec_free(&g.inside);
	sb_release(&g.written_inside);
	sb_release(&g.written_roles);
	vec_free(&g.candidates);
	return anywhere;
}
