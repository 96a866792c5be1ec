/* marks - computes which domains are down because of the marks: see state_p.h */
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/sort.h"
#include "engine/state/state_p.h"

/* ---- the domains that a place consists of, without nested ones ---- */

void find_outermost_domains(struct engine *e)
{
	const struct model *m = e->model;
	uint32_t total = 0, kept = 0;

	if (e->tops)
		return;
	for (uint32_t i = 0; i < m->nshared; i++)
		total += m->shared[i].nmembers;
	e->tops = xcalloc(total + 1ul, sizeof(*e->tops));
	e->first_outermost = xcalloc(m->nshared + 1ul, sizeof(*e->first_outermost));
	for (uint32_t i = 0; i < m->nshared; i++) {
		const struct shared *sh = &m->shared[i];
		domain_id *from = e->tops + kept;
		uint32_t n = 0;

		for (uint32_t k = 0; k < sh->nmembers; k++)
			from[k] = sh->members[k];
		sort_stable(from, sh->nmembers, sizeof(*from), bisect_compare);
		for (uint32_t k = 0; k < sh->nmembers; k++)
			if (!n || !domain_contains(m, from[n - 1], from[k]))
				from[n++] = from[k];
		kept += n;
		e->first_outermost[i + 1] = kept;
	}
}

static struct outermost_domains outermost_domains_of(const struct engine *e, place_id p)
{
	uint32_t shared = p - e->model->ndomains;

	if (p < e->model->ndomains)
		return (struct outermost_domains){p, NULL, 1};
	return (struct outermost_domains){ROOT, e->tops + e->first_outermost[shared],
	                                  e->first_outermost[shared + 1] - e->first_outermost[shared]};
}

bool outermost_list_contains(const struct outermost_domains *t, const struct model *m, domain_id d)
{
	return t->n &&
	       domain_contains(m, t->list[bisect_last_upto(t->list, t->n, sizeof(*t->list), d)], d);
}

/* ---- marks ---- */

const uint8_t mark_gone_bits[] = {
	[MARK_NONE] = 0,
	[MARK_DRAINED] = GONE_DOWN,
	[MARK_KILLED] = GONE_DOWN | GONE_LOST,
};

enum mark state_mark(const struct state *s, place_id p)
{
	return s->mark[p];
}

uint8_t state_gone(const struct state *s, domain_id d)
{
	return s->gone[d];
}

uint8_t state_gone_by_marks(const struct state *s, domain_id d)
{
	return s->gone_by_marks[d];
}

uint32_t state_count_marks(const struct state *s, enum mark mark)
{
	uint32_t n = 0;

	for (place_id p = 0; p < s->model->ndomains + s->model->nshared; p++)
		n += s->mark[p] == mark;
	return n;
}

const struct slow_mark *state_slow_marks(const struct state *s, size_t *ret_n)
{
	*ret_n = s->slow.len;
	return s->slow.at;
}

const struct slow_mark *state_slow_mark(const struct state *s, place_id p)
{
	for (size_t i = 0; i < s->slow.len; i++)
		if (s->slow.at[i].place == p)
			return &s->slow.at[i];
	return NULL;
}

/* ---- redundant pairs ---- */

bool marks_is_last(const struct state *s, place_id p)
{
	return place_partner(s->model, p) && s->mark[p + s->model->nshared];
}

enum mark marks_of_pair(const struct state *s, place_id p)
{
	const place_id partner = place_partner(s->model, p);

	if (!partner || s->mark[p] == MARK_NONE || s->mark[partner] == MARK_NONE)
		return MARK_NONE;
	return s->mark[marks_is_last(s, p) ? p : partner];
}

/* Returns the domains that fail if both `p` and its partner do. */
static struct outermost_domains redundant_domains_of(const struct model *m, place_id p)
{
	if (!place_partner(m, p) || place_is_network(m, p))
		return (struct outermost_domains){0};
	const struct shared *sh = &m->shared[p - m->ndomains];

	return (struct outermost_domains){ROOT, sh->redundant, sh->nredundant};
}

bool state_is_out_of_service(const struct state *s, place_id p)
{
	VEC_EACH(cut, &s->cuts)
		if (cut->place == p && cut->other == NO_PLACE)
			return true;
	return s->mark[p] != MARK_NONE;
}

bool state_place_covers(const struct state *s, place_id p, domain_id d)
{
	const place_id partner = place_partner(s->model, p);

	if (partner && state_is_out_of_service(s, partner))
		return place_supplies(s->model, p, d);
	return place_covers(s->model, p, d);
}

/* ---- domains whose children are all gone ---- */

void marks_start(struct state *s)
{
	const struct model *m = s->model;

	memset(s->mark, 0, marks_size(m));
	memset(s->gone_by_marks, 0, m->ndomains);
	memset(s->gone, 0, m->ndomains);
	memset(s->counts, 0, m->ndomains * sizeof(*s->counts));
	for (domain_id d = 1; d < m->ndomains; d++)
		s->counts[m->domains[d].parent].children_live++;
	for (domain_id d = 0; d < m->ndomains; d++)
		s->counts[d].children_present = s->counts[d].children_live;
}

void marks_copy(struct state *to, const struct state *from)
{
	const struct model *m = from->model;

	memcpy(to->mark, from->mark, marks_size(m));
	memcpy(to->gone_by_marks, from->gone_by_marks, m->ndomains);
	memcpy(to->gone, from->gone, m->ndomains);
	memcpy(to->counts, from->counts, m->ndomains * sizeof(*to->counts));
}

/* Returns the GONE_* bits of a domain if `down` and `lost` more of its children are. */
static uint8_t gone_with_children(const struct state *s, domain_id d, uint32_t down, uint32_t lost)
{
	if (!domain_goes_down_with_children(s->model, d) || down < s->counts[d].children_live)
		return 0;
	return lost < s->counts[d].children_present ? GONE_DOWN : GONE_DOWN | GONE_LOST;
}

/* Updates `gone` of a domain and the counts of its parent. Returns whether it changed. */
static bool update_gone(struct state *s, domain_id d)
{
	uint8_t was = s->gone[d], gone = s->gone_by_marks[d] | gone_with_children(s, d, 0, 0);

	if (gone == was)
		return false;
	s->gone[d] = gone;
	vec_push(&s->changed, d);
	if (d == ROOT)
		return true;
	struct mark_counts *counts = &s->counts[s->model->domains[d].parent];
	counts->children_live += (uint32_t) !(gone & GONE_DOWN) - (uint32_t) !(was & GONE_DOWN);
	counts->children_present += (uint32_t) !(gone & GONE_LOST) - (uint32_t) !(was & GONE_LOST);
	return true;
}

/* ---- inherited marks ---- */

/* Updates `gone_by_marks` in the subtree of d. Returns whether anything changed. */
static bool update_marked_subtree(struct state *s, domain_id d)
{
	const struct domain *domains = s->model->domains;
	bool changed = false;

	for (domain_id x = d; x < domains[d].end; x++) {
		uint8_t above = x == ROOT ? 0 : s->gone_by_marks[domains[x].parent];
		uint8_t drained = s->counts[x].drained_shared ? mark_gone_bits[MARK_DRAINED] : 0;
		uint8_t killed = s->counts[x].killed_shared ? mark_gone_bits[MARK_KILLED] : 0;
		uint8_t held = above | mark_gone_bits[s->mark[x]] | drained | killed;

		changed |= held != s->gone_by_marks[x];
		s->gone_by_marks[x] = held;
	}
	return changed;
}

/* Updates `gone_by_marks` and `gone` in the subtree of d, and `gone` of its ancestors. */
static void update_subtree(struct state *s, domain_id d)
{
	const struct domain *domains = s->model->domains;

	if (!update_marked_subtree(s, d))
		return;
	for (domain_id x = domains[d].end; x-- > d;)
		if (!update_gone(s, x) && x == d)
			return;
	while (d != ROOT && update_gone(s, domains[d].parent))
		d = domains[d].parent;
}

void marks_update_gone(struct state *s, place_id p)
{
	struct outermost_domains tops = outermost_domains_of(s->engine, p);

	for (uint32_t i = 0; !place_is_network(s->model, p) && i < tops.n; i++)
		update_subtree(s, outermost_domain_at(&tops, i));
	tops = redundant_domains_of(s->model, p);
	ARRAY_EACH(top, tops.list, tops.n)
		update_subtree(s, *top);
}

static void count_marks_of(struct state *s, const domain_id *domains, uint32_t n, enum mark mark,
                           uint32_t by)
{
	ARRAY_EACH(d, domains, n) {
		s->counts[*d].killed_shared += mark == MARK_KILLED ? by : 0;
		s->counts[*d].drained_shared += mark == MARK_DRAINED ? by : 0;
	}
}

/* Counts the current mark of a shared domain for its members. `by` is 1 or -1. */
static void count_shared_marks(struct state *s, place_id p, uint32_t by)
{
	if (p < s->model->ndomains || place_is_network(s->model, p))
		return;
	const struct shared *sh = &s->model->shared[p - s->model->ndomains];

	count_marks_of(s, sh->members, sh->nmembers, s->mark[p], by);
	count_marks_of(s, sh->redundant, sh->nredundant, marks_of_pair(s, p), by);
}

void marks_set(struct state *s, place_id p, enum mark mark, bool is_last)
{
	const place_id partner = place_partner(s->model, p);

	count_shared_marks(s, p, (uint32_t)-1);
	s->mark[p] = (uint8_t)mark;
	if (partner) {
		s->mark[p + s->model->nshared] = is_last;
		s->mark[partner + s->model->nshared] = !is_last;
	}
	count_shared_marks(s, p, 1);
}

/* ---- events ---- */

static void add_event_to(struct state *s, struct outermost_domains tops, uint8_t event)
{
	if (!s->events)
		s->events = xcalloc(s->model->ndomains, sizeof(*s->events));
	for (uint32_t i = 0; i < tops.n; i++) {
		domain_id top = outermost_domain_at(&tops, i);

		for (domain_id d = top; d < s->model->domains[top].end; d++) {
			if (!s->events[d])
				vec_push(&s->eventful, d);
			s->events[d] |= event;
		}
	}
}

void marks_add_event(struct state *s, place_id p, uint8_t event)
{
	if (place_is_network(s->model, p)) /* nothing runs on a network */
		return;
	add_event_to(s, outermost_domains_of(s->engine, p), event);
	if (marks_of_pair(s, p) != MARK_NONE)
		add_event_to(s, redundant_domains_of(s->model, p), event);
}

void marks_forget_events(struct state *s)
{
	for (size_t i = 0; i < s->eventful.len; i++)
		s->events[s->eventful.at[i]] = 0;
	vec_clear(&s->eventful);
}

/* ---- hypothetical marks ---- */

/* An ancestor of the place: how many more children would be down and lost, and its GONE_* bits. */
struct ancestor {
	domain_id d;
	uint32_t down, lost;
	uint8_t gone;
};
struct ancestor_list {
	VEC(struct ancestor) all;
	struct table index;
};

static struct ancestor *find_ancestor(struct ancestor_list *c, domain_id d)
{
	uint32_t i = table_find_or_add(&c->index, d, (uint32_t)c->all.len);

	if (i == c->all.len)
		vec_push(&c->all, (struct ancestor){.d = d});
	return &c->all.at[i];
}

/* Goes up from a domain in the place until the state of an ancestor doesn't change. */
static void update_ancestors(const struct state *s, struct ancestor_list *c, domain_id d,
                             uint8_t gone)
{
	uint8_t was = s->gone[d], then = was | gone;

	while (d != ROOT && then != was) {
		struct ancestor *a = find_ancestor(c, s->model->domains[d].parent);

		a->down += !(was & GONE_DOWN) && (then & GONE_DOWN);
		a->lost += !(was & GONE_LOST) && (then & GONE_LOST);
		d = a->d;
		was = s->gone[d] | a->gone;
		a->gone |= gone_with_children(s, d, a->down, a->lost);
		then = s->gone[d] | a->gone;
	}
}

struct assumed_mark assume_mark(const struct state *s, place_id p, enum mark mark)
{
	struct assumed_mark assumed = {
		.place = p, .tops = outermost_domains_of(s->engine, p), .gone = mark_gone_bits[mark]};
	struct ancestor_list c = {0};

	for (uint32_t i = 0; !place_is_network(s->model, p) && i < assumed.tops.n; i++)
		update_ancestors(s, &c, outermost_domain_at(&assumed.tops, i), assumed.gone);
	for (size_t i = 0; i < c.all.len; i++)
		if (c.all.at[i].gone & ~s->gone[c.all.at[i].d])
			vec_push(&assumed.above, (struct gone_above){c.all.at[i].d, c.all.at[i].gone});
	vec_sort(&assumed.above, bisect_compare);
	vec_free(&c.all);
	table_release(&c.index);
	return assumed;
}

void assumed_mark_release(struct assumed_mark *assumed)
{
	vec_free(&assumed->above);
}

uint8_t assumed_gone_above(const struct assumed_mark *assumed, domain_id d)
{
	const struct gone_above wanted = {d, 0};
	const struct gone_above *found = assumed->above.len ?
	                                     bsearch(&wanted, assumed->above.at, assumed->above.len,
	                                             sizeof(wanted), bisect_compare) :
	                                     NULL;

	return found ? found->gone : 0;
}

void state_marked_places(const struct state *s, place_list *ret)
{
	for (place_id p = 0; p < s->model->ndomains + s->model->nshared; p++)
		if (s->mark[p] != MARK_NONE)
			vec_push(ret, p);
}

bool state_partner_covers(const struct state *s, place_id p)
{
	const struct model *m = s->model;
	const place_id partner = place_partner(m, p);

	return partner && !m->shared[p - m->ndomains].nmembers && !state_is_out_of_service(s, partner);
}
