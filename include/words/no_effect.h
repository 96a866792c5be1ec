/* no_effect - explains why an action has changed nothing. */
#ifndef WORDS_NO_EFFECT_H
#define WORDS_NO_EFFECT_H

#include "base/strbuf.h"
#include "engine/state.h"

/*
 * Adds why an action had no effect in the last step. If the system refuses a new member because
 * others are down, also adds the step that replaces them, if that works.
 */
void sb_add_effect_why(struct strbuf *sb, const struct state *s, const struct action *a,
                       enum effect effect);
/*
 * Adds the advice to heal the places inside or around `p` that were killed, drained or slowed down
 * themselves. Returns false if there are none.
 */
bool sb_add_other_heal(struct strbuf *sb, const struct state *s, place_id p);
/*
 * After a `heal` or `replace` that has removed the mark of its domain: adds why the domain is still
 * down. Returns false if no place around it is killed or drained.
 */
bool sb_add_still_down(struct strbuf *sb, const struct state *s, const struct action *a);

#endif
