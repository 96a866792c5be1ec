/* replica_signs - the sign, the style and the word for each state of a replica. */
#include "ui/view/replicas/replicas_p.h"

static const struct { const char *utf8, *ascii; enum text_style style;
} looks[REPLICA_STATES] = {
	[REPLICA_LEADS] = {"★", "L", STYLE_OK},         [REPLICA_UP] = {"●", "R", STYLE_OK},
	[REPLICA_WITNESSES] = {"▲", "W", STYLE_OK},     [REPLICA_FOLLOWS] = {"○", "S", STYLE_OK},
	[REPLICA_BACKS_UP] = {"◇", "B", STYLE_OK},      [REPLICA_BEHIND] = {"◐", "N", STYLE_AT_RISK},
	[REPLICA_CUT_OFF] = {"⊖", "_", STYLE_FAINT},    [REPLICA_WAITS] = {"⊖", "_", STYLE_FAINT},
	[REPLICA_SHUT_DOWN] = {"□", "#", STYLE_STRONG}, [REPLICA_FAILED] = {"✕", "X", STYLE_STOPS},
};
const char *const replica_state_words[REPLICA_STATES] = {
	[REPLICA_LEADS] = "leader",        [REPLICA_UP] = "replica",
	[REPLICA_WITNESSES] = "witness",   [REPLICA_FOLLOWS] = "standby",
	[REPLICA_BACKS_UP] = "backup",     [REPLICA_BEHIND] = "not in sync",
	[REPLICA_CUT_OFF] = "unreachable", [REPLICA_WAITS] = "not serving",
	[REPLICA_SHUT_DOWN] = "shut down", [REPLICA_FAILED] = "dead",
};
const char *const strain_signs[STRAINS] = {"", "~", "^"};

const char *sign_of_replica(const struct ui *ui, enum replica_state state)
{
	return ui->ascii ? looks[state].ascii : looks[state].utf8;
}

const uint8_t *grid_replica_states(const struct ui *ui, uint32_t shard)
{
	return replica_table_states(&REPLICAS(ui)->table, shard);
}

const char *sign_of_partial(const struct ui *ui)
{
	return ui->ascii ? "%" : "◒";
}

enum text_style style_of_replica(enum replica_state state)
{
	return looks[state].style;
}

enum text_style style_of_lit_replica(enum replica_state state)
{
	return state == REPLICA_FAILED ? STYLE_KILLED : STYLE_CHOSEN;
}

place_list list_lit_places(const struct ui *ui)
{
	place_list lit = {0};
	struct targets targets;

	ui_targets(ui, &targets);
	ARRAY_EACH(p, targets.at, ui->step.typed ? 0 : targets.len)
		vec_push(&lit, *p);
	ARRAY_EACH(step, ui->step.steps.at, ui->step.typed ? ui->step.steps.len : 0)
		ARRAY_EACH(a, step->actions, step->nactions)
			vec_push(&lit, a->place);
	VEC_KEEP(p, &lit, *p != NO_PLACE && *p != ROOT);
	return lit;
}
