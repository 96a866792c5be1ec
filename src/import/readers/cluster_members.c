/*
 * cluster_members - joins a cluster's members if one export has their names, and another one their
 * states
 */
#include "import/readers/cluster_members_p.h"

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"
#include "import/text/natural_order_p.h"

#define MAX_ROWS 4096u /* joining takes quadratic time */

/* ---- reading ---- */

struct cluster_export cluster_begin(struct reader *r, struct cluster_rows *c, bool lists_all)
{
	bool partial = !lists_all && !r->topology;
	uint32_t shard = partial && c->partial ? c->partial - 1 :
	                                         inv_single_shard(r, (struct slice){0}, r->text);

	c->service = r->inv->shards.at[shard].service;
	c->listed |= lists_all && !r->topology;
	if (!lists_all)
		inv_mark_inexact(r, shard);
	if (partial)
		c->partial = shard + 1;
	return (struct cluster_export){r, c, shard, lists_all};
}

/* Adds the member to a shard. The leader has the lowest rank. */
static void add_replica(struct reader *r, uint32_t shard, struct cluster_member *m)
{
	size_t replicas = r->inv->replicas.len;

	inv_add_replica(r, shard, m->machine, m->role, m->facts & MEMBER_LEADS ? 0 : 1);
	inv_identify_member(r, m->key, slice_before(m->addresses, ","));
	if (!m->key.len && !slice_find(m->addresses, ":"))
		inv_mark_without_id(r);
	m->replica = r->inv->replicas.len > replicas ? replicas + 1 : 0;
}

void cluster_add(const struct cluster_export *e, const struct cluster_member *m)
{
	struct slice rest = m->addresses, url;
	while (rest.len && slice_cut(&rest, ',', &url))
		inv_add_id(e->r, m->machine, without_scheme(slice_trim(url)));
	if (e->cluster->rows++ >= MAX_ROWS) {
		if (e->cluster->rows == MAX_ROWS + 1)
			report_error(e->r, m->where, MSG_CLUSTER_TOO_MANY_ROWS, MAX_ROWS);
		return;
	}
	struct cluster_member *own = arena_copy(&e->r->inv->arena, m, sizeof(*m));
	own->facts |= (e->lists_all ? MEMBER_LISTED : 0u) | (e->r->topology ? 0 : MEMBER_COUNTS);
	own->own_facts = own->facts;
	own->next = e->cluster->last;
	own->source = e->r->source;
	e->cluster->last = own;
	if (e->lists_all)
		add_replica(e->r, e->shard, own);
}

/* ---- joining ---- */

struct cluster_member *cluster_next(const struct cluster_rows *c, const struct cluster_member *m)
{
	struct cluster_member *next = m ? m->next : c->last;

	while (next && next->same)
		next = next->next;
	return next;
}

static bool share_address(const struct cluster_member *a, const struct cluster_member *b)
{
	struct slice rest = a->addresses, one, other;

	while (rest.len && slice_cut(&rest, ',', &one))
		for (struct slice others = b->addresses; one.len && others.len &&
		     slice_cut(&others, ',', &other);)
			if (slice_equal(without_scheme(slice_trim(one)), without_scheme(slice_trim(other))))
				return true;
	return false;
}

/*
 * Exports that were made on several machines can have one address for all, such as 127.0.0.1. So
 * addresses only tell the rows of one list apart.
 */
static bool share_identity(const struct cluster_member *a, const struct cluster_member *b)
{
	const bool are_in_one_list = a->source == b->source &&
	                             (a->own_facts & b->own_facts & MEMBER_LISTED);

	if (a->id && b->id)
		return a->id == b->id;
	if (are_in_one_list && a->key.len && b->key.len)
		return slice_equal(a->key, b->key);
	return a->machine == b->machine &&
	       (!are_in_one_list || slice_equal(a->addresses, b->addresses));
}

/* A list can have other addresses than the other exports, but the host is the same. */
static bool share_listed_host(const struct cluster_member *a, const struct cluster_member *b)
{
	return (b->facts & MEMBER_LISTED) && a->host.len && slice_equal(a->host, b->host);
}

typedef bool member_test(const struct cluster_member *a, const struct cluster_member *b);

/* Rows of a list are better than others, and rows with an ID better than those without. */
static unsigned precision_of(const struct cluster_member *m)
{
	return m->facts & MEMBER_LISTED ? 2 : m->id != 0;
}

/* Returns the member that is the same one. Returns NULL if there is none, or if it is ambiguous. */
static struct cluster_member *find_same(const struct cluster_rows *c,
                                        const struct cluster_member *m, member_test *test,
                                        bool unique)
{
	struct cluster_member *found = NULL;

	for (struct cluster_member *k = c->last; k; k = k->next) {
		if (k == m || k->same || precision_of(k) < precision_of(m) || !test(m, k))
			continue;
		if (found)
			return NULL;
		found = k;
		if (!unique)
			break;
	}
	return found;
}

static void join_member(const struct cluster_rows *c, struct cluster_member *m)
{
	struct cluster_member *same = find_same(c, m, share_identity, false);

	if (!same && !(m->facts & MEMBER_LISTED))
		same = find_same(c, m, share_address, true);
	if (!same && !(m->facts & MEMBER_LISTED))
		same = find_same(c, m, share_listed_host, true);
	if (!same)
		return;
	same->facts |= m->facts;
	same->id = same->id ? same->id : m->id;
	m->same = same;
}

/* Ignores machines that are members under another address, or no members at all. */
static void forget_other_machines(struct inventory *inv, const struct cluster_rows *c)
{
	for (const struct cluster_member *k = c->last; k; k = k->next) {
		struct found_machine *m = &inv->machines.at[k->machine];
		bool kept = m->flags & (FOUND_HAS_REPLICAS | FOUND_IN_LIST);
		for (const struct cluster_member *o = cluster_next(c, NULL); o && !kept;
		     o = cluster_next(c, o))
			kept = o->machine == k->machine && !is_stranger(c, o);
		if (kept)
			continue;
		m->flags = FOUND_MERGED | FOUND_FORGOTTEN;
		m->host = NULL;
	}
}

/* ---- shards ---- */

/* Members that were asked at the same address, such as 127.0.0.1, are one machine. */
static bool has_earlier_replica(const struct cluster_rows *c, const struct cluster_member *m)
{
	for (const struct cluster_member *k = c->last; k != m; k = k->next)
		if (k->replica && k->machine == m->machine)
			return true;
	return false;
}

static size_t count_rows_of(const struct cluster_rows *c, uint16_t source)
{
	size_t n = 0;

	for (const struct cluster_member *m = c->last; m; m = m->next)
		n += m->source == source;
	return n;
}

/*
 * Reports outputs of one command from different times: they say something else about a member, or
 * one of them lacks members. Returns whether there are any.
 */
static bool report_repeated_rows(struct inventory *inv, const struct cluster_rows *c)
{
	for (const struct cluster_member *a = c->last; a; a = a->next)
		for (const struct cluster_member *b = a->next; b; b = b->next) {
			const char *difference = a->facts != b->facts ? "has another state in each" :
			                         "is among other members in each";

			if (!(a->source == b->source ? !c->views : are_repeated(inv, a->source, b->source)) ||
			    !share_identity(a, b) ||
			    (a->facts == b->facts &&
			     count_rows_of(c, a->source) == count_rows_of(c, b->source)))
				continue;
			report_repeated(inv, inv->work->sources.at[b->source].pos,
			                inv->work->sources.at[a->source].pos, inv->machines.at[a->machine].name,
			                difference);
			return true;
		}
	return false;
}

static void report_own_rows(struct reader *r, const struct cluster_rows *c)
{
	for (const struct cluster_member *row = c->last; row; row = row->next) {
		struct member_report report = row->own;

		report.machine = member_of_row(row)->machine;
		if (row->own_facts & MEMBER_COUNTS)
			inv_report_member(r, report);
	}
}

void cluster_join(struct reader *r, struct cluster_rows *c)
{
	struct reader own = *r;

	if (report_repeated_rows(r->inv, c))
		return;
	for (unsigned precision = 3; precision--;)
		for (struct cluster_member *m = c->last; m; m = m->next)
			if (precision_of(m) == precision)
				join_member(c, m);
	forget_other_machines(r->inv, c);
	own.topology = false; /* the first export can be one, but not those with members that count */
	for (struct cluster_member *m = cluster_next(c, NULL); m && !c->listed && c->partial;
	     m = cluster_next(c, m))
		if ((m->facts & MEMBER_COUNTS) && !has_earlier_replica(c, m))
			add_replica(&own, c->partial - 1, m);
	report_own_rows(&own, c);
	/* another export than the list can show which member leads */
	for (const struct cluster_member *k = c->last; k; k = k->next)
		if (k->replica && (member_of_row(k)->facts & MEMBER_LEADS))
			r->inv->replicas.at[k->replica - 1].rank = 0;
}

/* ---- outages ---- */

/* Returns the last member by name that is in the list, up, and has none of the facts; or NULL. */
static const struct cluster_member *last_unknown(const struct inventory *inv,
                                                 const struct cluster_rows *c, unsigned facts)
{
	const struct found_machine *machines = inv->machines.at;
	const struct cluster_member *last = NULL;

	for (struct cluster_member *m = cluster_next(c, NULL); m; m = cluster_next(c, m))
		if (!is_stranger(c, m) && !(m->facts & facts) &&
		    !starts_down(&machines[m->machine]) &&
		    (!last || natural_order(machines[m->machine].name, machines[last->machine].name) > 0))
			last = m;
	return last;
}

void cluster_unknown_states(struct reader *r, const struct cluster_rows *c, size_t n,
                            unsigned known)
{
	static const struct unknown_form some_down = {
		.id = "addresses",
		.interpretation = INTERPRET_STATE,
		.starts_down = true,
		.code = NOTE_INCOMPLETE,
		.text =
			"[member is|members are] down, but the outputs have no common addresses to tell which",
		.message = MSG_CLUSTER_DOWN_MEMBERS_GUESSED,
	};
	const struct cluster_member *m;

	while (n-- && (m = last_unknown(r->inv, c, known)) != NULL)
		inv_unknown_add_seen_machine(r, &some_down, m->machine);
}

void cluster_mark_unavailable(struct reader *r, const struct cluster_rows *c)
{
	for (uint32_t i = 0; i < r->inv->shards.len; i++) {
		const struct found_shard *shard = &r->inv->shards.at[i];
		if (shard->service == c->service && shard->inexact != c->listed)
			inv_mark_unavailable(r, i, MAJORITY);
	}
}

void cluster_mark_lagging(struct inventory *inv, const struct cluster_rows *c,
                          const struct cluster_member *m)
{
	for (const struct cluster_member *k = c->last; k; k = k->next)
		if (k->replica && member_of_row(k) == m)
			inv->replicas.at[k->replica - 1].lagging = true;
}
