/* segment_availability - how shards answer the clients in each segment of the network */
#include <stdlib.h>

#include "engine/dependencies/limits_p.h"
#include "engine/state_p.h"
#include "model/service.h"

static uint8_t best(const uint32_t *answers)
{
	uint8_t a = 0;

	while (a < ANSWER_NO && !answers[a])
		a++;
	return a;
}

static uint8_t worst(const uint32_t *answers)
{
	uint8_t a = ANSWER_NO;

	while (a && !answers[a])
		a--;
	return a;
}

struct service_answers best_and_worst_answers(const struct answer_counts *g)
{
	return (struct service_answers){
		.writes = best(g->writes), .all_writes = worst(g->writes),
		.reads = best(g->reads), .all_reads = worst(g->reads),
	};
}

/* A replica that answers clients, its segment, and its answers. */
struct contact { uint16_t segment; uint8_t writes, reads; };

static uint32_t contacts_of(const struct state *s, uint32_t g, struct contact *ret)
{
	const domain_id *places = shard_places(s->model, g);
	const uint8_t *contacts = transition_contacts(s->engine, s->at[g]);
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(s->model, g); i++)
		if (contact_writes(contacts[i]) != ANSWER_NO || contact_reads(contacts[i]) != ANSWER_NO)
			ret[n++] = (struct contact){segment_of(&s->segments, places[i]),
			                            contact_writes(contacts[i]),
			                            contact_reads(contacts[i])};
	return n;
}

static struct answers best_reachable_answers(const struct state *s, const struct contact *contacts,
                                             uint32_t n, uint16_t segment)
{
	struct answers all = {ANSWER_NO, ANSWER_NO};

	for (uint32_t i = 0; i < n; i++) {
		if (segments_separated(&s->segments, segment, contacts[i].segment))
			continue;
		if (contacts[i].writes < all.writes)
			all.writes = contacts[i].writes;
		if (contacts[i].reads < all.reads)
			all.reads = contacts[i].reads;
	}
	return all;
}

struct answers shard_answers_in_segment(const struct state *s, uint32_t g, uint16_t segment)
{
	const struct outcome *o = transition_outcome(s->engine, s->at[g]);
	struct contact contacts[shard_size(s->model, g)];

	if (s->segments.n == 1)
		return (struct answers){o->writes, o->reads};
	return best_reachable_answers(s, contacts, contacts_of(s, g, contacts), segment);
}

void answers_by_segment(const struct state *s, uint32_t service, struct service_answers *ret)
{
	const struct service *sv = &s->model->services[service];
	struct answer_counts *answer_counts = xcalloc(s->segments.n, sizeof(*answer_counts));

	for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++) {
		struct contact contacts[MAX_REPLICAS];
		uint32_t n = contacts_of(s, g, contacts);

		for (uint32_t z = 0; z < s->segments.n; z++) {
			struct answers a = best_reachable_answers(s, contacts, n, (uint16_t)z);

			answer_counts[z].writes[a.writes]++;
			answer_counts[z].reads[a.reads]++;
		}
	}
	for (uint32_t z = 0; z < s->segments.n; z++)
		ret[z] = best_and_worst_answers(&answer_counts[z]);
	free(answer_counts);
}
