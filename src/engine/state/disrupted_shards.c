/*
 * disrupted_shards - lists the transitions in which shards don't simply run: see state_p.h
 *
 * Pauses and waiting times begin at these. After the failure of a machine they are few, however
 * many services there are.
 */
#include <string.h>

#include "engine/state/state_p.h"

static bool is_calm(const struct engine *e, transition_id at)
{
	const struct outcome *o = transition_outcome(e, at);

	return e->transitions.at[at]->steadiness == STEADY && availability_serves(o->writes) &&
	       availability_serves(o->reads) && !o->rto && !o->rto_parts &&
	       !state_after(e, at)->unready;
}

void population_extend(struct population *p, transition_id at)
{
	vec_reserve(&p->shards, at + 1ul);
	memset(p->shards.at + p->shards.len, 0, (at + 1ul - p->shards.len) * sizeof(*p->shards.at));
	p->shards.len = at + 1ul;
	while (p->unchecked.len <= at / 64)
		vec_push(&p->unchecked, 0);
}

void population_copy(struct population *to, const struct population *from)
{
	*to = (struct population){0};
	if (!from->shards.len)
		return;
	vec_reserve(&to->shards, from->shards.len);
	vec_reserve(&to->unchecked, from->unchecked.len);
	to->shards.len = from->shards.len;
	to->unchecked.len = from->unchecked.len;
	memcpy(to->shards.at, from->shards.at, from->shards.len * sizeof(*to->shards.at));
	memcpy(to->unchecked.at, from->unchecked.at, from->unchecked.len * sizeof(*to->unchecked.at));
}

void population_release(struct population *p)
{
	vec_free(&p->shards);
	vec_free(&p->unchecked);
}

void list_disrupted(const struct state *s, const struct population *p, disrupted_list *ret)
{
	for (size_t word = 0; word < p->unchecked.len; word++)
		for (uint64_t bits = p->unchecked.at[word]; bits; bits &= bits - 1) {
			transition_id at = (transition_id)(word * 64) + (uint32_t)__builtin_ctzll(bits);

			if (!p->shards.at[at] || is_calm(s->engine, at)) {
				p->unchecked.at[word] &= ~((uint64_t)1 << at % 64);
				continue;
			}
			uint32_t service = transition_class(s->engine, at)->service;
			if (is_followed(s, service))
				vec_push(ret, (struct disrupted){at, service, p->shards.at[at]});
		}
}
