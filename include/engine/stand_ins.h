/*
 * stand_ins - trial steps that take one evaluation for all equivalent replicas of a large shard
 *
 * A stand-in is a replica that the shard can't tell apart from the one that a step takes down.
 */
#ifndef ENGINE_STAND_INS_H
#define ENGINE_STAND_INS_H

#include "engine/state.h"

/*
 * While this is on, steps may take down stand-ins. All outcomes are the same as after the real
 * step, but what the state says about single replicas isn't. So such a step may only be followed by
 * state_bring_back() for the same places, which were up before, and then by empty steps. Undo all
 * of these steps before turning it off.
 */
void state_use_stand_ins(struct state *s, bool use);
/*
 * Returns whether each shard has the same outcome, and remembers the same, in two states with the
 * same marks. If stand-ins leave no trace, the real replicas wouldn't either. Returns false if
 * their engines differ, or either has had a repair.
 */
bool state_is_like(const struct state *s, const struct state *other);
/* Returns whether some shard is large enough for stand-ins to make a difference. */
bool engine_has_stand_ins(const struct engine *e);

#endif
