/*
 * delayed_members - members that apply writes late on purpose, as with MongoDB's secondaryDelaySecs
 *
 * Such a member votes at once, but acknowledges a write only after its delay. The model has no role
 * for that. It is a follower, and a result is in doubt if it would be worse with an arbiter there.
 */
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"

static const char delayed[] = "delayed";

void use_delay_as_lag(struct system_use *u, struct service_draft *draft)
{
	const struct scalar delay = longest_member_delay(u->l);

	if (!delay.text || !u->s->nshards || u->layer.fields[SYSTEM_LAG].pos.line)
		return;
	const struct role_counts counts = count_first_shard(&u->l->builder, u->s);
	struct system_use counted = *u;

	counted.counts = &counts;
	const char *ack = evaluate_setting(&counted, u->layer.fields[SYSTEM_ACK]).text;

	if (!ack || !strcmp(ack, "leader"))
		return; /* `lag` is then what any failover loses, and no delayed member takes over */
	set_field_at_worst(&u->layer.fields[SYSTEM_LAG], delay);
	draft->by_settings.fields[SYSTEM_LAG] = u->layer.fields[SYSTEM_LAG];
}

static uint32_t roles_with_arbiters(struct loader *l, const struct service_draft *draft)
{
	const struct listed_members stated = listed_members_of(&l->builder, draft->service.first_shard);
	const uint8_t *written = l->builder.rolesets.at[draft->written_roles].roles;
	uint8_t roles[MAX_REPLICAS];

	for (uint32_t i = 0; i < stated.n; i++)
		roles[i] = text_is_same_word(role_word_of(l, written[i]), delayed) ? ROLE_ARBITER :
		                                                                     stated.roles[i];
	return builder_roles(&l->builder, roles, stated.n);
}

static bool has_delayed_voter(const struct system_use *u)
{
	bool is_follower = false, is_written = false;

	ARRAY_EACH(name, u->system->role_names, u->system->nrole_names)
		is_follower |= !strcmp(name->word, delayed) && !name->role.pos.line &&
		               !strcmp(name->role.text, role_info[ROLE_FOLLOWER].name);
	VEC_EACH(word, &u->l->role_words)
		is_written |= text_is_same_word(word->text, delayed);
	return is_follower && is_written;
}

void suspect_delayed_voters(const struct system_use *u, const struct service_draft *draft,
                            struct system *written)
{
	static const struct other_value one_more = {"write", "$(min(majority + 1, votes))"};
	struct loader *l = u->l;
	struct arena *arena = &l->builder.model->arena;

	if (!has_delayed_voter(u))
		return;
	struct unknown d = system_unknown(l, u->system, (uint32_t)l->services.len, delayed);

	d.text = arena_printf(arena, "%s has a delayed member that votes", draft->entry.name);
	d.worse = "writes can't wait for its delay";
	d.fix = "give it 'votes: 0', and its vote to a member without a delay";
	d.pos = u->s->pos;
	if (!can_try_roles(&l->builder, draft)) {
		add_plausible(l, draft, written, d, &one_more, 1);
		return;
	}
	/* without formulas, because a real arbiter would also change the defaults */
	const struct changed_semantics same = {.sem = u->s->sem, .repair = u->s->repair};

	d.interpretation = INTERPRET_VALUE;
	d.is_plausible = true;
	d.value.otherwise = arena_copy(arena, &same, sizeof(same));
	d.value.roles = roles_with_arbiters(l, draft);
	d.value.has_other_roles = true;
	vec_push(&l->unknowns, d);
}
