/* worst_slow_domains - finds the domains that delay the most writes if they are slow */
#include <string.h>

#include "analysis/latency/latency.h"
#include "analysis/latency/latency_p.h"

struct slow_search {
	const struct state *state;
	const struct model *model;
	const struct shards_on *on;
	struct rtts *rtts;
	struct slow_shard shard;
	struct service_delay *of; /* [nservices] */
	const uint32_t *order;    /* [nservices] each after those that it needs */
	uint32_t *tried, attempt; /* [nshards] the last attempt that evaluated the shard */
	VEC(uint32_t) touched;    /* services with a slower shard */
};

static void try_shard(struct slow_search *q, uint32_t shard)
{
	if (q->tried[shard] == q->attempt)
		return;
	q->tried[shard] = q->attempt;
	slow_shard_of(&q->shard, q->rtts, q->state, shard);
	if (!has_slow_replica(&q->shard, NULL)) /* the disk of a service that doesn't wait for it */
		return;
	duration longer = compare_write_times(&q->shard);
	if (longer <= 0)
		return;
	uint32_t service = model_service_of(q->model, shard);
	struct service_delay *sum = &q->of[service];
	if (!sum->shards++)
		vec_push(&q->touched, service);
	sum->longer = duration_max(sum->longer, longer);
}

static void try_slow_domain(struct slow_search *q, const struct slow_mark *mark,
                            slow_domain_list *ret)
{
	struct slow_domain found = {.place = mark->place};
	uint32_t n;
	const domain_id *domains = place_listed_domains(q->model, &mark->place, &n);

	q->attempt++;
	rtts_slow_down(q->rtts, mark);
	for (uint32_t i = 0; i < n; i++) {
		uint32_t end = q->on->first[q->model->domains[domains[i]].end];

		for (uint32_t k = q->on->first[domains[i]]; k < end; k++)
			try_shard(q, q->on->shards[k]);
	}
	for (uint32_t i = 0; i < n; i++)
		memset(&q->rtts->late[domains[i]], 0,
		       (q->model->domains[domains[i]].end - domains[i]) * sizeof(*q->rtts->late));
	for (uint32_t i = 0; q->touched.len && i < q->model->nservices; i++) {
		uint32_t service = q->order[i], own = q->of[service].shards;

		add_longest_need(q->model, q->of, service);
		if (own != q->of[service].shards && !own)
			vec_push(&q->touched, service);
	}
	for (size_t i = 0; i < q->touched.len; i++) {
		struct service_delay *sum = &q->of[q->touched.at[i]];

		found.shards += sum->shards;
		found.longer = duration_max(found.longer, sum->longer);
		*sum = (struct service_delay){.shard = NO_SHARD};
	}
	vec_clear(&q->touched);
	if (found.shards)
		vec_push(ret, found);
}

static int compare_slow_domains(const void *x, const void *y)
{
	const struct slow_domain *a = x, *b = y;

	if (a->shards != b->shards)
		return a->shards > b->shards ? -1 : 1;
	if (a->longer != b->longer)
		return a->longer > b->longer ? -1 : 1;
	return a->place < b->place ? -1 : 1;
}

void latency_find_worst_slow_domains(const struct state *s, uint8_t level, uint32_t late_ms,
                                     bool disk, slow_domain_list *ret)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(free_pointer) struct slow_search *q = xcalloc(1, sizeof(*q));

	q->state = s;
	q->model = m;
	q->on = model_shards_on(m);
	q->rtts = rtts_new(m, NULL);
	q->of = xcalloc(m->nservices + 1ul, sizeof(*q->of));
	q->order = engine_service_order(state_engine(s));
	for (uint32_t i = 0; i < m->nservices; i++) {
		struct summary sum;

		state_service_summary(s, i, &sum);
		q->of[i].longer = sum.writes[AVAILABLE_YES] + sum.writes[AVAILABLE_PARTIAL] ? 0 :
		                                                                              DURATION_NONE;
	}
	q->tried = xcalloc(m->nshards + 1ul, sizeof(*q->tried));
	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		bool wanted = p < m->ndomains ? m->domains[p].level == level : level == LEVEL_SHARED;
		bool down = p < m->ndomains ? state_gone(s, p) & GONE_DOWN : state_mark(s, p) != MARK_NONE;

		if (wanted && !down)
			try_slow_domain(q, &(struct slow_mark){p, late_ms, disk}, ret);
	}
	vec_sort(ret, compare_slow_domains);
	rtts_free(q->rtts);
	free_all(q->of, q->tried, q->touched.at);
}
