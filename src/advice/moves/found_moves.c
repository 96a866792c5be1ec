/* found_moves - turns the moves that a search has found into edits and advice */
#include "advice/moves/suggest_p.h"

void suggest_list_edits(const struct model *m, const struct suggestions *s, uint32_t service,
                        edit_list *ret)
{
	const struct service *sv = service == NO_SERVICE ? NULL : &m->services[service];

	VEC_EACH(shard, &s->shards) {
		if (sv && shard->shard - sv->first_shard >= sv->nshards)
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

struct advice advice_of_moves(struct arena *arena, const struct model *m, const edit_list *moves)
{
	return (struct advice){m, .change = {ARENA_COPY(arena, moves), .nedits = moves->len},
	                       .host_guesses = guess_about_hosts(arena, m, moves)};
}

struct advice suggest_advice_of_moves(struct arena *arena, const struct model *m,
                                      const struct suggestions *s)
{
	CLEANUP(vec_release) edit_list moves = {0};

	suggest_list_edits(m, s, NO_SERVICE, &moves);
	struct advice all = advice_of_moves(arena, m, &moves);

	all.is_down = s->is_down;
	return all;
}
