/* slower_words - what helps against slow domains */
#include "output/words/slower_words.h"

#include "base/mem.h"
#include "engine/evaluate.h"
#include "output/words/name_words.h"
#include "output/words/phrases.h"

/* Returns whether a place has a replica of the service that is up. */
static bool has_live_replica(const struct state *s, uint32_t service, place_id p)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			if (place_covers(m, p, shard_places(m, shard)[i]) &&
			    !(transition_gone(state_engine(s), state_transition(s, shard))[i] & GONE_DOWN))
				return true;
	return false;
}

#define SLOW_NAMES 8 /* that are listed; of more, only the number */

static void add_slow_domains(struct strbuf *sb, const struct state *s, uint32_t service)
{
	size_t n;
	const struct slow_mark *slow = state_slow_marks(s, &n);
	CLEANUP(vec_release) place_list places = {0};

	for (size_t i = 0; i < n; i++)
		if (has_live_replica(s, service, slow[i].place))
			vec_push(&places, slow[i].place);
	sb_add_list_of(sb, engine_model(state_engine(s)), places.at, places.len, SLOW_NAMES,
	               sb_add_place);
}

bool sb_add_slower_help(struct strbuf *sb, const struct state *s, uint32_t service,
                        const struct service_delay *is)
{
	const struct model *m = engine_model(state_engine(s));
	const char *command = m->services[service].sem.move_command;

	if (is->help == SLOWER_HELP_NONE)
		return false;
	if (is->help == SLOWER_HELP_MOVE) {
		sb_add_phrase(sb, NULL, command ? "move the leadership away: {text %s}" :
		                                  "move the leadership away", command);
		return true;
	}
	sb_add(sb, "shut down ");
	add_slow_domains(sb, s, service);
	sb_add(sb, ", if 'can' says yes");
	return true;
}
