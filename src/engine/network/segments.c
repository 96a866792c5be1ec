/* segments - which domains reach each other in network partitions: see state_p.h */
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/mem.h"
#include "base/sort.h"
#include "base/table.h"
#include "engine/state/state_p.h"
#include "model/service.h"

/* ---- the sides of a partition ---- */

/* Bits for the sides of a partition between two places, which can overlap. */
#define IN_PLACE 1u
#define IN_OTHER 2u

/* Returns the domains of a place in ascending order, so that ancestors come first. */
static domain_id *domains_of_place(const struct model *m, const struct cut *c, place_id p,
                                   uint32_t *ret_n)
{
	const domain_id *domains = c->spares_redundant ? place_domains(m, &p, ret_n) :
	                                                 place_listed_domains(m, &p, ret_n);
	domain_id *tops = xmalloc((*ret_n + 1) * sizeof(*tops));

	for (uint32_t i = 0; i < *ret_n; i++)
		tops[i] = domains[i];
	sort_stable(tops, *ret_n, sizeof(*tops), bisect_compare);
	return tops;
}

/* The side of each domain from `first` to `end` - 1. Those that a partition doesn't name have 0. */
struct sides { domain_id first, end; uint32_t *of; };

/* With `side` 0, each domain of the place is a side, without the smaller ones inside. */
static void add_side(struct sides *ret, const struct model *m, const struct cut *c, place_id p,
                     uint32_t side)
{
	uint32_t n;
	domain_id *tops = domains_of_place(m, c, p, &n);

	for (uint32_t i = 0; i < n; i++) {
		domain_id end = m->domains[tops[i]].end;

		for (domain_id d = tops[i]; d < end; d++)
			ret->of[d] = side ? ret->of[d] | side : i + 1;
		ret->first = tops[i] < ret->first ? tops[i] : ret->first;
		ret->end = end > ret->end ? end : ret->end;
	}
	free(tops);
}

/* ---- segments ---- */

/*
 * Replaces the side of each domain by its new segment + 1, and returns the number of segments. The
 * domains of a segment without a side keep it. If there are none, the first side keeps it.
 */
static uint32_t split_segments(const struct segments *sg, struct sides *sides)
{
	CLEANUP(table_release) struct table split = {0};
	uint32_t *sided = xcalloc(sg->n, sizeof(*sided)), n = sg->n;

	for (domain_id d = sides->first; d < sides->end; d++)
		sided[sg->of[d]] += sides->of[d] != 0;
	for (domain_id d = sides->first; d < sides->end; d++) {
		uint32_t segment = sg->of[d];
		uint64_t key = hash_pair(segment, sides->of[d]);
		uint32_t at = sides->of[d] ? table_first(&split, key) : TABLE_END;

		if (at != TABLE_END) {
			sides->of[d] = table_value(&split, at) + 1;
		} else if (sides->of[d]) {
			sides->of[d] = (sided[segment] == sg->size.at[segment] ? segment : n++) + 1;
			table_add(&split, key, sides->of[d] - 1);
			sided[segment] = 0;
		}
	}
	free(sided);
	return n;
}

bool segments_add(struct segments *sg, const struct model *m, const struct cut *c)
{
	struct sides sides = {m->ndomains, 0, xcalloc(m->ndomains, sizeof(*sides.of))};

	if (!sg->of) {
		sg->of = xcalloc(m->ndomains, sizeof(*sg->of));
		vec_push(&sg->size, m->ndomains);
		sg->n = 1;
	}
	add_side(&sides, m, c, c->place, c->other == NO_PLACE ? 0 : IN_PLACE);
	if (c->other != NO_PLACE)
		add_side(&sides, m, c, c->other, IN_OTHER);
	uint32_t n = split_segments(sg, &sides);
	if (n <= MAX_SEGMENTS) {
		while (sg->size.len < n)
			vec_push(&sg->size, 0);
		for (domain_id d = sides.first; d < sides.end; d++)
			if (sides.of[d]) {
				sg->size.at[sg->of[d]]--;
				sg->of[d] = (uint16_t)(sides.of[d] - 1);
				sg->size.at[sg->of[d]]++;
			}
		sg->n = n;
	}
	free(sides.of);
	return n <= MAX_SEGMENTS;
}

/* ---- which segments reach each other ---- */

static void disconnect(struct segments *sg, uint32_t a, uint32_t b)
{
	sg->reaches[(size_t)a * sg->words + b / 64] &= ~((uint64_t)1 << b % 64);
	sg->reaches[(size_t)b * sg->words + a / 64] &= ~((uint64_t)1 << a % 64);
}

/* `one` has a domain of each segment. */
static void disconnect_pair(struct segments *sg, const struct model *m, const struct cut *c,
                            const domain_id *one, uint8_t *in)
{
	for (uint32_t a = 0; a < sg->n; a++)
		in[a] = (uint8_t)((place_supplies(m, c->place, one[a]) ? IN_PLACE : 0) |
		                  (place_supplies(m, c->other, one[a]) ? IN_OTHER : 0));
	for (uint32_t a = 0; a < sg->n; a++)
		for (uint32_t b = 0; in[a] && b < sg->n; b++)
			/* domains in both places reach each other */
			if (((in[a] & IN_PLACE) && (in[b] & IN_OTHER)) !=
			    ((in[b] & IN_PLACE) && (in[a] & IN_OTHER)))
				disconnect(sg, a, b);
}

static void disconnect_by(struct segments *sg, const struct model *m, const struct cut *c,
                          const domain_id *one, uint8_t *in)
{
	uint32_t n;

	if (c->other != NO_PLACE) {
		disconnect_pair(sg, m, c, one, in);
		return;
	}
	domain_id *tops = domains_of_place(m, c, c->place, &n);
	for (uint32_t i = 0; i < n; i++)
		for (uint32_t a = 0; a < sg->n; a++)
			for (uint32_t b = 0; domain_contains(m, tops[i], one[a]) && b < sg->n; b++)
				if (!domain_contains(m, tops[i], one[b]))
					disconnect(sg, a, b);
	free(tops);
}

#define IS_DOWN UINT32_MAX

/*
 * Fills the row of a service in sg->members. `counted` is [ndomains]: IS_DOWN, or 1 + the last
 * service that has counted the domain.
 */
static void count_members_in_reach(struct segments *sg, const struct model *m, uint32_t service,
                                   uint32_t *counted)
{
	const struct service *sv = &m->services[service];
	uint32_t *row = sg->members + (size_t)service * sg->n, all = 0;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			const domain_id d = shard_places(m, shard)[i];

			if (counted[d] > service || shard_roles(m, shard)[i] == ROLE_BACKUP)
				continue;
			counted[d] = service + 1;
			all++;
			for (uint16_t a = 0; a < sg->n; a++)
				row[a] += !segments_separated(sg, a, sg->of[d]);
		}
	ARRAY_EACH(members, row, sg->n)
		if (*members > all / 2)
			*members = MOST_MEMBERS;
}

static void count_members_of_services(struct segments *sg, const struct model *m,
                                      const domain_id_list *down)
{
	CLEANUP(free_pointer) uint32_t *counted = xcalloc(m->ndomains, sizeof(*counted));

	memset(sg->members, 0, (size_t)m->nservices * sg->n * sizeof(*sg->members));
	VEC_EACH(d, down)
		counted[*d] = IS_DOWN;
	for (uint32_t service = 0; service < m->nservices; service++)
		if (m->services[service].unlisted_quorum)
			count_members_in_reach(sg, m, service, counted);
}

/* Counts up to a majority: if a single link is cut, all sides are equal, and the file decides. */
void segments_count_reached(struct segments *sg, const struct model *m, const domain_id_list *down)
{
	if (sg->n == 1)
		return;
	const uint32_t majority = (m->ndomains - (uint32_t)down->len) / 2 + 1;
	CLEANUP(free_pointer) uint32_t *ndown = xcalloc(sg->n, sizeof(*ndown));

	VEC_EACH(d, down)
		ndown[sg->of[*d]]++;
	for (uint16_t a = 0; a < sg->n; a++) {
		uint32_t reached = 0;

		for (uint16_t b = 0; b < sg->n; b++)
			reached += segments_separated(sg, a, b) ? 0 : sg->size.at[b] - ndown[b];
		sg->reached[a] = reached < majority ? reached : majority;
	}
	count_members_of_services(sg, m, down);
}

void segments_find_reachable(struct segments *sg, const struct model *m, const struct cut *cuts,
                             size_t ncuts)
{
	free_all(sg->reaches, sg->reached, sg->members);
	sg->reaches = NULL;
	sg->reached = sg->members = NULL;
	if (sg->n == 1)
		return;
	sg->words = (sg->n + 63) / 64;
	sg->reaches = xmalloc((size_t)sg->n * sg->words * sizeof(*sg->reaches));
	memset(sg->reaches, 0xff, (size_t)sg->n * sg->words * sizeof(*sg->reaches));
	for (uint32_t a = 0; a < sg->n && sg->n % 64; a++)
		sg->reaches[(size_t)(a + 1) * sg->words - 1] = ((uint64_t)1 << sg->n % 64) - 1;
	domain_id *one = xcalloc(sg->n, sizeof(*one));
	uint8_t *in = xcalloc(sg->n, sizeof(*in));
	for (domain_id d = m->ndomains; d-- > 0;)
		one[sg->of[d]] = d;
	for (size_t i = 0; i < ncuts; i++)
		disconnect_by(sg, m, &cuts[i], one, in);
	free_all(one, in);
	sg->reached = xcalloc(sg->n, sizeof(*sg->reached));
	sg->members = xcalloc((size_t)m->nservices * sg->n + 1, sizeof(*sg->members));
}

enum separation segments_separation(const struct segments *sg, uint16_t a, uint16_t b)
{
	if (!segments_separated(sg, a, b))
		return CONNECTED;
	for (uint32_t w = 0; w < sg->words; w++)
		if (sg->reaches[(size_t)a * sg->words + w] & sg->reaches[(size_t)b * sg->words + w])
			return MEET_ELSEWHERE;
	return SEPARATED;
}

void segments_rebuild(struct segments *sg, const struct model *m, const struct cut *cuts,
                      size_t ncuts)
{
	segments_release(sg);
	sg->n = 1;
	for (size_t i = 0; i < ncuts; i++)
		segments_add(sg, m, &cuts[i]);
	segments_find_reachable(sg, m, cuts, ncuts);
}

void segments_copy(struct segments *to, const struct segments *from, const struct model *m)
{
	segments_release(to);
	to->n = from->n;
	to->words = from->words;
	if (!from->of)
		return;
	to->of = xmalloc(m->ndomains * sizeof(*to->of));
	memcpy(to->of, from->of, m->ndomains * sizeof(*to->of));
	for (size_t i = 0; i < from->size.len; i++)
		vec_push(&to->size, from->size.at[i]);
	if (!from->reaches)
		return;
	to->reaches = xmalloc((size_t)to->n * to->words * sizeof(*to->reaches));
	memcpy(to->reaches, from->reaches, (size_t)to->n * to->words * sizeof(*to->reaches));
	to->reached = xmalloc(to->n * sizeof(*to->reached));
	memcpy(to->reached, from->reached, to->n * sizeof(*to->reached));
	to->members = xcalloc((size_t)m->nservices * to->n + 1, sizeof(*to->members));
	memcpy(to->members, from->members, (size_t)m->nservices * to->n * sizeof(*to->members));
}

void segments_release(struct segments *sg)
{
	free_all(sg->of, sg->size.at, sg->reaches, sg->reached, sg->members);
	*sg = (struct segments){0};
}
