/* latency_change - computes how moves change the latency of writes */
#include "analysis/latency/latency.h"
#include "analysis/suggest/suggest_p.h"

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

void suggest_list_edits(const struct model *m, const struct suggestions *s, uint32_t service,
                        edit_list *ret)
{
	VEC_EACH(shard, &s->shards) {
		if (service != NO_SERVICE && model_service_of(m, shard->shard) != service)
			continue;
		ARRAY_EACH(move, shard->moves, shard->nmoves)
			vec_push(ret, (struct replica_edit){shard->shard, move->replica, move->from, move->to,
			                                    shard_roles(m, shard->shard)[move->replica]});
	}
}

void make_suggested_moves(const struct model *m, const struct suggestions *s,
                          struct changed_model *ret)
{
	CLEANUP(vec_release) edit_list edits = {0};

	suggest_list_edits(m, s, NO_SERVICE, &edits);
	change_model(m, &(struct model_text){0},
	             &(struct model_change){.edits = edits.at, .nedits = edits.len}, ret);
}

bool suggest_moves_service(const struct model *m, const struct suggestions *s, uint32_t service)
{
	const struct service *sv = &m->services[service];

	VEC_EACH(shard, &s->shards)
		if (shard->shard - sv->first_shard < sv->nshards)
			return true;
	return false;
}

static const uint8_t *guess_about_hosts(struct arena *arena, const struct model *m,
                                        const edit_list *moves)
{
	if (!moves->len)
		return NULL;
	CLEANUP(survey_end) struct machine_survey survey = survey_begin(m);
	uint8_t *guesses = arena_alloc(arena, m->ndomains);

	VEC_EACH(move, moves) {
		survey_select(&survey, model_service_of(m, move->shard));
		guesses[move->to] = (uint8_t)survey_guess_about(&survey, move->role, move->to);
	}
	return guesses;
}

struct advice suggest_advice_of_moves(struct arena *arena, const struct model *m,
                                      const struct suggestions *s)
{
	CLEANUP(vec_release) edit_list moves = {0};

	suggest_list_edits(m, s, NO_SERVICE, &moves);
	return (struct advice){m, .change = {ARENA_COPY(arena, &moves), .nedits = moves.len},
	                       .is_down = s->is_down,
	                       .host_guesses = guess_about_hosts(arena, m, &moves)};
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
