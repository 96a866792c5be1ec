/* latency_change - computes how moves change the latency of writes */
#include "advice/moves/suggest_p.h"
#include "analysis/latency/latency.h"

static void add_latency_change(struct suggestions *s, uint32_t service, struct write_latency before,
                               struct write_latency after)
{
	if (before.typical != after.typical || before.worst != after.worst)
		vec_push(&s->latencies, (struct latency_change){service, before, after});
}

static struct write_latency latency_of_service(const struct service *sv,
                                               const struct shard_latency *all)
{
	struct latency_summary sum;

	latency_summarize(sv, all, REQUEST_WRITE, &sum);
	return (struct write_latency){sum.median, sum.worst};
}

void find_latency_changes(struct engine *e, struct suggestions *s)
{
	const struct model *m = engine_model(e);
	uint32_t service = NO_SERVICE;
	CLEANUP(changed_model_release) struct changed_model moved;

	make_suggested_moves(m, s, &moved);
	if (!moved.model)
		return;
	struct engine *then = engine_new(moved.model);
	CLEANUP(free_pointer) struct shard_latency *before = latency_compute_all(e, NULL);
	CLEANUP(free_pointer) struct shard_latency *after = latency_compute_all(then, NULL);
	VEC_EACH(shard, &s->shards) {
		uint32_t next = model_service_of(m, shard->shard);

		if (next != service)
			add_latency_change(s, next, latency_of_service(&m->services[next], before),
			                   latency_of_service(&m->services[next], after));
		service = next;
	}
	engine_free(then);
}
