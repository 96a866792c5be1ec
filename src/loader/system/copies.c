/*
 * copies - services with fewer copies than machines: `replication_factor`
 *
 * `replicas` then lists the machines of a cluster, and each part of the data is on some of them.
 * The system or `spread` decides which placements are possible: struct copies in model/model.h.
 */
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "model/names.h"

/* The machines of a service, while its copies are determined. */
struct listed_machines {
	const struct builder *builder;
	const domain_id *places;
	uint32_t n;
	uint32_t *in_domain; /* [ndomains] machines in each domain in which copies are counted */
	uint32_t most;       /* the highest of these numbers */
	uint32_t ndomains;   /* domains with machines */
};

/* The parameter, and how the file sets it. */
struct factor {
	struct parameter *parameter;
	const char *name, *value; /* as written, for messages */
	struct src_pos pos;
	uint32_t n;
};

/* ---- the number ---- */

static const char *value_as_written(const parameter_list *own, const struct parameter *set)
{
	VEC_EACH(p, own)
		if (p->value.text && !strcmp(name_as_written(p), set->written))
			return p->value.text;
	return set->value.text;
}

static bool read_factor(const struct system_use *u, struct factor *ret)
{
	struct loader *l = u->l;
	struct parameter *p = find_parameter(&u->params, REPLICATION_FACTOR);

	if (!p || !p->is_set || p->is_own)
		return false;
	const char *value = value_as_written(&u->own, p);
	*ret = (struct factor){p, load_shown_text(&l->errors, p->written), shown(l, value),
	                       p->value.pos, 0};
	if (is_whole_number(value)) /* the formula of an alias can count the replicas */
		p->value.text = parameter_text(u, p);
	if (is_whole_number(p->value.text) && strlen(p->value.text) <= 9)
		ret->n = (uint32_t)strtoul(p->value.text, NULL, 10);
	if (ret->n)
		return true;
	struct diag *d = error_at(l, BAD_NUMBER, ret->pos, MSG_BAD_COPIES, ret->value);
	add_hint(l, d, "'%s' requires a whole number, such as %d", ret->name,
	         strcmp(p->written, p->name) != 0 && !is_whole_number(ret->value) ? 2 : 3);
	return false;
}

/* ---- the domains in which copies are counted ---- */

/* Returns whether each domain in which copies are counted has `n` of the shard's replicas. */
static bool has_copies_in_each(const struct builder *b, uint32_t shard, uint8_t level, uint32_t n)
{
	const domain_id *places = b->replicas.at + b->first_replica.at[shard];
	uint32_t len = listed_members_of(b, shard).n, here = n;

	for (uint32_t i = 0; i < len && here == n; i++)
		for (uint32_t k = here = 0; k < len; k++)
			here += domain_at_level(b->model, places[i], level) ==
			        domain_at_level(b->model, places[k], level);
	return level && here == n;
}

/* The lists under `shards` are copies, so the number can only repeat theirs. */
static void check_lists(const struct system_use *u, const struct factor *f)
{
	const struct service *s = u->s;
	struct loader *l = u->l;
	const struct builder *b = &l->builder;
	uint8_t within = read_level(u, SYSTEM_COPIES_IN);

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		uint32_t len = listed_members_of(b, shard).n;
		str_id name = b->shards.at[shard].name;

		if (len == f->n || has_copies_in_each(b, shard, within, f->n))
			continue;
		struct diag *d = error_at(l, CLASHING_KEYS, f->pos, MSG_COPIES_DIFFER, f->name, f->value,
		                          shown(l, str_text(b->model->strings, name)), len);
		add_hint(l, d, "each replica in 'shards' is a copy, so remove '%s'; or list "
		         "the machines of the cluster under 'replicas'", f->name);
		return;
	}
}

/* Returns the domain at a level that has the machine. Others are in the root. */
static domain_id domain_of(const struct listed_machines *x, uint32_t i, uint8_t level)
{
	domain_id d = domain_at_level(x->builder->model, x->places[i], level);

	return level && d != NO_DOMAIN ? d : ROOT;
}

static void count_machines(struct listed_machines *x, uint8_t level)
{
	x->most = x->ndomains = 0;
	memset(x->in_domain, 0, x->builder->model->ndomains * sizeof(*x->in_domain));
	for (uint32_t i = 0; i < x->n; i++) {
		uint32_t here = ++x->in_domain[domain_of(x, i, level)];

		x->ndomains += here == 1;
		x->most = here > x->most ? here : x->most;
	}
}

static uint32_t copies_in(const struct listed_machines *x, const struct copies *c, domain_id d)
{
	return MIN(x->in_domain[d], copies_in_domain(c, d));
}

/*
 * Sets `n` and `within`. With `copies_over`, the number is that of all copies, which are divided
 * evenly. Returns false if that is impossible.
 */
static bool set_number(const struct system_use *u, const struct factor *f,
                       struct listed_machines *x, struct copies *ret)
{
	uint8_t over = read_level(u, SYSTEM_COPIES_OVER);
	struct loader *l = u->l;

	ret->n = f->n;
	ret->within = over ? over : read_level(u, SYSTEM_COPIES_IN);
	count_machines(x, ret->within);
	if (over && f->n % x->ndomains) {
		error_at(l, BAD_NUMBER, f->pos, MSG_COPIES_UNEVEN, f->name, f->value, x->ndomains,
		         level_label(l->builder.model, over));
		return false;
	}
	ret->n = over ? f->n / x->ndomains : f->n;
	if (ret->n <= x->most)
		return true;
	CLEANUP(sb_release) struct strbuf copies = {0};
	if (!is_whole_number(f->value) || strcmp(f->value, f->parameter->value.text) != 0)
		sb_addf(&copies, " means %u copies", f->n);
	struct diag *d = ret->within && !over ?
	                     error_at(l, BAD_NUMBER, f->pos, MSG_COPIES_EXCEED_DOMAIN, f->name,
	                              f->value, sb_text(&copies),
	                              level_label(l->builder.model, ret->within), x->most,
	                              x->most == 1 ? "" : "s") :
	                     error_at(l, BAD_NUMBER, f->pos, MSG_COPIES_EXCEED_MACHINES, f->name,
	                              f->value, sb_text(&copies), x->n, x->n == 1 ? "" : "s");
	add_hint(l, d, "list all machines of the cluster, or reduce '%s'", f->name);
	return false;
}

/* ---- possible placements ---- */

/* Counts the domains of a level that have machines. Returns whether each machine is in one. */
static bool count_domains(const struct listed_machines *x, uint8_t level, uint32_t *ret_domains)
{
	CLEANUP(free_pointer) bool *seen = xcalloc(x->builder->model->ndomains, sizeof(*seen));
	bool all = true;

	*ret_domains = 0;
	for (uint32_t i = 0; i < x->n; i++) {
		domain_id d = domain_at_level(x->builder->model, x->places[i], level);

		all &= d != NO_DOMAIN;
		*ret_domains += d != NO_DOMAIN && !seen[d];
		if (d != NO_DOMAIN)
			seen[d] = true;
	}
	return all;
}

/* Returns whether all copies have room with the limits that are set. */
static bool have_room(const struct listed_machines *x, const struct copies *c)
{
	const struct model *m = x->builder->model;
	CLEANUP(free_pointer) uint32_t *room = xcalloc(m->ndomains, sizeof(*room));
	bool enough = true;

	for (uint32_t i = 0; i < x->n; i++)
		room[x->places[i]]++;
	for (domain_id d = (domain_id)m->ndomains - 1; d > ROOT; d--) {
		for (uint8_t i = 0; i < c->nlimits; i++)
			if (c->limits[i].level == m->domains[d].level && room[d] > c->limits[i].most)
				room[d] = c->limits[i].most;
		room[m->domains[d].parent] += room[d];
	}
	for (uint32_t i = 0; i < x->n; i++) {
		domain_id d = domain_of(x, i, c->within);

		enough &= room[d] >= copies_in(x, c, d);
	}
	return enough;
}

/*
 * Each copy is in another domain of the widest level that has enough. Wider levels have as few
 * copies in each domain as that allows. With "two" in `apart`, only two domains are sure.
 */
static void spread_over_widest(struct listed_machines *x, struct copies *c, struct scalar apart)
{
	bool in_two = apart.text && !strcmp(apart.text, "two") && c->n > 1;
	uint32_t nlevels = x->builder->model->nlevels, domains = 0;
	uint8_t level = c->within;

	do {
		c->limits[0] = (struct copy_limit){++level, in_two ? c->n - 1 : 1};
		c->nlimits = 1;
	} while (level <= nlevels && !(count_domains(x, level, &domains) && have_room(x, c)));
	/* "two" racks can be in the same datacenter */
	while (in_two && level + 1 < x->builder->model->domains[x->places[0]].level &&
	       count_domains(x, (uint8_t)(level + 1), &domains))
		c->limits[0].level = ++level;
	c->nlimits = level <= nlevels && domains < x->n;
	while (!in_two && --level > c->within && c->nlimits < MAX_COPY_LIMITS) {
		struct copy_limit *limit = &c->limits[c->nlimits];

		if (!count_domains(x, level, &domains))
			continue;
		*limit = (struct copy_limit){level, 1};
		for (c->nlimits++; limit->most < c->n && !have_room(x, c);)
			limit->most++;
		if (limit->most == c->n)
			c->nlimits--;
	}
}

/* Returns the most copies in a domain of a level with `domains` domains. */
static uint32_t most_in_domain(const struct spread_requirement *g, uint32_t copies,
                               uint32_t domains)
{
	switch (g->kind) {
	case SPREAD_EVEN:
		return (copies + domains - 1) / domains;
	case SPREAD_AT_LEAST:
		return g->count <= copies ? copies - g->count + 1 : 1;
	default:
		return g->count;
	}
}

/* Adds a limit in the order of the levels, the deepest first. */
static void add_limit(struct copies *c, struct copy_limit limit)
{
	uint8_t at = 0;

	while (at < c->nlimits && c->limits[at].level > limit.level)
		at++;
	if (at < c->nlimits && c->limits[at].level == limit.level) {
		c->limits[at].most = c->limits[at].most < limit.most ? c->limits[at].most : limit.most;
		return;
	}
	if (c->nlimits == MAX_COPY_LIMITS)
		return; /* more placements are possible, which is on the safe side */
	memmove(&c->limits[at + 1], &c->limits[at], (c->nlimits - at) * sizeof(limit));
	c->limits[at] = limit;
	c->nlimits++;
}

static void limit_at_level_named(const struct listed_machines *x, struct copies *c,
                                 const char *name, uint32_t most)
{
	uint8_t level = (uint8_t)level_meant(x->builder->model, name, strlen(name));
	uint32_t domains;

	if (level && level != LEVEL_SHARED && count_domains(x, level, &domains))
		add_limit(c, (struct copy_limit){level, most});
}

/* The digits are the further copies in other datacenters, in other racks, and in the same rack. */
static void spread_by_code(const struct listed_machines *x, struct copies *c, const char *code)
{
	const uint32_t other_racks = (uint32_t)(code[1] - '0'), in_rack = 1 + (uint32_t)(code[2] - '0');

	limit_at_level_named(x, c, "rack", in_rack);
	limit_at_level_named(x, c, "dc", in_rack + other_racks);
	c->fill_limits = true;
}

/* Places the copies as the system does if `spread` says nothing. */
static void spread_as_system_does(const struct system_use *u, struct listed_machines *x,
                                  struct copies *c)
{
	struct scalar apart = evaluate_setting(u, u->layer.fields[SYSTEM_COPIES_APART]);

	if (is_replication_code(apart.text))
		spread_by_code(x, c, apart.text);
	else
		spread_over_widest(x, c, apart);
}

/* Returns whether `spread` names a level of the topology. */
static bool spread_as_required(struct listed_machines *x, const struct service *s, struct copies *c)
{
	bool some = false;
	uint32_t domains;

	ARRAY_EACH(g, s->spread, s->nspread) {
		if (g->level == LEVEL_SHARED)
			continue;
		some = true;
		if (count_domains(x, g->level, &domains))
			add_limit(c, (struct copy_limit){g->level, most_in_domain(g, c->all, domains)});
	}
	return some;
}

static void count_copies_in_all(const struct listed_machines *x, struct copies *c)
{
	CLEANUP(free_pointer) bool *seen = xcalloc(x->builder->model->ndomains, sizeof(*seen));

	for (uint32_t i = 0; i < x->n; i++) {
		domain_id d = domain_of(x, i, c->within);

		c->all += seen[d] ? 0 : copies_in(x, c, d);
		seen[d] = true;
	}
}

/* ---- machines that may be listed as copies ---- */

static uint32_t evaluate_count(const struct system_use *u, struct scalar s)
{
	const char *text = s.text ? parameter_text(u, &(struct parameter){.value = s}) : "0";

	return is_whole_number(text) && strlen(text) <= 9 ? (uint32_t)strtoul(text, NULL, 10) : 0;
}

/* Returns how many copies the system usually has, or 0 if its `assumes` doesn't say that. */
static uint32_t usual_number(const struct system_use *u)
{
	for (uint32_t i = 0; i < u->system->nassumes; i++)
		if (u->system->assumes[i].copies.text)
			return evaluate_count(u, u->system->assumes[i].copies);
	return 0;
}

static bool all_vote(const struct listed_machines *x, const struct service *s)
{
	const struct builder *b = x->builder;
	const uint8_t *roles = listed_members_of(b, s->first_shard).roles;
	uint32_t i = 0;

	while (i < x->n && roles[i] == ROLE_VOTER)
		i++;
	return i == x->n;
}

static bool forms_sets(const struct system_use *u)
{
	struct scalar apart = evaluate_setting(u, u->layer.fields[SYSTEM_COPIES_APART]);

	return apart.text && !strcmp(apart.text, "sets");
}

/* Counts the nodes of drives. Returns false if they are unknown: then, each drive counts as one. */
static bool count_nodes(struct listed_machines *x, uint8_t *ret_level, uint32_t *ret_nodes)
{
	*ret_level = levels_of_machines(x->builder->model).machine;
	count_machines(x, *ret_level);
	bool known = x->most > 1 && !x->in_domain[ROOT] && x->most * x->ndomains == x->n;
	*ret_nodes = known ? x->ndomains : x->n;
	return known;
}

/* Returns the widest level over which sets of `n` drives are always spread, or 0. */
static uint8_t level_ensured_by_sets(struct listed_machines *x, uint32_t n)
{
	uint8_t level;
	uint32_t nodes;

	if (!count_nodes(x, &level, &nodes) || x->n % n)
		return 0;
	if (n % nodes == 0)
		return 1;
	return nodes % n == 0 ? level : 0;
}

/*
 * Divides drives into the largest sets of up to `most` that have as many on each node, or one on
 * some of the nodes: possibleSetCountsWithSymmetry() in MinIO's cmd/endpoint-ellipses.go.
 */
static struct copies evenly_divided(const struct system_use *u, uint32_t most,
                                    struct listed_machines *x)
{
	uint8_t level;
	uint32_t nodes, n = most;

	bool known = count_nodes(x, &level, &nodes);
	while (n > 1 && (x->n % n || (nodes % n && n % nodes)))
		n--;
	struct copies c = {.n = n};
	if (n == 1) {
		struct diag *d = error_at(u->l, BAD_NUMBER, u->s->pos, MSG_UNEQUAL_SETS, x->n, most);
		add_hint(u->l, d, "list the replicas of each set under 'shards'");
	} else if (n % nodes == 0) {
		c.n = n / nodes;
		c.within = level;
	} else if (known) {
		add_limit(&c, (struct copy_limit){level, 1});
	}
	count_machines(x, c.within);
	return c;
}

/* Adds the lowest limit for a level that leaves room for all copies. */
static void spread_evenly_over(const struct listed_machines *x, uint8_t level, struct copies *c)
{
	uint32_t domains;

	if (level <= c->within || !count_domains(x, level, &domains) || domains == x->n)
		return;
	for (uint32_t most = 1; most < c->n; most++) {
		struct copies tried = *c;

		add_limit(&tried, (struct copy_limit){level, most});
		if (have_room(x, &tried)) {
			*c = tried;
			return;
		}
	}
}

/*
 * Sets c->confirmed: the limits from the level `widest` down (0 for none), and those of the levels
 * that the product knows. A setting that contradicts a limit wins.
 */
static void confirm_limits(const struct system_use *u, const struct listed_machines *x,
                           uint8_t widest, struct copies *c)
{
	const uint8_t contradicted = u->awareness->contradiction.contradicted_level;
	struct copies sure = {.n = c->n, .within = c->within, .fewer = c->fewer};

	ARRAY_EACH(limit, c->limits, c->nlimits)
		if (widest && limit->level >= widest && limit->level > contradicted)
			add_limit(&sure, *limit);
	for (uint8_t level = (uint8_t)x->builder->model->nlevels; level > contradicted; level--)
		if (product_knows_level(u, level))
			spread_evenly_over(x, level, &sure);
	c->nconfirmed = sure.nlimits;
	memcpy(c->confirmed, sure.limits, sizeof(sure.limits));
}

/* Returns the widest level whose limit follows from `copies_apart` alone, or 0. */
static uint8_t level_ensured_by_system(const struct system_use *u, const struct listed_machines *x,
                                       uint32_t copies)
{
	const char *apart = evaluate_setting(u, u->layer.fields[SYSTEM_COPIES_APART]).text;

	if (!forms_sets(u))
		return apart && (is_replication_code(apart) || !strcmp(apart, "all"));
	CLEANUP(free_pointer) uint32_t *counts = xcalloc(x->builder->model->ndomains, sizeof(*counts));
	struct listed_machines drives = *x;

	drives.in_domain = counts;
	return level_ensured_by_sets(&drives, copies);
}

/* Replaces the limits by the lowest ones for the same levels that leave room for all copies. */
static void loosen_limits(const struct listed_machines *x, struct copies *c)
{
	const struct copies strict = *c;

	c->nlimits = 0;
	for (uint8_t i = strict.nlimits; i-- > 0;)
		spread_evenly_over(x, strict.limits[i].level, c);
}

/* Sets the limits, and which of them are confirmed. */
static void spread_copies(const struct system_use *u, struct listed_machines *x, struct copies *c)
{
	const bool has_rule = spread_as_required(x, u->s, c);

	if (!has_rule)
		spread_as_system_does(u, x, c);
	else if (u->tries_other_copies && !have_room(x, c))
		loosen_limits(x, c);
	confirm_limits(u, x, has_rule ? 1 : level_ensured_by_system(u, x, c->all), c);
}

/*
 * Returns the copies if the system had the usual number on the listed machines. `all` is 0 if that
 * can't be simulated.
 */
static struct copies usual_copies(const struct system_use *u, uint32_t usual,
                                  struct listed_machines *x)
{
	struct copies c = {.n = usual, .within = read_level(u, SYSTEM_COPIES_IN)};
	bool in_sets = forms_sets(u);

	count_machines(x, c.within);
	if (x->most <= usual)
		return (struct copies){0};
	if (usual > MAX_COPIES)
		return (struct copies){.n = usual, .all = usual};
	if (!all_vote(x, u->s))
		return c; /* the roles of fewer copies aren't known */
	if (in_sets)
		c = evenly_divided(u, usual, x);
	count_copies_in_all(x, &c);
	if (in_sets) {
		spread_as_required(x, u->s, &c);
		confirm_limits(u, x, 1, &c);
	} else {
		spread_copies(u, x, &c);
	}
	return c;
}

/* ---- all together ---- */

static bool check_roles(struct loader *l, const struct service *s, const struct factor *f)
{
	const struct builder *b = &l->builder;
	const struct listed_members listed = listed_members_of(b, s->first_shard);

	for (uint32_t i = 0, n = count_listed_machines(b, s); i < n; i++) {
		domain_id at = listed.places[i];

		if (listed.roles[i] == ROLE_VOTER)
			continue;
		const char *place = shown(l, place_name(b->model, at));
		struct diag *d = s->default_roles.n ?
		                     error_at(l, CLASHING_KEYS, f->pos, MSG_SETS_UNKNOWN, f->name,
		                              f->value) :
		                     error_at(l, CLASHING_KEYS, f->pos, MSG_COPIES_WITH_ROLE, f->name,
		                              f->value, place, role_info[listed.roles[i]].name);
		add_hint(l, d, s->default_roles.n
			? "list each shard's machines, as in 'shards: {s1: [%s, %s]}'"
			: "with fewer copies than machines, all of them are voters; "
			  "otherwise, list the replicas of each shard under 'shards'",
			shown(l, place_name(b->model, b->replicas.at[b->first_replica.at[s->first_shard]])),
			place);
		return false;
	}
	return true;
}

/* Sets the copies of a service whose file sets their number. */
static void set_written_copies(const struct system_use *u, const struct factor *f,
                               struct listed_machines *x)
{
	struct copies copies = {.fewer = u->fewer};

	if (!set_number(u, f, x, &copies))
		return;
	count_copies_in_all(x, &copies);
	if (copies.all >= x->n || !check_roles(u->l, u->s, f))
		return;
	if (copies.all > MAX_COPIES)
		error_at(u->l, BAD_NUMBER, f->pos, MSG_TOO_MANY_COPIES, f->name, f->value, MAX_COPIES);
	else
		spread_copies(u, x, &copies);
	u->s->sem.copies = copies;
}

/* Returns the number of copies that follows from other parameters, such as k and m, or 0. */
static uint32_t derived_number(const struct system_use *u)
{
	const struct parameter *p = find_parameter(&u->params, REPLICATION_FACTOR);

	if (!p || p->is_set || p->is_own || !formula_is_in_text(p->value.text))
		return 0;
	return evaluate_count(u, p->value);
}

/*
 * Sets the copies of a service whose file doesn't set their number. A number that follows from
 * other parameters applies. The usual number of the system is only stored in `usual_copies`.
 */
static void set_implied_copies(const struct system_use *u, struct listed_machines *x)
{
	uint32_t derived = derived_number(u);
	bool follows = derived && derived < x->n;
	uint32_t n = follows ? derived : usual_number(u);

	if (!n || x->n <= n)
		return;
	x->in_domain = xcalloc(x->builder->model->ndomains, sizeof(*x->in_domain));
	struct copies copies = usual_copies(u, n, x);
	if (!follows)
		u->s->usual_copies = copies;
	else if (copies.all)
		u->s->sem.copies = copies;
}

/* Replaces the formula of a parameter by its value for the first shard, if the system has it. */
static void fix_for_first_shard(const struct system_use *u, const char *name)
{
	struct parameter *p = find_parameter(&u->params, name);

	if (p)
		p->value.text = parameter_text(u, p);
}

static void choose_copies(const struct system_use *u, bool is_list)
{
	struct service *s = u->s;
	const struct builder *b = &u->l->builder;
	struct factor f = {0};
	bool is_set = read_factor(u, &f);

	s->sem.copies = s->usual_copies = (struct copies){0};
	if (!s->nshards)
		return;
	if (is_set && u->l->lacks_replicas)
		return;
	if (!is_list) {
		fix_for_first_shard(u, "set_size"); /* all pools of MinIO have the parity of the first */
		if (is_set)
			check_lists(u, &f);
		return;
	}
	struct listed_machines x = {.builder = b,
	                            .places = b->replicas.at + b->first_replica.at[s->first_shard],
	                            .n = count_listed_machines(b, s)};
	if (is_set && !f.parameter->used) {
		f.parameter->used = f.n == x.n; /* otherwise, it is reported as unused */
		return;
	}
	fix_for_first_shard(u, "drives_in_set"); /* it is about all servers, and not those of a set */
	if (is_set) {
		x.in_domain = xcalloc(b->model->ndomains, sizeof(*x.in_domain));
		set_written_copies(u, &f, &x);
	} else {
		set_implied_copies(u, &x);
	}
	free(x.in_domain);
}

/* Returns whether the engine can place these copies, together with the service's backups. */
static bool can_simulate_copies(const struct system_use *u, const struct copies *copies)
{
	const struct builder *b = &u->l->builder;

	if (!copies->all)
		return true;
	const uint32_t listed = listed_members_of(b, u->s->first_shard).n;
	const size_t backups = listed - count_listed_machines(b, u->s) + u->l->backups.len;

	return copies->all + backups <= MAX_COPIES;
}

bool set_copies(const struct system_use *u, bool is_list)
{
	struct service *s = u->s;

	choose_copies(u, is_list);
	if (can_simulate_copies(u, &s->sem.copies) && can_simulate_copies(u, &s->usual_copies))
		return true;
	s->sem.copies = s->usual_copies = (struct copies){0};
	return false;
}
